"""催一下七支部, 通知这几个支部…: those on the list that the organ committee has just asked for are chased [decision 67]."""

from dataclasses import replace

from bot.affairs import problems
from bot.affairs.ranking import Running, side_by_side
from bot.conversation import last_question
from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.conversation.which_problem import people_named, pointed_at
from bot.conversation.who_owes import UNSIGNED, owed_and_by_whom
from bot.domain import permissions
from bot.domain.figures import OF_POINTS
from bot.domain.people import Office, Person
from bot.language.context import naming, replies
from bot.language.context.following_up import (
    by_their_place,
    chosen_and_spared,
    does_more_than_urge,
    names_a_place,
    points_at_them,
    to_be_done,
    to_the_members_themselves,
)
from bot.language.exactly.addressing import INSPECTORS, TO
from bot.language.exactly.gist_slots import is_office
from bot.language.exactly.to_a_secretary import wanted_of_him
from bot.language.figures.question import FIGURES, rises
from bot.language.intents import Asked, Intent, PartSaid, Reading, Slots, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, ITEM, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.slots.findings import severity_of
from bot.language.slots.nudging import BOTH, ONLY, POST, WORDS
from bot.store.work import Work

_REMINDERS = {
    "dues": "dues",
    "rectification": "item",
    "inspection": "inspectors",
    "review": "review",
    "application": "application",
}
_OF_EACH_MEMBER = ("hours", "volunteering")
"""The list named people, and only they can do it."""
_UNNAMED = (None, "event", "notice_all")
NO_SUCH_PLACE = "没有发：没听明白是名单上的哪一个。请直接说支部或名字。"

_NO_REMINDERS = frozenset({Intent.MUTE, Intent.UNMUTE, Intent.REGRADE_ITEM, Intent.DRAW_SPOT_CHECK})
"""Deeds of their own, though 提醒 or 催 may stand in them."""


def chased(message: Message, said: Said, first: Reading, last: Reading, work: Work) -> Understanding | None:
    """With a reminder of what was asked about, where there is one; else in the speaker's words.

    Args:
        first: what the words are by themselves.
    """
    owed, people = reminder_of(last), _people(message, said)
    if last.slots.get("duty") in _OF_EACH_MEMBER and to_the_members_themselves(said.words):
        owed = {"what": last.slots["duty"], "branch": ALL}
    of_inspectors = owed.get("what") == "inspectors"
    of_the_committee = [
        one for one in said.known() if one.roles and not one.offices and one != message.sender
    ]
    of_secretaries = all(Office.SECRETARY in one.offices for one in (*people, *of_the_committee))
    if _is_of_its_own(said, first, owed) or not (of_inspectors or of_secretaries):
        return None
    if said.says(Cue.CHASES_LATER):
        return noted("好的，现在没有发。要我到时提醒您，可以说“明天九点提醒我催他们”。")
    chosen, spared = chosen_and_spared(said.words, naming.loosely(said, message.roster))
    if not (of_inspectors or chosen or spared):
        (spared if said.says(Cue.SPARES) else chosen).extend(one.branch for one in people)
    if of_inspectors and said.says(Cue.SPARES):
        spared, people = [one.name for one in people], []
    if owed and not of_inspectors and said.first(BRANCH) is None and names_a_place(said.words):
        if not (chosen := by_their_place(said.words, _in_their_order(message, last, work))):
            return noted(NO_SUCH_PLACE)
    elif said.first(ITEM) is not None:
        cases = (
            pointed_at(message, work, problems.of_all(work, message.sender))
            if owed.get("what") == "item"
            else []
        )
        if not (chosen := [one.item.branch for one in cases]):
            return None
    if owed.get("what") == "item" and (severity := severity_of(said.words)):
        cases = problems.of_all(work, message.sender)
        chosen = [one.item.branch for one in cases if one.being_worked_on and one.item.severity == severity]
        if not chosen:
            return noted("没有这一类还没提交的整改，没有发。")
    if last.slots.get("duty") == "scores":
        words = to_be_done(said.words) or "还有支部没有评完分，请抓紧完成"
        return Understanding((reading(Intent.NOTIFY, what="event", **{TO: INSPECTORS, WORDS: words}),))
    if not owed or said.says(Cue.NAMES_A_PAPER) or (not of_inspectors and does_more_than_urge(said.words)):
        return _in_own_words(said, chosen or _on_the_list(message, said, last, spared, work))
    chosen = chosen or ([] if of_inspectors else _all_named(message, said, last, work))
    until = first.slots.get("until") or (said.glance(Tense.FUTURE) if said.says(Cue.BY_A_DAY) else None)
    whom = {name: first.slots[name] for name in (POST, BOTH) if name in first.slots}
    whom |= {
        ONLY: None if of_inspectors else chosen or None,
        "but": spared or None,
        "names": [one.name for one in people if of_inspectors] or None,
    }
    return Understanding((reading(Intent.NOTIFY, **owed, **whom, until=until),))


def those_that_owe(message: Message, last: Reading, work: Work) -> list[str]:
    """The branches that would be reminded of what he has asked about."""
    owed = reminder_of(last)
    is_of_branches = owed.get("what") in ("branches", "dues", "review", "application", "item")
    return _branches(message, owed, work) if is_of_branches else []


def those_overdue(message: Message, work: Work) -> list[str]:
    return _branches(message, {"what": "item", "branch": ALL, "overdue": True}, work)


