"""Until it is rated, last year is as much on people's minds as the new one [decision 76].

A question goes on with the year of the answer before it; what is told as last year's is not written into the new one.
"""

from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs.standings import is_still_to_be_rated
from bot.chat import Reply
from bot.conversation.router import Message
from bot.conversation.spoken_of import FRESH
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.measures import yearly_meeting
from bot.language.choice.offering import SAY_YES
from bot.language.context import replies, which_year
from bot.language.intents import (
    SHOWN_FIRST,
    WRITES,
    Asked,
    Intent,
    Reading,
    Settled,
    Settles,
    Slots,
    Understanding,
    Waiting,
)
from bot.language.marking.cues import Cue
from bot.language.marking.marks import PERIOD
from bot.language.marking.said import Said
from bot.store.ratings import LATEST_MONTH
from bot.store.work import Work

_OF_POINTS = frozenset({Intent.QUERY_STANDING, Intent.QUERY_GAP, Intent.QUERY_RANKING, Intent.QUERY_WHAT_IF})
_GO_BY_A_TIME = frozenset(Intent) - WRITES - {Intent.WHOAMI, Intent.QUERY_RULE, Intent.OTHER, Intent.HELP}
_YEARLY = frozenset({"talk", "pledge", "hours", "volunteering", "training", "owed", "lectured"})
_OF_A_WHOLE_YEAR = frozenset(
    {"ledger", "minutes", "hours", "duties", "talks", "dues", "services", "friday_study"}
)
_DEEDS = frozenset({Intent.LOG_MEETING, Intent.LOG_TALK, Intent.LOG_ACTIVITY})
LAST_OF_DECEMBER, LAST_FEW = 31, 12
WHICH_DAY = "请问是去年几月几日？今年做的请说今年的日子，计入今年。"


def is_open(message: Message, work: Work) -> bool:
    today = message.today
    if today.month > LATEST_MONTH:
        return False
    branches = (
        [one.name for one in message.roster.branches] if message.sender.roles else [message.sender.branch]
    )
    return is_still_to_be_rated(work, branches, today.year - 1, today)


def where_it_is_meant(message: Message, found: Understanding, work: Work) -> Understanding:
    """As it was, for nine months of the year."""
    if message.today.month > LATEST_MONTH or not found.readings:
        return found
    said = message.reader.marked(message.text, message.sender, message.at)
    is_of_december = len(found.readings) == 1 and which_year.is_of_its_last_days(said)
    if is_of_december and (then := _of_its_last_days(found, message.today.year - 1)):
        return then
    if [one.intent for one in found.readings] == [Intent.LOG_DUES] and which_year.is_of_a_whole_year(said):
        year = message.today.year - 1
        period = {"from": f"{year}-01-01", "to": f"{year}-12-31"}
        return replace(
            found, readings=(Reading(Intent.LOG_DUES, {**found.readings[0].slots, "period": period}),)
        )
    is_of_no_month = [one.intent for one in found.readings] == [Intent.LOG_DUES] and said.first(
        PERIOD
    ) is None
    if is_of_no_month and _was_spoken_of(message, work, "12月党费没有", "12月党费还没有"):
        return _of_its_last_days(found, message.today.year - 1) or found
    if found.readings[0].intent in _DEEDS:
        return _done_then(message, found, said, work) if len(found.readings) == 1 else found
    if not any(map(_is_of_a_year, found.readings)) or which_year.names_another_time(said):
        return found
    is_named = message.particulars.names_the_year_before(message.today.year)
    # to the organ the stars to come are last year's
    has_just_begun = message.today.month == 1 and all(_is_of_others(message, one) for one in found.readings)
    is_being_rated = bool(message.sender.roles) and (has_just_begun or message.says(Cue.STAR_RATING))
    if not (is_named or ((is_being_rated or _is_at_it(message, work)) and is_open(message, work))):
        return found
    return replace(found, readings=tuple(_of_year(one, message.today.year - 1) for one in found.readings))


