"""3号通过，慢着，点开的是4号的材料，通过的是4号: a value is put right, with words of explanation between [talk 17].

marking/corrections.py mends what follows its slip at once. Here it is the other way round: the last value that is put
forward as the right one is looked for, and takes the place of the first of its kind; the explanation goes.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import IntEnum

from bot.language.marking import away
from bot.language.marking.marks import (
    ANY_MARK,
    BRANCH,
    DAY,
    EVENT,
    ITEM,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    PERIOD,
    TIME,
)
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said
from bot.language.marking.turns import (
    CLAUSE,
    HESITATES,
    OH,
    PAUSE,
    SLIPS,
    TAKES_BACK,
    TURNS,
    clause_at,
    was_dictated,
)
from bot.language.phrase import phrase

_RUNS = tuple(
    phrase(f"{kind}(?:(?>[、和跟与到至~-]|(?<={NAME}|{ITEM})|(?={ITEM})){kind})*")
    for kind in (f"(?:{DAY}|{PERIOD}|{ITEM})", NAME, EVENT, LENGTH, BRANCH, TIME, NUMBER)
)
"""One value or several side by side. Whether 4号 is a day or a problem is told by what it stands for."""
_BARE_NUMBER = phrase(f"(?:\\d{{1,2}}|[{CHINESE}]{{1,3}})号")


class Put(IntEnum):
    """How a value is put forward; the plainer, the less must tell that something is taken back."""

    WITH_THE_DEED = 1  # 提醒十五支部
    ALONE = 2  # 十六支部
    AS_THE_RIGHT_ONE = 3  # 应该是第7条


_AS_THE_RIGHT_ONE = phrase("^(?:[那还]?就?|应该?|干脆|得|那干脆)(?:是|[改换][成为到]?|为)$")
_LEADS_TO_IT = phrase(
    "(?:(?<![不还或也就])是(?:说|[给跟和到])?|[改换][成为到]?|(?<!不)[就只按]|先?只.|干脆.?|放?在|[看要写记算]|[*]|^[跟和找给到至对]?)$"
)
_ENDS_THERE = phrase(
    f"(?:的?{EVENT}|{PART}|[那这][个条次天回项]|[个]?人|[的吧了啊哈呀分]|才对|就行|算了|整改|问题)*(?=[{PAUSE}]|$)"
)
_LABEL = phrase("(?:[应实]到|请假|缺席|[到来]了)$")
_IS_ADDED = phrase("也|还有|另外|顺便|再加|又|对了")
_OF_A_RECORD = phrase(
    "(?:刚才|刚刚|上一?条|前面)(?:那条|[的登说发报记]|我[登说发报记])|登的|[登记写报]成|^更正"
)
"""There the old value tells which record is to be put right."""
_A_PAIR = phrase(f"从{DAY}请假?到{DAY}(?!.*到{DAY})|{ITEM}.*应到{NUMBER}人?，?实到{NUMBER}")
_ONLY_STRESSES = phrase("(?:就?[按签记算写以登]这个.{0,2}|不好意思|抱歉|忙晕了)")


@dataclass(frozen=True, slots=True)
class Mend:
    """`old` gives way to `words`. What is said from `turn` to `end` only tells why."""

    old: tuple[int, int]
    words: str
    turn: int
    end: int
    is_told: bool
    """That something is taken back."""


@dataclass(frozen=True, slots=True)
class Mended:
    """The `words` as they would have been said without the slip; what was said `before` he turned, and `behind`."""

    words: str
    before: str
    behind: str
    is_told: bool


def mended(said: Said, *, anyhow: bool = False) -> Mended | None:
    """`anyhow`: it is known that there is a slip, though no word tells of it."""
    if said.has(_OF_A_RECORD) or has_a_pair(said):
        return None
    mends = sorted((one for kind in _RUNS if (one := _mend(said, kind, anyhow))), key=lambda one: -one.old[0])
    if not mends:
        return None
    turn, end = max(min(one.turn for one in mends), mends[0].old[1]), max(one.end for one in mends)
    head, plain = said.text[:turn], said.marks.plain
    slipped = [plain(said.text[slice(*one.old)]) for one in mends]
    for one in mends:
        head = head[: one.old[0]] + one.words + head[one.old[1] :]
    head = plain(head).rstrip(PAUSE + OH)
    words = "，".join([head, *_what_follows(said, end, head, slipped)])
    reasons = [one for one in CLAUSE.findall(said.text) if away.reason(one)]
    why = [
        ANY_MARK.sub("", one).strip(PAUSE + "是")
        for one in reasons[-1:]
        if "假" in words and not away.reason(words)
    ]
    return Mended(
        "，".join([words, *why]),
        plain(said.text[:turn]).rstrip(PAUSE + OH),
        plain(said.text[turn:]),
        any(one.is_told for one in mends),
    )


def has_a_pair(said: Said) -> bool:
    """从25号请到30号; 应到14实到12: where he does not turn, neither takes the place of another value."""
    return said.has(_A_PAIR) and not TURNS.search(said.text)


def _what_follows(said: Said, end: int, head: str, slipped: list[str]) -> Iterator[str]:
    """A reason or a note; not the deed once more, and nothing more of the slip."""
    stop = _ENDS_THERE.match(said.text, end)
    rest = said.marks.plain(said.text[stop.end() if stop else end :])
    repeated = max(size for size in range(len(rest) + 1) if rest[:size] in head)
    for clause in CLAUSE.findall(rest if stop else rest[repeated:].lstrip("的了吧啊")):
        words = clause.rstrip(PAUSE)
        if (
            words.rstrip("他她的") not in head
            and not _ONLY_STRESSES.fullmatch(words)
            and not any(one in words for one in slipped)
        ):
            yield words


def _mend(said: Said, kind: re.Pattern[str], anyhow: bool) -> Mend | None:
    text = said.text
    runs = list(kind.finditer(text))
    if len(runs) < 2 or text.endswith("不是", 0, runs[0].start()):
        return None
    turn = _turn(said, runs)
    olds = [one for one in runs if one.end() <= turn]
    forward = [(one, put) for one in runs[len(olds) :] if (put := _how_it_is_put(said, one, olds, turn))]
    if not forward:
        return None
    new, put = forward[-1]
    between = text[turn : new.start()]
    old = _in_whose_place(said, new, olds, between)
    if old is None or _IS_ADDED.search(text, clause_at(text, new.start())[0], new.end() + 1):
        return None
    if any(
        _is_named_again(said, old, one[0]) and text.startswith("是", one.end())
        for one in runs[runs.index(new) + 1 :]
    ):
        return None  # …，出差的是秦岭，江涛是胃疼
    is_told = TURNS.search(between) is not None or (
        put is Put.ALONE and TAKES_BACK.match(text, clause_at(text, new.start())[1]) is not None
    )
    is_told = is_told or (_is_named_again(said, old, between) and not re.match(NUMBER, old[0]))
    least = Put.WITH_THE_DEED if is_told else Put.ALONE if HESITATES.search(between) else Put.AS_THE_RIGHT_ONE
    swap = _swap(said, old, new, between) if put >= least or anyhow else None
    return swap and Mend(*swap, turn, new.end(), is_told)


def _turn(said: Said, runs: list[re.Match[str]]) -> int:
    """Where he stops telling: at the first word of turning behind a value, else at the clause of the last."""
    text, first = said.text, runs[0].end()
    found = TURNS.search(text, first, runs[-1].start()) or HESITATES.search(text, first, runs[-1].start())
    if found is None:
        return clause_at(text, first - 1)[1]
    start = clause_at(text, found.start())[0]
    again = next(
        (one for one in runs[1:] if one.start() < start and _is_named_again(said, runs[0], one[0])), None
    )
    start = clause_at(text, again.start())[0] if again else start
    return start if start >= first else found.start()


def _how_it_is_put(said: Said, new: re.Match[str], olds: list[re.Match[str]], turn: int) -> Put | None:
    text = said.text
    start, end = clause_at(text, new.start())
    before = said.marks.plain(text[max(start, turn) : new.start()]).lstrip(OH)
    behind, head = said.marks.plain(text[new.end() : end]).rstrip(PAUSE), said.marks.plain(text[:turn])
    if before.endswith(("不是", "不", "没", "别", "不算")) or not _is_the_same_count(said, new, olds):
        return None
    if "改" in before and behind.endswith("了"):
        return None  # it has been changed, and not by him
    ends = _ENDS_THERE.match(text, new.end()) is not None
    if ends and (_AS_THE_RIGHT_ONE.search(before) or behind == "才对"):
        return Put.AS_THE_RIGHT_ONE
    is_led = _LEADS_TO_IT.search(before) is not None or any(
        found.end() == len(before) for found in SLIPS.finditer(before)
    )
    if ends and is_led:
        return Put.ALONE
    as_before = before[-2:] in head or any(text[old.start() - 1 : old.start()] == before[-1:] for old in olds)
    goes_on = (
        behind[:2] in head
        or (len(deed := behind.rstrip("的了吧" if re.match(NAME, new[0]) else "了吧")) == 1 and deed in head)
        or (was_dictated(said) and before.endswith("是") and not behind.startswith("的"))
    )
    return Put.WITH_THE_DEED if (is_led or as_before) and (ends or goes_on) else None


def _is_the_same_count(said: Said, new: re.Match[str], olds: list[re.Match[str]]) -> bool:
    """Of the numbers of a report each has its word: 应到9…，应到8，实到8."""
    labels = [_LABEL.findall(said.text[: one.start()]) for one in (new, *olds)]
    return not re.match(NUMBER, new[0]) or not labels[0] or labels[0] in labels[1:]


def _in_whose_place(
    said: Said, new: re.Match[str], olds: list[re.Match[str]], between: str
) -> re.Match[str] | None:
    """Of several the one that is named again, or has the same words beside it; else the last."""
    text = said.text

    def likeness(old: re.Match[str]) -> tuple[bool, bool, bool, int]:
        beside = text[old.start() - 1 : old.start()] == text[new.start() - 1] not in PAUSE
        beside = beside or text[old.end() : old.end() + 1] == text[new.end() : new.end() + 1] not in PAUSE
        is_a_problem = bool(re.match(ITEM, old[0])) and "到" not in text[old.end() : new.start()]
        return _is_named_again(said, old, between), beside, is_a_problem, old.start()

    return max((old for old in olds if _may_stand_for(said, new, old, between)), key=likeness, default=None)


def _may_stand_for(said: Said, new: re.Match[str], old: re.Match[str], between: str) -> bool:
    """2号有异议，党课不是没开，是17号 names a day."""
    are_problems = [re.search(ITEM, one[0]) is not None for one in (old, new)]
    if are_problems[0] == are_problems[1]:
        return True
    other = new if are_problems[0] else old
    is_a_day = re.search(f"{EVENT}|{PERIOD}|[到至]$", between) is not None
    return not is_a_day and _BARE_NUMBER.match(said.marks.plain(other[0])) is not None


def _named(said: Said, mark: str) -> set[object]:
    """What two ways of naming one thing have in common."""
    value, words = said.marks.value(mark), said.marks.plain(mark)
    if re.match(ITEM, mark):
        return set(value)
    if re.match(NAME, mark) and value.person is not None:
        return {value.person.account}
    if re.match(EVENT, mark):
        return {value.event or words}
    number = re.search(f"(\\d{{1,2}}|[{CHINESE}]{{1,3}})[号日]$", words) if re.match(DAY, mark) else None
    return {small(number[1])} if number else {words if re.match(f"{NAME}|{NUMBER}", mark) else value}


def _all_named(said: Said, text: str, like: str) -> set[object]:
    kind = next(one for one in _RUNS if one.match(like))
    return {one for mark in ANY_MARK.findall(text) if kind.match(mark) for one in _named(said, mark)}


def _is_named_again(said: Said, old: re.Match[str], between: str) -> bool:
    return not _all_named(said, old[0], old[0]).isdisjoint(_all_named(said, between, old[0]))


def _swap(
    said: Said, old: re.Match[str], new: re.Match[str], between: str
) -> tuple[tuple[int, int], str] | None:
    """Which marks give way, and to which words: of a stretch its end, of several people the one who was wrong."""
    olds, news = (_all_named(said, one[0], one[0]) for one in (old, new))
    marks = list(ANY_MARK.finditer(said.text, *old.span()))
    if olds == news:
        return None
    if len(marks) > 1 and len(new[0]) == 1 and not news < olds:
        again = _all_named(said, between, old[0])
        wrong = [one for one in marks if _named(said, one[0]) & again]
        marks = marks[-1:] if between.endswith(("到", "至")) else wrong
        if len(marks) != 1:
            return None
    return (marks[0].start(), marks[-1].end()), _in_full(said, marks[0][0], new[0])


_ITS_MONTH_OR_WEEK = phrase(".*月份?|(?:上上|下下|[上下])个?(?=周|星期|礼拜)")


def _in_full(said: Said, old: str, new: str) -> str:
    """7月10号…是17号 is of July, 上周三…是周四 of last week, 第2条…是4号 a problem."""
    before, words = said.marks.plain(old), said.marks.plain(new)
    is_bare = _BARE_NUMBER.fullmatch(words) is not None
    if re.match(ITEM, old) and is_bare:
        return f"第{words[:-1]}条"
    larger = _ITS_MONTH_OR_WEEK.match(before) if re.match(DAY, old) else None
    fits = is_bare if "月" in before else words.startswith(("周", "星期", "礼拜"))
    return larger[0] + words if larger and fits else words


_ANOTHER_TOPIC = phrase(
    f"(?:(?:我?[学补看]的|内容)?是|(?<=不对，))(?P<topic>[《》\u4e00-\u9fff]{{2,16}})(?=[{PAUSE}]|$)"
)


def topic_instead(said: Said, topic: str) -> str | None:
    """学了公务员法，讲错了，是法官法"""
    turn = TAKES_BACK.search(said.text)
    if turn is None or topic not in said.marks.plain(said.text[: turn.start()]):
        return None
    named = (one["topic"] for one in _ANOTHER_TOPIC.finditer(said.text, turn.end()))
    return next((one for one in named if _IS_STUDIED.search(one) and topic not in one), None)


_IS_STUDIED = phrase("(?:法典?|条例|党章|准则|规定|办法|精神|观|史|论|报告|讲话|思想|》)$")
