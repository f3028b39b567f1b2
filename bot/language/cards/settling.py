"""What a message is to what waits [talk 22]: yes, no, a change, the answer, something beside it, a matter of its own.

Nothing decides by its place in a list. The words, and how they fit what waits, are weighed together; the weights come
from examples (learning/settling.py).
"""

import re
import unicodedata
from collections.abc import Iterator

from bot.language.cards.card_changes import with_changes
from bot.language.cards.choosing import ASKED_FOR, chosen, wanted
from bot.language.cards.filling import FREE
from bot.language.intents import WRITES, Intent, Settles, Understanding, Waiting
from bot.language.marking.away import LEAVE, REASON
from bot.language.marking.days import Tense
from bot.language.marking.marks import ANY_MARK, NAME, MarkKind, kind_of
from bot.language.marking.mood import Mood, mood
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.reports import turnout_alone
from bot.language.slots.topics import counts_people
from bot.language.weighed import which
from bot.language.weighed.weighing import Noticed, Table, bearings, pieces, shipped
from bot.language.weighed.which import LONGEST, facts_of, likely

TABLE = "settling"
CHANGES = frozenset({Settles.CONFIRM, Settles.AMEND, Settles.ANSWER})
"""What makes a record of what waits, or another one of it: it must be meant."""
SHORT = 4
"""So few characters are weighed as a whole, too."""
SURE, CERTAIN = 0.25, 0.15
"""So much more must speak for a change than for leaving it, and for a yes or a no than for anything else.

Who is asked once more loses a word, who is misunderstood a true record.
"""
WORDY = 0.6
"""So much more for a yes that is a sentence, and has no word for yes in it."""
STRANGE = 3
_LEVELS = (-1.0, -0.5, 0.0, 0.5)

_LETTERS = dict(zip(MarkKind, "NBEDPTHLXI", strict=True))
"""One letter for each kind of mark; small where the card says the same."""
_LATIN_OR_PICTURE = phrase("[A-Za-z]+|[\u2190-\u2bff\U0001f000-\U0001faff]")
_LENGTHS = (2, 5, 9, 15, 24, 38)


def settles(text: str, said: Said, understanding: Understanding, waiting: Waiting) -> Settles:
    """The most likely of the six."""
    return decided(shipped(TABLE), noticed(text, said, understanding, waiting), waiting)


def decided(table: Table, found: Noticed, waiting: Waiting) -> Settles:
    spoken_for = {Settles(kind): weight for kind, weight in table.weighed(*found).items()}
    first, *others = sorted(spoken_for, key=lambda kind: -spoken_for[kind])
    harmless = next(kind for kind in others if kind not in CHANGES)
    if first in CHANGES and spoken_for[first] - spoken_for[harmless] < SURE:
        return Settles.NEW if harmless is Settles.NEW else Settles.ASIDE
    needed = WORDY if first is Settles.CONFIRM and "no word for yes" in found[1] else CERTAIN
    if first in (Settles.CONFIRM, Settles.CANCEL) and spoken_for[first] - spoken_for[others[0]] < needed:
        return Settles.ASIDE
    if first is Settles.CONFIRM and "ends with a no" in found[1]:
        return Settles.ASIDE
    if first is Settles.AMEND and "askgives what is asked" in found[1]:
        return Settles.ANSWER
    return _as_asked(waiting) if first is Settles.ANSWER else first


def _as_asked(waiting: Waiting) -> Settles:
    """An answer to a card changes it; to 需要现在登记吗 it is a yes."""
    if not waiting.question:
        return Settles.AMEND
    asks_for_something = waiting.choices or waiting.fills or waiting.name_into or wanted(waiting.question)
    return Settles.ANSWER if asks_for_something or _OPEN.search(waiting.question) else Settles.CONFIRM


_OPEN = phrase("[几哪谁啥怎]|什么|多[少久长]|如何|核对|情况")


