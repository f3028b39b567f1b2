"""第一条是一般, 第二个不要了: problems on a card, by their places there."""

from collections.abc import Callable, Sequence
from itertools import pairwise

from bot.language.cards.card_words import struck_out, with_the_right_words
from bot.language.cards.filling import filled
from bot.language.intents import Intent, Reading, Waiting
from bot.language.marking.marks import BRANCH
from bot.language.marking.numbers import small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.findings import severity_of
from bot.language.slots.terms import only_a_term
from bot.language.text.likeness import likest_of

_PLACE = phrase(
    "(?:第([一二三四五六1-6])|(最?后|前|头)(?:[面头边]那?)?一?)[条个项](?:问题)?(?!月|星期|礼拜|小组)"
)
_DROPPED = phrase(
    "[，。 ]*(?:[^，。 ]{1,8}那[个条])?(?:就|先)?(?:不要|去掉|删掉|删了|不记|别记|不算|划掉|算了)[了吧。]*(?:(?<=了)，[^，。第]{2,16}。?)?|^$"
)
_DROP_FIRST = phrase("(?:去掉|删掉|划掉|不要)$")
_WORDED_ANEW = phrase(
    "(?:[^“”：]{0,10}[，。])?(?:的?(?:内容|描述|问题))?(?:请?[改换][成为]|写成?|应[该当]?[是为写]?)(?:：?“([^”]{2,})”|：([^“”]{4,}?))。?"
)


def place_in(words: str, many: int) -> tuple[int, str, str] | None:
    """Which of so many is named, the words before that and those behind it."""
    found = _PLACE.search(words)
    if found is None or _PLACE.search(words, found.end()):
        return None
    at = (small(found[1]) or 0) - 1 if found[1] else many - 1 if "后" in found[2] else 0
    return (at, words[: found.start()], words[found.end() :]) if 0 <= at < many else None


def with_one_changed(words: str, marked: Callable[[str], Said], waiting: Waiting) -> tuple[Reading, ...]:
    """The card as it then stands; nothing where no place is named, or nothing is said of it."""
    cards = waiting.readings
    several = (
        len(cards) > 1 and not waiting.question and all(one.intent is Intent.ADD_FINDING for one in cards)
    )
    starts = [found.start() for found in _PLACE.finditer(words)] if several else []
    if several and not starts:
        words_of_it = _FAR_APART.sub(r"\1那条\2", words)
        return _by_its_matter(words_of_it, marked, cards) or _by_its_branch(marked(words), marked, cards)
    now: list[Reading | None] = [*cards]
    for first, last in pairwise([0, *starts[1:], len(words)]) if starts else ():
        found = place_in(words[first:last].rstrip("，；"), len(cards))
        if found is None:
            return ()
        at, before, behind = found
        dropped = _DROPPED.fullmatch(behind) and (behind or _DROP_FIRST.search(before))
        now[at] = None if dropped else _changed(cards[at], behind, marked)
    return tuple(filter(None, now)) if now != [*cards] else ()


_BY_ITS_MATTER = phrase(
    "([^，。 ]{2,8}?)(?:[那这][条个项](?:问题)?[，。 ]?(?:算|改[成为]|定[成为]|按|是)?|算|改[成为]|定[成为]|(?<!不)是)(一般|较重|严重)"
)
_FAR_APART = phrase(
    "^([^，。 ]{2,8})那[条个](?:(?!那[条个]|一般|较重|严重).)+，((?:算|[改定][成为])(?:一般|较重|严重))"
)
"""党课那条说岔了，…，改成一般"""
_WITH_ITS_TERM = phrase(
    "(?:不[^，。]{1,4}，)?(?P<matter>[^，。 ]{2,8}?)(?:[那这][条个项](?:问题)?的?|的(?=[期时]限))"
    "(?:(?:算|改[成为]|定[成为]|按|是)?(?P<how>一般|较重|严重)[， ])?(?P<term>[^，。]{2,14})。?"
)


def _by_its_matter(
    words: str, marked: Callable[[str], Said], cards: Sequence[Reading]
) -> tuple[Reading, ...]:
    """党费那条算较重，收据是一般; 七支部算较重"""
    now = list(cards)
    for matter, how in _BY_ITS_MATTER.findall(words):
        at = _called(matter, marked, cards)
        if at is None:
            return ()
        now[at] = _changed(cards[at], f"算{how}", marked)
    return tuple(now) if now != [*cards] else ()


