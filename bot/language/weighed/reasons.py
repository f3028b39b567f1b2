"""Why somebody asks for leave: by the words that always mean one thing, else by what speaks for each reason.

Examples of the others are in learning/reasons.py.
"""

from collections.abc import Iterator

from bot.domain.activity import Reason
from bot.language.marking import away
from bot.language.marking.marks import NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.weighing import pieces, shipped, shown

TABLE = "reasons"
NOTHING = "-"
MEANT, CLEARLY = 0.0, 0.3
"""So much must speak for a reason that no word names, and so much more than for none."""
NAMED = 0.2
"""So much more speaks for one that a word names."""
LONGEST_PIECE = 2

_HOLIDAY = phrase("[休歇请]年休?假|婚假|(?<!陪)产假")
"""With whomever it is spent."""
_ONLY_SOUNDS_LIKE_DUTY = phrase("(?:驾校|法考)培训|[差班]后[补调倒]休")
_OWN_ERRANDS = (
    (Reason.FAMILY, phrase("父母|亲戚|追悼|遗体|葬礼|扫墓")),
    (Reason.ILLNESS, phrase("拆线|针灸|换药|拿药|推拿|拍片")),
    (
        Reason.OTHER,
        phrase("[看验买收交]房|房[款贷产]|[修提年洗买]车|驾照|快递|面试|接人|接站|朋友|同学|旅游|护照|签证"),
    ),
)
_AT_WORK = phrase("[院庭案]|当事人|[原被]告|领导|单位|专家|检查组|腾|评估|拍卖|标的")
_AT_WORK_IN_A_HOSPITAL = phrase(
    "^(?!.*我[^，。去到]{0,3}[病疼痛烧]).*医院[^，。]{0,6}(?:笔录|[调取]病历|证据|当事人|慰问)"
)
_HURT_AT_WORK = phrase(
    "(?:^|[，。 我天午])(?:开庭|出差|执行|送达|值[班庭]|押解|训练|下乡)(?:的?时候?|路上|途中)?(?:不小心)?(?:把[腰脚腿手]给?)?(?:[扭闪崴摔][了到伤]|受了?伤)"
)
_IS_NO_REASON = phrase(f"^(?:[待等一]|{NUMBER})会儿?的?|没有?庭(?=，但)")
_CLAUSES = phrase("[，。；：！\n ]+")
_NO_REASON = phrase(
    "请.{0,2}假|告假|不是[只光就]?请?|[那这]?一?天|都要|[是从到]|(?:来|去|到|参加|赶|学|出席|开|听)不(?:了|成|到|上)|学习|支部|开会|[A-Z，。；：！/ ]+"
)
"""What everybody says who asks for leave, and the marks of days, names and meetings."""


def reason(said: Said) -> str | None:
    """The code of the reason; None where none is said. Another's illness is of the family; a child in a case is not."""
    said = said.part(_IS_NO_REASON.sub("", said.text))
    named = [why.value for why in _named(said)]
    if _HOLIDAY.search(said.words) or _ONLY_SOUNDS_LIKE_DUTY.search(said.words):
        return Reason.OTHER.value
    if _HURT_AT_WORK.search(said.words):
        return Reason.ILLNESS.value
    if named == [Reason.ILLNESS.value] and _AT_WORK_IN_A_HOSPITAL.search(said.words):
        return Reason.OFFICIAL_DUTY.value
    whole = shipped(TABLE).weighed(*of_reason(said))
    if named:
        first = Reason.FAMILY.value if Reason.FAMILY.value in named else max(named, key=whole.__getitem__)
        return max((why.value for why in Reason), key=lambda one: whole[one] + NAMED * (one == first))
    why, likely = max(
        ((one, part) for part in (whole, *_by_clause(said)) for one in part if one != NOTHING),
        key=lambda found: found[1][found[0]],
    )
    if likely[why] <= max(MEANT, likely[NOTHING] + CLEARLY):
        return None
    return _of_an_errand(said.words) if why == Reason.OFFICIAL_DUTY else why


def _of_an_errand(words: str) -> str:
    """To the weights, whoever goes somewhere is on duty; these errands are his own [decision 223]."""
    fitting = (why for why, errand in _OWN_ERRANDS if errand.search(words) and not _AT_WORK.search(words))
    return next(fitting, Reason.OFFICIAL_DUTY).value


def _by_clause(said: Said) -> Iterator[dict[str, float]]:
    """A reason is mostly told in a few words of a long sentence, and speaks louder there."""
    for text in _CLAUSES.split(said.text):
        clause = said.part(text)
        if len(_NO_REASON.sub("", shown(clause))) > 1:
            yield shipped(TABLE).weighed(*of_reason(clause))


def of_reason(said: Said) -> tuple[list[str], list[str]]:
    """What tells of it."""
    return pieces(_NO_REASON.sub("/", f"/{shown(said)}/"), LONGEST_PIECE), [why.value for why in _named(said)]


def _named(said: Said) -> list[Reason]:
    """The reasons that are named outright, clause by clause."""
    found = (away.reason(clause) for clause in _CLAUSES.split(said.words))
    return list(dict.fromkeys(why for why in found if why is not None))