def _branches(message: Message, owed: Slots, work: Work) -> list[str]:
    found = owed_and_by_whom(replace(message, text="", slots=owed), work)[1]
    return list(dict.fromkeys(one.person.branch for one in found))


def by_his_name(message: Message, alone: Understanding) -> tuple[PartSaid, ...]:
    """8月支委会没登记，叫孟庆山赶紧补: one matter, whatever was asked before."""
    people = people_named(message) if permissions.may_rank(message.sender) and message.tap is None else []
    if len(people) != 1 or any(
        WORDS in one.slots or one.intent is Intent.REFUSE_SECRET for one in alone.readings
    ):
        return ()
    wanted = wanted_of_him(message.reader.marked(message.text, message.sender, message.at), people[0])
    return (PartSaid(message.text, wanted),) if wanted is not None else ()


def _is_of_its_own(said: Said, first: Reading, owed: Slots) -> bool:
    """It names another matter, or has words for all."""
    if first.intent in _NO_REMINDERS:
        return True
    of_another = first.intent is Intent.NOTIFY and first.slots.get("what") not in (
        *_UNNAMED,
        owed.get("what"),
    )
    has_words = WORDS in first.slots or said.says(Cue.NAMES_A_PAPER)
    is_for_all = has_words and not points_at_them(said.words) and not naming.branches_in(said)
    of_that_meeting = said.event_code() == owed.get("event") and said.first(PERIOD) is None
    names_one = (said.event() is not None and not of_that_meeting) or (
        of_another and said.says(Cue.NAMES_WHAT_IS_OWED)
    )
    return is_for_all or names_one or said.asks or said.says(Cue.OVERDUE)


def _on_the_list(message: Message, said: Said, last: Reading, spared: list[str], work: Work) -> list[str]:
    """Nobody of the ranking of all, where no place is named."""
    listed = _listed(message, work)
    if not replies.names_each_branch(last_question.its_answer(message, work)):
        listed = those_that_owe(message, last, work) or listed
    by_place = by_their_place(said.words, ranked(message, last, work) or listed)
    is_everybody = last.intent is Intent.QUERY_RANKING and len(listed) == len(message.roster.branches)
    return by_place or [one for one in listed if one not in spared and not is_everybody]


def _in_their_order(message: Message, last: Reading, work: Work) -> list[str]:
    """The branch of each line of the list; none where it does not name them one by one."""
    if last.intent is Intent.QUERY_ITEMS:
        shown = map(work.cases.get, work.cases.shown(str(message.address)))
        return [case.item.branch for case in shown if case is not None]
    is_whole = replies.names_each_branch(last_question.its_answer(message, work))
    return _listed(message, work) if is_whole else []


def _all_named(message: Message, said: Said, last: Reading, work: Work) -> list[str]:
    """Those on a list that names every one of them: who was not on it is not chased."""
    is_whole = last.intent is Intent.QUERY_MISSING and replies.names_each_branch(
        last_question.its_answer(message, work)
    )
    listed = _listed(message, work)
    are_so_many = said.says(Cue.THOSE_SO_MANY) and len(listed) in said.values(NUMBER)
    return listed if is_whole or are_so_many else []


def _in_own_words(said: Said, branches: list[str]) -> Understanding | None:
    words = to_be_done(said.words)
    notice = reading(Intent.NOTIFY, what="notice_all", **{ONLY: branches, WORDS: words or None})
    asked = Asked(f"要对这{len(branches)}个支部的书记说什么？确认后原样发出。", fills=WORDS)
    return Understanding((notice,), None if words else asked) if branches else None


def _people(message: Message, said: Said) -> list[Person]:
    """By their names or nicknames; 书记 is nobody in particular here."""
    called = (one.person for one in said.values(NAME) if one.person is not None and not is_office(one.words))
    return list(dict.fromkeys([*people_named(message), *called]))


def reminder_of(last: Reading) -> Slots:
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
    if last.slots.get("duty") == "signature":
        return {"what": "item", "branch": ALL, UNSIGNED: True}
    if "duty" in last.slots:
        return (
            {"what": _REMINDERS[last.slots["duty"]], "branch": ALL, **within}
            if last.slots["duty"] in _REMINDERS
            else {}
        )
    if last.slots.get("what") not in (None, "behind", "totals"):
        return {}
    return {"what": "branches", **within, **({"event": last.slots["event"]} if "event" in last.slots else {})}


def ranked(message: Message, last: Reading, work: Work) -> list[str]:
    """Best first, where their points were asked about; highest first, where another figure was."""
    is_of_figures = last.slots.get("what") == FIGURES
    if is_of_figures and last.slots["figure"] not in OF_POINTS:
        return _listed(message, work)[:: -1 if rises(last.slots) else 1]
    if last.intent is not Intent.QUERY_RANKING and not is_of_figures:
        return []
    last_year = message.today.year - 1
    year = (
        last_year if replies.ranks(last_question.its_answer(message, work), last_year) else message.today.year
    )
    compared = side_by_side(work, message.house, message.sender, year, message.today)
    return [one.branch for one in compared.standings] if isinstance(compared, Running) else []


def _listed(message: Message, work: Work) -> list[str]:
    """The branches that the answer was of, in its order."""
    return replies.branches_listed(
        last_question.its_answer(message, work), [one.name for one in message.roster.branches]
    )
