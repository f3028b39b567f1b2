"""明天十点提醒我批高翔的假: what follows is all of it the reminder's words, whatever deed or hour it names [decision 169]."""

from datetime import date, timedelta
from math import ceil

from bot.language.exactly.gists import GIST
from bot.language.exactly.reminding import REMIND_ME, note_of, own_reminder
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

MAY_BE_A_REMINDER = phrase("提醒|[叫喊]我|闹钟")
_REMINDER, MOST_WEEKS = "remind_me", 52
_PLEASE = "(?:麻烦|请|你|记得|帮我|给我){0,3}"
_IN_WEEKS = phrase(f"({NUMBER})个?(?:周|星期|礼拜)[之以]?后")
_FROM_NOW = f"过{LENGTH}[之以]?后?|{LENGTH}[之以]?后|{_IN_WEEKS.pattern}"
_WHEN = f"(?P<when>(?>(?:{DAY}|{PART}|{TIME}|{_FROM_NOW}|下班前){{1,3}}))"
_ME = f"{REMIND_ME}(?>(?:(?:{NUMBER}|一)?[下声](?![班载单楼发]))?)"
_NOTE = f"(?P<note>(?!{DAY}|{PART}|{TIME}|[的了过那这就别不吧啊呗哈好行可前之以左和也再我]|[上下]班|提前|记得)[^，。；？！ ]{{2,40}})"
_FORMS = tuple(
    map(
        phrase,
        (
            f"{_PLEASE}{_WHEN}{_PLEASE}{_ME}[，： ]?{_NOTE}。?",
            f"(?:从?(?P<since>{DAY}|{PERIOD})(?:起|开始)，?|以后)?(?P<weekly>每个?){_WHEN}都?{_ME}[，： ]?{_NOTE}。?",
            f"{_PLEASE}{_ME}(?P<when>{_FROM_NOW}){_NOTE}。?",
            f"{_PLEASE}(?:设置?|定){NUMBER}?个(?:提醒|闹钟)[，： ]?{_WHEN}[， ]?{_NOTE}。?",
            f"我?{_WHEN}我?[要得]{_NOTE}，?到(?:时候?|点儿?了?){_PLEASE}(?:提醒)?{_ME}[啊哈吧]?。?",
            f"{_WHEN}提醒(?:一下)?：(?!大家|各|全体|所有|同志|请|{NAME}){_NOTE}。?",
        ),
    )
)
_WEEKLY = phrase("每个?(?:周|星期|礼拜)[一二三四五六日天]")
_AN_HOUR_AT_THE_END = phrase(f"(?:{TIME}|{PART})$")
_IS_MORE = phrase(
    "提醒(?![大各])|[叫喊]我|取消$|改[到成]|另外|还有|顺便|谢|不[对用]|每|忘|[吗么呢没]$|前[一两半0-9]|^一[次遍回]|什么|不了"
)


def plain_reminder(said: Said, usual: Understanding) -> Understanding:
    """As `usual` where more is said than when and of what."""
    found = next(filter(None, (one.fullmatch(said.text) for one in _FORMS)), None)
    if found is None or any(one.intent is Intent.REFUSE_SECRET for one in usual.readings):
        return usual
    note, when = said.part(found["note"]), found["when"]
    if (weeks := _IN_WEEKS.search(when)) and (many := int(said.marks.value(weeks[1]))) <= MOST_WEEKS:
        when = when.replace(weeks[0], said.mark_of(said.today + timedelta(weeks=many)))
    moment = own_reminder(said.part(f"{when}提醒我"))
    is_sent_away = "叫我" in said.words and any(one.intent is Intent.LEAVE for one in usual.readings)
    ends_with_its_hour = not moment["time"] and note.has(_AN_HOUR_AT_THE_END)
    if (
        is_sent_away
        or ends_with_its_hour
        or _IS_MORE.search(note.words)
        or not moment["date"]
        or moment["date"] < said.today
    ):
        return usual
    if "weekly" in found.groupdict():
        if not _WEEKLY.search(said.words):
            return usual
        since = said.part(found["since"] or "").span(Tense.FUTURE)
        late = (date.fromisoformat(since["from"]) - moment["date"]).days if since else 0
        moment = {**moment, "date": moment["date"] + timedelta(weeks=ceil(max(late, 0) / 7))}
    slots = {**moment, "note": note_of(note), GIST: _REMINDER}
    return Understanding((reading(Intent.NOTIFY, what=_REMINDER, **slots),))
