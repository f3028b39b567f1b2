"""补学看了一半; 2号改好了我再报; 书记让我找高翔谈谈: the deed is named, and has not been done [decision 53]."""

import re
from datetime import timedelta

from bot.language.choice import unreal
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense, monday
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.leave_days import is_one_stretch

NOT_YET, NO_LEAVE_NEEDED, GIVEN_UP = "not yet", "no leave needed", "given up"
_UNFINISHED = "还?没有?(?:[看学补读弄])完|(?:[看学补读]|完成)了?[一大小]半(?![天年])|快[看学补读]?完了|还[剩差](?:一半|一点|一些|一截)"
_BEGUN = "[看学补读]了一?[小大]?部分。?$|[看学补读]了第[一二1][篇章节集讲]，还[有剩差]|开始补[学课]?了。?$"
_TOLD_TO_MAKE_UP = (
    f"^(?!.*[完好]了)(?:我?[又还也]?[该要得]|[^，。你]*(?:[让叫催]|通知|提醒)(?:我|{NAME}))补[学课]?了。?$"
)
_ONLY_FETCHED = "(?:材料|视频|课件|链接)我?(?:已经?|刚)?(?:下载|收到|拿到|领|打印)[好完]?了。?$"
_SOON = f"(?:{DAY}|{PART}|{PERIOD}|马上|一会儿?|很快)就(?:能|可以)?(?:整改|改|弄|补)[好完]"
_THEN = "[好完齐]了?(?:[之以]?后)?[，]?我?(?:再(?:[报交]|提交|[跟和给告]|说)|就?告诉你|就?[跟和]你[说讲])"
_TOLD_TO = "(?:[让叫喊要催]|提醒|安排)我[^，。 了过]*[谈聊][^，。 了过完]*$"
_UNDER_WAY = f"(?:在|开始|安排|着手)整改了?。?$|在[改弄]了?。?$|(?:{DAY}|{PERIOD})能[改弄][好完]。?$|[改弄补做]了(?:一|{NUMBER})(?:[大小]?半|成)|[改弄补做]了{NUMBER}。?$|完[了成]+(?:一半|{NUMBER}(?:%|半))|完成的?(?:时间|期限)[是为定]|，?[让叫]{NAME}整?改[好完]了?，?(?:报|告诉|跟我)"
_IS_DUE = f"安排人|谈[心话]+就辛苦|^我?(?:还?[该得]|想|还欠)[^了过，。 ]*(?:[谈聊][^了过，。 ]*)了?。?$|^{NAME}(?:想|要求?)[^了过，。 ]*[谈聊][^了过，。 ]*$"
_SEEN = f"(?:看[到见]|听[说见到]|撞见){NAME}[跟和与找同]{NAME}"
_SHARED_OUT = f"^(?!.*[了过完的]).*(?:我来[谈聊]|^先[跟和找][^，。]*[谈聊].?吧|(?:^|[，。 {NAME[1:-1]}])[让请叫]{NAME}[^，。]*[谈聊])"
_NOT_DONE = {
    Intent.MAKE_UP: phrase(f"{_UNFINISHED}|{_BEGUN}|{_TOLD_TO_MAKE_UP}|{_ONLY_FETCHED}"),
    Intent.SUBMIT_ITEM: phrase(f"^[^，。]*(?:{_SOON}|{_THEN}|{_UNDER_WAY})[^{ITEM[1:-1]}]*$"),
    Intent.LOG_TALK: phrase(f"^[^了过]*(?:{_TOLD_TO})|{_SEEN}[^我]*$|{_IS_DUE}|{_SHARED_OUT}"),
}
_HE_WILL_TELL = phrase(
    "[好完齐]了(?:[之以]?后)?我?(?:[再就]?(?:告诉|[跟和])[你您][说讲]?|再[说报登]记?)[啊哈吧。]*$"
)
_PROMISED = {
    Intent.CHECK_IN: phrase("^[^签]*到了?[^，。签]{0,4}再(?:[跟和给]你[说讲]|找你)?签到?[啊哈吧。]*$"),
    Intent.LOG_DUES: phrase(
        f"^[^差没欠]*(?:{_HE_WILL_TELL.pattern}|快收[齐完]|[能会该]收[齐完]|该[交收]了|开始收)"
    ),
    Intent.LOG_ACTIVITY: phrase(
        "^(?!.*(?:参加了|去了|做了|[改换][成为去]|小时|钟头)).*(?:推迟了|取消了|改期了?|报名的有|商量了?一?下|课件)[^，。]*。?$|^[^，。了]*还没有?[承践评]诺。?$"
    ),
    Intent.MAKE_UP: phrase(
        "(?:就能|(?<![家料到完后来班])马上就?|差一?点儿?就?|再有[^，。]{2,5}就能?|快要)[看学补读]完了?(?:[啊哈。]*$|，还[剩差])|差不多[看学补读]完了，还[剩差有][^，。]{0,3}[页章节集]|"
        "^那我[就去来]*补学?[吧啊。]*$|"
        f"{_HE_WILL_TELL.pattern}|^[^了过]*(?:下周|回头|改天)再?补上?。?$|^[^了过完已]*(?:准备|打算)(?![^，。补学看]*[交写])[^了过完已]*$"
    ),
    Intent.LOG_STUDY: phrase(
        f"{_HE_WILL_TELL.pattern}|^(?:[^了过完已，。]*打算[^了过完已]*|我?准备(?!考)[^了过完已，。]*自学[^了过完已，。]*)$"
    ),
    Intent.LOG_TALK: phrase(
        "^下下?个?(?:周|月|星期|礼拜)(?![一二三四五六日天])[^了过]*$|^[^了过，]*约(?:的是?|了|好了?|在)(?:[明后]天|下个?(?:周|星期|礼拜))[^了过，]*$"
    ),
    Intent.SUBMIT_ITEM: phrase(
        "^[^，。了已]*(?:[明后]天|下个?(?:周|星期|礼拜).?|月底)(?:之?前|就|能|可以|一定|保证)*(?:整改|改|弄|补)?(?:完成|完毕|完|好|到位)。?$"
    ),
}
_GOES_TO_DO = phrase(f"^我?们?{DAY}{PART}?我?们?要?[去到][^，。 ]*[做当搞参][^，。 ]*。?$")
"""周六去社区做志愿者"""
_WITH_SOMEBODY = phrase(f"{NAME}.*[谈聊]")
_WAS_NOT_HELD = phrase("(?!.*[补我自])[^，。]*没有?[学开搞]成?[，。 ].*(?:冲掉|冲了|取消|放假|停).*")
_DONE_ALL_THE_SAME = phrase("(?<![快没有])[看学补读]完了|[补看学]完[，。 ]|补[上好齐]了|[登记]")
_ONLY_MEANT_TO = phrase(
    "本来(?:想|打算|准备)请个?假.*[，。 ]我?就?不请了[哈啊。]*$|照常参加，不[必用][替给帮]我请假。?$"
)
_FROM_THAT_DAYS_MEETING = phrase(f"{DAY}{PART}?(?:的|那个)会[^，。]{{0,4}}请个?假")
"""周三的会请假，周五学习能来: the session that is named is the one that he comes to."""
_COMES = phrase(
    f"假[，。 ]{PART}就?回?来。?$|[，。 ](?:{PART})?(?:(?:回来|照常|正常|能|可以)(?:参加|来){EVENT}|的?{EVENT}我?(?:不影响|不耽误|误不了|能来|照常|能参加))[^，。不]*。?$"
)


