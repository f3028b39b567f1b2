"""我核实一下再签收; 1号明天销号; 请假，还不确定: the few words by which any deed is put off, or made to depend on something [decision 80].

They are the same for every deed, and are looked for beside the last word of it.
"""

from enum import Enum, auto

from bot.language.choice.still_to_do import is_later_today
from bot.language.intents import Intent
from bot.language.marking.marks import DAY, LENGTH, NAME, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.which import LONGEST


class Decided(Enum):
    FULLY = auto()
    ON_A_CONDITION = auto()  # he may still want it written
    NOT_YET = auto()


_ON_LEAVE, _ON_A_PROBLEM = "不?同意|不?批准?|不?准|驳回", "不?通过|销号|退回"
_ITS_WORD = {
    intent: phrase(words)
    for intent, words in {
        Intent.CHECK_IN: "签个?到|打个?卡",
        Intent.LOG_STUDY: "登记",
        Intent.MAKE_UP: "补[学课]",
        Intent.LEAVE: "请个?假",
        Intent.LOG_TALK: "谈[心话]+|登记",
        Intent.MUTE: "关闭?|静音",
        Intent.APPROVE: _ON_LEAVE,
        Intent.REFUSE: _ON_LEAVE,
        Intent.ACKNOWLEDGE_ITEM: "签收",
        Intent.SUBMIT_ITEM: "提交|上报",
        Intent.VERIFY_ITEM: _ON_A_PROBLEM,
        Intent.RETURN_ITEM: "不通过|退回",
    }.items()
}
_LATER = phrase(
    f"(?:暂缓|(?:核实|商量|考虑|请示|确认|了解|检查|[问看想])(?:一[下遍]|[问看想])(?:[他她]们?|本人|情况)?再|(?<!了){LENGTH}[之以]?后)(?:给[他她]们?)?$"
)
_ONLY_THEN = phrase(
    "(?:(?:[完好齐到]|了|核实|商量|请示|确定|检查)[^，。 了]{0,3}(?<!请)再|(?:核实|商量|请示|确认|研究)[^，。 ]{0,3}后"
    "|(?:[赶回]不[上来去]|来不及|不舒服|不见好|不行)(?:的话)?我?再"
    "|(?:[好完齐]了|不行我?|^我?到[^，。 了]{2,5}|的话，?我?|(?:核实|[看查])完|属实)就)(?:来|去|给[他她]们?)?$"
)
"""That may have been by now, or be what he asks of us."""
_IS_BEHIND_HIM = phrase("(?:已|经|麻烦|请(?!示)|今后|以后)[^，。]*$")
_ON_THE_WAY_TO_IT = "(?:我|再|就|才|去|验收|(?:整?改|[弄补做])[完好]后?)*$"
_ON_A_DAY = phrase(f"(?:^|[^的到至])({DAY}){PART}?{_ON_THE_WAY_TO_IT}")
_LATER_TODAY = phrase(f"(?:^|[^的到至])({PART}){_ON_THE_WAY_TO_IT}")
_IS_OF_A_DAY = (Intent.LEAVE, Intent.MUTE, Intent.APPROVE)
"""A day before these is the one that they are about."""
_OF_A_PROBLEM = (Intent.SUBMIT_ITEM, Intent.VERIFY_ITEM)
_HAS_BEEN_DONE = phrase("[^，。 ]{0,2}[了过完]|的。?$")
_NOT_BEFORE = phrase(
    "(?:的事|这事)?(?:之?前我?[想要得]?先(?:问|了解|看|核实)(?![^，。]*[了过](?!解))|[就先还]*(?:缓一?缓|暂缓|放一放))"
)
_EITHER_WAY = phrase(
    "(?P<it>同意|通过|批|准|退|签|请)不(?P=it)[^。]*(?:没[想定考]|再[说定想看]|不好说|拿不准)"
    "|(?:通过|销号|同意|批准?)还是(?:退回|驳回|不[批准同通])[^。]*(?:请示|商量|再[说定想看]|没[想定]|拿不准)"
)
_HAS_A_CONDITION = phrase(
    "(?:^|[，。 ])(?:不过|但是?|这个?|我|还|也|现在)*(?:不太?确定|不一定|没定|没想好|说不[准好]|(?:时间|日子)待定)[呢啊吧。]*$"
    f"|(?:{DAY}|{PART}|到时候?|回头)再定[吧。]*$|前提是|原则上(?:同意|批|通过|可以)|等(?:{NAME}|领导)[来再]?定"
    "|[，。 ](?:如果|要是)[^，。]{2,14}的话。?$"
)
_ASKS_FIRST = phrase("想[^，。]{0,8}请个?假[，。 ]+想?先(?:问|了解|打听)")
_WILL_TELL = phrase("[完好齐]了就(?:跟你说|告诉你)[一声吧啊。]*$")
_NEARLY = "(?<![很挺尽赶加飞真的])快要?(?:[补做改弄学看]|更新|整改)[完好]了。?$"
_IS_AHEAD = {
    Intent.CHECK_IN: phrase("^我?先[^，。了]{2,8}，?再(?:过?[来去])?签个?到。?$"),
    Intent.MAKE_UP: phrase(
        f"{_NEARLY}|(?:(?:晚上|明天|周末|回头|回来)再|^我?等[^，。]{{2,10}}，?我?[就再])把?[^，。]*补[了上]。?$"
    ),
    Intent.SUBMIT_ITEM: phrase(
        f"{_NEARLY}|(?:[改弄做]|完成)了?(?:[五六七八九]成|[一大]半)。?$|才能[补改弄交][^，。]?。?$|本来[^，。]*能[改弄做][完好]，(?:结果|可是?|但)"
    ),
    Intent.VERIFY_ITEM: phrase(
        "先(?:放一?放|放着|缓一?缓|等等)，[^，。]{2,12}再(?:销号|通过)。?$|先[^，。了]{2,6}再(?:销号|通过)。?$|补[一个张份上齐][^，。了]{1,5}[就才]能?(?:通过|销号)。?$"
    ),
    Intent.EXTEND_ITEM: phrase(
        "延[^，。]{1,8}还是[^。]{1,16}(?:还在商量|还?没[想定][好下]?|再[说定])[呢吧。]*$"
    ),
    Intent.REFUSE: phrase("不是不能?(?:[批准延]|同意)，(?:等|得先|先)"),
}
"""快…了, 先…再, …才能: by their form alone."""
_HELD_BACK = phrase("[^，。]{2,14}了[，。 ]?(?:但是?|不过)?(?:先|暂时)[别不](?:提?交|上?报)[吧啊。]*")
_IS_SETTLED = phrase("已|[完好齐补]了|完成|通过|销号|驳回|不[批准同]")
_A_NUMBER = phrase("[0-9一二三四五六七八九十]号")
_IS_NO = (Intent.REFUSE, Intent.RETURN_ITEM)
"""Their reasons say what is to be done first."""


