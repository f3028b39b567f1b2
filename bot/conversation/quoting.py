"""What the handbook says, in its own words: one passage with its place, or a few to choose from. Nothing is composed."""

from bot.affairs import handbook
from bot.affairs.handbook import FoundPassage
from bot.chat import Button, Card, Reply
from bot.conversation.router import Message
from bot.conversation.waiting import SAY
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.mood import Mood, mood
from bot.store.work import Work

BEGINNING = 24


def quoted(message: Message, work: Work, question: str = "") -> Reply | None:
    """The answer of the handbook and the unit's rules, to the message or to a part of it; None where they have none."""
    found = handbook.answers(work, question or message.text)
    if len(found) > 1 and len({one.place for one in found}) == len(found):
        return _which(message, found)
    return Reply(_passage(message, found[0])) if found else None


def or_else(message: Message, work: Work, sentence: str, *words: str) -> Reply:
    """A passage of the handbook comes first, where it has the very words."""
    found = quoted(message, work)
    fits = found is not None and found.card is None and any(word in found.text for word in words)
    return found if found is not None and fits else Reply(sentence)


def if_asked(message: Message, work: Work) -> Reply | None:
    """The same for words that were taken for nothing in particular: only where they ask."""
    return quoted(message, work) if mood(message.text)[0] is not Mood.STATEMENT else None


def before_guessing(message: Message, understanding: Understanding, work: Work) -> Understanding:
    """A unit's own rules use words that the reader never met: what they answer is not asked back."""
    intents = [one.intent for one in understanding.readings]
    guessed = understanding.asked is not None and intents in ([Intent.OTHER], [Intent.QUERY_RULE])
    if guessed and if_asked(message, work) is not None:
        return Understanding((Reading(Intent.QUERY_RULE, {"topic": message.text}),))
    return understanding


def _which(message: Message, found: list[FoundPassage]) -> Reply:
    """A button says the place, and so does whoever types."""
    lines = [f"· {one.place}：{_beginning(one.passage.text)}" for one in found]
    return Reply(
        text="\n".join(
            ["有几处写到，您问的是哪一处？", *lines, f"回复“{found[0].place}”这样的出处，就发原文。"]
        ),
        card=Card(
            task_id=f"quote-{message.sender.account}-{message.at:%Y%m%d%H%M%S%f}",
            title="您问的是哪一处？",
            subtitle="\n".join(lines),
            buttons=tuple(Button(_label(one, found), f"{SAY}:{one.place}", says=one.place) for one in found),
        ),
    )


def _label(one: FoundPassage, found: list[FoundPassage]) -> str:
    """第十五条; where two documents have one, or it has no name, with the document's."""
    alone = one.passage.place and [other.passage.place for other in found].count(one.passage.place) == 1
    return one.passage.place if alone else f"{one.writing.name}{one.passage.place}"


def _passage(message: Message, one: FoundPassage) -> str:
    page = f"，第{one.passage.page}页" if one.passage.page else ""
    return f"{one.place}{page}，原文：\n{one.passage.text}\n前后文：{message.house.address}/handbook/{one.writing.id}#p{one.position}"


def _beginning(text: str) -> str:
    line = text.splitlines()[0]
    return line if len(line) <= BEGINNING else f"{line[:BEGINNING]}……"
