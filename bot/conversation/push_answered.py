"""已经交了; 好的我去; 这个啥意思: words that lead nowhere by themselves answer what the bot has just asked of him [decision 57].

Whatever comes of it that writes or sends is shown first.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

from bot import wording
from bot.affairs import decisions, leave_requests
from bot.affairs.decisions import Matter
from bot.affairs.plans import agenda
from bot.conversation import problem_named
from bot.conversation.by_themselves import leads_nowhere, noted
from bot.conversation.for_others import shown_first
from bot.conversation.in_private import privacy_notice
from bot.conversation.router import Message
from bot.domain.activity import EVENT_NAMES, Event
from bot.language.context import pushes, replies
from bot.language.context.pushes import Demand, Stance
from bot.language.context.referring import is_only_a_day, names_no_time
from bot.language.context.short_questions.whole import is_far_from_leave
from bot.language.context.subject.no_deed import only_wants_to_know
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT
from bot.language.marking.said import Said, reading
from bot.language.slots.fills import OF_ITEMS
from bot.language.slots.nudging import WORDS
from bot.language.weighed.reasons import reason
from bot.store.work import Work

BARE_QUESTION = 20
"""A longer one that names neither leave nor a person is of something else."""
UNANSWERED, LAST_FEW = timedelta(hours=24), 4
A_WORD = 7
"""So few characters have no subject of their own."""
A_MONTH = timedelta(days=31)
_ITS_DEED = {Demand.PLEDGE: Intent.LOG_ACTIVITY, Demand.MAKE_UP: Intent.MAKE_UP, Demand.DUES: Intent.LOG_DUES}
_TOLD_OF_OTHERS = frozenset(
    {Intent.LOG_TALK, Intent.LOG_MEETING, Intent.LOG_ACTIVITY, Intent.LOG_DUES, Intent.EXPORT}
)
_MAY_BE_OF_IT = OF_ITEMS | {*_ITS_DEED.values(), Intent.AMEND, Intent.APPROVE, Intent.LOG_STUDY, Intent.LEAVE}


@dataclass(frozen=True, slots=True)
class Answering:
    message: Message
    said: Said
    pushed: str
    stance: Stance | None
    work: Work

    def read(self, words: str) -> Understanding:
        found = self.message.reader.closely(words, self.message.sender, self.message.at)
        return Understanding(tuple(map(shown_first, found.readings)), found.asked)

    def read_of(self, session: str, *intents: Intent) -> Understanding | None:
        """His words with the session before them, where they then are one of these."""
        found = self.read(f"{session}，{self.said.words}")
        is_a_guess = found.asked is not None and any(one.readings for one in found.asked.choices)
        return found if {one.intent for one in found.readings} <= set(intents) and not is_a_guess else None

    @property
    def marked(self) -> Said:
        return self.message.reader.marked(self.pushed, self.message.sender, self.message.at)


def of_the_push(message: Message, read: Understanding, work: Work) -> Understanding | None:
    """None where nothing was asked of him, or the words stand for themselves."""
    if message.tap is not None or message.address.chat or len(read.readings) != 1 or not message.text:
        return None
    (first,) = read.readings
    if first.intent is Intent.HELP and any(one.title == first.slots.get("topic") for one in message.routes):
        return None  # 咋签到
    if first.slots.get("kind") == "human" and "branch" in first.slots:
        return None  # 十一支部书记是谁
    is_open = leads_nowhere(read) or (first.intent is Intent.QUERY_RULE and message.says(Cue.MUST_HE_COME))
    asks_why = (
        first.intent is Intent.QUERY_MISSING and set(first.slots) <= {"branch"} and message.says(Cue.WHY_AWAY)
    )
    is_open = is_open or asks_why
    pushed = unanswered(message, work) if is_open or first.intent in _MAY_BE_OF_IT else ""
    if (demand := pushes.demand(pushed)) is None:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    if pushes.asks_of_another_matter(said, pushed):
        return None
    it = Answering(message, said, pushed, pushes.stance(said, demand), work)
    if demand is Demand.WORDS and _is_not_of_the_notice(it, first):
        return None
    if (
        demand is Demand.WORDS
        and first.intent in OF_ITEMS & WRITES
        and not pushes.names_a_problem(said.words)
    ):
        return _to_its_sender(it) or _shown(read)
    if demand is Demand.MAKE_UP and first.intent is Intent.LOG_STUDY and not said.says(Cue.STUDIED_ALONE):
        return _made_up_instead(it, first) if said.event() is None and read.asked is None else None
    if demand is Demand.WORDS and _cannot_come_to_it(it, first):
        return _passed_back(it)
    is_of_another_rule = first.intent is Intent.QUERY_RULE and said.indicator() not in (
        None,
        it.marked.indicator(),
    )
    if demand is Demand.VERIFY and (is_of_another_rule or pushes.is_of_something_else(said, it.marked)):
        return None
    if first.intent is Intent.PLAN_MEETING and "time" in first.slots and replies.problems_in(pushed):
        return None  # 29号上午十点开个会 is no promise to put it right
    if demand is Demand.VERDICT and _has_its_own_subject(it, first):
        return None
    return _ANSWERS[demand](it) if is_open or _is_misread(it, demand, read) else None


def _is_not_of_the_notice(it: Answering, read: Reading) -> bool:
    """Somebody's words make nothing an answer to them that is of a meeting, a duty or a study which they do not name."""
    said, notice = it.said, it.marked
    has_studied = read.intent in (Intent.MAKE_UP, Intent.LOG_STUDY) and pushes.tells_of_study(said, notice)
    of_a_meeting = said.event_code() is not None and said.event_code() != notice.event_code()
    of_a_duty = said.indicator() is not None and not pushes.speaks_of(said, notice)
    return has_studied or (it.stance is Stance.HOW and (of_a_meeting or of_a_duty))


