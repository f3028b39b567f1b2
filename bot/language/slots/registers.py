"""What is written into a register beside meetings: 八有 of an activity room, ballots of a duty report, elections and vacancies."""

import re
from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.apart import each

# ---------------------------------------------------------------------- 八有


def room(said: Said) -> list[Reading]:
    return [reading(Intent.LOG_ROOM, branch=one.branch_name()) for one in each(said, BRANCH)]


# ---------------------------------------------------------------------- ballots of a duty report

_GROUPS = (
    ("organ_committee", phrase("机关党委")),
    ("branch_secretaries", phrase("支部书记们?|书记互评|各书记")),
    ("branch_members", phrase("支部党员|本支部党员|党员群众|党员测评")),
    ("party_leading_group", phrase("党组")),
    ("member_delegates", phrase("党员代表")),
)
_IS = f"(?:的|应该|[是为有：:]|改[成为])*([0-9]+|[{CHINESE}]+(?=[票人个张]))"
_GRADES = (
    ("fair", phrase(f"较好{_IS}")),
    ("good", phrase(f"(?<![较正刚恰])好{_IS}")),
    ("average", phrase(f"一般{_IS}")),
    ("poor", phrase(f"(?<![还就只才])差{_IS}(?![票人个张]+(?:人|没|未))")),
)
_A_GRADE = phrase("较好|好|一般|差")
_COUNT_FIRST = phrase(f"([0-9]+|[{CHINESE}]+)[票人个张][， ]?({_A_GRADE.pattern})")
_ENDS_WITH_A_GRADE = phrase(f"(?:{_A_GRADE.pattern})[，。； ]*$")
"""4票好2票较好; not 共7票好4票较好3票."""
_LEVEL = phrase("L[123]", re.IGNORECASE)


def group_called(words: str) -> str | None:
    return next((code for code, group in _GROUPS if group.fullmatch(words)), None)


def _votes(words: str) -> dict[str, int]:
    words = re.sub("[“”]", "", words)
    if _ENDS_WITH_A_GRADE.search(words) and len(_COUNT_FIRST.findall(words)) == len(_A_GRADE.findall(words)):
        words = _COUNT_FIRST.sub(r"\2\1票，", words)
    said = {grade: found[1] for grade, pattern in _GRADES if (found := pattern.search(words))}
    return {grade: int(many) if many.isdigit() else small(many) or 0 for grade, many in said.items()}


def _tallies(words: str) -> list[tuple[str | None, dict[str, int]]]:
    """Each group with the votes that follow it; those of a single one may stand anywhere."""
    named = sorted((found.start(), code) for code, group in _GROUPS for found in group.finditer(words))
    ends = [*(start for start, _ in named[1:]), len(words)]
    each = [(code, _votes(words[start:end])) for (start, code), end in zip(named, ends, strict=False)]
    counted: list[tuple[str | None, dict[str, int]]] = [one for one in each if one[1]]
    return counted if len(counted) > 1 else [((counted or each or [(None, {})])[0][0], _votes(words))]


def ballots(said: Said) -> list[Reading]:
    """Whose report, which groups judged it, and how many votes each grade had."""
    reporter = _reporter(said)
    if reporter is None:
        said.ask(_whose())
    level = _LEVEL.search(said.words)
    return [
        reading(Intent.LOG_BALLOTS, name=reporter, group=group, level=level and level[0].upper(), **votes)
        for group, votes in _tallies(said.words)
    ]


def with_other_votes(said: Said, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """好14、较好3 is no yes. The card as it was where it is not known which group's they are; nothing where none are said."""
    is_of_it = all(one.intent is Intent.LOG_BALLOTS for one in card) and _reporter(said) in (
        None,
        card[0].slots.get("name"),
    )
    tallies = [one for one in _tallies(said.words) if one[1]] if is_of_it and not said.asks else []
    now = {one.slots.get("group"): one.slots for one in card}
    for group, votes in tallies:
        if group is None and len(card) > 1:
            return tuple(card)
        its = group or card[0].slots.get("group")
        of_whom = {name: value for name, value in card[0].slots.items() if name not in dict(_GRADES)}
        now[its] = {**now.get(its, of_whom), "group": its, **votes}
    return tuple(Reading(Intent.LOG_BALLOTS, one) for one in now.values()) if tallies else ()


_REPORTS = phrase(
    "(?:^|[，。：；]|(?<=党委)对)(?P<n>(?!述职|测评)(?![^，。]{0,4}(?:支部|党委|党组|党员|年度|今年|我))[\u4e00-\u9fff·]{2,4}?)(?:同志|书记|副书记)?的?(?:述职|测评)"
)
_OWN_REPORT = phrase("我(?:的)?述职")


def _reporter(said: Said) -> str | None:
    """Whose report it was, of whatever branch: the one named before the word, not the group that judged."""
    found = _REPORTS.search(said.words)
    if found is not None:
        return found["n"]
    return said.speaker.name if _OWN_REPORT.search(said.words) else None


def _whose() -> str:
    return "请问是哪位同志的述职测评？"


# ---------------------------------------------------------------------- elections and vacancies

_POST = "(?:副?书记|组织委员|宣传委员|纪检委员|委员)"
_TERM_MATTERS = (
    ("extended", phrase("(?:批准|同意|批复|准予)[^，。]{0,10}延期换届|延期换届[^，。]{0,8}(?:批准|批复|同意)|(?:换届|任期|届期)[^，。]{0,8}延期?[到至]")),
    ("filled", phrase(f"补选[^，。]{{0,16}}(?:为|当选|任|完成|产生|了){_POST}?|{_POST}[^，。]{{0,6}}补选(?:好|完|到位|了)")),
    ("vacant", phrase(f"{_POST}[^，。]{{0,8}}空缺|空缺[^，。]{{0,6}}{_POST}")),
    ("elected", phrase("换届(?:选举)?[^，。]{0,8}(?:完成|结束|选出|产生|当选|搞完|开完|到位)|(?:完成|结束|搞完)了?换届|已经?换届|换[了完]届|(?<![要该快])换届了|选举产生[^，。]{0,6}(?:新一届|支委|支部委员)")),
)  # fmt: skip
"""What happened to a term of office, and the words it is told in."""


def term_matter(said: Said) -> list[Reading]:
    """What happened to the term, and when; that it was extended is of no use without the new end."""
    told = (code for code, words in _TERM_MATTERS if words.search(said.words))
    what = next(told, None) or next((code for code, word in _TERM_WORDS if word in said.words), None)
    if what is None:
        said.ask("请问是换届完成、批准延期，还是有职务空缺或补选？")
    day = said.day(Tense.FUTURE if what == "extended" else Tense.PAST)
    return [reading(Intent.LOG_TERM, what=what, date=day or (None if what == "extended" else said.today))]


_TERM_WORDS = (("extended", "延"), ("filled", "补选"), ("vacant", "缺"), ("elected", "选"))
"""What is left of them where they are told in other words."""
