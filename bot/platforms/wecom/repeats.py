"""Who asks the same twice gets the same words twice, and WeCom would take the second for a repetition [wecom 9]."""

import time
from collections import OrderedDict


class Repeats:
    """What this process has said lately, by its hash: under which keys, and when last."""

    def __init__(self, within_s: float) -> None:
        self._within_s = within_s
        self._said: OrderedDict[int, tuple[list[str], float]] = OrderedDict()

    def before(self, user: str, words: str, key: str) -> int:
        """In how many other messages he got these words."""
        now = time.monotonic()
        while self._said and next(iter(self._said.values()))[1] < now - self._within_s:
            self._said.popitem(last=False)
        keys, _ = self._said.pop(hash((user, words)), ([], now))
        keys = keys if key in keys else [*keys, key]
        self._said[hash((user, words))] = keys, now
        return keys.index(key)
