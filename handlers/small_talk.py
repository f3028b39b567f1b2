"""What records nothing: a greeting, thanks, a sigh, a call for a human. Everybody gets an answer that fits [talk 17]."""

from collections.abc import Callable
from datetime import date, datetime

from bot import wording
from bot.affairs import leave, problems
from bot.affairs.study import is_study_day
from bot.chat import NOTHING, WELCOME, Button, Card, Reply
from bot.conversation import less_leave, quoting, whom
from bot.conversation.about_himself import NOT_THERE
from bot.conversation.by_themselves import NOTED
from bot.conversation.just_said import JUST
from bot.conversation.missed import keep_as_missed
from bot.conversation.one_sentence import SENTENCES
from bot.conversation.own_record import Revocable, last_meeting, last_own
from bot.conversation.router import Message, Proposal, Router
from bot.conversation.slots import day_of, event_of
from bot.conversation.spoken_of import shown_before_the_notice
from bot.conversation.useful import useful_now
from bot.domain.activity import COUNTED, EVENT_NAMES, THERE, Activity, Event, due_people
from bot.language.context.tone import Tone
from bot.language.intents import SAID, Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()

_WHOM_TO_ASK = "联系人已私信给您。"


@routes.on(Intent.OTHER, title="其他")
def small_talk(message: Message, work: Work) -> Reply | Proposal:
    if message.slots.get("kind") != "none of these":  # then the words are those that were not understood
        if message.says(Cue.NOTICE_READ):
            work.audit.note("notice_acknowledged", f"member:{message.sender.account}")
            return Reply("好的，已记录。")
        if message.says(Cue.NONE_OF_THESE):
            return _help_to_say_it(message, work)
    return _ANSWERS.get(message.slots.get("kind", ""), _by_its_tone)(message, work)


def _by_its_tone(message: Message, work: Work) -> Reply | Proposal:
    tone = message.particulars.tone
    if tone is Tone.POLITE:
        return NOTHING
    if tone is Tone.WISHES:
        return _wish_back(message, work)
    if tone is Tone.CONTENT:
        return NOTHING if message.address.chat else Reply("好的。")
    if tone is Tone.THANKS:
        return _welcome(message, work)
    if tone is Tone.DENIES:
        return Reply(_noted(last_own(message, work)))
    quoted = quoting.if_asked(message, work)
    if quoted is not None:
        return quoted
    if tone in _NOT_LOGGED:
        own = last_own(message, work, JUST)
        if own is None:
            return Reply(_NOT_LOGGED[tone])
        # 没有登记 would be understood of that
        return _take_back(message, work) if message.particulars.is_brief else Reply(_noted(own))
    if tone is Tone.EXCUSES:
        return Reply("知道了，这句话没有登记。要请假，请说上哪一天，如“周五的学习请假，要开庭”。")
    keep_as_missed(message, work)
    if tone is Tone.ASKS and not message.address.chat:
        return Reply(f"这个我不知道，可以问{whom.to_ask(message)}。")
    examples = "".join(f"“{hint.says}”" for hint in useful_now(message, work))
    return Reply(f"没有听懂，您说的没有登记。可以这样说：{examples}；或回复“帮助”。")


_NOT_LOGGED = {
    Tone.FORWARDED: "收到。转发和引用的内容不登记；要登记或安排，请用自己的话直接说。",
    Tone.SUPPOSES: "好的，没有登记。要登记时直接说就行。",
    Tone.PRAISES: "谢谢您的感想，没有登记。要登记参加，可以说“今天学习已参加”。",
}
"""Why some words are understood and yet change nothing."""


def _greet(message: Message, work: Work) -> Reply:
    if message.address.chat:  # what is useful to one person is not for all to read
        return Reply(f"{_time_of_day(message.at)}，有事直接说就行。")
    hint = useful_now(message, work)[0]
    return Reply(f"{wording.comrade(message.sender)}，{_time_of_day(message.at)}。{hint}")


