"""Words that leave no doubt what is wanted, whatever the whole sentence resembles: 催…签收, 八点提醒我, 几种会各多久开一次."""

from bot.domain.activity import Event
from bot.language.exactly import ahead
from bot.language.exactly.all_the_same import all_the_same
from bot.language.exactly.gists import GIST, WHO_LOGS
from bot.language.exactly.in_passing import in_passing
from bot.language.exactly.of_what_time import of_what_time
from bot.language.exactly.outright import asked_outright
from bot.language.exactly.reminding import (
    REMIND_ME,
    moved_reminder,
    own_reminder,
)
from bot.language.exactly.urged import urged_at_last
from bot.language.exactly.which_branches import of_something_else
from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PART, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.activities import activity, names_a_service
from bot.language.slots.fills import fill
from bot.language.slots.nudging import notices
from bot.language.slots.reports import read_report

FAR_AHEAD = 240
"""Days: what would be planned so far ahead has been."""


def rather(said: Said, understanding: Understanding) -> Understanding | None:
    """None where it is as it was read. Nothing here is written without a card."""
    if (urged := urged_at_last(said, understanding)) is not None:
        return urged
    if len(understanding.readings) != 1:
        return None
    ways = (
        _urged,
        _to_be_reminded,
        _reminder_moved,
        _held_long_ago,
        _how_it_is_earned,
        _the_years_figures,
        _who_logs_a_talk,
        _who_stands_in,
        _done_and_asked_about,
        _how_often,
        _why_so_few_stars,
        _what_the_top_is,
        asked_outright,
        of_what_time,
        in_passing,
        all_the_same,
        _how_to_grade,
        _what_he_owes,
        ahead.what_is_owed,
        ahead.what_is_announced,
        ahead.for_which_year,
        _what_follows,
        _for_a_neighbour,
        _to_be_named,
        _talk_taken_back,
        _back_from_leave,
        _served_if_it_counts,
        _whether_he_is_down,
        _of_the_whole_organ,
        of_something_else,
    )
    return next(filter(None, (way(said, understanding) for way in ways)), None)


_URGES = phrase(f"^(?:请|麻烦|帮我|你|再)*(?:催|提醒|督促).{{0,3}}(?:{BRANCH}|{NAME})")


def _urged(said: Said, understanding: Understanding) -> Understanding | None:
    """催十支部签收 signs nothing."""
    done = understanding.readings[0].intent in (
        Intent.ACKNOWLEDGE_ITEM,
        Intent.SUBMIT_ITEM,
        Intent.CHECK_IN,
        Intent.MAKE_UP,
    )
    return Understanding(tuple(notices(said))) if done and said.has(_URGES) else None


_AT_A_TIME = phrase(
    f"(?:^|[，。 ]|对了|你|麻烦|请|记得){DAY}?{PART}?{TIME}(?:的时候|左右)?(?:你|再)?{REMIND_ME}(?!了|过|的)"
)


def _to_be_reminded(said: Said, understanding: Understanding) -> Understanding | None:
    if understanding.readings != (Reading(Intent.OTHER),) or said.asks or not said.has(_AT_A_TIME):
        return None
    return Understanding(
        (reading(Intent.NOTIFY, what="remind_me", **own_reminder(said), **{GIST: "remind_me"}),)
    )


def _reminder_moved(said: Said, understanding: Understanding) -> Understanding | None:
    of_his_own = understanding.readings[0].slots.get(GIST) in ("remind_me", "forget_reminder")
    unclear = understanding.asked is not None or understanding.readings[0].intent in (
        Intent.OTHER,
        Intent.AMEND,
    )
    names_no_meeting = understanding.readings[0].intent is Intent.MOVE_MEETING and "个提醒" in said.words
    words = str(understanding.readings[0].slots.get("note", "")) * of_his_own
    when = moved_reminder(said, words) if of_his_own or unclear or names_no_meeting else {}
    return _only(Intent.NOTIFY, what="remind_me", moves=True, **when, **{GIST: "remind_me"}) if when else None


