"""补学完我再登记; 孙涛的假批了对吧; 我找孙涛谈个心: the small words tell that it is not so, or not yet [decision 226].

Ways to say that something has not happened are past counting, but the grammar that they all use is not: a report
without a word for being over, 再 and 后, 吧 behind 了, 不过. With one of these the deed is shown first.
"""

import re
from collections.abc import Callable, Mapping

from bot.language.context.plainly import CLAUSE
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Doubt = Callable[[Said, Reading], object]
SHORT, A_FEW_WORDS = 30, 14
"""In a longer message the small words are mostly of its story; in a few words every one counts."""


def _with(words: str) -> Doubt:
    pattern = phrase(words)
    return lambda said, _deed: said.has(pattern)


def _is_not_made_up(said: Said, _deed: Reading) -> bool:
    """No clause that names it ends with its being over."""
    clauses = [one for one in CLAUSE.findall(said.text) if "补" in one]
    return bool(clauses) and len(said.words) <= A_FEW_WORDS and not any(map(_IS_MADE_UP.search, clauses))


def _signs_from_afar(said: Said, _deed: Reading) -> bool:
    """我赶不回来帮我签个到; 给我师傅签个到: whatever else stands in the clause of the request."""
    found = _ASKS_TO_BE_SIGNED_IN.search(said.words) if len(said.words) <= A_FEW_WORDS else None
    return found is not None and not _IS_HERE.fullmatch(found["before"] or found["whom"] or "")


def _is_of_a_later_day(said: Said, _deed: Reading) -> bool:
    """1号明天完成整改: in the clause of the deed itself."""
    first = said.part(next(iter(CLAUSE.findall(said.text)), ""))
    is_over = re.search("[了已]", first.words)
    return not is_over and _WHEN.search(first.text) is not None and not _WAS.search(first.words)


def _names_another_session(said: Said, verdict: Reading) -> bool:
    """同意高翔请假，25日那次: the verdict would go to whichever request of his waits."""
    return "item" not in verdict.slots and "date" not in verdict.slots and said.has(_WHICH_ONE)


def _is_entered_late(said: Said, _deed: Reading) -> bool:
    """补登和孙涛的谈心 is not of today."""
    return _LATE.search(said.words) is not None and said.event() is None and said.glance(Tense.PAST) is None


def _has_two_days(said: Said, plan: Reading) -> bool:
    """下周二之前换了。明早再发给他: one of them is not the day of the plan. 2号 is a day's mark too."""
    days = {said.plain(one) for one in re.findall(DAY, said.text)} - {f"{plan.slots.get('item')}号"}
    return "due_on" in plan.slots and len(days) > 1


_IS_MADE_UP = phrase(
    f"补(?![学课]已经?(?![完做学看搞补结好]))(?:[^，。]{{0,8}}(?:[了啦咯哒完过毕好齐上掉的]|的课|完成|搞定|结束|打卡|登记|{LENGTH}|{EVENT}|》|[A-Za-z✅]))"
    f"[了啦哈啊呀哦咯喽的噻呗吧]*(?:[帮给]?我?(?:登记?|记)(?:上|{NUMBER}?一?下)?吧?)?$|已经?补[学课]?$|(?:^|[登记])补[学课]?(?:$|：|{DAY})"
)
_ASKS_TO_BE_SIGNED_IN = phrase("(?P<before>[^，。！ ]*?)[帮给]我[签报打]|^给(?P<whom>我[^，。和跟签]{2,4})签")
_IS_HERE = phrase(
    "(?!.*(?:不|在家|法庭|医院)).*(?:[到来了坐啦]|会|学习|党|[今昨]天|周.|现场).*|(?:麻烦|请|你|那|就|快|赶紧|重新|直接|先|再|也|顺便|能|可以|小助手)*"
)
_WHEN = phrase(f"(?<!^)(?:{DAY}|{PERIOD})[^，。]?(?:完成|改完|提交)")
_WAS = phrase("[昨前]天|昨|上个?(?:周|礼拜|星期|月)|于")
_WHICH_ONE = phrase(f"[，。 ](?:{DAY}|{EVENT}|{PERIOD})+(?:的|那[次个回天条])")
_LATE = phrase("补[登记录报]|^补一?下|有几天了|当时没|忘了?[登记报]|前[几两]天|之前")

