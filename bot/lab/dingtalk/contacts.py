"""The organisation's people and departments, as its application may see them [dingtalk 14]."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from aiohttp import web

from bot.ground.exchange import Json
from bot.lab.dingtalk.errors import Refused

ROOT, LONGEST_PAGE = 1, 100


@dataclass
class FakeContacts:
    """Account → name; the departments stand side by side below the organisation."""

    people: Mapping[str, str]
    units: dict[int, str] = field(default_factory=dict)
    belongs: dict[str, tuple[int, ...]] = field(default_factory=dict)
    """Account → departments; the organisation itself unless it says."""

    async def user(self, request: web.Request) -> Json:
        account = (await request.json()).get("userid")
        if account not in self.people:
            raise Refused("33012")
        return {
            "result": {
                "userid": account,
                "name": self.people[account],
                "dept_id_list": list(self._of(account)),
            }
        }

    async def departments(self, request: web.Request) -> Json:
        parent = (await request.json())["dept_id"]
        below = self.units.items() if parent == ROOT else ()
        return {"result": [{"dept_id": id_, "name": name, "parent_id": ROOT} for id_, name in below]}

    async def members(self, request: web.Request) -> Json:
        """A page of two at a time."""
        asked = await request.json()
        self._check_page(asked)
        there = [account for account in self.people if asked["dept_id"] in self._of(account)]
        page = there[asked["cursor"] : asked["cursor"] + min(asked["size"], 2)]
        after = asked["cursor"] + len(page)
        listed = [{"userid": account, "name": self.people[account]} for account in page]
        return {"result": {"list": listed, "has_more": after < len(there), "next_cursor": after}}

    def _check_page(self, asked: Json) -> None:
        if asked["dept_id"] not in (ROOT, *self.units):
            raise Refused("60003")
        if asked["cursor"] < 0:
            raise Refused("40068")
        if not 0 < asked["size"] <= LONGEST_PAGE:
            raise Refused("40069")

    def _of(self, account: str) -> tuple[int, ...]:
        return self.belongs.get(account, (ROOT,))
