"""What was planned or recorded is changed: moved, cancelled, corrected, withdrawn [talk 16]."""

import re
from datetime import date

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Day, Tense, in_the_week_of, nearest_weekday
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.marking.times import Length, Time
from bot.language.phrase import phrase
from bot.language.slots.asides import without_asides
from bot.language.slots.attendance import attendance
from bot.language.slots.restating import SHIFTED, new_minutes
from bot.language.slots.revoking import moment_of_logging
from bot.language.slots.topics import place, take_topic
from bot.language.weighed.reasons import reason

_TO = phrase(
    "(?:[挪改移换串]|(?<![借抽])调|推迟|提前|延期|延后|顺延|推后|调整|变更|推|延|[提顺放排定错](?=[到至])|现定[于：]?|现在定(?=在))(?:期|开"
    f"|个时间)?(?:(?:到|至|为|成|在)了?[^，。；{DAY[1:-1]}]{{0,6}}?|了)?({DAY})"
)
_OLD_VALUE = phrase(
    "的?(?:缺席|请假)(?=改[成为]到会)|(?:[别莫]|不要)(?:给人家?)?[记写算]成?(?:缺席|请假|公务)|(?:不该(?:算|是|记)|不应(?:算|记)|不能?算|不是|并非|而不是|[写说变]成了?|登成了?|记成了?|报成了?|错写成|误写?成"
    f"|误登?为)[^，。；不]{{1,14}}?(?=$|[，。；]|[， ]?(?:而?是|应该?(?:是|为)|改)|(?<={PART}) {TIME})"
    f"|原来(?!定)(?:是|写的|登的)?[^，。；]{{1,10}}|(?:由|从)[^，。；]{{1,12}}?(?=改|更正|变更|调|换)"
    f"|(?:{LENGTH}|{NUMBER}|{DAY}|{TIME}) ?(?:→|->|=>)"
    f"|哪里?有(?:{LENGTH}|{NUMBER})|^(?:没有?|不到){LENGTH}(?=[， ].*(?:{LENGTH}|{TIME}))|(?:[够算]不上|不至于)(?:较重|严重)|{NUMBER}(?:个|人|名)?(?:=?改(?:成|为))(?={NUMBER})"
)
_NUMBER_ALONE = phrase(
    rf"(?<!地点)(?<!{NUMBER})(?:是|改成?|改为|应该是?|应为|为)({NUMBER})(?=$|[，。；、 个名位人才吧了啊哈])"
)


def move(said: Said) -> Reading:
    """Which meeting, of which day, to when and where."""
    targets = list(_TO.finditer(said.text))  # 审委会排到周三了，改到周四
    target = next((one for one in targets if one[0][0] not in "排定"), next(iter(targets), None))
    later_by = SHIFTED.search(said.text) if target is None else None
    by_hours = later_by is not None and not said.marks.value(later_by["by"]).days
    time = _new_time(said) or (None if by_hours else said.time())  # 往后推一个钟头，三点院长找我
    by = SHIFTED.search(said.text) if target is None else None
    to = said.resolve(said.marks.value(target[1]), Tense.FUTURE) if target else None
    planned = _planned_day(said, target[1] if target else "", to)
    to = in_that_week(said, said.marks.value(target[1]), planned, to) if target and planned else to
    if by is not None and planned is not None:
        length: Length = said.marks.value(by["by"])
        to = length.moved(planned, -1 if by["sooner"] else 1, said.calendar)
    if planned is None and (target is None or said.first(DAY) is None or len(list(said.values(DAY))) == 1):
        said.ask(_which_session(), lacks="date")
    return reading(
        Intent.MOVE_MEETING,
        event=said.event_code(),
        date=planned,
        to=to,
        time=time.at if time else None,
        place=(_new_room(said) or place(said.part(_MOVES_TO.split(said.text)[-1])) or place(said))
        if target is None
        else place(said.part(said.text[target.end() :])),
        group=said.group(),
        branch=said.branch_name(default=False),
    )


