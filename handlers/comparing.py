"""五星四星各几个, 全院哪项扣分最多, 整改完成率: what the committee wants to know of all branches together [privacy 1]."""

from collections import Counter
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal

from bot import wording
from bot.affairs import kept, problems
from bot.affairs.applications import year_applied_for
from bot.affairs.ranking import LISTED, answer, places_told, side_by_side, within_the_places
from bot.chat import Reply
from bot.conversation.router import Audience, Handler, Message, Router
from bot.conversation.slots import event_of, period_of
from bot.domain import permissions
from bot.domain.activity import COUNTED, EVENT_NAMES, Activity, State
from bot.domain.case import Case, Stage
from bot.domain.ledger import Application
from bot.domain.rectification import SEVERITY_NAMES
from bot.domain.scoring import Standing
from bot.language.intents import Intent
from bot.language.marking.problem_cues import ProblemCue
from bot.store.work import Work

routes = Router()

FEW, LINES = 5, 20
ROOM = 1400
"""Bytes for a list with reasons; the rest of a message is for those that are only named."""
SOON = timedelta(days=14)


def _of_all(intent: Intent, about: str, title: str, handler: Handler) -> None:
    routes.on(
        intent, title=title, reads=True, audience=Audience.ORGAN, about=about, in_group=wording.IN_PRIVATE
    )(handler)


def star_counts(message: Message, work: Work) -> Reply:
    period = period_of(message)
    if period is not None and period[1].year < message.today.year:
        permissions.require_overseeing(message.sender)
        return answer(side_by_side(work, message.house, message.sender, period[1].year, message.today), None)
    now, standard = _standings(message, work), message.house.standard
    quota, year = standard.quota, f"{message.slots['year']}年度" if "year" in message.slots else ""
    many = Counter(one.star_attainable for one in now if not one.not_applied)
    counts = [f"{wording.star(star)}{many[star]}个" for star in sorted({*many, quota.star}, reverse=True)]
    counts += [f"未申报{unapplied}个"] if (unapplied := len(now) - many.total()) else []
    return Reply(
        f"{year}{len(now)}个支部照现在最高能评：{wording.listed(counts)}。\n"
        f"{within_the_places(standard, now)}\n"
        f"要名单可以问“哪些支部能评{wording.star(quota.star)}”。{wording.DISCLAIMER}"
    )


def applications(message: Message, work: Work) -> Reply:
    permissions.require_overseeing(message.sender)
    period = period_of(message)
    year = period[0].year if period else year_applied_for(work, message.today)
    stars = {one.branch: one.star for one in work.ledger.find(Application, year=year)}
    lines = []
    for star in sorted({stars.get(one.name, 0) for one in message.roster.branches}, reverse=True):
        names = [one.name for one in message.roster.branches if stars.get(one.name, 0) == star]
        lines.append(f"{wording.star(star) if star else '没有申报'}{len(names)}个：{_some(names)}")
    places = places_told(message.house.standard, [stars.get(one.name) for one in message.roster.branches])
    return Reply("\n".join([f"{year}年度各支部申报：", *lines, places]))


def weak_everywhere(message: Message, work: Work) -> Reply:
    standard, scores = (
        message.house.standard,
        [score for now in _standings(message, work) for score in now.scores if score.lost],
    )
    if not scores:
        return Reply("各支部目前都没有扣分。")
    lost = {
        one.id: sum((s.lost for s in scores if s.indicator.id == one.id), Decimal(0))
        for one in standard.indicators
    }
    aspects = {
        one.name: sum((s.lost for s in scores if s.indicator.aspect == one.id), Decimal(0))
        for one in standard.aspects
    }
    many = Counter(score.indicator.id for score in scores)
    dearest = sorted((one for one in standard.indicators if lost[one.id]), key=lambda one: -lost[one.id])[
        :FEW
    ]
    lines = (
        f"{wording.short(one.name)}：{many[one.id]}个支部，共扣{wording.points(lost[one.id])}"
        for one in dearest
    )
    by_aspect = wording.listed(
        f"{name}{wording.points(aspects[name])}" for name in sorted(aspects, key=lambda name: -aspects[name])
    )
    return Reply(
        "\n".join(["各支部合计扣分最多的指标：", *lines, f"按方面：{by_aspect}。", wording.DISCLAIMER])
    )


