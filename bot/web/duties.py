"""Branches × duties: a word for each cell, and what lies behind it."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from bot import wording
from bot.affairs import glance
from bot.affairs.glance import Glance, Held
from bot.affairs.kept import Whole
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.duties import Duty, kinds, rhythm
from bot.domain.people import Branch
from bot.domain.progress import ShortProgress
from bot.domain.scoring import Score, Standing
from bot.domain.standard import Standard
from bot.store.standings import Sum
from bot.web.near import ends

TALKS = "谈心谈话"
_EVERY: Mapping[str, str] = {
    "month": "每月1次",
    "quarter": "每季度1次",
    "half_year": "每半年1次",
    "year": "每年1次",
}


@dataclass(frozen=True, slots=True)
class DutyCell:
    """`state` repeats the word in colour: done, late, soon, later, none."""

    duty: str
    words: str
    state: str
    behind: str


@dataclass(frozen=True, slots=True)
class DutyRow:
    branch: Branch
    cells: tuple[DutyCell, ...]

    @property
    def fine(self) -> bool:
        """Nothing lacks, and nothing ends within a week."""
        return not any(cell.state in ("late", "soon") for cell in self.cells)


@dataclass(frozen=True, slots=True)
class Total:
    """All branches together: so many had to be by today, so many were."""

    duty: str
    whole: Sum

    @property
    def share(self) -> str:
        """98.6%, cut: what is not whole never reads as if it were."""
        tenths = self.whole.done * 1000 // self.whole.required if self.whole.required else 1000
        return "100%" if tenths == 1000 else f"{tenths // 10}.{tenths % 10}%"


def short(event: Event) -> str:
    """党员大会: a column is narrow."""
    return EVENT_NAMES[event].removeprefix("支部")


def row(now: Glance) -> DutyRow:
    cells = [_cell(now, tally) for tally in now.life.values()]
    return DutyRow(now.branch, (*cells, *_talks(now)))


def totals(whole: Whole, standard: Standard) -> list[Total]:
    """In the order of the columns."""
    meetings = [Total(short(event), whole[event]) for event in kinds(standard)]
    talks = whole.sums.get(glance.TALKS)
    # where talks are still to be held nobody is behind: no branch is named
    return [*meetings, *([Total(TALKS, Sum(talks.required, talks.done))] if talks is not None else [])]


def together(branches: Iterable[Branch]) -> str:
    """第三、第九党支部"""
    names = [branch.name for branch in branches]
    if all(name.endswith(_ENDING) for name in names):
        return f"{wording.listed(name.removesuffix(_ENDING) for name in names)}{_ENDING}"
    return wording.listed(names)


_ENDING = "党支部"

# ---------------------------------------------------------------------- one cell


def _cell(now: Glance, tally: ShortProgress) -> DutyCell:
    words, state = _in_a_word(now, tally)
    return DutyCell(short(tally.event), words, state, _behind(now, tally))


def _in_a_word(now: Glance, tally: ShortProgress) -> tuple[str, str]:
    score = now.score(tally.event)
    if not tally.owed:
        return "不设", "none"
    if score is not None and score.state == "waived":
        return "已豁免", "done"
    if len(tally.missing) == 1:
        return f"缺{tally.missing[0].period.name}", "late"
    if tally.missing:
        return f"缺{len(tally.missing)}次", "late"
    if tally.open:
        when = ends(tally.open[0].due_on, tally.today)
        return when.words, when.state or "later"
    return "已开", "done"


def _talks(now: Glance) -> list[DutyCell]:
    """How many talks are still to be held; with whom, the secretary knows."""
    if now.talks is None:
        return []
    asked, left = now.talks.asked, now.talks.left
    if not left:
        return [DutyCell(TALKS, "已谈", "done", f"应谈{asked}人，都谈过了。")]
    told = f"应谈{asked}人，还有{left}人今年没有谈过，名单在支部书记那里。{_at_stake(now.standing, now.talks_score)}"
    return [DutyCell(TALKS, f"差{left}人", "later", told)]


# ---------------------------------------------------------------------- the sentences


def _behind(now: Glance, tally: ShortProgress) -> str:
    if not tally.owed:
        return "本支部不设，不扣分。"
    parts = [_every(now, tally.event), _lacking(tally), _to_come(tally)]
    if not tally.missing and not tally.open:
        parts.append("都开了。")
    latest = now.latest.get(tally.event)
    if latest is not None:
        parts.append(f"最近一次{held(latest)}。")
    score = now.score(tally.event)
    parts.append(_lost(now.standing, score))
    if tally.open:
        parts.append(_at_stake(now.standing, score))
    return "".join(parts)


def _every(now: Glance, event: Event) -> str:
    if event is Event.FRIDAY_STUDY:
        return "每个工作周五。"
    each = "每组" if event is Event.GROUP_MEETING else ""
    return f"{each}{_EVERY[rhythm(now.standing.standard)[event]]}。"


def _lacking(tally: ShortProgress) -> str:
    return f"{wording.listed(map(period, tally.missing))}没有开。" if tally.missing else ""


def _to_come(tally: ShortProgress) -> str:
    if not tally.open:
        return ""
    names = wording.listed(map(period, tally.open))
    return f"{names}还没有开，{wording.day_of_week(tally.open[0].due_on)}到期。"


def period(duty: Duty) -> str:
    """11月; 第二党小组11月"""
    return f"{wording.group_name(duty.group) if duty.group is not None else ''}{duty.period.name}"


def held(one: Held) -> str:
    """11月18日15:00，应到5人，实到5人"""
    return f"{wording.day(one.on)}{one.starts_at or ''}，应到{one.due}人，实到{one.present}人"


def _lost(standing: Standing, score: Score | None) -> str:
    if score is None or score.lost == 0:
        return "没有扣分。"
    barred = [failed.veto.cap_star for failed in standing.vetoes if score.indicator.id in failed.failed]
    cap = f"，最高评{wording.star(min(barred))}" if barred else ""
    return f"已扣{wording.points(score.lost)}{cap}。"


def _at_stake(standing: Standing, score: Score | None) -> str:
    """What it costs not to do what is still open."""
    cap = standing.cap_if_lost(score.indicator) if score is not None else None
    return f"不做完，最高评{wording.star(cap)}。" if cap is not None else ""
