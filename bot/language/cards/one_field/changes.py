"""Which fields a message changes: those that it names, or the one whose words it says are wrong."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from bot.language.cards.one_field import people
from bot.language.cards.one_field.fields import MAY_NAME_ONE, Field, Holds
from bot.language.cards.one_field.value import (
    BECOMES,
    IS,
    LONGEST_TITLE,
    PAUSES,
    SHORTEST,
    SOFT,
    WRONG,
    begins,
    clauses_of,
    first_clause,
    is_talk,
    value_at,
)
from bot.language.marking import mood
from bot.language.marking.marks import BRANCH, DAY, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.normalise import clean
from bot.language.text.secrecy import without_numbers

Marked = Callable[[str], Said]
LONGEST, A_MESSAGE, A_TITLE = 120, 5, 6
_ARROW = phrase(" ?(?:→|➡|[-=]>) ?")
_CROSSED_OUT = phrase("([^，。 ]{2,20}) ?[❌✗✘×]\ufe0f?[， ]*([^，。 ]{2,20}?) ?[✅✔✓√⭕]")
_SAYS_SO = phrase(f"{WRONG}|[改换写]|不是|更正|修正|调整|应[该当为是]")
_LEADS_UP = phrase(f"(?:(?<![^{PAUSES}])[^{PAUSES}]{{1,9}})?$")
_A_FACE = phrase("[\U0001f300-\U0001faff]+")
_MAY_BE_ONE = phrase(
    f"{MAY_NAME_ONE.pattern}|[不唔并]|[改换错让]|有误|[写说讲]得|才对|的是|太|[发转]给|[→➡>❌✗✘×]"
)


@dataclass(frozen=True, slots=True)
class Change:
    """From `start` to `end` of the message. `value` is all of the field; `put_in` its new part, where the rest has stayed."""

    field: Field
    value: str
    start: int
    end: int
    put_in: str = ""

    def is_done_by(self, value: str) -> bool:
        """Where a part begins and ends may be judged otherwise, and so may where a title ends."""
        mine, other = ("".join(clauses_of(one.replace("、", "，"))) for one in (self.value, value))
        if self.field.holds is Holds.TITLE and mine.startswith(other) and len(other) >= A_TITLE:
            return value != self.field.now
        is_as_good = bool(self.put_in) and self.put_in in value and value != self.field.now
        return mine == other or (is_as_good and set(value) <= {*self.field.now, *self.put_in})


@dataclass(frozen=True, slots=True)
class OfItsFields:
    """`stay`: fields that he names only to ask about them, or to say that they are right. `rest`: his other clauses."""

    changes: list[Change]
    stay: list[Field]
    rest: list[str]
    leads: list[str]
    """What stands before a field's name in its clause: 给七支部的."""
    says_so: bool
    """That something is wrong, or is to be changed."""


def may_be_of_a_field(typed: str) -> bool:
    return len(typed) <= LONGEST and _MAY_BE_ONE.search(typed) is not None


def of_its_fields(typed: str, fields: Sequence[Field], marked: Marked) -> OfItsFields:
    text = clean(_A_FACE.sub("，", _ARROW.sub("改成", _CROSSED_OUT.sub(r"不是\1，是\2，", typed)))).strip(
        PAUSES.replace("？", "")
    )
    changes, stay = _by_name(text, fields, marked)
    others = [one for one in fields if all(one != each.field for each in changes)]
    if not changes:
        changes = list(_by_its_words(text, others, marked))[:1]
    leads = [_LEADS_UP.search(text, 0, one.start) for one in changes]
    rest = _without(
        text, [replace(one, start=lead.start()) for one, lead in zip(changes, leads, strict=True) if lead]
    )
    if found := people.in_his_place(marked(rest), others):
        changes.append(Change(*found, 0, 0))
        rest = "，".join(one for one in clauses_of(rest) if not marked(one).first(NAME))
    stay = [one for one in stay if all(one != each.field for each in changes)]
    says_so = _SAYS_SO.search(
        "，".join([rest, *(text[one.start : one.end].replace(one.value, "") for one in changes)])
    )
    return OfItsFields(
        changes, stay, clauses_of(rest), [one[0] for one in leads if one and one[0]], bool(says_so)
    )


