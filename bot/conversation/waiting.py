"""What waits for an answer: one card or question for each person and chat [talk 20].

What a handler proposes is shown once, kept in the store, and recorded only when the person says so, by the card's
button or by a sentence. A restart changes nothing. A card lapses after a day, a question when its day is over.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime, time, timedelta
from zlib import crc32

from bot.chat import Button, Card, Reply
from bot.conversation import in_a_group, meanwhile, set_aside
from bot.conversation.completing import INSTEAD
from bot.conversation.router import Message, Proposal
from bot.language.choice.offering import SAY_YES
from bot.language.context.among_cards import BOTH
from bot.language.context.replies import has_a_number
from bot.language.exactly.put_off import NOT_OUT
from bot.language.intents import SAID, WRITES, Asked, Choice, Intent, Reading, Slots, Values, Waiting
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

LIFE = timedelta(hours=24)
JUST = timedelta(minutes=10)
"""So long a record that stands may still be taken back by a bare yes."""
CONFIRM, CANCEL = "confirm", "cancel"
SHOWN_ON_A_BUTTON, LAST_FEW = 10, 6
SAY = "say"
"""A button whose key is `say:…` says that sentence for the person who taps it."""


def propose(message: Message, work: Work, proposed: Sequence[tuple[Reading, Proposal]]) -> Reply:
    """Keep what is proposed, and show it with two buttons."""
    titles = Counter(proposal.title for _, proposal in proposed)
    title = "、".join(one if many == 1 else f"{one}{many}项" for one, many in titles.items())
    readings = [
        Reading(proposal.intent or one.intent, {**proposal.slots, SAID: one.slots.get(SAID, message.said)})
        for one, proposal in proposed
    ]  # the yes is given the words that the card was made from, not those that corrected it
    takes_back = all(reading.intent is Intent.REVOKE for reading in readings)
    life = JUST if takes_back else LIFE
    token, replaced = _keep(message, work, readings, message.at + life, shown=title)
    remarks = _remarks([proposal for _, proposal in proposed])
    lines = [f"{proposal.title}：{proposal.line().removesuffix('。')}。" for _, proposal in proposed]
    rows = tuple(one.row or (one.title, one.line()) for _, one in proposed)
    facts = proposed[0][1].facts if len(proposed) == 1 else rows
    how = _how([proposal for _, proposal in proposed])
    return Reply(
        text="\n".join(["【请确认】" + "\n".join(lines), *remarks, *replaced, how]),
        card=Card(
            task_id=f"confirm-{message.sender.account}-{token}",
            title=f"请确认：{title}",
            subtitle="".join(replaced),
            facts=facts,
            note="；".join(remarks).replace("。；", "。"),
            buttons=_yes_and_no(token),
        ),
        aside=f"收到{'' if takes_back else _for_all_to_read(message, title)}，内容已私信您，请在与我的单聊里确认。",
    )


def _remarks(proposed: Sequence[Proposal]) -> list[str]:
    """Where a notice is followed by something else, its words say whose they are."""
    differ = any(one.note != proposed[-1].note and one.note.startswith("内容：") for one in proposed)
    notes = (
        f"{one.title.removesuffix('的')}的{one.note}"
        if differ and one.note.startswith("内容：")
        else one.note
        for one in proposed
    )
    return list(filter(None, dict.fromkeys(notes)))


def _for_all_to_read(message: Message, title: str) -> str:
    """崔永红请假 would tell a whole group whose it is."""
    names_one = message.address.chat and message.roster.named_in(title)
    return "" if names_one else f"“{title}”"


def _yes_and_no(token: str) -> tuple[Button, ...]:
    return (
        Button("确认", f"{CONFIRM}:{token}", says="确认"),
        Button("取消", f"{CANCEL}:{token}", says="取消", style=2),
    )


def ask(
    message: Message, work: Work, asked: Asked, readings: Sequence[Reading], *, private: bool = False
) -> Reply:
    """Ask, and keep what it is about: the answer completes it.

    Args:
        private: it is not for a whole group to read.
    """
    private = private or _names_others(message, asked)
    card = (
        current(message, work) if asked.name_into and not asked.choices and not message.address.chat else None
    )
    if (
        card is not None
        and card.shown
        and card.expires_at > message.at
        and WRITES.isdisjoint(one.intent for one in readings)
    ):
        return Reply(
            f"{asked.text}请连问题一起再说一遍。\n{keeps_waiting(card)}"
        )  # a slip in a question costs no card
    midnight = datetime.combine(message.today + timedelta(days=1), time(0), message.at.tzinfo)
    token, replaced = _keep(message, work, readings, midnight, asked=asked, private=private)
    labels = [choice.label for choice in asked.choices]
    text = "\n".join([asked.text, *([_offered(labels)] if len(labels) > 1 else []), *replaced])
    aside = _ASK_IN_PRIVATE if private else ""
    buttons = tuple(Button(label, f"{SAY}:{label}", says=label) for label in labels)
    if not buttons and not asked.text.endswith(SAY_YES):
        return Reply(text, aside=aside)
    return Reply(
        text=text,
        card=Card(
            task_id=f"ask-{message.sender.account}-{token}",
            title="请选择",
            subtitle="\n".join([*_in_full(asked.text, labels), *replaced]),
            buttons=buttons or _yes_and_no(token),
        ),
        aside=aside,
    )


def current(message: Message, work: Work) -> Pending | None:
    """What waits for this person in this chat, lapsed or not.

    In a group the names are shown, and the answer awaited, where nobody else reads them.
    """
    here = work.pending.get(str(message.address))
    if here is not None or not message.address.chat:
        return here
    private = work.pending.get(str(message.address.private))
    return private if private is not None and in_a_group.reaches(message, private, work) else None


def times_asked(message: Message, pending: Pending, work: Work) -> int:
    answers = work.inbox.answers(str(message.address), pending.asked_at, LAST_FEW)
    return sum(pending.question in one.text for one, _ in answers)


def waits(pending: Pending) -> Waiting:
    """As the language sees it."""
    return Waiting(
        tuple(map(_reading, pending.readings)),
        pending.question,
        tuple(_choice(*kept) for kept in pending.choices),
        pending.fills,
        pending.name_into,
    )


def _choice(label: str, slots: Slots, sentence: str, readings: Sequence[Mapping[str, object]] = ()) -> Choice:
    """As it was kept; before anything was offered, without readings."""
    return Choice(label, slots, sentence, tuple(map(_reading, readings)))


def _reading(kept: Slots) -> Reading:
    return Reading(Intent(kept["intent"]), kept["slots"])


def _as_kept(readings: Sequence[Reading]) -> list[Values]:
    return [{"intent": reading.intent.value, "slots": dict(reading.slots)} for reading in readings]


def _keep(
    message: Message,
    work: Work,
    readings: Sequence[Reading],
    until: datetime,
    *,
    shown: str = "",
    asked: Asked | None = None,
    private: bool = False,
) -> tuple[str, list[str]]:
    """Write it down. Returns the token of its buttons, and the line about a card that it takes the place of."""
    asked = asked or Asked("")
    pending = Pending(
        address=str(message.address.private if private or shown else message.address),
        shown=shown,
        question=asked.text,
        readings=meanwhile.noted(message, _as_kept(readings), work) if shown else _as_kept(readings),
        choices=[
            [choice.label, dict(choice.slots), choice.sentence, _as_kept(choice.readings)]
            for choice in asked.choices
        ],
        fills=asked.fills,
        name_into=asked.name_into,
        token=f"{message.at:%Y%m%d%H%M%S}{crc32(message.id.encode()):010}",  # platforms tell whole seconds
        asked_at=message.at,
        expires_at=until,
    )
    replaced = work.pending.put(pending)
    kept = set_aside.make_room(message, work, pending, replaced)
    lost = replaced is not None and replaced.shown and replaced.expires_at > message.at
    is_put_right = message.says(Cue.PUTS_RIGHT) or message.says(DeedCue.NOT_WHAT_WAS_SHOWN)
    both = _BOTH if kept and shown and not (message.address.chat or is_put_right) else ""
    return pending.token, [_replaced(replaced) + both] if replaced is not None and lost else []


def _names_others(message: Message, asked: Asked) -> bool:
    """Whether a question says who or which problem is meant, or might be: not for a whole group to read."""
    words = "\n".join([asked.text, *(choice.label for choice in asked.choices)])
    of_problems = any(has_a_number(choice.label) for choice in asked.choices)
    return of_problems or any(one != message.sender for one in message.roster.named_in(words))


# ---------------------------------------------------------------------- the sentences

AS_IT_READS = "现在是下面这样写的，还没有登记。"
STILL_WAITS = "还没有办。您说的是下面这一条吗？不是的话，请把要办的事说全。"
_HOW_TO_REWORD = "要改内容，可以说“把……改成……”“再加一句……”，或用“就说：……”整个重说。"
_UNCHANGED = "没有看出要改哪里，现在是下面这样。还不对的话，请把整句话重新说一遍。"
_BOTH = f"两条都要，请回复“{BOTH}”。"
GIVEN_UP = "刚才问的那件事没有登记，先放下了。"
_ASK_IN_PRIVATE = "有一处要与您核对，已私信您，请在与我的单聊里回答。"


def question(pending: Pending) -> str:
    """What was asked, with the answers that it offers."""
    labels = [kept[0] for kept in pending.choices]
    return "\n".join([pending.question, *([_offered(labels)] if len(labels) > 1 else [])])


def not_understood(pending: Pending) -> str:
    return f"没有看出要改哪里。“{pending.shown}”还在等您确认：没有错请回复“确认”，有误请把整句话重新说一遍，不要了请回复“取消”。"


def keeps_waiting(pending: Pending, *, may_reword: bool = False) -> str:
    """It is beside the matter: what waits is named, so that nobody takes it for done."""
    if not pending.shown:
        return f"刚才的事还没有登记，等您回答：{question(pending)}"
    undone = _undone(pending)
    if may_reword and _has_words(pending):
        return (
            f"“{pending.shown}”{undone}，等您确认：没有错请回复“确认”，不要了请回复“取消”。{_HOW_TO_REWORD}"
        )
    return f"“{pending.shown}”{undone}，等您确认：没有错请回复“确认”，要改请直接说，不要了请回复“取消”。"


def asks_how(card: Pending, question: str) -> str:
    return f"“{card.shown}”{_undone(card)}，等您确认。{question}"


def is_named(card: Pending, reply: Reply) -> bool:
    title = f"“{card.shown}”"
    return title in reply.text


def not_yet_in_it(card: Pending) -> str:
    """It asks for nothing, so that a 好的 only takes note of the answer before it."""
    return f"刚才的“{card.shown}”{_undone(card)}，不在其中；要办请回复那张卡片。"


def on_hold(card: Pending) -> str:
    return f"“{card.shown}”{_undone(card)}，等您确认，不着急：要办时回复“确认”，不要了请回复“取消”。"


def _undone(card: Pending) -> str:
    return "还没有办" if _takes_back(card) else f"还{_not_done(card)}"


def unchanged(pending: Pending) -> str:
    return f"没有看出要改哪里。{_HOW_TO_REWORD}" if _has_words(pending) else _UNCHANGED


def _has_words(pending: Pending) -> bool:
    return len(pending.readings) == 1 and WORDS in pending.readings[0]["slots"]


def stays_as_it_was(card: Pending) -> str:
    """A change that cannot be made does not cost the card."""
    return f"刚才的“{card.shown}”没有改，还在等您确认；不要了请回复“取消”。"


def dropped(pending: Pending) -> str:
    if _takes_back(pending):
        return "好的，没有撤销，原来的登记还在。"
    if pending.shown and all(kept["intent"] == Intent.CANCEL_MEETING for kept in pending.readings):
        return "好的，没有取消，原来的安排不变。"
    if pending.shown and all(kept["slots"].get("what") == "forget_reminder" for kept in pending.readings):
        return "好的，提醒还在。"
    if pending.readings and all(kept["slots"].get("what") == NOT_OUT for kept in pending.readings):
        return "好的，通知没有改动，到时照发。不发了请说“取消这条通知”。"
    if any(kept["slots"].get(INSTEAD) for kept in pending.readings):
        return "好的，没有更正，原来的登记还在。"
    return f"已取消，“{pending.shown}”{_not_done(pending)}。" if pending.shown else "好的，没有登记。"


def _not_done(pending: Pending) -> str:
    goes_out = all(
        kept["intent"] == Intent.NOTIFY and kept["slots"].get("what") != "remind_me"
        for kept in pending.readings
    )
    return "没有发出" if goes_out else "没有登记"


def _takes_back(pending: Pending) -> bool:
    """Of a record that stands it must not be said that it was not made."""
    return any(kept["intent"] == Intent.REVOKE for kept in pending.readings)


def _in_full(question: str, labels: Sequence[str]) -> list[str]:
    """A button shows only the beginning of a long label."""
    cut = any(len(label) > SHOWN_ON_A_BUTTON for label in labels)
    return [question, _offered(labels)] if cut else [question]


def _offered(labels: Sequence[str]) -> str:
    """1 李娜　2 李强; what has numbers of its own is not numbered once more."""
    numbered = all(map(has_a_number, labels))
    return "　".join(labels if numbered else [f"{place} {label}" for place, label in enumerate(labels, 1)])


def _how(proposed: Sequence[Proposal]) -> str:
    if not any(one.correctable for one in proposed):
        return "确认请回复“确认”，有误请重新说一遍。"
    counts_heads = any(name in ("应到", "实到") for one in proposed for name, _ in one.facts)
    return f"确认请回复“确认”，有误请直接说正确的内容{'，如“不对，是4个人”' if counts_heads else ''}。"


def has_replaced(card: Pending, reply: Reply) -> bool:
    return _replaced(card) in reply.text


def _replaced(card: Pending) -> str:
    return f"上一条待确认的“{card.shown}”{_not_done(card)}，已由本条代替。"


def on_its_card(message: Message, work: Work) -> tuple[Reading, ...]:
    """Nothing where a question waits, or the card has lapsed."""
    card = current(message, work)
    return waits(card).readings if card and card.shown and card.expires_at > message.at else ()
