"""What the organ committee says after a list of branches is of that list's matter, and of those on it [decision 67]."""

from bot.affairs import problems
from bot.affairs.ranking import Running, side_by_side
from bot.conversation import last_question
from bot.conversation.push_answered import noted
from bot.conversation.router import Message
from bot.conversation.which_problem import people_named
from bot.domain import permissions
from bot.domain.people import Office, Person
from bot.language.context import naming, replies
from bot.language.context.following_up import (
    GoesOn,
    by_their_place,
    chosen_and_spared,
    follow_up,
    is_of_that_duty,
    points_at_them,
    to_be_done,
    within_points,
)
from bot.language.exactly.gist_slots import is_office
from bot.language.intents import Asked, Intent, PartSaid, Reading, Slots, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import ITEM, NAME
from bot.language.marking.said import Said, reading
from bot.language.slots.findings import severity_of
from bot.language.slots.nudging import BOTH, POST, WORDS
from bot.language.text.normalise import clean
from bot.store.work import Work

_LISTS = (Intent.QUERY_MISSING, Intent.QUERY_ITEMS, Intent.QUERY_RANKING)
_REMINDERS = {"dues": "dues", "signature": "item", "rectification": "item", "inspection": "inspectors"}
_DOCUMENTS = {"dues": "dues", "hours": "hours", "talk": "talks", "volunteering": "services"}
_NOT_PASSED_ON = (
    "没有发：查询的结果我不能替您转发。可以说“导出”，再把文件转过去；要带话，请说“转告某某：……”。"
)


def of_the_list(message: Message, alone: Understanding, work: Work) -> tuple[Message, Understanding] | None:
    """None where no list of all branches has just been asked for, or the words name a matter of their own."""
    wanted = (
        follow_up(clean(message.text))
        if message.tap is None and permissions.may_rank(message.sender)
        else None
    )
    last = last_question.asked_last(message, work) if wanted is not None else None
    if wanted is None or last is None or last.intent not in _LISTS or last.slots.get("branch", ALL) != ALL:
        return None
    if message.intent is Intent.REFUSE_SECRET:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    if wanted is GoesOn.FORWARD:
        found: Understanding | None = noted(_NOT_PASSED_ON)
    elif wanted in (GoesOn.CHASE, GoesOn.EACH_HIS_OWN):
        found = _chased(message, said, alone, last, work)
    else:
        asked = _asked(wanted, said, last)
        found = Understanding((asked,)) if asked is not None else None
    return (message.about(PartSaid(message.text, found)), found) if found is not None else None


def _asked(wanted: GoesOn, said: Said, last: Reading) -> Reading | None:
    of_duties = last.intent is Intent.QUERY_MISSING
    match wanted:
        case GoesOn.OF_ONE if of_duties:
            slots = {name: value for name, value in last.slots.items() if name not in ("what", "gist")}
            return Reading(last.intent, {**slots, "branch": said.branch_name()})
        case GoesOn.HOW_MANY if of_duties:
            return last
        case GoesOn.OF_DUES:
            return reading(Intent.QUERY_MISSING, branch=ALL, duty="dues")
        case GoesOn.OF_PROBLEMS:
            return reading(Intent.QUERY_ITEMS, branch=ALL)
        case GoesOn.OF_MEETINGS:
            return reading(Intent.QUERY_MISSING, branch=ALL)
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
                year if "duty" in last.slots and "period" in last.slots else None
            )
            return reading(last.intent, **{**last.slots, "period": period})
    return None


# ---------------------------------------------------------------------- those on the list are chased


