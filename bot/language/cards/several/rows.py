"""前两条较重; 台账那项不要了; 都是七支部的: a card of problems or scores is a table, and a message names rows and a change [decision 85].

Which rows are meant is told here, by place or by matter. What is said of them is told as if each stood alone on a card.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.language.intents import Intent, Reading
from bot.language.marking.marks import BRANCH, DAY, LENGTH
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.likeness import likest_of

HAVE_ROWS = frozenset({Intent.ADD_FINDING, Intent.GRADE})

_N, _ROW = "[一二三四五六七八九1-9]", "[条个项](?:问题)?(?!月|星期|礼拜|小组|支部)"
_BY_PLACE = phrase(
    f"(?P<places>第{_N}(?:{_ROW})?(?:[、和跟与，]?第?{_N}(?:{_ROW})?)*(?<=[条个项题]))"
    f"|(?P<end>最?后|前|头)(?:[面头边]那?)?(?P<many>[一两二三四2-4])?{_ROW}"
)
_BY_MATTER = phrase("(?:^|(?<=[，。 把]))(?P<matter>[^，。 把]{2,8}?)的?[那这]一?[条个项](?:问题)?")
_WELL = "(?:[好行嗯哦，。 ]|不对|那|还是|把|就|先|都|也|给我|暂时)*"
_GOES = "不要|不用(?=了?$)|不安排|不请|去掉|删[掉了除]?|划掉|[不别]用?[记写评下发算]|不用整改|作废|撤[销掉了]|算了"
_OFF = f"{_WELL}(?:{_GOES})[了吧啊。]*"
_DROPPED = phrase(
    f"(?:(?:[^，。]{{0,4}}(?:当场|已经)[^，。]{{1,6}}|[^，。]{{1,2}}错了|不[是算]问题|重复了)，)?{_OFF}(?:，(?![^，。]*(?:[改换][成为到]|是|一般|较重|严重|其[他它余]|别的))[^，。]{{2,12}}。?)?"
)
_DROPS_A_PART = phrase(
    f"{_WELL}(?:去掉|删[掉除]|不要)(?P<first>[^，。 ]{{2,8}}?)[了吧。]*|{_WELL}(?P<part>[^，。 除按别]{{2,8}}?){_OFF}"
)
_THE_OTHERS_GO = f"[，以之外]*(?:其[他它余]|别|剩下)?的?{_OFF}"
_KEPT = phrase(
    f"{_WELL}(?:[只就][留要记](?:就[行好可]以?)?[了吧。]*(?:{_THE_OTHERS_GO})?|(?:除了|保留|留着){_THE_OTHERS_GO})"
)
_AS_ONE = phrase(f"{_WELL}(?:合[成为并]+|[算记并]成?)(?:一[条个])?[了吧。]*")
_LEADS_TO_IT = phrase(f"{_WELL}(?:{_GOES}|[只就][留要记]|除了)?{_WELL}")
_GRADE = "(?:一般|较重|严重)(?:问题)?"
_ONLY_VALUES = phrase(
    f"(?:{BRANCH}|{DAY}|{LENGTH}|{_GRADE}|立行立改|期限|限(?:期(?!限))?|时间|程度|整?改[完好]|整改|完成|到位|之?前|[以之]?内|全部|一律|统一|应该|[改换定][成为到]|不对|[都全是给算按的了吧啊，。 ])+"
)
_AS_WELL = phrase(
    f"(?:还有|另外|[，。 ])*((?:{BRANCH}[、和跟]?)+)也(?:是?一样|是|有(?:这些|这几个|这个|同样的|一样的)问题)的?[了。]*"
)


@dataclass(frozen=True, slots=True)
class RowsMeant:
    """Some rows, and the `words` that are said of them."""

    rows: frozenset[int]
    words: str


def rows_meant(said: Said, card: Sequence[Reading]) -> RowsMeant | None:
    """Of a card of several; all of them where the message has nothing but a branch, a term or a severity."""
    words, many = said.words, len(card)
    if _BY_PLACE.search(words):
        return by_their_places(words, many)
    if named := list(_BY_MATTER.finditer(words)):
        return _meant(words, named, _about(named[0]["matter"], said, card))
    dropped = _DROPS_A_PART.fullmatch(words) if re.search(_GOES, words) else None
    if (
        dropped
        and card[0].intent is Intent.GRADE
        and (rows := _about(dropped["first"] or dropped["part"], said, card))
    ):
        return RowsMeant(rows, "不要")
    is_of_one_branch = len({one.slots.get("branch") for one in card}) == 1
    is_of_all = _ONLY_VALUES.fullmatch(said.text) and (is_of_one_branch or said.first(BRANCH) is None)
    return RowsMeant(frozenset(range(many)), words.replace("都", "")) if is_of_all else None


def by_their_places(words: str, many: int) -> RowsMeant | None:
    named = list(_BY_PLACE.finditer(words))
    return _meant(words, named, _at(named[0], many)) if named else None


def _meant(words: str, named: Sequence[re.Match[str]], rows: frozenset[int]) -> RowsMeant | None:
    """Named once, and at the beginning: 再加一条：没有落实第一项议题 is of no row."""
    before, behind = words[: named[0].start()], words[named[0].end() :]
    is_plain = rows and len(named) == 1 and _LEADS_TO_IT.fullmatch(before)
    return RowsMeant(rows, (before + behind).strip("，。 的")) if is_plain else None


def _at(found: re.Match[str], many: int) -> frozenset[int]:
    if found["places"]:
        rows = frozenset((small(one) or 0) - 1 for one in re.findall(_N, found["places"]))
        return rows if max(rows) < many else frozenset()
    count = min(small(found["many"] or "一") or 1, many)
    return frozenset(range(many - count, many) if "后" in found["end"] else range(count))


def _about(matter: str, said: Said, card: Sequence[Reading]) -> frozenset[int]:
    if card[0].intent is Intent.GRADE:
        part = said.subjects.part(matter)
        meant = [(one.slots.get("indicator"), one.slots.get("part")) == part for one in card]
    else:
        meant = likest_of(matter, [str(one.slots.get("text", "")) for one in card])
    return frozenset({meant.index(True)}) if meant.count(True) == 1 else frozenset()


def with_fewer_rows(meant: RowsMeant, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """Without them, with them alone, or with them as one; nothing where something else is said of them."""
    those = [one for at, one in enumerate(card) if at in meant.rows]
    if _KEPT.fullmatch(meant.words):
        return tuple(those)
    if _DROPPED.fullmatch(meant.words):
        return tuple(one for one in card if one not in those)
    if not _AS_ONE.fullmatch(meant.words) or card[0].intent is not Intent.ADD_FINDING:
        return ()
    whole = Reading(
        those[0].intent, {**those[0].slots, "text": "，".join(one.slots["text"] for one in those)}
    )
    return tuple(whole if one is those[0] else one for one in card if one not in those[1:])


def at_further_branches(said: Said, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """七支部也一样: the same rows once more."""
    found = _AS_WELL.fullmatch(said.text)
    known = {one.slots.get("branch") for one in card}
    others = [one for one in said.part(found[1]).values(BRANCH) if one not in known] if found else []
    more = (Reading(one.intent, {**one.slots, "branch": branch}) for branch in others for one in card)
    return (*card, *more) if others and len(known) == 1 else ()


_ONE_FOR_ANOTHER = phrase(
    f"{_WELL}“?(?P<old>[^，。 “”]{{1,12}}?)”?[改换][成为]“?(?P<new>[^，。 “”]{{1,16}}?)”?[吧。]*"
    f"|{_WELL}不是(?P<not_that>[^，。 ]{{1,12}})[， ]?而?是(?P<but>[^，。 ]{{1,16}}?)[吧。]*"
)
_ONE_MORE_WORD = phrase(
    f"{_WELL}(?:后面)?(?:补充(?:一下)?|再?[加补添]上?(?:一句)?|写清楚|[写注]明)[，： ]*是?“?(?P<words>(?![点个]|一?条)[^“”。]{{2,30}})”?。?"
)
_ALL_ANEW = phrase("(?:改[成为]|写成)(?P<words>(?=.*[不没未缺无])[^，。 “”：]{5,30})。?")
_A_DATE = phrase("[0-9]{1,2}月[0-9]{1,2}[号日]")
_IS_NO_WORDING = phrase(f"{_GRADE}|期限|立行立改|支部的?$|(?:天|周|月底|[号日一二三四五])[之以]?[前内]?$")


def in_other_words(words: str, row: Reading, *, is_named: bool) -> str:
    """10月改成11月, where its words have 10月; something more behind them, where the row `is_named`. Else empty."""
    text = str(row.slots.get("text", ""))
    if swap := _ONE_FOR_ANOTHER.fullmatch(words):
        old, new = swap["old"] or swap["not_that"], swap["new"] or swap["but"]
        is_in_it = len(re.findall(f"(?<![0-9十]){re.escape(old)}", text)) == 1
        is_wording = not _IS_NO_WORDING.search(new) or old[-1] == new[-1]  # 15日改成16日
        return text.replace(old, new) if is_in_it and is_wording else ""
    found = (_ALL_ANEW.fullmatch(words) or _ONE_MORE_WORD.fullmatch(words)) if is_named and text else None
    if found is None or (_IS_NO_WORDING.search(found["words"]) and not _A_DATE.fullmatch(found["words"])):
        return ""
    return found["words"] if _ALL_ANEW.fullmatch(words) else f"{text}，{found['words']}"
