"""导成Excel; 各支部到会率、党课次数做个表; 再加一列: figures as a sheet, where no form of that name is meant [decision 244, 245]."""

from contextlib import suppress
from typing import NamedTuple

from bot.domain import figures
from bot.domain.activity import Event
from bot.domain.figures import Across, Quantity, Tallied
from bot.language.figures.columns import OF_A_FORM, OVERVIEW, Columns, by_place, columns_in, named_in
from bot.language.figures.parts import Parts, Unclear, parts_of
from bot.language.figures.question import FIGURES
from bot.language.figures.words import among_other_words
from bot.language.intents import Intent, Reading, Slots
from bot.language.marking.marks import DAY, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SHEET = "sheet"
LONGEST_CHANGE = 40
_DUES = OF_A_FORM["dues"]
_A_FILE = "(?i:excel|xlsx?|wps|sheet)|表格|电子[版表]|文件|附件|下载|[导倒][出成]|导(?:一?[下份个张]|表|给)|(?:^|重新|[帮给]我|请|麻烦)导(?![致入向师])"
_A_TABLE = "(?<![代发外列手])表(?![扬彰态现示决述达]|[上里]有|我看过|先不)|列表"
MAY_WANT_ONE = phrase(f"{_A_FILE}|{_A_TABLE}")
_IS_ASKED_FOR = phrase(
    f"{_A_FILE}|[个张份成出拉做制要]表(?![扬彰了])|(?:统计|一览|汇总|对[比照]|排[名行]|[人次]数|报)表"
)
_NOT_WANTED = phrase(
    "(?:不[用要是]|(?<![分区个])别(?![光的]))[^，。 ]*|[^，。 ]*(?:不用[导发]|我不看|我有了|我自己[做数]|我在填|表上有|崩了|白算)[^，。 ]*"
    "|(?<=支部)一行|一个支部[^，。 导]*"
)
_A_FORM = phrase(
    "哪些(?!支部|月)|一条条导|逐条|台账|名[册单]|考勤表|登记[表簿本]|明细|星|评分表|签到|记录|清单|完成情况表|换届|[导发]出?(?:检查)?通报|述职报告|学时表|八有"
)
_MAY_BE_A_FORM = phrase("登记|评分|材料|一页")
_IS_NO_WISH = phrase(
    "已经(?![销整改办])|[发导交报]过|发给[^，。]{2,4}了|通知|提醒|催(?![数材要]|得)|转告|[让叫][他各]|[交报]上来|没有?[报交](?!齐)|[怎咋]么?算"
)
_A_NUMBER = phrase("率|人均|多少|几[个次回场成]|[次人题个]数|数量|人次|时长|百分")
_ON_ONE_SHEET = phrase(
    "一[张个页](?:总|大|汇总|统计)?(?:表|(?i:sheet|excel)|的)|一览|总表|汇总|统计表|[汇合并][成到在并]|放在?一起|一眼看出"
)
_NOT_MANY = phrase("不[要用](?:分开|[0-9二十四]{2,3}[份本个])")
_OF_EACH = phrase(
    "(?:[各按分]|[每各]一?个|所有的?|全部|哪个|别的|[0-9二三四十]+个)(?:党?支部|家)|[0-9]{2}家|一家一行|竖着支部|全院"
)
_OF_EVERYTHING = phrase(
    "一览|概[览况]|总览|全[貌景]|盘点|(?:综合|总体|整体|基本|主要|全部)(?:情况|统计)|(?<!汇)总表|大表|(?:主要|关键|重要|核心|各项|所有)的?(?:工作)?(?:指标|数据)"
    "|数据汇总|方方面面|(?:重要|该有)的都|啥数?都有|全?能?看[清到]|你定"
)
_OF_ONE_THING = phrase("整改|问题|检查|八有|承诺|述职|干部")
_EACH_TIME = {
    Across.MONTH: phrase("[每各逐按分]一?个?月|哪几?个月|到几月|1[到至~-]12月"),
    Across.QUARTER: phrase("[每各逐按分]一?个?季度|[四4]个季度"),
}
_WHAT_IT_IS_FOR = phrase("[^，。 ]*(?:要用|会上要?发|着下去检查|开会的时候[^，。 ]*)")
_PUTS_IT_RIGHT = phrase("不对|[说打]错了|看不出")
_SAY_WHOSE = frozenset({"time", "named", Across.BRANCH, "of_all"})
_ADDS = phrase("[加添补漏续+]|[带放列算写][上进]|还[想要得缺差有]|也[要放带列给]")
_IS_MEANT = phrase("[换缩][成到为]|改|只[要统看算]|不[对是]|[说打]错|再来|也来|照这|同样|要.{2,4}的。?$")
_SPEAKS_OF_IT = phrase("[一两那这][列栏项]|这?[张个]表|[0-9]列")
_OF_DUES_AT_A_GLANCE = phrase("一[页张览]|总|月|齐|对照")
_A_COLUMN = phrase("[一两那这][列栏]")
_WAS_SENT = phrase("(?P<title>.+(?:统计表|情况一览表))，请查收文件。(?:\n栏目：(?P<columns>.+))?")
_THEIR_SECRETARIES = phrase(
    "(?:^|[、，和： 栏列]|(?<=支部)(?=书记、))(?:支部)?书记(?:姓名|名字)?(?:$|[、，和。 ])"
)
_IS_ANOTHER_MATTER = phrase(
    f"{NAME}|{DAY}|[：？吗哪谁]|补[登记录学]|我[要想得]?请|为什么|[怎咋]么|批|谢|[呢没]。?$"
)


