"""Leave where several people have a clause each: who of them asks for it, for which day, and why [talk 7] [decision 55]."""

import re

from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.leave_days import RANGE
from bot.language.slots.leave_words import asks_leave
from bot.language.slots.persons import ME, ByPerson, Theirs, by_person

_WHEN = f"(?:{DAY}|{PART}|{PERIOD}|{EVENT}|[的那天])"
_HE = f"(?:{NAME}|[、和跟我俺他她]|本人|自己|同志)+"
_LIKEWISE = phrase(
    f"(?:^|，)(?:{_WHEN}*{_HE}{_WHEN}*(?:也(?:是|一样|跟着去|一起去?)|同上|同样|一样|是{_WHEN}+)|还有{_HE})[的了啊哈]?(?=$|，)"
)
"""The same holds for him, with its reason."""
_GOES_TOO = phrase(f"{_HE}也要?去")
_ASKS_TOO = phrase(f"也(?:想|要|得|一[起块并])?请(?:(?:{NUMBER}|一)?[个下])?[了吧]?(?=$|，)")
_NOT_HE = phrase(
    f"不(?:用|需要)?请假?了?(?=$|，)|不是{_HE}|(?:照常|正常|能|可以)(?:来|去|到|参加)(?!不)|照常|假[撤销]了"
)
_HAS_ONE = phrase("[请休][病事年]?假了|[请休][了过][病事年]?假|已经?[请休]")
_ONLY_WHY = phrase(
    f"{_WHEN}*{_HE}{_WHEN}*[^，我替帮顶{NAME[1:-1]}]{{0,5}}{away.REASON}[^，我替帮顶{NAME[1:-1]}]{{0,4}}(?:，[^我]*)?"
)
_STANDS_IN = phrase("[替代帮]我(?!请)")
_SPEAKS_OF_IT = phrase("[吗么呢？]|批|同意|谁|[让叫托问约]我|说(?![他她])|不对")
_FOR_HIM = phrase("(?:我|俺)[^，。]{0,4}[替代帮给][他她][^，。]{0,10}[假报]|我一[起块]报")
_OF_HIM_ALONE = phrase(f"(?:{_WHEN}|[帮给替是换])*(?:{NAME}|[他她])[^我俺]{{0,14}}")


def each_ones_leave(said: Said) -> list[Said]:
    """One whole request for each who asks; nothing where the message is not plainly told person by person."""
    told = by_person(said)
    if told is None or said.has(_FOR_HIM) or any(_SPEAKS_OF_IT.search(one.text) for one in told.colleagues):
        return []
    if told.own is None and _opens_with_his_own(said, told):
        told = ByPerson("", (Theirs(ME, (said.speaker,), f"{ME}{told.opening}"), *told.each), told.of_all)
    asking = _who_ask(said, told)
    excluded = [
        one
        for one in told.each
        if one not in asking and (_NOT_HE.search(one.text) or _HAS_ONE.search(one.text))
    ]
    if (
        not asking
        or len(asking) + len(excluded) < 2
        or any(one.text.startswith("不是") for one in told.colleagues)
    ):
        return []
    return [said.part(_in_full(one, asking[0], told, said)) for one in asking]


def _opens_with_his_own(said: Said, told: ByPerson) -> bool:
    """明天请假，开庭，祁佳也请"""
    joins = all("也" in one.text or _LIKEWISE.search(one.text) for one in told.each)
    return joins and asks_leave(said.part(told.opening)) and not re.search(NAME, told.opening)


def _is_for_all(said: Said, told: ByPerson) -> bool:
    """明天学习请假：…; …，都请假: said once, for all of whom only the reason is told."""
    reasons = [one for one in told.each if _ONLY_WHY.fullmatch(one.text)]
    once = f"{told.opening}，{told.of_all}"
    is_said = asks_leave(said.part(once)) or "都请" in told.each[-1].text
    return len(reasons) > 1 and is_said and not re.search(NAME, told.opening)


def _who_ask(said: Said, told: ByPerson) -> list[Theirs]:
    for_all = _is_for_all(said, told)
    asking = [
        one
        for at, one in enumerate(told.each)
        if not _NOT_HE.search(one.text)
        and (
            _asks(said, one)
            or (at and _LIKEWISE.search(one.text))
            or (at and _GOES_TOO.fullmatch(one.text) and re.search(away.REASON, told.each[0].text))
            or (for_all and _ONLY_WHY.fullmatch(one.text))
        )
    ]
    if told.own in asking:  # 李婧请假了，我也请一个: hers is no news
        return [one for one in asking if one is told.own or not _HAS_ONE.search(one.text)]
    return asking


def _asks(said: Said, one: Theirs) -> bool:
    """Of a colleague it must be said in a clause that he heads."""
    clauses = [each for each in one.text.split("，") if one.head == ME or _OF_HIM_ALONE.fullmatch(each)]
    return any(asks_leave(said.part(each)) or _ASKS_TOO.search(each) for each in clauses)


def _in_full(one: Theirs, first: Theirs, told: ByPerson, said: Said) -> str:
    """With the day and the event of the others where he has none of his own, and never with their reasons."""
    own = _LIKEWISE.sub(lambda found: "，" + "".join(re.findall(_WHEN, found[0])), one.text)
    same = own != one.text or _GOES_TOO.fullmatch(own) is not None
    model = first if first is not one else told.each[0]
    why = re.findall(away.REASON, model.text)[:2] if same and not re.search(away.REASON, own) else []
    lacking = [
        _first(kind, [told.opening, model.text, told.of_all, said.text])
        for kind in (f"{RANGE.pattern}|{DAY}|{PERIOD}", EVENT)
        if not re.search(kind, own)
    ]
    rest = re.sub(NAME, "", _STANDS_IN.sub("", own)) if one.head != ME else re.sub(NAME, "同事", own)
    of_all = re.sub(f"{DAY}|{PERIOD}|{EVENT}|{NAME}", "", told.of_all)
    return "，".join(filter(None, (f"{one.head}{''.join(lacking)}请假", rest, *why, of_all)))


def _first(kind: str, texts: list[str]) -> str:
    return next((found[0] for text in texts if (found := re.search(kind, text))), "")
