"""A remark neither changes the card nor undoes the yes before it; an objection is never written over [decision 221]."""

from collections.abc import Iterator
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.alarms import FORGET
from bot.conversation.card_on_trial import CardOnTrial
from bot.conversation.handling import Unwanted
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.yes_by_name import YES
from bot.language.cards import behind_a_yes, objections
from bot.language.cards.called_wrong import how_it_should_be
from bot.language.cards.leaves_it import HARDLY, NOT_AT_ALL, SURELY
from bot.language.cards.plain_yes import is_a_yes_to_this_card
from bot.language.context import how_it_went
from bot.language.intents import Intent
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean

NOT_YET = "您后面这句我没有看出要改哪里，所以还没有办。"
_TAKE_ANY_WORDS = frozenset({WORDS, "note", "text", "topic"})
_TAKE_ANY_VALUE = frozenset({"date", "to", "time", "minutes", "due_on", "until", "period", "branch"})


def second_tries(card: CardOnTrial | None) -> list[SecondTry]:
    yes, rest = behind_a_yes.yes_and_rest(clean(card.message.text)) if card is not None else ("", "")
    if card is None or not rest:
        return []
    if card.shown.readings[0].slots.get("what") == FORGET and is_a_yes_to_this_card(
        card.marked(card.message.text), waiting.waits(card.card)
    ):
        return []  # 对，取消吧
    agreed = card.as_a_yes(yes) if yes else None
    if agreed is not None and (question := how_it_should_be(rest)):
        asks = Reply(waiting.asks_how(card.card, question))
        return [
            SecondTry(
                lambda usual: card.stands(usual) or usual.reply == agreed.reply, lambda: asks, _in_any_case
            )
        ]
    is_a_new_time = agreed and objections.is_only_a_time(card.marked(rest)) and card.as_a_change(rest)
    left = HARDLY if is_a_new_time else card.how_much_it_is_left(rest)
    if left >= SURELY:
        return list(_of_a_remark(card, rest, has_agreed=agreed is not None))
    behind = behind_a_yes.as_if_alone(rest)
    by_its_point = SecondTry(partial(_has_missed_it, card), partial(_by_its_point, card, behind))
    return [
        *(_behind_a_yes(card, behind, agreed, left) if agreed is not None else ()),
        *[by_its_point] * (left <= NOT_AT_ALL),
    ]


def _of_a_remark(card: CardOnTrial, words: str, *, has_agreed: bool) -> Iterator[SecondTry]:
    """Where it would change the card, the yes does not count either: the card only stands."""
    if has_agreed and behind_a_yes.may_count(card.marked(card.message.text), waiting.waits(card.card)):
        yield SecondTry(card.stands, partial(card.goes_on, YES, is_pieced=False), _in_any_case)
    if behind_a_yes.may_be_a_remark(words):
        yield SecondTry(partial(_has_taken_a_value, card), partial(_still_waits, card), _in_any_case)


def _has_taken_a_value(card: CardOnTrial, usual: Tried) -> bool:
    """A day, an hour, a branch or a name that owes dues; or the card has given way to a guess."""
    if usual.wrote or len(card.shown.readings) != 1 or len(usual.waits) != 1 or card.stands(usual):
        return False
    if usual.waits[0].intent is not card.shown.readings[0].intent or card.is_replaced(usual):
        return how_it_went.only_guesses(usual.reply.text)
    changed = card.changed(usual)
    is_a_value = not changed.isdisjoint(_TAKE_ANY_VALUE) and "text" not in changed
    return is_a_value or usual.waits[0].intent is Intent.LOG_DUES


def _behind_a_yes(card: CardOnTrial, words: str, agreed: Tried, left: float) -> Iterator[SecondTry]:
    """Where the message does no more than its yes alone, does nothing, or pushes the card aside."""
    last, objects = behind_a_yes.last_clause(words), left <= HARDLY
    if not words or (len(last) <= behind_a_yes.LONGEST_YES and card.as_a_yes(last)):
        return

    def is_a_mere_yes(usual: Tried) -> bool:
        before, done, more = usual.reply.text.partition(agreed.reply.text)
        return bool(done) and not before and (not more or (objects and how_it_went.finds_nothing(more)))

    def has_lost_it(usual: Tried) -> bool:
        return is_a_mere_yes(usual) or card.stands(usual) or card.is_replaced(usual)

    now = card.as_a_change(words)
    if now is not None and _is_meant(card, now, words, objects=objects):
        yield SecondTry(has_lost_it, partial(card.goes_on, words, is_pieced=True))
    elif objects and behind_a_yes.tells_or_plans(waiting.waits(card.card)):
        if left <= NOT_AT_ALL:
            yield SecondTry(is_a_mere_yes, partial(_by_its_point, card, words))
        yield SecondTry(is_a_mere_yes, partial(_still_waits, card, NOT_YET), _in_any_case)


def _is_meant(card: CardOnTrial, now: Tried, words: str, *, objects: bool) -> bool:
    """Any words might go into a topic or a notice, and any day become its day."""
    changed = card.changed(now)
    if len(now.waits) != len(card.shown.readings) or not changed.isdisjoint(_TAKE_ANY_VALUE):
        return objects
    return bool(changed - _TAKE_ANY_WORDS) or objections.names_a_topic(words)


def _has_missed_it(card: CardOnTrial, usual: Tried) -> bool:
    """Or has made a new reminder of what was said to one."""
    is_for_him = all(one.slots.get("what") == "remind_me" for one in (*card.shown.readings, *usual.waits))
    if is_for_him and card.is_replaced(usual):
        return objections.names_only_when(card.marked(card.message.text))
    return card.stands(usual) and (usual.is_poor or how_it_went.passes_it_over(usual.reply.text))


def _by_its_point(card: CardOnTrial, words: str) -> Reply:
    """The clause that objects most, or the time that it names."""
    left = {one: card.how_much_it_is_left(one) for one in objections.clauses(words)}
    for clause in sorted((one for one in left if left[one] <= NOT_AT_ALL), key=left.__getitem__):
        for point in filter(None, (clause, objections.its_time(card.marked(clause)))):
            now = card.as_a_change(point)
            changed = card.changed(now) - _TAKE_ANY_WORDS if now is not None else set()
            if (
                now is not None
                and now.waits[0].intent is Intent.LOG_DUES
                and now.waits[0].slots.get("present") == "all"
            ):
                continue  # 刘洋交过了 does not say that all have
            if changed and not (objections.adds(clause) and changed & _TAKE_ANY_VALUE):
                return card.goes_on(point, is_pieced=True)
    raise Unwanted


def _still_waits(card: CardOnTrial, lead: str = "") -> Reply:
    return Reply(lead + waiting.keeps_waiting(card.card))


def _in_any_case(_second: Tried) -> bool:
    return True
