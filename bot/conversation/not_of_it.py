"""What waits does not swallow what is said of something else [decision 49].

The language decides by the words alone. Where it finds nothing in them for the card or the question, or something has been
recorded since the card was shown, the message is tried as a matter of its own.
"""

from contextlib import suppress
from datetime import date

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.beside_the_subject import is_of_what_was_shown_since
from bot.conversation.completing import INSTEAD
from bot.conversation.deciding import DECIDES
from bot.conversation.handling import Unwanted, own_matter
from bot.conversation.joining import joined
from bot.conversation.last_look import to_a_colleague
from bot.conversation.last_step import INSTEAD_OF
from bot.conversation.leave_again import REPLACES
from bot.conversation.out_of_sight import has_gone_on, undoes_a_later_deed
from bot.conversation.router import Message
from bot.conversation.scene import in_scene
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain.refusal import Refusal
from bot.language.cards.only_a_remark import is_only_a_remark
from bot.language.cards.plain_yes import is_a_soft_yes, is_said_to_anybody, only_acknowledges, says_that_one
from bot.language.context import replies
from bot.language.intents import NONE_OF_THESE, SHOWN_FIRST, Intent, Reading, Settles, Slots, Understanding
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.text.normalise import clean
from bot.language.weighed.talk import is_polite
from bot.store.pendings import Pending
from bot.store.work import Work

_PUT_RIGHT = frozenset({INSTEAD, INSTEAD_OF, REPLACES})


def is_a_guess(pending: Pending) -> bool:
    """Of ours, at what was not understood."""
    return any(kept[0] == NONE_OF_THESE.label for kept in pending.choices)


def is_behind_him(message: Message, alone: Understanding, card: Pending, how: Settles, work: Work) -> bool:
    """不对，是昨天 puts right what he has recorded since, where it can; and of yesterday's card he is not reminded."""
    if how is Settles.CANCEL:
        return undoes_a_later_deed(message, card, work)
    if how is Settles.ASIDE and message.intent is Intent.REVOKE and has_gone_on(message, card, work):
        return True
    if how is Settles.ASIDE:
        return card.asked_at.date() != message.today and not is_polite(message.text)
    if how is Settles.AMEND and _has_nothing_to_change(message, card):
        return True
    if how is not Settles.AMEND or not has_gone_on(message, card, work):
        return False
    meant = in_scene(message, alone, work, message.reader)
    is_an_undo = all(kept["intent"] == Intent.REVOKE for kept in card.readings)
    return is_an_undo or any(not _PUT_RIGHT.isdisjoint(one.slots) for one in meant.readings)


def _has_nothing_to_change(message: Message, card: Pending) -> bool:
    """On a card of verdicts on leave a name is put right in so many words; on one of 撤销 alone, nothing is."""
    readings = waiting.waits(card).readings
    if all(one.intent in DECIDES and one.slots.get("what") == "leave" for one in readings):
        return not (message.says(Cue.SLIPPED) or message.says(Cue.LEFT_OPEN) or message.says(Cue.ONLY_SOME))
    return all(one.intent is Intent.REVOKE and SHOWN_FIRST in one.slots for one in readings)


def is_to_another_answer(message: Message, card: Pending, work: Work) -> bool:
    """严重扣几分 — … — 好的: he has been told something else since the card, and takes note of that [decision 54]."""
    if card.fills and message.reading == Reading(Intent.CONFIRM):
        return True  # words were asked for, and a yes is none
    words = clean(message.text)
    if not card.shown or message.tap is not None or not (only_acknowledges(words) or says_that_one(words)):
        return False
    shown = shown_before_the_notice(message, work)
    may_be_of_it = only_acknowledges(words) or replies.numbers_in(shown) or replies.is_of_leave(shown)
    if not may_be_of_it or is_of_what_was_shown_since(message, card, work):
        return False
    return bool(shown) and not replies.is_a_card(shown)


