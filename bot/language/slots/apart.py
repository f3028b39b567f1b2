"""七支部和十一支部, 龙丽丽和雷志宏: several of one kind side by side, of each of which the same is said."""

import re

from bot.language.marking.branches import ALL
from bot.language.marking.marks import DAY, LENGTH, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_AFTER_A_DAY = phrase(f"((?:^|[。；\n]){DAY})，")
"""1月16日，与邵兵谈话: one clause."""
_AND = "(?:[、，和跟与及加暨 ]|还有|以及)+"


def each(said: Said, mark: str) -> list[Said]:
    """One part of the message for each, the same words otherwise."""
    between = f"(?:{_AND})?" if mark in (NAME, PERIOD) else _AND
    found = re.search(f"{mark}(?:{between}{mark})+", said.text)
    if found is None:
        return [said]
    named = {said.marks.value(one): one for one in re.findall(mark, found[0])}
    if len(named) < 2 or ALL in named:
        return [said]
    return [said.part(said.text.replace(found[0], one)) for one in named.values()]


def each_dated_length(said: Said) -> list[Said]:
    """周一学了四十分钟，周二又学了一小时: one part for each, without the clauses of the other days."""
    return each_clause(said, f"{DAY}[^，]*{LENGTH}")


def each_clause(said: Said, *marks: str) -> list[Said]:
    """周一跟韩冬谈的，昨天跟宋华谈的: one part for each clause that names one of each of these; the rest holds for all."""
    clauses = re.split(
        f"([，。；\n]+|(?<={LENGTH}) (?={DAY}))",
        _AFTER_A_DAY.sub(r"\1", said.text),
    )
    own = [at for at, clause in enumerate(clauses) if all(re.search(mark, clause) for mark in marks)]
    if len(own) < 2:
        return [said]
    return [
        said.part("".join(clause for at, clause in enumerate(clauses) if at == one or at not in own))
        for one in own
    ]
