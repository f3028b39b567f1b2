"""…通知大家一声: whether those who are expected are to be told of what is planned, moved or called off."""

from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.phrase import many_ways, phrase
from bot.language.text.likeness import are_alike

_EVERYBODY = "(?:[那这]?几[个位]|其他|另外)?(?:大家|大伙儿?|全体|全支部|各位|所有人|党员|同志们?|组员|支委|委员|他们|每个人|我?们?组[里上的]*人|人)"
_OF_US = "(?:[本全]?支部|全体|各位?|[本全]?小?组[里内]?|[我咱]们?|所有|参会|[相有]关)"
_THEM = f"(?:{_OF_US}{{1,3}}的?(?:{_EVERYBODY}|成员)?|{_EVERYBODY}|班子成员)"
_TELL_THEM = (
    f"(?:通知|告[知诉]|转告|知会|招呼|发(?:个?(?:消息|信息|通知))?给)(?:一?下)?{_THEM}|[跟给和]{_THEM}(?:[说讲]|发个?(?:消息|通知))"
    "|(?:全员|全体|挨个儿?|逐[一个人])通知|给每个?人都?发(?:一?[条个])?(?:通知|消息)?|把?通知发(?:出去|下去)?|发(?:一?下)?通知|(?<=[并为])通知"
)
"""A clause that says nothing else."""
_TELLS = many_ways(
    f"通知(?:一?下|到|给|好)*{_OF_US}*的?(?:{_EVERYBODY}|成员)|通知(?:一?下)?(?:我们)?组里|(?:都|也|再|帮(?:我|忙)|麻烦|顺便|记得|请)通知(?:一?[下声]|到|$|[，。])"
    f"|(?<![^，。； ])(?:烦?请|麻烦|[你并也再]|帮[我忙]|同时|顺便|代为)*(?:{_TELL_THEM})(?:一?[下声])?[吧哈啊]?(?![^，。；！ ])"
    "|支委会.*[跟给和]那?几[个位](?:支委|委员)[说讲]"
    f"|(?:跟|给|和|向){_EVERYBODY}们?(?:都)?(?:说|讲|发|提个?醒|通知)|(?:告诉|告知|提醒|(?:(?<=帮我)|(?<=帮忙)|(?<=麻烦)|(?<=你))(?:约|召集))(?:一?下)?{_EVERYBODY}|喊(?:一?下)?(?:组里|大家)|群发|发个?(?:会议|开会)?通知|通知一[下声]|(?<=[，。 ])通知下?[吧哈啊。]*$|^通知(?:[，。]?$|(?=[今明后]天|下?周))"
)
_NOT = phrase(
    f"(?:不用|不必|别|先不|暂时?不|不要|无需|没|还没|我来|我会|我去|我自己|负责|已经?|都已)(?:再|去)?(?:通知|告诉|[跟给和向]{_EVERYBODY}|群发)(?!到)"
    f"|通知(?:过|完)?了|我[跟给和]{_EVERYBODY}们?都?[说讲]过?了"
)
ANNOUNCED = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})


_ALONE = phrase(
    "(?:[，。 ]|好了|那就?|现在|你|也|再|请|麻烦|帮忙?|记得|顺[便道]|要)*(?:通知|告诉|告知|提醒|跟|给|和|向|群发)[^，。？]{0,10}[，。！ ]*(?:(?:谢谢[你您]?|[省免]得[^，。]{2,10}|别[叫让][^，。]{0,4}白[跑等][^，。]{0,2})[。！]?)?"
)


_AT_ONCE = phrase(
    "(?:那|就|你|请|好的?|，| )*(?:现在|马上|立刻|这就)就?(?:发|通知)(?:出去|一?下|吧|[。！])*(?:[， ][让叫请喊不别].*)?"
)


_THEM_AND_NO_MORE = phrase(f"(?:[并再也]|同时)*(?:通知(?:一?下)?|发个?通知给){_THEM}(?:一?[下声])?[吧。]*")


def only_wants_them_told(words: str) -> bool:
    return _THEM_AND_NO_MORE.fullmatch(words) is not None


def wants_it_sent(words: str) -> bool:
    """现在就发"""
    return _AT_ONCE.fullmatch(words) is not None


def asks_for_notice(text: str) -> bool:
    """通知大家一下, and nothing else."""
    return wants_it_sent(text) or bool(_ALONE.fullmatch(text) and _TELLS.search(text))


_HIS_GROUP = "(?:我们?|咱们?|本)?(?:组员们?|小?组里?的?(?:人|同志们?)?)"
_TO_HIS_GROUP = phrase(
    f"(?:[那再你请]|麻烦|帮我)*(?:[跟给和]{_HIS_GROUP}(?:说|讲|发个?通知)|(?:通知|告诉)(?:一?下)?{_HIS_GROUP})(?:一?[下声])?吧?。?"
)


