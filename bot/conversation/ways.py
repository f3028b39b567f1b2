"""The ways in which what lies before somebody tells what his words mean, each in a room of its own."""

from collections.abc import Callable

from bot.conversation import (
    alarms,
    as_before,
    coming_late,
    his_notice,
    his_plans,
    his_problem,
    its_stages,
    just_before,
    last_step,
    leave_listed,
    leave_ruled,
    of_a_known_problem,
    of_the_office,
    one_of_them,
    owed_study,
    own_leave,
    problem_named,
    talk_again,
    what_counts,
    what_it_proves,
)
from bot.conversation.about_himself import there_or_not
from bot.conversation.all_that_is_owed import of_each_member
from bot.conversation.as_file import another_file
from bot.conversation.as_it_was import correction_taken_back
from bot.conversation.away_from_one_held import as_reports
from bot.conversation.away_today import on_leave_from_it
from bot.conversation.bare_day import its_plan_instead, of_the_one_not_held, of_the_one_to_come
from bot.conversation.branch_in_hand import asked_of_it, on_his_round, to_their_secretary
from bot.conversation.decider_urged import to_decide_it, to_grant_leave
from bot.conversation.draw_over import of_the_draw
from bot.conversation.errands import for_a_third
from bot.conversation.for_others import for_others
from bot.conversation.held_after_all import dues_are_in, it_was_held
from bot.conversation.his_answer import whether_he_has_answered
from bot.conversation.his_mark import objected_to
from bot.conversation.inspection_over import to_be_ended
from bot.conversation.intended import as_an_intention
from bot.conversation.just_confirmed import of_what_was_confirmed
from bot.conversation.just_planned import with_its_invitation
from bot.conversation.later_today import leave_of_today
from bot.conversation.leave_again import (
    as_it_has_become,
    for_another_person,
    of_a_colleague,
    restored,
    with_another_end,
    with_another_reason,
)
from bot.conversation.leave_given_back import needed_no_more
from bot.conversation.leave_swapped import one_for_another
from bot.conversation.line_by_line import by_their_lines
from bot.conversation.logged_before import of_a_logged_one
from bot.conversation.made_up import which_were_made_up
from bot.conversation.meeting_shown import of_the_meeting_shown
from bot.conversation.missed_it import what_he_can_do
from bot.conversation.no_pledge import no_step_of_his
from bot.conversation.no_such_problem import without_unknown_problems
from bot.conversation.of_all_branches import not_of_one_branch
from bot.conversation.one_breath import of_its_records
from bot.conversation.one_topic_more import with_one_topic_more
from bot.conversation.openers import as_it_is_begun
from bot.conversation.our_problems import given_to_him
from bot.conversation.over_a_problem import as_its_stage_tells
from bot.conversation.plan_named import (
    as_it_was_planned,
    first_planned,
    notice_taken_back,
    of_a_held_one,
    of_a_planned_one,
)
from bot.conversation.put_otherwise import put_otherwise
from bot.conversation.record_named import of_one_of_several
from bot.conversation.record_put_right import chair_to_come, within_its_topic
from bot.conversation.repeating import for_the_next
from bot.conversation.router import Message
from bot.conversation.same_branch import of_somebody_there
from bot.conversation.signed_for import after_the_session, all_but_some, all_the_rest, himself_at_least
from bot.conversation.spoken_of import of_the_last_answer
from bot.conversation.still_of_dues import of_no_meeting
from bot.conversation.struck_out import to_be_voided, under_another_kind
from bot.conversation.studied_otherwise import studied_otherwise
from bot.conversation.study_to_come import with_its_chair, with_something_else
from bot.conversation.talk_to_come import only_arranged
from bot.conversation.those_absent import not_absent_after_all
from bot.conversation.those_shown import of_those_shown
from bot.conversation.to_that_meeting import as_a_theme_day, once_it_is_settled, settles_it, with_its_topic
from bot.conversation.todays_meeting import (
    as_he_was_asked_to,
    as_they_signed_in,
    of_one_still_open,
)
from bot.conversation.training_again import with_other_hours
from bot.conversation.two_in_a_day import at_which_of_the_day
from bot.conversation.undo_at_once import of_what_he_just_did
from bot.conversation.urged_before import of_those_urged
from bot.conversation.why_he_cannot import asks_for_leave
from bot.conversation.withdrawing import of_the_day_to_come
from bot.language.intents import Understanding
from bot.language.marking.said import Said
from bot.store.work import Work

Way = Callable[[Message, Understanding, Said, Work], Understanding | None]


def _however_read(way: Callable[[Message, Said, Work], Understanding | None]) -> Way:
    return lambda message, _alone, said, work: way(message, said, work)


