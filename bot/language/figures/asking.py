"""The three ways to ask for figures, in the order in which they are tried: a sheet, a bare question, one within talk."""

from collections.abc import Callable

from bot.domain.people import Person
from bot.language.figures import in_talk, question, sheet
from bot.language.figures.words import UNKNOWN
from bot.language.intents import Reading, Understanding
from bot.language.marking.said import Said

LONGEST = 100


def may_ask(speaker: Person, text: str) -> bool:
    """A member's figures are his own."""
    return bool(speaker.offices or speaker.roles) and len(text) <= LONGEST


def asked(said: Said, usual: Understanding) -> Reading | None:
    """By itself. A bare question with a few strange words gives way to a sure one within talk."""
    if as_a_sheet := sheet.by_itself(said):
        return as_a_sheet
    bare = question.asked(said, usual)
    if (bare is not None and UNKNOWN not in bare.slots) or sheet.wants_a_file(said):
        return bare
    return in_talk.asked(said, usual) or bare


def may_go_on(said: Said) -> bool:
    return question.may_go_on(said) or sheet.may_go_on(said) or in_talk.may_go_on(said)


def going_on(
    said: Said, alone: Reading, before: Reading, its_words: str, marked: Callable[[str], Said]
) -> Reading | None:
    """From the question `before`. What is a whole one `alone` is not read together with it."""
    earlier = marked(its_words)
    if (as_a_sheet := sheet.going_on(said, before, earlier)) or sheet.wants_a_file(said):
        return as_a_sheet
    if before.slots.get("what") == sheet.SHEET:
        subject = sheet.as_a_question(before.slots)
    else:
        is_of_figures = before.slots.get("what") == question.FIGURES
        subject = before.slots if is_of_figures else question.subject_of(earlier)
    if subject and question.may_go_on(said) and (bare := question.going_on(said, subject)):
        return bare
    is_whole = alone.slots.get("what") == question.FIGURES and not in_talk.puts_it_right(said)
    if is_whole or not in_talk.may_go_on(said):
        return None
    return in_talk.going_on(said, marked(f"{its_words}，{said.words}"))
