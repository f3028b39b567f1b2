"""What a question names beside the slots that `fivestar parse` tells: which group, which meetings, which detail.

An answer that leaves out what was named is the answer to another question [talk 15].
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date, timedelta

from bot.domain.activity import Event
from bot.domain.people import Office, Role
from bot.domain.permissions import LEADING, RECORDING
from bot.language.cards.card_words import what_is_left
from bot.language.exactly import particulars
from bot.language.exactly.gist_slots import DETAILS, details, since
from bot.language.exactly.gists import GIST
from bot.language.exactly.side_by_side import for_each, of_each_named
from bot.language.intents import Intent, Reading, Slots, Sure, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.duties import OF_BRANCHES
from bot.language.slots.own import HIMSELF

_OF_ITS_MEETING = phrase("组[^，。？]{0,10}[开会]")
_WHAT_WAS_STUDIED = phrase("学[的了]是?(?:啥|什么)")
_AT_A_MEETING = phrase("会上|[个次]会|会议")
_HOW_OFTEN = phrase("[开上搞办]了?过?(?:几|多少)")
_WHETHER_DOWN = phrase(
    "签[上过]?到?(?:成功)?了?[吗没啵不么]|签[上到](?:成功)?了吧|签没签|算(?:不算)?(?:我)?[到签]|刚才的签到"
)
_WAS_THERE = phrase(
    "我(?:明明|是|人|确实|可是?)*(?:去了|到了|来了|在场|在的|参加了|去的)[^？]*(?:成了?|[记写算是]的?)(?:缺[席勤]|旷|请假|没[到来去])"
)
_NOW = phrase("现在|刚才?|已经开始")
_OF_A_PROBLEM = phrase("^[^假]*(?:延期|异议|申诉|整改)[^假]*$")
_WHETHER_I_AM_DOWN = phrase(f"我(?:到底|是否|算)?(?:{_WHETHER_DOWN.pattern})")
_OF_SERVICE = phrase("^(?!.*(?:学|[考出]勤|党费)).*志愿")
_STILL_OWES = phrase("欠|没补|补[过了]没|补没补")
_OF_TODAYS = phrase("(?<![次回天周五])(?:[上下中]午|早上|刚才|刚刚)的?[这那开]?[个场的]?(?:会|党课|学习)")
_OF_OTHERS = phrase("[那这][两俩几三]个|[他她]们?|的人")
_THOSE_HE_INSPECTS = phrase("我(?:负责|[要去来]*检?查|分[到的管])|分给我|归我")
_FAR_AHEAD, _THESE_MONTHS = timedelta(days=180), timedelta(days=92)
_AT_THE_YEARS_END = phrase("年底[那的]个?(?:民主评议|组织生活)")
_WHETHER_STUDY = phrase("学不学|还学[习吗不]")


def narrowed(said: Said, read: Understanding) -> Understanding:
    """The same question with all that it names."""
    if len(read.readings) > 1:
        each = for_each(said, read.readings, _NARROWED[read.readings[0].intent])
        got_its_day = any("date" not in one.slots for one in read.readings) and all(
            one.intent is Intent.PLAN_MEETING and {"date", "event"} <= set(one.slots) for one in each
        )
        return replace(read, readings=each, asked=None if got_its_day else read.asked)
    (one,) = read.readings
    if _may_be_of_others(read) and (kept := _of_what_he_keeps(said, one)) is not None:
        return Understanding((kept,))
    if one.intent is Intent.REVOKE and (his := particulars.of_a_revocation(said, one)) != one:
        return Understanding((his,))  # its card asks whether it is meant
    if one.intent not in _NARROWED or _is_offered(read):
        return read
    return replace(read, readings=of_each_named(said, _NARROWED[one.intent](said, one)))


def may_be_narrowed(read: Understanding) -> bool:
    if len(read.readings) != 1:
        return (read.asked is None or not read.asked.choices) and {one.intent for one in read.readings} in (
            {Intent.PLAN_MEETING},
            {Intent.NOTIFY},
        )
    intent = read.readings[0].intent
    return (
        _may_be_of_others(read) or intent is Intent.REVOKE or (intent in _NARROWED and not _is_offered(read))
    )


def _is_offered(read: Understanding) -> bool:
    only_whether = (
        read.readings[0].intent is Intent.NOTIFY and read.asked is not None and not read.asked.choices
    )
    return read.asked is not None and not read.asked.lacks and not only_whether


def _may_be_of_others(read: Understanding) -> bool:
    (one,) = read.readings
    if GIST in one.slots:
        return bool(one.slots[GIST] in ("held", "own_year"))
    undecided = (_is_offered(read) or read.sure is Sure.HARDLY) and one.intent in (
        Intent.QUERY_MISSING,
        Intent.LOG_MEETING,
    )
    return undecided or one.intent in (Intent.QUERY_OWN, Intent.EXPORT)


def _own(said: Said, asked: Reading) -> Reading:
    """我今年党课上了几次; 那老时的签上了吗 is of him, 请假的那两个补了没 of them."""
    if GIST in asked.slots:
        return asked
    slots, somebody = {**asked.slots, **_not_next_year(said, asked.slots)}, said.first(NAME)
    if _OF_A_PROBLEM.search(said.words):  # 我那个延期批下来没
        return reading(Intent.QUERY_ITEMS, branch=said.speaker.branch)
    if _WAS_THERE.search(said.words) and not said.speaker.offices & RECORDING and "period" in slots:
        return reading(
            Intent.NOTIFY,
            what="wrong_record",
            period=slots["period"],
            event=said.event_code(),
            gist="wrong_record",
        )
    if _WHETHER_DOWN.search(said.words) and (said.event() is None or _NOW.search(said.words)):
        slots = {"period": {"from": str(said.today), "to": str(said.today)}, **slots, "what": "attendance"}
    if slots["what"] in ("all", "attendance") and "period" not in slots and _OF_TODAYS.search(said.words):
        slots |= {"period": {"from": str(said.today), "to": str(said.today)}, "what": "attendance"}
    if not HIMSELF.search(said.words) and slots["what"] != "leave":
        when = {"period": slots.get("period"), "event": said.event_code()}
        if somebody is not None and somebody.person not in (None, said.speaker):
            return reading(Intent.QUERY_MISSING, name=somebody.person.name, **when)
        if slots["what"] == "make_up" and _OF_OTHERS.search(said.words):
            return reading(Intent.QUERY_MISSING, branch=said.speaker.branch, duty="make_up")
    day_is_over = "period" in slots and slots["period"]["to"] < str(said.today)
    if (slots["what"] == "leave" and day_is_over and _IS_DOWN.search(said.words)) or (
        slots["what"] == "make_up" and "period" in slots and _TURNOUT.search(said.words)
    ):
        slots["what"] = "attendance"
    if sum(bool(kind.search(said.words)) for kind in _KINDS_OF_RECORDS) > 1 and slots["what"] != "make_up":
        return Reading(asked.intent, {**slots, "what": "all"})
    if slots["what"] == "attendance" and _AND_MEETINGS.search(said.words) and said.says(Cue.VOLUNTEERING):
        return Reading(asked.intent, {**slots, "what": "all"})
    if slots["what"] == "hours" and _TURNOUT.search(said.words):
        slots["what"] = "all"
    if slots["what"] in ("all", "hours", "attendance", "make_up") and _OF_SERVICE.search(said.words):
        slots["what"] = "own_service"
    if slots["what"] == "all" and _STILL_OWES.search(said.words):
        slots["what"] = "make_up"
    events = [one.event.value for one in said.values(EVENT) if one.event is not None]
    events = [] if _AND_MEETINGS.search(said.words) else events
    if events and slots["what"] in ("all", "attendance") and not _AT_A_MEETING.search(said.text):
        slots |= {"what": "attendance", "events": list(dict.fromkeys(events))}
    return Reading(asked.intent, slots)


_KINDS_OF_RECORDS = tuple(
    map(
        phrase,
        (
            "学时",
            "(?:落下?|缺|参加)了?(?:几|多少)[次回]",
            "请了?(?:几|多少)[次回]",
            "志愿服务[^，。 ]{0,2}(?:几|多少)|(?:几|多少)[次回]志愿",
            "谈了?(?:几|多少)[次回]",
        ),
    )
)
_AND_MEETINGS = phrase("[和跟、](?:开会|会议?(?![上后前]))|(?:开|的)会议?[和跟、啊]")
"""学习和开会, 会和学习: all of them."""
_IS_DOWN = phrase("[记签登]上了|算到会|签[过了]到|签到了")
_OURS = phrase("(?:我们|咱们?|本)(?:[那这]个)?(?:党?小?组(?!织)|党?支部)")
_TURNOUT = phrase("出勤|考勤|到会(?:率|情况)|参学率")
_ITS_RECORD = phrase(f"(?:{EVENT}|[那这][次回场个])的?(?:(?:会议)?记录|登记的?内容)")
_ONLY_ITS_RECORD = phrase(f"{DAY}的?{_ITS_RECORD.pattern}。?")
_WHETHER_LOGGED = phrase(f"{EVENT}(?:已经?|都)?(?:登记|登|报)(?:[好完上过]了?|了)[吗没么]")


def _of_what_he_keeps(said: Said, asked: Reading) -> Reading | None:
    """我们组的出勤率, 周五那次的记录, 学习登记好了吗: who keeps the records of others does not ask for his own."""
    another = any(one not in (ALL, OWN, said.speaker.branch) for one in said.values(BRANCH))
    if not said.speaker.offices or _HIS_OWN.search(said.words) or another:
        return None
    if asked.intent is Intent.LOG_MEETING and not _ONLY_ITS_RECORD.fullmatch(said.text):
        return None
    if asked.intent is Intent.EXPORT and (said.speaker.offices & LEADING or _AS_A_FILE.search(said.words)):
        return None  # he gets the file, or wants nothing else
    period = asked.slots.get("period") or said.aside().span(Tense.PAST)
    of_ours = {"branch": said.speaker.branch, "period": period, **_of_group(said)}
    if _OURS.search(said.words) and _TURNOUT.search(said.words):
        return reading(Intent.QUERY_MISSING, duty="attendance", **of_ours)
    of_ours |= {"event": said.event_code()} if said.event() else {}
    if said.has(_ITS_RECORD) or (_OURS.search(said.words) and _SO_MANY_MEETINGS.search(said.words)):
        return reading(Intent.QUERY_MISSING, what="held", **of_ours)
    return reading(Intent.QUERY_MISSING, **of_ours) if said.has(_WHETHER_LOGGED) else None


_SO_MANY_MEETINGS = phrase("开了(?:几|多少|好多)[次回]")
_TO_LOOK_AT = phrase("^(?!.*(?:导|打印|文件|表)).*看")
_AS_A_FILE = phrase("导|打印|文件|表|[Ww]ord")
_HIS_OWN = phrase("(?<![要用给帮让])我(?![们组]|要[抄写])|[给帮]我[登记签]|本人|自己")
_ONLY_TOLD_IT = phrase(f"^听?{NAME}(?:跟我)?[说讲](?!.*(?:[他她]|{NAME}|自己))")
_WHO_WAS_AWAY = phrase("那[次回天场]是?(?:谁|哪.{1,2}[个位])没")
_OWES = phrase("欠|补[了没过完上]|差的是?哪")
_OF_THE_LAST = phrase("(?:上一?[次回]|党课|党员大会)[^，。今]{0,4}(?:[去来到]了(?:多少|几)|谁讲的)")
_WHETHER_HELD = phrase("[开上搞][过了]")
_WHO_CANNOT = phrase("[来去到]不[了成]|参加不了|不能[来去参]|[么啥]事由")
_WHETHER_MADE_UP = phrase(
    "(?:没[来去到参]|缺|请假)[^。？]*(?:补[了没上过完]|[未没]补)|补[完上]了?[没吗]|谁还?没有?补"
)


def _of_the_branch(said: Said, asked: Reading) -> Reading:
    """二组的会开了没 is of that group's meeting, whoever else is named; 开了几次 is of what was held."""
    if _WHETHER_I_AM_DOWN.search(said.words) and GIST not in asked.slots:
        return _own(said, reading(Intent.QUERY_OWN, what="attendance", period=asked.slots.get("period")))
    slots = {**asked.slots, **({} if "each_group" in asked.slots else _of_group(said))}
    if "name" in slots and said.has(_ONLY_TOLD_IT):
        del slots["name"]
    if slots.get("duty") in OF_BRANCHES and "name" in slots and (named := said.known()):
        slots["branch"] = named[0].branch  # 方浩签收了没有: a secretary signs for his branch
        del slots["name"]
    owes = "name" in slots and "period" not in slots and _OWES.search(said.words)
    if not {"duty", "what"} & set(slots) and (owes or _WHETHER_MADE_UP.search(said.words)):
        slots["duty"] = "make_up"
    of_that_day = "name" in slots or _WHO_WAS_AWAY.search(said.words)
    if slots.get("duty") == "make_up" and "period" in slots and of_that_day:  # overdue or not
        del slots["duty"]
    elif not {"duty", "what"} & set(slots) and _WHO_CANNOT.search(said.words):
        slots["duty"] = "leave"
    if Role.INSPECTOR in said.speaker.roles and _THOSE_HE_INSPECTS.search(said.words) and "duty" not in slots:
        slots |= {"branch": ALL, "what": "behind"} if slots.get("what") != "inspectors" else {}
    if slots.get("event") == Event.GROUP_MEETING and "group" in slots and "name" in slots:
        slots = {name: value for name, value in slots.items() if name != "name"}
    if said.has(_ITS_RECORD) and not {"name", "duty", "what"} & set(slots) and _TO_LOOK_AT.search(said.words):
        slots["what"] = "held"
    if (
        slots.get("what") == "held"
        and "event" not in slots
        and _WHAT_WAS_STUDIED.search(said.words)
        and not _AT_A_MEETING.search(said.words)
    ):
        slots["event"] = Event.FRIDAY_STUDY.value
    several = len({one.event for one in said.values(EVENT)} - {None}) > 1 and slots.get("branch") != ALL
    whether = several and "period" in slots and _WHETHER_HELD.search(said.words)
    if (whether or _HOW_OFTEN.search(said.words)) and not {"name", "duty", "what"} & set(slots):
        slots["what"] = "totals" if slots.get("branch") == ALL else "held"
        slots["events"] = list(dict.fromkeys(one.event.value for one in said.values(EVENT) if one.event))
        slots.setdefault("period", {"from": f"{said.today.year}-01-01", "to": f"{said.today.year}-12-31"})
    if (
        "event" in slots
        and not {"name", "duty", "what", "period"} & set(slots)
        and _OF_THE_LAST.search(said.words)
    ):
        slots["what"] = "held" if slots.get("branch") != ALL else "totals"
    if slots.get("what") == "held" and "event" not in slots and said.says(Cue.OF_SERVICES):
        slots["what"] = "served"
    return Reading(asked.intent, slots)


