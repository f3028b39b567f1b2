"""A step in a problem goes on record with all that was said with it, and nothing of that is done beside it [decision 79]."""

from bot.conversation.for_others import shown_first
from bot.conversation.problem_named import by_words, open_ones
from bot.conversation.router import Message
from bot.conversation.selected import may_be_taken
from bot.domain.case import Case
from bot.language.context.standing_apart import is_a_matter, only_whether
from bot.language.context.verdicts import gives_time, may_name_a_term
from bot.language.context.with_a_step import WithAStep, at_its_head, names_another
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import reading
from bot.language.slots.fills import OF_ITEMS
from bot.language.text.normalise import clean
from bot.store.work import Work

_SAY_NO = frozenset({Intent.RETURN_ITEM, Intent.REFUSE})
_WITH_WORDS = _SAY_NO | {Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.APPROVE}
_LOGGED_BESIDE = WRITES - OF_ITEMS - {Intent.LOG_MEETING, Intent.ADD_FINDING}
_BESIDE_MORE_TIME = (_LOGGED_BESIDE | {Intent.LOG_MEETING}) - {Intent.LEAVE, Intent.PLAN_MEETING}
"""That he is away, or when they meet, is why he asks for it."""
A_WORD = 2
_TERMS = ("until", "days")


def step_with_its_words(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """Shown first where the whole was read otherwise, or he speaks of himself in words that were left out; nothing where no step stands at the head of the message."""
    is_his = message.tap is None and (message.sender.offices or message.sender.roles)
    told = at_its_head(clean(message.text)) if is_his and message.intent is not Intent.REFUSE_SECRET else None
    if told is None or not told.words:
        return ()
    cases = open_ones(message, work)
    case = next((one for one in cases if one.item.number == told.number), None)
    if case is None or names_another(told, {one.item.number for one in cases}):
        return ()
    step = _step(message, told, case)
    if step is None or not may_be_taken(message, step)(case) or _is_more(message, told, step, alone):
        return ()
    if step.intent is Intent.APPROVE and may_name_a_term(
        message.reader.marked(told.words, message.sender, message.at)
    ):
        return ()
    fitting = list(filter(may_be_taken(message, step), cases))
    may_be_another = any(one != case for one in by_words("，".join(told.others), fitting, least=2))
    if may_be_another and not (told.says_no and told.has_only_a_reason):
        return ()
    step = Reading(step.intent, {**step.slots, "item": int(told.number), "note": told.words})
    held = [one for one in alone.readings if one.intent is Intent.LOG_MEETING and alone.asked is None]
    beside = held if step.intent is Intent.SUBMIT_ITEM else []
    found = (step if _is_as_read(step, alone) and not may_be_another else shown_first(step), *beside)
    return (PartSaid(message.text, Understanding(found)),)


def _is_as_read(step: Reading, alone: Understanding) -> bool:
    read, *others = alone.readings
    is_the_step = (read.intent, read.slots.get("item")) == (step.intent, step.slots["item"])
    has_its_words = len(read.slots.get("note", "")) + A_WORD >= len(step.slots["note"])
    return (
        is_the_step
        and (has_its_words or not Cue.SPEAKER.is_in(step.slots["note"]))
        and not others
        and alone.asked is None
    )


def _step(message: Message, told: WithAStep, case: Case) -> Reading | None:
    head = message.reader.closely(told.head, message.sender, message.at)
    step, *others = head.readings
    is_plain = not others and (head.asked is None or only_whether(head)) and step.intent in _WITH_WORDS
    if told.says_only_the_step and is_plain and str(step.slots.get("item")) == told.number:
        return step
    if told.says_no and message.sender.roles and case.request is None:
        return reading(Intent.RETURN_ITEM)
    is_of_it = (
        (is_plain and step.intent is Intent.SUBMIT_ITEM)
        or by_words(told.first, [case])
        or told.says_only_the_step
    )
    return reading(Intent.SUBMIT_ITEM) if is_of_it and told.says_it_is_done else None


def _is_more(message: Message, told: WithAStep, step: Reading, alone: Understanding) -> bool:
    """Than words for who reads the step: a deed of his own, a question to us, a word for a colleague, or the term itself."""
    misses_one = any(
        one.intent is Intent.LEAVE and {"event", "name"} & set(one.slots) == {"event"}
        for one in alone.readings
    )
    if misses_one or (told.has_a_full_stop and len(alone.readings) > 1):
        return True
    if any(_is_a_deed(message, step, one) for one in told.others):
        return True
    if step.intent in _SAY_NO:
        return step.intent is Intent.REFUSE and _gives_time(message, told)
    if told.asks or told.turns_to_a_colleague:
        return True
    if step.intent is Intent.SUBMIT_ITEM:
        return False
    lacks_its_term = step.intent is Intent.EXTEND_ITEM and step.slots.keys().isdisjoint(_TERMS)
    return lacks_its_term or (step.intent is not Intent.OBJECT_ITEM and _gives_time(message, told))


def _is_a_deed(message: Message, step: Reading, clause: str) -> bool:
    """12月党费收齐了: to be logged for its own sake."""
    read = message.reader.closely(clause, message.sender, message.at)
    said = message.reader.whole(clause, message.sender, message.at)
    logged = _BESIDE_MORE_TIME if step.intent is Intent.EXTEND_ITEM else _LOGGED_BESIDE
    return read.readings[0].intent in logged and is_a_matter(read, said)


def _gives_time(message: Message, told: WithAStep) -> bool:
    return any(gives_time(message.reader.marked(one, message.sender, message.at)) for one in told.others)