class WantedSheet(NamedTuple):
    """`of`: whose rows, and of what time."""

    columns: Columns
    of: Parts


def wants_one(said: Said) -> bool:
    words = _NOT_WANTED.sub("", said.words)
    is_asked_for = MAY_WANT_ONE.search(words) or _ON_ONE_SHEET.search(words) or _NOT_MANY.search(said.words)
    return bool(is_asked_for) and not (_A_FORM.search(words) or _IS_NO_WISH.search(words))


def wants_a_file(said: Said) -> bool:
    """Not who only mentions a table: 表上有一栏要填."""
    return wants_one(said) and _IS_ASKED_FOR.search(_NOT_WANTED.sub("", said.words)) is not None


def speaks_of_a_column(said: Said) -> bool:
    """再加一列人均学时 is of a sheet, whatever has been said since."""
    return _A_COLUMN.search(said.words) is not None and _may_change_one(said)


def as_it_was_sent(shown: str) -> str:
    """Words that ask for the sheet of that answer; empty where it has none."""
    found = _WAS_SENT.match(shown)
    return f"导出{found['title']}，{found['columns'] or ''}" if found else ""


def may_go_on(said: Said) -> bool:
    return wants_one(said) or _may_change_one(said)


def by_itself(said: Said) -> Reading | None:
    """Of all branches, of whoever oversees them; of his own branch's months, of whoever leads it."""
    if not wants_one(said):
        return None
    with suppress(Unclear):
        of = _whose(said)
        columns = _its_columns(said, of) if said.speaker.roles or of.get("across") in _EACH_TIME else ()
        if columns and (columns[1:] or of.keys() & {"across", "each"} or columns == _DUES):
            return _as_a_reading(WantedSheet(columns, of))
    return None


def _its_columns(said: Said, of: Parts) -> Columns:
    """Of a message that stands by itself; none where a form, or an answer in the chat, may as well be meant."""
    named, is_of_each = _named(said), "branches" not in of and _OF_EACH.search(said.words)
    if named == _DUES:
        oversees = said.speaker.roles and "branches" not in of
        return named if oversees and _OF_DUES_AT_A_GLANCE.search(said.words) else ()
    if not MAY_WANT_ONE.search(said.words):
        return ()  # 汇总一下
    if not named:
        is_of_all = _OF_EVERYTHING.search(said.words) and not _OF_ONE_THING.search(said.words)
        return OVERVIEW if is_of_each and is_of_all else ()
    if not wants_a_file(said) and not (named[1:] and is_of_each):
        return ()
    if _are_figures(said, named):
        return named
    return _summing_up(named) if is_of_each and _is_to_be_summed_up(said) else ()


