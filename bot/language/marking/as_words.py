"""总结了上周的主题党日; 在党校学习; 地点302: what would be a mark, and is part of a topic, a place or a reason [decision 79]."""

import re

from bot.domain.activity import Event
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME, Marks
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
    f"(?P<before>{EVENT}.*(?:研究|讨论|商量)了)(?P<words>(?:{PERIOD}的?)?{EVENT})(?=的?安排(?:[，。 ]|$))"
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
_COUNTS_NOBODY = phrase(f"(?P<before>)(?P<words>{NUMBER})(?=小时|周年|点半课堂)")
_A_PLACE = (
    "(?:[大小中]|数字|科技|视频|党员)?(?:法庭|审判庭|会议室|调解室|活动室|报告厅)|庭(?![审长前后])|馆|地铁"
)
_ITS_NUMBER = phrase(f"(?P<before>(?<![定排放改现])在|去|地点[是在：]?)(?P<words>{DAY})(?={_A_PLACE})")
_WHERE_THEY_MAY_BE = (
    (
        phrase(f"[在去点是：](?:[0-9]{{1,2}}号|[一二三四五六七八九]号|[0-9]-[0-9]{{2}})(?:{_A_PLACE})"),
        _ITS_NUMBER,
    ),
    (phrase("24小时|小时[以之]外|周年|点半课堂"), _COUNTS_NOBODY),
    (phrase("[题容][改换][成为]学习"), _ITS_NEW_TOPIC),
    (phrase("总结|回顾|点评|商量了"), _LOOKED_BACK_ON),
    (phrase("总结|回顾|点评"), _HOW_IT_HAS_GONE),
    (phrase("小时[以之]?外"), _OFF_DUTY),
    (phrase("的学习(?:计划|方案)"), _ITS_PLAN),
    (phrase("(?:研究|讨论|商量)了.{3,12}安排"), _ITS_ARRANGEMENTS),
    (phrase("谈话对象.*记录人"), _WHO_NOTED_A_TALK),
    (phrase("[中期]间"), _IN_BETWEEN),
    (phrase("(?:党校|学院|外地|外出)学习.*假|假.*(?:党校|学院|外地|外出)学习"), _STUDY_ELSEWHERE),
    (phrase("支部的?(?:党员)?(?:活动室|会议室)"), _A_BRANCHS_ROOM),
    (phrase("地点[是在：]?[0-9]{3}"), _A_ROOMS_NUMBER),
)
"""What the plain words must have, and what is then looked for among the marks."""
_A_FORMULA = "两个(?:确立|维护|结合)|三个务必|四个(?:意识|自信|全面)|五个必须|六个坚持|七个有之|四下基层|一岗双责|三严三实"
"""Their numbers count nobody."""
_MAY_BE = many_ways(
    "|".join(
        [
            *(one.pattern for one, _ in _WHERE_THEY_MAY_BE),
            "[会课日]，?学习",
            _A_FORMULA,
            "，(?:主要)?[聊谈][了的]",
            "题目",
            "(?:研究|讨论).{0,8}(?:换届|申报|假制度|安排)",
        ]
    )
)

_WHAT_WAS_TALKED_OF = phrase(
    f"(?P<before>{NAME}[^，。]{{0,4}}谈[^，。]{{0,4}}，(?:主要)?[聊谈](?:了|的是))(?![^，。]*(?:[找跟和又也谈聊]|还有))(?P<words>[^，。{LENGTH[1:-1]}]{{0,6}}(?:{DAY}的|{NAME}[^，。、和跟{LENGTH[1:-1]}]{{2}}))"
)
"""和孙涛谈心，聊了王院长交办的案子: no second partner, and not its day."""
_ITS_TITLE = phrase(f"(?P<before>{DAY}[^。]{{0,24}}，题目[是：叫])(?P<words>[^，。 ]{{2,20}})")
_WHAT_IS_STUDIED = phrase(
    f"(?<=[开了]{EVENT}，)(?P<verb>{EVENT})(?![的完是在和跟、]|内容|主题)(?P<topic>(?:(?!{DAY}|{PART}|{TIME}|{NAME})[^，。；： ]){{4,20}})(?=[，。；]|$)"
)
_IS_A_SUBJECT = phrase(
    "[^了也都没改再还就不《]*(?:案例|制度|标准|建议|经验|教育|双责|解纷|通报|规范|议题|办法|意见|细则|纲要|读本|事迹|知识|文件)"
)


