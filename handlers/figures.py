"""出勤率最低的三个支部, 每个月请假多少, 比上个月呢: the rows that are asked for, under a head that says what they are."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from bot import wording
from bot.affairs import ranking
from bot.affairs.figure_names import FigureName
from bot.affairs.figures import Counting, may_compare
from bot.chat import Reply
from bot.conversation import in_doubt
from bot.conversation.figure_asked import as_asked
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import period_of
from bot.domain import figures, permissions
from bot.domain.activity import Event
from bot.domain.figures import Across, End, Quantity, Tallied, from_its_end
from bot.domain.measures.outcome import rounded
from bot.domain.refusal import NotAllowed
from bot.language.figures.question import FIGURES, rises
from bot.language.figures.words import UNKNOWN
from bot.language.intents import Intent, Slots
from bot.store.work import Work

routes = Router()

ROOM = 1600
"""Bytes for the rows."""
_ROWS = {
    Across.NOTHING: "",
    Across.BRANCH: "个支部",
    Across.GROUP: "个党小组",
    Across.PERSON: "人",
    Across.MONTH: "个月",
    Across.QUARTER: "个季度",
    Across.MEETING: "次",
    Across.KIND: "种",
}
_LIMITS = {"below": "不到", "at_most": "不超过", "at_least": "达到", "above": "超过"}
_ONLY_HIS_OWN = "支部之间的比较，机关党委才能看。本支部的是："


@routes.on(
    Intent.QUERY_MISSING,
    title="比一比数字",
    reads=True,
    audience=Audience.BRANCH,
    about=FIGURES,
    in_group=wording.IN_PRIVATE,
)
def compared(message: Message, work: Work) -> Reply:
    slots = message.slots
    events = tuple(map(Event, slots.get("events", ())))
    counting = as_asked(message, Tallied(Quantity(slots["figure"]), events, "per_head" in slots), work)
    lead = [in_doubt.NOT_SURE] * (UNKNOWN in slots)
    by, today = message.sender, message.today
    if not may_compare(by, counting.figure):
        if not permissions.may_read_detail(by, by.branch, today):
            raise NotAllowed("机关党委")
        if counting.across is Across.BRANCH or list(counting.branches) != [by.branch]:
            lead, slots = [_ONLY_HIS_OWN], {}
            across = Across.NOTHING if counting.across is Across.BRANCH else counting.across
            counting = replace(counting, across=across, branches=[by.branch])
    if counting.across is Across.PERSON and "limits" not in slots:
        if len(counting.branches) > 1:
            return Reply("个人不排名次。可以划一条线来问，例如“请假超过10次的有谁”“学时不到32的有谁”。")
        lead, slots = [*lead, "个人不排名次，下面按名册的顺序。"], {}
    if counting.figure in figures.OF_POINTS and counting.across is Across.BRANCH:
        stars = ranking.side_by_side(work, message.house, by, counting.first.year, today)
        if isinstance(stars, ranking.Awarded):
            return ranking.answer(stars, None)
    table, days = FigureTable(counting, slots), period_of(message, "against")
    earlier = replace(counting, first=days[0], last=days[1]) if days else None
    return Reply("\n".join(filter(None, [*lead, *(table.against(earlier) if earlier else table.lines())])))


@dataclass(frozen=True, slots=True)
class FigureTable:
    of: Counting
    wanted: Slots

    def lines(self) -> list[str]:
        rows, head = self.of.rows(), f"{self._its.whose}{self._its.when}{self._its.name}"
        values = {label: one.value for label, one in rows.items()}
        if not rows:
            return [f"{head}：没有登记。"]
        if self.of.across is Across.NOTHING:
            return [f"{head}：{self._amount(values[''])}。", self._its.basis]
        mean = figures.mean(rows.values())
        in_all = f"{len(rows)}{_ROWS[self.of.across]}平均{self._amount(mean)}。"
        if self.wanted.keys() & {"mean", "ends", "limits", "order"} == {"mean"} and not self._named:
            return [f"{head}：{in_all}", self._left_out(values) + self._its.basis]
        has_a_mean = len(rows) > 1 and self.of.across not in (Across.PERSON, Across.KIND)
        return [
            *self._picked(head, values, mean),
            in_all * has_a_mean + self._left_out(values) + self._its.basis,
        ]

    def _picked(self, head: str, values: Mapping[str, Fraction], mean: Fraction) -> list[str]:
        told = {label: self._amount(value) for label, value in values.items()}
        if self._named:
            return [f"{head}：", *(f"{one}：{self._among_all(one, values, mean)}" for one in self._named)]
        if limits := self.wanted.get("limits"):
            scale = 100 if self.of.figure in figures.RATES else 1
            for kind, bound in limits.items():
                limit = Fraction(bound) / scale if bound else mean
                values = {label: one for label, one in values.items() if figures.BEYOND[kind](one, limit)}
                told |= {  # 89.96% is not said to be 90%
                    label: wording.number(rounded(one * scale)) + self._its.unit
                    for label, one in values.items()
                    if self._its.as_shown(one) == limit
                }
            head += "、".join(
                _LIMITS[kind] + (one + self._its.unit if one else "平均数") for kind, one in limits.items()
            )
            end = End.LOW if rises(self.wanted) else End.HIGH
            return self._so_many(head, self._in_order(values, end), told)
        if not self._ends:
            return [f"{head}：", *_fitting(self._in_order(values, End.HIGH), told)]
        if len(set(values.values())) == 1 < len(values):
            return [f"{head}：都是{self._amount(mean)}。"]
        lines = []
        for end in self._ends:
            some = {label: one for label, one in values.items() if one or end is End.LOW}
            such = from_its_end(some, end, self.wanted.get("many", 1))
            lines += [f"{head}最{self._word(end)}的：", *_fitting(such, told, ROOM // len(self._ends))]
            head = ""
        return lines

    def against(self, earlier: Counting) -> list[str]:
        now, then = self.of.rows(), earlier.rows() if earlier.was_kept else {}
        head = f"{self._its.whose}{'的' * bool(self._its.whose)}{self._its.name}，{self._its.when}比{FigureName(earlier).when}"
        changes = {
            label: self._its.as_shown(one.value) - self._its.as_shown(then[label].value)
            for label, one in now.items()
            if label in then and label in (self._named or [label])
        }
        if not changes:
            without, other = (earlier, self.of) if now else (self.of, earlier)
            plainly = replace(self, of=other, wanted={"branches": self._named, "mean": True})
            return [f"{FigureName(without).when}在这里没有完整的登记，比不了。", *plainly.lines()]
        told = {
            label: f"{self._amount(then[label].value)} → {self._amount(now[label].value)}，{self._change(by)}"
            for label, by in changes.items()
        }
        if self.of.across is Across.NOTHING:
            return [f"{head}：{told['']}。", self._its.basis]
        foot = ("" if self._named else self._left_out(changes)) + self._its.basis
        if "way" not in self.wanted or self._named:
            return [f"{head}：", *_fitting(self._in_order(changes, End.HIGH), told), foot]
        way = End(self.wanted["way"]).of(self.of.figure)
        such = {label: abs(by) for label, by in changes.items() if by and (by > 0) == (way is End.HIGH)}
        end = End.LOW if End.LOW in self.wanted.get("ends", ()) else End.HIGH
        head += ("上升" if way is End.HIGH else "下降") + ("最多" if end is End.HIGH else "最少") * bool(
            self._ends
        )
        picked = from_its_end(such, end, self.wanted.get("many", 1) if self._ends else None)
        return [*self._so_many(head, picked, told), foot]

    def _so_many(self, head: str, labels: Sequence[str], told: Mapping[str, str]) -> list[str]:
        if not labels:
            return [f"{head}的：没有。"]
        return [f"{head}的有{len(labels)}{_ROWS[self.of.across]}：", *_fitting(labels, told)]

    def _in_order(self, values: Mapping[str, Fraction], end: End) -> list[str]:
        """Times follow one another, and people are never ranked."""
        is_ranked = self.of.across is Across.BRANCH or "order" in self.wanted
        is_ranked = is_ranked and self.of.across is not Across.PERSON
        return from_its_end(values, End(self.wanted.get("order", end))) if is_ranked else list(values)

    def _among_all(self, label: str, values: Mapping[str, Fraction], mean: Fraction) -> str:
        if label not in values:
            return self._its.why_no_row
        its, everybody = values[label], list(values.values())
        place = f"{'并列' * (everybody.count(its) > 1)}第{1 + sum(one > its for one in everybody)}"
        beside = "与平均持平" if its == mean else f"{self._word(End.HIGH if its > mean else End.LOW)}于平均"
        return f"{self._amount(its)}，从{self._word(End.HIGH)}到{self._word(End.LOW)}排{place}，{beside}"

    @property
    def _its(self) -> FigureName:
        return FigureName(self.of)

    @property
    def _named(self) -> Sequence[str]:
        return self.wanted.get("branches", ()) if self.of.across is Across.BRANCH else ()

    @property
    def _ends(self) -> list[End]:
        return list(dict.fromkeys(End(one).of(self.of.figure) for one in self.wanted.get("ends", ())))

    def _word(self, end: End) -> str:
        return ("高低" if self.of.figure in {*figures.RATES, Quantity.POINTS} else "多少")[end is End.LOW]

    def _number(self, value: Fraction) -> str:
        return wording.number(rounded(self._its.as_shown(value) * (100 if self._its.unit == "%" else 1)))

    def _amount(self, value: Fraction) -> str:
        return self._number(value) + self._its.unit

    def _change(self, by: Fraction) -> str:
        unit = self._its.unit.replace("%", "个百分点")
        return f"{self._word(End.HIGH if by > 0 else End.LOW)}{self._number(abs(by))}{unit}" if by else "持平"

    def _left_out(self, rows: Mapping[str, Fraction]) -> str:
        many = len(self.of.branches) - len(rows) if self.of.across is Across.BRANCH else 0
        return f"另有{many}个支部{self._its.why_no_row}。" if many else ""


def _fitting(labels: Sequence[str], told: Mapping[str, str], room: int = ROOM) -> list[str]:
    lines: list[str] = []
    for label in labels:
        line = f"{label}：{told[label]}"
        room -= len(line.encode()) + 1
        if room < 0:
            return [*lines, f"还有{len(labels) - len(lines)}行没有列出，可以缩小范围再问。"]
        lines.append(line)
    return lines
