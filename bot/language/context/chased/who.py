"""学时不够的同志, 四季度党课还没上的支部: people or branches, called by what they owe."""

from typing import NamedTuple

from bot.domain.activity import Event
from bot.language.intents import Slots
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_LACKS = "[没未欠差缺]|不[够足满]|不达标|[逾超过]了?期限?|[空挂拖]着|挂零|落下"
_OF_MEMBERS = {
    "make_up": "补[学课]?",
    "pledge": "[承践评]诺(?:书|情况|事项)?|先锋创绩",
    "hours": "学时|学习时[长间]",
    "volunteering": "志愿(?:服务|活动)?",
    "talk": "谈心谈话|谈过?[心话]",
}
_OF_BRANCHES = {
    "dues": "党费",
    "application": "申报|自评",
    "review": "述职(?:报告|测评|评议)?",
    "item": "整改|问题|销号|[逾超]期|过了期限",
}
_HOW_IT_STANDS = (
    "学习|时长|时间|次数|小时|数|课|星级|任务|材料|至今|到现在|目前|现在|迟迟|一直|[上那这]一?[次回]|抽查|检查|存在|一[次回]|[还尚仍都也有把份年度得多着过够满完好]"
    "|[交写填报做搞开上办改修录记收缴登弄补整凑去结][完好齐上够满到来结]?|完成|参加|登记|开展|召开|组织|提交|达标|到位|入账|反馈|落实|兑现|报送|安排|系统"
)
_SO_MANY = "(?:[那这]?[几些两三四五六七八九十0-9]+[个位名家]|[那这][些俩仨]|那个?(?=组长|支部))?"
_THEY = "(?:同志|人员?|党员|党?支部(?:的?书记)?|(?:党?小)?组长|单位|家伙)们?"
_A_GROUP = "(?:第?[一二三四五六1-6]|我们|咱们?|本)党?小?组[里的]?"
_DUTIES = "|".join((*_OF_MEMBERS.values(), *_OF_BRANCHES.values(), EVENT))
_A_WORD = f"(?>{_DUTIES}|缺口|{_LACKS}|(?:{DAY}|{PERIOD})的?|{_HOW_IT_STANDS})"
_CALLED = phrase(
    f"(?:所有|凡是|那些|{_A_GROUP})?(?P<owed>(?:{_A_WORD}){{1,9}})(?:的{_SO_MANY}(?:{_THEY})?|{_SO_MANY}{_THEY})(?!话|时候)"
)
_IS_LACKING = phrase(_LACKS)
_IS_OVERDUE = phrase("[逾超过]了?期")
_IS_OF_SOME = phrase("[已其]经?[^，。]{0,2}$|[组部庭室]的?$|党员里?$")


class CalledOwing(NamedTuple):
    """Where they are called so in the marked text, and the slots of the reminder that is for them."""

    begins: int
    ends: int
    reminder: Slots


def those_who_owe(said: Said) -> list[CalledOwing]:
    """What 没交的 have not handed in, the rest of the message may tell."""
    found = (
        (one, _reminder(said.part(one["owed"]), said))
        for one in _CALLED.finditer(said.text)
        if _IS_LACKING.search(one["owed"]) and not _IS_OF_SOME.search(said.text[: one.start()])
    )
    return [CalledOwing(one.start(), one.end(), reminder) for one, reminder in found if reminder]


_DUTY = {what: phrase(words) for what, words in (_OF_MEMBERS | _OF_BRANCHES).items()}


def _reminder(owed: Said, whole: Said) -> Slots:
    is_of_all = bool(whole.speaker.roles and not whole.speaker.offices)
    event, days = owed.event_code(), owed.aside().span(Tense.PAST)
    within = {"within": days} if days else {}
    named = _duties(owed) or ([] if event else _duties(whole))
    named = [one for one in named if one != "make_up" or len(named) == 1 or "补学" in owed.words]
    if named[1:] == ["item"] and not _DUTY["item"].search(_IS_OVERDUE.sub("", owed.words)):
        return {}  # 补学逾期的 can do nothing about it
    if event and named in ([], ["item"]):
        if is_of_all:
            return {"what": "branches", "event": event, **within}
        return {"what": "leaders"} if event == Event.GROUP_MEETING else {}
    if len(named) != 1 or (event and (event, named) != (Event.FRIDAY_STUDY, ["make_up"])):
        return {}
    (what,) = named
    if what in _OF_MEMBERS:
        return {} if is_of_all else {"what": what, **(within if what == "make_up" else {})}
    overdue = {"overdue": True} if what == "item" and _IS_OVERDUE.search(owed.words) else {}
    return {"what": what, "branch": ALL, **overdue, **(within if what == "dues" else {})} if is_of_all else {}


def _duties(said: Said) -> list[str]:
    return [what for what, words in _DUTY.items() if words.search(said.words)]
