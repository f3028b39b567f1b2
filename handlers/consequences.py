"""用不用补, 扣不扣分, 一票否决清了没, 什么时候申报: what follows from the standard in force."""

from datetime import date

from bot import wording
from bot.affairs import duties, kept, standings, study
from bot.affairs.applications import year_applied_for
from bot.affairs.ranking import LISTED
from bot.chat import Reply
from bot.conversation import owed_study, whom
from bot.conversation.behind import among_his
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message, Router
from bot.conversation.slots import branch_of, event_of, period_of, year_meant
from bot.conversation.spoken_of import shown_last
from bot.conversation.study_to_come import asks_of_a_cancelled_one
from bot.domain import permissions
from bot.domain.activity import AWAY, EVENT_NAMES, Event
from bot.domain.application import closing_day, opening_day
from bot.domain.ledger import Application
from bot.domain.rectification import SEVERITY_NAMES
from bot.domain.scoring import Standing
from bot.domain.standard import Standard
from bot.language.exactly.his_branches import only_inspects
from bot.language.intents import Intent
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.score_cues import ScoreCue
from bot.store.work import Work

routes = Router()


@routes.on(Intent.QUERY_RULE, title="用不用补学", reads=True, about="must_make_up")
def must_make_up(message: Message, work: Work) -> Reply:
    house, event = message.house, event_of(message) or _spoken_of(message, work)
    if asks_of_a_cancelled_one(message, work):
        return Reply(
            "整场取消的学习，个人不用请假，也不用补学。少组织一次算在支部的开展率里；同一周换一天学的，请说“学习改到周四”。"
        )
    if (
        message.sender.is_exempt(message.today)
        and message.slots.get("name") is None
        and not message.sender.offices
    ):
        return Reply("您经批准免于参加，这期间的学习不记缺席，也不用补。", aside=wording.OWN_IN_PRIVATE)
    if of_that_day := _was_there(message, work) or _is_too_late(message, work):
        return Reply(of_that_day, aside=wording.OWN_IN_PRIVATE)
    rule = (
        f"周五学习请假或缺席的，应在{house.standard.study.makeup_within_days}天内补学，按期补的计入参学率。"
        "学完说一声“补学完了”就行。"
    )
    if event is not None and event is not Event.FRIDAY_STUDY:
        rule = f"{wording.event_name(event)}要不要补由支部定，补了也可以告诉我登记。{rule}"
    if message.says(Cue.NOTES):
        rule = f"要不要写心得、交笔记，标准里没有规定，由支部定。{rule}"
    if message.says(Cue.AT_HOME):
        rule = f"自己找时间学，在哪里学都可以登记补学。{rule}"
    missed = study.owed(work, house, message.sender, message.today)
    owed = [f"您要补的：{owed_study.line(message, work, one)}" for one in missed]
    owed += owed_study.to_come(message, work)
    of_himself = message.says(Cue.SPEAKER) or (message.says(Cue.STILL_OWED) and not message.sender.offices)
    is_clear = not owed or (not missed and message.says(Cue.STILL_OWED))
    if is_clear and of_himself and not message.address.chat:
        return Reply("\n".join(["您现在没有要补的周五学习。", rule, *owed]))
    return Reply("\n".join([rule, *owed]), aside=rule if owed else "")


def _spoken_of(message: Message, work: Work) -> Event | None:
    """这个会要补吗"""
    is_of_it = message.says(Cue.A_MEETING_MEANT) or last_meeting(message, work, JUST) is not None
    shown = shown_last(message, work) if is_of_it else ""
    return next((event for event, name in EVENT_NAMES.items() if name in shown), None)


def _was_there(message: Message, work: Work) -> str:
    """那今天的不用补了吧"""
    first, last = period_of(message) or (date.min, date.max)
    marks = work.records.attended(message.sender.account, first, last) if first == last else []
    is_of_others = message.says(DeedCue.OF_THOSE_AWAY)
    if not marks or is_of_others or any(mark.presence in AWAY for _, mark in marks):
        return ""
    return "不用补。" + "".join(
        f"{wording.what_and_when(one)}：{wording.PRESENCE_NAMES[mark.presence]}。" for one, mark in marks
    )


def _is_too_late(message: Message, work: Work) -> str:
    """7月17那次还能补不"""
    first, last = period_of(message) or (date.min, date.max)
    marks = work.records.attended(message.sender.account, first, last) if first == last else []
    missed = [one for one, mark in marks if one.event is Event.FRIDAY_STUDY and mark.presence in AWAY]
    if not missed or (until := study.make_up_by(message.house, first)) >= message.today:
        return ""
    return (
        f"{wording.what_and_when(missed[0])}的补学期限{wording.day(until)}已过。"
        f"补了仍可以登记，说“{wording.day(first)}的学习补完了”，只是不再计入参学率。"
    )


