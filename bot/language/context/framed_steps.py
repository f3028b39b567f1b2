"""下周计划：1号完成，2号完成; …，以上是草稿: what stands before or behind a row of steps may hold for all of them [decision 193].

Each step is plain by itself, and what a heading can be is past counting. So it is the harmless words that are known.
"""

import re

from bot.language.intents import Intent, Reading, Slots
from bot.language.marking.days import Tense
from bot.language.marking.items import as_items
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PART
from bot.language.marking.said import Said, reading
from bot.language.marking.turns import CLAUSE, OH, PAUSE
from bot.language.phrase import phrase
from bot.language.pruning.one_by_one import STEPS
from bot.language.pruning.step_words import A_STEP

_HARMLESS = phrase(
    f"{A_STEP.pattern}|请?假|补学|申请|问题|整改|清单|材料|照片|审[批核]|[核复]查|[复经]核|核[实对]|结果|情况|如下|以下|同志|刚才?|已经?"
    f"|看[了过完]|收到|知道|一?下|报告|汇报|批复|麻烦|你好|可以|予以?|没问题|{NUMBER}|[两几俩][个条]?|[{PAUSE}{OH}：、（）【】.我们的了都也就把给这那个条项人份好行不经请]"
)
_OF_THEM_ALL = phrase(
    "[（ ]?(?:以上|上[面述]|这些?都?只?是)|.*(?:草稿|目标|供参考)|.{0,4}我.{0,4}(?:还没|去[核看查]|再[定看])|.*前报我"
)
_WHICH_LEAVE = phrase(f"(?:{DAY}{PART}?(?=的|{EVENT}|请假|：)的?{EVENT}?|{EVENT}(?=的|请假|：))")
_WHOSE_VIEW = phrase(f"{NAME}[^，。：假]{{0,3}}(?:建议|提议|意见|想法|觉得|认为|报上?来的)")
_ON_LEAVE = (Intent.APPROVE, Intent.REFUSE)


def under_its_heading(said: Said, step: Reading) -> Reading:
    """二支部：1号通过，2号通过; 明天的：张明同意，孙涛不同意: the second is of that branch or day, too."""
    heading, _ = _frame(said, step)
    told, _ = _lent(said, heading, step)
    return Reading(step.intent, {**told, **step.slots})


def stands_in_a_frame(said: Said, step: Reading) -> bool:
    heading, behind = _frame(said, step)
    _, rest = _lent(said, heading, step)
    return bool(_HARMLESS.sub("", rest)) or any(_OF_THEM_ALL.match(said.marks.plain(one)) for one in behind)


def _frame(said: Said, step: Reading) -> tuple[str, list[str]]:
    """What stands before the first of several, and the clauses behind the second that begin with no further one."""
    text, whose = (as_items(said).text, ITEM) if "item" in step.slots else (said.text, NAME)
    each = list(re.finditer(whose, text)) if step.intent in STEPS else []
    if len(each) < 2:
        return "", []
    whose_view = _WHOSE_VIEW.match(text, each[0].start())
    behind = CLAUSE.findall(text, each[1].start())[1:]
    return text[: whose_view.end() if whose_view else each[0].start()], [
        one for one in behind if not re.match(whose, one)
    ]


def _lent(said: Said, heading: str, step: Reading) -> tuple[Slots, str]:
    """What a heading tells of which they are, where nothing else does; and the rest of it."""
    if "item" in step.slots:
        is_of_all = len(re.findall(BRANCH, said.text)) == 1 and re.search(BRANCH, heading)
        branch = said.part(heading).branch_name() if is_of_all else None
        return reading(step.intent, branch=branch).slots, re.sub(BRANCH, "", heading)
    which = _WHICH_LEAVE.search(heading) if step.intent in _ON_LEAVE else None
    if which is None or re.search(f"{DAY}|{EVENT}", said.text.replace(which[0], "", 1)):
        return {}, _WHICH_LEAVE.sub("", heading) if which else heading
    part = said.part(which[0])
    told = reading(step.intent, date=part.glance(Tense.FUTURE), event=part.event_code())
    return told.slots, heading.replace(which[0], "")
