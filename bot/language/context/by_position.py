"""前两条通过; 4号至6号，去掉最后一个，都通过; 编号最小的改完了: some of several, called by where they stand [decision 200]."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from bot.language.marking.numbers import small
from bot.language.phrase import phrase

LONGEST = 40
_N = "[一两俩二三四五六1-6]"
_ONE = "[条个项位]"
_PLACE = (
    f"(?:(?P<head>前|头)(?P<of_the_head>{_N}){_ONE}|(?P<tail>最?后)(?P<of_the_tail>{_N}){_ONE}|(?P<first>前者|前[面头]那{_ONE})"
    f"|(?P<last>后者|(?:后[面头]|最后)那{_ONE})|(?P<back>倒数)?第(?P<nth>{_N}){_ONE}|(?P<middle>中间的?那?一?{_ONE})"
    f"|(?P<ends>一头一尾|首尾|头尾)(?:那?两{_ONE})?|编号最(?P<size>[小大])的?(?:那一?{_ONE})?|(?P<parity>[单双奇偶])数?号的?"
    f"|(?P<number>[0-9]{{1,3}})号(?:(?P<others>[以之]外)|(?P<too>及)?(?P<side>[之以]?[前后][面头]?)(?=的))的?(?:(?P<many>{_N}){_ONE})?"
    f"|(?P<with_next>[0-9]{{1,3}})号[和跟与及]它?的?(?P<next>[前后][面头]?的?那一?|[上下]一){_ONE}"
    f"|不是(?P<not_it>[0-9]{{1,3}})号的|(?P<one>[0-9]{{1,3}})号[和与、]?(?P<other>[0-9]{{1,3}})号[之中]间的?(?:那一?{_ONE})?)"
)
_ROLL = "(?P<roll>[0-9]{1,3}号?(?:[、和到至][0-9]{1,3}号?)+|[一-鿿]{2,3}(?:、[一-鿿]{2,3})+(?=的请?假))(?P<of_leave>的请?假)?"
_HIS = f"(?P<his>(?:待(?:验收?|核验|复核)|我手[上里头])?的?(?:这?{_N}{_ONE})?)"
_SOME_OF_THEM = phrase(
    f"(?:{_ROLL}|{_HIS})(?:问题)?(?:里[面头]?|之?中(?!间))?，?(?P<but>除[了去]?|去掉)?{_PLACE}(?:[以之]?外)?"
    "(?:待验收?的?)?(?:的?问题(?![的，]))?，?(?:我们)?(?:都|全部?|均)?算?(?P<deed>[^0-9]{2,20})"
)
_IS_A_STEP = phrase(
    "通过|合格|销号|退回|[改弄][完好]|完成|已整改|到位|完毕|签收|延期?[到至]|[批准]了|同意|不批|批准|驳回"
)
_PICKS_AGAIN = phrase(
    f"其[余他]|剩下|别的|另|[前后第]{_N}{_ONE}|[单双奇偶]数?号|[前后]者|最后|[吗么？]|没有?$"
)
_VERIFIES = phrase("通过|合格|销号|退回")
MOST = 12


class SomeOfARow(NamedTuple):
    """What is said of some that stand in a row."""

    found: re.Match[str]

    @property
    def verifies(self) -> bool:
        return _VERIFIES.search(self.found["deed"]) is not None

    @property
    def goes_by_a_list(self) -> bool:
        """Nothing but their order tells them, so a list that he has just been shown has the first claim."""
        return not any(
            self.found.group("roll", "his", "size", "parity", "number", "not_it", "one", "with_next")
        )

    def in_full(self, his: Sequence[str]) -> str:
        """With their numbers or names; `his` are those that lie before him. Empty where that picks none, or all."""
        found = self.found
        row = _roll(found["roll"]) if found["roll"] else list(his)
        counted = re.search(f"({_N}){_ONE}", found["his"] or "")
        if len(row) > MOST or (counted and _many(counted[1]) != len(row)):
            return ""
        some = _at(found, row)
        some = [one for one in row if one not in some] if found["but"] and some else some
        if not 0 < len(some) < len(row):
            return ""
        return (
            "、".join(one + "号" * one.isdigit() for one in some) + (found["of_leave"] or "") + found["deed"]
        )


def picked(words: str) -> SomeOfARow | None:
    """第2条 by itself is a number."""
    found = _SOME_OF_THEM.fullmatch(words) if len(words) <= LONGEST else None
    if found is None or not _IS_A_STEP.search(found["deed"]) or _PICKS_AGAIN.search(found["deed"]):
        return None
    is_a_number = found["nth"] and not (found["back"] or found["roll"] or re.search(_N, found["his"] or ""))
    return None if is_a_number else SomeOfARow(found)


def _many(word: str) -> int:
    return small(word.replace("俩", "两"))


def _roll(words: str) -> list[str]:
    each = re.findall("[0-9]+", words)
    if len(each) == 2 and re.search("[到至]", words):
        return [str(one) for one in range(int(each[0]), int(each[1]) + 1)]
    return each or words.split("、")


def _at(place: re.Match[str], row: list[str]) -> list[str]:
    if many := place["of_the_head"] or place["of_the_tail"]:
        return row[: _many(many)] if place["head"] else row[-_many(many) :]
    if place["nth"]:
        return (row[::-1] if place["back"] else row)[_many(place["nth"]) - 1 :][:1]
    if place["first"] or place["last"]:
        return row[:1] if place["first"] else row[-1:]
    if place["middle"]:
        return [row[len(row) // 2]] if len(row) % 2 else []
    if place["ends"]:
        return row[:1] + row[-1:]
    return _by_their_numbers(place, row) if all(map(str.isdigit, row)) else []


def _by_their_numbers(place: re.Match[str], row: list[str]) -> list[str]:
    row = sorted(row, key=int)
    if place["size"]:
        return row[:1] if place["size"] == "小" else row[-1:]
    if place["parity"]:
        return [one for one in row if int(one) % 2 == (place["parity"] in "单奇")]
    named = [one for one in place.group("number", "not_it", "one", "other", "with_next") if one]
    if not set(named) <= set(row):
        return []  # it may be a day
    if place["one"]:
        return row[row.index(named[0]) + 1 : row.index(named[1])]
    if place["next"]:
        first = row.index(named[0]) - (place["next"][0] in "前上")
        return row[first : first + 2] if 0 <= first < len(row) - 1 else []
    if not place["side"]:
        return [one for one in row if one not in named]
    away = row if "后" in place["side"] else row[::-1]
    beside = away[away.index(named[0]) + (not place["too"]) :]
    many = _many(place["many"]) if place["many"] else len(beside)
    return sorted(beside[:many], key=int) if len(beside) >= many else []