def _coming(said: Said, asked: Reading) -> Reading:
    slots = {**asked.slots, **_of_group(said)}
    if GIST in slots:
        return asked
    if said.says(Cue.VOLUNTEERING) and _WHICH_DAY_IT_WAS.search(said.words):
        return reading(Intent.QUERY_OWN, what="own_service")
    slots |= _not_next_year(said, slots)
    another = None if _HELD_JOINTLY.search(said.words) else said.branch_name(default=False)
    if another not in (None, ALL, said.speaker.branch):
        return reading(asked.intent, **{**slots, "what": "all_calendars", "branches": [another]})
    if _WHETHER_STUDY.search(said.words):  # 上午上了党课，下午还学不学
        slots["event"] = Event.FRIDAY_STUDY.value
    return reading(asked.intent, **{**slots, "details": details(said) or None})


_HELD_JOINTLY = phrase("联合|一[起块]|共[同建]|合[办搞开]")
"""和五支部联合的主题党日 is on his own calendar."""
_WHICH_DAY_IT_WAS = phrase("(?:另|上|那|第)一?[次回]是(?:哪天|几号)")
_OUR_GROUP = phrase("(?:我们?|咱们?)[那这]个?党?小?组")
_BOTH_GROUPS = phrase("(?:两个|俩|各个?)党?小?组(?![织长])")
_OF_ALL_GROUPS = phrase("[两俩各哪别]|其[他它]|支部|都开")
_A_GROUP = phrase("([一二三四五六1-6]|我们)党?小?组(?!织)")


