"""Questions about records, plans, items and rules [talk 15]."""

import re
from datetime import timedelta
from functools import partial

from bot.domain.activity import Event
from bot.domain.people import Role
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.items import in_words, numbered
from bot.language.marking.marks import BRANCH, DAY, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.duties import OF_BRANCHES, OF_SESSIONS, asks_of_branches, duty_named, time_of
from bot.language.slots.headcount import head_count

# ---------------------------------------------------------------------- one's own records


# ---------------------------------------------------------------------- who has, who has not, what was logged


def missing(said: Said) -> list[Reading]:
    """Of whom, of what, and when."""
    event, duty = said.event_code(), duty_named(said.words)
    if event is not None and duty not in OF_SESSIONS:
        duty = None
    of_all = _OF_ALL.search(said.words) or asks_of_branches(said.words)
    who = None if of_all else next(iter(said.part(_WHO_WANTS_TO_KNOW.sub("", said.text)).named()), None)
    return [
        reading(
            Intent.QUERY_MISSING,
            branch=_whose(said, duty) if who is None else None,
            event=event,
            duty=duty,
            period=time_of(said, duty),
            name=who.name if who is not None else None,
        )
    ]


_WHO_WANTS_TO_KNOW = phrase(f"{NAME}(?=[要让叫]我|[在要]?问我)")
_OF_ALL = phrase("谁|哪[些几个位家]|名单|[几多]少?个?人|我们支部|咱们?支部|大家")
"""Whoever asks so asks about nobody in particular, whatever name he drops beside it."""


def _whose(said: Said, duty: str | None) -> str | None:
    """哪家还没动静, and whatever somebody of the organ asks without naming a branch, is about all of them."""
    if asks_of_branches(said.words) or (
        said.first(BRANCH) is None and (duty in OF_BRANCHES or (duty is None and _of_the_organ(said)))
    ):
        return ALL
    return said.branch_name()


def _of_the_organ(said: Said) -> bool:
    keeps_a_branch = said.speaker.offices and said.speaker.roles <= {Role.INSPECTOR, Role.SYSADMIN}
    return (
        bool(said.speaker.roles - {Role.SYSADMIN})
        and not (keeps_a_branch and "谁" in said.words)
        and re.search("我们|咱|组里|哪些人|签到", said.words) is None
    )


# ---------------------------------------------------------------------- what is coming


_WHEN_HELD = phrase(
    "(?:什么时候|啥时候|哪[一]?天|几号|何时|哪次)(?:召?开|上|搞|办|学|组织)(?:的|过)"
    "|(?:召?开|上|搞|办|学)过(?:哪|什么|啥|几|多少)|(?:召?开|上|搞)了(?:哪些|几次|几个|几堂|几节|几回|多少次?)(?!人)"
    "|(?:上次|上回|最近一次)[^，。？]{0,12}(?:什么时候|啥时候|哪[一]?天|几号|何时)"
)


_HOLIDAY_WEEK = phrase(
    "(?:调休|国庆|春节|五一|端午|中秋|清明|元旦|放假)节?的?[那这当](?:一)?(?:周|个?星期|个?礼拜)"
)


_WHAT_STUDIED = phrase("(?:学|讲|看|听)(?:的(?:是)?|了(?:些)?)(?:什么|啥|哪|么[里子])")


def _so_far(said: Said) -> dict[str, str]:
    return {"from": f"{said.today.year}-01-01", "to": said.today.isoformat()}


LATELY = timedelta(days=21)


def _was_lately(said: Said) -> bool:
    """12月11日那次, asked on the 14th, is not of next year, nor 11号那次 of next month."""
    was, comes = said.glance(Tense.PAST), said.glance(Tense.FUTURE)
    if was is None or comes is None:
        return False
    far = LATELY if "那次" in said.words else 4 * LATELY
    return said.today - LATELY <= was < said.today and comes > said.today + far


_WHICH_OF_TWO = phrase(f"{DAY}还是|还是{DAY}")


_UNTIL_THEN = phrase(f"{DAY}(?:[之以]?前|为止)|^(?:那|从?现在)?(?:截[止至]|到){DAY}还|现在[到至]{DAY}")


def calendar(said: Said) -> list[Reading]:
    """Which event, in which time; when it was held, where that is asked."""
    held = said.asks and said.has(_WHEN_HELD)
    event = said.event()
    period = (said.span(Tense.PAST) or _so_far(said)) if held else said.span(Tense.FUTURE)
    if (said.asks and _WHAT_STUDIED.search(said.words)) or _was_lately(said):
        period = said.span(Tense.PAST)
    if period is not None and not held and _UNTIL_THEN.search(said.text):
        period = {**period, "from": min(period["from"], said.today.isoformat())}
    if said.has(_WHICH_OF_TWO) or _HOLIDAY_WEEK.search(said.words):
        period = None  # which of two days is what is asked
    if period is None and event is not None and event.on_friday and said.first(DAY) is None:
        period = None
    return [
        reading(
            Intent.QUERY_CALENDAR,
            branch=said.branch_name(default=False),
            event=said.event_code() or (Event.FRIDAY_STUDY.value if "学不学" in said.words else None),
            period=period,
        )
    ]


