"""5号的志愿服务漏了刘洋, 撤销8号的培训: a service, a training or a talk on record is put right [decision 252]."""

from dataclasses import replace

from bot import wording
from bot.affairs import book_entries
from bot.affairs.book_entries import Booked
from bot.chat import Reply
from bot.conversation.book_entry import BOOK_ENTRY, NOW, PUT_RIGHT, WAS
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain import permissions
from bot.domain.book_entry import BOOK_NAMES, ONLY_STRUCK_OUT, BookEntry, WhichBook
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

_OR_CORRECT = "只是记错了一处的，直接说对的就行。"


@routes.on(
    Intent.AMEND,
    title="更正志愿服务、培训、谈话的登记",
    about=BOOK_ENTRY,
    audience=Audience.BRANCH,
    in_group=wording.IN_PRIVATE,
)
def put_right(message: Message, work: Work) -> Reply | Proposal | Question:
    standing = book_entries.within_reach(work, message.sender, message.today)
    was, now = _meant(message, standing, work), BookEntry.of(message.slots[NOW])
    if isinstance(was, Reply):
        return was
    if now.speakers and message.sender.name not in now.speakers:
        return Reply(
            f"没有改：谈心谈话由谈话人本人更正，请{now.speakers[0]}同志跟我说一声。"
            f"整条不要的话，请说“{_how_to_strike_out(was.entry)}”。"
        )
    if now == was.entry:
        return Question(
            f"现在记的是{wording.book_entry(now)}。请问哪里不对？直接说对的就行，整条不要请说“删掉”。"
        )
    if other := book_entries.in_its_way(standing, was, now):
        return Reply(
            f"没有改：已经有一条{wording.book_entry(other)}。是登重了的话，请书记说“{_how_to_strike_out(was.entry)}”。"
        )
    if work.ratings.published(now.on.year):
        return _too_late(now)
    with work.savepoint(keep=message.confirmed):
        book_entries.put_right(work, message.house, message.sender, was, now, message.at)
    if message.confirmed:
        return Reply(f"{PUT_RIGHT}{wording.book_entry(now)}。", done="已更正")
    gone = [one for one in was.entry.people if one not in now.people and one != message.sender.name]
    note = f"改后是{wording.book_entry(now)}。" + f"会告知{wording.listed(gone)}。" * bool(
        gone and not now.speakers
    )
    return Proposal(f"更正{_title(was.entry)}", _changes(was.entry, now), message.slots, note)


@routes.on(
    Intent.REVOKE,
    title="撤销志愿服务、培训、谈话的登记",
    about=BOOK_ENTRY,
    audience=Audience.BRANCH,
    in_group=wording.IN_PRIVATE,
)
def strike_out(message: Message, work: Work) -> Reply | Proposal:
    by = message.sender
    named = message.slots[WAS]["people"] if message.slots[WAS]["book"] == WhichBook.MAKE_UP else ()
    was = _meant(message, book_entries.within_reach(work, by, message.today, named), work)
    if isinstance(was, Reply):
        return was
    if not permissions.may_strike_out(by, by.branch, message.today):
        secretary = message.roster.secretary(by.branch, message.today)
        return Reply(
            f"没有撤销：整条撤销由支部书记或副书记办理，请{wording.comrade(secretary) if secretary else '书记'}"
            f"跟我说“{_how_to_strike_out(was.entry)}”。{_OR_CORRECT * _can_be_corrected(was.entry)}"
        )
    with work.savepoint(keep=message.confirmed):
        book_entries.strike_out(work, message.house, by, was, message.at)
    if message.confirmed:
        return Reply(f"已撤销：{wording.book_entry(was.entry)}。撤错了的话，请重新登记。", done="已撤销")
    note = "撤销后这一次不再计入，会告知记在名下的同志。" + _OR_CORRECT * _can_be_corrected(was.entry)
    return Proposal(f"撤销{_title(was.entry)}", _facts(was.entry), message.slots, note)


def _meant(message: Message, standing: list[Booked], work: Work) -> Booked | Reply:
    shown = BookEntry.of(message.slots[WAS])
    found = book_entries.as_shown(standing, shown)
    if found is None:
        return Reply(f"没有改：{_title(shown)}刚才有人改过或撤销了。还要改的话，请再说一遍。")
    return _too_late(shown) if work.ratings.published(shown.on.year) else found


def _can_be_corrected(entry: BookEntry) -> bool:
    return entry.book not in ONLY_STRUCK_OUT


def _too_late(entry: BookEntry) -> Reply:
    return Reply(f"没有改：{entry.on.year}年度的评定结果已经公布，那一年的登记有误请找机关党委办公室。")


def _title(entry: BookEntry) -> str:
    return f"{wording.day(entry.on)}{BOOK_NAMES[entry.book]}"


def _how_to_strike_out(entry: BookEntry) -> str:
    whose = f"{entry.speakers[0]}和{entry.people[0]}" if entry.speakers and entry.people else ""
    if entry.book in ONLY_STRUCK_OUT:
        return f"撤销{wording.listed(entry.people)}{wording.day(entry.on)}的{BOOK_NAMES[entry.book][-2:]}"
    return f"撤销{wording.day(entry.on)}{whose}的{BOOK_NAMES[entry.book]}"


def _facts(entry: BookEntry) -> tuple[tuple[str, str], ...]:
    people = {WhichBook.TALK: "谈话对象", WhichBook.MICRO_LECTURE: "主讲人"}.get(entry.book, "参加人")
    people = "名单" if entry.book in ONLY_STRUCK_OUT else people
    is_a_class = entry.book is WhichBook.TRAINING
    hours = f"{wording.number(entry.hours)}{'' if is_a_class else '小时'}" if entry.hours else ""
    facts = (
        ("谈话人", wording.listed(entry.speakers)),
        (people, wording.listed(entry.people)),
        ("学时" if is_a_class else "时长", hours),
        ("班次" if is_a_class else "主题", entry.topic),
    )
    return tuple((name, value) for name, value in facts if value)


def _changes(was: BookEntry, now: BookEntry) -> tuple[tuple[str, str], ...]:
    before = dict(_facts(was))
    gone, new = (
        wording.listed(name for name in one.people if name not in other.people)
        for one, other in ((was, now), (now, was))
    )
    changes = [("日期", f"{wording.day(was.on)}改为{wording.day_of_week(now.on)}")] * (now.on != was.on)
    changes += [(verb, names) for verb, names in (("去掉", gone), ("加上", new)) if names]
    return tuple(changes) + tuple(
        (name, f"{before[name]}改为{value}" if name in before else value)
        for name, value in _facts(replace(now, people=(), speakers=()))
        if before.get(name) != value
    )
