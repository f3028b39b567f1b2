"""哪些书记没述职, 催一下没申报的, 哪些支部已经查完了: which branches have done a thing, and which not [decision 78]."""

from bot.domain import permissions
from bot.domain.people import Role
from bot.language.intents import Intent, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

LONGEST = 30
_WHICH = "(?:哪[些几个家]{1,2}|[几多]少?[个家位]|谁)"
_NOT_YET = "(?:没有?|未|差)"


def _who_has_not(deed: str) -> str:
    return f"{_WHICH}[^，。]{{0,8}}{_NOT_YET}[^，。]{{0,2}}(?:{deed})|(?:{deed})[^，。]{{0,5}}(?:{_WHICH}[^，。]{{0,5}}{_NOT_YET}|[差剩]{_WHICH}|进[度展])"


def _who_has(deed: str) -> str:
    return f"{_WHICH}[^，。]{{0,6}}(?:已经?|完成)[^，。]{{0,4}}{deed}|{_WHICH}[^，。]{{0,4}}{deed[0]}[过完了]{deed[1]}|{deed}[^，。]{{0,2}}{_WHICH}[^，。]{{0,6}}(?:已经|完成|登记|[搞做述]完?了)"


_OWED = {
    "review": phrase(f"^(?!.*(?:报告|材料|稿)).*(?:{_who_has_not('(?:书记)?述职')}|{_who_has('述职')})"),
    "scores": phrase(
        f"^(?!.*(?:评议|评诺|评星|评上|自评|测评|述职)).*(?:{_who_has_not('[打评]完?分|绩效等次')}|支部[^，。]{{0,3}}没评的项)"
    ),
    "rectification": phrase(
        f"^(?!.*(?:签收|验收|销号|问题|[条项])).*{_WHICH}党?支部[^，。]{{0,3}}(?:整改还?{_NOT_YET}[改做弄]?[完好]|{_NOT_YET}整改[完好]|{_NOT_YET}完成整改)"
    ),
}
_LOOKED_THROUGH = phrase(
    f"{_WHICH}党?支部(?:已经?|都)?检?查[完过]|(?<![没未])查[完过]了?的支部有{_WHICH}|^(?:[^，。]{{1,2}}季度|这[次轮])?的?(?:支部)?[都全]部?检?查完了?[吧吗没]"
)
_FALLS = phrase(f"{_WHICH}党?支部[^，。不没]{{0,4}}[降掉]星|(?:有无|有没有)[^，。不没]{{0,2}}[降掉]星的支部")
_URGED = phrase(
    f"(?:麻烦|请|帮我|再|把)*(?=.*(?:催|提醒|督促))(?:(?:催|提醒|督促)(?:一?下|催)?)?还?{_NOT_YET}(?P<owed>述职|申报|报星)(?:星级?)?的(?:支部)?(?:书记)?们?"
    f"(?:，?[都再]*(?:催|提醒)(?:{NUMBER}|一)?[下次遍催]?)?"
    f"(?:[，。 ]?(?:让他们)?(?:抓紧|尽快|赶紧|(?P<by>{DAY})[之以]?前)(?:述职|申报|报上?来?|完成)?)?[吧啊。]*"
)
_THAN_LAST_YEAR = phrase("[与和跟][去上]年相?比，?|比[去上]年")
_IS_MORE_THAN_A_QUESTION = phrase("[，：]|催|提醒|通知|告诉")
_MAY_BE = phrase("述.?职|[打评]完?分|没评|绩效等次|整改|查[完过]|[降掉报]星|申报")


def may_be_of_all(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and _MAY_BE.search(text) is not None


def of_all_branches(said: Said) -> Understanding | None:
    """Of who looks after several, and names none of them."""
    roles, words = said.speaker.roles, said.words
    oversees = bool(roles & permissions.OVERSEEING)
    if not (oversees or Role.INSPECTOR in roles) or said.first(BRANCH) not in (None, ALL):
        return None
    if oversees and (urged := _URGED.fullmatch(said.text) or _URGED.fullmatch(words)):
        what = "review" if urged["owed"] == "述职" else "application"
        until = said.glance(Tense.FUTURE) if urged["by"] else None
        return Understanding((reading(Intent.NOTIFY, what=what, branch=ALL, until=until),))
    if _IS_MORE_THAN_A_QUESTION.search(_THAN_LAST_YEAR.sub("", words)):
        return None
    if duty := next((duty for duty, its_words in _OWED.items() if its_words.search(words)), None):
        return Understanding((reading(Intent.QUERY_MISSING, duty=duty, branch=ALL, year=said.year()),))
    if _LOOKED_THROUGH.search(words):
        period = said.span(Tense.PAST)
        return Understanding(
            (reading(Intent.QUERY_MISSING, duty="inspection", branch=ALL, period=period, done=True),)
        )
    falls = reading(
        Intent.QUERY_RANKING, what="falling", year=None if _THAN_LAST_YEAR.search(words) else said.year()
    )
    return Understanding((falls,)) if oversees and _FALLS.search(words) else None
