"""3号交了两个，还差郑一帆; 公开栏的事先记一笔：…: how far a problem has come, which is not that it is done [decision 243]."""

from collections.abc import Callable, Container

from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking import mood, numbers
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

PROGRESS = "progress"
SHORTEST, LONGEST = 4, 120
_HOW_FAR = "(?:整改|最新|目前|当前|的)*(?:进[展度]|阶段性?(?:情况|进展)|中间情况)(?:情况)?"
_NOTE = "(?:记录?|登记|备注|更新|汇报|报告?|[说写补留同]步?)(?:一?[下个笔条句]){0,2}"
_A_NUMBER = "[0-9一二三]号"
_AS_PROGRESS = (
    f"{_NOTE}(?:{_A_NUMBER})?{_HOW_FAR}|有?{_HOW_FAR}(?:{_NOTE}|如下|是|(?=[：， ]))|算(?:{_A_NUMBER})?的?进展"
    f"|记一?笔|备注(?:一?下|上)?|留个记录|(?:特此说明)?备查|(?:给{_A_NUMBER})?添一句"
    f"|(?:将以下情况)?记入(?:{_A_NUMBER}问题)?(?:台账)?|(?:这个情况)?记[到在]?{_A_NUMBER}(?:问题)?[上里下]面?"
)
_OF_ANY_RECORD = "请予记录|(?<![笔书登])记(?:录?一?下|上|着)(?![的了])"
_NOT_YET = "(?:暂时?|先)?(?:[别不]要?用?|别急着)给?(?:提交|交|报完成|点完成|报上去)(?:验收)?"
_UNFINISHED = (
    "[还尚仍暂][没未差欠缺剩空在得有要待需]|[就只][差欠剩缺等]|差(?:一|最后|两)|目前未|余下|剩|另[一两外]|[仍还]是[旧老]"  # what lacks
    "|没(?:[写做弄改补收换贴][完齐]|换|来|到|盖|签成|动静)|不算完"
    "|一小?半|过半|[七八九]成|百分之|[0-9]%|[0-9]/[0-9]|[0-9三四]缺[0-9一二]|部分|初稿|又交来?了?一"  # a part of it
    "|(?<![更纠改])正在?[^式本好常]|在(?:[做写补催改看办等弄印抄]|准备|路上)|回去[改重]|返工|再签|接着[来弄贴]"  # under way
    "|(?<![稍用])等(?!了)|卡在|下了?单|发货|说[^，。 ]{2,3}[到还交给](?![了过])"  # what it waits for
)
MAY_TELL_IT = phrase(f"进[展度]|{_AS_PROGRESS}|{_UNFINISHED}|{_NOT_YET}")
_TO_BE_NOTED, _HOLDS_IT_BACK, _GOES_ON = phrase(_AS_PROGRESS), phrase(_NOT_YET), phrase(_UNFINISHED)
_NAMES_IT = phrase(f"(?![汇报说])(?:{_NOTE}){_HOW_FAR}|{_HOW_FAR}：")
_HAS_BEGUN = phrase(
    f"[了已正过啦]|老样子|卡在|[0-9三四]缺|收齐|在[做写补催改看办]|[0-9]/[0-9]|{_OF_ANY_RECORD}"
)
_ALL_OF_IT_IS_DONE = phrase(
    "(?:全部?|都|均)已?经?(?:整?改|弄|换|更新|补)(?:[完好齐]|到位)|整改(?:完|到位|结束)|可以(?:验收|交|销|提交)|销号"
)
_SOMETHING_IS_DONE = phrase(
    "(?<!说是整)(?<!没)[改弄][完好](?:了|的是)|整改(?:完成|到位)|已经?改完|都完成|解决了|齐活|报完成|交差|先交|(?<!前)提交|报上去"
    "|(?:昨天|上午|早上|之前|本来|原来)说?[还只][差欠剩缺没]|(?:剩下|余下)[^，。 ]{1,8}也"  # it lacked then
    "|^[0-9]号已[^，。]{2,3}，(?:剩下|其[他余]|另外?)的?[两俩几][个条]"  # the others are problems
)
"""This problem, or another one beside it."""
_IS_ANOTHER_MATTER = phrase(
    "延[期到]|宽限|[推缓][到几一]|来不及|异议|申诉|撤[回销]|删"  # another step
    "|措施|办法是|方案|打算|想好了|计划(?![，。])|(?<!在)准备(?![好齐])|责任人|负责|牵头|(?:都|还是)给"  # a plan
    "|提醒我|[转告][告诉]|带个?话|(?<![已我经])[跟给和][^，。 ]{2,4}[说讲](?:一[声下]|[，：])|催(?:一?下|催)|^[问让叫]"  # an errand
    "|念念|看看|想问|查一下|发我|是[^，。]+还是|几[本个人份]了|[差欠剩有][啥谁哪什]|啥时候|怎么|了没(?:有|[，。 ]|$)"  # a question
    "|如果|要是|假如|万一"
)
_BY_NUMBER = phrase(
    "(?<![0-9月十])(?:第?(?P<first>[0-9]{1,3}|[一二三四五六七八九])(?:号(?![楼线]|[上中下]午|晚上|那天)|[个条]问题)"
    "|问题(?P<second>[0-9]{1,3})号?)"
)
_LABELLED = phrase(
    f"{_BY_NUMBER.pattern}(?:的?问题)?(?:{_NOTE})?{_HOW_FAR}[：:] ?(?P<note>(?!.*[0-9]号(?:整改|问题|进展|申请)).{{2,{LONGEST}}})$"
)
"""All behind the colon is the note, whatever it speaks of, unless it turns to another problem."""
_WORDED_ANEW = phrase("进展(?:只写|就写|[改写]成|改为)：?“?(?P<note>[^“”]{2,})”?。?$")
_FRAME = phrase(
    "(?:小助手|你好|麻烦|[请你我先就再]|只是|想|这么|这个情况|[帮给][我忙]|在[^，。：]{1,12}(?:[下后里]面|里))*"
    f"(?:{_AS_PROGRESS}|{_OF_ANY_RECORD}|{_NOT_YET})[吧啊哈呀]?|谢谢你?|^(?:嗯|哎|那个|小助手|你好|跟你说一下啊?(?:就是)?)+"
)
_ITS_NUMBER = phrase(f"(?:那个)?{_BY_NUMBER.pattern}(?:的?问题)?(?:那个|那条|这条|的(?=[，：]))?啊?")
_IS_NO_ANSWER = phrase("算了|不记了|不用了|没事了|[说弄搞]错了|知道了")
_PAUSES = phrase("[，。：； ]{2,}")
_MAY_RESEMBLE_IT = frozenset({Intent.SUBMIT_ITEM, Intent.PLAN_ITEM, Intent.ADD_FINDING, Intent.AMEND})
_NAMES_ANOTHER_RECORD = phrase("补学|自学|谈[心话]了|开[了过][^，。]{0,5}会")


