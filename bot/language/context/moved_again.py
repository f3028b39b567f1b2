"""五楼有人了，换四楼会议室; 3点不行，3点半: where and when a planned meeting is to be now [decision 108].

Every day, hour and room in the message is either turned down, left as it is, or wanted. One that is none of these ends the reading.
"""

import re
from datetime import date, timedelta

from bot.language.cards.new_values import new_time
from bot.language.intents import Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.rooms import ROOM
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.changes import in_that_week
from bot.language.slots.places import on_another_floor
from bot.language.slots.restating import SHIFTED
from bot.language.weighed.replanning import wanted

LONGEST = 50

_VALUE = phrase(
    f"(?P<place>{ROOM}|{NUMBER}楼|(?<=[到去换上在]){NUMBER}(?=$|[，。 吧开]))|(?P<time>{TIME})|(?P<day>{DAY})|(?P<shift>{SHIFTED.pattern})"
)
_WANTED = phrase(
    f"(?:[改换挪移推调放搬](?:整|迟)?[到至成为在回去返]?|[回去搁]|(?<![早晚马加])上|定[了在]?|还是|还用|按|提前到|那就)(?:原来的|[， ]|{PART}|吧|{DAY}|{TIME}|在)*$"
)
_ALONE = phrase(f"(?:^|[，。 ])(?:{PART}|{DAY}|就|在)*$")
_ENDS = phrase(f"(?:{PART}|{TIME}|[吧啊开]|好了|开始|要得)*(?:$|[，。 ])")
_TURNED_DOWN = phrase("[^，。 ]{0,6}?(?:不|没|太|有人|好?多人|被占|占了|冲突|满了|装修)")
_IS_ONLY_TOLD = phrase("[^，。 ]{0,2}[空腾]")
_NAMES_THE_MEETING = phrase(f"的?(?:{EVENT}|那一?[场个次]|的会)")
_OF_SOMETHING_ELSE = phrase(
    f"{BRANCH}|{ITEM}|通知|告诉|转告|提醒|说[一下声]|[主议]题|内容|主讲|请假|的假|取消|不开|撤|签到|整改|期限|延期|[吗么谁哪几？]|怎么|能不能|行不行|是不是"
    f"|如果|要是|的话|开[完过]?了|再开|[也还]开|另外|加一|[别不]用?[改换挪]|(?:我|{NAME})[^，。 ]{{0,4}}[去到回走](?![^，。 ]{{0,3}}不)|接|送|交|谈|{LENGTH}[到来]"
)
_VALUES_ALONE = re.sub(r"\?P<\w+>", "?:", _VALUE.pattern)
_A_REASON = phrase(
    "[^，。 改换]{0,6}?(?:不行|不齐|不在(?:院里)?|有人用?|没投影|太[早晚多小]|完不了|还没开完|[空腾]出来|坐不下|订不到|被占|冲突)"
    "|(?:时间|钟点|日期|地点|地方|会议室|其他|别的)就?(?:不[变动]|就那样|照旧)|老时间|书记意见"
)
_MANNERS = phrase(
    f"{EVENT}|{PART}|{NAME}(?=同志|$)|同志|[改换挪移推调放搬][整迟回]?|时间|屋|房间|有变|[调动]一?下|还?要|不好意思|帮我|真|地[点方]|变动?|开始?|原来|只好|最后|定了?|算了|要得|就行|好了|[哈嘛咯]|我们|等一下|方才|刚才|一[并下]|那一?[场个次]|不是"
    "|[，。；！ 的了吧啊哎嗯哦那就请再也又仍还须是到至成为在回去用按从往返搁上喔]|[\U0001f300-\U0001faff]"
)
_STAYS = phrase(
    "(?:不是在[^，。]{1,8}开[，。 ]?)?(时间|钟点|点儿|地点|地方)就?(?:不|别|不用)[变动改换]了?(?:[，。 ][只光][改换].{1,2})?。?"
)
_CHANGES = phrase(
    "[改换挪移推调搬]|放[到回]|还是|还用|不行|变[了咯]|有变|[动去]一?下?(?=[，一二三四五六七八九])|最后定|定了|仍?回|再[早晚]|提前"
)


