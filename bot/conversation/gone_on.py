"""Whether somebody has gone on from the card or the question that waits, so that his words are not about it."""

from collections.abc import Sequence

from bot.conversation import (
    last_question,
    not_of_it,
    waiting,
)
from bot.conversation.card_or_not import (
    in_its_place,
)
from bot.conversation.reminder_changed import is_a_reminder
from bot.conversation.router import Message
from bot.conversation.settled import is_as_before
from bot.conversation.who_owes import WHO_OWES
from bot.language.cards.afresh import instead_of_that
from bot.language.cards.few_words import is_beside_the_card
from bot.language.cards.the_next_one import is_the_next_one
from bot.language.context import rulings
from bot.language.context.alarms import speaks_of_reminding
from bot.language.context.replies import coded_in, problems_in
from bot.language.context.verdicts import gives_time
from bot.language.exactly.addressees import BUT
from bot.language.exactly.gists import has_gist
from bot.language.exactly.reminding import is_for_others
from bot.language.exactly.telling_a_row import is_a_whole_notice
from bot.language.intents import (
    WRITES,
    Intent,
    Reading,
    Settled,
    Settles,
    Understanding,
    Waiting,
)
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.slots.nudging import SEND_AT, WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def is_over(pending: Pending, settled: Settled | None, alone: Understanding) -> bool:
    """Who has gone on is not asked that again; and no later yes takes back what he has objected to taking back."""
    if not pending.shown:
        return alone.asked is None and any(one.intent in WRITES for one in alone.readings)
    objects = settled is not None and settled.how is Settles.AMEND
    return objects and all(kept["intent"] == Intent.REVOKE for kept in pending.readings)


def is_left_behind(
    message: Message, settled: Settled, pending: Pending, alone: Understanding, work: Work
) -> bool:
    """Who does not go into a guess of ours is not reminded of it; and 撤销 is no answer to one that writes nothing."""
    if settled.how is Settles.NEW:
        return True
    if pending.shown:
        return not_of_it.is_behind_him(message, alone, pending, settled.how, work)
    offered = {one.intent for choice in waiting.waits(pending).choices for one in choice.readings}
    takes_back = alone == Understanding((Reading(Intent.REVOKE),)) and WRITES.isdisjoint(offered)
    decides = message.intent in (Intent.APPROVE, Intent.REFUSE) and message.intent not in offered
    said = message.reader.marked(message.text, message.sender, message.at)
    if waiting.waits(pending).readings[0].intent in (Intent.APPROVE, Intent.REFUSE) and gives_time(said):
        return True  # the day is more than a yes, or the number that was asked for
    grants = rulings.grants(said.words)
    if grants is not None and offered == {Intent.REFUSE if grants else Intent.APPROVE}:
        return True  # 不是，他是同意的 takes no offer to refuse
    takes_none = settled.how is Settles.CANCEL or is_as_before(settled, pending)
    goes_on = settled.how is Settles.ASIDE or takes_back or (decides and takes_none)
    if message.intent is Intent.REVOKE and waiting.waits(pending).readings[0].intent is Intent.AMEND:
        return message.says(Cue.TAKES_BACK)  # he was asked what to change, and wants it gone
    return not_of_it.is_a_guess(pending) and goes_on


def not_the_card(
    message: Message, alone: Understanding, pending: Pending, settled: Settled | None
) -> tuple[Message, Understanding] | None:
    """What is meant in its place, where the words change nothing on it; of a reminder, whoever else they name."""
    if not pending.shown:
        return None
    waits, says_not_that = waiting.waits(pending), bool(instead_of_that(clean(message.text)))
    if settled is not None and _comes_after_all(message, alone, waits, settled):
        return message, alone
    aside = settled is not None and settled.how is Settles.ASIDE
    turned_down = says_not_that and (aside or waits.readings[0].intent is Intent.NOTIFY)
    unchanged = settled is not None and is_as_before(settled, pending)
    return in_its_place(message, alone, waits) if turned_down or unchanged else None


def _comes_after_all(message: Message, alone: Understanding, waits: Waiting, settled: Settled) -> bool:
    """不去了，明天照常参加学习, beside the card of a reminder for another day: that no is not said to the card."""
    (own, *_), (card, *_) = alone.readings, waits.readings
    if settled.how is not Settles.CANCEL or card.slots.get("what") != "remind_me":
        return False
    is_of_another_day = own.slots.get("date") not in (None, card.slots.get("date"))
    return own.intent is Intent.REVOKE and is_of_another_day and not speaks_of_reminding(message.text)


def is_of_more_problems(alone: Understanding, waits: Waiting) -> bool:
    """2号3号都弄完了, beside the card of one: a card of its own, without the words that were said of that one."""
    card, *others = waits.readings
    named = [one for one in alone.readings if one.intent is card.intent and "item" in one.slots]
    is_plain = (alone.asked is None or card.intent is Intent.VERIFY_ITEM) and len(named) == len(
        alone.readings
    ) > 1
    return is_plain and not others and card.intent in (Intent.SUBMIT_ITEM, Intent.VERIFY_ITEM)


