"""The transcripts beside this file, spoken to the real program on a real store, through the doors of the platforms."""

import shutil
from dataclasses import replace
from datetime import date, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bot.affairs import handbook
from bot.affairs.house import House
from bot.chat import ENTERED, Address, Attachment, Incoming, Reply
from bot.conversation.dispatch import Dispatcher
from bot.conversation.turn import Dialogue
from bot.delivery.collector import Collector
from bot.domain.people import (
    OFFICE_NAMES,
    ROLE_NAMES,
    STATUS_NAMES,
    Branch,
    Office,
    Person,
    Role,
    Roster,
    Spell,
)
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.ground.files import Files as KeptFiles
from bot.lab.sample.reading import HANDBOOK
from bot.platforms import MAKERS
from bot.standards import shipped_standard
from bot.store import Store
from handlers import all_routes
from tests.dialogs.carriers import carried, shown
from tests.dialogs.members import END
from tests.dialogs.wires import DOORS, PATIENCE, Wire, wired

HERE = Path(__file__).parent
SILENCE, EXEMPT = "（不回答）", "免于参加"
NONCE = "5eed" * 16
"""What chance gives on this stage."""

BRANCHES = (
    Branch("第三党支部", "三支部", has_committee=True, groups=2, term_from=date(2024, 5, 21), term_years=3),
    Branch("第六党支部", "六支部", has_committee=False, groups=0),
    Branch("第五党支部", "五支部", has_committee=False, groups=0),
    Branch("第九党支部", "九支部", has_committee=False, groups=0),
)


def read_roster(more: str = "") -> Roster:
    """The people of roster.txt, and those of roster-….txt."""
    codes = {name: code for code, name in OFFICE_NAMES.items()}
    roles = {name: role for role, name in ROLE_NAMES.items()}
    statuses = {name: status for status, name in STATUS_NAMES.items()}
    people: list[Person] = []
    files = ["roster.txt", *([f"roster-{more}.txt"] if more else [])]
    for line in "".join((HERE / file).read_text(encoding="utf-8") for file in files).splitlines():
        if line.startswith("#"):
            continue
        branch, name, account, group, office, status, more = line.split()
        people.append(
            Person(
                name=name,
                account=account,
                branch=branch,
                group=None if group == "-" else int(group),
                offices=frozenset() if office == "-" else frozenset({Office(codes[office])}),
                status=statuses[status],
                roles=frozenset({Role(roles[more])}) if more in roles else frozenset(),
                aliases=() if more in ("-", EXEMPT, *roles) else (more,),
                exempt=Spell(date(2026, 7, 1)) if more == EXEMPT else None,
                joined_party_on=date(2010, 7, 1),
            )
        )
    homes = {person.branch for person in people}
    return Roster(tuple(branch for branch in BRANCHES if branch.name in homes), tuple(people))


FILES = (".docx", ".pdf", ".pptx", ".mp4")
OFFICE = Person("办公室", "office", "第三党支部", roles=frozenset({Role.ORGAN_OFFICE}))


