"""3号我们打算……: behind the number of one of our problems, such a word begins its measures, whatever they resemble [decision 235]."""

from bot.conversation.for_others import shown_first
from bot.conversation.hearing import Heard, Listener, Sense, is_typed_to_us
from bot.conversation.problem_named import by_words
from bot.language.context.measures_framed import MAY_BE_FRAMED, as_measures
from bot.language.intents import Intent, PartSaid, Understanding
from bot.store.work import Work


def as_its_measures(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Shown first, where the reader has taken it for something else."""
    incoming, by, usual = heard.incoming, heard.speaker, heard.sense.understanding
    if by is None or not by.offices or not MAY_BE_FRAMED.search(heard.text):
        return heard
    is_read_so = usual.asked is None and any(one.intent is Intent.PLAN_ITEM for one in usual.readings)
    if is_read_so or not is_typed_to_us(incoming, usual):
        return heard
    ours = [case for case in work.cases.of_branch(by.branch) if case.being_worked_on]

    def the_one(words: str) -> str:
        meant = by_words(words, ours)
        return meant[0].item.number if len(meant) == 1 else ""

    said = listener.reader(heard.roster).marked(heard.text, by, incoming.at)
    plan = as_measures(said, usual, {case.item.number for case in ours}, the_one)
    if plan is None:
        return heard
    card = Understanding((shown_first(plan),))
    return heard._replace(
        sense=Sense(Understanding(card.readings, rows=(PartSaid(heard.text, card),))), typed=""
    )