def _has_its_own_subject(it: Answering, read: Reading) -> bool:
    """怎么撤回, 叫个活人来, 志愿服务证在哪儿领: a request that waits does not make everything an answer to it."""
    if read.intent is Intent.LEAVE and it.said.says(Cue.ASKS_FOR_HIS_LEAVE) and not it.said.known():
        return True
    if pushes.is_away_himself(it.said) or is_far_from_leave(it.said):
        return True
    if read.slots.get("kind") == "human" and "branch" in read.slots:
        return True  # 七支部书记是谁
    is_of_a_branch = it.said.branch_name(default=False) and not it.said.says(Cue.IS_A_VERDICT)
    if is_of_a_branch and (it.stance is None or (it.stance is Stance.HOW and not it.said.says(Cue.LEAVE))):
        return True
    if "item" in read.slots or (
        (read.intent in _TOLD_OF_OTHERS or read.slots.get("what") == "paid")
        and len(it.said.words) > A_WORD
        and not it.said.says(Cue.IS_A_VERDICT)
    ):
        return True  # 昨天找高翔聊了聊 is not of his leave
    if it.stance is Stance.AGREES or pushes.may_be_of_a_request(it.said):
        return False
    is_read = read.intent not in (Intent.OTHER, Intent.APPROVE, Intent.REFUSE, Intent.LEAVE)
    is_its_own = is_read or it.stance is Stance.HOW or read.slots.get("kind") == "human"
    return is_its_own and len(it.said.words) > A_WORD


def _is_misread(it: Answering, demand: Demand, read: Understanding) -> bool:
    """A promise as the deed, a report as a correction of another meeting, a yes as a question."""
    first = read.readings[0]
    if first.intent is _ITS_DEED.get(demand):
        return it.stance is Stance.WILL
    if demand is Demand.TO_HOLD and first.intent is Intent.AMEND:
        return it.said.event() is None and not it.said.says(Cue.PUTS_RIGHT) and not it.said.names_a_day()
    if demand is Demand.VERIFY and first.intent is Intent.QUERY_ITEMS:
        return it.stance is Stance.AGREES and not it.said.says(Cue.ANY_AT_ALL)
    return (
        demand is Demand.VERDICT
        and first.intent is Intent.APPROVE
        and read.asked is not None
        and it.stance is not None
    )


def unanswered(message: Message, work: Work) -> str:
    """The newest that was said to him unasked, unless he has been told something since; or the one that he quotes."""
    if message.quoted:
        return message.quoted
    answers = work.inbox.answers(str(message.address), message.at - UNANSWERED, LAST_FEW)
    since = next((at for one, at in answers if replies.tells_something(one.text)), message.at - UNANSWERED)
    told = work.promises.told_since(message.address.private, since)
    return next((one.text for one in reversed(told) if one != privacy_notice(message.address)[1]), "")


def _shown(read: Understanding) -> Understanding:
    return Understanding(tuple(map(shown_first, read.readings)), read.asked)


def _one(intent: Intent, **slots: object) -> Understanding:
    return Understanding((shown_first(reading(intent, **slots)),))


# ---------------------------------------------------------------------- by what was asked of him


