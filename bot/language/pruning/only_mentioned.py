"""昨晚学了两小时的是我儿子; 签到必须本人签; 和潘勇谈心？谈个鬼: a deed is spoken of, and not told [talk 1, 18].

These are turns of grammar, and the same whichever deed stands in them.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import phrase
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.not_done import KIN, PARTIES


class Mentioned(Enum):
    AT_ALL = auto()
    IN_A_QUESTION = auto()
    FOR_LATER = auto()
    AS_NOT_COUNTING = auto()


_I = Intent
_ONES_OWN = frozenset({_I.CHECK_IN, _I.LOG_STUDY, _I.MAKE_UP, _I.LOG_TALK})
_DECISIONS = frozenset({_I.APPROVE, _I.REFUSE, _I.VERIFY_ITEM, _I.RETURN_ITEM})
OF_DEEDS = _ONES_OWN | _DECISIONS | {_I.LEAVE, _I.REVOKE}
_IN = f"[^{PAUSE}]*"
_END = f"[了啊呀呢哟哦嘛吧]*[{PAUSE}]*$"

_SOMEBODY_ELSE = f"(?:我们?|俺)?家?的?(?:{KIN}|{PARTIES}|[他她]们?|别人|人家|{_IN}实习生)"
_THOSE_WHO = phrase(
    f"的(?:那个|那位|人)?都?是{_SOMEBODY_ELSE}|的(?:那个|那位|人)[可并又]?不是我|的(?:一大?[堆片]|不少|有好几|有.{{1,3}}[个位]{_END})"
)
_ITS_SUBJECT = phrase(
    "(?:请假|补学|签到|参加|自学)[了过完]?的(?:人|同志)?[可真挺很太不有点儿比较]{1,4}[多少]|请假的(?:人|同志)?[^，。我]{0,3}跟我说"
    "|(?:请假|补学|签到)(?:是?[会要]扣(?!分?[就也])|从严|截止)|^补学的?(?:通知|要求|规定|办法|制度)我?[都也已经]{0,3}看[完过了]"
    f"|^[^了假]*学[^了假]*{LENGTH}(?:也|是|可|有点)?(?:太[少多短长]|不够)[了的吧啊]*[{PAUSE}]*$"
)
_SAYS_HE_HAS_COME = phrase(f"(?:刚才)?{NAME}(?:同志)?刚?[说讲](?:[他她]|已经)[^我俺签{PAUSE}]*[{PAUSE}]*")
_ALL_BUT_ME = phrase(
    f"(?:都|别人|人家|大家).*[{PAUSE}](?:(?:就差?|就剩|只剩|唯独|独独|只有)我(?:一个人?)?(?:还?没[^{PAUSE}]{{0,4}})?|我还欠着){_END}"
)
_AS_A_RULE = phrase(
    f"是{_IN}(?:要求|规定|规矩){_END}|起算{_END}|截止[到至]?{DAY}{_END}|要经{_IN}同意{_END}|必须本人"
)
_WHETHER = phrase("([批删撤同通准补签退])[意过准]?不\\1")
_SCOFFS = phrase(
    "才怪|(?:[谈学补签聊]|参加)了?个(?:鬼|屁|啥|寂寞|锤子|毛)|[销撤删](?:它|了)?干(?:啥|嘛|什么)|[撤销删]不得"
)
_NO_SUCH_THING = phrase("？.*(?:做梦|想多了|想得美|不存在的|哪有那|没门|那还要)")
_LATER = phrase("完[话心]?再(?:[说报登]|告诉)|到时候再|回头再")
_IS_A_PLAN = phrase(
    f"[{PAUSE}](?:约的|约在|排在|安排在|定在)(?:{DAY}|{PART}|{TIME}|下班)|[{PAUSE}]打算{_IN}开始{_END}|[{PAUSE}]等{_IN}就[学补谈看]{_END}|(?:谈[心话]|补学)的事，{_IN}再说"
)
_HAS_BEEN = phrase("[了过完已]")
_DOES_NOT_COUNT = phrase(
    f"[{PAUSE}](?:哈哈|这个?)*(?:不算|算不上|别当|不能算)(?:是|正式)?(?:谈[心话]+|参加|到会|学习|自学|补学)?记?(?=[{PAUSE}]|$)|^{_IN}{LENGTH}不算{_END}"
)
_IS_TO_STAY = phrase(f"^[^些]*[{PAUSE}](?:那就|还是|就)?留着{_END}|[{PAUSE}]我的别动{_END}")
_EXPLAINS = phrase(f"(?:^|[{PAUSE}])({_IN})请假(?:那|就)?，?是(?!.*(?:不了|不成|假(?!条)))")
_OF_THE_PAST = phrase("^我?上[次回]|那次|去年")
_WAS_REFUSED = phrase(
    "请假?没请下来|想[^，。]*请个?假，[^，。]{0,4}(?:没同意|不让|不同意|没批|不批)[了啊。]*$"
)
_WAS_ONLY_URGED = phrase(
    f"[让叫喊劝]我[^，。假]{{0,6}}请个?假.*(?:我说不[行用请](?=[，。了]|$)|我没(?:答应|同意)|(?:{EVENT}|我说.*)我(?:还是|肯定|一定)?[得要][去来]的?{_END})(?!.*(?:假|不了|不成))"
)
"""我对象让我请假，我说不行"""
_ONLY_WISHES = phrase(
    "^(?:我|一直|早就|总|老|本来|都|挺|很)*想(?:[跟和找]|着)[^，。了过完]*[谈聊][^，。了过完]*[，。 ][^了过完]*(?:不上|没[时空顾约]|抽不)[^谈聊]*$"
)
_HAS_TO_GO = phrase(
    f"^[^假{PAUSE}]*{EVENT}我?(?:不(?:去|来|参加)不(?:行|合适|好)|不能不(?:去|来|参加)){_END}"
)
_AGREES_WITH = phrase(
    f"同意{NAME}(?:同志)?(?:说的|讲的|的(?:意见|判断|看法|观点|建议|提议|说法|方案))|{NAME}(?:同志)?的(?:意见|看法|观点|建议|提议)我?也?同意"
)
_SIGNS = phrase(f"(?:^|[{PAUSE}])签到(?=[{PAUSE}]|$)")
_ASKED_FOR = phrase(f"[批准]|同意|{ITEM}")
_MAKES_SURE = phrase(f"^[^{PAUSE}]*[补签学]{_IN}过了吧|了还能{_IN}吧[。？]?$|的话{_IN}吧[。？]?$")
_ASKS_FOR_IT = phrase(
    f"[帮给替]我(?:[登记签请撤]|补[登记签])|(?<![别不真])[登记](?:一下|上)|(?<![别不真])登记{_END}"
)


def only_mentioned(said: Said, deed: Reading) -> Mentioned | None:
    """None where it is told, or asked for in so many words."""
    found = next(_ways(said, deed), None)
    return None if found is None or _ASKS_FOR_IT.search(said.words) else found


def only_agrees(said: Said) -> bool:
    """同意孙涛的意见 grants him nothing, though a request of his may wait."""
    return said.has(_AGREES_WITH) and not _ASKED_FOR.search(_AGREES_WITH.sub("", said.text))


def _ways(said: Said, deed: Reading) -> Iterator[Mentioned]:
    intent, text = deed.intent, said.text
    holding = [one for one in CLAUSE.findall(text) if _names_it(said, one, intent)]
    if holding and all(_is_no_report(one, intent) for one in holding):
        yield Mentioned.AT_ALL
    if intent is _I.CHECK_IN and _SAYS_HE_HAS_COME.fullmatch(text):
        yield Mentioned.AT_ALL
    if _MAKES_SURE.search(text):
        yield Mentioned.IN_A_QUESTION
    if _NO_SUCH_THING.search(text) or text.rstrip(PAUSE).endswith("才怪"):
        yield Mentioned.AT_ALL
    if intent in _ONES_OWN and not _SIGNS.search(text):
        yield from _of_his_own(said, holding)
    elif intent is _I.LEAVE and "name" not in deed.slots and _is_no_request(said):
        yield Mentioned.AT_ALL
    elif intent is _I.REVOKE and _IS_TO_STAY.search(text):
        yield Mentioned.AS_NOT_COUNTING


def _names_it(said: Said, clause: str, intent: Intent) -> bool:
    return DEEDS[intent].words.search(said.marks.plain(clause)) is not None


def _is_no_report(clause: str, intent: Intent) -> bool:
    as_a_rule = _AS_A_RULE.search(clause) and intent not in _DECISIONS
    is_open = _WHETHER.search(clause) and intent is not _I.LEAVE  # 请个假不知道批不批
    is_its_subject = _THOSE_WHO.search(clause) or _ITS_SUBJECT.search(clause)
    return bool(is_its_subject or as_a_rule or is_open or _SCOFFS.search(clause))


def _of_his_own(said: Said, holding: list[str]) -> Iterator[Mentioned]:
    if said.has(_ALL_BUT_ME):
        yield Mentioned.AT_ALL
    if said.has(_DOES_NOT_COUNT):
        yield Mentioned.AS_NOT_COUNTING
    is_to_come = bool(holding) and all(map(_LATER.search, holding))
    is_of_today = said.glance(Tense.PAST) == said.today or not any(re.match(DAY, one) for one in holding)
    if (
        is_to_come
        or said.has(_ONLY_WISHES)
        or (said.has(_IS_A_PLAN) and is_of_today and not any(map(_HAS_BEEN.search, holding[:1])))
    ):
        yield Mentioned.FOR_LATER


def _is_no_request(said: Said) -> bool:
    """上次学习请假是因为出差; 想请假，庭长没同意"""
    explained = _EXPLAINS.search(said.text)
    before = said.part(explained[1] if explained else "")
    span = (
        before.aside().span(Tense.PAST)
        if re.search(PERIOD, before.text)
        else before.aside().span(Tense.FUTURE)
    )
    is_over = before.has(_OF_THE_PAST) or (span is not None and span["to"] < str(said.today))
    return (
        is_over
        or said.has(_HAS_TO_GO)
        or said.has(_WAS_REFUSED)
        or said.has(_WAS_ONLY_URGED)
        or said.has(_ALL_BUT_ME)
    )
