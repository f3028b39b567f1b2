"""Listening: who speaks and what it means, against one roster. Pure, and done before a transaction is begun."""

from dataclasses import dataclass, replace
from typing import NamedTuple

from bot.affairs.buttons import stamps_and_words
from bot.affairs.house import House
from bot.chat import ENTERED, Incoming
from bot.conversation import last_question, waiting
from bot.conversation.deciding import may_decide
from bot.conversation.known_question import as_a_known_question
from bot.conversation.router import Message, Router
from bot.domain.people import Person, Roster
from bot.language.cards.and_more import yes_first
from bot.language.cards.card_matters import gives_topic, may_drop_one
from bot.language.cards.company import company
from bot.language.cards.drafting.orders import MAY_BE_ONE
from bot.language.cards.fault_changes import may_change_one
from bot.language.cards.no_first import may_call_off
from bot.language.cards.plain_yes import may_agree
from bot.language.cards.reservations import tells_what_lacks
from bot.language.cards.settling import tells_of_oneself, tells_of_somebody, tells_who_was_there
from bot.language.cards.what_follows import follows
from bot.language.context import pronouns
from bot.language.context.among_cards import may_sort
from bot.language.context.among_many import apart_from_its_quote, own_line
from bot.language.context.anew import may_stay_with_a_branch
from bot.language.context.as_a_question import as_questions
from bot.language.context.asked_about import with_its_subject
from bot.language.context.asked_along import Halves, halves
from bot.language.context.dues_stand import may_tell_of_dues
from bot.language.context.errands import task_given
from bot.language.context.following import names_only
from bot.language.context.following_up import follow_up, may_be_of_our_list
from bot.language.context.its_subject import may_lean
from bot.language.context.made_good import may_tell_of_it
from bot.language.context.misunderstood import SetStraight, meant
from bot.language.context.other_than_planned import may_be_a_change
from bot.language.context.readdressing import may_readdress
from bot.language.context.recalling import may_call_back
from bot.language.context.repeating import likewise
from bot.language.context.scored_again import may_go_on_scoring
from bot.language.context.short_questions import whole
from bot.language.context.short_way import is_bare, speaks_for_itself
from bot.language.context.subject.no_deed import only_wants_to_know
from bot.language.context.subject.parts import is_a_lookup, is_read_as_another, leaves_something_out
from bot.language.context.tacked_on import may_have_an_errand
from bot.language.context.verdicts import verdict
from bot.language.context.worries import may_be_of_his_matter, worry
from bot.language.context.would_you import as_a_plain_order
from bot.language.exactly import put_off
from bot.language.exactly.gists import has_gist
from bot.language.figures import asking as figures
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.lists.fragments import fragment
from bot.language.marking.cues import Cue
from bot.language.marking.marks import NAME
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.rulebook import question as rulebook
from bot.language.slots.changes import came
from bot.language.slots.fault_sheet import may_be_a_sheet
from bot.language.slots.whose_leave import is_himself
from bot.language.text.commands import binding
from bot.language.text.next_question import may_go_on
from bot.language.text.normalise import clean
from bot.language.understand import Reader, alike

_SOUND_LIKE_A_TOPIC = frozenset({Intent.QUERY_RULE, Intent.QUERY_CALENDAR})


@dataclass(frozen=True, slots=True)
class Sense:
    """What words mean, whoever of many alike says them.

    `goes_on`: perhaps with what was asked before. `only_asks`: as it is read, nothing of it writes.
    `plain`: a check-in in a private chat, which takes the short way unless something waits; `bare`: the shortest.
    `halves`: it tells of a deed, and asks something. `meant`: he says what he had meant.
    `is_short`: a question of a few words, whose matter may be left out. `may_compare`: the figures asked for before.
    `is_partial`: a question that leaves out of what, whose or when it is, or is not plainly read as one.
    `otherwise`: of a question for a rule, what it would mean if it were none.
    """

    understanding: Understanding
    goes_on: bool = False
    only_asks: bool = False
    plain: bool = False
    bare: bool = False
    halves: Halves | None = None
    meant: SetStraight | None = None
    is_short: bool = False
    may_compare: bool = False
    is_partial: bool = False
    otherwise: "Sense | None" = None

    @property
    def only_reads(self) -> bool:
        """It may be answered from a reader connection."""
        leans = self.is_short or self.may_compare
        return self.only_asks and self.halves is None and self.meant is None and not leans


