"""书记让我跟李强说…; 总结交给赵磊起草; 我出差，学习由赵磊主持: somebody else is to hear it, or to do it [decision 126]."""

import re
from typing import NamedTuple

from bot.domain.people import Person
from bot.language.context.plainly import CLAUSE
from bot.language.marking import away
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PART, PERIOD
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

LONGEST = 90
_ONCE = f"(?:(?:一|{NUMBER})?[声下])?"
_WHOM = f"{NAME}|大家|大伙儿?"
_ON_BEHALF = phrase(
    f"(?:对了，|刚才?)?(?P<who>{NAME}|[他她])(?:同志)?(?:刚才?|{DAY})?说?(?:[让叫托要请]|交代|嘱咐)我[来去]?"
    f"(?:[跟给和向](?P<told>{_WHOM})(?:同志)?[说讲]{_ONCE}|(?P<how>告诉|转告|通知|提醒|问问?){_ONCE}(?P<whom>{_WHOM})(?:同志)?{_ONCE})"
    "[，： ]*(?P<words>.{3,})"
)
_IS_MORE = phrase(
    f"^[了过的说]|[，。](?:我|不用你)|。.|除外|怎么|咋|忘了|多少|我[已忘没还]|提醒我|我[^，。]*(?:假|[去来加]不了)|^[和跟、]{NAME}"
)
"""…的事我忘了; or there is a matter of his own in it."""
_WE_KNOW = phrase("补学|签到|请假|学时")


class Errand(NamedTuple):
    """`whom` is None for the whole branch; `rest` is what he says of himself beside it."""

    whom: Person | None
    words: str
    rest: str = ""


def on_behalf(said: Said) -> Errand | None:
    """The words say who has sent them."""
    found = _ON_BEHALF.fullmatch(said.text) if len(said.words) <= LONGEST else None
    if found is None or _IS_MORE.search(found["words"]):
        return None
    called = found["told"] or found["whom"]
    whom, who = (next(iter(said.part(one).known()), None) for one in (called, found["who"]))
    if whom == said.speaker or (whom is None and re.match(NAME, called)):
        return None
    how = "问一下" if (found["how"] or "").startswith("问") else "转告"
    if how != "转告" and _WE_KNOW.search(said.words):
        return None
    lead = f"{who.name}让我{how}：" if who is not None else ""
    return Errand(whom, lead + without_numbers(said.plain(found["words"])))


_TELL_HIM_TO = phrase(
    f"(?:.{{0,8}}你|你?)[跟和](?P<who>{NAME})[说讲](?:{_ONCE})[， ]?[让叫请要][他她](?P<words>.{{3,}})"
)
_GIVES = phrase(
    f"(?<![他她没别不申邀转提上理事自])(?P<how>[让请叫由换]|安排|[交派]给)(?P<who>{NAME})(?:同志)?(?![的和跟、]|{NAME})"
)
_IN_HIS_PLACE = phrase(
    f"(?P<how>找?)(?P<who>{NAME})(?:同志)?(?=先|临时|来)?(?=.{{0,2}}(?:[替代]我|代理|代[办管]|接手|负责|主持)|$|批)"
)
_FOR_ME = phrase(f"(?P<how>)(?P<who>{NAME})(?:同志)?(?=[先来]?(?:[替代]我(?:主持|[盯管讲领记])|代理))")
_TELL_HIM = phrase(
    "(?:[，。 ]|你|麻烦|[帮替]我)+(?:[跟和][他她][说讲].?[下声]?|(?:转[给告]|告诉)[他她].?[下声]?)[吧。]*$"
)
_HAS_BEEN = phrase(
    f"{NAME}[^，。]*(?:[了过](?![解去来])[，。]|[^得][了过]$|的$)|已经|[吗么？]|(?P<it>.)不(?P=it)|[谁哪]"
)
_BY_A_DAY = phrase(f"(?:{DAY}|{PERIOD}|底|下班)[之以]?[前内]")


