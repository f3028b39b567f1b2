"""What somebody wants to be reminded of himself: a promise like any other, to him alone [reminders 8]."""

from datetime import datetime, timedelta
from zlib import crc32

from bot.chat import Reply
from bot.domain.people import Person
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
