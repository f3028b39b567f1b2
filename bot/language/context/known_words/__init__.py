"""明天保姆请假; 快来签到; 李婧的总结我看了，可以: the word of the deed is plain, and what leads up to it is not ours [decision 141].

Whom or what else people speak of is past counting. The words that may stand before a deed, or beside the name of whom
a verdict is for, are not: with any other it is shown first.
"""

from collections.abc import Callable, Mapping

from bot.language.context.known_words import his_verdict, leave, presence, study, talks, undoing, verdicts
from bot.language.context.known_words.small_words import leave_no_doubt
from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said

_KNOWN: Mapping[Intent, Callable[[Said, Reading], bool]] = {
    Intent.LEAVE: leave.is_his_leave,
    Intent.CHECK_IN: presence.is_there,
    Intent.MAKE_UP: study.has_made_up,
    Intent.LOG_STUDY: study.has_studied,
    Intent.LOG_TALK: talks.has_talked,
    Intent.APPROVE: verdicts.is_on_his_request,
    Intent.REFUSE: verdicts.is_on_his_request,
    Intent.VERIFY_ITEM: verdicts.is_passed,
    Intent.RETURN_ITEM: his_verdict.is_his_verdict,
    Intent.EXTEND_ITEM: verdicts.is_asked_for_now,
    Intent.SUBMIT_ITEM: verdicts.is_handed_in,
    Intent.OBJECT_ITEM: verdicts.is_filed,
    Intent.REVOKE: undoing.is_of_all_of_it,
}


def is_in_known_words(said: Said, deed: Reading) -> bool:
    return (deed.intent not in _KNOWN or _KNOWN[deed.intent](said, deed)) and leave_no_doubt(said, deed)
