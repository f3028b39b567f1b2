"""Points, rooms and ballots go to the year that is being rated, and never silently to another one than is said."""

from bot.chat import Reply
from bot.conversation.router import Message
from bot.language.context import which_year
from bot.language.intents import Intent
from bot.store.ratings import LATEST_MONTH
from bot.store.work import Work

FOR_THE_RATING = frozenset({Intent.GRADE, Intent.LOG_ROOM, Intent.LOG_BALLOTS})


def of_another(message: Message, work: Work) -> Reply | None:
    """None where he names no year, or that one."""
    if message.intent not in FOR_THE_RATING or not message.sender.roles:
        return None
    year = work.ratings.being_rated(message.today)
    named = which_year.scored_for(message.reader.marked(message.said, message.sender, message.at))
    if named is None or named == year:
        return None
    why = "的评定结果已经公布" if work.ratings.published(named) else "现在不能评"
    return Reply(
        f"没有登记：{named}年度{why}，眼下登记的都计入{year}年度。是给{year}年度的，请去掉年份再说一遍。"
    )


def on_its_card(message: Message, work: Work) -> tuple[tuple[str, str], ...]:
    """In the months in which it may be either."""
    return (("年度", str(work.ratings.being_rated(message.today))),) * (message.today.month <= LATEST_MONTH)
