"""What is on today, as evidence: a report that names no meeting is of the one that was planned or has just been held."""

from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import leave
from bot.affairs.plans import agenda
from bot.affairs.today import is_for
from bot.conversation import (
    by_who_came,
    card_of_a_step,
    every_change,
    his_plans,
    leave_ruled,
    own_leave,
)
from bot.conversation.about_problems import of_problems
from bot.conversation.as_file import as_file
from bot.conversation.by_themselves import NOTED
from bot.conversation.coming_or_not import ON_LEAVE_THEN, coming_or_not
from bot.conversation.completing import INSTEAD, STUDIES, of_the_last_deed
from bot.conversation.deciding import DECIDES
from bot.conversation.for_others import shown_first
from bot.conversation.going_on import of_the_last_question
from bot.conversation.held_together import of_both, of_them_all
from bot.conversation.just_planned import after_a_plan, of_a_plan
from bot.conversation.just_said import JUST, of_the_last, one_more
from bot.conversation.leave_again import (
    from_the_day_named,
    of_the_leave_ahead,
    put_right,
    with_other_days,
)
from bot.conversation.outcomes import of_a_record
from bot.conversation.own_leave import SOON
from bot.conversation.own_record import last_own
from bot.conversation.plan_named import to_come
from bot.conversation.push_answered import of_the_push
from bot.conversation.quoting import before_guessing
from bot.conversation.record_put_right import corrected
from bot.conversation.router import Message
from bot.conversation.same_branch import of_his_own_branch, of_their_branch
from bot.conversation.sequels import of_the_exchange
from bot.conversation.signed_for import by_proxy, who_are_there
from bot.conversation.spoken_of import of_what_was_shown, shown_before_the_notice, shown_last
from bot.conversation.term_granted import with_their_terms
from bot.conversation.todays_meeting import (
    asks_which_of_today,
    of_today,
    slots_of,
)
from bot.conversation.verdicts import on_requests
from bot.conversation.ways import TOLD_BY_THE_SCENE
from bot.conversation.who_is_concerned import as_it_concerns_them
from bot.domain.activity import State
from bot.language.cards.card_matters import gives_topic
from bot.language.cards.settling import tells_of_somebody, tells_who_was_there
from bot.language.choice.kinds import is_talk
from bot.language.choice.offering import SAY_YES, is_shown_anyway
from bot.language.context.how_it_went import has_come_to_nothing
from bot.language.context.of_last_week import stretch_of_a_leave
from bot.language.context.referring import may_point_back, of_this_day
from bot.language.context.replies import has_sent, is_own_reminder
from bot.language.context.short_way import speaks_for_itself
from bot.language.exactly.doubts import about_leave, misses_oneself, of_his_own_mark
from bot.language.exactly.gists import has_gist
from bot.language.exactly.our_words import MEANING
from bot.language.intents import Asked, Choice, Intent, Reading, Understanding
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.pruning.standing import MENTIONED
from bot.language.slots.for_whom import is_for_himself
from bot.language.slots.reports import read_report, turnout_alone
from bot.language.slots.resolving import is_headed
from bot.language.understand import Reader
from bot.store.pendings import Pending
from bot.store.work import Work

