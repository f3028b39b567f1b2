"""A message for other people, taken apart: the order to tell them, what else is said to the bot, and all the rest [decision 231].

The rest is for them. It is never picked from the message: only what is known to be something else is taken away.
"""

import re
from dataclasses import dataclass

from bot.language.exactly.addressees import joined_up, named_in
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.who_is_told import rows_at
from bot.language.intents import Values
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 160
MAY_TELL_OTHERS = phrase("[知告发转推说讲喊吼吱催叫让请问传：]|吆喝|同步|提醒|注意|[各每]|全体|大家")

# Those who may be told stand as one character each, with their meaning kept: several by one word, or people by name.
_SEVERAL, _BY_NAME, _ROOM = 0x2800, 0x2880, 0x80
SEVERAL, BY_NAME = "[⠀-⡿]", "[⢀-⣿]"
_ROW = phrase("[⠀-⣿]")
_BEGINS_A_ROW = phrase("[大全所各每支委班组党同我咱俺本两俩三几四五一二六七八九十第检0-9]")

_WHOM = "(?P<whom>[⠀-⣿]|[他她][们俩]?(?:[几两二俩][个人位]|本人)?)"
_TO_THE_BOT = "你|您|[帮替代][我为]|帮忙|麻烦|劳驾|受累|烦[请你]|小助手"
_THESE_WORDS = "把?(?:这[个条段些两几]{1,2}话?|此条|以上(?:内容)?)|照(?:这[个么样]|此)|就这[么样]"
PLEASE = f"(?:{_TO_THE_BOT}|{_THESE_WORDS}|那个|[请望那就再先快给嗯并]|同时|辛苦|麻溜|赶紧|即刻|马上|现在|顺便|干脆|原样|单独){{0,6}}"
_ONCE = "(?:一?[下哈]子?(?![午班周次个月星礼载发去])|一?声儿?|一[句圈遍]|一嗓子)"
_A_NOTICE = "[一个条则]{1,2}(?:[一-鿿]{0,4}通知|消息|信息|更正|提醒)|通知|消息"
TELLS = f"(?:群?发|下)(?:{_A_NOTICE})给|通知|告[诉知]|转[告达]|传达|周知|知会|同步|艾特|[转下群]发|[发推]送"
URGES = "提醒|催促|催一?催|催|督促"
SAYS = f"说[说给]?(?![过了好不])|讲(?![过了课话党])|(?:[喊吼吱]|吆喝|言语|招呼|解释)(?={_ONCE})|[传带捎][个句]话儿?|发(?:{_A_NOTICE})|发(?={_ONCE}|到|过去|一个)|通知"
ENDS = "(?:到起?|[下出过]去|掉)?(?:就行|就好|即可)?[吧啊哈呀哇嘛咯呗哒]*"
_PAUSE = "[，。；：！？~… \n]"
_AT_A_PAUSE = f"(?={_PAUSE}|$)"
_ORDERS = tuple(
    map(
        phrase,
        (
            f"{PLEASE}(?:(?P<urges>{URGES})|{TELLS}|[发推转](?=[给至])){_ONCE}?[给到至]?{_WHOM}(?:的{_AT_A_PAUSE})?{_ONCE}?(?:{ENDS}{_AT_A_PAUSE})?",
            f"{PLEASE}[跟给和向对挨在]{_WHOM}的?(?:那[边儿])?[都也]?(?:{SAYS})(?:{_ONCE}|一个)?(?:{ENDS}{_AT_A_PAUSE})?",
            f"{PLEASE}(?:[发告]|问{_ONCE}|范围：)(?P<whom>[⠀-⣿]|支部){ENDS}{_AT_A_PAUSE}",
            f"{PLEASE}要?让(?P<whom>{SEVERAL}|[他她]们)都?知道{ENDS}{_AT_A_PAUSE}",
            f"{_WHOM}的?(?:那[边儿])?(?:[都也要]|给我|{_TO_THE_BOT}){{1,4}}给?(?:(?P<urges>{URGES})|{TELLS}|{SAYS}){_ONCE}?{ENDS}{_AT_A_PAUSE}",
            f"{PLEASE}发(?:{_A_NOTICE})(?![给过了])(?P<whom>)(?:{ENDS}{_AT_A_PAUSE})?",
            f"{PLEASE}(?:{TELLS}|代发|[传带捎][个句]话儿?|(?<=[个么样此])发|[发转推](?={_ONCE}|[下出]去)|(?<=[我你给])(?:说说|[说讲喊吼](?={_ONCE}))|吆喝)(?P<whom>){_ONCE}?{ENDS}{_AT_A_PAUSE}",
        ),
    )
)
"""告诉大家; 跟支委说一声; 发全体; 要让他们都知道; 各支部都要发到; and the same without anybody: 通知下去."""
_MAY_BEGIN = phrase(f"^|(?<={_PAUSE})|(?={_TO_THE_BOT}|[跟给发通告]|{SEVERAL}都|就这么发)")
_ADDRESSES_US = phrase(_TO_THE_BOT)
_IS_NO_ORDER = phrase("(?:(?<![帮替])我们?|已经?|刚|[不别没莫]|怎么|[⠀-⣿])[^，。；： ]{0,3}$|把[^，。]*$")
"""我回头跟大家说: somebody else tells them, or nobody."""
_ROW_GOES_ON = phrase("[的里中那了过、和跟与及长员]|[还就]?[没未]|[以之]?外")
_CALLS_THEM = phrase(f"(?P<whom>{SEVERAL})(?:各位)?(?:(?:请?[注留]意|通知)[：，]|：|(?<=各位)，)")
_ASKS_THEM = phrase(
    f"(?:(?<![^，。；：！ 了])(?P<has>[让叫喊]|并提醒)|(?<![申聘邀])请|(?<![^，。；：！ ])(?={SEVERAL}[^，。了]{{0,6}}(?:请(?!假)|[要带]|务必|记得|每人)))(?P<whom>{SEVERAL})(?!还?[没未]|[的里中])"
)

