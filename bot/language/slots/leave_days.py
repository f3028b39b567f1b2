"""On which days somebody is away: 明天; 21号到25号; 从明天起休假，28号上班 [talk 7]."""

import re
from datetime import date, timedelta

from bot.language.marking.days import Day, DaySpan, Tense, monday, nearest_weekday
from bot.language.marking.marks import DAY, EVENT, LENGTH, NUMBER, PART, PERIOD
from bot.language.marking.numbers import small
from bot.language.marking.said import FRIDAY, Said
from bot.language.marking.times import Length
from bot.language.phrase import phrase
from bot.language.slots.leave_words import asks_leave
from bot.language.slots.lengths import HAS_LASTED
from bot.language.slots.no_strays import ASKS_UNTIL

JUST_BEGUN = 7
"""Days: a stretch that began so lately and is not over is not one of next month."""
FARTHEST = 180
"""So many days ahead at most leave is asked for."""

_PAST_MISS = phrase(
    "没(?:去|来|到|参加)(?:成)?.{0,12}补(?:请)?(?:个|一个)?假|没来得及请假|补上?个?假条|补请|补(?:个|一个|请|办)?(?:了)?(?:病|事|公)?假"
    "|^(?!.*(?:不了|差点|[要得别])).*忘[了记]*请假"
    f"|^{DAY}(?:那天)?我?(?:缺[勤席]改|没[去来]是|是因为[^，。]{{2,6}}没[去来]|的假(?:补|忘)|[^，。]{{2,8}}，(?:应该算|没)请假)"
)
_FORGOT_TO_ASK, _SOON_AFTER_FRIDAY = phrase("^(?!.*(?:不了|差点|[要得别])).*假忘[了记]*请"), (6, 7, 1)
RANGE = phrase(rf"({DAY})(?:{PART})?(?:开始|起|往后)?(?:，)?(?:到|至|-|~|—)(?:{PART})?({DAY})")
_LONG_STRETCH = phrase(
    rf"({DAY})[^。；{DAY[1:-1]}]{{0,16}}(?:住|待|休息?|出差|一直|养|忙|请假?|[，计概能][要得])到({DAY})"
)
_THERE_AND_BACK = phrase(
    f"({DAY})(?:{PART})?，?[我要得就]*(?:走|去(?!不)|[飞赴]|出发|动身)[^。；假{DAY[1:-1]}]{{0,12}}({DAY})(?:{PART})?[才就]?能?返?回(?!不)"
)
_IN_AND_OUT = phrase(
    f"({DAY})(?:{PART})?[^。；{DAY[1:-1]}]{{0,4}}(?:[住入]院|手术|出差|外出|培训)[^。；{DAY[1:-1]}]{{0,14}}({DAY})(?:{PART})?才?能?(?:出院|出(?=[，。]|$)|回[来院]|结束)"
)
_FROM_ITS_START = phrase(f"({DAY})开始[^。；假{DAY[1:-1]}]{{0,6}}?(?:到|(?={DAY}结束))({DAY})")
_FIRST_TO_LAST = phrase(
    f"({DAY})(?:{PART})?(?:[住入]院|去|走|出发)[^。；假{DAY[1:-1]}]{{0,8}}{DAY}[^。；假回{DAY[1:-1]}]{{1,8}}({DAY})(?:{PART})?才?(?:出院|返?回(?!不))"
)
"""21号住院，23号手术，30号出院"""
_AS_ON_A_FORM = phrase(f"(?:起|开始)[^\n]{{0,3}}：({DAY})\n(?:止|结束|截止)[^\n]{{0,3}}：({DAY})")
_UNTIL = phrase(rf"(?<![排改挪定推调约])(?<!提前)(?:到|至)({DAY})")
_FROM = phrase(rf"({DAY})(?:{PART})?(?:开始|起(?!床))")
_DAYS_OF_A_MONTH = phrase(rf"({NUMBER})号?(?:到|至|[-~—])({DAY})")
_THAT_DAYS_SESSION = phrase(f"(?:{DAY}|{PART})(?:{PART}|的|那[个次场天]?)*(?:{EVENT}|会|活动)")
_OF_THE_REASON = phrase(
    f"(?:孕|满|剩|孩子|宝宝|审限|术后)[下有]?{LENGTH}|{LENGTH}(?:都[要得有]|岁|产检|复查|大|的(?![病事年婚产]?假))"
)
NOT_THAT_LONG = phrase(f"{_OF_THE_REASON.pattern}|{HAS_LASTED.pattern}")
OPEN_END = "起暂时"
"""Behind the first day of an absence whose last is not told."""
_WITHOUT_AN_END = phrase(f"({DAY}){OPEN_END}")
_SOME_OF_ITS_DAYS = phrase(f"^[^{DAY[1:-1]}]*{PERIOD}(?!开始|起)[^{DAY[1:-1]}]*$")
SO_MANY_MORE = phrase(
    f"^我?{DAY}(?:住院了|[做动]的手术|住的院|[^，。]{{0,2}}(?:摔伤|骨折)了)，(?:还[要得]|再)请假?{LENGTH}"
)
"""周一做的手术，再请假一周: from now."""
_TWO = phrase(rf"({DAY})[和、与跟 ]?({DAY})")


