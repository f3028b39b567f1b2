"""An answer to a question with choices: which of them are meant, and what else is said in the same breath."""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.language.cards.card_changes import complete
from bot.language.cards.choosing import AFTER_ALL, EXCEPTED, chosen
from bot.language.cards.filling import filled
from bot.language.cards.new_values import what_is_new
from bot.language.intents import NONE_OF_THESE, Intent, Reading, Settled, Waiting
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days, as_items, numbered
from bot.language.marking.marks import BRANCH, DAY, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

_ALL = phrase(
    "(?:^|[，。 ]|其实)(?:[两三四][个条场次位样项人]|[他她]?[俩仨])人?(?:[都全]|一[并起块])(?!不[是对]|没)|^都(?:通?过|批|准|签|要)了?吧?。?$"
)
_ONE_DAY_FIRST = phrase(f"^{DAY}[，。 ](?!.*{DAY})")
"""25号，两个人一起出差"""
_THE_FIRST_TWO = phrase("^前[面头边]?[两俩](?![^，。]*[不没])")
_SIDE_BY_SIDE = phrase(r"\d[号条日]?[、和跟]第?\d")
_TURNED_DOWN = phrase("[^，。 ]*(?:不是|还[没不]| 不)[^，。 是]*")
_NOT_THAT = {
    Intent.CHECK_IN: phrase("(?<=[，。 ])[^，。 ]*(?:没赶上|没去|没参加)"),
    Intent.CANCEL_MEETING: phrase("(?<=[，。 ])[^，。 ]*照[开旧常]"),
}
"""Said behind the answer, of the other one. Of a make-up, 没去 tells the very one that is meant."""
_NAMES = phrase(f"^{NAME}(?:[、和跟]{NAME})+")
_NOTHING_BUT_NAMES = phrase(f"{NAME}(?:[、和跟， ]?{NAME})+[的吧啊。]*")
_MY_GROUP = phrase("[我俺咱](?:们|自己|所?在|的|[这那]个?)*党?小?组")


def meant(text: str, said: Said, waiting: Waiting, marked: Callable[[str], Said]) -> list[int]:
    """The places of the choices: 两个都谈了, 后天那场, 二支部的, or as `chosen` has it."""
    labels = [marked(one.label) for one in waiting.choices if one.label != NONE_OF_THESE.label]
    alike = len(labels) > 1 and not any(one.readings or one.sentence for one in waiting.choices)
    if waiting.readings[0].intent is Intent.LEAVE and _names_more_days(said, labels):
        return []
    if len(labels) > 1 and (others := _all_but(said, waiting, labels, marked)):
        return others
    if (after_all := AFTER_ALL.fullmatch(clean(text))) is not None:
        return meant(after_all[1], marked(after_all[1]), waiting, marked)
    named = [at for at, one in enumerate(labels) if one.words in said.words]
    if len(named) > 1 and _NOTHING_BUT_NAMES.fullmatch(said.text):
        return named
    if alike or (labels and waiting.name_into):
        if _THE_FIRST_TWO.search(said.words):
            return [0, 1]
        if len(named) > 1 and said.has(_NAMES):
            return named
        if _ALL.search(said.words) and not said.has(_ONE_DAY_FIRST):
            return list(range(len(labels)))
    not_that = _NOT_THAT.get(waiting.readings[0].intent)
    beside = said.part("".join(not_that.findall(said.text)) if not_that else "")
    rest = said.part(_TURNED_DOWN.sub("", said.text.replace(beside.text, "")))
    fitting = _by_value(what_is_new(rest, {}), labels) if alike else []
    if len(fitting) == 1 or (fitting and _SIDE_BY_SIDE.search(said.words)):
        return fitting
    others = [at for at, one in enumerate(labels) if _is_ruled_out(beside, one)] if alike else []
    if len(labels) == 2 and len(others) == 1:
        return [1 - others[0]]
    place = chosen(text, waiting)
    return [] if place is None else [place]


