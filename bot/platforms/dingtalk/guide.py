"""Setting up an application with a robot: two things to look up in the console, and what to switch on there."""

from collections.abc import Sequence

from bot.chat import PlatformTrouble
from bot.config import DingTalk
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.setup import ConsolePage, Guide, SetupQuestion, Wrong

APP = "钉钉开发者后台 → 应用开发 → 本应用"
CREDENTIALS = f"{APP} → 凭证与基础信息"
QUESTIONS = (
    SetupQuestion(
        "client_id",
        "Client ID",
        f"{CREDENTIALS}（没有就先创建“企业内部应用”）",
        r"[0-9A-Za-z_-]{10,64}",
        "Client ID 是20位左右的字母和数字，一般以 ding 开头，也叫 AppKey。",
    ),
    SetupQuestion(
        "client_secret",
        "Client Secret",
        "同一页",
        r"[0-9A-Za-z_-]{30,128}",
        "Client Secret 是64位左右的字母和数字，也叫 AppSecret，请整段复制。",
    ),
)
PERMISSIONS = (
    "企业内机器人发送消息权限",
    "成员信息读权限",
    "通讯录个人信息读权限",
    "通讯录部门信息读权限",
    "通讯录部门成员读权限",
    "互动卡片实例写权限",
)
FEATURES = "机器人"


async def refused(section: DingTalk) -> Wrong | None:
    """Whether the platform takes id and secret; everything else is for the doctor."""
    client = DingTalkClient(section)
    try:
        await client.check_credentials()
    except PlatformTrouble as trouble:
        if trouble.code == "invalidClientIdOrSecret":
            return Wrong("client_secret", "钉钉不接受这对 Client ID 和 Client Secret。")
    finally:
        await client.close()
    return None


async def pages(section: DingTalk, public_url: str) -> Sequence[ConsolePage]:
    """In the order in which the console allows them. Nothing of it counts before a version is published."""
    by_http = section.mode == "http"
    mode = (
        (("消息接收模式", "HTTP模式"), ("消息接收地址", f"{public_url}/dingtalk/robot"))
        if by_http
        else (("消息接收模式", "Stream模式"),)
    )
    login = [
        ConsolePage(
            f"{APP} → 安全设置",
            (("重定向URL（回调域名）", f"{public_url}/login/dingtalk"),),
            "网页登录要用",
        )
    ]
    return [
        ConsolePage(f"{APP} → 添加应用能力 → {FEATURES}", mode, "填好名称和简介后点“发布”"),
        ConsolePage(f"{APP} → 权限管理", [("申请权限", name) for name in PERMISSIONS]),
        *(login if public_url else []),
        ConsolePage(
            f"{APP} → 版本管理与发布",
            (("可使用范围", "全体党员所在的部门"),),
            "以上各项都要发布新版本后才生效",
        ),
    ]


GUIDE = Guide("钉钉", QUESTIONS, pages, refused=refused)
