"""公开栏那个再宽限三天; 让王芳负责，下周二前改完: words that are of a problem, though they resemble something else [decision 90]."""

from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_MORE_TIME = phrase(
    f"^[^，。：有]*(?:那[个条项](?:问题)?|的问题)[，再就]*(?P<more>(?:宽限|延期|延长|[延缓]|(?<=再)给他?们?)(?:个?{LENGTH}|[到至]{DAY}))吧?。?$"
)
_IS_IN_CHARGE = phrase(f"[让请由]({NAME})来?(?:负责|牵头)，({DAY}之?前(?:整?改|弄|办)?(?:完成?|好))。?")
_POINTS_OFF = phrase(f"，扣{NUMBER}分(?=，(?:限期?)?(?:{DAY}之?前|{LENGTH}内))")
_FOUND_THEN = phrase(f"{PERIOD}(?:[^，。]{{0,3}}(?:查出|查到|发现)|的?检查(?:的问题|有[几多哪]))")
_WHICH_FIRST = phrase("那?哪一?[个条项](?:问题)?(?:最?先到期|最[急早]|最快到期)[啊呀的？?]*")
_DOES_IT_COST = phrase("那?[会要]?扣(?:分吗|不扣分)[啊呀？?]*")


def asks_for_more_time(said: Said) -> bool:
    return said.has(_MORE_TIME)


def as_handed_over(said: Said) -> str:
    """In the words that hand a problem to somebody; empty where it is not said so."""
    found = _IS_IN_CHARGE.fullmatch(said.text)
    return said.marks.plain(f"整改交给{found[1]}负责，{found[2]}") if found else ""


def without_points_off(said: Said) -> str:
    """记录缺签名，扣0.5分，30日前整改: one problem with its term. Empty where it is not said so."""
    return said.marks.plain(_POINTS_OFF.sub("", said.text)) if said.has(_POINTS_OFF) else ""


def asks_what_was_found_then(said: Said) -> bool:
    return said.has(_FOUND_THEN)


def asks_which_is_due_first(said: Said) -> bool:
    return _WHICH_FIRST.fullmatch(said.words) is not None


def only_asks_what_it_costs(said: Said) -> bool:
    return _DOES_IT_COST.fullmatch(said.words) is not None


_THAT_PROBLEM = "(?:(?P<called>[^，。]{2,12}?)的?那[条个]|[^，。]{0,8}[0-9]{1,3}号)(?:问题)?的?，?"
_IN_PLAIN_WORDS = (
    (phrase(f"{_THAT_PROBLEM}就?(?:撤[了掉销]|删[了掉]|不算了|作废)[了吧]*(?:[，。].*)?"), "作废"),
    (
        phrase(f"{_THAT_PROBLEM}再?多?给(?:他们)?(?P<then>[^，。]{{1,3}}(?:周|天|星期))(?:时间)?[吧。]*"),
        "延期",
    ),
    (
        phrase(
            "(?:不是新的?问题，是)?把?(?:(?P<called>[^，。]{2,14}?)的?那[条个]|[^，。]{0,4}支部的?那[条个][^，。：]{2,12}?了)"
            "[，就再]*(?:宽限|延期)(?P<then>[^，。]{1,3}(?:周|天|星期))[吧。]*"
        ),
        "延期",
    ),
)


def in_plain_words(said: Said) -> tuple[str, str]:
    """公开栏那条撤了吧 → 公开栏, 作废: what it is called, and the step as it is said behind a number; empty for anything else."""
    for way, step in _IN_PLAIN_WORDS if not said.asks and said.event() is None else ():
        if found := way.fullmatch(said.words):
            return found["called"] or "", step + found.groupdict().get("then", "")
    return "", ""


_AS_IT_WAS = phrase("还是|仍然?[未没是]|依[然旧]|看[过了]+，还没|只[^，。]{1,3}一半|[继重][续新]整改")
_A_NEW_ONE = phrase("新的?问题|另外|再[记加]|记.{0,2}问题|发现|严重|较重|一般|[0-9一二三四五六七八九十]月")


def is_as_it_was(said: Said) -> bool:
    """Of something that he has looked at again."""
    return _AS_IT_WAS.search(said.words) is not None and not _A_NEW_ONE.search(said.words)


_HAS_BEEN_DONE = phrase(
    "[^，。不没未缺少错涂代被只才还问]{2,24}?(?:看[过了]+，)?(?:确实|已经?|都){0,2}(?:[换补改修][上好齐]了|换了|更新了|归档了|[找看]到了(?=，))"
    "(?:，(?:没问题|可以|挺好|合格|齐全))?[了。]*"
)


def has_been_done(said: Said) -> bool:
    """And not a word more."""
    return _HAS_BEEN_DONE.fullmatch(said.words) is not None
