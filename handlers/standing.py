"""我们几分: in at most eight lines, the veto first, what to do next and by when [scoring 28]."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

from bot import wording
from bot.affairs.house import House
from bot.affairs.ranking import answer, side_by_side
from bot.affairs.ratings import labels
from bot.affairs.standings import as_read_by, year_of
from bot.chat import Picture, Reply
from bot.conversation import earlier_years
from bot.conversation.router import Message, Router
from bot.documents.standing_picture import standing_picture, text_bars
from bot.domain import permissions
from bot.domain.measures.outcome import Advice, Loss, rounded
from bot.domain.publication import Result
from bot.domain.refusal import NotAllowed
from bot.domain.scoring import Score, Standing
from bot.domain.standard import Indicator
from bot.ground.fonts import ChineseFont
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.score_cues import ScoreCue
from bot.store.work import Work

routes = Router()

NEXT_STEPS = 2
SOON = timedelta(days=62)
"""So long before it is too late it is said that something costs the stars."""
WORST = 2
REASONS = 3
"""So many reasons of each indicator when a whole aspect is asked for; one indicator alone shows all of its own."""

FOUND = 6
"""So much of what was found for one reason, unless one indicator alone is asked for."""
ROOM = 1700
"""Bytes for the reasons; the rest of the 2048 is for what stands below them."""


@routes.on(Intent.QUERY_STANDING, title="我们几分", examples=("我们几分", "制度执行扣了多少"), reads=True)
def our_standing(message: Message, work: Work) -> Reply:
    if (by_roster := earlier_years.only_its_star(message, work)) is not None:
        return Reply(by_roster)
    told = _standing(message, work)
    told = replace(told, text=f"{earlier_years.of_a_part(message, work)}{told.text}")
    told = replace(told, text=f"{told.text}{earlier_years.last_year_too(message, work)}")
    kept_back = message.says(ScoreCue.RANK) and not permissions.may_rank(message.sender)
    return replace(told, text=f"{told.text}\n各支部的名次只有机关党委能查。") if kept_back else told


def _standing(message: Message, work: Work) -> Reply:
    branch = str(message.slots.get("branch", message.sender.branch))
    if (
        branch == "all"
        and message.says(Cue.OURS)
        and message.says(ScoreCue.RANK)
        and not permissions.may_rank(message.sender)
    ):
        branch = message.sender.branch  # 咱们多少分，全院排第几
    if branch == "all":
        return _of_all(message, work)
    house, today = message.house, message.today
    year = int(message.slots.get("year", today.year))
    indicator, aspect = message.slots.get("indicator"), message.slots.get("aspect")
    weakest = message.slots.get("what") == "weak_spots"
    asks_detail = indicator is not None or aspect is not None
    published = work.ratings.published(year)
    result = published.of(branch) if published is not None else None
    # what was published is for everybody to read; what it was made of is not
    if result is not None and not asks_detail and not message.says(ScoreCue.WHY):
        return Reply(_published(result, year, house))
    if (
        year < today.year
        and result is None
        and not work.records.find(branch, date(year, 1, 1), date(year, 12, 31))
    ):
        return Reply(earlier_years.before_our_time(message, work, branch, year))
    if (
        result is None
        and message.says(Cue.STAR_RATING)
        and (star := earlier_years.star_by_roster(message, work, branch, year))
    ):
        return Reply(f"{branch}：{star}")
    now = as_read_by(message.sender, year_of(work, house, message.sender, branch, year, today), today)
    # a group conversation reads totals only, whoever asks [privacy 2]
    may_detail = permissions.may_read_detail(message.sender, branch, today)
    in_detail = may_detail and not message.address.chat
    if asks_detail and not may_detail:
        raise NotAllowed("支部书记、支委或党小组长")
    if not in_detail:
        hidden = (
            ["扣在哪里，只有书记、支委和组长能查。"]
            if (weakest or message.says(ScoreCue.WHY)) and not may_detail
            else []
        )
        return Reply(_lines([*hidden, *_summary(now, in_detail=False)]))
    if weakest:
        return Reply(_lines([_by_aspect(now), *_why(now)[1:]]))
    if asks_detail:
        score = now.score(indicator) if indicator is not None else None
        return Reply(_lines(_aspect(now, str(aspect)) if score is None else _one(now, score)))
    if message.says(ScoreCue.PICTURE):
        return _picture(now, house.font)
    if not message.alone:
        return Reply(_beside_others(now))
    differs = permissions.may_rank(message.sender) and now.final_attainable != now.attainable
    ranked = (
        [f"排名用的是连日常检查算的综合分，最高可达{wording.points(now.final_attainable)}。"]
        if differs
        else []
    )
    first, *rest = _told(message, now)
    rated = filter(None, [earlier_years.beside_its_result(work, branch, year)])
    return Reply(_lines([*rated, first, *([] if message.says(ScoreCue.WHY) else ranked), *rest]))


def _told(message: Message, now: Standing) -> list[str]:
    if not message.says(ScoreCue.WHY) and message.slots.get("what") != "one_indicator":
        return _summary(now, in_detail=True)
    if message.says(ScoreCue.STARS) and not now.vetoes and not now.lost:  # 没扣分为啥才三星
        return _summary(now, in_detail=True)
    head, *why = _why_in_short(now) if message.says(ScoreCue.IN_SHORT) else _why(now)
    whose = str(message.slots.get("branch", message.sender.branch))
    head = whose * bool(message.sender.roles and whose not in head) + head
    stars = _veto(now, in_detail=True) if now.vetoes else _stars(now)
    return [head, *[stars] * message.says(ScoreCue.STARS), *why]


def _of_all(message: Message, work: Work) -> Reply:
    """Whoever may compare the branches reads them side by side."""
    if not permissions.may_rank(message.sender):
        raise NotAllowed("机关党委")
    year = int(message.slots.get("year", message.today.year))
    compared = side_by_side(work, message.house, message.sender, year, message.today)
    return answer(compared, message.slots.get("star"))


def _picture(now: Standing, font: ChineseFont | None) -> Reply:
    """The picture with its totals in words; bars of characters where there is no font."""
    drawn = standing_picture(now, font)
    if drawn is None:
        return Reply(text_bars(now))
    return Reply(
        _lines(_summary(now, in_detail=False)), picture=Picture(f"{now.branch}{now.year}年度得分.png", drawn)
    )


def _lines(lines: Sequence[str]) -> str:
    return "\n".join(lines)


# ---------------------------------------------------------------------- the sentences


def _beside_others(now: Standing) -> str:
    """One of several that are compared, with what keeps it from more stars."""
    head = f"{now.branch}：已扣{wording.points(now.lost)}，最高可得{wording.points(now.attainable)}，{_best(now)}。"
    if now.not_applied:
        return _lines([head, *_worst(now)])
    is_capped = now.star_attainable != now.star_without_veto
    why = [_veto(now, in_detail=True)] if now.vetoes else [_as_applied(now).lstrip("：") + "。"] * is_capped
    return _lines([head, *why, *_worst(now)])


def _best(now: Standing) -> str:
    return "没有申报" if now.not_applied else f"最高能评{wording.star(now.star_attainable)}"


def _summary(now: Standing, *, in_detail: bool) -> list[str]:
    """The points in one line, then what they are good for; at most six lines in all. A member reads totals only."""
    lines = [
        f"{_whose(now)}已扣{wording.points(now.lost)}，最高可得{wording.points(now.attainable)}{_daily(now)}。"
    ]
    lines += [_stars(now)] if now.not_applied or not now.vetoes else []
    lines += [_veto(now, in_detail=in_detail)] if now.vetoes else []
    if not in_detail:
        return [*lines, wording.DISCLAIMER]
    lines += [*_at_stake(now), *_worst(now)]
    steps = [f"{wording.by(step.by, now.as_of)}{wording.to_do(step)}" for step, _ in _next(now)[:NEXT_STEPS]]
    lines += [f"接下来：{'；'.join(steps)}。"] if steps else []
    return [*lines, f"每一项的得分请说“{_in_detail(now)}”。{wording.DISCLAIMER}"]


def _published(result: Result, year: int, house: House) -> str:
    daily = f"，日常检查{wording.points(result.daily)}" if result.daily is not None else ""
    return (
        f"{result.branch} {year}年度评定结果：{wording.star(result.star)}（{labels(house, result)}）。\n"
        f"年度考评{wording.points(result.annual)}{daily}，综合{wording.points(result.final)}。"
    )


def _why(now: Standing) -> list[str]:
    """Every indicator that lost points, the dearest first, each with its first reasons, as far as one message holds."""
    lost = sorted((score for score in now.scores if score.lost > 0), key=lambda score: -score.lost)
    lines = [
        _head(now),
        f"已扣{wording.points(now.lost)}，最高可得{wording.points(now.attainable)}"
        + ("：" if lost else "。"),
    ]
    told = 0
    for score in lost:
        more = [
            f"{score.indicator.id} {score.indicator.name}扣{wording.points(score.lost)}",
            *_reasons(score, WORST),
        ]
        if len(_lines([*lines, *more]).encode()) > ROOM:
            break
        lines += more
        told += 1
    if told < len(lost):
        rest = wording.listed(f"{s.indicator.id}扣{wording.number(s.lost)}分" for s in lost[told:])
        lines.append(f"其余：{rest}。问“为什么扣{lost[told].indicator.name}”可看原因。")
    return [*lines, wording.DISCLAIMER]


def _by_aspect(now: Standing) -> str:
    lost = {
        one.name: sum((score.lost for score in now.scores if score.indicator.aspect == one.id), Decimal(0))
        for one in now.standard.aspects
    }
    dearest = sorted((name for name in lost if lost[name]), key=lambda name: -lost[name])
    told = wording.listed(f"{name}{wording.points(lost[name])}" for name in dearest)
    return f"{_whose(now)}扣得最多的方面：{told}。" if told else f"{_whose(now)}各方面都没有扣分。"


def _in_detail(now: Standing) -> str:
    return f"{now.year}年扣分明细" if now.as_of.year > now.year else "扣分明细"


def _why_in_short(now: Standing) -> list[str]:
    """The dearest indicators by name, and how to ask for more."""
    lost = sorted((score for score in now.scores if score.lost > 0), key=lambda score: -score.lost)
    if not lost:
        return [f"{_head(now)}：没有扣分。"]
    names = wording.listed(
        f"{wording.short(one.indicator.name)}{wording.points(one.lost)}" for one in lost[:REASONS]
    )
    return [
        f"已扣{wording.points(now.lost)}，{_best(now)}。扣得最多的是：{names}。",
        f"想看每一项的原因，请说“{_in_detail(now)}”。",
    ]


def _aspect(now: Standing, aspect: str) -> list[str]:
    """One aspect: its sums, and every indicator of it that lost points, with the first reasons."""
    scores = [score for score in now.scores if score.indicator.aspect == aspect]
    lost = sum((score.lost for score in scores), Decimal(0))
    pending = sum((score.pending for score in scores), Decimal(0))
    lines = [
        _head(now),
        f"{now.standard.aspect_name(aspect)}：已扣{wording.points(lost)}，待评和未到期{wording.points(pending)}。",
    ]
    for score in scores:
        if score.lost > 0:
            lines += [_indicator(score), *_reasons(score, REASONS)]
    return [*lines, wording.DISCLAIMER]


def _one(now: Standing, score: Score) -> list[str]:
    """One indicator with all its reasons, and what can still be done about it."""
    steps = [
        _step(now, step, indicator) for step, indicator in now.steps() if indicator.id == score.indicator.id
    ]
    return [
        _head(now),
        _indicator(score),
        *_reasons(score, len(score.losses), whole=True),
        *steps[:NEXT_STEPS],
        wording.DISCLAIMER,
    ]


def _head(now: Standing) -> str:
    until = wording.day(now.as_of) if now.as_of.year == now.year else wording.full_day(now.as_of)
    return f"{now.branch} {now.year}年度（截至{until}）"


def _whose(now: Standing) -> str:
    """第三党支部今年, or the year by its number once it is over."""
    return f"{now.branch}今年" if now.as_of.year == now.year else f"{now.branch}{now.year}年"


def _veto(now: Standing, *, in_detail: bool) -> str:
    """What shuts the higher stars, by its reason where there is only one."""
    failed = now.vetoes[0]
    cap = f"最高评{wording.star(failed.veto.cap_star)}"
    scores = [score for id_ in failed.failed if (score := now.score(id_)) is not None]
    losses = [loss for score in scores for loss in score.losses]
    if not in_detail or not losses:
        return f"一票否决：未达到“{failed.veto.name}”，{cap}。"
    if len(losses) == 1:
        lost = max(one.lost for one in scores)
        its_part = f"，扣{wording.points(lost)}" if lost < sum(one.lost for one in now.scores) else ""
        return f"一票否决：{losses[0].text}{its_part}，{cap}。"
    names = wording.listed(wording.short(score.indicator.name) for score in scores)
    return f"一票否决：{names}扣了分，没有做到“{failed.veto.name}”，{cap}。"


def _daily(now: Standing) -> str:
    """Of the quarters' inspections only where they took something off."""
    return f"，日常检查{wording.points(now.daily)}" if now.daily is not None and now.daily < 100 else ""


