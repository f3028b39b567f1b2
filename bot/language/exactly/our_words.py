"""待验收是什么意思; 啥叫免于参加: a word of the bot's own answers is asked about [decision 71]."""

from enum import Enum

from bot.language.exactly.gists import GIST
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.said import reading
from bot.language.phrase import phrase

MEANING, WORDS_MEANT = "meaning", "words_meant"
LONGEST = 70


class Word(Enum):
    """Each with the ways in which it is written."""

    TO_SIGN = "待签收"
    UNDER_WAY = "整改中|待整改"
    TO_VERIFY = "待验收"
    CLOSED = "[已未]?销号"
    OVERDUE = "已?逾期"
    AT_ONCE = "立行立改"
    SEVERITY = "较重|(?<=“)(?:一般|严重)|(?:一般|严重)问题"
    OBJECTION = "异议"
    DUE = "应到|实到"
    EXEMPT = "(?:经批准)?免于参加|免除"
    MOBILE = "流动在外"
    ABSENT = "(?:无故)?缺席"
    OBSERVER = "列席"
    MAKE_UP = "补学"
    LOGGED_LATE = "补登记?"
    PLANNED = "预告"
    SENT_LATE = "迟发"
    POINTS = "已得|已扣|未到期|待评"
    PROVISIONAL = "过程数据"
    FINAL = "综合得?分"
    DAILY = "日常检查得?分"
    KEEPS_THE_STAR = "保星级"
    WAIVER = "豁免"
    LAGGARD = "后进(?:党?支部)?"
    NOTICE = "公示期?"
    LEDGER = "台账"


_ANY = "|".join(f"(?:{one.value})" for one in Word)
_ONE = f"“?(?:{_ANY})(?:[^，。“”]{{0,6}}”)?"
_SOME = f"{_ONE}(?:[、和跟与]{_ONE})*"
_WHAT = "(?:什么|啥子?|么子|甚)"
_ASKS = phrase(
    f"{_WHAT}(?:叫做?|是)(?P<behind>{_SOME})(?=[啊呀呢嘛]?(?:$|[，。？！ ]))"
    f"|(?P<before>{_SOME})(?:这?[两三几]个字|这个词|[， ]?这)?(?:到底|具体|究竟|又)?"
    f"(?:(?:是|指|表示|代表)?的?是?个?{_WHAT}(?:意思|含义)|(?:是|指的?是?)个?{_WHAT}(?:东西|要求)?(?=[啊呀呢嘛]?(?:$|[，。？！ ]))"
    f"|(?:怎么|咋)理解|有{_WHAT}(?:区别|不同|不一样)|我?(?:看不懂|没看懂|不明白|不懂))"
)
_EACH = {one: phrase(one.value) for one in Word}
_WANTS_HIM_EXEMPT = phrase(
    "^[^0-9会课]*(?:长期|以后|今后)[^。0-9会课]*(?:不|别)要?[计算][入进]?[他她]?应到[了吧。]*$"
)
_MORE_THAN_A_QUESTION = phrase("[，。； ].")


def what_a_word_means(text: str, read: Understanding) -> Understanding | None:
    """Also where it is quoted from a notice; never in the place of something else that is to be done."""
    found = _ASKS.search(text) if len(text) <= LONGEST else None
    if found is None and _WANTS_HIM_EXEMPT.search(text):
        return _meanings([Word.EXEMPT.name])  # it says who can do that
    if found is None:
        return None
    is_a_deed = read.asked is None and any(one.intent in WRITES for one in read.readings)
    if (is_a_deed and _MORE_THAN_A_QUESTION.search(text)) or read.readings[0].intent is Intent.REFUSE_SECRET:
        return None
    words = [one.name for one, written in _EACH.items() if written.search(found["behind"] or found["before"])]
    return _meanings(words)


def _meanings(words: list[str]) -> Understanding:
    return Understanding((reading(Intent.QUERY_RULE, what=MEANING, **{GIST: MEANING, WORDS_MEANT: words}),))
