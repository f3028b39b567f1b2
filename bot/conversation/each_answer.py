"""Several questions in one message get an answer each, where the usual answer passes one over [decision 214]."""

from collections.abc import Callable
from functools import partial

from bot.chat import Reply
from bot.conversation.in_doubt import NOT_SURE
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.context import how_it_went, replies
from bot.language.intents import WRITES
from bot.store.work import Work


def answered(
    message: Message, typed: str, questions: list[str], alone: Callable[[str], Reply], work: Work
) -> Reply | None:
    """None where the usual answer is as good, or has found a deed."""

    def on_trial(words: str) -> Tried:
        with work.savepoint(keep=False):
            return tried(message, partial(alone, words), work)

    usual = on_trial(typed)
    if (usual.wrote and usual.reply.document is None) or how_it_went.is_a_card(usual.reply.text):
        return None
    if len(questions) == 1 and not how_it_went.has_understood_nothing(usual.reply.text):
        return None
    each = [on_trial(one) for one in questions]
    if any(one.wrote or any(deed.intent in WRITES for deed in one.waits) for one in each):
        return None
    good = {words: one.reply.text for words, one in zip(questions, each, strict=True) if _answers(one)}
    told = replies.without_examples(usual.reply.text)
    if all(how_it_went.its_head(one) in told for one in good.values()):
        return None
    if not any(map(replies.is_sure, good.values())):
        return None
    if len(good) < len(questions) and (len(good) < 2 or usual.reply.document is not None):
        return None
    left = [Reply(f"您问的“{one}”，我没有听懂，请单独再问一次。") for one in questions if one not in good]
    return joined([*map(alone, good), *left])


def _answers(one: Tried) -> bool:
    """A guess says that it is one."""
    told = one.reply.text.removeprefix(NOT_SURE).lstrip()
    return not one.waits and not one.is_refused and replies.tells_something(told)
