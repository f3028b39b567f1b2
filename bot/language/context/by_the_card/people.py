"""他俩都来了; 高翔跟孙涛一样; 我也去了: what is said of people, with who and what the card shows of them."""

import re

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
_ONE_MORE, _ONE_LESS = phrase("还有(我)"), phrase(f"去掉({ROW})")


def of_the_roll(said: Said, text: str, card: OnTheCard) -> str:
    """Empty where it needs no card to be understood, or the card does not tell."""
    if (found := _ALL_WHO_WERE_AWAY.fullmatch(text)) and said.marks.value(found["many"]) == len(card.away):
        who = card.people.get(ABSENT, ()) if found["leave"] else card.away
        return "，".join(f"{one}{ON_LEAVE if found['leave'] else '其实来了'}" for one in who)
    if (found := _LIKEWISE.fullmatch(text)) and not re.search("[批准]|同意", text):
        return said.marks.plain(f"{found[1]}{found[2]}，{found[3]}{found[2]}")
    names = [one.name for one in said.known()]
    parts = [card.label_of(one) for one in names]
    if _LIKE_ANOTHER.fullmatch(text) and parts[1:] in ([ON_LEAVE], [ABSENT]):
        return names[0] + parts[1]
    if _THE_OTHER_WAY_ROUND.fullmatch(text) and set(parts) == {ON_LEAVE, ABSENT}:
        return f"{names[0]}{parts[1]}，{names[1]}{parts[0]}"
    if _FROM_AFAR.fullmatch(text) and set(names) <= set(card.away):
        return "，".join(f"{one}其实来了" for one in names)
    is_on_duty = _ON_DUTY.fullmatch(text) and parts == [ABSENT] and away.reason(text) is Reason.OFFICIAL_DUTY
    return f"{names[0]}因公请假" if is_on_duty else ""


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
        return "加上我" if more == [said.speaker.name] else ""
    were = card.people[TOOK_PART]
    return only_these([*(one for one in were if one not in gone), *more]) if gone <= set(were) else ""
