"""Questions about points and stars: how many, what is missing, what if, the ranking, the term; and applying [talk 14]."""

from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.items import numbered
from bot.language.marking.marks import EVENT, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.marking.score_cues import ScoreCue
from bot.language.phrase import phrase

_WHICH_STAR = phrase(rf"(?<!再上)(?<![再上头]升)(?<!再加)(?<!上够)(?<![多涨])({NUMBER})颗?星(?![得积评]分)")


def _star(said: Said) -> int | None:
    """The star named, one to five: 去年二星，今年申请三星 means the last. 再上一颗星 names none."""
    named = [int(said.marks.value(mark)) for mark in _WHICH_STAR.findall(said.text)]
    return next((star for star in reversed(named) if 1 <= star <= 5), None)


# ---------------------------------------------------------------------- applying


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
    said = said.part(_WHAT_FOR.sub("", said.text))
    return [
        reading(
            Intent.QUERY_STANDING,
            branch=said.branch_name(),
            year=said.year(),
            aspect=(aspect := said.aspect()),
            indicator=said.indicator() if aspect is None and not _wants_all(said) else None,
            detail=next((detail for detail, cue in _DETAILS.items() if said.says(cue)), None),
        )
    ]


def _wants_all(said: Said) -> bool:
    return _ALL_AND_WHETHER.match(said.text) is not None or _OF_THE_WHOLE.search(said.words) is not None


_OF_THE_WHOLE = phrase("[少几]分[，、 ]?几颗?星|(?:要|看|问的是)总分")
"""No indicator has stars, or a total."""
_WHAT_FOR = phrase("，(?:我[要好]?[^，。？]{2,8}用|(?:以便|用于|用来)[^，。？]{2,10})。?$")
"""我核对台账用 asks for no indicator."""
_ALL_AND_WHETHER = phrase(
    f"[^，。？{EVENT[1:-1]}]*(?:总分|得分|[少几]分)[^，。？]*[，？](?:主要|都)?扣在哪[^，。？]*[，？](?:有没有|是不是)"
)
"""得分是多少？扣在哪，有没有我们组的: what is named behind that is among the reasons, and no reason to leave out the rest."""
_DETAILS = {"picture": ScoreCue.PICTURE, "change": ScoreCue.CHANGE, "lost": ScoreCue.WHY}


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


def term(said: Said) -> list[Reading]:
    branch = ALL if _BRANCHES_THAT.search(said.words) else said.branch_name()
    return [reading(Intent.QUERY_TERM, branch=branch)]


_BRANCHES_THAT = phrase("(?:哪[些几个家]*|有没有|有几个)[^，。？]*支部")
