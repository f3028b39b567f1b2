"""人数不对; 日期错了: he says which value of the card is wrong [decision 222]."""

from collections.abc import Sequence

from bot.domain.rectification import MANNER_NAMES
from bot.language.intents import Reading, Slots
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_WRONG = "[^，。]{0,2}(?:不对|错|有误|有问题|要改|得改|改一?下)"
_ASKED = {
    "人数|应到|实到|人头": "人数应该是多少？请说“应到几人，实到几人”。",
    "日期|日子|哪天": "应该是哪一天？",
    "时长|小时数|学时": "应该是多长时间？",
    "时间|钟点": "应该是哪天、几点？",
    "地点|地方|会议室": "应该是在哪里？请说“地点是……”。",
    "主题|议题|题目": "主题应该是什么？请说“主题是……”。",
    "主讲人?|讲课的人?": "应该是谁主讲？请说“主讲是……”。",
    "主持人?": "应该是谁主持？请说“主持是……”。",
    "名字|姓名|名单": "应该是谁？请说“不是某某，是某某”。",
    "期限": "期限应该到哪一天？",
    "支部": "应该是哪个支部？",
    "事由|理由|原因": "事由应该是什么？",
}
_WAYS = {phrase(f"(?:{value}){_WRONG}"): question for value, question in _ASKED.items()}


def how_it_should_be(words: str) -> str:
    """The question for the one value that he finds fault with; empty where he names none, or several."""
    questions = [question for way, question in _WAYS.items() if way.search(words)]
    return questions[0] if len(questions) == 1 else ""


_MANNERS = {words.removesuffix("检查"): manner for manner, words in MANNER_NAMES.items()}
_ITS_MANNER = phrase(
    f"(?:不是..(?:检查)?，)?(?:(?:检查)?方式)?(?:是|改[成为]|算|：)?({'|'.join(_MANNERS)})(?:检查)?(?:发现)?的?。?"
)
_MORE_OF_THE_FAULT = phrase("(?:问题(?:后面)?[加补]上|具体是|主要是)[，：]?([^，。]{3,20})。?")


def of_a_finding(words: str, shown: Sequence[Reading]) -> Slots:
    """检查方式改成抽查 is of all that are shown; words are added only where there is one."""
    if found := _ITS_MANNER.fullmatch(words):
        return {"manner": _MANNERS[found[1]].value}
    more = _MORE_OF_THE_FAULT.fullmatch(words) if len(shown) == 1 and "text" in shown[0].slots else None
    return {"text": f"{shown[0].slots['text']}，{without_numbers(more[1])}"} if more else {}
