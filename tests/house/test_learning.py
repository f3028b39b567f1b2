"""The unit teaches its bot: what was not understood is kept without names, gets its meaning, and is understood."""

import json
from collections.abc import Iterator
from dataclasses import replace
from datetime import date, datetime
from itertools import islice
from pathlib import Path

import pytest
from typer.testing import CliRunner, Result

from bot.__main__ import build
from bot.affairs.house import House
from bot.affairs.learning import Example, tried, use
from bot.chat import Address, Incoming
from bot.conversation.dispatch import Dispatcher
from bot.conversation.turn import Dialogue
from bot.documents.misses import read_answers, write_misses
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE, wall_clock
from bot.language.intents import Intent
from bot.standards import shipped_standard
from bot.store import Store
from bot.store.sayings import KeptSaying
from bot.store.schema import upgrade
from handlers import all_routes
from learning import house as sentences
from learning.shipped import examples
from tests import make
from tests.conftest import StandingClock
from tests.documents.sheets import written

HOUSE = House(shipped_standard(), load_calendar(), "机关党委")
FRIDAY = datetime(2026, 11, 27, 15, 0, tzinfo=ZONE)
NOT_UNDERSTOOD = "没有听懂"


class Phone:
    """One member's, on a process of its own."""

    def __init__(self, store: Store, house: House = HOUSE) -> None:
        self._dispatcher = Dispatcher(store, Dialogue(all_routes(), house), lambda: None)
        self._said = 0

    async def says(self, text: str, account: str = "m7") -> str:
        self._said += 1
        incoming = Incoming(f"{id(self)}-{self._said}", Address("wecom", account), FRIDAY, text)
        reply = await self._dispatcher.answer(incoming, 9.0, lambda _reply: True)
        await self._dispatcher.finish()
        return reply.text if reply is not None else ""


def teach(store: Store, meant: dict[int, str], shipped: list[Example] | None = None) -> int:
    """Returns how many shipped examples would be read worse; then nothing is used."""
    store.run_now(lambda work: work.sayings.tell(meant))
    kept, roster = store.read_now(lambda work: (work.sayings.all(), work.people.roster()))
    trial = tried(HOUSE, roster, kept, shipped or [])
    assert all(understood for _, understood in trial.lessons)
    if not trial.worse:
        store.run_now(lambda work: use(work, trial))
    return len(trial.worse)


async def test_what_was_taught_is_understood_by_every_process_at_once(
    store: Store, url: str, clock: StandingClock
) -> None:
    here, other = Phone(store), Store.open(url, clock)
    there = Phone(other)
    assert (await here.says("芝麻开门了")).startswith(NOT_UNDERSTOOD)
    assert (await there.says("芝麻开门了。", "m8")).startswith(NOT_UNDERSTOOD)

    (miss,) = store.read_now(lambda work: work.sayings.all())
    assert (miss.text, miss.speaker, miss.times, miss.meant) == ("芝麻开门了", "member", 2, "")
    teach(store, {miss.id: "check_in"})

    assert await there.says("芝麻开门了") == "党员7同志，15:00签到成功：周五学习。"
    assert await here.says("芝麻开门啦", "m8") == "需要签到吗？需要请回复“确认”。"  # only much like it
    other.close()


async def test_it_holds_for_other_people_and_days(store: Store) -> None:
    phone = Phone(store)
    await phone.says("周五那个我就不凑热闹了", "m8")
    await phone.says("都不是", "m8")
    (miss,) = store.read_now(lambda work: work.sayings.all())
    teach(store, {miss.id: "leave"})

    assert "请假" in await phone.says("12月4号那个我就不凑热闹了", "m9")


async def test_what_was_taken_for_a_remark_can_be_taught(store: Store) -> None:
    phone = Phone(store)
    assert (await phone.says("今天的预备党员大会真热闹")).startswith("知道了，这句话没有登记")
    assert len(store.read_now(lambda work: work.sayings.all())) == 1


async def test_a_unit_may_do_without(store: Store) -> None:
    await Phone(store, replace(HOUSE, keeps_misses=False)).says("芝麻开门了")
    assert store.read_now(lambda work: work.sayings.all()) == []


async def test_what_nobody_explained_is_forgotten(store: Store) -> None:
    phone = Phone(store)
    await phone.says("芝麻开门了")
    await phone.says("帮我瞧瞧榜单")
    await phone.says("都不是")
    ranking, here = store.read_now(lambda work: work.sayings.all())
    teach(store, {here.id: "check_in"})

    assert store.run_now(lambda work: work.sayings.forget(FRIDAY.date())) == 0
    assert store.run_now(lambda work: work.sayings.forget(date(2026, 12, 28))) == 1
    assert [one.text for one in store.read_now(lambda work: work.sayings.all())] == [here.text]
    assert ranking.text == "帮我瞧瞧榜单"


async def test_nothing_is_used_that_makes_shipped_examples_worse(store: Store) -> None:
    store.run_now(lambda work: work.sayings.keep("今天的党课我参加了", "member"))
    (kept,) = store.read_now(lambda work: work.sayings.all())
    people = sentences.roster()
    shipped = Example(people, people.people[0], FRIDAY, "昨天的党课我参加了", Intent.CHECK_IN)

    assert teach(store, {kept.id: "leave"}, [shipped]) == 1
    assert "请假" not in await Phone(store).says("今天的党课我参加了")


