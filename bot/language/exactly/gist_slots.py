"""What is named beside a gist; a few of them take more than all do."""

import re
from collections.abc import Callable, Mapping
from datetime import date, timedelta

from bot.language.exactly.reminding import own_reminder
from bot.language.intents import Slots
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import POST, WORDS, addressed_post, as_a_notice

DETAILS = {
    "时间": phrase("几点|几时|什么时候开始|啥时候开始|时间"),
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
        "period": said.span(Tense.PAST),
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
    return {"events": list(dict.fromkeys(one.event.value for one in said.values(EVENT) if one.event)) or None}


_BARE_NUMBERS = phrase(
    "(?:^|[，。 ])((?:[一二三四五六七八九十]{1,3}[、，和跟 ]?){1,6}?)(?:这?[两三四]?[个家])?(?:也|都|[查看])"
)


def _by_their_numbers(said: Said) -> Slots:
    """十六和二十一都查完了"""
    found = _BARE_NUMBERS.search(said.words) if said.first(BRANCH) is None else None
    stems = re.split("[、，和跟 ]", found[1]) if found else []
    named = [one for one in map(said.branches.called, stems) if one]
    return {"branches": named} if len(named) > 1 else {}


_A_GROUP = phrase(f"{NUMBER}党?小?组")
_MORE: Mapping[str, Callable[[Said], Slots]] = {
    "merging": _events,
    "held": _events,
    "totals": _events,
    "urge_leaders": lambda said: {"group": None} if len(_A_GROUP.findall(said.text)) > 1 else {},
    "inspected": _by_their_numbers,
    **dict.fromkeys(
        ("what_counts", "what_to_keep", "wrong_points", "one_indicator"),
        lambda said: {"indicator": said.indicator()},
    ),
    "indicators": lambda said: {"aspect": said.aspect()},
    "score_change": since,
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
