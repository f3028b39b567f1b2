"""`fivestar` as a real process that can be killed and frozen, without seconds of loading for each of a hundred starts."""

import multiprocessing
import os
import signal
import time
from pathlib import Path

_FORKS = multiprocessing.get_context("forkserver")
_FORKS.set_forkserver_preload(["tests.loaded"])


def _run(words: list[str]) -> None:
    from tests.loaded import run  # loaded already there, and never here

    run(words)


class Running:
    def __init__(self, *words: str) -> None:
        self._process = _FORKS.Process(target=_run, args=(list(words),))
        self._process.start()
        assert self._process.pid is not None
        self.pid = self._process.pid

    def kill(self) -> None:
        self._process.kill()

    def terminate(self) -> None:
        self._process.terminate()

    def wait(self, seconds: float | None = None) -> int | None:
        """Its exit code; None while it runs."""
        self._process.join(seconds)
        return self._process.exitcode

    def freeze(self) -> None:
        """Returns once every thread of it stands still."""
        os.kill(self.pid, signal.SIGSTOP)
        threads = Path(f"/proc/{self.pid}/task")
        while any("\nState:\tT" not in one.read_text() for one in threads.glob("*/status")):
            time.sleep(0.001)

    def thaw(self) -> None:
        os.kill(self.pid, signal.SIGCONT)


class Serving(Running):
    def __init__(self, config: Path, role: str) -> None:
        super().__init__("serve", "--role", role, "--config", str(config))