def _names_more_days(said: Said, labels: Sequence[Said]) -> bool:
    """下周一到周五 does not choose 12月18日周五学习 for its 周五."""
    offered = {one for label in labels for one in _values(label)}
    days = [_values(said.part(one)) for one in re.findall(DAY, said.text)]
    return len(days) > 1 and any(map(offered.isdisjoint, days)) and said.has(_DAYS_TOGETHER)


_DAYS_TOGETHER = phrase(f"{DAY}(?:一直)?[到至和跟、~-]?{DAY}|{DAY}(?:走|去){DAY}回")


def _all_but(
    said: Said, waiting: Waiting, labels: Sequence[Said], marked: Callable[[str], Said]
) -> list[int]:
    """除了高翔都批: of people and problems; all days but one are no choice."""
    found = EXCEPTED.search(said.words)
    if found is None or waiting.readings[0].intent in _OF_ONE_DAY:
        return []
    excepted = meant(found[1] or found[2], marked(found[1] or found[2]), waiting, marked)
    each = [at for at, label in enumerate(labels) if label.words != "全部"]
    return [at for at in each if at not in excepted] if excepted else []


_OF_ONE_DAY = frozenset({Intent.LEAVE, Intent.MAKE_UP, Intent.CHECK_IN, Intent.CANCEL_MEETING})


def _is_ruled_out(beside: Said, label: Said) -> bool:
    """上课那个，大会我没赶上: the one that is named is not the one that is meant."""
    same_kind = label.event_code() is not None and label.event_code() == beside.event_code()
    return same_kind or bool(_values(beside) & _values(label)) or label.words[-2:] in beside.words


def _by_value(said: Said, labels: Sequence[Said]) -> list[int]:
    named = _values(said)
    if _MY_GROUP.search(said.words):
        named.add(("group", said.speaker.group))
    if _SIDE_BY_SIDE.search(said.words):
        named |= {("item", number) for number in said.values(NUMBER)}
    return [at for at, label in enumerate(labels) if named & _values(label)]


def _values(said: Said) -> set[tuple[str, object]]:
    """Days, problems, branches and groups, however they are called."""
    return {
        *(
            ("day", day.on(said.today, tense, said.calendar))
            for day in as_days(said).values(DAY)
            for tense in Tense
        ),
        *(("item", number) for number in numbered(as_items(said))),
        *(("branch", name) for name in said.with_departments().values(BRANCH)),
        *(("group", group) for group in [said.group()] if group),
    }


_IN_PASSING = ("lecturer", "chair", "leave", "group", "minutes", "days", "period")


def with_the_rest(said: Said, waiting: Waiting, settled: Settled) -> Settled:
    """党课，谭斌讲的: what the choice itself has settled stays."""
    if not (re.search("[，。 ].", said.text) or said.group()) or len(settled.readings) != 1:
        return settled
    before, (now,) = waiting.readings[0].slots, settled.readings
    told = filled(said.aside(), now).slots
    more = {
        slot: told[slot] for slot in _IN_PASSING if slot in told and now.slots.get(slot) == before.get(slot)
    }
    readings = (Reading(now.intent, {**now.slots, **more}),)
    return (
        complete(settled.how, readings, said.branch)
        if "group" in more
        else replace(settled, readings=readings)
    )


def together(readings: Sequence[Reading]) -> tuple[Reading, ...]:
    """One for each choice; those who were talked to on one day stand in one."""
    first = readings[0]
    if first.intent is not Intent.LOG_TALK or len({one.slots.get("date") for one in readings}) > 1:
        return tuple(readings)
    names = dict.fromkeys(name for one in readings for name in one.slots.get("names", ()))
    return (Reading(first.intent, {**first.slots, "names": list(names)}),)


_A_NUMBER_AND_MORE = phrase("[1-6][，。 ]+(?![0-9])(.{2,})")


def beside_its_number(said: Said) -> Said | None:
    """1，开庭: what is said behind the number of a choice, where it names nobody."""
    found = _A_NUMBER_AND_MORE.fullmatch(said.words) if not said.known() else None
    return said.part(said.text[1:].lstrip("，。 ")) if found else None
