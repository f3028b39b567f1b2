"""6号下午去看; 孙涛的让陈立批; 除了5号都通过: no list of what is no decision is ever whole [decision 53].

So it is the other way round: a decision is written at once only if one clause says it and nothing else.
Every word of that clause must be known, and it must be of the one thing that is decided.
"""

import re
from collections.abc import Iterator

from bot.language.context.plainly import CLAUSE, WHAT_LACKS, is_known
from bot.language.context.verdicts import gives_time
from bot.language.intents import Intent, Reading
from bot.language.marking.cues import Cue
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_YES = (
    "同意|批准|照准|准[许予假]?|批|通过|过关|过|销号|销|可以|合格|没(?:有|得|啥|什么)?(?:问题|毛病|意见)|认可?|采纳|支持|成立|属实"
    "|行|好|中|成|要得|OK|ok|齐全?|给假|让[他她]们?[去延请歇]"
)
_NO = (
    "不(?:能|予|给|太)?(?:同意|批准?|准|行|可以|合格|通?过|成立|认可?|采纳|支持|给|[延缓销请])|[没未](?:通过|过关)|过不了|别批"
    "|不能?算|不[得许]再?延|不得$|勿[批同]|[驳退打发]回|退|驳|否|返工|重新?[做交报弄改]|再[补交]"
)
_ITS_MATTER = "整改|问题|材料|佐证|请求|申请|延期|[延缓]|宽限|异议|意见|请?假单?|补学|笔记|学习|验收|[复审][核查批]|到位|现场|实地"
_HAS_LOOKED = "(?:看|瞅|核|验|查)(?:过|完|了)+|已阅"
_LITTLE = (
    "同志|[这那第][一二]?[个条项张回次份]?|最后|[上前][面头]|现(?!场)|的?事[儿情]?|结论|刚[才刚]?|[提交报请要](?:出|上来)?(?=的)|一事|之|关于|对|其(?![他它])|所|予以|原则上?|已经?|确实|直接|只|^[^不没别再]{2,6}那[个条]|麻烦|帮|^请|[全都]部?"
    "|给|[他她它我你俺咱额]们?|[就也那还]是?|经|把|掉|去$|一?下|人家|算|先(?=[批准退])|[的了吧啊哈嘛呗啦咯嘞呢咧哇呀喽哦嗯儿咗撒噻哒和跟、： ]"
)
_NAMED = f"{ITEM}|{BRANCH}|{EVENT}|{NUMBER}[号条项]?"
_WHEN = f"[给只]*[到至]?(?:{DAY}|{PERIOD}|{LENGTH})(?:{PART})?[之以]?前?"
_OF_ANY = f"{_HAS_LOOKED}|{_ITS_MATTER}|{_YES}|{_NAMED}|{_LITTLE}"
_HAS_ASKED = f"{NAME}(?=(?:同志)?(?:[的那提申交报]|[他她]们))"
_OF_A_PROBLEM = phrase(f"{_HAS_ASKED}|[到至](?:{DAY}|{PERIOD})|{_OF_ANY}|{_WHEN}(?![去再])")
_OF_A_LEAVE = phrase(f"{NAME}|{_WHEN}|{_OF_ANY}")
_SAYS = {True: phrase(_YES), False: phrase(_NO)}
_A_NUMBER = phrase(
    rf"(?<![\d月到至{CHINESE}])第?(\d{{1,4}}|[{CHINESE}]{{1,3}})(?:号(?![之以]?前|那天)|(?<!这一)(?<!那一)(?<!后一)[条项])"
)
_WHAT_LACKS = phrase(WHAT_LACKS)
_ON_CONDITION = phrase(
    "(?:^|[，。； ])(?:但是?|不过|可是)[^，。]*先|等我|再[核问看查想]|先[问核看查]|说[^，。]*了，申请"
)
_PASSES_A_BRANCH = phrase(f"{BRANCH}的?(?:通过|过|可以|OK|ok|销号)了?")
"""九支部ok 二十一打回"""
_NOT_THAT_DAY = phrase(f"不(?!对|是)|太|[没别]|{PERIOD}|底")
_ONLY_SPEAKS_OF_IT = phrase("那件事|的事|[调发拿]给我|给我看|[查看]一?下|看看")
_SETS_A_TERM = phrase(
    f"{LENGTH}|{PERIOD}|星期|礼拜|跨年|不[能得许]|减半|一半|太[长久晚迟]|只给|最多|[前内](?:必须|要|得|完成|改)"
)
_OF_ALL = phrase("都|全|均|统统|通通|一律|一[并起块]|所有|[俩仨]|[两三几][个条位张]|[他她]们")
_GRANTS = frozenset({Intent.APPROVE, Intent.VERIFY_ITEM})
_STEPS = {Intent.PLAN_ITEM: phrase(f"{NAME}|给[他她]"), Intent.EXTEND_ITEM: phrase("[延缓推]|宽限")}
MUST_BE_PLAIN = _GRANTS | {Intent.REFUSE, Intent.RETURN_ITEM, *_STEPS}


