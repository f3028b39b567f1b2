"""盖章那句不要了, 后面加上联系人: the words on a card that are to go out, changed as he asks [decision 94]."""

from bot.conversation import waiting
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.language.cards.drafting.orders import anew_for_a_row, redrafted
from bot.language.choice.offering import is_shown_anyway
from bot.language.context import in_its_words, replies
from bot.language.intents import WRITES, Intent, Reading, Settled, Settles, Sure
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.language.text.secrecy import without_numbers
from bot.store.pendings import Pending
from bot.store.work import Work

_MAY_BE_A_REMARK = frozenset({Intent.AMEND, Intent.REVOKE, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})


def with_other_words(message: Message, card: Pending, work: Work) -> Settled | None:
    """Whatever the message would be by itself; all that comes of it is the card once more."""
    if not card.shown or message.tap or message.intent is Intent.REFUSE_SECRET:
        return None
    if len(card.readings) != 1:
        return _for_one_row(message, card)

    def marked(words: str) -> Said:
        return message.reader.marked(words, message.sender, message.at)

    if in_its_words.all_anew(clean(message.text)):
        return None
    (shown,) = waiting.waits(card).readings
    slot = _slot_of_its_words(message, shown)
    by_values = (
        slot == WORDS
        and message.at - card.asked_at <= waiting.JUST
        and replies.is_a_card(shown_last(message, work))
    )
    found = slot and redrafted(
        str(shown.slots.get(slot, "")), clean(message.text), marked, by_values=by_values
    )
    if not found or any(is_a_matter(message, one) for one in found.remarks):
        return None
    return Settled(
        Settles.AMEND, (Reading(shown.intent, {**shown.slots, slot: without_numbers(found.text)}),)
    )


def _for_one_row(message: Message, card: Pending) -> Settled | None:
    """给李娜的是：…; 别发原话，就跟他俩说：…: the row of those whom he names, or the only one with words."""
    head, words = anew_for_a_row(clean(message.text))
    shown, named = waiting.waits(card).readings, {one.name for one in message.roster.named_in(head)}
    rows = [one for one in shown if WORDS in one.slots and named <= set(one.slots.get("names", ()))]
    if not words or len(rows) != 1 or (named and named != set(rows[0].slots["names"])):
        return None
    anew = Reading(rows[0].intent, {**rows[0].slots, WORDS: without_numbers(words)})
    return Settled(Settles.AMEND, tuple(anew if one is rows[0] else one for one in shown))


def _slot_of_its_words(message: Message, shown: Reading) -> str:
    """The card of a meeting has much else that may be added to or changed: there he has to speak of the words."""
    if WORDS in shown.slots:
        return WORDS
    goes_out = shown.slots.get("notify") or (
        shown.intent is Intent.NOTIFY and shown.slots.get("what") == "event"
    )
    return "note" if goes_out and message.says(Cue.OF_A_SENTENCE) else ""


def is_a_matter(message: Message, remark: str) -> bool:
    read = message.reader.closely(remark, message.sender, message.at)
    is_a_guess = read.asked is not None and bool(read.asked.choices) and not is_shown_anyway(read)
    deeds = [one for one in read.readings if one.intent in WRITES - _MAY_BE_A_REMARK]
    are_others = (
        one.intent is not Intent.NOTIFY or "names" in one.slots or "time" in one.slots for one in deeds
    )
    return not is_a_guess and read.sure is Sure.QUITE and any(are_others)
