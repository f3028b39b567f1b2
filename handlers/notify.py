"""催一下没签到的: who will be told is shown first, then each gets one line."""

from collections.abc import Sequence
from dataclasses import replace
from zlib import crc32

from bot import wording
from bot.affairs import announcements, leave_requests, nudges
from bot.affairs.nudges import Nudge
from bot.chat import Reply
from bot.conversation import put_off, which_problem
from bot.conversation.among import some_of
from bot.conversation.just_planned import last_plan
from bot.conversation.own_words import (
    MOST_NAMES,
    at_once,
    but_the_spared,
    called,
    in_own_words,
)
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.slots import day_of, event_of, its_season
from bot.conversation.who_owes import OF_MEMBERS, WHO_OWES, owed_and_by_whom, posts_told, time_owed
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.refusal import NotAllowed
from bot.language.context.readdressing import ON_LEAVE
from bot.language.exactly.addressees import BUT
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.its_note import only_points
from bot.language.intents import SHOWN_FIRST, Intent
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.slots.nudging import SEND_AT, WORDS
from bot.store.work import Work

routes = Router()


@routes.on(Intent.NOTIFY, title="催办", examples=("催一下没签到的",), audience=Audience.BRANCH)
def notify(message: Message, work: Work) -> Reply | Proposal | Question:
    answer = _notify(message, work)
    if isinstance(answer, Proposal) and SEND_AT in message.slots and WORDS not in answer.slots:
        day = wording.day(put_off.wanted_at(message).date())
        now = f"这类提醒不能定时，确认就发。想到时候再发，请取消，说“{day}提醒我发提醒”。"
        return replace(answer, note="\n".join(filter(None, [answer.note, now])))
    return answer


def _notify(message: Message, work: Work) -> Reply | Proposal | Question:
    if "names" in message.slots and only_points(message.slots.get(WORDS, "")) and not message.confirmed:
        return Question("对方看不到您前面说的话。请问要带什么话？确认后原样发出。", fills=WORDS)
    if WORDS in message.slots:
        to_them = "names" in message.slots and TO not in message.slots
        return in_own_words(
            replace(message, slots={**message.slots, TO: PASSED_ON}) if to_them else message, work
        )
    if message.slots.get(TO) == PASSED_ON:
        return _a_word_instead(message, work)
    if message.slots.get("what") == "dues" and not permissions.may_rank(message.sender):
        if "names" in message.slots:
            return _a_word_instead(message, work)
        if message.says(Cue.DUES_OF_ALL):
            return in_own_words(replace(message, slots={WORDS: _dues_are_due(message), TO: "all"}), work)
        return Reply("谁没交党费我这里不记。要带话可以说“转告某某：……”，确认后原样发出。")
    if message.slots.get("what") in ("check_in", "make_up") and message.says(Cue.TO_WHO_HAS_DONE):
        return Reply("没有发：我只能提醒还没办的同志。要发给大家，请说“通知大家：……”，冒号后面的话原样发出。")
    if message.slots.get("what") == "make_up" and message.says(Cue.TO_WHO_IS_TOO_LATE):
        return Reply("过了期限就不能再补学了，没有发。还来得及补的，可以说“催一下没补学的”。")
    if _is_of_nothing_owed(message):
        return Reply("要给各支部书记发通知，请这样说：“通知各支部：……”，冒号后面的话原样发出。")
    if _is_a_word_to_somebody(message):
        if "names" in message.slots:
            return _a_word_instead(message, work)
        return Reply("没有发。要给这位同志带话，请这样说：“转告某某：……”，冒号后面的话原样发出。")
    what, found = owed_and_by_whom(message, work)
    found = but_the_spared(message, found)
    if what == "event":
        return _of_a_meeting(message, work)
    if what not in WHO_OWES:
        return Reply(_only_these())
    is_a_word = what in ("item", "pledge") or (what == "make_up" and message.says(Cue.NOT_TO_FORGET))
    if not found and is_a_word and "names" in message.slots and not message.sender.roles:
        return _a_word_instead(message, work)
    if not found:
        return Reply(_nobody(message, what, work))
    matter = _matter(message, what, found[0])
    found = nudges.not_yet_sent(work, message.house, found, matter, message.at)
    if not found:
        return Reply(_told(message, 0))
    until = day_of(message, "until")
    found = [nudges.sooner(one, message.sender, until) if until else one for one in found]
    note = message.slots.get("note")
    if message.confirmed:
        found = [nudges.with_note(one, message.sender, note) if note else one for one in found]
        many = nudges.send(work, message.house, found, matter, message.at)
        return Reply(_told(message, many), done="已提醒")
    names = wording.listed(one.person.name for one in found[:MOST_NAMES])
    more = "等" if len(found) > MOST_NAMES else ""
    facts = (
        *([("时间", wording.stretch(*days))] if (days := time_owed(message, what)) else []),
        ("通知", f"{len(found)}人"),
        ("名单", f"{names}{more}"),
        *([("期限", f"{wording.day(until)}前")] if until else []),
        *([("附言", note)] if note else []),
        *([("发送时间", wording.moment(put_off.goes_at(message)))] if note and not at_once(message) else []),
    )
    slots = {**message.slots, "what": what, "names": [one.person.name for one in found]}
    words = [_as_they_get_it(what, found), *(put_off.remarks(message, note) if note else ())]
    return Proposal(f"提醒{_whom(message, what)}", facts, slots, "\n".join(words), correctable=False)


