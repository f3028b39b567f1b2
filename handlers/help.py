"""帮助, 我是谁, what is kept. The help is written from the routes and from what is going on."""

from collections.abc import Iterable, Sequence
from datetime import date

from bot import wording
from bot.chat import Reply
from bot.conversation import quoting, whom
from bot.conversation.router import Audience, Message, Route, Router
from bot.conversation.useful import ORGAN_ROLES, useful_now
from bot.domain import permissions
from bot.domain.people import OFFICE_NAMES, ROLE_NAMES, STATUS_NAMES, Office, Person, Role, Status
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.store.work import Work

routes = Router()

INSPECTING = frozenset({Role.INSPECTOR, Role.FULL_TIME_DEPUTY, Role.ORGAN_OFFICE})
NAMED = 9


@routes.on(Intent.HELP, title="帮助", examples=("帮助",), reads=True)
def show_help(message: Message, work: Work) -> Reply:
    known = _routes_for(message)
    topic = message.slots.get("topic", "")
    about = [
        route for route in known if len(route.title) > len(topic) and message.particulars.names(route.title)
    ]
    about = about or [route for route in known if route.title == topic]
    about = about or [route for route in known if topic and _is_about(route, topic)]
    if about:
        return Reply(
            "\n".join(f"{route.title}：直接跟我说就行，如{_quoted(route.examples)}" for route in about)
        )
    quoted = quoting.if_asked(message, work) if not topic else None
    if quoted is None and message.tap is None and not message.says(Cue.OF_THE_BOT):
        return Reply(
            f"这个我不知道，可以问{whom.to_ask(message)}。想知道我能办什么，请说“帮助”。",
            aside="这个我不知道，联系人已私信给您。",
        )
    return quoted or Reply(
        "\n".join(
            [
                _greeting(message),
                *(f"· “{hint.says}”" for hint in useful_now(message, work)),
                _also([route.title for route in known]),
                _closing(),
            ]
        )
    )


@routes.on(Intent.WHOAMI, title="我是谁", examples=("我是谁",), reads=True)
def who_am_i(message: Message, work: Work) -> Reply:
    del work
    if "name" in message.slots:
        return _somebody(message)
    person = message.sender
    posts = [*_offices(person, message), *(ROLE_NAMES[role] for role in Role if role in person.roles)]
    group = f"{wording.group_name(person.group)}，" if person.group else ""
    held = f"，{wording.listed(posts)}" if posts else ""
    leaders = [
        one.name
        for one in message.roster.members(person.branch, message.today)
        if one != person
        and one.group == person.group
        and Office.GROUP_LEADER in one.offices_on(message.today)
    ]
    held += f"；组长是{wording.listed(leaders)}" if leaders and message.says(Cue.GROUP_LEADER) else ""
    if person.branch and person not in message.roster.due(person.branch, message.today):
        held += f"；{wording.why_not_due(person, message.today)}，不算应到"
    return Reply(
        f"您是{person.name}同志，{person.branch}，{group}{STATUS_NAMES[person.status]}党员{held}。\n"
        f"{_joined(message) if message.says(Cue.JOINING) or 'what' in message.slots else ''}"
        "信息有误请联系支部书记或机关党委办公室更正。",
        aside="您的信息已私信您。",
    )


def _somebody(message: Message) -> Reply:
    """Branch and offices are no secret among one's own and from the committee; the rest is for who keeps his records."""
    by, today = message.sender, message.today
    known = [
        one for one in message.roster.named(message.slots["name"]) if by.roles or one.branch == by.branch
    ]
    lines = []
    for person in known:
        facts = [
            person.branch,
            *([wording.group_name(person.group)] if person.group else []),
            *_offices(person, message),
        ]
        if permissions.may_read_records(by, person, today):
            facts.append(f"{STATUS_NAMES[person.status]}党员")
            facts += (
                [f"{wording.full_day(person.joined_party_on)}入党"]
                if person.joined_party_on and (person.status is not Status.FULL or message.says(Cue.JOINING))
                else []
            )
            facts += _on_probation_until(person, today) if message.says(Cue.JOINING) else []
        lines.append(f"{wording.comrade(person)}：{'，'.join(facts)}。")
    return Reply("\n".join(lines) or f"别的支部的同志请问{whom.office(message)}。", aside=wording.IN_PRIVATE)


