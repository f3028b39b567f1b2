"""What a sentence says of a matter that is known: its slots. Nothing is refused here; what is missing is asked for."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from bot.domain.activity import Event
from bot.language.intents import Choice, Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, PART, PERIOD, kind_of
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots import (
    activities,
    changes,
    desk,
    dues,
    findings,
    inspection,
    leave,
    lookups,
    materials,
    nudging,
    only_named,
    own,
    registers,
    reports,
    revoking,
    standing,
    study,
    todo,
)
from bot.language.slots.apart import each, each_clause, each_dated_length
from bot.language.slots.asides import without_asides
from bot.language.slots.deciding import each_verdict
from bot.language.slots.home_study import at_home_instead
from bot.language.slots.item_matters import belonging, item_matter, names_an_objection, objection_settled
from bot.language.slots.leave_counted import each_by_its_date
from bot.language.slots.leave_days import is_one_stretch
from bot.language.slots.leave_story import without_days_gone_by, without_the_days_of_its_reason
from bot.language.slots.lengths import without_other_lengths
from bot.language.slots.no_strays import loses_one_end, loses_what_is_tied
from bot.language.slots.pauses import with_pauses
from bot.language.slots.persons import his_own_study
from bot.language.slots.plainly_told import plainly_told
from bot.language.slots.planned import HELD_WITH_IT, plans, without_other_hours
from bot.language.slots.rectification import decision, item_action
from bot.language.slots.restating import without_the_old_end
from bot.language.slots.some_day import without_a_made_up_day
from bot.language.slots.superseded import as_it_came
from bot.language.slots.unmarked_day import with_its_unmarked_day
from bot.language.slots.whose_leave import without_messengers
from bot.language.weighed import sifting

Fill = Callable[[Said], Sequence[Reading]]


def _each(parts: Callable[[Said], list[Said]], one: Callable[[Said], Reading]) -> Fill:
    """我参加了周一的党课和周三的党日: one reading for each day or event that is named apart."""
    return lambda said: [one(part) for part in parts(said)]


def _apart(kind: str, fill_one: Fill) -> Fill:
    """The same of several that are named side by side."""
    return lambda said: [one for part in each(said, kind) for one in fill_one(part)]


def _by_clause(fill_one: Fill, *marks: str) -> Fill:
    """The same of several that have a clause each."""
    return lambda said: [one for part in each_clause(said, *marks) for one in fill_one(part)]


_STAYS = phrase(
    f"[^，。； ]*{EVENT}(?:还是|还|就|先)?(?:{DAY})?(?:照[旧常开]|不[变动]|正常|如期|按原|保留)[^，。； ]*"
)
_TAKES_IT_IN = phrase(
    f"(?:(?<=取消)|(?<=不[搞开学办]了))，(?:[和跟与](?:{DAY}|{PART}|的)*{EVENT}合并|合?并[到入](?:{DAY}|{PART}|的)*{EVENT})[^，。]*"
)
"""学习不搞了，和党员大会合并: that one is held."""


def _each_changed(said: Said) -> list[Said]:
    """党员大会照旧，支委会不开了: what stays as it is, is neither moved nor called off."""
    rest = said.part(_TAKES_IT_IN.sub("", _STAYS.sub("", said.text)))
    return leave.each_event(rest if rest.event() is not None else said)


def _each_study(said: Said) -> list[Said]:
    return [one for part in study.each_session(said) for one in study.each_day_of_it(part)]


def _took_part(said: Said) -> Reading:
    """To have been at any other event than a study session is to have checked in; 周五学习在家学的 makes up for it [talk 12]."""
    code = said.event_code()
    if code == Event.FRIDAY_STUDY and at_home_instead(said):
        return study.make_up(said)
    alone = code in (None, Event.FRIDAY_STUDY) or said.minutes() is not None
    return study.study(said) if alone else study.check_in(said)


def _was_there(said: Said) -> Reading:
    """To have taken part in a study session is one's study, unless a check-in is asked for [talk 12]."""
    return _took_part(said) if is_study_attended(said) else study.check_in(said)


def is_study_attended(said: Said) -> bool:
    return said.event_code() == Event.FRIDAY_STUDY and "参加" in said.words and not said.has(_ARRIVES)


