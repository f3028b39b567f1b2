"""What this person asked last in this chat, and what goes on with it: 那上个月的呢, 三支部呢, 为什么.

It is remembered for a short while, and only questions are: what goes on with one never writes.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from bot.chat import Address
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.people import Person
from bot.language.context.following import (
    More,
    asked_again,
    leans,
    meant_instead,
    names_only,
    thing,
    wanted_more,
)
from bot.language.context.pointing import and_that_one, may_be_problems, only_points
from bot.language.context.replies import problems_in
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.text import next_question
from bot.language.text.normalise import clean
from bot.language.understand import Reader
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

FRESH = timedelta(minutes=15)
"""So long a person still has his question, and its answer, before him."""
LAST_FEW = 6
LONGEST = 100
"""A question within a long message is not the whole of it."""

QUESTIONS = frozenset(
    intent for intent in Intent if intent.value.startswith("query_") or intent is Intent.EXPORT
)
_OF_POINTS = frozenset({Intent.QUERY_STANDING, Intent.QUERY_GAP, Intent.QUERY_WHAT_IF})
_HIS_OWN = {
    "hours": "hours",
    "make_up": "make_up",
    "leave": "leave",
    "attendance": "attendance",
    "volunteering": "own_service",
}
"""What is asked of a branch's people, and the same of oneself."""
_SAYS = {More.WHY: "为什么扣分", More.DETAIL: "扣分明细", More.REST: "扣分明细", More.PICTURE: "发张图"}
"""What is wanted beside the points, in the words that their answer goes by."""


def remember(address: Address, text: str, understanding: Understanding, at: datetime, work: Work) -> None:
    """Keep what was asked; anything else that is said leaves it as it is."""
    if understanding.asked is not None or not understanding.readings or len(text) > LONGEST:
        return
    reading = understanding.readings[-1]
    if is_one(reading) and not asks_only_details(reading) and not Cue.ONLY_WHETHER_HELD.is_in(text):
        work.pending.put(
            Pending(
                address=_place(address),
                shown="",
                question=text,
                readings=[{"intent": reading.intent.value, "slots": dict(reading.slots)}],
                token="",
                asked_at=at,
                expires_at=at + FRESH,
            )
        )


def is_one(reading: Reading) -> bool:
    """Also who the secretary of a branch is."""
    of_people = reading.intent is Intent.WHOAMI or reading.slots.get("kind") == "human"
    return reading.intent in QUESTIONS or (
        of_people and not {"branch", "name", "what"}.isdisjoint(reading.slots)
    )


def asks_only_details(asked: Reading) -> bool:
    """几点？在哪？, 有材料吗 is of the question before it, and does not take its place."""
    return asked == Reading(Intent.QUERY_MATERIAL) or (
        asked.intent is Intent.QUERY_CALENDAR and "details" in asked.slots and set(asked.slots) <= {"details"}
    )


def may_go_on(text: str, speaker: Person, at: datetime, reader: Reader) -> bool:
    """Whether a message has no sense without the question before it, or may have another one with it."""
    text = clean(text)
    if (
        only_points(text)
        or Cue.AND_HE_HIMSELF.is_in(text)
        or wanted_more(text) is not None
        or meant_instead(text)
    ):
        return True
    return leans(text) and names_only(_marked(text, speaker, at, reader))


def _marked(text: str, speaker: Person, at: datetime, reader: Reader) -> Said:
    """那六支部 is no ordinal of that name."""
    return reader.marked(text.removeprefix("那"), speaker, at)


def continued(message: Message, waits: Pending | None, work: Work, reader: Reader) -> Message | None:
    """A message that may go on, as the whole question that it goes on with; None where it stands for itself.

    Args:
        waits: what waits for an answer; if it was shown after the question, the words are about that.
    """
    text = clean(message.text)
    last = kept(message, work)
    if waits is not None and (last is None or waits.asked_at > last.asked_at):
        return None
    before = asked_last(message, work)
    if only_points(text) and (before is None or before.intent is Intent.QUERY_ITEMS):
        return replace(message, text=text, intent=Intent.QUERY_ITEMS, slots={})
    if before is not None and before.intent is Intent.QUERY_ITEMS and len(may_be_problems(text)) > 1:
        return None
    number = and_that_one(text)
    if number is not None and problems_in(shown_last(message, work)) and work.cases.get(number) is not None:
        return replace(message, text=text, intent=Intent.QUERY_ITEMS, slots={"item": int(number)})
    if before is not None and Cue.AND_HE_HIMSELF.is_in(text) and before.slots.get("duty") in _HIS_OWN:
        return replace(message, intent=Intent.QUERY_OWN, slots={"what": _HIS_OWN[before.slots["duty"]]})
    if instead := meant_instead(text):
        if last is None or before is None or work.own.last(message.sender.account, last.asked_at) is not None:
            return None  # it may be of what he recorded since
        if before.intent in _OF_POINTS and Cue.HIMSELF_ALONE.is_in(instead):
            return replace(message, intent=Intent.QUERY_OWN, slots={"what": "own_points"})
        said = _marked(instead, message.sender, message.at, reader)
        as_it_was = replace(message, text=last.question, intent=before.intent, slots=before.slots)
        of_all = (
            (thing(said) == ALL or Cue.WHOLE_COURT.is_in(instead))
            and message.sender.roles
            and before.intent is Intent.QUERY_MISSING
        )
        to_all = replace(as_it_was, slots={**before.slots, "branch": ALL}) if of_all else None
        return _asked_again(message, said, last.question, before, reader) or to_all
    more = wanted_more(text)
    if more is not None:
        return None if last is None or before is None else _more(message, last.question, before, more)
    said = _marked(text, message.sender, message.at, reader)
    if last is not None and before is not None:
        found = _asked_again(message, said, last.question, before, reader)
        if found is not None:
            return found
    return replace(message, intent=Intent.OTHER, slots={"kind": "more what"})


