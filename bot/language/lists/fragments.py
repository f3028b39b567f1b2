"""前天也是; 再加上于到; 周一才对; 打错了，50: a few values, and whether they add to the last deed or put it right [decision 209].

Nearly every word of it is a value, a word for more or for instead, the verb of a deed, or mere padding. Else it is none.
"""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum

from bot.language.lists import entry_words
from bot.language.lists.past_days import with_figures_as_days
from bot.language.lists.pieces import WORD, MessagePiece, in_clauses, in_pieces, of_kinds, other_words
from bot.language.marking import away
from bot.language.marking.marks import (
    ANY_MARK,
    BRANCH,
    DAY,
    EVENT,
    ITEM,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    PERIOD,
    TIME,
)
from bot.language.marking.said import Said
from bot.language.marking.turns import OH, SLIPS
from bot.language.phrase import phrase

LONGEST, AN_EXCUSE, A_WORD = 36, 10, 2
_A_VALUE = f"(?:{DAY}|{LENGTH}|{NAME}|{BRANCH}|{ITEM}|{NUMBER})"
_PIECES = of_kinds(
    pause="[，。；！~… \n]",
    next_in_the_list=f"^{NUMBER}[）.、](?={NAME}|{DAY})",
    excuse=f"[多少漏][打按写输敲]了?(?:{NUMBER}?个|一个){NUMBER}?[零点]?",
    old=f"(?:不是|没有|并?非)跟?(?P<not_this>{_A_VALUE}|{PERIOD})的?|(?P<wrong>{_A_VALUE})(?:不请了?|(?=的?(?:不对|[写说打记]?错|[改换][成为到])))",
    once=f"(?:{NUMBER}|一)[次回遍条笔趟个位]|(?:{NUMBER}|一)(?=起|块|并|样|下)",
    until=f"(?:一直)?[要得]?(?:请|搞|休|住|开|延长?|续)?(?<![改换挪提前推])到(?P<end>{DAY})(?:才(?:能?回来?|结束|完)|为止|止)?",
    days=f"(?P<first>{DAY})(?:[到至~-](?P<last>{DAY}))?(?:那[天次期回])?",
    length=LENGTH,
    person=NAME,
    branch=BRANCH,
    item=ITEM,
    figure=NUMBER,
    title=entry_words.A_TITLE,
    instead=f"{SLIPS.pattern}|错了?|才[对是]|应该?是?|其实|实际上?|改(?:[成为到期]|过来|一?下)?|应为|不止|没那么[久长多]|换[成为]?|说的是|那天?是|的事",
    more=f"同(?:一|{NUMBER})?天|同{LENGTH}|[也又再还]有?|另外?有?|外?加上?|漏了|同[上理样款]|一?样|照这个?|之后|接着|然后|以及|补充|顺便|一?并|这么[长久多]",
    leave=f"的?{EVENT}(?=[也还再都]*请)|的{EVENT}|请(?:个?假|上)?(?![登记帮你您])|假|(?:因为?|要|去)?{away.REASON}",
    made_up="补(?:学完?|完|好|过|(?=了))",
    talks=entry_words.TALKS,
    serves=f"{entry_words.SERVES}|[去做干]|参加",
    studies=entry_words.STUDIES,
    says_no="不(?:行|批准?|准|同意|通?过)|退回?|打回|驳回?",
    says_yes="可以|通过|同意|批?准|批|过了|没问题|销号",
    him="[他她](?![们俩])",
    me="(?<![帮给替让])我(?![们的帮替给来说])",
    fill=f"对了?|不好意思|抱歉|日[期子]|原因|理由|(?<=样的)问题|[得要](?=请)|(?<=再)来|帮|[{OH}嘛呗啦]|那个|[这那]本书?|[块起下]|{entry_words.LINKS}|{entry_words.FILLS}",
)
VERBS = frozenset({"leave", "made_up", "talks", "serves", "studies", "says_yes", "says_no"})
_VALUES = frozenset({"until", "me", "days", "length", "person", "branch", "item", "figure", "title"})
_OWNS_TO_A_SLIP = phrase(f"{SLIPS.pattern}|错|[翻查看对]了?一?下|又(?:通知|说|变)了?$")
_IS_A_REASON = phrase("(?:因为?|[要得去])[一-鿿]+")
_HAS_FORGOTTEN = phrase("忘|漏|想起")
_MAY_TURN_IT = phrase("[\ue000-\uf8ff0-9不没未谁几啥哪查问催缺差欠交发改推提延挪到前后早晚多少比]")
_IS_NO_DEED = phrase(
    "的记录|算了|不[要用]|撤|删|取消|(?<![识分])别|再[^，请记登补加]{0,5}[学看谈聊去做](?!.*[了过])"
)


