"""Findings from the faults that the weights found: each with the branch before it, and the severity and the term that are its own."""

import re
from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, ITEM, LENGTH, NAME, NUMBER
from bot.language.marking.numbers import small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.findings import severity_of
from bot.language.slots.free import Found, words_of
from bot.language.slots.terms import term_of
from bot.language.text.secrecy import without_numbers
from bot.language.weighed.free_words import Free, Span

_OF_THAT_ONE = phrase(
    f"(?P<place>第{NUMBER}[条个项]|{ITEM}|[前头后][面头]?[一那]?{NUMBER}?[条个])(?P<how>[^，。；]{{0,8}})"
)
_OF_THEM_ALL = phrase("[都均全][^，。；]*")


def each_with_its_own(said: Said, found: Sequence[Found], by_rules: Sequence[Reading]) -> tuple[Reading, ...]:
    """As the rules have them, in other words, where both count alike; and where they have told apart what the weights take for one."""
    found = [_with_its_neighbours(said, one, found) for one in found]
    found = [each for one in found for each in _of_each_thing(said, one)]
    faults = words_of(found, Free.FAULT)
    known = [one.slots.get("text", "") for one in by_rules]
    if not faults or any(sum(bool(one) and one in fault for one in known) > 1 for fault in faults):
        return tuple(by_rules)
    if len(faults) < len(by_rules) and len({one.slots.get("severity") for one in by_rules}) == len(by_rules):
        return tuple(by_rules)  # each is rated for itself
    if len(by_rules) == 1 and len(faults) > 1 and _only_explain(said, found):
        return tuple(by_rules)
    if len(faults) == len(by_rules) == 1:
        faults = [_with_its_explanation(said, faults[0], known[0])]
    if len(faults) == len(by_rules):
        return tuple(
            Reading(one.intent, {**one.slots, "text": text})
            for one, text in zip(by_rules, faults, strict=True)
        )
    ends = [0, *(at for one in found for at in (one.span.start, one.span.end)), len(said.text)]
    head, *behind = (said.text[start:end] for start, end in zip(ends[::2], ends[1::2], strict=True))
    shared = term_of(said.part(f"{head}，{behind[-1]}").aside())
    return tuple(
        reading(
            Intent.ADD_FINDING,
            branch=_branch(said, found[at].span) or by_rules[0].slots.get("branch"),
            text=text,
            severity=_severity(said, at, head, behind),
            **(term_of(said.part(behind[at]).aside()) or shared),
        )
        for at, text in enumerate(faults)
    )


_A_FAULT = f"[^，。；： {BRANCH[1:-1]}{DAY[1:-1]}{LENGTH[1:-1]}问事让叫请]*(?:[没未缺漏少]|不[全齐符够]|差了|雷同|空白|是空的|代签|照抄|抄袭|涂改|[写填记]错|过期|一模一样|对不上|造假)[^，。； {DAY[1:-1]}{LENGTH[1:-1]}问事改补]*"
_BEFORE_IT = phrase(f"(?:^|(?<=[，： ])|(?<={BRANCH}))(?=[^，]{{4}}){_A_FAULT}，[还又也]?$")
_BEHIND_IT = phrase(f"，(?=[^，]{{4}}){_A_FAULT}(?=[，。； ]|$)")


def _with_its_neighbours(said: Said, fault: Found, all_found: Sequence[Found]) -> Found:
    """台账不全，还缺照片: a clause that tells of a fault, and is no fault of its own, is never left out."""
    start, end = fault.span.start, fault.span.end
    if start and said.text.startswith("学习", start - 1):
        start -= 1  # the word is never cut in two
    before, behind = _BEFORE_IT.search(said.text, 0, start), _BEHIND_IT.match(said.text, end)
    if before and fault is all_found[0]:
        start = before.start()
    if behind and not any(end < one.span.start < behind.end() for one in all_found):
        end = behind.end()
    if (start, end) == (fault.span.start, fault.span.end):
        return fault
    return Found(Span(Free.FAULT, start, end), without_numbers(said.plain(said.text[start:end])))


