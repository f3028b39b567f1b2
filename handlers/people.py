"""我们组都有谁, 组织委员是哪位, 怎么应到是17: what the roster knows, for those who may [privacy 1]."""

from calendar import monthrange
from collections.abc import Sequence
from datetime import date

from bot import wording
from bot.chat import Reply
from bot.conversation import waiting, whom
from bot.conversation.on_the_card import who_is_on_it
from bot.conversation.router import Message, Router
from bot.conversation.slots import branch_of
from bot.domain import permissions
from bot.domain.activity import Event
from bot.domain.people import OFFICE_NAMES, Branch, Office, Person, Role, Status
from bot.language.exactly.no_such_branch import NO_SUCH_BRANCH
from bot.language.exactly.of_himself import OWN_GROUP
from bot.language.exactly.which_ones import SET_UP, WITHOUT_A_POST
from bot.language.exactly.whose_post import HIS_POST, OF_THE_ORGAN
from bot.language.intents import Intent
from bot.language.marking.branches import ALL
from bot.store.work import Work

routes = Router()

MOST_BRANCHES = 40
IN_PRIVATE = "名单已私信您。"
_OF_THE_ORGAN = {
    Role.ORGAN_SECRETARY: "机关党委书记",
    Role.FULL_TIME_DEPUTY: "机关党委专职副书记",
    Role.ORGAN_OFFICE: "机关党委办公室联系人",
}


@routes.on(Intent.WHOAMI, title="支部和小组有谁", reads=True, about="members", in_group=IN_PRIVATE)
def members(message: Message, work: Work) -> Reply:
    del work
    if message.slots.get("branch") == ALL:
        return _of_all_branches(message)
    group = message.slots.get("group")
    people = [one for one in _members(message) if group in (None, one.group)]
    whose = f"{branch_of(message).name}{wording.group_name(group) if group else ''}"
    known = [one for one in _known(message, people) if message.sender.offices or message.sender.roles]
    known = [] if known == [message.sender] != people else known  # he would seem to be the whole group
    rest = [f"完整的名单可以问{whom.to_ask(message)}。"] if len(known) < len(people) else []
    return Reply("\n".join([f"{whose}{_counted(people)}。", *_by_group(known), *rest]))


@routes.on(Intent.WHOAMI, title="我在哪个党小组", reads=True, about=OWN_GROUP)
def own_group(message: Message, work: Work) -> Reply:
    del work
    by = message.sender
    if by.group is None:
        return Reply(f"您在{by.branch}，名册上没有给您分党小组。", aside=wording.IN_PRIVATE)
    leaders = [
        "您" if one == by else wording.comrade(one)
        for one in message.roster.members(by.branch, message.today)
        if one.group == by.group and Office.GROUP_LEADER in one.offices_on(message.today)
    ]
    led = f"，组长是{wording.listed(leaders)}" if leaders else ""
    return Reply(f"您在{by.branch}{wording.group_name(by.group)}{led}。", aside=wording.IN_PRIVATE)


@routes.on(Intent.WHOAMI, title="没有这个支部", reads=True, about=NO_SUCH_BRANCH)
def no_such_branch(message: Message, work: Work) -> Reply:
    del work
    return Reply(
        f"名册里的{len(message.roster.branches)}个支部中没有“{message.slots['called']}”，请核对后再说一遍。"
    )


@routes.on(Intent.WHOAMI, title="预备期什么时候满", reads=True, about="probation_ends", in_group=IN_PRIVATE)
def probation_ends(message: Message, work: Work) -> Reply:
    """A year after the day that the roster has for his joining; whether he has been confirmed is for the roster to say."""
    del work
    by, today = message.sender, message.today
    members = (one for one in message.roster.people if one.branch_on(today) is not None)
    people = [
        one
        for one in members
        if one.status is not Status.FULL and permissions.may_read_records(by, one, today)
    ]
    if not people:
        return Reply("您能查的同志里，名册上没有预备党员。")
    people.sort(key=lambda one: one.joined_party_on or date.max)
    lines = (f"{one.branch} {one.name}：{_probation_ends(one)}" for one in people)
    return Reply(
        "\n".join(
            [
                f"名册上的预备党员{len(people)}人：",
                *lines,
                "预备期一年，按名册的入党日期算；有延长的以支部决议为准。",
            ]
        )
    )


def _probation_ends(person: Person) -> str:
    joined = person.joined_party_on
    if joined is None:
        return "名册里没有入党日期"
    return f"{joined.year + 1}年{joined.month}月{min(joined.day, monthrange(joined.year + 1, joined.month)[1])}日期满"