def as_he_has_said(message: Message, words: str) -> str:
    """A question that has been put into other words is still of last year."""
    if message.today.month > LATEST_MONTH or not message.particulars.names_the_year_before(
        message.today.year
    ):
        return words
    said = message.reader.marked(words, message.sender, message.at)
    read = message.reader.closely(words, message.sender, message.at)
    is_open = not which_year.names_another_time(said) and not which_year.names_last_year(
        words, message.today.year
    )
    return f"去年{words}" if is_open and all(map(_is_of_a_year, read.readings)) else words


def _of_its_last_days(found: Understanding, year: int) -> Understanding | None:
    (one,) = found.readings
    if one.intent in _DEEDS:
        undated = Reading(one.intent, {name: value for name, value in one.slots.items() if name != "date"})
        return Understanding((undated,), Asked(WHICH_DAY, lacks="date"))
    has_its_season = one.slots.get("event") in (Event.ORG_LIFE_MEETING, Event.MEMBER_APPRAISAL)
    if has_its_season or one.intent not in (Intent.LOG_DUES, Intent.QUERY_MISSING):
        return None
    month = 10 if one.slots.get("event") in (Event.PARTY_LECTURE, Event.BRANCH_ASSEMBLY) else 12
    period = {"from": f"{year}-{month}-01", "to": f"{year}-12-31"}
    return replace(found, readings=(Reading(one.intent, {**one.slots, "period": period}),))


def with_its_year(message: Message, found: Understanding, reply: Reply) -> Reply:
    """1月, asked about in December, may be the one that is to come."""
    periods = [
        one.slots["period"] for one in found.readings if "period" in one.slots and one.intent in _GO_BY_A_TIME
    ]
    if len(periods) != 1 or reply.card is not None or not reply.text:
        return reply
    said = message.reader.marked(message.text, message.sender, message.at)
    which = which_year.long_ago_or_next(said, periods[0]["from"])
    return (
        replace(reply, text=f"{reply.text}\n以上是{which}的。问的是还没到的那个，请带上年份。")
        if which
        else reply
    )


def _is_of_others(message: Message, one: Reading) -> bool:
    """Of all branches' points, or of another's: in January they all have a hundred."""
    of_another = one.slots.get("branch", message.sender.branch) != message.sender.branch
    return one.intent is Intent.QUERY_RANKING or (
        of_another and one.intent in (Intent.QUERY_STANDING, Intent.QUERY_RULE)
    )


def with_a_pointer(message: Message, found: Understanding, reply: Reply, work: Work) -> Reply:
    """In January nobody has hours yet and no branch has lost a point: that may not be what he wanted to know."""
    if message.today.month > 1 or reply.card is not None or len(found.readings) != 1:
        return reply
    (one,) = found.readings
    if one.intent is Intent.QUERY_STANDING or not _is_of_a_year(one) or {"year", "period"} & set(one.slots):
        return reply
    said = message.reader.marked(message.text, message.sender, message.at)
    is_meant = not which_year.names_another_time(said) and is_open(message, work)
    return replace(reply, text=f"{reply.text}\n{pointer(message.today)}") if is_meant else reply


def pointer(today: date) -> str:
    return f"{today.year - 1}年度还没有评定，要看请加上“去年”再问。"


def _is_of_a_year(one: Reading) -> bool:
    about = one.slots.get("what") or one.slots.get("duty")
    if one.intent in (Intent.QUERY_MISSING, Intent.QUERY_OWN):
        return about in _YEARLY or (about == "held" and "period" in one.slots)
    if one.intent is Intent.EXPORT:
        return one.slots.get("document") in _OF_A_WHOLE_YEAR and "period" not in one.slots
    is_a_veto = one.intent is Intent.QUERY_RULE and about == "veto"
    return is_a_veto or (
        one.intent in _OF_POINTS and about in (None, "few_stars", "weak_spots", "worst", "star_counts")
    )


