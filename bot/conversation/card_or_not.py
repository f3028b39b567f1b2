"""What a message is to a card, where that is told by what else is known: words to strike out, another thing that was shown since."""

import re
from dataclasses import replace
from datetime import datetime

from bot.affairs import decisions, leave_requests
from bot.conversation.deciding import before_him, named_by
from bot.conversation.outcomes import onto_card
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.conversation.which_problem import likest
from bot.language.afresh import after_a_no
from bot.language.branches import ALL
from bot.language.following import names_only
from bot.language.inspection import time_of_it
from bot.language.intents import Asked, Intent, Reading, Settled, Settles, Understanding, Waiting
from bot.language.marks import NAME
from bot.language.phrase import phrase
from bot.language.said import Said
from bot.language.understand import Reader
from bot.language.verdicts import verdict
from bot.store.work import Work

_Q = "[“”‘’'「」『』]*"
_STRIKE = phrase(
    f"(?:不对|嗯|好|那)?[，。 ]*(?:把|将)?(?:(?:问题|主题|内容|描述|备注)(?:[里中后][面头]?的?))?{_Q}(?P<words>.{{1,40}}?){_Q}(?:这?[几两三四五六]?个?字|这句话?)?"
    "(?:去掉|删掉|删了|拿掉|划掉|不要写?)(?:吧|了|就行)?[。！ ]*"
)
_IN_WORDS = ("text", "topic", "note", "place")


def as_known(
    message: Message, understanding: Understanding, said: Said, waits: Waiting, asked_at: datetime, work: Work
) -> Settled | None:
    """The decision; None where the words alone have to tell."""
    named = _which_one(message.text, waits) or _that_one(message, waits, work) or _its_branch(said, waits)
    if named is not None:
        return named
    told = (
        onto_card(message, understanding, said, waits.readings)
        or _without(message.text, waits)
        or _at_another_time(message, waits)
        or _spared(message, said, waits)
    )
    if told:
        return Settled(Settles.AMEND, told)
    if _of_people_unnamed(understanding, said, waits):
        return Settled(Settles.AMEND, waits.readings, Asked(waits.question))
    if _decides_on_leave(message, work):
        return Settled(Settles.NEW)
    if message.intent in (Intent.CONFIRM, Intent.CANCEL) or verdict(said) is None:
        return None
    return Settled(Settles.NEW) if _is_of_another(message, said, waits, asked_at, work) else None


_SPARES = phrase("不用|不必|不要|别[催发提]|去掉|除了|除外|已经?[登开交补签]")


