"""What is asked of the bot itself: help, who am I, what is kept of me, silence, documents [talk 15]."""

import re
from datetime import timedelta

from bot.language.intents import Intent, Reading
from bot.language.marking.days import DaySpan, Tense
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_TOPICS = (
    "签到", "请假", "补登", "补学", "补课", "补签", "撤销", "更正", "登记", "导出", "申报", "整改", "延期", "验收", "提醒", "学习", "党费",
    "谈心谈话", "志愿服务", "异议", "检查", "评分", "抽查", "学时", "查分", "改期", "取消",
)  # fmt: skip
_TOPIC_BEHIND = phrase(
    r"(?:怎么|咋个?|如何|怎样|啷个)(?:才能|可以|能|去|来|样|给|在这里|在这|用这个)*(?P<t>[^，。？吗呢啊的嘛]{2,10})"
)
_UNTIL_END = phrase(rf"(?:到|至|等到?)({DAY})")
_FOREVER = phrase("以后|永远|一直|从此|今后|往后|再也|往日")


def guidance(said: Said) -> list[Reading]:
    return [reading(Intent.HELP, topic=_topic(said.words))]


def _topic(words: str) -> str | None:
    named = [topic for topic in _TOPICS if topic in words]
    if named:
        return min(named, key=lambda topic: (-len(topic), words.index(topic)))
    found = _TOPIC_BEHIND.search(words)
    if found is None:
        return None
    text = re.sub("^(?:用|使|操作|弄|搞|办|做|说|这个|那个|你|它|系统|机器人)+", "", found["t"])
    return text if len(text) >= 2 else None


def reminded(said: Said) -> list[Reading]:
    return [reading(Intent.QUERY_REMINDERS, period=said.span(Tense.PAST))]


def silence(said: Said) -> list[Reading]:
    return [reading(Intent.MUTE, until=_until(_where_it_is_asked(said)))]


_BEFORE_THE_LAST = phrase(f"{DAY}[和跟、]?(?={DAY})|{PERIOD}[和跟、到]?(?={PERIOD})")
_HOW_OFTEN = phrase(f"{LENGTH}(?=[能就要]?(?:[响催发弹]|{NUMBER}|好?几))")
"""一天五六条"""
_OF_REMINDERS = phrase("提醒|打扰|静音|消息|通知|[催吵烦发弹推关停]|[恢复开]吧|清[静净]")
_NOR_THEN = phrase(f"(?:{DAY}|{PERIOD})(?:[也就都]?(?:别|不[要用])|也是|也?一样)[了吧啊]?")
"""今天别提醒了，明天也别"""


def _where_it_is_asked(said: Said) -> Said:
    """别再提醒了，一天三条，我妈十七号住的院: why he wants quiet has its own days."""
    clauses = re.split("[，。；！ ]", said.text)
    own = [one for one in clauses if _OF_REMINDERS.search(one) or _NOR_THEN.fullmatch(one)]
    if own[1:] and _NOR_THEN.match(own[-1]):
        return said.part(own[-1])
    if any(re.search(f"{DAY}|{PERIOD}|{LENGTH}", one) for one in own):
        return said.part("，".join(own))
    return said


_NO_LAST_DAY = phrase(f"^(?!.*[到至]).*{DAY}[以之]后|除了?{DAY}")
"""下周一以后别提醒: how long is asked."""


def _until(said: Said) -> object:
    if said.has(_NO_LAST_DAY):
        return None
    found = _UNTIL_END.search(said.text)
    if found is not None:
        return said.resolve(said.marks.value(found[1]), Tense.FUTURE)
    day = said.part(_BEFORE_THE_LAST.sub("", said.text)).day(Tense.FUTURE)
    if day is not None:
        so_long = said.length() if re.search(f"{DAY}(?:起|开始)的?{LENGTH}", said.text) else None
        return day + timedelta(days=so_long.days - 1) if so_long and so_long.days else day
    period: DaySpan | None = said.part(_BEFORE_THE_LAST.sub("", said.text)).first(PERIOD)
    if period is not None and not _FOREVER.search(said.words):
        return period.span(said.today, Tense.FUTURE)[1]
    length = said.part(_HOW_OFTEN.sub("", said.text)).length()
    if length is not None and length.days:
        return said.today + timedelta(days=length.days - 1)
    return None


# ---------------------------------------------------------------------- documents

