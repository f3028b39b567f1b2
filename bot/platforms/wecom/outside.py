"""The callback address, called as the platform does when the settings are saved [wecom 1]."""

import asyncio
import secrets
from urllib.parse import urlencode, urlsplit

import aiohttp

from bot.ground.clock import Clock
from bot.ground.diagnosis import Condition, Diagnosis
from bot.ground.outgoing import session
from bot.platforms.unreachable import unreachable
from bot.platforms.wecom.envelope import Seal
from bot.platforms.wecom.settings import WeComSettings

STEP = "回调地址"
PATIENCE = aiohttp.ClientTimeout(total=5)
PLATFORM_WAITS_S = 1.0

_BEHIND = "反向代理通了，但助手没有应答"
_ANSWERS = {
    403: (
        "正在运行的助手用的是另一组 Token 或 EncodingAESKey",
        "改过配置后请重启 fivestar serve",
    ),
    404: ("这个路径没有转给助手", "请在反向代理里把 {path} 原样转给助手"),
    502: (_BEHIND, "请启动 fivestar serve，并核对反向代理里的端口"),
    503: (_BEHIND, "请启动 fivestar serve，并核对反向代理里的端口"),
    504: (_BEHIND, "请启动 fivestar serve，并核对反向代理里的端口"),
}


async def called(settings: WeComSettings, public_url: str, clock: Clock) -> Diagnosis:
    """Whether the address answers with the bare echo, and in time."""
    if not public_url:
        cure = "请在 [server] public_url 填写企业微信能访问的地址，如 https://bot.example.gov.cn"
        return Diagnosis(STEP, Condition.FAIL, "没有填写对外地址，企业微信的消息送不进来", cure)
    address, echo = f"{public_url}{settings.callback_path}", secrets.token_hex(8)
    began = asyncio.get_running_loop().time()
    try:
        async with (
            session(settings.proxy, PATIENCE) as outside,
            outside.get(f"{address}?{_query(settings, echo, clock)}", allow_redirects=False) as answer,
        ):
            status, body = answer.status, await answer.content.read(1024)
    except (aiohttp.ClientError, TimeoutError, OSError) as error:
        return _nobody(type(error).__name__, public_url, settings.callback_path)
    if status != 200 or body != echo.encode():
        return _other_answer(status, settings.callback_path)
    if asyncio.get_running_loop().time() - began > PLATFORM_WAITS_S:
        return Diagnosis(
            STEP, Condition.WARN, "应答超过1秒，在后台保存时可能失败", "请检查反向代理和服务器的负荷"
        )
    return Diagnosis(STEP, Condition.OK, f"{address} 应答正确")


def _query(settings: WeComSettings, echo: str, clock: Clock) -> str:
    seal = Seal(settings.token, settings.encoding_aes_key, settings.corp_id)
    stamp, nonce, sealed = str(int(clock().timestamp())), secrets.token_hex(5), seal.seal(echo)
    signature = seal.sign(stamp, nonce, sealed)
    return urlencode({"msg_signature": signature, "timestamp": stamp, "nonce": nonce, "echostr": sealed})


def _nobody(code: str, public_url: str, path: str) -> Diagnosis:
    reason, cure = unreachable(code, urlsplit(public_url).netloc)
    if code in ("ClientConnectorError", "ServerDisconnectedError", "ClientOSError"):
        cure = f"请启动 fivestar serve，并在反向代理里把 {path} 转给它；防火墙要放行"
    return Diagnosis(STEP, Condition.FAIL, reason, cure, code)


def _other_answer(status: int, path: str) -> Diagnosis:
    other = (
        "应答的不是助手，可能是登录页或别的网站",
        "请在反向代理里把 {path} 原样转给助手，不要求登录",
    )
    reason, cure = _ANSWERS.get(status, other)
    return Diagnosis(STEP, Condition.FAIL, reason, cure.format(path=path), f"http {status}")
