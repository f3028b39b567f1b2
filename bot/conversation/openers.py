"""Who only says what he is about to do is asked for the rest [decision 114]."""

from bot.affairs import announcements
from bot.conversation import whom
from bot.conversation.by_themselves import noted
from bot.conversation.just_planned import last_plan
from bot.conversation.router import Message
from bot.conversation.spoken_of import FRESH
from bot.domain.activity import EVENT_NAMES
from bot.domain.permissions import may_rank
from bot.language.context import openers
from bot.language.exactly.addressing import ALL, PASSED_ON, TO
from bot.language.intents import WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

ANY_WORDS = "请带上笔记本"


def as_it_is_begun(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    by = message.sender
    if message.address.chat or not alone.readings or any(WORDS in one.slots for one in alone.readings):
        return None
    if alone.asked is None and alone.readings[0].intent in WRITES - {Intent.NOTIFY}:
        return None
    if openers.begins_his_study(said.words):
        return noted("好的，请说学了什么、多久，如“昨天自学党章一小时”。")
    if (
        (words := openers.opinion(said.words)) is not None
        and not by.roles
        and (secretary := whom.secretary(message))
    ):
        told = reading(
            Intent.NOTIFY, what="event", names=[secretary], **{TO: PASSED_ON, WORDS: words or None}
        )
        asked = Asked(f"请讲。确认后我以您的名义原样转告支部书记{secretary}同志。", fills=WORDS)
        return Understanding((told,), None if words else asked)
    if may_rank(by) and (words := openers.for_all_branches(said.words)) and not _is_urged(alone, said):
        return Understanding((reading(Intent.NOTIFY, **{WORDS: words}),))
    if (
        openers.begins_a_notice(said.words)
        and (by.offices or may_rank(by))
        and _is_of_nothing_yet(message, work)
    ):
        meeting = None if may_rank(by) else announcements.meant(work, message.house, by, message.at, None)
        its_own = f"要发开会的通知，请说“通知大家{EVENT_NAMES[meeting.event]}”。" if meeting else ""
        to_whom = "各支部书记" if may_rank(by) else "本支部同志"
        notice = reading(Intent.NOTIFY, what="event", **{TO: None if may_rank(by) else ALL})
        return Understanding(
            (notice,), Asked(f"请说通知的内容。确认后原样发给{to_whom}。{its_own}", fills=WORDS)
        )
    return _to_them(message, said, work) if openers.names_who_is_told(said.words) else None


def _to_them(message: Message, said: Said, work: Work) -> Understanding | None:
    """通知二组: who they are is read as it would be before any words."""
    read = message.reader.closely(f"{said.words.rstrip('。')}：{ANY_WORDS}", message.sender, message.at)
    told = read.readings[0]
    if told.slots.get(WORDS) != ANY_WORDS or not _is_of_nothing_yet(message, work):
        return None
    without = Reading(told.intent, {name: value for name, value in told.slots.items() if name != WORDS})
    return Understanding((without,), Asked("请说内容，确认后原样发出。", fills=WORDS))


def _is_urged(alone: Understanding, said: Said) -> bool:
    """What they owe has a reminder of ours."""
    return alone.readings[0].slots.get("what") not in (None, "event") or openers.tells_what_is_owed(
        said.words
    )


def _is_of_nothing_yet(message: Message, work: Work) -> bool:
    """After a plan or a list it is the notice of that."""
    before = work.inbox.last_answer(str(message.address), message.at - FRESH)
    return last_plan(message, work) is None and before is None
