"""What somebody has sent waits as long as the unit lets messages go out."""

from datetime import datetime, time

from bot.affairs import announcements, nudges
from bot.affairs.house import House
from bot.chat import Address
from bot.domain.activity import Activity, Event
from bot.domain.window import Window
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.standards import shipped_standard
from bot.store import Store, Work
from tests import make

OPEN_LATE = House(shipped_standard(), load_calendar(), window=Window(closes=time(21, 0)))
EVENING = datetime.combine(make.FRIDAY, time(18, 30), ZONE)


def lapses(work: Work) -> list[datetime | None]:
    return [one.expires for one in work.promises.of(Address("wecom", "m8"))]


def test_a_notice_in_the_evening_lapses_when_the_hours_end(store: Store) -> None:
    def send(work: Work) -> None:
        member = work.people.roster().person("m8")
        assert member is not None
        nudges.send(work, OPEN_LATE, [nudges.Nudge(member, "请交笔记")], "notice:1", EVENING)

    store.run_now(send)

    assert store.read_now(lapses) == [EVENING.replace(hour=21, minute=0)]


def test_so_does_that_of_a_meeting_on_the_same_evening(store: Store) -> None:
    def announce(work: Work) -> None:
        secretary = work.people.roster().person("m0")
        assert secretary is not None
        meeting = Activity(make.BRANCH, Event.BRANCH_ASSEMBLY, make.FRIDAY)
        announcements.Announcement(secretary, meeting, EVENING).send(work, OPEN_LATE, "今晚七点半开会")

    store.run_now(announce)

    assert store.read_now(lapses) == [EVENING.replace(hour=21, minute=0)]
