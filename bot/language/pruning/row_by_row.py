"""周四下午，支委会两点，党员大会四点; 1号和2号分别延到28号和30号: a table in a sentence is read row by row [decision 154].

The weights take the second of two like values for a correction of the first. Here nothing but the rows may be said.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import takewhile

from bot.language.intents import Intent, Understanding
from bot.language.marking.marks import ANY_MARK, DAY, EVENT, ITEM, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.pruning.standing import Read

LONGEST = 80
_GROUP = f"第?{NUMBER}(?:党?小?组|(?={EVENT}))"
_ROOM = f"在?(?:(?![不改换])[一-鿿]|{NUMBER}){{2,7}}[室厅庭]"
_HEADING = phrase(
    f"(?:安排|预告)?：?(?P<day>{DAY})(?P<part>{PART})?"
    f"(?:[，： ]?(?:召?开|有|安排)?(?:(?P<event>{EVENT})(?:[和、跟]{EVENT})*|{NUMBER}[个场]会议?)(?=[，： \n]))?[，： \n]*"
)
_ROW = phrase(
    f"(?>(?P<time>{TIME})|(?P<group>{_GROUP})|(?P<event>{EVENT})|先|再|接着|然后|召?开始?|[上搞是]|定在|(?P<room>{_ROOM})){{1,8}}"
)
_OF_ALL = phrase(f"(?:地点)?都{_ROOM}|地点{_ROOM}|通知大家")
_PAUSES = phrase("[，。； \n]+")
_WHICH = f"(?:{ITEM}|{DAY}|问题{NUMBER})"
_LATER = f"(?P<deed>申请延期?[到至]|延期?[到至])(?P<until>{DAY})"
_TWO_TERMS = (
    phrase(f"(?P<one>{_WHICH})[和、跟](?P<other>{_WHICH})分别{_LATER}[和、](?P<then>{DAY})"),
    phrase(f"(?P<one>{_WHICH}){_LATER}[，； ](?P<other>{_WHICH})[到至](?P<then>{DAY})(?=$|[，。])"),
)
_VERDICT_FIRST = phrase(f"((?:不?(?:同意|批准?)|驳回){_WHICH})的?(延期)?")


def row_by_row(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """None where it is no such table."""
    if len(said.text) > LONGEST:
        return None
    intents = {one.intent for one in as_said.readings}
    if intents == {Intent.EXTEND_ITEM}:
        return _each_its_term(said, read)
    if intents <= {Intent.APPROVE, Intent.REFUSE}:
        return _each_its_verdict(said, as_said, read)
    rows = timetable(said) if Intent.PLAN_MEETING in intents else []
    each = [read(said.marks.plain(one)) for one in rows]
    plans = tuple(one for row in each for one in row.readings if row.asked is None)
    kinds = {(one.slots.get("event"), one.slots.get("group")) for one in plans}
    are_plans = {one.intent for one in plans} == {Intent.PLAN_MEETING}
    return Understanding(plans) if are_plans and len(kinds) == len(plans) == len(rows) > 1 else None


def timetable(said: Said) -> list[str]:
    """The meetings of one day, each as a sentence of its own."""
    heading = _HEADING.match(said.text)
    clauses = _PAUSES.split(said.text[heading.end() :].rstrip("。")) if heading else []
    shared = [one for one in clauses if _OF_ALL.fullmatch(one)]
    rows = [row for one in clauses if len(re.findall(TIME, one)) == 1 and (row := _ROW.fullmatch(one))]
    if heading is None or len(rows) < 2 or len(rows) + len(shared) != len(clauses):
        return []
    if any(len(re.findall(kind, row[0])) > 1 for row in rows for kind in (EVENT, _GROUP)):
        return []
    return ["，".join([_in_full(said, heading, rows, row), *shared]) for row in rows]


def _in_full(said: Said, heading: re.Match[str], rows: Sequence[re.Match[str]], row: re.Match[str]) -> str:
    """It has the kind, the room and the evening of the first, unless it names its own."""
    first, plain = rows[0], said.marks.plain
    event = row["event"] or (row["group"] and (heading["event"] or first["event"])) or ""
    is_late = "晚" in plain(heading[0] + first["time"]) and not re.search("[午晚早]", plain(row["time"]))
    room = (row["room"] or first["room"] or "").removeprefix("在")
    return f"{heading['day']}{'晚上' if is_late else ' '}{row['time']}开{row['group'] or ''}{event}{f'，地点{room}' if room else ''}"


def _each_its_term(said: Said, read: Read) -> Understanding | None:
    found = next(filter(None, (one.search(said.text) for one in _TWO_TERMS)), None)
    if found is None:
        return None
    both = found.expand(r"\g<one>\g<deed>\g<until>，\g<other>\g<deed>\g<then>")
    words = said.marks.plain(said.text.replace(found[0], both))
    anew = read(words)
    return Understanding(anew.readings, anew.asked, stands=words) if len(anew.readings) == 2 else None


def _each_its_verdict(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """不同意8号延期，批准7号: cut behind its first word, 8号 would get the other verdict. It is shown first."""
    clauses = _PAUSES.split(said.text.rstrip("。"))
    rows = list(filter(None, takewhile(bool, map(_VERDICT_FIRST.fullmatch, clauses))))
    rest = clauses[len(rows) :]
    if len(rows) < 2 or not any(row[2] for row in rows) or any(map(ANY_MARK.search, rest)):
        is_cut_off = rows and len(as_said.readings) > 1 and not as_said.readings[0].slots
        return replace(as_said, stands=said.words, turned=True) if is_cut_off else None
    sentences = [said.marks.plain(f"{row[1]}延期") for row in rows]
    sentences[-1] = "，".join([sentences[-1], *rest])
    each = tuple(one for words in sentences for one in read(words).readings)
    now, then = ([(one.intent, one.slots.get("item")) for one in found] for found in (each, as_said.readings))
    are_apart = len({str(item) for _, item in now if item}) == len(rows)
    return (
        Understanding(each, stands="，".join(sentences), turned=True) if are_apart and now != then else None
    )