def _as_they_get_it(what: str, found: Sequence[Nudge]) -> str:
    """Of many that differ, the first."""
    are_alike = what != "leaders" and len({one.text for one in found}) == 1
    if are_alike or what in ("leaders", "extension", "objection"):
        return "\n".join(f"{name}：{text}。" for name, text in _words(found[:1] if are_alike else found))
    return f"每人收到的，如：{_words(found[:1])[0][1]}。"


@routes.on(Intent.NOTIFY, title="催批请假", about="leave")
def hurry(message: Message, work: Work) -> Reply | Proposal:
    """老陈怎么还不批，你催一下: once a day the request is put before him again."""
    is_shown = SHOWN_FIRST in message.slots and not message.confirmed
    with work.savepoint(keep=not is_shown):
        done = leave_requests.hurry(work, message.sender, message.at, which_problem.others_named(message))
    if done is None:
        return Reply("您没有等着批的请假。", aside=wording.IN_PRIVATE)
    approver, told = done
    if is_shown and told:
        return Proposal("催批请假", (("提醒", approver.name),), message.slots, correctable=False)
    again = "已再次提醒" if told else "今天已经提醒过"
    return Reply(
        f"{again}{wording.comrade(approver)}批您的请假，批了会告诉您。急的话请直接找他。",
        aside=wording.IN_PRIVATE,
    )


def _matter(message: Message, what: str, first: Nudge) -> str:
    """Of which one is reminded once a day: another meeting or month, a new term or other words, is another."""
    slots = message.slots
    which = {
        "branches": slots.get("event"),
        "check_in": first.text,
        "dues": time_owed(message, what),
    }
    its_own = which.get(what), slots.get("until"), *filter(None, [slots.get("note")])
    return f"{what}:{crc32(str(its_own).encode())}" if any(its_own) else what  # as the pages call it


