"""没赶上咋办, 去不了怎么整, 登错了怎么撤: what somebody can do in his case, and what follows from it [decision 82]."""

from bot import wording
from bot.affairs import leave, study
from bot.affairs.records import REVOCABLE
from bot.chat import Reply
from bot.conversation import owed_study, quoting, what_counts, whom
from bot.conversation.router import Message, Router
from bot.conversation.slots import event_of
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.measures.dues import DuesMonths
from bot.domain.people import COMMITTEE_OFFICES
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()


@routes.on(Intent.QUERY_RULE, title="没去成怎么办", reads=True, about="missed_it")
def missed_it(message: Message, work: Work) -> Reply:
    name = _session(message)
    rule = (
        f"有事由的，事后{leave.LATELY.days}天内可以补假，说哪天、为什么就行，如“今天的{name}补个假，在开庭”。没有请假的记缺席。\n"
        f"{_making_up(message)}"
    )
    owed = study.owed(work, message.house, message.sender, message.today)
    lines = [f"您要补的：{owed_study.line(message, work, one)}" for one in owed]
    return Reply("\n".join([rule, *lines]), aside=rule if lines else "")


@routes.on(
    Intent.QUERY_RULE, title="去不了怎么办", reads=True, about="cannot_attend", in_group=wording.IN_PRIVATE
)
def cannot_attend(message: Message, work: Work) -> Reply:
    is_on_it = message.sender.offices_on(message.today) & COMMITTEE_OFFICES
    if event_of(message) is Event.COMMITTEE_MEETING and not is_on_it:
        return Reply(
            "支委会由书记、副书记和支部委员参加。您不在应到之列，不用去，也不用请假；支部请您列席的除外。"
        )
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    decides = f"，由{wording.comrade(approver)}批" if approver else ""
    asked = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    his = (
        f"您已经请了：{wording.listed(map(wording.leave, asked))}。别的日子"
        if asked
        else "现在还没有替您请，"
    )
    return quoting.or_else(
        message,
        work,
        f"应到的同志都要参加，去不了就请假{decides}。{his}要请的话说哪天、为什么，如“明天的{_session(message)}请假，要开庭”。\n"
        f"{_making_up(message)}",
        "请假",
    )


def _session(message: Message) -> str:
    event = event_of(message)
    return "学习" if event in (None, Event.FRIDAY_STUDY) else EVENT_NAMES[event]


def _making_up(message: Message) -> str:
    if event_of(message) not in (None, Event.FRIDAY_STUDY):
        return f"{_session(message)}要不要补，由支部定。"
    days = message.house.standard.study.makeup_within_days
    return f"缺了的周五学习在{days}天内自己补上，学完说一声“补学完了”，就计入参学率。"


@routes.on(Intent.QUERY_RULE, title="长期不在怎么算", reads=True, about="long_absence")
def long_absence(message: Message, work: Work) -> Reply:
    return quoting.or_else(
        message,
        work,
        "时间长的假，说一次起止日期就行，如“1月5日到2月26日请假”；请假期间仍算应到。\n"
        f"名册上记为免于参加或流动在外的不算应到。能不能这样记，请问{whom.to_ask(message)}。",
        "产假",
        "借调",
        "长期",
        "流动",
        "年老",
    )


@routes.on(Intent.QUERY_RULE, title="对个人有什么影响", reads=True, about="for_himself")
def for_himself(message: Message, work: Work) -> Reply:
    return quoting.or_else(
        message,
        work,
        "标准评的是支部：出勤、学时、承诺的情况计入支部得分，这里不给个人打分、排名。\n"
        f"会不会通报，影响不影响评优、转正，标准里没有规定，请问{whom.to_ask(message)}。",
        "评优",
        "通报",
        "转正",
        "处分",
        "处理",
    )


@routes.on(Intent.QUERY_RULE, title="哪些算学时", reads=True, about="hours_from")
def hours_from(message: Message, work: Work) -> Reply:
    del work
    rules = message.house.standard.study
    return Reply(
        f"计学时的有：{wording.listed(EVENT_NAMES[one] for one in rules.credited)}，按期的补学，以及支部登记的培训。自学和志愿服务不计。\n"
        f"{rules.minutes_per_hour}分钟1学时，没登记时长的一次算{wording.number(rules.session_hours)}学时，合并开的只算一次；每年算到12月31日。\n"
        f"培训请支部书记或支委登记，网络培训最多占全年要求的{float(rules.online_share):.0%}。"
    )


@routes.on(Intent.QUERY_RULE, title="党费晚交了怎么办", reads=True, about="dues_late")
def dues_late(message: Message, work: Work) -> Reply:
    asked = [one for one in message.house.standard.indicators if isinstance(one.measure, DuesMonths)]
    rule = "".join(
        f"{wording.punctuated(one.requirement)}；支部{wording.punctuated(one.deduction)}。" for one in asked
    )
    return quoting.or_else(
        message,
        work,
        f"{rule}每个人交没交我这里不记。怎么补交、欠久了怎么处理，请问{whom.to_ask(message)}。",
        "党费",
    )


@routes.on(Intent.QUERY_RULE, title="人不够怎么办", reads=True, about="too_few_came")
def too_few_came(message: Message, work: Work) -> Reply:
    if enough := what_counts.have_enough_come(message, work):
        return Reply(enough)
    return quoting.or_else(
        message,
        work,
        f"实到不足应到的{message.house.standard.meetings.min_attendance}的话，这一次照样可以登记，但不计次，要在本期内再组织一次。\n"
        "要表决、选举的另有人数要求，可以问“党员大会表决要到几个人”。",
        "到会",
    )


@routes.on(Intent.QUERY_RULE, title="会由谁登记、几天内登记", reads=True, about="logging_when")
def logging_when(message: Message, work: Work) -> Reply:
    rules = message.house.standard.meetings
    return quoting.or_else(
        message,
        work,
        "书记、支委、党务干部都能登记；党小组长登记本组的会和周五学习。谁主持不限，照实说就行。\n"
        "说清哪天、什么会、谁没到就够了，如“今天支委会，李强出差，其他都到”；主题、时长、主持人可以一起说。\n"
        f"过了{rules.late_after_days}天才登记的照样算分，只是标为补登。",
        "记录",
        "主持",
    )


@routes.on(Intent.QUERY_RULE, title="登错了怎么改", reads=True, about="taking_back")
def taking_back(message: Message, work: Work) -> Reply:
    del work
    own = f"自己刚登记的，{REVOCABLE.total_seconds() / 3600:.0f}小时内说“撤销”就行；还没到日子的假，说“撤回请假”。"
    if not message.sender.offices_on(message.today):
        return Reply(f"{own}更早的请找支部书记{whom.secretary(message)}更正。现在什么也没有改。")
    return Reply(
        f"{own}\n会记错了一处，直接说对的，如“12月2日的支委会实到是4人”。整场登错、登重了，由书记或副书记说“撤销12月2日的支委会”。\n"
        "志愿服务、培训、谈话也这样说，如“12月5日的志愿服务漏了刘洋”。现在什么也没有改。"
    )