# ---------------------------------------------------------------------- what the rules say


def rule(said: Said) -> list[Reading]:
    """The question itself, and the numbers said with it."""
    counts = head_count(said.text, said.marks)
    numbers = {name: counts[name] for name in ("due", "present") if isinstance(counts.get(name), int)}
    return [reading(Intent.QUERY_RULE, topic=_topic(said), **numbers)]


def _topic(said: Said) -> str:
    """The question itself, without politeness, numbers of people and the mark of the question."""
    clauses = [clause for clause in re.split(r"[，。；？\n]", said.words) if clause.strip()]
    told = [
        clause
        for clause in clauses
        if not re.fullmatch(
            "(?:请问|你好|您好|问一?下|想问|麻烦|老师|同志|那个"
            "|.{0,6}(?:行不行|行吗|可以吗|有效吗|够不够|算有效吗|算数吗))(?:一下)?",
            clause,
        )
    ]
    chosen = "，".join(told or clauses)
    chosen = re.sub(
        r"^(?:请问|问一?下|想问一?下?|我想知道|我问一?下|如果|要是|那|就是|你说|昨天|今天|明天)+", "", chosen
    )
    return re.sub(
        r"[，、]?应?到?会?\d+[人个名]?[，、]?(?:实)?到了?\d+[个人名]?|[吗呢啊呀嘛]+$", "", chosen
    ).strip("，。？ ")


# ---------------------------------------------------------------------- the list of items

_STATES = (
    (
        "all",
        phrase(
            "不管|无论|(?:含|包括|连)已|[都全](?:要|算)|^(?!.*[未没]销).*[都全]列|(?P<done>办结|完成|销号|销|关|改)了?[没未不](?P=done)"
        ),
    ),
    (
        "overdue",
        phrase(
            "^(?!.*(?:[没未]销号?[，。 ]+有没有|(?<!有)(?:没有?|未|不)[逾超]期的)).*?(?:逾期|超期|过期|超时|到期(?:没|未|还没)|拖(?:了|延|到)|过了(?:期|日子|时间|期限)|超了)",
            re.DOTALL,
        ),
    ),
    (
        "open",
        phrase(
            "没(?:有)?(?:弄|改|整改|完成?|做|销|处理|解决|落实|验收|通过|办|补|搞|关)"
            "|未(?:完成|整改|[销结]|改|办结|解决|闭环|通过|处理|了|关)|在办|还(?:有|剩|差|欠|挂|没)|剩(?:下|余|多少|几)"
            "|待(?:整改|办|销号|处理|改|验收)|在改|正在|挂着|没销|遗留|没闭环|欠着|要改|该改"
        ),
    ),
    ("all", phrase("(?:一共|总共|查出来?|发现)了?(?:几|多少)|(?:一共|总共)查")),
    (
        "closed",
        phrase(
            "(?:销号|销|改|整改|完成|办结|通过|解决|弄|验收|闭环|办)(?:掉|完|好|过|通过|合格)?了?(?:的|了|掉)?(?:多少"
            "|几(?![号天])|哪(?!天))|已(?:经)?(?:销号|完成|整改|销|改|办结|闭环)|(?:销|改|办|弄)(?:号|完|好|结|掉)了?的"
            "|哪些(?:已经?)?(?:销|改好|通过)"
        ),
    ),
    ("all", phrase("全部|所有|一共|总共|总的|一览|汇总|合计|总计|共有?(?:多少|几)")),
)


_OF_THE_COURT = phrase("全院|分支部|各支部|每个支部")


MOST_ITEMS = 5
"""1到3号提交了没有 is of each. For more the whole list is shown."""


def list_of_items(said: Said) -> list[Reading]:
    """Which items, by number, by words or by their state."""
    numbers = numbered(said)
    words = None
    if not numbers and said.asks and re.search("[那这](?:一)?[条项]|[那这]个问题", said.words):
        words = in_words(said)
    state = (
        None
        if numbers or words
        else next((code for code, pattern in _STATES if pattern.search(said.words)), None)
    )
    everywhere = _OF_THE_COURT.search(said.words) and said.first(BRANCH) is None
    listed = partial(
        reading, Intent.QUERY_ITEMS, branch=ALL if everywhere else said.branch_name(), state=state
    )
    if 0 < len(numbers) <= MOST_ITEMS:
        return [listed(item=one) for one in numbers]
    return [listed(item={"text": words} if words else None)]
