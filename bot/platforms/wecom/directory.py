"""Who is in the unit, as the application may see it [wecom 24]. An AI bot alone sees nobody."""

import asyncio
from collections.abc import Collection

from bot.chat import FoundPeople, LookUp, Member, Undeliverable
from bot.config import WeCom
from bot.platforms.wecom.client import WeComClient
from bot.platforms.wecom.maker import settings_of

AT_ONCE = 10
UNKNOWN = 60111
"""There is no such account any more; whoever is merely outside the application's range gets another code."""


def directory(section: WeCom) -> LookUp | None:
    async def look_up(accounts: Collection[str]) -> FoundPeople:
        async with WeComClient(settings_of(section)) as client:
            members = await _members(client)
            unseen = [account for account in accounts if account not in members]
            return FoundPeople(tuple(members.values()), frozenset(await _gone(client, unseen)))

    return look_up if section.has_app else None


async def _members(client: WeComClient) -> dict[str, Member]:
    """By account, each with the names of all departments that he belongs to."""
    names = {int(one["id"]): str(one["name"]) for one in await client.departments()}
    found: dict[str, Member] = {}
    gate = asyncio.Semaphore(AT_ONCE)

    async def of(department: int) -> None:
        async with gate:
            for one in await client.users(department):
                account = str(one["userid"]).lower()
                homes = tuple(names[id_] for id_ in one.get("department", ()) if id_ in names)
                found[account] = Member(account, str(one["name"]), homes)

    await asyncio.gather(*map(of, names))
    return found


async def _gone(client: WeComClient, accounts: list[str]) -> list[str]:
    gate = asyncio.Semaphore(AT_ONCE)

    async def is_gone(account: str) -> bool:
        async with gate:
            try:
                await client.user(account)
            except Undeliverable as refused:
                return refused.code == UNKNOWN
            return False

    answers = await asyncio.gather(*map(is_gone, accounts))
    return [account for account, gone in zip(accounts, answers, strict=True) if gone]
