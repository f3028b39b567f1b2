"""通知支委和孙涛：…: somebody's own words are shown word for word with who gets them, and go to nobody twice in a row [decision 80, 151]."""

from collections.abc import Sequence
from dataclasses import replace

from bot import wording
from bot.affairs import notices_in_words
from bot.affairs.nudges import Nudge
from bot.chat import Reply
from bot.conversation import namesakes, put_off
from bot.conversation.behind import these
from bot.conversation.router import Message, Proposal
from bot.conversation.slots import day_of
from bot.conversation.who_owes import BY_THEIR_OFFICE, posts_told
from bot.domain.people import OFFICE_NAMES, Office, Person
from bot.language.exactly.addressees import BUT, MEMBERS, THE_SAME, circles_of, is_to_nobody_yet
from bot.language.exactly.addressing import INSPECTORS, PASSED_ON, TO
from bot.language.exactly.put_off import misread_then
from bot.language.exactly.those_meant import ON, WHO
from bot.language.intents import SAID, Slots
from bot.language.slots.nudging import ONLY, WORDS
from bot.store.work import Work

MOST_NAMES = 8
FIRST_SENT = "first_sent"
"""The slot with the day on which the same words went out before."""
_THOSE_WHO = {
    "probationary": "预备党员",
    "full": "正式党员",
    "make_up": "没补学的同志",
    "on_leave": "请假的同志",
    "away": "没到的同志",
}
"""Their names stand on the card alone: its title and its receipt may be read by a whole group [privacy 2]."""
TOO_FAR = f"通知只能定在{notices_in_words.FARTHEST.days}天以内，没有定。可以先给自己定个提醒，如“3月1日提醒我发通知”。"


def in_own_words(message: Message, work: Work) -> Reply | Proposal:
    words, circles = message.slots[WORDS], circles_of(message.slots)
    if is_to_nobody_yet(message.slots):
        return Reply("没有发：不知道“他们”是哪几位。请带上名字再说一遍，如“通知某某、某某：……”。")
    for name in (name for one in circles if one.get(TO) == PASSED_ON for name in one.get("names", ())):
        if len(namesakes.called_so(message, name)) > 1:
            return Reply(f"没有发：不止一位{name}。请带上支部，或用名册里的别名，再说一遍。")
    meant, called_so = _all_who_get_it(message, work, circles)
    whom, at = "和".join(called_so), put_off.wanted_at(message)
    if at > message.at + notices_in_words.FARTHEST:
        return Reply(TOO_FAR)
    found = notices_in_words.not_twice(work, message.house, message.sender, meant, at)
    if not found:
        nobody = (
            "这样就没有人要通知了，没有发。"
            if BUT in message.slots
            else "按登记没有这样的同志，没有发。也可以直接说名字，如“通知某某：……”。"
            if WHO in message.slots
            else "这几位不归您通知，没有发。请直接和本人说。"
        )
        twice = (
            "这条通知那天已经定好了，没有重复定。"
            if at > message.at
            else "这条通知今天已经发过，没有重复发。"
        )
        return Reply(twice if meant else nobody)
    is_passed_on = [one.get(TO) for one in circles] == [PASSED_ON]
    if message.confirmed:
        many = notices_in_words.send(work, message.house, message.sender, found, at)
        if at > message.at:
            return put_off_until(message, f"转告{whom}同志" if is_passed_on else f"通知{many}人：{whom}")
        if is_passed_on:
            return Reply(f"{'正在' if at_once(message) else '上班时间再'}转告{whom}同志。", done="已转告")
        return Reply(announced(message, whom, many), done="已通知")
    later = (
        [("发送时间", wording.moment(put_off.goes_at(message)))]
        if at > message.at or not at_once(message)
        else []
    )
    remarks = put_off.remarks(message, words) + _said_before(message, words)
    if is_passed_on:
        few = wording.people(_names(message, [one.person for one in meant]))  # A long title is cut.
        whole = [("名单", whom)] if few != whom else []
        return Proposal(f"转告{few}", (*whole, *later, ("内容", words)), message.slots, "\n".join(remarks))
    note = "\n".join([f"内容：{words}", *_remarks(message, circles), *remarks])
    spared = [("不发", wording.listed(message.slots[BUT]))] if BUT in message.slots else []
    listed = wording.listed(one.person.name for one in found[:MOST_NAMES]) + "等" * (len(found) > MOST_NAMES)
    who = [("名单", listed)] if WHO in message.slots else []
    return Proposal(f"通知{whom}", (("通知", f"{len(found)}人"), *who, *spared, *later), message.slots, note)


def _said_before(message: Message, words: str) -> list[str]:
    day = day_of(message, FIRST_SENT)
    word = day and misread_then(words, day, message.today)
    return [f"这是{wording.day(day)}的原话，请留意“{word}”现在还对不对。"] if day and word else []