def _to_a_request(it: Answering) -> Understanding | None:
    waiting = leave_requests.undecided(it.work, it.message.sender, it.message.today)
    asking = [one for one in waiting if one.person.name in it.pushed]
    meant = [one for one in waiting if one.person in it.said.known()] if it.said.known() else asking
    if len(meant) < len(waiting) and not it.said.known() and it.said.says(Cue.ALL_OF_THEM):
        return None
    names = list(dict.fromkeys(one.person.name for one in meant))
    if not meant or it.said.event() is not None:
        return None
    if it.stance is Stance.AGREES and len(it.said.known()) < 2 and not it.said.names_a_day():
        each = (
            reading(Intent.APPROVE, what="leave", name=one.person.name, date=one.leave.start) for one in meant
        )
        return _shown(Understanding(tuple(each)))
    if it.stance is Stance.HOW:
        is_of_it = len(it.said.words) <= BARE_QUESTION or it.said.known() or it.said.says(Cue.LEAVE)
        return _one(Intent.QUERY_MISSING, duty="leave", waiting=names) if is_of_it else None
    if only_wants_to_know(it.said.words):
        return None
    if it.stance is None and not it.said.known() and not it.said.says(Cue.LEAVE):
        return None
    return noted(
        f"知道了。{wording.listed(names)}的请假还没有批，在您的待办里。定下来回复“批准”或“不同意”就行。"
    )


def _to_an_invitation(it: Answering) -> Understanding | None:
    shown, today = it.marked, it.message.today
    on, event = shown.glance(Tense.FUTURE) or today, shown.event_code()
    if on < today or it.said.event_code() not in (None, event):
        return None
    session = f"{wording.day(on)}{EVENT_NAMES[Event(event)] if event else ''}"
    if it.message.sender.offices and (
        moved := it.read_of(session, Intent.MOVE_MEETING, Intent.CANCEL_MEETING)
    ):
        return moved
    if it.said.glance(Tense.FUTURE) not in (None, on):
        return None
    if it.stance is Stance.HOW and it.said.says(Cue.MUST_HE_COME):
        return noted("要参加的，通知只发给应到的同志。来不了可以请假，说“去不了”和原因就行。")
    if it.stance is Stance.HOW:
        return _one(Intent.QUERY_CALENDAR, event=event, period={"from": str(on), "to": str(on)})
    if it.stance is Stance.CANNOT and it.said.known():
        return it.read_of(session, Intent.LEAVE)
    if it.stance is Stance.CANNOT:
        return _one(Intent.LEAVE, date=on, event=event, reason=reason(it.said))
    return noted("好的。不用报名，到了说“签到”就行。") if it.stance is Stance.WILL else None


def _to_a_refusal(it: Answering) -> Understanding | None:
    """真去不了，我妈住院: he asks again, for the same days."""
    if it.stance is Stance.HOW:
        return _one(Intent.QUERY_OWN, what="why_refused")
    span = it.marked.aside().span(Tense.FUTURE)
    if it.stance is not Stance.CANNOT or span is None or it.said.names_a_day():
        return None
    days = {"date": span["from"]} if span["from"] == span["to"] else span
    return _one(Intent.LEAVE, **days, event=it.marked.event_code(), reason=reason(it.said))


def _made_up_instead(it: Answering, studied: Reading) -> Understanding:
    """昨晚学了一小时, of who has just been asked to make up."""
    (made_up, *_) = it.read(pushes.to_say(it.pushed)).readings
    told = {name: value for name, value in studied.slots.items() if name in ("minutes", "topic")}
    return Understanding((Reading(made_up.intent, {**made_up.slots, **told}),))


def _to_what_is_owed(looked_up: Reading) -> Callable[[Answering], Understanding | None]:
    """The message has told him what to say when it is done."""

    def answer(it: Answering) -> Understanding | None:
        says = pushes.to_say(it.pushed)
        if it.stance is Stance.HOW:
            return Understanding((looked_up,))
        if it.stance is Stance.DONE and says:
            return it.read(says)
        return noted(f"好的，现在不登记。办完说“{says}”就行。") if it.stance is Stance.WILL and says else None

    return answer


def _to_a_meeting_owed(it: Answering) -> Understanding | None:
    shown = it.marked
    owed = list(dict.fromkeys(EVENT_NAMES[one.event] for one in shown.values(EVENT) if one.event))
    if it.stance is Stance.HOW:
        return _one(Intent.QUERY_TODO)
    if it.said.event() is not None:
        return None
    if len(owed) == 1 and not pushes.only_sets_a_limit(it.said) and (found := _of_that_meeting(it, owed[0])):
        return found
    example = (owed or ["支委会"])[0]
    if it.stance is Stance.DONE:
        return noted(f"好的，还差登记。请说哪天开的、谁没到，如“上周三开了{example}，都到了”。")
    return (
        noted(f"好的。开完说一声就行，如“今天开了{example}，都到了”。") if it.stance is Stance.WILL else None
    )


