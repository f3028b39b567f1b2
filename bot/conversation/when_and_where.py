"""A notice gets the day, hour and place of its meeting from the plan, where he leaves that to us [decision 269]."""

from functools import partial

from bot import wording
from bot.affairs import announcements
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.conversation.settled import agreed_to
from bot.domain.activity import Activity
from bot.language.context import replies, when_and_where
from bot.language.context.when_and_where import ToBeFilledIn
from bot.language.exactly.addressing import ALL, PASSED_ON, TO
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

NOT_PLANNED = (
    "没有找到安排好的这个会，时间地点加不上，还没有发。请直接说，如“再加一句：周三下午三点，三楼会议室”。"
)


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if not message.sender.offices:
        return None
    if not when_and_where.MAY_WANT_THEM.search(typed):
        plan = waiting.current(message, work) if when_and_where.MAY_ANNOUNCE_IT.search(typed) else None
        is_one = plan and plan.shown and [one["intent"] for one in plan.readings] == [Intent.PLAN_MEETING]
        return partial(_with_its_yes, message, plan, work) if plan and is_one else None
    said, card = message.reader.marked(typed, message.sender, message.at), waiting.on_its_card(message, work)
    if wanted := when_and_where.ordered_with_it(said):
        return partial(_a_new_one, message, wanted, _meeting(message, [said], work), work)
    is_a_notice = len(card) == 1 and card[0].intent is Intent.NOTIFY and WORDS in card[0].slots
    if not is_a_notice or (wanted := when_and_where.ordered_to_a_card(said)) is None:
        return None
    words = message.reader.marked(card[0].slots[WORDS], message.sender, message.at)
    return partial(_on_its_card, message, card[0], wanted, _meeting(message, [said, words], work), work)


def _meeting(message: Message, told: list[Said], work: Work) -> Activity | None:
    """The one that he or the words name; else the next that is planned."""
    event = next((one.event for one in map(Said.event, told) if one is not None), None)
    day = next(filter(None, (one.glance(Tense.FUTURE) for one in told)), None)
    meant = partial(announcements.meant, work, message.house, message.sender, message.at, event)
    return meant(day) or (meant() if event else None)


def _a_new_one(
    message: Message, wanted: ToBeFilledIn, meeting: Activity | None, work: Work, usual: Tried
) -> Instead | None:
    """Its invitation; to those whom he names, the same in his name."""
    if usual.wrote or meeting is None:
        return None
    names = [one.name for one in wanted.head.known() if one != message.sender]
    notice = (
        Reading(Intent.NOTIFY, {TO: PASSED_ON, "names": names, WORDS: _headed(meeting, wanted.words)})
        if names
        else reading(
            Intent.NOTIFY,
            what="event",
            event=meeting.event.value,
            date=meeting.held_on,
            note=wanted.words or None,
        )
    )
    return partial(together, message.about(PartSaid("通知", Understanding((notice,)))), [notice], work)


def _on_its_card(
    message: Message, card: Reading, wanted: ToBeFilledIn, meeting: Activity | None, work: Work, _usual: Tried
) -> Instead:
    if meeting is None:
        return partial(Reply, NOT_PLANNED)
    words = "，".join(filter(None, [card.slots[WORDS].removeprefix(_headed(meeting, "")), wanted.words]))

    def anew() -> Reply:
        work.pending.drop(str(message.address))
        return together(
            message, [Reading(Intent.NOTIFY, {**card.slots, WORDS: _headed(meeting, words)})], work
        )

    return anew


def _with_its_yes(message: Message, plan: Pending, work: Work, usual: Tried) -> Instead | None:
    """可以，顺便通知大家，不得无故缺席: by themselves these words would not say of what."""
    is_agreed_to = usual.wrote and replies.has_planned(usual.reply.text)
    if not is_agreed_to or len(usual.waits) != 1 or usual.waits[0].slots.get(TO) != ALL:
        return None
    words, (planned,) = usual.waits[0].slots.get(WORDS, ""), waiting.waits(plan).readings
    if not when_and_where.are_of_a_meeting_unnamed(message.reader.marked(words, message.sender, message.at)):
        return None
    notice = reading(
        Intent.NOTIFY, what="event", note=words, event=planned.slots["event"], date=planned.slots["date"]
    )

    def both() -> Reply:
        work.pending.drop(plan.address)
        done = agreed_to(message, plan, [planned], work)
        return joined(
            [done, together(message.about(PartSaid("通知", Understanding((notice,)))), [notice], work)]
        )

    return both


def _headed(meeting: Activity, words: str) -> str:
    return f"{wording.line_of(meeting)}。{words}"
