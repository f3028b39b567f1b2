"""不算我15个; 先到12个，后来又来了3个; 17人，其中2人列席: how many came, where that is said as a sum [decision 201].

What is only estimated (一半, 八成, 十几个) is no count: it is taken out, so that the count is asked for.
"""

import re
from collections.abc import Callable, Sequence

from bot.domain.people import Person
from bot.language.marking import away
from bot.language.marking.marks import EVENT, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.plain_forms.head_words import CAME, HEADS, NOT_COUNTED, WITHOUT_ME, counted

_BEGINS, _ENDS = f"(?<![^，。；：、 {EVENT[1:-1]}])", "(?![^，。； ])"
_OF_US = "[个名位]?(?:其[他余]|普通)?(?:人|同志|党员|支委|委员|组员)?"
_ONE = f"(?:{NAME}(?:同志)?|我)"
_ADDEND = f"(?:(?:另外|其[他余])?{NUMBER}{_OF_US}|{_ONE})"
_SO_MANY = f"(?:[就只]|[一总]?共|有|是|坐了|{CAME})*(?P<n>{NUMBER}){_OF_US}(?:{CAME}|听课?|开的)?"
_LATER = f"(?:[^，。；{NAME[1:-1]}{NUMBER[1:-1]}没不]{{0,6}})"
_KIND = "(?:男|女|在职|离?退休|正式|预备)的?(?:党员|同志)?的?"
_GUEST = "(?:列席|旁听|积极分子|发展对象|群众|[外别]的?支部|不是党员)"

_WITH_HIM = phrase(f"{_BEGINS}(?:连|算上|加上?|包括|含)我(?:在内)?，?{_SO_MANY}{_ENDS}")
_WITHOUT_HIM = phrase(
    f"{_BEGINS}(?:{WITHOUT_ME}{_SO_MANY}|{_SO_MANY.replace('<n>', '<m>')}[，（]{WITHOUT_ME}）?){_ENDS}"
)
_A_ROW = phrase(
    f"{_BEGINS}[就只]?(?:{CAME}|有)?(?P<row>{_ADDEND}(?:(?:[和跟+、]|，?再?加上?|带着?|，?还有|(?<={NAME})(?={NAME})){_ADDEND}){{1,6}})(?:[都全部]*(?:{CAME}|到齐了?)|开的|(?P<away>请假|缺席))?{_ENDS}"
)
_MORE_CAME = phrase(
    f"{_BEGINS}(?:[我咱]们?组?|现场)?(?:[先刚]|开始|一开始|开会时|准时|按时)*(?:{CAME}的)?{_SO_MANY}，"
    f"(?:{_LATER}(?:又|再|陆续|中[间途]|后来)[赶补]?[来到]了?(?P<more>{NUMBER}){_OF_US}|(?<=，)(?P<late>迟到|晚到)的?(?P<they>{NUMBER}){HEADS}"
    f"|(?:后来|中途|随后)(?P<who>{NAME}(?:[、和]?{NAME})*)[也又才]赶?过?[来到]了){_ENDS}"
)
_OF_EACH_KIND = phrase(
    f"{_BEGINS}(?:{CAME})?{_KIND}：?(?:应到(?P<due>{NUMBER}){HEADS}，?)?(?P<verb>{CAME})?(?P<n>{NUMBER}){HEADS}[，、； ]?"
    f"{_KIND}：?(?:应到(?P<also_due>{NUMBER}){HEADS}，?)?(?:{CAME})?(?P<m>{NUMBER}){HEADS}{_ENDS}"
)
_WITH_GUESTS = phrase(
    f"(?:{_BEGINS}|(?=[一总]共|共|到了|来了))(?<!应){_SO_MANY}[，（](?:其中|里[面头]|含|包括)有?(?P<guests>{NUMBER}){HEADS}是?[^，。；）{NAME[1:-1]}]{{0,8}}{_GUEST}[^，。；）]{{0,6}}）?"
)
_WITH_ONE_GUEST = phrase(
    f"(?P<guest>(?:列席|旁听)[^，。；]{{0,4}}，)(?:[屋会][里上])?(?:连|算上|加上)[他她]{_SO_MANY}{_ENDS}"
)
_CAME_AFTER_ALL = phrase(
    f"(?:本来|开始|原本)[就只]?[差缺]{NAME}，[他她]?后来也?赶?[来到]了(?:，算?全到)?(?=。?$)"
)
_SHORT_OF_ALL = phrase(f"{_BEGINS}[就只还]?差(?P<n>{NUMBER}){HEADS}就?[到来]?齐了?{_ENDS}")
_GUESTS_CAME = phrase(
    f"(?<=[到齐了]，)(?:后来|另外)?[又还]来了({NUMBER})[个名位](?:入党)?(?:积极分子|发展对象|群众){_ENDS}"
)
_ONE_OF_EACH = phrase(f"(请假|缺席|迟到)[、和]?(请假|缺席|迟到)的?各有?({NUMBER}){HEADS}")

