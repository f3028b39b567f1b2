"""郑一帆补学完了，他明天请假: two sentences with a comma between them, each with its own subject and verb [decision 128]."""

import re
from collections.abc import Iterator, Mapping, Sequence

from bot.language.context.spelled_out import item_by_item
from bot.language.intents import WRITES, Intent, Reading
from bot.language.marking import mood
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import SLIPS
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.weighed.not_done import KIN

MOST_CLAUSES = 5

_SEAM = phrase("[，。；？！ ]+(?:(?:然后|另外|还有(?=，)|再(?=[告跟通转登记提催帮])|顺便|同时|对了)，?)*")
_HE = phrase("(?<!其)[他她](?![们俩爸妈家])")
_IS_A_STORY = phrase("听说|据说|本来|原本|以为|[别不]用?催|吧，.*[哪几吗]")
_ANOTHER_HE = phrase(KIN)


def _with(*all_of: str) -> re.Pattern[str]:
    return phrase("^" + "".join(f"(?=.*(?:{one}))" for one in all_of))


_WHICH = f"{NAME}|{ITEM}|^{DAY}|{BRANCH}"
_WHOM = f"(?:{NAME}|{BRANCH}|大家|所有人|全体|支委|书记|组长)"
_TO_US = "^(?:请|麻烦|[帮替]我|你){0,4}"
_TELLS = f"{_TO_US}(?:(?:转告|告诉|通知|提醒)一?下?{_WHOM}|[跟和给]?{_WHOM}(?:那边说|带个话|捎)|[跟和给]{_WHOM}[说讲]|发个通知)"
_HAS_IT_DONE = phrase(f"{_TO_US}[叫让请]{_WHOM}")
_REMINDS = f"^(?:{DAY}|{PART}|{TIME})+提醒我"
_ASKS = f"(?<![好这前过])几|[哪啥谁吗]|多少|什么|[怎么咋]样|发我$|查个|[看查报列拉](?:一|{NUMBER})?下|够不够|[了够]没有?$"
_ITS_WORDS: Mapping[Intent, re.Pattern[str]] = {
    Intent.CHECK_IN: _with(f"^签个?到$|(?:我|{NAME})[也都已经]*(?:到了|签个?到)|^{DAY}到了"),
    Intent.LEAVE: _with("请.{0,8}假(?![了过的])|[来去]不了", f"{DAY}|{PERIOD}|{EVENT}"),
    Intent.MAKE_UP: _with(f"补[过了完]?(?:学|{EVENT})|{EVENT}.{{0,3}}补|也补了|补[了完]{DAY}", "[了完已]"),
    Intent.LOG_STUDY: _with("自学", f"{LENGTH}|自学了"),
    Intent.LOG_TALK: _with("谈.{0,3}[心话了]", NAME, f"[了过]|{DAY}"),
    Intent.LOG_DUES: _with("党费", "齐"),
    Intent.LOG_ACTIVITY: _with("志愿", LENGTH),
    Intent.PLAN_MEETING: _with(EVENT, DAY, TIME),
    Intent.MOVE_MEETING: _with(f"{EVENT}.{{0,3}}(?:[改推挪调]|提前)"),
    Intent.CANCEL_MEETING: _with(f"{EVENT}.?(?:取消|不开)"),
    Intent.APPROVE: _with("同意|[批准]", "假|延", _WHICH),
    Intent.REFUSE: _with("不同意|不[批准]|驳回", "假|延", _WHICH),
    Intent.VERIFY_ITEM: _with(f"通过|销号|^{DAY}没问题$", _WHICH),
    Intent.RETURN_ITEM: _with("退回|打回|不通过", _WHICH),
    Intent.SUBMIT_ITEM: _with("[改弄补做][完好齐]|完成|已[补更换改整]", f"{ITEM}|^{DAY}"),
    Intent.EXTEND_ITEM: _with("申请延", f"{ITEM}|^{DAY}"),
    Intent.PLAN_ITEM: _with("负责", f"{ITEM}|^{DAY}", NAME),
    Intent.NOTIFY: _with(f"{_TELLS}|{_HAS_IT_DONE.pattern}|{_REMINDS}|催(?![了过着多])"),
    Intent.QUERY_STANDING: _with("[几少得]分|第几|几星", _ASKS),
    Intent.QUERY_RANKING: _with("排", _ASKS),
    Intent.QUERY_OWN: _with("学时", _ASKS),
    Intent.QUERY_ITEMS: _with("整改|问题|没[验核销]", _ASKS),
    Intent.QUERY_TODO: _with("待办|要办|没批", _ASKS),
    Intent.QUERY_MISSING: _with("谁.?没[签到来补]"),
    Intent.QUERY_CALENDAR: _with(EVENT, "几[号点]|哪天|时候"),
}
"""What a sentence names where it is that matter, and not only sounds like it."""