TELL_THEM_NOW = phrase(
    "(?:那|好的?，|行，)?(?:现在|那)就?(?:通知|发)(?:大家|他们|一下)?(?:吧(?:，(?:别人|大家|他们|免得|省得|不然|要不|怕)[^，。]{2,12})?)?[。！]?"
)
"""What follows is why, and no notice."""
_AT_ANOTHERS_WORD = phrase(f"^{BY_NAME}(?:让|叫|要|安排)我来?(?=(?:通知|告诉|转告){_ONCE}?{SEVERAL})")
_JUST_SAY = phrase("^[，： ]?(?:就说|内容是)")
_THEY_FIRST = phrase(f"{_PAUSE}*({SEVERAL})")
_NOBODY_KNOWN = "?"

_PERSONAL = phrase(
    "[你您]|谢|(?<![找给发交向跟到在来转系报由])[我俺](?![们组]|这[里儿](?!忙)|办公室|(?:已经)?放)|本人(?![签领])"
)
_AN_ASIDE = phrase(
    "[你您](?:[可先就千万]*(?:别|不[用要]|莫)[^，。]{0,2}[说提写发讲跟点吭告解]|快点|受累|原样|再告诉|[替帮]我(?![^，。]{0,2}(?:主持|[带拿取领交签盖顶代]|值班|开[会庭]|记录|保管|看[着好]))|写.{1,3}点|把标点)"
    "|[帮替]我(?:去掉|拟|润色|改)|措辞|[语口]气[^，。]{0,3}[点些别]|落款写|加抬头|小助手|机器人|发[完好出送][^，。]{0,8}(?:[回给诉跟]我|反馈)|给我回个?话发了|打字慢"
    "|(?:这句话?|这个|那句)就?(?:别|不[用要])|(?:别|不[用要必]|不需要|没必要)(?:[再另]?(?:群发|[发写说提]了?$|惊动|通知|(?:发|告诉)给?(?:[他她]|[⠀-⣿])))|别显得|别打扰|只发[他她]"
    "|^[⠀-⣿]是(?:谁|哪位)[啊呀来着]*？$|(?:单独|分开)发$|^(?:谢谢|多谢)+[你您]?[啦了哈啊]?$|^(?:麻烦|拜托)[你您]?[了啦哒哈]$|^辛苦你?[哒啦]$|^(?:就这样|勿遗漏|[要中行][得不]{1,2}[中行]?)$"
)
_SPARES = phrase("(?:别|不[用要必]|不需要|没必要)再?(?:发|通知|告诉|惊动)")
_CLAUSE = phrase("(?:《[^《》]*》|[^，。；！？~… \n])+[，。；！？~… \n]*")
_SENTENCE_ENDS = phrase("[。；！？\n]\\s*$")
_EDGES = "，。；：！~… \n"


@dataclass(frozen=True, slots=True)
class ForOthers:
    """`circles` is empty where nobody is named, and None where it is open who 他们 are.

    `how` they are reached: it `tells` or `urges` them by an order, `calls` upon them at its head, or `asks` something of them.
    """

    how: str
    circles: list[Values] | None
    spared: list[str]
    clauses: list[str]
    for_us: list[str]

    @property
    def words(self) -> str:
        return "".join(self.clauses).strip(_EDGES)


class _Lettered:
    """The words of a message with one character for each row of people."""

    def __init__(self, said: Said) -> None:
        self._rows: dict[str, tuple[str, list[Values]]] = {}
        words, text, at = said.words, "", 0
        names = tuple(one.words for one in said.values(NAME))
        while at < len(words):
            may_be = _BEGINS_A_ROW.match(words, at) or words.startswith(names, at)
            rows = [one for one in rows_at(words, at, said) if not one.has_a_pause] if may_be else []
            end = rows[-1].end if rows else at + 1
            text += self._mark(words[at:end], rows[-1].circles) if rows else words[at]
            at = end
        self.text = text

    def _mark(self, words: str, circles: list[Values]) -> str:
        by_name = all(one.get(TO) == PASSED_ON for one in circles)
        mark = chr((_BY_NAME if by_name else _SEVERAL) + len(self._rows) % _ROOM)
        self._rows[mark] = words, circles
        return mark

    def plain(self, text: str) -> str:
        return _ROW.sub(lambda found: self._rows.get(found[0], ("",))[0], text)

    def circles(self, text: str) -> list[Values]:
        return joined_up([one for mark in text if mark in self._rows for one in self._rows[mark][1]])


