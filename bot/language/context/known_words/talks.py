"""今天找张明谈心，他说改天: whether a talk of his own has been [decision 141]."""

import re

from bot.language.context.known_words.little import LITTLE, is_not_over
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Reading
from bot.language.marking.marks import (
    DAY,
    NAME,
    NUMBER,
    PART,
    TIME,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_HAS_TALKED = phrase(
    f"[谈聊唠心话天流通][了过完]|[了过完][^，。]{{0,3}}[谈聊心话]|已|[登记补]|刚|[心话]{NUMBER}次"
)
_ONLY_ABOUT_IT = phrase(f"[跟和与找同谈聊心话]|对象|时间|内容|地点|办公室|一?下|[登记]|{LITTLE}")
_OF_ANOTHERS_TALK = phrase(
    f"^[替给帮]{NAME}[报补登记]|^{NAME}(?:{DAY}|{PART})*[跟和与]{NAME}|^{NAME}{NAME}(?:{DAY})*谈|谈话人：?{NAME}"
    "|^(?!.*(?:谈[心话]|思想)).*[谈聊]了，.*(?:案子(?![多太压])|调解|宣判|当事人)"
    "|^[^，。]{2,8}[谈聊]过了，(?![^，。]*(?:[登记补]|思想|谈[心话]))"
)
"""Or of one that only leads to something else."""
_IS_PROPOSED = phrase(f"^[^了过]*(?:就[和跟找]{NAME}谈[心话]|谈[心话]吧|[叫喊]我)。?$")
_WITH_EACH = phrase("都|各|分别")
_AGREES_TO_IT = phrase("^(?:那|[好行][的吧]?，)我")


def has_talked(said: Said, talk: Reading) -> bool:
    """With no word that it has been, whatever else is said may tell why it was not, or when it will be."""
    if (
        "by" not in talk.slots
        and said.speaker not in said.known()
        and said.has(_OF_ANOTHERS_TALK)
        and not said.has(_WITH_EACH)
    ):
        return False
    if is_not_over(said, talk) or said.has(_IS_PROPOSED):
        return False
    if said.has(_HAS_TALKED) or talk.slots.get("date", "~") < str(said.today):
        return True
    others = CLAUSE.findall(said.text)[1:]
    is_known_to_be_over = all(is_known(one, _ONLY_ABOUT_IT) and not re.search(TIME, one) for one in others)
    return is_known_to_be_over and not said.has(_AGREES_TO_IT)
