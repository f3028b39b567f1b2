"""4号要补什么？ — 同意方浩的请假: a deed that is whole, and of something else, is not said to what waits [decision 187]."""

from collections.abc import Container
from functools import partial

from bot.language.intents import Intent, Reading, Sure, Understanding, Waiting
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

OWN_WORDS = 2
"""So many characters it has at least beside its days, names and numbers."""
_STEPS = frozenset(one for one in Intent if one.endswith("_item"))
_VERDICTS = frozenset({Intent.APPROVE, Intent.REFUSE})
_OF_INSPECTION = _STEPS | {Intent.GRADE, Intent.ADD_FINDING}
_OF_MEETINGS = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING})
_WHOLE_WITH = {
    Intent.CHECK_IN: ("event",),
    Intent.LOG_STUDY: ("minutes",),
    Intent.LOG_MEETING: ("event", "present leave absent"),
    Intent.PLAN_MEETING: ("event", "date", "time"),
    Intent.MOVE_MEETING: ("event", "to"),
    Intent.CANCEL_MEETING: ("event", "date"),
    Intent.LEAVE: ("event name", "date from"),
    Intent.LOG_TALK: ("names", "date"),
    Intent.LOG_ACTIVITY: ("activity", "date", "names minutes count"),
    Intent.GRADE: ("branch", "indicator", "points"),
    Intent.ADD_FINDING: ("branch", "text"),
    Intent.NOTIFY: (WORDS,),
    **dict.fromkeys(_STEPS, ("item",)),
    **dict.fromkeys(_VERDICTS, ("item what",)),
}
"""The slots that it needs; of several in one, any."""
_OF_WHAT = ("event", "activity", "item", "name", "indicator")
_HOLDS_ON = phrase(
    "不对|不是|[说记写搞弄打看]错|错了|应该|其实|[也还]是|[改换]成|一[起块并]|合并|同一|连着|接着|[这那]个会|^[哦噢啊嗯，。 ]*[对是就那]"
)
"""It puts the matter right, or adds to it."""
_ITS_VERB = {
    Intent.CHECK_IN: phrase("参加了|签到|打卡"),
    Intent.LEAVE: phrase("请个?假"),
    Intent.LOG_TALK: phrase("[谈聊]了|谈[心话]"),
    Intent.LOG_STUDY: phrase("自学"),
    Intent.NOTIFY: phrase("^(?:请|麻烦|帮我)*(?:通知|告诉|转告)(?!.*(?:[开会学改]|参加|上课)).{7}"),
    **dict.fromkeys(_VERDICTS, phrase("假|延期|异议")),
}
"""Without it the same words may only tell which, or who."""
_OF_A_MEETING_OR_PROBLEM = phrase("[会课学号点]|党日|整改|问题")
_MEETING_FIRST = phrase(
    f"(?:(?!研究|讨论|商量|部署|会[上后])[^，。 ])*(?:{DAY}|{PART}|{TIME}|[开上了的])个?{EVENT}(?![了的])|{EVENT}(?:[开上][完了]|[定改挪推]|{DAY})"
    f"|补?登记{EVENT}[：，]"
)
"""Not 都到了，学习了党章, nor 研究了主题党日: that was done at the one that is asked about."""
_IN_ITS_FIRST_CLAUSE = phrase(f"[^，。 ]*{EVENT}")
"""Not 25号请假，外出学习."""
_HIS_OWN = phrase(f"我(?:自己)?(?:{DAY}|{EVENT})")
_WHOSE_LEAVE = phrase("的请?假(?![条单])")
_NO_WORD = phrase(r"\W")