_WAS_HELD = phrase("[开搞上办学][了过完]|补[上登录]|都[在到来]了?(?![，。 ]?[啊哈吧])")


def _held_long_ago(said: Said, understanding: Understanding) -> Understanding | None:
    """10月12号开了，给补上, said in December, is no plan for next year."""
    if understanding.readings[0].intent is not Intent.PLAN_MEETING or not _WAS_HELD.search(said.words):
        return None
    day = said.glance(Tense.FUTURE)
    alone = said.aside()
    found = read_report(alone, surely=True) if day is not None and (day - said.today).days > FAR_AHEAD else []
    return Understanding(tuple(found), next(iter(alone.questions), None)) if found else None


_HOW_EARNED = phrase(
    "(?:怎么样?|怎样|咋样?|如何)[^，。？]{0,4}(?:[得评计算加拿挣]到?满?分|拿[得到满回]|得到)|[得评计给]分(?:办法|标准|规则)"
)
_MAY_BE_THAT = frozenset({Intent.HELP, Intent.OTHER, Intent.QUERY_RULE, Intent.QUERY_STANDING})


def _how_it_is_earned(said: Said, understanding: Understanding) -> Understanding | None:
    """先锋创绩那几分怎么才拿得到: what the standard asks, and for an officer what his branch lacks of it."""
    (first,) = understanding.readings
    in_doubt = understanding.sure is not Sure.QUITE or understanding.asked is not None
    if not _HOW_EARNED.search(said.words) or not (in_doubt or first.intent in _MAY_BE_THAT):
        return None
    indicator = said.indicator()
    if indicator is None or first.intent in WRITES:
        return None
    rule = Reading(Intent.QUERY_RULE, {"what": "indicator", "indicator": indicator})
    own = Reading(Intent.QUERY_STANDING, {"branch": said.branch_name(), "indicator": indicator})
    return Understanding((rule, own) if said.speaker.offices and not said.speaker.roles else (rule,))


_FIGURES = phrase(
    "(?:今年|全年)[^。？]*(?:开了(?:几|多少)[次回会]|各类会)[^。？]*(?:率|汇总|[拉拢统捋][一拢计])"
)


def _the_years_figures(said: Said, understanding: Understanding) -> Understanding | None:
    """下个月要述职，把今年开了多少次会、到会率汇总一下: whatever it is wanted for, and whoever wants it."""
    if not said.speaker.offices or said.speaker.roles or said.group() or not _FIGURES.search(said.words):
        return None
    if any(one.intent is Intent.EXPORT for one in understanding.readings) and "导" in said.words:
        return None
    year = {"from": f"{said.today.year}-01-01", "to": f"{said.today.year}-12-31"}
    return _only(Intent.QUERY_MISSING, what="held", period=year, events=[one.value for one in _OF_A_YEAR])


_OF_A_YEAR = (
    Event.BRANCH_ASSEMBLY, Event.COMMITTEE_MEETING, Event.GROUP_MEETING, Event.PARTY_LECTURE, Event.THEME_DAY, Event.FRIDAY_STUDY,
)  # fmt: skip
_WHO_LOGS_IT = phrase(
    "(?:谈[心话]|聊)[^。]*(?:谁来?登|[用要]不[用要][记登]|[要用]我[^，。]{0,3}登[^，。]{0,2}[吗不么]|[要用]不[要用]我[^，。]{0,2}登|登记?还是我)"
    "|让我[登记]+一?下，[他她][^，。]{0,4}[和跟与找][^，。]*谈"
)


_WHETHER_ON_RECORD = phrase("有没?有?(?:记录|登记)|[记登][上过]了?[吗没]")


