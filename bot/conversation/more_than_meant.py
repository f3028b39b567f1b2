"""撤销 alone is shown first where it would take more, or something else, than what was just done [decision 72]."""

from dataclasses import replace
from datetime import date, datetime, timedelta

from bot import wording
from bot.conversation import last_question
from bot.conversation.in_a_group import last_was_done_elsewhere
from bot.conversation.just_said import JUST
from bot.conversation.last_exchange import AT_ONCE
from bot.conversation.own_record import described, done_since
from bot.conversation.router import Message, Proposal
from bot.conversation.waiting import LAST_FEW
from bot.domain.ledger import Dues, Pledge, Service
from bot.language.context import replies
from bot.language.context.how_it_went import is_a_receipt, was_known_already
from bot.language.context.known_words.undoing import is_of_a_leave, is_said_of_anything, says_more_than_undo
from bot.language.context.of_another_record import group_to_revoke, months_to_revoke, time_to_revoke
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.deed_cues import DeedCue
from bot.language.text.normalise import clean
from bot.store.entry import OwnRecord
from bot.store.work import Work

CARD_AND_RECEIPT = 2
TWICE_WITHIN = timedelta(days=1)


def to_be_shown(message: Message, entry: OwnRecord, work: Work) -> Proposal | None:
    """None where the entry is the last thing that he has done, and all of it."""
    meeting = entry.activity if entry.kind == "activity" else None
    if meeting is not None and work.own.was_logged_before(meeting):
        facts = (("现在", f"应到{meeting.due}人，实到{meeting.present}人"),)
        remark = "撤销的是整条记录，不只是刚才的改动。只想改回去的，请取消，再说正确的内容。"
        remark += "各小组先前的登记已并入这一条，会一起撤销。" * work.own.was_logged_by_groups(meeting)
        return Proposal(f"撤销{described(entry)}", facts, {}, remark, correctable=False)
    if message.says(Cue.SENT_TWICE) and not _has_a_twin(message, entry, work):
        remark = "这一条只登记了一次，重复发的没有另记。撤了就没有了，要留着请取消。"
    elif entry.leave and entry.leave.start > message.today and _is_back(message, entry):
        remark = "这条假还没有开始。以前的假到期就结束，不用销；不是要撤这条的，请取消。"
    elif message.says(Cue.THE_CHANGE):
        remark = "撤销的是整条登记，改之前的不会恢复。只想改回去的，请取消，再说正确的内容。"
    elif done_since(message, work, entry.recorded_at) or work.own.was_overruled(
        message.sender.account, entry.recorded_at
    ):
        remark = "您最后办的那件事不能用“撤销”收回，这是在它之前的一条。不是要撤这条的，请取消。"
    elif has_undone_since(message, entry.recorded_at, work) and not message.says(Cue.ALSO):
        remark = "刚才那条已经撤销了，这是在它之前的另一条。不是要撤这条的，请取消。"
    elif _has_told_something_since(message, entry, work):
        remark = "您上一句话没有登记什么，这是在它之前的一条。不是要撤这条的，请取消。"
    elif message.at - entry.recorded_at > JUST and is_said_of_anything(message.text):
        remark = "这是您最近登记的一条。不是要撤这条的，请取消。"
    elif _may_be_of_the_one_before(message, entry, work):
        remark = "您刚才办了不止一件事，这是最后一件。不是要撤这条的，请取消，再说是哪件事，如“撤销请假”。"
    elif last_was_done_elsewhere(message, work):
        remark = "这一条不是在那个群里登记的。不是要撤这条的，请取消。"
    else:
        return None
    facts = (("登记于", wording.day(entry.recorded_at.date())),)
    return Proposal(f"撤销{described(entry)}", facts, {}, remark, correctable=False)


def _may_be_of_the_one_before(message: Message, entry: OwnRecord, work: Work) -> bool:
    """He names no kind of record and no day, and says more than that it was a slip."""
    if message.slots or message.particulars.records or not says_more_than_undo(clean(message.text)):
        return False
    if entry.leave is not None and is_of_a_leave(message.text):
        return False
    lately = work.inbox.answers(str(message.address), message.at - JUST, LAST_FEW)
    return (
        len({one.text for one, _ in lately if is_a_receipt(one.text) and not replies.has_replaced(one.text)})
        > 1
    )


def _is_back(message: Message, entry: OwnRecord) -> bool:
    return message.says(Cue.BACK_FROM_LEAVE) and message.at - entry.recorded_at > JUST


