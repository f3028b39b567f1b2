"""What an order or a report names beside the slots that `fivestar parse` tells: who lectures, by when, whose leave."""

from bot.language.exactly.gists import GIST
from bot.language.exactly.left_over import left_over
from bot.language.intents import Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.deciding import WAS_TOLD_THEN
from bot.language.slots.gathering import gathering, only_gathers, with_gathering
from bot.language.slots.nudging import NOT_LOGGED, WORDS, more_exactly, more_to_say, spared
from bot.language.slots.parts_played import parts_played
from bot.language.slots.telling import to_be_said
from bot.language.slots.topics import place


def of_a_plan(said: Said, plan: Reading) -> Reading:
    """我来讲, 老地方"""
    lecturer = parts_played(said.aside()).roles.get("lecturer")
    who = _HE_LECTURES.search(said.text)
    lecturer = lecturer or (said.marks.value(who[1]).person if who else None)
    lecturer = lecturer or (
        said.speaker if _I_LECTURE.search(said.words) or said.has(_THEN_I_LECTURE) else None
    )
    slots = {
        name: value for name, value in plan.slots.items() if name != "place" or not _AS_ALWAYS.search(value)
    }
    gather, rest = gathering(said)
    if gather:
        begins = rest.time()
        slots |= {"time": begins and begins.at, "place": with_gathering(place(rest) or "", gather)}
    slots["gathers"] = only_gathers(said)
    if _ASKED_OF_ALL.search(said.words) and (note := to_be_said(said.words)):
        slots |= {"notify": True, "note": note}
    slots.setdefault("topic", left_over(said, plan.slots))
    as_always = "place" not in slots and _AS_ALWAYS.search(said.words) is not None
    same_hour = "time" not in slots and _SAME_HOUR.search(said.words) is not None
    return reading(
        plan.intent,
        **slots,
        lecturer=lecturer and lecturer.name,
        as_always=as_always or None,
        same_hour=same_hour or None,
    )


_ASKED_OF_ALL = phrase("[请让叫](?:大家|各位|同志们)")
_I_LECTURE = phrase("(?<![跟和听给])我(?:自己|亲自|来)*主?讲(?![啊一两几])")
_THEN_I_LECTURE = phrase(f"(?<![跟和听给])我(?:{DAY}|{PART}|{TIME})+(?:来|主)*讲{EVENT}")
_HE_LECTURES = phrase(
    f"(?<![跟和听给])({NAME})(?:同志)?来?(?:讲(?=$|[，。 ])|(?:给大家[讲上]|讲|(?:(?<=[由请].)|(?<=[由请].同志))上)(?={EVENT}))"
)
_AS_ALWAYS = phrase("老地方|原来的?地方|地[点方](?:都|也)?(?:不变|照旧|[同跟和]上[周次回])")
_SAME_HOUR = phrase("老时间|时间[、和]?(?:地[点方])?(?:都|也)?(?:不变|照旧|[同跟和]上[周次回])")


def of_a_notice(said: Said, notice: Reading) -> Reading:
    """通知大家 is not of whom one has just asked about; 提醒他 is of nobody else."""
    if notice.slots.get(GIST) in ("remind_me", "forget_reminder", "notice_all"):
        return notice
    everybody, one = _EVERYBODY.search(said.words), _HIM.search(said.words)
    slots, limit = dict(notice.slots), _BY_THEN.search(said.text)
    if limit is not None:  # 今天下班前登记好: no day of a meeting
        until = said.part(limit[1]).glance(Tense.FUTURE)
        rest = said.aside().part(said.text.replace(limit[0], "，"))
        slots = {"until": until, **slots} | ({} if rest.first(DAY) else {"date": None})
    elif (within := _WITHIN.search(said.text)) and (span := said.part(within[1]).span(Tense.FUTURE)):
        slots["until"] = span["to"]
    if "names" in slots:  # 余大伟就不要催了
        slots["names"] = [one for one in slots["names"] if one not in spared(said)] or None
    urged = [one.name for clause in _URGES_SOMEBODY.findall(said.text) for one in said.part(clause).known()]
    if urged and slots.get("names"):  # 李婧补了，郑一帆你催下
        slots["names"] = urged if set(urged).isdisjoint(slots["names"]) else slots["names"]
    if slots.get("what") in ("event", "check_in") and (missed := _IS_WAITED_FOR.fullmatch(said.text)):
        slots |= {"what": "check_in", "names": [one.name for one in said.part(missed[1]).known()] or None}
    if said.speaker.roles and (_THEIR_SECRETARIES.search(said.words) or _THEIR_OFFICERS.search(said.words)):
        slots["names"] = None  # not the speaker's own
    is_of_what_is_owed = {**slots, **more_exactly(said, slots)}.get("what") != "event"
    is_of_what_is_owed = is_of_what_is_owed or bool(said.speaker.roles and "branch" in slots)
    if is_of_what_is_owed and WORDS not in slots and (more := more_to_say(said)):
        slots |= {"note": more, "names": None}
    if said.speaker.roles and (month := _DUES_OF.search(said.text)):
        slots["within"] = said.part(month[1]).span(Tense.PAST)
    elif NOT_LOGGED.search(said.words):
        slots["within"] = said.aside().part(_BY_THEN.sub("，", said.text)).span(Tense.PAST)
    return reading(
        notice.intent,
        **{**slots, **more_exactly(said, slots)},
        but=spared(said) or None,
        everybody=bool(everybody) or None,
        him=bool(one) or None,
    )


