"""Reports and plans of meetings (log_meeting, plan_meeting) [talk 2, 3, 10, 11]."""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.people import Branch, Office
from bot.language.intents import Asked, Choice, Intent, Reading, Slots
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART
from bot.language.marking.mood import Mood, denies
from bot.language.marking.said import FRIDAY, MOST_CHOICES, Said, reading
from bot.language.phrase import phrase
from bot.language.slots.attendance import WhoCame
from bot.language.slots.cannot_be import without_what_cannot_be
from bot.language.slots.held import began, held_on, lasted
from bot.language.slots.one_heading import under_one_heading
from bot.language.slots.several import Gathering, sessions
from bot.language.slots.shares import with_shares
from bot.language.slots.stages import without_ratings
from bot.language.slots.tallying import tallied
from bot.language.slots.there_after_all import as_it_turned_out
from bot.language.slots.topics import Topic, place, take_topic

CHINESE_DIGITS = "零一二三四五六七八九十"
_USUAL = (
    Event.COMMITTEE_MEETING, Event.GROUP_MEETING, Event.BRANCH_ASSEMBLY, Event.PARTY_LECTURE, Event.THEME_DAY,
    Event.FRIDAY_STUDY,
)  # fmt: skip
"""What is offered when a report does not say which meeting it was."""
_HELD = phrase(
    "(?:开|召开|搞|上|办|举行|举办|组织|进行|学|讲|做|完成|传达|研究)(?:了(?!吧)|过|完)|[开搞上办学](?:的|好了)"
    "|刚(?:刚)?(?:开|结束|上|搞)|结束了?|(?:已经?)(?:开|召开|搞|上|办|举行|完成)|补登|补录|补报|补记|登一下|登记"
    f"|记一下|报一下|{EVENT}(?:了|的记录|记录)|散会|完了|第{NUMBER}次{EVENT}"
)
_PLANS = phrase(
    "准备|筹备|打算|计划|别迟到|不要迟到|准时|按时到|务必|(?:开|搞|办|上)了吧|拟|定于|定在|安排在"
    "|要(?:开|搞|上|组织)|将|召集|通知|请(?:大家|各位|全体|老同志|准时|参加)|都来|参加一下|定了|召开(?!了)"
    "|(?:开|搞|上|办|组织|举行|集合)(?!了|过|完|的|好|始|头|门|庭|心|展了|工|级)|下次|集合"
)
_ADDED_LATER = phrase(f"补一?下(?:{DAY}|{PART}|的)*{EVENT}")
_ONLY_A_NAME = phrase(f"^(?:我们|今天|{DAY}|{PART}|支部|的|了|开|是| |，|。)*{EVENT}(?:的)?[。 ]*$")


def read_report(said: Said, *, surely: bool = False) -> list[Reading]:
    """One reading for each meeting that was reported with its attendance, or that can only be a report.

    Args:
        surely: it is known to be a report, and only what it says is wanted.
    """
    said = with_shares(said)
    if in_a_row := under_one_heading(said):
        return _told_once([one for each in in_a_row if (one := _report(each, said, surely)) is not None])
    topic, without_topic = take_topic(said)
    found = sessions(without_topic)
    if len(found) == 1:
        one = _report(
            Gathering(found[0].event or _unnamed(said, without_topic), found[0].group, said), said, surely
        )
        return [] if one is None else [one]
    merged = len({session.said.text for session in found}) == 1
    readings = [_report(session, said, surely) for session in found]
    return [_of_its_own(one, found, topic) if merged else one for one in readings if one is not None]


def _told_once(readings: Sequence[Reading]) -> list[Reading]:
    """A title, a lecturer or a length that was said of several is the lecture's, else the first one's."""
    lectures = (one for one in readings if one.slots.get("event") == Event.PARTY_LECTURE)
    its_own = next(lectures, None) or next(iter(readings), None)
    taken = [(name, its_own.slots.get(name)) for name in ("topic", "lecturer", "minutes")] if its_own else []
    return [
        one
        if one is its_own
        else Reading(one.intent, dict(each for each in one.slots.items() if each not in taken))
        for one in readings
    ]


def _unnamed(said: Said, without_topic: Said) -> EventSaid | None:
    """二组其实开了，学习党章: what a group holds is its meeting, whatever was studied there."""
    held = said.group() is not None and (re.search("开[了过的会]", without_topic.text) or _is_chaired(said))
    return EventSaid(Event.GROUP_MEETING) if held else said.event()