_ONE_SESSION = phrase(f"({DAY})的?{EVENT}[^，。都也]{{0,4}}请个?假")
"""周四走，周六回，周五的学习请假"""


def goes_and_returns(said: Said) -> bool:
    """6号走，12号回来"""
    return any(map(said.has, (_THERE_AND_BACK, _FROM_ITS_START, _FIRST_TO_LAST)))


def is_one_stretch(said: Said) -> bool:
    """Every day that is named belongs to it, so that none is a stray one."""
    many = len(list(said.values(DAY)))
    is_told = goes_and_returns(said) or (said.has(_AWAY_UNTIL) and said.has(_IS_BACK))
    return (is_told and many == 2 + said.has(_FIRST_TO_LAST)) or said.has(_FROM_THEN_SO_LONG)


_FROM_THEN_SO_LONG = phrase(
    f"^我?从?{DAY}(?:起|开始)[要去]*(?:出差|培训|住院|休假|外出){LENGTH}[， ]?请个?假。?$"
)


_ONE_OF_ITS_DAYS = phrase("(?:请假?|休)个?[一1半]天(?![都也到])")
"""下周请一天假 is not the whole week: which day is asked."""


def _names_the_hour(said: Said) -> bool:
    """下午, 下午4点: of today, unless a week or a month is spoken of."""
    return said.first(PART) is not None or (said.time() is not None and said.first(PERIOD) is None)


