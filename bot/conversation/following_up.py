"""What the organ committee says after a list of branches is of that list's matter, and of those on it [decision 67]."""

from bot.conversation import last_question
from bot.conversation.by_themselves import noted
from bot.conversation.chasing import chased, ranked, those_overdue, those_that_owe
from bot.conversation.router import Message
from bot.conversation.some_on_the_list import those_picked
from bot.domain import permissions
from bot.domain.measures.outcome import periods
from bot.language.context.following_up import (
    GoesOn,
    another_duty,
    follow_up,
    is_of_that_duty,
    may_be_of_our_list,
    only_a_group,
    to_those_who,
    with_its_name,
    with_places,
    within_points,
)
from bot.language.exactly.addressees import is_to_nobody_yet
from bot.language.intents import Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.slots.findings import severity_of
from bot.language.slots.nudging import ONLY, WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

_LISTS = (Intent.QUERY_MISSING, Intent.QUERY_ITEMS, Intent.QUERY_RANKING)
_DOCUMENTS = {"dues": "dues", "hours": "hours", "talk": "talks", "volunteering": "services"}
_NOT_PASSED_ON = (
    "没有发：查询的结果我不能替您转发。可以说“导出”，再把文件转过去；要带话，请说“转告某某：……”。"
)


def of_the_list(message: Message, alone: Understanding, work: Work) -> tuple[Message, Understanding] | None:
    """None where no list of all branches has just been asked for, or the words name a matter of their own."""
    if some := those_picked(message, work):
        return message.about(PartSaid("", some)), some  # its words name those who are spared, too
    if (
        dictated := _to_those_who(message, alone, work) or _dictated_to_them(message, alone, work)
    ) is not None:
        return message.about(PartSaid(message.text, dictated)), dictated
    wanted = (
        follow_up(clean(message.text))
        if message.tap is None and permissions.may_rank(message.sender)
        else None
    )
    last = last_question.asked_last(message, work) if wanted is not None else None
    if wanted is GoesOn.OF_THAT_PLACE and last is None and message.intent is Intent.QUERY_RANKING:
        last = alone.readings[0]
    lists = (*_LISTS, Intent.QUERY_TERM) if wanted is GoesOn.CHASE else _LISTS
    if wanted is None or last is None or last.intent not in lists or last.slots.get("branch", ALL) != ALL:
        return None
    if message.intent is Intent.REFUSE_SECRET:
        return None
    words = with_places(message.text) if last.intent is Intent.QUERY_ITEMS else message.text
    said = message.reader.marked(words, message.sender, message.at)
    if wanted is GoesOn.FORWARD:
        found: Understanding | None = noted(_NOT_PASSED_ON)
    elif wanted in (GoesOn.CHASE, GoesOn.EACH_HIS_OWN):
        found = None if _is_of_reminders(alone) else chased(message, said, alone.readings[0], last, work)
    elif wanted is GoesOn.OF_THAT_PLACE:
        return _of_that_place(message, with_its_name(said.words, ranked(message, last, work)))
    else:
        asked = _asked(wanted, said, last)
        found = Understanding((asked,)) if asked is not None else None
    return (message.about(PartSaid(message.text, found)), found) if found is not None else None


def _to_those_who(message: Message, alone: Understanding, work: Work) -> Understanding | None:
    """The secretaries of the branches that owe something are not the speaker's own."""
    is_to_one = any(one.intent is Intent.NOTIFY for one in alone.readings)
    may = is_to_one and permissions.may_rank(message.sender)
    told = to_those_who(clean(message.text)) if may else None
    if told is None:
        return None
    asked = message.reader.closely(told[0], message.sender, message.at).readings[0]
    is_of_problems = asked.intent is Intent.QUERY_ITEMS or asked.slots.get("duty") == "rectification"
    are_late = is_of_problems and told[0].endswith("逾期")
    branches = those_overdue(message, work) if are_late else those_that_owe(message, asked, work)
    if not branches:
        return noted(f"还没有发。请先问“{told[0]}”，看过名单再说“通知他们：……”。")
    return Understanding((reading(Intent.NOTIFY, **{ONLY: branches, WORDS: told[1]}),))


def _dictated_to_them(message: Message, alone: Understanding, work: Work) -> Understanding | None:
    """提醒他们：…, to all that owe it: a long list does not name each of them."""
    is_to_them = len(alone.readings) == 1 and is_to_nobody_yet(alone.readings[0].slots)
    last = (
        last_question.asked_last(message, work)
        if is_to_them and permissions.may_rank(message.sender)
        else None
    )
    branch = last.slots.get("branch") if last is not None else None
    if last is None or branch in (None, message.sender.branch):
        return None
    if branch != ALL and last.intent is Intent.QUERY_MISSING and last.slots.get("duty") != "dues":
        return None  # that answer named people
    if not (branches := those_that_owe(message, last, work) if branch == ALL else [branch]):
        return None
    return Understanding((reading(Intent.NOTIFY, **{ONLY: branches, WORDS: alone.readings[0].slots[WORDS]}),))


