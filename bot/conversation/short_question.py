"""A short question whose usual answer is poor, or of another matter, is asked in full [decision 145]. That writes nothing."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial

from bot.chat import Reply
from bot.conversation import in_doubt, last_question
from bot.conversation.handling import Unwanted
from bot.conversation.joining import joined
from bot.conversation.last_exchange import FRESH, LAST_FEW
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.context import how_it_went, replies
from bot.language.context.short_questions import whole
from bot.language.context.short_questions.whole import SpokenOf
from bot.language.intents import Intent
from bot.language.marking.said import Said
from bot.store.work import Work

A_VERB = 1
"""So many characters that are not known are no subject of their own; still, the answer then doubts itself."""


def answered(
    message: Message, usual: Callable[[], Reply], goes_on: Callable[[str], Reply], work: Work
) -> Reply:
    """`goes_on` answers other words as if he had said them."""
    said = message.reader.marked(message.text, message.sender, message.at)
    of = _its_matter(message, said, work)
    unknown = whole.what_else_it_names(said, of) if of else ""
    if of is None or len(unknown) > A_VERB:
        return usual()
    with suppress(Unwanted), work.savepoint():
        first = tried(message, usual, work)
        if not (questions := _to_be_tried(message, said, of, first, is_all_known=not unknown)):
            return first.reply
        raise Unwanted
    for question in questions:
        with suppress(Unwanted), work.savepoint():
            second = tried(message, partial(goes_on, question), work)
            if _is_better(second, of, is_known=question == whole.by_its_point(said, of)):
                return joined([Reply(in_doubt.NOT_SURE), second.reply]) if unknown else second.reply
            raise Unwanted
    return usual()


def _its_matter(message: Message, said: Said, work: Work) -> SpokenOf | None:
    its_own = whole.names_its_own(said.words)
    if not its_own:
        return _just_spoken_of(message, work)
    return whole.spoken_of(said, is_his=True) if len(its_own) == 1 else None


def _to_be_tried(
    message: Message, said: Said, of: SpokenOf, first: Tried, *, is_all_known: bool
) -> list[str]:
    """Nothing, where the `first` answer will do. One that is sure of itself gives way only to a known question."""
    shown, known = first.reply.text, whole.by_its_point(said, of)
    loosely = "" if whole.names_its_own(said.words) else whole.with_its_name(said, of)
    if first.wrote or first.is_refused or replies.proposes(shown):
        return []
    if not is_all_known:
        return list(filter(None, (known, loosely))) if how_it_went.has_understood_nothing(shown) else []
    if known and not whole.names_its_own(said.words) and how_it_went.quotes_the_handbook(shown):
        return [known]  # the passage was found without the matter
    is_of_it = of.is_in(shown) if whole.names_its_own(said.words) else _is_of_it(first, of)
    is_lost = how_it_went.has_no_answer(shown) and not (is_of_it and replies.is_hedged(shown))
    stands = is_of_it or last_question.may_go_on(message.text, message.sender, message.at, message.reader)
    if is_lost or (not stands and message.intent is Intent.QUERY_RULE):
        return list(filter(None, (known, loosely)))
    return [known] if known and not stands else []


def _is_of_it(answer: Tried, of: SpokenOf) -> bool:
    return of.is_in(how_it_went.its_head(answer.reply.text))


def _is_better(answer: Tried, of: SpokenOf, *, is_known: bool) -> bool:
    if answer.wrote or answer.waits or answer.is_refused or how_it_went.has_no_answer(answer.reply.text):
        return False
    return is_known or _is_of_it(answer, of)


def last_understood(message: Message, work: Work) -> str:
    """Our answer in the last exchange that has led anywhere; empty where he has had a notice since."""
    answers = work.inbox.answers(str(message.address), message.at - FRESH, LAST_FEW)
    last = next((one for one in answers if not how_it_went.has_understood_nothing(one[0].text)), None)
    pushed = work.promises.last_to(message.address, last[1]) if last else None
    if last is None or (pushed is not None and replies.is_a_notice(pushed[0].text)):
        return ""
    return last[0].text


def _just_spoken_of(message: Message, work: Work) -> SpokenOf | None:
    """By his question, else by our answer."""
    if not (shown := last_understood(message, work)):
        return None

    def marked(text: str) -> Said:
        return message.reader.marked(text, message.sender, message.at)

    asked = last_question.kept(message, work)
    if asked is not None and last_question.its_answer(message, work) == shown:
        of = whole.spoken_of(marked(asked.question), is_his=True)
        if of is not None:
            return of
    return whole.spoken_of(
        marked(shown.removeprefix(in_doubt.NOT_SURE).strip().partition("\n")[0]), is_his=False
    )
