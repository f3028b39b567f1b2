"""周六值班，周日学了两小时; 跟杜浩谈了，不对，是马浩: a sentence names several days, lengths or people, and only some are of its matter.

Each is weighed by the words around it, by where it stands to the deed and to a word of correction, and by whether the
rules took it. What does not belong becomes plain words again, and the slots are filled anew [decision 37].
"""

from collections.abc import Iterator, Mapping, Sequence

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.marks import MarkKind
from bot.language.marking.said import FRIDAY, Said
from bot.language.phrase import phrase
from bot.language.weighed.deeds import DEEDS, Deed
from bot.language.weighed.rivals import NEEDED, Rival, is_in_slot, rivals, those_in
from bot.language.weighed.weighing import Noticed, pieces, shipped, shown

TABLE, BELONGS, STRAY = "rivals", "belongs", "stray"
STRAYS, IN_DOUBT = 0.1, 0.25
"""So much must speak for its not belonging; so near to that it may be either."""
PLAINLY = 0.5
"""And so much, where nothing of its kind would be left."""
TERSE = 7
"""So many characters an entry of a list has."""


CORRECTS = phrase(
    "[不勿]对|[不勿]是|[错岔混]了|[说记打写搞看]错|呸|[口笔手]误|抱歉|不好意思|划掉|慢着|更正|等[等下]|等一下|算了|那就|还是|应该是|其实|实际|[哦噢喔哎]|(?<![^，。… 啊])不(?=[，。… 不])|…|重说|改[成为]"
)
_ONLY_MEANT = phrase("本来|原[来本先定以打计说]|以为|打算|计划|想|约[了的]|通知上|说好")
_OTHER_BUSINESS = phrase(f"[^，。；E]{{0,3}}(?:{away.REASON}|加班|[熬睡堵])")
_NOT_DONE = phrase("[没不未别莫冇想要]")
_IS_ADDED = phrase("[^，。；]{0,3}(?:也|还要)")
_JOINS = phrase("[、，和跟与及同到至~\\- ]|还有|以及|")
_PAUSE = phrase("[，。；！？~/ …]")


def sifted(said: Said, intent: Intent, found: Sequence[Reading]) -> tuple[Said, Said | None]:
    """The sentence without what the rules took and should not have; and as it is if the closest call goes the other way."""
    kinds = rivals(said, intent)
    if not kinds or _is_a_list(kinds, found, said):
        return said, None
    everyone = [one for among in kinds for one in among]
    taken = set(those_in(found, everyone, said))
    if not taken:
        return said, None
    weights = {
        one: shipped(TABLE).weighed(*noticed(said, intent, one, among, found))[STRAY]
        for among in kinds
        for one in among
    }

    if intent is Intent.CHECK_IN:  # 昨晚值班…签到 is never surely of yesterday
        weights |= {one: max(weights[one], STRAYS) for one in taken if _is_of_other_business(said, one)}

    def reading_without(out: set[Rival]) -> Said:
        strays = [one for among in kinds for one in _strays(among, out, weights)]
        return without(said, strays, everyone) if not taken.isdisjoint(strays) else said

    out = {one for one in everyone if weights[one] > STRAYS}
    closest = min(taken, key=lambda one: abs(weights[one] - STRAYS), default=None)
    if closest is None or abs(weights[closest] - STRAYS) > IN_DOUBT:
        return reading_without(out), None
    return reading_without(out), reading_without(out ^ {closest})


def _is_of_other_business(said: Said, one: Rival) -> bool:
    return one.kind is MarkKind.DAY and _OTHER_BUSINESS.match(shown(said), one.places[0] + 1) is not None


def _is_a_list(kinds: Sequence[Sequence[Rival]], found: Sequence[Reading], said: Said) -> bool:
    """1号交周建平，2号交李娜; 1号过了，3号退回: in few words each item has a deed, a name or a day of its own."""
    terse = len(said.text) <= TERSE * len(found) and all("item" in one.slots for one in found)
    in_step = sum(len(among) == len(found) for among in kinds) > 1 or len({one.intent for one in found}) > 1
    return terse and in_step and not CORRECTS.search(said.text)


def _strays(among: Sequence[Rival], out: set[Rival], weights: Mapping[Rival, float]) -> list[Rival]:
    """Of one kind. Where several are named, all go only if each plainly is of something else."""
    strays, best = [one for one in among if one in out], min(among, key=weights.__getitem__)
    if len(strays) == len(among) > 1 and (best.kind in NEEDED or weights[best] < PLAINLY):
        strays.remove(best)
    return strays


def without(said: Said, strays: Sequence[Rival], among: Sequence[Rival]) -> Said:
    """What was taken back gives its first place to what was said instead; all else is plain words."""
    text, others = list(said.text), [one for one in among if one not in strays]
    for one in strays:
        first = one.places[0]
        later = (other for other in others if other.kind is one.kind and other.places[0] > first)
        instead = next((other for other in later if CORRECTS.search(said.text, first, other.places[0])), None)
        for at in one.places:
            text[at] = said.marks.plain(text[at])
        if instead is not None:
            others.remove(instead)
            at = instead.places[0]
            text[first], text[at] = said.text[at], said.marks.plain(said.text[at])
    return said.part("".join(text))


