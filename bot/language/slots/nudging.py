"""催一下没签到的, 提醒三支部把整改交了: a word to those who still owe something."""

import re

from bot.domain.people import OFFICE_NAMES, Office
from bot.language.intents import Intent, Reading, Slots, Values
from bot.language.marking.away import REASON
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.apart import each, each_clause
from bot.language.slots.telling import to_be_said

_WHAT = (
    ("item", phrase("整改|问题(?!就?[找问])|销号|签收|[逾超]期|超了?.{1,3}天")),
    (
        "make_up",
        phrase(
            "(?:没|未|欠|该|还没|要)[^，。]{0,4}补(?:学|课)?|补学|补课|补一?补|(?<!签)补(?:了|掉|上|齐|$)"
        ),
    ),
    (
        "check_in",
        phrase(
            "(?:没|未)(?:来|到)(?:的|$|[也又]没.{1,3}的)|(?:没|未)[^，。]{0,3}(?:签到|签|打卡|报到)|签[个下]?到(?![表簿册])"
            "|[他她]们(?:赶紧|快点?|马上)过?来$"
        ),
    ),
    ("dues", phrase("党费")),
    ("leave", phrase("(?<!不[许准得能]请)(?<![严禁止]请)(?<![放寒暑])假|[还没不][^，。]{0,3}批|批一?下")),
)


NOT_LOGGED = phrase("(?:没有?|未)登")
DO_NOT_TELL = "(?<![要用需])(?:不[用要必]?|别)再?(?:通知|发给?|告诉|提醒)"
"""Before a name. 要不通知孙涛 proposes him."""
WORDS = "words"
"""The slot of a notice that goes out as it was written."""
SEND_AT = "send_at"
"""When a notice is to go out, as 2026-12-21 08:30."""
_TO_SECRETARIES = phrase(
    "(?:再[发来]一?[个条](?:通知)?[，,。 ])?(?=[^：:]*通知)[^：:，,]{0,10}(?:各|所有|全体|每)[个位]?党?(?:支部)?(?:书记|支部)[^：:，,]{0,10}[：:]\\s*(?P<words>.{4,300})"
    "|(?:请|帮我|麻烦)*通知各(?:党?支部)?(?:书记|支部)[，, ]+(?P<said>(?!.*(?:整改|签收)).{12,300})",
    re.DOTALL,
)


def to_secretaries(text: str) -> str:
    """发个通知给各支部书记：… → what stands behind the colon; empty for anything else."""
    found = _TO_SECRETARIES.fullmatch(text.strip())
    return found["words"] or found["said"] if found else ""


ONLY = "only"
"""The slot of the branches whose people alone are told."""
POST = "post"
"""The slot that names who of each branch is told, where it is not its secretary."""
BOTH = "both"
"""The slot that says that its secretary is told too."""
_TO_A_POST = phrase(
    "^(?:再.{2,5}[，,。 ])?[^：:，,]{0,16}支部的?(?:书记[和、跟及])?(组织委员|宣传委员|纪检委员|党务干部)"
)


def addressed_post(text: str) -> Office | None:
    """通知各支部组织委员：…"""
    found = _TO_A_POST.search(text)
    return next((office for office, name in OFFICE_NAMES.items() if found and name == found[1]), None)


_TELL_THEM = phrase(
    "^[^，。：]{0,8}(?:通知|告诉|提醒|转告|[给跟向])[^，。：]{0,4}(?:各|所有|全体|每)[个位]?党?(?:支部)?(?:书记|支部)(?:的?(?:组织|宣传|纪检)委员|的?党务干部)?们?"
    "(?:[发补说][^，。：]{0,4}(?:通知|消息|一[声下]))?[，：。 ]*|^(?:帮我|请|麻烦)*发个通知[，：。 ]+"
    "|[，。 ]+(?:请|麻烦|帮我)*(?:通知|发给|告诉)一?下?各[个位]?党?支部(?:书记)?们?[。 ]*$"
    "|[，。 ]+(?:请|麻烦|帮我|你)*[跟和给][^，。]{0,8}书记们说一?[声下][吧。 ]*$"
)
_TELL_IT = phrase("(?<!的)[，。 ]+(?:麻烦|帮我|你)*(?:通知一?下|发个通知)[吧。 ]*$")


