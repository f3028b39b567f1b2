"""那次我去了怎么成缺席, 学时不够怎么补, 分扣错了找谁: what can be done about it, and by whom."""

from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import meetings, nudges, records
from bot.affairs.nudges import Nudge
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.last_question import asked_last
from bot.conversation.router import Message, Proposal, Router
from bot.conversation.slots import event_of, period_of
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, THERE, Activity, Attendance, Event
from bot.domain.case import OBJECTION_WORKING_DAYS
from bot.domain.measures import yearly_meeting
from bot.domain.measures.duty_review import DutyReview
from bot.domain.measures.outcome import rounded
from bot.domain.standard import Indicator
from bot.language.exactly.plain_questions import MINUTES
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

_KEPT_ANYHOW = "B"
"""The aspect whose papers are meant where none is named: those of the meetings."""


@routes.on(Intent.NOTIFY, title="我的考勤记错了", about="wrong_record", in_group=wording.IN_PRIVATE)
def wrong_record(message: Message, work: Work) -> Reply | Proposal:
    """Nobody corrects his own absence: his word goes to the secretary, who does."""
    on, me = _day_meant(message, work), message.sender
    secretary = message.roster.secretary(me.branch, message.today)
    secretary = None if secretary == me else secretary
    who = wording.comrade(secretary) if secretary is not None else whom.office(message)
    if on is None:
        return Reply(
            f"考勤由支部更正，可以找{who}。说上是哪一天，如“11月13日的学习我去了，记错了”，我帮您转过去。"
        )
    marks = [
        pair
        for pair in work.records.attended(me.account, on, on)
        if event_of(message) in (None, pair[0].event)
    ]
    away = next((pair for pair in marks if pair[1].presence not in THERE), None)
    if away is None or secretary is None:
        told = (
            "".join(f"{_as_logged(*pair)}。" for pair in marks)
            or f"{wording.day(on)}没有您请假或缺席的登记。"
        )
        return Reply(f"{told}要更正，请找{who}。")
    session, mark = away
    if meetings.is_locked(message.house, session, message.at):
        return Reply(
            f"{_as_logged(*away)}。这条记录已经锁定，要改须由{who}说明原因、专职副书记批准，请直接找他。"
        )
    if not message.confirmed:
        facts = (("记录", f"“{_as_logged(*away)}”"), ("转告", f"{who}，请他核实更正"))
        slots = {
            "what": "wrong_record",
            "period": {"from": str(on), "to": str(on)},
            "event": session.event.value,
        }
        return Proposal("申请更正考勤", facts, slots, correctable=False)
    said = f"{wording.day(on)}{wording.event_name(session.event, session.group)}"
    text = (
        f"【请核实】{wording.comrade(me)}说{said}记错了，登记的是{wording.PRESENCE_NAMES[mark.presence]}。"
        f"他确实到了的，请回复“更正{said}，{me.name}到了”。"
    )
    matter = f"wrong record:{me.account}:{session.id}"
    once = nudges.not_yet_sent(work, message.house, [Nudge(secretary, text)], matter, message.at)
    nudges.send(work, message.house, once, matter, message.at)
    return Reply(f"{'已转告' if once else '今天已经转告过'}{who}。记录要等他核实以后才改。", done="已转告")


@routes.on(Intent.QUERY_RULE, title="学时怎么补", reads=True, about="more_hours", in_group=wording.IN_PRIVATE)
def more_hours(message: Message, work: Work) -> Reply:
    study, year = message.house.standard.study, date(message.today.year, 1, 1)
    had, needed = records.study_hours(work, message.house, message.sender, year, message.today, message.today)
    own = (
        ""
        if needed is None
        else f"您还差{wording.number(rounded(needed - had))}学时。"
        if needed > had
        else "您的学时已经够了。"
    )
    return Reply(
        f"{own}计学时的有：{wording.listed(EVENT_NAMES[one] for one in study.credited)}，"
        f"{study.makeup_within_days}天内的补学，以及支部登记的培训（网络培训最多占{float(study.online_share):.0%}）。自学不计学时。\n"
        f"参加过却没有登记的，或要安排培训的，请找{whom.to_ask(message)}。"
    )


@routes.on(Intent.HELP, title="分扣错了怎么办", reads=True, about="wrong_points", in_group=wording.IN_PRIVATE)
def wrong_points(message: Message, work: Work) -> Reply:
    del work
    indicator = message.house.standard.indicator(message.slots.get("indicator", ""))
    graded = f"检查组评的分，要由检查员或机关党委重新评，请找{whom.office(message)}。"
    logged = "按登记算的分，漏登的补登、登错的更正，分数随即重算。"
    if indicator is not None and indicator.measure.mode == "evidence":
        return Reply(f"{wording.short(indicator.name)}是{graded}")
    return Reply(
        f"{logged}\n{graded}\n对检查问题有不同意见，下达后{OBJECTION_WORKING_DAYS}个工作日内说“2号有异议”和理由。"
    )


