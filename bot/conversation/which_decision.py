"""Which of the problems that wait for his word a message names."""

from collections.abc import Sequence

from bot.affairs.decisions import ToDecide
from bot.conversation.problem_named import branches_called
from bot.conversation.router import Message
from bot.conversation.which_problem import likest, people_named
from bot.language.context.verdicts import plainly
from bot.language.exactly.whose_problem import branches_named
from bot.language.marking.items import numbered
from bot.language.marking.said import Said


def named_by(message: Message, said: Said, waiting: Sequence[ToDecide]) -> list[ToDecide]:
    """Those whose number, person, branch or matter is named."""
    by_number = by_its_number(said, waiting)
    if by_number:
        return by_number
    branches = branches_meant(message, said) or set(
        branches_called(message, said, [one.case for one in waiting])
    )
    of_branches = [one for one in waiting if one.case.item.branch in branches]
    alike = likest(said.words, [one.case for one in of_branches or waiting])
    return [one for one in of_branches or waiting if one.case in alike] or of_branches


def branches_meant(message: Message, said: Said) -> set[str | None]:
    """By their names, or by somebody of theirs."""
    people = [*said.known(), *people_named(message)]
    return {*(one.branch_on(message.today) for one in people if one != message.sender), *branches_named(said)}


def by_its_number(said: Said, waiting: Sequence[ToDecide]) -> list[ToDecide]:
    numbers = {str(number) for number in numbered(plainly(said))}
    return [one for one in waiting if one.case.item.number in numbers]
