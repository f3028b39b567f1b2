"""What is said in the very words that stand for it, whatever the rest of the sentence resembles."""

from bot.language.choice.kinds import leaves_early
from bot.language.choice.offering import shall_i
from bot.language.exactly.addressing import TO
from bot.language.exactly.gists import GIST
from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import WRITES, Asked, Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART
from bot.language.marking.mood import asks, is_to_whoever
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.slots.own import own_state

_GO = "(?:[要用得](?:不[要用])?|需要?不需要)(?:去|参加)"
_MUST_GO = phrase(
    f"(?:{EVENT}|那个?会)[^。假补]{{0,6}}(?:有我[没吗不]|我不用[去来]的?[吧吗]|我去不去|(?:要不要|用不用|[要用])我(?:去|参加)|我?还?[要用](?:去|参加)不[要用]?|我[^，。假补]{{0,2}}{_GO})|^我不是[^，。]{{2,4}}，{EVENT}[也还]{_GO}"
    f"|(?:{EVENT}|{DAY}的?那个)我?(?:必须|一定要|非得)(?:去|参加)[吗么不]"
    f"|{EVENT}，我(?:是|一|{NUMBER})[^。假补]{{2,12}}?[也还]?{_GO}+[吗不么嘛啊]?[？。]?$"
)
_OR_NOT = phrase("(?:去|参加)不(?:[要用]|$)|不用[去来]的?吧")
_HAS_IT_BEEN_GRANTED = phrase("假[^，。]{0,2}[准批]了[吧吗没]")


def in_so_many_words(said: Said, read: Understanding) -> Understanding | None:
    if len(read.readings) != 1:
        return _whether_he_must_ask_again(said, read) if _only_asks_about_leave(said, read) else None
    found = _on_paper_too(said) or _whether_he_must_go(said, read) or _whether_granted(said, read)
    return (
        found
        or _taken_back(said, read)
        or _whether_he_must_ask_again(said, read)
        or _forgot_to_sign(said, read)
        or _for_somebody_unknown(said, read)
        or _came_after_all(said)
        or _leaves_early(said, read)
        or _and_whether_made_up(said, read)
        or _to_all(said, read)
        or _who_is_often_away(said)
        or _what_waits_for_him(said, read)
        or _whether_put_right(said)
        or _pledges_urged(said, read)
        or _no_leave(said, read)
        or _how_many_can_come(said)
        or _what_one_lacks(said)
        or _whether_handed_in(said)
        or _studied_for_how_long(said, read)
    )


_ONLY_THAT_HE_STUDIED = phrase(
    f"(?:我|{DAY}|{PART}|在家)+(?:自学了|自己学了)。?|(?:帮我|给我)?(?:登记|记)(?:{NUMBER}?下|个)?(?:{DAY}的?)?自学。?"
)


def _studied_for_how_long(said: Said, read: Understanding) -> Understanding | None:
    """我昨天自学了: it is plain what he wants, and what lacks."""
    is_unclear = read.asked is not None or read.readings[0].intent in (Intent.OTHER, Intent.HELP)
    day = said.glance(Tense.PAST) or said.today
    if not is_unclear or day > said.today or not _ONLY_THAT_HE_STUDIED.fullmatch(said.text):
        return None
    return Understanding((reading(Intent.LOG_STUDY, date=day, alone=True),), Asked("请问学了多长时间？"))


def _whether_he_must_go(said: Said, read: Understanding) -> Understanding | None:
    """支委会我用去不, 三点那会有我没: who is expected stands in the calendar, not in his record."""
    is_a_deed = read.asked is None and read.readings[0].intent in WRITES
    if is_a_deed or not said.has(_MUST_GO) or not (asks(said.words) or said.has(_OR_NOT)):
        return None
    past = said.glance(Tense.PAST)
    if past is not None and past < said.today and past == said.glance(Tense.FUTURE):
        return None
    today = {"from": str(said.today), "to": str(said.today)} if said.time() else None
    period = said.aside().span(Tense.FUTURE) or today
    return Understanding((reading(Intent.QUERY_CALENDAR, event=said.event_code(), period=period),))


