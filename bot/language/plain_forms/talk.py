"""孙涛周一迟到了，刚找他谈了话: why a talk was held and of what is not kept, and names neither its day nor a deed."""

from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WORDS = f"[^，。；？ 吗谈聊{NAME[1:-1]}{LENGTH[1:-1]}]"
_WHAT_HE_DID = f"(?:{PART}|的|{EVENT}|开会|又|无故)*(?:{away.LATE}|{away.ABSENT}|早退)"
_ITS_OCCASION = phrase(
    f"^({NAME}){DAY}{_WHAT_HE_DID}(?:{EVENT}|了)*，(我?(?:刚才?|刚刚|已经?)[找和跟与])[他她](?=谈)"
)
_ON_ACCOUNT_OF = phrase(
    f"(?:就(?![在是])|针对)(?![^，。]*因为){_WORDS}{{2,14}}(?:原因|问题|的事|一事)(?=[找和跟与]{NAME}[^，。]{{0,3}}谈)"
)
_OF_WHAT = phrase(
    f"([找和跟与]{NAME}谈(?:了谈|了?[心话]了?))"
    f"(?:，主要是(?!{DAY}(?!的)){_WORDS}{{2,14}}|(?:，说了|(?<=了谈)){_WORDS}{{2,12}}的(?:事情?|安排|问题))。?$"
)


def without_what_it_was_about(said: Said) -> Said:
    if "谈" not in said.text:
        return said
    text = _ON_ACCOUNT_OF.sub("", _ITS_OCCASION.sub(r"\2\1", said.text))
    return said.part(_OF_WHAT.sub(r"\1", text))
