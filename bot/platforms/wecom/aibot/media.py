"""Pictures and files: fetched within minutes and opened with a key of their own; brought up in pieces over the line [wecom 22]."""

import asyncio
import base64
import binascii
import hashlib
import json
import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from urllib.parse import unquote

import aiohttp

from bot.chat import Attachment, Incoming, Source, TemporaryTrouble, Undeliverable
from bot.ground.outgoing import at_most, session
from bot.platforms.wecom.aibot.line import BotLine
from bot.platforms.wecom.cipher import Cipher
from bot.platforms.wecom.client import MAX_MEDIA, MEDIA_TIMEOUT

CHUNK, CHUNKS = 512 * 1024, 100
PADDING = 32
NAME_WITHIN_S = 2.0
_NAME = re.compile(r"filename\*=(?:UTF-8|utf-8)''(?P<coded>[^;\s]+)|filename=\"?(?P<plain>[^\";]+)")


class Media:
    """Use `close` at the end."""

    keeps = timedelta(minutes=5)

    def __init__(self, proxy: str = "") -> None:
        self._proxy = proxy
        self._session: aiohttp.ClientSession | None = None

    async def close(self) -> None:
        if self._session is not None:
            await self._session.close()
            self._session = None

    async def media(self, way: str) -> bytes:
        """What somebody sent, by its `Attachment.way`.

        Raises:
            TemporaryTrouble
            Undeliverable: the platform has it no more, or it cannot be opened.
        """
        wanted = json.loads(way)
        try:
            async with self._get(wanted["url"]) as answer:
                _require(answer.status)
                sealed = await at_most(answer.content, MAX_MEDIA + PADDING + 1)
        except (aiohttp.ClientError, TimeoutError, OSError) as error:
            raise TemporaryTrouble(type(error).__name__) from None
        if len(sealed) > MAX_MEDIA + PADDING:
            raise Undeliverable("media_too_large")
        return await asyncio.to_thread(opened, sealed, wanted["aeskey"]) if wanted["aeskey"] else sealed

    async def named(self, incomings: list[Incoming]) -> list[Incoming]:
        """Files come without their names, which stand at the head of what would be fetched."""
        return [await self._named(one) if one.attachment is not None else one for one in incomings]

    async def _named(self, incoming: Incoming) -> Incoming:
        attachment = incoming.attachment
        if attachment is None or attachment.kind != "file":
            return incoming
        return replace(incoming, attachment=replace(attachment, name=await self._name(attachment)))

    async def _name(self, attachment: Attachment) -> str:
        try:
            async with asyncio.timeout(NAME_WITHIN_S), self._get(json.loads(attachment.way)["url"]) as answer:
                found = _NAME.search(answer.headers.get("Content-Disposition", ""))
                return unquote(found["coded"] or found["plain"]).strip() if found else ""
        except (aiohttp.ClientError, TimeoutError, OSError):
            return ""

    def _get(self, url: str) -> "aiohttp.client._RequestContextManager":
        if self._session is None:
            self._session = session(self._proxy, MEDIA_TIMEOUT)
        return self._session.get(url, allow_redirects=False)

    async def upload(self, line: BotLine, kind: str, name: str, data: bytes) -> str:
        """The media id, good for three days. Raises TemporaryTrouble or Undeliverable."""
        pieces = list(_pieces(data))
        if not data or len(pieces) > CHUNKS:
            raise Undeliverable("media_size")
        about = {"type": kind, "filename": name, "total_size": len(data), "total_chunks": len(pieces)}
        md5 = hashlib.md5(data, usedforsecurity=False).hexdigest()
        begun = await line.ask("aibot_upload_media_init", {**about, "md5": md5})
        upload = str(begun["upload_id"])
        for index, piece in enumerate(pieces):
            part = {
                "upload_id": upload,
                "chunk_index": index,
                "base64_data": base64.b64encode(piece).decode(),
            }
            await line.ask("aibot_upload_media_chunk", part)
        done = await line.ask("aibot_upload_media_finish", {"upload_id": upload})
        return str(done["media_id"])


class EitherSource:
    """Of the application and the bot together: what the bot brought has an address of its own."""

    def __init__(self, application: Source, bot: Source) -> None:
        self._application, self._bot = application, bot
        self.keeps = application.keeps

    async def media(self, media_id: str) -> bytes:
        source = self._bot if media_id.startswith("{") else self._application
        return await source.media(media_id)


def opened(sealed: bytes, key: str) -> bytes:
    """Raises Undeliverable where the key does not fit."""
    try:
        plain: bytes = Cipher(base64.b64decode(key + "=" * (-len(key) % 4))).decrypt(sealed)
    except (ValueError, binascii.Error):
        raise Undeliverable("media_key") from None
    padding = plain[-1] if plain else 0
    if not 1 <= padding <= PADDING or plain[-padding:] != bytes([padding]) * padding:
        raise Undeliverable("media_key")
    return plain[:-padding]


def _pieces(data: bytes) -> Iterator[bytes]:
    for start in range(0, len(data), CHUNK):
        yield data[start : start + CHUNK]


def _require(status: int) -> None:
    if status >= 500:
        raise TemporaryTrouble(f"http {status}")
    if status != 200:
        raise Undeliverable(f"http {status}")