class Heard(NamedTuple):
    """A message read against one roster; `speaker` is None for somebody who is not on it."""

    incoming: Incoming
    roster: Roster
    speaker: Person | None
    text: str
    sense: Sense
    typed: str = ""  # where `text` is without its greeting and thanks, or in plainer words
    is_pieced: bool = False  # something is left out on a guess: nothing of it is written without a card
    led_in: str = ""  # all his words, where it is heard without their lead-in


NO_SENSE = Sense(Understanding(()))


class MustWrite(Exception):
    """What seemed only to read has to be answered by the writer."""


class Listener:
    """Has a reader for the roster of the moment."""

    def __init__(self, router: Router, house: House) -> None:
        self._router, self._house = router, house
        self._roster: Roster | None = None
        self._reader: Reader
        self._refrains: dict[object, Sense]

    def reader(self, roster: Roster) -> Reader:
        if self._roster is not roster:
            self._reader = Reader(roster, self._house.calendar, self._house.standard)
            self._roster, self._refrains = roster, {}
        return self._reader

    def hear_its_point(self, incoming: Incoming, roster: Roster) -> Heard:
        """As if nothing waited for an answer [decision 234]."""
        speaker = roster.at(incoming.address.platform, incoming.address.user)
        if speaker is None or incoming.tap or incoming.quoted or incoming.address.chat:
            return self.hear(incoming, roster)
        speaker = speaker.acting_on(incoming.at.date())
        point = self.reader(roster).begun_at_once(incoming.text, speaker, incoming.at, nothing_waits=True)
        if point == incoming.text:
            return self.hear(incoming, roster)
        return self.hear(replace(incoming, text=point), roster)._replace(led_in=incoming.text)

    def hear(self, incoming: Incoming, roster: Roster) -> Heard:
        if both := apart_from_its_quote(incoming.text):
            incoming = replace(incoming, quoted=both[0], text=both[1])
        speaker, text = roster.at(incoming.address.platform, incoming.address.user), words_of(incoming)
        speaker = speaker and speaker.acting_on(incoming.at.date())
        if speaker is None or not text:
            return Heard(incoming, roster, speaker, text, NO_SENSE)
        reader = self.reader(roster)
        is_typed_in_private = incoming.tap is None and not incoming.address.chat
        known = self._refrains.get(alike(text, speaker, incoming.at)) if is_typed_in_private else None
        if known is not None and known.bare:
            return Heard(incoming, roster, speaker, text, known)
        text = text if speaker.offices else own_line(text, speaker.name)  # an officer reports the whole list
        if incoming.tap is None and (paper := reader.pasted(text, speaker, incoming.at, reader.closely)):
            return Heard(incoming, roster, speaker, paper.words, Sense(paper.for_a_card()), text)
        point = text if incoming.tap else reader.to_the_point(text, speaker, incoming.at)
        point = (
            point
            if incoming.tap
            else as_a_known_question(with_its_subject(point, speaker, roster), speaker, incoming.at, reader)
        )
        typed, text = text * (point != text), point
        if not is_typed_in_private:
            return Heard(incoming, roster, speaker, text, self._sense(incoming, speaker, text, reader), typed)
        said_by_many = alike(text, speaker, incoming.at)
        sense = self._refrains.get(said_by_many)
        if sense is None:
            sense = self._sense(incoming, speaker, text, reader)
            if _is_plain(sense, text, roster, speaker):
                sense = Sense(sense.understanding, plain=True, bare=is_bare(text))
            if reader.remembers(said_by_many):
                self._refrains[said_by_many] = sense
        return Heard(incoming, roster, speaker, text, sense, typed)

    def message(self, heard: Heard, speaker: Person) -> Message:
        """As its handlers get it."""
        incoming = heard.incoming
        first = (
            heard.sense.understanding.readings[0] if heard.sense.understanding.readings else unread(incoming)
        )
        branch = heard.roster.branch(speaker.branch)
        if branch is None:
            raise LookupError(f"no branch of {speaker.account}")
        return Message(
            id=incoming.id,
            address=incoming.address,
            at=incoming.at,
            text=heard.text,
            sender=speaker,
            branch=branch,
            roster=heard.roster,
            house=self._house,
            routes=self._router,
            reader=self.reader(heard.roster),
            intent=first.intent,
            slots=first.slots,
            question=heard.sense.understanding.question or "",
            tap=incoming.tap,
            attachment=incoming.attachment,
            quoted=incoming.quoted,
            is_pieced=heard.is_pieced,
        )

    def as_typed(self, heard: Heard) -> Heard:
        """With all its words."""
        if heard.speaker is None:
            return heard
        sense = self._sense(heard.incoming, heard.speaker, heard.typed, self.reader(heard.roster))
        return heard._replace(text=heard.typed, sense=sense, typed="")

    def _sense(self, incoming: Incoming, speaker: Person, text: str, reader: Reader) -> Sense:
        sense = self._as_weighed(incoming, speaker, text, reader)
        if rule := self._of_the_rulebook(incoming, speaker, text, reader, sense):
            return Sense(Understanding((rule,)), only_asks=not incoming.address.chat, otherwise=sense)
        is_his_own = is_typed_to_us(incoming, sense.understanding)
        if is_his_own and not sense.only_asks and only_wants_to_know(clean(text)):
            sense = replace(sense, is_partial=True)
        elif is_his_own and is_a_lookup(clean(text)):
            said = reader.marked(text, speaker, incoming.at)
            is_whole = sense.only_asks and not (
                leaves_something_out(said) or is_read_as_another(said, sense.understanding)
            )
            sense = replace(sense, is_partial=not is_whole)
        if incoming.tap is not None or not figures.may_ask(speaker, text):
            return sense
        said = reader.marked(text, speaker, incoming.at)
        if (compares := figures.asked(said, sense.understanding)) is not None:
            sense = Sense(Understanding((compares,)), only_asks=not incoming.address.chat)
        return replace(sense, may_compare=figures.may_go_on(said))

    def _of_the_rulebook(
        self, incoming: Incoming, speaker: Person, text: str, reader: Reader, usual: Sense
    ) -> Reading | None:
        if incoming.tap or incoming.quoted or usual.meant or not rulebook.may_ask(text):
            return None
        if usual.halves and rulebook.may_be_a_deed(
            reader.marked(usual.halves.told, speaker, incoming.at),
            reader.closely(usual.halves.told, speaker, incoming.at),
        ):
            return None
        rule = rulebook.asked(
            reader.marked(text, speaker, incoming.at), usual.understanding, self._house.standard
        )
        return None if rule is None or reader.was_taught(text, speaker, incoming.at) else rule

    def _as_weighed(self, incoming: Incoming, speaker: Person, text: str, reader: Reader) -> Sense:
        understanding = (reader.closely if incoming.tap is None else reader.read)(text, speaker, incoming.at)
        is_his_own = is_typed_to_us(incoming, understanding)
        told = meant(clean(text)) if is_his_own else None
        goes_on = incoming.tap is None and last_question.may_go_on(text, speaker, incoming.at, reader)
        is_short = is_his_own and whole.may_need_its_matter(clean(text), understanding)
        if goes_on:
            return Sense(understanding, goes_on=True, meant=told, is_short=is_short)
        both = _deed_and_question(incoming, speaker, text, reader) if is_his_own and told is None else None
        only_asks = self._only_reads(incoming, speaker, understanding) and not _may_be_more(
            reader.whole(text, speaker, incoming.at), understanding
        )
        return Sense(understanding, only_asks=only_asks, halves=both, meant=told, is_short=is_short)

    def _only_reads(self, incoming: Incoming, speaker: Person, understanding: Understanding) -> bool:
        """In a group even a question may write: what others must not read is promised to the asker."""
        if incoming.address.chat or incoming.tap is not None or understanding.asked is not None:
            return False
        parts = (understanding, *(one.understanding for one in understanding.parts))
        if Cue.LOG_IN.is_in(incoming.text) or any(one.sure is not Sure.QUITE for one in parts):
            return False
        if _may_be_of_another_branch(understanding, speaker):
            return False
        if (
            may_call_back(text := clean(incoming.text))
            or may_sort(text)
            or is_himself(text)
            or tells_what_lacks(text)
            or pronouns.may_have_one(text)
            or yes_first(text)
            or may_call_off(text)
            or may_readdress(text)
            or put_off.may_be_of_one(text)
            or may_go_on(text)
            or MAY_BE_ONE.search(text)
            or follows(text)
            or worry(text)
            or (not speaker.offices and may_be_of_his_matter(text))
            or (speaker.roles and follow_up(text) and not _is_of_the_reminders_sent(understanding))
            or (speaker.roles and (may_change_one(text) or may_go_on_scoring(text)))
            or (speaker.offices and may_tell_of_dues(text))
            or may_tell_of_it(text)
            or may_have_an_errand(text)
            or as_a_plain_order(text)
            or as_questions(text)
            or (speaker.offices and may_be_of_our_list(text))
        ):
            return False
        routes = [self._router.get(reading) for reading in understanding.readings]
        return bool(routes) and all(route is not None and route.reads for route in routes)


