"""会议室暖气不热。确认; 可以发 我去吃饭啦: a yes that can only be to the card, wherever it stands in mere talk [decision 242].

The talk may be about anything, however strange, so long as nothing in it could be meant for the card.
"""

from collections.abc import Callable

from bot.language.cards.behind_a_yes import tells_or_plans
from bot.language.cards.leaves_it import HARDLY, NOT_AT_ALL, how_much_it_leaves_it
from bot.language.cards.no_yes import is_no_yes
from bot.language.cards.plain_yes import has_second_thoughts
from bot.language.cards.reservations import has_a_reservation
from bot.language.cards.shown import ANY_NOUN, Shown
from bot.language.intents import Intent, Sure, Understanding, Waiting
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase

LONGEST = 60
MAY_BE_ONE = phrase("确[认定]|无误|属实|这[么样个]|[记存登录发]|提交|[提通转][醒知告]吧|都对|不用改")
_CLAUSE = phrase("[^，。；！~… ]+")
_SOFT = "(?:[好行嗯恩对是中成]|可以|要得|没问题|没错|同意|[oO][kK])[的呀啊嘞]?"
_LEAD = f"(?>(?:{_SOFT}|[那请]|咱们?|[帮给]我|麻烦你?|赶紧|直接|先(?=确认)|这个)*)就?"
_SO = "[按照]?这[么样个]"
_RIGHT = (
    "(?:确[认定]){1,2}(?:无误|登记|提交|发[送出])?|(?:信息|内容|核对)?无误|属实"
    f"|(?:内容|信息|时间地点|名单)都?(?:对的?|没错|没问题|不用改)|{_SO}[定办]了?|是?这个?意思|(?<=就)这样"
)
_ON_RECORD = "(?:登记|保存|提交|录入)(?:上|下来)?|[记存登录](?:上|下来?|(?=吧))"
_GOES_OUT = "发(?:送|出去?|给[他她]们?|吧发)?|(?:提醒|通知|转告)(?=吧)"
_OUTRIGHT = {
    goes_out: phrase(f"{_LEAD}(?:{_RIGHT}|{deed})[吧啊哈呗嘛噻啦]?")
    for goes_out, deed in ((False, f"{_ON_RECORD}|{_SO}[记存]"), (True, f"(?:{_SO})?(?:{_GOES_OUT})"))
}
_RUNS_ON = phrase(f"(?:{_SOFT}){{1,2}}(?:就这么[发定办记]|就这样(?![的子吗])|[记存登发]上?吧)(?=..)")
"""Dictated, with no pause behind it."""
_MANNER = phrase(f"(?>(?:{_SOFT}|[哦噢唉哎]|算了|谢[谢啦]你?啊?|辛苦你?了|劳驾了?)+)")
_MAY_BE_MEANT = phrase(
    "(?<![整要])改|[换删撤漏加补]|写[上清进成]|去掉|取消|作废|不[对止含算]|别[发记登写给]|但(?!愿)|不过|只是|其实|好像|除了|稍|先[不别]|^[再哦噢哎]|^对了"
    "|请假|迟到|严重|[吗么？]$|怎么|什么|多少|是不是|[帮给替]我|[告转]诉|[跟和][^，。]{1,4}说|提醒|通知|顺便|另外"
)
"""Words that might change the card, hold it back, ask something, or be another errand."""
_WITHOUT_THE_OTHER = phrase(
    f"确认[，。 ]+(?:上一|(?:前面|之前|(?P<noun>{ANY_NOUN}))的?那)[条个]就?(?:不[要用]|算)了[吧。]*"
)
_NO_MATTER = frozenset({Intent.OTHER, Intent.AMEND, Intent.CONFIRM})


def is_one(said: Said, card: Waiting, by_itself: Callable[[str], Understanding]) -> bool:
    """Talk that the yes follows weighs less against it than talk that follows the yes."""
    if len(said.words) > LONGEST or not tells_or_plans(card):
        return False
    outright = _OUTRIGHT[all(one.intent is Intent.NOTIFY for one in card.readings)]
    runs_on = _RUNS_ON.match(said.text)
    clauses = _CLAUSE.findall(f"{runs_on[0]}，{said.text[runs_on.end() :]}" if runs_on else said.text)
    clauses = [one for one in clauses if not _MANNER.fullmatch(one)]
    talk = [one for one in clauses if not outright.fullmatch(one)]
    if not 0 < len(talk) < len(clauses) or any(map(_MAY_BE_MEANT.search, talk)) or _has_doubts(said, card):
        return False
    all_of_it = said.part("，".join(talk))
    alone = by_itself(all_of_it.words)
    if alone.sure is Sure.QUITE and any(one.intent not in _NO_MATTER for one in alone.readings):
        return False
    return how_much_it_leaves_it(all_of_it, alone, card) > (HARDLY if clauses[-1] in talk else NOT_AT_ALL)


def gives_up_the_one_before(said: Said, card: Shown) -> bool:
    """确认，上一条不要了: of the card that this one has said it stands in place of."""
    found = _WITHOUT_THE_OTHER.fullmatch(said.words)
    return found is not None and card.has_replaced_one and not card.rows_called(found["noun"] or "")


def _has_doubts(said: Said, card: Waiting) -> bool:
    wavers = is_no_yes(said.words) or TURNS.search(said.words) is not None
    return wavers or has_a_reservation(said, card) or has_second_thoughts(said, card.readings[0].intent)