TOLD_BY_THE_SCENE: tuple[Way, ...] = (
    another_file,
    _however_read(whether_he_has_answered),
    of_no_meeting,
    of_the_one_to_come,
    of_the_one_not_held,
    _however_read(within_its_topic),
    as_reports,
    as_it_is_begun,
    for_a_third,
    to_decide_it,
    _however_read(to_grant_leave),
    on_leave_from_it,
    _however_read(with_something_else),
    _however_read(with_its_chair),
    _however_read(objected_to),
    _however_read(asks_for_leave),
    only_arranged,
    _however_read(settles_it),
    as_a_theme_day,
    _however_read(with_its_topic),
    _however_read(once_it_is_settled),
    his_plans.as_planned,
    talk_again.day_behind_it,
    his_notice.after_his_notice,
    his_notice.to_all_branches,
    his_notice.of_no_plan_yet,
    his_notice.to_its_secretary,
    his_problem.as_it_stands,
    _however_read(with_one_topic_more),
    no_step_of_his,
    _however_read(of_each_member),
    lambda message, _alone, _said, work: of_those_shown(message, work),
    alarms.as_it_is_meant,
    just_before.in_the_same_week,
    just_before.a_day_of_his_leave,
    just_before.for_the_other_session,
    _however_read(just_before.on_that_day_then),
    just_before.on_the_same_day,
    as_before.on_which_day,
    as_before.for_which_of_them,
    _however_read(just_before.of_the_same_deed),
    _however_read(just_before.away_from_this_one),
    just_before.a_report_after_all,
    of_a_known_problem.as_it_is_meant,
    of_a_known_problem.in_other_words,
    as_its_stage_tells,
    _however_read(of_its_records),
    of_the_office.as_it_is_meant,
    on_his_round,
    asked_of_it,
    to_their_secretary,
    _however_read(its_stages.asked_about),
    its_stages.afterwards,
    what_counts.its_length,
    _however_read(what_counts.no_party_work),
    with_other_hours,
    not_absent_after_all,
    himself_at_least,
    _however_read(after_the_session),
    _however_read(of_the_draw),
    _however_read(to_be_ended),
    _however_read(of_the_meeting_shown),
    _however_read(of_those_urged),
    _however_read(one_for_another),
    needed_no_more,
    of_what_he_just_did,
    of_the_day_to_come,
    _however_read(it_was_held),
    _however_read(dues_are_in),
    _however_read(as_they_signed_in),
    _however_read(all_the_rest),
    _however_read(all_but_some),
    _however_read(as_he_was_asked_to),
    as_it_was_planned,
    correction_taken_back,
    to_be_voided,
    _however_read(under_another_kind),
    of_one_still_open,
    of_a_held_one,
    his_plans.in_other_words,
    first_planned,
    notice_taken_back,
    problem_named.to_be_urged,
    leave_listed.of_its_day,
    of_what_was_confirmed,
    of_a_planned_one,
    by_their_lines,
    last_step.put_right,
    _however_read(leave_ruled.by_their_places),
    _however_read(leave_ruled.the_other_way),
    leave_ruled.ruled,
    leave_ruled.why_away,
    _however_read(restored),
    as_it_has_become,
    _however_read(with_another_end),
    one_of_them.not_for_him_after_all,
    one_of_them.each_his_own_length,
    _however_read(one_of_them.not_made_up_after_all),
    leave_of_today,
    there_or_not,
    _however_read(what_he_can_do),
    own_leave.of_the_month_to_come,
    without_unknown_problems,
    of_one_of_several,
    at_which_of_the_day,
    lambda message, alone, _said, work: own_leave.hurried(message, alone, work),
    own_leave.is_of_another,
    own_leave.as_it_was_shown,
    own_leave.stays,
    own_leave.has_he_nodded,
    own_leave.who_decides_it,
    _however_read(what_it_proves.of_what_he_sent),
    what_it_proves.made_good,
    _however_read(given_to_him),
    problem_named.asked_about,
    problem_named.to_be_handed_in,
    problem_named.to_be_closed,
    problem_named.why_sent_back,
    problem_named.no_day,
    problem_named.a_day_after_all,
    lambda message, alone, said, work: for_the_next(message, alone, said, work) if alone.readings else None,
    which_were_made_up,
    for_others,
    _however_read(of_a_colleague),
    _however_read(for_another_person),
    _however_read(with_another_reason),
    _however_read(talk_again.with_another_day),
    _however_read(talk_again.of_one_of_them),
    studied_otherwise,
    of_somebody_there,
    chair_to_come,
    its_plan_instead,
    problem_named.sent_back,
    put_otherwise,
    of_a_logged_one,
    owed_study.by_its_topic,
    _however_read(coming_late.passed_on),
    lambda message, _alone, _said, work: of_the_last_answer(message, work),
    not_of_one_branch,
    as_an_intention,
    problem_named.only_named,
    with_its_invitation,
)
"""The first that has something to say settles what is meant."""
