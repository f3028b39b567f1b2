"""What the points of a meeting depend on is seen to when it is logged, and not found wanting at the quarter's end [decision 73]."""

from collections.abc import Iterator, Sequence
from datetime import date

from bot import wording
from bot.affairs.meetings import expected
from bot.conversation import its_stages
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting, named_by_its_day
from bot.conversation.router import Message
from bot.conversation.slots import event_of
from bot.domain.activity import Activity, Event
from bot.domain.measures import yearly_meeting
from bot.domain.measures.meeting_count import MeetingCount
from bot.language.context import scored_words, which_year
from bot.language.context.particulars import Particulars
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import FARTHEST_AHEAD, NEARLY_A_YEAR
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.slots.headcount import head_count
from bot.store.work import Work

PARTY_WORK, SELF_SCORE = "party_work", "self_score"


def is_party_work(message: Message) -> bool:
    """Of several meetings in one message, only by its own topic."""
    slots = message.slots
    if slots.get(PARTY_WORK) is False or scored_words.denies_party_work(message.said):
        return False
    topics = (slots.get("topic", ""), *slots.get("more_topics", ()))
    return bool(slots.get(PARTY_WORK)) or scored_words.is_of_party_work(message.said * message.alone, *topics)


def with_what_is_known(message: Message, known: Activity | None) -> Slots:
    """What was announced or logged of it stays, and what the report tells is added."""
    slots = message.slots
    if known is None:
        return {**slots, **its_stages.told(message, ())}
    stays = known.party_work and slots.get("topic", "") in ("", known.topic)
    kept = {
        its_stages.STEPS: list(known.steps),
        its_stages.EXCELLENT: known.excellent,
        PARTY_WORK: stays or None,
    }
    told = its_stages.told(message, known.steps)
    return {**{name: one for name, one in kept.items() if one not in (None, [])}, **slots, **told}


def onto_card(said: Said, waits: Sequence[Reading]) -> tuple[Reading, ...]:
    """专题研究了党建工作, to the one meeting that waits; 自评95分, to an application."""
    slots = waits[0].slots
    if [one.intent for one in waits] == [Intent.APPLY_STAR] and (own := Particulars(said.words).self_score):
        return (Reading(Intent.APPLY_STAR, {**slots, SELF_SCORE: str(own)}),) if said.event() is None else ()
    if [one.intent for one in waits] != [Intent.LOG_MEETING]:
        return ()
    if scored_words.denies_party_work(said.words) and not said.asks and said.first(NAME) is None:
        return (Reading(Intent.LOG_MEETING, {**slots, PARTY_WORK: False}),)
    if not scored_words.only_adds_party_work(said.words):
        return ()
    return (
        Reading(Intent.LOG_MEETING, {**slots, "topic": slots.get("topic") or "党建工作", PARTY_WORK: True}),
    )


def no_party_work(message: Message, said: Said, work: Work) -> Understanding | None:
    """昨天的支委会不是专题研究党建"""
    if not message.sender.offices or said.asks or not scored_words.denies_party_work(said.words):
        return None
    record = named_by_its_day(message, said, work) if said.names_a_day() else last_meeting(message, work)
    is_so = record is not None and record.party_work and said.event_code() in (None, record.event)
    return (
        Understanding((Reading(Intent.AMEND, {PARTY_WORK: False, "record": record.id}),))
        if record and is_so
        else None
    )