_A_SHARE = f"{NUMBER}(?:分之{NUMBER}|[大小多]?半(?![天小个])|成(?![员立])多?|[来几多余](?=[个人名位]))"
_ESTIMATED = phrase(
    f"{_BEGINS}(?:[只就才]|大[概约]|估计|差不多)*(?:(?:{CAME}|缺了?|请假的?有?)(?:有|大[概约]|差不多)?(?:(?P<share>{_A_SHARE})|(?:不到|不足|超过|将近|快){NUMBER})的?{HEADS}"
    f"|{CAME}{NUMBER}[、或到~-]{NUMBER}{HEADS}|至少{CAME}{NUMBER}{HEADS}"
    f"|有?(?P<first>{_A_SHARE})的?{HEADS}都?(?:{CAME}|请了?假了?|没[来到]|缺席)"
    f"|(?:能来|在[家岗]|在单位|没[有事]?(?:{away.REASON}|请假|庭)?)的{HEADS}[都全]{CAME}|不是[都全]{CAME}|请假的[以之]外[都全]{CAME}){_ENDS}"
)
_A_FRACTION = phrase("[三四五]分之[一二三四]")
_TELLS_WHO = phrase(f"{NAME}[^，。]*(?:{away.STATUS})|应到|实到{NUMBER}|请假{NUMBER}|{NUMBER}{HEADS}请假")
_HE_WAS_AWAY = phrase(f"我[^，。]{{0,4}}(?:{away.LEAVE}|{away.ABSENT}|{away.REASON})")

Way = Callable[[Said, re.Match[str], Sequence[Person]], str | None]


def summed_up(said: Said, expected: Sequence[Person]) -> Said:
    text = _GUESTS_CAME.sub(r"列席\1人", _ONE_OF_EACH.sub(r"\1\3人，\2\3人", said.text))
    for words, way in _WAYS:
        found = words.search(text)
        instead = way(said.part(text), found, expected) if found else None
        if found and instead is not None:
            text = f"{text[: found.start()].rstrip('，')}，{instead}{text[found.end() :]}"
    return said if text == said.text else said.part(re.sub("，+(?=[，。]|$)", "", text))


def _many(said: Said, found: re.Match[str], *groups: str) -> int:
    return sum(int(said.marks.value(found[one])) for one in groups if found[one])


def _with_him(said: Said, found: re.Match[str], _: Sequence[Person]) -> str:
    return counted(said, "实到", _many(said, found, "n"))


def _without_him(said: Said, found: re.Match[str], expected: Sequence[Person]) -> str | None:
    was_there = said.speaker in expected and not _HE_WAS_AWAY.search(said.text.replace(found[0], ""))
    return counted(said, "实到", _many(said, found, "n", "m") + was_there)


