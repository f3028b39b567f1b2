"""昨天自学1小时，替祁佳报的; 签到（代祁佳）: whose deed it is stands before it."""

import re

from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BEHIND_IT = phrase(
    f"(?P<deed>[^我{NAME[1:-1]}]{{2,30}}?)(?:（[代替帮](?P<bare>{NAME})）|[，。 （](?:这?是|我){{0,2}}[代替帮](?P<who>{NAME})(?:报|登?记|签)的）?)。?"
)
_OF_ONE_PERSON = phrase("签到|自学|补学")

_ASKS_OF_A_LEADER = phrase(f"给({NAME})您?(?=请(?:个|{NUMBER}个)?假)")


def _is_called_by_his_post(said: Said, mark: str) -> bool:
    """给书记请个假 asks it of him."""
    return said.marks.plain(mark).endswith(("书记", "组长"))


def with_whose_it_is(said: Said) -> Said:
    asked = _ASKS_OF_A_LEADER.search(said.text) if not said.speaker.offices else None
    if asked and len(re.findall(NAME, said.text)) == 1 and _is_called_by_his_post(said, asked[1]):
        return said.part(said.text.replace(asked[0], f"跟{asked[1]}", 1))
    found = _BEHIND_IT.fullmatch(said.text)
    if found is None or not _OF_ONE_PERSON.search(said.words):
        return said
    return said.part(
        f"{'帮' * found['deed'].startswith('签到')}{found['bare'] or found['who']}{found['deed']}"
    )
