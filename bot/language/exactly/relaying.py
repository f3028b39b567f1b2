"""帮我转告方书记：任芳开庭晚到半小时: a word for somebody, which goes out as it was said, after a card [decision 44].

A leave and a lateness of one's own have their own way; there the one who is to be told is only a messenger [talk 30].
So have the notice of a meeting and the reminder of what is owed, unless more is to be said than these say.
"""

import re
from collections.abc import Callable

from bot.language.choice.offering import CARDS
from bot.language.exactly.addressing import ALL, PASSED_ON, TO, Addressed, addressed, lettered
from bot.language.exactly.signing import signed_in
from bot.language.intents import BLANK, SAID, WRITES, Asked, Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART, TIME
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.nudging import DO_NOT_TELL, WORDS
from bot.language.slots.telling import to_be_said
from bot.language.text.secrecy import without_numbers
from bot.language.weighed.free_words import is_weighed
from bot.language.weighed.relays import Stretch, words_for

ENOUGH = 4
AT_A_LOSS, CLEARLY = -0.3, 0.2
"""So much must speak for it where nothing else was understood, and so much where something was."""

_PEOPLE = f"{NAME}(?:[、和跟]?{NAME})*"
_DICTATED = phrase(
    f"(?:[那就请你您再， ]|麻烦|[帮替]我|帮忙)*(?:转告|告诉|通知|提醒|[跟给和向对])一?下?(?:{BRANCH}的?|{NUMBER}|第{NUMBER})?(?P<who>{_PEOPLE})(?:同志)?"
    f"(?!.的是)(?:单独|私下)?[^，。：]{{0,4}}(?:：(?P<words>[\\s\\S]+)|(?<=[话声言])。?$|(?<={NAME})。?$)"
)
_GO_AND_TELL = phrase(f"(?P<who>{_PEOPLE})那[边里儿]你[去来]?[说讲].?[声下][吧啊。]*(?P<words>)")
_BESIDE = phrase(
    "^[啦嘛咯]，|^(?:同志|委员|们|我是说|就说)[，： ]?|[，。 ](?:谢谢|多谢|谢|麻烦|拜托|辛苦)[你您]?[了啦哈]?$"
)
_WHY_NOT_HIMSELF = phrase(
    "(?:^|[，。； ])(?:[他她](?:正?在[开出外忙][^，。 ]{0,4}?|电话)?[，]?)?(?:我|俺)?(?:自己|这边|一直|也|又|都|实在|有点)*"
    "(?:不(?:太?敢|好意思|太?方便|好)(?:直接|当面|自己|老是?)?(?:[跟和找][他她])?(?:催|问|说|讲|开口|找)|联系不[上到]|找不[到着](?=[他她人])"
    "|打不通|没有?[他她]的?(?:微信|电话|号码)|[不没](?:接我?电话|回我|理我))[他她人]?[了啊呀哈呢]?(?=$|[，。； ])"
)
"""Why he does not say it himself is said to the bot."""
_CAN_YOU = phrase("你?(?:能|可以)(?:麻烦你?)?[帮替]我(?!问)")
_OF_HIM = phrase("(?P<words>[^：]+)[，。 ][你您]?[帮替]我[跟给和][他她][说讲].?[声下][呗吧啊哈]?。?")
_ASK_HIM = phrase(
    f"[那你请]*(?:麻烦)?[帮替]我问(?:{NUMBER}|[问一])?下?(?P<who>{NAME})(?:同志)?[，：](?P<words>.{{4,}})"
)
_THIS_TO_HIM = phrase(
    f"(?:那么?|请|麻烦|[你您]|[代帮替]我)*[将把](?P<words>.{{4,}}?)(?:(?:一|{NUMBER})事|的事情?|这件事)(?:转告|告诉|告知)给?(?P<who>{NAME})(?:同志)?[吧。]*"
)
_APOLOGISES = phrase("给(?:大家伙?儿?|同志们)添|给[你您]添麻烦了。")
_IS_FOR_THE_BOT = phrase("你?[帮给替]我[整写列拟理弄捋汇总统算导]")
"""要给许书记汇报，帮我整一段"""
_ONLY_FOR_WHOM = phrase(
    f"[发给]我[^。]*[，。 ][^，。]{{0,5}}(?:给|报|交给?|我[再好]?[发转]给?){NAME}(?:看|过目|汇报)?[的。]*$"
    f"|(?:列|汇总|整理)(?:一|{NUMBER})?下[，。 ][我好要]*[给跟向]{NAME}(?:交班|交接|汇报)用?[的。]*$"
)
"""汇总一下发我，下午给许书记"""
_ORDER = phrase(f"[那你]*[让叫喊](?P<who>{NAME})(?P<words>[^，。了]*[前内]把[^了]+)")
_OTHERS_SAY = phrase("(?:[，。 ][^，。 跟和给对你您]{0,5}(?:同志|他们|人家|社区)|[听据])说")
_HAVE_IT_LOGGED = phrase("(?:[帮给替]我|你给|能不能给?)[登记][上一]下?[吧啊。]*$")
_IS_TO_BE_HANDED_IN = phrase("^(?!.*(?:告|说|讲|让|叫)).*整改.*[，。 ](?:报上去|提交验收)吧?。?$")
_TELLS = phrase("告|说|讲|问|通知|提醒|[让叫请]")
_THEIR_SECRETARIES = phrase(f"的支部[，。 ][^，。]{{0,8}}{NAME}")
"""党课没上的支部，提醒一下书记: not the speaker's own."""
_ONLY_ASKS = phrase(
    "[你您我他她俩们那就也还再去来给跟和同帮替代的吧呀啊哈呗嘛么噻呢，。？！ 一下声句个儿]|说|讲|问|告诉|转告?|[带捎]话?|提醒?|麻烦|咋|没|挨|两|催|能|不$|可以|行了?|好了?"
)
"""Words made of nothing else are the request, and not what is to be passed on."""
_HAVE_HIM = phrase("(?:^|(?<=[，。 ]))(?:[让叫喊请]|要求?)[他她](?![们俩的])")
_HIS_AT_FIRST = phrase("^[他她](?=的)")
_HAVE_THEM = phrase("^[让叫喊请][他她][们俩]俩?(?!的)")
_HAD_A_TALK = phrase(
    f"(?:^|我|{DAY})[跟和找同与][^。]{{0,8}}{NAME}[^。]{{0,16}}(?:[聊谈](?:了|过|心[，。])|说[了过])"
)
_IS_TO_BE_TOLD = phrase("告|通知|提醒(?![他她]向)|[让叫请催]|[说讲问].?[声下]|[带捎].?话")
_ASKS_WHETHER_TO = phrase(
    "^[^，。：]{0,3}(?:要不要|用不用|需不需要|是不是还?[得要])(?:再|另外|当面)*(?:[跟和给向]|告诉)[^，。：]{0,12}$"
)


