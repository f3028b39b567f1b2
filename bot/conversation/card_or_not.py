"""What a message is to a card, where that is told by what else is known: words to strike out, another thing that was shown since."""

from dataclasses import replace
from datetime import datetime

from bot.affairs import decisions, leave_requests
from bot.conversation import card_of_a_step, its_stages, several_meetings, what_counts
from bot.conversation.card_of_a_step import number_on
from bot.conversation.completing import INSTEAD
from bot.conversation.deciding import before_him
from bot.conversation.just_planned import in_place_of_a_record, moved_after_all
from bot.conversation.not_on_the_card import is_of_something_else
from bot.conversation.outcomes import onto_card
from bot.conversation.router import Message
from bot.conversation.said_anew import for_other_branches, of_other_meetings, with_its_words
from bot.conversation.spoken_of import shown_last
from bot.conversation.which_decision import named_by
from bot.domain.people import Role
from bot.language.cards import some_of
from bot.language.cards.afresh import after_a_no, instead_of_that
from bot.language.cards.card_changes import with_changes
from bot.language.cards.card_matters import excused
from bot.language.cards.card_words import exchanged, quoted_anew, struck_out, told_afterwards
from bot.language.cards.meeting_changes import names_away
from bot.language.choice.offering import CARDS, is_shown_anyway
from bot.language.context import rulings
from bot.language.context.following import names_only
from bot.language.context.pointing import may_be_problems
from bot.language.context.replies import is_a_card
from bot.language.context.verdicts import gives_time, verdict
from bot.language.exactly.not_to_tell import calls_it_off
from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import (
    NONE_OF_THESE,
    Asked,
    Intent,
    Reading,
    Settled,
    Settles,
    Sure,
    Understanding,
    Waiting,
)
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.marks import NAME
from bot.language.marking.mood import told_to_somebody
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.slots.changes import came, came_alone
from bot.language.slots.inspection import INSPECTORS, time_of_it, who_inspects
from bot.language.slots.nudging import WORDS, post_named
from bot.language.text.normalise import clean
from bot.language.understand import Reader
from bot.store.pendings import Pending
from bot.store.work import Work


def as_known(
    message: Message, understanding: Understanding, said: Said, waits: Waiting, asked_at: datetime, work: Work
) -> Settled | None:
    """The decision; None where the words alone have to tell."""
    replaces = all(INSTEAD in one.slots for one in waits.readings) and not said.names_a_day()
    if said.says(Cue.CANCELS_AND_COMPLAINS) or (
        replaces and said.says(Cue.LEAVE_IT_ALONE) and said.says(Cue.SLIPPED)
    ):
        return Settled(Settles.CANCEL)
    if all(calls_it_off(said, one) for one in waits.readings):
        return Settled(Settles.CANCEL)
    if waits.readings[0].intent is Intent.LOG_MEETING and said.says(Cue.ASKS_HOW_IT_IS_DOWN):
        return Settled(Settles.AMEND, waits.readings, Asked(waits.question))  # the card is the answer
    if scored := its_stages.onto_card(message, said, waits.readings) or what_counts.onto_card(
        said, waits.readings
    ):
        return Settled(Settles.AMEND, scored)
    if is_of_something_else(message, understanding, said, waits, asked_at):
        return Settled(Settles.NEW)
    if some := _only_some(said, waits):
        return Settled(Settles.AMEND, some)
    if any(own(understanding, said, waits) for own in (_is_none_of_its_words, _is_said_anew)):
        return Settled(Settles.NEW)
    named = card_of_a_step.settled(message, understanding, said, waits, work)
    named = named or _by_its_name(message, said, waits) or _its_branch(said, waits)
    if named is not None:
        return named
    told = (
        for_other_branches(message, said, understanding, waits)
        or of_other_meetings(message, said, waits)
        or onto_card(message, understanding, said, waits.readings)
        or told_afterwards(said, waits)
        or struck_out(message.text, waits)
        or quoted_anew(message.text, waits)
        or _with_other_words(message, said, waits)
        or with_its_words(message, said, waits)
        or in_place_of_a_record(message, said, waits, work)
        or moved_after_all(message, said, waits)
        or _inspected_otherwise(message, said, waits)
        or _spared(message, said, waits)
        or _only_the_overdue(said, waits)
        or _only_that_group(said, waits)
        or _was_there(said, waits)
        or _all_its_days(said, waits)
        or several_meetings.changed(message, said, waits)
    )
    if told:
        return Settled(Settles.AMEND, told)
    if _of_people_unnamed(understanding, said, waits):
        return Settled(Settles.AMEND, waits.readings, Asked(waits.question))
    if _of_one_on_the_card(understanding, said, waits) and not excused(said, waits):
        return with_changes(Settles.AMEND, said, waits)
    if _decides_on_leave(message, work) or _decides_anew(message, said, waits):
        return Settled(Settles.NEW)
    decides = verdict(said) is not None or gives_time(said) or said.says(ProblemCue.NO_MORE_TIME)
    if message.intent in (Intent.CONFIRM, Intent.CANCEL) or not decides:
        return None
    return Settled(Settles.NEW) if _is_of_another(message, said, waits, asked_at, work) else None


