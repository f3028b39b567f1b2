"""党员大会开完接着上了党课，孙涛请假; 学习和支委会都开了，支委会全到: meetings that are named in a row, and then told of [decision 132].

From the name of one on, what is said is of that one. What is said before any is of those that have no roll of their own.
"""

import re
from dataclasses import dataclass

from bot.domain.activity import Event
from bot.language.marking.days import Tense
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART, TIME, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.several import Gathering, has_a_roll, with_a_pause_before_each

_WHEN = f"{DAY}|{PART}|{TIME}"
_HOLDS = "开展|召?开|[上搞办]|举行|进行|组织"
_AND = "[和跟与及同、]|以及|还有"
_THEN = "紧?接着|再是|连着|然后|随后|之后|后[面边头]|[再又还并]"
_OPENS = f"(?>(?:{_WHEN}|{BRANCH}|我们?|咱们|支部|补?[登记报]+|一?下|年度|先后|{_HOLDS}|先是|[的先了完于已嘛，： ]|{NUMBER}[个场]会?)*)"
_LINK = f"{_WHEN}|{_AND}|{_THEN}|{_HOLDS}|做|完成|结束|以?后|[的了完]|，(?=并)|{NUMBER}?[个堂次场]"
_IS_OVER = f"(?:{_WHEN}|，(?=都(?:{_HOLDS}))|[都也均]|已经?|{_HOLDS}|一[起并块]儿?|合并|[弄整完好过了的]|顺利|按期|结束)*"
_BEGINS_A_ROLL = f"{NAME}|{NUMBER}|{EVENT}|[人全除都]|应到|大家"
"""And not 党课安排, which was only spoken of."""
_HEADINGS = tuple(
    phrase(
        f"(?P<opens>{_OPENS})(?P<row>{EVENT}(?:(?>(?:{link})*){EVENT})+)(?![了过和])(?P<over>{_IS_OVER})(?:[，。；： ]+|(?={_BEGINS_A_ROLL}))(?P<body>.+)"
    )
    for link in (_LINK, f"{_LINK}|，")
)
"""Within one clause, else over several."""
_ONE_OF_THE_ROW = phrase(f"(?P<link>.*?)(?P<event>{EVENT})")
_HELD_AS_ONE = phrase(f"{EVENT}(?:(?:[和跟与及、]|还有){EVENT})+")
_AFTERWARDS = phrase(f"(?:{_HOLDS}|结束|[完了])*[之以]?后(?![面边头的])")
"""学习结束后开了支委会: the first only tells when, unless he comes back to it."""

_SHORT = {
    "大会": Event.BRANCH_ASSEMBLY,
    "评议": Event.MEMBER_APPRAISAL,
    "党日": Event.THEME_DAY,
    "生活会": Event.ORG_LIFE_MEETING,
}
"""Enough to tell one from another, once they have been named."""
_CLAUSE = phrase("[^，。；]+[，。；]*")
_CALLED = f"(?:{EVENT}|{'|'.join(_SHORT)})(?!会?议?[室厅])"
_OF_SOME = phrase(
    f"(?:..情况：)?(?P<who>{NAME}(?:[、和]?{NAME})*)?(?:{_WHEN}|[的开到])*(?P<events>(?:{_CALLED})(?:(?:{_AND})?(?:{_CALLED}))*)"
    "(?![了过])(?:的时候|的话|那会儿|[时的])?"
)
_ITS_PEOPLE = {"支委": Event.COMMITTEE_MEETING, "党员": Event.BRANCH_ASSEMBLY}
_OF_ITS_PEOPLE = phrase(f"(?:支委|党员)(?={NUMBER})")
_OF_ALL = phrase(f"这?{NUMBER}[个场次](?:会?都是|会|(?=都))")
_BY_PLACE = phrase(f"(?P<which>[前头后])(?:者|{NUMBER}?[个场]会?)")
_TELLS_OF_TODAY = phrase("^[^0-9周昨前]*今天[^0-9周昨前]*$")
_A_COUNT = phrase(f"{NUMBER}[个人名]+(?:全|都|到|来)")
_ONE_COUNT = phrase("应[到参].*实[到际]")
_STUDY_AGAIN = phrase("[，。； ]学习(?![了过《])")
_AS_WELL = phrase(f"{NAME}也")
_MISSED_THEM_ALL = phrase(f"{NAME}[^，。]*都(?:没|请假)")


@dataclass
class _Meeting:
    mark: str
    event: Event | None
    when: str
    only_tells_when: bool = False
    own: str = ""


