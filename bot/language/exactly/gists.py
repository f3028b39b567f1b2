"""What exactly is wanted, where an intent is too coarse to answer by: 我党费交了没 is not 我的记录 [decision 27].

Weighed like the intent, by the examples in learning/corpora/house/gists/. No gist writes anything without a card.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.domain.permissions import OVERSEEING, RECORDING
from bot.language.choice.offering import CARDS
from bot.language.choice.own_words import own_words
from bot.language.exactly.gist_slots import is_of_all, is_office, named_beside
from bot.language.exactly.procedure import asked_about
from bot.language.intents import NONE_OF_THESE, WRITES, Intent, Reading, Slots, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, NAME, MarkKind
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.own import HIMSELF
from bot.language.weighed.weighing import pieces, shipped, shown
from bot.language.weighed.which import likely

TABLE, NOTHING, GIST = "gists", "-", "gist"
LONGEST, LONGEST_PIECE = 90, 2
CLEARLY, AT_A_LOSS = -0.4, -0.6
"""So much must speak for a gist, and so much where a question was not understood otherwise."""
AGAINST = 0.45
OF_A_RULE = -0.25
"""However clear it is that some rule is asked for, that says nothing against a gist [decision 82]."""
WHO_LOGS = "who logs a talk"
UNNAMED = 0.3
"""So much must speak for what is to be done, where none of its own words is said."""

GISTS: Mapping[str, tuple[Intent, Slots]] = {
    **{gist: (Intent.WHOAMI, {"what": gist}) for gist in ("members", "officers", "expected", "own_joining")},
    **{gist: (Intent.QUERY_MISSING, {"what": gist}) for gist in ("held", "owed", "inspectors", "totals", "behind", "colleague_year", "logged_late", "lectured", "talked", "served")},
    **{gist: (Intent.QUERY_OWN, {"what": gist}) for gist in ("own_dues", "own_service", "recorded", "why_refused", "own_pledge", "own_points")},
    **{gist: (Intent.QUERY_RULE, {"what": gist}) for gist in (
        "must_make_up", "cost_of_absence", "cost_of_problem", "veto", "applying", "standard", "logging_late", "lateness", "asking_leave",
        "three_meetings", "merging", "probationary_rights", "counting", "what_counts", "rectifying", "results", "indicators",
        "more_hours", "frequency", "what_to_keep", "duty_report", "pledging", "missed_it", "cannot_attend", "long_absence", "for_himself",
        "no_absence", "leave_on_paper", "signing_in", "taking_back", "hours_from", "too_few_came", "logging_when", "dues_late", "what_it_is",
        "who_may_talk", "holding_late", "which_year",
    )},
    **{gist: (Intent.HELP, {"what": gist}) for gist in (
        "paying", "by_proxy", "drafting", "transfer", "hand_in", "relay", "photos", "paid", "will_come", "forms", "beyond",
        "wrong_points", "contact", "grading",
    )},
    **{gist: (Intent.QUERY_RANKING, {"what": gist}) for gist in ("star_counts", "applications", "worst", "weak_everywhere", "falling")},
    **{gist: (Intent.QUERY_STANDING, {"what": gist}) for gist in ("weak_spots", "score_change", "overview", "one_indicator", "few_stars")},
    "notice_sent": (Intent.QUERY_REMINDERS, {}),
    "to_prepare": (Intent.QUERY_CALENDAR, {}),
    "who_logs_a_talk": (Intent.OTHER, {"kind": WHO_LOGS}),
    "handed_in": (Intent.QUERY_ITEMS, {"what": "handed_in"}),
    **{gist: (Intent.NOTIFY, {"what": gist}) for gist in ("remind_me", "forget_reminder", "notice_all", "wrong_record")},
    "problem_figures": (Intent.QUERY_ITEMS, {"what": "problem_figures"}),
    "all_calendars": (Intent.QUERY_CALENDAR, {"what": "all_calendars"}),
    "lecturing": (Intent.QUERY_MISSING, {"what": "lecturing"}),
    "often_away": (Intent.QUERY_MISSING, {"duty": "attendance"}),
    "turnout_each": (Intent.QUERY_MISSING, {"what": "totals", "each": True}),
    **{f"urge_{whom}": (Intent.NOTIFY, {"what": whom}) for whom in ("leaders", "branches", "inspectors", "verifiers")},
    **{gist: (Intent.OPEN_INSPECTION, {"what": gist}) for gist in ("inspected", "sign_off")},
    "inspection_days": (Intent.QUERY_MISSING, {"what": "inspectors", "to_change": True}),
    "inspection_state": (Intent.QUERY_MISSING, {"duty": "inspection"}),
    "own_year": (Intent.QUERY_OWN, {"what": "all"}),
    "short_of_hours": (Intent.QUERY_MISSING, {"duty": "hours"}),
    "to_verify": (Intent.QUERY_ITEMS, {"state": "submitted"}),
    "open_check_in": (Intent.EXPORT, {"document": "code"}),
}  # fmt: skip
"""Who answers each."""
_OF_ALL_BRANCHES = {
    "lectured": "lecturing",
    "held": "totals",
    "own_service": "totals",
    "served": "totals",
    "own_year": "totals",
    "owed": "behind",
    "often_away": "turnout_each",
    "weak_spots": "weak_everywhere",
}
_OF_ONES_BRANCH = {
    "totals": "held",
    "behind": "owed",
    "turnout_each": "often_away",
    "weak_everywhere": "weak_spots",
}
_OF_EVERY_ONE = phrase("全院|全机关|[我们]院|[各哪]..?支部|各支部|所有|每个")
_OF_THE_ORGAN = frozenset(
    {
        "inspected",
        "urge_branches",
        "urge_inspectors",
        "notice_all",
        "logged_late",
        "applications",
        "sign_off",
        "inspection_days",
        "grading",
        "falling",
    }
)
_FIGURES = phrase("多少|几次|率|次数|统计|都[开上搞]|的党员")
_OURS = phrase("[我咱]们|支部")
_FOR_HIM = phrase("[帮给替代][他她]也?签")
_WHAT_IT_COUNTS_AS = phrase("[算是].{1,6}还是|[要用需]不[要用需]|还?[要用][补请].{0,2}[吗不么]")
_LOOK_UP = frozenset({Intent.QUERY_OWN, Intent.QUERY_MISSING})
_TO_BE_WRITTEN = phrase("(?:帮我|给我|请|麻烦)(?:登记|记)(?:一?下|一笔)|给我?记上(?![没了])")
_HOW_MANY_ASK = phrase("(?:多少|几个?)人请了?假|请假的?(?:总?人数|有?多少|有几)")
_WHO_HAS_NOT = phrase("[没未差缺欠][^，。]{1,6}的(?:人|同志)?都?[是有](?:谁|哪[些几])[^，。]{0,3}$")
"""Names are wanted, and no rule will do."""
_OF_OTHERS = phrase("各|全院|所有|其[他它]|别的|哪[些个几家]+支部|[0-9一二三四五六七八九十]党?支部")
_LOGS_IT_LATE = phrase("请?[给帮替][^，。我]{2,8}补[登录]")
_OF_A_REMINDER = phrase("提醒|[叫喊]我")

_PLAIN = frozenset({Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET})


def may_have_one(text: str, read: Understanding) -> bool:
    """What was plainly told, or told beside something else, stays as it was read."""
    intents = {one.intent for one in read.readings}
    if len(text) > LONGEST or intents & _PLAIN:
        return False
    return not intents & WRITES or (
        len(intents) == 1
        and (
            read.asked is not None
            or intents <= CARDS
            or any(words.search(text) for words in (_FOR_HIM, _OF_A_REMINDER, _WHAT_IT_COUNTS_AS))
        )
    )


def refined(said: Said, read: Understanding) -> Understanding:
    """The gist with what is named beside it; as it was read where there is none."""
    gist, weight = likeliest(said)
    is_too_faint = weight < _needed(said, read) and not own_words(gist).plainly.search(said.words)
    if is_too_faint or forwarded(said.words) or not _may_be_meant(gist, said):
        return read
    if weight < UNNAMED and GISTS[gist][0] in WRITES and not own_words(gist).unless_clear.search(said.words):
        return read
    if gist == "beyond" and read.asked is None and _is_filled(read.readings[0]):
        return read
    if (is_of_all(said) and (said.speaker.roles or _OF_EVERY_ONE.search(said.words))) or _counts_for_all(
        gist, said
    ):
        gist = _OF_ALL_BRANCHES.get(gist, gist)
    elif not said.speaker.roles:
        gist = _OF_ONES_BRANCH.get(gist, gist)
    if gist == "own_service" and said.speaker.offices and _OURS.search(said.words):
        gist = "one_indicator"
    named = named_beside(gist, said)
    gist = "colleague_year" if gist == "short_of_hours" and named["names"] else gist
    intent, slots = GISTS[gist]
    if gist == "inspected" and len(several := dict.fromkeys(named["branches"] or ())) > 1:
        return Understanding(tuple(reading(intent, branch=one, **slots, **{GIST: gist}) for one in several))
    if gist == "overview":
        of_it = {"branch": named["branch"], GIST: gist}
        return Understanding(
            (
                reading(intent, **of_it),
                reading(Intent.QUERY_MISSING, what="owed", **of_it),
                reading(Intent.QUERY_ITEMS, **of_it),
            )
        )
    found = reading(intent, **named, **slots, **{GIST: gist})
    graded = gist == "inspected" and all(
        "points" in one.slots for one in read.readings
    )  # 查完了，台账给1.8分
    return replace(read, readings=(*read.readings, found)) if graded else Understanding((found,))


def rather_than_nothing(said: Said, least: float) -> Reading | None:
    """What is explained of the likeliest gist, where the words have found no answer and so much speaks for it."""
    gist, weight = likeliest(said)
    intent, slots = GISTS[gist]
    explains = intent in (Intent.QUERY_RULE, Intent.HELP) and gist not in _EXPLAIN_NOTHING
    if (
        weight < least
        or not explains
        or not _may_be_meant(gist, said)
        or not own_words(gist).at_all.search(said.words)
    ):
        return None
    return reading(intent, **named_beside(gist, said), **slots, **{GIST: gist})


_EXPLAIN_NOTHING = frozenset({"beyond", "relay", "will_come", "paid", "contact", "drafting", "what_counts"})


def _counts_for_all(gist: str, said: Said) -> bool:
    """全年开了多少次, asked in the committee's office, is not of the branch in which one happens to be a member."""
    of_the_organ = said.speaker.roles & OVERSEEING and not said.speaker.offices
    whose = said.first(BRANCH) is not None or said.first(NAME) is not None or "我们" in said.words
    of_many = gist == "owed" or (gist in ("held", "often_away") and _FIGURES.search(said.words) is not None)
    return bool(of_the_organ) and of_many and not whose


