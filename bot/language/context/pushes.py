"""What a message of the bot's own asks of somebody, and how he stands to it: 已经交了, 晚点弄, 咋交啊 [decision 57]."""

from enum import Enum

from bot.language.context.pointing import may_be_problems
from bot.language.context.replies import problems_in
from bot.language.marking import mood
from bot.language.marking.branches import OWN
from bot.language.marking.marks import BRANCH, DAY, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE
from bot.language.phrase import phrase


class Demand(Enum):
    """By the heading of the message."""

    VERDICT = "【请假(?:申请|待批)】"
    TO_COME = "【(?:会议(?:通知|改期|变更)|学习通知|签到提醒)】"
    REFUSED = "请假[^。]*未[获予]批准"
    VERIFY = "【(?:整改验收|验收提醒)】"
    MAKE_UP = "【补学提醒】"
    PLEDGE = "【先锋创绩提醒】"
    DUES = "【(?:党费|机关党委)提醒】[^。]*党费"
    TO_HOLD = "【(?:会议|工作|补登|登记)提醒】|【上周学习】[^。]*尚未登记|【机关党委提醒】[^。]*还没有登记："
    RECTIFY = "【(?:问题清单|整改提醒|整改任务|逾期提醒|退回通知|签收提醒|回头看)】"
    WORDS = "【(?:支部|机关党委|检查)通知】[^【]*同志发）|^.{2,4}同志让我转告"


class Stance(Enum):
    HOW = "how"
    DONE = "done"
    CANNOT = "cannot"
    AGREES = "agrees"
    WILL = "will"


_DEMANDS = {one: phrase(one.value) for one in Demand}
_TO_SAY = phrase("(?:回复|说)“([^”]+)”")
_SENDER = phrase("（(.{2,4})同志发）|^(.{2,4})同志让我转告")
LONGEST = 40


def demand(pushed: str) -> Demand | None:
    """None of a digest of several."""
    found = [one for one, heading in _DEMANDS.items() if heading.search(pushed)]
    return found[0] if len(found) == 1 and "【今日提醒】" not in pushed else None


def to_say(pushed: str) -> str:
    """The sentence that it suggests."""
    found = _TO_SAY.search(pushed)
    return found[1] if found else ""


def sender(pushed: str) -> str:
    found = _SENDER.search(pushed)
    return (found[1] or found[2]) if found else ""


_DO = "交|报|开|办|做|弄|搞|补|改|写|收|学|看|登记?|完成|处理|安排|落实|整"
_ASKS = phrase(
    "啥|什么|咋|怎么|怎样|如何|[给找是]谁|^谁|哪|几[点号]|多久|[吗么？]$|要不要|用不用|[没不]懂|不明白|有没有|模板"
)
_DONE = phrase(
    f"(?:已经?|早就?|都|刚刚?|就|也)[^，。就不没]{{0,5}}(?:{_DO}|给)[^，。]{{0,4}}[了过啦]|(?:^|[，。 我])(?:{_DO})[好完过齐到上掉]?去?[了啦]|搞定|已(?:{_DO})"
)
_NOT_DONE = phrase("[没未不等]|我的|一半|[完好齐]了(?:[就再]|告诉|[跟和]你|我就)|快.{1,3}了|在[^，。]{1,2}了")
_CANNOT = phrase(
    "[来去到]不[了成]|参加不了|赶不[回上过到]|不[来去]了|不参加|不能[来去到参]|[没冇](?:空|时间|法[来去参])|[走脱]不开|请个?假|缺席|冲突|撞"
)
_CAN = phrase("(?<!不)(?:能|可以|准时|按时|照常)[来去到参]|不[用需]?请假|晚[到点]|迟")
_ONCE_MORE = phrase("(?:再|重新)(?:申请|请|报|提)")
_COMES = phrase(
    "一定|会[去到来参]|[我俺](?:这就|会|也|马上)?(?:去|来|到|参加)(?=[的啊吧哈]*(?:$|[，。！ ])|参加|做?记录)|见[。！]?$|到时|马上[来到去]|这就[来去]"
)
_AGREES = phrase(
    "(?:^|[，。 ]|看[过完]?了)(?:那就?|请假|这个?|嗯)?(?:可以|行|好|中|成|要得|准|没(?:有|啥)?(?:意见|问题)|OK|ok|去吧|下不为例)[的吧了啊嘛呗]*(?=$|[，。！ ])"
    "|让[他她](?:去|请|忙|安心)|(?<![不没])同意|不批不行|只能批"
)
_HOLDS_BACK = phrase(
    "(?:同意|批)不了|"
    + "不(?:行|可以|同意|准|好)(?<!不批不行)|再说|再批|[问想看]{2}|等[等一我]|先[不别放]|书记|别人|找|做不了主|但"
)
_WILL = phrase(
    "马上|这就|立[刻即马]|尽快|抓紧|[晚迟]点|晚些|回头|[待等一]会|稍后|改天|再说|有空|下班前|一定|准时|按时|会[去到来参]|[我俺](?:这就|会|也)?(?:去|来|参加)(?![不了过])"
    f"|[在正](?:{_DO})|见[。！]?$|问问|问一下|太忙|忙完|到时|回来[就再]?[补交开]|找时间|[完好齐]了(?:告诉|[跟和]你|我就)|{NUMBER}天[就内再]"
    f"|(?:{DAY}|{PART}|{TIME})[^，。]{{0,6}}(?:{_DO}|能到)(?![了过])|了就(?:{_DO})"
)


