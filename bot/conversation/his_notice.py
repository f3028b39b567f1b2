"""What somebody says after his notice has gone out is of that notice, and for those who got it [decision 117]."""

from datetime import date, timedelta

from bot.affairs import notices_in_words
from bot.conversation.by_themselves import leads_nowhere
from bot.conversation.just_confirmed import IS_OUT
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.spoken_of import receipt_of_the_last_sent, shown_before_the_notice
from bot.domain import permissions
from bot.domain.activity import Event
from bot.language.context.his_notice import (
    AfterIt,
    after_it,
    as_a_notice_to_all,
    for_one_branch,
    is_of_his_own_words,
    is_to_be_held,
    names_a_notice,
    names_some_people,
)
from bot.language.exactly.addressees import BUT, THE_SAME
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.arrived import NOTICE_ARRIVED
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said, reading
from bot.language.slots import reports
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import to_be_told
from bot.language.text.likeness import share_in
from bot.store.work import Work

SOON = timedelta(days=7)
_OF_A_PLAN = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})


def after_his_notice(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None unless it is the last that he has had sent, and he has just been told of it or calls it a notice."""
    by = message.sender
    found = after_it(said) if (by.offices or by.roles) and is_his_own(message) else None
    if found is None or _is_of_a_meeting(message, alone, said):
        return None
    if found[0] is AfterIt.ONE_WORD_MORE and (names_some_people(said) or not _is_no_matter(alone)):
        return None
    sent = notices_in_words.sent_last(work, by, message.at - notices_in_words.LATELY)
    if sent is None or not is_of_his_own_words(receipt_of_the_last_sent(message, work)):
        return None
    if not (names_a_notice(said) or is_of_his_own_words(shown_before_the_notice(message, work))):
        return None
    (what, words), before = found, sent[0]
    if what is AfterIt.TO_THE_OTHERS and words and not share_in(words, before):
        return None  # they have handed in something else
    if what is AfterIt.TAKEN_BACK:
        return Understanding((reading(Intent.OTHER, kind=IS_OUT),))
    if what is AfterIt.WHETHER_IT_ARRIVED:
        return Understanding((reading(Intent.QUERY_OWN, what=NOTICE_ARRIVED),))
    words = {
        AfterIt.ONCE_MORE: before,
        AfterIt.TO_THE_OTHERS: f"再次提醒：{before}",
        AfterIt.PUT_RIGHT: f"更正：“{before}”，{words}",
        AfterIt.ONE_WORD_MORE: words,
    }[what]
    done = [*(one.name for one in said.known()), *said.values(BRANCH)] * (what is AfterIt.TO_THE_OTHERS)
    return Understanding((reading(Intent.NOTIFY, **{WORDS: words, TO: THE_SAME, BUT: done or None}),))


def _is_no_matter(alone: Understanding) -> bool:
    """What could be put on record is never sent round instead."""
    may_be = (Intent.OTHER, Intent.HELP, Intent.NOTIFY, Intent.MOVE_MEETING)
    is_a_guess = alone.asked is not None and WRITES.isdisjoint(one.intent for one in alone.readings)
    return is_a_guess or all(one.intent in may_be and WORDS not in one.slots for one in alone.readings)


def _is_of_a_meeting(message: Message, alone: Understanding, said: Said) -> bool:
    """A branch's meeting is moved on record, and its notice follows from that."""
    return bool(message.sender.offices) and (
        said.event() is not None or (alone.readings[0].intent in _OF_A_PLAN and not leads_nowhere(alone))
    )


def to_all_branches(message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """The organ committee plans no branch's meetings: what it asks of all goes out in its own words."""
    by = message.sender
    is_read = any(WORDS in one.slots or one.intent is Intent.EXPORT for one in alone.readings)
    may_be = permissions.may_rank(by) and not by.offices and is_his_own(message) and not is_read
    words = as_a_notice_to_all(said) if may_be else ""
    found = message.reader.closely(words, by, message.at) if words else None
    return found if found is not None and WORDS in found.readings[0].slots else None


def of_no_plan_yet(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """通知大家下周三开党员大会: who announces a meeting has planned it."""
    told = alone.readings[0] if len(alone.readings) == 1 and alone.asked is None else Reading(Intent.OTHER)
    is_of_a_day = told.intent is Intent.NOTIFY and told.slots.get("what") == "event" and "date" in told.slots
    if not is_of_a_day or "event" not in told.slots or "names" in told.slots or not is_to_be_held(said):
        return None
    event, on = Event(told.slots["event"]), date.fromisoformat(told.slots["date"])
    coming = work.records.find(
        message.sender.branch, message.today, max(on, message.today) + SOON, event=event
    )
    if not message.sender.offices or event is Event.FRIDAY_STUDY or on < message.today or coming:
        return None
    plan = reports.plan(said.aside())
    return Understanding(tuple(to_be_told([plan], told.slots.get("note", ""))))


def to_its_secretary(message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """通知八支部，我明天九点过去: an inspector sends no notices, but he may have a word with whom he visits."""
    by = message.sender
    words = for_one_branch(said) if by.roles and not permissions.may_rank(by) and is_his_own(message) else ""
    is_only_that = all(one.intent is Intent.NOTIFY for one in alone.readings)
    branch = said.branch_name(default=False) if words and is_only_that else None
    secretary = message.roster.secretary(branch, message.today) if branch and branch != by.branch else None
    if secretary is None:
        return None
    return Understanding((reading(Intent.NOTIFY, **{WORDS: words, TO: PASSED_ON}, names=[secretary.name]),))
