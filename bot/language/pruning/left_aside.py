"""1号、3号通过，2号先不动; 我签到，龙平还在路上: another is named, of whom the deed does not hold [talk 32]."""

import re
from collections.abc import Iterator, Mapping

from bot.language.intents import Intent
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PART, PERIOD
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import many_ways, phrase

_END = f"[的了呢吧啊哈]*(?=[{PAUSE}]|$)"
_LATER = (
    f"再(?:[说议定看批审验报交补分排签办谈聊改弄学]|研究|考虑|商量|处理|斟酌)[一下看]*{_END}|先?[放搁缓压留][着一][放缓]?{_END}|(?<![走跑挪])先?[不别][动管变]{_END}"
    f"|(?<![原来只的作想])(?:打算|准备)(?!工作|情况)|待定|不急|不忙[定批]|等[等着]{_END}|暂缓|往后推|(?:推迟|取消)了{_END}|留到|轮到|再问问|还要核|[让请叫]{NAME}去?[谈批签验]{_END}|(?:{DAY}|{PART})(?:吧|再?批|去[^{PAUSE}]{{0,2}}看){_END}|接着学(?!习?了)|(?<!，)[推放]到|留待|(?:先|暂时?)不[签退批交提报]"
)
_NOT_YET = f"(?:还|都还|尚)[没未]有?(?:来得及|顾上)?(?:[看审批定谈聊补改弄学核完好交来签验轮]|点开|想好|到{_END})|还[差卡]|还?堵?在路上|还在[改弄办补学看]|在[弄改]{_END}|(?:说|也|就)快了|快[改弄]?[好完]了|得等|还没动|不归我|不是我管|还不(?:晓得|知道)"
_NOT_NEEDED = (
    f"不(?:用|需要?|必|想)?(?:再?[请补延报谈]假?|申请|提异议)(?:[^{PAUSE}]{{0,2}}了|{_END})|没有?(?:意见|异议){_END}|我们?认{_END}"
    f"|[别莫][^{PAUSE}]{{0,4}}算|不算{_END}|去掉|各签各|不用{_END}|想想(?:还是)?算了{_END}"
)
_AS_USUAL = (
    f"照[常旧]|正常[参来去]|(?:[我都也]|本来就)(?:在|会?[来去到]|参加)的?(?=[{PAUSE}]|$)|(?<!不)能(?:[来去到]|参加){_END}"
    f"|该提醒|稍后到|自己[签请报说]|[没冒][谈聊]成?{_END}|那[次回]我?没有?(?:参加|去){_END}"
)
_DOES_NOT_HOLD = many_ways(f"{_LATER}|{_NOT_YET}|{_NOT_NEEDED}|{_AS_USUAL}")
_IS_A_MATTER = phrase(
    f"催|提醒[他她一下]|通知|告诉|转告|[帮替给][我他她]|登记|[登记]一下|撤|退回|不[批准同]|但是?|所以|只能|只好|负责|重新|的假不|^{DAY}.*我的"
    f"|^{NAME}(?:主要)?[谈聊]的|[让叫][他她]们?补"
)

