"""Study by oneself about a session that was missed: it makes up for it and is no attendance [talk 12]."""

from datetime import date

from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT, LENGTH, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BY_HIMSELF = phrase(
    "(?:在|是|搁|回)(?:我|自己)?(?:家|屋)|家里|宿舍|宾馆|酒店|病房|医院里?|(?:车|火车|高铁|飞机|路|床)上"
    "|自学|自己[^，。；]{0,6}(?:学|看|读|听|刷)|(?:线上|网上|在线|手机上|学习强国上?)[^，。；参]{0,4}(?:学|看|听|刷)"
    "|录像|回放|视频[^，。；]{0,3}(?:看|听|学)(?:完|了|过)"
)
_SESSION = phrase(f"{EVENT}(?!了|过|{LENGTH}|{NUMBER})")


def at_home_instead(said: Said) -> bool:
    """周五学习我在家学的: the session is named, and he was not there."""
    return said.has(_SESSION) and is_no_attendance(said, said.session_day(said.event(), Tense.PAST))


def is_no_attendance(said: Said, day: date | None) -> bool:
    """在家自学了两小时, on a day of study: his own study, and not the session of that day."""
    return day is not None and said.calendar.is_study_friday(day) and said.has(_BY_HIMSELF)


_OUT_OF_HOURS = phrase(
    "^[^，。]{0,7}?(?:[早晚]上|[今昨]儿?[早晚]|[早清]晨|中午|午休时?|夜里|睡前|下了?班[以之]?后?|[早晚]饭后)(?:我|[又还再]|抽空)*[学看读听]"
)
_JUST_NOW = phrase("我?刚[刚才]?又?[看读听]了")
_ONLY_READ = phrase(f"^[^，。学]{{0,6}}[看读抄刷]了{LENGTH}(?!.*片)")
MORNING, AFTERNOON, EVENING = 10, 15, 19


def is_out_of_hours(said: Said, day: date | None) -> bool:
    """昨晚看了半小时党章, of a day of study: he names no session, and has only read, or at an hour at which people do so by themselves."""
    if day is None or not said.calendar.is_study_friday(day) or said.has(_SESSION):
        return False
    is_just_now = said.at.hour >= EVENING and _JUST_NOW.match(said.words) is not None
    is_early = day == said.today and said.at.hour < MORNING and said.first(LENGTH) is not None
    is_its_hour = day == said.today and AFTERNOON <= said.at.hour < EVENING
    is_then = (
        is_just_now
        or is_early
        or (said.has(_ONLY_READ) and not is_its_hour)
        or _OUT_OF_HOURS.search(said.words) is not None
    )
    return is_then and not said.says(Cue.WITH_OTHERS)


def is_by_himself(said: Said, day: date | None) -> bool:
    """在家学习了1小时 names no session either."""
    return (is_no_attendance(said, day) and not said.has(_SESSION)) or is_out_of_hours(said, day)


_TO_THE_BOT = phrase("[ ，](?:帮|给|请|麻烦|谢|[A-Za-z]).*")
_NO_CONTENT = phrase(
    "[给帮跟替][我俺]|[你您]|(?:学|看|补|读)[完好]|[销登记][上了下]?$|时长|时间|改[成为]|^一?(?:阵子?|会儿?|遍|下|点儿?|些|半)$"
)


def what_was_studied(topic: str) -> str:
    """It is written without a card: nothing is better than 闺女给我念."""
    words = topic if "《" in topic else _TO_THE_BOT.sub("", topic)
    return "" if "《" not in words and _NO_CONTENT.search(words) else words
