"""算他到了哈; 李婧让我问下她咋补: it is told or asked for a colleague, wherever his name stands [decision 270].

That is so where it is handed to him or he is its subject, and the speaker says nothing of the kind of himself.
"""

from enum import StrEnum
from typing import NamedTuple

from bot.domain.people import Person
from bot.language.marking import mood
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 120


class HisMatter(StrEnum):
    MAKE_UP = "make_up"
    STUDY = "study"
    LATE = "late"
    LEAVE = "leave"
    CHECK_IN = "check_in"


_MATTERS = {
    HisMatter.MAKE_UP: phrase("补(?![签记登个报录])|[缺欠落]的|还欠"),
    HisMatter.STUDY: phrase(
        f"自学|学时|学了|学多少|(?<![到迟晚]){LENGTH}的?(?:党[章史]|全会)|学习[^，。]*，累计"
    ),
    HisMatter.LATE: phrase(
        f"迟到|[晚迟](?:个|到)?(?:{LENGTH}|{NUMBER}|[点到几十半]|一[会歇])|赶到|往[^，。]{{1,4}}[赶跑]|才能?[过来到]"
    ),
    HisMatter.LEAVE: phrase("假(?!如|设)"),
    HisMatter.CHECK_IN: phrase(
        "签|到[了场会位啦]|[记算]个?到|出勤|缺勤|[来拢][了啦]|在现场|也在|人在|坐[着在]|打卡"
    ),
}
MAY_BE_HIS = phrase("[补学迟晚假签到来在勤坐拢]")
_HE = f"(?:[他她](?![们俩])|人家?|{NAME})"
_HANDS_IT_TO_HIM = phrase(
    f"(?:[给帮替算]{_HE}(?:同志|[哥姐]|老师)?也?(?:登?记|[签报算画问查说讲到]|打听|补[个一记签]))|[记算]在?{_HE}(?:的)?(?:名下|头上)|(?<![时交年替])代(?:为|[报签问]|{NAME})|受{NAME}[^，。]{{0,2}}[委所]托"
    f"|(?:{_HE}[^，。]{{0,8}}|[，。 ])(?:(?:[托叫让喊要]|委托)[我俺](?:[帮替][他她]|[跟给][你恁您]|来|先)?(?:[问打查捎带]|(?:[说讲报告]|上报)(?!.{{0,2}}[，：][^他她]*$)))|(?<!不)(?:说的是|学习人|[，。 的]是){NAME}(?:同志)?啊?(?:$|[，。 想])"
)
_TITLE = "(?:同志|[哥姐]|老师|师[兄姐傅]|老辈子|这孩子|[啊呢，： ]){0,2}"
_MEANWHILE = f"(?:{DAY}|{PART}|{PERIOD}|{EVENT}|[他她人的也都还早就刚才已得要会是那个次]|本人|已经|按时|一共|一个人|下班后|在家|估计|请的|需要){{0,7}}"
_IS_ITS_SUBJECT = phrase(
    f"(?<![跟和与同被让找从借搭蹭坐挨帮听接着谢亏蒙请约到经据问])(?P<he>{NAME}){_TITLE}(?:(?:跟我|来电话|在群里)?[说讲问](?=[他她得]))?{_MEANWHILE}"
    "(?:[到来拢](?:了|啦|场|会|位)|在现场|在的|在，|签[到上进了]|没签|自?学(?:了|时|完)|自学|补[学完了过好]|缺的|[欠]|请?假(?!如)|迟到|晚[点到])"
    f"|(?:{NAME}[^。]{{0,30}}[，。 ])[他她人]{_MEANWHILE}(?:到了|来了|自学|学了|补[学完了]|晚)"
)
_OF_HIMSELF = phrase(
    f"(?<![让叫托喊帮替跟给诉要搁在挨和问催])(?:[我俺]|(?<![{NAME[1:-1]} ])本人(?!委托))(?:[们俩](?![庭处室局])|(?:{DAY}|{PART}|{PERIOD}|{EVENT}|[也都还就刚才已是的那这上次个]|已经|到底|不是|自己){{0,5}}"
    "(?:[到签学补请假欠报没]|差(?!点)|来(?![说讲报替帮])|自学|多少|有|记录|呢|的(?:$|[，。 呢])))|[给帮][我俺](?:也|[签记补])|一[起块同]|都[到来补]了|(?:^|[，。！ ])(?:签个?到|打个?卡)+(?:$|[，。！~～ ])|看看我"
)
_NOT_OF_HIMSELF = phrase("不是[我俺]|我自己的[^，。]*再说")
_IS_FOR_SOMEBODY_ELSE = phrase(
    f"转告|通知|提醒|催|(?<![我俺你])告诉(?:{NAME}|[他她])|[跟和]{NAME}(?:同志)?[说讲]|谈[了心话]|志愿"
)
_ASKS = phrase("[问查]|打听|看一?下|瞅瞅|[咋怎几哪啥]|多少|没有?[啊呀得哦。]*$|[吗么不？][。]?$")