_OF_A_PAST_DAY = phrase("补学|明明|签[过了]到|签到了")
"""18日学的什么，我准备补学; 18号那次我明明签到了."""


def _not_next_year(said: Said, slots: Slots) -> Slots:
    """11月的是几号来着, asked in December."""
    far_ahead = "period" in slots and slots["period"]["from"] > str(said.today + _FAR_AHEAD)
    missed = "period" in slots and _OF_A_PAST_DAY.search(said.words) and said.first(DAY) is not None
    if "period" in slots and _AT_THE_YEARS_END.search(said.words):
        return {"period": {"from": str(said.today), "to": str(said.today + _THESE_MONTHS)}}
    return {"period": said.aside().span(Tense.PAST)} if far_ahead or missed else {}


def _of_group(said: Said) -> Slots:
    if len(set(_A_GROUP.findall(said.words))) > 1 or _BOTH_GROUPS.search(said.words):
        meet = said.event() is None and _OF_ITS_MEETING.search(said.words)
        return {"event": Event.GROUP_MEETING.value} if meet else {}
    group = said.group() or (said.speaker.group if _OUR_GROUP.search(said.words) else None)
    only_leads = said.speaker.offices == {Office.GROUP_LEADER} and not _OF_ALL_GROUPS.search(said.words)
    if group is None and only_leads and said.event_code() == Event.GROUP_MEETING and not said.names_a_day():
        group = said.speaker.group
    if group is None:
        return {}
    meets = said.event() is None and _OF_ITS_MEETING.search(said.words)
    return {"group": group, **({"event": Event.GROUP_MEETING.value} if meets else {})}


