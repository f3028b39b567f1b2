"""What is told of other members: that one has made up for a session, who is there and who is not."""

import re
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.exactly.gist_slots import is_office
from bot.language.exactly.signing import signed_in
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.mood import Mood, forwarded, held_back, mood, supposes
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_WHO = f"(?P<who>{NAME}(?:[、和跟]?{NAME})*)(?:同志)?"
_OF_IT = f"(?:{DAY}|{PART}|{PERIOD}|{EVENT}|[跟和对]我[说讲]|告诉我|说|[他她]们?|在家|在我这[儿里]?|自己|自学|落下|已经?于?|刚才?|[也都把的缺课那次俩])*"
_HAS_MADE_UP = phrase(
    f"(?:^|(?<=[，。； 是])|登记|记一?下){_WHO}{_OF_IT}(?:补[学课]?[完好上过齐]?[了啦](?=$|[，。； 啊哈])|(?<=[已经])补[学课])"
)
_NOT_I_BUT = phrase(f"(?P<first>补[学课]的)?不是我[， ]*是{_WHO}(?(first)|(?:的?|，[他她][^，。]*)补[学课])")
_FOR_HIM = phrase(f"[给帮替]{_WHO}{_OF_IT}(?:登记|记)(?:一?[下个]|上)?{_OF_IT}补[学课]")
_HE_TAUGHT_THEM = phrase(f"我给{_WHO}补了{_OF_IT}(?<=课)")
_NAMED_BEFORE = phrase(f"^({NAME})([^{NAME[1:-1]}]*[给帮替])[他她]")
_OF_THAT_DAY = phrase(f"{DAY}(?=(?:的|那次的?)补学)")
_HE_TOO = phrase(f"{NAME}(?=也补[学完上]?了)")
_CLAUSE = phrase("[^，。；！？\n]+？?")


def made_up_by_others(said: Said) -> list[Reading]:
    """高翔说他上周五的学习已经补了: one reading for each who is named."""
    if supposes(said.words) or forwarded(said.words) or held_back(said.words):
        return []
    told = (
        one
        for one in _CLAUSE.findall(_NAMED_BEFORE.sub(r"\1\2\1", said.text))
        if mood(one)[0] is not Mood.QUESTION
    )
    found = next(
        filter(
            None,
            (
                _HAS_MADE_UP.search(one)
                or _FOR_HIM.search(one)
                or _HE_TAUGHT_THEM.search(one)
                or _NOT_I_BUT.search(one)
                for one in told
            ),
        ),
        None,
    )
    put_right = _NOT_I_BUT.search(said.text) if found is None else None
    found = found or put_right
    if found is None:
        return []
    of_it = (
        said.text
        if put_right
        else found[0] + "".join(_OF_THAT_DAY.findall(said.text)[:1] if len(said.known()) == 1 else ())
    )
    missed = said.part(re.sub(DAY, lambda day: _unless_just_now(said, day[0]), of_it))
    on = missed.session_day(missed.event(), Tense.PAST)
    people = said.part(found["who"] + "".join(_HE_TOO.findall(said.text))).known()
    others = [one for one in dict.fromkeys(people) if one != said.speaker]
    return [reading(Intent.MAKE_UP, name=one.name, date=on, event=missed.event_code()) for one in others]


def _unless_just_now(said: Said, day: str) -> str:
    """今天上午已经补了 tells when he did it, 明天到期 until when he had time."""
    shift = said.marks.value(day).shift
    return "" if shift is not None and shift >= -1 else day


@dataclass(frozen=True, slots=True)
class Roll:
    """Those who are there by their names, and those on leave with their reasons."""

    there: list[str]
    on_leave: list[tuple[Person, str | None]]


_OF_ONE = phrase(f"(?:{NAME}[、和跟]?)+[^{NAME[1:-1]}]*")
_IS_ON_LEAVE = phrase(f"(?>{NAME}|{away.LEAVE}|{away.REASON}|同志|[、和跟也都去在要了呢的，。 ])+")
_WITH_ME = phrase("在我[这那旁身][儿里边]?")


def roll_call(said: Said) -> Roll | None:
    """高翔补签，郑一帆出差了: some of each, and nothing else."""
    parts = [said.part(one) for one in _OF_ONE.findall(said.text)]
    if said.mood is not Mood.STATEMENT or "".join(one.text for one in parts) != said.text:
        return None
    roll = Roll([], [])
    for part in parts:
        there, why = signed_in(part.part(_WITH_ME.sub("在场", part.text))), away.reason(part.words)
        people = [one.person for one in part.values(NAME) if one.person is not None]
        if there:
            roll.there.extend(there)
        elif people and (why or "假" in part.words) and _IS_ON_LEAVE.fullmatch(part.text):
            roll.on_leave.extend((one, why.value if why else None) for one in people)
        else:
            return None
    return roll if roll.there and roll.on_leave else None


