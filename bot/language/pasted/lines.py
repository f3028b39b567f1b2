"""The lines of a paper, each with what its label, or the heading above it, says that it is."""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from enum import Enum

from bot.language.phrase import phrase
from bot.language.text.normalise import clean

_OF_IT = "(?:会议|活动|授课|学习|开会|召开|党课)?"
_PEOPLE = "(?:人员|人|同志|党员|情况|名单)?(?:及[原事][因由])?(?:（[0-9]+人?）)?"


class Field(Enum):
    """By its labels."""

    KIND = "(?:会议|活动)?(?:名称|类型|类别)|会议|活动"
    WHOSE = "党?支部(?:名称)?|党?小组|组别"
    WHEN = f"{_OF_IT}(?:时间|日期)"
    WHERE = f"{_OF_IT}(?:地点|地址)"
    CHAIR = "主持人?"
    RECORDER = "记录[人员]?"
    LECTURER = "(?:主讲|授课|讲课|领学)人?"
    DUE = "应[到参]会?(?:人数|人)?"
    PRESENT = "实[到参]会?(?:人数|人)?"
    THERE = f"(?:参[加会]|出席|到[会场]|与会|听课|已签到){_PEOPLE}|人员|带队|(?:参加)?(?:范围|对象)|第?[一二三四1-4]党?小?组"
    LEAVE = f"(?:因[公病事])?请假{_PEOPLE}"
    ABSENT = f"(?:无故)?(?:缺[席勤]|未(?:到会?|参加|签到)){_PEOPLE}"
    LATE = f"迟到{_PEOPLE}"
    OBSERVERS = f"列席{_PEOPLE}"
    VOTES = "表决(?:结果|情况)?"
    LENGTH = f"{_OF_IT}时长"
    TOPIC = f"{_OF_IT}(?:主题|题目|课题)"
    AGENDA = f"(?:主要|{_OF_IT})(?:议[题程]|内容)[一二三四五六1-6]?|(?:拟议|研究|讨论)事项|{_OF_IT}(?:安排|流程|过程)|摘要|第一议题"
    ASIDE = (
        "(?:有关|相关|会议|工作|学习)?要求|注意事项|活动目的|分工|待办|(?:会议|形成)?(?:决[议定]|议定)(?:事项)?|发言(?:要点|情况|摘要)?"
        "|联系(?:人|电话)|审核人?|书记(?:审?签字?)|活动形式|供稿|抄?[报送]"
    )
    PROSE = "备注|说明|基本情况|时间、?地点"


@dataclass(frozen=True, slots=True)
class PaperLine:
    """`words` are without label and numbering."""

    field: Field
    words: str
    label: str = ""
    is_numbered: bool = False


_ANY = "|".join(f"(?P<{one.name}>{one.value})" for one in Field)
_LABEL = phrase(f"(?:{_ANY})(?:[： ]|$)")
_NEXT_LABEL = phrase(f"[ ，；](?=(?:{'|'.join(one.value for one in Field)})：)")
_NUMBERING = phrase(
    r"[·*#>■-◿★-]|（?[一二三四五六七八九十]{1,2}[、）。]|（?\d{1,2}[、）。]|\d\.\d (?=\D)|\d{1,2}\.(?!\d)|\d (?=[一-鿿])|\d(?=[一-鿿]{2,4}：)"
)
_BRACKETED = phrase("^【([^】]{2,6})】：?")
_SPREAD_OUT = phrase(r"^(?:[一-鿿] )+[一-鿿] ?(?=：|$)")
_PICTURED = str.maketrans(
    {**dict.fromkeys("📅🗓📆⏰🕒", "时间："), "📍": "地点：", **dict.fromkeys("👉📖📝", "内容：")}
)
_PICTURE_AND_LABEL = phrase("^(?:时间|地点|内容)： ?(?=[一-鿿]{2,4}：)")
_TICKED, _CROSSED = phrase(r"(?<=[一-鿿])\s?[√✓✔✅]"), phrase(r"(?<=[一-鿿])\s?[×✗✘❌]")
_NOT_TICKED = phrase(r"[□☐] ?[^\s□☐☑√]+")
"""☑党员大会 □支委会"""
_CELLS = phrase("[\t|｜]+")
_BETWEEN_NAMES = phrase("同志|[、，；。 /]")
_HEADS_A_ROLL = phrase("^(?!.*[不没未补漏]).*(?:签到|到[场会]|参[加会]|出席)(?:人员)?名单：?$")
_LISTS = frozenset({Field.THERE, Field.LEAVE, Field.ABSENT, Field.LATE, Field.OBSERVERS})
_GO_ON = frozenset({Field.AGENDA, Field.ASIDE})


