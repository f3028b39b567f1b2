"""Where it is not clear what somebody wants, a few readings are offered as buttons, and 都不是.

How clear it must be depends on the harm that a mistake does: a question is answered at once, a card is seen before it
counts, and what is written without one must be meant. The numbers are measured on people whom the reader has not met
(benchmarks/reading.py).
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date

from bot.domain.people import Branch
from bot.language.cards.choosing import chosen, names_another_first
from bot.language.cards.choosing import offered as tapped
from bot.language.cards.settling import CHANGES
from bot.language.choice.kinds import kind
from bot.language.choice.labels import label, named
from bot.language.choice.may_i import asks_leave_to, asks_whether
from bot.language.choice.own_words import own_words
from bot.language.intents import (
    NONE_OF_THESE,
    WRITES,
    Asked,
    Choice,
    Intent,
    Reading,
    Settled,
    Settles,
    Understanding,
    Waiting,
)
from bot.language.marking.items import as_items
from bot.language.marking.marks import EVENT, ITEM, LENGTH, NAME, PART, TIME
from bot.language.marking.mood import denies, makes_sure
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.fills import OF_ITEMS, fill
from bot.language.slots.reports import what_lacks
from bot.language.weighed.which import facts_of

MOST, A_SENTENCE = 3, 12
WHICH, SAY_YES = "您是想……？", "需要请回复“确认”。"
AT_ONCE, WITH_A_CARD, ONLY_READS, SMALL_TALK = 0.3, -0.4, -0.75, -0.35
"""So clearly must a matter be meant: what is written at once, what is shown first, what writes nothing.

And so clearly another matter than small talk, to be offered where the message may be for somebody else.
"""
ALIKE, SPOKEN_FOR = 0.08, 0.15
"""So much more must speak for any matter than for the next; and so much at all for what is written at once."""
UNNAMED = 1.0
"""So much clearer must be what is written at once and has none of its own words in the message."""
OF_ANYTHING = 0.75
"""And so much where it names nothing of the branch's life: 我到楼下了, 科目二学了两小时."""
_OF_OURS = phrase(
    f"{EVENT}|{ITEM}|{NAME}|签|[报報]到|补|整改|问题|不[了在来去]|出差|请到|歇|学完|日报|请个?假[^嘛]*$|谈[心话]|标准|撤|[批准]|同意|验收|销号"
)
ASKING, HARDLY_FOR_US = 0.3, 2.0
"""So much clearer must be what is written where the words ask, and where they seem to be meant for somebody else."""
LACKING = 0.8
"""So much clearer what speaks of a case and lacks something: it is asked anyway, and better whether it is meant at all."""
_OF_A_CASE = frozenset({"other business", "parties"})
_FOR_OTHERS = frozenset({"addressed", "draft", "quoted", "forwarded", "told", "makes sure"})
_BESIDE = _FOR_OTHERS | {"supposes", "other business", "polite", "not ours", "laughs"}
"""Facts about a message (which.py): nobody who chats is to be pestered."""
NEAR, FAINT = 0.3, -0.85
"""What is offered beside the likeliest has nearly as much that speaks for it, and not everything against it."""

TALK, HARDLY = 0.0, -0.9
"""So clearly may it be small talk, and so little may speak for a matter, to be guessed at where nothing was understood."""

PLAIN_TALK, REMARK = 0.25, 6
"""So clearly small talk, of so many characters, has been understood."""

