"""环节 and 优秀人数 of the year's two meetings: told with the report, onto its card, or afterwards [decision 73]."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from bot import wording
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting, logged_with
from bot.conversation.router import Message
from bot.domain.activity import EVENT_NAMES, Activity, Event
from bot.domain.measures.yearly_meeting import STEP_NAMES, Appraisal, YearlyMeeting, rule_of
from bot.language.cards.settling import tells_who_was_there
from bot.language.intents import SAID, Intent, Reading, Slots, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT, NAME
from bot.language.marking.said import Said
from bot.language.slots.stages import (
    Stages,
    as_one_meeting,
    asks_what_lacks,
    beside_them,
    is_only_of_stages,
    of_one,
    stages,
    who_is_excellent,
)
from bot.store.work import Work

STEPS, EXCELLENT = "steps", "excellent"
ON_A_CARD = 8
"""So many characters may be of something else, where its card has asked for them."""
ITS_SEASON = timedelta(days=183)
_THE_TWO = (Event.ORG_LIFE_MEETING, Event.MEMBER_APPRAISAL)
_COUNTS = frozenset({"due", "present"})
_A_REPORT = _COUNTS | {"leave", "absent"}


def told(message: Message, known: Sequence[str]) -> Slots:
    """With the report; what an earlier version of its card holds stays."""
    slots, event = message.slots, Event(message.slots["event"])
    is_new = not message.confirmed and STEPS not in slots and _rule(message, event) is not None
    found = stages(of_one(message.said, event)) if is_new else None
    said = message.reader.marked(message.said, message.sender, message.at) if is_new else None
    if said is None or not (_the_best(said) or (found is not None and found.by_name)):
        return {}
    no_topic = {"topic": "", "more_topics": []} if is_only_of_stages(slots.get("topic", "")) else {}
    return {STEPS: list(known), **_as_said(message, said, event, known), **no_topic}


def has_results(one: Reading) -> bool:
    """They stand in its words, which have to outlast a question."""
    return one.intent is Intent.LOG_MEETING and one.slots.get("event") == Event.MEMBER_APPRAISAL


def before_who_came(said: Said, asked: Reading) -> Reading | None:
    """优秀的是王芳、孙涛, where he has been asked who came: they were not away."""
    if not has_results(asked) or not _the_best(said) or tells_who_was_there(said):
        return None
    return Reading(asked.intent, {**asked.slots, SAID: f"{asked.slots.get(SAID, '民主评议')}，{said.words}"})


def onto_card(message: Message, said: Said, waits: Sequence[Reading]) -> tuple[Reading, ...]:
    """Nothing where no such meeting waits, or the words are about more."""
    events = [Event(one.slots["event"]) for one in waits if one.intent is Intent.LOG_MEETING]
    if (
        len(events) != len(waits)
        or not any(_rule(message, one) for one in events)
        or not _may_tell(said, ON_A_CARD)
    ):
        return ()
    named = _named(said) or set(events)
    each = [
        _as_said(message, said, event, one.slots.get(STEPS, ())) if event in named else {}
        for one, event in zip(waits, events, strict=True)
    ]
    changed = (Reading(one.intent, {**one.slots, **new}) for one, new in zip(waits, each, strict=True))
    return tuple(changed) if any(each) else ()


def afterwards(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """组织生活会的整改清单也列好了: of the last of that kind; without its name, of those that were just logged."""
    found = stages(said.words) if message.sender.offices else None
    if found is None:
        return None
    reports = [one for one in alone.readings if one.intent is Intent.LOG_MEETING]
    if len(reports) > 1 and (words := as_one_meeting(message.text)) != message.text:
        return message.reader.read(words, message.sender, message.at)
    of_a_report = _COUNTS if _the_best(said) else _A_REPORT
    if not _may_tell(said) or any(of_a_report & set(one.slots) for one in reports):
        return None
    each = [
        (one, _as_said(message, said, one.event, one.steps)) for one in _meant(message, said, found, work)
    ]
    readings = tuple(Reading(Intent.AMEND, {**new, "record": one.id}) for one, new in each if new)
    return Understanding(readings) if readings else None


def asked_about(message: Message, said: Said, work: Work) -> Understanding | None:
    """组织生活会还缺哪些环节: what the logged one lacks, else what the standard asks for."""
    event = min(_named(said), default=None)
    if event is None or not asks_what_lacks(said.words):
        return None
    held = work.records.find(message.sender.branch, message.today - ITS_SEASON, message.today, event=event)
    is_logged = message.sender.offices and any(one.due is not None for one in held)
    words = f"{EVENT_NAMES[event]}{'为什么扣分' if is_logged else '有哪些环节'}"
    (read, *_) = message.reader.read(words, message.sender, message.at).readings
    return Understanding((Reading(read.intent, {**read.slots, SAID: words}),))


def _meant(message: Message, said: Said, found: Stages, work: Work) -> list[Activity]:
    """环节都做了, which a receipt has asked for, is of the last of them however late it comes."""
    named, branch = _named(said), message.sender.branch
    if not named and (last := last_meeting(message, work, JUST)) is not None:
        return logged_with(last, work)
    if (
        not found.by_name
        or not (named or found.the_rest)
        or said.branch_name(default=False) not in (None, branch)
    ):
        return []
    held = work.records.find(branch, message.today - ITS_SEASON, message.today)
    newest = {one.event: one for one in held if one.event in (named or _THE_TWO) and one.due is not None}
    on = said.glance(Tense.PAST)
    lacking = (one for one in newest.values() if named or what_lacks(message, one))
    return [one for one in lacking if on in (None, message.today) or on <= one.held_on]


def _named(said: Said) -> set[Event]:
    """The 学习 of 会前学习 names no meeting."""
    return {one.event for one in said.values(EVENT) if one.event in _THE_TWO}


def _may_tell(said: Said, beside: int = 1) -> bool:
    """Not asked about, and not of a talk with somebody; where no meeting is named, nothing else is told."""
    if said.asks or (said.first(NAME) is not None and not _the_best(said)):
        return False
    return bool(_named(said)) or beside_them(said.words) <= beside or bool(_the_best(said))


def _the_best(said: Said) -> int:
    """张明、李婧评为优秀: they are counted, and no name is kept."""
    return len(said.named(who_is_excellent(said.text)))


def _as_said(message: Message, said: Said, event: Event, known: Sequence[str]) -> Slots:
    found = stages(of_one(said.words, event)) or Stages(frozenset(), frozenset(), False, False, None)
    return _changes(message, event, known, replace(found, excellent=_the_best(said) or found.excellent))


def _changes(message: Message, event: Event, known: Sequence[str], found: Stages) -> Slots:
    rule = _rule(message, event)
    if rule is None:
        return {}
    is_of_it = found.the_rest or found.first or not (found.done | found.lacking).isdisjoint(rule.steps)
    is_counted = event is Event.MEMBER_APPRAISAL and found.excellent is not None
    return {
        **({STEPS: found.beside(known, rule.steps)} if is_of_it else {}),
        **({EXCELLENT: found.excellent} if is_counted else {}),
    }


def _rule(message: Message, event: Event) -> YearlyMeeting | None:
    return rule_of(message.house.standard, event)


# ---------------------------------------------------------------------- the sentences


def names(steps: Sequence[str]) -> str:
    return wording.listed(STEP_NAMES[one] for one in steps)


def what_lacks(message: Message, meeting: Activity) -> str:
    """Nobody is to lose points for a word that he was never asked for."""
    rule = _rule(message, meeting.event)
    lacking = [one for one in rule.steps if one not in meeting.steps] if rule is not None else []
    if rule is None or not lacking:
        return ""
    name, each = EVENT_NAMES[meeting.event], wording.points(rule.deduct_per_missing_step)
    return f"{name}还差{names(lacking)}，每缺一个环节扣{each}；做了请说“环节都做了”。"


def too_many(message: Message, meeting: Activity) -> str:
    rule = _rule(message, meeting.event)
    if not isinstance(rule, Appraisal) or meeting.excellent is None:
        return ""
    most = rule.most_excellent(message.roster.members(meeting.branch, meeting.held_on))
    return f"“优秀”最多{most}人，超过的扣{wording.points(rule.deduct_over_ratio)}。" * (
        meeting.excellent > most
    )
