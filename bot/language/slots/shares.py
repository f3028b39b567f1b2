"""8/8 behind a meeting is eight of eight, not the 8th of August [talk 24]."""

import re

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.headcount import EVERYONE, head_count

_SHARE = phrase(rf"(?<![\d/.])({DAY})(?![\d/.])|({NUMBER})/({NUMBER})(?!/)")
_WRITTEN = phrase(r"(\d{1,2})/(\d{1,2})")
RECENT = 14
"""Days after which somebody still reports a meeting by its bare date."""


def with_shares(said: Said, *, surely: bool = False) -> Said:
    """The same report with every such share written out: 应到8实到8. `surely`: its day is known."""
    if "/" not in said.words:
        return said
    shares = {found.start(): parts for found in _SHARE.finditer(said.text) if (parts := _parts(said, found))}
    days = [found.start() for found in re.finditer(DAY, said.text) if found.start() not in shares]
    unmarked = re.sub(DAY, "", said.text)
    counted = {"due", "present"} & {
        part for part, value in head_count(unmarked, said.marks).items() if isinstance(value, int)
    }

    def written_out(found: re.Match[str]) -> str:
        parts = shares.get(found.start())
        if parts is None or (
            found[1] and (counted or _may_be_its_day(said, found, parts, surely or bool(days)))
        ):
            return found[0]
        present, due = (said.marks.put(MarkKind.NUMBER, number, str(number)) for number in sorted(parts))
        return f"应到{due}实到{present}"

    return said.part(_SHARE.sub(written_out, said.text))


def _parts(said: Said, found: re.Match[str]) -> tuple[int, int] | None:
    if found[1]:
        written = _WRITTEN.fullmatch(said.marks.plain(found[1]))
        return (int(written[1]), int(written[2])) if written else None
    one, other = said.marks.value(found[2]), said.marks.value(found[3])
    return (one, other) if isinstance(one, int) and isinstance(other, int) else None


def _may_be_its_day(said: Said, found: re.Match[str], parts: tuple[int, int], has_another: bool) -> bool:
    """A day of the last weeks, where no other is named and the rest tells who came."""
    if has_another:
        return False
    if re.search(EVENT, said.text[: found.start()]) is None:
        return True
    day = said.marks.value(found[1]).on(said.today, Tense.PAST, said.calendar)
    recent = day is not None and 0 <= (said.today - day).days <= RECENT
    if re.search(NAME, said.text) and parts[1] - parts[0] == len(re.findall(NAME, said.text)):
        return False  # 8/9 潘刚缺
    return recent and (parts[0] != parts[1] or EVERYONE.search(said.text) is not None)