_ARRIVES = phrase("[签到来]|(?<!忘)(?<!忘了)打卡|在")
_OF_SOMEBODY = phrase(f"({NAME})(?:同志)?[^，。？ ]{{0,5}}(?:假|学时|补)")
_ASKS_FOR_HER = phrase("[让叫托]我(?:[帮替][他她])?(?:问|查|看)[问查看一下]*[，]?[他她]")


def _ones_own(said: Said) -> Sequence[Reading]:
    """刘洋的假批了没: of him, whoever asks."""
    said = said.part(_ASKS_FOR_HER.sub("", said.text))
    whose = _OF_SOMEBODY.search(said.text)
    person = said.marks.value(whose[1]).person if whose is not None else None
    if person in (None, said.speaker) or "我" in said.words:
        return own.own(said)
    duty = {"duty": "leave"} if "假" in said.words else {}
    return [Reading(one.intent, {**duty, **one.slots}) for one in lookups.missing(said)]


def _leaves(said: Said) -> list[Reading]:
    return leave.read_leaves(said) or [leave.leave(without_messengers(said))]


def _changed(said: Said) -> list[Reading]:
    found = changes.amend(said)
    if found is None:
        said.ask("请问要改成什么？")
    return [found or reading(Intent.AMEND, event=said.event_code())]


_OFTEN = {
    "ledger": "组织生活台账", "sign_in": "签到表", "minutes": "会议记录", "findings": "问题清单", "rectification": "整改台账", "stars": "星级汇总表",
}  # fmt: skip
"""What is asked for most, by its name on a button."""


def _material(said: Said) -> list[Reading]:
    """What the office sends out when a quarter ends is called material too."""
    found = desk.documents(said) if materials.is_of_the_quarter(said) else []
    return found or [materials.wanted(said)]


def _documents(said: Said) -> list[Reading]:
    found = desk.documents(said)
    if not found:
        said.ask("请问要哪一份？", [Choice(name, {"document": code}) for code, name in _OFTEN.items()])
    return found or [reading(Intent.EXPORT, period=said.span(Tense.PAST))]


def _grades(said: Said) -> list[Reading]:
    found = inspection.grades(said)
    if not found:
        said.ask("请问打几分？")
    return found or [reading(Intent.GRADE, branch=said.branch_name(), indicator=said.indicator())]


def _bare(intent: Intent) -> Fill:
    return lambda _said: [Reading(intent)]


def _of_item(intent: Intent) -> Fill:
    return lambda said: item_action(said, intent)


_HANDED_ON = phrase(
    f"[^，。；]*(?:(?:交给?|由|让|归|安排){NAME}(?:同志)?(?:负责|牵头|[来去]?[改办弄])?|{NAME}(?:同志)?(?:负责|牵头))(?=$|[，。； ])"
)


def _signed_for(said: Said) -> list[Reading]:
    """签收，2号交周建平: and who is to do it."""
    handed = _HANDED_ON.search(said.text)
    if handed is None or "签收" in handed[0]:
        return item_action(said, Intent.ACKNOWLEDGE_ITEM)
    rest = said.part(said.text.replace(handed[0], ""))
    which = "" if re.search(ITEM, handed[0]) else "".join(re.findall(ITEM, rest.text))
    planned = (
        item_matter(said.part(f"{which}{handed[0]}"), Intent.PLAN_ITEM)
        if which or re.search(ITEM, handed[0])
        else []
    )
    return [*item_action(rest, Intent.ACKNOWLEDGE_ITEM), *planned]


def _on_item(intent: Intent) -> Fill:
    return _by_clause(lambda said: item_matter(said, intent), ITEM, NAME)


def _decided(intent: Intent) -> Fill:
    """7号同意延期，8号不同意: each request that has a clause has its own yes or no."""

    def decide(said: Said) -> list[Reading]:
        read = objection_settled if names_an_objection(said) else decision
        parts = each_verdict(said) or [(said, intent)]
        return [one for part, verdict in parts for whose in each(part, NAME) for one in read(whose, verdict)]

    return decide


