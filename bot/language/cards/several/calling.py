"""中间那个; 1和3; 李强那个; 公开栏; 其余两条: the rows that a clause speaks of."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

from bot.language.cards.drafting.values import Marked
from bot.language.cards.several.on_a_row import MEETINGS, OnARow, RowFact
from bot.language.cards.shown import ANY_NOUN, Shown
from bot.language.intents import Intent
from bot.language.marking.days import Tense
from bot.language.marking.marks import (
    ANY_MARK,
    BRANCH,
    DAY,
    EVENT,
    ITEM,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    PERIOD,
    TIME,
)
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.likeness import telling_pairs

LEADS_IN = 4
"""So few characters before a call belong to it."""
Rows = frozenset[int]
THE_OTHERS: Rows = frozenset({-1})
"""Those that the message has not called so far."""

_N, _ONE, _AND = "[1-4一二三四]", "[条个项场次件](?!月|星期|礼拜|小组|支部|期限|时间)", "[、和跟与]"
_THAT_ONE = "(?:的?[那这]一?[个次条场项回份]?(?:会|问题|事)?|的?(?:里[头面]?|上(?![午课]))|的(?:事|活儿?)?)"
_BY_PLACE = (
    f"第(?P<places>{_N}(?:(?:{_ONE})?{_AND}?第?{_N}){{0,2}}){_ONE}"
    f"|(?:(?P<end>最?后|前|头)[面头边]?(?:[那这]?(?P<many>[一两二三23])|[那这])|(?P<middle>中间的?[那这]?一?))(?:{_ONE}|(?<=中间的))"
    "|(?P<which>[前后](?=者)|^[上下前后](?=面的|面那))(?:者|面)"
)
_BY_NUMBER = (
    f"(?<![0-9十月到成为至])(?:问题)?(?P<items>(?:[1-9一二三四]号?{_AND}){{0,2}}[1-9一二三四])号(?!之?前)"
)
_BARE = (
    f"^(?P<first>去掉|删[掉除]|不要)?(?P<bare>{_N}(?:{_AND}{_N}){{0,2}})"
    "(?(first)$|(?=都?(?:一般|较重|严重|[改算定]|不[变动要记]|还是|去掉|删|撤)|口头|(?<![0-9])[0-9]))"
)
_IN_WORDS = phrase(f"{_BARE}|(?:{_BY_PLACE}|{_BY_NUMBER})(?:(?:{ANY_NOUN})(?!的[还是改有换人]))?{_THAT_ONE}?")
_OTHERS = phrase(
    "(?:其[余他它]|剩[下余]|别的|另外?(?=[那一两俩]))的?[那这]?(?:[一两二三几][条个项场次位]|俩|[条个场](?<=[那这].))?(?:会|问题)?的?"
)
_ALL = phrase(
    "(?:[这那]?(?:[两二三几][条个项场次位回天]会?|[俩仨])也?|每[次回天])?(?:全都|全部|都|(?<![安齐完])全(?![员院体年天])|均|统一|整体|一律|各(?![自位])|每[人个条场项次回]都?)"
)
_A_MEETING = phrase(
    f"(?:^{DAY}的?)?(?P<event>{EVENT}|大会(?![议堂场])|上课(?=[那这的]))(?:那天|{_THAT_ONE})?"
)
_BY_ITS_KIND = phrase(
    f"(?:[那把就哦嗯你]|[光只就]?[留记]|[光只]要)*(?:[那这](?:{NUMBER}|一)?[个条])?"
    f"(?P<noun>{ANY_NOUN}|谈(?=的))(?!一?下|大家|全|{NAME}|[他她我]){_THAT_ONE}?"
)
_A_WORD_FOR = phrase(
    f"[那把就]*(?P<off>取消|去掉|删掉|不用|不要|不必|别)?再?(?:转告|通知|告诉|发给|[给跟])(?P<who>{NAME})(?:同志)?(?:[说发]|带话)?"
    "(?(off)(?:的?[那这][条句个]|的话)?[了吧啊]*|(?:的?[那这][条句个]话?|的话?)(?P<rest>.+))"
)
_ITS_KIND_LAST = phrase(
    f"(?:(?P<alone>只需?要?)|不[必用要]|无需|别)再?(?:登记|[记设发留])[^，。改换给]{{0,8}}?(?P<noun>{ANY_NOUN})(?:就行|即可)?[了吧]*"
)
_BY_A_FACT = phrase(
    f"(?P<before>(?:[那把就哦给留]|[光只先][留要记]|这次|先|跟|只[下发]给?|就?是|除了|不是)*)"
    f"(?:(?P<mark>{DAY}|{PERIOD}|{PART}|{TIME}|{NAME}|{BRANCH}|{ITEM}|{LENGTH})(?:[他她]们)?|(?P<words>一般|较重|严重|{NUMBER}))"
    f"(?P<that>{_THAT_ONE})?"
)
_BY_ONE_CHARACTER = phrase(
    "(?:涉及|关于)?(?P<it>[一-鿿]{1,2}?(?=[子儿]?(?:的?[那这][条个项]|的事))|[一-鿿](?=子))"
)
_ANOTHER_NAME = {"大会": "branch_assembly", "上课": "party_lecture"}
_WHO_WAS_AWAY = phrase("(?:请假|缺席|没来)的人?(?:是|还有|[改换])")
_NO_REMINDER = phrase("(?:不用|不要|别)(?:提醒我?|[叫喊]我)了?")
_THAT_AGAIN = phrase("的?那[个条场次]")
_ANOTHER_NOUN = {"谈": "谈话"}
_OF_ANY_CHANGE = phrase("一般|较重|严重|期限|[时日]间|日期|负责|责任|完成|提前|之前|程度|[改换]|月底|下周")


class Calling(NamedTuple):
    """No `rows`: it calls none. `words`: all but the call. Not `outright`: by a word or a fact that it happens to have."""

    rows: Rows
    words: str
    is_outright: bool = True


@dataclass(frozen=True, slots=True)
class CardRows:
    card: Shown
    rows: Sequence[OnARow]
    marked: Marked

    def called_in(self, clause: str) -> list[Calling]:
        """What is dictated may turn from one row to the next without a pause."""
        if len(turns := self._turns(clause)) > 1:
            return [one for part in turns for one in self.called_in(part)]
        placed = [(one, rows) for one in _IN_WORDS.finditer(clause) if (rows := self._in_words(one))]
        if placed:
            return list(_cut(clause, placed, str))
        said = self.marked(clause)
        if relay := self._a_word_for(said):
            return [relay]
        named = [(one, rows) for one in _A_MEETING.finditer(said.text) if (rows := self._meeting(one, said))]
        if named:
            return list(_cut(said.text, named, said.marks.plain))
        if others := _OTHERS.match(clause):
            return [Calling(THE_OTHERS, clause[others.end() :])]
        return [self._by_kind(said) or self._by_fact(said) or self._by_matter(clause) or self._all(clause)]

    def _a_word_for(self, said: Said) -> Calling | None:
        """取消转告张华, 转告李强那条去掉: the row that is for him alone."""
        found = _A_WORD_FOR.fullmatch(said.text)
        names = [one.name for one in said.part(found["who"]).known()] if found else []
        rows = [
            at
            for at, one in enumerate(self.card.readings)
            if names and one.intent is Intent.NOTIFY and one.slots.get("names") == names
        ]
        if found is None or len(rows) != 1:
            return None
        return Calling(frozenset(rows), "取消" if found["off"] else said.marks.plain(found["rest"]))

    def _turns(self, clause: str) -> list[str]:
        """政审那个较重小组会那个一般: before the words of a matter that 那个 follows."""
        starts = {0}
        for found in _THAT_AGAIN.finditer(clause):
            begins = (
                at
                for at in range(found.start() - 1)
                if any(clause[at : found.start()] in row.matter for row in self.rows)
            )
            starts.add(next(begins, 0))
        cuts = sorted(at for at in starts if not 0 < at <= LEADS_IN)
        return [clause[start:end] for start, end in pairwise([*cuts, len(clause)])]

    def _one(self, fits: Callable[[OnARow], object]) -> Rows:
        return _if_one({at for at, row in enumerate(self.rows) if fits(row)})

    def _in_words(self, found: re.Match[str]) -> Rows:
        many, items = len(self.rows), [row.item for row in self.rows]
        if found["middle"]:
            return frozenset({1} if many == 3 else ())
        if end := found["end"] or found["which"]:
            count = min(small(found["many"] or "一"), many)
            return frozenset(range(many - count, many) if end[-1] in "后下" else range(count))
        numbers = [
            small(one)
            for one in re.findall("[1-9一二三四]", found["places"] or found["items"] or found["bare"])
        ]
        if found["items"] or (found["bare"] and all(items)):
            are_on_it = all(items.count(str(one)) == 1 for one in numbers)
            return frozenset(items.index(str(one)) for one in numbers if are_on_it)
        return frozenset(one - 1 for one in numbers if max(numbers) <= many)

    def _meeting(self, found: re.Match[str], said: Said) -> Rows:
        event = _ANOTHER_NAME.get(found["event"]) or said.part(found["event"]).event_code()
        rows = {at for at, one in enumerate(self.card.readings) if event and one.slots.get("event") == event}
        return _if_one(rows)

    def _by_kind(self, said: Said) -> Calling | None:
        if _WHO_WAS_AWAY.match(said.text) and (
            held := self._one(lambda row: row.intent is Intent.LOG_MEETING)
        ):
            return Calling(held, said.words)
        if _NO_REMINDER.fullmatch(said.words) and (reminder := _if_one(self.card.rows_called("提醒"))):
            return Calling(reminder, "不要")
        if (last := _ITS_KIND_LAST.fullmatch(said.words)) and (
            one := _if_one(self.card.rows_called(last["noun"]))
        ):
            return Calling(one, "只留" if last["alone"] else "不要")
        found = _BY_ITS_KIND.match(said.text)
        rows = (
            _if_one(self.card.rows_called(_ANOTHER_NOUN.get(found["noun"], found["noun"]))) if found else None
        )
        return Calling(rows, _without(said, found.start("noun"), found.end())) if found and rows else None

    def _by_fact(self, said: Said) -> Calling | None:
        found = _BY_A_FACT.match(said.text)
        fact = said.part(found["mark"] or found["words"]) if found else None
        if found is None or fact is None:
            return None
        is_a_mark = re.fullmatch(f"{NAME}|{BRANCH}|{ITEM}", fact.text)
        rows = _if_one(self.card.rows_with(fact) if is_a_mark else set()) or self._one(
            lambda row: _has(row, fact)
        )
        if rows and (found["that"] or (re.fullmatch(ITEM, fact.text) and self.rows[min(rows)].item)):
            return Calling(rows, _without(said, found.end("before"), found.end()))
        if not rows or not self.rows[min(rows)].facts or not (found["before"] or said.text[found.end() :]):
            return None
        is_who_was_away = fact.known() and self.rows[min(rows)].intent not in (
            Intent.PLAN_ITEM,
            Intent.LOG_TALK,
        )
        if is_who_was_away and not (
            self.rows[min(rows)].intent is Intent.LOG_MEETING
            and said.text.startswith(("换", "改"), found.end())
        ):
            return None
        return Calling(rows, _without(said, found.end("before"), found.end()), is_outright=False)

    def _by_matter(self, clause: str) -> Calling | None:
        matters = [row.matter for row in self.rows]
        telling = [telling_pairs(one, matters[:at] + matters[at + 1 :]) for at, one in enumerate(matters)]
        heard = [[one for one in its if one in clause and not _OF_ANY_CHANGE.search(one)] for its in telling]
        most = max(map(len, heard))
        rows = _if_one({at for at, its in enumerate(heard) if len(its) == most > 0})
        if not rows and (found := _BY_ONE_CHARACTER.match(clause)):
            rows = self._one(
                lambda row: found["it"][-1] in row.matter or (found["it"] == "钱" and "费" in row.matter)
            )
        return Calling(rows, clause, is_outright=False) if rows else None

    def _all(self, clause: str) -> Calling:
        found = _ALL.search(clause)
        if found is None or not all(row.facts for row in self.rows):
            return Calling(frozenset(), clause)
        words = clause[: found.start()] + clause[found.end() :]
        return Calling(frozenset(self.card.rows), words, is_outright=False)


def _if_one(rows: set[int]) -> Rows:
    return frozenset(rows if len(rows) == 1 else ())


def _without(said: Said, start: int, end: int) -> str:
    return said.marks.plain(said.text[:start] + said.text[end:])


def _cut(
    text: str, calls: Sequence[tuple[re.Match[str], Rows]], plain: Callable[[str], str]
) -> Iterator[Calling]:
    """The words before the first call belong to it; calls that 和 joins are one."""
    before = text[: calls[0][0].start()] + (calls[0][0].groupdict().get("first") or "")
    rows: Rows = frozenset()
    for (found, its), end in zip(calls, [*(one.start() for one, _ in calls[1:]), len(text)], strict=True):
        rows, behind = rows | its, text[found.end() : end]
        if end == len(text) or not re.fullmatch(f"{_AND}?", behind):
            yield Calling(rows, plain(before + behind))
            rows, before = frozenset(), ""


def _has(row: OnARow, fact: Said) -> bool:
    """A day, a month, an hour, a time of day, a severity, or the number of a room or a day."""
    day, hour = row.day, row.facts.get(RowFact.HOUR, "")
    if not ANY_MARK.fullmatch(fact.text):
        return row.facts.get(RowFact.GRADE) == fact.words
    if re.fullmatch(ITEM, fact.text):
        return not row.item and day is not None and fact.words.startswith(f"{day.day}号")
    if number := fact.first(NUMBER):
        return fact.words in row.facts.get(RowFact.PLACE, "") or (day is not None and day.day == number > 9)
    if fact.first(LENGTH):
        return row.facts.get(RowFact.LENGTH) == str(fact.minutes())
    if time := fact.time():
        return bool(hour) and int(time.at[:2]) % 12 == int(hour[:2]) % 12 and time.at[2:] == hour[2:]
    if fact.first(PART):
        return row.intent in MEETINGS and bool(hour) and (hour < "12") == fact.words.startswith(("上", "早"))
    named = fact.first(DAY)
    if day is not None and named is not None and named.day and not named.month:
        return bool(named.day == day.day)
    spans = filter(None, map(fact.aside().span, (Tense.PAST, Tense.FUTURE)))
    return day is not None and any(one["from"] <= str(day) <= one["to"] for one in spans)
