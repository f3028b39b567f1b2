"""Which parts of a question hold for the next one: all that it does not name, unless it turns to another topic."""

from dataclasses import replace
from datetime import timedelta

from bot.language.context.subject.parts import (
    ALL_BRANCHES,
    HIMSELF,
    OUR_BRANCH,
    AskedOf,
    is_a_day,
    is_a_lookup,
    its_point,
    named_in,
)
from bot.language.context.subject.topics import (
    ATTENDANCE,
    BY_NAME,
    DUTIES,
    MEETINGS,
    MORE_TIME,
    OF_A_SESSION,
    PAPERS,
    POINTS,
    PROBLEMS,
    ROSTER,
)
from bot.language.marking.days import Tense
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

A_PROBLEM = phrase(r"(?<![0-9月])([0-9]+)号[“ ]")
_ITS_BRANCH = phrase("第.{1,3}党支部")
A_SESSION = phrase(
    "([0-9]+月[0-9]+日)(?:（周.）)?(?:[0-9:]{5})?(?:第.)?(周五学习|支委会|党小组会|支部党员大会|党课|主题党日|组织生活会)"
)
_OF_OTHERS = phrase("其[他余]|别[的人]|另外|还有[谁哪]|剩下|大家|就.{1,3}一个")
_OF_PEOPLE = phrase(
    "(?<![和跟给找由是])谁(?![批谈讲主记负评那手]|[去跟和找给])|[些个几少有]人|齐|都(?:登记|完成|做完|交|够)|哪些(?=没|还)|名单"
)
_IS_THERE_ANY = phrase("^还?有(?:没有|无|.*的)|到会率")
_OF_OTHER_BRANCHES = phrase("谁|平均|几[个家]|哪[个些几]?家|第一|最[高低后差好]|[前后].名")
_WHO_ELSE = phrase("(?:谁|哪[些个家几]+)也")
_THEIRS = phrase("[他她]们|[这那该]个?(?:家|支部)")
_OF_A_TERM, _WHAT_ELSE = (
    phrase("[逾超过]期|截止"),
    phrase(".*(?:(?:还[差缺欠]|有)(?:什么|啥)|[月度年周]都完成了吗)[啊呀？]*"),
)
_BY_ITS_PLACE = phrase("^那?(?:[第头]([一二三四五1-5])|最后[那一]|下一)[个条项]")
_OF_ALL_TIMES = phrase(
    "我.{0,2}出勤率|[缺请]过|[几少][次回]|哪几?[个些]月|每个?月|最多|最少|一共|总共|以前|之前|待批|[要等]我?批|[没要]批|假[^，]*(?:批|哪天)"
)
_ONLY_ASKS_THE_SAME = phrase(
    "怎么样|咋样|如何|在里[面头]|一样|那[块边]|方面|[这那][天样]|以后|[呢吗吧么不没有是也的了过占又都还]|多少|几[个次回人家条]*"
)


def as_answered(asked: AskedOf, shown: str) -> AskedOf:
    """With the one problem or session that its answer was of."""
    problems, sessions = set(A_PROBLEM.findall(shown)), set(A_SESSION.findall(shown))
    if asked.topic in (PROBLEMS.name, MORE_TIME.name) and len(problems) == 1 and "第1条" not in shown:
        return replace(asked, item=problems.pop())
    is_of_one = asked.topic == MEETINGS.name or (asked.topic in OF_A_SESSION and asked.event)
    if is_of_one and len(sessions) == 1 and not (asked.when.endswith("年") and asked.who):
        when, event = sessions.pop()
        return replace(asked, when=when, event=event)
    return asked


_HE = phrase("(?<!其)[他她](?![们俩])")
_WHOM_TO_ASK = phrase("(?:[问找在由等]|支部书记|办公室|主[持讲]：|记录：)+[一-鿿]{2,4}|“[^”]*”")
_SOME_OTHER = phrase(
    "(?:其[他余]|别)的?支部|往[前后]|[前后]面|[前后][一两俩][次回期周月天]|上上次|再[上下]一?[次回]|年初"
)
_A_WEEK_AWAY = phrase("再往?(?:([上前])|[下后])一?个?(?:周|星期|礼拜)五?")


