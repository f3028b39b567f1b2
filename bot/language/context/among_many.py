"""@孙涛 快来签到; #接龙: in a group people speak to each other, and copy what others wrote [decision 58]."""

import re
from collections.abc import Collection

from bot.language.marking import away
from bot.language.phrase import phrase

_CALLED = phrase(r"@([^\s@，。：]{2,4})(?:\s|$)")
_IN_THE_ROW = phrase(r"\s*\d{1,2}[.、．]\s*(\S.*)")
_ITS_HEAD = phrase(r"#?接龙[：:]?")
_OF_ONES_LEAVE = phrase("假|[批准]|问题|[0-9]号")
_AWAY = phrase(f"假|不了|不能|缺席|{away.REASON}")
_QUOTING = phrase(r"[「\"](?P<quoted>.{1,600})[」\"]\n-[- ]{4,60}\n(?P<own>.+)", re.DOTALL)


def is_to_a_colleague(text: str, names: Collection[str]) -> bool:
    return "@" in text and any(name in names for name in _CALLED.findall(text))


def names_what_is_decided(text: str) -> bool:
    """同意孙涛的意见 does not."""
    return _OF_ONES_LEAVE.search(text) is not None


def apart_from_its_quote(text: str) -> tuple[str, str] | None:
    """What is quoted and what is said to it, where a client has put both into one text."""
    found = _QUOTING.fullmatch(text) if "\n-" in text else None
    return (found["quoted"], found["own"]) if found else None


def own_line(text: str, name: str) -> str:
    """Of a list that each adds himself to: its heading and his line. The whole, where it is none or he is not on it."""
    if "接龙" not in text:
        return text
    lines = [(line, _IN_THE_ROW.fullmatch(line)) for line in text.splitlines()]
    his = [found[1] for _, found in lines if found and found[1].startswith(name)]
    if len(his) != 1:
        return text
    told = his[0].removeprefix(name).strip(" （）()：:，,")
    head = _ITS_HEAD.sub("", "".join(line for line, found in lines if not found)).strip()
    if _AWAY.search(told):
        head = head.replace("签到", "请假" * ("假" not in told))
    return "，".join(filter(None, (head, told)))
