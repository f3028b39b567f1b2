"""Of the records that one message has made, the one that is named is put right, and not the last [decision 89]."""

from bot.conversation.completing import IN_ITS_PLACE, JUST, shown_in_its_place
from bot.conversation.own_record import done_since, made_with
from bot.conversation.record_named import in_detail, of_those_named, taking_back
from bot.conversation.router import Message
from bot.language.cards.filling import filled
from bot.language.context import of_one_breath
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.store.entry import OwnRecord
from bot.store.work import Work


def of_its_records(message: Message, said: Said, work: Work) -> Understanding | None:
    """None where the last message made one record, or these words are of none of them."""
    one, of_all = of_one_breath.pointing_at_one(said.source), of_one_breath.said_of_all(said.source)
    all_go = of_one_breath.all_go(said.source)
    last = work.own.last(message.sender.account, message.at - JUST) if one or of_all or all_go else None
    each = made_with(last, message.sender.account, work) if last is not None else []
    if len(each) < 2 or said.asks or any(entry.kind in ("activity", "signed_in") for entry in each):
        return None
    if done_since(message, work, each[0].recorded_at):
        return None
    if all_go:
        return Understanding((taking_back(each),))

    def marked(words: str) -> Said:
        return message.reader.marked(words, message.sender, message.at)

    if of_all and all(entry.leave for entry in each):
        return _all_leaves(message, marked(of_all), each)
    return of_those_named(message, marked(one), each, work) if one else None


def _all_leaves(message: Message, said: Said, each: list[OwnRecord]) -> Understanding | None:
    """One person's leaves of several days are not all moved to one."""
    now = [_as_it_is_now(message, said, one) for one in each]
    told = tuple(filter(None, now))
    are_apart = len({(one.slots.get("name"), one.slots.get("date"), one.slots.get("from")) for one in told})
    return Understanding(told) if are_apart == len(each) else None


def _as_it_is_now(message: Message, said: Said, own: OwnRecord) -> Reading | None:
    one = own.leave
    whose = message.roster.person(one.account) if one is not None else None
    if one is None or whose is None:
        return None
    days = {"date": one.start} if one.start == one.end else {"from": one.start, "to": one.end}
    name = whose.name if whose != message.sender else None
    before = reading(Intent.LEAVE, **days, event=one.event, reason=one.reason, name=name)
    now = filled(said.aside(), before)
    return shown_in_its_place(now, own) if now != before else None


def in_its_place(before: OwnRecord | None, work: Work, account: str) -> str:
    """For a card; it names the record where that is one of several."""
    if before is None:
        return ""
    return f"确认后代替{in_detail(before, work)}。" if made_with(before, account, work)[1:] else IN_ITS_PLACE