def _of_rules(said: Said, asked: Reading) -> Reading:
    """补学都学啥: what he owes, and no rule."""
    if not {GIST, "date"} & set(asked.slots) and "补" in said.words and DETAILS["内容"].search(said.words):
        return reading(Intent.QUERY_OWN, what="make_up")
    period = said.span(Tense.PAST) if said.speaker.offices and said.has(_STILL_TO_HOLD) else None
    if GIST not in asked.slots and period is not None and said.event_code():
        return reading(
            Intent.QUERY_MISSING, branch=said.branch_name(), event=said.event_code(), period=period
        )
    return asked


_STILL_TO_HOLD = phrase(f"{PERIOD}[^，。]{{0,8}}还(?:得|要|需要?|用)再?[开上搞]")
"""组织生活会今年是不是还得开: that depends on whether one was held."""


_CLOSED_ONES_TOO = phrase("销了?号的也|包括已?销|以前|之前查|老问题|历[次史]|查出过|出过")


_DUE_THEN = phrase(
    f"({DAY}|{PERIOD})(?P<by>[之以]?前)?(?:[内有都]*(?:哪些|哪?几[个条项]|多少[个条项]?)(?:整改|问题|支部的?)*)?[内要就会将快]*(?:到期|截止)(?![吗了])"
)


