"""党员活动室“八有”检查表: the standard's list, ticked as far as it was looked at."""

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.listing import Column, Listing, workbook
from bot.domain.ledger import RoomItem
from bot.store.work import Work

COLUMNS = (
    Column("八项", 24), Column("有/无/不完善", 16), Column("说明", 50, left=True), Column("照片", 24), Column("检查人", 18),
)  # fmt: skip


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """What nobody has looked at stays empty, to be filled in on the spot."""
    kept = work.ledger.of_branch(RoomItem, wanted.branch)
    seen = {one.item: one.met for one in kept if one.year == wanted.year}
    words = {True: "有", False: "无", None: ""}
    rows = [[item.name, words[seen.get(item.id)], "", "", ""] for item in house.standard.room]
    title, when = "党员活动室“八有”检查表", wording.full_day(wanted.as_of)
    foot = ("检查人", "支部书记")
    return workbook(Listing("八有检查表", COLUMNS, rows, wanted, title=title, when=when, foot=foot, least=40))
