"""支委和党小组长, 第三、第五支部书记, 刘洋，张明，孙涛: a row of those who are to be told, read one by one [decision 80].

Each of them is a *circle*: the slots by which the handler finds its people. A notice has its first circle in its own
slots, and any others `BESIDE` it.
"""

import re
from collections.abc import Sequence

from bot.domain.people import COMMITTEE_OFFICES, OFFICE_NAMES, Office
from bot.domain.permissions import OVERSEEING, RECORDING
from bot.language.exactly.addressing import INSPECTORS, PASSED_ON, TO, all_named
from bot.language.exactly.those_meant import ON, WHO
from bot.language.intents import Slots, Values
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, NAME
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import BOTH, ONLY, POST

BESIDE, BUT = "beside", "but"
MEMBERS = "members"
"""To all of the branches that are named, and not to their secretaries alone."""
THE_SAME = "the same"
"""To those who got his last notice."""
OF_A_CIRCLE = (TO, "names", "group", ONLY, POST, BOTH, WHO, ON)

LONGEST, LONGEST_ROW = 12, 200
"""So many characters name a circle at most, and all of them."""

_POSTS = "组织委员|宣传委员|纪检委员|党务干部"
_WHO_OF_THEM = f"(?P<secretary>(?:支部)?书记(?!员))?(?:[和、跟及]?(?P<post>{_POSTS}))?们?"
_BRANCHES = phrase(
    f"(?P<which>[^：。，]{{1,60}}?支部(?:[、和跟与及 ]?第?[0-9{CHINESE}]{{1,3}}党?支部)*)"
    f"(?:的?(?P<members>(?:全体|所有)?(?:党员|同志|人)们?(?=[，： ]|$)|(?:全体|所有)(?:党员(?!大会)|同志)们?)|(?:的(?=书记|{_POSTS}))?{_WHO_OF_THEM})"
)
_ALL_BUT_THESE = phrase(f"[以之]外的(?:其[他余]|各|所有)?(?:党?支部的?)?{_WHO_OF_THEM}")
_EXCEPT = phrase("^除了?")
_A_POST = phrase(_WHO_OF_THEM)
_OF_EVERY_BRANCH = phrase(
    f"(?:这?[0-9]{{2,3}}个党?支部的?|(?=(?:书记|{_POSTS})们))(?=书记|{_POSTS}){_WHO_OF_THEM}"
)
_OF_ALL_BRANCHES = phrase(f"(?:各|所有)党?支部的?(?:(?:书记|{_POSTS})[、和跟及])+$")
_LEADERS = phrase("党?小?组长")
_EVERYBODY = phrase(
    "(?:[两三]个|各个?)党?小?组(?![长会织]|的?(?:组长|负责人))|其[他余]的?(?:党员|同志)|每名党员|本支部(?:的?(?:全体|所有)?(?:党员|同志)们?|(?=[，： ]))"
)
_ALL_SECRETARIES = phrase(
    "(?:所有|全部|每个|各位?)(?:党?支部)?书记们?|全部党?支部|党?支部们|[0-9]{2,3}个党?支部(?!的?[书组宣纪党])"
)
_THE_WHOLE_UNIT = phrase("全(?:院|机关|单位)的?(?:全体|所有)?党员(?:同志)?们?(?!大会)")
_INSPECTORS = phrase("(?:各位?|全体|所有)?检查员们?")
_AND = phrase("(?:同志)?们?(?:还有|以及|[、和跟与及])")
_PAUSE = phrase("(?:同志)?们?[， ]*")
_ENDS = phrase("(?:同志)?们?(?:[，： ]|$)")
_ENDS_SURELY = phrase("(?:[， ][^，。： ]{2,3}){0,12}(?:同志)?们?：|$")
_TELL_WHICH = (None, INSPECTORS)
"""第三支部李娜, 检查员赵明远: they only say which person it is."""
_ONLY_JOINS = phrase(f"(?:{BRANCH}|[、和跟与及， ]|还有)+")
_SO_MANY = phrase("[两三四五]个(?=党?支部)")


def row_at(words: str, said: Said) -> tuple[list[Values], int]:
    """The circles with which the words begin, and where the last one ends. `said` is the message that they are of.

    Who follows a mere pause belongs to it only in a list behind 通知, or before a colon: not in 告诉赵磊，孙涛住院了.
    """
    words = words[:LONGEST_ROW]
    circles, end = _in_one_breath(words, 0, said)
    while circles and (pause := _PAUSE.match(words, end)):
        more, until = _in_one_breath(words, pause.end(), said)
        is_a_list = "通知" in said.words[:LONGEST] and all(
            one.get(TO) == PASSED_ON for one in (*circles, *more)
        )
        if not more or not _ENDS.match(words, until) or not (is_a_list or _ENDS_SURELY.match(words, until)):
            break
        circles, end = [*circles, *more], until
    return joined_up(circles), end


def whole_row(words: str, said: Said) -> list[Values]:
    """Nothing where the words are anything more than a row. Of a notice to the branches, 组织委员 alone is that of each."""
    post = _A_POST.fullmatch(words) if words and may_oversee(said) else None
    circles, end = ([_post(post)], len(words)) if post else row_at(words, said)
    return circles if _PAUSE.fullmatch(words, end) else []


def may_oversee(said: Said) -> bool:
    return not said.speaker.roles.isdisjoint(OVERSEEING)


