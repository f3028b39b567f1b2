"""昨天学习我人去了，手机落办公室没签到，咋办: who was there and is not signed in is offered that [decision 222]."""

from datetime import date, timedelta

from bot.domain.activity import Event
from bot.language.intents import SHOWN_FIRST, Intent, Understanding
from bot.language.marking.days import Tense, nearest_weekday
from bot.language.marking.marks import DAY, EVENT
from bot.language.marking.mood import asks, supposes
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.phrase import phrase

NOT_SIGNED = phrase("(?:忘[了记]*|没有?|漏了?|补个?)(?:签|打卡)(?![收字名])|签到没成功")
LONGEST = 60
_WAS_THERE = phrase(
    f"(?:我|人|明明|其实|确实|{EVENT})是?(?:[去到来]了|参加了|在场|在的)|我在场|签到没成功，(?:帮我|给我)?补|忘签了。?$|我[^，。没]{{0,6}}(?:[去来]了的|参加了)"
)
_THE_LAST_ONE = phrase("(?<!上)上一?[次回]")
_IS_MORE = phrase("没[去来参]|[请的]假|补学|另外|还有|顺便|扣|不用|别|已经签|签过|补过|补签了|他|她")
_ARE_ABOUT_IT = frozenset({Intent.CHECK_IN, Intent.QUERY_RULE, Intent.HELP, Intent.OTHER, Intent.EXPORT})


def forgot_to_sign(said: Said, usual: Understanding) -> Understanding:
    """On a card; as `usual` where that is the same deed already, or the session is not known."""
    intents = {one.intent for one in usual.readings}
    is_plain = intents == {Intent.CHECK_IN} and usual.asked is None and "date" in usual.readings[0].slots
    may_be = _ARE_ABOUT_IT if asks(said.words) else _ARE_ABOUT_IT | {Intent.QUERY_OWN}
    if is_plain or not intents <= may_be or len(said.words) > LONGEST:
        return usual
    if not said.has(_WAS_THERE) or _IS_MORE.search(said.words) or supposes(said.words) or said.known():
        return usual
    day = day_it_was(said)
    if (
        day is None
        or day > said.today
        or (day == said.today and intents == {Intent.CHECK_IN})
        or len(set(said.values(DAY))) > 1
    ):
        return usual
    signed = reading(Intent.CHECK_IN, event=said.event_code(), date=day, **{SHOWN_FIRST: True})
    return Understanding((signed,))


def day_it_was(said: Said) -> date | None:
    """As named; 上次学习 is of the last Friday."""
    event = said.event()
    is_the_last = event is not None and event.event is Event.FRIDAY_STUDY and _THE_LAST_ONE.search(said.words)
    last = nearest_weekday(said.today - timedelta(days=1), FRIDAY, Tense.PAST) if is_the_last else None
    return said.aside().session_day(event, Tense.PAST) or last
