"""下周出差，28号回来，请假: any beginning goes with any end, and both are put as 21日到28日 [decision 165]."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from bot.language.marking.days import A_WORKING_WEEK, Day, DaySpan, Tense
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.plain_forms.ends import Ending, ends
from bot.language.slots.leave_days import FARTHEST, JUST_BEGUN, NOT_THAT_LONG, OPEN_END, RANGE, SO_MANY_MORE
from bot.language.slots.leave_words import asks_leave
from bot.language.weighed.not_done import KIN, PARTIES

_OF_ONE_THAT_IS_FILED = phrase(
    "[改撤续延补除]|取消|销假(?![，。]|$)|提前|本来|原[来定]|[同不]?[意批]了|同意|不[用请批]|请[了过]|再请|也请|只请|每|提醒|请假了|[应实]到"
)
_OF_ONE_SESSION = phrase(
    f"(?:{DAY}|{PART}|{PERIOD}|[这那下]次)的?(?:那[个次场天])?(?:{EVENT}|会|活动)|{ITEM}"
)
_UP_TO_A_DAY = phrase(f"我?(?P<day>{DAY})[之以]?前(?=(?:的{EVENT})?我?都?请个?假(?:$|[，。 ]))")
_WHEN_HE_HEARD = phrase(f"{DAY}(?:{PART})?(?=[刚才]*(?:接到?|收到|得到)?(?:院里|庭里|领导)?的?通知)")
_BEGINS = phrase(
    f"[从自]?(?P<when>{DAY}|{PERIOD})(?P<hour>{PART}|{TIME})?(?P<onwards>开始|算?起(?![床不来诉草早飞个程])|[以往]后)?"
)
_HAS_BEGUN = phrase(
    "(?![^，。]*[要得该准打])(?:[^，。]{0,3}(?:摔|崴|扭|发.?烧|感冒|骨折|[做动住出]了)|(?:就|已经?)[^，。]{1,8}了|[^，。]{0,4}[住入]院[了的]|[做动住]的)"
)
_FALLS_ILL = phrase("摔|崴|扭|烧|感冒|骨折")
_GOES_AWAY = phrase("出差|出发|培训|住院|手术|休|外地|老家|[飞走赴]|去(?!医院)")
_LEADS_TO_AN_END = phrase(
    f"(?:^|[，。；！ 我休待住走去假养]|出差|培训|住院|休息|卧床|办案|外地|老家|陪[护床]|开始|起|出发|{DAY}|{PERIOD})了?$|[去赴飞][^，。医]{{2,6}}$"
)
_FOLLOWS_AN_END = phrase(f"[了吧啊哈呢]?(?:$|[，。；！ 我请想帮特]|[年病事婚产]?假|期间|这|{EVENT})")
_OF_ANOTHER_MATTER = phrase(
    f"请假(?:[都均]?(?:必?须|一律|需)|要[说写提]|超过)|谈|自学|志愿|党费|记录|名单|(?:[开上搞]|开展)了?{EVENT}|其[他余]|都到|全到"
)
_SETS_OUT = phrase("就?(?:出发|走|动身)")
_ONLY_ON_THAT_DAY = phrase(f"[的我想要得先]*(?:请个?[病事]?假(?![到至]|{LENGTH})|假|[来去]不了|参加不了)")
_IS_AWAY_NOW = phrase("(?<!现)在|[院差假]了|[差假训院]中")
_OF_ANOTHER = phrase(f"(?<![陪带顾送])(?<![陪带顾送]我)(?:{KIN}|{PARTIES}|[他她爸妈娃])[^，。；我 ]*$")
_TIME_OFF = phrase("[年婚产]休?假")
_A_TIME = phrase(f"{DAY}|{PERIOD}")
_LOOSE_PAUSES = phrase("(?<![^，。； ])[我去要得待住休]*[，； ]|[，； ]+$")
_A_ROW_OF_WEEKDAYS = phrase(
    f"({DAY})((?:[、和]?(?:{DAY}|{NUMBER}|[二三四五六]))+)(?:这?{LENGTH})?(?=$|[，。 请都休出去在要我有吧]|开[庭会]|培训|两天|{EVENT})"
)


def as_one_stretch(said: Said) -> Said:
    """As it is unless leave is asked for, and every day that is named is its beginning or its end."""
    if "假" not in said.text or _OF_ONE_THAT_IS_FILED.search(said.words):
        return said
    if not (asks_leave(said) or said.has(_TIME_OFF)) or said.has(_OF_ANOTHER_MATTER):
        return said
    event = said.event()
    if TURNS.search(said.source) or len(re.findall(NAME, said.text)) > 1 or (event and event.on_friday):
        return said
    told = put_together(said)
    return said if told is said or told.in_its_mood().asks else told


def put_together(said: Said) -> Said:
    """The same of words that are known to tell of an absence."""
    if (until := _UP_TO_A_DAY.match(said.text)) and (said.glance(Tense.FUTURE) or said.today) > said.today:
        since = said.mark_of(said.today, worked_out=True)
        return said.part(f"{since}到{until['day']}{said.text[until.end() :]}")
    if "~" in said.text:
        said = said.part(re.sub(f"(?<={DAY})~(?={DAY})", "到", said.text))
    if any(map(said.has, (_OF_ONE_SESSION, RANGE, NOT_THAT_LONG, SO_MANY_MORE))):
        return said
    if len(_A_TIME.findall(said.text)) > 1 and said.has(_WHEN_HE_HEARD):
        said = said.part(_WHEN_HE_HEARD.sub("", said.text))
    if (row := _weekdays_in_a_row(said)) is not None:
        return row
    told, rest = list(ends(said)), said.text
    for end in told:
        rest = rest.replace(end.words, "")
    begins = _BEGINS.search(rest)
    if (
        len(_A_TIME.findall(rest)) > 1
        or not all(_is_his(said, begins, one) for one in told)
        or not _go_together(said, begins, told)
    ):
        return said
    first, has_begun = _first_day(said, begins, told) if begins else (said.today, False)
    lasts = {one.last(first) for one in told if one.is_a_length is told[0].is_a_length} if first else {None}
    if first is None or len(lasts) > 1:
        return said
    last = next(iter(lasts), None)
    if last is not None and not (first < last and 0 <= (last - said.today).days <= 2 * FARTHEST):
        return said
    if (
        last
        and said.event()
        and said.calendar.is_study_friday(first)
        and (last - first).days < A_WORKING_WEEK
    ):
        return said  # of that one study
    is_worked_out = has_begun or len(told) > 1 or any(one.is_worked_out for one in told)
    stretch = said.mark_of(first, worked_out=is_worked_out) + (
        f"到{said.mark_of(last)}" if last else OPEN_END
    )
    return said.part(_LOOSE_PAUSES.sub("", rest.replace(begins[0], stretch) if begins else stretch + rest))


def end_told(said: Said, first: date) -> date | None:
    """In an answer to 请到哪一天, where a day alone is the last."""
    if len(_A_TIME.findall(said.text)) > 1 or ((begins := _BEGINS.search(said.text)) and begins["onwards"]):
        return None
    if (period := said.first(PERIOD)) is not None:
        said = said.part(said.mark_of(period.span(said.today, Tense.FUTURE)[1]))
    end = next(ends(said), None) or next(
        ends(said.part(f"到{''.join(re.findall(DAY, said.text)) or said.text}")), None
    )
    last = end.last(first) if end else None
    return last if last and last >= first else None


def is_his_own_end(said: Said, end: Ending) -> bool:
    return _is_his(said, None, end)


def _is_his(said: Said, begins: re.Match[str] | None, end: Ending) -> bool:
    """It opens its clause, or goes on from his being away: not 审限到周一, 同事周三才回来, 咳嗽一周."""
    before, _, behind = said.text.partition(end.words)
    if re.search("[请休]假?$", before):
        return True
    if any(not one.is_several_days for one in said.values(LENGTH)) or _OF_ANOTHER.search(before):
        return False
    if not _LEADS_TO_AN_END.search(before) or not _FOLLOWS_AN_END.match(behind):
        return False
    if begins is None or begins["onwards"] or _SETS_OUT.match(begins.string, begins.end()):
        return not (begins and begins["hour"] and end.last(said.today) is None)
    is_of_some_hours = begins["hour"] and not _GOES_AWAY.search(before)
    return not is_of_some_hours and not (end.is_a_length and begins["when"] in behind)


def _go_together(said: Said, begins: re.Match[str] | None, told: Sequence[Ending]) -> bool:
    """Not 明天请假，下周一回来上班, which asks for one day; nor 下周请两天假, which does not say which."""
    if begins is None:
        return (
            bool(told)
            and not told[0].is_a_length
            and _IS_AWAY_NOW.search(said.text, 0, said.text.find(told[0].words)) is not None
        )
    if _OF_ANOTHER.search(begins.string, 0, begins.start()) and "假" in begins.string[: begins.start()]:
        return False
    if not told:
        return bool(begins["onwards"]) and not (said.length() or said.event() or begins["hour"])
    if not begins["onwards"] and _ONLY_ON_THAT_DAY.match(
        said.text, said.text.find(begins[0]) + len(begins[0])
    ):
        return False
    when = said.marks.value(begins["when"])
    if isinstance(when, Day) or begins["onwards"]:
        return True
    last = told[0].last(said.today)
    return when.unit == "week" and not (
        told[0].is_a_length and last and (last - said.today).days < A_WORKING_WEEK - 1
    )


def _first_day(said: Said, begins: re.Match[str], told: Sequence[Ending]) -> tuple[date | None, bool]:
    """And whether it was taken for the one that has been: 周一就住院了; 14号开始, said on the 17th."""
    when: Day | DaySpan = said.marks.value(begins["when"])
    if isinstance(when, DaySpan):
        since, until = when.span(said.today, Tense.FUTURE)
        return max(said.today, since) if until >= said.today else None, False
    past, coming = (when.on(said.today, one, said.calendar) for one in (Tense.PAST, Tense.FUTURE))
    if past is None or coming is None or when.checked not in (None, coming.isoweekday()):
        return None, False
    if not when.is_bare or past == coming:
        return coming, False
    last = told[0].last(past) if told else None
    goes_on = last is None or last >= said.today
    if (begun := _HAS_BEGUN.match(begins.string, begins.end())) and (goes_on or _FALLS_ILL.search(begun[0])):
        return past if goes_on else said.today, True
    is_just_begun = when.day is not None and (said.today - past).days <= JUST_BEGUN and goes_on
    return (past, True) if is_just_begun else (coming, False)


def _weekdays_in_a_row(said: Said) -> Said | None:
    """下周三四五; 下周四周五"""
    found = _A_ROW_OF_WEEKDAYS.search(said.text)
    day: Day | None = said.marks.value(found[1]) if found else None
    if found is None or day is None or day.weekday is None:
        return None
    more = re.sub("周|星期|礼拜|[、和]", "", said.marks.plain(found[2]))
    first = day.on(said.today, Tense.FUTURE, said.calendar)
    if first is None or not "一二三四五六"[day.weekday :].startswith(more):
        return None
    last = first + timedelta(days=len(more))
    return said.part(said.text.replace(found[0], f"{said.mark_of(first)}到{said.mark_of(last)}"))
