"""绑定支部 第三党支部: a fixed command, not a way of speaking."""

from typing import NamedTuple

from bot.language.phrase import phrase

_BIND = phrase(r"绑定(?:党?支部)?[ ：:]*(?P<branch>\S*支部|\S+)?[ 。]*")
_UNBIND = phrase(r"(?:解除|取消)绑定[ 。]*")


class BindCommand(NamedTuple):
    binds: bool
    branch: str = ""


def binding(text: str) -> BindCommand | None:
    """None where something else was said."""
    if bind := _BIND.fullmatch(text.strip()):
        return BindCommand(binds=True, branch=bind["branch"] or "")
    return BindCommand(binds=False) if _UNBIND.fullmatch(text.strip()) else None
