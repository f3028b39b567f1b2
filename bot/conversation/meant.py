"""他俩补了没, 这两位催一下: a pronoun stands for whom the last answers were about. The message is read again with their names.

Nothing that is only inferred so is written without a yes.
"""

from collections.abc import Iterator
from dataclasses import replace

from bot.conversation import last_question
from bot.conversation.going_on import on_that_day
from bot.conversation.push_answered import unanswered
from bot.conversation.router import Message
from bot.conversation.spoken_of import FRESH, shown_last
from bot.language.context import pronouns, pushes
from bot.language.context.pronouns import Pronoun
from bot.language.context.replies import awaits_approval, is_no_answer, untold
from bot.language.intents import SHOWN_FIRST, WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.slots.nudging import ONLY
from bot.language.text.normalise import clean
from bot.store.work import Work

ANSWERS = 3
"""So many answers back a pronoun reaches."""
MANY = 4
"""A list of more branches hides the answers before it."""
_SHOWN_FIRST = frozenset({Intent.NOTIFY, Intent.MAKE_UP, Intent.LEAVE, Intent.LOG_TALK, Intent.LOG_ACTIVITY})
_WHO = ("name", "names", "branch", "branches", ONLY)


def _asks_why_of_a_request(message: Message, work: Work) -> bool:
    """她什么理由, of the request that has just come, whoever was spoken of before it."""
    return message.says(Cue.WHY_AWAY) and pushes.demand(unanswered(message, work)) is pushes.Demand.VERDICT


def by_name(message: Message, alone: Understanding, work: Work) -> tuple[Message, Understanding] | None:
    """The message as if it had named them; None where nobody fits, or their names would make no difference to it."""
    if (
        message.tap is not None
        or not pronouns.may_have_one(clean(message.text))
        or message.says(Cue.SAYS_WHO)
        or message.says(Cue.IS_A_VERDICT)
        or message.says(Cue.ASKS_WHICH_ONES)
        or _asks_why_of_a_request(message, work)
    ):
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    word = pronouns.pronoun(said)
    names = (
        next((names for names in _spoken_of(message, word, work) if word.fits(names)), None) if word else None
    )
    if word is None or names is None:
        return None
    if not pronouns.has_words_for_him(said) and _is_his_own(message, alone, work):
        return None
    if any(one.slots.get("notify") for one in alone.readings):
        return None  # 你告诉他们一声, of a meeting: those who are due at it
    if message.sender.roles and [one.slots.get("what") for one in alone.readings] == ["members"]:
        return None  # 他们有多少党员 is of a branch
    text = pronouns.spelled_out(said, word, names)
    found = message.reader.closely(text, message.sender, message.at)
    carried = str([one.slots.get(slot) for one in found.readings for slot in _WHO])
    in_doubt = found.sure is Sure.HARDLY or (found.asked is not None and not found.asked.lacks)
    if in_doubt or any(name not in carried for name in names):
        return None
    if any(one.intent in WRITES - _SHOWN_FIRST for one in found.readings) or found.parts:
        return None
    readings = tuple(
        Reading(one.intent, {**one.slots, SHOWN_FIRST: True})
        if one.intent in WRITES
        else on_that_day(message, one, work)
        for one in found.readings
    )
    first = readings[0]
    return replace(message, text=text, intent=first.intent, slots=first.slots), replace(
        found, readings=readings
    )


def _is_his_own(message: Message, alone: Understanding, work: Work) -> bool:
    """催催他, of a member or of his own leave, is of whoever has to decide on it."""
    has_others = message.sender.offices_on(message.today) or message.sender.roles
    of_leave = any(one.slots.get("what") == "leave" for one in alone.readings)
    shown = shown_last(message, work)
    return not untold(shown) and (not has_others or of_leave or awaits_approval(shown))


def _spoken_of(message: Message, word: Pronoun, work: Work) -> Iterator[list[str]]:
    """Those of the newest answer that names anybody; of several, the one whom he asked about."""
    answers = work.inbox.answers(str(message.address), message.at - FRESH, ANSWERS)
    asked = last_question.asked_last(message, work)
    shown = (
        [message.quoted] if message.quoted else [one.text for one, _ in answers if not is_no_answer(one.text)]
    )
    for text in shown:
        yield untold(text)
        branches = _in(text, [one.name for one in message.roster.branches])
        if word.may_be_branches and message.sender.roles and len(branches) > 1:
            yield branches
            if len(branches) > MANY:
                return
        people = (
            one
            for one in message.roster.named_in(text)
            if message.sender.roles or one.branch == message.sender.branch
        )
        named = _in(text, [one.name for one in people if one != message.sender])
        if word.may_be_people and named:
            yield named
            if word.many > MANY and message.sender.name in text:
                yield [*named, message.sender.name]  # he has counted himself
            if asked is not None and asked.slots.get("kind") == "human" and "branch" in asked.slots:
                yield named[:1]  # their secretary
            yield [asked.slots["name"]] if asked is not None and "name" in asked.slots else []
            return


def _in(text: str, names: list[str]) -> list[str]:
    """In the order in which they stand there; 张明 is not named by 张明远."""
    found = [name for name in dict.fromkeys(names) if name in text]
    whole = (
        name
        for name in found
        if text.count(name) > sum(text.count(one) for one in found if name in one != name)
    )
    return sorted(whole, key=text.index)
