"""Words that put right a service, a training or a talk on record, of whatever day [decision 252]. It is always shown first."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from bot import wording
from bot.affairs import book_entries, records
from bot.affairs.book_entries import Booked
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.completing import INSTEAD
from bot.conversation.handling import as_it_is_read, together
from bot.conversation.hearing import MustWrite
from bot.conversation.joining import joined
from bot.conversation.just_said import JUST
from bot.conversation.own_record import LATEST
from bot.conversation.record_named import taking_back
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_rather
from bot.conversation.spoken_of import shown_last
from bot.conversation.talk_again import WAS_ON
from bot.domain import permissions
from bot.domain.book_entry import ONLY_STRUCK_OUT, BookEntry, WhichBook
from bot.language.books import changes, people, pointing
from bot.language.context import how_it_went
from bot.language.intents import PEOPLE, Asked, Choice, Intent, Reading, Understanding
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.store.entry import OwnRecord
from bot.store.pendings import Pending
from bot.store.work import Work

BOOK_ENTRY, WAS, NOW = "book_entry", "entry_was", "entry_now"
"""What such a reading is about, and its slots."""
PUT_RIGHT, _TO_BE_CHECKED = "已更正：", "请核对这条登记："
CHOICES, LISTED = 3, 12
_NO_NEW_ENTRY = frozenset({Intent.OTHER, Intent.AMEND, Intent.REVOKE})
_OF_THE_BOOKS = _NO_NEW_ENTRY | {Intent.LOG_ACTIVITY, Intent.LOG_TALK}


def answered(message: Message, usual: Callable[[], Reply], work: Work, *, may_write: bool) -> Reply:
    """Nothing is written by it.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if WORDS in message.slots:  # 和张明说谈话改到明天: that is for him
        return usual()
    card = waiting.current(message, work)
    others = _second_tries(message, card if card and card.expires_at > message.at else None, work)
    if others and not may_write:
        raise MustWrite
    return or_rather(message, usual, others, work)


def _second_tries(message: Message, card: Pending | None, work: Work) -> list[SecondTry]:
    shown = _on_it(card) if card is not None else _spoken_of_last(message, work)
    if shown is None and not pointing.may_be_of_the_books(message.text):
        return []
    said = pointing.with_its_days(message.reader.marked(message.text, message.sender, message.at))
    if shown is not None and (more := _one_more_change(message, said, shown, card, work)):
        return more
    if pointing.asks_what_stands(said):
        return _what_stands(message, said, work)
    may_be = pointing.may_put_one_right(said) and not _is_of_its_card(said, card)
    return _of_the_one_meant(message, said, work) if may_be else []


def _of_the_one_meant(message: Message, said: Said, work: Work) -> list[SecondTry]:
    named = sorted(people.whose_it_is(said)) if WhichBook.MAKE_UP in pointing.kinds_named(said.words) else []
    if named and len(own := _make_ups_told_by_him(message, named, work)) == 1:
        return [SecondTry(_shows_no_card, partial(together, message, [taking_back(own)], work))]
    standing = book_entries.within_reach(work, message.sender, message.today, named)
    meant = pointing.meant(said, [one.entry for one in standing])[:CHOICES]
    if not meant:
        return _none_of_them(said, standing) if _keeps_books(message) else []
    is_fresh = _is_his_last(message, [one for one in standing if one.entry in meant], work)
    if pointing.is_of_another_day(said, meant[0]):
        return []
    if not is_fresh and not pointing.is_pointed_at(said, meant[0]) and _has_just_logged_one(message, work):
        return []  # 那4小时是志愿服务 is of that
    meant = [changes.of_whom(said, one) for one in meant]
    each = [changes.as_it_shall_be(said, one) for one in meant]
    if each[0] == meant[0] and not pointing.calls_it_wrong(said):
        return []
    is_needed = partial(_is_needed, meant[0], each[0], says_so=pointing.puts_right(said), is_fresh=is_fresh)
    if meant[0].speakers or meant[0].book is WhichBook.MAKE_UP or _keeps_books(message):
        return [
            SecondTry(is_needed, partial(as_it_is_read, message, _which(meant, each), work), _writes_nothing)
        ]
    if each[0] == replace(meant[0], people=(*meant[0].people, message.sender.name)):
        return [SecondTry(_has_done_nothing, partial(together, message, [_he_too(message, meant[0])], work))]
    is_his = not is_fresh and message.sender.name in meant[0].people
    return _to_his_secretary(message, meant[0], is_needed, work) if is_his else []


