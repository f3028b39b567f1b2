"""就写“张书记您好，…”; 发这个：…: whatever he has said before it, these are the words, to the letter [decision 237]."""

from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

LONGEST, A_SENTENCE = 200, 6
MAY_BE_DICTATED = phrase('[：:“「"『]|关系|无关|不是')
_IN_QUOTES = phrase('(?P<head>[^“"：]*)：? ?[“"](?P<words>.+)[”"](?P<tail>[^“”"]{0,14})')
_BEHIND_A_COLON = phrase("(?P<head>[^“”：]+)： ?(?P<words>.+)(?P<tail>)")
_OF_THE_WORDING = phrase(
    "[写发改换说讲念编]|重来|正文|原[话文]|意思|听好|我的|[个俩]字|内容|措辞|口述|完整|应[为是]|如下|礼貌|正式|客气"
)
_CLOSES = phrase("(?:[。， ]+(?:就这[些样]|发吧|发出去|其[他余]不[动变]))+$")
_IS_OF_A_PART = phrase(
    "(?<!不要)(?<!别)(?<!不用)[加添](?![工班])|补(?:上|充|一?[句个条])|[前后][面边头]|开头|[结末]尾|落款|称呼|(?:最后|[那半]一?句|第.[句条段])[^，。 ]{0,6}$|去掉|把[^，。 ]+[改换]"
    "|(?:时间|时限|期限|日期|地点|标题|主题|理由|备注|附言|名单|对象|范围|电话)[^，。 ]{0,4}$"
)
_OF_WHAT_GOES_OUT = phrase("的话|那话|转告|消息|没有?关系|无关")
_ALL_OF_IT = phrase("(?:整[句个段条]|全部)[^，。]*$")
_IS_ANOTHER_MATTER = phrase(
    "(?:告诉|通知|转告|提醒|[跟给和向])(?![^，。 ]*的?话)[^，。 ]{0,8}$|问题$|措施$|(?:^|[，。 ])(?!.*(?:话|句|发这))[^，。 ]*(?:整改|发现|改期|请假|自学|志愿)[^，。 ]*$|另外|顺便|再[发写]|再来|还有|对了|他回|[他她]说"
)
_BEFORE_ITS_VERB = phrase("([^，。 ]{2,}?)[就要]?(?:[改换写][成为作]|应[为是])[，。 ]*$")


def dictated(message: str, before: str) -> str:
    """Empty where it changes only a part of the words that were there `before`, or is no wording at all."""
    found = _IN_QUOTES.fullmatch(message) or _BEHIND_A_COLON.fullmatch(message)
    if found is None or len(message) > LONGEST:
        return ""
    head, words, tail = found["head"], _CLOSES.sub("", found["words"].strip("。 ")), found["tail"]
    is_a_sentence = f"“{words}" in message and "，" in words
    if not (is_a_sentence or _OF_THE_WORDING.search(head + tail)):
        return ""
    if (
        _IS_OF_A_PART.search(f"{head}，{tail}".strip("，")) and not _ALL_OF_IT.search(head)
    ) or _IS_ANOTHER_MATTER.search(head):
        return ""
    names_a_part = (part := _BEFORE_ITS_VERB.search(head)) is not None and part[1][-2:] in before
    is_short = len(words) < min(A_SENTENCE, len(before)) or 2 * len(words) < len(before)
    return "" if names_a_part or is_short or "“" in words or words in before else without_numbers(words)


def speaks_of_words(message: str) -> bool:
    """On a card that has other matters, too."""
    return _OF_WHAT_GOES_OUT.search(message) is not None
