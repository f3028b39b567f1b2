"""那条自学没写时间，是一个半小时; 7号的自学改成6号: what he studied by himself is put right, whatever he has recorded since."""

from datetime import date

from bot.affairs import records
from bot.conversation.completing import JUST, LATELY, as_said, shown_in_its_place
from bot.conversation.router import Message
from bot.domain.activity import Presence
from bot.language.cards.card_words import with_another_part, with_the_right_words
from bot.language.context.referring import studied_instead
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.slots.changes import without_old_values
from bot.store.entry import OwnRecord
from bot.store.work import Work

_MAY_PUT_IT_RIGHT = frozenset({Intent.AMEND, Intent.OTHER, Intent.QUERY_RULE, Intent.HELP})


def studied_otherwise(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """On a card; None where the words are of another record, or change neither its length, nor its topic, nor its day."""
    is_named = _is_named(message, alone, said, work)
    if not (is_named or said.says(Cue.PUTS_RIGHT)) or any(
        one.intent is Intent.REVOKE for one in alone.readings
    ):
        return None
    days = list(dict.fromkeys(one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY)))
    own = (
        _meant(message, said, days, work)
        if is_named
        else records.studied_alone(work, message.sender, message.at, LATELY)
    )
    before = as_said(own, message) if own is not None else None
    if own is None or own.study is None or before is None:
        return None
    topic = with_the_right_words(said, own.study.topic) if own.study.topic else ""
    is_just = work.own.last(message.sender.account, message.at - JUST) == own
    topic = topic or (with_another_part(said.words, own.study.topic) if is_just or is_named else "")
    told: dict[str, object] = {"topic": topic}
    others = [one for one in days if one != own.study.on] if before.intent is Intent.LOG_STUDY else []
    minutes = said.part(without_old_values(said.text)).minutes()
    if is_named and not others:
        told = {"topic": topic or studied_instead(said.source), "minutes": minutes}
    elif (
        is_named
        and len(others) == 1
        and (own.study.on in days or minutes is None)
        and said.says(Cue.STUDY_PUT_RIGHT)
    ):
        told = {"date": others[0] and others[0].isoformat(), "minutes": minutes}
    changed = {slot: value for slot, value in told.items() if value and value != before.slots.get(slot)}
    now = Reading(before.intent, {**before.slots, **changed})
    return Understanding((shown_in_its_place(now, own),)) if changed else None


def _is_named(message: Message, alone: Understanding, said: Said, work: Work) -> bool:
    """那条自学; 昨晚补学其实是…; 内容不对, just after it."""
    if said.says(Cue.ITS_CONTENT_IS_WRONG):
        last = work.own.last(message.sender.account, message.at - JUST)
        if last is not None and last.kind == "study":
            return True
    may_be = alone.asked is not None or all(one.intent in _MAY_PUT_IT_RIGHT for one in alone.readings)
    his_own = all(one == message.sender for one in said.known())
    return said.says(Cue.THAT_STUDY_OF_HIS) or (may_be and his_own and said.says(Cue.STUDY_PUT_RIGHT))


def _meant(message: Message, said: Said, days: list[date | None], work: Work) -> OwnRecord | None:
    """Of the kind that is named: the one of the first day that is named, else the newest."""
    lately = records.of_his_own(work, message.sender, message.at, LATELY)[::-1]
    if said.says(Cue.MAKING_UP_OF_HIS) and not said.says(Cue.STUDIED_ALONE):
        made_up = [one for one in lately if one.mark is not None and one.mark.presence is Presence.MADE_UP]
        named = [one for one in made_up if one.activity is not None and one.activity.held_on in days]
        return next(iter(named or made_up), None)
    studies = (one for one in lately if one.kind == "study" and one.mark is None)
    named = [
        one for one in studies if one.study and one.study.make_up_for is None and [one.study.on] == days[:1]
    ]
    return named[0] if named else records.studied_alone(work, message.sender, message.at, LATELY)
