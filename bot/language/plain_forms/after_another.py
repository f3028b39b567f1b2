"""明天学习完了接着开小组会; 省院的会取消了，明天学习我参加: another meeting that only tells when, or why."""

from bot.domain.activity import Event
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PART, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ITS_DAY = f"({DAY}{PART}?)的?{EVENT}"
_IS_OVER = "(?:[之以]?后|(?:完了?|结束)(?:[之以]?后)?)"
_THEN_ANOTHER = phrase(
    f"^(那?就?){_ITS_DAY}{_IS_OVER}，?(?:接着|就|再|顺便)?(?=[开上](?:个?{EVENT}|吧?。?$))"
)
_MOVED_BEHIND_IT = phrase(
    f"({EVENT}(?:[改挪推放定][到在]|(?:我|{NAME})来?讲，?就?(?:[放定]|安排)[到在]?)){_ITS_DAY}{_IS_OVER}(?=[开上]?吧?(?:[，。]|$))"
)


def by_its_day_alone(said: Said) -> Said:
    if not said.marks.has(MarkKind.EVENT) or not said.marks.has(MarkKind.DAY):
        return said
    text = _MOVED_BEHIND_IT.sub(r"\1\2", _THEN_ANOTHER.sub(r"\1\2", said.text))
    is_ahead = text != said.text and (said.glance(Tense.FUTURE) or said.today) > said.today
    return said.part(text) if is_ahead else said


_IS_FREE_AGAIN = phrase(
    f"(?P<why>[^，。]{{2,10}})(?:取消|改期|不开)了，(?P<which>{DAY}{PART}?的?{EVENT})我(?:能|可以|照常)?(?:参加|去|来)了?。?"
)


def without_what_kept_him(said: Said) -> Said:
    """What is called off is not the session that he will come to."""
    found = _IS_FREE_AGAIN.fullmatch(said.text)
    if found is None or "会" not in (why := said.part(found["why"])).words or why.event() is not None:
        return said
    is_ahead = (said.part(found["which"]).glance(Tense.PAST) or said.today) > said.today
    return said.part(f"{found['which']}我能参加了") if is_ahead else said


_THAT_WEEK_TOO = phrase(
    f"^([^，。]*({EVENT})我?请个?假，)({PERIOD})的?我?也(?:请个?假?了?|[来去]不了|参加不了)(?=[，。]|$)(?!.*(?:{DAY}|{PERIOD}|{LENGTH}))"
)


def with_the_same_session(said: Said) -> Said:
    """明天学习请假，下周也请: from its study, and not for all of that week."""
    found = _THAT_WEEK_TOO.match(said.text)
    if found is None or said.event_code() != Event.FRIDAY_STUDY or said.marks.value(found[3]).unit != "week":
        return said
    return said.part(f"{found[1]}{found[3]}{found[2]}也请假{said.text[found.end() :]}")
