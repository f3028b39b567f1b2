"""What is asked for a colleague is neither written of the speaker nor offered to him [decision 95]."""

from dataclasses import replace

from bot.language.choice.offering import shall_i
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.pruning.standing import NOT_HIS_STUDY
from bot.language.slots.for_whom import for_others, is_asked_to_sign, there_too

MAY_BE_FOR_OTHERS = phrase("[给帮替代][他她]|[让叫托]我[帮代替]")
_OF_ONE_PERSON = frozenset({Intent.LEAVE, Intent.MAKE_UP, Intent.CHECK_IN, Intent.LOG_STUDY})


def not_his_own(said: Said, read: Understanding) -> Understanding:
    """As it was read, where nothing of it is his own."""
    own = [
        one
        for one in read.readings
        if one.intent in _OF_ONE_PERSON and {"name", "names"}.isdisjoint(one.slots)
    ]
    people = said.part("".join(for_others(said))).known() if own and not said.asks else []
    people = people or (there_too(said) if [one.intent for one in own] == [Intent.CHECK_IN] else [])
    names = [one.name for one in people if one != said.speaker]
    if not names:
        is_for_another = (
            [one.intent for one in read.readings] == [Intent.CHECK_IN] and own and is_asked_to_sign(said)
        )
        return Understanding((Reading(Intent.HELP, {"what": "by_proxy"}),)) if is_for_another else read
    if own[0].intent is Intent.LOG_STUDY:
        is_made_up = "补" in said.words
        return read if is_made_up else Understanding((Reading(Intent.OTHER, {"kind": NOT_HIS_STUDY}),))
    theirs = [one for one in read.readings if one not in own]
    if not any(one.intent is own[0].intent for one in theirs):
        whose = [{"names": names}] if own[0].intent is Intent.CHECK_IN else [{"name": one} for one in names]
        theirs += [Reading(own[0].intent, {**own[0].slots, **one, SHOWN_FIRST: True}) for one in whose]
    is_a_guess = read.asked is not None and any(one.readings for one in read.asked.choices)
    is_of_his_own = read.asked is not None and read.asked.text == shall_i(own[0])  # the card names them
    return replace(
        read, readings=tuple(theirs), parts=(), asked=None if is_a_guess or is_of_his_own else read.asked
    )