def under_one_heading(said: Said) -> list[Gathering]:
    """Nothing where the message does not begin so, or is of meetings that were held as one."""
    text = _with_its_study(said)
    heading = next(filter(None, (one.fullmatch(text) for one in _HEADINGS)), None)
    if heading is None or not has_a_roll(heading["body"]) or said.group() is not None:
        return []
    if re.search(DAY, heading["body"]) and not _TELLS_OF_TODAY.search(said.marks.plain(heading["body"])):
        return []  # whose day that is, is not known here
    day_of_all = "".join(re.findall(DAY, heading["over"])[:1])
    row = _row(said, day_of_all + heading["opens"] + heading["row"])
    shared = _share_out(said, heading["body"], row) if row else None
    if shared is None or _is_told_otherwise(heading, row):
        return []
    held = [one for one in row if one.own or not one.only_tells_when]
    without_a_roll = [one for one in held if not has_a_roll(one.own) or _AS_WELL.search(one.own)] or held[:1]
    is_each_counted = len(_A_COUNT.findall(shared)) > 1 and not _ONE_COUNT.search(shared)
    if is_each_counted or not all(has_a_roll(shared + one.own) for one in held):
        return []
    whose = "".join(re.findall(BRANCH, heading["opens"]))
    return [
        Gathering(
            said.marks.value(one.mark),
            None,
            said.part(f"{whose}{one.when}开了{one.mark}，{shared * (one in without_a_roll)}{one.own}"),
        )
        for one in held
    ]


def _is_told_otherwise(heading: re.Match[str], row: list[_Meeting]) -> bool:
    """党课和党日一起搞的 has one roll anyway; and in 昨天开了支委会，今天党课，全到 nothing says that it is of both."""
    if "，" in heading["row"]:
        is_of_all = "都" in heading["over"] or _MISSED_THEM_ALL.match(heading["body"])
        return not is_of_all and not all(one.own for one in row)
    is_plain = not any(one.own or one.event is Event.FRIDAY_STUDY for one in row)
    return is_plain and _HELD_AS_ONE.fullmatch(heading["row"]) is not None


def _with_its_study(said: Said) -> str:
    """学习完开了支委会 only tells when, and has no mark; it gets one where he goes on to tell of the study."""
    before, study, behind = said.text.partition("学习完")
    again = _STUDY_AGAIN.search(said.marks.plain(behind))
    if not study or not (again or _OF_ALL.search(behind)):
        return said.text
    return f"{before}{said.marks.put(MarkKind.EVENT, EventSaid(Event.FRIDAY_STUDY), '学习')}完{behind}"


def _row(said: Said, text: str) -> list[_Meeting]:
    """Each of the whole branch and on a day that has been; a day said once holds for those behind it."""
    meetings: list[_Meeting] = []
    day = ""
    for link, mark in _ONE_OF_THE_ROW.findall(text):
        event = said.marks.value(mark).event
        day = "".join(re.findall(DAY, link)[:1]) or day
        on = said.part(day).glance(Tense.PAST) or said.today
        so_far = [one.event for one in meetings]
        is_mere_study = event is Event.FRIDAY_STUDY and not said.calendar.is_study_friday(on)
        if event in (None, Event.GROUP_MEETING, *so_far) or is_mere_study or on > said.today:
            return []
        if so_far and (link == "的" or (not link and Event.FRIDAY_STUDY in (event, so_far[-1]))):
            return []  # 支委会的组织生活会, 支委会学习, 学习党课: one is what the other was about
        if meetings and _AFTERWARDS.match(link) and "先" not in text:
            meetings[-1].only_tells_when = True
        meetings.append(_Meeting(mark, event, day + "".join(re.findall(f"{PART}|{TIME}", link))))
    return meetings


def _share_out(said: Said, body: str, row: list[_Meeting]) -> str | None:
    """Gives each its own clauses, and returns those before the first name; None where another meeting is turned to."""
    shared, owners = "", list[_Meeting]()
    for clause in _CLAUSE.findall(with_a_pause_before_each(said.part(body)).text):
        events, words = _of_which(said, clause, row)
        if not events <= {one.event for one in row}:
            return None
        owners = [one for one in row if one.event in events] or owners
        for one in owners:
            one.own += words
        shared += "" if owners else words
    return shared


def _of_which(said: Said, clause: str, row: list[_Meeting]) -> tuple[set[Event | None], str]:
    """The meetings that it names in whatever way, and its other words."""
    events = [one.event for one in row]
    if of_all := _OF_ALL.match(clause):
        return set(events), clause[of_all.end() :]
    if named := _OF_SOME.match(clause):
        called = re.findall(_CALLED, named["events"])
        meant = {_SHORT.get(said.marks.plain(one)) or said.marks.value(one).event for one in called}
        return meant, (named["who"] or "") + clause[named.end() :]
    if place := _BY_PLACE.match(clause):
        return {events[-1 if place["which"] == "后" else 0]}, clause[place.end() :]
    if (counted := _OF_ITS_PEOPLE.match(clause)) and _ITS_PEOPLE[counted[0]] in events:
        return {_ITS_PEOPLE[counted[0]]}, clause[counted.end() :]
    then = {
        one.event
        for one in row
        if re.match(PART, clause) and said.marks.plain(clause[0]) in said.marks.plain(one.when)
    }
    return then, clause[1:] if then else clause  # 上午王芳请假，下午全到