CARDS = frozenset(
    {
        Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING, Intent.LOG_ACTIVITY, Intent.LOG_DUES,
        Intent.AMEND, Intent.REOPEN_ITEM, Intent.REGRADE_ITEM, Intent.CANCEL_ITEM, Intent.NOTIFY, Intent.ADD_FINDING,
        Intent.OPEN_INSPECTION, Intent.DRAW_SPOT_CHECK, Intent.GRADE, Intent.APPLY_STAR, Intent.PLAN_ITEM,
    }
)  # fmt: skip
"""What is shown before it is written, or takes the place of what was said before."""
_OF_A_DAY = frozenset({Intent.LEAVE, Intent.CHECK_IN, Intent.MAKE_UP, Intent.LOG_STUDY, Intent.LOG_TALK})
_TAKING_PART = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY})
"""Of a session both tell the same."""
_SILENCE = frozenset({Intent.MUTE, Intent.UNMUTE})
_STUDIED_SO_LONG = phrase(f"自学了?{LENGTH}")
_OBJECTS = phrase(f"{ITEM}.{{0,4}}(?<!没)有异议")
_ALL_HERE = phrase("(?:我们|大家)?都[到来]了")
"""Of somebody who keeps no list it tells that he has come too."""
_NEVER = frozenset({Intent.OTHER, Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET})
_OF_THE_BOT = frozenset({Intent.PRIVACY, Intent.WHOAMI, Intent.HELP})
"""Talk about the bot itself (说话像我妈) resembles these; who means them is answered all the same."""

_TO_BE_HELD = phrase(f"{TIME}|{PART}|召?开|[定搞办上学]|安排|预告|通知|集合|集中")
_ONLY_NAMED = phrase(".{1,4}的事[儿情]?")
_OF_A_MEETING = (Intent.LOG_MEETING, Intent.QUERY_TODO, Intent.PLAN_MEETING)
"""What is most often wanted of one that is only named."""
Weights = Mapping[Intent, float]


def offer(said: Said, found: Sequence[Reading], spoken_for: Weights) -> None:
    """Ask what is meant, where `found` is not clearly it."""
    intents = {one.intent for one in found} or {Intent.OTHER}
    (intent, *more) = intents
    if more and intents <= WRITES and not said.questions and asks_leave_to(said):
        said.ask(shall_i(found[0]))
    if more or intent not in spoken_for or intent in _NEVER - {Intent.OTHER}:
        return
    if intent is Intent.OTHER:
        if not said.questions and _only_names_a_meeting(said):
            _ask(said, (), Intent.LOG_MEETING, spoken_for)
        elif not said.questions and _ALL_HERE.fullmatch(said.text) and not said.speaker.offices:
            _ask(said, (), Intent.CHECK_IN, spoken_for)
        elif not said.questions and is_whole(said) and not for_others(said):
            _ask(said, (), _beside_small_talk(spoken_for), spoken_for)
        return
    clearly = clearness(intent, spoken_for) - HARDLY_FOR_US * any(_is_a_pastime(said, one) for one in found)
    unclear = clearly < AT_ONCE + LACKING + HARDLY_FOR_US and clearly < _needed(said, intent)
    if is_whole(said) and (unclear or _is_undecided(said, found, spoken_for)):
        _ask(said, found, intent, spoken_for)
    if intent in WRITES and not said.questions and asks_whether(said, found):
        said.ask(shall_i(found[0]))


def offer_both(said: Said, found: Sequence[Reading], otherwise: Sequence[Reading]) -> None:
    """Yesterday or today, one hour or three: what is written at once is not guessed."""
    both = {label(one, said.today): tuple(one) for one in (found, otherwise) if one}
    if len(both) > 1 and is_whole(said):
        said.ask(WHICH, (*(Choice(words, readings=one) for words, one in both.items()), NONE_OF_THESE))


def clearness(intent: Intent, spoken_for: Weights) -> float:
    """How much speaks for it, and how much more than for the next."""
    same = _TAKING_PART if intent in _TAKING_PART else {intent}
    next_best = max(weight for other, weight in spoken_for.items() if other not in same)
    return 2 * max(spoken_for[one] for one in same if one in spoken_for) - next_best