def may_move_it(words: str) -> bool:
    """A first look."""
    return (
        len(words) <= LONGEST and _CHANGES.search(words) is not None and not _OF_SOMETHING_ELSE.search(words)
    )


def day_named(said: Said) -> date | None:
    """明天那场: the day that tells which meeting is meant."""
    found = next(
        (one for one in re.finditer(DAY, said.text) if _NAMES_THE_MEETING.match(said.text, one.end())), None
    )
    return said.part(found[0]).glance(Tense.FUTURE) if found else None


def as_it_is_to_be(said: Said, on: date, time: str, place: str, *, any_reason: bool) -> Values:
    """`to`, `time` and `place`, as far as they change; nothing where the words may mean anything else.

    Args:
        any_reason: nothing else is made of the message, so whatever leads to the change is taken for a reason.
    """
    if not may_move_it(said.words) or _OF_SOMETHING_ELSE.search(said.text):
        return {}
    now: Values = {}
    if not _says_no_more(_its_changes(said.text) if any_reason else said.text) or _names_another(said):
        return {}
    found = list(_VALUE.finditer(said.text))
    for one, end in zip(found, (*(each.start() for each in found[1:]), len(said.text)), strict=False):
        before, behind = said.text[: one.start()], said.text[one.end() : end]
        is_wanted = (
            one["shift"]
            or _WANTED.search(before)
            or (_ALONE.search(before) and _ENDS.match(said.text, one.end()))
        )
        if one["day"] and (
            _NAMES_THE_MEETING.match(said.text, one.end()) or said.marks.plain(one[0]) == "当天"
        ):
            continue
        if before.endswith(("不是", "从")) or (
            not is_wanted and (_TURNED_DOWN.match(behind) or _IS_ONLY_TOLD.match(behind))
        ):
            continue
        told = _value(said, one, on, time, place) if is_wanted else {}
        if not told or told.keys() & now.keys():
            return {}
        now |= told
    as_it_is = {"to": on.isoformat(), "time": time, "place": place}
    return {name: value for name, value in now.items() if value != as_it_is[name]}


def _names_another(said: Said) -> bool:
    """例会改到周四 is no meeting of ours; 审委会会议室 is a room."""
    return any(said.marks.value(one).event is None for one in re.findall(f"{EVENT}(?!会议室)", said.text))


def _its_changes(text: str) -> str:
    """From the first clause that orders a change and names a value: what stands before it is why."""
    clauses = re.split("[，。； ]", text)
    first = next((at for at, one in enumerate(clauses) if _VALUE.search(one) and _CHANGES.search(one)), 0)
    return "，".join(clauses[first:])


def what_stays(said: Said) -> str:
    """地点不变; 时间别动了，只换屋: the slot that is not to change after all."""
    found = _STAYS.fullmatch(said.words)
    return "" if found is None else "time" if found[1] in ("时间", "钟点", "点儿") else "place"


def _says_no_more(text: str) -> bool:
    """Between its values stand words for changing, and reasons. A part of the day needs its hour."""
    rest = (_MANNERS.sub("", _A_REASON.sub("", one)) for one in re.split(_VALUES_ALONE, text))
    return not any(rest) and (re.search(TIME, text) is not None or re.search(PART, text) is None)


def _value(said: Said, found: re.Match[str], on: date, time: str, place: str) -> Values:
    if found["place"] and re.match("就?不[变动]", found.string[found.end() :]):
        return {}
    if found["place"]:
        room = on_another_floor(place, said.marks.plain(found[0]))
        if room.isdigit() and len(room) != len("302"):
            return {}
        return {"place": room} if not re.match("[^，。 吧啊开时好算]", found.string[found.end() :]) else {}
    if found["day"]:
        day = in_that_week(said, said.marks.value(found[0]), on, said.part(found[0]).glance(Tense.FUTURE))
        return {"to": day.isoformat()} if day is not None and day >= said.today else {}
    half = re.findall(f"({PART})[吧， ]*$", found.string[: found.start()])
    hour = new_time(said.part("".join(half) + found[0]), {"time": time} if time else {})
    is_of_days = found["shift"] and said.marks.value(re.findall(LENGTH, found[0])[0]).days
    return {"time": hour} if hour and not is_of_days else {}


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
    """The same as `as_it_is_to_be`, in whatever words; of each kind the value for which most speaks."""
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
