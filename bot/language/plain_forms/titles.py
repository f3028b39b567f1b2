"""赴西柏坡开展“学党史 悟思想”主题党日: what its frame shows to be a title or a place is one, whole [decision 167]."""

import re

from bot.language.intents import Values
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_A_LETTER = f"(?:(?!{NAME}|{DAY}|{PERIOD}|{PART}|{TIME}|{LENGTH}|{BRANCH})[^，。；：？！“”《 ])"
_HOLDS = f"(?:组织)?(?:开展|举办|举行|组织|搞)了?(?>(?:(?:{NUMBER}|一)?[次场个])?)"
_HALVES = f"{_A_LETTER}{{3,10}}[， ]{_A_LETTER}{{3,10}}?"
_BEFORE_ITS_KIND = phrase(
    f"(?P<holds>{_HOLDS})(?:以?“(?P<quoted>[^“”《]{{2,30}})”(?:为主题)?的?|以(?P<halves>{_HALVES})为主题的|(?<![织搞])(?<![织搞]了)(?P<bare>{_HALVES}|{_A_LETTER}{{4,20}}?))"
    f"(?P<kind>{EVENT}(?:活动)?)(?=[，。]|$)"
)
_BEHIND_ITS_LABEL = phrase(
    f"(?<=，)(?:主题|题目|议题)(?:[是为]?：?)(?:“(?P<quoted>[^“”《]{{6,30}})”|(?P<title>{_HALVES}|(?:如何|怎样){_A_LETTER}{{4,16}}))(?=[，。]|$)"
)
_IS_NO_TITLE = phrase(
    "[了吗吧的]$|^[了的以这本那]|[都没请假在由室厅暨]|参[加会]|全[员到体勤]|[应实迟]到|主[持讲题]|记录|通知|地点|集合|大家|时间|待定|通过|不[得准要许能]|缺勤|到齐|[庭楼馆]$|人已|缺席|[0-9]人|统一|佩戴|着装|^带|笔记|准时|效果|反响|气氛|欢迎|记得|时长|线上|[会课习][和及与跟、]$|[和及与跟、加]$"
)
_IS_NO_MEETING = phrase("检查|整改|[没未]有?开展|更正|改[成为到在]|[？吗]")


def with_its_title_quoted(said: Said) -> Said:
    """As a book's is: in quotation marks it would be weighed as somebody else's words."""
    if (
        not said.marks.has(MarkKind.EVENT)
        or not re.search("[主议]题|题目", said.words)
        or _IS_NO_MEETING.search(said.words)
    ):
        return said
    if found := _BEHIND_ITS_LABEL.search(said.text):
        title = said.marks.plain(found["quoted"] or found["title"])
        if not found["quoted"] and re.fullmatch(".{3,4}，.{3,4}", title):
            return said  # any two short clauses are of one length
        return (
            said.part(said.text.replace(found[0], f"主题：《{title}》"))
            if found["quoted"] or _is_one(title)
            else said
        )
    found = _BEFORE_ITS_KIND.search(said.text)
    if (
        found is None
        or "党日" not in said.marks.plain(found["kind"])
        or re.search(f"主题|内容|{EVENT}", said.text.replace(found[0], ""))
    ):
        return said
    title = said.marks.plain(found["quoted"] or found["halves"] or found["bare"])
    if found["bare"] and not _is_one(title):
        return said
    return said.part(said.text.replace(found[0], f"{found['holds']}{found['kind']}，主题：《{title}》"))


def _is_one(words: str) -> bool:
    """The halves of a slogan are of one length."""
    halves = re.split("[， ]", words)
    return len(set(map(len, halves))) == 1 and not any(map(_IS_NO_TITLE.search, halves))


_QUOTED = phrase("主题：《([^《》]{2,30})》(?=[，。]|$)")
_WHERE_IT_IS_HELD = phrase(
    f"(?:^|，|{DAY}|{PART}|{TIME}|支部|{BRANCH}|我们|党员)[在赴到去](?P<place>(?:(?![在赴到去了的并]|参观|{EVENT}){_A_LETTER}){{2,16}}?)"
    f"(?:{_HOLDS}|召?开[了的]?|上[了的]?)(?:以[^，]{{2,24}}为主题的)?{EVENT}"
)
_ENDS_AS_A_PLACE = phrase("(?:[小中大]学|中心|基地|广场|社区|公司|[馆园村镇校址居坡山所厂])$")


def by_their_frames(said: Said) -> Values:
    """Topic and place of one meeting, where nothing is left to weigh."""
    if TURNS.search(said.source):
        return {}
    title, where = _QUOTED.search(said.words), _WHERE_IT_IS_HELD.search(said.text)
    place = said.plain(where["place"]) if where and not re.search("集合|地点|[改换]", said.words) else ""
    told = {"topic": title and without_numbers(title[1]), "place": _ENDS_AS_A_PLACE.search(place) and place}
    return {name: words for name, words in told.items() if words}
