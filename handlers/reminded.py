"""本月应提醒多少，已达多少: what became of the reminders of a time, in numbers (no names: who heard what is nobody's rank)."""

from datetime import date, datetime, time

from bot import wording
from bot.affairs import announcements
from bot.affairs.unreached import unreached, where_all_are
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import event_of
from bot.domain import permissions
from bot.domain.people import Person, names
from bot.domain.refusal import NotAllowed
from bot.ground.clock import ZONE
from bot.language.exactly.gists import GIST
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.store.reminded import ReminderCounts, total
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.QUERY_REMINDERS,
    title="提醒送达情况",
    examples=("本月应提醒多少，已达多少",),
    reads=True,
    audience=Audience.ORGAN,
)
def query_reminders(message: Message, work: Work) -> Reply:
    counts, of_a_notice = permissions.may_count_reminders(message.sender), GIST in message.slots
    if of_a_notice or not counts:
        meeting = announcements.meant(work, message.house, message.sender, message.at, event_of(message))
        if meeting is not None:
            return Reply(announcements.how_it_stands(work, message.house, meeting, message.today))
    if not counts and (of_a_notice or message.says(Cue.WHETHER_URGED)):
        urged = "" if of_a_notice else "别的事，您说“催一下”并确认以后我才提醒。"
        return Reply(
            f"预告过的会，前一个工作日{announcements.ANNOUNCED:%H:%M}自动通知应到的同志。眼下没有这样的会。{urged}"
        )
    if not counts:
        raise NotAllowed("机关党委或系统管理员")
    first, last = _span(message)
    start, end = (
        datetime.combine(day, moment, ZONE) for day, moment in ((first, time.min), (last, time.max))
    )
    silent = unreached(work, message.house.known_only)
    counted = _counted(first, last, total(work.reminded.report(start, min(end, message.at))))
    if not silent:
        return Reply(counted)
    return Reply(f"{counted}\n{_silent(silent, message.house.address)}", aside=counted)


def _span(message: Message) -> tuple[date, date]:
    """The time asked about, as far as it has gone; this month where none is said."""
    period = message.slots.get("period")
    if period is None:
        return message.today.replace(day=1), message.today
    last = date.fromisoformat(period["to"])
    return date.fromisoformat(period["from"]), min(last, message.today)


# ---------------------------------------------------------------------- the sentences


def _silent(people: list[Person], address: str) -> str:
    said = f"{wording.people(names(people))}还没有和助手说过话，通知发不到。请他们打开助手，随便说一句。"
    rest = where_all_are(people, address)
    return f"{said}{rest}。" if rest else said


def _counted(first: date, last: date, tally: ReminderCounts) -> str:
    rest = (
        (tally.waiting, "正在发送"),
        (tally.expired, "过期未发"),
        (tally.dead, "无法送达"),
        (tally.dropped, "停机期间未发"),
    )
    more = "".join(f"，{words}{count}" for count, words in rest if count)
    return f"{wording.day(first)}至{wording.day(last)}：应提醒{tally.owed}，已达{tally.reached}{more}。"
