"""Grids in the sample court: what is said behind an open question, and the shortest way of a check-in."""

from dataclasses import replace
from datetime import timedelta
from itertools import product

import pytest

from benchmarks import corrected
from benchmarks.plainly import Court, in_a_court
from benchmarks.swallowed import SPEAKERS, swallowed
from bot.conversation import last_look, turn
from bot.domain.activity import EVENT_NAMES, Activity, Event
from bot.language.context.short_way import is_bare
from bot.store import Work

BARE = [
    "签到",
    *(
        frame.format(event)
        for frame in ("签到 {}", "{}签到", "我参加了今天的{}", "我参加了昨天的{}", "我参加了8天前的{}")
        for event in EVENT_NAMES.values()
    ),
]


def test_a_question_swallows_no_other_matter() -> None:
    def run(work: Work) -> None:
        court = Court(work)
        assert [one for name in SPEAKERS for one in swallowed(court, name, one_of=3)] == []

    in_a_court(run)


def test_two_corrections_in_one_message_do_what_they_do_one_by_one() -> None:
    def run(work: Work) -> None:
        court = Court(work)
        assert [one for card in corrected.CARDS for one in corrected.missed(court, card, one_of=40)] == []

    in_a_court(run)


def test_a_bare_check_in_is_answered_as_on_the_long_way(monkeypatch: pytest.MonkeyPatch) -> None:
    def run(work: Work) -> None:
        court = Court(work)
        work.at += timedelta(days=1, hours=4)

        def answers() -> list[list[str]]:
            return [court.answers(name, [one, one, "撤销"]) for name, one in product(("高翔", "张华"), BARE)]

        with monkeypatch.context() as without:
            without.delattr(last_look, "doubt")  # it is not even asked
            assert "签到成功" in court.answers("张明", ["签到 党课"])[0]
        short = answers()
        monkeypatch.setattr(turn, "straight_to_it", lambda *_: None)
        assert short == answers()

    assert all(map(is_bare, BARE))
    in_a_court(run)


def test_a_problem_with_a_code_may_be_called_by_its_words() -> None:
    def run(work: Work) -> None:
        (answer,) = Court(work).answers("雷震", ["三季度台账没有归档那条申请延期到12月30日，档案室在搬迁"])
        assert answer.startswith("编号2026-抽-04已于12月11日到期")

    in_a_court(run)


def test_meetings_that_were_looked_up_are_found_as_they_stand_now() -> None:
    def run(work: Work) -> None:
        Court(work)

        def places() -> list[str]:
            return [one.place for one in work.records.find("第三党支部", work.today, work.today)]

        assert places() == []
        added = work.records.add(Activity("第三党支部", Event.PARTY_LECTURE, work.today, place="三楼"))
        assert places() == ["三楼"]
        with work.savepoint(keep=False):
            work.records.change(replace(added, place="五楼"))
            assert places() == ["五楼"]
        assert places() == ["三楼"]
        work.records.void(added)
        assert places() == []

    in_a_court(run)


def test_who_bids_us_do_nothing_yet_gets_no_card() -> None:
    def run(work: Work) -> None:
        words = "司马俊同志口头反映旧电视机其实报修过。若情况属实，4号问题能否撤销？请先不要操作。"
        assert Court(work).answers("赵明远", [words]) == ["好的，没有办，还是原来那样。"]

    in_a_court(run)


def test_a_problem_that_was_imported_and_has_no_steps_may_be_called_by_other_words() -> None:
    def run(work: Work) -> None:
        (answer,) = Court(work).answers("赵明远", ["十一支部的电视机那条验收通过"])
        assert "已验收销号" not in answer
        assert "第十一党支部" in answer

    in_a_court(run)


def test_a_request_of_several_lines_is_answered() -> None:
    def run(work: Work) -> None:
        (answer,) = Court(work).answers("王芳", ["想了解两项：\n1.我的学时\n2.我的待办"])
        assert "要您办的事" in answer or "学时" in answer

    in_a_court(run)


def test_the_list_for_five_stars_tells_how_many_places_there_are() -> None:
    def run(work: Work) -> None:
        court = Court(work)
        (five,), (four,) = (court.answers("韦娜", [f"哪些支部能评{one}星"]) for one in "五四")
        assert "五星名额最多7个" in five
        assert "排在后面的是第二十一党支部、第二十四党支部" in five
        assert "名额" not in four

    in_a_court(run)


def test_who_looks_after_many_branches_is_told_of_which_he_hears() -> None:
    def run(work: Work) -> None:
        court = Court(work)
        (own,) = court.answers("赵明远", ["12月16日主题党日只到14人，缺的是谁，请假没有"])
        assert own.startswith("第六党支部12月16日")
        _, last = court.answers("韦娜", ["第三党支部几分", "请问最后一名的分都扣在哪些地方了？"])
        assert last.splitlines()[1].startswith("第十一党支部")

    in_a_court(run)


def test_the_books_of_a_published_year_stay_as_they_are(monkeypatch: pytest.MonkeyPatch) -> None:
    def run(work: Work) -> None:
        court, tries = Court(work), ("撤销8月14日的志愿服务", "8月14日的志愿服务漏了赵磊")
        assert all(one.startswith("【请确认】") for words in tries for one in court.answers("张华", [words]))
        monkeypatch.setattr(type(work.ratings), "published", lambda _self, year: year == 2026 or None)
        assert all("已经公布" in one for words in tries for one in court.answers("张华", [words]))

    in_a_court(run)
