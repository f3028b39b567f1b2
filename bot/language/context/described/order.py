"""The order to tell, the clauses beside it that say whom and whom not, and the words: whatever is left."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from bot.language.context.described.pieces import (
    BY_THE_RECORDS,
    SOMEBODY,
    OrderPiece,
    PieceFound,
    how_much_else,
    pieces_of,
    spelt_out,
)
from bot.language.context.described.whom import Described
from bot.language.exactly.relaying import to_him
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, ENOUGH, FAR_BACK = 160, 4, 4
MAY_DESCRIBE_THEM = phrase(
    "假|预备|正式|转.?正|支委(?!会)|委员|班子|成员|组长|普通|职务|来的|不了的|参加.{0,4}的|除|其[他余]|不用"
)
_CLAUSE = phrase(r"(?P<text>[^，。；：！？（）()\s—]+)(?P<pause>[，。；：！？（）()\s—]*)")
_A_PAUSE_BELONGS = phrase(
    "--|(?<=[^，。：把将]{4})(?=就?这[句个条]话?你?[发转]给|你(?:告诉|发给|再跟)|内容是)"
)
_IS_NO_ORDER = phrase(
    "要不要|用不用|是否|需不?需?要|怎么|为[啥什]|应该|(?:[知诉告达发说讲声下]|招呼)[了过]|^(?!.*(?:帮|可[以否]|能不能|[好行]吗)).*[吗么？]|我(?:来|去|自己|会)"
)
_A_VALUE = phrase(f"{NAME}|[0-9一两二三四五六七八九十]{{1,3}}[人个名位]?$|[无没]有?$")
_VERBS = frozenset({OrderPiece.TELL, OrderPiece.SAY})
_SPARES = frozenset({OrderPiece.BUT_NOT, OrderPiece.LEFT_OUT, OrderPiece.NO_NEED})
_ANYBODY = SOMEBODY | {OrderPiece.OTHERS, OrderPiece.THEM}
LITTLE_ELSE = (0, 2, 5, 7)
_ONLY_SAYS = ("说", "讲", "交代")
_HAS_HEARD_IT = phrase(
    "知道|晓得|清楚|知情|听[到过见说]|[说讲报知诉代待呼]过|当面|在场|在我|从我|我自己|我来|我单独|我另外|电话"
)
_IS_OF_THE_SPARED = phrase(
    "把?[他她]|就?先?[别不]..?[他她扰]|我(?:自己|当面|单独|另外|已经|来|回头|跟[他她])|已经?[^，。]{1,4}[过了]$|[^，。]{1,2}过了$"
)
_IS_NO_WORD = phrase(
    "(?:还?有一?[个件]事儿?|谢谢[你您哈啦]?|麻烦你?了?|辛苦了?|拜托了?|帮我?个忙|不好意思|打扰[啦了]?|对了|另外|小?助手|[嗯哦哎呃那个啊])+"
)
_SPARES_HIM = phrase("[他她不别甭免]")
_ITS_HEAD = phrase("^(?:(?:内容|正文|文案)(?:如下|[是为＝=])?|就说|说(?![明一]))")
_THE_OTHERS = phrase("其[他余]|剩下|别的|都")
_IS_ANOTHER_MATTER = phrase(
    f"^(?:[再并]|另外|顺便|同时|然后|帮我)*(?:催|提醒我|转告|告诉{NAME}|[跟和给]{NAME}[说讲带]|[查导](?:一?下|出))"
)


class WordsForThose(NamedTuple):
    whom: Described
    words: str
    said: Said
    """What the marks of the pieces belong to."""


@dataclass(slots=True)
class _Clause:
    text: str
    pause: str
    pieces: list[PieceFound]

    @property
    def kinds(self) -> set[OrderPiece]:
        return {one.kind for one in self.pieces}

    @property
    def is_nothing_else(self) -> bool:
        """Where it tells somebody, more may be unknown."""
        weighty = [not self.kinds.isdisjoint(one) for one in (_VERBS, _ANYBODY, _SPARES)]
        return bool(self.pieces) and how_much_else(self.pieces) <= LITTLE_ELSE[sum(weighty)]

    @property
    def describes(self) -> bool:
        return self.is_nothing_else and not self.kinds.isdisjoint(SOMEBODY | _SPARES | {OrderPiece.OTHERS})


def words_for_those(said: Said) -> WordsForThose | None:
    """None where they are only named, or are one plain circle; or where there are two orders."""
    if len(said.words) > LONGEST:
        return None
    said = spelt_out(said)
    said = said.part(_A_PAUSE_BELONGS.sub("，", said.text))
    clauses = [
        _Clause(one["text"], one["pause"], pieces_of(one["text"])) for one in _CLAUSE.finditer(said.text)
    ]
    at = _its_order(clauses)
    if at is None:
        return None
    used = {*_beside_it(clauses, at), *_spared_afterwards(clauses, at)}
    spared = _who_knows_already(clauses, used)
    used = {*used, *_their_frame(clauses, min(used | spared.keys()))} if spared else used
    whom = Described()
    for one in sorted(used - spared.keys()):
        whom.add(clauses[one].pieces)
    whom.spared += [[one] for each in spared.values() for one in each]
    used |= spared.keys()
    used |= _why_they_are_spared(clauses, used) if whom.spared else set()
    rest = [
        one for place, one in enumerate(clauses) if place not in used and not _IS_NO_WORD.fullmatch(one.text)
    ]
    if any(_IS_ANOTHER_MATTER.match(one.text) or _is_an_order(one) for one in rest) or not _is_worked_out(
        whom
    ):
        return None
    text = "".join(one.text + (one.pause or "，") for one in rest)
    words = to_him(said.marks.plain(_ITS_HEAD.sub("", text)).strip("—，。；： “”"))
    return WordsForThose(whom, words, said) if len(words) >= ENOUGH else None


def _is_worked_out(whom: Described) -> bool:
    circles = [one for one in whom.called if one[0].kind is not OrderPiece.PERSON]
    if (whom.called and not circles and not whom.among) or all(
        one.kind is OrderPiece.PERSON for one in whom.pieces
    ):
        return False
    needs_the_roster = BY_THE_RECORDS | {OrderPiece.ORDINARY, OrderPiece.WITHOUT_OFFICE}
    return bool(whom.spared or whom.called[1:] or any(one.kind in needs_the_roster for one in whom.pieces))


def _its_order(clauses: list[_Clause]) -> int | None:
    """Words that follow it in the same breath are made a clause of their own."""
    for at, one in enumerate(clauses):
        many = _so_many_are_the_order(one.pieces)
        end, behind = one.pieces[many - 1].end, {piece.kind for piece in one.pieces[many:]}
        are_words = len(one.text) - end >= ENOUGH and behind.isdisjoint(
            _SPARES | SOMEBODY | {OrderPiece.OTHERS}
        )
        if (_is_an_order(one) and not (many and are_words)) or _is_a_heading(clauses, at):
            return at
        if many:
            clauses[at : at + 1] = (
                _Clause(one.text[:end], "", one.pieces[:many]),
                _Clause(one.text[end:], one.pause, []),
            )
            return at
    return None


def _is_a_heading(clauses: Sequence[_Clause], at: int) -> bool:
    """支委和组长：…, and not 请假的：高翔."""
    one, is_a_value = clauses[at], any(_A_VALUE.match(each.text) for each in clauses[at + 1 : at + 2])
    is_to_them = (at == 0 and one.describes and not one.kinds & _SPARES) or (
        OrderPiece.TO in one.kinds and one.is_nothing_else
    )
    return one.pause == "：" and is_to_them and not is_a_value


def _is_an_order(clause: _Clause) -> bool:
    return (
        clause.is_nothing_else
        and _orders(clause.pieces)
        and not _IS_NO_ORDER.search(clause.text + clause.pause)
    )


def _orders(pieces: Sequence[PieceFound]) -> bool:
    """李强说 and 书记通知 are none."""
    kinds = [one.kind for one in pieces]
    for at, one in enumerate(pieces):
        is_bare = one.text in _ONLY_SAYS or (
            OrderPiece.PERSON in kinds[at - 1 : at] and len(one.text) <= len("通知")
        )
        if one.kind in _VERBS and (
            not is_bare or not {OrderPiece.TO, OrderPiece.ALL_OF_THEM}.isdisjoint(kinds[:at])
        ):
            return OrderPiece.NO_NEED not in kinds[:at] or OrderPiece.OTHERS in kinds
    return False


def _so_many_are_the_order(pieces: Sequence[PieceFound]) -> int:
    """The fewest that hold a verb and somebody, and that nothing goes on from."""
    for many in range(2, len(pieces) + 1):
        head, behind = pieces[:many], [one.kind for one in pieces[many : many + 2]]
        has_somebody = any(one.kind in SOMEBODY or one.kind is OrderPiece.THEM for one in head)
        goes_on = behind[:1] in ([OrderPiece.PEOPLE], [OrderPiece.LEFT_OUT], [OrderPiece.AMONG]) or (
            behind[:1] == [OrderPiece.AND] and behind[1:] and behind[1] in SOMEBODY | {OrderPiece.PEOPLE}
        )
        is_open = head[-1].kind in (OrderPiece.AND, OrderPiece.AMONG, OrderPiece.BUT_NOT, OrderPiece.TO) or (
            head[-1].text == "的" and not SOMEBODY.isdisjoint(behind[:1])
        )
        if how_much_else(head):
            break
        is_done = behind[:1] and pieces[many].text in "了过"
        if has_somebody and not is_done and _orders(head) and not goes_on and not is_open:
            return many
    return 0


def _beside_it(clauses: Sequence[_Clause], at: int) -> range:
    """The order, and the clauses on either side of it that hold nothing but its pieces."""
    first = last = at
    while first and (_leads_to_it(clauses[first - 1], clauses[at]) or _is_pointed_at(clauses, first)):
        first -= 1
    while last + 1 < len(clauses) and clauses[last + 1].is_nothing_else and _goes_on(clauses, last):
        last += 1
    return range(first, last + 1)


def _leads_to_it(before: _Clause, order: _Clause) -> bool:
    """Where the order says to whom, others before it are only those who are spared, or those whom it joins or is among."""
    is_whole = order.kinds & SOMEBODY and order.kinds.isdisjoint({OrderPiece.AND, OrderPiece.OTHERS})
    calls_others = before.kinds & SOMEBODY and before.kinds.isdisjoint({*_SPARES, OrderPiece.AMONG})
    return before.is_nothing_else and not (is_whole and calls_others)


def _is_pointed_at(clauses: Sequence[_Clause], at: int) -> bool:
    """Whatever else is said of them, 跟他说 is to those of the clause before."""
    kinds, before = (
        {kind for one in clauses[at:] if one.is_nothing_else for kind in one.kinds},
        clauses[at - 1],
    )
    return (
        OrderPiece.THEM in kinds
        and kinds.isdisjoint(SOMEBODY)
        and not before.kinds.isdisjoint(BY_THE_RECORDS)
    )


def _goes_on(clauses: Sequence[_Clause], last: int) -> bool:
    """Not behind the colon; nor 除了支委, where 其他人都要交 follows."""
    has_somebody = any(one.kinds & (SOMEBODY | {OrderPiece.OTHERS}) for one in clauses[: last + 1])
    following = clauses[last + 2 : last + 3]
    is_of_the_words = any(_THE_OTHERS.match(one.text) and not one.is_nothing_else for one in following)
    is_a_vocative = (
        has_somebody
        and clauses[last + 1].kinds.isdisjoint(_SPARES | _VERBS)
        and clauses[last + 1].pieces[0].kind is not OrderPiece.AND
    )
    return not ("：" in clauses[last].pause and has_somebody) and not is_of_the_words and not is_a_vocative


def _spared_afterwards(clauses: Sequence[_Clause], at: int) -> list[int]:
    """At the very end; behind a colon only in a sentence of its own."""
    found: list[int] = []
    for place in range(len(clauses) - 1, at, -1):
        one = clauses[place]
        if (
            one.describes
            and one.kinds & _SPARES
            and (OrderPiece.OTHERS not in one.kinds or one.kinds.isdisjoint(SOMEBODY))
        ):
            found.append(place)
        elif not _IS_OF_THE_SPARED.match(one.text):
            break
    pauses = "".join(one.pause for one in clauses[at : min(found, default=at)])
    return [] if "：" in pauses and "。" not in pauses.partition("：")[2] else found


def _who_knows_already(clauses: Sequence[_Clause], used: set[int]) -> dict[int, list[PieceFound]]:
    """Who is spoken of last before 其他 or 不用给他发 is spared, whatever is said of him."""
    for at in sorted(used):
        kinds = clauses[at].kinds
        if OrderPiece.OTHERS not in kinds and not (
            OrderPiece.NO_NEED in kinds
            and kinds.isdisjoint(SOMEBODY)
            and _SPARES_HIM.search(clauses[at].text)
        ):
            continue
        if OrderPiece.OTHERS in kinds and (
            OrderPiece.NO_NEED in kinds or (kinds & _SPARES and kinds & SOMEBODY)
        ):
            return {}
        for before in range(at - 1, max(at - FAR_BACK, -1), -1):
            one = clauses[before]
            if one.is_nothing_else and one.kinds & _SPARES and one.kinds & SOMEBODY:
                return (
                    {place: [] for place in range(before + 1, at)}
                    if before in used
                    else _as_it_says(one, before, at)
                )
            if spoken_of := _spoken_of(one):
                return {place: [] for place in range(before, at)} | {before: spoken_of}
            if not one.is_nothing_else and not _IS_OF_THE_SPARED.match(one.text):
                break
    return {}


def _as_it_says(clause: _Clause, at: int, until: int) -> dict[int, list[PieceFound]]:
    whom = Described()
    whom.add(clause.pieces)
    return {place: [] for place in range(at, until)} | {at: [one for sort in whom.spared for one in sort]}


def _their_frame(clauses: Sequence[_Clause], first: int) -> list[int]:
    """两个小组长，老周我说过了，跟另一个说"""
    before = clauses[first - 1] if first else None
    is_one = (
        before
        and before.pieces
        and how_much_else(before.pieces) <= LITTLE_ELSE[2]
        and before.kinds & (SOMEBODY - {OrderPiece.PERSON})
    )
    return [first - 1] if is_one else []


def _why_they_are_spared(clauses: Sequence[_Clause], used: set[int]) -> set[int]:
    more: set[int] = set()
    for at, one in enumerate(clauses[1:], 1):
        before = clauses[at - 1]
        is_its_reason = at - 1 in more or (
            at - 1 in used and (before.kinds & _SPARES or _HAS_HEARD_IT.search(one.text))
        )
        if is_its_reason and "：" not in before.pause and _IS_OF_THE_SPARED.match(one.text):
            more.add(at)
    return more


def _spoken_of(clause: _Clause) -> list[PieceFound]:
    """With whom it begins; anybody, where it says that he has heard it."""
    is_of_all = _HAS_HEARD_IT.search(clause.text)
    each = [
        one
        for at, one in enumerate(clause.pieces)
        if one.kind in SOMEBODY and (is_of_all or not how_much_else(clause.pieces[:at]))
    ]
    return [one for one in each if one.kind is OrderPiece.PERSON] or each * (
        OrderPiece.AMONG not in clause.kinds
    )
