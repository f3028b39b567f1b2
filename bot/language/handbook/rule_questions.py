"""What a question about the rules asks: how many must be there for which decision, how study counts, what an indicator requires."""

from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.activity import EVENT_NAMES
from bot.domain.standard import Standard
from bot.language.marking.subjects import Subjects
from bot.language.phrase import phrase


class OfStudy(Enum):
    HOURS = auto()  # 学两个小时算几个学时
    MAKE_UP = auto()
    COST_OF_LEAVE = auto()


@dataclass(frozen=True, slots=True)
class RuleQuestion:
    """`decision` is the standard's code of a quorum, `indicator` the id of one whose words answer it.

    `of_points`: that stands in the standard, not in the handbook.
    """

    topic: str
    decision: str
    study: OfStudy | None
    indicator: str | None
    of_points: bool
    of_long_leave: bool
    of_a_groups_quorum: bool


def rule_question(text: str, topic: str, standard: Standard) -> RuleQuestion:
    words = f"{topic}{text}"
    of_points = _OF_POINTS.search(words) is not None
    return RuleQuestion(
        topic=topic,
        decision=_decision(words),
        study=next((point for point, asks in _OF_STUDY if all(one.search(words) for one in asks)), None),
        indicator=_indicator(words, standard) if of_points or _HOW_OFTEN.search(words) else None,
        of_points=of_points,
        of_long_leave=_OF_A_LONG_LEAVE.search(text) is not None,
        of_a_groups_quorum=_OF_A_GROUPS_QUORUM.search(text) is not None,
    )


_OF_A_GROUPS_QUORUM = phrase("小组会[^，。]{0,8}(?:[到来有要]够?(?:几|多少)个?人|人数|过半|半数)")
_OF_POINTS = phrase("扣|[几计得加多]分|分值|一票否决|星")
_OF_A_LONG_LEAVE = phrase("(?:产假|长假|长期|[几两三半]个多?月|半年).*(?:请假|手续|怎么办)")
_HOW_OFTEN = phrase(
    "多久|多长|多少|频|几(?!号)|[至最]少|最低|每[年月季]|一次|最[晚迟]|要求|标准|条件|环节|八有"
)
"""What the words of an indicator tell; whether somebody may do a thing in another way they do not."""
_COUNTED = phrase(
    "(?:怎么|咋个?|如何|怎样)(?:个)?(?:算|计|折)|(?:算|计|折|是|有)(?:成)?(?:几|多少)个?(?:学时|小时|$|[？?呀啊呢])|一次(?:几|多少)"
    "|(?:几|多少)分钟"
)
_OF_STUDY = (
    (OfStudy.HOURS, (phrase("学时"), _COUNTED)),
    (OfStudy.MAKE_UP, (phrase("补学|补课|补上|要不要补|用不用补"),)),
    (OfStudy.COST_OF_LEAVE, (phrase("请假.*(?:扣|影响)|(?:扣|影响).*请假"),)),
)
_QUORUM = phrase(
    "到会|人数|几个人|多少人|几人|半数|法定|有效|行不行|够不够|够吗|才能开|能开|合规|表决|选举|算数|到了|通过"
)
_WHO_MAY_VOTE = phrase("预备党员[^，。]*(?:表决权|选举权|能不?能?(?:投票|举手|表决))")
_DECISIONS = (
    ("election", phrase("选举|换届|改选|补选|差额|投票选")),
    ("admission_vote", phrase("接收|发展党员|(?:表决|讨论|通过)[^，。？]*预备党员|转正|入党|吸收")),
    ("committee", phrase("支委会|支部委员会|委员会|支委")),
    ("assembly_vote", phrase("表决|决议|党员大会|支部大会|投票|通过|开会|到会|人数|法定|半数")),
)


def _decision(words: str) -> str:
    if not _QUORUM.search(words) or _WHO_MAY_VOTE.search(words) or "优秀" in words:
        return ""
    return next((code for code, named in _DECISIONS if named.search(words)), "")


def _indicator(words: str, standard: Standard) -> str | None:
    event = next((event for event, name in EVENT_NAMES.items() if name in words), None)
    return Subjects(standard).indicator(words, event)
