"""年底了，谁还欠什么; 高翔还差啥: all that people owe, and no one duty [decision 119]."""

from bot.language.marking.marks import BRANCH, DAY, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_LEAD = f"(?:快?到?(?:{DAY}|{PERIOD})了[，。 ]?|(?:[帮给]我)?[查看列]一?[下看查][， ]?|那|现在)*"
_WHERE = f"(?:(?:{BRANCH}|支部|(?:我们|咱们?|本|第?.)党?小?组)[里的]?)?"
_WHO = f"(?:还?都?有?(?:谁|哪些(?:人|同志|党员))|每个?(?:人|党员|同志)|各人|大家(?:各自)?|(?:{NAME}[、和跟]?)+(?:同志)?)"
_OWES = "(?:今年|都|还)+(?:[欠差缺]着?点?(?:什么|啥|哪些|东西)(?:事[儿情]?|任务|东西)?(?:没(?:完成|[办做]完?))?|有(?:什么|啥|哪些)?(?:事[儿情]?|任务)?没(?:完成|[办做]完?))"
_ASKS = phrase(
    f"{_LEAD}{_WHERE}(?:{_WHO}{_OWES}|还有谁[欠差]着?(?:东西|任务|事))[吗的啊呀呢？。]*(?:[， ]?(?:[帮给]我)?列[一个出下来单子]*。?)?"
)


def asks_for_all_that_is_owed(said: Said) -> bool:
    return _ASKS.fullmatch(said.text) is not None
