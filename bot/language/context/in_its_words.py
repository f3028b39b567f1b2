"""三楼被占了，六楼; 后半句拿掉; 发错人了，给张伟民: the words on a card put right by a few others, and whom they are for [decision 47]."""

import re
from collections.abc import Sequence

from bot.language.context.anew import is_also, puts_right
from bot.language.intents import Values
from bot.language.marking.cues import Cue
from bot.language.marking.numbers import CHINESE
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_N = f"(?:\\d+|[{CHINESE}]+)"
_KINDS = tuple(
    phrase(kind)
    for kind in (
        f"{_N}点(?:半|{_N}分)?(?![儿点])",
        f"{_N}月{_N}[号日]",
        f"(?<![这本上下个]){_N}月份?(?!{_N}[号日])",
        f"[今明后]天|[上下本这]?(?:周|星期|礼拜)[一二三四五六日天]|{_N}[号日]",
        f"{_N}楼",
        f"{_N}[名人位]",
        f"{_N}[份本处次]",
        f"第{_N}(?=党?小组)",
    )
)
"""Of each, one can take the place of another."""
_SHORT_OF_IT = phrase(
    "不是|不对|错|改|换|(?:提前|推迟)[到至]|吧|应该|说|占|来不[及赢]|够呛|又|宽限|^是|先啦|^.{1,5}$"
)
_CLAUSE = phrase("[^，。；]+")
_DROPS = phrase(
    "(?:(?P<last>后半句|最后那?一?句|后[面头]那句)|(?P<first>前半句|第一句)|(?P<words>[^，。 ]{2,6}?)那半?句)[^，。]{0,5}(?:不要|拿掉|去掉|删)"
)
_STRUCK_OUT = phrase(
    "(?:(?<![别要能用])把|^(?![不别])|[，。 ](?![不别]))“?([^，。 把“”]{2,12}?)”?(?:[那这]?[两三四五几俩]个?字|[那这]个词)?[给就]?(?:去掉|删掉|删了|拿掉)"
)
_ANOTHER_ROOM = phrase(
    "(?:地点|地方|会议室|会场)[改换][成到在为]?([^，。 ]{1,12}[室厅庭堂馆心])(?=$|[，。 吧])"
)
_ROOM = phrase("(?<=在)[^，。 在]{1,12}?[室厅庭堂馆](?=召?开|举行|集合|上|[，。 ]|$)")
_LEFT_OUT = phrase("把([^，。 ]{2,8}?)(?:也|给)?[加写]上去?[吧啊。]*$")
_JUST_SAY = phrase("(?:内容|话)[^，。]{0,4}[改换][^，。]{0,3}[，。 ]?就[说写][：， ]?(.{4,})")
_ADDS = phrase("(?:[嗯对好哦行]+[，。 ])?(?:后[面头边]儿?|最后|末尾)?再?[加添缀补]上?一句[：， ]*(.{2,60})")
_TO_BE_SAID_FIRST = phrase("你?[得要][说写]上[：， ]*([^，。 ]{4,40})(?:[，。 ](?:要?不然|省得|免得).*)?")


_ALL_ANEW = phrase(
    "(?:[^：]{0,24}?(?:你就[说写]|就这[么样][说写发][：，]|(?:原话[发说]?|这么[发说写])：)[：， ]*|(?:不[对是]，?)*(?:(?:把?内容|话)改[成为][：， ]+|内容(?:还|应该)是(?!不|刚才|原来|之前|那)：?|[要得]?[说写]清楚：))(.{4,})",
    re.DOTALL,
)


def all_anew(said: str) -> str:
    """内容改成 …: whatever branches and people stand in the new words."""
    found = _ALL_ANEW.fullmatch(said)
    return without_numbers(found[1].rstrip("。")) if found else ""


def is_all_behind_a_colon(said: str) -> bool:
    found = _ALL_ANEW.fullmatch(said)
    return found is not None and "：" in said[: found.start(1)]


def dictates(said: Said) -> bool:
    """All of the words anew, not a part of them."""
    return said.says(Cue.DICTATES) or "：" in said.words


def in_other_words(said: str, words: str) -> str:
    """Empty where nothing of them is touched."""
    if anew := _JUST_SAY.search(said):
        return anew[1].rstrip("。")
    if more := _ADDS.fullmatch(said):
        return f"{words}，{more[1].rstrip('。')}"
    if first := _TO_BE_SAID_FIRST.fullmatch(said):
        return f"{first[1]}，{words}"
    if (left_out := _LEFT_OUT.search(said)) and left_out[1] not in words:
        return f"{left_out[1]}：{words}"
    if (out := _STRUCK_OUT.search(said)) and out[1] in words and len(words) > len(out[1]) + 1:
        return re.sub("[，、 ]+(?=[，。 ]|$)|^[，、 ]+", "", words.replace(out[1], ""))
    if (room := _ANOTHER_ROOM.search(said)) and len(rooms := _ROOM.findall(words)) == 1:
        return words.replace(rooms[0], room[1], 1)
    clauses = _CLAUSE.findall(words)
    if (drop := _DROPS.search(said)) and len(clauses) > 1:
        gone = clauses[-1] if drop["last"] else clauses[0] if drop["first"] else drop["words"]
        kept = [one for one in clauses if gone not in one]
        return "，".join(kept) if len(kept) < len(clauses) else ""
    for kind in _KINDS if _SHORT_OF_IT.search(said) and not is_also(said) and "期限" not in said else ():
        old = kind.findall(words)
        new = [one for one in kind.findall(said) if one not in old]
        if len(old) == 1 and new:
            return words.replace(old[0], new[-1], 1)
    return ""


_TO_HIM = phrase("发错|弄错人|[给跟][他她](?:讲|说|发)|发给|^给")
_ONE_MORE = phrase("别漏|^.{2,4}也(?:要|发|说|通知|告诉|带)")
_NOT_TO_HIM = phrase("不用(?:给|发|告诉|通知|跟)")


def for_others(said: str, named: Sequence[str], before: Sequence[str]) -> Values:
    """Nothing where they stay who they were."""
    new, old = [one for one in named if one not in before], [one for one in named if one in before]
    if new and _ONE_MORE.search(said):
        return {"names": [*before, *new]}
    if new and (_TO_HIM.search(said) or (puts_right(said) and old)) and not re.search("加上|还有|也", said):
        return {"names": new}
    rest = [one for one in before if one not in old]
    return {"names": rest} if old and rest and not new and _NOT_TO_HIM.search(said) else {}
