"""下次换张明去; 书记3点半才散庭; 李娜那天还在外地: a name or a day in a remark changes no card [decision 209]."""

from datetime import date

from bot.language.intents import Intent, Reading, Waiting
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, TURNS
from bot.language.phrase import phrase

LONGEST = 24
_OF_WHAT_WAS = frozenset({Intent.LOG_ACTIVITY, Intent.LOG_TALK})
_OF_A_PLAN = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING})
_ANOTHER_TIME = phrase(
    f"^(?:下[次回]|以后|往后)[^，。]*(?:[换改让]|轮到)|说?{PERIOD}(?:也|再)?[要想]去|^(?:下[次回]|以后)[^，。]*再"
)
_ONLY_THEN = phrase(f"(?:{NAME}|[我他她])(?:{DAY}|{TIME}|[要得])+才能?[^，。改换挪推开]{{1,4}}。?")
_OF_SOMETHING_ELSE = phrase(
    f"我?的?{DAY}?的?(?:体检|庭审?|合议|会见|车票|航班)就?(?:[换改挪推调]|提前)到[^，。]+。?"
)
_CANNOT_THEN = phrase(
    f"(?:我|{NAME})?(?:{DAY}|{PART}|{TIME})+(?:我|{NAME})?[也还都要得]*(?:有个?[庭会事]|开庭|出差|没空)[啊呢。]*"
)
"""周二我有庭: that is not when it is to be."""
_OF_A_COLLEAGUE = phrase(
    f"[^，。 ]*(?:让{NAME}[写做发报弄]|{NAME}(?:也?该|(?:那天)?还?在(?:外地|出差|休假)))[^，。 ]*。?"
)


_HAVE_A_DAY = _OF_WHAT_WAS | _OF_A_PLAN | {Intent.LOG_MEETING, Intent.ADD_FINDING, Intent.NOTIFY}
_HOW_THE_DAY_IS = phrase(f"{DAY}{PART}?(?:[好真太挺可][忙冷热累]|辛苦你?)[了啊呀。！]*")
_HIS_DAY = phrase(
    f"(?P<who>我|{NAME})?(?:{DAY}|{PERIOD}|{PART}|{TIME})+我?[也还都要得]*(?:有个?庭|开庭|出差|[值加]班|休假)[啊呢。]*"
)


def _is_of_another_day(said: Said, card: Waiting) -> bool:
    """今天好忙啊; 张明下周出差. Who was away on the day of a report, or is on that of a plan, belongs on its card."""
    found, shown = _HIS_DAY.fullmatch(said.text), card.readings[0]
    if found is None:
        return _HOW_THE_DAY_IS.fullmatch(said.text) is not None
    if shown.intent in (Intent.ADD_FINDING, Intent.NOTIFY):
        return not said.known()
    spans = [one for one in map(said.aside().span, (Tense.PAST, Tense.FUTURE)) if one]
    return bool(spans) and not any(
        one["from"] <= shown.slots.get("date", one["from"]) <= one["to"] for one in spans
    )


_OF_A_ROOM = phrase("坏了|落在")


def is_beside_the_meeting(said: Said, on: date) -> bool:
    """王芳下周休假; 三楼会议室空调坏了: said right after a meeting was logged or planned, it changes nothing of it."""
    shown = Waiting((Reading(Intent.LOG_MEETING, {"date": str(on)}),))
    is_one_clause = len(said.words) <= LONGEST and len(CLAUSE.findall(said.text)) == 1
    return is_one_clause and (_is_of_another_day(said, shown) or _OF_A_ROOM.search(said.words) is not None)


def is_only_a_remark(said: Said, waiting: Waiting) -> bool:
    kinds = {one.intent for one in waiting.readings}
    if len(said.words) > LONGEST or waiting.question or TURNS.search(said.source) or said.event():
        return False
    if kinds <= _HAVE_A_DAY and _is_of_another_day(said, waiting):
        return True
    if kinds <= _OF_A_PLAN:
        return any(one.fullmatch(said.text) for one in (_ONLY_THEN, _OF_SOMETHING_ELSE, _CANNOT_THEN))
    on_it = str([one.slots for one in waiting.readings])
    is_of_another = _OF_A_COLLEAGUE.fullmatch(said.text) and not any(
        one.name in on_it for one in said.known()
    )
    return kinds <= _OF_WHAT_WAS and (said.has(_ANOTHER_TIME) or bool(is_of_another))
