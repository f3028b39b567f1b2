"""A matter of its own, once it is known to be one: completed by the scene, asked about, or given to its handlers."""

from collections.abc import Iterator, Sequence
from contextlib import nullcontext, suppress
from dataclasses import replace
from functools import partial

from bot import wording
from bot.chat import NOTHING, Reply
from bot.conversation import (
    in_doubt,
    its_stages,
    last_look,
    last_year,
    meanwhile,
    nearest,
    one_sitting,
    waiting,
    whom,
)
from bot.conversation.alarms import each_reminder
from bot.conversation.as_it_is_meant import as_it_is_meant, needs_all_its_words
from bot.conversation.at_odds import at_odds
from bot.conversation.away_longer import for_all_that_time, still_expected
from bot.conversation.by_themselves import NOTED
from bot.conversation.calling_back import to_be_shown
from bot.conversation.chasing import by_his_name
from bot.conversation.decider_urged import to_verify_it
from bot.conversation.deciding import DECIDES
from bot.conversation.down_the_list import of_the_listed
from bot.conversation.each_its_verdict import of_each_request
from bot.conversation.each_matter import as_usual, each_matter
from bot.conversation.each_meeting import each_meeting_changed
from bot.conversation.errands import with_a_stand_in
from bot.conversation.every_change import onto_the_plan
from bot.conversation.for_others import shown_first
from bot.conversation.hearing import MustWrite
from bot.conversation.in_full import point_by_point, sentence_by_sentence
from bot.conversation.in_its_time import in_its_time
from bot.conversation.its_account import with_its_account
from bot.conversation.joining import joined
from bot.conversation.leave_given_back import for_another_day
from bot.conversation.leave_of_others import told_by_their_leader
from bot.conversation.leave_recalled import only_the_question
from bot.conversation.leaves_sorted import of_those_described
from bot.conversation.missed import keep_as_missed
from bot.conversation.never_the_speakers import instead_of_a_guess
from bot.conversation.of_a_known_problem import one_problem
from bot.conversation.problem_named import by_the_list
from bot.conversation.router import Message, Proposal, Question
from bot.conversation.said_once_more import in_place_of_the_last
from bot.conversation.scene import in_scene
from bot.conversation.selected import of_each_handed_in, of_each_problem, of_those_selected
from bot.conversation.tacked_on import and_what_is_tacked_on
from bot.conversation.this_one import and_another
from bot.conversation.those_shown import with_the_others
from bot.conversation.to_its_handler import each_answered, route_of
from bot.conversation.undone import left_undone, meetings_left_out
from bot.conversation.with_its_words import step_with_its_words
from bot.domain.refusal import Refusal
from bot.language.choice.labels import named
from bot.language.choice.offering import is_shown_anyway, shall_i
from bot.language.choice.unreal import wants_nothing_done
from bot.language.context.how_it_went import is_a_card
from bot.language.context.replies import is_at_a_loss
from bot.language.context.wavering import Wavers
from bot.language.intents import (
    NONE_OF_THESE,
    SAID,
    Asked,
    Choice,
    Intent,
    PartSaid,
    Reading,
    Understanding,
)
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.text.normalise import clean
from bot.store.work import Work


