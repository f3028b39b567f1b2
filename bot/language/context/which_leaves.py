"""明天的除了李婧都批，下周的再说: requests for leave, told by all that is said of them together [decision 170].

Every word has to be a verdict, or to tell of which: a name, a day, a week, a reason, a group, a place in the list.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.domain.activity import Leave, Reason
from bot.domain.people import Person
from bot.language.context.verdicts import Verdict
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, ITEM, NAME, NUMBER, PART, PERIOD
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 70
_GRANTS = "同意|批准|通过|准假|[批准]"
_WORD_ON_IT = phrase(
    f"(?P<LATER>(?:暂时?|先)[不别]予?(?:{_GRANTS}|急|管|动)|(?:先|再)?(?:放一?放|等一?等|缓一?缓|[放搁留]着)|不着?急|算了|(?:到时候?|回头|以后)?再(?:说|议|看看?|问问|想想|定))"
    f"|(?P<NO>(?:不(?:予以?|能|给)?|别)(?:{_GRANTS})|[批准]不了|不行|[驳退]回去?|驳)"
    f"|(?P<YES>(?:可以|予以)?(?:{_GRANTS})|可以|没问题|没意见)"
)
_OF_LEAVE = phrase("[假批准]")
_BY_ITS_DAY = phrase("(?:[明后]天|[这本下]周)的?那?[两俩三]?个?都?不?同意")
_IS_A_REMARK = phrase(
    "^我(?!们组)[^，。批准同把]*假|(?:可以|不准)请假|(?:学习|会|党课|党日)(?:没问题|可以|不行)"
)
_CLAUSE = phrase("[^，。；！ ]+")
_EXCEPT = phrase("除了?(?P<these>.+?)(?:[以之]?外|(?=其[他它余]|剩下|别的|都|全|，)|$)|(?P<those>[^，]+)除外")
_THE_REST = phrase("其[他它余]|剩[下余]|别的|另外?")
_ALL = phrase("都|全部?|一律|所有|凡是?|均|一[起块并]")
_N = "[1-9一二两三四五六七八九]"
_PLACE = phrase(
    f"第(?P<nth>{_N})[个条位项]?|(?P<first>[前头]面?)(?P<many>{_N})[个条位]|(?P<last>最后|后面?)那?(?P<few>{_N})?[个条位]|(?P<middle>中间)"
    "|(?<![0-9])(?P<bare>[1-9])(?![0-9个条位组人])"
)
_SO_MANY = phrase(f"({_N})[个条位]|([俩仨])")
_GROUP = phrase(f"第?({_N})党?小?组")
_WHY = phrase(f"(?P<private>因私|私事|事假)|公事|(?:生|请)病|家里有?事|{away.REASON}")
_SMALL_WORDS = phrase(
    "请?假条?|申请|同志|麻烦|帮我|谢谢|原因|因为?|一下|那天|只要|属于|[我他她们的了那这个位条项也就给把先只请是去人吧啊哈哦掉儿，：]"
)
_MARKS = phrase(f"{NAME}|{DAY}|{PERIOD}|{PART}|{EVENT}")
_AND = phrase("[、和跟与]|还有")
_SAYS_WHY = phrase("(?:因为|理由|人数|[让叫请][他她]|必须|下不为例|回来|记得)[^如要]*")


@dataclass(frozen=True, slots=True)
class AskedFor:
    person: Person
    leave: Leave


class _Unread(Exception):
    """A word tells neither a verdict nor of which it is."""


def may_sort_them(words: str) -> bool:
    """A first look, before anything is looked up."""
    return len(words) <= LONGEST and _WORD_ON_IT.search(words) is not None


def sorted_out(
    said: Said, waiting: Sequence[AskedFor], listed: Sequence[AskedFor | None]
) -> dict[AskedFor, Verdict] | None:
    """None where more is said, or it is of no leave. Empty where none that waits is as he says.

    `listed` are those before his eyes, in their order; None is one that waits no more.
    """
    is_of_leave = listed or _OF_LEAVE.search(said.words) or _BY_ITS_DAY.search(said.words)
    if not is_of_leave or _IS_A_REMARK.search(said.words):
        return None
    text = re.sub(f"{NUMBER}|{ITEM}", lambda found: said.marks.plain(found[0]), as_days(said).text)
    try:
        return _Sorting(said, waiting, listed).of(list(_each_verdict(text)))
    except _Unread:
        return None


def _each_verdict(text: str) -> Iterator[tuple[str, Verdict]]:
    """With the words that tell of which: those of its clause, and of the clauses without one that lead to it."""
    before = ""
    for clause in _CLAUSE.findall(re.sub("(.+)，([^，]+除外)。?$", r"\2，\1", text)):
        found = list(_WORD_ON_IT.finditer(clause))
        if not found:
            before += f"{clause}，"
            continue
        ends = (
            [one.start() for one in found[1:]] if found[0].start() == 0 else [one.end() for one in found[:-1]]
        )
        for one, start, end in zip(found, [0, *ends], [*ends, len(clause)], strict=True):
            yield before + clause[start : one.start()] + clause[one.end() : end], Verdict[str(one.lastgroup)]
            before = ""
    if _SMALL_WORDS.sub("", before) and not _SAYS_WHY.fullmatch(before):
        raise _Unread


@dataclass(frozen=True, slots=True)
class _Sorting:
    said: Said
    waiting: Sequence[AskedFor]
    listed: Sequence[AskedFor | None]

    def of(self, verdicts: list[tuple[str, Verdict]]) -> dict[AskedFor, Verdict]:
        """What is said of few stands against what is said of more."""
        each: list[tuple[list[AskedFor], Verdict]] = []
        whose: list[Person] = []
        for at, (which, verdict) in enumerate(verdicts):
            is_of_the_one_excepted = at + 1 < len(verdicts) and not (
                _ALL.search(which) or _THE_REST.search(which)
            )
            told = re.sub("^除了?", "", which) if is_of_the_one_excepted else which
            meant, part = self._meant(told, {one for some, _ in each for one in some}), self.said.part(told)
            if not part.known() and not _ALL.search(told) and re.search(f"{DAY}|{PERIOD}", told):
                meant = [one for one in meant if one.person in whose] or meant  # 孙涛25号的批，18号的不批
            whose = part.known()
            each.append((meant, verdict))
        for some, verdict in each:
            others = [set(one) for one, its in each if its is not verdict]
            if any(one & set(some) and not (one < set(some) or one > set(some)) for one in others):
                raise _Unread
        return {one: verdict for some, verdict in sorted(each, key=lambda it: -len(it[0])) for one in some}

    def _meant(self, which: str, ruled: set[AskedFor]) -> list[AskedFor]:
        but = _EXCEPT.search(which)
        spared = self._any_of(but["these"] or but["those"]) if but else []
        which = _EXCEPT.sub("", which)
        is_the_rest = _THE_REST.search(which) is not None and bool(ruled or but)
        named = self._any_of(_THE_REST.sub("", which) if is_the_rest else which)
        if (
            spared is None
            or (but and not spared)
            or (named is None and not (is_the_rest or _ALL.search(which)))
        ):
            raise _Unread
        among = ([*filter(None, self.listed)] or self.waiting) if named is None else named
        meant = [one for one in among if one not in spared and not (is_the_rest and one in ruled)]
        so_many = _SO_MANY.search(_PLACE.sub("", which))
        if so_many and len(meant) != (small(so_many[1]) if so_many[1] else "俩仨".index(so_many[2]) + 2):
            raise _Unread
        return meant

    def _any_of(self, words: str) -> list[AskedFor] | None:
        """None where the words name none in particular. 孙涛和李婧明天的: the day is that of both."""
        words = re.sub(
            f"(?<={NAME})(?:{_AND.pattern})(?={NAME})|(?<={DAY})(?:{_AND.pattern})(?={DAY})", "", words
        )
        each = [self._all_of(one) for one in _AND.split(words)]
        return (
            None if None in each else [one for one in self.waiting if any(one in (its or ()) for its in each)]
        )

    def _all_of(self, words: str) -> list[AskedFor] | None:
        words = re.sub("[我咱]们组", f"{self.said.speaker.group}组", words)
        part, rest = self.said.aside().part(words), _MARKS.sub("，", words)
        group, rest = _GROUP.search(rest), _GROUP.sub("", rest)
        places, why = list(_PLACE.finditer(rest)), _WHY.search(rest)
        for known in (_PLACE, _WHY, _SO_MANY, _ALL, _SMALL_WORDS):
            rest = known.sub("", rest)
        tells_when = re.search(f"(?:{DAY}|{PERIOD}|{PART})[我就]?[吧啊]?$", words)
        if rest or part.outside() or (tells_when and not part.words.endswith(("个", "条", "的"))):
            raise _Unread  # 高翔的明天批: that is when he will
        if not (group or places or why or _MARKS.search(words)):
            return None
        fits = [one for found in places for one in self._at(found) if one] if places else list(self.waiting)
        people = [self._who(one.people) for one in part.values(NAME)]
        if people and not places and len(his := [one for one in fits if one.person in people]) == len(people):
            return his  # each has asked once, and the card shows for what
        return [
            one
            for one in fits
            if not people or one.person in people
            if group is None or one.person.group == small(group[1])
            if why is None or one.leave.reason in _reasons(why)
            if None in (one.leave.event, part.event_code()) or one.leave.event == part.event_code()
            if _is_of_that_time(part, one.leave)
        ]

    def _who(self, called_so: Sequence[Person]) -> Person:
        asking = {one.person for one in self.waiting} & set(called_so)
        if len(asking) != 1:
            raise _Unread
        return asking.pop()

    def _at(self, place: re.Match[str]) -> Sequence[AskedFor | None]:
        number = (
            2
            if place["middle"]
            else small(place["nth"] or place["bare"] or place["many"] or place["few"] or "1")
        )
        if number > len(self.listed) or (place["middle"] and len(self.listed) != 3):
            raise _Unread
        if place["first"] or place["last"]:
            return self.listed[:number] if place["first"] else self.listed[-number:]
        return [self.listed[number - 1]]


def _reasons(why: re.Match[str]) -> tuple[Reason, ...]:
    return (Reason.FAMILY, Reason.OTHER) if why["private"] else (away.reason(why[0]) or Reason.OFFICIAL_DUTY,)


_A_KIND = phrase("公|私|事假|病|家")


def refuses_by_a_particular(said: Said) -> tuple[str, Reason] | None:
    """出差的不批: only the kind of a reason is kept, and 开庭 is of the same."""
    try:
        refused = [which for which, verdict in _each_verdict(said.text) if verdict is Verdict.NO]
    except _Unread:
        return None
    named = (_WHY.search(which) for which in refused if not re.search(NAME, which))
    return next(((why[0], _reasons(why)[0]) for why in named if why and not _A_KIND.search(why[0])), None)


def _is_of_that_time(part: Said, leave: Leave) -> bool:
    named = re.findall(DAY, part.text) or re.findall(PERIOD, part.text)
    spans = [part.part(one).span(Tense.FUTURE) for one in named]
    on_that_date = any(
        (one.month, one.day) == (leave.start.month, leave.start.day) for one in part.values(DAY)
    )
    return (
        not named
        or on_that_date
        or any(one and one["from"] <= str(leave.end) and str(leave.start) <= one["to"] for one in spans)
    )


_DESCRIBES = phrase(
    f"除.*(?:一律|均)|假的除|{DAY}|{PERIOD}|{_WHY.pattern}|{ITEM}|第|[前后头]|中间|组|{NUMBER}[和、]|{NAME}.*(?:{NAME}|批不了|其[他余])|都[^，]*，.{{0,2}}{NAME}的?(?:假|就)?(?:不|可以|驳)"
)


def tells_which(said: Said) -> bool:
    """都批了, and a word on one person, have ways of their own."""
    return as_days(said).has(_DESCRIBES)