def _who_logs_a_talk(said: Said, understanding: Understanding) -> Understanding | None:
    if understanding.readings[0].slots.get("kind") == WHO_LOGS and _WHETHER_ON_RECORD.search(said.words):
        return _only(
            Intent.QUERY_MISSING, what="talked", period=said.span(Tense.PAST), names=[said.speaker.name]
        )
    return _only(Intent.OTHER, kind=WHO_LOGS) if _WHO_LOGS_IT.search(said.words) else None


_MAY_IT_BE_LOGGED = phrase("(?:能|可以)补[登录记]")


def _done_and_asked_about(said: Said, understanding: Understanding) -> Understanding | None:
    """周六去社区普法了，仨小时，能算志愿不: what has been done, and for so long, is shown to be logged."""
    first = understanding.readings[0]
    may_it_be_logged = first.intent is Intent.QUERY_RULE and _MAY_IT_BE_LOGGED.search(said.words)
    if not (first.slots.get(GIST) == "what_counts" or may_it_be_logged) or not names_a_service(said):
        return None
    alone = said.aside()
    told = activity(alone) if "了" in said.words and said.names_a_day() and said.minutes() else []
    return Understanding(tuple(told)) if told and not alone.questions else None


_STANDS_IN = phrase(
    "代批|审批权|(?:批假|请假)[^，。]{0,8}(?:交给|转给|替我)|替我批|请假的都[报转][到给]我.{0,3}批|[找要].批的都[报转]给我|我不在[^。]*假[^，。]{0,3}(?:谁|哪个)来?批"
)


def _who_stands_in(said: Said, understanding: Understanding) -> Understanding | None:
    plain = understanding.asked is None and understanding.readings[0].intent is Intent.LEAVE
    meant = said.speaker.offices and not plain and _STANDS_IN.search(said.words)
    return _only(Intent.OTHER, kind="who stands in") if meant else None


_HOW_OFTEN = phrase("多久|多长时间|频次|几次")


def _how_often(said: Said, understanding: Understanding) -> Understanding | None:
    """支委会、党课分别多久开一次: each of them."""
    if understanding.readings[0].intent is not Intent.QUERY_RULE or not _HOW_OFTEN.search(said.words):
        return None
    each = dict.fromkeys(said.subjects.indicator("", one.event) for one in said.values(EVENT) if one.event)
    rules = tuple(Reading(Intent.QUERY_RULE, {"what": "indicator", "indicator": one}) for one in each if one)
    return Understanding(rules) if len(rules) > 1 else None


_SO_FEW = phrase(
    "(?:怎么|咋|为[啥什么何][么事]?)[^，。]{0,4}(?:才|只[报是有评能]+了?|[成变降掉][成到了]+)[一二三四]颗?星"
)


_THE_TOP = phrase(
    "最高可[达得].{0,4}(?:口径|意思|[怎咋]么?[算来]|是个?(?:什么|啥))|(?:什么|啥)[叫是].?最高可"
)


def _what_the_top_is(said: Said, understanding: Understanding) -> Understanding | None:
    """A word of our own answers."""
    del understanding
    return _only(Intent.QUERY_RULE, what="attainable") if _THE_TOP.search(said.words) else None


def _why_so_few_stars(said: Said, understanding: Understanding) -> Understanding | None:
    """分最高怎么才三星: a veto or the application, and both stand in the summary."""
    in_doubt = understanding.sure is not Sure.QUITE or understanding.asked is not None
    resembles = in_doubt or understanding.readings[0].intent is Intent.QUERY_GAP
    meant = resembles and _SO_FEW.search(said.words) and said.branch_name() != ALL
    return _only(Intent.QUERY_STANDING, branch=said.branch_name()) if meant else None


_TO_GRADE = phrase(
    "(?:怎么|咋|如何|在哪)[^，。]{0,6}[评打]分|哪[几些]项[^，。]{0,3}[评打]|[评打]分[^，。]{0,3}(?:怎么|咋|在哪)"
)