def _in_one_breath(words: str, at: int, said: Said) -> tuple[list[Values], int]:
    circles: list[Values] = []
    end = at
    while found := circle_at(words, at, said):
        which = (
            circle_at(words, found[1] + words.startswith("的", found[1]), said)
            if "names" not in found[0]
            else None
        )
        circle, end = which if which and "names" in which[0] and found[0].get(TO) in _TELL_WHICH else found
        circles.append(circle)
        if (joint := _AND.match(words, end)) is None:
            break
        at = joint.end()
    return circles, end


def circle_at(words: str, at: int, said: Said) -> tuple[Values, int] | None:
    """The one that begins there, and where it ends."""
    speaker = said.speaker
    if speaker.offices and (every := _EVERYBODY.match(words, at)):
        return {TO: "all"}, every.end()
    found = _of_the_organ(words, at, said) if speaker.roles else None
    if not found and may_oversee(said) and _OF_ALL_BRANCHES.search(words, 0, at):
        post = _A_POST.match(words, at)  # 各支部书记、组织委员、纪检委员: the last is not that of his own
        found = (_post(post), post.end()) if post and post["post"] else None
    if found and (may_oversee(said) or not found[0]):  # the secretaries of all are never his own alone
        return found
    several = all_named(said.part(words[at : at + LONGEST])) if speaker.offices else []
    if several and several[0].place.start == 0:
        to, end = several[0].to, at + several[0].place.end
        return (
            {TO: to, "group": _number(words[at:end]) or speaker.group} if to == "group" else {TO: to}
        ), end
    is_his_own = words.endswith(("我", "们", "咱", "书记和", "书记跟"), 0, at) or (
        words.startswith("组长", at) and speaker.offices.isdisjoint(COMMITTEE_OFFICES)
    )
    if speaker.offices & RECORDING and not is_his_own and (leaders := _LEADERS.match(words, at)):
        return {TO: "leaders"}, leaders.end()
    people = {one.words: one.person.name for one in said.values(NAME) if one.person is not None}
    people |= {name: name for name in people.values()}
    called = max((one for one in people if words.startswith(one, at)), key=len, default="")
    return ({TO: PASSED_ON, "names": [people[called]]}, at + len(called)) if called else None


def _of_the_organ(words: str, at: int, said: Said) -> tuple[Values, int] | None:
    if found := _INSPECTORS.match(words, at):
        return {TO: INSPECTORS}, found.end()
    if found := _THE_WHOLE_UNIT.match(words, at):
        return {TO: MEMBERS}, found.end()
    if found := _OF_EVERY_BRANCH.match(words, at):
        return _post(found), found.end()
    found = _BRANCHES.match(words, at)
    if (every := _ALL_SECRETARIES.match(words, at)) and not (
        found and found.end() >= every.end() and _branches(found["which"], said)
    ):
        return {}, every.end()
    others = _ALL_BUT_THESE.match(words, found.end()) if found else None
    named = _branches(_EXCEPT.sub("", found["which"]) if others else found["which"], said) if found else None
    if found is None or named is None:
        return None
    if others:
        rest = said.branches.all_but(named)
        return ({ONLY: rest, **_post(others)}, others.end()) if rest else None
    which: Values = {} if ALL in named else {ONLY: named}
    return {**which, **({TO: MEMBERS} if found["members"] else _post(found))}, found.end()


def _branches(words: str, said: Said) -> list[str] | None:
    """None where the words are more than their names."""
    marked = said.branches.mark(_SO_MANY.sub("", words), said.marks)
    if not _ONLY_JOINS.fullmatch(marked):
        return None
    named = map(said.marks.value, re.findall(BRANCH, marked))
    return list(dict.fromkeys(said.speaker.branch if one == OWN else one for one in named))


def _post(found: re.Match[str]) -> Values:
    post = next((one for one in Office if OFFICE_NAMES[one] == found["post"]), None)
    return {} if post is None else {POST: post.value, **({BOTH: True} if found["secretary"] else {})}


def _number(words: str) -> int | None:
    found = re.search("[一二三四五1-5]", words)
    return small(found[0]) if found else None


def joined_up(circles: Sequence[Slots]) -> list[Values]:
    """All who are named are one circle, and so are the like officers of several branches."""
    whole: list[Values] = []
    for circle in circles:
        each = "names" if circle.get(TO) == PASSED_ON else ONLY if ONLY in circle else ""
        alike = next(
            (one for one in whole if set(one) == set(circle) and {**one, each: 0} == {**circle, each: 0}),
            None,
        )
        if alike is None:
            whole.append(dict(circle))
        elif each:
            alike[each] = list(dict.fromkeys([*alike.get(each, ()), *circle[each]]))
    return whole


def circles_of(notice: Slots) -> list[Values]:
    return [{name: notice[name] for name in OF_A_CIRCLE if name in notice}, *notice.get(BESIDE, ())]


def to_these(notice: Slots, circles: Sequence[Slots], but: Sequence[str]) -> Values:
    """The same words for other people."""
    first, *others = circles
    words = {name: value for name, value in notice.items() if name not in (*OF_A_CIRCLE, BESIDE, BUT)}
    return {**words, **first, **({BESIDE: others} if others else {}), **({BUT: list(but)} if but else {})}


def named_in(circles: Sequence[Slots]) -> list[str]:
    """People and branches."""
    return [name for one in circles for name in (*one.get("names", ()), *one.get(ONLY, ()))]


def is_to_nobody_yet(notice: Slots) -> bool:
    """通知他们：…, until it is known who they are."""
    return circles_of(notice) == [{TO: PASSED_ON, "names": []}]
