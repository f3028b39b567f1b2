"""A word that is to be passed on: who is named as the one to hear it, and where it begins and ends [decision 44].

What the word says tells nothing, for it may say anything. So only what stands around a name, and around a beginning or an end,
is weighed. The weights are made by learning/relays.py.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.language.phrase import phrase
from bot.language.weighed.weighing import Noticed, pieces, speaks_for

TABLE = "relays"
BEFORE, BEHIND, SHORTEST = 7, 7, 2
PAUSES = "，。；：！？~… /"
_CLAUSE = phrase(f"[^{PAUSES}]+")


@dataclass(frozen=True, slots=True)
class Stretch:
    """From `start` up to `end` of a text with a letter for every mark."""

    start: int
    end: int


def weight(noticed: Noticed) -> float:
    return speaks_for(TABLE, noticed)


def of_an_addressee(text: str, who: Stretch, others: Sequence[Stretch], kind: str) -> Noticed:
    """Those named in a row are looked at as one.

    Args:
        kind: of what it is a name, and what the speaker holds.
    """
    first, last = _row(text, who, others)
    before, behind = f"^{text[:first]}"[-BEFORE:], f"{text[last:]}$"[:BEHIND]
    clause = _clause_around(text, first, last)
    not_the_bot = _NOT_THE_BOT.search(text, clause.start, min(clause.end, last + 3)) is not None
    words = [
        *(f"<{one}" for one in pieces(before, 3)),
        *(f">{one}" for one in pieces(behind, 3)),
        *(f"≪{one}" for one in pieces(text[: max(0, first - BEFORE)][-12:], 2) if len(one) > 1),
        *(f"≫{one}" for one in pieces(text[last + BEHIND :][:30], 2) if _ASKS_THE_BOT.search(one)),
    ]
    facts = [
        "addressee",
        kind,
        *(f"{before[-size:]}_" for size in (1, 2, 3)),
        *(f"_{behind[:size]}" for size in (1, 2, 3)),
        *(f"{before[-left:]}_{behind[:right]}" for left, right in ((1, 1), (2, 1), (1, 2))),
        f"place {min(sum(one.end <= first for one in others), 2)}",
        f"rest {min(first // 4, 3)} {min((len(text) - last) // 4, 4)}",
        f"clause {min((clause.end - clause.start) // 4, 5)} {text[clause.end - 1]}",
        f"ends {text[-1]}",
        *(
            f"frame {one.lastgroup} {not_the_bot}"
            for one in _FRAMES.finditer(f"{text[:first]}□{text[last:]}")
        ),
        f"not the bot {not_the_bot}",
    ]
    return words, facts


_ONCE = "(?:M?[一]?[下声哈句])"
_FRAMES = phrase(
    f"(?P<tells>(?:转告|告诉|通知|提醒|知会|问问?|[带捎]个?话给|[转发]给){_ONCE}?□)"
    f"|(?P<says>[跟给和向对同]□(?:同志)?[都也再]?(?:[说讲问]|转|[报汇]|[带捎留发回打][个句一M]))"
    "|(?P<has>(?:^|[，。你再])[让叫喊请]□)"
    "|(?P<him>□.*(?:[你请]|[帮替]我)[^，。]{0,2}(?:[跟给和][他她][说讲带捎发]|(?:转告|告诉|提醒|问问?)[他她]|[带捎][个句]话|转告))"
)
_ASKS_THE_BOT = phrase("[你帮替转告他她捎]")
_NOT_THE_BOT = phrase(
    "已经|刚|自己|当面|回头|[别莫甭]|不[用要必]|还没|(?<![帮替给代为以])我(?!们)|[说讲话知诉声][过了]"
)


def _row(text: str, who: Stretch, others: Sequence[Stretch]) -> tuple[int, int]:
    first, last = who.start, who.end
    for one in sorted(others, key=lambda one: abs(one.start - who.start)):
        if one.start >= last and are_in_a_row(text, last, one.start):
            last = one.end
        elif one.end <= first and are_in_a_row(text, one.end, first):
            first = one.start
    return first, last


_AND = phrase("(?:同志)?(?:[、和跟与及]|还有)|(?<![告诉]N)")


def are_in_a_row(text: str, end: int, start: int) -> bool:
    """Two names with only this between them. In 告诉时会军陈立找他 the second begins the word."""
    return _AND.fullmatch(text, end, start) is not None


def _clause_around(text: str, first: int, last: int) -> Stretch:
    start = max(text.rfind(one, 0, first) for one in PAUSES) + 1
    return Stretch(start, min((at for one in PAUSES if (at := text.find(one, last)) >= 0), default=len(text)))


def words_for(text: str, who: Stretch) -> Stretch | None:
    """Where the word for those who are named there stands: wholly before them, or behind."""
    ways = []
    for side in (Stretch(0, who.start), Stretch(who.end, len(text))):
        starts = [(weight(noticed), at) for at, noticed in beginnings(text, who, side)]
        if starts:
            begins, start = max(starts)
            ends = [(weight(noticed), at) for at, noticed in endings(text, who, Stretch(start, side.end))]
            ways += [(begins + min(0.0, max(ends)[0]) / 2, start, max(ends)[1])] if ends else []
    return Stretch(*max(ways)[1:]) if ways else None


def beginnings(text: str, who: Stretch, side: Stretch) -> Iterator[tuple[int, Noticed]]:
    """Each place on one side of the name at which the word might begin."""
    is_behind = side.start >= who.end
    for at in range(side.start, side.end - SHORTEST + 1):
        if text[at] in PAUSES:
            continue
        skipped = text[side.start : at]
        lead, after_a_pause = f"^{text[:at]}", at == 0 or text[at - 1] in PAUSES
        clauses = len(_CLAUSE.findall(skipped))
        facts = [
            f"begins {is_behind} {after_a_pause} {min(clauses, 3)}",
            f"begins {is_behind} {after_a_pause} skips {min(len(skipped), 12) // 2}",
            f"begins {is_behind} rests {min((side.end - at) // 4, 3)} {min((len(text) - who.end) // 5, 4)} {min(who.start // 5, 4)}",
            *(f"{lead[-size:]}[" for size in (1, 2, 3)),
            *(f"[{text[at : at + size]}" for size in (1, 2)),
            f"{text[max(0, who.start - 1)]}…{skipped}["
            if is_behind and len(skipped) < 5
            else f"[ {is_behind}",
            f"{is_behind} {text[max(0, who.start - 2) : who.start]}[",
        ]
        ahead = _CLAUSE.match(text, at)
        words = [
            *(f"{one}[" for one in pieces(skipped[-10:], 2)),
            *(f"[…{one}" for one in pieces(ahead[0][:10] if ahead else "", 2)),
        ]
        yield at, (words, facts)


def endings(text: str, who: Stretch, within: Stretch) -> Iterator[tuple[int, Noticed]]:
    """Each place at which it might end, once its beginning is known."""
    is_behind = within.start >= who.end
    for at in range(within.start + SHORTEST, within.end + 1):
        if text[at - 1] in PAUSES:
            continue
        taken, left = text[within.start : at], text[at : within.end].strip(PAUSES)
        at_a_pause = at == len(text) or text[at] in PAUSES
        has_pauses = any(one in taken + left for one in PAUSES)
        facts = [
            f"ends {is_behind} {at_a_pause} {has_pauses} {min(len(_CLAUSE.findall(left)), 3)}",
            f"ends {is_behind} {at_a_pause} leaves {min(len(left), 16) // 2}",
            f"ends {at_a_pause} takes {min(len(_CLAUSE.findall(taken)), 3)} {not left}",
            f"ends length {min(len(taken) // 3, 4)}",
            *(f"{taken[-size:]}]" for size in (1, 2)),
            *(f"]{left[:size]}" for size in (1, 2, 3)),
        ]
        last = _CLAUSE.findall(taken)
        words = [
            *(f"]…{one}" for one in pieces(left[:14], 2)),
            *(f"{one}…]" for one in pieces(f"^{last[-1]}"[-12:], 2) if last[1:] or not has_pauses),
        ]
        yield at, (words, facts)
