"""整改进展怎么样 is 整改怎么样了: a short question is put in the words in which it is known [decision 142].

Only whole messages are. Who asks decides what is meant where no branch is named.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass

from bot.domain.people import Person
from bot.domain.permissions import may_rank
from bot.language.phrase import phrase
from bot.language.text.askers import a_member, an_inspector, an_officer, anybody, of_the_organ
from bot.language.text.everyday_questions import EVERYDAY
from bot.language.text.in_any_order import by_its_words

LONGEST = 24


@dataclass(frozen=True, slots=True)
class SameQuestion:
    """`plainly` may hold the groups of its `words`."""

    asked_by: Callable[[Person], object]
    words: re.Pattern[str]
    plainly: str


def _same(asked_by: Callable[[Person], object], words: str, plainly: str) -> SameQuestion:
    return SameQuestion(asked_by, phrase(f"(?:请问)?(?:{words})[啊呀咯？?。]*"), plainly)


_HOW_FAR = "(?:的?(?:进展|进度|情况)+(?:怎么样|咋样|如何)?|得(?:怎么样|咋样))了?"
_INSPECTION = "(?:这次|本次|这轮)?的?[督检]查"
_HOW_MANY = "(?:多少|几)[个名位]?"
_NOT_THERE = "(?:没(?:来|到|参加|去)|缺[席勤]了?)"
_A_YEAR = "(?P<when>去年|20[0-9]{2}年)度?"
_WHEN = "(?:今年|[上本这一二三四]个?(?:季度|月)|[0-9]{1,2}月份?)?的?"
A_MEETING = "民主评议|组织生活会|支委会|党员大会|党?小组会|党课|主题党日"
_THAT_SESSION = f"(?P<when>[今昨前]天|上个?(?:周|星期|礼拜)五|[0-9]{{1,2}}号)(?:那个|的)?(?:.组)?(?P<what>(?:{A_MEETING}|党日|学习)?)(?:活动)?"
_I_WAS_THERE = "我(?:可是|也|是)?(?:[去到]了的?|在)"
_IS_MY_NAME_THERE = "(?:你?看一?下)?(?:有没?有?我的?(?:名字|大名|(?=[没不吗]))|[没冇]给?我记漏)[吧吗么没不]?"
_OURS = "(?P<ours>我们(?:小?组|支部))?"

_QUESTIONS = (
    # the labels of an office's menus
    _same(anybody, "我的日程|日程(?:安排|表)?|(?:待开|近期)会议", "最近有什么会"),
    _same(
        anybody,
        f"烦?请告知下一?次(?P<what>{A_MEETING})的(?:召开)?时间(?:，以便[^，。]{{2,10}})?",
        r"下次\g<what>是什么时候",
    ),
    _same(
        anybody,
        "(?:帮我)?(?:查一?下)?(?:我|本人)的?请假次数|请假次数(?:查一?下)?，我?本人的?|我请[过了]?几次假了?来着",
        "我今年请过几次假",
    ),
    _same(a_member, "会议通知", "最近有什么会"),
    _same(anybody, "请假(?:一般)?(?:需要|得|归|由)谁来?(?:审?批|批准|同意|点头)", "请假要谁批准"),
    _same(anybody, "(?P<when>[本下]个?[月周]|[0-9]{1,2}月)(?:计划|日程)", r"\g<when>有什么安排"),
    _same(an_officer, "还?有没有[没待]批的(?:请?假|假条)", "有哪些假要批"),
    _same(of_the_organ, "(?:有没有)?被?一票否决的?(?:名单|有哪些|支部有?[哪些吗]*)", "哪些支部一票否决"),
    _same(of_the_organ, "延期申请有哪些|有哪些延期申请", "申请延期的问题有哪些"),
    _same(anybody, "签上了嘛|(?:不知)?(?:方才|刚才)?是否签上了", "我签上了吗"),
    _same(a_member, "是否还有需要补学的(?:内容)?|我?还?有(?:没有)?需?要补的[不吗没么]?", "我有要补的学习吗"),
    _same(anybody, "我是?哪个党?小组的", "我在哪个党小组"),
    _same(an_officer, "[尚还]有哪些(?:同志|人|党员)需?要补学", "还有谁没补学"),
    _same(an_officer, "提分建议", "还能加几分"),
    _same(an_officer, "[督检]查(?:结果|反馈)", "这次检查查出什么问题"),
    _same(lambda one: not one.roles, "(?:当前)?星级|考核(?:结果|成绩)", "我们几分"),
    _same(anybody, "党龄|入党(?:时间|日期)", "我什么时候入党的"),
    _same(anybody, "我参加[了过]哪些会", "我的出勤"),
    _same(of_the_organ, "未销号的?(?:问题)?", "各支部整改情况怎么样"),
    _same(may_rank, "数据看板|总览|概[览况]", "各支部情况怎么样"),
    _same(may_rank, "各支部会议统计", "今年全院三会一课一共开了多少次"),
    _same(a_member, "(?:现在|目前)有?(?:多少|几个)学时了?", "我今年多少学时"),
    _same(
        an_officer, "(?:先锋创绩)?[尚还]有哪些(?:同志|人|党员)(?:未|没有?)(?:[作做]出?)?承诺", "谁还没承诺"
    ),
    _same(
        anybody,
        "请?(?:说明|介绍|讲|说)?(?:一下)?(?:[五四]星级?(?:党?支部)?|星级|评星)的?(?:评定|评选|评比)(?:条件|要求|办法)(?:是什么|有哪些)?",
        "星级评定标准是什么",
    ),
    _same(
        may_rank,
        "请?(?:汇总|提供|列出|查询)?(?:一下)?(?P<when>(?:去年|今年|20[0-9]{2}年)度?)?各支部的?(?:星级评定|评星)的?(?:初步|初评|预评)(?:结果|情况)",
        r"\g<when>各支部得分排一下",
    ),
    _same(an_officer, "(?P<when>今天|昨天)的?签到情况(?:发我|给我|看)(?:看?一?下|看)?", r"\g<when>谁没签到"),
    _same(an_officer, "都?有(?:哪些|什么)请假", "有几个请假的"),
    _same(anybody, "[查看]一?下(?P<when>[本这下]个?[月周])的?(?:日程|安排)", r"\g<when>有什么安排"),
    _same(a_member, "发一?下(?P<when>[今明]天|[这本下]?周五)的?学习的?地点", r"\g<when>的学习在哪里"),
    _same(anybody, f"下一?[次场回](?P<what>{A_MEETING})的?(?:召开)?时间", r"下次\g<what>是什么时候"),
    _same(an_officer, "(?P<ours>我们组|[一二三四]组)待补[课学](?:人员)?(?:名单)?", r"\g<ours>还有谁没补学"),
    _same(anybody, "把?(?P<which>[0-9]{1,3}号)问题的(?:具体)?内容发给?我", r"\g<which>问题是什么"),
    _same(anybody, "(?P<what>[^，。]{2,10})的地点是哪[儿里]?", r"\g<what>在哪里"),
    _same(anybody, f"(?P<what>[^，。]{{2,6}}(?:{A_MEETING}))有我的?事儿?[吗没]有?", r"\g<what>我要参加吗"),
    _same(
        anybody,
        f"(?P<what>[^，。]{{0,6}}(?:{A_MEETING}|学习))的?(?:时间|地点|议题|主题|[和及、])+(?:是否已?经?确定|定了[吗没])",
        r"\g<what>是怎么安排的",
    ),
    # the roster
    _same(
        anybody,
        "(?:告诉我)?(?P<which>[^我咱各哪这那]{1,4}支部)的?书记(?:的?姓名|叫什么)",
        r"\g<which>书记是谁",
    ),
    _same(
        lambda one: not one.roles,
        "(?:支部里?都?有哪些党员|(?:咱们|我们)?的?党员名单能看一?下吗)",
        "我们支部有多少党员",
    ),
    _same(an_officer, "(?:最近|还)?有?(?:谁|哪些人)(?:还没转正|预备期满)", "预备党员都是谁"),
    _same(anybody, "(?P<office>副?书记|..委员|组长)叫(?:什么|啥)(?:名字)?", r"\g<office>是谁"),
    _same(anybody, "(?:[这本]次)?(?:检查的)?检查员都?有哪些人?", "检查员都有谁"),
    _same(
        anybody,
        "[跟和]我同?一个?小?组的?都?还?有(?:谁|哪些人)|组里还有谁|我们组还有(?:谁|哪些(?:人|同志|老师))呢?",
        "我们组有哪些人",
    ),
    # what was taken for something else
    _same(
        anybody,
        f"(?P<what>{_WHEN}(?:{A_MEETING}))(?:是否已?经?(?:完成|召开|开展)|完成了[吗没])",
        r"\g<what>开了吗",
    ),
    _same(an_officer, f"(?P<when>{_WHEN})谈心谈话的?开展情况", r"\g<when>谈心谈话几次了"),
    _same(
        an_officer,
        f"请?列出?(?:一下)?(?:本支部|我们)?(?P<when>{_WHEN})(?:全部|所有)?的?(?:组织生活(?:记录)?|会议)",
        r"\g<when>开过哪些会",
    ),
    _same(an_officer, "[我咱]们(?:支部)?检?查完了(?:吗|没有?)", "我们支部检查过了吗"),
    _same(of_the_organ, "(?P<when>[上本这一二三四]个?季度)的?检查的?问题", r"\g<when>查出哪些问题"),
    _same(may_rank, "(?:[^，支]{2,12}，)?给我一页纸的?(?:情况|材料|汇报)?", "我要一页纸的汇报"),
    _same(anybody, "(?P<when>[这本下]个?[周月])有(?:啥|什么|哪些)要我参加的", r"\g<when>有什么安排"),
    _same(an_inspector, "还[剩有]几[个条]没验收?", "待验收的有哪些"),
    _same(may_rank, "名额(?:最多)?有?(?:几个|多少)", "五星名额有几个"),
    _same(
        of_the_organ,
        "(?P<which>[^我咱各哪这那]{1,4}支部)还?有(?:什么|啥|哪些)(?:待办|事没办)",
        r"\g<which>还差什么",
    ),
    _same(anybody, "我都?登记[过了]哪些自学", "我今年自学了几次"),
    _same(
        an_officer, "(?P<when>明天|[这本下]?周五)(?:学习)?还剩(?:几个|多少)人", r"\g<when>还有几个人能参加"
    ),
    _same(
        anybody,
        "(?P<before>主题党日|党课|党员大会)我(?:今年)?(?:参加|听)[了过](?:多少|几)[次回]|我(?:今年)?听[了过](?:多少|几)[次回](?P<behind>党课)",
        r"我今年参加了几次\g<before>\g<behind>",
    ),
    _same(anybody, "我都?哪几天请[过了]假", "我今年请了几次假"),
    _same(anybody, "我的请?假(?:现在)?是?谁在审?批", "我的假批了没有"),
    _same(an_officer, "(?:我们的?)?整改(?:期限)?还[剩有](?:几天|多久)", "我们的整改怎么样了"),
    _same(anybody, "(?P<which>[0-9]{1,3}号)申请的?延期?到(?:几号|哪天|什么时候)", r"\g<which>问题怎么样了"),
    _same(
        of_the_organ,
        "(?P<which>[^我咱各哪这那]{1,4}支部)为(?:什么|啥)要?(?:申请)?延期",
        r"\g<which>整改完了吗",
    ),
    _same(
        may_rank, "(?P<when>[这本下]个?[周月]|[今明]天)哪些支部有(?:会|活动)", r"\g<when>各支部都安排了哪些会"
    ),
    _same(may_rank, "全院的?平均分是?多少", "各支部平均分多少"),
    _same(an_officer, "(?:支部)?党费[交收]到(?:哪个|几)月份?了", "今年有哪个月的党费没交"),
    # problems and inspections
    _same(an_officer, f"(?:我们的?)?整改{_HOW_FAR}", "我们的整改怎么样了"),
    _same(of_the_organ, "整改的?(?:进展|进度|情况)+(?:怎么样|咋样|如何)了?", "各支部整改情况怎么样"),
    _same(of_the_organ, f"{_INSPECTION}{_HOW_FAR}", "哪些支部还没检查"),
    _same(an_officer, f"{_INSPECTION}的?结果(?:怎么样|如何|出来了[吗没])", "这次检查查出什么问题"),
    _same(anybody, f"{_INSPECTION}(?:都|主要)?(?:查什么|查啥|的重点是什么|要看哪些材料)", "这次检查查什么"),
    _same(an_officer, "(?:[督检]查|迎检)要准备(?:什么|啥|哪些材料)", "要留存哪些材料"),
    _same(an_inspector, "我?(?:已经)?查了(?:几个|哪几个|哪些|多少)支部了?", "哪些支部查过了"),
    _same(of_the_organ, "(?P<which>.{1,4}支部)查过?了[吗没]", r"\g<which>检查过了吗"),
    _same(of_the_organ, "谁交了整改|哪些(?:整改|问题)已经?提?交了", "待验收的有哪些"),
    _same(of_the_organ, "已经?销号了?(?:几|多少)[个条项]?了?", "销号了多少"),
    _same(
        an_inspector,
        "(?:怎么|如何|咋)(?:登?记|录入)问题|问题(?:怎么|如何|咋)(?:登?记|录入)",
        "检查问题怎么登记",
    ),
    _same(an_inspector, "(?:怎么|如何|咋)验收|验收通过怎么说", "验收怎么操作"),
    _same(
        of_the_organ,
        "有异议要处理吗|哪个支部提了异议|异议有几[条个]|有(?:没有|哪些)(?:支部提了?)?异议",
        "各支部整改有异议的",
    ),
    _same(
        may_rank, f"有?{_HOW_MANY}[条项]?(?:支部)?申请了?延期[的了]?|申请延期的有{_HOW_MANY}", "谁申请延期了"
    ),
    _same(may_rank, "把?(?:[两三几]个|这些)?延期的?申请都?(?:给我看一?[下看]|我看[看下])", "谁申请延期了"),
    _same(
        of_the_organ,
        "(?P<which>[0-9]{1,3}号)交的(?:整改)?(?:情况|内容)(?:给?我看一?[下看])?",
        r"\g<which>问题怎么样了",
    ),
    _same(
        anybody,
        "(?P<which>[0-9]{1,3}号)(?:问题)?(?:以前|之前)?(?:延期?过(?:几次|吗|没有?)|是?第几次延期?)了?",
        r"\g<which>问题怎么样了",
    ),
    _same(of_the_organ, "哪(?:些|几?个)支部申请了?延期了?", "谁申请延期了"),
    _same(
        lambda one: not one.roles,
        "支部还?有(?:几|多少)[个条项]问题(?:[没在要待]整改|没改完?|没销号)",
        "我们的整改怎么样了",
    ),
    _same(anybody, "(?:现在|还)*有(?:几|多少)[条个]请?假还?没批", "有哪些假要批"),
    _same(anybody, "整改(?:啥时候?|几号|哪天|什么时候)截止", "整改什么时候到期"),
    _same(
        of_the_organ,
        "(?P<which>[0-9]{1,3}号(?:[、和][0-9]{1,3}号)+)的?延期(?:申请)?，?(?:.书记)?批了(?:没有?|吗)",
        r"\g<which>问题怎么样了",
    ),
    _same(
        of_the_organ,
        "(?P<which>[^我咱各哪这那]{1,5}支部)延到[^，]{2,9}，?(?:.书记)?批了(?:没有?|吗)",
        r"\g<which>整改完了吗",
    ),
    # who came
    _same(
        an_officer,
        f"{_OURS}(?P<week>上周)的?(?:学习都?(?:谁|哪些人){_NOT_THERE}|(?:谁|哪些人){_NOT_THERE}(?:学习)?)",
        r"\g<ours>\g<week>五学习谁没来",
    ),
    _same(may_rank, "全院的?(?:出勤|到会)(?:情况)?(?:怎么样|如何)", "全院到会率多少"),
    _same(of_the_organ, "还?有?哪(?:些|几个)支部还?没有?[报交]考勤", "哪些支部周五学习还没登记"),
    _same(
        anybody,
        "(?P<when>[今明后]天|[这本下]?周五|(?:[0-9]{1,2}月)?[0-9]{1,2}[号日])的?学习的?请假(?:名单|人员)",
        r"\g<when>学习谁请假了",
    ),
    _same(anybody, "(?P<when>[0-9]{1,2}[号日])谁来不了", r"\g<when>谁请假了"),
    _same(an_officer, "今天(?:最后|一共)?实到(?:多少|几个?)人?", "今天到了多少人"),
    _same(an_officer, f"补学{_HOW_FAR}|待补学", "谁还没补学"),
    _same(
        lambda one: one.offices or may_rank(one), "我有没?有?(?:请?假要批|要批的请?假)的?吗?", "有哪些假要批"
    ),
    _same(an_officer, "今年谈了几个人了?", "今年谈心谈话几次了"),
    _same(an_officer, "我们小?组(?P<when>这个月|本月)还(?:要|用|需要)开会吗", r"我们小组\g<when>开会了吗"),
    _same(
        an_officer,
        "(?:那|我们|今年|[这本]个?季度|的)*三会一课的?(?:次数)?(?:完成情况|(?:是不是)?就?都?(?:开得?)?(?:[齐够]了?[吗没]?|[齐够]不[齐够]))",
        "还差哪些会",
    ),
    _same(
        an_officer,
        "(?P<when>明天|[这本下]?周五)(?:我们|咱们?)?小?组里?(?:还[剩有]|能?有)?(?:几个|多少)人?能?(?:参加|[来到])?",
        r"我们组\g<when>还有几个人能参加",
    ),
    _same(
        anybody,
        "(?:最近|这周末?)?有(?:没有|啥|什么)?志愿(?:活动|服务)吗?|志愿(?:活动|服务)(?:去|在)哪[儿里]?(?:做|报名?)|去哪[儿里]?做志愿(?:活动|服务)?",
        "志愿服务怎么报名",
    ),
    # all branches
    _same(
        may_rank, f"被?一票否决的(?:支部)?有?{_HOW_MANY}|有{_HOW_MANY}支部被?一票否决了?", "哪些支部一票否决"
    ),
    _same(may_rank, "(?P<which>[^我咱各哪这那]{1,4}支部)(?:是)?(?:怎么|咋)回事", r"\g<which>情况怎么样"),
    _same(
        of_the_organ,
        "(?P<which>[^我咱各哪这那]{1,4}支部)的?检查结果(?:怎么样|给?我?看一?[下看])?",
        r"\g<which>查出什么问题",
    ),
    _same(
        may_rank,
        f"(?:现在|一共|总共)*有{_HOW_MANY}(?:党员|支部)|党员总数是?多少|全院有{_HOW_MANY}支部",
        "全院有多少党员",
    ),
    _same(may_rank, f"(?:现在|一共)*有{_HOW_MANY}预备党员|预备党员有?{_HOW_MANY}人?", "全院有几个预备党员"),
    _same(
        may_rank,
        f"(?P<when>今年)?的?志愿服务[一总]共(?:[搞做]了)?{_HOW_MANY}次?",
        r"\g<when>全院志愿服务总共多少",
    ),
    _same(may_rank, "书记们?都讲过?党课了[吗没]", "哪些书记没讲党课"),
    _same(may_rank, "最近的?情况(?:怎么样|如何)", "各支部情况怎么样"),
    _same(may_rank, "哪[个些]支部(?:扣分|扣的分|扣得)最多", "哪个支部最差"),
    _same(of_the_organ, "(?:这次|这轮)的?[巡督检]查汇总一?下", "这次检查查出多少问题"),
    _same(an_officer, "(?:学习)?缺(?:得|的|席|勤)最多的是谁|谁缺(?:得|的|席|勤)最多", "谁经常缺席"),
    _same(
        may_rank,
        "(?P<which>[^我咱各哪这那]{1,4}支部)(?:现在|目前)?(?:排(?:多少|几)名|的?排名)",
        r"\g<which>排第几",
    ),
    _same(may_rank, "(?:今年)?各支部的?共性问题有哪些", "共性问题有哪些"),
    _same(anybody, "(?P<when>这个?月|本月|下个?月)还有(?:哪几|几)次学习", r"\g<when>还有哪些学习安排"),
    _same(
        anybody,
        "(?P<what>党?小组会|支委会|党员大会)[最至]少要到?(?:几个|多少)人才[作算]数",
        r"\g<what>至少要到多少人才有效",
    ),
    # points
    _same(may_rank, f"{_A_YEAR}的?(?:星级)?评[定星]的?结果", r"\g<when>各支部排名"),
    _same(anybody, f"{_A_YEAR}的?(?:星级)?评[定星]的?结果", r"我们\g<when>几星"),
    _same(
        an_officer,
        "怎么(?:才能)?[提加涨]分|还有哪些分(?:能|可以)拿|(?:年底前)?还能补回来?(?:哪些|多少)分?",
        "还能加几分",
    ),
    _same(anybody, "(?:组织生活会)(?:什么时候|哪天)(?:之?前)?(?:要|得|必须)开完", "组织生活会最晚什么时候开"),
    _same(
        of_the_organ,
        "(?P<which>第?[一二三四五六七八九十0-9]{1,3}党?支部)都?差在哪[儿里]?了?",
        r"\g<which>扣在哪",
    ),
    # one's own
    _same(
        anybody,
        f"{_THAT_SESSION}(?:{_I_WAS_THERE}|记上了吧)?[，。 ]*{_IS_MY_NAME_THERE}(?:[，。 ]+{_I_WAS_THERE})?",
        r"\g<when>\g<what>我签上了吗",
    ),
    _same(
        anybody,
        f"{_THAT_SESSION}{_I_WAS_THERE}[，。 ]*你?[查看]一?下看?(?:[，。 ]+[别莫]搞错[了哒])?",
        r"\g<when>\g<what>我签上了吗",
    ),
    _same(
        a_member,
        "(?P<when>[这本下]个?(?:[周月]|星期|礼拜))还?有(?:啥|什么|哪些)(?:会|活动)?需?要我参加的?(?:会|活动)?吗?",
        r"\g<when>有什么安排，我要参加吗",
    ),
    _same(anybody, "(?P<what>周五学习)要?怎么签到", r"\g<what>怎么签到"),
    _same(anybody, "(?:这个|这些|咯个|说的那些话)(?:别人|别个)能?看得?[到见][吗不]", "我的记录谁能看到"),
    _same(anybody, "那?[是要]?我来?登?记还是[他她]来?登?记", "谈心是我记还是他记"),
    _same(an_officer, "上周五?没[来到]的那?[两三几]?[个位]?人?是谁", "上周五学习谁没来"),
    _same(
        anybody,
        "(?P<when>[0-9一二三十四五六七八九]{1,3}[号日]|[明后]天|下?周[一二三四五])(?:的|那个)会(?:我[用要得]去|我[用得]参加|有我的?事)[吗不没]",
        r"\g<when>的会我要参加吗",
    ),
    _same(a_member, "待补学", "我还欠不欠补学"),
    _same(
        anybody,
        "(?:今年)?(?:我(?:今年)?[和跟](?P<whom>[^谁哪他她人今大]{2,3})|(?P<who>[^谁哪他她人今记长部]{2,3})[和跟找]我)(?:今年)?谈过[话心]了?(?:吗|没有?)",
        r"我上次和\g<whom>\g<who>谈心是什么时候",
    ),
    _same(anybody, "(?:在家|自己)(?:看书|看视频|学习?)能?算不?算?学时吗?", "自学算学时吗"),
    _same(
        anybody,
        "(?:党?小?组长|副书记|支委|[^，]{2}委员)(?:能不?能?|可不?可?以|有没?有?权[力限]?)(?:审?批|批准)(?:请?假)+[吗不么]?",
        "书记请假谁批",
    ),
    _same(
        an_officer,
        "(?:[^，我]{0,8}，?)?我(?:能不?能?|可不?可?以)(?:替[他她]|替书记|代为?)审?批假?[吗不么]?|(?:我|本人)作为组长，?(?:是否有权|能不能|能否)审?批(?:请?假)?",
        "书记请假谁批",
    ),
    _same(a_member, "(?:我?这个|我的)假是?(?:哪个|谁来?)批的?", "我的假谁批"),
    _same(a_member, "(?P<when>本月|这个?月|今年)自学了?几次了?", r"我\g<when>自学了几次"),
    _same(a_member, "我还有(?:什么|啥|哪些)没(?:完成|做)的?", "我今年还有什么任务"),
    _same(anybody, "我请[了过]+(?:几|多少)次假了?", "我今年请了几次假"),
    _same(anybody, "我的?补学(?:什么时候|哪天)(?:到期|截止)", "补学最晚到哪天"),
    _same(anybody, "(?:好的?，)?那?我是?签上了(?:对吧|是吧)", "我今天签到了吗"),
    _same(anybody, "(?:几点|什么时候)(?:开始|可以|能)签到", "怎么签到"),
    _same(a_member, "(?:书记|组长|支部)(?:找|跟|和)我谈过[话心]了?[吗没]", "我谈过话了吗"),
    _same(anybody, "(?:迟到|晚到)了?算不?算?缺[席勤]吗?", "迟到算不算到会"),
    _same(a_member, "(?:学习)?笔记(?:交给(?:谁|哪个)|交到哪[儿里]?|什么时候交)", "心得交给谁"),
    _same(anybody, "(?P<when>明天|[这本下]周五?)的?(?:学习)?谁来?主持", r"\g<when>谁领学"),
    *(_same(*one) for one in EVERYDAY),
)
_ANY = phrase("|".join(re.sub(r"\(\?P<\w+>", "(?:", one.words.pattern) for one in _QUESTIONS))


def as_it_is_known(text: str, speaker: Person) -> str:
    """As it was, where it is none of these."""
    if len(text) > LONGEST:
        return text
    if not _ANY.fullmatch(text):
        return by_its_words(text, speaker) or text
    fitting = ((one, one.words.fullmatch(text)) for one in _QUESTIONS if one.asked_by(speaker))
    return next((found.expand(one.plainly) for one, found in fitting if found), text)
