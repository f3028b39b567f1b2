"""Sealed events, which come by HTTP only [dingtalk 13]. Nothing acts on them: the console wants them answered."""

import base64
import hashlib
import hmac
import json
import struct
from collections.abc import Collection, Mapping

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

from bot.ground.exchange import Json

BLOCK, PADDING = 16, 32


class BadEvent(Exception):
    """Not the platform's, or not for us: one answer for every reason, which only the log knows."""


class EventSeal:
    """`owners`: whom a letter may name as its addressee; the platform's pages do not agree about which it is."""

    def __init__(self, token: str, aes_key: str, owners: Collection[str]) -> None:
        key = base64.b64decode(f"{aes_key}=")
        self._token, self._owners = token, owners
        self._cipher = Cipher(algorithms.AES(key), modes.CBC(key[:BLOCK]))

    def open(self, query: Mapping[str, str], body: object) -> Json:
        """The event of a posted body.

        Raises:
            BadEvent: whatever is wrong with it.
        """
        given = query.get("msg_signature") or query.get("signature")
        timestamp = query.get("timestamp") or query.get("timeStamp")
        nonce, sealed = query.get("nonce"), body.get("encrypt") if isinstance(body, dict) else None
        if not given or not timestamp or not nonce or not isinstance(sealed, str):
            raise BadEvent("missing")
        expected = self._sign(timestamp, nonce, sealed)
        if not hmac.compare_digest(expected.encode(), given.encode("utf-8", "surrogatepass")):
            raise BadEvent("signature")
        try:
            event = json.loads(self._opened(base64.b64decode(sealed)))
        except ValueError:
            raise BadEvent("not readable") from None
        if not isinstance(event, dict):
            raise BadEvent("not an event")
        return event

    def answer(self, timestamp: str, nonce: str, random16: str) -> Json:
        """The sealed word by which the platform knows that it got through."""
        text, owner = b"success", next(iter(self._owners)).encode()
        plain = random16.encode() + struct.pack(">I", len(text)) + text + owner
        padding = PADDING - len(plain) % PADDING
        encryptor = self._cipher.encryptor()
        data = encryptor.update(plain + bytes([padding]) * padding) + encryptor.finalize()
        sealed = base64.b64encode(data).decode()
        signature = self._sign(timestamp, nonce, sealed)
        return {"msg_signature": signature, "timeStamp": timestamp, "nonce": nonce, "encrypt": sealed}

    def _sign(self, timestamp: str, nonce: str, sealed: str) -> str:
        return hashlib.sha1("".join(sorted((self._token, timestamp, nonce, sealed))).encode()).hexdigest()  # noqa: S324 - the protocol's

    def _opened(self, sealed: bytes) -> bytes:
        if not sealed or len(sealed) % BLOCK:
            raise BadEvent("length")
        decryptor = self._cipher.decryptor()
        plain = decryptor.update(sealed) + decryptor.finalize()
        padding = plain[-1]
        if not 1 <= padding <= PADDING or plain[-padding:] != bytes([padding]) * padding:
            raise BadEvent("padding")
        plain = plain[:-padding]
        length = int.from_bytes(plain[16:20], "big")
        if 20 + length > len(plain):
            raise BadEvent("length")
        if plain[20 + length :] not in {owner.encode() for owner in self._owners}:
            raise BadEvent("owner")
        return plain[20 : 20 + length]
