"""开党员大会学习党章; 讨论五星申报: what a meeting deals with is its topic, and no deed of its own [decision 164]."""

import re

from bot.domain.activity import Event
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME, Marks
from bot.language.phrase import phrase

_A_FORMULA = "两个(?:确立|维护|结合)|三个务必|四个(?:意识|自信|全面)|五个必须|六个坚持|七个有之|四下基层|一岗双责|三严三实"
"""Their numbers count nobody."""
_MAY_BE_A_FORMULA = phrase(
    f"(?:(?<=[学习讲])|(?<=[学习讲{EVENT[1:-1]}]了))(?:{NUMBER}|[一三四])[一-鿿]{{3}}(?=[，。； ]|$|{LENGTH})"
)
_IS_A_SUBJECT = phrase(
    "[^了也都没改再还就不《]*(?:案例|制度|标准|建议|经验|教育|双责|解纷|通报|规范|议题|办法|意见|细则|纲要|读本|事迹|知识|文件)"
)
_IS_A_TEACHING = phrase(
    f".*(?:党章|[^办想看没无方普执]法|法典|史|[^参]观|生产力|精神|思想|条例|准则|规定|规划|报告|讲话|贺词|责任制|论述|{_A_FORMULA})"
)
_IS_OF_THE_STUDY = phrase(
    "[了也都没再还就不《我你吗呢吧]|改(?!革)|正常|取消|[暂先]停|停一|推[迟到]|往后|提前|[挪放并][到在]|请假|一[起块并]|合并|同时|结束|时[间长]|地点|材料|笔记|全到|[应实]到|小时|钟头|分钟$|通知|另行|如期|照|按|[在由]|进行|安排|顺|延|全员|参加|为主|后$"
)
"""开支委会，学习照常进行 tells of the study."""
_WHAT_IS_STUDIED = phrase(
    f"(?<=[开了]{EVENT}，)(?P<verb>{EVENT})(?![的完是在和跟、]|内容|主题)(?P<topic>(?:(?!{DAY}|{PART}|{TIME}|{NAME})[^，。；： ]){{4,20}})(?=[，。；]|$)"
)
_STUDIED_AT_IT = phrase(
    f"(?P<meeting>{EVENT})，?(?P<verb>{EVENT})(?P<topic>(?:(?!{DAY}|{PART}|{TIME}|{NAME})[^，。；： ]){{2,20}})(?=[，。； ]|$)"
)
_A_DEED_DEALT_WITH = phrase(
    f"(?P<before>^[^。研讨学]*{EVENT}(?:，全到|，都到了)?)，?(?:研究|讨论)了?(?P<words>换届|[^，。 ]{{2,3}}申报|{PERIOD}的?{EVENT}安排)(?=[，。]|$)"
)
"""讨论五星申报 applies for nothing."""
_TELLS_OF_NO_MEETING = phrase(
    "^[^会课日]*(?:通知|提醒|告诉|转告|说|交)|问题|整改|检查|发现|未(?![到来参])|没有?(?![到来参去])|缺少|[吗几哪]|学习(?:报告|制度|规定)"
)
"""The words of a notice, a finding or a question stay as they are."""
MAY_HAVE_ONE = f"[会课日]，?学习|{_A_FORMULA}|(?:研究|讨论).{{0,8}}(?:换届|申报|安排)"


def as_its_topic(text: str, marks: Marks) -> str:
    is_no_report = _TELLS_OF_NO_MEETING.search(marks.plain(text))
    text = _WHAT_IS_STUDIED.sub(lambda found: _behind_a_pause(found, marks), text)
    if is_no_report:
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


def _behind_a_pause(found: re.Match[str], marks: Marks) -> str:
    """开支委会，学习请假制度: no second meeting, and no leave."""
    topic = marks.plain(found["topic"])
    is_planned = re.match("下|[明后]天", marks.plain(found.string)) is not None
    may_be_any = is_planned and not _IS_OF_THE_STUDY.search(topic)
    is_its_topic = marks.plain(found["verb"]) == "学习" and (may_be_any or _IS_A_SUBJECT.fullmatch(topic))
    return f"主题：{topic}" if is_its_topic else found[0]


def _at_that_meeting(found: re.Match[str], marks: Marks) -> str:
    """开党员大会学习党章 is one meeting."""
    topic = marks.plain(found["topic"])
    is_a_meeting = marks.value(found["meeting"]).event not in (None, Event.FRIDAY_STUDY)
    is_its_topic = is_a_meeting and marks.plain(found["verb"]) == "学习" and is_a_subject(topic)
    return f"{found['meeting']}，主题：学习{topic}" if is_its_topic else found[0]


def _as_a_title(found: re.Match[str], marks: Marks) -> str:
    words = marks.plain(found[0])
    return f"《{words}》" if re.fullmatch(_A_FORMULA, words) else found[0]
