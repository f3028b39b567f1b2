"""带党章的通知都收到了吧; 收据那事儿，确认转给李娜: a card that got no yes, called by its people or its words [decision 251]."""

import re
from collections.abc import Sequence
from enum import Enum, auto

from bot.language.cards.shown import Shown
from bot.language.intents import SAID, Reading
from bot.language.marking import mood
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, EVENT, ITEM
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, ENOUGH = 60, 2


class Wish(Enum):
    ASKS_AFTER_IT = auto()
    WANTS_IT = auto()


_HAS_COME_OF_IT = (
    "发(?:[了没]|出|给谁|过)|[收看接]到|看[没了]|已读|回(?:[话音复信我]|[了没吗])|答复|理我|动静|知道了|[带捎送转]到|[说催转]了?没|[催报说转]过|通知到|通知了|签收"
    "|[记登录算排定设入存](?:[上进好]|[了没]|成功|的是)|登记[了没]|还在|在不在|有了|弄没|怎么说|说啥|能看到|会(?:叫|提醒|喊)我|几号|哪一步"
)
_GO_AHEAD = (
    "确[认定]|[发存记转定点设送入报](?:[吧上]|了吧|一下|出去?|过去|给|上去)|(?:现在|赶紧|直接|可以|同意|给|再)[发记推转]|[下照]发|提交|登记|定了|[那这]样定|照此?办|(?:^|[，。 ])发(?:$|[，。 ])"
)
MAY_CALL_ONE = phrase(f"{_HAS_COME_OF_IT}|{_GO_AHEAD}")
_ASKS_AFTER_IT, _WANTS_IT = phrase(_HAS_COME_OF_IT), phrase(_GO_AHEAD)
_MAKES_SURE = phrase("[了的在对]吧|[没不][啊呀]?(?:$|[，。 ])|在不在|是不是|来着|[的了]哈")
_POINTS_BACK = phrase(
    "那[一两俩几四三]?[个条张段句次事]|的事|之前|此前|前面|刚才|昨天|中午|上午|说的|[忘漏没]了?(?:点|按|确认|保存|瞧见|看见)|还[压搁]着"
)
_IS_ANOTHER = phrase(
    "：|另外|别的|还有一|再[跟给和]|[改换][成到为]|不[用要发]了|别发|取消|撤|算了|不对|上个?月|上周|上一[回次]|[明去]年|每[周月年]|别人|以后"
)
_A_MATTER = phrase("请?假|延期|整改|验收|党费|补学|志愿|谈[心话]|自学|[0-9]+月")
"""Where he names one that the card is not of, he means something else."""
_SAYS_LITTLE = phrase("[的了吗吧呢啊我你他她们请那这个条给把在是一下]|转告|通知|提醒|大家|[今明昨]天|周.|[上中下]午|支部|问题|学习|小时")


def wish(said: Said) -> Wish | None:
    words = said.words
    if len(words) > LONGEST or _IS_ANOTHER.search(words) or mood.forwarded(words):
        return None
    last = re.split("[，。？ ]", words.rstrip("。！ "))[-1]
    if _WANTS_IT.search(last) and _POINTS_BACK.search(words) and not _asks(last):
        return Wish.WANTS_IT
    if _ASKS_AFTER_IT.search(words) and _asks(words):
        return Wish.ASKS_AFTER_IT
    is_an_order = _WANTS_IT.search(words) and not _asks(last)
    return Wish.WANTS_IT if is_an_order and (_POINTS_BACK.search(words) or "确认" in words) else None


def _asks(words: str) -> bool:
    return mood.asks(words) or _MAKES_SURE.search(words) is not None


def how_well_it_fits(said: Said, card: Sequence[Reading], title: str) -> int:
    """0 where he names a meeting, a problem or a matter that is not on it, or too little that is."""
    on_it = title + str([one.slots for one in card])
    meetings = [one.event.value for one in said.values(EVENT) if one.event is not None]
    branches = [one for one in said.values(BRANCH) if one not in (ALL, OWN, said.speaker.branch)]
    numbers = [f"'item': {one}" for one in re.findall("[0-9]+", said.marks.plain("".join(re.findall(ITEM, said.text))))]
    things = [*meetings, *branches, *numbers]
    if any(one not in on_it.replace("': '", "': ") for one in things):
        return 0
    if any(one.removeprefix("请") not in on_it for one in _A_MATTER.findall(said.words)):
        return 0
    people = [one.name in on_it or one.branch in on_it for one in said.known() if one != said.speaker]
    told = "，".join(str(one.slots.get(name, "")) for one in card for name in (SAID, "words", "note", "text"))
    shared = len(_pairs(said.words) & _pairs(told))
    shown = Shown(card, [title] * len(card), is_in_sight=False)
    is_called = any(re.search(shown.called(at).noun, said.words) for at in shown.rows)
    fits = ENOUGH * (any(people) or bool(things) or bool(shared)) + min(shared, ENOUGH) + is_called
    is_of_another = people and not any(people) and not shared
    return 0 if is_of_another else fits + (is_called and _POINTS_BACK.search(said.words) is not None)


def _pairs(words: str) -> set[str]:
    pieces = re.findall("[一-鿿]{2,}", _SAYS_LITTLE.sub("，", words))
    return {one[at : at + 2] for one in pieces for at in range(len(one) - 1)}