def how_far(said: Said, deed: Intent) -> Decided:
    if (deed not in _ITS_WORD and deed not in _IS_AHEAD) or len(said.text) > LONGEST:
        return Decided.FULLY
    ahead = _IS_AHEAD[deed].search(said.words) if deed in _IS_AHEAD and not is_of_several(said) else None
    if ahead and not _IS_SETTLED.search(said.words.replace(ahead[0], "")):
        return Decided.NOT_YET
    if deed is Intent.SUBMIT_ITEM and _HELD_BACK.fullmatch(said.words):
        return Decided.NOT_YET
    if _EITHER_WAY.search(said.words):
        return Decided.ON_A_CONDITION if is_of_several(said) or "，" in said.words else Decided.NOT_YET
    if deed in _IS_NO or deed not in _ITS_WORD:
        return Decided.FULLY
    each = {_at_its_word(said, deed, *one.span()) for one in _ITS_WORD[deed].finditer(said.text)}
    if each and Decided.FULLY not in each:
        return each.pop() if len(each) == 1 else Decided.ON_A_CONDITION
    is_open = said.has(_HAS_A_CONDITION) or said.has(_ASKS_FIRST if deed is Intent.LEAVE else _WILL_TELL)
    return Decided.ON_A_CONDITION if is_open else Decided.FULLY


def is_of_several(said: Said) -> bool:
    """People or problems, so that what is left open may be of another."""
    return len(said.known()) > 1 or len(_A_NUMBER.findall(said.words)) > 1


def _at_its_word(said: Said, deed: Intent, start: int, end: int) -> Decided:
    before = said.text[:start]
    words = said.marks.plain(before)
    if _NOT_BEFORE.match(said.marks.plain(said.text[end:])):
        return Decided.NOT_YET
    if _HAS_BEEN_DONE.match(said.text, end) or _IS_BEHIND_HIM.search(words):
        return Decided.FULLY
    day = _ON_A_DAY.search(before) if deed not in _IS_OF_A_DAY else None
    is_ahead = day is not None and said.marks.plain(day[1]).startswith(("明", "后", "下"))
    if is_ahead or _LATER.search(before) or _LATER.search(words):
        return Decided.NOT_YET
    part = _LATER_TODAY.search(before) if deed in _OF_A_PROBLEM else None
    may_be_later = part is not None and is_later_today(said, said.marks.plain(part[1]))
    may_be_later |= bool(day and deed in _OF_A_PROBLEM and said.marks.value(day[1]).weekday)
    return Decided.ON_A_CONDITION if may_be_later or _ONLY_THEN.search(words) else Decided.FULLY
