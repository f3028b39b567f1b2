"""总结了上周的主题党日; 在党校学习; 地点302: what would be a mark, and is part of a topic, a place or a reason [decision 79]."""

import re

from bot.language.marking import agenda
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD, Marks
from bot.language.phrase import many_ways, phrase

LONGEST = 200
"""These patterns look from each mark to the end: in pasted minutes that would take long."""

_LOOKED_BACK_ON = phrase(
    f"(?P<before>{EVENT}.*[，。 ](?:会上|还)?(?:总结了?|回顾了?|点评了?|商量了))(?P<words>(?:{DAY}|{PERIOD})的{EVENT})(?=[，。 ]|$)"
)
_HOW_IT_HAS_GONE = phrase(
    f"(?P<before>{EVENT}.*[，。 ](?:总结|回顾|点评)了?)(?P<words>(?:{PERIOD}的?)?{EVENT})(?=情况|工作|成效)"
)
_OFF_DUTY = phrase(f"(?P<before>{EVENT}[^“]*?)(?P<words>{LENGTH})(?=[以之]?外(?![出勤地]))")
_ITS_PLAN = phrase(f"(?P<before>{EVENT}.*(?:议|研究|讨论|商量)[^，。]*)(?P<words>{EVENT})(?=计划|方案)")
_ITS_ARRANGEMENTS = phrase(
    f"(?P<before>{EVENT}.*(?:研究|讨论|商量)了|[主议]题[是为：](?:研究|讨论|商量)了?)"
    f"(?P<words>(?:(?:{DAY}|{PERIOD})的?)?{EVENT})(?=的?(?:安排|事宜|方案|筹备|准备)(?:工作)?(?:[，。 ]|$))"
)
_A_POINT_OF_ITS_AGENDA = phrase(
    f"(?P<before>(?:[一二三四五]|{NUMBER})是(?:研究|讨论)?)"
    f"(?P<words>(?:{PERIOD}的?)?{EVENT})(?=的?(?:安排|事宜|方案|筹备|准备|计划))"
)
_WHO_NOTED_A_TALK = phrase(f"(?P<before>^(?!.*{EVENT}).*谈话对象.*记录人[：是]?)(?P<words>{NAME})")
_IN_BETWEEN = phrase(f"(?P<before>{DAY}.*{DAY}.*[中期]间的?那?(?:{NUMBER}|几)个)(?P<words>{DAY})")
"""4号走16号回，中间那两个周五: no third day."""
_STUDY_ELSEWHERE = phrase(
    f"(?P<before>{DAY}[到至~-]{DAY}[^，。]{{0,8}}(?:党校|学院|外地|外出))(?P<words>{EVENT})"
)
_A_BRANCHS_ROOM = phrase(f"(?P<before>在)(?P<words>{BRANCH})(?=的?(?:党员)?(?:活动室|会议室))")
_A_ROOMS_NUMBER = phrase(f"(?P<before>地点[是在：]?)(?P<words>{NUMBER})(?=室?(?:[，。 ]|$))")
_ITS_NEW_TOPIC = phrase(f"(?P<before>(?:主题|题目|议题|内容)[改换][成为])(?P<words>{EVENT})(?=[^，。； ])")
_ITS_TOPIC = phrase(f"(?P<before>{EVENT}.*(?:主题|议题)[是为])(?P<words>{EVENT})(?=[^，。； ])")
_COUNTS_NOBODY = phrase(f"(?P<before>)(?P<words>{NUMBER})(?=小时|周年|点半课堂)")
_A_PLACE = (
    "(?:[大小中]|数字|科技|视频|党员)?(?:法庭|审判庭|会议室|调解室|活动室|报告厅)|庭(?![审长前后])|馆|地铁"
)
_ITS_NUMBER = phrase(f"(?P<before>(?<![定排放改现])在|去|地点[是在：]?)(?P<words>{DAY})(?={_A_PLACE})")
_AT_ANOTHER_MEETING = phrase(
    f"(?P<before>{EVENT}.*{NAME}[去在要]?(?:开|参加|党校))(?P<words>{EVENT})(?=请假|没[来到]|未到|，(?:{NAME}|其[他余]))"
)
"""张明开审委会没来: it is his reason."""
_WHERE_THEY_MAY_BE = (
    (
        phrase(f"[在去点是：](?:[0-9]{{1,2}}号|[一二三四五六七八九]号|[0-9]-[0-9]{{2}})(?:{_A_PLACE})"),
        _ITS_NUMBER,
    ),
    (phrase("24小时|小时[以之]外|周年|点半课堂"), _COUNTS_NOBODY),
    (phrase("[题容][改换][成为]学习"), _ITS_NEW_TOPIC),
    (phrase("题[是为]学习"), _ITS_TOPIC),
    (phrase("总结|回顾|点评|商量了"), _LOOKED_BACK_ON),
    (phrase("总结|回顾|点评"), _HOW_IT_HAS_GONE),
    (phrase("小时[以之]?外"), _OFF_DUTY),
    (phrase("的学习(?:计划|方案)"), _ITS_PLAN),
    (phrase("(?:研究|讨论|商量).{3,14}(?:安排|事宜|方案|筹备|准备)"), _ITS_ARRANGEMENTS),
    (
        phrase("(?:研究|讨论|商量|议题).{0,8}一是.{2,80}(?:安排|事宜|方案|筹备|准备|计划)"),
        _A_POINT_OF_ITS_AGENDA,
    ),
    (phrase("谈话对象.*记录人"), _WHO_NOTED_A_TALK),
    (phrase("[中期]间"), _IN_BETWEEN),
    (phrase("(?:党校|学院|外地|外出)学习.*假|假.*(?:党校|学院|外地|外出)学习"), _STUDY_ELSEWHERE),
    (phrase("支部的?(?:党员)?(?:活动室|会议室)"), _A_BRANCHS_ROOM),
    (phrase("地点[是在：]?[0-9]{3}"), _A_ROOMS_NUMBER),
)
"""What the plain words must have, and what is then looked for among the marks."""
_ELSEWHERE = "审委会|法官会议|家长会|党校学习"
_MAY_BE = many_ways(
    "|".join(
        [
            *(one.pattern for one, _ in _WHERE_THEY_MAY_BE),
            agenda.MAY_HAVE_ONE,
            _ELSEWHERE,
            "，(?:主要)?[聊谈][了的]|谈了.{0,6}，(?:主要)?[说讲]了",
            "题目",
        ]
    )
)