def as_a_notice(text: str) -> str:
    """通知各支部，18号前报自评: without the words that are said to the bot."""
    words = _TELL_THEM.sub("", text)
    return (_TELL_IT.sub("", text) if words == text else words) or text


def notices(said: Said) -> list[Reading]:
    """One for each branch, named side by side or in clauses of their own: 提醒八支部交整改，再提醒十八支部也交."""
    found = [
        one
        for part in each_clause(said, BRANCH)
        for each_one in each(part, BRANCH)
        for one in notice(each_one)
    ]
    first = found[0].slots
    return [
        Reading(one.intent, {**one.slots, "what": first["what"]}) if _names_nothing(one) else one
        for at, one in enumerate(found)
        if one not in found[:at]
    ]


def _names_nothing(one: Reading) -> bool:
    return bool(one.slots["what"] == "event") and not {"event", "date", "note"} & set(one.slots)


def notice(said: Said) -> list[Reading]:
    """Who is to be told, and of what: of a meeting where nothing else is named."""
    what = _what(said)
    told = said.part(_ONLY_RECEIVES.sub(r"\1", _SPARED.sub("", said.text)))
    people = [person.name for person in _without_their_offices(told).named()]
    of_session = what in ("event", "make_up", "check_in")
    over = what == "make_up" or NOT_LOGGED.search(said.words)
    day = said.session_day(said.event(), Tense.PAST if over else Tense.FUTURE)
    if what == "check_in" or (what == "make_up" and day is not None and day > said.today):
        day = None  # 月底前补掉 is a term
    return [
        reading(
            Intent.NOTIFY,
            what=what,
            event=said.event_code() if of_session else None,
            date=day if of_session else None,
            note=to_be_said(said.words) if what == "event" else None,
            names=list(dict.fromkeys(people)) or None,
            branch=ALL if said.first(BRANCH) == ALL else said.branch_name(default=False),
        )
    ]


_ONLY_RECEIVES = phrase(f"((?:通知|告诉|提醒|催)一?下?[他她]们[^，。]*[交发报送][给到]|前[交发报]给?){NAME}")
"""通知他们把心得发给李娜: it is not she who is told."""
_SPARED = phrase(
    f"^{NAME}(?:让|叫|要求|要我|说)[我你咱]?们?[再去]?(?=催|提醒)"
    f"|(?<=[，。 ]){NAME}(?:[、和]?{NAME})*[^，。催{NAME[1:-1]}]{{2,10}}，?(?:就|先)*(?:不[用要必]|别)(?:催|提醒)"
    f"|{NAME}(?:[、和]?{NAME})*(?:就|先)*(?:不用|不必|不要催|别(?!再?[忘漏迟拖])|除外)|{NAME}(?:已经?|{DAY}就?)?(?:补完?|交|签)了(?![吗没])|(?:除了|不用催|别催|不要催){NAME}(?:[、和]?{NAME})*"
)


_OF_A_PLEDGE = phrase("[承践]诺|创绩")
_TO_WHO_HOLDS = phrase("(?<![别不]发)(?<![别不]催)(组织委员|宣传委员|纪检委员|党务干部)")


_BOTH = phrase("书记[和、跟及].{2,4}(?:委员|干部)|(?:委员|干部)[和、跟及]书记|(?:委员|干部)也")


def to_both(words: str) -> bool:
    """书记和组织委员都要发, 组织委员也一起发"""
    return _BOTH.search(words.partition("：")[0]) is not None


def post_named(said: Said) -> Office | None:
    """给这些支部的组织委员都催催"""
    found = _TO_WHO_HOLDS.search(said.words) if said.speaker.roles else None
    return next((office for office, name in OFFICE_NAMES.items() if found and name == found[1]), None)


