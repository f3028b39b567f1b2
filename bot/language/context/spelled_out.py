"""7号延到28号，8号到30号; 周一、周二分别和张明、祁佳谈了: what a sentence spares, said in full [decision 128].

This is grammar alone. Whether the sentences that come of it are deeds is for whoever reads them.
"""

import re
from collections.abc import Iterator, Sequence
from datetime import timedelta

from bot.language.context.straightened import straightened, with_its_second_day
from bot.language.marking import away, mood
from bot.language.marking.corrections import MAY_BE_WRONG
from bot.language.marking.days import Tense
from bot.language.marking.items import NO_PLACE, as_items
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
    TIME,
    MarkKind,
    kind_of,
)
from bot.language.marking.said import Said
from bot.language.marking.turns import SLIPS
from bot.language.phrase import phrase

SHORTEST, LONGEST, MOST = 8, 70, 7
_PAUSES = "，。； "
_CLAUSE = phrase(f"[^{_PAUSES}]+")
_MARK = ANY_MARK.pattern
_COUNTED = phrase(f"(?<![^{_PAUSES}]){NUMBER}号{NO_PLACE}")
_IS_A_FAULT = phrase(f"{MAY_BE_WRONG}不对")
_MAY_BE = phrase(f"[{_PAUSES}：].|[也都各]|而是|分别|依次|前者|一个|每[天晚日]|天天")


def may_spare_words(words: str) -> bool:
    """A first look."""
    return SHORTEST <= len(words) <= LONGEST and "\n" not in words and _MAY_BE.search(words) is not None


def spelled_out(said: Said) -> Iterator[list[str]]:
    """Each way to say it in whole sentences, the likeliest first."""
    if SLIPS.search(_IS_A_FAULT.sub("", said.source)) or mood.supposes(said.words) or said.in_its_mood().asks:
        return
    said = item_by_item(said)
    yield from ([said.marks.plain(one)] for one in straightened(said))
    said = with_its_second_day(said)
    for way in (_respectively, _in_their_order, _under_a_heading, _every_day, _each_by_himself, _gapped):
        for sentences in way(said):
            plain = [said.marks.plain(one).strip(_PAUSES) for one in sentences]
            if 1 < len(set(plain)) == len(plain) <= MOST:
                yield plain


def item_by_item(said: Said) -> Said:
    """1号和3号 is one mark, and becomes a row; and 2号 before an unknown verb is a problem, too."""

    def row(found: re.Match[str]) -> str:
        numbers = said.marks.value(found[0])
        each = (said.marks.put(MarkKind.ITEM, (one,), f"{one}号") for one in numbers)
        return "、".join(each) if numbers[1:] else found[0]

    text = _COUNTED.sub(lambda found: as_items(said.part(found[0])).text, said.text)
    return said.part(re.sub(ITEM, row, text).strip(_PAUSES))


# ---------------------------------------------------------------------- rows

_AND = "[、和跟与及]"
_ROW = phrase(
    "|".join(
        (
            f"(?:我{_AND}{NAME}|{NAME}{_AND}?{NAME})(?:{_AND}?{NAME})*",
            *(f"{one}(?:{_AND}?{one})+" for one in (f"(?:{ITEM}|{DAY}{PART}?)", BRANCH, EVENT, TIME, LENGTH)),
        )
    )
)
_MEMBER = phrase(f"我|{_MARK}{PART}?")
_OF_ALL = phrase(f"分别|依次|(?<!成)都|{NUMBER}[位人](?:同志)?")


def _of_one(text: str, place: int, among: int) -> str:
    """Of each row of so many, the one at that place."""

    def member(row: re.Match[str]) -> str:
        members: list[str] = _MEMBER.findall(row[0])
        return members[place] if len(members) == among else row[0]

    return _OF_ALL.sub("", _ROW.sub(member, text))


def _lengths(text: str) -> list[int]:
    return [len(_MEMBER.findall(row)) for row in _ROW.findall(text)]


_IN_WORDS = phrase(f"(?P<head>.+)分别(?:是|因为?|(?P<verb>缺少?|没有?|要补|提醒我))(?P<each>[^{_PAUSES}]+)")


def _respectively(said: Said) -> Iterator[list[str]]:
    """Rows of one length are paired; the last may be one of words: 分别缺照片和签字."""
    before, *behind = re.split("分别|依次", said.text, maxsplit=1)
    rows = _lengths(before) if behind else []
    if rows and rows[0] in _lengths(behind[0]):
        yield [_of_one(said.text, at, rows[0]) for at in range(rows[0])]
    elif rows and (found := _IN_WORDS.fullmatch(said.text)):
        each = re.split("[、和]", found["each"])
        if len(each) == rows[0]:
            verb = found["verb"] or ""
            yield [_of_one(found["head"], at, rows[0]) + verb + one for at, one in enumerate(each)]


