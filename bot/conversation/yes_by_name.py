"""An order to do what the card shows, or to drop it, is heard as the word that the card asks for [decision 218, 251]."""

from functools import partial

from bot.conversation import waiting
from bot.conversation.hearing import Heard, Listener
from bot.language.cards import come_back, echo, no_by_name, outright_yes
from bot.language.cards.go_ahead import MAY_BE_AN_ORDER, go_ahead
from bot.language.cards.shown import Shown
from bot.language.context.how_it_went import rows_of_a_card, takes_the_place_of_another
from bot.language.intents import Intent, Sure
from bot.language.marking import mood
from bot.language.marking.said import Said
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

YES, NO = "确认", "取消"
ANSWERS_SINCE = 12
"""A card that lies further back is not looked for."""


def in_a_word(heard: Heard, listener: Listener, work: Work) -> str:
    """With what he says behind it, where that is another matter; empty where he gives no such order."""
    incoming, by = heard.incoming, heard.speaker
    is_typed = not (incoming.tap or incoming.quoted or incoming.attachment or incoming.address.chat)
    may_be_one = MAY_BE_AN_ORDER.search(heard.text) or outright_yes.MAY_BE_ONE.search(heard.text)
    may_be_one = may_be_one or no_by_name.MAY_BE_ONE.search(heard.text) or echo.MAY_BE_ONE.match(heard.text)
    may_be_one = may_be_one or come_back.MAY_COME_BACK.search(heard.text)
    if by is None or not is_typed or heard.text in (YES, NO) or not may_be_one:
        return ""
    card = work.pending.get(str(incoming.address))
    shown = as_shown(card, work) if card is not None and card.expires_at > incoming.at else None
    if card is None or shown is None:
        return ""
    reader = listener.reader(heard.roster)
    said, by_itself = (
        reader.marked(heard.text, by, incoming.at),
        partial(reader.closely, speaker=by, at=incoming.at),
    )
    is_before_him = shown.is_in_sight and incoming.at - card.asked_at <= waiting.JUST
    if no_by_name.is_one(said.words, shown):
        return NO
    if incoming.at - card.asked_at <= waiting.JUST and echo.is_one(
        said.words, shown, names=bool(said.known())
    ):
        return YES
    if is_before_him and (
        outright_yes.gives_up_the_one_before(said, shown)
        or outright_yes.is_one(said, waiting.waits(card), by_itself)
    ):
        return YES
    has_asked = not shown.is_in_sight or come_back.leaves_the_answer(said)
    if has_asked and (word := _coming_back(heard, said, card, shown, work)):
        return word
    order = go_ahead(said, shown)
    if order is None or not order.rest:
        return YES if order is not None else ""
    rest = by_itself(order.rest)
    is_another = rest.sure is Sure.QUITE and rest.readings[0].intent not in (Intent.OTHER, Intent.AMEND)
    return f"{YES}，{order.rest}" if is_another or mood.asks(order.rest) else ""


def _coming_back(heard: Heard, said: Said, card: Pending, shown: Shown, work: Work) -> str:
    """Where he has done nothing but ask since."""
    answers = work.inbox.answers(card.address, card.asked_at, ANSWERS_SINCE)
    if heard.incoming.at - card.asked_at > waiting.JUST or any(one.done for one, _ in answers):
        return ""
    if come_back.drops_it(said, shown):
        return NO
    asked = work.pending.get(Beside.LAST_QUESTION.of(heard.incoming.address))
    is_of_a_rule = (
        asked is not None
        and asked.asked_at > card.asked_at
        and asked.readings[0]["intent"] == Intent.QUERY_RULE
    )
    return YES * come_back.agrees(said, shown, after_a_rule=is_of_a_rule)


def as_shown(card: Pending, work: Work) -> Shown | None:
    answers = [one for one, _ in work.inbox.answers(card.address, card.asked_at, ANSWERS_SINCE)]
    its_own = next((one for one in answers if one.card and card.token in one.card.task_id), None)
    readings = waiting.waits(card).readings
    lines = rows_of_a_card(its_own.text)[: len(readings)] if its_own is not None and card.shown else []
    if its_own is None or not lines or len(lines) != len(readings):
        return None
    return Shown(readings, lines, answers[0] is its_own, takes_the_place_of_another(its_own.text))
