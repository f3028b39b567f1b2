"""我开庭，祁佳出差，都请假: of whom each clause of a message is told [decision 55].

A clause is of who stands at its head, and one without a head goes on with the clause before it.
"""

import re
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

ME = "我"
LONGEST = 120
_I = f"(?:我|俺|本人)(?![们俩两组庭科室院支这同家的]|来[报说]|{NUMBER}|{KIN}|[和跟、]{NAME}[^，。]*假)"
_ROW = f"{NAME}(?:同志)?(?:[、和跟]?{NAME}(?:同志)?)*"
_BEFORE_IT = f"(?:{DAY}|{PART}|{PERIOD}|{EVENT}|[的那换]|还有|另外|所以|但是?|不过|而?是|不是|[^，{NAME[1:-1]}我]{{0,2}}的[庭班会]){{0,6}}"
_HEAD = phrase(
    f"{_BEFORE_IT}(?:[帮给替](?=(?:{NAME}|[他她])也?[请记登签]))?(?:(?P<me>{_I})|(?P<who>{_ROW})|(?P<he>[他她](?![们俩])))"
)
_PAUSE = phrase(f"[，。；：！ \n]+|(?:(?<=[了假])|(?<=开庭|出差|值班|培训|生病|住院))(?={_I}|{NAME})")
_OF_ALL = phrase(
    f"^(?:{DAY}|{EVENT}|的)*(?:(?:我们?|[他她]们?|咱)(?:俩|{NUMBER})|我们|[两俩]个?人|都|均|一[起块同并])"
)
_SEVERAL = phrase(f"{NAME}.*(?:{NAME}|我|俺|本人|[，。； ])|(?:我|俺|本人|[，。；： ]).*{NAME}")


@dataclass(frozen=True, slots=True)
class Theirs:
    """What is told of the speaker, or of colleagues; `head` is 我 or their marks, `text` is marked."""

    head: str
    people: tuple[Person, ...]
    text: str


@dataclass(frozen=True, slots=True)
class ByPerson:
    """`opening` is what is said before anybody is named, `of_all` what is said with 都 or 我们."""

    opening: str
    each: tuple[Theirs, ...]
    of_all: str

    @property
    def own(self) -> Theirs | None:
        return next((one for one in self.each if one.head == ME), None)

    @property
    def colleagues(self) -> list[Theirs]:
        return [one for one in self.each if one.head != ME]


def by_person(said: Said) -> ByPerson | None:
    """None where no colleague heads a clause, or it is not known who one of them is."""
    if not said.has(_SEVERAL) or len(said.text) > LONGEST:
        return None
    opening: list[str] = []
    of_all: list[str] = []
    heads: dict[tuple[Person, ...], str] = {}
    clauses: dict[tuple[Person, ...], list[str]] = {}
    now = opening
    for clause in filter(None, _PAUSE.split(said.text)):
        head = _HEAD.match(clause)
        if _OF_ALL.match(clause):
            now = of_all
        elif head is not None:
            people = _people(said, head, [one for one in heads if one != (said.speaker,)])
            if people is None:
                return None
            heads.setdefault(people, ME if people == (said.speaker,) else head["who"])
            now = clauses.setdefault(people, [])
        now.append(clause)
    each = tuple(Theirs(heads[who], who, "，".join(its)) for who, its in clauses.items())
    found = ByPerson("，".join(opening), each, "，".join(of_all))
    return found if found.colleagues else None


def _people(said: Said, head: re.Match[str], before: list[tuple[Person, ...]]) -> tuple[Person, ...] | None:
    if head["me"]:
        return (said.speaker,)
    if head["he"]:
        return before[-1] if before and len(before[-1]) == 1 else None
    named = tuple(dict.fromkeys(said.marks.value(one).person for one in re.findall(NAME, head["who"])))
    return None if None in named else named


_HAS_STUDIED = phrase("学(?!习?委)|补|[看读]了|(?:^|，)[^，]*记")
_SO_HAVE_I = phrase("也(?:是|一样)")
_WITH_HIM = phrase(f"我|俺|{away.LECTURER}|{away.CHAIR}|[发推给让]")


def studied_beside_him(said: Said) -> list[Theirs]:
    """我自学了1小时，祁佳学了3小时: the colleagues of whom study is told beside the speaker's own."""
    told = by_person(said)
    if told is None or not re.search("[学补看读]|也是", told.own.text if told.own else told.opening):
        return []
    return [
        one for one in told.colleagues if _HAS_STUDIED.search(one.text) and not _WITH_HIM.search(one.text)
    ]


def his_own_study(said: Said) -> Said:
    """Without their hours and topics, unless his are said to be the same. A day or a session that only they have is his too."""
    theirs = studied_beside_him(said)
    told = by_person(said) if theirs else None
    if told is None or (told.own is not None and _SO_HAVE_I.search(told.own.text)):
        return said
    kept = [told.opening, *(one.text for one in told.each if one not in theirs), told.of_all]
    text = "，".join(filter(None, kept))
    before = said.text.partition(ME)[0]
    lacking = [
        one for kind in (DAY, EVENT) if not re.search(kind, text) for one in re.findall(kind, before)[:1]
    ]
    return said.part("".join(lacking) + text)


_HIS_TALK = phrase(f"我[^，。；]*{NAME}[^，。；]*[谈聊]")
_THEIR_TALK = phrase(
    f"(?<=[，。； ])(?:{DAY}|{PART})*({NAME})(?:同志|{DAY}|{PART}|[也是])*(?:[跟找与]|和(?!{NAME}[都也各])){NAME}[^，。；我 ]*[谈聊][^，。；我 ]*"
)


def talked_beside_him(said: Said) -> list[Person]:
    """我和张明谈了，赵磊和孙涛谈了: who has had a talk that is not the speaker's."""
    led = _THEIR_TALK.findall(said.text) if said.has(_HIS_TALK) else []
    return [one for one in said.part("".join(led)).known() if one != said.speaker]


def without_their_talks(said: Said) -> Said:
    return said.part(_THEIR_TALK.sub("", said.text)) if talked_beside_him(said) else said
