"""What the words of a correction tell of its record, beside the slots."""

from datetime import date, timedelta

from bot.chat import Reply
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.language.context import referring, replies, which_year
from bot.language.intents import Intent
from bot.language.marking.said import Said
from bot.store.work import Work


def is_of_other_books(message: Message) -> bool:
    """践诺日期改成6月20日 is of no meeting."""
    return not {"event", "record"} & set(message.slots) and which_year.is_of_other_books(_said(message))


def of_no_meeting(message: Message, work: Work) -> Reply | None:
    """日期应是15日, right after an answer about something else, moves no meeting that happens to lie near that day."""
    if (
        message.intent is not Intent.AMEND
        or "to" not in message.slots
        or message.confirmed
        or message.answers
    ):
        return None
    said, shown = _said(message), shown_before_the_notice(message, work)
    if not shown or not referring.names_only_the_right_day(said) or last_meeting(message, work) is not None:
        return None
    if message.reader.marked(replies.without_examples(shown), message.sender, message.at).event() is not None:
        return None
    return Reply("没有改：不知道是哪一条的日期。请把那件事连日期完整说一遍。")


def month_named(message: Message) -> tuple[date, date] | None:
    """11月支委会: its first and last day."""
    month = referring.month_of_a_meeting(_said(message))
    if month is None:
        return None
    first = date(message.today.year - (month > message.today.month), month, 1)
    return first, (first + timedelta(days=31)).replace(day=1) - timedelta(days=1)


def _said(message: Message) -> Said:
    return message.reader.marked(message.text, message.sender, message.at)
