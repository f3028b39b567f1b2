"""记吧，是周日; 可以登记，哦孙涛请假了: the words that may be a yes, and those behind it that may be of the card [decision 221]."""

from collections.abc import Iterator

from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST_YES, MOST_CLAUSES, LONGEST = 10, 2, 60
_PAUSE = phrase("[，。；！~ ]+")
_MAY_AGREE = phrase("[对好行可是嗯确登记定发交中成]|没[错问]|就这|[oO][kK]")
_COMES_TO_MIND = phrase("^(?:[哦噢啊哎呃，]|对了|另外|还有就是|不过|但是?|就是|只是|顺便说一?下|补一句：?)+")
_OF_ANOTHER_TIME = phrase(
    "下[次回]|以后|回头|上[次回]|平时|每[次回]|再[说开报登记]|差点|还以为|我[还再得要会]|[？吗]|也(?:[开学谈做上]|要)"
)
_NAMES_A_TOPIC = phrase("[主议]题|题目|内容|讨论|研究|[讲学]的")
_A_TIME = phrase(f"{DAY}|{TIME}|{LENGTH}")
_ONLY_WHEN = phrase(
    f"{_A_TIME.pattern}|{PART}|{EVENT}|不是|其实|应该|实际|时间|日[期子]|时长|期限|开始|提前|推迟|一共|[改换][成为到]?|[之以]?前|改完|给他们|[给限]"
    "|[是就才在到从早晚开上干学搞做谈去的了吧啊哈呀，。 ]"
)
_WHO_OR_WHAT = phrase(f"{NAME}|{_NAMES_A_TOPIC.pattern}|地点|会议室")


def cuts(words: str) -> Iterator[tuple[str, str]]:
    """The longer yes first."""
    pauses = list(_PAUSE.finditer(words))[:MOST_CLAUSES] if len(words) <= LONGEST else []
    for pause in reversed(pauses):
        yes, rest = words[: pause.start()], _COMES_TO_MIND.sub("", words[pause.end() :])
        if len(yes) <= LONGEST_YES and _MAY_AGREE.search(yes) and rest and not _OF_ANOTHER_TIME.search(rest):
            yield yes, rest


def may_be_of_it(said: Said) -> bool:
    """A day or a length with words of its own is of something else: 周四我出差, 累了一天."""
    has_its_own = _ONLY_WHEN.sub("", said.text) and not said.has(_WHO_OR_WHAT)
    return not (said.has(_A_TIME) and has_its_own)


def names_a_topic(words: str) -> bool:
    return _NAMES_A_TOPIC.search(words) is not None
