"""志愿服务、结对共建登记: what a branch did for others; behind it the same as `import ledger` reads it."""

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.ledger.people import SERVICES
from bot.documents.listing import Cell, Column, Listing, carried, workbook
from bot.domain.ledger import SERVICE_NAMES, Service, ServiceKind
from bot.store.work import Work

COLUMNS = (
    Column("时间", 15.5), Column("活动", 34, left=True), Column("地点", 16), Column("参加人数/名单", 36, left=True), Column("时长", 8),
    Column("服务对象", 14), Column("照片编号", 12),
)  # fmt: skip


def make(work: Work, _house: House, wanted: WantedDocument) -> bytes:
    done = sorted(
        (one for one in work.ledger.of_branch(Service, wanted.branch) if one.on in wanted),
        key=lambda one: (one.on, one.id),
    )
    rows = [_row(one) for one in done if one.kind is not ServiceKind.MICRO_LECTURE]
    again = carried(SERVICES, map(_to_import, done), wanted)
    return workbook(Listing("志愿服务、结对共建登记", COLUMNS, rows, wanted), again)


def _row(one: Service) -> list[Cell]:
    what = f"{SERVICE_NAMES[one.kind]}：{one.topic}" if one.topic else SERVICE_NAMES[one.kind]
    people = f"{len(one.participants)}人：{wording.listed(one.participants)}" if one.participants else ""
    hours = f"{wording.number(one.hours)}小时" if one.hours is not None else ""
    return [one.on, what, "", people, hours, "群众" if one.for_public else "", ""]


def _to_import(one: Service) -> dict[str, Cell]:
    """A row of the sheet 志愿服务 [workbooks 4]."""
    return {
        "支部": one.branch, "日期": one.on, "类型": SERVICE_NAMES[one.kind], "参加人": wording.listed(one.participants),
        "小时": one.hours, "主题": one.topic, "服务群众": "是" if one.for_public else "",
    }  # fmt: skip
