"""通过 — 哪一条？ — 6号材料不全: a reply that names one of the choices need not choose it [decision 54].

What is chosen is written at once only where nothing else is said: a number, a name, a day, the words of its button.
"""

import re
from collections.abc import Sequence

from bot.language.intents import Intent, Reading, Waiting
from bot.language.marking import away
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, LENGTH, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE
from bot.language.phrase import phrase

_POINTS = (
    "确[认定]|没错|需要|可以|[登记][上记]?|[你您]|[Oo][Kk]|"
    "第|[一二两三四五六俩仨]|[这那][个条项场次天回位]?|[个条项号场位]|最?后|[前头上下][面头边]?|就|(?<!不)是|选|要|先|当然|肯定|说|[都全]部?|一[起块并]|[和跟还]有?"
    "|同志|[我咱俺他她]们?|自己|本人|小?组|会|课|学习|问题|整改|假|麻烦|谢谢|请|[帮给]|[好行嗯哦噢对]|[的了吧啊哈呀嘛呗啦呢咯儿]|\\W|\\d"
)
_ITS_DEED = {
    Intent.APPROVE: "同意|[批准]|可以|延期?",
    Intent.VERIFY_ITEM: "验收|通?过|销号?|可以|合格|没问题",
    Intent.REFUSE: "不(?:同意|[批准行])|驳回?|延期?",
    Intent.RETURN_ITEM: "[退打]回?去?|不(?:通过|合格|行).*|[缺少补没].*",
    Intent.SUBMIT_ITEM: "(?<![没未])(?:[改弄补做][好完齐]?|完成|到位)|已经?|提交|[报交]上?去?",
    Intent.EXTEND_ITEM: "申请|延期?|[到至缓]|来不及",
    Intent.LEAVE: f"{away.REASON}|{away.LEAVE}|[有去]|事|[从到至止]|一直|开始|起|为止|因为|那?就行|没空|不在",
    Intent.LOG_TALK: "[谈聊][心话]?过?|[找与同]|刚才?|分别|各",
    Intent.MAKE_UP: "补学?完?|[看学]完?|没[去来]|缺|落下?",
    Intent.CHECK_IN: "签个?到?|补|参加|[去到来]|在场?|刚才?|现在",
    Intent.LOG_STUDY: "自?学|[看读听]|参加|[登记]|刚才?|[一总]共|大概|差不多|左右|多",
}
_KNOWN = {deed: phrase(f"{words}|{_POINTS}") for deed, words in _ITS_DEED.items()}
_ALWAYS_DOUBTED = phrase("除|以外|不[对是]|哪|[吧吗么]？$|是.+的吧|就差|再谈|是.*谈的|\\d[ ，、]+\\d")
_WHAT_I_MEAN = phrase("^不是[，。 ]+我是说|[去来]不了")


def is_a_plain_choice(said: Said, waiting: Waiting, deed: Intent) -> bool:
    """Of an answer to a question; true of any where nothing is written by it at once."""
    if deed is Intent.OBJECT_ITEM and not waiting.choices:
        return _NO_OBJECTION.search(said.words) is None and not said.asks
    if not waiting.choices and deed in _OF_ONE_PROBLEM:
        return said.first(BRANCH) is None and _OF_ANOTHER.search(said.words) is None
    if deed not in _KNOWN:
        return True
    if _ALWAYS_DOUBTED.search(_WHAT_I_MEAN.sub("", said.words)) or (
        deed is Intent.APPROVE and re.search(LENGTH, said.text)
    ):
        return False
    if deed is Intent.SUBMIT_ITEM and said.names_a_day() and not said.words.endswith("了"):
        return False
    if deed in _DECIDES and waiting.choices and _names_a_time(said):
        return False
    if said.has(_HAS_TOLD_HIM) or (deed in _REPORTS and _STILL_TO_COME.search(said.words)):
        return False
    buttons = "".join(one.label for one in waiting.choices)
    left = _KNOWN[deed].sub("", ANY_MARK.sub("", _WHAT_I_MEAN.sub("", said.text)))
    return all(one in buttons and one not in "不没未" for one in left)