_ON_PAPER = phrase("(?:用不用|要不要|需不需要|还[用要得])[^，。]{0,8}(?:纸|书面|写个?|交个?)[^，。]{0,3}假条")


def _on_paper_too(said: Said) -> Understanding | None:
    is_asked = said.puts_a_question and _ON_PAPER.search(said.words)
    return (
        Understanding((reading(Intent.QUERY_RULE, what="leave_on_paper", **{GIST: "leave_on_paper"}),))
        if is_asked
        else None
    )


def _whether_granted(said: Said, read: Understanding) -> Understanding | None:
    """后天的假准了吧, of somebody who grants none."""
    decides = read.readings[0].intent is Intent.APPROVE
    if (
        not decides
        or said.speaker.offices
        or said.speaker.roles
        or said.known()
        or not said.has(_HAS_IT_BEEN_GRANTED)
    ):
        return None
    return Understanding((reading(Intent.QUERY_OWN, what="leave"),))


_HOW_MANY_COME = phrase(
    "(?:[几多]少?个?人?|几位)(?:能|可以)(?:来|去|到|参加)|(?<![完好了高多])能(?:来|去|到|参加)(?:几个|多少)(?![分星])"
)


def _how_many_can_come(said: Said) -> Understanding | None:
    """明天学习还有几个人能参加: all who are due, but for those on leave."""
    if not said.speaker.offices or not _HOW_MANY_COME.search(said.words) or not said.asks:
        return None
    period = said.aside().span(Tense.FUTURE)
    of_ours = {
        "branch": said.speaker.branch,
        "group": said.group(),
        "event": said.event_code(),
        GIST: "can_come",
    }
    return Understanding((reading(Intent.QUERY_MISSING, what="can_come", period=period, **of_ours),))


_LACKS = phrase(f"[^，。]{{2,10}}?(?:{NUMBER}分)?还?(?:差|扣|丢|少)在哪[儿里]?了?[啊呢？。]*")


def _what_one_lacks(said: Said) -> Understanding | None:
    """志愿服务差在哪"""
    indicator = said.indicator() if _LACKS.fullmatch(said.text) else None
    if indicator is None:
        return None
    what = {"what": "one_indicator", GIST: "one_indicator"}
    return Understanding(
        (reading(Intent.QUERY_STANDING, branch=said.branch_name(), indicator=indicator, **what),)
    )


_HIS_SIDE = phrase(f"{NAME}(?:那边|他们)(?:提?交|报)上?来?了(?:没有?|吗)[啊？。]*")
_HANDED_IN = phrase(
    f"(?:{DAY}?刚?催[的过]+)?(?:{BRANCH}[、和跟， ]?)+都?(?:提?交|报)上?来?了(?:没有?|吗)[啊？。]*"
)


def _whether_handed_in(said: Said) -> Understanding | None:
    """十三、十九支部交了没有, asked by who waits for their rectification."""
    if said.speaker.roles and _HIS_SIDE.fullmatch(said.text) and (his := said.known()):
        return Understanding((reading(Intent.QUERY_ITEMS, branch=his[0].branch),))
    if not said.speaker.roles or not _HANDED_IN.fullmatch(said.text):
        return None
    return Understanding(tuple(reading(Intent.QUERY_ITEMS, branch=one) for one in branches_named(said)))


_OF_JOINING = phrase("^(?!.*(?:假|延期|异议)).*(?:转正|入党)")


def _no_leave(said: Said, read: Understanding) -> Understanding | None:
    """同意高翔转正 decides nothing that is decided here."""
    decides = read.readings[0].intent in (Intent.APPROVE, Intent.REFUSE) and said.has(_OF_JOINING)
    return Understanding((reading(Intent.HELP, what="beyond", **{GIST: "beyond"}),)) if decides else None


