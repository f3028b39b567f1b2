"""`fivestar` = `python -m bot`: the list of commands. Only the module of the command that was asked for is loaded."""

import gc
import sys
from importlib import import_module
from importlib.util import find_spec
from typing import Annotated

import typer

from bot import __version__
from bot.commands.chinese import run

COMMANDS: dict[str, str] = {
    "demo": "demo:demo",
    "serve": "serve:serve",
    "init": "init:init",
    "doctor": "doctor:doctor",
    "chat": "chat:chat",
    "parse": "parse:parse",
    "standing": "standing:standing",
    "rate": "rate:rate",
    "rating": "rating:app",
    "inspection": "inspection:app",
    "draw": "draw:app",
    "facts": "facts:facts",
    "export": "export:export",
    "remind": "remind:remind",
    "learn": "learn:learn",
    "backup": "backup:backup",
    "restore": "backup:restore",
    "sync": "sync:sync",
    "import": "imports:app",
    "db": "db:app",
    "audit": "audit:app",
    "standard": "standard:app",
}
"""What a person types → module of `bot.commands` and the function or group of commands in it."""


def build(names: list[str]) -> typer.Typer:
    """The command line with these commands."""
    app = typer.Typer(
        name="fivestar",
        help="五星支部：党支部组织生活登记、提醒与星级评定助手",
        no_args_is_help=True,
        add_completion=False,
        pretty_exceptions_enable=False,
        rich_markup_mode=None,
    )

    @app.callback()
    def fivestar(
        version: Annotated[
            bool, typer.Option("--version", callback=_say_version, is_eager=True, help="版本")
        ] = False,
    ) -> None:
        """五星支部：党支部组织生活登记、提醒与星级评定助手"""

    for name in names:
        module, _, member = COMMANDS[name].partition(":")
        found = getattr(import_module(f"bot.commands.{module}"), member)
        if isinstance(found, typer.Typer):
            app.add_typer(found, name=name)
        else:
            app.command(name)(found)
    return app


def _say_version(asked: bool) -> None:
    if asked:
        print(f"fivestar {__version__}")
        raise typer.Exit


def main() -> None:
    """Run a command; its exit code is 0 done, 1 done with findings, 2 wrong input and nothing changed."""
    asked = sys.argv[1] if len(sys.argv) > 1 else ""
    if not find_spec("bot.lab"):  # install.sh leaves the sandbox out
        del COMMANDS["demo"]
        if asked == "demo":
            print("正式安装不带演示。想看演示，请另装一份：sh install.sh --demo ~/演示", file=sys.stderr)
            sys.exit(2)
    only = [asked] if asked in COMMANDS else []
    # what is loaded stays, and its garbage is young: to go through all of it would take a tenth of the start
    gc.set_threshold(3_000, 1_000)
    command = build(only if only or asked == "--version" else list(COMMANDS))
    gc.freeze()
    # a message leaves next to no cycles behind, and 300 in hand at once are over 20,000 objects, none of them garbage
    gc.set_threshold(60_000, 10)
    sys.exit(run(command))


if __name__ == "__main__":
    main()
