"""刘洋的假同意，孙涛那个等我问清楚再说: what is supposed, put off or asked in a clause about something else does not govern the deed [talk 32]."""

from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.marking.marks import ITEM, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed import rivals
from bot.language.weighed.deeds import DEEDS

_CLAUSE = phrase("[^，。；！？\n ]+[，。；！？\n ]*")
_GOVERNS_ALL = phrase(
    "如果|(?<![主重需])要是|假[如使设]|万一|除非|只要|的话|听说|据说|比如|举个?例|测试|假装|梦|玩笑"
)
_ONLY_MEANT = phrase("(?:本来|原本|原先)[还是都]*(?:想|打算|准备)")
_HAS_ITS_SUBJECT = phrase(f"^[^等问跟和]{{0,2}}(?:{NAME}|{ITEM})")
_REPORTS = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LOG_TALK})


def of_the_deed(said: Said, found: Sequence[Reading]) -> Said:
    """Without the clauses that are about another day, person or item than its readings; all of it where none is left that tells the deed."""
    deed, clauses = DEEDS.get(found[0].intent), _CLAUSE.findall(said.text)
    if deed is None or _GOVERNS_ALL.search(said.words):
        return said
    rest = said.part("".join(one for one in clauses if not _is_of_something_else(said.part(one), found)))
    return rest if deed.words.search(rest.words) else said


def _is_of_something_else(clause: Said, found: Sequence[Reading]) -> bool:
    """What has been done stays done. What is asked for or decided may be hedged by any clause that has no subject of its own."""
    named = [rivals.is_in(found, one, clause) for one in rivals.all_named(clause)]
    if any(named):
        return False
    of_another = bool(named) and (found[0].intent in _REPORTS or clause.has(_HAS_ITS_SUBJECT))
    return of_another or clause.has(_ONLY_MEANT)