@routes.on(Intent.WHOAMI, title="预备党员有谁", reads=True, about="probationary", in_group=IN_PRIVATE)
def probationary(message: Message, work: Work) -> Reply:
    del work
    if permissions.may_rank(message.sender) and not message.sender.offices:
        many = sum(
            one.status is not Status.FULL and one.branch_on(message.today) is not None
            for one in message.roster.people
        )
        return Reply(f"各支部共有预备党员{many}人。名单在花名册的“党员身份”一栏，请说“导出花名册”。")
    people = [one for one in _members(message) if one.status is not Status.FULL]
    names = wording.listed(one.name for one in _known(message, people))
    rest = f"完整的名单可以问{whom.to_ask(message)}。" if len(_known(message, people)) < len(people) else ""
    return Reply(f"{branch_of(message).name}有预备党员{len(people)}人{f'：{names}' if names else ''}。{rest}")


@routes.on(Intent.WHOAMI, title="支委和组长是谁", reads=True, about="officers", in_group=IN_PRIVATE)
def officers(message: Message, work: Work) -> Reply:
    del work
    if message.slots.get("branch") == ALL or len(message.slots.get("branches", ())) > 1:
        return _officers_of_each(message)
    people = sorted(_members(message), key=lambda one: one.group or 0)
    held = [(one, office) for office in Office for one in people if office in one.offices_on(message.today)]
    post, group = message.particulars.one_post, message.slots.get("group")
    asked = [
        (one, office)
        for one, office in held
        if post
        and post in OFFICE_NAMES[office]
        and (office is not Office.GROUP_LEADER or group in (None, one.group))
    ]
    lines = [f"{_post(one, office)}：{one.name}" for one, office in asked or held]
    return Reply("\n".join([f"{branch_of(message).name}：", *(lines or ["名册里还没有登记职务。"])]))


@routes.on(Intent.WHOAMI, title="哪些支部没有这个职务", reads=True, about=WITHOUT_A_POST, in_group=IN_PRIVATE)
def without_a_post(message: Message, work: Work) -> Reply:
    del work
    permissions.require_overseeing(message.sender)
    office, roster = _post_named(message), message.roster
    lacking = [one.name for one in roster.branches if not _holders(message, one.name, office)]
    if not lacking:
        return Reply(f"按名册，{len(roster.branches)}个支部都有{OFFICE_NAMES[office]}。")
    names = wording.listed(lacking[:MOST_BRANCHES]) + "等" * (len(lacking) > MOST_BRANCHES)
    return Reply(f"按名册，没有{OFFICE_NAMES[office]}的支部{len(lacking)}个：{names}。")


@routes.on(Intent.WHOAMI, title="支部设置", reads=True, about=SET_UP)
def set_up(message: Message, work: Work) -> Reply:
    """Whether there is a committee and how many groups; that is also why some branches have none of their meetings."""
    del work
    roster, is_of_committees = message.roster, message.slots["event"] == Event.COMMITTEE_MEETING
    if message.slots.get("branch") != ALL:
        named = [one for one in roster.branches if one.name in message.slots.get("branches", ())]
        return Reply("\n".join(map(_how_it_is_set_up, named or [branch_of(message)])))
    permissions.require_overseeing(message.sender)
    without = [
        one.name for one in roster.branches if not (one.has_committee if is_of_committees else one.groups)
    ]
    has, has_not = ("设了支委会", "没有设支委会") if is_of_committees else ("分了党小组", "没有分党小组")
    groups = f"，共{sum(one.groups for one in roster.branches)}个" * (not is_of_committees)
    names = wording.listed(without[:MOST_BRANCHES]) + "等" * (len(without) > MOST_BRANCHES)
    others = f"{has_not}的{len(without)}个：{names}。" * bool(without)
    return Reply(f"按名册，{len(roster.branches) - len(without)}个支部{has}{groups}。{others}")


def _how_it_is_set_up(branch: Branch) -> str:
    committee = "设有支委会" if branch.has_committee else "没有设支委会"
    groups = f"分{branch.groups}个党小组" if branch.groups else "没有分党小组"
    return f"按名册，{branch.name}{committee}，{groups}。"


@routes.on(Intent.WHOAMI, title="某人的职务", reads=True, about=HIS_POST, in_group=IN_PRIVATE)
def his_post(message: Message, work: Work) -> Reply:
    """Who holds a post is known to all; of anybody else nothing is told."""
    del work
    person = message.roster.person(message.slots["account"]) or message.sender
    posts = [
        f"{person.branch}{_post(person, one)}" for one in Office if one in person.offices_on(message.today)
    ]
    posts += [name for role, name in _OF_THE_ORGAN.items() if role in person.roles]
    whom = wording.comrade(person)
    return Reply(f"{whom}是{wording.listed(posts)}。" if posts else f"名册上没有记{whom}的党内职务。")


