"""几点？在哪？, 催一下: what leaves out its subject is of what was asked a moment ago."""

from bot.conversation.by_themselves import noted
from bot.conversation.card_of_a_step import number_on
from bot.conversation.chasing import NO_SUCH_PLACE
from bot.conversation.just_said import JUST
from bot.conversation.last_question import asked_last, asks_only_details, its_answer, meeting_asked_about
from bot.conversation.own_record import record_shown
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.activity import Event
from bot.domain.people import Office
from bot.language.context import replies
from bot.language.context.following_up import by_their_place, names_a_place
from bot.language.exactly.addressing import TO
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.slots.reports import what_lacks
from bot.store.work import Work

_OF_THE_YEAR = ("pledge", "talk", "hours", "volunteering")
_OWED = {
    "signature": "item",
    "rectification": "item",
    "make_up": "make_up",
    "dues": "dues",
    **{duty: duty for duty in _OF_THE_YEAR},
}
"""By what was asked about, what people are reminded of."""


def of_the_last_question(message: Message, understanding: Understanding, work: Work) -> Understanding:
    """With the day, the meeting, the person or the branch of that question; as it was where it names its own."""
    if len(understanding.readings) != 1:
        return understanding
    if understanding.asked is not None:
        return _the_meeting_asked_about(message, understanding, work)
    (now,) = understanding.readings
    if now.intent is Intent.QUERY_STANDING and (year := _of_the_ranking(message, now, work)):
        return Understanding((Reading(now.intent, {**now.slots, **year}),))
    if (
        now.intent is Intent.QUERY_MISSING
        and "period" not in now.slots
        and message.says(Cue.THAT_ONE_OF_THEM)
    ):
        before = asked_last(message, work)  # 没开的那1个是哪个支部: in the same time
        return Understanding(
            (Reading(now.intent, {**now.slots, **(_of(before, "period") if before else {})}),)
        )
    if (
        now.intent is Intent.QUERY_MISSING
        and message.says(Cue.ONLY_WHO_WAS_AWAY)
        and (of_it := _one_held(message, work) or _one_shown(message, work))
    ):
        return Understanding((Reading(now.intent, {**now.slots, **of_it}),))
    if now.intent is Intent.QUERY_MISSING and message.says(Cue.ONLY_WHETHER_HELD):
        return Understanding((Reading(now.intent, {**meeting_asked_about(message, work), **now.slots}),))
    if now.intent is Intent.NOTIFY and now.slots.get("what") == "event" and not _of(now, "event", "date"):
        before = asked_last(message, work)  # whoever is named: of what they were said to lack
        if before is not None and before.slots.get("duty") in _OF_THE_YEAR and "names" in now.slots:
            return Understanding((Reading(now.intent, {**now.slots, "what": before.slots["duty"]}),))
    last = asked_last(message, work) if _leaves_out_its_subject(message, now) else None
    if last is not None and last.intent is Intent.QUERY_ITEMS and "item" in last.slots:
        case = work.cases.get(number_on(last))
        last = Reading(last.intent, {**last.slots, "branch": case.item.branch}) if case else last
    if last is None:
        return understanding
    whole = going_on_with(message, last, now)
    return _those_in_that_place(message, whole, work) or Understanding((whole,))


def _those_in_that_place(message: Message, whole: Reading, work: Work) -> Understanding | None:
    """第一个催一下, after a list of people."""
    if (
        whole.intent is not Intent.NOTIFY
        or whole.slots.get("what") == "item"
        or not names_a_place(message.text)
    ):
        return None
    shown = its_answer(message, work)
    listed = sorted({one.name for one in message.roster.named_in(shown)}, key=shown.index)
    if not listed or replies.refers_to_somebody(shown):
        return None
    names = by_their_place(message.text, listed)
    return (
        Understanding((Reading(whole.intent, {**whole.slots, "names": names}),))
        if names
        else noted(NO_SUCH_PLACE)
    )


def _of_the_ranking(message: Message, now: Reading, work: Work) -> Slots:
    """十一支部怎么扣这么多, after last year's ranking: of that year."""
    if "year" in now.slots or not message.sender.roles or message.particulars.names_a_year:
        return {}
    year = message.today.year - 1
    return {"year": year} if replies.ranks(shown_last(message, work), year) else {}


def _one_held(message: Message, work: Work) -> Slots:
    """The meeting of one day that was asked about a moment ago."""
    last = asked_last(message, work)
    days = last.slots.get("period") if last is not None and last.intent is Intent.QUERY_MISSING else None
    return (
        _of(last, "branch", "event", "group", "period")
        if last and days and days["from"] == days["to"]
        else {}
    )