def _welcome(message: Message, work: Work) -> Reply:
    del message, work
    return WELCOME


def _wish_back(message: Message, work: Work) -> Reply:
    del work
    return NOTHING if message.address.chat else Reply("谢谢，也祝您一切顺利。")


def _name_people(message: Message, work: Work) -> Reply:
    del work
    members = message.roster.members(message.sender.branch, message.today)
    if named := [one for one in members if message.particulars.names(one.name) and one != message.sender]:
        return Reply(f"我这里没有电话号码，{wording.comrade(named[0])}在通讯录里能找到。")
    if (
        "branch" in message.slots
        and not message.says(DeedCue.WANTS_TO_REACH_HIM)
        and (known := whom.secretary(message))
    ):
        return Reply(f"{message.slots['branch']}书记是{known}同志。")
    people = f"可以直接找{whom.to_ask(message)}，通讯录里都有。"
    if message.says(Cue.IS_IT_HUMAN):
        return Reply(f"不是真人，我是自动回复的助手。{people}", aside=_WHOM_TO_ASK)
    return Reply(f"{people}我是自动回复的助手。", aside=_WHOM_TO_ASK)


def _only_a_remark(message: Message, work: Work) -> Reply:
    """Kept like what was not understood: it may be the unit's own way of saying something."""
    keep_as_missed(message, work)
    return Reply("知道了，这句话没有登记。要办事直接说就行。")


def _expect(message: Message, work: Work) -> Reply:
    """Being late is not recorded; the secretary is told where that is asked for, and who relies on it must know."""
    if message.address.chat:
        return Reply("知道了，路上注意安全。")
    on, event = day_of(message) or message.today, event_of(message)
    if on <= message.today and _is_there(message, work):
        return Reply("知道了。您今天已经签到，不用再说。")
    at_which = (wording.session(event, on) if event else wording.day(on)) if on > message.today else ""
    here = "还没有给您签到，到了说“签到”就行。" if not at_which and _is_on(message, work) else ""
    here += "整场来不了的，请说“今天请假”。" * bool(here and message.particulars.may_miss_it)
    noted = f"{at_which}晚到按到会计算。" if at_which else f"路上注意安全。{here}"
    secretary = message.roster.person(message.slots.get("to", ""))
    secretary = secretary or message.roster.secretary(message.sender.branch, message.today)
    if secretary is None or secretary == message.sender:
        return Reply(f"知道了，{noted}")
    if message.says(Cue.TELL_HIM):
        by = f"约{wording.duration(message.slots['minutes'])}" if "minutes" in message.slots else "一会儿"
        told = Reply(f"{wording.comrade(message.sender)}让我转告：{at_which}会晚到{by}。")
        work.promises.add(f"late:{message.id}", work.people.reach(secretary), told, urgent=True)
        return Reply(f"已转告{wording.comrade(secretary)}，{noted}")
    return Reply(f"知道了，{noted}要让{secretary.name}知道，说“跟书记说一声”就行。")


def _let_go(message: Message, work: Work) -> Reply:
    """To leave early changes no record, and nobody is told of it."""
    secretary = whom.secretary(message)
    tell = f"走之前请跟{secretary}说一声，也可以让我转告。" if secretary else ""
    stays = "您的签到还在，不受影响。" if _is_there(message, work) else ""
    no_leave = "早走按到会登记，不用请假。" if message.says(Cue.LEAVE) else ""
    return Reply(f"知道了。{no_leave}{stays}{tell}")


def _bear(message: Message, work: Work) -> Reply:
    """Facts that help who is annoyed: reminders can be stopped, and there are people to talk to."""
    del work
    return Reply(
        f"给您添麻烦了。不想收提醒，说“今天别再提醒我”，日常提醒就不发了。有意见可以直接找人说：{whom.to_ask(message)}。",
        aside="给您添麻烦了，联系人已私信给您。",
    )


