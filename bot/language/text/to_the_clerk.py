"""差点忘了，…; …，麻烦录一下系统: clauses that only ask us to take it down, or tell how he comes to say it [decision 228].

They stand before and behind a deed, and are no part of its topic, its measure or its reason.
"""

from bot.language.phrase import phrase

LONGEST, SHORTEST = 120, 4
_PLEASE = (
    "(?>(?:[那就先再也请你您都嗯哦]|还[要得]|麻烦|辛苦|劳驾|有劳|拜托|小助手|帮个?忙|[帮给替][我俺]?|顺便|赶紧|抓紧|记得"
    "|把?这[个条件]?(?:事儿?|情况)?|我[来想要]?|[跟和向][你您]|有空|在?系统[里上])*)"
)
_TAKE_IT_DOWN = "登记|记录|录入|补录|补登记?|报告|汇报|报备|备案|处理|操作|更新|反映|[记登录报说讲办弄存]"
_ONCE = "一?下子?|上|好|进去|个[账案]|一?[个条笔声件](?:小?事儿?|情况)?|几条|[进到入]?系统里?|在案"
_ORDERS = f"{_PLEASE}(?:(?:{_TAKE_IT_DOWN})(?:{_ONCE}){{1,2}}|登记|补录|录入|报告|报备|汇报|补[一几]条)"
_COMES_TO_HIM = (
    "差点儿?(?:给?忘了?|漏了)[说报]?了?|(?:我?刚?才?|突然|这才)想起来?了?(?:一?[个件]事儿?)?|(?:还|另外还?)?有一?[个件]小?事儿?"
    "|(?:趁|免得|省得)我?(?:还记得|回头忘了|忘了)|(?:我在[^，。]{2,6}，)?(?:不方便打字|打字不方便|长话短说)|是这样的?|在[吗不]"
)
_THAT_IS_ALL = (
    "就这[样些个]|就这么[多个]事?儿?|没(?:有?别的|其他的?)事?儿?|暂时就这些|汇报完毕|以上"
    f"|{_PLEASE}(?:千万|可)?别(?:给我)?(?:[弄记搞登]错|[忘漏]|记漏)"
)
_END = "[了啦吧哈啊呀呗哦嘛]*"
_BEFORE = phrase(f"(?:(?:{_ORDERS}|{_COMES_TO_HIM}){_END}[，。：！？ ]+){{1,3}}")
_BEHIND = phrase(f"(?:[，。！ ]+(?:{_ORDERS}|{_THAT_IS_ALL}){_END}){{1,3}}[。！~ ]*$")


def without_its_opening(words: str) -> str:
    found = _BEFORE.match(words) if len(words) <= LONGEST else None
    return words[found.end() :] if found and len(words) - found.end() >= SHORTEST else words


def without_its_close(words: str) -> str:
    found = _BEHIND.search(words) if len(words) <= LONGEST else None
    return words[: found.start()] if found and found.start() >= SHORTEST else words


_SPEAKS_TO_US = phrase(
    "[你您侬](?!们)|小?助手|机器人|[我俺咱][^，。]{0,4}(?:说|打字|汇报)|[帮给][我俺手忙]?(?:记|录|写|存|整[上进])"
    "|[请望](?:予以?|照)?(?:登记|录入?|记录)|要[录记]的|动动?笔|存个?底|留个?痕|么[回个]事|打字|告知"
)
_MAY_HOLD_A_FACT = phrase(
    "[不没别甭莫未勿等假补改退批催错试玩撤删他她谁哪几0-9]|如果|要是|可能|也许|大概|算了|先[放搁]|回头再|提醒|通知|转告|理由|原因|因为|主题"
    "|学|会|支部|党|材料|照片|签|台账|问题|开庭|出差|值班|病"
)
_FIRST_CLAUSE, _LAST_CLAUSE = (
    phrase("[^，。：！？ ]{2,14}[，。：！ ]+"),
    phrase("[，。！ ]+[^，。：！？ ]{2,14}[。！~ ]*$"),
)


def _is_only_talk(clause: str) -> bool:
    return _SPEAKS_TO_US.search(clause) is not None and not _MAY_HOLD_A_FACT.search(clause)


def without_talk_before(words: str) -> str:
    """Whatever its words: it speaks to us, and of nothing that is recorded. That is a guess."""
    found = _FIRST_CLAUSE.match(words) if len(words) <= LONGEST else None
    is_talk = found and len(words) - found.end() >= SHORTEST and _is_only_talk(found[0])
    return without_talk_before(words[found.end() :]) if found and is_talk else words


def without_talk_behind(words: str) -> str:
    found = _LAST_CLAUSE.search(words) if len(words) <= LONGEST else None
    is_talk = found and found.start() >= SHORTEST and _is_only_talk(found[0])
    return without_talk_behind(words[: found.start()]) if found and is_talk else words


_CLOSES_A_REPORT = phrase(
    f"(?:(?=.*(?:[请你您帮]|麻烦|一下|上)){_ORDERS}|{_THAT_IS_ALL}|大概就这些|好|没了|谢谢?|辛苦[你您]?|提交|直接提交|先?这么报|不行再改|要得不|你?看?行不行|听清楚了没有?){_END}？?$"
    "|.{0,3}[你您](?!们)|.{0,4}(?:告诉我|跟我说一声|给我[记录])|对了|就酱|省得|措辞|语气|希望|不当之处|这个?就?[当算是写].{0,8}(?:措施|计划)"
    "|(?:麻烦|请)(?:帮我)?(?:报给|转告|核验|验收|审核|提交|[督检]查组?的?同志)|我(?:先|去|要去)[^，。看查核]{1,4}了$|今天就.{1,2}到这"
)


def closes_a_report(clause: str) -> bool:
    """Behind what was done about a problem, or is to be: it is said to us, and so is whatever follows."""
    return _CLOSES_A_REPORT.match(clause) is not None
