"""What is to be told reaches those who are named, and in his own words unless one of our messages says it [decision 169]."""

from collections.abc import Callable
from dataclasses import replace

from bot.language.exactly.addressees import BUT, MEMBERS, circles_of, named_in, to_these
from bot.language.exactly.addressing import ALL, PASSED_ON, TO
from bot.language.exactly.order_to_tell import OrderToTell, order_to_tell
from bot.language.exactly.relaying import to_him
from bot.language.exactly.those_meant import ON, WHO
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.text.secrecy import without_numbers

A_WORD = 2
_GOES_ON_TO_THE_BOT = phrase(
    "[，。； ](?:另外?|还有|对了|顺便|然后|再|也|同时|你?[帮替给]我|告诉|转告|通知|提醒|催|[跟和给][^，。]{2,8}[说讲])"
    "|提醒我|不对|[说打]错|算了|除[了外]|(?:不[用要必]|别)再?(?:发|催|通知|提醒|告诉)|不用了?(?:$|，)|[吗呢没？]$|没有啊?$|多少|不(?:含|包括)|各发各|[，。 ][记登]上|艾特"
    "|怎么|咋|什么|几[次个人]|(.)不\\1|可以不$|排[个序名]|语气|客气|简单点|名单发我|就行$|免了|不催|只[催发]|开始签到"
)
_ONLY_URGES = phrase(
    f"{DAY}|{PART}|{PERIOD}|{TIME}|{NUMBER}|[让叫请要][他她]?们?|赶[紧快]|抓紧|尽[快早]|快点|及时|[按准]时|记得|[别莫][忘拖]记?|务必|必须|马上"
    "|推进|解决|进度|加快|录[入进]|系统|审核|别[漏落]|事情|任务|规定动作|结果|搞定|参加|登记|召开|组织|安排|完成|落实|处理|办理|提交|照常|正常|时间|下班|到期|[之以]前|还没有?|[这那]个?事儿?|[他她]们?|一直|动静"
    "|(?<!签)到|[开会上补登学来去在把的了前下个次有都再点交报办弄改完好掉齐内一快儿吧啊哈呀呗，。！ ]"
)
OUR_MATTERS = phrase(
    "整改(?!材料准备)|问题|销号|签收|验收|延期|异议|复核|[逾超]期|[0-9]号(?![之以]?前)|清单|补[学课上了完掉登录]|[承践评]诺|创绩|申报|述职|测评|学时"
    "|(?<!来)检查(?!台账)|[没去]查|查完|批|[欠缺]的|[没未][开登上]|的会(?!议)|会开"
)
_OWED_BY_NAME = {"talk": phrase("谈"), "volunteering": phrase("志愿"), "dues": phrase("党费")}
_SAYS_WHAT_TO_DO = phrase(
    "[把交带写填领报送发来去到穿戴看读学找关签]|准备|更新|归档|整理|注意|不[得要许准用]|严禁|别|提前|已经"
)
_HANDS_IN = phrase("[交带领填]")
_SIGNS_IN = phrase("签个?到(?![表簿册])|打卡|签一?下")
_HOLDS_IT = phrase("[开上搞办]了|召开|补|登|[开上]完|组织(?!生活)|安排|抓紧|尽快|赶紧|[没未]")
_OF_A_MEETING = phrase(f"{EVENT}(?!表|的?(?:会议|发言)?(?:记录|材料|心得|笔记|照片))|(?<={TIME})开会")
_NO_MEETING = phrase("学习强国|自学")
_TO_SOMEBODY = phrase(f"[交转发报][给到]{NAME}")
_MISTAKEN_FOR = frozenset({Intent.NOTIFY, Intent.CHECK_IN, Intent.PLAN_ITEM, Intent.LOG_DUES})
HIS_OWN_DEED = phrase("我[^，。]{0,12}(?:[了过假到]|不[来去])|收齐了|交齐了|负责|牵头")
_FORBIDS_LEAVE = phrase("不[得许准能要]请假|提前[^，。]{0,5}请假")
_SPOKEN_TO = phrase("^(?:[让叫请要][他她你您]们?|请)")
_LEFT_OF_THE_ORDER = phrase("内容|说|党员|[让叫和]|发.通知|通知|全体|外的")


def as_ordered(said: Said, usual: Understanding, marked: Callable[[str], Said]) -> Understanding:
    """As `usual` where that has the same people and words, or is a deed with a way of its own."""
    order = order_to_tell(said) if said.speaker.offices or said.speaker.roles else None
    if order is None or _GOES_ON_TO_THE_BOT.search(order.words) or forwarded(said.source):
        return usual
    words = marked(order.words)
    if _has_its_own_way(order, usual) or _is_by_title_alone(said, order):
        return usual
    if any(WORDS in one.slots for one in usual.readings):
        return usual if order.names_nobody or _is_as_read(order, usual) else _in_his_words(order)
    if order.circles[0].get(TO) == MEMBERS:
        return _in_his_words(order)  # our reminders are for secretaries
    if order.verb != "tells" and not _SAYS_WHAT_TO_DO.search(order.words):
        return usual
    if _is_of_what_is_owed(order, words, usual.readings[0]) or left_over(words) < 2:
        return usual
    if _SIGNS_IN.search(order.words):
        return _in_his_words(order)
    if words.has(_OF_A_MEETING) and not _NO_MEETING.search(order.words):
        return _of_a_meeting(order, words, usual)
    return _in_his_words(order)


