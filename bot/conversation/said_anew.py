"""十六呢; 不是扣分，我问的是整改; 还有八支部: the question or the card before, with what is named now [decision 47].

Nothing is written by it: a question is answered, a card is shown once more.
"""

from dataclasses import replace

from bot.conversation import last_question, problem_named
from bot.conversation.branch_in_hand import has_turned_to_another
from bot.conversation.last_exchange import AT_ONCE
from bot.conversation.router import Message
from bot.conversation.scene import in_scene
from bot.conversation.spoken_of import shown_last
from bot.conversation.which_problem import people_named
from bot.language.choice.offering import CARDS
from bot.language.context import anew, in_its_words, its_subject, naming, standing_apart
from bot.language.context.pointing import bare_numbers, may_be_problems, only_a_number
from bot.language.context.replies import problems_in
from bot.language.context.subject.parts import is_of_something_unknown
from bot.language.context.verdicts import verdict
from bot.language.intents import SAID, WRITES, Intent, PartSaid, Reading, Sure, Understanding, Waiting
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

MOST, SHORT = 4, 10


def asked_anew(
    message: Message, alone: Understanding, waits: Pending | None, work: Work
) -> tuple[Message, Understanding] | None:
    """The whole question; None where the message stands for itself, or something else was said since the last one."""
    last = _just_asked(message, work) if message.tap is None and len(message.text) <= anew.LONGEST else None
    if last is None or only_a_number(message.text) is not None:
        return None
    if waits is not None and (waits.shown or waits.asked_at >= last.asked_at):
        return None
    if (
        message.slots.get("kind") == "human"
        and message.slots.get("branch", message.sender.branch) != message.sender.branch
    ):
        return None  # 十一支部书记是谁 names its own
    said, before = _marked(message, message.text), _marked(message, last.question)
    if waits is not None and any(one.name in str(waits.readings) for one in said.known()):
        return None  # it is of him about whom we have asked
    if (problems := _other_problems(message, alone, said, last, work)) is not None:
        return problems
    if (
        last.readings[0]["slots"].get("what") == "totals"
        and said.says(Cue.BRANCH_BY_BRANCH)
        and not _is_clear(alone)
    ):
        again = Understanding((Reading(Intent.QUERY_MISSING, last.readings[0]["slots"]),))
        return message.about(PartSaid(f"{last.question}，{message.text}", again)), again
    named, were = _branches(message, said), _branches(message, before)
    branch = were[0].branch if len(were) == 1 and not named else ""
    if branch and has_turned_to_another(message, work):
        return None
    usual = in_scene(message, alone, work, message.reader)
    is_a_slip = (
        [one.intent for one in usual.readings] in _SLIPS
        and anew.puts_right(said.words)
        and anew.only_names(said)
    )
    of_a_person = last.readings[0]["intent"] == Intent.OTHER and not named  # 三支部书记 names no branch
    stays_at = last.readings[0]["slots"].get("branch", "") if of_a_person else branch
    if not is_a_slip and (same := _of_the_same_branch(message, alone, said, stays_at)):
        return same
    if its_subject.may_lean(said) and (whole := _with_its_subject(message, said, before, last)):
        return whole
    if (
        message.sender.roles
        and stays_at
        and (theirs := its_subject.of_their_branch(said, stays_at))
        and _is_a_question(alone)
        and (whole := _read(message, [theirs]))
    ):
        return whole
    if _is_clear(usual) and not alone.parts and not is_a_slip:
        of_his_own = all(one.slots.get("branch") != ALL for one in alone.readings) or message.says(
            Cue.OF_THEM
        )
        is_of_it = _is_a_question(alone) and of_his_own and "due" not in alone.readings[0].slots
        sentence = _of_branch(message, said.words, branch) if is_of_it else said.words
        return _read(message, [sentence]) if sentence != said.words else None
    if _is_several_matters(alone) and not anew.puts_right(said.words):
        return None
    found = _at_its_end(message, said, branch) or _with_others(message, said, before)
    if found is None and not is_a_slip and not _is_answered(usual) and not is_of_something_unknown(said):
        found = _with_its_subject(message, said, before, last)
    if found is None and is_a_slip:
        what = Understanding((Reading(Intent.OTHER, {"kind": "more what"}),))
        return message.about(PartSaid(message.text, what)), what
    return found


