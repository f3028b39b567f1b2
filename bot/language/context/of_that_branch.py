"""党费呢, 本月开了哪些会, 这个支部几分: a question that leaves out the branch that is being looked at [decision 79]."""

from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PERIOD
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 24
_THEY = phrase("[他她]们(?:那个)?(?:党?支部)?|[这那该]个?党?支部|[这那]家")
_OF_NO_ONE_BRANCH = phrase(
    "支部|家|全[院部]|各|所有|总共|别处|[我咱俺你]|哪些?[^，。]{0,2}没[开搞上登报查]|谁[^，。]{0,2}没[开搞上登报]|几个[没未还]|验收|延期|逾期[^，。]{0,10}哪[几些]|异议|检查|[没未]查|排[名第]|名额"
    "|(?:[怎咋]么?|如何)(?:[算评打办]|扣分)|规定|要求|标准|扣分吗|[要该应能得][^，。]{0,3}[几多]|\\d号|待办|帮助|假|人工|系统|找谁|[今明后]天|[这本下]周"
)
_TO_BE_SHOWN = phrase("把(?P<what>[^，。]{2,14}?)的?记录调出来(?:给?我看看?)?。?|扣分明细。?")
_IN_FULL = (
    (phrase("那?党费呢？?"), "党费交齐了吗"),
    (phrase(f"那?(副?书记|组织委员|宣传委员|纪检委员|{NAME})(?:呢|是谁来着)？?"), r"\1叫什么"),
    (phrase(f"那?((?:{DAY}|{PERIOD})?的?{EVENT})呢？?"), r"\1开了没有"),
)


def points_at_it(words: str) -> bool:
    return _THEY.search(words) is not None


def asked_of(said: Said, branch: str) -> str:
    """The question with the branch in it; empty where it is none, or of all branches, the speaker or the rules."""
    if wanted := _TO_BE_SHOWN.fullmatch(said.words):
        return (
            ""
            if said.first(BRANCH) is not None or "我们" in said.words
            else branch + (f"{wanted['what']}开了没有" if wanted["what"] else wanted[0])
        )
    if len(said.words) > LONGEST or not asks(said.words):
        return ""
    whole = next(
        (found.expand(words) for short, words in _IN_FULL if (found := short.fullmatch(said.text))), ""
    )
    if said.first(BRANCH) is not None and not points_at_it(said.words):
        return ""
    words = said.marks.plain(whole) or said.words
    if _OF_NO_ONE_BRANCH.search(_THEY.sub("", words)) or (said.known() and "书记" not in words and not whole):
        return ""
    spelled_out, changed = _THEY.subn(branch, words, count=1)
    return spelled_out if changed else branch + words.removeprefix("那")


_TO_THEIR_SECRETARY = phrase("[^，。：]{0,4}(?:[跟给和]|告诉|转告|通知)[他她]们的?(?:支部的?)?书记")


def tells_their_secretary(words: str) -> bool:
    return _TO_THEIR_SECRETARY.match(words) is not None
