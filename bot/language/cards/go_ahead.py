"""提醒发出去吧; 三支部的确认; 嗯交，…: an order to do what the card shows, in words that hold nothing else [decision 218].

Each of its words is the card's deed, points at the card, names something that is on it, or is mere manner.
"""

import re
from typing import NamedTuple

from bot.language.cards.shown import ANY_NOUN, Shown
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 80
_CLAUSE = phrase("[^，。；！？~… ]+[，。；！？~… ]*")
_SOFT = "彳亍|[嗯恩行好对中]|可以|要得|得嘞|没问题|[oO][kK]|👌"
_MANNER = f"{_SOFT}|[哦噢啊哎那就请你把的了吧呀嘛哈噻啦呗]|这[回次下](?=对了)|还是|麻烦|赶紧|直接|[帮给]我(?=.)|[，。！~… ]"
_BACK = "刚才|刚刚|方才|头先|[前上]面|之前|先前"
_THAT = "[这那]一?[个条张]"
_YES_AND_NO_MORE = phrase(
    f"(?:哈哈|[嘿哦噢那就，。 ])*(?:{_SOFT})(?:{_SOFT}|[的了吧呀啊啦嘞哈那就，。！~ ])*"
)
_HAS_UNDERSTOOD = "(?:明白|懂|知道|清楚)了"
_ONLY_CHECKS = phrase("确[认定](?:一?下|过|了)|先确[认定][，。 ]*$")
_MAY_CHANGE_IT = phrase(f"[改换错漏加删别]|不[对是要用]|取消|等|{ANY_MARK.pattern}")
_NOUN = phrase(ANY_NOUN)
_SAYS_NOTHING = phrase(f"{_BACK}|{_THAT}|{_HAS_UNDERSTOOD}|{_MANNER}|[先给]")
_NAMED = phrase(
    f"(?<=给){NAME}|{NAME}(?=[的那])|(?<=给){BRANCH}|{BRANCH}(?=[的那])|{EVENT}|(?:{ITEM}|{DAY})(?=[的那]|确认)"
)
_HOW_MANY = phrase(f"[这那]?(?P<many>{NUMBER})[个条]")
_WHEN_SHOWN = phrase(f"{PART}(?=那)")
MAY_BE_AN_ORDER = phrase("确[认定]|[登记存交报定发转签设恩捎删]|下(?:达|吧|$)|彳亍|哈哈|对对")


class GoAhead(NamedTuple):
    """`rest`: what he says behind it."""

    rest: str


def go_ahead(said: Said, card: Shown) -> GoAhead | None:
    """In its first clauses; or in its last, behind a mere grumble."""
    if len(said.words) > LONGEST:
        return None
    if card.is_in_sight and _YES_AND_NO_MORE.fullmatch(said.words):
        return GoAhead("")
    clauses = _CLAUSE.findall(said.text)
    for end in range(len(clauses), 0, -1):
        if _is_an_order(said.part("".join(clauses[:end])), card):
            return GoAhead(said.marks.plain("".join(clauses[end:])))
    grumble, last = "".join(clauses[:-1]), said.part("".join(clauses[-1:]))
    is_outright = "确认" in last.text and re.search(_BACK, last.text) and not _MAY_CHANGE_IT.search(grumble)
    return GoAhead("") if is_outright and _is_an_order(last, card) else None


def _is_an_order(said: Said, card: Shown) -> bool:
    if _ONLY_CHECKS.search(said.words) or said.words.rstrip().endswith("？"):
        return False
    verbs = {card.called(at).verb for at in card.rows}
    order = f"(?:确[认定](?:无误)?{f'|{min(verbs)}' * (len(verbs) == 1)})(?:[出上下过]?去|[出上下]来|[上起]|(?<=[记存])下|得(?=啦))?(?![了过]|给我)"
    text = _HOW_MANY.sub(lambda one: "那个" if _counts_them(said, one, card) else one[0], said.text)
    text = _WHEN_SHOWN.sub("刚才", text)
    marks, text = _NAMED.findall(text), _NAMED.sub("", text)
    text, ordered = re.subn(order, "", text, count=2)
    named = [*(card.rows_with(said.part(one)) for one in marks), *map(card.rows_called, _NOUN.findall(text))]
    if not ordered or _SAYS_NOTHING.sub("", _NOUN.sub("", text)):
        return False
    if named:  # of some rows only, it is no yes to the card
        return all(named) and set().union(*named) == set(card.rows)
    return card.is_in_sight or re.search(f"{_BACK}|{_HAS_UNDERSTOOD}", text) is not None


def _counts_them(said: Said, found: re.Match[str], card: Shown) -> bool:
    return bool(said.marks.value(found["many"]) == len(card.readings))
