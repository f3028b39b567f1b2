"""Words whose day, hour or branch leans on our last answer are heard as if they had been said in full [decision 161]."""

from dataclasses import replace

from bot import wording
from bot.affairs import problems
from bot.conversation import unanswered, yes_by_name
from bot.conversation.by_themselves import noted
from bot.conversation.days_held import days_held
from bot.conversation.hearing import Heard, Listener, Sense
from bot.conversation.in_its_frame import as_its_measures, as_its_progress
from bot.conversation.last_exchange import FRESH
from bot.conversation.not_of_it import is_a_guess
from bot.conversation.the_deed_alone import the_deed_alone
from bot.conversation.waiting import waits
from bot.conversation.while_asked import is_a_fresh_question
from bot.domain import permissions
from bot.domain.case import Stage
from bot.language.cards import field_and_value
from bot.language.cards.and_more import RUNS_ON
from bot.language.cards.few_words import only_its_length
from bot.language.cards.no_answer_yet import MAY_BE_ROUNDABOUT, bare_answer, is_the_reason
from bot.language.context import (
    by_the_card,
    by_the_way,
    exempt,
    its_end,
    near_it,
    on_site,
    second_thought,
    suggested,
    the_next_problem,
    to_what_goes_out,
    whole_house,
)
from bot.language.context.asked_for_him import MAY_BE_FOR_HIM, as_his_question
from bot.language.context.bare_numbers import BEFORE_A_VERDICT, with_their_signs
from bot.language.context.his_pause import MAY_BE_OF_A_PAUSE, of_his_pause
from bot.language.context.how_it_went import is_a_card
from bot.language.context.last_but_one import MAY_COUNT_BACK, counted_back
from bot.language.context.place_on_the_list import BY_ITS_PLACE, with_its_name
from bot.language.context.replies import is_a_verdict_given
from bot.language.context.subject import catchwords
from bot.language.exactly.words_and_order import TELL_THEM_NOW
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.rulebook.question import may_be_for_what_waits
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.work import Work

A_CHOICE = 4
"""Characters: 1可以."""
NO, UNDO = "取消", "撤销"
_OF_A_PLAN = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING})
_ONLY_ITS_BEGINNING = "预告只记开始时间，不记几点结束，这句话没有改动它。要让大家知道，请说“通知大家：……”。"


def spelt_out(heard: Heard, listener: Listener, work: Work) -> Heard:
    if heard.sense.understanding.is_secret:
        return heard
    for way in (
        _with_a_pause_behind_the_yes,
        _as_a_yes,
        _to_what_goes_out,
        _as_it_was_offered,
        _said_by_the_way,
        _to_a_guess_that_is_gone,
        _for_no_rule,
        _as_an_answer,
        _of_who_has_it,
        _with_their_signs,
        _to_its_service,
        _of_his_pause,
        _of_his_verdict,
        _on_second_thought,
        _without_its_end,
        _with_its_month,
        _with_its_fields,
        _with_its_labels,
        _with_its_branch,
        _branch_by_branch,
        _by_its_place,
        _of_the_next_problem,
        _with_its_day,
        _of_the_whole_house,
        _of_his_exemption,
        the_deed_alone,
        as_its_measures,
        as_its_progress,
    ):
        heard = way(heard, listener, work)
    return heard


def _as_if_said(words: str, heard: Heard, listener: Listener) -> Heard:
    """Without any, it stays as it was heard."""
    return listener.hear(replace(heard.incoming, text=words), heard.roster) if words else heard


def _shown_last(heard: Heard, work: Work) -> str:
    last = work.inbox.last_answer(str(heard.incoming.address), heard.incoming.at - FRESH)
    return last[0].text if last is not None else ""


def _with_a_pause_behind_the_yes(heard: Heard, listener: Listener, work: Work) -> Heard:
    runs_on = RUNS_ON.fullmatch(heard.text)
    if runs_on is None or not is_a_card(_shown_last(heard, work)):
        return heard
    return _as_if_said(f"确认，{runs_on['rest']}", heard, listener)


def _as_a_yes(heard: Heard, listener: Listener, work: Work) -> Heard:
    return _as_if_said(yes_by_name.in_a_word(heard, listener, work), heard, listener)


