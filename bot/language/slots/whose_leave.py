"""Whose leave it is. Who is to be told of it, decides on it or is greeted first is not away [talk 7]."""

import re

from bot.domain.people import Office
from bot.language.intents import BLANK, Choice
from bot.language.marking import away
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.for_whom import for_others, is_for_himself
from bot.language.slots.only_named import without_who_only_passes_it_on
from bot.language.text.surnames import NO_NAME, SURNAMES
from bot.language.weighed.not_done import KIN, PARTIES
from bot.language.weighed.reasons import reason

_ONCE = f"(?:了|过|好|(?:{NUMBER}|一)?[下声句])*"
_KINDLY = "(?:麻烦|请|劳驾|劳烦|烦请|拜托|辛苦|你|您|帮|替|代|我|俺|再|也|顺便|已经?|刚才?|会|先|回头)*"
_SPOKEN_TO = rf"{_KINDLY}(?:跟|和|向|给|同|与|对){NAME}(?:同志)?(?:说|讲|报告|汇报|打(?:个|了|过)?招呼|转达|带[个句]?话|反映|提|知会|请示|解释|(?=请个?假)(?<=[帮替给代]我..)){_ONCE}"
_TOLD = rf"{_KINDLY}(?:告诉|告知|转告|通知|知会|转达|报告|汇报){_ONCE}给?{NAME}(?:同志)?{_ONCE}"
_DECIDES = (
    rf"(?:请|让|等|经|麻烦|望|报|待)?{NAME}(?:同志|那边)?(?:已经?|也|都)*(?:知道|知悉|晓得|批准?|同意|准假?(?!时|备)|点头|答应|审批)"
    "(?:了|一?下|就行|就好|即可|过|的|吧)*"
)
_HELPS = (
    rf"(?:让|请|由|叫|托)?{NAME}(?:同志)?(?:能|可以|能否|可否|会)?(?:帮|替|代|给)(?=我|俺)(?!.[说讲打发来])"
)
_SENDS = rf"{NAME}(?:同志)?(?:让|派|叫|安排|要求|喊)(?=(?:我|俺)(?!帮|替|代|给|说|捎|跟|和|转|带))"
_STANDS_IN = rf"(?:让|请|由|叫|托|麻烦)?{NAME}(?:同志)?(?:来|先|帮忙?|代我?|替我?)*(?:主持|带着?大家|带学|领学|组织一?下|牵头|顶一?下|盯着?)"
_IN_HIS_PLACE = f"(?<=[，。 ])[让请由叫托]?{NAME}(?:同志)?[代替顶]我?(?:一下)?吧?。?$"
_GREETED = rf"^[，。 ]*{NAME}(?:同志)?[， ]?(?:你好|您好|好|早上好|上午好|下午好)(?=[，。！ ])"
_ADDRESSED = f"^[，。 ]*(?:(?:尊敬|敬爱|亲爱)的|各位)(?:{NAME}|{BRANCH}|各位|领导|党?支部|党组织|同志|们|[、和])+(?=[，。：！ 我]|[你您]们?好)"
_SPOKEN_TO_FIRST = f"^[，。 ]*{NAME}(?:同志)?[，：]+(?=(?:我|本人)(?![们，、和跟 ]))(?!.*(?:[他她俩都咱]|两|一[起块并]|我们))"
"""陈立同志，我明天开庭: no list of two."""
_TAKES_OVER = f"[让由请]{NAME}(?:同志)?(?:代管|代批|代为|代理|盯着|负责)"
_BESIDE_IT = phrase(
    "|".join(
        (
            _SPOKEN_TO,
            _TOLD,
            _DECIDES,
            _HELPS,
            _SENDS,
            _STANDS_IN,
            _IN_HIS_PLACE,
            _TAKES_OVER,
            _GREETED,
            _ADDRESSED,
            _SPOKEN_TO_FIRST,
        )
    )
)

