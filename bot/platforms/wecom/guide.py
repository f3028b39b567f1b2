"""Setting up a self-built application: what has to be looked up in the console, and what to enter there afterwards."""

from collections.abc import Mapping, Sequence

from bot.chat import PlatformTrouble
from bot.config import WeCom
from bot.ground.chance import fresh_nonce
from bot.platforms.setup import ConsolePage, Guide, SetupQuestion, Wrong
from bot.platforms.wecom.aibot.guide import GUIDE as AIBOT
from bot.platforms.wecom.client import WeComClient
from bot.platforms.wecom.codes import APP, meaning
from bot.platforms.wecom.maker import settings_of

QUESTIONS = (
    SetupQuestion(
        "corp_id",
        "企业ID",
        "管理后台 → 我的企业 → 企业信息，在页面最下方",
        r"[0-9A-Za-z_-]{10,64}",
        "企业ID是18位左右的字母和数字，一般以 ww 开头，不是企业名称。",
    ),
    SetupQuestion(
        "agent_id",
        "AgentId",
        "管理后台 → 应用管理 → 自建 → 本应用。还没有时先“创建应用”，可见范围选全体党员所在的部门",
        r"[1-9][0-9]{0,14}",
        "AgentId 是一个数字，如 1000002。",
    ),
    SetupQuestion(
        "secret",
        "Secret",
        "同一页，点“查看”，会发到您的企业微信里",
        r"[0-9A-Za-z_-]{30,64}",
        "Secret 是43位的字母和数字，请整段复制。",
    ),
)
_BELONGS = {40013: "corp_id", 40001: "secret", 40091: "secret"}
"""Which answer an error code is about."""


def make_up() -> Mapping[str, str]:
    """The token and the key of the callback are ours to choose."""
    return {"token": fresh_nonce()[:32], "encoding_aes_key": f"{fresh_nonce()[:42]}0"}  # 32 bytes in base64


async def refused(section: WeCom) -> Wrong | None:
    """Whether the platform takes id and secret; everything else is for the doctor."""
    async with WeComClient(settings_of(section)) as client:
        try:
            await client.applications()
        except PlatformTrouble as trouble:
            if isinstance(trouble.code, int) and trouble.code in _BELONGS:
                return Wrong(_BELONGS[trouble.code], f"{meaning(str(trouble.code))[0]}，企业微信不接受。")
    return None


async def pages(section: WeCom, public_url: str) -> Sequence[ConsolePage]:
    """In the order in which the console allows them: a trusted address can be entered only after the callback is saved."""
    callback = (
        ("URL", f"{public_url}{section.callback_path}"),
        ("Token", section.token.get_secret_value()),
        ("EncodingAESKey", section.encoding_aes_key.get_secret_value()),
    )
    address = await _seen_address(section)
    trusted = "本机已在其中，不用再加" if address is None else address or "请向网管询问本机访问外网时的IP"
    return (
        ConsolePage(f"{APP} → 接收消息 → 设置API接收", callback, "点“保存”时助手必须正在运行"),
        ConsolePage(f"{APP} → 企业可信IP", (("IP", trusted),), "约1分钟后生效"),
        ConsolePage(
            f"{APP} → 网页授权及JS-SDK → 可信域名",
            (("域名", public_url.partition("://")[2]),),
            "网页登录要用",
        ),
    )


async def _seen_address(section: WeCom) -> str | None:
    """The address that the platform sees us come from and does not trust; None where it does, empty where it did not say."""
    async with WeComClient(settings_of(section)) as client:
        try:
            await client.applications()
        except PlatformTrouble as trouble:
            return trouble.hint
    return None


GUIDE = Guide("企业微信自建应用", QUESTIONS, pages, make_up, refused, calls_us=True)
GUIDES = {"aibot": AIBOT, "wecom": GUIDE}
"""The shorter way first."""
