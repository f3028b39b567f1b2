"""…。另外，…: where one sentence of a message may end, and whether the next is a matter of its own [decision 211]."""

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date, timedelta
from enum import IntEnum
from itertools import pairwise
from typing import NamedTuple

from bot.language.context.side_by_side import is_better, names_it
from bot.language.context.spelled_out import item_by_item
from bot.language.intents import WRITES, Intent, Reading
from bot.language.marking import mood
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.turns import OH, PAUSE, SLIPS
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import goes_with_the_notice
from bot.language.weighed.not_done import KIN

LONGEST, SHORTEST, MOST_JOINTS = 140, 4, 5

_PAUSE = "[，,。；;！!？?\n ~～✅]"
_COUNTS = "[0-9一两二三四五六七八九十几那这的]+(?:[个位人名条项组次份本]|的)|的|那|俩|仨"
_TURN = (
    f"(?<![天晚早])(?<!晚上)另外(?!{_COUNTS})还?有?(?:一?[个件]事儿?)?|(?<={_PAUSE})(?:[哎哦啊]?对了|至于|再就是|此外|再有|再一个|同时(?=告诉|通知)|另(?![一外有行]|{_COUNTS})"
    "|再(?=把[^，。]{2,16}(?:导出|发给?我))|还有(?:就是|一?[个件]事儿?|(?=[，,：:我咱])))|然后(?=[^，。]{2,10}(?:提醒|[喊叫])我)|(?<![你也想还就])(?:顺便|[顺捎]带着?)"
)
_SEAM = phrase(f"{_PAUSE}*(?P<turn>{_TURN})[，,：: ]*|[。；;！!？?\n]{_PAUSE}*")
_A_LIST = phrase("1[.、．](?![0-9])")
_LABEL = phrase("[一-鿿][：:]")
_QUOTED = phrase("《[^》]*》|“[^”]*”|（[^）]*）")


_IN_CHARACTERS = "^(?:[两三]件事[：:，])?一、(?![二三四])|(?<=[；;。])[二三]、"
_POINT = phrase(f"{_PAUSE}*(?:[①-⑤]|{_IN_CHARACTERS}|(?<![^{_PAUSE[1:-1]}])[（(]?[1-5][）)])[，、. ]*")
_COMMA = phrase("[，, ]+(?:倒是)?|[、+＋]|并且?")
_KINDS = (
    "自己?学|(?<!补)学了[0-9半一两]",
    "补[学了完齐上过]|已补(?!签)",
    "谈[心话了过]",
    "志愿|义工",
    "[请的个销准]假|假[不也我]|[来去]不了|不去了",
    "支委会|大会|党课|小组会|党日",
    "党费",
    "整改|延[期到]|负责|退回|通过",
    "(?:提醒|喊|叫)我",
    "通知大家|催",
    "学习我?[也都]?(?:参加|[去到]了)",
    "支部[^，。]{0,12}(?:[缺没未无]|问题)",
)
_A_KIND = phrase("|".join(f"({one})" for one in _KINDS))


class Width(IntEnum):
    COMMA = 0
    STOP = 1
    TURN = 2  # he says that something else follows


class Joint(NamedTuple):
    """One sentence `ends` and the next `begins`; where that `is_guessed`, nothing that he has typed shows it."""

    ends: int
    begins: int
    width: Width
    is_guessed: bool = False


def joints(text: str) -> list[Joint]:
    """With its beginning and its end. None in a document, a form, or what is only passed on."""
    if not 2 * SHORTEST < len(text) <= LONGEST or _A_LIST.match(text):
        return []
    unquoted = _QUOTED.sub(lambda found: "-" * len(found[0]), text)
    first = _POINT.match(text)
    wide = list(_points(text) if first else _stops(unquoted))
    found = wide if first else sorted([*wide, *_commas(unquoted, wide)])
    found = [one for one in found if one.ends >= SHORTEST and one.begins <= len(text) - SHORTEST]
    is_a_form = not first and (len(_LABEL.findall(unquoted)) > 1 or text.strip().count("\n") > 2)
    if not 0 < len(found) <= MOST_JOINTS or is_a_form or mood.forwarded(text):
        return []
    return between_its_ends(found, text, first.end() if first else 0)


