"""Does a sentence tell, ask, ask for something, suppose, deny, or repeat somebody else's words? [talk 1, 18]"""

import re
from enum import Enum
from functools import lru_cache

from bot.language.marking.marks import EVENT, NAME
from bot.language.phrase import many_ways, phrase


class Mood(Enum):
    STATEMENT = "statement"
    REQUEST = "request"  # a request put as a question: 明天请个假行不行
    QUESTION = "question"


_QUESTION = many_ways(
    rf"""[？?] | 吗(?!啡) | 咋 | (?<![没那跟])(?<!还[上开学搞去])啥(?![^，。]{{0,4}}都给?我?请)(?!时候.再说)(?![^，。]{{0,4}}都[没不]) | 什么(?!的|时候都|[^，。]{{0,4}}都[没不]) (?<!没什么)(?<!没说为什么)(?<!还[上开学搞去]什么) | 怎么(?!也) | 怎样 | 如何(?!何) | 为何 | 么里 | 么子 | 何时 | 几时 | 多久 | 多长 | 哪(?!怕|有[\ue000-\uf8ff那这]|[天个](?:还)?(?:没|未)定)
    | (?<!糊弄)(?<![骗哄蒙])谁(?!说|也|都[没不到来]) | 可以[^，。]{{2,10}}嘛 | 是否 | 能否 | 可否
    | (?:是|在|要|用|算(?!了))[^，。；]{{1,10}}(?<!那)还是(?![^，。；？]{{1,6}}吧|[没不照老原一旧空]|去年|要|得|去|请)
    | 多少(?!有点) | (?<![十好前这那上缓延过给限再晚才没])(?<!(?<![看查问算数报])下)几(?!(?<=[咱们]几)个(?:人|同志|支委|委员|[，。 ]|$))(?=[个分次条点号人天时星家项位课名学周月份票回里层堂]|节课|年了)(?!个[^，。？]{{1,8}}都)
    | (?<=([\u4e00-\u9fff]))(?<![一不].)(?!(?<=动)不动|(?<=时)不时)[不没]\1 | (?<=[^不])用[^，。不]{{1,5}}不用(?=[，。 ]|$) | 学不(?={EVENT}) | 有没有 | 没没 | 了没(?![来去到参学开能赶签带]|事了|问题|毛病) | 过没(?!有人) | 着没 | 没得(?=$|[，。啊])
    | (?<![都也记料片字名])没有?[啊呀呢哦嘛哟咯啦]*[。]?$ | (?<![要了，。 对是])不[啊呀嘛咯哟]?(?=[，。；]|$) | (?:(?<=假)|(?<=发言|参加|签到|补学))不(?=\ ) | (?<=[到了过开交完好签报假])没有?(?=[，。；])
    | (?:咯|开|了|到|齐|来)[冇冒] | 冇得?$ | (?<![感假])冒$ | 伐$ | 好伐 | 呢[。]?$(?<!还没\w呢)(?<!没\w\w呢)(?<!没\w呢)(?<!没\w\w\w呢)(?<!正在\w\w呢)(?<!着呢)(?<![弄骗哄蒙]谁呢)
    | (?:都|全)[^，。；]{{0,6}}了吧[。]?$ | 来着[。]?$ | 么[。]?$(?<!什么)(?<!多么)(?<!这么)(?<!那么)
    """,
    re.VERBOSE,
)

_ONLY_SPOKEN_OF = phrase(
    "(?<![怎咋啥么有写])(?:(?:没有?|未)(?:写|说明)[清明]?楚?|看不[出清]楚?来?|[要得请]写[清明]楚?)是?(?:怎么|咋|如何|谁|哪|什么|啥|几|多少|是否)[^，。；？吗呢]{0,10}(?=[，。；]|$)"
)
"""没写怎么改的, 看不出是哪天开的: what a paper does not tell is no question to us."""
_PLEASE = many_ways(
    r"""[，、 ]{0,3}(?:行不行|行吗|行不(?![通动在])|可以吧|行吧|成吧|行么|行伐|可以吗|可以不|可以么|可不可以|好吗|好不好|好不(?!容易)|好么|好伐|成吗|成不(?!了)|行得通(?:不|吗|么)|中不中|中不(?!了)
        |能不能|能否|可否|是否可以|要得不|要得吗|得不得行|得行不|没问题吧|没问题吗)(?:啊|呀|呢|嘛|哦)?[？]*""",
    re.VERBOSE,
)
_MAY_I = phrase(
    "(?:我?可以|我?能)(?!到|加|申|评|拿|得|涨|看|不能)(?P<what>.{0,24}?)(?:吗|不"
    "|么)(?P<end>[啊呀呢嘛]?[？]?(?:[，。； ]|$))"
)

