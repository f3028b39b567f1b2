"""书记把我叫去聊了半小时，问我有啥困难，叫我登一下: a talk that a colleague has had with him, told as a story [decision 249]."""

from bot.language.intents import SHOWN_FIRST, WRITES, Intent, Understanding
from bot.language.marking import mood
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

WANTS_IT_DOWN = phrase(
    "(?<![别不用没])(?:[登记]一?下子?|[登记]上|登记|记录(?:在案|一下)|报备|报一[下声])(?:一下)?[吧啊呗哈]?(?:，[^，。]{0,6})?。?$"
)
LONGEST = 100
_WITH_HIM = phrase(
    f"({NAME})(?:同志|组长)?[^，。我俺没不要想]{{0,4}}[把找约跟和叫喊同与][我俺](?![们的])[^，。没不]{{0,12}}?(?:谈|聊|唠)"
)
_IS_ONE = phrase("谈.?[心话]")
_HAS_BEEN = phrase("[谈聊唠][了得完过]|[心话](?:了|来着)")
_WILL_BE = phrase("还没|没[谈聊]成|改天|打算|准备|到时候|不算|[别不]用?[记登]")


def talked_with(said: Said, usual: Understanding) -> Understanding:
    """On a card; as `usual` where that has found a deed, or who or when is in doubt."""
    found = _WITH_HIM.search(said.text)
    is_told = found and _IS_ONE.search(said.words) and _HAS_BEEN.search(said.words)
    if not found or not is_told or _WILL_BE.search(said.words) or len(said.words) > LONGEST:
        return usual
    if any(one.intent in WRITES for one in usual.readings) or mood.forwarded(said.words):
        return usual
    he, head = said.marks.value(found[1]).person, said.part(said.text[: found.end()])
    day = head.glance(Tense.PAST) or (said.today if "刚" in head.words else None)
    if he in (None, said.speaker) or day is None or day > said.today or len(set(head.values(DAY))) > 1:
        return usual
    return Understanding((reading(Intent.LOG_TALK, date=day, names=[he.name], **{SHOWN_FIRST: True}),))
