"""A message goes to the card or the question that waits, or is a matter of its own beside it [talk 22]."""

from bot.chat import NOTHING, Reply
from bot.conversation import (
    among_cards,
    gone_on,
    not_of_it,
    out_of_sight,
    said_anew,
    waiting,
)
from bot.conversation.card_or_not import afresh
from bot.conversation.card_reworded import one_change
from bot.conversation.handling import own_matter
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.settled import is_as_before, what_comes_of_it
from bot.conversation.to_what_waits import what_it_is_to_it
from bot.language.cards.few_words import is_a_command
from bot.language.choice.offering import CARDS
from bot.language.intents import Settles, Understanding
from bot.store.pendings import Pending
from bot.store.work import Work


def beside_what_waits(
    message: Message, understanding: Understanding, pending: Pending | None, work: Work
) -> Reply:
    if pending is not None and gone_on.is_only_beside_it(message, pending):
        is_its_own = is_a_command(understanding)
        return (
            own_matter(message, understanding, work) if is_its_own else Reply(waiting.keeps_waiting(pending))
        )
    if pending is not None and gone_on.is_another_of_its_kind(message, understanding, pending):
        return own_matter(message, understanding, work)
    if pending is not None and (changed := one_change(message, pending)) is not None:
        return what_comes_of_it(message, understanding, pending, changed, work)
    instead = afresh(message, message.reader, pending) if pending is not None else None
    if instead is None and pending is not None and pending.shown and message.tap is None:
        instead = said_anew.in_its_stead(message, waiting.waits(pending))
    if pending is not None and instead is not None:
        if pending.shown and instead[0].intent in CARDS:  # the new card says that it takes its place
            return own_matter(*instead, work)
        work.pending.drop(pending.address)
        dropped = Reply(waiting.dropped(pending)) if pending.shown else NOTHING
        return joined([dropped, own_matter(*instead, work)])
    settled = what_it_is_to_it(message, understanding, pending, work) if pending is not None else None
    is_answered = settled is not None and settled.how in (Settles.CONFIRM, Settles.CANCEL)
    if pending is not None and not is_answered and (back := among_cards.come_back_to(message, pending, work)):
        return back
    instead = gone_on.not_the_card(message, understanding, pending, settled) if pending is not None else None
    if instead is not None:
        return own_matter(*instead, work)
    if (
        pending is None
        or settled is None
        or gone_on.is_left_behind(message, settled, pending, understanding, work)
    ):
        if pending is not None and gone_on.is_over(pending, settled, understanding):
            work.pending.drop(pending.address)
        return own_matter(message, understanding, work)
    finds_nothing = settled.how is Settles.ASIDE or is_as_before(settled, pending)
    finds_nothing = finds_nothing or out_of_sight.may_put_right_a_later_deed(message, pending, settled, work)
    if finds_nothing and (own := not_of_it.as_its_own(message, understanding, pending, settled.how, work)):
        return own
    return what_comes_of_it(message, understanding, pending, settled, work)
