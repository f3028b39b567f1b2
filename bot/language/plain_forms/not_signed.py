"""张明来了，就是没签上: who was there and did not sign in is not absent."""

from bot.language.marking.marks import DAY, EVENT, NAME, PART, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ROW = f"{NAME}(?>(?:[、和跟]?{NAME}){{0,8}})"
_BUT = "[， ]?(?:就是?|只是|不过|但是?)?"
_DID_NOT_SIGN = (
    "(?:(?:手机没电了?|[没忘]带手机|网不好|没信号)[， ]?)?(?:没有?|忘了?记?|漏了?)(?:签[到上]?|扫上?码|打上?卡)了?"
    "(?=[，。； ]|$|你?[给帮][他她])"
)
_HE_CAME = phrase(f"({_ROW}(?:其实|是|也|都)*)(?:人?[来到][了的]|参加了|人在|在场)的?{_BUT}{_DID_NOT_SIGN}")
_ALL_CAME = phrase(f"(都[到来]齐?了|全员?到齐?了?|到齐了){_BUT}{_ROW}{_DID_NOT_SIGN}。?$")
_OF_THE_OTHERS = phrase("其[他余它]|别[的人]|剩")


def there_all_the_same(said: Said) -> Said:
    """Of a session that is named: of the one in which they sit, it is a wish to have them signed in."""
    if not said.marks.has(MarkKind.NAME) or not said.speaker.offices or said.event() is None:
        return said
    text = _HE_CAME.sub(r"\1来了", said.text)
    text = text if said.has(_OF_THE_OTHERS) else _ALL_CAME.sub(r"\1", text)
    return said if text == said.text else said.part(text)


_ONLY_THAT = phrase(
    f"{DAY}{PART}?的?{EVENT}[， ]?{NAME}(?:其实|是|也)*[来到]了的?[，。]?(?:你?[给帮][他她]补[^，。]{{0,3}}。?)?"
)


def only_tells_that_he_came(said: Said) -> bool:
    return _ONLY_THAT.fullmatch(said.text) is not None
