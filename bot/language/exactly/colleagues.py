"""What is asked about colleagues, in words that resemble a question about oneself."""

from collections.abc import Sequence

from bot.domain.activity import Event
from bot.language.exactly.gist_slots import is_office
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_WHO_HE_IS = phrase(
    "(?:是|在|属于?)哪一?个?党?(?:支部|小?组)|是不?是?(?:预备|正式)党员|(?:什么|啥)时候能?转正|转正了?[没吗]"
    "|预备期[^，。]{0,6}[满到]|入党(?:时间|日期)|(?:哪[天年]|什么时候|啥时候)入的?党"
)
_PROBATIONARY = phrase(
    "预备党员[^，。]{0,4}(?:名单|有谁|都?是谁|有哪些(?:人|同志)?[啊呀？?]*$)|(?:谁|哪些人?)是预备党员"
)
_OF_EVERYBODY = phrase(
    "(?:每个?人|各人|大家|所有人|全体|支部|谁)(?!们)[^，。？我]{0,8}(?:出勤|考勤|缺勤|到会|参会)(?!率|人数)(?:的)?(?:情况|次数|统计|表|记录|怎么?样|最[多少低高]|咋样|$)"
    "|(?:谁|哪[个位些])[^，。？]{0,8}(?:请假|缺席|没来)[^，。？]{0,4}(?:最多|次数|几次)|(?:出勤|考勤)[^。？]{0,8}每个?人"
)
_HIMSELF = phrase("(?<!给)我(?!们)")
_LOOKING_UP = frozenset(
    {Intent.QUERY_MISSING, Intent.QUERY_OWN, Intent.QUERY_RULE, Intent.EXPORT, Intent.OTHER}
)


def who_they_are(said: Said, read: Understanding, names: Sequence[str]) -> Understanding | None:
    """潘斌是哪个支部的, 预备党员名单: not who the speaker is."""
    if read.asked is None and any(one.intent in WRITES | {Intent.EXPORT} for one in read.readings):
        return None
    if _PROBATIONARY.search(said.words):
        return Understanding((Reading(Intent.WHOAMI, {"what": "probationary"}),))
    asks = _WHO_HE_IS.search(said.words)
    before = said.words[: asks.start()].replace("问我", "").rpartition("我")[2][-8:] if asks else ""
    others = sorted({name for name in names if name in before} - {said.speaker.name}) if before else []
    return Understanding(tuple(Reading(Intent.WHOAMI, {"name": name}) for name in others)) if others else None


_THEY_ARE_THE_SUBJECT = phrase(
    f"(?:[，。 ]|那么?|对了|还有|再|请问|麻烦|你|[帮给]我|我想?|[查看问](?:(?:{NUMBER}|一)?下)?)*(?P<who>{NAME}(?:同志)?(?:[、和跟与 ]?{NAME}(?:同志)?)*)(?P<what>.*)"
)
_LOOK = phrase("^[^，。]{0,6}(?:查|看[看一下])|情况|的记录$")
_DUTIES = (
    ("make_up", phrase("补(?![签登交好齐])|欠|到期|过期")),
    ("pledge", phrase("诺|创绩")),
    ("volunteering", phrase("志愿")),
    ("talk", phrase("谈[心话过了]")),
    ("training", phrase("培训")),
)
_GIVES_A_TASK = phrase("[让叫][他她]")
_OF_HIS_RECORDS = phrase("学时|情况|记录|表现|咋样|怎么样|没完成|没做|还[差缺]|名单|[出考]勤|缺")
_OF_A_MEETING = phrase(f"{DAY}|{EVENT}|假|签")
_MAY_BE_OF_THEM = _LOOKING_UP - {Intent.EXPORT} | {Intent.QUERY_TODO, Intent.QUERY_TERM}


_THEIR_GROUPS_MEETING = phrase(f"{NAME}(?:[、和跟]?{NAME})+的{EVENT}都?开(?:了[没吗]|没开)")


def whether_their_groups_met(said: Said) -> Understanding | None:
    """老周老陈的小组会开了没: of their groups, and not whether they were there."""
    if said.event_code() != Event.GROUP_MEETING or not said.has(_THEIR_GROUPS_MEETING):
        return None
    slots = {
        "branch": said.branch_name(),
        "event": said.event_code(),
        "period": said.aside().span(Tense.PAST),
    }
    return Understanding((reading(Intent.QUERY_MISSING, **slots),))


def what_they_owe(said: Said, read: Understanding) -> Understanding | None:
    """高翔和孙涛欠的是哪一次, 孙涛还有啥没完成: an officer's question that begins with colleagues is about each of them."""
    asked = _THEY_ARE_THE_SUBJECT.fullmatch(said.text) if said.speaker.offices else None
    if asked is None or not (said.asks or _LOOK.search(said.words)) or len(read.readings) != 1:
        return None
    called = list(said.part(asked["who"]).values(NAME))
    names = [one.person.name for one in called if one.person and one.person.branch == said.speaker.branch]
    first, words = read.readings[0], said.marks.plain(asked["what"])
    doubted = read.asked is not None or read.sure is not Sure.QUITE
    if _GIVES_A_TASK.search(words) or "我们支部" in words:
        return None
    if len(names) < len(called) or any(is_office(one.words) for one in called) or said.speaker.name in names:
        return None
    if (first.intent not in _MAY_BE_OF_THEM and not doubted) or _NO_RECORD_OF_HIS.search(words):
        return None
    duty = next((duty for duty, its_words in _DUTIES if its_words.search(words)), None)
    of_one = first.intent is Intent.QUERY_MISSING and "name" in first.slots
    if duty is not None and (doubted or not of_one or "period" not in first.slots):
        return Understanding((reading(Intent.QUERY_MISSING, duty=duty, names=names),))
    if of_one and not doubted and _OF_A_MEETING.search(asked["what"]):
        return Understanding(tuple(Reading(first.intent, {**first.slots, "name": name}) for name in names))
    if not _OF_HIS_RECORDS.search(words) or (first.slots.get("what") == "colleague_year" and not doubted):
        return None
    return Understanding(
        (reading(Intent.QUERY_MISSING, what="colleague_year", names=names, period=said.span(Tense.PAST)),)
    )


_NO_RECORD_OF_HIS = phrase("党费|整改|问题|[问说]|[帮给替][他她]|能不能|可不可以|算不算|[要用]不[要用]|谁")


def how_often_each_came(said: Said, read: Understanding) -> Understanding | None:
    """每个人的出勤情况, 谁缺勤最多: over a time, not at one meeting."""
    if _HIMSELF.search(said.words) or not _OF_EVERYBODY.search(said.words):
        return None
    if not {one.intent for one in read.readings} <= _LOOKING_UP:
        return None
    if read.readings[0].slots.get("document") == "attendance":
        return None
    slots = read.readings[0].slots
    return Understanding(
        (
            reading(
                Intent.QUERY_MISSING,
                branch=slots.get("branch"),
                period=slots.get("period"),
                duty="attendance",
            ),
        )
    )