_SLIPS = ([Intent.CHECK_IN], [Intent.REVOKE])
"""嘴瓢了，想问的是党课 has come to none, and 今天，打错了 takes nothing back."""


def _is_several_matters(alone: Understanding) -> bool:
    """26号通过，看看二支部几分: the question at its end is not all that he wants."""
    return bool(alone.parts) and all(_is_clear(one.understanding) for one in alone.parts)


def _of_the_same_branch(
    message: Message, alone: Understanding, said: Said, branch: str
) -> tuple[Message, Understanding] | None:
    """党课开了没, 书记是谁: who has just asked about one branch means neither his own nor all."""
    if not branch or not message.sender.roles or not anew.may_stay_with_a_branch(said, alone):
        return None
    found = _read(message, [standing_apart.of_branch(said.words, branch)])
    is_of_it = found is not None and all(one.slots.get("branch") == branch for one in found[1].readings)
    return found if is_of_it else None


def _with_its_subject(
    message: Message, said: Said, before: Said, last: Pending
) -> tuple[Message, Understanding] | None:
    """All that is known of one problem stands in the answer about it."""
    asked = Reading(Intent(last.readings[0]["intent"]), last.readings[0]["slots"])
    words = its_subject.in_full(said, before, asked)
    found = _read(message, [words]) if words else None
    if found is not None and (found[1].sure is Sure.QUITE or found[1].readings[0].intent is asked.intent):
        return found[0], replace(found[1], sure=Sure.QUITE)
    if asked.intent is Intent.QUERY_ITEMS and "item" in asked.slots and its_subject.asks_of_its_way(said):
        again = Understanding((asked,))
        return message.about(PartSaid(last.question, again)), again
    return None


def _other_problems(
    message: Message, alone: Understanding, said: Said, last: Pending, work: Work
) -> tuple[Message, Understanding] | None:
    """5 6也给我看下, after 4号: no branches."""
    if last.readings[0]["intent"] != Intent.QUERY_ITEMS or _is_clear(alone):
        return None
    of_one = len(problems_in(shown_last(message, work))) == 1
    numbers = may_be_problems(said.words) or (bare_numbers(said.words) if of_one else [])
    cases = [one for one in problem_named.open_ones(message, work) if one.item.number in numbers]
    if len(cases) < 2 or any(one.intent in WRITES for one in alone.readings) or verdict(said) is not None:
        return None
    found = Understanding(tuple(map(problem_named.how_it_stands, cases[:MOST])))
    return message.about(PartSaid(message.text, found)), found


def _at_its_end(message: Message, said: Said, branch: str) -> tuple[Message, Understanding] | None:
    """A question of its own, behind words about the last one."""
    for words in anew.last_clauses(said.words):
        sentence = _of_branch(message, words, branch)
        goes_on = sentence != words or anew.only_asked(said.words)
        if goes_on and standing_apart.is_a_matter(
            _closely(message, sentence), _marked(message, sentence).in_its_mood()
        ):
            return _read(message, [sentence])
    return None


def _with_others(message: Message, said: Said, before: Said) -> tuple[Message, Understanding] | None:
    """The last question, of another branch, meeting or time."""
    question = _marked(message, anew.with_what_is_named(said, before)) if anew.only_names(said) else before
    were = _branches(message, question)
    named = (
        anew.wanted(said.words, _branches(message, said))
        if were and anew.may_be_of_branches(said.words)
        else []
    )
    others = [one for one in named if one not in [each.branch for each in were]][:MOST]
    found = _read(
        message, [anew.of_another_branch(question.words, were, one) for one in others] or [question.words]
    )
    return None if found is None or found[1].readings == _closely(message, before.words).readings else found


