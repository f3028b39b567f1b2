"""Who asks the same twice gets the same words twice, and WeCom would take the second for a repetition [wecom 9]."""

import time
from collections import OrderedDict


class Repeats:
    """What this process has said lately, by its hash: under which key first, and when."""

    def __init__(self, within_s: float) -> None:
        self._within_s = within_s
        self._said: OrderedDict[int, tuple[str, float]] = OrderedDict()

    def is_one(self, user: str, words: str, key: str) -> bool:
        """Whether he got these words in another message."""
        now = time.monotonic()
        while self._said and next(iter(self._said.values()))[1] < now - self._within_s:
            self._said.popitem(last=False)
        first, _ = self._said.setdefault(hash((user, words)), (key, now))
        return first != key
