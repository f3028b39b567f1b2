"""Which matter a sentence is about: its words and a few plain facts are weighed together.

Nothing decides by its place in a list. A new way of saying something is a line in a corpus (learning/reader.py),
not a pattern here.
"""

from collections.abc import Iterator
from functools import cache
from math import sqrt

from bot.language.intents import Intent
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import ANY_MARK, BRANCH, NAME, MarkKind, kind_of
from bot.language.marking.mood import (
    denies,
    forwarded,
    held_back,
    of_other_business,
    supposes,
    told_to_somebody,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN, PARTIES
from bot.language.weighed.talk import are_polite
from bot.language.weighed.weighing import Table, bearings, pieces, shipped, shown

TABLE = "intents"
LONGEST_PIECE = 3
LONGEST = 200
"""So many characters of a message are weighed: what comes after them tells nothing new of the matter."""

_MANNERS = (
    ("addressed", phrase("^[，。 ]*(?:(?:[\u4e00-\u9fff]{1,3}|(?=教练|房东|大夫|医生))(?:老师|大夫|医生|教练|总|师傅|律师|房东|阿姨|姐|哥|主任|庭长|院长|经理)(?:您好|你好|好|早|。|，|：| ))")),
    ("draft", phrase("草稿|范文|模板|样板|练习|举例|[示样]例|我编的|勿[登录]|先存着|先别(?:登|记|报)|(?:不要|不用|别)(?:登记|登|记录|上报)|不算数")),
    ("quoted", phrase("“[^”]{6,}”")),
    ("makes sure", phrase("(?:对吧|是吧|没错吧|是不是|对不对|对吗|没记错吧|了吧|有吧|是真的吗|真的假的)[？。！啊呀]*$|(?:对吧|是不是|对不对)[？，]")),
    ("kin", phrase(KIN)),
    ("parties", phrase(PARTIES)),
    ("laughs", phrase("哈哈|笑死|呜呜|累瘫|怀疑人生|气死|[\U0001f600-\U0001f64f]")),
)  # fmt: skip
_JUDGED = (
    ("supposes", supposes), ("denies", denies), ("forwarded", forwarded), ("held back", held_back),
    ("other business", of_other_business), ("polite", are_polite),
)  # fmt: skip


def likely(said: Said) -> dict[Intent, float]:
    """How much speaks for each intent."""
    table = shipped(TABLE)
    return dict(zip(_intents(table), table.weights(words_of(said), facts_of(said)), strict=True))


@cache
def _intents(table: Table) -> list[Intent]:
    return [Intent(answer) for answer in table.answers]


def words_of(said: Said) -> list[str]:
    text = shown(said).replace(" ", "")
    return pieces(f"^{text[:LONGEST]}$", LONGEST_PIECE) + bearings(text[:LONGEST])


def facts_of(said: Said) -> Iterator[str]:
    """Who says it and how, what is named in it, and whether its day is past."""
    speaker = said.speaker
    yield said.mood.value
    yield from (role.value for role in [*speaker.roles, *speaker.offices])
    if not speaker.roles and not speaker.offices:
        yield "member"
    yield from (name for name, judges in _JUDGED if judges(said.words))
    yield from (name for name, manner in _MANNERS if manner.search(said.words))
    if told_to_somebody(said.text):
        yield "told"
    yield from _named(said)
    for tense in Tense if said.marks.has(MarkKind.DAY) else ():
        if (day := said.glance(tense)) is not None:
            yield f"{tense.value} {(day > said.today) - (day < said.today)}"
    yield f"length {min(6, int(sqrt(len(said.words))) // 2)}"
    yield f"clauses {min(5, sum(map(said.words.count, '，。；？！')))}"


def _named(said: Said) -> Iterator[str]:
    kinds = [kind_of(mark) for mark in ANY_MARK.findall(said.text)]
    for kind in dict.fromkeys(kinds):
        yield f"{'many' if kinds.count(kind) > 1 else 'one'} {kind.name}"
    if MarkKind.EVENT in kinds:
        yield said.event_code() or "not ours"
    branch = said.first(BRANCH) if MarkKind.BRANCH in kinds else None
    if branch not in (None, OWN, said.speaker.branch):
        yield "all branches" if branch == ALL else "another branch"
    if MarkKind.NAME in kinds and any(name.person is said.speaker for name in said.values(NAME)):
        yield "own name"