_DOUBTFUL = frozenset(
    {Intent.OTHER, Intent.APPROVE, Intent.REFUSE, Intent.REVOKE, Intent.QUERY_RULE, Intent.QUERY_MISSING}
)
"""What a question about a leave is easily taken for."""
_OF_RECORDS = frozenset({Intent.OTHER, Intent.AMEND, Intent.LOG_MEETING, Intent.MOVE_MEETING})
"""What may be said of the record that was made last."""
_OF_PLANS = frozenset({Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_NO_MORE_THAN_THAT = ((Reading(Intent.REFUSE_SECRET),), (Reading(Intent.OTHER, {"kind": MENTIONED}),))
MOST_SESSIONS = 3
"""So many sessions leave without a day is likely to be of."""


def in_scene(message: Message, understanding: Understanding, work: Work, reader: Reader) -> Understanding:
    """What was said, completed by what is known of this day and this person; as it was where that tells nothing."""
    if speaks_for_itself(message.text, understanding, message.roster, message.sender.branch):
        return understanding
    asks_for_a_word = [one.slots.get("what") for one in understanding.readings] == [MEANING]
    if understanding.readings in _NO_MORE_THAN_THAT or (asks_for_a_word and message.says(Cue.HEADS)):
        return understanding
    found = _with_what_is_known(message, understanding, work, reader)
    is_told = [one.slots.get("kind") for one in found.readings] == [NOTED]
    is_of_a_verdict = any(leave_ruled.INSTEAD_OF_RULING in one.slots for one in found.readings)
    if not (is_told or is_of_a_verdict) and not any(
        _is_of_a_plan(one, message, work) or _is_of_a_service(one) for one in found.readings
    ):
        right = None if _asks_for_himself(message) else corrected(message, found, work)
        found = of_both(message, right, work) if right is not None else found
    if [one.intent for one in understanding.readings] != [Intent.REVOKE]:
        found = his_plans.with_those_planned_with_it(message, found, work)
    if found.asked is not None and found.asked.text == his_plans.WHICH_ONE:
        return found
    pushed = None if asks_which_of_today(found, message.today) else of_the_push(message, found, work)
    found = by_who_came.as_reported(message, pushed or of_the_exchange(message, found, work) or found)
    found = with_their_terms(message, by_who_came.with_their_own_reasons(message, found, work))
    found = as_it_concerns_them(message, every_change.onto_the_plan(message, found), work)
    return (
        understanding
        if leave_ruled.is_of_somebody_else(message, understanding, found)
        else _not_by_a_question(message, understanding, found)
    )


def _asks_for_himself(message: Message) -> bool:
    """我那天去了的，跟祁佳坐一排，给我补上 corrects nothing of hers."""
    said = message.reader.marked(message.text, message.sender, message.at)
    return any(one != message.sender for one in said.known()) and is_for_himself(said)


def _is_of_a_plan(one: Reading, message: Message, work: Work) -> bool:
    """By its day; or it is moved to a day to come, and one of its kind is planned."""
    if one.intent not in _OF_PLANS or "event" not in one.slots:
        return False
    if "date" in one.slots:
        return str(one.slots["date"]) >= str(message.today)
    is_ahead = one.slots.get("to", "") > str(message.today)
    return is_ahead and any(plan.event == one.slots["event"] for plan in to_come(message, work))


def _is_of_a_service(one: Reading) -> bool:
    """Of the one that he has just logged: no meeting of that day is put right."""
    return one.intent is Intent.LOG_ACTIVITY and INSTEAD in one.slots


def _not_by_a_question(message: Message, alone: Understanding, found: Understanding) -> Understanding:
    """8号能不能只给到31号: what only the scene makes a decision of a question is shown first; of a rule, none is made."""
    decides = any(one.intent in DECIDES for one in found.readings) and found.readings != alone.readings
    if not decides or not (mood.ends_asking(message.text) or message.says(Cue.IS_IT_POSSIBLE)):
        return found
    if alone.readings[0].intent is Intent.QUERY_RULE:
        return alone
    if message.says(Cue.ASKS_FOR_REASONS) and "item" in found.readings[0].slots:
        return Understanding((Reading(Intent.QUERY_ITEMS, {"item": found.readings[0].slots["item"]}),))
    return replace(found, readings=tuple(map(shown_first, found.readings)))


def _with_what_is_known(
    message: Message, understanding: Understanding, work: Work, reader: Reader
) -> Understanding:
    said = reader.whole(message.text, message.sender, message.at)
    told = next(filter(None, (way(message, understanding, said, work) for way in TOLD_BY_THE_SCENE)), None)
    if told is not None:
        return told
    understanding = of_their_branch(message, of_his_own_branch(message, understanding), work)
    understanding = of_the_last_question(message, understanding, work)
    if has_gist(understanding):
        return by_proxy(message, understanding, said, work) or understanding
    completed = of_them_all(message, _completed(message, understanding, said, work, reader), work)
    return before_guessing(message, card_of_a_step.instead_of_a_guess(completed), work)


def _completed(
    message: Message, understanding: Understanding, said: Said, work: Work, reader: Reader
) -> Understanding:
    decided = of_a_record(message, said, work) if is_headed(message.text) else None
    if decided is not None:
        return Understanding((decided,))
    if understanding.readings:
        meant = with_other_days(message, said, work) or from_the_day_named(message, said, work)
        meant = meant or put_right(message, understanding, said, work)
        meant = meant or of_the_leave_ahead(message, understanding, said, work)
        if meant is not None:
            return meant
        understanding = coming_or_not(message, understanding, said, work) or understanding
        if is_shown_anyway(understanding):
            understanding = Understanding(understanding.readings)
        understanding = as_file(message, understanding, work)
    found = of_problems(message, understanding, said, work)
    if found is not None:
        return found
    verdicts = on_requests(message, understanding, work, reader)
    if verdicts is not None:
        return verdicts
    if (next_one := after_a_plan(message, understanding, said, work)) or len(understanding.readings) != 1:
        return next_one or understanding
    others = who_are_there(message, understanding, said, work) or _his_own_mark(understanding, said)
    if others is not None:
        return others
    if takes_back(message, work):
        return Understanding((Reading(Intent.OTHER, {"kind": "mistake"}),))
    hurried = own_leave.urged(message, understanding, work)
    if hurried is not None or _is_whole(understanding, message.text):
        return hurried or understanding
    needless = own_leave.needless(message, understanding, said, work)
    if needless is not None:
        return needless
    known = _reported(understanding, said) or of_a_plan(message, understanding, said, work)
    known = (
        known
        or one_more(message, said, work, reader)
        or of_what_was_shown(message, understanding, said, work, reader)
    )
    known = known or of_the_last_deed(message, understanding, said, work, reader)
    if known is not None:
        return known
    understanding = _which_leave(message, understanding, said, work)
    intent = understanding.readings[0].intent
    if intent in _DOUBTFUL and (tells_of_somebody(said) or gives_topic(said.words)):
        told = of_the_last(message, Understanding((Reading(Intent.OTHER),)), said, work)
        if told.readings != (Reading(Intent.OTHER),):
            return told
    if intent not in _DOUBTFUL | _OF_RECORDS:
        return understanding
    doubted = (about_leave(said) or misses_oneself(said)) if intent in _DOUBTFUL else None
    if doubted is not None:
        return Understanding((doubted,))
    if intent in _OF_RECORDS:
        understanding = of_the_last(message, understanding, said, work)
    if understanding.readings == (Reading(Intent.OTHER),) and message.sender.offices_on(message.today):
        understanding = _turnout(said) or understanding
    return _guessed(message, of_today(message, understanding, work), reader)


def _his_own_mark(understanding: Understanding, said: Said) -> Understanding | None:
    in_vain = understanding.asked is not None and understanding.readings[0].intent is Intent.AMEND
    meant = of_his_own_mark(said) if in_vain and not (said.speaker.offices or said.speaker.roles) else None
    return Understanding((meant,)) if meant is not None else None


def _guessed(message: Message, understanding: Understanding, reader: Reader) -> Understanding:
    """What was not understood at all is guessed at; one tap tells it. In a group nobody is asked what he meant."""
    nothing = understanding == Understanding((Reading(Intent.OTHER),)) and message.tap is None
    if not nothing or message.address.chat or is_talk(message.text):
        return understanding
    if message.says(Cue.HE_ASKS_HIMSELF) or reader.is_remark(message.text, message.sender, message.at):
        return Understanding((Reading(Intent.OTHER, {"kind": "remark"}),))
    choices = reader.guesses(message.text, message.sender, message.at)
    return replace(understanding, asked=Asked("没有听懂。您是想……？", choices)) if choices else understanding


def _reported(understanding: Understanding, said: Said) -> Understanding | None:
    """今天上午的支委会就咱几个，人都到了哈: sounds like a question, and tells who came."""
    asks = understanding.readings[0].intent is Intent.QUERY_MISSING
    if not asks or not tells_who_was_there(said) or not said.speaker.offices_on(said.today):
        return None
    found = read_report(said, surely=True)
    return Understanding(tuple(found), said.questions[0] if said.questions else None) if found else None


def _is_whole(understanding: Understanding, text: str) -> bool:
    """签到 needs no scene, and no second look."""
    reading = understanding.readings[0]
    may_add = reading.intent in STUDIES and bool({"minutes", "topic"} & set(reading.slots))
    plain = reading.intent not in _DOUBTFUL | _OF_RECORDS and understanding.asked is None
    return plain and not may_add and not may_point_back(text) and not gives_topic(text)


def _which_leave(message: Message, understanding: Understanding, said: Said, work: Work) -> Understanding:
    """我想请个假, 明天开庭: what this person is expected at next, or on that day, is offered to tap."""
    reading, asked = understanding.readings[0], understanding.asked
    if reading.intent is not Intent.LEAVE or asked is None or {"event", "from"} & set(reading.slots):
        return understanding
    if (
        asked.name_into
        or asked.text.endswith(SAY_YES)
        or any(one.readings or one.sentence for one in asked.choices)
    ):
        return understanding  # whose it is, or whether it is meant, is asked: a session alone on a button would not say so
    on = date.fromisoformat(str(reading.slots["date"])) if "date" in reading.slots else None
    on = on or (message.today if of_this_day(said) else None)
    days = (on, on) if on is not None else (message.today, message.today + SOON)
    stretch = stretch_of_a_leave(said)
    if stretch:  # his words may be too private to be kept until the answer
        asked = replace(asked, text=asked.text.replace("是哪一天", f"是{stretch}哪一天"), choices=())
    is_within_some_days = on is None and (stretch or said.length())  # 下周请两天假
    if is_within_some_days and (then := said.aside().span(Tense.FUTURE)):
        days = max(message.today, date.fromisoformat(then["from"])), date.fromisoformat(then["to"])
    whose = message.roster.member_named(message.sender.branch, reading.slots.get("name", ""), message.today)
    coming = [
        one
        for one in agenda(work, message.house, message.sender.branch, *days)
        if (one.state is State.PLANNED or not one.id) and is_for(work, one, whose or message.sender)
    ]
    offered = tuple(Choice(wording.what_and_when(one), slots_of(one)) for one in coming[:MOST_SESSIONS])
    text = (
        f"要请{offered[0].label}的假吗？" if len(offered) == 1 and asked.text == ON_LEAVE_THEN else asked.text
    )
    return replace(understanding, asked=replace(asked, text=text, choices=offered or asked.choices))


def may_be_of_a_leave(message: Message, pending: Pending, work: Work) -> bool:
    """不请了, while a question about something else waits: the leave that stands is meant."""
    about_leave = any(kept["intent"] == Intent.LEAVE for kept in pending.readings)
    if about_leave or not message.says(Cue.ASKS_FOR):
        return False
    until = message.today + SOON
    return bool(leave.standing(work, message.sender, message.today, until))


def takes_back(message: Message, work: Work) -> bool:
    """算了，不登了, where nothing waits any more: it is of what was recorded, or set, just now."""
    return (
        message.intent is Intent.CANCEL
        and message.tap is None
        and not message.says(Cue.GIVES_UP_CHANGING)
        and (_has_just_recorded(message, work) or is_own_reminder(shown_before_the_notice(message, work)))
    )


def _has_just_recorded(message: Message, work: Work) -> bool:
    """And has had nothing else done, or tried in vain, since."""
    own = last_own(message, work, JUST)
    return own is not None and not (
        has_come_to_nothing(shown := shown_last(message, work)) or has_sent(shown)
    )


def _turnout(said: Said) -> Understanding | None:
    """全到齐, which is about nothing in particular where nothing is on."""
    if not turnout_alone(said) or said.words.isdecimal():
        return None
    found = read_report(said)
    asked = said.questions[0] if said.questions else None
    return Understanding(tuple(found), asked) if found else None