def halves(said: Said) -> Iterator[list[str]]:
    """At each pause with the words of a matter on either side. 他 is the one whom the first half names."""
    text = item_by_item(said).text
    seams = list(_SEAM.finditer(text))
    if (
        len(seams) >= MOST_CLAUSES
        or SLIPS.search(said.source)
        or mood.supposes(said.words)
        or said.has(_IS_A_STORY)
    ):
        return
    for seam in seams:
        first, second = text[: seam.start()], text[seam.end() :]
        named = re.findall(NAME, first)
        if _HE.search(second) and not _ANOTHER_HE.search(text):
            if len(named) != 1 or re.search(NAME, second):
                continue
            second = _HE.sub(named[0], second, count=1)
        if all(any(words.match(half) for words in _ITS_WORDS.values()) for half in (first, second)):
            yield [said.marks.plain(first), said.marks.plain(second)]


def stand_apart(first: Said, one: Reading, second: Said, other: Reading) -> bool:
    """Each half is what it was read as, and the second is neither the reason nor the words of the first."""
    first, second = item_by_item(first), item_by_item(second)
    opening = (
        second.text
        if other.intent is Intent.LEAVE or re.match(f"{DAY}{DAY}|{ITEM}", second.text)
        else _SEAM.split(second.text)[0]
    )
    if not names_it(first.text, one) or not names_it(opening, other):
        return False
    if _has_words(one):
        return _ends_the_words(first, one, second, other)
    if one.intent is Intent.NOTIFY and "催" not in first.text:
        return False  # its words are still to come
    if other.intent is Intent.NOTIFY:
        return _is_an_errand(first, one, second, other)
    if not {one.intent, other.intent} <= WRITES:
        return one.intent in WRITES or other.intent in WRITES
    return not _is_of_the_same(first, one, second, other)


def names_it(text: str, one: Reading) -> bool:
    return one.intent in _ITS_WORDS and _ITS_WORDS[one.intent].match(text) is not None


def _has_words(one: Reading) -> bool:
    return one.intent is Intent.NOTIFY and not {WORDS, "note", "time"}.isdisjoint(one.slots)


_VERDICTS = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM})
_WITH_A_NOTE = frozenset(
    {Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.PLAN_ITEM, Intent.RETURN_ITEM, Intent.REFUSE}
)
_OF_PLANS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_ONLY_TO_BE_TOLD = phrase(f"(?:{_TELLS})(?:一|{NUMBER})?[下声]?[吧啊哈]?$")
_TO_BE_ENTERED = phrase(f"{_TO_US}(?:登记|记[上一下])")


def _ends_the_words(first: Said, one: Reading, second: Said, other: Reading) -> bool:
    """What follows words for somebody is more of them, unless only the bot can be meant."""
    is_for_himself = one.slots.get("what") == "remind_me"
    if (
        {WORDS, "note"}.isdisjoint(one.slots)
        or "：" in first.text
        or set(first.known()) & set(second.known())
    ):
        return False
    if other.intent is Intent.NOTIFY:
        if first.names_a_day() and not is_for_himself and {"names", "date"}.isdisjoint(other.slots):
            return False  # 告诉陈立明天检查，提醒大家带党徽: all would hear half of it
        if "names" not in one.slots and second.has(_HAS_IT_DONE):
            return False
        if other.slots.get("what") == "make_up" and "names" in other.slots:
            return not is_for_himself and second.text.startswith("催")
        if is_for_himself:
            return re.match(_TELLS, second.text) is not None and _has_words(other)
        return _has_words(other) and any(
            "names" in each.slots or "time" in each.slots for each in (one, other)
        )
    if other.intent not in WRITES:
        is_for_us = is_for_himself or (re.search("[我咱几？]|多少", second.text) and "你" not in second.text)
        return bool(is_for_us) and other.intent not in (Intent.QUERY_MISSING, Intent.QUERY_CALENDAR)
    return other.intent in _VERDICTS or second.has(_TO_BE_ENTERED) or other.intent is Intent.LOG_STUDY


def _is_an_errand(first: Said, one: Reading, second: Said, other: Reading) -> bool:
    """…，让他补一张 tells what is wanted of the problem; …，通知大家 is the notice of the meeting."""
    if one.intent in _WITH_A_NOTE | _OF_PLANS | {Intent.LEAVE} and second.has(_HAS_IT_DONE):
        return False
    if one.intent is Intent.LOG_TALK and set(first.known()) & set(second.known()):
        return False  # that is what the talk was about
    if second.has(_ONLY_TO_BE_TOLD) or (
        one.intent in _WITH_A_NOTE and "note" not in one.slots and "time" not in other.slots
    ):
        return False
    if one.intent in _OF_PLANS:
        return _has_words(other) and not {"names", "time"}.isdisjoint(other.slots)
    if one.intent is Intent.LEAVE and other.slots.get("what") == "check_in":
        return one.slots.get("date") == str(first.today)  # else he alone would be urged to sign in
    return _has_words(other) or (one.intent in WRITES - {Intent.NOTIFY} and "names" in other.slots)