_ANOTHER_CHANGE = phrase(
    "[改换挪][成为到]|[^给你我请再整修]改(?![一下改了正日天期])..|推迟|提前|再?[加补添][上一个]|[去删]掉|另外|顺便|还有|较重|严重|抽查|专项|通知[大一]|[取撤][消销]|线上|[吗？]$"
)
_A_FACT = phrase(
    f"(?:[^{DAY[1:-1]}{TIME[1:-1]}{LENGTH[1:-1]}]{{0,4}}(?:{DAY}|{TIME}|{LENGTH})+)+.{{0,3}}|.{{0,3}}{BRANCH}.?"
    f"|.{{0,4}}{NUMBER}(?:个?人|学时)?[吧了]?|.*(?:[应实]到|{NAME}.{{0,6}}(?:请假|缺席|没[来到去]|也[来去在]|参加|主[持讲]|记录|[负牵][责头])|[是让由给]{NAME}).*"
)
A_DEED = 5
"""Fewer characters than that, beside a change, say what it is of: 退回, 还是退回."""


def tells_a_fact(clause: Said, changes: Sequence[Change]) -> bool:
    """Of one of the `rest`: it changes something else, or asks."""
    if _ANOTHER_CHANGE.search(clause.words):
        return True
    return not is_only_talk(clause.words, changes) and _A_FACT.fullmatch(clause.text) is not None


def is_only_talk(clause: str, changes: Sequence[Change]) -> bool:
    is_told = any(is_talk(clause, replace(one.field, holds=Holds.NOTE), one.value) for one in changes)
    return is_told or len(clause) < A_DEED


_ONE_MORE = phrase("还有|另[外一]|再[加补添来有]|[加补添][个一上]|第[二三]|下一|下次")
_A_MATTER = phrase(
    "请假|党[费课日]|谈[心话]|志愿|培训|[自补]学|周五学习|延期|异议|退回|提醒|通知|转告|支委会|党员大会|小组会|生活会"
)


def is_of_another_matter(lead: str, shown: str) -> bool:
    """请假理由是… after a request for more time; 还有个议题是…."""
    return _ONE_MORE.search(lead) is not None or any(one not in shown for one in _A_MATTER.findall(lead))


def _without(text: str, changes: Sequence[Change]) -> str:
    return "".join(
        "，" if any(one.start <= at < one.end for one in changes) else each for at, each in enumerate(text)
    )


# ---------------------------------------------------------------------- by the field's name

_IS_OF_A_PART = phrase("(?:[里中]面?的?|前面?|后面?|开头|最后)|再?[加补添删去]")
_IS_DENIED = phrase("(?:不是|不算|没有?)[新个这那啥]{0,2}$")
_STANDS_IN_A_VALUE = phrase("(?:[加补添]一?[句上条]|[改换写]成|：)[^，。]*$|“[^”]*$")
_IS_RIGHT = phrase("这[个样]|对|合适|没[错问]|不[变动用]|无误|一样|谁|啥|什么|哪")
_IS_AS_IT_IS = phrase("就对了|没错|合适的|[实确属][^，。]{0,3}的$|[吗么]$|不要紧")
_ASKS_IN_A_TITLE = phrase("(?<=[是叫成为：])(?:如何|怎样|为什么|什么是)(?=....)")
_LEADS_TO_IT = phrase("[是系叫写填：，]")
_ORDERS = phrase("[改换]|写[成为]|更正|调整")