def own_matter(
    message: Message, understanding: Understanding, work: Work, *, may_write: bool = True
) -> Reply:
    """What is said for its own sake: asked about where something is missing, else given to its handlers."""
    if contradiction := at_odds(message, understanding, work):
        return Reply(contradiction, aside=wording.IN_PRIVATE)
    if understanding.readings[:1] and understanding.readings[0].slots.get("kind") == NOTED:
        return together(message, understanding.readings, work)
    is_a_reminder = [(one.intent, one.slots.get("what")) for one in understanding.readings] == [
        (Intent.NOTIFY, "make_up")
    ]
    if is_a_reminder and message.says(DeedCue.IS_TO_MAKE_UP):  # what he is to do is no report
        return _one_matter(message, understanding, work, may_write=may_write)
    if wants_nothing_done(clean(message.text)):
        return Reply(wording.LEFT_AS_IT_WAS)
    if understanding.rows:
        if not may_write:
            raise MustWrite
        return _on_one_card(message, understanding.rows, work)
    as_said = message
    with_words = () if understanding.turned else step_with_its_words(message, understanding, work)
    if understanding.stands and message.says(ProblemCue.PLEADS_FOR_TIME) and not understanding.turned:
        with_words = with_words or of_each_problem(message, understanding, work)  # that one is not left aside
    if understanding.stands and not with_words and not needs_all_its_words(message):
        message = replace(message, text=understanding.stands, turned=understanding.turned)
    parts = (
        with_words
        or in_place_of_the_last(as_said, understanding, work)
        or told_by_their_leader(as_said, understanding, work)
        or with_a_stand_in(as_said, understanding, work)
        or for_another_day(as_said, understanding, work)
        or each_reminder(message, work)
        or only_the_question(message, understanding, work)
        or to_verify_it(message, understanding, work)
        or by_his_name(message, understanding)
        or one_problem(message)
        or of_those_selected(message, work)
        or of_each_problem(message, understanding, work)
        or and_another(message, work)
        or of_each_handed_in(message, understanding, work)
        or each_meeting_changed(message, work)
        or each_matter(message, understanding, work)
    )
    if not parts and (step := by_the_list(message, understanding, work)):
        parts = (step,)
    usual = partial(_as_usual, message, understanding, parts, work)
    first = and_what_is_tacked_on(as_said, usual, work) or of_those_described(as_said, usual, work)
    ruled = () if first else of_each_request(as_said, usual, work)
    parts = first or ruled or of_the_listed(as_said, usual, work) or parts
    is_settled = ruled[1:] or _is_a_list_of_leaves(understanding)
    for second_look in () if is_settled else (sentence_by_sentence, with_its_account, point_by_point):
        parts = second_look(as_said, partial(_as_usual, message, understanding, parts, work), work) or parts
    matters = [one for part in parts for one in _each(message.about(part), part.understanding.readings)]
    if not may_write and not all(route_of(one, one.reading).reads for one in matters):
        raise MustWrite
    if matters:
        return _all_of(message, matters, work)
    if understanding.parts:
        return _each_part(message, understanding.parts, work, may_write=may_write)
    reply = _or_the_nearest(message, understanding, work, may_write=may_write)
    if not understanding.left_out:
        return reply
    note = _not_entered(understanding.left_out)
    return joined([note, reply] if reply.card else [reply, note])


def shown_again(message: Message, deeds: Sequence[Reading], work: Work) -> Reply:
    """What stood on several cards, on one."""
    rows = [PartSaid(str(one.slots[SAID]), Understanding((to_be_shown(one),))) for one in deeds]
    return _on_one_card(message, rows, work)


def _on_one_card(message: Message, rows: Sequence[PartSaid], work: Work) -> Reply:
    """Each as if it had been said alone [decision 208]."""
    each = [replace(message.about(one), turned=True, alone=len(rows) == 1) for one in rows]
    return _all_of(message, each, work)


def _is_a_list_of_leaves(read: Understanding) -> bool:
    """Each has a time of its own: nothing is left out that the one before could lend [decision 206]."""
    whose = {one.slots.get("name") for one in read.readings}
    return read.turned and len(whose) > 1 and all(one.intent is Intent.LEAVE for one in read.readings)


def _not_entered(words: str) -> Reply:
    return Reply(f"“{words}”这半句没有另外登记。")


def _as_usual(
    message: Message, whole: Understanding, parts: Sequence[PartSaid], work: Work
) -> list[Understanding]:
    return [one.understanding for one in parts] or as_usual(message, whole, work)


def as_it_is_read(message: Message, understanding: Understanding, work: Work) -> Reply:
    """What needs no scene any more."""
    if understanding.asked is not None:
        return waiting.ask(message, work, understanding.asked, understanding.readings)
    return together(message, understanding.readings, work)


class Unwanted(Exception):
    """An answer that was tried is undone, with what it has asked."""


def _or_the_nearest(message: Message, understanding: Understanding, work: Work, *, may_write: bool) -> Reply:
    """Who is not understood, and names something that lies before him, is shown how that stands."""
    with suppress(Unwanted), work.savepoint() if may_write else nullcontext():
        reply = _one_matter(message, understanding, work, may_write=may_write)
        rather = nearest.things(message, understanding, work) if is_at_a_loss(reply.text) else []
        his_own = nearest.own_matter(message, reply, work) if may_write and not rather else ""
        is_lost = not rather and not his_own and reply.card is None and is_at_a_loss(reply.text)
        clause = (nearest.by_a_clause(message) or nearest.by_its_gist(message, reply)) if is_lost else ()
        if not rather and not his_own and not clause:
            return reply
        raise Unwanted if may_write else MustWrite
    if his_own:
        keep_as_missed(message, work)
        return Reply(f"{nearest.ONLY_THIS}\n{his_own}")
    if clause:
        keep_as_missed(message, work)
        return joined([Reply(in_doubt.NOT_SURE), together(message, clause, work)])
    return joined([Reply(nearest.lead(message)), together(message, rather, work)])