def is_typed_to_us(incoming: Incoming, understanding: Understanding) -> bool:
    is_secret = any(one.intent is Intent.REFUSE_SECRET for one in understanding.readings)
    return incoming.tap is None and not incoming.address.chat and not is_secret


def _deed_and_question(incoming: Incoming, speaker: Person, text: str, reader: Reader) -> Halves | None:
    for one in halves(reader.marked(text, speaker, incoming.at)):
        if reader.closely(one.told, speaker, incoming.at).readings[0].intent in WRITES:
            return one
        if (speaker.offices or speaker.roles) and verdict(reader.marked(one.told, speaker, incoming.at)):
            return one
    return None


def _may_be_of_another_branch(understanding: Understanding, speaker: Person) -> bool:
    """扣哪了, of somebody of the organ, is of the branch that he asked about before."""
    return bool(speaker.roles) and any(
        one.slots.get("branch") == speaker.branch for one in understanding.readings
    )


def _is_of_the_reminders_sent(understanding: Understanding) -> bool:
    """本月应提醒多少 chases nobody."""
    return [one.intent for one in understanding.readings] == [Intent.QUERY_REMINDERS]


def _is_plain(sense: Sense, text: str, roster: Roster, speaker: Person) -> bool:
    for_itself = speaks_for_itself(text, sense.understanding, roster, speaker.branch)
    return for_itself and not (sense.goes_on or binding(text) or Cue.LOG_IN.is_in(text))


