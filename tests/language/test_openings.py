"""A pattern that is tried only where it can begin finds what it found before [decision 129]."""

import pkgutil
import re
from importlib import import_module

import pytest

import bot.language
from bot.language.intents import Understanding
from bot.language.openings import ANYTHING, openings
from bot.language.phrase import many_ways
from bot.language.pruning import second_thoughts
from bot.language.text import misheard, synonyms
from bot.language.text.replacing import Replacements
from tests.language.corpus import collections, reader, roster, utterances

SAID = [one for name in collections() for one in utterances(name)][::4]


@pytest.mark.parametrize(
    ("source", "begins_with"),
    [
        ("请假|[去来]不了", "请去来"),
        ("(?<!不)(?:已经?)?签到", "已签"),
        ("^(?:我|)[0-9]*号", "我0-9号"),
        ("(?i:ok)|行", "oO行"),
        (r"\d+人|-", r"\d\-"),
        ("[^，]了", ANYTHING),
        (".了|好", ANYTHING),
        ("(?=了)|好", ANYTHING),
    ],
)
def test_what_a_pattern_can_begin_with(source: str, begins_with: str) -> None:
    assert openings(source) == begins_with


def test_every_long_pattern_finds_what_it_would_find_anywhere() -> None:
    kind = type(many_ways(""))
    modules = (
        import_module(one.name) for one in pkgutil.walk_packages(bot.language.__path__, "bot.language.")
    )
    patterns = {one for module in modules for one in vars(module).values() if type(one) is kind}
    speaker = roster().people[0]
    texts = [text for one in SAID for text in (one.text, reader().marked(one.text, speaker, one.at).text)]
    assert len(patterns) > 5
    for pattern in patterns:
        plain = re.compile(pattern.pattern, pattern.flags)
        for text in texts:
            assert [one.span() for one in pattern.finditer(text)] == [
                one.span() for one in plain.finditer(text)
            ]


def test_replacements_are_made_from_the_left_and_by_the_first_that_fits() -> None:
    each = Replacements([("签倒", "签到"), ("(?<=我)签.", "×"), ("倒了", "到了"), ("[请情]价", "请假")])
    assert each.made("我签倒了，他倒了，情价", lambda *_: False) == "我签到了，他到了，请假"
    assert each.made("情价，请价", lambda _text, start, _end: start == 0) == "情价，请假"


def test_slips_of_dictation_are_mended_as_by_one_pattern_of_them_all() -> None:
    slips = misheard._CONFUSIONS
    whole = re.compile("|".join(f"(?P<slip{at}>{heard})" for at, (heard, _) in enumerate(slips)))
    each, mended = Replacements(slips), 0
    in_their_own_words = ["".join(re.findall("[一-鿿，。]", heard)) for heard, _ in slips]
    for text in (*in_their_own_words, *(one.text for one in SAID)):
        meant = whole.sub(lambda found: slips[int(str(found.lastgroup)[4:])][1], text)
        assert each.made(text, lambda *_: False) == meant
        mended += meant != text
    assert mended > 100


def test_a_page_of_slips_is_not_read_again_for_each_of_them() -> None:
    read: list[str] = []

    def counted(words: str) -> Understanding:
        read.append(words)
        return reader().read(words, roster().people[0], SAID[0].at)

    second_thoughts.on_second_thoughts("1号通过，不对，2号通过", counted)
    assert read
    read.clear()
    second_thoughts.on_second_thoughts("1号通过，不对，" * 80 + "2号通过", counted)
    assert not read


def test_no_replacement_can_begin_with_anything() -> None:
    """One would have the others of its list looked up at every character."""
    for each in (misheard._VOICE, synonyms._KNOWN_WORDS):
        assert [heard.pattern for heard, _ in each._each if openings(heard.pattern) == ANYTHING] == []
