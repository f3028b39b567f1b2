"""Several meetings in one message: which words belong to which [talk 11]."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from bot.domain.activity import Event
from bot.language.marking.days import Tense
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import BRANCH, DAY, EVENT, NUMBER, PART, TIME
from bot.language.marking.said import MOST_GROUPS, Said
from bot.language.phrase import phrase
from bot.language.slots.headcount import EVERYONE, counts_heads

_CLAUSE = phrase(r"[^，。；\n ]*[，。；\n ]*")
_MERGED = phrase(
    "合并|一起(?:开|办|搞|上)|连着(?:开|办)|一块儿?(?:开|办|搞|上)|套着|同时(?:开|召开|进行)|一并|接着(?:开|上)的|结合|合在一起|套开|合开|顺[便带][讲上]了|人都?一样|同一[批拨]人"
    rf"|{EVENT}(?:和|跟|与|、|加|及|还有|\+|暨|连着?){EVENT}|^(?:{DAY}|{PART})*{EVENT} {EVENT}都?[搞开办]完?了"
)
_GROUP = phrase(rf"第?({NUMBER})(?:党?小?组(?!织)|(?={EVENT}))")
_NOT_HELD = phrase("组的?[还尚]?[没未]召?开")
_ONLY_WHEN = phrase(rf"(?:{BRANCH}|{DAY}|{PART}|{TIME}|[，。；、\n ]|{NUMBER}[、.，)）])+")
_SHARED = phrase(
    "^(?:两个会?|三个会?|全部|全)?(?:都|均)(?!到|在|来|参加)(?:是)?.*"
    f"|^(?:两个会|三个会|各组|两组|三个组|两个组).*都.*|^(?:一共|总共)?(?:日期|时间)都?是?{DAY}"
)


@dataclass(frozen=True, slots=True)
class Gathering:
    """One meeting reported: its event, its group and the words that belong to it."""

    event: EventSaid | None
    group: int | None
    said: Said


def sessions(said: Said) -> list[Gathering]:
    """One session for each event, or for each group of one event; the words after a mention belong to it."""
    said = _without_heading(_without_mere_study(_without_count_of_groups(_without_next_body(said))))
    mentions = [said.marks.value(found[0]) for found in re.finditer(EVENT, said.text)]
    own = [mention for mention in mentions if mention.event is not None]
    events = list(dict.fromkeys(mention.event for mention in own))
    numbers = [int(said.marks.value(found[1])) for found in _GROUP.finditer(said.text)]
    groups = list(dict.fromkeys(number for number in numbers if number <= MOST_GROUPS))
    if len(events) > 1 and _MERGED.search(said.text) and not _each_counted(said):
        first = {mention.event: mention for mention in reversed(own)}
        return [
            Gathering(first[event], said.group() if event in _IN_GROUPS else None, said) for event in events
        ]
    if len(events) > 1:
        apart = _split(said, lambda clause: _event_in(said, clause))
        return [one for session in apart for one in (_each_group(session) or [session])]
    if len(events) == 1 and len(set(_ON_A_DAY.findall(said.text))) > 1 and (days := _split(said, _day_in)):
        return [replace(session, event=own[0]) for session in days]
    both = _BOTH_DAYS.search(said.text) if len(events) == 1 else None
    rest = said.part(said.text[both.end() :]) if both else None
    if rest is not None and len(days := _split(rest, _day_first)) > 1:
        return [replace(session, event=own[0]) for session in days]
    if len(groups) > 1 and len(events) == 1 and events[0] in _IN_GROUPS and _met_together(said):
        return [Gathering(own[0], group, said) for group in groups]
    if len(groups) > 1 and (not events or events[0] in _IN_GROUPS):
        event = own[0] if own else EventSaid(Event.GROUP_MEETING) if "开" in said.text else None
        return [
            replace(session, event=event)
            for session in _split(said, lambda clause: _group_in(said, clause))
            if not session.said.has(_NOT_HELD)
        ]
    return [Gathering(own[0] if own else None, said.group(), said)]


_HEADING = phrase(
    f"([^，。；]*?){EVENT}[和跟与、]{EVENT}[^，。；]*[，。；：](?={EVENT}[^，。；]+[，。；]{EVENT})"
)


def _without_heading(said: Said) -> Said:
    """党日和党课都搞完了，党日全到，党课时会军请假: each is told of by itself."""
    heading = _HEADING.match(said.text)
    return said.part(heading[1] + said.text[heading.end() :]) if heading else said


_PUT_BEFORE = phrase(
    f"(?:提交|提请|报请?|交由?){EVENT}(?=讨论|审议|表决|研究|通过)|(?<=.)筹备{EVENT}|(?<=.)(?:研究|讨论|商量|部署|筹备)了?(?:一?下)?{EVENT}(?=的?(?:准备|筹备|方案|安排|事|怎么|咋))"
)
_ON_THE_AGENDA = phrase(f"(?s:{EVENT}.*)\n议[题程]：(?P<items>[^\n]+)")
"""A line of minutes."""


def _without_next_body(said: Said) -> Said:
    """同意转正，提交党员大会讨论; 研究了组织生活会准备: that one has not met."""
    text = _PUT_BEFORE.sub(lambda found: said.marks.plain(found[0]), said.text)
    if agenda := _ON_THE_AGENDA.search(text):
        items = re.sub(EVENT, lambda found: said.marks.plain(found[0]), agenda["items"])
        text = text[: agenda.start("items")] + items + text[agenda.end() :]
    return said if text == said.text else said.part(text)


_SIDE_BY_SIDE = phrase(
    f"^(?:{DAY}|{PART})*第?{NUMBER}党?小?组[、和跟]?第?{NUMBER}党?小?组[^，。]*都[开搞学].*(?:都|全)[到齐来]"
)


def _met_together(said: Said) -> bool:
    """一并报了，一组应到9…二组应到8: counted apart, the groups were."""
    behind = _GROUP.split(said.text)[2::2]
    return (said.has(_MERGED) or said.has(_SIDE_BY_SIDE)) and sum(map(counts_heads, behind)) < 2


def _without_count_of_groups(said: Said) -> Said:
    """俩组都开了: two of them, not the second."""
    text = _GROUP.sub(lambda found: "" if said.marks.plain(found[1]) in "俩仨两" else found[0], said.text)
    return said if text == said.text else said.part(text)


def _each_group(session: Gathering) -> list[Gathering]:
    """支委会…；一组小组会…，二组…: the groups of one of several events."""
    if session.event is None or session.event.event is not Event.GROUP_MEETING:
        return []
    parts = _split(session.said, lambda clause: _group_in(session.said, clause))
    return [replace(part, event=session.event) for part in parts]


def _without_mere_study(said: Said) -> Said:
    """小组学习了文件，是党小组会: beside a meeting with a name, 学习 is what was done there, unless heads were counted for it."""
    mentions = list(re.finditer(EVENT, said.text))
    named = [found for found in mentions if said.marks.plain(found[0]) not in _TO_STUDY]
    if not any(said.marks.value(found[0]).event for found in named):
        return said
    text = said.text
    for found in mentions:
        behind = re.split(EVENT, said.text[found.end() :])[0]
        told, full_stop, _ = behind.partition("。")
        is_over = full_stop or _THEN_ANOTHER.search(told)
        is_held = counts_heads(told) or (is_over and EVERYONE.match(told)) or _is_held_with_it(said, found)
        if found not in named and not is_held:
            text = text.replace(found[0], said.marks.plain(found[0]))
    return said if text == said.text else said.part(text)


def _is_held_with_it(said: Said, study: re.Match[str]) -> bool:
    """今天学习和党课一起搞的, on a day of study."""
    pair = _HELD_TOGETHER.search(said.text)
    is_in_it = pair is not None and pair.start() <= study.start() < pair.end()
    return is_in_it and said.calendar.is_study_friday(said.glance(Tense.PAST) or said.today)


_THEN_ANOTHER = phrase("[，； ](?:学完|完了|然后|接着|之后|随后|会后|结束后)")
_HELD_TOGETHER = phrase(f"{EVENT}[和跟与]{EVENT}是?(?:一起|一块儿?|合并|合在一起|连着|一并)")
_TO_STUDY = ("学习", "组织学习", "集体学习", "政治学习", "理论学习")
_IN_GROUPS = (Event.GROUP_MEETING, Event.FRIDAY_STUDY)


def _each_counted(said: Said) -> bool:
    """支委会应到5实到4，接着开的党员大会应到18实到16: counted apart, they were not one meeting."""
    behind = re.split(EVENT, said.text)[1:]
    return sum(counts_heads(words) for words in behind) > 1


def _event_in(said: Said, clause: str) -> object:
    found = [said.marks.value(mark) for mark in re.findall(EVENT, clause)]
    return next((mention.event for mention in found if mention.event is not None), None)


_ON_A_DAY = phrase(
    rf"({DAY})(?:{PART})?(?:的?{EVENT}(?=.*{NUMBER})|(?:那次|的|：)?(?=应到|全到|{NUMBER}[个人]))"
)


_BOTH_DAYS = phrase(f"{DAY}[和跟、]{DAY}[^，。]{{0,4}}{EVENT}[^，。]*")
"""18号和25号两次学习都搞了: what is said behind it, day by day, is of each."""


def _day_first(clause: str) -> object:
    return clause[0] if re.match(DAY, clause) else None


def _day_in(clause: str) -> object:
    """7.10学习日9应9实，7.17学习日9应8实: one meeting for each day."""
    found = _ON_A_DAY.search(clause)
    return found[1] if found else None


def _group_in(said: Said, clause: str) -> object:
    found = _GROUP.search(clause)
    return said.marks.value(found[1]) if found else None


def _split(said: Said, topic_of: Callable[[str], object]) -> list[Gathering]:
    """Cut before every clause that turns to another event or group; days said once hold for what follows."""
    head, shared = "", ""
    parts: list[list[str]] = []
    current: object = None
    waiting = ""
    for clause in _CLAUSE.findall(said.text):
        if not clause:
            continue
        if parts and _ONLY_WHEN.fullmatch(clause):
            waiting += clause  # 5月12日 主题党日: a day alone belongs to what follows
            continue
        clause, waiting = f"{waiting}{clause}", ""
        turn = topic_of(clause)
        if turn is not None and turn != current:
            parts.append([head, clause] if not parts else [clause])
            current = turn
        elif parts and len(parts) > 1 and _SHARED.match(clause):
            shared += clause
        elif parts:
            parts[-1].append(clause)
        else:
            head += clause
    if waiting and parts:
        parts[-1].append(waiting)
    found: list[Gathering] = []
    day = ""
    for words in ("".join(part) for part in parts):
        own_day = "".join(re.findall(DAY, words)[:1])
        shared_day = "".join(re.findall(DAY, shared)[:1])
        text = words if own_day else f"{shared_day or day}{words}"
        day = own_day or day
        part = said.part(f"{text}，{re.sub(DAY, '', shared)}" if shared else text)
        event = next((e for e in part.values(EVENT) if e.event is not None), None)
        found.append(Gathering(event, part.group(), part))
    return found