def _chased(
    message: Message, said: Said, alone: Understanding, last: Reading, work: Work
) -> Understanding | None:
    owed, first = _owed(last), alone.readings[0]
    has_words = WORDS in first.slots or message.says(Cue.NAMES_A_PAPER)
    of_another = first.intent is Intent.NOTIFY and first.slots.get("what") not in (
        None,
        "event",
        "notice_all",
        owed.get("what"),
    )
    names_its_own = (
        of_another
        or (has_words and not points_at_them(said.words) and not naming.branches_in(said))
        or said.first(ITEM) is not None
    )
    people, of_inspectors = _people(message, said), owed.get("what") == "inspectors"
    names_people = not of_inspectors and not all(Office.SECRETARY in one.offices for one in people)
    if names_its_own or names_people or said.event() is not None or said.asks or message.says(Cue.OVERDUE):
        return None
    chosen, spared = chosen_and_spared(said.words, naming.loosely(said, message.roster))
    if people and not of_inspectors and not chosen and not spared:
        (spared if message.says(Cue.SPARES) else chosen).extend(one.branch for one in people)
    if owed.get("what") == "item" and (severity := severity_of(said.words)):
        cases = problems.of_all(work, message.sender)
        chosen = [one.item.branch for one in cases if one.being_worked_on and one.item.severity == severity]
        if not chosen:
            return noted("没有这一类还没提交的整改，没有发。")
    if owed and not message.says(Cue.NAMES_A_PAPER):
        until = first.slots.get("until") or (
            said.glance(Tense.FUTURE) if message.says(Cue.BY_A_DAY) else None
        )
        whom = {name: first.slots[name] for name in (POST, BOTH) if name in first.slots}
        return Understanding(
            (
                reading(
                    Intent.NOTIFY,
                    **owed,
                    **whom,
                    branches=chosen or None,
                    but=spared or None,
                    until=until,
                    names=[one.name for one in people if of_inspectors] or None,
                ),
            )
        )
    listed = _listed(message, work)
    chosen = (
        chosen
        or by_their_place(said.words, _ranked(message, last, work) or listed)
        or [one for one in listed if one not in spared]
    )
    if not chosen or (
        last.intent is Intent.QUERY_RANKING and "star" not in last.slots and len(chosen) == len(listed)
    ):
        return None
    notice = reading(
        Intent.NOTIFY, what="notice_all", branches=chosen, **{WORDS: to_be_done(said.words) or None}
    )
    asked = Asked(f"要对这{len(chosen)}个支部的书记说什么？确认后原样发出。", fills=WORDS)
    return Understanding((notice,), None if WORDS in notice.slots else asked)


def _people(message: Message, said: Said) -> list[Person]:
    """By their names or nicknames; 书记 is nobody in particular here."""
    called = (one.person for one in said.values(NAME) if one.person is not None and not is_office(one.words))
    return list(dict.fromkeys([*people_named(message), *called]))


def _owed(last: Reading) -> Slots:
    """The reminder that says what was asked about; nothing where there is none of ours."""
    within = {"within": last.slots["period"]} if "period" in last.slots else {}
    if last.intent is Intent.QUERY_ITEMS:
        return {
            "what": "item",
            "branch": ALL,
            **({"overdue": True} if last.slots.get("state") == "overdue" else {}),
        }
    if last.intent is not Intent.QUERY_MISSING:
        return {}
    if "duty" in last.slots:
        return (
            {"what": _REMINDERS[last.slots["duty"]], "branch": ALL, **within}
            if last.slots["duty"] in _REMINDERS
            else {}
        )
    if last.slots.get("what") not in (None, "behind"):
        return {}
    return {"what": "branches", **within, **({"event": last.slots["event"]} if "event" in last.slots else {})}


def _ranked(message: Message, last: Reading, work: Work) -> list[str]:
    """Best first, where their points were asked about."""
    if last.intent is not Intent.QUERY_RANKING:
        return []
    compared = side_by_side(work, message.house, message.sender, message.today.year, message.today)
    return [one.branch for one in compared.standings] if isinstance(compared, Running) else []


def _listed(message: Message, work: Work) -> list[str]:
    """The branches that the last answer is of, in its order."""
    answer = work.inbox.last_answer(str(message.address), message.at - last_question.FRESH)
    return replies.branches_listed(
        answer[0].text if answer else "", [one.name for one in message.roster.branches]
    )
