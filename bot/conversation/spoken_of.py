"""The session that is being spoken of: the one that this person was shown last, by an answer or a reminder.

Whoever reads 明天下午支委会 and says 我去不了 means that one.
"""

from collections.abc import Sequence
from datetime import datetime, time, timedelta

from bot import wording
from bot.affairs.notices_in_words import LATELY
from bot.chat import Reply
from bot.conversation.in_private import privacy_notice
from bot.conversation.router import Message
from bot.language.context import how_it_went, replies
from bot.language.context.referring import (
    is_bare,
    points_back,
    reports_without_its_meeting,
    session_named,
    with_session,
)
from bot.language.intents import Asked, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.language.understand import Reader
from bot.store.work import Work

LAST_FEW = 4
FRESH = timedelta(minutes=30)
"""So long an answer is still before one's eyes; a reminder is all day, if nothing came after it."""
LONGEST = 400
"""A longer text is a list."""


def of_what_was_shown(
    message: Message, understanding: Understanding, said: Said, work: Work, reader: Reader
) -> Understanding | None:
    """The message with the day and the meeting that it leaves out; None where it leaves out none, or they are not known."""
    leans = points_back(said) or is_bare(said, understanding)
    if not leans and not reports_without_its_meeting(said, understanding):
        return None
    if any(WORDS in one.slots for one in understanding.readings):
        return None  # they go out as they were said
    shown = shown_last(message, work)
    if not leans and not replies.is_a_roll(shown):
        return None
    session = session_named(reader.marked(shown, message.sender, message.at)) if shown else ""
    if not session or (
        session.startswith(("今天", wording.day(message.today))) and said.says(Cue.NOT_OF_TODAY)
    ):
        return _which_day(understanding, said) if points_back(said) else None
    found = reader.closely(with_session(said, session), message.sender, message.at)
    if found.readings[0].intent is Intent.CANCEL_MEETING and message.particulars.names(
        "不批", "不准", "不同意"
    ):
        return None  # 这次不批 is of a leave
    if understanding.readings[0].slots.get("document") not in (None, found.readings[0].slots.get("document")):
        return None  # 这次检查的材料
    is_no_study = reader.marked(session, message.sender, message.at).event() is None
    if is_no_study and (understanding.readings[0].intent, found.readings[0].intent) == (
        Intent.CHECK_IN,
        Intent.LOG_STUDY,
    ):
        return None  # 我也去了, behind the day of a talk
    offers = found.asked is not None and any(choice.readings for choice in found.asked.choices)
    clear = found.asked is None and found.readings[0].intent is not Intent.OTHER
    return found if clear or offers else None


def of_the_last_answer(message: Message, work: Work) -> Understanding | None:
    """最迟到几号, 书记看见了没有: of the term that it names, of the leave that it passed on."""
    if message.says(Cue.ONLY_BY_WHEN):
        terms = replies.terms_in(shown) if not replies.is_a_card(shown := shown_last(message, work)) else ""
        return Understanding((Reading(Intent.OTHER, {"kind": "by when", "terms": terms}),))
    if message.says(Cue.HAS_HE_LOGGED_IT) and replies.says_who_logs_a_talk(shown_last(message, work)):
        return Understanding((Reading(Intent.QUERY_OWN, {"what": "talks"}),))
    if message.says(Cue.HAS_HE_SEEN_IT) and replies.awaits_approval(shown_last(message, work)):
        return Understanding((Reading(Intent.QUERY_OWN, {"what": "leave"}),))
    urges = message.says(Cue.FOR_ME_URGED) and not (message.sender.offices or message.sender.roles)
    if urges and replies.awaits_approval(shown_last(message, work)):
        return Understanding((Reading(Intent.NOTIFY, {"what": "leave"}),))
    return None


def _which_day(understanding: Understanding, said: Said) -> Understanding | None:
    """那天我去了, and no day was spoken of: it is not today."""
    reading = understanding.readings[0]
    by_its_subject = reading.intent is Intent.MAKE_UP and said.says(Cue.THAT_ONE_ABOUT)
    if understanding.asked is not None or reading.intent not in _OF_A_DAY or by_its_subject:
        return None
    slots = {name: value for name, value in reading.slots.items() if name != "date"}
    return Understanding((Reading(reading.intent, slots),), Asked("请问是哪一天？", lacks="date"))


_OF_A_DAY = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LEAVE, Intent.LOG_MEETING})


def before_his_eyes(message: Message, work: Work) -> str:
    """All that was pushed to him since he last had an answer; else that answer. What he quotes is all he looks at."""
    if message.quoted:
        return message.quoted
    midnight = datetime.combine(message.today, time(0), message.at.tzinfo)
    answer = work.inbox.last_answer(str(message.address), midnight)
    pushed = work.promises.told_since(message.address.private, answer[1] if answer is not None else midnight)
    if (
        answer is not None
        and not pushed
        and message.at - answer[1] > FRESH
        and how_it_went.puts_it_off(answer[0].text)
    ):
        return ""  # he has been at another one since the last push
    return "\n".join(one.text for one in pushed if one != privacy_notice(message.address)[1]) or shown_last(
        message, work
    )


def last_pushed(message: Message, work: Work, since: datetime) -> tuple[Reply, datetime] | None:
    """None in a group: what he was told in private, such as the branch drawn for a spot check, is no subject there."""
    return None if message.address.chat else work.promises.last_to(message.address, since)


def shown_last(message: Message, work: Work) -> str:
    """The text of the newest answer or push in this chat, if it is still fresh; or the one that is quoted."""
    if message.quoted:
        return message.quoted
    midnight = datetime.combine(message.today, time(0), message.at.tzinfo)
    answer = work.inbox.last_answer(str(message.address), max(midnight, message.at - FRESH))
    pushed = last_pushed(message, work, midnight)
    newest = max((one for one in (answer, pushed) if one is not None), key=lambda one: one[1], default=None)
    return newest[0].text if newest is not None and len(newest[0].text) <= LONGEST else ""


def shown_before_the_notice(message: Message, work: Work) -> str:
    """The same; the notice about data, which follows somebody's first answers, does not come between them and him."""
    shown = shown_last(message, work)
    if shown != privacy_notice(message.address)[1].text:
        return shown
    answer = work.inbox.last_answer(str(message.address), message.at - FRESH)
    return answer[0].text if answer is not None else ""


def naming(message: Message, work: Work, names: Sequence[str]) -> list[str]:
    """The last few answers that name one of these people, the newest first."""
    lately = work.inbox.answers(str(message.address), message.at - FRESH, LAST_FEW) if names else []
    return [one.text for one, _ in lately if any(name in one.text for name in names)]


EXCHANGES = 60


def receipt_of_the_last_sent(message: Message, work: Work) -> str:
    """Of the newest notice, reminder or word that he has had sent lately; empty where there is none."""
    answers = work.inbox.answers(str(message.address), message.at - LATELY, EXCHANGES)
    return next((one.text for one, _ in answers if replies.has_sent(one.text)), "")
