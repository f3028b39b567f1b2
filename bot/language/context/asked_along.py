"""今天开了支委会，全到，这个月还差什么: the words that tell of a deed, and those that ask something [decision 135]."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import takewhile
from typing import NamedTuple

from bot.domain.activity import EVENT_NAMES, Event
from bot.language.context import headings
from bot.language.intents import Intent, Reading
from bot.language.marking import mood
from bot.language.marking.marks import BRANCH, EVENT, ITEM
from bot.language.marking.said import Said
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.pruning.background import stands_alone
from bot.language.weighed.dictation import with_its_pauses

SHORTEST, LONGEST = 10, 120

_CLAUSE = phrase("[^，。；？！ \n]+[，。；？！ \n]*")
_JOINT = phrase("(?:另外?|还有件事|顺[便带道]|再问一?[下句]|此外|对了|然后)，?")
_LEADS_IN = phrase(f"(?:{_JOINT.pattern}|请问|请教一?下|我?想?问一?[下句声]|我想(?:知道|了解一?下)|[，：])*")
_WISH = phrase(
    "(?:[帮给替]我|顺[便手]|麻烦你?|^请?)(?:[查看算列](?:一?下|[查看算列询])|[写拟起整]草?理?一?[个篇份下]|生成|导)|导出|告知|发给?我|发一份"
    "|(?:^[查看]|报个)(?=总|累计)|(?:给我|跟我)(?:说说|讲讲|列列|看看|一份)|告诉我"
)
_ASKS_FOR_NOTHING = phrase(
    "(?:[对是行好成]吧|对不对|是不是|没错吧|行不行?|[行好]吗|可以[吗不吧]|你说[^，。]{0,6}|[^，。]{0,4}有(?:什么|啥)(?:办法|法子?)|谁让.*|听[懂明].*|收到.*"
    "|(?:你看)?[能可][^，。]{0,5}[记登报请批签][^，。]{0,3}[吗不么])[啊呀呢。？！ ]*$"
)
_ONLY_SOUNDS_SO = "哪天不[动变]|那个?啥[，。 ]|没得?[哪啥谁]|不知道|不晓得|[了到][^，。]{0,2}几(?:分钟|句|个字)|为什么[能行好活]|(啥|什么)时候.{1,2}\\1时候"
_IS_NOT_PUT_TO_US = "[他她]问|问[书他她了]|查了|^有?哪[几些]个?[？。]*$|[让叫喊]我|大家|要不要去"
_TELLS_ALL_THE_SAME = "不是[^，。]*[吗嘛]|没问题[^吗？]*$|(?<![够算])了吧[^？]*$"
_IS_NO_QUESTION = phrase(f"{_ONLY_SOUNDS_SO}|{_IS_NOT_PUT_TO_US}|{_TELLS_ALL_THE_SAME}")
_IS_RECALLED = phrase(
    "(?:上[次回]|之前)[^，。]*那[个条项]，?$|那[次回]请的?假|请[了过][^，。]{0,3}假|请假了|(?:[登记报录批签]|提交|登记|申请)[了过]|已经?(?:登记|报|提交|申请|请)|不是|明明|错了|今年|一共|总共|累计"
)
_AS_OWN_STUDY = phrase("(?:这个?)?[能也]?算(?:不算)?自学[吗不么吧啊？]*")
_WHY = phrase(
    "算不算|算[^，。]{0,6}[吗不么]|[要用][^，。]{0,5}(?:登记?|记|请假)|查不到|理由|原因|为[啥什何]|怎么回事|咋回事|[怎咋]么?[还没不又]|真的|谁[报登记说]的|^(?:[我都已经 ]|[给帮]我)*(?:登记?|[录记报批]|通知|同意)[上进去到过了]*(?:吗|没|吧)"
)
_WANTS_TO_KNOW = phrase(
    "(?=.{5}).*(?:[吗呢？]|(?:多少|多久|多长|[哪几谁]|(?:啥|什么)时候)[^，。]{0,3})[。？]?$"
)
_OF_THE_ENTRY = phrase(
    "[记登报签录请批][上好到了]|收到|[行好][吗不]|可以|哪[有能敢来]|谁[让叫知]|[不没].{0,6}吗"
)
_IS_THE_TOPIC = phrase(
    ".{0,5}(?:讨论|研究|围绕|商量|分析|交流|部署|强调|[议谈讲说聊]了(?![吗没])|[主议]题[是：为“]|题目[是：为叫“]|[讲学]的是|学习?了)|[“《]|如何|怎样|为什么要|看看"
)
_TELLS = phrase("[了过完假到齐好改开定记报批退]|参加|同意|取消|问题|发现|申请|提醒我|自学")
_IN_SO_MANY_WORDS = {
    Intent.NOTIFY: phrase("^(?!.*(?:不用|[催醒知]过)).{0,7}(?:转告|通知|提醒|催|[跟和].{2,5}说一?声)"),
    Intent.CHECK_IN: phrase("^(?!.*(?:期限|时间|日子).{0,4}到了)"),
    Intent.OBJECT_ITEM: phrase("异议|复核"),
    Intent.MUTE: phrase("提醒|推送|消息|通知|打扰|静音|[别不]用?再?[发催吵烦]"),
    Intent.LOG_ACTIVITY: phrase("^(?!.*志愿书)"),
    Intent.LEAVE: phrase("请[^，。]{0,3}假|请一?下"),
    Intent.LOG_TALK: phrase("^(?!.*找我)"),
    Intent.PLAN_MEETING: phrase("[点:]|预告|[安排定]"),
    Intent.ADD_FINDING: phrase("问题|[记录]上|记一?[下个]|录入|发现|查出"),
}
_HAS_WORDS_FOR_OTHERS = phrase("通知|提醒|转告|告诉|[退打]回|不同意|说一?声")
_IS_TO_US = phrase(f"^(?:{_JOINT.pattern}|先)|[发给帮诉]我|发过来|[查看]一?下我")
_ASKS_FOR_A_LIST = phrase("..的(?:支部|问题)?还?有哪些$")
_THEY = phrase("[他她]们(?:支部)?")
_OF_POINTS = phrase("(?<!扣)[几得]分|(?<!扣)多少分")
_OF_MANY = phrase("全院|各|哪些|哪[几个]|还有|[我咱]|排名|导|待办")
_OF_THE_WHOLE = phrase(f"{_OF_POINTS.pattern}|{_OF_MANY.pattern}|整体|还剩")
_HE = phrase("(?<![其吉])[他她](?![们俩家人])")
_NAMES_ITS_OWN = phrase(
    f"{EVENT}|{ITEM}|谈[心话]|志愿|假|学时|补学|党费|整改|延期|验收|销号|退回|得分|[星排]|[差缺欠](?:什么|啥|哪)"
)
_OF_ITS_WAY, _OF_OTHERS = (
    phrase("谁.{0,2}(?:验收|批)|到期|期限|得分|扣"),
    phrase(f"{ITEM}|号|还有|哪些|几[个条]|剩|其[他余]|[那另]"),
)
_BEGINS_WITH_A_NUMBER = phrase("([0-9]{1,3}号)的?(?:期限|(?:什么时候|哪天)?到期)")
_THE_NEXT_ONE = phrase("下一?[次回][^，。学]*$")
_HOW_MUCH_IN_ALL = phrase(
    "(?:(?:登?记|加)[上好完]?[以之]?后?)?再?(?:[帮给]我)?(?:[查看算报][一查看算]?[下个]?)?我?(?:现在|今年)?"
    "(?:总共|一共|累计|总时长|总数)有?(?:多少|多久|几个?小时|学时)?[了啦吧。？]*"
)
_ITS_TOTAL = {"自学": "我自学了多少小时", "志愿服务": "我的志愿服务时长"}
_THIS = phrase("^这[个次条种样回]?的?(?:会(?![扣不算])|问题)?")


class Halves(NamedTuple):
    """`is_set_off`: by a word like 另外, so that the question is no part of the other's own words.

    `goes_on_behind`: he tells on behind the question, and may there put right what he told before it.
    `is_a_lookup`: it is for us beyond doubt, and `asked` is its plain question.
    """

    told: str
    asked: str
    is_set_off: bool
    goes_on_behind: bool
    is_a_lookup: bool = False

    @property
    def plainly_asks(self) -> bool:
        """Of something else than whether it has been taken down."""
        return _WANTS_TO_KNOW.search(self.asked) is not None and not _OF_THE_ENTRY.search(self.asked)

    @property
    def is_of_something_else(self) -> bool:
        """Than of the deed: the points, or how all problems stand."""
        return self.is_a_lookup or (_OF_THE_WHOLE.search(self.asked) is not None and not self.only_recalls)

    def is_repeated_in(self, receipt: str) -> bool:
        """The question, as a part of what was written."""
        return self.asked.rstrip("。？") in receipt

    def may_mean(self, deed: Reading) -> bool:
        """下周休年假 and 下午开支委会 may be no more than the occasion of his question."""
        own = _IN_SO_MANY_WORDS.get(deed.intent)
        return own is None or own.search(self.told) is not None

    @property
    def only_recalls(self) -> bool:
        """我请过假了，还要补吗; 7号申请延期，什么理由: he takes it for known."""
        only_names_it = _TELLS.search(self.told) is None
        is_news = _AS_OWN_STUDY.fullmatch(self.asked) is not None  # 看了一小时学习强国，算自学不
        return only_names_it or any((_IS_RECALLED.search(self.told), _WHY.search(self.asked) and not is_news))


def halves(said: Said) -> Iterator[Halves]:
    """The question with what leads up to it, then without."""
    if not SHORTEST <= len(said.words) <= LONGEST or said.has(TAKES_BACK) or mood.forwarded(said.words):
        return
    if ("问题：" in said.words or "八有，" in said.words) and not _JOINT.search(said.words):
        return  # whatever follows is part of it
    clauses = _CLAUSE.findall(said.marks.plain(with_its_pauses(said).text))
    yield from _with_a_lookup(said, _CLAUSE.findall(said.words))
    asking = [at for at, one in enumerate(clauses) if _asks(one)]
    if not asking or len(asking) > 2 or asking[-1] - asking[0] > 1:
        return
    for first in dict.fromkeys((_its_beginning(clauses, asking[0]), asking[0])):
        asked = "".join(clauses[first : asking[-1] + 1])
        told = _without_a_joint("".join(clauses[:first]) + "".join(clauses[asking[-1] + 1 :]))
        if told and not mood.supposes(told) and not _IS_THE_TOPIC.match(asked):
            is_set_off = _JOINT.match(asked) is not None
            is_between = first > 0 and asking[-1] < len(clauses) - 1
            yield Halves(told, _LEADS_IN.sub("", asked, 1).rstrip("，。； \n"), is_set_off, is_between)


def before_his_question(said: Said) -> str:
    """What he tells first; empty where that is only supposed, or he asks nothing."""
    clauses = _CLAUSE.findall(said.words)
    told = "".join(takewhile(lambda one: not _asks(one), clauses))
    is_told = told != said.words and not mood.supposes(told) and not mood.forwarded(said.words)
    return _without_a_joint(told) if is_told else ""


def his_only_question(said: Said) -> str:
    """Behind talk; empty where he asks twice, supposes something, or the question leans on the talk."""
    clauses = _CLAUSE.findall(said.words)
    asking = [one.strip("，。； ") for one in clauses if _asks(one)]
    is_whole = len(asking) == 1 < len(clauses) and not _LEANS_ON_THE_TALK.search(asking[0])
    return asking[0] if is_whole and not mood.supposes(said.words) and not mood.forwarded(said.words) else ""


_LEANS_ON_THE_TALK = phrase(
    "^.{0,5}$|[这那](?![周星礼]|个?(?:月|星期|季度))|[他她它]|^[还也又就都能可要会算是有怎咋在得该]"
)


def _with_a_lookup(said: Said, clauses: Sequence[str]) -> Iterator[Halves]:
    """…，学时也查下. Behind words for others, 看看整改情况 may be more of them [decision 214]."""
    for at in (len(clauses) - 1, 0) if len(clauses) > 1 else ():
        words, told = clauses[at].rstrip("，。；？！ \n"), "".join([*clauses[:at], *clauses[at + 1 :]])
        is_set_off = not at or _IS_TO_US.search(words) or clauses[at - 1].endswith("。")
        wants_it = headings.WANTS_IT.search(words) and (is_set_off or not _HAS_WORDS_FOR_OTHERS.search(told))
        if not (wants_it or _ASKS_FOR_A_LIST.search(words)):
            continue
        asked = headings.as_its_question(_LEADS_IN.sub("", words, 1), said.speaker, is_his=False)
        if asked and not mood.supposes(told):
            yield Halves(
                _without_a_joint(told), asked, is_set_off=True, goes_on_behind=False, is_a_lookup=True
            )


def _asks(clause: str) -> bool:
    is_one = (mood.asks(clause) and _IS_NO_QUESTION.search(clause) is None) or _WISH.search(
        clause
    ) is not None
    return is_one and not _ASKS_FOR_NOTHING.match(clause)


def _its_beginning(clauses: Sequence[str], at: int) -> int:
    """…。要是不批，怎么办"""
    before = clauses[at - 1] if at > 1 else ""
    begins = before.endswith("，") and (
        _JOINT.match(before) or mood.supposes(before) or clauses[at - 2].endswith(("。", "；"))
    )
    return at - 1 if begins else at


def _without_a_joint(words: str) -> str:
    return _LEADS_IN.sub("", words, 1).strip("，。； \n")


def in_full(asked: Said, told: Said, deed: Reading) -> list[str]:
    """With whom and what he has told of, where it leans on that; else, and then, without."""
    if _HOW_MUCH_IN_ALL.fullmatch(asked.words) and (total := _ITS_TOTAL.get(its_subject(deed))):
        return [total]
    names = {one.name for one in told.known() if one != told.speaker}
    words = _HE.sub(names.pop(), asked.words, 1) if len(names) == 1 else asked.words
    if told.speaker.roles and asked.first(BRANCH) is None and (asked.has(_THEY) or asked.has(_OF_POINTS)):
        return _of_that_branch(asked, told)
    leans = (not stands_alone(asked.words) or _THE_NEXT_ONE.match(asked.words) is not None) and not asked.has(
        _NAMES_ITS_OWN
    )
    is_of_it = "item" in deed.slots and asked.has(_OF_ITS_WAY) and not asked.has(_OF_OTHERS)
    if "item" in deed.slots and (other := _BEGINS_WITH_A_NUMBER.match(asked.words)):
        return [f"{other[1]}问题怎么样了"]
    subject = its_subject(deed) if leans or is_of_it else ""
    if subject and deed.intent is Intent.CANCEL_MEETING and "扣" in words:
        return [f"不开{subject}扣几分"]
    return [subject + _THIS.sub("", words), words] if subject else [words]


def _of_that_branch(asked: Said, told: Said) -> list[str]:
    """他们现在几分, of who looks after several; nothing where he has not named one."""
    branch = told.branch_name(default=False)
    if asked.has(_OF_MANY):
        return [asked.words]
    return [branch + _THEY.sub("", asked.words)] if branch and len(set(told.values(BRANCH))) == 1 else []


def its_subject(deed: Reading) -> str:
    """What it is called in a question; empty where it has no name."""
    item = deed.slots.get("item")
    number = item.get("number") if isinstance(item, dict) else item
    if number:
        return f"{number}号{'整改延期' * (deed.intent is Intent.EXTEND_ITEM)}"
    event = EVENT_NAMES[Event(deed.slots["event"])] if "event" in deed.slots else ""
    return event or _CALLED.get(deed.slots.get("activity", deed.intent), "")


_CALLED: Mapping[str, str] = {
    Intent.LEAVE: "请假", Intent.MAKE_UP: "补学", Intent.LOG_STUDY: "自学", Intent.LOG_TALK: "谈心谈话", Intent.LOG_DUES: "党费",
    Intent.ADD_FINDING: "检查问题", "volunteering": "志愿服务", "training": "培训", "paired_building": "结对共建",
}  # fmt: skip


_WHAT_NOW = phrase("(?:你[看说]|[这那]个?|可|该|要){0,4}(?:怎么|咋)[办整弄搞]好?[呢啊呀？。]*")


def only_asks_what_now(asked: str) -> bool:
    """你看这个怎么办: the deed is the answer."""
    return _WHAT_NOW.fullmatch(asked) is not None
