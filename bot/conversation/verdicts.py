"""What somebody says of requests that wait for his word, in his own words: 刘洋的假我替他批了."""

from bot import wording
from bot.affairs import decisions, leave_requests
from bot.affairs.decisions import Matter
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.language.choice.offering import SAY_YES, shall_i
from bot.language.context import rulings
from bot.language.context.replies import is_of_leave
from bot.language.intents import Asked, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.said import Said
from bot.language.slots.deciding import may_decide, verdicts
from bot.language.understand import Reader
from bot.store.work import Work

_MAY_BE = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.OTHER, Intent.QUERY_MISSING, Intent.LEAVE})


def on_requests(
    message: Message, understanding: Understanding, work: Work, reader: Reader
) -> Understanding | None:
    """Each yes and no with the request that it is of; None where nobody who waits for one is meant."""
    bare = understanding.readings == (Reading(Intent.APPROVE),) and not is_of_leave(shown_last(message, work))
    if bare or (message.says(Cue.GRANTED_ALONE) and understanding.readings[0].intent is not Intent.APPROVE):
        undecided = leave_requests.undecided(work, message.sender, message.today)
        offered = [Reading(Intent.APPROVE, {"what": "leave", "name": one.person.name}) for one in undecided]
        if len(offered) == 1:
            return Understanding((offered[0],), Asked(shall_i(offered[0])))
    is_of_all = understanding.readings == (Reading(Intent.APPROVE, {"what": "leave", "name": "all"}),)
    if is_of_all and understanding.asked is not None and is_of_leave(shown_last(message, work)):
        return Understanding((shown_first(understanding.readings[0]),))  # 都批, of those before his eyes
    if message.says(DeedCue.ONLY_ASKS_FOR_HIM):
        return None
    if not may_decide(message.text) or not {one.intent for one in understanding.readings} <= _MAY_BE:
        return None
    if any(
        "item" in one.slots or one.slots.get("what", "leave") != "leave" for one in understanding.readings
    ):
        return None
    if any(one.slots.get("name") == "all" for one in understanding.readings):
        return _all_but(message, reader.marked(message.text, message.sender, message.at), work)
    waiting = {one.person.name for one in leave_requests.waiting(work, message.sender, message.today)}
    if not waiting:
        return None
    found = verdicts(reader.marked(message.text, message.sender, message.at), waiting)
    found = [one for at, one in enumerate(found) if one not in found[:at]]  # 我同意，给她批了
    decides = any(one.intent in (Intent.APPROVE, Intent.REFUSE) for one in understanding.readings)
    # a verdict on somebody who has not asked is never one on whoever has
    decides = decides and all(one.slots.get("name") in (None, *waiting) for one in understanding.readings)
    if (
        decides
        and understanding.asked is not None
        and len(found) == 1
        and is_of_leave(shown_last(message, work))
    ):
        return Understanding(tuple(found))  # 那同意, of the request before his eyes
    put_off = [
        one for one in found if "name" in one.slots and rulings.puts_off(message.text, one.slots["name"])
    ]
    if put_off:
        found = [shown_first(one) for one in found if one not in put_off or found == put_off]
    meant = [one for one in found if "name" in one.slots or (decides and {"date", "event"} & set(one.slots))]
    return Understanding(tuple(meant)) if meant and meant == found else None


def _all_but(message: Message, said: Said, work: Work) -> Understanding | None:
    """都准，老许那个我再问问: who is named is not among them, and it is shown who is."""
    if not said.says(Cue.LEFT_OPEN) or not (named := [one.name for one in said.known()]):
        return None
    shown, waiting = shown_last(message, work), leave_requests.waiting(work, message.sender, message.today)
    meant = [one for one in waiting if one.person.name in shown] or leave_requests.undecided(
        work, message.sender, message.today
    )
    others = list(dict.fromkeys(one.person.name for one in meant if one.person.name not in named))
    readings = tuple(Reading(Intent.APPROVE, {"what": "leave", "name": name}) for name in others)
    question = f"需要批准{wording.listed(others)}的请假，{wording.listed(named)}的先不批吗？{SAY_YES}"
    return Understanding(readings, Asked(question)) if others else None


def other_requests(message: Message, work: Work) -> str:
    """都同意 grants leave, and nothing else that waits for his word."""
    waiting = decisions.of(work, message.sender, message.today) if message.slots.get("name") == "all" else []
    many = sum(one.matter is Matter.EXTENSION for one in waiting)
    return f"另有{many}项延期申请还没有批，要批请说“同意延期”。" if many else ""
