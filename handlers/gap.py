"""离五星还差多少, 改完能到几分: the way to a star, cheapest first, and what would be if [scoring 28]."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import duties
from bot.affairs.standings import as_read_by, is_still_to_be_rated, year_of
from bot.chat import Reply
from bot.conversation import earlier_years
from bot.conversation.router import Message, Router
from bot.conversation.slots import year_meant
from bot.conversation.what_is_put_right import month_named
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.facts import BranchYear
from bot.domain.forecast import Outlook, annual_needed, cheapest, if_closed, if_held, if_logged, open_items
from bot.domain.measures.kind import OfRecords
from bot.domain.measures.meeting_count import MeetingCount
from bot.domain.measures.outcome import ZERO, Advice, rounded
from bot.domain.rectification import Item
from bot.domain.refusal import NotAllowed, OneBranchOnly
from bot.domain.scoring import Standing, standing
from bot.domain.standard import Indicator
from bot.language.intents import Intent
from bot.language.marking.score_cues import ScoreCue
from bot.store.work import Work

routes = Router()

WAYS, LEAST = 6, 2
"""So many ways are told, and at least so many beside those that decide the stars."""
GONE = 8
NEAR = timedelta(days=92)
"""So long ahead what decides the stars is told before everything else."""
COMPUTED = "以上为推算，没有登记任何内容。"


@routes.on(Intent.QUERY_GAP, title="离几星还差多少", examples=("离五星还差多少",), reads=True)
def gap(message: Message, work: Work) -> Reply:
    now = as_read_by(message.sender, _facts(message, work), message.today)
    wanted = int(message.slots.get("star", now.standard.bands[0].star))
    detail = (
        permissions.may_read_detail(message.sender, now.branch, message.today) and not message.address.chat
    )
    lines = [
        *filter(None, [earlier_years.beside_its_result(work, now.branch, now.year)]),
        f"{now.branch}{f'{now.year}年度' * (now.year != message.today.year)} 距{wording.star(wanted)}级（截至{wording.day(now.as_of)}）",
        *_verdict(now, wanted, detail=detail),
    ]
    if detail:
        lines += [*_ways(now, wanted), *_gone(now)]
    return Reply("\n".join([*lines, wording.DISCLAIMER]), aside=_aside(message, now, wanted))


@routes.on(Intent.QUERY_WHAT_IF, title="推算得分", examples=("这两项整改月底前改完能到几分",), reads=True)
def what_if(message: Message, work: Work) -> Reply:
    facts = _facts(message, work)
    if not permissions.may_read_detail(message.sender, facts.branch.name, message.today):
        raise NotAllowed("支部书记、支委或党小组长")
    events = [Event(code) for code in message.slots.get("events", ())]
    lines = _if_caught_up(message, work, facts, events) or (
        _if_meetings(message, facts, events) if events else _if_items(message, facts)
    )
    return Reply("\n".join([*lines, COMPUTED]), aside="推算结果已私信您。")


def _facts(message: Message, work: Work) -> BranchYear:
    branch, today = str(message.slots.get("branch", message.sender.branch)), message.today
    if message.roster.branch(branch) is None:
        raise OneBranchOnly
    year = year_meant(message)
    if not (work.ratings.published(year) or is_still_to_be_rated(work, [branch], today.year - 1, today)):
        year = today.year
    return year_of(work, message.house, message.sender, branch, year, today)


# ---------------------------------------------------------------------- the way to a star


def _verdict(now: Standing, wanted: int, *, detail: bool) -> list[str]:
    """Whether it can still be reached, and what bars it."""
    lines, cap = [], wanted
    for failed in now.vetoes:
        if wanted in failed.veto.applies_to_stars and failed.veto.cap_star < wanted:
            lost, cap = wording.listed(failed.failed), min(cap, failed.veto.cap_star)
            what = f"（{lost}已扣分）" if lost and detail else ""
            lines.append(
                f"一票否决：未达到“{failed.veto.name}”{what}，{_year(now)}最高评{wording.star(failed.veto.cap_star)}，"
                f"{'除非机关党委会议豁免' if failed.veto.waiver_allowed else '不能豁免'}。"
            )
    if now.not_applied:
        lines.append("申报已截止，本支部没有申报，按规定列为后进党支部。")
    elif now.applied is not None and now.standard.award_is_capped and now.applied < wanted:
        applied = wording.star(now.applied)
        bound = f"没有否决也评不到{wording.star(wanted)}" if cap < now.applied else f"最高评{applied}"
        lines.append(f"{_year(now)}申报的是{applied}级，{bound}。")
    needed = annual_needed(now.standard, wanted, now.quarters)
    least = next(band.min for band in now.standard.bands if band.star == wanted)
    if now.attainable < needed:
        lines.append(
            f"综合最高可达{wording.points(now.final_attainable)}，低于{wording.points(least)}，{_year(now)}评不上{wording.star(wanted)}。"
        )
    elif now.earned >= needed:
        lines.append(
            f"年度考评已得{wording.points(now.earned)}，分数已够：和日常检查合起来，综合分能到{wording.points(least)}以上。"
        )
    else:
        lines.append(
            f"年度考评已得{wording.points(now.earned)}，至少要{wording.points(needed)}，还差{wording.points(needed - now.earned)}；"
            f"还能争取的有{wording.points(now.pending)}。"
        )
    return lines


def _ways(now: Standing, wanted: int) -> list[str]:
    """What costs the stars first, then most points for the least work; all of it together is what can still be had."""
    short = annual_needed(now.standard, wanted, now.quarters) - now.earned
    within_reach = ZERO < short <= now.pending
    decisive = [pair for pair in cheapest(now) if _decides(now, pair)]
    others = [pair for pair in cheapest(now) if pair not in decisive]
    told = decisive + (others[: max(WAYS - len(decisive), LEAST)] if within_reach else [])
    lines, gained = [], ZERO
    for number, (step, _) in enumerate(told, 1):
        gain = rounded(step.points)
        enough = gained < short <= gained + gain
        gained += gain
        lines.append(
            f"{number}. {wording.by(step.by, now.as_of)}{wording.to_do(step)}，{wording.points(gain)}{'（做到这里分数就够）' if enough else ''}"
        )
    if decisive:
        cap = min(now.cap_if_lost(indicator) or wanted for _, indicator in decisive)
        which = f"前{len(decisive)}项" if len(told) > len(decisive) else "以下各项"
        lines.insert(0, f"{which}关系一票否决，缺一项最高评{wording.star(cap)}：")
    return [*lines, *_rest(now, told)] if within_reach else lines


def _decides(now: Standing, pair: tuple[Advice, Indicator]) -> bool:
    """Whether it costs the stars, and its time is near."""
    step, indicator = pair
    return step.by <= now.as_of + NEAR and now.cap_if_lost(indicator) is not None


def _rest(now: Standing, told: list[tuple[Advice, Indicator]]) -> list[str]:
    """What was not told of what can still be had, so that everything adds up."""
    left = {score.indicator.id: score.pending for score in now.scores}
    for step, indicator in told:
        left[indicator.id] -= rounded(step.points)
    awaiting = {score.indicator.id for score in now.scores if score.state == "awaiting_score"}
    others = {
        wording.short(score.indicator.name): left[score.indicator.id]
        for score in sorted(now.scores, key=lambda score: -left[score.indicator.id])
        if left[score.indicator.id] > 0 and score.indicator.id not in awaiting
    }
    lines = []
    if others:
        names = [f"{name}{wording.points(points)}" for name, points in others.items()][:GONE]
        more = f"等{len(others)}项" if len(others) > GONE else ""
        lines.append(
            f"其余还有{wording.listed(names)}{more}，共{wording.points(sum(others.values(), ZERO))}。"
        )
    if to_score := sum((left[id_] for id_ in awaiting), ZERO):
        lines.append(f"另有{wording.points(to_score)}待检查组评分。")
    return lines


def _gone(now: Standing) -> list[str]:
    """What can no longer be won this year, the dearest first."""
    lost = sorted((score for score in now.scores if score.lost > 0), key=lambda score: -score.lost)
    told = [f"{wording.short(score.indicator.name)}{wording.points(score.lost)}" for score in lost[:GONE]]
    more = f"等{len(lost)}项" if len(lost) > GONE else ""
    is_over = now.year < now.as_of.year
    head, tail = (
        ("已经扣掉", "因为漏登扣的，补登后恢复；检查组扣的不变。") if is_over else ("今年已不能得", "")
    )
    return [f"{head}：{wording.listed(told)}{more}，共{wording.points(now.lost)}。{tail}"] if lost else []


def _year(now: Standing) -> str:
    return "今年" if now.year == now.as_of.year else f"{now.year}年度"


def _aside(message: Message, now: Standing, wanted: int) -> str:
    """What a group may hear: totals, whoever asks."""
    if not message.address.chat:
        return ""
    return "\n".join(
        [f"{now.branch} 距{wording.star(wanted)}级", *_verdict(now, wanted, detail=False), wording.DISCLAIMER]
    )


# ---------------------------------------------------------------------- what if


def _if_items(message: Message, facts: BranchYear) -> list[str]:
    items = _chosen(message, open_items(facts))
    if not items:
        return [f"{facts.branch.name}没有未销号的整改问题，得分不变。"]
    on = message.particulars.by_when(message.today)
    done, left = if_closed(facts, {item.number for item in items}, on)
    names = wording.listed(f"“{item.problem}”" for item in items)
    return [
        f"推算：{facts.branch.name}{wording.day(on)}前把{names}整改完成并验收销号，其余都按期做到：",
        _outlook(done),
        f"如果不改：{_outlook(left)}",
    ]


def _chosen(message: Message, items: list[Item]) -> list[Item]:
    """The numbers said, as they stand in the list of open problems; all of them without such a number."""
    said = [str(number) for number in message.slots.get("items", ())]
    by_number = [item for item in items if item.number in said]
    by_place = [item for place, item in enumerate(items, 1) if str(place) in said]
    return by_number or by_place or items


def _outlook(end: Outlook) -> str:
    daily = f"，日常检查{wording.points(end.daily)}" if end.daily is not None else ""
    return f"年度考评最高可得{wording.points(end.annual)}{daily}，综合最高可达{wording.points(end.final)}，{wording.star(end.star)}。"


def _from_to(before: str, after: str) -> str:
    return f"{before}不变" if before == after else f"由{before}到{after}"


def _if_meetings(message: Message, facts: BranchYear, events: list[Event]) -> list[str]:
    lines = []
    for event in events:
        if message.says(ScoreCue.IF_NOT_HELD):
            lines.append(_if_not_held(facts, event))
            continue
        groups = range(1, facts.branch.groups + 1) if event is Event.GROUP_MEETING else (None,)
        before, after = if_held(facts, event, list(groups))
        changed = [
            f"{new.indicator.name}由{wording.number(old.earned)}分到{wording.points(new.earned)}"
            for old, new in zip(before.scores, after.scores, strict=True)
            if new.earned != old.earned
        ]
        lines.append(f"推算：{facts.branch.name}再开一次{EVENT_NAMES[event]}（全员到会）：")
        lines.append(
            f"{wording.listed(changed)}。" if changed else "得分不变：本期已经开过，或这一项的分数已经扣完。"
        )
        lines.append(
            f"年度考评已得{_from_to(wording.points(before.earned), wording.points(after.earned))}，"
            f"综合最高可达{_from_to(wording.points(before.final_attainable), wording.points(after.final_attainable))}。"
        )
    return lines


def _if_caught_up(message: Message, work: Work, facts: BranchYear, events: list[Event]) -> list[str]:
    """Of meetings whose time is over; nothing where he asks about problems, or none is unlogged."""
    is_of_meetings = events or (
        message.particulars.only_supposes_catching_up
        and not (open_items(facts) or "items" in message.slots or message.particulars.is_of_a_problem)
    )
    if not is_of_meetings or not message.particulars.is_of_catching_up or message.says(ScoreCue.IF_NOT_HELD):
        return []
    year = date(facts.year, 1, 1), date(facts.year, 12, 31)
    first, last = month_named(message) or year
    unlogged = duties.unlogged(work, message.house, message.sender, facts.branch, first, last, message.today)
    missed = [one for one in unlogged if one.is_over(message.today) and (not events or one.event in events)]
    if not missed:
        return []
    before, after = if_logged(facts, [(one.event, one.due_on, one.whose) for one in missed])
    return [
        f"推算：{facts.branch.name}补登{duties.listed(missed, when=True)}（全员到会）：",
        f"已扣{_from_to(wording.points(before.lost), wording.points(after.lost))}，"
        f"综合最高可达{_from_to(wording.points(before.final_attainable), wording.points(after.final_attainable))}。",
        "当时确实开过的才能补登；现在补开，不算那一期的。",
    ]


def _if_not_held(facts: BranchYear, event: Event) -> str:
    """What is at stake when the period ends without it."""
    now = standing(facts)
    steps = [
        (step, score.indicator)
        for score in now.scores
        if isinstance(score.indicator.measure, OfRecords) and event in score.indicator.measure.events
        for step in score.steps
    ]
    if not steps:
        return f"{facts.branch.name}本期{EVENT_NAMES[event]}已经开过。{_each_missing(now, event)}"
    told = wording.listed(
        f"{indicator.name}扣{wording.points(rounded(step.points))}（{wording.by(step.by, now.as_of)}{step.text}）"
        for step, indicator in steps
    )
    return f"推算：如不召开，{told}。"


_PERIODS = {"month": "1个月", "quarter": "1个季度", "half_year": "半年", "year": "1次"}


def _each_missing(now: Standing, event: Event) -> str:
    """What every further period without it costs, by the standard."""
    prices = [
        f"{score.indicator.name}每少{_PERIODS[given.period]}扣{wording.points(given.deduct_per_missing)}"
        for score in now.scores
        for given in [score.indicator.measure]
        if isinstance(given, MeetingCount) and event in given.events and given.topic_tag is None
    ]
    return f"以后各期{wording.listed(prices)}。" if prices else "不再开也不扣分。"
