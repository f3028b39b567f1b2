"""不是退回，是验收通过; 是不同意: said to the card of a decision, the opposite word is no yes, however it begins [decision 54]."""

from bot.language.context import verdicts
from bot.language.context.pointing import may_be_problems
from bot.language.intents import Intent, Reading, Settled, Settles, Waiting
from bot.language.marking.marks import BRANCH, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_GRANTED_INSTEAD = {Intent.REFUSE: Intent.APPROVE, Intent.RETURN_ITEM: Intent.VERIFY_ITEM}
_REFUSED_INSTEAD = {granted: refused for refused, granted in _GRANTED_INSTEAD.items()}
_NO = "不(?:能|予|给)?(?:同意|批准?|准(?![确时])|通过|合格|成立|销号)|[退打驳]回去?"
_YES = "同意|批准|验收通过|通过|销号|合格|成立|(?<=是)[批准过](?![^，。！ 了的啊])|[批准销](?=[了掉])"
_NOT_MEANT = phrase(
    f"(?:我?(?:不是|不用|不要|不必|别|没有?(?:[让叫]你|说|要))[要说]?(?:{_NO}|{_YES}|[批准退])|[弄搞整写]?反了|不对|[弄搞说]?错了)[，。！ ]*(?:而|应该|我说的)?"
)
_SAYS_NO, _SAYS_YES = phrase(_NO), phrase(f"(?<![没未再才能])(?:{_YES})")
_NEXT_TIME = phrase("(?:下[次回]|以后|再有|不然|否则|先(?=不))[^，。]*")
_AGREES = phrase("我?同意[了的啊吧。！]*")
"""To a refusal's card: with the card, or with what was asked for?"""
_WHAT_WAS_DECIDED = ("note", "until", "days", "workdays")


def other_way(said: Said, waiting: Waiting) -> Settled | None:
    """None where the words do not go against the card, or are of something else."""
    (card, *others) = waiting.readings
    opposite = _GRANTED_INSTEAD.get(card.intent) or _REFUSED_INSTEAD.get(card.intent)
    if opposite is None or any(one.intent is not card.intent for one in others) or said.puts_a_question:
        return None
    meant = said.part(_NOT_MEANT.sub("", _NEXT_TIME.sub("", said.text)).strip("，。！ "))
    refuses = meant.has(_SAYS_NO)
    grants = not refuses and meant.has(_SAYS_YES)
    if not (grants if card.intent in _GRANTED_INSTEAD else refuses) or said.words.startswith("确认"):
        return None
    if _AGREES.fullmatch(said.words):
        return Settled(Settles.ASIDE) if card.intent is Intent.REFUSE else None
    if may_be_problems(meant.words) or meant.first(NAME) or meant.first(BRANCH):
        return None if others else Settled(Settles.NEW)  # of several, some may be meant to stay
    if verdicts.gives_time(meant) or verdicts.how_long(meant):
        return None
    why = verdicts.reason(meant) if refuses else ""
    return Settled(Settles.AMEND, tuple(_turned(one, opposite, why) for one in waiting.readings))


def _turned(decision: Reading, opposite: Intent, why: str) -> Reading:
    slots = {name: value for name, value in decision.slots.items() if name not in _WHAT_WAS_DECIDED}
    return Reading(opposite, {**slots, "note": why} if why else slots)
