"""How a problem is to be put right: by whom, by when, and the measures, of which no clause is cut up [decision 235]."""

import re
from datetime import date, timedelta
from itertools import takewhile

from bot.language.intents import Values
from bot.language.marking.dates import mark_dates
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.to_the_clerk import closes_a_report

_GIVEN_TO = "(?:[^，。]{0,12}[那这][条个项](?:问题|事)?)?(?:责任人就?(?:是|定?为|定|：)?|由|让|喊|叫|[交派分]给|交|给|归|安排)"

_WHO_TAKES_IT = (
    phrase(f"(?<![、和跟])({NAME})(?:同志)?(?:具体|专人|来)?(?:负责|牵头)(?!人)"),
    phrase(f"(?<![别不]){_GIVEN_TO}({NAME})"),
    phrase(f"({NAME})(?!每|定期)"),
)
_NOT_HIM = phrase(
    f"(?:^|[，。 ]|(?<={ITEM}))(?:(?:就|也)?(?:别|不[要用必]?|甭)再?(?:[派交分]?给|[让找叫由是]|安排|麻烦){NAME}(?:负责|[管弄改办])?"
    f"|{NAME}就?(?:不[用再]?|别)(?:负责|[管弄]))[了啦吧]*(?=[，。 ]|$)"
)
"""别派给李娜了"""


def its_plan(said: Said) -> Values:
    """第2条整改措施：补齐记录，责任人李娜，10月20日前完成."""
    text = _BY_THEN.sub(lambda one: _as_a_day(said, one), said.text)
    others = _NOT_HIM.sub("", text)
    said, worded = _apart_from_measures(said.part(others if re.search(f"{NAME}|我", others) else text))
    person = next(filter(None, (one.search(said.text) for one in _WHO_TAKES_IT)), None)
    named = said.part(person[1]).named() if person is not None else []
    days = re.findall(f"(?<!每)(?<!每月)(?<!每周){DAY}", said.text)
    return {
        "name": named[0].name if named else None,
        "due_on": said.resolve(said.marks.value(days[-1]), Tense.FUTURE) if days else None,
        "note": worded or _measures(said),
    }


_HE_IS_TOLD_ANYWAY = phrase(f"，(?:麻烦|请|你|帮我)*(?:转告|告诉|通知)[他她]?(?:一|{NUMBER})下[他她]?。?$")
LABELLED = phrase(
    "措施(?:(?:写得|表述|[莫别不])[^，。]{2,5}，)?[呢请]?(?:应该?[是为]|改[成为]|更正为|就?是|为|如下|先?[报填]上?[： ]|：|就?写(?!得)|你?这[么样]写)|(?:打算|准备)这么改："
)
ITS_FRAME = phrase(
    f"(?:(?<={ITEM})(?:[啊呢嘛，： ]|的|整改|我们?|是|就|先?[报填写]个?)*(?:措施|计划|方案|打算|准备|拟(?!交)|想先|安排(?!{NAME})|这么(?:考虑|[办改弄]))"
    "|(?:问题|那个?事|那[条个])[嘛啊呢]?[，： ](?:我们?)?(?:打算|准备|拟)|(?:计划|方案|打算)(?:是|：)|(?:报|填)个?(?:整改)?(?:计划|措施)[吧啊]?[，： ])"
)
"""Behind it the measures begin."""
_ONLY_INTRODUCES = phrase(
    "^(?:[的吧啊呢，： ]|是?这[么样](?:写|[改弄办整]|打算|考虑)?|就[是说]|你(?=这[么样])|是(?!否)|报一?下|先?填上|如下|打算|计划|于(?=.前))*"
)
_BETWEEN = phrase("[，。；|\n]|(?<=[^ -~]) (?=[^ -~])")
_ANSWERS_FOR_IT = phrase(f"{NAME}负责$")
_ITS_TERM = phrase(f"^于?{DAY}[之以]?前(?=..)")
_TO_BE_DONE = (
    "(?:就?[得要能]|全部|整改|完[成毕]|到位|[改弄补整][好完齐]|搞定|办[结妥]|(?<=要)好|弄利索|交差)*"
)
_WHO_AND_WHEN = phrase(
    f"(?:{_GIVEN_TO}|请|麻烦|指定)?{NAME}(?:同志)?(?:具体|专人|来|去)?(?:负责|牵头|继续|整改|落实|[改办弄做跑]|盯着|[在于])*[吧哈啊]?"
    f"|(?:计划|争取|保证|预计|期限|截止|完成|时[限间]|[在于是：])*{DAY}[之以]?前?{_TO_BE_DONE}"
)
_TELL_HIM = phrase(
    "(?:你|麻烦|请|帮我)*(?:[跟和给][他她]们?[说讲]|(?:通知|告诉)(?:一下)?[他她]).{0,3}"
    "|[要请]?(?:抓紧|尽快|赶紧|按时)(?:时间|点|完成|[办改弄]好?|落实)?|我?已?经?[跟和][他她][说讲][过好]?了|[他她](?:出差|请假|同意|知道)了"
    "|[喊叫让催][他她]们?(?:抓紧|尽快|赶紧)?|(?:交给?|给|归)(?:[他她]|别人|其他人)[管办]?|[换弄搞办做改补][好完掉]|[^，。]{1,6}是[他她][做记写管]的|.{0,5}(?:待定|还没想好.*)|(?:整改)?(?:分工|都是)|.{0,4}(?:太忙|没空).*|我想|还没跟.{1,3}说|责任人再定|请?交|(?:关于[^，。]{1,14}|[^，。]{1,8})(?:的问题|的事|那事儿?就?)|[^，。]{2,4}问题|.{0,5}忙不过来|继续整改|(?:[两二三四这那几]+[个条项])?都|[^，。]{1,8}[那这][个条]"
)
"""Who is to hear of it, and which one is meant: no measure."""


