"""跟张书记说一声; 李强那边你提醒一下; 催催他: the order to tell one person, and what stands before and behind it [decision 237]."""

import re
from dataclasses import dataclass, replace

from bot.domain.people import Person
from bot.language.exactly.words_and_order import ENDS, PLEASE, SAYS, TELLS, URGES
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_BE_ONE = phrase(
    "[告催问让叫喊说讲请戳敲转]|通知|知会|提个?醒|[带捎传].?话|发.消息|嘱咐|[发带传]给|留个?言|招呼|汇报|[，。 ]要"
)
HIM, PAUSES = "⢀", "，。；：！？~… "
"""He stands as one character, in whatever form his name is said."""
_ONCE = "(?:一下(?=[周个月星礼])|一?[下哈]子?(?![午班周次个月星礼载发去回不乡])|一?声儿?|一[句遍回次])"
_WHOM = f"(?:{HIM}|[他她](?![们俩的])|其(?=本人))(?:同志|[姐哥]|老师|书记|本人)?"
_PLEASE = f"(?:别忘了|另外?|然后|同时|不过|对了|还有|[得也]|直接|这[句个]话|这个?情况|悄悄|能不能|去|烦|[哦嗯那])*{PLEASE}去?"
_URGES = f"{URGES}|提个醒|戳|敲一敲|敲敲警钟"
_LEAVES_WORD = "说清楚|留个?言|打个招呼|汇报|请示|道个歉|这么说"
_BEGINS = f"(?:^|(?<=[{PAUSES}])|(?<![跟和给问诉烦谢])(?=[你您]|[帮替]我|麻烦|劳驾|然后|还有你|再跟|跟[他她]说|顺便|哦?对了|并[告请提让叫]))"
_ORDER = phrase(
    f"{_BEGINS}{_PLEASE}(?:(?:(?P<urges>{_URGES})|{TELLS}|嘱咐|告|[发带传]给|[带捎传][个句]?话儿?给|[转回](?={HIM}[：一])|(?P<asks>问一?问|问|请示)){_ONCE}?{_WHOM}"
    f"|[跟给和向同对]{_WHOM}(?:{_LEAVES_WORD}|{SAYS}|(?P<urges_him>{_URGES})|(?P<asks_him>询问|打听))"
    f"|{_WHOM}那[边里儿]{_PLEASE}(?:(?P<urges_there>{_URGES})|{TELLS}|{SAYS}|{_LEAVES_WORD})"
    f"|(?P<has>[让叫喊请]|(?<=[{PAUSES}])要){_WHOM})"
    f"(?![的和跟与及、了过{HIM}]|那边|说的|[他她]们){_ONCE}?(?:{ENDS}吗?(?=[{PAUSES}]|就说|[让叫][他她]|$))?[{PAUSES}]*(?:就?说(?![一说明清])[，： ]?)?"
)
_THEIR_SECRETARY = phrase("(?:[他她]们|该)(?:支部)?的?书记")
_WAYS = {
    "urges": "urges",
    "urges_him": "urges",
    "urges_there": "urges",
    "asks": "asks",
    "asks_him": "asks",
    "has": "has",
}


@dataclass(frozen=True, slots=True)
class OrderToOne:
    """`whom` is None where it is only 他. `how`: he `tells`, `urges` or `asks` him, or `has` him do something.

    `head` is the order itself.
    """

    whom: Person | None
    how: str
    before: str
    head: str
    behind: str
    is_to_their_secretary: bool = False


def order_to_one(said: Said) -> OrderToOne | None:
    """None where several are told. 他 is the one who has been named last."""
    if said.speaker.roles and _THEIR_SECRETARY.search(said.words):
        order = _ORDER.search(_THEIR_SECRETARY.sub(HIM, said.words, count=1))
        is_his = order is not None and HIM in order[0]
        return replace(_as_ordered(order, None, ""), is_to_their_secretary=True) if order and is_his else None
    people = [one for one in dict.fromkeys(said.known()) if one != said.speaker and _is_meant(said, one)]
    found = [(one, order) for one in people if (order := _ORDER.search(_with_him(said, one)))]
    by_name = [(one, order) for one, order in found if HIM in order[0]]
    named_before = [(one, order) for one, order in found if HIM in order.string[: order.start()]]
    if len(meant := by_name or named_before) == 1:
        whom, order = meant[0]
        return _as_ordered(order, whom, _forms_of(said, whom)[0])
    alone = None if said.first(NAME) else _ORDER.search(said.words)
    return alone and _as_ordered(alone, None, "")


def _as_ordered(order: re.Match[str], whom: Person | None, name: str) -> OrderToOne:
    how = next((how for group, how in _WAYS.items() if order[group]), "tells")
    return OrderToOne(
        whom, how, order.string[: order.start()], order[0], order.string[order.end() :].replace(HIM, name)
    )


def _is_meant(said: Said, person: Person) -> bool:
    """Of somebody of the organ, 书记 is not that of his own branch."""
    return not said.speaker.roles or any(one.startswith(person.name[0]) for one in _forms_of(said, person))


def _forms_of(said: Said, person: Person) -> list[str]:
    return sorted({one.words for one in said.values(NAME) if one.person == person}, key=len, reverse=True)


def _with_him(said: Said, person: Person) -> str:
    return re.sub("|".join(map(re.escape, _forms_of(said, person))), HIM, said.words)
