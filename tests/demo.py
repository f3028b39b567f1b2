"""`fivestar demo` as a process of its own, for tests that meet it in a browser."""

import shutil
import time
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from playwright.sync_api import expect

from tests.serving import Running

ROOT = Path(__file__).parents[1]
CHROMIUM = shutil.which("chromium")
QUIET = [
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]
expect.set_options(timeout=30_000)  # what a page shows is tested, not how soon: other tests run beside


@contextmanager
def demo(folder: Path, port: int, at: str = "2026-12-09T10:00") -> Iterator[str]:
    """A running demo, on a Wednesday in the month in which the fourth quarter is inspected; its address.

    In a folder that was used before, its people go on from there at another time.
    """
    process = Running("demo", "--at", at, "--port", str(port), "--dir", str(folder))
    address = f"http://127.0.0.1:{port}/lab"
    try:
        for _ in range(600):
            try:
                with urllib.request.urlopen(address) as answer:
                    assert answer.status == 200
                break
            except OSError:
                time.sleep(0.1)
        yield address
    finally:
        process.terminate()
        assert process.wait(15) == 0