class Stage:
    """The program between restarts: one data base file, a settable clock, and what each phone shows."""

    def __init__(self, url: str, platform: str = "wecom") -> None:
        self._url = url
        self.platform = platform
        self._folder = Path(url.removeprefix("sqlite:///")).with_name("files")
        self.now = datetime(2026, 11, 23, 9, 0, tzinfo=ZONE)
        self._said = 0
        self.file = ""  # the name of the one that came with the last answer
        self.roster = read_roster()
        self.wire: Wire | None = None  # without one, words are handed to the dispatcher
        self.a_sentence = timedelta()  # how long that takes; over a wire, a second
        self._open()

    def _open(self) -> None:
        self.store = Store.open(self._url, lambda: self.now, self.platform)
        routes = all_routes()
        self.house = House(
            shipped_standard(),
            load_calendar(),
            "示例中级人民法院机关党委",
            chance=lambda: NONCE,
            address="https://bot.example.gov.cn",
            files=KeptFiles(self._folder),
        )
        self.dispatcher = Dispatcher(self.store, Dialogue(routes, self.house), nudge=lambda: None)

    def fill(self, more: str = "") -> None:
        self.roster = read_roster(more)
        self.store.run_now(lambda work: work.people.save(self.roster))
        if self.wire is not None:
            self.wire.admit(self.roster)

    def changes(self, name: str, /, **now: Any) -> None:
        """The office puts somebody's row of the roster right."""
        people = tuple(replace(one, **now) if one.name == name else one for one in self.roster.people)
        self.roster = replace(self.roster, people=people)
        self.store.run_now(lambda work: work.people.save(self.roster))

    def restart(self) -> None:
        self.store.close()
        self._open()

    async def says(self, speaker: str, text: str, quoted: str = "") -> str:
        name, group, _ = speaker.partition("（群）")
        room = self.wire.group if self.wire is not None else "g1"
        return await self._hear(name, text=text, chat=room if group else "", quoted=quoted)

    async def opens(self, name: str) -> str:
        return await self._hear(name, event=ENTERED)

    async def taps(self, name: str, label: str) -> str:
        assert self.wire is not None
        return self._read(await self.wire.taps(self._address(name), label))

    async def sends(self, name: str, what: str) -> str:
        kind = "file" if what.endswith(FILES) else "image"
        return await self._hear(name, attachment=Attachment(kind, f"media-{self._said}", what))

    async def passes_on(self, name: str, title: str, url: str) -> str:
        return await self._hear(name, attachment=Attachment("link", url, title))

    def uploads(self, name: str) -> None:
        """The office brings in the handbook, under that name."""
        book = handbook.read(name, HANDBOOK.name, HANDBOOK.read_bytes())
        self.store.run_now(lambda work: handbook.take_in(work, self.house, OFFICE, book))

    async def collect(self) -> None:
        """The platform hands out what was sent to it."""
        assert self.wire is not None
        sources = {self.platform: self.wire.ours.source}
        assert await Collector(self.store, sources, self.house.files, lambda: self.now).round()
        assert all(file.read_bytes().endswith(END) for file in self._folder.rglob("*") if file.is_file())

    def _address(self, name: str, chat: str = "") -> Address:
        accounts = {"外人": "stranger"} | {
            called: person.account
            for person in reversed(self.roster.people)
            for called in (person.name, *person.aliases)
        }
        return Address(self.platform, accounts[name], chat)

    async def _hear(
        self,
        name: str,
        text: str = "",
        chat: str = "",
        attachment: Attachment | None = None,
        event: str = "",
        quoted: str = "",
    ) -> str:
        self._said += 1
        address = self._address(name, chat)
        incoming = Incoming(f"m{self._said}", address, self.now, text, None, attachment, event, quoted=quoted)
        if self.wire is not None:
            return self._read(await self.wire.says(incoming))
        reply = await self.dispatcher.answer(carried(incoming), PATIENCE, lambda _reply: True)
        assert reply is not None
        await self.dispatcher.finish()
        self.now += self.a_sentence
        return self._read(shown(address, reply))

    def _read(self, reply: Reply) -> str:
        sent = reply.document or reply.picture
        self.file = sent.name if sent is not None else ""
        return reply.text or SILENCE

    def pushed_to(self, name: str) -> list[Reply]:
        promised = self.store.read_now(lambda work: work.promises.of(self._address(name)))
        return [promise.reply for promise in promised if not promise.key.startswith(("notice:", "answer:"))]


def blocks(text: str) -> list[str]:
    """The lines of a transcript, continuation lines joined to their first."""
    found: list[str] = []
    for line in text.splitlines():
        if line.startswith("  "):
            found[-1] += "\n" + line[2:]
        elif line.strip() and not line.startswith("#"):
            found.append(line.strip())
    return found


