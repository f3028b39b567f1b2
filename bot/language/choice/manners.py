"""When a message means what it would without its manners: greeting, thanks, a last little word [decision 77]."""

from collections.abc import Callable

from bot.language.cards.plain_yes import only_acknowledges
from bot.language.choice.kinds import is_talk, kind
from bot.language.intents import NONE_OF_THESE, WRITES, Intent, Settled, Settles, Understanding, Waiting
from bot.language.slots.nudging import WORDS
from bot.language.text.courtesy import apologises, hums, trails_off, without_courtesy, without_fillers

_POLITE = frozenset({Intent.OTHER, Intent.CANCEL})
"""不用了谢谢 takes nothing back."""


def is_a_matter(text: str, plain: Understanding) -> bool:
    """Thanks are answered as thanks, and words for others go out as they were said."""
    if _needs_its_apology(text, plain):
        return False
    return any(one.intent not in _POLITE for one in plain.readings) and not _is_for_others(plain)


_DEEDS = frozenset(
    {
        Intent.CHECK_IN, Intent.LEAVE, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LOG_TALK, Intent.LOG_MEETING, Intent.LOG_ACTIVITY,
        Intent.LOG_DUES, Intent.PLAN_MEETING, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM,
    }
)  # fmt: skip


_QUESTIONS = frozenset(one for one in Intent if one.startswith("query_")) - {Intent.QUERY_RULE}
"""Whatever asks, and is not known, resembles a question about the rules."""


def is_told_to_one(found: Understanding) -> bool:
    """What people report to their secretary, or ask him."""
    return _intents(found) <= _DEEDS | _QUESTIONS


def is_its_body(text: str, found: Understanding, as_typed: Callable[[], Understanding]) -> bool:
    """Where something is asked, only if the whole letter was asked about, too, as the same matter."""
    if not is_a_matter(text, found) or Intent.NOTIFY in _intents(found):
        return False
    if found.asked is None:
        return True
    typed = as_typed()
    return typed.asked is not None and _intents(found) == _intents(typed)


def _intents(found: Understanding) -> set[Intent]:
    return {one.intent for one in found.readings}


def says_more(text: str, plain: str, found: Understanding) -> bool:
    """Also what only the conversation makes something of: 都到了谢谢."""
    if _needs_its_apology(text, found):
        return False
    declines = [one.intent for one in found.readings] == [Intent.CANCEL]
    is_only_manners = declines or only_acknowledges(plain) or is_talk(plain)
    return is_a_matter(text, found) or not (is_only_manners or _is_for_others(found))


def _needs_its_apology(text: str, plain: Understanding) -> bool:
    """不好意思迟到了 tells it, and 迟到了 may ask."""
    is_a_guess = plain.asked is not None and NONE_OF_THESE in plain.asked.choices
    is_late = kind(text) == "late" and WRITES.isdisjoint(one.intent for one in plain.readings)
    return apologises(text) and (is_a_guess or is_late)


def _is_for_others(found: Understanding) -> bool:
    told = (one.slots for one in found.readings if one.intent is Intent.NOTIFY)
    return any({WORDS, "note"} & set(one) and one.get("what") != "remind_me" for one in told)


def however_it_is_said(text: str, waiting: Waiting, settle: Callable[[str], Settled]) -> Settled:
    """取消哈, 改成三点。。。: what is nothing to a card as it is typed gets a second look. A yes that trails off is none."""
    plain = without_courtesy(text)
    plain = text if waiting.fills or only_acknowledges(plain) else plain
    settled = settle(plain)
    if settled.how is Settles.CONFIRM and hums(text):
        return Settled(Settles.ASIDE, waiting.readings)
    if settled.how is Settles.ASIDE and plain != text and (typed := settle(text)).how is not Settles.CONFIRM:
        settled = typed
    if settled.how is not Settles.ASIDE or (bare := without_fillers(plain)) == plain:
        return settled
    again = settle(bare)
    is_doubtful = again.how is Settles.NEW or (again.how is Settles.CONFIRM and trails_off(plain))
    return settled if is_doubtful else again
