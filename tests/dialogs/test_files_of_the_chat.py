"""What stands in the workbooks that an answer brings: the figures as they were told, and a problem's progress."""

import re
from io import BytesIO

import pytest
from python_calamine import CalamineWorkbook

from benchmarks.plainly import Court, in_a_court
from bot.chat import Reply
from bot.store import Work


def rows_of(reply: Reply) -> list[list[object]]:
    assert reply.document is not None, reply.text
    book = CalamineWorkbook.from_filelike(BytesIO(reply.document.data))
    sheet = book.get_sheet_by_index(0, load_merged_cells=False)
    return [list(row) for row in sheet.to_python()]


def told(reply: Reply, pattern: str) -> dict[str, list[float]]:
    lines = re.findall(f"^(第.+?党支部)：{pattern}", reply.text, re.MULTILINE)
    return {branch: [float(one) for one in numbers] for branch, *numbers in lines}


def test_a_sheet_has_the_figures_of_the_chat_and_a_ledger_the_last_progress() -> None:
    def run(work: Work) -> None:
        chat, roster = Court(work).chat, work.people.roster()

        def says(name: str, text: str) -> Reply:
            return chat.says(roster.named(name)[0], text)

        for question, pattern, scale in (
            ("各支部周五学习参学率从高到低排一下", r"([\d.]+)%", 100),
            ("各支部11月请假人次从多到少排", r"(\d+)人次", 1),
            ("各支部11月到会率比10月怎么样", r"([\d.]+)% → ([\d.]+)%", 100),
        ):
            in_the_chat = told(says("韦娜", question), pattern)
            _, *rows, in_all = rows_of(says("韦娜", "导成Excel"))
            assert in_all[1] == "合计"
            assert [row[1] for row in rows] == [one.name for one in roster.branches]
            assert len(in_the_chat) > len(rows) / 2
            for _, branch, *numbers in (row for row in rows if row[1] in in_the_chat):
                assert numbers == pytest.approx([one / scale for one in in_the_chat[str(branch)]])

        def how_far() -> object:
            head, *rows = rows_of(says("张华", "导出整改台账"))
            return next(row for row in rows if "学习笔记有3人未交" in str(row[1]))[head.index("整改情况")]

        says("李娜", "3号整改进展：已补交2人")
        says("李娜", "确认")
        assert how_far() == "12月17日进展：已补交2人"
        says("张华", "3号整改完成了，三人都已补交")
        assert how_far() == "三人都已补交"

    in_a_court(run)
