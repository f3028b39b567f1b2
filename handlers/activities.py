"""志愿服务, 结对共建, 微党课, 先锋创绩, 培训: what is done beside meetings, told in a sentence [members 8] [meetings 11]."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from bot import wording
from bot.affairs import activities, lacking
from bot.chat import Reply
from bot.conversation.completing import IN_ITS_PLACE, made_before
from bot.conversation.one_of_them import UNEVEN
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.service_told import went_with_them, went_without_him
from bot.domain import permissions
from bot.domain.activity import Training
from bot.domain.ledger import PLEDGE_STEP_NAMES, SERVICE_NAMES, Pledge, PledgeStep, Service, ServiceKind
from bot.domain.people import Person, names
from bot.language.cards.one_change import EVERYBODY
from bot.language.intents import PEOPLE, Intent, Slots
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.slots.pledging import STEP
from bot.store.work import Work

routes = Router()

_HOUR, FEW = 60, 4
PUBLIC, ONLINE, ONE_MORE = "for_public", "online", "one_more"
"""The slots that keep what the first words told, when the card is corrected with others."""


@routes.on(
    Intent.LOG_ACTIVITY,
    title="登记志愿服务等活动",
    examples=("昨天去社区做志愿服务，两个小时", "我的承诺践诺有进展"),
    audience=Audience.EVERYONE,
)
def log_activity(message: Message, work: Work) -> Reply | Proposal | Question:
    on = date.fromisoformat(message.slots["date"])
    if message.says(DeedCue.TOOK_PART_AGAIN):
        message = replace(message, slots={**message.slots, ONE_MORE: True})
    match message.slots["activity"]:
        case "pioneer_pledge":
            return _pledge(message, work, on)
        case "training":
            return _training(message, work, on)
        case kind:
            return _service(message, work, on, ServiceKind(kind))


# ---------------------------------------------------------------------- services


def _service(message: Message, work: Work, on: date, kind: ServiceKind) -> Reply | Proposal:
    if kind is ServiceKind.PAIRED_BUILDING and message.says(Cue.AGREEMENT):
        permissions.require_bookkeeping(message.sender, message.sender.branch, message.today)
        return Reply(_keep_the_agreement())
    told = Service(
        message.sender.branch,
        on,
        kind,
        tuple(names(_participants(message, on))),
        _hours(message),
        str(message.slots.get("topic", "")),
        message.says(Cue.FOR_THE_PUBLIC) or PUBLIC in message.slots,
    )
    before = made_before(message, work)
    with work.savepoint(keep=message.confirmed):
        if before is not None:
            work.own.take_back(before)
        entry = activities.log_service(
            work, message.sender, told, message.at, is_another=ONE_MORE in message.slots
        )
    name = SERVICE_NAMES[kind]
    if message.confirmed:
        return Reply(_logged(entry.service), done="已登记", aside=f"{name}已登记，详情已私信您。")
    slots = {**_with(message, told.participants), **({PUBLIC: True} if told.for_public else {})}
    slots |= {"topic": told.topic} if told.topic != _topic(message) else {}
    note = IN_ITS_PLACE * (before is not None) + _note(message, entry, told)
    return Proposal(name, _facts(entry.service), slots, note)


def _participants(message: Message, on: date) -> Sequence[Person]:
    """Whoever says 我, or names nobody, took part himself."""
    if PEOPLE in message.slots:
        return _members(message, message.slots[PEOPLE], on)
    told, speaker = message.company, message.sender.name
    if told.everybody or EVERYBODY in message.slots:
        due = message.roster.due(message.sender.branch, on)
        due = [one for one in due if one.on_committee(on) or not told.the_committee]
        return [one for one in due if told.holds(one)]
    took_part = [name for name in told.named if name != speaker and message.particulars.took_part(name)]
    named = [name for name in message.slots.get("names", took_part) if name not in told.left_out]
    alone = not named and "count" not in message.slots
    together = went_with_them(message, named)
    himself = speaker not in told.left_out and (alone or speaker in told.named or together)
    himself = himself and not went_without_him(message, named)
    return _members(message, [*[speaker] * himself, *named], on)


def _members(message: Message, called: Sequence[str], on: date) -> list[Person]:
    fitting = (message.roster.member_named(message.sender.branch, name, on) for name in called)
    return [
        person
        for person in fitting
        if person is not None and person.branch_on(on) == message.sender.branch_on(on)
    ]


def _with(message: Message, people: Sequence[str]) -> Slots:
    """A card keeps who is on it: what corrects it is said of them."""
    return {**message.slots, PEOPLE: list(people)}


def _hours(message: Message) -> Decimal | None:
    minutes = message.slots.get("minutes")
    return (Decimal(minutes) / _HOUR).quantize(Decimal("0.01")) if minutes is not None else None


def _topic(message: Message) -> str:
    return str(message.slots.get("topic", ""))


# ---------------------------------------------------------------------- pledges and trainings


def _pledge(message: Message, work: Work, on: date) -> Reply | Proposal:
    step = PledgeStep(message.slots.get(STEP, message.particulars.pledge_step))
    meant, name = _pledging(message, work, on, step), PLEDGE_STEP_NAMES[step]
    if not meant and _so_many(message):
        return Reply(f"还没有登记：请说是哪几位，如“张明、李娜{name}了”。")
    if not meant and message.company.left_out:
        return Reply(f"知道了，没有登记{name}。登错了的，请说“撤销”，再重新说一遍。")
    before = made_before(message, work)
    with work.savepoint(keep=message.confirmed):
        if before is not None:
            work.own.take_back(before)
        people = activities.log_pledges(work, message.sender, meant, step, on, message.at)
    if message.confirmed:
        whose = people[0].name if len(people) == 1 else f"{len(people)}名党员"
        return Reply(f"已登记：{whose}{wording.day(on)}{name}。", done="已登记", aside="先锋创绩已登记。")
    others = [one.name for one in message.roster.due(message.sender.branch, on) if one not in people]
    without = others if len(others) <= FEW < len(people) else []
    facts = (
        ("时间", wording.day_of_week(on)),
        (name, wording.people(names(people))),
        *([("不含", wording.listed(without))] if without else []),
    )
    again = step is PledgeStep.PLEDGED and _all_have_pledged(work, people, on)
    note = (
        "今年已经登记过承诺。是承诺的事做到了，请说“不是承诺，是践诺”。"
        if again
        else "只登记日期，不记承诺内容。"
    )
    if on.year == message.today.year and message.particulars.names_the_year_before(on.year):
        note = f"按这个日期计入{on.year}年度；是{on.year - 1}年内做的，请说那天的日期。"
    note = IN_ITS_PLACE if before is not None else note
    return Proposal("先锋创绩", facts, _with(message, names(people)), note)


def _so_many(message: Message) -> int:
    """Of several people who are only counted."""
    count: int = message.slots.get("count", 0)
    return count if count > 1 and not message.company.named else 0


def _all_have_pledged(work: Work, people: Sequence[Person], on: date) -> bool:
    known = work.ledger.of_people(Pledge, [one.account for one in people])
    return sum(any(day.year == on.year for day in one.pledged) for one in known) >= len(people) > 0


def _pledging(message: Message, work: Work, on: date, step: PledgeStep) -> Sequence[Person]:
    """其余的也都评了 is of those who still lack it."""
    if PEOPLE in message.slots:
        # it is his, in whichever branch he was then
        return _members(message, message.slots[PEOPLE], message.today)
    by, told = message.sender, message.company
    many = _so_many(message)  # 登记16名党员的践诺, as the points advise it
    if (told.the_rest or many) and permissions.may_keep_books(by, by.branch, message.today):
        steps = lacking.of_branch(work, message.house, by, "pledge", by.branch, on.year, message.today)
        people = next((one.named for one in steps if one.what == PLEDGE_STEP_NAMES[step]), ())
        if people and (told.the_rest or many == len(people)):
            return people
        if many and not told.everybody:
            return []
    named = [one.name for one in _members(message, told.named, message.today) if one != by]
    all_but = told.left_out and not message.particulars.is_only_of_who_has_not
    if not named and told.left_out and not (told.everybody or all_but) and by.name not in told.named:
        return []  # 张明还没评诺 says nothing of the others
    if (
        told.everybody
        or EVERYBODY in message.slots
        or (not named and (message.says(Cue.WHOLE_BRANCH) or all_but))
    ):
        members = (one for one in message.roster.members(by.branch, on) if not one.is_exempt(on))
        return [one for one in members if told.holds(one)]
    himself = not named or (by.name in told.named and message.says(Cue.HIMSELF_TOO))  # not 我收了张明的承诺书
    return _members(message, [*[by.name] * himself, *named], message.today)


def _training(message: Message, work: Work, on: date) -> Reply | Proposal | Question:
    hours = _hours(message)
    if hours is None:  # whoever may not log it is not asked for more
        permissions.require_bookkeeping(message.sender, message.sender.branch, message.today)
        return Question("请问这次培训是几个学时？例如“8个小时”。")
    people = _participants(message, on) or [message.sender] * message.says(DeedCue.HE_TOOK_PART)
    if not people:
        permissions.require_bookkeeping(message.sender, message.sender.branch, message.today)
        return Reply(
            "还没有登记：请说是本支部哪几位参加的，如“昨天张明、李娜参加培训8学时”。别的支部的同志由他的支部登记。"
        )
    said_so = message.says(Cue.ONLINE) if message.alone else Cue.ONLINE.is_in(_topic(message))
    online = bool(message.slots.get(ONLINE, said_so))
    told = Training(message.sender.account, on, _topic(message), hours, online)
    before = made_before(message, work)
    with work.savepoint(keep=message.confirmed):
        if before is not None:
            work.own.take_back(before)
        known = {one.name: work.studies.trainings(one.account, on, on) for one in people}
        told = _one_more(known, told) if ONE_MORE in message.slots else told
        activities.log_training(work, message.sender, people, told, message.at)
    if message.confirmed:
        return Reply(_trained(people, told), done="已登记", aside="培训已登记，详情已私信您。")
    note = IN_ITS_PLACE * (before is not None) + _of_that_day(known, told)
    slots = {**_with(message, names(people)), **({ONLINE: online} if online or not message.alone else {})}
    return Proposal("培训", _training_facts(people, told), slots, note)


def _one_more(known: Mapping[str, Sequence[Training]], told: Training) -> Training:
    """下午又参加: under the same title it would replace the morning's."""
    if all(one.title != told.title for each in known.values() for one in each):
        return told
    return replace(told, title=f"{told.title or '培训'}（第{max(map(len, known.values())) + 1}场）")