_THE_REST = f"其[余他它]|别的|剩下|另外?{NUMBER}"
_A_PROBLEM, A_PERSON, _A_TIME = (
    phrase(f"^[^{PAUSE}]{{0,2}}?({one}|{_THE_REST})")
    for one in (f"{ITEM}|{DAY}|{BRANCH}", NAME, f"{DAY}|{PERIOD}")
)
TOLD_BY_ITS_NUMBER = frozenset({
    Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.ACKNOWLEDGE_ITEM, Intent.PLAN_ITEM,
})  # fmt: skip
TOLD_APART_BY: Mapping[Intent, tuple[re.Pattern[str], ...]] = {
    **dict.fromkeys(TOLD_BY_ITS_NUMBER, (_A_PROBLEM,)),
    **dict.fromkeys((Intent.APPROVE, Intent.REFUSE), (_A_PROBLEM, A_PERSON)),
    **dict.fromkeys((Intent.CHECK_IN, Intent.READ_STANDARD), (A_PERSON,)),
    **dict.fromkeys(
        (Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LOG_TALK, Intent.LEAVE, Intent.REVOKE), (_A_TIME, A_PERSON)
    ),
    Intent.MUTE: (_A_TIME,),
}
"""What such a clause begins with. One that begins otherwise gives a reason: 2号申请延期，李娜还没弄完."""
_MORE_TIME_FOR_IT = phrase(f"[{PAUSE}](?:想|要|只好|只能)?申请延")
"""2号还差孙涛的，16号来不及，申请延期: that it is not done is the reason."""
_HEAD_IT = phrase(f"{NAME}(?:[、和跟]?{NAME})*")
_ANYBODY = phrase(f"{NAME}|[我俺]|本人|自己|{_THE_REST}")
_ANOTHER_SESSION = phrase(f"({DAY}|{PERIOD})(?:的|那[次回场个])(?![假补])")


def without_what_is_left_aside(said: Said) -> tuple[str, list[str]] | None:
    """The words that are left, and the marked ones that are not."""
    if not said.has(_DOES_NOT_HOLD):
        return None
    each = list(_by_subject(said.text))
    aside = [one for one in each if _does_not_hold(one) and not _IS_A_MATTER.search(one)]
    rest = "".join(one for one in each if one not in aside)
    if not aside or not rest or (aside[0] == each[0] and _MORE_TIME_FOR_IT.search(rest)):
        return None
    if not re.search(EVENT, rest) and (event := re.search(EVENT, said.text)):
        rest = _ANOTHER_SESSION.sub(rf"\1的{event[0]}", rest, count=1)
    words = said.marks.plain(rest)
    for who in (said.marks.plain(found[1]) for one in aside if (found := _subject(one))):
        words = re.sub(
            f"[、和 ]{re.escape(who)}|{re.escape(who)}[、和 ]", "", words
        )  # he was named in a row, too
        if re.search(f"(?<![\\d上下]){re.escape(who)}", words):
            return None
    return words, aside


_ALL_LOOKED_AT = phrase(f"^{ITEM}(?:[、和]{ITEM})*我?都看[过完]?了，(?={ITEM})")


def without_those_only_looked_at(said: Said) -> Said:
    """2号、3号、5号我都看了，3号通过: it leads to the verdicts, and is none."""
    return said.part(_ALL_LOOKED_AT.sub("", said.text))


def still_of_them(said: Said, aside: list[str]) -> str:
    """孙涛这周照常，下周五请假: who heads the words that go, where those that are left name nobody."""
    heads = _HEAD_IT.match(said.text) if said.text.startswith(aside[0]) else None
    return said.marks.plain(heads[0]) if heads and not _ANYBODY.search(said.text, heads.end()) else ""


def _subject(text: str) -> re.Match[str] | None:
    return _A_PROBLEM.match(text) or A_PERSON.match(text) or _A_TIME.match(text)


def _does_not_hold(text: str) -> bool:
    """It is said in its first clause, or in its last."""
    clauses = CLAUSE.findall(text)
    is_told = _subject(text) is not None and not asks(text.replace("谁", "").replace("几", ""))
    return is_told and any(map(_DOES_NOT_HOLD.search, (clauses[0], clauses[-1])))


_HIMSELF = phrase("就?(?:我|本人|要请假的)")


def _by_subject(text: str) -> Iterator[str]:
    """A clause that begins with nobody and nothing goes on with the one before it."""
    found = ""
    for clause in CLAUSE.findall(text):
        if found and (_subject(clause) or _HIMSELF.match(clause)):
            yield found
            found = ""
        found += clause
    yield found


def one_by_name(said: Said, aside: str) -> str:
    """The person or the problem that such words begin with; empty for 其余."""
    found = _subject(aside)
    return said.marks.plain(found[1]) if found and ANY_MARK.fullmatch(found[1]) else ""
