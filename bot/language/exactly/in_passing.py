"""先别给我请假; 先补个会; 那个小组会只好往后挪一天: what is wanted stands in a few words, among others or alone."""

from dataclasses import replace
from datetime import timedelta

from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.marking.score_cues import ScoreCue
from bot.language.phrase import phrase
from bot.language.slots.fills import fill

AHEAD = timedelta(days=45)
"""A day further on than that is the one that has been."""
_LEADS_IN = "(?:对了|还有|另外|先|再|我|[想要]|帮我|[，。 ])*"
_A_MEETING_TO_LOG = phrase(f"{_LEADS_IN}(?:补|登|记|补登|登记)(?:记)?(?:一?个|一次|一?下)会议?[吧哈啊。]*")
_ONLY_DUES = phrase(f"{_LEADS_IN}党费(?:的事儿?)?[呢啊。？]*")
_PUT_OFF = phrase(f"{EVENT}[^，。]{{0,4}}(?:往[后前][挪推提移]|推迟|推后|提前){LENGTH}")


_WRONG_SO_AWAY = phrase("错了[，。！ ]+(?:给我|快)?(?:删|撤)[掉了销]+[吧。！]*$")
_ITS_AGENDA = phrase(
    f"(?:不是[^，。]{{2,8}}[，。])?(?P<which>{DAY}的?{EVENT})[，的 ]?(?:再?加上?(?:{NUMBER}|一)?个?议题[，：是 ]+|议题(?:是|：))(?P<topic>.{{2,60}})"
)
_NOT_VISITED = phrase("哪[几些]?[个家]?[^，。]{0,3}没去?查[过的]?[啊呀？。]*$")
_WHETHER_WITHDRAWN = phrase("假[^，。]{0,4}撤[销回掉]?了?(?:还是没|没有?[啊呀？]*$|吗)|假撤没撤")
_WHAT_IS_DOWN = phrase("给我[记登]了些?(?:啥|什么)")
_HERE_OR_NOT = phrase("算我请假还是算?我?(?:来|到)|算我(?:来|到)了?还是算?我?请假")


def _of_his_own(said: Said, first: Reading) -> Reading | None:
    """Questions about his records that sound like a deed, or like the branch's."""
    if _WHETHER_WITHDRAWN.search(said.words) and not said.known():
        return reading(Intent.QUERY_OWN, what="leave")
    if _WHAT_IS_DOWN.search(said.words) and "period" in first.slots:
        return reading(Intent.QUERY_OWN, what="all", period=first.slots["period"])
    day = str(said.glance(Tense.PAST) or said.today) if _HERE_OR_NOT.search(said.words) else ""
    return reading(Intent.QUERY_OWN, what="attendance", period={"from": day, "to": day}) if day else None


def _of_the_organ(said: Said, first: Reading) -> Reading | None:
    if first.intent is Intent.QUERY_RANKING and said.says(ScoreCue.WHICH_PLACE):
        named = said.branch_name(default=False)
        return Reading(first.intent, {**first.slots, "branch": named}) if named else None
    asks = said.speaker.roles and first.intent is Intent.QUERY_MISSING and _NOT_VISITED.search(said.words)
    return Reading(first.intent, {**first.slots, "duty": "inspection"}) if asks else None


def _in_few_words(said: Said) -> Reading | None:
    """Of what was not understood."""
    if said.says(Cue.NOT_YET_LEAVE) and said.says(Cue.FOR_NOW) and not said.known():
        return reading(Intent.OTHER, kind="no leave yet")
    if said.speaker.offices and _A_MEETING_TO_LOG.fullmatch(said.words):
        return reading(Intent.OTHER, kind="a meeting to log")
    is_of_dues = said.speaker.offices and _ONLY_DUES.fullmatch(said.words)
    return reading(Intent.QUERY_MISSING, duty="dues", branch=said.speaker.branch) if is_of_dues else None


def _its_agenda(said: Said) -> Reading | None:
    """Of the meeting of that day, to come or held."""
    agenda = _ITS_AGENDA.fullmatch(said.text) if said.speaker.offices and not said.asks else None
    if agenda is None:
        return None
    which = said.part(agenda["which"])
    on = which.glance(Tense.FUTURE)
    is_ahead = on is not None and on - said.today <= AHEAD
    intent, on = (Intent.MOVE_MEETING, on) if is_ahead else (Intent.AMEND, which.glance(Tense.PAST))
    return reading(intent, event=which.event_code(), date=on, topic=said.plain(agenda["topic"]).rstrip("。"))


def _put_off(said: Said, first: Reading) -> Understanding | None:
    """That clause alone is answered."""
    may_be = said.speaker.offices and first.intent is Intent.QUERY_CALENDAR and not said.asks
    moved = _PUT_OFF.search(said.text) if may_be else None
    if moved is None:
        return None
    clause = said.aside().part(moved[0])
    meant = Understanding(tuple(fill(clause, Intent.MOVE_MEETING)), next(iter(clause.questions), None))
    return replace(meant, parts=(PartSaid(clause.words, meant),))


def in_passing(said: Said, understanding: Understanding) -> Understanding | None:
    """None where it is as it was read."""
    (first,) = understanding.readings
    is_unclear = understanding.asked is not None or first.intent in (Intent.OTHER, Intent.QUERY_RULE)
    as_a_question = first.intent not in WRITES | {Intent.OTHER}
    if as_a_question and _WRONG_SO_AWAY.search(said.words):
        return Understanding((reading(Intent.OTHER, kind="mistake"),))
    meant = (
        (_in_few_words(said) if is_unclear else None)
        or _of_the_organ(said, first)
        or _of_his_own(said, first)
        or (_its_agenda(said) if is_unclear or as_a_question else None)
    )
    return Understanding((meant,)) if meant else _put_off(said, first)
