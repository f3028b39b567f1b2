"""What a platform's folder may bring for whoever sets it up, found by the folder's name.

`guide.py` has `GUIDE`: what the wizard asks, and what is to be entered in the platform's console; or `GUIDES`, where there are several ways.
`checks.py` has `check(section, around)`: an asynchronous generator of one `Diagnosis` after the other, for the doctor.
"""

from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from importlib import import_module
from importlib.util import find_spec
from typing import Any

from bot.chat import LookUp, PlatformTrouble
from bot.config import Settings
from bot.ground.clock import Clock
from bot.ground.diagnosis import Diagnosis
from bot.platforms import MAKERS


@dataclass(frozen=True, slots=True)
class SetupQuestion:
    """Asks for one key of the platform's section. Whether it is a secret, the section knows."""

    key: str
    name: str  # as the console calls it
    where: str  # the page on which it stands
    pattern: str  # what an answer looks like; what does not is asked again
    wrong: str  # the sentence that it is asked again with


@dataclass(frozen=True, slots=True)
class Wrong:
    """An answer that the platform itself refuses."""

    key: str
    sentence: str


@dataclass(frozen=True, slots=True)
class ConsolePage:
    """One page of the platform's console: what to enter, name by name, and what to know about it."""

    where: str
    entries: Sequence[tuple[str, str]] = ()
    note: str = ""


async def nothing_refused(_section: object) -> Wrong | None:
    return None


@dataclass(frozen=True)
class Guide:
    """One platform for the wizard. Every function gets the platform's section of the configuration."""

    title: str
    questions: Sequence[SetupQuestion]
    pages: Callable[[Any, str], Awaitable[Sequence[ConsolePage]]]
    """What to enter where, in order; `(section, public_url)`."""
    make_up: Callable[[], Mapping[str, str]] = dict
    """The keys that are ours to choose, such as a token."""
    refused: Callable[[Any], Awaitable[Wrong | None]] = nothing_refused
    """Asks the platform whether it takes the answers. One that cannot be reached refuses nothing."""
    calls_us: bool = False
    """Whether the platform needs an address at which it reaches us."""
    section: str = ""
    """The section of the configuration that it fills in; empty for the one of its folder's name."""

    @property
    def name(self) -> str:
        """Without what recommends it in the list: 企业微信智能机器人."""
        return self.title.partition("（")[0]

    def begun(self, values: Mapping[str, object]) -> bool:
        """Whether a section answers any of its questions."""
        return any(values.keys() & {question.key, f"{question.key}_file"} for question in self.questions)


@dataclass(frozen=True, slots=True)
class Surroundings:
    """What a platform's checks cannot know by themselves."""

    public_url: str
    people: Mapping[str, str]  # the roster's names by the platform's account
    clock: Clock


Check = Callable[[Any, Surroundings], AsyncIterator[Diagnosis]]


def guides() -> dict[str, Guide]:
    """All guides by name, in the order in which they are offered. To some platforms there are several ways, a guide each (`GUIDES`)."""
    found: dict[str, Guide] = {}
    for name in MAKERS:
        if part := _part(name, "guide"):
            ways: Mapping[str, Guide] = getattr(part, "GUIDES", None) or {name: part.GUIDE}
            found |= {way: replace(guide, section=name) for way, guide in ways.items()}
    return found


def answered(document: Mapping[str, Any], known: Mapping[str, Guide]) -> dict[str, Guide]:
    """The guides whose questions a document answers, wholly or in part; of a section that answers none, the first."""
    found: dict[str, Guide] = {}
    for section in dict.fromkeys(guide.section for guide in known.values() if guide.section in document):
        ways = {name: guide for name, guide in known.items() if guide.section == section}
        begun = {name: guide for name, guide in ways.items() if guide.begun(document[section])}
        found |= begun or dict([next(iter(ways.items()))])
    return found


def check_of(name: str) -> Check | None:
    """A platform's checks, where it brings them."""
    found = _part(name, "checks")
    return found.check if found else None


async def mend(settings: Settings) -> AsyncIterator[str]:
    """Put right what the platforms' folders can (`mending.py: mend(section)`); each thing done, or why it was not."""
    for name, section in enabled_sections(settings).items():
        if part := _part(name, "mending"):
            try:
                for done in await part.mend(section):
                    yield done
            except PlatformTrouble as trouble:
                yield f"没有办成（错误码 {trouble.code}），原因见下"


def directory_of(name: str, section: object) -> LookUp | None:
    """Who is on a platform, where its folder brings `directory.py` and this section lets us see it."""
    found = _part(name, "directory")
    return found.directory(section) if found else None


def why_no_directory(name: str, section: object, trouble: PlatformTrouble) -> str:
    """Reason and cure, where the platform's `directory.py` has them `explained`; else empty."""
    explained = getattr(_part(name, "directory"), "explained", None)
    return str(explained(trouble, section)) if explained else ""


def enabled_sections(settings: Settings) -> dict[str, Any]:
    """The sections of the platforms that are switched on, by name."""
    sections = {name: getattr(settings, name) for name in MAKERS}
    return {name: section for name, section in sections.items() if section.enabled}


def _part(name: str, part: str) -> Any:
    folder = MAKERS[name].rpartition(".")[0]
    return import_module(f"{folder}.{part}") if find_spec(f"{folder}.{part}") else None
