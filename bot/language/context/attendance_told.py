"""王芳查出来高翔没到; 不是孙涛，是高翔: whose attendance is put right, and how [decision 111]."""

from collections.abc import Collection

from bot.domain.people import Person
from bot.language.cards import roll
from bot.language.intents import Slots, Values
from bot.language.marking import away
from bot.language.marking.days import Day
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed import cast
from bot.language.weighed.cast import Recorded

PARTS = (Recorded.LEAVE, Recorded.ABSENT, Recorded.LATE, Recorded.THERE)
FAINTLY, SURELY = -0.4, 0.25
_OF_ATTENDANCE = phrase(
    "假|缺[席勤课]|[记算]缺|迟到|晚到|来晚|[没未]有?(?:来|到|去|参加|露面|见)|不在|到会|[记算]成?到|旷"
)
_OF_SOMETHING_ELSE = phrase(
    "补[学课]|自学|提醒|催|转告|通知|谈[心话]|党费|志愿|整改|问题|(?:其[他余它]|别的|剩下)的?(?:人|同志)?[都全]|[应实]到|全[到员]|都[到来]了|除了|撤销|取消|先别|假.?[去删]掉|^(?:同意|批准)|如果|要是"
)


def may_tell_it(said: Said) -> bool:
    is_told = not said.in_its_mood().asks and not forwarded(said.source) and not said.has(_OF_SOMETHING_ELSE)
    return is_told and len(said.words) <= cast.LONGEST


def speaks_of_attendance(said: Said) -> bool:
    return said.has(_OF_ATTENDANCE)


def who_is_concerned(said: Said, least: float = 0.0) -> list[str]:
    """Nobody where it is not known who one of them is."""
    concern = cast.concern(said)
    named = [who for who, weight in concern.items() if weight > min(least, 0)]
    likeliest = max(concern.values(), default=least)
    named = [who for who in named if concern[who] > 0 or concern[who] == likeliest]
    named += [one.name for row in _IN_A_ROW.findall(said.text) for one in _with_one_of(said.part(row), named)]
    return named if likeliest > least and {one.name for one in said.known()} >= set(named) else []


_IN_A_ROW = phrase(f"{NAME}(?:、{NAME}){{1,8}}")


def _with_one_of(row: Said, named: Collection[str]) -> list[Person]:
    """张明、刘洋两位同志: what is said of one of a row is said of all."""
    people = row.known()
    return (
        [one for one in people if one.name not in named] if any(one.name in named for one in people) else []
    )


def how_he_stands(said: Said, who: str, among: Collection[Recorded] = PARTS) -> tuple[Recorded, float]:
    weights = cast.how_he_stands(said, who)
    best = max(among, key=weights.__getitem__)
    return best, weights[best]


def as_told(said: Said, before: Slots, concerned: Collection[str]) -> Values:
    """Without those who only come into its story. How the others stand stays as it was read, unless a leave has been overlooked."""
    concern, in_so_many_words = (
        cast.concern(said),
        _with_their_standing(said.part(_NOT_HE_BUT.sub(r"\2\1", said.text))),
    )
    now: Values = {
        name: value for name, value in before.items() if name not in _told_in_passing(said, before)
    }
    for who in roll.names_on(before) if said.has(_A_STORY) else ():
        if concern.get(who, 0) < 0 and who not in (*concerned, *in_so_many_words):
            now = roll.put(now, who, roll.THERE)
    has_a_part = [now.get(one) for one in _OFFICES]
    for who in concerned:
        (how, weight), as_read = how_he_stands(said, who), _part_of(before, who)
        was_excused = (
            (as_read, how) == (Recorded.ABSENT, Recorded.LEAVE) and weight > 0 and said.has(_HAD_LEAVE)
        )
        is_overlooked = (
            not as_read and who not in has_a_part and (concern[who] > SURELY or not roll.names_on(now))
        )
        if was_excused or is_overlooked:
            part = (
                in_so_many_words.get(who) or _as_the_one_before(said, who, now) or how
                if is_overlooked
                else how
            )
            now = roll.put(now, who, part.value, away.reason(said.words) if len(concerned) == 1 else None)
    return now


_NOT_HE_BUT = phrase(f"(请假|缺席|迟到)的人?不是{NAME}[， ]?而?是({NAME})")
_A_STORY = phrase(
    "[跟向找托替问说讲查核批准叫接领]|反映|发现|告诉|带话|主持|电话|登记|漏|报告|对[了过]|组长|书记"
)
_OFFICES = ("chair", "recorder", "lecturer")
_HAD_LEAVE = phrase("(?<![没未不])(?<!没有)(?<!不是)(?:请[了过的]?[病事公]?|[准批]了.{0,3})假")
_HIS_STANDING = phrase(
    f"(?P<who>{NAME}(?:[、和 ]{NAME}){{0,8}})(?:同志)?(?>(?:其实|也|都|是|改[成为]?|记[成为]?)*)"
    "(?:(?P<leave>[请病事公]了?假(?![的条]))|(?P<absent>缺[席勤]|没[来到])|(?P<late>迟到)|(?P<names>[来到]了))"
)
_TO_WHOM = phrase("[跟向和找给替帮](?:组长|书记)?$")


_LIKEWISE_ALONE = phrase(f"{NAME}也(?:是|一样)")
_LIKEWISE = phrase(f"({NAME})[^{NAME[1:-1]}]*({NAME})也(?:是|一样)")


def _as_the_one_before(said: Said, who: str, slots: Slots) -> Recorded | None:
    """孙涛请假，于到也是"""
    found = _LIKEWISE.search(said.text)
    names = [one.name for one in said.part(found[1] + found[2]).known()] if found else []
    return Recorded(part) if names[1:] == [who] and (part := _part_of(slots, names[0])) else None


