"""给李娜那话捎到没: what became of somebody's own word or reminder for a colleague. Nothing else that he was sent is told."""

from bot import wording
from bot.affairs import announcements, notices_in_words
from bot.affairs.notices_in_words import LATELY
from bot.chat import Reply
from bot.conversation import set_aside, waiting
from bot.conversation.router import Message, Router
from bot.conversation.spoken_of import receipt_of_the_last_sent, shown_before_the_notice
from bot.domain.people import Person
from bot.ground.clock import ZONE
from bot.language.context import replies
from bot.language.exactly.arrived import ANSWERED, ARRIVED, FOR_HIM, NOTICE_ARRIVED
from bot.language.intents import Intent
from bot.store.promises import Promise
from bot.store.work import Work

routes = Router()

FEW = 3
_ON_HIS_BEHALF = ("nudge:", "leave:")


@routes.on(Intent.QUERY_OWN, title="话带到没有", reads=True, about=ARRIVED, in_group=wording.IN_PRIVATE)
def arrived(message: Message, work: Work) -> Reply:
    person = message.roster.person(message.slots["account"]) or message.sender
    whom, cards = wording.comrade(person), (waiting.current(message, work), set_aside.card(message, work))
    unsent = next(
        (one for one in cards if one is not None and one.shown.startswith(f"转告{person.name}")), None
    )
    if unsent is not None:
        waits = unsent is cards[0] and unsent.expires_at > message.at
        return Reply(f"还没有发给{whom}：您还没有确认。{'' if waits else set_aside.HOW}")
    promised = work.promises.of(work.people.reach(person), message.at - LATELY)
    his = [one for one in promised if _is_on_his_behalf(one, message, person)]
    if not his:  # most reminders do not say who asked for them
        return Reply(
            f"最近{LATELY.days}天没有以您的名义发给{whom}的话。您确认过的提醒是照发的，看没看到我不知道。"
        )
    if not message.slots.get(ANSWERED):
        return Reply(_became_of(his[-1], whom))
    since = notices_in_words.received(work, message.sender, his[-1].not_before)
    answers = [one.reply.text for one in since if notices_in_words.is_from(one, person)]
    if answers:
        return Reply(answers[-1])
    return Reply(f"{_became_of(his[-1], whom)}对方还没有通过我回话；直接回给您的，我看不到。")


def _is_on_his_behalf(promise: Promise, message: Message, to: Person) -> bool:
    """His own words, his leave, or a reminder that bears his name; not the words of others that speak of him."""
    by, text = message.sender, promise.reply.text
    if promise.key.startswith(notices_in_words.OWN_WORDS):
        return notices_in_words.is_from(promise, by)
    bears_it = by.name in message.roster.without_longer_names(text.partition("附言：")[0], by.name)
    has_to_do_with_him = to.branch == by.branch or bool(by.roles or to.roles)
    return promise.key.startswith(_ON_HIS_BEHALF) and bears_it and has_to_do_with_him


def _became_of(promise: Promise, whom: str) -> str:
    when = (promise.settled_at or promise.not_before).astimezone(ZONE)
    at = f"{wording.day(when.date())}{when:%H:%M}"
    if promise.state == "sent":
        return f"{at}已经发给{whom}。看没看到，我这里不知道。"
    if promise.state in ("dead", "expired"):
        return f"没能发给{whom}，请直接和本人说。"
    return f"还没有送到{whom}那里，排在{at}发，发不到会再试。"


@routes.on(
    Intent.QUERY_OWN, title="通知送到没有", reads=True, about=NOTICE_ARRIVED, in_group=wording.IN_PRIVATE
)
def notice_arrived(message: Message, work: Work) -> Reply:
    """In numbers: who has read it is not known, and nobody is asked for a receipt."""
    cards = (waiting.current(message, work), set_aside.card(message, work))
    unsent = next((one for one in cards if one is not None and one.shown.startswith("通知")), None)
    if unsent is not None:
        return Reply(f"“{unsent.shown}”还没有发：您还没有确认。{'' if unsent is cards[0] else set_aside.HOW}")
    sent = notices_in_words.sent_last(work, message.sender, message.at - LATELY)
    last = receipt_of_the_last_sent(message, work)
    if replies.has_reminded(last):
        return Reply(f"您最近发的是提醒：{last.splitlines()[0]}谁看了、谁回了，我这里不知道。")
    meeting = announcements.meant(work, message.house, message.sender, message.at, None)
    is_newer = replies.has_planned(shown_before_the_notice(message, work))
    if meeting is not None and (sent is None or is_newer or wording.what_and_when(meeting) in last):
        return Reply(announcements.how_it_stands(work, message.house, meeting, message.today))
    if sent is None:
        return Reply(f"最近{LATELY.days}天您没有让我发过通知。")
    words, promised = sent
    if any(one.words == words for one in notices_in_words.not_out_yet(work, message.sender)):
        goes = wording.moment(promised[0].not_before.astimezone(ZONE))
        return Reply(f"通知“{words}”还没有发，定在{goes}发给{len(promised)}人。")
    return Reply(notices_in_words.how_it_fared(words, promised))


@routes.on(Intent.QUERY_OWN, title="给我的通知", reads=True, about=FOR_HIM, in_group=wording.IN_PRIVATE)
def notices_for_him(message: Message, work: Work) -> Reply:
    received = notices_in_words.received(work, message.sender, message.at - LATELY)
    also = "要开的会请问“最近有什么会”。"
    if not received:
        return Reply(f"最近{LATELY.days}天没有人通过我给您发通知或带话。{also}")
    head = (
        f"最近{LATELY.days}天给您的通知和带话{len(received)}条{f'，最近的{FEW}条' * (len(received) > FEW)}："
    )
    lines = (
        wording.day(one.not_before.astimezone(ZONE).date()) + " " + one.reply.text.replace("\n", "")
        for one in received[-FEW:]
    )
    return Reply("\n".join([head, *lines, also]))