_DOCUMENTS = (
    ("quarter_end", phrase("季末(?:要发的|的)?材料")),
    (
        "duties",
        phrase(
            "三会一课(?:的)?(?:完成|落实|开展)情况(?:汇总|统计|一览)?表?|^(?=.*(?:表|excel)).*三会一课[^，。]{0,4}[几多]少?次"
        ),
    ),
    ("summary", phrase("领导(?:一页)?(?:汇总|看的)|一页(?:汇总|纸)")),
    (
        "friday_study",
        phrase(
            "周五学习日?(?:的)?(?:登记|情况|记录)(?:表|册|台账)|学习日?的?(?:参学率|[考出]勤)[^，。]{0,4}表"
        ),
    ),
    (
        "attendance",
        phrase(
            "[考出]勤(?:情况|记录)?的?(?:登记|统计|汇总|明细)?(?:表|册|台账)|[考出]勤(?:明细|汇总|(?=(?:情况|记录)?[导下发给]))|(?<![我人]的)[考出]勤(?:情况|记录)?$"
        ),
    ),
    ("hours", phrase("学时(?:的)?(?:登记|情况|统计|汇总)?(?:表|册|台账)")),
    ("score_sheet", phrase("(?:考核|考评|检查)(?:评分|打分|得分)表|29项")),
    ("terms", phrase("换届(?:的)?(?:台账|登记表|情况表|一览表|表)")),
    (
        "cadres",
        phrase("(?:党务干部|党务工作者)(?:的)?(?:培训)?(?:登记|情况|名)(?:表|册|单)|培训(?:登记表|台账)"),
    ),
    ("roster", phrase("花名册|党员名(?:册|单)")),
    ("dues", phrase("党费(?:的)?(?:收缴|缴纳|交纳)?(?:登记|情况)?(?:表|册|台账|明细)")),
    (
        "services",
        phrase(
            "(?:(?:志愿服务)?结对共建|志愿服务|志愿者)(?:活动)?(?:的)?(?:登记|情况|记录|统计|汇总)?(?:表|册|台账)"
        ),
    ),
    ("room", phrase("八有(?:的)?(?:检查|情况)?表")),
    ("talks", phrase("谈心?谈?话(?:的)?(?:登记|记录|情况)?(?:表|册|本|台账)")),
    ("application", phrase("(?:星级|五星)?(?:创评)?申报(?:表|书)")),
    ("duty_report", phrase("述职的?(?:报告|材料|[底初草]?稿)")),
    ("ballot", phrase("(?:述职)?(?:评议)?测评(?:表|票)")),
    ("inspection_notice", phrase("检查(?:的)?通知")),
    ("bulletin", phrase("(?:检查)?(?:情况)?(?:的)?通报")),
    (
        "rectification",
        phrase(
            "整改(?:台账|清单|情况(?:的|那个|那张)?表|(?:情况)?汇总表?|登记|表|销号表)|整改台帐|[没未](?:销号|整改|改完)的问题|销号(?:台账|表|情况)|整改的?问题(?![清汇列表台])"
            "|(?:[逾超过]期|[没未](?:销|了结)|办结|(?<!有)问题)[^，。台清汇列和跟、]{1,9}台账|不改的问题[^台]{1,12}台账"
        ),
    ),
    (
        "findings",
        phrase("问题(?:清单|汇总|列表|表|台账)|检查(?:出来?)?(?:的)?(?:问题|清单|发现)|查出来?的问题"),
    ),
    (
        "stars",
        phrase(
            "(?:五?星(?:级)?|创评|评星|评定|得分|评分|积分)[^，。；]{0,6}(?:汇总|表|结果|一览|情况|评定|台账)|汇总表"
            "|排名表|五星(?:表|支部表)|支部得分的$|各支部[^，。]{0,4}得分"
        ),
    ),
    ("sign_in", phrase("签到的?(?:表|册|簿|单|情况|名单|记录|本)|点名册|到会(?:表|名单)")),
    (
        "minutes",
        phrase(
            "(?:会议|支委会|大会|党小组会|小组会|党课|组织生活会|支部|党员大会|主题党日|\\ue400|会)?(?:的)?(?:记录本"
            "|记录簿|会议记录|纪要|记录)(?!了)"
        ),
    ),
    (
        "ledger",
        phrase(
            "台账|台帐|组织生活(?:情况|登记|表|明细|统计)|三会一课(?:情况|登记|表|统计|明细|记录)?"
            "|学习(?:登记表|台账|记录表)|流水"
        ),
    ),
    (
        "pack",
        phrase(
            "全套|一整套|整套|所有(?:的)?(?:表|材料|资料|台账|档案)|全部(?:的)?(?:表|材料|资料|档案|文件)|材料包|打包"
            "|资料包|一套|压缩包|迎检(?:材料|资料)|一揽子|档案包|各种表"
        ),
    ),
)


_CODE = phrase("(?:二?维|签到的?|扫|个|的|用的?|^|看见)码")


def _checkin_code(said: Said) -> Reading:
    return reading(
        Intent.EXPORT,
        document="code",
        event=said.event_code(),
        date=said.day(Tense.FUTURE),
        branch=said.branch_name(default=False),
    )


_NOT_WANTED = phrase(
    "(?:放|存|装|归)[进到入在]?台账|[^，。]*不用[发导给]|不(?:是|要)[^，。]{2,10}[，。 ](?=[我而就只]?[是要])|^[^，。]*[，。 ]不[是对][，。 ](?=导)"
)
_NEEDED_BY = phrase(f"{DAY}(?:{PART})?[前就]?(?:要|用|交|给)")


def _of_what_time(said: Said) -> dict[str, str] | None:
    """A document is of the past: 明天检查组来 and 今晚要 tell when it is needed."""
    period = said.part(_NEEDED_BY.sub("", said.text)).span(Tense.PAST)
    return period if period is not None and period["from"] <= said.today.isoformat() else None


_A_REGISTER = phrase("(?<=收缴|谈话|干部|共建|服务|学时|换届|习日)登记(?=$|[。和、])")
"""Their own titles have no 表."""


def documents(said: Said) -> list[Reading]:
    """Which documents, of which time and branch; none where none is named."""
    words = _NOT_WANTED.sub("", said.words)
    period, branch = _of_what_time(said), said.branch_name(default=False)
    if _DOCUMENTS[-1][1].search(words):
        return [reading(Intent.EXPORT, document="pack", period=period, branch=branch)]
    found = []
    words = _A_REGISTER.sub("登记表", words)
    if _CODE.search(words):
        return [_checkin_code(said)]
    for code, pattern in _DOCUMENTS[:-1]:
        at = pattern.search(words)
        if at is not None:
            found.append((at.start(), code))
            words = words[: at.start()] + "　" * (at.end() - at.start()) + words[at.end() :]
    return [reading(Intent.EXPORT, document=code, period=period, branch=branch) for _, code in sorted(found)]
