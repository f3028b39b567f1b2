"""Several meetings in one message: which words belong to which [talk 11]."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from bot.domain.activity import Event
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART, TIME, MarkKind
from bot.language.marking.said import MOST_GROUPS, Said
from bot.language.phrase import phrase
from bot.language.slots.headcount import EVERYONE, counts_heads

BOTH = 2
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
    said = _with_each_group(_with_the_same_people(_each_on_its_day(said)))
    said = _without_mere_study(_without_count_of_groups(_without_next_body(said)))
    said = _without_heading(with_a_pause_before_each(said))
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
        apart = _those_held(_split(said, lambda clause: _event_in(said, clause)))
        return [one for session in apart for one in (_each_group(session) or [session])]
    if len(events) == 1 and len(set(_ON_A_DAY.findall(said.text))) > 1 and (days := _split(said, _day_in)):
        return [replace(session, event=own[0]) for session in days]
    both = _BOTH_DAYS.search(said.text) if len(events) == 1 else None
    rest = said.part(said.text[both.end() :]) if both else None
    if rest is not None and len(days := _split(rest, _day_first)) > 1:
        return [replace(session, event=own[0]) for session in days]
    if len(groups) > 1 and (not events or events[0] in _IN_GROUPS):
        event = own[0] if own else EventSaid(Event.GROUP_MEETING) if "开" in said.text else None
        if (own or said.has(_SIDE_BY_SIDE)) and _met_together(said):
            return [Gathering(event, group, said) for group in groups]
        return [
            replace(session, event=event)
            for session in _split(said, lambda clause: _group_in(said, clause))
            if not session.said.has(_NOT_HELD)
        ]
    return [Gathering(own[0] if own else None, said.group(), said)]


def has_a_roll(words: str) -> bool:
    """Whether they tell who came, or who did not."""
    return counts_heads(words) or bool(EVERYONE.search(words) or _IS_AWAY.search(words))


def with_a_pause_before_each(said: Said) -> Said:
    """学习全到支委会李强请假: once it is said who came to one, the name of another begins anew."""
    text = _RUNS_ON.sub(lambda found: f"{found[0]}，" if has_a_roll(found[0]) else found[0], said.text)
    return said if text == said.text else said.part(text)


_RUNS_ON = phrase(
    f"{EVENT}[^，。； \n{EVENT[1:-1]}]{{2,30}}?(?<![和跟与、的讲])(?<!讲了)(?=(?:{DAY}|{PART}|还有|再说|[的开了])*{EVENT}(?!{away.LEAVE}|[也都]?没[来到参]|一[起并块]))"
)


def _those_held(apart: list[Gathering]) -> list[Gathering]:
    """学习全到，党课没上成: beside one that was held, one that was not is no second report."""
    held = [one for one in apart if has_a_roll(one.said.text) or not one.said.has(_WAS_NOT_HELD)]
    return held if any(has_a_roll(one.said.text) for one in held) else apart


_IS_AWAY = phrase(
    f"{NAME}.*(?:{away.LEAVE}|{away.ABSENT}|{away.REASON})|(?:除了?|[缺少差]了?个?|请假的?[是有：]?){NAME}"
)
_WAS_NOT_HELD = phrase(
    f"没有?(?:组织|召?开|[上搞办])成?(?:{EVENT}|[，。； ]|$)|没得{EVENT}|^原定.*取消|{EVENT}(?:打算|准备|[^，。了]*再开)|^等|要[讲开上搞]{EVENT}|(?:通知|预告|宣布)了[^，。]*{EVENT}"
)
_HEADING = phrase(
    f"([^，。；]*?){EVENT}[和跟与、]{EVENT}[^，。；]*[，。；：](?={EVENT}[^，。；]+[，。；]{EVENT})"
)


def _without_heading(said: Said) -> Said:
    """党日和党课都搞完了，党日全到，党课时会军请假: each is told of by itself."""
    heading = _HEADING.match(said.text)
    return said.part(heading[1] + said.text[heading.end() :]) if heading else said


_PUT_BEFORE = phrase(
    f"(?:提交|提请|报请?|交由?){EVENT}(?=讨论|审议|表决|研究|通过)|(?<=.)筹备{EVENT}|(?<=.)(?:研究|讨论|商量|部署|筹备)了?(?:一?下)?{EVENT}(?=的?(?:准备|筹备|方案|安排|事|怎么|咋|啥时候|什么时候))"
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
    f"^(?:{DAY}|{PART})*第?{NUMBER}党?小?组[、和跟]?第?{NUMBER}党?小?组[^，。]*(?:都[开搞学]|召开|都召开)"
)


def _met_together(said: Said) -> bool:
    """一并报了，一组应到9…二组应到8: counted apart, the groups were."""
    behind = _GROUP.split(said.text)[2::2]
    is_of_both = said.has(_SIDE_BY_SIDE) and len(behind) == BOTH and has_a_roll(behind[-1])
    return (said.has(_MERGED) or is_of_both) and sum(map(counts_heads, behind)) < 2


_THE_FIRST_OF_TWO = phrase(f"(第{NUMBER})[、和](?=第{NUMBER}党?小?组)")
_BOTH_GROUPS = phrase(f"^((?:{DAY}|{PART})*)({NUMBER})个党?小?组的?(?={EVENT}?都(?:召?开|搞))")


_EACH_ON_ITS_DAY = phrase(
    f"({NUMBER}党?小?组{DAY}{PART}?)[、，和 ]({NUMBER}党?小?组{DAY}{PART}?)(?:分别|都)?召?开[了的]({EVENT})"
)
_THE_SAME_PEOPLE = phrase(
    f"(?P<first>{EVENT})[^，。；]*[，。； ](?P<roll>[^{EVENT[1:-1]}]+?)[，。； ][^，。；]*(?P<second>{EVENT})[^，。； ]*[， ]"
    "(?P<same>(?:到会|出席|参加)?(?:人员|情况|人)(?:也是?|都)?(?:同上|一样|相同|不变))。?$"
)


def _each_on_its_day(said: Said) -> Said:
    """一组周一、二组周二开了小组会"""
    text = _EACH_ON_ITS_DAY.sub(r"\1开的\3，\2开的", said.text)
    return said if text == said.text else said.part(text)


def _with_the_same_people(said: Said) -> Said:
    """…孙涛请假，下午上了党课，人员同上: of two meetings that the whole branch attends."""
    found = _THE_SAME_PEOPLE.search(said.text) if len(re.findall(EVENT, said.text)) == BOTH else None
    events = {said.marks.value(found[one]).event for one in ("first", "second")} if found else set()
    if found is None or events & {Event.COMMITTEE_MEETING, Event.GROUP_MEETING, None}:
        return said
    roll = "，".join(one.rstrip("，。； ") for one in _CLAUSE.findall(found["roll"]) if has_a_roll(one))
    return said.part(said.text[: found.start("same")] + roll + said.text[found.end() :]) if roll else said


def _with_each_group(said: Said) -> Said:
    """两个小组都开了，全到, in a branch of two: each is named, unless he goes on to do so himself."""
    said = said.part(_THE_FIRST_OF_TWO.sub(r"\1组", said.text)) if said.has(_THE_FIRST_OF_TWO) else said
    found = _BOTH_GROUPS.match(said.text)
    is_of_two = said.branch is not None and said.branch.groups == BOTH
    if (
        found is None
        or not is_of_two
        or said.marks.value(found[2]) != BOTH
        or _GROUP.search(said.text, found.end())
        or said.event_code() not in (None, *_IN_GROUPS)
    ):
        return said
    each = "".join(said.marks.put(MarkKind.NUMBER, one, str(one)) + "组" for one in (1, 2))
    return said.part(found[1] + each + said.text[found.end() :])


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
    for found in (one for one in mentions if one not in named):
        behind = re.split(EVENT, said.text[found.end() :], maxsplit=1)[0]
        told, full_stop, _ = behind.partition("。")
        is_over = full_stop or _THEN_ANOTHER.search(told)
        is_held = counts_heads(told) or (is_over and EVERYONE.match(told)) or _is_held_with_it(said, found)
        if not is_held and not _is_told_of(said, found):
            text = text.replace(found[0], said.marks.plain(found[0]))
    return said if text == said.text else said.part(text)


def _is_held_with_it(said: Said, study: re.Match[str]) -> bool:
    """今天学习和党课一起搞的, on a day of study."""
    pair = _HELD_TOGETHER.search(said.text)
    is_in_it = pair is not None and pair.start() <= study.start() < pair.end()
    return is_in_it and said.calendar.is_study_friday(said.glance(Tense.PAST) or said.today)


def _is_told_of(said: Said, study: re.Match[str]) -> bool:
    """下午学习，全到; 学习缺刘洋: on a day of study it has no object, and a roll of its own."""
    before, behind = said.text[: study.start()], said.text[study.end() :]
    its_words = re.split(EVENT, behind, maxsplit=1)[0]
    if not _NO_OBJECT.match(behind) or _THE_REST.match(its_words) or not has_a_roll(its_words):
        return False
    of_others = _EACH_WITH_ITS_WORDS.findall(f"{before}，{behind.removeprefix(its_words)}")
    is_another_told = any(has_a_roll(one) or _WAS_NOT_HELD.search(one) for one in of_others)
    if not is_another_told or _GOES_ELSEWHERE.search(before):
        return False
    days = re.findall(DAY, before)
    return said.calendar.is_study_friday(said.part("".join(days[-1:])).glance(Tense.PAST) or said.today)


def has_no_object(behind: str) -> bool:
    """Of the words behind 学习: it is the name of a meeting, and no verb."""
    return not behind or bool(_NO_OBJECT.match(behind) or _IN_A_ROW.match(behind))


_EACH_WITH_ITS_WORDS = phrase(f"[^，。；{EVENT[1:-1]}]{{0,4}}{EVENT}[^{EVENT[1:-1]}]*")
_GOES_ELSEWHERE = phrase("(?:[外去校在真]|外出|出去|省里|市里|脱产)[^，。]{0,2}$")
_THE_REST = phrase("[， ]*其[他它余]")
"""孙涛外出学习，其余都到: that is why he is away from the other one."""
_IN_A_ROW = phrase(f"[。；]|[和跟、]{EVENT}|全?都?[整搞弄开]完?了")
_NO_OBJECT = phrase(
    f"{DAY}|{PART}|{TIME}|[，： （嘛啊呢就也都除缺差]|没|已|[开搞]的|学的|是在|的?时候?(?![事代政])|大[家伙]|人(?![民大工事])|全[到勤员体部]|{away.LEAVE}"
    f"|{NAME}(?!(?:同志)?的)|{NUMBER}[个名]?人?[全都到应]|[应实]到"
)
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