def _is_of_the_same(first: Said, one: Reading, second: Said, other: Reading) -> bool:
    """Of two deeds, one may be why the other is done, or go on with its subject."""
    both = {one.intent, other.intent}
    if len(both) == 1:
        is_beside_him = not first.known() and one.intent in _ONES_OWN and not first.speaker.offices
        return not (re.match(f"{NAME}也", second.text) and (is_beside_him or one.intent is Intent.LOG_TALK))
    if second.words == "签到" and not both & _WITH_A_NOTE and both.isdisjoint(_OF_PLANS | {Intent.LEAVE}):
        return False
    if other.intent is Intent.LEAVE and _is_of_another_and_today(first, one, second):
        return False
    if both == {Intent.MAKE_UP, Intent.LOG_STUDY}:
        return not re.search(
            f"(?<![跟和对])我(?:{DAY}|{PART}|也)*自学" if first.known() else "^我?[又还]自学", second.text
        )
    if both == {Intent.SUBMIT_ITEM, Intent.LOG_STUDY} or _is_leave_of_another_day(one, other):
        return False
    if other.intent is Intent.LEAVE and both & (_WITH_A_NOTE - {Intent.SUBMIT_ITEM}):
        return True
    if one.intent in _WITH_A_NOTE and other.intent not in _VERDICTS | {Intent.MOVE_MEETING, Intent.LEAVE}:
        return True
    if Intent.LEAVE in both and (both & _OF_PLANS or (both & _VERDICTS and first.known() == second.known())):
        return True
    if one.intent is Intent.LEAVE and one.slots.get("date", "~") < str(first.today):
        return True
    if other.intent in _OF_A_DAY and first.names_a_day() and not second.names_a_day():
        return True
    may_be_his = other.intent in _ONES_OWN and first.known() and not re.search(f"{NAME}|我", second.text)
    return bool(may_be_his) or both <= _OF_PLANS


def _is_leave_of_another_day(one: Reading, other: Reading) -> bool:
    """28号上党课，25号请假: each has its own."""
    days = {each.slots.get("date") for each in (one, other)} - {None}
    is_beside_a_plan = (one.intent, other.intent) == (Intent.PLAN_MEETING, Intent.LEAVE)
    return is_beside_a_plan and len(days) > 1 and "event" not in other.slots


def _is_of_another_and_today(first: Said, one: Reading, leave: Said) -> bool:
    """下周三上党课，孙涛今天请病假: it is no leave from that, and no reason for it."""
    is_apart = one.intent is Intent.PLAN_MEETING or one.slots.get("what") == "leave"
    is_another = bool(leave.known()) and set(leave.known()).isdisjoint(first.known())
    return is_apart and is_another and leave.glance(Tense.FUTURE) == leave.today != first.glance(Tense.FUTURE)


_OF_A_DAY = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY})
_ONES_OWN = frozenset({Intent.LEAVE, Intent.MAKE_UP, Intent.LOG_STUDY, Intent.CHECK_IN})


# ---------------------------------------------------------------------- against the whole

_TELL_APART = ("item", "name", "by", "date", "from", "until", "days", "minutes", "time")


def is_better(found: Sequence[Reading], usual: Sequence[Reading], free: Sequence[str] = ()) -> bool:
    """The whole was read without one of them, or with other values. `free`: the words that count as values, too."""
    facts, before = ([fact for one in each for fact in _facts(one, free)] for each in (found, usual))
    return len(before) > len(facts) or not all(any(_agree(one, other) for other in before) for one in facts)


def are_distinct_deeds(found: Sequence[Reading]) -> bool:
    """And not the same one twice, with other words beside it."""
    facts = [str(_facts(one, ("event", "branch"))) for one in found]
    return len(set(facts)) == len(facts) and all(one.intent in WRITES for one in found)


def _facts(one: Reading, free: Sequence[str]) -> list[dict[str, str]]:
    """For each whom it names."""
    if one.intent not in WRITES:
        return [{"intent": "asks"}] if one.intent is not Intent.OTHER else []
    held = {name: one.slots[name] for name in (*_TELL_APART, *free) if name in one.slots}
    if isinstance(held.get("item"), dict):
        held["item"] = held["item"].get("number")
    facts = {name: str(value) for name, value in held.items() if value is not None}
    facts = {"name": "", **facts} if one.intent in _ONES_OWN else facts
    facts |= {"intent": one.intent, "has words": str(WORDS in one.slots)}
    return [{**facts, "with": name} for name in one.slots.get("names") or [""]]


def _agree(one: Mapping[str, str], other: Mapping[str, str]) -> bool:
    """The scene may have added a day to either."""
    compared = (name for name in one if name != "date" or name in other or "from" in other)
    return all(other.get(name, "") == one[name] for name in compared)


def loses_a_deed(found: Sequence[Reading], usual: Sequence[Reading]) -> bool:
    """The whole holds a third matter."""
    numbers, left = (
        {fact["item"] for one in each for fact in _facts(one, ()) if "item" in fact}
        for each in (usual, found)
    )
    return bool({one.intent for one in usual} & WRITES - {one.intent for one in found}) or numbers > left