def is_plain(said: Said, one: Reading, *, alone: bool) -> bool:
    """`alone`: nothing else is decided by this message."""
    if one.intent in _STEPS:
        return _is_of_its_problem(said, one)
    of_more_time = one.intent is Intent.APPROVE and "item" in one.slots and "until" not in one.slots
    if of_more_time and "days" not in one.slots and said.has(_SETS_A_TERM):
        return False
    if "until" in one.slots and gives_time(said):
        return not said.has(_NOT_THAT_DAY) and not said.has(_ONLY_SPEAKS_OF_IT)
    own = _own(one)
    if one.intent in _GRANTS and alone and said.has(_ON_CONDITION) and not _names_another(said, one):
        return False
    if one.intent is Intent.RETURN_ITEM and alone and _names_another(said, one, in_its_reason=True):
        return False
    its_clauses = [
        clause if own is None else clause.replace(own, "")
        for clause, named in _with_subjects(said, of_a_problem="item" in one.slots)
        if own is None or not named or (named == {own} if alone else own in named)
    ]
    if one.intent is Intent.RETURN_ITEM and alone and any(map(_PASSES_A_BRANCH.fullmatch, its_clauses)):
        return False
    if one.slots.get("name") == "all":
        its_clauses = [each for each in its_clauses if _OF_ALL.search(said.marks.plain(each))]
    of_any_day = one.intent in _GRANTS and "date" not in one.slots
    if of_any_day and any(_says_only(False, each, one) or "除" in each for each in its_clauses):
        return False
    return any(_says_only(one.intent in _GRANTS, each, one) for each in its_clauses)


def _is_of_its_problem(said: Said, one: Reading) -> bool:
    """这个给李娜，2号给李强: where several are named, the words for it stand with its own number, and name one person."""
    clauses, own = list(_with_subjects(said, of_a_problem=True)), _own(one)
    its_words = [clause for clause, named in clauses if own in named] or [said.text]
    takes_it = [each.name for each in said.part("".join(its_words)).known()]
    is_another = len(takes_it) > 1 or (takes_it and one.slots.get("name") not in (None, *takes_it))
    if one.intent is Intent.PLAN_ITEM and (is_another or said.says(Cue.IS_IT_POSSIBLE)):
        return False
    if one.intent is Intent.PLAN_ITEM and "name" in one.slots and not _only_hands_it_over(said):
        return False
    its_word, before = _STEPS[one.intent], "".join(clause for clause, named in clauses if not named)
    if not its_word.search(before) or not any(named for _, named in clauses):
        return True
    return not _THIS_ONE.search(before) and its_word.search("".join(its_words)) is not None


_THIS_ONE = phrase("[这那][个条]")
_HANDS_IT_OVER = phrase(
    f"{NAME}|{_NAMED}|{_WHEN}|责任人|负责|牵头|具体|落实|完成|整改|问题|安排|指定|签收|收到|^[^不没别再]{{2,12}}那[个条项]|^[^不没别再]{{2,8}}(?=归|交给|由)|是|[改换][成为由]|[交转]|[由让叫归来去改办弄做管抓跑盯着好]|{_LITTLE}"
)
_NOT_SETTLED = phrase("再[定说议]|还没|待定|不合适|不愿")


def _only_hands_it_over(said: Said) -> bool:
    """1号我问问李娜 names her, and gives her nothing: beside a name only the words for that may stand, but in the measures."""
    told = said.text.partition("措施")
    clauses = CLAUSE.findall(told[0]) + [
        each for each in CLAUSE.findall(told[2]) if re.search("负责|责任人", each)
    ]
    named = [each for each in clauses if re.search(NAME, each)]
    return all(is_known(each, _HANDS_IT_OVER) for each in named) and not _NOT_SETTLED.search(said.words)


