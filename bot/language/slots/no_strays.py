"""Values that the grammar ties to the deed: whatever the weights say, none of them is a stray one [decision 185]."""

from bot.language.intents import Intent
from bot.language.marking.marks import DAY, EVENT, NAME, PART
from bot.language.marking.said import Said
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.slots.one_heading import under_one_heading

_HELD_AND_DISCUSSED = phrase(
    f"(?:[开上展]了|开的|召开)({EVENT})(?!.*(?:不[对是]|错了)).*(?:(?:研究|讨论|商量|部署)[^，。]*{EVENT}|，(?:传达)?{EVENT}(?:了[^，。]{{2}}|[^，。]{{2,}}精神))"
)
"""开了支委会，研究了民主评议: it is the first that has met."""
_STUDIED_THEN = phrase(f"^({DAY})(?:自?学|看|读)了{DAY}")
"""昨天学了12月1日的评论: the second day is of the topic."""
TALKED_AT_LAST = phrase(f"(?:[拖推挪改]到|按)({DAY})(?:{PART})?才?(?:[谈聊][成的了]|[记登算])")
"""原定周一谈，拖到周三才谈成"""
ASKS_UNTIL = phrase(f"(?:^|[，。 ])我?[想要得]?请假到({DAY})(?!.*到{DAY})")
_THAT_DAYS_STUDY = phrase(f"(?:^|[，。 ])({DAY})(?:我们)?支部的{EVENT}[，。 ]")
"""昨天支部的学习，我在家看了…: that is the one made up for."""
_TIED = {
    Intent.MAKE_UP: (_THAT_DAYS_STUDY,),
    Intent.LOG_MEETING: (_HELD_AND_DISCUSSED,),
    Intent.LOG_STUDY: (_STUDIED_THEN,),
    Intent.LOG_TALK: (TALKED_AT_LAST,),
    Intent.LEAVE: (ASKS_UNTIL,),
}
_HOLD_THOUGH_HE_TURNS = (_HELD_AND_DISCUSSED, _STUDIED_THEN)
_FROM_TO = phrase(f"{DAY}[到至~-]{DAY}")


def loses_what_is_tied(said: Said, sifted: Said, intent: Intent) -> bool:
    if intent is Intent.LOG_TALK and len(list(said.values(NAME))) > 1:
        return False  # each may have his day
    turns = TAKES_BACK.search(said.text) is not None
    ways = (one for one in _TIED.get(intent, ()) if not turns or one in _HOLD_THOUGH_HE_TURNS)
    if any((tied := one.search(said.text)) and tied[1] not in sifted.text for one in ways):
        return True
    return intent is Intent.LOG_MEETING and sifted is not said and _loses_one_of_a_row(said, sifted)


def loses_one_end(said: Said, sifted: Said) -> bool:
    """下周一至周五: both days are of the leave, or neither is."""
    return said.has(_FROM_TO) and [len(list(one.values(DAY))) for one in (said, sifted)] == [2, 1]


def _loses_one_of_a_row(said: Said, sifted: Said) -> bool:
    """开了组织生活会并进行了民主评议"""
    return len(under_one_heading(said)) > len(set(sifted.values(EVENT))) > 0
