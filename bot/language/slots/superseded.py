"""本来说两个小时，实际干了三个半: who tells how it came about names much that does not hold [talk 17]."""

import re

from bot.language.marking.marks import ANY_MARK, DAY, NAME, kind_of
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_CLAUSE = "[^，。；\n]"
_MEANT_TO = phrase(
    f"(?:本来|原本|原先|原来(?=说)|起先|起初|一开始)(?:还|是|我们?)*(?:说|想|打算|计划|准备|以为|要|有|约){_CLAUSE}*|原(?:以为|计划|打算){_CLAUSE}*"
)
_IN_FACT = phrase("实际|结果|后来|最后|其实|没想到|哪知|谁知")
_CAME_TO_NOTHING = phrase(f"(?:[，。]{_CLAUSE}{{1,8}})?[，。]{_CLAUSE}{{0,10}}没有?[谈聊去来赶约][成上到]")
_DECIDED = phrase(f"(?:最后|最终|所以|那就|干脆)+(?:还是|就|我们)*(?:定|决定|敲定|商定)(?=[^。]*{DAY})")


def as_it_came(said: Said) -> Said:
    """Without what was only meant, and without the days that were weighed before one was chosen."""
    text = _MEANT_TO.sub(_if_it_holds, said.text)
    decided = _DECIDED.search(text)
    if decided is not None:
        text = re.sub(DAY, "", text[: decided.start()]) + text[decided.start() :]
    return said if text == said.text else said.part(text)


def _if_it_holds(meant: re.Match[str]) -> str:
    """What is named again gives way; so does whoever was missed."""
    rest = meant.string[meant.end() :]
    if _CAME_TO_NOTHING.match(rest):
        return re.sub(NAME, "", meant[0])
    in_fact = _IN_FACT.search(rest)
    again = {kind_of(mark) for mark in ANY_MARK.findall(rest, in_fact.start())} if in_fact else set()
    return ANY_MARK.sub(lambda mark: "" if kind_of(mark[0]) in again else mark[0], meant[0])
