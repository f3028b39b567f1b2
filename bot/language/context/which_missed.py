"""两次都补完了; 18号的看了一半，11号的看完了; 最早那次: which of the sessions that somebody missed are made up [decision 61]."""

import re
from collections.abc import Sequence
from datetime import date

from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 50
_DONE = phrase(
    "补(?:[学课]?完|[学课]?[了的]|[上掉好齐]|学已)|[看学][完]了|都看了|还清|完成[^，。]*补学|登记上"
)
_NOT_DONE = phrase("[没未]|一半|来不及|还[剩差欠]|^除了|不[是了补学]|再说")
_OTHER_MATTERS = phrase("[吗么呢？]|撤|整改|问题|签|党费|[明后]天|下周|打算|告诉你|要补|怎么|咋")
_CLAUSE = phrase("除了.+?(?=都|其[他余]|，)|[^，。； ]+")
_ALL = phrase("都|全部?|[两三俩仨23][次个回]")
_PLACES = (
    (phrase("前[两二2][次个回]"), slice(0, 2)),
    (phrase("后[两二2][次个回]"), slice(-2, None)),
    (phrase("第[一1][次个回]|最早|早的|前一[次个回]|前面|[快先]到期|头一?[次回]"), slice(0, 1)),
    (phrase("中间|第[二2][次个回]"), slice(1, 2)),
    (phrase("最[后近新]一?[次个回]|后一[次个回]|后面"), slice(-1, None)),
)
_OF_THAT_DAY = phrase(f"{DAY}(?:的{EVENT}|那[次回])(?![是算])")
"""12月11日的学习: no day on which he did it."""


def may_tell_which(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and _DONE.search(text) is not None and not _OTHER_MATTERS.search(text)


_IT_WAS = phrase(f"我补的是{DAY}")


def tells_which_it_was(said: Said) -> bool:
    return said.has(_IT_WAS) and not said.asks


def made_up(said: Said, missed: Sequence[date]) -> list[date] | None:
    """Of those, oldest first. None where the words point at none; a day on which he missed nothing is when he did it."""
    done: set[date] = set()
    left: set[date] = set()
    of_all = False
    clauses = [said.part(one) for one in _CLAUSE.findall(as_days(said).text)]
    for clause in clauses:
        named = _named(clause, missed)
        if _NOT_DONE.search(clause.words):
            left |= named
        else:
            done |= named
            of_all = of_all or (not named and _ALL.search(clause.words) is not None)
    tells_when = any(one.first(DAY) is not None and not _NOT_DONE.search(one.words) for one in clauses)
    tells_when = tells_when and not said.has(_OF_THAT_DAY)
    if not done and (of_all or (len(missed) == 1 and tells_when)):
        done = set(missed)
    return sorted(done - left) or None


def _named(clause: Said, missed: Sequence[date]) -> set[date]:
    for words, place in _PLACES:
        if words.search(clause.words):
            return set(missed[place])
    text = _OF_DOING.sub("", clause.text)
    spans = [clause.part(one).aside().span(Tense.PAST) for one in re.findall(f"{DAY}|{PERIOD}", text)]
    weeks = [one for one in spans if one is not None and _is_short(one["from"], one["to"])]
    numbers = [clause.marks.value(one) for one in re.findall(f"{NUMBER}(?![次个回])", text)]
    return {
        on
        for on in missed
        if any(one["from"] <= str(on) <= one["to"] for one in weeks) or (on.day in numbers and on.day > 3)
    }


_OF_DOING = phrase(f"{DAY}(?=补了{DAY})")


def _is_short(first: str, last: str) -> bool:
    """这个月缺的 tells no session from another."""
    return (date.fromisoformat(last) - date.fromisoformat(first)).days < 7


_MEANS_TO = phrase("打算|准备|想|今晚|明天|周末")


def means_to(words: str) -> bool:
    """我打算周末把它补了"""
    return _MEANS_TO.search(words) is not None


_ASKS_WHEN = phrase("(?:哪天|几号|(?:什么|啥)时候)[之以]?前?[得要能]?补")


def asks_when(words: str) -> bool:
    """最晚哪天补上: he has not yet."""
    return _ASKS_WHEN.search(words) is not None