# ---------------------------------------------------------------------- at the desk


OF_THE_HOUSE = 8_000
"""The first so many shipped examples have one that the lesson spoils."""


class Desk:
    def __init__(self, folder: Path) -> None:
        self._url, self._config = f"sqlite:///{folder / 'x.db'}", folder / "config.toml"
        upgrade(self._url)
        self._config.write_text(f'[database]\nurl = "{self._url}"\n', encoding="utf-8")
        self.store = Store.open(self._url, wall_clock)
        self.store.run_now(lambda work: work.people.save(make.roster()))

    def learn(self, *words: str) -> Result:
        return CliRunner().invoke(build(["learn"]), ["learn", *words, "--config", str(self._config)])

    def misses(self, *texts: str) -> None:
        for text in texts:
            self.store.run_now(lambda work, text=text: work.sayings.keep(text, "member"))  # type: ignore[misc]


@pytest.fixture
def desk(tmp_path: Path) -> Iterator[Desk]:
    desk = Desk(tmp_path)
    yield desk
    desk.store.close()


def test_misses_are_listed_newest_first_and_alike_together(desk: Desk) -> None:
    assert desk.learn("--misses").output == "没有听不懂的话。\n"
    desk.misses("芝麻开门了", "帮我瞧瞧排名", "芝麻开门啦", "帮我瞧瞧排名")

    listed = desk.learn("--misses").output.splitlines()
    assert [line.split("（")[0].strip() for line in listed[1:4]] == [
        "3  “芝麻开门啦”", "1    差不多：“芝麻开门了”", "2  “帮我瞧瞧排名”",
    ]  # fmt: skip
    assert [(one["number"], one["times"], one["like"]) for one in json.loads(desk.learn("--misses", "--json").output)] == [
        (3, 1, None), (1, 1, 3), (2, 2, None),
    ]  # fmt: skip


def test_meanings_are_given_in_plain_words_and_learnt_on_the_spot(desk: Desk) -> None:
    desk.misses("芝麻开门了", "帮我瞧瞧排名", "今天中午吃啥子")

    learnt = desk.learn("1=签到", "2=我们几分", "3=忘掉")
    assert learnt.exit_code == 0, learnt.output
    lines = learnt.output.splitlines()
    assert lines[0] == "本单位教了2句："
    assert lines[1].strip() == "2  “帮我瞧瞧排名” → 我们几分：听懂了"
    assert lines[-1] == "已启用。正在运行的助手从下一条消息起就这样听，不用重启。"
    assert desk.learn("--misses").output == "没有听不懂的话。\n"


def test_a_lesson_that_spoils_others_is_named_and_used_only_when_forced(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.commands.learn.examples", lambda: islice(examples(), OF_THE_HOUSE))
    desk.misses("今天党课我参加了")

    refused = desk.learn("1=请假")
    assert refused.exit_code == 1
    assert "是“签到”，会读成“请假”" in refused.output
    assert refused.output.splitlines()[-1].startswith("没有启用，助手还和原来一样。")
    assert not desk.store.read_now(lambda work: work.people.roster()).sayings


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (["就位=签到"], "读到“就位=签到”，应写成 编号=意思"),
        (["1=吃饭"], "1号的意思读到“吃饭”，没有这一项，没有更改。可以写：签到、"),
        (["9=签到"], "没有编号为9的话"),
        (["没有这个.xlsx"], "没有这个.xlsx 有1处问题，没有学习："),
        (["--misses", "表格.txt"], "文件名应以 .xlsx 结尾，读到“表格.txt”。"),
    ],
)
def test_what_cannot_be_read_is_named_with_its_cure(desk: Desk, words: list[str], said: str) -> None:
    desk.misses("芝麻开门了")
    told = desk.learn(*words)
    assert (told.exit_code, told.output[: len(said)]) == (2, said)
    assert desk.store.read_now(lambda work: work.sayings.all())[0].meant == ""


def test_a_workbook_goes_out_with_a_list_to_choose_from_and_comes_back(tmp_path: Path) -> None:
    out, back = tmp_path / "没听懂.xlsx", tmp_path / "填好.xlsx"
    kept = KeptSaying(12, "=芝麻开门了", "member", 3, FRIDAY.date(), "", in_use=False)
    write_misses(out, [kept], {"member": "党员"}, ["签到", "请假"])
    assert read_answers(out, ["签到", "请假"]) == ([], [])  # nothing chosen yet

    written(
        back, {"没听懂的话": [("编号", "说的话", "意思"), (12, "芝麻开门了", "签到"), (13, "本人", None)]}
    )
    answers, faults = read_answers(back, ["签到", "请假"])
    assert ([(one.number, one.meaning) for one in answers], faults) == ([(12, "签到")], [])

    written(back, {"没听懂的话": [("编号", "说的话", "意思"), (12, "芝麻开门了", "吃饭")]})
    answers, faults = read_answers(back, ["签到", "请假"])
    assert not answers
    assert [str(fault) for fault in faults] == [
        "没听懂的话!C2：读到“吃饭”，请从下拉列表里选，或照工作表“可选的意思”里的写"
    ]
