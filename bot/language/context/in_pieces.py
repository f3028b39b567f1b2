"""提醒我一下 / 明天上午九点 / 交学习笔记: whether a short message may be a piece of the one before it [decision 115]."""

from bot.domain.activity import Reason
from bot.language.intents import Intent
from bot.language.marking import away
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, A_PIECE, A_WORD = 120, 30, 4
_ANSWERS_US = phrase(
    "^(?:[好行嗯对是哦噢]+[的啊吧了]?(?:$|[，。 ])|取消|撤销|继续|不[对是用要了行]|先[别不]|[0-9]$|都不是|都要|收到|知道了|没错|可以$|帮助)|谢|辛苦|确认|算了"
    "|错了|不对|快了|改[成为到一]|换成|去掉|删[掉了]|不要了|不[发登记用]|另外|对了|顺便|等[一等下会]|稍等|再说|问问|想想|没事了|就这些|没了|[？吗呢]"
)
_OF_A_TALK = phrase("[谈聊]")


def may_be_a_piece(words: str) -> bool:
    """It is no yes, no no and no change: those are said to what he has seen."""
    return 0 < len(words) <= A_PIECE and may_begin(words)


def may_begin(words: str) -> bool:
    return not _ANSWERS_US.search(words)


def may_be_kept(words: str) -> bool:
    """Not what ails somebody, nor what a talk was about."""
    tells_of_a_talk = _OF_A_TALK.search(words) and len(words) > A_PIECE // 2
    return (
        len(words) <= LONGEST
        and away.reason(words) not in (Reason.ILLNESS, Reason.FAMILY)
        and not tells_of_a_talk
    )


def as_one(before: str, piece: str) -> str:
    return f"{before.rstrip('，。！ ')}{'' if before.endswith(('：', ':')) else '，'}{piece}"


_A_QUESTION_WORD = phrase("[几啥哪谁]|什么|多少")


def has_a_question_word(words: str) -> bool:
    return _A_QUESTION_WORD.search(words) is not None


_ONLY_NAMES = phrase(
    f"(?:{DAY}|{PART}|{TIME}|{EVENT}|{BRANCH}|{ITEM}|[那这][个条项次]|问题|的|[，。 ])+(?:[^，。]{{2,6}}那[个条项])?"
)


def only_names_its_matter(said: Said) -> bool:
    """下周三下午两点; 3号问题: no sentence, so it waits for one."""
    return _ONLY_NAMES.fullmatch(said.text) is not None


_CALLED = {Intent.LOG_STUDY: "自学", Intent.LOG_ACTIVITY: "志愿服务", Intent.LOG_TALK: "谈心"}


def names_that_deed(words: str, deed: Intent) -> bool:
    """给我记个自学, whatever was made of it."""
    return deed in _CALLED and _CALLED[deed] in words and not has_a_question_word(words)


_WHAT_IS_TO_BE_DONE = phrase(
    f"[带交穿戴写领]|准备|签字|迟到|[准按]时|不少于|邮箱|电子版|纸质|^在{NUMBER}|会议室|务必|记得|必须|拍照|发言"
)
_OF_THE_MESSAGE_ITSELF = phrase(
    f"发(?![言我])|通知|转告|提醒|[这那][话句]|[加除让给]|就说|^[是把还也只]|已经|[吧嘛了]$|我(?!邮箱|领|办公室|$)|{NAME}|{BRANCH}|{EVENT}"
)
_WHEN = phrase(f"{DAY}|{TIME}")


_ONLY_WHOM = phrase("(?:请|帮我)?(?:通知一?下?大家一?下?|跟大家说一?[声下])吧?。?")


def only_says_whom(words: str) -> bool:
    return _ONLY_WHOM.fullmatch(words) is not None


def says_what_to_do(piece: Said) -> bool:
    return piece.has(_WHAT_IS_TO_BE_DONE)


def goes_on_with_its_words(piece: Said, before: Said) -> bool:
    """不少于800字: more of what is to be done; not a word about the message, nor another time for it."""
    is_another_time = piece.has(_WHEN) and before.has(_WHEN)
    return says_what_to_do(piece) and not piece.has(_OF_THE_MESSAGE_ITSELF) and not is_another_time


_NEXT_IN_A_ROW = phrase("[二三四五]是|(?:其[他余]|别)的?人?都[交缴]了。?$")
_CLOSES_IT = phrase("销号|验收通过|退回")


def is_next_in_a_row(words: str) -> bool:
    """二是…; 别人都交了"""
    return _NEXT_IN_A_ROW.match(words) is not None


def rules_on_what_he_named(piece: Said, before: Said) -> bool:
    """九支部的电视我看过了 / 验收通过: of that branch's problem, whichever a card has guessed."""
    return piece.has(_CLOSES_IT) and before.first(BRANCH) is not None and piece.first(BRANCH) is None


_A_PARTICULAR = phrase(f"{DAY}|{TIME}|{LENGTH}|{BRANCH}|{NAME}")


def gives_particulars(said: Said) -> bool:
    """When, how long, whose."""
    return len(said.text) <= A_PIECE and said.has(_A_PARTICULAR) and not said.asks
