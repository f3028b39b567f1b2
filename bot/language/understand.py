"""From a message to what it says: marked, cut into its matters, each judged; and what it is to what waits for an answer."""

from collections.abc import Callable, Sequence
from datetime import datetime
from functools import cache, lru_cache, partial

from bot.domain.calendar import WorkCalendar
from bot.domain.people import Person, Roster
from bot.domain.standard import Standard
from bot.language.choice.beside_a_card import Settling
from bot.language.choice.by_its_name import without_its_doubt
from bot.language.choice.carried_over import (
    all_of_him,
    going_on,
    on_each_day,
    with_its_day,
    with_their_branch,
    without_overruled,
    without_their_total,
)
from bot.language.choice.judging import judged
from bot.language.choice.manners import (
    however_it_is_said,
    is_a_matter,
    is_its_body,
    is_told_to_one,
    says_more,
)
from bot.language.choice.may_i import without_what_is_only_asked
from bot.language.choice.offering import guesses, is_remark
from bot.language.choice.one_matter import each_once, one_matter, with_an_arrival, without_an_arrival
from bot.language.choice.small_talk import small_talk
from bot.language.choice.still_to_do import as_one_leave, without_what_is_still_to_do, without_what_stays
from bot.language.choice.taught import Taught
from bot.language.exactly.closely import Closely
from bot.language.exactly.own_file import MAY_WANT_ONE, own_file
from bot.language.exactly.which_file import as_described, of_its_kind
from bot.language.intents import Choice, Intent, Reading, Settled, Understanding, Waiting
from bot.language.lists import as_a_list
from bot.language.marker import Marker
from bot.language.marking.marks import MarkKind, Marks
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.pasted.reading import MAY_BE_PASTED, Pasted, as_pasted, without_what_it_decided
from bot.language.phrase import phrase
from bot.language.plain_forms.headed_lists import with_their_heads_last
from bot.language.plain_forms.in_parts import with_one_count
from bot.language.plain_forms.likewise import each_in_full
from bot.language.pruning.abridging import abridged, for_a_card
from bot.language.pruning.in_the_end import in_the_end
from bot.language.pruning.letter import its_body, without_formulas
from bot.language.pruning.midway import its_point
from bot.language.pruning.row_by_row import row_by_row
from bot.language.pruning.standing import Read, what_stands
from bot.language.pruning.struck_through import without_what_is_struck
from bot.language.pruning.when_made_up import one_make_up
from bot.language.slots.desk import documents
from bot.language.slots.fault_sheet import as_a_sheet
from bot.language.slots.fills import fill
from bot.language.slots.findings import findings, lists_findings, rates_a_fault
from bot.language.slots.materials import cited, link_in, names_material, of_material
from bot.language.slots.revoking import names_what_goes
from bot.language.slots.telling import with_notice
from bot.language.text.courtesy import without_courtesy
from bot.language.text.normalise import clean, without_pictures
from bot.language.text.padding import closed_up
from bot.language.text.secrecy import must_not_enter
from bot.language.text.tables import as_sentences
from bot.language.weighed.dictation import as_dictated, with_its_pauses
from bot.language.weighed.matters import Weigh, matters
from bot.language.weighed.talk import settled
from bot.language.weighed.which import likely

REFRAIN, REFRAINS = 20, 2_000
"""So many characters may be said by many alike, and so many readings of them are remembered."""
OF_ONE_TURN = 64
"""In one turn the same words are looked at from many sides: so many of them are remembered, with their moment."""

_SENDS_SOMEBODY = phrase("([一-鿿]{2,3}?)[，, ]?你去(?:催|叫|喊|问|找)")
_ONLY_EXPORTS = phrase("导出[^，。；？ ]{2,20}登记。?")
"""The title of a register, whatever deed it resembles."""
_CALLS_UPON = phrase(r"@(\w{2,4})\s[^我@]*(?:你|自己|记得)")


Abridge = Callable[[Said, Understanding, Read], Understanding]
ReadOf = Callable[[str, Person, datetime], Understanding]
Position = tuple[object, ...]