def of_a_receipt(shown: Said) -> AskedOf:
    """What he has just recorded; of no topic where a question after it is as likely of anything else."""
    topic = named_in(shown).topic
    if topic in ("志愿服务", "谈心谈话", "自学", "承诺"):
        return AskedOf(topic, HIMSELF * (shown.speaker.name in shown.words))
    return AskedOf("党费" * (topic == "党费"))


def spelt_out(words: str, before: AskedOf, shown: Said) -> str:
    """他 by his name, and 再上一周 by its day; empty where it is not known who he is, or which time or branch is meant."""
    week = _A_WEEK_AWAY.search(words)
    days = [one for tense in Tense if week and (one := shown.glance(tense))]
    if week and days:
        day = min(days, key=lambda one: abs(one - shown.today)) + timedelta(weeks=-1 if week[1] else 1)
        words = words.replace(week[0], f"{day.month}月{day.day}日")
    if _SOME_OTHER.search(words):
        return ""
    if not _HE.search(words):
        return words
    told = _WHOM_TO_ASK.sub("", shown.words)
    people = {before.who} - {"", HIMSELF} or {one.name for one in shown.known() if one.name in told}
    people.discard(shown.speaker.name)
    return _HE.sub(people.pop(), words) if len(people) == 1 else ""


_PICKS_OTHERS = phrase(
    "那?(?:第.[个条]|另外?.[个条]|(?:其[他余]|别|剩下)的?|都(?=通过|销号))[^0-9吗没几谁哪]*(?:同意|批|准|通过|销号|退回|负责|改[好完]|签收|延)[^吗没]*"
)


def picks_others(said: Said) -> bool:
    return _PICKS_OTHERS.fullmatch(said.words) is not None and not is_a_lookup(said.words)


def asks_the_same(said: Said, before: str) -> bool:
    """祁佳签了没, 其中党课几次: it names another person, time or meeting, and has no word that is new."""
    its = named_in(said)
    is_new = set(_ONLY_ASKS_THE_SAME.sub("", its_point(said))) - set(before)
    return bool(its.whose or its.when or its.event) and not is_new


def carried(before: AskedOf, said: Said, shown: str, *, is_the_same: bool) -> AskedOf | None:
    """None where neither has a topic, or what is asked cannot be of that one."""
    now, words = named_in(said, of_a_session=bool(before.event)), said.words
    listed = before.listed.split() or list(dict.fromkeys(A_PROBLEM.findall(shown))) * ("第1条" not in shown)
    if item := _its_problem(as_answered(before, shown), now, words, listed):
        return AskedOf(PROBLEMS.name, where=before.where, item=item, listed=" ".join(listed))
    if _THEIRS.search(words) and before.item and (branch := _ITS_BRANCH.match(shown)):
        before = replace(before, where=branch[0])
    if before.topic == POINTS.name and now.event and is_the_same:
        return None  # of the points for it
    if before.topic == DUTIES.name and now.event:
        before = replace(before, topic=ATTENDANCE.name if before.who else MEETINGS.name)
    if is_the_same and (not now.event or before.topic in OF_A_SESSION):
        who, where = (now.who, now.where) if now.whose else (before.who, before.where)
        whole = AskedOf(before.topic, who, where, now.when or before.when, now.event or before.event)
    elif not now.topic and not _may_be_of(before.topic, now, words):
        return None
    else:
        who, where = (now.who, now.where) if now.whose else _whose(before, now, words)
        whole = AskedOf(
            now.topic or before.topic, who, where, *_its_session(as_answered(before, shown), now, words)
        )
    return whole if whole.topic else None


