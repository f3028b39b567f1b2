"""我自学几小时了; 我在哪个组: a member's questions of his own that resemble those of the branch (by_its_point.py)."""

from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, anybody, by_gist
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

OWN_STUDIES, SERVICE_TO_COME, OWN_GROUP = "own_studies", "service_to_come", "own_group"
_ONE_QUESTION = "^(?!.*(?:[，。？ ].*(?:提醒|谈[心话]|党费|志愿|请?假|补学)|支部|[谁他她]|大家|我们|怎么|咋|如何|算不?算?学时|算[吗不]))"


def _own_studies(said: Said) -> Reading:
    return reading(
        Intent.QUERY_OWN, what=OWN_STUDIES, period=said.aside().span(Tense.PAST), **{GIST: OWN_STUDIES}
    )


POINTS = (
    ItsPoint(
        phrase("^(?!.*[谁他她]).*(?:(?:有没有|有哪些)(?:学习)?需?要补(?![登记录签交])|落了几[次回]学习)"),
        lambda speaker: not speaker.offices and not speaker.roles,
        lambda _said: reading(Intent.QUERY_OWN, what="make_up"),
    ),
    ItsPoint(
        phrase(
            f"{_ONE_QUESTION}(?!.*(?:集中|规定|要求|要自学|导|表|[删撤改]))(?:.*自学[^，。]{{0,5}}(?:记录|明细|[列查看]一?[下看]|列出|几[次个条小]|多[少久长]|哪些|哪几)"
            "|.*[列查看]一?[下看][^，。]{0,6}自学|(?:.*[，。 ])?[查看]我的自学。?$|那?我?的?自学的?呢)"
        ),
        anybody,
        _own_studies,
    ),
    ItsPoint(
        phrase(
            "^(?!.*(?:[谁哪]|登记|记上|[没未]参加|了几|过几))(?=.*志愿).*(?:有(?:没有|啥|什么)?|还有)[^，。]{0,6}(?:活动|志愿服务)[^，。]{0,6}(?:[能可]以?[^，。]{0,4}(?:参加|报名|去)|安排)"
        ),
        lambda speaker: not speaker.roles,
        by_gist(Intent.QUERY_OWN, SERVICE_TO_COME),
    ),
    ItsPoint(
        phrase("^(?:今年)?志愿(?:服务)?(?:[做去]了|参加了)?(?:几|多少)[次回]了?[啊呀？?。]*$"),
        lambda speaker: not speaker.offices and not speaker.roles,
        by_gist(Intent.QUERY_OWN, "own_service"),
    ),
    ItsPoint(
        phrase(
            "我(?:自己|本人)?(?:是|在|属于|分在|编在)+(?:哪一?个|第?几|第?[一二三1-3]党?小?组?还是第?[一二三1-4])党?小?组[的呀啊呢]*(?:[，？ ]组长是[^，。？]{1,6})?[？?。]*$"
        ),
        anybody,
        by_gist(Intent.WHOAMI, OWN_GROUP),
    ),
    ItsPoint(
        phrase("^(?:请问)?我(?:个人|自己)?(?:现在|今年)?(?:是|有|能评)?几颗?星级?了?[啊呀？?。]*$"),
        lambda speaker: not speaker.offices and not speaker.roles,
        by_gist(Intent.QUERY_OWN, "own_points"),
    ),
    ItsPoint(
        phrase("我(?![们组])[^，。]{0,6}(?:参学|到会|出勤)率"),
        lambda speaker: not speaker.offices,
        lambda said: reading(Intent.QUERY_OWN, what="all", period=said.aside().span(Tense.PAST)),
    ),
    ItsPoint(
        phrase("(?:任务|该[做办干]的)[^，。]{0,4}都(?:齐|完成|[做办干]完)"),
        lambda speaker: not speaker.offices and not speaker.roles,
        lambda _said: reading(Intent.QUERY_TODO),
    ),
)
