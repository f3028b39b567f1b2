"""要开庭; 我要出差: words that only tell why, once staying away has been spoken of [decision 147]."""

from bot.language.marking import away
from bot.language.marking.marks import ANY_MARK
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_TELLS_WHY = phrase(
    f"(?:因为|是|我|俺|那天|[要得有去在个]){{0,6}}(?:{away.REASON}|[跟排]庭|庭|生病|有事){{1,3}}[了啊呀呢。]*"
)


def only_tells_why(said: Said) -> bool:
    return not said.asks and not ANY_MARK.search(said.text) and _TELLS_WHY.fullmatch(said.words) is not None
