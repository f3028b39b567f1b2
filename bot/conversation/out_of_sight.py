"""A card that other answers have pushed out of sight is not agreed to in passing [decision 148].

发给他们, 记上吧 and 就这么办 are then as likely said of what he has seen since.
"""

from bot.conversation import last_question, waiting
from bot.conversation.own_record import last_own
from bot.conversation.router import Message
from bot.language.cards.come_back import is_of_the_answer
from bot.language.cards.points_back import only_asked_about, points_back
from bot.language.context import replies
from bot.language.context.known_words.undoing import says_more_than_undo
from bot.language.context.urging import is_to_them, only_urges, sends_to_them
from bot.language.intents import Intent, Settled, Settles, Understanding
from bot.language.marking.said import reading
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

_CALL_OFF = frozenset({Intent.CANCEL_MEETING, Intent.CANCEL_ITEM})
_ONLY_RECORDED = frozenset(
    {
        Intent.LOG_DUES,
        Intent.LOG_MEETING,
        Intent.LOG_ACTIVITY,
        Intent.LOG_TALK,
        Intent.LOG_STUDY,
        Intent.AMEND,
    }
)


def is_no_yes_to_it(message: Message, card: Pending, settled: Settled, work: Work) -> bool:
    """对 and 没错 still are, unless he has recorded something since, or the card calls something off."""
    if settled.how is Settles.CONFIRM and _would_send_what_is_only_recorded(message, card):
        return True
    if settled.how is not Settles.CONFIRM or not _is_out_of_sight(message, card, work):
        return False
    waits = waiting.waits(card)
    if points_back(message.reader.marked(message.text, message.sender, message.at), waits, card.shown):
        return False
    is_weighty = has_gone_on(message, card, work) or waits.readings[0].intent in _CALL_OFF
    return is_weighty or message.intent is not Intent.CONFIRM or is_of_the_answer(message.text)


def may_put_right_a_later_deed(message: Message, card: Pending, settled: Settled, work: Work) -> bool:
    """4号通过 ‖ 说错了是5号 gives the card before it no other term."""
    if settled.how is not Settles.AMEND or not _is_out_of_sight(message, card, work):
        return False
    said = message.reader.marked(message.text, message.sender, message.at)
    return has_gone_on(message, card, work) and not points_back(said, waiting.waits(card), card.shown)


def undoes_a_later_deed(message: Message, card: Pending, work: Work) -> bool:
    """撤了吧, and no more, right behind its receipt."""
    is_bare = message.intent is Intent.REVOKE and not says_more_than_undo(clean(message.text))
    return is_bare and has_gone_on(message, card, work) and _is_out_of_sight(message, card, work)


def has_gone_on(message: Message, card: Pending, work: Work) -> bool:
    """He has recorded something since it was shown."""
    own = last_own(message, work, message.at - card.asked_at)
    return own is not None and own.at > card.asked_at


def is_for_those_listed_since(message: Message, card: Pending, work: Work) -> bool:
    """提醒他俩 neither sends the card nor adds a notice to it."""
    is_a_notice = card.readings[0]["intent"] == Intent.NOTIFY
    urges = is_to_them(message.text) or (only_urges(clean(message.text)) and not is_a_notice)
    if not urges and _would_send_what_is_only_recorded(message, card):
        urges = replies.counts_some(last_question.its_answer(message, work))
    has_asked = urges and last_question.asked_since(message, card.asked_at, work)
    return message.intent is Intent.NOTIFY and has_asked and _is_out_of_sight(message, card, work)


def _would_send_what_is_only_recorded(message: Message, card: Pending) -> bool:
    """发给他们, however often it is said, records no dues."""
    return sends_to_them(message.text) and all(kept["intent"] in _ONLY_RECORDED for kept in card.readings)


def problem_asked_about(message: Message, card: Pending) -> Understanding | None:
    """3号是什么 does not put that one on the card."""
    is_of_one = bool(card.shown) and all("item" in kept["slots"] for kept in card.readings)
    number = only_asked_about(clean(message.text)) if is_of_one and message.tap is None else None
    is_another = number is not None and all(
        str(kept["slots"]["item"]) != str(number) for kept in card.readings
    )
    return Understanding((reading(Intent.QUERY_ITEMS, item=number),)) if is_another else None


def _is_out_of_sight(message: Message, card: Pending, work: Work) -> bool:
    """The last answer is of something else, and does not name it."""
    if not card.shown or message.tap is not None:
        return False
    last = work.inbox.last_answer(str(message.address), card.asked_at)
    shown = last[0].text if last is not None and last[1] > card.asked_at else ""
    is_of_it = replies.proposes(shown) or f"“{card.shown}”" in shown
    says_nothing = (replies.is_at_a_loss, replies.takes_note, replies.is_about_the_last)
    return bool(shown) and not is_of_it and not any(one(shown) for one in says_nothing)