async def play(stage: Stage, script: list[str]) -> None:
    answer = ""
    for block in script:
        speaker, _, words = block.partition("：")
        if block.startswith("时间 "):
            stage.now = datetime.fromisoformat(block[3:]).replace(tzinfo=ZONE)
        elif block.startswith("名册 "):
            stage.fill(block[3:])
        elif block.startswith("转出 "):
            stage.changes(block[3:], left_branch_on=stage.now.date())
        elif block.startswith("改名 "):
            stage.changes(block.split()[1], name=block.split()[2])
        elif block.startswith("手册 "):
            stage.uploads(block[3:])
        elif block == "取回文件":
            await stage.collect()
        elif block == "重启":
            stage.restart()
        elif "按“" in speaker:
            name, _, label = block.partition("按“")
            answer = await stage.taps(name, label.removesuffix("”"))
        elif block.endswith("打开聊天"):
            answer = await stage.opens(block.removesuffix("打开聊天"))
        elif "引用“" in speaker:
            name, _, quoted = speaker.partition("引用“")
            answer = await stage.says(name, words, quoted.removesuffix("”"))
        elif speaker.endswith("转来"):
            answer = await stage.passes_on(speaker.removesuffix("转来"), *words.split(" "))
        elif speaker.endswith("发来"):
            answer = await stage.sends(speaker.removesuffix("发来"), words)
        elif speaker == "文件":
            assert stage.file == words
        elif speaker == "助手":
            assert answer == words
        elif speaker.startswith("推送给"):
            assert stage.pushed_to(speaker.removeprefix("推送给"))[-1].text == words
        else:
            answer = await stage.says(speaker, words)


OF_A_DOOR = ("（群）", "引用“", "发来：", "转来：", "打开聊天", "文件：", "重启")
"""What each door does in a way of its own."""
A_TAP = "按“"
DELIVERED = ("已送到", "已经发给")
"""Only a courier brings that about."""
ENVELOPES = "envelopes"
"""In place of a door: no server runs, but every word in and out goes through the formats of all platforms."""


def doors_of(path: Path) -> list[str]:
    """All. Of those that only tap, every third by its number takes all, and the others one.

    Of the many that are mere words in a private chat, every fifth takes one.
    """
    text, number = path.read_text(encoding="utf-8"), int(path.stem.partition("-")[0])
    doors = list(DOORS)
    if any(one in text for one in OF_A_DOOR) or (A_TAP in text and number % 3 == 0):
        return doors
    if any(one in text for one in (A_TAP, *DELIVERED)) or number % 5 == 0:
        return [doors[number // 5 % len(doors)]]
    return [ENVELOPES]


@pytest.fixture(scope="session")
def with_the_roster(newest_file: Path, tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    """A data base for each platform, to be copied: to save the roster takes a tenth of a conversation's time."""
    files = {one: tmp_path_factory.mktemp(one) / "test.db" for one in set(DOORS.values())}
    for platform, file in files.items():
        stage = Stage(f"sqlite:///{shutil.copy(newest_file, file)}", platform)
        stage.fill()
        stage.store.close()
    return files


@pytest.mark.parametrize(
    ("path", "door"),
    [
        pytest.param(path, door, id=f"{path.stem}-{door}")
        for path in sorted(HERE.glob("[0-9]*.txt"))
        for door in doors_of(path)
    ],
)
async def test_the_conversation_goes_as_written(
    path: Path, door: str, with_the_roster: dict[str, Path], tmp_path: Path
) -> None:
    platform = DOORS.get(door, "wecom")
    file = shutil.copy(with_the_roster[platform], tmp_path / "test.db")
    await _played(path, door, Stage(f"sqlite:///{file}", platform))


async def _played(path: Path, door: str, stage: Stage) -> None:
    script = blocks(path.read_text(encoding="utf-8"))  # noqa: ASYNC240 - a test reads its own file
    try:
        if door == ENVELOPES:
            stage.a_sentence = timedelta(seconds=1)
            await play(stage, script)
            for promise in stage.store.read_now(lambda work: work.promises.of()):
                shown(promise.to, promise.reply)
        else:
            async with wired(door, stage) as stage.wire:
                stage.wire.admit(stage.roster)
                await play(stage, script)
                await stage.wire.end()
    finally:
        stage.store.close()


@pytest.mark.parametrize("url", ["postgresql"], indirect=True)
@pytest.mark.parametrize("number", [515, 521, 522, 528, 550])
async def test_earlier_versions_stand_again_on_postgresql_too(number: int, url: str) -> None:
    (path,) = HERE.glob(f"{number}-*.txt")
    stage = Stage(url)
    stage.fill()
    await _played(path, "wecom", stage)


def test_every_platform_carries_the_conversations() -> None:
    assert set(DOORS.values()) == set(MAKERS)
