"""不是周一，是周三, after a talk of Tuesday: words that sound like a correction, and not of this record [decision 137]."""

import re
from datetime import date

from bot.language.intents import PEOPLE, Intent, Reading, Slots
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_WAS_WRONG = phrase(f"不是(?P<old>{DAY}|{LENGTH})(?![吗么嘛])")
_POINTS_AT_A_DAY = phrase(f"(?<![是成到为])(?P<old>{DAY})(?:的?那[次回条个天]|的假|(?=是{LENGTH}))")
_AS_WELL = phrase(f"(?P<old>{DAY})[^，。]{{0,2}}也[学谈去看做]")
_BOTH_DAYS = phrase(f"{DAY}[和跟、]{DAY}都[学谈去]")
_BEGINS, _A_SERVICE = "^(?:不对，)?[^，。学谈看是成]{0,4}", "志愿|普法|敬老院|培训"
_OF_NO_STUDY = phrase(f"{_BEGINS}(?:{_A_SERVICE}|谈[心话]|开庭)[^，。学]{{0,4}}是|我的学时")
_OTHER_MATTERS = {
    Intent.LOG_STUDY: _OF_NO_STUDY,
    Intent.MAKE_UP: _OF_NO_STUDY,
    Intent.LOG_TALK: phrase(f"{_BEGINS}(?:{_A_SERVICE}|自学)[^，。谈]{{0,4}}是"),
}
"""As the subject of the sentence."""
_THOSE_HOURS = phrase(f"那个?{LENGTH}(?=不对|[记写登]?错|应该|改)")
"""上周那2小时不对: no leave is called by its hours."""
_HIS_LENGTH = phrase(f"(?:不对，)?{NAME}(?:应该)?(?:是|改成){LENGTH}")


def is_of_another(said: Said, record: Reading, recorded_on: date) -> bool:
    """By the value that is said to be wrong, the day that he points at, or the matter that he names."""
    wrong = _WAS_WRONG.search(said.text) or _AS_WELL.search(said.text)
    if wrong is not None and not _is_on_it(said, wrong["old"], record):
        return True
    points, entered = _POINTS_AT_A_DAY.search(said.text), reading(record.intent, date=recorded_on)
    if points is not None and not any(_is_on_it(said, points["old"], one) for one in (record, entered)):
        return True
    if record.intent is Intent.LEAVE and said.has(_THOSE_HOURS):
        return True
    others = _OTHER_MATTERS.get(record.intent)
    is_a_colleagues = record.intent is Intent.LOG_STUDY and said.has(_HIS_LENGTH)
    return is_a_colleagues or said.has(_BOTH_DAYS) or (others is not None and bool(others.search(said.words)))


def _is_on_it(said: Said, mark: str, record: Reading) -> bool:
    slots, value = record.slots, said.marks.value(mark)
    if re.fullmatch(LENGTH, mark):
        return slots.get("minutes") in (None, value.minutes) or bool(value.days)
    first, last = slots.get("from") or slots.get("date"), slots.get("to") or slots.get("date")
    days = (value.on(said.today, tense, said.calendar) for tense in (Tense.PAST, Tense.FUTURE))
    return first is None or any(day is not None and str(first) <= str(day) <= str(last) for day in days)


_ONLY = phrase("只有|就[他她]|只是|一个人|(?:不对|错了)，是")
_ONE_MORE = phrase("漏|还有|加上")


def others_concerned(said: Said, before: Reading, now: Reading) -> list[str]:
    """刘洋改成1小时; 漏了于到，他是4学时: who would lose his record, or get a day or length that was said of somebody else."""
    slot = PEOPLE if PEOPLE in before.slots else "names"
    were, are = before.slots.get(slot, ()), now.slots.get(slot, ())
    named = {one.name for one in said.known()}
    is_changed = any(now.slots.get(one) != before.slots.get(one) for one in ("date", "minutes"))
    if not is_changed or len(named) != 1 or _ONLY.search(said.words):
        return []
    is_of_the_new_one = (
        set(are) > set(were) and _ONE_MORE.search(said.words) and re.search("[他她]是", said.words)
    )
    is_of_some = set(are) < set(were) and set(are) == named
    is_of_a_stranger = set(are).isdisjoint(were) and len(were) > len(are) and "不是" not in said.words
    return (
        [one for one in were if one not in named]
        if is_of_the_new_one or is_of_some or is_of_a_stranger
        else []
    )


_TAKES_BACK = phrase(
    "(?:^[^，。；？ 是]*[记登报录填][错重]了[， ](?=[撤删作]))?[^，。；？ ]*(?:撤|删|作废)[^，。；？ ]*"
)


def time_to_revoke(said: Said, tense: Tense) -> Slots | None:
    """The one in the clause that takes back; a reason or a question may name any other."""
    clause = _TAKES_BACK.search(said.text)
    is_the_last = re.search("刚才|刚刚|上一条", said.words)
    return said.aside().part(clause[0]).span(tense) if clause and not is_the_last else None


def months_to_revoke(said: Said) -> Slots | None:
    """撤销刚才登记的1月党费: 刚才 tells which entry, and the month which part of it."""
    clause = _TAKES_BACK.search(said.text)
    months = re.findall(PERIOD, clause[0]) if clause else []
    return said.aside().part(months[0]).span(Tense.PAST) if len(months) == 1 else None


def group_to_revoke(said: Said) -> int | None:
    clause = _TAKES_BACK.search(said.text)
    return said.part(clause[0]).group() if clause else None