def when(said: Said, study: bool) -> dict[str, date | None]:
    if said.has(_ALL_BUT):
        return {}  # it is asked for which days, and not filed for the one on which he comes
    if since := _WITHOUT_AN_END.search(said.text):
        return {"from": said.resolve(said.marks.value(since[1]), Tense.FUTURE)}
    has_just_been = said.today.isoweekday() in _SOON_AFTER_FRIDAY and said.has(_FORGOT_TO_ASK)
    tense = Tense.PAST if has_just_been or said.has(_PAST_MISS) else Tense.FUTURE
    if tense is Tense.FUTURE and (sunday := _end_of_these_weeks(said)):
        return {"from": said.today, "to": sunday}
    if said.has(_ALL_FROM_NOW) and (ahead := said.aside().span(Tense.FUTURE)) and tense is Tense.FUTURE:
        return {"from": said.today, "to": date.fromisoformat(ahead["to"])}
    if (until := _ALL_UNTIL.match(said.text)) and tense is Tense.FUTURE:
        return {"from": said.today, "to": said.resolve(said.marks.value(until[1]), tense)}
    found = next(
        filter(
            None,
            (
                way.search(said.text)
                for way in (
                    RANGE,
                    _LONG_STRETCH,
                    _FIRST_TO_LAST,
                    _THERE_AND_BACK,
                    _IN_AND_OUT,
                    _FROM_ITS_START,
                    _AS_ON_A_FORM,
                )
            ),
        ),
        None,
    )
    if found is not None and not said.has(RANGE) and (alone := _ONE_SESSION.search(said.text, found.end())):
        return {"date": said.resolve(said.marks.value(alone[1]), tense)}
    if found is not None:
        its_first, its_last = said.marks.value(found[1]), said.marks.value(found[2])
        if _is_turned_round(its_first, its_last) and said.first(PERIOD) is None:
            return {}
        first = _under_way_since(said, its_first, its_last) or said.resolve(its_first, tense)
        last = _after(said, its_last, first)
        friday = _friday_behind(said, first, last) if said.has(_FRIDAY_APART) else None
        return {"date": friday} if friday else {"from": first, "to": last}
    if said.has(_UNTIL_ROUGHLY):
        return {}  # its last day is asked for
    if (away := _until_he_is_back(said) or _only_that_day(said)) is not None:
        return away
    found = _DAYS_OF_A_MONTH.search(said.text)
    if found is not None and (last := said.resolve(said.marks.value(found[2]), tense)) is not None:
        return {"from": last.replace(day=min(last.day, int(said.marks.value(found[1])))), "to": last}
    found = _UNTIL.search(said.text)
    begins = _FROM.search(said.text)
    found = ASKS_UNTIL.search(said.text) or found
    if found is not None and (begins is not None or len(list(said.values(DAY))) == 1 or _is_from_now(said)):
        first = said.resolve(said.marks.value(begins[1]), Tense.FUTURE) if begins is not None else said.today
        return {"from": first, "to": _after(said, said.marks.value(found[1]), first)}
    of_study = _study_day_among_others(said, tense) if study else None
    if of_study is not None:
        return {"date": of_study}
    two = _TWO.search(said.text)
    if two is not None:
        first = said.resolve(said.marks.value(two[1]), tense)
        last = _after(said, said.marks.value(two[2]), first)
        if first and last and (last - first).days == 1:
            return {"from": first, "to": last}
    length: Length | None = next(
        (n for n in said.part(NOT_THAT_LONG.sub("", said.text)).values(LENGTH) if n.is_several_days),
        None,
    )
    if length is not None and not said.has(_THAT_DAYS_SESSION):
        if said.has(_SOME_OF_ITS_DAYS) and not _fills_it(said, length):
            return {}  # 下周请两天假: which two is asked
        first = said.today if said.has(SO_MANY_MORE) else said.day(tense) or _first_of_so_many(said, tense)
        return {"from": first, "to": length.last_day(first, said.calendar)}
    day = _where_it_is_asked(_without_since_when(said, tense)).session_day(said.event(), tense)
    if day is None and said.first(DAY) is None and said.event() is not None and _names_the_hour(said):
        day = said.today  # 我下午要开庭，学习请个假
    if day == said.today and tense is Tense.FUTURE and _is_of_the_next_friday(said):
        day += timedelta(days=7)
    if day is not None and (day - said.today).days > FARTHEST:
        day = said.session_day(
            said.event(), Tense.PAST
        )  # 11月25号…请假, said on the 27th, is no leave of next year
    if day is not None or said.first(DAY) is not None:
        return {"date": day}
    period = said.span(Tense.FUTURE)
    named = said.first(PERIOD)
    if period is not None and tense is Tense.FUTURE and period["to"] < str(said.today - timedelta(days=31)):
        return {}  # 去年我没去成 tells why
    if named is not None and named.unit == "month" and not said.has(_ALL_OF_IT):
        return {}  # 下个月做手术: some of its days, and which is asked
    if _ONE_OF_ITS_DAYS.search(said.words):
        return {}
    if period is not None and not (study and named is not None and named.unit == "week"):
        return {"from": date.fromisoformat(period["from"]), "to": date.fromisoformat(period["to"])}
    return {}


_THESE_WEEKS = phrase("这([两二三2-3])个?(?:周|礼拜|星期)的?(?:周五)?学习我?都")


def _end_of_these_weeks(said: Said) -> date | None:
    """周四做手术，这两周的学习都请假: the day only tells why. On a weekend they begin with the next."""
    weeks = _THESE_WEEKS.search(said.words)
    if weeks is None or said.has(RANGE):
        return None
    first = nearest_weekday(said.today, FRIDAY, Tense.FUTURE)
    return monday(first) + timedelta(weeks=small(weeks[1]), days=-1)


def _is_from_now(said: Said) -> bool:
    """请假到27号，我弟后天也回: no day to come stands before it, on which it might begin."""
    until = ASKS_UNTIL.search(said.text)
    before = said.part(said.text[: until.start()]).values(DAY) if until else ()
    days = (one.on(said.today, Tense.FUTURE, said.calendar) for one in before)
    return until is not None and all(one is not None and one <= said.today for one in days)


def _is_turned_round(first: Day, last: Day) -> bool:
    """24号到23号 is a slip, and no month."""
    return bool(first.day and last.day) and not last.month and 0 < (first.day or 0) - (last.day or 0) <= 3