# ---------------------------------------------------------------------- what is weighed


def noticed(
    said: Said, intent: Intent, one: Rival, among: Sequence[Rival], found: Sequence[Reading]
) -> Noticed:
    """`found`: what the rules make of the sentence as it stands."""
    text = shown(said)
    letter = text[one.places[0]]
    around = [word for at in one.places for word in _around(text, at)]
    taken = those_in(found, among, said)
    facts = [
        f"taken {one in taken} {len(among) > 1}",
        f"all taken {len(taken) == len(among)} {len(found) > 1}",
        *(f"taken for {slot}" for slot in ("from", "to") if is_in_slot(slot, found, one, said)),
        *_place_among(text, one, among),
        *_place_to_the_deed(text, one, among, DEEDS[intent]),
        *_of_its_value(said, one, DEEDS[intent]),
    ]
    beside = [word for at in one.places for word in _beside(text, at)]
    words = [*around, *(f"{letter}{word}" for word in around)]
    facts = [
        *facts,
        *beside,
        *(f"{letter} {fact}" for fact in (*facts, *beside)),
        *(f"{intent} {letter} {fact}" for fact in (*facts, *beside[:4])),
    ]
    return list(dict.fromkeys(words)), list(dict.fromkeys(facts))


def _beside(text: str, at: int) -> list[str]:
    before, behind = f"^{text[:at]}", f"{text[at + 1 :]}$"
    return [word for size in (1, 2, 3) for word in (f"{before[-size:]}_", f"_{behind[:size]}")]


def _around(text: str, at: int) -> list[str]:
    """The words before and behind it, as far as its clause goes."""
    before, behind = _PAUSE.split(text[max(0, at - 6) : at])[-1], _PAUSE.split(text[at + 1 : at + 9])[0]
    return [*(f"<{one}" for one in pieces(before, 2)), *(f">{one}" for one in pieces(behind, 2))]


def _place_among(text: str, one: Rival, among: Sequence[Rival]) -> Iterator[str]:
    first, others = one.places[0], [other for other in among if other is not one]
    if _ONLY_MEANT.search(_PAUSE.split(text[max(0, first - 8) : first])[-1]):
        yield "only meant"
    if _OTHER_BUSINESS.match(text, first + 1):
        yield "of other business"
    if not others:
        return
    yield f"one is added {any(_IS_ADDED.match(text, other.places[0] + 1) for other in others)}"
    yield f"first {one is among[0]} last {one is among[-1]}"
    yield f"again {len(one.places) > 1} {any(len(other.places) > 1 for other in others)}"
    for other in others:
        start, end = sorted((first, other.places[0]))
        side = "before" if start == first else "behind"
        between = text[start + 1 : end]
        if _JOINS.fullmatch(between):
            yield f"joined {side}"
            yield f"joined {side} {between}"
        elif corrected := CORRECTS.findall(between):
            nearest = not any(start < third.places[0] < end for third in others)
            yield f"{side} a correction {nearest}"
            yield from (f"{side} {word} {nearest}" for word in corrected)
            if text[start - 1 : start] == text[end - 1] or text[start + 1] == text[end + 1 : end + 2]:
                yield f"{side} a correction, in the same words"
        if any(CORRECTS.search(text, first, at) for at in one.places[1:]) and side == "before":
            yield "repeated in a correction"


def _place_to_the_deed(text: str, one: Rival, among: Sequence[Rival], deed: Deed) -> Iterator[str]:
    places = sorted(at for other in among for at in other.places)
    for number, verb in enumerate(deed.words.finditer(text)):
        how = "denied" if _NOT_DONE.search(text, max(0, verb.start() - 2), verb.start()) else "told"
        before = max((at for at in places if at < verb.start()), default=-1)
        behind = min((at for at in places if at > verb.start()), default=-1)
        for side, at in (("before", before), ("behind", behind)):
            if at in one.places:
                between = text[min(at, verb.end()) : max(at, verb.start())]
                yield f"{side} {how} {_how_far(between)}"
                yield f"{side} {how} first {number == 0}"


def _how_far(between: str) -> str:
    if _PAUSE.search(between):
        return "apart"
    return "near" if len(between) < 4 else "not far" if len(between) < 9 else "far"


def _of_its_value(said: Said, one: Rival, deed: Deed) -> Iterator[str]:
    if one.kind is MarkKind.DAY:
        day = one.value.on(said.today, deed.tense, said.calendar) or said.today
        yield f"when {(day > said.today) - (day < said.today)}"
        yield f"friday {day.isoweekday() == FRIDAY} {said.event_code() == Event.FRIDAY_STUDY}"
        yield f"said {said.marks.plain(said.text[one.places[0]])[-1]}"
    elif one.kind is MarkKind.LENGTH:
        yield f"days {one.value.minutes is None or bool(one.value.days)} roughly {one.value.roughly}"
    elif one.kind is MarkKind.NAME:
        yield f"known {one.value.person is not None} himself {one.value.person is said.speaker}"
