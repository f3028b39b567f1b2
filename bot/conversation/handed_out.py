"""1号李娜 2号李强: several of a branch's problems are given to people in one line, and shown on one card."""

from bot.affairs import problems
from bot.conversation.deciding import JUST
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.conversation.which_problem import ours
from bot.language.context.handing_out import AT_PLACE, THIS_ONE, who_takes_which
from bot.language.context.replies import numbers_in, problems_in
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.store.work import Work


def handed_out(message: Message, work: Work) -> tuple[PartSaid, ...]:
    """Nothing unless every number is that of one of their problems."""
    if message.tap is not None or not message.sender.offices:
        return ()
    said = message.reader.marked(message.text, message.sender, message.at)
    if not who_takes_which(said, message.sender):
        return ()
    last = problems.last_step(work, message.sender, message.at - JUST)
    spoken_of = message.roster.person(last.responsible) if last is not None and last.responsible else None
    text = shown_last(message, work)
    shown = problems_in(text)
    called = {f"{AT_PLACE}{place}": number for place, number in enumerate(numbers_in(text), 1)}
    called[THIS_ONE] = shown[0] if len(shown) == 1 else ""
    takes = {called.get(number, number): who for number, who in who_takes_which(said, spoken_of).items()}
    theirs = {case.item.number for case in filter(ours(message), work.cases.of_branch(message.sender.branch))}
    if not takes or not theirs.issuperset(takes):
        return ()
    each = (
        Reading(Intent.PLAN_ITEM, {"item": {"number": number, "guessed": True}, "name": who.name})
        for number, who in takes.items()
    )
    return (PartSaid(message.text, Understanding(tuple(each))),)