def _fills_it(said: Said, length: Length) -> bool:
    """Whether so many days leave no more of the period than a weekend."""
    period: DaySpan = next(said.values(PERIOD))
    first, last = period.span(said.today, Tense.FUTURE)
    return (last - length.last_day(max(first, said.today), said.calendar)).days <= 2


_THE_NEXT_ONE = phrase("^我?下一?[次回]的?(?:周五|学习)")
_IS_TO_COME = phrase("(?:^|[，。 我五])要(?:出差|开庭|去|培训)")
_OF_TODAY = phrase("今|[这本](?:个|次|周|礼拜|星期)|刚|[上下]午|晚|现在|[0-9][号日点]|[没忘补]")
AFTERNOON, EVENING = 15, 17


def _is_of_the_next_friday(said: Said) -> bool:
    """周五要出差, said on a Friday evening; 下次周五学习, once today's may have begun."""
    if said.today.isoweekday() != FRIDAY or _OF_TODAY.search(said.words):
        return False
    is_to_come = said.at.hour >= EVENING and _IS_TO_COME.search(said.words) is not None
    return is_to_come or (said.at.hour >= AFTERNOON and _THE_NEXT_ONE.search(said.words) is not None)


_FRIDAY_APART = phrase(f"{DAY}[^，。假]*[，。 ]我?{EVENT}[^，。都也]{{0,2}}请个?假")


def _friday_behind(said: Said, first: date | None, last: date | None) -> date | None:
    """下周一到周四出差，周五学习请假: the stretch has no Friday, and tells why."""
    event = said.event()
    if first is None or last is None or event is None or not event.on_friday:
        return None
    friday = nearest_weekday(first, FRIDAY, Tense.FUTURE)
    return friday if friday > last else None


_OF_NEXT_WEEK = phrase(f"(?<![接剩余一说请记登息歇养])下{LENGTH}")


def _first_of_so_many(said: Said, tense: Tense) -> date:
    """下两周 begin on Monday."""
    ahead = said.aside().span(tense) if said.first(PERIOD) is not None else None
    weeks = _OF_NEXT_WEEK.search(said.text)
    if weeks is not None and said.marks.plain(weeks[0]).endswith(("周", "星期", "礼拜")):
        return monday(said.today) + timedelta(days=7)
    return max(said.today, date.fromisoformat(ahead["from"]) if ahead else said.today)


_IS_BACK = phrase(
    f"(?:^|[，。 ])(?:[要得]|预计|估计|大概)?({DAY})(?:{PART})?[才就]?能?(?:回(?:来|(?=[，。 ]|$))(上班)?|(上班|返岗|归队|复工)|出院)(?![^，。]*(?:{EVENT}|补))"
)
_AWAY_UNTIL = phrase(f"(?:出差|休假?|请假|培训|住院|外地)到({DAY})")
_ALL_FROM_NOW = phrase(
    f"^(?:接下来的?{LENGTH}|这{NUMBER}周|{PERIOD}[剩余]下|{DAY}[之以]?前)的?{EVENT}我?(?:都|请假)"
)
_ALL_UNTIL = phrase(
    f"我?({DAY})[之以]?前我?(?:都|一直)(?![^，。]*(?:能|可以|没问题))[^{DAY[1:-1]}{PERIOD[1:-1]}]*$"
)
"""年底前都在外地"""
_UNTIL_ROUGHLY = phrase(f"^[^假]*{DAY}[^，。]{{0,4}}到(?:春节|过年|[年节]后|{PERIOD}的?[上中下]旬)")
_HAS_BEGUN = phrase(f"{DAY}(?:就[^，。要]{{1,6}}了|(?:[住入]院|开始)的)")
_OF_A_LATER_MONTH = phrase(f"{PERIOD}|元旦|春节|过年|[年节]后")
_ALL_BUT = phrase(f"除了?{DAY}|{DAY}除外")
_ONLY_THEN = phrase(f"(?:{PERIOD}|{LENGTH})[，]?我?(?:只|就)请?({DAY})")


