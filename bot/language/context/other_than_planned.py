"""周二支委会 3点→3点半 三楼→五楼会议室: in words about a change, what the plan does not have yet is what it is to have [decision 210].

So the order of the words does not matter. A day, an hour or a room that belongs to the reason is passed over.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from bot.language.cards.new_values import new_time
from bot.language.choice.unreal import moves_no_meeting
from bot.language.intents import Values
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import (
    ANY_MARK,
    BRANCH,
    DAY,
    EVENT,
    ITEM,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    PERIOD,
    TIME,
)
from bot.language.marking.mood import held_back, supposes
from bot.language.marking.rooms import ROOM
from bot.language.marking.said import Said
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.slots.changes import in_that_week
from bot.language.slots.places import on_another_floor
from bot.language.weighed.replanning import A_ROOM

LONGEST, FARTHEST = 80, timedelta(days=62)
_SHIFT = f"(?:(?P<sooner>提[前早]|往前[提移挪赶]?|前[提移挪]|早)|[推延顺]+[迟后期]?|往?后[挪移错推延顺]*|[晚迟])了?个?(?P<by>{LENGTH})"
_VALUE = phrase(
    f"(?P<place>{ROOM}|(?<=[到为成至])(?:(?![的了在去用])[一-鿿]|{EVENT}){{1,5}}(?:会议室|活动室|报告厅)|{NUMBER}楼|(?<=[到去换挪在]){NUMBER}室?(?=$|[，。 吧开]))|(?P<time>(?:{PART}[，吧 ]*)?{TIME})|(?P<day>{DAY})|(?P<shift>{_SHIFT})"
)
_IS_A_CHANGE = phrase(
    f"(?:[改换挪搬]|调整?)(?=[到为成至在去了期动一个地时会下如回那视大小党，： ]|{ANY_MARK.pattern}|$)|→|移[到至]|对调|推[迟后到]|延[后迟到至期]|顺延|提前"
    f"|变[了更动成]|现在变|[有全]变|新时间|[别不]等|等[到他她]|放到|别[在放]|{DAY}再开|{_SHIFT}"
)
_SETTLES_ON_IT = phrase("吧[，。]|吧$|就[行好去用]|还是")
"""Enough of a word for a change, where the meeting is in hand."""
_IS_NO_MOVE = phrase(
    f"{ITEM}|(?<!等){PERIOD}|(?<![和跟]){BRANCH}|告诉|转告|提醒|说一声|[主议]题|内容|主[讲持]|(?<!请)假|我[^，。]{{0,4}}请假|(?<!庭)取消|不开了|撤|签到|整改|期限|记录|纪要|[应实]到|全到"
    f"|[吗么谁？]|哪[天个里儿]|(?<!好)几[点号]|能不能|行不行|是不是|(?<![室厅楼])[开上][完过]?了|[也还]开|[再另加]开?{NUMBER}[个次场]|加开|(?<![间点方期])也[放挪改]|再说|时长|缩短|延长|开到"
    f"|结束|集合|(?<!不)(?:别|不用|不要|不)[改挪推]|不能改|不动了|上[次回](?![说定讲])|会后|{EVENT}的?(?:材料|通知)|{LENGTH}[到来]|[登记]错|实际|(?:我|{NAME}|大家)(?:要|得|可能|会)?(?:{_SHIFT.replace('?P<sooner>', '?:').replace('?P<by>', '?:')}|提前)"
)
_LEADS_TO_IT = phrase(
    f"(?:[改换挪移推调放搬延变→去](?:整|迟|后)?[到至成为在了]?|提前[到至]?|等到|现[在：]?|新时间|就|用|定在?)(?:[，： 在是]|{PART}|{DAY}|{TIME}|当天)*$"
)
_IS_AS_IT_WAS = phrase(
    f"(?:不是|别[在放]|不在|从|由|(?<![按用回是])原[定来先]?|本来)(?:[：是的在 ]|{DAY}|{PART})*$"
)
_IS_A_REASON = phrase(
    f"[有开]庭|庭审|出差|有[会事人]|接待|党校|培训|请假|不[在行齐了便动]|占|冲突|装修|坏了|[要得](?:去|用)|太[早晚小挤赶]|忙|凑不|回[不来]|没[空法有]|连线|{NAME}"
)
_PAUSE = phrase("[，。； ]")
_IS_FREE = phrase("(?<!没)有?空(?!调)|[借约订]到|腾出")
_PADDING = phrase(
    f"{EVENT}|按|{PART}|{NUMBER}|时间|日期|钟点|地[点方儿]|会址|会议室|[召再]开|开始|举行|进行|还是|然后|同步|一并|那[场个儿里]|这[个里]|不用?[变动]|照旧|原来|[咱我]们|要得|现在"
    "|[改换挪移推调整放搬延变到至成为在去用定是开上就也了的吧啊哈嘛呀那新现行好算点：（）.、-]"
)
_ANNOUNCES_ONE = phrase(
    f"^(?:{DAY}|{PART}|{TIME})+(?:在[^，。]{{2,8}})?召?开{EVENT}(?!.*(?:改期|原[定来先本]|那[场个次]))"
)
_ENDS_A_ROOM = phrase(f"$|{DAY}|{PART}|{TIME}|[，。；、 →吧啊哈开上学搞去那就算时好嘛了召举进改换挪我]")
_BEGINS_A_ROOM = phrase(f"(?:^|[^一-鿿]|[在到去用为成至换挪搬改是了的点方址]|{DAY}|{TIME})$")


@dataclass(frozen=True, slots=True)
class Plan:
    """As it stands, or as its card has it so far. `time` and `place` may be empty."""

    on: date
    time: str
    place: str


class _Unclear(Exception):
    pass


def may_be_a_change(said: Said, *, is_in_hand: bool = False) -> bool:
    kinds = {said.marks.value(one).event for one in re.findall(f"{EVENT}(?!会议室)", said.text)}
    says_so = said.has(_IS_A_CHANGE) or (is_in_hand and said.has(_SETTLES_ON_IT))
    if len(said.words) > LONGEST or len(kinds) > 1 or None in kinds or not says_so:
        return False
    is_in_doubt = supposes(said.words) or held_back(said.words) or TAKES_BACK.search(said.words)
    if moves_no_meeting(said):
        return False
    return (
        not is_in_doubt
        and not said.has(_IS_NO_MOVE)
        and not said.has(_ANNOUNCES_ONE)
        and not said.in_its_mood().asks
    )


def day_it_is_called_by(said: Said) -> date | None:
    """28号的支委会, 原定周二"""
    found = re.search(f"({DAY})(?:{PART}|{TIME})*(?:的|那[个场次]){EVENT}|原[定来先]的?({DAY})", said.text)
    return said.part(found[1] or found[2]).glance(Tense.FUTURE) if found else None


def what_differs(said: Said, plan: Plan) -> Values:
    """`to`, `time` and `place`, as far as they change; nothing where two of a kind may be the new one."""
    try:
        each = list(_new_values(said, plan))
    except _Unclear:
        return {}
    now: Values = {}
    for slot in dict.fromkeys(name for name, _, _ in each):
        led_to = {value for name, value, is_led_to in each if name == slot and is_led_to}
        (value, *others) = led_to or {value for name, value, _ in each if name == slot}
        if others:
            return {}
        now[slot] = value
    lacks_its_hour = said.first(PART) is not None and said.time() is None and "time" not in now
    return {} if lacks_its_hour and "to" in now else now


def _new_values(said: Said, plan: Plan) -> Iterator[tuple[str, str, bool]]:
    """Each with its slot, and whether a word for changing leads to it."""
    text = said.text
    for found in _VALUE.finditer(text):
        before = _PAUSE.split(text[: found.start()])[-1]
        clause = before + _PAUSE.split(text[found.start() :])[0]
        is_led_to = bool(found["shift"] or _LEADS_TO_IT.search(text[: found.start()]))
        is_why = _IS_A_REASON.search(clause) and not _IS_FREE.search(clause)
        if _IS_AS_IT_WAS.search(before) or (is_why and not is_led_to):
            continue
        slot, value = _value(said, found, plan)
        if value == {"to": str(plan.on), "time": plan.time, "place": plan.place}[slot]:
            continue
        said_of_it = ("" if is_led_to else before) + clause[len(before) + len(found[0]) :]
        if not _IS_FREE.search(clause) and _PADDING.sub("", _VALUE.sub("", said_of_it)):
            raise _Unclear  # 周三我再看看, 改到周五完成
        yield slot, value, is_led_to


def _value(said: Said, found: re.Match[str], plan: Plan) -> tuple[str, str]:
    if found["place"]:
        return "place", _room(said, found, plan)
    if found["day"]:
        return "to", _day(said, found[0], plan)
    by = said.marks.value(found["by"]) if found["shift"] else None
    if by is not None and by.days:
        return "to", _if_ahead(said, plan.on + timedelta(days=-by.days if found["sooner"] else by.days))
    words = f"{'提前' if found['sooner'] else '推后'}{found['by']}" if by is not None else found[0]
    hour = new_time(said.part(words), {"time": plan.time} if plan.time else {})
    if hour is None:
        raise _Unclear
    return "time", hour


def _room(said: Said, found: re.Match[str], plan: Plan) -> str:
    """会议室 and 三楼 alone are the one that it has. A room with more to its name than is known here is not cut short."""
    room = said.marks.plain(found[0]).replace("的", "")
    if room in plan.place and (room != "会议室" or not _LEADS_TO_IT.search(said.text[: found.start()])):
        return plan.place
    is_whole = _BEGINS_A_ROOM.search(said.text[: found.start()]) and _ENDS_A_ROOM.match(
        said.text, found.end()
    )
    if room == "会议室" and said.text[found.end() :].startswith(("改", "换", "不", "也")):
        return plan.place
    if not is_whole or room == "会议室" or (room.isdigit() and int(room) not in A_ROOM):
        raise _Unclear
    return on_another_floor(plan.place, room)


def _day(said: Said, mark: str, plan: Plan) -> str:
    day: Day = said.marks.value(mark)
    if said.marks.plain(mark) == "当天" or (day.is_bare and day.beside(plan.on) == plan.on):
        return str(plan.on)
    return _if_ahead(said, in_that_week(said, day, plan.on, said.part(mark).glance(Tense.FUTURE)))


def _if_ahead(said: Said, day: date | None) -> str:
    if day is None or not said.today <= day <= said.today + FARTHEST:
        raise _Unclear
    return str(day)
