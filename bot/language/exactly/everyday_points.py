"""哪次学习没登记; 怎么取消请假: short everyday questions that resemble another one (by_its_point.py)."""

from bot.domain.activity import Event
from bot.domain.people import Person, Role
from bot.domain.permissions import may_rank
from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, anybody, by_gist
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_END = "[啊呀呢？?。]*$"
_HOW = "^(?:请问)?(?:怎么|咋|如何)"


def _in_office(speaker: Person) -> bool:
    return bool(speaker.offices)


def _this_year(said: Said) -> dict[str, str]:
    return {"from": f"{said.today.year}-01-01", "to": f"{said.today.year}-12-31"}


def _unlogged(said: Said, event: Event) -> Reading:
    return reading(
        Intent.QUERY_MISSING, branch=said.speaker.branch, event=event.value, period=_this_year(said)
    )


def _how_many_were_due(said: Said) -> Reading | None:
    which = {"event": said.event_code(), "period": said.aside().span(Tense.PAST)}
    return reading(Intent.QUERY_MISSING, branch=said.speaker.branch, **which) if any(which.values()) else None


def _what_was_studied(said: Said) -> Reading | None:
    found = _its_record(said) if said.names_a_day() and said.branch_name(default=False) is None else None
    return found and Reading(found.intent, {"event": Event.FRIDAY_STUDY.value, **found.slots})


def _its_record(said: Said) -> Reading | None:
    day = said.aside().session_day(said.event(), Tense.PAST)
    if day is None or day > said.today:
        return None
    period = {"from": str(day), "to": str(day)}
    return reading(
        Intent.QUERY_MISSING, what="held", event=said.event_code(), period=period, **{GIST: "held"}
    )


