"""明天学习完了接着开小组会; 支委会改到明天学习之后: the session that another one follows only tells when."""

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, PART, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ITS_DAY = f"({DAY}{PART}?)的?{EVENT}"
_IS_OVER = "(?:[之以]?后|(?:完了?|结束)(?:[之以]?后)?)"
_THEN_ANOTHER = phrase(
    f"^(那?就?){_ITS_DAY}{_IS_OVER}，?(?:接着|就|再|顺便)?(?=[开上](?:个?{EVENT}|吧?。?$))"
)
_MOVED_BEHIND_IT = phrase(f"({EVENT}[改挪推放定][到在]){_ITS_DAY}{_IS_OVER}(?=[开上]?吧?(?:[，。]|$))")


def by_its_day_alone(said: Said) -> Said:
    if not said.marks.has(MarkKind.EVENT) or not said.marks.has(MarkKind.DAY):
        return said
    text = _MOVED_BEHIND_IT.sub(r"\1\2", _THEN_ANOTHER.sub(r"\1\2", said.text))
    is_ahead = text != said.text and (said.glance(Tense.FUTURE) or said.today) > said.today
    return said.part(text) if is_ahead else said
