"""让大家把表交给王芳; 明天带党徽，通知一下预备党员: one order, with all who are to hear it and all its words [decision 169]."""

from dataclasses import dataclass

from bot.language.exactly.addressees import may_oversee, named_in
from bot.language.exactly.addressing import ALL, TO
from bot.language.exactly.those_meant import those_at
from bot.language.exactly.who_is_told import rows_at
from bot.language.intents import Values
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_BE_AN_ORDER = phrase("通知|告|群发|提个?醒|[催促让叫喊请说讲吼]|言语|吆喝|[消信]息|招呼|[带捎].话")
LONGEST, ENOUGH = 160, 3
_PLEASE = "(?>(?:那个|对了|[那就你您再嗯， ]|烦?请(?=[你您帮替代通告转提催督跟给向发])|麻烦|劳驾|[帮替代][我为]|帮忙){0,6})"
_ONCE = "(?:一[下声]儿?|下(?![午班周次个月星礼载发])|声)?"
_SENDS = "(?:群?发|下(?=个))[一个条则]{0,2}(?:通知|消息|信息|提醒)"
_VERB = phrase(
    f"{_PLEASE}(?:(?P<tells>{_SENDS}给|群发|通知|告[诉知]|转告)|(?P<urges>提醒|催促|催一?催|催|督促)"
    f"|(?P<has>(?:{_SENDS}，?)?[让叫喊请])|(?P<to>[跟和给向])){_ONCE} ?"
)
_SAYS = phrase(
    f"的?都?(?:说(?![过了的好不]|明(?![天早晚年]))|(?:讲|吼|喊|吆喝|言语|招呼)(?=一?[下声])|提个醒|[带捎][个句]话|打[个声]招呼|{_SENDS}){_ONCE}"
)
_TO_NOBODY_NAMED = phrase(f"{_PLEASE}(?:{_SENDS}|发?通知|群发){_ONCE}[哈啊呀]?[：， ]+")
"""An officer's notice is then for his branch."""
_EXCEPT = phrase("除了?")
_THE_OTHERS = phrase(
    "(?:[以之]?外的?(?:其[他余]|所有|全体)?|的?其[他余])的?(?:(?P<branches>各?党?支部(?:书记)?)|党员|同志|人)们?"
)
_LEADS_TO_THE_WORDS = phrase(
    "(?:一[下声]儿?)?[哈啊呀]?(?P<pause>[，：。 ]*)(?:内容(?:是|为|如下|(?=：))|就?说(?![一说]|明(?![天早晚年])))?[，： ]*(?:[让叫请要][他她][们俩](?!的))?"
)
_IS_OF_THE_ROW = phrase(
    "[的里中那也了过、和跟与及长员们]|[还就]?[没未]|还有|以及|[说讲][过了]|[^，。]{0,6}：|[以之]?外|书记|党员(?![大信档活])|[^，。把]{0,8}的(?:人|同志|党员)"
)
_ORDER_BEHIND = phrase("(?P<words>[^：]+)[，。 ](?P<order>[^，。 ]+?)(?:一[下声]儿?)?[吧啊哈呗]?。?")
_WHY_FIRST = phrase(
    f"^(?:鉴于|上[次回]|上个?[周月]|去年|因为|由于)[^：]{{4,40}}[，。 ](?={_PLEASE}(?:通知|发个?通知|[跟给]大)[^，。： ]{{0,8}}：)"
)
"""上次光赵磊戴了党徽，跟大家说一声：…: whom it names is not who is told."""
_ENDS_A_PLAN = phrase("就这|这样|地点|时间|可以|没问题|确认|[好行对嗯]")
_THANKS = phrase("(?:[，。 ]+(?:谢谢|多谢|麻烦|拜托|辛苦)[你您]?[了啦哈]?)?[。， ]*$")


@dataclass(frozen=True, slots=True)
class OrderToTell:
    """`verb` is tells, urges, or has: the last may as well be a task that is given."""

    verb: str
    circles: list[Values]
    spared: list[str]
    words: str
    stands_last: bool = False
    names_nobody: bool = False


def order_to_tell(said: Said) -> OrderToTell | None:
    """Where the message begins or ends with it."""
    if len(said.words) > LONGEST:
        return None
    text = _WHY_FIRST.sub("", _THANKS.sub("", said.words))
    if first := _opening(text, said):
        return first if len(first.words) >= ENOUGH else None
    if said.speaker.offices and not said.speaker.roles and (head := _TO_NOBODY_NAMED.match(text)):
        words = text[head.end() :]
        if any(one.name in words.partition("，")[0] for one in said.known()):
            return None  # it may be they who are told
        return (
            OrderToTell("tells", [{TO: ALL}], [], words, names_nobody=True) if len(words) >= ENOUGH else None
        )
    behind = _ORDER_BEHIND.fullmatch(text)
    last = _opening(behind["order"], said) if behind else None
    if behind is None or last is None or _ENDS_A_PLAN.match(text) or last.words or last.verb != "tells":
        return None
    return OrderToTell(last.verb, last.circles, last.spared, behind["words"], stands_last=True)


def _opening(text: str, said: Said) -> OrderToTell | None:
    verb = _VERB.match(text)
    whom = _whom(text, verb.end(), said) if verb else None
    if verb is None or whom is None:
        return None
    circles, spared, end = whom
    if verb["to"]:
        if (says := _SAYS.match(text, end)) is None:
            return None
        end = says.end()
    lead = _LEADS_TO_THE_WORDS.match(text, end)
    if lead is None or (not lead[0] and not verb["to"] and _IS_OF_THE_ROW.match(text, end)):
        return None
    return OrderToTell("tells" if verb["to"] else str(verb.lastgroup), circles, spared, text[lead.end() :])


def _whom(text: str, at: int, said: Said) -> tuple[list[Values], list[str], int] | None:
    """Who is told, who is not, and where that ends. None where it is open whether a further name belongs to them."""
    if said.speaker.offices and (those := those_at(text, at, said)):
        return [those[0]], [], those[1]
    but = _EXCEPT.match(text, at)
    rows = list(rows_at(text, at, said))
    if rows or but is None:
        return (rows[-1].circles, [], rows[-1].end) if rows and rows[-1].is_plain else None
    for row in rows_at(text, but.end(), said):
        others, spared = _THE_OTHERS.match(text, row.end), named_in(row.circles)
        if others and spared and (may_oversee(said) if others["branches"] else said.speaker.offices):
            return [{} if others["branches"] else {TO: ALL}], spared, others.end()
    return None