def going_on(said: Said, before: Reading, asked: Said) -> Reading | None:
    """From the sheet, the figure or the registers that were `asked` for; what is said now stands in place of its like."""
    with suppress(Unclear):
        is_a_sheet = before.slots.get("what") == SHEET
        if not (wants_one(said) or (is_a_sheet and _may_change_one(said))):
            return None
        old, named = _as_it_was(said, before, asked), _named(said)
        if not named and _OF_EVERYTHING.search(said.words) and (is_a_sheet or not old.columns):
            return by_itself(said)
        struck = (named_in(said).struck or by_place(said.words, old.columns)) if is_a_sheet else ()
        named = named or (_of_the_same_subject(said, old.columns) if is_a_sheet else ())
        adds = is_a_sheet and (_ADDS.search(said.words) or (struck and not named[1:]))
        columns = (*old.columns, *named) if adds else named or old.columns
        if named and not adds and not _are_figures(said, named):
            if not set(named) <= {*old.columns, *_summing_up(old.columns[:1])}:
                return None  # 把问题导出来 wants the problems
            columns = old.columns
        is_another = not adds and set(named) - set(old.columns)
        now, gone = _whose(said), {"each", "against"} if is_another else set()
        if "each" in now or now.get("across") in _EACH_TIME:
            gone.add("period")  # 每个月 is of the whole year
        kept = {name: one for name, one in old.of.items() if name not in gone}
        meant = WantedSheet(tuple(one for one in dict.fromkeys(columns) if one not in struck), kept | now)
        if old.columns and meant.columns and (meant != old or not is_a_sheet or by_itself(said)):
            return _as_a_reading(meant)
    return None


def as_a_question(sheet: Slots) -> Slots:
    """What a question that follows a sheet of one figure goes on from."""
    (figure, events, per_head), *more = columns_in(sheet)
    parts = {"figure": figure, "events": list(events), "per_head": per_head, "what": FIGURES}
    kept = {name: sheet[name] for name in ("across", "period", "against", "branches") if name in sheet}
    return {} if more or figure is Quantity.DUES else kept | {name: one for name, one in parts.items() if one}


def _may_change_one(said: Said) -> bool:
    """Behind a sheet, whatever names a column or a time and is nothing else."""
    if len(said.words) > LONGEST_CHANGE or _IS_NO_WISH.search(said.words) or _A_FORM.search(said.words):
        return False
    if _SPEAKS_OF_IT.search(said.words):
        return not said.asks or _ADDS.search(said.words) is not None
    is_told = _ADDS.search(said.words) or _IS_MEANT.search(said.words) or named_in(said).struck
    return bool(is_told) and not said.has(_IS_ANOTHER_MATTER)


def _of_the_same_subject(said: Said, columns: Columns) -> Columns:
    """还有时长, behind a sheet of volunteering."""
    is_of_services = any(one.figure in figures.OF_SERVICES for one in columns) and _ADDS.search(said.words)
    such = named_in(said.part(f"志愿服务次数，{said.text}")).wanted[1:] if is_of_services else ()
    return tuple(one for one in such if one.figure in figures.OF_SERVICES)


def _as_it_was(said: Said, before: Reading, asked: Said) -> WantedSheet:
    """No columns where there is nothing to go on from."""
    slots = before.slots
    of = {
        name: slots[name]
        for name in ("across", "period", "against", "branches", "each", "secretaries")
        if name in slots
    }
    if slots.get("what") == SHEET:
        return WantedSheet(columns_in(slots), of)
    if slots.get("what") == FIGURES:
        events = tuple(map(Event, slots.get("events", ())))
        return WantedSheet((Tallied(Quantity(slots["figure"]), events, "per_head" in slots),), of)
    if not said.speaker.roles:
        return WantedSheet((), {})
    if before.intent is Intent.EXPORT:
        is_to_be_one = "branch" not in slots and _is_to_be_summed_up(said)
        return WantedSheet(OF_A_FORM.get(slots.get("document", ""), ()) if is_to_be_one else (), of)
    columns = _named(asked)
    if _are_figures(asked, columns) and _OF_EACH.search(said.words):
        return WantedSheet(columns, {name: one for name, one in _whose(asked).items() if name != "branches"})
    if _are_figures(asked, columns) or (slots.get("what") == "totals" and _OF_EACH.search(said.words)):
        return WantedSheet(columns, _whose(asked))
    is_of_dues = columns == _DUES and "branches" not in _whose(asked)
    return WantedSheet(columns if is_of_dues else (), {})


