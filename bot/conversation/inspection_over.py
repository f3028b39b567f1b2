"""四季度检查可以结束了: an inspection ends by itself, branch by branch; he is told what it still waits for."""

from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.language.intents import Intent, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.marks import BRANCH
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

HOW = "没有登记：检查不用另外结束。每个支部由检查员说“查完了”，再由专职副书记说“签发检查结果”。"


def to_be_ended(message: Message, said: Said, _work: Work) -> Understanding | None:
    is_meant = (
        message.sender.roles and message.intent is Intent.OPEN_INSPECTION and "what" not in message.slots
    )
    if not is_meant or not said.says(ProblemCue.ENDS_AN_INSPECTION) or said.first(BRANCH) is not None:
        return None
    return Understanding((*noted(HOW).readings, reading(Intent.QUERY_MISSING, duty="inspection", branch=ALL)))
