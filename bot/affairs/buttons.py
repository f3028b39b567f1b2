"""A button that decides carries the stamps of the requests on its card: it may be tapped when others have taken their place."""

from collections.abc import Iterable
from zlib import crc32

from bot.chat import Button
from bot.domain.activity import Leave
from bot.domain.case import Case

DECIDE = "decide"
MOST = 40
"""So many stamps fit into a key."""


def deciding(label: str, says: str, on: Iterable[Leave | Case], style: int = 1) -> Button:
    return Button(
        label, f"{DECIDE}:{'.'.join([stamp(one) for one in on][:MOST])}:{says}", says=says, style=style
    )


def stamps_and_words(key: str) -> tuple[set[str], str]:
    """Both empty of any other key."""
    kind, _, rest = key.partition(":")
    stamps, _, says = rest.partition(":")
    return (set(stamps.split(".")), says) if kind == DECIDE else (set(), "")


def stamp(one: Leave | Case) -> str:
    if isinstance(one, Leave):
        return str(one.id)
    asked = [
        (step.message_id, step.until, step.note)
        for step in (one.request, one.submission, one.objection)
        if step
    ]
    return f"p{crc32(str((one.item.number, asked)).encode()):x}"
