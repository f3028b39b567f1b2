"""What is asked about a name or a day that cannot be taken as it was said."""

from datetime import date

from bot.language.marking.colleagues import NameSaid
from bot.language.marking.days import Day


def which_person(said: NameSaid) -> str:
    if not said.people:
        return f"名册里没有找到“{said.words}”，请说全名。"
    names = "、".join(person.name for person in said.people[:4])
    if len({person.name for person in said.people}) == 1:
        # which branches they belong to is not said: the sender may know his own branch's members only
        return f"不止一位{said.words}，请说明是哪个支部的。"
    return f"“{said.words}”可能是{names}，请问是哪一位？"


def no_such_day(said: Day) -> str:
    if said.day is None:
        return "没算出是哪一天，请直接说几月几号。"
    month = f"{said.month}月" if said.month else ""
    return f"没有{month}{said.day}日这一天，请再说一下日期。"


def not_that_weekday(day: date, weekday: int) -> str:
    names = "一二三四五六日"
    return f"{day.month}月{day.day}日是周{names[day.weekday()]}，不是周{names[weekday - 1]}，请核对日期。"


def still_to_come(day: date) -> str:
    return f"{day.month}月{day.day}日还没到，日期对吗？请核对后再说一遍。"


def no_session(day: date) -> str:
    return f"{day.month}月{day.day}日（周五）放假，没有学习安排。请说明是哪天的学习。"
