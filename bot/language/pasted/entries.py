"""3. 张明 开庭请假; 李强√; 李婧 10:21 over her words: a list in which each has a line of his own."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.activity import Reason
from bot.language.marking import away
from bot.language.pasted.lines import Field, PaperLine
from bot.language.phrase import phrase


class Says(Enum):
    NOTHING = auto()
    COMES = auto()
    LATE = auto()
    LEAVE = auto()
    ABSENT = auto()
    MADE_UP = auto()
    NOT_SURE = auto()
    SOMETHING_ELSE = auto()


@dataclass(frozen=True, slots=True)
class ListEntry:
    name: str
    words: str

    @property
    def says(self) -> Says:
        return next((says for words, says in _WORDS if words.search(self.words)), Says.SOMETHING_ELSE)

    @property
    def why(self) -> str:
        """In the one word that a card has for it."""
        return _REASONS.get(away.reason(self.words), "")


_WORDS = (
    (phrase("^$"), Says.NOTHING),
    (phrase("批|准[了假]|同意|到[0-9下周]|[两三四一半0-9](?:天|周|个月)"), Says.SOMETHING_ELSE),
    (phrase("待定|[可或]能(?!晚|迟)|[不没]一?定|再[看说]|尽量|争取|不确定|[吗？]|不用?请[假了]|销假"), Says.NOT_SURE),
    (phrase("^(?!.*[没未再要下明后周打准]).*(?:已经?[补自]|补[学课]?[完过好了]|[学看]完)"), Says.MADE_UP),
    (phrase(away.LATE), Says.LATE),
    (phrase(f"{away.LEAVE}|^假$|[来去到加]不[了成]|不能(?:参加|[来去到])|无法参加"), Says.LEAVE),
    (phrase("^(?!.*[不没未]).*(?:参加|^[已准按能]?时?[到来]了?$|^收到|^[+＋]1$|^出席$|^可以$|^照常$|^1$|跟车|自驾|坐车)"), Says.COMES),
    (phrase(away.REASON), Says.LEAVE),
    (phrase(f"{away.ABSENT}|^缺$"), Says.ABSENT),
)  # fmt: skip
"""The first that is found holds: 开庭，晚到 is no leave."""
_REASONS: dict[Reason | None, str] = {
    Reason.OFFICIAL_DUTY: "公务", Reason.ILLNESS: "生病", Reason.FAMILY: "家里有事", Reason.OTHER: "私事",
}  # fmt: skip
_OF_HIS_GROUP = phrase("^(?:第?[一二三四1-4]党?小?组[- ：]?|[一-鿿]{1,4}[庭局室处部]-)")
_WHEN_HE_WROTE = phrase(r"(?:[\d/-]+ |[上下]午 ?)?\d{1,2}:\d\d(?::\d\d)?")
_AN_EXAMPLE = phrase(r"例[ ：如]|格式|\d{0,2}$")
_IN_A_ROW = phrase("[^ ]+(?: (?:假|请假|缺席?|[已迟]?到)(?= |$))?")
_CLOSES_IT = phrase("(?:我?都?(?:同意|批)了|请批准|谢谢|(?:以上|一?共).{1,2}人|[，。！ ])+")
FEWEST = 2


def head_and_entries(
    lines: Sequence[PaperLine], names: Collection[str]
) -> tuple[list[PaperLine], list[ListEntry]]:
    """No entries where it is no such list, or one of them cannot be told."""
    head: list[PaperLine] = []
    entries: list[ListEntry] = []
    for line in lines:
        each = list(_entries_in(line, names)) if line.field is Field.PROSE else []
        if each:
            entries += each
        elif entries and _WHEN_HE_WROTE.fullmatch(entries[-1].words):
            entries[-1] = ListEntry(entries[-1].name, line.words)
        elif entries and line.words and not _CLOSES_IT.fullmatch(line.words):
            return list(lines), []
        elif not entries and not _AN_EXAMPLE.match(line.words):
            head.append(line)
    is_a_list = FEWEST <= len(entries) == len({one.name for one in entries})
    return (head, entries) if is_a_list else (list(lines), [])


def _entries_in(line: PaperLine, names: Collection[str]) -> Iterator[ListEntry]:
    """One, or a row of a sheet."""
    words = _OF_HIS_GROUP.sub("", line.words)
    row = [_entry(one, names) for one in _IN_A_ROW.findall(words)]
    if row[1:] and all(row):
        yield from filter(None, row)
    elif (one := _entry(words, names)) and not any(name in one.words for name in names):
        yield one


def _entry(words: str, names: Collection[str]) -> ListEntry | None:
    """By his whole name, or by a given name that is nobody else's."""
    whole = max((name for name in names if words.startswith(name)), key=len, default="")
    given = [name for name in names if len(name) == len("程冬梅") and words.startswith(name[1:])]
    name, called = (whole, whole) if whole or len(given) != 1 else (given[0], given[0][1:])
    return ListEntry(name, words[len(called) :].removeprefix("同志").strip(" （）：，。-")) if name else None