_BY_PLACE = phrase(f"[前后]者|[前后]?({NUMBER})[个位条]是?")
_ONLY_WHEN = phrase(f"是?在?((?:{DAY}|{PART})+)的?")


def _in_their_order(said: Said) -> Iterator[list[str]]:
    """1号和2号，一个给王芳一个给李强"""
    text = said.text
    places = [one for one in _BY_PLACE.finditer(text) if not one[1] or said.marks.value(one[1]) == 1]
    head = text[: places[0].start()].rstrip(f"{_PAUSES}：") if places else ""
    if _lengths(head) != [len(places)] or re.search("研究|讨论|议题", head) or places[0][0].startswith("后"):
        return
    ends = [*(one.start() for one in places[1:]), len(text)]
    each = [text[one.end() : end].strip(f"{_PAUSES}、") for one, end in zip(places, ends, strict=True)]
    heads = [_of_one(head, at, len(each)) for at in range(len(each))]
    if all(map(_ONLY_WHEN.fullmatch, each)) and "假" not in head and "延" not in head:
        yield [_ONLY_WHEN.sub(r"\1", own) + one for one, own in zip(heads, each, strict=True)]
    for pause in ("", "，") if re.search(f"(?:{_MARK}|的..?)$", head) else ("，", ""):
        yield [one + pause + own for one, own in zip(heads, each, strict=True)]


_HEADING = phrase(f"(?P<verb>[一-鿿]{{2,4}}?)(?P<many>{NUMBER})[个条项次人位][：，](?P<list>.+)")
_AN_ENTRY = phrase(f"({ITEM}|{DAY}|{NAME})(.+)")


def _under_a_heading(said: Said) -> Iterator[list[str]]:
    """退回两个：5号缺照片，6号没盖章"""
    found = _HEADING.fullmatch(said.text)
    entries = [_AN_ENTRY.fullmatch(one) for one in _CLAUSE.findall(found["list"])] if found else []
    if found and all(entries) and len(entries) == said.marks.value(found["many"]):
        yield [f"{one[1]}{found['verb']}，{one[2]}" for one in entries if one]


_DAILY = phrase(
    f"我?从?({DAY})[到至~-]({DAY})[，我]*(?:每[天晚日]|天天)都?([^{_PAUSES}]*{LENGTH}[^{_PAUSES}]*)"
)


_ON_EACH_OF_THEM = phrase(
    f"我?(?P<days>{DAY}{PART}?(?:{_AND}?{DAY}{PART}?)+)(?:{LENGTH})?[，我]*(?:每[天晚日]都?|各(?!自[^学])|都)(?P<deed>[^{_PAUSES}]*{LENGTH}[^{_PAUSES}]*)"
)


def _every_day(said: Said) -> Iterator[list[str]]:
    """周一到周三每天自学一小时; 周六周日各学了两小时"""
    if found := _ON_EACH_OF_THEM.fullmatch(said.text):
        yield [day + found["deed"] for day in re.findall(DAY, found["days"])]
    if found := _DAILY.fullmatch(said.text):
        first, last = (said.part(found[at]).glance(Tense.PAST) for at in (1, 2))
        if first and last and last <= said.today and (days := (last - first).days) < MOST:
            yield [f"{first + timedelta(days=one):%m月%d日}{found[3]}" for one in range(days + 1)]


_BOTH_WITH_ONE = phrase(f"{DAY}?(?:我|{NAME}){_AND}{NAME}{DAY}?(?:都|各自?|分别)[跟和找与]{NAME}[一-鿿]+")


def _each_by_himself(said: Said) -> Iterator[list[str]]:
    """我和李娜都跟高翔谈过了"""
    if _BOTH_WITH_ONE.fullmatch(said.text):
        yield [_of_one(said.text, at, 2) for at in range(2)]


# ---------------------------------------------------------------------- gaps

_LIKEWISE = phrase(
    "也?(?:是?一样|同样(?:的话发)?|同[上理]|照此办理|这么|这样|如此)|也是(?=$|[的啊哈])|^还有(?=.的$)|^连(?=.的?一起$)|[也又]"
)
_ADDS_NOTHING = phrase(
    f"^(?:还有|另外|然后)|同志|一起$|同(?:一|{NUMBER})个?时间|那[个条次]|{NUMBER}[次下声]|一?下|[的了吧啊哈上再办给]|{_LIKEWISE.pattern}"
)
_SAYS_NO = phrase("不(?:[批准行请用]|同意|通过)|[驳退打]回")
_ONLY_THE_VERB = phrase(
    "请假?|提醒我?|转告|告诉|通知|[跟和找][说讲谈]?[心话]?|谈[心话]?|自?学|补学?|延?[到至]"
)
_NUMBERED = phrase(r"\d+号")
_OF_BOTH = phrase(f"都.+|{away.REASON}")
_RUNS_ON = phrase(f"(?<=[一-鿿])(?<![跟和给替找与有把])(?=(?:{NAME}|{ITEM}|{DAY})的?也(?:是|一样)$)")


