"""张书记，…; …。张明 12月17日: who writes as in a letter names people and a day that are no part of the matter [decision 91]."""

from collections.abc import Callable, Sequence
from datetime import date

from bot.domain.people import Office, Person
from bot.language.marking.away import REASON
from bot.language.phrase import phrase

WhoElse = Callable[[], Sequence[Person]]
"""Those of his branch; looked up only where a message may begin with one."""
LONGEST, _A_CLOSING = 200, 24
_WORD = "[\u4e00-\u9fff]"
_SALUTATION = phrase(
    f"(?P<before>报告|(?:尊敬|敬爱|亲爱)的|各位)?(?P<who>{_WORD}{{0,4}}?)(?P<title>(?:支部)?副?书记|党?小?组长|领导们?|党支部|党?组织)?(?:同志)?"
    "(?P<greets>[，, ]?[你您]们?好|好)?[，,：:！!\n]+[ \u3000]*"
)
_WISH = "(?:周末|元旦|新年|春节|节日|假期|中秋|国庆|端午)(?:愉快|快乐|好)"
_OPENING = phrase(
    f"(?:(?:你?在[吗么嘛]|在不在|小助手|汇报一下|(?:能不能|可不可以)帮我登?记一下|刚看到(?:通知|消息)|第一次用(?:这个)?|刚开完庭|{_WISH})[，,。？?！!\n ]+)+"
)
_INTRODUCTION = phrase("(?:我是|本人)?(?:(?![^，。]*[假缺到来])[^，,。 ]{1,8}(?:支部|庭|局|室|小?组)的?)?")
_SOMEBODY = f"(?:{_WORD}{{0,3}}(?:书记|组长|领导|庭长|主任|院长)|(?P<name>{_WORD}{{2,3}}?)(?:同志)?)"
_TOWARDS_HIM = tuple(
    phrase(f"[，,。 ]{words}[。！!~ ]*$")
    for words in (
        f"(?:非常|十分)?(?:谢谢|多谢|感谢|麻烦|辛苦|有劳){_SOMEBODY}[了啦啊哈]?",
        f"{_SOMEBODY}(?:辛苦[了啦]|费心了|也?知道的?|可以作证)",
        f"(?:回头|一会儿?|等下)我?再?[跟和]{_SOMEBODY}说(?:一[声下])?",
        f"恳?请{_SOMEBODY}(?:予以?)?(?:批准|知悉)",
    )
)
_CLOSING = phrase(f"[，,。 \n](?:请知悉|特此报告|此致，?敬礼|祝?{_WISH}|明天见|记[上好]了告诉我)[。！!~ ]*$")
_WHO_SIGNS = "(?:申请|报告|登记)人[：:]?"
_SIGNS = phrase(
    rf"(?:(?:[。！!]|——)\s*(?:{_WHO_SIGNS})?|[，,\s]+{_WHO_SIGNS}|(?P<line>\n)\s*)(?:[^，。\s]{{2,8}}支部)?\s*$"
)
_ENDS = phrase(r"(?P<day>[，,\s]*(?:20\d\d[年.-])?(?P<month>\d{1,2})[月.-](?P<of_it>\d{1,2})[日号]?)?[。\s]*")
_OF_HIM = phrase("[^，,。]{0,3}(?:(?<!其)[他她]|[你您](?![们好]))")
_IS_SAID_OF_HIM = phrase(
    f"(?:[今昨明]天|[也都]|已经?|刚才?)*(?:[到来]了|没[来到]|请了?假|缺席|迟到|讲[了的]|主持|{REASON}[^，,。我]{{0,4}}(?:$|[，,]?请假了?$))"
)
"""张书记，到了: from who keeps the roll, that may be a line of it."""
_SPEAKS_OF_HIMSELF = phrase(
    "(?:我|本人)(?![们，,、和跟 给替代帮问记])(?!.*(?:[俩咱]|都请|两个?人|一[起块并]))"
)
_OF_BOTH = phrase("[俩都均等也]|两|二人|一[起块并]|[他她]们|^.{2,4}[、，,和]")
_PLAYS_A_PART = phrase("^(?:[今昨]天)?(?:讲[了的]|主持|主讲)")
_MAY_BE_HIS_LEAVE = phrase("假|不了|不能|不[来去到]|没法")
_GRANT_LEAVE = frozenset({Office.SECRETARY, Office.DEPUTY_SECRETARY, Office.GROUP_LEADER})