def _is_undecided(said: Said, found: Sequence[Reading], spoken_for: Weights) -> bool:
    """As much speaks for something else, or too little for a record: this one is only the least unlikely."""
    intent = found[0].intent
    same = _TAKING_PART if intent in _TAKING_PART else {intent}
    ranked = sorted(spoken_for, key=spoken_for.__getitem__, reverse=True)
    best = next(one for one in ranked if one in same)
    plain = same is _TAKING_PART and (said.event() is not None or said.has(_STUDIED_SO_LONG))
    plain = plain or (intent is Intent.OBJECT_ITEM and said.has(_OBJECTS))
    if intent in WRITES - CARDS and spoken_for[best] < SPOKEN_FOR and not plain:
        return True
    rival = next(one for one in ranked if one not in same)
    alike = spoken_for[best] - spoken_for[rival] < ALIKE
    return alike and fill(said.aside(), rival) != list(found)


def shall_i(reading: Reading) -> str:
    """需要同意李强请假吗: of what was put as a question."""
    slots = {slot: value for slot, value in reading.slots.items() if slot != "event"}
    days = [
        date.fromisoformat(slots[name])
        for name in ("date", "from", "to")
        if name in slots and reading.intent in _OF_A_DAY
    ]
    when = f"（{'至'.join(f'{day.month}月{day.day}日' for day in days)}）" if days else ""
    return f"需要{named(Reading(reading.intent, slots))}{when}吗？{SAY_YES}"


def is_shown_anyway(read: Understanding) -> bool:
    """All that is asked is whether it is meant, and a card will ask that."""
    (first, *others) = read.readings
    return (
        not others and first.intent in CARDS and read.asked is not None and read.asked.text == shall_i(first)
    )


def _needed(said: Said, intent: Intent) -> float:
    if intent not in WRITES:
        return ONLY_READS
    needed = WITH_A_CARD if intent in CARDS else AT_ONCE
    if not all(words.search(said.words) for words in own_words(intent).to_write):
        needed += UNNAMED
    if (
        intent not in CARDS | _SILENCE
        and not _OF_OURS.search(said.text)
        and not STUDIED_HERE.search(said.words)
    ):
        needed += OF_ANYTHING
    if intent is Intent.PLAN_MEETING and not _TO_BE_HELD.search(said.text):
        needed += HARDLY_FOR_US / 2  # 明天学习的事 names a meeting, and plans none
    if any(question.lacks for question in said.questions) and not _OF_A_CASE.isdisjoint(facts_of(said)):
        needed += LACKING
    if _ONLY_NAMED.fullmatch(said.text) or not _FOR_OTHERS.isdisjoint(facts_of(said)):
        return needed + HARDLY_FOR_US
    return needed + ASKING * (said.puts_a_question or denies(said.words))


def _is_a_pastime(said: Said, one: Reading) -> bool:
    """学了一上午葫芦丝: something is named that has nothing of the Party or the law in it."""
    named = one.intent is Intent.LOG_STUDY and "topic" in one.slots and said.event() is None
    return named and STUDIED_HERE.search(said.words) is None


STUDIED_HERE = phrase(
    "[《党习纪规例史政论廉宪则记登]|(?<!书)法|自学|精神|思想|文[件章选]|[报公][告报]|讲话|全会|材料|强国|教育|著作|求是|经验"
)


def is_whole(said: Said) -> bool:
    """Of a part of a message no button could say all that was meant."""
    return len(said.words) >= len(said.source)


def for_others(said: Said) -> bool:
    """Plainly not for the bot, or answered in another way."""
    return not _BESIDE.isdisjoint(facts_of(said)) or bool(kind(said.words))


def _beside_small_talk(spoken_for: Weights) -> Intent | None:
    best = max(spoken_for.keys() - _NEVER, key=lambda intent: spoken_for[intent])
    clearly = 2 * spoken_for[best] - spoken_for[Intent.OTHER] >= SMALL_TALK
    return best if clearly and spoken_for[best] >= SMALL_TALK and best not in _OF_THE_BOT else None


