"""One sentence, analysed: its marked text, its mood, who says it and when. What every grammar family reads from."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from bot.domain.activity import Event
from bot.domain.calendar import WorkCalendar
from bot.domain.people import Branch, Person
from bot.language.intents import BLANK, Asked, Choice, Intent, Reading
from bot.language.marking import asking_back
from bot.language.marking.branches import ALL, OWN, BranchNames
from bot.language.marking.colleagues import NameSaid
from bot.language.marking.cues import Shade
from bot.language.marking.days import Day, DaySpan, Tense, nearest_weekday
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import (
    BRANCH,
    DAY,
    EVENT,
    LENGTH,
    NAME,
    NUMBER,
    PERIOD,
    TIME,
    MarkKind,
    Marks,
)
from bot.language.marking.mood import Mood, mood
from bot.language.marking.spans import Spans
from bot.language.marking.subjects import Subjects
from bot.language.marking.times import Length, Time
from bot.language.marking.which_day import day_meant
from bot.language.phrase import phrase

FRIDAY = 5
MOST_GROUPS = 20
MOST_CHOICES = 6
"""So many buttons a card has."""
_GROUP = phrase(rf"第?({NUMBER})(?:党?小?组(?!织)|(?={EVENT}))")
_NOT_KNOWN = phrase("(?:的|那边)?(?:情况)?[我俺]?就?不(?:晓得|清楚|知道|管)")
_HOW_LATE = phrase(
    "(?:迟到?|晚到?|来晚|晚来|早退|早走|提前走)(?:了|个)?$|前$|中途[^，。]{0,4}$|(?:说好|原定|(?:本来|原本)(?:说|想.)|[等憋堵]了|转了?|卡了|耽误[您你]|庭[要得]开|要加)$"
)
"""The length of a lateness, or of what was before or amid, is no length of the session."""
_CLAUSE = phrase("[^，。；？！\n]+")
_ON_THE_WAY = phrase(
    f"[^{LENGTH[1:-1]}]*{LENGTH}的?(?:[火汽班]?车|高铁|飞机|路程|庭(?!审))|[^{LENGTH[1:-1]}]*(?:车|高铁|飞机)坐了{LENGTH}"
)
"""三个小时的车，学了五十分钟: the first length is that of something else."""
_IN_ALL = phrase(f"(?:[一总]共|合计|加起来|准确说|[，。 ]算)(?:是|学了|有)?({LENGTH})")
_FROM_ONE_TO_ANOTHER = phrase(f"({PERIOD}|{DAY})(?:到|至|[-~—、，和])({PERIOD}|{DAY})")
_OUR_GROUP = phrase("(?:我们|咱们?|我|俺们?|本)(?:党)?(?:小)?组(?!织)")
_GROUP_OF = phrase(
    f"({NAME})(?:同志)?说?(?:[他她]们|带的|那个?|的|当)+(?:(?:党)?(?:小)?组(?!织|长(?!的))|(?P<meeting>{EVENT}))"
)
"""老周他们组"""


@dataclass
class Said:
    """`text` is marked, and for a request unwrapped of its politeness; `words` are the words as they were said.

    `source` is the whole message, of which this may be a part. `questions` collects what has to be asked back while
    slots are read; the first of them is asked.
    """

    text: str
    marks: Marks
    mood: Mood
    speaker: Person
    branch: Branch | None
    at: datetime
    calendar: WorkCalendar
    subjects: Subjects
    branches: BranchNames
    source: str = ""
    words: str = ""
    questions: list[Asked] = field(default_factory=list)

    @property
    def today(self) -> date:
        return self.at.date()

    @property
    def asks(self) -> bool:
        return self.mood is Mood.QUESTION

    @property
    def puts_a_question(self) -> bool:
        """A question, or a request in the form of one."""
        return self.mood is not Mood.STATEMENT

    def part(self, text: str) -> "Said":
        """The same sentence, or a part of it, with other words; questions go to the same list."""
        return self._but(text=text, words=self.marks.plain(text))

    def _but(self, **changed: object) -> "Said":
        """As `replace`, in a fifth of the time: a message is taken apart dozens of times."""
        other = object.__new__(Said)
        other.__dict__ = self.__dict__ | changed
        return other

    def in_its_mood(self, text: str | None = None) -> "Said":
        """The sentence, or one matter of it, as it is said: asked, asked for, or told."""
        text = self.text if text is None else text
        feeling, unwrapped = mood(text)
        return self._but(text=unwrapped, words=self.marks.plain(text), mood=feeling)

    def aside(self) -> "Said":
        """The same sentence, to be read on trial: what that would ask is not asked."""
        return self._but(questions=[])

    def copy(self) -> "Said":
        """For one more reader, who adds marks and questions of his own."""
        return self._but(marks=self.marks.copy(), questions=[])

    def with_departments(self) -> "Said":
        """With departments for their branches, unless a branch is named as one."""
        if "支部" in self.marks.plain("".join(re.findall(BRANCH, self.text))):
            return self
        return self._but(text=self.branches.mark_departments(self.text, self.marks))

    def up_to(self, pattern: re.Pattern[str]) -> "Said":
        """The clause that has such words, or all before it where it names no time itself.

        我还差几个学时？今天能补吗 asks about no day.
        """
        for clause in _CLAUSE.finditer(self.text):
            if pattern.search(self.marks.plain(clause[0])):
                names_a_time = re.search(f"{DAY}|{PERIOD}", clause[0]) is not None
                return self.part(clause[0] if names_a_time else self.text[: clause.end()])
        return self

    def says(self, cue: Shade) -> bool:
        return cue.is_in(self.words)

    def has(self, pattern: re.Pattern[str]) -> bool:
        return pattern.search(self.text) is not None

    def ask(
        self,
        question: str,
        choices: Iterable[Choice] = (),
        *,
        lacks: str = "",
        name_into: str = "",
    ) -> None:
        self.questions.append(Asked(question, tuple(choices), lacks, name_into=name_into))

    def plain(self, text: str) -> str:
        """Words as they were said, without the punctuation around them."""
        words = self.marks.plain(text).strip(" ，。；：、\n“”（）()【】")
        if "”" in words.partition("“")[0]:  # quotation marks around a part of it stay a pair
            words = f"“{words}"
        if "“" in words.rpartition("”")[2]:
            words += "”"
        one_title = "》" not in words[:-1] and "《" not in words[1:]
        if "《" in words.rpartition("》")[2][1:]:
            return f"{words}》"
        return words.strip("《》") if one_title else words

    def values(self, marks_of: str) -> Iterator[Any]:
        """The values of all marks of one class, in order: `said.values(NUMBER)`."""
        return map(self.marks.value, re.findall(marks_of, self.text))

    def first(self, marks_of: str) -> Any | None:
        return next(self.values(marks_of), None)

    # ------------------------------------------------------------------ days

    def day(self, tense: Tense) -> date | None:
        """The first day named, in the tense; a contradiction or an impossible day is asked about [talk 3].

        月底前 is a limit: where another day is named too, that one is meant; and most of all 后天的党课, the event's own.
        """
        said = day_meant(self.text, self.marks)
        return None if said is None else self.resolve(said, tense)

    def glance(self, tense: Tense) -> date | None:
        """The same day, for a look ahead: nothing is asked about it."""
        said = day_meant(self.text, self.marks)
        return None if said is None else said.on(self.today, tense, self.calendar)

    def other_day_of_that_name(self, past: date) -> date | None:
        """22号, 周二: the one to come, where it was taken for the one that has been."""
        days = (one for one in self.values(DAY) if one.on(self.today, Tense.PAST, self.calendar) == past)
        coming = next((one.on(self.today, Tense.FUTURE, self.calendar) for one in days), None)
        return coming if coming and coming > self.today else None

    def names_a_day(self) -> bool:
        return day_meant(self.text, self.marks) is not None

    def mark_of(self, day: date, *, worked_out: bool = False) -> str:
        """As if that date had been said."""
        said = Day(year=day.year, month=day.month, day=day.day, worked_out=worked_out)
        return self.marks.put(MarkKind.DAY, said, f"{day.month}月{day.day}日")

    def has_a_framed_day(self) -> bool:
        return any(one.needs_its_frame(self.today, self.calendar) for one in self.values(DAY))

    def resolve(self, said: Day, tense: Tense) -> date | None:
        day = said.on(self.today, tense, self.calendar)
        if day is not None and said.checked not in (None, day.isoweekday()):  # of another year, perhaps
            others = (said.on(self.today, other, self.calendar) for other in Tense)
            day = next(
                (
                    one
                    for one in others
                    if one and one.isoweekday() == said.checked and one.year == self.today.year
                ),
                day,
            )
        if day is None:
            self.ask(asking_back.no_such_day(said))
        elif said.checked is not None and day.isoweekday() != said.checked:
            self.ask(asking_back.not_that_weekday(day, said.checked))
        return day

    def session_day(self, event: EventSaid | None, tense: Tense) -> date | None:
        """The day of an event: as said, else the Friday that 周五学习, 学习日 and 上周学习 carry [talk 3]."""
        day = self.day(tense)
        if day is not None or event is None or event.event is not Event.FRIDAY_STUDY:
            return day
        if self.first(DAY) is not None:
            return None
        period: DaySpan | None = self.first(PERIOD)
        if period is not None and period.unit == "week":
            return Day(week=period.shift or 0, weekday=FRIDAY).on(self.today, tense, self.calendar)
        return nearest_weekday(self.today, FRIDAY, tense) if event.on_friday else None

    def span(self, tense: Tense) -> dict[str, str] | None:
        """The period named, or from one to another (一月到三月, 明天和后天); a single day is a period of one day."""
        if counted := Spans(self.text, self.marks, self.today, tense, self.calendar).found():
            return {"from": counted[0].isoformat(), "to": counted[1].isoformat()}
        both = _FROM_ONE_TO_ANOTHER.search(self.text)
        if both is not None:
            begins, ends = self.part(both[1]).span(tense), self.part(both[2]).span(tense)
            if begins and ends and begins["from"] < ends["from"]:
                return {"from": begins["from"], "to": ends["to"]}
        period: DaySpan | None = self.first(PERIOD)
        if period is not None:
            first, last = period.span(self.today, tense)
            return {"from": first.isoformat(), "to": last.isoformat()}
        day = self.day(tense)
        return None if day is None else {"from": day.isoformat(), "to": day.isoformat()}

    def year(self) -> int | None:
        """The year named, when one was named as a whole."""
        return next((p.calendar_year(self.today) for p in self.values(PERIOD) if p.unit == "year"), None)

    def check_not_future(self, day: date | None) -> None:
        """A report about the future is asked about [talk 4]."""
        if day is not None and day > self.today:
            self.ask(asking_back.still_to_come(day))

    def check_session(self, event: EventSaid | None, day: date | None) -> None:
        """A Friday that was free has no session to report [talk 4]."""
        if (
            event is None
            or event.event is not Event.FRIDAY_STUDY
            or day is None
            or day.isoweekday() != FRIDAY
        ):
            return
        said: Day | None = self.first(DAY)
        by_weekday = said is None or said.weekday == FRIDAY or self.glance(Tense.PAST) != day
        if by_weekday and day < self.today and not self.calendar.is_workday(day):
            self.ask(asking_back.no_session(day))

    # ------------------------------------------------------------------ other slots

    def time(self) -> Time | None:
        return self.first(TIME)

    def minutes(self) -> int | None:
        """The length said, or that of a range of times: what it came to in all, else hours before days."""
        lengths: list[Length] = [
            self.marks.value(found[0])
            for found in re.finditer(LENGTH, self.text)
            if not _HOW_LATE.search(self.text[: found.start()])
        ]
        lengths = lengths[1:] if len(lengths) > 1 and _ON_THE_WAY.match(self.text) else lengths
        in_all = _IN_ALL.search(self.text)
        if in_all is not None:
            lengths.insert(0, self.marks.value(in_all[1]))
        timed = [length for length in lengths if length.minutes is not None]
        if timed:
            return min(timed, key=lambda length: (length.days is not None, length.roughly)).minutes
        time = self.time()
        return time.minutes if time is not None else None

    def length(self) -> Length | None:
        return self.first(LENGTH)

    def event(self) -> EventSaid | None:
        """The first event of the bot's that is named."""
        return next((said for said in self.values(EVENT) if said.event is not None), None)

    def event_code(self) -> str | None:
        said = self.event()
        return said.event.value if said is not None and said.event is not None else None

    def outside(self) -> bool:
        """A meeting that is not the bot's is named, and none that is."""
        return self.event() is None and any(True for _ in self.values(EVENT))

    def branch_name(self, default: bool = True) -> str | None:
        """The branch named, else the sender's own; `default=False`: only another branch than that [talk 9]."""
        named = self.first(BRANCH)
        if named == OWN or named is None or (named == ALL and not default):
            return self.speaker.branch if default else None
        return named if default or named != self.speaker.branch else None

    def names_own_branch(self) -> bool:
        return self.first(BRANCH) in (OWN, self.speaker.branch)

    def by_id(self) -> str | None:
        """The indicator whose id was written."""
        return self.subjects.by_id(self.words)

    def indicator(self) -> str | None:
        """The indicator that is spoken of, by its id or its subject [talk 14]."""
        event, words = self.event(), self.marks.plain(re.sub(BRANCH, "支部", self.text))  # 政治部, 老干部
        return self.subjects.indicator(words, event.event if event is not None else None)

    def aspect(self) -> str | None:
        return self.subjects.aspect(self.words)

    def group(self) -> int | None:
        for found in _GROUP.finditer(self.text):
            number = int(self.marks.value(found[1]))
            is_a_count = self.marks.plain(found[1]) in ("俩", "两", "仨")  # 俩党小组
            if number <= MOST_GROUPS and not is_a_count and not _NOT_KNOWN.match(self.text, found.end()):
                return number
        if _OUR_GROUP.search(self.text):
            return self.speaker.group
        whose = _GROUP_OF.search(self.text)
        if whose is not None and whose["meeting"] and self.event_code() != Event.GROUP_MEETING:
            return None
        person = self.marks.value(whose[1]).person if whose is not None else None
        return person.group if person is not None and person.branch == self.speaker.branch else None

    def named(self, text: str | None = None) -> list[Person]:
        """The persons named in a text; who is unknown or ambiguous is asked about and left out [talk 8]."""
        return [
            person
            for found in re.finditer(NAME, self.text if text is None else text)
            if (person := self.who(found[0])) is not None
        ]

    def known(self) -> list[Person]:
        """Those of them of whom nothing need be asked."""
        return [one.person for one in self.values(NAME) if one.person is not None]

    def who(self, mark: str) -> Person | None:
        said: NameSaid = self.marks.value(mark)
        if said.person is None:
            names = list(dict.fromkeys(person.name for person in said.people))
            fitting = names if 1 < len(names) <= MOST_CHOICES else []
            self.ask(
                asking_back.which_person(said),
                [Choice(name, sentence=self.source.replace(said.words, name)) for name in fitting],
                name_into=self.source.replace(said.words, BLANK),
            )
        return said.person


def reading(intent: Intent, **slots: object) -> Reading:
    """A reading with the slots that are known; dates become ISO text."""
    return Reading(
        intent,
        {
            name: value.isoformat() if isinstance(value, date) else value
            for name, value in slots.items()
            if value is not None and value != ""
        },
    )
