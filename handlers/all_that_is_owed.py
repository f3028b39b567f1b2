"""谁还欠什么: make-up study, talk, pledge, service and hours together, in the order of the roster [decision 119]."""

from datetime import date

from bot import wording
from bot.affairs import lacking, standings
from bot.affairs.lacking import Lacking
from bot.chat import Reply
from bot.conversation.all_that_is_owed import EVERYTHING
from bot.conversation.router import Audience, Message, Router
from bot.domain import permissions
from bot.domain.people import Person
from bot.domain.refusal import NotAllowed
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

_DUTIES = ("make_up", "talk", "pledge", "volunteering", "hours")


@routes.on(
    Intent.QUERY_MISSING,
    title="谁还欠什么",
    reads=True,
    audience=Audience.BRANCH,
    about=EVERYTHING,
    in_group=wording.IN_PRIVATE,
)
def all_that_is_owed(message: Message, work: Work) -> Reply:
    by, today = message.sender, message.today
    people = _asked_about(message)
    facts = standings.year_of(work, message.house, by, by.branch, today.year, today)
    lacks = [one for duty in _DUTIES for one in lacking.within(work, message.house, by, duty, facts, today)]
    talks = "" if permissions.may_read_talks(by, by.branch, today) else "\n谈心谈话还差谁，请问书记。"
    if "names" in message.slots:
        return Reply("\n".join(_of_one(one, lacks) for one in people) + talks)
    each = {one.what: [person.name for person in one.named if person in people] for one in lacks}
    lines = [
        f"{one.lack}（{len(its)}人）：{_some(its, people, today)}" for one in lacks if (its := each[one.what])
    ]
    head = f"{by.branch}{_circle(message, people)}{today.year}年"
    return Reply("\n".join([f"{head}还欠的：", *lines] if lines else [f"{head}没有谁欠着什么。"]) + talks)


def _asked_about(message: Message) -> list[Person]:
    """Those whose records he may read.

    Raises:
        NotAllowed: nobody's.
    """
    by, today, names = message.sender, message.today, message.slots.get("names")
    people = [
        one
        for one in message.roster.members(by.branch, today)
        if (one.name in names if names else message.circle.holds(one, today))
        and permissions.may_read_records(by, one, today)
    ]
    if not people or (not names and people == [by]):
        raise NotAllowed("支部书记、支委或本组党小组长")
    return people


def _of_one(person: Person, lacks: list[Lacking]) -> str:
    his = lacking.in_a_word([one for one in lacks if person in one.named])
    return f"{wording.comrade(person)}今年{his or '没有欠着的事'}。"


def _some(names: list[str], people: list[Person], today: date) -> str:
    asked = [one for one in people if not one.is_exempt(today)]
    return "全部" if len(names) == len(asked) > 1 else wording.listed(names)


def _circle(message: Message, people: list[Person]) -> str:
    groups = {one.group for one in people}
    is_a_group = len(groups) == 1 and message.branch.groups > 1
    return wording.group_name(people[0].group) if is_a_group and people[0].group else ""