def in_that_week(said: Said, target: Day, planned: date, to: date | None) -> date | None:
    """下周五放假，提前到周四: a bare weekday is one of the week of the meeting."""
    if target.weekday is None or target.week is not None:
        return to
    day = in_the_week_of(planned, target.weekday)
    return day if day > said.today else to


_TO_TIME = phrase(
    rf"(?:[挪改移调换延]|推[迟后]?|提[前早]|延[后迟]|调整|变更)(?:期|开)?(?:到|至|为|成|在)了?[^，。；{TIME[1:-1]}]{{0,6}}?({TIME})"
)


_MOVES_TO = phrase(f"[挪改移换](?=[到至在去]|{NUMBER}楼)|(?<=[室厅庭])(?:调整?|变更|[改换])[为成到至]")
"""The room that is named before it is the one that cannot be had."""


def _new_time(said: Said) -> Time | None:
    """不在三点了，推迟到四点半: the time behind the word of the move."""
    found = _TO_TIME.search(said.text)
    time: Time | None = said.marks.value(found[1]) if found is not None else None
    return time


def _new_room(said: Said) -> str | None:
    """挪到302开: a number that is a room."""
    found = re.search(rf"(?:挪|换|改|调)(?:到|至|在)了?({NUMBER})(?=开|室|会议室|[，。]|$)", said.text)
    return said.plain(found[1]) if found is not None else None


_FELL_THROUGH = phrase("没[开搞办上学]成")


def _says_it_again(said: Said, day: str, target: str, to: date | None) -> bool:
    """提前到下周一，21号: both are the new day."""
    stands_behind = bool(target) and re.search(f"{target}[，（ 也就是]*{day}", said.text) is not None
    return stands_behind and said.resolve(said.marks.value(day), Tense.FUTURE) == to


def _planned_day(said: Said, target: str, to: date | None) -> date | None:
    """The day as planned; 学习日 is the Friday of the week it is moved to."""
    others = [mark for mark in re.findall(DAY, said.text) if mark != target]
    before: Day | None = next(
        (said.marks.value(mark) for mark in others if not _says_it_again(said, mark, target, to)), None
    )
    event = said.event()
    if before is not None:
        return said.resolve(before, Tense.PAST if _FELL_THROUGH.search(said.words) else Tense.FUTURE)
    if event is not None and event.event is Event.FRIDAY_STUDY:
        if event.on_friday and to is not None:
            return Day(week=0, weekday=FRIDAY).on(to, Tense.FUTURE, said.calendar)
        day = said.part(said.text.replace(target, "") if target else said.text).session_day(
            event, Tense.FUTURE
        )
        if day is not None:
            return day
        if to is not None:
            return Day(week=0, weekday=FRIDAY).on(to, Tense.FUTURE, said.calendar)
        return nearest_weekday(said.today, FRIDAY, Tense.FUTURE) if event.on_friday else None
    return None


MOST_OF_A_YEAR = 300


def called_off(said: Said) -> Reading:
    day = said.session_day(said.event(), Tense.FUTURE)
    if day is not None and (day - said.today).days > MOST_OF_A_YEAR:  # one that was planned and not held
        day = said.glance(Tense.PAST)
    if day is None and said.first(DAY) is None and said.first(PART) is not None:
        day = said.today
    if day is None:
        said.ask(_which_session(), lacks="date")
    return reading(
        Intent.CANCEL_MEETING,
        event=said.event_code(),
        date=day,
        group=said.group(),
        branch=said.branch_name(default=False),
    )


