"""Who is in the organisation, as its application may see it [dingtalk 14]."""

from collections.abc import AsyncIterator, Collection

from bot.chat import FoundPeople, LookUp, Member, PlatformTrouble, Undeliverable
from bot.config import DingTalk
from bot.ground.exchange import Json
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.guide import APP
from bot.platforms.dingtalk.refusals import refused_step

ROOT, PAGE = 1, 100
GONE = frozenset({"33012", "60121", "60111", "40003", "60019"})
"""There is no such account."""
FORBIDDEN = frozenset({"60011", "50002", "50004"})
"""The application may not see it."""


def directory(section: DingTalk) -> LookUp:
    async def look_up(accounts: Collection[str]) -> FoundPeople:
        client = DingTalkClient(section)
        try:
            members = await _members(client)
            gone = [one for one in accounts if one not in members and await _is_gone(client, one)]
            return FoundPeople(tuple(members.values()), frozenset(gone))
        finally:
            await client.close()

    return look_up


def explained(trouble: PlatformTrouble, section: DingTalk) -> str:
    """Why the platform does not tell its people, and the cure; empty where that is not known."""
    if trouble.code in FORBIDDEN:
        return (
            f"应用没有看钉钉通讯录的权限。请在{APP} → 权限管理 中申请成员信息读权限、通讯录部门信息读权限和"
            "通讯录部门成员读权限，范围选全部员工，再发布新版本。"
        )
    if trouble.code in ("60020", "invalidClientIdOrSecret"):
        found = refused_step(trouble, section)
        return f"{found.reason}。{found.cure}。"
    return ""


async def _members(client: DingTalkClient) -> dict[str, Member]:
    """By account, each with the names of the departments that he belongs to."""
    homes: dict[str, list[str]] = {}
    names: dict[str, str] = {}
    async for id_, department in _departments(client):
        async for one in _people(client, id_):
            account = str(one["userid"]).lower()
            names[account] = str(one["name"])
            homes.setdefault(account, []).extend([department] if department else [])
    return {account: Member(account, name, tuple(homes[account])) for account, name in names.items()}


async def _departments(client: DingTalkClient) -> AsyncIterator[tuple[int, str]]:
    """The organisation itself, without a name, and all that is below it."""
    left = [(ROOT, "")]
    while left:
        id_, name = left.pop(0)
        yield id_, name
        below = await client.oapi("topapi/v2/department/listsub", {"dept_id": id_})
        left += [(int(one["dept_id"]), str(one["name"])) for one in below.get("result") or ()]


async def _people(client: DingTalkClient, department: int) -> AsyncIterator[Json]:
    cursor: int | None = 0
    while cursor is not None:
        asked = {"dept_id": department, "cursor": cursor, "size": PAGE}
        page = (await client.oapi("topapi/user/listsimple", asked))["result"]
        for one in page["list"]:
            yield one
        cursor = int(page["next_cursor"]) if page.get("has_more") else None


async def _is_gone(client: DingTalkClient, account: str) -> bool:
    try:
        await client.user(account)
    except Undeliverable as refused:
        if str(refused.code) in GONE:
            return True
        raise
    return False