def _has_a_twin(message: Message, entry: OwnRecord, work: Work) -> bool:
    lately = work.own.lately(message.sender.account, entry.recorded_at - TWICE_WITHIN)
    return sum(described(one) == described(entry) for one in lately) > 1


def _has_told_something_since(message: Message, entry: OwnRecord, work: Work) -> bool:
    """党费交了 ‖ 撤销: he takes back words that were not recorded."""
    last = work.inbox.last_answer(str(message.address), entry.recorded_at)
    if last is None or last[0].done:
        return False
    answer, asked = last[0].text, last_question.kept(message, work)
    if replies.has_recorded_nothing(answer) or was_known_already(answer) or replies.is_at_a_loss(answer):
        return True
    is_its_receipt = last[1] - entry.recorded_at <= AT_ONCE or replies.keeps_to_the_record(answer)
    return not is_its_receipt and not (asked is not None and abs(asked.asked_at - last[1]) <= AT_ONCE)


def has_undone_since(message: Message, since: datetime, work: Work) -> bool:
    last = work.inbox.last_answer(str(message.address), since)
    return (
        last is not None and replies.has_taken_back(last[0].text) and not replies.offers_to_undo(last[0].text)
    )


def is_of_another_one(message: Message, entry: OwnRecord) -> bool:
    """撤销11月的党费, where December's was recorded last. A day may also be the one on which he recorded it."""
    plan = entry.activity if entry.kind == "activity" else None
    if plan is not None and plan.held_on > message.today and message.says(Cue.THE_RECORD_BEFORE):
        return True
    session, said = entry.activity, message.reader.marked(message.text, message.sender, message.at)
    if session is not None and session.group and group_to_revoke(said) not in (None, session.group):
        return True
    days = _days(entry)
    if session is not None and not said.names_a_day():
        days += [session.held_on, *filter(None, [entry.mark.made_up_on if entry.mark else None])]
    span = time_to_revoke(said, Tense.FUTURE if max(days) > message.today else Tense.PAST) if days else None
    if span is None:
        return False
    if span["from"] == span["to"]:
        days.append(entry.recorded_at.date())
    return not any(span["from"] <= str(one) <= span["to"] for one in days)


def of_that_time(message: Message, entry: OwnRecord) -> OwnRecord:
    """撤销1月的党费: of several months that were told together, those that he names."""
    months = [one for one in entry.books if isinstance(one, Dues)]
    span = (
        months_to_revoke(message.reader.marked(message.text, message.sender, message.at))
        if months[1:]
        else None
    )
    named = tuple(one for one in months if span and span["from"] <= str(one.month) < span["to"])
    return replace(entry, books=named) if named and not message.says(DeedCue.TOLD_IN_THAT_MONTH) else entry


def _days(entry: OwnRecord) -> list[date]:
    """None of a session or a leave: those are looked for by their day."""
    done = (entry.study if entry.mark is None else None, entry.talk, *entry.trainings)
    days = [one.on for one in done if one is not None]
    days += [entry.study.make_up_for] if days and entry.study and entry.study.make_up_for else []
    for one in entry.books:
        days += [one.on] if isinstance(one, Service) else [one.month] if isinstance(one, Dues) else []
        days += [entry.recorded_at.date()] if isinstance(one, Pledge) else []
    return days


def not_restored(message: Message, gone: OwnRecord, work: Work) -> str:
    """Who takes back a correction may expect what was there before it."""
    answers = work.inbox.answers(str(message.address), gone.recorded_at - JUST, CARD_AND_RECEIPT)
    is_its_receipt = bool(answers) and answers[0][1] - gone.recorded_at <= AT_ONCE and gone.mark is None
    has_replaced = is_its_receipt and replies.has_replaced(*(one.text for one, _ in answers))
    return "改之前的那条没有恢复，还要的话请重新说一遍。" * has_replaced


def another_step(message: Message, entry: OwnRecord, work: Work) -> str:
    """撤销祁佳的承诺, where her 评诺 was recorded last: the name of that step; else empty."""
    pledge = next((one for one in entry.books if isinstance(one, Pledge)), None)
    if pledge is None or message.says(DeedCue.THE_ONE_JUST_TOLD):
        return ""
    before = work.ledger.earlier(pledge) or Pledge(pledge.account)
    added = {
        "承诺": pledge.pledged - before.pledged,
        "践诺": pledge.progress - before.progress,
        "评诺": pledge.reviewed - before.reviewed,
    }
    last = [name for name, days in added.items() if days]
    return wording.listed(last) * (message.particulars.names(*added) and not message.particulars.names(*last))
