"""自学：昨晚，党章，50分钟; 自学党章1小时（昨天）: the day of a study is not the beginning of its topic [decision 203]."""

import re

from bot.language.marking.marks import DAY, LENGTH, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WHEN = f"(?P<when>{DAY}(?:{PART}|[早晚])?)"
_WHERE_A_TOPIC_STANDS = (
    phrase(f"(?:(?<=自学：)|(?<=登记：)|(?<=记录：)) ?{_WHEN}(?:[，；、 ]+|(?=[看学读]|{LENGTH}))"),
    phrase(f"（{_WHEN}(?:学的|看的)?）"),
)
_LOGGED_LATER = phrase("^补[登记录]记?(?=自学)")


def with_its_day_first(said: Said) -> Said:
    if "自学" not in said.text or len(re.findall(DAY, said.text)) != 1:
        return said
    found = next(filter(None, (one.search(said.text) for one in _WHERE_A_TOPIC_STANDS)), None)
    if found is None:
        return said
    pause = "，" * (found[0].startswith("（") and found.end() < len(said.text))
    return said.part(found["when"] + _LOGGED_LATER.sub("", said.text.replace(found[0], pause)))