class How(Enum):
    MORE = "more"
    INSTEAD = "instead"
    UNSAID = "unsaid"


@dataclass(frozen=True, slots=True)
class Fragment:
    """Its values are marks of `said`. `old`: those that are said to be wrong. `whose`: 他, 我, or nothing. `until`: a new last day."""

    said: Said
    how: How
    verbs: frozenset[str]
    days: tuple[tuple[str, str], ...]
    lengths: tuple[str, ...]
    people: tuple[str, ...]
    branches: tuple[str, ...]
    items: tuple[str, ...]
    figures: tuple[Decimal, ...]
    titles: tuple[str, ...]
    old: tuple[str, ...]
    whose: str
    until: str


def fragment(said: Said) -> Fragment | None:
    if (
        len(said.text) > LONGEST
        or not (ANY_MARK.search(said.text) or "也请" in said.text)
        or re.search(TIME, said.text)
    ):
        return None
    said = with_figures_as_days(said)
    each = [_as_an_excuse(own) for own in in_clauses(in_pieces(_PIECES, said.text))]
    each = each[:1] if each[1:] and _asks_leave_with_its_reason(*each) else each
    told = [one for own in each for one in own]
    kinds = {one.kind for one in told}
    titles = [one for one in other_words(told) if entry_words.IS_A_TITLE.fullmatch(one)]
    unknown = "".join(one for one in other_words(told) if one not in titles)
    if len(unknown) > A_WORD or _MAY_TURN_IT.search(unknown) or said.in_its_mood().asks:
        return None
    if _IS_NO_DEED.search(said.source) or not entry_words.names_no_session(said):
        return None
    is_instead = not kinds.isdisjoint({"instead", "old", "excuse", "until"})
    is_more = not kinds.isdisjoint({"more", "next_in_the_list"}) and "until" not in kinds
    if (is_instead and is_more) or (unknown and not is_instead) or kinds.isdisjoint(_VALUES):
        return None

    clauses_with = Counter(kind for own in each for kind in {one.kind for one in own})
    if (clauses_with["days"] > 1 or clauses_with["person"] > 1) and len(kinds & _VALUES) > 1:
        return None  # a list, which is read as one
    if re.search(PART, said.text) and "days" not in kinds:
        return None  # of that day, or of this one

    def all_of(kind: str) -> tuple[str, ...]:
        return tuple(one.text for one in told if one.kind == kind)

    return Fragment(
        said,
        How.INSTEAD if is_instead else How.MORE if is_more else How.UNSAID,
        VERBS & kinds,
        tuple((one.found["first"], one.found["last"] or "") for one in told if one.kind == "days"),
        all_of("length"),
        all_of("person"),
        all_of("branch"),
        all_of("item"),
        tuple(map(said.marks.value, all_of("figure"))),
        (*(said.plain(one) for one in all_of("title")), *titles),
        tuple(one.found["not_this"] or one.found["wrong"] for one in told if one.kind == "old"),
        "我" if "me" in kinds else "他" if "him" in kinds else "",
        next((one.found["end"] for one in told if one.kind == "until"), ""),
    )


def _asks_leave_with_its_reason(asked: Sequence[MessagePiece], *others: Sequence[MessagePiece]) -> bool:
    """我也请一个，要接待当事人"""
    words = "".join(one.text for own in others for one in own)
    is_a_reason = len(words) <= AN_EXCUSE and _IS_A_REASON.fullmatch(words) is not None
    return is_a_reason and {"leave", "more"} <= {one.kind for one in asked}


def _as_an_excuse(own: Sequence[MessagePiece]) -> Sequence[MessagePiece]:
    """语音识别错了: how it came about may be told in any words, where they hold no value."""
    words = "".join(one.text for one in own)
    if all(one.kind != WORD for one in own) or len(words) > AN_EXCUSE or ANY_MARK.search(words):
        return own
    kind = "more" if _HAS_FORGOTTEN.search(words) else "excuse" if _OWNS_TO_A_SLIP.search(words) else ""
    return [MessagePiece(kind, own[0].found, own[0].clause)] if kind else own