def _in_his_words(order: OrderToTell) -> Understanding:
    words = to_him(order.words) if _is_to_people(order) else without_numbers(order.words)
    words = "请" * (order.verb == "has" and not words.startswith("请")) + words
    return Understanding((Reading(Intent.NOTIFY, to_these({WORDS: words}, order.circles, order.spared)),))


def _is_to_people(order: OrderToTell) -> bool:
    return all(one.get(TO) == PASSED_ON for one in order.circles)


def _is_by_title_alone(said: Said, order: OrderToTell) -> bool:
    """Of somebody of the organ, 书记 is not that of his own branch."""
    names = (name for one in order.circles for name in one.get("names", ()))
    return any(name == said.speaker.name or (said.speaker.roles and name not in said.words) for name in names)


def _has_its_own_way(order: OrderToTell, usual: Understanding) -> bool:
    intents = {one.intent for one in usual.readings}
    if Intent.REFUSE_SECRET in intents or usual.readings[0].slots.get("kind") == "late":
        return True
    if intents == {Intent.NOTIFY}:
        return False
    gives_a_task = order.verb == "has" and _is_to_people(order) and intents != {Intent.HELP}
    if gives_a_task or order.stands_last or (intents & WRITES and HIS_OWN_DEED.search(order.words)):
        return True
    of_leave = {Intent.LEAVE, Intent.REFUSE} if _FORBIDS_LEAVE.search(order.words) else set()
    return not intents & WRITES <= _MISTAKEN_FOR | of_leave


def _is_as_read(order: OrderToTell, usual: Understanding) -> bool:
    if len(usual.readings) > 1:
        return True
    slots = usual.readings[0].slots
    if circles_of(slots) != order.circles or list(slots.get(BUT, ())) != order.spared:
        return False
    if order.verb == "has" and slots[WORDS].startswith("请"):
        return True
    read, told = (_SPOKEN_TO.sub("", one).rstrip("。") for one in (slots[WORDS], order.words))
    keeps_the_order = read.endswith(told) and _LEFT_OF_THE_ORDER.match(read.removesuffix(told))
    is_clipped = told.endswith(read) and len(told) - len(read) > 2 and not order.stands_last
    return not keeps_the_order and not is_clipped


def _is_of_what_is_owed(order: OrderToTell, words: Said, read: Reading) -> bool:
    """Our reminder goes to those alone who owe it, and tells each what."""
    if order.circles[0].get(WHO) == "make_up" and order.verb == "urges" and not _HANDS_IN.search(order.words):
        return True
    if _SIGNS_IN.search(order.words):
        return read.intent is Intent.NOTIFY and words.glance(Tense.FUTURE) in (None, words.today)
    its_word = _OWED_BY_NAME.get(str(read.slots.get("what")))
    if its_word and its_word.search(order.words) and not words.has(_TO_SOMEBODY) and not order.names_nobody:
        return True
    has_a_note = (
        "note" in read.slots
        and read.slots.get("what") != "event"
        and order.verb == "urges"
        and ON not in order.circles[0]
    )
    return has_a_note or OUR_MATTERS.search(order.words) is not None


def left_over(words: Said) -> int:
    return len(_ONLY_URGES.sub("", _OF_A_MEETING.sub("", words.text)))


def _is_lost(words: Said, note: str) -> bool:
    """手机静音, beside 不许迟到: more is said than the invitation and its note will tell."""
    beside = "".join(one for one in words.text if words.marks.plain(one) not in note)
    return left_over(words.part(beside)) > A_WORD


def _of_a_meeting(order: OrderToTell, words: Said, usual: Understanding) -> Understanding:
    """To those who are invited it goes with the invitation; who has to hold it gets our reminder."""
    read, (first, *others) = usual.readings[0], order.circles
    are_invited = first.get(TO) in (ALL, "group", "committee") and WHO not in first and not others
    if read.intent is not Intent.NOTIFY or read.slots.get("what") == "leave":
        return _in_his_words(order)
    if not are_invited:
        is_ours = _HOLDS_IT.search(order.words) and WHO not in first
        return usual if is_ours else _in_his_words(order)
    if read.slots.get("what") != "event" or usual.readings[1:] or usual.asked:
        return usual
    if "note" in read.slots and not _is_lost(words, read.slots["note"]):
        return usual
    if list(read.slots.get("names", ())) != named_in(order.circles):
        return _in_his_words(order)
    noted = Reading(read.intent, {**read.slots, "note": without_numbers(order.words)})
    return replace(usual, readings=(noted,))