def without_what_is_still_to_do(said: Said, found: list[Reading]) -> list[Reading]:
    """Of a message about one thing; what is left of it is a remark."""
    if not found and _PROMISED[Intent.LOG_TALK].search(said.words) and said.has(_WITH_SOMEBODY):
        said.questions.clear()
        return [Reading(Intent.OTHER, {"kind": NOT_YET})]
    if not found and not said.questions and _HE_WILL_TELL.search(said.words) and "学" in said.words:
        return [Reading(Intent.OTHER, {"kind": NOT_YET})]
    if not found or any(one != found[0] for one in found):
        return found
    one = found[0]
    if one.intent is Intent.LEAVE and _is_away_before_it(said) and said.has(_FROM_THAT_DAYS_MEETING):
        return [Reading(one.intent, {name: value for name, value in one.slots.items() if name != "event"})]
    if one.intent is Intent.LEAVE and (_is_away_before_it(said) or _ONLY_MEANT_TO.search(said.words)):
        said.questions.clear()
        return [Reading(Intent.OTHER, {"kind": NO_LEAVE_NEEDED})]
    if (
        one.intent is Intent.MAKE_UP
        and said.speaker.offices
        and _WAS_NOT_HELD.fullmatch(said.words)
        and "date" in one.slots
    ):
        said.questions.clear()
        return [
            Reading(Intent.OTHER, {"kind": "not held", "date": one.slots["date"], "event": "friday_study"})
        ]
    if one.intent not in unreal.REPORTS and unreal.is_unreal(said, one.intent):
        said.questions.clear()
        return [Reading(Intent.OTHER, {"kind": "remark" if one.intent is Intent.ADD_FINDING else GIVEN_UP})]
    is_promised = one.intent in _PROMISED and _PROMISED[one.intent].search(said.words)
    if (
        is_promised
        or (one.intent in unreal.REPORTS and unreal.is_unreal(said, one.intent))
        or (one.intent is Intent.LOG_ACTIVITY and _goes_there_soon(said))
    ):
        said.questions.clear()
        return [Reading(Intent.OTHER, {"kind": NOT_YET})]
    undone = _NOT_DONE.get(one.intent)
    if undone is None or not (
        said.has(undone) or (one.intent is Intent.MAKE_UP and undone.search(said.words))
    ):
        return found
    if (one.intent is Intent.MAKE_UP and said.has(_DONE_ALL_THE_SAME)) or _was_done_by_then(said):
        return found
    said.questions.clear()
    return [Reading(Intent.OTHER, {"kind": NOT_YET})]


