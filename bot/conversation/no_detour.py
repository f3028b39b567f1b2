"""What need not be asked: a card shows what would be written anyhow, and who asks how things stand wants nothing written."""

from bot.affairs.plans import agenda
from bot.affairs.today import on_now
from bot.conversation.router import Message
from bot.language.days import Tense
from bot.language.deciding import without_verdict
from bot.language.doubts import not_held, why_away
from bot.language.intents import WRITES, Asked, Intent, Reading, Understanding
from bot.language.marks import NAME
from bot.language.narrowing import narrowed
from bot.language.offering import is_shown_anyway, shall_i
from bot.language.phrase import phrase
from bot.language.said import Said
from bot.language.understand import Reader
from bot.store.work import Work

_HOW_FAR = phrase(
    "(?:交|报|改|换|补|弄|记|登|录|签|过|销|办|整改|处理|落实|启动|开始)(?:上来|上去|上|完|好|掉|号|齐)?了?(?:没有?|冇|冒|吗|么|不)[啊呀呢]?[。？]*$"
    "|(?:怎么样|咋样|咋回事|到哪一?步|什么情况|啥情况)了?[啊呀呢]?[。？]*$"
)
_WHAT_IT_IS = phrase("是(?:啥|什么|干[啥嘛什])|(?:啥|什么)(?:意思|叫|是)")
_OF_A_PROBLEM = frozenset(
    {Intent.ADD_FINDING, Intent.SUBMIT_ITEM, Intent.VERIFY_ITEM, Intent.EXTEND_ITEM, Intent.REOPEN_ITEM}
)


def without_detour(
    message: Message, understanding: Understanding, said: Said, reader: Reader, work: Work
) -> Understanding:
    """The same, or what is meant by it."""
    approved = _leave_that_is_granted(message, understanding, reader)
    if approved is not None:
        return approved
    asked_about = why_away(said) or not_held(said)
    if asked_about is not None:
        return Understanding((asked_about,))
    if _RESTORE.search(said.words):
        return Understanding((Reading(Intent.OTHER, {"kind": "restore"}),))
    if _is_only_late(understanding, said):
        return narrowed(said, Understanding((Reading(Intent.OTHER, {"kind": "late"}),)))
    if _has_come_after_all(message, understanding, said, work):
        return Understanding((Reading(Intent.CHECK_IN),))
    busy = _busy_that_day(message, understanding, said, work)
    if busy is not None:
        return busy
    asked = understanding.asked
    if asked is None or len(understanding.readings) != 1:
        return understanding
    (reading,) = understanding.readings
    if reading.intent not in WRITES or asked.text != shall_i(reading):
        return understanding
    if reading.intent in _OF_A_PROBLEM and _HOW_FAR.search(said.words):
        where = {"branch": reading.slots["branch"]} if "branch" in reading.slots else {}
        return Understanding((Reading(Intent.QUERY_ITEMS, where),))
    if reading.intent is Intent.OPEN_INSPECTION and _HOW_FAR.search(said.words):
        return Understanding((Reading(Intent.QUERY_MISSING, {"branch": "all", "duty": "inspection"}),))
    if _WHAT_IT_IS.search(said.words):
        return Understanding((Reading(Intent.QUERY_RULE, {"topic": message.text}),))
    return Understanding((reading,)) if is_shown_anyway(understanding) else understanding


_RESTORE = phrase(
    "[撤删]销?错了|恢复[^，。]{0,6}(?:那条|记录|登记)|(?:怎么|咋|为啥)又?把我[^，。]{0,8}[删撤]了"
)
_LATE = phrase(
    "迟到|(?:晚|迟)(?:一?[点会]儿?|[^，。]{1,4}分钟|个把小时)?(?:再)?(?:到(?!不)|来(?!不)|过[来去])"
)
_NOT_AT_ALL = phrase("假|扣分|不(?:能|想|再)?[来去参]|没法|无法|不了|不到|不及|不回")
_OF_HIMSELF = phrase("带个?话|说一声|转告|讲一声|^[^他她你谁]*我[^他她你谁们]*(?:晚|迟)")
_BUSY = phrase("开庭|[有个]庭|提审|出差|值班")
_CANNOT = phrase("赶不[回到过及]|[来去]不了|回不[来去]|参加不了|去医院|看病")
_MOVES = phrase("挪|推迟|推后|改[到成期]|延到|提前")
_OF_RECORDS = phrase("我的|查|看|多少|哪")


_IS_THERE_NOW = phrase("我(?:人|现在|这会儿)*(?:已经|现在)(?:到|在|坐)[^，。]{0,8}(?:了|会场|会议室)")


def _has_come_after_all(message: Message, understanding: Understanding, said: Said, work: Work) -> bool:
    """我已经到会议室了，假不请了: a check-in takes the day's leave back."""
    intents = {one.intent for one in understanding.readings} - {Intent.CHECK_IN}
    revokes = intents == {Intent.REVOKE} and "假" in said.words
    if (
        not revokes
        or not _IS_THERE_NOW.search(said.words)
        or said.glance(Tense.FUTURE) not in (None, said.today)
    ):
        return False
    return bool(on_now(work, message.house, message.sender, message.at))


def _is_only_late(understanding: Understanding, said: Said) -> bool:
    """我可能要晚到一会儿，您看可以吗: no leave is asked for."""
    if len(understanding.readings) != 1 or not _LATE.search(said.words) or _NOT_AT_ALL.search(said.words):
        return False
    (reading,) = understanding.readings
    asks_leave = reading.intent is Intent.LEAVE
    return asks_leave or (reading == Reading(Intent.OTHER) and _OF_HIMSELF.search(said.words) is not None)


def _busy_that_day(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """明天下午两点半开庭, 下午可能赶不回来: no meeting is planned, and nothing is asked; perhaps somebody cannot come."""
    busy, cannot = _BUSY.search(said.words), _CANNOT.search(said.words)
    reading, *others = understanding.readings or (Reading(Intent.OTHER),)
    plans = reading.intent is Intent.PLAN_MEETING and "event" not in reading.slots
    asks = reading.intent in (Intent.QUERY_OWN, Intent.OTHER) and not _OF_RECORDS.search(said.words)
    if (
        _MOVES.search(said.words)
        or others
        or not (plans or asks)
        or said.puts_a_question
        or not (busy or cannot)
        or said.first(NAME) is not None
    ):
        return None
    on = said.glance(Tense.FUTURE) or (said.today if cannot else None)
    if on is None or on < said.today or not agenda(work, message.house, message.sender.branch, on, on):
        return None
    why = {"reason": "official_duty"} if busy else {}
    return Understanding(
        (Reading(Intent.LEAVE, {"date": on.isoformat(), **why}),),
        Asked("要请假吗？请问是哪一项？", lacks="event"),
    )


def _leave_that_is_granted(
    message: Message, understanding: Understanding, reader: Reader
) -> Understanding | None:
    """董思源下午来不了，准了: asked for and granted in one breath, where no request of his waits."""
    offers = understanding.asked.choices if understanding.asked is not None else ()
    offered = (one for choice in offers for one in choice.readings)
    if not any(one.intent is Intent.APPROVE for one in (*understanding.readings, *offered)):
        return None
    rest = without_verdict(message.text)
    found = reader.read(rest, message.sender, message.at) if rest else None
    granted = found is not None and found.readings and all("name" in r.slots for r in found.readings)
    if found is None or not granted or {one.intent for one in found.readings} != {Intent.LEAVE}:
        return None
    return found