_GIVES_NONE = phrase(
    f"(?:不要?|别再?|本来想?|觉得|[查看]一?下)(?:[让请叫由]|安排|交给){NAME}|^(?:回头)?我(?:看就|{DAY})?[让请叫]|我(?:回头|改天|自己)再?去?[让请叫]|一直|要是|如果|上[次回周]|的假由|不合[适理]|算了|再想想|已收|收齐了|[让叫]{NAME}(?:赶紧)?(?:补学|请假|去吧)|我想让|建议|元"
)


_WANTS_A_WORD = phrase(
    f"我?还?想[找跟和约](?P<wish>{NAME})(?:同志)?(?:[谈聊]+[心话]?|汇报|沟通)(?:一|{NUMBER})?[下哈]?(?:思想)?(?:，[他她][^，。]{{2,6}}有空)?[。？]?"
    f"|(?:麻烦|请|你)*[帮替给]我约(?:一|{NUMBER})?下?(?P<order>{NAME})(?:同志)?(?:[谈聊]+[心话]?)?吧?。?"
)


def wants_a_word(said: Said) -> Errand | None:
    """我想找书记谈谈心, of who holds no office: about what is not passed on, and the two settle the hour."""
    found = _WANTS_A_WORD.fullmatch(said.text)
    whom = said.known() if found is not None else []
    if (
        found is None
        or whom in ([], [said.speaker])
        or (found["wish"] and (said.speaker.offices or not whom[0].offices))
    ):
        return None
    return Errand(whom[0], "想找您谈一谈，请问您什么时候方便")


_TO_A_BRANCH = phrase(
    f"(?:[跟和给](?P<spoken>{BRANCH})[说讲]{_ONCE}|(?:通知|告诉){_ONCE}(?P<told>{BRANCH}){_ONCE})[，： ]*(?P<words>(?!的?{NAME}|书记|[和跟、声下]|一|{NUMBER}[声下])(?!.*(?:{ITEM}|问题|退回|通过)).{{4,60}})"
)


def to_a_branch(said: Said) -> tuple[str, str] | None:
    """跟一支部说一声我明天过去: the branch, and the words."""
    found = _TO_A_BRANCH.fullmatch(said.text) if not said.asks else None
    if found is None:
        return None
    return said.marks.value(found["spoken"] or found["told"]), without_numbers(said.plain(found["words"]))


_TO_AN_OFFICER = phrase(
    f"(?:[跟和给]|通知|告诉)(?:{BRANCH}的?|第?{NUMBER})(?P<who>{NAME})(?:[说讲]{_ONCE})?[，： ]*(?P<words>(?![和跟、说讲发])(?!.*(?:{ITEM}|问题|退回|通过)).{{4,60}})"
)


def to_an_officer(said: Said) -> Errand | None:
    """跟三支部纪检委员说一声我明天过去"""
    found = _TO_AN_OFFICER.fullmatch(said.text) if not said.asks else None
    whom = said.part(found["who"]).known() if found else []
    return Errand(whom[0], without_numbers(said.plain(found["words"]))) if found and whom else None


def to_be_told(said: Said) -> Errand | None:
    """你跟高翔讲，要他自己把假撤了: whatever deed is named, it is his."""
    order = _TELL_HIM_TO.fullmatch(said.text) if not said.asks else None
    whom = said.part(order["who"]).known() if order is not None else []
    if (
        order is None
        or whom in ([], [said.speaker])
        or re.search("[不别]", said.text[: order.start("who")])
        or _IS_MORE.search(order["words"])
    ):
        return None
    return Errand(whom[0], without_numbers(f"请您{said.plain(order['words'])}"))


def task_given(said: Said) -> Errand | None:
    """To one colleague, who is spoken to in its words."""
    if said.has(_GIVES_NONE) or forwarded(said.source):
        return None
    found = (
        [*_GIVES.finditer(said.text)] or [*_FOR_ME.finditer(said.text)] if len(said.words) <= LONGEST else []
    )
    has_a_task = len(found) == 1 and _says_what(said, found[0])
    return _to_him(said, found[0]) if has_a_task and not said.asks and not said.has(_HAS_BEEN) else None


def _says_what(said: Said, given: re.Match[str]) -> bool:
    """Behind the name, or before 交给; 主持人换李娜 gives her nothing to do."""
    return len(said.text) - given.end() > 1 or (given["how"].endswith("给") and given.start() > 1)


