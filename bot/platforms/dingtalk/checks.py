"""An application as the platform sees it, from the first connection to the roster's last account."""

import asyncio
from collections.abc import AsyncIterator, Mapping

from bot.chat import PlatformTrouble, Undeliverable
from bot.config import DingTalk
from bot.ground.diagnosis import Condition, Diagnosis
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.refusals import CONNECTION, LINE, ROBOT, SECRET, refused_step
from bot.platforms.setup import Surroundings
from bot.platforms.skew import clock_step

ALLOWED_S = 3600
"""So far off a post may be that comes by HTTP."""
NOT_THERE = frozenset({"33012", "60121", "60111", "40003"})
NAMED = 5


async def check(section: DingTalk, around: Surroundings) -> AsyncIterator[Diagnosis]:
    """Each step, as far as the one before it allows."""
    client = DingTalkClient(section)
    try:
        refused = await _credentials(client, section)
        if refused is not None:
            if refused.step == SECRET:
                yield Diagnosis(CONNECTION)
            yield refused
            return
        yield Diagnosis(CONNECTION)
        yield Diagnosis(SECRET)
        if client.ahead_s is not None:
            yield clock_step(client.ahead_s, ALLOWED_S if section.mode == "http" else 0)
        if section.mode == "stream":
            yield await _line(client, section)
        yield await _robot(client, section)
        yield await _accounts(client, around.people)
    finally:
        await client.close()


async def _credentials(client: DingTalkClient, section: DingTalk) -> Diagnosis | None:
    try:
        await client.check_credentials()
    except PlatformTrouble as trouble:
        return refused_step(trouble, section)
    return None


async def _line(client: DingTalkClient, section: DingTalk) -> Diagnosis:
    """A ticket is asked for and left unused."""
    try:
        await client.open_connection({"subscriptions": []})
    except PlatformTrouble as trouble:
        return refused_step(trouble, section)
    return Diagnosis(LINE)


async def _robot(client: DingTalkClient, section: DingTalk) -> Diagnosis:
    """Asks for a file that is not there: whoever may not ask hears something else."""
    try:
        await client.media("0")
    except PlatformTrouble as trouble:
        return (
            Diagnosis(ROBOT)
            if trouble.code == "invalidParameter.downloadCode"
            else refused_step(trouble, section)
        )
    return Diagnosis(ROBOT)


async def _accounts(client: DingTalkClient, people: Mapping[str, str]) -> Diagnosis:
    """Whether everybody on the roster is there under that account, and is who he should be."""
    step = "名册里的钉钉账号"

    async def ask(account: str, name: str) -> str:
        try:
            found = str((await client.user(account)).get("name") or name)
        except Undeliverable as refused:
            return (
                f"{name}（{account}）{'没有这个账号' if refused.code in NOT_THERE else '不在应用的权限范围'}"
            )
        return "" if found == name else f"{name}（{account}）在钉钉里是{found}"

    try:
        answers = await asyncio.gather(*(ask(account, name) for account, name in people.items()))
    except PlatformTrouble as trouble:
        return Diagnosis(step, Condition.WARN, "没有核对完", "请过几分钟再试", str(trouble.code))
    wrong = [answer for answer in answers if answer]
    if not wrong:
        return Diagnosis(step, Condition.OK, f"{len(people)}人都对得上")
    more = f"等{len(wrong)}人" if len(wrong) > NAMED else ""
    cure = "请在名册的“钉钉账号”一列填写通讯录里的 UserID 后重新导入，或调整应用的可使用范围"
    return Diagnosis(step, Condition.WARN, "；".join(wrong[:NAMED]) + more, cure)