@routes.on(Intent.PRIVACY, title="数据说明", examples=("你们存了我什么",), reads=True)
def privacy(message: Message, work: Work) -> Reply:
    del work
    misses = "没有听懂的话去掉姓名后留下，用来教助手。" if message.house.keeps_misses else ""
    if message.says(Cue.DOES_WITHOUT):
        return Reply(
            f"可以的，{wording.comrade(message.sender)}。您不必使用，签到、请假和学习由书记代为登记，对您没有任何影响。"
            "已登记的可以回复“我的记录”查看，有误请告诉书记更正。"
        )
    return Reply(
        f"{wording.comrade(message.sender)}，这里只保存您的姓名、账号、所在支部和小组、党内职务，以及签到、请假（只记类别）、补学、学习和谈话登记。"
        f"不保存身份证号、电话、住址、病情、谈话内容和位置；您作为整改佐证发来的材料，随整改记录保存；您自己定的提醒，发给您以后按期清除。{misses}\n"
        "本人、本支部书记和机关党委按职责可以查看；系统管理员看不到出勤内容。\n"
        "回复“我的记录”可以查看，有误请告诉书记更正。不想使用也可以，由书记代为登记，对您没有影响。"
    )


@routes.on(Intent.REFUSE_SECRET, title="涉密内容不接收")
def refuse_secret(message: Message, work: Work) -> Reply:
    del message, work
    return Reply("您发送的内容可能含有不宜在此传输的信息，没有保存。请通过单位内网办理。")


def _on_probation_until(person: Person, today: date) -> list[str]:
    """Whether it was extended the roster does not know."""
    on = person.joined_party_on
    if on is None or person.status is Status.FULL or (on.year + 1, on.month) < (today.year, today.month):
        return []
    return [f"预备期一年，到{on.year + 1}年{on.month}月"]


def _joined(message: Message) -> str:
    """What the roster knows; when somebody becomes a full member his branch decides."""
    on = message.sender.joined_party_on
    known = f"名册上的入党日期是{on.year}年{wording.day(on)}。" if on else "名册上没有您的入党日期。"
    if message.sender.status is Status.FULL:
        return f"{known}{'党龄从转正之日算起。' if message.says(Cue.YEARS_IN_THE_PARTY) else ''}\n"
    return f"{known}预备期一年；转正的时间和材料请问{whom.to_ask(message)}。\n"


def _routes_for(message: Message) -> list[Route]:
    """The routes that are named to this person: those of his offices and roles first."""
    mine = {Audience.EVERYONE}
    if message.sender.offices_on(message.today):
        mine.add(Audience.BRANCH)
    if message.sender.roles & ORGAN_ROLES:
        mine.add(Audience.ORGAN)
    if Role.FULL_TIME_DEPUTY in message.sender.roles:
        mine.add(Audience.DEPUTY)
    if message.sender.roles & INSPECTING:
        mine.add(Audience.INSPECTION)
    named = [r for r in message.routes if r.audience in mine and r.examples and r.intent is not Intent.HELP]
    return sorted(named, key=lambda route: route.audience is Audience.EVERYONE)


def _is_about(route: Route, topic: str) -> bool:
    return topic in route.title or route.title in topic or any(topic in example for example in route.examples)


def _offices(person: Person, message: Message) -> list[str]:
    held = person.offices_on(message.today)
    return [OFFICE_NAMES[office] for office in Office if office in held]


def _greeting(message: Message) -> str:
    return f"{wording.comrade(message.sender)}，直接说就行，不用记命令。现在可以说："


def _also(titles: Sequence[str]) -> str:
    more = "等" if len(titles) > NAMED else ""
    return f"还能办{wording.listed(titles[:NAMED])}{more}。想知道怎么说，可以问“怎么请假”。"


def _closing() -> str:
    return "说错了回复“撤销”。"


def _quoted(examples: Iterable[str]) -> str:
    return "".join(f"“{example}”" for example in examples)
