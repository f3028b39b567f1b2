"""What the organ committee does with all branches: inspections, draws, points of an indicator."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from bot.domain.calendar import WorkCalendar
from bot.language.intents import Intent, Reading, Values
from bot.language.marking.branches import ALL
from bot.language.marking.dates import mark_dates
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, LENGTH, NUMBER, PART, PERIOD, Marks
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.findings import which_branch
from bot.language.slots.restating import OFF

_CAMPAIGN = phrase("专项(?:整治|检查|行动|治理|督查|考核|活动|整改)|灯下黑|重点考核|集中整治|专项")
_TITLES = (
    phrase("[“《](?P<t>[^”》]{2,30})[”》]"),
    phrase("(?P<t>[^，。；\n]{2,20}?)(?:的)?(?:专项|重点考核|集中整治)"),
    phrase("(?P<t>灯下黑)"),
)
_DRAW = phrase(
    "(?:抽|随机(?:选|挑|定|查)|摇|挑|选)(?:查|取|检|签|出|选|个|一下)*(?:签|抽)?[，、 ]?(?:随机)?(?:抽|选"
    f"|取)?(?:出)?({NUMBER})(?:个|家|个党|所)?(?:党?支部|单位|家|$|[，。吧来去出]|下|进行|看看|的|暗访|检查|抽查)"
)
_RATHER = phrase(f"[， ](?:那就|还?是|改成?)?抽?({NUMBER})[个家](?:吧|好了|就行|。?$)")
"""抽五个，人手不够，三个吧"""
_COUNT_OF_BRANCHES = phrase(rf"({NUMBER})(?:个|家)(?:党?支部|单位)?")


_OUT_OF = phrase(f"{NUMBER}个(?:党?支部|{BRANCH})?(?:里面?|当?中)(?=.*{NUMBER})")
"""24个支部里抽4个"""


def draw(said: Said) -> list[Reading]:
    said = said.part(_OUT_OF.sub("", said.text))
    found = _DRAW.search(said.text) or _COUNT_OF_BRANCHES.search(said.text)
    if found is None:
        said.ask(_how_many())
    found = _RATHER.search(said.text) or found
    return [reading(Intent.DRAW_SPOT_CHECK, count=int(said.marks.value(found[1])) if found else None)]


BRANCHES = "branches"
"""The slot of one inspection of several."""
_EVERY_ONE = phrase("全覆盖|一个不[落漏]|^全[部院]$|(?:十.?|\\d\\d)个党?支部")


_OF_THAT_BRANCH = phrase(f"^(?:对|启动){BRANCH}(?![以之]?外)")
_THE_YEARS_END = phrase("^(?!.*[季月](?![0-9一二三十底])).*年[度终]")
"""2026年度年终检查 names no quarter, least of all the first."""


def of_all_branches(said: Said) -> bool:
    named = said.first(BRANCH)
    return named == ALL or (named is None and _EVERY_ONE.search(said.words) is not None)


def inspection(said: Said) -> list[Reading]:
    """A campaign where one is named, else that of a quarter."""
    branch = ALL if of_all_branches(said) else said.branch_name(default=False)
    if said.first(BRANCH) == said.speaker.branch and said.has(_OF_THAT_BRANCH):
        branch = said.speaker.branch
    if not said.has(_CAMPAIGN):
        of_a_year = said.first(PERIOD) and _THE_YEARS_END.search(said.words)
        quarters = [one for one in re.findall(PERIOD, said.text) if said.marks.value(one).unit == "quarter"]
        which = (
            said.part(quarters[0]) if len(quarters) == 1 and said.first(DAY) else said
        )  # days are when it is done
        period = which.span(Tense.PAST) if said.first(PERIOD) and not of_a_year else None
        return [reading(Intent.OPEN_INSPECTION, kind="quarterly_inspection", period=period, branch=branch)]
    return [
        reading(
            Intent.OPEN_INSPECTION,
            kind="campaign",
            branch=branch,
            topic=_campaign_title(said),
            period=said.span(Tense.FUTURE) if said.first(PERIOD) else None,
        )
    ]


_FROM_TO = phrase(f"({DAY})(?:开始|起)?[，。 ]*(?:到|至|[-—~]+)[，。 ]*({DAY})")
_BY_THEN = phrase(
    f"({DAY})(?:之前|以前|前|为止|止|(?:要|得)?(?:跑|查|检查|弄|搞|结束)完?|(?<=[查延改，,]到.))"
)
_FOR_SO_LONG = phrase(f"为期({LENGTH})")
_FROM_THEN = phrase(f"({DAY})(?:就|正式)?(?:开始|起|启动|开展)")


def time_of_it(text: str, today: date, calendar: WorkCalendar) -> dict[str, str]:
    """`first` and `last`, as far as they are said: 18号到23号, 今天开始，下周三前跑完."""
    marks = Marks()
    said = mark_dates(text, marks)

    def day(found: re.Match[str] | None, group: int = 1) -> date | None:
        value = marks.value(found[group]) if found is not None else None
        return None if value is None else value.on(today, Tense.FUTURE, calendar)

    both = _FROM_TO.search(said)
    first, last = (
        (day(both), day(both, 2)) if both else (day(_FROM_THEN.search(said)), day(_BY_THEN.search(said)))
    )
    if both and first and last and last < first:  # 下周一到周五
        last = marks.value(both[2]).on(first, Tense.FUTURE, calendar)
    has_its_start = first or not re.search(f"{DAY}|{PERIOD}", said)
    if (
        last is None
        and has_its_start
        and (lasts := _FOR_SO_LONG.search(said))
        and (days := marks.value(lasts[1]).days)
    ):
        last = (first or today) + timedelta(days=days - 1)
    return {name: value.isoformat() for name, value in (("first", first), ("last", last)) if value}


_ITS_BRANCH = phrase(f"(?<=启动|开展){BRANCH}的?(?=党费|台账|.会)")
_WHEN_IT_BEGINS = phrase(
    f"^(?:{DAY}|{PERIOD}|对?{BRANCH}|准备|打算|计划|决定|机关党委|[帮给]?我们?|请|再|[和、至到])+"
    f"(?:开展|启动|搞)(?:一?{NUMBER}?[次个])?(?=..)"
)
"""12月开展灯下黑"""


def _campaign_title(said: Said) -> str | None:
    for title in _TITLES:
        found = title.search(said.text)
        if found is None:
            continue
        words = said.plain(_ITS_BRANCH.sub("", _WHEN_IT_BEGINS.sub("", found["t"])))
        words = re.sub(
            "^(?:请|从|今天|现在|起|在|全院|各支部|启动|开展|开始|组织(?!生活)|部署|发起|布置|进行|搞|一次|个|安排|正式|我们"
            "|新建|建)+",
            "",
            words,
        )
        if len(words) > 1:
            return words
    return None


# ---------------------------------------------------------------------- points of an indicator

_GRADED = phrase(
    f"(?:给|打|得|评|定|记|算|为|：|是|扣到|按|改成|就)?(?:了|个|他们|它|到)?(?P<n>{NUMBER})分(?!钟|之|别|数|析)"
    f"|(?:给|打|得|评|记|分[值数]?：)(?:了|个)?(?P<m>{NUMBER})(?=$|[，。；吧\n])"
)
_BARE_POINTS = phrase(rf"(?P<n>{NUMBER})(?P<m>)(?=$|[，。； 吧份])")
_TAKEN_OFF = phrase("扣[掉了]?个?$")
_HALF = phrase(rf"({NUMBER})分半")


def grades(said: Said) -> list[Reading]:
    clauses = [one for one in _EACH_GRADE.split(_THE_SAME.sub("", said.text)) if _is_graded(said.part(one))]
    if len(clauses) > 1:
        return [grade for one in clauses if (grade := _grade(said.part(one), said, "")) is not None]
    grade = _grade(said, said, _note(said))
    return [] if grade is None else [grade]


_INDICATOR = phrase(r"[A-E]\d\d", re.IGNORECASE)


_EACH_GRADE = phrase(rf"[，；。、\n]|(?<!{BRANCH}) (?=[A-E]\d\d)|(?<={NUMBER}分)(?!半)", re.IGNORECASE)


_THE_SAME = phrase(f"(?<={BRANCH})(?:也是|同样)?(?:这{NUMBER}?[项条])?，(?=[给打评]{NUMBER})")
"""五支部D03打2分，六支部也是这一项，打1分: the points belong to the branch before the pause."""


def _is_graded(clause: Said) -> bool:
    """C04给2分, 谈心谈话2分, and of a list 一支部 4."""
    if clause.has(_GRADED):
        return clause.indicator() is not None or clause.first(BRANCH) is not None
    return clause.has(_BARE_POINTS) and (clause.by_id() is not None or clause.has(_BRANCH_AND_POINTS))


_BRANCH_AND_POINTS = phrase(f"^ *{BRANCH}[ ：]*{NUMBER} *$")


def _grade(said: Said, whole: Said, note: str) -> Reading | None:
    found = _GRADED.search(said.text)
    for later in _GRADED.finditer(said.text):  # 给2分，等会儿，给1.5吧
        found = later if later[0][0] in "给打改" else found
    if found is None and whole.indicator() is not None and whole.first(BRANCH) is not None:
        found = _BARE_POINTS.search(said.text)
    if found is None:
        return None
    points = said.marks.value(found["n"] or found["m"])
    if _HALF.match(said.text, found.start("n" if found["n"] else "m")):
        points += 0.5
    branch = said.branch_name(default=False) or whole.branch_name(default=False)
    if branch is None and whole.names_own_branch():
        branch = whole.speaker.branch
    if branch is None:
        whole.ask(which_branch())
    return reading(
        Intent.GRADE,
        branch=branch,
        indicator=said.indicator() or whole.indicator(),
        points=float(points),
        **({OFF: True} if _TAKEN_OFF.search(said.text, 0, found.start("n" if found["n"] else "m")) else {}),
        note=note,
    )


def _note(said: Said) -> str:
    clauses = [
        said.plain(clause)
        for clause in re.split(r"[，。；\n]", said.text)
        if not _INDICATOR.search(clause) and not _GRADED.search(clause) and not re.search(BRANCH, clause)
    ]
    return "，".join(clause for clause in clauses if len(clause) > 1)


# ---------------------------------------------------------------------- what is asked


def _how_many() -> str:
    return "请问抽几个支部？"


INSPECTORS = "inspectors"
_IS_LEFT_OUT = phrase(
    "[不别][要用]?(?:安?排|派|让|参加|去)|去掉|拿掉|除了|除外|[去来]不了|没空|不在|休假|请假|出差"
)
_IS_ADDED = phrase("加上|也(?:排|参加|去|要)|还有")
_ARE_ALL = phrase(
    "检查员(?:就|只)?(?:是|有|用|：)|[由让派请][^，。]{2,30}(?:负责|[去来]?查)|[只就][排派让用]"
)


def who_inspects(words: str, so_far: Sequence[str], everybody: Sequence[str]) -> Values:
    """黎喆不要排; 检查员是赵明远、方一鸣: those who are to inspect; nothing where the words do not say."""
    clauses = re.split("[，,。；;]", words)
    named = [name for name in everybody if name in words]
    out = [name for name in named if any(name in one and _IS_LEFT_OUT.search(one) for one in clauses)]
    others = [name for name in named if name not in out]
    if others and _ARE_ALL.search(words):
        return {INSPECTORS: others}
    added = others if _IS_ADDED.search(words) else []
    if not others and _IS_LEFT_OUT.search(words):
        out = named
    return (
        {INSPECTORS: [name for name in everybody if name in (*so_far, *added) and name not in out]}
        if out or added
        else {}
    )


_STILL_TO_COME = phrase(
    f"(?:{DAY}|{PART})*(?:再[去查看](?!{BRANCH})|还没[去查看](?=$|[，。；呢 ])|只[看查]了一半)"
)


def is_still_to_come(said: Said, branch: object) -> bool:
    """八支部查完了，十一支部下午再去"""
    marks = [one for one in re.finditer(BRANCH, said.text) if said.marks.value(one[0]) == branch]
    return len(marks) == 1 and _STILL_TO_COME.match(said.text, marks[0].end()) is not None
