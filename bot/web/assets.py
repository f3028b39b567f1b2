"""Stylesheets and scripts: read once, when a page is first asked for, and kept by browsers until they change."""

import hashlib
from functools import cached_property
from pathlib import Path

from aiohttp import web

from bot.web.safety import HEADERS

FOLDER = Path(__file__).parent / "static"
KINDS = {".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml", ".png": "image/png"}
FOR_EVER = "public, max-age=31536000, immutable"


class Assets:
    def __init__(self, folder: Path = FOLDER) -> None:
        self._folder = folder

    @cached_property
    def _files(self) -> dict[str, bytes]:
        return {file.name: file.read_bytes() for file in self._folder.rglob("*") if file.suffix in KINDS}

    @cached_property
    def _marks(self) -> dict[str, str]:
        return {name: hashlib.sha256(data).hexdigest()[:12] for name, data in self._files.items()}

    def address(self, name: str) -> str:
        """/static/style.css?v=…: another one when the file has changed."""
        return f"/static/{name}?v={self._marks[name]}"

    async def serve(self, request: web.Request) -> web.Response:
        name = request.match_info["name"]
        if name not in self._files:
            raise web.HTTPNotFound
        current = request.query.get("v") == self._marks[name]
        return web.Response(
            body=self._files[name],
            content_type=KINDS[Path(name).suffix],
            charset="utf-8",
            headers=HEADERS | {"Cache-Control": FOR_EVER if current else "no-cache"},
        )
