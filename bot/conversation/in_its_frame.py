"""3号我们打算……: behind the number of one of our problems, such a word begins its measures or its progress, whatever they resemble [decision 235]."""

from collections.abc import Callable
from dataclasses import replace

from bot.conversation import waiting
from bot.conversation.for_others import shown_first
from bot.conversation.hearing import Heard, Listener, Sense, is_typed_to_us
from bot.conversation.problem_named import by_words
from bot.conversation.while_asked import is_a_fresh_question
from bot.domain import permissions
from bot.domain.people import Person
from bot.language.context.measures_framed import MAY_BE_FRAMED, as_measures
from bot.language.context.progress import MAY_TELL_IT, as_progress, as_the_answer, worded_anew
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.store.work import Work


def as_its_measures(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Shown first, where the reader has taken it for something else."""
    incoming, by, usual = heard.incoming, heard.speaker, heard.sense.understanding
    if by is None or not by.offices or not MAY_BE_FRAMED.search(heard.text):
        return heard
    is_read_so = usual.asked is None and any(one.intent is Intent.PLAN_ITEM for one in usual.readings)
    if is_read_so or not is_typed_to_us(incoming, usual):
        return heard
    said = listener.reader(heard.roster).marked(heard.text, by, incoming.at)
    return _on_a_card(as_measures(said, usual, *_ours(by, work)), heard)


def as_its_progress(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Of somebody who may tell of the work [decision 243]."""
    incoming, by, usual = heard.incoming, heard.speaker, heard.sense.understanding
    if by is None or not is_typed_to_us(incoming, usual) or heard.sense.plain:
        return heard
    waits = work.pending.get(str(incoming.address))
    is_asked = waits is not None and waits.fills == "note" and is_a_fresh_question(waits, incoming.at)
    if not is_asked and not MAY_TELL_IT.search(incoming.text):
        return heard
    said = listener.reader(heard.roster).marked(incoming.text, by, incoming.at)
    told = as_progress(said, usual, *_ours(by, work), is_free=waits is None)
    if told is None and waits is not None and is_asked:
        told = as_the_answer(said, usual, waiting.waits(waits).readings[0])
    if (
        waits is not None
        and waits.shown
        and (anew := worded_anew(said, told, waiting.waits(waits).readings[0]))
    ):
        return listener.hear(replace(incoming, text=anew), heard.roster)
    case = work.cases.get(told.slots["item"]["number"]) if told else None
    may_tell = case and permissions.may_add_evidence(by, by.branch, case.responsible, incoming.at.date())
    return _on_a_card(told if may_tell else None, heard)


def _ours(by: Person, work: Work) -> tuple[set[str], Callable[[str], str]]:
    """The numbers of what his branch is working on, and how one of them is found by its words."""
    ours = [case for case in work.cases.of_branch(by.branch) if case.being_worked_on]

    def the_one(words: str) -> str:
        meant = by_words(words, ours)
        return meant[0].item.number if len(meant) == 1 else ""

    return {case.item.number for case in ours}, the_one


def _on_a_card(meant: Reading | None, heard: Heard) -> Heard:
    if meant is None:
        return heard
    card = Understanding((shown_first(meant),))
    return heard._replace(
        sense=Sense(Understanding(card.readings, rows=(PartSaid(heard.text, card),))), typed=""
    )
