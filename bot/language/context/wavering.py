"""4号我本来想通过; 5号不用退回; 孙涛的假批了未: the word of a decision is there, and nothing is decided [decision 51].

Others are told of a decision at once, so the last look before it is written is at the clauses that hold its word.
"""

import re
from collections.abc import Callable
from enum import Enum, auto

from bot.language.choice.still_to_do import is_still_ahead
from bot.language.context.stretches import but_first
from bot.language.context.verdicts import cannot_be_granted, is_withheld
from bot.language.intents import Intent, Reading
from bot.language.marking import mood
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase


class Wavers(Enum):
    UNSURE = auto()  # it is shown first
    NOT_WANTED = auto()
    NOT_YET = auto()
    NOT_DONE = auto()
    LATER = auto()
    UNCLEAR = auto()
    WHOSE = auto()  # somebody is named only to tell who another is


_NO = "不(?:同意|批|准|予|给|行|得|让|可以|能|合格|通?过|成立)|别批|驳|退|打回|重[新做交报弄改]"
_YES = "同意|[批准]|通过|[过销]|可以|合格|采纳"
_ITS_WORD = {
    Intent.APPROVE: phrase(_YES),
    Intent.VERIFY_ITEM: phrase(_YES),
    Intent.REFUSE: phrase(_NO),
    Intent.RETURN_ITEM: phrase(_NO),
    Intent.SUBMIT_ITEM: phrase("[好完齐]了|[提报]交|[报交]上|完成|已|[补换签]了|到位"),
}
_DEEDS = (Intent.LOG_TALK, Intent.LOG_STUDY, Intent.MAKE_UP)
LOOKED_AT = frozenset({*_ITS_WORD, *_DEEDS})
_CLAUSE = phrase("[^，。；！？\n ]+？?")
_HEDGED = phrase(
    f"要是|如果|假如|的话|本来|原本|差点|[听据]说|{NAME}(?:同志)?[说讲](?!的|得|过)|[^我，。]说(?=同意|通过|批了|可以)|不能不|说过[^，。]*了吧|不可能"
    "|(?:批|同意|销号?)过了?吧|(?:我|已经)(?:给[他她]们?)?(?:批准?|同意|通过|销号?)了吧"
)
_DENIED = phrase(
    "(?:不用|不要|不必|别|莫|先不|暂时?不|没[叫让要说][^，。]{0,3})再?(?:给[他她]们?)?(?:退|打回|驳)|没[叫让]你(?:批|通过|同意|提交)"
)
_GIVES_UP = phrase("(?:本来|原本)[^。]*算了[吧。]*$")
_PUT_OFF = phrase("再[说讲定议想等看]|先[放不别]|放一?放|待定|不急|没想好|还[没在]|留[给着]|不管")


_TAKEN_BACK = phrase(
    "[，。…！ ](?:我?发错(?:人|群|地方)?了|开个?玩笑的?|逗你(?:玩儿?)?的?|当我没说|先不要|先别[发办登记报提交]*)[了啊哈吧。！]*$"
)
_ONE_CLAUSE = "[^，。；！？ ]+[。！？]?"
_NEVER_SAID = phrase(f"(?:我?没说要?|谁说|先别|你别以为){_ONE_CLAUSE}")
_NOT_QUITE = phrase(f"(?:不是要|比如|打个比方|差点|不用){_ONE_CLAUSE}")
_STEPS = frozenset({Intent.REFUSE, Intent.RETURN_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM})
_REJECTED = phrase(
    "(?:退回|打回|不批|不同意|延期[^，。不]{0,4})[就也又]?(?:没必要|没用|不合适|不太好|太严|来不及|说不过去)了?[啊吧呀。]*$"
    "|不(?:批|同意)[也又]?不行[啊吧呀]*(?:$|[，。 ])|没必要提[了。]*$"
)
"""The step is named only to say that it would not do."""
_BY_ITS_VERDICT = phrase("(?:批假|请假(?=[那这])|批的|退回的|通过的|销号的)[那这]?[个条]?的?[撤删]")
"""It may not be the last thing that he did."""
_MAY_SAY_NO = frozenset({Intent.REVOKE, Intent.MUTE, Intent.UNMUTE})


