"""The words with which somebody begins to say an entry once more [decision 141]."""

from bot.language.intents import Intent
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ANEW = phrase(
    "(?:[哦啊哎呀]+，?)?(?:(?P<slip>不对|(?:刚才)?[说打写报]?错了)|[更纠订]正(?:一?下)?|改一?下|重来|重新?[说报](?:一[下遍])?)[，。：！,:! ]+"
    "(?![^，。]*[也还又再]|.*(?:漏|忘|没[记登报]))"
)


def begins_anew(typed: str, said: Said, deed: Intent) -> bool:
    """Not where he goes on to add something. 不对 with a new day of leave, or a new length alone, is a change of it."""
    found = _ANEW.match(typed)
    is_a_change = found is not None and found["slip"] and (deed is Intent.LEAVE or not said.names_a_day())
    return found is not None and not is_a_change
