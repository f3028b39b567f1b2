"""院长刚才问我哪个支部党课上得最多，我还真没答上来: a comparison of the branches, wherever it stands in talk [decision 246].

It needs a figure, branches, and a word that picks some of them. What is said last counts, so he may put himself right.
"""

from contextlib import suppress
from decimal import Decimal

from bot.domain import figures
from bot.domain.figures import Across, End, Quantity, Tallied
from bot.language.figures.columns import named_in
from bot.language.figures.parts import A_FEW, Parts, Unclear, amount, parts_of, unit_of
from bot.language.figures.question import as_a_reading
from bot.language.figures.words import UNKNOWN, N, Words, among_other_words
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.replacing import Replacements

MOST = 10
"""A greater number is that of all branches."""
_CLAUSE = phrase("[^，。；！？ ]+")
MAY_PICK = phrase(
    "最|排|序|先后|[前后末]面?[0-9一二三五十]|[垫吊]|倒数|靠[前后]|[名位]次|[低少高多]于|以[上下]|[不没][到足上满达够做]|[达够]不|超过|一半|第一|居首|在前"
)
_OF_BRANCHES = phrase(f"(?<!本)支部|[哪谁各几别三五0-9]家|前{N}名?|倒数{N}|排[名行]")
_NOT_MEANT = phrase(
    "^不是|不是[要问看]|不是学习|没问|的也算|不[看说用要]|不关心|有什么用|已经知道|说明不了|别给|[不没]用给|^[^哪谁]*[也都]这么说|肯定"
)
_IS_SOMETHING_ELSE = phrase(
    "提醒|催(?![材数])|通知(?!说)|转告|[让叫请](?:他们|其)[^，。]{0,6}(?:抓|补|交|整改)|[下记开]一?[个条]问题|同意|批准|[怎咋]么[算定排]|算不算|算[^，。]{1,3}还是|为什么|为啥"
    "|规定(?!动作)|意思|什么是|最多[能可得]|没有?[开上搞](?![0-9])|哪[一几]?[类种项方]|达标|排名[和跟、]|[和跟、][^，。]{0,4}排名"
    "|扣[^，。]{0,3}分|[积得总]分|(?<!之)星|党小?组(?![在会要])|哪[些个几]?[位人]|党员是谁|我们支部|本支部|咱们?支部"
)
_HOW_MANY = phrase(
    f"(?:前|后|末|倒数前?|哪|那|[的挑这])({N})(?:[个名家位]|支部|$|[的是，。 ])|({N})个党?支部"
)
_WHICH_ONES = phrase("哪[几些]|的几[个家]")
_IN_PLAIN_WORDS = Replacements(
    (
        ("最好(?!的|是哪|$)|最后一[张遍件]|并排", ""),
        ("最拉胯|吊车尾|排?最末", "最差"),
        ("居首(?!位)|最久", "最多"),
        ("够不上|没做到|没上(?=[0-9])", "不到"),
    )
)
_OF_ONE_ROUND = phrase("[这本上]一?[次轮回](?:的|季度)?(?:[检督]?查|，)")
_IN_ORDER = phrase(
    "排(?:一?[下排遍]|[出下]来|好|序|出名次|个(?:先后|[名序队行榜]))|顺序|[名位]次|先后|拉个排行|[按怎][^，。]{1,4}排|的在前"
)
_NOT_EVEN = phrase("连?(一半|[五六七八九]成)都[没不]")
_PICKS = frozenset({*End, *figures.BEYOND, "between", "in_order", "downwards", "upwards"})
_WHEN_IT_IS_NEEDED = phrase("[年月]底|年终")
_GOES_ON = phrase(
    "[说要指]的是|我是说|我(?:[说问要]的是|是[想问要]|想?要)|只[要看]|[打说][反错]了|不对|^[看按]|[，。 ][看按]"
)


_WHO_OF_THEM = phrase(f"^{BRANCH}[^，。？]*(?:怎么|咋|为什么|这么)[^，。？]*[，。？ ]+(?:都?是)?谁")
"""二十三支部怎么这么低，谁缺得最多: its members, and no branches."""


def asked(said: Said, usual: Understanding) -> Reading | None:
    """Of whoever oversees all branches; not where it is surely a deed."""
    is_a_deed = usual.sure is Sure.QUITE and any(
        one.intent in WRITES - {Intent.NOTIFY} for one in usual.readings
    )
    if not said.speaker.roles or not MAY_PICK.search(said.words) or (is_a_deed and not said.puts_a_question):
        return None
    with suppress(Unclear):
        return _reading(said)
    return None


def puts_it_right(said: Said) -> bool:
    return _GOES_ON.search(said.words) is not None


def may_go_on(said: Said) -> bool:
    return bool(said.speaker.roles and (_GOES_ON.search(said.words) or MAY_PICK.search(said.words)))


