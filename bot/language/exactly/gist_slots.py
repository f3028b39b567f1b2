"""What is named beside a gist; a few of them take more than all do."""

import re
from collections.abc import Callable, Mapping
from datetime import date, timedelta

from bot.language.exactly.reminding import own_reminder
from bot.language.intents import Slots
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PERIOD
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.duties import time_looked_back_on
from bot.language.slots.nudging import POST, WORDS, addressed_post, as_a_notice

DETAILS = {
    "时间": phrase("几点|还是.{1,2}点|几时|什么时候开始|啥时候开始|时间"),
    "地点": phrase("在哪|何处|哪里|哪儿|哪个屋|地点|会议室|地方|几楼"),
    "内容": phrase("学(?:的)?(?:习)?(?:的)?(?:什么|啥|么|哪)|内容|讲(?:的)?(?:什么|啥|么)|主题(?!党日)"),
    "主讲人": phrase("[谁哪][位个]?来?[讲上领]|主讲|讲课的"),
    "要带的东西": phrase("带(?:点|些|个)?(?:什么|啥|东西)"),
    "发言安排": phrase("发言|表态"),
    "着装": phrase("穿(?:什么|啥|制服|警服|正装|便装)|着装"),
    "怎么去": phrase("(?:咋|怎么)(?:过)?去|有没?有?车"),
    "材料": phrase("材料|资料|课件"),
    "时长": phrase("多久|多长|几点(?:能|才|可以)?(?:结束|散|完)|几个?(?:小时|钟头)"),
}
"""What may be asked of a coming meeting, by its name."""

_LIMIT = phrase(f"{DAY}(?=[之以]?前)|(?<=最[迟晚]){DAY}")


def named_beside(gist: str, said: Said) -> Slots:
    if gist in _INSTEAD:
        return _INSTEAD[gist](said)
    return {**_named(said), **(_MORE[gist](said) if gist in _MORE else {})}


def is_of_all(said: Said) -> bool:
    return said.first(BRANCH) == ALL or any(
        words in said.words for words in ("全院", "全机关", "咱们院", "我院")
    )


def is_office(words: str) -> bool:
    return words.endswith(("书记", "委员", "组长"))


def _named(said: Said) -> Slots:
    people = [
        one.person.name for one in said.values(NAME) if one.person is not None and not is_office(one.words)
    ]
    limit = _LIMIT.search(said.text)
    return {
        "until": said.part(limit[0]).glance(Tense.FUTURE) if limit else None,
        "branch": ALL if is_of_all(said) else said.branch_name(default=False),
        "branches": [one for one in said.values(BRANCH) if one not in (ALL, OWN)] or None,
        "event": said.event_code(),
        "group": said.group(),
        "period": time_looked_back_on(said),
        "names": people or None,
    }


def details(said: Said) -> list[str]:
    return [name for name, words in DETAILS.items() if words.search(said.words)]


def since(said: Said) -> Slots:
    """比上个月: its last day; 这个月怎么低了: the day before it began."""
    spans = (said.part(mark).span(Tense.PAST) for mark in said.text if _A_TIME.fullmatch(mark))
    ends = [(date.fromisoformat(one["from"]), date.fromisoformat(one["to"])) for one in spans if one]
    over = [min(last, date(first.year, 12, 31)) for first, last in ends if last < said.today]
    begun = [
        first - timedelta(days=1) for first, _ in ends if date(said.today.year, 1, 1) < first <= said.today
    ]
    return {"since": next(iter(over or begun), None)}


_A_TIME = phrase(f"{DAY}|{PERIOD}")


def _events(said: Said) -> Slots:
    """Without one of which he says that it is not meant."""
    meant = said.part(_NOT_THAT_ONE.sub("", said.text))
    events = list(dict.fromkeys(one.event.value for one in meant.values(EVENT) if one.event))
    events = [] if "和开会" in said.words else events
    return {"events": events or None, **({"event": events[0]} if len(events) == 1 else {})}


_NOT_THAT_ONE = phrase(f"(?<!是)不是问?{EVENT}")


_BARE_NUMBERS = phrase(
    "(?:^|[，。、 ])((?:[一二三四五六七八九十]{1,3}[、，和跟 ]?){1,6}?)(?:(?:这[两三四几]?|[两三四几])[个家])?(?:也|都|[查看])"
)


_GOES_ON_TO = phrase("[，。](?:下.[家个站]|接下来|现在去|接着[去查])(?!了|.*[完好过查]了)")


def _by_their_numbers(said: Said) -> Slots:
    """十六和二十一都查完了"""
    found = _BARE_NUMBERS.search(said.words)
    stems = re.split("[、，和跟 ]", found[1]) if found else []
    behind_him = said.part(_GOES_ON_TO.split(said.text)[0])
    marked = [one for one in behind_him.values(BRANCH) if one not in (ALL, OWN)]
    named = [*marked, *filter(None, map(said.branches.called, stems))]
    return {"branches": named} if len(named) > 1 or (named and said.has(_GOES_ON_TO)) else {}