_NEW_TITLE = phrase(
    "(?:题目?|主题|内容|议题)[^。；]{0,18}(?:改回成?|改成|改为|应该?是|应为|换成"
    r"|更正为)[：]?(?:[“《](?P<t>[^”》\n]{2,40})[”》]|(?P<plain>[\u4e00-\u9fffA-Za-z][^，。；”》\n]{1,39}))"
)
_WAS_ON_LEAVE = phrase("(?:改|记|算)(?:成|为|作)?(?:公务|因公)?(?:请假|[公病事]假)")
_COUNTED = {
    "应到": "due",
    "实到": "present",
    "列席": "observers",
    "请假": "leave",
    "缺席": "absent",
    "迟到": "late",
}
_LABELS_OF_NUMBERS = phrase("应到|实到|列席|请假|缺席|迟到")
_COUNT_CHANGED = phrase(
    rf"(应到|实到|列席|请假(?=(?:人数)?改)|缺席(?=(?:人数)?改))(?:人数)?(?:应该?|要)?(?:改(?:成|为|到)?|是|为|写(?!成))({NUMBER})"
)
"""支委会应到改成6: the label says which number is meant."""


_IN_TRUTH = phrase(f"实[为系]|(?<=[，人])[系为](?={NAME})|[补订修纠]正为|更改为|应作")
"""As offices write it."""
_FROM_SO_MANY = phrase(f"(?<=[应实]到){NUMBER}人?改[成为到]?(?={NUMBER})")
"""应到25改24"""
_SAID_OF_HIM = phrase(f"({NAME})([^{NAME[1:-1]}]*?)(?<!其)[他她](?!们)")


def by_his_name(text: str) -> str:
    """冤枉徐波了，他是病假: where one person is named, 他 is he."""
    return _SAID_OF_HIM.sub(r"\2\1", text) if len(re.findall(NAME, text)) == 1 else text


_TO_BE_WRITTEN = phrase("^把?(地点|时间|日期|主题|议题)写成(?=[^，。； 了]+。?$)")
"""地点写成陈立办公室 asks for it; 写成三楼了 tells of a slip."""


def without_old_values(text: str) -> str:
    """不是熊欣，是刘芳 → 是刘芳: what was wrong is no value."""
    return _OLD_VALUE.sub("，", _TO_BE_WRITTEN.sub(r"\1改成", text))


def amend(said: Said) -> Reading | None:
    """The new values, and the record they are of; None where no value is said."""
    said = without_asides(said.part(_FROM_SO_MANY.sub("改成", _IN_TRUTH.sub("应为", said.text))))
    new = said.part(without_old_values(said.text))
    slots: dict[str, object] = {
        **_new_role(new),
        **(attendance(new).slots or attendance(new.part(by_his_name(new.text))).slots),
    }
    if "迟到记录" in said.words:
        slots.pop("recorder", None)
    to = _new_date(new)
    mistaken = _NOT_HE.search(said.text) if {"late", "leave", "absent"} & set(slots) else None
    there = came(new) or (came(said) if _TO_HAVE_COME.search(said.words) else [])
    there += [said.speaker.name] if said.has(_I_WAS_THERE) and said.first(NAME) is None else []
    there += [one.name for one in said.named(mistaken[1]) if one.name not in there] if mistaken else []
    if "leave" not in slots and new.has(_WAS_ON_LEAVE) and len(named := new.named()) == 1:
        slots = {"leave": [reading(Intent.LEAVE, name=named[0].name, reason=reason(new)).slots]}
    counted = _COUNT_CHANGED.finditer(new.text if slots else said.text)
    told = [found for found in counted if "改" in found[0] or _COUNTED[found[1]] not in slots]
    slots |= {_COUNTED[found[1]]: int(said.marks.value(found[2])) for found in told}
    if not slots and said.minutes() is not None and new.minutes() is None and "人数" not in said.text:
        slots = _length_without_unit(new)
    if not slots:
        alone = _NUMBER_ALONE.search(new.text) if to is None else None
        if alone is not None:
            label = _LABELS_OF_NUMBERS.findall(said.text[: said.text.rfind(alone[1])])
            slots[_COUNTED.get(label[-1], "present") if label else _how_many(said)] = int(
                said.marks.value(alone[1])
            )
    topic, _ = take_topic(new)
    title = _NEW_TITLE.search(said.text)
    time = new.time()
    slots = {
        **slots,
        "names": there or None,
        "to": to,
        "time": time.at if time else None,
        "place": _new_place(new),
        "group": _new_group(said),
        "topic": said.plain(title["t"] or title["plain"])
        if title is not None
        else topic.text
        if topic and re.search("题|内容|[讲学]的", new.text)
        else None,
        "minutes": _new_minutes(new),
        "reason": reason(new) if _REASON_CHANGED.search(said.words) and "leave" not in slots else None,
    }
    if not any(value is not None for value in slots.values()):
        return None
    slots = {name: value.isoformat() if isinstance(value, date) else value for name, value in slots.items()}
    return reading(
        Intent.AMEND,
        event=None
        if topic and said.event_code() == Event.FRIDAY_STUDY and topic.text.startswith("学习")
        else said.event_code(),
        date=_record_day(said, to),
        branch=said.branch_name(default=False),
        **(slots | {"group": said.group()} if slots.get("group") is None else slots),
    )


