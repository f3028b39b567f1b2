"""Words that somebody has sent, a task, a stand-in: the colleague is told, after a card [decision 126]."""

from bot.conversation.by_themselves import leads_nowhere
from bot.conversation.for_others import shown_first
from bot.conversation.problem_named import open_ones
from bot.conversation.router import Message
from bot.conversation.which_problem import likest
from bot.domain.people import Role
from bot.language.context import errands
from bot.language.context.errands import Errand
from bot.language.exactly.addressing import ALL, PASSED_ON, TO
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

_OF_PLANS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_OF_THEIR_OWN = frozenset(
    {Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.REFUSE_SECRET}
)


def for_a_third(message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """A colleague's leave, make-up or lateness, and the plan of a meeting, is recorded, and not merely told."""
    marked = message.reader.marked(message.text, message.sender, message.at)
    errand = errands.on_behalf(marked)
    if errand is not None and not any(map(_is_recorded, alone.readings)):
        return Understanding((told(errand),))
    if errand := errands.wants_a_word(marked) or _to_its_secretary(message, marked):
        return Understanding((told(errand),))
    errand = errands.to_be_told(marked)
    if errand is not None and (leads_nowhere(alone) or message.intent is Intent.REVOKE):
        return Understanding((told(errand),))
    is_dues_to_come = (
        message.intent is Intent.LOG_DUES and message.sender.offices and errands.has_a_term(said)
    )
    task = errands.task_given(marked) if is_dues_to_come else None
    return Understanding((told(task),)) if task is not None else None


def _to_its_secretary(message: Message, said: Said) -> Errand | None:
    """An inspector sends no notices to a branch, and reminds it of nothing; he may tell its secretary, or the officer whom he names."""
    only_inspects = (
        message.sender.roles == {Role.INSPECTOR}
        and message.intent is Intent.NOTIFY
        and message.slots.get("what") != "item"
    )
    if only_inspects and not message.slots.get(WORDS) and (errand := errands.to_an_officer(said)):
        return errand
    branch, words = (errands.to_a_branch(said) if only_inspects else None) or ("", "")
    whom = (
        message.roster.secretary(branch, message.today) if branch not in ("", message.sender.branch) else None
    )
    return Errand(whom, words) if whom is not None else None


def _is_recorded(one: Reading) -> bool:
    is_a_colleagues = one.intent in (Intent.LEAVE, Intent.MAKE_UP) and "name" in one.slots
    return is_a_colleagues or one.intent in _OF_PLANS or one.slots.get("kind") == "late"


def with_a_stand_in(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """His leave, shown first where he has not asked for it in so many words; and the word for the other."""
    may_be = (message.sender.offices or message.sender.roles) and message.tap is None and not message.answers
    errand = (
        errands.stand_in(message.reader.marked(message.text, message.sender, message.at)) if may_be else None
    )
    if errand is None or any(one.intent in _OF_THEIR_OWN for one in alone.readings if alone.asked is None):
        return ()
    if message.intent is Intent.PLAN_ITEM and (
        "item" in message.slots or likest(errand.words, open_ones(message, work))
    ):
        return ()
    word = PartSaid(errand.words, Understanding((told(errand),)))
    asks = errands.asks_for_leave(errand.rest)
    if not asks and errands.is_of_a_morning(errand.rest):
        return (word,)
    words = errand.rest if asks else f"{errand.rest}，请假"
    read = message.reader.closely(words, message.sender, message.at)
    if read.asked is not None or [(one.intent, "name" in one.slots) for one in read.readings] != [
        (Intent.LEAVE, False)
    ]:
        return () if asks else (word,)
    return PartSaid(words, read if asks else Understanding(tuple(map(shown_first, read.readings)))), word


def told(errand: Errand) -> Reading:
    if errand.whom is None:
        return reading(Intent.NOTIFY, **{WORDS: errand.words, TO: ALL})
    return reading(Intent.NOTIFY, **{WORDS: errand.words, TO: PASSED_ON}, names=[errand.whom.name])
