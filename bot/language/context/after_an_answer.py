"""给许书记也发一份; 定了告诉我: wishes that lean on the last answer, and that need only a true word."""

from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WHOM = f"(?:(?:{NAME}|.书记|.主任)(?:同志)?[、和跟]?)+"
_A_COPY = f"(?:(?:一|{NUMBER})?[份下])?"
_PASSED_ON = phrase(
    f"(?:[那再也请]|帮我|顺便|把?(?:这[个张份]|它|文件|表))*(?:(?:转?发给?|转给?|抄送给?){_WHOM}{_A_COPY}|给{_WHOM}也?(?:发|转|来){_A_COPY})吧?。?"
)
_ONCE_IT_IS_SETTLED = phrase(
    "(?:[那好吧行，。 ]|等)*(?:时间|地点|内容)?(?:定|确定|出来|有消息|有通知)(?:下来|好)?了?(?:[以之]后)?，?[你就再记得]*(?:告诉我|通知我|跟我说|提醒我)(?:一[声下])?[吧啊。]*"
)


def is_to_be_passed_on(said: Said) -> bool:
    """Of a file."""
    return _PASSED_ON.fullmatch(said.text) is not None


def wants_to_hear_of_it(said: Said) -> bool:
    return _ONCE_IT_IS_SETTLED.fullmatch(said.words) is not None