_TO_HAVE_COME = phrase("迟到|改[成为]到会|人家来了")
_REASON_CHANGED = phrase(
    "请?假[^，。；]{0,6}(?:原因|理由|事由)|(?:原因|理由|事由)[^。；]{0,12}(?:改|错|不是)"
)
_LENGTH_CHANGED = phrase(
    f"(?:改[成为]|更正为|应[该当]?是?|其实|实际|只有|一共|[，]是)[^，。；]{{0,4}}?({LENGTH})"
    f"|(?:时长|时间|分钟)[^。；]{{0,8}}?(?P<bare>{NUMBER})(?=$|[，。；])"
)


def _new_minutes(new: Said) -> int | None:
    """登的是一小时，其实学了两小时: the length behind the word that corrects."""
    found = _LENGTH_CHANGED.search(new.text)
    if found is None:
        return new.minutes()
    return int(new.marks.value(found["bare"])) if found["bare"] else new.part(found[1]).minutes()


def _length_without_unit(new: Said) -> dict[str, object]:
    """不是60分钟，改成80; 不是一个钟头，是一个半."""
    bare = _NUMBER_ALONE.search(new.text) if "分钟" in new.source else None
    return {"minutes": int(new.marks.value(bare[1]))} if bare else new_minutes(new, {})


def _how_many(said: Said) -> str:
    """Those who took part in an activity are counted; at a meeting they are present."""
    return "count" if re.search("志愿|共建|慰问", said.words) else "present"


_PLACE_CHANGED = phrase(
    r"地[点方儿][^。；]{0,8}?(?:改成|改为|改到|应该?是|应为|换成|更正为|(?<!不)是)(?:在)?(?P<p>[^，。；\n]{1,20})"
)
_GROUP_CHANGED = phrase(rf"(?:改成|改为|应该?是|应为|[，]是|更正为)第?({NUMBER})(?:党?小?组)")


def _new_place(said: Said) -> str | None:
    found = _PLACE_CHANGED.search(said.text)
    if found is not None:
        return said.plain(found["p"])
    return place(said) if "地点" in said.text or "会议室" in said.text else None


def _new_group(said: Said) -> int | None:
    found = _GROUP_CHANGED.search(said.text)
    return int(said.marks.value(found[1])) if found is not None else None


_ROLE_CHANGED = phrase(
    f"(?P<role>主持|记录(?![^。；]*(?:主持|主讲))|主讲|授课|讲课|领学)[^。；]{{0,14}}?(?:应该?是|应为|改成|改为|改|换成?|更正为|实际是|(?<!不)是"
    f"|写成)({NAME}|我(?=$|[，。 自本]))"
)
_ROLES = {"主持": "chair", "记录": "recorder"}


