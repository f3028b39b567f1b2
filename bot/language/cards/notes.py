"""What is said with a step in a problem, put right: 再加一句…, 情况写：…, 理由改成…, 不是昨天是今天."""

from bot.language.cards.card_words import with_the_right_words
from bot.language.marking.marks import BRANCH, ITEM
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_ONE_MORE = phrase(
    "(?<![让叫])(?<![让叫].)(?:补充|[加补添][上写]?(?=一[句条点]))(?:一[句条点下]话?|说明|个说明)?[，： ]*(?P<words>.{3,})"
)
_INSTEAD = phrase(
    "(?:(?:情况|理由|原因|措施|意见|说明|要补的?)(?:那[里儿栏])?(?:写[得的]?(?=不对|错)|不对|错了|换一下|[，。 ]|就|应该|给我|请|不通顺)*(?:写(?:[成上]|(?:完整|清楚|详细|正式|全(?=一?[点些]?[：，]))(?:一?[点些](?=[：，]))?)?(?![得的]|不对|错)|改[成为]|改一?下|换成|填)"
    "|^(?:修改|更正)[0-9]{1,3}号(?:问题)?的?整改情况(?=：)|^整改情况(?=：)|就写|(?<=[，。 ])改成(?=[^，。 \\d]{5,}$)|[这那][么样]写(?=[：，])|(?:^|(?<=[，。 ]))(?:改[成为]|写成?)(?=[： ]))[：， ]*(?:改[成为]：)?(?P<words>.{3,})"
)
_SAID_WRONGLY = phrase(
    "(?:[哦啊哎呀，。 ]|不对|[说记写报]错了)*(?:不对|[说记写报]错了)[，。 ]*(?P<words>(?:应该)?是.{3,})"
)
_WILL_DO = phrase("[”，]*就(?:可以|行|好|成)[了啦吧。]*$")


def dictated(said: Said, note: str) -> str:
    """The note as it is to be now; empty where the words say nothing of it."""
    if found := _INSTEAD.search(said.words):
        return _plain(found["words"])
    if found := _ONE_MORE.search(said.words):
        return "，".join(filter(None, (note, _plain(found["words"]))))
    return with_the_right_words(said, note)


def measures(said: Said) -> str:
    """措施是…, said to a card that has room for them."""
    return _plain(said.words.removeprefix("措施是")) if said.words.startswith("措施是") else ""


def corrected(said: Said, note: str) -> str:
    """不对，是今天上午换的: which words these take the place of is not known, so they stand behind them."""
    found = _SAID_WRONGLY.fullmatch(said.words) if note else None
    return f"{note}（更正：{_plain(found['words'])}）" if found else ""


def _plain(words: str) -> str:
    return _WILL_DO.sub("", without_numbers(words)).strip("，。：“” ").rstrip("吧啊哈呀")


TELLS_A_FAULT = phrase("[没缺未少错]|不[全齐清对够]|涂改")
_WHAT_THEY_ARE_TO_DO = phrase("[让叫要请]他们[^，。]{0,10}(?:补|重[新报做交]|改好|再[报交])[^，。]{0,8}。?")
_IS_ANOTHER_MATTER = phrase(f"{BRANCH}|{ITEM}|另外|还有|再[记登]|新|问题|一般|较重|严重|整改|[0-9]号")


def with_what_is_wanted(said: Said, before: str, problem: str) -> str:
    """Of a problem that has just been sent back: why, where no reason was given, or what is to be done about it."""
    is_of_it = any(said.words[at : at + 2] in problem for at in range(len(said.words) - 1))
    tells_why = not before and is_of_it and TELLS_A_FAULT.search(said.words)
    if said.has(_IS_ANOTHER_MATTER) or not (tells_why or _WHAT_THEY_ARE_TO_DO.fullmatch(said.words)):
        return ""
    return "，".join(filter(None, (before, _plain(said.words))))
