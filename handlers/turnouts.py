"""每个人的到会情况: how often each came, for those who keep the branch's records."""

from collections.abc import Sequence
from datetime import date
from fractions import Fraction

from bot import wording
from bot.affairs import lacking, records, standings, turnouts
from bot.affairs.turnouts import OfPerson
from bot.chat import Reply
from bot.conversation import namesakes, whom
from bot.conversation.handling import together
from bot.conversation.joining import joined
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import event_of, period_of
from bot.domain.activity import THERE
from bot.domain.measures.outcome import rounded
from bot.domain.people import Person, Role
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()

NAMES, LATEST = 30, 5


@routes.on(
    Intent.QUERY_MISSING,
    title="每个人的到会情况",
    examples=("每个人的到会情况",),
    reads=True,
    audience=Audience.BRANCH,
    about="attendance",
)
def of_everybody(message: Message, work: Work) -> Reply:
    named = message.slots.get("branches", ())
    if len(named) > 1 and ALL not in named:
        return joined([_of_a_branch(message, work, one) for one in named])
    return _of_a_branch(message, work, str(message.slots.get("branch", message.sender.branch)))


def _of_a_branch(message: Message, work: Work, branch: str) -> Reply:
    today = message.today
    if branch == ALL and period_of(message) and not message.says(DeedCue.PERSON_BY_PERSON):
        return together(
            message, [Reading(Intent.QUERY_MISSING, {**message.slots, "what": "totals", "each": True})], work
        )
    if branch == ALL:
        return Reply(
            "每个人的到会情况按支部查，请说是哪个支部。全院的可以问“全院到会率多少”“哪些支部周五学习还没登记”。"
        )
    if message.sender.roles == {Role.INSPECTOR} and branch != message.sender.branch:  # figures, and no names
        return together(message, [Reading(Intent.QUERY_MISSING, {**message.slots, "what": "held"})], work)
    group = message.slots.get("group")
    whose = f"{branch}{wording.group_name(group) if group else ''}"

    def of_them(first: date, last: date) -> list[OfPerson]:
        found = turnouts.of_branch(work, message.house, message.sender, branch, first, last, today)
        return [one for one in found if group in (None, one.person.group)]

    first, last = period_of(message) or (date(today.year, 1, 1), today)
    found, span = of_them(first, last), f"{whose}{wording.days(first, min(last, today))}"
    if not found:
        return Reply("别的小组的到会情况，支委和那个组的组长能看。您可以问“我们组的到会情况”。")
    if "periods" in message.slots:
        periods = [tuple(map(date.fromisoformat, one)) for one in message.slots["periods"]]
        lines = [f"{wording.stretch(*one)}：{_rate(of_them(*one))}" for one in periods]
        return Reply("\n".join([f"{whose}的到会率（含补学）：", *lines]))
    if not any(one.due for one in found):
        return Reply(f"{span}还没有登记过会议和学习。")
    lines = _of_each_group(span, found) if "each_group" in message.slots else _of_each(message, span, found)
    return Reply("\n".join(filter(None, lines)), aside="到会情况已私信您。")


def _of_each(message: Message, span: str, found: Sequence[OfPerson]) -> list[str]:
    always = [one.person.name for one in found if one.due and one.came == one.due]
    if message.says(Cue.NEVER_AWAY):
        return [
            f"{span}每次都到的（含按期补学）有{len(always)}人{'：' * bool(always)}{wording.listed(always)}。"
        ]
    if message.says(Cue.WITHOUT_LEAVE):
        absent = [f"{one.person.name}{one.absent}次" for one in found if one.absent]
        counted = "各种会和周五学习都算在内，不是每一次都扣分。" if absent else ""
        return [f"{span}没请假缺席的：{wording.listed(absent) or '没有'}。", counted]
    missed = [one for one in found if one.came < one.due]
    share = f"（合计{_rate(found)}，含补学）" if message.says(Cue.RATE) else ""
    rest = len(always)
    return [
        f"{span}的到会情况{share}：",
        *(f"{one.person.name}：{_counted(one)}" for one in missed[:NAMES]),
        f"{'其余' if missed else ''}{rest}人每次都到了{'（含按期补学）' * any(one.made_up for one in found if one not in missed)}。"
        if rest
        else "",
    ]


