"""孙涛以外都到了; 冻死了今天，周六…; 张明下周谈: a name or a day that would be taken for part of the deed [decision 223]."""

import re

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_THEM = f"{NAME}(?:[、和]?{NAME})*"
_ALL_BUT = phrase(f"(?:^|(?<=[，。 ]))({_THEM})[以之]外，?(?=(?:的人|其[他余]人?|党费)?[都全])")
_ALL_AND_THEN_BUT = phrase(f"(?:全到了?|都[到来]了)，(?:(?:不含|不包括)({_THEM})|({_THEM})除外)(?=。?$)")
_THE_WEATHER = phrase(
    f"(?:^|(?<=[，。 ]))(?:[冻热累忙困]死了{DAY}|{DAY}[可真好太挺]+[冷热忙累]啊?)[，。！ ]+"
)
_THE_NEXT_ONE = phrase(f"，(?:{_THEM}(?P<when>{DAY}|{PERIOD})(?:{PART})?再?谈|接下来是{_THEM})。?$")


def with_who_is_excepted(said: Said) -> Said:
    text = _ALL_BUT.sub(r"除了\1，", said.text) if "除" not in said.text else said.text
    is_a_meeting = re.search(EVENT, text)
    text = _ALL_AND_THEN_BUT.sub(lambda one: f"除了{one[1] or one[2]}都到了", text) if is_a_meeting else text
    return said if text == said.text else said.part(text)


def without_other_days(said: Said) -> Said:
    """Where the deed has a day of its own, or has been."""
    text = _THE_WEATHER.sub("", said.text)
    text = text if re.search(DAY, text) else said.text
    to_come = _THE_NEXT_ONE.search(text)
    if to_come and re.search("[谈聊]", text[: to_come.start()]) and _is_to_come(said, to_come["when"]):
        text = text[: to_come.start()]
    return said if text == said.text else said.part(text)


def _is_to_come(said: Said, when: str | None) -> bool:
    span = said.part(when).aside().span(Tense.PAST) if when else None
    return span is None or span["from"] > str(said.today)
