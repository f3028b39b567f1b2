"""What else is said of an item of the rectification list, in words that mean nothing else.

措施和责任人, 回头看反弹, 登错作废, 程度更正, and which item a picture belongs to.
"""

import re
from datetime import date, timedelta

from bot.language.intents import Intent, Reading, Values
from bot.language.marking.dates import mark_dates
from bot.language.marking.days import Tense
from bot.language.marking.items import as_items, items, numbered
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.changes import without_old_values
from bot.language.slots.findings import severity_of
from bot.language.slots.materials import brought

_PLANS = phrase(f"整改措施|(?<!整改)措施(?:是|为|：)|责任人|由{NAME}(?:同志)?(?:负责|牵头|整改|来改)")
_RELAPSES = phrase("反弹|回头看.{0,8}(?:又|没|未|缺|不|还是|仍)|(?:又|再次)(?:出现|犯)")
_CANCELS = phrase("作废|(?:登|记|写|下)错了?|(?:撤销|取消|撤掉|撤回)(?:这|那)?(?:一)?[条项个]?")
_REGRADES = phrase(
    "(?:程度|定性)?(?:应该?|改|更正|调整|升|降|写错了?)(?:是|为|成|到|算)?(?:一般|较重|较?为?严重|严重|轻微)"
    "|程度(?:是|为|：|定为)?(?:一般|较重|较?为?严重|严重|轻微)"
)
_OBJECTION = phrase("异议|申诉")
_SETTLED = phrase("(?P<no>不成立|不同意|不采纳|不予采纳|驳回|维持)|(?P<yes>成立|同意|采纳|属实)")


_STUDIED = phrase(f"{EVENT}|学|课|讲稿")


def belonging(said: Said) -> list[Reading]:
    """Which item pictures and files are of; only whoever sends them may know without a number."""
    if not numbered(said) and said.has(_STUDIED):
        return [brought(said)]
    wanted = items(said)
    if not wanted:
        said.ask("请问材料是哪一条的？请说编号。", lacks="item")
    return [reading(Intent.ATTACH, item=item) for item in wanted[:1] or [None]]


def names_an_objection(said: Said) -> bool:
    return said.has(_OBJECTION)


def objection_settled(said: Said, intent: Intent) -> list[Reading]:
    """Of which items; and why."""
    said = as_items(said)
    numbers: list[int | None] = [*numbered(said)]
    if not numbers:
        said.ask("请问是哪一条的异议？请说编号。", lacks="item")
    found = _SETTLED.search(said.text) or _OBJECTION.search(said.text)
    note = _rest(said, found) if found is not None else None
    return [reading(intent, item=item, what="objection", note=note) for item in numbers or [None]]


_GIVEN_TO = "(?:[^，。]{0,12}[那这][条个项](?:问题|事)?)?(?:责任人就?(?:是|定?为|定|：)?|由|让|喊|叫|[交派分]给|交|给|归|安排)"

_WHO_TAKES_IT = (
    phrase(f"(?<![、和跟])({NAME})(?:同志)?(?:具体|来)?(?:负责|牵头)(?!人)"),
    phrase(f"(?<![别不]){_GIVEN_TO}({NAME})"),
    phrase(f"({NAME})"),
)
_NOT_HIM = phrase(
    f"(?:^|[，。 ]|(?<={ITEM}))(?:(?:就|也)?(?:别|不[要用必]?|甭)再?(?:[派交分]?给|[让找叫由是]|安排|麻烦){NAME}(?:负责|[管弄改办])?"
    f"|{NAME}就?(?:不[用再]?|别)(?:负责|[管弄]))[了啦吧]*(?=[，。 ]|$)"
)
"""别派给李娜了"""


