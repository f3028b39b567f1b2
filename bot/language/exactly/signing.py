"""李娜 李强都坐这儿呢，给他们签上: who is there, named by somebody else."""

import re

from bot.language.marking.away import ABSENT, LEAVE
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART
from bot.language.marking.mood import Mood
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 80
_THERE = f"[也都]在(?=[，。 ].*[给帮替][他她]|。?$)|签{NUMBER}个|坐(?:在?这[儿里]?|在?我(?:旁边|边上)|一起|着|下)|在(?:这[儿里]?|现?场|会场|我(?:跟前|旁边|边上|身边)|[呢咯])|到(?:了|场|位|齐)|来了?|进来|签(?:上|到|一下|了|一?个到?)|到会|补签到?|打卡|报个?到|说[他她]去了"
_MAY_BE = phrase(f"(?=.*(?:[到来在坐签卡]|记上)).{{4,{LONGEST}}}", re.DOTALL)
_SIGNS_IN = phrase(
    f"(?>{NAME}|{DAY}|{PART}|{EVENT}|{_THERE}|(?:我们)?{NUMBER}(?:个|位|名)?(?:人|同志)?|[，。、！~ ]|同志|[和跟与]|还有|今天|刚刚?|现在|已经?|[都也全就]"
    "|手机(?:[没冒]带|没电|忘带?|坏|不在身边)|[没忘]带手机|不会[弄用]|[记算]?迟到|不是我|一块儿?|好的|在(?=[，。 咯])|只|[补是]|[给帮替把]|[他她]们?|[俩仨]|我们?|咱们?|[这那]?几[个位]人?|一起|麻烦|请|你|先|算|登记|记|一下|[了呢啊呀啦吧哈的上咯])+"
)
_FOR_THEM = phrase(
    f"(?:(?<![别不用要能没])[给帮替][他她]们?(?:[俩仨]|{NUMBER}[个位]?人?)?|[，。 ]一[起块]儿?|[他她](?:们|{NUMBER})[^我别不没]{{0,10}}给)也?(?:都|补个?|一[起块]儿?)?签(?:上|一?下|个?到|了|{NUMBER}[个下])?[子吧啊哈呗嗷。]*$"
    f"|(?:[到来]了|说[他她]去了|在[这场我]|[也都]在(?=[，。 ])|坐[着这]).*(?<![别不用要能没])[给帮替][他她]们?(?:[俩仨]|{NUMBER}[个位]?人?)?(?:登记|[记登报])(?:上|一?下|个?到|{NUMBER}下)[吧啊哈呗。]*$"
)
_IN_HIS_STEAD = phrase(
    f"(?<![别不能])(?:(?:代为|[代为替帮给]其)(?:补个?)?签|[替帮][他她]报个到|[给帮替]{NAME}也(?:补个?)?签(?:上|一?[下个]))"
    f"|^那?把{NAME}(?:{DAY}|{EVENT}|的)*签到补上(?![了的])|^[给帮替](?:{NAME}[、和跟]?)+(?:补个?)?签个?到吧?。?$"
    f"|^{NAME}(?![^。]*(?:{NAME}|[不没][到来在]|别|平时|要是|还没|我也))[^，。]{{2}}[^。]*[坐在]我(?:旁边|边上|身边)呢?[，。 ](?:帮忙|麻烦)签(?:个?到|上|一下)[吧啊]?。?$"
    f"|{NAME}(?:同志)?[坐在]我(?:旁边|边上|身边)(?![^。]*(?:{NAME}|[别不]))[^。]*(?:一并|一起|一块儿?)给?[他她]?签(?:上|个?到|一下)吧?。?$"
    f"|^{NAME}(?![^。]*(?:{NAME}|[别不等]|要是|还没|我也))[^。]*把[他她]也?(?:签上|签一下)[吧啊]?。?$"
)
_IS_STILL_TO_COME = phrase(f"(?<=[到来]了)[，。 ](?:就差)?{NAME}还?没[到来]呢?。?$")
_MYSELF = phrase("^到[了啦咯][，。 ].*也|(?<![帮给跟替让问])[我咱](?!可以|能|[边旁这身]|[作做]证|[替帮给代])")

_WITH_THEM = phrase(f"^(?:[给帮]?我(?:本人)?[和跟、]{NAME}|[^。]*(?<![用别必])[帮给]我签(?![了过]))")

MAY_SIGN = phrase("[给帮替][^，。]{1,12}签")


def may_sign_in_others(text: str) -> bool:
    """A first look, before its words are marked."""
    return _MAY_BE.fullmatch(text) is not None


