"""请假从严掌握; 补学规定看完了: the word of a deed is the subject of the sentence, or part of another word [decision 123].

What can be said about a deed is past counting. What stands right behind its word where it is told is not.
"""

from bot.language.intents import Intent
from bot.language.marking import away
from bot.language.marking.marks import ANY_MARK
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_NOTHING_MORE = (
    f"$|{ANY_MARK.pattern}|[^一-鿿]|[了啦咯喽哒啊呀哈吧哦噢呗哇咧嘛呢噶吼]|先|一下|的(?:是|事|$|[^一-鿿])"
)
_ITS_WORD = {
    Intent.LEAVE: phrase("请[^，。 ]{0,3}?假"),
    Intent.MAKE_UP: phrase("补[学课]"),
}
_GOES_ON_SO = {
    Intent.LEAVE: phrase(
        f"{_NOTHING_MORE}|请?[到至]|人(?![员数多少太])|[条单]|申请|手续|报备|为盼|[望请在]|麻烦|帮|[我俺他她]|对不[住起]|谢|因|[事理]由|原因|是|不[是对]"
        f"|[要得]?[去回陪带送接]|照顾|处理|有(?:个|点|事|会)|不?[来参]|[^，。 的]{{0,5}}{away.REASON}"
    ),
    Intent.MAKE_UP: phrase(
        f"{_NOTHING_MORE}|[我现]?(?:[完好毕过](?!的[^是])|[已补搞做弄看学]|结束|交差)|给?我?[登记]|报告?|打卡|用[了时]|[上那][次回]|日期"
        "|的?(?:材料|资料|视频|内容|课件|回放|文章|笔记|任务|已|补)"
    ),
}


def may_be_talked_about(said: Said, deed: Intent) -> bool:
    """Its word is there, and nowhere goes on as it does where the deed is told."""
    ends = [one.end() for one in _ITS_WORD[deed].finditer(said.text)] if deed in _ITS_WORD else []
    return bool(ends) and not any(_GOES_ON_SO[deed].match(said.text, end) for end in ends)
