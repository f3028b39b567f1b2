"""明天要交个人小结，我的学时多少: what is told before a question lends it no day, no name and no problem [decision 217]."""

from bot.language.context.headings import WANTS_IT
from bot.language.marking import mood
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, ITEM, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, SLIPS
from bot.language.phrase import phrase

LONGEST, A_SENTENCE = 90, 6
OF_THE_YEAR = phrase(
    "学时|志愿|得分|扣分|分数|(?:几|多少)分(?!钟)|排名|排第|名次|位列|[逾超]期|签收|待办|延期申请|号的情况"
)
"""What is asked of no one session, so that none that is mentioned is meant."""
_WANTS = phrase(f"{WANTS_IT.pattern}|列出|调给我|确认一?下|拿来|告诉我")
_COULD_LEND = phrase(f"{DAY}|{PERIOD}|{NAME}|{ITEM}")
_SAYS_WHOSE = phrase(f"[我咱]|本人|本支部|支部|全院|谁|哪些|{NAME}|{BRANCH}|{ITEM}|{DAY}")
_POINTS_BACK = phrase("[他她它]|那|这[个些样次条]|其中|当[天月时]|期间|的话|影响|算|加上|会不会")


def the_question_alone(said: Said) -> str:
    """From the first clause that asks; empty where that needs what went before, or nothing went before it."""
    if len(said.words) > LONGEST or said.has(SLIPS) or mood.supposes(said.words):
        return ""
    clauses = CLAUSE.findall(said.text)
    first = next((at for at, one in enumerate(clauses) if _asks(said.marks.plain(one))), 0)
    told, asked = said.part("".join(clauses[:first])), said.part("".join(clauses[first:]))
    is_a_story = (
        told.has(_COULD_LEND) and "党费" not in told.words and len(ANY_MARK.sub("", told.text)) > A_SENTENCE
    )
    stands_alone = OF_THE_YEAR.search(asked.words) and asked.has(_SAYS_WHOSE) and not asked.has(_POINTS_BACK)
    return asked.words if is_a_story and stands_alone else ""


def _asks(clause: str) -> bool:
    return mood.asks(clause) or _WANTS.search(clause) is not None