@routes.on(Intent.WHOAMI, title="机关党委有谁", reads=True, about=OF_THE_ORGAN, in_group=IN_PRIVATE)
def of_the_organ(message: Message, work: Work) -> Reply:
    del work
    here = [one for one in message.roster.people if not one.has_left(message.today)]
    holders = {name: [one.name for one in here if role in one.roles] for role, name in _OF_THE_ORGAN.items()}
    lines = [f"{name}：{wording.listed(names)}" for name, names in holders.items() if names]
    return Reply("\n".join(lines) or "名册里还没有登记机关党委的同志。")


@routes.on(Intent.WHOAMI, title="应到人数怎么来的", reads=True, about="expected", in_group=IN_PRIVATE)
def expected(message: Message, work: Work) -> Reply:
    people, branch, today = _members(message), branch_of(message).name, message.today
    card = waiting.current(message, work)
    if card is not None and card.shown and (told := who_is_on_it(message, waiting.waits(card).readings[0])):
        return Reply(told)
    due = message.roster.due(branch, today)
    left_out = [
        f"{one.name}（{wording.why_not_due(one, today)}）"
        for one in _known(message, people)
        if one not in due
    ]
    who = f"：{wording.listed(left_out)}" if left_out else ""
    return Reply(
        f"{branch}有党员{len(people)}人，应到{len(due)}人。流动在外和经批准免于参加的不算应到{who}。\n"
        f"请假的仍算应到；支委会只算支委，小组会只算本组。名册有误请找{whom.office(message)}。"
    )


def _officers_of_each(message: Message) -> Reply:
    """各支部的组织委员: the post that is named, else the secretaries."""
    permissions.require_overseeing(message.sender)
    office = _post_named(message)
    branches = message.slots.get("branches") or [one.name for one in message.roster.branches]
    lines = [f"{OFFICE_NAMES[office]}："] + [
        f"{branch}：{wording.listed(_holders(message, branch, office)) or '名册里没有'}"
        for branch in branches[:MOST_BRANCHES]
    ]
    return Reply("\n".join([*lines, *["其余的请说“导出花名册”。"] * (len(branches) > MOST_BRANCHES)]))


def _post_named(message: Message) -> Office:
    return next((one for one in Office if OFFICE_NAMES[one] in message.particulars.posts), Office.SECRETARY)


def _holders(message: Message, branch: str, office: Office) -> list[str]:
    today = message.today
    return [one.name for one in message.roster.members(branch, today) if office in one.offices_on(today)]


def _of_all_branches(message: Message) -> Reply:
    permissions.require_overseeing(message.sender)
    each = {
        one.name: list(message.roster.members(one.name, message.today)) for one in message.roster.branches
    }
    everybody = [person for people in each.values() for person in people]
    counts = wording.listed(f"{name}{len(people)}人" for name, people in list(each.items())[:MOST_BRANCHES])
    more = "等" if len(each) > MOST_BRANCHES else ""
    return Reply(f"{len(each)}个支部共{_counted(everybody)}。\n{counts}{more}。\n要名单请说“导出花名册”。")


def _counted(people: Sequence[Person]) -> str:
    probationary = sum(one.status is not Status.FULL for one in people)
    return f"有党员{len(people)}人" + (f"，其中预备党员{probationary}人" if probationary else "")


def _members(message: Message) -> list[Person]:
    branch = branch_of(message).name
    permissions.require_reading_total(message.sender, branch, message.today)
    return list(message.roster.members(branch, message.today))


def _known(message: Message, people: Sequence[Person]) -> list[Person]:
    """Names of the own branch only: who looks at another's does so on a page, where it is logged."""
    by, today = message.sender, message.today
    return [one for one in people if one.branch == by.branch and permissions.may_read_records(by, one, today)]


def _by_group(people: Sequence[Person]) -> list[str]:
    return [
        (f"{wording.group_name(group)}：" if group else "")
        + wording.listed(one.name for one in people if one.group == group)
        for group in sorted({one.group for one in people}, key=lambda group: group or 0)
    ]


def _post(person: Person, office: Office) -> str:
    if office is Office.GROUP_LEADER and person.group:
        return f"{wording.group_name(person.group)}组长"
    return OFFICE_NAMES[office]
