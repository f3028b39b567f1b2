"""取消这条通知; 改成周二发: a notice that still waits for its hour [decision 140]."""

from bot import wording
from bot.affairs import notices_in_words
from bot.affairs.notices_in_words import Promised
from bot.chat import Reply
from bot.conversation import put_off
from bot.conversation.own_words import MOST_NAMES, TOO_FAR, announced, put_off_until
from bot.conversation.router import Message, Proposal, Question, Router
from bot.language.exactly.put_off import CALLS_OFF, NOT_OUT
from bot.language.intents import Choice, Intent
from bot.store.work import Work

routes = Router()

CHOICES, A_GLIMPSE = 4, 8


@routes.on(Intent.NOTIFY, title="还没发的通知", about=NOT_OUT, in_group=wording.IN_PRIVATE)
def not_out_yet(message: Message, work: Work) -> Reply | Proposal | Question:
    """It is called off at once: a card for that would take 不发了 for a no."""
    his = notices_in_words.not_out_yet(work, message.sender)
    meant = [one for one in his if one.matter in message.slots[put_off.MATTERS]]
    if not meant:
        return Reply("这条通知已经发出，撤不回了。要更正，请把新的话再发一次。")
    if message.slots.keys().isdisjoint((put_off.MOVES, put_off.DROPS)):
        say = "请再说一次" if message.slots.get(put_off.ONCE_MORE) else "请说"
        how = f"不发了{say}“{CALLS_OFF}”，改时间请说“改成周二发”；要改内容或人，请先取消，再重新说一遍。"
        last = notices_in_words.sent_last(work, message.sender, message.at - notices_in_words.LATELY)
        is_out = last is not None and all(one.words != last[0] for one in his)
        gone = [f"“{last[0]}”已经发出，撤不回，也改不了。"] if last is not None and is_out else []
        return Reply("\n".join([*gone, "还没有发的通知，没有改动，到时照发：", *map(_line, meant), how]))
    if len(meant) > 1:
        choices = (
            Choice(f"{wording.day(one.goes.date())}{one.words[:A_GLIMPSE]}", {put_off.MATTERS: [one.matter]})
            for one in meant[-CHOICES:]
        )
        return Question(f"有{len(meant)}条通知还没有发，请问是哪一条？", tuple(choices))
    if put_off.DROPS in message.slots:
        notices_in_words.call_off(work, meant[0])
        return Reply(f"已取消，这条通知不发了：{_line(meant[0])}", done="已取消")
    return _moved(message, work, meant[0])


def _moved(message: Message, work: Work, notice: Promised) -> Reply | Proposal:
    at, goes = put_off.wanted_at(message), put_off.goes_at(message)
    if at > message.at + notices_in_words.FARTHEST:
        return Reply(TOO_FAR)
    if goes == notice.goes:
        return Reply(
            f"没有改：上班时间以外不发消息。这一条照旧：{_line(notice)}"
            if at != goes
            else f"已经是这个时间了：{_line(notice)}"
        )
    with work.savepoint(keep=False):
        many = notices_in_words.move(work, message.house, message.sender, notice, at)
    if not many:
        return Reply(
            f"没有改：同样的话{wording.day(goes.date())}已经发过，或已经定好了。这一条照旧：{_line(notice)}"
        )
    if not message.confirmed:
        facts = (
            ("原定", wording.moment(notice.goes)),
            ("改为", "现在" if goes == message.at else wording.moment(goes)),
        )
        note = "\n".join([f"内容：{notice.words}", *put_off.remarks(message, notice.words)])
        return Proposal("改通知的发送时间", facts, message.slots, note, correctable=False)
    notices_in_words.move(work, message.house, message.sender, notice, at)
    people = notices_in_words.those_of(work, notice)
    whom = wording.listed(one.name for one in people) if len(people) <= MOST_NAMES else "原来那些同志"
    if at > message.at:
        return put_off_until(message, f"通知{many}人：{whom}")
    return Reply(announced(message, whom, many), done="已通知")


def _line(notice: Promised) -> str:
    return f"“{notice.words}”，定在{wording.moment(notice.goes)}发给{len(notice.promised)}人。"