def _stars(now: Standing) -> str:
    if now.not_applied:
        return "申报已截止，本支部没有申报，按规定列为后进党支部。"
    return f"照现在，最高能评{wording.star(now.star_attainable)}{_as_applied(now)}。"


def _as_applied(now: Standing) -> str:
    best, enough_for = wording.star(now.star_attainable), wording.star(now.star_without_veto)
    return f"：分数够{enough_for}，但申报的是{best}，评定不高于申报" if best != enough_for else ""


def _worst(now: Standing) -> list[str]:
    """The dearest indicators with a reason each, without the one that the veto has told of."""
    told = now.vetoes[0].failed if now.vetoes else ()
    lost = sorted(
        (
            score
            for score in now.scores
            if score.lost > 0 and (score.indicator.id not in told or len(told) > 1)
        ),
        key=lambda score: -score.lost,
    )
    return ["扣分：" + "；".join(map(_dear, lost[:WORST])) + "。"] if lost else []


def _dear(score: Score) -> str:
    more = "等" if len(score.losses) > 1 else ""
    return f"{score.losses[0].text}{more}，扣{wording.points(score.lost)}"


def _next(now: Standing) -> list[tuple[Advice, Indicator]]:
    """What costs stars comes before what costs points, once it is due soon."""
    soon = now.as_of + SOON
    return sorted(now.steps(), key=lambda pair: pair[0].by > soon or now.cap_if_lost(pair[1]) is None)