def alike(text: str, speaker: Person, at: datetime) -> Position:
    """Everything that words without a name take their meaning from."""
    return text, at.date(), speaker.branch, speaker.group, speaker.roles, speaker.offices


class Reader:
    """Reads messages of the people of one roster, by the names of one standard."""

    def __init__(
        self, roster: Roster, calendar: WorkCalendar, standard: Standard, abridge: Abridge = abridged
    ) -> None:
        """Who learns how to `abridge` brings his own way."""
        self._abridge = abridge
        self._roster = roster
        marker = Marker(roster, calendar, standard)
        self._marked, self._people = marker.marked, marker.people
        self._names = roster.all_names
        self._refrains: dict[Position, Understanding] = {}
        self._taught = Taught(roster, self.whole)
        self._closely = lru_cache(OF_ONE_TURN)(self._closely_anew)
        self._as_typed = lru_cache(OF_ONE_TURN)(self._as_typed_anew)
        self._as_marked = lru_cache(OF_ONE_TURN)(self._marked_anew)

    def read(self, text: str, speaker: Person, at: datetime) -> Understanding:
        """Everything a message says. Never raises for what is in the text.

        A few words that name nobody mean the same from everybody in a like position: 签到 is read once, not 300 times.
        """
        paper = self.pasted(text, speaker, at, self._plainly)
        return paper.understanding if paper else self._plainly(text, speaker, at)

    def pasted(self, text: str, speaker: Person, at: datetime, read: ReadOf) -> Pasted | None:
        """A notice, minutes or a list, of somebody who keeps them."""
        if not speaker.offices or not MAY_BE_PASTED.search(text):
            return None
        names = {one.name for one in self._roster.members(speaker.branch, at.date())}
        marked = partial(self.marked, speaker=speaker, at=at)
        plainly = partial(self._plainly, speaker=speaker, at=at)
        return as_pasted(closed_up(text, names), names, marked, lambda one: read(one, speaker, at), plainly)

    def _plainly(self, text: str, speaker: Person, at: datetime) -> Understanding:
        text = self._as_no_letter(self.begun_at_once(text, speaker, at), speaker, at)
        plain = without_courtesy(text)
        if plain != text and is_a_matter(text, found := self._as_typed(plain, speaker, at)):
            return found
        return self._as_typed(text, speaker, at)

    def begun_at_once(self, text: str, speaker: Person, at: datetime, *, nothing_waits: bool = False) -> str:
        """Without its lead-in, and a question without his reason for it."""
        return its_point(
            text, speaker.name, self._people, lambda words: self._as_typed(words, speaker, at), nothing_waits
        )

    def _as_no_letter(self, text: str, speaker: Person, at: datetime) -> str:
        """Its body, where that is a matter. In a verdict, who is named may be the one that it is of."""
        text = each_in_full(with_their_heads_last(closed_up(text, self._names), self._names), speaker)
        impersonal = without_formulas(text)
        body = its_body(
            impersonal, speaker, at.date(), lambda: self._roster.members(speaker.branch, at.date())
        )
        if body == text or must_not_enter(without_pictures(text)):
            return text
        for words in dict.fromkeys((body, impersonal)):
            found = self._as_typed(without_courtesy(words), speaker, at)
            may_be = words == impersonal or is_told_to_one(found)
            if may_be and is_its_body(text, found, lambda: self._as_typed(text, speaker, at)):
                return words
        return text

    def _as_typed_anew(self, text: str, speaker: Person, at: datetime) -> Understanding:
        position = alike(text, speaker, at)
        known = self._refrains.get(position)
        if known is not None:
            return known
        anywhere, marks = self._anywhere(text, speaker, at), Marks()
        known = self._refrains.get(anywhere)
        if known is None or self._names_any(text, speaker, at):
            known = self._taught.instead(self._read(text, speaker, at, marks), text, speaker, at)
            if len(text) > REFRAIN or marks.has(MarkKind.NAME) or speaker.name in str(known):
                return known
        if len(self._refrains) >= REFRAINS:
            self._refrains.clear()
        self._refrains[position] = known
        if anywhere and not marks.has(MarkKind.BRANCH) and speaker.branch not in str(known):
            self._refrains[anywhere] = known
        return known

    def closely(self, text: str, speaker: Person, at: datetime) -> Understanding:
        """The same, or more exactly what is wanted where the intents have no name for it: what a conversation goes by."""
        return self._closely(text, speaker, at)

    def _closely_anew(self, text: str, speaker: Person, at: datetime) -> Understanding:
        if MAY_WANT_ONE.search(text) and (
            his := own_file(self.marked(text, speaker, at), self.read(text, speaker, at))
        ):
            return his
        found = Closely(
            lambda part: self.marked(part, speaker, at),
            lambda part: self.whole(part, speaker, at),
            lambda part: for_a_card(self.read(part, speaker, at)),
            self._names,
            partial(self._roster.members, speaker.branch, at.date()),
        ).read(text)
        found = of_its_kind(
            self.marked(text, speaker, at), as_described(self.marked(text, speaker, at), found)
        )
        may_be = speaker.roles and found.readings[0].intent is not Intent.REFUSE_SECRET
        return as_a_sheet(self.marked(text, speaker, at), found) if may_be and not forwarded(text) else found

    def _anywhere(self, text: str, speaker: Person, at: datetime) -> Position:
        """Everything that words take their meaning from where they are about no branch."""
        branch = self._roster.branch(speaker.branch)
        return (
            (text, at.date(), branch.groups, speaker.group, speaker.roles, speaker.offices) if branch else ()
        )

    def _names_any(self, text: str, speaker: Person, at: datetime) -> bool:
        """What names nobody in one branch may do so in another."""
        marks = self.marked(text, speaker, at).marks
        return marks.has(MarkKind.NAME) or marks.has(MarkKind.BRANCH)

    def remembers(self, said_by_many: Position) -> bool:
        """Whether the same was read of somebody `alike`, and is read no more."""
        return said_by_many in self._refrains

    def _read(
        self,
        text: str,
        speaker: Person,
        at: datetime,
        marks: Marks,
        *,
        is_part: bool = False,
        is_abridged: bool = False,
    ) -> Understanding:
        if must_not_enter(without_pictures(text)):
            return Understanding((Reading(Intent.REFUSE_SECRET),))
        place = cited(text)
        if place:
            return Understanding((Reading(Intent.QUERY_RULE, {"topic": place}),))
        link = link_in(text)
        if link:
            handed_over = of_material(self.whole(text.replace(link, ""), speaker, at), link)
            if handed_over is not None:
                return Understanding((handed_over,))
        marked, rest = partial(self.marked, speaker=speaker, at=at), partial(self._read, marks=marks)
        reported = without_what_it_decided(text, self._names, marked, partial(rest, speaker=speaker, at=at))
        if reported is not None:
            return reported
        plain = clean(as_sentences(text) if "\n" in text else text)
        done = settled(plain)
        if done is not None:
            return Understanding((done,))
        if forwarded(plain) or self._is_for_a_colleague(text):
            return Understanding((Reading(Intent.OTHER),))
        members = partial(self._roster.members, speaker.branch, at.date())
        whole = with_one_count(with_its_pauses(self._marked(plain, speaker, at, marks)), members)
        again = partial(self._read, speaker=speaker, at=at, marks=marks, is_part=True)
        as_said = self._as_said(whole, plain)
        if not is_part and (rows := row_by_row(whole, as_said, again)):
            return rows
        found = (what_stands if is_part else in_the_end)(whole, as_said, again)
        if is_part or is_abridged:
            return found
        if listed := as_a_list(whole, found, again):
            return listed
        found = self._abridge(
            whole, found, lambda words: self._read(words, speaker, at, Marks(), is_abridged=True)
        )
        uncorrected = partial(self._marked, plain, speaker, at, mend=lambda text, _: text)
        return without_what_is_struck(whole, lambda: uncorrected(Marks()), without_its_doubt(whole, found))

    def _as_said(self, whole: Said, plain: str) -> Understanding:
        studied = of_material(whole.aside().in_its_mood()) if names_material(plain) else None
        if studied is not None:
            return _found([studied], whole)
        if _ONLY_EXPORTS.fullmatch(plain) and (wanted := documents(whole.aside().in_its_mood())):
            return _found(wanted, whole)
        if names_what_goes(whole):
            return _found(fill(whole, Intent.REVOKE), whole)
        if lists_findings(whole) or rates_a_fault(whole.in_its_mood()):
            return _found(findings(whole), whole)
        weigh = weigher(whole)
        found: list[Reading] = []
        for text in matters(whole.text, weigh):
            weights = weigh(text if text == whole.text else text.rstrip("，。； \n"))
            in_full = with_its_day(with_their_branch(text, whole), whole)
            readings = judged(whole.in_its_mood(in_full), weights, weigh)
            found += going_on(readings, found, whole.questions)
        found = with_an_arrival(whole, without_an_arrival(whole, without_what_is_only_asked(whole, found)))
        if (meant := one_matter(whole, found)) is not None:
            whole.questions.clear()
            found = list(fill(whole.in_its_mood(), meant))
        found = without_their_total(whole, on_each_day(whole, found))
        found = without_overruled(all_of_him(whole, found), whole.words)
        found = without_what_stays(whole, without_what_is_still_to_do(whole, as_one_leave(whole, found)))
        return _found(with_notice(found, whole.words) or [small_talk(whole)], whole)

    def _is_for_a_colleague(self, text: str) -> bool:
        """@高翔 到了自己签; 夏雨你去催催他"""
        called = _CALLS_UPON.match(text) or _SENDS_SOMEBODY.match(clean(text).lstrip("，。！ "))
        return called is not None and self._people.is_name(called[1])

    def guesses(self, text: str, speaker: Person, at: datetime) -> tuple[Choice, ...]:
        """What might be meant by a message that was not understood, to be offered."""
        said = self.whole(text, speaker, at)
        return guesses(said, likely(said))

    def is_remark(self, text: str, speaker: Person, at: datetime) -> bool:
        """Whether a message plainly tells something that is nothing to the bot, and asks nothing."""
        said = self.whole(text, speaker, at)
        return is_remark(said, likely(said))

    def settle(self, text: str, speaker: Person, at: datetime, waiting: Waiting) -> Settled:
        """What a message is to what waits, and what stands after it: decided here and nowhere else."""
        settling = Settling(
            lambda part: self.marked(part, speaker, at),
            cache(lambda part: self.read(part, speaker, at)),
            self._roster.branch(speaker.branch),
            waiting,
        )
        return however_it_is_said(text, waiting, settling.settle)

    def to_the_point(self, text: str, speaker: Person, at: datetime) -> str:
        """Without greeting and thanks; with them where they are all that it says, or are meant for others."""
        text = self._as_no_letter(text, speaker, at)
        plain = without_courtesy(text)
        return plain if plain != text and says_more(text, plain, self.closely(plain, speaker, at)) else text

    def was_taught(self, text: str, speaker: Person, at: datetime) -> bool:
        return self._taught.concerns(text, speaker, at)

    def whole(self, text: str, speaker: Person, at: datetime) -> Said:
        """The same, in the mood in which it is said."""
        return self.marked(text, speaker, at).in_its_mood()

    def marked(self, text: str, speaker: Person, at: datetime) -> Said:
        """A message with everything that is known in it marked."""
        return self._as_marked(text, speaker, at).copy()

    def _marked_anew(self, text: str, speaker: Person, at: datetime) -> Said:
        return self._marked(clean(text), speaker, at, Marks())


def weigher(whole: Said) -> Weigh:
    """What speaks for each intent in any part of a message; each part is weighed once."""
    return cache(lambda text: likely(whole.in_its_mood(text)))


def _found(readings: Sequence[Reading], whole: Said) -> Understanding:
    asked = whole.questions[0] if whole.questions else None
    once = tuple(as_dictated(one, whole.source) for one in each_once(one_make_up(readings, whole.source)))
    return Understanding(once or (Reading(Intent.OTHER),), asked)
