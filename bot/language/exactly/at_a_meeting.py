"""能带小孩吗; 可以线上参加吗; 记录谁签字: what people want to know of being at a meeting (by_its_point.py)."""

from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, anybody, by_gist
from bot.language.exactly.plain_questions import MINUTES
from bot.language.intents import Intent
from bot.language.marking.said import reading
from bot.language.phrase import phrase

UP_TO_THE_BRANCH, FROM_AFAR = "up to the branch", "from afar"
_ASKED = "(?:[吗么不嘛]|行[吗不]行?|可以[吗不])[啊呀？?。]*$"
_MAY = "(?:能|可以|能不能|可不可以)"
_LEAVE = "^(?!.*(?:假|告诉|转告|说一声|表决|选举|培训|(?<!能)不能|只能))"

POINTS = (
    ItsPoint(
        phrase(f"{_LEAVE}.*{_MAY}带着?(?:小孩|孩子|娃|小朋友|家属|家人)[一起去来参加]*(?:{_ASKED}|$)"),
        anybody,
        by_gist(Intent.QUERY_RULE, UP_TO_THE_BRANCH),
    ),
    ItsPoint(
        phrase(f"{_LEAVE}[^，。]*{_MAY}(?:线上|视频|远程|连线)(?:参加|参会|听)(?:{_ASKED}|$)"),
        anybody,
        by_gist(Intent.QUERY_RULE, FROM_AFAR),
    ),
    ItsPoint(
        phrase(f"{_LEAVE}[^，。]*(?:学习|会|党课|活动)我?{_MAY}?(?:早点儿?|提前|先)走{_ASKED}"),
        anybody,
        by_gist(Intent.QUERY_RULE, "lateness"),
    ),
    ItsPoint(
        phrase(
            f"^[^，。0-9]{{0,5}}会议?的?记录(?:[要用得]?(?:谁|哪些人)来?签字?[啊呀？?]*$|(?:[要用]|需要)签[字名]{_ASKED}|[要用]不[要用]签[字名])"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, MINUTES),
    ),
    ItsPoint(
        phrase(
            f"^(?:民主评议|组织生活会)我?(?:[要得用]|需要)(?:写|准备)(?:材料|发言稿|[啥什]么?)(?:{_ASKED}|[啊呀？?]*$)"
        ),
        lambda speaker: not speaker.roles,
        lambda said: reading(
            Intent.QUERY_RULE, what="what_it_is", event=said.event_code(), **{GIST: "what_it_is"}
        ),
    ),
)
