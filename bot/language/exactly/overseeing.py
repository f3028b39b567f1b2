"""What those who look after all branches ask and want of them: 八支部跟三支部比, 我还剩哪几个没跑, 给没开齐的提醒一下."""

from bot.domain import permissions
from bot.domain.people import Office, Role
from bot.language.exactly.gist_slots import is_of_all
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, NAME, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.nudging import spared

_COMPARES = phrase("比|哪个(?:好|高|低|强|差)|哪边[好高低强差]|差在哪|谁(?:高|低|好)|都?多少分|得?分")
_LEFT_TO_VISIT = phrase(
    "(?:还剩|剩下?|还有)[^，。]{0,8}(?:没|未)(?:有)?(?:跑|查|去|检查|看|走)|查完了?(?:几|多少)[个家]"
    "|检查员[^，。]{0,4}(?:没查完|已?查[了完]?几|进度)|检查(?:(?!问题|整改)[^，。]){0,4}(?:哪一?步|进[度展])"
)
_FROM_ONE_TO_ANOTHER = phrase("[一二三四五六七八九十0-9](?:支部)?[到至]第?[一二三四五六七八九十0-9]+党?支部")
_OF_SOME = frozenset({Intent.QUERY_MISSING, Intent.QUERY_ITEMS, Intent.QUERY_STANDING})
_REMINDS = phrase("提醒|催|通知")
_OWED = phrase("没开|没上|未开|缺|欠|没(?:交|开|补|登)?齐|补上|抓紧")
_OF_PROBLEMS = phrase("逾期|超期|整改|延期|销号|宽限")
_OF_PEOPLE = frozenset({"hours", "make_up", "talk", "volunteering", "pledge", "training", "dues"})
_LEADING = frozenset({Office.SECRETARY, Office.DEPUTY_SECRETARY})
_WHY_ITS_PLACE = phrase("(?:怎么|咋|为[啥什何]|凭)[^，。？]{0,4}(?:排|分|星|扣)")
_ITS_POINTS = phrase("(?:几|多少)分")
_TURNOUT = phrase("出勤|考勤|到会率|到会情况")
_WHICH_BRANCHES = phrase("(?:哪些|哪几个|几个|多少个?)党?支部")
_OURS = phrase("我们|咱|本支部|组里")
_ANOTHER_END = phrase(f"(?:检查|督[查察]).{{0,20}}(?:顺?延长?|改|推迟?)[到至]{DAY}")
"""That is done on a page."""
_ANOTHER_INSPECTOR = phrase(
    f"(?:检查人?员|检查任务|{BRANCH}的任务)[^。]{{0,14}}(?:换[为成个人]|改由|(?:调整|更换|变更|改)[为成]{NAME})|{BRANCH}[^。]*去不了[^。]*换{NAME}|{BRANCH}[^。]{{0,6}}(?:换成?|改由){NAME}去?(?:检?查|[。 ]*$)"
)
_WANTS_TO_SEE_THEM = phrase(
    "^请?(?:提供|查询|查看)(?!.*(?:提醒|催|通知))[^，。报前]*整改的?(?:进展|进度|情况)。?$"
)
_REQUESTS = phrase("(?:有没有|有人|有谁|哪些|谁)[^，。？]{0,6}(?:申请延期|延期申请|异议)")
_NOT_SO = phrase("整改|签收|签到|补学|问题清单|[逾超]期|党费")


_HOW_IT_IS = phrase(
    f"(?:看看?一?下?|那)?{BRANCH}(?:现在|今年|最近|目前|的)*(?:是?(?:什么|啥)情况|情况(?:怎么样|咋样|如何)?)[啊呢？。]*"
)
_NUMBERS = phrase("(?<![第一二三四五六七八九十])[一二三四五六七八九十]{1,3}(?=[ 、，和跟]|(?:的)?书记|$)")


def _named(said: Said) -> list[str]:
    """三支部 十一 十九的书记: what follows a branch by its number alone is one, too."""
    found = [one for one in said.values(BRANCH) if isinstance(one, str) and one not in (ALL, OWN)]
    numbers = map(said.branches.called, _NUMBERS.findall(said.words)) if found else ()
    return list(dict.fromkeys([*found, *filter(None, numbers)]))