@routes.on(Intent.QUERY_RULE, title="请假扣不扣分", reads=True, about="cost_of_absence")
def cost_of_absence(message: Message, work: Work) -> Reply:
    del work
    if message.says(Cue.LATENESS):
        return Reply("迟到按到会计算，不扣分；到了说“签到”就行。")
    return Reply(wording.cost_of_leave(message.house.standard))


@routes.on(Intent.QUERY_RULE, title="忘了登记还能不能补", reads=True, about="logging_late")
def logging_late(message: Message, work: Work) -> Reply:
    del work
    late = f"过了{message.house.standard.meetings.late_after_days}天才登记的会照样算分，只是标为补登，检查员看得到。"
    if message.sender.roles and not message.sender.offices_on(message.today):
        return Reply(f"确实开过的会，支部可以补登记。{late}")
    if not message.sender.offices_on(message.today):
        return Reply(
            "可以补。自己参加了的，连日期一起说就行，如“我参加了上周五的学习”；整场会由书记、支委或组长登记。"
        )
    return Reply(f"可以补登记：把哪天、什么会、谁没到一起说就行，如“上月26号党小组会，全到”。{late}")


@routes.on(Intent.QUERY_RULE, title="没开的会能不能补开", reads=True, about="holding_late")
def holding_late(message: Message, work: Work) -> Reply:
    del work
    days = message.house.standard.meetings.month_grace_days
    grace = f"每月一次的会，下月头{days}天内补开的还算上月。" if days else ""
    return Reply(
        f"会按实际召开的日子算：本月、本季度还没过完的，现在开就算；已经过去的，现在再开算这一期的，补不回那一期的分。{grace}\n"
        "当时开过、只是没登记的，补登记就算。确实没开的，能否豁免由机关党委会议决定。"
    )


@routes.on(Intent.QUERY_RULE, title="检查问题扣不扣分", reads=True, about="cost_of_problem")
def cost_of_problem(message: Message, work: Work) -> Reply:
    del work
    daily = message.house.standard.daily
    each = wording.listed(
        f"{SEVERITY_NAMES[one]}{wording.points(off)}" for one, off in daily.deduction.items()
    )
    back = f"按期销号的返还{float(daily.restored):.0%}，" if daily.restored else ""
    return Reply(
        f"检查问题从当季的日常检查分里扣，每项{each}。{back}逾期每满一周加扣{wording.points(daily.overdue_extra)}。\n"
        "日常检查分计入综合得分。想知道对星级的影响，可以问“整改月底前改完能到几分”。"
    )


@routes.on(Intent.QUERY_RULE, title="问题分哪几档", reads=True, about="severities")
def severities(message: Message, work: Work) -> Reply:
    del work
    standard = message.house.standard
    each = (
        f"{SEVERITY_NAMES[one]}：扣{wording.points(off)}，没有另定期限的{standard.rectifying.default_days[one]}天内改"
        for one, off in standard.daily.deduction.items()
    )
    how = "“轻微”按一般记。哪条算哪档，标准里没有细说，由检查员定；支部有不同意见可以提异议。"
    return Reply("\n".join(["检查问题分三档，扣的是日常检查分：", *each, how]))


@routes.on(Intent.QUERY_RULE, title="一票否决", reads=True, about="veto")
def veto(message: Message, work: Work) -> Reply:
    of_his = only_inspects(message.sender) and message.slots.get("branch") == ALL
    if of_his or (
        permissions.may_rank(message.sender)
        and (message.says(ScoreCue.WHICH_BRANCHES) or "each" in message.slots or _of_any_branch(message))
    ):
        return _vetoed(message, work)
    by, today, branch = message.sender, message.today, branch_of(message).name
    rule = _vetoes(message.house.standard) or "今年的标准没有一票否决。"
    if (
        permissions.may_rank(by)
        and "branch" not in message.slots
        and not by.offices
        and not message.says(Cue.OURS)
    ):
        return Reply(
            f"按{message.house.standard.year}年度标准：{rule}少一次也算；能否豁免由机关党委会议决定。"
        )
    facts = standings.year_of(work, message.house, by, branch, year_meant(message), today)
    now = standings.as_read_by(by, facts, today)
    head = f"{branch}{'已经' if now.vetoes else '目前没有'}触及一票否决。"
    head += "" if now.not_applied else f"照现在，最高能评{wording.star(now.star_attainable)}。"
    rule += (
        "开过而没有登记的会，补登记以后就算开了；确实没开的，能否豁免由机关党委会议决定。"
        if now.vetoes
        else ""
    )
    in_detail = permissions.may_read_detail(by, branch, today) and not message.address.chat
    return Reply("\n".join([head, *(_at_stake(now) if in_detail else ()), rule]))


