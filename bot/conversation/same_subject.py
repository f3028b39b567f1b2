"""A question whose usual answer has lost the subject of the one before it is asked in full [decision 159]. That writes nothing."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from functools import partial
from zlib import crc32

from bot.affairs.today import on_now
from bot.chat import Reply
from bot.conversation import in_doubt, last_exchange, last_question
from bot.conversation.handling import Unwanted
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.conversation.short_question import A_VERB, last_understood
from bot.language.context import how_it_went, replies
from bot.language.context.subject import asking, carrying, parts
from bot.language.context.subject.no_deed import only_wants_to_know
from bot.language.context.subject.parts import AskedOf, named_in
from bot.language.context.subject.topics import LEAVE
from bot.language.figures.question import FIGURES
from bot.language.figures.sheet import SHEET
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.text.normalise import clean
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

ITS_HEAD = 200
WHICH_OF_THEM = "还没有办：刚才只看了其中一条。请说编号或名字，如“4号、6号通过”“批准张明请假”。"
ONLY_ASKED = "没听明白您想查什么，什么也没有办。请把话说全，如“我的假批了吗”“1号问题怎么样了”。"
_NEED_NONE = frozenset({Intent.CONFIRM, Intent.CANCEL, Intent.WHOAMI, Intent.QUERY_TERM, Intent.PRIVACY})


@dataclass(frozen=True, slots=True)
class AskedBefore:
    subject: AskedOf
    question: str
    shown: str


@dataclass(frozen=True, slots=True)
class InFull:
    """What it is `of`, and the `questions` that it may stand for. Not `is_sure`: only where the usual answer is none."""

    of: AskedOf
    questions: list[str]
    is_sure: bool
    when_said: str
    """上次, where the answer has told which day that was: of another branch it is another."""


def answered(
    message: Message, usual: Callable[[], Reply], goes_on: Callable[[str], Reply], work: Work
) -> Reply:
    """`goes_on` answers other words as if he had said them."""
    whole = _going_on(message, work) or _by_itself(message)
    if whole is None:
        return usual()
    with suppress(Unwanted), work.savepoint():
        first = tried(message, usual, work)
        if whole.questions and _is_to_it(message, whole.of, first, was_asked=False):
            return (
                _kept(message, whole, whole.questions[0], first.reply, work) if whole.is_sure else first.reply
            )
        if _stands(message, first, whole):
            return first.reply
        raise Unwanted
    for question in whole.questions:
        with suppress(Unwanted), work.savepoint():
            second = tried(message, partial(goes_on, question), work)
            if not _is_to_it(message, whole.of, second, was_asked=True):
                raise Unwanted
            is_plain = whole.is_sure or whole.of.item or replies.is_hedged(second.reply.text)
            reply = second.reply if is_plain else joined([Reply(in_doubt.NOT_SURE), second.reply])
            return _kept(message, whole, question, reply, work)
    return Reply(ONLY_ASKED) if _is_a_deed(first) and only_wants_to_know(clean(message.text)) else usual()


def needs_trying(message: Message, work: Work) -> bool:
    """Else a plain question is answered from a reader connection, and keeps no writer waiting."""
    if message.slots.get("what") in (FIGURES, SHEET):
        return False
    return _going_on(message, work) is not None or (
        (alone := _by_itself(message)) is not None and alone.is_sure
    )


def _going_on(message: Message, work: Work) -> InFull | None:
    """None where nothing of the question before it holds on."""
    before = _asked_before(message, work) if parts.is_a_lookup(clean(message.text)) else None
    words = before and carrying.spelt_out(
        message.text, before.subject, _marked(message, before.shown[:ITS_HEAD])
    )
    if not before or not words:
        return None
    said = _marked(message, words)
    if (words == message.text and not parts.leaves_something_out(said)) or _is_of_now(message, work):
        return None
    is_the_same = bool(before.question) and carrying.asks_the_same(said, before.question)
    of = carrying.carried(before.subject, said, before.shown, is_the_same=is_the_same)
    is_known = _is_all_known(said, before.question) and (bool(before.question) or parts.counts(words))
    if (
        of is None
        or (of == named_in(said) and words == message.text)
        or not (is_known or parts.points_back(message.text))
    ):
        return None
    questions = asking.whole_questions(of, _marked(message, before.question), said, is_the_same=is_the_same)
    is_known = is_known and (is_the_same or not _may_be_a_new_one(message, said, before, of))
    is_its_day = of.when and not named_in(said).when
    return InFull(of, questions, is_known, before.subject.when if is_its_day else of.when)


def _may_be_a_new_one(message: Message, said: Said, before: AskedBefore, of: AskedOf) -> bool:
    """Then an answer that it gets by itself stands."""
    if message.intent in _NEED_NONE or message.slots.get("kind") == "human":
        return True
    if parts.may_be_of_the_rules(said.words):
        return not (of.item or parts.points_back(message.text))
    names_its_topic = named_in(said, of_a_session=bool(of.event)).topic
    return bool(before.question) and not names_its_topic and parts.has_a_subject_of_its_own(said)


def _is_of_now(message: Message, work: Work) -> bool:
    """我签到了吗, while a session is on."""
    return parts.is_of_signing_in(message.text) and bool(
        on_now(work, message.house, message.sender, message.at)
    )


def _by_itself(message: Message) -> InFull | None:
    """It names its topic, and whose or when it is; or it must not be taken for a deed."""
    said = _marked(message, message.text)
    of, is_no_deed = named_in(said), only_wants_to_know(clean(message.text))
    is_plain = (of.whose or of.when) and _is_all_known(said, "") and parts.is_a_lookup(clean(message.text))
    may_be = is_plain or (of.item and _is_all_known(said, "")) or (is_no_deed and (of.item or of.who))
    questions = list(asking.in_general(of, said)) if of.topic and may_be else []
    is_misread = bool(questions and is_plain) and parts.is_read_as_another(
        said, Understanding((message.reading,))
    )
    return InFull(of, questions, is_misread, of.when) if questions or is_no_deed else None


def _is_all_known(said: Said, before: str) -> bool:
    return len("".join(parts.unknown_words(parts.its_point(said), before))) <= A_VERB


def _stands(message: Message, first: Tried, whole: InFull) -> bool:
    """Though it is of something else: 都批了吧 is a deed, and a word of its own may have been understood."""
    shown, words = first.reply.text, clean(message.text)
    if _is_a_deed(first):
        return not (
            only_wants_to_know(words) or (whole.is_sure and not first.wrote and parts.asks_whether(words))
        )
    is_lost = how_it_went.has_understood_nothing(shown) or shown.startswith("知道了")
    return not whole.questions or not (whole.is_sure or is_lost)


def _is_a_deed(answer: Tried) -> bool:
    is_begun = any(one.intent in WRITES for one in answer.waits) and not replies.is_at_a_loss(
        answer.reply.text
    )
    return answer.wrote or is_begun


def _is_to_it(message: Message, of: AskedOf, answer: Tried, *, was_asked: bool) -> bool:
    shown = answer.reply.text.removeprefix(in_doubt.NOT_SURE).strip()
    if (
        answer.wrote
        or answer.is_refused
        or answer.waits
        or how_it_went.has_no_answer(shown)
        or replies.takes_note(shown)
    ):
        return False
    return asking.is_of(of, _marked(message, of.when + of.event), shown, was_asked=was_asked)


def _kept(message: Message, whole: InFull, question: str, reply: Reply, work: Work) -> Reply:
    """For the next one, if that follows this answer."""
    of, question = (
        replace(whole.of, when=whole.when_said),
        question.replace(whole.of.when, whole.when_said, 1),
    )
    at, place = message.at, Beside.SUBJECT.of(message.address)
    work.pending.put(
        Pending(place, "", question, [asdict(of)], _mark(reply.text), at, at + last_question.FRESH)
    )
    return reply


def _kept_with(message: Message, shown: str, work: Work) -> AskedBefore | None:
    kept = work.pending.get(Beside.SUBJECT.of(message.address))
    if kept is None or kept.expires_at <= message.at or kept.token != _mark(shown):
        return None
    return AskedBefore(AskedOf(**kept.readings[0]), kept.question, shown)


def _asked_before(message: Message, work: Work) -> AskedBefore | None:
    """Of the last exchange that has led anywhere, if that was a question or one of his own records."""
    shown = "" if message.quoted else last_understood(message, work)
    if not shown or how_it_went.is_withheld(shown):
        return None
    if kept := _kept_with(message, shown, work):
        return kept
    asked = last_question.kept(message, work) if last_question.its_answer(message, work) == shown else None
    if asked is None and how_it_went.is_a_receipt(shown):
        return AskedBefore(carrying.of_a_receipt(_marked(message, shown.partition("。")[0])), "", shown)
    question = asked.question if asked is not None else last_exchange.very_last_words(message, work)
    subject = named_in(_marked(message, question))
    is_of_records = asked is not None and asked.readings[0]["intent"] != Intent.QUERY_RULE
    is_one = is_of_records or (asks(question) and (subject.whose or subject.when))
    return AskedBefore(subject, question, shown) if is_one else None


def is_of_the_list_before(message: Message, work: Work) -> bool:
    """其他的通过, where one of a list has just been asked about: it is not of that one, and he is asked which."""
    if message.tap is not None or message.quoted or not carrying.picks_others(_marked(message, message.text)):
        return False
    kept = _kept_with(message, last_understood(message, work), work)
    of = kept.subject if kept is not None else AskedOf()
    return " " in of.listed or (of.topic == LEAVE.name and of.who not in ("", parts.HIMSELF))


def _marked(message: Message, text: str) -> Said:
    return message.reader.marked(text, message.sender, message.at)


def _mark(shown: str) -> str:
    return f"{crc32(shown.encode()):x}"