def without_formulas(text: str) -> str:
    """在吗？…，周末愉快: those that name nobody."""
    opening = _OPENING.match(text) if len(text) <= LONGEST else None
    rest = text[opening.end() :] if opening else text
    closing = _CLOSING.search(rest, max(0, len(rest) - _A_CLOSING))
    return (rest[: closing.start()] if closing else rest) or text


def its_body(text: str, speaker: Person, today: date, colleagues: WhoElse) -> str:
    """Without salutation, his own name before it, thanks to somebody, and signature; as it is where it has none."""
    if len(text) > LONGEST:
        return text
    body = _without_salutation(text, speaker, colleagues)
    if speaker.name in body:
        body = _without_signature(_without_his_name(body, speaker), speaker, today)
    return without_formulas(_without_closing(body, colleagues)).strip() or text


def _without_salutation(text: str, speaker: Person, colleagues: WhoElse) -> str:
    found = _SALUTATION.match(text)
    if found is None or not (found["title"] or found["who"]):
        return text
    who, rest = found["who"], text[found.end() :]
    leaders = (one.name for one in colleagues() if one.offices & _GRANT_LEAVE and one != speaker)
    if who and not any(who in (name, name[1:]) or (found["title"] and who == name[0]) for name in leaders):
        return text
    if found["before"] or found["greets"]:
        return rest
    if _OF_HIM.match(rest) or (speaker.offices and _IS_SAID_OF_HIM.match(rest)):
        return text
    # a bare name may as well say whose record follows
    is_his_own = _SPEAKS_OF_HIMSELF.match(rest) or (
        "同志" in found[0] and not (speaker.offices or _MAY_BE_HIS_LEAVE.search(rest))
    )
    is_of_another = "同志" in found[0] and not _OF_BOTH.search(rest) and _begins_with_one(rest, colleagues)
    return rest if found["title"] or is_his_own or is_of_another else text


def _begins_with_one(text: str, colleagues: WhoElse) -> bool:
    """张华同志，李娜明天出差…; in a list both would be 同志."""
    return any(
        text.startswith(one.name) and not text.startswith("同志", len(one.name)) for one in colleagues()
    )


def _without_his_name(text: str, speaker: Person) -> str:
    """我是民一庭李娜，…; but 李娜，王芳明天请假 may be of both."""
    before, _, behind = text.partition(speaker.name)
    introduced, rest = _INTRODUCTION.fullmatch(before), behind[1:]
    if introduced is None or not behind.startswith(tuple("，,。：: ")):
        return text
    is_plain = bool(before) or behind[0] in "：:"
    return rest if is_plain and not _PLAYS_A_PART.search(rest) else text


def _without_closing(text: str, colleagues: WhoElse) -> str:
    """谢谢张书记, 庭长知道: who is thanked or knows of it has no part in it."""
    found = next(
        filter(None, (one.search(text, max(0, len(text) - _A_CLOSING)) for one in _TOWARDS_HIM)), None
    )
    if found is None:
        return text
    is_somebody = not found["name"] or any(found["name"] in (one.name, one.name[1:]) for one in colleagues())
    return text[: found.start()] + "，请批准" * ("批准" in found[0]) if is_somebody else text


def _without_signature(text: str, speaker: Person, today: date) -> str:
    """On a line of its own a name may end a list: there the day must follow. Another day than this one may be that of the deed."""
    before, _, behind = text.rpartition(speaker.name)
    signs, ends = _SIGNS.search(before), _ENDS.fullmatch(behind)
    if signs is None or ends is None:
        return text
    is_of_today = ends["day"] and (int(ends["month"]), int(ends["of_it"])) == (today.month, today.day)
    return before[: signs.start()] if is_of_today or not (ends["day"] or signs["line"]) else text
