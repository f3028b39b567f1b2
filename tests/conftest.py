"""What tests share: stores on both data bases, and a clock that stands where it is put."""

import gc
import logging
import os
import secrets
import shutil
import socket
from collections.abc import Callable, Iterator
from contextlib import suppress
from ctypes.util import find_library
from datetime import datetime, timedelta
from pathlib import Path
from uuid import uuid4

import pytest
from hypothesis import settings

from benchmarks.cluster import Cluster, debians_programs, private_cluster
from bot.ground.fonts import find_font
from bot.store import Store
from bot.store.schema import upgrade
from tests import make

settings.register_profile("house", deadline=None, derandomize=True, max_examples=60)
settings.load_profile("house")

LACKING = "这台机器还缺：sudo apt-get install -y "
NEEDS: dict[str, tuple[str, Callable[[], object]]] = {
    "browser": ("chromium libatomic1", lambda: shutil.which("chromium") and find_library("atomic")),
    "font": ("fonts-wqy-microhei", find_font),
    "nginx": ("nginx-light openssl", lambda: shutil.which("nginx") and shutil.which("openssl")),
    "systemd": ("systemd", lambda: shutil.which("systemd-analyze")),
}
"""Marks of tests that need more than wheels: Debian's packages, and whether the machine has them."""


def pytest_xdist_auto_num_workers() -> int:
    """One more than there are processors: many tests wait for a browser, a lease or the disk."""
    return len(os.sched_getaffinity(0)) + 1


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Where CI runs every test runs; elsewhere the summary says which packages would let the others run."""
    for mark, (package, there) in NEEDS.items():
        marked = [item for item in items if item.get_closest_marker(mark)]
        if marked and "CI" not in os.environ and not there():
            lacking = pytest.mark.skip(reason=f"{LACKING}{package}")
            for item in marked:
                item.add_marker(lacking)


def pytest_collection_finish() -> None:
    """Modules, weights and thousands of tests stay to the end: the collector need not go through them again and again."""
    gc.freeze()
    gc.set_threshold(50_000, 20, 100)


def pytest_sessionfinish(session: pytest.Session) -> None:
    """A test skipped for any other reason is a test that nobody ran: it fails the run."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    skipped = reporter.stats.get("skipped", []) if reporter is not None else []
    if any(LACKING not in str(report.longrepr) for report in skipped):
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


@pytest.fixture(autouse=True)
def logging_as_it_was() -> Iterator[None]:
    """A command that is run within a test says where everything is logged, and how much of it."""
    root = logging.getLogger()
    level, handlers = root.level, root.handlers[:]
    yield
    root.setLevel(level)
    root.handlers[:] = handlers


BACK_ENDS = ("sqlite", "postgresql")


class StandingClock:
    """Shows the moment it was set to, until it is moved."""

    def __init__(self, moment: datetime) -> None:
        self.moment = moment

    def __call__(self) -> datetime:
        return self.moment

    def move(self, **by: float) -> None:
        self.moment += timedelta(**by)


@pytest.fixture
def clock() -> StandingClock:
    return StandingClock(make.NOON)


@pytest.fixture(scope="session")
def postgres() -> Iterator[Cluster]:
    """It need not survive a power cut."""
    with private_cluster(debians_programs()) as cluster:
        cluster.say("ALTER SYSTEM SET fsync = off")
        cluster.say("SELECT pg_reload_conf()")
        yield cluster


@pytest.fixture(scope="session")
def newest_schema(postgres: Cluster) -> str:
    """The name of a data base to be copied: migrating one takes longer than most tests."""
    upgrade(postgres.create("newest"))
    return "newest"


@pytest.fixture(scope="session")
def newest_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The same for SQLite."""
    file = tmp_path_factory.mktemp("newest") / "test.db"
    upgrade(f"sqlite:///{file}")
    return file


@pytest.fixture(params=BACK_ENDS)
def url(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """An empty data base at the newest schema, on each back end."""
    if request.param == "sqlite":
        shutil.copy(request.getfixturevalue("newest_file"), tmp_path / "test.db")
        yield f"sqlite:///{tmp_path / 'test.db'}"
    else:
        yield from _on_postgresql(request, like=request.getfixturevalue("newest_schema"))


@pytest.fixture(params=BACK_ENDS)
def bare_url(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """An empty data base without any schema, on each back end."""
    if request.param == "sqlite":
        yield f"sqlite:///{tmp_path / 'test.db'}"
    else:
        yield from _on_postgresql(request, like="template1")


def _on_postgresql(request: pytest.FixtureRequest, like: str) -> Iterator[str]:
    cluster: Cluster = request.getfixturevalue("postgres")
    name = f"t{uuid4().hex[:12]}"
    yield cluster.create(name, like)
    cluster.say(f"DROP DATABASE {name} WITH (FORCE)")


@pytest.fixture
def store(url: str, clock: StandingClock) -> Iterator[Store]:
    """A store with one branch of ten."""
    opened = Store.open(url, clock)
    opened.run_now(lambda work: work.people.save(make.roster()))
    yield opened
    opened.close()


@pytest.fixture(scope="session")
def unused_tcp_port_factory() -> Callable[[], int]:
    """Below those that the system gives to connections: of these, one may be taken before a process has started on it."""

    def free() -> int:
        while True:
            with socket.socket() as probe, suppress(OSError):
                probe.bind(("127.0.0.1", port := 20_000 + secrets.randbelow(12_000)))
                return port

    return free


@pytest.fixture
def unused_tcp_port(unused_tcp_port_factory: Callable[[], int]) -> int:
    return unused_tcp_port_factory()