def passed_on(said: Said, read: Understanding, part: Callable[[str], Understanding]) -> Understanding | None:
    """None where it is a deed that reaches him anyhow, or there is nothing to tell.

    Args:
        said: with every word, also of courtesy.
        part: how some words are read by themselves.
    """
    if _ASKS_WHETHER_TO.search(said.words) or (
        said.has(_HAD_A_TALK) and not _IS_TO_BE_TOLD.search(said.words)
    ):
        return None
    if forwarded(said.words) or WORDS in read.readings[0].slots:
        return None
    if (
        said.says(Cue.IS_A_VERDICT)
        or said.says(Cue.HE_ASKS_HIMSELF)
        or read.readings[0].slots.get("what") == "by_proxy"
        or (read.readings[0].slots.get("what") == "branches" and said.has(_THEIR_SECRETARIES))
    ):
        return None
    if (said.speaker.offices and signed_in(said)) or _IS_TO_BE_HANDED_IN.search(said.words):
        return None
    if (to_whom := _to_whom(said, read)) is not None:
        return to_whom
    dictated = _dictated(said) or _unmistakable(said)
    if dictated is not None:
        return None if _is_his_own(said, read) else Understanding((dictated,))
    whom = addressed(said) if is_weighed(said) and not _APOLOGISES.search(said.words) else None
    is_meant = whom is not None and whom.weight > (AT_A_LOSS if _is_unclear(read) else CLEARLY)
    place = words_for(lettered(said), whom.place) if whom is not None and is_meant else None
    if (
        whom is None
        or place is None
        or (_HAVE_IT_LOGGED.search(said.words) and not _TELLS.search(_OTHERS_SAY.sub("", said.words)))
    ):
        return None
    if (
        said.has(_SPEAKS_TO_NOBODY)
        or _NOT_TO_HIM.search(said.text, 0, whom.place.start)
        or said.has(_HAS_ASKED_HIM)
    ):
        return None
    place = _to_its_end(said, whom, _from_its_start(said, place), read, part)
    start, end = place.start, place.end
    word = reading(Intent.NOTIFY, **{WORDS: _words(said, place)}, **whom.slots)
    if _IS_FOR_THE_BOT.match(word.slots.get(WORDS, "")) and not _is_unclear(read):
        return None
    if said.has(_ONLY_FOR_WHOM) and not _TELLS.search(said.words):
        return None
    if _ARE_FOR_NOBODY.match(word.slots.get(WORDS, "")):
        return None
    if WORDS not in word.slots:  # they are asked for
        is_asked = whom.slots[TO] == PASSED_ON and whom.weight > 0 and read.readings[0].intent is Intent.OTHER
        return Understanding((word,)) if is_asked and read.readings[0].slots.get("kind") != "late" else None
    beside = _beside_it(said, whom, start, end, read, part)
    if beside is not None:
        return _with(beside, word, said)
    has_its_way = _is_his_own(said, read) or _says_no_more(said.part(said.text[start:end]), whom, read)
    return None if has_its_way else Understanding((_with_its_occasion(said, whom, place, word),))


