"""他俩都来了; 高翔跟孙涛一样; 我也去了: what is said of people, with who and what the card shows of them."""

import re
from collections.abc import Iterable

from bot.domain.activity import Reason
from bot.language.context.by_the_card.facts import ABSENT, ON_LEAVE, TOOK_PART, OnTheCard
from bot.language.context.by_the_card.values import names_in, only_these
from bot.language.marking import away
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.plain_forms.each_one import ROW
from bot.language.plain_forms.turnout_words import FROM_AFAR
from bot.language.plain_forms.who_did import OF_A_SERVICE

_ALL_WHO_WERE_AWAY = phrase(
    f"(?:[他她]们?|这)?(?P<many>{NUMBER})[个位]?人?(?:其实|后来)?都(?:[来到]了|是?(?P<leave>请了?假))[的了]?"
)
_LIKE_ANOTHER = phrase(f"({NAME})[跟和]({NAME})(?:一|{NUMBER})样")
_THE_OTHER_WAY_ROUND = phrase(f"({NAME})[和跟、]?({NAME})[写记弄搞说]反了")
_LIKEWISE = phrase(f"({NAME})([^，。{NAME[1:-1]}]{{2,6}})，({NAME})(?:也是|也一样|同上)")
_FROM_AFAR = phrase(f"({ROW})(?:没到现场，|不在现场，)?是?{FROM_AFAR}")
_ON_DUTY = phrase(f"({NAME})是?(?:去|外出){away.REASON}去?了?")
_STRUCK, _AWAY = "[去删减划]掉", f"(?:{ON_LEAVE}|{ABSENT})"
_OFF_THE_ROLL = phrase(
    f"(?:{_STRUCK}|不含|不包括|(?:不是全到，)?少了|多算了)(?:{ROW})|差(?:{ROW}){NUMBER}个|把?(?:{ROW})(?:{_STRUCK}|除外)"
)
_OFF_THE_LIST = phrase(
    f"(?:{_AWAY}的)?{_STRUCK}(?:{ROW})(?:的{_AWAY})?|把?(?:{ROW})(?:从{_AWAY}(?:名单)?[里中]|的{_AWAY})?{_STRUCK}"
)
_COUNTS_AS_THERE = phrase(f"[加补算]上(?:{ROW})|把?(?:{ROW})也?(?:[加补算]上|算到|改成(?:出席|参加|到会))")
_FEWER = phrase(f"[少差]了?(?P<many>{NUMBER})?[个位]人?，?(?P<who>{ROW})?")
_NOBODY = phrase(f"没有?人({ON_LEAVE}|{ABSENT})|没有({ON_LEAVE}|{ABSENT})的")
_IS_ANOTHER = phrase(f"({ON_LEAVE}|{ABSENT})的(?:那个是|应该是|其实是|改成).{{2,4}}")
_WRONGLY_NAMED = phrase(
    f"(?:名字)?[说写搞]错人?了，(?:({ON_LEAVE}|{ABSENT})的是.{{2,4}}|是.{{2,4}}({ON_LEAVE}|{ABSENT}))。?"
)
_HE_CAME = phrase("哦?[他她](?:后来|其实)?来了")
_ONE_MORE, _ONE_LESS = phrase("还有(我)"), phrase(f"去掉({ROW})")


def of_the_roll(said: Said, text: str, card: OnTheCard) -> str:
    """Empty where it needs no card to be understood, or the card does not tell."""
    if (found := _ALL_WHO_WERE_AWAY.fullmatch(text)) and said.marks.value(found["many"]) == len(card.away):
        who = card.people.get(ABSENT, ()) if found["leave"] else card.away
        return "，".join(f"{one}{ON_LEAVE if found['leave'] else '其实来了'}" for one in who)
    if (found := _LIKEWISE.fullmatch(text)) and not re.search("[批准]|同意", text):
        return said.marks.plain(f"{found[1]}{found[2]}，{found[3]}{found[2]}")
    if words := _added_or_taken_away(said, text, card):
        return words
    names = [one.name for one in said.known()]
    parts = [card.label_of(one) for one in names]
    if _LIKE_ANOTHER.fullmatch(text) and parts[1:] in ([ON_LEAVE], [ABSENT]):
        return names[0] + parts[1]
    if _THE_OTHER_WAY_ROUND.fullmatch(text) and set(parts) == {ON_LEAVE, ABSENT}:
        return f"{names[0]}{parts[1]}，{names[1]}{parts[0]}"
    if _FROM_AFAR.fullmatch(text) and set(names) <= set(card.away):
        return _came(names)
    is_on_duty = _ON_DUTY.fullmatch(text) and parts == [ABSENT] and away.reason(text) is Reason.OFFICIAL_DUTY
    return f"{names[0]}因公请假" if is_on_duty else ""


def _added_or_taken_away(said: Said, text: str, card: OnTheCard) -> str:
    """去掉孙涛 is of the list that he is on: of those who came, or of those who did not."""
    if (found := _NOBODY.fullmatch(said.marks.plain(text))) and len(
        card.people.keys() & {ON_LEAVE, ABSENT}
    ) == 2:
        return _came(card.people[found[1] or found[2]])
    if (found := _FEWER.fullmatch(text)) and not found["who"]:
        return "" if card.away else f"缺席{said.marks.plain(found['many'] or '1')}人"
    names = [one.name for one in said.known()]
    are_away = {one in card.away for one in names}
    found = _IS_ANOTHER.fullmatch(said.marks.plain(text)) or _WRONGLY_NAMED.fullmatch(said.source)
    if found and are_away == {False}:
        label = found[found.lastindex or 1]
        old = card.people.get(label, ())
        return f"{label}的不是{old[0]}，是{names[0]}" if len(old) == len(names) == 1 else ""
    if len(card.away) == 1 and _HE_CAME.fullmatch(text):
        return _came(card.away)
    if are_away == {True} and (_OFF_THE_LIST.fullmatch(text) or _COUNTS_AS_THERE.fullmatch(text)):
        return _came(names)
    is_less = are_away == {False} and (_FEWER.fullmatch(text) or _OFF_THE_ROLL.fullmatch(text))
    return "，".join(f"{one}没来" for one in names) if is_less else ""


def _came(names: Iterable[str]) -> str:
    return "，".join(f"{one}其实来了" for one in names)


def of_those_who_went(said: Said, text: str, card: OnTheCard) -> str:
    """Only where somebody goes from the list, or the speaker comes onto it."""
    told = OF_A_SERVICE.entries(_ONE_LESS.sub(r"\1没去", _ONE_MORE.sub(r"\1也去了", text)))
    each = [(names_in(said, "".join(one.who)), one) for one in told]
    if not all(
        names and re.search("去|参加" if one.did else "(?<!还)没[去参]", one.text) for names, one in each
    ):
        return ""
    gone = {name for names, one in each if not one.did for name in names}
    more = [name for names, one in each if one.did for name in names]
    if not gone:
        return "加上我" if more == [said.speaker.name] else f"{'、'.join(more)}也去了" * ("参加" in text)
    were = card.people[TOOK_PART]
    return only_these([*(one for one in were if one not in gone), *more]) if gone <= set(were) else ""
