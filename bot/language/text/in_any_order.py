"""哪些请假还没批, 没批的假列一下: a short question is known by the words that it needs, in whatever order [decision 194].

Beside those it may hold only words that ask. One word more, and it is left to the weights.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

from bot.domain.people import Person
from bot.domain.permissions import may_rank
from bot.language.phrase import phrase
from bot.language.text.askers import a_member, an_inspector, an_officer, anybody, of_the_organ

_WHICH = "哪一?[些个家几]个?|什么|啥|谁|多少|几[个条项次回]?"
_SHOW = "[查看列说][一查看说]?[下出]来?|查[查询]|看看|说说|列给我|告诉我|发给?我|名单"
_ASKS = f"{_WHICH}|{_SHOW}|有[没冇]有?|有无|吗|[没不]有?(?=[啊呀？?]*$)"
_ONLY_ASKS = f"{_ASKS}|请问|我想(?:知道|了解)一?下?|[帮给]我|麻烦|现在|目前|到底|分别|来着|情况|[请把都有是的啊呀呢，。？? ]"
_WHEN = "[这本下]个?(?:[周月]|星期|礼拜)|[0-9]{1,2}月份?"
_A_TIME = phrase(f"{_WHEN}|月底之?前")
_MEETINGS = "会议?|活动|安排"
_OURS, _ALL = "(?:我们|咱们?|本)?支部|我们|咱们", "全院|我院|各?党?支部"
_LEAVE, _NOT_YET = "请假申请|假条|请?假", "还?(?:没有?|未)|等?待"


class ByItsWords(NamedTuple):
    """Each of `needs` is there, and nothing is left beside `all_of_it`."""

    asked_by: Callable[[Person], object]
    plainly: str
    needs: tuple[re.Pattern[str], ...]
    all_of_it: re.Pattern[str]


def _by(asked_by: Callable[[Person], object], plainly: str, *needs: str, may: str = "") -> ByItsWords:
    known = "|".join(filter(None, (*needs, may, _ONLY_ASKS)))
    return ByItsWords(asked_by, plainly, tuple(map(phrase, needs)), phrase(known))


_QUESTIONS = (
    _by(
        anybody, "每年要学多少学时", "每年|一年", "要求|需?要|得|应该?|至少|必须|规定", "(?:多少|几)个?(?:小时|钟头|学时)",
        may="学习|[学够满像]|党员|我们?|这样|老同志",
    ),
    _by(
        a_member, "我今年缺勤了几次", "我", "缺[席勤]?[了过]?|没有?(?:去|参加)", "哪些|[几多]少?[次回]",
        may="今年|一共|会议?|活动|哪",
    ),
    _by(
        a_member, "我的假谁批", _LEAVE, "我|假条", "(?:交给|由|找)?谁来?", "审[批核]|批准?|同意", may="应?该|需?要|那个?|给",
    ),
    _by(an_officer, "还有谁的假没批", _LEAVE, "还?(?:没有?|未)审?批准?", "哪些|列出来?|列一?下", may="还"),
    _by(
        an_officer, "还有谁的假没批", _LEAVE, "(?:需?要|[等待]着?)(?:我|本人)?审?批准?", "[等待]|有(?!什么|啥|哪些)",
        may="[还尚]|同志|人",
    ),
    _by(
        anybody, "我有要补的学习吗", "我(?!们)|本人", "(?:需?要|应|[没未欠]有?)补[学课]?", "哪[些几][次回]?|几[次回]|有[没无]|[查看列]",
        may="[还而]|学习|课|场次|列明|自己",
    ),
    _by(anybody, "我{when}自学了多少小时", "自学", "记录|明细", may=f"我|{_WHEN}|最近"),
    _by(a_member, "我的志愿服务时长", "志愿(?:服务)?", "累计|一共|总共", may="我|今年|时长|小时|了"),
    _by(a_member, "{when}有什么安排", f"{_WHEN}|月底之?前", "还", _MEETINGS, _WHICH, may=f"{_OURS}|和|要参加|到"),
    _by(
        lambda one: not one.roles, "{when}有什么安排", "下个?(?:[周月]|星期|礼拜)", _MEETINGS, "哪些", may=f"{_OURS}|和",
    ),
    _by(
        may_rank, "{when}各支部都安排了哪些会", "[这本下]个?(?:[周月]|星期|礼拜)", "全院|各党?支部", _MEETINGS, _WHICH, may="安?排了?",
    ),
    _by(may_rank, "哪些支部{when}党费没收齐", "全院|各党?支部", "党费", "[收缴交纳]{2}(?=情况|得)", may=f"{_WHEN}|得|如何|怎么样"),
    _by(anybody, "最近有什么通知", "最近", "通知", may=f"{_OURS}|发[了过]"),
    _by(an_officer, "我们每个人多少学时", "大家|大伙儿?|每个人", "学时", "[咋怎]么?样|如何|情况", may="了"),
    _by(
        an_officer, "哪些问题还没签收", "(?:需?要|[等待]着?)(?:我|本人)?签收", "[等待]|有", may="还|新|下[来发达]|问题",
    ),
    _by(
        anybody, "星级评定标准是什么", "考核|评分|评星", "怎么[算评]|规则|办法|如何计算", may="那个|分数?|评分|你|简单|跟我",
    ),
    _by(anybody, "帮助", "你", "能|会|可以", "[做干]", "什么|啥", may="[些点]"),
    _by(an_officer, "我们支部哪里扣分了", "[扣失]分(?:项目?|点)", "哪些|什么", _OURS),
    _by(
        an_officer, "我们还有哪些问题没整改", f"(?:{_NOT_YET})整改完?", "问题", _WHICH, may=f"{_OURS}|还",
    ),
    _by(
        an_officer, "整改什么时候到期", "整改|问题", "最[晚迟]|截止|ddl", "(?:什么|啥)时候|哪天|几号",
        may=f"{_OURS}|[我这那要得前]|[两三几2-9][个条]|提?交|完成|改[完好]",
    ),
    _by(anybody, "整改延期有什么规定", "延期", "最[长多]", "几天|多久|多少天", may="整改|能|可以|给"),
    _by(an_inspector, "待验收的有哪些", "待(?:核验?|验收)", _SHOW, may="问题|快"),
    _by(
        an_inspector, "待验收的有哪些", "新(?:提交|[交报])(?:上来)?|(?:提交|[交报])上来", _ASKS,
        may=f"{_ALL}|今天|最近|这[两几]天|整改|问题|[又还了人]",
    ),
    _by(
        of_the_organ, "各支部逾期的问题有哪些", "[逾超过]期", "哪[些几两][个家条项]?|那[俩些]|那[两几][个家条项]|点名",
        may="全院|没?整改|问题|[还了]|我要约谈(?:书记)?",
    ),
    _by(
        of_the_organ, "各支部整改延期的有哪些", "(?:要|想|申请了?|报了?)延期|延期申请", "谁|有人|哪[些几两][个家条项件]?",
        may=f"{_ALL}|整改|问题|理由|原因|好像|[还了人吧]",
    ),
    _by(may_rank, "有什么要我签发的", "(?:需?要|[等待]着?)(?:我|本人)签发", _ASKS, may="检查|结果|还"),
    _by(
        of_the_organ, "哪些支部检查完了", "(?:已经?)?检?查完了?|已经?检查过?了?", "哪[些几][个家]?",
        may=_ALL,
    ),
    _by(of_the_organ, "哪些支部还没检查", "还?(?:没有?|未)检?查", "哪[些几][个家]?", may=f"{_ALL}|那?[0-9]+[个家]"),
    _by(
        may_rank, "哪些支部一票否决", "[怎咋]么?会?|为[什啥]么?", "(?:全都?|都)(?:[成变]了?|变成|是|只有)三星|五星级?(?:[怎咋]么?会?)?(?:一个[都也]没有?|[这那]么少)|一个(?:五星)?[都也]没有?|没有五星", "[三五]星",
        may="原因|是不是因为[^，。]{0,10}|[了？]|(?:[0-9]+月|原来|之前)还?有[0-9]+个五星",
    ),
    _by(an_inspector, "我查出了多少问题", "我下[发达]", "问题", may="了"),
    _by(an_inspector, "这次检查查什么", "[督检]查", "(?<![督检])[查看]些?(?:什么|啥)|内容(?:清单)?", may="[去到该要]|支部"),
    _by(
        of_the_organ, "各支部整改有异议的", "异议", _ASKS,
        may=f"{_ALL}|对?(?:[督检]查)?问题|被?提出?了?|待(?:处理|复核)",
    ),
    _by(
        may_rank, "谁申请延期了", "申请", "延期|延长(?:整改)?期限", _ASKS, may=f"{_ALL}|整改|提?交|待审?批|[人了家]",
    ),
    _by(
        of_the_organ, "哪些问题还没签收", "都签收了[吗没吧]|还?(?:没有?|未)签收", "问题(?:清单)?",
        may=f"{_ALL}|我?下[发达]?|那些|[还漏里]",
    ),
    _by(may_rank, "哪些问题快到期了", "(?:快要?|即将)[超逾到]期", "问题|整改", _ASKS, may=f"{_ALL}|了"),
    _by(
        of_the_organ, "哪些支部还没检查", "[督检]查", "进[展度]|进行到哪一?步|完成了多少",
        may="[这本][次轮]|怎么样|如何|了",
    ),
    _by(of_the_organ, "哪些支部一票否决", "被一票否决", "支部", _SHOW),
    _by(an_officer, "还差哪些会", "三会一课", "完成情况", _SHOW, may=_OURS),
    _by(may_rank, "哪个支部得分最低", "得分|分数|成绩", "最[少低差]", "支部", may="全院"),
    _by(
        may_rank, "现在谁够得上五星", "五星级?", "(?:能|可以|有望)评上?|达到", "哪[些几]个?|谁|列出", may="支部|标准",
    ),
    _by(
        may_rank, "哪些支部学时不够", "学时", "滞后|[跟赶]不上|没[跟赶]上", "支部", may="进度",
    ),
    _by(
        may_rank, "学时不够的党员有哪些", "(?:不[满足够到]|没[满到够]|未[满达]到?)[0-9]+个?学时", "党员|同志|人",
        may=f"{_ALL}|今年|集中学习|[要带]",
    ),
    _by(
        anybody, "我们党小组有哪些人", "[我俺咱]们(?:党?小)?组", "谁|哪些人", may="你|那个|名册[上里]?|念念|里",
    ),
    _by(may_rank, "共性问题有哪些", "问题", "最(?:常见|普遍)", may=_ALL),
    _by(may_rank, "全院有多少党员", "我院", "党员", "(?:多少|几)[个名位]?", may="[一总]?共"),
)  # fmt: skip


def by_its_words(text: str, speaker: Person) -> str:
    """The question in the words in which it is known; empty where it is none of these."""
    when = _A_TIME.search(text)
    fitting = (
        one.plainly.format(when=when[0] if when else "")
        for one in _QUESTIONS
        if all(each.search(text) for each in one.needs) and one.asked_by(speaker)
        if not one.all_of_it.sub("", text)
    )
    return next(fitting, "")