def _gapped(said: Said) -> Iterator[list[str]]:
    """A clause that has other values and no words of its own is said as the first one was."""
    clauses = _CLAUSE.findall(_RUNS_ON.sub("，", said.text))
    for_all = (
        f"，{re.sub('^都是?', '', clauses.pop())}" if clauses[2:] and _OF_BOTH.fullmatch(clauses[-1]) else ""
    )
    for at in range(1, len(clauses)):
        model = "，".join(clauses[:at])
        each = [_after(said, model, one) for one in clauses[at:]]
        if all(each):
            yield [one + for_all for one in (model, *each)]
            return


def _after(said: Said, model: str, clause: str) -> str:
    """Empty where it says something else."""
    head = _CLAUSE.findall(model)[0]
    if clause.endswith("也不行") and _SAYS_NO.search(head):
        model, clause = head, clause.removesuffix("不行")
    bare = _ADDS_NOTHING.sub("", clause)
    marks, words = ANY_MARK.findall(bare), ANY_MARK.sub("", bare)
    # behind other words, or with 吧, new values put the first ones right
    is_parallel = len(marks) > 1 and model == head and "：" not in model and not clause.endswith("吧")
    if not marks or not (is_parallel or _LIKEWISE.search(clause)) or _is_of_another_time(said, model, clause):
        return ""
    if _has_turned_to_another(said, model, marks[0]):
        return ""
    if words and not _only_repeats(said.part(model), words, bare):
        return ""
    places: dict[str, str] = {}
    for mark in marks:
        where = model if words.startswith("请") else head  # what a note names is no subject
        free = [one for one in ANY_MARK.findall(where) if one not in places and _are_alike(said, one, mark)]
        old = free if len(free) == 1 else _placed_alike(model, free, bare, mark)
        if len(old) != 1:
            return ""
        places[old[0]] = mark
    return "".join(places.get(one, one) for one in model)


def _has_turned_to_another(said: Said, model: str, mark: str) -> bool:
    """4号通过，5号再看看，6号也是: like the nearer one, and not like the first."""
    subjects = {said.marks.plain(one[0]) for one in _CLAUSE.findall(model)}
    is_numbered = _NUMBERED.fullmatch(said.marks.plain(mark)) is not None
    return is_numbered and len(list(filter(_NUMBERED.fullmatch, subjects))) > 1


def _only_repeats(model: Said, words: str, clause: str) -> bool:
    """Who asks leave in his own words has not the reason of the first."""
    has_a_reason = "，" in model.text or away.reason(model.words) or re.search("[产事婚年]假", model.words)
    if "请" in words and re.search(NAME, clause) and has_a_reason:
        return False
    is_the_verb = (
        _ONLY_THE_VERB.fullmatch(words) is not None
        and not clause.endswith("到")
        and set(words) <= set(model.text)
    )
    return is_the_verb and not _SAYS_NO.search(model.text)


def _is_of_another_time(said: Said, model: str, clause: str) -> bool:
    """…昨天补了，祁佳明天 is still to come; and two parts of a day are one entry."""
    if "提醒" in model:
        return False
    is_ahead = "再" in clause or (said.part(clause).glance(Tense.PAST) or said.today) > said.today
    is_not_done = ("了" in model and is_ahead) or (
        model.endswith("了") and clause.endswith(("谈", "补", "学"))
    )
    return is_not_done or re.match(PART, clause) is not None


def _are_alike(said: Said, one: str, other: str) -> bool:
    """Whether 3号 is a day or a problem is not known yet."""
    kinds = {kind_of(one), kind_of(other)}
    days = [said.marks.plain(each) for each in (one, other) if kind_of(each) is MarkKind.DAY]
    return len(kinds) == 1 or (kinds == {MarkKind.DAY, MarkKind.ITEM} and bool(_NUMBERED.fullmatch(days[0])))


def _placed_alike(model: str, among: Sequence[str], clause: str, mark: str) -> list[str]:
    """Those that are a limit (到28号) where it is one, and none where it is none."""
    is_a_limit = clause.partition(mark)[0].endswith(("到", "至"))
    return [one for one in among if model.partition(one)[0].endswith(("到", "至")) == is_a_limit]