_FROM_NOW_ON = phrase("每|[今以会]后|[今明]年")
_BY_THEN = phrase(
    f"(?<=[，； ])(?P<when>{PERIOD}|{LENGTH}|{NUMBER}日)[之以]?内?(?=(?:完成|改[好完]|弄好)。?$)"
)


def _as_a_day(said: Said, term: re.Match[str]) -> str:
    """三天内完成; 下周完成, which is by its Friday."""
    is_a_day = re.fullmatch("[0-9]+日", said.marks.plain(term[0]))
    when = said.part(
        mark_dates(said.marks.plain(term["when"]).replace("日", "号"), said.marks)
        if is_a_day
        else term["when"]
    ).aside()
    if _FROM_NOW_ON.search(said.words):
        return term[0]
    length, span = when.length(), when.span(Tense.FUTURE)
    if length is not None and length.days:
        return said.mark_of(said.today + timedelta(days=length.days))
    if span is None:
        return term[0]
    last, period = date.fromisoformat(span["to"]), when.first(PERIOD)
    return said.mark_of(
        max(said.today, last - timedelta(days=2)) if period and period.unit == "week" else last
    )


def _apart_from_measures(said: Said) -> tuple[Said, str]:
    """措施是…, 打算…: those words stand as they were said; the rest tells who and when."""
    labelled = LABELLED.search(said.text)
    found = labelled or ITS_FRAME.search(said.text)
    if found is None:
        return said, ""
    clauses = [one for one in _BETWEEN.split(_ONLY_INTRODUCES.sub("", said.text[found.end() :])) if one]
    report = takewhile(lambda one: not closes_a_report(said.plain(one)), clauses)
    worded = [one for one in report if not _WHO_AND_WHEN.fullmatch(one) and not _TELL_HIM.fullmatch(one)]
    if not worded:
        return said, ""
    before = _BETWEEN.split(said.text[: found.start()])
    own = next((at for at, one in enumerate(before) if re.search(ITEM, one)), 0)
    rest = [one for at, one in enumerate(before) if at >= own or _WHO_AND_WHEN.fullmatch(one)]
    rest += [one for one in clauses if one not in worded or not labelled]
    rest += [one[0] for one in map(_ANSWERS_FOR_IT.search, worded) if one]
    if not labelled and len(re.findall(DAY, "".join(clauses))) == 1:
        worded = [_ITS_TERM.sub("", one) for one in worded]  # it is kept apart, and may be changed
    return said.part("，".join(rest)), said.plain("，".join(worded))


_RATHER_HIM = phrase(
    f"(?:本来|原来)想?[是给让由]?{NAME}(?:负责)?的?(?=[，。 ])|(?<=[，。 ])(?:还?是|换成?){NAME}吧?(?=[，。 ]|$)"
)

_HE_IS_TO = phrase(f"(?<![^，。； ])(?:请|要求|责成|[望限让叫])[其他她]?(?:务必|须)?[于在]?(?={DAY})")
_WHO_DOES_IT = phrase(
    f"(?P<from_now_on>[今以往]后(?:由|让){NAME})|{_GIVEN_TO}{NAME}(?:同志)?(?:负责|牵头|整改|[来去]?[改办弄做跑]|盯着)?"
)
_BY_WHEN = phrase(
    f"(?<![^，。； ])[于在]?{DAY}{PART}?[之以]?前?{_TO_BE_DONE}(?=$|[，。； ])|(?<!每)(?<!每[月周]){DAY}{PART}?[之以]?前?(?:完成|改好|整改到位)?"
)


def _measures(said: Said) -> str | None:
    """What will be done: the clauses without item, person and day."""
    text = _RATHER_HIM.sub("，", _HE_IS_TO.sub("", said.text))
    text = _WHO_DOES_IT.sub(lambda found: found["from_now_on"] or "，", text)
    text = re.sub(f"{NAME}(?:同志)?(?:具体|来)?(?:负责|牵头)", "，", _HE_IS_TOLD_ANYWAY.sub("", text))
    text = re.sub(
        f"(?<={ITEM})的?{NAME}(?:同志)?(?:[来去]?[改办弄做跑收催管]|盯着)?(?=$|[，。； ])", "，", text
    )
    text = re.sub(f"{ITEM}(?:的)?", "，", _BY_WHEN.sub("，", text))
    clauses = [
        said.plain(
            re.sub(
                "^(?:整改)?措施(?:是|为|：)?|^(?:已)?签收(?:了)?|^(?:整改|问题|要求：?|收到了?|知道了|好的|明白了?|还是|那就|[这那](?:[个条项事]|个(?:事情?|问题))儿?就?)$",
                "",
                clause,
            )
        ).strip("：: ")
        for clause in re.split(r"[，。；\n]", text)
        if not _WHO_AND_WHEN.fullmatch(clause.strip())
    ]
    told = (
        one for one in clauses if not closes_a_report(one) and len(one) > 1 and not _TELL_HIM.fullmatch(one)
    )
    return "，".join(one for one in told if not _LEFT_OF_A_SENTENCE.fullmatch(one)) or None


_LEFT_OF_A_SENTENCE = phrase("[的是不也就还了吧呢啊]+")
"""Of 李娜负责的是1号, without her and the problem."""
