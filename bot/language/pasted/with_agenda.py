"""A meeting is read without its agenda, which is then put on its card word for word [decision 238]."""

from collections.abc import Collection, Mapping, Sequence

from bot.language.intents import Intent, Reading, Slots
from bot.language.pasted.agenda import Agenda, agenda_of, only_leads_in
from bot.language.pasted.agenda_words import ITS_VERB, POINT, RESOLUTION, SAYS_IT_IS_MORE, TOPIC
from bot.language.pasted.reading import OF_A_CASE, Marked
from bot.language.phrase import phrase
from bot.language.slots.resolving import LONGEST, kept
from bot.language.text.normalise import clean
from bot.language.text.secrecy import without_numbers

MAY_HAVE_AN_AGENDA = phrase("(?:[委大组活议]会|党[课日]|学习|评议).{6}")
_MAY_ADD_TO_IT = phrase(
    "议|题|内容|定|研究|讨论|商量|传达|通报|学[习了]|[加补添]|件事|个事|会上|同意|[说做看听搞]了|开展"
)
_MEETINGS = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING})
_OF_CRITICISM = ("org_life_meeting", "member_appraisal")
"""No point of these is kept [privacy 3]."""
_NOT_TO_BE_LOST = frozenset({"leave", "absent", "late", "yes", "notify", "note"})
_ITS_OWN = ("event", "date", "due", "present", "to", "minutes")
_IS_MORE_THAN_THAT = phrase(
    "[？吗]|不对|[说打]错|算了|不是|[跟给向][^，。 ]{1,4}(?:，|$)|通知|告诉|转告|提醒[我大]|问题：|发现|没有?(?:研究|讨论)"
)
_PUTS_RIGHT = phrase(
    "[改换][成为]|不是|不对|错了|去掉|删|不要|不用|应[该为]|[？吗]|什么|啥|哪|没有?(?:研究|讨论)|^(?:确认|取消)"
)
_HAS_STAGES, _STAGES = "生活会", phrase("会前|谈了?心|征求|清单")
_PUTS_RIGHT_OR_ASKS = phrase(
    "[主议]题[^，。]{0,2}[改换]|[说打报记]错|提醒我|[，。 ]不[对行][，。 ]|^(?!.*[主议]题).*[？吗]$"
)
_AND_TELL_THEM = phrase(
    "[，。 ](?:请|麻烦|帮我)*通知(?:一?下)?(?:大家|各位|全体|下去|几[个位])?(?:支委|党员|同志)?们?(?:一[下声])?$"
)
_AS_DECIDED = "决议："
_NO_WORDS = phrase("\\W")


def told_with_it(text: str, marked: Marked) -> Agenda | None:
    """Of a message that tells of one meeting, and with it of its agenda."""
    agenda = agenda_of(clean(text), marked) if MAY_HAVE_AN_AGENDA.search(text) else None
    if (
        agenda is None
        or _IS_MORE_THAN_THAT.search(_AND_TELL_THEM.sub("", agenda.frame))
        or _PUTS_RIGHT_OR_ASKS.search(text)
    ):
        return None
    tells_its_stages = _HAS_STAGES in agenda.frame and not agenda.is_certain and _STAGES.search(text)
    return None if tells_its_stages else _if_it_may_be_kept(agenda)


def added(text: str, marked: Marked) -> Agenda | None:
    """Of a message that tells nothing but more of the agenda of a meeting in hand."""
    words = clean(text)
    may_be = _MAY_ADD_TO_IT.search(words) and not _PUTS_RIGHT.search(words)
    agenda = agenda_of(words, marked, is_in_hand=True) if may_be else None
    if agenda is None or not agenda.is_announced or not only_leads_in(marked(agenda.frame)):
        return None
    agenda.is_added |= SAYS_IT_IS_MORE.search(agenda.frame) is not None
    return _if_it_may_be_kept(agenda)


def _if_it_may_be_kept(agenda: Agenda) -> Agenda | None:
    """Its words go on record as they are: never those that tell of a case."""
    return None if any(map(OF_A_CASE.search, agenda.all_of_it)) else agenda


def is_one_meeting(readings: Sequence[Reading]) -> bool:
    return len(readings) == 1 and readings[0].intent in _MEETINGS


def is_its_meeting(readings: Sequence[Reading], agenda: Agenda) -> bool:
    """研究了… is of none that is still to come."""
    return is_one_meeting(readings) and (
        readings[0].intent is Intent.LOG_MEETING or not (agenda.is_past or agenda.has_decided)
    )


def is_as_good(usual: Slots, frame: Slots, shown: str, agenda: Agenda) -> bool:
    """It is `shown` with all the words and the same facts; or it has a fact that the frame has lost."""
    has_more = not _NOT_TO_BE_LOST.isdisjoint(usual.keys() - frame.keys())
    is_in_its_place = not agenda.has_decided or _AS_DECIDED in shown
    return has_more or (is_the_same(usual, frame) and is_in_its_place and has_the_words([shown], agenda))


def is_the_same(usual: Slots, frame: Slots) -> bool:
    return all(usual.get(name) == frame.get(name) for name in _ITS_OWN)


def has_the_words(texts: Sequence[str], agenda: Agenda) -> bool:
    there = _NO_WORDS.sub("", "".join(texts))
    slack = 0 if agenda.is_announced else 2  # it may begin with a verb that we do not know
    return any(
        all(_NO_WORDS.sub("", ITS_VERB.sub("", one))[slack:] in there for one in each)
        for each in (agenda.all_of_it, agenda.as_meant)
    )


def onto(slots: Slots, agenda: Agenda, names: Collection[str], *, is_held: bool) -> Slots:
    """What these slots get, behind what they have. A plan has its whole agenda for a topic; a record has each point."""
    new = _topics(agenda, names)
    topics = list(dict.fromkeys(filter(None, (slots.get("topic"), *slots.get("more_topics", ()), *new))))
    if not is_held:
        return {"topic": "；".join(topics)} if topics else {}
    points = [
        one
        for one in agenda.told[POINT]
        if slots.get("event") not in _OF_CRITICISM and not _names(one, names)
    ]
    texts: Mapping[str, Sequence[str]] = {"points": points, "resolutions": agenda.told[RESOLUTION]}
    return {
        **({"topic": topics[0], "more_topics": topics[1:]} if topics else {}),
        **{name: list(kept([*slots.get(name, ()), *more])) for name, more in texts.items()},
    }


def _topics(agenda: Agenda, names: Collection[str]) -> list[str]:
    fit = (one for one in agenda.told[TOPIC] if len(one) <= LONGEST and _may_be_kept(one, names))
    return list(map(without_numbers, fit))


def _may_be_kept(topic: str, names: Collection[str]) -> bool:
    """What is held against somebody, or ails him, is not [privacy 3]."""
    return bool(kept([topic])) or not _names(topic, names)


def _names(words: str, names: Collection[str]) -> bool:
    return any(name in words for name in names)
