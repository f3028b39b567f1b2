"""Somebody's own words to those whom he may address [decision 44]."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import nudges
from bot.affairs.house import House
from bot.affairs.notices import opening
from bot.affairs.nudges import Nudge, reached_in
from bot.domain import permissions
from bot.domain.activity import THERE, Presence
from bot.domain.people import Office, Person, Role, Status
from bot.domain.refusal import NotAllowed
from bot.ground.clock import ZONE
from bot.store.promises import Promise
from bot.store.work import Work

OWN_WORDS = "nudge:notice:"
_NOTICES = ("nudge:", "meeting:")
"""What their keys begin with."""
LATELY = timedelta(days=7)
"""So long a notice is spoken of."""
FARTHEST = timedelta(days=31)
"""So long it can be put off."""
A_REPETITION = timedelta(hours=1)
"""The same words within so long were sent twice; after that they are meant to be heard again."""


@dataclass(frozen=True, slots=True)
class Promised:
    """His words, when they go, and what is promised of them to each."""

    matter: str
    words: str
    goes: datetime
    promised: tuple[Promise, ...]

    @property
    def is_a_notice(self) -> bool:
        """Else a word that is passed on."""
        return _is_a_notice(self.promised[0].reply.text)


def to_secretaries(
    work: Work, by: Person, words: str, today: date, offices: Collection[Office] = ()
) -> list[Nudge]:
    """A notice of the organ committee in its own words, to every branch: to who holds the `offices`, else to its secretary.

    Raises:
        NotAllowed
    """
    permissions.require_overseeing(by)
    roster = work.people.roster()
    people = [one for branch in roster.branches for one in reached_in(roster, branch.name, offices, today)]
    return _of_the_organ(by, people, words)


def to_all_members(work: Work, by: Person, words: str, today: date) -> list[Nudge]:
    """The same to everybody.

    Raises:
        NotAllowed
    """
    permissions.require_overseeing(by)
    roster = work.people.roster()
    return _of_the_organ(
        by, (one for branch in roster.branches for one in roster.members(branch.name, today)), words
    )


def _of_the_organ(by: Person, people: Iterable[Person], words: str) -> list[Nudge]:
    text = f"【机关党委通知】{words}\n（{wording.comrade(by)}发）"
    return [Nudge(one, text) for one in people if one != by]


def to_members(by: Person, people: Iterable[Person], words: str, today: date) -> list[Nudge]:
    """An officer's own words; a group's leader reaches his group.

    Raises:
        NotAllowed
    """
    offices = by.offices_on(today)
    if not offices:
        raise NotAllowed("支部书记、支委或党小组长")
    text = f"【支部通知】{words}\n（{wording.comrade(by)}发）"
    reached = (one for one in people if offices & permissions.RECORDING or one.group == by.group)
    return [Nudge(one, text) for one in reached if one != by and one.branch == by.branch]


def those_who(work: Work, house: House, by: Person, who: str, on: date) -> list[Person]:
    """Of his branch: those of a standing, who owe study, or who are `on_leave` or were `away` that day, as far as he may know it.

    Raises:
        NotAllowed
    """
    members = work.people.roster().members(by.branch, work.today)
    if who in tuple(Status):
        return [one for one in members if one.status == who]
    if who == "make_up":
        return [one.person for one in nudges.owing_study(work, house, by, work.today)]
    nudges.require_knowing_who(work, by, work.today)
    leaves = work.studies.leaves_of_branch(by.branch, on, on) if who == "on_leave" else []
    accounts = {one.account for one in leaves if one.state in ("pending", "approved")}
    for session in work.records.on_day(by.branch, on):
        marks = work.records.attendance(session.id)
        accounts |= {
            one.account
            for one in marks
            if (one.presence not in THERE if who == "away" else one.presence is Presence.ON_LEAVE)
        }
    return [
        one
        for one in members
        if one.account in accounts and permissions.may_read_records(by, one, work.today)
    ]


def passed_on(by: Person, people: Iterable[Person], words: str) -> list[Nudge]:
    """Anybody's words to somebody of his branch; between the organ committee and anybody."""
    text = f"{wording.comrade(by)}让我转告：{words}"
    return [
        Nudge(one, text) for one in people if one != by and (one.branch == by.branch or by.roles or one.roles)
    ]


def to_inspectors(work: Work, by: Person, words: str) -> list[Nudge]:
    """The own words of who leads the inspections.

    Raises:
        NotAllowed
    """
    permissions.require_opening(by)
    text = f"【检查通知】{words}\n（{wording.comrade(by)}发）"
    return [Nudge(one, text) for one in work.people.roster().holders(Role.INSPECTOR, work.today) if one != by]


def sent_last(work: Work, by: Person, since: datetime) -> tuple[str, list[Promise]] | None:
    """The words of his newest notice, and what was promised of it to each who is to get it."""
    promised, signed = work.promises.under(_his_keys(by), since), f"\n（{wording.comrade(by)}发）"
    last = next((one for one in reversed(promised) if one.reply.text.endswith(signed)), None)
    if last is None:
        return None
    matter = f"{last.key.rpartition(':')[0]}:"
    words = last.reply.text.removesuffix(signed).partition("】")[2]
    return words, [one for one in promised if one.key.startswith(matter)]


def not_out_yet(work: Work, by: Person) -> list[Promised]:
    """His own, the newest last."""
    return [one for one in _each(work, by) if _is_still_here(one, work)]


