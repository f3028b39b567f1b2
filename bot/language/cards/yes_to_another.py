"""是保密培训; 党费没问题; 他的假同意了: a word for yes that is said of something that the card does not have [decision 189]."""

import re

from bot.language.intents import Intent, Waiting
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_IT_IS = phrase(
    "[是就](?!.*(?:[这那对是好行错样按照它定登记发报交批撤改办酱嘛咯啦哈呀啊哦呢滴哒嘞我你]|可以|确认|[恁如谢]))(?!的)"
    "(?P<what>[一-鿿]{2,8}?)的?。?"
)
_IS_FINE = "(?:我这边|[我都也就])*(?:没问题|没错|同意|可以|批了)"
_DECIDES = {Intent.APPROVE, Intent.REFUSE}
_OF_A_PROBLEM = {one for one in Intent if one.endswith("_item")}
_MATTERS = (
    (phrase(f"^(?P<what>党费){_IS_FINE}"), {Intent.LOG_DUES}),
    (
        phrase(f"(?=.*(?P<what>假))(?:.*?的请?假{_IS_FINE}|.*?同意[^，。 ]{{2,4}}[的请]假)"),
        {Intent.LEAVE, Intent.REVOKE, Intent.AMEND, *_DECIDES},
    ),
    (
        phrase("(?![^，。]*[让叫催]).*?(?<![他们])(?P<what>签收|退回|(?<![没])有异议)"),
        {Intent.ADD_FINDING, Intent.NOTIFY, Intent.REVOKE, *_DECIDES, *_OF_A_PROBLEM},
    ),
)
"""Each with the cards that it may be said of."""
_TO_THE_CARD = phrase("确[认定]|无误|[登记发]上?吧|^没错")
_TO_COMPARE = phrase("对(?:[账比照]|一?[下对])[吧。]*")


def is_of_something_else(said: Said, waiting: Waiting) -> bool:
    if waiting.question or _TO_THE_CARD.search(said.words):
        return False
    deeds, on_it = {one.intent for one in waiting.readings}, str([one.slots for one in waiting.readings])
    if _begins_with_another(said, on_it):
        return True
    others = (words.match(said.words) for words, its in _MATTERS if deeds.isdisjoint(its))
    named = [found["what"] for found in (_IT_IS.fullmatch(said.text), *others) if found]
    is_its_leave = any(one.name in on_it for one in said.known())
    return bool(_TO_COMPARE.fullmatch(said.words)) or any(
        not is_its_leave if one == "假" else one not in on_it for one in named
    )


def _begins_with_another(said: Said, on_it: str) -> bool:
    """孙涛我问过了，让他去吧; not 书记说可以."""
    first = said.first(NAME) if re.match(NAME, said.text) else None
    if first is None:
        return False
    person = first.person
    return (
        person is not None
        and person.name == first.words
        and person.name not in on_it
        and not said.has(_HAS_AGREED)
    )


_HAS_AGREED = phrase(f"^{NAME}(?:同志)?(?:也|已经)*(?:说|看过|核对|同意|点头)")
