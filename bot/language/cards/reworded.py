"""A card's free words put right in any way at all: the weights tell which words are the new ones [decision 40]."""

from collections.abc import Sequence
from functools import reduce

from bot.language.cards.card_words import new_words
from bot.language.cards.meeting_changes import with_topic
from bot.language.intents import Intent, Reading, Values
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.free import Found, free_words, from_first_to_last, words_of
from bot.language.slots.nudging import WORDS
from bot.language.text.likeness import are_alike, likest_of, telling_pairs
from bot.language.text.secrecy import without_numbers
from bot.language.weighed.free_words import Free, Told, is_weighed

Readings = tuple[Reading, ...]
PLAINLY = 1.0
"""So much must speak for words, to be put on a card."""
MOST_OF_IT = 0.6
_WITH_A_TOPIC = frozenset(
    {Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.LOG_ACTIVITY, Intent.AMEND}
)
_IN_ADDITION = phrase("^(?!.*(?:字|改|写成))(?:.*(?:还有|[漏落少]了|再[加记添]|另外?[一还]|加[上一]))")
_INSTEAD = phrase("(?:主题|题目|内容)(?:就?是|改[成为]|应该?[是为])|[就只]留")
_GOES = "(?:不用|不要|别|莫|甭|没有?|去掉|删掉?)[写填记登要]?{0}(?=$|[，。 了的啊哈])|{0}(?:那[一]?[栏行项])?(?:就|也|先|给我)?(?:不[用要写填]+|去掉|删掉?|空着|拿掉)了?(?=$|[，。 吧啊哈])"
_STRUCK = {
    slot: phrase(_GOES.format(name))
    for slot, name in (
        ("lecturer", "主讲人?"),
        ("chair", "主持人?"),
        ("recorder", "记录人"),
        ("place", "地点"),
        ("topic", "主题"),
    )
}


def reworded(said: Said, shown: Readings, changed: Readings) -> Readings:
    """`changed`: the card as the rules would have it now; as it was `shown`, where they find nothing."""
    if not is_weighed(said) or len(changed) != len(shown):
        return changed
    intents = {one.intent for one in shown}
    if intents == {Intent.ADD_FINDING}:
        return (
            _of_findings(said, shown, changed)
            if _texts(changed) == _texts(shown) or len(shown) == 1
            else changed
        )
    if len(shown) > 1:
        return changed
    (before,), (now,) = shown, changed
    told = _of_a_meeting(said, before, now) if intents <= _WITH_A_TOPIC else _of_a_note(said, before, now)
    return (
        Reading(now.intent, {name: value for name, value in {**now.slots, **told}.items() if value != ""}),
    )


def only_fills(said: Said, before: Reading, now: Reading) -> bool:
    """法警队备勤室: little else is said than what the card lacked. 那个案子改到5号法庭了 is of something else."""
    new = {name: value for name, value in now.slots.items() if before.slots.get(name) != value}
    return before.slots.keys().isdisjoint(new) and sum(map(len, new.values())) >= MOST_OF_IT * len(said.words)


def _plain(said: Said, told: Told, before: Reading, now: Reading) -> list[Found]:
    """The rules propose what they have changed."""
    new = Reading(
        now.intent, {name: value for name, value in now.slots.items() if before.slots.get(name) != value}
    )
    return [one for one in free_words(said, told, [new]) if one.span.weight > PLAINLY]


_ITS_VERB = phrase("(?:改|应该?|更正)?[为成是]")


def _of_a_meeting(said: Said, before: Reading, now: Reading) -> Values:
    """What the rules changed and the weights do not see stays as it was."""
    found = _plain(said, Told.TO_A_MEETING, before, now)
    told: Values = {}
    for slot, what in (("topic", Free.TOPIC), ("place", Free.PLACE)):
        old, by_rules = str(before.slots.get(slot, "")), str(now.slots.get(slot, ""))
        words = "、".join(one for one in words_of(found, what) if one != old)
        is_with_its_verb = by_rules and _ITS_VERB.fullmatch(words.removesuffix(by_rules))
        words = by_rules if is_with_its_verb else words
        added = by_rules != old and old and old in by_rules and not _INSTEAD.search(said.words)
        if added or "集合" in by_rules:
            continue  # added to it
        if words:
            told[slot] = (
                with_topic(said.words, before.slots, words)
                if slot == "topic" and not _INSTEAD.search(said.words)
                else words
            )
        elif slot == "topic" and by_rules != old and "题" not in said.words:
            told |= {"topic": old, "lecturer": before.slots.get("lecturer", "")}  # 跟我讲过的算请假
    if before.intent is Intent.LOG_ACTIVITY:
        told.pop("place", None)
    struck = {slot: "" for slot, words in _STRUCK.items() if not said.asks and words.search(said.words)}
    if struck and (topic := told.get("topic", now.slots.get("topic"))):  # it is no part of the topic
        told["topic"] = reduce(lambda words, slot: _STRUCK[slot].sub("", words), struck, topic)
    return told | {slot: "" for slot in struck if slot not in told or slot == "topic"}


def _texts(findings: Sequence[Reading]) -> list[str]:
    return [str(one.slots.get("text", "")) for one in findings]


