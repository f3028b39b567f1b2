"""`fivestar serve`: the bot."""

import asyncio
import errno
import logging
import signal
from typing import Annotated

import typer
from aiohttp import web

from bot.app import build
from bot.commands.common import DEFAULT_CONFIG, ConfigOption, fail, open_store, read_settings
from bot.commands.house import font_of, standard_of
from bot.ground.clock import wall_clock
from bot.ground.logs import set_up_logging
from bot.tasks import ProcessRole

log = logging.getLogger(__name__)

BACKLOG = 1024
"""A whole court signs in at once; a connection that finds the queue full is tried again only a second later."""


def serve(
    config: ConfigOption = DEFAULT_CONFIG,
    role: Annotated[
        ProcessRole, typer.Option("--role", help="all：收发都管；web：只收消息；worker：只发消息和提醒")
    ] = ProcessRole.ALL,
) -> None:
    """运行助手；SIGTERM 或 Ctrl-C 后办完手头的事再退出"""
    settings = read_settings(config)
    standard = standard_of(settings)
    set_up_logging(settings.log.level, settings.log.format)
    application = build(settings, standard, open_store(config), wall_clock, font_of(settings), role)
    port = settings.server.health_port if role is ProcessRole.WORKER else settings.server.port
    asyncio.run(run_until_told(application.web_app, settings.server.host, port))


async def run_until_told(app: web.Application, host: str, port: int | None, greeting: str = "") -> None:
    """Run, and serve where a port is given, until SIGTERM or SIGINT; then take no new connections and finish what is in hand."""
    told = asyncio.Event()
    loop = asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, told.set)
    # one line per request costs as much as handling it (measured): no access log
    runner = web.AppRunner(app, access_log=None, shutdown_timeout=5.0)
    await runner.setup()
    try:
        if port is not None:
            await web.TCPSite(runner, host, port, backlog=BACKLOG).start()
    except OSError as error:
        await runner.cleanup()
        reason = "端口已被别的程序占用" if error.errno == errno.EADDRINUSE else error.strerror
        fail(f"[server] 监听 {host}:{port} 失败：{reason}。请换一个端口，或停掉占用它的程序。")
    log.info("listening on %s:%s", host, port)
    if greeting:
        print(greeting, flush=True)
    await told.wait()
    await runner.cleanup()