def who_lost(message: Message, work: Work) -> Reply:
    """Of one indicator, the dearest first, each with its first reason."""
    scores = [(now.branch, now.score(message.slots["indicator"])) for now in _standings(message, work)]
    known = [(branch, score) for branch, score in scores if score is not None]
    lost = sorted((one for one in known if one[1].lost), key=lambda one: -one[1].lost)
    name = wording.short(known[0][1].indicator.name) if known else "这一项"
    if not lost:
        to_do = [branch for branch, score in known if score.steps]
        still = f"还没做齐、期限也还没到的有{len(to_do)}个支部：{_some(to_do)}。" if to_do else ""
        return Reply(f"{name}：各支部目前都没有扣分。{still}")
    lines = [
        f"{branch}扣{wording.points(score.lost)}：{score.losses[0].text}{'等' * (len(score.losses) > 1)}"
        for branch, score in lost
    ]
    fitting = [line for at, line in enumerate(lines) if len("\n".join(lines[: at + 1]).encode()) <= ROOM]
    rest = [f"其余：{_some([branch for branch, _ in lost[len(fitting) :]])}"] if lines != fitting else []
    return Reply("\n".join([f"{name}扣了分的有{len(lost)}个支部：", *fitting, *rest, wording.DISCLAIMER]))


def problem_figures(message: Message, work: Work) -> Reply:
    """By the day on which they were found."""
    year = work.ratings.being_rated(message.today)
    first, last = period_of(message) or (date(year, 1, 1), message.today)
    named, his = message.slots.get("branches"), message.says(ProblemCue.FOUND_BY_HIM)
    cases = [
        case
        for case in problems.visible(work, message.sender)
        if first <= case.item.found_on <= last and case.stage is not Stage.CANCELLED
        if not named or case.item.branch in named
        if not his or case.inspector == message.sender.account
    ]
    whose = wording.listed(
        named or ([] if message.sender.roles & problems.LOOKS_EVERYWHERE else [message.sender.branch])
    )
    head = f"{whose}{wording.stretch(first, last) if period_of(message) else f'{year}年以来'}{'您' * his}查出的问题"
    return Reply(
        "\n".join([f"{head}{_how_far(message, cases)}", *_where(message, cases)])
        if cases
        else f"{head}：没有。"
    )


def all_calendars(message: Message, work: Work) -> Reply:
    """What was announced here; the usual study of a Friday needs no announcement."""
    branches = message.slots.get("branches") or [one.name for one in message.roster.branches]
    for branch in branches:
        permissions.require_reading_total(message.sender, branch, message.today)
    first, last = period_of(message) or (message.today, message.today + SOON)
    first, event = max(first, message.today) if last >= message.today else first, event_of(message)
    planned = sorted(
        (
            one
            for one in work.records.of_branches(branches, first, last, [State.PLANNED, *COUNTED])
            if event in (None, one.event)
        ),
        key=lambda one: (one.held_on, one.starts_at or ""),
    )
    whose = wording.listed(message.slots.get("branches", ["各支部"]))
    what = f"{whose}{wording.days(first, last)}预告或登记的{EVENT_NAMES[event] if event else '会议和学习'}"
    lines = [f"{one.branch}：{wording.line_of(one)}" for one in planned[:LINES]]
    more = [f"只列前{LINES}项，可以按支部问。"] if len(planned) > LINES else []
    return Reply(
        "\n".join(
            [
                f"{what}{len(planned)}项：" if planned else f"{what}：没有。",
                *lines,
                *more,
                "没有在这里预告的，我不知道。",
            ]
        )
    )