def _of_year(one: Reading, year: int) -> Reading:
    if not _is_of_a_year(one):
        return one
    whole: Slots = {"period": {"from": f"{year}-01-01", "to": f"{year}-12-31"}}
    by_days = one.intent in (Intent.QUERY_MISSING, Intent.QUERY_OWN, Intent.EXPORT)
    return Reading(one.intent, {**one.slots, **(whole if by_days else {"year": year})})


def _was_spoken_of(message: Message, work: Work, *names: str) -> bool:
    """The last answer was of last year, and named one of these, if any are given."""
    answer = work.inbox.last_answer(str(message.address), message.at - FRESH)
    shown = answer[0].text if answer is not None else ""
    return replies.is_of_year(shown, message.today.year - 1) and (
        not names or any(one in shown for one in names)
    )


def _is_at_it(message: Message, work: Work) -> bool:
    """What he has entered for it since, and what was not understood, does not end the subject."""
    year = message.today.year - 1
    for answer, _ in work.inbox.answers(str(message.address), message.at - FRESH, LAST_FEW):
        if replies.is_of_year(answer.text, year):
            return True
        if not (replies.is_no_answer(answer.text) or which_year.is_entered_late(answer.text, message.today)):
            return False
    return False


def _done_then(message: Message, found: Understanding, said: Said, work: Work) -> Understanding:
    (deed,), year = found.readings, message.today.year
    event = Event(deed.slots["event"]) if "event" in deed.slots else None
    may_be = deed.slots.get("date", "") >= f"{year}" and not yearly_meeting.rule_of(
        message.house.standard, event
    )
    is_named = may_be and _is_called(message, deed, which_year.last_years_deed(said))
    is_listed = (
        may_be
        and (
            deed.intent is Intent.LOG_TALK
            or (
                deed.intent is Intent.LOG_ACTIVITY
                and (bool(said.known()) or message.particulars.names("评诺"))
                and not message.particulars.names("新", "今年", "承诺")
            )
        )
        and _was_spoken_of(message, work, *deed.slots.get("names", [one.name for one in said.known()]))
    )
    if event is not None and may_be and event is not Event.FRIDAY_STUDY:
        is_listed = _was_spoken_of(message, work, EVENT_NAMES[event]) and which_year.was_done_long_ago(said)
    if not (is_named or is_listed) or message.tap is not None:
        return found
    if not said.names_a_day() and not which_year.is_of_just_now(said):
        undated = Reading(deed.intent, {name: one for name, one in deed.slots.items() if name != "date"})
        return Understanding((undated,), Asked(WHICH_DAY, lacks="date"))
    if is_named and (then := _in_december(deed, said)):
        return replace(found, readings=(then,))
    on = wording.day(date.fromisoformat(deed.slots["date"]))
    if event is not None and message.house.standard.meetings.month_grace_days:
        return found  # it may count for December
    warned = Asked(f"{on}做的计入{year}年度，补不了{year - 1}年的。要这样登记吗？{SAY_YES}")
    return replace(found, asked=found.asked or warned) if is_named else found


def as_answered(said: Said, waits: Waiting, settled: Settled) -> Settled:
    """8号, to the question for last year's day."""
    is_to_it = waits.question == WHICH_DAY and settled.how is Settles.ANSWER and len(settled.readings) == 1
    then = _in_december(settled.readings[0], said) if is_to_it else None
    return replace(settled, readings=(then,)) if then is not None else settled


def _in_december(deed: Reading, said: Said) -> Reading | None:
    day = None if which_year.is_done_late(said) else which_year.bare_day(said)
    if day is None or day > LAST_OF_DECEMBER:
        return None
    return Reading(
        deed.intent, {**deed.slots, "date": f"{said.today.year - 1}-12-{day:02}", SHOWN_FIRST: True}
    )


def _is_called(message: Message, deed: Reading, words: str) -> bool:
    """去年志愿服务, said of a meeting, is what it was about."""
    if not words:
        return False
    event = message.reader.marked(words, message.sender, message.at).event_code()
    if event is not None:
        return deed.slots.get("event") == event
    return deed.intent is (Intent.LOG_TALK if Cue.TALK.is_in(words) else Intent.LOG_ACTIVITY)