def lines_of(text: str, names: Collection[str]) -> list[PaperLine]:
    """What stands under a heading, or goes on with a list of names, is of that."""
    found: list[PaperLine] = []
    for line in (one for typed in text.splitlines() for one in _labelled(typed, names)):
        last = found[-1] if found else PaperLine(Field.PROSE, "")
        if _HEADS_A_ROLL.search(last.words) and not line.label and names_in(line.words, names)[2:]:
            found.append(PaperLine(Field.THERE, line.words, "参加人员"))
        elif line.label or last.field is Field.PROSE:
            found.append(line)
        elif last.field in _GO_ON and (line.is_numbered or not last.words):
            found.append(PaperLine(last.field, line.words, is_numbered=line.is_numbered))
        elif not last.words or (last.field in _LISTS and names_in(line.words, names)):
            found[-1] = PaperLine(last.field, "、".join(filter(None, (last.words, line.words))), last.label)
        else:
            found.append(line)
    return found


def names_in(words: str, names: Collection[str]) -> list[str]:
    """None of them where there is anything else."""
    each = list(filter(None, _BETWEEN_NAMES.split(words)))
    return each if all(one in names for one in each) else []


def is_the_head_of_a_sheet(line: PaperLine) -> bool:
    """日期 名称 应到 实到"""
    return (
        sum(_LABEL.fullmatch(one) is not None for one in re.split("[ |，]+", f"{line.label} {line.words}"))
        > 2
    )


def _labelled(typed: str, names: Collection[str]) -> Iterator[PaperLine]:
    """主持：张华　记录：李娜 is two."""
    ticked = _CROSSED.sub("缺席", _TICKED.sub("到", _NOT_TICKED.sub("", typed)))
    words = clean(_as_a_form(ticked).translate(_PICTURED))
    numbering = _NUMBERING.match(words)
    words = _PICTURE_AND_LABEL.sub("", words[numbering.end() if numbering else 0 :].strip())
    words = _SPREAD_OUT.sub(lambda found: found[0].replace(" ", ""), words)
    if (bracketed := _BRACKETED.match(words)) and _LABEL.fullmatch(bracketed[1]):
        words = f"{bracketed[1]}：{words[bracketed.end() :]}"
    for part in filter(None, _NEXT_LABEL.split(words) if _LABEL.match(words) else [words]):
        speaker, colon, _ = part.partition("：")
        if label := _LABEL.match(part):
            told = part[label.end() :].strip(" ：；。")
            yield PaperLine(Field[str(label.lastgroup)], told, label[0].rstrip("： "), numbering is not None)
        elif colon and speaker in names and numbering is None:
            yield PaperLine(Field.ASIDE, part, speaker)
        else:
            yield PaperLine(Field.PROSE, part, is_numbered=numbering is not None)


def _as_a_form(typed: str) -> str:
    """The cells of a row: a label and its value in turn."""
    cells = [one.strip() for one in _CELLS.split(typed.strip("\t|｜ "))]
    if len(cells) % 2 or not all(_LABEL.fullmatch(one) for one in cells[::2]):
        return typed
    return " ".join(f"{label}：{value}" for label, value in zip(cells[::2], cells[1::2], strict=True))