def put_off_until(message: Message, deed: str) -> Reply:
    when = wording.moment(put_off.goes_at(message))
    return Reply(f"到时再{deed}。发送时间：{when}。不发了请说“取消这条通知”。", done="已定好")


def who_gets(message: Message, notice: Slots, work: Work) -> list[Person]:
    meant, _ = _all_who_get_it(replace(message, slots=notice), work, circles_of(notice))
    return [one.person for one in meant]


def _all_who_get_it(message: Message, work: Work, circles: Sequence[Slots]) -> tuple[list[Nudge], list[str]]:
    """Each once, and what the circles that bring somebody are called."""
    meant: dict[Person, Nudge] = {}
    called_so = []
    for circle in sorted(circles, key=lambda one: one.get(TO) == PASSED_ON):
        spared = () if circle.get(TO) == PASSED_ON and len(circles) > 1 else message.slots.get(BUT, ())
        of_it = replace(
            message, slots={**circle, WORDS: message.slots[WORDS], BUT: spared, SAID: message.said}
        )
        more = {
            one.person: one for one in but_the_spared(of_it, _nudges(of_it, work)) if one.person not in meant
        }
        called_so += [_name_of(of_it, list(more))] if more else []
        meant |= more
    return list(meant.values()), called_so


def _nudges(circle: Message, work: Work) -> list[Nudge]:
    words, by, to = circle.slots[WORDS], circle.sender, circle.slots.get(TO)
    if to == THE_SAME:
        return notices_in_words.to_the_same(work, by, words)
    if to == INSPECTORS:
        return notices_in_words.to_inspectors(work, by, words)
    if to == PASSED_ON:
        named = (namesakes.called_so(circle, name) for name in circle.slots.get("names", ()))
        return notices_in_words.passed_on(by, [one[0] for one in named if len(one) == 1], words)
    if to == MEMBERS:
        return notices_in_words.to_all_members(work, by, words, circle.today)
    if to is not None:
        return notices_in_words.to_members(by, _addressed(circle, work), words, circle.today)
    return notices_in_words.to_secretaries(work, by, words, circle.today, posts_told(circle))


def _names(circle: Message, people: Sequence[Person]) -> list[str]:
    known = circle.roster if circle.sender.roles else circle.roster.ever_in(circle.sender.branch)
    return [namesakes.told_apart(known, one) for one in people]


def _name_of(circle: Message, people: Sequence[Person]) -> str:
    to, only = circle.slots.get(TO), circle.slots.get(ONLY)
    if WHO in circle.slots:
        return _THOSE_WHO[circle.slots[WHO]]
    if to == INSPECTORS:
        return "各位检查员"
    if to == THE_SAME and len(people) > MOST_NAMES:
        return "原来那些同志"
    if to in (None, MEMBERS):
        branches = f"{these(only, circle.roster.branches)}的" if only else "各支部"
        return branches + ("全体党员" if to == MEMBERS else called(posts_told(circle)))
    if to == PASSED_ON:
        return wording.listed(_names(circle, people))
    if len(people) <= MOST_NAMES:
        return wording.listed(one.name for one in people)
    group = circle.slots.get("group")
    return f"{wording.group_name(group)}的同志" if group else "本支部同志"


def _remarks(message: Message, circles: Sequence[Slots]) -> list[str]:
    posts = [posts_told(replace(message, slots=one)) for one in circles if TO not in one]
    return [
        *dict.fromkeys(f"没有{called(one)}的支部发给书记。" for one in posts if Office.SECRETARY not in one)
    ]


def but_the_spared(message: Message, meant: Sequence[Nudge]) -> list[Nudge]:
    spared, only = message.slots.get(BUT, ()), message.slots.get(ONLY)
    meant = [one for one in meant if not only or one.person.branch in only]
    return [one for one in meant if {one.person.name, one.person.branch}.isdisjoint(spared)]


def _addressed(circle: Message, work: Work) -> list[Person]:
    slots, today = circle.slots, circle.today
    if WHO in slots:
        those = notices_in_words.those_who(
            work, circle.house, circle.sender, slots[WHO], day_of(circle, ON) or today
        )
        return [one for one in those if slots.get("group") in (None, one.group)]
    offices = BY_THEIR_OFFICE.get(slots[TO])
    return [
        one
        for one in circle.roster.members(circle.sender.branch, today)
        if offices is None or one.offices_on(today) & offices
        if slots.get("group") in (None, one.group) and one.name in slots.get("names", [one.name])
    ]


def called(posts: Sequence[Office]) -> str:
    return "和".join(OFFICE_NAMES[one] for one in posts)


def announced(message: Message, name: str, many: int) -> str:
    return f"{'正在通知' if at_once(message) else '上班时间再通知'}{many}人：{name}。"


def at_once(message: Message) -> bool:
    return message.house.window.allows(message.at, message.house.calendar)