def _simplify(message: Message, work: Work) -> Reply:
    """Three things to tap: nobody has to read much, or to type."""
    first = "签到" if _is_on(message, work) and not _is_there(message, work) else "最近有什么会"
    sentences = (first, "我的记录", "找书记")
    return Reply(
        text=f"不用打字，按一下就行：{''.join(f'“{words}”' for words in sentences)}。也可以用手机输入法的语音说。",
        card=Card(
            task_id=f"simple-{message.sender.account}-{message.at:%Y%m%d%H%M%S%f}",
            title="按一下就行",
            subtitle="也可以用手机输入法的语音说。",
            buttons=tuple(Button(words, f"say:{words}", says=words) for words in sentences),
        ),
    )


def _help_to_say_it(message: Message, work: Work) -> Reply:
    """Nothing that was offered was meant: what can be tried, and who is there."""
    if message.slots.get(SAID):
        keep_as_missed(message, work)
    hint = useful_now(message, work)[0]
    return Reply(
        f"好的，没有登记。换个说法再试试，如“{hint.says}”；也可以直接问{whom.to_ask(message)}。",
        aside="好的，没有登记。换个说法再试试就行。",
    )


def _take_back(message: Message, work: Work) -> Reply | Proposal:
    """点错了, 我还没到: what was recorded last is offered to be taken back, never denied."""
    own = last_own(message, work)
    if (
        own is not None
        and message.at - own.at > JUST
        and shown_before_the_notice(message, work).startswith(_noted(own))
    ):
        return Reply("没关系，刚才那句没有登记。")
    if own is not None:
        slots = {"event": own.event, "date": own.on} if own.event else {}
        return Proposal(
            f"撤销{own.name}",
            (("时间", _recorded(own.at, message)),),
            slots,
            intent=Intent.REVOKE,
            correctable=False,
        )
    logged = _logged_by_others(message, work)
    return Reply(_have_it_corrected(logged, whom.secretary(message)) if logged else _noted(None))


def _was_not_there(message: Message, work: Work) -> Reply:
    del work
    day, secretary = wording.day(day_of(message) or message.today), whom.secretary(message)
    how = (
        f"请找{secretary}更正，也可以说“转告书记：{day}我没有参加，请更正”"
        if secretary
        else f"请直接说“更正{day}的记录，我请假”"
    )
    return Reply(f"{day}登记的是您到会，这句话没有改动它。{how}。", aside=wording.IN_PRIVATE)


def _no_leave_needed(message: Message, work: Work) -> Reply | Proposal:
    """我还是来学习: the leave that stands is offered to be taken back."""
    on = date.fromisoformat(message.slots["date"])
    one = leave.standing(work, message.sender, on, on)[0]
    return less_leave.shown(message, one, on) or less_leave.whole(one, on)


def _leave_stays(message: Message, work: Work) -> Reply:
    """下午的学习我还是能去的, where the leave is of the morning's lecture."""
    on = date.fromisoformat(message.slots["date"])
    one = leave.standing(work, message.sender, on, on)[0]
    return Reply(f"好的。您提的只是{wording.leave(one)}，别的照常参加就行。", aside="好的。")


def _ask_what(message: Message, work: Work) -> Reply:
    """不对, said of the meeting that was just logged."""
    record = last_meeting(message, work)
    if record is None:
        own = last_own(message, work)
        return Reply(
            f"您刚才办的是{own.name}。不对的话，请回复“撤销”，再重新说一遍。" if own else _noted(None)
        )
    counts = f"应到{record.due}人，实到{record.present}人"
    return Reply(
        f"刚才登记的是{wording.what_and_when(record)}：{counts}。哪里不对，直接说正确的就行，如“改成实到8人”“是昨天开的”；"
        "整条不要了，请说“撤销”。"
    )


def _leave_open(message: Message, work: Work) -> Reply:
    """拿来我看看再说: nothing is decided, and whoever has to bring something must be told by him."""
    case = work.cases.get(str(message.slots["item"]))
    if case is None:
        return Reply("好的，先不决定。")
    keepers = problems.keepers(message.roster, case.item.branch, message.today)
    tell = f"要补充什么，请直接告诉{wording.comrade(keepers[0])}。" if keepers else ""
    return Reply(f"好的，{problems.label(case.item)}先不决定，还等您的话。{tell}", aside="好的，先不决定。")


