"""WeCom's error codes and what to do about each [wecom 15]. Only codes are matched, never the words."""

from collections.abc import Mapping

from bot.chat import TemporaryTrouble, Undeliverable

OK = 0
STALE_TOKEN = frozenset({40001, 40014, 41001, 42001})
"""An ordinary call refused its token: fetch a fresh one once, repeat once."""

RETRY = frozenset({-1, 45033})
PAUSE_S: Mapping[int, float] = {
    45009: 30.0,
    60020: 30.0,
    48006: 30.0,
    40001: 60.0,
    40013: 60.0,
    40014: 60.0,
    42001: 60.0,
    40091: 60.0,
}
"""Trouble that is everybody's: hold all sending back for that long before one probe [program 10]."""

CARD_THERE = 42014
"""A card of that `task_id` was sent before."""
EVERYBODYS = frozenset({40056, 301002, 48002, 50003})
"""Refusals that no other message would escape either: the application itself is set up wrongly, or closed."""

CARD_REFUSED = frozenset({43012, *range(42027, 42052)})
"""A card this application or client cannot show: its text goes out instead."""


def trouble(code: int, answer: Mapping[str, object]) -> TemporaryTrouble | Undeliverable:
    """The exception for an error code. 60020 keeps the address that WeCom saw: the operator needs it."""
    hint = _seen_address(str(answer.get("errmsg", ""))) if code == 60020 else ""
    if code in PAUSE_S:
        return TemporaryTrouble(code, hint, pause=PAUSE_S[code])
    if code in RETRY:
        return TemporaryTrouble(code)
    return Undeliverable(code)


def _seen_address(message: str) -> str:
    _, _, rest = message.partition("from ip: ")
    return rest.split(",")[0].strip()[:45]


APP = "应用管理 → 本应用"
"""The page of the console on which most of it stands."""

_MEANINGS: Mapping[str, tuple[str, str]] = {
    "-1": ("企业微信系统繁忙", "请过几分钟再试"),
    "40001": ("Secret 不对", f"请核对 [wecom] secret：管理后台 → {APP} → Secret"),
    "40013": ("企业ID 不对", "请核对 [wecom] corp_id：管理后台 → 我的企业 → 企业信息 → 企业ID"),
    "40091": (
        "Secret 不属于这个企业",
        f"请核对 [wecom] corp_id 和 secret，两项应取自同一个企业的管理后台 → {APP}",
    ),
    "45009": ("调用超过了企业微信的频率限制", "不用处理，过一阵自动恢复；天天如此时请减少提醒"),
    "48002": ("这个 Secret 没有调用权限", f"请换用自建应用的 Secret：管理后台 → {APP} → Secret"),
    "48006": ("应用长期没有使用，接口权限被收回", f"请在管理后台 → {APP} 重新启用"),
    "50003": ("应用已停用", f"请在管理后台 → {APP} 启用"),
    "60020": ("本机的出口IP不在企业可信IP里", f"请在管理后台 → {APP} → 企业可信IP 中加入，约1分钟后生效"),
    "81013": ("该账号不在应用的可见范围内或已停用", "请在企业微信后台检查可见范围"),
    "60111": ("企业微信里没有这个账号", "请核对名册中的账号"),
    "60011": ("该账号不在应用的可见范围内", "请在企业微信后台调整可见范围"),
    "40056": ("应用的 AgentId 不正确", "请核对配置 [wecom] agent_id"),
    "301002": ("应用的 AgentId 与 Secret 不是同一个应用", "请核对配置"),
    "40058": ("消息格式被拒绝", "请把错误码告诉开发者"),
    "44004": ("消息内容为空", "请把错误码告诉开发者"),
}


def meaning(code: str, seen: str = "") -> tuple[str, str]:
    """What an error code says and what can be done about it; `seen` is the address that the platform saw (60020)."""
    reason, cure = _MEANINGS.get(code, ("企业微信拒绝了", "请按错误码查阅企业微信文档，或联系企业微信管理员"))
    return (f"本机的出口IP {seen} 不在企业可信IP里" if seen else reason), cure


def cure(code: str) -> str:
    """Both in a sentence for the administrator."""
    return "，".join(meaning(code)) + "。"