def _by_name(text: str, fields: Sequence[Field], marked: Marked) -> tuple[list[Change], list[Field]]:
    named = sorted(
        ((found, one) for one in fields for found in one.called.finditer(text)),
        key=lambda one: one[0].start(),
    )
    starts = [(found, one, begins(text, found.end(), one)) for found, one in named]
    heads = [found.start() for found, _, start in starts if start is not None]
    changes, stay = list[Change](), list[Field]()
    for found, field, start in starts:
        is_taken = any(found.start() < one.end or one.field == field for one in changes)
        if is_taken or _IS_OF_A_PART.match(text, found.end()) or _IS_DENIED.search(text, 0, found.start()):
            continue
        if (
            not changes
            and _STANDS_IN_A_VALUE.search(text, 0, found.start())
            and text[found.start() - 1] != "："
        ):
            continue
        told = (
            text[found.end() : start] + first_clause(text[start:])
            if start
            else first_clause(text[found.end() :])
        )
        asks = _asks(told, text[found.end() + len(told) :]) and not _ORDERS.search(told)
        if start is None or asks:
            stay += [field] * bool(asks or _IS_AS_IT_IS.search(first_clause(text[found.end() :])))
            continue
        own = [one.start() for one, other, _ in starts if other == field]
        value, end = value_at(text, start, field, [one for one in heads if one not in own])
        if _IS_RIGHT.match(value) or value == field.now or _IS_AS_IT_IS.search(value):
            stay.append(field)
        elif value := _as_its_value(value, field, marked):
            changes.append(Change(field, value, found.start(), end))
    return changes, stay


def _asks(told: str, behind: str) -> bool:
    """Of what he says behind a field's name; a bare remark may have its question behind it."""
    is_only_a_remark = not _LEADS_TO_IT.search(told) and mood.asks(behind)
    return (
        mood.asks(_ASKS_IN_A_TITLE.sub("", told))
        or behind.startswith("？")
        or told.endswith("是吧")
        or is_only_a_remark
    )


_IS_ONE_MORE = phrase("也[要得]|[写加补]上|还有|都要|沿用|照旧|一样|[应实]到|请假|缺席|没定|待定")
_A_MOMENT = phrase(f"(?:{DAY}|{PART}|{TIME})+前?")
_AROUND_A_PLACE = phrase("^[在到去]|(?<=[室厅庭楼馆心])[去开的]+$")
_ONLY_FACTS = phrase(f"(?:{DAY}|{TIME}|{NUMBER}|{LENGTH}|{BRANCH}|{NAME}|[前的到 ，、]|之前|以前)+")


def _as_its_value(words: str, field: Field, marked: Marked) -> str:
    """Empty where they are not of its kind, or may be meant for a part of it."""
    said = marked(words := _AROUND_A_PLACE.sub("", words) if field.slot == "place" else words)
    if field.holds is Holds.PERSON:
        return people.only_name(said)
    if field.holds is Holds.FACT:
        return words if _A_MOMENT.fullmatch(said.text) else ""
    shortest = min(A_MESSAGE, len(field.now)) if field.holds is Holds.MESSAGE else SHORTEST
    is_too_long = field.holds is Holds.TITLE and len(words) > LONGEST_TITLE
    if words.startswith(("原来", "刚才", "不是")) or (
        _IS_ONE_MORE.search(words) and field.holds is Holds.TITLE
    ):
        return ""
    if len(words) < shortest or is_too_long or _ONLY_FACTS.fullmatch(said.text) or words in field.now:
        return ""
    return without_numbers(words)


# ---------------------------------------------------------------------- by the words that are wrong

