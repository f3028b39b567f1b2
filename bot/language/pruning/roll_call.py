"""14、15、16号，15号打回，其余两条销号; 李超和黎春华的假，前者同意: all are named first, and then told apart [talk 32]."""

import re

from bot.language.marking.items import as_items
from bot.language.marking.marks import ITEM, NAME
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MOST = 12
_N = "[两俩二三四五2-5]"
_ONE = "[个条张项位人]"
_ROW = f"(?:{NAME}|{ITEM})(?:[、和跟与]?(?:{NAME}|{ITEM}))*"
_NUMBERS = phrase("\\d{1,2}号?(?:[、和]\\d{1,2}号?)+")
_AS_AN_ARTICLE = phrase("(?:第|(?<=\\d、))(\\d{1,2})条")
_FROM_TO = phrase("(\\d\\d?)号?到(\\d\\d?)号(?=里)")
_BY_PLACE = phrase(f"(?P<side>前|最?后)(?:者|[面头]那{_ONE}|一{_ONE}|(?P<many>{_N}){_ONE})")
_THE_REST = phrase(
    f"(?:其余|其他|剩下|另外|那)的?(?:{_N}{_ONE}|(?<=[余他下])的?(?=[都也]|通过|同意|[批销退]))"
)
_MAY_BE = phrase("^[^，。]*[、和跟与到][^，。]*[，：]")
_END_OF_IT = phrase(
    f"(?:都?申请了|都请了|的|这|{_N}{_ONE}人?)*(?P<matter>请?假条?|补学|延期|异议)?(?:申请|的|里[头面]?)*(?:[，：]|(?<=里))"
)
_OF_THEM_ALL = phrase("我?[都均全]")


def each_by_name(said: Said) -> str | None:
    """The words behind the roll, with a name or a number for each place in it; None where there is no roll."""
    if not _MAY_BE.search(said.words):
        return None
    roll = _roll(said)
    if roll is None:
        return None
    names, matter, rest = roll
    rest = re.sub("^除了", "", rest)
    words = _BY_PLACE.sub(lambda found: "、".join(_at(names, found)), rest)
    unnamed = [one for one in names if not re.search(f"(?<!\\d){re.escape(one)}", words)]
    words = _THE_REST.sub("、".join(unnamed), words, count=1)
    each = "|".join(map(re.escape, names))
    if not re.search(each, words) or _OF_THEM_ALL.match(rest):
        return None
    return re.sub(f"(?<!\\d)(?:{each})(?:[、和](?:{each}))*的?", lambda one: _with(one[0], matter), words)


def _at(names: list[str], place: re.Match[str]) -> list[str]:
    many = small(place["many"].replace("俩", "两")) if place["many"] else 1
    return names[:many] if place["side"] == "前" else names[-many:]


def _with(who: str, matter: str) -> str:
    return f"{who.rstrip('的')}的{matter}" if matter else who


def _roll(said: Said) -> tuple[list[str], str, str] | None:
    """Who or what is on it, what they have asked for, and what is said behind it."""
    words = _AS_AN_ARTICLE.sub(r"\1号", said.words)
    if (numbers := _NUMBERS.match(words)) is not None:
        names, behind = [f"{one}号" for one in re.findall("\\d+", numbers[0])], words[numbers.end() :]
    elif (stretch := _FROM_TO.match(said.words)) is not None:
        names = [f"{one}号" for one in range(int(stretch[1]), int(stretch[2]) + 1)]
        behind = said.words[stretch.end() :]
    elif (row := re.match(_ROW, said.text)) is not None:
        part = as_items(said.part(row[0]))
        names = [f"{number}号" for value in part.values(ITEM) for number in value]
        names, behind = (
            names or [one.words for one in part.values(NAME)],
            said.marks.plain(said.text[row.end() :]),
        )
    else:
        return None
    ends = _END_OF_IT.match(behind)
    if ends is None or not 2 <= len(names) <= MOST:
        return None
    matter = ends["matter"] or ""
    return names, "假" if "假" in matter else matter, behind[ends.end() :]


_BUT_ONE = phrase(
    "(\\d\\d?)号?[-~到至](\\d\\d?)号(?P<step>[^，。]+)[，。](?:除了?)?(?P<one>\\d\\d?)号(?P<rest>.*)"
)


def but_one_of_them(said: Said) -> str | None:
    """1到3号都通过，2号先不动: what is said of one of a stretch by itself holds of it, and the rest does not."""
    found = _BUT_ONE.fullmatch(said.words)
    numbers = range(int(found[1]), int(found[2]) + 1) if found else range(0)
    if found is None or int(found["one"]) not in numbers or not 2 < len(numbers) <= MOST:
        return None
    others = "、".join(f"{one}号" for one in numbers if one != int(found["one"]))
    its_own = (
        "" if found["rest"].rstrip("。") in ("", "除外", "不算") else f"，{found['one']}号{found['rest']}"
    )
    return f"{others}{found['step']}{its_own}"