def _which(meant: Sequence[BookEntry], each: Sequence[BookEntry | None]) -> Understanding:
    readings = list(map(_reading, meant, each))
    choices = (
        Choice(wording.book_entry(one), readings=(its,)) for one, its in zip(meant, readings, strict=True)
    )
    return Understanding((readings[0],), Asked("请问是哪一条？", tuple(choices)) if meant[1:] else None)


def _is_of_its_card(said: Said, card: Pending | None) -> bool:
    """A service or a talk that waits for its yes is nearer than one on record, unless that is named by its day."""
    kinds = {one["intent"] for one in card.readings} if card is not None else set()
    return not kinds.isdisjoint((Intent.LOG_ACTIVITY, Intent.LOG_TALK)) and not pointing.has_its_own_day(said)


def _is_his_last(message: Message, meant: Sequence[Booked], work: Work) -> bool:
    """He has logged it within a day; to have put it right is another thing."""
    own = {
        fact
        for one in records.of_his_own(work, message.sender, message.at)
        for fact in (*one.books, *one.trainings, *(work.studies.told_with(one.talk) if one.talk else ()))
    }
    his = [one.entry for one in meant if not own.isdisjoint(one.facts)]
    answers = work.inbox.answers(str(message.address), message.at - records.REVOCABLE, LATEST) if his else []
    return any(all(not _is_its_receipt(answer.text, one) for answer, _ in answers) for one in his)


def _has_just_logged_one(message: Message, work: Work) -> bool:
    return work.own.last(message.sender.account, message.at - JUST) is not None


def _make_ups_told_by_him(message: Message, names: Sequence[str], work: Work) -> list[OwnRecord]:
    """Within a day."""
    whose = {
        one.account
        for one in message.roster.members(message.sender.branch, message.today)
        if one.name in names
    }
    own = records.of_his_own(work, message.sender, message.at)
    return [one for one in own if one.study and one.study.make_up_for and one.study.account in whose]


def _is_its_receipt(shown: str, entry: BookEntry) -> bool:
    return shown.startswith(f"{PUT_RIGHT}{wording.book_entry(entry)}")


def _is_needed(was: BookEntry, now: BookEntry | None, usual: Tried, *, says_so: bool, is_fresh: bool) -> bool:
    """What he has logged himself within a day he takes back, and puts right, in the usual way."""
    intents = {one.intent for one in usual.waits}
    if usual.reply.document is not None:
        return False  # 去掉志愿服务, of a sheet
    is_of_its_hours = (
        was.book is WhichBook.TRAINING and now is not None and replace(now, hours=was.hours) == was
    )
    if is_of_its_hours and any(
        one.slots.get("date") == str(was.on) and set(one.slots.get(PEOPLE, ())) == set(was.people)
        for one in usual.waits
    ):
        return False  # a class that is logged again takes its own place
    if not says_so:
        return (usual.is_poor and intents <= _NO_NEW_ENTRY) or Intent.AMEND in intents
    instead = [one for one in usual.waits if one.slots.keys() & {INSTEAD, WAS_ON}]
    is_of_strangers = any(set(one.slots.get(PEOPLE, was.people)).isdisjoint(was.people) for one in instead)
    is_of_strangers = is_of_strangers and now is not None and now.people == was.people
    has_its_way = usual.wrote or Intent.REVOKE in intents or (instead and not is_of_strangers)
    return not (is_fresh and has_its_way)


