"""请了假算不算缺席, 今天不用签到了吧: what a leave spares somebody, and what a make-up needs."""

from datetime import timedelta

from bot import wording
from bot.affairs import leave, study
from bot.affairs.plans import agenda
from bot.affairs.today import is_for
from bot.chat import Reply
from bot.conversation import owed_study, whom
from bot.conversation.router import Audience, Message, Router
from bot.domain import permissions
from bot.domain.activity import THERE, Leave
from bot.domain.people import Spell
from bot.language.context.exempt import EXEMPTION
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

NEARBY = timedelta(days=14)


@routes.on(
    Intent.QUERY_OWN, title="我免于参加的情况", reads=True, about=EXEMPTION, in_group=wording.OWN_IN_PRIVATE
)
def own_exemption(message: Message, work: Work) -> Reply:
    del work
    spell, office = message.sender.exempt or Spell(), whom.office(message)
    since = f"从{wording.full_day(spell.start)}起" if spell.start else ""
    until = f"到{wording.full_day(spell.end)}为止" if spell.end else "没有写到哪天为止"
    return Reply(
        f"名册上您{since}经批准免于参加，{until}。这期间不算应到，不记缺席，落下的学习不用补。\n"
        f"已经回来的话，要请{office}改名册，我这里改不了；改之前参加了照样可以签到。"
    )


@routes.on(Intent.QUERY_RULE, title="请假算不算缺席", reads=True, about="no_absence")
def no_absence(message: Message, work: Work) -> Reply:
    rule = f"请了假的记请假，不记缺席。{wording.cost_of_leave(message.house.standard)}"
    today = work.records.attended(message.sender.account, message.today, message.today)
    if there := [wording.what_and_when(session) for session, mark in today if mark.presence in THERE]:
        return Reply(f"{wording.listed(there)}您已记到会。\n{rule}", aside=rule)
    mine = leave.standing(work, message.sender, message.today - NEARBY, message.today + NEARBY)[-1:]
    return Reply("\n".join([rule, *map(_how_it_stands, mine)]), aside=rule if mine else "")


@routes.on(
    Intent.QUERY_OWN,
    title="今天用不用签到",
    reads=True,
    about="must_he_sign",
    in_group=wording.OWN_IN_PRIVATE,
)
def must_he_sign(message: Message, work: Work) -> Reply:
    me, today = message.sender, message.today
    held = [one for one in agenda(work, message.house, me.branch, today, today) if is_for(work, one, me)]
    if not held:
        return Reply("今天没有您要参加的会和学习，不用签到。")
    asked = leave.standing(work, me, today, today)
    signed = {
        one.event for one, mark in work.records.attended(me.account, today, today) if mark.presence in THERE
    }
    open_ = [
        one
        for one in held
        if one.event not in signed and not any(away.event in (None, one.event) for away in asked)
    ]
    if open_:
        return Reply(
            f"要的：{wording.listed(map(wording.what_and_when, open_))}，到了说“签到”。来不了请说“今天请假”和原因。"
        )
    if not asked:
        return Reply("您已经记了到会，不用再签。")
    return Reply(
        "\n".join(["不用。" + "".join(map(_how_it_stands, asked)), *owed_study.to_come(message, work)])
    )


def _how_it_stands(one: Leave) -> str:
    return f"您{wording.leave_and_why(one)}：{wording.LEAVE_STATES.get(one.state, '已登记')}。"


@routes.on(
    Intent.APPROVE,
    title="补学要不要批",
    audience=Audience.BRANCH,
    about="make_up",
    in_group=wording.IN_PRIVATE,
)
@routes.on(
    Intent.REFUSE, title="补学不认可", audience=Audience.BRANCH, about="make_up", in_group=wording.IN_PRIVATE
)
def needs_no_verdict(message: Message, work: Work) -> Reply:
    """A make-up counts as it is told; who would decide on one learns how it stands, and what he can do."""
    name = str(message.slots.get("name", ""))
    person = message.roster.member_named(message.sender.branch, name, message.today)
    who = person.name if person is not None else "某某"
    if message.intent is Intent.REFUSE:
        return Reply(f"补学登记了就算，这里不能退回，没有改动。要本人重做，可以说“转告{who}：……”。")
    may_know = person is not None and permissions.may_read_records(message.sender, person, message.today)
    owed = study.owed(work, message.house, person, message.today) if person is not None and may_know else None
    if owed:
        days = wording.listed(wording.day(one.held_on) for one in owed)
        return Reply(
            f"补学不用批，登记了就算。{who}同志{days}的还没有登记，可以替他说“{who}{wording.day(owed[0].held_on)}的学习补完了”。"
        )
    return Reply("补学不用批，登记了就算。" + (f"{who}同志现在没有要补的学习。" if owed is not None else ""))