_BY_THEN = phrase(f"({DAY}|{PERIOD}){PART}?就(?:整改|改|弄|补)[好完]成?了")


def _was_done_by_then(said: Said) -> bool:
    """昨天就改好了 is over; 明天就改好了 is a promise."""
    found = _BY_THEN.search(said.text)
    if found is None:
        return False
    when = said.part(found[1]).aside()
    day, span = when.glance(Tense.FUTURE), when.span(Tense.FUTURE)
    return day < said.today if day else span is not None and span["to"] < str(said.today)


def _goes_there_soon(said: Said) -> bool:
    """By its weekday alone: a date of last spring is entered late."""
    return said.has(_GOES_TO_DO) and all(one.weekday for one in said.values(DAY)) and may_lie_ahead(said)


def as_one_leave(said: Said, found: list[Reading]) -> list[Reading]:
    """请假到8号，11号回来上班: the day on which he is back is no second end."""
    begin_alike = (
        len(found) == 2 and "from" in found[0].slots and found[0].slots["from"] == found[1].slots.get("from")
    )
    return found[:1] if begin_alike and is_one_stretch(said) else found


_STAYS = phrase(f"({EVENT})(?:就|先|还是?|暂时)*(?:不用?取消|别取消|照[常旧]|不[变动改]|[还要]开)")


def without_what_stays(said: Said, found: list[Reading]) -> list[Reading]:
    """支委会不开了，主题党日不取消: of several meetings, not the one that is to be held as it was planned."""
    staying = {said.marks.value(one).event for one in _STAYS.findall(said.text)} if len(found) > 1 else set()
    rest = [
        one
        for one in found
        if one.intent is not Intent.CANCEL_MEETING or one.slots.get("event") not in staying
    ]
    return rest or found


