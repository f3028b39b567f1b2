"""各支部该开的会开没开，一个支部一行，发文件: the file that is described, of which branch and time [decision 110]."""

import re
from dataclasses import replace

from bot.domain.activity import Event
from bot.language.choice.labels import named
from bot.language.exactly.not_kept import may_be_of_nothing_kept, of_nothing_kept
from bot.language.intents import NONE_OF_THESE, WRITES, Asked, Choice, Intent, Reading, Sure, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART, PERIOD
from bot.language.marking.mood import forwarded
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.weighed import described
from bot.language.weighed.described import ANOTHER_KIND, SAME

BESIDE_NOTHING, BESIDE_AN_ANSWER, BESIDE_A_DEED = -0.25, 0.1, 0.4
"""So much has to speak for a file, by what the words are read as otherwise."""
KNOWN, FAINTLY, RATHER = -0.25, -0.65, 0.6
"""So much speaks for a document that is sent, for one that is offered, and for one against its title."""
FEW = 3
_NAMES_A_FILE = phrase(
    "表(?![态决扬彰示])|[册稿纸票导份]|单子|文[件档]|材料|报告|简报|电子|打[印出]|下载|[台底总水本的][账帐]|那[张篇本]|(?i:word|excel|pdf)"
)
_ASKS_FOR_IT = phrase("[给发传]我|[发拿]来|我要|整理|生成|提供")
_AS_A_FILE = phrase("[， ](?:要|发)?(?:文件|表格|电子版|(?i:word|excel))[版的]?。?$")
_TELLS_OTHERS = phrase(
    f"[：催]|转[告达]|闹钟|记得提醒|[带捎].?话|(?:提醒|[叫喊])我|^(?:请|帮我|麻烦)?(?:告诉|提醒|通知)|发{NUMBER}?个?通知|[让叫请问](?:他们|大家|{NAME}|{BRANCH})(?![的])"
    f"|[跟给和](?:{NAME}|{BRANCH}|大家)[^，。]{{0,2}}[说讲]|发给(?!我|评委|全院)"
)
_NO_FILE = phrase(
    "码|图|照片|哪些表|[怎咋如][么何]?(?:导|下载|打开|填)|在?哪[儿里]?(?:下载|找)|^[^给发导]*(?:是不是|还是[^，。]{0,4}版|几份|数[据字]?不对)[^给发导]*$"
)
_IS_REPORTED = phrase(
    "^[1-9]号(?!.{0,6}签到)|^(?!.*(?:[给发传]我|导|打印(?![了过])|下载)).*(?:[做贴换补交填挂]了|[收补交]齐了|好了|收到了|打印[了过])|没打印"
)
"""做了一份登记表 tells what has been done about a problem."""
_THIS_ONE = phrase("^(?:那?你?把)?这[个些](?![支月季])")
_ANY_FILE = Understanding((Reading(Intent.EXPORT),))
_OF_ONE_DAY = frozenset({"sign_in", "minutes"})
_OF_A_KIND = phrase(f"^(?!.*空).*{EVENT}的?(?:签到|(?:会议)?记录)")
_OF_A_YEAR = frozenset({"application", "duty_report", "ballot", "terms", "cadres", "roster", "room"})
_WHEN_IT_IS_NEEDED = phrase(f"{DAY}(?:{PART})?(?:[前就]|我|检查组)*(?:要|用|交|给|来|汇报)(?!开|{EVENT})")
_NOT_THAT = phrase(
    f"(?:不是|不要|不用|用不着|[无不][需须])[^，。； ]{{0,2}}(?:{PERIOD}|{DAY}|{BRANCH})|(?:{PERIOD}|{BRANCH})的?太[多长]"
)


def as_described(said: Said, usual: Understanding) -> Understanding:
    """As it was read, where no file is wanted or its title has told which."""
    may_want = (said.speaker.offices or said.speaker.roles) and len(said.words) <= described.LONGEST
    if not may_want or not _is_wanted(said, usual):
        return usual
    weights = {key: one for key, one in described.documents(said).items() if key != SAME}
    best, read = next(iter(weights)), usual.readings[0]
    titled = read.slots.get("document") if usual.asked is None else None
    if titled is not None and (
        titled not in weights or best == ANOTHER_KIND or weights[best] - weights[titled] < RATHER
    ):
        best = titled
    elif best == ANOTHER_KIND or names_none(said):
        return usual
    elif not _stands_out(list(weights.values())):
        return _offered(said, [key for key, one in weights.items() if one > FAINTLY], usual)
    return Understanding((wanted(said, best, read if best == titled else None),))


def of_its_kind(said: Said, read: Understanding) -> Understanding:
    """今年党课的签到表 has no sheet of another meeting. 学习 alone may be said of any."""
    kinds = {one.event for one in said.values(EVENT)}
    if len(kinds) != 1 or None in kinds or len(read.readings) != 1 or not said.has(_OF_A_KIND):
        return read
    (one,), is_a_study = read.readings, Event.FRIDAY_STUDY in kinds
    if one.slots.get("document") not in _OF_ONE_DAY or (is_a_study and one.slots["document"] == "minutes"):
        return read
    return replace(read, readings=(Reading(one.intent, {**one.slots, "event": said.event_code()}),))


