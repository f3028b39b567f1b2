"""都收到了吗; 再发一遍; 其他的催一下; 改到周四了，跟他们说一下: what is said after a notice has gone out [decision 117]."""

from enum import Enum, auto

from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 60


class AfterIt(Enum):
    WHETHER_IT_ARRIVED = auto()
    TAKEN_BACK = auto()
    ONCE_MORE = auto()
    TO_THE_OTHERS = auto()
    PUT_RIGHT = auto()
    ONE_WORD_MORE = auto()


_THAT_NOTICE = f"把?(?:刚才|刚刚|上次|之前|{DAY}|{PART}|[我那这个条份发的]){{0,8}}通知"
_WHO = f"(?>(?:{BRANCH}|{NAME}|[、和]|大家|他们|书记们?|都|全|是不是|有没有|还有|谁|哪些?个?|几个|人|还|没有?){{0,12}})"
_TELL_THEM = "[，。 ]{1,3}(?:你|[帮替]我|麻烦|再|也|赶紧){0,4}(?:[跟和给]他们再?[说讲]|(?:告诉|通知)(?:一下)?他们|发个更正)(?:.?[声下句])?[吧啊。]*$"
_WAYS = {
    AfterIt.WHETHER_IT_ARRIVED: phrase(
        f"(?:{_THAT_NOTICE}[， ]?)?{_WHO}(?:[收看送]到|送达|回复?|看|已?读)(?:通知)?[了的]?(?:通知)?(?:没[有得]?|吗|么|吧)?[啊呀呢？。]*"
        f"|(?:我|{DAY}|刚才|都)+发[了的过]+是?(?:什么|啥|哪些)通知[啊呀呢来着？。]*"
    ),
    AfterIt.TAKEN_BACK: phrase(f"{_THAT_NOTICE}先?[不别]用?发了[吧啊。]*"),
    AfterIt.ONCE_MORE: phrase(
        f"(?:请|麻烦|帮我)*(?:{_THAT_NOTICE})?[， ]?(?:帮我|给他们|给大家)*(?:再|重新?)发.?[遍次下]?[吧啊。]*"
    ),
    AfterIt.TO_THE_OTHERS: phrase(
        f"(?:(?:{BRANCH}|{NAME})[、和跟]?)+的?(?P<words>[^，。没未不]{{0,8}}?)(?:已经?|都)*[交报回]了[，。 ]+(?:其[他余它]|剩下|别)的?(?:支部|人|同志)?(?:帮我|再|都)*(?:催|提醒|通知).{{0,3}}"
    ),
    AfterIt.PUT_RIGHT: phrase(
        f"{_THAT_NOTICE}[里中的，： ]*(?P<words>[^：]*(?:改[成为到]|错了.+|应该?是)[^：]+?)(?:{_TELL_THEM})?[吧。]*"
    ),
    AfterIt.ONE_WORD_MORE: phrase(
        f"(?P<words>[^：]{{4,}}?){_TELL_THEM}|(?:{_THAT_NOTICE})?再?(?:补充?|加).?[句条点][，： ]+(?P<more>.{{4,}})"
    ),
}
_ASKS = phrase("[没吗么吧？谁哪几啥]")


def after_it(said: Said) -> tuple[AfterIt, str] | None:
    """With the new words, where there are any."""
    if len(said.words) > LONGEST:
        return None
    for what, way in _WAYS.items():
        if (found := way.fullmatch(said.text)) is None:
            continue
        is_a_question = what is AfterIt.WHETHER_IT_ARRIVED
        if bool(_ASKS.search(said.words)) if is_a_question else not said.asks:
            return what, said.plain(found.groupdict().get("words") or found.groupdict().get("more") or "")
    return None


_SOME_PEOPLE = phrase(f"{NAME}|{BRANCH}|组|检查员|的(?:支部|同志|人)")


def names_some_people(said: Said) -> bool:
    """Then 他们 are these."""
    return said.has(_SOME_PEOPLE)


def names_a_notice(said: Said) -> bool:
    """As a thing, and not as what is to be done."""
    return said.has(_A_NOTICE)


_A_NOTICE = phrase("(?:[的个条份才到啥么]|^)通知(?!.{0,2}(?:他们|大家|各))")

_TO_ALL_MEMBERS = phrase(
    "(?:请|麻烦|帮我|你)*(?:通知|告诉|(?P<to>给|跟))一?下?(?:全[体院]|所有)+的?(?:党员|同志)们?"
    "(?(to)(?:发[一个下条]*(?:通知|消息)?|说一[声下])[，： ]+|[，： ]*)(?P<words>[^的中里].{3,})"
)
_ASKS_IT_OF_ALL = phrase(
    "^(?!.*(?:[催没未哪查说我把]|情况|统计|提醒|导出|整改|问题|通知))(?:请各党?支部.*(?:报送|上报|提交|[前][报交])|.*各党?支部(?:统一|务必|一律|须(?!知))"
    "|.*全院(?:统一。?$|的?(?:周五)?学习(?:暂停|取消|(?:主题|内容)定为)))"
)


def as_a_notice_to_all(said: Said) -> str:
    """请各支部于28日前报送学习计划, of the organ committee: with whom it is for before a colon; empty for anything else."""
    if said.asks:
        return ""
    if found := _TO_ALL_MEMBERS.fullmatch(said.source):
        return f"通知各支部全体党员：{found['words']}"
    return f"通知各支部：{said.source}" if _ASKS_IT_OF_ALL.search(said.source) else ""


_OF_HIS_WORDS = phrase("(?:正在|上班时间再|到时再)通知[0-9]+人：(?![0-9]+月)|您[0-9月日]+的通知“")


def is_of_his_own_words(shown: str) -> bool:
    """An answer that tells of a notice that has gone out, and not of that of a meeting."""
    return _OF_HIS_WORDS.match(shown) is not None


_IS_TO_BE_HELD = phrase(f"(?:召?开|[上搞]|举行|组织|开展){EVENT}(?![的了])")
_NOT_AFTER_ALL = phrase(
    f"(?:[不没别甭莫勿停]|无[需法]|暂缓|可能|也许)[^，。]*{EVENT}|取消|推迟|延[期后]|改|另行|待定|预备|积极分子|支委(?!会)|不[开上搞]"
)


def is_to_be_held(said: Said) -> bool:
    return said.has(_IS_TO_BE_HELD) and not said.asks and not said.has(_NOT_AFTER_ALL)


_FOR_ONE_BRANCH = phrase(f"(?:请|麻烦|[帮替]我)*(?:通知|告诉)(?:一下)?{BRANCH}[，： ]+(?P<words>.{{5,}})")


def for_one_branch(said: Said) -> str:
    """The words behind its name; empty where it is not said so."""
    found = _FOR_ONE_BRANCH.fullmatch(said.text)
    return said.plain(found["words"]) if found and len(list(said.values(BRANCH))) == 1 else ""