def _not_held(message: Message, work: Work) -> Reply:
    """What follows from it, and who can do something about it."""
    on, event = date.fromisoformat(message.slots["date"]), Event(message.slots["event"])
    what = wording.session(event, on)
    if any(one.due is not None for one in work.records.on_day(message.sender.branch, on, event)):
        return Reply(
            f"{what}有登记，没有改动。登错了的，请书记说“撤销{wording.day(on)}的{EVENT_NAMES[event]}”。"
        )
    return Reply(
        f"知道了。{what}没有开，就不用登记；少了次数的按标准计分。有正当理由的，请向{whom.office(message)}说明。"
    )


def _by_when(message: Message, _work: Work) -> Reply:
    """The terms that the last answer named, once more."""
    return Reply(message.slots["terms"] or "您问的是哪件事的期限？可以说“补学最晚到哪天”“整改哪天到期”。")


def _nothing_more(says: str) -> Callable[[Message, Work], Reply]:
    """还有呢, 为什么 after an answer that was whole: no other matter is told instead."""
    return lambda _message, _work: Reply(says)


_ANSWERS: dict[str, Callable[[Message, Work], Reply | Proposal]] = {
    "greeting": _greet,
    "thanks": _welcome,
    "wish": _wish_back,
    "human": _name_people,
    "late": _expect,
    "early": _let_go,
    "complaint": _bear,
    "simpler": _simplify,
    "none of these": _help_to_say_it,
    "mistake": _take_back,
    NOT_THERE: _was_not_there,
    "wrong": _ask_what,
    "can come": _no_leave_needed,
    "not on leave": _leave_stays,
    "remark": _only_a_remark,
    "left open": _leave_open,
    "not held": _not_held,
    "by when": _by_when,
    NOTED: lambda message, _work: Reply(message.slots["says"]),
    **{kind: _nothing_more(says) for kind, says in SENTENCES.items()},
}


# ---------------------------------------------------------------------- facts


def _is_there(message: Message, work: Work) -> bool:
    marks = work.records.attended(message.sender.account, message.today, message.today)
    return any(mark.presence in THERE for _, mark in marks)


def _logged_by_others(message: Message, work: Work) -> Activity | None:
    """A meeting of today that somebody else wrote down, where this person counts as having come."""
    branch, today = message.sender.branch, message.today
    return next(
        (
            held
            for held in work.records.on_day(branch, today)
            if held.state in COUNTED
            and work.records.attendance_of(held.id, message.sender.account) is None
            and message.sender in due_people(message.roster, held.event, branch, today, held.group)
        ),
        None,
    )


def _is_on(message: Message, work: Work) -> bool:
    """Whether there is something today to check in to."""
    branch, today = message.sender.branch, message.today
    return is_study_day(work, message.house.calendar, branch, today) or bool(
        work.records.on_day(branch, today)
    )


# ---------------------------------------------------------------------- the sentences


def _noted(own: Revocable | None) -> str:
    """Who recorded something before may take 没有登记 for that."""
    return "知道了，没有登记。" if own is None else "知道了，这句话没有登记。"


def _recorded(at: datetime, message: Message) -> str:
    day = "" if at.date() == message.today else wording.day(at.date())
    return f"{day}{wording.clock_time(at)}登记"


def _have_it_corrected(session: Activity, secretary: str) -> str:
    return (
        f"{wording.what_and_when(session)}已由支部登记。您没有到的话，请告诉{secretary or '登记的同志'}更正。"
    )


def _time_of_day(at: datetime) -> str:
    return next(words for until, words in _HELLO if at.hour < until)


_HELLO = ((11, "上午好"), (13, "中午好"), (18, "下午好"), (24, "晚上好"))
