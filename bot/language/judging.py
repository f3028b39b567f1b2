"""Which matter a sentence is about, and what it says of it.

Nothing decides by its place in a list: the words speak for each matter (which.py), what holds for all matters is
asked first (is anything to be written at all?), the likeliest is filled (slots.py), and offered where it is not clear
(offering.py).
"""

from collections.abc import Mapping

from bot.language.days import Tense
from bot.language.intents import WRITES, Intent, Reading
from bot.language.items import as_items
from bot.language.marks import DAY, EVENT, NAME, PART
from bot.language.mood import came_to_nothing, held_back, is_not_there, supposes, told_to_somebody
from bot.language.not_done import is_denied, is_of_outsiders
from bot.language.offering import offer, shall_i
from bot.language.phrase import phrase
from bot.language.said import Said
from bot.language.slots import OF_ITEMS, fill
from bot.language.telling import wants_all_told

Weights = Mapping[Intent, float]

ENOUGH = -1.0
"""So much must speak for the matter of a message."""
PLAINLY = 0.0
_WHO_CAME = phrase("(?<![我安])全[到勤]|[应实]到|到齐")
"""A study with its attendance is a meeting [talk 12]."""
_WHO_DID_NOT = phrase(f"(?<![跟和向找]){NAME}(?:出差|开庭|公务)?(?:请假|缺席)")
"""So it is where an officer tells who was away; a member only mentions it."""
_YES_OR_NO = frozenset({Intent.CONFIRM, Intent.CANCEL})
"""What says yes or no says it plainly."""
_LIST = "(?:检查|问题|整改)+(?:清单|通知)"
_NOTHING_BUT = {
    Intent.REVOKE: phrase("(?:我[要想]?|麻烦|请|帮我)*(?:取消|撤销|撤回)(?:我的)?请假[了吧。]*"),
    Intent.ACKNOWLEDGE_ITEM: phrase(f"(?:已?收到{_LIST}|{_LIST}(?:已经?)?收到)[了。]*"),
    Intent.LOG_MEETING: phrase("人都?[到来]?齐[了啦][哈啊。]*"),
    Intent.CHECK_IN: phrase(f"(?:{DAY}|{PART}|的)*(?:会|{EVENT})我已?[到来]了。?"),
}
"""A deed in its own words and nothing else: however few examples are so short, it is meant."""
CLEARLY = 1.0


def judged(said: Said, weights: Weights) -> list[Reading]:
    """What a sentence says, nothing where it is about no matter; what is not clearly meant is asked about."""
    named = {intent: CLEARLY for intent, words in _NOTHING_BUT.items() if words.fullmatch(said.text)}
    if named and not said.puts_a_question:
        weights = {**weights, **named}
    if is_not_there(said.words):
        weights = _without(Intent.CHECK_IN, weights)
    if said.time() is not None and wants_all_told(said.words):
        # 学习三点在三楼，通知大家: nobody has come yet
        weights = _as_one(Intent.PLAN_MEETING, Intent.LOG_STUDY, _without(Intent.CHECK_IN, weights))
        if weights[Intent.PLAN_MEETING] >= weights[Intent.NOTIFY]:  # its card has the notice
            weights = _without(Intent.NOTIFY, weights)
    if weights[Intent.PLAN_MEETING] >= ENOUGH and _is_over(said):
        weights = _without(Intent.PLAN_MEETING, weights)
    if weights[Intent.LOG_MEETING] >= ENOUGH and said.event() is not None and _tells_who_came(said):
        weights = _as_one(Intent.LOG_MEETING, Intent.LOG_STUDY, weights)
    likeliest = max(weights, key=weights.__getitem__)
    if weights[likeliest] < (PLAINLY if likeliest in _YES_OR_NO else ENOUGH):
        likeliest = Intent.OTHER
    if _is_of_nothing(said, likeliest):
        return []
    found = fill(as_items(said) if likeliest in OF_ITEMS else said, likeliest)
    offer(said, found, weights)
    if found and found[0].intent in WRITES and not said.questions and _is_not_told(said):
        said.ask(shall_i(found[0]))
    return found


def _tells_who_came(said: Said) -> bool:
    return said.has(_WHO_CAME) or (bool(said.speaker.offices) and said.has(_WHO_DID_NOT))


def _without(ruled_out: Intent, weights: Weights) -> Weights:
    return {intent: weight for intent, weight in weights.items() if intent is not ruled_out}


def _as_one(meant: Intent, alike: Intent, weights: Weights) -> Weights:
    return {**_without(alike, weights), meant: max(weights[meant], weights.get(alike, ENOUGH))}


def _is_over(said: Said) -> bool:
    """The only day that is named is past, however it is read: nothing is planned for yesterday."""
    day = said.glance(Tense.FUTURE)
    return day is not None and day < said.today and len(list(said.values(DAY))) == 1


def _is_of_nothing(said: Said, intent: Intent) -> bool:
    """It did not happen, or was none of the bot's events [talk 10]."""
    if intent in (Intent.CHECK_IN, Intent.LOG_STUDY) and said.outside() and "学" not in said.text:
        return True
    if is_denied(said, intent) or is_of_outsiders(said, intent):
        return True
    undoes = intent in (Intent.REVOKE, Intent.AMEND, Intent.MAKE_UP)
    return intent in WRITES and not undoes and came_to_nothing(said.words)


def _is_not_told(said: Said) -> bool:
    """What might be, was heard elsewhere, is for somebody else or is to wait, is not written without asking."""
    return supposes(said.words) or held_back(said.words) or told_to_somebody(said.text)
