"""3号退回，签到表上只有12人，他们是请假了还是没来？: all that follows a step in a problem is said with it [decision 79].

It names meetings, days, people and leave, and is nonetheless no matter of its own: somebody else is to read it.
"""

from collections.abc import Collection
from dataclasses import dataclass

from bot.language.marking.items import NO_PLACE
from bot.language.marking.mood import asks
from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

LONGEST = 200
_N = f"[0-9]{{1,3}}|[{CHINESE}]{{1,3}}"
_AT_ITS_HEAD = phrase(
    f"(?:[好嗯，。： ]|好的|[报汇][告报]一?下?)*(?:第(?P<place>{_N})条|(?P<number>{_N})号{NO_PLACE})(?:问题)?的?[，： ]?(?P<first>[^，。；： ]+)(?P<rest>.*)"
)
_CLAUSE = phrase("[^，。；]+?(?:？|(?=[，。；]|$))")
_SAYS_ONLY_THAT = phrase(
    "(?:整改|问题|情况|如下|我们?|支部|已经?|[都也就先还是的了啦吧哈啊 ]|全部|现在?|按[时期]|[改弄办做][好完]?|搞定|完[成毕]|到位|好"
    "|请|麻烦|烦请|[你您]们?|领导|予以|帮我|给|验收|销号|审[核批]|批准|查收|知悉|谢谢|辛苦|提?交(?![上到给])|这[两俩几三][个条项]|一[起并块]|[报交]上去|报(?=整改|完成)|申请|可以)*"
)
_ONLY_SAYS_NO = phrase(
    "(?:先|暂时?|还是?|这次|我|验收)*(?:退回去?|打回去?|不予?通过|不能(?:通?过|销号?)(?!吧)|不合格|不同意延期|不延|延期不(?:同意|批))[吧了]?"
)
_ONLY_ASKS = phrase(
    "(?:我们?|支部|想|要|需要|申请|同意|提出?|有)*(?:异议|延期?(?:[到至][^，。]{2,8}|[^，。]{1,3}[天周月])?)[吧了]?"
)
TURNS_AWAY = phrase(
    "(?:^|[，。； ])(?:另外|顺便|对了|还有个|再就是|不对|算了|[说看点]错|等等|慢着|哦|还是[^，。没]{0,4}吧|我再?(?:看看|想想|问问)|我还[有剩]"
    "|待验收|批准|不?同意.{2,4}假|剩下|别的[都也]|另一|再[记加]|[0-9]{1,3}(?:通过|退回|也)|[^，。]{1,8}那[条个项]"
    f"|其[他余](?:的|[两三几][条个项]|问题)?[都也]?(?:通过|没问题|同意|可以|销|退|不|延|还|[改弄]|已)|第?[0-9{CHINESE}]{{1,3}}党?支部|先别)"
    f"|第[0-9{CHINESE}]{{1,3}}条(?!规定)|[帮替给]我[催查看导记登请签]|[催提]醒?我|催一?下|转告|导出|发错|开玩笑"
)
_ANOTHER = phrase(f"(?<![0-9月{CHINESE}到至])({_N})号{NO_PLACE}(?![前之那当上下晚])")
_GRUMBLES = phrase(
    "(?:咋|怎么|为啥|凭啥|凭什么).{0,5}(?:退|打回)|(?:啥|什么)意思|.{0,4}不好意思.{0,2}|.{0,4}(?:谢谢|辛苦).{0,3}"
)
FOR_A_COLLEAGUE = phrase(
    "[你再请]?(?:告诉|通知|[让叫]|[跟和].{2,3}[说讲]一?[声下]|批准|同意|不同意|申请延期)"
)
_WHAT_LACKS = phrase("(?!.*(?:[也那]|通过|退回|问题|的[不没]))[^，]*[没未缺][^，]+")
_LABEL = phrase("^(?:理由|原因)[是：]+|^因为")


