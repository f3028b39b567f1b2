"""What comes of a card or a question once it is known what a message is to it."""

from collections.abc import Sequence
from dataclasses import replace

from bot.chat import NOTHING, Reply
from bot.conversation import by_who_came, in_a_group, meanwhile, set_aside, waiting, whom
from bot.conversation.beside_the_subject import may_mean_a_later_list
from bot.conversation.for_others import shown_first
from bot.conversation.handling import own_matter, together
from bot.conversation.joining import joined
from bot.conversation.not_of_it import is_a_guess
from bot.conversation.out_of_sight import is_no_yes_to_it
from bot.conversation.router import Message
from bot.conversation.same_branch import one_in_its_place
from bot.conversation.scene import may_be_of_a_leave
from bot.domain.refusal import LeaveKnown, Refusal
from bot.language.cards import needed
from bot.language.cards.called_wrong import how_it_should_be
from bot.language.cards.choosing import offered, wanted
from bot.language.cards.drafting.orders import may_be_of_its_words
from bot.language.cards.on_hold import asks_to_wait, is_over
from bot.language.cards.plain_choice import (
    is_a_plain_choice,
    leaves_somebody_out,
    may_be_his_own_leave,
    may_not_mean_its_button,
)
from bot.language.cards.plain_yes import has_second_thoughts, only_acknowledges
from bot.language.choice.offering import none_of_these
from bot.language.intents import SAID, Intent, Reading, Settled, Settles, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.text.courtesy import without_courtesy
from bot.language.text.normalise import clean
from bot.language.weighed.talk import is_polite
from bot.store.pendings import Pending
from bot.store.work import Work

_TERMS = frozenset({"until", "days"})
ASKED_AT_MOST = 2
PLAIN_NO = 12
"""A longer one may have meant a part of the card."""


def what_comes_of_it(
    message: Message, understanding: Understanding, pending: Pending, settled: Settled, work: Work
) -> Reply:
    """A card that is put right is shown again, whatever its handler would write at once."""
    settled = by_who_came.as_answered(message, settled, waiting.waits(pending))
    if is_no_yes_to_it(message, pending, settled, work):
        card = _once_more(message, pending, waiting.STILL_WAITS, work)
        return _where_it_waits(message, pending, card or Reply(waiting.keeps_waiting(pending)))
    if pending.shown and _is_on_hold(message, pending, settled, work):
        return _where_it_waits(message, pending, Reply(waiting.on_hold(pending)))
    if not pending.shown and _is_in_vain(message, settled, pending, work):
        work.pending.drop(pending.address)
        return joined([Reply(waiting.GIVEN_UP), own_matter(message, understanding, work)])
    if settled.how is Settles.ASIDE:
        may_think_so = len(message.text) > PLAIN_NO or only_acknowledges(without_courtesy(message.text))
        takes_leave = bool(pending.shown) and may_think_so  # that it is done
        is_silent = is_polite(message.text) and not takes_leave
        still = Reply(waiting.keeps_waiting(pending, may_reword=may_be_of_its_words(message.text)))
        return NOTHING if is_silent else _where_it_waits(message, pending, still)
    if settled.how is Settles.CONFIRM and "present" in wanted(pending.question) and _counts_nobody(settled):
        return _where_it_waits(message, pending, Reply(waiting.keeps_waiting(pending)))
    if is_as_before(settled, pending):
        return _where_it_waits(message, pending, _as_it_stands(message, pending, work))
    work.pending.drop(pending.address)
    unmet = none_of_these(message.text, waiting.waits(pending)) if settled.how is Settles.CANCEL else None
    if unmet is not None:
        slots = {"kind": "none of these", SAID: unmet.sentence}
        return together(message, [Reading(Intent.OTHER, slots)], work)
    if settled.how is Settles.CANCEL and may_be_of_a_leave(message, pending, work):
        return own_matter(message, Understanding((Reading(Intent.OTHER),)), work)
    if settled.how is Settles.CANCEL:
        kept = set_aside.keep_cancelled(message, work, pending)
        again = set_aside.HOW if kept and len(message.text) > PLAIN_NO else ""
        return Reply(waiting.dropped(pending) + again, done="已取消" if pending.shown else "")
    if settled.asked is not None and settled.asked.lacks != needed.ANYTHING:
        return waiting.ask(message, work, settled.asked, settled.readings)
    if settled.how is Settles.CONFIRM and pending.shown:
        try:
            with work.savepoint():
                return agreed_to(message, pending, settled.readings, work)
        except LeaveKnown as known:  # were the card to stay, 不请了 would cancel it and not the leave
            return whom.refusal(message, known)
    try:
        with work.savepoint():
            readings = (
                map(shown_first, one_in_its_place(settled.readings))
                if pending.shown or _is_in_doubt(message, pending, settled, work)
                else _with_its_term(settled, understanding)
            )
            answer = replace(message, answers=True)
            return together(answer, [_seen_first(one, pending) for one in readings], work)
    except Refusal as refused:
        if not pending.shown:  # it has been answered: to go on asking would swallow what is said next
            return whom.refusal(message, refused)
        work.pending.put(pending)
        return joined([whom.refusal(message, refused), Reply(waiting.stays_as_it_was(pending))])


