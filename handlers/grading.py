"""检查评分: an inspector's points for what no record can show [scoring 23]."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

from bot import wording
from bot.affairs import registers
from bot.chat import Reply
from bot.conversation import meanwhile, rated_year
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain import permissions
from bot.domain.measures.grading import highest, points_of
from bot.domain.measures.outcome import rounded
from bot.domain.refusal import NotFound, ScoreBetweenSteps, ScoreTooHigh
from bot.domain.standard import Indicator, Part
from bot.language.exactly.points_given import BUT, OPEN_PARTS
from bot.language.intents import Choice, Intent
from bot.language.marking.problem_cues import ProblemCue
from bot.language.slots.restating import OF_THE_MOST, OFF
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.GRADE,
    title="检查评分",
    examples=("三支部C04微党课给1分",),
    audience=Audience.INSPECTION,
    in_group=wording.IN_PRIVATE,
)
def grade(message: Message, work: Work) -> Reply | Proposal | Question:
    branch = message.roster.branch(str(message.slots["branch"]))
    indicator = message.house.standard.indicator(str(message.slots.get("indicator", "")))
    indicator = indicator or _by_its_part(message)
    if branch is None:
        raise NotFound("这个支部")
    if indicator is None:
        permissions.require_grading(message.sender, branch.name, message.today)
        return Reply(f"没有登记：总分由系统算，评分是一项一项评的。\n{how_to_grade(message, work).text}")
    words = (
        message.particulars if message.alone else message.particulars.beside(f"{message.slots['points']:g}")
    )
    named = [part for part in indicator.graded if words.names(part.name, part.id)]
    named = named or [part for part in indicator.graded if words.names(part.name[:2])]  # 台账
    named = [part for part in indicator.graded if part.id == message.slots.get("part")] or named
    points, parts = Decimal(str(message.slots["points"])), named or indicator.graded
    if (
        len(parts) == 1
        and parts[0].target is not None
        and (OFF in message.slots or 0 < points <= parts[0].most)
    ):
        permissions.require_grading(message.sender, branch.name, message.today)
        return Reply(_by_its_share(parts[0], branch.short_name or branch.name))
    if OFF in message.slots:
        points = max(Decimal(0), sum((part.most for part in parts), -points))
    if OF_THE_MOST in message.slots:
        points *= sum(part.most for part in parts)
    scores = _scores(indicator.graded, named, points)
    if indicator.graded and not scores:  # whoever may not grade is not asked for more
        permissions.require_grading(message.sender, branch.name, message.today)
        return Reply(_one_by_one(indicator, branch.short_name or branch.name)) if named else _which(indicator)
    note, before = str(message.slots.get("note", "")), _given(message, work, branch.name, indicator, scores)
    message = meanwhile.as_it_stands(message, before)
    try:
        with work.savepoint(keep=message.confirmed):
            registers.grade(work, message.sender, branch.name, indicator, scores, note, message.at)
    except (ScoreBetweenSteps, ScoreTooHigh) as misfit:
        return _another_figure(branch.name, misfit)
    given = {part.name: _scored(part, score) for part, score in scores.items()}
    if message.confirmed:
        each = wording.listed(f"{name}{score}" for name, score in given.items())
        return Reply(f"已评分：{branch.name}{indicator.id}{indicator.name}，{each}。", done="已评分")
    its_part = {"part": next(iter(scores)).id} if len(scores) == 1 else {}
    facts = (
        ("支部", branch.name),
        *rated_year.on_its_card(message, work),
        ("指标", f"{indicator.id}{indicator.name}"),
        *given.items(),
        *((("原来", before),) if before and not message.alone else ()),
        *((("说明", note),) if note else ()),
    )
    slots = {name: value for name, value in message.slots.items() if name not in (OFF, OF_THE_MOST)}
    whole = Proposal(
        "检查评分",
        facts,
        {**slots, "indicator": indicator.id, "points": float(points), **its_part},
        f"已经评过：{before}。确认后以本条为准。" if before and message.alone else _can_be_corrected(),
        correctable=False,
    )
    in_short = replace(whole, facts=tuple(one for one in facts if one[0] not in ("支部", "指标")))
    return replace(whole, row=(branch.name, in_short.line()))


@routes.on(
    Intent.GRADE,
    title="检查评分",
    about=OPEN_PARTS,
    audience=Audience.INSPECTION,
    in_group=wording.IN_PRIVATE,
)
def full_marks(message: Message, work: Work) -> Reply | Proposal:
    """For all parts without a score. What has been given stays, and a share that is polled is never assumed."""
    branch = message.roster.branch(str(message.slots["branch"]))
    if branch is None:
        raise NotFound("这个支部")
    done = registers.scored(work, message.sender, branch.name, message.today)
    left = [
        (one, part)
        for one in message.house.standard.indicators
        for part in one.graded
        if (one.id, part.id) not in done and f"{one.id} {part.id}" not in message.slots[BUT]
    ]
    polled = wording.listed(part.name for _, part in left if part.target is not None)
    still = f"{polled}按测评的百分比折分，请另外说。" if polled else ""
    left = [(one, part) for one, part in left if part.target is None]
    if not left:
        others = "其余" if message.slots[BUT] else ""
        return Reply(f"{branch.name}{others}各项都评过了，没有改动；要改哪一项，请说名称和分数。{still}")
    each = wording.listed(f"{part.name}{wording.points(part.most)}" for _, part in left)
    if not message.confirmed:
        facts = (("支部", branch.name), *rated_year.on_its_card(message, work), ("评满分", each))
        return Proposal("检查评分", facts, message.slots, f"{'已经评过的不变。' * bool(done)}{still}")
    for one, part in left:
        registers.grade(work, message.sender, branch.name, one, {part: part.most}, "", message.at)
    return Reply(f"已评分：{branch.name}{each}。{still}", done="已评分")


@routes.on(Intent.HELP, title="怎么评分", reads=True, about="grading", audience=Audience.INSPECTION)
def how_to_grade(message: Message, work: Work) -> Reply:
    graded = [one for one in message.house.standard.indicators if one.graded]
    if not graded:
        return Reply("今年的标准全部按登记计分，没有要检查组评的。")
    branch = message.circle.branch if message.says(ProblemCue.NOT_SCORED_YET) else None
    done = registers.scored(work, message.sender, branch, message.today) if branch else {}
    lines = [
        f"{one.id} {wording.listed(f'{part.name}{wording.points(part.most)}' for part in parts)}"
        for one in graded
        if (parts := [part for part in one.graded if (one.id, part.id) not in done])
    ]
    if branch:
        return Reply(
            "\n".join([f"{branch}还没评的（和满分）：", *lines]) if lines else f"{branch}各项都评过了。"
        )
    example = f"三支部{graded[0].id}{graded[0].graded[0].name}给1分"
    return Reply("\n".join([f"评分直接说就行，如“{example}”。要检查组评的（和满分）：", *lines]))


def _given(message: Message, work: Work, branch: str, indicator: Indicator, parts: Iterable[Part]) -> str:
    """What these parts have got before, and from whom."""
    known = registers.scored(work, message.sender, branch, message.today)
    return wording.listed(
        f"{part.name}{_scored(part, one.score)}{f'（{one.inspector}）' * bool(one.inspector)}"
        for part in parts
        if (one := known.get((indicator.id, part.id))) is not None
    )


def _by_its_part(message: Message) -> Indicator | None:
    """同部署同检查给1分: where one indicator alone has a part of that name."""
    named = [
        one
        for one in message.house.standard.indicators
        if message.particulars.names(*(part.name for part in one.graded))
    ]
    return named[0] if len(named) == 1 else None


def _scores(parts: tuple[Part, ...], named: list[Part], score: Decimal) -> Mapping[Part, Decimal]:
    """Which part gets how much; all of them where only one sum is possible; none where it has to be asked."""
    if len(named) == 1 or len(parts) == 1:
        return {(named or parts)[0]: score}
    if not named and score == sum((part.most for part in parts), Decimal(0)):
        return {part: highest(part) for part in parts}
    return {}


# ---------------------------------------------------------------------- the sentences


def _scored(part: Part, score: Decimal) -> str:
    if part.target is None:
        return wording.points(score)
    worth = rounded(points_of(part, Fraction(score)))
    return f"{wording.number(score)}%，折{wording.points(worth)}"


def _can_be_corrected() -> str:
    return "评分后按年度标准计入考评，可重新评分更正。"


def _which(indicator: Indicator) -> Question:
    parts = "、".join(f"{part.name}（满分{wording.points(part.most)}）" for part in indicator.graded)
    choices = tuple(Choice(part.name, {"part": part.id}) for part in indicator.graded)
    return Question(f"{indicator.id}{indicator.name}分项评分：{parts}。请问评的是哪一项？", choices)


def _another_figure(branch: str, misfit: ScoreBetweenSteps | ScoreTooHigh) -> Question:
    why = f"最高{misfit.most}" if isinstance(misfit, ScoreTooHigh) else f"按{misfit.step}一档评分"
    return Question(f"没有登记：{branch}的{misfit.part}{why}。请问打几分？")


def _by_its_share(part: Part, branch: str) -> str:
    return f"没有登记：{part.name}按测评的百分比折分，请说如“{branch}{part.name}95%”。"


def _one_by_one(indicator: Indicator, branch: str) -> str:
    first = indicator.graded[0].name
    return f"请一项一项地评，例如“{branch}{indicator.id}{first}给1分”。"