def _may_be_of(topic: str, now: AskedOf, words: str) -> bool:
    """Hours are never overdue, and dues are of no day."""
    if _OF_A_TERM.search(words):
        return topic in (PROBLEMS.name, MORE_TIME.name, "补学", "待办")
    if _BY_ITS_PLACE.match(words) or _WHAT_ELSE.fullmatch(words):
        return topic == DUTIES.name
    return bool(topic) and (topic in OF_A_SESSION or not is_a_day(now.when))


def _its_session(before: AskedOf, now: AskedOf, words: str) -> tuple[str, str]:
    """Its time and its meeting. Who counts, or asks what waits, does not mean one day."""
    is_of_one_day = is_a_day(before.when) and not _OF_ALL_TIMES.search(words)
    when = before.when if (is_of_one_day or not is_a_day(before.when)) and "现在" not in words else ""
    if not now.topic:
        return now.when or when, before.event
    is_of_it = {now.topic, before.topic} <= set(OF_A_SESSION) and when == before.when
    if not is_of_it or now.when or now.event or MEETINGS.words.search(words):
        return now.when, now.event
    return when, before.event


def _its_problem(before: AskedOf, now: AskedOf, words: str, listed: list[str]) -> str:
    """第二个 is counted down the list."""
    if before.topic not in (PROBLEMS.name, MORE_TIME.name) or now.whose or now.when or now.event:
        return ""
    if place := _BY_ITS_PLACE.match(words):
        the_next = listed.index(before.item) + 1 if before.item in listed else len(listed)
        at = small(place[1]) - 1 if place[1] else the_next if "下" in place[0] else -1
        return "".join(listed[at:][:1]) * (len(listed) > 1)
    is_of_several = _OF_OTHERS.search(words) or _SEVERAL_PROBLEMS.search(words)
    return before.item * (now.topic in ("", PROBLEMS.name, MORE_TIME.name, PAPERS.name) and not is_of_several)


_SEVERAL_PROBLEMS = phrase(
    "学习|还[差缺](?:什么|啥)|哪些|几[个条项]|多少(?![天分])|都|^有|谁申请|[的率]$(?<=[收号期成].)|整改(?:情况|怎么样)"
)


def _whose(before: AskedOf, now: AskedOf, words: str) -> tuple[str, str]:
    """A person holds for what can be asked of one. Of another topic, oneself and one's branch need not be said."""
    topic, stays = now.topic or before.topic, not now.topic
    is_of_many = (
        _OF_OTHERS.search(words) or _OF_PEOPLE.search(words) or (now.topic and _IS_THERE_ANY.search(words))
    )
    is_personal = BY_NAME[topic].of_one and (stays or topic not in (MEETINGS.name, ROSTER.name, "待办"))
    who = before.who if is_personal and not is_of_many and not (now.topic and now.when) else ""
    is_a_group = before.where.endswith("组")
    if (
        not is_a_group
        and before.where != ALL_BRANCHES
        and _OF_OTHER_BRANCHES.search(words)
        and topic == POINTS.name
    ):
        return "", ""
    if (
        topic != before.topic
        and topic in (PROBLEMS.name, MORE_TIME.name)
        and is_of_many
        and not _THEIRS.search(words)
    ):
        return "", ""
    if before.where.endswith("党支部") and _WHO_ELSE.search(words):
        return "", ALL_BRANCHES
    if is_a_group and now.topic and now.when:
        return "", ""
    if stays or (topic in OF_A_SESSION and before.topic in OF_A_SESSION and not (now.event or now.when)):
        return who, before.where
    is_not_theirs = (
        topic == "待办"
        or (before.where == ALL_BRANCHES and topic == MEETINGS.name and not now.event)
        or (is_a_group and topic in (PROBLEMS.name, POINTS.name, MEETINGS.name, DUTIES.name, "党费"))
    )
    return who * (who != HIMSELF or words.endswith("呢")), before.where * (
        before.where != OUR_BRANCH and not is_not_theirs
    )
