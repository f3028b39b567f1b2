"""再加一个高翔; 改到下周一吧; 都同意: said to a list of who is on leave, it is of that list's day, and of those on it [decision 68]."""

from datetime import date

from bot.affairs.leave_requests import Request, gathered, line_of
from bot.affairs.plans import agenda
from bot.conversation import last_question
from bot.conversation.for_others import shown_first
from bot.conversation.just_planned import changed
from bot.conversation.router import Message
from bot.domain.activity import Leave
from bot.language.intents import Intent, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.slots.changes import without_old_values
from bot.language.weighed.reasons import reason
from bot.store.work import Work


def of_its_day(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """What would else put last week's record right."""
    first = alone.readings[0] if len(alone.readings) == 1 and message.sender.offices else None
    adds = said.says(Cue.ONE_MORE_OF_THEM) and said.says(Cue.LEAVE)
    if first is None or not (first.intent is Intent.AMEND or adds) or said.event() is not None or said.asks:
        return None
    on = _its_day(message, work) if "date" not in first.slots else None
    if on is None:
        return None
    if "to" in first.slots:
        sessions = agenda(work, message.house, message.sender.branch, on, on)
        return (
            changed(sessions, {name: first.slots[name] for name in ("to", "time") if name in first.slots})
            if len(sessions) == 1
            else None
        )
    away = (
        [one.name for one in said.known() if one != message.sender] if "leave" in first.slots or adds else []
    )
    asked = (
        reading(Intent.LEAVE, name=name, date=on, reason=reason(said.part(without_old_values(said.text))))
        for name in away
    )
    return Understanding(tuple(map(shown_first, asked))) if away else None


def those_on_it(message: Message, waiting: list[Request], work: Work) -> list[Request]:
    """All, where no such list has just been shown, or none of them is on it."""
    shown = _shown(message, work)
    return [one for one in waiting if line_of(one.person, one.leave) in shown] or waiting


def leaves_them_out(message: Message, meant: list[Leave], work: Work) -> bool:
    """Such a list has just been shown, and one of these was not on it."""
    shown = _shown(message, work)
    whose = ((message.roster.person(one.account), one) for one in meant)
    return bool(shown) and not all(who is not None and line_of(who, one) in shown for who, one in whose)


def came_after_his_list(message: Message, meant: list[Leave], work: Work) -> bool:
    """全部批准, where one more was asked for since he was shown what waits, and he has not been told of that one yet."""
    asked, kept = last_question.asked_last(message, work), last_question.kept(message, work)
    lists = gathered(work, message.sender)
    seen = [one.not_before for one in lists if one.attempts and one.not_before.date() == message.today]
    seen += [kept.asked_at] if kept and asked and asked.intent is Intent.QUERY_TODO else []
    if not seen or all(one.not_before <= message.at for one in lists):
        return False
    since = (entry for one in meant for entry in work.studies.own(one.asked_by, max(seen)))
    return any(entry.leave in meant and entry.recorded_at > max(seen) for entry in since)


def _its_day(message: Message, work: Work) -> date | None:
    """Where it is still to come, and he has recorded nothing since."""
    asked, shown = last_question.kept(message, work), _shown(message, work)
    if asked is None or not shown or work.own.last(message.sender.account, asked.asked_at) is not None:
        return None
    on = message.reader.marked(shown.splitlines()[-1], message.sender, message.at).glance(Tense.PAST)
    return on if on is not None and on > message.today else None


def _shown(message: Message, work: Work) -> str:
    asked = last_question.asked_last(message, work)
    return (
        last_question.its_answer(message, work)
        if asked is not None and asked.slots.get("duty") == "leave"
        else ""
    )