def logged_late(message: Message, work: Work) -> Reply:
    permissions.require_overseeing(message.sender)
    (first, last), limit = _time(message), message.house.standard.meetings.late_after_days
    held = work.records.of_branches(
        message.slots.get("branches") or [one.name for one in message.roster.branches], first, last, COUNTED
    )
    late = Counter(one.branch for one in held if _days_until_logged(one) > limit)
    what = f"{wording.stretch(first, last)}开完{limit}天以后才登记的（补登，照常计次）"
    return Reply(f"{what}：{_some([f'{name}{many}次' for name, many in late.most_common()]) or '没有'}。")


_of_all(Intent.QUERY_RANKING, "star_counts", "各星级几个支部", star_counts)
_of_all(Intent.QUERY_RANKING, "applications", "各支部申报几星", applications)
_of_all(Intent.QUERY_RANKING, "weak_everywhere", "哪些指标扣分最多", weak_everywhere)
_of_all(Intent.QUERY_RANKING, "who_lost", "一项指标哪些支部扣了分", who_lost)
_of_all(Intent.QUERY_ITEMS, "problem_figures", "问题统计", problem_figures)
_of_all(Intent.QUERY_CALENDAR, "all_calendars", "各支部的安排", all_calendars)
_of_all(Intent.QUERY_MISSING, "logged_late", "哪些支部补登", logged_late)


def _standings(message: Message, work: Work) -> list[Standing]:
    permissions.require_overseeing(message.sender)
    return list(
        kept.standings(work, message.house, int(message.slots.get("year", message.today.year)), message.today)
    )


def _time(message: Message) -> tuple[date, date]:
    return period_of(message) or (date(message.today.year, 1, 1), date(message.today.year, 12, 31))


def _days_until_logged(meeting: Activity) -> int:
    """What came in a workbook was written down elsewhere, nobody knows when."""
    known = meeting.recorded_at is not None and meeting.source != "import"
    return (meeting.recorded_at.date() - meeting.held_on).days if meeting.recorded_at and known else 0


# ---------------------------------------------------------------------- the sentences


def _some(names: Sequence[str]) -> str:
    return wording.listed(names[:LISTED]) + "等" * (len(names) > LISTED)


def _how_far(message: Message, cases: Sequence[Case]) -> str:
    rules, calendar = message.house.standard.rectifying, message.house.calendar
    closed = sum(case.stage is Stage.CLOSED for case in cases)
    waiting = sum(case.stage is Stage.SUBMITTED for case in cases)
    late = sum(case.open and case.overdue(rules, calendar, message.today) > 0 for case in cases)
    return (
        f"{len(cases)}项，已销号{closed}项，完成率{closed / len(cases):.1%}；"
        f"未销号{len(cases) - closed}项，其中待验收{waiting}项、逾期{late}项。"
    )


def _where(message: Message, cases: Sequence[Case]) -> list[str]:
    standard = message.house.standard
    kinds = Counter(
        wording.short(one.name) for case in cases if (one := standard.indicator(case.item.indicator))
    )
    branches = Counter(case.item.branch for case in cases)
    still = [case for case in cases if case.open]
    late = [
        case for case in still if case.overdue(standard.rectifying, message.house.calendar, message.today)
    ]
    counted = {
        "程度": Counter(SEVERITY_NAMES[case.item.severity] for case in cases),
        "最多的指标": kinds,
        "最多的支部": branches if len(branches) > 1 else Counter[str](),
        "未销号的": Counter(case.item.branch for case in still if len(branches) > 1),
        "逾期的": Counter(case.item.branch for case in late if len(branches) > 1),
    }
    return [
        f"{name}：{wording.listed(f'{one}{many}项' for one, many in counts.most_common(FEW))}{'等' * (len(counts) > FEW)}。"
        for name, counts in counted.items()
        if counts
    ]