POINTS = (
    ItsPoint(
        phrase(f"^我?(?:下一[家个](?:支部)?|接下来)[该要]?[去查]哪[家个儿里]?{_END}"),
        lambda speaker: Role.INSPECTOR in speaker.roles,
        lambda _said: reading(Intent.QUERY_MISSING, duty="inspection"),
    ),
    ItsPoint(
        phrase(
            "(?:组织生活会|民主评议)[^，。]{0,2}最[迟晚][^，。]{0,3}(?:何时|[啥么]时候|哪天|几月|几号)前?召?开"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "which_year"),
    ),
    ItsPoint(
        phrase(
            f"^(?:请问)?(?:党员|支委|书记)?(?:每年|一年|年度)的?(?:集中)?(?:学习|培训)*的?学时(?:要求|标准)(?:是多少|是什么)?{_END}"
        ),
        anybody,
        lambda said: reading(
            Intent.QUERY_RULE, what="indicator", indicator=said.subjects.indicator("培训学时", None)
        ),
    ),
    ItsPoint(
        phrase(
            f"^请?(?:统计|列出|查询?)?(?:一下)?全院[尚还]?[未没]有?(?:完成)?补学的(?:人员?|同志|党员)(?:名单)?{_END}"
        ),
        may_rank,
        lambda _said: reading(Intent.QUERY_MISSING, branch=ALL, duty="make_up"),
    ),
    ItsPoint(
        phrase(
            "(?:组织生活会|民主评议)[^，。]{0,3}明年[^。]{0,8}开[^。]{0,4}(?:影响|算)(?:不影响|不算)?今年"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "which_year"),
    ),
    ItsPoint(
        phrase(
            f"^(?:[这本下]个?(?:周|礼拜|星期|月)|[今明后]天)还?有(?:哪些|什么|啥)(?:会议?|活动|学习|或者?|[和、])+(?:需?要)我?(?:参加|去)的?{_END}"
        ),
        anybody,
        lambda said: reading(Intent.QUERY_CALENDAR, period=said.aside().span(Tense.FUTURE)),
    ),
    ItsPoint(
        phrase(
            f"^(?!.*(?:[谁哪组院]|支部|帮我|怎么|去年|[0-9]))[^。]*学时？[^，。]{{0,3}}(?:我(?!们)|本人)[^，。]{{0,8}}(?:达到(?:要求|标准)|达标|够)[了没吗否]*{_END}"
        ),
        anybody,
        lambda _said: reading(Intent.QUERY_OWN, what="hours"),
    ),
    ItsPoint(
        phrase("那[天次]学的是?(?:什么|啥)|我?问的是[^，。]{2,9}的学习内容"), anybody, _what_was_studied
    ),
    ItsPoint(
        phrase(f"^(?!.*(?:问题|整改)).*哪些已?经?查[完过]了?[^。]{{0,4}}哪些还?没有?[去查]{_END}"),
        lambda speaker: speaker.roles,
        lambda _said: reading(Intent.QUERY_MISSING, duty="inspection"),
    ),
    ItsPoint(
        phrase(f"^(?:我们?|咱们?|本)(?:小?组|支部)志愿服务(?:还?没有?(?:完成|参加|做)|不够|不达标)的{_END}"),
        _in_office,
        lambda said: reading(
            Intent.QUERY_MISSING,
            duty="volunteering",
            branch=said.speaker.branch,
            group=said.speaker.group if "组" in said.words else None,
        ),
    ),
    ItsPoint(
        phrase(f"(?:谁|哪些人|哪几个)还?欠着?课{_END}"),
        _in_office,
        lambda said: reading(
            Intent.QUERY_MISSING, duty="make_up", branch=said.speaker.branch, group=said.group()
        ),
    ),
    ItsPoint(
        phrase("请了?[^，。]{0,5}假.*拖[^，。]{0,4}后腿"),
        anybody,
        by_gist(Intent.QUERY_RULE, "cost_of_absence"),
    ),
    ItsPoint(
        phrase(f"支部的(?:事|工作)我[^。]*我都?(?:需要|要|该|得)[干做]些?(?:啥|什么){_END}"),
        _in_office,
        lambda _said: reading(Intent.QUERY_TODO),
    ),
    ItsPoint(
        phrase("汇报[^，。]{0,2}党建[^。]*(?:整理|准备|弄|写|出)一?[个份]材料"),
        may_rank,
        lambda _said: reading(Intent.EXPORT, document="summary"),
    ),
    ItsPoint(
        phrase(
            "^(?!.*(?:我的|我那|签到|导|文件|打印|怎么|看[了过]))(?:.*那条记录.*(?:调出|核对|看)|.*[看查]的是支部.*记录|.*应到实到[^，。0-9]{0,3}(?:报|多少|几))"
        ),
        _in_office,
        _its_record,
    ),
    ItsPoint(
        phrase(
            "^(?!.*(?:我[还要得的]|[催醒]|党费|整改|情况|材料|签字|免|记录))(?:(?=.*(?:谁|何人|哪些|的同志|的几个|缺课的|名单))(?=.*(?:补学|补完|补上|得补))"
            ".*(?:最[晚迟]|何时|期限)|.*(?:缺课|缺了的).*(?:未补者|还差谁))"
        ),
        lambda speaker: speaker.offices and not speaker.roles,
        lambda said: reading(Intent.QUERY_MISSING, duty="make_up", branch=said.speaker.branch),
    ),
    ItsPoint(
        phrase(f"^我(?:今年)?(?:[跟和找].{{2,3}})?[谈聊](?:[心话]?过[心话]?了?|[心话]?了)(?:没有?|吗){_END}"),
        anybody,
        lambda _said: reading(Intent.QUERY_OWN, what="talks"),
        may_name_one=True,
    ),
    ItsPoint(
        phrase(
            f"^(?:(?:我们|咱们?)?(?:支部)?(?:现在|目前)|[快都]?年底了[， ]?(?:我们|咱们?)支部)还[差缺欠]些?(?:什么|啥){_END}"
        ),
        _in_office,
        by_gist(Intent.QUERY_MISSING, "owed"),
    ),
    ItsPoint(
        phrase(f"^还?有?哪[几一]?[次周]的?(?:周五)?学习还?没有?登记?{_END}"),
        _in_office,
        lambda said: _unlogged(said, Event.FRIDAY_STUDY),
    ),
    ItsPoint(
        phrase(f"^(?:哪个|有没有)党?小?组还?(?:没有?|漏)开(?:小组)?会[的了]?{_END}"),
        lambda speaker: speaker.offices and not speaker.roles,
        lambda said: _unlogged(said, Event.GROUP_MEETING),
    ),
    ItsPoint(
        phrase(f"^谈心(?:谈话)?的?(?:完成)?(?:情况|进度){_END}"),
        lambda speaker: speaker.offices and not speaker.roles,
        lambda said: reading(Intent.QUERY_MISSING, branch=said.speaker.branch, duty="talk"),
    ),
    ItsPoint(
        phrase(f"^(?:谁|有人|有没有人)缺[席勤]过吗?{_END}"),
        _in_office,
        lambda said: reading(
            Intent.QUERY_MISSING, duty="attendance", period=_this_year(said), **{GIST: "often_away"}
        ),
    ),
    ItsPoint(
        phrase(f"^(?:上次|昨天)的?[^，。]{{0,6}}应到是?(?:多少|几个?)人?{_END}"),
        _in_office,
        _how_many_were_due,
    ),
    ItsPoint(
        phrase(f"^[今昨前]天都?哪[些几]个?支部开了?会了?{_END}"),
        may_rank,
        lambda said: reading(
            Intent.QUERY_CALENDAR,
            branch=ALL,
            period=said.span(Tense.PAST),
            what="all_calendars",
            **{GIST: "all_calendars"},
        ),
    ),
    ItsPoint(
        phrase(f"^有(?:没有)?人?(?:申请延期的|延期的?申请)吗?{_END}"),
        may_rank,
        lambda _said: reading(Intent.QUERY_ITEMS, branch=ALL, state="extension"),
    ),
    ItsPoint(
        phrase(f"{_HOW}(?:(?:取消|撤销|撤回)请?假|销假){_END}"),
        anybody,
        by_gist(Intent.QUERY_RULE, "taking_back"),
    ),
    ItsPoint(phrase(f"{_HOW}补登记?{_END}"), _in_office, by_gist(Intent.QUERY_RULE, "logging_late")),
    ItsPoint(
        phrase(f"{_HOW}(?:批假|(?:批准|审批|同意)请假){_END}|^请假怎么(?:审批|批准){_END}"),
        _in_office,
        lambda _said: reading(Intent.HELP, topic="批准请假"),
    ),
    ItsPoint(
        phrase(f"{_HOW}(?:不同意|驳回|不批)请?假{_END}"),
        _in_office,
        lambda _said: reading(Intent.HELP, topic="不同意请假"),
    ),
)
