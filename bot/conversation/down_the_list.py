"""What a secretary says of the problems that he has just been shown, where it is not read well enough otherwise [decision 97]."""

from collections.abc import Callable, Iterator, Sequence

from bot.conversation.card_of_a_step import number_on
from bot.conversation.for_others import shown_first
from bot.conversation.push_answered import noted
from bot.conversation.router import Message
from bot.conversation.which_problem import FRESH, ours
from bot.language.context.down_the_list import DONE, ListedProblem, OfSome, down_the_list
from bot.language.context.with_a_step import its_own_words
from bot.language.intents import Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.work import Work

_STEPS = frozenset({Intent.SUBMIT_ITEM, Intent.PLAN_ITEM, Intent.EXTEND_ITEM})
_EASILY_TAKEN_FOR = _STEPS | {
    Intent.OTHER,
    Intent.NOTIFY,
    Intent.AMEND,
    Intent.VERIFY_ITEM,
    Intent.QUERY_ITEMS,
    Intent.CANCEL,
}


def of_the_listed(
    message: Message, as_usual: Callable[[], Sequence[Understanding]], work: Work
) -> tuple[PartSaid, ...]:
    """Ready for their handlers, and for one card; nothing where `as_usual` does all of it, or has another matter."""
    listed = _listed(message, work)

    def marked(words: str) -> Said:
        return message.reader.marked(words, message.sender, message.at)

    told = down_the_list(clean(message.text), listed, marked) if listed else []
    steps = [step for one in told for step in _steps(message, one)]
    if not steps:
        return ()
    plain = [
        one for read in as_usual() if read.asked is None and read.sure is Sure.QUITE for one in read.readings
    ]
    taken = {_what(one) for one in plain if one.intent in _STEPS}
    unclear = [number for one in told if not one.plain for number in one.numbers]
    if any(one.intent not in _EASILY_TAKEN_FOR for one in plain) or {_what(one) for _, one in steps} <= taken:
        return ()
    items = {item for _, item, _ in taken}
    if items.intersection(unclear) and items.issuperset(number_on(one) for _, one in steps):
        return ()
    is_of_one = len(told) == 1 and len(steps) == 1
    if is_of_one and any(one.intent in (*_STEPS, Intent.AMEND) or WORDS in one.slots for one in plain):
        return ()  # with its reason and its measures
    left = (PartSaid(message.text, noted(f"{one}号没有登记什么，还是原来那样。")) for one in unclear)
    return (*left, *(PartSaid(words, Understanding((shown_first(one),))) for words, one in steps))


def _listed(message: Message, work: Work) -> list[ListedProblem]:
    """In the order of the list, where each on it is still his to rectify."""
    if (
        message.tap
        or message.intent is Intent.REFUSE_SECRET
        or not message.sender.offices
        or forwarded(message.text)
    ):
        return []
    shown = work.cases.shown(str(message.address), message.at - FRESH)
    theirs = work.cases.of_branch(message.sender.branch) if shown else []
    texts = {one.item.number: one.item.problem for one in filter(ours(message), theirs)}
    return [ListedProblem(one, texts[one]) for one in shown] if texts.keys() >= set(shown) else []


def _steps(message: Message, told: OfSome) -> Iterator[tuple[str, Reading]]:
    for number in told.numbers:
        for plain in told.plain:
            words = f"{number}号{plain}"
            found = message.reader.closely(words, message.sender, message.at).readings[0]
            if plain == DONE:
                yield (
                    words,
                    reading(Intent.SUBMIT_ITEM, item=found.slots.get("item"), note=its_own_words(told.words)),
                )
            elif found.intent in _STEPS:
                yield words, _with_what_follows(message, words, found, told)


def _with_what_follows(message: Message, words: str, step: Reading, told: OfSome) -> Reading:
    """The reason, or the measures, that are said behind it."""
    if not told.more:
        return step
    whole = message.reader.closely(f"{words}，{told.more}", message.sender, message.at).readings
    is_the_same = len(whole) == 1 and _what(whole[0]) == _what(step)
    return Reading(step.intent, {**whole[0].slots, **step.slots}) if is_the_same else step


def _what(one: Reading) -> tuple[Intent, str, str | None]:
    return one.intent, number_on(one), one.slots.get("name")
