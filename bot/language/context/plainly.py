"""What it takes to say a thing plainly, be it a decision or a deed: a clause of known words [decision 53]."""

import re

from bot.language.phrase import phrase

CLAUSE = phrase("[^，。；！？…~\n ]+")
WHAT_LACKS = "[缺少补差]|没有?(?![用必有]|问题|事)|不[全齐清符对够]|重新"
_NO_WORD = phrase(r"[^\w\ue000-\uf8ff]|\[[^]]{1,4}\]")
"""Punctuation, emoji and [抱拳]."""


def is_known(words: str, known: re.Pattern[str]) -> bool:
    return not _NO_WORD.sub("", known.sub("", words))
