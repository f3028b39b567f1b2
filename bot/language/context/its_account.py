"""孙涛请了病假，笔记的问题申请延期一周: one clause takes a step, and all others, before or behind it, are its account [decision 172]."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum

from bot.language.context.problem_turns import ListedProblem, problem_turns, single_turns
from bot.language.context.with_a_step import FOR_A_COLLEAGUE, LONGEST, TURNS_AWAY, its_own_words
from bot.language.marking.mood import asks
from bot.language.phrase import phrase

_LATER = "(?:[明后]天|下?(?:周|星期)[一二三四五六日]?|月底|(?:[0-9]{1,2}月)?[0-9]{1,2}[日号])[之以]?前?"
_FINISHED = "(?:整?改|弄)?完[成毕]?|整?改好|弄好|整改到位"


class KindOfStep(Enum):
    """By all the words of its clause that do not name the problem."""

    DONE = f"已经?(?:全部)?(?:整改|{_FINISHED})了?|(?:{_FINISHED})了|整改完[成毕]"
    MORE_TIME = "(?:想|要|需要)?(?:申请)?延期?(?:[到至][^，]{2,7}(?<=[日号底一二三四五])|[^，]{1,3}[天周月])"
    OBJECTS = "(?:有|提出?)异议|(?:申请|请求?)复核"
    GIVEN = "(?:由|交给|让)?[^，0-9]{2,4}(?:负责|牵头)"
    NOT_YET = (
        f"还?(?:没有?|未)(?:{_FINISHED})|[还正]在(?:整?改|弄)中?|(?:快|就快|部分)(?:{_FINISHED})了?|(?:整?改|完成|弄)了(?:一[大小]?半|[一大]部分)"
        f"|(?:马上|这就|立即|尽快)去?(?:整?改|弄)|(?:{_FINISHED})了?再[报交]|(?:预计|争取|计划){_LATER}能?(?:{_FINISHED})|(?=[明后下]){_LATER}能?(?:{_FINISHED})"
    )


MAY_HAVE_ONE = phrase("[改弄延]|完[成毕]|异议|复核|负责|牵头")
_STEPS = {
    one: phrase(f"的?(?:我们|都|均|整改(?=已|申请|还)){{0,2}}(?P<step>{one.value})") for one in KindOfStep
}
_CLAUSE = phrase("[^，。； ]+")
_ITS_TERM = phrase(f"(?:{_LATER}|[^，]{{1,3}}[天周]内)(?:{_FINISHED})")
_IS_A_STEP_ITSELF = phrase(
    "延|异议|复核|签收|负责|牵头|责任人|措施|[那这][条项]|问题|其[他余]|剩下|别的|也(?:是|一样|[改弄])"
)
_IS_FOR_THE_BOT = phrase(
    "^我?(?:[^，]{0,8}(?:学习|会|党课|党日))?我?[也要想]*请个?假$|^我[^，]*请个?假|^我?签到$|^我到了|^(?:请|麻烦)?(?:提醒|催|登记|记[上一下])|^我.{0,3}[自补]学"
    "|请个?假$|^[^，]{0,3}(?:[今明后]天|周.)[^，]{0,6}请[个一半天]{0,2}假|补学了|(?:参加|[来去])不了$|^(?:[今昨前]天)?[自补]学|帮我|发个通知|^(?:如果|要是|假如|据说|听说|万一)|说$|开玩笑|错了|不[用要]?(?:提?交|报|申请)|别[报交提]"
)
_SPEAKS_AGAINST_IT = phrase("本来|说是|[还就只][没差在剩缺有]|一半|正在|再[报交]|才怪|但|不过|除了|以为|其实")


@dataclass(frozen=True, slots=True)
class StepAndAccount:
    numbers: tuple[str, ...]
    kind: KindOfStep
    step: str
    account: str


def step_and_account(words: str, listed: Sequence[ListedProblem]) -> StepAndAccount | None:
    """None unless one clause alone takes a step, and no other is of another problem or says something to the bot."""
    clauses = _CLAUSE.findall(words) if len(words) <= LONGEST and "\n" not in words else []
    if len(clauses) > 2 and _named(clauses[0], listed)[1] == "":  # 1号，……，申请延期一周
        at = next((at for at, one in enumerate(clauses) if _step(one)), 0)
        clauses = [*clauses[1:at], clauses[0] + clauses[at], *clauses[at + 1 :]] if at else []
    named = [(one, *_named(one, listed)) for one in clauses]
    steps = [(clause, numbers, its) for clause, numbers, rest in named if numbers and (its := _step(rest))]
    if len(steps) != 1:
        return None
    ((clause, numbers, (kind, step)),) = steps
    terms = [one for one in clauses if kind is KindOfStep.GIVEN and _ITS_TERM.fullmatch(one)]
    others = [one for one in clauses if one != clause and one not in terms]
    if any(_is_no_account(one, numbers, listed) for one in others) or (
        kind is KindOfStep.GIVEN and len(terms) != 1
    ):
        return None
    if kind is KindOfStep.DONE and any(map(_SPEAKS_AGAINST_IT.search, others)):
        return None
    return StepAndAccount(numbers, kind, "，".join([step, *terms]), its_own_words("，".join(others)))


def _named(clause: str, listed: Sequence[ListedProblem]) -> tuple[tuple[str, ...], str]:
    """The problems with which it begins, and the rest of it."""
    turns = problem_turns(clause, listed, in_view="问题" in clause)
    return (turns[0].numbers, clause[turns[0].end :]) if turns and turns[0].start == 0 else ((), clause)


def _step(words: str) -> tuple[KindOfStep, str] | None:
    each = ((kind, its.fullmatch(words)) for kind, its in _STEPS.items())
    return next(((kind, found["step"]) for kind, found in each if found), None)


def _is_no_account(clause: str, numbers: Sequence[str], listed: Sequence[ListedProblem]) -> bool:
    of_others = any(
        not set(one.numbers) <= set(numbers) for one in single_turns(clause, listed, in_view=False)
    )
    is_more = any(one.search(clause) for one in (TURNS_AWAY, _IS_A_STEP_ITSELF, _IS_FOR_THE_BOT))
    return of_others or is_more or asks(clause) or FOR_A_COLLEAGUE.match(clause) is not None
