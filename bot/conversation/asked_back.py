"""Who has just been asked, and gives what was asked for, answers; whatever his words resemble [decision 96]."""

from dataclasses import replace

from bot import wording
from bot.affairs import leave_requests
from bot.conversation import alarms, its_stages, waiting
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.todays_meeting import by_who_signed_in
from bot.language.cards import what_was_asked
from bot.language.cards.choosing import offered, wanted
from bot.language.context.openers import is_its_topic
from bot.language.context.pointing import only_a_number
from bot.language.exactly.gists import has_gist
from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import Asked, Intent, Reading, Settled, Settles, Sure, Understanding, Waiting
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.said import Said
from bot.store.pendings import Pending
from bot.store.work import Work


def answer(message: Message, alone: Understanding, question: Pending, work: Work) -> Settled | None:
    """None where it is read well enough without. Whatever is written of it is shown first."""
    if (
        question.shown
        or message.tap
        or message.at - question.asked_at > waiting.JUST
        or mood.asks(message.text)
    ):
        return None
    waits = waiting.waits(question)
    said = message.reader.marked(message.text, message.sender, message.at)
    if for_them := what_was_asked.whom_to_tell(said, waits):
        return Settled(Settles.ANSWER, (for_them,))
    for way in (alarms.answer, by_who_signed_in):
        if whole := way(message, said, waits.readings, work):
            return Settled(Settles.ANSWER, whole)
    if waits.fills or waits.name_into or offered(message.text, waits) is not None:
        return None
    if with_its_topic := _of_the_meeting(alone, said, waits):
        return with_its_topic
    if taken_off := what_was_asked.points_taken_off(said, waits):
        return Settled(Settles.ANSWER, (taken_off,))
    words = what_was_asked.respelled(said, waits) or _by_what_it_is_of(message, said, waits, work)
    if not words or words == said.words:
        usual = _settled(message, message.text, waits)
        if usual is not None and not has_gist(alone):
            return None
        is_a_matter = alone.asked is None and alone.sure is Sure.QUITE and not has_gist(alone)
        words = "" if is_a_matter and message.intent is not Intent.OTHER else what_was_asked.core(said, waits)
        words = words or (message.text if usual and _is_all_that_was_asked(usual, waits) else "")
    found = _settled(message, words, waits) if words else None
    return found and replace(found, readings=tuple(map(shown_first, _of_each_branch(said, waits, found))))


def _of_the_meeting(alone: Understanding, said: Said, waits: Waiting) -> Settled | None:
    """What was studied there is told before what was asked for; that is asked once more."""
    (meeting, *others), told = waits.readings, alone.readings[0]
    if not others and (rated := its_stages.before_who_came(said, meeting)):
        return Settled(Settles.ANSWER, (rated,), Asked(waits.question, waits.choices))
    is_a_study = len(alone.readings) == 1 and told.intent is Intent.LOG_STUDY and "topic" in told.slots
    if others or meeting.intent is not Intent.LOG_MEETING or not is_a_study or not is_its_topic(said):
        return None
    if "topic" in meeting.slots:
        return None
    more = Reading(meeting.intent, {**meeting.slots, "topic": said.words})
    return Settled(Settles.ANSWER, (more,), Asked(waits.question, waits.choices))


def _settled(message: Message, words: str, waits: Waiting) -> Settled | None:
    found = message.reader.settle(words, message.sender, message.at, waits)
    return found if found.how is Settles.ANSWER and found.readings != waits.readings else None


def _is_all_that_was_asked(answered: Settled, waits: Waiting) -> bool:
    """全勤, of who was asked who came."""
    new = answered.readings[0].slots.keys() - waits.readings[0].slots.keys()
    return answered.asked is None and new == {"present"}


def _of_each_branch(said: Said, waits: Waiting, found: Settled) -> tuple[Reading, ...]:
    (told, *others), named = found.readings, list(dict.fromkeys(branches_named(said)))
    if others or told.intent is not Intent.ADD_FINDING or "branch" not in wanted(waits.question):
        return found.readings
    return tuple(Reading(told.intent, {**told.slots, "branch": one}) for one in named) or found.readings


def _by_what_it_is_of(message: Message, said: Said, waits: Waiting, work: Work) -> str:
    """九支部那条, 25号那个: the labels of the problem of that branch, or of those who ask leave for that day."""
    labels = [one.label for one in waits.choices]
    if waits.readings[0].intent is Intent.REVOKE and (on := what_was_asked.only_a_near_day(said)):
        its = [one for one in labels if one.startswith(wording.day(on))]
        return its[0] if len(its) == 1 else ""
    if not what_was_asked.only_names_which(said):
        return ""
    if branches := branches_named(said):
        cases = {one: work.cases.get(number) for one in labels if (number := only_a_number(one.split()[0]))}
        theirs = [label for label, case in cases.items() if case and case.item.branch in branches]
        return theirs[0] if len(theirs) == len(branches) == 1 else ""
    day = as_days(said).glance(Tense.FUTURE) if waits.readings[0].slots.get("what") == "leave" else None
    requests = leave_requests.waiting(work, message.sender, message.today) if day else []
    names = [one.person.name for one in requests if one.person.name in labels]
    asking = [
        one.person.name for one in requests if one.leave.start == day and names.count(one.person.name) == 1
    ]
    return "和".join(asking) if len(asking) == 1 or said.says(Cue.ALL_OF_THEM) else ""
