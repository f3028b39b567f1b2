"""The steps from what `fivestar parse` tells to what a conversation goes by: gist, sureness, what is named, two answers."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from bot.domain.activity import Event
from bot.domain.people import Person
from bot.language.choice.offering import shall_i
from bot.language.exactly.all_but import MAY_SPARE_SOME, to_all_but
from bot.language.exactly.arrived import of_notices, whether_it_arrived
from bot.language.exactly.as_dictated import as_dictated
from bot.language.exactly.as_ordered import as_ordered
from bot.language.exactly.at_year_end import may_be_of_all, of_all_branches
from bot.language.exactly.away_from_it import may_have_one_away, with_who_is_away
from bot.language.exactly.beside_a_question import with_its_deed
from bot.language.exactly.by_its_point import LONGEST, by_its_point
from bot.language.exactly.closer import closer
from bot.language.exactly.detours import Read
from bot.language.exactly.each_question import each_question
from bot.language.exactly.forgot_to_sign import NOT_SIGNED, forgot_to_sign
from bot.language.exactly.gists import WHO_LOGS, has_gist, may_have_one, refined
from bot.language.exactly.in_order import without_praise
from bot.language.exactly.in_the_first import without_what_is_in_it
from bot.language.exactly.kernel import by_its_kernel
from bot.language.exactly.named_at_all import loses_its_words, names_its_subject, without_unnamed_dues
from bot.language.exactly.narrowing import may_be_narrowed, narrowed
from bot.language.exactly.no_such_branch import of_no_such_branch
from bot.language.exactly.not_his_own import MAY_BE_FOR_OTHERS, not_his_own
from bot.language.exactly.not_kept import may_be_of_nothing_kept, of_nothing_kept
from bot.language.exactly.not_to_tell import NOT_TOLD, wants_nobody_told
from bot.language.exactly.of_a_band import of_a_band
from bot.language.exactly.one_duty import of_one_duty
from bot.language.exactly.order_to_tell import MAY_BE_AN_ORDER
from bot.language.exactly.our_words import what_a_word_means
from bot.language.exactly.plain_reminder import MAY_BE_A_REMINDER, plain_reminder
from bot.language.exactly.points_given import MAY_GIVE_POINTS, is_of_several_parts, points_given
from bot.language.exactly.put_off import MAY_BE_PUT_OFF, with_its_moment
from bot.language.exactly.relaying import passed_on
from bot.language.exactly.side_by_side import with_its_lecturer
from bot.language.exactly.sureness import with_sureness
from bot.language.exactly.talked_with import WANTS_IT_DOWN, talked_with
from bot.language.exactly.telling_a_row import MAY_TELL, told_to_a_row
from bot.language.exactly.the_other_side import MAY_BE_ASKING, as_it_is_asked
from bot.language.exactly.the_others import of_all_as_well
from bot.language.exactly.those_who import those_who
from bot.language.exactly.two_answers import SHORTEST, in_two, may_need_two
from bot.language.exactly.urged import of_those_listed, urged_there
from bot.language.exactly.who_is_told import MAY_NAME_THEM, told_anywhere
from bot.language.exactly.whole_notice import MAY_TELL_ALL, with_all_that_is_told
from bot.language.exactly.with_its_story import MAY_HAVE_ONE, with_its_story
from bot.language.exactly.word_of_mouth import only_by_word_of_mouth
from bot.language.exactly.worded import may_be_worded, worded
from bot.language.intents import WRITES, Asked, Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking.bands import MAY_NAME_A_BAND
from bot.language.marking.mood import asks, forwarded
from bot.language.marking.said import Said
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.slots.stages import stages
from bot.language.text.normalise import clean
from bot.language.weighed.dictation import with_its_pauses

_SUPPOSES = phrase("[那我]{0,2}(?:要是|如果|假如|万一)[^，。？]*$")
_ASKS_FOR_LEAVE = phrase("(?<!已经)(?<!已)请个?假(?![了期中])")
_WANTS_ITS_OBJECT = phrase("[换贴挂加写]上了$")
_HE_AGAIN = phrase("[他她](?![们俩家])")
_WANTS_A_FILE = phrase("[导发要给下打]|[来份]|生成")
_WHETHER_IT_COUNTS = phrase("算(?:不算)?[是个一次]*(?:谈[心话]){1,2}[吗不么嘛啊？?]*$")
_ITS_REASON = phrase("(?:理由|原因)[：是]")
_HAVE_REASONS = frozenset({Intent.RETURN_ITEM, Intent.REFUSE, Intent.OBJECT_ITEM, Intent.EXTEND_ITEM})
_AS_READ = frozenset({Intent.REFUSE_SECRET, Intent.CONFIRM, Intent.CANCEL})


@dataclass(frozen=True, slots=True)
class Closely:
    """For one speaker at one moment: words `marked`, the same in their mood (`whole`), and read `plainly`."""

    marked: Callable[[str], Said]
    whole: Callable[[str], Said]
    plainly: Read
    names: Sequence[str]
    members: Callable[[], Sequence[Person]]

    def read(self, text: str) -> Understanding:
        if (listed := self.plainly(text)).rows:
            return listed
        if MAY_NAME_A_BAND.search(text) and (
            theirs := of_a_band(self.marked(text), self.members, self._in_full)
        ):
            return theirs
        return self._in_full(text)

    def _in_full(self, text: str) -> Understanding:
        usual = self._as_told(text)
        if usual.is_secret:
            return usual
        if MAY_HAVE_ONE.search(text):
            usual = with_its_story(self.marked(text), usual)
        if NOT_SIGNED.search(text):
            usual = forgot_to_sign(self.marked(text), usual)
        if WANTS_IT_DOWN.search(text):
            usual = talked_with(self.marked(text), usual)
        if MAY_BE_A_REMINDER.search(text):
            usual = plain_reminder(self.marked(text), usual)
        if MAY_TELL_ALL.search(text):
            usual = with_all_that_is_told(self.marked(text), usual, self.plainly)
        return (
            with_its_moment(self.marked(text), usual, self._as_told) if MAY_BE_PUT_OFF.search(text) else usual
        )

    def _as_told(self, text: str) -> Understanding:
        usual = self._read(text)
        return as_ordered(self.marked(text), usual, self.marked) if MAY_BE_AN_ORDER.search(text) else usual

    def _read(self, text: str) -> Understanding:
        """Of the words that stand; but a word for somebody goes out as it was said."""
        if may_have_one_away(text) and (both := with_who_is_away(self.marked(text), self.read)):
            return both
        plainly = self.plainly(text)
        if plainly.readings[0].intent in MAY_BE_ASKING and (
            asked := as_it_is_asked(self.marked(text), self._part)
        ):
            return asked
        found = of_no_such_branch(text, without_what_is_in_it(text, self._of_all(text, plainly)), self.marked)
        found = (of_nothing_kept(self.whole(text), found) if may_be_of_nothing_kept(text) else None) or found
        found = (told_to_a_row(self.marked(text), found) if MAY_TELL.search(text) else None) or found
        found = (told_anywhere(self.marked(text), found) if MAY_NAME_THEM.search(text) else None) or found
        found = (to_all_but(self.marked(text)) if MAY_SPARE_SOME.search(text) else None) or found
        if any(WORDS in one.slots for one in found.readings):
            return replace(as_dictated(text, found), stands="", turned=False, left_out="")
        if MAY_BE_FOR_OTHERS.search(text) and (theirs := not_his_own(self.whole(text), found)) != found:
            return theirs
        if _WHETHER_IT_COUNTS.search(text) and any(one.intent is Intent.LOG_TALK for one in found.readings):
            talks = tuple(one for one in found.readings if one.intent is Intent.LOG_TALK)
            return Understanding(talks, found.asked or Asked(shall_i(talks[0])))
        if not plainly.stands:
            return with_its_deed(self.marked(text), found, self._part) if may_need_two(text) else found
        if (sheet := self._points(text)) is not None and is_of_several_parts(sheet):
            return sheet  # the figure of the second part takes nothing back
        is_shown = plainly.readings[0].intent in WRITES and plainly.question == shall_i(plainly.readings[0])
        is_shown = is_shown and not self.whole(text).puts_a_question
        plainly = replace(plainly, asked=None) if is_shown else plainly  # a card asks that, and tells more
        found = self._of_all(plainly.stands, plainly)
        return replace(found, stands=plainly.stands, turned=plainly.turned, left_out=plainly.left_out)

    def _of_all(self, text: str, plainly: Understanding) -> Understanding:
        point = of_all_branches(self.whole(text)) if may_be_of_all(text) else None
        point = point or by_its_point(text, plainly, self.whole) or those_who(text, plainly, self.whole)
        point = point or whether_it_arrived(text, self.whole) or of_notices(text)
        point = point or what_a_word_means(text, plainly) or of_one_duty(text, self.whole)
        point = point or urged_there(text, self.whole) or only_by_word_of_mouth(text, plainly, self.whole)
        point = point or of_all_as_well(text, plainly, self._part)
        if point is not None:
            return point
        if plainly.readings[0].intent not in _AS_READ and (points := self._points(text)) is not None:
            return points
        found = self._one(text, plainly)
        if found.readings[0].intent in _AS_READ:
            return found
        if wants_nobody_told(self.whole(text)):
            return _or_nothing_told(found)
        if (word := passed_on(self.marked(text), found, self._part)) is not None:
            return word
        if forwarded(text):
            return found
        if not may_need_two(text):
            return of_those_listed(clean(text), found, self._part) if len(text) < SHORTEST else found
        if found.readings[0].slots.get("kind") == WHO_LOGS:
            return found  # he has asked whether, and nothing of it is logged
        both = in_two(with_its_pauses(self.marked(text)), found, plainly, self._part)
        both = _with_its_reason(both, plainly)
        is_one = self._only_supposes(both) or _cuts_a_note(text, both) or _cuts_its_stages(both)
        found = found if is_one or _cuts_a_turn(found, both) or _cuts_a_row(found, both) else both
        found = self._of_him(text, each_question(self.marked(text), found, self._part))
        found = of_those_listed(clean(text), self._with_its_leave(text, found, plainly), self._part)
        kernel = by_its_kernel(self.whole(text), found, lambda part: (self._part(part), self.whole(part)))
        of_a_clause = kernel.readings != found.readings and may_be_narrowed(kernel)
        return narrowed(self.whole(text), kernel) if of_a_clause else kernel  # the other clauses say of whom

    def _points(self, text: str) -> Understanding | None:
        return points_given(self.whole(text), self._part) if MAY_GIVE_POINTS.search(text[:LONGEST]) else None

    def _only_supposes(self, found: Understanding) -> bool:
        """要是不批，会怎么样: the first half is the condition of the question, and nothing to be done."""
        halves = [one.text for one in found.parts]
        return bool(halves and _SUPPOSES.match(halves[0])) and self.whole(halves[-1]).puts_a_question

    def _with_its_leave(self, text: str, found: Understanding, plainly: Understanding) -> Understanding:
        """明天出差，学习请假，回头怎么补？: the question about it never takes the place of the leave."""
        if [one.intent for one in found.readings] == [Intent.MUTE] and not found.parts:
            return self._and_no_reminder(text, found)
        if [one.intent for one in found.readings] == [Intent.LEAVE, Intent.MUTE] and not found.parts:
            return _for_as_long(found)
        if found.parts or not has_gist(found) or plainly.readings[0].intent is not Intent.LEAVE:
            return found
        told, _, asked = self.marked(text).words.rpartition("，")
        if "请假" not in told or self.whole(told).puts_a_question:
            return found
        leave, question = self._part(told), self._part(asked)
        plain = leave.asked is None and leave.sure is Sure.QUITE and "reason" in leave.readings[0].slots
        if not plain or [one.intent for one in leave.readings] != [Intent.LEAVE] or not has_gist(question):
            return found
        parts = (PartSaid(told, leave), PartSaid(asked, question))
        return Understanding((*leave.readings, *question.readings), None, parts)

    def _and_no_reminder(self, text: str, found: Understanding) -> Understanding:
        """明天请假开庭，不用提醒我了"""
        told, _, rest = self.marked(text).words.rpartition("，")
        leave = self._part(told) if _ASKS_FOR_LEAVE.search(told) else found
        if leave.asked is not None or [one.intent for one in leave.readings] != [Intent.LEAVE]:
            return found
        return Understanding(
            (*leave.readings, *found.readings), None, (PartSaid(told, leave), PartSaid(rest, found))
        )

    def _of_him(self, text: str, found: Understanding) -> Understanding:
        """跟祁佳谈过了，她学时够了吗: the question is of her, as if it had been asked alone."""
        said = self.marked(text)
        told, _, asked = said.words.rpartition("，")
        if len(found.readings) != 2 or not _HE_AGAIN.match(asked) or len(said.known()) != 1 or found.asked:
            return found
        words = said.known()[0].name + asked[1:]
        deed, question = Understanding(found.readings[:1]), self._part(words)
        if question.asked is not None or any(
            one.intent in WRITES for one in (*question.readings, found.readings[1])
        ):
            return found
        parts = (PartSaid(told, deed), PartSaid(words, question))
        return Understanding((*deed.readings, *question.readings), None, parts)

    def _part(self, text: str) -> Understanding:
        return self._one(text, self.plainly(text))

    def _one(self, text: str, read: Understanding) -> Understanding:
        read = without_unnamed_dues(text, read)
        exact = refined(self.whole(text), read) if may_have_one(text, read) else read
        exact = read if loses_its_words(text, read, exact) else exact
        fitting = (one for one in (exact, read) if names_its_subject(text, one))
        found = next(fitting, Understanding((Reading(Intent.OTHER),)))
        if found.readings[0].intent in _AS_READ:
            return found
        said = self.whole(text)
        found = with_sureness(said, found)
        found = narrowed(said, found) if may_be_narrowed(found) else found
        found = with_its_lecturer(said, found) if found.readings[1:] else found
        found = closer(text, said, found, self.plainly, self.names)
        return without_praise(worded(self.marked(text), found)) if may_be_worded(found) else found


def _or_nothing_told(found: Understanding) -> Understanding:
    """明天请假，不用告诉书记 is still a leave."""
    is_talk = all(
        one.intent in (Intent.OTHER, Intent.HELP)
        or (one.intent is Intent.NOTIFY and one.slots.get("what") in (None, "event"))
        for one in found.readings
    )
    return Understanding((Reading(Intent.OTHER, {"kind": NOT_TOLD}),)) if is_talk else found


def _with_its_reason(cut: Understanding, plainly: Understanding) -> Understanding:
    """党课在哪。发烧了 ‖ 明天请假: the leave keeps the reason that has fallen to the question."""
    whole = plainly.readings[-1]
    if len(cut.parts) != 2 or whole.intent is not Intent.LEAVE or len(plainly.readings) != 2:
        return cut
    question, leave = cut.parts
    without = Reading(whole.intent, {name: value for name, value in whole.slots.items() if name != "reason"})
    if leave.understanding.readings != (without,):
        return cut
    leave = replace(leave, understanding=replace(leave.understanding, readings=(whole,)))
    return replace(cut, readings=(*cut.readings[:-1], whole), parts=(question, leave))


def _for_as_long(found: Understanding) -> Understanding:
    """No reminders for the days of the leave, where he does not say how long."""
    leave, mute = found.readings
    last = leave.slots.get("to") or leave.slots.get("date")
    return (
        replace(found, readings=(leave, Reading(mute.intent, {"until": last})))
        if last and not mute.slots
        else found
    )


def _cuts_a_note(text: str, found: Understanding) -> bool:
    """…换上了四季度党费收缴情况: what was done about a problem is not cut, without a pause, for a guess at something else."""
    if len(found.parts) != 2:
        return False
    step, rest = found.parts
    if _ITS_REASON.match(rest.text):
        return all(one.intent in _HAVE_REASONS for one in step.understanding.readings)
    if "措施：" in step.text:
        return rest.understanding.readings[0].intent is Intent.OTHER
    is_a_note = all(
        one.intent is Intent.SUBMIT_ITEM and "note" in one.slots for one in step.understanding.readings
    )
    only_names_a_file = rest.understanding.readings[0].intent is Intent.EXPORT and not _WANTS_A_FILE.search(
        rest.text
    )
    is_a_guess = (
        rest.understanding.asked is not None
        or only_names_a_file
        or _WANTS_ITS_OBJECT.search(step.text) is not None
    )
    return is_a_note and is_a_guess and (only_names_a_file or step.text[-1:] + rest.text[:1] in text)


def _cuts_a_turn(whole: Understanding, cut: Understanding) -> bool:
    """9号通过 ‖ 刚才眼花，9号退回: what he has taken back is no deed of its own."""
    if len(cut.parts) != 2 or len(whole.readings) != 1 or whole.readings[0].intent not in WRITES:
        return False
    first, second = (one.understanding.readings[0] for one in cut.parts)
    contradict = {first.intent, second.intent} in _YES_AND_NO
    is_of_one = all(second.slots.get(name) in (None, first.slots.get(name)) for name in ("item", "name"))
    turns = TAKES_BACK.search(f"{cut.parts[0].text[-3:]}，{cut.parts[1].text[:6]}") is not None
    return first.intent in WRITES and (turns or (contradict and is_of_one))


_YES_AND_NO = ({Intent.APPROVE, Intent.REFUSE}, {Intent.VERIFY_ITEM, Intent.RETURN_ITEM})


def _cuts_a_row(whole: Understanding, cut: Understanding) -> bool:
    """下周四两点 ‖ 支部大会跟党课合并开: several meetings that were read in full stay so."""
    kinds = {one.intent for one in whole.readings}
    are_meetings = kinds in ({Intent.LOG_MEETING}, {Intent.PLAN_MEETING}) and whole.asked is None
    return are_meetings and sum(one.intent in kinds for one in cut.readings) < len(whole.readings) > 1


def _cuts_its_stages(found: Understanding) -> bool:
    """…，整改清单也列了 is of the 组织生活会 that is reported, and asks for no list."""
    if len(found.parts) != 2 or found.readings[0].slots.get("event") != Event.ORG_LIFE_MEETING:
        return False
    rest = found.parts[1].text
    return found.readings[0].intent is Intent.LOG_MEETING and stages(rest) is not None and not asks(rest)
