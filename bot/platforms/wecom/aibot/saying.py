"""A reply as the bodies of messages [wecom 20]. All text is markdown there, and nobody's words may act as it."""

import base64
import re

from bot.chat import Address, Reply, split_bytes
from bot.ground.exchange import Json
from bot.platforms.neutral import neutral
from bot.platforms.wecom.cards import task_id, template_card, words_before

TEXT_BYTES = 20_480
_ADDRESS = re.compile(r"(https?://[^\s，。；）]+)")
_ACTS = str.maketrans({"*": "＊", "`": "｀", "_": "＿", "~": "～", "|": "｜", "<": "＜", "\\": "＼"})
_BEGINS = re.compile(r"^(?:#{1,6}(?= )|>+|=+$|-{3,}$|[-+](?= )|\d{1,9}[.)](?= ))", re.MULTILINE)
_WIDE = str.maketrans({"#": "＃", ">": "＞", "=": "＝", "-": "－", "+": "＋", ".": "．", ")": "）"})
_INDENT = re.compile(r"^ +", re.MULTILINE)


def markdown(text: str) -> str:
    """Markdown that reads exactly as the text does: signs that would act become wide, lines end where they end."""
    text = _BEGINS.sub(lambda sign: sign[0].translate(_WIDE), neutral(text))
    text = _INDENT.sub(lambda blanks: "　" * (len(blanks[0]) // 2 or 1), text)
    parts = _ADDRESS.split(text)  # addresses stay what they are
    parts[::2] = [part.translate(_ACTS) for part in parts[::2]]
    return "".join(parts).replace("\n", "  \n")


def markdowns(text: str) -> list[str]:
    """The text in as many pieces as it takes."""
    return [piece for piece in split_bytes(markdown(text), TEXT_BYTES) if piece]


def _messages(text: str) -> list[Json]:
    return [{"msgtype": "markdown", "markdown": {"content": piece}} for piece in markdowns(text)]


def rendered(reply: Reply) -> Json:
    """The messages of a reply: its card, or else its text; the text for where the card is refused; a picture or file."""
    twin = _messages(reply.text)
    document: Json = {"messages": twin, "twin": []}
    if reply.card is not None:
        card = {"msgtype": "template_card", "template_card": template_card(reply.card)}
        document = {"messages": [*_messages(words_before(reply.card, reply.text)), card], "twin": twin}
    carried = reply.picture or reply.document
    if carried is not None:
        kind = "image" if reply.picture is not None else "file"
        data = base64.b64encode(carried.data).decode()
        document["media"] = {"kind": kind, "name": carried.name, "data": data}
    return document


def stream(number: str, text: str, *, finish: bool = True) -> Json:
    """A text that may still change until it is finished."""
    return {"msgtype": "stream", "stream": {"id": number, "finish": finish, "content": text}}


def to(address: Address) -> Json:
    """Whom a message that answers nothing goes to."""
    return (
        {"chatid": address.chat, "chat_type": 2} if address.chat else {"chatid": address.user, "chat_type": 1}
    )


def settled(card: Json, id_: str, label: str) -> Json:
    """A tapped card as it stays: its facts, and one button that says what became of it."""
    kept = {name: card[name] for name in ("main_title", "horizontal_content_list") if name in card}
    return {
        "response_type": "update_template_card",
        "template_card": {
            "card_type": "button_interaction",
            "main_title": {"title": label},
            **kept,
            "task_id": task_id(id_),
            "button_list": [{"text": label, "style": 2, "key": "settled"}],
        },
    }