_FIRST = phrase(rf"^[，。 ]*(?P<who>{NAME})(?:同志)?(?P<pause>[，：！ ]*)")
_TITLE = phrase("(?:书记|支书|委员|组长)$")
_AS_HE_IS_CALLED = phrase("[^，。 ]{1,3}(?:[哥姐叔姨]|老师|书记|庭长|主任) ")
_AS_AN_ELDER = phrase("[^，。 ]{1,3}[哥姐叔姨](?![让叫托说])")
_OTHERS = "们组庭科室院支这同"
_MYSELF = rf"(?<![帮给跟让替向和诉知陪找叫对托喊])(?:我|俺|本人)(?![{_OTHERS}]|(?:来|也|就|先)?(?:帮|替|代|给|刚知))"
_MET = "和跟向找陪经给接送见问同与帮替代"
_SUBJECT = phrase(rf"(?P<me>{_MYSELF})|(?<![{_MET}])(?P<who>{NAME})")
_ON_BEHALF = phrase(
    rf"(?:帮|替|代|(?<![交递发还转留传借丢])给|(?<=还)给(?={NAME}[^，。]*假)|(?<![因以])为)(?:一下)?(?:我们组的?)?(?P<who>{NAME})(?:同志)?(?:[^，。；\n]{{0,12}}假|[说讲报登记打]|请(?=[，。 ]|$)|(?=[，。； ]|$))"
)
_HIS = phrase(
    "(?<![跟向和找听])说[他她](?![让叫要也])[^。我]{0,16}(?:[来去到]|参加)不了|(?<![跟向和找])[他她]请个?假|[替帮代给][他她](?:把|也?[记登报][个一上]?下?)假"
    "|[让叫][他她][^，。]{0,6}(?:别|不用|甭)[来去参]"
)
_LEAVE = phrase(
    f"{away.LEAVE}|请假|的假|[来去到加学席开听][不没]|[赶回抽脱走][不没]|不(?:能|便|来|去)|没(?:法|空|时间)|走不开"
)


def without_messengers(said: Said) -> Said:
    """帮我跟书记说一声, 书记已经同意了, 张书记好: taken out, so that nobody of them is put on leave."""
    said = without_who_only_passes_it_on(said)
    text = _BESIDE_IT.sub("，", said.text)
    first = _FIRST.search(text)
    if first is not None and first["pause"] and _TITLE.search(said.marks.plain(first["who"])):
        text = text[first.end() :]
    return said if text == said.text else said.part(text)


_DOES_HIS_WORK = phrase(
    f"(?<=[，。； ]){NAME}(?:同志)?[替代帮]我去?{away.REASON}(?=$|[，。； ])(?![^。]*[他她])"
)


_STANDS_IN_HIMSELF = phrase(
    f"{NAME}(?:同志)?[让叫请要托]我[替帮代顶][他她](?=去?{away.REASON}[，。 ](?![^。]*[他她]))"
    f"|(?<=假[，。 ])(?:因为)?{NAME}[^，。]{{1,6}}[， ]?我[得要去]{{0,2}}[替帮代顶][他她](?=去?(?:{away.REASON}|的?班)。?$)"
)
"""张明让我替他开庭，周五学习请假; 明天请假，孙涛病了我替他值班"""


_STAYS_BEHIND = phrase(
    f"^{NAME}留在?(?:家里|庭里|院里|下)(?:看[摊家]儿?|值守)[，。 ](?=我)|(?<=假)[，。 ]?{NAME}留在?(?:家里|庭里|院里|下)[，]?[他她](?:照常)?(?:参加|去|来)。?$"
)
"""孙涛留在家里看摊: of those who go out, he is the one who does not."""


def without_who_stays_behind(said: Said) -> Said:
    return said.part(_STAYS_BEHIND.sub("", said.text))


def without_a_stand_in(said: Said) -> Said:
    """我生病请假，祁佳替我开庭: what she does is not why he is away, where he has a reason of his own."""
    said = said.part(_STANDS_IN_HIMSELF.sub("我", said.text))
    rest = said.part(_DOES_HIS_WORK.sub("", said.text))
    return rest if rest.text != said.text and away.reason(rest.words) else said


