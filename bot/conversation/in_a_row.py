"""A word to what waits, and then something else: answered as two messages in a row [decision 50]."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Enum, auto

from bot.affairs import leave_requests
from bot.chat import Reply
from bot.conversation import waiting, whom
from bot.conversation.calling_back import called_back
from bot.conversation.card_of_a_step import number_on
from bot.conversation.deciding import DECIDES
from bot.conversation.for_others import shown_first
from bot.conversation.handling import Unwanted, own_matter, together
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.scene import in_scene
from bot.conversation.settled import agreed_to, is_as_before, what_comes_of_it
from bot.conversation.spoken_of import shown_before_the_notice, shown_last
from bot.domain.refusal import Refusal
from bot.language.cards.and_more import AndMore, cuts, has_more_to_settle, is_right_and_no_more, yes_first
from bot.language.cards.come_back import is_of_the_answer
from bot.language.cards.no_yes import holds_back
from bot.language.cards.plain_yes import has_second_thoughts
from bot.language.cards.reservations import (
    goes_against_a_yes,
    has_a_reservation,
    only_refused,
    wants_something_first,
)
from bot.language.context import replies
from bot.language.context.in_its_words import is_all_behind_a_colon
from bot.language.context.standing_apart import is_a_matter
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Settled, Settles, Sure, Understanding
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.slots.fills import OF_ITEMS
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import only_wants_them_told, to_be_told, with_notice
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

_OF_WHAT_WAITS = frozenset({Intent.OTHER, Intent.AMEND, Intent.REVOKE, Intent.CONFIRM, Intent.CANCEL})


class Rest(Enum):
    """What is said behind a yes."""

    OF_THE_CARD = auto()  # the message is weighed as a whole
    TALK = auto()  # the yes holds, and there is nothing to answer
    A_MATTER = auto()  # the yes holds, and it is answered next


_TAKE_BACK = frozenset({Intent.REVOKE, Intent.CANCEL_MEETING, Intent.CANCEL_ITEM})
_NEVER_OF_A_CARD = (
    frozenset({Intent.LEAVE, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LOG_TALK}) | DECIDES | OF_ITEMS
)


def _says_he_is_through(meant: Understanding) -> bool:
    """确认。其他项不变，检查完毕: that is never of the card before it."""
    return [one.slots.get("what") for one in meant.readings] == ["inspected"]


def _is_a_word_for_one(meant: Understanding) -> bool:
    """确认，再跟李娜说…: also where the card is a notice."""
    return meant.asked is None and all(WORDS in one.slots and "names" in one.slots for one in meant.readings)


def _follows_a_mild_yes(rest: str, meant: Understanding) -> bool:
    """好，4号通过; and not 行，线上开 [decision 54]."""
    return mood.asks(rest) or all(
        one.intent in _NEVER_OF_A_CARD or (one.intent is Intent.NOTIFY and "names" in one.slots)
        for one in meant.readings
    )


@dataclass(frozen=True, slots=True)
class InARow:
    """`settles` tells what some words are to what waits; `goes_on` answers them once nothing does."""

    message: Message
    pending: Pending
    work: Work
    settles: Callable[[Message, Understanding, Pending, Work], Settled | None]
    goes_on: Callable[[str], Reply]

    def answered(self) -> Reply | None:
        """None where it is one message."""
        if self.message.tap is not None or self.message.intent is Intent.REFUSE_SECRET:
            return None
        if self.pending.shown and (has_more_to_settle(self.message.text) or self._dictates()):
            return None
        may_be_one = self.pending.shown and not holds_back(
            clean(self.message.text), waiting.waits(self.pending)
        )
        yes = yes_first(self.message.text) if may_be_one else None
        if (
            yes is not None
            and is_of_the_answer(yes.rest)
            and not replies.proposes(shown_last(self.message, self.work))
        ):
            return None
        if yes is not None and yes.turns and not yes.firm and self._takes_back_out_of_sight():
            return self.goes_on(yes.rest)
        if yes is not None and yes.firm and (but_one := self._all_but_one(yes.rest)):
            return but_one
        if yes is not None and not yes.firm and self._decides() and wants_something_first(yes.rest):
            return self._before_the_yes(yes.rest)
        follows = self._behind(yes) if yes is not None else Rest.OF_THE_CARD
        card = list(waiting.waits(self.pending).readings)
        is_lost = follows is Rest.A_MATTER or with_notice(card, self.message.text) == card
        if yes is not None and is_lost and (announced := self._to_be_told(yes.rest)):
            return announced
        if yes is not None and follows is not Rest.OF_THE_CARD:
            return self._confirmed(yes.rest if follows is Rest.A_MATTER else "")
        return next(filter(None, map(self._changed, cuts(self.message.text))), None)

    def _dictates(self) -> bool:
        """这么发：…: all that follows is the words, whatever they speak of."""
        has_words = any(WORDS in one.slots for one in waiting.waits(self.pending).readings)
        return has_words and is_all_behind_a_colon(clean(self.message.text))

    # ------------------------------------------------------------------ a yes

    def _decides(self) -> bool:
        return all(one.intent in DECIDES for one in waiting.waits(self.pending).readings)

    def _takes_back_out_of_sight(self) -> bool:
        """行，另外…, after an answer to something else: that 行 strikes out no record."""
        takes_back = any(one.intent in _TAKE_BACK for one in waiting.waits(self.pending).readings)
        return takes_back and not replies.proposes(shown_last(self.message, self.work))

    def _all_but_one(self, rest: str) -> Reply | None:
        """确认，孙涛的不同意, to a card that grants several leaves."""
        card = waiting.waits(self.pending).readings
        if any(one.intent is not Intent.APPROVE or "item" in one.slots for one in card):
            return None
        asking = leave_requests.waiting(self.work, self.message.sender, self.message.today)
        shown = shown_before_the_notice(self.message, self.work)
        on_it = list(dict.fromkeys(one.person.name for one in asking if one.person.name in shown))
        refused = only_refused(rest, on_it)
        if not refused:
            return self._before_the_yes(rest) if goes_against_a_yes(rest, on_it) else None
        self.work.pending.drop(self.pending.address)
        verdicts = [
            shown_first(
                Reading(Intent.REFUSE if name in refused else Intent.APPROVE, {"what": "leave", "name": name})
            )
            for name in on_it
        ]
        return together(replace(self.message, text="", answers=True), verdicts, self.work)

    def _to_be_told(self, rest: str) -> Reply | None:
        """行，顺便通知下支委, of a meeting to come: its card says to how many."""
        card = waiting.waits(self.pending).readings
        told = tuple(to_be_told(card))
        if told == card or not only_wants_them_told(clean(rest)):
            return None
        return what_comes_of_it(
            self.message, self._alone(rest)[1], self.pending, Settled(Settles.AMEND, told), self.work
        )

    def _before_the_yes(self, rest: str) -> Reply | None:
        """确认，孙涛不批，高翔批: what he says of each is dealt with first, and the card waits for the others."""
        first = self.goes_on(rest)
        still = waiting.current(self.message, self.work) == self.pending
        return joined([first, Reply(waiting.keeps_waiting(self.pending))]) if still else first

    def _behind(self, yes: AndMore) -> Rest:
        if not (yes.firm or yes.turns or replies.proposes(shown_last(self.message, self.work))):
            return Rest.OF_THE_CARD  # 好的 may be to what he was told since
        said = self.message.reader.marked(self.message.text, self.message.sender, self.message.at)
        rest, alone = self._alone(yes.rest)
        deed = waiting.waits(self.pending).readings[0].intent
        agrees = (
            yes.firm
            if deed is Intent.GRADE
            else deed is Intent.ADD_FINDING and is_right_and_no_more(said.words)
        )
        if agrees and _says_he_is_through(alone):
            return Rest.A_MATTER
        if not yes.turns and (
            has_second_thoughts(said, deed) or has_a_reservation(said, waiting.waits(self.pending))
        ):
            return Rest.OF_THE_CARD
        if yes.firm and called_back(rest, alone, self.work, rest.reader) is not None:
            return Rest.A_MATTER
        if yes.firm and not yes.turns and rest.says(Cue.ONLY_THIS_ONCE):
            return Rest.TALK
        meant, to_card = self._meant(rest, alone), self.settles(rest, alone, self.pending, self.work)
        if (
            yes.firm
            and [one.slots.get("kind") for one in meant.readings] == ["stands"]
            and not mood.asks(yes.rest)
        ):
            return Rest.TALK  # 这回可记好了啊
        is_another = self._is_another(meant) and (meant.asked is None or yes.turns)
        if not (yes.firm or yes.turns or _follows_a_mild_yes(yes.rest, meant)) or self._is_on_it(meant):
            return Rest.OF_THE_CARD
        if not (yes.firm or yes.turns) and self._says_it_otherwise(meant):
            return Rest.OF_THE_CARD
        if yes.turns and (is_another or (yes.firm and _is_a_word_for_one(meant))):
            return Rest.A_MATTER
        if (
            yes.firm
            and is_another
            and deed is Intent.NOTIFY
            and {one.intent for one in meant.readings} <= DECIDES
        ):
            return Rest.A_MATTER  # whose leave he grants is not one more to be told
        if to_card is not None and self._is_of_the_card(to_card, is_another=is_another):
            return Rest.OF_THE_CARD
        asks, is_new = mood.asks(yes.rest), to_card is None or to_card.how is Settles.NEW
        doubts_it = rest.says(Cue.OF_WHAT_IS_SHOWN) or (not yes.firm and self._names_one_on_it(yes.rest))
        if asks and not yes.turns and doubts_it:
            return Rest.OF_THE_CARD
        if is_another or (yes.turns and is_new):
            return Rest.A_MATTER
        if not yes.firm:
            return Rest.OF_THE_CARD
        return Rest.A_MATTER if asks or (is_new and not self._names_one_on_it(yes.rest)) else Rest.TALK

    def _is_on_it(self, meant: Understanding) -> bool:
        """好，8号只给到月底: one problem is not dealt with twice."""
        on_it = {number_on(one) for one in waiting.waits(self.pending).readings if "item" in one.slots}
        return any(
            one.intent in DECIDES | {Intent.EXTEND_ITEM} and number_on(one) in on_it for one in meant.readings
        )

    def _says_it_otherwise(self, meant: Understanding) -> bool:
        """对，2号改好了, to a card that hands in 1号; 是的，高翔的假不批了, to one that takes back something else."""
        deeds = {one.intent for one in waiting.waits(self.pending).readings}
        told = {one.intent for one in meant.readings}
        return (deeds == told == {Intent.SUBMIT_ITEM} and not self.message.says(Cue.ALSO)) or (
            Intent.REVOKE in deeds and not told.isdisjoint(DECIDES)
        )

    def _is_of_the_card(self, to_card: Settled, *, is_another: bool) -> bool:
        if to_card.how is Settles.AMEND:
            return not (is_another and is_as_before(to_card, self.pending))
        return to_card.how in (Settles.CONFIRM, Settles.CANCEL)

    def _confirmed(self, rest: str) -> Reply:
        with self.work.savepoint():
            self.work.pending.drop(self.pending.address)
            done = agreed_to(self.message, self.pending, waiting.waits(self.pending).readings, self.work)
        try:
            return joined([done, self.goes_on(rest)]) if rest else done
        except Refusal as refused:
            return joined([done, whom.refusal(self._alone(rest)[0], refused)])

    # ------------------------------------------------------------------ a change, or an answer

    def _changed(self, cut: AndMore) -> Reply | None:
        rest, alone = self._alone(cut.rest)
        meant = self._meant(rest, alone)
        if cut.turns and self._is_another(meant) and self._is_a_yes(cut.head):
            return self._confirmed(cut.rest)
        if meant.asked is not None or not self._is_another(meant) or not self._stands_apart(cut, meant):
            return None
        to_card = None if cut.turns else self.settles(rest, alone, self.pending, self.work)
        if to_card is not None and to_card.how is not Settles.NEW:
            return None
        head, of_head = self._alone(cut.head)
        settled = self.settles(head, of_head, self.pending, self.work)
        if settled is None or settled.how not in (Settles.AMEND, Settles.ANSWER):
            return None
        if is_as_before(settled, self.pending):
            return None
        with self.work.savepoint():
            first = what_comes_of_it(head, of_head, self.pending, settled, self.work)
            waits = waiting.current(head, self.work)
            second = self._beside(rest, alone, waits)
        return joined([first, second] if waits is None else [second, first])

    def _is_a_yes(self, words: str) -> bool:
        """是的就是把今天的撤了, before 另外: in more words than a yes needs."""
        if not self.pending.shown or not replies.proposes(shown_before_the_notice(self.message, self.work)):
            return False
        settled = self.settles(*self._alone(words), self.pending, self.work)
        return settled is not None and settled.how is Settles.CONFIRM and not mood.asks(words)

    def _stands_apart(self, cut: AndMore, meant: Understanding) -> bool:
        """Behind a mere pause only a question does, or a word on somebody's request."""
        deeds = {one.intent for one in meant.readings} & WRITES
        if not deeds:
            said = self.message.reader.marked(cut.rest, self.message.sender, self.message.at)
            return cut.turns or (mood.asks(cut.rest) and (cut.firm or is_a_matter(meant, said)))
        return deeds <= DECIDES or ((cut.turns or cut.firm) and not self._takes(meant))

    def _takes(self, meant: Understanding) -> bool:
        """还有王芳请假 is of the meeting that waits."""
        of_a_meeting = any(
            kept["intent"] in (Intent.LOG_MEETING, Intent.AMEND) for kept in self.pending.readings
        )
        if of_a_meeting and self.message.says(Cue.TELLS_ITS_TOPIC):
            return any(one.intent is Intent.PLAN_MEETING for one in meant.readings)
        return of_a_meeting and any(
            one.intent in (Intent.LEAVE, Intent.CHECK_IN) and ("name" in one.slots or "date" not in one.slots)
            for one in meant.readings
        )

    def _beside(self, rest: Message, alone: Understanding, waits: Pending | None) -> Reply:
        """One thing at most waits [talk 20], and that is the first."""
        try:
            with suppress(Unwanted), self.work.savepoint():
                reply = own_matter(rest, alone, self.work)
                if waits is None or waiting.current(rest, self.work) == waits:
                    return reply
                raise Unwanted
        except Refusal as refused:
            return whom.refusal(rest, refused)
        return Reply(f"“{rest.text.rstrip('。')}”还没有办，请在下面这件事之后再说一遍。")

    # ------------------------------------------------------------------ some of the words

    def _alone(self, words: str) -> tuple[Message, Understanding]:
        read = self.message.reader.closely(words, self.message.sender, self.message.at)
        return self.message.about(PartSaid(words, read)), read

    def _meant(self, rest: Message, alone: Understanding) -> Understanding:
        return in_scene(rest, alone, self.work, rest.reader)

    def _is_another(self, meant: Understanding) -> bool:
        """Plainly a matter, and not the one that waits once more."""
        waits = waiting.waits(self.pending).readings
        if meant.sure is not Sure.QUITE or not meant.readings:
            return False
        if all(
            one.intent in OF_ITEMS | DECIDES and {"item", "name"} & set(one.slots) for one in meant.readings
        ):
            return meant.asked is None and not any(one in waits for one in meant.readings)
        kinds = {one.intent for one in waits} | _OF_WHAT_WAITS
        return all(
            one.intent not in kinds or (one.intent is Intent.OTHER and "what" in one.slots)
            for one in meant.readings
        )

    def _names_one_on_it(self, words: str) -> bool:
        said = self.message.reader.marked(words, self.message.sender, self.message.at)
        return any(one.name in str(self.pending.readings) for one in said.known())