def _nobody(message: Message, what: str, work: Work) -> str:
    ours = work.cases.of_branch(message.sender.branch) if what == "item" and not message.sender.roles else []
    if any(case.being_worked_on for case in ours):
        return "本支部还没提交的整改都在您名下，没有别人可催。要交给别人办，请说“1号交给某某”。"
    if what == "branches" and (season := its_season(message)) and message.today < season[0]:
        return f"没有发：{wording.day(season[0])}起才到召开的时间。要提前打招呼，请说“通知各支部：……”。"
    if what == "branches":
        return "没有发：该开的都已登记，不用提醒。"
    if what == "signature":
        return "没有发：问题清单都已签收，不用提醒。"
    if what == "application":
        return "没有发：各支部都已申报，或者现在不在申报期内。可以问“哪些支部没申报”。"
    if what in OF_MEMBERS and (names := message.slots.get("names")):
        return f"{wording.listed(names)}不在{_whom(message, what)}名单里，不用提醒。"
    some = some_of(message, message.sender.branch) if what in OF_MEMBERS else None
    if some is None and what in OF_MEMBERS and message.circle.group not in (None, message.sender.group):
        return "别的小组的同志，由支委或那个组的组长提醒，没有发。"
    if what == "item" and (names := message.slots.get("names")):
        return f"{wording.listed(names)}名下没有整改没交的，不用提醒。"
    return f"{some.called if some else ''}没有{_whom(message, what)}，不用提醒。"


def _whom(message: Message, what: str) -> str:
    """Of the branches: which meeting they owe, and who of them is told."""
    if what != "branches":
        return WHO_OWES[what]
    event = event_of(message)
    owed = f"没登记{EVENT_NAMES[event]}" if event else "没开齐会"
    return f"{owed}的支部{called(posts_told(message))}"


def _is_of_nothing_owed(message: Message) -> bool:
    """通知各支部书记到三楼来"""
    to_all = message.slots.get("branch") == ALL and permissions.may_rank(message.sender)
    unnamed = message.slots.get("what") == "event" and "event" not in message.slots
    return to_all and unnamed and message.says(Cue.ANNOUNCES)


def _is_a_word_to_somebody(message: Message) -> bool:
    """通知潘斌周三到我办公室: it is none of what he may owe."""
    others = [one for one in which_problem.people_named(message) if one.branch != message.sender.branch]
    unnamed = message.slots.get("what") == "event" and "event" not in message.slots
    return bool(others) and unnamed and message.says(Cue.ANNOUNCES)


def _of_a_meeting(message: Message, work: Work) -> Reply | Proposal | Question:
    """通知大家一下, of a meeting that is planned; 提醒陈立开小组会, of one that he still owes."""
    at, by, event = message.at, message.sender, event_of(message)
    if "names" in message.slots:
        return _to_hold(message, work, event)
    if "him" in message.slots:
        return Reply("请问提醒谁、提醒什么？例如“提醒于到补学”。")
    if (
        event is None
        and day_of(message) is None
        and message.says(Cue.URGES)
        and not message.says(Cue.TO_MEET)
    ):
        return Reply(_only_these())  # who urges wants something done, and no invitation sent
    just_planned = last_plan(message, work) if event is None and day_of(message) is None else None
    if just_planned is None and event is None and message.says(DeedCue.TO_THOSE_UNNAMED):
        return Reply("没有发：不知道是哪几位。请说“转告某某、某某：……”，或“通知大家：……”。")
    meeting = just_planned or announcements.meant(work, message.house, by, at, event, day_of(message))
    if meeting is None and event is not None and message.says(Cue.NOT_TO_WAIT):  # that day is the notice's
        meeting = announcements.meant(work, message.house, by, at, event)
    if meeting is None and not (by.offices or by.roles):
        raise NotAllowed("支部书记、支委或党小组长")
    if meeting is None:
        return Reply(_nothing_planned())
    name = wording.what_and_when(meeting)
    group = message.slots.get("group") or (by.group if message.says(Cue.OUR_GROUP) else None)
    group = group or (message.circle.group if message.says(Cue.TELLS_A_GROUP) else None)
    group = None if meeting.group else group
    but = message.slots.get(BUT, ())
    spared = {one.account for one in message.roster.members(by.branch, message.today) if one.name in but}
    spared |= announcements.on_leave(work, meeting, "pending") if ON_LEAVE in but else set()
    notice = announcements.Announcement(by, meeting, at, group=group, spared=spared)
    if message.confirmed:
        text = announcements.with_note(announcements.invitation(meeting), message.slots.get("note", ""))
        return Reply(
            f"{notice.send(work, message.house, text) or '没有需要通知的人'}：{name}。", done="已通知"
        )
    slots = {**message.slots, "event": meeting.event.value, "date": meeting.held_on.isoformat()}
    before = announcements.told(work, meeting)
    note = f"已经通知过{before}人，确认后再发一次。" if before else ""
    facts = (
        *([("范围", wording.group_name(group))] if group else []),
        ("通知", notice.how_many(work, message.house)),
        *([("不发", wording.listed(but))] if but else []),
        *([("附言", slots["note"])] if "note" in slots else []),
    )
    return Proposal(f"通知{name}", facts, slots, note, correctable=False)


