"""培训提前结束了，请到25号就行; 往后推一周; 15号也是: what becomes of a leave that has just been asked for [decision 101].

One clause says it, and the others tell why.
"""

from datetime import date, timedelta
from enum import Enum, auto

from bot.domain.activity import Reason
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART
from bot.language.marking.mood import supposes
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE
from bot.language.phrase import phrase

LONGEST, A_REASON, FARTHEST = 45, 5, timedelta(days=120)
Days = tuple[date, date]

_A_DAY = phrase(DAY)
_FROM_TO = phrase(f"({DAY})(?:{PART}|一直|请)*[到至]({DAY})")
_FROM_THEN = phrase(
    f"({DAY})(?:起算?|算起|[就才]?开始|[才就]走)|(?:起始|开始)(?:日期?|时间)(?:[改换][到成为]|提前到|推迟到|是)({DAY})"
)
_UNTIL = phrase(
    f"(?:(?:^|[请休住借待续直假批就]|延[长常]?|缩短|截止?|(?:^|假|我|就)改)[到至]|(?:结束|截止)(?:日期|时间)[^，。]{{0,6}}?[成为是]|^截止)({DAY})"
    f"(?:为止|才?结束)?(?:就.{{1,2}}|算)?[了吧嘛啊哈]*$|把({DAY})也连上"
)
_LASTS = phrase(f"(?:[请休住借待续直]|延[长常]?)[到至]{DAY}|连上")
_BACK_LATER = phrase(f"(?:归期|返程|回程)[推延改]迟?[到至]({DAY})")
_IS_THERE_AGAIN = phrase(f"^({DAY})就?(?:能|可以)(?:参加|到)")
_ENDS_SOONER = phrase("提前(?:回|结束)|缩短")
_MOVED = phrase(f"(?:[改挪移换调推]|延期|提前|变成)[整成到为至请]{{0,2}}({DAY})|[就只]请({DAY}){LENGTH}")
_BY_SO_MUCH = phrase(
    f"(?:(?P<less>少请)|(?P<more>多请|往后延|延长|^再?[加续延]|^再多)|(?P<sooner>往前[提挪]|提前)|往后[推挪]|顺延|推迟)(?P<by>{LENGTH})(?:假也顺延|假)?[了吧啊]*$"
)
_OF_THE_LEAVE = phrase("[假请]")
_GOES_ALONG = phrase("假(?:也|跟着)?[改挪]过去")
_AS_WELL = phrase(
    f"(?:还有|再[加请]个?{LENGTH}?)({DAY})|({DAY})的?我?(?:也|同样|还要)(?![^，。]*(?:能|可以|照常|在|同意|批|参加(?!不)|[来去到](?!不)))"
)
_IS_DENIED = phrase("不[请用要变休]|能来|还在|照[常旧]|没")
_SAYS_THEY_ARE_OTHERS = phrase("[改换变]|压缩|缩短|提前|推迟|往[前后][推挪提]")
_IS_OF_MORE = phrase(
    f"{NAME}|{EVENT}|提醒|通知(?:大家|他)|整改|问题|补学|自学|会议|志愿|谈[心话]|党费|开会|另一|[他她]|同事(?!换)|可能|也许|不一定|看情况|再说|到时|别[改动]|不用改|不[改动]|(?<!{DAY})算了|{ITEM}|^[^假]*延期[^假]*$|不是{DAY}|{NUMBER}[到至]{DAY}"
)


class Becomes(Enum):
    OTHER_DAYS = auto()
    ONE_MORE = auto()