_ARE_FOR_NOBODY = phrase("了|计(?![划算分])|道(?![歉个声理谢])|(?:[嗯好行]，)?等我$|我?[打写说]错了$")
"""The second half of a word that was cut in two (回话了, 知道); or all that is left is said to the bot."""
_NOT_TO_HIM = phrase(f"{DO_NOT_TELL}$")
_HAS_ASKED_HIM = phrase(
    f"^[^告催让叫问]*问[了过](?:(?:一|{NUMBER})?下)?{NAME}(?!.*(?:告|[跟和给][^，。]{{1,3}}[说讲]|问|通知|提醒|[催让叫]|[带捎].?话))"
)
"""我问了一下刘洋，他说…: that is over."""
_SPEAKS_TO_NOBODY = phrase(
    f"^(?:{DAY}|{PART}|{TIME})+召?开{EVENT}[， ](?:在|地点)[^，。 ]+[室厅庭]。?$|^{NAME}是(?!不|.*(?:[告问说讲催]|通知|提醒))"
)
"""The 党员 of 支部党员大会 are not spoken to, nor he of whom it is said what he is."""
_ITS_OCCASION = phrase(
    f"(?:还有|另外|对了|，)*(?P<what>(?=[^我不没]*$).*(?:{DAY}|{TIME}).*?)[，。 ]+(?:麻烦|请|你|[帮替]我|帮忙)*(?:问{{1,2}}|问.下|通知.?下?|告诉)"
)


_ITS_QUESTION = phrase(f"(?P<what>[^你？]{{4,}}？) ?你?[帮替]我问(?:问|(?:一|{NUMBER})?下)")
"""二组开没开？你帮我问一下陈立，让他回话"""


def _with_its_occasion(said: Said, whom: Addressed, place: Stretch, word: Reading) -> Reading:
    """周六九点去社区普法，帮我问问大家谁能去: without the first half nobody would know what he is asked."""
    head = said.text[: whom.place.start]
    if whom.place.start < place.start and (asked := _ITS_QUESTION.fullmatch(head)):
        return Reading(word.intent, {**word.slots, WORDS: f"{said.plain(asked['what'])}{word.slots[WORDS]}"})
    found = _ITS_OCCASION.fullmatch(head.replace("帮我", "帮忙")) if whom.place.start < place.start else None
    if found is None or whom.slots[TO] == PASSED_ON or re.search(DAY, said.text[place.start : place.end]):
        return word
    return Reading(word.intent, {**word.slots, WORDS: f"{said.plain(found['what'])}，{word.slots[WORDS]}"})


