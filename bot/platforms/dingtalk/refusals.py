"""Where and why the platform refused a call, and the cure: for the doctor, and for who watches."""

import re
from collections.abc import Mapping
from urllib.parse import urlsplit

from bot.chat import PlatformTrouble
from bot.config import DingTalk
from bot.ground.diagnosis import Condition, Diagnosis
from bot.platforms.dingtalk.guide import APP, CREDENTIALS, FEATURES
from bot.platforms.unreachable import unreachable

CONNECTION, SECRET, LINE, ROBOT, ALLOWANCE = "连接钉钉", "Client ID和Secret", "长连接", "机器人", "每月用量"
_PUBLISHED = "改后要在“版本管理与发布”中发布新版本"
_SECRET = (
    SECRET,
    "这对 Client ID 和 Client Secret 不对",
    f"请核对 [dingtalk] client_id 和 client_secret：{CREDENTIALS}",
)
_LINE = (
    LINE,
    "钉钉不让助手建立长连接",
    f"请在{APP} → {FEATURES} 中把消息接收模式设为 Stream 模式，{_PUBLISHED}",
)
_ALLOWANCE = (ALLOWANCE, "本月的用量已经用完", "到下月1日恢复；可请钉钉管理员购买用量包或升级版本")
_ADDRESS = (
    ROBOT,
    "本机的出口IP不在钉钉的白名单里",
    f"请在{APP} → 安全设置 → 服务器出口IP 中加入本机访问外网时的IP",
)
_MEANINGS: Mapping[str, tuple[str, str, str]] = {
    "invalidClientIdOrSecret": _SECRET,
    "authFailed": _SECRET,
    "systemError": _LINE,
    "Forbidden.AccessDenied.ApiCountLimitForOrg": _ALLOWANCE,
    "90020": _ALLOWANCE,
    "Forbidden.AccessDenied.IpNotInWhiteList": _ADDRESS,
    "60020": _ADDRESS,
    "Forbidden.AccessDenied.AccessTokenPermissionDenied": (
        ROBOT,
        "应用没有使用机器人的权限",
        f"请在{APP} → 权限管理 中申请{{hint}}，{_PUBLISHED}",
    ),
}
_OTHER = (ROBOT, "机器人用不了", f"请核对 [dingtalk] robot_code，并确认机器人已经启用，{_PUBLISHED}")
_OF_THE_NETWORK = re.compile(r"[A-Z]\w+|http \d+|not json")


def refused_step(trouble: PlatformTrouble, section: DingTalk) -> Diagnosis:
    code = str(trouble.code)
    if code not in _MEANINGS and _OF_THE_NETWORK.fullmatch(code):
        host = urlsplit(section.api_base).netloc
        return Diagnosis(CONNECTION, Condition.FAIL, *unreachable(code, host), code)
    step, reason, cure = _MEANINGS.get(code, _OTHER)
    hint = f" {trouble.hint}" if trouble.hint else "机器人发送消息的权限"
    return Diagnosis(step, Condition.FAIL, reason, cure.format(hint=hint), code)