def _writes_nothing(second: Tried) -> bool:
    return not second.wrote


def _reading(was: BookEntry, now: BookEntry | None) -> Reading:
    slots = {"what": BOOK_ENTRY, WAS: was.kept()}
    return Reading(Intent.REVOKE, slots) if now is None else Reading(Intent.AMEND, {**slots, NOW: now.kept()})


# ---------------------------------------------------------------------- the entry before his eyes


def _on_it(card: Pending) -> Reading | None:
    waits = waiting.waits(card)
    is_ours = not waits.choices and [one.slots.get("what") for one in waits.readings] == [BOOK_ENTRY]
    return waits.readings[0] if is_ours else None


def _spoken_of_last(message: Message, work: Work) -> Reading | None:
    """He has just put it right, or a member has asked him to."""
    if not message.sender.offices:
        return None
    answers = work.inbox.answers(str(message.address), message.at - JUST, 2)
    shown = next((one.text for one, _ in answers if one.text != _NOT_UNDONE), "")
    shown = last if _TO_BE_CHECKED in (last := shown_last(message, work)) else shown
    if not shown.startswith(PUT_RIGHT) and _TO_BE_CHECKED not in shown:
        return None
    each = (one.entry for one in book_entries.within_reach(work, message.sender, message.today))
    return next(
        (_reading(one, one) for one in each if _is_its_receipt(shown, one) or _to_be_checked(one) in shown),
        None,
    )


def _one_more_change(
    message: Message, said: Said, shown: Reading, card: Pending | None, work: Work
) -> list[SecondTry]:
    was = BookEntry.of(shown.slots[WAS])
    so_far = BookEntry.of(shown.slots[NOW]) if NOW in shown.slots else was
    if was.book in ONLY_STRUCK_OUT or not pointing.goes_on_with(said, was, so_far):
        return []
    now = changes.as_it_shall_be(said, so_far, is_in_hand=True)
    if now is None and not changes.strikes_all_of_it(said, is_asked=card is not None and not card.shown):
        # to a card it is a no; and of the new records of a class or a talk, 撤销 would leave nothing
        is_new = card is None and was.book in (WhichBook.TRAINING, WhichBook.TALK)
        return [SecondTry(_is_of_nothing_else, lambda: Reply(_NOT_UNDONE), _writes_nothing)] * is_new
    is_said_again = card is not None and pointing.kinds_named(said.words) and pointing.puts_right(said)
    if now == so_far and not is_said_again:
        return []

    def answer() -> Reply:
        if card is not None:
            work.pending.drop(card.address)
        return together(message, [_reading(was, now)], work)

    def is_needed(usual: Tried) -> bool:
        may_be_new = card is None and not usual.is_poor and not pointing.puts_right(said)
        is_passed_back = card is None and [one.slots.get("to") for one in usual.waits] == ["passed_on"]
        return (is_passed_back or _is_of_nothing_else(usual)) and not may_be_new

    return [SecondTry(is_needed, answer, _writes_nothing)]


_NOT_UNDONE = "没有撤销：刚才的更正要改回去，请直接说对的内容；这一条整个不要了，请说“整条删掉”。"


def _is_of_nothing_else(usual: Tried) -> bool:
    is_done_beside_it = usual.wrote and bool(usual.waits)
    return usual.is_poor or (not is_done_beside_it and {one.intent for one in usual.waits} <= _OF_THE_BOOKS)


# ---------------------------------------------------------------------- where nothing can be changed


def _keeps_books(message: Message) -> bool:
    return permissions.may_keep_books(message.sender, message.sender.branch, message.today)


def _he_too(message: Message, entry: BookEntry) -> Reading:
    """That he has been there everybody says himself."""
    slots = {"activity": entry.book.value, "date": entry.on.isoformat(), "topic": entry.topic}
    return Reading(Intent.LOG_ACTIVITY, {**slots, PEOPLE: [message.sender.name]})


