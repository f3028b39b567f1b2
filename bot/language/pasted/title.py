"""Which meeting a paper is of, and whose: the one that it names first. Any other is only spoken of."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.activity import EVENT_NAMES, Event
from bot.language.marking.dates import mark_dates
from bot.language.marking.events import mark_events
from bot.language.marking.marks import DAY, EVENT, Marks
from bot.language.pasted.lines import Field, PaperLine
from bot.language.phrase import phrase

HEAD, LONGEST = 3, 32
"""Within so many lines a paper names its meeting; a title has so many characters at most."""
_WHO_HAS_DECIDED = phrase("(?:经|根据|按照)[^，。]{0,12}(?:研究|决定|部署|安排|要求)")
_ONLY_THE_VERB = phrase("学习(?=[了《]|[^，。]{0,10}(?:精神|条例|党章|讲话|思想|论述))")
_WHOSE = phrase(
    "(?:第?[0-9一二三四五六七八九十]{1,3}|^(?!关于)[一-鿿]{2,6}?)党?支部(?!动态)|第?[一二三四1-4]党?小?组(?!织)"
)
_HELD_AS_WELL = phrase(
    f"(?:召开|开了|举行|套开|开展|进行|[上讲听])了?(?:一[次堂场])?({EVENT})|(?:暨|合并|结合)({EVENT})[，。]?$"
)
_SIDE_BY_SIDE = phrase(f"^({EVENT})[： （]|{EVENT}[、和与及暨+]({EVENT})(?=连|一[起并块]|合|同时|$)")
_A_STAMP = phrase(r"20\d\d[\d年月日/.-]+ \d{1,2}:\d\d")
"""When a note was written."""
_NOT_NOW = phrase(
    "会前|下一?[步次周]|[将拟]|何时|计划|方案|准备|筹备|研究|讨论|商[量议定]|决定|议定|建议|要求|安排"
)


@dataclass(frozen=True, slots=True)
class Title:
    """`words`: the lines down to the one that names the meeting, where they are no sentences. `rest`: all but a date above it."""

    event: Event
    whose: str
    words: str
    rest: tuple[PaperLine, ...]

    @property
    def name(self) -> str:
        return f"{self.whose}{EVENT_NAMES[self.event]}"


def title_of(lines: Sequence[PaperLine]) -> Title | None:
    """None where it is of no meeting of ours, or of several."""
    head = [one for one in lines[:HEAD] if one.field in (Field.PROSE, Field.TOPIC)]
    naming = [*(one for one in lines if one.field is Field.KIND), *head]
    line = next((one for one in naming if events_in(one.words)), None)
    if line is None:
        return None
    event, *others = events_in(line.words)
    if event is None or (others and (line.field is Field.KIND or is_a_title(line))):
        return None
    if any(one is not event for each in lines for one in _held_in(each)):
        return None
    above = [
        one
        for one in lines[: lines.index(line)]
        if not (day_in(line.words) and _A_STAMP.fullmatch(one.words))
    ]
    above.append(line)
    told = [one.words for one in above if one.field is Field.KIND or is_a_title(one)]
    told += [one.words for one in lines if one.field is Field.WHOSE]
    whose = dict.fromkeys(one for words in told for one in _WHOSE.findall(words))
    branch = next((one for one in whose if one.endswith("支部")), "")
    group = next((one for one in whose if one.endswith("组") and event is Event.GROUP_MEETING), "")
    rest = (*above, *lines[lines.index(line) + 1 :])
    return Title(event, branch + group, " ".join(filter(None, told)), rest)


def is_a_title(line: PaperLine) -> bool:
    return line.field is Field.PROSE and len(line.words) <= LONGEST and not re.search("[，。；]", line.words)


def events_in(words: str) -> list[Event | None]:
    """Each once. To study something is not yet the Friday study."""
    marks = Marks()
    text = mark_events(
        _ONLY_THE_VERB.sub("", _WHO_HAS_DECIDED.sub("", words.replace("（扩大）", "扩大"))), marks
    )
    named = re.findall(EVENT, text)
    named = [one for one in named if marks.plain(one) != "学习"] or named
    return list(dict.fromkeys(marks.value(one).event for one in named))


def day_in(words: str) -> str:
    """The first, as it is written."""
    marks = Marks()
    found = re.search(DAY, mark_dates(words, marks))
    return marks.plain(found[0]) if found else ""


def _held_in(line: PaperLine) -> list[Event]:
    """会后召开支委会; 3. 书记讲党课"""
    if line.field not in (Field.PROSE, Field.AGENDA, Field.TOPIC):
        return []
    marks, ways = Marks(), (_HELD_AS_WELL, *[_SIDE_BY_SIDE] * (line.field is Field.PROSE))
    held = [
        found[1] or found[2]
        for clause in re.split("[，。；]", mark_events(_ONLY_THE_VERB.sub("", line.words), marks))
        for way in ways
        for found in way.finditer(clause)
        if not _NOT_NOW.search(clause, 0, found.start())
    ]
    return [event for one in held if marks.plain(one) != "学习" and (event := marks.value(one).event)]
