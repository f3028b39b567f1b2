"""嗯嗯嗯…, 帮我帮我…: a repeated group that can read the same words in two ways tries them all, and the bot stands still.

Sixty repetitions take microseconds or centuries, so this measures no speed: the alarm only tells which pattern it is.
"""

import importlib
import inspect
import pkgutil
import re
import signal
from collections.abc import Iterator, Mapping
from types import FrameType, ModuleType

import pytest

import bot.language
from bot.language.text import misheard

REPETITIONS, FOR_EVER = 60, 20
_REPEATS_A_GROUP = re.compile(r"\)(?:[*+]|\{\d*,)")
_POSSESSIVE_GROUP = re.compile(r"(?<!\\)\)(?:[*?+]|\{+[\d,]+\}+)\+")
_WORD = re.compile("[\u4e00-\u9fff\ue000-\uf8ff，。、 ]+")
MODULES = [one.name for one in pkgutil.walk_packages(bot.language.__path__, "bot.language.") if not one.ispkg]


def patterns_of(module: ModuleType) -> Iterator[tuple[str, re.Pattern[str]]]:
    for name, value in vars(module).items():
        each = (
            value.values() if isinstance(value, Mapping) else value if isinstance(value, tuple) else [value]
        )
        for one in each:
            if hasattr(one, "pattern") and _REPEATS_A_GROUP.search(one.pattern):
                yield name, one


def comes_to_an_end(pattern: re.Pattern[str], *, whole: bool, seconds: float = FOR_EVER) -> bool:
    """With each of its own words, said over and over, and then one that it does not know."""

    def give_up(_signal: int, _frame: FrameType | None) -> None:
        raise TimeoutError

    words = _WORD.findall(pattern.pattern)
    before = signal.signal(signal.SIGVTALRM, give_up)
    try:
        for word in {*(one for one in words if len(one) <= 4), *"".join(words)}:
            signal.setitimer(signal.ITIMER_VIRTUAL, seconds)
            (pattern.fullmatch if whole else pattern.search)(word * REPETITIONS + "龘")
    except TimeoutError:
        return False
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)
    return True


def test_two_ways_to_read_the_same_words_are_found() -> None:
    assert not comes_to_an_end(re.compile("(?:谢谢|谢)+"), whole=True, seconds=0.1)
    assert comes_to_an_end(re.compile("(?:多谢|谢)+"), whole=True)


@pytest.mark.parametrize("name", MODULES)
def test_no_repetition_makes_the_bot_stand_still(name: str) -> None:
    module = importlib.import_module(name)
    source = inspect.getsource(module)

    def is_matched_whole(called: str) -> bool:
        is_searched = re.search(rf"\b{called}\.(?:search|match|sub|split|find)|has\({called}\)", source)
        return f"{called}.fullmatch" in source or ("fullmatch" in source and not is_searched)

    endless = [
        called
        for called, one in patterns_of(module)
        if f"\n{called}" in source and not comes_to_an_end(one, whole=is_matched_whole(called))
    ]
    assert endless == []


def test_nor_does_one_in_a_slip_of_dictation() -> None:
    slips = [re.compile(heard) for heard, _ in misheard._CONFUSIONS if _REPEATS_A_GROUP.search(heard)]
    assert [one.pattern for one in slips if not comes_to_an_end(one, whole=False)] == []


def test_no_group_is_possessive() -> None:
    """Python 3.11.2, that of Debian 12, finds "ab" with (?:a(?!b))*+. It reads (?>(?:…)*) as all others do."""
    modules = [importlib.import_module(name) for name in MODULES]
    written = [(one.__name__, inspect.getsource(one)) for one in modules]
    built = [(name, pattern.pattern) for one in modules for name, pattern in patterns_of(one)]
    assert [name for name, text in written + built if _POSSESSIVE_GROUP.search(text)] == []