_OTHER_WORK = phrase(f"志愿|总结|方案|讲稿|议题|领学|共建|{EVENT}")


def has_its_own_subject(said: Said) -> bool:
    """志愿服务让李强去张罗. The ways to point at a problem are past counting, so other work has to be named."""
    found = _GIVES.search(said.text)
    return found is not None and _OTHER_WORK.search(said.text, 0, found.start()) is not None


def has_a_term(said: Said) -> bool:
    """20号之前收齐: it has not been done."""
    return said.has(_BY_A_DAY)


_IS_AWAY = phrase(
    f"我[^，。]{{0,10}}?(?:{away.REASON}|假|不在|[去来加]不了|外地)|^[^，。]{{0,8}}(?:请假|[去来加]不了)"
)
_ASKS_FOR_LEAVE = phrase("请个?假|[去来加]不了")
_ITS_MATTER = phrase(f"(?:{EVENT}|[^，。了]{{2}}的事|签到|记录|请假都|有事)$")
_TAKES_OVER = phrase(
    f"(?:[找换由]|交给){NAME}|{NAME}.{{0,5}}(?:[替代盯讲做管]|主持|负责|接手|领[学着]|记录|牵头|组织)"
)
_IS_TO_PASS_IT_ON = phrase("[批准](?:一?下|我)|[说讲].?[声下]|转告|通知|提醒|[替帮代给]我请|替我[去出开值]")


_GOES_ON = phrase("[，。； ].|^(?:主持|负责)的")
_IS_NO_ABSENCE = phrase(
    "[晚迟]点?[到来]|晚[一点]|上[周个次回]|[昨前]天|号的?(?:问题|整改)|不(?:出差|请假|休)|如果|要是|可能|的假由|请假的|回来了|结束|不用|已"
)
_WHEN = phrase(f"(?:{DAY}|{PERIOD})(?:[到至]?(?:{DAY}|{PART}))?")


def stand_in(said: Said) -> Errand | None:
    """He is away, and then names the one who sees to things meanwhile. Why he is away is not passed on."""
    may_be = len(said.words) <= LONGEST and len(said.known()) == 1 and not said.asks
    found = (_GIVES.search(said.text) or _IN_HIS_PLACE.search(said.text)) if may_be else None
    if found is None or said.has(_IS_TO_PASS_IT_ON) or said.has(_HAS_BEEN) or not said.has(_TAKES_OVER):
        return None
    *clauses, last = CLAUSE.findall(f"{said.text[: found.start()]}□")
    his = "，".join(clauses) or _ITS_MATTER.sub("", last.removesuffix("□"))
    errand = _to_him(said, found, since=len(his)) if _IS_AWAY.search(his) else None
    if errand is None or _GOES_ON.search(said.text[found.end() :]) or _IS_NO_ABSENCE.search(said.words):
        return None
    when = _WHEN.search(his)
    return Errand(
        errand.whom, f"我{said.plain(when[0]) if when else ''}不在，{errand.words}", said.marks.plain(his)
    )


def is_of_a_morning(words: str) -> bool:
    return "上午" in words


def asks_for_leave(words: str) -> bool:
    return _ASKS_FOR_LEAVE.search(words) is not None


def _to_him(said: Said, found: re.Match[str], since: int = 0) -> Errand | None:
    whom = next(iter(said.part(found["who"]).known()), None)
    how = found["how"] if found["how"] in ("", "由", "找", "交给", "派给") else "请"
    words = f"{said.text[since : found.start()]}{how}您{_TELL_HIM.sub('', said.text[found.end() :])}"
    return Errand(whom, without_numbers(said.plain(words))) if whom not in (None, said.speaker) else None


_HANDED_OVER = phrase(
    f"(?:我|已经?|刚才?|微信)*[转交发拿]给{NAME}了[哈啊。]*|.*[转交]给(?:谁|哪个)[啊呀呢？]*"
)


def hands_it_over_himself(said: Said) -> bool:
    """转给李娜了; 微信转给谁: it is money or a paper, and no word for us to pass on."""
    return _HANDED_OVER.fullmatch(said.text) is not None
