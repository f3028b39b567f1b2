"""Which parts of a question hold for the next one: all that it does not name, unless it turns to another topic."""

from dataclasses import replace
from datetime import timedelta

from bot.language.context.subject.parts import HIMSELF, OUR_BRANCH, Subject, its_point, named_in
from bot.language.context.subject.topics import (
    ATTENDANCE,
    BY_NAME,
    DUTIES,
    MEETINGS,
    MORE_TIME,
    OF_A_SESSION,
    PAPERS,
    PROBLEMS,
    ROSTER,
)
from bot.language.marking.days import Tense
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_A_PROBLEM = phrase(r"(?<![0-9月])([0-9]+)号[“ ]")
_ITS_BRANCH = phrase("第.{1,3}党支部")
_A_SESSION = phrase(
    "([0-9]+月[0-9]+日)(?:（周.）)?(?:[0-9:]{5})?(?:第.)?(周五学习|支委会|党小组会|支部党员大会|党课|主题党日|组织生活会)"
)
_OF_OTHERS = phrase("其[他余]|别[的人]|另外|还有[谁哪]|剩下|大家|就.{1,3}一个")
_OF_PEOPLE = phrase(
    "(?<![和跟给找由是])谁(?![批谈讲主记负评那手]|[去跟和找给])|[些个几少有]人|齐|哪些(?=没|还)|名单"
)
_BY_ITS_PLACE = phrase("^那?(?:[第头]([一二三四五1-5])|最后[那一])[个条项]")
_OF_ALL_TIMES = phrase(
    "[几少][次回]|哪几?[个些]月|每个?月|最多|最少|一共|总共|以前|之前|待批|[要等]我?批|[没要]批|假[^，]*批"
)
_ONLY_ASKS_THE_SAME = phrase(
    "怎么样|咋样|如何|在里[面头]|一样|那[块边]|方面|[这那][天样]|以后|[呢吗吧么不没有是也的了过占又都还]|多少|几[个次回人家条]*"
)


def as_answered(asked: Subject, shown: str) -> Subject:
    """With the one problem or session that its answer was of."""
    problems, sessions = set(_A_PROBLEM.findall(shown)), set(_A_SESSION.findall(shown))
    if asked.item and (branch := _ITS_BRANCH.match(shown)):
        return replace(asked, where=branch[0])
    if asked.topic in (PROBLEMS.name, MORE_TIME.name) and len(problems) == 1 and "第1条" not in shown:
        return replace(asked, item=problems.pop())
    is_of_one = asked.topic == MEETINGS.name or (asked.topic in OF_A_SESSION and asked.event)
    if is_of_one and len(sessions) == 1 and not (asked.when.endswith("年") and asked.who):
        when, event = sessions.pop()
        return replace(asked, when=when, event=event)
    return asked


_HE = phrase("(?<!其)[他她](?![们俩])")
_WHOM_TO_ASK = phrase("(?:[问找在由等]|支部书记|办公室|主[持讲]：|记录：)+[一-鿿]{2,4}|“[^”]*”")
_ANOTHER_TIME = phrase("往[前后]|[前后]面|[前后][一两俩][次回期周月天]|上上次|年初")
_A_WEEK_AWAY = phrase("再往?(?:([上前])|[下后])一?个?(?:周|星期|礼拜)五?")


def spelt_out(words: str, before: Subject, shown: Said) -> str:
    """他 by his name, and 再上一周 by its day; empty where it is not known who he is, or which time is meant."""
    week = _A_WEEK_AWAY.search(words)
    days = [one for tense in Tense if week and (one := shown.glance(tense))]
    if week and days:
        day = min(days, key=lambda one: abs(one - shown.today)) + timedelta(weeks=-1 if week[1] else 1)
        words = words.replace(week[0], f"{day.month}月{day.day}日")
    if _ANOTHER_TIME.search(words):
        return ""
    if not _HE.search(words):
        return words
    told = _WHOM_TO_ASK.sub("", shown.words)
    people = {before.who} - {"", HIMSELF} or {one.name for one in shown.known() if one.name in told}
    people.discard(shown.speaker.name)
    return _HE.sub(people.pop(), words) if len(people) == 1 else ""


def asks_the_same(said: Said, before: str) -> bool:
    """祁佳签了没, 其中党课几次: it names another person, time or meeting, and has no word that is new."""
    its = named_in(said)
    is_new = set(_ONLY_ASKS_THE_SAME.sub("", its_point(said))) - set(before)
    return bool(its.whose or its.when or its.event) and not is_new


def carried(before: Subject, said: Said, shown: str, *, is_the_same: bool) -> Subject | None:
    """None where neither has a topic."""
    now = named_in(said, of_a_session=bool(before.event))
    if item := _its_problem(before, now, said.words, shown):
        return Subject(PROBLEMS.name, where=before.where, item=item)
    if before.topic == DUTIES.name and now.event:
        before = replace(before, topic=ATTENDANCE.name if before.who else MEETINGS.name)
    keeps_its_topic = is_the_same and (not now.event or before.topic in OF_A_SESSION)
    topic = before.topic if keeps_its_topic else now.topic or before.topic
    stays = keeps_its_topic or not now.topic
    of_its_session = {topic, before.topic} <= set(OF_A_SESSION) and not now.event
    of_its_session = of_its_session and (stays or not (now.when or MEETINGS.words.search(said.words)))
    counts = (
        not is_the_same and _OF_ALL_TIMES.search(said.words) and before.when.endswith(tuple("日号天次五"))
    )
    who, where = (now.who, now.where) if now.whose else _whose(before, topic, said.words, stays=stays)
    when = now.when or before.when * ((stays or of_its_session) and not counts)
    whole = Subject(
        topic, who, where, when, now.event or before.event * (of_its_session and not (counts and now.topic))
    )
    return whole if topic else None


def _its_problem(before: Subject, now: Subject, words: str, shown: str) -> str:
    """第二个 is counted down the list."""
    if before.topic not in (PROBLEMS.name, MORE_TIME.name) or now.whose or now.when or now.event:
        return ""
    if place := _BY_ITS_PLACE.match(words):
        listed = list(dict.fromkeys(_A_PROBLEM.findall(shown)))
        is_plain = "第1条" not in shown
        return "".join(listed[small(place[1]) - 1 :][:1] if place[1] else listed[-1:]) * is_plain
    is_of_several = _OF_OTHERS.search(words) or _SEVERAL_PROBLEMS.search(words)
    return before.item * (now.topic in ("", PROBLEMS.name, MORE_TIME.name, PAPERS.name) and not is_of_several)


_SEVERAL_PROBLEMS = phrase(
    "哪些|几[个条项]|多少(?![天分])|都|^有|谁申请|[的率]$(?<=[收号期成].)|整改(?:情况|怎么样)"
)


def _whose(before: Subject, topic: str, words: str, *, stays: bool) -> tuple[str, str]:
    """A person holds for what can be asked of one; of another topic, oneself and one's branch need not be said."""
    is_of_one = (
        BY_NAME[topic].of_one and (stays or topic not in (MEETINGS.name, ROSTER.name, "待办"))
        if topic
        else False
    )
    who = before.who if is_of_one and not (_OF_OTHERS.search(words) or _OF_PEOPLE.search(words)) else ""
    if stays or topic in OF_A_SESSION:
        return who, before.where
    is_of_a_branch = topic in (PROBLEMS.name, "得分", "党费") and before.where.endswith("组")
    return who * (who != HIMSELF), before.where * (
        before.where != OUR_BRANCH and not is_of_a_branch and topic != "待办"
    )