def between_its_ends(found: Sequence[Joint], text: str, begins: int = 0) -> list[Joint]:
    return [Joint(0, begins, Width.STOP), *found, Joint(len(text), 0, Width.STOP)]


def _points(text: str) -> Iterator[Joint]:
    return (Joint(*one.span(), Width.TURN) for one in _POINT.finditer(text))


def _stops(text: str) -> Iterator[Joint]:
    """A question keeps its mark."""
    for one in _SEAM.finditer(text):
        yield Joint(one.start() + (one[0][0] in "？?"), one.end(), Width.TURN if one["turn"] else Width.STOP)


def _commas(text: str, wide: Sequence[Joint]) -> Iterator[Joint]:
    """Between the words of two kinds of matter, where nothing wider parts them."""
    for one, other in pairwise(_A_KIND.finditer(text)):
        if one.lastindex != other.lastindex and not any(one.end() <= at.ends <= other.start() for at in wide):
            yield from (
                Joint(*at.span(), Width.COMMA) for at in _COMMA.finditer(text, one.end(), other.start())
            )


def may_be_a_matter(said: Said, read: Sequence[Reading]) -> bool:
    """What the reader makes nothing of may be one in its scene, if it names something."""
    return any(one.intent is not Intent.OTHER for one in read) or said.has(ANY_MARK)


_THAT_DAY = phrase(
    "^(?:[并再，, ]|请于?|在|然后|记得)*(?:同一天|同日|当天|当日|那天|当(?=晚)|(?P<eve>头一?天|[会提]?前一天))"
)
_HE = phrase(f"(?<!其)[他她](?![们俩]|{KIN}|[爸妈家])")


def in_full(before: Said, said: Said, deeds_before: Callable[[], Sequence[Reading]]) -> str:
    """Its words, with the one day and the one colleague of the sentences `before` it for 同一天 and 她.

    A meeting has its day also where that is not said.
    """
    words = said.words
    days, people = (
        {before.marks.plain(one) for one in re.findall(kind, before.text)} for kind in (DAY, NAME)
    )
    if len(people) == 1 and not re.search(f"{NAME}|{KIN}", said.text):
        words = said.marks.plain(_HE.sub(people.pop(), said.text, count=1))
    if that_day := _THAT_DAY.match(words):
        planned = [_its_day(one) for one in deeds_before() if one.intent in _OF_PLANS and "date" in one.slots]
        if len(planned) == 1:
            on = planned[0] - timedelta(days=bool(that_day["eve"]))
            words = f"{on.month}月{on.day}日{words[that_day.end() :]}"
        elif len(days) == 1 and not that_day["eve"]:
            words = days.pop() + words[that_day.end() :]
    return words if words != said.words else ""


def _its_day(plan: Reading) -> date:
    moved_to = plan.slots.get("to") if plan.intent is Intent.MOVE_MEETING else None
    return date.fromisoformat(moved_to or plan.slots["date"])


# ---------------------------------------------------------------------- whether it stands apart


class Sentence(NamedTuple):
    """What is `said`, and the `deeds` or the questions that it comes to in its scene."""

    said: Said
    deeds: Sequence[Reading]

    @property
    def intents(self) -> set[Intent]:
        return {one.intent for one in self.deeds}

    @property
    def is_for_himself(self) -> bool:
        return all(map(_is_an_alarm, self.deeds))


_I = Intent
_IS_HEARSAY = phrase(
    f"^(?:{NAME}|.?书记|[他她]们?)(?:同志|{DAY})*(?:[说讲问]|告诉|(?:通知|[叫让催])我)|^(?:听说|据说)"
)
_MAY_BE_A_REMARK = frozenset({_I.AMEND, _I.CHECK_IN, _I.OTHER})


def is_a_deed(sentence: Sentence, alone: Sequence[Reading]) -> bool:
    """It has the words of one; a scene makes something of any remark."""
    said, read = sentence.said, {one.intent for one in alone}
    if said.has(_IS_HEARSAY) or not sentence.intents & _MAY_BE_A_REMARK <= read:
        return False
    words = item_by_item(said).text
    return all(
        one.intent in read or names_it(words, one) or said.has(_ITS_WORD.get(one.intent, _NONE))
        for one in sentence.deeds
    )