def noticed(typed: str, said: Said, understanding: Understanding, waiting: Waiting) -> Noticed:
    """All that is weighed. `typed` still has its pictures."""
    text = relative(said, waiting)[:LONGEST]
    words = [*pieces(f"^{text}$", 3), *bearings(text)]
    words += [f"~{word.lower()}" for word in _LATIN_OR_PICTURE.findall(typed)]
    if waiting.readings[0].intent in _UNDOING:
        words += [f"!{piece}" for piece in pieces(text, 2)]
    whole, clauses = (
        unicodedata.normalize("NFKC", typed).strip(" 。.，,!！~～").lower(),
        _CLAUSE.findall(text),
    )
    facts = [f"is {one}" for one in (whole, *clauses[:1], *clauses[-1:]) if len(one) <= SHORT]
    facts += [*_beside_it(text, said, understanding, waiting), *_leanings(said, waiting), *_strangeness(text)]
    facts += ["no word for yes"] if len(whole) > SHORT and not _A_YES.search(whole) else []
    undoes = waiting.readings[0].intent in _UNDOING
    facts += ["ends with a no"] if not undoes and _PUTS_OFF.search(whole) else []
    return list(dict.fromkeys(words)), list(dict.fromkeys(facts))


_PUTS_OFF = phrase(
    "(?:今天|现在|先|暂时?)不[开登报发弄办记搞]了?[吧啊]?$|(?:再[说讲议]|改天|以后再.)吧?(?:$|,今天|,先)"
)
_A_YES = phrase(
    "[对好行嗯恩中妥准成可批过要定]|^是|确[认定]|[没冇木莫无][得有啥]*[错毛问意误异]|正确|同意|属实|就[这那酱它]|提交|照|ok|yes|[吧噻嘛]$"
)


_UNDOING = frozenset(
    {Intent.CANCEL_MEETING, Intent.REVOKE, Intent.CANCEL_ITEM, Intent.REFUSE, Intent.RETURN_ITEM, Intent.MUTE}
)
"""To these 不开了 is a yes, and 照开 a no."""


def _beside_it(text: str, said: Said, understanding: Understanding, waiting: Waiting) -> Iterator[str]:
    """How the message fits what waits."""
    mode = "card" if not waiting.question else "pick" if waiting.choices else "ask"
    size = sum(len(text) > limit for limit in _LENGTHS)
    alone = _by_itself(understanding, waiting)
    yield from (mode, f"{size}", f"{mode}{size}", alone, f"{mode}{alone}", mood(said.text)[0].value)
    yield f"for {waiting.readings[0].intent.value}"
    letters = {letter.upper() for letter in text if letter.isascii() and letter.isalpha()}
    yield from (f"{mode}has {letter}" for letter in sorted(letters & set(_LETTERS.values())))
    for question, _, letter in ASKED_FOR:
        if waiting.question and question.search(waiting.question):
            yield f"asked {letter}" + (" given" if letter in letters else "")
    if chosen(said.words, waiting) is not None:
        yield "chosen"
    yield from (manner for manner in facts_of(said) if manner in _MANNERS)
    yield from (f"{mode}{fact}" for fact in tried_on(said, waiting, size))


def _strangeness(text: str) -> Iterator[str]:
    """好的，煤气罐搁门口吧: how many of its words nobody has ever said to the bot."""
    strange = _unheard_of(text)
    yield from (f"strange {many}" for many in (1, 2, 3, 5) if strange >= many)


def _unheard_of(text: str) -> int:
    return sum(not shipped(which.TABLE).knows(pair) for pair in _PAIRS.findall(text))


def is_strange(said: Said) -> bool:
    """It may be for somebody else."""
    return _unheard_of(said.text) >= STRANGE


_PAIRS = phrase("(?=([\u4e00-\u9fff]{2}))")


def _leanings(said: Said, waiting: Waiting) -> Iterator[str]:
    """How clearly it would be small talk, a correction, the same matter or another one, if nothing waited."""
    weights = likely(said)
    near = {"talk": Intent.OTHER, "correction": Intent.AMEND, "same": waiting.readings[0].intent}
    found = {name: weights.pop(intent) for name, intent in near.items() if intent in weights}
    found["another"] = max(weight for intent, weight in weights.items() if intent not in _YES_OR_NO)
    yield from (
        f"{name} above {level}" for name, weight in found.items() for level in _LEVELS if weight > level
    )


_YES_OR_NO = (Intent.CONFIRM, Intent.CANCEL, Intent.REVOKE)
_MANNERS = frozenset(
    {"supposes", "denies", "forwarded", "held back", "other business", "polite", "addressed", "draft", "quoted", "makes sure", "laughs", "told", "kin", "parties"}
)  # fmt: skip
"""Facts that show whether it is meant, and for whom."""
_CLAUSE = phrase("[^，。；！？~ ]+")


