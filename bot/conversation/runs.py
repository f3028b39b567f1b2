"""A message read run by run, each as if it had been said alone beside what lies before the speaker [decision 46]."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.conversation.going_on import going_on_with
from bot.conversation.router import Message
from bot.language.choice.still_to_do import is_only_promised
from bot.language.context import standing_apart, stretches
from bot.language.context.naming import Sort, Thing
from bot.language.context.standing_apart import key
from bot.language.context.stretches import Snippet
from bot.language.context.verdicts import Verdict, gives_time, how_long, until
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading

_STEPS = frozenset({Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.PLAN_ITEM})


@dataclass(frozen=True, slots=True)
class Run:
    """Pieces that are about one matter; one that is put off has no readings."""

    pieces: Sequence[Snippet]
    words: str
    readings: tuple[Reading, ...]
    things: Sequence[Thing] = ()
    ruled: Verdict | None = None


class Runs:
    """The matters of one message."""

    def __init__(self, message: Message, pieces: Sequence[Snippet], things: Sequence[Thing]) -> None:
        self._message, self._pieces, self._things = message, pieces, things

    def found(self) -> list[Run]:
        """From the end: a piece that begins no matter belongs to the one before it."""
        runs: list[Run] = []
        end = len(self._pieces)
        for start in reversed(range(end)):
            run = self.run(self._pieces[start:end])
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
                kept[-1] = self.run([*last.pieces, *run.pieces]) or last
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
            first = (self.run(run.pieces[:at]) if at else None) or run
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

    def run(self, pieces: Sequence[Snippet]) -> Run | None:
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
        readings = () if ruled is Verdict.LATER else tuple(ruling_on(one, ruled, said) for one in things)
        return Run(pieces, said.words, readings, things, ruled)

    def _step(self, pieces: Sequence[Snippet], things: Sequence[Thing]) -> Run | None:
        """公开栏派给李强 is read with a number in the place of its words."""
        first = stretches.without_the_rest(pieces[0].bare("\0"))
        words = standing_apart.numbered(first) + "".join(one.words for one in pieces[1:])
        read = self._read(words) if things and standing_apart.may_be_a_step(words) else None
        if read is None or len(read.readings) > 1 or read.readings[0].intent not in _STEPS:
            return None
        (step,) = read.readings
        if read.asked is not None and not standing_apart.only_whether(read):
            return None
        if step.intent is Intent.SUBMIT_ITEM and is_only_promised(self._said(words)):
            return Run(pieces, "", (), things)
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


def ruling_on(thing: Thing, ruled: Verdict, said: Said) -> Reading:
    yes = ruled is Verdict.YES
    if thing.sort is Sort.LEAVE:
        return reading(Intent.APPROVE if yes else Intent.REFUSE, what="leave", name=thing.key)
    slots = {"item": _guessed(thing), "note": None if yes else stretches.why(said.words)}
    if thing.sort is Sort.VERIFICATION:
        return reading(Intent.VERIFY_ITEM if yes else Intent.RETURN_ITEM, **slots)
    day = until(said) if yes and thing.sort is Sort.EXTENSION and gives_time(said) else None
    length = how_long(said) if yes and thing.sort is Sort.EXTENSION and day is None else {}
    return reading(
        Intent.APPROVE if yes else Intent.REFUSE, what=thing.sort.name.lower(), until=day, **length, **slots
    )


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
