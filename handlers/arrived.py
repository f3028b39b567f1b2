"""给李娜那话捎到没: what became of somebody's own word or reminder for a colleague. Nothing else that he was sent is told."""

from datetime import timedelta

from bot import wording
from bot.chat import Reply
from bot.conversation import set_aside, waiting
from bot.conversation.router import Message, Router
from bot.ground.clock import ZONE
from bot.language.exactly.arrived import ARRIVED
from bot.language.intents import Intent
from bot.store.promises import Promise
from bot.store.work import Work

routes = Router()

LATELY = timedelta(days=7)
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
    his = [
        one
        for one in promised
        if message.sender.name in one.reply.text and one.key.startswith(_ON_HIS_BEHALF)
    ]
    if not his:  # most reminders do not say who asked for them
        return Reply(
            f"最近{LATELY.days}天没有以您的名义发给{whom}的话。您确认过的提醒是照发的，看没看到我不知道。"
        )
    return Reply(_became_of(his[-1], whom))


def _became_of(promise: Promise, whom: str) -> str:
    when = (promise.settled_at or promise.not_before).astimezone(ZONE)
    at = f"{wording.day(when.date())}{when:%H:%M}"
    if promise.state == "sent":
        return f"{at}已经发给{whom}。看没看到，我这里不知道。"
    if promise.state in ("dead", "expired"):
        return f"没能发给{whom}，请直接和本人说。"
    return f"还没有送到{whom}那里，排在{at}发，发不到会再试。"
