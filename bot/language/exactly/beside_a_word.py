"""孙涛的假准了，让他回来把文件看一看: a matter for us, and a word for one person before or behind it [decision 240].

What stands before the order may be such a matter. Of what follows it, the end may be one only where it shows that.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from bot.language.exactly.order_to_one import HIM, PAUSES, OrderToOne
from bot.language.exactly.word_to_one import WordToOne, its_order, word_of
from bot.language.intents import WRITES, Intent, Reading
from bot.language.marking import away
from bot.language.marking.said import Said
from bot.language.phrase import phrase

A_MATTER, A_WORD = 3, 4
_TURNS = phrase(
    f"[。；？][{PAUSES}]*(?:另外?请?|还有|对了|顺便|再)?[， ]*|[， ]*(?:然后|另外|顺便|对了|再(?=记|安排|排|给我|帮我|看看|查))[， ]*"
)
_NEXT_CLAUSE = phrase("[， ]+|(?<=.{4})(?=[他她]的假)")
_RULES = phrase("[批准驳依]|同意|退回|通过|销")
_HAS_IT_PUT_DOWN = phrase(
    "(?:先|给|你|帮我|[， ])+(?:[记排录登](?:上|一下|进去)|登记(?:一?下)?|建上|记志愿服务)[吧啊]?。?$|(?:[收交]齐了?|(?:提前|推迟|改|挪)到[^，]+)。?$"
)
_OPENS_A_MATTER = phrase("[今明昨前后本这上下0-9]|.{1,3}支部|支委会|党[员课费]")
_NAMES_WHAT = phrase("[0-9]号|支部")
_ITS_HEAD = phrase("^(?:这[次回]的?假?|假)")
_LOOKS_IT_UP = phrase("查|看[看一下]|给我|发我|列[一下出]")
_IS_APART = phrase("[。；][^，。]*$|(?:另外|顺便|对了|然后)[^，。]*$")
_ONLY_GRUMBLES = phrase("(?:多少|几)[遍回]|^(?:不管|无论|甭管)|[怎咋]么?还")
_ANOTHER_VERDICT = phrase("[，。； ][^，。； ]{2,7}(?:通过|批准|同意|[准批]了|不批|驳回|退回)")
_HE = phrase("[他她](?![们俩])")
_ONLY_LEADS_ON = phrase(f"(?:[{PAUSES}]|另外|然后|顺便|对了|还有|不过|[再先])*$")
_WAS_PUT_DOWN = phrase(f"(?:[记录登](?:上|一下)|登记)[{PAUSES}]*$")
_OF_HIS_LEAVE = phrase(f"假|批|[来去]不了|不[来去]了|参加|{away.REASON}")

_VERDICTS = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM})
_TAKE_ANY_WORD = _VERDICTS | {
    Intent.PLAN_MEETING,
    Intent.MOVE_MEETING,
    Intent.CANCEL_MEETING,
    Intent.LOG_DUES,
}
_TELL_WHAT_HAPPENED = frozenset(
    {Intent.LOG_MEETING, Intent.LOG_ACTIVITY, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.SUBMIT_ITEM}
)
"""让李娜… may be part of what is told."""


@dataclass(frozen=True, slots=True)
class BesideAWord:
    """The words of the `matter`. Its `word` is for their secretary where it is for nobody by name.

    `is_apart`: a full stop parts it from the `word`. `must_rule`: it is one only as a verdict."""

    matter: str
    word: WordToOne
    is_apart: bool
    must_rule: bool = False

    def may_be(self, deeds: Sequence[Reading]) -> bool:
        """Whether such deeds or questions leave the word a matter of its own. What is sent back or given out has words of its own."""
        return all(map(self._may_be, deeds))

    def _may_be(self, deed: Reading) -> bool:
        if self.must_rule or deed.intent not in WRITES:
            return deed.intent in _VERDICTS if self.must_rule else deed.intent.value.startswith("query_")
        if deed.intent is Intent.LEAVE:
            return _OF_HIS_LEAVE.search(self.word.words) is None
        if deed.intent is Intent.LOG_TALK:
            is_his_partner = self.word.whom is not None and self.word.whom.name in self.matter
            return _WAS_PUT_DOWN.search(self.matter) is not None or self.is_apart or not is_his_partner
        return deed.intent in _TAKE_ANY_WORD or (deed.intent in _TELL_WHAT_HAPPENED and self._is_plain)

    @property
    def looks_it_up(self) -> bool:
        return _LOOKS_IT_UP.search(self.matter) is not None

    @property
    def _is_plain(self) -> bool:
        return self.is_apart or self.word.how in ("tells", "asks")


def beside_a_word(said: Said) -> Iterator[BesideAWord]:
    """Each way in which the message may be such a two, the likelier first."""
    order = its_order(said)
    if order is None or not (order.whom or order.is_to_their_secretary):
        return
    name = order.whom.name if order.whom else ""
    before = _ONLY_LEADS_ON.sub("", order.before, count=1).replace(HIM, name)
    asks = "？" * order.before.rstrip().endswith("？")
    is_his_to_answer = asks and order.how == "asks"  # 二组开没开？你帮我问一下陈立
    is_a_matter = len(before) >= A_MATTER and not is_his_to_answer and not _ONLY_GRUMBLES.search(before)
    if (
        is_a_matter
        and not _ANOTHER_VERDICT.search(order.behind)
        and (word := _as_a_word(order, order.behind))
    ):
        yield BesideAWord(
            before + asks, word, is_apart=_IS_APART.search(order.before + order.head) is not None
        )
    if len(before) < A_MATTER and "：" not in said.words:
        for end, begins, must_rule in _where_it_may_end(order.behind):
            matter = order.behind[begins:].rstrip("。")
            if len(matter) >= A_MATTER and (word := _as_a_word(order, order.behind[:end])):
                yield BesideAWord(_of_him(matter, name), word, is_apart=True, must_rule=must_rule)


def _as_a_word(order: OrderToOne, words: str) -> WordToOne | None:
    word = word_of(replace(order, before="", behind=words))
    return word if word is not None and len(word.words) >= A_WORD and not word.only_urges else None


def _where_it_may_end(behind: str) -> Iterator[tuple[int, int, bool]]:
    """At a turn; before the shortest end that may be a verdict; before the longest that he has put down."""
    yield from ((*one.span(), False) for one in _TURNS.finditer(behind))
    pauses = [one.span() for one in _NEXT_CLAUSE.finditer(behind)]
    yield from ((end, begins, True) for end, begins in reversed(pauses) if _RULES.search(behind, begins))
    if _HAS_IT_PUT_DOWN.search(behind):
        yield from ((end, begins, False) for end, begins in pauses if _OPENS_A_MATTER.match(behind, begins))


def _of_him(matter: str, name: str) -> str:
    """他的假批掉; 假我先准了"""
    if not _RULES.search(matter) or _NAMES_WHAT.search(matter):
        return matter
    return (
        _HE.sub(name, matter, count=1)
        if _HE.search(matter)
        else _ITS_HEAD.sub(f"{name}的假", matter, count=1)
    )