def _stands_out(weights: list[float]) -> bool:
    return weights[0] > KNOWN or weights[0] - weights[1] > RATHER / 2


def _wish(said: Said) -> float:
    """Words that fit one document well speak for it, too; and so does 文件 as a clause of its own."""
    best = max(weight for key, weight in described.documents(said).items() if key not in (SAME, ANOTHER_KIND))
    return described.wish(said) + max(0.0, best) / 3 + said.has(_AS_A_FILE)


def names_none(said: Said) -> bool:
    return next(iter(described.documents(said))) == SAME


def _is_wanted(said: Said, usual: Understanding) -> bool:
    intents = {one.intent for one in usual.readings}
    if _NO_FILE.search(said.words) or forwarded(said.source) or Intent.REFUSE_SECRET in intents:
        return False
    is_a_guess = usual.asked is not None and NONE_OF_THESE in usual.asked.choices
    if intents == {Intent.EXPORT} and not is_a_guess and _NAMES_A_FILE.search(said.words):
        return len(usual.readings) == 1 and ("document" in usual.readings[0].slots or not said.has(_THIS_ONE))
    if intents == {Intent.HELP} and may_be_of_nothing_kept(said.source) and of_nothing_kept(said, _ANY_FILE):
        return False
    is_plain = usual.asked is None and usual.sure is Sure.QUITE
    has_its_own_part = is_plain and any("document" in one.slots for one in usual.readings)
    is_a_deed = usual.asked is None and intents & (WRITES - {Intent.NOTIFY})
    if (
        has_its_own_part
        or is_a_deed
        or _IS_REPORTED.search(said.words)
        or (intents & WRITES and said.has(_TELLS_OTHERS))
    ):
        return False
    if not _NAMES_A_FILE.search(said.words):
        return not is_plain and said.has(_ASKS_FOR_IT) and described.wish(said) > BESIDE_A_DEED
    is_an_answer = is_plain and not intents <= {Intent.OTHER, Intent.HELP}
    has_words = any(WORDS in one.slots for one in usual.readings)
    return _wish(said) > (
        BESIDE_A_DEED if has_words else BESIDE_AN_ANSWER if is_an_answer else BESIDE_NOTHING
    )


def _offered(said: Said, keys: list[str], usual: Understanding) -> Understanding:
    """Those that it resembles, in the place of those that are wanted most often."""
    files = [wanted(said, key) for key in keys if key != ANOTHER_KIND][:FEW]
    is_answered = usual.asked is None and usual.readings[0].intent not in (Intent.OTHER, Intent.NOTIFY)
    if is_answered or not files:
        return usual
    choices = (*(Choice(named(one).removeprefix("要"), readings=(one,)) for one in files), NONE_OF_THESE)
    return Understanding((Reading(Intent.EXPORT),), Asked("请问要哪一份？", choices))


def wanted(said: Said, document: str, as_read: Reading | None = None) -> Reading:
    """What has been read already stands."""
    said = said.aside().part(_NOT_THAT.sub("，", said.text))
    branch = next((one for one in said.values(BRANCH) if one != ALL), None)
    secretaries = (one.person for one in said.values(NAME) if "支部" in one.words)
    branch = branch or next((one.branch for one in secretaries if one is not None), None)
    is_his_own = branch in (OWN, said.speaker.branch)
    branch = (said.speaker.branch if said.speaker.roles else None) if is_his_own else branch
    slots = {
        "document": document,
        "branch": branch,
        "period": _period(said, document),
        **(as_read.slots if as_read else {}),
    }
    is_of_a_year = document in _OF_A_YEAR and said.year() is None
    return reading(Intent.EXPORT, **(slots | {"period": None} if is_of_a_year else slots))


def _period(said: Said, document: str) -> dict[str, str] | None:
    """A day is that of a meeting, or tells when the file is needed; a sheet is signed at a meeting to come."""
    if document in _OF_A_YEAR:
        year = said.year()
        return {"from": f"{year}-01-01", "to": f"{year}-12-31"} if year and year <= said.today.year else None
    if document not in _OF_ONE_DAY:
        period = said.span(Tense.PAST) if said.first(PERIOD) or len(list(said.values(DAY))) != 1 else None
        return period if period is not None and period["from"] <= str(said.today) else None
    said = said.part(_WHEN_IT_IS_NEEDED.sub("", said.text)) if document != "sign_in" else said
    past, coming = said.span(Tense.PAST), said.span(Tense.FUTURE)
    is_soon = (
        document == "sign_in"
        and coming is not None
        and coming["from"] <= str(said.calendar.add_workdays(said.today, FEW))
    )
    if is_soon and coming and coming["from"] >= str(said.today):
        return coming
    return past if document == "sign_in" or (past and past["from"] <= str(said.today)) else None