_IT_IS_MINE = phrase(
    f"^(?!.*[帮替代给]{NAME}).*假的人?是我(?![{_OTHERS}和跟、]|{KIN})|(?<!不)是我(?:自己|本人)要?请假"
)
_IT_IS_HERS = phrase(
    f"(?:(?:假的(?:人|同志)?|不是我要?请假[，。 ]*而?)是|[接收]到?(?={NAME}(?:同志)?的?(?:口头|电话|来电|书面)?请假))(?P<who>{NAME})"
)


def who_is_away(said: Said) -> str | None:
    """The mark of the person on whose behalf leave is asked; None for the speaker: whoever is named last before it."""
    if said.has(_IT_IS_MINE) or (is_for_himself(said) and not said.has(_ON_BEHALF)):
        return None
    if len(others := for_others(said)) == 1:
        return others[0]
    asked_for = _ON_BEHALF.search(said.text) or _IT_IS_HERS.search(said.text)
    if asked_for is not None:
        return asked_for["who"]
    leave = _LEAVE.search(said.text)
    named = re.findall(NAME, said.text)
    if len(named) == 1 and _HIS.search(said.text):
        return str(named[0])
    at = leave.start() if leave else len(said.text)
    subjects = list(_SUBJECT.finditer(said.text))
    before = [found for found in subjects if found.start() < at]
    if before:
        return before[-1]["who"]
    return None if any(found["me"] for found in subjects) else next((one["who"] for one in subjects), None)


A_SURNAME = f"[{''.join(sorted(SURNAMES))}]"
_WHEN = f"(?:[也要想的]|{DAY}|{PART}|{EVENT})"
BY_POST = "副?(?:庭长|院长|局长|主任|队长)|领导|法官|书记员|助理"
_STRANGER = f"[他她]们?|(?:我们?[庭组室科队]?的?)?(?:{BY_POST}|同事|.{{0,3}}同志|新来的|别人|人家|师傅|徒弟|[老小]{A_SURNAME})"
_UNKNOWN = f"(?!{KIN}|{PARTIES}|[那这全大自单]){A_SURNAME}[\\u4e00-\\u9fff]{{1,2}}?"
"""Sounds like a name, and is nobody's in this branch."""
_FOR_A_STRANGER = (
    phrase(f"[替帮代]({_STRANGER}|个?人){_WHEN}*请个?假"),
    phrase("给((?:我们)?(?:[庭组]|支部)[里的]{1,2}一?[个位]?(?:同[志事]|人))请个?假"),
    phrase(f"^((?:我们?|咱们?)?(?:[庭组室科队]|支部)?里?有(?:个?人|[个位]同[志事])){_WHEN}*请个?假"),
    phrase(f"(?:^|[，。 ])([他她]们?){_WHEN}*请个?假"),
    phrase("(?:^|[，。 ])([\\u4e00-\\u9fff]{2,3})[让叫托]我[帮替][他她](?:[说讲].?[声下]|请个?假)"),
    phrase("[给替帮]([他她]们?)也?[记登报请][个一上]?下?假"),
    phrase(f"^(我们?[庭组室科队屋]?的?(?:同事|徒弟|师傅|书记员|助理|新来的)|书记员){_WHEN}*请个?假"),
    phrase(
        f"(?:给(?=.{{0,4}}(?:书记员|助理))|^(?=我们))((?:我们?[庭组室科队]?的?)?(?:{BY_POST})){_WHEN}*请个?假(?=.*(?<!其)[他她])"
    ),
    phrase(f"[给替帮代]({_UNKNOWN}){_WHEN}*请个?假"),
    phrase(
        f"(?:^|[，。 ])({_UNKNOWN})(?:同志)?(?:说[他她]|(?:来电话?|打来?电话)了?[，。 ](?=.*(?:[他她]|代为|托我)))"
    ),
)
_BY_NAME = phrase(f"([老小]{A_SURNAME}|{A_SURNAME}[\\u4e00-\\u9fff]{{2}}){_WHEN}+请假[。了]?")
_NO_STRANGER = phrase("[我俺了的在是有到要去]|[天日周号点事病班差会庭习]$")


