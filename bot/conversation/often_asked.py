"""What is often asked has its answer, whatever else the words resemble [decision 279]."""

from dataclasses import replace
from functools import partial

from bot import wording
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.handling import together
from bot.conversation.on_his_mind import on_his_mind, stands
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.domain.activity import Leave
from bot.domain.people import COMMITTEE_OFFICES, Office
from bot.language.context import how_it_went
from bot.language.context.often_asked import MAY_BE_ONE, OftenAsked, often_asked
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.text.normalise import clean
from bot.store.work import Work

_UNDECIDED = "到时还没批也不要紧：登记时先按请假记，事后仍可以批。着急的话说“催一下”。"
_WHY_THE_LEADER = "党员的假先转本组组长，支委和组长的假转书记。书记、副书记也都能批。"
_ONLY_THAT = (
    "这个假只管这一项，那几天有别的会要另请。想整段都请，说起止日子就行，如“下周一到周五请假，出差”。"
)
_ALL_OF_THEM = "这段时间支部的会和学习都在内，不用另请。"
_NOT_FOR_HIM = "支委会由支委参加，您不用参加，也不用请假。要您列席的话，支部会另外告诉您。"
_APPRAISAL = "标准只给支部计分，没有规定请假、补学对个人的民主评议有什么影响。等次由支部评定，可以问{}。"
_HAS_SAID_IT = {
    OftenAsked.SUM_OF_DUES: wording.NO_SUMS_OF_DUES,
    OftenAsked.RATE_OF_DUES: "党费规定",
    OftenAsked.COMMITTEE_MEETING: "不用参加",
    OftenAsked.APPRAISAL: "标准里没有规定",
}


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    for asked in often_asked(clean(typed)) if MAY_BE_ONE.search(typed) else ():
        if answer := _answer(asked, message, work):
            return partial(_instead, asked, answer)
    return None


def _instead(asked: OftenAsked, answer: Instead, usual: Tried) -> Instead | None:
    """A deed stays, and so does a file."""
    shown = usual.reply.text
    is_a_deed = usual.wrote or how_it_went.is_a_card(shown)
    return None if is_a_deed or usual.reply.document or _HAS_SAID_IT.get(asked, "\0") in shown else answer


def _answer(asked: OftenAsked, message: Message, work: Work) -> Instead | None:
    """None where he is not the one to ask it."""
    by = message.sender
    match asked:
        case OftenAsked.SUM_OF_DUES:
            return partial(Reply, wording.NO_SUMS_OF_DUES) if by.roles else None
        case OftenAsked.RATE_OF_DUES:
            in_so_many_words = replace(message, text=f"党费怎么算，{message.text}")
            return partial(together, in_so_many_words, [Reading(Intent.HELP, {"what": "paying"})], work)
        case OftenAsked.PROBATION:
            meant = Reading(Intent.WHOAMI, {"what": "probation_ends"})
            return partial(together, message, [meant], work) if by.offices or by.roles else None
        case OftenAsked.COMMITTEE_MEETING:
            is_expected = (
                by.roles or not by.offices.isdisjoint(COMMITTEE_OFFICES) or not message.branch.has_committee
            )
            return None if is_expected else partial(Reply, _NOT_FOR_HIM)
        case _:
            is_a_member = not by.roles and by.offices.isdisjoint({*COMMITTEE_OFFICES, Office.GROUP_LEADER})
            words = _of_his_leave(asked, message, work) if is_a_member else ""
            return partial(Reply, words) if words else None


def _of_his_leave(asked: OftenAsked, message: Message, work: Work) -> str:
    if asked is OftenAsked.APPRAISAL:
        return _APPRAISAL.format(whom.to_ask(message))
    it = on_his_mind(message, message.reader.marked("请假", message.sender, message.at), work)
    if it is None or it.leave is None or it.leave.state == "refused":
        return ""
    if _is_of_other_days(message, it.leave):
        return ""
    if asked is OftenAsked.COVERS:
        return stands(it, it.leave) + (_ONLY_THAT if it.leave.event else _ALL_OF_THEM)
    if asked is OftenAsked.APPROVER:
        return stands(it, it.leave) + _WHY_THE_LEADER
    return stands(it, it.leave) + _UNDECIDED if it.leave.state == "pending" else ""


def _is_of_other_days(message: Message, leave: Leave) -> bool:
    span = message.reader.marked(message.text, message.sender, message.at).span(Tense.FUTURE)
    return span is not None and (span["to"] < str(leave.start) or span["from"] > str(leave.end))