def as_progress(
    said: Said, usual: Understanding, ours: Container[str], by_words: Callable[[str], str], *, is_free: bool
) -> Reading | None:
    """Of the one problem among `ours` that is named. Unless he `is_free` of cards and questions, only where he says so."""
    words = said.words
    labelled = _LABELLED.search(said.source)
    if labelled and (number := str(numbers.small(labelled["first"] or labelled["second"]))) in ours:
        return None if said.puts_a_question else _noted(number, labelled["note"].strip("。“” "))
    if len(words) > LONGEST or mood.forwarded(words) or _is_something_else(said):
        return None
    is_held_back = _HOLDS_IT_BACK.search(words) is not None
    if _TO_BE_NOTED.search(words) or (is_free and is_held_back):
        if _ALL_OF_IT_IS_DONE.search(words) and not (is_held_back or _GOES_ON.search(words)):
            return None
    elif not (is_free and _is_under_way(words, usual)) or _is_a_report(usual):
        return None
    named = {str(numbers.small(one["first"] or one["second"])) for one in _BY_NUMBER.finditer(words)}
    known = {one for one in named if one in ours} or {by_words(words)} - {""}
    note = _its_facts(words, known & named)
    if len(known) != 1 or (len(note) < SHORTEST and not _NAMES_IT.search(words)):
        return None
    return _noted(known.pop(), note)


def _is_a_report(usual: Understanding) -> bool:
    """学习完事了，我主持的，于到没来 has only a word in common with a problem."""
    reports = (one.slots for one in usual.readings if one.intent is Intent.LOG_MEETING)
    return any("event" in one and one.keys() & {"present", "leave", "absent"} for one in reports)


def worded_anew(said: Said, told: Reading | None, card: Reading) -> str:
    """进展只写“……”, or the whole once more: as a change of the card that waits for the same problem."""
    if card.slots.get("what") != PROGRESS:
        return ""
    anew = _WORDED_ANEW.search(said.words)
    is_of_it = told is not None and told.slots["item"]["number"] == str(card.slots.get("item"))
    note = anew["note"] if anew else told.slots.get("note") if told and is_of_it else ""
    return f"内容改成“{note}”" if note else ""


def _noted(number: str, note: str) -> Reading:
    item = {"number": number, "guessed": True}
    return reading(Intent.PLAN_ITEM, what=PROGRESS, item=item, note=note if len(note) > 1 else None)


def as_the_answer(said: Said, usual: Understanding, asked: Reading) -> Reading | None:
    """To 进展到哪一步了: any words that tell of work."""
    tells = _HAS_BEGUN.search(said.words) or _GOES_ON.search(said.words)
    is_another = _is_something_else(said) or _is_another_deed(usual) or _IS_NO_ANSWER.search(said.words)
    if asked.slots.get("what") != PROGRESS or not tells or is_another:
        return None
    return Reading(asked.intent, {**asked.slots, "note": _its_facts(said.words, ())})


def _is_something_else(said: Said) -> bool:
    return said.puts_a_question or _IS_ANOTHER_MATTER.search(said.words) is not None


def _is_under_way(words: str, usual: Understanding) -> bool:
    """Begun, and nothing in the message is done."""
    is_another = (
        _SOMETHING_IS_DONE.search(words) or _NAMES_ANOTHER_RECORD.search(words) or _is_another_deed(usual)
    )
    return bool(_GOES_ON.search(words) and _HAS_BEGUN.search(words)) and not is_another


def _is_another_deed(usual: Understanding) -> bool:
    return usual.asked is None and any(one.intent in WRITES - _MAY_RESEMBLE_IT for one in usual.readings)


def _its_facts(words: str, named: Container[str]) -> str:
    """His own words, without the problem's number and without what is said to us."""
    left = _ITS_NUMBER.sub(
        lambda one: "" if str(numbers.small(one["first"] or one["second"])) in named else one[0],
        _FRAME.sub("，", words),
    )
    return _PAUSES.sub("，", left).strip("，。：； ").replace(" ", "，")
