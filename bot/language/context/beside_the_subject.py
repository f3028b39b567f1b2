"""都同意; 补了; 到了; 撤了: a deed in a word that does not say of what [decision 120]."""

from datetime import date

from bot.language.intents import Intent
from bot.language.marking.counted_days import FRIDAY
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SOON = 15
"""Within so many days, 25号 is the one to come."""
_AROUND = "(?:[那就也都全先刚才嗯好的， ]|已经?|全部|早就)*(?:{})[了啦吧啊呀的哈。！]*"
_A_VERDICT = phrase(_AROUND.format("不?(?:同意|批准?|准|行|可以)|驳回?|通过|没问题"))
_NAMES_NOTHING = {
    Intent.APPROVE: _A_VERDICT,
    Intent.REFUSE: _A_VERDICT,
    Intent.MAKE_UP: phrase(_AROUND.format("补[上完好过]?")),
    Intent.CHECK_IN: phrase(_AROUND.format("[到来]|给?补?签(?:一下|上)?")),
    Intent.REVOKE: phrase(_AROUND.format("[撤删]掉?")),
}
_OF_STUDY = phrase("补学|要补|周五学习|学习材料")
_WHETHER_HE_HAS = {
    Intent.CHECK_IN: phrase("签|[到来][了没齐]"),
    Intent.MAKE_UP: phrase("补"),
    Intent.LEAVE: phrase("(?:请假|来|到)(?:了|没)"),
    Intent.REVOKE: phrase("假"),
}
_NO_ANSWER = phrase(
    "[已【好未正]|.{2,4}同志，(?:已|[^。]*(?:签到成功|已转|好。))|知道了|不客气|没有听懂|您是想|目前没有等待|刚才|上班时间"
)
_ONLY_ASKS = phrase(
    "(?!.*(?:确认|确定|[对好行是嗯]|可以|没(?:错|毛病|问题))).{2,}[呢吗]？?|所以[^，。]{2,}[对是]吧？?"
)


def may_be_of_anything(words: str, intent: Intent) -> bool:
    return intent in _NAMES_NOTHING and _NAMES_NOTHING[intent].fullmatch(words) is not None


_NAMES_NOBODY = {
    Intent.CHECK_IN: phrase("(?!签到$|.*[我俺]).+|我(?:参加|去|到)[了过的][啊呀]?"),
    Intent.MAKE_UP: phrase("(?!.*[我俺0-9]).+"),
    Intent.LEAVE: phrase("(?!.*[我俺]).{0,5}请个?假.{0,6}|(?:那个?)?(?:周|星期|礼拜)五.+"),
    Intent.REVOKE: phrase("[那我就]*(?:不请|销假|撤回).{0,8}"),
}
_HAS_BEEN = phrase("参加[了过]|去[了过的]|补签")
_SOME_FRIDAY = phrase("(?:那个?)?(?:周|星期|礼拜)五")
_OF_PROBLEMS = phrase("延期|异议|验收|整改")


def tells_of_the_past(words: str) -> bool:
    return _HAS_BEEN.search(words) is not None


def names_some_friday(words: str) -> bool:
    """And not of which week."""
    return _SOME_FRIDAY.match(words) is not None


def asks_about_problems(question: str) -> bool:
    return _OF_PROBLEMS.search(question) is not None


def day_asked_about(question: Said) -> date | None:
    """The Friday, of a week."""
    week = question.first(PERIOD)
    if question.first(DAY) is None and week is not None and week.unit == "week":
        return Day(week=week.shift or 0, weekday=FRIDAY).on(question.today, Tense.PAST, question.calendar)
    ahead = question.glance(Tense.FUTURE)
    is_soon = ahead is not None and (ahead - question.today).days < SOON
    return (
        ahead
        if is_soon and all(one.weekday is None for one in question.values(DAY))
        else question.glance(Tense.PAST)
    )


def may_be_of_anybody(words: str, intent: Intent) -> bool:
    """It says what, and neither of whom nor, perhaps, of which day."""
    return intent in _NAMES_NOBODY and _NAMES_NOBODY[intent].fullmatch(words) is not None


def answers_a_question(shown: str) -> bool:
    """It tells how something stands: no receipt, card or greeting, and nothing that was said unasked."""
    return bool(shown) and not _NO_ANSWER.match(shown)


def speaks_of_study(shown: str) -> bool:
    return _OF_STUDY.search(shown) is not None


def asks_about_that_deed(question: str, deed: Intent) -> bool:
    """刘洋签到了吗, and not 今天是刘洋领学吗."""
    return deed in _WHETHER_HE_HAS and _WHETHER_HE_HAS[deed].search(question) is not None


def is_only_a_question(words: str) -> bool:
    """延期的呢: whatever it resembles, it is no yes."""
    return _ONLY_ASKS.fullmatch(words) is not None


_HIMSELF = phrase("[我俺]")


def names_himself(words: str) -> bool:
    return _HIMSELF.search(words) is not None


_ONLY_POINTS = phrase("(?:选|就)?(?:第?[1-9一二三四五六][个条]?|全部|都要?|[对是好行嗯]{1,3})[的吧啊呀。！]*")


def fits_any_question(words: str) -> bool:
    """A place, or a yes."""
    return _ONLY_POINTS.fullmatch(words) is not None