_OF_A_ROLL = frozenset({"branch", "date"})


def _is_one_person(said: Said) -> bool:
    """高翔呢"""
    return names_only(said) and len(said.known()) == 1 and not said.names_a_day() and said.event() is None


def _asked_again(message: Message, said: Said, last: str, before: Reading, reader: Reader) -> Message | None:
    named = thing(said)
    if before.intent is Intent.QUERY_RANKING and named is not None:  # of all branches, then of one
        year = f"{before.slots['year']}年" if "year" in before.slots else ""
        slots = {**before.slots, "branch": named}
        return replace(message, text=f"{year}{named}几分", intent=Intent.QUERY_STANDING, slots=slots)
    if before.slots.get("kind") == "human" and named is not None and not said.known():  # their secretary
        return replace(message, intent=before.intent, slots={**before.slots, "branch": named})
    if before.intent is Intent.QUERY_MISSING and before.slots.keys() <= _OF_A_ROLL and _is_one_person(said):
        slots = {name: one for name, one in before.slots.items() if name != "branch"}
        return replace(message, text=f"{named}签到了吗", intent=before.intent, slots={**slots, "name": named})
    question = asked_again(said, reader.marked(last, message.sender, message.at))
    if question is None:
        return None
    meant = reader.closely(question, message.sender, message.at)
    now = meant.readings[0]
    if meant.asked is not None or not is_one(now):
        return None
    if (
        named not in (*now.slots.values(), *now.slots.get("names", ()))
        if named is not None
        else now == before
    ):
        return None  # what was named makes no difference to it: the same answer would be a wrong one
    return replace(message, text=question, intent=now.intent, slots=now.slots)


def same_document(message: Message, understanding: Understanding, work: Work) -> Understanding | None:
    """四季度全部的也要: of the document that was sent last, or of the problems that were listed."""
    readings = understanding.readings
    if [one.intent for one in readings] != [Intent.EXPORT] or "document" in readings[0].slots:
        return None
    last = asked_last(message, work)
    listed = "rectification" if last is not None and last.intent is Intent.QUERY_ITEMS else ""
    document = last.slots.get("document", listed) if last is not None else ""
    return (
        Understanding((Reading(Intent.EXPORT, {**readings[0].slots, "document": document}),))
        if document
        else None
    )


def asked_last(message: Message, work: Work) -> Reading | None:
    """What was asked a moment ago."""
    last = kept(message, work)
    return None if last is None else Reading(Intent(last.readings[0]["intent"]), last.readings[0]["slots"])


def in_full(message: Message, work: Work) -> str:
    """A few words that go on with the question just before them, as a whole one; else empty."""
    last = just_before(message, work) if next_question.may_go_on(message.text) else None
    return next_question.in_full(message.text, last.question) if last is not None else ""


def just_before(message: Message, work: Work) -> Pending | None:
    """The last question, where nothing has been said since its answer. In a group others have spoken."""
    last = None if message.address.chat else kept(message, work)
    answer = work.inbox.last_answer(str(message.address), last.asked_at) if last is not None else None
    return last if answer is not None and answer[0].text == its_answer(message, work) else None


def its_answer(message: Message, work: Work) -> str:
    """What he was told to it, whatever has been said since."""
    last = kept(message, work)
    answers = work.inbox.answers(str(message.address), last.asked_at, LAST_FEW) if last is not None else []
    return answers[-1][0].text if answers else ""


def meeting_asked_about(message: Message, work: Work) -> Slots:
    """Its kind and time, as far as the last question names them; that may have been one about the rules."""
    last = kept(message, work)
    if last is None:
        return {}
    said = message.reader.marked(last.question, message.sender, message.at)
    named = {"event": said.event_code(), "period": said.span(Tense.PAST)}
    return {name: value for name, value in named.items() if value} if named["event"] else {}


def asked_since(message: Message, moment: datetime, work: Work) -> bool:
    last = kept(message, work)
    return last is not None and last.asked_at > moment


def forget(address: Address, work: Work) -> None:
    work.pending.drop(_place(address))


def kept(message: Message, work: Work) -> Pending | None:
    last = work.pending.get(_place(message.address))
    fresh = last is not None and last.expires_at > message.at and last.asked_at.date() == message.today
    return last if fresh else None


def _more(message: Message, question: str, before: Reading, more: More) -> Message:
    """Of points, problems and one's own records there is more to tell; of anything else it is said that there is not."""
    if before.intent is Intent.QUERY_ITEMS and more is More.DETAIL:
        return replace(message, text="这条", intent=Intent.QUERY_ITEMS, slots={})
    if before.intent is Intent.QUERY_TODO and more is More.REST:
        return replace(message, text="全部列出来", intent=before.intent, slots=before.slots)
    if before.intent is Intent.QUERY_OWN and more is More.DETAIL and before.slots.get("what") != "all":
        return replace(message, text=question, intent=Intent.QUERY_OWN, slots={**before.slots, "what": "all"})
    if before.intent not in _OF_POINTS:
        of_leave = " of leave" * (more is More.WHY and before.slots.get("duty") == "leave")
        return replace(message, intent=Intent.OTHER, slots={"kind": f"more {more.value}{of_leave}"})
    whole = before.intent is not Intent.QUERY_STANDING or more is More.PICTURE
    slots = {name: value for name, value in before.slots.items() if not whole or name in ("branch", "year")}
    return replace(message, text=f"{question}，{_SAYS[more]}", intent=Intent.QUERY_STANDING, slots=slots)


def _place(address: Address) -> str:
    """Where it is kept: beside what waits in the same chat."""
    return Beside.LAST_QUESTION.of(address)
