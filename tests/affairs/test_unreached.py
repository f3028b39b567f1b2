"""Where the bot may speak only to who has written to it, everybody is asked to, and the administrator sees who has not."""

from bot.affairs import checkup
from bot.affairs.house import House
from bot.chat import ENTERED, Address, Incoming
from bot.config import Settings
from bot.conversation.dispatch import Dispatcher
from bot.conversation.turn import Dialogue
from bot.domain.people import Role, Roster
from bot.ground.almanac import load_calendar
from bot.standards import shipped_standard
from bot.store import Store
from handlers import all_routes
from tests import make
from tests.conftest import StandingClock

HOUSE = House(shipped_standard(), load_calendar(), "机关党委", known_only=frozenset({"wecom"}))
WHOLE = "完整名单在机关党委的“今日”网页"
NOBODY = "还没有和助手说过话，通知发不到。请他们打开助手，随便说一句。"


async def test_who_has_not_written_is_asked_to_and_told_to_the_administrator(
    store: Store, clock: StandingClock
) -> None:
    everybody = make.roster(4)
    admin = make.person("万里云", "admin", roles=[Role.SYSADMIN])
    people = (*everybody.people, admin)
    store.run_now(lambda work: work.people.save(Roster(everybody.branches, people)))
    bot = Dispatcher(store, Dialogue(all_routes(), HOUSE), lambda: None)
    said = 0

    async def says(account: str, text: str = "", event: str = "") -> str:
        nonlocal said
        said += 1
        address = Address("wecom", account)
        incoming = Incoming(f"m{said}", address, clock(), text, event=event, once=not event)
        reply = await bot.answer(incoming, 30, lambda _reply: True)
        assert reply is not None
        return reply.text

    assert "请先回复一句话" in await says("m0", event=ENTERED)
    # make.roster() of the fixture has m0 … m9 on the roster
    counted = await says("admin", "本月应提醒多少，已达多少")
    assert counted.endswith(f"等10人{NOBODY}{WHOLE}。")
    for number in range(9):
        await says(f"m{number}", "收到")
    assert (await says("admin", "本月应提醒多少，已达多少")).endswith(f"\n党员9{NOBODY}")
    assert "请先回复一句话" not in await says("m0", event=ENTERED)
    await says("m9", "收到")
    assert NOBODY not in await says("admin", "本月应提醒多少，已达多少")
    await bot.finish()


async def test_in_a_group_it_is_said_why_nothing_arrives(store: Store, clock: StandingClock) -> None:
    """Names go to the asker alone, and he has never written to the bot: they follow when he does."""
    bot = Dispatcher(store, Dialogue(all_routes(), HOUSE), lambda: None)
    asked = Incoming("g1", Address("wecom", "m0", "wr1"), clock(), "谁没签到", once=True)
    reply = await bot.answer(asked, 30, lambda _reply: True)
    await bot.finish()

    assert reply is not None
    assert reply.text.endswith("名单已私信您。您还没有单独给我发过消息：请先发一句，才收得到。")


def test_the_doctor_says_where_the_rest_of_the_names_is(store: Store, url: str, clock: StandingClock) -> None:
    alone = {"enabled": True, "bot_id": "aib1", "bot_secret": "s"}
    server = {"public_url": "https://bot.example.gov.cn"}
    settings = Settings.model_validate({"database": {"url": url}, "wecom": alone, "server": server})
    (found,) = checkup._silent(settings, clock)
    assert found.cure.endswith(f"{WHOLE}（ https://bot.example.gov.cn/board#unreached ）")