_DECIDES = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM})
_REPORTS = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.LOG_TALK, Intent.MAKE_UP})
_HAS_TOLD_HIM, _STILL_TO_COME = phrase(f"{NAME}说"), phrase("[明后]天|下个?(?:周|星期|礼拜|月)")
_A_NUMBER = phrase("[0-9一二三四五六七八九十]+号")


def _names_a_time(said: Said) -> bool:
    """4号明天吧; 7号月底吧: it puts the decision off, or gives another term."""
    return any(
        not _A_NUMBER.fullmatch(said.marks.plain(one)) for one in re.findall(f"{DAY}|{PERIOD}", said.text)
    )


_DROPS_IT = "[就先](?:算了|免了)|甭|莫(?=[请签登记])|(?:别|不用)[请签登记]"
_WAS_NOT_THERE = f"{_DROPS_IT}|[没冇](?:有?[去来到在参]|有?啊?。?$)|不是。?$|不在"
_TURNS_IT_DOWN = {
    Intent.CHECK_IN: phrase(_WAS_NOT_THERE),
    Intent.LOG_STUDY: phrase(f"{_DROPS_IT}|[没冇]有?[学看]"),
    Intent.LOG_TALK: phrase(f"{_WAS_NOT_THERE}|[没冇][空谈聊]|改天|下[次回]|还差"),
    Intent.MAKE_UP: phrase(f"{_DROPS_IT}|还[差没]"),
    Intent.LEAVE: phrase(f"{_DROPS_IT}|[没冇](?:事|问题)|(?<!不)在。?$"),
}


def turns_it_down(said: Said, deed: Intent) -> bool:
    """您参加的是哪一次 — 今天没去: all that he says is that it is not the one that he names."""
    words = _TURNS_IT_DOWN.get(deed)
    return words is not None and len(CLAUSE.findall(said.words)) == 1 and words.search(said.words) is not None


_OF_ONE_PROBLEM = frozenset({Intent.RETURN_ITEM, Intent.EXTEND_ITEM})
_OF_ANOTHER = phrase("是齐的|(?:都|已经?)[有齐]了|已经补|[没冇].{0,2}要补|不缺|不用补|没看见|号也|^\\d号。?$")
"""Asked for a day, 2号也要 is a problem; asked what lacks, 材料是齐的 says that nothing does."""
_NO_OBJECTION = phrase("认了|确实(?:是我|没)|看错|就?按[^，。]*[办改]$|再[写说提]|谁|不是\\d+号|算了")


_CAN_COME = phrase("(?<![不没])(?:能|可以)(?:去|来|参加|到)")
_THE_FIRST = phrase("第一|头一?[个条]")


def may_not_mean_its_button(words: str, meant: Reading) -> bool:
    """明天能去, asked which leave he wants; 第一个, where the first button is 全部."""
    if meant.intent is Intent.LEAVE:
        return _CAN_COME.search(words) is not None
    if meant.slots.get("what") == "leave" and "延" in words:
        return True
    return meant.slots.get("name") == "all" and _THE_FIRST.search(words) is not None


_HE_AS_WELL = phrase(f"(?:还有|加上){NAME}|{NAME}也")


def leaves_somebody_out(said: Said, meant: Sequence[Reading]) -> bool:
    """25号，还有于到，两个人一起出差"""
    held = {name for one in meant for name in (one.slots.get("name"), *one.slots.get("names", ()))}
    return any(one.name not in held for one in said.part("".join(_HE_AS_WELL.findall(said.text))).known())


_ASKS_ANEW = phrase("请个?假|[去来]不了|参加不了")


def may_be_his_own_leave(said: Said) -> bool:
    """明天学习请假, where the day of a colleague's was asked for."""
    return said.has(_ASKS_ANEW) and not said.known()
