"""What a paper says of its meeting, put into a frame as a secretary would type it."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from bot.language.intents import Intent
from bot.language.marking.mood import forwarded
from bot.language.pasted.entries import ListEntry, Says, head_and_entries
from bot.language.pasted.lines import Field, PaperLine, is_the_head_of_a_sheet, lines_of, names_in
from bot.language.pasted.prose import dealt_with, its_day, on_leave, particulars
from bot.language.pasted.title import Title, day_in, events_in, is_a_title, title_of
from bot.language.phrase import phrase
from bot.language.slots.resolving import items_of


class Lies(Enum):
    BEHIND = auto()
    TODAY = auto()
    AHEAD = auto()


ROLL = "参加人员："
WhenIs = Callable[[str], Lies | None]


@dataclass(frozen=True, slots=True)
class Paper:
    """Each of its `frames` is one deed of that `intent`. Its free `sentences` may be matters of their own."""

    intent: Intent
    frames: tuple[str, ...] = ()
    place: str = ""
    topics: tuple[str, ...] = ()
    observers: int = 0
    sentences: tuple[str, ...] = ()


_HEADED = phrase("【[^】]{0,6}(?:通知|记录|纪要|动态|简报)】|[^，。]{2,16}(?:通知|纪要)[： ]")
_OPENS_WITH_AN_ORDER = (
    r"\A[^\n]{0,12}(?:通知(?:一下)?(?:大家|全体|各|他们)|转[告发]|群发|发给|提醒|告诉|导出|检查|问题|整改)"
)
_ENDS_WITH_ONE = r"(?:把(?:上面|这)|发给|帮我|你看|先别|催一下|通知大家)[^\n]*\s*\Z"
_ENDS_ASKING = r"(?:[？?吗]|了没有?|[对行]不[对行]|[对是]吧)\s*\Z"
_IS_A_SAMPLE = r"\A[^\n]*(?:[样示]例|范[例本文]|模板|格式|假[如设]|[比例]如|测试|去年|仅供)|勿[录登]|别[录登记]|不[用要]?[登录]"
_CHANGES = "改[期为到在]|改成[^，。\n]{0,4}[0-9周天室楼]|推迟|延期|顺延|提前到|取消|暂停|暂不|不再|更正|撤销|作废|不对|错了|没开|未召?开|补充"
_IS_MORE_THAN_A_PAPER = phrase(
    f"{_OPENS_WITH_AN_ORDER}|{_ENDS_WITH_ONE}|{_ENDS_ASKING}|{_IS_A_SAMPLE}|{_CHANGES}"
)
_A_NOTICE = phrase("通知|预告|邀请|议程|安排|各位|全体党员：")
_OF_ANOTHER_RECORD = phrase("谈[心话]|心得|志愿|请假条|申请|补签$")
_IS_SET = phrase("[定拟将]于")
_IS_REPORTED = phrase("应到.*实到")
_MINUTES = phrase("记录|纪[要实]|登记表|简报|通报|小结|台账|动态|签到表|议定事项")
_HAS_BEEN = phrase("[开讲上展行织]了")
_COUNTS = phrase(r"^\d+$|[\d一二两三四五六七八九十][人名位]")
_ALL = phrase("(?:支部)?全(?:体(?:党员|支委|委员|同志)?|员)")
_NOBODY = phrase("^(?:无|没有|0人?|-+)?$")
_IN_THE_FRAME = {
    Field.CHAIR: "主持", Field.RECORDER: "记录", Field.LECTURER: "主讲", Field.DUE: "应到", Field.PRESENT: "实到", Field.LATE: "迟到",
    Field.VOTES: "表决", Field.LENGTH: "时长",
}  # fmt: skip
_OF_ONE_THAT_WAS_HELD = frozenset({Field.PRESENT, Field.LEAVE, Field.ABSENT, Field.LATE, Field.VOTES})


def paper(text: str, names: Collection[str], when_is: WhenIs) -> Paper | None:
    """None where it is no paper of one meeting, or says that something is to be changed."""
    if ("\n" not in text and not _HEADED.match(text)) or _IS_MORE_THAN_A_PAPER.search(text):
        return None
    if forwarded(text.removeprefix("【通知】")):
        return None
    headed = _HEADED.match(text)
    text = f"{headed[0]}\n{text[headed.end() :]}" if headed else text
    lines, entries = head_and_entries(lines_of(text, names), names)
    title = title_of(lines)
    if title is None or _OF_ANOTHER_RECORD.search(title.words) or _is_of_several(title.rest):
        return None
    lines = list(title.rest)
    if not entries and _TO_SIGN_UP.search(title.words) and when_is(_its_day(title, lines)) is Lies.AHEAD:
        entries = on_leave([one.words for one in lines[1:]], names)
        return _of_a_list(title, lines[:1], entries, names, when_is) if entries else None
    if entries:
        return _of_a_list(title, lines, entries, names, when_is)
    is_held = _is_held(title, lines, when_is)
    return None if is_held is None else _of_a_meeting(title, lines, names, is_held=is_held)


def _of(lines: Sequence[PaperLine], field: Field) -> list[str]:
    return [one.words for one in lines if one.field is field and not _NOBODY.match(one.words)]


def _is_of_several(lines: Sequence[PaperLine]) -> bool:
    """Rows of a register; a plan of the month."""
    rows = [
        one
        for one in lines
        if (day := day_in(one.words)) and one.words.startswith(day) and not _is_signed(one)
    ]
    days = Counter(one.field is Field.AGENDA for one in rows if one.field is not Field.ASIDE)
    counts = sum(f"{one.label}{one.words}".count("应到") for one in lines)
    if any(is_the_head_of_a_sheet(one) for one in lines):
        return True
    return any(many > 1 for many in days.values()) or counts > 1 or len(_of(lines, Field.KIND)) > 1


def _is_signed(line: PaperLine) -> bool:
    """第三党支部 12月17日"""
    words = line.words.replace(day_in(line.words) or "\n", "")
    return (
        line.field is Field.PROSE
        and re.fullmatch(r"(?:[^，。]{0,10}支部(?:委员会)?)? ?(?:印发)?", words) is not None
    )


def _its_day(title: Title, lines: Sequence[PaperLine]) -> str:
    told = (*_of(lines, Field.WHEN), title.words)
    return next(filter(None, map(day_in, told)), "") or its_day(_of(lines, Field.PROSE))


def _is_held(title: Title, lines: Sequence[PaperLine], when_is: WhenIs) -> bool | None:
    """None where it has no form of a paper, or its title and its day do not agree."""
    lies = when_is(_its_day(title, lines))
    prose = "".join(_of(lines, Field.PROSE))
    is_a_form = sum(bool(one.label) or one.is_numbered or _is_signed(one) for one in lines[1:]) > 1
    is_a_form = is_a_form or (_IS_REPORTED.search(prose) is not None and any(one.label for one in lines))
    if _MINUTES.search(title.words) or any(one.field in _OF_ONE_THAT_WAS_HELD for one in lines):
        return True if lies is not Lies.AHEAD and (is_a_form or _MINUTES.search(title.words)) else None
    if _A_NOTICE.search(title.words) or _IS_SET.search(prose):
        return False if lies in (Lies.AHEAD, Lies.TODAY) else None
    if lies is Lies.TODAY and _HAS_BEEN.search(lines[0].words):
        lies = Lies.BEHIND
    return None if not is_a_form or lies in (None, Lies.TODAY) else lies is Lies.BEHIND


def _of_a_meeting(
    title: Title, lines: Sequence[PaperLine], names: Collection[str], *, is_held: bool
) -> Paper:
    when = " ".join(_of(lines, Field.WHEN))
    day = "" if day_in(when) else day_in(title.words)
    behind_it = title.words.partition(day)[2] if day and not when else ""
    when = when or behind_it * bool(re.search(r"\d:\d\d|点", behind_it))  # 党员大会 12月17日 8:30 五楼
    heads = [
        one for one in lines[:3] if is_a_title(one) and one.words in title.words and not day_in(one.words)
    ]
    prose = [one.words for one in lines if one.field is Field.PROSE and one not in heads]
    prose = [words for words in prose if not (day and words in title.words)]
    kept = "，".join(particulars(prose, title.event, names, when=day + when, is_held=is_held))
    fields = _labelled(lines, names) if is_held else (f"主讲：{one}" for one in _of(lines, Field.LECTURER))
    first = f"{title.name}记录" if is_held else f"预告{title.name}"
    parts = (first, f"时间：{day}{when}" * bool(day + when), kept, *fields)
    frame = ("\n" if is_held else "，").join(filter(None, parts))
    place = next(iter(_of(lines, Field.WHERE)), "")
    named = re.search("[“《]([^”》]{2,30})[”》]", title.words)
    topics = _of(lines, Field.TOPIC) or ([named[1]] if named else [])
    topics += [item for words in _of(lines, Field.AGENDA) for item in items_of(words)]
    topics = topics or list(dealt_with(prose))
    listed = (words for words in _of(lines, Field.OBSERVERS) if is_held and not _COUNTS.search(words))
    guests = sum(len(names_in(words, names) or re.split("[、，]", words)) for words in listed)
    above = (one.words for one in heads if not events_in(one.words))
    intent = Intent.LOG_MEETING if is_held else Intent.PLAN_MEETING
    return Paper(intent, (frame,), place, tuple(topics), guests, (*above, *prose))


def _labelled(lines: Sequence[PaperLine], names: Collection[str]) -> Iterator[str]:
    for field, label in _IN_THE_FRAME.items():
        yield from (f"{label}：{words}" for words in _of(lines, field))
    there = [one for one in lines if one.field is Field.THERE and one.words]
    listed = [name for one in there for name in names_in(one.words, names)]
    if listed and all(names_in(one.words, names) for one in there):
        if not _of(lines, Field.LEAVE) + _of(lines, Field.ABSENT):  # beside these a long row is misread
            yield f"{ROLL}{'、'.join(dict.fromkeys(listed))}"
    else:
        yield from ("全到" if _ALL.fullmatch(one.words) else f"{one.label}：{one.words}" for one in there)
    yield from (f"列席：{words}" for words in _of(lines, Field.OBSERVERS) if _COUNTS.search(words))
    for one in lines:
        if one.field in (Field.LEAVE, Field.ABSENT) and not _NOBODY.match(one.words):
            yield f"{one.label}：{'、'.join(names_in(one.words, names)) or one.words}"


_TO_SIGN_UP = phrase("报名(?!了)|请假|能否?参加|要参加")
_OF_WHO_WILL_COME = phrase("^(?!.*[不没未缺]).*(?:接龙|报名|参加)")
_OF_LEAVE = phrase("^(?!.*(?:批|(?<!不能)参加)).*请假")
_OF_WHO_CAME = phrase("^(?!.*(?:[不没未缺漏迟假差庭谈]|发言|补签(?!到表))).*(?:签到|考勤|出勤|接龙|到场)")
_OF_WHO_MADE_UP = phrase("补[学课]完|已补")
_AWAY = (Says.LEAVE, Says.ABSENT)
FEWEST_AT_A_MEETING = 4
"""A shorter list picks some out."""


def _of_a_list(
    title: Title,
    head: Sequence[PaperLine],
    entries: Sequence[ListEntry],
    names: Collection[str],
    when_is: WhenIs,
) -> Paper | None:
    """Only where its heading says of whom it is a list."""
    words, day = "，".join(one.words for one in head), _its_day(title, head)
    lies, says = when_is(day), {one.says for one in entries}
    if lies is Lies.AHEAD or (lies is Lies.TODAY and _TO_SIGN_UP.search(words)):
        return _of_those_to_come(words, f"{day}{title.name}", entries)
    if lies is Lies.BEHIND and re.search("补[学课]", words):
        done = (Says.MADE_UP, *[Says.NOTHING] * bool(_OF_WHO_MADE_UP.search(words)))
        frames = tuple(f"{one.name}已补学{day}的{title.name}" for one in entries if one.says in done)
        return Paper(Intent.MAKE_UP, frames) if frames else None
    is_a_roll = lies is not None and _OF_WHO_CAME.search(words) and len(entries) >= FEWEST_AT_A_MEETING
    if not is_a_roll or not says <= {Says.NOTHING, Says.COMES, Says.LATE, *_AWAY}:
        return None
    if Says.NOTHING in says and _TO_SIGN_UP.search(words):
        return None  # who has signed up need not have come
    labelled = [one for one in head if one.label] + [PaperLine(Field.WHEN, day)] * (not _of(head, Field.WHEN))
    return _of_a_meeting(title, [*labelled, *_as_lists(entries)], names, is_held=True)


def _of_those_to_come(heading: str, session: str, entries: Sequence[ListEntry]) -> Paper | None:
    says = {one.says for one in entries}
    is_of_leave = _OF_LEAVE.search(heading) is not None
    is_plain = is_of_leave or _OF_WHO_WILL_COME.search(heading) or Says.NOTHING not in says
    if not is_plain or Says.SOMETHING_ELSE in says:
        return None
    away = (one for one in entries if one.says in (*_AWAY, *[Says.NOTHING] * is_of_leave))
    frames = tuple(f"{one.name}{session}请假{f'，{one.why}' * bool(one.why)}" for one in away)
    return Paper(Intent.LEAVE if frames else Intent.OTHER, frames)


def _as_lists(entries: Sequence[ListEntry]) -> Iterator[PaperLine]:
    came = [one.name for one in entries if one.says not in (*_AWAY, Says.LATE)]
    yield PaperLine(Field.THERE, "、".join(came), "参加人员")
    yield PaperLine(Field.LATE, "、".join(one.name for one in entries if one.says is Says.LATE), "迟到")
    for one in entries:
        if one.says is Says.LEAVE:
            yield PaperLine(Field.LEAVE, f"{one.name}（{one.why}）" if one.why else one.name, "请假")
    yield PaperLine(Field.ABSENT, "、".join(one.name for one in entries if one.says is Says.ABSENT), "缺席")