def _is_away_before_it(said: Said) -> bool:
    """明天上午请假去医院，下午学习能来: that leave is from his work."""
    return said.has(_COMES) and len(re.findall(EVENT, said.text)) < 2 and len(re.findall(DAY, said.text)) < 2


_HAS_TALKED = phrase(
    f"(?:[谈聊]|交流|沟通)[^，。]{{0,3}}[了过完]|(?<!约)(?<!好)了[^，。]{{0,4}}[谈聊]|[登记]|{LENGTH}"
)
_HAS_STUDIED = phrase("[了过完已登记昨]")
_NOT_TALKED = phrase("约|打算|准备(?![。情工]|$)|要[找跟和]|不在|没在|没(?:找到|见[到着]|谈|碰[到上])")
_MEANS_TO_TALK = phrase("^[^，。]*(?:谈一?谈|聊一?聊|[谈聊]一下)心?吧?。?$")
_LATER_TODAY = {"下午": 13, "晚上": 17, "今晚": 17, "下班": 16}


_OF_SOMETHING_ELSE = phrase(f"(?<=谈[心话])(?:{NUMBER}次)?，(?:(?:[说谈聊]的|内容|主要)是|{NAME}那边).*")
"""What it was about; whom he has yet to see."""


def _came_to_no_talk(said: Said) -> bool:
    return _NOT_TALKED.search(_OF_SOMETHING_ELSE.sub("", said.text)) is not None


def is_later_today(said: Said, words: str) -> bool:
    return any(part in words and said.at.hour < hour for part, hour in _LATER_TODAY.items())


def is_still_ahead(said: Said, one: Reading) -> bool:
    """下午找肖浩然谈心, said in the morning; 昨天找他谈话他不在."""
    is_a_talk = one.intent is Intent.LOG_TALK
    if said.has(_HAS_TALKED) if is_a_talk else _HAS_STUDIED.search(said.source):
        return False
    is_of_today = said.glance(Tense.PAST) in (None, said.today) or "今晚" in said.words
    is_ahead = is_of_today and is_later_today(said, said.words)
    return is_ahead or (is_a_talk and (_came_to_no_talk(said) or (is_of_today and said.has(_MEANS_TO_TALK))))


_HAS_BEEN_DONE = phrase("(?<![不为除])了|已|过(?![几两一])|[好换改新交]的|完毕|全部")
_HANDS_IN = phrase("[交报][吧。，]*$")
"""That is what he is doing now with the others, so of this one it is still to come."""
_A_TIME = phrase(f"{DAY}|{PERIOD}")
_ONLY_SO_FAR = phrase(
    f"(?:[改弄补做]|完成)了(?:一|{NUMBER})(?:[大小]?半|成)多?了?(?:$|[，。； ](?!.*(?:[完好齐]了|已)))"
)
WITHIN_SIGHT = timedelta(days=45)


def is_only_promised(said: Said) -> bool:
    """剩下两个下周交; 公开栏周一更新: of a time to come, and no word tells that it has been."""
    if said.has(_ONLY_SO_FAR):
        return True
    if not said.has(_A_TIME) or _HAS_BEEN_DONE.search(said.words):
        return False
    if (day := said.glance(Tense.FUTURE)) is not None:
        past = said.glance(Tense.PAST) or day
        is_earlier_this_week = monday(said.today) <= past <= said.today and not _HANDS_IN.search(said.words)
        return said.today < day <= said.today + WITHIN_SIGHT and not is_earlier_this_week
    return any(one.shift is not None and one.shift > 0 for one in said.values(PERIOD))


_MAY_HAVE_BEEN = phrase("[了过完已的登记补上]")


def may_lie_ahead(said: Said) -> bool:
    """周五和张明谈心, said on a Thursday: nothing tells that it has been, and the day to come is the nearer."""
    if _MAY_HAVE_BEEN.search(said.words) or said.first(LENGTH) is not None:
        return False
    past, ahead = said.glance(Tense.PAST), said.glance(Tense.FUTURE)
    if past is None or ahead is None:
        return said.words.startswith("找")
    return past < said.today < ahead and ahead - said.today < said.today - past
