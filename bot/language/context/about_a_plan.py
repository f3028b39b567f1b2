"""支委会在五楼; 不对，是23号; 改开党员大会; 推迟，时间另行通知: whole sentences that need no verb of moving [decision 75]."""

import re
from dataclasses import dataclass

from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

LONGEST = 40
_WELL = "(?P<slipped>[哦哎啊呀]?(?:不对|[说写记弄搞打]?错了)[，。 ]?)?(?:[哦嗯，。 ]|对了|那个?|刚才(?:说?的|那个)?)*"
_CALLED = f"(?P<called>(?:{DAY}{PART}?(?:的|那个)?)?(?:第?{NUMBER}组的?)?{EVENT}|{DAY}{PART}?(?:的|那个)会|这?{NUMBER}个会)"
_END = "(?:召?开|上|了)?[吧啊哈。]*"
_WHEN = f"(?:{DAY}|{PART}|{TIME})+"
_WHERE = f"(?:[^，。 几哪啥什{DAY[1:-1]}{TIME[1:-1]}{EVENT[1:-1]}]{{0,10}}(?:[室厅楼馆堂]|法庭)|线上)"
_DETAIL = phrase(
    f"{_WELL}{_CALLED}?的?(?:地点|时间|日期|日子)?都?(?P<at_last>最[后终]|还是)?都?(?P<verb>是在?|在|[定放][在到])"
    f"(?P<new>{_WHEN}(?:[， ]?在?{_WHERE})?|{_WHERE}){_END}"
)


@dataclass(frozen=True, slots=True)
class PlanDetail:
    """`called` is empty where no meeting is named; `new` is worded as a move."""

    called: Said
    new: Said
    puts_right: bool
    may_be_another: bool  # 定在 a day may as well announce one more


def detail(said: Said) -> PlanDetail | None:
    """A day, an hour or a room, and nothing else."""
    said = as_days(said) if len(said.words) <= LONGEST and not said.puts_a_question else said.part("")
    found = _DETAIL.fullmatch(said.text)
    if found is None:
        return None
    puts_right = bool(found["slipped"] or found["at_last"])
    if not puts_right and found["verb"][0] in "是在" and "吧" in said.words and "开吧" not in said.words:
        return None  # he supposes so
    new = re.sub(f"^({_WHEN})[， ]?在?(?=.)(?!{_WHEN})", r"\1，在", found["new"])
    return PlanDetail(
        said.part(found["called"] or ""),
        said.part(f"改到{new}"),
        puts_right,
        found["verb"][0] in "定放" and not puts_right,
    )


_TOPIC = phrase(
    "(?P<why>[^，。]*(?:主题|题目|议题)[^，。]*[错多少漏不][^，。]*)[，。 ](?:主题|题目|议题)?(?:应该?[为是]|改[成为])[：， ]?(?P<words>[^，。]{2,40})。?"
)


def topic_put_right(said: Said) -> tuple[Said, str] | None:
    """刚才党课的题目多了几个字。主题应为：…: what tells of which plan, and the topic."""
    found = _TOPIC.fullmatch(said.text)
    return (said.part(found["why"]), without_numbers(said.plain(found["words"]))) if found else None


_ANOTHER_KIND = phrase(
    f"{_WELL}(?:把?{_CALLED}(?:(?:不[开上]了|取消)[， ]?(?:改|换)[成为]?[开上]?|(?:改|换)(?:[成为][开上]?|[开上]))"
    f"|不是(?P<was>{EVENT})[， ]?而?是)(?P<kind>{EVENT}){_END}(?:[， ](?:我|{NAME})来?主?讲{_END})?"
)


def another_kind(said: Said) -> tuple[Said, str] | None:
    """What the plan is called, and what is held in its place."""
    found = _ANOTHER_KIND.fullmatch(as_days(said).text) if not said.puts_a_question else None
    kind = said.part(found["kind"]).event_code() if found else None
    return (said.part(found["called"] or found["was"]), kind) if found and kind else None


_PUT_OFF = phrase(
    f"{_WELL}{_CALLED}(?:先|暂时?|要)?(?:推迟|延[期后]|改期|往后[推延]|缓)(?:召?开|一下|{NUMBER}下)?了?[，。 ]?"
    "(?:(?:具体|新的?)?(?:时间|日期|日子))?(?:另行通知|再通知|[待另再未]定|还?没定|等通知)[了吧。]*"
)


def put_off(said: Said) -> Said | None:
    """What the plan is called that has no new day yet."""
    found = _PUT_OFF.fullmatch(as_days(said).text)
    return said.part(found["called"]) if found else None


_ANOTHER_TIME = phrase(
    f"{_WELL}我?[要想得]?(?:改期|推迟|延期|提前|[改换](?:个|一?下)?(?:时间|日子|日期))(?:一下)?[吧啊哈。]*"
)


def only_another_time(said: Said) -> bool:
    """改期, 换个时间: neither of what, nor to when."""
    return _ANOTHER_TIME.fullmatch(said.words) is not None


_OF_ALL = phrase(f"都(?=[改挪推换放定在是不取提往])|(?<!第){NUMBER}个会|一[起块]")


def is_of_all(said: Said) -> bool:
    return said.has(_OF_ALL)


_BY_ITS_DAY = phrase(f"{DAY}{PART}?(?:的|那|不|改|挪|取消|推)|第{NUMBER}个|[前后]面?{NUMBER}?个")


def names_its_day(said: Said) -> bool:
    """24号那个改到25号, 后一个不开了"""
    return as_days(said).has(_BY_ITS_DAY)


_WAS = phrase(
    "上[次回周]|上个?月|那[次回天]|[开上学办]的|记录|登记|[记写登]错|当时|[0-9一二三四五六七八九十]月"
)


def has_been(said: Said) -> bool:
    return _WAS.search(said.words) is not None


_SOONER = phrase(
    f"提[前早](?:了|到)?(?:{DAY}|{PART}|{TIME}|{LENGTH})*，?(?:就|已经?)?(?:召?开|上)(?:[了完过的，。 ]|$)"
)


def was_held_sooner(said: Said) -> bool:
    """Not 王芳提前请假了."""
    return said.has(_SOONER)


ONE_SENTENCE = 40
_AS_IT_WAS = "照[开办上]|照[常旧](?:召?开|进行)?|按原(?:计划|定的?|来的)(?:召?开|进行)?|不(?:用|要)?(?:取消|改|挪|动|变|停)|别(?:给我)?(?:动|取消|改|挪)"
_GOES_AHEAD = phrase(
    f"(?P<which>.*?)(?<![不得能法])(?:{_AS_IT_WAS})(?:{_AS_IT_WAS}|时间|地点|[都也就了啊呀吧哈的，。！ ])*"
)
_ONLY_NAMES_IT = phrase(
    f"(?:(?!.*算了)[^{EVENT[1:-1]}会]*(?:不过|但是?|，))?(?P<called>(?:{DAY}|{EVENT}|{ITEM}|{PART}|那个|还是|[的会就])+)"
)


def goes_ahead(said: Said) -> Said | None:
    """22号那个照开，别动: the words that name it; None where anything else is said of a meeting."""
    found = _GOES_AHEAD.fullmatch(said.text) if len(said.text) <= ONE_SENTENCE else None
    named = _ONLY_NAMES_IT.fullmatch(found["which"]) if found and not said.puts_a_question else None
    if named is None or said.known():
        return None
    return said.part("".join(re.findall(f"{DAY}|{EVENT}", as_days(said.part(named["called"])).text)))
