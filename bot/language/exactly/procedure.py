"""Questions about how a problem goes its way: 签收是什么意思, 不签会怎么样, 过期扣多少分, 谁来验收, 怎么给你看."""

from enum import StrEnum

from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 40


class Point(StrEnum):
    SIGNING = "signing"
    UNSIGNED = "unsigned"
    OBJECTING = "objecting"
    EXTENDING = "extending"
    LATE = "late"
    VERIFIER = "verifier"
    PROOF = "proof"
    ROSTER = "roster"


_HOW = "怎么|咋|如何|在哪|哪里|往哪|哪儿"
_WHAT_THEN = "会?(?:怎么样|怎样|咋样|咋办|怎么办|如何|有?(?:什么|啥)(?:后果|影响)|扣分|处理)|行不行|行吗|可以吗|可以不|要紧|没事[吧吗]|有事[吧吗]"
_POINTS = (
    (
        Point.OBJECTING,
        phrase(
            f"签(?:收|字)?(?:了|完)?(?:以后|之后|后|了)?[^，。]{{0,6}}(?:能|可以|可不可以|能不能)[^，。]{{0,4}}(?:提|说|申|反)[^，。]{{0,4}}(?:意见|异议|诉|映)"
            f"|(?:{_HOW}|找谁|几天内|多久内|什么时候)[^，。]{{0,4}}(?:提|说|申)[^，。]{{0,3}}异议|异议(?:{_HOW}|找谁|几天)"
        ),
    ),
    (
        Point.SIGNING,
        phrase(
            "签收?(?:了|这个|一下|完|字)?(?:就|等于|是|算|代表)+(?:不是|不算|什么意思|啥意思|[^，。]{0,6}(?:认|同意|承认|没意见))"
            "|签收?[^，。]{0,4}(?:什么意思|啥意思|干[嘛啥什]|有(?:什么|啥)用|是(?:什么|啥))|为(?:什么|啥)要签收"
        ),
    ),
    (
        Point.UNSIGNED,
        phrase(
            f"(?:不|没|忘了?|晚)签(?:收|字)?(?:的话|了)?[^，。]{{0,4}}(?:{_WHAT_THEN})"
            "|[用要得]我?再?签收[吗不么]|[用要]不[用要]我?再?签收"
        ),
    ),
    (
        Point.EXTENDING,
        phrase(
            "^(?!.*(?:换届|(?:[委大组活]会|党课|党日|学习)[想要]?延)).*(?:延期?(?:的话|了|以后)?[^。]{0,4}(?:扣不扣|扣分[吗不么]|[会要还]扣)|(?:最多|最长|可以)能?延期?(?:几|多)|延期[^，。]{0,4}最[多长][^，。]{0,3}(?:几|多[少久长])|延期[^，。]{0,6}(?:什么|啥|怎么|咋)(?:规定|要求)|能延期?(?:几|多)|延期(?:申请)?(?:归|是|由|找|要)*(?:谁|哪个)来?批)"
            "|^(?!.*(?:换届|(?:[委大组活]会|党课|党日|学习)[想要]?延)).*(?:(?:要是|如果|假如)[^。]{0,8}延|延期?的话)[^。]{0,22}(?:影响|扣|会?[怎咋]么?样)"
        ),
    ),
    (
        Point.LATE,
        phrase(
            f"(?:过期|逾期|超期|超时|到期|过了期限?|不(?:整)?改|没改[完好]?|改不完|拖着)[^，。]{{0,10}}(?:扣(?:多少|几|不扣|什么)|扣分[吗不]|会扣|{_WHAT_THEN})"
        ),
    ),
    (
        Point.VERIFIER,
        phrase(
            "谁(?:来|去|能|会|给|负责|管)*(?:验收|验(?!证)|复查|看材料|销(?![假毁]))|我来?销号?还是|我(?:能|可以|能不能)销(?:号|吗|不|$)|(?:验收|验)(?:的人)?(?:是|找)谁|(?:咋|怎么|为什么)[^，。]{0,6}没人(?:看|验|管|理)"
            "|检查员[^，。]{0,3}(?:是谁|有谁|是哪|有哪|都有)|(?:谁|哪些人?|哪个)[^，。]{0,2}(?:是|当)[^，。]{0,2}检查员"
        ),
    ),
    (
        Point.PROOF,
        phrase(
            f"(?:{_HOW})(?:给|发给?|传给?|交给?|拿给?|提交|上传)(?:你|您|你们|他们|检查组|上去?|材料|照片|佐证|过[去来])[^，。]{{0,6}}$|(?:材料|照片|佐证|笔记本?|记录本?|本子)(?:{_HOW})(?:给|发|传|交|拿|送)"
        ),
    ),
    (
        Point.ROSTER,
        phrase(
            f"(?:名册|花名册|检查员)[^，。]{{0,6}}(?:{_HOW})[^，。]{{0,4}}(?:改|加|补|录|设|填|找|更新)|(?:{_HOW})[^，。]{{0,4}}(?:改|加|补|设|更新)[^，。]{{0,6}}(?:名册|检查员)"
            "|(?:让|由|请|定|选|叫|安排)[^，。]{2,14}(?:当|做|担任|为)检查员"
        ),
    ),
)


