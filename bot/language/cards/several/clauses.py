"""不消记了; 照旧; 那天有庭: what a clause does to a row, where it puts nothing on it."""

from bot.language.cards.shown import ANY_NOUN
from bot.language.phrase import phrase

_CLAUSE = phrase("(?:“[^”]*”|[^，。；！~… ])+")
_WITHOUT_A_PAUSE = phrase(
    f"(?<=[发记要]了)(?=(?:{ANY_NOUN}|支委会|党员大会|党课|主题党日)[那这])|然后|(?<=[^，不]{{2}})[哎嗯]?不[对行]|(?<=[^，])那就"
    "|(?<=有个[庭会])|(?<=出差)(?=都)|(?<=坐不下)|还有(?=跟)|(?<=[号日点半]吧)|(?<=了)(?=[给换光只]|就不|先不)"
    "|(?<=[^，])(?=别的|其[他它余]|人都[没对行])|\\[[^]]{1,4}]|emm+"
)
_AS_ANYWHERE = (
    (phrase("莫得|冇"), "没"), (phrase("不消|甭|唔使"), "不用"), (phrase("莫(?![名非])"), "别"), (phrase("要得|(?<=就)得(?=了?$)"), "行"),
    (phrase("没得(?=[去来])"), "没"), (phrase("(?<=[了的个次回条场])(?:嘛|的话)|的话(?=[推改提挪])|(?:[嘛咯啦哈噻叭咧哒嘞呀]|好不啦|么么)+$"), ""),
)  # fmt: skip
_IN_PASSING = phrase(
    "(?:刚才[那一]条|抱歉|[不唔]好意思|不对|[改弄搞说写]?错了|同志|[你您]好|麻烦|更正|谢|等会?儿?|一?下|重说|我再想想|[哦嗯哎啊呃呀好行对的了吧])*"
)

LEADS_IN = phrase("^(?:另外|不过|但是?|就是|我再想想啊?|那个?(?![天两])|[把哦呃])+")
IT_ALONE = phrase(
    "(?:这次|你|先把?)*(?:[光只就]?保?留|[就先]记|[光只](?:[要记排开]|确认(?:[^，。]{2,5}那[个条])?|[下发]给?|登记)|记(?=就[行好得]|到起))(?:就[行好得]|到起)?[了吧]*"
)
_AWAY_WITH_IT = (
    "(?:(?:暂时?)?不[要用必]?|别)(?:另外|单独|再|往上|重复)*(?:提交|[发记开提写排报算录]|上(?:单子)?|(?<=别)重|(?<=重复)|叫我|登记?|安排|(?<=要|用))"
    "|[去拿划删撤](?:掉|去|下来)|删除?|撤销?|取消|算了|去了(?=吧)|放放|暂缓|没[学谈]成?"
)
GOES = phrase(
    "(?:.{1,8}?(?:的事|那[条个项事]|的))?(?:[这那][条个次回]|[就先也都还是]|要不|请?把[他它]们?|口头提醒.|不好意思算|我这边)*"
    f"(?:{_AWAY_WITH_IT})[了吧啊]*"
)
STAYS = phrase(
    "除了|(?:算了|还是|[就也都]|那两个|时间|日[期子]|期限|程度|地点|人)*"
    "(?:不[变动换]|(?:不用|别)[改动]|照[旧常发排开记]|无误|记上|保持不变|没[问错]题?|是?对(?:的|着呢)?|留着|保留|[发记]?就?行|就这样|[oO][kK])[了吧啊]*"
)
SWAPPED = phrase("[弄搞整说写填记]反了?|对调|调个个|互换|(?:俩|两个..).?[调换]一[下换]|[调换]过来")
A_REASON = phrase(
    "不是有|不是他们|有个?[庭会事]|审委会|太[早晚远近碎紧赶忙]|[早晚]了点|来[不得]及|[等赶用算]不[到上了]|忙|事儿?多|我.{0,4}去(?![了掉])|出差|开庭|没空"
    "|不合适|不热|不下|卡着|还得|再[说讲]$|拖了|本来想|有人用|坏[了掉]|[报录填提记]过了|我[刚先]?问|还没[拿请到跟谈]|还差|我开了"
    f"|{SWAPPED.pattern}|[补改]给?一下$"
)
ANOTHER_MATTER = phrase("再[加记补]|[加还]有?一[条个]|通知|告诉|提醒(?![过我])|^再?催|转告|[吗么]$")


def clauses_of(words: str) -> list[str]:
    """In the words of the north, without those said in passing. Quoted words stay as they are."""
    found: list[str] = _CLAUSE.findall(words if "“" in words else _WITHOUT_A_PAUSE.sub("，", words))
    for these, those in _AS_ANYWHERE:
        found = [one if "“" in one or "：" in words else these.sub(those, one) for one in found]
    return [one for one in found if not _IN_PASSING.fullmatch(one)]
