"""那就25号下午三点吧; 学监察法; 加个议题：…: what an officer settles of the meeting that he has just asked about [decision 144]."""

import re

from bot.language.marking.agenda import is_a_subject
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WELL = "(?:[那就好行，。 ]|我们|咱们?)*"
_WHEN = f"(?:{DAY}|{PERIOD})(?:{DAY}|{PART}|{TIME})*"
_ITS_TIME = phrase(
    f"{_WELL}(?:(?:安排|[定放排])[在到]?|我|{NAME})?(?P<when>{_WHEN})(?P<room>在[^，。]{{1,8}}[室厅])?(?:再?[开上搞](?:{NUMBER}[次个])?|举行|(?:我|{NAME})?来?讲)?吧?"
    f"(?:[， ](?P<rest>(?:在?[^，。]{{1,8}}[室厅]|(?:我|{NAME})来?主?讲)吧?))?"
    f"(?:，(?P<topic>(?:{EVENT}|研究|讨论|传达)(?:(?!{DAY}|{TIME}|{EVENT}|{NAME})[^，。了请没不改]){{4,30}}))?。?"
)
_IS_A_TOPIC = phrase("学习(?![日也就的照])|研究|讨论|传达")
_I_LECTURE = phrase("我[^，。]*讲")
_A_TOPIC = f"(?P<topic>(?:(?!{DAY}|{TIME}|{LENGTH}|[请没不]).){{2,30}}?)吧?。?"
_ITS_TOPIC = phrase(
    f"{_WELL}(?:主题|内容|议题|题目)就?(?:[是：]|定(?![了好下])[为成]?|[改换][成为]){_A_TOPIC}"
)
_WHAT_IS_STUDIED = phrase(f"{_WELL}学(?![习了过完的时啥什不]){_A_TOPIC}")
_ONE_MORE = phrase(
    f"{_WELL}(?:再?加上?.?[个项条](?:议题[，： ]?|(?=讨论|研究|学习|传达))|议题再?加上?(?:.?[个项条])?[，： ]?)(?P<topic>[^，。]{{4,30}}?)吧?。?"
)
_MAY_BE_A_PROBLEM = phrase("[0-9]{1,2}号。?")


def to_be_held(said: Said, meeting: str) -> str:
    """The sentence that plans the `meeting`; empty where more is said than when, where, on what and who is to lecture."""
    found = None if said.asks or _MAY_BE_A_PROBLEM.fullmatch(said.words) else _ITS_TIME.fullmatch(said.text)
    day = said.aside().part(found["when"]).glance(Tense.FUTURE) if found else None
    if found is None or (day and day <= said.today) or (day and not _is_ahead(said)):
        return ""
    lecturer = said.speaker if _I_LECTURE.search(said.words) else next(iter(said.known()), None)
    room = said.plain(found["room"] or found["rest"] or "") if "讲" not in (found["rest"] or "") else ""
    told = (f"计划{said.plain(found['when'])}开{meeting}", room, f"{lecturer.name}主讲" if lecturer else "")
    topic = said.plain(found["topic"] or "")
    if topic and not _IS_A_TOPIC.match(topic):
        return ""
    return "，".join(filter(None, (*told, topic and f"主题是{topic}")))


def is_one_more(said: Said) -> bool:
    """那下周一再开一次, though none is lacking."""
    return (
        "再开" in said.words or said.words.startswith(("那就定", "定到", "定在"))
    ) and _ITS_TIME.fullmatch(said.text) is not None


NEAR = 45
_SETTLES = phrase("那就|安排|[定放排][在到]|来讲")


def _is_ahead(said: Said) -> bool:
    """15号, said on the 17th, tells when it was held; 那就15号 does not."""
    if _SETTLES.search(said.words):
        return True
    past, coming = (said.glance(tense) or said.today for tense in (Tense.PAST, Tense.FUTURE))
    return past == coming or (coming - said.today).days <= min(NEAR, (said.today - past).days)


def says_what_to_study(said: Said) -> bool:
    return not said.asks and _WHAT_IS_STUDIED.fullmatch(said.text) is not None and "了" not in said.words


def its_topic(said: Said, known: str, *, is_a_study: bool) -> str:
    """As it is to be from now on; empty where nothing is said of it."""
    if said.asks:
        return ""
    if more := _ONE_MORE.fullmatch(said.text):
        return "、".join(filter(None, (known, said.plain(more["topic"]))))
    found = _ITS_TOPIC.fullmatch(said.text) or (_WHAT_IS_STUDIED.fullmatch(said.text) if is_a_study else None)
    return said.plain(found["topic"]) if found else ""


_STUDIED_THEN = phrase(f"{DAY}{PART}?(?:我们|咱们)?(?P<words>.+?)。?")


def to_be_studied(said: Said) -> str:
    """明天学习党章: its topic."""
    found = _STUDIED_THEN.fullmatch(said.text)
    before, _, topic = said.marks.plain(found["words"] if found else "").partition("学习")
    is_one = (
        not before
        and is_a_subject(topic.strip("《》"))
        and not re.search("[，。：； ]|主题|内容|^[学讲]", topic)
    )
    return topic.strip("《》") * (is_one and not said.known() and said.time() is None)


_IS_DONE_AT_IT = "(?:[去到][^，。]{2,8})?(?:慰问|走访|参观|旁听|观看|重温|开展|组织|送法|普法|报到|过政治生日|祭扫|瞻仰|义务|植树|捐)[^，。 ]{0,14}"
_A_THEME_DAY = phrase(
    f"主题党日(?:活动)?，?(?P<after>{_IS_DONE_AT_IT})。?|(?:我们|支部|打算|计划|准备)*(?P<before>{_IS_DONE_AT_IT})，(?:作为|算)主题党日。?"
)
_IS_MORE_THAN_THAT = phrase("[我你吗么呢不没谁哪啥几了]|假|取消|改|推迟|通知|提醒|照片|材料|方案")


def of_a_theme_day(said: Said) -> str:
    """25号主题党日慰问困难党员: what is to be done at it."""
    words = said.marks.plain(re.sub(f"(?:{DAY}|{PART}|{TIME})+", "", said.text, count=1))
    found = _A_THEME_DAY.fullmatch(words) if said.names_a_day() and not said.known() else None
    topic = (found["after"] or found["before"]) if found else ""
    return topic * (not _IS_MORE_THAN_THAT.search(topic) and _is_ahead(said))