def _of_his_branch(said: Said) -> Slots:
    """八支部书记讲党课了吗"""
    theirs = {one.branch for one in said.known()} - {said.speaker.branch}
    return {"branch": theirs.pop()} if len(theirs) == 1 else {}


def _who_talked(said: Said) -> Slots:
    """Also who is called by his office, and he himself."""
    people = [*[said.speaker] * said.has(_HE_TALKED), *said.known()]
    return {"names": list(dict.fromkeys(one.name for one in people)) or None}


_HE_TALKED = phrase("(?:[找跟和同与]我|我(?![们想要看问得]|[打准需])[^，。]{0,10})(?:[谈聊]|交心)|我的谈")


def _side_by_side(said: Said) -> Slots:
    """一组和二组哪个好, 这季度比三季度."""
    spans = [said.part(mark).span(Tense.PAST) for mark in re.findall(PERIOD, said.text)]
    periods = sorted({(one["from"], one["to"]) for one in spans if one})
    compares = len(set(_GROUPS.findall(said.words))) > 1 or _EACH_GROUP.search(said.words)
    return {
        **_so_far(said),
        **(
            {"periods": [list(one) for one in periods], "period": None}
            if periods[1:] and said.has(_THAN)
            else {}
        ),
        **({"group": None, "each_group": True} if compares else {}),
    }


_GROUPS = phrase("([一二三四五六1-6]|[我咱]们?|本)党?小?组(?![织长])")
_EACH_GROUP, _THAN = phrase("(?:[两俩各哪]个?)党?小?组(?![织长])"), phrase("比|[升降]|[好差]了?还是")


def _so_far(said: Said) -> Slots:
    """到年底还来得及吗 asks of the year, and not of its last day."""
    period, lately = said.span(Tense.PAST), _LATELY.search(said.words)
    if period is None and lately is not None:
        months = 6 if lately["half"] else small(lately["months"].replace("两", "二")) or 1
        first = max(said.today - A_MONTH * months, said.today.replace(month=1, day=1))
        return {"period": {"from": str(first), "to": str(said.today)}}
    return {"period": None} if period and period["from"] > str(said.today) else {}


def _not_to_come(said: Said) -> Slots:
    """下周一要汇报，给我个总体情况"""
    period = time_looked_back_on(said)
    return {"period": None} if period and period["from"] > str(said.today) else {}


def _the_problem(said: Said) -> Slots:
    """5号他们怎么改的 is of no day."""
    if said.has(_BEGINS_WITH_IT) and len(named := numbered(as_items(said))) == 1:
        return {"item": named[0], "period": None}
    return {"item": named[0] if len(named := numbered(said)) == 1 else None}


_BEGINS_WITH_IT = phrase(f"^(?:[看下]|{NUMBER}){{0,4}}{DAY}(?=[^，。]*(?:怎么|咋)[改弄整做])")
A_MONTH = timedelta(days=31)
_LATELY = phrase("[近这](?:(?P<months>[一两二三四五六1-6])个月|(?P<half>半年))")


_A_GROUP = phrase(f"{NUMBER}党?小?组")
_MORE: Mapping[str, Callable[[Said], Slots]] = {
    "merging": _events,
    "talked": _who_talked,
    **dict.fromkeys(("lectured", "officers"), _of_his_branch),
    "often_away": _side_by_side,
    **dict.fromkeys(("colleague_year", "short_of_hours"), _so_far),
    "held": _events,
    "totals": lambda said: {**_events(said), **_not_to_come(said)},
    "urge_leaders": lambda said: {"group": None} if len(_A_GROUP.findall(said.text)) > 1 else {},
    "inspected": _by_their_numbers,
    **dict.fromkeys(
        ("frequency", "what_counts", "what_to_keep", "wrong_points", "one_indicator", "what_it_is"),
        lambda said: {"indicator": said.indicator()},
    ),
    "indicators": lambda said: {"aspect": said.aspect()},
    "score_change": since,
    "handed_in": _the_problem,
    "all_calendars": lambda said: {"period": said.span(Tense.FUTURE)},
    "to_prepare": lambda said: {
        "period": said.span(Tense.FUTURE),
        "details": details(said) or ["要准备的东西"],
    },
    "will_come": lambda said: {"date": said.glance(Tense.FUTURE)},
}
_INSTEAD: Mapping[str, Callable[[Said], Slots]] = {
    "remind_me": own_reminder,
    "forget_reminder": lambda said: {"date": said.glance(Tense.FUTURE)},
    "notice_all": lambda said: {WORDS: as_a_notice(said.source), POST: addressed_post(said.source)},
}
