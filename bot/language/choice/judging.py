"""Which matter a sentence is about, and what it says of it.

Nothing decides by its place in a list: the words speak for each matter (which.py), what holds for all matters is
asked first (is anything to be written at all?), the likeliest is filled (slots/), and offered where it is not clear
(offering.py).
"""

from collections.abc import Iterator, Mapping, Sequence

from bot.language.choice import twice
from bot.language.choice.frames import is_framed
from bot.language.choice.may_i import gives_an_order
from bot.language.choice.offering import CARDS, is_whole, offer, offer_both, shall_i
from bot.language.choice.own_words import OWN_WORDS
from bot.language.choice.undecided import Decided, how_far
from bot.language.intents import WRITES, Intent, Reading
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.items import as_items
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.mood import (
    came_to_nothing,
    held_back,
    is_not_there,
    is_to_whoever,
    supposes,
    told_to_somebody,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.cannot_be import makes_up_a_study
from bot.language.slots.fills import OF_ITEMS, fillings
from bot.language.slots.lengths import in_all
from bot.language.slots.telling import wants_all_told
from bot.language.slots.whose_leave import without_who_stays_behind
from bot.language.weighed.matters import Weigh
from bot.language.weighed.not_done import is_denied, is_of_outsiders
from bot.language.weighed.stories import of_the_deed

Weights = Mapping[Intent, float]

ENOUGH = -1.0
"""So much must speak for the matter of a message."""
PLAINLY = 0.0
_WHO_CAME = phrase("(?<![我安])全[到勤]|[应实]到|到齐")
"""A study with its attendance is a meeting [talk 12]."""
_WHO_DID_NOT = phrase(f"(?<![跟和向找]){NAME}(?:出差|开庭|公务)?(?:请假|缺席)")
"""So it is where an officer tells who was away; a member only mentions it."""
_CHAIRED_WITHOUT_SOMEBODY = phrase(f"^(?=.*(?:我|{NAME})(?:主持|领学)).*{NAME}(?:没[来到]|缺席|请假)")
_FOR_THEM = phrase(f"[代替帮给]{NAME}[^，。：]{{0,10}}请个?假")
"""Of a day to come it is leave, however many are named."""
_HOW_THE_DUES_STAND = phrase("^[^，。：齐完了]{0,14}党费的?[收缴交纳]{0,2}情况。?$")
_WANTS_TO_SEE = phrase(
    "(?:请|麻烦|[帮给]我)*(?:提供|汇总|列出|统计|查[看询]|告知(?:我|..?.?(?:同志)?的))(?!.*(?:[催发]|提醒|通知|告[诉知]|[让叫请]各|前[报交])).+"
)
"""请提供各支部整改进展 is asked of us, and not of them."""
_TELLS_WHY_AWAY = phrase(f"^{NAME}(?:[、和跟]?{NAME})*都?请假了?[， ]?都?{away.REASON}了?。?$")
_WHETHER_DONE = phrase(f"{ITEM}(?:整改)?(?:完成|[改弄做][好完]|提?交)了(?:吗|没有?)[啊呀？]*")
_WHETHER_RETURNED = phrase(f"{ITEM}[退打]回去了?(?:吗|没有?)[啊呀？]*")
_IS_TO_BE_STRUCK = phrase(
    f"{ITEM}(?![^。]*(?:验收|销号|退回|延期|异议))[^。]*[，。 ](?:请予?|予以|现予)撤销。?"
)
_THE_SAME_PEOPLE = phrase(f"{EVENT}.*(?:(?:参加的?人员?|[，。 ]人)[都是也]*(?:一样|相同|不变)|同一[批拨]人)")
_I_STUDIED = phrase(f"我学了{LENGTH}")
_AS_HIS_OWN_STUDY = phrase(
    f"^(?!.*[补缺落假吗不？]).*[算记](?:个|作|成|{DAY}的)?自学|补{NUMBER}?[笔条记登录]+(?:{DAY}的)?自学"
    f"|^(?!.*(?:[补缺落假吗不没？]|{EVENT}))我?{DAY}[早晚]?{PART}?自学了"
)
_COUNTS_AS_ABSENT = phrase("不能?算请假.*[记算]成?缺[席勤]")
_YES_OR_NO = frozenset({Intent.CONFIRM, Intent.CANCEL})
"""What says yes or no says it plainly."""
CLEARLY = 1.0
"""So much speaks for a deed that is said in its own words and nothing else."""
_NOTHING_BUT = [(Intent(one), words.nothing_but) for one, words in OWN_WORDS.items() if words.nothing_but]


def judged(said: Said, weights: Weights, weigh: Weigh) -> list[Reading]:
    """What a sentence says, nothing where it is about no matter; what is not clearly meant is asked about."""
    named = {intent: CLEARLY for intent, words in _NOTHING_BUT if words.fullmatch(said.text)}
    if named and ((WRITES.isdisjoint(named) and Intent.OTHER not in named) or not said.puts_a_question):
        weights = {**weights, **named}
    if is_not_there(said.words):
        weights = _without(Intent.CHECK_IN, weights)
    if away.keeps_him_no_more(said.text):
        weights = _without(Intent.LEAVE, weights)
    if said.speaker.offices and _LOGGED_LATE.fullmatch(said.text):
        weights = _as_one(Intent.LOG_MEETING, Intent.MAKE_UP, weights)
    if _LOGGED_FOR_THEM.fullmatch(said.text):
        weights = _as_one(Intent.LOG_MEETING, Intent.NOTIFY, weights)
    if said.speaker.offices and _WAS_CONVENED.match(said.text):
        weights = _as_one(Intent.LOG_MEETING, Intent.AMEND, weights)
    if _HOW_THE_DUES_STAND.search(said.words):
        weights = _as_one(Intent.QUERY_MISSING, Intent.LOG_DUES, weights)
    if _WANTS_TO_SEE.fullmatch(said.words):
        weights = _without(Intent.NOTIFY, weights)
    if not said.puts_a_question and said.has(_TELLS_WHY_AWAY):
        weights = _as_one(Intent.LEAVE, Intent.QUERY_MISSING, weights)
    if _WHETHER_DONE.fullmatch(said.text):
        weights = _as_one(Intent.QUERY_ITEMS, Intent.SUBMIT_ITEM, weights)
    if _WHETHER_RETURNED.fullmatch(said.text):
        weights = _as_one(Intent.QUERY_ITEMS, Intent.RETURN_ITEM, weights)
    if said.speaker.roles and _IS_TO_BE_STRUCK.fullmatch(said.text):
        weights = _as_one(Intent.CANCEL_ITEM, Intent.REVOKE, weights)
    if is_to_whoever(said.text):
        weights = _without(Intent.LOG_STUDY, _without(Intent.LEAVE, weights))
    if said.time() is not None and wants_all_told(said.words):
        # 学习三点在三楼，通知大家: nobody has come yet
        weights = _as_one(Intent.PLAN_MEETING, Intent.LOG_STUDY, _without(Intent.CHECK_IN, weights))
        if weights[Intent.PLAN_MEETING] >= weights[Intent.NOTIFY]:  # its card has the notice
            weights = _without(Intent.NOTIFY, weights)
    if weights[Intent.PLAN_MEETING] >= ENOUGH and _is_over(said):
        weights = _without(Intent.PLAN_MEETING, weights)
    if _DAY_AND_MEETING.fullmatch(said.text) and said.glance(Tense.FUTURE) == said.today:
        weights = _as_one(
            Intent.LOG_MEETING, Intent.PLAN_MEETING, weights
        )  # without an hour nothing is announced
    if _was_held_earlier_today(said):
        weights = _as_one(Intent.LOG_MEETING, Intent.PLAN_MEETING, weights)
    if _only_sets_a_day(said):
        weights = _as_one(Intent.PLAN_MEETING, Intent.LOG_MEETING, weights)
    elif weights[Intent.LOG_MEETING] >= ENOUGH and _tells_who_came(said):
        weights = _as_one(Intent.LOG_MEETING, Intent.LOG_STUDY, weights)
    if said.has(_FOR_THEM) and (said.glance(Tense.FUTURE) or said.today) > said.today:
        weights = _as_one(Intent.LEAVE, Intent.LOG_MEETING, weights)
    if said.speaker.offices and said.has(_THE_SAME_PEOPLE):
        weights = _as_one(Intent.LOG_MEETING, Intent.CHECK_IN, weights)
    if said.has(_COUNTS_AS_ABSENT):
        weights = _as_one(Intent.AMEND, Intent.REFUSE, weights)
    if said.has(_AS_HIS_OWN_STUDY):
        weights = _as_one(Intent.LOG_STUDY, Intent.MAKE_UP, weights)
    if not said.speaker.offices and said.has(_I_STUDIED) and not said.has(_WHO_CAME):
        weights = _as_one(Intent.LOG_STUDY, Intent.LOG_MEETING, weights)
    likeliest = max(weights, key=weights.__getitem__)
    if weights[likeliest] < (PLAINLY if likeliest in _YES_OR_NO else ENOUGH):
        likeliest = Intent.OTHER
    if _is_of_nothing(said, likeliest):
        return []
    ways = _ways_to_read(as_items(said) if likeliest in OF_ITEMS else said, likeliest, weigh)
    found = next(ways)
    offer(said, found, weights)
    if likeliest in WRITES - CARDS and not said.questions:
        offer_both(said, found, next(ways, found))
    if found and found[0].intent in WRITES and not said.questions and _is_not_told(said, found):
        said.ask(shall_i(found[0]))
    return found


_BOTH = phrase("(?:两[个场次]|俩)会?都请个?假")


def _are_within_the_stretch(parted: list[Reading], whole: list[Reading]) -> bool:
    """5号到15号住院，15号的学习也请假: the second leave adds no day to the first."""
    if len(whole) != 1 or whole[0].intent is not Intent.LEAVE or whole[0] not in parted:
        return False
    stretch = whole[0].slots
    if "event" in stretch or not {"from", "to"} <= stretch.keys():
        return False
    return all(
        one == whole[0]
        or (
            one.slots.get("name") == stretch.get("name")
            and stretch["from"] <= one.slots.get("date", "") <= stretch["to"]
        )
        for one in parted
    )


def _ways_to_read(said: Said, intent: Intent, weigh: Weigh) -> Iterator[list[Reading]]:
    """The likeliest, and another where that is in doubt: of its values (slots/fills.py), or whether it tells of two."""
    said = without_who_stays_behind(said) if intent is Intent.LEAVE else said
    asked_before = len(said.questions)
    ways = fillings(said, intent)
    whole = next(ways)
    is_counted = intent is Intent.LEAVE and len(whole) == 2 and _BOTH.search(said.words) is not None
    weight, way = (None if is_counted else twice.twice(said, intent, whole, weigh)) or (twice.PERHAPS, None)
    if way is None or weight <= twice.PERHAPS or _cannot_be(said, way.readings, whole):
        yield whole
        yield from ways
        return
    parted, asked = twice.each_of(way, intent, weigh)
    cannot_be_offered = intent in WRITES - CARDS and not is_whole(said)
    if weight <= (twice.SURELY if cannot_be_offered else twice.LIKELY):
        yield whole
        yield from ways if asked else [parted]
        return
    is_complete = len(said.questions) == asked_before
    said.questions[asked_before:] = asked
    yield parted
    if weight <= twice.SURELY and is_complete:
        yield whole


def _are_one_meeting(parted: list[Reading]) -> bool:
    """刘洋、高翔请假: two who were away make no two meetings."""
    each = [
        {name: value for name, value in one.slots.items() if name not in ("leave", "absent")}
        for one in parted
    ]
    return all(one.intent is Intent.LOG_MEETING for one in parted) and all(one == each[0] for one in each)


def _cannot_be(said: Said, parted: list[Reading], whole: list[Reading]) -> bool:
    adds_up = [one.intent for one in whole] == [Intent.LOG_STUDY] and in_all(said) is not None
    return (
        adds_up
        or _are_one_meeting(parted)
        or _are_within_the_stretch(parted, whole)
        or makes_up_a_study(said, parted)
    )


def _tells_who_came(said: Said) -> bool:
    """Of a meeting that is named, or that somebody has chaired."""
    if said.event() is None:
        return bool(said.speaker.offices) and said.has(_CHAIRED_WITHOUT_SOMEBODY)
    return said.has(_WHO_CAME) or (bool(said.speaker.offices) and said.has(_WHO_DID_NOT))


def _without(ruled_out: Intent, weights: Weights) -> Weights:
    return {intent: weight for intent, weight in weights.items() if intent is not ruled_out}


def _as_one(meant: Intent, alike: Intent, weights: Weights) -> Weights:
    return {**_without(alike, weights), meant: max(weights.get(one, ENOUGH) for one in (meant, alike))}


_LOGGED_LATE = phrase(f"{DAY}的?{EVENT}，?补登记?(?:一下)?。?|补登记?(?:一下)?：?{DAY}的?{EVENT}。?")
"""As the list of what is missing says it."""
_LOGGED_FOR_THEM = phrase(f"请?[给帮替]{BRANCH}补[登录]记?(?:一下)?{DAY}的?{EVENT}。?")
_WAS_CONVENED = phrase(
    f"{DAY}(?:{PART}|{TIME})*(?:召开了?|开了){EVENT}[， ](?!.*(?:[改错漏补]|更正|不[是对]|应[该为]))"
)
_DAY_AND_MEETING = phrase(f"{DAY}的?{EVENT}。?")
_MEETING_AND_DAY = phrase(f"{EVENT}[， ]?{DAY}(?:{PART}|{TIME})*。?")


def _only_sets_a_day(said: Said) -> bool:
    """支委会后天: of a day to come nothing is reported."""
    if not _MEETING_AND_DAY.fullmatch(said.text):
        return False
    day = said.glance(Tense.PAST)
    return day is not None and day > said.today


_WAS_HELD_THEN = phrase(f"{DAY}?{PART}?{TIME}的?{EVENT}(?:已经)?[开上]了。?")


def _was_held_earlier_today(said: Said) -> bool:
    """上午10点支委会开了, said in the afternoon."""
    hour = said.time() if _WAS_HELD_THEN.fullmatch(said.text) else None
    return (
        hour is not None and hour.at <= f"{said.at:%H:%M}" and said.glance(Tense.PAST) in (None, said.today)
    )


_HAS_BEEN = phrase(f"{DAY}已经?召?[开上]")


def _is_over(said: Said) -> bool:
    """The only day that is named is past, however it is read: nothing is planned for yesterday."""
    day = said.glance(Tense.PAST if said.has(_HAS_BEEN) else Tense.FUTURE)
    return day is not None and day < said.today and len(list(said.values(DAY))) == 1


def _is_of_nothing(said: Said, intent: Intent) -> bool:
    """It did not happen, or was none of the bot's events [talk 10]."""
    if intent in (Intent.CHECK_IN, Intent.LOG_STUDY) and said.outside() and "学" not in said.text:
        return True
    if is_denied(said, intent) or is_of_outsiders(said, intent):
        return True
    undoes = intent in (Intent.REVOKE, Intent.AMEND, Intent.MAKE_UP)
    return intent in WRITES and not undoes and came_to_nothing(said.words)


def _is_not_told(said: Said, found: Sequence[Reading]) -> bool:
    """What might be, was heard elsewhere, is for somebody else or is to wait, is not written without asking."""
    if told_to_somebody(said.text) or is_framed(said, found[0].intent):
        return True
    if not found[1:] and how_far(said, found[0].intent) is Decided.NOT_YET:
        return True
    if said.words.startswith("听说") and gives_an_order(said):
        return False  # 听说改到三点了，我要开庭，请个假
    in_doubt = supposes(said.words) or held_back(said.words)
    return in_doubt and (supposes(words := of_the_deed(said, found).words) or held_back(words))
