"""/handbook: 应知应会, the unit's rules and 微党课, to be searched and read; /board/handbook: where the office brings them in."""

from dataclasses import dataclass
from itertools import groupby

from bot.affairs import entering, handbook
from bot.affairs.handbook import Book, FoundPassage
from bot.domain import permissions
from bot.domain.people import Person
from bot.domain.refused_work import NothingToAttach
from bot.domain.writings import Passage
from bot.store.writings import Writing
from bot.web.decisions import back
from bot.web.visit import Download, GoTo, Look, NotHere, Page, Press, Visit

FOUND = 20
"""So many passages are shown for what somebody looks for."""
LECTURES = 12


@dataclass(frozen=True, slots=True)
class Chapter:
    """What stands under one heading, each passage with its number on the page."""

    heading: str
    passages: list[tuple[int, Passage]]


def look_up(visit: Visit) -> Page:
    words = visit.fields.get("q", "").strip()
    return Page(
        "handbook.html",
        {
            "words": words,
            "found": [(one, _where(one)) for one in handbook.search(visit.work, words, FOUND)]
            if words
            else [],
            "writings": [one for one in visit.work.writings.all() if one.current],
            "lectures": visit.work.materials.lectures()[:LECTURES],
            "may_give": permissions.may_give_material(visit.person, visit.person.branch, visit.today),
            "may_bring": permissions.may_take_over(visit.person),
        },
    )


def _where(one: FoundPassage) -> str:
    return f"/handbook/{one.writing.id}#p{one.position}"


def read(visit: Visit) -> Page:
    writing = _writing(visit)
    numbered = enumerate(visit.work.writings.passages(writing.id))
    parts = [
        Chapter(heading, list(found)) for heading, found in groupby(numbered, lambda one: one[1].heading)
    ]
    return Page("writing.html", {"writing": writing, "parts": parts})


def _writing(visit: Visit) -> Writing:
    """Former versions are for those who keep them."""
    number = visit.place["id"]
    found = next((one for one in visit.work.writings.all() if str(one.id) == number), None)
    if found is None or not (found.current or permissions.may_take_over(visit.person)):
        raise NotHere
    return found


def original(visit: Visit) -> Download:
    writing = _writing(visit)
    return Download(writing.file, visit.house.files.read(writing.sha256))


# ---------------------------------------------------------------------- the office


@dataclass(frozen=True, slots=True)
class Version:
    writing: Writing
    by: Person | None


def shelf(visit: Visit) -> Page:
    permissions.require_taking_over(visit.person)
    roster = visit.work.people.roster()
    versions = [Version(one, roster.person(one.by)) for one in visit.work.writings.all()]
    return Page(
        "shelf.html",
        {
            "current": [one for one in versions if one.writing.current],
            "former": [one for one in versions if not one.writing.current],
        },
    )


def open_book(visit: Visit) -> Book:
    """Raises NotAllowed before anything is read."""
    permissions.require_taking_over(visit.person)
    sent = visit.files.get("file")
    if sent is None or not sent.data:
        raise NothingToAttach
    return handbook.read(visit.fields.get("name", ""), sent.name, sent.data)


def put(visit: Visit) -> Page:
    book = visit.was_read
    assert isinstance(book, Book)  # noqa: S101 - what open_book gave
    id_ = handbook.take_in(visit.work, visit.house, visit.person, book)
    facts = {
        "heading": f"《{book.name}》可以查了",
        "sentence": f"分成{len(book.passages)}段，党员在聊天里问，或在“手册”页面搜，都能找到原文。",
        "back": f"/handbook/{id_}",
    }
    return Page("done.html", facts)


def retire(visit: Visit) -> GoTo:
    number = visit.place["id"]
    handbook.retire(visit.work, visit.person, int(number))
    return back(visit)


PAGES = (
    Look("/handbook", look_up),
    Look("/handbook/{id:[0-9]{1,9}}", read),
    Look("/handbook/{id:[0-9]{1,9}}/file", original),
    Look("/board/handbook", shelf),
    Press("/board/handbook", put, entering.MOST * entering.MB + 1024 * 1024, open_book),
    Press("/board/handbook/{id:[0-9]{1,9}}/retired", retire),
)
