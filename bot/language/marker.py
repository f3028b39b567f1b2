"""Everything that is known in a message, marked: people, branches, meetings, problems, days and numbers."""

import re
from collections.abc import Callable
from datetime import datetime

from bot.domain.calendar import WorkCalendar
from bot.domain.people import Person, Roster
from bot.domain.standard import Standard
from bot.language.marking.as_words import with_topics_as_words
from bot.language.marking.branches import BranchNames
from bot.language.marking.corrections import as_corrected
from bot.language.marking.counted_days import mark_counted_days
from bot.language.marking.dates import mark_dates
from bot.language.marking.events import mark_events
from bot.language.marking.framed import within_their_frames
from bot.language.marking.headed import with_their_labels
from bot.language.marking.items import mark_items
from bot.language.marking.marks import BRANCH, Marks
from bot.language.marking.mood import Mood
from bot.language.marking.names import Directory
from bot.language.marking.numbers import mark_numbers
from bot.language.marking.said import Said
from bot.language.marking.subjects import Subjects
from bot.language.marking.when_told import without_when_it_is_told
from bot.language.plain_forms import in_plain_forms
from bot.language.text.misheard import as_meant
from bot.language.text.normalise import as_restarted
from bot.language.text.shorthand import written_out

Mend = Callable[[str, Marks], str]


class Marker:
    """For the people of one roster."""

    def __init__(self, roster: Roster, calendar: WorkCalendar, standard: Standard) -> None:
        self._roster, self._calendar = roster, calendar
        self._branches = BranchNames(roster)
        self.people = Directory(roster, self._branches)
        self._subjects = Subjects(standard)

    def marked(
        self, plain: str, speaker: Person, at: datetime, marks: Marks, mend: Mend = as_corrected
    ) -> Said:
        source = text = as_meant(written_out(as_restarted(plain)), self.people.covers)
        text = self.people.mark_exact(text, speaker, marks, self._spoken_of(text) if speaker.roles else "")
        text = self._branches.mark(text, marks)
        text = self._branches.mark_bare(text, marks) if speaker.roles else text
        text = mark_events(text, marks)
        text = self.people.mark_spoken(text, speaker, marks)
        text = mark_items(mark_counted_days(text, marks), marks)
        text = within_their_frames(mark_dates(text, marks), marks, at.date())
        text = without_when_it_is_told(text, marks, at.date(), self._calendar)
        text = with_their_labels(self.people.mark_inexact(text, speaker, marks))
        text = with_topics_as_words(mend(mark_numbers(text, marks), marks), marks)
        branch = self._roster.branch(speaker.branch)
        said = Said(
            text,
            marks,
            Mood.STATEMENT,
            speaker,
            branch,
            at,
            self._calendar,
            self._subjects,
            self._branches,
            source,
            marks.plain(text),
        )
        return in_plain_forms(said)

    def _spoken_of(self, text: str) -> str:
        """The one branch that somebody of the organ names; empty where there is none, or several."""
        marks = Marks()
        marked = self._branches.mark(text.replace("书记", "，"), marks)
        named = {marks.value(one) for one in re.findall(BRANCH, marked)}
        return str(named.pop()) if len(named) == 1 else ""
