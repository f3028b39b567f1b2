"""没批就不去算不算缺席; 绩效算不算党费: what members ask again and again, each time in other words [decision 279].

A question is known by two or three things that it has to speak of, in any order.
"""

from enum import Enum, auto

from bot.language.marking import mood
from bot.language.phrase import phrase

LONGEST = 110
MAY_BE_ONE = phrase("[假批审]|党费|转正|预备|补|支委会")


class OftenAsked(Enum):
    COMMITTEE_MEETING = auto()
    APPRAISAL = auto()
    APPROVER = auto()
    COVERS = auto()
    UNDECIDED = auto()
    SUM_OF_DUES = auto()
    RATE_OF_DUES = auto()
    PROBATION = auto()


_LEAVE = "假(?![如设期日])|[审批]"
_SPEAKS_OF = {
    OftenAsked.COMMITTEE_MEETING: (
        "支委会",
        "[我俺]|普通党员|一般党员|不是支委",
        "(?:用不用|要不要|需不?需?要|不用我?|也?[得要用])(?:过?去|参加|列席|到场|请假)|去不去|没我事|有没有我|不露面",
    ),
    OftenAsked.APPRAISAL: (
        "假(?![如设期日])|补[学课过上了回]",
        "评议|评优|评[上不]|评党员|优秀|合格|测评|等次|年[终底]考核",
    ),
    OftenAsked.APPROVER: (
        _LEAVE,
        "组长|(?:不是|不走|不经过?|不给|不送)(?:支部|.)?书记",
        "为[啥什何]|[咋怎凭]|啷个|道理|依据|不[该应是]|有权|发错|以为|也能|哪种",
    ),
    OftenAsked.COVERS: (
        "假(?![如设期日])",
        "(?:别的|其[他它余]|另一[个场]|换个|两个|两场)(?:支部)?(?:会|活动)|党课|党日|[大组活]会|一整天",
        "另[外行]?再?请|再请|重新|各请各|管[用不一]|只管|包[括含]|[涵覆]盖|含在|[顶抵]|一[块并起]儿?[算免]|也算|自动算|通用|单独",
    ),
    OftenAsked.UNDECIDED: (
        "(?:没人?有?|未|不给?)(?:及时|来得及)?(?:审?批|同意|点)|忘了[点批]|[悬挂]着|待审?批|批了才|[再补]批|获批",
        "缺[席勤]|旷|无故|后果|作数|有效|来得及|补批|事后|考勤|算成|算不算|算请",
    ),
    OftenAsked.SUM_OF_DUES: (
        "党费",
        "金额|总[额数共]|合计|多少[钱元款]|几块钱|[一拢]共|加起来|[_＿]元|[0-9十百]万|收了多少|实收|收入",
    ),
    OftenAsked.RATE_OF_DUES: (
        "党费",
        "工资|薪|收入|到手|税|奖|绩效|[津补]贴|补助|加班费|养老金|退休金|基数|比例|%|公积金|取暖",
    ),
    OftenAsked.PROBATION: (
        "转正|预备期?|转为正式",
        "时[间候]|日[期子]|[到期]满?|几[月号]|哪天|多久|快|下一个|满一年",
        "谁|哪[些位几个天]|名[单字]|人员|有没有|有要|时间表|几个|啥时候",
    ),
}
_PATTERNS = {asked: [phrase(one) for one in each] for asked, each in _SPEAKS_OF.items()}
_ASKS = phrase(
    "[？吗么呢吧]|[不没][啊呀]?(?:$|[，。 ])|(.)[不没]\\1|咋|啥|多少|几|哪|谁|是否|如何|总[额数]|金额|列出|名单|时间表|给我|[去用]不"
)
_IS_AN_ORDER = phrase(
    "转告|告诉(?!我)|通知|提醒|催一?下|^(?:同意|批准)|收齐了(?![吗没])|整改|问题|该?扣多少|我(?:的|啥时候|什么时候)?转正|[“「]|啥时候[搞开]|程序|流程|手续|什么材料|条件|支委都?有谁"
)


def often_asked(words: str) -> list[OftenAsked]:
    """All that fit, the likeliest first."""
    if len(words) > LONGEST or _IS_AN_ORDER.search(words) or mood.forwarded(words) or not _ASKS.search(words):
        return []
    return [asked for asked, each in _PATTERNS.items() if all(one.search(words) for one in each)]
