"""What somebody wants to be reminded of himself: a promise like any other, to him alone [reminders 8]."""

from dataclasses import replace
from datetime import datetime, time, timedelta
from zlib import crc32

from bot import wording
from bot.chat import Reply
from bot.domain.activity import Activity
from bot.domain.people import Person
from bot.ground.clock import ZONE
from bot.store.promises import Promise
from bot.store.work import Work

MOST, FARTHEST = 20, timedelta(days=366)
UNSAID = "09:00"
STILL_OF_USE = timedelta(days=1)
HEAD = "【您定的提醒】"
AN_HOUR = timedelta(hours=1)
_CALLED_OFF = "（已取消）"
_KEY = "own:"


def set_for(work: Work, by: Person, moment: datetime, words: str) -> None:
    """The same words at the same moment once."""
    reply = Reply(f"{HEAD}{words or '到时间了。'}")
    if any((one.not_before, one.reply.text) == (moment, reply.text) for one in standing(work, by)):
        return
    key = f"{_KEY}{by.account}:{work.at:%Y%m%d%H%M%S}:{crc32(f'{moment}{words}'.encode())}"
    work.promises.add(
        key, work.people.reach(by), reply, not_before=moment, expires=moment + STILL_OF_USE, urgent=True
    )


def standing(work: Work, by: Person) -> list[Promise]:
    """The next one first."""
    coming = work.promises.of(work.people.reach(by), first=work.at)
    return [one for one in coming if one.key.startswith(_KEY) and one.state == "due"]


def drop(work: Work, reminder: Promise) -> None:
    work.promises.unsay(reminder.key)


def words_of(reminder: Promise) -> str:
    return reminder.reply.text.removeprefix(HEAD).rstrip("。")


def follow(work: Work, before: Activity, now: Activity | None) -> None:
    """Those that were counted from a meeting go where it goes. One that is called off is kept, and says so."""
    was = {wording.what_and_when(one) for one in (before, replace(before, starts_at=None))}
    words = wording.what_and_when(now or before) + _CALLED_OFF * (now is None)
    for person in work.people.roster().members(before.branch, work.today):
        for one in standing(work, person):
            if words_of(one).removesuffix(_CALLED_OFF) in was and words_of(one) != words:
                drop(work, one)
                set_for(
                    work, person, max(_as_far_from(now or before, before, one.not_before), work.at), words
                )


def _as_far_from(now: Activity, before: Activity, moment: datetime) -> datetime:
    """One that was shortly before it stays so; any other keeps its hour, unless that is too late."""
    same_hour = moment.astimezone(ZONE) + (now.held_on - before.held_on)
    began, begins = _beginning(before), _beginning(now)
    if begins is None or began == begins:
        return same_hour
    if began is not None and began - moment <= 2 * AN_HOUR:
        return begins - (began - moment)
    return min(same_hour, begins - AN_HOUR)


def _beginning(meeting: Activity) -> datetime | None:
    return (
        datetime.combine(meeting.held_on, time.fromisoformat(meeting.starts_at), ZONE)
        if meeting.starts_at
        else None
    )
