"""…应到17、实到14，没到的是谁; 记个自学吧: a plain question or request, whatever is told beside it."""

from dataclasses import replace

from bot.domain.people import Office
from bot.language.intents import NONE_OF_THESE, WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_WHO = "(?:分别|都|具体)?(?:是谁|有谁|是哪)"
_WHO_LACKS_A_TALK = phrase(f"(?:[还尚][需要得差没未]|[没未]有?)[^，。]{{0,6}}谈[心话][^，。]{{0,10}}{_WHO}")
_ALL_KINDS = phrase("三会一课”?[和及与、]")
_LEAVE_AFTERWARDS = phrase("(?:能|可以)[^，。]{0,2}补(?:请|个|一个)+假(?![期日])")
_IN_SO_MANY_WORDS = {
    Intent.LOG_STUDY: phrase(
        "(?<![不别没用])(?:登记|记)(?:个|上|一?下)自学(?![^，。 ]*[吗不么没])|^我[^，。]*自学了.*(?:可以|能)帮我登?记[上一下]*吗"
    ),
    Intent.LEAVE: phrase("(?<![不别没用能])[给帮]我补?(?:请个假|个请假|个假)(?![^，。 ]*[吗么])"),
}


def all_the_same(said: Said, understanding: Understanding) -> Understanding | None:
    """None where it is as it was read."""
    (first,) = understanding.readings
    meant = (
        _who(said, first) or _of_all_kinds(said, first) or _held_late(said, first) or _how_far(said, first)
    ) or _must_he(said, first)
    return Understanding((meant,)) if meant else _no_guess(said, understanding) or _afterwards(said, first)


def _who(said: Said, first: Reading) -> Reading | None:
    """The figures are those that he was shown, and no report."""
    if first.intent is Intent.LOG_MEETING and "date" in first.slots and said.says(Cue.WHO_WAS_AWAY):
        day = {"from": first.slots["date"], "to": first.slots["date"]}
        return reading(
            Intent.QUERY_MISSING, event=first.slots.get("event"), group=first.slots.get("group"), period=day
        )
    of_talks = first.intent is Intent.QUERY_RULE and _WHO_LACKS_A_TALK.search(said.words)
    return reading(Intent.QUERY_MISSING, duty="talk", branch=said.branch_name()) if of_talks else None


def _must_he(said: Said, first: Reading) -> Reading | None:
    """22号的支委会我应该不用参加吧: of one meeting that is planned, and of no rule."""
    is_of_one = first.intent is Intent.QUERY_RULE and said.event() and said.names_a_day()
    day = said.glance(Tense.FUTURE) if is_of_one and said.says(Cue.MUST_I) else None
    is_he = "我" in said.words or ("组长" in said.words and Office.GROUP_LEADER in said.speaker.offices)
    if day is None or day < said.today or not is_he:
        return None
    return reading(Intent.QUERY_CALENDAR, event=said.event_code(), period={"from": str(day), "to": str(day)})


def _of_all_kinds(said: Said, first: Reading) -> Reading | None:
    """三会一课和主题党日 is not the last of them alone."""
    if (
        first.intent is not Intent.QUERY_MISSING
        or "event" not in first.slots
        or not _ALL_KINDS.search(said.words)
    ):
        return None
    return Reading(first.intent, {name: value for name, value in first.slots.items() if name != "event"})


_NOT_HELD = "[没未](?:有)?(?:开|上|搞|召开)"
_HELD_LATE = phrase(
    f"(?:补开|现在补(?![登记录学签])|{_NOT_HELD}.*(?:找补|[能再]补(?![登记录学签假])))[^，。]*(?:算|挽回|来得及|有用|管用|行|吗|不$)"
    f"|(?:补开|{_NOT_HELD}.*补(?:一[次回场堂]|上)).*(?:(?:找|补|追|加|拿)得?回|行不行|算不算|还扣)"
    "|[会课]还?能不?能?补吗?[，。？ ]*分还?能"
)
_HE_MISSED_IT = phrase("[补自]学|我(?:没|请假)|登记|忘")


def _held_late(said: Said, first: Reading) -> Reading | None:
    """11月的小组会现在补开算不算: neither making up for study, nor logging late."""
    has_a_say = said.speaker.offices or said.speaker.roles
    if (
        not has_a_say
        or first.intent in WRITES
        or not said.puts_a_question
        or _HE_MISSED_IT.search(said.words)
    ):
        return None
    return reading(Intent.QUERY_RULE, what="holding_late") if _HELD_LATE.search(said.words) else None


_OF_RECTIFYING = phrase("整改[^。]{0,5}情况")


def _how_far(said: Said, first: Reading) -> Reading | None:
    """督查的整改情况怎么样了 is of the problems, and not of who has been visited."""
    if first.slots.get("duty") != "inspection" or not _OF_RECTIFYING.search(said.words):
        return None
    return reading(Intent.QUERY_ITEMS, branch=said.branch_name(default=False) or ALL)


def _no_guess(said: Said, understanding: Understanding) -> Understanding | None:
    """Who has said what is to be done is not asked whether he means it."""
    asked, (first,) = understanding.asked, understanding.readings
    if asked is None or NONE_OF_THESE not in asked.choices:
        return None
    if first.intent is Intent.QUERY_CALENDAR and "event" in first.slots and said.says(Cue.MUST_I):
        return Understanding((first,))
    words = _IN_SO_MANY_WORDS.get(first.intent)
    is_whole = "date" in first.slots and {"minutes", "reason"} & set(first.slots) and not said.known()
    return replace(understanding, asked=None) if words and is_whole and words.search(said.words) else None


def _afterwards(said: Said, first: Reading) -> Understanding | None:
    """学习没去成，还能补个假不: of the leave, and not of making up."""
    if first.slots.get("what") != "must_make_up" or not _LEAVE_AFTERWARDS.search(said.words):
        return None
    return Understanding((reading(Intent.QUERY_RULE, what="asking_leave"),))
