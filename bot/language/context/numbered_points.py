"""1.通知大家交心得 2.12月党费收齐了: who numbers his matters has told where each of them ends [decision 174]."""

from bot.language.context.side_by_side import names_it
from bot.language.context.spelled_out import item_by_item
from bot.language.intents import WRITES, Intent, Reading
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, MOST = 300, 6
_HEADING = phrase("^(?:有|说)?[两三四五几][件个]事[儿情]?[：，。]?\\s*")
_INVITES = phrase("^(?!.*提醒我).*(?:参[加会]|[准按]时|迟到|请假|带|不用来|别来)")
_POINT = phrase("(?:^|(?<=[，。； \n])|(?<=签到))（?([1-6])(?:[、）。]|\\.(?![0-9]+个?(?:小时|学时|分)))\\s*")


def numbered_points(words: str) -> list[str]:
    """Nothing where it does not begin with the first: under any other heading they are an agenda, or what is dictated."""
    before, *rest = _POINT.split(_HEADING.sub("", words)) if len(words) <= LONGEST else [words]
    numbers, points = rest[::2], [one.strip("，。； \n") for one in rest[1::2]]
    is_a_list = not before and 1 < len(numbers) <= MOST and "123456".startswith("".join(numbers))
    return points if is_a_list and all(points) else []


def is_a_whole_matter(point: Said, read: Reading) -> bool:
    """And no line of a form, which only sounds like one."""
    if read.intent is Intent.LOG_MEETING:
        return point.names_a_day() and not {"present", "leave", "absent"}.isdisjoint(read.slots)
    if read.intent is Intent.LOG_STUDY:
        return point.names_a_day() and "minutes" in read.slots
    if read.intent is Intent.NOTIFY and (read.slots.get("what") == "event" or _INVITES.search(point.words)):
        return False  # it is the notice of the point before it
    if read.intent in WRITES:
        return names_it(item_by_item(point).text, read)
    return read.intent is not Intent.OTHER and (point.in_its_mood().asks or read.slots.get("what") == "paid")