def for_others(said: Said) -> ForOthers | None:
    """None where nobody is to be told anything."""
    if len(said.words) > LONGEST or _ROW.search(said.words):
        return None
    lettered = _Lettered(said)
    called = _CALLS_THEM.match(lettered.text)
    text = lettered.text[called.end() :] if called else lettered.text
    text = _AT_ANOTHERS_WORD.sub("", text)
    order, asked = _first_order(text), _ASKS_THEM.search(text)
    if order is not None and TELL_THEM_NOW.fullmatch(said.words):
        return None
    if order is not None:
        how, whom, text = "urges" if order.groupdict().get("urges") else "tells", _whom(order), _around(order)
    elif called or asked:
        how, whom = "calls" if called else "asks", ""
    else:
        return None
    whom = whom or (called["whom"] if called else asked["whom"] if asked else "")
    clauses, asides = _without_asides(_ASKS_THEM.sub(_politely, text))
    spared = [name for one in asides if _SPARES.search(one) for name in named_in(lettered.circles(one))]
    circles = None if whom == _NOBODY_KNOWN else lettered.circles(whom)
    for_us = [*filter(None, asides), *([order[0]] if order else ())]
    return ForOthers(how, circles, spared, [*map(lettered.plain, clauses)], [*map(lettered.plain, for_us)])


def _whom(order: re.Match[str]) -> str:
    """他 is the only one who is named before it. Where it names nobody, those of whom the words begin to speak."""
    whom, text = order["whom"], order.string
    if _ROW.match(whom):
        return whom
    if whom.startswith(("他", "她")):
        rows = _ROW.findall(text, 0, order.start())
        return rows[0] if len(rows) == 1 else _NOBODY_KNOWN
    first = _THEY_FIRST.match(text, order.end() if not order.start() else 0)
    return first[1] if first else ""


def _around(order: re.Match[str]) -> str:
    """Where there are words on both sides, what he says of himself before it, or behind it as a clause, is for the bot."""
    before, behind = order.string[: order.start()], _JUST_SAY.sub("：", order.string[order.end() :])
    if not before.strip(_EDGES) or not behind.strip(_EDGES):
        return before + behind.lstrip(_EDGES)
    if behind[0] == "：":
        return behind.lstrip(_EDGES)
    if behind[0] in _EDGES and not is_personal(before) and is_personal(behind):
        return before
    before = "" if is_personal(before) and not re.search(BY_NAME, before) else before
    return before + "，" * bool(before and before[-1] not in _EDGES) + behind.lstrip(_EDGES)


def is_personal(words: str) -> bool:
    """Of the speaker, or said to somebody: not 交给我, 在我办公室."""
    return _PERSONAL.search(words) is not None


def _politely(found: re.Match[str]) -> str:
    return f"请{found['whom']}" if found["has"] else found[0]


def _first_order(text: str) -> re.Match[str] | None:
    """One that says who is told comes before one that does not."""
    found = [one for begins in _MAY_BEGIN.finditer(text) if (one := _order_at(text, begins.start()))]
    return next((one for one in found if one["whom"]), found[0] if found else None)


def _order_at(text: str, at: int) -> re.Match[str] | None:
    order = next(filter(None, (one.match(text, at) for one in _ORDERS)), None)
    if order is None or (
        order["whom"] and order.end("whom") == order.end() and _ROW_GOES_ON.match(text, order.end())
    ):
        return None
    if not at or text[at - 1] in _EDGES + "？" or (order["whom"] and _ADDRESSES_US.match(text, at)):
        return order
    is_last = (re.match(SEVERAL, order["whom"]) or "这么" in order[0]) and text[
        order.end() : order.end() + 1
    ] in _EDGES
    return order if is_last and not _IS_NO_ORDER.search(text, 0, at) else None


def _without_asides(text: str) -> tuple[list[str], list[str]]:
    """An aside takes along what leads up to it in a later sentence (王芳休假，不用发她), and the rest of its own."""
    sentences: list[list[str]] = [[]]
    for clause in _CLAUSE.findall(text):
        sentences[-1].append(clause)
        if _SENTENCE_ENDS.search(clause):
            sentences.append([])
    kept, asides = list[str](), list[str]()
    for clauses in sentences:
        places = [at for at, one in enumerate(clauses) if is_said_to_us(one)]
        if places[:1] == [0] and not kept:  # 小助手，…
            kept += [one for at, one in enumerate(clauses) if at not in places]
            asides += [clauses[at] for at in places]
            continue
        first = len(clauses) if not places else 0 if kept else places[0]
        kept += clauses[:first]
        asides.append("".join(clauses[first:]))
    return kept, asides


def is_said_to_us(clause: str) -> bool:
    words = clause.strip(_EDGES)
    again = (one.fullmatch(words) for one in _ORDERS)
    return _AN_ASIDE.search(words) is not None or any(
        one and not re.match(BY_NAME, one["whom"]) for one in again
    )
