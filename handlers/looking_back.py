"""书记跟于到谈过没有, 上回志愿服务谁去了: the talks and the voluntary service that have been logged."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot import wording
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.handling import together
from bot.conversation.router import Message, Router
from bot.conversation.slots import branch_of, period_of
from bot.domain import permissions
from bot.domain.activity import Talk
from bot.domain.ledger import SERVICE_NAMES, Service, ServiceKind
from bot.domain.people import Person
from bot.language.intents import Intent, Reading
from bot.store.work import Work

routes = Router()

LINES = 10


@routes.on(Intent.QUERY_MISSING, title="谈过哪些话", reads=True, about="talked")
def talked(message: Message, work: Work) -> Reply:
    """Who with whom is for those who spoke, and for the secretary and his deputy [privacy 3]."""
    by, (first, last) = message.sender, _asked_of(message)
    named = list(message.slots.get("names", ()))
    if not named and message.slots.get("branch", by.branch) != by.branch:
        lacking = Reading(Intent.QUERY_MISSING, {"branch": message.slots["branch"], "duty": "talk"})
        covered = together(message, [lacking], work)
        return replace(
            covered, text=f"谈了几次只有本支部的书记、副书记能看，别人能看的是还差几人。\n{covered.text}"
        )
    reads_all = permissions.may_read_talks(by, by.branch, message.today)
    if not reads_all and named and by.name not in named:
        return Reply("别人之间的谈话，只有书记、副书记能看。您自己的可以问“我的谈心谈话记录”。")
    meant = named or ([] if reads_all else [by.name])
    found = [
        one
        for one in work.studies.talks(by.branch, first, last)
        if _is_between(one, meant) and (reads_all or _is_between(one, [by.name]))
    ]
    whose = "与".join(meant) if len(meant) == 2 else wording.listed(meant) or by.branch
    lines = [
        f"{whose}{wording.stretch(first, last)}已登记谈心谈话{len(found)}次。",
        _by_whom(found) if not meant else "",
        "最近的：" * (len(found) > LINES),
        *(
            f"{wording.day(one.on)}{wording.listed(one.speakers)}与{wording.listed(one.partners)}"
            for one in sorted(found, key=lambda one: one.on)[-LINES:]
        ),
        "" if reads_all or by.name in named else "别人之间的谈话，只有书记、副书记能看。",
    ]
    return Reply("\n".join(filter(None, lines)), aside=wording.IN_PRIVATE)


def _is_between(talk: Talk, meant: Sequence[str]) -> bool:
    """Two who are named spoke with each other; of more, each with whomever."""
    took_part = [name in (*talk.speakers, *talk.partners) for name in meant]
    return all(took_part) if len(meant) <= 2 else any(took_part)


def _by_whom(talks: Sequence[Talk]) -> str:
    led = Counter(name for one in talks for name in one.speakers)
    return f"谈话人：{wording.listed(f'{name}{many}次' for name, many in led.items())}。" if led else ""


@routes.on(Intent.QUERY_MISSING, title="做过哪些志愿服务", reads=True, about="served")
def served(message: Message, work: Work) -> Reply:
    """Names only of those whose records he may read."""
    branch, (first, last), today = branch_of(message).name, _asked_of(message), message.today
    permissions.require_reading_total(message.sender, branch, today)
    members = list(message.roster.members(branch, today))
    readable = [one for one in members if permissions.may_read_records(message.sender, one, today)]
    meant = _meant(message, members)
    if message.slots.get("names") and not meant:  # the branch's figures would pass for his
        return Reply(f"别的支部同志的记录，请在网页上看，或问{whom.office(message)}。")
    if any(one not in readable for one in meant):
        return Reply("别人参加了哪些，只有支委和本组的党小组长能看。支部做过哪些，可以问“支部的志愿服务”。")
    found = sorted(
        (
            one
            for one in work.ledger.of_branch(Service, branch)
            if first <= one.on <= last and (not meant or _of(one, meant))
        ),
        key=lambda one: one.on,
    )
    counted = [_only(one, meant) if meant else one for one in found if one.kind is ServiceKind.VOLUNTEERING]
    group = message.slots.get("group")
    whose = wording.listed(message.slots.get("names", ())) or (wording.group_name(group) if group else branch)
    so_many = f"已登记{wording.services(counted)}" if counted else "没有志愿服务的登记"
    head = f"{whose}{wording.stretch(first, last)}{so_many}。"
    if found and not counted:
        head = f"{whose}{wording.stretch(first, last)}没有志愿服务的登记，另有："
    latest = {one.kind: one for one in found}
    lines = [_line(one, readable if one is latest[one.kind] and not meant else ()) for one in found[-LINES:]]
    return Reply("\n".join([head, *lines]), aside=wording.IN_PRIVATE if meant or readable[1:] else "")


@routes.on(Intent.QUERY_MISSING, title="讲过哪些微党课", reads=True, about="micro_lectures")
def micro_lectures(message: Message, work: Work) -> Reply:
    branch, (first, last), today = branch_of(message).name, _asked_of(message), message.today
    permissions.require_reading_total(message.sender, branch, today)
    members = message.roster.members(branch, today)
    readable = [one for one in members if permissions.may_read_records(message.sender, one, today)]
    logged = sorted(work.ledger.of_branch(Service, branch), key=lambda one: one.on)
    found = [one for one in logged if first <= one.on <= last and one.kind is ServiceKind.MICRO_LECTURE]
    head = f"{branch}{wording.stretch(first, last)}已登记微党课{len(found)}次。"
    return Reply(
        "\n".join([head, *(_line(one, readable) for one in found[-LINES:])]), aside=wording.IN_PRIVATE
    )


def _meant(message: Message, members: Sequence[Person]) -> list[Person]:
    """Nobody, where it is asked of the branch."""
    names, group = message.slots.get("names"), message.slots.get("group")
    return [one for one in members if (one.name in names if names else group and one.group == group)]


def _of(service: Service, people: Sequence[Person]) -> tuple[str, ...]:
    return tuple(one.name for one in people if one.name in service.participants)


def _only(service: Service, people: Sequence[Person]) -> Service:
    return replace(service, participants=_of(service, people))


def _line(one: Service, readable: Sequence[Person]) -> str:
    names = _of(one, readable)
    who = f"（{wording.listed(names)}{'等' * (len(names) < len(one.participants))}）" if names else ""
    return f"{wording.day(one.on)}{SERVICE_NAMES[one.kind]}，{len(one.participants)}人{who}，{one.topic or '没有登记主题'}"


def _asked_of(message: Message) -> tuple[date, date]:
    year = message.today.year
    return period_of(message) or (date(year, 1, 1), date(year, 12, 31))