def _of_findings(said: Said, shown: Readings, card: Readings) -> Readings:
    """In the place of the one that is most like it, or beside the others."""
    if len(card) > 1 and _ALL_ONE.search(said.words) and len({one.slots.get("branch") for one in card}) == 1:
        return (Reading(Intent.ADD_FINDING, {**card[0].slots, "text": "，".join(_texts(card))}),)
    if len(card) > 1 and (kept := _those_that_stay(said, card)):
        return kept
    found = _plain(said, Told.TO_A_FINDING, shown[0], card[0])
    faults, known = words_of(found, Free.FAULT), _texts(card)
    anew = tuple(Reading(Intent.ADD_FINDING, {**card[-1].slots, "text": one}) for one in faults)
    if faults and _is_another_fault(said, faults, shown):
        return (*shown, *(Reading(Intent.ADD_FINDING, {**shown[-1].slots, "text": one}) for one in faults))
    if not faults or set(faults) <= set(known):
        return card
    if _IN_ADDITION.search(said.text, 0, found[0].span.start):
        return (*card, *anew)
    if len(card) == 1:
        return anew
    alike = likest_of(faults[0], known) if len(faults) == 1 else []
    if alike.count(True) != 1:
        return card
    return tuple(
        Reading(one.intent, {**one.slots, "text": faults[0]}) if it else one
        for one, it in zip(card, alike, strict=True)
    )


_IS_OF_THE_CARD = phrase("[是改写换错条项]|不对|应该|其实|问题|描述|内容")


def _is_another_fault(said: Said, faults: Sequence[str], shown: Readings) -> bool:
    """活动室没有党旗: nothing but a fault, and none that the card has in other words."""
    is_all = sum(map(len, faults)) >= MOST_OF_IT * len(said.words) and said.first(BRANCH) is None
    is_like_one = any(
        telling_pairs(fault, []) & telling_pairs(one, []) for fault in faults for one in _texts(shown)
    )
    return is_all and not is_like_one and not _IS_OF_THE_CARD.search(said.words)


_ALL_ONE = phrase("合[成为并]|[算记并]成?一[条个]|(?<!不)是一[个件回]事|别分")
_ALONE = phrase("[就只光][留记要算]([^，。！ ]{2,20})那一?[条个]")
_NOT_THAT = phrase("([^，。！ ]{2,20})那一?[条个](?:就|先|也)?(?:不[要记算用]|去掉|删[了掉]|别记|算了)")


def _those_that_stay(said: Said, card: Readings) -> Readings:
    """就留谈心谈话那一条, 党费那条不要了; nothing where it is not plain which is meant."""
    alone, dropped = _ALONE.search(said.words), _NOT_THAT.search(said.words)
    named = alone or dropped
    meant = likest_of(named[1], _texts(card)) if named and not said.asks else []
    if meant.count(True) != 1:
        return ()
    return tuple(one for one, it in zip(card, meant, strict=True) if it == bool(alone))


_OF_ITS_WORDS = phrase("内容|提醒我|[叫喊]我|[加添写]上|还[要得]|顺便")
_BEHIND_A_COLON = phrase("[^：，]{0,8}(?:改[成为]|就?写成?|换成)：(.{2,})")


def _of_a_note(said: Said, before: Reading, now: Reading) -> Values:
    """Of a word for somebody, or a reminder of one's own; not where the rules have changed it."""
    if before.intent is Intent.RETURN_ITEM and now == before:
        return new_words(said, "note")
    slot = WORDS if WORDS in before.slots else "note" if before.slots.get("what") == "remind_me" else ""
    if not slot or now.slots.get(slot) != before.slots.get(slot):
        return {}
    if dictated := _BEHIND_A_COLON.fullmatch(said.words):
        return {slot: without_numbers(dictated[1])}
    if now.slots.get("time") != before.slots.get("time") and not _OF_ITS_WORDS.search(said.words):
        return {}  # 十点正是窗口最忙的时候，还是八点吧: why the hour is another
    found = _plain(said, Told.TO_A_NOTE, before, now)
    words, old = from_first_to_last(said, found), str(before.slots.get(slot, ""))
    if not words:
        return {}
    if old and _IN_ADDITION.search(said.text, 0, found[0].span.start):
        return {slot: f"{old}，{words}"}
    return {} if slot == WORDS and _is_only_a_part(said, old, words) else {slot: words}


_OF_A_PART = phrase("[前后][面头边半]|末尾|[那这一]句|[写加补]上|进去|“|只发")
_IS_SAID_TO_THE_CLERK = phrase("写[明反错成]|[改换]成|不是|不对|错了|别都|咋|请把|推迟到")


def _is_only_a_part(said: Said, old: str, new: str) -> bool:
    """All of a notice is never given up for what was to be put somewhere in it, or is said about it."""
    if "：" in said.words or not old:
        return False
    is_little = 2 * len(new) < len(old) and len(new) < MOST_OF_IT * len(said.words)
    is_placed = _OF_A_PART.search(said.words) is not None and not are_alike(old, new)
    return is_little or is_placed or any(one not in old for one in _IS_SAID_TO_THE_CLERK.findall(new))
