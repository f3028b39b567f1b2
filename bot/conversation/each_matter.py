"""九支部销号，七支部退回，我还剩啥: several matters, where only what lies before the speaker tells them apart [decision 46].

The message is read run by run, each as if it had been said alone. That stands if it finds something that the whole
was not read as; and then nothing of it is written without a card.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from bot.affairs import decisions, leave_requests
from bot.affairs.decisions import Matter
from bot.conversation.for_others import shown_first
from bot.conversation.going_on import going_on_with
from bot.conversation.router import Message
from bot.conversation.scene import in_scene
from bot.conversation.which_problem import ours
from bot.domain import permissions
from bot.domain.case import Stage
from bot.domain.people import Role
from bot.language.context import naming, rulings, standing_apart, stretches
from bot.language.context.naming import Sort, Thing
from bot.language.context.standing_apart import key
from bot.language.context.stretches import Snippet
from bot.language.context.verdicts import Verdict, gives_time, until
from bot.language.exactly import reminding
from bot.language.exactly.gists import has_gist
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH
from bot.language.marking.mood import forwarded
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

_SORTS = {
    Matter.VERIFICATION: Sort.VERIFICATION,
    Matter.EXTENSION: Sort.EXTENSION,
    Matter.OBJECTION: Sort.OBJECTION,
}
_STEPS = frozenset({Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.PLAN_ITEM})


@dataclass(frozen=True, slots=True)
class Run:
    """Pieces that are about one matter; one that is put off has no readings."""

    pieces: Sequence[Snippet]
    words: str
    readings: tuple[Reading, ...]
    things: Sequence[Thing] = ()
    ruled: Verdict | None = None


def each_matter(message: Message, whole: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """Ready for their handlers; nothing where the message is best taken as it was read."""
    if not standing_apart.may_be_several(message.text, whole) or message.tap or forwarded(message.text):
        return ()
    if [one.intent for one in whole.readings] == [Intent.QUERY_MISSING] and message.says(Cue.WHO_WAS_AWAY):
        return ()  # its figures are no report
    if has_gist(whole) and len(whole.readings) == 1 and message.says(Cue.WHAT_HE_ASKED):
        return ()  # 不是学时，我问的是志愿服务
    if any("part" in one.slots for one in whole.readings if one.intent is Intent.GRADE):
        return ()  # why points are taken off is no problem of its own
    if [one.intent for one in whole.readings] == [Intent.LEAVE] and message.says(Cue.HAD_LEAVE_BEFORE):
        return ()
    if whole.asked is None and whole.readings[1:] and all("present" in one.slots for one in whole.readings):
        return ()  # several meetings that were held, each with who came
    if reminders := _each_reminder(message):
        return reminders
    are_leaves = len(whole.readings) > 1 and all(one.intent is Intent.LEAVE for one in whole.readings)
    if are_leaves and message.says(Cue.ALL_OF_THEM):
        return ()  # 两个都请假: the reason is of both
    things = list(_before_him(message, work))
    return _parts(message, things, lambda: _as_usual(message, whole, work))


def _each_reminder(message: Message) -> tuple[PartSaid, ...]:
    """明天9点提醒我交材料，周一提醒我收党费"""
    each = reminding.each_reminder(message.text)
    parts = tuple(PartSaid(one, message.reader.closely(one, message.sender, message.at)) for one in each)
    told = [one.slots for part in parts for one in part.understanding.readings]
    if not all(one.get("what") == "remind_me" and "note" in one for one in told):
        return ()
    said = [message.reader.marked(one, message.sender, message.at) for one in each]
    return parts if reminding.each_says_when(said) else ()


def _parts(
    message: Message, things: Sequence[Thing], as_usual: Callable[[], Sequence[Understanding]]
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
    if not may_be_more or not all(map(standing_apart.is_whole, found)):
        return ()
    usual, spoken_of = as_usual(), {thing for one in pieces for thing in one.things}
    among_others = len(spoken_of) > 1 or standing_apart.is_unclear(usual)
    is_more = (len(found) > 1 or (of_things and among_others)) and standing_apart.is_more(found, usual)
    if not is_more and not standing_apart.strays(found, usual, named):
        return ()
    return tuple(
        PartSaid(run.words, Understanding(tuple(map(shown_first, run.readings))))
        for run in sorted(runs, key=_only_visited)
        if run.readings
    )


def _all_but(said: Said, things: Sequence[Thing]) -> list[Reading] | None:
    theirs = [one for one in things if one.sort is not Sort.OUR_PROBLEM]
    others, words = stretches.all_but(said.words, naming.things_in(said, theirs), theirs) or ([], "")
    ruled = stretches.ruling(said.part(words)) if others else None
    if ruled is None or ruled is Verdict.LATER:
        return None
    return [_ruling(one, ruled, said.part(words)) for one in others]


def _but_who_is_put_off(run: Run, words: str) -> Run:
    """李婧的也同意吧，等等，李婧那个先放一放"""
    granted = (one for one in run.readings if one.intent is Intent.APPROVE and "name" in one.slots)
    later = [one for one in granted if rulings.puts_off(words, one.slots["name"])]
    return replace(run, readings=tuple(one for one in run.readings if one not in later))


def _only_visited(run: Run) -> bool:
    """That stands last on a card: what is put right there is what was found."""
    return any(one.slots.get("what") == "inspected" for one in run.readings)


def _as_usual(message: Message, whole: Understanding, work: Work) -> list[Understanding]:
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


class Runs:
    """The matters of one message."""

    def __init__(self, message: Message, pieces: Sequence[Snippet], things: Sequence[Thing]) -> None:
        self._message, self._pieces, self._things = message, pieces, things

    def found(self) -> list[Run]:
        """From the end: a piece that begins no matter belongs to the one before it."""
        runs: list[Run] = []
        end = len(self._pieces)
        for start in reversed(range(end)):
            run = self._run(self._pieces[start:end])
            if run is not None:
                runs.insert(0, run)
                end = start
        return _once_each(self._with_those_alike(self._without_what_belongs(runs)))

    def _without_what_belongs(self, runs: Sequence[Run]) -> list[Run]:
        kept = list(runs[:1])
        for run in runs[1:]:
            last = kept[-1]
            belongs = not run.things and standing_apart.belongs(last.readings, run.readings, run.pieces[0])
            goes_on = run.things and set(run.things) <= set(last.things) and not run.pieces[0].goes_on
            if belongs or goes_on or standing_apart.is_quoted(last.readings, run.readings, run.pieces[0]):
                kept[-1] = self._run([*last.pieces, *run.pieces]) or last
            else:
                kept.append(self._after(last, run))
        return kept

    def _after(self, last: Run, run: Run) -> Run:
        """谁还没上党课，催他们一下"""
        if len(run.readings) != 1 or not last.readings or last.readings[-1].intent in WRITES:
            return run
        message = self._message.about(PartSaid(run.words, Understanding(run.readings)))
        return replace(run, readings=(going_on_with(message, last.readings[-1], run.readings[0]),))

    def _with_those_alike(self, runs: Sequence[Run]) -> list[Run]:
        """十八台账1.5，十一也是"""
        found: list[Run] = []
        for run in runs:
            at = next((at for at, one in enumerate(run.pieces) if at and self._is_alike(one, run)), None)
            first = (self._run(run.pieces[:at]) if at else None) or run
            found.append(first)
            if at and run.ruled is not None:
                found.append(self._ruled(run.pieces[at:], run.pieces[at].things, run.ruled))
            elif at:
                found += [_for_another(first, one) for one in run.pieces[at].branches]
        return found

    def _is_alike(self, piece: Snippet, run: Run) -> bool:
        if not stretches.is_as_before(piece.words):
            return False
        if run.ruled is not None:
            return bool(piece.things) and set(piece.things).isdisjoint(run.things)
        branches = {one.slots.get("branch") for one in run.readings}
        return bool(piece.branches) and None not in branches and branches.isdisjoint(piece.branches)

    def _run(self, pieces: Sequence[Snippet]) -> Run | None:
        on = self._said(self._pieces[0].words + pieces[0].words).glance(Tense.FUTURE)
        things = stretches.meant_by(pieces, self._pieces, self._things, on)
        theirs = [one for one in things if one.sort is not Sort.OUR_PROBLEM]
        by_itself = self._by_itself(pieces)
        if by_itself is not None and (not things or standing_apart.is_plain(by_itself.readings, pieces[0])):
            return by_itself
        if things and stretches.points_elsewhere(pieces):
            return None
        ruled = stretches.ruling(self._said(_bare(pieces))) if things else None
        if theirs and ruled and standing_apart.may_be_ruled(theirs, self._message.text):
            return self._ruled(pieces, theirs, ruled)
        step = self._step(pieces, [one for one in things if one not in theirs])
        return step or (Run(pieces, "", (), things, ruled) if ruled is Verdict.LATER else by_itself)

    def _by_itself(self, pieces: Sequence[Snippet]) -> Run | None:
        """Its first piece says what it is about, or names whom; the others may add to it."""
        first, words = pieces[0], stretches.joined(pieces)
        alone, together = (self._of_its_branch(one, first) for one in (stretches.joined([first]), words))
        for run in (together, alone):
            read = self._read(run)
            opens = (
                first.branches or first is self._pieces[0] or standing_apart.opens(self._read(alone), read)
            )
            if opens and standing_apart.is_a_matter(read, self._said(run)):
                return Run(pieces, run, _for_each_branch(read.readings, first))
        return None

    def _of_its_branch(self, words: str, first: Snippet) -> str:
        leaves_out = (
            first.subject and not first.branches and standing_apart.lacks_its_branch(self._read(words), words)
        )
        return standing_apart.of_branch(words, first.subject) if leaves_out else words

    def _ruled(self, pieces: Sequence[Snippet], things: Sequence[Thing], ruled: Verdict) -> Run:
        said = self._said(_bare(pieces))
        readings = () if ruled is Verdict.LATER else tuple(_ruling(one, ruled, said) for one in things)
        return Run(pieces, said.words, readings, things, ruled)

    def _step(self, pieces: Sequence[Snippet], things: Sequence[Thing]) -> Run | None:
        """公开栏派给李强 is read with a number in the place of its words."""
        words = standing_apart.numbered(pieces[0].bare("\0")) + "".join(one.words for one in pieces[1:])
        read = self._read(words) if things and standing_apart.may_be_a_step(words) else None
        if read is None or len(read.readings) > 1 or read.readings[0].intent not in _STEPS:
            return None
        (step,) = read.readings
        if read.asked is not None and not standing_apart.only_whether(read):
            return None
        told = self._read(standing_apart.numbered("，" + "".join(one.words for one in pieces))).readings[0]
        in_full = (
            {"note": told.slots["note"]}
            if "note" in told.slots and told.intent is step.intent is not Intent.PLAN_ITEM
            else {}
        )
        each = tuple(Reading(step.intent, {**step.slots, **in_full, "item": _guessed(one)}) for one in things)
        return Run(pieces, words, each, things)

    def _said(self, words: str) -> Said:
        return self._message.reader.whole(words, self._message.sender, self._message.at)

    def _read(self, words: str) -> Understanding:
        return self._message.reader.closely(words, self._message.sender, self._message.at)


def _bare(pieces: Sequence[Snippet]) -> str:
    return pieces[0].bare() + "".join(one.words for one in pieces[1:])


def _guessed(thing: Thing) -> dict[str, object]:
    return {"number": thing.key, "guessed": True}


def _ruling(thing: Thing, ruled: Verdict, said: Said) -> Reading:
    yes = ruled is Verdict.YES
    if thing.sort is Sort.LEAVE:
        return reading(Intent.APPROVE if yes else Intent.REFUSE, what="leave", name=thing.key)
    slots = {"item": _guessed(thing), "note": None if yes else stretches.why(said.words)}
    if thing.sort is Sort.VERIFICATION:
        return reading(Intent.VERIFY_ITEM if yes else Intent.RETURN_ITEM, **slots)
    day = until(said) if yes and thing.sort is Sort.EXTENSION and gives_time(said) else None
    return reading(Intent.APPROVE if yes else Intent.REFUSE, what=thing.sort.name.lower(), until=day, **slots)


def _for_each_branch(readings: tuple[Reading, ...], first: Snippet) -> tuple[Reading, ...]:
    """导下八支部和十二支部台账"""
    (one, *others) = readings
    if others or len(first.branches) < 2 or not standing_apart.is_of_one_branch(one):
        return readings
    return tuple(_at(one, branch) for branch in first.branches)


def _for_another(run: Run, branch: str) -> Run:
    return replace(run, readings=tuple(_at(one, branch) for one in run.readings))


def _at(one: Reading, branch: str) -> Reading:
    listed = {"branches": [branch]} if "branches" in one.slots else {}
    return Reading(one.intent, {**one.slots, "branch": branch, **listed})


def _once_each(runs: Sequence[Run]) -> list[Run]:
    """What is said of a thing last holds; and a thing that is named for itself is not among the others."""
    found: list[Run] = []
    for at, run in enumerate(runs):
        later = {key(one) for other in runs[at + 1 :] for one in other.readings}
        ruled = {
            thing
            for other in runs[at + 1 :]
            if other.ruled and other.pieces[0].things
            for thing in other.things
        }
        things = run.things if len(run.things) == len(run.readings) else [None] * len(run.readings)
        kept = (
            one
            for one, of in zip(run.readings, things, strict=True)
            if key(one) not in later and of not in ruled
        )
        found.append(replace(run, readings=tuple(kept)))
    return found