_NOT = "不是|唔系|并非|不该[说写]|别说"
_OLD = f"“?(?P<old>[^{PAUSES}“”]{{2,24}}?)”?"
_REMARKS = f"(?:[^{PAUSES}]{{2,14}}[{PAUSES}]+)?(?:[^{PAUSES}]{{1,5}}的)?"
_PAUSE = f"[{SOFT}]*[{PAUSES}]*"
_THEN_THE_NEW = (
    phrase(
        f"(?:{_NOT}){_OLD}(?:{_PAUSE}(?:而?(?:{IS})|[该就][说写])|[{SOFT}]*[， ]+(?=[^{PAUSES}]+[{SOFT}]*$|[^{PAUSES}]+，))"
    ),
    phrase(
        f"(?<![^{PAUSES}]){_OLD}(?:这?[仨俩两三四]个?字儿?)?(?:{WRONG}){_PAUSE}{_REMARKS}(?:{IS}|{BECOMES})"
    ),
    phrase(f"(?<![^{PAUSES}]){_OLD}(?:{WRONG})[{SOFT}]*[， ]+(?=[^{PAUSES}]{{2,4}}$)"),
    phrase(f"(?<![^{PAUSES}把])(?!把){_OLD}(?:{BECOMES}|改(?![了的一下到天期]))"),
)
_IS_AN_ORDER = phrase("[写照改换别]")
_A_HEAD = phrase("^(?:啥子?|什么|光?[说写])?“?")
_LEADS_TO_THE_NEW = phrase(
    f"(?<=[{PAUSES}])(?:我?要(?:[^{PAUSES}]{{0,3}})的是|应该[是说]|[该得]是|{BECOMES}|换(?=“))"
)
_THE_NEW_FIRST = phrase(f"(?<!不)[是系](?P<new>[^{PAUSES}]{{2,20}}?){_PAUSE}(?:{_NOT})")


def _by_its_words(text: str, fields: Sequence[Field], marked: Marked) -> Iterator[Change]:
    """Days, hours and numbers have rules of their own."""
    for old, new, start, end in _old_and_new(text, fields):
        its = [one for one in fields if one.holds is not Holds.PERSON and one.now.count(old) == 1]
        is_of_facts = new[:1].isdigit() or any(_ONLY_FACTS.fullmatch(marked(one).text) for one in (old, new))
        if (
            len(its) == 1
            and len(new) >= SHORTEST
            and not is_of_facts
            and not is_talk(new, its[0])
            and not _IS_AN_ORDER.match(new)
        ):
            yield Change(its[0], without_numbers(_in_its_place(its[0].now, old, new)), start, end, new)


def _old_and_new(text: str, fields: Sequence[Field]) -> Iterator[tuple[str, str, int, int]]:
    if not fields or text.endswith(("？", "吗")):
        return
    a_part = replace(fields[0], holds=Holds.FACT)  # one clause
    for found in _THE_NEW_FIRST.finditer(text):
        old, end = value_at(text, found.end(), a_part)
        yield old, found["new"], found.start(), end
    for way in _THEN_THE_NEW:
        for found in way.finditer(text):
            new, end = value_at(text, found.end(), a_part)
            yield found["old"], new, found.start(), end
    if (led := _LEADS_TO_THE_NEW.search(text)) and (old := _spoken_of(text[: led.start()], fields)):
        new, end = value_at(text, led.end(), a_part)
        yield from [(old, new, 0, end)] * (old not in new)


def _spoken_of(remarks: str, fields: Sequence[Field]) -> str:
    """廉洁司法上个月讲过了: the longest words of a field that a clause begins with."""
    heads = [_A_HEAD.sub("", one) for one in clauses_of(remarks)]
    found = (one[:size] for one in heads for size in range(SHORTEST, len(one) + 1))
    return max((one for one in found if any(one in each.now for each in fields)), key=len, default="")


def _in_its_place(now: str, old: str, new: str) -> str:
    """What the new words repeat of those around the old ones is not said twice."""
    before, _, behind = now.partition(old)
    head = next((at for at in range(len(before)) if new.startswith(before[at:])), len(before))
    tail = next((at for at in range(len(behind), 0, -1) if new.endswith(behind[:at])), 0)
    return before[:head] + new + behind[tail:]
