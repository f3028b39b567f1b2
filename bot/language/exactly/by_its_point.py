"""我今年参学率多少呀，评议会不会有影响: a question whose point is in a few words, whatever is said around them."""

import re
from collections.abc import Callable
from datetime import timedelta

from bot.domain.people import Status
from bot.domain.permissions import may_rank
from bot.language.exactly import (
    at_a_meeting,
    everyday_points,
    his_branches,
    of_himself,
    of_the_registers,
    plain_questions,
    whether_entered,
    which_ones,
    whose_post,
)
from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, anybody, by_gist
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase


def _logged_since(said: Said) -> Reading | None:
    """It is of those that were lacking, and not of the latest."""
    if said.event() is None or said.aside().span(Tense.PAST) is not None:
        return None
    year = {"from": str(said.today.replace(month=1, day=1)), "to": str(said.today)}
    return reading(Intent.QUERY_MISSING, branch=said.branch_name(), event=said.event_code(), period=year)


LONGEST = 60
A_MONTH = timedelta(days=30)
_STARS = {"三": 3, "四": 4, "五": 5}
_AS_READ = WRITES | {Intent.REFUSE_SECRET}
_IS_NO_DEED = phrase("[^，。]{0,3}通知[上里]|把[^，。撤删消销错]+记录调出来。?$")
_WHO_MAY_LECTURE = (
    "^(?=.*(?<!微)党课)(?!.*(?:[周期拜][一二三四五]|[明后]天|[0-9][号日点]))(?:.*(?:谁[来去]?讲都(?:行|可以)|谁都?(?:能|可以)讲|(?:必须|一定[要得]?|非得|非要|只能)[是由]?书记(?:本人|亲自|来)*讲)"
    "|.*(?:委员|副书记|党员|组长|我|外面的?(?:老师|人))[来去]?(?:讲(?:党课)?(?:行|可以|算)[不吗么]|(?:能|可以)(?:不能|不可以)?讲党课[吗么不]))"
)
_OF_A_KIND = "党员大会|支委会|党?小组会|党课|主题党日|周五学习日?|组织生活会|民主评议(?:党员)?"
_POINTS = (
    *at_a_meeting.POINTS,
    *everyday_points.POINTS,
    *his_branches.POINTS,
    *of_himself.POINTS,
    *of_the_registers.POINTS,
    *plain_questions.POINTS,
    *whether_entered.POINTS,
    *which_ones.POINTS,
    *whose_post.POINTS,
    ItsPoint(phrase(_WHO_MAY_LECTURE), anybody, by_gist(Intent.QUERY_RULE, "who_may_lecture")),
    ItsPoint(
        phrase(
            "^(?:[这本下]个?(?:周|礼拜|星期|月)|[今明后]天)我?们?还?有(?:啥|什么|[没冇]有)(?:会议?|活动|安排)(?:没有?|[不吗么])[啊呀？?。]*$"
        ),
        anybody,
        lambda said: reading(Intent.QUERY_CALENDAR, period=said.aside().span(Tense.FUTURE)),
    ),
    ItsPoint(
        phrase("星级?(?:回来|恢复|上去|保住)了?[没吗]|(?:怎么|咋)就?(?:成|变成|只有|才)?[三四]星了"),
        lambda speaker: not speaker.roles,
        by_gist(Intent.QUERY_RULE, "veto"),
    ),
    ItsPoint(
        phrase(r"那[0-9]{1,2}\.[0-9]{1,2}分?(?:是个?(?:啥|什么)|回来了?[没吗]|怎么回事)"),
        lambda speaker: speaker.offices,
        lambda said: reading(
            Intent.QUERY_STANDING, branch=said.speaker.branch, what="weak_spots", **{GIST: "weak_spots"}
        ),
    ),
    ItsPoint(
        phrase("你是(?:真?人|活人)?(?:还是|吗，?还是)?(?:机器人?|电脑|真人)[吗啊呀还？]*(?:是人)?[啊吗？]*$"),
        anybody,
        lambda _said: reading(Intent.OTHER, kind="human"),
    ),
    ItsPoint(
        phrase("(?:评定|评星)[^，。]{0,8}(?:哪几步|步骤|流程|程序|怎么走)"),
        anybody,
        by_gist(Intent.QUERY_RULE, "results"),
    ),
    ItsPoint(
        phrase("^[^假]*(?:会|党课|学习|党日)[^，。]{0,3}(?:好像|是不是)[也还]?没[录登][^。]{0,4}[瞅看查]"),
        lambda speaker: speaker.offices,
        lambda said: reading(
            Intent.QUERY_MISSING,
            branch=said.branch_name(),
            event=said.event_code(),
            period=said.aside().span(Tense.PAST),
        ),
    ),
    ItsPoint(
        phrase(
            "(?:副书记|支委|委员|组长|党员之间)[^，。]{0,5}谈[的了心话]*[^，。]{0,2}算(?:不算|数|谈心|吗)"
            "|谈[心话][^，。]{0,2}(?:必须|一定要?|非得|只能)[是由]?书记|谈[心话][^，。]{0,2}(?:谁|哪些人)[都来去]?(?:能|可以)谈"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "who_may_talk"),
    ),
    ItsPoint(
        phrase(
            "^(?!.*(?:码|[别他她]人?|[帮替]))(?:.*签到是?(?:咋|怎么|如何)个?(?:[签弄搞]法?|操作)|.*(?:[用要]不[用要]|需不需要)我?先?发起)"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "signing_in"),
    ),
    ItsPoint(
        phrase("(?:较重|严重|一般)的?(?:问题)?(?:一[条个项])?[要会得能是]?扣(?:他们)?(?:几|多少)分"),
        anybody,
        by_gist(Intent.QUERY_RULE, "cost_of_problem"),
    ),
    ItsPoint(
        phrase("谁还?没有?补(?![登记录签交])[^。]*(?:最[晚迟]|哪天|几号|[啥么]时候)"),
        lambda speaker: speaker.offices and not speaker.roles,
        lambda said: reading(Intent.QUERY_MISSING, duty="make_up", branch=said.speaker.branch),
    ),
    ItsPoint(
        phrase("哪[几些]?[个家]?支部[^，。]{0,3}(?:落后|拖后腿|跟不上|进度慢)"),
        lambda speaker: speaker.roles and not may_rank(speaker),
        lambda _said: reading(Intent.QUERY_MISSING, branch=ALL, what="behind", **{GIST: "behind"}),
    ),
    ItsPoint(
        phrase("五星级?(?:支部)?(?:最多)?(?:能|可以)评(?:几|多少)个"),
        lambda speaker: speaker.roles,
        by_gist(Intent.QUERY_RANKING, "star_counts"),
    ),
    ItsPoint(
        phrase(
            "哪[些几个家0-9十一二三四五六七八九]+支部.*[扣丢失]了?分|[扣丢失]了?分的[^，。]{0,4}(?:哪[^，。]{0,4}支部|支部[^，。]{0,2}哪)"
        ),
        lambda speaker: speaker.roles,
        of_the_registers.who_lost,
    ),
    ItsPoint(phrase("^[^，。谁哪]*补登记?[上了]+[没吗]"), lambda speaker: speaker.roles, _logged_since),
    ItsPoint(
        phrase(
            "申?报[的了]?是?.星[^。]{0,5}能(?:不能)?[改换][成报为]?[三四五]星|改报[三四五]星[^，。]{0,2}(?:来得及|可以|行)"
        ),
        lambda speaker: speaker.offices,
        lambda said: reading(
            Intent.APPLY_STAR,
            branch=said.speaker.branch,
            star=_STARS[re.findall("[三四五](?=星)", said.words)[-1]],
        ),
    ),
    ItsPoint(
        phrase("^(?:[那这样会不要]*)扣支部的?分[吗不么][啊呀？?]*$"),
        lambda speaker: not speaker.offices and not speaker.roles,
        by_gist(Intent.QUERY_RULE, "cost_of_absence"),
    ),
    ItsPoint(
        phrase(
            f"(?:^|我是问)(?:(?:啥|什么)[是叫](?:{_OF_A_KIND})|(?:{_OF_A_KIND})(?:是(?:啥|什么|干[啥嘛]|干什么)(?:意思|的)?|啥意思))[啊呀啦呢？?。 ]*$"
            "|(?:民主评议|组织生活会) ?(?:这是啥 ?)?我?要准备(?:啥|什么)"
        ),
        anybody,
        lambda said: reading(
            Intent.QUERY_RULE,
            what="what_it_is",
            event=said.event_code(),
            indicator=said.indicator(),
            **{GIST: "what_it_is"},
        ),
    ),
    ItsPoint(
        phrase("^今年(?:能不能|还能|能)评上?[三四五]星[吗么不]?[？?]?$"),
        lambda speaker: not speaker.roles,
        lambda said: reading(
            Intent.QUERY_GAP, branch=said.speaker.branch, star=_STARS[said.words.rstrip("吗么不？")[-2]]
        ),
    ),
    ItsPoint(
        phrase(
            "请了?假[^。还，]{0,8}算不?算?(?:缺[勤席]|旷[会课]?)了?[不吗么吧]?[啊呀？?]*$|^[那就这样]*不算我?(?:缺[勤席]|旷[会课]?)了?[呗吧？]"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "no_absence"),
    ),
    ItsPoint(
        phrase(
            "(?:^那?我?|今天|下午)[就还我]*(?:不用(?:再)?签到?了?[吧呗吗]|[用要]签到?[吗不么]|[用要]不[用要]签到?)[啊呀？?]*$"
        ),
        anybody,
        by_gist(Intent.QUERY_OWN, "must_he_sign"),
    ),
    ItsPoint(
        phrase("都(?:给我|帮我)?请上了[吧吗没]"),
        anybody,
        lambda said: reading(
            Intent.QUERY_OWN,
            what="leave",
            events=[one.event.value for one in said.values(EVENT) if one.event] or None,
        ),
    ),
    ItsPoint(
        phrase("(?:还是|仍然?|依然)(?:最[高多]|只能)+评?三星[吗么不？?]"),
        lambda speaker: not speaker.roles,
        by_gist(Intent.QUERY_RULE, "veto"),
    ),
    ItsPoint(
        phrase(
            "哪[些几个]+支部[^，。]{0,6}(?:基本制度[^，。]{0,3}[没不][^，。]{0,2}满|降星|[压卡封]在?到?三星)"
        ),
        lambda speaker: speaker.roles,
        by_gist(Intent.QUERY_RULE, "veto"),
    ),
    ItsPoint(
        phrase("[项条个]还?(?:[没未]到期|[没未]逾期)的[^。]{0,4}哪"),
        lambda speaker: speaker.roles,
        lambda _said: reading(Intent.QUERY_ITEMS, branch=ALL, state="open"),
    ),
    ItsPoint(
        phrase("^[这那会个]*(?:影响评?星级?|对(?:评星|星级)有影响)[吗不么][啊呀？?]*$|别的硬伤|申请豁免"),
        lambda speaker: not speaker.roles,
        by_gist(Intent.QUERY_RULE, "veto"),
    ),
    ItsPoint(
        phrase(
            "^[A-Ea-e][0-9]{2}[^，。]{0,4}(?:规定|要求|是什么|是啥|怎么算)(?!.*(?:扣的|丢的|扣了|为什么扣|为啥扣))"
        ),
        anybody,
        lambda said: reading(
            Intent.QUERY_RULE,
            what="indicator" if said.indicator() else "indicators",
            indicator=said.indicator(),
        ),
    ),
    ItsPoint(
        phrase("(?:只能|最[高多])[评是]?三星.*(?:补救|挽回|救|办法)"),
        lambda speaker: not speaker.roles,
        by_gist(Intent.QUERY_RULE, "veto"),
    ),
    ItsPoint(
        phrase("学时[^，。]{0,6}(?:从头|重新|清零|归零|[转带累][到计]?[明下])|(?:从头|重新)[算计]学时"),
        anybody,
        by_gist(Intent.QUERY_RULE, "which_year"),
    ),
    ItsPoint(
        phrase("(?:培训|学时)[^，。]{0,4}[登记录报写]错了?[^。]{0,3}(?:怎么|咋|如何)(?:改|办|弄|更正)"),
        anybody,
        by_gist(Intent.HELP, "wrong_training"),
    ),
    ItsPoint(
        phrase(
            "^(?!.*(?:分|星|学时|党费|整改|问题))(?=.*(?:导出|[发给]我|[成做出]一?[张个份])).*各支部[^，。]{0,3}(?:欠|[没未]完成)[^，。]{0,10}(?:表|清单)"
        ),
        may_rank,
        lambda said: reading(Intent.EXPORT, document="summary"),
    ),
    ItsPoint(
        phrase(
            "(?:我还没补[学课]|我(?:打算|准备|想|今晚|明天|周末)[^，。]*补[了上]|^补学?完了?(?=跟))[^。]*(?:截止|来得及|最[晚迟]|跟谁说)"
            "|^补学[^，。？]{0,2}(?:截止|最[晚迟])[^，。？]{0,6}[，。？ ]+我(?:今晚|明天|周末|马上)"
        ),
        anybody,
        lambda _said: reading(Intent.QUERY_OWN, what="make_up"),
    ),
    ItsPoint(
        phrase(
            "^[^，。？假]{0,6}(?:有[^，。？假]{1,4}吗|几点[^，。？假]{0,4})[，。？ ]+[^，。]{0,4}的话我?[就还]?[得要]请个?假[了。]*$"
        ),
        anybody,
        lambda said: reading(
            Intent.QUERY_CALENDAR, event=said.event_code(), period=said.aside().span(Tense.FUTURE)
        ),
    ),
    ItsPoint(
        phrase("^(?!.*(?:[要应该得]|至少|规定)).*(?:每个?人|每位|大家)都?(?:分别|各)[^，。]{0,3}学时"),
        lambda speaker: speaker.offices and not speaker.roles,
        lambda said: reading(Intent.QUERY_MISSING, duty="hours", branch=said.branch_name()),
    ),
    ItsPoint(
        phrase(
            "(?:什么|啥|哪些)情[况形]下?[会要]?被?降星|(?:会不会|怎么会?)被?降星|降星的(?:情形|条件|规定)"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "veto"),
    ),
    ItsPoint(
        phrase("各个?支部(?:目前|现在)?都?还[缺差欠](?:哪些|什么|啥)(?:工作|任务|事项?)?[。？?]?$"),
        may_rank,
        lambda _said: reading(Intent.QUERY_MISSING, branch=ALL, what="behind", **{GIST: "behind"}),
    ),
    ItsPoint(
        phrase("^(?:刚才的?|那个?)?通知[上里][^，。]{0,3}没[写说有](?:几点|时间|在哪|地点)"),
        anybody,
        lambda said: reading(Intent.QUERY_CALENDAR, event=said.event_code()),
    ),
    ItsPoint(
        phrase("^(?:今天|现在)?都?有?哪些(?:整改)?交上来了[啊呀？?。]*$"),
        lambda speaker: speaker.roles,
        lambda _said: reading(Intent.QUERY_TODO),
    ),
    ItsPoint(
        phrase("^党费[^，。]{0,3}[交收缴]齐?了(?:几|多少)(?:家|个支部)"),
        may_rank,
        lambda _said: reading(Intent.QUERY_MISSING, branch=ALL, duty="dues"),
    ),
    ItsPoint(
        phrase("^[逾超]期的?那[^，。]{1,2}[个条项]都?是哪"),
        may_rank,
        lambda _said: reading(Intent.QUERY_ITEMS, branch=ALL, state="overdue"),
    ),
    ItsPoint(phrase("扣得不对|扣错了.*申诉"), anybody, by_gist(Intent.HELP, "wrong_points")),
    ItsPoint(
        phrase("[请告]假[^。]*对(?:支部|考核)[^。]*(?:影响|妨碍)"),
        anybody,
        by_gist(Intent.QUERY_RULE, "cost_of_absence"),
    ),
    ItsPoint(
        phrase("^(?:我?[跟和].{2,3}的?)?那?[个次]?谈[心话]+[记登]{1,2}[上起]?了[没吗][有得]?[啊呀？?]*$"),
        lambda speaker: not speaker.offices,
        lambda _said: reading(Intent.QUERY_OWN, what="talks"),
    ),
    ItsPoint(
        phrase("我[^。]*转正[^。]*(?:做|准备|办)些?(?:啥|什么)"),
        lambda speaker: speaker.status is Status.PROBATIONARY,
        by_gist(Intent.WHOAMI, "own_joining"),
    ),
    ItsPoint(
        phrase("还有[^，。]{0,3}活动[^，。]{0,2}参加"),
        lambda speaker: not speaker.roles,
        lambda said: reading(
            Intent.QUERY_CALENDAR, period={"from": str(said.today), "to": str(said.today + A_MONTH)}
        ),
    ),
    ItsPoint(
        phrase("^(?:通知|消息)已?[收知]悉[。！]?$"),
        anybody,
        lambda _said: reading(Intent.OTHER, kind="thanks"),
    ),
    ItsPoint(phrase("先锋创绩是[啥什].*我"), anybody, by_gist(Intent.QUERY_OWN, "own_pledge")),
    ItsPoint(
        phrase("学时[^，。]{0,2}(?:够|达标|满)了.*(?:还[用要得]|可以不|能不能不)(?:去|参加|来|学)"),
        anybody,
        by_gist(Intent.QUERY_RULE, "counting"),
    ),
    ItsPoint(
        phrase("(?:民主评议|组织生活会)[^，。]{0,3}我[^，。]{0,3}(?:参加|去).*(?:等次|投票|打分)"),
        lambda speaker: speaker.status is Status.PROBATIONARY,
        by_gist(Intent.QUERY_RULE, "probationary_rights"),
    ),
    ItsPoint(
        phrase("(?:前面?几个月|各月|每个?月)的?党费[^，。]{0,2}登记|党费.*有没有漏"),
        lambda speaker: speaker.offices and not speaker.roles,
        lambda said: reading(
            Intent.QUERY_MISSING,
            duty="dues",
            branch=said.speaker.branch,
            period={"from": str(said.today.replace(month=1, day=1)), "to": str(said.today)},
        ),
    ),
    ItsPoint(
        phrase("(?:刚才|这个|那个)[^，。]{0,3}会[^。]{0,8}(?:缺不缺|还缺|少不少|还[需]?要补)"),
        lambda speaker: speaker.offices,
        by_gist(Intent.QUERY_RULE, "what_to_keep"),
    ),
    ItsPoint(
        phrase("(?:各|所有|全部|[0-9]{2}个|二十.?个)支部(?:[^，。]{0,6}(?:总体|整体|总的)|的?星级)情况"),
        lambda speaker: speaker.roles,
        lambda _said: reading(Intent.QUERY_RANKING),
    ),
    ItsPoint(
        phrase("^(?:今天|现在|最近)?有没有(?:书记|人|谁)?请假(?:或者?|和|、)(?:申请)?延期"),
        lambda speaker: speaker.roles,
        lambda _said: reading(Intent.QUERY_TODO),
    ),
    ItsPoint(
        phrase("支部.*[对影][^，。]{0,4}评[一二三四五]?星[^，。]{0,4}(?:影响|[吗么])"),
        lambda speaker: speaker.roles,
        lambda said: reading(Intent.QUERY_GAP, branch=said.branch_name(default=False) or ALL),
    ),
)


def by_its_point(text: str, read: Understanding, whole: Callable[[str], Said]) -> Understanding | None:
    """Never in the place of something to be done, nor of a colleague who is named."""
    fitting = [one for one in _POINTS if one.words.search(text)] if len(text) <= LONGEST else []
    matters = [
        one for one in read.readings[1:] if (one.intent, set(one.slots)) != (Intent.QUERY_RULE, {"topic"})
    ]
    is_a_deed = read.asked is None and read.readings[0].intent in _AS_READ and not _IS_NO_DEED.match(text)
    if not fitting or matters or is_a_deed:
        return None
    said = whole(text)
    found = next((one for one in fitting if one.may_ask(said.speaker)), None)
    if found is None or (not found.may_name_one and any(one.name in text for one in said.known())):
        return None
    meant = found.meant(said)
    return Understanding((meant,)) if meant is not None else None