def is_of_the_reminder_shown(alone: Understanding, waits: Waiting, settled: Settled) -> bool:
    """提醒那个不要了: of the one that waits, and of none that was set before."""
    is_a_no = settled.how is Settles.CANCEL and alone.readings[0].slots.get("what") == "forget_reminder"
    return is_a_no and all(one.slots.get("what") == "remind_me" for one in waits.readings)


def asks_beside_a_reminder(message: Message, alone: Understanding, waits: Waiting) -> bool:
    """要是25号前没补上会扣分吗: a question of its own is not what he is to be reminded of, whatever day it names."""
    is_a_reminder = all(one.slots.get("what") == "remind_me" for one in waits.readings)
    intents = [one.intent for one in alone.readings]
    is_its_own = intents == [Intent.QUERY_MATERIAL] or (intents == [Intent.QUERY_RULE] and has_gist(alone))
    return is_a_reminder and is_its_own and mood.asks(message.text) and not speaks_of_reminding(message.text)


def stands_alone(understanding: Understanding) -> bool:
    """A whole sentence of its own: it need not be about what was asked yesterday."""
    return (
        understanding.asked is None
        and understanding.readings != ()
        and understanding.readings[0].intent not in (Intent.OTHER, Intent.AMEND)
    )


def is_said_in_full(alone: Understanding, question: Pending) -> bool:
    """A whole sentence of the kind that was guessed at does not choose the guess, where it names another day."""
    if alone.asked is not None or len(alone.readings) != 1 or not not_of_it.is_a_guess(question):
        return False
    told = alone.readings[0]
    offered = (one for choice in waiting.waits(question).choices for one in choice.readings)
    days = {one.slots.get("date") for one in offered if one.intent is told.intent} - {None}
    return told.intent in WRITES and bool(days) and told.slots.get("date") not in {None, *days}


def asks_for_other_days(alone: Understanding, waits: Waiting) -> bool:
    """不是明天，是8号和15号请假 does not choose the leave that was guessed at."""

    def days(readings: Sequence[Reading]) -> set[str]:
        leaves = (one.slots for one in readings if one.intent is Intent.LEAVE)
        return {day for one in leaves if (day := one.get("date") or one.get("from"))}

    guessed = days([one for choice in waits.choices for one in choice.readings])
    said = days(alone.readings) if alone.asked is None else set()
    return bool(guessed and said) and said.isdisjoint(guessed)


def is_another_of_its_kind(message: Message, alone: Understanding, card: Pending) -> bool:
    """催整改, while another reminder waits, is no yes to that."""
    if not card.shown or message.tap is not None:
        return False
    shown = waiting.waits(card).readings[0]
    if len(card.readings) == 1 and is_the_next_one(
        message.reader.whole(message.text, message.sender, message.at), alone, shown
    ):
        return True
    if any({WORDS, BUT} <= one.slots.keys() for one in alone.readings):
        return True  # who is spared a notice has not stayed away from the meeting on the card
    if shown.slots.get("what") == "remind_me":
        return is_for_others(clean(message.text)) or any(
            {WORDS, SEND_AT} <= one.slots.keys() for one in alone.readings
        )
    if is_a_reminder(shown):
        owed = [one.slots.get("what") for one in alone.readings if one.intent is Intent.NOTIFY]
        of_a_meeting = owed == ["event"] and message.says(Cue.TO_MEET) and shown.slots["what"] == "item"
        is_another = of_a_meeting or (
            len(owed) == 1 and owed[0] in WHO_OWES and owed[0] != shown.slots["what"]
        )
        return is_another and message.says(Cue.URGES_ONE_THING)
    if WORDS not in shown.slots:
        return False
    return is_a_whole_notice(message.reader.marked(message.text, message.sender, message.at), alone)


def is_only_beside_it(message: Message, card: Pending) -> bool:
    if not card.shown or message.tap is not None:
        return False
    said = message.reader.marked(message.text, message.sender, message.at)
    return is_beside_the_card(said, waiting.waits(card), card.shown)


def decides_another(message: Message, alone: Understanding, card: Pending, work: Work) -> bool:
    """退回去, of the problem that he has looked at since: not of the one on the card that he left."""
    on_it = {str(one["slots"]["item"]) for one in card.readings if "item" in one["slots"]}
    is_a_verdict = [one.intent for one in alone.readings] in ([Intent.VERIFY_ITEM], [Intent.RETURN_ITEM])
    if not (on_it and is_a_verdict and last_question.asked_since(message, card.asked_at, work)):
        return False
    answer = last_question.its_answer(message, work)
    shown = problems_in(answer) or coded_in(answer)
    return len(shown) == 1 and shown[0] not in on_it
