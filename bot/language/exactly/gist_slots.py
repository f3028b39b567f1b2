"""What is named beside a gist; a few of them take more than all do."""

import re
from collections.abc import Callable, Mapping
from datetime import date, timedelta

from bot.language.exactly.reminding import own_reminder
from bot.language.intents import Slots
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import POST, WORDS, addressed_post, as_a_notice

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


_MORE: Mapping[str, Callable[[Said], Slots]] = {
    "merging": _events,
    "held": _events,
    "totals": _events,
    "inspected": _by_their_numbers,
    **dict.fromkeys(
        ("what_counts", "what_to_keep", "wrong_points"), lambda said: {"indicator": said.indicator()}
    ),
    "indicators": lambda said: {"aspect": said.aspect()},
    "score_change": since,
    "all_calendars": lambda said: {"period": said.span(Tense.FUTURE)},
    "will_come": lambda said: {"date": said.glance(Tense.FUTURE)},
}
_INSTEAD: Mapping[str, Callable[[Said], Slots]] = {
    "remind_me": own_reminder,
    "forget_reminder": lambda said: {"date": said.glance(Tense.FUTURE)},
    "notice_all": lambda said: {WORDS: as_a_notice(said.source), POST: addressed_post(said.source)},
}
