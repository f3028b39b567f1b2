"""Who tells what he means to do hears that nothing is written yet, and what to say when it is done [decision 116]."""

from bot import wording
from bot.affairs import study
from bot.conversation.by_themselves import leads_nowhere, noted
from bot.conversation.router import Message
from bot.language.context.intentions import Intended, intended
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.said import Said
from bot.store.work import Work

AFTERWARDS = {
    Intended.MAKE_UP: "补完说“补学完了”就行。",
    Intended.SERVICE: "做完说一声就行，如“今天去社区做志愿服务，两个小时”。",
    Intended.TALK: "谈完由找人谈的一方说一声就行。",
    Intended.DUES: "党费交给支部就行，不用在这里报。",
    Intended.STUDY: "学完说一声就行，如“今天自学党章一小时”。",
}
_NO_MATTER = frozenset({Intent.OTHER, Intent.HELP})
_DEEDS = frozenset({Intent.MAKE_UP, Intent.LOG_STUDY, Intent.LOG_ACTIVITY, Intent.LOG_TALK, Intent.LOG_DUES})


def as_an_intention(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where the words are plainly a matter."""
    if len(alone.readings) != 1 or message.address.chat or (what := intended(said)) is None:
        return None
    (first,), asked = alone.readings, alone.asked
    is_in_doubt = asked is not None and first.intent in _DEEDS and not asked.lacks
    if not (
        first.intent in _NO_MATTER or is_in_doubt or (first.intent not in WRITES and leads_nowhere(alone))
    ):
        return None
    return noted(
        f"好的，现在不登记。{AFTERWARDS[what]}{_its_term(message, work) * (what is Intended.MAKE_UP)}"
    )


def _its_term(message: Message, work: Work) -> str:
    owed = study.owed(work, message.house, message.sender, message.today)
    if not owed:
        return ""
    missed = owed[0].held_on
    return f"{wording.day(missed)}的学习请在{wording.day(study.make_up_by(message.house, missed))}前补上。"
