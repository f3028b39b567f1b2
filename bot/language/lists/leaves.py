"""21到25号外加1月8号请假; 刘洋请明天，于到请21到25号: a list of days and stretches, in any order, and whose each is [decision 206].

Every word of the message is a time, a person, a link between them, the asking, or a short reason. Else it is read elsewhere.
"""

import re
from collections.abc import Sequence
from datetime import date, timedelta
from itertools import groupby, pairwise

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading, Understanding
from bot.language.lists.pieces import MessagePiece, in_clauses, in_pieces, of_kinds, other_words
from bot.language.marking import away
from bot.language.marking.days import A_WORKING_WEEK, Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.mood import held_back, supposes
from bot.language.marking.said import Said, reading
from bot.language.marking.turns import OH, TURNS
from bot.language.phrase import phrase
from bot.language.slots.leave_days import FARTHEST
from bot.language.weighed.not_done import KIN
from bot.language.weighed.reasons import reason

LONGEST, MOST, A_REASON = 70, 6, 8
_A_TIME = (
    f"从?(?:(?P<first>{DAY})(?:(?:起|开始)?请?[到至~-](?P<last>{DAY})|(?:起|开始)再?(?:请假?)?(?P<length>{LENGTH}))?"
    f"|(?P<week>{PERIOD})整周)(?:的?(?P<event>{EVENT})|的会)?"
)
_A_PERSON = f"{NAME}|我自己|我(?![们妈爸家])|本人"
_LINKS = f"[、和及与+（）]|以及|还有|再有就是|另外|[另外]加|连同|连着|单独|一整段|再?加上?|先是|然后|那[天段]|一天|{LENGTH}|(?:{NUMBER}|一)[段期趟次]假?|同志"
_ASKS = "(?:[也都均全再先各]|一[并起块]儿?)*(?:请(?:个?假|了|上)?|[去来]不了|参加不了)"
_FILLS = "请假的是|时间是|日期|事由|特此|因为?|[都也]是|[帮给替代]|[他她][俩们]?|分|[的是：]|(?<![年婚病事休产亲])假"
_PIECES = of_kinds(
    time=_A_TIME, who=_A_PERSON, pause="[，。； \n]", link=_LINKS, asks=f"请假的是|{_ASKS}", fill=_FILLS
)
_IS_NO_REASON = phrase(
    "[\ue000-\uf8ff0-9]|[哦啊错不没别返走前后交补批撤改除已原说能来到只或跟同向找顶换问吗？但就才还再]|回(?!乡|老家)|陪(?![护产])|上班|通知|照常|正常|参加$|提醒|以为|结束|开始"
)
_ASKS_FOR_ANOTHER = phrase(f"(?:{NAME}|我)(?=[替帮代给]{NAME})")
_IS_MORE_THAN_A_LIST = phrase(f"{TURNS.pattern}|[{OH}]|。.")
_FOR_ALL = phrase("(?:[都均全]|一[并起块]儿?)请")


def each_time(said: Said, as_read: Understanding) -> Understanding | None:
    """None where it has been read so anyway. What it comes to is shown before it is written."""
    if {one.intent for one in as_read.readings} != {Intent.LEAVE} or len(said.text) > LONGEST:
        return None
    if len(re.findall(f"{DAY}|{PERIOD}", said.text)) < 2 or _IS_MORE_THAN_A_LIST.search(said.source):
        return None
    if said.in_its_mood().puts_a_question or supposes(said.words) or held_back(said.words):
        return None
    pieces = in_pieces(_PIECES, _ASKS_FOR_ANOTHER.sub("", said.text))
    times = [one for one in pieces if one.kind == "time"]
    if not 1 < len(times) <= MOST or not _is_a_list(said, pieces):
        return None
    whose = _whose(said, pieces)
    each = [
        (one, _ends(said, one.found), name)
        for one, names in zip(times, whose, strict=False)
        for name in names
    ]
    if len(whose) != len(times) or not _lie_apart([(name, ends) for _, ends, name in each]):
        return None
    readings = tuple(_leave(said, pieces, one, ends, name) for one, ends, name in each if ends)
    if _facts(readings) == _facts(as_read.readings) and as_read.asked is None:
        return None
    return Understanding(readings, stands=said.words, turned=True)


def _letters(piece: MessagePiece) -> str:
    """t for a time, a for the asking, which may stand within one, w for any other word."""
    if piece.kind == "time":
        return "ta" if "请" in piece.found[0] else "t"
    return {"asks": "a", "word": "w"}.get(piece.kind, "-")


