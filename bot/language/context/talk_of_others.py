"""张书记昨天跟高翔谈话，我做的记录; 昨天陪书记和高翔谈话: the talk is that of who is named first [decision 141]."""

from bot.language.intents import SHOWN_FIRST, Intent, Reading
from bot.language.marking.marks import DAY, NAME, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WHEN = f"(?:{DAY}|{PART})*"
_TALKED_WITH = f"{_WHEN}[跟和与找](?:{NAME}[、和]?)+(?:同志)?谈[^，。]{{0,3}}"
_HE_SAT_IN = phrase(
    f"{_WHEN}(?:(?P<by>{NAME}){_TALKED_WITH}，我(?:也?(?:参加|在场|陪同)了?|[做作]的?记录)|我?陪同?(?P<with>{NAME}){_TALKED_WITH}"
    f"|我?受(?P<for>{NAME})的?委托，?{_TALKED_WITH})。?"
)
_NAMES_WHO_HELD_IT = phrase("[^，。我]+，是?(?P<by>[^，。]{2,4}?)(?P<too>一[起块])?去?谈的。?")
_HELD_IT_TOGETHER = phrase(
    f"{_WHEN}(?:我{_WHEN}[和跟与同](?P<behind>{NAME}(?:、{NAME})*)|(?P<before>{NAME})[和跟与]我)"
    f"(?:{_WHEN}(?:一[起块]儿?|共同){_WHEN}[跟和与找同]|{_WHEN}找|(?:{DAY}|{PART})+[跟和与同])(?:{NAME}[、和]?)+谈"
)
"""我和赵磊昨天找张明谈了话"""


def as_it_was_held(said: Said, talk: Reading) -> Reading:
    """Who held it, or had it held, was not talked to."""
    if (both := _HELD_IT_TOGETHER.match(said.text)) and len(list(said.values(DAY))) < 2:
        beside_him = {one.name for one in said.part(both["behind"] or both["before"]).known()}
        names = [one.name for one in said.part(both[0]).known() if one.name not in beside_him]
        slots = {name: one for name, one in talk.slots.items() if name != "by"}
        return Reading(talk.intent, {**slots, "names": names, SHOWN_FIRST: True}) if names else talk
    last, named = _NAMES_WHO_HELD_IT.fullmatch(said.source), talk.slots.get("names", ())
    if last and named[1:] and last["by"] == named[-1]:
        held_by = {} if last["too"] else {"by": last["by"]}
        return Reading(talk.intent, {**talk.slots, "names": named[:-1], **held_by, SHOWN_FIRST: True})
    found = (
        _HE_SAT_IN.fullmatch(said.text) if talk.intent is Intent.LOG_TALK and "by" not in talk.slots else None
    )
    first = said.part(found["by"] or found["with"] or found["for"]).known() if found else []
    others = [name for name in talk.slots.get("names", ()) if first and name != first[0].name]
    if found is None or not others:
        return talk
    by = {} if found["for"] else {"by": first[0].name}
    return Reading(talk.intent, {**talk.slots, "names": others, **by, SHOWN_FIRST: True})