def _is_filled(one: Reading) -> bool:
    """Who names a paper, or a meeting and its day, wants nothing that is beyond the bot."""
    return "document" in one.slots or (one.intent in CARDS and {"event", "date"} <= set(one.slots))


def likeliest(said: Said) -> tuple[str, float]:
    """And how much speaks for it."""
    weights = shipped(TABLE).weighed(*noticed(said))
    gist = max((one for one in GISTS if one in weights), key=weights.__getitem__)
    return gist, weights[gist]


def _may_be_meant(gist: str, said: Said) -> bool:
    """By this speaker, and of whom he names."""
    speaker, intent = said.speaker, GISTS[gist][0]
    others = [
        one for one in said.values(NAME) if one.person not in (None, speaker) and not is_office(one.words)
    ]
    if (gist in _OF_THE_ORGAN and not speaker.roles) or (gist == "urge_leaders" and not speaker.offices):
        return False
    if intent is Intent.QUERY_RULE and _WHO_HAS_NOT.search(said.words):
        return False
    if gist == "logged_late" and _LOGS_IT_LATE.match(said.words):
        return False
    if gist == "own_dues" and speaker.roles and said.branch_name(default=False) not in (None, speaker.branch):
        return False
    if gist == "all_calendars" and (
        said.names_own_branch() or not (speaker.roles or _OF_OTHERS.search(said.words))
    ):
        return False
    if gist == "overview" and said.marks.has(MarkKind.ITEM):
        return False  # 3号问题的具体情况
    if gist == "notice_sent" and "签收" in said.words and "问题" in said.words:
        return False
    if (
        gist == "totals"
        and _HOW_MANY_ASK.search(said.words)
        and (said.glance(Tense.FUTURE) or said.today) > said.today
    ):
        return False
    if gist == "wrong_record":  # who keeps the records corrects them
        return not (others and "我" not in said.words) and not speaker.offices & RECORDING
    if gist == "rectifying" and (asked_about(said) is not None or said.branch_name(default=False)):
        return False
    if (intent in _LOOK_UP or gist == "what_counts") and _TO_BE_WRITTEN.search(said.words):
        return False
    if intent is Intent.QUERY_OWN or gist == "own_joining":
        return not (others or "谁" in said.words) or HIMSELF.search(said.words) is not None
    return not others if gist == "asking_leave" else bool(others) or gist != "colleague_year"


def _needed(said: Said, read: Understanding) -> float:
    """The more clearly the intent was read, the more it takes to put a gist in its place."""
    offered = read.asked is not None and NONE_OF_THESE in read.asked.choices
    if (offered or read.readings == (Reading(Intent.OTHER),)) and said.puts_a_question:
        return AT_A_LOSS
    against = CLEARLY + AGAINST * min(1.0, max(0.0, *likely(said).values()))
    is_any_rule = [(one.intent, *one.slots) for one in read.readings] == [(Intent.QUERY_RULE, "topic")]
    return min(against, OF_A_RULE) if is_any_rule else against


def has_gist(understanding: Understanding) -> bool:
    return bool(understanding.readings) and GIST in understanding.readings[0].slots


def noticed(said: Said) -> tuple[list[str], list[str]]:
    """The words as they were said, too: that a name is an office tells much here."""
    marked = pieces(f"^{shown(said).replace(' ', '')[:LONGEST]}$", LONGEST_PIECE)
    offices = [one.words[-2:] for one in said.values(NAME) if is_office(one.words)]
    return list(dict.fromkeys([*marked, *offices])), [said.mood.value]
