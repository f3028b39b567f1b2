"""What stands in a sheet of figures, and in a part of the ledger of problems."""

from io import BytesIO

from python_calamine import CalamineWorkbook

from benchmarks.plainly import Court, in_a_court
from bot.store import Work

Rows = list[list[object]]
SHEETS = {
    "several": "各支部书记、党员人数、支委会次数、到会率做一张表",
    "dues": "导出各支部党费一览表",
    "overview": "导出各支部情况一览表",
    "open": "导出未销号问题台账",
    "all": "导出整改台账",
}
QUESTIONS = {"turnout": "今年到会率最低的支部", "problems": "全院整改情况"}


def _told() -> tuple[dict[str, Rows], dict[str, str]]:
    """The first sheet of each file, and the answers in the chat."""
    sheets: dict[str, Rows] = {}
    answers: dict[str, str] = {}

    def run(work: Work) -> None:
        court = Court(work)
        for name, words in (SHEETS | QUESTIONS).items():
            (reply,) = court.outcome("韦娜", [words]).answers
            answers[name] = reply.text
            if reply.document is not None:
                book = CalamineWorkbook.from_filelike(BytesIO(reply.document.data))
                sheets[name] = [
                    list(row) for row in book.get_sheet_by_index(0, load_merged_cells=False).to_python()
                ]

    in_a_court(run)
    return sheets, answers


def test_its_numbers_are_those_of_the_chat() -> None:
    sheets, answers = _told()
    head, *rows, last = sheets["several"]
    assert head == ["序号", "支部", "书记", "党员人数", "支委会次数", "到会率"]
    by_branch = {row[1]: row[2:] for row in rows}
    assert len(by_branch) == 24
    assert by_branch["第三党支部"][:2] == ["张华", 18]
    assert by_branch["第十四党支部"][2] == "—"  # it has no committee
    assert by_branch["第二十三党支部"][3] == 0.804
    assert "第二十三党支部：80.4%\n24个支部平均92.3%" in answers["turnout"]
    assert last == ["", "合计", "", 300, 258, 0.923]
    assert dict(zip(sheets["overview"][0], sheets["overview"][-1], strict=True)).items() >= {
        ("党员人数", 300),
        ("支委会次数", 258),
        ("目前未销号问题数", 11),
        ("综合分（最高可达）", "—"),
    }

    head, *rows, last = sheets["dues"]
    assert head[2:] == [*(f"{month}月" for month in range(1, 13)), "合计"]
    assert all(row[2:-1].count("√") == row[-1] for row in rows)
    assert [[row[at] for row in rows].count("√") for at in range(2, 14)] == last[2:-1]
    assert rows[2][13] == "未齐"
    assert rows[23][2] == "—"  # it was founded in April

    assert "未销号11项（逾期2项），已销号21项" in answers["problems"]
    assert (len(sheets["open"]), len(sheets["all"])) == (1 + 11, 1 + 11 + 21)