_OF_EACH = phrase("排(?:个|一?下)?[名序]|[从由]高到低|每个|各个|都列|分支部|低于|不到\\d|哪些")
_SECRETARIES_LECTURE = phrase(
    "(?:哪|谁|几)[^，。]*书记[^，。]{0,4}[没未][^，。]{0,2}[讲上]过?党课|书记[^，。]{0,6}[没未][^，。]{0,2}[讲上]过?党课的有?[哪谁几多]|书记讲党课[^，。]{0,6}(?:哪|谁|情况)"
)
_HOW_IT_WENT = phrase(
    "(?:党建|党务|组织生活|各支部)(?:工作)?的?(?:总体|整体|总的|开展)?(?:情况|概况)|概括一?下|情况(?:小结|概要)|全年情况总结"
)
_RATE_OF_STUDY = phrase(
    "^(?!.*(?:[怎咋]么?[算计]|如何|要求|达标|扣)).*(?:参学率|学习的?(?:出勤|到会)率(?:是?多少|$))"
)
"""How high it is; how it is worked out is a rule."""
_WHO_DROPS_OUT = phrase("(?:哪|谁)[^，。]{0,6}(?:落选|刷下|挤[下掉]|[超排]出名额|名额[之以]?外)")
_HEADS_OF_ALL = phrase("全院.*[应实]到(?:多少|几)|^(?!.*(?:支部|谁|哪)).*全院的?(?:出勤|考勤)情况")
_OF_A_FILE = phrase("导|表|文件|通报|报告|[Ee]xcel|[Ww]ord")


def for_a_report(said: Said, understanding: Understanding) -> Understanding | None:
    """What is asked of all branches together, in words that resemble other questions."""
    words = said.words
    plain = understanding.asked is None and not _HOW_IT_WENT.fullmatch(words)
    if not said.speaker.roles & permissions.OVERSEEING or said.first(BRANCH) not in (None, ALL):
        return None
    if _OURS.search(words) or (
        plain and any(one.intent in WRITES | {Intent.EXPORT} for one in understanding.readings)
    ):
        return None
    period = said.span(Tense.PAST) if said.first(PERIOD) or said.first(DAY) else None
    if _SECRETARIES_LECTURE.search(words):
        return Understanding((reading(Intent.QUERY_MISSING, what="lecturing", period=period),))
    if _WHO_DROPS_OUT.search(words):
        return Understanding((reading(Intent.QUERY_RANKING, what="star_counts"),))
    if _HEADS_OF_ALL.search(words) and (period or said.event()):
        return Understanding(
            (reading(Intent.QUERY_MISSING, what="totals", period=period, event=said.event_code()),)
        )
    if _RATE_OF_STUDY.search(words):
        return Understanding(
            (
                reading(
                    Intent.QUERY_MISSING,
                    what="totals",
                    each="支部" in words or None,
                    period=period,
                    event="friday_study",
                ),
            )
        )
    if _TURNOUT.search(words) and _OF_EACH.search(words) and ("支部" in words or "全院" in words):
        return Understanding(
            (reading(Intent.QUERY_MISSING, what="totals", each=True, period=period, event=said.event_code()),)
        )
    if _HOW_IT_WENT.search(words) and said.event() is None and not _OF_A_FILE.search(words):
        year = {"from": f"{said.today.year}-01-01", "to": f"{said.today.year}-12-31"}
        period = time_reported_on(said) or (year if "今年" in words or "全年" in words else None)
        return Understanding((reading(Intent.QUERY_MISSING, what="summary", period=period),))
    return None


def time_reported_on(said: Said) -> dict[str, str] | None:
    """下周要汇报，把四季度的情况汇总一下: a time that is still to come tells what for."""
    timed = (said.aside().part(one) for one in (said.text, *said.text.split("，")))
    spans = (one.span(Tense.PAST) for one in timed if one.first(PERIOD) or one.first(DAY))
    return next((one for one in spans if one and one["from"] <= str(said.today)), None)


_WHICH_OF_THEM = phrase("的(?:问题|整改|有)|哪[些几]")