def _one_matter(message: Message, understanding: Understanding, work: Work, *, may_write: bool) -> Reply:
    understanding = in_its_time(message, in_scene(message, understanding, work, message.reader), work)
    understanding = for_all_that_time(message, last_year.where_it_is_meant(message, understanding, work))
    understanding = in_doubt.offered(
        message, understanding, message.routes.get((*understanding.readings, message.reading)[0])
    )
    if may_write and (instead := in_doubt.beside_a_card(message, understanding, work)):
        return instead
    if of_another := instead_of_a_guess(message, understanding, work):
        return of_another
    understanding = in_doubt.rather_a_card(message, understanding)
    readings, asked = _without_a_yes(understanding.readings) or (message.reading,), understanding.asked
    readings = tuple(
        _told_in(message.text, one) if one.intent is Intent.LOG_TERM else one for one in readings
    )
    if asked is not None and last_look.is_put_off(message, readings):
        asked = None  # he need not be asked whether he wants it
    if not may_write and (asked is not None or not all(route_of(message, one).reads for one in readings)):
        raise MustWrite
    if asked is None:
        reply = in_doubt.hedged(together(message, readings, work), understanding)
        reply = last_year.with_a_pointer(message, understanding, with_the_others(message, reply), work)
        reply = last_year.with_its_year(message, understanding, reply)
        if reply.card is not None and (left_out := meetings_left_out(message, readings, work)):
            return joined([Reply(left_out), reply])
        undone = left_undone(message, readings) if reply.card is None else ""
        if expected := still_expected(message, readings, work):
            reply = joined([Reply(expected), reply] if reply.card else [reply, Reply(expected)])
        return joined([reply, Reply(undone)]) if undone else reply
    if readings[1:] and asked.text == shall_i(readings[0]) and all(one.intent in DECIDES for one in readings):
        return together(message, tuple(map(shown_first, readings)), work)  # the question names only the first
    route = route_of(message, message.reading)  # what is not open here need not be asked about
    several_planned = route.knows and asked.lacks == "date" and len(readings) > 1
    if several_planned or (asked.lacks == "item" and any(route_of(message, one).finds for one in readings)):
        return together(message, readings, work)
    days = route.knows(message, work) if route.knows and asked.lacks == "date" and not asked.name_into else ()
    choices = tuple(
        Choice(wording.day_of_week(day), sentence=f"{wording.day(day)}的{message.text}") for day in days
    )
    if len(choices) == 1:  # said of the one meeting that is planned
        whole = message.reader.read(choices[0].sentence, message.sender, message.at)
        if whole.asked is None or is_shown_anyway(whole):
            return together(message, onto_the_plan(message, whole).readings, work)
        if whole.asked.lacks == "date":  # another clause has taken the day
            return together(message, tuple(map(shown_first, readings)), work)
    kept = tuple(_with_words(one, message.text) for one in asked.choices)
    readings = tuple(
        _told_in(message.text, one)
        if one.intent in (Intent.LOG_ACTIVITY, Intent.GRADE) or its_stages.has_results(one)
        else one
        for one in readings
    )
    readings = last_look.whoever_it_is(message, readings)
    return waiting.ask(message, work, replace(asked, choices=choices or kept), readings)


def _without_a_yes(readings: tuple[Reading, ...]) -> tuple[Reading, ...]:
    """确认，另外我请个假, where no card waits for it."""
    return tuple(one for one in readings if one.intent not in (Intent.CONFIRM, Intent.CANCEL)) or readings


def _each_part(whole: Message, parts: Sequence[PartSaid], work: Work, *, may_write: bool) -> Reply:
    """One card waits at most: where several parts get one, it shows them all."""
    cards: dict[int, tuple[Reading, ...]] = {}
    with suppress(Unwanted), work.savepoint() if may_write else nullcontext():
        replies = []
        for at, one in enumerate(parts):
            replies.append(_part(whole, one, work, may_write=may_write))
            if is_a_card(replies[-1].text) and (card := waiting.current(whole, work)):
                cards[at] = waiting.waits(card).readings
        if len(cards) < 2:
            return joined(replies)
        raise Unwanted
    others = [_part(whole, one, work, may_write=True) for at, one in enumerate(parts) if at not in cards]
    return joined([*others, shown_again(whole, [one for card in cards.values() for one in card], work)])