def _of_any_branch(message: Message) -> bool:
    """有没有一票否决的"""
    is_named = message.slots.get("branch", message.sender.branch) != message.sender.branch
    return (
        message.says(Cue.ANY_AT_ALL)
        and not is_named
        and not message.says(Cue.OURS)
        and not message.sender.offices
    )


def _vetoed(message: Message, work: Work) -> Reply:
    """Of all branches that he looks after, each with its first cause."""
    year = year_meant(message)
    his = {one.name for one in duties.looked_after(work, message.sender, message.today)}
    found = [
        now
        for now in kept.standings(work, message.house, year, message.today)
        if now.vetoes and now.branch in his
    ]
    lines = [f"{now.branch}：{wording.listed(_causes(now))}" for now in found[:LISTED]]
    more = [f"只列前{LISTED}个。"] if len(found) > LISTED else []
    head = f"目前触及一票否决的支部{len(found)}个：" if found else "目前没有支部触及一票否决。"
    head = head if year == message.today.year else head.replace("目前", f"{year}年度")
    head = among_his(message, len(his)) + head
    return Reply("\n".join([head, *lines, *more, wording.DISCLAIMER]), aside=wording.IN_PRIVATE)


@routes.on(Intent.QUERY_RULE, title="怎么申报星级", reads=True, about="applying")
def applying(message: Message, work: Work) -> Reply:
    standard, today = message.house.standard, message.today
    year = year_applied_for(work, today)
    when = "今年" if year == today.year else f"{year}年度"
    opens, closes = opening_day(standard, year), closing_day(standard, year)
    ours = [one for one in work.ledger.find(Application, year=year) if one.branch == message.sender.branch]
    state = f"本支部{when}申报了{wording.star(ours[-1].star)}" if ours else f"本支部{when}没有申报"
    lines = (
        f"按{standard.year}年度标准，{wording.day(opens)}至{wording.day(closes)}申报，书记或副书记说一声“我们申报五星”就行。",
        _bands(standard),
        _vetoes(standard),
        f"{state}{'，申报已截止' if message.today > closes else ''}。有疑问可以找{whom.office(message)}。",
    )
    return Reply("\n".join(filter(None, lines)), aside=lines[0])


@routes.on(Intent.QUERY_RULE, title="星级怎么评", reads=True, about="standard")
def in_short(message: Message, work: Work) -> Reply:
    del work
    standard, quota = message.house.standard, message.house.standard.quota
    aspects = wording.listed(f"{one.name}{wording.points(one.points)}" for one in standard.aspects)
    lines = (
        f"检查和评星都按{standard.year}年度标准，共{len(standard.indicators)}项：{aspects}。",
        f"{_bands(standard)}{wording.star(quota.star)}最多占{wording.number(quota.max_percent)}%。",
        _vetoes(standard),
        f"每一项的要求：{message.house.address}/standard",
    )
    return Reply("\n".join(filter(None, lines)))


def _bands(standard: Standard) -> str:
    bands = wording.listed(
        f"{wording.star(one.star)}{wording.points(one.min)}" for one in standard.bands if one.min
    )
    return f"综合得分至少要：{bands}。{'评定不高于申报的星级。' if standard.award_is_capped else ''}"


def _vetoes(standard: Standard) -> str:
    return "".join(
        wording.listed(wording.short(one.name) for one in standard.indicators if one.id in veto.indicators)
        + f"要做到“{veto.name}”，否则最高评{wording.star(veto.cap_star)}。"
        for veto in standard.vetoes
        if veto.enabled
    )


def _causes(now: Standing) -> list[str]:
    failed = [score for one in now.vetoes for id_ in one.failed if (score := now.score(id_)) is not None]
    return [
        score.losses[0].text + f"（另有{len(score.losses) - 1}处）" * (len(score.losses) > 1)
        for score in failed
        if score.losses
    ]


def _at_stake(now: Standing) -> list[str]:
    return [
        *(f"原因：{cause}" for cause in _causes(now)),
        *(
            f"还要做：{wording.by(step.by, now.as_of)}{wording.to_do(step)}"
            for step, indicator in now.steps()
            if now.cap_if_lost(indicator) is not None
        ),
    ]
