"""What the words of a correction tell of its record, beside the slots."""

from datetime import date, timedelta

from bot.conversation.router import Message
from bot.language.context import referring, which_year
from bot.language.marking.said import Said


def is_of_other_books(message: Message) -> bool:
    """践诺日期改成6月20日 is of no meeting."""
    return not {"event", "record"} & set(message.slots) and which_year.is_of_other_books(_said(message))


def month_named(message: Message) -> tuple[date, date] | None:
    """11月支委会: its first and last day."""
    month = referring.month_of_a_meeting(_said(message))
    if month is None:
        return None
    first = date(message.today.year - (month > message.today.month), month, 1)
    return first, (first + timedelta(days=31)).replace(day=1) - timedelta(days=1)


def _said(message: Message) -> Said:
    return message.reader.marked(message.text, message.sender, message.at)
