"""Who is on an entry, after this was said of it. Nobody is taken off who is not named, unless the whole list is given."""

import re

from bot.domain.book_entry import BookEntry, WhichBook
from bot.language.cards.company import company
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ONE = f"(?:{NAME}|我)"
_ROW = f"{_ONE}(?:同志)?(?:[、和跟与 ]?{_ONE}(?:同志)?)*"
_TELLS = phrase(
    f"{NAME}(?:同志)?(?=(?:[来刚才]*[跟和找]我|刚才?)?(?:说|反映|发现|提醒|告诉|指出|核对)(?![^，。]*[他她]|[^他她]{{0,6}}[，][他她]))"
    f"|{NAME}(?=[登记填录报]的)"
)
"""Who has told of the fault, or made it."""
_IS_MISSING = phrase(f"(?:名单|记录|台账)[上里中]面?(?:怎么|咋)?没有?(?={_ONE})|(?:怎么|咋)没有?(?={_ONE})")
_HIMSELF_TOO = phrase(
    "我(?:自己|本人)?(?:其实|那天|当天|当时|根本|压根)*(?:也|没[有]?|未)(?:一起)?(?:去|在|参加|到|来|讲)|[把有漏了上算是][了]?我(?![们登记写填打弄搞报给手])"
    "|我(?:自己)?的?名字|我[讲去]的|[代替]我|[：、]我|我[、]"
)
_GIVES_WAY = (
    phrase(
        f"(?P<old>{_ROW})[^，。{NAME[1:-1]}]{{0,4}}?[，]?(?:应该?[是为]|[改换][成为]|更正为|其实是|实际是)(?={_ONE})"
    ),
    phrase(f"(?:[记写登填录打报][成的]是?了?|不是|不该有|[代替](?:替)?)(?P<old>{_ROW})"),
    phrase(f"[记算登][到在](?P<old>{_ROW})(?:头上|名下)"),
    phrase(f"[咋怎]么?会?(?:[写记]了|成了?|有|是)(?P<old>{_ROW})"),
    phrase(f"(?P<old>{_ROW})[^，。{NAME[1:-1]}]{{0,6}}?(?:[写记登填打弄搞]错|是错的|是多)"),
    phrase(
        f"把(?P<old>{_ROW})(?:的?名字)?[从在]?[^，。{NAME[1:-1]}]{{0,5}}(?:[去拿划删撤减剔][掉了除下]|移除|换)"
    ),
)
_STAYS = phrase(f"(?P<row>{_ROW})的?(?:没错|还是(?!{_ONE})|不[用]?[变动]|是对的|没问题|还在|保留|留着)")
_THE_WHOLE_LIST = phrase(
    f"(?:人员|名单|参[加与训]的?人|参加的)(?:重新?[报说]一?[下遍]?|请?(?:更正|调整|[改换])[成为]?|应该?[是为]|实际上?[是为]?|是|为)?[：，]?(?={_ROW}(?![^，。]))"
    f"|(?:人员?|名单)(?:更正|调整|[改换])[成为](?={_ONE}[、和]?{_ONE})|为准[：，](?={_ONE})|[是有](?:{NUMBER}个?人?)[：，](?={_ONE})"
    f"|(?:实际|其实)上?(?:去|参加)的(?:人|人员)?[是有为](?={_ONE}[、和跟]?{_ONE})|(?:人员?|名单)(?:全|都|整个)[^，。]{{0,2}}(?:错|不对)"
)
_NOT_HIS = phrase(f"不是{NAME}|{NAME}(?:其实|根本)?还?没")
_ONE_MORE = phrase("还有|也|加上|漏|再加|另外")
_ALL_OF_THEM = phrase("[他她]们|整[条个次场]|[那这]一?[条次场个]|[登记]重|重复|[登记]的")


def those_on_it(said: Said, entry: BookEntry, *, is_in_hand: bool = False) -> tuple[str, ...]:
    if entry.speakers and said.speaker.name in entry.speakers:
        said = said.part(said.text.replace("我", ""))
    said = said.aside().part(_IS_MISSING.sub("漏了", _TELLS.sub("", said.text)))
    told, speaker = company(said), said.speaker.name
    meant = {one.name for one in said.known() if one.branch == said.speaker.branch or entry.speakers}
    meant |= {speaker} if said.has(_HIMSELF_TOO) else set()
    meant -= set(entry.speakers)
    stay = {name for one in _STAYS.finditer(said.text) for name in _names(said, one["row"])}
    named = [one for one in dict.fromkeys([*_names(said, said.text)]) if one in meant]
    left_out = (set(told.left_out) & meant) - stay
    new = [one for one in named if one not in entry.people and one not in left_out | stay]
    gives_way = {
        name for one in _GIVES_WAY for it in one.finditer(said.text) for name in _names(said, it["old"])
    }
    left_out |= (gives_way & meant) - stay if new or "把" in said.words else set()
    new = [one for one in new if one not in gives_way]
    is_of_one = entry.book in (WhichBook.TALK, WhichBook.MICRO_LECTURE) and len(entry.people) == 1
    if is_of_one and new and not _ONE_MORE.search(said.words):
        return tuple(new)
    is_a_bare_list = is_in_hand and re.fullmatch(f"是?{_ONE}[、和]?{_ROW}[。]?", said.text) is not None
    whole = _THE_WHOLE_LIST.search(said.text)
    if whole or told.alone or is_a_bare_list:
        listed = _names(said, said.text[whole.end() :]) if whole else told.named
        if listed := [
            one for one in dict.fromkeys(listed) if one not in left_out and one in meant | {speaker}
        ]:
            return tuple(listed)
    return (*(one for one in entry.people if one not in left_out), *new)


def struck_off(said: Said, entry: BookEntry) -> tuple[str, ...]:
    """撤销孙涛8号的培训 leaves the others' as it is."""
    named = set() if _ALL_OF_THEM.search(said.words) else {one.name for one in said.known()}
    return tuple(one for one in entry.people if one not in named)


def _names(said: Said, text: str) -> list[str]:
    people = (said.speaker if one == "我" else said.marks.value(one).person for one in re.findall(_ONE, text))
    return [one.name for one in people if one is not None]


def whose_it_is(said: Said) -> set[str]:
    """Of 是高翔，不是郑一帆 the one who is wrongly on record."""
    wrongly = {name for one in _NOT_HIS.findall(said.text) for name in _names(said, one)}
    stay = {name for one in _STAYS.finditer(said.text) for name in _names(said, one["row"])}
    return wrongly or {one.name for one in said.known()} - stay
