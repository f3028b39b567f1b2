"""What is said beside a report of who came, and would be taken for somebody's absence."""

from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.only_named import without_who_is_only_named

_HOW = "口头|电话|当面"
_TOLD_HIM = f"(?:事先|提前|已经|{PART})?[跟和]{NAME}(?:[说讲]|打)[过了](?:招呼)?[的了]?"
_ASIDES = phrase(
    "(?<=[到来在][了的])[， ]?(?:但是?|就是|只是)?还?(?:没有?|忘了?|忘记)(?:签到|签上|签|打卡)了?"
    f"|(?:向|(?:事先|提前|已经)[跟和]){NAME}(?=(?:{_HOW})?请[过了个]?假)|[跟和]{NAME}(?=(?:{_HOW})请[过了个]?假)"
    f"|(?<!{NAME})跟{NAME}(?=请[过了]假)|{_TOLD_HIM}"
    f"|{NUMBER}[多来余]?[位名个]?(?=群众(?!列席|旁听)|居民|村民|老人|学生)"
    f"|经{EVENT}(?:研究|同意|决定){{1,2}}(?=，?召?开了?{EVENT})"
    "|也?[没冇]有?[跟和同给]我(?:讲|说)(?:一声)?"
    f"|(?:^|(?<=[，。 ]))我?(?:刚才?|又|专门|已经)*(?:问了?问?过?了?(?:一?下)?{NAME}了?|[跟和找向]{NAME}(?:核实|确认|了解|核对|对|问)[了过]*(?:一?下)?)(?=[，。 ])"
    f"|(?<=我){DAY}(?=才?刚?[批准])"
    f"|[，。 ](?:这[个次回]?|那)?(?:能|可以)?(?:顶替?|抵|代替)(?:{DAY}|{PERIOD})[^，。]*[？。]?$"
    f"|(?:^|(?<=[，。 ])){NAME}(?:跟我)?说(?={DAY}[^，。他她]*(?:都|全)[到来在])"
)


def without_asides(said: Said) -> Said:
    """李婧到了没签到, 事先跟书记请过假, 我昨天才批的: she came, he was there, and the meeting keeps its day."""
    said = without_who_is_only_named(said)
    text = _ASIDES.sub("", said.text)
    return said if text == said.text else said.part(text)
