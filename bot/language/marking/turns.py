"""不对; 看串了; 且慢: the words with which somebody turns back on what he has just said [talk 17]."""

import re

from bot.language.marking.said import Said
from bot.language.phrase import many_ways, phrase

PAUSE = "，。；！？…~\n —"
OH = "哦噢喔啊呃嗯哎唉嗐嗨呀哟诶欸"
CLAUSE = phrase(f"[^{PAUSE}]+[{PAUSE}]*")
_SLIPPED = (
    "(?:[说讲记看打写搞弄念报叫拿点按走数算填认发贴输敲翻想抄问][错串岔混反漏差重早晚多少快拧花拐]|[错串岔混])[行眼人屋表键字台]?[了咧哒啦]"
    "|[口笔手]误|有误|手[滑抖]|嘴[瓢快]|顺嘴了?|[说写弄]颠倒|以下为准|糊涂|[看瞧]我这(?:记性|脑子|嘴)|虚报|张冠李戴|呸|sorry"
)
_HOLD_ON = "且[慢住]|慢着|慢点|等[等下]|等一下|等会儿?|打住|收回|算[了哒](?!一?下)|更正|纠正|[准确]+[点地]?[说讲]|老实说|不能这么说"
SLIPS = phrase(
    f"{_SLIPPED}|{_HOLD_ON}|不对(?![外劲头])|我是说|(?<![^{PAUSE}])改一下|[漏多少][按打写]?了一?个|叫混|冤枉|[*]",
    re.IGNORECASE,
)
TURNS = many_ways(
    f"{SLIPS.pattern}|不是|不行|不止|不光|不够|不该?算|不用那么|没那么|哪来|太[长短久紧]|[紧长短]了点|去掉|脑子|记性"
    f"|(?<![^{PAUSE}{OH}])(?:不|别+|晕)(?=[{PAUSE}])|(?<=[哦噢啊])不",
    re.IGNORECASE,
)
HESITATES = phrase(f"(?<![^{PAUSE}])[{OH}]|其实|实际|抱歉|不好意思|[翻看查问数核]了?一?下|应该是")
"""Said before something that is added, too."""
TAKES_BACK = phrase(
    f"(?<=[{PAUSE}])(?:[{OH}我俺先]|刚才?|好像|[编序]号|日[期子]|名字)*(?:{_SLIPPED}|{_HOLD_ON}|不对(?![外劲头]))|(?<=[哦噢啊])不(?:[是对]|(?=[{PAUSE}]))",
    re.IGNORECASE,
)
"""Of those, what can be nothing else: it opens its clause."""


def clause_at(text: str, at: int) -> tuple[int, int]:
    """Where the clause around a place begins, and where the next one does."""
    return next((one.span() for one in CLAUSE.finditer(text) if one.end() > at), (at, len(text)))


def was_dictated(said: Said) -> bool:
    return not any(one in said.source.rstrip(PAUSE) for one in PAUSE)
