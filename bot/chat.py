"""Talk without a platform: what comes in, what goes out, and what may go wrong on the way.

A platform's door turns its own format into `Incoming` and a `Reply` into its own format; nothing
behind the door has heard of XML, tokens or template cards.
"""

from collections.abc import Awaitable, Callable, Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Protocol

TEXT_BYTES = 2048
"""The longest text that every platform shows whole, in bytes of UTF-8."""


@dataclass(frozen=True, slots=True)
class Address:
    """Where a person, or a group, is reached: `Address("dingtalk", "zhanghua")`.

    `user` is the platform's account, lower case; `chat` names a group conversation, empty in a private one.
    """

    platform: str
    user: str
    chat: str = ""

    def __str__(self) -> str:
        return f"{self.platform}:{self.user}" + (f"@{self.chat}" if self.chat else "")

    @property
    def private(self) -> "Address":
        """The same person without others listening."""
        return Address(self.platform, self.user)

    @property
    def conversation(self) -> "Address":
        """Where it is heard: the group, whoever spoke there, else the person."""
        return Address(self.platform, "", self.chat) if self.chat else self

    @classmethod
    def parse(cls, text: str) -> "Address":
        """Read back what `str(address)` wrote."""
        platform, _, rest = text.partition(":")
        user, _, chat = rest.partition("@")
        return cls(platform, user, chat)


@dataclass(frozen=True, slots=True)
class Attachment:
    """A picture or file somebody sent, by the platform's temporary handle; or a page he passed on, by its address.

    `way` is how it is fetched, where that takes more than the handle: an address of a few minutes, a key. It is forgotten
    as soon as the bytes are here.
    """

    kind: str  # image, file, voice, video, link
    media_id: str
    name: str = ""
    way: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True)
class Tap:
    """A card's button was pressed: `key` as we gave it, the card's `task_id`, chosen options by question."""

    key: str
    task_id: str = ""
    response_code: str = ""
    chosen: Mapping[str, tuple[str, ...]] = field(default_factory=dict)


ENTERED = "enter"
"""The event of somebody who opens the chat and may be greeted."""


@dataclass(frozen=True, slots=True)
class Incoming:
    """What a platform delivered. `id` is the de-duplication key: equal ids are one message.

    `once`: it will not be delivered again, so its answer is owed until the door says that it got through.
    """

    id: str
    address: Address
    at: datetime
    text: str = ""
    tap: Tap | None = None
    attachment: Attachment | None = None
    event: str = ""  # ENTERED, "subscribe", "unsubscribe", … ; empty for messages and taps
    once: bool = False
    quoted: str = ""  # the words he pointed at


@dataclass(frozen=True, slots=True)
class Button:
    """`key` comes back in a `Tap`; `says` is the sentence that does the same when typed."""

    label: str
    key: str
    says: str = ""
    style: int = 1  # 1 primary, 2 quiet, 3 warning


@dataclass(frozen=True, slots=True)
class Option:
    id: str
    text: str
    chosen: bool = False


@dataclass(frozen=True, slots=True)
class Selection:
    """A choice within a card. `many` allows several options."""

    key: str
    title: str
    options: tuple[Option, ...]
    many: bool = False


@dataclass(frozen=True, slots=True)
class Card:
    """A card with facts, and buttons or questions. Every card has a plain text twin: `Reply.text`.

    `task_id` is unique for ever within one app. `facts` are (name, value) pairs, six at most. `before` is what
    the reply says of other matters: where the card stands for the text, this is sent ahead of it.
    """

    task_id: str
    title: str
    subtitle: str = ""
    facts: tuple[tuple[str, str], ...] = ()
    buttons: tuple[Button, ...] = ()
    questions: tuple[Selection, ...] = ()
    submit: Button | None = None
    url: str = ""
    note: str = ""
    before: str = ""


@dataclass(frozen=True, slots=True)
class Picture:
    """A PNG to be sent, with the name it gets."""

    name: str
    data: bytes


@dataclass(frozen=True, slots=True)
class Document:
    """A file to be sent."""

    name: str
    data: bytes


@dataclass(frozen=True, slots=True)
class Reply:
    """An answer: always text; a card where the platform has them; perhaps a picture or a file.

    `done` replaces the label of the tapped card's button ("已确认"), so that the card shows it is settled.
    `aside` is what a group conversation may hear instead; the rest then goes to the asker alone. `hint` stands behind
    the text, once below several answers. Both are settled before a reply leaves the dialogue.
    """

    text: str
    card: Card | None = None
    picture: Picture | None = None
    document: Document | None = None
    done: str = ""
    aside: str = ""
    hint: str = ""

    def __bool__(self) -> bool:
        return bool(self.text or self.card or self.picture or self.document or self.done)