def _is_chaired(said: Said) -> bool:
    """On a Friday it may have been the study."""
    day = said.glance(Tense.PAST) if said.event() is None and "主持" in said.words else None
    return day is not None and day.isoweekday() != FRIDAY


def _of_its_own(one: Reading, found: Sequence[Gathering], topic: Topic | None) -> Reading:
    """Of merged sessions the lecture has the lecturer and the title, the others do not [talk 11]."""
    events = [session.event.event for session in found if session.event is not None]
    lecture = Event.PARTY_LECTURE if Event.PARTY_LECTURE in events else None
    slots = {
        name: value
        for name, value in one.slots.items()
        if name != "lecturer" or lecture is None or one.slots.get("event") == lecture
    }
    if topic is not None and one.slots.get("event") == (lecture or events[0]):
        slots["topic"] = topic.text
    return Reading(one.intent, slots)


def _report(session: Gathering, whole: Said, surely: bool) -> Reading | None:
    topic, said = take_topic(session.said)
    event = session.event
    code = event.event.value if event is not None and event.event is not None else None
    come = tallied(as_it_turned_out(said.part(without_ratings(said.text)) if "优秀" in said.text else said))
    come = without_what_cannot_be(said, come)
    if come.slots.get("present") == "all" and said.has(_NEARLY_ALL):
        come = replace(come, slots={name: one for name, one in come.slots.items() if name != "present"})
    if _too_many_votes(come.slots):
        said.ask("票数比实到的人还多，请核对。")
    if not come.is_said:
        held = code is not None and (_is_report(said, event.event if event else None) or _counts(said, come))
        if not (surely or held):
            return None
    elif come.problem is not None:
        said.ask(come.problem.text, [Choice(label) for label in come.problem.cures])
    if code is None and whole.outside():
        return None  # 中心组学习, 团日: none of the bot's meetings [talk 10]
    day = held_on(said, event)
    said.check_not_future(day)
    said.check_session(event, day)
    time = began(said)
    meeting = reading(
        Intent.LOG_MEETING,
        event=code,
        date=day,
        time=time.at if time else None,
        place=place(said),
        topic=topic.text if topic else None,
        group=None if _counts_by_groups(said, code) else session.group or _own_group(said, event),
        branch=_whose(said),
        minutes=lasted(said),
        party_work=True if topic and topic.party_work else None,
        **come.slots,
    )
    lacking = None if come.unknown else what_lacks(meeting, said.branch)
    if lacking is not None:
        said.questions.append(lacking)
    return meeting


_NEARLY_ALL = phrase(
    "^(?!.*(?<![多本上乎分数人])全[到员])(?s:.*)(?:差不多|基本上?|几乎|大部分|大多数?)人?(?:全?都|全)(?:[到来]齐?|在|参加)了?(?:[，。； ]|$)"
    "|(?:(?:没有?|未|不是)(?:[到来]齐|全[部员]?(?:到[会齐]?|参加))|(?:差不多|基本上?)[到来]齐)(?!.*(?:[到来]齐|[全都]到))"
)
"""Then who came is asked."""
_WITH_ANOTHER = phrase(f"(?<!{BRANCH})(?:[和跟与同]{BRANCH}(?=联合|一起|一块|共同|合[办搞开])|联合{BRANCH})")


def _whose(said: Said) -> str | None:
    """和五支部联合开展: the speaker's own, and not the partner's."""
    return said.part(_WITH_ANOTHER.sub("", said.text)).branch_name(default=False)


_A_GROUP = phrase(f"(?<![人成])({NUMBER})党?小?组：?(?:的人)?(?:[全都到]|就?差|负责|{NAME})")


def _counts_by_groups(said: Said, event: str | None) -> bool:
    """今天党课，一组全到，二组差一个: it was the whole branch's."""
    groups = {said.marks.value(one) for one in _A_GROUP.findall(said.text)}
    return len(groups) > 1 and event not in (None, Event.GROUP_MEETING)


def _too_many_votes(slots: Slots) -> bool:
    present = slots.get("due") if slots.get("present") == "all" else slots.get("present")
    return isinstance(present, int) and sum(slots.get(part, 0) for part in ("yes", "no", "abstain")) > present


def _own_group(said: Said, event: EventSaid | None) -> int | None:
    """A group's leader reports the meeting of his own group [talk 23]."""
    of_group = event is not None and event.event is Event.GROUP_MEETING
    leads = Office.GROUP_LEADER in said.speaker.offices and said.branch_name(default=False) is None
    return said.speaker.group if of_group and leads else None


