"""…，住院的李婧就算了: somebody is left out of a reminder in its last clause."""

from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_LET_OFF = phrase("算了|免了|不用|[不别甭]催")
_LETS_OFF = phrase(
    f"(?P<order>[^{NAME[1:-1]}]{{4,60}})[，。 ](?:[^，。]{{1,6}}的)?(?P<who>{NAME}(?:[、和跟]{NAME}){{0,5}})(?:同志)?(?:[^，。不没]{{2,5}}，[他她]?)?"
    "(?:就|先|这次|暂时){0,2}(?:算了|免了|不用(?:催|提醒|发)?了?|[不别甭]催了?)[吧哈。]*"
)


def let_off(said: Said) -> tuple[list[str], str]:
    """Their names, and the order before them, which names nobody."""
    found = _LETS_OFF.fullmatch(said.text)
    return (
        ([one.name for one in said.part(found["who"]).known()], said.plain(found["order"]))
        if found
        else ([], "")
    )
