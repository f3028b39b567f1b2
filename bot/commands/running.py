"""Whether the bot is running on this machine, asked as a probe asks."""

import aiohttp

from bot.config import Settings
from bot.ground.diagnosis import Condition, Diagnosis
from bot.ground.outgoing import session

STEP = "助手"
PATIENCE = aiohttp.ClientTimeout(total=5)
_WRONG = {
    "database": ("在运行，但连不上数据库", "请看上面“数据库”一项；已经好了的话，半分钟后再试"),
    "schema": ("在运行，但数据库结构不是它的版本", "请执行 fivestar db upgrade，再重启 fivestar serve"),
    "courier": ("在运行，但不再发送消息", "请重启 fivestar serve"),
    "disk": ("在运行，但磁盘写不进", "请看上面“磁盘”一项"),
    "clock": ("在运行，但因为时钟不准，不办理收到的消息", "请看“本机时钟”一项"),
}


async def running(settings: Settings) -> Diagnosis:
    host, port = settings.server.host, settings.server.port
    here = "127.0.0.1" if host in ("0.0.0.0", "::") else host  # noqa: S104 - where it listens, not where we do
    try:
        async with session(timeout=PATIENCE) as client, client.get(f"http://{here}:{port}/readyz") as answer:
            wrong = (await answer.json()).get("wrong")
    except (aiohttp.ClientConnectionError, TimeoutError):
        return Diagnosis(STEP, Condition.WARN, "没有在本机运行", "请启动：fivestar serve")
    except (aiohttp.ClientError, ValueError, AttributeError):
        cure = "请在 [server] port 换一个端口，或停掉占用它的程序"
        return Diagnosis(STEP, Condition.FAIL, f"{port} 端口上是别的程序", cure)
    if wrong in _WRONG:
        return Diagnosis(STEP, Condition.FAIL, *_WRONG[wrong])
    return Diagnosis(STEP, Condition.OK, "正在运行")
