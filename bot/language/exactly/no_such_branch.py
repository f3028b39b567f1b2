"""二十八支部多少分, where there are twenty-four: it is not answered of another branch [talk 9]."""

from collections.abc import Callable

from bot.language.choice.offering import only_asks
from bot.language.exactly.gists import GIST
from bot.language.intents import Intent, Understanding
from bot.language.marking.numbers import CHINESE
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

NO_SUCH_BRANCH = "no_such_branch"
_NUMBERED = phrase(
    f"(?:^|(?<=[，。、和跟 看问查下催给]))(?!一支部)第?(?:[{CHINESE}]{{1,3}}|[0-9]{{1,3}})党?支部(?!书记|大会|委员|党员大会)"
)
_OF_NO_BRANCH = frozenset({Intent.OTHER, Intent.QUERY_RULE, Intent.QUERY_MATERIAL, Intent.HELP})


def of_no_such_branch(text: str, read: Understanding, marked: Callable[[str], Said]) -> Understanding:
    """Of a question or a reminder; what is to be written names its branch on a card."""
    intents = {one.intent for one in read.readings}
    if (
        not _NUMBERED.search(text)
        or intents & _OF_NO_BRANCH
        or not (only_asks(read) or intents == {Intent.NOTIFY})
    ):
        return read
    if not (called := unknown_branch(marked(text))):
        return read
    return Understanding(
        (reading(Intent.WHOAMI, what=NO_SUCH_BRANCH, called=called, **{GIST: NO_SUCH_BRANCH}),)
    )


def unknown_branch(said: Said) -> str:
    found = _NUMBERED.search(said.source)
    return (
        found[0]
        if found and not said.branches.called(found[0].removesuffix("支部").removesuffix("党"))
        else ""
    )