def _of_that_meeting(it: Answering, name: str) -> Understanding | None:
    """It is logged where he tells its day, or who came to the one of a day; and planned where he names a day to come."""
    ahead, today = it.said.glance(Tense.FUTURE), it.message.today
    if ahead is not None and ahead > today and it.said.says(Cue.HOLDS_IT) and it.stance is not Stance.DONE:
        time, which = it.said.time(), {"event": it.marked.event_code(), "group": it.marked.group()}
        planned = _one(Intent.PLAN_MEETING, date=ahead, time=time and time.at, **which)
        return it.read_of(name, Intent.PLAN_MEETING, Intent.LOG_MEETING) or planned
    if is_only_a_day(it.said) and (ahead is None or not today < ahead < today + A_MONTH):
        return it.read(f"{it.said.words}开了{name}")
    if it.said.names_a_day():
        return it.read_of(name, Intent.LOG_MEETING, Intent.PLAN_MEETING)
    on = it.marked.glance(Tense.PAST) if it.marked.event_code() == Event.FRIDAY_STUDY else None
    session = f"{wording.day(on)}{name}" if on is not None and on <= today and names_no_time(it.said) else ""
    return it.read_of(session, Intent.LOG_MEETING, Intent.CANCEL_MEETING) if session else None


def _to_what_was_handed_in(it: Answering) -> Understanding | None:
    numbers = replies.problems_in(it.pushed) if not it.said.says(Cue.ANY_AT_ALL) else []
    named = [one.item.number for one in problem_named.named(it.message, it.said, it.work)]
    numbers = named if named and set(named).isdisjoint(numbers) and it.stance is Stance.HOW else numbers
    intent = {Stance.AGREES: Intent.VERIFY_ITEM, Stance.HOW: Intent.QUERY_ITEMS}.get(it.stance or Stance.WILL)
    return (
        _one(intent, item={"number": numbers[0], "guessed": True}) if intent and len(numbers) == 1 else None
    )


def _to_a_problem(it: Answering) -> Understanding | None:
    numbers = replies.problems_in(it.pushed)
    item = {"number": numbers[0], "guessed": True} if len(numbers) == 1 else None
    if it.stance is Stance.HOW:
        return _one(Intent.QUERY_ITEMS, item=item)
    if it.stance is not Stance.WILL or not numbers:
        return None
    to_sign = decisions.of(it.work, it.message.sender, it.message.today)
    if any(one.matter is Matter.SIGNATURE and one.case.item.number in numbers for one in to_sign):
        return _one(Intent.ACKNOWLEDGE_ITEM, item=item)
    return noted(f"好的，现在不登记。改好后说“{numbers[0]}号整改完成了”就行。")


def _to_its_sender(it: Answering) -> Understanding | None:
    """What he says to somebody's words is for that somebody; a mere 收到 is not passed on."""
    return _passed_back(it) if it.stance is not None else None


def _passed_back(it: Answering) -> Understanding | None:
    name, slots = pushes.sender(it.pushed), {TO: PASSED_ON, WORDS: it.message.text}
    return _one(Intent.NOTIFY, what="event", names=[name], **slots) if name else None


def _cannot_come_to_it(it: Answering, read: Reading) -> bool:
    """周三述职会我去不了: what he was called to in somebody's own words is on no calendar here, so no leave is kept of it."""
    if read.intent is not Intent.LEAVE or {"event", "name", "from"} & set(read.slots) or it.marked.event():
        return False
    called_for = it.marked.glance(Tense.FUTURE)
    if called_for is None or read.slots.get("date") not in (None, called_for.isoformat()):
        return False
    if not pushes.cannot_come_to(it.said, it.marked):
        return False
    return not agenda(it.work, it.message.house, it.message.sender.branch, called_for, called_for)


_ANSWERS: dict[Demand, Callable[[Answering], Understanding | None]] = {
    Demand.VERDICT: _to_a_request,
    Demand.TO_COME: _to_an_invitation,
    Demand.REFUSED: _to_a_refusal,
    Demand.VERIFY: _to_what_was_handed_in,
    Demand.MAKE_UP: _to_what_is_owed(reading(Intent.QUERY_OWN, what="make_up")),
    Demand.PLEDGE: _to_what_is_owed(reading(Intent.QUERY_OWN, what="own_pledge")),
    Demand.DUES: _to_what_is_owed(reading(Intent.QUERY_TODO)),
    Demand.TO_HOLD: _to_a_meeting_owed,
    Demand.RECTIFY: _to_a_problem,
    Demand.WORDS: _to_its_sender,
}
