"""A question in its parts, each in the words in which it was said."""

import re
from dataclasses import dataclass

from bot.language.context.short_questions.points import PointAsked, point_of, what_else
from bot.language.context.subject.topics import ATTENDANCE, MEETINGS, PROBLEMS, READ_AS, TOPICS
from bot.language.intents import Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PART, PERIOD
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 16
HIMSELF, ALL_BRANCHES, OUR_BRANCH = "我", "全院", "我们支部"

_HIS_GROUP = f"{NAME}(?:[他她]们|那个?)小?组"
_GROUP = f"{_HIS_GROUP}|第?{NUMBER}党?小?组(?!长)|(?:我们?|咱们?|本)党?小?组|组里"
_OURS = "(?:整个|全|本)?(?<![哪几]个)(?<![些的星该])支部里?|我们|咱们?"
_HE = "(?<![跟和找给待等要])我(?![们组]|负责)(?:自己|自个儿?|本人)?|自己"
_THE_LAST = f"[上下]{NUMBER}?[次回]|最近{NUMBER}[次回]"
WHOSE = phrase(f"全院|(?:哪[些个]|哪?几个)?{BRANCH}|{_GROUP}|{_OURS}|{NAME}(?:同志)?|{_HE}")
_A_STRETCH = f"(?:{NUMBER}|{PERIOD})[-到至]{PERIOD}|{PERIOD}(?:以来|至今)"
WHEN = phrase(f"{_A_STRETCH}|(?:{DAY}|{PERIOD})+{PART}?|{_THE_LAST}")
MEETING = phrase(f"{EVENT}|{NUMBER}会一课")
_BY_ITS_STEP = phrase("[0-9]+(?=号[^假会]*(?:退回|合格|验收|销号|签收|责任人|措施|谁同意))")
_WHO_CAME = phrase(
    "[来去到签缺][了没过的齐]|[没未][来去到]|参[加会]|在不在|人.?齐|有我|听了|赶上|签上|(?:几个?|多少)人|少了?谁|全到"
)
_ITS_PARTICULARS = phrase(
    "几点(?!签)|在哪|哪[儿里]|地[点方]|[主议]题|题目|内容|主[持讲]|记录|领学|[学讲][的了]?是?(?:啥|什么)|谁讲|讲的|研究|[上下]午"
)


@dataclass(frozen=True, slots=True)
class AskedOf:
    """Of which `topic`, of a person (`who`) or a group or branch (`where`), `when`, of which meeting or problem."""

    topic: str = ""
    who: str = ""
    where: str = ""
    when: str = ""
    event: str = ""
    item: str = ""
    listed: str = ""
    """The numbers of the list that `item` was picked from, with blanks between them."""

    @property
    def whose(self) -> str:
        return self.who or self.where


def named_in(said: Said, *, of_a_session: bool = False) -> AskedOf:
    """`of_a_session`: one has been spoken of, so that 去了吗 and 几点 tell a topic."""
    event, when, item = (_words(said, one) for one in (EVENT, WHEN.pattern, ITEM))
    topic = next((one.name for one in TOPICS if one.words.search(said.words)), "")
    of_a_session = of_a_session or "领学" in said.words or said.first(DAY) is not None or "周" in when
    if (event or of_a_session) and topic in ("", MEETINGS.name):
        is_of_it = event or _ITS_PARTICULARS.search(said.words)
        topic = ATTENDANCE.name if _WHO_CAME.search(said.words) else MEETINGS.name if is_of_it else topic
    number = re.match("[0-9]+(?=号)", item) or (None if event else _BY_ITS_STEP.match(said.words))
    if number is not None:
        return AskedOf(PROBLEMS.name, item=number[0])
    return AskedOf(topic, _who(said), _where(said), when, event)


def is_a_day(when: str) -> bool:
    """Or one session: 上次."""
    return when.endswith(tuple("日号天次回午一二三四五"))


def _words(said: Said, part: str) -> str:
    found = re.search(part, said.text)
    return said.marks.plain(found[0]) if found else ""


