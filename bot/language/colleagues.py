"""What is asked about colleagues, in words that resemble a question about oneself."""

from collections.abc import Sequence

from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.phrase import phrase
from bot.language.said import Said, reading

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


def how_often_each_came(said: Said, read: Understanding) -> Understanding | None:
    """每个人的出勤情况, 谁缺勤最多: over a time, not at one meeting."""
    if _HIMSELF.search(said.words) or not _OF_EVERYBODY.search(said.words):
        return None
    if not {one.intent for one in read.readings} <= _LOOKING_UP:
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