def _with_other_words(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    card, *others = waits.readings
    told = exchanged(said, card, lambda words: message.reader.marked(words, message.sender, message.at))
    return (Reading(card.intent, {**card.slots, **told}),) if told and not others else ()


def is_of_the_roll(message: Message, waits: Waiting) -> bool:
    """把他缺席改成请假 corrects a record, and is no answer to which day somebody wants off."""
    asks_for_a_day = bool(waits.question) and waits.readings[0].intent is Intent.LEAVE
    return asks_for_a_day and message.says(Cue.OF_THE_ROLL) and bool(message.sender.offices)


def _spared(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """三支部已经登记了，不用催张华: the reminder without him."""
    (card, *others) = waits.readings
    if (
        others
        or card.intent is not Intent.NOTIFY
        or not said.says(Cue.SPARES)
        or said.puts_a_question
        or post_named(said)
    ):
        return ()
    names, branch = card.slots.get("names", []), said.branch_name(default=False)
    named = {one.name for one in said.known()}
    named |= {name for name in names if message.particulars.names(name)}
    spared = named or {one.name for one in message.roster.ever_in(branch or "").people}
    rest = [name for name in names if name not in spared]
    return (Reading(card.intent, {**card.slots, "names": rest}),) if rest and spared else ()


def _only_the_overdue(said: Said, waits: Waiting) -> tuple[Reading, ...]:
    (card, *others) = waits.readings
    of_problems = not others and card.intent is Intent.NOTIFY and card.slots.get("what") == "item"
    if not of_problems or not said.says(ProblemCue.ONLY_THE_OVERDUE) or "overdue" in card.slots:
        return ()
    return (Reading(card.intent, {**card.slots, "overdue": True}),)


def _all_its_days(said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """三天都不请了, where one of them was to be withdrawn."""
    (card, *others) = waits.readings
    of_a_part = not others and card.intent is Intent.REVOKE and "until" in card.slots
    return (
        (Reading(card.intent, {"date": card.slots["date"]}),)
        if of_a_part and said.says(Cue.ALL_ITS_DAYS)
        else ()
    )


def _only_that_group(said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """只通知第一小组"""
    (card, *others) = waits.readings
    of_a_meeting = not others and card.intent is Intent.NOTIFY and card.slots.get("what") == "event"
    group = some_of.only_group(said) if of_a_meeting and "names" not in card.slots else None
    return (Reading(card.intent, {**card.slots, "group": group}),) if group else ()


def _only_some(said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """只报1号; 孙涛的先不批: of a card of several problems, or of several people's leave."""
    called = [
        f"{number_on(one)}号" if "item" in one.slots else one.slots.get("name", "") for one in waits.readings
    ]
    kept = some_of.those_wanted(said, called) if len(called) > 1 and all(called) else []
    return tuple(one for one, name in zip(waits.readings, called, strict=True) if name in kept)


def _was_there(said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """杜浩来了的，哪个说他请假了; 迟到就甭记了: of who is away or late on a meeting's card, whatever else is said."""
    (card, *others) = waits.readings
    if others or card.intent is not Intent.LOG_MEETING or waits.question:
        return ()
    if "late" in card.slots and said.says(Cue.NO_LATENESS):
        return (Reading(card.intent, {name: value for name, value in card.slots.items() if name != "late"}),)
    there = [name for name in came(said.aside()) if name in names_away(card.slots)]
    if not there or (not said.asks and not said.says(Cue.LEAVE)):
        return ()
    return (
        with_changes(Settles.AMEND, said.part(came_alone(said)), waits).readings
        if len(said.known()) == len(there)
        else ()
    )


def _of_people_unnamed(understanding: Understanding, said: Said, waits: Waiting) -> bool:
    """那三个也请假, said to a meeting's card: it is not the speaker who asks for leave, and the card stays."""
    asks = understanding.asked is not None and [one.intent for one in understanding.readings] == [
        Intent.LEAVE
    ]
    of_those = said.says(Cue.THOSE_PEOPLE) and said.first(NAME) is None
    return asks and of_those and waits.readings[0].intent is Intent.LOG_MEETING


def _of_one_on_the_card(understanding: Understanding, said: Said, waits: Waiting) -> bool:
    """高翔不是开庭，他党校学习到31号，算请假: why he was away from the meeting that waits, and no leave to come."""
    card, told = waits.readings[0], understanding.readings[:1]
    away = names_away(card.slots) if card.intent is Intent.LOG_MEETING else []
    return said.says(Cue.PUTS_RIGHT) and any(
        one.intent is Intent.LEAVE and one.slots.get("name") in away for one in told
    )


def _decides_on_leave(message: Message, work: Work) -> bool:
    """那同意, 都批了: of the requests that were shown since, not of the older card."""
    if message.intent not in (Intent.APPROVE, Intent.REFUSE):
        return False
    shown = shown_last(message, work)
    waiting = leave_requests.waiting(work, message.sender, message.today)
    return not is_a_card(shown) and any(one.person.name in shown for one in waiting)


def _is_none_of_its_words(alone: Understanding, said: Said, waits: Waiting) -> bool:
    """党课就定下周二三点; 催一下十九支部; 告诉李强…: while words for somebody wait, these are whole matters."""
    first = alone.readings[0] if alone.readings else Reading(Intent.OTHER)
    is_planned = first.intent is Intent.PLAN_MEETING and {"event", "date", "time"} <= set(first.slots)
    card = waits.readings[0]
    is_plain = first.intent is Intent.NOTIFY and alone.asked is None and alone.sure is Sure.QUITE
    urges = first.slots.get("what") == "item" and "branch" in first.slots
    to_whom = first.slots.get("names", ()) == card.slots.get("names") or said.says(Cue.A_NOTICE_OF_ITS_OWN)
    anew = WORDS in first.slots and to_whom
    is_whole = is_plain and (urges or anew) and not said.says(Cue.ADDS_TO_IT)
    is_whole = is_whole or (
        is_plain and first.slots.get("what") in ("pledge", "make_up") and "names" in first.slots
    )
    is_to_log = first.intent in _NEVER_IN_PASSING and _is_no_chat(alone, said) and said.says(Cue.TO_LOG)
    dictates = said.says(Cue.DICTATES) and said.says(Cue.DICTATED)
    return (is_planned or is_whole or is_to_log) and WORDS in card.slots and not dictates


def _is_said_anew(alone: Understanding, said: Said, waits: Waiting) -> bool:
    """我重新说一遍…, dictated without a pause."""
    is_whole = alone.asked is None and [one.intent for one in alone.readings[:1]] == [
        waits.readings[0].intent
    ]
    return is_whole and said.says(Cue.ONCE_MORE_FROM_THE_START)


def _decides_anew(message: Message, said: Said, waits: Waiting) -> bool:
    """老许的也准了, said to a card of others' leave, changes no name there."""
    decides = (Intent.APPROVE, Intent.REFUSE)
    is_whole = (message.intent in decides and "name" in message.slots) or (
        bool(said.known()) and rulings.grants(said.words) is not None
    )
    card = waits.readings[0].intent
    beside_words = card is Intent.NOTIFY and bool(said.known()) and said.says(Cue.HAS_GRANTED)
    return (is_whole and card in decides) or beside_words


def afresh(message: Message, reader: Reader, card: Pending) -> tuple[Message, Understanding] | None:
    """取消。2号改好了: what is said behind the no, where it is a matter of its own."""
    rest = after_a_no(message.text)
    found = reader.closely(rest, message.sender, message.at) if rest else None
    first = found.readings[0] if found is not None and found.readings else None
    of_the_card = (
        Intent.REVOKE,
        Intent.OTHER,
        Intent.CANCEL,
        *(() if message.says(Cue.TAKES_BACK) else (Intent.AMEND,)),
        *((Intent.MUTE,) if card.readings[0]["slots"].get("what") == "remind_me" else ()),
    )
    if found is None or first is None or first.intent in of_the_card:
        return None
    if found.asked is not None and found.asked.lacks != "item":
        return None
    return replace(message, text=rest, intent=first.intent, slots=first.slots), found


def in_its_place(
    message: Message, alone: Understanding, waits: Waiting
) -> tuple[Message, Understanding] | None:
    """Words that change nothing on the card, and are plainly another matter: the card was not what he meant."""
    rest = instead_of_that(clean(message.text))
    found = message.reader.closely(rest, message.sender, message.at) if rest else alone
    if rest and found.asked is not None and NONE_OF_THESE in found.asked.choices:
        found = replace(found, asked=None)  # he has said that this is what he means, and it is shown
    first = found.readings[0] if found.readings else None
    if (
        first is None
        or found.sure is not Sure.QUITE
        or (found.asked is not None and not is_shown_anyway(found))
    ):
        return None
    on_card = {(one.intent, one.slots.get("what"), WORDS in one.slots) for one in waits.readings}
    another = (first.intent, first.slots.get("what"), WORDS in first.slots) not in on_card
    if "him" in first.slots:
        return None  # 喊他18号之前开 is of whom the card names
    is_a_verdict = bool(rest) and first.intent in (Intent.APPROVE, Intent.REFUSE) and "name" in first.slots
    if is_a_verdict:  # 不是转告，是批准高翔请假
        return replace(message, text=rest, intent=first.intent, slots=first.slots), found
    if first.intent not in CARDS - {Intent.AMEND} or not (another or (rest and "event" in first.slots)):
        return None
    return replace(message, text=rest or message.text, intent=first.intent, slots=first.slots), found


def is_a_matter(alone: Understanding, said: Said) -> bool:
    """转告书记：…; 登记评诺，李娜、李强: who asks in so many words for something to be done is not chatting."""
    to_log = (
        said.words.startswith("登记")
        and alone.asked is None
        and all(one.intent in CARDS for one in alone.readings)
    )
    return bool(alone.readings) and (
        to_log or _is_no_chat(alone, said) or any(WORDS in one.slots for one in alone.readings)
    )


def _is_no_chat(alone: Understanding, said: Said) -> bool:
    """Nobody asks for a file, or tells of a service, dues or a talk, in passing."""
    intents = {one.intent for one in alone.readings}
    plain = alone.sure is Sure.QUITE and (alone.asked is None or intents == {Intent.LOG_TALK})
    is_late = alone.readings[0].slots.get("kind") == "late" and not said.says(Cue.PUTS_RIGHT)
    return plain and (is_late or intents <= _NEVER_IN_PASSING) and not told_to_somebody(said.text)


_NEVER_IN_PASSING = frozenset({Intent.EXPORT, Intent.LOG_ACTIVITY, Intent.LOG_DUES, Intent.LOG_TALK})


def _by_its_name(message: Message, said: Said, waits: Waiting) -> Settled | None:
    """刚才6号确认, 于到那个确认哈: a yes, where all that it names is on the card."""
    sends_it = said.says(Cue.SEND_IT) and waits.readings[0].intent in (Intent.NOTIFY, Intent.PLAN_MEETING)
    if sends_it or (said.says(Cue.AS_IT_WAS_SHOWN) and not said.asks):
        return Settled(Settles.CONFIRM, waits.readings)
    if not said.says(Cue.CONFIRMS_THAT) and not said.says(Cue.THAT_IS_FINE):
        return None
    named = [*may_be_problems(said.words), *(one.name for one in said.known()), *branches_named(said)]
    points = (
        named
        or said.says(Cue.THAT_IS_FINE)
        or (said.says(ProblemCue.THAT_FINDING) and said.event() is None and not said.names_a_day())
    )
    on_it = {number_on(one) for one in waits.readings} | {
        name
        for one in waits.readings
        for name in (one.slots.get("name"), one.slots.get("branch"), *one.slots.get("names", ()))
    }
    return Settled(Settles.CONFIRM, waits.readings) if points and on_it.issuperset(named) else None


def _its_branch(said: Said, waits: Waiting) -> Settled | None:
    """三支部, said to a card of a branch's problem: it is shown once more, with that one."""
    (reading, *others), branch = waits.readings, said.branch_name(default=False)
    if others or "branch" not in reading.slots or branch in (None, ALL) or not names_only(said):
        return None
    return Settled(Settles.AMEND, (Reading(reading.intent, {**reading.slots, "branch": branch}),))


def _inspected_otherwise(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """时间不对，18号到23号; 黎喆出差，不要排他: of an inspection that is to be opened."""
    (reading, *_) = waits.readings
    if reading.intent is not Intent.OPEN_INSPECTION or reading.slots.get("what") == "inspected":
        return ()
    days = time_of_it(message.text, message.today, message.house.calendar)
    everybody = [one.name for one in message.roster.holders(Role.INSPECTOR, message.today)]
    who = who_inspects(said.words, reading.slots.get(INSPECTORS, everybody), everybody)
    if who and said.says(Cue.ON_DUTY):
        days = {}  # those on which he is away
    return (Reading(reading.intent, {**reading.slots, **days, **who}),) if days or who else ()


def _is_of_another(message: Message, said: Said, waits: Waiting, asked_at: datetime, work: Work) -> bool:
    """张华那条同意, while a reminder waits for its yes: of what was named, or was pushed since."""
    on_card = {number_on(reading) for reading in waits.readings}
    waiting = [
        one
        for one in decisions.of(work, message.sender, message.today)
        if one.case.item.number not in on_card
    ]
    if not waiting:
        return False
    return bool(named_by(message, said, waiting) or before_him(message, work, waiting, since=asked_at))
