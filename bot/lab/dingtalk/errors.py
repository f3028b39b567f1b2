"""The two ways in which the platform refuses: a named code with an HTTP status, or a number in an answer of 200."""

import json

from aiohttp import web

REQUEST = "00000000-0000-0000-0000-000000000000"


class Refused(Exception):
    """A call that is not carried out."""

    def __init__(self, code: str, status: int = 400, **more: object) -> None:
        super().__init__(code)
        self.code, self.status, self.more = code, status, more

    def answered(self) -> web.Response:
        document = {"code": self.code, "requestid": REQUEST, "message": "…", **self.more}
        return shown(document, self.status)


def numbered(code: int, **more: object) -> web.Response:
    """An answer of the older API; codes of the gate before it come in an envelope."""
    if code in (40014, 60011, 90018):
        inner = {"sub_code": str(code), "sub_msg": "…"}
        return shown({"errcode": 88, "errmsg": "ding talk error", "request_id": REQUEST, **inner})
    return shown({"errcode": code, "errmsg": "ok" if not code else "…", "request_id": REQUEST, **more})


def shown(document: object, status: int = 200) -> web.Response:
    return web.json_response(document, status=status, dumps=lambda d: json.dumps(d, ensure_ascii=False))
