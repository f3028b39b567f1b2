"""侯凯请什么假了？我没批过，就是无故没来: a card is put right in whole sentences, which name the wrong value, the right one and others.

For each person concerned, and each slot that something named could go into, what it is now is weighed (edits.py). Where that
plainly is not what the rules made of it, it takes their place. The card is shown once more; of a deed that needs none, the reply says what was written [decision 42].
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from bot.language.cards import edits, roll
from bot.language.cards.choosing import wanted
from bot.language.cards.edits import IN_WORDS, NO_REASON, Alternative, Scene
from bot.language.cards.mentions import TAKES, Mention
from bot.language.intents import PEOPLE, Intent, Reading, Slots, Values, Waiting
from bot.language.marking import away
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.changes import played_a_part
from bot.language.slots.near_it import near
from bot.language.slots.nudging import DO_NOT_TELL, POST
from bot.language.weighed.dictation import with_its_pauses
from bot.language.weighed.weighing import shipped

TABLE, MEANT, NOT_MEANT = "edits", "meant", "not meant"
SHORTEST, LONGEST = 6, 120
"""Fewer characters name one value, and the rules know where it goes; more are a document."""
RULES = 0.05
"""So much more speaks for what the rules have."""
_CALLED = {"topic": phrase("题|内容"), "place": phrase("地[点方]|集合"), "time": phrase("集合")}
"""What is called by its name is read by the rules; so is the hour at which people gather, which is none of the meeting."""
_BY_ITS_PLACE = phrase("第.[个条项]|题")
"""And which of several matters is meant, where they are counted off, or one is the topic of another."""
_INSTEAD = ({"days", "until", "due_on"}, {"date", "from"})


def scenes(said: Said, waiting: Waiting, by_rules: Sequence[Reading]) -> Iterator[Scene]:
    """One for each matter of the card; none where the message has made other matters of them, or an answer is to be chosen."""
    shown = waiting.readings
    alike = [one.intent for one in shown] == [one.intent for one in by_rules]
    if not alike or waiting.fills or waiting.name_into or not SHORTEST <= len(said.text) <= LONGEST:
        return
    if shown[1:] and _BY_ITS_PLACE.search(said.words):
        return
    said = with_its_pauses(said.aside())
    for at, (card, now) in enumerate(zip(shown, by_rules, strict=True)):
        yield Scene(said, card, now.slots, wanted(waiting.question), (*shown[:at], *shown[at + 1 :]), at)


def edited(said: Said, waiting: Waiting, by_rules: Sequence[Reading]) -> tuple[Reading, ...]:
    """The card as it now stands."""
    each = (Reading(one.shown.intent, _edited(one)) for one in scenes(said, waiting, by_rules))
    now = tuple(each)
    in_vain = now == tuple(waiting.readings) and _IS_WRONG.match(said.words) is not None
    is_emptied = any(
        _tells_who_came(one) > _tells_who_came(its) for one, its in zip(by_rules, now, strict=False)
    )
    return tuple(by_rules) if not now or in_vain or is_emptied else now


def _tells_who_came(one: Reading) -> bool:
    return one.intent is Intent.LOG_MEETING and ("present" in one.slots or roll.how_many_away(one.slots) > 0)


_IS_WRONG = phrase("不对|错了")
"""Who begins so does not leave the card as it is."""


def slots_of(scene: Scene) -> list[str]:
    """Those that are weighed, the numbers last. Where there are names, none is counted in their place."""
    takes = TAKES.get(scene.shown.intent)
    listed = {
        name
        for slots in (scene.shown.slots, scene.rules)
        for name, one in slots.items()
        if isinstance(one, list)
    }
    called = {slot for slot, name in _CALLED.items() if name.search(scene.said.words)}
    called |= {"chair"} if played_a_part(scene.said) else set()
    return [slot for slot in (*IN_WORDS, *takes) if slot not in listed | called] if takes else []


def _edited(scene: Scene) -> Values:
    now, said = _with_its_people(scene), set[str]()
    if scene.shown.intent is Intent.LEAVE:
        now = _set(now, "reason", _why(scene, None, now.get("reason")))
    for slot in slots_of(scene):
        old, options = scene.shown.slots.get(slot), edits.values(scene, slot, now)
        if options and not isinstance(now.get(slot), list):
            value = _best([*options, Alternative(old, ([], []))], scene.rules.get(slot))
            value = _as_it_leans(scene, value) if slot == "date" else value
            said |= {slot} if value != old else set()
            now = _set(now, slot, value) if value != now.get(slot) else now
    return _agreeing(scene, now, said)


def _as_it_leans(scene: Scene, day: Any) -> Any:
    """The same weekday or number that the rules have read, in the week or month of the card."""
    shown, ruled = scene.shown.slots.get("date"), scene.rules.get("date")
    leans = day and shown and str(near(scene.said, *map(date.fromisoformat, (day, shown)))) == ruled
    return ruled if leans else day


def _with_its_people(scene: Scene) -> Values:
    now = dict(scene.rules)
    if not roll.parts_of(Reading(scene.shown.intent, now)) or {POST, PEOPLE} & set(now):
        return now
    concerned = edits.concerned(scene)
    names_any = any(one.places for one in concerned)
    for one in concerned:
        was, has = roll.part_of(scene.shown.slots, one.value), roll.part_of(scene.rules, one.value)
        if not one.places and not names_any and was != has:
            continue  # 发给组织委员: the rules know of whom that is said
        part = _best(edits.parts(scene, one), has)
        if (
            not one.places
            and names_any
            and part not in (was, has, roll.THERE)
            and not _HE.search(scene.said.words)
        ):
            continue  # where others are named he may give way to them, and no more
        if part in roll.AWAY and one.value in played_a_part(scene.said):
            part = roll.THERE
        if part == "names" and one.value == scene.said.speaker.name:
            continue
        if part == "names" != was and scene.shown.intent is Intent.NOTIFY and scene.said.has(_NOT_TO_HIM):
            continue
        why = _why(scene, one, roll.reason_of(scene.rules, one.value)) if part == "leave" else None
        now = roll.put(now, one.value, part, why)
    with_nobody = scene.shown.intent is Intent.LOG_TALK and not now.get("names")
    return dict(scene.rules) if with_nobody else now


_NOT_TO_HIM = phrase(DO_NOT_TELL + NAME)
_HE = phrase("(?<!其)[他她]")


def _why(scene: Scene, whose: Mention | None, by_rules: str | None) -> str | None:
    """None is made up where the message has no word of one."""
    if away.reason(scene.said.words) is None:
        return by_rules or (roll.reason_of(scene.shown.slots, whose.value) if whose is not None else None)
    why = _best(edits.reasons(scene, whose), by_rules or NO_REASON)
    return None if why == NO_REASON else str(why)


def _best(options: Sequence[Alternative], by_rules: object) -> Any:
    """To leave a slot as it is has nothing that speaks for it or against it."""

    def weight(one: Alternative) -> float:
        spoken_for = shipped(TABLE).weighed(*one.noticed)[MEANT] if one.noticed[1] else 0.0
        return spoken_for + (RULES if one.value == by_rules else 0.0)

    return max(options, key=weight).value


def _set(slots: Slots, slot: str, value: object) -> Values:
    if value is None:
        return {name: one for name, one in slots.items() if name != slot}
    return {**slots, slot: value}


def _agreeing(scene: Scene, now: Values, said: set[str]) -> Values:
    """What follows from the rest: who is away has not come, who owes has not paid, a term is a length or a day."""
    shown, intent = scene.shown.slots, scene.shown.intent
    if now == scene.rules:
        return now
    for group in _INSTEAD:
        if not group & set(now):
            now |= {name: shown[name] for name in group if name in shown}
        elif newer := next((name for name in sorted(group & said, key=lambda one: one in scene.rules)), None):
            now = {name: one for name, one in now.items() if name not in group or name == newer}
    if intent is Intent.LEAVE and ("from" in now) != ("to" in now):
        days = {name: scene.rules[name] for name in ("date", "from", "to") if name in scene.rules}
        return {name: one for name, one in now.items() if name not in ("date", "from", "to")} | days
    if intent is Intent.LOG_DUES and ("unpaid" in now or "unpaid" in shown):
        return _set(now, "present", None if "unpaid" in now else "all")
    if intent is Intent.LOG_MEETING and not (
        "present" in said and now.get("present") in scene.said.values(NUMBER)
    ):
        return _recounted(scene, now)
    return now


def _recounted(scene: Scene, now: Values) -> Values:
    """As many more came as fewer are away."""
    shown = scene.shown.slots
    before, away = roll.how_many_away(shown), roll.how_many_away(now)
    due, present = now.get("due"), shown.get("present")
    if away == before and due == shown.get("due"):
        return now
    if isinstance(due, int) and isinstance(present, int):
        unnamed = shown.get("due", 0) - present - before
        return now if unnamed > 0 and away <= before + unnamed else {**now, "present": due - away}
    if isinstance(present, int):
        return {**now, "present": present + before - away}
    if away:
        return _set(now, "present", due - away if isinstance(due, int) and present is not None else None)
    return {**now, "present": "all"} if before else now
