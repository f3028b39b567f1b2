"""25号后面那次学习; 高翔帮李婧请的假: a day or a person is named only to tell which other one is meant [decision 200]."""

import re
from dataclasses import replace

from bot.domain.activity import Event
from bot.language.marking.days import Counted, Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PERIOD
from bot.language.marking.said import FRIDAY, Said
from bot.language.phrase import phrase

_ONCE = f"(?:一|{NUMBER})?[次个回]"
_THE_ONE_BESIDE = phrase(
    f"(?P<day>{DAY})(?:(?:[之以]后|后面|(?P<before>[之以]前|前面))的?那{_ONCE}|的(?:下|(?P<last>上)){_ONCE})(?P<event>{EVENT}|(?=请假))"
)
_SO_MANY_FROM_IT = phrase(
    f"(?P<day>{DAY})(?:起|开始)，?(?:连续|连着)?(?P<many>{NUMBER})[次回](?P<event>{EVENT})(?=我?都?请)"
)
_ASKED_FOR_ANOTHER = phrase(f"{NAME}[帮替代给]({NAME})请的假")
_ALL_BUT_THEM = phrase(f"^({NAME}(?:[、和]?{NAME})*)[以之]外的(?:请?假)?(?=都|全)")
_THAT_WEEKS_TOO = phrase(
    f"(?<=假)，(?:连|还有|加上)({PERIOD}|{DAY})的?(?:那次)?(?:也|都)?(?:一[起块并]儿?)(?:请了?)?吧?。?$"
)
_AFTERWARDS = phrase("补|[请过]了|请过|忘")
MOST_IN_A_ROW = 8


def with_the_one_meant(said: Said) -> Said:
    if "假" not in said.text:
        return said
    text = _ALL_BUT_THEM.sub(r"除\1外", _ASKED_FOR_ANOTHER.sub(r"\1的假", said.text))
    text = _THAT_WEEKS_TOO.sub(r"，\1的也请假", text)
    text = _THE_ONE_BESIDE.sub(lambda found: _beside_it(said, found), text)
    text = _SO_MANY_FROM_IT.sub(lambda found: _up_to_the_last(said, found), text)
    return said if text == said.text else said.part(text)


def _beside_it(said: Said, found: re.Match[str]) -> str:
    day = _counted(said, found, Counted(-1 if found["before"] or found["last"] else 1, FRIDAY, working=True))
    return day + found["event"] if day else found[0]


def _up_to_the_last(said: Said, found: re.Match[str]) -> str:
    many = int(said.marks.value(found["many"]))
    then = Counted(many, FRIDAY, working=True, with_itself=True)
    last = _counted(said, found, then) if 1 < many <= MOST_IN_A_ROW else ""
    return f"{found['day']}到{last}的{found['event']}" if last else found[0]


def _counted(said: Said, found: re.Match[str], then: Counted) -> str:
    """The mark of that study day, to be shown first; none for another meeting, whose days are not known here."""
    day = said.marks.value(found["day"])
    if day.then or (found["event"] and said.marks.value(found["event"]).event is not Event.FRIDAY_STUDY):
        return ""
    tense = Tense.PAST if _AFTERWARDS.search(said.words) else Tense.FUTURE
    on = replace(day, then=then).on(said.today, tense, said.calendar)
    return said.mark_of(on, worked_out=True) if on else ""
