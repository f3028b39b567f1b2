"""3号; 不对，是签到表那个; 情况写：…: what is said to a card of one step in a problem."""

from bot.conversation import problem_named
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.which_problem import likest
from bot.language.cards import notes
from bot.language.cards.choosing import EXCEPTED
from bot.language.context.pointing import denied, only_a_number
from bot.language.intents import WRITES, Intent, Reading, Settled, Settles, Understanding, Waiting
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.slots.fills import OF_ITEMS
from bot.store.work import Work

_NAME_NO_DEED = frozenset({Intent.OTHER, Intent.AMEND, Intent.QUERY_ITEMS, Intent.CANCEL})


def settled(message: Message, alone: Understanding, said: Said, waits: Waiting, work: Work) -> Settled | None:
    """None where it is another card, or the words alone have to tell."""
    (card, *others) = waits.readings
    if others or "item" not in card.slots:
        return None
    number = only_a_number(message.text)
    if number == number_on(card) or _is_that_one(message, card, work):
        return Settled(Settles.CONFIRM, waits.readings)
    if number is not None:
        return _with(card, item=int(number))
    if (excepted := EXCEPTED.fullmatch(said.words)) and (one := only_a_number(excepted[1] or excepted[2])):
        return Settled(Settles.CANCEL) if one == number_on(card) else Settled(Settles.ASIDE)
    if said.says(Cue.ASKS_WHICH_ONES):
        return Settled(Settles.NEW)  # 逾期那两个是哪家的 names no 2号
    if mood.asks(message.text):
        return None
    if as_well := _as_well(alone, said, card):
        return Settled(Settles.AMEND, (card, *as_well))
    if _is_said_in_full(alone, card):
        return Settled(Settles.AMEND, (Reading(card.intent, {**card.slots, **alone.readings[0].slots}),))
    if number_on(card) in denied(said.words) and (other := _of_another(message, alone, said, card, work)):
        return other
    measures = notes.measures(said) if card.intent is Intent.PLAN_ITEM else ""
    if note := measures or notes.dictated(said, str(card.slots.get("note", ""))):
        return _with(card, note=note)
    return _of_another(message, alone, said, card, work)


def instead_of_a_guess(read: Understanding) -> Understanding:
    """One step that is offered with words is shown with them: its button would write what nobody has seen."""
    choices = read.asked.choices if read.asked is not None else ()
    offered = [one for choice in choices for one in choice.readings]
    if (
        len(offered) != 1
        or offered[0].intent not in OF_ITEMS & WRITES
        or not {"item", "note"} <= set(offered[0].slots)
    ):
        return read
    return Understanding((shown_first(offered[0]),))


def number_on(card: Reading) -> str:
    item = card.slots.get("item")
    return str(item["number"]) if isinstance(item, dict) and "number" in item else str(item)


def _as_well(alone: Understanding, said: Said, card: Reading) -> list[Reading]:
    """6号也过: the one on the card stays."""
    more = [one for one in alone.readings if one.intent is card.intent and "item" in one.slots]
    is_plain = alone.asked is None and len(more) == len(alone.readings) and not said.says(Cue.SLIPPED)
    are_others = all(number_on(one) != number_on(card) for one in more)
    return [*map(shown_first, more)] if is_plain and are_others and said.says(ProblemCue.THAT_ONE_TOO) else []


def _is_said_in_full(alone: Understanding, card: Reading) -> bool:
    told = alone.readings[0] if len(alone.readings) == 1 and alone.asked is None else Reading(Intent.OTHER)
    return told.intent is card.intent and number_on(told) == number_on(card) and "until" in told.slots


def _is_that_one(message: Message, card: Reading, work: Work) -> bool:
    """就党费那条: yes, if that is the one on the card."""
    case = work.cases.get(number_on(card)) if message.says(Cue.THAT_ONE) else None
    return case is not None and not message.says(Cue.SLIPPED) and bool(likest(message.text, [case]))


def _of_another(
    message: Message, alone: Understanding, said: Said, card: Reading, work: Work
) -> Settled | None:
    deeds = {one.intent for one in alone.readings} - _NAME_NO_DEED - {card.intent}
    if (
        not (
            said.says(Cue.SLIPPED)
            or said.says(Cue.BEGINS_WITH_WHICH)
            or number_on(card) in denied(said.words)
        )
        or deeds
        or said.says(ProblemCue.EXTENSION)
    ):
        return None
    shown = work.cases.get(number_on(card))
    others = [one for one in problem_named.named(message, said, work) if one.item.number != number_on(card)]
    others = [one for one in others if shown is not None and one.stage is shown.stage] or others
    return _with(card, item=others[0].item.number) if len(others) == 1 else None


def _with(card: Reading, **slots: object) -> Settled:
    return Settled(Settles.AMEND, (Reading(card.intent, {**card.slots, **slots}),))
