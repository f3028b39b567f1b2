"""还差谁没谈话, 谁没补学, 承诺书谁没交: which members still owe something that is no meeting."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import at_stake, lacking, records, study
from bot.affairs.lacking import Lacking
from bot.chat import Reply
from bot.conversation import owed_study
from bot.conversation.among import Some, some_of
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import period_of
from bot.conversation.which_problem import person_called
from bot.domain import permissions
from bot.domain.activity import Activity, Event
from bot.domain.ledger import Service, ServiceKind
from bot.domain.measures.outcome import rounded
from bot.domain.people import Person
from bot.domain.refusal import NotAllowed, NotFound
from bot.language.intents import Intent
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()

NAMES = 30
_COUNTED = ("hours", "volunteering")


@routes.on(
    Intent.QUERY_MISSING,
    title="还差谁没谈话",
    examples=("还差谁没谈话",),
    reads=True,
    audience=Audience.BRANCH,
    about="talk",
)
@routes.on(
    Intent.QUERY_MISSING, title="谁没参加志愿服务", reads=True, audience=Audience.BRANCH, about="volunteering"
)
@routes.on(Intent.QUERY_MISSING, title="谁没有承诺", reads=True, audience=Audience.BRANCH, about="pledge")
@routes.on(Intent.QUERY_MISSING, title="谁没参加培训", reads=True, audience=Audience.BRANCH, about="training")
@routes.on(Intent.QUERY_MISSING, title="谁没补学", reads=True, audience=Audience.BRANCH, about="make_up")
@routes.on(Intent.QUERY_MISSING, title="谁学时不够", reads=True, audience=Audience.BRANCH, about="hours")
def who_lacks(message: Message, work: Work) -> Reply:
    branch = str(message.slots.get("branch", message.sender.branch))
    if branch == ALL:
        return _by_branch(message, work)
    if message.roster.branch(branch) is None:
        raise NotFound(branch)
    found = _found(message, work, branch)
    if not found:
        return Reply(_not_asked_for(branch))
    if names := message.slots.get("names") or ([message.slots["name"]] if "name" in message.slots else []):
        return Reply("\n".join(_of_person(message, work, name) for name in names), aside="个人记录已私信您。")
    may_know = message.slots["duty"] != "talk" or permissions.may_read_talks(
        message.sender, branch, message.today
    )
    some = some_of(message, branch) if may_know else None
    if some is not None:
        branch, found = some.called, [_among(one, some) for one in found]
    if (
        message.slots["duty"] == "hours"
        and message.particulars.asks_of_each
        and (each := _hours_of_each(message, work, found))
    ):
        return Reply(f"{branch}{_when(message)}集中学习的学时：{each}。", aside="名单已私信您。")
    if may_know and (otherwise := _otherwise(message, work, branch, found, some)) is not None:
        return Reply(otherwise, aside="名单已私信您。")
    counts = "\n".join(_counted(message, branch, one) for one in found)
    if not any(one.named for one in found):
        who = "书记、副书记" if message.slots["duty"] == "talk" else "支委和本组的组长"
        return Reply(
            counts + (f"名单只有{who}能看。" if any(one.others > one.oneself for one in found) else "")
        )
    named = "\n".join(_named(message, work, branch, one) for one in found)
    if message.slots["duty"] == "volunteering" and some is None and message.says(DeedCue.HOW_MANY_MORE_TIMES):
        named += at_stake.services_lacking(work, message.house, message.sender, branch, message.today)
    return Reply(named, aside=f"{counts}\n名单已私信您。")


def _hours_of_each(message: Message, work: Work, found: list[Lacking]) -> str:
    """In the order of the roster: nobody is ranked."""
    known = {person for one in found for person in (*one.named, *one.done)}
    year, today = _year(message), message.today

    def of(person: Person) -> str:
        had, needed = records.study_hours(
            work, message.house, person, date(year, 1, 1), date(year, 12, 31), today
        )
        short = (
            f"（差{wording.number(rounded(needed - had))}）" if needed is not None and needed > had else ""
        )
        return f"{person.name}{wording.number(rounded(had))}{short}"

    return wording.listed(of(one) for one in message.roster.people if one in known) if len(known) > 1 else ""


def _among(one: Lacking, some: Some) -> Lacking:
    named, done = (tuple(each for each in people if each in some.people) for people in (one.named, one.done))
    return replace(one, named=named, others=0, done=done)


def _otherwise(
    message: Message, work: Work, whose: str, found: list[Lacking], some: Some | None
) -> str | None:
    """Who has done it; of make-up study also who has let its time pass, and who owes one session.

    Only for whoever may know them all.
    """
    circle, today = message.circle, message.today
    branch = str(message.slots.get("branch", message.sender.branch))
    people = [one for one in message.roster.due(branch, today) if some is None or one in some.people]
    if not all(permissions.may_read_records(message.sender, one, today) for one in people):
        return None
    if message.slots["duty"] == "make_up":
        return _of_studies(message, work, whose, people)
    if not circle.have_done or message.slots["duty"] == "training" or any(one.others for one in found):
        return None
    enough = "已经够了" if message.slots["duty"] in _COUNTED else "已有登记"
    asked = [one for one in found if message.particulars.names(one.what)] or found
    return "\n".join(
        _listed(f"{whose}{_when(message)}{one.what}{enough}的", [each.name for each in one.done])
        for one in asked
    )


def _of_studies(message: Message, work: Work, whose: str, people: list[Person]) -> str | None:
    circle, house, today = message.circle, message.house, message.today

    def too_late(person: Person) -> list[Activity]:
        owed = study.owed(work, house, person, today)
        return [one for one in study.all_missed(work, person, today, Event.FRIDAY_STUDY) if one not in owed]

    if circle.day is not None and today - circle.day > study.RECENT:
        return None
    sessions: Callable[[Person], list[Activity]]
    if circle.have_done:
        what, sessions = "已经补学的", lambda person: study.made_up(work, person, today)
    elif message.says(Cue.OVERDUE):
        what, sessions = "过了期限没补学的", too_late
    elif circle.day is not None:
        what, sessions = (
            "还没补学的",
            lambda person: study.all_missed(work, person, today, Event.FRIDAY_STUDY),
        )
    else:
        return None
    days = {
        one: [each.held_on for each in sessions(one) if circle.day in (None, each.held_on)] for one in people
    }
    if circle.day is not None:
        held = work.records.on_day(message.sender.branch, circle.day, Event.FRIDAY_STUDY)
        unlogged = "\n这次学习支部还没有登记，谁没到还不知道。" * all(one.due is None for one in held)
        return (
            _listed(
                f"{whose}{wording.day(circle.day)}的学习{what}", [one.name for one in people if days[one]]
            )
            + unlogged
        )
    names = [f"{one.name}（{wording.listed(map(wording.day, days[one]))}）" for one in people if days[one]]
    return _listed(f"{whose}近一个月{what}", names)


def _listed(who: str, names: list[str]) -> str:
    return (
        f"{who}有{len(names)}人：{wording.listed(names[:NAMES])}{'等' * (len(names) > NAMES)}。"
        if names
        else f"{who}：没有。"
    )


def _found(message: Message, work: Work, branch: str) -> list[Lacking]:
    duty, today = str(message.slots["duty"]), message.today
    return lacking.of_branch(work, message.house, message.sender, duty, branch, _year(message), today)


def _of_person(message: Message, work: Work, name: str) -> str:
    """张明谈过话没有: for those who may know it by name.

    Raises:
        NotAllowed
    """
    there = message.roster.member_named(str(message.slots.get("branch", "")), name, message.today)
    person = there or person_called(message, name)
    if person is None:
        raise NotFound(f"{name}同志")
    found, by, today = _found(message, work, person.branch), message.sender, message.today
    lacks = [one for one in found if person in one.named or (one.oneself and person == by)]
    if (
        not lacks
        and not (
            permissions.may_read_talks(by, person.branch, today)
            if message.slots["duty"] == "talk"
            else permissions.may_read_records(by, person, today)
        )
        and any(one.others for one in found)
    ):
        raise NotAllowed("支部书记")
    if message.slots["duty"] == "training" and not lacks:
        if not permissions.may_read_records(by, person, today):
            raise NotAllowed("支部书记")
        return _his_trainings(message, work, person) + "\n不欠党务干部培训。" * message.says(
            DeedCue.WHETHER_ENOUGH
        )
    if message.slots["duty"] == "make_up":
        told = "还有学习要补" if lacks else "没有要补的学习"
        return "\n".join([f"{name}同志目前{told}。", *owed_study.of_a_colleague(message, work, person)])
    done = [one.what for one in found if person in one.asked and one not in lacks]
    if not done and not lacks:
        return f"{name}同志{_when(message)}不在{wording.listed(one.what for one in found)}的考核名单里。"
    enough = "已经够了" if message.slots["duty"] in _COUNTED else "已有登记"
    told = "，".join(filter(None, [f"{wording.listed(done)}{enough}" * bool(done), lacking.in_a_word(lacks)]))
    each = _his_services(message, work, person) if message.slots["duty"] == "volunteering" else []
    return "\n".join([f"{name}同志{_when(message)}{told}。", *each])


def _his_services(message: Message, work: Work, person: Person) -> list[str]:
    may_know = permissions.may_read_records(message.sender, person, message.today)
    return [
        f"{wording.day(one.on)} {one.topic or '志愿服务'}"
        + (f"，{wording.number(one.hours)}小时" if one.hours else "")
        for one in (work.ledger.of_branch(Service, person.branch) if may_know else ())
        if one.kind is ServiceKind.VOLUNTEERING
        and one.on.year == _year(message)
        and person.name in one.participants
    ]


def _his_trainings(message: Message, work: Work, person: Person) -> str:
    year = _year(message)
    each = [
        f"{wording.day(one.on)}{one.title or '培训'}，{wording.number(one.hours)}学时"
        for one in work.studies.trainings(person.account, date(year, 1, 1), date(year, 12, 31))
    ]
    told = f"已登记培训{len(each)}次：" if each else "没有培训的登记。"
    return "\n".join([f"{wording.comrade(person)}{_when(message)}{told}", *each])


def _by_branch(message: Message, work: Work) -> Reply:
    """For those who oversee all branches; names where they may know them, and they are few."""
    if not message.sender.roles & permissions.OVERSEEING:
        raise NotAllowed("机关党委")
    found = {branch.name: _found(message, work, branch.name) for branch in message.roster.branches}
    behind = {
        name: lacks for name, of_branch in found.items() if (lacks := [one for one in of_branch if one.count])
    }
    if not behind:
        return Reply(f"{_when(message)}各支部都没有人落下。")

    def told(names: Callable[[Lacking], str]) -> str:
        lines = (
            f"{name}：{wording.listed(f'{one.lack}的{one.count}人{names(one)}' for one in lacks)}"
            for name, lacks in behind.items()
        )
        return "\n".join([f"{_when(message)}还没有做齐的支部{len(behind)}个：", *lines])

    counts, named = told(lambda _one: ""), sum(len(one.named) for lacks in behind.values() for one in lacks)
    if not 0 < named <= NAMES:
        return Reply(counts + "\n要看名单，请说出是哪个支部。" * bool(named))

    def each_of(one: Lacking) -> str:
        each = (person.name + _what_of_it(message, work, person).strip("（）") for person in one.named)
        return f"（{wording.listed(each)}）" * bool(one.named)

    by_name = told(each_of)
    return Reply(by_name, aside=f"{counts}\n名单已私信您。")


def _year(message: Message) -> int:
    period = period_of(message)
    return period[0].year if period is not None else message.today.year


# ---------------------------------------------------------------------- the sentences


def _when(message: Message) -> str:
    """What is owed is owed within the year, whichever month is asked about; a make-up within its days."""
    if message.slots["duty"] == "make_up":
        return "目前"
    return "今年" if _year(message) == message.today.year else f"{_year(message)}年"


def _counted(message: Message, branch: str, one: Lacking) -> str:
    if not one.count:
        overdue = "过了补学期限的不再算在内。" if message.slots["duty"] == "make_up" else ""
        return f"{branch}{_when(message)}{one.what}没有人落下。{overdue}"
    oneself = "，其中有您" if one.oneself and not one.named else ""
    return f"{branch}{_when(message)}{one.lack}的有{one.count}人{oneself}。"


def _named(message: Message, work: Work, branch: str, one: Lacking) -> str:
    counted = _counted(message, branch, one)
    if not one.named:
        return counted
    more = "等" if len(one.named) > NAMES else ""
    others = f"，另有{one.others}人不在您的小组" if one.others else ""
    names = wording.listed(person.name + _what_of_it(message, work, person) for person in one.named[:NAMES])
    return f"{counted.removesuffix('。')}：{names}{more}{others}。"


def _what_of_it(message: Message, work: Work, person: Person) -> str:
    """Which study, how many hours: what would be asked next."""
    house, today = message.house, message.today
    if message.slots["duty"] == "make_up":
        return f"（{wording.listed(wording.day(one.held_on) for one in study.owed(work, house, person, today))}）"
    if message.slots["duty"] != "hours" or _year(message) != today.year:
        return ""
    had, needed = records.study_hours(work, house, person, date(today.year, 1, 1), today, today)
    return f"（差{wording.number(rounded(needed - had))}学时）" if needed is not None and needed > had else ""


def _not_asked_for(branch: str) -> str:
    return f"今年的标准没有这项要求，{branch}没有可以核对的名单。"
