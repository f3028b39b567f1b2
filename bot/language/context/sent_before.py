"""昨天报总结的通知再发一遍, 给李强那条也发李娜: words that he has had sent are pointed at, and not said again [decision 264]."""

import re
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from bot.language.exactly.addressees import joined_up, row_at
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.likeness import telling_pairs

LONGEST = 70
_THEN = "昨[天日儿晚]?|前天|上[周次回]|之前|先前|刚才|上午|早上|前[两几]天"
_WORDS = "通知|消息|短信|留言|原[话文]|话"
_TOLD = "[说讲发]|通知|转告|交代|[捎带]"
MAY_POINT = phrase(f"{_WORDS}|一样|那[条句段]|重发|再发|补发|(?:{_THEN}).*(?:{_TOLD}|条)")
_CALLS_IT_WORDS = phrase(
    f"(?:[的那这条句段份]|[那这一二三]个|{_THEN})(?:通知|消息|短信|留言)|[那这]一?[句段]|[的那]话(?![，就])|原[话文]|(?:{_THEN})[^，。]{{0,12}}(?:{_TOLD})[^，。]{{0,10}}(?:的|那[条个]|啥|什么)"
    f"|(?:{_THEN})[^，。]{{0,8}}(?:通知|[一二两三那]条)|[^，。再就请我你也都个]{{2}}通知(?=[再在重也给，。 的里上]|$)|(?:内容|话)[跟和]?(?:{_THEN})一样|(?:消息|通知)，[再重]"
)
_CALLS_IT_THAT = phrase("那一?[条个]")
_SENDS = "[发推捎转抄]|[说讲](?=一[遍次下声回])|通知|提醒|转告"
_AGAIN = phrase(
    f"[再在重][^，。]{{0,9}}?(?:{_SENDS})|再来一|补(?:发|一[条个份])|[也都][^，。]{{0,9}}?(?:发|来一份)|同[样时][^，。]{{0,8}}[发说]"
    "|抄[送给]|加发|(?:[条句的容知话]|原样|直接)(?:转|发[给他她])|[，。](?:发|转)给"
)
_ASKS = phrase(
    "[啥]|什么|怎么(?:[写说讲]|通知)|咋[写说讲]|[念调翻找](?:出来|给我)|给我看|我看[看一下]|[查看]一?下[^，。]*(?:原[话文]|内容)|写的?是?(?:多少|几|没写|在?哪)"
)
_HAS_ARRIVED = phrase("[收发送看带]到了?[没吗么]")
_IS_NO_ORDER = phrase(
    "：.{4}|[不别甭]用?要?再?发了|撤|取消|改[成到为一]|更正|错了|加一?句|补充|[发送]出去[没了]|(?<!到)了(?:没有?|吗)？?$|提醒我"
)
_IS_NOT_HIS = phrase(
    "(?:机关党委|上级|上面|院里|书记|检查组)(?:[发下来]+)?的(?:通知|消息|话)|有(?:什么|啥|没有)|新的?(?:通知|消息)|给我的|收到的|你(?:再说一|刚才?说|[发说]的)"
    "|[发写来]一?[个条](?:通知|消息)|再发给?我(?!看)"
)
"""What he has got, or a new one."""
_HE_HAS_SENT_IT = phrase("我(?![们看])|原[话文]")
_NOT_THAT = phrase("不是[^，。]{1,10}[，。]|别光[^，。]{1,8}[，。]|[^，。]{0,6}不用了?(?=[，。]|$)")
_IS_OF_ANY = phrase("[通知昨天再发遍请给那条个下周前于]")
_BY_PLACE = {
    0: phrase("(?:第一|头一|前一|最早|前面)(?:发的)?那?[条个]"),
    1: phrase("(?:第二|中间那?)[条个]"),
    2: phrase("第三[条个]"),
    -1: phrase("(?:后一|最后|后面)(?:发的)?[那一]*[条个]"),
}
_TO_MANY = phrase("通知|群发|各支部")
_ITS_PEOPLE = phrase("[发带捎]?给|[跟让叫]|通知(?!的)|转告|群?发|交代")
_POINTS_BACK = phrase("[^，。再也给]{0,8}?(?:的|那[条个句段]|说?啥|说什么)")
_NEW_PEOPLE = phrase("[给跟向转发]|抄送|转告|通知")
_THEM_TOO = phrase("(?:同志)?(?:那[里边儿])?(?:也|都|再各?|那边再)[^，。]{0,2}[发看]")
_THOSE_NAMED = phrase("(?:[给跟发转]|抄送)(?:[他她](?!们)|这[两几][位个])")


class Sent(NamedTuple):
    """What he has had sent, on which day, and the names of those who got it; `is_a_notice`, or a word passed on."""

    words: str
    on: date
    names: tuple[str, ...]
    is_a_notice: bool