def is_spelt_out(sentence: Sentence) -> bool:
    return all(names_it(item_by_item(sentence.said).text, one) for one in sentence.deeds)


_WANTS_TO_SEE = phrase("(?:[想要]看|[你帮给替]我?[看查报])(?:看|查|一[下眼])|想知道|[调列打拉]出来|忘了问")


def wants_to_see(said: Said) -> bool:
    return _WANTS_TO_SEE.search(said.words) is not None


_NONE = phrase("(?!)")
_ITS_WORD = {
    _I.MAKE_UP: phrase("补[学了完齐上过]|已补"),
    _I.MOVE_MEETING: phrase(EVENT),
    _I.REVOKE: phrase("假"),
    _I.APPROVE: phrase("假"),
}

_GOES_ON = phrase(
    "^(?:会议|会上|会[前后中]|其中|其[他余]|所以|但是?|不过|原因|理由|事由|内容|主题(?!党日)|议题|地点|时间|期间|届时|到时|这[次个回条]|本次|该|以上|也|就是|还|又|都|再)"
    "|^[^，。]{0,4}(?:研究|讨论|决定|部署|通报|传达|听取|审议|表决)"
)
_TURNS_BACK = phrase(f"^(?:[{OH}]|[^{PAUSE}]*(?:{SLIPS.pattern}|重[说来])(?:[{PAUSE}：]|$))")
_GIVE_AN_ACCOUNT = frozenset({_I.SUBMIT_ITEM, _I.PLAN_ITEM, _I.RETURN_ITEM, _I.OBJECT_ITEM, _I.VERIFY_ITEM})
_STEPS = _GIVE_AN_ACCOUNT | {_I.EXTEND_ITEM, _I.ACKNOWLEDGE_ITEM}
_TELL_WHY = _STEPS | {_I.REFUSE, _I.ADD_FINDING, _I.MOVE_MEETING, _I.CANCEL_MEETING, _I.GRADE, _I.MUTE}
_MAY_BE_WHY = frozenset({_I.LEAVE, _I.PLAN_MEETING, _I.CHECK_IN, _I.AMEND})
_MAY_BE_ITS_ACCOUNT = frozenset(
    {_I.LOG_MEETING, _I.LOG_DUES, _I.LOG_TALK, _I.MAKE_UP, _I.LOG_ACTIVITY, _I.NOTIFY}
)
_OF_A_DAY = frozenset({_I.LOG_STUDY, _I.LOG_TALK, _I.LOG_ACTIVITY, _I.LOG_MEETING, _I.LEAVE, _I.CHECK_IN})
_OF_PLANS = frozenset({_I.PLAN_MEETING, _I.MOVE_MEETING, _I.CANCEL_MEETING})
_ONLY_FOR_US = frozenset(
    {_I.LOG_STUDY, _I.LOG_TALK, _I.MAKE_UP, _I.APPROVE, _I.REFUSE, _I.VERIFY_ITEM, _I.RETURN_ITEM}
    | {_I.LOG_MEETING, _I.ADD_FINDING, _I.QUERY_OWN, _I.QUERY_STANDING, _I.QUERY_TODO}
)
_NEVER_BEHIND_A_COMMA = frozenset({_I.CHECK_IN, _I.AMEND, _I.REVOKE})
_ARE_ONE = (
    {_I.MAKE_UP, _I.LOG_STUDY}, {_I.APPROVE, _I.REFUSE},
    *({_I.LEAVE, one} for one in (_I.MAKE_UP, _I.PLAN_MEETING, _I.LOG_MEETING)),
)  # fmt: skip
_STUDIED_BESIDES = phrase("(?:另外?|还|又)自学")
_ITS_SUBJECT = phrase(f"{DAY}|{PERIOD}|{ITEM}|{NAME}|{BRANCH}|{EVENT}")
_OF_THE_CHANGE = phrase(f"{EVENT}|[会改来到跑]|时间|地点|准时|参加|取消|不开|另行|再[定说]|[他她]们")
_WHEN = phrase(f"{DAY}|{PERIOD}|刚才?|今[早晚晨]")


