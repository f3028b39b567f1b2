"""Rows copied from a sheet: the head names the columns, every row below is a report of its own."""

import re

from bot.language.phrase import phrase

_LABELS = frozenset(
    [
        "日期",
        "时间",
        "活动",
        "类型",
        "会议",
        "会议类型",
        "活动类型",
        "名称",
        "会议名称",
        "活动名称",
        "内容",
        "主题",
        "议题",
        "地点",
        "应到",
        "实到",
        "应到人数",
        "实到人数",
        "应到人",
        "实到人",
        "请假",
        "请假人员",
        "请假人数",
        "请假人",
        "缺席",
        "缺席人员",
        "缺席人数",
        "缺勤",
        "未到",
        "备注",
        "主持",
        "主持人",
        "记录",
        "记录人",
        "主讲",
        "主讲人",
        "列席",
        "列席人数",
        "党小组",
        "小组",
        "组别",
        "支部",
        "党支部",
        "时长",
        "迟到",
        "序号",
        "原因",
        "请假原因",
        "缺席原因",
        "说明",
    ]
)
_SILENT = frozenset(
    {
        "日期",
        "活动",
        "类型",
        "会议",
        "名称",
        "会议名称",
        "活动名称",
        "备注",
        "支部",
        "党支部",
        "组别",
        "会议类型",
        "活动类型",
        "原因",
        "请假原因",
        "缺席原因",
        "说明",
    }
)
_NUMBERING = "序号"
_NOTHING = frozenset(["", "无", "-", "/", "—"])
"""Columns whose cells say by themselves what they are."""
_GAP = phrase(r"[\t|｜,，]| {2,}|　+")
_LABELLED_ROW = phrase(r"(?m)^[|｜]? *([\u4e00-\u9fff]{2,5}) *[\t|｜] *([^\t|｜\n]+?) *[|｜]?$")
"""地点｜第二审判庭: a sheet of two columns is a form."""
_ONE_BLANK = phrase(r"[ \t　|｜]+")


def as_sentences(text: str) -> str:
    """日期 活动 应到 实到 over 8月7日 学习日 10 9 becomes 8月7日，学习日，应到10，实到9. Other text stays as it is."""
    lines = [line for line in text.splitlines() if line.strip()]
    for number, line in enumerate(lines[:-1]):
        for gap in (_GAP, _ONE_BLANK):
            head = _cells(line, gap)
            if len(head) >= 3 and sum(label in _LABELS for label in head) == len(head):
                rows = [_sentence(head, _cells(row, gap)) for row in lines[number + 1 :]]
                return "\n".join([*lines[:number], *rows])
    return _LABELLED_ROW.sub(r"\1：\2", text)


def _cells(line: str, gap: re.Pattern[str]) -> list[str]:
    """An empty cell keeps its column where columns are parted by more than blanks."""
    cells = [cell.strip() for cell in gap.split(line.strip(" |｜"))]
    return cells if re.search(r"[\t|｜,，]", line) and gap is _GAP else [cell for cell in cells if cell]


def _sentence(head: list[str], cells: list[str]) -> str:
    pairs = zip(head, cells, strict=False)
    return "，".join(
        cell if label in _SILENT else f"{label}{cell}"
        for label, cell in pairs
        if label != _NUMBERING and cell not in _NOTHING
    )
