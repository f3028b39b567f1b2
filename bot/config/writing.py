"""A configuration as text: the sections of a document, with values as TOML writes them."""

import json
from datetime import date

from bot.ground.exchange import Json


def toml_of(document: Json, head: str) -> str:
    """Sections in the order of the document; `head` becomes the comment above them."""
    comment = "".join(f"# {line}\n" for line in head.splitlines())
    return comment + "".join(_section(name, values) for name, values in document.items())


def _section(name: str, values: Json) -> str:
    return f"\n[{name}]\n" + "".join(f"{key} = {_value(value)}\n" for key, value in values.items())


def _value(value: object) -> str:
    """JSON writes text, numbers and truth as TOML does; days stand bare."""
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, (list, tuple)):
        return f"[{', '.join(map(_value, value))}]"
    return json.dumps(value, ensure_ascii=False)
