"""产假休完了; 免于参加到什么时候: who is exempt speaks of that, and it is no leave that was filed here [decision 184]."""

from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.phrase import phrase

EXEMPTION = "exemption"
_OF_IT = phrase(
    "免于参加|恢复(?:参加|正常参加|组织生活)|[休产病]假(?:已经?)?(?:结束|休完|满)|休完[产病]?假|(?:已经|刚)(?:回来上班|返岗|复工)|[产病休]假回来"
)
_OF_SOMETHING_ELSE = phrase("[他她]|谁|哪些|意思|[什啥]么?[叫是]")
_HAVE_THEIR_ANSWER = frozenset(
    {Intent.QUERY_CALENDAR, Intent.QUERY_MATERIAL, Intent.QUERY_STANDING, Intent.EXPORT, Intent.REFUSE_SECRET}
)


def of_his_exemption(text: str, usual: Understanding) -> Reading | None:
    """Not in the place of a deed, or of a question about something else, that it only leads to."""
    if not _OF_IT.search(text) or _OF_SOMETHING_ELSE.search(text):
        return None
    intents = {one.intent for one in usual.readings}
    is_a_deed = usual.asked is None and not intents.isdisjoint(WRITES - {Intent.UNMUTE, Intent.REVOKE})
    if is_a_deed or "提醒" in text or not intents.isdisjoint(_HAVE_THEIR_ANSWER):
        return None
    return Reading(Intent.QUERY_OWN, {"what": EXEMPTION})
