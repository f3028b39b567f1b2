"""谁的假还压在我这; 哪几家报完工等我去看: he asks what waits for him, in whatever words [decision 217]."""

from bot.language.context.headings import WANTS_IT
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 44
WAITS_FOR_HIM = phrase(
    "[等待]着?我(?:去|来)?(?:[批审验核看定]|表态|处理|[的啊呀吗？。]|$)|[压卡]在我|[递交]了?假条|假条[递交]上来|跟我请假"
)
_WHICH = phrase("谁|哪[几些]|[有是](?:没有|不是|什么|啥|几)|[吗没]$|念一?念")
_OF_A_CERTAIN_ONE = phrase(
    f"{NAME}|{ITEM}|{BRANCH}|{DAY}|{PERIOD}|怎么|为[啥什]|多久|要不要|催|提醒|还有就是|另外|顺便|[和与及+]"
)
_BIDS_US_WAIT = phrase("(?<![^，。 ])[你先那]?等我(?![^，。 ]{1,3}的)")
"""等我看看; not 等我批的."""
_OF_PROBLEMS = (
    (phrase("延期"), "谁申请延期了"),
    (phrase("整改|完工|[验核]"), "各支部待验收的有哪些"),
)


def what_waits_for_him(said: Said) -> str:
    """The plain question for its kind, or for all; empty where it is of a certain one, or asks something else."""
    by, words = said.speaker, said.words
    if len(words) > LONGEST or not (by.offices or by.roles) or said.has(_OF_A_CERTAIN_ONE):
        return ""
    if _BIDS_US_WAIT.search(words) or not (_WHICH.search(words) or WANTS_IT.search(words)):
        return ""
    if "假" in words:
        return "还有谁的假没批"
    of_problems = next((question for its_word, question in _OF_PROBLEMS if its_word.search(words)), None)
    if of_problems is None:
        return "我的待办"
    return of_problems if by.roles else ""
