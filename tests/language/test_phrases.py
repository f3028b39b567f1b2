"""Patterns are compiled when they are first looked for; here all of them are, so that none is found faulty on the way."""

import pkgutil
import re
from collections.abc import Iterator
from importlib import import_module

import bot.language
from bot.language.phrase import phrase


def _within(value: object) -> Iterator[object]:
    yield value
    if isinstance(value, dict):
        value = [*value, *value.values()]
    if isinstance(value, tuple | list | frozenset | set):
        for one in value:
            yield from _within(one)


def test_every_phrase_can_be_looked_for() -> None:
    found, kind = 0, type(phrase(""))
    for module in pkgutil.walk_packages(bot.language.__path__, "bot.language."):
        for name, value in vars(import_module(module.name)).items():
            for one in _within(value):
                if isinstance(one, kind):
                    found += 1
                    assert re.compile(one.pattern).groups >= 0, (module.name, name)
    assert found > 500


def test_a_phrase_is_a_pattern() -> None:
    late = phrase("(?P<name>张.)到了", re.IGNORECASE)
    assert late.flags & re.IGNORECASE
    assert late.groupindex == {"name": 1}
    found = late.search("张明到了")
    assert found is not None
    assert found["name"] == "张明"
    assert late.sub(r"\g<name>", "张明到了") == "张明"