def _until_he_is_back(said: Said) -> dict[str, date | None] | None:
    """我住院了，25号出院: the day is the end of it, and not the one that is asked for. At work again, he is not away."""
    back = _IS_BACK.search(said.text)
    if back is None or said.has(_THAT_DAYS_SESSION) or "假一次" in said.words:
        return None
    rest = said.part(said.text.replace(back[1], ""))
    until = _AWAY_UNTIL.search(rest.text)
    begins = _FROM.search(rest.text)
    if len(list(rest.values(DAY))) > bool(until) + bool(begins) or rest.first(PERIOD) is not None:
        return None
    first = said.resolve(said.marks.value(begins[1]), Tense.FUTURE) if begins else said.today
    last = _after(said, said.marks.value((until or back)[1]), first)
    if last is not None and until is None and (back[2] or back[3]):
        last -= timedelta(days=1)
    return {"from": first, "to": last} if first and last and first < last else None


def _under_way_since(said: Said, first: Day, last: Day) -> date | None:
    """15号到25号, said on the 17th, is not of next month."""
    began = first.on(said.today, Tense.PAST, said.calendar) if first.day and not first.month else None
    end = _after(said.aside(), last, began)
    if began is None or end is None or said.has(_OF_A_LATER_MONTH) or not began < said.today <= end:
        return None
    return began if (said.today - began).days <= JUST_BEGUN or said.has(_HAS_BEGUN) else None


def _only_that_day(said: Said) -> dict[str, date | None] | None:
    """这两周只请明天的假"""
    found = _ONLY_THEN.search(said.text)
    return {"date": said.resolve(said.marks.value(found[1]), Tense.FUTURE)} if found else None


_SINCE_WHEN = phrase(
    f"({PERIOD})[^，。假]*(?:病|烧|感|摔|伤|手术|住院|住的院)[^，。假]*[，。](?![^，。]*(?:那|当时))"
)


def _without_since_when(said: Said, tense: Tense) -> Said:
    """上周感冒了还没好，周五学习请假: the week that is over is that of the illness."""
    since = _SINCE_WHEN.search(said.text) if tense is Tense.FUTURE else None
    is_over = since and (said.marks.value(since[1]).shift or 0) < 0 and said.first(DAY) is None
    is_asked_later = since and re.search(EVENT, said.text[since.end() :])
    return said.part(said.text.replace(since[1], "")) if since and is_over and is_asked_later else said


def _where_it_is_asked(said: Said) -> Said:
    """昨晚吃坏了，今天请假: of several days the one in the clause that asks, unless one stands with the session."""
    each = [said.part(one) for one in re.split("[，。；！ ]", said.text)]
    on_friday = [one for one in each if asks_leave(one) and (event := one.event()) and event.on_friday]
    named, friday = said.glance(Tense.FUTURE), nearest_weekday(said.today, FRIDAY, Tense.FUTURE)
    is_before_it = named is not None and said.today < named < friday and bool(on_friday)
    if on_friday and (named == said.today or (is_before_it and not said.has(_IS_MOVED))):
        return on_friday[0]  # 我妈今天手术，周五的学习来不了了
    clauses = [one for one in each if one.first(DAY) is not None]
    asking = [one for one in clauses if asks_leave(one) and not one.has(_COMES_TO_MIND)]
    has_begun = len(clauses) == 2 and (clauses[0].glance(Tense.PAST) or said.today) <= said.today
    if not asking and has_begun and said.has(_FELL_ILL_BEFORE):
        return clauses[1]
    return asking[0] if asking and not said.has(_THAT_DAYS_SESSION) else said


_FELL_ILL_BEFORE = phrase(
    f"{DAY}[^，。]*(?:烧|病|摔|[疼痛咳吐伤]|感冒|不舒服|回来)[^，。也都]*，我?{DAY}[^，。也还都]*(?:医院|看病|休息|在家|输液|打针|检查)[^，。]*，我?[想要]?请个?假。?$"
)
"""孩子今天发烧，明天带他去医院，请假"""


def _study_day_among_others(said: Said, tense: Tense) -> date | None:
    """孩子今晚发烧，明天下午的学习去不了: of several days that are named, the one on which there is study."""
    named = {day for said_day in said.values(DAY) if (day := said_day.on(said.today, tense, said.calendar))}
    studied = [day for day in named if said.calendar.is_study_friday(day)]
    return studied[0] if len(named) > 1 and len(studied) == 1 else None


_IS_MOVED = phrase("[挪改调换]到|提前到")
_COMES_TO_MIND = phrase(f"{DAY}才?想起")
_ALL_OF_IT = phrase("整|全|都|一直|期间")


def _after(said: Said, last: Day, first: date | None) -> date | None:
    """The end of a range: the nearest such day not before its beginning."""
    return first and last.not_before(first, said.today, said.calendar)