def _step(now: Standing, step: Advice, indicator: Indicator) -> str:
    cap = now.cap_if_lost(indicator)
    saves = f"保{wording.points(rounded(step.points))}" if cap is None else f"不做最高评{wording.star(cap)}"
    return f"下一步：{wording.by(step.by, now.as_of)}{wording.to_do(step)}（{saves}）"


def _at_stake(now: Standing) -> list[str]:
    """The indicators that still miss something and would cost the stars, not their few points."""
    open_: dict[str, int] = {}
    for step, indicator in now.steps():
        cap = now.cap_if_lost(indicator)
        if cap is not None and step.by <= now.as_of + SOON:
            open_[wording.short(indicator.name)] = cap
    if not open_:
        return []
    return [f"保星级：{wording.listed(open_)}还没有做完，缺一项最高评{wording.star(min(open_.values()))}。"]


def _indicator(score: Score) -> str:
    indicator = score.indicator
    head = f"{indicator.id} {indicator.name}"
    if score.state == "awaiting_score":
        return f"{head}：{wording.points(indicator.points)}，待评。"
    if score.state == "not_applicable":
        return f"{head}：不适用，按{wording.points(score.earned)}计。"
    if score.state == "waived":
        return f"{head}：已豁免，按满分{wording.points(indicator.points)}计。"
    return (
        f"{head}（{wording.points(indicator.points)}）：已得{wording.points(score.earned)}，"
        f"已扣{wording.points(score.lost)}，未到期{wording.points(score.pending)}。"
    )


def _reasons(score: Score, most: int, *, whole: bool = False) -> list[str]:
    """The first reasons; `whole` with everything that was found for each."""
    alone = score.lost if len(score.losses) == 1 else None  # half a hundredth is rounded once
    lines = [f"  {_reason(loss, alone, whole=whole)}" for loss in score.losses[:most]]
    rest = len(score.losses) - most
    return [*lines, f"  另有{rest}处。"] if rest > 0 else lines


def _reason(loss: Loss, points: Decimal | None, *, whole: bool) -> str:
    found, more = loss.facts, ""
    if len(found) > FOUND and not whole:
        found, more = found[:FOUND], f"等{len(found)}处"
    facts = f"：{wording.listed(found)}{more}" if found else ""
    return f"{loss.text}，扣{wording.points(points or rounded(loss.points))}{facts}"