def _of_a_row(said: Said, found: re.Match[str], expected: Sequence[Person]) -> str | None:
    """我加三个支委. A row that ends with its own count (我和张明两个人) is no sum."""
    row = said.part(found["row"])
    people = [*row.known(), *[said.speaker] * ("我" in row.text)]
    is_their_leader = "组长带" in row.words  # whichever group it is
    is_bare = re.fullmatch(f"{NUMBER}\\+{NUMBER}", row.text) is not None
    is_a_sum = re.search(NUMBER, row.text) and (people or "、" not in row.text)
    if is_bare or not is_a_sum or len(row.known()) < len(re.findall(NAME, row.text)):
        return NOT_COUNTED if is_bare else None
    many = sum(row.values(NUMBER)) + sum(one in expected or is_their_leader for one in people)
    is_told = re.search(f"实到{NUMBER}|列席", said.text.replace(found[0], "")) and not found["away"]
    named = "、".join(re.findall(NAME, row.text)) if found["away"] else ""  # who the others were is asked
    whole = counted(said, found["away"] or "实到", many)
    return None if is_told else f"{named}{found['away']}，{whole}" if named else whole


def _with_who_came_later(said: Said, found: re.Match[str], expected: Sequence[Person]) -> str | None:
    """实到15人，迟到2人 counts the two among the fifteen; 准时到的15人 does not."""
    if (found["late"] and not re.search("[准按]时", found[0])) or re.search(
        f"共{NUMBER}", said.text[found.end() :]
    ):
        return None
    named = sum(one in expected for one in said.part(found["who"] or "").known())
    late = f"，{counted(said, '迟到', _many(said, found, 'they'))}" if found["late"] else ""
    ours = re.match("[我咱]们?组", found[0])
    return f"{ours[0] if ours else ''}{counted(said, '实到', _many(said, found, 'n', 'more', 'they') + named)}{late}"


def _of_both_kinds(said: Said, found: re.Match[str], _: Sequence[Person]) -> str | None:
    """Without a word of coming, it may only be told who belongs to the branch."""
    if re.fullmatch("，[全都]到了?。?", said.text[found.end() :]):
        return counted(said, "应到", _many(said, found, "n", "m"))
    came = found["verb"] or re.match(CAME, found[0]) or found[0][0] in "男女"
    if not came or re.search(f"(?:{CAME}|共){NUMBER}|其中|[全都]到", said.text.replace(found[0], "")):
        return None
    due = [counted(said, "应到", _many(said, found, "due", "also_due"))] * bool(
        found["due"] and found["also_due"]
    )
    return "，".join([*due, counted(said, "实到", _many(said, found, "n", "m"))])


def _without_guests(said: Said, found: re.Match[str], _: Sequence[Person]) -> str | None:
    everybody, guests = _many(said, found, "n"), _many(said, found, "guests")
    if guests >= everybody or "实到" in found[0]:
        return None
    return f"{counted(said, '实到', everybody - guests)}，{counted(said, '列席', guests)}"


def _without_that_guest(said: Said, found: re.Match[str], _: Sequence[Person]) -> str:
    return f"{found['guest']}{counted(said, '实到', _many(said, found, 'n') - 1)}"


def _short_of_all(said: Said, found: re.Match[str], _: Sequence[Person]) -> str:
    return counted(said, "缺席", _many(said, found, "n"))


def _no_count(said: Said, found: re.Match[str], _: Sequence[Person]) -> str | None:
    """18分之15 is one; and 能来的都来了 says enough beside those who could not."""
    share = said.marks.plain(found["share"] or found["first"] or "")
    if "分之" in share and not _A_FRACTION.fullmatch(share):
        return None
    says_enough = not re.search(NUMBER, found[0]) and _TELLS_WHO.search(said.text.replace(found[0], ""))
    return None if says_enough else "" if re.search(f"{NAME}|实到", said.text) else NOT_COUNTED


_WAYS: tuple[tuple[re.Pattern[str], Way], ...] = (
    (_ESTIMATED, _no_count),
    (_WITH_GUESTS, _without_guests),
    (_WITH_ONE_GUEST, _without_that_guest),
    (_CAME_AFTER_ALL, lambda *_: "全到"),
    (_MORE_CAME, _with_who_came_later),
    (_MORE_CAME, _with_who_came_later),  # and later still
    (_OF_EACH_KIND, _of_both_kinds),
    (_WITH_HIM, _with_him),
    (_WITHOUT_HIM, _without_him),
    (_A_ROW, _of_a_row),
    (_SHORT_OF_ALL, _short_of_all),
)
