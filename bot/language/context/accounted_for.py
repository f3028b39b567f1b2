"""感冒早好了，这次是去省里开会; 六号通过不是六号十六号通过: the deed is plain, and the message says more than its readings hold [decision 83].

The words by which people tell a story or put themselves right are past counting; what is left over by them is not.
Whatever is written at once has to account for the whole message: any one of these signs has it shown first.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from bot.domain.activity import Event, Reason
from bot.language.context.plainly import CLAUSE
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.days import Tense, nearest_weekday
from bot.language.marking.items import as_items
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PERIOD, MarkKind
from bot.language.marking.said import FRIDAY, Said
from bot.language.phrase import phrase
from bot.language.slots.fills import OF_ITEMS
from bot.language.slots.whose_leave import A_SURNAME, BY_POST, without_messengers
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.rivals import Rival, all_named, is_in

_TELL_WHY = frozenset(
    {Intent.SUBMIT_ITEM, Intent.RETURN_ITEM, Intent.OBJECT_ITEM, Intent.EXTEND_ITEM, Intent.REFUSE}
)
A_MONTH = timedelta(days=31)
A_BREATH = 24
"""So many characters are dictated without a pause before a second matter creeps in."""


@dataclass(frozen=True, slots=True)
class Reckoning:
    """All `readings` of a message, the `deeds` among them, and what is `named` of the kinds that those take."""

    said: Said
    readings: Sequence[Reading]
    deeds: Sequence[Reading]
    named: Sequence[Rival]

    def of(self, kind: MarkKind) -> list[Rival]:
        return [one for one in self.named if one.kind is kind]

    def holds(self, one: Rival) -> bool:
        return is_in(self.readings, one, self.said)

    @property
    def leaves(self) -> list[Reading]:
        return [one for one in self.deeds if one.intent is Intent.LEAVE]

    @property
    def has_free_words(self) -> bool:
        """The note of one step, or why something is taken back, may tell of any mistake."""
        first, *others = self.deeds
        return not others and (
            first.intent is Intent.REVOKE or (first.intent in _TELL_WHY and "note" in first.slots)
        )


def is_accounted_for(said: Said, readings: Sequence[Reading], deeds: Sequence[Reading]) -> bool:
    """`deeds`: those of the readings that would be written without a card."""
    told = account(said, readings, deeds)
    return not any(sign(told) for sign in SIGNS)


def account(said: Said, readings: Sequence[Reading], deeds: Sequence[Reading]) -> Reckoning:
    intents = {one.intent for one in deeds}
    said = as_items(said) if not intents.isdisjoint(OF_ITEMS) else said
    said = without_messengers(said) if Intent.LEAVE in intents else said
    kinds = {kind for intent in intents & DEEDS.keys() for kind in DEEDS[intent].kinds}
    return Reckoning(said, readings, deeds, [one for one in all_named(said) if one.kind in kinds])


_WAS_ONLY_MEANT = phrase("本来|原[来本先定打计]|以为|早就?好")
_TURNS = phrase(
    "(?<!我)不是(?![吗嘛也]|我。?$)|不对|不中|(?<!没)[错岔混反串][了号]|算了|其实|[订更]正[，： ]|重说|口误|眼花|说[少多早晚]了|为准|没那么|[多少][打敲按]"
    "|改[成了]|换成|[去拿]掉|应该是|应为|当我没|[*＊→]"
)


def _tells_how_it_is_not(told: Reckoning) -> bool:
    """One slip that has been mended is not held against it; of several names or deeds, the wrong one may have been."""
    are_several = len(told.deeds) > 1 or len(told.of(MarkKind.NAME)) > 1
    words = told.said.source if are_several else told.said.words
    has_rivals = len(told.named) > len(told.deeds)
    turns = _TURNS.search(words, 1) is not None and (has_rivals or not told.has_free_words)
    return turns or (_WAS_ONLY_MEANT.search(words) is not None and not told.has_free_words)


_OF_ONE_DAY = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.MUTE, Intent.REVOKE})


def _leaves_a_rival_out(told: Reckoning) -> bool:
    """Of two problems, days or lengths, the one that is named last is in no reading; a length may be a colleague's."""
    kinds = [MarkKind.ITEM, *[MarkKind.DAY] * all(one.intent in _OF_ONE_DAY for one in told.readings)]
    held = [[told.holds(one) for one in told.of(kind)] for kind in kinds]
    lengths = [told.holds(one) for one in told.of(MarkKind.LENGTH)]
    is_not_the_last = any(lengths) and not lengths[-1] and not told.said.known()
    return is_not_the_last or any(any(each) and not each[-1] for each in held)


