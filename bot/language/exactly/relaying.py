"""帮我转告方书记：任芳开庭晚到半小时: a word for somebody, which goes out as it was said, after a card.

A leave and a lateness of one's own have their own way; there the one who is to be told is only a messenger [talk 30].
"""

import re
from collections.abc import Sequence

from bot.domain.people import Person
from bot.language.exactly.gists import GIST
from bot.language.exactly.own_notice import TO
from bot.language.intents import NONE_OF_THESE, WRITES, Intent, Slots, Sure, Understanding
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.free import free_words, from_first_to_last
from bot.language.slots.nudging import WORDS
from bot.language.weighed.free_words import Told, is_weighed

PASSED_ON = "passed_on"
"""For the slot `to`."""
ENOUGH = 4
_ONCE = f"(?:(?:{NUMBER}|一)?[下声])"
_PEOPLE = f"{NAME}(?:[、和跟]?{NAME})*"
_PASS_IT_ON = phrase(
    f"(?:那么|我想|[让叫托]我|请你?|麻烦[你您]?|劳驾|[帮替]我|帮忙|[你您]|能不能|就)*"
    f"(?:(?:转告|告诉|通知|告){_ONCE}?(?P<a>{_PEOPLE})(?:同志)?{_ONCE}?|提醒(?P<d>{_PEOPLE})(?:同志)?(?=[，：])"
    f"|问(?:{_ONCE}|问)(?P<c>{NAME})|[跟给和向对同](?P<b>{_PEOPLE}|[他她])(?:同志)?(?:(?:[说讲]|转告|报告|汇报){_ONCE}|[带捎](?:个|{NUMBER}?句)话|留个?言|[回发]个?(?:话|消息|信息)|[说讲](?=[，： ])))"
    "(?:吧|哈|啊|呗|行[吗不]|好[吗不]|可以[吗不])?"
)
_BESIDE = phrase(
    "^(?:[，。： 呗呀]|那$|那?就$|要得|好的|就说|说是?|我是说|我不是[^，。]{1,8}，|不是[^，。]{1,4}，?我是[叫让请]?)+|(?:[，。：？ ]|谢谢[你您]?|麻烦[你您]?了)+$"
)
_RESEMBLING = ("relay", "beyond", "paid", "hand_in", "will_come", "lateness", "by_proxy", "notice_all")


_HIS_OWN = frozenset({Intent.LEAVE, Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP})
"""These are recorded, and not merely told."""
_TELLS = phrase("[告说讲话问知报言息醒]")


def may_be_passed_on(text: str) -> bool:
    """A first look, before its words are marked."""
    return _TELLS.search(text) is not None


def passed_on(said: Said, read: Understanding) -> Understanding | None:
    """None where it is a deed that reaches him anyhow, or there is nothing to tell. `said` has every word, also of courtesy."""
    asked = _PASS_IT_ON.search(said.text)
    people = _addressees(said, asked) if asked else []
    if (
        asked is None
        or not people
        or said.speaker in people
        or _HAS_TOLD.search(said.text[: asked.end() + 1])
    ):
        return None
    dictated = said.text.startswith("：", asked.end()) or (asked["c"] and _FOR_ME.match(asked[0]))
    elsewhere = said.speaker.roles and all(one.branch != said.speaker.branch for one in people)
    is_late = read.readings[0].slots.get("kind") == "late" and not said.has(_ANOTHER_IS_LATE)
    dictated = dictated or (_IN_SO_MANY_WORDS.search(asked[0]) is not None and not is_late)
    dictated = dictated or (elsewhere and said.text.startswith("，", asked.end()))
    if (asked["c"] or asked["d"]) and not dictated:
        return None
    plain = dictated and _HIS_OWN.isdisjoint(one.intent for one in read.readings)
    if not plain and not all(_is_nothing_else(one.intent, one.slots, read, said) for one in read.readings):
        return None
    before, behind = (_BESIDE.sub("", said.marks.plain(one)) for one in said.text.split(asked[0], 1))
    words = "，".join(filter(None, (before if len(before) > ENOUGH or len(behind) < ENOUGH else "", behind)))
    return _to(people, words if len(words) >= ENOUGH else "")


def to_pass_on(said: Said) -> str:
    words = from_first_to_last(said, free_words(said, Told.RELAY)) if is_weighed(said) else ""
    return _HAVE_HIM.sub("请您", words) if len(words) >= ENOUGH else ""


def _to(people: Sequence[Person], words: str) -> Understanding:
    """He is spoken to, and not of. Without words they are asked for."""
    words = _HAVE_HIM.sub("请您", words)
    return Understanding(
        (reading(Intent.NOTIFY, **{WORDS: words, TO: PASSED_ON}, names=[one.name for one in people]),)
    )


_HAVE_HIM = phrase("(?:^|(?<=[，。 ]))(?:[让叫喊请]|要求?)[他她](?![们俩的])")
_ORDER = phrase(
    f"(?:那|你|请|麻烦|帮我|给我)*[让叫喊]({NAME})(?:同志)?(?=[^，。]*(?:把|[前内]|抓紧|尽快|赶紧))(.{{4,}})"
)
_BOOKS = frozenset({Intent.LOG_DUES, Intent.LOG_ACTIVITY, Intent.OTHER})


def ordered(said: Said, read: Understanding) -> Understanding | None:
    """让许娜30号前把党费收齐登上: nothing is complete yet, and she is to hear of it."""
    order = _ORDER.fullmatch(said.text) if said.speaker.offices and not said.asks else None
    if order is None or "了" in order[2] or any(one.intent not in _BOOKS for one in read.readings):
        return None
    people = [one for one in said.part(order[1]).known() if one != said.speaker]
    return _to(people, f"请您{said.plain(order[2])}") if people else None


def _addressees(said: Said, asked: re.Match[str]) -> list[Person]:
    """跟他说一声: the one who has been named."""
    who = asked["a"] or asked["b"] or asked["c"] or asked["d"]
    named = said.part(said.text[: asked.start()] if who in "他她" else who).known()
    return named if len(named) == len(re.findall(f"{NAME}|[他她]", who)) else []


_IN_SO_MANY_WORDS = phrase("转告|[带捎发].{0,2}话|留个?言")
_FOR_ME = phrase("[你您]?[帮替]我")
_OF_A_LEAVE = phrase("[假批]")
_ANOTHER_IS_LATE = phrase(f"(?:^|[，。： ]){NAME}(?![，： ])[^我。]{{0,10}}[晚迟]")
_HAS_TOLD = phrase(
    f"(?:[下声]|{NAME})[了过]$|(?:已经?|刚才?|[不没别]用?|要不要|我(?<![帮替让叫托]我)[好再去来就会]*|自己)[跟给和向对同告通转]"
)


def _is_nothing_else(intent: Intent, slots: Slots, read: Understanding, said: Said) -> bool:
    in_doubt = read.sure is not Sure.QUITE or (read.asked is not None and NONE_OF_THESE in read.asked.choices)
    if intent is Intent.NOTIFY:
        hurries = slots.get("what") == "leave" and _OF_A_LEAVE.search(said.words) is None
        return (
            hurries or slots.get("what") == "dues" or (slots.get("what") == "event" and "event" not in slots)
        )
    if intent is Intent.AMEND or (intent is Intent.ADD_FINDING and not said.speaker.roles):
        return read.asked is not None  # 你给彭慧敏说一声，让她改过来
    if intent is Intent.OTHER:
        return slots.get("kind") != "late" or said.has(_ANOTHER_IS_LATE)
    return in_doubt or (intent not in WRITES and slots.get(GIST, "") in _RESEMBLING)
