"""What is said of a pledge and is no step of anybody's is not made one: he hears what is kept here."""

from bot.conversation import whom
from bot.conversation.by_themselves import leads_nowhere, noted
from bot.conversation.router import Message
from bot.language.context.no_pledge import is_the_branchs, will_not_be_kept
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.said import Said
from bot.store.work import Work


def no_step_of_his(message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """None where it is only part of another matter: of a notice, a reminder, a problem."""
    is_a_matter = any(one.intent in WRITES - {Intent.LOG_ACTIVITY} for one in alone.readings)
    if said.event() is not None or (is_a_matter and not leads_nowhere(alone)):
        return None
    if is_the_branchs(said):
        return noted(
            "支部集体的承诺我这里不记，请留在支部台账里。这里只记每位党员哪天承诺、践诺、评诺，可以问“谁还没践诺”。"
        )
    if not will_not_be_kept(said):
        return None
    secretary = whom.secretary(message)
    tell = f"做不完的请先跟{secretary}同志说一声，也可以说“转告{secretary}：……”。" if secretary else ""
    return noted(f"没有登记。{tell}做了一部分也可以登记，说“我的承诺践诺有进展”就行。")