def gone_out(work: Work, by: Person) -> list[Promised]:
    """The same; words that he has sent more than once, as they went to the most."""
    widest: dict[str, Promised] = {}
    for one in _each(work, by):
        if not _is_still_here(one, work):
            widest[one.words] = max(one, widest.pop(one.words, one), key=lambda each: len(each.promised))
    return list(widest.values())


def _is_still_here(notice: Promised, work: Work) -> bool:
    return all(
        one.state == "due" and not one.attempts and one.not_before > work.at for one in notice.promised
    )


def _each(work: Work, by: Person) -> list[Promised]:
    signed, told = f"\n（{wording.comrade(by)}发）", f"{wording.comrade(by)}让我转告："
    his: dict[str, list[Promise]] = {}
    for one in _his(work, by):
        his.setdefault(one.key.rpartition(":")[0], []).append(one)

    def words(text: str) -> str:
        return (
            text.removeprefix(told) if text.startswith(told) else text.removesuffix(signed).partition("】")[2]
        )

    return [
        Promised(
            matter, words(each[0].reply.text), each[0].not_before.astimezone(work.at.tzinfo), tuple(each)
        )
        for matter, each in his.items()
    ]


def how_it_fared(words: str, promised: Sequence[Promise]) -> str:
    states = Counter(_STATES.get(one.state, "正在发送") for one in promised)
    day = wording.day(promised[0].not_before.astimezone(ZONE).date())
    return (
        f"您{day}的通知“{words}”发给{len(promised)}人：{'，'.join(f'{state}{many}人' for state, many in states.items())}。\n"
        "谁看了、谁回了，我这里不知道。"
    )


_STATES = {"sent": "已送到", "dead": "没能送到", "expired": "没能送到"}


def call_off(work: Work, notice: Promised) -> None:
    """As if it had never been promised, so that the same words can be sent after all."""
    for one in notice.promised:
        work.promises.kept(one.key)


def move(work: Work, house: House, by: Person, notice: Promised, to: datetime) -> int:
    """To the same people. Returns how many."""
    call_off(work, notice)
    return send(work, house, by, not_twice(work, house, by, _as_promised(work, notice.promised), to), to)


def those_of(work: Work, notice: Promised) -> list[Person]:
    return [one.person for one in _as_promised(work, notice.promised)]


def _as_promised(work: Work, promised: Iterable[Promise]) -> list[Nudge]:
    roster = work.people.roster()
    people = ((roster.person(_account(one)), one.reply.text) for one in promised)
    return [Nudge(person, text) for person, text in people if person is not None]


def not_twice(work: Work, house: House, by: Person, meant: Iterable[Nudge], at: datetime) -> list[Nudge]:
    """Without who has just these words as his last notice, or his last word passed on, of about that time."""
    goes = opening(house, at)
    near = (one for one in _his(work, by) if abs(one.not_before - goes) < A_REPETITION)
    last = {(_account(one), _is_a_notice(one.reply.text)): one.reply.text for one in near}
    return [one for one in meant if last.get((one.person.account, _is_a_notice(one.text))) != one.text]


def send(work: Work, house: House, by: Person, meant: Sequence[Nudge], at: datetime) -> int:
    """His last notice to more people stays one notice. Any other is known by what he had promised before it."""
    his, goes = _his(work, by), opening(house, at)
    matter = f"notice:{by.account}:{his[-1].id if his else 0}"
    if his and max(his[-1].not_before, work.at) == max(goes, work.at):
        last = nudges.matter_in(his[-1].key)
        are_its_words = any(one.text == his[-1].reply.text for one in meant)
        if are_its_words and nudges.not_yet_sent(work, house, meant, last, at) == list(meant):
            matter = last
    return nudges.send(work, house, meant, matter, at)


def _is_a_notice(text: str) -> bool:
    return text.startswith("【")


def is_from(promise: Promise, by: Person) -> bool:
    return promise.key.startswith(_his_keys(by))


def told_lately(work: Work, by: Person) -> list[str]:
    """The accounts of those for whom he has left a word, the newest last."""
    told = f"{wording.comrade(by)}让我转告："
    return [
        _account(one)
        for one in work.promises.under(_his_keys(by), work.at - LATELY)
        if told in one.reply.text
    ]


def _his(work: Work, by: Person) -> list[Promise]:
    return work.promises.under(_his_keys(by), work.at - FARTHEST - LATELY)


def _account(promise: Promise) -> str:
    """Of who is to get it."""
    return promise.key.rpartition(":")[2]


def _his_keys(by: Person) -> str:
    """What they begin with. His name under the words may be somebody else's, too."""
    return f"{OWN_WORDS}{by.account}:"


def to_the_same(work: Work, by: Person, words: str) -> list[Nudge]:
    """To those whom the notice with these words was for, else his last one, as that was sent."""
    if same := next((one for one in gone_out(work, by) if one.words == words), None):
        return _as_promised(work, same.promised)
    before, promised = sent_last(work, by, work.at - LATELY) or ("", [])
    return [
        Nudge(one.person, one.text.replace(f"】{before}", f"】{words}", 1))
        for one in _as_promised(work, promised)
    ]


def received(work: Work, person: Person, since: datetime) -> list[Promise]:
    """The words of others, their reminders and notices of meetings that have been sent to him, the newest last."""
    promised = work.promises.of(work.people.reach(person), since, work.at)
    return [one for one in promised if one.key.startswith(_NOTICES) and one.state != "expired"]