FILLS: Mapping[Intent, Fill] = {
    Intent.CHECK_IN: _each(study.each_session, _was_there),
    Intent.LOG_STUDY: _each(_each_study, _took_part),
    Intent.MAKE_UP: _each(
        lambda said: [one for part in study.each_session(said) for one in leave.each_day(part)], study.make_up
    ),
    Intent.LEAVE: _leaves,
    Intent.LOG_MEETING: lambda said: reports.read_report(said, surely=True),
    Intent.PLAN_MEETING: plans,
    Intent.MOVE_MEETING: _each(_each_changed, changes.move),
    Intent.CANCEL_MEETING: _each(_each_changed, changes.called_off),
    Intent.AMEND: _changed,
    Intent.REVOKE: lambda said: [revoking.revoke(said)],
    Intent.LOG_TALK: _by_clause(activities.talk, f"{DAY}(?:.*{NAME}.*[谈聊]|谈的是?{NAME}|(?:那[次回]|的)是[跟和找与]{NAME}|[是跟和找与 ]?(?:{NAME}[、和]?)+$)"),
    Intent.LOG_ACTIVITY: lambda said: [one for part in each_dated_length(said) for one in activities.activity(part)],
    Intent.LOG_DUES: _by_clause(_apart(PERIOD, dues.dues), f"{PERIOD}.*[齐差交缴]"),
    Intent.LOG_ROOM: registers.room,
    Intent.LOG_BALLOTS: registers.ballots,
    Intent.LOG_TERM: registers.term_matter,
    Intent.ATTACH: belonging,
    **{intent: _of_item(intent) for intent in (
        Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.VERIFY_ITEM, Intent.RETURN_ITEM,
    )},
    Intent.ACKNOWLEDGE_ITEM: _signed_for,
    **{intent: _on_item(intent) for intent in (Intent.PLAN_ITEM, Intent.REOPEN_ITEM, Intent.REGRADE_ITEM, Intent.CANCEL_ITEM)},
    Intent.APPROVE: _decided(Intent.APPROVE),
    Intent.REFUSE: _decided(Intent.REFUSE),
    Intent.ADD_FINDING: lambda said: _apart(BRANCH, findings.findings)(findings.without_those_in_order(said)),
    Intent.OPEN_INSPECTION: _apart(BRANCH, inspection.inspection),
    Intent.DRAW_SPOT_CHECK: inspection.draw,
    Intent.GRADE: _grades,
    Intent.APPLY_STAR: standing.application,
    Intent.QUERY_STANDING: _apart(BRANCH, standing.standing),
    Intent.QUERY_GAP: standing.gap,
    Intent.QUERY_WHAT_IF: standing.what_if,
    Intent.QUERY_RANKING: standing.ranking,
    Intent.QUERY_TERM: _by_clause(_apart(BRANCH, standing.term), BRANCH),
    Intent.QUERY_OWN: _ones_own,
    Intent.QUERY_MISSING: lookups.missing,
    Intent.QUERY_CALENDAR: lookups.calendar,
    Intent.QUERY_RULE: lookups.rule,
    Intent.QUERY_ITEMS: lookups.list_of_items,
    Intent.QUERY_REMINDERS: desk.reminded,
    Intent.QUERY_TODO: todo.to_do,
    Intent.QUERY_MATERIAL: _material,
    Intent.NOTIFY: nudging.notices,
    Intent.EXPORT: _documents,
    Intent.MUTE: desk.silence,
    Intent.HELP: desk.guidance,
    **{intent: _bare(intent) for intent in (
        Intent.UNMUTE, Intent.WHOAMI, Intent.PRIVACY, Intent.READ_STANDARD, Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET,
    )},
}  # fmt: skip


OF_ITEMS = frozenset(
    {
        Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.ACKNOWLEDGE_ITEM,
        Intent.PLAN_ITEM, Intent.REOPEN_ITEM, Intent.REGRADE_ITEM, Intent.CANCEL_ITEM, Intent.QUERY_ITEMS, Intent.QUERY_WHAT_IF,
    }
)  # fmt: skip
"""Of these 2号 is an item, not a day."""


_OF_BRANCHES = frozenset(
    {
        Intent.ADD_FINDING, Intent.GRADE, Intent.OPEN_INSPECTION, Intent.NOTIFY, Intent.QUERY_STANDING, Intent.QUERY_GAP,
        Intent.QUERY_WHAT_IF, Intent.QUERY_TERM, Intent.QUERY_MISSING, Intent.QUERY_ITEMS,
    }
)  # fmt: skip
"""Of these 立案庭 is a branch, not a place."""
_FOR_SOMEBODY = phrase("[给交送要]|(?<![申通汇])报(?![告表])|发(?!我)")
"""导出台账给政治部 names no branch."""

_DICTATED = frozenset({Intent.LOG_MEETING, Intent.LOG_STUDY, Intent.LOG_TALK, Intent.APPROVE, Intent.REFUSE})