def _of_problems(said: Said, asked: Reading) -> Reading:
    """销了号的也算; 今天到期的 are not overdue yet."""
    then = None if "item" in asked.slots or said.says(Cue.OVERDUE) else _DUE_THEN.search(said.text)
    if then and (due := said.aside().part(then[1]).span(Tense.FUTURE)):
        due |= {"from": str(date.min)} if then["by"] or said.plain(then[1]).endswith(("底", "末")) else {}
        return reading(asked.intent, **{**asked.slots, "state": "open", "due": due})
    ever = _CLOSED_ONES_TOO.search(said.words) and not {"state", "item"} & set(asked.slots)
    return reading(asked.intent, **asked.slots, state="all") if ever else asked


def _of_points(said: Said, asked: Reading) -> Reading:
    """上周还是99.8: since when."""
    if asked.slots.get("detail") != "change" or "indicator" in asked.slots:
        return asked
    return reading(asked.intent, **{**asked.slots, "what": "score_change", **since(said)})


def _of_a_correction(said: Said, told: Reading) -> Reading:
    """议题补上：研究组织生活会方案 does not tell which meeting it is of."""
    slots = {**told.slots, **what_is_left(said, told)}
    named = [said.plain(one) for one in re.findall(EVENT, said.text)]
    if "event" in slots and named and all(one in slots.get("topic", "") for one in named):
        del slots["event"]
    return Reading(told.intent, slots)


_NARROWED: Mapping[Intent, Callable[[Said, Reading], Reading]] = {
    Intent.QUERY_OWN: _own,
    Intent.QUERY_MISSING: _of_the_branch,
    Intent.QUERY_CALENDAR: _coming,
    Intent.PLAN_MEETING: particulars.of_a_plan,
    Intent.LOG_MEETING: particulars.of_a_report,
    Intent.NOTIFY: particulars.of_a_notice,
    Intent.QUERY_RULE: _of_rules,
    Intent.QUERY_MATERIAL: _of_rules,
    Intent.QUERY_STANDING: _of_points,
    Intent.OTHER: particulars.of_a_lateness,
    Intent.QUERY_REMINDERS: lambda said, asked: reading(
        asked.intent, **{"event": said.event_code(), **asked.slots}
    ),
    Intent.REVOKE: particulars.of_a_revocation,
    Intent.AMEND: _of_a_correction,
    Intent.QUERY_ITEMS: _of_problems,
    Intent.APPROVE: particulars.of_a_decision,
    Intent.REFUSE: particulars.of_a_decision,
}
