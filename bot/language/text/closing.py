"""收到啦; 懂了懂了; 那我就放心了，谢谢你啊小同志: words that only end an exchange [decision 180].

People put them together from a few kinds of parts, in any order and with any little words between.
"""

from bot.language.phrase import phrase

LONGEST = 24
_AGREES = "好|行|成|中|嗯|恩|哦|噢|喔|昂|要得|可以|妥|得嘞|得令|遵命|ok(?:k+|ay)?|欧克|欧了|没问题|没毛病"
_HAS_UNDERSTOOD = "收到|知道|晓得|明白|了解|清楚|懂|[知收]悉|记住|记下|有数|get|原来(?:如此|是这样|这样)|是?这样(?=[啊呀的])"
_IS_CONTENT = (
    "放心|踏实|太好|太棒|真棒|真好|挺好|很好|不错|完美|给力|厉害|靠谱|真?方便|省事|对(?=了)|nice|赞|[再回]见"
    "|没(?:啥|什么|别的)?事儿?|没有?别的|有事儿?(?:你?再?(?:叫|找|喊|联系)我|再(?:找|问)你)"
)
_THANKS = "多谢|感谢|谢|辛苦|麻烦(?=[你您了啦])|费心|有劳|3q|thanks|thx"
_BETWEEN = (
    "[那这就我俺都也]|这下|这回|你们?|您|小?同志|小?助手|亲|非常|十分|太(?=[感谢辛麻])"
    r"|[的了啦啊呀呢哈哦喔哟咯啰喽嘞哇叭呗耶嘟哒滴呐噻捏嘛咧]|(?<=[好行成中])吧|[^\w？?]"
)
_SAYS_SO = f"{_AGREES}|{_HAS_UNDERSTOOD}|{_IS_CONTENT}|{_THANKS}"
_CLOSES = phrase(f"(?>(?:{_SAYS_SO}|{_BETWEEN})+)")
_ANY_OF_THEM, _ANY_THANKS = phrase(_SAYS_SO), phrase(_THANKS)
_GREETS_OR_ASKS = phrase(f"[你您](?:们)?(?:好|都?(?:{_HAS_UNDERSTOOD}))|(?:可以|行|好|成|中)[嘛呢]$")


def only_closes(words: str) -> bool:
    said = words.lower()
    is_made_of_them = len(said) <= LONGEST and _CLOSES.fullmatch(said) is not None
    return is_made_of_them and _ANY_OF_THEM.search(said) is not None and not _GREETS_OR_ASKS.search(said)


def has_thanks(words: str) -> bool:
    return _ANY_THANKS.search(words.lower()) is not None
