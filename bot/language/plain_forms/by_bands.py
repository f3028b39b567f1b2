"""党员大会，一组全到，二组差两个; 支委4人，其他党员12人: one meeting that is told group by group [decision 201]."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.marking import away
from bot.language.marking.bands import Bands, BandSaid
from bot.language.marking.marks import EVENT, NAME, NUMBER
from bot.language.phrase import phrase
from bot.language.plain_forms.head_words import CAME, HEADS, NOT_COUNTED, WITHOUT_ME, counted

_ENDS = f"(?=$|[，。；、 ]|第?{NUMBER}党?小?组|其[他余])"
_ALL_CAME = f"(?:{NUMBER}{HEADS})?(?:[都全均]+[部员体]?(?:{CAME}|[在齐])[了齐的]*|人?全?[到来]?齐了?|都?是?[满全]员|没有?人?缺|没有?人?请假|全勤)"
_ITS_STATE = phrase(
    f"：?(?:应到(?P<due>{NUMBER}){HEADS}，?|{NUMBER}{HEADS}[里中]?(?={CAME}{NUMBER}))?(?P<each>各)?(?:连我|算上我|(?P<and_me>{WITHOUT_ME}))?"
    f"(?:(?P<all>{_ALL_CAME})|(?:只?{CAME}|有|是)?(?P<came>{NUMBER}){HEADS}(?:{CAME}|（[含连]我）)?"
    f"|[就只还]?(?:[缺差少]了?|缺席|没来)(?P<absent>{NUMBER}){HEADS}|有?(?P<absent_first>{NUMBER}){HEADS}(?:没[来到]|缺席)"
    f"|请假(?P<leave>{NUMBER}){HEADS}|有?(?P<leave_first>{NUMBER}){HEADS}请了?假了?){_ENDS}"
)
_A_GROUP_OF_SO_MANY = phrase(f"组{NUMBER}[个名位]?人$")
_THE_REST = phrase(f"(?:(?:其[他余它]|剩下|别)的?(?:党员|同志|人)?|党员)(?=[^，。；]*{NUMBER})")
_THE_REST_CAME = phrase("(?:其[他余它]|剩下|别)的?(?:党员|同志|人|组员)*也?[都全均](?![^，。]*[假没])")
_BEGINS = phrase(f"(?<![^，。；：、 {EVENT[1:-1]}])")
_IS_AWAY = phrase(f"[都全也]*(?:体|部)?(?:去|在)?(?:{away.LEAVE}|{away.ABSENT}|{away.REASON}|{away.LATE})")
_WERE_AWAY = phrase(f"(?>{_IS_AWAY.pattern})(?:去?了|请了?假|没[来到])*(?=$|[，。； ]|其[他余])")
_ONLY_TELLS_AMONG_WHOM = phrase(f"[里中]{NAME}")
_IS_EXCEPTED = phrase("(?:除[了去]?|[缺差]了?)$")
_THE_WHOLE = phrase(f"(?:(?<!应)[到来]了?|共|合计){NUMBER}|参加{NUMBER}|其中")
_ONLY_LEADS_TO_NAMES = phrase(f"(?<=，)第?{NUMBER}党?小?组(?=[就只还]?[有差缺少除]了?个?{NAME})")
_HE_IS_ONE_OF_THEM = phrase("，(?:我也在|都?算上?我了|都?[含连]我)(?=$|[，。])")


@dataclass(frozen=True, slots=True)
class _Share:
    """What is told of one band, and where: how many `came`, or how many were `away` and why; neither, if all came."""

    start: int
    end: int
    people: frozenset[Person]
    came: int | None
    away: Counter[str]
    due: int | None
    of_each: bool = False


def by_bands(bands: Bands, expected: Sequence[Person]) -> str:
    """The marked words, with one count in the place of the first; with none where nothing is said of some who were due."""
    said = bands.said
    begins = next(re.finditer(EVENT, said.text)).end()
    shares = _shares(bands, begins, frozenset(expected))
    is_of_all = len(shares) == 1 and (
        shares[0].people == set(expected) or "其" in said.text[shares[0].start : shares[0].end]
    )
    if not shares or (is_of_all and not shares[0].of_each):
        return _with_who_was_away(bands, begins)
    rest = said.text
    for one in reversed(shares[1:]):
        rest = rest[: one.start].rstrip("，、； ") + rest[one.end :]
    before, behind = rest[: shares[0].start], _HE_IS_ONE_OF_THEM.sub("", rest[shares[0].end :])
    if _THE_WHOLE.search(before + behind):
        return said.text
    others = Bands(said.part(f"{before}，{behind}"), bands.members)
    whole = _in_all(others, shares, expected)
    if whole is None:
        return said.text
    whole = whole or ("" if re.search(f"{NAME}|{NUMBER}|其[他余]", behind) else NOT_COUNTED)
    text = re.sub("，+(?=[，。；])", "", _ONLY_LEADS_TO_NAMES.sub("", f"{before}，{whole}，{behind}")).rstrip(
        "，"
    )
    return _with_who_was_away(Bands(said.part(text), bands.members), begins)


def _shares(bands: Bands, at: int, expected: frozenset[Person]) -> list[_Share]:
    text, shares = bands.said.text, list[_Share]()
    while at < len(text):
        may_begin = _BEGINS.match(text, at) or (shares and shares[-1].end == at)
        share = _share(bands, at, expected, shares) if may_begin else None
        shares += [share] if share else []
        at = share.end if share else at + 1
    return shares


def _share(bands: Bands, at: int, expected: frozenset[Person], before: Sequence[_Share]) -> _Share | None:
    said, value = bands.said, bands.said.marks.value
    told = frozenset(one for share in before for one in share.people)
    rest = _THE_REST.match(said.text, at) if before else None
    band = BandSaid(at, rest.end(), tuple(expected - told)) if rest else bands.at(at)
    if band is None or band.is_by_name or band.excepts:
        return None
    people = frozenset(band.people) & expected
    state = _ITS_STATE.match(said.text, band.end)
    if state is None:  # 一组8人 is all of that group, and has its count in it
        is_counted = _A_GROUP_OF_SO_MANY.search(said.text, at, band.end) and re.match(
            _ENDS, said.text[band.end :]
        )
        many = list(said.part(said.text[at : band.end]).values(NUMBER))[-1] if is_counted else None
        return _Share(at, band.end, people, many, Counter(), None) if many else None
    of_each = state["each"] or said.text.startswith(("每", "各"), at)
    times = len({one.group for one in people}) if of_each else 1
    gone = Counter(
        {
            label: times * value(many)
            for label, many in (
                ("缺席", state["absent"] or state["absent_first"]),
                ("请假", state["leave"] or state["leave_first"]),
            )
            if many
        }
    )
    came = (
        times * value(state["came"]) + bool(state["and_me"] and said.speaker in people)
        if state["came"]
        else None
    )
    if came is None and not gone:  # who says how many they are has counted them
        came = next(said.part(state["all"]).values(NUMBER), None) if re.match(NUMBER, state["all"]) else None
    due = times * value(state["due"]) if state["due"] else None
    return _Share(
        at, state.end(), people - told if not state["came"] else people, came, gone, due, bool(of_each)
    )


def _in_all(others: Bands, shares: Sequence[_Share], expected: Sequence[Person]) -> str | None:
    """What stands for all of them. `others` are the rest of the words; None where it is best left as it was said."""
    said = others.said
    by_number = [person for one in shares if one.came is not None for person in one.people]
    if len(set(by_number)) < len(by_number):
        return ""  # some are counted twice
    shares = [one for one in shares if one.came is not None or not one.people <= set(by_number)]
    named = [one for one in said.known() if one in expected]
    told = frozenset(one for share in shares for one in share.people)
    spoken_for = {one.group for one in named} if said.has(_IS_AWAY) or "差" in said.text else set()
    spoken_for |= {one.group for band in others.all() if not band.is_by_name for one in band.people}
    untold = [one for one in expected if one not in told and one not in named and one.group not in spoken_for]
    gone = sum((one.away for one in shares), Counter[str]())
    missing = [counted(said, label, many) for label, many in gone.items()]
    if all(one.came is None for one in shares):
        if said.has(_THE_REST_CAME) or missing:
            return "，".join(missing)
        return "" if untold else "其他都到了" if told < set(expected) else "全到"
    if len(shares) == 1 and untold:
        return None
    if untold or (told < set(expected) and not said.has(_IS_AWAY)):
        return ""
    came = sum(len(one.people) - one.away.total() if one.came is None else one.came for one in shares)
    came += sum(one not in told and one not in named for one in expected)
    due = (
        [counted(said, "应到", sum(one.due or 0 for one in shares))] if all(one.due for one in shares) else []
    )
    return "，".join([*due, counted(said, "实到", came), *missing])


def _with_who_was_away(bands: Bands, begins: int) -> str:
    """一组的张明 is 张明, and makes it no meeting of that group; 支委都请假 is each of them."""
    text = whole = bands.said.text
    for band in reversed([one for one in bands.all() if one.start >= begins]):
        is_away = _BEGINS.match(whole, band.start) and _WERE_AWAY.match(whole, band.end)
        is_away = is_away or _IS_EXCEPTED.search(whole, 0, band.start)
        is_everybody = len(band.people) == len(bands.members)
        if _ONLY_TELLS_AMONG_WHOM.match(whole, band.end):
            text = text[: band.start] + text[band.end + 1 :]
        elif band.is_by_name:
            words = whole[band.start : band.end]
            names = re.sub(
                f"(?:(?:第?{NUMBER}|[我咱]们?|本)党?小?组[的里]?|[我咱]们的?)(?={NAME})", "", words
            )
            text = text[: band.start] + names + text[band.end :]
        elif is_away and not is_everybody:
            text = text[: band.start] + bands.marks_of(bands.due(band)) + text[band.end :]
    return text


_PUT_RIGHT = phrase("(?:不对|错了|[哦啊，。 ])*")


def is_only_a_share(bands: Bands) -> bool:
    """一组是8个: it tells how many of some came, and nothing of the others."""
    begins, everybody = _PUT_RIGHT.match(bands.said.text), frozenset(bands.members)
    share = _share(bands, begins.end(), everybody, ()) if begins else None
    return share is not None and share.people < everybody and not bands.said.text[share.end :].strip("。")
