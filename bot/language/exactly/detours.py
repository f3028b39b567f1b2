"""What need not be asked: a card shows what would be written anyhow, and who asks how things stand wants nothing written."""

from collections.abc import Callable

from bot.domain.permissions import RECORDING
from bot.language.choice.kinds import leaves_early
from bot.language.choice.offering import shall_i
from bot.language.exactly.doubts import not_held, why_away
from bot.language.exactly.narrowing import narrowed
from bot.language.exactly.side_by_side import of_each_named
from bot.language.intents import WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.activities import names_a_service
from bot.language.slots.deciding import without_verdict

SOON = 35
"""Days."""
Read = Callable[[str], Understanding]

_HOW_FAR = phrase(
    "(?:交|报|改|换|补|弄|记|登|录|签|过|销|办|整改|处理|落实|启动|开始)(?:上来|上去|上|完|好|掉|号|齐)?了?(?:没有?|冇|冒|吗|么|不)[啊呀呢]?[。？]*$"
    "|(?:怎么样|咋样|咋回事|到哪一?步|什么情况|啥情况)了?[啊呀呢]?[。？]*$"
)
_WHAT_IT_IS = phrase("是(?:啥|什么|干[啥嘛什])|(?:啥|什么)(?:意思|叫|是)")
_OF_A_PROBLEM = frozenset(
    {Intent.ADD_FINDING, Intent.SUBMIT_ITEM, Intent.VERIFY_ITEM, Intent.EXTEND_ITEM, Intent.REOPEN_ITEM}
)
_RESTORE = phrase(
    "[撤删]销?错了|恢复[^，。]{0,6}(?:那条|记录|登记)|(?:怎么|咋|为啥)又?把我[^，。]{0,8}[删撤]了"
)
_LATE = phrase(
    "迟到|(?:晚|迟)(?:一?[点会]儿?|[^，。]{1,4}分钟|个把小时)?(?:再)?(?:到(?!不)|来(?!不)|过[来去])"
)
_NOT_AT_ALL = phrase("假|扣分|不(?:能|想|再)?[来去参]|没法|无法|不了|不到|不及|不回")
_OF_HIMSELF = phrase("带个?话|说一声|转告|讲一声|^[^他她你谁]*我[^他她你谁们]*(?:晚|迟)")


def without_detour(said: Said, understanding: Understanding, read: Read) -> Understanding | None:
    """What is meant by it; None where that is what was read."""
    asked_about = why_away(said) or not_held(said)
    if asked_about is not None:
        return Understanding(of_each_named(said, asked_about))
    if _RESTORE.search(said.words):
        return Understanding((Reading(Intent.OTHER, {"kind": "restore"}),))
    if _is_a_service_ahead(understanding, said):
        return Understanding((Reading(Intent.OTHER, {"kind": "service ahead"}),))
    if _only_leaves_early(understanding, said):
        return Understanding((Reading(Intent.OTHER, {"kind": "early"}),))
    if _is_only_late(understanding, said):
        return narrowed(said, Understanding((Reading(Intent.OTHER, {"kind": "late"}),)))
    if [one.intent for one in understanding.readings] == [
        Intent.LEAVE,
        Intent.REVOKE,
    ] and not _INSTEAD.search(said.words):
        taken_back = understanding.readings[1]  # …能赶回来，之前的假不用了: no leave is asked for
        return Understanding((taken_back,), Asked(shall_i(taken_back)))
    if _asks_of_dues(said, understanding):
        return Understanding(
            (
                Reading(
                    Intent.QUERY_MISSING,
                    {
                        "branch": said.branch_name(),
                        "duty": "dues",
                        "period": understanding.readings[0].slots["period"],
                    },
                ),
            )
        )
    if gist := _nothing_to_log(said, understanding):
        return Understanding((Reading(Intent.HELP, {"what": gist}),))
    return _leave_that_is_granted(said, understanding, read) or _only_asks(said, understanding)


def _asks_of_dues(said: Said, understanding: Understanding) -> bool:
    """党费收得咋样了: nothing in it says that they are complete."""
    told = understanding.readings[0]
    return (
        told.intent is Intent.LOG_DUES
        and "period" in told.slots
        and _HOW_DUES_STAND.search(said.words) is not None
    )


_HOW_DUES_STAND = phrase("^(?!.*[齐完毕]).*(?:咋样|怎么?样|进度|明细|发我|给我看)")
_INSTEAD = phrase("[改换另]")


def _nothing_to_log(said: Said, understanding: Understanding) -> str:
    """明天我到 is no check-in yet; that two have paid does not make the month's dues complete."""
    reading = understanding.readings[0]
    if any(one.intent is not reading.intent for one in understanding.readings):
        return ""
    if reading.intent is Intent.LOG_DUES and reading.slots.get("present") == "all":
        of_some = said.first(NAME) is not None or not said.speaker.offices & RECORDING
        return "paid" if of_some and not _OF_ALL_DUES.search(said.words) else ""
    taking_part = reading.intent in (Intent.CHECK_IN, Intent.LOG_STUDY) and not _DONE.search(said.words)
    ahead = reading.slots.get("date", "") > said.today.isoformat() or _WILL_GO.search(said.words)
    return "will_come" if taking_part and ahead else ""