_TOLD_AT_LENGTH = frozenset(
    {
        Intent.LOG_MEETING,
        Intent.PLAN_MEETING,
        Intent.LOG_STUDY,
        Intent.LOG_TALK,
        Intent.LOG_ACTIVITY,
        Intent.PLAN_ITEM,
    }
)

NAMES_ITEMS = OF_ITEMS | {Intent.APPROVE, Intent.REFUSE, Intent.ATTACH, Intent.NOTIFY}


def fill(said: Said, intent: Intent) -> list[Reading]:
    """The readings of a sentence that is about this; none for what is about nothing."""
    return next(fillings(said, intent))


_A_PAUSE = phrase("[，。；！？… \n](?=.)")
IN_ONE_BREATH = 14
_A_STORY_BETWEEN = phrase(f"{DAY}.{{3,}}{EVENT}|{EVENT}.{{2,}}{DAY}")
"""昨晚值班到两点党课签到: dictated without a pause."""


def _names_each_once(said: Said) -> bool:
    """In one short clause there is nothing else that a day or a name could be of."""
    kinds = [kind_of(mark) for mark in ANY_MARK.findall(said.text)]
    is_short = len(said.text) <= IN_ONE_BREATH and not said.has(_A_PAUSE)
    return is_short and len(set(kinds)) == len(kinds) and not said.has(_A_STORY_BETWEEN)


def fillings(said: Said, intent: Intent) -> Iterator[list[Reading]]:
    """The same, and then, where it is in doubt which of its days, lengths or people belong to it, the other way to read it."""
    if intent not in FILLS:
        yield []
        return
    said, asked_before = prepared(said, intent), len(said.questions)
    found = list(FILLS[intent](said))
    of_another = intent is Intent.LOG_TALK and any("by" in one.slots for one in found)  # he is no stray name
    is_a_journey = intent is Intent.LEAVE and is_one_stretch(said)
    likeliest, other = (
        (said, None)
        if of_another or is_a_journey or _names_each_once(said)
        else sifting.sifted(said, intent, found)
    )
    if loses_what_is_tied(said, likeliest, intent) or said.has(HELD_WITH_IT):
        likeliest, other = said, None
    if intent is Intent.LEAVE and any(loses_one_end(said, one) for one in (likeliest, other) if one):
        likeliest, other = (said if loses_one_end(said, likeliest) else likeliest), None
    if likeliest is not said:
        del said.questions[asked_before:]
        found = list(FILLS[intent](likeliest))
    yield without_a_made_up_day(said if intent is Intent.PLAN_MEETING else likeliest, intent, found)
    if other is not None:
        aside = other.aside()
        otherwise = list(FILLS[intent](aside))
        if not aside.questions:
            yield otherwise


def prepared(said: Said, intent: Intent) -> Said:
    """With what its marks mean in this matter."""
    said = with_its_unmarked_day(said, intent)
    of_a_branch = intent in _OF_BRANCHES or (intent is Intent.EXPORT and not said.has(_FOR_SOMEBODY))
    said = said.with_departments() if of_a_branch else said
    said = (
        without_the_days_of_its_reason(
            without_the_old_end(each_by_its_date(leave.without_what_he_does_elsewhere(said)))
        )
        if intent is Intent.LEAVE
        else said
    )
    said = without_days_gone_by(said) if intent is Intent.LEAVE else said
    said = without_other_hours(said) if intent is Intent.PLAN_MEETING else said
    said = plainly_told(said) if intent is Intent.LOG_MEETING else said
    said = without_asides(said) if intent in (Intent.LOG_MEETING, Intent.AMEND) else said
    said = (
        only_named.with_its_leader(only_named.without_who_did_not(said))
        if intent is Intent.LOG_ACTIVITY
        else said
    )
    said = activities.as_a_sentence(said) if intent is Intent.LOG_TALK else said
    said = as_it_came(said) if intent in _TOLD_AT_LENGTH else said
    said = revoking.without_what_stays(said) if intent is Intent.REVOKE else said
    said = (
        his_own_study(without_other_lengths(said)) if intent in (Intent.LOG_STUDY, Intent.MAKE_UP) else said
    )
    said = study.for_the_day_missed(said) if intent is Intent.MAKE_UP else said
    said = with_pauses(said) if intent in _DICTATED else said
    return said if intent in NAMES_ITEMS else as_days(said)