def _is_report(said: Said, event: Event | None) -> bool:
    """Without attendance: a meeting that has been held, or is only named (今天支委会)."""
    if event is None or denies(said.text):
        return False
    day = said.glance(Tense.PAST)
    if day is not None and day > said.today:
        return False
    return (
        said.has(_HELD)
        or said.has(_ONLY_A_NAME)
        or (event is not Event.FRIDAY_STUDY and said.has(_ADDED_LATER))
        or (day is not None and day < said.today and said.has(_PLANS) and not _may_be_coming(said))
    )


def _counts(said: Said, come: WhoCame) -> bool:
    """今天党课应到11: half of the count of a meeting that is not still to come."""
    day = said.glance(Tense.FUTURE)
    coming = day is not None and day > said.today
    return "due" in come.slots and not coming and not said.has(_PLANS)


def _may_be_coming(said: Said) -> bool:
    """30号搞主题党日, said before the 30th: without 了 it is a plan."""
    day = said.glance(Tense.FUTURE)
    return day is not None and day > said.today and (day - said.today).days <= 62


def what_lacks(meeting: Reading, branch: Branch | None) -> Asked | None:
    """What a reported meeting still needs: who came, which meeting, of which group where there are several [talk 9, 10]."""
    slots = meeting.slots
    if not {"present", "leave", "absent"} & set(slots):
        return Asked(_how_many_came() if "due" in slots else _who_came())
    if "event" not in slots:
        return _asks_which()
    groups = branch.groups if branch is not None and "branch" not in slots else 0
    if slots["event"] == Event.GROUP_MEETING and "group" not in slots and groups > 1:
        numbers = range(1, min(groups, MOST_CHOICES) + 1)
        return Asked(
            _which_group(),
            tuple(Choice(f"第{CHINESE_DIGITS[number]}党小组", {"group": number}) for number in numbers),
        )
    return None


_WHAT_IS_STUDIED = phrase(
    "[， ](学习?(?!习)[^，。； ]{2,20}(?:精神|讲话|条例|准则|章|史|规定|思想|报告|法典?))(?=[，。； ]|$)"
)
"""三点在会议室，学习四中全会精神: the one word names the meeting and begins its topic."""


def plan(said: Said) -> Reading:
    """Which meeting, when, where and about what; the day and the meeting are asked for."""
    topic, rest = take_topic(said)
    if rest.event() is None:
        rest = said
    event = rest.event()
    studied = _WHAT_IS_STUDIED.search(said.words) if topic is None else None
    dated = rest if rest.first(DAY) is not None else said  # 安排在29号上午 is no topic
    day = dated.session_day(event, Tense.FUTURE)
    time = rest.time() or said.time()
    if day is None and said.first(DAY) is None and (time is not None or _part_of_today(rest)):
        day = said.today
    if event is None:
        said.questions.append(_asks_which())
    elif day is None:
        said.ask(_when())
    return reading(
        Intent.PLAN_MEETING,
        event=rest.event_code(),
        date=day,
        time=time.at if time else None,
        place=place(rest),
        topic=topic.text if topic else studied and studied[1],
        group=rest.group(),
        branch=_whose(rest),
    )


def _part_of_today(said: Said) -> bool:
    return said.first(PART) is not None


_TURNOUT_ALONE = phrase(
    f"(?>(?:{NAME}|{NUMBER}|{DAY}|{PART}|[，。、 ]|今天|大家|同志们?|人员?|咱们?|我们|组里?|支部|[应实]到|全部?体?员?|都|已经?|也|就|只|还|[差缺少]"
    f"|到了?|来了?|齐了?|一?个|一?位|名|没有?|请假|请了假|出车|{away.REASON}|缺席|迟到|除了?|以外|之外|其[他余它]的?|剩下的?|了|的|啦|哈|开始吧?)+)"
)


def turnout_alone(said: Said) -> bool:
    """都到了，就差李婧: who came and who did not, and not a word of anything else."""
    return said.mood is Mood.STATEMENT and _TURNOUT_ALONE.fullmatch(said.text) is not None


def _asks_which() -> Asked:
    usual = tuple(Choice(EVENT_NAMES[one], {"event": one.value}) for one in _USUAL)
    return Asked(_which_meeting(), usual, lacks="event")


def _how_many_came() -> str:
    return "请问实到几人，谁请假、谁缺席？"


def _who_came() -> str:
    return "请补充出席情况：应到几人、实到几人，谁请假、谁缺席？"


def _which_meeting() -> str:
    return "请问是哪个会或哪项学习？"


def _which_group() -> str:
    return "请问是第几党小组？"


def _when() -> str:
    return "请问定在哪一天？"
