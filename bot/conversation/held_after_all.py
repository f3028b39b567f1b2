"""尚未登记：11月第二党小组会 — 开过的，26号，我主持: the meeting that he was just told is lacking is reported."""

from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice, shown_last
from bot.domain.activity import EVENT_NAMES
from bot.language.context import dues_shown, replies
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT
from bot.language.marking.said import Said
from bot.language.slots.reports import read_report, what_lacks
from bot.store.work import Work


def it_was_held(message: Message, said: Said, work: Work) -> Understanding | None:
    """Whatever was studied at it, it is of that kind; None where its day is not in the time that was named."""
    if not message.sender.offices or not said.says(Cue.IT_WAS_HELD) or said.asks or not said.names_a_day():
        return None
    shown = shown_last(message, work)
    lacking = message.reader.marked(shown, message.sender, message.at).aside()
    events, days = {one.event for one in lacking.values(EVENT)}, lacking.span(Tense.PAST)
    if not replies.says_it_is_lacking(shown) or len(events) != 1 or None in events or days is None:
        return None
    (event,) = events
    month = f"{int(days['from'][5:7])}月的" * (days["from"][:7] == days["to"][:7])
    words = f"{month}{EVENT_NAMES[event]}，{said.words}"
    told = read_report(message.reader.whole(words, message.sender, message.at), surely=True)[:1]
    if (
        not told
        or told[0].slots.get("event") != event
        or not days["from"] <= told[0].slots.get("date", "") <= days["to"]
    ):
        return None
    group = {"group": lacking.group()} if lacking.group() and shown.count("小组会") == 1 else {}
    whole = Reading(Intent.LOG_MEETING, {**group, **told[0].slots})
    return Understanding((whole,), what_lacks(whole, message.branch))


def dues_are_in(message: Message, said: Said, work: Work) -> Understanding | None:
    """12月党费还没有登记收齐 — 已经收齐了"""
    if not message.sender.offices or said.puts_a_question or not dues_shown.says_they_are_in(said.words):
        return None
    shown = shown_before_the_notice(message, work)
    month = dues_shown.month_without_dues(shown) if shown.startswith(message.sender.branch) else ""
    period = message.reader.marked(month, message.sender, message.at).span(Tense.PAST) if month else None
    return (
        Understanding((Reading(Intent.LOG_DUES, {"period": period, "present": "all"}),)) if period else None
    )
