"""昨天自学1小时，替祁佳报的; 签到（代祁佳）: whose deed it is stands before it."""

from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BEHIND_IT = phrase(
    f"(?P<deed>[^我{NAME[1:-1]}]{{2,30}}?)(?:（[代替帮](?P<bare>{NAME})）|[，。 （](?:这?是|我){{0,2}}[代替帮](?P<who>{NAME})(?:报|登?记|签)的）?)。?"
)
_OF_ONE_PERSON = phrase("签到|自学|补学")


def with_whose_it_is(said: Said) -> Said:
    found = _BEHIND_IT.fullmatch(said.text)
    if found is None or not _OF_ONE_PERSON.search(said.words):
        return said
    return said.part(
        f"{'帮' * found['deed'].startswith('签到')}{found['bare'] or found['who']}{found['deed']}"
    )
