"""批准, where several requests for leave wait: which of them is asked."""

from collections import Counter

from bot import wording
from bot.affairs.leave_requests import Request
from bot.conversation.namesakes import told_apart
from bot.conversation.router import Question
from bot.domain.people import Roster
from bot.language.intents import Choice

MOST_CHOICES = 5
"""So many people are offered beside 全部."""
CHOSEN = "account"
"""The slot that tells two of one name apart."""


def which_request(roster: Roster, requests: list[Request], verdict: str) -> Question:
    """By name, and by day where somebody asked for several."""
    twice = {
        name
        for name, many in Counter(one.name for one in {one.person for one in requests}).items()
        if many > 1
    }
    names = [
        told_apart(roster, one.person) if one.person.name in twice else one.person.name for one in requests
    ]
    whole = [
        name + (wording.day(one.leave.start) if names.count(name) > 1 else "")
        for name, one in zip(names, requests, strict=True)
    ]
    each = {
        label: {"name": one.person.name, "date": one.leave.start.isoformat()}
        | ({CHOSEN: one.person.account} if one.person.name in twice else {})
        for label, one in zip(whole[:MOST_CHOICES], requests, strict=False)
    }
    choices = [Choice(label, slots) for label, slots in each.items()]
    days = {one.leave.start for one in requests}
    # all of those that are offered, where he has named their day
    if len({one.person.name for one in requests}) > 1:
        of_that_day = f"{wording.day(min(days))}的" if len(days) == 1 else ""
        choices.insert(0, Choice("全部", sentence=f"{verdict}{of_that_day}全部请假"))
    return Question(
        f"有{len(requests)}条请假等您批准（{wording.listed(whole)}），请问{verdict}哪一条？", tuple(choices)
    )
