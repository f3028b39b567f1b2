"""先锋创绩: which step is told of; and 顺手把评诺也都评了, which is logged beside its meeting, on the same card."""

from bot.domain.ledger import PledgeStep
from bot.language.intents import PEOPLE, SAID, Intent, Reading, Slots, Understanding, Values
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_REVIEWED = phrase(
    "评诺[^，。]{0,14}(?:评[了完过]|[做搞]了|完成|过了一遍)|(?<![究论量署排])(?:[做搞]了|进行了|完成了)评诺|都评诺了"
)


def with_its_pledges(said: Said, read: Understanding) -> Understanding | None:
    """None where they were only talked about."""
    report, *others = read.readings
    told = [one for one in read.readings if one.slots.get("activity") == "pioneer_pledge"]
    if told and (not others or (read.asked is None and not read.parts)) and (steps := _of_each(said)):
        each = (Reading(told[0].intent, {**told[0].slots, **one}) for one in steps)
        return Understanding((*(one for one in read.readings if one not in told), *each))
    if others or said.asks or not _REVIEWED.search(said.words):
        return None
    pledges = reading(
        Intent.LOG_ACTIVITY,
        activity="pioneer_pledge",
        date=report.slots.get("date", said.today),
        **{SAID: said.source},
    )
    of_them_alone = said.words.startswith("评诺")  # the meeting only says where
    if report.intent is Intent.LOG_MEETING and not of_them_alone:
        return Understanding((report, pledges), read.asked)
    in_doubt = report.intent is Intent.LOG_ACTIVITY and read.asked is not None and not read.asked.lacks
    in_doubt = in_doubt or (report.intent is Intent.QUERY_RULE and "记上" in said.words)
    return Understanding((pledges,)) if in_doubt or report.intent is Intent.LOG_MEETING else None


def _of_each(said: Said) -> list[Values]:
    """祁佳的承诺交了，李婧的践诺也交了: nothing where all are of one step."""
    steps: dict[PledgeStep, list[str]] = {}
    for found in _WHOSE_STEP.finditer(said.text):
        people = [one.name for one in said.part(found["who"]).known()]
        for step in filter(None, (found["step"], found["and"])):
            steps.setdefault(step_named(step) or PledgeStep.PLEDGED, []).extend(people)
    return [{STEP: step.value, "names": names, PEOPLE: names} for step, names in steps.items()] * (
        len(steps) > 1
    )


_WHOSE_STEP = phrase(
    f"(?P<who>(?:{NAME}[、和跟]?)+)(?:{NUMBER}[个位]人?)?[的是也都]*(?P<step>[承践评]诺)(?:[、和跟同与及]?(?P<and>[承践评]诺))?"
)
_OF_THE_REVIEW = phrase("评[了过完]?诺|评议承诺|诺已经?(?:评议|点评)|诺情况进行了(?:评议|点评)|诺言.{0,4}评")
_PROGRESS = phrase(
    "践诺|践行了|已践行|已经?(?:全部)?(?:履行|落实|实现)|(?:履行|落实|实现)了|进[展度]|兑现|落实承诺|完成承诺|(?:已经?|都)[^，。]{0,4}完成|完成[了啦]|做到[了啦咯喽]|(?:都|承诺(?:的事[项情]?)?(?:已经?)?)[做办][完好][了啦]|[标填]成完成"
)
STEP = "step"
"""The slot of a card whose step was put right."""


def step_named(words: str) -> PledgeStep | None:
    if _OF_THE_REVIEW.search(words):
        return PledgeStep.REVIEWED
    return PledgeStep.PROGRESS if _PROGRESS.search(words) else None


def new_step(said: Said, card: Slots) -> Values:
    """不是新承诺，是年初那个已经完成了"""
    if card.get("activity") != "pioneer_pledge":
        return {}
    rest = _NOT_THAT_STEP.sub("", said.source)
    if step_named(rest) is None and _IS_PLEDGED.search(rest):
        return {STEP: PledgeStep.PLEDGED.value}
    step = step_named(rest) if rest != said.source else None
    return {STEP: step.value} if step is not None else {}


_IS_PLEDGED = phrase("(?:是新?的?|[作做]出了?|改[成为]|登[^，。]{0,5})承诺(?=$|[，。！ ]|不是)")
_NOT_THAT_STEP = phrase("不是新?的?[承践评]诺")
