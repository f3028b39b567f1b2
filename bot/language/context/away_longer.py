"""明天学习请假，这个月都不去; …，28号才回来: leave for one session, and an absence that lasts beyond it [decision 204]."""

import re
from datetime import date, timedelta

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.mood import held_back, supposes
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.plain_forms.absence import is_his_own_end
from bot.language.plain_forms.ends import AFTER_A_HOLIDAY, at_work_again, ends

FARTHEST = timedelta(days=92)
_OPENS = "[，。； ](?:(?:还有|而且|另外|干脆|索性|估计|我)*)"
_STAYS_AWAY = (
    f"(?:的?{EVENT}|的)?我?(?P<how>也?[都全]|也)"
    "(?:不[去来]|不参加|[去来到]不了|参加不了|没法[去来]|没法参加|不能[去来]|不能参加|一[起并块]儿?请|请)[个上]?假?[了吧啦哈]*(?=[，。； ]|$)"
)
_ALL_THAT_TIME = phrase(f"{_OPENS}(?P<time>{PERIOD})(?:[剩余]下的?(?:几次)?)?{_STAYS_AWAY}")
_UP_TO_THEN = phrase(f"{_OPENS}(?:(?P<day>{DAY})[之以]?前|(?:一直)?到(?P<last>{DAY})){_STAYS_AWAY}")
_SO_MANY_MORE = phrase(
    f"{_OPENS}(?:后面|后边|之后|往后|接下来)的?(?:(?P<times>{NUMBER})[次回]|(?P<length>{LENGTH})){_STAYS_AWAY}"
)
_NOT_BEFORE = phrase(f"{AFTER_A_HOLIDAY}才能?(?:参加|[来去])")
_BACK_THEN = phrase(f"{_OPENS}[要得]?({PERIOD})才能?回")
_AWAY_ALL_THE_WHILE = phrase(
    f"{_OPENS}(?:到(?P<last>{DAY})|(?P<time>{PERIOD})|(?:接下来|后面|这)(?P<length>{LENGTH}))我?都(?:不在|在外|在?(?:出差|培训|住院))"
)


def also_asked_for(said: Said, first: date) -> date | None:
    """The last day, where he says that he stays away from what follows as well."""
    if _is_in_doubt(said):
        return None
    if found := _ALL_THAT_TIME.search(said.text):
        since, last = said.marks.value(found["time"]).span(said.today, Tense.FUTURE)
        return _beyond(first, last) if since <= first + timedelta(days=7 - first.weekday()) else None
    if found := _UP_TO_THEN.search(said.text):
        day = said.marks.value(found["day"] or found["last"]).not_before(first, said.today, said.calendar)
        is_an_end = found["last"] or "底" in said.marks.plain(found[0])
        return _beyond(first, day and (day if is_an_end else day - timedelta(days=1)))
    if found := _SO_MANY_MORE.search(said.text):
        if found["length"]:
            return _beyond(first, _so_long(said, found["length"], first + timedelta(days=1)))
        coming = (first + timedelta(days=ahead) for ahead in range(1, FARTHEST.days))
        fridays = [one for one in coming if said.calendar.is_study_friday(one)]
        many = said.marks.value(found["times"])
        return (
            fridays[int(many) - 1] if many in range(1, len(fridays) + 1) and first.isoweekday() == 5 else None
        )
    return None


def away_until(said: Said, first: date) -> date | None:
    """The last day of the absence that is only his reason."""
    if _is_in_doubt(said):
        return None
    if found := _NOT_BEFORE.search(said.text):
        back = at_work_again(said, found)
        return _beyond(first, back and back - timedelta(days=1))
    if found := _BACK_THEN.search(said.text):
        return _beyond(
            first, said.marks.value(found[1]).span(said.today, Tense.FUTURE)[0] - timedelta(days=1)
        )
    if found := _AWAY_ALL_THE_WHILE.search(said.text):
        if found["length"]:
            return _beyond(first, _so_long(said, found["length"], first))
        return _beyond(first, _its_end(said, found, first))
    lasts = [one.last(first) for one in ends(said) if is_his_own_end(said, one)]
    return _beyond(first, lasts[0]) if len(lasts) == 1 else None


def _its_end(said: Said, found: re.Match[str], first: date) -> date | None:
    time = said.marks.value(found["last"] or found["time"])
    last: date | None = (
        time.not_before(first, said.today, said.calendar)
        if found["last"]
        else time.span(said.today, Tense.FUTURE)[1]
    )
    return last


def _so_long(said: Said, mark: str, first: date) -> date | None:
    length = said.marks.value(mark)
    last: date | None = length.last_day(first, said.calendar) if length.is_several_days else None
    return last


def _beyond(first: date, last: date | None) -> date | None:
    return last if last is not None and first < last <= first + FARTHEST else None


def _is_in_doubt(said: Said) -> bool:
    """Or may be of somebody else."""
    return bool(
        re.search(NAME, said.text)
        or TURNS.search(said.source)
        or supposes(said.words)
        or held_back(said.words)
    )
