"""自学：昨晚，党章，50分钟; 自学党章1小时（昨天）: the day of a study is not the beginning of its topic [decision 203]."""

import re

from bot.language.marking.dates import A_FORTNIGHT
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, PART
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase

_WHEN = f"(?P<when>{DAY}(?:{PART}|[早晚])?)"
_WHERE_A_TOPIC_STANDS = (
    phrase(f"(?:(?<=自学：)|(?<=登记：)|(?<=记录：)) ?{_WHEN}(?:[，；、 ]+|(?=[看学读]|{LENGTH}))"),
    phrase(f"（{_WHEN}(?:学的|看的)?）"),
)
_LOGGED_LATER = phrase("^补[登记录]记?(?=自学)")


_ONLY_ITS_DAY = phrase(f"(?:[给帮]我)?登?记[个一下]*自学[， ]({DAY})的?。?")


def with_its_day_first(said: Said) -> Said:
    if bare := _ONLY_ITS_DAY.fullmatch(said.text):
        return said.part(f"登记{bare[1]}的自学")
    if "自学" not in said.text or len(re.findall(DAY, said.text)) != 1:
        return said
    found = next(filter(None, (one.search(said.text) for one in _WHERE_A_TOPIC_STANDS)), None)
    if found is None:
        return said
    pause = "，" * (found[0].startswith("（") and found.end() < len(said.text))
    return said.part(found["when"] + _LOGGED_LATER.sub("", said.text.replace(found[0], pause)))


_TOLD_AFTERWARDS = phrase(
    f"(?:^|(?<=[，。； ]))(?P<deed>[^，。； {DAY[1:-1]}]*(?:自学了?{LENGTH}|{NAME}谈了?[心话]了?))，是?(?P<day>{DAY})的?(?=[，。； ]|$)"
)


def with_the_day_behind_it(said: Said) -> Said:
    """自学45分钟，周二的；明天请假: beside another matter it would go to that one [decision 207]."""

    def put_first(found: re.Match[str]) -> str:
        day = said.part(found["day"]).glance(Tense.PAST)
        is_lately = day is not None and 0 <= (said.today - day).days <= A_FORTNIGHT
        return found["day"] + found["deed"] if is_lately else found[0]

    if len(re.findall(DAY, said.text)) < 2 or TURNS.search(said.source):
        return said
    return said.part(_TOLD_AFTERWARDS.sub(put_first, said.text))
