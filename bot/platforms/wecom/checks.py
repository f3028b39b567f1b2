"""An application as the platform sees it, from the first connection to the roster's last account."""

import asyncio
from collections.abc import AsyncIterator, Mapping
from urllib.parse import urlsplit

from bot.chat import PlatformTrouble, Undeliverable
from bot.config import WeCom
from bot.ground.diagnosis import Condition, Diagnosis
from bot.ground.exchange import Json
from bot.platforms.setup import Surroundings
from bot.platforms.skew import clock_step
from bot.platforms.wecom.aibot.checks import reached
from bot.platforms.wecom.client import WeComClient
from bot.platforms.wecom.codes import APP, meaning
from bot.platforms.wecom.maker import settings_of
from bot.platforms.wecom.menu import diagnosed
from bot.platforms.wecom.outside import called
from bot.platforms.wecom.standing import APPLICATION, CONNECTION, CREDENTIALS, TRUSTED, refused_step

STAGES = (CONNECTION, CREDENTIALS, TRUSTED, APPLICATION)
"""What one call has to get past, in this order: who is refused at one has passed those before it."""

AT_ONCE = 10
NAMED = 5
"""So many accounts of one kind are named; of the others the number."""


async def check(section: WeCom, around: Surroundings) -> AsyncIterator[Diagnosis]:
    """Each step of each door, as far as the one before it allows."""
    if section.has_bot:
        yield await reached(section)
    if section.has_app:
        async for step in _application_steps(section, around):
            yield step


async def _application_steps(section: WeCom, around: Surroundings) -> AsyncIterator[Diagnosis]:
    settings = settings_of(section)
    async with WeComClient(settings) as client:
        application, refused = await _application(client, section)
        for stage in STAGES[: STAGES.index(refused.step if refused else APPLICATION)]:
            yield Diagnosis(stage)
        if refused:
            yield refused
        if client.standing.ahead_s is not None:
            yield clock_step(client.standing.ahead_s, section.max_skew_s)
        if application:
            yield Diagnosis(APPLICATION, Condition.OK, f"应用“{application.get('name', '')}”")
            yield _range(application)
            if around.people:
                yield await _accounts(client, around.people)
            yield _login(str(application.get("redirect_domain", "")), around.public_url)
            yield await diagnosed(client)
    yield await called(settings, around.public_url, around.clock)


async def _application(client: WeComClient, section: WeCom) -> tuple[Json, Diagnosis | None]:
    """What the platform says about the application, or where it refuses us."""
    try:
        known = next(iter(await client.applications()), {})
        if known.get("agentid", section.agent_id) != section.agent_id:
            return {}, _another(known)
        return await client.application(), None
    except PlatformTrouble as trouble:
        return {}, refused_step(trouble, section.api_base)


def _another(known: Json) -> Diagnosis:
    reason = f"这个 Secret 属于应用“{known['name']}”，它的 AgentId 是 {known['agentid']}"
    cure = f"请把 [wecom] agent_id 改为 {known['agentid']}；若不是这个应用，请换 Secret"
    return Diagnosis(APPLICATION, Condition.FAIL, reason, cure, "301002")


def _range(application: Json) -> Diagnosis:
    """Who is outside the range can neither write to the application nor hear from it."""
    if application.get("close"):
        return Diagnosis("可见范围", Condition.FAIL, *meaning("50003"), "50003")
    sizes = {
        "人": len(application.get("allow_userinfos", {}).get("user", ())),
        "个部门": len(application.get("allow_partys", {}).get("partyid", ())),
        "个标签": len(application.get("allow_tags", {}).get("tagid", ())),
    }
    if not any(sizes.values()):
        cure = f"请在管理后台 → {APP} → 可见范围 中加入全体党员所在的部门"
        return Diagnosis("可见范围", Condition.FAIL, "可见范围是空的，没有人能用这个应用", cure)
    return Diagnosis(
        "可见范围", Condition.OK, "、".join(f"{size}{unit}" for unit, size in sizes.items() if size)
    )


async def _accounts(client: WeComClient, people: Mapping[str, str]) -> Diagnosis:
    """Whether everybody on the roster is reached by the account that stands there, and is who he should be."""
    step, gate = "名册里的账号", asyncio.Semaphore(AT_ONCE)

    async def ask(account: str, name: str) -> str:
        async with gate:
            try:
                found = str((await client.user(account)).get("name") or name)
            except Undeliverable as refused:
                return f"{name}（{account}）{'没有这个账号' if refused.code == 60111 else '不在可见范围'}"
        return "" if found == name else f"{name}（{account}）在企业微信里是{found}"

    try:
        answers = await asyncio.gather(*(ask(account, name) for account, name in people.items()))
    except PlatformTrouble as trouble:
        return Diagnosis(step, Condition.WARN, "没有核对完", "请过几分钟再试", str(trouble.code))
    wrong = [answer for answer in answers if answer]
    if not wrong:
        return Diagnosis(step, Condition.OK, f"{len(people)}人都对得上")
    more = f"等{len(wrong)}人" if len(wrong) > NAMED else ""
    cure = "请改正名册里的账号后重新导入，或在管理后台调整应用的可见范围"
    return Diagnosis(step, Condition.WARN, "；".join(wrong[:NAMED]) + more, cure)


def _login(domain: str, public_url: str) -> Diagnosis:
    """The pages are opened by who the platform says it is, and it says so only to a domain that it trusts."""
    host = urlsplit(public_url).hostname or ""
    if host and host == domain.partition(":")[0]:
        return Diagnosis("网页登录", Condition.OK, f"可信域名 {domain}")
    cure = f"请在管理后台 → {APP} → 网页授权及JS-SDK 中把可信域名设为 {host or '对外地址的域名'}"
    reason = f"可信域名是 {domain}，与对外地址不一致" if domain else "没有设置可信域名，网页登录不了"
    return Diagnosis("网页登录", Condition.WARN, reason, cure)
