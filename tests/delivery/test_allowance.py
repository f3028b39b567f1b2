"""The month's calls are counted as the platform counts them, so that the warning comes before the end."""

from pathlib import Path

from bot.chat import Address, Attachment, Limits
from bot.delivery.collector import Collector
from bot.domain.people import Role, Roster
from bot.ground.files import Files
from bot.store import Store
from tests import make
from tests.conftest import StandingClock
from tests.delivery.test_courier import Platform, courier, promise
from tests.platforms.dingtalk import met


def appoint(store: Store) -> None:
    admin, known = make.person("管理员", "admin", roles=[Role.SYSADMIN]), make.roster()
    store.run_now(lambda work: work.people.save(Roster(known.branches, (*known.people, admin))))


def warnings(store: Store) -> list[str]:
    return [
        one.reply.text for one in store.read_now(lambda work: work.promises.of(Address("wecom", "admin")))
    ]


async def test_messages_of_several_calls_do_not_leap_over_the_mark(
    store: Store, clock: StandingClock
) -> None:
    appoint(store)
    promise(store, 47)
    await courier(store, Platform(Limits(per_month=200, calls=lambda _reply: 3)), clock).round()
    (warning,) = warnings(store)
    assert "已用141次，达到平台每月200次的70%" in warning


async def test_to_fetch_a_photo_is_a_call_too(store: Store, clock: StandingClock, tmp_path: Path) -> None:
    appoint(store)
    async with met(monthly_calls=10) as one:
        photos = [Attachment("image", one.fake.keep("照片", b"PNG")) for _ in range(7)]
        store.run_now(lambda work: [work.evidence.add("dingtalk", "m0", photo) for photo in photos])
        sources, postmen = {"dingtalk": one.ours.source}, {"dingtalk": one.ours.postman}
        await Collector(store, sources, Files(tmp_path / "files"), clock, postmen).round()
    (warning,) = warnings(store)
    assert "已用7次" in warning
