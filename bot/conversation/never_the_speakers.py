"""What is told of somebody else is never written down for the speaker [decision 178]."""

from dataclasses import replace

from bot.chat import Reply
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.language.context.on_his_behalf import is_plainly_his_own
from bot.language.context.told_of_another import (
    FOR_ONESELF,
    PRONOUNS,
    may_be_of_either,
    mentions_another,
    told_of,
)
from bot.language.intents import NONE_OF_THESE, SHOWN_FIRST, WRITES, Intent, Slots, Understanding
from bot.language.marking.colleagues import NameSaid
from bot.store.work import Work

BARE = 3
"""签到: so few characters name nobody."""
_OF_STUDY = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP})
_WHAT_TO_DO = {
    Intent.CHECK_IN: "没有签到：您说的是别的同志。请本人说一声，或由书记、支委、组长带上全名登记。",
    Intent.LOG_STUDY: "没有登记：您说的是别的同志。自己的学习请本人跟我说一声。",
    Intent.MAKE_UP: "没有登记：您说的是别的同志。补学请本人说一声，或由书记、支委、组长带上全名登记。",
    Intent.LOG_TALK: "没有登记：谈心谈话要由参加的人自己登记。是您谈的，请说“我和……谈了话”。",
    Intent.LEAVE: "还没有请假：替别人请，请带上名册上的全名再说一遍。",
    Intent.QUERY_OWN: "不知道您问的是哪一位。请带上名册上的全名再问；问自己的，说“我”就行。",
    Intent.MUTE: "没有暂停：提醒只能由本人来停。要停您自己的，请说“今天别再提醒我了”。",
    Intent.REVOKE: "什么也没有撤销：别人的假请本人撤回。是您替他请的，请带上全名，一次说一位。",
}


def for_whom_it_is_told(message: Message, work: Work) -> Message | Reply:
    """With his name, where that deed can be entered for a colleague; else nothing is done."""
    if not _is_read_as_his_own(message):
        return message
    by, roster = message.sender, message.roster
    around = (*roster.named_in(message.text), *roster.members(by.branch, message.today))
    said = message.reader.marked(message.text, by, message.at)
    others = [_or_who_was_shown(message, one, work) for one in told_of(said, message.intent, around)]
    if not others:
        names_another = message.intent in _OF_STUDY and said.known() and not is_plainly_his_own(said)
        is_in_doubt = names_another or (message.intent in WRITES and may_be_of_either(said))
        return replace(message, slots={**message.slots, SHOWN_FIRST: True}) if is_in_doubt else message
    names = [one.person.name for one in others if one.person and one.person.branch == by.branch]
    is_over = message.intent is Intent.CHECK_IN and message.slots.get("date", "~") < str(message.today)
    if is_over:
        return Reply(
            "没有补签：您说的是别的同志。请本人说一声；或由登记那次的同志更正，如“更正：上周五学习某某到了”。"
        )
    whose = _whose(message.intent, names) if len(names) == len(others) else None
    if whose is None:
        return Reply(_WHAT_TO_DO[message.intent])
    return replace(message, slots={**message.slots, **whose})


def instead_of_a_guess(message: Message, guess: Understanding, work: Work) -> Reply | None:
    """A button would write it for him, and its tap has none of these words."""
    first = guess.asked.choices[0].readings if guess.asked and NONE_OF_THESE in guess.asked.choices else ()
    if len(first) != 1 or first[0].intent not in (Intent.LOG_STUDY, Intent.MUTE):
        return None
    told = for_whom_it_is_told(replace(message, intent=first[0].intent, slots=first[0].slots), work)
    return told if isinstance(told, Reply) else None


def whose_card(message: Message) -> str:
    """A remark for a card that names nobody, where he has spoken of somebody else."""
    may_be = _is_read_as_his_own(message) and message.intent not in (Intent.REVOKE, Intent.LOG_TALK)
    is_in_doubt = may_be and mentions_another(message.reader.marked(message.text, message.sender, message.at))
    return f"这一条只记在您（{message.sender.name}）名下。" * is_in_doubt


def _or_who_was_shown(message: Message, called: NameSaid, work: Work) -> NameSaid:
    """他 is the colleague with whom our last answer begins."""
    shown = shown_last(message, work).partition("同志")[0] if called.words in PRONOUNS else ""
    people = tuple(one for one in message.roster.named_in(shown) if one != message.sender)
    return NameSaid(called.words, people) if people else called


def _is_read_as_his_own(message: Message) -> bool:
    if message.intent not in FOR_ONESELF or len(message.text) <= BARE or message.tap is not None:
        return False
    whose = ("by",) if message.intent is Intent.LOG_TALK else ("name", "names", "leave", "item")
    return (
        message.alone
        and not (message.confirmed or message.answers)
        and message.slots.keys().isdisjoint(whose)
    )


def _whose(deed: Intent, names: list[str]) -> Slots | None:
    if deed is Intent.CHECK_IN:
        return {"names": names}
    if len(names) > 1:
        return None
    if deed is Intent.REVOKE:
        return {"what": "his_leave", "name": names[0]}
    return {"name": names[0], SHOWN_FIRST: True} if deed in (Intent.MAKE_UP, Intent.LEAVE) else None
