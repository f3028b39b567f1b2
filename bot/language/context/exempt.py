"""产假休完了; 免于参加到什么时候: who is exempt speaks of that, and it is no leave that was filed here [decision 184]."""

from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.phrase import phrase

EXEMPTION = "exemption"
_BY_ITS_NAME = phrase("免于参加|恢复(?:参加|正常参加|组织生活)")
_IS_BACK = phrase("[休产病]假(?:已经?)?(?:结束|休完|满|回来)|休完[产病]?假|(?:已经|刚)(?:回来上班|返岗|复工)")
_LEADS_TO_NO_MORE = phrase(
    "^[^，。]*(?:[假班岗工满]|结束|休完|回来)[了啦。！]*$|缺了|落下|[要用]不[要用]补|[要用]补|名册"
)
"""Else that she is back only leads to something."""
_OF_SOMETHING_ELSE = phrase("[他她]|谁|哪些人|意思|[什啥]么?[叫是]|提醒")


def of_his_exemption(text: str, usual: Understanding) -> Reading | None:
    """Never in the place of a deed."""
    is_of_it = _BY_ITS_NAME.search(text) or (_IS_BACK.search(text) and _LEADS_TO_NO_MORE.search(text))
    if not is_of_it or _OF_SOMETHING_ELSE.search(text):
        return None
    intents = {one.intent for one in usual.readings}
    is_a_deed = usual.asked is None and not intents.isdisjoint(WRITES - {Intent.UNMUTE, Intent.REVOKE})
    if is_a_deed or Intent.REFUSE_SECRET in intents:
        return None
    return Reading(Intent.QUERY_OWN, {"what": EXEMPTION})