def _how_to_grade(said: Said, understanding: Understanding) -> Understanding | None:
    asks = said.speaker.roles and understanding.readings[0].intent not in WRITES
    if not asks or not _TO_GRADE.search(said.words) or "星" in said.words:
        return None
    return Understanding((Reading(Intent.HELP, {"what": "grading"}),))


def _what_he_owes(said: Said, understanding: Understanding) -> Understanding | None:
    """还欠啥 of a member is of himself, and not of his branch."""
    (first,) = understanding.readings
    gist = first.slots.get(GIST)
    if gist == "more_hours" and _WHO.search(said.words):
        return _only(Intent.QUERY_MISSING, duty="hours")
    if (
        said.speaker.offices
        or said.speaker.roles
        or said.first(BRANCH)
        or said.first(NAME)
        or first.intent in WRITES
    ):
        return None
    if said.says(Cue.ABSENCES) or (gist == "often_away" and not _OF_OTHERS.search(said.words)):
        return _only(Intent.QUERY_OWN, what="attendance", period=first.slots.get("period"))
    return (
        _only(Intent.QUERY_TODO) if gist == "owed" and not said.event() and "会" not in said.words else None
    )


_OF_OTHERS = phrase("谁|哪[个位些]|们|支部|组|大家|别人")
_WHO = phrase("(?<![找问])(?:谁|哪个|哪位|哪些人)")


_COSTS = phrase("扣分不|扣不扣|会不会扣|扣分[吗么]")
_WHAT_PLEDGING_IS = phrase("[评践]诺是个?(?:什么|啥)|(?:什么|啥)[是叫][评践]诺")
_WHICH_REASON = phrase("(?:我的?|请假|那)*(?:理由|事由|原因)你?(?:给我)?[写记填登]的?是?(?:啥|什么)")
_WHO_DECIDES = phrase("[那这要得是由]*(?:谁|哪个)来?批[啊呀呢的？。]*")


def _what_follows(said: Said, understanding: Understanding) -> Understanding | None:
    """迟到了要紧不, 请假扣分不扣, 谁批"""
    (first,) = understanding.readings
    if first.intent is Intent.QUERY_RULE and set(first.slots) == {"topic"} and said.says(Cue.LATENESS):
        return _only(Intent.QUERY_RULE, what="lateness")
    if first.intent is Intent.LEAVE and understanding.asked is not None and _COSTS.search(said.words):
        return _only(Intent.QUERY_RULE, what="cost_of_absence")
    if first.intent not in WRITES and _WHAT_PLEDGING_IS.search(said.words):
        return _only(Intent.QUERY_OWN, what="own_pledge")
    of_his_reason = (
        first.intent not in WRITES and not said.speaker.offices and _WHICH_REASON.match(said.words)
    )
    return (
        _only(Intent.QUERY_OWN, what="leave") if of_his_reason or _WHO_DECIDES.fullmatch(said.words) else None
    )


_FOR_HIM_TOO = phrase(f"(?:给|替|帮)(?:[他她]|{NAME})也?(?:签|记上|打个?卡|[划报]个?到)")


def _for_a_neighbour(said: Said, understanding: Understanding) -> Understanding | None:
    """郝岚也来了，给她也记上, of a member: it is not he who is to be signed in."""
    (first,) = understanding.readings
    unclear = first.intent is Intent.OTHER or (
        first.intent is Intent.CHECK_IN and not said.says(Cue.HIMSELF_TOO)
    )
    meant = unclear and not said.speaker.offices and said.first(NAME) and said.has(_FOR_HIM_TOO)
    return _only(Intent.HELP, what="by_proxy") if meant else None


_NAMED_IN_PUBLIC = phrase(
    "(?:列入|需要|[该要被])通报的?[^，。]{0,4}(?:支部|哪|谁)|哪.{0,4}支部[^，。]{0,3}通报|^哪[些几]个?(?:支部|家)[逾超]期了?[？。]?$"
)


