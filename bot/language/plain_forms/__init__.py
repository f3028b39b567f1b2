"""What is told in parts, in any order, is put together before it is weighed [decision 165]."""

from bot.language.marking.said import Said
from bot.language.plain_forms.absence import as_one_stretch
from bot.language.plain_forms.hours import with_whole_times
from bot.language.plain_forms.more_time import with_one_term
from bot.language.plain_forms.talk import without_what_it_was_about
from bot.language.plain_forms.titles import with_its_title_quoted
from bot.language.plain_forms.turnout import as_a_plain_report
from bot.language.plain_forms.who_did import with_one_list

LONGEST = 200
"""Characters. Pasted minutes have labels and lines to go by."""
_WAYS = (
    with_its_title_quoted,
    with_whole_times,
    with_one_term,
    without_what_it_was_about,
    with_one_list,
    as_one_stretch,
    as_a_plain_report,
)


def in_plain_forms(said: Said) -> Said:
    if len(said.text) > LONGEST or "\n" in said.text:
        return said
    for way in _WAYS:
        said = way(said)
    return said