_DECIDES = phrase("同意销号|予以销号|验收通过[，。]")
"""…，但逾期照常扣分 is a condition, and no question."""


def asked_about(said: Said) -> Reading | None:
    """The point that is asked about, and of which problem, where one is named."""
    if len(said.words) > LONGEST:
        return None
    point = next((point for point, words in _POINTS if words.search(said.words)), None)
    if point is None or said.first(BRANCH) == ALL or _DECIDES.search(said.words) or _is_of_logging(said):
        return None
    numbers = numbered(as_items(said))
    slots = {"what": "procedure", "topic": point.value, **({"item": numbers[0]} if numbers else {})}
    return Reading(Intent.QUERY_RULE, slots)


def _is_of_logging(said: Said) -> bool:
    """会后几天要录入，超时扣分吗: late, but no problem is."""
    return _LOGGING.search(said.words) is not None and not _A_PROBLEM.search(said.words)


_LOGGING, _A_PROBLEM = phrase("录入|登记|补学|党费"), phrase(r"整改|问题|名册|\d号")
_HOW_IT_STANDS = phrase(
    "(?:签收?|过|交|改|批|验收?|通过|提交|销号?|弄)(?:好|上|完)?(?:了)?没(?:有)?[啊呀呢]*[？?]?$|(?:签收|过|通过|验收|销号)了吗"
)


_OF_A_DAY = phrase("号[^，。]{0,6}那一?[次天回场]")


def asks_how_it_stands(said: Said) -> int | None:
    """5号签收了没: the number of the problem that is asked about, nothing that is to be done."""
    numbers = (
        numbered(as_items(said))
        if _HOW_IT_STANDS.search(said.words) and not _OF_A_DAY.search(said.words)
        else []
    )
    return numbers[0] if len(numbers) == 1 else None


_WHETHER_IT_PASSED = phrase(
    "(?:我们?|我们支部|咱们?)?(?:的)?(?:那个|那条|那件|交的|报的|上次的|整改|异议|延期)+(?:到底|现在|后来)*(?:过|批|验收?|通过|看)(?:了|过了?)?(?:没有?|吗|没)[啊呀呢？?]*"
)


def asks_whether_it_passed(words: str) -> bool:
    """我那个过了没有: of what was handed in, if anything was."""
    return _WHETHER_IT_PASSED.fullmatch(words) is not None


_WHETHER_GRANTED = phrase(f"(?:{NAME}|.书记|他|领导)?(?:批|同意)(?:下来)?了?(?:没[有得]?|吗)[啊呀呢？]*")


def asks_whether_granted(said: Said) -> bool:
    """许书记批了没, of whatever has just been spoken of."""
    return _WHETHER_GRANTED.fullmatch(said.text) is not None


_WHAT_IS_THIS = phrase(
    "(?:[，。 、？]|这|个|是|啥|什么|东西|意思|谁|哪个|哪位|发|给|我|来|的|呀|啊|呢|了)*(?:什么|啥|谁)(?:[，。 、？]|这|个|是|啥|什么|东西|意思|谁|发|给|我|来|的|呀|啊|呢|了)*"
)


def asks_what_this_is(words: str) -> bool:
    """这是什么，谁发的: of what has just come."""
    return ("这" in words or "发" in words) and _WHAT_IS_THIS.fullmatch(words) is not None


_TO_SEE = phrase(
    "(?:发|传|给|拿)[^，。]{0,4}(?:看|瞧)|(?:我)?(?:看看|瞧瞧|看一下)(?:材料|照片)|(?:材料|照片|佐证)(?:呢|在哪)"
)


def asks_to_see(words: str) -> bool:
    """照片发来看看: who is to verify it wants to see what was sent."""
    return len(words) <= LONGEST and _TO_SEE.search(words) is not None


def asks_about_one(words: str) -> bool:
    """Whether it asks about a problem that it does not name."""
    return asks_whether_it_passed(words) or asks_what_this_is(words) or asks_to_see(words)
