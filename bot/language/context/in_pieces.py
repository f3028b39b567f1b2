"""提醒我一下 / 明天上午九点 / 交学习笔记: whether a short message may be a piece of the one before it [decision 115]."""

from bot.domain.activity import Reason
from bot.language.marking import away
from bot.language.phrase import phrase

LONGEST, A_PIECE = 120, 30
_ANSWERS_US = phrase(
    "^(?:[好行嗯对是哦噢]+[的啊吧了]?(?:$|[，。 ])|确认|取消|撤销|继续|算了|不[对是用要了行]|等[一等下会]|先[别不]|[0-9]$|都不是|都要|收到|知道了|没错|可以$|帮助)|谢谢|辛苦"
    "|错了|改[成为到一]|换成|去掉|删[掉了]|不要了|不[发登记]了|另外|对了|顺便"
)
_OF_A_TALK = phrase("[谈聊]")


def may_be_a_piece(words: str) -> bool:
    """It is no yes, no no and no change: those are said to what he has seen."""
    return len(words) <= A_PIECE and not _ANSWERS_US.search(words)


def may_be_kept(words: str) -> bool:
    """Not what ails somebody, nor what a talk was about."""
    is_private = away.reason(words) in (Reason.ILLNESS, Reason.FAMILY) or (
        _OF_A_TALK.search(words) and len(words) > A_PIECE // 2
    )
    return len(words) <= LONGEST and not is_private


def as_one(before: str, piece: str) -> str:
    return f"{before.rstrip('，。！ ')}{'' if before.endswith(('：', ':')) else '，'}{piece}"


def may_begin(words: str) -> bool:
    return not _ANSWERS_US.search(words)


_A_QUESTION_WORD = phrase("[几啥哪谁吗]|什么|多少")


def has_a_question_word(words: str) -> bool:
    return _A_QUESTION_WORD.search(words) is not None
