"""Yes and no to requests for leave, as people say it: 明天的可以批，30号的不同意."""

import re
from collections.abc import Collection
from datetime import date
from itertools import chain

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.items import as_items
from bot.language.marking.marks import DAY, ITEM, NAME, NUMBER
from bot.language.marking.mood import Mood, mood
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_MAY_DECIDE = phrase("批|准|同意|可以|不得?行|不得|不能请|驳回|没问题")
_NO = phrase(
    "(?<!不能)(?<!不得)不(?:[太大](?=同意))?(?:同意|批|准(?!时|备|确)|予|能[请批]|可以请|行|得$)|别批|驳回|不能(?:请|准)"
)
_YES = phrase(
    "(?<!没)(?<!未)(?<!待)同意|(?<![没未待谁大上这那一用])批(?![评发次复改注量]|没|过没)|准(?:了|假|他|她)|^(?:就|都|的|那|也)*可以(?:的|吧)?$|可以请|(?:的|那个)可以[的吧]?$"
)
_HE_MAY = phrase(f"{NAME}的?(?:可以|行|得)[的吧啦]?")
_AND_HIS = phrase(f"还有{NAME}(?:[、和]{NAME})*的?")
_CLAUSE = phrase(r"[^，。；！\n ]+")
WAS_TOLD_THEN = phrase(f"{DAY}[^，。假]{{0,4}}(?:[跟和给找问]我|[讲说提]过|打过?招呼)")
"""That day is not the one of the leave."""


def may_decide(text: str) -> bool:
    """A first look, before its words are marked."""
    return _MAY_DECIDE.search(text) is not None


_REASON_FOR_HIM = phrase("(?<![他她的假])(?:理由|原因)(?:是|为|：)[，： ]?(?P<words>[^。]{3,60})。?$")


def reason_for_him(text: str) -> str:
    """Of a no: only what he calls its reason is meant for who has asked."""
    found = _REASON_FOR_HIM.search(text)
    return without_numbers(found["words"]) if found else ""


def gives_a_reason(text: str) -> bool:
    """不批，开庭可以调: something is said beside the no."""
    clauses = re.split("[，,。；; ]", text)
    return any(len(one) > 3 and not may_decide(one) and "假" not in one for one in clauses)


_GRANTED = phrase(
    "[，。 ]*(?:我(?:这[儿边里]?|已经)?)?(?:也|都)?(?:准了|同意了?|批了|准假了?)(?:就行|就可以)?[了啊哈吧。！]*$"
)


def without_verdict(text: str) -> str:
    """董思源下午来不了，准了: what was granted; empty where nothing is granted at the end."""
    rest = _GRANTED.sub("", text)
    return rest if rest != text else ""


_VERB_FIRST = phrase(f"(?:不同意|不批准?|不准|同意|批准|驳回)(?:{NAME}[、和跟]?)+的?(?:请?假)?")


def _apart(clause: str) -> list[str]:
    """同意张明不同意李婧 are two."""
    each = _VERB_FIRST.findall(clause)
    return each if "".join(each) == clause else [clause]


def verdicts(said: Said, asked_for_leave: Collection[str]) -> list[Reading]:
    """One reading for each yes or no, with whom and what it is of: those named who did ask for leave.

    A name that was said before holds for what follows.
    """
    first = said.part(next(iter(_CLAUSE.findall(said.text)), ""))
    unclear = [one for one in first.values(NAME) if one.person is None and one.people]
    if not said.known() and any(
        all(each.name not in asked_for_leave for each in one.people) for one in unclear
    ):
        return []  # 同意小张, where none of that name has asked
    found: list[Reading] = []
    names: list[str] = []
    day: date | None = None
    event: Event | None = None
    for clause in chain.from_iterable(map(_apart, _CLAUSE.findall(said.text))):
        part = said.part(clause)
        here = [one.person.name for one in part.values(NAME) if one.person is not None]
        names = [name for name in here if name in asked_for_leave] or names
        day = part.day(Tense.FUTURE) if re.search(DAY, clause) and not part.has(WAS_TOLD_THEN) else day
        event = Event(code) if (code := part.event_code()) else event
        if found and here and _AND_HIS.fullmatch(clause):
            found += [Reading(found[-1].intent, {"name": name, "what": "leave"}) for name in names]
        says_no = _NO.search(part.words) is not None
        says_yes = _YES.search(part.words) or _HE_MAY.fullmatch(clause)
        if mood(clause)[0] is not Mood.STATEMENT or not (says_no or says_yes):
            continue
        if re.search(f"{NUMBER}(?:号|条)|全部|都", part.words):
            return []  # several at once, or problems of an inspection
        intent = Intent.REFUSE if says_no else Intent.APPROVE
        of_what = reading(intent, date=day, event=event.value if event else None, what="leave")
        found += [Reading(intent, {"name": name, **of_what.slots}) for name in names] or [of_what]
        day, event = None, None
    return found


_OF_A_REQUEST = phrase(
    f"^(?:{NAME}(?:[、和跟]{NAME})*(?:{NUMBER}[个位]?人?)?(?:的|请假|补学|那个|也)|{ITEM}).*(?:[批准]|同意|通过|认可|驳回)"
)


def each_verdict(said: Said) -> list[tuple[Said, Intent]]:
    """Nothing where fewer than two clauses name a request and decide on it."""
    said = as_items(said) if "延期" in said.words else said
    clauses = [
        one
        for one in _CLAUSE.findall(said.text.replace("：", "，"))
        if _OF_A_REQUEST.match(one) and "没" not in one
    ]
    found = [
        (said.part(one), Intent.REFUSE if re.search("不|驳回", one) else Intent.APPROVE) for one in clauses
    ]
    return found if len(found) > 1 else []
