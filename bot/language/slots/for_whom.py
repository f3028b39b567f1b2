"""…给他补个假; …，我请个假: whoever else is named on the way, the request itself says whom it is for [decision 95]."""

import re

from bot.domain.people import Person
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_OF_IT = f"(?:{DAY}|{PART}|{EVENT}|{NUMBER}|[也都先再就的把个上下这那次]|直接|一下)*"
_DEED = f"{_OF_IT}(?:[记补请报登签录算]{{1,2}}{_OF_IT}(?:[请病事公]?假|签到?|到|补学|自学)|(?:签上?|登记上?|[记报录登补](?:上|{NUMBER}下|一下)|请了)(?={NUMBER}?下?[吧啊哈]?(?:$|[，。 ])))"
_FOR_HIM = phrase(
    f"(?<![别不能要用该交递发还转留传借丢])[给帮替代](?:[他她](?P<several>们|俩)?)[俩仨]?(?:{NUMBER}个人?)?{_DEED}"
)
_END = "[上了吧啊哈。]*$"
_IN_SO_MANY_WORDS = phrase(
    f"(?:^|[，。 ]|那|所以|先)(?:我(?:就|得|想|要|只能|只好)*(?:请(?:个|{NUMBER}个?)?假|不去了|[去来]不了)|给我请个?假){_END}"
)
_ASKS_THE_BOT = phrase(f"(?:[给帮]我|麻烦)(?:[补请记]个?假|补(?:上|个?签到?)){_END}")
_TELLS_OF_HIMSELF = phrase(f"(?<![给帮替跟和让向对])我(?:{DAY}|{PART}|那天|当时)*(?:[在去到]|出差|开庭)")
_HIMSELF_TOO = phrase(
    f"我(?:自己|本人)?{_OF_IT}(?:也|得|要|想|就)*(?:[去来]不了|不去|签到|到了|自学|[学补][学了完])(?![^，。]*[他她])|我(?![替帮给代])[^，。他她]*(?:假|不了)|[给帮]我{_DEED}"
    f"|我们?(?:俩|两|都)|我也(?!是|不知|刚|才)|[他她]们?也{_DEED}|{NAME}也|(?:我[和跟、]{NAME}|{NAME}[和跟、]我)[^，。]*(?:都|一[起块])|^[^{NAME[1:-1]}]*(?:假|不了|[自补]学|到了)"
)
_HAS_A_REQUEST = phrase(
    f"{NAME}(?!同志?说|说)[^。我]*(?:假|不了|不来|没[来到签]|迟到|缺席)|{NAME}说[他她]|[和跟、]我(?![说讲打汇请])|我[和跟、]{NAME}|我也"
)
_GOES_ON_OF_HIS_OWN = phrase("[，。 ].*(?:我(?!不用)|假|不了|[自补]学)")
_A_ROW = phrase(f"{NAME}(?:同志)?(?:[、和跟与]?{NAME})+")


def for_others(said: Said) -> list[str]:
    """The marks of those whom 他 or 他们 stands for; none where that is not plain, or he asks for himself as well."""
    request = _FOR_HIM.search(said.text)
    if request is None or said.has(_HIMSELF_TOO):
        return []
    if _GOES_ON_OF_HIS_OWN.search(said.text, request.end()):
        return []
    before = said.text[: request.start()]
    named = {said.marks.value(one).words: one for one in re.findall(NAME, before)}
    row = _A_ROW.search(before)
    is_plain = len(named) == (len(re.findall(NAME, row[0])) if row and request["several"] else 1)
    return list(named.values()) if is_plain and bool(row) == bool(request["several"]) else []


_NOT_OF_HIMSELF = f"^(?!.*我(?:{DAY}|{PART})*[也都]?(?:[去来到]了|参加|签))"
_ASKED_TO_SIGN = phrase(f"{_NOT_OF_HIMSELF}(?!签|到了).*[让叫托]我[帮代替]忙?[他她]?签")
_HE_WAS_THERE_TOO = phrase(
    f"{_NOT_OF_HIMSELF}.*也(?:[去来到]|参加)了.*(?<![别用要])(?:[给帮替代][他她]也?|[让叫托]我[帮代替]忙?)[报签记登]"
)


def there_too(said: Said) -> list[Person]:
    """老时也去了，给他也报一下: the one who is named, by however many names; the speaker tells nothing of himself."""
    others = list(dict.fromkeys(one for one in said.known() if one != said.speaker))
    return others if len(others) == 1 and said.has(_HE_WAS_THERE_TOO) else []


def is_asked_to_sign(said: Said) -> bool:
    """他手机没电了让我帮签一下: whoever it is, it is not the speaker."""
    return said.has(_ASKED_TO_SIGN)


def is_for_himself(said: Said) -> bool:
    """It ends with a request of his own, and has none for anybody else."""
    asks = said.has(_IN_SO_MANY_WORDS) or (said.has(_ASKS_THE_BOT) and said.has(_TELLS_OF_HIMSELF))
    return asks and not said.has(_HAS_A_REQUEST) and not said.has(_FOR_HIM)
