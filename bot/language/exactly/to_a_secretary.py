"""叫孟庆山补登8月支委会; 叫雷震下午到我办公室来: what the organ committee wants of somebody whom it names, and no finding."""

from bot.domain.people import Office, Person
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

_HAS_HIM = phrase("(?<![不别])(?:[叫让请喊催]|提醒|通知)(?:一下)?(?:第?.{1,3}支部的?)?$")
_TO_LOG = phrase("(?:赶紧|尽快|抓紧)?(?:补登记?|补上?(?=[，。]|$))")
_TO_COME = phrase("[^，。：]{0,14}(?:到我办公室|来找我|来一趟)[^，。]*")
_IS_A_FINDING = phrase("问题|限期|整改|一般|较重|严重")


def wanted_of_him(said: Said, who: Person) -> Understanding | None:
    """None where he is not told to log a meeting of his branch, or to come."""
    before, _, behind = said.words.partition(who.name)
    if not _HAS_HIM.search(before) or said.asks:
        return None
    behind = behind.removeprefix("同志")
    if to_come := _TO_COME.match(behind):
        return Understanding(
            (reading(Intent.NOTIFY, names=[who.name], **{TO: PASSED_ON, WORDS: f"请{to_come[0]}"}),)
        )
    is_to_log = _TO_LOG.match(behind) and said.event() is not None and not _IS_A_FINDING.search(said.words)
    if not is_to_log or Office.SECRETARY not in who.offices:
        return None
    owed = {"event": said.event_code(), "within": said.span(Tense.PAST)}
    return Understanding((reading(Intent.NOTIFY, what="branches", branch=who.branch, **owed),))
