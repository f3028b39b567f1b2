"""郑一帆电话请了明天的假，已同意; 明天刘洋开庭，张明看病，帮他们请个假: a leader's words of other people's leave [decision 133]."""

import re
from datetime import date
from typing import NamedTuple

from bot.domain.activity import Reason
from bot.domain.people import Person
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.deciding import WAS_TOLD_THEN
from bot.language.slots.parts_played import parts_played

_HE_GRANTS = phrase(
    f"假.*[，。 ]我?(?:已经?)?(?:同意|批准?|准假?)了?[。！]?$|^我?已?[准批]了{NAME}.*假了?。?$"
)
_LEAVES_IT_OPEN = phrase(
    "[不没未别]同意|[不没未别]批|不准|如果|要是|[吗么？]|开始|起|[一两二三四五六七0-9]天假|假[一两二三四五六七0-9]|销|撤|取消|[替帮给]我|^我(?!已?[准批]了)"
)


class Granted(NamedTuple):
    who: Person
    on: date
    why: Reason | None


def granted_in_person(said: Said) -> Granted | None:
    """Of one colleague and one day to come."""
    rest = said.part(WAS_TOLD_THEN.sub("", said.text))
    people, days = set(said.known()), re.findall(f"{DAY}|{PERIOD}", rest.text)
    if len(people) != 1 or len(days) != 1 or not said.has(_HE_GRANTS) or _LEAVES_IT_OPEN.search(said.words):
        return None
    on = rest.glance(Tense.FUTURE)
    return Granted(people.pop(), on, away.reason(said.words)) if on is not None and on >= said.today else None


_SAYS_MORE = phrase(
    "[让托叫].{2,4}[帮替给]|陪|一起|没[参来到去]|应该是|回来|赶回|能来|实到|到了|来了|[开上搞学][了完过]|不请|不用请|[替顶代](?![他她]们?[俩仨]?请)|如果|要是|[吗么？]|(?<![帮给替])我(?![们组])"
)


def tells_only_who_is_away(said: Said) -> bool:
    """On one day, and nothing of himself or of who has come."""
    return len(re.findall(f"{DAY}|{PERIOD}", said.text)) == 1 and not _SAYS_MORE.search(said.words)


_THOSE_ON_LEAVE = phrase(f"请假的[是有：， ]+(?={NAME})")


def who_is_away(said: Said) -> dict[str, str | None]:
    """Their names, each with his reason; nobody where somebody else is named, too."""
    parts = parts_played(said.aside().part(_THOSE_ON_LEAVE.sub("，请假：", said.text)))
    is_of_all = set(parts.leave) == set(said.known()) and not parts.unknown
    return {one.name: parts.reasons.get(one.account) for one in parts.leave if is_of_all}
