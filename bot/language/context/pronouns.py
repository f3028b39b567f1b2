"""他, 她俩, 这两位同志, 那三个支部: words that stand for people or branches, and the sentence with names in their place."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.language.marking.marks import NAME
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_MANY = "(?:[俩仨几]|[两二三四五六七八九2-9]|[二两]?十[一二三四五六七八九]?|[12][0-9])"
_PRONOUN = phrase(
    f"(?:[他她]们?|[这那])(?P<many>{_MANY})(?:(?P<branches>个?党?支部|家)|(?P<people>位(?:同志)?|个?(?:人|同志))|(?<=[俩仨])个?(?![月会条小钟问])"
    "|个(?=$|[，。？ 催都也还补的是欠交有谁呢啥什怎咋你帮给]))"
    "|(?<![其吉])(?<![讲谈聊]了)(?:(?P<they>[他她]们)|(?P<he>[他她])(?![人妈]))"
)
_IS_TOLD = phrase("(?:[那就请你您再， ]|麻烦|[帮替]我){0,6}(?:通知|告诉|转告|提醒)一?下?")
LONGEST = 60


@dataclass(frozen=True, slots=True)
class Pronoun:
    """`many` is 0 where it does not say how many."""

    words: str
    many: int
    may_be_people: bool
    may_be_branches: bool

    def fits(self, names: Sequence[str]) -> bool:
        return len(names) == self.many if self.many else len(names) > 1


def may_have_one(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and _PRONOUN.search(text) is not None


def pronoun(said: Said) -> Pronoun | None:
    """None where the message itself names somebody whom it may stand for."""
    found = _PRONOUN.search(said.words)
    if found is None:
        return None
    is_told = _IS_TOLD.fullmatch(
        said.words, 0, found.start()
    )  # whoever else is named is in the words for them
    if not is_told and (re.search(NAME, said.text) or said.branch_name(default=False)):
        return None
    many = (
        1
        if found["he"]
        else {"俩": 2, "两": 2, "仨": 3}.get(found["many"])
        or (small(found["many"]) if found["many"] not in (None, "几") else 0)
        or 0
    )
    return Pronoun(found[0], many, not found["branches"], not found["people"] and not found["he"])


def spelled_out(said: Said, word: Pronoun, names: Sequence[str]) -> str:
    return said.words.replace(word.words, "、".join(names), 1)


_WORDS_FOR_HIM = phrase(
    "(?:[那就请你您， ]|麻烦|[帮替]我){0,6}(?:(?:告诉|转告)[他她]|[跟和给][他她][说讲])(?:一[下声])?[，： ]?我(?!.*假).{4,}"
)


def has_words_for_him(said: Said) -> bool:
    """告诉她我下午送过去: these are passed on, and not what was said before."""
    return _WORDS_FOR_HIM.fullmatch(said.words) is not None
