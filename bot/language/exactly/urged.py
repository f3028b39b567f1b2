"""谁还欠着补学，替我催催: who is asked for and urged in one breath is urged to do that."""

from collections.abc import Callable
from dataclasses import replace

from bot.domain.activity import Event
from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME
from bot.language.marking.mood import asks
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.nudging import ONLY

_URGED = frozenset({"make_up", "pledge", "dues", "talk", "hours", "volunteering"})
_OF_A_MEETING = frozenset({"event", "date", "everybody", "note"})
_AND_URGE = phrase(
    "(.{4,}?)[，。？ ]+((?:(?:还?没|不够|逾期)[^，。 ]{0,3}的|有的话|有)?(?:[就再你都]|帮我|替我|给我)*(?:催催?|提醒)(?:一?下)?(?:他们)?)[吧呗啊。]*"
)


def of_those_listed(text: str, read: Understanding, part: Callable[[str], Understanding]) -> Understanding:
    """As it was, unless a question who owes is followed by a reminder that names no matter."""
    both = _AND_URGE.fullmatch(text)
    if both is not None and (listed := part(both[1])).asked is None and len(listed.readings) == 1:
        owed = _owed(listed.readings[0])
        if owed is not None and asks(both[1]):
            parts = (PartSaid(both[1], listed), PartSaid(both[2], Understanding((owed,))))
            return Understanding((*listed.readings, owed), None, parts)
    if len(read.readings) != 2:
        return read
    question, urged = read.readings
    of_nothing = urged.intent is Intent.NOTIFY and urged.slots.get("what") == "event"
    owed = _owed(question) if of_nothing and _OF_A_MEETING.isdisjoint(urged.slots) else None
    if owed is None:
        return read
    of_that = Reading(Intent.NOTIFY, {**urged.slots, **owed.slots})
    parts_now = tuple(
        PartSaid(one.text, Understanding((of_that,))) if one.understanding.readings == (urged,) else one
        for one in read.parts
    )
    return replace(read, readings=(question, of_that), parts=parts_now)


def _owed(question: Reading) -> Reading | None:
    """The reminder of what it asks about."""
    slots = question.slots
    if question.intent is Intent.QUERY_ITEMS and (slots.get("state"), slots.get("branch")) == (
        "overdue",
        ALL,
    ):
        return reading(Intent.NOTIFY, what="item", overdue=True)
    if question.intent is not Intent.QUERY_MISSING or not {"name", "names"}.isdisjoint(slots):
        return None
    if "duty" in slots:
        return reading(Intent.NOTIFY, what=slots["duty"]) if slots["duty"] in _URGED else None
    if slots.get("branch") == ALL:
        return reading(Intent.NOTIFY, what="branches", event=slots.get("event"), within=slots.get("period"))
    of_groups = slots.get("event") == Event.GROUP_MEETING
    return reading(Intent.NOTIFY, what="leaders", group=slots.get("group")) if of_groups else None


_HIS_LEAVE_HURRIED = phrase(
    "^[^催]*我[^，。？ 们]{0,6}假[^催]*[没未不]批[^催不别]*催[催一下他她呗吧啊。 ]*$|(?<![不别没用])催[^，。]{0,6}批我的假[啊吧。]*$"
)


_THEIR_SECRETARIES = phrase("整改[^。？]*[，。 ]催(?:催|一下)?[他她]们")
_WHAT_WAS_SAID_TO_HIM = phrase("[谈聊][^，。]{0,4}[，。 ]我?(?:还|也|并)?提醒了?[他她](?!一?下)")
"""和孙涛谈心，提醒他向刘洋学习: he was, in that talk."""
_ONLY_AT_ITS_END = phrase(
    f"(?:{BRANCH}[、和跟]?)+[^催？{BRANCH[1:-1]}]{{2,40}}?(?:的[也都]?|[，。 ](?:[你就再也都]|麻烦|[帮替给]我)*)(?:催催?|提醒)(?:一?下)?(?:[他她]们)?(?:书记)?[吧呗啊。]*"
)
_OF_PROBLEMS = phrase("整改|问题|那[条个项]|签收|[逾超到]期")
_NOT_OF_THEM = phrase("除了|不用|[别不]催|已经|[交改完好]了|党费|申报|述职|验|通过|退|打回|销|个问题")


_TO_MAKE_IT_UP = phrase(
    f"(?:请|麻烦|帮我)*(?:提醒|催)(?:.?下)?(?:{NAME}[、和跟]?)+，?(?:让[他她]们?)?(?:(?P<by>{DAY})[之以]?前)?把(?:{DAY}的?)?{EVENT}给?补[了上掉完]+。?"
)
"""The second half is no make-up of his own, nor of theirs."""


_TO_SIGN = phrase("(?<![不别])(?<!不用)催(?![过了我])[^。]{0,14}签收[吧啊。]*$")
"""孟庆山那边催他签收: it is not the speaker who signs."""


def _is_a_deed(one: Reading) -> bool:
    return one.intent in WRITES and one.intent is not Intent.NOTIFY


def urged_there(text: str, whole: Callable[[str], Said]) -> Understanding | None:
    """九支部那条明天到期，还没动静，催一下: those that are named, and not all that owe something."""
    if (
        ("催" not in text and "提醒" not in text)
        or not _OF_PROBLEMS.search(text)
        or _NOT_OF_THEM.search(text)
    ):
        return None
    said = whole(text)
    named = branches_named(said) if said.speaker.roles and not said.asks and not said.known() else []
    if not named or not _ONLY_AT_ITS_END.fullmatch(said.text):
        return None
    where = {"branch": named[0]} if len(named) == 1 else {"branch": ALL, ONLY: named}
    return Understanding(
        (reading(Intent.NOTIFY, what="item", **where, overdue=said.says(Cue.OVERDUE) or None),)
    )


def urged_at_last(said: Said, understanding: Understanding) -> Understanding | None:
    """我的假还没批，催一下: what goes before only says why."""
    if _HIS_LEAVE_HURRIED.search(said.words) and not any(map(_is_a_deed, understanding.readings)):
        return Understanding((reading(Intent.NOTIFY, what="leave"),))
    if (owed := _TO_MAKE_IT_UP.fullmatch(said.text)) and len(understanding.readings) > 1:
        until = said.part(owed["by"]).glance(Tense.FUTURE) if owed["by"] else None
        names = [one.name for one in said.known()]
        return (
            Understanding((reading(Intent.NOTIFY, what="make_up", names=names, until=until),))
            if names
            else None
        )
    if (
        said.speaker.roles
        and said.has(_TO_SIGN)
        and any(one.intent is Intent.ACKNOWLEDGE_ITEM for one in understanding.readings)
    ):
        theirs = dict.fromkeys([*branches_named(said), *(one.branch for one in said.known())])
        each = tuple(reading(Intent.NOTIFY, what="item", branch=one) for one in theirs)
        return Understanding(each) if each else None
    told = [one.intent for one in understanding.readings] == [Intent.LOG_TALK, Intent.NOTIFY]
    if told and _WHAT_WAS_SAID_TO_HIM.search(said.words):
        return replace(understanding, readings=understanding.readings[:1])
    if said.speaker.roles and said.has(_THEIR_SECRETARIES) and (named := branches_named(said)):
        until = next((one.slots["until"] for one in understanding.readings if "until" in one.slots), None)
        return Understanding(
            tuple(reading(Intent.NOTIFY, what="item", branch=one, until=until) for one in named)
        )
    return None
