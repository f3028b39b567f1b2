"""What waits, as it stands after a change or an answer."""

import re
from collections.abc import Sequence
from datetime import date

from bot.domain.activity import Event
from bot.domain.people import Branch
from bot.language.cards import needed
from bot.language.cards.card_matters import moves, one_fault, only_these
from bot.language.cards.card_words import by_name, in_words
from bot.language.cards.choosing import wanted
from bot.language.cards.editing import edited
from bot.language.cards.filling import filled
from bot.language.cards.meeting_changes import with_topic
from bot.language.cards.several.by_place import place_in, without_one
from bot.language.intents import (
    Asked,
    Intent,
    Reading,
    Settled,
    Settles,
    Values,
    Waiting,
)
from bot.language.lists.laid_over import is_that_day
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, LENGTH, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.leave import each_event
from bot.language.slots.reports import what_lacks
from bot.language.slots.topics import take_topic
from bot.language.slots.whose_leave import who_is_away, without_messengers

_VALUE = f"{DAY}|{PART}|{TIME}|{LENGTH}|{NUMBER}[分星]|[A-E]\\d\\d|一般|较重|严重"
_ONLY_VALUES = phrase(f"(?>(?:{_VALUE}|[，。 给打定就那是吧哈算按]|直接|开始|指标|还是|太[长短紧])+)")
_ALL_OF_THEM = phrase(
    f"(?:都|一起)(?:改|挪|推|换|定?在|写|是{DAY})|{NUMBER}[个场条]?会?的?(?:地点|日期|时间)?都[是改写]|均[为于是改更]"
)


def with_changes(how: Settles, said: Said, waiting: Waiting) -> Settled:
    """What waits with the values that were said; where none was understood, that is asked."""
    readings = list(waiting.readings)
    at = _meant(said, readings)
    if how is Settles.ANSWER and "date" in wanted(waiting.question) and "date" in readings[at].slots:
        at = next((place for place, one in enumerate(readings) if _lacks_its_day(one)), at)
    apart = _of_each(said, readings)
    if apart and how is Settles.AMEND:
        return complete(how, apart, said.branch)
    if how is Settles.ANSWER and waiting.fills:
        readings[at] = Reading(readings[at].intent, {**readings[at].slots, waiting.fills: in_words(said)})
        return Settled(how, tuple(readings))
    before = readings[at]
    named = dict.fromkeys(said.values(BRANCH)) or dict.fromkeys(by_number(said))
    if how is Settles.ANSWER and before.slots.get("what") == "inspected" and named:
        return Settled(how, tuple(Reading(before.intent, {**before.slots, "branch": one}) for one in named))
    readings[at] = filled(said, before, wanted(waiting.question) if how is Settles.ANSWER else ())
    if how is Settles.ANSWER and before.intent is Intent.GRADE and "branch" in readings[at].slots:
        readings = [
            Reading(one.intent, {"branch": readings[at].slots["branch"], **one.slots}) for one in readings
        ]
    if how is Settles.ANSWER and before.intent is Intent.LEAVE and (other := _somebody_else(said)):
        readings[at] = Reading(before.intent, {**readings[at].slots, "name": other})
    if how is Settles.ANSWER:
        readings = [on_the_same_days(one, readings[at]) for one in readings]
    if before.intent is Intent.NOTIFY:
        readings[at : at + 1] = _to_the_other_branch(said, before, readings[at])
    if called := _by_its_name(said, before):
        readings[at] = Reading(before.intent, {**readings[at].slots, **called})
    if said.event() is None:
        readings = [_moved_along(one, before, readings[at]) for one in readings]
    if readings == list(waiting.readings) and not _repeats(said, waiting):
        return Settled(how, waiting.readings, Asked(waiting.question or _what_is_wrong()))
    if said.questions:
        return Settled(how, tuple(readings), said.questions[0])
    return complete(how, tuple(readings), said.branch)


