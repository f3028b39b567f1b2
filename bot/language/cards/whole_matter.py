"""下周二九点开支委会, while a reminder waits: a matter that is whole by itself changes no card of another kind [decision 79]."""

from bot.language.intents import Intent, Reading, Sure, Understanding
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

SHORTEST = 14
"""In fewer characters a meeting and its day may be all that was wrong on the card."""
_NEEDS = {
    Intent.LOG_MEETING: {"event", "date"},
    Intent.PLAN_MEETING: {"event", "date"},
    Intent.LOG_ACTIVITY: {"activity", "date"},
    Intent.LOG_TALK: {"names", "date"},
}
_IS_OF_THE_CARD = phrase(
    "不对|不是|错|改|换|应该|其实|[漏落]了|[再还]加|加[上一个]|补充|写[成上]|^还有|^是|[同那当]一?天|[会课日]后|一[起块]|合并|套开|[这那]个会|^(?:议题|主题(?!党日)|内容|题目)"
)
_IS_OF_REMINDING = phrase("催|提醒|通知|名单|[别不用只]发|去掉|除了|除外|不用|期限")
_OF_RECORDS = frozenset({Intent.AMEND, Intent.LOG_MEETING, Intent.LOG_ACTIVITY, Intent.LOG_TALK})


def is_whole_by_itself(said: Said, alone: Understanding, card: Reading) -> bool:
    """`alone`: what the words would be if nothing waited."""
    (told, *_), asking = alone.readings or (Reading(Intent.OTHER),), asks(said.words)
    is_a_reminder = card.intent is Intent.NOTIFY and WORDS not in card.slots
    if is_a_reminder and asking and said.known() and told.intent is Intent.QUERY_MISSING:
        return (
            not _IS_OF_REMINDING.search(said.words) and "呢" not in said.words
        )  # it takes nobody on or off the list
    if told.intent is card.intent is Intent.GRADE and {"branch", "indicator", "points"} <= set(told.slots):
        is_the_same = said.words.startswith("还是") and told.slots["branch"] == card.slots.get("branch")
        return (
            not is_the_same and not asking and not _IS_OF_THE_CARD.search(said.words)
        )  # the next score, with nothing of this one
    if len(said.words) < SHORTEST or asking:
        return False
    if is_a_reminder and _is_of_a_record(said, told):
        return True
    is_whole = told.intent in _NEEDS and _NEEDS[told.intent] <= set(told.slots) and said.names_a_day()
    is_plain = alone.asked is None and alone.sure is Sure.QUITE and not _IS_OF_THE_CARD.search(said.words)
    return is_whole and is_plain and _kind(told) != _kind(card) and not _may_be_its_words(told, card)


def _is_of_a_record(said: Said, told: Reading) -> bool:
    """孙涛的培训弄错了，应该是4学时 takes nobody off the list of a reminder."""
    names_one = said.event() is not None or said.length() is not None
    return told.intent in _OF_RECORDS and names_one and not _IS_OF_REMINDING.search(said.words)


def _kind(one: Reading) -> tuple[object, ...]:
    is_a_plan = one.intent in (Intent.PLAN_MEETING, Intent.MOVE_MEETING)
    return is_a_plan or one.intent, one.slots.get("event"), one.slots.get("activity")


def _may_be_its_words(told: Reading, card: Reading) -> bool:
    """A fault, what was done about it, and a correction all tell of meetings; a notice may announce one."""
    if card.intent is Intent.NOTIFY:
        return WORDS in card.slots and told.intent is Intent.PLAN_MEETING and "time" not in told.slots
    return card.intent not in {*_NEEDS, Intent.MOVE_MEETING, Intent.LOG_DUES}
