"""Routes: which handler answers which intent."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from typing import TypeVar

from bot.affairs.house import House
from bot.chat import Address, Attachment, Reply, Tap
from bot.domain.people import Branch, Person, Roster
from bot.language.cards.company import Company, company_of_a_deed
from bot.language.context.circle import Circle, circle_of
from bot.language.context.particulars import Particulars
from bot.language.exactly.relaying import to_pass_on
from bot.language.intents import SAID, Choice, Intent, PartSaid, Reading, Slots
from bot.language.marking.cues import Shade
from bot.language.marking.days import Tense
from bot.language.slots.cannot_be import not_there_throughout
from bot.language.understand import Reader
from bot.store.work import Work

_TEXTS = frozenset(
    {"主题", "要点", "决议", "内容", "整改情况", "要补", "措施", "进展", "情况", "理由", "地点"}
)
"""Facts in people's own words, which may begin with a day."""


class Audience(StrEnum):
    """Whom the help names a route to. What somebody may do is decided by the handler, not here."""

    EVERYONE = "everyone"
    BRANCH = "branch"  # secretaries, committee members, group leaders
    ORGAN = "organ"  # the organ committee and its office
    DEPUTY = "deputy"  # its full-time deputy alone
    INSPECTION = "inspection"  # inspectors, the full-time deputy, the office


@dataclass(frozen=True, slots=True)
class Message:
    """Who said what, when: identified and read. `slots` are those of `intent` [program 5].

    `at` is *now* for a handler. `question` is what the language would ask back, or empty.
    """

    id: str
    address: Address
    at: datetime
    text: str
    sender: Person
    branch: Branch
    roster: Roster
    house: House
    routes: "Router"
    reader: Reader
    intent: Intent
    slots: Slots = field(default_factory=dict)
    question: str = ""
    confirmed: bool = False  # the sender has seen the confirmation line and said yes
    tap: Tap | None = None
    attachment: Attachment | None = None
    alone: bool = True  # nothing else of the same intent was said with it
    quoted: str = ""  # the words of ours that he pointed at
    answers: bool = False  # it only adds what was asked for to what was said before
    turned: bool = False  # he took something back in it, and `text` is what stands
    is_pieced: bool = False  # `text` is put together of several messages, so nothing is written of it at once

    @property
    def today(self) -> date:
        return self.at.date()

    @property
    def reading(self) -> Reading:
        return Reading(self.intent, self.slots)

    @property
    def said(self) -> str:
        """The words that are meant: of what was confirmed those it was first said with, not the yes."""
        return str(self.slots.get(SAID, self.text))

    @property
    def particulars(self) -> Particulars:
        """What the words tell beside the slots. A handler asks this, or `says`, and never the text [decision 31]."""
        return Particulars(self.said, self.roster)

    @property
    def company(self) -> Company:
        """Who is said to belong to it, and who not."""
        return company_of_a_deed(self.reader.marked(self.said, self.sender, self.at))

    @property
    def partly_there(self) -> list[str]:
        """Who is said to have left a meeting early."""
        return not_there_throughout(self.reader.marked(self.said, self.sender, self.at))

    @property
    def circle(self) -> Circle:
        """Of whom a list is wanted."""
        return circle_of(self.reader.marked(self.said, self.sender, self.at))

    @property
    def time_ahead(self) -> Slots | None:
        """The period or day that is named, as one that is to come."""
        return self.reader.marked(self.said, self.sender, self.at).span(Tense.FUTURE)

    @property
    def to_pass_on(self) -> str:
        """The words that are meant for somebody else; empty where there are none."""
        return to_pass_on(self.reader.marked(self.said, self.sender, self.at))

    @property
    def is_typed_in_private(self) -> bool:
        """No tap, no quotation, nobody reading along: it may lean on the last answer."""
        return self.tap is None and not self.address.chat and not self.quoted

    def about(self, part: PartSaid) -> "Message":
        """As if that had been said alone."""
        first = (*part.understanding.readings, self.reading)[0]
        return replace(self, text=part.text, intent=first.intent, slots=first.slots)

    def says(self, cue: Shade) -> bool:
        return cue.is_in(self.said)


@dataclass(frozen=True, slots=True)
class Proposal:
    """What would be recorded, to be confirmed first: a title ("支委会"), facts as (name, value), a remark.

    `slots` are the completed slots; the handler gets them again, with `message.confirmed`, after the yes.
    """

    title: str
    facts: tuple[tuple[str, str], ...]
    slots: Slots
    note: str = ""
    intent: Intent | None = None  # where the yes means something else than what was said
    correctable: bool = True  # 不对，是4个人 changes it; otherwise it is said once more
    row: tuple[str, str] | None = None  # on a card of several, where its whole line would be cut

    def line(self) -> str:
        """11月23日（周一），应到5人，地点：三楼会议室: numbers follow their name, words stand behind a colon."""
        return "，".join(
            value
            if name == "时间"
            else f"{name}{'' if value[:1].isdigit() and name not in _TEXTS else '：'}{value}"
            for name, value in self.facts
        )


@dataclass(frozen=True, slots=True)
class Question:
    """Something is missing or contradicts itself: one short question back, perhaps with answers to choose from.

    `fills` is the slot that the whole answer goes into.
    """

    text: str
    choices: tuple[Choice, ...] = ()
    fills: str = ""


Handler = Callable[[Message, Work], Reply | Proposal | Question]
H = TypeVar("H", bound=Handler)
Knows = Callable[[Message, Work], Sequence[date]]
"""The days that an undated sentence may mean, from what the store holds: the one planned meeting, say."""


@dataclass(frozen=True, slots=True)
class Route:
    """One intent's handler. `reads` only: run on a reader, never writes. `title` and `examples` are the help.

    `about` narrows it to one kind of request (`what`: leave, extension, objection) or one `duty` asked about. `finds`: the handler finds out
    by itself which item is meant where the words do not say. `in_group`: what a group reads instead of the answer,
    which then goes to the asker alone.
    """

    intent: Intent
    handler: Handler
    title: str
    examples: tuple[str, ...] = ()
    reads: bool = False
    audience: Audience = Audience.EVERYONE
    knows: Knows | None = None
    about: str = ""
    finds: bool = False
    in_group: str = ""


class Router:
    """The list of routes. Two handlers for one intent are a mistake found at start-up."""

    def __init__(self) -> None:
        self._routes: dict[tuple[Intent, str], Route] = {}

    def on(
        self,
        intent: Intent,
        *,
        title: str,
        examples: tuple[str, ...] = (),
        reads: bool = False,
        audience: Audience = Audience.EVERYONE,
        knows: Knows | None = None,
        about: str = "",
        finds: bool = False,
        in_group: str = "",
    ) -> Callable[[H], H]:
        """Register the handler of an intent."""

        def register(handler: H) -> H:
            self.add(Route(intent, handler, title, examples, reads, audience, knows, about, finds, in_group))
            return handler

        return register

    def add(self, route: Route) -> None:
        key = route.intent, route.about
        if key in self._routes:
            raise ValueError(f"two handlers for {route.intent} {route.about}".strip())
        self._routes[key] = route

    def include(self, other: "Router") -> None:
        for route in other:
            self.add(route)

    def get(self, reading: Reading) -> Route | None:
        """The route for what was said: of its kind of request, else of its intent."""
        about = str(reading.slots.get("what") or reading.slots.get("duty", ""))
        return self._routes.get((reading.intent, about)) or self._routes.get((reading.intent, ""))

    def __iter__(self) -> Iterator[Route]:
        return iter(self._routes.values())