# ---------------------------------------------------------------------- the sentences


def _facts(service: Service) -> tuple[tuple[str, str], ...]:
    return (
        ("时间", wording.day_of_week(service.on)),
        ("支部", service.branch),
        ("参加人", wording.people(service.participants) or "没有写名字"),
        *((("时长", f"{wording.number(service.hours)}小时"),) if service.hours is not None else ()),
        *((("主题", service.topic),) if service.topic else ()),
        *((("服务群众", "是"),) if service.for_public else ()),
    )


def _logged(service: Service) -> str:
    who = f"，{wording.people(service.participants)}参加" if service.participants else ""
    hours = f"，{wording.number(service.hours)}小时" if service.hours is not None else ""
    return f"已登记：{service.branch}{wording.day(service.on)}{SERVICE_NAMES[service.kind]}{who}{hours}。"


def _note(message: Message, entry: activities.LoggedService, told: Service) -> str:
    joined = "当天已有这项活动的登记，合并为一次。" if entry.joined else ""
    if told.hours is not None and entry.service.hours not in (None, told.hours):
        how = "不对的话请支委更正" if entry.himself else "要改请把参加的人说全"
        joined += f"时长按已登记的{wording.number(entry.service.hours or 0)}小时算，{how}。"
    if UNEVEN in message.slots:
        joined += "一次活动只记一个时长，按最长的记；每人都算参加一次。"
    elif message.says(DeedCue.THE_OTHERS_AS_THEY_WERE):
        joined += "一次活动只记一个时长，确认后每人都按这个记。"
    if entry.himself:
        return joined + (
            "只登记您本人，其他同志请本人或支委登记。"
            if told.participants[1:] or "names" in message.slots
            else ""
        )
    if told.kind is ServiceKind.PAIRED_BUILDING and not entry.service.for_public:
        joined += "为群众提供了法律咨询等服务的，请说一声，这也计分。"
    count = message.slots.get("count")
    nameless = isinstance(count, int) and count > len(entry.service.participants)
    return joined + ("没有写名字的不计入个人次数，可以补充“参加的有张明、李娜”。" if nameless else "")