def is_to_the_group(message: Message, waits: Pending | None, work: Work) -> bool:
    """@李娜 好的; 可以, in a group that has not seen his card: he answers a colleague [decision 58]."""
    card = waits or work.pending.get(str(message.address.private))
    if (
        card is None
        or card.expires_at <= message.at
        or message.tap is not None
        or (waits is not None and not card.shown)
    ):
        return False
    if waits is None and is_said_to_anybody(clean(message.text)):
        return True  # his card was not begun here
    is_unseen = card.address != str(message.address) and is_a_soft_yes(clean(message.text))
    return is_unseen or (to_a_colleague(message) and message.intent in (Intent.CONFIRM, Intent.OTHER))


def is_done(message: Message, card: Pending, work: Work) -> bool:
    """He has taken another step in each of its problems since, or granted its leave: its yes would be to something that is over."""
    if all(kept["intent"] == Intent.APPROVE and "name" in kept["slots"] for kept in card.readings):
        since = work.inbox.answers(str(message.address), card.asked_at, waiting.LAST_FEW)
        granted = "".join(one.text.partition("\n")[0] for one, _ in since if one.text.startswith("已批准："))
        if all(kept["slots"]["name"] in granted for kept in card.readings):
            return True
    if all(
        kept["intent"] == Intent.LOG_STUDY and _is_logged(message, kept["slots"], card, work)
        for kept in card.readings
    ):
        return True
    items = [kept["slots"].get("item") for kept in card.readings]
    cases = (work.cases.get(one) if isinstance(one, str) else None for one in items)
    return all(
        case and any(one.by == message.sender.account and one.at > card.asked_at for one in case.steps)
        for case in cases
    )


def _is_logged(message: Message, study: Slots, card: Pending, work: Work) -> bool:
    """He has said it all anew, and that was written: as long, on that day, and of the same or more."""
    if "date" not in study or not work.studies.own(message.sender.account, card.asked_at):
        return False
    on, topic = date.fromisoformat(study["date"]), study.get("topic", "")
    known = work.studies.entries(message.sender.account, on, on)
    return any(one.minutes == study.get("minutes") and topic in one.topic for one in known)


def as_its_own(
    message: Message, alone: Understanding, pending: Pending, how: Settles, work: Work
) -> Reply | None:
    """An answer to a question, or a card; None where nothing better comes of it. Nothing is written this way."""
    asks = (how is Settles.ASIDE and mood.asks(message.text)) or (
        not pending.shown and message.says(Cue.WANTS_TO_KNOW)
    )
    may_give_way = not pending.shown or has_gone_on(message, pending, work)
    if message.intent in (Intent.CONFIRM, Intent.CANCEL) or not (asks or may_give_way):
        return None
    before = work.audit.noted
    with suppress(Unwanted, Refusal), work.savepoint():
        reply = own_matter(message, alone, work)
        is_a_card = reply.card is not None and replies.proposes(reply.text)
        answers = waiting.current(message, work) == pending and replies.tells_something(reply.text)
        if work.audit.noted > before or not ((is_a_card and may_give_way) or (answers and asks)):
            raise Unwanted
        return reply if is_a_card else joined([reply, Reply(waiting.keeps_waiting(pending))])
    return None


def waits_in_private(message: Message, work: Work) -> Reply | None:
    """不对，是昨天, in a group: it may be of his card, so no record is put right, and the card is named to him."""
    may_be = message.address.chat and message.intent in (Intent.CONFIRM, Intent.CANCEL, Intent.AMEND)
    card = work.pending.get(str(message.address.private)) if may_be else None
    if card is None or not card.shown or card.expires_at <= message.at:
        return None
    return Reply(f"群里那句没有办。{waiting.keeps_waiting(card)}", aside="没有办，请在与我的单聊里说。")


def is_a_remark_beside_it(message: Message, card: Pending) -> bool:
    if not card.shown or message.tap is not None:
        return False
    return is_only_a_remark(
        message.reader.marked(message.text, message.sender, message.at), waiting.waits(card)
    )
