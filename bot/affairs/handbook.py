"""应知应会 and the unit's own rules: taken in, looked up, quoted; what does not stand in them is not answered."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from heapq import nlargest
from pathlib import PurePath

from bot.affairs.entering import keep, require_entering
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.people import Person
from bot.domain.refusal import NotFound
from bot.domain.refused_work import Unreadable
from bot.domain.writings import Passage
from bot.ground import writings
from bot.language.handbook.passages import cut
from bot.language.handbook.seeking import ALIKE, ENOUGH, OFFERED, Rarity, fits, held, pairs, sought, weighed
from bot.store.work import Work
from bot.store.writings import Place, Writing

LOOKED_AT = 25
"""So many passages that hold the rarest words are read."""
LONGEST_NAME = 60
CITED = re.compile("《([^》]+)》(第.+条.*|“.+”)")
"""How a passage is cited, and asked for."""


@dataclass(frozen=True, slots=True)
class Book:
    """A document that was read, ready to be taken in."""

    name: str
    file: str
    data: bytes
    passages: Sequence[Passage]
    pairs: Sequence[Collection[str]]


@dataclass(frozen=True, slots=True)
class FoundPassage:
    """A passage with the document it stands in, and at which place there."""

    writing: Writing
    position: int
    passage: Passage

    @property
    def place(self) -> str:
        """《应知应会》第十五条; 《党费问答》“怎么交”."""
        return f"《{self.writing.name}》{named(self.passage)}"


def named(passage: Passage) -> str:
    """第十五条 names itself; a heading stands in quotation marks."""
    return passage.place if not passage.place or re.match("第.+条", passage.place) else f"“{passage.place}”"


# ---------------------------------------------------------------------- taking in


def read(name: str, file: str, data: bytes) -> Book:
    """What takes long, and needs no store: the text of a file, and the passages in it.

    Raises:
        TooLarge, Unreadable, SecretMatter
    """
    found = cut(writings.lines(file, data))
    require_entering(file, data)
    if not found:
        raise Unreadable(file, "empty")
    called = re.sub("[《》]", "", name).strip() or PurePath(file).stem
    return Book(
        called[:LONGEST_NAME], file, data, found, [set(pairs(f"{one.heading}。{one.text}")) for one in found]
    )


def take_in(work: Work, house: House, by: Person, book: Book) -> int:
    """Members find it from now on, instead of the former one of that name. Returns its number.

    Raises:
        NotAllowed
    """
    permissions.require_taking_over(by)
    piece = keep(work, house, by, book.file, book.data)
    return work.writings.put(by, book.name, piece.id, book.passages, book.pairs)


def retire(work: Work, by: Person, id_: int) -> None:
    """It no longer holds; its file is kept.

    Raises:
        NotAllowed, NotFound
    """
    permissions.require_taking_over(by)
    work.writings.retire(one(work, id_))


def one(work: Work, id_: int) -> Writing:
    """Raises NotFound where there is no such document."""
    found = next((writing for writing in work.writings.all() if writing.id == id_), None)
    if found is None:
        raise NotFound("这份手册或制度")
    return found


# ---------------------------------------------------------------------- looking up


def answers(work: Work, question: str) -> list[FoundPassage]:
    """The passage that answers; several where they do so nearly alike; none where nothing does."""
    cited = CITED.fullmatch(question.strip())
    if cited is not None:
        return _at_place(work, cited[1], cited[2])
    found = [(score, one) for score, holds, one in _ranked(work, question) if holds >= ENOUGH]
    return [one for score, one in found if score >= found[0][0] - ALIKE][:OFFERED]


def search(work: Work, words: str, most: int) -> list[FoundPassage]:
    """Everything that has to do with it, the best first: whoever reads himself sees what fits."""
    return [one for _, holds, one in _ranked(work, words) if holds >= ENOUGH / 2][:most]


def _ranked(work: Work, question: str) -> list[tuple[float, float, FoundPassage]]:
    """Passages with how well they answer, and how much of what is sought they hold."""
    what = sought(question)
    holding = work.writings.holding(what.pairs)
    rarity = Rarity({pair: len(places) for pair, places in holding.items()}, work.writings.how_many())
    read = work.writings.at(_likeliest(holding, rarity))
    books = {writing.id: writing for writing in work.writings.all() if writing.current} if read else {}
    words, found = weighed(what, rarity), []
    for (id_, at), passage in read.items():
        holds = held(words, passage)
        found.append((holds + fits(what, passage), holds, FoundPassage(books[id_], at, passage)))
    return sorted(found, key=lambda one: -one[0])


def _likeliest(holding: Mapping[str, Sequence[Place]], rarity: Rarity) -> list[Place]:
    """Where the most of it stands, rare pairs counting more."""
    worth: dict[Place, float] = {}
    for pair, places in holding.items():
        counts = rarity.of(pair)
        for place in places:
            worth[place] = worth.get(place, 0.0) + counts
    return nlargest(LOOKED_AT, worth, key=worth.__getitem__)


def _at_place(work: Work, name: str, place: str) -> list[FoundPassage]:
    """What stands there; of a long article its beginning."""
    return [
        FoundPassage(writing, at, passage)
        for writing in work.writings.all(name=name)
        if writing.current
        for at, passage in enumerate(work.writings.passages(writing.id))
        if named(passage) == place
    ][:1]