@dataclass(frozen=True, slots=True)
class WithAStep:
    """The `first` clause behind the problem's `number`, and the `others`."""

    number: str
    first: str
    others: tuple[str, ...]
    has_a_full_stop: bool

    @property
    def head(self) -> str:
        return f"{self.number}号问题{self.first}"

    @property
    def says_no(self) -> bool:
        return _ONLY_SAYS_NO.fullmatch(self.first) is not None

    @property
    def has_only_a_reason(self) -> bool:
        """One clause that says what lacks, whichever other problem has such words."""
        return len(self.others) == 1 and _WHAT_LACKS.fullmatch(self.others[0]) is not None

    @property
    def says_only_the_step(self) -> bool:
        return any(one.fullmatch(self.first) for one in (_SAYS_ONLY_THAT, _ONLY_SAYS_NO, _ONLY_ASKS))

    @property
    def says_it_is_done(self) -> bool:
        return bool(_IS_DONE.search(self.first)) and not _NOT_YET.search(
            "，".join([self.first, *self.others])
        )

    @property
    def turns_to_a_colleague(self) -> bool:
        return any(map(FOR_A_COLLEAGUE.match, self.others))

    @property
    def asks(self) -> bool:
        return any(map(asks, (self.first, *self.others)))

    @property
    def words(self) -> str:
        """Without what only names the step, or is said to the bot."""
        return its_own_words(
            "，".join(self.others if self.says_only_the_step else (self.first, *self.others))
        )


_IS_DONE = phrase(
    "(?:[补改换贴挂传交签写找]|更新|公示|归档)[上好完齐到出去]*[了啦]$|已经?[^，。]{1,4}$|^整改情况$"
)
_NOT_YET = phrase("本来|说是|还[没差在剩]|快|一半|正在|准备|打算|[明后]天|下周|再[报交]|措施|责任人|负责")


def its_own_words(words: str) -> str:
    clauses = (_LABEL.sub("", one.strip("： ")) for one in _CLAUSE.findall(words))
    kept = (
        one
        for one in clauses
        if len(one) > 1 and not _SAYS_ONLY_THAT.fullmatch(one) and not _GRUMBLES.fullmatch(one)
    )
    return "，".join(kept).replace("？，", "？").rstrip("？")


_BY_ITS_LABEL = phrase("^问题([0-9]{1,3})(?=已|申请|整改|改好|退回)")
_A_BARE_NUMBER = phrase("[，、][0-9]{1,2}(?:申请|延|[也还已没改])")
_ITS_WORDS_FIRST = phrase(
    "(?P<words>(?![^，]*(?:[这那][个条项]|[也都我你您]|如果|要是|开了|支部(?!工作)|问题|假|谈|通过|销号|可以|同意|退|延|收到|[改弄办][好完]|完成|报告|好，))[^，。；？ 0-9号]{5,24})，"
    "(?P<step>(?:[0-9]{1,3}号|第[0-9]{1,3}条)(?:改好了|已整改|整改完[成了]+|申请延期[^，。]{2,8}|退回))。?"
)
_ITS_PLEA_LAST = phrase(
    "(?P<which>[0-9]{1,3}号)问题(?P<words>(?:已[通提]|指定|排查|开展)[^。；？ 号]{3,24})，(?:请验收|申请销号)。?"
)
_ITS_NO_LAST = phrase(
    "(?P<which>[0-9]{1,3}号)的?(?P<words>(?!.*(?:延|异议|通过))[^，。；？ 号]*[不没未缺太仍依][^，。；？ 号]{1,12})，(?:退回|打回)去?(?P<more>重[新做报][^，。]{0,4})?。?"
)


def _step_first(words: str) -> str:
    """换了新的展板，2号改好了; 5号照片看不清，退回"""
    if found := _ITS_WORDS_FIRST.fullmatch(words):
        return f"{found['step']}，{found['words']}"
    if (found := _ITS_PLEA_LAST.fullmatch(words)) and not _NOT_YET.search(found["words"].replace("负责", "")):
        return f"{found['which']}改好了，{found['words']}"
    if found := _ITS_NO_LAST.fullmatch(words):
        return "，".join(filter(None, (f"{found['which']}退回", found["words"], found["more"])))
    return (
        _BY_ITS_LABEL.sub(r"\1号", words)
        if words.replace("类似问题", "").count("问题") == 1 and not _A_BARE_NUMBER.search(words)
        else words
    )


def at_its_head(words: str) -> WithAStep | None:
    """None unless the message begins with a number, and turns to nothing else."""
    found = _AT_ITS_HEAD.fullmatch(_step_first(words)) if len(words) <= LONGEST else None
    if found is None or TURNS_AWAY.search(f"{found['first']}{found['rest']}"):
        return None
    others = tuple(_CLAUSE.findall(found["rest"].lstrip("： ")))
    return WithAStep(
        str(small(found["place"] or found["number"])),
        found["first"],
        others,
        "。" in found["rest"].rstrip("。"),
    )


def names_another(told: WithAStep, numbers: Collection[str]) -> bool:
    """Of the problems that are open."""
    named = _ANOTHER.findall("，".join([told.first, *told.others]))
    return any(str(small(one)) in numbers for one in named)
