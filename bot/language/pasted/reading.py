"""A paper is read by its frames; its place and its topics are added as they are written."""

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace

from bot.language.intents import SAID, SHOWN_FIRST, Intent, Reading, Slots, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.pasted.paper import ROLL, Lies, Paper, paper
from bot.language.phrase import phrase
from bot.language.slots.resolving import LONGEST, kept, without_outcome
from bot.language.slots.topics import PARTY_WORK, take_topic
from bot.language.weighed import which

SIGNED_UP = "signed up"
"""The kind of a list of who will come."""
LONGEST_PLACE, LOOKED_AT, MOST_SENTENCES = 30, 700, 6
Marked = Callable[[str], Said]
Read = Callable[[str], Understanding]
MAY_BE_PASTED = phrase("\n|通知[】： ]|纪要|记录】|动态】|简报】")
_COUNTED = (("应到", "due"), ("实到", "present"))
"""What the whole has, its frame must not lose."""
_WHO_CAME = frozenset({"present", "leave", "absent"})
_OF_THE_MEETING = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.CHECK_IN, Intent.OTHER})
OF_A_CASE = phrase(
    r"[机绝秘涉保]密|内部|外传|某|[原被]告|当事人|合议|量刑|[拟改]判|[民刑行执][初终再申]\d|(?<![方预提议档草答教办立结备以])案(?![例件款卷])"
)
_MAY_BE_A_MEETING = phrase("[会课学]|党日|评议")


@dataclass(frozen=True, slots=True)
class Pasted:
    """`words` say the same as its `text`, in short."""

    text: str
    words: str
    understanding: Understanding
    more_topics: tuple[str, ...] = ()

    def for_a_card(self) -> Understanding:
        """Minutes also tell what was decided, and which stages a meeting had. What is of others is shown first."""
        minutes = reading(Intent.LOG_MEETING, **{SAID: self.text}, more_topics=list(self.more_topics) or None)
        more: dict[Intent, Slots] = {minutes.intent: minutes.slots, Intent.LEAVE: {SHOWN_FIRST: True}}
        each = (
            Reading(one.intent, {**one.slots, **more.get(one.intent, {})})
            for one in self.understanding.readings
        )
        return replace(self.understanding, readings=tuple(each))


def as_pasted(text: str, names: Collection[str], marked: Marked, read: Read, plainly: Read) -> Pasted | None:
    """None where it is no paper, or a frame is not read as what it was made for. `plainly` knows of no papers."""
    found = paper(text[: 2 * LOOKED_AT], names, lambda day: _when_is(marked(day)) if day else None)
    if found is None:
        return None
    usual = plainly(text)
    if _may_be_secret(found, usual) or _has_another_matter(found, usual, plainly):
        return None
    if not found.frames:
        return Pasted(text, "报名接龙", Understanding((Reading(Intent.OTHER, {"kind": SIGNED_UP}),)))
    each = [read(frame) for frame in found.frames]
    if any([one.intent for one in each_one.readings] != [found.intent] for each_one in each):
        return None
    if found.intent in (Intent.LOG_MEETING, Intent.PLAN_MEETING):
        meeting = _with_its_words(each[0].readings[0], found)
        if _tells_too_little(found, meeting) or _has_lost_who_came(text, found, meeting, usual):
            return None
        asked = each[0].asked
        is_a_guess = asked is not None and any(one.readings for one in asked.choices)
        return Pasted(
            text,
            found.frames[0],
            Understanding((meeting,), None if is_a_guess else asked),
            kept(found.topics)[1:],
        )
    if any(one.asked for one in each):
        return None
    return Pasted(text, "。".join(found.frames), Understanding(tuple(one.readings[0] for one in each)))


def _may_be_secret(found: Paper, usual: Understanding) -> bool:
    """Topics are kept as they are written: never one that tells of a case."""
    return usual.is_secret or any(OF_A_CASE.search(one) for one in found.topics)


def _has_another_matter(found: Paper, usual: Understanding, plainly: Read) -> bool:
    """3. 我昨晚还自学了党章: it is read in the whole, and in a sentence by itself."""
    others = {one.intent for one in usual.readings} - _OF_THE_MEETING
    others -= {Intent.NOTIFY} if found.intent is Intent.PLAN_MEETING else set()  # 请各位准时参加
    sentences = found.sentences[:MOST_SENTENCES] if others else ()
    return any(one.intent in others for words in sentences for one in plainly(words).readings)


def _tells_too_little(found: Paper, meeting: Reading) -> bool:
    """支委会记录 over 给我看下; 各位党员 over 明天学习请带笔记本."""
    return ROLL not in found.frames[0] and meeting.slots.keys() <= {"event", "date", "group", "branch"}


def _has_lost_who_came(text: str, found: Paper, meeting: Reading, usual: Understanding) -> bool:
    if any(words in text and slot not in meeting.slots for words, slot in _COUNTED):
        return True
    tells_nothing = _WHO_CAME.isdisjoint(meeting.slots) and ROLL not in found.frames[0]
    return (
        tells_nothing
        and [one.intent for one in usual.readings] == [meeting.intent]
        and not _WHO_CAME.isdisjoint(usual.readings[0].slots)
    )


def _when_is(day: Said) -> Lies | None:
    """22号 is the nearest."""
    days = [one for tense in (Tense.FUTURE, Tense.PAST) if (one := day.glance(tense))]
    ahead = min(((one - day.today).days for one in days), key=abs, default=None)
    return None if ahead is None else Lies.AHEAD if ahead > 0 else Lies.BEHIND if ahead < 0 else Lies.TODAY


def _with_its_words(meeting: Reading, found: Paper) -> Reading:
    """A notice has its whole agenda for a topic; minutes have the first point, the others are added for the card."""
    topics, is_held = kept(found.topics), meeting.intent is Intent.LOG_MEETING
    whole = "；".join(topics)
    topic = whole if len(whole) <= LONGEST and not is_held else "".join(topics[:1])
    party_work = is_held and PARTY_WORK.search(whole) is not None
    place = found.place if 1 < len(found.place) <= LONGEST_PLACE else None
    words = reading(
        meeting.intent,
        topic=topic or None,
        place=place,
        party_work=party_work or None,
        observers=found.observers or None,
    )
    return Reading(meeting.intent, {**meeting.slots, **words.slots})


def without_what_it_decided(
    text: str, names: Collection[str], marked: Marked, read: Read
) -> Understanding | None:
    """A meeting that is reported with what it decided: days, names and meetings in there are no matters of their own."""
    rest = without_outcome(text, names) if _MAY_BE_A_MEETING.search(text, 0, which.LONGEST) else text
    if rest == text:
        return None
    found = read(rest)
    if not found.readings or any(one.intent is not Intent.LOG_MEETING for one in found.readings):
        return None
    first, *others = found.readings
    topic = None if "topic" in first.slots else take_topic(marked(text))[0]
    if topic is None or others:
        return found
    about = reading(Intent.LOG_MEETING, topic=topic.text, party_work=topic.party_work or None).slots
    return replace(found, readings=(Reading(first.intent, {**first.slots, **about}),))