def _part(whole: Message, part: PartSaid, work: Work, *, may_write: bool) -> Reply:
    """As if it had been said alone; what is refused does not keep the other from being answered."""
    if part.understanding == Understanding((Reading(Intent.OTHER),)) and not mood.asks(part.text):
        return NOTHING if Cue.LEADS_IN.is_in(part.text) else _not_entered(part.text)
    message = whole.about(part)
    try:
        with work.savepoint() if may_write else nullcontext():
            reply = _one_matter(message, part.understanding, work, may_write=may_write)
    except Refusal as refused:
        return whom.refusal(message, refused)
    # 还差哪两位？我好当面提醒一下: he has asked for no notice, so he is not told that none was sent
    sees_to_it = message.intent is Intent.NOTIFY and reply.text == last_look.LEFT_AS_IT_IS[Wavers.NOT_WANTED]
    return NOTHING if sees_to_it else reply


def together(message: Message, readings: Sequence[Reading], work: Work, *, confirmed: bool = False) -> Reply:
    """Each reading's handler in turn: what they propose is confirmed together, what they answer is said together."""
    return _all_of(message, list(_each(message, readings, confirmed=confirmed)), work)


def _each(message: Message, readings: Sequence[Reading], *, confirmed: bool = False) -> Iterator[Message]:
    intents = [reading.intent for reading in readings]
    for one in readings:
        alone = intents.count(one.intent) == 1
        as_it_is = not confirmed and alone and one.slots is message.slots and one.intent is message.intent
        yield (
            message
            if as_it_is
            else replace(message, intent=one.intent, slots=one.slots, confirmed=confirmed, alone=alone)
        )


def _all_of(message: Message, matters: Sequence[Message], work: Work) -> Reply:
    """One thing at most waits [talk 20]: the card; without one the first question. What does not is said."""
    matters = one_sitting.as_one([as_it_is_meant(one) for one in matters], work)
    if whose := last_look.granted_and_refused(matters):
        return Reply(f"没有办：没听明白{whose}的假批还是不批。请回复“批准{whose}请假”或“不同意{whose}请假”。")
    answers = each_answered(matters, work)
    replies = [answer for _, answer in answers if isinstance(answer, Reply)]
    proposed = [
        (_told_in(one.said, one.reading), answer) for one, answer in answers if isinstance(answer, Proposal)
    ]
    questions = [(one, answer) for one, answer in answers if isinstance(answer, Question)]
    waits: list[Reply] = []
    if any(meanwhile.is_overtaken(one, answer) for one, answer in answers):
        waits.append(Reply(meanwhile.OVERTAKEN))
    if any(
        isinstance(answer, Proposal) and meanwhile.is_of_an_older_card(one, work) for one, answer in answers
    ):
        waits.append(Reply(meanwhile.OLDER_CARD))
    if proposed:
        waits.append(waiting.propose(message, work, proposed))
    elif questions:
        one, question = questions.pop(0)
        asked = Asked(question.text, question.choices, fills=question.fills)
        waits.append(
            waiting.ask(one, work, asked, [one.reading], private=bool(route_of(one, one.reading).in_group))
        )
    left = [Reply(_still_to_say(one, question), aside=wording.IN_PRIVATE) for one, question in questions]
    return joined([*replies, *left, *waits])


def _still_to_say(message: Message, question: Question) -> str:
    """A bare number would go to the card that waits, so none is asked for."""
    why = question.text.removesuffix("请问打几分？")
    return f"还没有办：{named(message.reading)}，请接着单独说一遍。{why}"


_GO_BY_WORDS = frozenset(
    {
        Intent.REVOKE,
        Intent.CANCEL_ITEM,
        Intent.OPEN_INSPECTION,
        Intent.LOG_ACTIVITY,
        Intent.LOG_MEETING,
        Intent.LOG_TERM,
        Intent.LOG_ROOM,
        Intent.NOTIFY,
    }
)


def _with_words(choice: Choice, words: str) -> Choice:
    """What was said goes along: it tells whoever answers what the button does not, and what was not understood."""
    if choice == NONE_OF_THESE:
        return replace(choice, sentence=words)
    readings = tuple(_told_in(words, one) if one.intent in _GO_BY_WORDS else one for one in choice.readings)
    return replace(choice, readings=readings)


def _told_in(words: str, reading: Reading) -> Reading:
    return Reading(reading.intent, {SAID: words, **reading.slots})
