"""Setting up an AI bot: two values from the page on which it is made, and nothing that has to be reached from outside."""

from collections.abc import Sequence

from bot.chat import TemporaryTrouble, Undeliverable
from bot.config import WeCom
from bot.ground.outgoing import session
from bot.platforms.setup import ConsolePage, Guide, SetupQuestion, Wrong
from bot.platforms.wecom.aibot.connecting import connected, subscribe
from bot.platforms.wecom.aibot.settings import aibot_settings_of

QUESTIONS = (
    SetupQuestion(
        "bot_id",
        "Bot ID",
        "企业微信 → 工作台 → 智能机器人 → 创建 → 手动创建 → 页面最下方“API模式创建” → 连接方式选“使用长连接”",
        r"[0-9A-Za-z_-]{8,128}",
        "Bot ID 是一串字母和数字，一般以 aib 开头，请整段复制。",
    ),
    SetupQuestion(
        "bot_secret",
        "Secret",
        "同一页，点“获取”。只显示一次，复制后请点“保存”",
        r"[0-9A-Za-z_-]{16,128}",
        "Secret 是一长串字母和数字，请整段复制。",
    ),
)


async def refused(section: WeCom) -> Wrong | None:
    """Whether the platform takes the two; what was connected with them before is thrown out by it."""
    settings = aibot_settings_of(section)
    async with session(settings.proxy) as outside:
        try:
            async with connected(settings, outside, lambda _line, _frame: None) as (line, _):
                await subscribe(line, settings)
        except TemporaryTrouble:
            return None
        except Undeliverable:
            return Wrong("bot_secret", "Bot ID 和 Secret 对不上，企业微信不接受。请重新复制 Secret。")
    return None


async def pages(_section: WeCom, _public_url: str) -> Sequence[ConsolePage]:
    return (
        ConsolePage("智能机器人 → 编辑 → 可使用的成员", (("成员", "全体党员所在的部门"),)),
        ConsolePage(
            "企业微信 → 搜索机器人的名称", (("发一句", "帮助"),), "每位党员都要先说一句，以后的通知才发得到"
        ),
    )


GUIDE = Guide("企业微信智能机器人（最快，不需要对外地址）", QUESTIONS, pages, refused=refused)