def _who(said: Said) -> str:
    """Not who is called by his office: 书记讲的吗 may be of any branch's."""
    if re.search(_HIS_GROUP, said.text):
        return ""
    named = [one.name for one in said.known() if one.name[0] in _words(said, NAME)]
    return (
        named[0]
        if named
        else HIMSELF
        * bool(re.search("(?<![待等要])我(?![们组]|.{0,3}(?:验收|查[了过])|审?批|负责)|自己", said.text))
    )


def _where(said: Said) -> str:
    branch = said.first(BRANCH)
    if branch not in (None, OWN):
        return ALL_BRANCHES if branch == ALL else str(branch)
    if "全院" in said.words:
        return ALL_BRANCHES
    group = said.group() or (said.speaker.group if re.search(_GROUP, said.text) else None)
    if re.search(_HIS_GROUP, said.text) and said.known():
        group = said.known()[0].group
    if group:
        return f"第{'一二三四五六七八九'[group - 1 : group] or group}党小组"
    return OUR_BRANCH * bool(branch or re.search(_OURS, said.text))


_BY_THE_WAY = phrase("^(?:(?:对了|[哦噢嗯]+|好的?|这样啊)[，。 ])+")
_LEADS_IN = phrase(
    "^(?:那么?(?![次天回场条个])|[哦噢嗯，]|对了|好的|人家|里[面头]|请问|其中|具体|主要|[和跟])+|[那这][次天回场条]|该支部|当时|[他她][们俩]?(?<!其他)|来着|[啊呀？。]+$"
)


def its_point(said: Said) -> str:
    """What is left without its parts: 到了几个人."""
    text = WHOSE.sub(lambda one: one[0] * ("哪" in said.marks.plain(one[0])), said.text)
    return _LEADS_IN.sub("", said.marks.plain(re.sub(EVENT, "", WHEN.sub("", text)))).lstrip("的")


_OF_ANY_RECORD = phrase(
    "分别|合计|加起来|总[额数]|金额|平均|人均|完成|兑现|时[长间]|日[子期]|[逾超过]期|按[时期]|原[来定]|名[单字]|情况|结果|进[展度步]|状态|具体|主要"
    "|其[中他余]|另外|里[面头]|垫底|最[高低近早先久新差好]|责任人?|申请|佐证|材料|提交|通过|[退打]回|确认|预备|正式|后来|已经|目前|总算|是否|[何]时|同志"
    "|措施|意见|异议|同意|合格|签收|催办|(?<!责任)落实|到位|事先|当初|本来|真正|因为|为了|[前后]面|以[后来]|下来|那边|方面|这块|人家|一下|人次|交纳|收缴|动静|好多|啥子|会议|人员|尚未|参加|有无|覆盖"
)
_A_LITTLE_WORD = phrase(
    "[三四五家条件场期笔份位名类种些人钱填报提催空超销退排查叫签数事组会间长比光只共全别俩挂丢赶录传聊成点头往从离率里和待出]"
)


def unknown_words(point: str, known: str) -> list[str]:
    """Those that are asked of no record, and are not among the `known` ones: they may be a subject of their own."""
    for words in (_ITS_PARTICULARS, *(one.words for one in TOPICS), _OF_ANY_RECORD, _WHO_CAME):
        point = words.sub(" ", point)
    return [
        one for one in _A_LITTLE_WORD.sub(" ", what_else(point, " ")).split() if not set(one) <= set(known)
    ]


_POINTS_BACK = phrase("其中|里[面头]|[那这][次天回场条俩些]|当时|[他她]|分别|的都?(?:有|是)(?:谁|哪|几|多少)")


def asks_whether(words: str) -> bool:
    return words.rstrip("啊呀？?。").endswith(("吗", "没", "没有"))


def is_of_signing_in(words: str) -> bool:
    """And of no other day."""
    return re.search("签|还没[来到]|[来到]了(?:几|多少)|人.?齐", words) is not None and not points_back(words)


def may_be_of_the_rules(words: str) -> bool:
    """最晚哪天, 归谁管"""
    return point_of(words.replace("在哪", "")) in (PointAsked.BY_WHEN, PointAsked.WHO_DECIDES)


def has_a_subject_of_its_own(said: Said) -> bool:
    """我们还有几条没改完, 六月都排了什么: he may have turned to something else, in words that name no topic."""
    its = named_in(said)
    return (
        its.who == HIMSELF
        or its.where == OUR_BRANCH
        or (bool(its.when) and not its.when.endswith(("次", "回")))
    )


