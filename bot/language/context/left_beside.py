"""Whether a clause that is a matter by itself is one beside what the whole was read as, or a part of that [decision 93]."""

from collections.abc import Sequence

from bot.language.choice.offering import only_asks
from bot.language.context import stretches
from bot.language.context.standing_apart import is_unclear, is_whole
from bot.language.context.stretches import Snippet
from bot.language.intents import SAID, SHOWN_FIRST, WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking import mood
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

_OF_BEING_THERE = frozenset({
    Intent.CHECK_IN, Intent.LEAVE, Intent.MAKE_UP, Intent.LOG_STUDY, Intent.LOG_MEETING, Intent.AMEND, Intent.APPROVE, Intent.REFUSE,
})  # fmt: skip
_OF_PLANS = frozenset({
    Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING, Intent.LOG_MEETING, Intent.AMEND, Intent.REVOKE, Intent.CHECK_IN,
    Intent.LEAVE, Intent.QUERY_CALENDAR, Intent.NOTIFY,
})  # fmt: skip
_OF_POINTS = frozenset({Intent.QUERY_WHAT_IF, Intent.QUERY_GAP, Intent.QUERY_RANKING, Intent.QUERY_RULE})
_WITH_A_NOTE = frozenset({
    Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.PLAN_ITEM, Intent.RETURN_ITEM, Intent.REOPEN_ITEM,
    Intent.REGRADE_ITEM, Intent.CANCEL_ITEM,
})  # fmt: skip
_DECIDED = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM})

_A_PART_OF: dict[Intent, frozenset[Intent]] = {
    **dict.fromkeys((Intent.MOVE_MEETING, Intent.CANCEL_MEETING), _OF_PLANS | _WITH_A_NOTE),
    **dict.fromkeys(_DECIDED, _DECIDED | _WITH_A_NOTE | {Intent.QUERY_ITEMS}),
    **dict.fromkeys((Intent.LOG_DUES, Intent.LOG_TALK), _WITH_A_NOTE | {Intent.ADD_FINDING, Intent.VERIFY_ITEM}),
    **dict.fromkeys((Intent.QUERY_ITEMS, Intent.QUERY_MISSING, Intent.QUERY_TODO), _OF_POINTS),
    Intent.QUERY_STANDING: _OF_POINTS,
    Intent.QUERY_RANKING: frozenset(),
    Intent.QUERY_OWN: _OF_BEING_THERE,
    Intent.EXPORT: _WITH_A_NOTE,
    Intent.GRADE: _WITH_A_NOTE,
    Intent.OPEN_INSPECTION: frozenset({Intent.ADD_FINDING}),
    Intent.ADD_FINDING: _WITH_A_NOTE,
    Intent.NOTIFY: frozenset({Intent.LEAVE, Intent.MUTE, Intent.UNMUTE, Intent.QUERY_REMINDERS}),
    Intent.REVOKE: _OF_BEING_THERE - {Intent.LEAVE} | _WITH_A_NOTE,
}  # fmt: skip
"""What a clause may be, and what it is rather a part of. Other deeds are told as a story more often than they are meant."""

_ITS_WORDS = {
    Intent.NOTIFY: phrase(
        "^(?:请|麻烦你?|帮我|替我)*(?:转告|告诉|提醒(?!我)|催(?!了)|[跟和给].{2,4}[说讲带捎])|催(?:一下|催)吧?$"
    ),
    Intent.OPEN_INSPECTION: phrase(
        "支部[我也都已经今天]*(?:检?查|搞)?(?:完|好|利索|完事儿?|完毕|结束)[了啦咯]?$"
    ),
    Intent.REVOKE: phrase("撤"),
}
_IS_TO_BE_ENTERED = phrase("记[上个一下条]|登上|新问题|个问题|[又还新]查出")
_FOR_HIMSELF = phrase("[导发]给?我")
_FREE = frozenset({WORDS, SAID, SHOWN_FIRST, "note", "text"})
_IS_BEHIND_HIM = phrase("已经|此前|早就|早已|务必|按月")
_MAY_NEED_THE_SCENE = phrase("[改推挪提][到成前迟]|取消|不开了|[能以](?:参加|来|去|到)了|不用?请假?了")
_CAN_COME = "can come"
"""What the scene makes of 明天可以参加了, from who has leave: it is taken back."""