def tells_his_group(words: str) -> bool:
    """跟组里人说一声, and not what."""
    return _TO_HIS_GROUP.fullmatch(words) is not None


def wants_all_told(words: str) -> bool:
    return bool(_TELLS.search(words) or wants_it_sent(words)) and not _NOT.search(words)


_ASKED_OF_THEM = many_ways(
    "(?:^|(?<=[，,。； ])|(?<=大家)|(?<=他们)|(?<=各位)|(?<=开会|学习|党课|党日|大会)(?!请(?![提准带]))|(?<=写上|一句)|(?<=的时候)|(?<=[会习课]时)|(?<=[今明后]天)(?=别迟到|准时)|(?<=每人))(?:[让叫请喊](?:大家|他们|各位)?)?"
    "((?:(?<=大家)[今明后]天(?=[都要记得]*[带戴穿]))?(?:都|要|请|记得|别忘了|务必|统一|全体)*(?:[自佩]?[带戴](?![队领头])|穿|着[装正制]|准时|提前.{1,5}[到入]|别迟到|不[要许得准]迟到|[不别].{0,2}请假|准备|(?<=大家|他们|各位)(?:把|提前|早点|预先|事先))[^，,。；？！ ]{0,20})"
)


def to_be_said(words: str) -> str:
    """带笔记本，别迟到: what is asked of those who are told."""
    return "，".join(one.rstrip("啊哈呀哦") for one in _ASKED_OF_THEM.findall(words))


_TO_THE_END = phrase(
    f"[，。](?:请|麻烦|你|并|帮我)*通知{_THEM}(?:党员|同志们?)?(?P<words>(?:提前|事先|会前|先|务必|认真|每人|各自)(?:(?!主题|地点|另外|提醒我|谢)[^0-9。]){{4,60}})。?$"
)


def what_they_are_to_do(words: str) -> str:
    """…，通知大家提前写好材料，不得请假: all of it."""
    found = _TO_THE_END.search(words)
    return found["words"] if found else ""


def _is_bare(notice: Reading) -> bool:
    return notice.slots.get("what") == "event" and set(notice.slots) <= {"what", "note"}


def is_of_that_plan(words: str, said: Sequence[Reading], shown: Sequence[Reading]) -> bool:
    """A notice that names no meeting, beside the card of one that is planned, moved or called off."""
    is_bare = list(said) == [Reading(Intent.NOTIFY, {"what": "event"})] and _NO_WORDS_OF_ITS_OWN.fullmatch(
        words
    )
    return bool(is_bare) and any(one.intent in ANNOUNCED for one in shown)


_NO_WORDS_OF_ITS_OWN = phrase("(?:[^，。：通]{1,4}[，。 ])?[^，。： 组]{2,12}。?")


def to_be_told(readings: Sequence[Reading], note: str = "") -> list[Reading]:
    more = {"note": note} if note else {}
    return [
        Reading(one.intent, {**one.slots, "notify": True, **more}) if one.intent in ANNOUNCED else one
        for one in readings
    ]


def goes_with_the_notice(words: str, plan: Reading) -> bool:
    """喊大家戴党徽, where its notice says 戴党徽: nobody needs two."""
    note = plan.slots.get("note", words)
    return bool(are_alike(words, note) or to_be_said(words) == note)


def with_notice(readings: Sequence[Reading], words: str) -> list[Reading]:
    """The same readings; what concerns a coming meeting says whether people are to be told."""
    if any(
        one.intent in ANNOUNCED for one in readings
    ):  # the notice is of that meeting, and no matter beside it
        readings = [one for one in readings if one.intent is not Intent.NOTIFY or not _is_bare(one)]
    if not wants_all_told(words) and not (to_be_said(words) and "通知里" in words):
        return list(readings)
    return to_be_told(readings, to_be_said(words))


_QUIETLY = phrase(
    "(?:^|[，。 ])就?(?:不[用必要]|无需|别)再?发?通知(?:大家)?[了啦吧]*(?:[，。 ]我[^，。不没]{2,12}[了说])?。?$"
)


def quietly(words: str, change: Reading, *, says_no_more: bool = False) -> Reading | None:
    """明天学习取消，不用通知; None where he does not say so."""
    look = _QUIETLY.match if says_no_more else _QUIETLY.search
    if change.intent not in (Intent.MOVE_MEETING, Intent.CANCEL_MEETING) or not look(words):
        return None
    return Reading(change.intent, {**change.slots, "notify": False})
