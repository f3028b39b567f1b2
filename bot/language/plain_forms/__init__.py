"""What is told in parts, in any order, is put together before it is weighed [decision 165]."""

from bot.language.marking.marks import MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.plain_forms.absence import as_one_stretch
from bot.language.plain_forms.after_another import (
    by_its_day_alone,
    with_the_same_session,
    without_what_kept_him,
)
from bot.language.plain_forms.beside_the_point import with_who_is_excepted, without_other_days
from bot.language.plain_forms.but_for import day_after_day
from bot.language.plain_forms.day_first import with_its_day_first, with_the_day_behind_it
from bot.language.plain_forms.hours import with_its_half_of_the_day, with_whole_times
from bot.language.plain_forms.more_time import with_one_term
from bot.language.plain_forms.named_behind import as_on_leave, with_all_who_were_away, with_names_first
from bot.language.plain_forms.not_signed import there_all_the_same
from bot.language.plain_forms.on_behalf import with_whose_it_is
from bot.language.plain_forms.one_more_leave import (
    in_one_row,
    with_his_own_first,
    with_its_later_end,
    without_the_one_that_stays,
)
from bot.language.plain_forms.relations import with_the_one_meant
from bot.language.plain_forms.rows import each_named_once, with_one_link, without_their_numbers
from bot.language.plain_forms.sums import with_one_length
from bot.language.plain_forms.talk import without_what_it_was_about
from bot.language.plain_forms.titles import with_its_title_quoted
from bot.language.plain_forms.turnout import as_a_plain_report
from bot.language.plain_forms.who_did import with_one_list, with_those_on_leave_last

LONGEST = 200
"""Characters. Pasted minutes have labels and lines to go by."""
_HAS_WORDS_TO_KEEP = phrase(
    "(?<![接到刚])通知(?!了|我|[刚又]?[改变]了?，|大家[^，。：]{0,3}。?$)|转告|告诉|提醒|群发|[跟给和][^，。]{2,4}说(?:一[声下])?[：， ](?!我)"
    "|[跟给和让叫请](?:大[家伙]|同志们|全体)(?![讲上][了的])"
)
"""A notice, a reminder or a word for a colleague goes out as it was said."""
_OF_A_BRANCHS_LIFE = (
    with_its_title_quoted,
    without_other_days,
    with_who_is_excepted,
    with_whole_times,
    with_one_length,
    with_its_day_first,
    with_the_day_behind_it,
    with_his_own_first,
    with_the_one_meant,
    with_whose_it_is,
    with_the_same_session,
    without_what_it_was_about,
    with_one_list,
    with_those_on_leave_last,
    with_names_first,
    with_all_who_were_away,
    as_on_leave,
    without_the_one_that_stays,
    with_its_later_end,
    in_one_row,
    day_after_day,
    as_one_stretch,
    by_its_day_alone,
    without_what_kept_him,
    there_all_the_same,
    as_a_plain_report,
)


def in_plain_forms(said: Said) -> Said:
    if len(said.text) > LONGEST or "\n" in said.text:
        return said
    said = with_its_half_of_the_day(said)
    if _HAS_WORDS_TO_KEEP.search(said.words):
        return said
    said = with_one_link(each_named_once(without_their_numbers(said)))
    may_be_a_finding = said.speaker.roles and said.marks.has(MarkKind.BRANCH) and not said.names_own_branch()
    for way in () if may_be_a_finding else _OF_A_BRANCHS_LIFE:
        said = way(said)
    return with_one_term(said)