_RIGHT_BEHIND_HIM = phrase(f"(?:告诉|转告){NAME}(?!同志)([一-鿿]+)，")


def _from_its_start(said: Said, place: Stretch) -> Stretch:
    """告诉李娜这事别声张，…: the first clause is for her, too."""
    found = _RIGHT_BEHIND_HIM.fullmatch(said.text, 0, place.start)
    return Stretch(found.start(1), place.end) if found and len(_ONLY_ASKS.sub("", found[1])) > 2 else place


def _to_its_end(
    said: Said, whom: Addressed, place: Stretch, read: Understanding, part: Callable[[str], Understanding]
) -> Stretch:
    """A reason or a consequence that follows is part of it: a word that is cut short says something else."""
    rest = said.text[place.end :]
    goes_on = whom.place.start < place.start and _GOES_ON.fullmatch(rest) is not None
    is_apart = goes_on and _beside_it(said, whom, place.start, place.end, read, part) is not None
    return Stretch(place.start, len(said.text)) if goes_on and not is_apart else place


_GOES_ON = phrase(
    "[， ]+(?:不然|否则|要不|免得|省得|因为|以免|所以|建议|我的意见|希望|最好)[^你您]+|[， ]+(?:还有|另外)你的[^帮]+"
)


def to_pass_on(said: Said) -> str:
    """Of what is known to be for somebody."""
    whom = addressed(said) if is_weighed(said) else None
    place = words_for(lettered(said), whom.place) if whom is not None else None
    return _words(said, place) if place is not None else ""


def _words(said: Said, place: Stretch) -> str:
    words = without_asides(said.plain(said.text[place.start : place.end]))
    words = words.removesuffix("吗") if _CAN_YOU.match(said.words) else words
    return to_him(words) if len(words) >= ENOUGH - 1 and len(_ONLY_ASKS.sub("", words)) > 1 else ""


def without_asides(words: str) -> str:
    return _BESIDE.sub("", _WHY_NOT_HIMSELF.sub("", words))


def to_him(words: str) -> str:
    """He is spoken to, and not of."""
    words = _HIS_AT_FIRST.sub("您", words) if _HAVE_HIM.search(words) else words
    return _HAVE_THEM.sub("请你们", _HAVE_HIM.sub("请您", without_numbers(words)))


def _dictated(said: Said) -> Reading | None:
    """What stands behind the colon goes out as it is. Without words they are asked for."""
    found = _DICTATED.match(said.text) or _GO_AND_TELL.fullmatch(said.text)
    people = said.part(found["who"]).known() if found else []
    if (
        not found
        or not people
        or said.speaker in people
        or len(people) != len(said.aside().named(found["who"]))
    ):
        return None
    words = said.plain(found["words"] or "")
    return reading(Intent.NOTIFY, **{WORDS: to_him(words), TO: PASSED_ON}, names=[one.name for one in people])


_TO_SOMEBODY = phrase(
    "(?:请|麻烦|你|[帮替]我)*(?:给[一-鿿][姐哥叔姨])?[带捎][个句]话[，： ]+(?P<words>.{4,})"
)


_TO_ONE_OF_THEM = phrase(
    f"(?:请|麻烦|你|[帮替]我)*(?:[跟给和]({NAME})[说讲].?[声下]|(?:转告|告诉)({NAME}))[，： ]+(?P<words>.{{4,}})"
)


def _for_one_of_several(said: Said) -> str:
    """跟张庭长说一声，…, where the roster does not tell who that is."""
    found = _TO_ONE_OF_THEM.fullmatch(said.text)
    is_unclear = found is not None and said.marks.value(found[1] or found[2]).person is None
    return said.plain(found["words"]).rstrip("。") if found and is_unclear else ""


