"""A parameter of a standard is declared once: a field that knows how it is read and how its change is told.

    class Study:
        makeup_within_days: int = named("补学期限", values.DAYS)

A field is called as the parameter is in the file; `key` is its name there where the program has a shorter one.
What a conference agreed on and people carry out, without the program, is `noted`: kept as it is written.
"""

from collections.abc import Callable, Mapping
from dataclasses import MISSING, dataclass, field, fields, replace
from typing import TYPE_CHECKING, Any, TypeVar

from bot.domain.document import TomlTable
from bot.domain.standard.values import Said, Value, plain, written

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

T = TypeVar("T")
R = TypeVar("R", bound="DataclassInstance")

Row = Mapping[str, object]
"""A table of the document, as it is written."""


@dataclass(frozen=True, slots=True)
class Words:
    """One value. `absent` is what holds where nothing is written; without it, what comes and goes is 新增 and 取消."""

    label: str
    say: Callable[[object], Said] = written
    absent: object = None
    changed: str = "{label}由{before}改为{after}"


def prose(label: str) -> Words:
    """A text too long to be told twice in one sentence."""
    return Words(label, plain, changed="{label}改为：{after}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Rows:
    """A list of tables, told apart by `key`. The labels of their places may name a row's title as {row}.

    `noun` goes before the title of one that comes or goes, `brief` after it, `more` after a new one. The title of a row
    that `heads` stands before a colon in all its changes.
    """

    places: "Places"
    title: Callable[[Row], str]
    key: str = "id"
    noun: str = ""
    brief: Callable[[Row], str] = lambda _: ""
    more: Callable[[Row], str] = lambda _: ""
    heads: bool = False


Places = Mapping[str, "Node"]
"""The places of a table by their names in the file."""

Node = Words | Rows | Places | Callable[[Row, Row], Places]
"""A function where the words depend on what stands there before and after."""


def filled(places: Places, **names: str) -> Places:
    """The places, with the names that their labels ask for in braces."""
    return {
        name: replace(words, label=words.label.format_map(names)) if isinstance(words, Words) else words
        for name, words in places.items()
    }


# ---------------------------------------------------------------------- fields


def parameter(
    read: Callable[[TomlTable, str], T], words: Node, *, key: str = "", default: Any = MISSING
) -> T:
    """A field of a record. With a default it need not stand in the file."""
    declared: T = field(default=default, metadata={"read": read, "words": words, "key": key})
    return declared


def named(label: str, sort: Value[T], *, key: str = "", default: object = MISSING) -> T:
    words = Words(label, sort.say, None if default is MISSING else default)
    return parameter(sort.read, words, key=key, default=default)


def noted(words: str | Words, sort: Value[Any] | None = None) -> object:
    if isinstance(words, str):
        words = Words(words, written if sort is None else sort.say)
    return parameter(lambda table, name: table.values[name], words, default=None)


def read(record: type[R], table: TomlTable, **known: object) -> R:
    """The record of a table; `known` are fields that could not be read without looking elsewhere."""
    given = dict(known)
    for one in fields(record):
        key = one.metadata.get("key") or one.name
        if one.name not in known and (one.default is MISSING or key in table):
            given[one.name] = one.metadata["read"](table, key)
    return record(**given)


def places(record: "type[DataclassInstance]") -> Places:
    """What the parameters of a record are called, by their names in the file."""
    return {one.metadata["key"] or one.name: one.metadata["words"] for one in fields(record) if one.metadata}


def in_words(record: "DataclassInstance", name: str) -> str:
    """The value of one field; empty where the standard is silent."""
    (words,) = (one.metadata["words"] for one in fields(record) if one.name == name)
    value = getattr(record, name)
    said: Said = "" if value is None else words.say(value)
    return said if isinstance(said, str) else "、".join(said)
