"""还研究了发展党员的事; 议题再加一个：…: one thing more that a meeting dealt with."""

import re
from typing import NamedTuple

from bot.language.marking.marks import DAY, EVENT, LENGTH, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_LEAD = "(?:(?:对了|哦|另外|还有|再?补充?一?[句下点条]|忘了?说了?|漏了一?[个条项]?)[，：。 ]*)*"
_MORE = phrase(
    f"{_LEAD}(?:(?:会[上议]|我们|那天|这次)?[还也]一?[起并]?(?:(?:研究|讨论|学习?|议|商量)了|(?P<how>通报|传达|部署|听取|审议|通过)了)"
    "|(?:议题|主题|内容)(?:再|还|里)*(?:[加补][上充]?+|增加|(?<=还)有)一?[个条项]?[，： ]*|再?[加补]一?[个条项](?:议题|内容)[，： ]*)"
    "(?:一下)?(?P<topic>[^，。；？]{2,30}?)(?:的事[儿情]?)?(?:[，。 ]+(?:帮我|给|也)*[加补记]上?一?下?去?吧?)?。?"
)
_OF_A_TIME = phrase(f"{DAY}|{LENGTH}")


def one_topic_more(said: Said) -> str:
    """Empty where the words are anything else."""
    found = _MORE.fullmatch(said.source) if not said.asks and not said.has(_OF_A_TIME) else None
    return f"{found['how'] or ''}{found['topic']}" if found else ""


_ITS_MEETING = phrase(
    f"{_LEAD}给?(?P<which>(?:{DAY}|{PART}|的)*{EVENT})(?:上|的(?=内容|主题|议))?[， ]?(?P<rest>.+)"
)
_DEALS_WITH = "研究|讨论|商量|议"
_ADDS = "[再还]?(?:新增|增加|加上?|补充?)"
_TO_BE_DEALT_WITH = phrase(
    f"(?:另外)?(?:还要|还得|再|顺便|也要)(?P<topic>(?:{_DEALS_WITH})(?!题)[^，。；？]{{2,30}})。?"
)
_TO_BE_ADDED = phrase(
    f"(?:(?:议[题程]|主题|内容){_ADDS}(?:一?[个条项])?|{_ADDS}(?:一?[个条项]?(?:议[题程]|内容)|一[条项]))[，：是 ]*(?P<topic>[^，。；？]{{3,30}})。?"
)
_IS_NO_TOPIC = phrase(
    "请假|缺席|列席|迟到|没[来到]|[个名位]人|人员|[这那]个|照片|签到|再说|研究研究|商量商量|吧$"
)


class OneMore(NamedTuple):
    """`which` are the words that name the meeting. `was_held`: None where the words do not tell."""

    which: Said
    topic: str
    was_held: bool | None


def topic_of_a_named_one(said: Said) -> OneMore | None:
    """22号支委会再加一项：…; 今天的党员大会还学习了…"""
    found = _ITS_MEETING.fullmatch(said.text) if not said.asks else None
    rest = said.marks.plain(found["rest"]) if found else ""
    if found is None or re.search(f"{DAY}|{LENGTH}|{TIME}", found["rest"]) or _IS_NO_TOPIC.search(rest):
        return None
    which = said.part(found["which"])
    if added := _TO_BE_ADDED.fullmatch(rest):
        return OneMore(which, added["topic"], None)
    if to_come := _TO_BE_DEALT_WITH.fullmatch(rest):
        return OneMore(which, to_come["topic"].replace("一下", ""), was_held=False)
    dealt = _MORE.fullmatch(rest.removeprefix("另外"))
    return OneMore(which, f"{dealt['how'] or ''}{dealt['topic']}", was_held=True) if dealt else None


_A_FURTHER_ONE = phrase("(?:还有一个|第[二三]个)议题是(?P<topic>[^，。；？]{2,30})。?")


def topic_beside_a_card(said: Said) -> str:
    """也学了…; 还要讨论…: one more for the meeting that is shown, whether it has been or is to come."""
    words = said.words.removeprefix("另外").replace("同时讨论", "还要讨论")
    found = (
        _TO_BE_ADDED.fullmatch(words) or _TO_BE_DEALT_WITH.fullmatch(words) or _A_FURTHER_ONE.fullmatch(words)
    )
    is_one = (
        not said.asks and not said.has(_OF_A_TIME) and not _IS_NO_TOPIC.search(words) and not said.known()
    )
    return (one_topic_more(said) or (found["topic"] if found else "")) if is_one else ""