_ANY_CLAUSE = phrase("[^，。；！？\n]+")
_MADE_UP = phrase("补|自学|[学看]完")
_NOT_HIM = phrase("不是(?:说|给)?我(?:的|自己)?|我(?:是说|说的是)")
_OF_HIMSELF = phrase(
    "(?<![帮给跟让替向和对诉])(?<!在(?=我办公室|我这))(?:我|本人)(?![们组])(?!(?:也|就)?[帮给替代][他她])"
)
_OF_SOMEBODY_ELSE = phrase(
    "(?<![其跟和给向找])[他她](?:(?:已经?|都|也)*|[^，。我]{0,10}算已?)补|[帮替给][他她][登记]"
)
_HIS_SESSION = phrase(f"({NAME})(?:{DAY}|{PERIOD}|那次)+的?{EVENT}，(?![^。]*我[^，。]*补)")
"""雷涛上周五的学习，在家补过了"""
_MISSED_THEN = phrase(f"(?<!于){DAY}|{DAY}(?!完成)")
_BESIDE_HIM = phrase(
    f"(?<!{NAME})[跟和同与向找请抄借]了?{NAME}|{NAME}(?:同志)?(?:你好|您好|好|，|：|[发给借转讲让催叫])"
)


def whose_make_up(said: Said, read: Understanding) -> Understanding | None:
    """闫明已完成18日学习的补学: read as a make-up, and a colleague is who it is told of. It is never the speaker's."""
    own = [one for one in read.readings if one.intent is Intent.MAKE_UP and "name" not in one.slots]
    clause = (
        next((one for one in _ANY_CLAUSE.findall(_NOT_HIM.sub("", said.text)) if _MADE_UP.search(one)), "")
        if len(own) == 1
        else ""
    )
    people = [one for one in said.part(clause).known() if one != said.speaker]
    greeted = any(is_office(one.words) for one in said.part(clause).values(NAME))
    if not people and len(read.readings) == 1 and _OF_SOMEBODY_ELSE.search(clause):
        people = [one for one in said.known() if one != said.speaker]  # he was named before
        if len(people) != 1:
            return Understanding((Reading(Intent.OTHER, {"kind": "whose make-up"}),))
    if not people and len(read.readings) == 1 and (whose := _HIS_SESSION.match(said.text)):
        people = [one for one in said.part(whose[1]).known() if one != said.speaker]
        greeted = any(is_office(one.words) for one in said.part(whose[1]).values(NAME))
    in_a_row = len(people) == 1 or re.search(f"{NAME}(?:[、和跟]?{NAME}){{{len(people) - 1}}}", clause)
    if not people or not in_a_row or greeted or _OF_HIMSELF.search(clause) or _BESIDE_HIM.search(clause):
        return None
    days = [said.part(_unless_just_now(said, one)).glance(Tense.PAST) for one in _MISSED_THEN.findall(clause)]
    missed = {"date": min(filter(None, days), default=None), "event": own[0].slots.get("event")}
    theirs = [reading(Intent.MAKE_UP, name=one.name, **missed) for one in people]
    readings = tuple(new for one in read.readings for new in (theirs if one is own[0] else [one]))
    return Understanding(readings, read.asked if len(read.readings) > 1 else None)


_HAS_COME = phrase(
    f"(?P<who>{NAME})(?:同志)?(?:也|已经?|刚才?|人)*(?:[到来]|参加)了(?:[^我俺]|[坐在]我旁边|[让叫托]我帮)*"
)
_FOR_SOMEBODY = phrase("(?:那|就|你|请)*[给帮替][他她][^，。我]{0,6}假[^我]*")


def never_his_own(said: Said, read: Understanding) -> Understanding | None:
    """张明到了，刚跑来补签了; 给他补个假, where nobody has been named."""
    one, *others = read.readings
    if others or not {"name", "names"}.isdisjoint(one.slots):
        return None
    if one.intent is Intent.LEAVE and _FOR_SOMEBODY.fullmatch(said.text):
        return Understanding((Reading(Intent.OTHER, {"kind": "whose leave"}),))
    found = _HAS_COME.fullmatch(said.text) if one.intent is Intent.CHECK_IN and read.asked is None else None
    called = said.marks.value(found["who"]) if found else None
    if called is None or called.person in (None, said.speaker) or is_office(called.words):
        return None
    return Understanding((Reading(Intent.CHECK_IN, {**one.slots, "names": [called.person.name]}),))


_CONCERNS_ONE = phrase("[让叫喊和跟也]")
_IS_TO_DO = phrase(
    f"(?<![{NAME[1:-1]}医生导])(?:让|叫|喊)({NAME})(?:同志)?(?![^，。]*(?:[了过]|帮我[请说]))[^，。]"
)
_WITH_HIM = phrase(
    f"(?:我[和跟、]((?:{NAME}[、和跟]?)+)|((?:{NAME}[、和跟]?)+)[和跟]我)[^，。]*(?:都|一起|一块|参加了)"
    f"|[，。 ]((?:{NAME}[、和跟]?)+)也(?:是|一样)。?$"
)


def may_concern_one(text: str) -> bool:
    """A first look, before its words are marked."""
    return _CONCERNS_ONE.search(text) is not None


def asked_of(said: Said) -> Person | None:
    """考勤让陈娟记"""
    found = _IS_TO_DO.search(said.text)
    return next(iter(said.part(found[1]).known()), None) if found else None


def what_is_asked(said: Said) -> str:
    """Of him, in words to him: 请您替我主持."""
    found = _IS_TO_DO.search(said.text)
    rest = _ANY_CLAUSE.match(said.text, found.end(1)) if found else None
    return f"请您{said.plain(rest[0]).removeprefix('同志')}" if rest else ""


def with_him(said: Said) -> list[Person]:
    """我和张明都学完了"""
    found = _WITH_HIM.search(said.text)
    return said.part(found[1] or found[2] or found[3]).known() if found and "自己报" not in said.text else []