def signed_in(said: Said) -> list[str]:
    """The names of those who are there, the speaker's among them where he counts himself in; nobody where more is told."""
    if said.mood is Mood.QUESTION or said.first(NAME) is None or not re.search(_THERE, said.text):
        return []
    said = said.part(_IS_STILL_TO_COME.sub("", said.text))
    if said.has(_IN_HIS_STEAD):
        are_there = [one for one in re.split("[；。]", said.text) if not re.search(f"{ABSENT}|{LEAVE}", one)]
        there = said.part("".join(are_there)).known() or said.known()
        himself = [said.speaker.name] * (said.has(_WITH_THEM) or signs_himself_in(said))
        return list(dict.fromkeys([*himself, *(one.name for one in there if one != said.speaker)]))
    is_plain = said.mood is Mood.STATEMENT and (_SIGNS_IN.fullmatch(said.text) or said.has(_FOR_THEM))
    if not is_plain or re.search(f"{ABSENT}|{LEAVE}", said.words):
        return []
    people = [person.name for person in said.named()]
    people += [said.speaker.name] * (
        bool(_MYSELF.search(said.words)) or said.has(_WITH_THEM) or signs_himself_in(said)
    )
    found = list(dict.fromkeys(people))
    return [] if found == [said.speaker.name] else found


_ONLY_FOR_HIM = phrase(
    "(?:不是[^，。]{2,8}，是)?那?你?就?先?[给帮替][他她](?:签上|签一?下|签个?到|补个?签)[吧啊撒呗嘛哈。]*"
)


def is_for_the_one_named(said: Said) -> bool:
    """那你给他签上"""
    return _ONLY_FOR_HIM.fullmatch(said.words) is not None


_FOR_HIMSELF = phrase(
    "^我[^，。没不]{0,3}[到来][^，。]{0,6}了[，。 ][^他她]*(?:给|帮)我(?:签上|[签报打]个?[到卡])"
)
_IS_HERE = phrase(
    f"(?:[^，。！ {NAME[1:-1]}]{{0,6}}[，。！ ])?(?:我?(?:已经?|也)?(?:[到来](?:会场|会议室)?[了啦咯喽]){{1,2}}|(?:[给帮]?我)?(?:[签报打]个?[到卡]|签上))[，。！ ]"
    "(?=.*(?:也|顺便|一[起块]|另外|还有))"
)
"""His own word comes first, and the others are added to it."""


def signs_himself_in(said: Said) -> bool:
    """我到了，给我报个到。老陈也在……"""
    return bool(_FOR_HIMSELF.search(said.source) or _IS_HERE.match(said.text)) and not said.names_a_day()


_THEM = f"{NAME}(?:[、和跟]{NAME}){{0,8}}"
_WAS_THERE = phrase(
    f"(?<![别不用要能没])[给帮替](?P<for>{_THEM})(?:同志)?补个?签"
    f"|^(?P<he>{_THEM})(?>(?:同志|{DAY}|{PART}|{EVENT}|的|那天|其实|是|都)*)[来到]了的?[，。 ]*(?:只?是?忘[了记]*签|没签上|(?:考勤)?改[成为]到会)"
)


def signed_in_afterwards(said: Said) -> list[str]:
    """给祁佳补签; 祁佳其实来了，忘记签了: where nothing else is told of anybody."""
    found = _WAS_THERE.search(said.text)
    if (
        found is None
        or said.mood is Mood.QUESTION
        or re.search(f"{ABSENT}|{LEAVE}|我也|[和跟给]我|提醒|开了|[应实]到|都到", said.words)
    ):
        return []
    people = said.part(found["for"] or found["he"]).known()
    return [one.name for one in people] if set(people) == set(said.known()) else []


_BUT_THEM = f"除了?{_THEM}(?:同志)?[以之]?外?[， ]?"
_ALL_THE_OTHERS = "(?:剩下的?|其[他余]的?|还?没签到?的){1,2}(?:人|同志)?(?:你|[都全]|[帮给替](?:他们|我|忙)?){1,3}补?签(?:上|一下|到)吧?"
_ALL_BUT = phrase(f"(?:{_BUT_THEM}{_ALL_THE_OTHERS}|{_ALL_THE_OTHERS}[， ](?:{_BUT_THEM}|{_THEM}除外))。?")


def signs_in_all_but_these(said: Said) -> bool:
    """除了高翔，没签到的都帮他们签上: where each of them is known."""
    return _ALL_BUT.fullmatch(said.text) is not None and all(one.person for one in said.values(NAME))