_THEIR_OFFICERS = phrase("的支部[^。]{0,8}(?:组织|宣传|纪检)委员")
_URGES_SOMEBODY = phrase("(?<![^，。； ])(?![^，。； ]*[不别][用要]?催)[^，。； ]*催[^，。； ]*")
_IS_WAITED_FOR = phrase(
    f"({NAME})(?:同志)?(?:怎么|咋|好像)?还?没(?:来|到|签到?)[呢啊]?[，。 ][^，。]{{0,4}}催[^，。]{{0,5}}。?"
)
"""刘洋还没来，催他一下"""
_THEIR_SECRETARIES = phrase("[没未][^，。]*的(?:支部)?的?书记|他们的?书记")
_DUES_OF = phrase(f"({PERIOD})的?(?:还?[没未](?:交|收|登记?)齐?)?党费")
_WITHIN = phrase(f"({PERIOD})(?:之|以)?内")
_BY_THEN = phrase(
    f"({DAY}(?=(?:{PART}|{TIME}|下班)*[之以]?前|[之以]内)|(?<=最[迟晚]){DAY}|{DAY}(?=是?(?:最后(?:期限|.天?了?。?$)|截止)))(?:(?:{PART}|{TIME}|下班)*[之以]?[前内])?"
)
_EVERYBODY, _HIM = phrase("大家|全体|各位|所有|各支部|[都全]催|没.{1,4}的"), phrase("(?<!其)[他她](?![们俩])")


def of_a_decision(said: Said, decision: Reading) -> Reading:
    """明天的假准了: not his other one."""
    day = said.up_to(_LEAVE).glance(Tense.FUTURE) if decision.slots.get("what") == "leave" else None
    day = None if WAS_TOLD_THEN.search(said.text) else day
    return reading(decision.intent, **{"date": day, **decision.slots})


def of_a_lateness(said: Said, talk: Reading) -> Reading:
    """周三党课我晚到一会儿: at which."""
    if talk.slots.get("kind") != "late":
        return talk
    day, officers = (
        said.glance(Tense.FUTURE),
        [one.account for one in said.known() if one.offices and one != said.speaker],
    )
    when: dict[str, object] = {"date": day, "event": said.event_code()} if day is not None else {}
    when |= {"minutes": length.minutes} if (length := said.length()) and not length.days else {}
    return reading(talk.intent, **{"to": next(iter(officers), None), **talk.slots, **when})


def of_a_revocation(said: Said, undone: Reading) -> Reading:
    """孔知行的假不用请了 is never of the speaker's own."""
    whose = _HIS_LEAVE.search(said.text)
    person = said.marks.value(whose[1]).person if whose is not None and "我" not in whose[0] else None
    if person is None or person == said.speaker:
        return undone
    return reading(undone.intent, **{**undone.slots, "what": "his_leave", "name": person.name})


_HIS_LEAVE = phrase(
    f"(?:^|[，。 那把给帮替回销消掉])({NAME})(?!(?:同志)?(?:[批准给帮替代说让]|同意))[^。；]{{0,14}}假"
)


def of_a_report(said: Said, report: Reading) -> Reading:
    return reading(report.intent, **{"topic": left_over(said, report.slots), **report.slots})


_LEAVE = phrase("假")