def more_exactly(said: Said, slots: Slots) -> Slots:
    """What is owed, and who is to hear of it, where the readings that are printed have no word for it."""
    is_open = slots.get("what") == "event" or (
        slots.get("what") == "make_up" and "补学" not in said.words.replace("不是补学", "")
    )
    if is_open and "event" not in slots and _OF_A_PLEDGE.search(said.words.partition("：")[0]):
        return {"what": "pledge"}
    to_all = slots.get("what") == "branches" or slots.get("branch") == ALL
    post = post_named(said) if to_all else None
    told: Values = {POST: post, BOTH: to_both(said.words) or None, "names": None} if post else {}
    if any(one in (slots.get("branch"), *slots.get("branches", ())) for one in spared(said)):
        told |= {"branch": ALL, "branches": None}
    return told


def spared(said: Said) -> list[str]:
    """催一下，张华不用催; 除了十四支部"""
    people = [
        one.name
        for way in (_SPARED, _IS_AWAY)
        for found in way.findall(said.text)
        for one in said.named(found)
    ]
    return [
        *people,
        *(one for found in _BRANCHES_SPARED.findall(said.text) for one in said.part(found).values(BRANCH)),
    ]


_BRANCHES_SPARED = phrase(_SPARED.pattern.replace(NAME[1:-1], BRANCH[1:-1]).replace("催|提醒", "催|提醒|发"))
_IS_AWAY = phrase(f"(?<=的[，。 ]){NAME}(?:[、和]?{NAME})*[在去]?{REASON}了?(?=。?$)")
"""催一下没签到的，王芳出差了: it is not she who is to be urged."""
_MORE_TO_SAY = phrase(
    f"^[^，。]*(?:催|提醒)[^，。{NAME[1:-1]}]*[，。 ]+(?:加一句|附言|(?:告诉|让)他们(?:书记|{NAME})?)?[：，]?"
    f"(?P<words>[^。催]*(?:[交发报][给到]|找{NAME}|带上|回话|通报|否则|不然)[^。催]*)。?$"
    f"|告诉他们(?:书记|{NAME})?[，：](?P<told>[^。催]{{4,}})。?$"
)


_IS_FOR_THE_BOT = phrase("(?:不[要用]|别)[^，]{0,2}通报|我(?:就?没|不好)|名单|顺便")


def more_to_say(said: Said) -> str:
    """催一下没补学的，补完把笔记交给李娜: what goes with our reminder. Whoever it names is not reminded."""
    found = _MORE_TO_SAY.search(said.text)
    words = said.plain(found["words"] or found["told"]) if found else ""
    return "" if _IS_FOR_THE_BOT.search(words) else words


def _without_their_offices(said: Said) -> Said:
    """催一下四支部，让彭书记签收: their secretary, who is nobody of the speaker's branch."""
    if said.branch_name(default=False) is None:
        return said
    return said.part(
        re.sub(NAME, lambda found: "" if "书记" in said.marks.plain(found[0]) else found[0], said.text)
    )


def _what(said: Said) -> str:
    of_branches = (
        said.speaker.roles and not said.speaker.offices and said.event() and NOT_LOGGED.search(said.words)
    )
    if _TO_LOG.search(said.words) or (of_branches and "补上" in said.words):
        return "event"
    told = _NOT_THAT.sub("", said.words)
    told = told.replace("逾期", "") if said.event() is not None else told  # 党课逾期不上的
    return next((code for code, words in _WHAT if words.search(told)), "event")


_NOT_THAT = phrase("不是(?:补学|整改|党费|签到)")
_TO_LOG = phrase("^(?!.*(?:整改|问题|补学|党费|假)).*组会.*补[上登]")
"""小组会开了就赶紧补上: the meeting is owed, and no study."""


_SHOWN = (
    ("item", phrase(r"整改|问题清单|\d+号“")),
    ("make_up", phrase("补学|学习要补")),
    ("check_in", phrase("签到")),
)


def owed_in(shown: str) -> str | None:
    """What the list that somebody has before him is of: 催一下 asks for that."""
    return next((code for code, words in _SHOWN if words.search(shown)), None)
