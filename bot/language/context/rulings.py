"""The words of somebody who decides on leave that lies before him."""

import re

from bot.domain.people import Person
from bot.language.marking.marks import NAME
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_NO = phrase(
    "(?:不(?:予以?|能|便)?|未予)(?:同意|批|准(?![时备确])|给假?|让[他她]去|能再?[请批准])|(?<!行)不行(?!不)|别批|驳回"
)
_YES = phrase(
    "(?<![没未待不别])(?:同意(?!不了)|批[了准掉吧](?!不了)|[准给]假|准了|准[他她])|^(?:那就?)?也[准批]$|给[他她]们?批|批给[他她]|让[他她]们?(?:去|请|歇)(?:吧|嘛|呗|好了|$|[，。 ])"
)
_LATER = "先[放搁]|放一?放|先不|先别|再[说讲问看想]|(?<=.)等[等一我]|缓一?缓"
_PUT_OFF = phrase(f"(?:(?![批准]了|同意)[^，。 吧了]){{0,8}}(?:{_LATER})[^，。 ]{{0,3}}")
_HE_IS_PUT_OFF = phrase(f"[^，。]{{0,8}}，[^，。]{{0,6}}(?:{_LATER})")
_IS_TO_BE_ASKED = phrase("(?:的假?|那个)我再[问看想]")
_LIKEWISE = phrase("也|一[起块并]|还有|同样|一样")
_RELENTS = phrase("算了|还是|改[成为]|不对|错了|等[等下会]|收回")
_BESIDE_NAMES = phrase(
    f"{NAME}|{_LIKEWISE.pattern}|[说摁按点批看弄搞]错了?|不[对是]|应该|我?说?的?是|那[个条]|请?假|[的吧啊哦哈儿和跟、，。 ]"
)
_SO_MANY = phrase("([两俩三仨四五])[个条位张]|([俩仨])")
_OF_HIM = phrase(f"({NAME})(?:同志)?的?(?:请?假)?(?:才?是|应该)?(不?(?:同意|批准?|准)|驳回)了?[，。； ]?")
_THE_OTHER_WAY = phrase("(?:不对|[哦哎呀，。 ])*(?:两个|俩)?[说批弄搞][反混]了[，。： ]*(?:应该?是)?")
LEFT = 3


def grants(words: str) -> bool | None:
    """None where neither yes nor no is said, or both."""
    words = _PUT_OFF.sub("", words)
    no, yes = bool(_NO.search(words)), bool(_YES.search(_NO.sub("", words)))
    return yes if yes != no else None


def puts_off(words: str, name: str) -> bool:
    """孙涛的先放一放; 孙涛的时间还早，等我问过他再说."""
    behind = words.partition(name)[2]
    of_him = _HE_IS_PUT_OFF.match(behind) is not None and grants(behind) is None
    of_him = of_him and f"先批{name}" not in words
    of_him = of_him or _IS_TO_BE_ASKED.match(words.rpartition(name)[2]) is not None
    return of_him or any(name in one for one in _PUT_OFF.findall(words))


def is_among_all(words: str, name: str) -> bool:
    """方浩和明天宇都是公务，都准了"""
    before, all_of_them, _ = words.partition("都")
    return bool(all_of_them) and name in before


def is_likewise(words: str) -> bool:
    return _LIKEWISE.search(words) is not None


def relents(words: str) -> bool:
    return _RELENTS.search(words) is not None


def only_names(said: Said) -> bool:
    """Or one that is not marked, of another branch."""
    return len(_BESIDE_NAMES.sub("", said.text)) <= LEFT


def by_name(said: Said) -> list[tuple[Person, bool]]:
    """说反了，张明批，刘洋不批: each person, and whether it is granted; nothing where anything else is said."""
    text = _THE_OTHER_WAY.sub("", said.text)
    found = list(_OF_HIM.finditer(text))
    people = said.part(text).known()
    if "".join(one[0] for one in found) != text or len(set(people)) != len(found):
        return []
    return [(who, one[2][0] not in "不驳") for who, one in zip(people, found, strict=False)]


def is_the_other_way(words: str) -> bool:
    """批反了, and no more."""
    return _THE_OTHER_WAY.fullmatch(words) is not None


def counts(words: str) -> int | None:
    """这两个, 那仨"""
    found = _SO_MANY.search(words)
    return small((found[1] or found[2]).replace("俩", "两").replace("仨", "三")) if found else None


def lists(shown: str, name: str) -> bool:
    """Whether an answer has a line about this person's leave."""
    return re.search(f"{re.escape(name)}[^\n。]*请假", shown) is not None


_NONE_OF_THEM = phrase("都不")


def refuses_them_all(words: str) -> bool:
    """都不同意, and not 不能都延."""
    return _NONE_OF_THEM.search(words) is not None


_GIVES_IN = phrase("(?:算了[，。 ]*|那?还是)(?:那|就|还是|给[他她])*(?:批|准|同意)了?吧。?")


def gives_in(words: str) -> bool:
    """算了批了吧 only sounds like a question."""
    return _GIVES_IN.fullmatch(words) is not None


_A_REQUEST = phrase("(?m)^(?:批假：|[0-9]+\\. |【请假申请】[^0-9]|[^：，\\n]{2,12}：[0-9]).*请假.*$")


def requests_in(shown: str) -> list[str]:
    """The lines of an answer or a push that each tell of one."""
    return _A_REQUEST.findall(shown)


def tells_of_a_verdict(shown: str) -> bool:
    return shown.startswith(("【请确认】批准请假", "【请确认】不同意请假", "已批准：", "未予批准："))


def is_of_these_alone(words: str) -> bool:
    """只批明天的; 是批第二个"""
    return "只" in words or words.startswith("是")
