"""Words on which points depend, though they are no slot of what is said [decision 73]."""

import re

from bot.language.marking.dates import mark_dates
from bot.language.marking.marks import BRANCH, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.topics import PARTY_WORK

_IS_THE_TOPIC = phrase("^(?!.*(?:学习|传达)).*党(?:建|的建设)(?:工作)?$")
_ONLY_THAT = phrase(
    "(?:[对嗯，。 ]|另外|还|也|是|会上|这次)*(?:专题)?(?:研究|部署)+[了的]?(?:[^，。]{0,6})党建(?:工作)?[的了。]*"
)
_ELECTION = phrase("换届")
_NOT_HELD_YET = phrase(
    "(?:研究|讨论|筹备|酝酿|准备|部署|商量)[^，。]{0,8}换届|换届[^，。]{0,4}(?:筹备|准备|方案|事宜|候选)"
)
_SERVICE = phrase("志愿")
_PAIRED = phrase("共建")
_TOOK_PART = phrase("^(?:对了[， ])?(?:参加|去)(?:的|人|人员)+(?:有|是|：)|^(?:名单|人员)(?:是|有|：)")
_TRAINING = phrase("培训|党校|轮训")
_IN_PERSON = phrase("(?<!不是)(?:线下|集中|面授|脱产)")
_DRAW_IS_OVER = phrase(
    "(?:[好的行那，。 ]|请|帮我|现在|可以|这次|本次|.{2,3}个支部的?)*"
    "(?:抽查(?:[都已经全部]|.{1,2}个支部)*(?:[查做]完|结束|完成|完|查过)[了啦]?|(?:结束抽查|公布.{0,2}(?:随机数|抽查结果|抽查名单)|随机数.{0,3}公布)|[，。 吧了]|一下|并|可以|请)+"
)
_NO_PARTY_WORK = phrase(
    "(?:没有?|不是|不算|未)[^，。]{0,2}(?:专题)?(?:研究|部署)?党建|下个?(?:月|次|季度)再?(?:专题)?研究党建"
)


def is_of_party_work(words: str, *topics: str) -> bool:
    """专题研究党建: it is said to have been dealt with, or is the very topic."""
    return any(map(PARTY_WORK.search, (words, *topics))) or any(map(_IS_THE_TOPIC.search, topics))


def denies_party_work(words: str) -> bool:
    return _NO_PARTY_WORK.search(words) is not None


def only_adds_party_work(words: str) -> bool:
    return _ONLY_THAT.fullmatch(words) is not None


def was_an_election(words: str) -> bool:
    return _ELECTION.search(words) is not None and not _NOT_HELD_YET.search(words)


def services_in(words: str) -> list[str]:
    """As they are called when they are logged."""
    return [name for name, named in (("志愿服务", _SERVICE), ("结对共建", _PAIRED)) if named.search(words)]


def tells_who_took_part(words: str) -> bool:
    return _TOOK_PART.search(words) is not None


def is_of_a_training(words: str) -> bool:
    return _TRAINING.search(words) is not None


def was_in_person(words: str) -> bool:
    return _IN_PERSON.search(words) is not None


def draw_is_over(words: str) -> bool:
    return _DRAW_IS_OVER.fullmatch(words) is not None and ("抽查" in words or "随机数" in words)


_AS_IT_WAS = phrase(
    f"[，。； ](?:{NAME}[、和]?)+的?(?:还是|仍是|不变|不动|没错|是对的)[^，。；]*|[，。； ](?:之前|原来|上次|刚才|我)*[登记写报填]成[^，。；]*"
)
_SO_MANY_HOURS = phrase(f"学时(?:[登记写报]错了，?)?(?:应该?[是为]|[改更]正?[成为]?|是)({NUMBER})个?")
_HOW_LONG_HE_STAYED = phrase(f"只[去上学参加]+了{LENGTH}(?=.*{LENGTH})")


def only_what_is_new(said: Said) -> Said:
    """孙涛的学时改成4，之前登成8了，刘洋还是8 → 孙涛的4学时"""

    def hours(found: re.Match[str]) -> str:
        return mark_dates(f"{said.marks.plain(found[1])}学时", said.marks)

    return said.part(_SO_MANY_HOURS.sub(hours, _HOW_LONG_HE_STAYED.sub("", _AS_IT_WAS.sub("", said.text))))


_THIS_AND_NOT_THAT = phrase(
    "(?<!不)是[和跟与在去]?(?P<new>[^，。 是]{2,12}?)[， ]?不是[和跟与在去]?(?P<old>[^，。 ]{2,12})"
    "|不是[和跟与在去]?(?P<not_that>[^，。 是]{2,12})[， ]?而?是[和跟与在去]?(?P<but>[^，。 ]{2,12})"
)
_A_PARTNER = phrase(".*(?:社区|村|街道|学校|[小中大]学|公司|院|所|局|队)$")


def with_another_partner(words: str, topic: str) -> str:
    """是和江边社区，不是红星社区: the topic as it then is; empty where no such thing is said."""
    found = _THIS_AND_NOT_THAT.search(words)
    old, new = (found["old"] or found["not_that"], found["new"] or found["but"]) if found else ("", "")
    if old and old in topic:
        return topic.replace(old, new)
    return new if not topic and _A_PARTNER.match(new) else ""


_ANOTHER_OCCASION = phrase(f"[上下][次回]|{PERIOD}|{BRANCH}|[还又再][和跟与去搞做]|另一")


def may_be_of_the_last(said: Said) -> bool:
    """Nothing tells of another occasion than the service that has just been logged."""
    return said.event() is None and not said.asks and not said.has(_ANOTHER_OCCASION)