_A_THING_AT_FAULT = (
    "[^，。还也都且又]{2,6}(?:记录|笔记|台账|材料|表|栏)(?:不规范|不[齐完]?[全整]|缺失|未更新)"
)
_TWO_THINGS = phrase(f"({_A_THING_AT_FAULT})，({_A_THING_AT_FAULT})")


def _of_each_thing(said: Said, fault: Found) -> list[Found]:
    """会议记录不规范，学习笔记缺失: each is put right by itself."""
    both = _TWO_THINGS.fullmatch(said.text, fault.span.start, fault.span.end)
    return (
        [Found(Span(Free.FAULT, *both.span(at)), said.plain(both[at])) for at in (1, 2)] if both else [fault]
    )


_EXPLAINS = "比如|例如|看不出|连(?!续)|但|却|甚至|导致|只[写有记]|明显"
_EXPLAINS_IT = phrase(f"，(?:{_EXPLAINS}|[^，。；]{{1,5}}却)")
_AN_EXAMPLE = phrase("[，：](?:比如|例如)")
_ANOTHER = phrase("也|还有|另外|[；。].{5}")
_TELLS_MORE = phrase(f"^(?:{_EXPLAINS}|要求(?!他们|限|尽快|整改))|[^，]{{3}}才[补交写开登]")


def _only_explain(said: Said, found: Sequence[Found]) -> bool:
    """记录过于简单，只写了议题，看不出谁发言: one fault."""
    later = [one.span.start for one in found[1:]]
    example = _AN_EXAMPLE.search(said.text, 0, later[0] + len("比如"))
    has_examples = example is not None and not _ANOTHER.search(said.text, example.end())
    return has_examples or all(
        _EXPLAINS_IT.match(said.text, said.text.rfind("，", 0, start)) for start in later
    )


def _with_its_explanation(said: Said, fault: str, by_rules: str) -> str:
    """Who is named in it, and what is said to have come of it: somebody is held to these words."""
    clauses, own = by_rules.split("，"), fault.split("，")
    within = [at for at, one in enumerate(clauses) if any(each in one for each in own)]
    names = [said.marks.plain(one) for one in re.findall(NAME, said.text)]
    lost = [
        at
        for at, one in enumerate(clauses)
        if within and at >= within[0] and one not in fault and not _IS_SAID_TO_US.search(one)
        if _TELLS_MORE.search(one)
        or any(name in one and name not in fault for name in names if at <= within[-1])
    ]
    return "，".join(clauses[within[0] : max(*within, *lost) + 1]) if lost else fault


_IS_SAID_TO_US = phrase("[我你]|[让叫给催]|不急|问题不大")


def _branch(said: Said, fault: Span) -> str | None:
    named = [said.marks.value(one) for one in re.findall(BRANCH, said.text[: fault.end])]
    return next((one for one in reversed(named) if one not in (ALL, OWN)), None)


def _severity(said: Said, at: int, head: str, behind: Sequence[str]) -> str | None:
    """第二个算较重; else what is said right behind it; else of them all."""
    by_place = [one for one in _OF_THAT_ONE.finditer(behind[-1]) if severity_of(one["how"])]
    its = next(
        (one["how"] for one in by_place if _place(said.marks.plain(one["place"]), len(behind)) == at), ""
    )
    last = _OF_THAT_ONE.sub("", behind[-1]) if by_place else behind[-1]
    own = last if at == len(behind) - 1 else behind[at]
    return next(filter(None, map(severity_of, (its, own, *_OF_THEM_ALL.findall(last), head))), None)


def _place(words: str, many: int) -> int:
    if words[0] in "前头后":
        return many - 1 if words[0] == "后" else 0
    return (small(words.strip("第条个项号")) or 0) - 1
