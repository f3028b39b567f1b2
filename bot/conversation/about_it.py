"""Words that lead nowhere by themselves are tried as a deed about what was just spoken of [decision 162].

What comes of it is shown first. Those that are no deed and no question are a remark on it.
"""

from collections.abc import Iterator
from functools import partial

from bot.chat import Reply
from bot.conversation import last_exchange, last_question
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.short_question import last_understood
from bot.language.context import how_it_went, replies
from bot.language.context.about_it import in_view, records, remarks, sessions
from bot.language.context.about_it.in_view import InView, WholeDeed
from bot.language.intents import WRITES, Intent, Reading
from bot.language.marking.said import Said
from bot.store.work import Work


def second_tries(message: Message, goes_on: AnswersAlone, work: Work) -> Iterator[SecondTry]:
    """Where nothing waits."""
    is_his_own = message.is_typed_in_private and not message.attachment
    if not is_his_own or message.intent is Intent.REFUSE_SECRET or len(message.text) > in_view.LONGEST:
        return
    said = _marked(message, message.text)
    may_be_a_deed, may_be_a_remark = in_view.may_be_a_deed(said.words), remarks.may_be_one(said)
    shown = last_understood(message, work) if may_be_a_deed or may_be_a_remark else ""
    deeds = [records.a_notice(said)]
    if (
        may_be_a_deed
        and (view := _in_view(message, shown, work))
        and not in_view.names_its_own_matter(said, view)
    ):
        deeds += [*sessions.whole_deeds(said, view), *records.whole_deeds(said, view)]
    for deed in filter(None, deeds):
        answer = partial(goes_on, deed.words, is_pieced=True)
        yield SecondTry(partial(_has_missed, deed), answer, partial(_is_that_deed, message, deed))
    if may_be_a_remark and shown:
        yield SecondTry(_is_at_a_loss, partial(_noted, message, work), lambda _noted: True)


def _in_view(message: Message, shown: str, work: Work) -> InView | None:
    if not shown or replies.proposes(shown):
        return None
    asked = last_question.kept(message, work) if last_question.its_answer(message, work) == shown else None
    if asked is None and in_view.is_a_receipt(shown):
        return in_view.in_view(_marked(message, shown.partition("。")[0]), shown, is_a_receipt=True)
    question = asked.question if asked is not None else last_exchange.very_last_words(message, work)
    return in_view.in_view(_marked(message, question), shown, is_a_receipt=False)


def _has_missed(deed: WholeDeed, usual: Tried) -> bool:
    shown = usual.reply.text
    if usual.wrote or shown.startswith("好的，"):
        return False
    if replies.proposes(shown) and not any(
        one.intent in (*deed.intents, Intent.AMEND) for one in usual.waits
    ):
        return False  # it is a deed of another kind
    is_whole = replies.proposes(shown) or usual.reply.document is not None
    return deed.telling not in shown if is_whole else True


def _is_that_deed(message: Message, deed: WholeDeed, second: Tried) -> bool:
    """Also where he is told who may do it."""
    if second.wrote or (Intent.AMEND in deed.intents and not replies.proposes(second.reply.text)):
        return False
    if second.reply.document is not None or how_it_went.is_withheld(second.reply.text):
        return (
            message.reader.closely(deed.words, message.sender, message.at).readings[0].intent in deed.intents
        )
    return (
        bool(second.waits) and not second.is_poor and all(one.intent in deed.intents for one in second.waits)
    )


def _is_at_a_loss(usual: Tried) -> bool:
    """A deed that the reader itself has offered may be meant."""
    is_offered = usual.reply.text.startswith("您是想") and any(one.intent in WRITES for one in usual.waits)
    return how_it_went.has_understood_nothing(usual.reply.text) and not is_offered and not usual.wrote


def _noted(message: Message, work: Work) -> Reply:
    return together(message, [Reading(Intent.OTHER, {"kind": "remark"})], work)


def _marked(message: Message, text: str) -> Said:
    return message.reader.marked(text, message.sender, message.at)
