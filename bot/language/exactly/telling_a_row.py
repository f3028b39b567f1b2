"""通知第三支部书记明天来一趟; 通知支委和孙涛：…: the verb, then a row of those to be told, then the words [decision 80].

Who is named within the words is not told, and who is named in the row is not part of the words.
"""

import re
from itertools import accumulate

from bot.language.exactly.addressees import circles_of, named_in, row_at, to_these, whole_row
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.relaying import to_him
from bot.language.intents import Intent, Reading, Understanding, Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

MAY_TELL = phrase("通知|告诉|转告|提醒")
_TELL = phrase(
    "(?:不[对是]，(?=[^：]+：))?(?:除了(?P<but>[^：。]{2,40}?)[以之]?外?，)?(?:[那就请你您再， ]|麻烦|[帮替]我|帮忙){0,6}(?:通知|告诉|转告|提醒)一?下?"
    "(?P<rest>[\\s\\S]+)"
)
_SENDS_A_NOTICE = phrase(
    "^(?:[那就请你您再， ]|麻烦|[帮替]我|帮忙){0,6}[给向]([^，。：]{2,24}?)[发补][一个条]{0,2}通知[，：。 ]+"
)
"""给各支部书记发个通知，…: what follows is dictated."""
_ASKS_OF_ALL = phrase("发[一个条]{0,2}通知，?[让叫请](?=大家|各位(?:党员|同志)|全体党员)")
_WHO_THEY_ARE = phrase("[^：，。]{2,10}的(?=[^：]{2,40}：)|[^：，。、和]{1,5}支部(?=[^：部]{2,12}：)")
"""还没交党费的刘洋、张明：…; 三支部张华：…"""
_THE_OTHERS = phrase("^其[他它余]的?(?:人|同志|党员|(?=(支部)))")
_CHANGES_IT = phrase("[，： ]*(?:[改换]|就|也|不用|还是|顺便)")
_THEM = phrase("[他她]们[^，。：]{0,4}：")
_BETWEEN = phrase("(?:同志)?们?(?:一[下声]|说(?![明一]))?(?P<pause>[，： ]*)")
_IS_OF_THE_ROW = phrase("[的里中那也都]|[还就]?[没未]")
"""通知二组没补学的: the row goes on in words that are not read here."""
_PUTS_HIMSELF_RIGHT = phrase("不对|[说打]错")
_SAID_BY_OURS = phrase(
    f"{DAY}|{PART}|{PERIOD}|{TIME}|{EVENT}|{NUMBER}|[^，。]{{0,6}}[室厅楼]|[让叫请要][他她]?们?|赶[紧快]|抓紧|尽[快早]|及时|[按准]时|记得|别忘|参加|登记|召开|组织|安排"
    "|[之以]前|时间|还没有?|[开会上补登学来去到在把的了前下个次有吧啊哈呀呗，。！ ]"
)
"""Our own notice of a meeting, or reminder to hold one, says all of this."""
_HAS_ITS_OWN_WAY = frozenset(
    {Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING, Intent.LEAVE, Intent.REFUSE_SECRET}
)
_OF_NOTHING_OWED = (None, "event", "notice_all", "leaders")
ENOUGH = 3


def told_to_a_row(said: Said, read: Understanding) -> Understanding | None:
    """None where it is not put so, or is a plan, a leave, or a reminder in our own words."""
    asked = _TELL.fullmatch(_SENDS_A_NOTICE.sub(r"通知\1：", _ASKS_OF_ALL.sub("通知", said.words)))
    if asked is None or any(one.intent in _HAS_ITS_OWN_WAY for one in read.readings):
        return None
    rest, first = _behind_the_verb(asked), read.readings[0]
    is_ours = (
        first.slots.get("what") not in _OF_NOTHING_OWED
        and "names" not in first.slots
        and not said.speaker.roles
    )
    if not is_ours and (them := _THEM.match(rest)):  # whoever knows what was shown puts their names in
        return Understanding(
            (Reading(Intent.NOTIFY, {TO: PASSED_ON, "names": [], WORDS: rest[them.end() :]}),)
        )
    who = _WHO_THEY_ARE.match(rest) if not row_at(rest, said)[0] else None
    rest = rest[who.end() :] if who else rest
    circles, end = row_at(rest, said)
    between, spared = _BETWEEN.match(rest, end), named_in(whole_row(asked["but"] or "", said))
    if not circles or between is None or bool(asked["but"]) != bool(spared):
        return None
    words, is_dictated = rest[between.end() :].strip(), "：" in between["pause"]
    if not between["pause"] and ("：" in words[: ENOUGH * 2] or _IS_OF_THE_ROW.match(words)):
        return None
    if len(words) < ENOUGH or (who and (not is_dictated or not named_in(circles))):
        return None
    if not is_dictated and (len(read.readings) > 1 or not _are_his_own(said, words, first, circles)):
        return None
    notice = to_these({WORDS: to_him(words) if circles[0].get(TO) == PASSED_ON else words}, circles, spared)
    is_as_read = WORDS in first.slots and circles_of(first.slots) == circles and not spared
    return None if is_as_read else Understanding((Reading(Intent.NOTIFY, notice),))


def _behind_the_verb(asked: re.Match[str]) -> str:
    """其他人 are all, where it has been said but whom."""
    rest = asked["rest"]
    return _THE_OTHERS.sub(lambda found: "各" if found[1] else "大家", rest) if asked["but"] else rest


def is_a_whole_notice(said: Said, read: Understanding) -> bool:
    """It names who is to be told and what, and so changes no other notice that waits."""
    asked = _TELL.fullmatch(said.words) if [WORDS in one.slots for one in read.readings] == [True] else None
    rest = _behind_the_verb(asked) if asked else ""
    circles, end = row_at(rest, said)
    words = rest[end:] if circles else ""
    return len(words) > ENOUGH and not _CHANGES_IT.match(words)


def _are_his_own(said: Said, words: str, read: Reading, circles: list[Values]) -> bool:
    """Without a colon: whether he has more to say than a message of ours would."""
    if _PUTS_HIMSELF_RIGHT.search(words):
        return False
    if WORDS in read.slots or read.slots.get("what") == "notice_all":
        return True
    if any(name in words and name not in named_in(circles) for name in read.slots.get("names", ())):
        return True  # 提醒大家把党费交给李娜 is not for her
    if read.intent is Intent.CHECK_IN or (
        read.slots.get("what") == "check_in"
        and "date" not in read.slots
        and said.glance(Tense.FUTURE) not in (None, said.today)
    ):  # 提醒刘洋明天记得签到
        return True
    if (
        read.intent is not Intent.NOTIFY
        or read.slots.get("what") not in _OF_NOTHING_OWED
        or said.puts_a_question
    ):
        return False
    from_the_end = accumulate(len(said.marks.plain(one)) for one in reversed(said.text))
    tail = said.text[len(said.text) - sum(size <= len(words) for size in from_the_end) :]
    has_a_meeting = said.event() is not None or "会" in words
    is_a_remark_to_it = has_a_meeting and not named_in(circles)  # it goes with the invitation
    return not is_a_remark_to_it and len(_SAID_BY_OURS.sub("", tail)) >= 2