def with_its_term(words: str, marked: Callable[[str], Said], waiting: Waiting) -> tuple[Reading, ...]:
    """党课那条算较重，月底前补上: of one of several findings, where nothing else is said."""
    cards = waiting.readings
    several = cards[1:] and all(one.intent is Intent.ADD_FINDING for one in cards)
    found = _WITH_ITS_TERM.fullmatch(words) if several and not _PLACE.search(words) else None
    term = (only_a_term(marked(found["term"])) or only_a_term(marked(f"{found['term']}前"))) if found else {}
    at = _called(found["matter"], marked, cards) if found and term else None
    if found is None or at is None:
        return ()
    kept = {name: value for name, value in cards[at].slots.items() if name not in ("days", "due_on")}
    told = reading(Intent.ADD_FINDING, severity=severity_of(found["how"] or ""), **term)
    return (*cards[:at], Reading(told.intent, {**kept, **told.slots}), *cards[at + 1 :])


def _called(matter: str, marked: Callable[[str], Said], cards: Sequence[Reading]) -> int | None:
    branch = marked(matter).first(BRANCH)
    meant = [one.slots.get("branch") == branch for one in cards]
    if meant.count(True) != 1 or branch is None:
        meant = likest_of(matter, [one.slots.get("text", "") for one in cards])
    return meant.index(True) if meant.count(True) == 1 else None


_ANOTHER_BRANCH = phrase(
    f"(?:不对|[，。 ])*(?:不是({BRANCH})[，。 ]?而?是|({BRANCH})的?(?:那[条个])?(?:改[成为]|换成|应该是))({BRANCH})的?。?"
)
_OF_THAT_BRANCH = phrase(f"(?:不对|[，。 ])*({BRANCH})(?:的|那[条个]|的那[条个])([^{BRANCH[1:-1]}]+)")


def _by_its_branch(
    said: Said, marked: Callable[[str], Said], cards: Sequence[Reading]
) -> tuple[Reading, ...]:
    """不是五支部，是七支部; 五支部的改成月底: those of the other branches stay as they are."""
    other, of_it = _ANOTHER_BRANCH.fullmatch(said.text), _OF_THAT_BRANCH.fullmatch(said.text)
    found = other or of_it
    branch = said.marks.value(next(filter(None, found.groups()))) if found else None
    meant = [one.slots.get("branch") == branch for one in cards]
    if all(meant) or not any(meant):
        return ()

    def changed(one: Reading) -> Reading:
        if other is not None:
            return Reading(one.intent, {**one.slots, "branch": said.marks.value(other[3])})
        return _changed(one, said.marks.plain(of_it[2] if of_it else ""), marked)

    now = tuple(changed(one) if is_meant else one for one, is_meant in zip(cards, meant, strict=True))
    return now if now != tuple(cards) else ()


def _changed(card: Reading, words: str, marked: Callable[[str], Said]) -> Reading:
    """改成“四季度党课未开展”, 把“一个礼拜”去掉, 算严重"""
    if anew := _WORDED_ANEW.fullmatch(words):
        return Reading(card.intent, {**card.slots, "text": anew[1] or anew[2]})
    if put_right := with_the_right_words(marked(words), card.slots.get("text", "")):
        return Reading(card.intent, {**card.slots, "text": put_right})
    return next(iter(struck_out(words, Waiting((card,)))), None) or filled(marked(words), card)


_NOT_THAT_ONE = phrase(
    f"(?<![^，。？！ ])({_PLACE.pattern})(?:就|先)?(?:不要|去掉|删掉|删了|划掉)[了吧]*(?![^，。！ ])"
)
_ONLY_THAT_ONE = phrase(f"[只就][留要]({_PLACE.pattern})(?:就[行好可]以?)?[了吧]*(?![^，。！ ])")


def without_one(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """第二条不要, 只留后面那条, of whatever stands on the card; nothing where more is to be changed."""
    cards = waiting.readings
    dropped, kept = _NOT_THAT_ONE.search(said.words), _ONLY_THAT_ONE.search(said.words)
    found = kept or dropped
    is_all = len(_PLACE.findall(said.words)) == bool(dropped) + bool(kept)
    place = (
        place_in(found[1], len(cards)) if found and is_all and cards[1:] and not waiting.question else None
    )
    if place is None or _CHANGES_MORE.search(said.words):
        return ()
    return tuple(one for at, one in enumerate(cards) if (at == place[0]) == bool(kept))


_CHANGES_MORE = phrase("改|换|挪|[再还]加|[算是](?:一般|较重|严重)|期限")