_SUPPOSITION = many_ways(
    "如果|谁说|还[上开学搞](?:什么|啥)|该多好|就好了|巴不得|恨不得|过阵子|过段时间|过几天再|有空再|将来|以后(?:闲|有空|.{0,6}(?:再|也))|(?<![主重需])要是|假如"
    "|假使|假设|万一|(?:^|[，。])[倘若](?!干)|若是|的话(?!题|是|都|筒)|(?<![莫别])等我|等到?.{0,8}(?:再|之后)|到时候再|回头再|改天再|下次再|看情况|说不定"
    "|不一定|也许|兴许|没准儿|还没定准|我再请假|可能(?!性)|要不要|本来想|打算(?:不|[明后今下周][^，。]{0,3}补)|除非|只要|以后再|过后再"
)
_DENIAL = many_ways(
    "(?:还|都|也|就|又|并|确实|是)?(?:没有?|未(?!来)|冇)(?:能|来得及|去成|及时)?(?:参加|去|学|签|开|上(?!传|报)|搞|补"
    "|完成|交|讲|登|谈|做|改|听|看|到|来|办|组织|召开|进行|落实|弄|收|打卡|报)"
    "|先不|先别|暂时不|不(?:想|打算|准备|要)?(?:签到|参加|学|开会|补|登记|开(?!心))|别(?:签|登|记|开)|没空"
    "|忘了?(?:签|打卡|登)"
)
_QUOTED = phrase('“[^”]{0,80}”|《[^》]{0,60}》|"[^"]{0,80}"')
_FORWARDED = many_ways(
    "【?转发】?(?:[：消]|通知|自|】)|【转[发自]|转发[一]?[下条]?(?:通知|消息)|引用"
    r"|领导原话|原话(?:是)?[：“]|聊天记录(?=[：】\n]|$)|以下(?:是|为)转发|【通知】|群里发的"
)
_BEGINS_AS_FORWARDED = phrase(
    r"转(?:发)?[：一]|fwd?[：:]|[-— ]*\d{0,2}\.?-{3,}|>"
    r"|(?:[A-Za-z0-9_\u4e00-\u9fff\ue000-\ue1ff]{1,6}|[^，。]{0,6})(?:说|原话|讲)[：]?“",
    re.IGNORECASE,
)


def without_quotes(text: str) -> str:
    return _QUOTED.sub("“”", text) if "“" in text or "《" in text or '"' in text else text


@lru_cache(64)
def mood(text: str) -> tuple[Mood, str]:
    """The mood, and for a request the sentence without its polite wrapping."""
    bare = without_quotes(text)
    bare = _ONLY_SPOKEN_OF.sub("，", bare) if "写" in bare or "看不" in bare or "说明" in bare else bare
    if not _QUESTION.search(bare) and not _PLEASE.search(bare):
        return Mood.STATEMENT, text
    unwrapped = _PLEASE.sub("", text)
    unwrapped = _MAY_I.sub(lambda found: found["what"] + found["end"].strip("啊呀呢嘛？"), unwrapped)
    if unwrapped != text:
        rest = without_quotes(unwrapped).rstrip("？，。 ")
        if len(rest) > 1 and not _QUESTION.search(rest):
            return Mood.REQUEST, unwrapped.rstrip("？，。 ")
    return Mood.QUESTION, text


_MAKES_SURE = phrase("(?:对吧|是吧|没错吧|对不对|是不是)[？。！啊呀]*$")