def ask_if_a_strangers(said: Said) -> bool:
    """替我同事请个假, 他周五请假: it is not the speaker's own, and nobody of the roster is named."""
    found = next(filter(None, (way.search(said.text) for way in _FOR_A_STRANGER)), None) or _by_name(said)
    if found is None or re.search(_MYSELF, said.text[found.end() :] if found.start() == 0 else said.text):
        return False
    with_a_blank = said.marks.plain(f"{said.text[: found.start(1)]}{BLANK}{said.text[found.end(1) :]}")
    said.ask("请问是谁请假？请说名册上的姓名；是您自己，就说“我”。", name_into=with_a_blank)
    return True


_HIS_LEAVE = phrase(f"(?:^|[，。 准批意回])({_UNKNOWN})(?:同志)?(?:的请?|请)?假")


def ask_whose_request(said: Said) -> None:
    """准李强假, where the branch has no 李强: not whichever request happens to wait."""
    found = _HIS_LEAVE.search(said.text)
    if found is not None and found[1][:2] not in NO_NAME and not _NO_STRANGER.search(found[1]):
        blank = said.marks.plain(said.text.replace(found[1], BLANK))
        said.ask(f"名册里没有找到“{found[1]}”，请说全名。", name_into=blank)


def _by_name(said: Said) -> re.Match[str] | None:
    """吴小莉周五请假, and not 高血压周五请假."""
    found = _BY_NAME.fullmatch(said.text)
    is_a_word = found is None or found[1][:2] in NO_NAME or _NO_STRANGER.search(found[1]) or reason(said)
    return None if is_a_word else found


_HE_TOO = phrase(f"(?<![帮给让替叫托喊])[我俺](?![{_OTHERS}])|本人|自己")


def speaks_of_himself(said: Said) -> bool:
    return _HE_TOO.search(said.words) is not None


_HIMSELF = phrase("(?:就?是)?(?:我|俺|本人)(?:自己|本人)?(?:请假?)?[的啊呀。]*")


def is_himself(words: str) -> bool:
    """The answer to 是谁请假."""
    return _HIMSELF.fullmatch(words) is not None


_RATHER_HIMSELF = phrase(
    f"(?:不对|错了|不是(?:[他她]|{NAME})?(?:请假?)?|[，。 ])*(?:是我(?:自己|本人)?(?:要?请个?假?的?)?|我(?:自己|本人)?要?请个?假)[啊呀。]*"
)


def is_rather_his_own(said: Said) -> bool:
    """是我请假, beside the card of a colleague's leave: that is no yes."""
    return _RATHER_HIMSELF.fullmatch(said.text) is not None


def ask_if_addressed(said: Said, mark: str) -> bool:
    """老周，明天学习去不了; 书记明天学习请个假: is he told, or is he away? Better asked than a false entry."""
    first = _FIRST.search(said.text)
    words = said.marks.plain(mark)
    person = said.marks.value(mark).person
    if first is None or first["who"] != mark:
        return _ask_if_only_named(said, mark)
    writes_to_him = (
        "：" in first["pause"] and person is not None and bool(person.offices) and not said.speaker.offices
    )
    may_decide_it = person is not None and person.offices and Office.SECRETARY not in said.speaker.offices
    calls_him = (first["pause"] and _AS_HE_IS_CALLED.match(said.source)) or (
        may_decide_it and _AS_AN_ELDER.match(said.source)
    )
    if not ("，" in first["pause"] or _TITLE.search(words) or writes_to_him or calls_him):
        return False
    if person is None or person.account == said.speaker.account or _is_he(said, first.end()):
        return False
    _ask_which(said, person.name, BLANK + said.marks.plain(said.text[first.end() :]))
    return True


