"""The words of which such a question is made. A few others make it doubtful; more make it none."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping

from bot.domain.figures import Across, End, Quantity
from bot.language.marking.branches import ALL
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, NAME, PERIOD, MarkKind, kind_of
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Words = Mapping[str, list[str]]
"""By their kind, in the order in which they were said."""

N = r"(?:[0-9]{1,4}(?:\.[0-9]{1,2})?|[零一二两三四五六七八九十百俩仨]{1,4})"
AMOUNT = (
    f"(?:百分之{N}|{N}成[一二三四五六七八九]?|一半|{N}(?:[%％]|个?[学小]时|人次|个人|[次场回条项个人名分])?)"
)
MEAN = "(?:全院|全机关|支部)?的?(?:平均|均值)(?:水平|下来|[线值数分])?"
_BOUND = f"(?:{AMOUNT}|{MEAN})"
_RATHER = "(?:最|比?较|偏)"
_WHICH = "(?:哪[一几]?[个些]|每一?个?|各个?|[按分逐])"
_A_TIME = f"(?:{PERIOD}|{DAY})"

KINDS: Mapping[str, str] = {
    "time": f"(?:{PERIOD}的?)?(?:最?近|过去|[前这头])(?:{N}|半)个?(?:月|周|季度|年)"
    f"|(?:截[至止]到?|[前从]|{N}[到至~-])?{_A_TIME}(?:[到至~-]{_A_TIME})?(?:以来|至今|到现在|[份度])?",
    "a_year_ago": "同比|同期|这个?时候",
    "than_it": f"比{BRANCH}(?=.{{0,5}}[高低多少好差]的)",
    "named": BRANCH,
    "event": EVENT,
    "three_and_one": "三会一课",
    "of_all": f"全院|全机关|院里|{N}个党?支部[中里]|^{N}家|(?<={BRANCH}){N}个支部",
    "ours": "(?:我们|咱们?)(?!党?小?组)",
    Quantity.IN_A_ROW: f"连[续着](?:{N}|好?几|多)[次回](?:及?以上)?都?(?:[没未不]有?(?:参加|[来到])|缺[席勤])",
    "between": f"(?:介于)?{AMOUNT}[到至和~-]{AMOUNT}之间",
    "at_least": f"(?:不[低少]于|至少(?:参加[过了]?)?|达到?|满|够得?上?)了?{_BOUND}(?:及?以上)?|{_BOUND}[及或]?以上",
    "at_most": f"(?:不超过|不[高多]于){_BOUND}|{_BOUND}(?:[及或]以下|以内)",
    "below": f"(?:[低少小]于|不[到足满够]|[没未](?:达到?|[到上满])|达不到){_BOUND}|{_BOUND}以下|连{_BOUND}都[没不][到够]|比{MEAN}[低少](?!还)",
    "above": f"(?:[高多大]于|超过?|不止)了?{_BOUND}|(?<![开加上做请])过{_BOUND}|比{MEAN}[高多](?!还)",
    "a_month": "月均|平均[一每]个?月",
    "per_head": "人均|平均[每一]个?人|[每一]个?人平均",
    "mean": MEAN,
    Across.MONTH: f"{_WHICH}月份?|一个月一个月|几月份?(?!开的)|月度",
    Across.QUARTER: f"(?:{_WHICH}|[四4]个)季度",
    "course": "[走趋]势|起伏|波动|越来越[多少高低好差]|往[上下]走",
    Across.GROUP: f"(?:{_WHICH}|[两三俩几]个?)党?小?组",
    "a_group": f"第?{N}党?小?组",
    Across.KIND: "[哪各每]一?[种类](?:会议?|活动)",
    Across.MEETING: "(?:哪[一几]?|每一?)[次场回](?:会议?|活动)?",
    Across.BRANCH: f"(?:{_WHICH}|所有|全部|(?<=[均来])一个|几个|多少个?)党?支部|(?:哪[一几]?|[谁几各])家|(?<=[的个名])党?支部(?![里的内])",
    "a_branch": "党?支部(?![里的内])",
    Across.PERSON: "哪几?[些个]人|哪几?个党员|[各每]个?人|(?<=[的里])个人|哪几?位|同志|(?<=的)(?:党员|人员?)(?!数|次|最|比|多)|有几个人",
    "who": "谁",
    Quantity.STUDY_RATE: "参学率",
    Quantity.LEAVE_RATE: "请假率",
    Quantity.CAME: "[来到去]的人数?|人[来到]得(?=最[多少])|(?:实到|到会|参[加会])的?人[数次]|[来到]了?(?:几个|多少)人|(?:几个|多少)人(?:参加|到会)",
    Quantity.TURNOUT: "(?:出勤|到会|参会|出席|考勤|到课)[率律]?|参[加与]率|人?[到来]得(?=最[齐全])",
    Quantity.LEAVE: "请假",
    Quantity.ABSENT: "(?:无故)?缺[席勤会]",
    Quantity.AWAY: "缺的?人|缺(?=了)|没(?:来|到|参加)",
    Quantity.HOURS: "学时|学习时[长间]|学了(?:多少|几个?)小时",
    Quantity.SERVICE_HOURS: "志愿(?:服务|活动)?的?总?(?:时[长间]|小时数)",
    Quantity.SERVED: "志愿(?:服务|活动)?的?人次",
    Quantity.SERVICES: "志愿(?:服务|活动)?",
    Quantity.TALKED: "(?:谈心谈话|谈[心话])(?:覆盖率|完成率)?",
    Quantity.PROBATIONARY: "预备党员",
    Quantity.CLOSED_RATE: "(?:整改|销号)(?:完成)?率|整改(?:进度)?得?(?=最[好差快慢])|整改进度",
    Quantity.OVERDUE: "[逾超]期",
    Quantity.OPEN: "[没未待]有?(?:整?改完?|销号|完成整改)|整改欠账",
    Quantity.CLOSED: "已?销号|整改完成?",
    Quantity.FOUND: "(?:(?:检?查出|(?:检查)?发现)的?)?问题",
    Quantity.LOST: "[扣失丢][的了]?(?:多少|几)?分",
    Quantity.POINTS: "[得总评]分|分数|成绩|分(?=最)",
    "meetings": "组织生活|会议?|活动",
    "heads": "党员|人[数次]?",
    "rank": f"(?:排名?在?|位列)?[第老]几[名位]?|能?[进排]进?前{N}(?![名位]?的)|排多少名|(?:排在?)?(?:什么|啥)位[置次]|算?(?:啥|什么)水平|算[多少高低好差]的?",
    "downwards": "[从由][高多大][到往至][低少小]|降序",
    "upwards": "[从由][低少小][到往至][高多大]|升序",
    "either": "[高低多少好差升降涨][了点]?还是[高低多少好差升降涨]|增减|升降|持平",
    End.BEST: f"{_RATHER}(?:[好齐全棒]|快(?!到)|积极|认真)|领先|拔尖",
    End.WORST: f"{_RATHER}(?:[差慢弱糟]|不好|薄弱)|垫底|拖后腿|落后",
    End.LOW: f"{_RATHER}[低少小短]|靠后|居?末[位尾]|(?:倒数[第前]?|最?后|末)(?={N})(?!一[天段])|倒数|(?<=[排在])最后面?",
    End.HIGH: f"{_RATHER}(?:[高多大长勤密凶]|厉害|明显|集中|频繁)|靠前|最前面?|居?首位|(?:居?(?<!提)前|头|[Tt][Oo][Pp])(?={N})|排?第(?={N}(?:[名位和的是呢？。]|$))",
    "rather_few": "(?<=[得的])[少低]的?|[少低]的",
    "rather_many": "(?<=[得的])[多高](?!少)的?|[多高]的",
    "in_order": "排(?:个|一?下)?[名序队行]榜?|名次|排一?[下排]|排列|[拉列]个榜",
    "fell": "下[降滑跌]|滑坡|降[低幅]?|掉(?=[了得的])|减少",
    "rose": "上[升涨]|提[高升]|增[长加幅]|涨(?:幅|(?=[了得的]))",
    "fewer_now": "少(?=了)",
    "more_now": "多(?=了)",
    "bettered": "进步|好转",
    "worsened": "退步",
    "change": "环比|变化",
    "than": f"[比较](?={_A_TIME})|(?<={_A_TIME})[对相]?比较?",
    "compared": "(?:横向)?(?:[对相]比|比较|比一?比?(?!下)|比)|较|相?差(?=了?[多几])",
    "how_much": "多少|几",
    "asks": "哪[一几]?[个些]?|[怎咋]么?样|如何|是否|是不是|有没有|[吗呢？]|(?:没有?|不)$|统计|汇总|梳理|名单|列出?|提供|查询?|看",
    "more": "更?[高低多少好强]",
    "was": "了|分别|次数|数量",
    "": "一[下些共份]|请问|麻烦|烦请|谢谢|[帮给告发]诉?[我忙]|辛苦[啦了]?|累计|数据|换成|同样|即可|保留|筛选?|需要|这[边儿]|年度|核实|来一份|也要|就[够行好]了?|我看看|我?想(?:知道|了解|要)|情况|总[共数体]|具体|有所|目前|到?现在|到底|其中|拉|[督检]查|召开|开展|参加|百分点|那个|出来"
    "|(?<=支部)[里内]|支部|[的得地是有都还也在里中和跟与及同把请那啊呀吧哈个次场条项名位点家数共开搞做上被按算报你再各只给下作爱过将就光嗯边回排，。、：！ ]",
    "many": AMOUNT,
}
"""The first that fits is taken; the kind without a name says nothing."""
_NAMES = tuple(KINDS)
_A_WORD = phrase("|".join(f"({words})" for words in KINDS.values()))
_STAY_MARKS = frozenset({MarkKind.BRANCH, MarkKind.EVENT, MarkKind.DAY, MarkKind.PERIOD})
_FOR = "(?:总结|材料|汇报|通报|报告|领导|述职|评优)里?(?:[要需]要?用?|用)"
_WHAT_FOR = phrase(
    f"，(?:[上下]午|明天)?(?:会上|开会)要[一-鿿]{{1,4}}。?$|^[一-鿿]{{0,6}}{_FOR}，|，[一-鿿]{{0,4}}{_FOR}。?$"
)
_MAY_MATTER = phrase(
    "[催醒知告导表发记登批改撤补迟费星扣能该须应需要规标为因怎我他她没不未非别除外女男干退分类种组周轮差例委]|[0-9A-Za-z]"
)
"""Of a deed, a rule, a denial, or another subject: such a word is not passed over."""
UNKNOWN, MOST_UNKNOWN = "unknown", 4


def words_of(said: Said) -> Words:
    """Nothing where too much is not known."""
    if said.first(NAME) is not None:
        return {}
    found = defaultdict[str, list[str]](list)
    for kind, word in _one_by_one(said):
        found[kind].append(word)
        if kind == UNKNOWN and (_MAY_MATTER.match(word) or len(found[UNKNOWN]) > MOST_UNKNOWN):
            return {}
    return dict(found)


def among_other_words(said: Said) -> Words:
    """However many of them are not known."""
    found = defaultdict[str, list[str]](list)
    for kind, word in _one_by_one(said):
        found[kind].append(word)
    return dict(found)


def with_few_marks(said: Said) -> str:
    """Only branches, meetings and times stay marks."""

    def unmarked(mark: re.Match[str]) -> str:
        stays = kind_of(mark[0]) in _STAY_MARKS and said.marks.value(mark[0]) != ALL
        return mark[0] if stays else said.marks.plain(mark[0])

    return ANY_MARK.sub(unmarked, said.text)


def _one_by_one(said: Said) -> Iterator[tuple[str, str]]:
    text, at = _WHAT_FOR.sub("", with_few_marks(said)), 0
    while at < len(text):
        word = _A_WORD.match(text, at)
        if word is None or word.lastindex is None:
            yield UNKNOWN, text[at]
            at += 1
            continue
        if kind := _NAMES[word.lastindex - 1]:
            yield kind, word[0]
        at = word.end()