def _is_a_list(said: Said, pieces: Sequence[MessagePiece]) -> bool:
    """Leave is asked for each time: in its own clause, as one of a row, or for all of them at once."""
    if any(len(one) > A_REASON or _IS_NO_REASON.search(one) for one in other_words(pieces)):
        return False
    clauses = in_clauses(pieces)
    kinds = ["".join(map(_letters, own)) for own in clauses]
    is_headed = any("a" in one and "t" not in one for one in kinds)
    counts_them = [one.days for one in said.values(LENGTH)] == ["".join(kinds).count("t")]

    def is_asked_for(own: Sequence[MessagePiece], kind: str) -> bool:
        if re.search("t[^t]*w[^t]*t", kind) or (
            kind.strip("w") and re.search(KIN, "".join(other_words(own)))
        ):
            return False  # the second may be the day of the reason; a child has leave of its school
        if kind[0] == "t" and "a" not in kind and "a" in "".join(kinds[: own[0].clause]) and not is_headed:
            return said.has(_FOR_ALL) or counts_them  # a day that only follows may put the first right
        why = "，".join(other_words(own))
        tells_why = is_headed and (counts_them or why.startswith("在") or away.reason(why) is not None)
        return "t" not in kind or "a" in kind or "w" not in kind or tells_why or said.has(_FOR_ALL)

    return "a" in "".join(kinds) and all(map(is_asked_for, clauses, kinds))


def _whose(said: Said, pieces: Sequence[MessagePiece]) -> list[list[str | None]]:
    """Of each time: those named before it, or all through those named behind it. Nothing where that is not clear."""
    told = [one for one in pieces if one.kind in ("time", "who", "word")]
    if any(
        (one.kind, other.kind, one.clause) == ("word", "who", other.clause) for one, other in pairwise(told)
    ):
        return []  # he is named in the reason
    runs = [
        (kind, list(run))
        for kind, run in groupby((one for one in told if one.kind != "word"), lambda one: one.kind)
    ]
    people = [[_name(said, one) for one in run] for kind, run in runs if kind == "who"]
    if all(one == [None] for one in people):
        return [[None] for one in told if one.kind == "time"]
    rows = [run for kind, run in runs if kind == "time"]
    if len(rows) != len(people) or any("" in one for one in people):
        return []
    if runs[0][0] == "time" and any(
        row[-1].clause != run[0].clause for row, (_, run) in zip(rows, runs[1::2], strict=True)
    ):
        return []
    return [names for row, names in zip(rows, people, strict=True) for _ in row]


def _name(said: Said, who: MessagePiece) -> str | None:
    """None for the speaker; empty where it is not known who."""
    if not re.fullmatch(NAME, who.found[0]):
        return None
    person = said.marks.value(who.found[0]).person
    return "" if person is None else None if person == said.speaker else person.name


Ends = tuple[date, date] | None


def _ends(said: Said, time: re.Match[str]) -> Ends:
    if time["week"]:
        week = said.marks.value(time["week"])
        monday = week.span(said.today, Tense.FUTURE)[0]
        return (monday, monday + timedelta(days=A_WORKING_WEEK - 1)) if week.unit == "week" else None
    day = said.marks.value(time["first"])
    first = last = day.on(said.today, Tense.FUTURE, said.calendar)
    if first is None or day.holiday or day.checked not in (None, first.isoweekday()):
        return None
    if time["last"]:
        last = said.marks.value(time["last"]).not_before(first, said.today, said.calendar)
    elif time["length"]:
        length = said.marks.value(time["length"])
        last = length.last_day(first, said.calendar) if length.is_several_days else first
    return (
        (first, last)
        if last and said.today <= first <= last <= said.today + timedelta(days=FARTHEST)
        else None
    )


def _lie_apart(each: Sequence[tuple[str | None, Ends]]) -> bool:
    """A day within a stretch is the session that is meant, and the stretch its reason."""
    known = sorted((name or "", ends) for name, ends in each if ends)
    overlap = any(one[0] == other[0] and other[1][0] <= one[1][1] for one, other in pairwise(known))
    return len(known) == len(each) and not overlap


def _leave(
    said: Said, pieces: Sequence[MessagePiece], time: MessagePiece, ends: tuple[date, date], name: str | None
) -> Reading:
    """The reason is its own, or the one that is told without a time."""
    timed = {one.clause for one in pieces if one.kind == "time"}
    own = other_words([one for one in pieces if one.clause == time.clause])
    of_all = other_words([one for one in pieces if one.clause not in timed]) or (
        other_words(pieces) if len(other_words(pieces)) == 1 else []
    )
    why = reason(said.part(f"请假，{'，'.join(own or of_all)}")) if own or of_all else None
    event: Event | None = said.marks.value(time.found["event"]).event if time.found["event"] else None
    days = {"date": ends[0]} if ends[0] == ends[1] else {"from": ends[0], "to": ends[1]}
    return reading(Intent.LEAVE, event=event and event.value, **days, name=name, reason=why)


def _facts(readings: Sequence[Reading]) -> list[tuple[str, date]]:
    """Who is away on which day, however they are cut into stretches."""
    each = (
        (one.slots.get("name", ""), one.slots.get("date") or one.slots.get("from"), one.slots)
        for one in readings
    )
    return sorted(
        (name, date.fromordinal(day))
        for name, first, slots in each
        if first
        for day in range(
            date.fromisoformat(first).toordinal(), date.fromisoformat(slots.get("to", first)).toordinal() + 1
        )
    )
