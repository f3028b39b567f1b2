"""What members see of a robot's message, and what the platform refuses to show them."""

import json
import re
from collections.abc import Mapping

from bot.ground.exchange import Json
from bot.lab.dingtalk.errors import Refused

MOST = 15_000
FILES = frozenset({"xlsx", "pdf", "zip", "rar", "doc", "docx"})
_ACTIONS = {f"sampleActionCard{n}": n for n in range(2, 6)}
FIELDS: Mapping[str, frozenset[str]] = {
    "sampleText": frozenset({"content"}),
    "sampleMarkdown": frozenset({"title", "text"}),
    "sampleImageMsg": frozenset({"photoURL"}),
    "sampleFile": frozenset({"mediaId", "fileName", "fileType"}),
    "sampleActionCard": frozenset({"title", "text", "singleTitle", "singleURL"}),
    **{
        kind: frozenset(
            {"title", "text"} | {f"action{what}{n}" for n in range(1, count + 1) for what in ("Title", "URL")}
        )
        for kind, count in _ACTIONS.items()
    },
}
_LINK = re.compile(r"\[([^\]]*)\]\(([^)]*)\)")
_NEW_LINE = re.compile(r" *\n *")


def checked(kind: object, parameters: object) -> dict[str, str]:
    """The fields of a message.

    Raises:
        Refused: an unknown kind, not a JSON string, too long, or other fields than this kind has.
    """
    if kind not in FIELDS:
        raise Refused("invalidParameter.msgKey.invalid")
    if not isinstance(parameters, str):
        raise Refused("invalidParameter.msgParam.invalid")
    if len(parameters.encode()) > MOST:
        raise Refused("invalidParameter.msgParam.tooLong")
    try:
        fields = json.loads(parameters)
    except ValueError:
        raise Refused("invalidParameter.msgParam.invalid") from None
    fine = isinstance(fields, dict) and set(fields) == FIELDS[str(kind)]
    if not fine or not all(isinstance(value, str) and value for value in fields.values()):
        raise Refused("invalidParameter.msgParam.invalid")
    if kind == "sampleFile" and fields["fileType"] not in FILES:
        raise Refused("invalidParameter.msgParam.invalid")
    return dict(fields)


def seen(kind: str, fields: Mapping[str, str]) -> tuple[str, list[tuple[str, str]]]:
    """The text as a phone shows it, and the buttons with where they lead."""
    if kind == "sampleText":
        return fields["content"], []
    text = fields.get("text", "")
    buttons = _LINK.findall(text)
    if kind == "sampleActionCard":
        buttons.append((fields["singleTitle"], fields["singleURL"]))
    buttons += [
        (fields[f"actionTitle{n}"], fields[f"actionURL{n}"]) for n in range(1, _ACTIONS.get(kind, 0) + 1)
    ]
    return _NEW_LINE.sub("\n", _LINK.sub("", text)).rstrip("\n"), buttons


def drawn(title: str, text: str, buttons: list[tuple[str, str]]) -> Json:
    """A card as the page draws it."""
    listed = [{"text": label, "key": key, "style": 1} for label, key in buttons]
    return {"main_title": {"title": title}, "sub_title_text": text, "button_list": listed}


def own_card(card: Json) -> Json:
    """A card from the unit's template, whose variables are title, text, button1, key1, …, done."""
    values = card.get("cardData", {}).get("cardParamMap", {})
    if any(not isinstance(value, str) or len(value.encode()) > 1024 for value in values.values()):
        raise Refused("param.cardDataInvalid")
    buttons = [(label, values.get(f"key{n}", "")) for n in range(1, 7) if (label := values.get(f"button{n}"))]
    return drawn(values.get("title", ""), _NEW_LINE.sub("\n", values.get("text", "")), buttons)