def framed(words: str, intent: Intent) -> Wavers | None:
    """…，不对，发错了; 我没说…: of whatever would be written at once."""
    if intent in _MAY_SAY_NO:
        return Wavers.UNSURE if intent is Intent.REVOKE and _BY_ITS_VERDICT.search(words) else None
    if intent in _STEPS and _REJECTED.search(words):
        return Wavers.NOT_WANTED
    if _TAKEN_BACK.search(words) or _NEVER_SAID.fullmatch(words):
        return Wavers.NOT_WANTED
    of_some = intent in _OF_OUR_PROBLEMS and _ONLY_SOME.search(words)
    return Wavers.UNSURE if of_some or _NOT_QUITE.fullmatch(words) else None


_OF_OUR_PROBLEMS = frozenset(
    {Intent.ACKNOWLEDGE_ITEM, Intent.PLAN_ITEM, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM}
)
_ONLY_SOME = phrase(
    "(?:^|[，。 ])除|号[以除]外|就差|号也?快了|[前后][两三][条个](?!月)|不签(?![字名])|签收[两三一第]|号.*延[到至].*号.*号.*延[到至]"
)
"""Which of them is meant is easily mistaken."""


_TO_BE_HANDED_IN_LATER = phrase("(?:[明后改]天|(?:周|星期|礼拜).?|月底|回头|过两天|晚点)(?:再|一?起)[报交]")
_NOT_NOW = phrase(
    "(?:不用|不急着|很难|不好|不能(?=都)|不是很|暂缓|本来想)都?(?:批|同意)|(?:批|同意)[^，。]{0,6}(?:不可能|不太?合适)|只能(?:批|同意).个|批不批都|"
    f"(?:批|同意)不了|不好批|没法批|(?:让|请|找|叫|等){NAME}?(?:同志|.?书记|.?组长|.?庭长|.?院长)?(?<![让请找叫等])[来去]?(?:批|销号|验收|定)|(?:{NAME}|书记)[来去]?批(?:一|{NUMBER})下"
    "|(?:[了完到齐][^，。]{0,2}|问问|看看|想想)再(?:给[他她]们?)?(?:通?过|批|销|同意)|(?:去|来)(?:现场|实地|[他她]们那儿?)?(?:看|验收?|核)(?:看|一下)?吧?$|还[得要]再?去?[^，。]{0,2}看"
    "|[补加签换交][^，。]{1,8}[就才](?:可以|能|给|算)|没(?:有)?(?:看|见|收|找)[到见着]"
)
"""It is for somebody else to decide, or for himself once he has seen it."""


_ON_LEAVE = (Intent.APPROVE, Intent.REFUSE)
_AS_ANOTHER_HAS = phrase(
    f"^(?:{NAME}的请?假{NAME}(?:已经)?(?:同意|批)了|{NAME}(?:同意|批准)了?{NAME}(?:请|的)假了?)。?$"
)
"""老周同意李娜请假: the word is somebody else's, and his own leave is not spoken of."""
_MAY_BE_OTHERWISE = phrase(
    "不行[啊呀哦][。！]?$|前提|条件是|点头|争取|玩笑|书记说|[， ][他她](?:自己)?说|[让叫][他她]来|可以来|不[行批同准][^。]*[， ]批了吧?。?$"
)


def _its_clauses(said: Said, one: Reading) -> tuple[list[str], list[str]]:
    """Those that hold the word of its decision, and those that name what it is of."""
    clauses, its_word = _CLAUSE.findall(said.text), _ITS_WORD[one.intent]
    holding = [each for each in clauses if its_word.search(said.plain(each))]
    return holding, [each for each in clauses if _names(said.plain(each), one)]


def is_denied(said: Said, grant: Reading) -> bool:
    """张明的假不宜批准: wherever the word of the yes stands, it stands behind a no."""
    return _in_each(said, grant, cannot_be_granted)


def _in_each(said: Said, grant: Reading, is_so: Callable[[str], bool]) -> bool:
    """Of a problem its own clause counts; one person may have asked for two leaves."""
    holding, its_own = _its_clauses(said, grant)
    deciding = [each for each in holding if each in its_own and "item" in grant.slots] or holding
    return bool(deciding) and all(is_so(said.plain(each)) for each in deciding)


