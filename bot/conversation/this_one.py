"""这条就销掉吧，5号留给小赵; 批了吧，孙涛的我还没看: the word is of what was just shown, and the one that is named is another [decision 52]."""

from bot.affairs import leave_requests
from bot.conversation import problem_named
from bot.conversation.deciding import DECIDES
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.scene import in_scene
from bot.conversation.spoken_of import shown_last
from bot.language.context import pointing, rulings, stretches
from bot.language.context.replies import problems_in
from bot.language.context.standing_apart import only_whether
from bot.language.context.wavering import before_the_name
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.store.work import Work

_STEPS = DECIDES | {Intent.SUBMIT_ITEM, Intent.PLAN_ITEM, Intent.EXTEND_ITEM}


def and_another(message: Message, work: Work) -> tuple[PartSaid, ...]:
    """What is said before the other one is named, and what is decided of that; all of it is shown first."""
    sender = message.sender
    if message.tap is not None or not (sender.offices or sender.roles):
        return ()
    cut = before_the_name(message.reader.marked(message.text, sender, message.at))
    if cut is None or not _is_another(message, cut[1], work):
        return ()
    this, other = (_step(message, words, work) for words in cut)
    if this is not None and stretches.is_as_before(cut[1]):
        other = _likewise(this, cut[1])
    return () if this is None else (this,) if other is None else (this, other)


def _likewise(this: PartSaid, words: str) -> PartSaid | None:
    """不同意，8号也是"""
    each = [
        Reading(one.intent, {**one.slots, "item": {"number": number, "guessed": True}})
        for number, _ in pointing.numbers_with_words(words)
        for one in this.understanding.readings
        if one.slots.get("what") != "leave"
    ]
    return PartSaid(words, Understanding(tuple(each))) if each else None


def _is_another(message: Message, words: str, work: Work) -> bool:
    """Than the one problem, or the one request for leave, that the last answer is about."""
    shown = shown_last(message, work)
    if len(numbers := problems_in(shown)) == 1:
        named = dict(pointing.numbers_with_words(words))
        listed = {case.item.number for case in problem_named.open_ones(message, work)}
        return numbers[0] not in named and not listed.isdisjoint(named)
    waiting = {one.person.name for one in leave_requests.waiting(work, message.sender, message.today)}
    listed = {name for name in waiting if rulings.lists(shown, name)}
    called = {one.name for one in message.reader.marked(words, message.sender, message.at).known()}
    return len(listed) == 1 and bool(called & waiting) and called.isdisjoint(listed)


def _step(message: Message, words: str, work: Work) -> PartSaid | None:
    alone = PartSaid(words, message.reader.closely(words, message.sender, message.at))
    meant = in_scene(message.about(alone), alone.understanding, work, message.reader)
    is_plain = meant.asked is None or only_whether(meant) or meant.asked.lacks == "item"
    if not is_plain or not meant.readings or any(one.intent not in _STEPS for one in meant.readings):
        return None
    if any(one.intent is Intent.PLAN_ITEM and "name" not in one.slots for one in meant.readings):
        return None  # 2号还在弄
    return PartSaid(words, Understanding(tuple(map(shown_first, meant.readings))))