def _just_asked(message: Message, work: Work) -> Pending | None:
    last = last_question.kept(message, work)
    answer = work.inbox.last_answer(str(message.address), last.asked_at) if last is not None else None
    if last is None or work.own.last(message.sender.account, last.asked_at) is not None:
        return None
    return last if answer is None or answer[1] - last.asked_at <= AT_ONCE else None


def _branches(message: Message, said: Said) -> list[naming.Naming]:
    return naming.loosely(said, message.roster) if message.sender.roles else naming.branches_in(said)


def _of_branch(message: Message, words: str, branch: str) -> str:
    """扣哪了: of who looks after other branches, the one that he asked about."""
    lacks = (
        branch
        and message.sender.roles
        and not anew.is_of_many_branches(words)
        and standing_apart.lacks_its_branch(_closely(message, words), words)
    )
    return standing_apart.of_branch(words, branch) if lacks else words


def _read(message: Message, sentences: list[str]) -> tuple[Message, Understanding] | None:
    parts = tuple(PartSaid(one, _closely(message, one)) for one in sentences)
    if not parts or not all(_is_a_question(one.understanding) for one in parts):
        return None
    readings = tuple(one for part in parts for one in part.understanding.readings)
    return message.about(parts[0]), parts[0].understanding if len(parts) == 1 else Understanding(
        readings, None, parts
    )


def _is_clear(read: Understanding) -> bool:
    first = read.readings[0] if read.readings else Reading(Intent.OTHER)
    is_nothing = first.intent is Intent.QUERY_RULE or (
        first.intent is Intent.OTHER
        and first.slots.get("kind") in (None, "remark", "mistake", "wrong", "more what")
    )
    is_whole = first.intent is Intent.QUERY_CALENDAR and {"event", "period", "details"} <= set(first.slots)
    return read.asked is None and (read.sure is Sure.QUITE or is_whole) and not is_nothing


def _is_answered(read: Understanding) -> bool:
    """As a deed, of a problem, or surely as one of the particular questions."""
    return read.asked is None and any(
        one.intent in WRITES or "item" in one.slots or (read.sure is Sure.QUITE and "what" in one.slots)
        for one in read.readings
    )


def _is_a_question(read: Understanding) -> bool:
    return (
        read.asked is None and read.sure is not Sure.HARDLY and all(map(last_question.is_one, read.readings))
    )


def _marked(message: Message, words: str) -> Said:
    return message.reader.marked(words, message.sender, message.at)


def _closely(message: Message, words: str) -> Understanding:
    return message.reader.closely(words, message.sender, message.at)


# ---------------------------------------------------------------------- a card


def for_other_branches(
    message: Message, said: Said, alone: Understanding, waits: Waiting
) -> tuple[Reading, ...]:
    """A card of one deed at some branches, at those that are meant now; nothing where the words tell more than that."""
    deeds = [_without_branch(one) for one in waits.readings]
    if not all(one == deeds[0] and _is_at_a_branch(one) for one in deeds) or said.asks:
        return ()
    if said.says(Cue.DICTATES):
        return ()  # the 一 of 形式单一 is no branch
    if standing_apart.is_a_matter(alone, said) and alone.readings[0].intent is not deeds[0].intent:
        return ()
    if any("points" in one.slots or standing_apart.tells_a_fault(one) for one in alone.readings):
        return ()
    before = [str(one.slots.get("branch")) for one in waits.readings]
    now = anew.branches_now(said.words, naming.loosely(said, message.roster), before) or ()
    kept = {name: value for name, value in waits.readings[0].slots.items() if name != "branches"}
    return tuple(Reading(deeds[0].intent, {**kept, "branch": one}) for one in now)


def _is_at_a_branch(one: Reading) -> bool:
    return one.intent in (Intent.ADD_FINDING, Intent.GRADE) or one.slots.get("what") == "inspected"


def _without_branch(one: Reading) -> Reading:
    return Reading(
        one.intent,
        {name: value for name, value in one.slots.items() if name not in ("branch", "branches", SAID)},
    )