_A_DEED_DEALT_WITH = phrase(
    f"(?P<before>^[^。研讨学]*{EVENT}(?:，全到|，都到了)?)，?(?:研究|讨论)了?(?P<words>换届|[^，。 ]{{2,3}}申报|请销?假制度|{PERIOD}的?{EVENT}安排)(?=[，。]|$)"
)
"""讨论五星申报 applies for nothing."""
_TELLS_OF_NO_MEETING = phrase(
    "^[^会课日]*(?:通知|提醒|告诉|转告|说|交)|问题|整改|检查|发现|未(?![到来参])|没有?(?![到来参去])|缺少|[吗几哪]|学习(?:报告|制度|规定)"
)
"""The words of a notice, a finding or a question stay as they are."""
_STUDIED_AT_IT = phrase(
    f"(?P<meeting>{EVENT})，?(?P<verb>{EVENT})(?P<topic>(?:(?!{DAY}|{PART}|{TIME}|{NAME})[^，。；： ]){{2,20}})(?=[，。； ]|$)"
)
_MAY_BE_A_FORMULA = phrase(
    f"(?:(?<=[学习讲])|(?<=[学习讲{EVENT[1:-1]}]了))(?:{NUMBER}|[一三四])[一-鿿]{{3}}(?=[，。； ]|$|{LENGTH})"
)
_IS_A_TEACHING = phrase(
    f".*(?:党章|[^办想看没无方普执]法|法典|史|[^参]观|生产力|精神|思想|条例|准则|规定|规划|报告|讲话|贺词|责任制|论述|{_A_FORMULA})"
)
_IS_OF_THE_STUDY = phrase(
    "[了也都没再还就不《我你吗呢吧]|改(?!革)|照[常旧]|正常|取消|[暂先]停|停一|顺延|推[迟到]|往后|提前|[挪放并][到在]|请假|一[起块并]|合并|同时|结束|时[间长]|地点|材料|笔记|全到|[应实]到|小时|钟头|分钟$|通知|另行|如期|照|按|[在由]|进行|安排|顺|延|全员|参加|为主|后$"
)
"""开支委会，学习照常进行 tells of the study."""


def with_topics_as_words(text: str, marks: Marks) -> str:
    words = marks.plain(text) if len(text) <= LONGEST else ""
    if not _MAY_BE.search(words):
        return text
    text = _WHAT_WAS_TALKED_OF.sub(lambda found: found["before"] + marks.plain(found["words"]), text)
    text = _ITS_TITLE.sub(
        lambda found: found["before"] + re.sub(DAY, lambda day: marks.plain(day[0]), found["words"]), text
    )
    for may_be, pattern in _WHERE_THEY_MAY_BE:
        text = pattern.sub(lambda found: _as_words(found, marks), text) if may_be.search(words) else text
    text = _WHAT_IS_STUDIED.sub(lambda found: _as_its_topic(found, marks), text)
    if _TELLS_OF_NO_MEETING.search(words):
        return text
    text = _A_DEED_DEALT_WITH.sub(
        lambda found: f"{found['before']}，主题：{marks.plain(found['words'])}", text
    )
    text = _STUDIED_AT_IT.sub(lambda found: _at_that_meeting(found, marks), text)
    return _MAY_BE_A_FORMULA.sub(lambda found: _as_a_title(found, marks), text)


def is_a_subject(words: str) -> bool:
    """Of study, by how it ends."""
    is_one = _IS_A_SUBJECT.fullmatch(words) or _IS_A_TEACHING.fullmatch(words)
    return (
        bool(is_one)
        and not _IS_OF_THE_STUDY.search(words)
        and not re.search("^[的日前后完时是有先]|[谁啥哪几么]|[要带发拿]|提醒|大家|[^科哲法]学|讨论", words)
    )


def _at_that_meeting(found: re.Match[str], marks: Marks) -> str:
    """开党员大会学习党章 is one meeting."""
    topic = marks.plain(found["topic"])
    is_a_meeting = marks.value(found["meeting"]).event not in (None, Event.FRIDAY_STUDY)
    is_its_topic = is_a_meeting and marks.plain(found["verb"]) == "学习" and is_a_subject(topic)
    return f"{found['meeting']}，主题：学习{topic}" if is_its_topic else found[0]


def _as_a_title(found: re.Match[str], marks: Marks) -> str:
    words = marks.plain(found[0])
    return f"《{words}》" if re.fullmatch(_A_FORMULA, words) else found[0]


def _as_words(found: re.Match[str], marks: Marks) -> str:
    """商量了下周三的主题党日 may well plan it."""
    words = marks.plain(found["words"])
    return found[0] if words.startswith(("下", "明", "后")) else found["before"] + words


def _as_its_topic(found: re.Match[str], marks: Marks) -> str:
    """开支委会，学习请假制度: no second meeting, and no leave."""
    topic = marks.plain(found["topic"])
    is_planned = re.match("下|[明后]天", marks.plain(found.string)) is not None
    may_be_any = is_planned and not _IS_OF_THE_STUDY.search(topic)
    is_its_topic = marks.plain(found["verb"]) == "学习" and (may_be_any or _IS_A_SUBJECT.fullmatch(topic))
    return f"主题：{topic}" if is_its_topic else found[0]
