"""An answer that may not be the one asked for says so, or is only offered [talk 27]."""

from dataclasses import replace

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.for_others import shown_first
from bot.conversation.just_said import JUST
from bot.conversation.router import Message, Route
from bot.language.choice.labels import label
from bot.language.choice.spelled_deed import spelled_out_deeds
from bot.language.context.replies import does_not_know, takes_note
from bot.language.intents import NONE_OF_THESE, WRITES, Asked, Choice, Intent, Reading, Sure, Understanding
from bot.store.work import Work

NOT_SURE = "不知道是不是您要问的："


def offered(message: Message, understanding: Understanding, route: Route | None) -> Understanding:
    """In a group nobody is asked what he meant."""
    if understanding.sure is not Sure.HARDLY or understanding.asked or route is None or message.address.chat:
        return understanding
    if route.intent is Intent.OTHER:  # no button says it
        return Understanding((Reading(Intent.OTHER),))
    if route.intent is Intent.HELP and (route.about or not understanding.readings[0].slots):
        return understanding  # what the bot does, or does not do, is no button
    words = route.title if route.about else label(understanding.readings, message.today)
    return replace(
        understanding,
        asked=Asked(
            "没有把握。您是想问……？", (Choice(words, readings=understanding.readings), NONE_OF_THESE)
        ),
    )


def rather_a_card(message: Message, understanding: Understanding) -> Understanding:
    """It takes one tap as the question does, and shows what would be written."""
    if understanding.asked is None or message.address.chat:
        return understanding
    deeds = spelled_out_deeds(message.reader.whole(message.text, message.sender, message.at), understanding)
    return Understanding(tuple(map(shown_first, deeds))) if deeds else understanding


def beside_a_card(message: Message, understanding: Understanding, work: Work) -> Reply | None:
    """A guess at a question is not worth the card that it would push aside."""
    choices = understanding.asked.choices if understanding.asked is not None else ()
    if NONE_OF_THESE not in choices or any(
        one.intent in WRITES for choice in choices for one in choice.readings
    ):
        return None
    card = waiting.current(message, work)
    if card is None or not card.shown or card.expires_at <= message.at or message.at - card.asked_at > JUST:
        return None
    return Reply(f"这句没有听懂。{waiting.keeps_waiting(card)}")


def hedged(reply: Reply, understanding: Understanding) -> Reply:
    doubtful = understanding.sure is not Sure.QUITE and reply.text and reply.card is None
    doubtful = doubtful and not does_not_know(reply.text) and not takes_note(reply.text)
    return replace(reply, text=f"{NOT_SURE}\n{reply.text}") if doubtful else reply