_MAKES_SURE = _with(
    "[了已过][^，。]{0,4}(?:对|是)吧。?$|已[^，。]{1,4}吧。?$|谈[了过][^，。]{0,2}吧。?$|，查[^，。]{0,2}下"
)
_LATER = _with(
    f"再[登说销办提定批](?!交)|[完好成]后[^，。]{{0,2}}(?:告诉|跟你|通知|说)|(?:{DAY}|{PERIOD})定。?$"
)
_ON_TERMS = _with("(?:不过|但是?)(?:还?[得要]先)|先别|我核实(?!过)|还得[^，。]{2,3}批|还在整理")
_OF_SOMEBODY = _with("同事[^，。]{0,6}(?:请个?假|签个?到)|[让托叫]我(?:帮忙|给)请|[他她][让托叫]我请")
_IS_ELSEWHERE = _with(
    f"(?:在{away.REASON}|在外[地面]|不去了|没去)[，。 ]?(?:你?[帮给]我|忘)|^(?:签到开始了|[都快]来签到|签到啦?各位)|已经散了"
)
_IS_A_PLAN = _with(
    f"(?:计划|安排|待办)：|{EVENT}(?:一般|是|就|要){LENGTH}。?$|太长了|(?:迟到|早退)了{LENGTH}|我都在{away.REASON}|{EVENT}忘了。?$"
)
_OF_ITS_MATERIAL = _with(
    f"{DAY}(?:[发给]|没学完)?的(?:材料|文件|文章|社论|党章)|{LENGTH}[ 加+]{LENGTH}|{NUMBER} ?[。.]{LENGTH}"
)
_OF_AN_ERRAND = _with(f"^(?!.*(?:[心话登记]|思想|{DAY}.*[谈聊])).*[谈聊]了，[^，。]*[他她]")
_BACK_BEFORE_IT = _with(
    f"请假到(?:{PART}|{TIME})|{TIME}前回来|{PERIOD}也(?:是|{NUMBER}?一?样)|^{DAY}出差去不了了。?$"
    f"|^我?{DAY}{PART}?{TIME}请个?假。?$"
)
_ASKED_BEFORE = _with("(?:已经|上次)延期|申请过|^(?!.*申请).*延期到[^，。]+了。?$")
_HE_DISAGREES = _with(f"问了，{NAME}|{NAME}[他她]不同意")

_ON_HEARSAY = _with(f"{NAME}(?:跟我)?说[^，。]+了，")

_OF_A_VERDICT = (_MAKES_SURE, _LATER, _ON_TERMS)
_DOUBTS: Mapping[Intent, tuple[Doubt, ...]] = {
    Intent.CHECK_IN: (_OF_SOMEBODY, _IS_ELSEWHERE, _signs_from_afar),
    Intent.LEAVE: (_OF_SOMEBODY, _BACK_BEFORE_IT),
    Intent.MAKE_UP: (
        _is_not_made_up,
        _MAKES_SURE,
        _with(f"再登|补学(?:{DAY}|{PART})+完成。?$|^我补学{DAY}的$"),
    ),
    Intent.LOG_STUDY: (_IS_A_PLAN, _OF_ITS_MATERIAL, _is_entered_late),
    Intent.LOG_TALK: (
        _with(f"^[^了过]*谈(?:{NUMBER}?[个下次]){{1,2}}[心话]"),
        _MAKES_SURE,
        _OF_AN_ERRAND,
        _is_entered_late,
    ),
    Intent.APPROVE: (*_OF_A_VERDICT, _names_another_session),
    Intent.REFUSE: (_MAKES_SURE, _names_another_session, _HE_DISAGREES),
    Intent.VERIFY_ITEM: _OF_A_VERDICT,
    Intent.SUBMIT_ITEM: (*_OF_A_VERDICT, _is_of_a_later_day, _ON_HEARSAY),
    Intent.OBJECT_ITEM: (_with("吧。?$|异议也|先跟"), _LATER),
    Intent.EXTEND_ITEM: (_ASKED_BEFORE,),
    Intent.PLAN_ITEM: (
        _LATER,
        _with(f"(?:措施|责任人)(?:{DAY}|{PERIOD})[^，。]{{0,2}}[报交定]。?$|：(?:待定|暂无)"),
    ),
}


def leave_no_doubt(said: Said, deed: Reading) -> bool:
    if deed.intent is Intent.PLAN_ITEM and _has_two_days(said, deed):
        return False
    return len(said.words) > SHORT or not any(one(said, deed) for one in _DOUBTS.get(deed.intent, ()))