def _of_that_place(message: Message, words: str) -> tuple[Message, Understanding] | None:
    found = message.reader.closely(words, message.sender, message.at) if words else None
    is_plain = found is not None and found.asked is None and all(map(last_question.is_one, found.readings))
    return (message.about(PartSaid(words, found)), found) if found is not None and is_plain else None


def has_asked_since(message: Message, pending: Pending, work: Work) -> bool:
    """A reminder that he has left unsent, and another list after it: what he says now is of that list."""
    is_a_reminder = all(one["intent"] == Intent.NOTIFY for one in pending.readings)
    last = last_question.kept(message, work) if is_a_reminder else None
    return last is not None and last.asked_at > pending.asked_at


def of_our_list(message: Message, work: Work) -> tuple[Message, Understanding] | None:
    """那承诺呢, 只看二组的, 过期的扣分吗: of what an officer has just been told that his branch lacks."""
    words = clean(message.text)
    may_be = message.tap is None and message.sender.offices and may_be_of_our_list(words)
    last = last_question.asked_last(message, work) if may_be else None
    if last is None or last.intent is not Intent.QUERY_MISSING:
        return None
    branch = last.slots.get("branch", message.sender.branch)
    if duty := another_duty(words):
        asked = reading(last.intent, branch=branch, duty=duty)
    elif only_a_group(words):
        group = message.reader.marked(message.text, message.sender, message.at).group()
        asked = Reading(last.intent, {**last.slots, "group": group})
    elif last.slots.get("duty") == "make_up":
        asked = reading(Intent.QUERY_RULE, what="cost_of_absence")
    else:
        asked = reading(Intent.QUERY_STANDING, branch=branch, detail="why")
    found = Understanding((asked,))
    return message.about(PartSaid(message.text, found)), found


def _is_of_reminders(alone: Understanding) -> bool:
    """提醒都发到了吗; 别给我发提醒: nobody is chased."""
    first = alone.readings[0]
    is_a_question = (
        first.intent in last_question.QUESTIONS and alone.asked is None and alone.sure is Sure.QUITE
    )
    is_his_own = first.intent is Intent.MUTE or first.slots.get("what") in ("remind_me", "forget_reminder")
    return is_a_question or is_his_own or first.intent is Intent.QUERY_REMINDERS


def _asked(wanted: GoesOn, said: Said, last: Reading) -> Reading | None:
    of_duties = last.intent is Intent.QUERY_MISSING
    match wanted:
        case GoesOn.OF_ONE if of_duties:
            slots = {name: value for name, value in last.slots.items() if name not in ("what", "gist")}
            return Reading(last.intent, {**slots, "branch": said.branch_name()})
        case GoesOn.THOSE_COUNTED if last.slots.get("what") == "summary" and said.event_code():
            month = periods(said.today.year, "month")[said.today.month - 1]
            period = last.slots.get("period") or {"from": str(month.first), "to": str(month.last)}
            return reading(last.intent, branch=ALL, event=said.event_code(), period=period)
        case GoesOn.HOW_MANY if of_duties:
            return last
        case GoesOn.OF_DUES:
            return reading(Intent.QUERY_MISSING, branch=ALL, duty="dues")
        case GoesOn.OF_PROBLEMS:
            return reading(Intent.QUERY_ITEMS, branch=ALL)
        case GoesOn.OF_MEETINGS:
            return reading(Intent.QUERY_MISSING, branch=ALL)
        case GoesOn.THE_OVERDUE if last.intent is Intent.QUERY_ITEMS:
            return reading(last.intent, branch=ALL, state="overdue")
        case GoesOn.SOME_PROBLEMS if last.intent is Intent.QUERY_ITEMS:
            return reading(
                last.intent, branch=ALL, severity=severity_of(said.words), due=said.span(Tense.FUTURE)
            )
        case GoesOn.AS_A_FILE if last.slots.get("duty") in _DOCUMENTS:
            return reading(Intent.EXPORT, document=_DOCUMENTS[last.slots["duty"]])
        case GoesOn.ITS_SHEET:
            return reading(Intent.EXPORT, document="score_sheet", branch=said.branch_name())
        case GoesOn.BY_POINTS if last.intent is Intent.QUERY_RANKING:
            return reading(last.intent, **within_points(said.words))
        case GoesOn.OF_THE_SAME if is_of_that_duty(said.words, str(last.slots.get("duty"))):
            year = {"from": f"{said.today.year}-01-01", "to": str(said.today)}
            period = said.span(Tense.PAST) or (
                year if "period" in last.slots and said.says(Cue.ANY_AT_ALL) else last.slots.get("period")
            )
            return reading(last.intent, **{**last.slots, "period": period})
    return None