def stance(said: Said, to: Demand) -> Stance | None:
    """None where the words are long enough to have a matter of their own, or say none of these."""
    words = said.words
    if len(words) > LONGEST or mood.forwarded(words):
        return None
    if _ASKS.search(words) and not _AGREES.search(words):
        return Stance.HOW
    if to is Demand.REFUSED:
        return Stance.CANNOT if _CANNOT.search(words) or _ONCE_MORE.search(words) else None
    if to in (Demand.VERDICT, Demand.VERIFY):
        if _HOLDS_BACK.search(words):
            return Stance.WILL
        return Stance.AGREES if _AGREES.search(words) else Stance.WILL if said.has(_WILL) else None
    if to is Demand.TO_COME:
        if _CANNOT.search(words) and not _CAN.search(words):
            return Stance.CANNOT
        return Stance.WILL if _COMES.search(words) or _CAN.search(words) else None
    if _DONE.search(words) and not _NOT_DONE.search(words):
        return Stance.DONE
    return Stance.WILL if said.has(_WILL) else None


_NAMES_ITS_MATTER = phrase("整改|问题|签收|[0-9一二三四五六七八九十]号(?!之?前)")
_A_LIMIT = phrase(f"{DAY}[之以]?前|再说")


def only_sets_a_limit(said: Said) -> bool:
    """31号前开 plans nothing."""
    return said.has(_A_LIMIT)


def names_a_problem(words: str) -> bool:
    return _NAMES_ITS_MATTER.search(words) is not None


_OF_A_REQUEST = phrase(
    "假|[批准]|同意|(?<!其)[他她]|理由|原因|事由|为[啥什]|这[个条事]|那[个条]|哪天|几天|多久|咋[办弄回]|怎么[办弄回]|考虑|再说"
)


_IS_AWAY_HIMSELF = phrase(
    "^(?!.*(?:[他她批准]|同意|知道))(?:[^。]*我[^。]*(?:[来去]|参加)不了|.{1,6}[， ](?:不去了?|[来去]不了)$)"
)


def is_away_himself(said: Said) -> bool:
    return said.has(_IS_AWAY_HIMSELF) and not said.known()


def may_be_of_a_request(said: Said) -> bool:
    return _OF_A_REQUEST.search(said.words) is not None or said.first(NAME) is not None


_OF_THE_INSPECTION = phrase("[督检]查(?![过了完])|要查|我(?:负责|分?管|那些)的?支部")


def is_of_something_else(said: Said, pushed: Said) -> bool:
    """It names a branch or a problem that the message to him does not, or the inspection as a whole."""
    branches = set(said.values(BRANCH)) - {OWN, *pushed.values(BRANCH)}
    asks = _ASKS.search(said.words) is not None
    numbers = set(may_be_problems(said.words)) if asks else set()
    is_of_all = asks and said.has(_OF_THE_INSPECTION) and not _OF_THE_INSPECTION.search(pushed.words)
    return bool(branches or numbers.difference(problems_in(pushed.words)) or is_of_all)


_CALLS_TOGETHER = phrase("会|集合|培训|参加|升旗")


def cannot_come_to(said: Said, notice: Said) -> bool:
    """The notice calls people somewhere, and he says more than that he wants leave."""
    words = said.words if said.names_a_day() else said.words.replace("假", "")
    return notice.has(_CALLS_TOGETHER) and not only_sets_a_limit(notice) and _CANNOT.search(words) is not None


_A_MATTER = phrase(
    "整改|[督检]查|异议|延期|出勤|党费|志愿|谈心|评星|星级|承诺|转正|思想汇报|登记问题|问题怎么登记"
)
_HOW_IT_IS_DONE = phrase(
    "(?:请问)?(?:(?:怎么|如何|咋)(?:验收|销号)|验收(?:通过)?(?:怎么|如何|咋)(?:操作|说|弄))[啊呀？。]*"
)


def asks_of_another_matter(said: Said, pushed: str) -> bool:
    """A question that names one of which nothing was said to him, or how such things are done at all."""
    named = _A_MATTER.findall(said.words) if said.asks or said.puts_a_question else []
    return (bool(named) and not any(one in pushed for one in named)) or bool(
        _HOW_IT_IS_DONE.fullmatch(said.words)
    )


_STUDY = phrase("[学补看读]")


def tells_of_study(said: Said, notice: Said) -> bool:
    """And the notice has asked for none."""
    return said.has(_STUDY) and not _STUDY.search(notice.words)


def speaks_of(said: Said, notice: Said) -> bool:
    """Some clause of the notice is of the indicator that he names."""
    return any(notice.part(clause).indicator() == said.indicator() for clause in CLAUSE.findall(notice.text))
