"""共建活动怎么录; 问题清单怎么签收: he wants the words for a deed, and not yet the deed."""

from enum import Enum

from bot.language.phrase import phrase

_HOW = "(?:怎么|咋个?|如何|怎样|在哪[儿里]?)"
_TO_THE_BOT = "(?:[跟给向和]你|往里|[帮替给][^，]{1,5}?)?"
_TELLS = f"{_HOW}{_TO_THE_BOT}(?:登(?![录陆])|录|记(?![分得])|填|上?报(?![名销])|说|操作|加进|告诉你)|(?:发|说|回复)(?:什么|啥)话"
_ONLY_WONDERS = phrase(
    f"{_HOW}(?:[还没又不就会是样才]|回事|办|[^，]*[的了着][啊呀呢？。]*$|[^，]{{1,3}}成)|{_HOW}说[^，]*[没未]|错|忘|合并|补登|登重"
)


def _done(verb: str) -> str:
    return f"{_HOW}[^， ]{{0,7}}(?:{verb})|(?:{verb}).*(?:{_TELLS}|{_HOW}(?:申请|提|弄|发))"


class Sayable(Enum):
    """All of its words are said. The first that fits is meant."""

    GRANT_MORE_TIME = ("延期", _done("批|同意"))
    MORE_TIME = (_done("延期|延长"), "^(?!.*(?:届|会|假|课))")
    SIGN_FOR = (_done("签收"),)
    SEND_BACK = (f"{_done('[退打]回')}|不(?:合格|通过)的?{_HOW}退", "^(?!.*被)")
    VERIFY = (f"{_done('销号')}|^{_HOW}验收(?:问题|整改)",)
    MEASURES = ("整改措施|责任人", _TELLS)
    HAND_IN = ("整改|改[完好]了", f"{_TELLS}|{_HOW}提?交", "^(?!.*(?:照片|材料|佐证|验收|异议))")
    DRAW = (f"{_HOW}(?:发起|启动|安排)抽查|抽查{_HOW}(?:发起|启动|操作)",)
    INSPECT = ("检查", _done("发起|启动"))
    GRANT_LEAVE = ("假", _done("批|驳回"))
    GIVE_BACK = (_done("销假"),)
    OBJECT = ("异议|申诉", _TELLS)
    MUTE = (f"免打扰{_HOW}[开设]|{_HOW}(?:开启?|设置?)免打扰|{_HOW}让你[别不].{{0,2}}(?:催|提醒)",)
    REMINDER = ("提醒|叫我", f"{_HOW}(?:设|定|让你(?!.*[别不]))")
    NOTICE = (_done("通知|群发"),)
    CALL_OFF = ("会|党课|党日", _done("取消"), "^(?!.*(?:假|签到|提醒))")
    MOVE = (_done("改期|[改换]个?(?:时间|地点)|推迟|挪"), "会|党课|党日|学习|改期")
    PLAN = ("会|党课|党日", _done("预告|预约"))
    LEAVE = ("[去来]不了", _TELLS, "你")
    SELF_STUDY = ("自学|在家.*[看学]", _TELLS)
    MAKE_UP_FOR = ("补了?学", "[帮替]|别人|组员", _TELLS)
    TRAINING = ("培训", _TELLS, "^(?!.*(?:假|考勤|出勤))")
    TALK = ("谈[完了过]?[心话]", _TELLS)
    PAIRING = ("共建|结对", _TELLS)
    SERVICE = ("志愿", _TELLS)
    MICRO_LECTURE = ("微党课", _TELLS)
    PLEDGE = ("[承践评]诺", _TELLS)
    DUES = ("党费", _TELLS)
    TERM = ("换届|空缺", _TELLS)
    MEETING = (
        "[委大组活]会|会议(?!记录)|党课|党日|民主评议",
        _TELLS,
        "^(?!.*(?:假|签到|迟到|列席|缺席|没[来到去]|线上|视频))",
    )


_WORDS = {one: tuple(map(phrase, one.value)) for one in Sayable}


def deed_in(words: str) -> Sayable | None:
    """Not 怎么还没批, 怎么登记成请假了."""
    if _ONLY_WONDERS.search(words):
        return None
    return next((one for one, needed in _WORDS.items() if all(each.search(words) for each in needed)), None)