def _keep_the_agreement() -> str:
    return (
        "结对共建协议由检查组看原件评分，请留存备查，这里不登记。以后每次共建活动请说一声，"
        "例如“今天和江边社区开展结对共建，张明、李娜参加，提供法律咨询”。"
    )


def _training_facts(people: Sequence[Person], training: Training) -> tuple[tuple[str, str], ...]:
    return (
        ("时间", wording.day_of_week(training.on)),
        ("参加人", wording.people(names(people))),
        ("学时", wording.number(training.hours)),
        *((("班次", training.title),) if training.title else ()),
        ("方式", "网络" if training.online else "集中"),
    )


def _trained(people: Sequence[Person], training: Training) -> str:
    who = wording.people(names(people))
    return f"已登记培训：{wording.day(training.on)}，{who}，{wording.number(training.hours)}学时。"


def _of_that_day(known: Mapping[str, Sequence[Training]], told: Training) -> str:
    """One of the same title gives way; another would count beside it."""
    twice = [name for name, each in known.items() if any(one.title != told.title for one in each)]
    if twice:
        return f"{wording.people(twice)}当天已登记过培训，是同一次的话请取消，否则学时会重复计算。"
    was = {one.hours for each in known.values() for one in each}
    return f"确认后代替原来登记的{wording.listed(map(wording.number, sorted(was)))}学时。" if was else ""
