"""九支部销号，七支部退回，我还剩啥: several matters, where only what lies before the speaker tells them apart [decision 46].

The message is read run by run, each as if it had been said alone. That stands if it finds something that the whole
was not read as; and then nothing of it is written without a card.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache

from bot.affairs import decisions, leave_requests
from bot.affairs.decisions import Matter
from bot.conversation.card_of_a_step import number_on
from bot.conversation.for_others import shown_first
from bot.conversation.one_matter_more import one_matter_more
from bot.conversation.router import Message
from bot.conversation.runs import Run, Runs, ruling_on
from bot.conversation.scene import in_scene
from bot.conversation.which_problem import ours
from bot.domain import permissions
from bot.domain.case import Stage
from bot.domain.people import Role
from bot.language.context import naming, rulings, standing_apart, stretches
from bot.language.context.naming import Sort, Thing
from bot.language.context.of_a_known_problem import in_plain_words
from bot.language.context.verdicts import Verdict
from bot.language.exactly.gists import has_gist
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.marks import BRANCH
from bot.language.marking.mood import forwarded
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.store.work import Work

_SORTS = {
    Matter.VERIFICATION: Sort.VERIFICATION,
    Matter.EXTENSION: Sort.EXTENSION,
    Matter.OBJECTION: Sort.OBJECTION,
}


def each_matter(message: Message, whole: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """Ready for their handlers; nothing where the message is best taken as it was read."""
    if not standing_apart.may_be_several(message.text, whole) or message.tap or forwarded(message.text):
        return ()
    if [one.intent for one in whole.readings] == [Intent.QUERY_MISSING] and message.says(Cue.WHO_WAS_AWAY):
        return ()  # its figures are no report
    if has_gist(whole) and len(whole.readings) == 1 and message.says(Cue.WHAT_HE_ASKED):
        return ()  # 不是学时，我问的是志愿服务
    if [one.intent for one in whole.readings] == [Intent.LEAVE] and message.says(Cue.HAD_LEAVE_BEFORE):
        return ()
    if [one.intent for one in whole.readings] == [Intent.LOG_TALK] and message.says(
        DeedCue.WHAT_THE_TALK_WAS_OF
    ):
        return ()
    if whole.asked is None and whole.readings[1:] and all("present" in one.slots for one in whole.readings):
        return ()  # several meetings that were held, each with who came
    if (
        message.sender.roles
        and [one.intent for one in whole.readings] == [Intent.EXTEND_ITEM]
        and _gives_time(message)
    ):
        return ()  # why it needs more time is no problem of its own
    are_leaves = len(whole.readings) > 1 and all(one.intent is Intent.LEAVE for one in whole.readings)
    if are_leaves and message.says(Cue.ALL_OF_THEM):
        return ()  # 两个都请假: the reason is of both
    things, usual = list(_before_him(message, work)), cache(lambda: as_usual(message, whole, work))
    # why points are taken off is no problem of its own
    gives_points = any("part" in one.slots for one in whole.readings if one.intent is Intent.GRADE)
    parts = () if gives_points else _parts(message, things, usual)
    return parts or (() if whole.turned else one_matter_more(message, things, usual, work))


def _gives_time(message: Message) -> bool:
    return bool(in_plain_words(message.reader.whole(message.text, message.sender, message.at))[1])


def _parts(
    message: Message, things: Sequence[Thing], read: Callable[[], Sequence[Understanding]]
) -> tuple[PartSaid, ...]:
    said = message.reader.marked(message.text, message.sender, message.at)
    if said.says(ProblemCue.WITHIN_ONE_BRANCH) and len(set(said.values(BRANCH))) == 1:
        things = [one for one in things if one.branch == said.first(BRANCH)] or things
    turned = stretches.but_first(said)
    but_first = message.reader.marked(turned, message.sender, message.at) if turned else said
    if (others := _all_but(but_first, things)) is not None:
        return (PartSaid(said.words, Understanding(tuple(map(shown_first, others)))),)
    branches = naming.loosely(said, message.roster) if message.sender.roles else []
    pieces = stretches.pieces(said.words, [*naming.things_in(said, things), *branches])
    if len(pieces) > stretches.MOST or (len(pieces) < 2 and not things and not branches):
        return ()
    runs = [_but_who_is_put_off(one, said.words) for one in Runs(message, pieces, things).found()]
    found = [one for run in runs for one in run.readings]
    of_things, named = any(run.things and run.readings for run in runs), [one.branch for one in branches]
    may_be_more = len(found) > 1 or of_things or (found and named)
    if not may_be_more or not all(map(standing_apart.is_whole, found)) or _hands_in_what_it_disputes(found):
        return ()
    usual, spoken_of = read(), {thing for one in pieces for thing in one.things}
    among_others = len(spoken_of) > 1 or standing_apart.is_unclear(usual)
    is_more = (len(found) > 1 or (of_things and among_others)) and standing_apart.is_more(found, usual)
    if not is_more and not standing_apart.strays(found, usual, named) and not _is_in_a_note(runs, usual):
        return ()
    parts: list[tuple[str, Sequence[Reading]]] = [
        (run.words, run.readings) for run in sorted(runs, key=_only_visited) if run.readings
    ]
    if any(map(_only_visited, runs)):
        parts = [
            (said.words, _faults_left_out(found, usual)),
            *parts,
            (said.words, _also_visited(said, found)),
        ]
    return tuple(PartSaid(words, Understanding(tuple(map(shown_first, its)))) for words, its in parts if its)


def _faults_left_out(found: Sequence[Reading], usual: Sequence[Understanding]) -> list[Reading]:
    """Of a branch of which the pieces have nothing."""
    known = {one.slots.get("branch") for one in found}
    faults = (one for read in usual for one in read.readings if one.intent is Intent.ADD_FINDING)
    return [one for one in faults if "text" in one.slots and one.slots.get("branch") not in {None, *known}]


def _also_visited(said: Said, found: Sequence[Reading]) -> list[Reading]:
    """两家都查完了 is also of the branch that was named first."""
    visits = [one for one in found if one.slots.get("what") == "inspected"]
    known = {name for one in visits for name in one.slots.get("branches", [one.slots.get("branch")])}
    others = [one for one in dict.fromkeys(said.values(BRANCH)) if one not in known]
    is_of_all = said.says(ProblemCue.ALL_ARE_INSPECTED)
    return [
        Reading(visits[0].intent, {**visits[0].slots, "branch": one, "branches": [one]})
        for one in others
        if is_of_all
    ]


def _hands_in_what_it_disputes(found: Sequence[Reading]) -> bool:
    """2号不认可。公开栏早就换过了: that is why he objects."""
    disputed = {number_on(one) for one in found if one.intent is Intent.OBJECT_ITEM}
    return any(one.intent is Intent.SUBMIT_ITEM and number_on(one) in disputed for one in found)


def _is_in_a_note(runs: Sequence[Run], usual: Sequence[Understanding]) -> bool:
    """1号已补签，剩下两个下周交: what he promises of the others would go to the verifier as what was done."""
    notes = "，".join(one.slots.get("note", "") for read in usual for one in read.readings)
    promised = (
        run.pieces[0].words.strip("，。； ") for run in runs if run.things and not (run.readings or run.ruled)
    )
    return any(one and one in notes for one in promised)


def _all_but(said: Said, things: Sequence[Thing]) -> list[Reading] | None:
    theirs = [one for one in things if one.sort is not Sort.OUR_PROBLEM]
    others, words = stretches.all_but(said.words, naming.things_in(said, theirs), theirs) or ([], "")
    ruled = stretches.ruling(said.part(words)) if others else None
    if ruled is None or ruled is Verdict.LATER:
        return None
    return [ruling_on(one, ruled, said.part(words)) for one in others]


def _but_who_is_put_off(run: Run, words: str) -> Run:
    """李婧的也同意吧，等等，李婧那个先放一放"""
    granted = (one for one in run.readings if one.intent is Intent.APPROVE and "name" in one.slots)
    later = [one for one in granted if rulings.puts_off(words, one.slots["name"])]
    return replace(run, readings=tuple(one for one in run.readings if one not in later))


def _only_visited(run: Run) -> bool:
    """That stands last on a card: what is put right there is what was found."""
    return any(one.slots.get("what") == "inspected" for one in run.readings)


def as_usual(message: Message, whole: Understanding, work: Work) -> list[Understanding]:
    """Each of its parts in its scene."""
    parts = whole.parts or (PartSaid(message.text, whole),)
    return [in_scene(message.about(one), one.understanding, work, message.reader) for one in parts]


def _before_him(message: Message, work: Work) -> Iterator[Thing]:
    sender, today = message.sender, message.today
    if not sender.roles and not sender.offices_on(today):
        return
    waiting = [
        (_SORTS[one.matter], one.case) for one in decisions.of(work, sender, today) if one.matter in _SORTS
    ]
    if Role.FULL_TIME_DEPUTY in sender.roles:  # he is not asked to verify, but may
        waiting += [(Sort.VERIFICATION, case) for case in work.cases.open() if case.stage is Stage.SUBMITTED]
    for sort, case in {(sort, case.item.number): (sort, case) for sort, case in waiting}.values():
        by = message.roster.person(case.steps[-1].by) if case.steps else None
        yield Thing(sort, case.item.number, (by,) if by else (), case.item.branch, case.item.problem)
    for asked in {one.person.name: one for one in leave_requests.waiting(work, sender, today)}.values():
        yield Thing(Sort.LEAVE, asked.person.name, (asked.person,), day=asked.leave.start)
    if permissions.may_answer(sender, sender.branch, today):
        for case in filter(ours(message), work.cases.of_branch(sender.branch)):
            yield Thing(Sort.OUR_PROBLEM, case.item.number, text=case.item.problem)
