"""2号还没改完，3号也一样; 一支部台账不全，二支部没问题: problems and branches, each with all its own words [decision 166].

These are put before anything is marked, since a conversation goes by the words of a step as well.
"""

import re

from bot.domain.people import Person
from bot.language.marking.mood import asks
from bot.language.marking.numbers import CHINESE
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.plain_forms.verb_first import each_extension, each_with_its_verb
from bot.language.slots.findings import FAULT
from bot.language.text.normalise import clean

LONGEST = 120
_N = f"[0-9{CHINESE}]{{1,3}}"
_A_PROBLEM, _A_BRANCH = f"(?:{_N}号(?:问题)?|问题[0-9]{{1,3}}|第{_N}条)", f"第?{_N}党?支部"
_NO_MORE = "(?:，登记(?:一下)?问题)?[，。；]?"
_MAY_BE = phrase("(?:[号条]|问题).*(?:改|通过|退回|可以了|销号|验收)|支部")
_ITS_OWN = phrase(f"(?:^|(?<=[，。；：])|(?<=发现))({_A_PROBLEM}|(?:{_N}、)*{_A_BRANCH})")
_LIKEWISE = phrase(
    f"(?:也?一样|也是|同上|照此办理|情况(?:类似|一样|相同)|也有这个问题|[和跟](?P<as>{_A_PROBLEM}|{_A_BRANCH})一样)(?P<rest>{_NO_MORE})"
)
_HAS_NO_FAULT = phrase(f"(?:(?:没有?|未)(?:发现|查出|啥|什么)*问题|还没有?检?查|做得不错|材料齐全){_NO_MORE}")
_IS_A_NO, _IS_A_VERDICT = phrase("退回|打回|不通过"), phrase("退回|通过|延期|整改")
_IS_OF_MORE = phrase("通知大家|转告|告诉|提醒我|请个?假[，。]|查完|[会课习日]改")
_ENTERS_FAULTS = phrase("登记(?:一下)?问题|检查发现|记一个问题")
_OF_ITS_OFFICERS = phrase(f"({_A_BRANCH})(?=(?:书记|委员)[^，。；说]{{0,4}}[未没不])")
_HANDED_IN = phrase(
    f"提交({_N}号)(?:问题)?整改，(?:整改)?措施：(?=[^，。]*[已了])(?!.*(?:计划|下周|明天|拟))"
)
_IS_GOOD_NOW = phrase(f"^({_N}号)可以了(?=，(?:不用再|[^，但不还]*(?:已[补改]|都[补改]))[^，但]*$)")
_ONCE_MORE = phrase(f"(?<![^，。；])({_A_PROBLEM})(?=重新整改(?:[，。；]|$))")


_AS_THE_FIRST = "(?:也都?是|也?都?一样|同上|同样|照此办理)[吧啊的]?。?$"
_SEVERAL_LIKEWISE = phrase(f"(?<=，)(?:{_N}号[、和]?){{2,}}(?={_AS_THE_FIRST})")
_THE_REST_LIKEWISE = phrase(
    f"(?P<first>[^，。]{{3,14}})，(?:剩下|其[他它余]|另外?|别)的?那?(?:[两俩三仨几2-9][个条项份人]?)?的?{_AS_THE_FIRST}"
)
_OF_THE_REST = (
    (phrase("^(?:批准|同意)[^不没]*假$|^[^不没]*假(?:批了|批准|同意)$"), "其他的也都批了"),
    (phrase("^不(?:批准?|同意).*假$|假不(?:批|同意)$"), "其他的也不批"),
    (phrase(f"^{_A_PROBLEM}(?:验收)?(?:通过|销号)了?$"), "其余也通过"),
    (phrase(f"^{_A_PROBLEM}已?(?:整改(?:完成|[好完])|改[好完])了?$"), "剩下的也都改完了"),
)


def _the_rest_in_full(text: str) -> str:
    """批准高翔请假，剩下俩也一样"""
    found = _THE_REST_LIKEWISE.fullmatch(text)
    rest = next((words for first, words in _OF_THE_REST if first.search(found["first"])), "") if found else ""
    return f"{found['first']}，{rest}" if found and rest else text


def _one_by_one(several: re.Match[str]) -> str:
    return "也一样，".join(re.findall(f"{_N}号", several[0]))


def each_in_full(text: str, speaker: Person) -> str:
    """As it was typed, where nothing is left out."""
    if len(text) <= LONGEST and (speaker.offices or speaker.roles):
        text = each_extension(each_with_its_verb(_the_rest_in_full(text)))
    if len(text) > LONGEST or "\n" in text or not _MAY_BE.search(text):
        return text
    plain = clean(text)
    head, *parts = _ITS_OWN.split(_SEVERAL_LIKEWISE.sub(_one_by_one, plain))
    each = list(zip(parts[::2], parts[1::2], strict=True))
    told = _with_what_was_said_before(each)
    told = _without_the_faultless(told) if speaker.roles else told
    words = plain if told == each else head + "".join(map("".join, told)).rstrip("，；")
    words = _HANDED_IN.sub(r"\1改好了，", words) if _HANDED_IN.match(words) else words
    if speaker.roles:
        words = _ONCE_MORE.sub(r"\1退回，", _IS_GOOD_NOW.sub(r"\1通过", words))
        words = _OF_ITS_OFFICERS.sub(r"\1：", words) if _ENTERS_FAULTS.search(plain) else words
    return (
        text if words == plain or _IS_OF_MORE.search(plain) or TURNS.search(plain) or asks(plain) else words
    )


Told = list[tuple[str, str]]
"""Each problem or branch, with all that is said up to the next."""


def _with_what_was_said_before(each: Told) -> Told:
    """Branches are named together; of a problem the step is said again, and the reason of a no."""
    told: Told = []
    for which, said in each:
        same = _LIKEWISE.fullmatch(said) if told else None
        other = (same["as"] or told[-1][0]) if same else ""
        before = dict(told).get(other, "").rstrip("，。；")
        if (
            same is None
            or not before
            or before[0] in "和跟、的"
            or ("支部" in which) is not ("支部" in other)
        ):
            told.append((which, said))
        elif "支部" in which and not same["as"]:
            told[-1] = (f"{other}、{which}", before + same["rest"])
        else:
            told.append((which, (before if _IS_A_NO.match(before) else before.split("，")[0]) + same["rest"]))
    return told


def _without_the_faultless(each: Told) -> Told:
    """A branch in which nothing was found, beside one in which something was."""
    others = [
        (which, said) for which, said in each if "支部" not in which or not _HAS_NO_FAULT.fullmatch(said)
    ]
    finds = any(
        "支部" in which and FAULT.search(said) and not _IS_A_VERDICT.search(said) for which, said in others
    )
    return others if finds else each