def _new_role(said: Said) -> dict[str, object]:
    """党课的主讲写错了，应该是叶青."""
    found = _ROLE_CHANGED.search(said.text)
    if found is not None and found[2] == "我":
        return {_ROLES.get(found["role"], "lecturer"): said.speaker.name}
    person = said.who(found[2]) if found is not None else None
    return {} if found is None or person is None else {_ROLES.get(found["role"], "lecturer"): person.name}


_CAME = phrase(
    rf"(?:{NAME}[、和跟]){{0,12}}{NAME}(?:同志)?(?:(?:不是|没有?)(?:请假|缺席)，?[他她人]?|其实|实际上?|后[来头面]|最后|中途|开会前|刚|人|{DAY}|带病|[拄撑]着.{{1,2}}|也|都|是|已经?|(?:的?(?:缺席|请假))?改[成为]|[记算]成?|[记算写]成缺席了?，?(?:人家|[他她])?)*"
    "(?:(?:视频|线上|在线|远程)(?:方式)?(?:参加|参会|到会)|(?:从[^，。没]{1,4})?赶(?:回来|过来|来|到|上)|进?来[了的]|到了|到会了?|也在(?=[，。 ]|$)|到场了?|在[场的呢]|参加了|没有?缺|没有?迟到|[按准]时到|[由从]迟到改)"
)


_PLAYED_A_PART = phrase(
    f"{NAME}(?:同志)?并?(?:不是|没有?)(?:请假|缺席)[啊呀]?[，。 ]?[^，。没不{NAME[1:-1]}]{{0,5}}[他她](?:还|自己|亲自|做的?)*(?:主持(?!人)|记录|主讲|讲的|领学|发[了的]?言)"
)
"""陈立没请假，会就是他主持的"""
_I_WAS_THERE = phrase("我(?:并?没有?|不是)(?:请假|缺席)[， ]*(?:我|人)?(?:是)?(?:在|到|去|来|参加)[了的场]")
_NOT_HE = phrase(f"(?:迟到|请假|缺席|没[来到])的人?是{NAME}[， ]?不是({NAME})(?=$|[，。 ])")
"""迟到的是李婷，不是崔晖: he was there as the others were."""


_BUT_FOR = phrase(f"除[了去]?{NAME}(?:[、和跟]?{NAME}){{0,12}}")
"""除了高翔都来了: he has not."""


def came(said: Said) -> list[str]:
    """不对，孙涛来了: who was there after all."""
    people = [
        person
        for found in _CAME.finditer(_BUT_FOR.sub("，", said.text))
        for person in said.part(found[0]).named()
    ]
    return list(dict.fromkeys([*(person.name for person in people), *played_a_part(said)]))


def played_a_part(said: Said) -> list[str]:
    return [one.name for one in said.part("".join(_PLAYED_A_PART.findall(said.text))).known()]


def came_alone(said: Said) -> str:
    """The words that say so, without what is said around them."""
    return "，".join(_CAME.findall(said.text))


def _new_date(said: Said) -> date | None:
    if (
        "日期" not in said.text
        and len(re.findall(DAY, said.text)) < 2
        and not re.search(rf"(?:改[成为到]|应该?是|应为|[，：]是|不是|其实是|实际上?是){DAY}", said.text)
    ):
        return None
    found = re.search(
        rf"(?:改[成为到]|应该?是|应为|其实是|实际上?是|[，： ]是|^是|日期[是为]?)({DAY})", said.text
    )
    return said.resolve(said.marks.value(found[1]), Tense.PAST) if found else None


def _record_day(said: Said, to: date | None) -> date | None:
    marks = re.findall(DAY, said.text)
    if not marks:
        return None
    if to is not None and len(marks) == 1:
        return None
    if moment_of_logging(said):
        return None
    day = said.resolve(said.marks.value(marks[0]), Tense.PAST)
    return day if day != to else None


def _which_session() -> str:
    return "请问是原定哪一天的？"
