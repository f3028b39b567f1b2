"""What the older API refuses, and by which numbers [dingtalk 11, 15]."""

import re
from pathlib import PurePath

from aiohttp import web

from bot.lab.dingtalk.errors import Refused, numbered

UPLOAD = "/media/upload"
MB = 1024 * 1024
MEDIA = {
    "image": (20 * MB, {".jpg", ".gif", ".png", ".bmp"}),
    "voice": (2 * MB, {".amr", ".mp3", ".wav"}),
    "video": (20 * MB, {".mp4"}),
    "file": (20 * MB, {".doc", ".docx", ".xls", ".xlsx", ".ppt", ".pptx", ".zip", ".pdf", ".rar"}),
}
_OF_THE_GATE = {
    "system.error": 15,
    "systemBusy": -1,
    "InvalidAuthentication": 40014,
    "Forbidden.AccessDenied.AccessTokenPermissionDenied": 60011,
    "Forbidden.AccessDenied.IpNotInWhiteList": 60020,
    "Forbidden.AccessDenied.QpsLimitForAppkeyAndApi": 90018,
    "Forbidden.AccessDenied.ApiCountLimitForOrg": 90020,
}
_ESCAPE = re.compile(rb"\\u[0-9a-fA-F]{4}")


def as_number(refused: Refused) -> web.Response:
    return numbered(_OF_THE_GATE.get(refused.code) or int(refused.code))


async def check_body(request: web.Request) -> None:
    """A form for a file, else JSON without escapes."""
    if request.path == UPLOAD:
        if request.content_type != "multipart/form-data":
            raise Refused("43008")
    elif request.content_type != "application/json":
        raise Refused("43004")
    elif _ESCAPE.search(await request.read()):
        raise Refused("40033")


def check_upload(kind: str, name: str, size: int) -> None:
    if kind not in MEDIA:
        raise Refused("40004")
    most, endings = MEDIA[kind]
    if PurePath(name).suffix.lower() not in endings:
        raise Refused("40005")
    if not 0 < size <= most:
        raise Refused("40006")
