"""The studies and talks that the last message has written at once are rows too: each can be put right or taken back [decision 241]."""

from bot.conversation import waiting
from bot.conversation.completing import INSTEAD, as_said, shown_in_its_place
from bot.conversation.own_record import made_with
from bot.conversation.record_named import RECORDS, in_detail
from bot.conversation.router import Message
from bot.language.cards.shown import Shown
from bot.language.context import how_it_went
from bot.language.intents import Intent, Reading
from bot.language.marking.said import reading
from bot.store.entry import OwnRecord
from bot.store.work import Work

NONE = Shown((), (), is_in_sight=True)


def just_written(message: Message, work: Work) -> Shown:
    """Each as the card that would take its place. None of them unless their receipt is the last thing that he has seen."""
    last = work.inbox.last_answer(str(message.address), message.at - waiting.JUST)
    many = how_it_went.studies_and_talks_logged(last[0].text) if last else 0
    newest = work.own.last(message.sender.account, message.at - waiting.JUST) if many else None
    entries = made_with(newest, message.sender.account, work) if newest else []
    rows = [row for one in entries if (row := _in_its_place(one, message, work))]
    if len(rows) != many or len(entries) != many:
        return NONE
    return Shown(rows, [in_detail(one, work) for one in entries], is_in_sight=True)


def _in_its_place(entry: OwnRecord, message: Message, work: Work) -> Reading | None:
    if entry.talk is not None:
        names = [name for talk in work.studies.told_with(entry.talk) for name in talk.partners]
        return shown_in_its_place(reading(Intent.LOG_TALK, date=entry.talk.on, names=names), entry)
    study = as_said(entry, message) if entry.kind == "study" else None
    return study and shown_in_its_place(study, entry)


def taken_back(rows: list[Reading]) -> list[Reading]:
    return [Reading(Intent.REVOKE, {"what": RECORDS, RECORDS: [one.slots[INSTEAD] for one in rows]})] * bool(
        rows
    )
