"""How far a year's rating is, in words: when, what, who; and what of it waits for the committee today."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import chain

from bot import wording
from bot.affairs import rating_year, ratings, standards
from bot.affairs.house import House
from bot.affairs.rating_year import Milestone, RatingStep, RatingYear
from bot.domain.ledger import Application
from bot.domain.people import Branch
from bot.domain.publication import ResultStage
from bot.domain.rating import Order
from bot.domain.standard import Standard
from bot.store.ratings import YearResult
from bot.web.near import When, until
from bot.web.sheet import SHOWN
from bot.web.tasks import Task
from bot.web.visit import Visit

SOON = timedelta(days=7)
NAMES = {
    RatingStep.APPLYING: ("支部申报星级", "各支部书记"),
    RatingStep.SCORING: ("检查评分，补齐记录", "检查员、各支部书记和机关党委办公室"),
    RatingStep.DECIDING: ("会议研究，开始公示", "机关党委会议研究，办公室公示"),
    RatingStep.NOTICE: ("公示，答复异议", "机关党委办公室"),
    RatingStep.PUBLISHING: ("公布结果", "机关党委书记"),
}
"""What is done, and who does it."""


@dataclass(frozen=True, slots=True)
class StepLine:
    """A step as it is read: when, what, who."""

    when: When
    what: str
    who: str
    state: str  # done, now, later


def headline(now: RatingYear) -> tuple[str, ...]:
    """The answer to: how far are we? As it breaks on a narrow column."""
    if not now.published and any(one.upheld for one in now.objections):
        return "异议成立，", "请重新公示"
    if now.changed:
        return "记录有改动，", "请重新公示"
    if now.behind:
        return "正在计算，", "请稍后刷新"
    if now.next is None:
        return "评定结果", "已经公布"
    if now.next.step is RatingStep.NOTICE and now.result is not None and now.today > now.result.notice_until:
        return "公示期满，", "请答复异议"
    return {
        RatingStep.APPLYING: ("支部正在", "申报星级")
        if _begun(now.next, now.today)
        else ("还没有", "开始申报"),
        RatingStep.SCORING: (f"{len(_incomplete(now))}个支部", "还没有评完"),
        RatingStep.DECIDING: ("请会议研究，", "公示结果"),
        RatingStep.NOTICE: ("评定结果", "正在公示"),
        RatingStep.PUBLISHING: ("公示期满，", "请公布结果"),
    }[now.next.step]


def _incomplete(now: RatingYear) -> tuple[str, ...]:
    open_ = now.decision("incomplete")
    return open_.branches if open_ is not None else ()


def _begun(one: Milestone, today: date) -> bool:
    return one.opens is not None and one.opens <= today


def lines(now: RatingYear, standard: Standard) -> Iterator[StepLine]:
    for one in now.milestones:
        what, who = NAMES[one.step]
        state = "done" if one.done else "now" if one == now.next else "later"
        yield StepLine(_when(one, now.today, state), what, f"{who}。{_how_far(one, now, standard)}", state)


def _when(one: Milestone, today: date, state: str) -> When:
    if state == "done":
        return When("已完成", "done")
    if one.opens is not None and one.opens > today:
        return When(f"{wording.by(one.opens, today).removesuffix('前')}起")
    if one.closes is not None:
        return until(one.closes, today)
    return When("今天起" if state == "now" else "还没到")


def _how_far(one: Milestone, now: RatingYear, standard: Standard) -> str:
    """What is known of the step besides its days."""
    if one.step is RatingStep.APPLYING and now.proposal is not None:
        applied = sum(one.applied is not None for one in now.proposal.entrants)
        return f"{len(now.proposal.entrants)}个支部，{applied}个已申报。"
    if one.step is RatingStep.SCORING and now.proposal is not None:
        return _to_be_scored(now.proposal, standard)
    if one.step is RatingStep.DECIDING and now.result is not None and one.done:
        return f"{now.result.minutes}。"
    if one.step is RatingStep.NOTICE and now.result is not None and now.proposal is None:
        first, last = wording.day(now.result.noticed_on), wording.day(now.result.notice_until)
        objected = f"，收到异议{len(now.objections)}件" if now.objections else ""
        return f"公示期{first}至{last}{objected}。"
    if one.step is RatingStep.PUBLISHING and now.published and now.result is not None:
        return f"{now.result.publication_minutes}。"
    return ""


def _to_be_scored(order: Order, standard: Standard) -> str:
    """待评：述职评议、组织生活会（24个支部）；党课（3个支部）。"""
    names = {one.id: wording.short(one.name) for one in standard.indicators}
    counted = Counter(chain.from_iterable(one.to_be_scored for one in order.entrants))
    open_ = {names[id_]: count for id_, count in counted.items() if id_ in names}
    found = [
        f"{wording.listed(name for name, its in open_.items() if its == count)}（{count}个支部）"
        for count in sorted(set(open_.values()), reverse=True)
    ]
    return f"待评：{'；'.join(found)}。" if found else ""


def _follow_ups(house: House, result: YearResult) -> list[tuple[date, str, str]]:
    """What bad results bring with them, by when, and the branches: the same for several of them in one."""
    together: dict[tuple[date, str], list[str]] = {}
    for one in result.results:
        for follow in ratings.follow_ups(house, one, result.published_on):
            what = f"{follow.sanction.label}{'，再回访' if follow.what == 'follow_up' else ''}"
            together.setdefault((follow.by, what), []).append(one.branch)
    return [(by, what, f"{_some(names)}。") for (by, what), names in sorted(together.items())]


def _some(names: Sequence[str]) -> str:
    return wording.listed(names[:SHOWN]) + (f"等{len(names)}个支部" if len(names) > SHOWN else "")


def afterwards(house: House, now: RatingYear) -> Iterator[StepLine]:
    """What is still to be done once the result is published."""
    for by, what, branches in _follow_ups(house, now.result) if now.result is not None else ():
        over = by < now.today
        when = When(wording.day(by)) if over else until(by, now.today)
        yield StepLine(when, what, branches, "later" if over else "now")


def last_year(visit: Visit, listed: Sequence[Branch]) -> dict[str, object]:
    """For the board: last year's result, and each listed branch's star by it, else by the roster."""
    work, year = visit.work, visit.today.year
    branches = work.ratings.with_last_year(tuple(listed), year)
    stars = {one.name: one.previous_star for one in branches}
    return {"awarded": work.ratings.published(year - 1), "last_year": stars}


def to_decide(visit: Visit) -> list[Task]:
    """For the board: what of the rating waits for the committee. The scores are gone through only before 公布 is advised."""
    year, today = rating_year.being_rated(visit.work, visit.house, visit.today), visit.today
    result = visit.work.ratings.current(year)
    if result is None:
        waits = year < today.year and bool(visit.work.ledger.find(Application, year=year))
        what = [(today, f"{year}年度星级还没有评定", "请提交机关党委会议研究，然后公示。")] if waits else []
    elif result.stage is ResultStage.PUBLISHED:
        house = standards.in_year(visit.work, visit.house, year)
        what = [one for one in _follow_ups(house, result) if today <= one[0] <= today + SOON]
    else:
        what = _about_notice(visit, result)
    return [
        Task(
            by,
            When("请研究") if by == today else until(by, today),
            name,
            why,
            link=("/board/rating", "去看"),
        )
        for by, name, why in what
    ]


def _about_notice(visit: Visit, result: YearResult) -> list[tuple[date, str, str]]:
    today, objections = visit.today, visit.work.ratings.objections(result)
    if open_ := [one for one in objections if one.upheld is None]:
        return [(today, f"{one.branch}对评定结果有异议", f"{one.text}。") for one in open_]
    again = f"{result.year}年度评定结果要重新公示"
    if any(one.upheld for one in objections):
        return [(today, again, "异议成立，请提交机关党委会议重新研究。")]
    if today <= result.notice_until:
        return []
    over = f"{result.year}年度评定结果公示期满"
    house = standards.in_year(visit.work, visit.house, result.year)
    if rating_year.changed_since_notice(visit.work, house, result, today):
        return [(today, again, "公示以后记录有改动，请提交机关党委会议重新研究。")]
    return [(today, over, "没有异议的，由机关党委书记公布。")]