def _names_one_again(told: Reckoning) -> bool:
    """Nobody says the same name or problem twice, unless it is to say something else of it."""
    named = [told.said.marks.plain(told.said.text[one.places[0]]) for one in told.of(MarkKind.NAME)]
    named += [str(one.value) for one in told.of(MarkKind.ITEM)]
    return len(named) > len(set(named)) and len(told.leaves) < 2


_A_LOOSE_NUMBER = phrase(f"(?:^|[，。 ]){NUMBER}(?=[，。 ]|$)")


def _has_a_loose_number(told: Reckoning) -> bool:
    return told.said.has(_A_LOOSE_NUMBER) and not any("item" in one.slots for one in told.deeds)


def _does_one_thing_twice(told: Reckoning) -> bool:
    """Two studies of one day, two leaves from the same one."""
    days = [
        (
            one.intent,
            one.slots.get("name"),
            one.slots.get("event"),
            one.slots.get("date") or one.slots.get("from"),
        )
        for one in told.deeds
        if one.intent in (Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LEAVE)
    ]
    return len(days) > len(set(days))


def _has_words_between_deeds(told: Reckoning) -> bool:
    """3号通过，慢，拿错卷了，8号通过: a clause that names nothing stands between two deeds of one kind."""
    if len(told.deeds) < 2 or len({one.intent for one in told.deeds}) > 1 or told.leaves:
        return False
    places = [one.places[0] for one in told.named]
    between = CLAUSE.findall(told.said.text[min(places, default=0) : max(places, default=0) + 1])[1:-1]
    may_tell_why = told.deeds[0].intent in _TELL_WHY
    return not may_tell_why and any(not all_named(told.said.part(one)) for one in between)


def _gives_two_reasons(told: Reckoning) -> bool:
    """上回是开庭，这回是家里漏水. Another's illness is of the family, and one reason."""
    reasons = {away.reason(one) for one in CLAUSE.findall(told.said.words)} - {None}
    of_the_family = reasons == {Reason.FAMILY, Reason.ILLNESS} and not _HE_HIMSELF.search(told.said.words)
    return 0 < len(told.leaves) < len(reasons) and not of_the_family


_HE_HIMSELF = phrase("自己|传给|我(?:也|又)?(?:发?烧|病|感冒)")
_I = phrase("(?<![帮替给跟让叫托和向是])[我俺](?![们帮替代给组庭])")


def _may_be_another_ones(told: Reckoning) -> bool:
    """A colleague's leave where the speaker speaks of himself; his own where he speaks of 他."""
    whose = {one.slots.get("name") for one in told.leaves}
    if whose == {None}:
        return (
            told.said.has(_FOR_HIM)
            or told.said.has(_BY_HIS_POST)
            or (bool(told.of(MarkKind.NAME)) and told.said.has(_HE))
        )
    others = [one for one in told.of(MarkKind.NAME) if not _PASSES_IT_ON.match(told.said.text, one.places[0])]
    may_be_his_own = None not in whose and told.said.has(_I) and not told.said.has(_HE)
    return bool(whose) and (may_be_his_own or not all(map(told.holds, others)))


_PASSES_IT_ON = phrase(f"{NAME}[让叫托说]")
_FOR_HIM = phrase(f"[帮替给代](?:[他她]|{NAME})(?:[请补]|说一下)")
_BY_HIS_POST = phrase(f"^{A_SURNAME}(?<![向和])(?!领导)(?:{BY_POST}|警官)[^我俺]*$")
_HE = phrase("(?<![替帮代顶])[他她]")
_ONE_SESSION = phrase(f"{DAY}的?{EVENT}(?!.*[都也])")
_UNTIL = phrase(f"假到{DAY}|这几天|{NUMBER}天都")


_AFTERWARDS = phrase("[补没忘误]")


def _is_a_long_leave(told: Reckoning) -> bool:
    """拖了大半年…下周三住院: a length of the story may have become that of the leave, and a slip there costs months."""
    stretches = (one.slots for one in told.leaves if {"from", "to"} <= one.slots.keys())
    return any(
        date.fromisoformat(one["to"]) - date.fromisoformat(one["from"]) >= A_MONTH for one in stretches
    )


