"""Topics, places, faults and notes as the weights find them, where the rules took too much, too little or nothing [decision 40]."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from bot.domain.activity import Event
from bot.language.exactly.reminding import behind_the_wish
from bot.language.intents import Intent, Reading, Understanding, Values
from bot.language.marking.marks import EVENT, NAME, NUMBER
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.plain_forms.titles import by_their_frames
from bot.language.slots.faults import each_with_its_own
from bot.language.slots.fills import fill
from bot.language.slots.free import Found, free_words, from_first_to_last, words_of
from bot.language.slots.inspection import is_still_to_come
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import what_they_are_to_do
from bot.language.slots.topics import THEMED
from bot.language.text.secrecy import without_numbers
from bot.language.weighed.free_words import Free, Told, is_weighed

Readings = tuple[Reading, ...]
A_FAULT = 20.0
"""So much must speak for one, where a visit is reported."""
_WHAT_CAME_OF_IT = phrase("(?:^|[，。； 上议还并])(?:决定|决议|强调|议定)")
_ONE_OF_THEM = phrase("[一二三四五]是([^，。； ]{2,30})")
_ONE_BY_ONE = phrase(
    f"(?:(?:研究|讨论|商量)了?[两三四五几]件事|议题有[两三四五]个)[，： ]+((?:{_ONE_OF_THEM.pattern}(?:[，。； ]+|$)){{2,5}})(?!.*[二三四五]是)"
)
_NUMBERED = phrase(f"议[题程]：{NUMBER}[.、][^，。]+[； ]{NUMBER}[.、]")


def may_be_worded(read: Understanding) -> bool:
    return any(one.intent in _WORDED for one in read.readings)


def worded(said: Said, read: Understanding) -> Understanding:
    """Also what is offered. `said` has every word, and no pause that was not made."""
    if not is_weighed(said):
        return read
    asked = read.asked and replace(
        read.asked,
        choices=tuple(replace(one, readings=_worded(said, one.readings)) for one in read.asked.choices),
    )
    readings = _worded(said, read.readings)
    has_its_value = readings[0].intent is Intent.AMEND and set(readings[0].slots) > set(
        read.readings[0].slots
    )
    return replace(
        read, readings=readings, asked=None if has_its_value and asked and not asked.choices else asked
    )


def _worded(said: Said, readings: Readings) -> Readings:
    """Of different matters in one message it is not known whose the words are."""
    intents = {one.intent for one in readings}
    way = _WORDED.get(intents.pop()) if len(intents) == 1 else None
    return way(said, readings) if way is not None else readings


def _of_meetings(said: Said, meetings: Readings) -> Readings:
    one, *others = _with_what_they_are_to_do(said, _as_weighed(said, meetings))
    framed = {} if others else by_their_frames(said)
    if "topic" in framed:
        framed["more_topics"] = [
            each for each in one.slots.get("more_topics", ()) if each.strip("《》") not in framed["topic"]
        ]
    return (_with(one, framed), *others)


def _with_what_they_are_to_do(said: Said, plans: Readings) -> Readings:
    """No part of it is a topic."""
    note = what_they_are_to_do(said.words)
    return tuple(
        _with(one, {"note": note, "topic": "" if (topic := one.slots.get("topic", "")) in note else topic})
        if note and one.slots.get("notify")
        else one
        for one in plans
    )


def _as_weighed(said: Said, meetings: Readings) -> Readings:
    """Of several, a topic is of the one that was named before it."""
    found, events = free_words(said, Told.MEETING, meetings), [one.slots.get("event") for one in meetings]
    if any(map(said.has, (THEMED, _WHAT_CAME_OF_IT, _NUMBERED))):
        return meetings  # resolving.py tells topics from points and resolutions
    if [one.intent for one in meetings] == [Intent.LOG_MEETING] and (
        listed := _ONE_BY_ONE.search(said.words)
    ):
        first, *more = map(without_numbers, _ONE_OF_THEM.findall(listed[1]))
        return (_with(_of_a_meeting(meetings[0], found), {"topic": first, "more_topics": more}),)
    if len(meetings) == 1:
        return (_with_its_title(said, _of_a_meeting(meetings[0], found)),)
    topics = {one.slots.get("topic") for one in meetings}
    if len(set(events)) < len(events) or (len(topics) == 1 and None not in topics):
        return meetings
    its = ([one for one in found if _event_before(said, one, found) == event] for event in events)
    return tuple(
        _with(one, _topics(one, own)) if words_of(own, Free.TOPIC) else one
        for one, own in zip(meetings, its, strict=True)
    )


def _event_before(said: Said, words: Found, found: Sequence[Found]) -> str | None:
    """Not the 学习 that leads to them, nor one that is part of a topic."""
    marks = re.finditer(EVENT, said.text[: max(0, words.span.start - 1)])
    named = (
        said.part(one[0]).event_code()
        for one in marks
        if not any(other.span.has(one.start()) for other in found)
    )
    return next(reversed([code for code in named if code]), None)


_BEHIND_WHO_LECTURES = phrase(
    f"(?:{NAME}|我)来?主?讲的?[， ]((?:(?![我你他她们在还都全请让通发别不没人就先再到要很挺得]|待定|效果|反响|线上|进行|题目|时间|[室厅楼庭](?:[，。 ]|$))[一-鿿]){{4,16}})(?=[，。 ]|$)"
)


def _with_its_title(said: Said, meeting: Reading) -> Reading:
    """党课，赵磊讲，廉洁司法: words that can be nothing else, right behind who gives it."""
    is_a_lecture = meeting.slots.get("event") == Event.PARTY_LECTURE
    halves = [*meeting.slots.get("topic", "").split("、"), *meeting.slots.get("more_topics", ())]
    if is_a_lecture and (whole := _in_two_halves(said.words, halves)):
        return _with(meeting, {"topic": whole, "more_topics": []})
    lacks_one = is_a_lecture and "topic" not in meeting.slots
    title = _BEHIND_WHO_LECTURES.search(said.text) if lacks_one else None
    return _with(meeting, {"topic": title[1]}) if title and title[1] not in str(meeting.slots) else meeting


def _in_two_halves(words: str, halves: Sequence[str]) -> str:
    """题目是严格公正司法，做新时代…: one title, word for word."""
    first, *others = map(re.escape, halves)
    found = re.search(f"题目[是为叫：]?({first}[， ].?{others[0]})", words) if len(others) == 1 else None
    return found[1] if found else ""


_ALL_CAME = phrase("(?<=[室厅楼庭])[全都]到?$")
"""在我办公室全到"""


def _of_a_meeting(meeting: Reading, found: Sequence[Found]) -> Reading:
    told = _topics(meeting, found)
    by_rules = meeting.slots.get("place", "")
    if "集合" not in by_rules and not by_rules.isdigit() and not meeting.slots.get("as_always"):
        told["place"] = _ALL_CAME.sub("", "".join(words_of(found, Free.PLACE)[-1:]))
    if meeting.slots.get("notify") and "note" not in meeting.slots:
        told["note"] = "，".join(words_of(found, Free.NOTE))
    return _with(meeting, told)


def _topics(matter: Reading, found: Sequence[Found]) -> Values:
    """A report keeps them one by one, for its minutes."""
    topics, by_rules = words_of(found, Free.TOPIC), str(matter.slots.get("topic", ""))
    if len(topics) == 1 and (row := re.match(f"([^，。]{{4,}}[和、及]){re.escape(topics[0])}", by_rules)):
        topics = [row[0]]  # not the last of several alone
    elif len(topics) == 1 and re.fullmatch(
        f"{re.escape(topics[0])}[和及](?:组织生活会|民主评议|主题党日)", by_rules
    ):
        topics = [by_rules]  # nor without the meeting that is talked over beside it
    if matter.intent is Intent.LOG_MEETING:
        return {"topic": "".join(topics[:1]), "more_topics": topics[1:]}
    return {"topic": "、".join(topics)}


_ADDED = phrase("题目?[^，。]{0,2}[加补写]上")


def _put_right(said: Said, changes: Readings) -> Readings:
    """Only words that the rules, too, take for a topic or a place; or where nothing else is changed."""
    (change, *others), found = changes, free_words(said, Told.TO_A_MEETING, changes)
    bare = not set(change.slots) - {"event", "date", "group"}
    told = {
        slot: "、".join(words) if slot == "topic" and _ADDED.search(said.words) else words[-1]
        for slot, what in (("topic", Free.TOPIC), ("place", Free.PLACE))
        if (slot in change.slots or bare) and (words := words_of(found, what))
    }
    return changes if others else (_with(change, told),)


def _of_a_study(said: Said, studies: Readings) -> Readings:
    """It is written without a card: no words are better than wrong ones."""
    one, *others = studies
    return studies if others else (_with(one, _topics(one, free_words(said, Told.STUDY, studies))),)


def _of_a_service(said: Said, services: Readings) -> Readings:
    one, *others = services
    found = free_words(said, Told.SERVICE, services) if one.slots.get("activity") != "pioneer_pledge" else []
    found = [words for words in found if not re.search("志愿|加.?分", words.words)]
    if not found or others:
        return services
    topic, partner = str(_topics(one, found)["topic"]), str(one.slots.get("topic", ""))
    is_lost = partner not in topic and re.search(f"[和跟与]{re.escape(partner)}(?:开展|搞)", said.words)
    return (_with(one, {"topic": f"{partner}、{topic}" if is_lost else topic}),)


def _of_findings(said: Said, findings: Readings) -> Readings:
    return each_with_its_own(said, free_words(said, Told.FINDING, findings), findings)


def _of_a_visit(said: Said, visits: Readings) -> Readings:
    """九支部和十二支部都查完了，十二支部记录太简单: what was found there is not lost."""
    if any(one.slots.get("what") != "inspected" for one in visits):
        return visits
    visits = tuple(one for one in visits if not is_still_to_come(said, one.slots.get("branch"))) or visits
    by_rules = fill(said.aside(), Intent.ADD_FINDING)
    faults = [one for one in free_words(said, Told.FINDING, by_rules) if one.span.weight > A_FAULT]
    findings = (
        each_with_its_own(said, faults, by_rules)
        if faults and not said.says(ProblemCue.FOUND_NOTHING)
        else ()
    )
    return (*(one for one in findings if "branch" in one.slots), *visits)


def _note(said: Said, readings: Readings) -> Readings:
    """As the rules have it, where the weights find nothing."""
    one, *others = readings
    reminds = one.slots.get("what") == "remind_me"
    is_bare = one.intent is Intent.NOTIFY and not reminds and {"note", WORDS}.isdisjoint(one.slots)
    if is_bare and (told := _SUMMONS.search(said.words)) and (not others or told["warning"]):
        return tuple(_with(each, {"note": told["warning"] or f"请{told['summons']}"}) for each in readings)
    if others or (one.intent is Intent.NOTIFY and (not reminds or "date" not in one.slots)):
        return readings
    if reminds and (words := _of_a_reminder(said, one)) is not None:
        return (_with(one, {"note": words}),)
    note = from_first_to_last(said, free_words(said, Told.REMINDER if reminds else Told.ITEM, readings))
    note = note.removeprefix("们")  # the weights may cut 让他们 in two
    note = note.removesuffix("吗") if reminds and said.words.startswith(("可以", "能")) else note
    note = _WILL_YOU.sub("", note) if reminds else note
    note = note[1:] if note.startswith("醒") and f"提{note}" in said.words else note
    if _ONLY_TO_BE_REPORTED.fullmatch(note) and (done := said.words.partition(f"，{note}")[0]) != said.words:
        return (_with(one, {"note": done}),)
    first, *more = str(one.slots.get("note", "")).split("，")
    ends_there = (note and note in "，".join(more)) or _THEN_A_REMARK.fullmatch(note)
    if reminds and more and ends_there and _follows_the_wish(said, first):
        return (_with(one, {"note": first.rstrip("哈啊呀吧哦")}),)  # not what is said beside it
    is_cut_short = note.endswith(("还有", "和", "跟", "以及")) or first.startswith((f"{note}那", f"{note}的"))
    if reminds and (is_cut_short or note.startswith(f"后{first}")):
        return readings
    return (_with(one, {"note": _from_a_whole_word(said, one, note)}),) if note else readings


def _of_a_reminder(said: Said, one: Reading) -> str | None:
    """By rule where the weights take the story before the wish, or why he needs it; else None."""
    words, weighed = behind_the_wish(said), from_first_to_last(said, free_words(said, Told.REMINDER, (one,)))
    if not words:
        return "" if weighed and "note" not in one.slots else None
    begins_with_them = weighed and weighed in words[: len(weighed) + 1]
    return None if begins_with_them else _ITS_END.split(words)[0]


_ITS_END = phrase("[哈吧啊哦呀][，。 ]|[。？]")
_SUMMONS = phrase(
    "催[^。]*，(?:[让叫][他她](?P<summons>[^，。]{0,8}(?:办公室|来一趟|找我|回电话)[^，。]{0,8})|(?:告知|告诉[他她]们?)(?P<warning>[^，。]{6,30}))"
)
_ONLY_TO_BE_REPORTED = phrase(
    "[那这][条个项](?:整改|问题)?(?:可以|能|给我|帮我)?(?:报|提交|销号)[^，。]{0,4}|(?:[报交]上去|提交)[吧了]*"
)


_THEN_A_REMARK = phrase("[^，]+[哈啊呀吧哦]，[^，还也再把别]+了")
_ONLY_LEADS_IN = phrase("^(?:[一下哈啊]|记得|这个)|(?:事[儿情]?|说|[问讲]一?下)$")


def _follows_the_wish(said: Said, words: str) -> bool:
    return len(words) > 1 and f"提醒我{words}" in said.words and not _ONLY_LEADS_IN.search(words)


def _from_a_whole_word(said: Said, one: Reading, note: str) -> str:
    """机问题已整改, of 投影机: it does not begin within the words that name the problem."""
    if (
        began := re.search(f"(?:[\\d月]+[日号])?[那这上](?={re.escape(note)})", said.words)
        if note[0] in "次个回"
        else None
    ):
        return began[0] + note
    if denied := re.search(
        f"(?:(?:未|没有?)[写填附交签传]|[光只][说写]|[光只](?=[说写]))(?={re.escape(note)})", said.words
    ):
        return denied[0] + note  # what lacks is not told by its name alone
    if note.startswith("开栏") and f"公{note}" in said.words:
        return f"公{note}"
    if one.intent is Intent.SUBMIT_ITEM and (who := _who_did_it(said, note)):
        return who + note  # else it reads as if the speaker had
    item = one.slots.get("item")
    named = str(item.get("text", "")) if isinstance(item, Mapping) else ""
    start, cut = said.words.find(named), said.words.find(note)
    return said.words[start:cut] + note if 0 <= start < cut < start + len(named) else note


def _who_did_it(said: Said, note: str) -> str:
    called = (said.marks.plain(one) for one in re.findall(NAME, said.text))
    return next((one for one in called if one + note in said.words), "")


_WILL_YOU = phrase("(?<=..)(?:好不好|行不行|[好行]吗|可以吗|要得不)$")


def _with(one: Reading, told: Values) -> Reading:
    slots = {**one.slots, **told}
    return Reading(one.intent, {name: value for name, value in slots.items() if value or name not in told})


_WORDED: Mapping[Intent, Callable[[Said, Readings], Readings]] = {
    **dict.fromkeys((Intent.LOG_MEETING, Intent.PLAN_MEETING), _of_meetings),
    **dict.fromkeys((Intent.LOG_STUDY, Intent.MAKE_UP), _of_a_study),
    **dict.fromkeys((Intent.SUBMIT_ITEM, Intent.RETURN_ITEM, Intent.CANCEL_ITEM, Intent.NOTIFY), _note),
    Intent.LOG_ACTIVITY: _of_a_service,
    Intent.OPEN_INSPECTION: _of_a_visit,
    Intent.AMEND: _put_right,
    Intent.ADD_FINDING: _of_findings,
}
