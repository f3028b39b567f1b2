"""五楼有人了，换四楼会议室: where and when a planned meeting is to be now, by the weights [decision 113]."""

import re
from datetime import date, timedelta

from bot.language.cards.new_values import new_time
from bot.language.intents import Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.changes import in_that_week
from bot.language.slots.places import on_another_floor
from bot.language.weighed.replanning import wanted

_NAMES_THE_MEETING = phrase(f"的?(?:{EVENT}|那一?[场个次]|的会)")
_STAYS = phrase(
    "(?:不是在[^，。]{1,8}开[，。 ]?)?(时间|钟点|点儿|地点|地方)就?(?:不|别|不用)[变动改换]了?(?:[，。 ][只光][改换].{1,2})?。?"
)


def day_named(said: Said) -> date | None:
    """明天那场: the day that tells which meeting is meant."""
    found = next(
        (one for one in re.finditer(DAY, said.text) if _NAMES_THE_MEETING.match(said.text, one.end())), None
    )
    return said.part(found[0]).glance(Tense.FUTURE) if found else None


def _names_another(said: Said) -> bool:
    """例会改到周四 is no meeting of ours; 审委会会议室 is a room."""
    return any(said.marks.value(one).event is None for one in re.findall(f"{EVENT}(?!会议室)", said.text))


def what_stays(said: Said) -> str:
    """地点不变; 时间别动了，只换屋: the slot that is not to change after all."""
    found = _STAYS.fullmatch(said.words)
    return "" if found is None else "time" if found[1] in ("时间", "钟点", "点儿") else "place"


LONGER, NEAR, SURELY = 70, 4, 0.15
_NO_CHANGE = phrase(
    f"{BRANCH}|{ITEM}|通知|告诉|转告|提醒|说一声|[主议]题|内容|主讲|请假|的假|(?<!庭)取消|不是[^，。]{{0,2}}{EVENT}|不开了|撤|签到|整改|期限|延期|[吗么谁？]|哪[天个里儿]|几[点号]|能不能|行不行|是不是"
    "|如果|要是|的话|[开上][完过]?了|再开|[也还]开|另外|加一|也放|也挪|不动的|呢|再说|以后|结束后|表放|上[次回]|时长|缩短|延长|开到|控制|钥匙|材料|记录|集合|合影"
    f"|(?:我(?!们)|大家|{NAME})[^，。 ]{{0,4}}[去到](?!了)|{LENGTH}过?[到来去]|庭审?[调改推挪]"
)
_SOONER, _SHIFTS = phrase("[早前提]"), phrase("[早前提推晚迟后延挪]")
_A_WHOLE_ROOM = phrase("$|[，。； 吧啊哈开上学搞去那就算时好嘛了召举进]")


def may_be_weighed(said: Said) -> bool:
    is_of_one = len({one.event for one in said.values(EVENT)}) < 2 and not _names_another(said)
    is_of_one = is_of_one and said.first(PERIOD) is None  # 下个月的 is another meeting
    return len(said.words) <= LONGER and is_of_one and not said.has(_NO_CHANGE)


def as_weighed(said: Said, on: date, time: str, place: str) -> Values:
    """`to`, `time` and `place`, as far as they change: of each kind the value for which most speaks."""
    weighed = sorted(wanted(said), key=lambda one: one[1])
    best = {str(found.lastgroup): found for found, weight in weighed if weight > 0}
    if not best or weighed[-1][1] < SURELY:
        return {}
    now: Values = {}
    if found := best.get("R"):
        if not _A_WHOLE_ROOM.match(said.text, found.end()):
            return {}
        now["place"] = on_another_floor(place, said.marks.plain(found[0]))
    if found := best.get("D"):
        day = in_that_week(said, said.marks.value(found[0]), on, said.part(found[0]).glance(Tense.FUTURE))
        now["to"] = day.isoformat() if day is not None and day >= said.today else None
    if found := best.get("T"):
        half = re.findall(f"({PART})[吧， ]*$", said.text[: found.start()])
        now["time"] = new_time(said.part("".join(half) + found[0]), {"time": time} if time else {})
    elif "D" in best and re.match(PART, said.text[best["D"].end() :]):
        return {}  # its hour has to be asked for
    if found := best.get("L"):
        now = _by_so_much(said, found, on, time) | now
    as_it_is = {"to": on.isoformat(), "time": time, "place": place}
    return {name: one for name, one in now.items() if one != as_it_is[name]} if all(now.values()) else {}


def _by_so_much(said: Said, found: re.Match[str], on: date, time: str) -> Values:
    if not _SHIFTS.search(said.text[max(0, found.start() - NEAR) : found.start()]):
        return {"time": None}
    is_sooner = _SOONER.search(said.text[max(0, found.start() - NEAR) : found.start()]) is not None
    if days := said.marks.value(found[0]).days:
        day = on + timedelta(days=-days if is_sooner else days)
        return {"to": day.isoformat() if day >= said.today else None}
    return {
        "time": new_time(
            said.part(f"{'提前' if is_sooner else '推后'}{found[0]}"), {"time": time} if time else {}
        )
    }


def day_of_the_meeting(said: Said) -> date | None:
    """明天四点都在庭上，学习改到五点: a day that is named, and is not the new one."""
    others = [found[0] for found, weight in wanted(said) if found["D"] and weight <= 0]
    return day_named(said) or (said.part(others[0]).glance(Tense.FUTURE) if others else None)