def may_hold_one(words: str) -> bool:
    """Not what is supposed, or told of others."""
    return not mood.supposes(words)


def may_need_the_scene(words: str) -> bool:
    return _MAY_NEED_THE_SCENE.search(words) is not None and not mood.asks(words)


def is_told_by_the_scene(read: Understanding, said: Said) -> bool:
    """Of a plan that is named, or of the leave of the very day that is named."""
    first, *others = read.readings
    if first.slots.get("kind") == _CAN_COME:
        return first.slots["date"] == str(said.glance(Tense.FUTURE)) and "就" not in said.words
    is_of_a_plan = first.intent in (Intent.MOVE_MEETING, Intent.CANCEL_MEETING) and "event" in first.slots
    return is_of_a_plan and not others and (read.asked is None or read.asked.lacks == "date")


def is_left(
    clause: Sequence[Reading], pieces: Sequence[Snippet], at: int, usual: Sequence[Understanding]
) -> bool:
    """The readings of the piece `at` are nothing that the whole was read as, nor its reason or its words."""
    whole = [one for read in usual for one in read.readings]
    intents = {one.intent for one in whole}
    if not clause or not all(is_whole(one) or "branch" in one.slots for one in clause):
        return False
    can_come = clause[0].slots.get("kind") == _CAN_COME
    intent = Intent.REVOKE if can_come else clause[0].intent
    if intent not in _A_PART_OF or intents & {intent, Intent.OTHER, *_A_PART_OF[intent]}:
        return False
    if Intent.NOTIFY in intents and not (
        at and (pieces[at].is_led_in or _FOR_HIMSELF.search(pieces[at].words))
    ):
        return False  # it is what somebody is to be told, or reminded of
    if can_come:
        return all(clause[0].slots["date"] not in one.slots.values() for one in whole)
    return _is_in_its_words(intent, pieces, at)


def _is_in_its_words(intent: Intent, pieces: Sequence[Snippet], at: int) -> bool:
    words = stretches.joined([pieces[at]])
    if intent is Intent.ADD_FINDING:
        return _IS_TO_BE_ENTERED.search(stretches.joined(pieces[at : at + 2])) is not None
    if intent is Intent.OPEN_INSPECTION and "还没" in stretches.joined(pieces):
        return False
    if intent in (Intent.EXPORT, Intent.LOG_DUES):
        return bool(at) or not _IS_BEHIND_HIM.search(words)
    return intent not in _ITS_WORDS or _ITS_WORDS[intent].search(words) is not None


def without(pieces: Sequence[Snippet], at: int) -> str:
    """The other words; they keep the branch that was named in it."""
    before, (gone, *behind) = pieces[:at], pieces[at:]
    lends = gone.branches and behind and not any(one.branches for one in (*before, behind[0]))
    return (gone.branches[-1] if lends else "") + stretches.joined([*before, *behind])


def says_the_same(rest: Understanding, usual: Sequence[Understanding]) -> bool:
    """And what it would write, plainly and with the same values."""
    whole = [one for read in usual for one in read.readings]
    if rest.asked is not None or rest.parts or is_unclear([rest]):
        return False
    if {one.intent for one in rest.readings} != {one.intent for one in whole}:
        return False
    deeds = [one for one in whole if one.intent in WRITES]
    are_kept = all(any(_keeps(one, deed) for one in rest.readings) for deed in deeds)
    return are_kept and (not deeds or rest.sure is Sure.QUITE)


def _keeps(one: Reading, deed: Reading) -> bool:
    """Its free words may have had the clause in them."""
    values = (one.slots.get(name) == value for name, value in deed.slots.items() if name not in _FREE)
    return one.intent is deed.intent and all(values) and (WORDS in one.slots) == (WORDS in deed.slots)


def is_only_a_remark(rest: Understanding, usual: Sequence[Understanding]) -> bool:
    """党费收齐了，党课还没上: the whole was only guessed to be a question, and the other words ask nothing."""
    is_a_guess = all(read.sure is Sure.HARDLY and only_asks(read) for read in usual)
    return is_a_guess and [one.intent for one in rest.readings] == [Intent.OTHER]