def as_weighed(by_rules: Settled, said: Said, waiting: Waiting) -> Settled:
    """The same, unless the weights plainly have the card otherwise. Who is not known is still asked about."""
    unknown = by_rules.asked is not None and by_rules.asked.name_into
    is_a_list = waiting.readings[0].intent is Intent.ADD_FINDING
    by_its_place = (is_a_list and place_in(said.words, len(waiting.readings))) or any(
        rule(said.aside().in_its_mood(), waiting) for rule in (without_one, one_fault, only_these)
    )
    now = by_rules.readings if unknown or by_its_place else edited(said, waiting, by_rules.readings)
    if now == by_rules.readings:
        return by_rules
    if now == waiting.readings:
        return Settled(by_rules.how, now, Asked(waiting.question or _what_is_wrong()))
    return complete(by_rules.how, now, said.branch)


_AS_WELL = phrase("也|还有|加上|再加|一[起块并]")


def _to_the_other_branch(said: Said, before: Reading, now: Reading) -> list[Reading]:
    """十三支部也一起; 不对，是十三支部: those who were to be reminded in the first are not of this one."""
    somebody_new = any(one.name not in before.slots.get("names", ()) for one in said.known())
    if before.slots.get("branch") in (None, now.slots.get("branch")) or somebody_new:
        return [now]
    other = Reading(now.intent, {name: one for name, one in now.slots.items() if name != "names"})
    rest = (
        one
        for one in dict.fromkeys(said.values(BRANCH))
        if one not in (ALL, OWN, before.slots["branch"], now.slots["branch"])
    )
    others = [other, *(Reading(other.intent, {**other.slots, "branch": one}) for one in rest)]
    return [before, *others] if said.has(_AS_WELL) else others


def on_the_same_days(one: Reading, answered: Reading) -> Reading:
    """The day was asked for once, of all who are to have leave."""
    if {one.intent, answered.intent} != {Intent.LEAVE} or not needed.lacking(one):
        return one
    when = {name: answered.slots[name] for name in ("event", "date", "from", "to") if name in answered.slots}
    return (
        Reading(one.intent, {**when, **one.slots})
        if when.get("event") == one.slots.get("event", when.get("event"))
        else one
    )


def _lacks_its_day(one: Reading) -> bool:
    return one.intent is Intent.PLAN_MEETING and "date" not in one.slots


def _somebody_else(said: Said) -> str:
    """今天的党课，邓永刚请假, where the day was asked for: it is his, and not the speaker's."""
    mark = who_is_away(without_messengers(said))
    person = said.marks.value(mark).person if mark is not None else None
    return person.name if person is not None and person != said.speaker and "假" in said.words else ""


def by_number(said: Said) -> list[str]:
    """一 十一 二十一: branches, where nothing else is said."""
    named = [said.branches.called(one) for one in re.split("[、，和跟 ]+", said.words.strip("。"))]
    return [one for one in named if one] if all(named) else []


def _by_its_name(said: Said, card: Reading) -> Values:
    told = by_name(said, card)
    return told | {"topic": with_topic(said.words, card.slots, told["topic"])} if "topic" in told else told


def only_new_values(said: Said, waiting: Waiting) -> bool:
    """八点半开始哈, 给2分吧: nothing but a value that the card has otherwise. That is never a yes to the old one."""
    if (
        waiting.question
        or said.puts_a_question
        or len(said.words) < 3
        or not _ONLY_VALUES.fullmatch(said.text)
    ):
        return False
    return with_changes(Settles.AMEND, said.aside(), waiting).readings != waiting.readings


_BUT = phrase("[，。 ](?:不过|但是?|只是|就是再?[添加改]|[啊哎诶]?等[等下])")


def yes_but(said: Said, waiting: Waiting) -> bool:
    """都对，不过是周四: what is shown is not yet what is meant."""
    but = _BUT.search(said.text) if not waiting.question else None
    rest = said.part(said.text[but.start() :]).aside() if but else None
    return rest is not None and with_changes(Settles.AMEND, rest, waiting).readings != waiting.readings


