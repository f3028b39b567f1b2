"""提醒大家下周一前交一篇心得: an officer's own words to his branch, its committee, a group or somebody [reminders 9]."""

from bot.language.exactly.gists import GIST
from bot.language.intents import NONE_OF_THESE, Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.activities import names_a_service
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import to_be_said

TO = "to"
"""The slot that says to whom: all, committee, leaders, inspectors, or those of `group` or `names`."""
INSPECTORS = "inspectors"
ENOUGH = 4
_WHOM = (
    "(?P<committee>(?:各位|全体|几个|几位)?(?:支委|委员)们?)|(?P<leaders>(?:各位?|.[个位])党?小?组长)"
    f"|(?P<group>(?:第?{NUMBER}党?小?组|我们组|组里)(?:的?(?:同志|人|党员)们?)?)|(?P<names>{NAME}(?:[、和跟 ]?{NAME})*)"
    "|大家|大伙儿?|各位(?:同志|党员)?|(?:支部)?(?:全体|所有)(?:党员|同志|人)?|同志们"
)
_TELL = phrase(
    f"(?:请|麻烦|帮我|帮忙|你|再)*(?:(?:通知|提醒|告诉)(?:{NUMBER}?下)?|[跟给和](?=.{{1,12}}[说发]))(?:{_WHOM})"
    f"(?:{NUMBER}[下声]|说{NUMBER}?[下声]|发(?:个|{NUMBER}?[条个下])(?:通知|消息|提醒))?[，： ]*(?P<words>.{{4,}})"
)
_OF_THE_MEETING = phrase(
    f"{DAY}|{PART}|{TIME}|{EVENT}|[，。！ 的了要有在都吧啊哈]|别忘|记得|按时|准时|参加|开会?|召开|正常|照常|来|一下|抓紧|尽快|赶紧|谢谢"
)
_RESEMBLING = (None, "notice_all", "relay", "beyond", "hand_in", "will_come", "drafting")


def to_members(said: Said, read: Understanding) -> Understanding | None:
    """None where the notice of a meeting, or a reminder of what is owed, says it all."""
    told = _TELL.fullmatch(said.text) if not said.asks else None
    if told is None or not _is_nothing_else(read):
        return None
    to = next((name for name in ("committee", "leaders", "group", "names") if told[name]), "all")
    if not said.speaker.offices and (to != "all" or said.speaker.roles):
        return None  # 跟书记说一声 of a member names a messenger
    words = said.marks.plain(told["words"])
    rest = _OF_THE_MEETING.sub(
        "", told["words"].replace(to_be_said(words), "") if to == "all" else told["words"]
    )
    named = said.part(told["names"] or "").known()
    if any(one.branch != said.speaker.branch for one in named):
        return None
    if len(rest) < ENOUGH or (to == "names" and (not named or said.event_code() == "group_meeting")):
        return None
    group = (said.part(told["group"]).group() or said.speaker.group) if to == "group" else None
    return Understanding(
        (
            reading(
                Intent.NOTIFY,
                **{WORDS: words, TO: to},
                group=group,
                names=[one.name for one in named] or None,
            ),
        )
    )


_TO_INSPECTORS = phrase(
    "(?:请|麻烦|帮我|你|那)*(?:通知|告诉|转告|给)(?:一下)?(?:各位?|全体|所有|[这那]?[几两三四五六七八九十0-9]+[位个名])?检查员们?(?:一下|发个?(?:通知|消息))?[，： ]+(.{8,})"
)
_TELL_THEM_ALL = phrase(
    "[，。 ]*[^，。 ]{0,6}(?:(?:发个)?通知[让叫请]?|告诉|[跟给和喊叫])一?下?(?:大家|大伙儿?|全体|各位)[^，。 ]{0,5}(?=[，。！ ]*$|，自愿)"
    "|[，。 ]+(?:你|帮我|给)*发个?通知(?=[，。！ ]|$)"
)


def to_inspectors(said: Said) -> Understanding | None:
    """通知各位检查员，周三前至少查完一半: no reminder of ours says that."""
    told = _TO_INSPECTORS.fullmatch(said.words) if said.speaker.roles and not said.asks else None
    return Understanding((reading(Intent.NOTIFY, **{WORDS: told[1], TO: INSPECTORS}),)) if told else None


def of_a_service(said: Said, read: Understanding) -> Understanding | None:
    """明天九点去社区共建，通知下大家: a service is not planned here, so the words themselves go out."""
    words = _TELL_THEM_ALL.sub("", said.words)
    if words == said.words or not said.speaker.offices or said.event() or not names_a_service(said):
        return None
    day = said.glance(Tense.FUTURE)
    if (
        day is None
        or day < said.today
        or (day == said.today and read.readings[0].intent is Intent.LOG_ACTIVITY)
    ):
        return None
    return Understanding((reading(Intent.NOTIFY, **{WORDS: words.removeprefix("那就"), TO: "all"}),))


def _is_nothing_else(read: Understanding) -> bool:
    first, *others = read.readings
    if others or first.slots.get(GIST) not in _RESEMBLING:
        return False
    offered = read.asked is not None and NONE_OF_THESE in read.asked.choices
    plain = first.intent is Intent.NOTIFY and first.slots.get("what") == "event"
    return (
        plain
        or (offered and first.intent is not Intent.PLAN_MEETING)
        or first.intent in (Intent.OTHER, Intent.HELP)
    )
