"""同意 张明，不同意 刘洋; 请假 张明，缺席 孙涛: a word before a blank heads the names behind it, and not those before it."""

from bot.language.marking.marks import NAME
from bot.language.phrase import phrase

_NAMES = f"{NAME}(?>(?:[、 ]?{NAME})*)"
_VERDICT = "不?(?:同意|批准|批|准)|驳回"
_EACH_WITH_ITS_VERDICT = phrase(f"(?:(?:{_VERDICT})[ ：]{_NAMES}的?请?假?(?:[，。； ]|$)){{2,9}}")
_A_VERDICT = phrase(f"[，。； ]?({_VERDICT})[ ：]")
_AWAY = phrase(f"(?<!{NAME})([，；])(请假|缺席|迟到) ?(?={_NAMES}[，；](?:请假|缺席|迟到) ?{NAME})")
_AWAY_TOO = phrase(f"((?:请假|缺席|迟到)：{_NAMES}[，；])(请假|缺席|迟到) ?(?={NAME})")


def with_their_labels(text: str) -> str:
    """Only where two or more are headed so."""
    if _EACH_WITH_ITS_VERDICT.fullmatch(text):
        return _A_VERDICT.sub(r"；\1", text).removeprefix("；")
    return _AWAY_TOO.sub(r"\1\2：", _AWAY.sub(r"\1\2：", text)) if "缺席" in text or "迟到" in text else text