def _may_be_of_other_days(told: Reckoning) -> bool:
    """A day that is over, or that nobody named; a stretch where one session is named, or one day where several are."""
    said = told.said
    days = [told.holds(one) for one in told.of(MarkKind.DAY)]
    for one in told.leaves:
        day = one.slots.get("date", "~")
        if day < str(said.today) and not _AFTERWARDS.search(said.words):
            return True
        if day == str(said.today) and days and not any(days):
            return True
        if "from" in one.slots and "event" in one.slots and said.has(_ONE_SESSION):
            return True
        if "date" in one.slots and len(told.leaves) == 1 and said.has(_UNTIL):
            return True
    return False


_ASKS_FIRST = phrase(
    f"[^{DAY[1:-1]}{PERIOD[1:-1]}]*{EVENT}[^{DAY[1:-1]}{PERIOD[1:-1]}，。]*假[，。 ](?!(?:时间：?)?{DAY}(?:[，。 ]|$)).*{DAY}"
)


def _passes_over_a_study(told: Reckoning) -> bool:
    """学习请假，25号要考试: the day is of the reason, and the next study is before it."""
    said, days = told.said, [one.slots.get("date") for one in told.leaves if "event" in one.slots]
    coming = nearest_weekday(said.today + timedelta(days=1), FRIDAY, Tense.FUTURE)
    is_of_study = said.event_code() == Event.FRIDAY_STUDY and _ASKS_FIRST.match(said.text) is not None
    return is_of_study and bool(days) and all(day and day > str(coming) for day in days)


def _lies_outside_its_time(told: Reckoning) -> bool:
    """A week or month to come is named, and the leave is before it; one that is over, and the study is after it."""
    said, (deed, *others) = told.said, told.deeds
    named, day = said.first(PERIOD), deed.slots.get("date")
    if others or not day or named is None or named.unit not in ("week", "month"):
        return False
    if deed.intent is Intent.LEAVE:
        is_said = said.has(_ONLY_AFTERWARDS) or not all(one.is_bare for one in said.values(DAY))
        return bool(day < str(named.span(said.today, Tense.FUTURE)[0])) and not is_said
    is_told = deed.intent in (Intent.LOG_STUDY, Intent.LOG_TALK) and said.has(_OPENS_WITH_IT)
    return is_told and bool(day > str(named.span(said.today, Tense.PAST)[1]))


_OPENS_WITH_IT = phrase(f"^我?{PERIOD}")
_ONLY_AFTERWARDS = phrase(f"(?:假|不了).*{PERIOD}")
"""学习请假，下周补上."""


def _is_of_today_for_want_of_a_day(told: Reckoning) -> bool:
    """周六碰上祁佳，跟她谈了次心: a day that is over is named, and today is not."""
    said, days = told.said, told.of(MarkKind.DAY)
    is_of_today = any(
        one.intent in (Intent.LOG_STUDY, Intent.LOG_TALK) and one.slots.get("date") == str(said.today)
        for one in told.deeds
    )
    named = {one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY)}
    is_past = any(one and one < said.today for one in named)
    return (
        is_of_today
        and bool(days)
        and is_past
        and said.today not in named
        and not _JUST_NOW.search(said.words)
    )


_JUST_NOW = phrase("刚|现在|这会")


def _has_a_length_worked_out(told: Reckoning) -> bool:
    """党章和准则各一小时: the minutes that would be written were not said."""
    lengths = told.of(MarkKind.LENGTH)
    return (
        any("minutes" in one.slots for one in told.deeds)
        and bool(lengths)
        and not any(map(told.holds, lengths))
    )


def _runs_on(told: Reckoning) -> bool:
    """In one breath, with more days than deeds."""
    longest = max(map(len, CLAUSE.findall(told.said.words)), default=0)
    days = len(re.findall(DAY, told.said.text))
    return longest > A_BREATH and days > len(told.deeds)


_THE_REST = phrase("其[他它余](?:的?人|同志|都|现场)")


def _tells_of_everybody(told: Reckoning) -> bool:
    """Who says how the others took part may be reporting the meeting."""
    return told.deeds[0].intent is Intent.CHECK_IN and told.said.has(_THE_REST)


SIGNS: tuple[Callable[[Reckoning], bool], ...] = (
    _tells_how_it_is_not,
    _leaves_a_rival_out,
    _names_one_again,
    _has_a_loose_number,
    _does_one_thing_twice,
    _has_words_between_deeds,
    _gives_two_reasons,
    _may_be_another_ones,
    _is_a_long_leave,
    _may_be_of_other_days,
    _passes_over_a_study,
    _lies_outside_its_time,
    _is_of_today_for_want_of_a_day,
    _has_a_length_worked_out,
    _runs_on,
    _tells_of_everybody,
)