_WHAT_WAS_TALKED_OF = phrase(
    f"(?P<before>{NAME}[^，。]{{0,4}}谈[^，。]{{0,4}}，(?:主要)?[聊谈](?:了|的是))(?![^，。]*(?:[找跟和又也谈聊]|还有))(?P<words>[^，。{LENGTH[1:-1]}]{{0,6}}(?:{DAY}的|{NAME}[^，。、和跟{LENGTH[1:-1]}]{{2}}))"
)
"""和孙涛谈心，聊了王院长交办的案子: no second partner, and not its day."""
_WHAT_IT_WAS_ABOUT = phrase(
    f"([找和跟与]{NAME}(?:同志)?谈了[^，。]{{0,3}})，(?:主要)?[说讲]了[^，。]*{EVENT}[^，。]*(?:，(?:[他她]|答应|表示)[^，。]*)*(?=。?$)"
)
"""找郑一帆谈了，说了上周五学习缺席的事，他答应补学: nothing of it is kept, and it changes no record."""
_ITS_TITLE = phrase(f"(?P<before>{DAY}[^。]{{0,24}}，题目[是：叫])(?P<words>[^，。 ]{{2,20}})")


def with_topics_as_words(text: str, marks: Marks) -> str:
    words = marks.plain(text) if len(text) <= LONGEST else ""
    if not _MAY_BE.search(words):
        return text
    text = _WHAT_IT_WAS_ABOUT.sub(r"\1", text)
    text = _WHAT_WAS_TALKED_OF.sub(lambda found: found["before"] + marks.plain(found["words"]), text)
    text = _ITS_TITLE.sub(
        lambda found: found["before"] + re.sub(DAY, lambda day: marks.plain(day[0]), found["words"]), text
    )
    for may_be, pattern in _WHERE_THEY_MAY_BE:
        text = pattern.sub(lambda found: _as_words(found, marks), text) if may_be.search(words) else text
    return agenda.as_its_topic(
        _AT_ANOTHER_MEETING.sub(lambda found: _as_his_reason(found, marks), text), marks
    )


def _as_his_reason(found: re.Match[str], marks: Marks) -> str:
    words = marks.plain(found["words"])
    is_one = re.search(_ELSEWHERE, found["before"][-2:] + words)
    return found["before"].removesuffix("参加") + words if is_one else found[0]


def _as_words(found: re.Match[str], marks: Marks) -> str:
    """商量了下周三的主题党日 may well plan it."""
    words = marks.plain(found["words"])
    return found[0] if words.startswith(("下", "明", "后")) else found["before"] + words
