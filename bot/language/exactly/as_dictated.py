"""The words of a notice are all that is dictated, and nothing that is said to the bot [decision 94]."""

from dataclasses import replace

from bot.language.intents import Reading, Understanding
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.language.text.secrecy import without_numbers

_THEM = "(?:各|每一?|所有|全体)[个位]?党?(?:支部)?(?:书记|支部)们?"
_SEND_IT = phrase(
    f"[，。；！ ]+(?:请|麻烦)?(?:(?:你?[帮替]我|你)(?:发个?(?:通知)?(?:出去|一?下)?|(?:通知到?|发给|告诉)一?下?{_THEM})|你?[跟和给]{_THEM}都?[说讲发]一?[声下])"
    "[吧啊哈呗嘛。！ ]*(?:谢谢[你您]?[。！]?)?$"
)
_IS_APART = phrase(
    "另外|还有|对了|顺便|再(?:帮|给|提醒|查)|[帮给替]我|提醒我|[吗呢？]|谢|辛苦|发吧|发出去|就这[些样]|[完没]了$"
)


def as_dictated(text: str, read: Understanding) -> Understanding:
    """通知大家：关好门窗，上周有人忘了关空调: what would be a remark in any other message is part of it."""
    if len(read.readings) != 1:
        return read
    (notice,) = read.readings
    words, (_, _, dictated) = str(notice.slots[WORDS]), clean(text).partition("：")
    dictated = without_numbers(dictated).strip("。 \n")
    if words and dictated.startswith(words) and not _IS_APART.search(dictated[len(words) :]):
        words = dictated
    words = _SEND_IT.sub("", words) if notice.slots.get("to") != "passed_on" else words
    return replace(read, readings=(Reading(notice.intent, {**notice.slots, WORDS: words}),))
