"""学习材料: where it is, and whoever sends some says what it is for."""

from collections.abc import Sequence
from datetime import timedelta

from bot import wording
from bot.affairs import materials, study
from bot.affairs.announcements import is_announced
from bot.affairs.materials import Lesson, Target, address, quoted
from bot.chat import Document, Reply
from bot.conversation import whom
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import as_one_that_has_been, day_of, event_of
from bot.domain.activity import Activity, Event
from bot.domain.permissions import may_keep_books, may_take_over
from bot.domain.refusal import NotFound
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.store.materials import EveryBranch, Material
from bot.store.work import Work

routes = Router()

LECTURES = 8
LATELY = timedelta(days=100)


@routes.on(Intent.QUERY_MATERIAL, title="学习材料", examples=("发一下学习材料", "微党课有哪些"), reads=True)
def find(message: Message, work: Work) -> Reply:
    if "activity" in message.slots:
        return _lectures(message, work)
    lesson = _wanted(message, work)
    if lesson is None or not lesson.materials:
        return Reply(_none(message, lesson), aside="还没有材料，联系人已私信给您。")
    return Reply(_lines(message, lesson), document=_file(message, work, lesson.materials))


def _wanted(message: Message, work: Work) -> Lesson | None:
    """Of the session that was named, else of the next one."""
    on, event = day_of(message), event_of(message)
    if on is not None and message.says(Cue.LAST_TIME):
        on = as_one_that_has_been(message, on)
    following = materials.next_lesson(work, message.house, message.sender, message.today)
    if on is None and message.says(Cue.THE_ONE_BEFORE):
        held = work.records.find(
            message.sender.branch, message.today - LATELY, message.today - timedelta(days=1), event=event
        )
        on = held[-1].held_on if held else None
    if on is None and event is None:
        owed = study.owed(work, message.house, message.sender, message.today)
        if not owed or (following is not None and following.materials):
            return following
        on, event = owed[-1].held_on, owed[-1].event
    coming = materials.lessons(work, message.house, message.sender.branch, message.today)
    known = [*coming, *materials.missed(work, message.sender, message.today)]
    fitting = [
        one for one in known if on in (None, one.session.held_on) and event in (None, one.session.event)
    ]
    past = (
        work.records.on_day(message.sender.branch, on, event) if on is not None and on < message.today else []
    )
    nothing_that_day = (
        following if on is not None and on >= message.today else next((Lesson(one, []) for one in past), None)
    )
    return next((one for one in fitting if one.materials), next(iter(fitting), nothing_that_day))


def _file(message: Message, work: Work, found: Sequence[Material]) -> Document | None:
    """A single file comes along: nobody has to log in for it."""
    (first, *others) = found
    if others or not first.sha256 or first.size > materials.FOR_A_CHAT:
        return None
    return Document(*materials.content(work, message.house, message.sender, first.id, message.today))


def _lectures(message: Message, work: Work) -> Reply:
    found = work.materials.lectures()[:LECTURES]
    if not found:
        return Reply("还没有微党课。")
    return Reply("\n".join(["微党课：", *(_line(message, one) for one in found)]))


@routes.on(
    Intent.ATTACH,
    title="给学习配材料",
    examples=("这是周五学习的材料",),
    audience=Audience.BRANCH,
    about="material",
)
def give(message: Message, work: Work) -> Reply:
    by, at = message.sender, message.at
    session = None if "activity" in message.slots else _target(message, work)
    url = str(message.slots.get("url", ""))
    if url:
        materials.give_link(work, by, session, url, str(message.slots.get("topic", "")), at)
    elif not materials.give_sent(work, by, session, at):
        return Reply("还没有收到文件。请先把文件发来，或者把链接和这句话一起发。")
    return Reply(_given(message, session), done="已放好")


def _target(message: Message, work: Work) -> Activity | EveryBranch:
    """Whoever keeps no branch's books speaks for the office: then it is for all branches."""
    session = _session(message, work)
    keeps_books = may_keep_books(message.sender, message.sender.branch, message.today)
    return (
        session
        if keeps_books or not may_take_over(message.sender)
        else EveryBranch(session.event, session.held_on)
    )


def _session(message: Message, work: Work) -> Activity:
    """The one that was named, else the next.

    Raises:
        NotFound: nothing of the kind is planned.
    """
    on, event = day_of(message), event_of(message)
    for one in materials.sessions(work, message.house, message.sender.branch, message.today):
        if on in (None, one.held_on) and event in (None, one.event):
            return one
    raise NotFound(wording.session(event or Event.FRIDAY_STUDY, on or message.today))


# ---------------------------------------------------------------------- the sentences


def _lines(message: Message, lesson: Lesson) -> str:
    topic = f"，主题：{lesson.session.topic}" if lesson.session.topic else ""
    return "\n".join(
        [
            f"{wording.what_and_when(lesson.session)}{topic}。材料：",
            *(_line(message, one) for one in lesson.materials),
        ]
    )


def _line(message: Message, one: Material) -> str:
    if not one.url and not one.sha256:
        return f"{quoted([one])}（正在保存，请稍后再看）"
    return (
        address(message.house, one)
        if one.title in one.url
        else f"{quoted([one])} {address(message.house, one)}"
    )


def _given(message: Message, to: Target) -> str:
    if to is None:
        return "已放进微党课，全院党员问“微党课有哪些”就能看到。"
    if isinstance(to, EveryBranch):
        which, on = f"各支部{wording.session(to.event, to.on)}", to.on
    else:
        which, on = wording.what_and_when(to), to.held_on
    if is_announced(message.house, on, message.at):
        return f"已放进{which}。会前的通知已经发过，党员问“学习材料”就能收到。"
    return f"已放进{which}。会前的通知里会写上，党员问“学习材料”也能收到。"


def _none(message: Message, lesson: Lesson | None) -> str:
    which = wording.what_and_when(lesson.session) if lesson is not None else "近期的学习"
    about = f"学的是“{lesson.session.topic}”，" if lesson is not None and lesson.session.topic else ""
    return f"{which}{about}还没有材料。可以问{whom.to_ask(message)}。"