NOTHING = Reply("")
"""Nothing to say: the platform gets its acknowledgement and the person no message."""
WELCOME, TAKE_YOUR_TIME = Reply("不客气。"), Reply("好的，不着急。")
COURTESIES = (NOTHING, WELCOME, TAKE_YOUR_TIME)
"""To 收到, 谢谢 and 稍等. The answer before them is still the one that is spoken of [decision 190]."""


NOT_KEPT = Reply("抱歉，助手现在登记不了，刚才这条没有记下。请过几分钟再说一遍。")
"""For whom a message was brought in vain as often as his platform brings it."""


@dataclass(frozen=True, slots=True)
class Receipt:
    """What a platform said when it took a message: its own id (for recall), a code to update a card."""

    message_id: str = ""
    response_code: str = ""


@dataclass(frozen=True, slots=True)
class Pace:
    """One message each `interval_ms`, and `burst` of them at once after a silence."""

    name: str
    interval_ms: int
    burst: int


@dataclass(frozen=True, slots=True)
class Limits:
    """How fast a platform may be written to: each recipient at these paces, all together `per_day` (0: not known).

    Of what is allowed `per_month`, out and in, nothing is held back; the administrator hears in time that it will be used up.
    `calls` tells how much of it one message takes.

    `known_only`: nothing may be said in a chat before somebody has written there.
    """

    paces: tuple[Pace, ...] = ()
    per_day: int = 0
    known_only: bool = False
    per_month: int = 0
    heard_per_month: int = 0
    calls: Callable[[Reply], int] = lambda _reply: 1


class Postman(Protocol):
    """One platform's sending side."""

    limits: Limits

    def render(self, to: Address, reply: Reply, key: str) -> str:
        """The request, whole, as text to be kept."""
        ...

    async def deliver(self, request: str) -> Receipt:
        """Send it. Raises TemporaryTrouble or Undeliverable."""
        ...

    def cure(self, code: str) -> str:
        """What the administrator can do about an error code, in a sentence."""
        ...


class Source(Protocol):
    """One platform's side that hands out what was sent to it, for as long as it `keeps` it."""

    keeps: timedelta

    async def media(self, media_id: str) -> bytes:
        """The bytes, by an attachment's `way` or else its handle. Raises TemporaryTrouble or Undeliverable."""
        ...


class Login(Protocol):
    """One platform's way to tell who sits before a browser.

    `title` is what people call the platform, `browser` what its own program says of itself when it opens a page.
    """

    title: str
    browser: str

    def address(self, back: str, state: str, browser: str) -> str:
        """Where the browser is sent; it comes `back` with a code and the same state."""
        ...

    async def account(self, code: str) -> str:
        """Whose code it is; empty for a stranger. Raises TemporaryTrouble or Undeliverable."""
        ...


@dataclass(frozen=True, slots=True)
class Member:
    """Somebody on a platform's own list of the unit's people."""

    account: str
    name: str
    departments: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class FoundPeople:
    """Whom a platform shows us, and which accounts it has no more. Who is neither is out of our sight."""

    members: tuple[Member, ...]
    gone: frozenset[str] = frozenset()


LookUp = Callable[[Collection[str]], Awaitable[FoundPeople]]
"""Asks a platform for its people, and after these accounts. Raises TemporaryTrouble or Undeliverable."""


class PlatformTrouble(Exception):
    """A platform could not do what was asked.

    PlatformTrouble
    ├── TemporaryTrouble    try again later
    └── Undeliverable       stop: it will never work for this recipient or this content
    """

    def __init__(self, code: int | str, hint: str = "") -> None:
        super().__init__(f"{code} {hint}".strip())
        self.code = code
        self.hint = hint


class TemporaryTrouble(PlatformTrouble):
    """Try again later; `pause` asks everybody to hold back for that many seconds (rate, trusted address)."""

    def __init__(self, code: int | str, hint: str = "", pause: float = 0.0) -> None:
        super().__init__(code, hint)
        self.pause = pause


class Undeliverable(PlatformTrouble):
    """Stop: unknown recipient, refused content, wrong configuration."""


def split_bytes(text: str, limit: int = TEXT_BYTES) -> list[str]:
    """Cut a text into pieces of at most `limit` bytes of UTF-8, at line ends where possible, never in a character.

    The pieces joined give the text back.
    """
    pieces: list[str] = []
    rest = text
    while len(rest.encode()) > limit:
        # a cut inside a character leaves an incomplete tail, which `ignore` drops
        head = rest.encode()[:limit].decode(errors="ignore")
        line_end = head.rfind("\n") + 1
        cut = line_end or len(head)
        pieces.append(rest[:cut])
        rest = rest[cut:]
    if rest or not pieces:
        pieces.append(rest)
    return pieces