def _to_whom(said: Said, read: Understanding) -> Understanding | None:
    """帮我给芳姐带个话，…: the words are kept while he is asked who that is."""
    words = _for_one_of_several(said) if read.readings[0].intent not in WRITES else ""
    may_be = read.readings[0].slots.get("what") == "relay" or read.readings[0].intent is Intent.OTHER
    found = _TO_SOMEBODY.fullmatch(said.words) if may_be else None
    words = words or (found["words"] if found and said.first(NAME) is None else "")
    if not words:
        return None
    word = reading(Intent.NOTIFY, **{WORDS: without_numbers(words), TO: PASSED_ON})
    asked = Asked("请问转告给谁？请说名册上的姓名。", name_into=f"转告{BLANK}：{word.slots[WORDS]}")
    return Understanding((word,), asked)


def _unmistakable(said: Said) -> Reading | None:
    """党费转给李娜了，帮我跟她说一声, where he is named within the word; 让王芳30号前把党费收齐登上."""
    order = _ORDER.fullmatch(said.text) if said.speaker.offices and not said.asks else None
    found = (
        order
        or _THIS_TO_HIM.fullmatch(said.text)
        or _ASK_HIM.fullmatch(said.text)
        or _OF_HIM.fullmatch(said.text)
    )
    people = said.part(found.groupdict().get("who") or found["words"]).known() if found else []
    if not found or len(people) != 1 or said.speaker in people:
        return None
    words = "请您" * bool(order) + to_him(said.plain(found["words"]))
    return reading(Intent.NOTIFY, **{WORDS: words, TO: PASSED_ON}, names=[people[0].name])


def _is_unclear(read: Understanding) -> bool:
    first = read.readings[0]
    return (
        read.asked is not None or read.sure is not Sure.QUITE or first.intent in (Intent.OTHER, Intent.HELP)
    )


# ---------------------------------------------------------------------- what has a way of its own

_ASKS_FOR_LEAVE = phrase("我[^，。]*请.{0,2}假|请个.?假")
_HAS_DONE_IT = phrase("[补学看到加][^，。]{0,3}[了完]|签到")
_HIS_OWN = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP})
_ANOTHER_IS_LATE = phrase(f"(?:^|[，。： ]){NAME}(?![，： ])[^我。]{{0,10}}[晚迟]")
_IN_SO_MANY_WORDS = phrase("：")


def _is_his_own(said: Said, read: Understanding) -> bool:
    """These are recorded, and not merely told."""
    first = read.readings[0]
    if first.slots.get("kind") == "late":
        return not said.has(_ANOTHER_IS_LATE) and not said.has(_IN_SO_MANY_WORDS)
    if any(one.intent is Intent.LEAVE for one in read.readings):
        return read.asked is None or _ASKS_FOR_LEAVE.search(said.words) is not None
    is_done = read.asked is None and _HAS_DONE_IT.search(said.words) is not None
    return is_done and not _HIS_OWN.isdisjoint(one.intent for one in read.readings)


_OF_THE_MEETING = phrase(
    f"{DAY}|{PART}|{TIME}|{EVENT}|[，。！ 的了要有在都吧啊哈]|别忘|记得|按时|准时|参加|开会?|召开|正常|照常|来|一下|抓紧|尽快|赶紧|谢谢"
)
_ANNOUNCED = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_OWED = {
    "leave": phrase("批|我的?假"), "check_in": phrase("签|卡"), "make_up": phrase("补"), "item": phrase("整改|签收|销号|问题"),
    "leaders": phrase("会.*[开登录补]|开.*会"), "pledge": phrase("诺"), "verifiers": phrase("验"), "inspectors": phrase("查"),
}  # fmt: skip
A_REMINDER = 14
"""Who says more than so many characters wants his own words to go out."""


