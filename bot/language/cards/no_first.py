"""不挪了，直接撤了吧; 先别报，还差于到的: he calls off what is in hand, and may go on with something else [decision 125].

Each clause of the no is whole, and has the word of that very deed: 不用通知了 drops a notice, and no meeting.
"""

from typing import NamedTuple

from bot.language.intents import Intent
from bot.language.phrase import phrase

LONGEST = 80
_I = Intent
_RECORDING = "登记?|记录?|录|报|交|提交|上报"
ITS_VERB = {
    _I.NOTIFY: "发|通知|催|提醒|转告?",
    _I.MOVE_MEETING: "挪|改期?|动|推迟?",
    _I.CANCEL_MEETING: "取消|撤",
    _I.PLAN_MEETING: "排|安排|预告",
    _I.LEAVE: f"请假?|挪|{_RECORDING}",
    _I.EXTEND_ITEM: f"申请(?:延期)?|延期?|{_RECORDING}",
    _I.OBJECT_ITEM: f"提(?:异议)?|{_RECORDING}",
    _I.ADD_FINDING: f"下达?|算问题|{_RECORDING}",
    **dict.fromkeys(
        (_I.SUBMIT_ITEM, _I.LOG_TALK, _I.LOG_STUDY, _I.MAKE_UP, _I.LOG_MEETING, _I.LOG_ACTIVITY, _I.LOG_DUES), _RECORDING
    ),
}  # fmt: skip
_WAS_NOT_SO = {
    _I.LEAVE: "不是(?:要|来|想)?请假",
    _I.SUBMIT_ITEM: "还没有?[改弄做签收交补]?[完好齐]",
    _I.LOG_TALK: "还没有?[谈聊]",
    _I.MAKE_UP: "还没有?(?:补学?完?|[看学]完)",
    _I.LOG_STUDY: "不是自学",
}
_PAUSE = "[，。；！ ]"
_CLAUSE = phrase("[^，。；！ ]{2,}")
_LEADS = f"(?:(?:算了|不对|不是|不+|等[等下]|哦|哎呀?|[搞弄说]错了){_PAUSE}*){{0,3}}"
_WHICH = "(?:那|就|先|暂时?|还是|其实|我|刚才的?|[这那][个条]|通知|催办|假|时间){0,4}"


def _no(deed: Intent) -> str:
    verb = ITS_VERB[deed]
    return (
        f"(?:别|不要)(?:{verb}|弄)了?|不用?(?:{verb}|弄)了|(?<=[先时暂])不(?:{verb})|(?<=[个条])不要了?|拉倒"
        + (f"|{_WAS_NOT_SO[deed]}" if deed in _WAS_NOT_SO else "")
    )


_NO_FIRST = {
    deed: phrase(f"{_LEADS}{_WHICH}(?:{_no(deed)})[吧啊呢哈]?(?:{_PAUSE}+(?P<rest>.*)|$)")
    for deed in ITS_VERB
}
_GOES_ON = phrase("(?:那|就|还是|直接|干脆|我是(?:想问|要|想|打算)|[， ])*")

_FOR_NOW = phrase("(?:先|暂)[^了]*$")
_OF_ANOTHER = phrase("^取消|学习|党[课日]|[大组委活]会|评议")
_PUTS_RIGHT = phrase("[事理]由|原因|[写说]错")


class NoFirst(NamedTuple):
    """`rest` is empty where nothing follows. `was_mistaken`: he says that he had meant something else."""

    no: str
    rest: str
    was_mistaken: bool = False

    @property
    def is_of_its_time(self) -> bool:
        """时间不动了: the meeting may be moved all the same, to another room."""
        return "时间" in self.no

    @property
    def only_holds(self) -> bool:
        """先别发: a card may still get its yes."""
        return _FOR_NOW.search(self.no) is not None and not self.was_mistaken

    @property
    def may_be_of_the_same_meeting(self) -> bool:
        """取消 alone is said to the card once more."""
        return _OF_ANOTHER.search(self.rest) is None

    @property
    def only_puts_it_right(self) -> bool:
        """别记了，事由写错了; or 还没弄好，3号还差一个人, which tells of another."""
        is_of_another = "还没" in self.no and bool(self.rest) and not self.was_mistaken
        return _PUTS_RIGHT.search(self.rest) is not None or "挪" in self.no or is_of_another


def no_first(words: str, deed: Intent) -> NoFirst | None:
    found = _NO_FIRST[deed].fullmatch(words) if deed in _NO_FIRST and len(words) <= LONGEST else None
    if found is None:
        return None
    rest = found["rest"] or ""
    return NoFirst(
        words.removesuffix(rest).rstrip("，。；！ "),
        _GOES_ON.sub("", rest, 1),
        rest.startswith(("我是要", "我是想", "我是打算")),
    )


_MAY_BEGIN_SO = phrase(f"{_LEADS}{_WHICH}(?:别|不|还没|拉倒)")


def may_call_off(words: str) -> bool:
    """A first look, before it is known what is in hand."""
    return _MAY_BEGIN_SO.match(words) is not None and any(no_first(words, deed) for deed in _NO_FIRST)


_DROPS_IT = "取消(?:了?吧|掉)?|当我没[说发讲]过?|作废|算了吧?"
_A_NO_AMID_TALK = {
    deed: phrase(
        f"(?:^|(?<={_PAUSE}))(?:算了|先撂下|这[个条次]?(?:通知|会议?|提醒)|{_WHICH}){{0,2}}"
        f"(?:(?:别|甭|不[用要必]?)(?:{verb}|弄)[了啦咯](?={_PAUSE}|[吧啊哈呢]|等|$)|(?:{_DROPS_IT})(?=。?$))"
    )
    for deed, verb in ITS_VERB.items()
    if deed is not _I.CANCEL_MEETING  # there 取消 may be the yes
}
_WANTS_IT_OTHERWISE = phrase(
    "[改换挪](?![日天])|再?[加补添][上一]|就[写说发]|[：“？吗]|确认|不是|只[发给要]|应该|另"
)


def beside_his_no(words: str, deed: Intent) -> list[str] | None:
    """模板我找到了，取消; 不用提醒了，刚交了: his other clauses, where one of them calls it off and none wants it otherwise."""
    found = _A_NO_AMID_TALK[deed].search(words) if deed in _A_NO_AMID_TALK and len(words) <= LONGEST else None
    if found is None or _WANTS_IT_OTHERWISE.search(words):
        return None
    return _CLAUSE.findall(f"{words[: found.start()]}，{words[found.end() :]}")