def _of_each_group(span: str, found: Sequence[OfPerson]) -> list[str]:
    groups = sorted({one.person.group for one in found if one.person.group})
    rates = (
        f"{wording.group_name(group)}：{_rate([one for one in found if one.person.group == group])}"
        for group in groups
    )
    return [
        f"{span}的到会率（含补学）：",
        *rates,
        "" if groups[1:] else "别的小组的，支委和那个组的组长能看。",
    ]


def _rate(found: Sequence[OfPerson]) -> str:
    due = sum(one.due for one in found)
    return f"{sum(one.came for one in found) / due:.1%}" if due else "没有登记"


@routes.on(
    Intent.QUERY_MISSING,
    title="某位同志的到会情况",
    reads=True,
    audience=Audience.BRANCH,
    about="colleague_year",
)
def of_a_colleague(message: Message, work: Work) -> Reply:
    """Counted, and what was missed last; a reason is never told."""
    today, by = message.today, message.sender
    first, last = period_of(message) or (date(today.year, 1, 1), today)
    lines = []
    for name in message.slots["names"]:
        fitting = namesakes.called_so(message, name)
        person = fitting[0] if len(fitting) == 1 else None
        if person is None:
            return Reply(f"别的支部同志的记录，请在网页上看，或问{whom.office(message)}。")
        marks = records.presences(
            work, message.house, by, person, first, last, today, event_of(message)
        ).marks
        missed = [pair for pair in marks if pair[1].presence not in THERE][-LATEST:]
        counted = wording.presences(mark for _, mark in marks) or "没有登记"
        hours, needed = records.study_hours(work, message.house, person, first, last, today)
        short = needed - hours if needed is not None and first == date(today.year, 1, 1) else 0
        rest = f"，还差{wording.number(rounded(Fraction(short)))}学时" if short > 0 else ""
        if person.is_exempt(today):
            rest = "。名册上是经批准免于参加，不算应到，不考核学时"
        elif person.is_mobile(today):
            rest += "。名册上是流动在外，不算应到"
        lines.append(
            f"{wording.comrade(person)}{wording.stretch(first, last)}：{counted}；集中学习{wording.number(rounded(hours))}学时{rest}。"
        )
        lines += [
            f"{wording.what_and_when(one)}：{wording.PRESENCE_NAMES[mark.presence]}" for one, mark in missed
        ]
        if first == date(today.year, 1, 1) and event_of(message) is None and not message.says(Cue.HOW_OFTEN):
            lines += _still_to_do(message, work, person)
    return Reply("\n".join(lines), aside="个人记录已私信您。")


def _still_to_do(message: Message, work: Work, person: Person) -> list[str]:
    """Of what the standard asks of everybody, as far as the reader may know it."""
    house, by, today = message.house, message.sender, message.today
    facts = standings.year_of(work, house, by, person.branch, today.year, today)
    found = (
        one
        for duty in ("make_up", "talk", "pledge", "volunteering")
        for one in lacking.within(work, house, by, duty, facts, today)
    )
    lacks = [one for one in found if person in one.named]
    return [f"另外：{lacking.in_a_word(lacks)}。"] if lacks else []


def _counted(one: OfPerson) -> str:
    away = "".join(
        f"，{label}{count}次" for label, count in (("请假", one.leave), ("缺席", one.absent)) if count
    )
    made_up = f"（含补学{one.made_up}次）" if one.made_up else ""
    return f"应到{one.due}次，到{one.came}次{made_up}{away}"