class WordsMeant(NamedTuple):
    """Those that he may mean, the newest last, and to whom the newest is to go: nobody else where there is no circle."""

    places: list[int]
    circles: list[Values]
    only_asks: bool


def pointed_at(said: Said, sent: Sequence[Sent], whose: dict[str, frozenset[str]]) -> WordsMeant | None:
    """None unless he calls it a message, or has words of it.

    Args:
        whose: the names in the circles that are called by their office, such as `committee`.
    """
    words = said.words
    asks, again = _ASKS.search(words) or _HAS_ARRIVED.search(words), _AGAIN.search(words)
    if len(words) > LONGEST or _IS_NO_ORDER.search(words) or _IS_NOT_HIS.search(words) or not (asks or again):
        return None
    only_asks = asks is not None and not (
        again and again.start() > asks.start() and "看" not in words[again.start() :]
    )
    words = _NOT_THAT.sub("", words)
    by_words = _with_its_words(words, sent)
    was_for, rest = _those_it_was_for(words, said)
    is_called = _CALLS_IT_WORDS.search(words) is not None
    if not is_called and (only_asks or not ((by_words or was_for) and _CALLS_IT_THAT.search(words))):
        return None
    if said.event() is not None and not by_words:
        return None  # that of a meeting
    is_by_place = any(way.search(words) for way in _BY_PLACE.values())
    if only_asks and not (by_words or was_for or is_by_place or _HE_HAS_SENT_IT.search(words)):
        return None
    was_for = was_for or [{TO: PASSED_ON, "names": [one.name]} for one in said.known() if not by_words]
    places = _of_that_day(said, sent)
    fitting = (by_words, [one for one in places if any(_is_for(sent[one], each, whose) for each in was_for)])
    for those in fitting:
        places = [one for one in places if one in those] or places
    if not places:
        return None
    if (
        not any(fitting)
        and _TO_MANY.search(words)
        and (notices := [one for one in places if sent[one].is_a_notice])
    ):
        places = notices
    place = next((at for at, way in _BY_PLACE.items() if way.search(words) and at < len(places)), None)
    places = places if place is None else [places[place]]
    return WordsMeant(places, [] if only_asks else _those_it_is_for(rest, said), only_asks)


def asks_whether_it_arrived(words: str) -> bool:
    return _HAS_ARRIVED.search(words) is not None


def _with_its_words(words: str, sent: Sequence[Sent]) -> list[int]:
    numbers = set(re.findall("[0-9]{2,}", words))
    pairs = [
        {pair for pair in telling_pairs(one.words, ()) if pair in words and not _IS_OF_ANY.search(pair)}
        | numbers.intersection(re.findall("[0-9]+", one.words))
        for one in sent
    ]
    most = max(map(len, pairs))
    return [at for at, common in enumerate(pairs) if len(common) == most > 0]


def _of_that_day(said: Said, sent: Sequence[Sent]) -> list[int]:
    """All, where he names no day on which he has sent something: it may be that of its matter."""
    days = {said.aside().part(one).glance(Tense.PAST) for one in re.findall(DAY, said.text)} - {said.today}
    return [at for at, one in enumerate(sent) if one.on in days] or list(range(len(sent)))


def _those_it_was_for(words: str, said: Said) -> tuple[list[Values], str]:
    """昨天给支委的通知, 李强那条; and the words without them."""
    for at in sorted({0, *(one.end() for one in _ITS_PEOPLE.finditer(words))}):
        circles, end = row_at(words[at:], said)
        back = _POINTS_BACK.match(words, at + end) if circles else None
        if (
            back
            and (at or words.startswith("那条", end))
            and not words.endswith(("再", "再发", "再给", "再跟", "再发给"), 0, at)
        ):
            return circles, f"{words[:at]}它{words[at + end :]}"
    return [], words


def _is_for(one: Sent, circle: Values, whose: dict[str, frozenset[str]]) -> bool:
    if circle.get(TO) == PASSED_ON:
        return not one.is_a_notice and set(one.names).issuperset(circle["names"])
    those = whose.get(circle.get(TO, ""))
    return one.is_a_notice and (those is None or set(one.names) == those)


def _those_it_is_for(words: str, said: Said) -> list[Values]:
    """Behind 给, before 也发; 他 is whom he has named before."""
    behind = {one.end() for one in _NEW_PEOPLE.finditer(words)}
    circles, named, at = list[Values](), list[Values](), 0
    while at < len(words):
        row, end = row_at(words[at:], said)
        (circles if at in behind or _THEM_TOO.match(words, at + end) else named).extend(row)
        at += max(end, 1)
    return joined_up(circles or (named if _THOSE_NAMED.search(words) else []))
