"""明天保姆请假; 快来签到; 李婧的总结我看了，可以: the word of the deed is plain, and what leads up to it is not ours [decision 141].

Whom or what else people speak of is past counting. The words that may stand before a deed, or beside the name of whom
a verdict is for, are not: with any other it is shown first.
"""

import re
from collections.abc import Callable, Mapping
from itertools import takewhile

from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.marks import (
    ANY_MARK,
    DAY,
    EVENT,
    ITEM,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    PERIOD,
    TIME,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

_LITTLE = f"{ANY_MARK.pattern}|[我俺咱额偶]|本人|自己|同志|这边|[这那][个次回场天周]?|[的了啊呀哈吧呢嘛啦咯哦噢嗯哒咗儿就也都还又是给帮个]|麻烦|请|[你您]"


def is_in_known_words(said: Said, deed: Reading) -> bool:
    return deed.intent not in _KNOWN or _KNOWN[deed.intent](said, deed)


# ---------------------------------------------------------------------- leave

_STAYS_AWAY = phrase(
    f"{away.LEAVE}|请[^，。 ]{{0,8}}假|(?:参加|出席|[来去到学赶上])不|(?:不能|[没冇]办?法|无法|不)(?:参加|出席|[来去到])"
)
_SINCE_ITS_DAY = phrase(f"(?:.*(?:{DAY}|{PERIOD}|{PART}|{TIME}|{EVENT}))?(?P<words>.*)")
_HOW_SURELY = "可能|估计|恐[怕难]|怕是?|应该|[肯指铁确]定|多半|八成|大概率?|真心|只[能好得]|不得不|实在|确实|真的?(?!想)|(?<!真)想|需?[要得]|需|能不能|可以|能|够呛|倒|必须|希望|再次|依然|仍然?|还得"
_HOW_POLITELY = "申请?|打算|准备|所以|因此|[特谨]此|不好意思|抱歉|遗憾|帮忙|[您你]好|含泪|顺便|代[为其]|[恕容]|组织|书记|组长|领导|大家|各位|[拟特故现并向跟和替代让叫托说]"
_HOW_LONG = "[这那]?一?(?:几天|段时间|段|程子|阵子?|向)|[期其此中]间|临时|暂时?|照旧|继续|一[直起并下]|统统|全部|提前|开始|忘[了记]*|[先再补全整起前后内到至号日]"
_FROM_WHAT = "支部|党?小组|集中|理论|政治|会议?|课|活动|学习|(?<=的)事|那边|线上|现场"
_BEFORE_A_LEAVE = phrase(
    f"{_HOW_LONG}|{_HOW_POLITELY}|{_HOW_SURELY}|{_FROM_WHAT}|[登记算挂过]|[他她伊]们?|俩|两个?|{_LITTLE}"
)
_TELLS_WHY = phrase(
    f"{away.REASON}|[要得去有在因陪送接带办赶回跑]|不(?:在|舒服)|走不开|冲突|撞|忙|没(?:时间|空)|调解|评查|[加排]庭|外地"
)
_ONLY_KIN = phrase(f"[我俺]?[家的]?(?:{KIN})(?:也|要|得)?")
_OF_SOME_HOURS = phrase("^[^，。]*(?:今早|中午|早晨|[十九八]点前)[^，。]{0,3}假|[中上]午前?就?能?回(?!不)")
_TELLS_WHO_OR_WHEN = phrase(f"{DAY}|{PERIOD}|{EVENT}|{NAME}|[我俺他她]")
_OF_ALL = phrase("^[^我俺]*不[来去到](?:的话?)?[要得需就]要?请假[哦啊哈。]*$")
AN_HOUR, HALF_A_DAY = 60, 240
"""In minutes."""


def _of_a_leave(said: Said, leave: Reading) -> bool:
    clauses = [one for one in CLAUSE.findall(said.text) if _STAYS_AWAY.search(one)]
    clauses = [one for one in clauses if _TELLS_WHO_OR_WHEN.search(one)] or clauses
    if (
        _goes_to_it_instead(said, clauses)
        or said.has(_IS_NOT_OF_ALL_OF_IT)
        or _IS_NOT_SURE.search(said.words)
    ):
        return False
    return not said.has(_OF_ALL) and (not clauses or any(_asks_for_it(said, one, leave) for one in clauses))


_IS_NOT_OF_ALL_OF_IT = phrase(
    f"中[间途][^，。]{{0,2}}出去|不上开头|(?<!提)前{LENGTH}|[党驾夜]校的?{EVENT}我?请|^(?:爸|妈|哥|姐|老师|老[婆公])[，。 ]|(?<!下次){EVENT}我?会[来去]"
)
"""Or not of ours, or not said to us."""
_IS_NOT_SURE = phrase("一会儿?假|(?:搞不好|八成|多半|十有八九)[要得]请")
_IS_WHY = phrase(f"[，。 ](?:我们?|{PART}|[要有得]|参加|支部|政治)+{EVENT}。?$")


def _goes_to_it_instead(said: Said, clauses: list[str]) -> bool:
    """明天的培训去不了，要学习"""
    return "假" not in said.words and said.has(_IS_WHY) and not any(re.search(EVENT, one) for one in clauses)


def _asks_for_it(said: Said, asking: str, leave: Reading) -> bool:
    deed = _STAYS_AWAY.search(asking)
    is_of_other_hours = said.event() is None and _OF_SOME_HOURS.search(said.words) is not None
    if is_of_other_hours or _is_for_less_than(said, asking, AN_HOUR if said.event() else HALF_A_DAY):
        return False
    if "name" in leave.slots and not _is_asked_for_him(said, asking):
        return False
    since = _SINCE_ITS_DAY.fullmatch(asking[: deed.start() if deed else 0])
    words = since["words"] if since is not None else ""
    tells_why = _TELLS_WHY.search(words) is not None and not _ONLY_KIN.fullmatch(words)
    return tells_why or is_known(words, _BEFORE_A_LEAVE)


def _is_for_less_than(said: Said, words: str, minutes: int) -> bool:
    lengths = map(said.marks.value, re.findall(f"(?<=[假请]){LENGTH}", words))
    return any(not one.days and 0 < (one.minutes or 0) < minutes for one in lengths)


_FOR_HIM = phrase(f"[帮替给代](?:{NAME}|[他她])|[让叫托喊]我|[帮代][忙请为其]|说|[他她]请假")
_IS_HIS_REASON = phrase(f"{NAME}[^，。]+，我们?(?:[替顶代]他|[替顶代]她|[去要得])(?![请说报])")
_BY_HIS_SURNAME = phrase("[小老].")
_OF_HIS_WORK = phrase("[转交]给我了?。?$|我[来去]?[开顶替代办]")


def _is_asked_for_him(said: Said, asking: str) -> bool:
    """He says so, or names the colleague beyond doubt and tells nothing of who does his work."""
    called = [one for one in said.values(NAME) if one.person and one.words not in one.person.aliases]
    is_a_guess = any(_BY_HIS_SURNAME.fullmatch(one.words) for one in called) and not away.reason(said.words)
    rest = said.text.partition(asking)[2]
    if not re.search(f"{NAME}|[他她]", asking) and _IS_HIS_REASON.match(said.text):
        return False
    return said.has(_FOR_HIM) or not (is_a_guess or _OF_HIS_WORK.search(rest))


# ---------------------------------------------------------------------- being there

_IS_NOT_THERE = phrase(
    f"[到来]了[，。 ](?:马上|稍等|等我)[啊哈呀。]*$|[到来]了[，就]?又走|^(?:{DAY}|{PART})+的?{EVENT}我到。?$|[，。 ]人?在(?:外地|[^，。]{{0,2}}(?:党校|高院|中院))。?$|^{NAME}说[^，。我]*签到"
    "|^(?!刚).*(?:[快就]|赶紧|完[^，。了]{0,3}再)来签到(?!了)"
)


_SAYS_WHERE = phrase(
    f"{EVENT}|签|打个?卡|报个?到|[室厅排座位坐会课]|[登记算]|[A-Za-z]|点名|参加|出席|楼[了啦]|[报報][道到]|勾|{NAME}|假|提醒|整改|已阅|[先早]走|[几？]"
)
_BESIDE_BEING_THERE = phrase(
    "到达|忙完|刚才|忘了说|[前后里]面|楼|电梯|太慢|[到来在拢]|已经?|刚刚?|人|现场|场|齐|准时|按时|终于|总算|可算|赶[上到来]|差点|迟|晚了?一?点|不好意思|抱歉|谢谢?|报告|书记|组长|各位|大家|家人们|同志们|好|进[来门]"
    f"|堵车|开完?庭|下庭|[咧喽嘞哉哇噻撒哟]|{_LITTLE}"
)
"""到了，刚下高铁; 到了叫我: where neither a session nor signing is named, nothing else may be."""
_FOR_A_COLLEAGUE = phrase(f"^(?!.*(?:也|自己|我[到来签])).*[帮替代给]{NAME}签")


def _of_a_check_in(said: Said, deed: Reading) -> bool:
    if not said.has(_SAYS_WHERE) and not all(
        is_known(one, _BESIDE_BEING_THERE) for one in CLAUSE.findall(said.text)
    ):
        return False
    return not said.has(_IS_NOT_THERE) and ("names" in deed.slots or not said.has(_FOR_A_COLLEAGUE))


# ---------------------------------------------------------------------- study

_OF_STUDY = phrase(f"{EVENT}|[学课读看听]|笔记|心得|视频|回放|党|《")
_BEFORE_MAKING_UP = phrase(
    f"{away.REASON}|{away.LEAVE}|[落缺欠漏误拉]下?|耽误|没[去来到上]成?|^.{{2,8}}那[次个回]|[早晚]|上[次回]|已经?|刚刚?|在家里?|抽空|终于|全部?|[把因请]|内容|那节|{_LITTLE}"
)
_IS_TO_COME = phrase(f"[^了过]*补学一下[吧。]*|[^了过已]*(?:的|{EVENT})(?:{DAY}|{PART})+补学?。?|补学的?内容")
_GOES_TO_STUDY = phrase(
    "(?:登?记过|记上|重复)了。?$|不用记|学目标|^今[天日]任务|^我去自?学[^了过]*$|^[^了过]*就开始[吧。]*$"
)


def _of_making_up(said: Said, _deed: Reading) -> bool:
    if _IS_TO_COME.fullmatch(said.text):
        return False
    before = [one.partition("补")[0] for one in CLAUSE.findall(said.text) if "补" in one]
    return not before or said.has(_OF_STUDY) or any(is_known(one, _BEFORE_MAKING_UP) for one in before)


def _of_study(said: Said, _deed: Reading) -> bool:
    return not said.has(_GOES_TO_STUDY)


# ---------------------------------------------------------------------- talks

_HAS_TALKED = phrase(
    f"[谈聊唠心话天流通][了过完]|[了过完][^，。]{{0,3}}[谈聊心话]|已|[登记补]|刚|[心话]{NUMBER}次"
)
_ONLY_ABOUT_IT = phrase(f"[跟和与找同谈聊心话]|对象|时间|内容|地点|办公室|一?下|[登记]|{_LITTLE}")
_OF_ANOTHERS_TALK = phrase(
    f"^[替给帮]{NAME}[报补登记]|^{NAME}(?:{DAY}|{PART})*[跟和与]{NAME}|^{NAME}{NAME}(?:{DAY})*谈|谈话人：?{NAME}"
    "|^[^，。]{2,8}[谈聊]过了，(?![^，。]*(?:[登记补]|思想|谈[心话]))"
)
"""Or of one that only leads to something else."""
_WITH_EACH = phrase("都|各|分别")
_AGREES_TO_IT = phrase("^(?:那|[好行][的吧]?，)我")


def _of_a_talk(said: Said, talk: Reading) -> bool:
    """With no word that it has been, whatever else is said may tell why it was not, or when it will be."""
    if (
        "by" not in talk.slots
        and said.speaker not in said.known()
        and said.has(_OF_ANOTHERS_TALK)
        and not said.has(_WITH_EACH)
    ):
        return False
    if said.has(_HAS_TALKED) or talk.slots.get("date", "~") < str(said.today):
        return True
    others = CLAUSE.findall(said.text)[1:]
    is_known_to_be_over = all(is_known(one, _ONLY_ABOUT_IT) and not re.search(TIME, one) for one in others)
    return is_known_to_be_over and not said.has(_AGREES_TO_IT)


# ---------------------------------------------------------------------- verdicts and steps

_WAITS_FOR_MORE = phrase(
    f"[，。 ](?:等(?:[他她]们?|{NAME}|.书记)[^，。]+|(?:现场|原件|材料)还没[^，。]{{1,3}})。?$"
)
_IS_TO_BE_CHECKED = phrase(f"完成时[间限]：?{DAY}|[，。 ]待[^，。]{{1,8}}后(?:提交|上报)|[，。 ]{NAME}你")

_MAKES_SURE = phrase("^(?!.*(?:[就那给]|还是|算了))[^，。]*(?:已经[^，。]*|过|[好完]|完成|同意)了吧。?$")
_OF_A_REQUEST = phrase(
    f"{away.REASON}|{away.ABSENT}|假|补[学课的]|申请|[延缓]|宽限|异议|[来去到加]不[了成]|不能?(?:来|去|参加)|走不开|情况|理由|事由|原因|不容易|说过|打过招呼|请的|[提报交]的|说的"
)
_VERDICT = "同意|批准?|[照准]准?|通?过|可以|行|好|中|成|要得|没问题|没意见|不能?|予以?|驳回?|OK|ok"
_BESIDE_HIS_NAME = phrase(
    f"{_VERDICT}|[和跟、与及条张份号]|看[过到]?|收到|知道|已阅|全部|一[起并块]|[他她]们?|俩|至于|关于|让|去|先|{_LITTLE}"
)
_HAS_A_VERDICT = phrase("同意|[批准驳]|通过|可以|成立|不[得行]|没(?:问题|意见)|[行好中成][的吧啊]?$")
_CANNOT_MAKE_IT = phrase(f"{NAME}(?:{DAY}|{PART}|{TIME}|{NUMBER}号?|{ITEM}|同志)*不行")
_OF_THAT_WEEK = phrase(f"[^，。]{{0,3}}(?:{NAME}(?:同志)?{PERIOD}|{PERIOD}{NAME})的?{EVENT}?的?请?假(?!了)")
_OF_THE_PROBLEM_ITSELF = phrase("^(?!.*异议).*(?:问题(?:确实|并)?不(?:成立|存在|属实)|说得(?:对|有道理))")
_ANOTHER_TERM = phrase(
    f"[，。 ][^，。]{{0,6}}(?:(?:{DAY}|元旦|[年节]前)[^，。]{{0,4}}(?:交|搞定)|(?:一两|两三|三五|几)天吧|(?:只能|最多)(?:延?到)?(?:{DAY}|{PERIOD}|{NUMBER}|{ITEM}))"
)
_OF_AN_OPINION = phrase(
    f"{NAME}的(?:意见|看法|建议|说法|安排)|{NAME}的(?:{ITEM}|{DAY}|{NUMBER}号)(?:同意|通过|可以)|^(?:[让叫派]|安排){NAME}(?!去?[，。 ]|[歇休])"
)


def _of_a_verdict(said: Said, verdict: Reading) -> bool:
    """On somebody's request. A clause before it holds no more than his name, unless the request is spoken of."""
    if said.has(_MAKES_SURE) or (verdict.intent is Intent.APPROVE and said.has(_WAITS_FOR_MORE)):
        return False
    if _OF_THE_PROBLEM_ITSELF.search(said.words) and verdict.intent is Intent.REFUSE:
        return False
    if (
        "item" in verdict.slots
        and verdict.slots.keys().isdisjoint(("until", "days"))
        and said.has(_ANOTHER_TERM)
    ):
        return False
    is_of_leave = "item" not in verdict.slots and verdict.slots.get("what") in (None, "leave")
    is_undated = "date" not in verdict.slots and _OF_THAT_WEEK.match(said.text) is not None
    is_of_a_part = verdict.intent is Intent.APPROVE and _is_for_less_than(said, said.text, AN_HOUR)
    if is_of_leave and (is_undated or is_of_a_part or _CANNOT_MAKE_IT.match(said.text)):
        return False
    if ("item" in verdict.slots and re.search(ITEM, said.text)) or "假" in said.words:
        return True
    before = takewhile(lambda one: not _HAS_A_VERDICT.search(one), CLAUSE.findall(said.text))
    named = [one for one in before if re.search(NAME, one)]
    is_of_it = said.has(_OF_A_REQUEST) or all(is_known(one, _BESIDE_HIS_NAME) for one in named)
    return is_of_it and not said.has(_OF_AN_OPINION)


_ONLY_A_PART = phrase(
    "(?:删[掉除]?|去掉)[^，。]{0,3}(?:理由|原因|事由)|(?:理由|原因|事由)[^，。]{0,2}(?:删|去掉)"
)
_IN_PART = phrase("^[^，。]*(?:搞定|补[齐好]|[改弄][好完]|完成)了?(?:一|两|俩|[12])[个本份处]了?。?$")
_NOT_FILED = phrase(
    "^[^，。]+[，。 ](?:但是?|不过|可是)?(?:暂时|先|就|还是)+(?:不(?:提|申[请诉]|报|争)|[按照]?[^，。]{0,2}改吧)"
)


def _of_handing_in(said: Said, _deed: Reading) -> bool:
    return not (said.has(_MAKES_SURE) or _IN_PART.search(said.words) or said.has(_IS_TO_BE_CHECKED))


_KNOWN: Mapping[Intent, Callable[[Said, Reading], bool]] = {
    Intent.LEAVE: _of_a_leave,
    Intent.CHECK_IN: _of_a_check_in,
    Intent.MAKE_UP: _of_making_up,
    Intent.LOG_STUDY: _of_study,
    Intent.APPROVE: _of_a_verdict,
    Intent.REFUSE: _of_a_verdict,
    Intent.LOG_TALK: _of_a_talk,
    Intent.VERIFY_ITEM: lambda said, _: not said.has(_MAKES_SURE) and not said.has(_WAITS_FOR_MORE),
    Intent.SUBMIT_ITEM: _of_handing_in,
    Intent.REVOKE: lambda said, _: not _ONLY_A_PART.search(said.words),
    Intent.OBJECT_ITEM: lambda said, _: not said.has(_NOT_FILED),
}


_OF_A_RECORD = phrase("假|签|学|谈|[登记]|[那一][条个]|刚|[庭差会]|能?[来去]|参加|错")
_UNDOES = phrase(
    "(?:算了|那|就|[，。 ]|帮我|给我|麻烦|请)*(?:撤[销回掉]?|取消|删[掉除]?|不请|不用请)[一下了吧啊。！]*"
)


def is_said_of_anything(words: str) -> bool:
    """我先撤了; 不请了，太贵了: more than the word for undoing, and none for what is undone."""
    return not _OF_A_RECORD.search(words) and not _UNDOES.fullmatch(words)
