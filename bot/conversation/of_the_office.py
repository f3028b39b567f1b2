"""Which branches an inspection is of, and what is said of a problem on record that resembles a new one [decision 88]."""

from collections.abc import Sequence

from bot.affairs import decisions
from bot.conversation.by_themselves import noted
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.language.context import of_the_office
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said, reading
from bot.language.slots.findings import severity_of
from bot.store.work import Work


def as_it_is_meant(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    if not message.sender.roles or not alone.readings or said.asks:
        return None
    first = alone.readings[0]
    if of_the_office.is_for_all_branches(said, alone.readings):
        return message.reader.closely(f"通知各支部：{message.text}", message.sender, message.at)
    if _opens_one(first) and (spared := of_the_office.spared(said)):
        rest = [one for one in _all(message) if one not in spared]
        return Understanding((_for(first, rest),)) if rest else None
    if first.intent in (Intent.ADD_FINDING, Intent.REOPEN_ITEM) and of_the_office.has_not_come_back(said):
        return noted("好的，没有反弹的不用登记，原来的销号不变。")
    called, words = (
        of_the_office.of_one_that_is_known(said) if first.intent is Intent.ADD_FINDING else ("", "")
    )
    if called and any(
        of_the_office.is_called(called, one.item.problem)
        for one in work.cases.of_branch(first.slots.get("branch", ""))
    ):
        return message.reader.closely(words, message.sender, message.at)
    return _upheld_in_part(message, first, said, work)


def _upheld_in_part(message: Message, first: Reading, said: Said, work: Work) -> Understanding | None:
    """To uphold the objection would void the problem."""
    how = of_the_office.upheld_in_part(said.words)
    waiting = decisions.of(work, message.sender, message.today) if how else []
    disputed = [
        one.case.item.number
        for one in waiting
        if one.case.objection is not None and said.first(BRANCH) in (None, one.case.item.branch)
    ]
    meant = [one for one in disputed if str(first.slots.get("item", one)) == one]
    if len(meant) != 1:
        return None
    item = {"number": meant[0]}
    stands = reading(Intent.REFUSE, what="objection", item=item, note=f"问题保留，程度改为{how}")
    return Understanding(
        (shown_first(stands), reading(Intent.REGRADE_ITEM, item=item, severity=severity_of(how)))
    )


def for_other_branches(message: Message, said: Said, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """只查三支部和五支部; 再加上七支部: said to the card of an inspection."""
    if len(card) != 1 or not _opens_one(card[0]) or said.asks or said.first(BRANCH) is None:
        return ()
    slots = card[0].slots
    known = slots.get("branches") or [
        one for one in _all(message) if slots.get("branch", "all") in (one, "all")
    ]

    def named() -> Sequence[str]:
        told = message.reader.closely(f"启动检查，{said.words}", message.sender, message.at).readings[0]
        return told.slots.get("branches") or [*said.values(BRANCH)]

    now = of_the_office.scope(said, known, named)
    return (_for(card[0], now),) if now and now != known else ()


def _opens_one(one: Reading) -> bool:
    return one.intent is Intent.OPEN_INSPECTION and "what" not in one.slots


def _all(message: Message) -> list[str]:
    return [one.name for one in message.roster.branches]


def _for(inspection: Reading, branches: list[str]) -> Reading:
    return Reading(inspection.intent, {**inspection.slots, "branch": branches[0], "branches": branches})
