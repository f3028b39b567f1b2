"""1号李娜 2号李强 3号我自己来: a list of problems and of who takes each."""

from bot.domain.people import Person
from bot.language.marking.marks import DAY, ITEM, NAME, NUMBER
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_EACH = phrase(
    f"(?P<which>(?:(?:{DAY}|{ITEM})[、和跟]?)+|[这那][个条]|(?P<place>第{NUMBER}[个项])|^)[，： ]?[也都就还]?是?(?:改?(?:交?给|[由让归])|换成?|改成|责任人是?)?"
    f"(?P<who>{NAME}|[他她]|我自?己?)(?:同志)?[来去]?(?:负责|牵头|[改办弄管])?吧?[，。；、 ]*"
)
_SLIPPED = phrase("^(?:(?:[哦啊]|不对|错了|说错了|算了|等等|收到了?|知道了|好的)[，。 ]*)+")
THIS_ONE = ""
"""It stands for the number of the one that was just shown."""
AT_PLACE = "@"
"""Before a number that is a place in the list just shown."""
_A_NUMBER = phrase(rf"\d+|[{CHINESE}]+")


def who_takes_which(said: Said, spoken_of: Person | None) -> dict[str, Person]:
    """By the problem's number; nothing where the message says anything else. 她 is who was `spoken_of`."""
    found: dict[str, Person] = {}
    text = _SLIPPED.sub("", said.text)
    if _EACH.sub("", text) or (text == said.text and len(_EACH.findall(text)) < 2):
        return {}
    for one in _EACH.finditer(text):
        who = one["who"]
        spoken_of = said.speaker if who[0] == "我" else spoken_of if who in "他她" else said.who(who)
        if spoken_of is None:
            return {}
        numbers = [str(small(each)) for each in _A_NUMBER.findall(said.marks.plain(one["which"]))]
        numbers = [AT_PLACE + each for each in numbers] if one["place"] else numbers
        found |= dict.fromkeys(numbers or [THIS_ONE], spoken_of)
    return found
