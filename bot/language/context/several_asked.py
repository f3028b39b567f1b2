"""学时和待办都看下; 谁请了假谁还没谈心: several things are asked for, and each is a question of its own [decision 214]."""

from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from bot.domain.people import Person
from bot.language.context.headings import (
    A_SUBJECT,
    HIS_OWN,
    THE_SECRETARY,
    WANTS_IT,
    as_its_question,
    says_nothing,
)
from bot.language.marking import mood
from bot.language.marking.marks import ITEM
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, MOST = 70, 4

_A_CERTAIN_BRANCH = phrase("[0-9一二三四五六七八九十]党?支部")
_TELLS = phrase("了|[没未]有|不")
_NAMES_A_THING = phrase(".+(?:的|的支部|的问题|名单|人员|情况)$")
_ASKS = phrase("[了过][没不]$|(.)[不没]\\1|咋样|哪|谁|多少|几(?!乎)")

_PAUSE = phrase("[，,。；;：:！!？? \n~～]+")
_LEADS_IN = phrase(
    "^(?:[嗯哦啊]|对了?|另外|顺[便带]|然后|还有(?![几多哪啥什谁没])|再?[一二三](?:、|个?是)|再(?=[查看问说]))+"
)
_AND = phrase("以?及|[和与跟、+＋/]|(?:然后)?还有(?![几多哪啥什谁没])|另外|顺便|然后|再(?=[查看问说])")
_ONE_ENDS = phrase(
    "来着|[了过]没有?|[吗呢]|多少[了分]?|几分|哪.?[天位](?:开的?)?|是谁|(?=谁|哪些|我还想|[我咱]们)"
)
_LEANS = phrase(
    "^(?:那|这[个条次样](?!月)|[他她它]|其中|里面|是|还是|或者|就是|要不(?!要)|会不会|算)|不是|的话|要是|如果|影响|算不?算"
)


class Asking(NamedTuple):
    """`is_coupled`: by 和 to the next, with which it may share its question."""

    words: str
    is_coupled: bool = False


def may_be_several(words: str) -> bool:
    return len(words) <= LONGEST and len({one.lastindex for one in A_SUBJECT.finditer(words)}) > 1


def questions(said: Said, typed: str) -> list[str]:
    """None unless whatever names a subject asks for it, and nothing else is asked."""
    names_one = len(said.known()) > bool(THE_SECRETARY.search(typed)) or said.first(ITEM)
    if mood.forwarded(typed) or names_one or _A_CERTAIN_BRANCH.search(typed):
        return []  # whom one of them is of, the others may be of too
    if _HIS_POINTS_AND_STARS.match(typed):
        return []  # he would take the branch's veto for his
    parts = [part for clause in _PAUSE.split(typed) for part in _parts(_LEADS_IN.sub("", clause))]
    named = [one for one in parts if A_SUBJECT.search(one.words)]
    beside = [one.words for one in parts if one not in named and not says_nothing(one.words)]
    wants_it = WANTS_IT.search(typed) is not None
    is_asked = wants_it or any(_asks(one.words) for one in parts) or not (beside or _TELLS.search(typed))
    if not 1 < len(named) <= MOST or not is_asked or any(map(_asks, beside)):
        return []
    is_his = HIS_OWN.search(named[0].words) is not None
    known = [as_its_question(one.words, said.speaker, is_his=is_his) for one in named]
    asked = [
        question or _in_its_own_words(one, shares_it=at > 0 and named[at - 1].is_coupled, wants_it=wants_it)
        for at, (one, question) in enumerate(zip(named, known, strict=True))
    ]
    asked = [
        _of_the_same(named[0].words, one.words) or question
        for one, question in zip(named, asked, strict=True)
    ]
    return list(dict.fromkeys(asked)) if all(asked) and len(set(asked)) > 1 else []


_HIS_POINTS_AND_STARS = phrase("我(?:现在|目前|今年|[是有得了])*(?:多少|几)分.{0,5}几颗?星.{0,3}$")
_OF_HIMSELF, _WHO_WAS_AWAY = phrase("我(?!们)"), phrase(".*谁(?:没[来到去]|请假|缺)")
_HOW_MANY_SERVICES, _WHETHER_MADE_UP = (
    phrase("志愿服务.{0,3}几[回次个小].*"),
    phrase("都?补学?了(?:没有?|吗)"),
)


def _of_the_same(first: str, words: str) -> str:
    """A question that names nobody is of whom the first one was."""
    if _OF_HIMSELF.match(first) and _HOW_MANY_SERVICES.fullmatch(words):
        return f"我{words}"
    return "还有谁没补学" if _WHO_WAS_AWAY.match(first) and _WHETHER_MADE_UP.fullmatch(words) else ""


def one_question(words: str, by: Person) -> list[str]:
    words = words.rstrip("。？?")
    is_asked = len(words) <= LONGEST and (WANTS_IT.search(words) or _asks(words) or not _TELLS.search(words))
    return [one] if is_asked and (one := as_its_question(words, by, is_his=False)) else []


def _parts(clause: str) -> Iterator[Asking]:
    """Between two subjects: at 和, or where a question that is dictated comes to its end."""
    begins = 0
    for one, other in pairwise(A_SUBJECT.finditer(clause)):
        if one.lastindex == other.lastindex:
            continue
        if joint := _AND.search(clause, one.end(), other.start() + 1):
            words = clause[begins : joint.start()]
            yield Asking(words, is_coupled=not _asks(words))
            begins = joint.end()
        elif end := _ONE_ENDS.search(clause, one.end(), other.start() + 1):
            yield Asking(clause[begins : end.end()])
            begins = end.end()
    yield Asking(clause[begins:])


def _asks(words: str) -> bool:
    return mood.asks(words) or _ASKS.search(words) is not None


def _in_its_own_words(part: Asking, *, shares_it: bool, wants_it: bool) -> str:
    """Empty where it tells something, or is said of the one before it too: 学时和志愿服务有什么区别."""
    words = part.words
    if _LEANS.search(words) or "、" in words:
        return ""
    if _asks(words) or WANTS_IT.search(words):
        return "" if shares_it else words
    return f"查一下{words}" if wants_it and _NAMES_A_THING.match(words) else ""