def agreed_to(message: Message, card: Pending, readings: Sequence[Reading], work: Work) -> Reply:
    """The yes to a card. Where what it is about has changed while it waited, it is shown anew [decision 152]."""
    if meanwhile.is_as_it_stood(message, card, work):
        return together(message, readings, work, confirmed=True)
    if any(one.intent is Intent.REVOKE for one in readings) or meanwhile.is_of_another_roster(message, card):
        return Reply(meanwhile.SAY_IT_ANEW)
    try:
        with work.savepoint():
            anew = together(message, [shown_first(one) for one in readings], work)
    except Refusal as refused:
        return whom.refusal(message, refused)
    return joined([Reply(meanwhile.OVERTAKEN), anew]) if anew.card else anew


def _is_on_hold(message: Message, card: Pending, settled: Settled, work: Work) -> bool:
    """He asks us to wait; or says 好的 to our answer that we will."""
    words = without_courtesy(clean(message.text))
    if not only_acknowledges(words):
        return (settled.how is Settles.ASIDE or is_as_before(settled, card)) and asks_to_wait(words)
    last = work.inbox.last_answer(str(message.address), card.asked_at)
    return last is not None and last[0].text == waiting.on_hold(card) and not is_over(words)


def _where_it_waits(message: Message, pending: Pending, reply: Reply) -> Reply:
    """What was asked in private is not repeated to a group."""
    if pending.address == str(message.address):
        return reply
    return in_a_group.for_him_alone(message, replace(reply, aside=""))


def _is_in_doubt(message: Message, question: Pending, answer: Settled, work: Work) -> bool:
    """More is said than which one is meant, or he has been told something else since."""
    waits = waiting.waits(question)
    if may_mean_a_later_list(message, question, work) or any(
        may_not_mean_its_button(message.text, one) for one in answer.readings
    ):
        return True
    if message.tap is not None or offered(message.text, waits) is not None:
        return False
    said = message.reader.marked(message.text, message.sender, message.at)
    deed = (answer.readings or waits.readings)[0].intent
    if deed in (Intent.LEAVE, Intent.LOG_TALK) and leaves_somebody_out(said, answer.readings):
        return True
    if deed is Intent.LEAVE and "name" in waits.readings[0].slots and may_be_his_own_leave(said):
        return True
    return not is_a_plain_choice(said, waits, deed) or has_second_thoughts(said, deed)


def _seen_first(one: Reading, question: Pending) -> Reading:
    """撤回请假或登记, on a button of a guess, does not say what would go; nor does a number, with what words."""
    half_done = one.intent is Intent.SUBMIT_ITEM and Cue.SOMETHING_LACKS.is_in(str(one.slots.get("note", "")))
    return shown_first(one) if half_done or (one.intent is Intent.REVOKE and is_a_guess(question)) else one


def _with_its_term(settled: Settled, alone: Understanding) -> tuple[Reading, ...]:
    """嗯，缓到28号: the yes brings what would be asked next."""
    first, *others = settled.readings
    told = alone.readings[0].slots if alone.readings and alone.readings[0].intent is first.intent else {}
    term = {name: told[name] for name in _TERMS & told.keys()} if _TERMS.isdisjoint(first.slots) else {}
    return (Reading(first.intent, {**first.slots, **term}), *others)


def _is_in_vain(message: Message, settled: Settled, question: Pending, work: Work) -> bool:
    """To ask once more; who only speaks of something else meanwhile has one turn more [talk 34]."""
    if settled.how is Settles.ASIDE:
        return not is_polite(message.text) and waiting.times_asked(message, question, work) > ASKED_AT_MOST
    return is_as_before(settled, question) and waiting.times_asked(message, question, work) >= ASKED_AT_MOST


def _as_it_stands(message: Message, pending: Pending, work: Work) -> Reply:
    """That something is wrong was said, not what, or what is there already: a card is shown once more."""
    if not pending.shown:
        return Reply(waiting.question(pending))
    if question := how_it_should_be(clean(message.text)):
        return Reply(waiting.asks_how(pending, question))
    lead = waiting.AS_IT_READS if message.says(Cue.ASKS_HOW_IT_IS_DOWN) else waiting.unchanged(pending)
    if message.says(DeedCue.ITS_CONTENT) and pending.readings[0]["intent"] == Intent.LOG_TALK:
        lead += "谈心谈话只记对象和时间，不记内容。"
    return _once_more(message, pending, lead, work) or Reply(waiting.not_understood(pending))


def _once_more(message: Message, pending: Pending, lead: str, work: Work) -> Reply | None:
    readings = waiting.waits(pending).readings
    with work.savepoint(keep=False):  # some are written at once now that the card has said which is meant
        is_shown = together(message, readings, work).card is not None
    if not is_shown:
        return None
    work.pending.drop(pending.address)
    return joined([Reply(lead), together(message, readings, work)])


def is_as_before(settled: Settled, pending: Pending) -> bool:
    """To choose the first of an offer is an answer, though it is what was read anyhow."""
    waits = waiting.waits(pending)
    if settled.asked is None or settled.readings != waits.readings:
        return False
    return settled.asked.text == waits.question or not any(choice.readings for choice in waits.choices)


def _counts_nobody(settled: Settled) -> bool:
    """好的, to the question who came, does not say that everybody did."""
    return all(
        one.intent is Intent.LOG_MEETING
        and one.slots.keys().isdisjoint(("present", "due", "leave", "absent"))
        for one in settled.readings
    )