@routes.on(Intent.HELP, title="培训登错了怎么改", reads=True, about="wrong_training")
def wrong_training(message: Message, work: Work) -> Reply:
    del work
    if not permissions.may_keep_books(message.sender, message.sender.branch, message.today):
        return Reply(f"培训由支部登记和更正，请找{whom.to_ask(message)}。")
    return Reply("说清是谁、哪天的培训、应该几学时就行，如“某某3月10日的培训应该是4学时”，确认后只改这一条。")


@routes.on(Intent.QUERY_RULE, title="要留哪些材料", reads=True, about="what_to_keep")
def what_to_keep(message: Message, work: Work) -> Reply:
    del work
    standard = message.house.standard
    named = standard.indicator(message.slots.get("indicator", ""))
    meant = (
        [named] if named is not None else [one for one in standard.indicators if one.aspect == _KEPT_ANYHOW]
    )
    lines = [_papers(one) for one in meant if one.evidence]
    rest = "" if named is not None else f"其他各项：{message.house.address}/standard"
    may = permissions.may_export(message.sender, message.sender.branch, message.today)
    made = "在这里登记过的，可以说“导出台账”“导出会议记录”。" if may else ""
    return Reply(
        "\n".join(
            filter(None, ["标准要求留存的材料：" if lines else "标准没有要求留存材料。", *lines, rest, made])
        )
    )


@routes.on(Intent.QUERY_RULE, title="会议记录写什么", reads=True, about=MINUTES)
def what_minutes_hold(message: Message, work: Work) -> Reply:
    del work
    may = permissions.may_export(message.sender, message.sender.branch, message.today)
    return Reply(
        "会议记录一般要写：\n"
        "会议名称、时间、地点、主持人、记录人；\n"
        "应到、实到，请假和缺席人的姓名、事由，列席人员；\n"
        "议题、发言要点、表决情况、决议和分工；\n"
        "主持人、记录人签字。" + "\n在这里登记过的会，说“导出会议记录”，人数和名单会先填好。" * may
    )


@routes.on(Intent.QUERY_RULE, title="算哪一年的", reads=True, about="which_year")
def which_year(message: Message, work: Work) -> Reply:
    del work
    standard = message.house.standard
    windows = (
        (EVENT_NAMES[event], yearly_meeting.window(rule, standard.year))
        for event in (Event.ORG_LIFE_MEETING, Event.MEMBER_APPRAISAL)
        if (rule := yearly_meeting.rule_of(standard, event)) is not None and rule.cycle == "opens_in_year"
    )
    by_day: dict[date, list[str]] = {}
    for name, (_, last) in windows:
        by_day.setdefault(last, []).append(name)
    later = [
        f"{wording.listed(names)}例外：次年{wording.day(last)}前开的，算上一年度。"
        for last, names in by_day.items()
    ]
    if grace := standard.meetings.month_grace_days:
        later.append(f"每月要开的会，下月{grace}日前开的也可以算上月的。")
    lines = (
        "学时每年从1月1日重新算，多出来的不转到下一年。" * message.particulars.is_of_hours,
        "会议、学习、谈话、志愿服务都按做的那天算：1月才做的算新的一年，补不了上一年的。",
        "".join(later),
        f"做过而没有登记的，评定之前都可以补登，说清几月几日就行；会议晚{standard.meetings.late_after_days}天以上登记的标为补登。",
    )
    return Reply("\n".join(filter(None, lines)))


@routes.on(Intent.QUERY_RULE, title="书记述职怎么办", reads=True, about="duty_report")
def duty_report(message: Message, work: Work) -> Reply:
    del work
    standard = message.house.standard
    indicator = next((one for one in standard.indicators if isinstance(one.measure, DutyReview)), None)
    if indicator is None:
        return Reply(f"今年的标准不考核书记述职。怎么安排请问{whom.office(message)}。")
    opens, closes = ("{}月{}日".format(*day) for day in standard.reviewing.window)
    may = permissions.may_export(message.sender, message.sender.branch, message.today)
    return Reply(
        f"{wording.punctuated(indicator.requirement)}，时间是{opens}至次年{closes}。"
        f"这一项{wording.points(indicator.points)}，{wording.punctuated(indicator.deduction)}。\n"
        + "说“导出述职报告”，我按全年的登记生成底稿。" * may
        + "测评票数这样登记：“张华述职测评，机关党委好4、较好6”。"
        * permissions.allows(permissions.require_proposing, message.sender)
        + f"具体安排请问{whom.office(message)}。"
    )


def _day_meant(message: Message, work: Work) -> date | None:
    """As it is named, else the one day that he asked about before."""
    period, last = period_of(message), asked_last(message, work)
    if period is None and last is not None and last.intent is Intent.QUERY_OWN:
        period = period_of(replace(message, slots=last.slots))
    return period[0] if period is not None and period[0] == period[1] else None


def _as_logged(session: Activity, mark: Attendance) -> str:
    return f"{wording.what_and_when(session)}登记的是您{wording.PRESENCE_NAMES[mark.presence]}"


def _papers(indicator: Indicator) -> str:
    kept = wording.listed(one.replace("(", "（").replace(")", "）") for one in indicator.evidence)
    return f"{wording.short(indicator.name)}：{wording.punctuated(kept)}"
