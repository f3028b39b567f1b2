"""A question is heard in the words in which it is known, and without the story before it [decision 142, 163, 217].

What the unit has taught stays as it is.
"""

from datetime import datetime

from bot.domain.people import Person
from bot.language.choice.offering import only_asks
from bot.language.context import background_first, named_in_passing
from bot.language.context.for_his_word import WAITS_FOR_HIM, what_waits_for_him
from bot.language.context.subject import catchwords
from bot.language.intents import WRITES, Intent, Sure, Understanding
from bot.language.text.same_question import as_it_is_known
from bot.language.understand import Reader


def as_a_known_question(text: str, speaker: Person, at: datetime, reader: Reader) -> str:
    text = _of_whom_it_is(_without_its_story(text, speaker, at, reader), speaker, at, reader)
    known = as_it_is_known(text, speaker)
    if known == text and (plainly := _of_what_waits(text, speaker, at, reader)):
        return plainly
    if known != text or not catchwords.may_be_some(text):
        return known
    question = catchwords.as_a_question(reader.marked(text, speaker, at))
    if not question or reader.was_taught(text, speaker, at):
        return text
    usual = reader.closely(text, speaker, at)
    return text if catchwords.is_read_well(text, usual) else question


def _of_what_waits(text: str, speaker: Person, at: datetime, reader: Reader) -> str:
    plainly = WAITS_FOR_HIM.search(text) and what_waits_for_him(reader.marked(text, speaker, at))
    if not plainly or reader.was_taught(text, speaker, at):
        return ""
    usual = reader.closely(text, speaker, at)
    return "" if usual.readings[1:] or _is_a_deed(usual) else plainly


def _is_a_deed(read: Understanding) -> bool:
    return any(one.intent in WRITES | {Intent.REFUSE_SECRET} for one in read.readings)


def _without_its_story(text: str, speaker: Person, at: datetime, reader: Reader) -> str:
    """Where the whole tells of no deed, and the question is plain by itself."""
    if not background_first.OF_THE_YEAR.search(text):
        return text
    asked = background_first.the_question_alone(reader.marked(text, speaker, at))
    if not asked or reader.was_taught(text, speaker, at):
        return text
    whole, alone = (reader.closely(one, speaker, at) for one in (text, as_it_is_known(asked, speaker)))
    return asked if only_asks(alone) and alone.sure is Sure.QUITE and not _is_a_deed(whole) else text


def _of_whom_it_is(text: str, speaker: Person, at: datetime, reader: Reader) -> str:
    """Where it would be answered of somebody who is only named, or of the branch for 本人."""
    if not named_in_passing.MAY_BE_ONE.search(text):
        return text
    asked = named_in_passing.without_him(reader.marked(text, speaker, at))
    if not asked or reader.was_taught(text, speaker, at):
        return text
    whole, alone = (reader.closely(one, speaker, at) for one in (text, asked))
    is_of_others = [one.intent for one in whole.readings] == [Intent.QUERY_MISSING]
    return asked if is_of_others and only_asks(alone) else text
