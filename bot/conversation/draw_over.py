"""抽查查完了; 公布随机数: the full-time deputy closes a spot check where he has drawn it."""

from bot.conversation.router import Message
from bot.domain.people import Role
from bot.language.context import scored_words
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.store.work import Work

DRAW_OVER = "draw_over"


def of_the_draw(message: Message, said: Said, _work: Work) -> Understanding | None:
    is_his = Role.FULL_TIME_DEPUTY in message.sender.roles and said.says(ProblemCue.HOW_THE_DRAW_STANDS)
    if is_his or (said.says(ProblemCue.WHO_WAS_DRAWN) and message.sender.roles):  # asking draws nothing
        return Understanding((Reading(Intent.QUERY_MISSING, {"what": "inspectors"}),))
    is_meant = Role.FULL_TIME_DEPUTY in message.sender.roles and scored_words.draw_is_over(said.words)
    return (
        Understanding((Reading(Intent.OPEN_INSPECTION, {"what": DRAW_OVER}),))
        if is_meant and not said.asks
        else None
    )