_WILL_GO = phrase("我(?:会|能|可以|要|肯定|一定)?(?:去|来|参加)[。！啊哈呀 ]*$")
_OF_ALL_DUES = phrase("[齐全也毕]|最后|其[他余]|大家|收[了好完]|[没无]有?人?欠")
_DONE = phrase("[了过已签]|打卡|议程|内容")


def _only_asks(said: Said, understanding: Understanding) -> Understanding | None:
    """整改交了没, 立行立改是啥: it is not asked back whether that is to be done."""
    asked, (reading, *others) = understanding.asked, understanding.readings
    if asked is None or others or reading.intent not in WRITES or asked.text != shall_i(reading):
        return None
    if reading.intent in _OF_A_PROBLEM and _HOW_FAR.search(said.words):
        where = {
            name: one
            for name, one in reading.slots.items()
            if name == "branch" or (name == "item" and isinstance(one, int))
        }
        return Understanding((Reading(Intent.QUERY_ITEMS, where),))
    if reading.intent is Intent.OPEN_INSPECTION and _HOW_FAR.search(said.words):
        return Understanding((Reading(Intent.QUERY_MISSING, {"branch": "all", "duty": "inspection"}),))
    if _WHAT_IT_IS.search(said.words):
        return Understanding((Reading(Intent.QUERY_RULE, {"topic": said.source}),))
    return None


def _is_only_late(understanding: Understanding, said: Said) -> bool:
    """我可能要晚到一会儿，您看可以吗: no leave is asked for."""
    if len(understanding.readings) != 1 or not _LATE.search(said.words) or _NOT_AT_ALL.search(said.words):
        return False
    (reading,) = understanding.readings
    asks_leave = reading.intent is Intent.LEAVE
    unclear = reading == Reading(Intent.OTHER) or (
        understanding.asked is not None and reading.intent not in WRITES
    )
    return asks_leave or (unclear and _OF_HIMSELF.search(said.words) is not None)


_WAS_DONE = phrase("(?<!报)[了过完]|的[，。 ]|的$|已|[登记][一下上]|补[登记报]")
_NOT_YET = phrase("还没去|(?<!还|[需重主])要去|预告|报了名?|准备|打算|计划")


_HAS_BEEN = phrase("[搞做干]了|忘[了记]+[报登记]")


def _is_a_service_ahead(understanding: Understanding, said: Said) -> bool:
    """周四上午九点半去社区共建, said on Monday, is not of last Thursday."""
    first, *others = understanding.readings
    no_meeting = first.intent is Intent.PLAN_MEETING and "event" not in first.slots
    if (
        others
        or not (no_meeting or first.intent in (Intent.LOG_ACTIVITY, Intent.OTHER))
        or not names_a_service(said)
        or first.slots.get("activity") == "pioneer_pledge"
    ):
        return False
    day = said.glance(Tense.FUTURE)
    if day is None or not 0 < (day - said.today).days < SOON or _HAS_BEEN.search(said.words):
        return False
    either_way = said.glance(Tense.PAST) != day
    is_nearer = day - said.today <= said.today - (said.glance(Tense.PAST) or said.today)
    may_be_ahead = is_nearer or said.minutes() is None
    by_its_hour = may_be_ahead and said.time() is not None and not _WAS_DONE.search(said.words)
    told_ahead = _NOT_YET.search(said.words) or by_its_hour
    return not either_way or bool(told_ahead)


_ASKS_FOR_LEAVE = phrase("(?<![要用]请)假|假(?![吗不么])")


def _only_leaves_early(understanding: Understanding, said: Said) -> bool:
    """能参加，不过得提前走一会儿，可以吗: neither leave is asked for, nor a seat."""
    first = understanding.readings[0]
    resembles = first.slots.get("what") == "will_come" or (
        first.intent is Intent.LEAVE and understanding.asked is not None
    )
    return resembles and _ASKS_FOR_LEAVE.search(said.words) is None and leaves_early(said.words)


def _leave_that_is_granted(said: Said, understanding: Understanding, read: Read) -> Understanding | None:
    """董思源下午来不了，准了: asked for and granted in one breath, where no request of his waits."""
    offers = understanding.asked.choices if understanding.asked is not None else ()
    offered = (one for choice in offers for one in choice.readings)
    if not any(one.intent is Intent.APPROVE for one in (*understanding.readings, *offered)):
        return None
    rest = without_verdict(said.source)
    found = read(rest) if rest else None
    granted = found is not None and found.readings and all("name" in r.slots for r in found.readings)
    if found is None or not granted or {one.intent for one in found.readings} != {Intent.LEAVE}:
        return None
    return found