def wavers(said: Said, one: Reading) -> Wavers | None:
    """None where nothing speaks against it."""
    if one.intent in _DEEDS:
        return Wavers.NOT_DONE if is_still_ahead(said, one) else None
    holding, its_own = _its_clauses(said, one)
    if _GIVES_UP.search(said.words) or (holding and all(_DENIED.search(each) for each in holding)):
        return Wavers.NOT_WANTED
    if one.intent is Intent.SUBMIT_ITEM and _TO_BE_HANDED_IN_LATER.search(said.words):
        return Wavers.UNSURE
    grants = one.intent in (Intent.APPROVE, Intent.VERIFY_ITEM)
    deciding = [each for each in holding if each in its_own] or holding
    if grants and said.has(_NOT_NOW) and all(_NOT_NOW.search(each) for each in deciding):
        return Wavers.NOT_YET
    if grants and _in_each(said, one, is_withheld):
        return Wavers.NOT_YET
    if one.intent in _ON_LEAVE and said.has(_AS_ANOTHER_HAS):
        return Wavers.NOT_YET
    if one.intent in _ON_LEAVE and "item" not in one.slots and said.has(_MAY_BE_OTHERWISE):
        return Wavers.UNSURE
    is_put_off = bool(its_own) and all(_PUT_OFF.search(each) and each not in holding for each in its_own)
    in_doubt = bool(holding) and all(_HEDGED.search(each) or _asks(each, one) for each in holding)
    is_apart = bool(its_own) and set(its_own).isdisjoint(holding) and before_the_name(said) is not None
    return Wavers.UNSURE if is_put_off or in_doubt or is_apart else None


_NAMED_NEXT = phrase(
    f"[，。；！ ]+(?=(?:至于|另外|但是?|不过|那个|还有)?(?:{NAME}|{ITEM}|(?P<day>{DAY}))(?:的假?|那[个条])?[^，。；！ 的那个条吧啊]{{2}})"
)
_A_WORD = phrase("|".join([*(one.pattern for one in _ITS_WORD.values()), "没问题|延期|延到"]))
_WHO_TAKES_IT = phrase(f"^(?:[这那][个条])?就?(?:交?给|[让由归])?{NAME}(?:同志)?来?(?:负责|牵头)?吧?$")
_A_NAME = phrase(f"{NAME}|{ITEM}|{BRANCH}")
_A_NUMBER = phrase(r"(?<![\d月])[\d一二三四五六七八九十]{1,3}号")


def before_the_name(said: Said) -> tuple[str, str] | None:
    """可以，销号。5号还没看: the words that decide and name nothing; and those that begin with a name and say more of it."""
    for pause in () if but_first(said) else _NAMED_NEXT.finditer(said.text):
        head = said.part(said.text[: pause.start()])
        if _A_NAME.search(_WHO_TAKES_IT.sub("", head.text)) or _A_NUMBER.search(head.words):
            return None
        is_a_day = pause["day"] and not _A_NUMBER.fullmatch(said.marks.plain(pause["day"]))
        if not is_a_day and (_A_WORD.search(head.words) or head.has(_WHO_TAKES_IT)):
            return head.words, said.marks.plain(said.text[pause.end() :])
    return None


def _asks(clause: str, one: Reading) -> bool:
    """Who hands something in may ask politely; who decides has nobody to ask."""
    how = mood.mood(clause)[0]
    return how is mood.Mood.QUESTION or (how is mood.Mood.REQUEST and one.intent is not Intent.SUBMIT_ITEM)


def _names(clause: str, one: Reading) -> bool:
    item = one.slots.get("item")
    number = item.get("number") if isinstance(item, dict) else item
    name = one.slots.get("name")
    return bool(
        (name and name in clause) or (number and re.search(rf"(?<!\d){re.escape(str(number))}号", clause))
    )


_MAKES_SURE = phrase("负责(?:的?吧？|的?[对是]吧？?|？)$")


def only_makes_sure(words: str) -> bool:
    """2号李强负责对吧: he asks who has it, and gives it to nobody."""
    return _MAKES_SURE.search(words) is not None