def _to_what_goes_out(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming, by = heard.incoming, heard.speaker
    if by is None or incoming.tap or incoming.quoted or not to_what_goes_out.MAY_BE_SO.match(heard.text):
        return heard
    card = work.pending.get(str(incoming.address))
    shown = yes_by_name.as_shown(card, work) if card is not None and card.expires_at > incoming.at else None
    if shown is None or not shown.is_in_sight or len(shown.readings) != 1:
        return heard
    said = listener.reader(heard.roster).marked(heard.text, by, incoming.at)
    speaks_of_one = bool(heard.roster.named_in(shown.readings[0].slots.get(WORDS, "")))
    words = to_what_goes_out.in_plain_words(said, shown.readings[0], speaks_of_one=speaks_of_one)
    return _as_if_said(words, heard, listener)


def _as_it_was_offered(heard: Heard, listener: Listener, work: Work) -> Heard:
    may_be = not heard.incoming.tap and TELL_THEM_NOW.fullmatch(clean(heard.text))
    is_taken = may_be and suggested.offers_to_tell_them(_shown_last(heard, work))
    return _as_if_said(suggested.TO_TELL_THEM if is_taken else "", heard, listener)


def _said_by_the_way(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming, words = heard.incoming, clean(heard.incoming.text)
    if (
        heard.speaker is None
        or incoming.tap
        or incoming.quoted
        or incoming.address.chat
        or not by_the_way.may_be_so(words)
    ):
        return heard
    waits = work.pending.get(str(incoming.address)) is not None
    talk = None if waits else by_the_way.by_the_way(words, _shown_last(heard, work), incoming.at)
    if talk is None or not talk.we_say:
        return _as_if_said(talk.stands_for if talk else "", heard, listener)
    return heard._replace(sense=Sense(noted(talk.we_say), only_asks=True))


def _to_a_guess_that_is_gone(heard: Heard, _listener: Listener, work: Work) -> Heard:
    is_gone = unanswered.picks_what_is_gone(heard.incoming, work)
    return (
        heard._replace(sense=Sense(noted(unanswered.NO_MORE_OFFERED), only_asks=True)) if is_gone else heard
    )


def _for_no_rule(heard: Heard, _listener: Listener, work: Work) -> Heard:
    """What waits has the first claim on words that only resemble a question for one [decision 176]."""
    if heard.sense.otherwise is None:
        return heard
    pending = work.pending.get(str(heard.incoming.address))
    if pending is None or is_a_guess(pending) or heard.incoming.at - pending.asked_at > FRESH:
        return heard
    may_be_its = waits(pending).fills or may_be_for_what_waits(heard.text)
    return heard._replace(sense=heard.sense.otherwise) if may_be_its else heard


def _as_an_answer(heard: Heard, listener: Listener, work: Work) -> Heard:
    """To the question that waits [decision 175]."""
    incoming = heard.incoming
    if heard.speaker is None or incoming.tap or incoming.quoted or not MAY_BE_ROUNDABOUT.match(heard.text):
        return heard
    question = work.pending.get(str(incoming.address))
    if question is None or not is_a_fresh_question(question, incoming.at):
        return heard
    if is_the_reason(heard.text, waits(question)):
        return heard._replace(sense=Sense(heard.sense.understanding))  # it only sounds like a question
    said = listener.reader(heard.roster).marked(heard.text, heard.speaker, incoming.at)
    words = bare_answer(said, waits(question))
    return _as_if_said(words, heard, listener)


def _of_who_has_it(heard: Heard, listener: Listener, _work: Work) -> Heard:
    """A question that he passes on for a colleague [decision 203]."""
    if heard.speaker is None or not MAY_BE_FOR_HIM.search(heard.text):
        return heard
    said = listener.reader(heard.roster).marked(heard.text, heard.speaker, heard.incoming.at)
    his = _as_if_said(as_his_question(said), heard, listener)
    return his if WRITES.isdisjoint(one.intent for one in his.sense.understanding.readings) else heard


def _with_their_signs(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Where something waits, a bare number may be a choice."""
    incoming, by, words = heard.incoming, heard.speaker, heard.text
    if by is None or not by.roles or incoming.tap or not BEFORE_A_VERDICT.search(clean(words)):
        return heard
    cases = problems.visible(work, by)
    numbers = {one.item.number for one in cases if one.stage is Stage.SUBMITTED or one.request is not None}
    is_by_place = [*work.cases.shown(str(incoming.address), incoming.at - FRESH)]
    waiting = work.pending.get(str(incoming.address))
    may_choose = waiting is not None and not (is_a_guess(waiting) and len(words) > A_CHOICE)
    if may_choose or not all(map(str.isdigit, is_by_place)):
        return heard
    return _as_if_said(with_their_signs(clean(words), numbers), heard, listener)


def _to_its_service(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming, readings = heard.incoming, heard.sense.understanding.readings
    if heard.speaker is None or incoming.tap or [one.intent for one in readings] != [Intent.LOG_ACTIVITY]:
        return heard
    words = only_its_length(listener.reader(heard.roster).marked(heard.text, heard.speaker, incoming.at))
    card = work.pending.get(str(incoming.address)) if words else None
    shown = waits(card).readings if card and card.shown and card.expires_at > incoming.at else ()
    is_of_it = [one.slots.get("activity") for one in shown] == [readings[0].slots.get("activity")]
    return _as_if_said(words, heard, listener) if is_of_it else heard


def _of_his_pause(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming = heard.incoming
    if heard.speaker is None or incoming.tap or incoming.quoted or not MAY_BE_OF_A_PAUSE.match(heard.text):
        return heard
    last = _shown_last(heard, work)
    said = listener.reader(heard.roster).marked(heard.text, heard.speaker, incoming.at)
    is_paused = heard.speaker.account in work.reminded.muted(said.today)
    later = work.reminded.later_pause(heard.speaker.account)
    words = of_his_pause(said, last, said.today if is_paused else later[0] if later else None)
    return _as_if_said(words, heard, listener)


def _of_his_verdict(heard: Heard, listener: Listener, work: Work) -> Heard:
    """取消, where nothing waits and he has just granted or refused a leave."""
    incoming = heard.incoming
    if incoming.tap or incoming.quoted or heard.text != NO or work.pending.get(str(incoming.address)):
        return heard
    return _as_if_said(UNDO if is_a_verdict_given(_shown_last(heard, work)) else "", heard, listener)


def _on_second_thought(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Right after a deed that needed no card [decision 205]."""
    incoming, words = heard.incoming, clean(heard.text)
    if (
        incoming.tap
        or incoming.quoted
        or incoming.address.chat
        or not second_thought.MAY_BE_ONE.search(words)
    ):
        return heard
    last = _shown_last(heard, work)
    takes_it_back = any(one.intent is Intent.REVOKE for one in heard.sense.understanding.readings)
    if not last or takes_it_back or work.pending.get(str(incoming.address)):
        return heard
    number = second_thought.problem_taken_back(words)
    if number and f"已提交{number}号" in last:
        return _as_if_said(f"撤回{number}号的提交", heard, listener)
    if second_thought.is_taken_back(words) and second_thought.was_written(last):
        return heard._replace(sense=Sense(Understanding((Reading(Intent.OTHER, {"kind": "mistake"}),))))
    return _as_if_said(second_thought.with_its_unit(words, last), heard, listener)


def _without_its_end(heard: Heard, listener: Listener, work: Work) -> Heard:
    """A meeting is announced by its beginning: who tells when it ends moves nothing [decision 204]."""
    incoming, by = heard.incoming, heard.speaker
    if by is None or not by.offices or incoming.tap or not its_end.MAY_TELL_IT.search(heard.text):
        return heard
    said = listener.reader(heard.roster).marked(heard.text, by, incoming.at)
    if not its_end.tells_only_its_end(said):
        return heard
    pending, readings = work.pending.get(str(incoming.address)), heard.sense.understanding.readings
    of_the_card = waits(pending).readings if pending and pending.shown and not said.event() else ()
    meant = of_the_card or readings
    is_for_all = not of_the_card and any(one.slots.get("notify") for one in readings)
    if not meant or {one.intent for one in meant} - _OF_A_PLAN or is_for_all:
        return heard
    if plan := its_end.the_plan_alone(said):
        return _as_if_said(plan, heard, listener)
    return heard._replace(sense=Sense(noted(_ONLY_ITS_BEGINNING), only_asks=True))


def _with_its_fields(heard: Heard, listener: Listener, _work: Work) -> Heard:
    incoming, by = heard.incoming, heard.speaker
    if by is None or not by.offices or incoming.tap or not field_and_value.MAY_NAME_ONE.search(heard.text):
        return heard
    said = listener.reader(heard.roster).marked(heard.text, by, incoming.at)
    return _as_if_said(field_and_value.in_plain_words(said), heard, listener)


def _with_its_labels(heard: Heard, listener: Listener, work: Work) -> Heard:
    """By the card that was shown last, or that has just had its yes [decision 168]."""
    incoming = heard.incoming
    if heard.speaker is None or incoming.tap or incoming.quoted or not by_the_card.may_be_one(heard.text):
        return heard
    shown = [one for one, _ in work.inbox.answers(str(incoming.address), incoming.at - FRESH, 2)]
    is_done = bool(shown) and by_the_card.is_its_receipt(shown[0].text, shown[-1].text)
    if not shown or (card := shown[-1 if is_done else 0]).card is None:
        return heard
    said = listener.reader(heard.roster).marked(heard.text, heard.speaker, incoming.at)
    words = by_the_card.with_its_labels(said, card.text)
    return _as_if_said(words, heard, listener)


def _with_its_month(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming = heard.incoming
    if heard.speaker is None or incoming.tap or incoming.quoted or not near_it.may_leave_it_out(heard.text):
        return heard
    said = listener.reader(heard.roster).marked(heard.text, heard.speaker, incoming.at)
    if not near_it.leans_on_it(said):
        return heard
    last = _shown_last(heard, work)
    words = near_it.spelt_out(said, last) if last else ""
    return _as_if_said(words, heard, listener)


def _with_its_branch(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Catchwords of somebody of the organ [decision 163]."""
    incoming, by = heard.incoming, heard.speaker
    if by is None or not by.roles or not catchwords.may_be_some(heard.typed):
        return heard
    last = _shown_last(heard, work)
    said = listener.reader(heard.roster).marked(heard.typed, by, incoming.at)
    words = catchwords.of_that_branch(said, last) if last else ""
    return _as_if_said(words, heard, listener)


def _branch_by_branch(heard: Heard, listener: Listener, _work: Work) -> Heard:
    inspects = heard.speaker is not None and heard.speaker.roles and not heard.incoming.tap
    return _as_if_said(on_site.each_with_its_fault(clean(heard.text)) if inspects else "", heard, listener)


def _by_its_place(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming, by = heard.incoming, heard.speaker
    if by is None or not by.roles or incoming.tap or not BY_ITS_PLACE.match(heard.text):
        return heard
    last = _shown_last(heard, work)
    words = with_its_name(heard.text, last) if last else ""
    return _as_if_said(words, heard, listener)


def _of_the_next_problem(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming, words = heard.incoming, clean(heard.text)
    if incoming.tap or incoming.quoted or not the_next_problem.ANOTHER_NUMBER.fullmatch(words):
        return heard
    is_an_answer = work.pending.get(str(incoming.address)) is not None
    return (
        heard
        if is_an_answer
        else _as_if_said(the_next_problem.in_full(words, _shown_last(heard, work)), heard, listener)
    )


def _of_the_whole_house(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Who holds an office himself, or has just been shown one branch, has to say that he means all [decision 183]."""
    incoming, by = heard.incoming, heard.speaker
    if by is None or not permissions.may_rank(by) or incoming.tap or incoming.quoted or incoming.address.chat:
        return heard
    if len(heard.text) > whole_house.LONGEST:
        return heard
    said = listener.reader(heard.roster).whole(heard.text, by, incoming.at)
    asked = whole_house.by_its_subject(said, heard.sense.understanding)
    if asked is None:
        return heard
    pending, last = work.pending.get(str(incoming.address)), _shown_last(heard, work)
    if pending is not None and is_a_fresh_question(pending, incoming.at) and not is_a_guess(pending):
        return heard
    may_be_of_one = by.offices or sum(one.name in last for one in heard.roster.branches) == 1
    if may_be_of_one and not whole_house.is_of_all_in_so_many_words(said.words):
        return heard
    return heard._replace(sense=Sense(Understanding((asked,)), only_asks=True))


def _of_his_exemption(heard: Heard, _listener: Listener, _work: Work) -> Heard:
    incoming, by = heard.incoming, heard.speaker
    if by is None or incoming.tap or not by.is_exempt(incoming.at.date()):
        return heard
    asked = exempt.of_his_exemption(heard.text, heard.sense.understanding)
    return heard if asked is None else heard._replace(sense=Sense(Understanding((asked,))))


def _with_its_day(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Of the session before the last; and of the last for a file, as every answer finds that one itself [decision 171]."""
    incoming, by = heard.incoming, heard.speaker
    if by is None or incoming.tap or not MAY_COUNT_BACK.search(heard.text):
        return heard
    said = listener.reader(heard.roster).marked(heard.text, by, incoming.at)
    counted = counted_back(said)
    wants_a_file = all(one.intent is Intent.EXPORT for one in heard.sense.understanding.readings)
    if counted is None or (counted.steps == 1 and not wants_a_file):
        return heard
    days = days_held(said, counted.event, work)
    if len(days) < counted.steps:
        return heard
    words = f"{counted.before}{wording.full_day(days[-counted.steps])}{counted.behind}"
    return _as_if_said(words, heard, listener)