def _of_each(said: Said, readings: Sequence[Reading]) -> tuple[Reading, ...]:
    """大会三点，党课四点: several meetings of one card, each with what is said of it; nothing where fewer are named."""
    parts = {part.event_code(): part for part in each_event(said)}
    if len(parts) < 2 and len(readings) > 1 and _ALL_OF_THEM.search(said.text):
        return tuple(filled(said, one) for one in readings)
    if len(each_event(take_topic(said)[1])) < 2:
        return ()  # 大会的主题是民主评议
    if len(parts.keys() & {one.slots.get("event") for one in readings}) < 2:
        return ()
    return tuple(
        filled(part, one) if (part := parts.get(one.slots.get("event"))) is not None else one
        for one in readings
    )


def _moved_along(one: Reading, before: Reading, now: Reading) -> Reading:
    """党员大会、民主评议 planned for one day are moved together; at those held as one the same people were."""
    if one.intent is before.intent is Intent.LOG_MEETING and _who(one) == _who(before):
        rest = {name: value for name, value in one.slots.items() if name not in _WHO}
        as_one = one.slots.get("date") == before.slots.get("date") and one.slots.get(
            "event"
        ) != before.slots.get("event")
        return (
            Reading(one.intent, {**rest, **_who(now)}) if as_one and _of_all(one) and _of_all(before) else one
        )
    together = one.intent is before.intent is Intent.PLAN_MEETING and one.slots.get(
        "date"
    ) == before.slots.get("date")
    return (
        Reading(one.intent, {**one.slots, "date": now.slots["date"]})
        if together and "date" in now.slots
        else one
    )


_WHO = ("due", "present", "leave", "absent", "late")


def _who(one: Reading) -> dict[str, object]:
    return {name: one.slots[name] for name in _WHO if name in one.slots}


def _of_all(one: Reading) -> bool:
    return one.slots.get("event") not in (Event.COMMITTEE_MEETING, Event.GROUP_MEETING)


def _meant(said: Said, readings: Sequence[Reading]) -> int:
    """Which of several matters a change is of: the one of the event that is named, else the one that is moved, or the first."""
    event = said.event_code()
    if len({one.intent for one in readings}) > 1 and event is None and "假" in said.text[:4]:
        return next((at for at, one in enumerate(readings) if one.intent is Intent.LEAVE), 0)
    if event is None and readings[1:] and (at := _on_that_day(said, readings)) is not None:
        return at
    if event is None and len(readings) > 1 and moves(said):
        return next((at for at, one in enumerate(readings) if one.intent is Intent.PLAN_MEETING), 0)
    return next((at for at, one in enumerate(readings) if event in (None, one.slots.get("event"))), 0)


def _on_that_day(said: Said, readings: Sequence[Reading]) -> int | None:
    """8号学的党章: the only study or service of the only day that is named."""
    days = list(said.values(DAY))
    meant = [
        at
        for at, one in enumerate(readings)
        if one.intent in (Intent.LOG_STUDY, Intent.LOG_ACTIVITY) and "date" in one.slots and len(days) == 1
        if is_that_day(said, days[0], date.fromisoformat(one.slots["date"]))
    ]
    return meant[0] if len(meant) == 1 else None


def _repeats(said: Said, waiting: Waiting) -> bool:
    """请假1, of a meeting whose one absence is known: the answer is that it stands as it is."""
    return bool(waiting.question) and ANY_MARK.search(said.text) is not None


def complete(how: Settles, readings: tuple[Reading, ...], branch: Branch | None) -> Settled:
    """A meeting may still need something else; and of two things that were asked for, one may have been answered."""
    lacking = next((what_lacks(one, branch) for one in readings if one.intent is Intent.LOG_MEETING), None)
    if lacking is None and how is Settles.ANSWER:
        lacking = next(
            (Asked(asks, lacks=needed.ANYTHING) for one in readings if (asks := needed.lacking(one))), None
        )
    return Settled(how, readings, lacking)


def _what_is_wrong() -> str:
    return "没有听懂要改什么。"
