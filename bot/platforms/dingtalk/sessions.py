"""The addresses by which a message may be answered for a while [dingtalk 7]: the way out when the month's calls are used up.

They come in a body that nobody signed, and whoever has one can speak as the robot: checked, kept in memory only, never logged.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any
from urllib.parse import urlsplit

from bot.chat import Address
from bot.ground.clock import Clock, from_stamp

PATH = "/robot/sendBySession"
MOST = 2000


def is_safe(address: str, oapi_base: str) -> bool:
    """Whether this is an address of the platform's own, and of the one thing that it may be used for."""
    try:
        given, own = urlsplit(address), urlsplit(oapi_base)
        same_server = (given.scheme, given.hostname, _port(given)) == (own.scheme, own.hostname, _port(own))
    except ValueError:
        return False
    return same_server and given.path == PATH and given.username is None and given.password is None


def _port(parts: Any) -> int:
    return parts.port or (443 if parts.scheme == "https" else 80)


class Webhooks:
    """The last address of each conversation."""

    def __init__(self, oapi_base: str, clock: Clock) -> None:
        self._base, self._clock = oapi_base, clock
        self._known: dict[Address, tuple[str, datetime]] = {}

    def remember(self, conversation: Address, post: Mapping[str, object]) -> None:
        address, until = str(post.get("sessionWebhook") or ""), str(post.get("sessionWebhookExpiredTime"))
        if not until.isdigit() or len(until) > 14 or not is_safe(address, self._base):
            return
        self._known.pop(conversation, None)
        self._known[conversation] = (address, from_stamp(int(until) / 1000))
        if len(self._known) > MOST:
            del self._known[next(iter(self._known))]

    def of(self, conversation: Address) -> str:
        """Empty where there is none that is still good."""
        address, until = self._known.get(conversation, ("", None))
        return address if until is not None and until > self._clock() else ""
