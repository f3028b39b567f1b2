"""The words around a fault, in marked text: how grave it is, by when it is to be put right, which of several is meant."""

import re

from bot.language.intents import Values
from bot.language.marking.marks import DAY, ITEM, LENGTH, NUMBER, PART, PERIOD
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.findings import NOT_GRAVE
from bot.language.slots.terms import only_a_term, term_of

GRADE = (
    f"(?:{NOT_GRAVE}|算不上大毛病|较为?严重|比较严?重|较重|一般(?!性表)|严重(?!雷同|违[纪法]案)|轻微|小问题)"
)
WHEN = f"(?:{PERIOD}?{DAY}|{LENGTH}|{PERIOD})"
BY_THEN = f"{PART}?(?:下班)?(?:[之以]?[前内])"
DEFECT = phrase(
    "没|未|缺|不[全齐符够足清实到及完规一合准]|漏|(?<![不多至减])少(?!数)|(?<![不没])错(?!了$)|空白|空着|是空的|[超过]期|代签|雷同|抄(?![送报])|无(?!故|关)|滞后|迟交|造假|走过场"
    "|损坏|坏了|破损|褪色|丢失|遗失|丢了|涂改|有误|后补|补写|潦草|过于简单|太简单|敷衍|杂物|对不上"
)
"""What tells that something is wrong."""
ROWS = (
    f"(?:第(?P<nth>{NUMBER})[条个项点]|(?P<numbered>{ITEM})|(?P<middle>中间|当中)那?[条个项]"
    f"|(?P<end>最?后|前|头)(?:者|(?:[面头边][那这]?)?(?P<many>{NUMBER}|[一两])?[条个项点]))"
)


def term_in(said: Said, words: str, when: str) -> Values:
    """Of the day or length `when` among `words` that are known to give a term. 限十日 are ten days."""
    if re.fullmatch(LENGTH, when):
        return only_a_term(said.part(when))
    if said.marks.plain(when).endswith("日") and re.search(f"限期?{when}(?![之以]?前)|^{when}改", words):
        return term_of(said.part(f"，{words}"))
    is_within = "内" in words or (re.fullmatch(PERIOD, when) and "前" not in words)
    return only_a_term(said.part(when + ("内" if is_within else "前")))


def rows_at(said: Said, found: re.Match[str], count: int) -> frozenset[int]:
    """Of a match of ROWS; nothing where there are not so many."""
    if found["middle"]:
        return frozenset({1} if count == 3 else ())
    if found["end"]:
        many = small(said.marks.plain(found["many"] or "一")) or 1
        return frozenset(
            (range(count - many, count) if "后" in found["end"] else range(many)) if many <= count else ()
        )
    nth = small(said.marks.plain(found["nth"] or found["numbered"]).strip("第条个项点号#")) or 0
    return frozenset({nth - 1} if 0 < nth <= count else ())
