"""Where one question of a message ends and the next begins: by how each asks, and not by what it is of."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from bot.language.marking import mood
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

SHORTEST, LONGEST, MOST = 8, 120, 3
LONGEST_TALK = 14
"""Within a longer story, most of what sounds like a question is none."""


class AskingPart(NamedTuple):
    """Its `words`, the talk that `leads` up to them, and whether a word like 另外 `turns` to something else.

    `is_plain`: a question beyond doubt, by such a word or by its question mark.
    """

    words: str
    leads: str = ""
    turns: bool = False
    is_plain: bool = False


_PAPER = "(?:[表单册]|台账|记录|报告|总结|明细|通报|汇总|材料|课件|[Ee]xcel)"
_WISH = phrase(
    "[发给报导传]+给?我|[导调报列发](?:一?[下份]|个|出|过来)|导[成给]|生成|[查看瞅问](?:一?[下眼]|[查看瞅询])|想(?:知道|了解)|告知|提供"
    f"|[要来出]一?[份张]|来个|给个|给我[出弄打]|打出来|列列|发送|说明|告诉我|要一下|^要.*{_PAPER}$|过过目|也要$|一[并起块]儿?[查发导看报]|^查|给一下|{_PAPER}.{{0,2}}导$"
)
_ASKS = phrase("第几|多少|[了过够齐][没不吧]$|还是.+的$|几$|..总数$|[次人]数$")
_IS_NO_QUESTION = phrase(
    "^(?:[我你]|那个?|麻烦|请|帮我|再|也|想|给我|自己)*(?:[查看问瞅说](?:一?[下句声]|[查看问瞅])|告诉我|告知|请教)(?:一?下|[你您]|个事)?[啊哈]?$"
    "|^(?:[对是行好成]吧|对不对|是不是|没错吧|行不行?|[行好]吗|可以[吗不吧]|在吗|咋办|怎么办|[怎咋]么?回事|啥情况|什么情况|有没有|有吗)[啊呀呢]?$"
    "|^你那.{0,5}$|不(?:知道|清楚|晓得)$|[两三几][个件](?:事|问题|数)"
)

_ONLY_TELLS = phrase(
    "不(?:知|晓得|清楚|是问|管|大信)|没问|无论|[分记叫说]不[清准]|[我咱]好|[让叫][我俺]|[说讲][他她]|(?<![发给])我就?看|不[用要](?![不.].*[吗不])|(?<![分个级])别(?!的)|问我"
    "|(?<![我还也])想(?!知道|问|了解|看|查|要)|[我咱]想[让找请]|(?<![需想也还再得是])要[看找]|[他她][说讲]|讲[没有]|[还就][谈说]什么|(?:没|耽误了|攒了|说了)几[个句条天]|说明不|不是[^，。]*[吗嘛]|^.{0,3}？$|请.{1,2}假嘛|告知各"
)
_A_PAPER_BY_NAME = phrase(
    "台账|名册|报告|通报|总结|记录|明细|(?:考勤|学时|排名|汇总|签到|统计|得分|收缴|安排)表|清单|也[要来]"
)
_THAT_PAPER = phrase("那[张份个]|原始|他们")

_TURN = "另外?(?:再?问一?下?)?|此外|顺[便带道手]|对了|再就是|再一个(?:就是)?|同时|并(?=告知|说明|查)|再有|完了(?=[你再我])|(?:还有)+(?:就是|一?[个件]事|$|(?![几多哪啥什谁没无]))|以及|然后"
_NUMBERED = "[123](?:[、.)]|(?![0-9号月日点个项条组支分年次人小天周.:]))|[一二三]是|头一个|第[一二三]个?(?=[，我咱]|$)"
_OPENS = phrase(f"(?:[嗯哦呃哎啊]|那个(?=[我咱这])|请问|(?P<turn>{_TURN}|{_NUMBERED}))+")
_ONLY_BUSY = phrase("[^谁哪啥什几多怎咋没吗]+呢")
_IS_NUMBERED = phrase("[123][、.](?![0-9])")
_PAUSE = phrase("(?<=[？])[，。；！ ]*|[，。；：！~～… \n]+")
_A_TURN_WITHIN = phrase(
    "(?<=..)(?=头一个|另外|顺[便带]|对了|再就是|再一个|然后|还有(?![几多哪啥什谁没无])|第二个|二是|完了[你再我]|再(?:给我|帮我|[查看问]))"
)
_ONE_ENDS = phrase(
    "(?:[了过]没有?|吗|来着|多少(?:分|钱|人|学时|小时|(?![分钱人学小]))|几(?:分|次|个支部|颗?星)|哪一?天|是谁|哪儿(?:[转开交办]|(?![转开交办]))|啥时候(?!之?前)|怎么样|咋样|[啊呀呐])了?[啊呀呢呐嘛]?"
    "(?![有的了])(?=.{4})"
)
_TWO_PAPERS = phrase(
    f"(?P<before>.*?)(?P<one>[^把我要发给导出下份]{{2,}}{_PAPER})[和跟与及、](?P<other>.{{2,}}?{_PAPER})(?P<behind>.*)"
)
_A_BRANCH = "第?[一二三四五六七八九十]{1,3}党?支部"
_OF_TWO_BRANCHES = phrase(
    f"(?P<before>把?)(?P<one>{_A_BRANCH})[和跟与及、](?P<other>{_A_BRANCH})(?P<behind>.*(?:台账|名册|记录).*(?:分别|各).*)"
)
_EACH = phrase("各(?![个支])|^都|分别")


def parts(typed: str) -> list[AskingPart]:
    """Empty unless there are several."""
    if not SHORTEST <= len(typed) <= LONGEST or mood.forwarded(typed):
        return []
    found, leads, turns = list[AskingPart](), "", False
    for clause in (one for between in _PAUSE.split(clean(typed)) for one in _dictated(between)):
        opens = _OPENS.match(clause)
        words = clause[opens.end() if opens else 0 :]
        if opens and opens["turn"]:
            leads, turns = "", True
        if not found and _ONLY_BUSY.fullmatch(words):
            leads += f"{words}，"
        elif asks(words) or (turns and _IS_NUMBERED.match(clause) and words):
            found += [
                AskingPart(one, leads, turns, turns or "？" in words or one != words)
                for one in _each_paper(words.rstrip("？"))
            ]
            leads, turns = "", False
        elif words and not _IS_NO_QUESTION.search(words):
            leads += f"{words}，"
    is_a_story = sum(len(one.leads) for one in found) > LONGEST_TALK and not any(one.turns for one in found)
    return found if 1 < len(found) <= MOST and not is_a_story else []


def only_describe_a_paper(found: Sequence[AskingPart]) -> bool:
    """各支部多少分、几颗星，出个表: unless the paper has a name of its own."""
    papers = [one.words for one in found if wants_something(one.words)]
    is_named = bool(papers) and all(
        _A_PAPER_BY_NAME.search(one) and not _THAT_PAPER.search(one) for one in papers
    )
    return not is_named


def tells_nothing(typed: str) -> bool:
    """Every clause of it asks."""
    return all(asks(one) for one in _PAUSE.split(clean(typed)) if one)


def asks(words: str) -> bool:
    is_one = mood.asks(words) or _ASKS.search(words) or _WISH.search(words)
    return bool(is_one) and not _ONLY_TELLS.search(words) and not _IS_NO_QUESTION.search(words.rstrip("？"))


def wants_something(words: str) -> bool:
    """Sent or looked up, in so many words."""
    return _WISH.search(words) is not None


def _dictated(clause: str) -> Iterator[str]:
    """Before 另外 and its like; else where a question has come to its end, and another follows."""
    for run in _cut(clause, [one.start() for one in _A_TURN_WITHIN.finditer(clause)]):
        ends = (one.end() for one in _ONE_ENDS.finditer(run))
        yield from _cut(run, [at for at in ends if at > 3 and asks(run[:at]) and asks(run[at:])][:1])


def _cut(words: str, places: list[int]) -> list[str]:
    """Only behind a question: 我还有两次 is whole."""
    for at in places:
        if asks(words[:at]) or words.startswith("头一个", at):
            return [words[:at], *_cut(words[at:], [later - at for later in places if later > at])]
    return [words]


def _each_paper(words: str) -> list[str]:
    """整改台账和排名表各发我一份"""
    is_wanted = wants_something(words) and not mood.asks(words)
    two = (_TWO_PAPERS.fullmatch(words) or _OF_TWO_BRANCHES.fullmatch(words)) if is_wanted else None
    if two is None:
        return [words]
    return [f"{two['before']}{two[which]}{_EACH.sub('', two['behind'])}" for which in ("one", "other")]
