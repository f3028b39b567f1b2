"""没交; 登记党费; 发我看看; 下一个; 不用谢: a few words beside a card that are no yes, no no and no change [decision 80].

The weights have little to go by in so few, and lean to what is said to a card most often.
"""

from bot.language.intents import Intent, Reading, Understanding, Waiting
from bot.language.marking.marks import BRANCH, DAY, ITEM, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

SHORT = 8
_OF_SOMETHING_ELSE = phrase(
    "(?:还?没人?(?:[交到来去写改发定空谈看做办记报]|登记|收到|弄完)|哦对了|对了，?还有|[我已]*交了|已交|[要还]?开会?[去了]*"
    f"|(?:{DAY}|{PERIOD})(?:[交见]|再?发)|先?(?:[发给]+我)(?:看看?|{NUMBER}份)?|不用[谢回]|不(?:清楚|知道)|没事"
    f"|(?:看?[上下]|再来|还有|问|说){NUMBER}?[个条件页]事?|[少加]{NUMBER}个|没到齐|(?:下{NUMBER}个|看){BRANCH}|{BRANCH}呢"
    f"|(?:{ITEM}|{DAY})(?:签收|通过)|[问找]{NAME}|我在[^，。]{{2,3}})[。！]?"
)
_A_COMMAND = phrase(
    "(?:补?登记|提交|上报|确认|取消|撤[销回]|删除|[催发交]|不用|别)(?P<what>党费|整改|请假|谈[心话]|补学|志愿|材料|总结|签到|台账|文件|照片|名单|提醒|会议)了?[。！]?"
)
_ITS_CARDS = {
    "党费": (Intent.LOG_DUES,), "整改": (Intent.SUBMIT_ITEM, Intent.PLAN_ITEM, Intent.ADD_FINDING), "材料": (Intent.SUBMIT_ITEM,),
    "请假": (Intent.LEAVE, Intent.APPROVE, Intent.REFUSE), "谈心": (Intent.LOG_TALK,), "谈话": (Intent.LOG_TALK,),
    "补学": (Intent.MAKE_UP,), "志愿": (Intent.LOG_ACTIVITY,), "签到": (Intent.CHECK_IN,), "提醒": (Intent.NOTIFY,),
    "会议": (Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.CANCEL_MEETING, Intent.MOVE_MEETING, Intent.AMEND),
}  # fmt: skip
_OWED = {"党费": "dues", "整改": "item", "补学": "make_up", "签到": "check_in", "请假": "leave"}
_FOR_SOMEBODY = phrase(f"(?:催|[发转]给?){NAME}[。！]?|{NAME}交了[。！]?")
_NO_MESSAGE = phrase("(?:不用|别)(?:催|通知|发群里)了?[。！]?")
_KEEP_IT = phrase("(?:保留|留着|不取消|暂存)[。！]?")
_NO_COMMAND = (Intent.OTHER, Intent.CONFIRM, Intent.CANCEL, Intent.AMEND)
_WITH_A_TERM = (Intent.ADD_FINDING, Intent.EXTEND_ITEM, Intent.PLAN_ITEM, Intent.NOTIFY)
_UNDO = (Intent.REVOKE, Intent.CANCEL_MEETING, Intent.CANCEL_ITEM)
_IS_LOGGED_FOR_OTHERS = (Intent.LOG_DUES, Intent.LOG_ACTIVITY)


def is_beside_the_card(said: Said, waiting: Waiting, title: str = "") -> bool:
    """`title`: what the card is called, where that is known; it tells what is being taken back."""
    if waiting.question or len(said.words) > SHORT:
        return False
    card = waiting.readings[0]
    if command := _A_COMMAND.fullmatch(said.words):
        return not _is_its_own(command["what"], card, title)
    if _KEEP_IT.fullmatch(said.words):
        return card.intent not in (*_UNDO, Intent.MOVE_MEETING, Intent.REGRADE_ITEM, Intent.AMEND)
    if _NO_MESSAGE.fullmatch(said.words):
        return card.intent is not Intent.NOTIFY and "notify" not in card.slots
    if _FOR_SOMEBODY.fullmatch(said.text):
        is_on_it = all(one.name in str(card.slots) for one in said.known())
        return (
            not is_on_it if card.intent in _IS_LOGGED_FOR_OTHERS else said.words[0] == "催" and not is_on_it
        )
    return _OF_SOMETHING_ELSE.fullmatch(said.text) is not None and not _may_be_its_matter(said, card)


def is_a_command(alone: Understanding) -> bool:
    """Whether such words have an answer of their own."""
    is_a_guess = alone.asked is not None and any(one.readings for one in alone.asked.choices)
    return not is_a_guess and all(one.intent not in _NO_COMMAND for one in alone.readings)


def _is_its_own(what: str, card: Reading, title: str) -> bool:
    if card.intent is Intent.REVOKE:
        return not title or what in title
    return card.intent in _ITS_CARDS.get(what, ()) or card.slots.get("what") == _OWED.get(what, "")


def _may_be_its_matter(said: Said, card: Reading) -> bool:
    """交了, of dues or of what is handed in; 1号通过, where it is to be closed."""
    is_handed_in = said.words.startswith(("交了", "已交")) and card.intent in (
        Intent.LOG_DUES,
        Intent.SUBMIT_ITEM,
    )
    is_a_step = "item" in card.slots and "号" in said.words
    has_a_term = card.intent in _WITH_A_TERM and WORDS not in card.slots
    is_its_verb = "交" in said.words or ("发" in said.words and card.slots.get("what") == "remind_me")
    is_of_another_day = has_a_term and is_its_verb and said.first(DAY) is not None
    return is_handed_in or is_a_step or is_of_another_day


_ITS_KIND_AND_LENGTH = phrase(f"(?:是|算|记)?志愿(?:服务)?[，： ]?({LENGTH})。?")


def only_its_length(said: Said) -> str:
    """志愿服务，仨小时, to the card of one: it is no other service, of today."""
    found = _ITS_KIND_AND_LENGTH.fullmatch(said.text)
    return said.marks.plain(found[1]) if found else ""