def _dues_are_due(message: Message) -> str:
    until = day_of(message, "until")
    return f"请{f'在{wording.day_of_week(until)}前' if until else '及时'}交纳党费，已经交了的不用理会。"


def _to_hold(message: Message, work: Work, event: Event | None) -> Reply | Proposal | Question:
    """Who leads a group hears which meetings of it are not logged yet."""
    today, by = message.today, message.sender
    people = [message.roster.member_named(by.branch, name, today) for name in message.slots["names"]]
    event = Event.GROUP_MEETING if message.says(Cue.A_GROUPS_MEETING) else event
    found = nudges.owing_meetings(
        work, message.house, by, [one for one in people if one is not None], event, today
    )
    if not found:
        is_known = all(one and permissions.may_read_records(by, one, today) for one in people)
        return _a_word_instead(message, work, "没有欠着的签到、补学、整改和小组会。" if is_known else "")
    found = nudges.not_yet_sent(work, message.house, found, "meeting", message.at)
    if not found:
        return Reply(_told(message, 0))
    names, until = wording.listed(one.person.name for one in found), day_of(message, "until")
    found = [nudges.sooner(one, by, until) if until else one for one in found]
    if message.confirmed:
        return Reply(
            _told(message, nudges.send(work, message.house, found, "meeting", message.at)), done="已提醒"
        )
    return Proposal(f"提醒{names}", _words(found), message.slots, correctable=False)


def _words(found: Sequence[Nudge]) -> tuple[tuple[str, str], ...]:
    """What goes out in somebody's name he sees first."""
    return tuple(
        (one.person.name if found[1:] else "内容", one.text.partition("】")[2].replace("\n", "").rstrip("。"))
        for one in found
    )


def _only_these() -> str:
    return (
        "我能提醒没签到、没补学、没登记承诺践诺和整改没交的人，例如“催一下没签到的”。"
        "开会的通知请和会议一起说，例如“下周三下午三点开党课，通知大家”。"
    )


def _nothing_planned() -> str:
    return "还没有安排好的会可以通知。请先说哪天开什么会，例如“下周三下午三点开党课，通知大家”。"


def _a_word_instead(message: Message, work: Work, why: str = "") -> Reply | Proposal | Question:
    """No reminder of ours says it: his own words go out, or are asked for."""
    words = message.to_pass_on
    are_no_sentence = len(words) <= len("把党费交了吗") or message.says(DeedCue.ONLY_URGES_AT_LAST)
    if message.slots.get("what") == "dues" and are_no_sentence:
        words = f"请交{message.today.month}月党费"
    if words:
        kept = {name: message.slots[name] for name in ("names", SEND_AT) if name in message.slots}
        return in_own_words(replace(message, slots={**kept, TO: PASSED_ON, WORDS: words}), work)
    who = f"{wording.listed(message.slots['names'])}同志"
    return Question(
        f"{who}{why}要我带什么话？" if why else f"要给{who}带什么话？确认后原样发出。", fills=WORDS
    )


def _told(message: Message, many: int) -> str:
    if not many:
        return "今天已经提醒过，没有重复发。"
    return f"{'正在提醒' if at_once(message) else '上班时间再提醒'}{many}人。"
