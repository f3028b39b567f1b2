"""老赵咋还不验，给我催催; 能让组长今天把我的假批了吗: who waits for a decision wants it sooner [decision 265]."""

import re

from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 70
MAY_HURRY = phrase("动静|回音|催|急|推[一他她]|滴滴|提个?醒|吆喝|[敦督]促|[让请叫喊烦]")
_DECIDES = "批|验|核|审|看一?[下眼看]|处理|[答批]复|同意|往前排|快点|尽[快早]|优先|定下来|回个?话|结论"
_SOMEBODY = f"(?:{NAME}|[他她]们?|检查[组员]|机关党委|[^，。我你]{{0,3}}(?:书记|组长|老师|领导|哥|姐))"
_HURRIES = phrase(
    f"(?<![不别甭被在来老又])(?<!意思|不敢|不好).?(?<!意思|不敢|不好)(?<!意思去|不敢去|不好去)催(?![过了得我办着]|[什啥])|加.?急|推[他她]?一[推遍把]|滴滴|吆喝|[敦督]促|(?:提醒|提个醒)(?:.{{0,4}}{_SOMEBODY}|一[下次])|发个提醒"
    f"|(?:[让请叫喊]|麻烦){_SOMEBODY}[^，。]{{0,14}}(?:{_DECIDES})"
)
_IS_NO_ORDER = phrase(
    "[不别甭]用?要?再?(?:催|提醒)|提醒我|[催醒][过了][吗没]|(?:怎么|如何)催|要不要催|谁|(?<!催办)：.{4}|(?:通知|提醒|催)大家|撤|改[到成]|不[请延]了"
)
_OF_IT = {
    "leave": phrase("(?<![休年放])假"),
    "extension": phrase("延(?![误续])|宽限"),
    "objection": phrase("异议|申诉"),
    "verifiers": phrase("验|销|检查[组员]|整改.*(?:复核|[没等]人?审)"),
}
_OF_ANOTHER_MATTER = phrase("补学|党费|承诺|践诺|签到(?!表)|开[个小]?组?会|笔记|心得")


def hurries(said: Said) -> bool:
    text = re.sub(NUMBER, lambda number: said.marks.plain(number[0]), said.text)
    return len(said.words) <= LONGEST and bool(_HURRIES.search(text)) and not _IS_NO_ORDER.search(text)


def matters_in(words: str) -> list[str]:
    return [what for what, named in _OF_IT.items() if named.search(words)]


def is_of_another_matter(words: str) -> bool:
    return _OF_ANOTHER_MATTER.search(words) is not None


_HEARS_NOTHING = phrase(f"{NAME}(?:那边)?(?:怎么|咋)?(?:还|一直)没有?(?:动静|回音)[啊呢吗？。]*")


def hears_nothing(said: Said) -> bool:
    """许书记还没动静？"""
    return _HEARS_NOTHING.fullmatch(said.text) is not None


_WANTS_A_DECISION = phrase(f"催|动静|回音|{_DECIDES}")


def wants_a_decision(words: str) -> bool:
    return _WANTS_A_DECISION.search(words) is not None


def calls_a_secretary(words: str) -> bool:
    """许书记 and 书记 may have been taken for that of a branch."""
    return "书记" in words
