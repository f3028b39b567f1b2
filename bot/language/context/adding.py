"""What is added to a record that has just been made, or put right in it: 讲课的是我, 赵磊视频参加的, 是5号开的."""

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME
from bot.language.marking.mood import Mood, forwarded, of_other_business, supposes, told_to_somebody
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.attendance import attendance
from bot.language.slots.changes import came
from bot.language.slots.topics import place, take_topic

SHORT = 40
"""Longer messages tell of something of their own."""
_ROLE = "主讲|讲课|授课|讲|主持|记录|领学"
_WHO = f"我|{NAME}"
_PART_PLAYED = phrase(
    f"(?P<role>{_ROLE})(?:的)?(?:人)?(?:就?是|：)(?P<who>{_WHO})|(?P<who2>{_WHO})(?:同志)?(?:来|给大家)?(?P<role2>{_ROLE})的"
)
_SLOTS = {"主持": "chair", "记录": "recorder"}
_ABOUT = phrase("讲的(?!是?我)(?:是|内容是)?(?P<about>[^，。；\n ]{2,40})$")
_HELD_ON = phrase(f"{DAY}(?:就)?(?:召?开|上|办|搞|学|举行)的")
_TOPIC = phrase("^[，。 ]*(?:主题|内容|题目|议题|讲的|学的|学习的)")
_PLACE = phrase("在[^，。]{2,14}(?:开|上|学|办|搞)的[。！]?$|^地点|会议室")
_TOOK = phrase(f"(?:开|上|学|讲|搞)了{LENGTH}")
_AWAY = phrase("补个?假|没来|没到|没参加|请假|缺席|迟到|来晚|晚到|出差|开庭")
_DID_NOT_COME = phrase(f"{NAME}(?:其实|也)+没[来到]")
_NOT_LATE = phrase(f"{NAME}(?:[、和跟]?{NAME})*(?:同志|其实|[也都并])*(?:没有?|不算)迟到")
_WRONG = phrase(
    "(?:[，。 啊呀哎呃哦]|刚才|刚刚|好像|那个|那条|这条|上一?条|我)*(?:不对|不是这样|有误|(?:记|写|说|报|搞|弄)?错)(?:了|的|啊|呀|吧|[，。！ ]|不对)*"
)


def only_wrong(text: str) -> bool:
    """不对, 记错了: that something is wrong, and not what."""
    return len(text) <= SHORT and _WRONG.fullmatch(text) is not None


def added(said: Said) -> Reading | None:
    """The new values; None for what is about something else, or names nothing that a record of a meeting has."""
    if said.mood is not Mood.STATEMENT or len(said.words) > SHORT or _is_apart(said):
        return None
    who = attendance(said.part(_NOT_LATE.sub("", said.text))).slots if said.has(_AWAY) else {}
    slots = {
        **_parts_played(said),
        **{name: who[name] for name in ("leave", "absent", "late") if isinstance(who.get(name), list)},
        "names": came(said) or None,
        "to": held_on(said),
        "topic": _topic(said),
        "place": place(said) if said.has(_PLACE) else None,
        "minutes": said.minutes() if said.has(_TOOK) else None,
    }
    found = reading(Intent.AMEND, **slots)
    return found if found.slots else None


def _topic(said: Said) -> str | None:
    about = _ABOUT.search(said.text)
    if about is not None:
        return said.plain(about["about"])
    topic = take_topic(said)[0] if said.has(_TOPIC) else None
    return topic.text if topic is not None else None


def held_on(said: Said) -> str | None:
    """支委会改成5号开的: it has been held, and this was the day."""
    if said.asks or not _HELD_ON.search(said.text):
        return None
    day = said.glance(Tense.PAST)
    return day.isoformat() if day is not None and day <= said.today else None


def _parts_played(said: Said) -> dict[str, str]:
    found = _PART_PLAYED.search(said.text)
    if found is None:
        return {}
    who, role = found["who"] or found["who2"], found["role"] or found["role2"]
    person = said.speaker if who == "我" else said.who(who)
    return {} if person is None else {_SLOTS.get(role, "lecturer"): person.name}


def _is_apart(said: Said) -> bool:
    words = said.words
    elsewhere = of_other_business(words) and not said.has(_DID_NOT_COME)  # 也没来，去接待当事人了
    return supposes(words) or forwarded(words) or elsewhere or bool(told_to_somebody(said.text))