def stands_apart(first: Sentence, second: Sentence, width: Width) -> bool:
    """The second is not more of the first, nor why it is done, nor words that go with it."""
    turns = width is Width.TURN
    if width is Width.COMMA and not _is_whole_behind_a_comma(first, second):
        return False
    if second.said.has(_TURNS_BACK) or _leans_on_its_day(first, second) or _are_of_one_kind(first, second):
        return False
    if _has_words_for_others(first):
        is_ours = bool(second.intents & _ONLY_FOR_US) or _is_an_order_to_us(first, second, turns=turns)
        is_for_us = is_ours and (turns or "：" not in first.said.words)
        return second.is_for_himself or is_for_us or _is_his_own_leave(second)
    if _is_more_of_it(first, second) or not _subjects(first).isdisjoint(_subjects(second)):
        return False
    return turns or not (
        second.said.has(_GOES_ON) or _may_explain(first, second) or _may_explain(second, first)
    )


_SAYS_YOU = phrase("[你您]|[他她](?!们)")
_HAS_IT_SENT = phrase(
    "催一?[催下]|[帮替给]我[^，]{0,3}(?:提醒|催|[带捎]|[跟给和告转通])|你[^，]{0,3}(?:发个|提醒|通知)"
)


def _is_an_order_to_us(first: Sentence, second: Sentence, *, turns: bool) -> bool:
    """Behind words for others: what they could not do, or what he turns to us for."""
    if WRITES.isdisjoint(second.intents):
        return turns and wants_to_see(second.said)
    if second.intents == {_I.NOTIFY}:
        return _is_one_of_our_reminders(second) and "催" not in first.said.words
    is_his = second.intents <= {_I.LOG_ACTIVITY, _I.EXTEND_ITEM} and "我" in second.said.words
    return (is_his or (turns and second.intents == {_I.MOVE_MEETING})) and not second.said.has(_SAYS_YOU)


def _is_one_of_our_reminders(sentence: Sentence) -> bool:
    """Of those who owe something."""
    kinds = {one.slots.get("what") for one in sentence.deeds}
    return (
        kinds <= {"make_up", "item", "dues", "check_in"}
        and _HAS_IT_SENT.search(sentence.said.words) is not None
    )


def _is_whole_behind_a_comma(first: Sentence, second: Sentence) -> bool:
    """Two deeds, each with its own day or subject. 11号的补完了，昨天自学两小时 is one."""
    both = first.intents | second.intents
    is_named = all(
        one.is_for_himself or one.said.has(_WHEN if one.intents & _OF_A_DAY else _ITS_SUBJECT)
        for one in (first, second)
    )
    return (
        is_named
        and both <= WRITES - _NEVER_BEHIND_A_COMMA
        and (second.said.has(_STUDIED_BESIDES) or not any(one <= both for one in _ARE_ONE))
        and (second.is_for_himself or not _has_words_for_others(first))
    )


def _is_his_own_leave(sentence: Sentence) -> bool:
    """我自己… is no longer said to the others."""
    return sentence.intents == {_I.LEAVE} and sentence.said.words.startswith(("我自己", "我本人"))


def opens_a_matter(said: Said) -> bool:
    """What begins with a day or a name belongs to the deed behind it."""
    return _ITS_SUBJECT.match(said.text.removeprefix("我")) is not None


def _leans_on_its_day(first: Sentence, second: Sentence) -> bool:
    """昨天谈了话。自学了1小时"""
    return bool(second.intents & _OF_A_DAY) and first.said.has(_WHEN) and not second.said.has(_WHEN)


def _are_of_one_kind(first: Sentence, second: Sentence) -> bool:
    """Those are a list, in which one row leans on another; so are two questions, and steps in two problems."""
    are_steps = all("item" in one.slots or one.intent in _STEPS for one in (*first.deeds, *second.deeds))
    is_the_same = bool(first.intents & second.intents) and first.is_for_himself == second.is_for_himself
    is_the_same = is_the_same and not are_two_meetings(first, second)
    is_the_same = is_the_same and not (_has_words_for_others(first) and _is_one_of_our_reminders(second))
    return are_steps or is_the_same or WRITES.isdisjoint(first.intents | second.intents)