def what_becomes(said: Said, was: Days) -> tuple[Becomes, Days] | None:
    """None where no clause says it, two say it differently, or something else is spoken of."""
    if len(said.words) > LONGEST or said.has(_IS_OF_MORE) or said.in_its_mood().asks or supposes(said.words):
        return None
    if shorter := _without_an_end(said, was):
        return Becomes.OTHER_DAYS, shorter
    clauses = CLAUSE.findall(said.text)
    meant = [one for one in clauses if not _IS_DENIED.search(one)]
    days = {found for one in meant if (found := _other_days(said, one, was))}
    days = days or {found for one in meant if (found := _by_so_much(said, one, was))}
    more = {_day(said, "".join(found), said.today) for one in meant for found in _AS_WELL.findall(one)}
    if len(days) == 1:
        first, last = days.pop()
        is_possible = first and last and min(was[0], said.today) <= first <= last <= said.today + FARTHEST
        is_new = (first, last) != was and last is not None and last >= said.today
        return (Becomes.OTHER_DAYS, (first, last)) if first and last and is_possible and is_new else None
    day = more.pop() if len(more) == 1 and not days else None
    is_one_more = (
        day is not None
        and said.calendar.is_study_friday(day)
        and said.today <= day
        and not was[0] <= day <= was[1]
    )
    return (Becomes.ONE_MORE, (day, day)) if day and is_one_more else None


_AN_END_OF_IT = phrase(
    "(?P<end>前|第(?=一)|最?后)(?P<many>[一两三四五1-5])天的?假?(?:取消|不请|不要|撤掉)[了吧。]*"
)


def _without_an_end(said: Said, was: Days) -> Days | None:
    """最后一天的假不请了"""
    found, (start, end) = _AN_END_OF_IT.fullmatch(said.words), was
    by = timedelta(days=small(found["many"])) if found else None
    if found is None or by is None or start + by > end:
        return None
    return (start, end - by) if found["end"].endswith("后") else (start + by, end)


def _other_days(said: Said, clause: str, was: Days) -> tuple[date | None, date | None] | None:
    """Of a stretch 改到25号 is its end; of one day, the day."""
    start, end = was
    in_its_month = start.replace(day=1)
    if (found := _FROM_TO.search(clause)) and not _MOVED.search(clause, found.start()):
        first = _day(said, found[1], in_its_month)
        last = first and _day(said, found[2], first)
        overlaps = first is not None and last is not None and first <= end and start <= last
        return (first, last) if (overlaps and "从" in clause) or said.has(_SAYS_THEY_ARE_OTHERS) else None
    if (found := _FROM_THEN.search(clause)) and start < end:
        return _day(said, found[1] or found[2], in_its_month), end
    found = _IS_THERE_AGAIN.search(clause) if said.has(_ENDS_SOONER) else None
    if found and start < (day := _day(said, found[1], start) or start) <= end:
        return start, day - timedelta(days=1)
    if (found := _BACK_LATER.search(clause)) and start < end:
        return start, _day(said, found[1], start)
    if (found := _UNTIL.search(clause)) and (start < end or _LASTS.search(clause)):
        return start, _day(said, found[1] or found[2], start)
    if (
        (found := _MOVED.search(clause))
        and (found[2] or start == end or {"到", "至"}.isdisjoint(found[0]))
        and (not found.start() or said.has(_OF_THE_LEAVE))
    ):
        return (_day(said, found[1] or found[2], in_its_month),) * 2
    if _GOES_ALONG.search(clause) and start == end and len(named := _A_DAY.findall(said.text)) == 1:
        return (_day(said, named[0], in_its_month),) * 2
    return None


def _by_so_much(said: Said, clause: str, was: Days) -> tuple[date | None, date | None] | None:
    found, (start, end) = _BY_SO_MUCH.search(clause), was
    if found is None or not (days := said.marks.value(found["by"]).days):
        return None
    by = timedelta(days=-days if found["less"] or found["sooner"] else days)
    if found["less"] or found["more"]:
        return start, end + by
    return (start + by, end + by) if start == end else None


def _day(said: Said, mark: str, since: date) -> date | None:
    """A bare 25号 is the first that is not before `since`."""
    named = said.marks.value(mark)
    day: date | None = named.on(
        max(since, said.today) if named.day and not named.month else said.today, Tense.FUTURE, said.calendar
    )
    return day


def names_the_leave(said: Said) -> bool:
    return said.has(_OF_THE_LEAVE)


def another_reason(said: Said) -> Reason | None:
    """改成下周五，去看病: in a last clause that says no more."""
    *others, last = CLAUSE.findall(said.text)
    return away.reason(last) if others and len(last) <= A_REASON and not _A_DAY.search(last) else None


def gives_back_only_an_end(said: Said) -> bool:
    return _AN_END_OF_IT.fullmatch(said.words) is not None