_ONE_OF_THE_FAMILY = phrase(f"(?:{KIN})[^他她]*[带陪送接][他她]|^[，。 ]*(?:我家?)?(?:{KIN})[^他她]*[他她]")


def _is_he(said: Said, behind_his_name: int) -> bool:
    """老周，他明天来不了; not 老周，孩子病了得带他去医院."""
    rest = said.text[behind_his_name:]
    return re.search("[他她]", _ONE_OF_THE_FAMILY.sub("", rest)) is not None


_TELLS_OF_HIM = phrase(f"{away.REASON}|{_LEAVE.pattern}|[他她]|[让叫托]我|[帮替代给]{NAME}|是{NAME}")
_ONLY_NAMES_HIM = phrase(
    f"(?:{NAME}|{DAY}|{PART}|{EVENT}|{NUMBER}|同志|我们|党?小?组|[的是人个位就还有、和跟：（）啊哈])*"
)


def _ask_if_only_named(said: Said, mark: str) -> bool:
    """发烧了，明天请假，李娜教我这么说的: behind a leave that is whole, a name with other words may be anybody's."""
    asks, _, behind = said.text.rpartition("，")
    person = said.marks.value(mark).person
    is_whole = _LEAVE.search(asks) and not re.search(f"{NAME}|[他她替代帮]", asks)
    if not is_whole or mark not in behind or person in (None, said.speaker):
        return False
    if _TELLS_OF_HIM.search(behind) or _ONLY_NAMES_HIM.fullmatch(behind.rstrip("。")):
        return False
    _ask_which(said, person.name, BLANK + said.marks.plain(asks))
    return True


_ONE_OF_TWO = phrase(
    f"我(?:或者?|还是){NAME}|{NAME}或者?我|(?:我[和跟]{NAME}|{NAME}[和跟]我)(?:其?中|当中)?得?有{NUMBER}个人?"
)
_THEN_A_COLLEAGUE = phrase(
    f"(?P<asks>(?:{DAY}|{PART}|{EVENT}|的)+[要想]?请个?假)，(?P<who>{NAME})[^，他她我假]+，[^他她我假]*(?:没人|人手|[得要][顶盯替值])[^他她假]*"
)
"""周五请假，祁佳出差了，庭里没人"""


_AND_SO_IS_HE = phrase(
    f"(?P<asks>[^{NAME[1:-1]}我代帮替再还加]*假[^{NAME[1:-1]}我]*[，。 ]){NAME}(?:同志)?也(?P<why>[要去在得]*{away.REASON}了?)。?"
)
"""明天请假，祁佳也要开庭: perhaps she as well as the speaker."""


def ask_which_of_them(said: Said) -> bool:
    """Where the words leave it open whether the speaker is away, or the colleague whom he names."""
    either, after = _ONE_OF_TWO.search(said.text), _THEN_A_COLLEAGUE.fullmatch(said.text)
    others = [one for one in said.known() if one != said.speaker]
    if len(others) == 1 and (too := _AND_SO_IS_HE.fullmatch(said.text)):
        _ask_which(said, others[0].name, said.marks.plain(f"{BLANK}{too['asks']}{too['why']}"), or_both=True)
        return True
    if len(others) != 1 or not (either or after):
        return False
    blank = said.text.replace(either[0], BLANK) if either else f"{BLANK}{after['asks'] if after else ''}"
    _ask_which(said, others[0].name, said.marks.plain(blank))
    return True


def _ask_which(said: Said, name: str, with_a_blank: str, *, or_both: bool = False) -> None:
    choices = [Choice(f"{one}请假", sentence=with_a_blank.replace(BLANK, one)) for one in ("我", name)]
    choices += [Choice("两人都请", sentence=with_a_blank.replace(BLANK, f"我和{name}"))] * or_both
    said.ask(f"请问是您请假，还是{name}同志请假？", choices, name_into=with_a_blank)
