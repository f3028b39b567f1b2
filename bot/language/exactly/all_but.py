"""除了李强都通知一下，明天穿正装: who is named is the one not to be told [decision 266]."""

from bot.language.exactly.addressees import may_oversee, named_in, to_these, whole_row
from bot.language.exactly.addressing import ALL, TO
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.text.secrecy import without_numbers

MAY_SPARE_SOME = phrase("除|不用了?[，,]其")
_SPARED = "(?:除了?(?P<who>[^，。：]{2,24}?)(?:[以之]?外)?|(?P<he>[^，。：]{2,24}?)就?不用了?(?=，))"
_THE_OTHERS = "，?(?:(?:其[他余]|别)的?(?:人|同志|支部)?都?|都)(?:通知|告诉|发|说)(?:一?声|一下|下(?![周午班个])|(?=：))"
_WORDS = "(?P<words>[^，。： 了过].{3,120}?)"
_FORMS = (
    phrase(f"{_SPARED}{_THE_OTHERS}[，： ]?{_WORDS}。?"),
    phrase(f"{_WORDS}[，。]{_SPARED}{_THE_OTHERS}[吧。]*"),
    phrase(f"通知(?:大家|各支部)[，：]?{_WORDS}，(?P<who>(?P<he>[^，。：]{{2,24}}))除外。?"),
)
_HAS_ITS_OWN_WAY = phrase("[委大组活]会|开会|党[课日]|学习(?![资材笔心])|补学|整改|签到|[吗么？]")


def to_all_but(said: Said) -> Understanding | None:
    """Only of those who are called by their names, or of branches."""
    found = next(filter(None, (one.fullmatch(said.words) for one in _FORMS)), None)
    if found is None or _HAS_ITS_OWN_WAY.search(found["words"]):
        return None
    row = whole_row(found["who"] or found["he"], said)
    spared = named_in(row)
    if not spared or not all(named_in([one]) for one in row):
        return None
    everybody = {} if may_oversee(said) and "names" not in row[0] else {TO: ALL}
    slots = to_these({WORDS: without_numbers(found["words"])}, [everybody], spared)
    return Understanding((Reading(Intent.NOTIFY, slots),))