def _is_to_be_summed_up(said: Said) -> bool:
    return any(one.search(said.words) for one in (_ON_ONE_SHEET, _NOT_MANY, _EACH_TIME[Across.MONTH]))


def _are_figures(said: Said, columns: Columns) -> bool:
    """Named in so many words; else he might want the records behind them."""
    if not columns or columns == _DUES:
        return False
    are_meetings = all(one.figure is Quantity.HELD for one in columns)
    if columns[1:] and not are_meetings:
        return True
    is_all_that_is_owed = columns[1:] and "三会一课" in said.words
    words = _meant(said).words
    return bool(_A_NUMBER.search(words)) and not (is_all_that_is_owed or _MAY_BE_A_FORM.search(words))


def _summing_up(columns: Columns) -> Columns:
    """Of a mere subject: 志愿服务情况汇总表."""
    of_a_form = (one for name, one in OF_A_FORM.items() if name != "ledger")
    return next((one for one in of_a_form if columns == one[:1]), ())


def _named(said: Said) -> Columns:
    """But for those that he strikes out."""
    struck = named_in(said).struck
    return tuple(one for one in named_in(_meant(said)).wanted if one not in struck)


def _meant(said: Said) -> Said:
    return said.part(_WHAT_IT_IS_FOR.sub("", _NOT_WANTED.sub("", said.text)))


def _whose(said: Said) -> Parts:
    """And of what time: the one that is said last, where he puts himself right. A day tells when it is needed.

    Raises:
        Unclear
    """
    meant = _meant(said)
    each = next((one for one, words in _EACH_TIME.items() if words.search(meant.words)), None)
    words = {kind: its for kind, its in among_other_words(meant).items() if kind in _SAY_WHOSE}
    if _PUTS_IT_RIGHT.search(said.words) and "time" in words:
        words["time"] = words["time"][-1:]
    found = parts_of(said, words)
    if _THEIR_SECRETARIES.search(said.words):
        found["secretaries"] = True
    times = [one for one in found.pop("times", ()) if one["from"] != one["to"]]
    if any(one != times[0] for one in times):
        raise Unclear
    if "branches" not in found and "across" not in found and each:
        return {"across": each} | ({"period": times[0]} if times else {})
    if "of_all" in words:
        found.setdefault("across", Across.BRANCH)
    if each:
        found |= {"each": each} if found.get("across") else {"across": each}
    return found | {"period": times[0]} if times else found


def _as_a_reading(wanted: WantedSheet) -> Reading | None:
    """Points alone have a form of their own; people are not listed side by side."""
    columns, of = wanted.columns, {"across": Across.BRANCH, **wanted.of}
    if columns == _DUES and of["across"] in (Across.BRANCH, Across.MONTH):
        of |= {"across": Across.BRANCH, "each": Across.MONTH}
    across = Across(of["across"])
    if across in (Across.PERSON, Across.NOTHING) or (
        across is Across.BRANCH and len(of.get("branches", "..")) == 1
    ):
        return None
    only = columns[0] if len(columns) == 1 else None
    if only and (
        only.figure in figures.OF_POINTS or (only.figure is Quantity.HELD and len(only.events) != 1)
    ):
        return None
    if any(one.figure not in figures.KEPT[across] for one in columns):
        return None
    listed = [[one.figure, list(one.events), one.per_head] for one in columns]
    return Reading(Intent.QUERY_MISSING, {**of, "columns": listed, "what": SHEET})