def going_on(said: Said, both: Said) -> Reading | None:
    """太多了，只要11月的，倒数五个. `both` is the question before it and these words, as if said in one breath."""
    words = among_other_words(said)
    stands_alone = named_in(said).wanted and words.keys() & _PICKS and not _GOES_ON.search(said.words)
    says_a_part = words.keys() & {*_PICKS, "time"} or _IN_ORDER.search(said.words) or "小时" in said.words
    with suppress(Unclear):
        if not stands_alone and (says_a_part or named_in(said).wanted):
            return _reading(both, is_of_branches=not _IS_SOMETHING_ELSE.search(both.words))
    return None


def _reading(said: Said, *, is_of_branches: bool = False) -> Reading | None:
    clauses = [said.part(one) for one in _CLAUSE.findall(said.text)]
    clauses = [one for one in clauses if not _NOT_MEANT.search(one.words)]
    meant = said.part("，".join(one.text for one in clauses))
    if _IS_SOMETHING_ELSE.search(meant.words) or not (is_of_branches or _OF_BRANCHES.search(meant.words)):
        return None
    if _WHO_OF_THEM.search(meant.text):
        return None
    picking = [(one, pick) for one in clauses if (pick := _pick(one))]
    if not picking or any(one != ALL for clause, _ in picking for one in clause.values(BRANCH)):
        return None
    what = _figure(meant, [one for one, _ in picking])
    picks = _all_of([pick for _, pick in picking], meant)
    is_in_one_clause = any(named_in(one).wanted for one, _ in picking)
    if not (is_in_one_clause or picks.keys() - {"order"} or _is_to_be_ordered(clauses, picking[-1][0])):
        return None  # 排名给我，没销号的问题也给我
    unit = picks.pop("unit", "")
    if what.figure in figures.OF_POINTS or (unit and (unit == "share") != (what.figure in figures.RATES)):
        return None
    slots = {
        "figure": what.figure,
        "events": list(what.events),
        "per_head": what.per_head,
        "period": _time(clauses),
    }
    is_a_guess = bool(
        _OF_ONE_ROUND.search(meant.words) or (not is_in_one_clause and named_in(meant).wanted[1:])
    )
    slots |= {
        **picks,
        "across": Across.BRANCH,
        UNKNOWN: is_a_guess,
    }
    return as_a_reading({name: one for name, one in slots.items() if one})


def _is_to_be_ordered(clauses: list[Said], ordering: Said) -> bool:
    """各家讲了几堂党课，排个队: the figure stands before the order."""
    before = clauses[: clauses.index(ordering)]
    return _IN_ORDER.search(ordering.words) is not None and any(named_in(one).wanted for one in before)


def _pick(clause: Said) -> Parts:
    clause = clause.part(_IN_PLAIN_WORDS.made(clause.text, lambda *_: False))
    words: Words = {kind: its for kind, its in among_other_words(clause).items() if kind in _PICKS}
    if even := _NOT_EVEN.search(clause.words):
        return {"limits": {"below": amount(even[1])}}
    found = parts_of(clause, words) | ({"unit": unit_of(words)} if unit_of(words) else {})
    found.pop("many", None)
    if "limits" in found and not (unit_of(words) or named_in(clause).wanted):
        return {}  # 先自己过一遍
    return found or ({"order": End.HIGH} if _IN_ORDER.search(clause.words) else {})


def _all_of(picks: list[Parts], meant: Said) -> Parts:
    """A limit or an end says more than a mere order; how many may stand in any clause."""
    found = next((one for one in picks[::-1] if one.keys() & {"limits", "ends"}), picks[-1])
    if "ends" not in found:
        return found
    numbers = [int(Decimal(amount(one or other) or 0)) for one, other in _HOW_MANY.findall(meant.words)]
    some = [one for one in numbers if 0 < one <= MOST]
    many = some[-1] if some else A_FEW * bool(_WHICH_ONES.search(meant.words))
    return {"ends": found["ends"], "many": many}


def _figure(meant: Said, picking: list[Said]) -> Tallied:
    """Of the last clause that picks and names one; else the last that is named.

    Raises:
        Unclear: none, or several side by side.
    """
    in_all = [one for one in named_in(meant).wanted if one.figure is not Quantity.DUES]
    its_own = next(filter(None, (named_in(one).wanted for one in picking[::-1])), ())
    is_measured_later = len(its_own) == 1 and its_own[0] not in in_all  # 志愿服务最多，我说的是小时数
    if not in_all or its_own[1:]:
        raise Unclear
    return its_own[0] if its_own and not is_measured_later else in_all[-1]


def _time(clauses: list[Said]) -> dict[str, str] | None:
    """The last that has begun; a single day is never that of a figure."""
    for clause in clauses[::-1]:
        for words in among_other_words(clause).get("time", [])[::-1]:
            time = clause.aside().part(words)
            span = time.span(Tense.PAST) if time.first(PERIOD) is not None else None
            if span and span["from"] <= str(clause.today) and not _WHEN_IT_IS_NEEDED.fullmatch(time.words):
                return span
    return None
