"""还要不要跟书记说一声, 那我周五还用去吗, 不会签重了吧: what somebody worries about once a matter of his own is in [decision 66]."""

from enum import Enum

from bot.language.marking import mood
from bot.language.phrase import phrase

LONGEST = 26
_SO = "[^，。]"
_MUST = "要不要|用不用|需不需要|是不是还?[得要]"
_TELL = f"(?:[跟和给向]{_SO}{{1,5}}(?:说|讲|汇报|报|打个?招呼)|找{_SO}{{2,7}}(?:说|讲)|告诉)"
_ABOVE = "(?:书记|组长|领导|支部|[老小].|..?同志)"
_AWAY = "(?:缺席|缺勤|旷会?|缺了)"
_GO = "(?:去|来|参加|签到)"


class Worry(Enum):
    """Each with the words that show it; the first that fits."""

    TELL_ANYBODY = (
        f"(?:{_MUST})(?:再|另外|当面|还|单独)*{_TELL}|还(?:[用得]|需?要)我?(?:自己|再|另外|去)*{_TELL}{_SO}{{0,4}}[吗不么][啊呀？]*$"
        f"|^那?{_ABOVE}(?:那边)?(?:知道|会收到){_SO}{{0,5}}[吗不没么][啊呀？]*$"
    )
    COMES_AFTER_ALL = f"假撤了才能|(?:要是|万一|如果).{{0,10}}(?:又能{_GO}|还能去|赶[上回].{{0,3}}还?能{_GO})"
    STILL_UNDECIDED = "(?:一直|老是|总)不批|时候能批|多久能批|有动静没|还没回我"
    WHO_DECIDED = "(?:咋个?|怎么|为啥|为什么)是.{2,3}批|谁(?:给我)?(?:批的|不同意|没批|不批)"
    ASKS_AGAIN = "(?:能|可以)再请|再请一次|改成.假能批|理由没写"
    NOT_SIGNED_IN = "忘[了记]*签|^(?!.*[谁哪]).*(?:我|人去了)[^，。]{0,8}没签|现在签到?还"
    ABSENT = f"^(?!.*(?:补|没去|没请)).*算我?(?:无故)?{_AWAY}|还没批.*算我?(?:无故)?{_AWAY}|不去{_SO}{{0,3}}(?:会|有){_SO}{{0,3}}(?:后果|咋样|怎么样)|去不了会有|留记录"
    MUST_GO = f"(?:还|就|必须|是不是)+(?:[用得要]|不用|是要){_GO}{_SO}?[吗不么吧呗？]|还得{_GO}$|(?:不用{_GO}了|不{_GO}没事)[是对]?[吧吗]?$|能先不{_GO}|非去不可"
    HOURS = "这次[^，。]{0,4}学时"
    TWICE = f"[签登记]重|重复了|再签一[次回遍]|签退|签早了|中途{_SO}{{0,2}}出去|现在走了"
    SELF_STUDY_COUNTS = f"(?:为什么|为啥|咋)不(?:算|计)|白学|自学{_SO}{{0,3}}加分|拿这个?抵"
    WITHDRAWN = "撤[掉回销]?了[是对]?[吧吗没]|不请了吗"
    HOW_IT_STANDS = "周五[^，。]{0,4}(?:什么|啥)(?:情况|状态)|不[去来]了.*没问题吧"
    ANYBODY_GRANTS = f"[要用得]{_SO}{{0,3}}(?:审核|确认|审批)[吗不么]"
    ENOUGH = "^(?:那|我|是不是)*(?:一年[要得]做?几次|(?:一共|总共)(?:多少|几个?)小时|还差[一几]次|达标了|够了)|还[得要]再去一次"
    IN_TIME = f"[没算]{_SO}?(?:超期|按期|过期)|过了期限补的|算到会还是|补[^，。]{{0,4}}学时|^(?:那|这样|就|是)*(?:[补请][上好]了|算出勤了)"
    MARKED_ABSENT = (
        "不补会|连累|还有救|缺一次|通报我|找我谈话|补学?完?了(?:是不是)?就(?:没事|不扣)|缺席能消|几号之?前得?补"
        "|给我记的(?:啥|什么)|会我算啥|我(?:明明|其实)(?:去|到)了|口头请过|能改成请假"
    )


_PATTERNS = {one: phrase(one.value) for one in Worry}
_MAY_BE = phrase("|".join(one.value for one in Worry))
_ASKS = phrase(
    "[吧呗不呢？]$|[吗么]|是不是|会不会|要不要|用不用|需不需要|谁|咋|怎么|为[啥什]|啥|什么|几|多[少久]|算不算|有没有|不是白|没$"
)
_SUPPOSED_AT_THE_END = phrase("(?<=[，。])(?:要是|万一|如果)[^。]{4,22}$")
_NOT_OF_HIS_OWN = phrase("帮我|麻烦|给我看|那几个月|[：“]|催|提醒|请你|^[^跟和给向诉]*[他她](?!还没批)")


def worry(words: str) -> Worry | None:
    """None where it is no such question. Of a long message, what it supposes at its end."""
    if len(words) > LONGEST and (supposed := _SUPPOSED_AT_THE_END.search(words)):
        words = supposed[0]
    if len(words) > LONGEST or not _MAY_BE.search(words) or not _ASKS.search(words):
        return None
    if _NOT_OF_HIS_OWN.search(words) or mood.forwarded(words):
        return None
    return next(one for one, pattern in _PATTERNS.items() if pattern.search(words))


_OF_HIS_MATTER = phrase(
    "[假批去签补算缺报撤]|到场|证明|学时|[加扣]分|[看查]得?到|知道|要紧|记上|影响|通融|延期|参加|顶|笔记"
)
_OF_SOMETHING_ELSE = phrase(
    "谁还?没|哪些人|[学讲][了的](?:什么|啥)|几点|党费|整改|支部|手册|规定|材料|谈[心话]|承诺|星|[他她]们"
)


def may_be_of_his_matter(words: str) -> bool:
    """A short question in the words of leave, attendance and study, whatever it asks."""
    is_one = len(words) <= LONGEST and _ASKS.search(words) and _OF_HIS_MATTER.search(words)
    return bool(is_one) and not _OF_SOMETHING_ELSE.search(words) and not _NOT_OF_HIS_OWN.search(words)


def has_a_pause(words: str) -> bool:
    return any(pause in words.strip("，。？ ") for pause in "，。 ")
