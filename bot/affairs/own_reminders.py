"""What somebody wants to be reminded of himself: a promise like any other, to him alone [reminders 8]."""

from datetime import datetime, timedelta
from zlib import crc32

from bot import wording
from bot.chat import Reply
from bot.domain.activity import Activity
from bot.domain.people import Person
from bot.ground.clock import ZONE
from bot.store.promises import Promise
from bot.store.work import Work

MOST, FARTHEST = 20, timedelta(days=366)
STILL_OF_USE = timedelta(days=1)
HEAD = "【您定的提醒】"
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
    """Those that were counted from a meeting go where it goes, and end where it is called off."""
    was = wording.what_and_when(before)
    if now is not None and wording.what_and_when(now) == was:
        return
    for person in work.people.roster().members(before.branch, work.today):
        for one in (one for one in standing(work, person) if words_of(one) == was):
            drop(work, one)
            if now is not None:
                set_for(
                    work,
                    person,
                    max(_as_far_from(now, before, one.not_before), work.at),
                    wording.what_and_when(now),
                )


def _as_far_from(now: Activity, before: Activity, moment: datetime) -> datetime:
    """One of the day before keeps its hour."""
    moment = moment.astimezone(ZONE)
    if moment.date() < before.held_on or not (before.starts_at and now.starts_at):
        return moment + (now.held_on - before.held_on)
    began, begins = (datetime.fromisoformat(f"{one.held_on}T{one.starts_at}") for one in (before, now))
    return moment + (begins - began)
