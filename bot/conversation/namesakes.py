"""Two who bear one name: which of them is meant, and how each is called so that one can tell [decision 151]."""

from bot import wording
from bot.conversation.router import Message
from bot.domain.people import Person, Roster
from bot.language.context import namesakes
from bot.language.slots.nudging import WORDS


def may_be_meant(message: Message, person: Person) -> bool:
    if len(message.roster.named(person.name)) < 2:
        return True
    to_us = message.said.replace(message.slots.get(WORDS, ""), "")
    return namesakes.may_be_meant(message.reader.marked(to_us, message.sender, message.at), person)


def called_so(message: Message, name: str) -> list[Person]:
    """Of those whom his words leave, the ones of his own branch first."""
    fitting = [one for one in message.roster.named(name) if may_be_meant(message, one)]
    return [one for one in fitting if one.branch == message.sender.branch] or fitting


def told_apart(roster: Roster, person: Person) -> str:
    """张华; 第五党支部张华; 张明（老陈）"""
    others = [one for one in roster.named(person.name) if one != person]
    beside_him = [one for one in others if one.branch == person.branch]
    if not beside_him:
        return person.branch * bool(others) + person.name
    if person.group and all(one.group != person.group for one in beside_him):
        return wording.group_name(person.group) + person.name
    return f"{person.name}（{next(iter(person.aliases), person.account)}）"
