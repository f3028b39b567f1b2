"""The whole questions that a short one can stand for, the most exact first; and whether an answer is of their subject."""

import re
from collections.abc import Iterator

from bot.domain.activity import EVENT_NAMES
from bot.language.context.how_it_went import its_head
from bot.language.context.subject import parts
from bot.language.context.subject.parts import ALL_BRANCHES, HIMSELF, OUR_BRANCH, AskedOf, its_point, named_in
from bot.language.context.subject.topics import ATTENDANCE, BY_NAME, DUTIES, MEETINGS, OF_A_SESSION, PROBLEMS
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SOON = 20
"""A bare day that is further ahead is the one that has been."""
_WHO_LACKS = phrase("没(?!有?$)|[欠漏剩缺差空拖]|少[了哪]|不够|[够齐]|达标|每个?月")
_WHICH_BRANCH = phrase("哪[几些一]?家|[几谁]家")
_A_DAY, _A_BRANCH = phrase("([0-9]+)月([0-9]+)日"), phrase("第[^，：]{1,3}党支部|本支部")


_HOW_THEY_STAND = phrase("待验收|[逾超]期|[未没已]销号")
_WHO_PLAYED_A_PART = phrase("记录|主持")


def whole_questions(of: AskedOf, before: Said, said: Said, *, is_the_same: bool) -> list[str]:
    """A name cannot take the place of 谁 or 多少人."""
    was = named_in(before)
    again = [_once_more(before, said)] if is_the_same and bool(was.who) == bool(of.who) else []
    exact, general = _with_its_point(of, before, said), list(in_general(of, said))
    if of.topic == PROBLEMS.name and of == was and not _WHO_LACKS.search(said.words):
        general.insert(0, before.words)
    tells_all = (of.topic == DUTIES.name and "哪些支部" not in exact) or (
        of.event and _WHO_PLAYED_A_PART.search(said.words)
    )
    if of.topic == ATTENDANCE.name and of.who == HIMSELF and "有我" in said.words and "签" not in said.words:
        again.append(f"{of.when}{of.event}我要参加吗" * _is_to_come(before))
    return list(
        filter(None, dict.fromkeys([*again, *general, exact] if tells_all else [*again, exact, *general]))
    )


def _is_to_come(asked: Said) -> bool:
    day = asked.glance(Tense.FUTURE)
    return "下次" in asked.words or (day is not None and 0 < (day - asked.today).days <= SOON)


def _once_more(before: Said, said: Said) -> str:
    """The question before, with the parts that are named now in the place of its own."""
    now, text = named_in(said), before.text
    for place, words in ((parts.MEETING, now.event), (parts.WHEN, now.when), (parts.WHOSE, now.whose)):
        last = list(place.finditer(text))[-1:] if words else []
        text = f"{text[: last[0].start()]}{words}{text[last[0].end() :]}" if last else words + text
    return before.marks.plain(text)


def _with_its_point(of: AskedOf, before: Said, said: Said) -> str:
    """九支部12月16日主题党日到了几个人"""
    point = _WHICH_BRANCH.sub("哪些支部", its_point(said)).replace("垫底", "最低")
    if of.item:
        return f"{of.item}号问题{re.sub('^(?:[第头下].|最后.?)[个条项]?', '', point)}"
    is_named = named_in(said, of_a_session=bool(of.event)).topic == of.topic or of.topic == MEETINGS.name
    whose = "" if "支部" in point else of.whose
    stand = _HOW_THEY_STAND.search(before.words) if of.topic == PROBLEMS.name else None
    topic = f"{stand[0]}的问题" if stand else of.topic
    return f"{whose}{of.when}{of.event}{topic * (not is_named)}{point}"


def in_general(of: AskedOf, said: Said) -> Iterator[str]:
    """Those that show all that is on record of it."""
    topic, lacks = BY_NAME[of.topic], _WHO_LACKS.search(its_point(said))
    if of.item:
        questions = ["{item}号问题怎么样了"]
    elif of.event and topic in (ATTENDANCE, MEETINGS):
        questions = _of_a_meeting(of, its_point(said))
    else:
        questions = [topic.of_one] if of.who else [topic.lacks * bool(lacks), topic.of_many]
    when = "" if of.when.endswith(("次", "回")) and not of.event else of.when
    return (one.format(whose=of.whose, when=when, event=of.event, item=of.item) for one in questions if one)


def _of_a_meeting(of: AskedOf, point: str) -> list[str]:
    """It may have been, or be to come."""
    if of.topic == ATTENDANCE.name:
        points = ["参加了吗" if of.who else "谁没来"]
    else:
        points = (
            [*["的内容是什么"] * ("题" in point), "是谁记录的", "几点在哪"]
            if parts.is_a_day(of.when)
            else ["开了几次"]
        )
    return ["{whose}{when}{event}" + one for one in points]


def is_of_its_topic(of: AskedOf, shown: str) -> bool:
    head = its_head(shown)
    if of.item:
        return re.search(f"(?<![0-9]){of.item}号", head.partition("\n")[0]) is not None
    if of.event and ("尚未登记：" in head or "还没有安排" in head):
        return True
    return BY_NAME[of.topic].shown.search(shown if "各支部合计" in head else head) is not None


def is_of(of: AskedOf, session: Said, shown: str, *, was_asked: bool) -> bool:
    """`session`: its time and meeting, marked. Where it `was_asked` in full, an answer need not repeat whose it is."""
    if of.item or not is_of_its_topic(of, shown):
        return is_of_its_topic(of, shown)
    return _is_theirs(of, session, shown, was_asked=was_asked) and _is_then(
        of, session, shown, was_asked=was_asked
    )


def _is_theirs(of: AskedOf, session: Said, shown: str, *, was_asked: bool) -> bool:
    head, by = its_head(shown), session.speaker
    if of.who in (HIMSELF, by.name):
        return was_asked or "您" in shown or by.name in head
    if "您的记录" in head:
        return False
    if of.who:
        return of.who in head or (was_asked and of.topic == "党费")
    if of.where == ALL_BRANCHES:
        is_of_one = len(set(_A_BRANCH.findall(shown))) == 1 and (_A_BRANCH.match(head) or "排第" in head)
        return not is_of_one and re.search("(?:各|全部|个|的)支部|查出|延期|各自", shown) is not None
    if of.where in ("", OUR_BRANCH, by.branch) or of.where in head:
        return True
    return was_asked and (of.where.endswith("组") or not _A_BRANCH.search(head))


def _is_then(of: AskedOf, session: Said, shown: str, *, was_asked: bool) -> bool:
    """The first day that it names lies in that time, and it is of no other meeting."""
    if of.topic not in (*OF_A_SESSION, "党费"):
        return True
    head, event = its_head(shown), session.event()
    named = {one for one, name in EVENT_NAMES.items() if name in head}
    if event is not None and event.event not in (None, *named) and (named or not was_asked):
        return False
    spans = [one for tense in (Tense.PAST, Tense.FUTURE) if (one := session.aside().span(tense))]
    days = [
        f"{int(month):02}-{int(day):02}"
        for month, day in _A_DAY.findall(re.sub("截至.*", "", head.partition("\n")[0]))
    ]
    if not spans or not days:
        return was_asked or not spans or of.when.endswith("年") or of.when in head
    return any(
        span["from"] <= f"{span[end][:4]}-{days[0]}" <= span["to"] for span in spans for end in ("from", "to")
    )