_POINTS_BACK = phrase("他们|该支部|同一|[这那][个些天次回]|还是|一并|配套")
_THE_SAME_TIME = phrase("同一?(?:时间|期)|[这那][天次回]|照此|这[个些]")
_OF_PROBLEMS = frozenset({"findings", "rectification"})
_ONLY_THOSE = phrase("^(?!.*[哪谁几吗？]).*(?:只[要留看]|[筛挑]|去掉|不用列|我要|[来出]一?份|台账|清单)")
_ALL_AGAIN = phrase("全院|全部|所有")
_NARROWS = phrase("^(?!.*(?:不用了|再看)).*(?:[也只就再要换是呢]|给我)")
_BESIDE_WHAT_IS_NAMED = phrase(
    f"{BRANCH}|{PERIOD}|{DAY}|{NUMBER}|太[多长大]了?|不[是要用对]|[说打]错了|就?(?:行|好|可以|够)了?|即可|麻烦|保留|全院|刚才|哎呀|一[下并]|[那这][个张]?|[我你请把的了呢吧啊也只就再要看给发导来是换成份张个，。 ]"
)
LEFT_OVER = 1
AFTER_A_FILE = 0.35
"""So much less has to speak for a file where one has just been sent."""


def going_on(said: Said, usual: Understanding, before: Reading) -> Reading | None:
    """十六支部的也来一份; 只要上个月的; 把那天的签到表给我: what is not said anew is as in the file or the question before."""
    read, last = usual.readings[0], before.slots.get("document") if before.intent is Intent.EXPORT else None
    if (
        len({one.intent for one in usual.readings}) > 1
        or (read.intent is Intent.EXPORT and usual.readings[1:])
        or len(said.words) > described.LONGEST
        or _NO_FILE.search(said.words)
    ):
        return None
    document = read.slots.get("document") if read.intent is Intent.EXPORT and usual.asked is None else None
    if document is None and last is not None:
        document = _after_a_file(said, usual, str(last))
    if document is None:
        return None
    now, is_the_same = wanted(said, document, read if "document" in read.slots else None), document == last
    keeps_branch = (
        (is_the_same or _POINTS_BACK.search(said.words))
        and said.first(BRANCH) is None
        and not _ALL_AGAIN.search(said.words)
    )
    only_turns_to_another = is_the_same and ("branch" in now.slots or names_none(said))
    keeps_time = only_turns_to_another or _THE_SAME_TIME.search(said.words)
    kept = {
        name: before.slots[name]
        for name, keeps in (("branch", keeps_branch), ("period", keeps_time))
        if keeps and before.slots.get(name, ALL) != ALL
    }
    if last is None and document not in _OF_ONE_DAY:
        kept.pop("period", None)
    meant = Reading(Intent.EXPORT, {**kept, **now.slots})
    return meant if meant not in (read, before) or (is_the_same and _says_which_problems(said)) else None


def _says_which_problems(said: Said) -> bool:
    return any(
        map(said.says, (ProblemCue.THE_OPEN_ONES, ProblemCue.THE_OVERDUE_ONES, ProblemCue.THE_CLOSED_ONES))
    )


def spoken_of(answer: Said) -> Reading:
    """The branch and the day that an answer begins with."""
    day = answer.glance(Tense.PAST) if re.match(DAY, answer.text) else None
    branch = answer.first(BRANCH) if re.match(BRANCH, answer.text) else None
    return reading(Intent.OTHER, branch=branch, period={"from": str(day), "to": str(day)} if day else None)


def _after_a_file(said: Said, usual: Understanding, last: str) -> str | None:
    is_plain = usual.asked is None and usual.sure is Sure.QUITE
    intent, (best, weight) = usual.readings[0].intent, next(iter(described.documents(said).items()))
    if said.has(_TELLS_OTHERS) or (is_plain and intent in WRITES - {Intent.NOTIFY}):
        return None
    if last in _OF_PROBLEMS and _says_which_problems(said) and _ONLY_THOSE.search(said.words):
        return last
    is_an_answer = is_plain and intent not in (Intent.OTHER, Intent.EXPORT, Intent.NOTIFY)
    least = BESIDE_A_DEED if is_an_answer else BESIDE_NOTHING - AFTER_A_FILE
    only_narrows = len(_BESIDE_WHAT_IS_NAMED.sub("", said.text)) <= LEFT_OVER and _NARROWS.search(said.words)
    if _IS_REPORTED.search(said.words) or (
        best == SAME and not only_narrows and described.wish(said) < BESIDE_A_DEED
    ):
        return None
    if intent is not Intent.EXPORT and not only_narrows and described.wish(said) < least:
        return None
    if best not in (SAME, ANOTHER_KIND) and weight > KNOWN:
        return best
    return (
        last
        if best != ANOTHER_KIND and any(said.first(one) is not None for one in (BRANCH, PERIOD, DAY))
        else None
    )
