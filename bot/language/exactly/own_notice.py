"""An officer's own words to the inspectors, and to his branch of a service that is to come [reminders 9]."""

from collections.abc import Callable

from bot.language.exactly.addressing import ALL, INSPECTORS, TO
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.activities import names_a_service
from bot.language.slots.nudging import WORDS

_TO_INSPECTORS = phrase(
    "(?:请|麻烦|帮我|你|那)*(?:通知|告诉|转告|给)(?:一下)?(?:各位?|全体|所有|[这那]?[几两三四五六七八九十0-9]+[位个名])?检查员们?(?:一下|发个?(?:通知|消息))?[，： ]+(.{8,})"
)
_TELL_THEM_ALL = phrase(
    "[，。 ]*[^，。 ]{0,6}(?:(?:发个)?通知[让叫请]?|告诉|[跟给和喊叫])一?下?(?:大家|大伙儿?|全体|各位)[^，。 ]{0,5}(?=[，。！ ]*$|，自愿)"
    "|[，。 ]+(?:你|帮我|给)*(?:发个?通知|通知一?下)(?=[，。！ ]|$)"
)
_TELL_NOBODY = phrase("(?:不[要用必]?|别)(?:发个?)?(?:通知|告诉)")
_WHAT_THEY_ARE_TO_DO = phrase(
    "(?:大家|大伙儿?|全体|各位)请?((?:报名|参加|[穿带戴]|自[带愿]|[准按]时|积极|别迟到|记得|注意)[^，。！吧啊哈 ]{0,4})[，。！吧啊哈 ]*$"
)


def to_inspectors(said: Said) -> Understanding | None:
    """通知各位检查员，周三前至少查完一半: no reminder of ours says that."""
    told = _TO_INSPECTORS.fullmatch(said.words) if said.speaker.roles and not said.asks else None
    return Understanding((reading(Intent.NOTIFY, **{WORDS: told[1], TO: INSPECTORS}),)) if told else None


def of_a_service(said: Said, read: Understanding) -> Understanding | None:
    """明天九点去社区共建，通知下大家: a service is not planned here, so the words themselves go out."""
    words = _TELL_THEM_ALL.sub("", said.words)
    if _TELL_NOBODY.search(said.words):
        return None
    if words == said.words or not said.speaker.offices or said.event() or not names_a_service(said):
        return None
    day = said.glance(Tense.FUTURE)
    if (
        day is None
        or day < said.today
        or (day == said.today and read.readings[0].intent is Intent.LOG_ACTIVITY)
    ):
        return None
    if (wanted := _WHAT_THEY_ARE_TO_DO.search(said.words)) and wanted[1] not in words:
        words = f"{words.rstrip('。！')}，请大家{wanted[1]}"
    return Understanding((reading(Intent.NOTIFY, **{WORDS: words.removeprefix("那就"), TO: ALL}),))


_FIRST_THE_ORDER = phrase(
    "(?:请|麻烦|[帮给]我)*发个?通知[，： ]+(?!.*(?:点半?之?前|[习会课]完|结束|[会课]后))(?P<what>.{8,})"
)
_TOLD_OF_IT = frozenset({"time", "place", "topic", "to"})


def with_what_is_new(
    said: Said, read: Understanding, plainly: Callable[[str], Understanding]
) -> Understanding | None:
    """发个通知，明天学习改到3点，五楼会议室: the notice of a meeting says only what is on record, so that is entered with it."""
    found = _FIRST_THE_ORDER.fullmatch(said.words)
    if found is None or [one.slots.get("what") for one in read.readings] != ["event"]:
        return None
    anew = plainly(f"{found['what']}，通知大家")
    (told, *others) = anew.readings
    is_new = told.intent in (Intent.PLAN_MEETING, Intent.MOVE_MEETING) and not _TOLD_OF_IT.isdisjoint(
        told.slots
    )
    return anew if is_new and not others and anew.asked is None and told.slots.get("notify") else None
