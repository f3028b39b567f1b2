"""不是李娜是王芳; 把3点改成4点: the old value tells by its place on the card which label the new one has."""

import re

from bot.language.context.by_the_card.facts import ABSENT, ON_LEAVE, TOOK_PART, OnTheCard
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.plain_forms.each_one import ONE, ROW

_VALUE, _ENDS = "[^，。；？ 是]{1,20}?", "[啊哈吧]?(?:[，。； ]|$)"
_IS_WRONG = "[写记说弄搞打]?错了，?(?:应该?)?[是为]"
_ONE_FOR_ANOTHER = tuple(
    phrase(way.format(old=f"(?P<old>{_VALUE})", new=f"(?P<new>{_VALUE})") + _ENDS)
    for way in (
        "不是{old}，?而?是{new}",
        "是{new}，?不是{old}",
        "把?{old}[改换][成为]{new}",
        f"{{old}}{_IS_WRONG}{{new}}",
    )
)
_LABELS = {
    "地点": "地点", "主题": "主题", "议题": "主题", "内容": "主题", "主持人": "主持", "记录人": "记录", "主讲人": "主讲",
    "参加人": TOOK_PART, "时间": "时间", "日期": "日期", "期限": "期限", "程度": "程度", "类型": "类型",
}  # fmt: skip
_LABELLED = phrase(
    f"(?P<label>{'|'.join(_LABELS)})(?:{_IS_WRONG}|[改换][成为]|应该是|是|：|(?={DAY}|{TIME}|{ONE}|较重|严重))(?P<new>{_VALUE}){_ENDS}"
)
_IS_NO_VALUE = phrase("[吗呢啥了的]$|什么|哪|^[不没对错]|一样|我|^下[次回]|以后|[请缺]")


def one_value(said: Said, text: str, card: OnTheCard) -> tuple[str, int] | None:
    """The change at the head of `text` as 地点改成…, and where it ends."""
    words = ""
    if text != said.text and re.fullmatch(TIME, text):  # behind another change
        return f"时间改成{said.plain(text)}", len(text)
    if found := _LABELLED.match(text):
        words = _put(said, card, _LABELS[found["label"]], "", found["new"])
    elif found := next(filter(None, (way.match(text) for way in _ONE_FOR_ANOTHER)), None):
        words = _put(said, card, _label_of(said, found["old"], card), found["old"], found["new"])
    return (words, found.end()) if found and words else None


_WITHOUT_ITS_UNIT = phrase(r"时长(?:改[成为]|是|：)?([1-9](?:\.5)?)。?")


def with_its_unit(said: Said, card: OnTheCard) -> str:
    """时长3 is of hours, on the card of a service."""
    hours = _WITHOUT_ITS_UNIT.fullmatch(said.words) if card.title == "志愿服务" else None
    return f"时长改成{hours[1]}小时" if hours else ""


def names_in(said: Said, text: str) -> list[str]:
    """Empty unless it is nothing but people who are known."""
    marks = re.findall(ONE, text) if re.fullmatch(ROW, text) else []
    people = [said.speaker if one == "我" else said.marks.value(one).person for one in marks]
    return [one.name for one in people] if all(people) else []


def _label_of(said: Said, old: str, card: OnTheCard) -> str:
    if names := names_in(said, old):
        labels = set(map(card.label_of, names))
        return labels.pop() if len(labels) == 1 else ""
    days = filter(None, map(said.part(old).glance, Tense)) if re.fullmatch(DAY, old) else None
    if days is not None and not any(card.day.startswith(f"{one.month}月{one.day}日") for one in days):
        return ""
    by_kind = {
        TIME: "时间",
        DAY: "期限" if card.title == "检查问题" else "日期",
        BRANCH: "支部",
        EVENT: "类型",
    }
    return card.label_of(said.plain(old)) or next(
        (label for kind, label in by_kind.items() if re.fullmatch(kind, old)), ""
    )


def _put(said: Said, card: OnTheCard, label: str, old: str, new: str) -> str:
    """Empty where the new value is not of the label's kind."""
    words = said.marks.plain(new)
    if names := names_in(said, new):
        stays = label == TOOK_PART and not old and said.speaker.name in card.people.get(label, ())
        names = [said.speaker.name] * stays + names
        return _with_other_people(card, label, names_in(said, old), names)
    if card.title == "检查问题":
        return _of_a_finding(said, label, old, new)
    if label in ("地点", "主题") and not _IS_NO_VALUE.search(words) and not re.search(f"{DAY}|{TIME}", new):
        return f"{'内容' if card.title == '志愿服务' and label == '主题' else label}改成{words}"
    if label == "日期" and re.fullmatch(DAY, new):
        return f"改到{words}" if card.title.startswith("预告") else f"日期改成{words}"
    if label == "时间" and re.fullmatch(TIME, new):
        return f"时间改成{words}"
    is_its_kind = label == "类型" and re.fullmatch(EVENT, new) and said.plain(old) in card.title
    return f"不是{card.title.removeprefix('预告')}是{words}" if is_its_kind else ""


def _of_a_finding(said: Said, label: str, old: str, new: str) -> str:
    """30号 is a day here, and no problem."""
    day = said.part(new).glance(Tense.FUTURE) if label == "期限" and re.fullmatch(DAY, new) else None
    if day is not None:
        return f"期限改成{day.month}月{day.day}日"
    fits = {"支部": BRANCH, "程度": "一般|较重|严重", "问题": ".{4,}" if old else ""}.get(label)
    return (
        f"{label}改成{said.marks.plain(new)}"
        if fits and re.fullmatch(fits, said.marks.plain(new) if label == "程度" else new)
        else ""
    )


def _with_other_people(card: OnTheCard, label: str, old: list[str], new: list[str]) -> str:
    if label == TOOK_PART and label in card.people:
        stay = [one for one in card.people[label] if old and one not in old]
        return only_these([*stay, *new])
    if label in (ON_LEAVE, ABSENT) and set(new).isdisjoint(card.away):
        return f"{label}的不是{'、'.join(old)}，是{'、'.join(new)}"
    return f"{label}人改成{new[0]}" if label in ("主持", "记录", "主讲") and len(new) == 1 else ""


def only_these(names: list[str]) -> str:
    return f"不对，只有{'、'.join(dict.fromkeys(names))}" if names else ""