def makes_sure(text: str) -> bool:
    """所以不用写心得对吧"""
    return _MAKES_SURE.search(text) is not None


def asks(text: str) -> bool:
    return mood(text)[0] is Mood.QUESTION or makes_sure(text)


_LAST_SENTENCE = phrase("[^。？?！]+[。？?！]*$")


def ends_asking(text: str) -> bool:
    """讲稿呢？退回去补 does not."""
    last = _LAST_SENTENCE.search(text)
    return last is not None and asks(last[0])


_HEARSAY = many_ways(
    "^[，。 ]*(?:我)?(?:听说|据说|听(?:谁|人|他|她|别人|同事|人家).{0,4}说|网上(?:说|看到|看见|有人|传|都|讲)"
    "|新闻(?:里|上|说|报道)|电视(?:里|上)|(?:隔壁|人家)[^，。]{0,4}(?:支部|单位|院|庭)|(?:别的?|其他|外地?|兄弟)(?:单位|法院|部门|地方)|做梦|梦见"
    "|举个?例|比如|例如|比方|假装|测试一下)"
    "|(?:省|市|最)?(?:高院|中院|省院|高法|基层院|兄弟法院)[^，。]{0,8}(?:召?开|搞|办|组织)了|我家(?:猫|狗|鹦鹉)"
    "|(?:^|[，。])(?:它|服务器|打印机|电脑)|开(?:个)?玩笑|逗(?:你|大家)|说着玩|闹着玩"
)
_NOT_SAID = many_ways(
    "(?:^|[，。；…\\n ])(?:我|俺|请|先|你|可|那|刚才|千万|这个|这次|这条|就)*(?:(?:并)?没有?说过?"
    "|(?:别|不要|不用|甭|先不|莫)(?:给我|帮我|再|着急|急着?|忙着?|慌|往[上里])*(?:登记?|记(?!录)|录|上?报(?!到)|写|补|请假|签到?|算)(?![错漏反成]))"
    "|当我没说|[这那]句话?不作数|暂缓登记|收回[这那刚]|算了，?(?:别|不)[记提登报]了"
)


@lru_cache(64)
def supposes(text: str) -> bool:
    """Not what is, but what might be, is told of others, or is not to be written."""
    text = without_quotes(text)
    return bool(_SUPPOSITION.search(text) or _HEARSAY.search(text) or _NOT_SAID.search(text))


_TOLD_TO_SOMEBODY = phrase(f"^{NAME}(?:同志)?[，：][^。]{{0,20}}(?:记得|别忘|你)")
_OF_SOMEBODY = phrase(f"^{NAME}[^我]*$")
_HELD_BACK = many_ways(
    "(?:别|不要|不用|先不|莫|甭)(?:急着|忙着|再)?(?:撤|删|取消|改|挪|推迟)|(?:不是|没让你)要?撤|先(?:放一?放|缓缓|等等)"
)


def told_to_somebody(text: str) -> bool:
    """孙佳琪，下午记得去报到: an order to a person, nothing to record."""
    return _TOLD_TO_SOMEBODY.search(text) is not None


def speaks_of_somebody(text: str) -> bool:
    """李强晚到十分钟: of him, not of the speaker."""
    return _OF_SOMEBODY.search(text) is not None


def held_back(text: str) -> bool:
    """先别撤: nothing is to be changed yet."""
    return _HELD_BACK.search(text) is not None


@lru_cache(64)
def denies(text: str) -> bool:
    """Something did not happen; 忘签到了，我参加了 tells that it did."""
    return _DENIAL.search(text) is not None and _ALL_THE_SAME.search(text) is None


