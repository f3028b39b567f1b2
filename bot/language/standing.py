"""Questions about points and stars: how many, what is missing, what if, the ranking, the term; and applying [talk 14]."""

import re

from bot.language.branches import ALL
from bot.language.cues import Cue
from bot.language.intents import Intent, Reading
from bot.language.items import numbered
from bot.language.marks import BRANCH, EVENT, NUMBER, PERIOD
from bot.language.phrase import phrase
from bot.language.said import Said, reading

_STAR = rf"{NUMBER}颗?星(?:级)?(?:党?支部)?"
_WHICH_STAR = phrase(rf"(?<!再上)(?<![再上]升)(?<!再加)(?<!上够)(?<![多涨])({NUMBER})颗?星")


def _star(said: Said) -> int | None:
    """The star named, one to five: 去年二星，今年申请三星 means the last. 再上一颗星 names none."""
    named = [int(said.marks.value(mark)) for mark in _WHICH_STAR.findall(said.text)]
    return next((star for star in reversed(named) if 1 <= star <= 5), None)


# ---------------------------------------------------------------------- applying

_APPLIES = phrase(
    rf"(?:申报|申请|报|参评|申评|争创|上报|冲)(?:的|个|一下|一个|了|今年|年度|{PERIOD}|{BRANCH}|[：“])*{_STAR}"
)
_NOT_APPLYING = phrase(
    "怎么|多少|哪|表|材料|通知|截止|条件|准备|打算|想|要(?!求)|能|争取|去年|往年|上年|已经?|导"
)


def read_application(said: Said) -> list[Reading]:
    """我们申报四星."""
    found = _APPLIES.search(said.text)
    if found is None or (
        _NOT_APPLYING.search(said.words)
        and not re.search("^(?:我们?|咱们?|本)?.{0,8}(?:决定|确定|要|想|今年)(?:申报|报)", said.words)
    ):
        return []
    return [] if _star(said) is None else application(said)


_RULED_OUT = phrase(
    f"{NUMBER}颗?星级?(?:先|就|还|暂时?|也)*(?:不|算了|够不[上着]|没)|(?:不|别)(?:申?报|冲|想){NUMBER}"
)


def application(said: Said) -> list[Reading]:
    """Which star; 申报五 names it without the word."""
    star = _star(said.part(_RULED_OUT.sub("", said.text))) or next(
        (int(n) for n in said.values(NUMBER) if 1 <= n <= 5), None
    )
    if star is None:
        said.ask("请问申报几星？")
    return [reading(Intent.APPLY_STAR, star=star, branch=said.branch_name())]


# ---------------------------------------------------------------------- points


def standing(said: Said) -> list[Reading]:
    return [
        reading(
            Intent.QUERY_STANDING,
            branch=said.branch_name(),
            year=said.year(),
            aspect=(aspect := said.aspect()),
            indicator=said.indicator() if aspect is None else None,
            detail=next((detail for detail, cue in _DETAILS.items() if said.says(cue)), None),
        )
    ]


_DETAILS = {"picture": Cue.PICTURE, "change": Cue.CHANGE, "lost": Cue.WHY}


# ---------------------------------------------------------------------- the gap, and what if


def what_if(said: Said) -> list[Reading]:
    events = [one.event.value for one in said.values(EVENT) if one.event is not None]
    return [
        reading(
            Intent.QUERY_WHAT_IF,
            branch=said.branch_name(),
            items=numbered(said) or None,
            events=list(dict.fromkeys(events)) or None,
        )
    ]


def gap(said: Said) -> list[Reading]:
    """能评五星吧，为啥有人说才四星: it is the higher one that is wanted."""
    wanted = said.part(_AT_MOST.sub("", said.text))
    return [
        reading(
            Intent.QUERY_GAP,
            branch=said.branch_name(),
            star=_star(wanted) or (None if _WHY.search(said.words) else _star(said)),
        )
    ]


_WHY = phrase("咋|为啥|为什么|怎么")
_AT_MOST = phrase(f"(?:最[高多]|才|只)[才只能有评是]*{NUMBER}")


# ---------------------------------------------------------------------- the ranking and the term


def ranking(said: Said) -> list[Reading]:
    return [reading(Intent.QUERY_RANKING, year=said.year(), star=_star(said))]


_TERM = phrase(
    "换届|届满|任期|届期|到届|改选|期满|这(?:一)?届|本届"
    "|(?:支部委员会|委员会|班子|支委).{0,8}(?:到期|还有多久|几年|干到|到什么时候|哪年)|几年一(?:换|选)"
    "|(?:书记|支委|班子|委员).{0,6}(?:干到|当到|任到|到期)"
)
_TERM_RULE = phrase(
    "几年一|多少年|一般|规定|提前多久|多久一次|程序|怎么(?:搞|办|换|操作|弄)|延期.{0,4}(?:多久|最多)|流程|需要什么"
    "|要准备|到会|有效|赞成|票"
)


def read_term(said: Said) -> list[Reading]:
    """我们换届到什么时候."""
    if not said.has(_TERM) or said.has(_TERM_RULE):
        return []
    return term(said)


def term(said: Said) -> list[Reading]:
    branch = ALL if _BRANCHES_THAT.search(said.words) else said.branch_name()
    return [reading(Intent.QUERY_TERM, branch=branch)]


_BRANCHES_THAT = phrase("(?:哪[些几个家]*|有没有|有几个)[^，。？]*支部")