def guesses(said: Said, spoken_for: Weights) -> tuple[Choice, ...]:
    """What might be meant by words that were not understood; nothing for plain talk, and where nothing speaks for anything."""
    if spoken_for[Intent.OTHER] > TALK or not is_whole(said) or for_others(said):
        return ()
    likely = sorted(spoken_for.keys() - _NEVER - _OF_THE_BOT, key=lambda one: -spoken_for[one])[:MOST]
    least = max(spoken_for[likely[0]] - NEAR, HARDLY)
    choices: dict[str, Sequence[Reading]] = {}
    for intent in likely:
        alone = said.aside()
        readings = fill(as_items(alone) if intent in OF_ITEMS else alone, intent)
        if readings and spoken_for[intent] >= least and _may_be_offered(said, intent):
            choices.setdefault(label(readings, said.today), readings)
    offered = tuple(Choice(words, readings=tuple(readings)) for words, readings in choices.items())
    return (*offered, NONE_OF_THESE) if offered else ()


_WANTS_SOMETHING = phrase("[帮给替]我|麻烦|请你|[登记交报签改](?:一下|上)")


def is_remark(said: Said, spoken_for: Weights) -> bool:
    plain = (
        not said.puts_a_question and not makes_sure(said.words) and not _WANTS_SOMETHING.search(said.words)
    )
    return plain and len(said.words.strip("。！~ ")) >= REMARK and spoken_for[Intent.OTHER] > PLAIN_TALK


def _ask(said: Said, found: Sequence[Reading], likeliest: Intent | None, spoken_for: Weights) -> None:
    if likeliest is None:
        return
    choices = {
        label(readings, said.today): readings for readings in _readings(said, found, likeliest, spoken_for)
    }
    if choices and not any(_is_lost(question, found, said) for question in said.questions):
        offered = [Choice(words, readings=tuple(readings)) for words, readings in choices.items()]
        said.questions[:] = [Asked(WHICH, (*offered[:MOST], NONE_OF_THESE))]


def _readings(
    said: Said, found: Sequence[Reading], likeliest: Intent, spoken_for: Weights
) -> Iterator[Sequence[Reading]]:
    """What is found, and whatever else is nearly as likely, each with all that the sentence says of it."""
    only_named = _only_names_a_meeting(said)  # then the order is always the same, whatever it resembles
    if found and not (only_named and found[0].intent in _OF_A_MEETING):
        yield found
    least = max(spoken_for[likeliest] - NEAR, FAINT)
    near = [
        one
        for one in spoken_for.keys() - _NEVER
        if spoken_for[one] >= least and one not in {r.intent for r in found}
    ]
    near = sorted(near, key=lambda one: -spoken_for[one])[:MOST]
    if only_named:
        near = list(_OF_A_MEETING)
    elif _ALL_HERE.fullmatch(said.text) and not said.speaker.offices:
        near = [Intent.CHECK_IN]
    for intent in (one for one in near if _may_be_offered(said, one)):
        alone = said.aside()
        readings = fill(as_items(alone) if intent in OF_ITEMS else alone, intent)
        if readings and not any(_is_lost(question, readings, said) for question in alone.questions):
            yield readings


def _may_be_offered(said: Said, intent: Intent) -> bool:
    """Beside the likeliest no deed is offered that nothing in the message names."""
    return own_words(intent).to_offer.search(said.words) is not None


def _only_names_a_meeting(said: Said) -> bool:
    return said.event() is not None and _ONLY_NAMED.fullmatch(said.text) is not None


def _is_lost(question: Asked, readings: Sequence[Reading], said: Said) -> bool:
    """Whether nobody would ask it once a button is tapped: 李强 or 李娜, numbers that do not fit."""
    asked_again = [what_lacks(one, said.branch) for one in readings if one.intent is Intent.LOG_MEETING]
    return not question.lacks and question not in asked_again


# ---------------------------------------------------------------------- the answer


_THAT_ONE = phrase("[对是嗯好，的 ]*就[查要是问][这那]个[吧啊。]*")