_TAKEN_BACK = phrase(
    "(?:取消|撤销)我?的?签到[吧。]*|(?:刚才)?[这那][条个次](?:不要记|别记|不用记|不算)了?[吧。]*"
)


_ASKS_NO_MORE = phrase("假(?:先|就|暂时|还是)*(?:别|不用?|甭)请了[吧啊。]*$")


def _taken_back(said: Said, read: Understanding) -> Understanding | None:
    of_leave = read.readings[0].intent is Intent.OTHER and not said.known() and said.has(_ASKS_NO_MORE)
    return Understanding((reading(Intent.REVOKE),)) if of_leave or _TAKEN_BACK.fullmatch(said.words) else None


_ASK_AGAIN = phrase("(?:还[要用得]|要不要|用不用|需不需要)(?:另外?|再|单独|重新|专门)+请一?[个次]?假")


def _only_asks_about_leave(said: Said, read: Understanding) -> bool:
    """下周休年假，学习还要另外请假吗: its one 请假 stands in the question."""
    intents = [one.intent for one in read.readings]
    return intents == [Intent.LEAVE, Intent.QUERY_RULE] and said.words.count("请") == 1


def _whether_he_must_ask_again(said: Said, read: Understanding) -> Understanding | None:
    """明天党员大会我还要另外请假不: he has leave, and wants to know how far it goes."""
    is_asked = said.has(_ASK_AGAIN) and (asks(said.words) or said.words.endswith("不"))
    is_a_deed = read.asked is None and read.readings[0].intent in WRITES
    if not is_asked or said.known() or (is_a_deed and not _only_asks_about_leave(said, read)):
        return None
    return Understanding((reading(Intent.QUERY_OWN, what="leave", period=said.aside().span(Tense.FUTURE)),))


_FORGOT_TO_SIGN = phrase("我(?:去|到|参加)了.*(?:忘了?|没)签到.*[给帮]我补")


def _forgot_to_sign(said: Said, read: Understanding) -> Understanding | None:
    """…我去了，忘了签到，老陈就坐我边上，能给我补上不: nobody is to sign in his place."""
    if read.readings[0].intent is not Intent.HELP or not _FORGOT_TO_SIGN.search(said.words):
        return None
    meant = reading(Intent.CHECK_IN, event=said.event_code(), date=said.glance(Tense.PAST))
    return Understanding((meant,), Asked(shall_i(meant)))


_SIGNS_FOR = phrase("^[给帮替](?![我俺咱忙签个下]|本人|自己)[^，。我俺]{2,8}签个?到")


def _for_somebody_unknown(said: Said, read: Understanding) -> Understanding | None:
    """帮小吴签个到, where there is none: it is not the speaker who has come."""
    if read.readings[0].intent is not Intent.CHECK_IN or said.known() or not _SIGNS_FOR.search(said.words):
        return None
    return Understanding((reading(Intent.OTHER, kind="whose check-in"),))


_CAME_AFTER_ALL = phrase(f"^{DAY}[^，。]*请[了过]假[^。没不]*(?:还是|又)(?:去|到|来|参加)了[的啊。]*$")


def _came_after_all(said: Said) -> Understanding | None:
    """昨天虽然请了假，后来我还是去了: his sign-in ends the leave."""
    on = said.glance(Tense.PAST) if said.has(_CAME_AFTER_ALL) and not said.known() else None
    meant = reading(Intent.CHECK_IN, event=said.event_code(), date=on)
    return Understanding((meant,), Asked(shall_i(meant))) if on is not None and on <= said.today else None


def _and_whether_made_up(said: Said, read: Understanding) -> Understanding | None:
    """请了几回假，有没有没补上的"""
    first, (before, _, last) = read.readings[0], said.words.rpartition("，")
    of_leave = first.intent is Intent.QUERY_OWN and first.slots.get("what") == "leave"
    is_second = of_leave and own_state(before) == "leave" and "没补" in last
    return Understanding((first, reading(Intent.QUERY_OWN, what="make_up"))) if is_second else None


