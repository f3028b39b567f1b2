"""先别给我请假; 先补个会; 那个小组会只好往后挪一天: what is wanted stands in a few words, among others or alone."""

from dataclasses import replace

from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.marks import EVENT, LENGTH
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.fills import fill

_LEADS_IN = "(?:对了|还有|另外|先|再|我|[想要]|帮我|[，。 ])*"
_A_MEETING_TO_LOG = phrase(f"{_LEADS_IN}(?:补|登|记|补登|登记)(?:记)?(?:一?个|一次|一?下)会议?[吧哈啊。]*")
_ONLY_DUES = phrase(f"{_LEADS_IN}党费(?:的事儿?)?[呢啊。？]*")
_PUT_OFF = phrase(f"{EVENT}[^，。]{{0,4}}(?:往[后前][挪推提移]|推迟|推后|提前){LENGTH}")


def in_passing(said: Said, understanding: Understanding) -> Understanding | None:
    """None where it is as it was read."""
    (first,) = understanding.readings
    is_unclear = understanding.asked is not None or first.intent in (Intent.OTHER, Intent.QUERY_RULE)
    if is_unclear and said.says(Cue.NOT_YET_LEAVE) and said.says(Cue.FOR_NOW) and not said.known():
        return Understanding((reading(Intent.OTHER, kind="no leave yet"),))
    if (
        first.intent is Intent.QUERY_RANKING
        and said.says(Cue.WHICH_PLACE)
        and (named := said.branch_name(default=False))
    ):
        return Understanding((Reading(first.intent, {**first.slots, "branch": named}),))
    if not said.speaker.offices:
        return None
    if is_unclear and _A_MEETING_TO_LOG.fullmatch(said.words):
        return Understanding((reading(Intent.OTHER, kind="a meeting to log"),))
    if is_unclear and _ONLY_DUES.fullmatch(said.words):
        return Understanding((reading(Intent.QUERY_MISSING, duty="dues", branch=said.speaker.branch),))
    moved = _PUT_OFF.search(said.text) if first.intent is Intent.QUERY_CALENDAR and not said.asks else None
    if moved is None:
        return None
    clause = said.aside().part(moved[0])
    meant = Understanding(tuple(fill(clause, Intent.MOVE_MEETING)), next(iter(clause.questions), None))
    return replace(meant, parts=(PartSaid(clause.words, meant),))
