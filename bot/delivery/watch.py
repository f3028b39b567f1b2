"""What the program cannot work without, looked at every half minute: data base, disks, clock, and how the platforms take us.

What is wrong stands in the log once, in words. What has failed and is still so at the next look is told to the
administrators, straight through the platforms rather than through the outbox, for that may be what has failed. Where no
platform takes it either, it stands below the answer to the next thing they say: an answer needs no permission.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence

from bot.chat import Address, PlatformTrouble, Postman, Reply
from bot.domain.people import Person, Role, Roster
from bot.ground.diagnosis import Condition, Diagnosis
from bot.store import Store, Work
from bot.store.trouble import FULL, Words, trouble_of

log = logging.getLogger(__name__)

EVERY_S = 30.0
ESSENTIAL = ("disk", "clock")
"""Without these nothing that is said is dealt with, however well the data base answers."""

Found = Mapping[str, Diagnosis]
Look = Callable[[], Awaitable[Found]]


class Watch:
    """`folders` says how the disks are; `looks` how each platform takes us."""

    def __init__(
        self,
        store: Store,
        folders: Callable[[], Sequence[Diagnosis]],
        looks: Sequence[Look],
        postmen: Mapping[str, Postman],
    ) -> None:
        self._store, self._folders, self._looks, self._postmen = store, folders, looks, postmen
        self._admins: Sequence[Sequence[Address]] = ()
        self._told: set[str] = set()
        self._untold: dict[str, set[Address]] = {}
        self.found: Found = {}

    @property
    def deaf(self) -> str:
        """What keeps this process from dealing with anything; empty where nothing does."""
        return next((w for w in ESSENTIAL if w in self.found and self.found[w].state is Condition.FAIL), "")

    def news(self, address: Address) -> str:
        """What an administrator could not be told otherwise; empty for anybody else."""
        if not self._untold:
            return ""
        untold = [what for what, whom in self._untold.items() if address in whom]
        return "\n".join(_to_admin(self.found[what]) for what in untold if what in self.found)

    async def round(self) -> int:
        """One look; never again at once."""
        before, self.found = self.found, await self._look()
        for what, one in self.found.items():
            if what not in before or (before[what].state, before[what].code) != (one.state, one.code):
                log.log(
                    logging.ERROR if one.state is Condition.FAIL else logging.WARNING, "%s", _in_the_log(one)
                )
            elif one.state is Condition.FAIL and what not in self._told:
                self._told.add(what)
                await self._tell(what, one)
        for what in before.keys() - self.found.keys():
            log.warning("%s：已恢复", before[what].step)
            self._told.discard(what)
            self._untold.pop(what, None)
        return 0

    async def _look(self) -> Found:
        found: dict[str, Diagnosis] = {}
        try:
            self._admins = await self._store.run(self._addresses)
        except Exception as error:  # noqa: BLE001 - whatever it is, the data base does not serve
            found["database"] = _base(trouble_of(error) or ("数据库出错", "请执行 fivestar doctor"))
        short = [one for one in await asyncio.to_thread(self._folders) if one.state is not Condition.OK]
        if short:
            found["disk"] = max(short, key=lambda one: one.state is Condition.FAIL)
            if found.get("database") == FULL_BASE:  # one sentence is enough for both
                del found["database"]
        for look in self._looks:
            found |= await look()
        return found

    def _addresses(self, work: Work) -> list[list[Address]]:
        """Of every administrator: where he is reached, then by his account on each other platform.

        Found out while writing something: a full disk can still be read.
        """
        work.leases.take("watch", "watch", EVERY_S)
        return [
            list(dict.fromkeys([work.people.reach(admin), *self._accounts(work.people.roster(), admin)]))
            for admin in work.people.roster().holders(Role.SYSADMIN, work.today)
        ]

    def _accounts(self, roster: Roster, admin: Person) -> list[Address]:
        ways = (Address(name, admin.account_on(name)) for name in self._postmen)
        return [way for way in ways if roster.at(way.platform, way.user) is admin]

    async def _tell(self, what: str, one: Diagnosis) -> None:
        for addresses in self._admins:
            if not await self._reached(addresses, Reply(_to_admin(one)), f"trouble:{what}"):
                self._untold.setdefault(what, set()).update(addresses)

    async def _reached(self, addresses: Sequence[Address], reply: Reply, key: str) -> bool:
        for address in addresses:
            postman = self._postmen.get(address.platform)
            if postman is None:
                continue
            try:
                await postman.deliver(postman.render(address, reply, key))
            except PlatformTrouble:
                continue
            return True
        return False


def _base(words: Words) -> Diagnosis:
    return Diagnosis("数据库", Condition.FAIL, *words)


FULL_BASE = _base(FULL)


def _in_the_log(one: Diagnosis) -> str:
    code = f"（错误码 {one.code}）" if one.code else ""
    return f"{one.step}：{one.reason}{code}。{one.cure}。"


def _to_admin(one: Diagnosis) -> str:
    return f"【系统提醒】{_in_the_log(one)}"
