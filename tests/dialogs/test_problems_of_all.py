"""What the organ is told of the problems of the sample court, which are more than one answer holds."""

from benchmarks.plainly import Court, in_a_court
from bot.store import Work


def test_what_is_overdue_is_listed_and_a_branch_in_hand_stays_in_hand() -> None:
    def run(work: Work) -> None:
        court = Court(work)
        (of_all,) = court.answers("韦娜", ["年底了，各支部整改情况给我汇总一下"])
        assert "（逾期2项）" in of_all
        assert "另有" in of_all
        assert of_all.count("已逾期") == 2

        *_, of_it = court.answers("赵明远", ["第十三党支部整改情况", "这个支部逾期几项"])
        assert of_it.startswith("第十三党支部整改")
        *_, which = court.answers("赵明远", ["第三党支部整改情况", "截至今日，逾期未整改的问题有哪几项？"])
        assert which.startswith("各支部整改")

    in_a_court(run)
