"""党费 of a month: complete, or all but some [talk 10]."""

import re
from datetime import timedelta

from bot.language.intents import Intent, Reading, Values
from bot.language.marking.days import DaySpan, Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.numbers import small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_ALL_PAID = phrase(
    "(?:收|交|缴|收缴|交纳|缴纳|上交)(?:齐|完|全|清|毕|妥|够|了)"
    f"|(?:全部?|都|均|已经?|全体|悉数|一个不[少落]|全员|{NUMBER}个?人?){{1,4}}[^，。；不没未]{{0,6}}(?:收|交|缴"
    "|上交)|收缴完毕|交纳完毕|齐了|无欠缴|没有欠"
)
_UNPAID = phrase(
    r"(?:没(?:有)?|未|不)(?:交|缴|收|上交|按时|齐|够)|(?:没(?:来得及|顾上)|[没未]能|难以|[无没]法|[没未]有?全部?|忘[记了]{0,2})[交收缴]|欠|(?<!不)差|还有(?!.的?党费都?[收交]齐|.?[桩件]|.?个?事|就是)|还剩|除了?|除去|就剩|只剩|只差|拖|漏(?![登记录报])|缺|待[交缴]|未收"
)


_NAMED_WITHOUT = phrase(
    f"{NAME}[^，。；]{{0,6}}[没未]|[没未][^，。；]{{0,6}}{NAME}|其[他余].*{NAME}说?(?:{DAY}|{PERIOD})再?[交缴](?![^，。；])"
)
"""Whoever is named with any 没 has not paid: 党费收了，崔浩还没给."""


_HAS_PAID = phrase(
    f"(?<![差剩欠除])(?<!除了){NAME}(?:[、和跟]?{NAME})*[^，。；没未不其别都外{NAME[1:-1]}]{{0,12}}(?<!忘)(?<!忘[记了])(?:转|交|缴|补|带|给|送|付)[过来上交给我齐清]*[了啦]"
)


SOON = timedelta(days=62)
_AHEAD = phrase("提前[收交缴]|预[收交缴]")
_SENDS_WORD = phrase(f"{NAME}[让托叫]我|[跟和找]{NAME}(?=[^，。没未欠差]*(?:对|核|确认|问)[过了])")


def have_paid(said: Said) -> set[str]:
    """侯凯刚转给我了"""
    return {person.name for found in _HAS_PAID.finditer(said.text) for person in said.part(found[0]).named()}


def dues(said: Said) -> list[Reading]:
    """Which month, and who has not paid."""
    slots: Values = {"period": _paid_ahead(said) or months_paid_for(said) or _this_month(said)}
    excepted = _UNPAID.search(said.text) or _NAMED_WITHOUT.search(said.text)
    asked = len(said.questions)
    names = (
        [person.name for person in said.part(_SENDS_WORD.sub("", _HAS_PAID.sub("", said.text))).named()]
        if excepted
        else []
    )
    if names and not said.has(_THE_REST_OWE):
        slots["unpaid"] = list(dict.fromkeys(names))
    elif (short := _short_by(said)) is not None:
        slots |= {"unpaid": short} if short else {"present": "all"}
    elif excepted and (number := _unpaid_count(said)) is not None:
        slots["unpaid"] = number
    elif len(said.questions) > asked:
        pass  # somebody was named who is not known: the question is asked, nothing is concluded
    elif _somebody_owes(said) or said.has(_ONLY_SOME) or said.has(_THE_REST_OWE):
        said.ask("请问还有谁没交党费？")
    else:
        slots["present"] = "all"
    return [reading(Intent.LOG_DUES, **slots)]


_THESE_MONTHS = phrase("这([两三])个月")


def months_paid_for(said: Said) -> dict[str, str] | None:
    """Whatever day they were collected on. 这两个月 are this one and the last."""
    if said.first(PERIOD) is not None:
        return said.part(re.sub(f"(?<![-到至]){DAY}(?![-到至])", "，", said.text)).span(Tense.PAST)
    if these := _THESE_MONTHS.search(said.words):
        first, _ = DaySpan("month", shift=1 - small(these[1])).span(said.today, Tense.PAST)
        return {**_this_month(said), "from": first.isoformat()}
    return said.span(Tense.PAST)


