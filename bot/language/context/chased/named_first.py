"""刘洋、孙涛的心得还没交，让他们明天交: several are spoken of first, and then to be told [decision 266]."""

import re
from typing import NamedTuple

from bot.language.context.chased import order
from bot.language.context.chased.wish import SHORTEST, is_beside_the_matter, those_for_them
from bot.language.marking.marks import ITEM, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_SO_MANY = "[两二三四五几](?:个人?|位|人|名)|[俩仨]人?"
_THEM = f"(?>[他她](?:们(?:{_SO_MANY})?|[俩两二]人?)|(?:[这那]|以上|上述)(?:{_SO_MANY}|些人)|[两二三四](?:位|人|个人))(?:同志|书记|组长|本人|年轻人)?都?"
MAY_BE_THEM = phrase(_THEM)
_ONCE = "(?:一?声|一下|下(?![班午周个月])|一[遍次句]|催)?"
_PLEASE = (
    "(?:[请你您都也就再先那烦]|麻烦|辛苦|[帮替给代]我|帮个?忙|挨个儿?|分别|记得|私下|单独|顺便|发个?消息)*"
)
_ORDER = phrase(
    f"{_PLEASE}(?:(?:(?P<urges>催|督促|盯)|(?P<has>[让叫请喊]|要求|嘱咐|叮嘱|招呼|提醒)|告[诉知]|转告|通知到?|知会){_ONCE}{_THEM}{_ONCE}"
    f"|[跟和给同对向]{_THEM}(?:[说讲]+|[带捎]个?话|提个醒|打个?招呼|发个?(?:消息|信息|通知)){_ONCE})[吧哈啊]?"
)
_THEY = phrase(
    f"(?:^|(?<=[，。]))(?:我看|那个)?(?>(?:{NAME}(?:同志|啊)?(?:[、和跟与同及， ]|还有)?){{2,}})(?:他们|(?:{_SO_MANY})(?:同志|书记|组长)?)?，?(?=的|[还都]|尚未|一直|[没未]|[交写报留填]上?来?的)"
)
_IS_NOT_FOR_THEM = phrase("^(?:不[要用]|别)[^，]{0,2}(?:群|说是我|让别人)|^发完")
_ONLY_NAMES = phrase(f"(?:那个|{NAME}|[、和跟，。 ]|还有)*")
_LEADS_TO_IT = phrase("(?<=[，。 ])(?:快|赶紧|把这个?[^，。]{1,3})$")
_IS_NO_REQUEST = phrase("^(?:请|最[晚迟])|截止$")
_IS_ANOTHER_MATTER = phrase(
    f"催|提醒|通知|告诉|转告|请了?假|销假|补[学课]|签到(?![表簿])|没[来到](?![拿领取交得])|缺席|迟到|{ITEM}|不对，|说错|？"
)


class ToThem(NamedTuple):
    names: list[str]
    story: str
    words: str


def word_to_them(said: Said) -> ToThem | None:
    """None where somebody else may be meant, or it is of who was there."""
    said = order.spelt_out(said)
    found = _ORDER.search(said.text) if len(said.words) <= order.LONGEST and order.is_for_now(said) else None
    if found is None:
        return None
    story = said.part(_LEADS_TO_IT.sub("", said.text[: found.start()]))
    called = [
        {each.name for each in one.people} if one.person is None else {one.person.name}
        for one in story.values(NAME)
    ]
    names = list(dict.fromkeys(name for one in called for name in one if name != said.speaker.name))
    behind = order.clauses_without_orders(said.text[found.end() :])
    if (
        len(names) < 2
        or any(len(one) != 1 for one in called)
        or behind is None
        or story.has(_IS_ANOTHER_MATTER)
    ):
        return None
    is_dictated = bool(behind) and said.text.startswith(behind[0], found.end())
    wanted = [*behind[:is_dictated], *those_for_them(said, behind[is_dictated:])]
    wish = "，".join(one for one in wanted if one[1:] and not _IS_NOT_FOR_THEM.search(one))
    if (found["urges"] or (found["has"] and wish)) and not _IS_NO_REQUEST.search(wish):
        wish = f"请{wish or '抓紧'}"
    words = said.marks.plain("，".join(filter(None, [*_as_told_to_them(story), wish])))
    return ToThem(names, story.words, without_numbers(words)) if len(words) >= SHORTEST else None


def _as_told_to_them(story: Said) -> list[str]:
    """What follows their bare names is the matter, whatever it is."""
    if _ONLY_NAMES.fullmatch(story.text):
        return []
    each = [one.strip() for one in re.split("[，。；！]", _THEY.sub("您", story.text)) if one.strip()]
    return [
        one
        for before, one in zip(["", *each], each, strict=False)
        if re.search(f"{NAME}|^您", one)
        or re.fullmatch(NAME, before)
        or not is_beside_the_matter(story.part(one))
    ]


_OF_OUR_REMINDERS = {
    "pledge": phrase("(?<!廉政|保密)[承践]诺书?都?还?[没未][交登写]|[没未][交登写]记?[承践]诺"),
    "item": phrase("整改(?!报告|清单)|问题|[逾超]期"),
    "leaders": phrase("组会(?!的?记录本)"),
    "branches": phrase("会|党课|党日"),
    "hours": phrase("学时"),
    "volunteering": phrase("志愿"),
    "talk": phrase("谈[心话]"),
    "verifiers": phrase("验"),
    "inspectors": phrase("查"),
}
_ANSWER_FOR_IT = phrase("负责|交给|分给")


def is_of_our_reminder(story: str, what: str) -> bool:
    return what in _OF_OUR_REMINDERS and _OF_OUR_REMINDERS[what].search(story) is not None


def answer_for_it(story: str) -> bool:
    return _ANSWER_FOR_IT.search(story) is not None
