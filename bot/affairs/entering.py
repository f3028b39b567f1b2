"""What files may come in: of a kind that is what it says, not too large, and not marked as secret [privacy 6]."""

import re
import zipfile
from contextlib import suppress
from io import BytesIO
from pathlib import PurePath

from bot.affairs.house import House
from bot.chat import Attachment
from bot.domain.people import Person
from bot.domain.refused_work import SecretMatter, TooLarge, Unreadable
from bot.ground import writings
from bot.ground.photos import without_traces
from bot.ground.writings import OLE, PDF, ZIP
from bot.language.text.secrecy import is_marked, must_not_enter
from bot.store.evidence import PAGES, Piece
from bot.store.work import Work

MB = 1024 * 1024
MOST = 50
"""Megabytes; what is longer, a film above all, is better linked to."""

_WORDS_OF_A_SLIDE = re.compile(r"<a:t>([^<]*)</a:t>")
_BEGIN: dict[str, tuple[bytes, ...]] = {
    **dict.fromkeys((".docx", ".pptx", ".xlsx"), (ZIP,)),
    **dict.fromkeys((".doc", ".ppt", ".xls", ".wps"), (OLE,)),
    **dict.fromkeys((".jpg", ".jpeg"), (b"\xff\xd8\xff",)),
    ".pdf": (PDF,),
    ".png": (b"\x89PNG\r\n",),
    ".mp3": (b"ID3", b"\xff\xfb", b"\xff\xf3"),
}
_FILMS = frozenset({".mp4", ".mov", ".m4a"})
"""These say what they are behind four bytes of length."""


def require_entering(name: str, data: bytes) -> None:
    """What everybody may be given to read.

    Raises:
        TooLarge, Unreadable, SecretMatter
    """
    if len(data) > MOST * MB:
        raise TooLarge(name, MOST)
    if not _is_what_it_says(PurePath(name).suffix.lower(), data):
        raise Unreadable(name, "another")
    if is_secret(name, data):
        raise SecretMatter


def require_kind(name: str) -> None:
    """What can be told before the bytes are here.

    Raises:
        Unreadable
    """
    if PurePath(name).suffix.lower() not in {*_BEGIN, *_FILMS, ".txt"}:
        raise Unreadable(name, "another")


def keep(work: Work, house: House, by: Person, name: str, data: bytes) -> Piece:
    """Put it where all files lie; the same file twice is one."""
    data = without_traces(data)
    digest = house.files.keep(data)
    piece = work.evidence.add(PAGES, by.account, Attachment("file", digest, name))
    if piece.state != "kept":
        work.evidence.kept(piece, digest, len(data))
    return piece


def _is_what_it_says(suffix: str, data: bytes) -> bool:
    if suffix in _FILMS:
        return data[4:8] == b"ftyp"
    if suffix == ".txt":
        return bool(data) and (b"\0" not in data or data.startswith((b"\xff\xfe", b"\xfe\xff")))
    return data.startswith(_BEGIN.get(suffix, ()))


def is_secret(name: str, data: bytes) -> bool:
    """Whether its name says so, or its first lines, where they can be read: a picture's cannot."""
    return must_not_enter(PurePath(name).stem) or is_marked(_first_lines(name, data))


def _first_lines(name: str, data: bytes) -> list[str]:
    if data.startswith(ZIP) and name.lower().endswith(".pptx"):
        with (
            suppress(zipfile.BadZipFile, KeyError, NotImplementedError),
            zipfile.ZipFile(BytesIO(data)) as archive,
        ):
            return _WORDS_OF_A_SLIDE.findall(archive.read("ppt/slides/slide1.xml").decode(errors="replace"))
        return []
    with suppress(Unreadable):
        return [line.text for line in writings.lines(name, data, pages=1)]
    return []