def _may_be_more(said: Said, understanding: Understanding) -> bool:
    """Sounds like a question, and may be an answer (三支部), a decision (同意吧), or tell something (王芳也没来)."""
    if (
        said.says(Cue.OF_THE_CARDS_WORDS)
        or said.says(Cue.NO_LATENESS)
        or said.says(Cue.WHO_DECIDES_THIS)
        or said.says(Cue.ASKS_HOW_IT_IS_DOWN)
        or said.says(Cue.IS_THAT_ALL)
        or may_lean(said)
        or fragment(said) is not None
        or said.says(Cue.AS_IT_WAS_SHOWN)
        or (said.first(NAME) and _tells_who(said.aside()))
    ):
        return True
    if understanding.readings[0].intent is Intent.QUERY_REMINDERS and not said.speaker.roles:
        return True  # 你已经提醒过他们了？
    if said.speaker.offices and (task_given(said) or may_be_a_change(said, is_in_hand=not said.event())):
        return True
    if said.speaker.roles and (may_stay_with_a_branch(said, understanding) or may_be_a_sheet(said)):
        return True
    if has_gist(understanding):
        return not said.puts_a_question
    if not said.puts_a_question and understanding.readings[0].intent in _SOUND_LIKE_A_TOPIC:
        return True
    asks_who = any(one.intent is Intent.QUERY_MISSING for one in understanding.readings)
    tells = (
        (tells_of_somebody, tells_who_was_there, tells_of_oneself) if asks_who or said.says(Cue.LEAVE) else ()
    )
    known = (may_decide, names_only, may_drop_one, likewise, may_agree, *tells)
    labelled = ProblemCue.LABEL_OF_A_PROBLEM.is_in(said.source)
    return labelled or gives_topic(said.words) or any(one(said) for one in known)


def _tells_who(said: Said) -> bool:
    return bool(company(said).left_out or came(said))


def words_of(incoming: Incoming) -> str:
    """What was said: the text, or what the tapped button says. Who opens the chat is told what can be said now."""
    if incoming.event == ENTERED:
        return "帮助"
    if incoming.tap is None:
        return incoming.text
    kind, _, rest = incoming.tap.key.partition(":")
    says = {waiting.CONFIRM: "确认", waiting.CANCEL: "取消", waiting.SAY: rest}
    return says.get(kind) or stamps_and_words(incoming.tap.key)[1]


def unread(incoming: Incoming) -> Reading:
    """What came without words: a picture or file belongs to something, the rest is small talk."""
    return Reading(Intent.OTHER if incoming.attachment is None else Intent.ATTACH)