def _spared(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """三支部已经登记了，不用催张华: the reminder without him."""
    (card, *others) = waits.readings
    if others or card.intent is not Intent.NOTIFY or not _SPARES.search(said.words) or said.puts_a_question:
        return ()
    names, branch = card.slots.get("names", []), said.branch_name(default=False)
    named = {one.person.name for one in said.values(NAME) if one.person is not None}
    named |= {name for name in names if name in said.words}
    spared = named or {one.name for one in message.roster.ever_in(branch or "").people}
    rest = [name for name in names if name not in spared]
    return (Reading(card.intent, {**card.slots, "names": rest}),) if rest and spared else ()


_THOSE = phrase("[那这][两俩三仨四几]个?|[他她]们")


def _of_people_unnamed(understanding: Understanding, said: Said, waits: Waiting) -> bool:
    """那三个也请假, said to a meeting's card: it is not the speaker who asks for leave, and the card stays."""
    asks = understanding.asked is not None and [one.intent for one in understanding.readings] == [
        Intent.LEAVE
    ]
    of_those = _THOSE.search(said.words) is not None and said.first(NAME) is None
    return asks and of_those and waits.readings[0].intent is Intent.LOG_MEETING


def _decides_on_leave(message: Message, work: Work) -> bool:
    """那同意, 都批了: of the requests that were shown since, not of the older card."""
    if message.intent not in (Intent.APPROVE, Intent.REFUSE):
        return False
    shown = shown_last(message, work)
    waiting = leave_requests.waiting(work, message.sender, message.today)
    return "确认" not in shown and any(one.person.name in shown for one in waiting)


def afresh(message: Message, reader: Reader) -> tuple[Message, Understanding] | None:
    """取消。2号改好了: what is said behind the no, where it is a matter of its own."""
    rest = after_a_no(message.text)
    found = reader.read(rest, message.sender, message.at) if rest else None
    first = found.readings[0] if found is not None and found.readings else None
    of_the_card = (Intent.REVOKE, Intent.OTHER, *(() if "撤" in message.text else (Intent.AMEND,)))
    if found is None or first is None or first.intent in of_the_card:
        return None
    if found.asked is not None and found.asked.lacks != "item":
        return None
    return replace(message, text=rest, intent=first.intent, slots=first.slots), found


_ONLY_A_NUMBER = phrase("(?:就|是|对|嗯|说的是|[，。 ])*(?:第)?(\\d{1,4})[号条](?:吧|的|那[条个])?[。！ ]*")


def _which_one(text: str, waits: Waiting) -> Settled | None:
    """3号, said to a card about a problem: yes, that one; or the same of another."""
    found = _ONLY_A_NUMBER.fullmatch(text)
    if found is None or len(waits.readings) != 1 or "item" not in waits.readings[0].slots:
        return None
    (reading,) = waits.readings
    if _number(reading) == found[1]:
        return Settled(Settles.CONFIRM, waits.readings)
    return Settled(Settles.AMEND, (Reading(reading.intent, {**reading.slots, "item": int(found[1])}),))


_THAT_ONE = phrase(
    "(?:就|是|对|嗯|说的|[，。 ])*[^，。]{1,10}[那这][条个件](?:事|问题)?(?:啊|呀|吧|[。！ ])*"
)


def _that_one(message: Message, waits: Waiting, work: Work) -> Settled | None:
    """就党费那条: yes, if that is the one on the card."""
    if _THAT_ONE.fullmatch(message.text) is None or len(waits.readings) != 1:
        return None
    case = work.cases.get(_number(waits.readings[0]))
    meant = case is not None and likest(message.text, [case])
    return Settled(Settles.CONFIRM, waits.readings) if meant else None


def _its_branch(said: Said, waits: Waiting) -> Settled | None:
    """三支部, said to a card of a branch's problem: it is shown once more, with that one."""
    (reading, *others), branch = waits.readings, said.branch_name(default=False)
    if others or "branch" not in reading.slots or branch in (None, ALL) or not names_only(said):
        return None
    return Settled(Settles.AMEND, (Reading(reading.intent, {**reading.slots, "branch": branch}),))


def _at_another_time(message: Message, waits: Waiting) -> tuple[Reading, ...]:
    """时间不对，18号到23号, of an inspection that is to be opened."""
    (reading, *_) = waits.readings
    if reading.intent is not Intent.OPEN_INSPECTION:
        return ()
    days = time_of_it(message.text, message.today, message.house.calendar)
    return (Reading(reading.intent, {**reading.slots, **days}),) if days else ()


def _without(text: str, waits: Waiting) -> tuple[Reading, ...]:
    """把“回答你的”去掉: the card without these words; nothing where they do not stand on it."""
    found = _STRIKE.fullmatch(text)
    if found is None or len(waits.readings) != 1:
        return ()
    (reading,), words = waits.readings, found["words"].strip()
    changed = {
        name: re.sub("^[，。、 ]+|[，。、 ]+$", "", value.replace(words, ""))
        for name in _IN_WORDS
        if isinstance(value := reading.slots.get(name), str) and words in value
    }
    return (Reading(reading.intent, {**reading.slots, **changed}),) if any(changed.values()) else ()


def _is_of_another(message: Message, said: Said, waits: Waiting, asked_at: datetime, work: Work) -> bool:
    """张华那条同意, while a reminder waits for its yes: of what was named, or was pushed since."""
    on_card = {_number(reading) for reading in waits.readings}
    waiting = [
        one
        for one in decisions.of(work, message.sender, message.today)
        if one.case.item.number not in on_card
    ]
    if not waiting:
        return False
    return bool(named_by(message, said, waiting) or before_him(message, work, waiting, since=asked_at))


def _number(reading: Reading) -> str:
    item = reading.slots.get("item")
    return str(item["number"]) if isinstance(item, dict) and "number" in item else str(item)