def _to_be_checked(entry: BookEntry) -> str:
    """A member is not shown who else is on it."""
    return f"{_TO_BE_CHECKED}{wording.book_entry(replace(entry, people=()))}"


def _to_his_secretary(
    message: Message, entry: BookEntry, is_needed: Callable[[Tried], bool], work: Work
) -> list[SecondTry]:
    """A member's word of an entry that has his name is passed on, once he has seen it."""
    secretary = message.roster.secretary(message.sender.branch, message.today)
    if secretary is None:
        return []
    words = f"{_to_be_checked(entry)}。{message.text}"
    passed_on = Reading(Intent.NOTIFY, {"words": words, "to": "passed_on", "names": [secretary.name]})

    def answer() -> Reply:
        card = together(replace(message, text=""), [passed_on], work)
        return joined([Reply("早先的登记由支部更正，我可以替您告诉书记。"), card])

    return [SecondTry(is_needed, answer)]


def _none_of_them(said: Said, standing: Sequence[Booked]) -> list[SecondTry]:
    """He is shown what there is of that kind; and no meeting is put right in its place."""
    books = pointing.kinds_named(said.words)
    if not books or books & ONLY_STRUCK_OUT or not pointing.puts_right(said):
        return []
    there = [wording.book_entry(one.entry) for one in standing if one.entry.book in books][:CHOICES]
    is_wrong = bool(there) and (pointing.calls_it_wrong(said) or pointing.strikes_out(said))

    def is_needed(usual: Tried) -> bool:
        is_of_a_meeting = [one.intent for one in usual.waits] == [Intent.AMEND] and said.event() is None
        return (is_of_a_meeting and pointing.has_its_own_day(said)) or (is_wrong and _has_done_nothing(usual))

    latest = (
        ("最近登记的是：", *there, "是其中一条的话，请连日期再说一遍。")
        if there
        else ("还没有登记的，请连日期和参加的人说一遍。",)
    )
    text = "什么也没有改：没有找到您说的那一条。" + "\n".join(latest)
    return [SecondTry(is_needed, lambda: Reply(text), _writes_nothing)]


def _shows_no_card(usual: Tried) -> bool:
    return not usual.wrote and not how_it_went.is_a_card(usual.reply.text)


def _has_done_nothing(usual: Tried) -> bool:
    return usual.is_poor or not (usual.wrote or usual.waits)


def _what_stands(message: Message, said: Said, work: Work) -> list[SecondTry]:
    def is_needed(usual: Tried) -> bool:
        is_taken_for_a_report = any(one.intent in {*_OF_THE_BOOKS, Intent.NOTIFY} for one in usual.waits)
        is_of_that_book = pointing.kinds_named(said.words) <= pointing.kinds_named(usual.reply.text)
        is_lost = how_it_went.has_no_answer(usual.reply.text) or not (is_of_that_book or usual.waits)
        return not (usual.wrote or usual.is_refused) and (is_lost or is_taken_for_a_report)

    def answer() -> Reply:
        found = list(map(wording.book_entry, pointing.asked_for(said, _his_to_read(message, work))))
        more = [f"一共{len(found)}条，这是最近的{LISTED}条。"] * (len(found) > LISTED)
        return Reply(
            "\n".join(["登记的是：" if _keeps_books(message) else "您名下登记的是：", *found[:LISTED], *more])
            if found
            else "",
            aside=wording.IN_PRIVATE,
        )

    return [SecondTry(is_needed, answer, lambda second: bool(second.reply.text))]


def _his_to_read(message: Message, work: Work) -> list[BookEntry]:
    """A member reads of nobody but himself [privacy 1]."""
    each = [one.entry for one in book_entries.within_reach(work, message.sender, message.today)]
    if _keeps_books(message):
        return each
    himself = (message.sender.name,)
    return [
        one if one.speakers else replace(one, people=himself)
        for one in each
        if one.speakers or himself[0] in one.people
    ]