def of_those_he_oversees(said: Said, understanding: Understanding) -> Understanding | None:
    """None where it is about something else, or not for this person."""
    roles, words = said.speaker.roles, said.words
    oversees = bool(roles & permissions.OVERSEEING)
    if not oversees and Role.INSPECTOR not in roles:
        return None
    branches = _named(said)
    if oversees and _ANOTHER_END.search(said.text) and not (said.event() or _OF_PROBLEMS.search(words)):
        return Understanding((Reading(Intent.QUERY_MISSING, {"what": "inspectors", "to_change": True}),))
    if _FROM_ONE_TO_ANOTHER.search(words) and understanding.readings[0].intent in _OF_SOME:
        every = (Reading(one.intent, {**one.slots, "branch": ALL}) for one in understanding.readings)
        return Understanding(tuple(every), understanding.asked)  # all, and never the last alone
    if (
        not branches
        and _WANTS_TO_SEE_THEM.search(words)
        and understanding.readings[0].intent is Intent.NOTIFY
    ):
        return Understanding((Reading(Intent.QUERY_ITEMS, {"branch": ALL}),))
    if said.has(_ANOTHER_INSPECTOR):
        return Understanding((Reading(Intent.QUERY_MISSING, {"what": "inspectors", "to_swap": True}),))
    if _LEFT_TO_VISIT.search(words) and understanding.readings[0].intent is not Intent.EXTEND_ITEM:
        return Understanding((Reading(Intent.QUERY_MISSING, {"duty": "inspection"}),))
    first = understanding.readings[0]
    if not branches and said.puts_a_question and _REQUESTS.search(words) and first.intent not in WRITES:
        return Understanding((Reading(Intent.QUERY_TODO),))
    if (first.intent is Intent.ADD_FINDING and "severity" in first.slots) or "points" in first.slots:
        return None
    if (
        oversees
        and len(branches) == 1
        and _TURNOUT.search(words)
        and first.intent not in WRITES - {Intent.NOTIFY}
        and first.slots.get("document") != "attendance"
        and not (first.intent is Intent.QUERY_STANDING and _ITS_POINTS.search(words))
    ):
        if _WHY_ITS_PLACE.search(words):
            return Understanding((reading(Intent.QUERY_STANDING, branch=branches[0], detail="why"),))
        return Understanding(
            (reading(Intent.QUERY_MISSING, what="totals", branch=branches[0], period=said.span(Tense.PAST)),)
        )
    if len(branches) == 1 and _HOW_IT_IS.fullmatch(said.text):
        of_it = {"branch": branches[0]}
        return Understanding((Reading(Intent.QUERY_STANDING, of_it), Reading(Intent.QUERY_ITEMS, of_it)))
    if len(branches) > 1 and _COMPARES.search(words) and not _REMINDS.search(words):
        return Understanding(tuple(Reading(Intent.QUERY_STANDING, {"branch": one}) for one in branches))
    if len(branches) == 1 and understanding.readings[0].intent is Intent.QUERY_RANKING and "怎么" in words:
        return Understanding((Reading(Intent.QUERY_STANDING, {"branch": branches[0]}),))
    reminds = _REMINDS.search(words) and _OWED.search(words) and not _NOT_SO.search(words)
    if oversees and reminds and "event" not in understanding.readings[0].slots:
        but = spared(said)
        to = {"branches": [one for one in branches if one not in but] or None, "but": but or None}
        return Understanding((reading(Intent.NOTIFY, what="branches", **to),))
    if len(branches) == 1 and said.puts_a_question and _OF_PROBLEMS.search(words):
        who = (one for one in understanding.readings[1:] if one.intent is Intent.OTHER)  # …，书记是谁
        state = first.slots.get("state") if _WHICH_OF_THEM.search(words) else None
        return Understanding((reading(Intent.QUERY_ITEMS, branch=branches[0], state=state), *who))
    return widened(said, understanding)


def widened(said: Said, understanding: Understanding) -> Understanding | None:
    """学时不够的有哪些人, asked in the committee's office, is not of the branch in which one happens to be a member."""
    if not said.speaker.roles & permissions.OVERSEEING:
        return None
    first, *others = understanding.readings
    if (
        not others
        and first.slots.get("duty") == "leave"
        and "name" not in first.slots
        and (is_of_all(said) or first.slots.get("branch") == ALL)
    ):
        return Understanding((Reading(first.intent, {**first.slots, "what": "leave_everywhere"}),))
    of_many = (first.intent is Intent.QUERY_ITEMS and "item" not in first.slots) or (
        first.intent is Intent.QUERY_MISSING
        and first.slots.get("duty") in _OF_PEOPLE
        and "name" not in first.slots
    )
    of_all = is_of_all(said) or _WHICH_BRANCHES.search(said.words)
    names_whose = not of_all and (said.first(BRANCH) is not None or _OURS.search(said.words))
    of_one_matter = _WHICH_BRANCHES.search(said.words) and all("duty" not in one.slots for one in others)
    if (
        (others and not (of_one_matter and "，" not in said.words))
        or not of_many
        or names_whose
        or said.speaker.offices_on(said.today) & _LEADING
    ):
        return None
    return Understanding((Reading(first.intent, {**first.slots, "branch": ALL}),))


def of_the_inspectors(said: Said) -> bool:
    """How far each is, or that another is to go: no list of who was given which branch."""
    return said.has(_ANOTHER_INSPECTOR) or (
        "检查员" in said.words and _LEFT_TO_VISIT.search(said.words) is not None
    )