def _with_their_standing(said: Said) -> dict[str, Recorded]:
    """孙涛缺席; not 跟陈立请假."""
    return {
        one.name: Recorded(str(found.lastgroup))
        for found in _HIS_STANDING.finditer(said.text)
        if not _TO_WHOM.search(said.text, 0, found.start())
        for one in said.part(found["who"]).known()
    }


def _part_of(slots: Slots, who: str) -> str:
    return roll.part_of(slots, who) if who in roll.names_on(slots) else ""


def _told_in_passing(said: Said, before: Slots) -> set[str]:
    """我主持的，时会军不在 changes no chair, and 去办公室叫过 no place."""
    chair = {"chair"} if before.get("chair") == said.speaker.name and "主持人" not in said.words else set()
    goes_there = any(f"{one.name}去" in before.get("place", "") for one in said.known())
    return chair | ({"place"} if goes_there else set())


def on_the_card(said: Said, card: Slots) -> Values | None:
    """The correction that waits, with other people or another standing; None where the words tell neither."""
    shown = roll.names_on(card)
    if said.has(_COUNTS):
        return None
    otherwise = _ANOTHER_STANDING.search(said.text)
    right = [one.name for one in said.part("".join(_IS_RIGHT.findall(said.text))).known()]
    told = {
        who: _how_to_a_card(said, who, shown) for who in who_is_concerned(said, FAINTLY) if who not in right
    }
    if (
        otherwise is not None
        and len(shown) == 1
        and not any(who in told for who in shown)
        and not _names_another(said, otherwise.start())
    ):
        return roll.put(card, shown[0], str(otherwise.lastgroup), away.reason(said.words))
    told = {who: how for who, how in told.items() if how not in _SAID_WITH or said.has(_SAID_WITH[how])}
    told |= _one_for_another(said, shown)
    gone = [who for who, how in told.items() if how is Recorded.OFF]
    if not gone and Recorded.INSTEAD in told.values():
        gone = shown if len(shown) == 1 else []
        if not gone:
            return None
    as_the_other = _part_of(card, (gone or shown)[-1])
    now = dict(card)
    for who in gone:
        now = roll.put(now, who, roll.THERE)
    for who, how in told.items():
        if how is not Recorded.OFF:
            now = roll.put(now, who, how.value if how in PARTS else as_the_other, roll.reason_of(card, who))
    is_new_to_the_rules = gone or Recorded.TOO in told.values() or len(cast.people(said)) > len(told)
    return now if is_new_to_the_rules and roll.names_on(now) and now != card else None


_IS_WRONG = phrase(
    "不是|不对|并非|[错岔串混反]|换|[去拿删划]掉|删|别[记写算]|应该?[是为]|而是|[才只仅系]|多了|的是|者[为是]|人为|没[他她]"
)
_SAID_WITH = {
    Recorded.OFF: _IS_WRONG,
    Recorded.INSTEAD: _IS_WRONG,
    Recorded.TOO: phrase("也|[加添漏]|还有|落下|一[起并块]|同样"),
}
"""Nobody goes off a card, or comes onto it, for being mentioned."""
_IS_RIGHT = phrase(f"{NAME}(?:同志)?的?是?(?:没错|对的|对(?=，)|不[变动]|没问题)")
_COUNTS = phrase(f"{NUMBER}[人个名]|{LENGTH}|主持|主讲|记录人|只[改留有]|保留")
_STANDINGS = "(?P<leave>[请公病事]假)|(?P<absent>缺[席勤])|(?P<late>迟到)"
_ANOTHER_STANDING = phrase(
    f"不是(?:[请公病事]假|缺[席勤]|迟到)[， 啊呀]{{0,2}}(?:而?是|应该?[是记为]|[记算改]成?)(?:{_STANDINGS})"
)


_NOT_HE = phrase(
    f"(?:不是|并非)({NAME})(?:同志)?[， ]?(?:而?是|应该?[是为])({NAME})(?![^，。]{{0,3}}(?:假|缺|迟))"
)


def _one_for_another(said: Said, shown: Collection[str]) -> dict[str, Recorded]:
    """In so many words, whatever is told around them."""
    found = _NOT_HE.search(said.text)
    names = [one.name for one in said.part(found[0]).known()] if found else []
    return (
        dict(zip(names, (Recorded.OFF, Recorded.INSTEAD), strict=True))
        if names[1:] and names[0] in shown
        else {}
    )


def _names_another(said: Said, at: int) -> bool:
    """Right before the words of another standing, or as well."""
    return said.part(said.text[max(0, at - 4) : at]).first(NAME) is not None or said.has(_LIKEWISE_ALONE)


def _how_to_a_card(said: Said, who: str, shown: Collection[str]) -> Recorded:
    """Who is on it can only go, and who is not can only come; a standing has to be said."""
    if who not in shown and (standing := _with_their_standing(said).get(who)):
        return standing
    his = (Recorded.OFF,) if who in shown else (Recorded.INSTEAD, Recorded.TOO)
    return how_he_stands(said, who, (*his, *(PARTS if speaks_of_attendance(said) else ())))[0]


_ANOTHER_DAY = phrase(f"不是(?:{DAY}|{PERIOD})[^，。是]{{0,3}}[， ]?而?是(?:{DAY}(?={DAY}))?({DAY})")


def of_another_day(said: Said) -> Day | None:
    """不是11号，是4号那次"""
    found = _ANOTHER_DAY.search(said.text)
    day: Day | None = said.marks.value(found[1]) if found else None
    return day


WAS_SO = phrase("改[成为过一]|漏|更正|[记登写][成错]|其实|[没未]有?(?:来|到|去|参加|露面)|请过|当时|原登记")
"""It is told of a meeting that has been."""