def are_two_meetings(first: Sentence, second: Sentence) -> bool:
    """Each with its own kind and its own roll."""
    both = (*first.deeds, *second.deeds)
    are_whole = all(one.intent is _I.LOG_MEETING and "present" in one.slots for one in both)
    return are_whole and len({(one.slots.get("event"), one.slots.get("group")) for one in both}) == len(both)


def _is_more_of_it(first: Sentence, second: Sentence) -> bool:
    """The notice of a plan; who else was at a meeting; a value that is put right; whom a question is for."""
    if WRITES.isdisjoint(first.intents) and _has_words_for_others(second):
        return True
    if _I.AMEND in second.intents:
        return not second.said.has(_WHEN)
    if (
        _I.PLAN_MEETING not in first.intents
        and _has_words_for_others(second)
        and not second.said.has(_OF_THE_CHANGE)
    ):
        return False
    return bool(first.intents & _OF_PLANS) and _I.NOTIFY in second.intents and not second.is_for_himself


def _subjects(sentence: Sentence) -> set[str]:
    """The meetings that it is of."""
    slots = (one.slots for one in sentence.deeds if one.intent in WRITES and not _is_an_alarm(one))
    return {f"{one['event']} {one.get('date')}" for one in slots if "event" in one and "name" not in one}


def _is_an_alarm(one: Reading) -> bool:
    return one.slots.get("what") in ("remind_me", "forget_reminder")


def _has_words_for_others(sentence: Sentence) -> bool:
    return any(
        one.intent is Intent.NOTIFY and not _is_an_alarm(one) and not {WORDS, "note"}.isdisjoint(one.slots)
        for one in sentence.deeds
    )


def _may_explain(deed: Sentence, other: Sentence) -> bool:
    """2号申请延期。李强下周请假; 1号改完了。15号补开了支委会; 讲稿呢？退回去补"""
    if _I.ADD_FINDING in deed.intents and other.said.words.startswith("催"):
        return True  # 连签收都没签，催催刘伟
    if other.is_for_himself or not deed.intents & _TELL_WHY:
        return False
    may_be_its_account = deed.intents & _GIVE_AN_ACCOUNT and other.intents & _MAY_BE_ITS_ACCOUNT
    is_its_account = may_be_its_account and not _HAS_IT_SENT.search(other.said.words)
    is_a_reproach = _I.RETURN_ITEM in deed.intents and other.said.words.endswith("呢？")
    return bool(other.intents & _MAY_BE_WHY or is_its_account or is_a_reproach)


# ---------------------------------------------------------------------- against the whole

_FACTS = ("event", "to", "present", "due", "leave", "absent", "branch", "people", "place", "period")
_FREE_WORDS = ("topic", "note", "text", WORDS)


def has_lost_something(deeds: Sequence[Reading], usual: Sequence[Reading]) -> bool:
    """The whole is read without one of the `deeds`, with other facts, or with a sentence among the words of another."""
    told = [one for one in usual if one.slots.get("notify") and "note" in one.slots]
    if any(
        goes_with_the_notice(deed.slots[WORDS], one) for deed in deeds if WORDS in deed.slots for one in told
    ):
        return len(deeds) > len(usual) + 1
    own, whole = (
        sum(len(str(one.slots.get(name) or "")) for one in each for name in _FREE_WORDS)
        for each in (deeds, usual)
    )
    return is_better(deeds, usual, _FACTS) or whole >= own + SHORTEST or _lacks_a_topic(deeds, usual)


def _lacks_a_topic(deeds: Sequence[Reading], usual: Sequence[Reading]) -> bool:
    """Of several meetings that were held, each has had its own."""
    held = [[one for one in each if one.intent is _I.LOG_MEETING] for each in (deeds, usual)]
    with_one, without = (sum("topic" in one.slots for one in each) for each in held)
    return len(held[0]) == len(held[1]) > 1 and with_one > without