def with_its_words(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """A fault, or words for somebody."""
    (card, *others) = waits.readings
    slot = "text" if card.intent is Intent.ADD_FINDING else WORDS
    dictated = in_its_words.all_anew(said.source) if message.intent is not Intent.REFUSE_SECRET else ""
    if dictated and not others and WORDS in card.slots:
        return (Reading(card.intent, {**card.slots, WORDS: dictated}),)
    if others or slot not in card.slots or said.asks or said.branch_name(default=False):
        return ()
    named = [one.name for one in (*said.known(), *people_named(message)) if one != message.sender]
    if in_its_words.dictates(said) or message.intent is Intent.REFUSE_SECRET:
        return ()
    whom = (
        in_its_words.for_others(said.words, list(dict.fromkeys(named)), card.slots["names"])
        if "names" in card.slots
        else {}
    )
    words = "" if named else in_its_words.in_other_words(said.words, str(card.slots[slot]))
    told = {slot: words} if words else whom
    return (Reading(card.intent, {**card.slots, **told}),) if told else ()


def in_its_stead(message: Message, waits: Waiting) -> tuple[Message, Understanding] | None:
    """这条不记了，直接给他们标个查完: the card is not wanted, and what is stands at the end."""
    words, card = _marked(message, message.text).words, waits.readings[0]
    if card.intent is Intent.AMEND and (another := _no_correction(message, card)) is not None:
        return another
    if not anew.drops_it(words) or len(words) > anew.LONGEST or message.intent is Intent.REFUSE_SECRET:
        return None
    branch = str(card.slots.get("branch", "")) if _is_at_a_branch(card) else ""
    for clauses in reversed(anew.last_clauses(words)):
        sentence = _of_branch(message, clauses, branch)
        read = _closely(message, sentence)
        first = read.readings[0]
        is_another = first.intent is not card.intent or (WORDS in first.slots and WORDS not in card.slots)
        is_shown = all(one.intent in CARDS or one.intent not in WRITES for one in read.readings)
        if (
            is_another
            and is_shown
            and not anew.drops_it(clauses)
            and standing_apart.is_a_matter(read, _marked(message, sentence).in_its_mood())
        ):
            return message.about(PartSaid(sentence, read)), read
    return None


def _no_correction(message: Message, card: Reading) -> tuple[Message, Understanding] | None:
    """不是，说的是周五学习: what was taken for a correction reports something else, and is read again as that."""
    kind, told = anew.what_it_was_of(_marked(message, message.text)), str(card.slots.get(SAID, ""))
    if not kind or not told or _marked(message, told).event() is not None:
        return None
    read = _closely(message, f"{kind}，{told}")
    is_a_report = [one.intent for one in read.readings] in ([Intent.LOG_MEETING], [Intent.LOG_ACTIVITY])
    return (message.about(PartSaid(f"{kind}，{told}", read)), read) if is_a_report else None


def of_other_meetings(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """不是支委会，党课: the card's own sentence, read with the other meeting in it."""
    (card, *others) = waits.readings
    of_one = card.slots.get("what") == "branches" or (
        card.intent is Intent.PLAN_MEETING and len(said.words) <= SHORT
    )
    if others or not of_one or said.event() is None or not anew.puts_right(said.words):
        return ()
    read = _closely(message, anew.with_what_is_named(said, _marked(message, str(card.slots.get(SAID, "")))))
    (now, *more) = read.readings
    is_alike = now.intent is card.intent and now.slots.get("what") == card.slots.get("what")
    is_another = is_alike and now.slots.get("event") not in (None, card.slots.get("event"))
    if not is_another or more or read.asked is not None:
        return ()
    if card.intent is not Intent.PLAN_MEETING:
        return read.readings
    first = _closely(message, str(card.slots.get(SAID, ""))).readings[0].slots
    changed = {name for name in {*first, *now.slots} if first.get(name) != now.slots.get(name)} | {
        "event",
        "group",
    }
    kept = {name: one for name, one in card.slots.items() if name not in changed}  # as put right since
    return (Reading(card.intent, kept | {name: now.slots[name] for name in changed & now.slots.keys()}),)
