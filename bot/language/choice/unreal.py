"""承诺尚未兑现, 拟与孙涛谈话, 1号正在验收: the deed's verb stands behind a word that denies it, or puts it ahead [decision 158].

Weights go by the words that are there; which of them governs which is grammar.
"""

import re
from collections.abc import Mapping

from bot.language.intents import Intent
from bot.language.marking.marks import DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.findings import FAULT, severity_of

LONGEST = 40
_NEVER = "并未|并没有?|未曾|不曾|没来得及|没顾上|忘[记了]{0,2}|差一?点儿?"
_FAILED = "尚未|[仍还暂]未|[未没]能|[无没]法|难以|来不及"
_AHEAD = "即将|将要|将(?=参加|于)|(?<![草模])拟|(?<![按原的])计划|打算|准备|预计|争取|力争|保证|确保|会尽快|正在|[有尚]待|方可"
_NOT_WANTED = "无[需须]|不[必得再]|勿|暂不"
_BETWEEN = f"(?:[按如][时期]|及时|尽快|全部|完全|完成|进行|开展|[再去在于前内能会]|{DAY}|{PERIOD}|{PART}|[和跟与同找对](?:{NAME}、?){{1,4}}(?:同志)?){{0,5}}"
_UNDONE = f"{_NEVER}|{_FAILED}|{_AHEAD}"
_UNDECIDED = f"{_NEVER}|正在|(?<![接对期])待|方可"
"""拟同意 is how a yes is written, and 无法通过 is a no."""


def _behind(governs: str, verb: str, otherwise: str = "(?!)") -> tuple[re.Pattern[str], re.Pattern[str]]:
    """Where the verb is governed, and where it is at all. Before 的 it only tells which: 尚未完成的."""
    governed = f"(?:{governs}){_BETWEEN}(?:{verb}){{1,3}}(?![^，。； ]{{0,3}}的(?!请?假))了?|{otherwise}"
    return phrase(governed), phrase(f"(?:{verb})(?!.{{0,2}}的)")


_A_VERDICT = _behind(_UNDECIDED, "审?批准?|同意|验收|销号|[驳退]回|通过")
_OF_A_PLAN = _behind(f"{_NEVER}|{_NOT_WANTED}", "取消|调整|推迟|[改延]期|变[更动]")
REPORTS: Mapping[Intent, tuple[re.Pattern[str], re.Pattern[str]]] = {
    Intent.MAKE_UP: _behind(_UNDONE, "补[学课上完]?"),
    Intent.LOG_STUDY: _behind(_UNDONE, f"自学|学完|参加{EVENT}"),
    Intent.LOG_TALK: _behind(_UNDONE, "谈过?[心话]?|聊", f"^(?:谈[心话]){{1,2}}[就还只][差剩]{NAME}了?"),
    Intent.LOG_DUES: _behind(_AHEAD, "[收交缴][齐完缴纳清]?"),
    Intent.LOG_ACTIVITY: _behind(
        f"{_UNDONE}|报名",
        "参加|兑现|落实|履行|完成|[签写交]",
        "报名了|培训[^，。]{0,2}(?:还差|不足|不够)|需要?补[^，。]{0,4}培训",
    ),
    Intent.SUBMIT_ITEM: _behind(
        f"{_UNDONE}|已?部分|离",
        "整改|完成|到位|[改弄][好完]",
        f"整改方案已经?(?:制定|拟定)好?了?|已经?安排{NAME}(?:同志)?整改",
    ),
}
ORDERS = {
    **dict.fromkeys((Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM), _A_VERDICT),
    **dict.fromkeys((Intent.CANCEL_MEETING, Intent.MOVE_MEETING), _OF_A_PLAN),
    Intent.REVOKE: _behind(
        f"并未|并没有?|差一?点儿?|{_NOT_WANTED}", "撤[回销掉]?|删[除掉]?|销假|取消|[登记]错"
    ),
}
_NO_FAULT = phrase("(?:并未|并无|无人?|不)(?:缺[漏席失项]?|遗漏|欠[缴交]|拖欠)。?$|无[需须]整改。?$")
_HAS_BEEN = phrase("[了已完好]|[登记]")
_MAY_END_SO = phrase("忘|[差剩]|[无没]法|来不及|报名了|方案|即将|不再|无[需须]")
"""Behind any other, 了 tells that it has been: 报名参加了."""
_IS_ITS_CONTENT = phrase("我承诺|承诺[：是]|(?:按|根据)[^，。]{0,5}计划")
_PAUSES = phrase("[，。； ]")
_A_PAUSE = phrase("[，。； ].")


def is_unreal(said: Said, deed: Intent) -> bool:
    """Not where other words tell that it has been done all the same, or order something else."""
    if deed is Intent.ADD_FINDING:  # 会议记录无缺漏
        is_all = said.source.rstrip("。").endswith(said.words.rstrip("。")) and (
            not said.has(_A_PAUSE) or "整改" in said.words
        )
        return (
            is_all
            and said.has(_NO_FAULT)
            and not (FAULT.search(_NO_FAULT.sub("", said.text)) or severity_of(said.words))
        )
    words = REPORTS.get(deed) or ORDERS.get(deed)
    if words is None or len(said.words) > LONGEST or not said.has(words[0]):
        return False
    rest = words[0].sub(
        lambda found: "了" * (found[0].endswith("了") and not _MAY_END_SO.search(found[0])), said.text
    )
    if deed in ORDERS:
        return not said.has(_A_PAUSE) and not words[1].search(rest)
    others = "".join(one for one in _PAUSES.split(said.text) if not words[0].search(one))
    return not (_HAS_BEEN.search(rest) or words[1].search(others) or said.has(_IS_ITS_CONTENT))