def _to_be_named(said: Said, understanding: Understanding) -> Understanding | None:
    """列入通报的有哪几个支部: those whose problems are overdue."""
    asks = said.speaker.roles and understanding.readings[0].intent not in WRITES | {Intent.EXPORT}
    meant = asks and _NAMED_IN_PUBLIC.search(said.words)
    return _only(Intent.QUERY_ITEMS, branch=ALL, state="overdue") if meant else None


_NO_SUCH_TALK = phrase("(?:撤销|撤回|撤掉|删掉|删除)[^，。]*谈[心话]|谈[心话][^，。]{0,6}(?:删|撤)[了掉销]")


def _back_from_leave(said: Said, understanding: Understanding) -> Understanding | None:
    """我回来了，销个假 asks for none."""
    in_doubt = understanding.asked is not None and not understanding.asked.lacks
    in_doubt = in_doubt or understanding.readings == (Reading(Intent.OTHER),)
    meant = in_doubt and said.says(Cue.BACK_FROM_LEAVE) and not said.asks and not said.known()
    return _only(Intent.OTHER, kind="back from leave") if meant else None


_IF_SO_LOG_IT = phrase("算志愿.*(?:的话|就)[帮给替]我[记登]")


def _served_if_it_counts(said: Said, understanding: Understanding) -> Understanding | None:
    """能算志愿服务吗，能的话帮我记一下: the card is the answer."""
    if understanding.readings[0].intent is not Intent.QUERY_RULE or not _IF_SO_LOG_IT.search(said.words):
        return None
    return Understanding(tuple(fill(said.aside(), Intent.LOG_ACTIVITY)))


def _talk_taken_back(said: Said, understanding: Understanding) -> Understanding | None:
    """撤销27号和丁亚男的谈心谈话 logs none."""
    meant = understanding.readings[0].intent is Intent.LOG_TALK and _NO_SUCH_TALK.search(said.words)
    return _only(Intent.REVOKE) if meant and not said.asks else None


_COUNTED_AS_THERE = phrase("算我(?:没?到|参加|缺席)|我是?算(?:到会?|参加|缺席)")


def _whether_he_is_down(said: Said, understanding: Understanding) -> Understanding | None:
    """周一小组会算我到了吧, 昨天的大会我是算到会还是请假: his own record of that day."""
    asks = said.asks or said.words.rstrip("。").endswith("了吧")
    day = said.glance(Tense.PAST) if asks and _COUNTED_AS_THERE.search(said.words) else None
    if (
        day is None
        or day > said.today
        or (day == said.today and said.event() is None)
        or said.says(Cue.LATENESS)
        or said.first(NAME)
    ):
        return None
    sure = understanding.asked is None and understanding.readings[0].intent in WRITES
    return (
        None
        if sure
        else _only(Intent.QUERY_OWN, what="attendance", period={"from": str(day), "to": str(day)})
    )


def _only(intent: Intent, **slots: object) -> Understanding:
    return Understanding((reading(intent, **slots),))


_COMMON_FAULTS = phrase("扣分.*(?:共性|普遍)|(?:共性|普遍).*扣")
_THE_INSPECTION = phrase("检查的?(?:总体|整体|大致|基本)情况")


def _of_the_whole_organ(said: Said, understanding: Understanding) -> Understanding | None:
    """What the office is to report on."""
    if not said.speaker.roles or branches_named(said) or understanding.readings[0].intent is Intent.EXPORT:
        return None
    if _COMMON_FAULTS.search(said.words):
        return _only(Intent.QUERY_RANKING, branch=ALL, what="weak_everywhere", gist="weak_everywhere")
    if not _THE_INSPECTION.search(said.words):
        return None
    return Understanding(
        (reading(Intent.QUERY_MISSING, duty="inspection"), reading(Intent.QUERY_ITEMS, branch=ALL))
    )
