"""4号验收中, 1号改完就提交, 补不了了: one clause, in which a word of grammar qualifies the deed [decision 158].

Which way it does is not worked out: nothing is written without a card.
"""

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, NAME, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 14
"""A longer one is dictated, and has several."""
_ANY = "失败|(?<!刚)才|[完好后]就|(?<!集)中$|马上|抽空把|还在|须|不代表|的同志|的(?:找|请找)|可以(?=撤)|没人"
_OR_DENIED = phrase(f"{_ANY}|[不没未](?!问题|错|意见|毛病|[^的]*的)")
_OF_ITS_CLAUSE = {
    **dict.fromkeys(
        (
            Intent.MAKE_UP,
            Intent.SUBMIT_ITEM,
            Intent.VERIFY_ITEM,
            Intent.ACKNOWLEDGE_ITEM,
            Intent.PLAN_ITEM,
            Intent.APPROVE,
        ),
        _OR_DENIED,
    ),
    **dict.fromkeys((Intent.OBJECT_ITEM, Intent.REVOKE), phrase(_ANY)),
    Intent.CHECK_IN: phrase("(?:马上|这就)[去来]?签"),
    Intent.LEAVE: phrase("不了的(?:同志|请?找)"),
}
_ONLY_GOES_WITH_HIM = phrase(
    f"^(?!.*(?:[都俩也]|我们|一起请|[人个]请)).*我[跟随]着?{NAME}[^，。]{{0,3}}[去出下]"
)
"""It may be his leave alone."""
_SEVERAL = phrase("[，。；！ ].")
_NOT_WITH_HIM = phrase(f"[没未]有?[和跟与同找]{NAME}|[聊谈提][到起]了?{NAME}")


def is_qualified(said: Said, deed: Intent) -> bool:
    if deed is Intent.LOG_TALK:
        return said.has(_NOT_WITH_HIM)
    if deed is Intent.LEAVE and said.has(_ONLY_GOES_WITH_HIM):
        return True
    if deed is Intent.SUBMIT_ITEM and (_leaves_something_for_later(said) or may_only_be_meant(said)):
        return True
    words = _OF_ITS_CLAUSE.get(deed)
    return words is not None and len(said.words) <= LONGEST and not said.has(_SEVERAL) and said.has(words)


def _leaves_something_for_later(said: Said) -> bool:
    """1号整改完成了，明天补签"""
    later = _OPENS_WITH_A_TIME.search(said.text)
    when = said.part(later[1]).aside().span(Tense.PAST) if later else None
    return when is not None and when["from"] > str(said.today)


def may_only_be_meant(said: Said) -> bool:
    """争取下周1号改完，2号改完: it opens with what is to come, and no word says that anything has been."""
    found = _OPENS_WITH_AN_AIM.fullmatch(said.text)
    if found is None or not said.marks.has(MarkKind.ITEM):
        return False
    when = said.part(found["when"]).aside().span(Tense.PAST) if found["when"] else None
    return bool(found["aim"]) or (when is not None and when["from"] > str(said.today))


_OPENS_WITH_AN_AIM = phrase(
    f"(?:我们?)?(?P<aim>打算|计划|预计|准备|争取|力争)?(?P<when>{DAY}|{PERIOD})?[^了已，。]*[完好][^了已]*"
)
_OPENS_WITH_A_TIME = phrase(
    f"[，。； ]({DAY}|{PERIOD})(?!起|开始|[^，。]*(?:验收|[来复检]查|来看|继续|保持|每))"
)
_TELLS_ITS_MEASURES = phrase("[，：。 ]|措施[是为]|打算|准备|计划|正在|整改中|[在先]改|开始")
_TELLS_THAT_HE_CAME = phrase("[了已过的补我]|签|到|打卡")


_A_NAME_AND_A_TALK = phrase(f"{NAME}[ 的]?(?:谈[心话]){{1,2}}|(?:谈[心话]){{1,2}} ?{NAME}")


def is_only_named(said: Said, deed: Reading) -> bool:
    """3号措施修改历史, 22号支委会参加范围: no word says that these are the measures, or that he was there that day."""
    if deed.intent is Intent.PLAN_ITEM:
        return {"name", "due_on"}.isdisjoint(deed.slots) and not _TELLS_ITS_MEASURES.search(
            said.words.rstrip("。")
        )
    if deed.intent is Intent.LOG_TALK:
        return _A_NAME_AND_A_TALK.fullmatch(said.text) is not None
    is_of_another_day = deed.intent is Intent.CHECK_IN and deed.slots.get("date", "~") < str(said.today)
    return is_of_another_day and not said.has(_TELLS_THAT_HE_CAME)
