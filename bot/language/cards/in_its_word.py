"""不要转给他; 假别动; 算的话就记上: a no or a yes that is said with the card's own deed, and with no word for either [decision 52]."""

from bot.language.intents import WRITES, Intent, Waiting
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_NOT = "(?:(?<![要用])不要|(?<!用)不用|不必|(?<![分个特告级])别|[甭莫勿]|不能|没[让叫要]你|并?不是(?:要|让你|想))(?:再|给我|帮我|去)?"
_END = "(?:[掉了啊哦呀哈吧啦]|出去|它)*(?=$|[，。！ ])"
_ONLY_ASKED = "我?(?:刚才)?(?:只是|就是|不过是?)想?(?:随[口便])?(?:问问|问一[下声句]|询问|咨询|查一下)(?:[，。呀啊 ]|而已|$)"
_NOT_TO_SEND = phrase(
    f"{_NOT}(?:转告?|发|告诉|通知|捎)(?:给?[^，。 ]{{1,4}}?)?{_END}|^(?:还是)?我(?:自己|当面|回头|直接)+(?:去|来)?(?:[跟和给找][^，。]{{1,4}}[说讲]|打电话)|{_ONLY_ASKED}"
)
_NOT_TO_UNDO = phrase(f"{_NOT}(?:撤[回销]?|删|动)(?:我的|那[个条])?(?:请?假|记录|登记)?{_END}")
_NOT_TO_LOG = phrase(
    f"{_NOT}(?:改动|更正|覆盖|动)原(?:来|有|先)?的?(?:记录|登记|那条)|{_ONLY_ASKED}|原[来有先]的?(?:记录|登记|那[条个]){_NOT}[动改]{_END}"
)
_CANCELS_AND_SAYS_WHY = phrase("(?:那|就|先|还是|暂时)*取消[掉了吧]*[，。！ ][一-鿿，。！ ]+")
"""取消，车还没落实: the word that every card asks for, and no value behind it."""
_GOES_ON = phrase("改[成为]|换[成个]|应该|[发转]给|但是|不过[^是]|其[他余]|只[发留要]")


def turns_it_down(said: Said, waiting: Waiting) -> bool:
    """Of all that waits, and nothing is wanted in its place."""
    deeds = {one.intent for one in waiting.readings}
    if not waiting.question and _as_it_was(said, waiting.readings[0].intent):
        return True
    if deeds.isdisjoint(_UNDO) and _CANCELS_AND_SAYS_WHY.fullmatch(said.text):
        return not said.puts_a_question and not _GOES_ON.search(said.words)
    no = (
        _NOT_TO_SEND
        if deeds == {Intent.NOTIFY}
        else _NOT_TO_UNDO
        if deeds == {Intent.REVOKE}
        else _NOT_TO_LOG
    )
    if said.puts_a_question or not no.search(said.words) or _GOES_ON.search(no.sub("", said.words)):
        return False
    to_whom, named = set(waiting.readings[0].slots.get("names", ())), {one.name for one in said.known()}
    return deeds != {Intent.NOTIFY} or not named or named == to_whom


_UNDO = frozenset({Intent.REVOKE, Intent.CANCEL_MEETING, Intent.CANCEL_ITEM})
_TO_BE_SAID_ANEW = phrase(
    "(?:那么?|算了，?|[就请先都]|还是|全部?|暂时|[这那]一?[条个张些]){0,4}取消[掉了吧]*[，。 ]+"
    "(?:我|还是|等?一?[会下]儿?|回头|稍后|[再来]){0,4}(?:分开|重新?|从头|一[条件个]一?[条件个])[再来地]*[说报发讲来][一下遍次吧。]*$"
)


def is_to_be_said_anew(said: Said, waiting: Waiting) -> bool:
    """这一条先取消，我分开来说"""
    undoes = any(one.intent in _UNDO for one in waiting.readings)
    return not undoes and _TO_BE_SAID_ANEW.fullmatch(said.words) is not None


_AFTER_ALL = "(?:[好行嗯哦，。 ]|[的吧]|算了|还是|那|就|已经|群里)*"
_STAYS = "照[常旧]开?|维持(?:原样|不变)?|保留|留着|不(?:动|变)|[按照]原[定来]的?(?:时间|计划)?|按之前的"
_AS_IT_WAS = {
    Intent.CANCEL_MEETING: phrase(f"{_AFTER_ALL}(?:{_STAYS}|(?:接着|继续)?[开学]|不取消)[了吧。]*"),
    Intent.CANCEL_ITEM: phrase(f"{_AFTER_ALL}(?:{_STAYS}|不作废)[了吧。]*"),
    Intent.MOVE_MEETING: phrase(f"{_AFTER_ALL}(?:{_STAYS}|不[改挪推](?=了))[了吧。]*"),
    Intent.REGRADE_ITEM: phrase(f"{_AFTER_ALL}(?:{_STAYS})[了吧。]*"),
    Intent.NOTIFY: phrase(f"{_AFTER_ALL}(?:(?:发|提醒|通知|说)过了|我(?:自己|当面|来)*[发说]吧)。?"),
}


def _as_it_was(said: Said, deed: Intent) -> bool:
    """行，照常; 那就开吧; 群里发过了"""
    return deed in _AS_IT_WAS and _AS_IT_WAS[deed].fullmatch(said.words) is not None


_IF_IT_WILL_DO = phrase(
    "(?:(?:如果|要是)?(?:能?算|可以|行|没问题|没错|符合)(?:的话)?，?|那)就(?:给我|帮我)?(?:[记登]上?|登记|提交|这样|[报发])(?:好了|[了吧呗啊])*[。！]?"
)
_LOG_IT = phrase(
    "(?:[嗯好行对是的哦，。 ]|可以|没错)*(?:[那就请你]|给我|帮我)*(?:(?:[记登录](?:上|进去|下来)?|登记)吧|(?<=我)(?:[记登]上|登记))[。！]?"
)
_LOGS = WRITES - {Intent.REVOKE, Intent.CANCEL_MEETING, Intent.CANCEL_ITEM, Intent.NOTIFY}


def leaves_it_to_us(said: Said, waiting: Waiting) -> bool:
    """His condition is one that the card has met; or he tells us to write it: 记上吧 does not ask, as 记上了吧 does."""
    logs = all(one.intent in _LOGS for one in waiting.readings) and _LOG_IT.fullmatch(said.words)
    asks_only_whether = not waiting.question or (logs and waiting.question.startswith("需要登记"))
    return bool(asks_only_whether) and bool(logs or _IF_IT_WILL_DO.fullmatch(said.words))