def _says_no_more(words: Said, whom: Addressed, read: Understanding) -> bool:
    """Than the notice of a meeting would, or the reminder of what is owed."""
    first, to = read.readings[0], whom.slots[TO]
    if first.intent in _ANNOUNCED:
        return to != PASSED_ON and read.asked is None
    what = str(first.slots.get("what")) if first.intent is Intent.NOTIFY else ""
    if what in _OWED and "names" in first.slots and _BEGINS_WITH_A_NAME.match(words.text):
        return True  # 给孙涛 高翔 张明发个提醒: the row was cut in two
    owed = _OWED.values() if what == "event" and to == PASSED_ON else [_OWED[what]] if what in _OWED else []
    if owed and words.words.endswith("的话"):
        return True  # 还没签收的话，催一下刘伟: that is when to remind, and nothing to be told
    if read.asked is None and len(words.text) <= A_REMINDER and any(one.search(words.words) for one in owed):
        return what != "event" or _URGES.search(words.source) is not None
    of_all = to in (ALL, "group")
    text = words.text.replace(to_be_said(words.words), "") if of_all else words.text
    return what == "event" and len(_OF_THE_MEETING.sub("", text)) < (ENOUGH if of_all else 2)


_BEGINS_WITH_A_NAME = phrase(NAME)
_URGES = phrase("提醒|催")

# ---------------------------------------------------------------------- a matter beside it

_AND = "另外|另|再|然后|顺便|还有|完了|同时|对了|之后|以后|并且?|也"
_LEADS_TO_IT = phrase(
    f"[，。； ]*(?P<and>(?:(?:{_AND})[，： ]?)*)(?:[你您请就再]|麻烦|[帮替]我|帮忙|单独|顺便)*(?:[跟给和向同对让叫喊问发]|告诉|转告|通知|提醒|一?下)*$"
)
_FOLLOWS_IT = phrase(f"^[，。； ]*(?P<and>(?:(?:{_AND})[，： ]?)*)")
_NO_MATTER = frozenset(
    {Intent.OTHER, Intent.HELP, Intent.NOTIFY, Intent.CANCEL, Intent.CONFIRM, Intent.AMEND}
)


def _beside_it(
    said: Said,
    whom: Addressed,
    start: int,
    end: int,
    whole: Understanding,
    part: Callable[[str], Understanding],
) -> PartSaid | None:
    """What is said before the request, or behind its words, where that is plainly a matter of its own."""
    head, tail = (
        said.text[: min(whom.place.start, start)],
        said.text[end:] if whom.place.start < start else "",
    )
    known = {one.intent for one in whole.readings}
    for text, edge in ((head, _LEADS_TO_IT), (tail, _FOLLOWS_IT)):
        joint = edge.search(text)
        words = said.plain(edge.sub("", text, 1))
        alone = part(words) if len(words) > ENOUGH else None
        if alone is None or alone.sure is not Sure.QUITE or alone.readings[0].intent in _NO_MATTER:
            continue
        intents = {one.intent for one in alone.readings}
        unasked = alone.asked is None and bool(intents & WRITES - CARDS)
        is_joined = joint is not None and bool(joint["and"])
        if (intents <= known and (is_joined or intents <= WRITES)) or (is_joined and not unasked):
            return PartSaid(words, alone)
    return None


_THEIR_MEETING = {"committee_meeting": "committee", "group_meeting": "group"}


def _with(beside: PartSaid, word: Reading, said: Said) -> Understanding:
    """One thing at most waits: two cards are one."""
    first = beside.understanding
    sittings = {(one.intent, one.slots.get("date"), one.slots.get("time")) for one in first.readings}
    is_a_plan = [one[0] for one in sittings] == [Intent.PLAN_MEETING]  # two may be held as one
    invited = _THEIR_MEETING.get(first.readings[0].slots.get("event", ""), ALL)
    if is_a_plan and word.slots[TO] in (ALL, invited):  # it goes with the invitation
        told = {"notify": True, "note": word.slots[WORDS]}
        plans = (Reading(one.intent, {SAID: beside.text, **one.slots, **told}) for one in first.readings)
        return Understanding(tuple(plans), first.asked)
    if first.asked is not None or not CARDS.isdisjoint(one.intent for one in first.readings):
        cards = (Reading(one.intent, {SAID: beside.text, **one.slots}) for one in first.readings)
        return Understanding((*cards, word), first.asked)
    rest = PartSaid(said.words.replace(beside.text, "").strip("，。； "), Understanding((word,)))
    return Understanding((*first.readings, word), None, (beside, rest))