def _one_shown(message: Message, work: Work) -> Slots:
    """上次党员大会是哪天: only the answer has named its day."""
    shown = record_shown(message, work, JUST)
    if shown is None:
        return {}
    days = dict.fromkeys(("from", "to"), str(shown.held_on))
    return {"event": shown.event.value, "period": days, **({"group": shown.group} if shown.group else {})}


def on_that_day(message: Message, now: Reading, work: Work) -> Reading:
    """他请假了吗, after a question about one day."""
    is_of_a_leave = now.intent is Intent.QUERY_MISSING and now.slots.get("duty") == "leave"
    if not is_of_a_leave or _of(now, "event", "period"):
        return now
    return Reading(now.intent, {**_one_held(message, work), **now.slots})


def _the_meeting_asked_about(message: Message, told: Understanding, work: Work) -> Understanding:
    """二组11月的会还能补登吗 — 25号开的，都到了: a report that names no meeting, of a day in the time that was asked about."""
    (now,) = told.readings
    last = (
        asked_last(message, work) if now.intent is Intent.LOG_MEETING and "event" not in now.slots else None
    )
    days = last.slots.get("period") if last is not None else None
    if last is None or not days or not days["from"] <= now.slots.get("date", "") <= days["to"]:
        return told
    which = {
        **({"event": Event.GROUP_MEETING.value} if "group" in last.slots else {}),
        **_of(last, "event", "group"),
    }
    if which.get("event") == Event.GROUP_MEETING and message.sender.offices == {Office.GROUP_LEADER}:
        which = {"group": message.sender.group, **which}
    whole = Reading(now.intent, {**which, **now.slots})
    return Understanding((whole,), what_lacks(whole, message.branch)) if which else told


def going_on_with(message: Message, last: Reading, now: Reading) -> Reading:
    """With the subject of that question, where it leaves out its own."""
    if not _leaves_out_its_subject(message, now):
        return now
    kept = _to_remind(message, last, now) if now.intent is Intent.NOTIFY else _of_that_meeting(last)
    if last.intent is Intent.QUERY_OWN and kept.get("period", {}).get("to", "~") < str(message.today):
        return now  # his record of a day that is over
    if now.intent is Intent.QUERY_MATERIAL:  # it goes by a day
        days = kept.get("period", {})
        kept = {"date": days["from"]} if days and days["from"] == days["to"] else {}
    return Reading(now.intent, {**now.slots, **kept})


def _leaves_out_its_subject(message: Message, now: Reading) -> bool:
    if now.intent is Intent.NOTIFY:
        named = {"names", "branch", "event", "date", "everybody", TO} & set(now.slots)
        if message.says(Cue.URGES_THEM_ALL) or message.says(Cue.THOSE_SO_MANY):  # a day is then the term
            named -= {"everybody", "date"}
        return not named and not message.says(Cue.BRANCHES_THAT) and not _of_other_problems(message)
    return asks_only_details(now)


def _of_other_problems(message: Message) -> bool:
    """逾期那两个催一下 names its own."""
    return message.says(Cue.OVERDUE) and bool(message.sender.roles)


def _of_that_meeting(last: Reading) -> Slots:
    days = last.slots.get("period", {})
    of_one = last.intent is Intent.QUERY_CALENDAR or (days and days["from"] == days["to"])
    return _of(last, "period", "event", "group") if of_one else {}


def _within(last: Reading) -> Slots:
    """The time of which something is owed."""
    return {"within": last.slots["period"]} if "period" in last.slots else {}


def _of(last: Reading, *names: str) -> Slots:
    return {name: last.slots[name] for name in names if name in last.slots}


def _to_remind(message: Message, last: Reading, now: Reading) -> Slots:
    """Only what is narrower than everybody: a card shows whom it comes to."""
    what = "item" if last.intent is Intent.QUERY_ITEMS else _OWED.get(last.slots.get("duty", ""))
    if last.intent not in (Intent.QUERY_MISSING, Intent.QUERY_ITEMS):
        return {}
    if what is not None and now.slots.get("what") not in ("event", what):
        return {}
    if what is None and now.slots.get("what") == "dues" and "name" in last.slots:
        return {}  # he was asked about for something else
    branch = last.slots.get("branch", ALL)
    if what is None and last.slots.get("branch") == ALL and not {"duty", "what"} & set(last.slots):
        return {"what": "branches", **_of(last, "event"), **_within(last)}  # 催下这23个
    if last.slots.get("what") == "owed" and now.slots.get("what") == "event":
        return {"what": "leaders"}
    return {
        **({"what": what} if what else {}),
        **(_within(last) if what in ("dues", "make_up") else {}),
        **({"overdue": True} if last.slots.get("state") == "overdue" else {}),
        **({"names": [last.slots["name"]]} if "name" in last.slots else {}),
        **({"branch": branch} if branch not in (ALL, message.sender.branch) else {}),
    }