def picked(
    text: str, how: Settles, alone: Understanding, waiting: Waiting, branch: Branch | None
) -> Settled | None:
    """What is said to an offer; None where nothing was offered, or where it is no answer to it."""
    offers = [choice for choice in waiting.choices if choice.readings]
    undoes = next((choice for choice in offers if choice.readings[0].intent is Intent.REVOKE), None)
    if (
        undoes is not None
        and alone.readings
        and alone.readings[0].intent is Intent.REVOKE
        and "都不是" not in text
    ):
        return taken(undoes, branch)  # 我没让你登记，撤销 is no 都不是
    whole = (
        alone.asked is None and alone.readings and alone.readings[0].intent not in _NEVER | {Intent.REVOKE}
    )
    if offers and how is Settles.CANCEL and whole and len(text) > A_SENTENCE:
        return Settled(Settles.NEW, alone.readings)  # its 不是 is said of something else
    if not offers or how not in CHANGES or (len(offers) > 1 and names_another_first(text)):
        return None
    place = chosen(text, waiting)
    word_for_word = tapped(text, waiting) is not None
    if place is not None and not word_for_word and _names_a_day_for(alone, waiting.choices[place]):
        return Settled(Settles.NEW, alone.readings)
    if place is not None and (word_for_word or not _is_of_another(alone, waiting.choices[place])):
        return taken(waiting.choices[place], branch)
    if place is not None and any("name" in one.slots or one.intent in WRITES for one in alone.readings):
        return Settled(Settles.NEW, alone.readings, alone.asked)
    if (how is Settles.CONFIRM or _THAT_ONE.fullmatch(text)) and len(offers) == 1:
        return taken(offers[0], branch)
    if alone.asked is None and alone.readings and alone.readings[0].intent not in _NEVER:
        return Settled(Settles.NEW, alone.readings)
    return Settled(Settles.ANSWER, waiting.readings, Asked(waiting.question))


def only_asks(alone: Understanding) -> bool:
    """A question of its own is answered, and what waits goes on waiting."""
    return alone.asked is None and all(one.intent.value.startswith("query_") for one in alone.readings)


def _names_a_day_for(alone: Understanding, choice: Choice) -> bool:
    """12.18已补学, where a bare 登记补学 is offered: to choose that would lose the day."""
    if alone.asked is not None or len(alone.readings) != 1 or "date" not in alone.readings[0].slots:
        return False
    return choice.readings == (Reading(alone.readings[0].intent),)


def _is_of_another(alone: Understanding, choice: Choice) -> bool:
    """三支部什么情况 shares words with 查第六党支部得分, 请假记录 with 撤回请假或登记; neither chooses it."""
    if only_asks(alone) and any(one.intent in WRITES for one in choice.readings):
        return True
    deeds = {one.intent for one in choice.readings}
    if alone.asked is None and deeds and all(one.intent in WRITES - deeds for one in alone.readings):
        return True  # 登记补学 is not 登记学习
    whose = [
        {one.slots.get(slot) for one in readings for slot in ("branch", "name")} - {None}
        for readings in (alone.readings, choice.readings)
    ]
    if choice.readings and choice.readings[0].intent in _OF_A_DAY and not whose[1]:
        return any("name" in one.slots for one in alone.readings)  # 不是我，是梁婷婷补学
    return alone.asked is None and all(whose) and whose[0] != whose[1]


def taken(choice: Choice, branch: Branch | None) -> Settled | None:
    """What a tap on an offer does; None for the choices of any other question."""
    if choice.label == NONE_OF_THESE.label:
        return Settled(Settles.CANCEL)
    if not choice.readings:
        return None
    lacking = [what_lacks(one, branch) for one in choice.readings if one.intent is Intent.LOG_MEETING]
    return Settled(Settles.ANSWER, choice.readings, next(iter(lacking), None))


def none_of_these(text: str, waiting: Waiting) -> Choice | None:
    """都不是, with the sentence that was not understood; None for any other choice."""
    place = chosen(text, waiting)
    choice = waiting.choices[place] if place is not None else None
    return choice if choice is not None and choice.label == NONE_OF_THESE.label else None