def _leaves_early(said: Said, read: Understanding) -> Understanding | None:
    """我有急事先走了 asks for nothing that is to be done."""
    if read.readings[0].intent is Intent.CHECK_IN and read.asked is None and leaves_early(said.words):
        return Understanding((*read.readings, reading(Intent.OTHER, kind="early")))
    is_misread = read.readings[0].intent is Intent.QUERY_TODO and not said.asks and leaves_early(said.words)
    return Understanding((reading(Intent.OTHER, kind="early"),)) if is_misread else None


def _to_all(said: Said, read: Understanding) -> Understanding | None:
    """不能参加的请提前请假, of an officer: it is offered as a notice, unless it plans a meeting or is one already."""
    first = read.readings[0]
    is_taken = first.intent is Intent.NOTIFY and first.slots.get("what") != "leave"
    if not said.speaker.offices or said.asks or not is_to_whoever(said.text):
        return None
    if is_taken or first.intent not in (Intent.NOTIFY, Intent.OTHER, Intent.QUERY_RULE):
        return None
    return Understanding((reading(Intent.NOTIFY, what="event", **{TO: "all", WORDS: said.source}),))


_OFTEN_AWAY = phrase("(?:谁|哪[几些个位])[^，。]{0,6}(?:缺[席勤课]?|落下?|请假)[得的](?:最|比较)?多")


def _who_is_often_away(said: Said) -> Understanding | None:
    if not said.speaker.offices or "支部" in said.words or not said.has(_OFTEN_AWAY):
        return None
    of_ours = {"branch": said.speaker.branch, "period": said.aside().span(Tense.PAST), GIST: "often_away"}
    return Understanding((reading(Intent.QUERY_MISSING, duty="attendance", **of_ours),))


_WAITS_FOR_HIM = phrase(
    "(?:有没有|还有|有谁|有啥|有什么)[^，。]{0,10}(?:等着?我批|要我批|我还?没批)准?的?[假吗没？。]*$"
)


def _what_waits_for_him(said: Said, read: Understanding) -> Understanding | None:
    """However long he takes to come to it."""
    is_read = read.readings[0].intent is Intent.QUERY_TODO and read.asked is None
    if is_read or not said.speaker.offices or not said.has(_WAITS_FOR_HIM):
        return None
    return Understanding((reading(Intent.QUERY_TODO),))


_PUT_RIGHT_YET = phrase("(?:缺[席勤]|请假)(?:给我)?改(?:过来|好|了)了?(?:没有?|吗)[啊呀？。]*$")


def _whether_put_right(said: Said) -> Understanding | None:
    """上周五那个缺席改过来没有, of somebody who keeps no records but has his own."""
    if said.speaker.offices or said.speaker.roles or said.known() or not _PUT_RIGHT_YET.search(said.words):
        return None
    return Understanding(
        (reading(Intent.QUERY_OWN, what="attendance", period=said.aside().span(Tense.PAST)),)
    )


_PLEDGES_URGED = phrase("的[承践]诺也?(?:[帮给]我)?(?:提醒|催)一?下?[吧。]*$")
_URGES_FIRST = phrase(
    "(?:帮我|麻烦|请|你|再)*(?:催|提醒)(?!我)(?:(?!登记|另外|已)[^了过。；])*[承践]诺[^了过。；]*。?"
)


def _pledges_urged(said: Said, read: Understanding) -> Understanding | None:
    """高翔和张明的承诺帮我提醒一下 logs none."""
    would_log = read.readings[0].intent is Intent.LOG_ACTIVITY and _URGES_FIRST.fullmatch(said.words)
    urges = would_log or (read.asked is not None and _PLEDGES_URGED.search(said.words))
    if not urges or not said.speaker.offices or not said.known():
        return None
    names, until = [one.name for one in said.known()], said.glance(Tense.FUTURE)
    return Understanding((reading(Intent.NOTIFY, what="pledge", names=names, until=until),))
