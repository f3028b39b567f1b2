"""明天开庭请假，另外我党费交到几月了: a message that needs two answers is answered in two parts [talk 26].

matters.py cuts between two intents, for the readings that `fivestar parse` prints. Here a side is about its gist where it
has one, and may be small talk; the weights are made by learning/two_answers.py.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace

from bot.language.choice.carried_over import going_on
from bot.language.choice.offering import CARDS, shall_i
from bot.language.exactly import gists
from bot.language.exactly.addressing import TO
from bot.language.intents import NONE_OF_THESE, WRITES, Asked, Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking.branches import A_SECRETARY
from bot.language.marking.marks import ANY_MARK, BRANCH, NAME, kind_of
from bot.language.marking.mood import Mood, mood
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.fills import fill
from bot.language.slots.inspection import BRANCHES
from bot.language.slots.nudging import WORDS
from bot.language.weighed.matters import SEAM
from bot.language.weighed.weighing import Noticed, shipped
from bot.language.weighed.which import likely

TABLE, CUT, WHOLE = "answers", "cut", "whole"
SHORTEST, LONGEST, MOST_SEAMS = 9, 90, 5
CLEARLY, SURELY = 0.15, 0.8
"""So much must speak for a cut; and so much where a part is not understood by itself."""
LEVELS = (-0.6, -0.3, 0.0, 0.3, 0.6, 1.0)
_OF_SEVERAL = frozenset({Intent.QUERY_OWN, Intent.QUERY_MISSING})
_PAUSE = "，。； \n~"
_OF_ONESELF = phrase("我(?!们).*(?:假|学时|[考出]勤|补学)")
_AS_IS_KNOWN = phrase("(?<!是)不是[^，。？]+[吗嘛么]？?$")
"""党课不是一季度一回吗 leads to the question, and is none."""
_URGED = ("leave", "item")
_ONLY_URGES = phrase(".{0,3}催")
_HOW_MANY = phrase("(?:多少|几)[次场回]")
"""……，讲党课多少次 goes on counting, and asks for no rule."""
_LONG_AGO = phrase("[去前]年|上一?年")
"""去年只评了三星 applies for nothing."""
_IN_SURPRISE = phrase("(?:都|还|全|一个都?)没.[啊呀]?？")
"""都没上？ is said to the last answer, and wants none."""
_GOES_ON = phrase(
    "^(?:另外|另|顺[便带]|捎带|还有(?=[，： 个就我])(?:就是|个事)?|对了|再就是|再一个|然后)[，： ]*"
)


@dataclass(frozen=True, slots=True)
class Half:
    """Some words, and how they would be answered on their own."""

    said: Said
    intent: Intent
    weight: float
    gist: str

    @property
    def answer(self) -> str:
        return self.gist or self.intent.value


def may_need_two(text: str) -> bool:
    """A first look, before its words are marked. Two lines may be two matters; more are a list."""
    return SHORTEST <= len(text) <= LONGEST and text.count("\n") < 2


def in_two(
    said: Said, whole: Understanding, plainly: Understanding, read: Callable[[str], Understanding]
) -> Understanding:
    """With its parts; as the `whole` was read where it is one matter, or two that are recorded together.

    Args:
        plainly: the whole before any gist was looked for.
    """
    whole = _without_what_is_known(said, whole)
    weighed = [(shipped(TABLE).weighed(*noticed(*halves))[CUT], halves) for halves in cuts(said)]
    weight, halves = max(weighed, key=lambda one: one[0], default=(CLEARLY, None))
    if halves is None or weight <= CLEARLY or {WORDS, BRANCHES} & set(whole.readings[0].slots):
        return whole
    urges = all(one.intent is Intent.NOTIFY and one.slots.get("what") in _URGED for one in whole.readings)
    if urges and _ONLY_URGES.match(halves[1].said.words):
        return whole  # 我的假还没批？催一下
    first, second = (half.said for half in halves)
    texts = (first.words, said.marks.plain(_with_its_subject(second.text, first)))
    meant = [_not_unasked(read(text), plainly) for text in texts]
    meant[1] = replace(meant[1], readings=tuple(going_on(meant[1].readings, meant[0].readings, [])))
    parts = tuple(map(PartSaid, texts, meant))
    needed = SURELY if any(map(_is_unclear, meant)) or _is_rhetorical(halves[0], whole) else CLEARLY
    if (
        weight <= needed
        or meant[0] == meant[1]
        or all(map(_is_unclear, meant))
        or _loses_a_deed(whole, meant)
    ):
        return whole
    if meant[0].readings[0].intent is Intent.APPLY_STAR and _LONG_AGO.search(first.words):
        return meant[1]
    counts_on = halves[0].gist == "totals" and _HOW_MANY.search(second.words)
    if (counts_on or _AS_IS_KNOWN.search(first.words)) and not _is_unclear(whole):
        return whole
    if _IN_SURPRISE.fullmatch(first.words):
        return meant[1] if not _is_unclear(meant[1]) and not _deeds(meant[1]) else whole
    if all(one.readings[0].intent is Intent.QUERY_CALENDAR for one in meant) and not ANY_MARK.search(
        second.text
    ):
        return _of_the_same_meeting(*(one.readings[0] for one in meant))
    if _names_its_messenger(whole, meant) or _goes_on_telling(whole, meant[1], second):
        return whole
    has_both = {one.readings[0].intent for one in meant} <= {one.intent for one in whole.readings}
    if not any(map(_only_asks, meant)) and (
        (whole.asked is None and has_both) or all(map(_will_wait, meant))
    ):
        return whole
    asked = next((one.asked for one in meant if one.asked is not None), None)
    return Understanding((*meant[0].readings, *meant[1].readings), asked, parts)


def _without_what_is_known(said: Said, whole: Understanding) -> Understanding:
    """党课不是一季度一回吗，还有几个没讲的: the rule is only recalled, and lends its subject."""
    intents = [one.intent for one in whole.readings]
    recalled = _AS_IS_KNOWN.search(said.words.partition("，")[0])
    if intents != [Intent.QUERY_RULE, Intent.QUERY_MISSING] or not recalled:
        return whole
    subject = {"event": code} if (code := said.event_code()) else {}
    return replace(whole, readings=(Reading(Intent.QUERY_MISSING, {**subject, **whole.readings[1].slots}),))


def _of_the_same_meeting(first: Reading, second: Reading) -> Understanding:
    """明天学习几点，要带笔记本不"""
    details = list(dict.fromkeys([*first.slots.get("details", ()), *second.slots.get("details", ())]))
    return Understanding((Reading(first.intent, {**first.slots, "details": details}),))


def cuts(said: Said) -> Iterator[tuple[Half, Half]]:
    """At each pause; of a message that is one document at none."""
    places = [seam.end() for seam in SEAM.finditer(said.text)]
    for place in places if len(places) <= MOST_SEAMS else ():
        yield _half(said, said.text[:place]), _half(said, said.text[place:])


def _half(whole: Said, text: str) -> Half:
    said = whole.part(text.strip(_PAUSE))
    feeling, unwrapped = mood(said.text)
    alone = replace(said, text=unwrapped, mood=feeling, questions=[])
    weights, (gist, closely) = likely(alone), gists.likeliest(alone)
    intent = max(weights, key=weights.__getitem__)
    has_gist = closely > gists.CLEARLY + gists.AGAINST * min(1.0, max(0.0, weights[intent]))
    gist = gist if has_gist else _of_what(alone, intent)
    return Half(replace(said, mood=feeling), intent, max(weights[intent], closely), gist)


def _of_what(said: Said, intent: Intent) -> str:
    """One's leave and one's hours are two answers."""
    slots = next((one.slots for one in fill(said, intent)), {}) if intent in _OF_SEVERAL else {}
    return str(slots.get("what") or slots.get("duty", ""))


def noticed(before: Half, behind: Half) -> Noticed:
    """The words at the seam, and the facts of both sides."""
    left, right = (
        ANY_MARK.sub(lambda mark: str(kind_of(mark[0]).value), half.said.text) for half in (before, behind)
    )
    words = [
        *(f"{left[-size:]}|" for size in (1, 2)),
        *(f"|{right[:size]}" for size in (1, 2, 3)),
        *(f">{one}" for one in right if one in "也又再还另顺就都我他她这那"),
    ]
    alike = (
        "the same"
        if before.answer == behind.answer
        else "one intent"
        if before.intent is behind.intent
        else "two"
    )
    fainter = min(before.weight, behind.weight)
    facts = [
        alike,
        f"{before.answer} {behind.answer}",
        f"{_manner(before)} {_manner(behind)}",
        f"{_manner(before)} {_manner(behind)} {alike}",
        *(f"{alike} above {level}" for level in LEVELS if fainter > level),
        *_of_half("before", before),
        *_of_half("behind", behind),
    ]
    return list(dict.fromkeys(words)), facts


def _manner(half: Half) -> str:
    kind = (
        "talk"
        if half.answer == Intent.OTHER
        else "writes"
        if half.intent in WRITES and not half.gist
        else "reads"
    )
    return f"{kind} {half.said.mood is not Mood.STATEMENT}"


def _of_half(name: str, half: Half) -> Iterator[str]:
    yield f"{name} {half.answer}"
    yield f"{name} {_manner(half)}"
    yield f"{name} length {min(len(half.said.words), 12) // 2}"
    yield from (f"{name} above {level}" for level in LEVELS if half.weight > level)
    yield from (
        f"{name} {kind}" for kind in sorted({kind_of(one).name for one in ANY_MARK.findall(half.said.text)})
    )


def _with_its_subject(second: str, before: Said) -> str:
    """三支部整改交了没，书记是谁"""
    first, second = before.text, _GOES_ON.sub("", second)
    if re.search(f"{BRANCH}|{NAME}|我", second):
        return second
    if re.search(NAME, first):
        secretary = A_SECRETARY.match(before.words) if before.asks else None
        return secretary[1] + second if secretary else second
    branch = re.search(BRANCH, first)
    return (
        branch[0] if branch else "我" if _OF_ONESELF.match(first) and mood(second)[0] is Mood.QUESTION else ""
    ) + second


def _only_asks(read: Understanding) -> bool:
    return read.asked is None and WRITES.isdisjoint(one.intent for one in read.readings)


def _will_wait(read: Understanding) -> bool:
    """One thing at most waits for an answer [talk 20]."""
    return (
        read.asked is not None
        or read.sure is Sure.HARDLY
        or not CARDS.isdisjoint(one.intent for one in read.readings)
    )


def _is_unclear(read: Understanding) -> bool:
    first = read.readings[0]
    offered = read.asked is not None and NONE_OF_THESE in read.asked.choices
    return (
        offered
        or read.sure is Sure.HARDLY
        or (first.intent is Intent.OTHER and first.slots.get("kind") not in ("human", "late"))
    )


def _is_rhetorical(before: Half, whole: Understanding) -> bool:
    """讲稿呢？没讲稿不算，退回: the question is the reason for what follows."""
    decides = whole.readings[-1].intent in _DECIDING
    asks = before.said.puts_a_question
    return (asks and "不是" in before.said.words) or (decides and (asks or before.gist == "paid"))


_DECIDING = frozenset(
    {Intent.APPROVE, Intent.REFUSE, Intent.RETURN_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM}
)


def _names_its_messenger(whole: Understanding, parts: list[Understanding]) -> bool:
    """帮我和书记讲一下，周五来不了; …，请转告书记: the deed is what he is told."""
    told = (part.readings[0].slots for part in parts)
    leads, follows = (one.get("what") == "relay" or (TO in one and WORDS not in one) for one in told)
    asks_leave = [one.intent for one in whole.readings] == [Intent.LEAVE]
    return (leads and asks_leave) or (follows and bool(_deeds(whole)))


def _goes_on_telling(whole: Understanding, behind: Understanding, said: Said) -> bool:
    """支委会都到了，研究了明年的计划: what asks nothing, and is nothing that the bot does, is of the meeting."""
    reports = whole.readings[0].intent in (Intent.LOG_MEETING, Intent.PLAN_MEETING)
    is_nothing = not said.puts_a_question and behind.readings[0].slots.get("what") in ("beyond", "drafting")
    return reports and (is_nothing or (behind.sure is not Sure.QUITE and "？" not in said.words))


def _deeds(read: Understanding) -> set[Intent]:
    return {one.intent for one in read.readings} & WRITES - CARDS


def _not_unasked(part: Understanding, whole: Understanding) -> Understanding:
    """Nothing is written without a card that the whole message was not read as, too."""
    offers = whole.asked.choices if whole.asked is not None else ()
    known = {one.intent for one in (*whole.readings, *(one for choice in offers for one in choice.readings))}
    if part.asked is None and not _deeds(part) <= known:
        return replace(part, asked=Asked(shall_i(part.readings[0])))
    return part


def _loses_a_deed(whole: Understanding, parts: list[Understanding]) -> bool:
    """What was plainly to be done is done, however the message is cut."""
    plain = _deeds(whole) if whole.asked is None else set()
    return not plain <= {one.intent for part in parts if part.asked is None for one in part.readings}
