"""What is said of a year that is over, beside its points or in their place."""

from datetime import date

from bot import wording
from bot.affairs.standings import is_still_to_be_rated
from bot.conversation.last_year import pointer
from bot.conversation.router import Message
from bot.domain import permissions
from bot.language.marking.cues import Cue
from bot.store.ratings import LATEST_MONTH
from bot.store.work import Work


def last_year_too(message: Message, work: Work) -> str:
    """In January nothing is lost yet, and the stars to come are last year's."""
    today, branch = message.today, str(message.slots.get("branch", message.sender.branch))
    is_plain = message.alone and {"year", "indicator", "aspect"}.isdisjoint(message.slots) and branch != "all"
    published = work.ratings.published(today.year - 1) if is_plain and today.month <= LATEST_MONTH else None
    if published is not None and (result := published.of(branch)) is not None:
        return f"\n以上是{today.year}年的。{today.year - 1}年度评定结果：{wording.star(result.star)}。"
    waits = is_plain and is_still_to_be_rated(work, [branch], today.year - 1, today)
    return f"\n{pointer(today)}" * waits


def of_a_part(message: Message, work: Work) -> str:
    """Of a past year in whose course the branch began to log, the points tell little."""
    begun = _begun_late(message, work)
    return f"{begun}，之前的都按没做算，下面不是当年的评定结果。\n" if begun else ""


def beside_its_result(work: Work, branch: str, year: int) -> str:
    """What is worked out anew of a year that has been rated may differ from its result."""
    published = work.ratings.published(year)
    result = published.of(branch) if published is not None else None
    if result is None:
        return ""
    stands = f"{wording.star(result.star)}，综合{wording.points(result.final)}"
    return f"{year}年度评定结果已公布：{stands}。下面按现在的记录算，不改变评定结果。"


def only_its_star(message: Message, work: Work) -> str | None:
    """Where that year has been rated without us, such points would only alarm."""
    begun, branch = _begun_late(message, work), str(message.slots.get("branch", message.sender.branch))
    star = star_by_roster(message, work, branch, int(message.slots["year"])) if begun else ""
    return f"{branch}{begun}，算不出当年的得分。{star}" if star else None


def _begun_late(message: Message, work: Work) -> str:
    year = int(message.slots.get("year", message.today.year))
    branch = message.slots.get("branch", message.sender.branch)
    if branch == "all" or year >= message.today.year or work.ratings.published(year) is not None:
        return ""
    first = min(
        (one.held_on for one in work.records.find(branch, date(year, 1, 1), date(year, 12, 31))), default=None
    )
    if first is None or first < date(year, 4, 1) or message.says(Cue.STAR_RATING):
        return ""
    return f"{year}年的登记从{wording.day(first)}才有"


def before_our_time(message: Message, work: Work, name: str, year: int) -> str:
    """A year without records is not a year without meetings."""
    return f"这里没有{name}{year}年的登记，算不出得分。{star_by_roster(message, work, name, year)}"


def star_by_roster(message: Message, work: Work, name: str, year: int) -> str:
    """It is that of the last year that has been rated."""
    permissions.require_reading_total(message.sender, name, message.today)
    branch = message.roster.branch(name)
    last = message.today.year - 1
    rated = last - is_still_to_be_rated(work, [name], last, message.today)
    star = branch.previous_star if branch is not None and year == rated else None
    return f"名册上记的上年星级是{star}星。" if star else ""