def is_of_something_unknown(said: Said) -> bool:
    """食堂几点开门 begins with a subject of its own."""
    first, *more = unknown_words(its_point(said), "") or [""]
    return bool(more) and len(first) > 1 and said.words.startswith(first)


def counts(words: str) -> bool:
    return re.search("(?:几|多少|好多)个?(?:[次回]|小时|钟头)", words) is not None


def points_back(words: str) -> bool:
    return _POINTS_BACK.search(words) is not None


_SOUNDS_ASKED = phrase(
    "(?:[呢没不]|没有|[有没过都也是].*吧|[交签谈批开]上?了吧)[啊呀？。]*$|几|哪|啥|谁|还是(?![没不])|是否|有无|好多(?!了)"
)
_IS_NO_LOOKUP = phrase(
    "^那?[一二三四五六七八九十0-9]+(?:的|那边)?呢|[帮替]我|麻烦|提醒|通知|告诉|转告|导出|撤|取消|你|谢|[，。 ].|能(?!排)|可[以不否]|行[吗不]|好[吗不]|(?:怎么|咋|如何)(?!样|$)|意思|刚才|再[说定]|前几天|算.{1,2}吗|按哪|^[是好对]的呢|还早|图|^[^谁哪几]*还没.{1,5}呢$|几分钟|[那这好]几.*了$|规定|[些么啥]要求|(?<![号题的])为[啥什]|^催(?!过|了)|一?下$|算不算|还是.{1,2}[记登]|要不要|需要|用不用|[要用得该].{1,5}(?:[吗不]|(?<!什)么)"
)
_IS_WHOLE = phrase(
    "^(?:还?在[吗不么]在?|有人在?[吗没]|今天是?(?:几号|[周星礼]).*|现在几点|(?:现在)?几点了|还有别的[吗没]|一共有?几个支部|我还[差缺](?:什么|啥))[啊呀？]*$|(?:什么|啥)(?:事|没[做办完弄]|[要等]我?[做办批])|我是谁|^待批|我是不是|[要等待]着?我(?:审?批|点头|签字|验收|[搞做办])|我要[做办干]|有事[没吗]|申报|换届|支部有(?:几个|多少)人$|书记员|第一名|有哪些人$|找(?:谁|哪个)|跟谁说|谁来[登记评]|^个人|在哪[儿里]?[签交请补]"
)
"""Asked of no record, or of all that is to be done."""
_OF_THE_RULES = frozenset(
    {PointAsked.POINTS, PointAsked.QUORUM, PointAsked.REQUIRED, PointAsked.IF_NOT, PointAsked.WAY_OUT, PointAsked.COUNTS_AS_HOURS}
)  # fmt: skip


def is_a_lookup(words: str) -> bool:
    """A short question for what is on record: no wish, and none about the rules."""
    words = _BY_THE_WAY.sub("", words)
    if not 1 < len(words) <= LONGEST or _IS_NO_LOOKUP.search(words) or _IS_WHOLE.search(words):
        return False
    return (asks(words) or _SOUNDS_ASKED.search(words) is not None) and point_of(words) not in _OF_THE_RULES


def is_read_as_another(said: Said, alone: Understanding) -> bool:
    """十九支部党费情况怎么样, taken for a question about its points: it names one topic, and whose or when."""
    named, its = [one.name for one in TOPICS if one.words.search(said.words)], named_in(said)
    if (
        len(named) != 1
        or named[0] not in READ_AS
        or not (its.whose or its.when)
        or its.event
        or may_be_of_the_rules(said.words)
    ):
        return False
    read = {str(value) for one in alone.readings for value in (one.intent, *one.slots.values())}
    return read.isdisjoint(READ_AS[named[0]])


def leaves_something_out(said: Said) -> bool:
    """我们几分 does not; 我签到了吗 may."""
    its = named_in(said)
    is_whole = its.topic and its.whose and (its.when or its.topic not in (ATTENDANCE.name, "请假"))
    return (
        not (is_whole or its.item)
        and len(re.findall(NAME, said.text)) == len(said.known()) < 2
        and len(set(said.values(BRANCH))) < 2
    )
