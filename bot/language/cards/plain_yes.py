"""对，下午; 行，照常; 好，晚点发: people begin with a yes whatever they go on to say [decision 54].

So 对, 好 and 行 confirm only with words that are known to say no more than the card does. A yes that can only be to the
card (确认, 没错, 登上吧) confirms with any words, unless a second thought follows it.
"""

import re

from bot.language.cards.bare_number import is_not_on_it
from bot.language.cards.new_values import new_time
from bot.language.cards.reservations import has_a_reservation
from bot.language.cards.yes_to_another import is_of_something_else
from bot.language.intents import Intent, Waiting
from bot.language.marking import away
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import (
    ANY_MARK,
    BRANCH,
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
from bot.language.slots.nudging import WORDS

_CLAUSE = phrase("[^，。；！？~… ]+")
_IS_RIGHT = phrase(
    "[确却][认定人]|无误|属实|[正准]确|相符|一致|无(?:异议|出入|遗漏)|照[此准办登]|敲定|完美|同意(?!一)|予以?|审核通过"
    "|(?:没|[冇莫木无])[得有啥甚]*(?:[写记说搞弄]?错|毛病|问题(?!了)|意见|差|跑|出入|bug)(?!的[也就都要同支])|错不了|差不了|不[错差](?:$|[的了])"
    "|(?:没|[冇莫])[^，]{0,5}(?:改|动|补充|不妥|不对)(?:的|之|$)|不(?:用|必|消|需|要再)再?[改动]|无需修改|(?:都|全|写得|记得|是|总算|这[回下]|终于)对"
    "|对[头着得]|就是?(?:这样|这么|恁个|酱|它|这个|[按照](?:这|你|您|卡|上))|[按照][这此]|就?是这[么样个]|正是|一[点字个分].{0,4}[不没][错差]"
)
_DEED = "登记|记录|录入|提交|保存|存档|[归入][档账库]|执行|办理|上报|下[发达]|发送|启动|通知|申报|安排|更正|[登记存交报发录催办定递排整]"
_LEADS_IN = "[好行嗯对是]的?|那|就|请|烦请|麻烦|劳驾|[你您]|[帮给替]我|直接|赶紧|快点?|马上|即刻?|可以|都|一[起并块]儿?|两[条个场]|只管|先|给"
_LITTLE = "[的了吧呀啊哈嘛呗啦咯嘞呢咧哇喽哦儿撒噻哒叭滴哩唦哎喔呐哪]"
_STOPPED = "取消|作废|撤[销回]?|删|不(?:开|学|上|搞|办|去|要|算)|停"
_MOVED = "改|[挪推调]|顺延"
_ITS_OWN_WORD = {
    Intent.CANCEL_MEETING: _STOPPED, Intent.REVOKE: _STOPPED, Intent.CANCEL_ITEM: _STOPPED,
    Intent.MOVE_MEETING: _MOVED, Intent.AMEND: _MOVED, Intent.REGRADE_ITEM: _MOVED,
    Intent.REFUSE: "不(?:批|准|同意|采纳)|驳回?", Intent.RETURN_ITEM: "[退打]回?去?|不能?通过", Intent.APPROVE: "[批准]|让[他她]们?[去延请]",
    Intent.VERIFY_ITEM: "通?过|销号?", Intent.EXTEND_ITEM: "申请|延期?", Intent.CHECK_IN: "签到?", Intent.NOTIFY: "提醒",
    Intent.LEAVE: "请假?|[去来]不[了成]", Intent.ACKNOWLEDGE_ITEM: "签收?", Intent.LOG_DUES: "收齐",
    Intent.ADD_FINDING: "下(?=[吧了呗去]|给)",
}  # fmt: skip
_ORDERS = {
    intent: phrase(
        f"(?>(?:{_LEADS_IN})*(?:{deeds})(?:[上出过下][去来]|一下|给?[他她]们?|[这那][个条]|[上起住到着掉它]|就[行是好]|即可|得了)*{_LITTLE}*)+"
    )
    for intent, deeds in ((None, _DEED), *((one, f"{own}|{_DEED}") for one, own in _ITS_OWN_WORD.items()))
}
_ENDS_WITH_AN_ORDER = phrase(
    "(?<![再先别不才我])(?<!我来)(?:提交|[登记存交报](?:上去?|起|[吧嘛呗哇噻]))[吧嘛呗啊]*$"
)
_SOFT = f"(?>(?:可以|[要作做可]得|[好行嗯恩对是中成妥昂哦噢]+|[oO][kK]){_LITTLE}*)"
_ENDS_WITH_A_YES = phrase(f"(?:{_SOFT})+")
_BEGINS_SOFTLY = phrase(f"(?:(?:{_SOFT})+[，。！ ]+)+|(?:那?就(?!是)|[好嗯]{_LITTLE}+)")
_NOT_NOW = phrase("待定|(?<![不别莫])(?<!不用)再[定发报交记登]|别[发报交]给|先[不别]")
_GOES_BACK = phrase(
    "照[常旧]|维持|[保留]留|留着吧|原定|之前的|接着|[看记搞弄][错混反]了$|除了|就[差剩]|差[一两]|口头|[早晚迟轻重]一?点(?!都)|太[紧重轻早晚]了"
    "|下就算了|一马|还是(?!你|取消)|不算问题|[那这]是|[加补]一?.?句|[记改换][成为]|[前后]发|一起发|^是(?!这|对|我说|那)[^，。的]{2,3}的$"
)
_IS_DONE_OTHERWISE = phrase(
    f"(?:{_DEED}|提醒)(?:过了|了没){_LITTLE}*$|我(?:自己|当面)?来?(?:{_DEED}|说)吧$|已经(?:{_DEED})了$|{NAME}(?:{_DEED})了$|没问题了"
)
"""发过了, 发了没, 我来发吧: the card's deed, and no order to do it."""
_NO_MORE = phrase(
    f"{_SOFT}|{_LEADS_IN}|{_LITTLE}|{_DEED}|谢谢?|多谢|辛苦|难为|有劳|受累|不好意思|小?同志|小助手|亲|没办法|[这那][天次回场条个位]?|[他她]们?[俩仨]?"
    "|都[来到交齐]|够|就|冲|掉|会|课|人|[按照]|样|种|么|日子|请假|我|大家|各位|一[下声]|告诉|是|[两俩仨]|[A-Za-z]|\\W"
)
_A_NEW_ONE = phrase(
    "(?:再|另外|[帮给]我|你)*(?:[发记排定报]|登记|安排)一?[个条](?:通知|提醒|消息|问题|会).{4}"
)
"""发个通知让大家核对手机号: the card's verb, of something that is not on it."""
TALK = 7
"""More characters than these, beside a yes, tell why or how he feels; what is to be changed is said in so few."""


def is_a_plain_yes(said: Said, waiting: Waiting) -> bool:
    """Of words that were weighed as a yes."""
    clauses, deed = _CLAUSE.findall(said.text), waiting.readings[0].intent
    if _is_against_it(said, deed) or (deed in _GRANTS and not _is_on_the_card(said, waiting)):
        return False
    if has_a_reservation(said, waiting) or is_not_on_it(said, waiting) or is_of_something_else(said, waiting):
        return False
    on_it = str([one.slots for one in waiting.readings])
    if "党支部" in on_it and any(one not in (ALL, OWN) and one not in on_it for one in said.values(BRANCH)):
        return False  # it is of another branch
    if _A_ROOM.fullmatch(said.words) or _A_NEW_ONE.match(said.words) or _is_the_deed_otherwise(said, waiting):
        return False
    firm = [at for at, one in enumerate(clauses) if _is_firm(said.marks.plain(one), deed)]
    if firm:
        behind = clauses[firm[-1] + 1 :]
        return not any(_NOT_NOW.search(one) or _IS_DONE_OTHERWISE.search(one) for one in behind)
    if not clauses or _ENDS_WITH_A_YES.fullmatch(clauses[-1]):
        return True
    if any(map(_IS_DONE_OTHERWISE.search, clauses)) or said.has(_NOT_NOW) or said.has(_GOES_BACK):
        return False
    if len(said.words) <= FEW and not _ANY_YES.search(said.words) and not _has_its_deed(said.words, deed):
        return False
    soft = _BEGINS_SOFTLY.match(said.text)
    return soft is None or _says_no_more(said.part(said.text[soft.end() :]), waiting)


FEW = 5
_ANY_YES = phrase(
    "[对是好行嗯恩中成妥昂哎诶欸得可阔确雀准正齐就照冲六管系啱么啊过批]|毛病|当然|一样|符合|同意|没[错得问毛差意啥有]|[冇莫木无]|不[错差少落]|需?要$|要[得的]|必须|作数|彳亍|[^一-鿿，。]"
)
"""In so few characters there has to be some word for it, in whatever dialect."""


def _has_its_deed(words: str, deed: Intent) -> bool:
    return (
        re.search(
            f"{_ITS_OWN_WORD.get(deed, _DEED)}|{_DEED}|[抽填传换延推喊下派收]|变更|告诉|核实|点头", words
        )
        is not None
    )


_DEED_AND_MORE = phrase(
    f"(?:那?就|那)?(?P<when>(?:{DAY}|{PERIOD}|{PART}|(?:元旦|春节|[年节])后)*)再?(?:{_DEED}|提醒|[开改补扣])(?P<how>[^，。]{{0,8}}?)(?:吧|就行|就可以|就好)了?。?"
)
_NEARLY = phrase("(?:快|基本上?|应该|大概|好像)[^，。]{0,2}齐[了吧。]*|[^，。]*，不用(?:下达|发|通知)[了。]*")


def _is_the_deed_otherwise(said: Said, waiting: Waiting) -> bool:
    """发给支委就行, 定在上午吧, 下周发吧: the card's own verb, with something that the card does not say."""
    found = _DEED_AND_MORE.fullmatch(said.text)
    if found is None or _IS_RIGHT.search(said.words):
        return _NEARLY.fullmatch(said.words) is not None
    when, how = said.part(found["when"]), said.part(found["how"])
    is_later = bool(when.text) and when.marks.plain(when.text) not in ("今天", "现在")
    is_an_order = _ORDERS.get(waiting.readings[0].intent, _ORDERS[None]).fullmatch(said.words.strip("。"))
    names_a_stranger = re.search(NAME, how.text) is not None and not how.known()
    return is_later or names_a_stranger or not (is_an_order or _says_no_more(how, waiting))


_A_ROOM = phrase("(?!666|111)[1-9][0-9]{2,3}")
_GRANTS = frozenset({Intent.APPROVE, Intent.VERIFY_ITEM})
"""同意延期一周, 同意二支部的: what is granted is not what was asked for."""
_BUT = phrase(
    f"(?:就是|不过|只是|但是?|可是)[^，。]{{0,8}}(?:不对|[写记弄搞]错|还没|[要得]?[换改](?![吧嘛了])|[长短轻重早晚多少]了?(?:一|{NUMBER}|{TIME}|点)(?![都个]))|^(?:对了?|是|好)的?还(?:要|有|研究|得)"
    "|(?:准确|严格|确切)[点地来]?[说讲]|还是(?:老|原来的?)(?:地[方点]|时间)"
)
_NOT_AN_ORDER = {
    intent: phrase(
        f"(?<![不没])(?:{verb})(?:错了|早了|多了|不得|不了|什么)"  # 批错了
        f"|(?:{verb})[也又]?(?:不行|不好|不合适|说不过去)"  # 不批不行
        f"|(?:(?:[^，。 ]{{2}}|{DAY}|{PART})(?<!不用)(?<![不别莫])再|[^，。 那行好嗯的]{{2}}就)(?:{verb})(?:了|吧)?$"  # 修好了再销号
        f"|[让叫]{NAME}[来去]?(?:{verb}|验收)|再[问想看][问想看]|先问问"
    )
    for intent, verb in (
        (None, "提交|[交发报]"),
        (Intent.APPROVE, "[批准]|同意"),
        (Intent.VERIFY_ITEM, "销号?|通过"),
        (Intent.REFUSE, "不批|不同意"),
        (Intent.RETURN_ITEM, "退回?"),
        *((one, "撤|取消|作废") for one in (Intent.REVOKE, Intent.CANCEL_ITEM, Intent.CANCEL_MEETING)),
    )
}


def _is_against_it(said: Said, deed: Intent) -> bool:
    """The card's own verb, denied or on a condition; or a yes with a but."""
    if deed is Intent.PLAN_MEETING and said.has(_MOVES_IT):
        return True
    words = _AS_IT_MUST.sub("", said.text)
    return bool(_BUT.search(words) or _NOT_AN_ORDER.get(deed, _NOT_AN_ORDER[None]).search(words))


_MOVES_IT = phrase("^(?:那|就|还是|先)*[挪推改换调延][到至][^，。 ]+。?$")
"""推到下回吧: wherever that is, it is not what the card announces."""
_AS_IT_MUST = phrase("该?(.{1,3})就\\1")
"""取消就取消"""


def has_second_thoughts(said: Said, deed: Intent) -> bool:
    """Whatever yes it begins with."""
    return _is_against_it(said, deed) or any(map(said.has, (_NOT_NOW, _GOES_BACK, _IS_DONE_OTHERWISE)))


def is_a_soft_yes(words: str) -> bool:
    """可以, 好的: not 确认."""
    return _ENDS_WITH_A_YES.fullmatch(words.strip("。！ ")) is not None


def is_said_to_anybody(words: str) -> bool:
    """A yes to a card, and to a colleague's 能来的回复1."""
    return words.strip("。！ ") in _TO_ANYBODY


_TO_ANYBODY = ("1", "没问题", "同意", "没意见")
_OUTRIGHT = phrase(r"\s*(?:确认|取消)(?:登记)?[吧。！!\s]*")


def is_in_so_many_words(text: str) -> bool:
    return _OUTRIGHT.fullmatch(text) is not None


_TAKE_IT_DOWN = phrase("(?:那?就|请|麻烦|[你您]|[帮给替]我|帮忙)+(?:登记|记录?|录入?|提交)一下[吧啊哈。]*")


def only_orders_it(said: Said, waiting: Waiting) -> bool:
    """帮我登记一下, to a card that would record something."""
    records = all(_ITS_OWN_WORD.get(one.intent) != _STOPPED for one in waiting.readings)
    is_a_card = not (waiting.fills or waiting.choices or waiting.name_into)
    return records and is_a_card and _TAKE_IT_DOWN.fullmatch(said.words) is not None


def only_acknowledges(words: str) -> bool:
    """好, 嗯, 行吧: that is said to any answer."""
    return _ACKNOWLEDGES.fullmatch(words) is not None


_ACKNOWLEDGES = phrase(f"(?>(?:(?:[好行嗯恩哦噢]|[oO][kK]){_LITTLE}*+[，。！ ]*+)+)")


def _is_firm(clause: str, deed: Intent) -> bool:
    order = _ORDERS.get(deed, _ORDERS[None])
    return bool(_IS_RIGHT.search(clause) or order.fullmatch(clause) or _ENDS_WITH_AN_ORDER.search(clause))


def _says_no_more(rest: Said, waiting: Waiting) -> bool:
    """Than the card; or so much more that it is talk, and names nothing that the card does not."""
    own_word = _ITS_OWN_WORD.get(waiting.readings[0].intent, _DEED)
    left = _NO_MORE.sub("", re.sub(f"{own_word}|{ANY_MARK.pattern}", "", rest.text))
    is_talk = len(rest.text.strip("。！")) > TALK
    if not is_talk and not _is_on_the_card(rest, waiting):
        return False
    tells_why = waiting.readings[0].intent in _WITH_A_REASON and away.reason(rest.words) is not None
    return is_talk or tells_why or not left or left in str(waiting.readings)


_WITH_A_REASON = frozenset({Intent.LEAVE, Intent.CANCEL_MEETING, Intent.MOVE_MEETING, Intent.LOG_MEETING})


def _is_on_the_card(said: Said, waiting: Waiting) -> bool:
    """Every name, day, hour and number."""
    values = {str(value) for one in waiting.readings for value in one.slots.values()}
    lengths = {str(one.slots.get(name)) for one in waiting.readings for name in ("days", "minutes")}
    days = [day.on(said.today, tense, said.calendar) for day in said.values(DAY) for tense in Tense]
    return (
        all(one.name in str(values) for one in said.known())
        and (not days or not values.isdisjoint(map(str, days)))
        and all(str(number) in values or number == len(waiting.readings) for number in said.values(NUMBER))
        and said.event_code() in (None, *values)
        and (len(waiting.readings) == 1 or said.first(BRANCH) is None)
        and all(str(one.days or one.minutes) in lengths for one in said.values(LENGTH))
        and not re.search(f"{PART}|{PERIOD}|{TIME}|{ITEM}", said.text)
    )


_YES_AT_LAST = phrase(
    f"(?:(?:名单|人数|内容|时间|这样|这[个条次回下])都?是?(?:对的?|对了|没错|没问题|无误)|给{NAME}(?:同志)?的(?:通知|话))[，。 ]确认(?:登记|提交|发出|发送)?[吧。]*"
    "|[哦噢哎呀豁，]*我?忘了?[说点按回](?:确认)?了?[，。 ]?(?:刚才那[个条])?确认[吧。]*"
)


_SEND_IT_SO = phrase(f"{_SOFT}[， ]?那?[先就]?这[么样][发办定登记]吧?。?")
_AWAY_WITH_IT = phrase(f"(?:(?:{_SOFT}|是的)[， ]?(?:取消|删[掉除]?|去掉)|删[掉除]?|去掉)[了吧。]*")


_PASS_IT_ON = phrase(
    "也?(?:[行好成中]|可以|要得)[的了吧嘛]?[， ]?那?就?[你您]?"
    "(?:发(?:送|出去|给[他她])?|转告[他她]?|[帮替]我(?:(?:告诉|问.?下|问问)[他她]|[跟和][他她][说讲].?[声下]))[吧嘛哇呗噻哈]?。?"
)


def _has_it_passed_on(said: Said, waiting: Waiting) -> bool:
    """行，那你帮我问下她, of words that wait to go out."""
    has_words = all(WORDS in one.slots for one in waiting.readings)
    return has_words and _PASS_IT_ON.fullmatch(said.words) is not None


def lets_it_pass(said: Said) -> bool:
    """行吧先这么发吧"""
    return _SEND_IT_SO.fullmatch(said.words) is not None


def may_agree(said: Said) -> bool:
    """Whatever it is read as by itself."""
    return lets_it_pass(said) or _THAT_ONE.fullmatch(said.text) is not None


_THAT_ONE = phrase(
    f"(?>(?:{_SOFT}|[，。 ])*)把?(?:刚才的?|前面的?|{DAY}|{PART}|{TIME}|{BRANCH})*(?:[这那][个条]|的)?(?P<what>提醒|通知|{EVENT})?(?:[这那][个条])?[， ]?"
    f"那?就?(?:确认|这么[定办发登记]|[定登记]上|发|下达)[吧啊哈]*(?:[，。！ ]+(?P<today>{DAY})?(?:(?:辛苦|谢谢|有劳|麻烦)[你您了啦]*)?)?[。！]*"
)


def _names_it_and_agrees(said: Said, waiting: Waiting) -> bool:
    """两点那个提醒就这么定, 哦好那发: he has asked something else since, and comes back to it."""
    found, card = _THAT_ONE.fullmatch(said.text), waiting.readings[0]
    if found is None or len(waiting.readings) > 1 or not re.search("[这那]|刚才|前面", said.text):
        return False
    if said.marks.plain(found["today"] or "今天") != "今天":
        return False  # only 今天辛苦你了 may follow
    is_a_reminder = card.slots.get("what") == "remind_me"
    kinds = {"提醒": is_a_reminder, "通知": card.intent is Intent.NOTIFY and not is_a_reminder, None: True}
    is_its_verb = ("发" not in said.text or kinds["通知"]) and (
        "下达" not in said.text or card.intent is Intent.ADD_FINDING
    )
    hour = new_time(said, card.slots) if said.time() else None
    is_of_it = hour in (None, card.slots.get("time")) and said.first(BRANCH) in (
        None,
        card.slots.get("branch"),
    )
    rest = said.part(re.sub(f"{TIME}|{PART}|(?<=[，。！ ]){DAY}(?=辛苦|$)", "", said.text))
    is_it = kinds.get(found["what"], card.intent in (Intent.LOG_MEETING, Intent.PLAN_MEETING))
    return is_it and is_its_verb and is_of_it and _is_on_the_card(rest, waiting) and card.intent in _AGREED_TO


_AGREED_TO = frozenset({Intent.NOTIFY, Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.ADD_FINDING})


def is_a_yes_to_this_card(said: Said, waiting: Waiting) -> bool:
    """删, 对，取消吧, where what is shown is that a reminder goes."""
    drops_a_reminder = all(one.slots.get("what") == "forget_reminder" for one in waiting.readings)
    return (
        _AWAY_WITH_IT.fullmatch(said.words) is not None
        if drops_a_reminder
        else lets_it_pass(said) or _has_it_passed_on(said, waiting) or _names_it_and_agrees(said, waiting)
    )


def ends_in_a_yes(said: Said, waiting: Waiting) -> bool:
    """名单对的，确认登记 asks for no list, and 给韦娜的通知，确认发出 dictates nothing."""
    return _YES_AT_LAST.fullmatch(said.text) is not None and _is_on_the_card(said, waiting)


_IT_IS_THAT = phrase("(?:[对是]的?[， ]?){1,4}(?:就是?[这那][个条])?[。！]?|可以|没问题")


def says_that_one(words: str) -> bool:
    """对，就是这个; 可以: it may be of whatever was shown last."""
    return _IT_IS_THAT.fullmatch(words) is not None