def _paid_ahead(said: Said) -> dict[str, str] | None:
    """1月的提前收了, said in December, is not of last January."""
    coming = said.aside().span(Tense.FUTURE) if _AHEAD.search(said.words) else None
    return coming if coming is not None and coming["from"] <= str(said.today + SOON) else None


def _somebody_owes(said: Said) -> bool:
    """党费还没收齐: but neither who nor how many."""
    excepted = _UNPAID.search(said.text)
    return (
        excepted is not None
        and not re.search(NAME, said.text)
        and _unpaid_count(said) is None
        and not _ALL_PAID.search(said.text[: excepted.start()])
        and not _NOBODY.search(said.words)
    )


_ONLY_SOME = phrase(
    f"^(?!.*[都全齐]).*收[了到]{NUMBER}个?人的?。?$|^[^，。和、]*{NUMBER}(?:党?小)?组的?[收交]齐了。?$|(?:基本上?|差不多|大部分|快要?)都?[收交缴]?[齐完]了?。?$"
    f"|^(?!.*(?:[都全齐完清]|{LENGTH})).*(?:[才就只]有?(?:几个|{NUMBER}半|一半|支委|[收交]到?了?{NUMBER})|陆续|七七八八|[收交缴]了{NUMBER}(?:%|个人。?$))"
    f"|^(?!.*(?:{NAME}|其[他余]|组.*组)).*(?:支委们?|组长们?)[都全]?[交缴]齐?了。?$"
    f"|^(?!.*{NAME}).*(?:支委|组长|委员|{NUMBER}(?:党?小)?组的?|退休的?|老同志)们?还?没[交缴]"
    "|在职的都[交缴]了。?$|不是都[收交缴]了。?$|陆续在?[收交缴]中?。?$|(?:大部分|大?多数)人?都?已?[收交缴]了。?$"
    f"|^[^齐]*[收交缴](?:了|到了?|上来了?)(?:{NUMBER}[大小]?[半成]|一[大小]?半|[七八九]成|[一大]部分|大半|一些)多?。?$"
)
_THE_REST_OWE = phrase(
    "[交缴收齐给转]我?了[，； ]?(?:其[他余它]|别|剩[下余])的?(?:人|同志|党员)?[还都也]*[没未]有?(?:[交缴收给转]|呢?。?$)"
)
"""Those who are named have paid; not 其他人都没问题."""
_OF_SO_MANY = phrase(
    f"(?:应[交缴收]({NUMBER})[个名]?人[， ]?实[交缴收]|({NUMBER})个?人[里中，]?[只才]?[交缴收]了)({NUMBER})(?:[个名]人?|人)"
)


def _short_by(said: Said) -> int | None:
    """应交18人，实交16人"""
    found = _OF_SO_MANY.search(said.text)
    short = said.marks.value(found[1] or found[2]) - said.marks.value(found[3]) if found else -1
    return int(short) if short >= 0 else None


_NOBODY = phrase(
    "无(?:人)?拖?欠|没有?(?:人)?(?:欠|漏|拖欠|不交|没交|未交)|一个(?:都)?(?:没|不)[落少差缺欠]|一分不[少差]"
)
_NUMBER_UNPAID = phrase(
    f"(?:还有|还剩|还差|差|欠|剩|只差|就差|只剩|缺|除了?)(?:着)?({NUMBER})(?:个|名|位)?(?:人|同志|党员|老同志)?"
    f"|({NUMBER})(?:个|名|位)?(?:人|同志|党员|老同志)?(?:还|都)?(?:没|未|欠)"
)


_NOT_ONE = phrase(f"{NUMBER}个?人?[都也](?:没有?|不)[欠落少差缺漏]")


def _unpaid_count(said: Said) -> int | None:
    found = _NUMBER_UNPAID.search(_NOT_ONE.sub("", said.text))
    return int(said.marks.value(found[1] or found[2])) if found is not None else None


def _this_month(said: Said) -> dict[str, str]:
    first, last = DaySpan("month", shift=0).span(said.today, Tense.PAST)
    return {"from": first.isoformat(), "to": last.isoformat()}