def tried_on(said: Said, waiting: Waiting, size: int) -> Iterator[str]:
    """What would become of what waits if the message were about it."""
    how = Settles.ANSWER if waiting.question else Settles.AMEND
    after = with_changes(how, said.aside(), waiting).readings
    changed = {
        slot: "changes" if slot in before.slots else "adds"
        for before, now in zip(waiting.readings, after, strict=False)
        for slot, value in now.slots.items()
        if value != before.slots.get(slot)
    }
    yield from (f"{way} {slot}" for slot, way in changed.items())
    ways = sorted({way for slot, way in changed.items() if slot not in FREE}) or ["leaves it"]
    yield from (fact for way in ways for fact in (way, f"{way} {size}"))
    if (changed.keys() - FREE.keys()) & set(wanted(waiting.question)):
        yield "gives what is asked"


_OF_ONESELF = phrase("(?<![帮给跟让替向和])(?:我|本人)(?![们组庭])")
_SOMEBODY_DECIDES = phrase("批|同意|准假|谁|提醒|通知")


def tells_of_somebody(said: Said) -> bool:
    """王芳也没来, 张明请过假的: a name and how it was with him, and no question."""
    told = turnout_alone(said) or (said.mood is Mood.STATEMENT and _ON_LEAVE.search(said.words) is not None)
    return told and said.first(NAME) is not None and _SOMEBODY_DECIDES.search(said.words) is None


def tells_of_oneself(said: Said) -> bool:
    """我是请假 开庭"""
    on_leave = _ON_LEAVE.search(said.words) is not None and _OF_ONESELF.search(said.words) is not None
    return on_leave and said.mood is Mood.STATEMENT


def tells_who_was_there(said: Said) -> bool:
    """支委会人都到了哈: a meeting and how many came, and no question."""
    return said.mood is Mood.STATEMENT and said.event() is not None and counts_people(said.text)


def tells_who_came(said: Said, waiting: Waiting) -> str | None:
    """王芳也没来, 张明请过假的, 我是请假 开庭: of the meeting on the card; with the speaker's name in place of 我."""
    card = waiting.readings[0]
    told = card.intent in (Intent.LOG_MEETING, Intent.AMEND) and not waiting.question
    if not told or said.mood is not Mood.STATEMENT or _SOMEBODY_DECIDES.search(said.words):
        return None
    he = _single(card.slots.get("absent"))
    if he and said.first(NAME) is None and _HE.search(said.words) and _ON_LEAVE.search(said.words):
        return _HE.sub(he, said.words, count=1)  # 他是跟我请过假的
    day, event = said.glance(Tense.PAST), said.event_code()
    if event not in (None, card.slots.get("event")) or not (
        day is None or day.isoformat() == card.slots.get("date")
    ):
        return None
    if turnout_alone(said) and said.first(NAME) is not None:
        return said.words
    words = _OF_ONESELF.sub(said.speaker.name, said.words, count=1)
    named = (
        {said.speaker.name}
        if words != said.words
        else {one.person.name for one in said.values(NAME) if one.person}
    )
    away = card.slots.get("absent")
    excused = (
        _ON_LEAVE.search(said.words) is not None and isinstance(away, list) and not named.isdisjoint(away)
    )
    return words if excused else None


def _single(names: object) -> str:
    return str(names[0]) if isinstance(names, list) and len(names) == 1 else ""


_HE = phrase("(?<!其)[他她](?!们)")
_ON_LEAVE = phrase(f"{LEAVE}|{REASON}")


def relative(said: Said, waiting: Waiting) -> str:
    """The message with one letter for each mark; a small one for what the card says already."""
    known = " ".join(str(reading.slots) for reading in waiting.readings)

    def letter(found: re.Match[str]) -> str:
        kind, value = kind_of(found[0]), said.marks.value(found[0])
        letter = _LETTERS[kind]
        if kind is MarkKind.NAME:
            return letter.lower() if any(person.name in known for person in value.people) else letter
        if kind is MarkKind.EVENT:
            return "O" if value.event is None else letter.lower() if value.event.value in known else letter
        return letter

    return ANY_MARK.sub(letter, said.text).replace("\n", "。")


def _by_itself(understanding: Understanding, waiting: Waiting) -> str:
    """What the message would be if nothing waited."""
    intent = understanding.readings[0].intent if understanding.readings else Intent.OTHER
    asks = "?" if understanding.asked is not None else ""
    if intent is waiting.readings[0].intent:
        return f"same{asks}"
    if intent in (Intent.AMEND, Intent.REVOKE, Intent.CONFIRM, Intent.CANCEL, Intent.OTHER):
        return f"{intent.value}{asks}"
    return f"{'writes' if intent in WRITES else 'reads'}{asks}"
