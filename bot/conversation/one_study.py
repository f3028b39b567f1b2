"""The hours in which a session was made up are not written down a second time, as self-study [decision 277]."""

from functools import partial

from bot.affairs import study
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context import how_it_went, one_study
from bot.language.context.on_his_behalf import is_plainly_his_own
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import reading
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    """Where he owes just one, so that no day has to be told from another."""
    if not one_study.MAY_HAVE_MADE_UP.search(typed):
        return None
    said = message.reader.marked(typed, message.sender, message.at)
    if (
        not one_study.may_be_one_study(said)
        or not (said.length() or said.time())
        or not is_plainly_his_own(said)
    ):
        return None
    owed = study.owed(work, message.house, message.sender, message.today)
    days = {one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY)}
    if len(owed) != 1 or (one_study.names_its_session(said) and owed[0].held_on not in days):
        return None
    meant = reading(
        Intent.MAKE_UP, event=owed[0].event.value, date=owed[0].held_on, minutes=one_study.its_minutes(said)
    )
    return partial(_instead, message, shown_first(meant), one_study.has_made_up(said), work)


def _instead(message: Message, meant: Reading, says_so: bool, work: Work, usual: Tried) -> Instead | None:
    """Where a self-study has been made of it, or its day has been taken for the session's."""
    shown = usual.reply.text
    is_mistaken = how_it_went.has_mistaken_the_making_up(shown) and (says_so or how_it_went.makes_up(shown))
    is_guessed = says_so and how_it_went.has_understood_nothing(shown) and how_it_went.makes_up(shown)
    if not (is_mistaken or is_guessed) or any(
        one.intent not in (Intent.LOG_STUDY, Intent.MAKE_UP) for one in usual.waits
    ):
        return None
    return partial(together, message.about(PartSaid("补学完了", Understanding((meant,)))), [meant], work)
