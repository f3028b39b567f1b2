"""带党章的通知都收到了吧; 收据那事儿，确认转给李娜: a card that got no yes, called by its people or its words [decision 251]."""

import re
from collections.abc import Sequence
from enum import Enum, auto

from bot.language.cards.shown import Shown
from bot.language.intents import SAID, Intent, Reading
from bot.language.marking import mood
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, EVENT
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SHORTEST, LONGEST, ENOUGH = 5, 60, 2


class Wish(Enum):
    ASKS_AFTER_IT = auto()
    WANTS_IT = auto()
    PERHAPS = auto()  # he asks something, or points back: that counts where nothing else comes of it


_HAS_COME_OF_IT = (
    "发(?:[了没]|出|给谁|过)|[收看接]到|看[没了]|已读|回(?:[话音复信我]|[了没吗])|答复|理我|动静|知道了|[带捎送转传催](?:[到达]|过去)|[说讲催转]了?没|[催报说转定设]过|提醒[过了]|通知[到了]|出去了|签收"
    "|批(?:上|[了没])|[记登录算排定设入存建](?:[上进好下]|[了没]|成功|的是)|报给你|后来|能看见|登记[了没]|还在|在不在|有了|弄没|怎么说|说啥|能看到|会(?:叫|提醒|喊)我|几号|哪一步"
)
_GO_AHEAD = "确[认定]|点[了上]吧|[发存记登转定设送入报排派](?:[吧上]|了吧|一下|出去?|过去|给|上去|下来)|我同意|(?:现在|赶紧|直接|可以|同意|给|再)[发记推转]|[下照]发|提交|登记|定了|[那这]样定|照此?办|(?:^|[，。 ])发(?:$|[，。 ])"
_ASKS_AFTER_IT, _WANTS_IT = phrase(_HAS_COME_OF_IT), phrase(_GO_AHEAD)
_MAKES_SURE = phrase("[了的在对]吧|[没不][啊呀]?(?:$|[，。 ])|在不在|是不是|来着|[的了]哈")
_POINTS_BACK = phrase(
    "那[一两俩几四三]?[个条张段句次事]|的事|之前|此前|前面|刚才|昨天|中午|上午|说的|[忘漏没]了?(?:点|按|确认|保存|瞧见|看见)|还[压搁]着"
)
_SAYS_YES = phrase("确认|可以发|同意发")
_IS_ANOTHER = phrase(
    "：|另外|别的|还有一|再[跟给和]|[改换][成到为]|不[用要发]了|别发|取消|撤|算了|不对|上个?月|上周|上一[回次](?!落)|[明去]年|每[周月年]|别人|以后"
)
_A_MATTER = phrase("请?假|延期|整改|验收|党费|补学|志愿|谈[心话]|自学")
"""Where he names one that the card is not of, he means something else."""
_ANY_WORD, _HIS_OWN = phrase("留言|催|闹钟"), phrase("我(?:的|[留定设发]的?)|你[提催跟没]")
_A_MONTH, _A_NUMBER = phrase("([0-9]{1,2})月"), phrase("([0-9]{1,2})号")
_SAYS_LITTLE = phrase(
    "[的了吗吧呢啊我你他她们请那这个条给把在是一下]|转告|通知|提醒|大家|[今明昨]天|周.|[上中下]午|支部|问题|学习|小时"
)


def wish(said: Said) -> Wish | None:
    words = said.words
    if _IS_ANOTHER.search(words) or mood.forwarded(words):
        return None
    last = re.split("[，。？ ]", words.rstrip("。！ "))[-1]
    if _WANTS_IT.search(last) and _POINTS_BACK.search(words) and not _asks(last):
        return Wish.WANTS_IT
    if _ASKS_AFTER_IT.search(words) and _asks(words):
        return Wish.ASKS_AFTER_IT
    is_an_order = _WANTS_IT.search(words) and not _asks(last)
    if is_an_order and (_POINTS_BACK.search(words) or _SAYS_YES.search(words)):
        return Wish.WANTS_IT
    return Wish.PERHAPS if _POINTS_BACK.search(words) or _asks(words) else None


def _asks(words: str) -> bool:
    return mood.asks(words) or _MAKES_SURE.search(words) is not None


def how_well_it_fits(said: Said, card: Sequence[Reading], title: str) -> int:
    """0 where he names a meeting, a problem or a matter that is not on it. Its kind alone is too little, unless he points."""
    shown, words = Shown(card, [title] * len(card), is_in_sight=False), said.words
    nouns = [shown.called(at).noun for at in shown.rows]
    on_it = f"{title}{nouns}{[one.slots for one in card]}"
    things = _things(said, card, on_it)
    matters = [one.removeprefix("请") in on_it for one in _A_MATTER.findall(words)]
    if not all((*things, *matters[-1:])):
        return 0
    people = [one.name in on_it or one.branch in on_it for one in said.known() if one != said.speaker]
    told = "，".join(str(one.slots.get(name, "")) for one in card for name in (SAID, "words", "note", "text"))
    shared = min(len(_pairs(words) & _pairs(told)), ENOUGH)
    if people and not any(people) and not shared:
        return 0
    is_called = any(re.search(noun, words) for noun in nouns)
    is_called = is_called or (card[0].intent is Intent.NOTIFY and _ANY_WORD.search(words) is not None)
    points = _POINTS_BACK.search(words) or _HIS_OWN.search(words)
    return ENOUGH * any((*people, *things, shared)) + shared + is_called * (1 + bool(points))


def _things(said: Said, card: Sequence[Reading], on_it: str) -> list[bool]:
    """Of each meeting, branch, month and number that he names, whether it is on the card. 24号 may be a problem or a day."""
    meetings = (one.event.value for one in said.values(EVENT) if one.event is not None)
    branches = (one for one in said.values(BRANCH) if one not in (ALL, OWN, said.speaker.branch))
    months = (f"-{int(one):02}-" in on_it or f"{one}月" in on_it for one in _A_MONTH.findall(said.words))
    items = {str(one.slots.get("item")) for one in card}
    numbers = (
        one in items or f"-{int(one):02}'" in on_it or f"{one}号" in on_it
        for one in _A_NUMBER.findall(said.words)
    )
    return [*(one in on_it for one in (*meetings, *branches)), *months, *numbers]


def _pairs(words: str) -> set[str]:
    pieces = re.findall("[一-鿿]{2,}", _SAYS_LITTLE.sub("，", words))
    return {one[at : at + 2] for one in pieces for at in range(len(one) - 1)}
