"""光顾着催别人，差点漏了：15日自学70分钟: a deed that is called by its name, with all that it needs, is not one of several guesses [decision 208]."""

import re
from collections.abc import Sequence

from bot.language.choice.offering import WHICH
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER
from bot.language.marking.mood import supposes
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, TAKES_BACK
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

_OURS = "(?:《[^》]{2,30}》|党章|党史|条例|准则)"
_ITS_NAME = {
    Intent.LOG_STUDY: phrase(
        f"自学(?!的?(?:记录|时长|学时|考试))|{_OURS}[^，。]{{0,4}}[学看读]了|[学看读]了[^，。]{{0,4}}{_OURS}"
    ),
    Intent.LEAVE: phrase("^请假申请[：→]|按请假登记|申请请假"),
    Intent.LOG_TALK: phrase(
        "谈(?:[了过的完](?:.次|个)?[心话]|心谈话)|已.{0,5}谈[心话]|谈[心话](?:了|记录：)"
    ),
}
_IS_NOT_DONE = phrase("[没未](?!有?[^，。]{0,3}[报登记])|[不别要想再]|打算|计划|准备|[建提]议|应该|争取|零")
_IS_OF_ANOTHER_MATTER = phrase(
    f"{KIN}|[撤删改错]|取消|重复|[登记]过|补(?![登录记报])|[别不][用要]?[记登算请]|提醒|[的够]话[，就]|flag"
)


def without_its_doubt(said: Said, read: Understanding) -> Understanding:
    """It is shown before it is written."""
    (deed, *others) = read.readings
    if read.question == WHICH and _has_attended(said, read.readings):
        return Understanding(read.readings, stands=said.words, turned=True)
    if read.question != WHICH or others or deed.intent not in _ITS_NAME or not _holds_all(said, deed):
        return read
    clauses = [
        one for one in CLAUSE.findall(said.text) if _ITS_NAME[deed.intent].search(one) or re.search(DAY, one)
    ]
    if not said.has(_ITS_NAME[deed.intent]) or any(map(_IS_NOT_DONE.search, clauses)):
        return read
    is_in_doubt = said.in_its_mood().asks or supposes(said.words.replace("谈的话", "谈了话"))
    is_in_doubt = is_in_doubt or (deed.intent is not Intent.LEAVE and "假" in said.words)
    if is_in_doubt or _IS_OF_ANOTHER_MATTER.search(said.source) or TAKES_BACK.search(said.source):
        return read
    return Understanding(read.readings, stands=said.words, turned=True)


_ATTENDED = "(?:[都均也]|已经?|按时|全程)*参加了?"
_THOSE_SESSIONS = f"{DAY}(?:[和、跟]{DAY})*(?:[这那]?{NUMBER}?[次场回])?的?{EVENT}"
_WAS_THERE = phrase(
    f"(?:报告领导，)?(?:(?:我|本人){_ATTENDED}{_THOSE_SESSIONS}|{_THOSE_SESSIONS}，?(?:我|本人){_ATTENDED})(?:，特此说明)?。?"
)


def _has_attended(said: Said, readings: Sequence[Reading]) -> bool:
    """4号和11号的学习我都参加了"""
    if not _WAS_THERE.fullmatch(said.text) or not re.search("[了已]", said.text):
        return False
    days = [one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY)]
    have_been = all(one and one < said.today and said.calendar.is_study_friday(one) for one in days)
    return have_been and list(readings) == [Reading(Intent.LOG_STUDY, {"date": str(one)}) for one in days]


def _holds_all(said: Said, deed: Reading) -> bool:
    """The one day, the one length and the people that are named."""
    if deed.intent is Intent.LEAVE:
        named = {str(one.on(said.today, Tense.FUTURE, said.calendar)) for one in said.values(DAY)}
        ends = {deed.slots[name] for name in ("date", "from", "to") if name in deed.slots}
        return (
            bool(ends) and named == ends and "name" not in deed.slots and set(said.known()) <= {said.speaker}
        )
    days = {one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY)}
    lengths = [one.minutes for one in said.values(LENGTH)]
    people = {one.person and one.person.name for one in said.values(NAME)} - {said.speaker.name}
    is_its_day = [str(one) for one in days] == [deed.slots.get("date")] and deed.slots["date"] <= str(
        said.today
    )
    if deed.intent is Intent.LOG_STUDY:
        return is_its_day and lengths == [deed.slots.get("minutes", 0)] and not people
    return (
        is_its_day and "by" not in deed.slots and bool(people) and people == set(deed.slots.get("names", ()))
    )