def its_length(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """不对，学了3个小时, by who has logged the meeting: that is everybody's hours, and no study of his own."""
    told, *others = alone.readings or (Reading(Intent.OTHER),)
    if (
        others
        or told.intent is not Intent.LOG_STUDY
        or "minutes" not in told.slots
        or not message.sender.offices
    ):
        return None
    if said.says(Cue.SPEAKER) or said.says(Cue.STUDIED_ALONE) or said.says(Cue.AT_HOME):
        return None
    is_of_the_last = said.says(Cue.PUTS_RIGHT) or said.event() is not None
    last = last_meeting(message, work, JUST) if is_of_the_last and not said.names_a_day() else None
    record = named_by_its_day(message, said, work) or last
    if record is None or record.recorded_by != message.sender.account:
        return None
    if (named := said.event()) and named.on_friday and named.event is not record.event:
        return None
    return Understanding((Reading(Intent.AMEND, {"minutes": told.slots["minutes"], "record": record.id}),))


# ---------------------------------------------------------------------- the sentences


def counts_as(message: Message, meeting: Activity) -> str:
    """On its card: 党建工作 as a topic does not show that it earns a point."""
    measures = (one.measure for one in message.house.standard.indicators)
    counts = any(
        isinstance(one, MeetingCount)
        and one.topic_tag == PARTY_WORK
        and meeting.event in ((not message.branch.has_committee and one.substitute_events) or one.events)
        for one in measures
    )
    return "记为专题研究党建工作。" * (counts and meeting.party_work)


def have_enough_come(message: Message, work: Work) -> str:
    """支委会只来了3个人，算数吗; empty where too few have, or it is not said how many."""
    said = message.reader.marked(message.text, message.sender, message.at)
    counts, event = head_count(said.text, said.marks), event_of(message)
    present, least = counts.get("present"), message.house.standard.meetings.min_attendance
    is_of_his_own = not message.sender.roles and said.branch_name(default=False) in (
        None,
        message.sender.branch,
    )
    if event is None or not is_of_his_own or not isinstance(present, int) or message.says(Cue.OF_A_VOTE):
        return ""
    group = message.slots.get("group", message.sender.group) if event is Event.GROUP_MEETING else None
    due = counts.get("due") or len(
        expected(work, Activity(message.sender.branch, event, message.today, group))
    )
    if not isinstance(due, int) or not due * least <= present <= due:
        return ""
    return (
        f"应到{due}人、实到{present}人，达到了{least}，可以计次；要表决、选举的另有人数要求。\n"
        "这句话没有登记。要登记，请说哪天、什么会、谁没到。"
    )


def warnings(message: Message, meeting: Activity) -> Iterator[str]:
    """On its card, and again once it is logged."""
    least = message.house.standard.meetings.min_attendance
    if meeting.due and meeting.present is not None and meeting.present < meeting.due * least:
        yield f"实到不足应到的{least.numerator}/{least.denominator}，按标准这一次不计次，需要再组织一次。"
    yield its_stages.too_many(message, meeting)
    yield its_stages.what_lacks(message, meeting)


def which_time(message: Message, meeting: Activity) -> Iterator[str]:
    """On its card, where it does not count for the time that he may think."""
    on, standard = meeting.held_on, message.house.standard
    if (message.today - on).days > NEARLY_A_YEAR and on.year != message.today.year:
        yield f"这是{on.year}年的{wording.day(on)}，请核对年份。"
    meant = which_year.meant_for(message.reader.marked(message.said, message.sender, message.at))
    if meant is not None and message.alone and not yearly_meeting.rule_of(standard, meeting.event):
        last = date.fromisoformat(meant[1])
        late, is_quarterly = (on - last).days, meeting.event in (Event.PARTY_LECTURE, Event.BRANCH_ASSEMBLY)
        if (
            not (is_quarterly and last.month % 3)
            and standard.meetings.month_grace_days < late < FARTHEST_AHEAD
        ):
            yield f"按开会的日子计次，{wording.day(on)}开的不算{meant[0]}的。"


def beside_it(message: Message, meeting: Activity) -> Iterator[str]:
    """What was done at it and is kept in a register of its own."""
    on = wording.day(meeting.held_on)
    if meeting.event is Event.BRANCH_ASSEMBLY and scored_words.was_an_election(meeting.topic):
        yield f"换届要另外登记才计分，选完了的请说“{on}换届选举完成”。"
    if meeting.event is Event.THEME_DAY:
        for name in scored_words.services_in(f"{message.said}，{meeting.topic}"):
            yield f"{name}要另外登记才计分，还没登记的请说“{on}全体党员参加了{name}”。"
