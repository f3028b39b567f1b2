"""What is weighed when a message is abridged: each clause, each cut, and what a cut does to the reading [decision 127]."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from bot.language.intents import SOFT, Intent, Understanding
from bot.language.weighed.cuts import Cut, Move, Wordy
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.weighing import Noticed, pieces

WORDY, CLAUSES, CUTS, ABRIDGED, MISREAD = "wordy", "clauses", "cuts", "abridged", "misread"
"""The tables, in the order in which they are asked."""
NEEDED, IDLE, CORRECTS = "needed", "idle", "corrects"
"""What a clause is to its message."""
HARDLY = -0.7
"""So much at least must speak for leaving out each clause of a cut."""
_LEVELS = (-1.0, -0.6, -0.3, 0.0, 0.3, 0.6, 1.0)

Parts = Sequence[Mapping[str, float]]
"""Of each clause, what speaks for its being needed, idle or a correction."""


def of_the_whole(message: Wordy) -> Noticed:
    """At first sight, whether it may be misread: most messages are spared the rest."""
    text, read = message.letters, message.read
    kinds = Counter(filter(str.isupper, text))
    facts = [
        f"clauses {min(len(message.starts), 6)}",
        f"asks {_asks(read)}",
        f"several {len(read.readings) > 1} {len(set(_intents(read))) > 1}",
        f"pruned {bool(read.stands)}",
        *(f"{kind} {min(many, 3)}" for kind, many in kinds.items()),
        *(f"passed over {text[at]} {kinds[text[at]] > 1}" for at in message.values if at not in message.held),
        *read.readings[0].slots,
    ]
    intent = read.readings[0].intent.value
    return pieces(text, 2), list(dict.fromkeys([intent, *facts, *(f"{intent} {fact}" for fact in facts)]))


def of_a_clause(message: Wordy, at: int) -> Noticed:
    clauses, intent = message.clauses, message.read.readings[0].intent
    own, before, behind = clauses[at], "|".join(clauses[:at]), "|".join(clauses[at + 1 :])
    words = [
        *pieces(f"^{own}$", 2),
        *(f"<{one}" for one in pieces(f"{before[-5:]}|", 2)),
        *(f">{one}" for one in pieces(f"|{behind[:5]}", 2)),
    ]
    place = "first" if not before else "amid" if behind else "last"
    turns = f"{any(message.turns[:at])} {message.turns[at]} {any(message.turns[at + 1 :])}"
    facts = [
        place,
        f"{intent} {place}",
        f"{place} of {min(len(clauses), 4)}",
        f"long {min(len(own), 12) // 2}",
        turns,
    ]
    for kind in sorted(set(filter(str.isupper, own))) or "-":
        elsewhere = f"{kind in before} {kind in behind}"
        facts += [f"{kind} {elsewhere}", f"{intent} {kind} {elsewhere}", f"{elsewhere} {turns}"]
    if intent in DEEDS:
        told = [DEEDS[intent].words.search(one) is not None for one in (before, own, behind)]
        facts += [f"told {told}", f"{intent} told {told}"]
    return words, list(dict.fromkeys(facts))


def of_its_reading(message: Wordy, parts: Parts) -> Noticed:
    """Whether it is misread, though no cut may put it right."""
    words, facts = of_the_whole(message)
    intent, last = message.read.readings[0].intent, message.clauses[-1]
    more = [
        *_levels("correction", max(one[CORRECTS] for one in parts)),
        *_levels("last needed", parts[-1][NEEDED]),
        *_levels("first needed", parts[0][NEEDED]),
        f"turns {any(message.turns[1:])}",
        f"said twice {len(set(message.values.values())) < len(message.values)}",
    ]
    for at, part in enumerate(parts):
        role, places = max(part, key=part.__getitem__), message.places(range(at, at + 1))
        held = [(message.letters[one], one in message.held) for one in message.values if one in places]
        more += [f"{role} {kind} {is_held}" for kind, is_held in held]
        more.append(f"{role} later {at > 0} names {bool(held)} gives {any(is_held for _, is_held in held)}")
    words += [
        *(f"{intent} {one}" for one in dict.fromkeys(message.letters)),
        *(f"{one}$" for one in pieces(last, 2)),
    ]
    return words, list(dict.fromkeys([*facts, *more, *(f"{intent} {fact}" for fact in more)]))


def thinkable(message: Wordy, parts: Parts) -> list[Cut]:
    found = (cut for cut in message.cuts() if min(_for_leaving_out(message, cut, parts)) > HARDLY)
    return [cut for cut in found if not message.forbids(cut)]


def of_a_cut(message: Wordy, cut: Cut, parts: Parts) -> Noticed:
    """Before what remains has been read."""
    text, gone, read = message.letters, message.places(cut.clauses), message.read
    how = "moves" if cut.moves else "head" if 0 in cut.clauses else "midst" if text[gone.stop :] else "tail"
    kept = [at for at in range(len(parts)) if at not in cut.clauses]
    weights = _for_leaving_out(message, cut, parts)
    facts = [
        *_levels("least", min(weights)),
        *_levels("mean", sum(weights) / len(weights)),
        *_levels("idlest kept", max(parts[at][IDLE] for at in kept)),
        *_levels("most needed", max(parts[at][NEEDED] for at in kept)),
        *_levels("correction kept", max(parts[at][CORRECTS] for at in kept)),
        f"clauses {len(cut.clauses)} moves {len(cut.moves)}",
        f"turns {any(message.turns[at] for at in cut.clauses)} {any(message.turns[at] for at in kept)}",
        read.readings[0].intent.value,
        f"asks {_asks(read)}",
        f"several {len(read.readings) > 1} {len(set(_intents(read))) > 1}",
        f"pruned {bool(read.stands)}",
        *_of_its_values(message, gone),
        *(fact for move in cut.moves for fact in _of_a_move(message, gone, move)),
    ]
    words = [
        *(f"{'=' if cut.moves else '-'}{one}" for one in pieces(text[gone.start : gone.stop], 2)),
        *(f">{one}" for one in pieces(f"|{text[gone.stop : gone.stop + 4]}", 2)),
    ]
    return words, list(dict.fromkeys([how, *facts, *(f"{how} {fact}" for fact in facts)]))


def differ(read: Understanding, anew: Understanding) -> bool:
    """Free words aside."""
    return sorted(_intents(read)) != sorted(_intents(anew)) or _slots(read) != _slots(anew)


def makes_a_difference(read: Understanding, anew: Understanding) -> bool:
    return differ(read, anew) or (read.asked is not None and anew.asked is None)


def of_what_remains(message: Wordy, cut: Cut, parts: Parts, anew: Understanding) -> Noticed:
    words, facts = of_a_cut(message, cut, parts)
    read, gone, held = message.read, message.places(cut.clauses), message.held_by(anew.readings)
    change, intent = _change(_intents(read), _intents(anew)), anew.readings[0].intent
    then, now = ({name for name, _ in _slots(one)} for one in (read, anew))
    differing = sorted({name for name, _ in _slots(read) ^ _slots(anew)})
    more = [
        change,
        f"{change} {intent}",
        f"asks now {_asks(anew)}",
        f"asks {_asks(read)} {_asks(anew)}",
        f"{change} asks {_asks(read)} {_asks(anew)} {bool(differing)}",
        f"{change} nothing new {_slots(anew) <= _slots(read)}",
        f"{intent} has {sorted(now)}",
        *(f"{change} without {one}" for one in _intents(read) if one not in _intents(anew)),
        *_levels(change, min(_for_leaving_out(message, cut, parts))),
    ]
    for name in differing:
        fate = "loses" if name not in now else "changes" if name in then else "gains"
        more += [f"{change} {fate}", f"{fate} {name}", f"{intent} {fate} {name}"]
    for at in message.values:
        fate = f"held {at in gone} {at in message.held} {at in held}"
        more += [fate, f"{fate} {message.letters[at]}"]
    remains = message.letters[: gone.start] + message.letters[gone.stop :]
    words += [f"+{one}" for one in pieces(remains, 2)]
    return words, list(dict.fromkeys([*facts, *more, *(f"{bool(cut.moves)} {fact}" for fact in more)]))


def _for_leaving_out(message: Wordy, cut: Cut, parts: Parts) -> list[float]:
    correcting = message.correcting(cut)
    return [parts[at][CORRECTS if at in correcting else IDLE] for at in cut.clauses]


def _levels(name: str, weight: float) -> list[str]:
    return [f"{name} above {at}" for at, level in enumerate(_LEVELS) if weight > level]


def _of_its_values(message: Wordy, gone: range) -> Iterator[str]:
    """Whether one that goes was taken, and whether one that stays was passed over."""
    text, read = message.letters, message.read
    kept = {words: text[at] for at, words in message.values.items() if at not in gone}
    for at, words in message.values.items():
        if at in gone:
            fact = f"goes {at in message.held} {words in kept} {text[at] in kept.values()}"
            yield from (fact, f"{fact} {text[at]}")
        elif at not in message.held:
            yield f"passed over {text[at]} {text[at] in text[gone.start : gone.stop]}"
    loses = any(message.values[at] not in kept for at in message.held)
    yield f"loses {loses} {read.asked is not None} {len(read.readings) > 1} {Intent.OTHER in _intents(read)}"


def _of_a_move(message: Wordy, gone: range, move: Move) -> Iterator[str]:
    (old, new), text, values = move, message.letters, message.values
    kind, taken = text[old], f"taken {old in message.held} {new in message.held}"
    yield from (taken, f"{taken} {kind}", f"{kind} by {text[new]}")
    yield f"same words {text[old - 1 : old] == text[new - 1]} {text[old + 1] == text[new + 1 : new + 2]}"
    yield f"old among {kind in text[:old]} {kind in text[old + 1 : gone.start]}"
    yield f"new among {kind in text[gone.start : new]} {kind in text[new + 1 :]}"
    yield f"old again {any(at >= gone.start and words == values[old] for at, words in values.items())}"
    yield f"new before {any(at < gone.start and words == values[new] for at, words in values.items())}"
    yield f"resembles {not set(values[old]).isdisjoint(values[new])}"
    for size in (1, 2):
        yield from (f"{text[new - size : new]}_", f"_{text[new + 1 : new + 1 + size]}")


def _change(then: list[Intent], now: list[Intent]) -> str:
    if set(now) == set(then):
        return "fewer" if len(now) < len(then) else "the same"
    if set(now) < set(then):
        return "some of them"
    return "something" if then == [Intent.OTHER] else "nothing" if now == [Intent.OTHER] else "another"


def _asks(read: Understanding) -> str:
    """By its first character: whether, which of them, or for what is lacking."""
    return (read.question or "-")[0]


def _intents(read: Understanding) -> list[Intent]:
    return [one.intent for one in read.readings]


def _slots(read: Understanding) -> set[tuple[str, str]]:
    return {
        (name, str(value)) for one in read.readings for name, value in one.slots.items() if name not in SOFT
    }