_NOT_FOR_HIM = phrase(
    f"(?:别|不要?|不该|不能|不是|先不)(?:[让叫由]|交?给)?{NAME}|{NAME}[^，。]{{0,3}}(?:不合适|不愿)|要么|交给谁|本来想|问问{NAME}"
)
_NOT_YET_GRANTED = phrase(
    "不太?想(?:同意|批)|不能老批|等[^，。]{1,4}(?:同意|批)|(?:同意|批)[^，。]{0,6}我[就再才](?:同意|批)|来我[就再才](?:同意|批)|(?:待会|等会|回头|晚点)儿?再?(?:同意|批)"
    "|(?:同意|批)了?的话|上[次回][^，。]*批"
)

_IS_CONTENT = phrase(
    f"{_YES}|到位|不错|[关清结]|规范|像样|巴适|妥|满意|落实|符合|达标|完成|改了|整改|验收|要求|[换补]上|👍|👌"
)
_IS_FOR_ANOTHER = phrase("我不批了?，(?:[让请找由上][^，。他她]{1,8}(?:[批定]|提意见)|找书记)。?$")
_LIES_A_WHILE = phrase("搁|放[一放着两几]")


def is_for_another(said: Said) -> bool:
    """我不批，让书记批 is no refusal."""
    return _IS_FOR_ANOTHER.search(said.words) is not None


def is_left_open(said: Said, one: Reading) -> bool:
    """1号别让李娜负责了; 孙涛的等书记同意: it is spoken of, and nothing is to be shown for a yes."""
    if one.intent is Intent.PLAN_ITEM and "name" in one.slots:
        its_clauses = [
            each
            for each in CLAUSE.findall(said.text)
            if any(who.name == one.slots["name"] for who in said.part(each).known())
        ]
        return all(_NOT_FOR_HIM.search(each) for each in its_clauses) and bool(its_clauses)
    if one.intent is Intent.VERIFY_ITEM:
        return said.has(_ONLY_LOOKED) and not _IS_CONTENT.search(_ONLY_LOOKED.sub("", said.words))
    if one.intent is Intent.REFUSE:
        return is_for_another(said) or (
            "item" in one.slots and said.says(Cue.PUTS_OFF) and _LIES_A_WHILE.search(said.words) is not None
        )
    return (
        one.intent is Intent.APPROVE
        and len(CLAUSE.findall(said.text)) == 1
        and _NOT_YET_GRANTED.search(said.words) is not None
    )


def _names_another(said: Said, one: Reading, *, in_its_reason: bool = False) -> bool:
    """A clause begins with another problem or person."""
    reason = str(one.slots.get("note", ""))
    return any(
        named - {_own(one)}
        and (not in_its_reason or (_A_NUMBER.match(words := said.plain(clause)) and words in reason))
        for clause, named in _with_subjects(said, of_a_problem="item" in one.slots)
    )


def _own(one: Reading) -> str | None:
    item = one.slots.get("item")
    number = item.get("number") if isinstance(item, dict) else item
    own = number if "item" in one.slots else one.slots.get("name")
    return None if own in (None, "all", "last") else str(own)


def _with_subjects(said: Said, *, of_a_problem: bool) -> Iterator[tuple[str, set[str]]]:
    """A clause that names nothing is of what was named last."""
    named: set[str] = set()
    for clause in CLAUSE.findall(said.text):
        part = said.part(clause)
        if of_a_problem:
            listed = {str(number) for value in part.values(ITEM) for number in value}
            named = listed | {str(small(one)) for one in _A_NUMBER.findall(part.words)} or named
        else:
            named = {one.name for one in part.known()} or named
        yield clause, named


_ONLY_LOOKED = phrase("[看瞅查]过")
_YES_TO_SOMEBODY = phrase(f"(?:同意|批准){NAME}|{NAME}的?(?:同意|批准|批了)")


def _says_only(grants: bool, clause: str, one: Reading) -> bool:
    """Behind a no comes what lacks, in any words."""
    known = _OF_A_PROBLEM if "item" in one.slots else _OF_A_LEAVE
    clause = _ONLY_LOOKED.sub("", clause) if grants else clause
    found = _SAYS[grants].search(clause)
    if found is None:
        return False
    if not grants and _YES_TO_SOMEBODY.search(_SAYS[False].sub("", clause)):
        return False
    has_its_reason = not grants and _WHAT_LACKS.search(clause, found.end())
    if has_its_reason:
        return is_known(clause[: found.start()], known)
    return is_known(clause if grants else _SAYS[False].sub("", clause), known)