_ALL_THE_SAME = phrase(
    "(?:来|到|去|在)(?:了|过|的)[^。；]{0,4}忘(?:了|记)?(?:打卡|签|登)"
    "|(?:去了?|来了?|到了|参加了?|在场)[，]?(?:但是?|可是?|就是|只是|却)?没(?:有)?(?:签|打卡|登)"
    "|补(?:一?下|登|录|记|报|上)[^。；]{0,24}忘(?:了|记)?(?:登|记|报|录)"
    "|忘了?(?:签|打卡|登|记)[^。；]{0,12}(?:参加了|参加的|去了|到了|在场|来了|听了|学了)"
    "|(?:参加了|到了|去了|在场|学了)[^。；]{0,8}忘了?(?:签|打卡|登|记)"
)


_BUSINESS = phrase(
    "押解|庭前会议|法警通道|书记员|被告|原告|当事人|律师|判决|裁定|起诉|上诉|卷宗|案卷|案子|案件|合议庭|辩护|公诉"
    "|笔录|回证|调解书|执行款|标的|合同|法条|司法解释|证人|鉴定|法庭|立案|开庭传票|快递|外卖|发票|报销|电脑|打印机"
    "|空调|电梯|食堂|车位|腾房|腾退|收队"
)


def of_other_business(text: str) -> bool:
    """Trials, parcels and printers: they are passed, returned and postponed as well [talk 18]."""
    return _BUSINESS.search(text) is not None


_QUOTES_A_MESSAGE = phrase(
    "(?:说|发|写|问|回|喊|留言|原文|原话|消息|通知|念|贴)(?:了|的|着|道|过|是|个|条|一[句条个]|这样|如下|复|上面"
    "|内容){0,3}[：，]?“[^”]*(?:应到|实到|请假|签到|撤销|补[学课完]|整改|取消|改到|召?开|自学|谈心|参加|到了|全到)"
    "|“[^”]*”(?:这句|这样|这么|是谁|什么意思|怎么)"
)
"""她发的是“明天学习我请假”: a message within quotation marks is hers. A title or a topic there is no message."""


@lru_cache(64)
def forwarded(text: str) -> bool:
    """Somebody else's words, sent on [talk 18]."""
    quotes_one = "“" in text and _QUOTES_A_MESSAGE.search(text)
    return bool(quotes_one or _BEGINS_AS_FORWARDED.match(text) or _FORWARDED.search(text))


_CANNOT_COME = phrase(
    "(?:赶|来|去|回|签|到|参加|过|走|脱)不(?:了|到|上|成|来|开)(?!吗)|在路上|赶往|预计晚|快到了|马上到|稍后到|晚点到|迟点到"
)


_CAME_TO_NOTHING = many_ways(
    "(?:^|[，。 ]|[我俺]们?)(?:就|也|可|都|结果|最后|到了|到底|压根儿?)*(?:[没冇](?:[开谈搞办]成|参加[啊呀嘞哈]?)"
    "|先[不别莫](?:给我)?(?:申报|提交|签到)了?|(?:现在)?还(?:说不准|没商量好)|到时候(?:再?看|再说)吧?)[。！]?$"
    "|我?[没不](?:要|是要|让你)(?:给我)?签到|别给我[记算]成?(?:参加|到)|^想?当年|听人说|，未果。?$|[完了]再报。?$|暂不作为问题|没(?:有)?(?:发现|查出)(?:什么|啥)?(?:问题|毛病)。?$|^[帮给替]我[写编]一?篇"
)


def came_to_nothing(text: str) -> bool:
    """本来今天开会，结果没开成; 先不申报: the end takes back what the rest seems to tell."""
    return _CAME_TO_NOTHING.search(text) is not None


def is_not_there(text: str) -> bool:
    """怕是赶不到, 签不了到: whatever else it means, nobody has come."""
    return _CANNOT_COME.search(text) is not None


_TO_WHOEVER = phrase(
    f"^(?![^：]*[我俺])(?:[^{NAME[1:-1]}]*(?:(?:不能(?:参加|来|到)|[来去加]不了|有事)的(?:同志|党员)?，?[请要须需]*(?:提前|及时|事先|[跟向找].{{1,3}})?请假|请假格式)|请(?:大家|各位|全体))"
)


def is_to_whoever(text: str) -> bool:
    """不能参加的请提前请假: said to all, and no leave or study of the speaker's."""
    return _TO_WHOEVER.search(text) is not None