def is_another_matter(
    said: Said, alone: Understanding, waiting: Waiting, problems: Container[str] = ()
) -> bool:
    """`alone`: what the words would be if nothing waited. 28号 may be a day unless it is among the `problems`."""
    if any(one.intent in _STEPS and str(one.slots.get("item")) not in problems for one in alone.readings):
        return False
    if waiting.fills == WORDS or not _is_whole(said, alone):
        return False
    if not waiting.question:
        return all(_is_not_of(said, told, card) for told in alone.readings for card in waiting.readings)
    if any(said.source == one.label for one in waiting.choices):
        return False
    asked = (*waiting.readings, *(one for choice in waiting.choices for one in choice.readings))
    return all(_does_not_answer(said, told, one, waiting) for told in alone.readings for one in asked)


def _is_whole(said: Said, alone: Understanding) -> bool:
    if alone.asked is not None or alone.sure is not Sure.QUITE or _HOLDS_ON.search(said.words):
        return False
    return len(_NO_WORD.sub("", ANY_MARK.sub("", said.text))) >= OWN_WORDS and all(
        one.intent in _WHOLE_WITH
        and all(one.slots.keys() & some.split() for some in _WHOLE_WITH[one.intent])
        and (one.intent not in _ITS_VERB or _ITS_VERB[one.intent].search(said.words))
        for one in alone.readings
    )


def _differ(told: Reading, waits: Reading, slot: str) -> bool:
    both = told.slots.get(slot), waits.slots.get(slot)
    return all(isinstance(one, str | int) and one != "all" for one in both) and both[0] != both[1]


def _decides_something_else(told: Reading, waits: Reading) -> bool:
    if waits.intent in _VERDICTS:
        return _differ(told, waits, "what")
    of_a_leave = told.slots.get("what") == "leave"
    return waits.intent in _OF_INSPECTION and (of_a_leave or _differ(told, waits, "item"))


def _is_not_of(said: Said, told: Reading, card: Reading) -> bool:
    """A card may be put right in a whole sentence of its own kind; so only other kinds count."""
    if told.intent in _VERDICTS:
        return _decides_something_else(told, card)
    if told.intent in _STEPS and card.intent in _STEPS - {told.intent}:
        return str(told.slots["item"]) != str(card.slots.get("item", told.slots["item"]))
    words = card.slots.get(WORDS) if card.intent is Intent.NOTIFY else None
    if words is None or not ANY_MARK.match(said.text):
        return False
    is_a_change = told.intent in _STEPS or told.intent is Intent.MOVE_MEETING
    return is_a_change and not _OF_A_MEETING_OR_PROBLEM.search(words)


def _does_not_answer(said: Said, told: Reading, asked: Reading, waiting: Waiting) -> bool:
    other = partial(_differ, told, asked)
    if told.intent in _VERDICTS:
        names_it = told.slots.keys() & {"item", "name"} or _WHOSE_LEAVE.search(said.words)
        may_be_its_fault = asked.intent is Intent.ADD_FINDING
        return bool(names_it) and not may_be_its_fault and _decides_something_else(told, asked)
    if waiting.fills:  # a reason, or a fault, may tell of any meeting and any day
        return told.intent in _STEPS and other("item") and ANY_MARK.match(said.text) is not None
    if told.intent is Intent.NOTIFY:
        return asked.intent is not Intent.NOTIFY and said.time() is None and said.event() is None
    if told.intent in _OF_MEETINGS and not _MEETING_FIRST.match(said.text):
        return False
    if said.event() is not None and not _IN_ITS_FIRST_CLAUSE.match(said.text):
        return False
    if told.intent is asked.intent is Intent.LEAVE and "name" in asked.slots.keys() - told.slots.keys():
        return _HIS_OWN.match(said.text) is not None
    if any(map(other, _OF_WHAT)) or (other("branch") and said.first(BRANCH) is not None):
        return True
    if told.intent is Intent.LOG_STUDY:
        return asked.intent is Intent.LOG_STUDY and other("minutes")
    if told.intent is Intent.LOG_TALK:
        known = asked.slots.get("names", ())
        return bool(known) and not waiting.name_into and set(known).isdisjoint(told.slots["names"])
    return told.intent in _OF_MEETINGS and "event" not in asked.slots and other("date") and said.names_a_day()
