"""我党费交了没，志愿服务够了没: two questions that each name their subject get two answers [decision 50].

The weights cut where the halves look unlike; two questions of one kind they take for one, and half an answer passes for the whole.
"""

from collections.abc import Callable, Iterator

from bot.language.intents import WRITES, Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking.branches import A_SECRETARY
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MOST = 3
_PAUSE = phrase("(?<=[？?])[，。 ]*|[，。； ]+")
_ONE_ENDS = phrase(
    f"(?<=..)(?:[了过]没有?|了?吗|[差是有剩]谁|哪.?[天年位]|几分了?|多少(?:分|学时|人)?|(?:时候|几点|哪天)开|入党的(?=现在|我)|(?<=补学)(?={EVENT})|(?=另外|顺便|再看看|还有[^几多]))[啊阿呀呢]?(?![有的了])(?=.{{4}})"
)
"""Where a question that is dictated without a pause may have come to its end."""
_AND = phrase("^(?:另外|顺便|还有(?![几多哪啥什谁没])|对了|再就是)")
_ASKS = phrase(
    "谁|几|多少|多久|哪|啥|什么|如何|咋样|怎么样|进度$|^(?:麻烦|帮我|再)*(?:[查看]看?.?下|看看)|[了过够完齐](?:没有?|吗|吧)[？?]?$|吗[？?]?$|(.)[不没]\\1"
)
_SUBJECT = phrase(
    f"{EVENT}|假|补学|签到|党费|志愿|学时|组长|书记|党龄|整改|逾期|没检查|缺席|迟到|谈[心话]|[么啥些]会|多少(?:人|党员)|申报|延期|验收"
    f"|几分|多少分|分最高|几个党员|入党|检查|得分|谈过[心话]|党员总|要我批|待办|党?小组|{ITEM}|三会一课|谁[没不][来到]|承诺|创绩|自学"
)
_LEANS_ON_THE_FIRST = phrase(
    "^(?:那|这[个条次]|[他她它]|都|各|分别|其中|里面|是|还是|或者|有没有我|要不)|不是|的话"
)
_OF_SOMEBODY = phrase(f"{NAME}|{BRANCH}")
_OF_OTHERS = phrase("[我咱]|[哪几]家")
_OF_A_SESSION = phrase(f"{DAY}|{EVENT}")
_OPENS = phrase("^(?:对了|那个|请问|问一下)[，： ]")
_HIS = "学时|志愿服务|补学|党费|谈心谈话|承诺"
_OF_TWO_SUBJECTS = phrase(
    f"^(?P<who>我?)的?(?P<one>{_HIS})[和跟、](?P<other>{_HIS})都?(?P<asked>(?:够|达标|完成)了[吗没]|有(?:什么|啥)要求)[？。]?$"
)
_TELLS_APART = (
    "period",
    "what",
    "duty",
    "event",
    "state",
    "topic",
    "kind",
    "item",
    "indicator",
    "name",
    "names",
)


def each_question(said: Said, whole: Understanding, read: Callable[[str], Understanding]) -> Understanding:
    """As the `whole` was read, unless that leaves one of them out."""
    are_of_meetings = {one.intent for one in whole.readings} == {
        Intent.QUERY_CALENDAR
    }  # each has its own day
    if whole.parts or (len(whole.readings) != 1 and not are_of_meetings) or not _is_a_question(whole):
        return whole
    text = _OF_TWO_SUBJECTS.sub(
        r"\g<who>\g<one>\g<asked>，\g<who>\g<other>\g<asked>", _OPENS.sub("", said.text)
    )
    each = (_answered(said, clauses, read) for clauses in _ways_to_cut(text))
    return next(filter(None, each), whole)


def _ways_to_cut(text: str) -> Iterator[list[str]]:
    """At its pauses; without any, wherever one question may have come to its end."""
    is_dictated = not _PAUSE.search(text.rstrip("？?。"))
    ends = [one.end() for one in _ONE_ENDS.finditer(text)][:MOST] if is_dictated else []
    for cut in [[text[:end], text[end:]] for end in ends] or [_PAUSE.split(text)]:
        clauses = [_AND.sub("", one) for one in cut if one]
        are_questions = 1 < len(clauses) <= MOST and all(
            _ASKS.search(one) and _SUBJECT.search(one) for one in clauses
        )
        if are_questions and not any(_LEANS_ON_THE_FIRST.search(one) for one in clauses[1:]):
            yield clauses


def _answered(said: Said, clauses: list[str], read: Callable[[str], Understanding]) -> Understanding | None:
    parts = tuple(
        PartSaid(words, read(words)) for words in (said.marks.plain(one) for one in _of_whom(said, clauses))
    )
    meant = [one.understanding for one in parts]
    if not all(one.asked is None and one.sure is not Sure.HARDLY and _is_a_question(one) for one in meant):
        return None
    readings = [one.readings[0] for one in meant]
    are_several = len(set(map(_about, readings))) == len(parts) and any(
        one.sure is Sure.QUITE for one in meant
    )
    return Understanding(tuple(readings), None, parts) if are_several else None


def _of_whom(said: Said, clauses: list[str]) -> list[str]:
    """Whom and which session the first is about, the others are too, unless they say otherwise."""
    first, *others = clauses
    named = _OF_SOMEBODY.search(first)
    whom = named[0] if named else "我" if first.startswith("我") and not first.startswith("我们") else ""
    if secretary := A_SECRETARY.match(said.marks.plain(first)):
        whom = secretary[1]
    session = "".join(_OF_A_SESSION.findall(first))
    others = [
        session + one if one.startswith(("谁", "有")) and not _OF_A_SESSION.search(one) else one
        for one in others
    ]
    return [
        first,
        *(one if _OF_SOMEBODY.search(one) or _OF_OTHERS.search(one) else whom + one for one in others),
    ]


def _is_a_question(read: Understanding) -> bool:
    first = read.readings[0]
    return first.intent not in WRITES and (
        first.intent is not Intent.OTHER or first.slots.get("kind") == "human"
    )


def _about(one: Reading) -> tuple[object, ...]:
    return one.intent, *(str(one.slots.get(name)) for name in _TELLS_APART)
