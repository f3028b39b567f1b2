"""各支部到会率、党课次数做一张表: figures as the columns of one sheet [decision 244, 245]."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import ranking
from bot.affairs.figure_names import FigureName
from bot.affairs.figures import Counting, may_compare
from bot.chat import Reply
from bot.conversation.figure_asked import as_asked
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import period_of
from bot.domain import figures, permissions
from bot.domain.figures import Across
from bot.domain.measures.outcome import periods
from bot.domain.refusal import NotAllowed
from bot.language.figures.columns import OF_A_FORM, OVERVIEW, columns_in
from bot.language.figures.sheet import SHEET
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

_TITLES = {OVERVIEW: "情况一览表", OF_A_FORM["dues"]: "党费收齐情况表"}
_ARE_RATED = "得分已经评定，不在这张表上，请说“导出星级评定汇总表”。"


@routes.on(
    Intent.QUERY_MISSING,
    title="做统计表",
    reads=True,
    audience=Audience.BRANCH,
    about=SHEET,
    in_group="表格已私信您。",
)
def send_sheet(message: Message, work: Work) -> Reply:
    from bot.documents import figure_sheet  # brings xlsxwriter along, which a start can do without

    columns = columns_in(message.slots)
    wanted = [as_asked(message, one, work) for one in columns]
    wanted = [replace(one, read=wanted[0].read) for one in wanted]
    for one in wanted:
        _require_allowed(message, one)
    asked = max(wanted, key=lambda one: one.first)  # what is still open has no beginning
    shown = [one for one in wanted if not _is_rated(message, one)]
    headed = [figure_sheet.Headed(*one) for of in shown for one in _times(message, of, asked)]
    whose, names = FigureName(asked).whose or "各支部", _names(shown)
    title = _TITLES.get(columns) or f"{names if not shown[3:] else '有关数据'}统计表"
    with_names = "secretaries" in message.slots and asked.across is Across.BRANCH
    made = figure_sheet.make(whose, title, headed, asked, with_secretaries=with_names) if shown else None
    when = FigureName(replace(asked, figure=figures.Quantity.HELD)).when
    rated = [_ARE_RATED] * (shown != wanted)
    if made is None:
        return Reply("".join(rated) or f"{whose}{when}{names}：没有登记。")
    each = {Across.MONTH: "每月", Across.QUARTER: "每季度"}.get(message.slots.get("each", asked.across), "")
    lines = [
        f"{whose}{when}{each}{title}，请查收文件。",
        *[f"栏目：{'书记、' * with_names}{names}。"] * bool(shown[3:] or with_names),
    ]
    how = "各栏的算法在第二页。要加一栏或去掉一栏，直接说就行。" if shown[1:] else FigureName(asked).basis
    return Reply("\n".join([*lines, *rated, how]), document=made)


def _require_allowed(message: Message, of: Counting) -> None:
    by = message.sender
    if may_compare(by, of.figure):
        return
    if of.across is Across.BRANCH or list(of.branches) != [by.branch]:
        raise NotAllowed("机关党委")
    if not permissions.may_export(by, by.branch, message.today):
        raise NotAllowed("支部书记、副书记或机关党委")


def _is_rated(message: Message, of: Counting) -> bool:
    """Then the points stand as they were published, and are not counted again."""
    if of.figure not in figures.OF_POINTS:
        return False
    stars = ranking.side_by_side(of.work, message.house, of.by, of.first.year, message.today)
    return isinstance(stars, ranking.Awarded)


def _names(columns: Sequence[Counting]) -> str:
    return wording.listed(FigureName(one).as_a_column for one in columns)


def _times(message: Message, of: Counting, asked: Counting) -> Iterator[tuple[Counting, str]]:
    """The columns of one figure, each with what tells its time apart."""
    if of.figure in figures.OF_A_YEAR:
        year = replace(of, first=date(of.first.year, 1, 1), last=date(of.first.year, 12, 31))
        yield year, "全年" * (year != of)
    elif (before := period_of(message, "against")) and (
        earlier := replace(of, first=before[0], last=before[1])
    ).was_kept:
        yield from ((one, wording.stretch(one.first, one.last)) for one in (earlier, of))
    elif each := message.slots.get("each"):
        for one in periods(asked.first.year, each):
            if asked.first <= one.last and one.first <= min(asked.last, message.today):
                yield replace(of, first=one.first, last=one.last), one.name
        yield replace(of, first=asked.first, last=asked.last), "合计"
    else:
        yield of, "目前" * (of.first != asked.first)
