"""和何晓燕谈了话，她上周五没来; 自学了党章，离要求还差两小时: the deed is plain, and its day or length is not [decision 74].

What is written at once has its values from the clause that tells it, or from one that tells nothing but the value.
"""

import re

from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.marks import ANY_MARK, DAY, LENGTH, NAME, PART, PERIOD, MarkKind, kind_of
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.not_done import KIN
from bot.language.weighed.rivals import all_named, is_in

_DONE_ON_A_DAY = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK})
_STUDIES = frozenset({Intent.LOG_STUDY, Intent.MAKE_UP})
_ONLY_A_VALUE = phrase(
    f"{ANY_MARK.pattern}|日期|时[间长]|[用花]时?|耗时|历时|[一总]?共计?|总?计|合计|大[概约]|约|差不多|左右|前后|来|多|[整足]+|[登记算按报]上?|一下|给|帮|我|请"
    "|事|[就也都]|[是的了吧啊哈有在：]|[早晚]上?|夜里"
)
_OF_THE_DEED = phrase("[学看读补谈聊唠听]|参加|笔记|交流|沟通")
_IS_NOT_WHAT_HE_DID = phrase(
    "没|[叫让劝催]我|要求|建议|规定|最多|只[能准许]|每[隔次学看]|就[得要]?(?:歇|休息|累|困)"
)
_BEFORE_ITS_DAY = phrase("上[次回]|好久|很久|之前|以前|前[些几阵段]|[节庆年假]前")
_SOMEBODY_ELSE = phrase(
    f"(?:{DAY}|{PART})(?:我家?的?)?(?:{KIN}|[让叫](?!我)[^，。 ]{{2,3}}|实习生)(?:在家)?(?:自学|补学|学了)|这是[帮替给]?[^，。我]{{0,2}}我?[^，。 ]{{2,3}}请?的，他"
)
_IS_NOT_ALL = phrase(f"{PERIOD}[^，。]*[一总]共|[原本]计划{LENGTH}|还差{LENGTH}")
_IS_DONE = phrase("[了过完毕已咧啦咯哒咗]|补[上好齐]|[登记报]|打卡")
_ASKS_OR_PLANS = phrase("发我|给我|材料|链接|安排|打算|准备|怎么|要")
_IS_ELSEWHERE = phrase(
    f"(?:^|[，。 ])我?还?在(?:家里?|法庭|外[地面]|医院|看守所|{away.REASON}){{1,2}}[呢啊]?(?:[，。 ]|$)|[，。 ]{DAY}?我?[去来到]不了"
)
_FOR_A_COLLEAGUE = phrase(f"[帮替给代]{NAME}请")


def are_in_keeping(said: Said, one: Reading) -> bool:
    """Whether nothing beside the deed puts its day, its length or its doer in doubt."""
    if one.intent is Intent.CHECK_IN:
        return not said.has(_IS_ELSEWHERE)
    if one.intent is Intent.LEAVE:
        return "name" in one.slots or not said.has(_FOR_A_COLLEAGUE)
    if one.intent in _STUDIES and (said.has(_SOMEBODY_ELSE) or said.has(_IS_NOT_ALL)):
        return False
    if one.intent is Intent.MAKE_UP:
        return bool(_IS_DONE.search(said.words)) or not _ASKS_OR_PLANS.search(said.words)
    return one.intent not in _DONE_ON_A_DAY or (
        _has_its_own_values(said, one) and not _was_earlier(said, one)
    )


def _has_its_own_values(said: Said, one: Reading) -> bool:
    taken = {
        said.text[each.places[0]]
        for each in all_named(said)
        if each.kind in (MarkKind.DAY, MarkKind.LENGTH) and is_in([one], each, said)
    }
    if one.slots.get("date") == str(said.today):
        taken = {mark for mark in taken if kind_of(mark) is not MarkKind.DAY}
    clauses = CLAUSE.findall(said.text)
    first = next((at for at, each in enumerate(clauses) if _tells_it(said, each, one)), len(clauses))
    return all(
        _may_give_one(said, each, before, one)
        for before, each in zip(clauses[first:], clauses[first + 1 :], strict=False)
        if not taken.isdisjoint(each)
    )


def _tells_it(said: Said, clause: str, one: Reading) -> bool:
    return DEEDS[one.intent].words.search(said.marks.plain(clause)) is not None


def _may_give_one(said: Said, clause: str, before: str, one: Reading) -> bool:
    """Behind the deed; a day before it sets the scene. 下午一直开庭，三个小时 is of the hearing."""
    if is_known(clause, _ONLY_A_VALUE):
        return not re.search(LENGTH, clause) or _tells_it(said, before, one) or not away.reason(before)
    return (
        _OF_THE_DEED.search(clause) is not None
        and not _IS_NOT_WHAT_HE_DID.search(clause)
        and (one.intent in _STUDIES or _tells_it(said, clause, one))
    )


def _was_earlier(said: Said, one: Reading) -> bool:
    """上个月自学的，今天补登; 谈过了，上半年的时候: it would be written as of today."""
    if one.slots.get("date") != str(said.today):
        return False
    its_own = [
        each for each in CLAUSE.findall(said.text) if _tells_it(said, each, one) or not re.search(NAME, each)
    ]
    when = [
        each for each in its_own if re.search(PERIOD, each) or _BEFORE_ITS_DAY.search(said.marks.plain(each))
    ]
    is_dated = any(re.search(f"{DAY}|{PART}|刚", each) and _tells_it(said, each, one) for each in its_own)
    return bool(when) and not is_dated