def _plan(said: Said, _found: re.Match[str]) -> Values:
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
_MEASURES = phrase(
    "(?:措施(?:(?:写得|[莫别不])[^，。]{2,5}，)?请?(?:应该?[是为]|改[成为]|更正为|是|为|：|就写[， ]?)|(?:打算|准备)这么改：)：?(.+)",
    re.DOTALL,
)
_TO_BE_DONE = "(?:就?[得要能]|全部|整改|完[成毕]|到位|[改弄补整][好完齐]|搞定|办结|弄利索|交差)*"
_WHO_AND_WHEN = phrase(
    f"(?:{_GIVEN_TO}|请|麻烦)?{NAME}(?:同志)?(?:具体|来|去)?(?:负责|牵头|继续|整改|落实|[改办弄做跑]|盯着|[在于])*[吧哈啊]?"
    f"|(?:计划|争取|保证|预计|期限|完成|时[限间]|[在于是：])*{DAY}[之以]?前?{_TO_BE_DONE}"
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
    """措施是…: those words stand as they were said; the rest tells who and when."""
    found = _MEASURES.search(said.text)
    clauses = [one for one in re.split("[，。；|\n]", found[1]) if one] if found else []
    worded = [one for one in clauses if not _WHO_AND_WHEN.fullmatch(one) and not _TELL_HIM.fullmatch(one)]
    if found is None or not worded:
        return said, ""
    rest = [said.text[: found.start()], *(one for one in clauses if one not in worded)]
    return said.part("，".join(rest)), said.plain("，".join(worded))


_RATHER_HIM = phrase(
    f"(?:本来|原来)想?[是给让由]?{NAME}(?:负责)?的?(?=[，。 ])|(?<=[，。 ])(?:还?是|换成?){NAME}吧?(?=[，。 ]|$)"
)


def _measures(said: Said) -> str | None:
    """What will be done: the clauses without item, person and day."""
    text = _RATHER_HIM.sub("，", said.text)
    text = re.sub(f"{_GIVEN_TO}{NAME}(?:同志)?(?:负责|牵头|整改|[来去]?[改办弄做跑]|盯着)?", "，", text)
    text = re.sub(f"{NAME}(?:同志)?(?:具体|来)?(?:负责|牵头)", "，", _HE_IS_TOLD_ANYWAY.sub("", text))
    text = re.sub(
        f"(?<={ITEM})的?{NAME}(?:同志)?(?:[来去]?[改办弄做跑收催管]|盯着)?(?=$|[，。； ])", "，", text
    )
    by_when = f"(?<![^，。； ])[于在]?{DAY}[之以]?前?{_TO_BE_DONE}|{DAY}[之以]?前?(?:完成|改好|整改到位)?"
    text = re.sub(f"{ITEM}(?:的)?", "，", re.sub(by_when, "，", text))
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
    told = (one for one in clauses if len(one) > 1 and not _TELL_HIM.fullmatch(one))
    return "，".join(one for one in told if not _LEFT_OF_A_SENTENCE.fullmatch(one)) or None


_LEFT_OF_A_SENTENCE = phrase("[的是不也就还了吧呢啊]+")
"""Of 李娜负责的是1号, without her and the problem."""


def _note(said: Said, found: re.Match[str]) -> Values:
    return {"note": _rest(said, found)}


def _severity(said: Said, _found: re.Match[str]) -> Values:
    """严重→较重, 不是一般，是严重: the last that is not denied."""
    named = _SEVERITY.findall(said.plain(without_old_values(said.text)))
    return {"severity": severity_of(named[-1]) if named else None}


_SEVERITY = phrase("较?为?严重|比较重|较重|偏重|一般|轻微|较轻")


def _rest(said: Said, found: re.Match[str]) -> str | None:
    """The other clauses, as a reason."""
    start = max(said.text.rfind(mark, 0, found.start()) for mark in "，。；\n") + 1
    ends = [end for mark in "，。；\n" if (end := said.text.find(mark, found.end())) >= 0]
    around = said.text[:start], said.text[min(ends) :] if ends else ""
    clauses = [
        said.plain(one)
        for text in around
        for one in re.split(r"[，。；\n]", text)
        if not re.search(ITEM, one)
    ]
    return "，".join(clause for clause in clauses if len(clause) > 1) or None


def item_matter(said: Said, intent: Intent) -> list[Reading]:
    """What is known to be said of an item; without a number it is asked which."""
    pattern, more = next((pattern, more) for one, pattern, more in _MATTERS if one is intent)
    found = pattern.search(said.text) or _NOWHERE.search(said.text)
    wanted = items(said)
    if found is None or not wanted:
        said.ask("请问是哪一条？请说编号。", lacks="item")
    slots = more(said, found) if found is not None else {}
    return [reading(intent, item=item, **slots) for item in wanted or [None]]


_NOWHERE = phrase("$")

_MATTERS = (
    (Intent.PLAN_ITEM, _PLANS, _plan),
    (Intent.REOPEN_ITEM, _RELAPSES, _note),
    (Intent.REGRADE_ITEM, _REGRADES, _severity),
    (Intent.CANCEL_ITEM, _CANCELS, _note),
)