_ONLY_PART_OF_THE_STORY = phrase(
    f"(?:[跟和与同被让找从借搭蹭坐挨帮听接着谢亏蒙请约经据问给去替陪是系在]|挨到|借的|约了|要不是)(?:{NAME}(?:同志)?[、和]?)+"
    f"|{NAME}{_TITLE}(?:组长|书记)?(?:的(?!手机|补|假|学时|自学|签)|刚才?|也|过来|非|在群里)*(?:的(?!手机|补|假|学时|自学|签)|提醒|推荐?|[说讲](?![，]?[他她得])|[借催扶教叫喊让拉带送发给骑开传指]|通知|可以|电话|把[^，。]{{1,5}}[发送借给])"
)
_DECIDES = phrase(
    f"{NAME}(?:同志|书记|那边|是否|已经|[还都给])*(?:批|审批|点头|同意|看了|签字|{PERIOD}?问过)|{NAME}[^，。]{{0,8}}[给借]了?我"
)
_HE_IS_IN_IT = phrase(
    "(?<![让叫托喊帮替跟给问催])[我俺](?!旁边|边上|同屋|师傅|[替帮好喊]|怕[他她]|咋回|问一?下|们庭)"
)
_ASKS_FOR_A_RULE = phrase("(?:怎么|咋|如何)请|能不能|来得及|就可以|如果|要是")
_A_NAME = phrase(NAME)


class ForHim(NamedTuple):
    """Not `is_sure` where only his name speaks for it."""

    who: list[Person]
    matter: HisMatter
    asks: bool
    is_sure: bool


def for_a_colleague(said: Said) -> ForHim | None:
    others = [one for one in said.part(_DECIDES.sub("", said.text)).known() if one != said.speaker]
    matter = next((name for name, words in _MATTERS.items() if said.has(words)), None)
    if (
        not others
        or not matter
        or len(said.words) > LONGEST
        or said.has(_IS_FOR_SOMEBODY_ELSE)
        or is_plainly_his_own(said)
    ):
        return None
    subject = _IS_ITS_SUBJECT.search(said.text)
    who = said.part(subject["he"]).known() if subject and subject["he"] else others
    asks = said.has(_ASKS) or mood.asks(said.words)
    is_of_the_rules = matter is not HisMatter.MAKE_UP and said.has(_ASKS_FOR_A_RULE)
    if asks and (is_of_the_rules or (said.has(_HE_IS_IN_IT) and not said.has(_HANDS_IT_TO_HIM))):
        return None
    return ForHim([*dict.fromkeys(who or others)], matter, asks, bool(subject) or said.has(_HANDS_IT_TO_HIM))


def is_plainly_his_own(said: Said) -> bool:
    """He speaks of himself; or whoever else is named has only lent him the notes, or is spoken to."""
    if said.speaker in said.known() or _OF_HIMSELF.search(_NOT_OF_HIMSELF.sub("", said.text)):
        return True
    if said.has(_HANDS_IT_TO_HIM):
        return False
    spoken_to = _MAY_BE_SPOKEN_TO.match(said.words) and not _HE_OR_SHE.search(said.words)
    text = said.text[1:] if spoken_to else said.text
    return not _IS_ITS_SUBJECT.search(text) and not _A_NAME.search(
        _ONLY_PART_OF_THE_STORY.sub("", _DECIDES.sub("", text))
    )


def has_only_helped(said: Said) -> bool:
    """Whoever is named: nothing is said of 他."""
    return bool(said.known()) and is_plainly_his_own(said) and not said.has(_HE_DOES_IT)


_HE_DOES_IT = phrase("(?<!其)[他她](?!的)")
_HE_OR_SHE = phrase("(?<!其)[他她]")
_MAY_BE_SPOKEN_TO = phrase(
    "[^，。： ]{0,3}(?:书记|委员|[组庭院]长|主任)|(?!报告)[^，。： ]{1,3}(?:同志|老师|[哥姐叔姨])?，"
)
"""张书记，到了"""
