"""What a member tells or asks for a colleague is not written for him, nor answered from his own record [decision 270]."""

from functools import partial

from bot import wording
from bot.chat import Reply
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context import how_it_went, on_his_behalf
from bot.language.context.on_his_behalf import ForHim, HisMatter
from bot.language.intents import Intent, Reading
from bot.store.work import Work

_HIS_OWN = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP})
_TOLD = {
    HisMatter.CHECK_IN: "没有签到：不能替{}同志签。请本人说一声，事后说也行；或由书记、支委、组长登记。",
    HisMatter.STUDY: "没有登记：{}同志的学习请本人跟我说一声。",
    HisMatter.MAKE_UP: "没有登记：{}同志的补学请本人说一声，或由书记、支委、组长登记。",
    HisMatter.LATE: "没有登记，也没有告诉别人。{}同志到了，请本人说“签到”。要让书记知道，请说“转告书记：……”。",
}
_ASKED = "{}同志的{}，只有本人和书记、支委、本组组长能查，请本人问我一声。"
_HOW_TO_MAKE_UP = "\n请假或缺席的周五学习，应在{}天内补学；学完本人说一声“补学完了”就行。"
_CALLED = {HisMatter.STUDY: "学时", HisMatter.MAKE_UP: "补学", HisMatter.LEAVE: "请假"}


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    """Who holds an office may enter and read it for others."""
    by = message.sender
    if by.offices or by.roles or not on_his_behalf.MAY_BE_HIS.search(typed):
        return None
    said = message.reader.marked(typed, by, message.at)
    if message.intent is Intent.MAKE_UP and on_his_behalf.has_only_helped(said):
        return partial(_his_own_make_up, message, work)
    told = on_his_behalf.for_a_colleague(said)
    return told and partial(_instead, message, told)


def _his_own_make_up(message: Message, work: Work, usual: Tried) -> Instead | None:
    """笔记借的李婧的 has been taken for hers."""
    is_refused = not (usual.wrote or usual.waits) and how_it_went.leaves_it_to_him(usual.reply.text)
    own = Reading(Intent.MAKE_UP, {name: one for name, one in message.slots.items() if name != "name"})
    return partial(together, message, [shown_first(own)], work) if is_refused else None


def _instead(message: Message, told: ForHim, usual: Tried) -> Instead | None:
    shown, names = usual.reply.text, wording.listed(one.name for one in told.who)
    is_his_own = any(
        one.intent in _HIS_OWN and {"name", "names"}.isdisjoint(one.slots) for one in usual.waits
    )
    is_of_him = any(one.name in shown for one in told.who) and not usual.waits
    is_passed_on = any(one.intent is Intent.NOTIFY and one.slots.get("names") for one in usual.waits)
    if not told.is_sure:
        may_be = told.asks or told.matter is HisMatter.LATE
        is_lost = how_it_went.has_understood_nothing(shown) or (not told.asks and not usual.waits)
        is_wrong = may_be and is_lost and not usual.wrote
    elif usual.wrote:
        is_wrong = how_it_went.has_logged_it_for(message.sender.name, shown)
    else:
        is_lost = usual.is_poor and not usual.is_refused
        is_wrong = (
            is_his_own
            or is_passed_on
            or (not is_of_him and (is_lost or how_it_went.is_of_his_own_record(shown)))
        )
    if not is_wrong:
        return None
    if not told.asks:
        return partial(Reply, _TOLD[told.matter].format(names)) if told.matter in _TOLD else None
    within = message.house.standard.study.makeup_within_days
    how = _HOW_TO_MAKE_UP.format(within) * (told.matter is HisMatter.MAKE_UP)
    return partial(Reply, _ASKED.format(names, _CALLED.get(told.matter, "签到")) + how)
