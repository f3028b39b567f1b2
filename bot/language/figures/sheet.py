"""导成Excel; 各支部三季度到会率做个表: one figure as a sheet, where no form of that name is meant [decision 244]."""

from contextlib import suppress

from bot.domain import figures
from bot.domain.figures import Across, Quantity
from bot.language.figures.parts import Parts, Unclear, parts_of
from bot.language.figures.question import FIGURES
from bot.language.figures.words import Words, among_other_words
from bot.language.intents import Intent, Reading, Slots
from bot.language.marking.said import Said
from bot.language.phrase import phrase

AS_A_SHEET = "as_a_sheet"
_A_FILE = "(?i:excel|xlsx?|wps)|表格|电子[版表]|文件|附件|下载|[导倒][出成]|导(?:一?[下份个张]|表|给)"
_A_TABLE = "[个张份成出拉做制要有的]表(?![扬彰态现示决])|(?:统计|一览|汇总|对比|排[名行]|人数|报)表|^表"
MAY_WANT_ONE = phrase(f"{_A_FILE}|{_A_TABLE}")
_NOT_WANTED = phrase(
    "(?:不[用要是]|别(?!光))[^，。 ]*|[^，。 ]*(?:不用[导发]|我有了|我自己做|我在填表)[^，。 ]*|(?<=支部)一行|一个支部[^，。 ]*"
)
_A_FORM = phrase(
    "台账|名[册单]|考勤表|登记|明细|星|评分|签到|记录|清单|完成情况表|换届|党费|材料|[导发]出?(?:检查)?通报|述职报告|学时表|八有|一页"
)
_IS_NO_WISH = phrase(
    "已经|[发导交报]过|发给[^，。]{2,4}了|通知|提醒|催|转告|[让叫][他各]|[交报]上来|没有?[报交]"
)
_A_NUMBER = phrase("率|人均|多少|几[个次回]|[次人题个]数|数量|人次|时长|百分")
_WHAT_IT_IS_FOR = phrase("[^，。 ]*(?:要用|会上发|着下去检查|开会的时候[^，。 ]*)")
_OF_THE_FIGURE = frozenset({*Quantity, "event", "three_and_one", "per_head"})
_SAY_WHAT = _OF_THE_FIGURE | {"time", "heads", "named", Across.MONTH, Across.QUARTER, Across.BRANCH, "of_all"}
_ITS_PARTS = ("figure", "events", "per_head")
_KEPT = (*_ITS_PARTS, "across", "period", "against", "branches")
_HOW_MANY_MEMBERS, _LEAVE_TAKEN = phrase("党员人?数|多少党员"), phrase("请了[^，。]{2,5}假")


def wants_one(said: Said) -> bool:
    words = _NOT_WANTED.sub("", said.words)
    return MAY_WANT_ONE.search(words) is not None and not (_A_FORM.search(words) or _IS_NO_WISH.search(words))


def by_itself(said: Said) -> Reading | None:
    """Of all branches, of whoever oversees them."""
    slots = subject_of(said) if said.speaker.roles and wants_one(said) else {}
    return _as_a_reading(slots) if slots.get("across") else None


def going_on(said: Said, before: Slots) -> Reading | None:
    """Of the figure that was asked for `before`, with all its rows; what is said now stands in place of its like."""
    if not before or not wants_one(said):
        return None
    with suppress(Unclear):
        new = _parts(said, _words(said))
        gone = _ITS_PARTS if new.get("figure", before["figure"]) != before["figure"] else ()
        if gone and not _A_NUMBER.search(said.words):
            return None  # 把问题导出来 wants the problems
        kept = {name: before[name] for name in _KEPT if name in before and name not in gone}
        return _as_a_reading({"across": Across.BRANCH, **kept, **new})
    return None


def subject_of(said: Said) -> Slots:
    """The figure that some words name in so many words; nothing where they might want the records behind it."""
    with suppress(Unclear):
        slots = _parts(said, _words(said))
        return slots if "figure" in slots and _A_NUMBER.search(said.words) else {}
    return {}


def _words(said: Said) -> Words:
    meant = said.part(_WHAT_IT_IS_FOR.sub("", _NOT_WANTED.sub("", said.text)))
    return {kind: words for kind, words in among_other_words(meant).items() if kind in _SAY_WHAT}


def _parts(said: Said, words: Words) -> Parts:
    found = parts_of(said, words)
    times = found.pop("times", ())
    if any(one != times[0] for one in times):
        raise Unclear
    if "figure" not in found and ("events" in found or _HOW_MANY_MEMBERS.search(said.words)):
        found["figure"] = Quantity.HELD if "events" in found else Quantity.MEMBERS
    if found.get("figure") is Quantity.SERVICES and "小时" in said.words:
        found["figure"] = Quantity.SERVICE_HOURS
    if "figure" not in found and _LEAVE_TAKEN.search(said.words):
        found["figure"] = Quantity.LEAVE
    if "of_all" in words:
        found.setdefault("across", Across.BRANCH)
    return found | {"period": times[0]} if times else found


def _as_a_reading(slots: Slots) -> Reading | None:
    """Points and the meetings that are owed have forms of their own; people are not listed side by side."""
    figure, across = Quantity(slots["figure"]), Across(slots["across"])
    has_a_form = figure in figures.OF_POINTS or (
        figure is Quantity.HELD and len(slots.get("events", ())) != 1
    )
    is_one_branch = across is Across.BRANCH and len(slots.get("branches", "..")) == 1
    if has_a_form or is_one_branch or across in (Across.PERSON, Across.NOTHING):
        return None
    if figure not in figures.KEPT[across] or ("events" in slots and figure not in figures.OF_MEETINGS):
        return None
    per_head = slots.get("per_head") and figure in figures.KEPT[Across.PERSON] - figures.RATES - {
        Quantity.HOURS
    }
    told = {name: one for name, one in slots.items() if name != "per_head" or per_head}
    return Reading(Intent.QUERY_MISSING, {**told, "what": FIGURES, AS_A_SHEET: True})
