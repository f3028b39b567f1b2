"""十九催下，十三再等等; 她孩子病了先别催，另一个提醒下: who of those on a list is to be reminded, clause by clause [decision 100]."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase
from bot.language.text.likeness import likest_of

LONGEST = 36
_URGES = phrase("催|提醒(?!我)|提个醒")
_IS_MORE = phrase("[：“？吗]|就说|告诉|[加带]一?句|让他|催过|催了|提醒过|提醒了|[之以天号日一二三四五底]前")
"""Words for them, a term, or a question: those are read elsewhere."""
_HE = "[@、和跟的]*@(?:[@、和跟的]|支部|书记|同志|那边)*"
_SO = "(?:[就只先再那你把给也都]|帮我|麻烦)*"
_URGE = f"{_SO}(?:催办?|提个醒|发?个?提醒)(?:催|提醒|[他她]们?)?(?:一?[下遍])?"
_END = "(?:就行|就好|[了吧啊哈])*"
_THE_REST = "(?:其[他它余]|另外?[一两几那]*[个位家]?|剩下|别)的?(?:支部|人)?"
_ALL_BUT = phrase(f"除[了开去]?{_HE}(?:以?外)?(?P<urges>(?:{_THE_REST})?{_URGE})?{_END}")
_URGES_HIM = phrase(f"{_SO}{_HE}{_URGE}{_END}|{_URGE}{_HE}(?:一?下)?{_END}")
_URGES_THE_REST = phrase(f"(?:{_THE_REST})?{_URGE}(?:{_THE_REST})?{_END}")
_SPARES_HIM = phrase(
    f"{_HE}(?:[^@催]{{0,6}}[先就]?(?:不用|不必|不要|别|先不)(?:催|发|管|提醒)|[先就]?不用|除外|再?等等|先缓缓|我(?:打过电话|当面说|自己说|说过)){_END}"
)
_A_NUMBER = phrase(
    f"(?<![{CHINESE}\\d周期拜另这那])第?([{CHINESE}]{{1,3}}|\\d{{1,2}})(?![{CHINESE}\\d下个天号条月日次遍名位家点起并块])"
)
_THAT_ONE = phrase("[^催]{2,8}那[个家条]")
_DAYS_LATE = phrase(f"([{CHINESE}]{{1,3}}|\\d{{1,3}})天")
_PLACES = {"前[面头边]那?一?个|[头第]一个": 0, "第二个": 1, "后[面头边]那?一?个|最后一?个": -1}
_OF_SEVERAL = phrase("[和跟、]第|[前后]面?[两二三四五几0-9]|倒数|第[三四五六七八九十0-9]+个")


@dataclass(frozen=True, slots=True)
class Listed:
    """A branch or a person, what else it is called by, and what the list says of it."""

    name: str
    called: Sequence[str]
    line: str
    numbers: Sequence[str] = ()


def may_pick(words: str) -> bool:
    return len(words) <= LONGEST and _URGES.search(words) is not None and not _IS_MORE.search(words)


def numbers_in(words: str) -> list[str]:
    """Those that may stand for a branch."""
    return _A_NUMBER.findall(words)


def picked(words: str, listed: Sequence[Listed]) -> list[str]:
    """Nobody where the words pick none, or all, or say anything else."""
    chosen, spared, urges = list[str](), list[str](), False
    for clause in re.findall("[^，。； ]+", words) if listed[1:] and not _OF_SEVERAL.search(words) else ():
        named, rest = _named_in(clause, listed)
        if but := _ALL_BUT.fullmatch(rest):
            spared, urges = spared + named, urges or bool(but["urges"])
        elif _SPARES_HIM.fullmatch(rest):
            spared += named
        elif _URGES_HIM.fullmatch(rest):
            chosen, urges = chosen + named, True
        elif _URGES_THE_REST.fullmatch(rest):
            chosen, urges = [one.name for one in listed], True
        else:
            return []
    names = [one.name for one in listed if one.name not in spared and (one.name in chosen or not chosen)]
    return names if urges and len(names) < len(listed) else []


def _named_in(clause: str, listed: Sequence[Listed]) -> tuple[list[str], str]:
    """Who is named, and the clause with @ in the place of each."""
    ways = [(re.escape(words), one.name) for one in listed for words in one.called]
    ways += [(words, listed[at].name) for words, at in _PLACES.items()]
    by_number = {number: one.name for one in listed for number in one.numbers}
    named = [name for words, name in ways if re.search(words, clause)]
    clause = re.sub("|".join(words for words, _ in ways), "@", clause)
    named += [by_number[one] for one in numbers_in(clause) if one in by_number]
    clause = _A_NUMBER.sub(lambda found: "@" if found[1] in by_number else found[0], clause).replace(
        "@党", "@"
    )
    if not named and (that := _THAT_ONE.match(clause)) and (named := _by_its_line(that[0], listed)):
        clause = f"@{clause[that.end() :]}"
    return named, clause


def _by_its_line(words: str, listed: Sequence[Listed]) -> list[str]:
    """签到表那个, 拖了六天的那个"""
    lengths = [int(one) for each in listed for one in re.findall(r"逾期(\d+)天", each.line)]
    days = (
        [max(lengths)] if lengths and re.search("最[久长]", words) else map(small, _DAYS_LATE.findall(words))
    )
    if late := [f"逾期{one}天" for one in days]:
        return [one.name for one in listed if any(each in one.line for each in late)]
    fits = likest_of(words, [one.line for one in listed])
    return [one.name for one, is_it in zip(listed, fits, strict=True) if is_it]
