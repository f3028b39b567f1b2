"""Replies as DingTalk shows them: texts, cards whose buttons say a sentence, and cards from the unit's own template [dingtalk 8, 9]."""

import json
import re
from collections.abc import Sequence
from urllib.parse import quote

from bot.chat import Address, Card, Reply
from bot.config import DingTalk
from bot.ground.exchange import Json
from bot.platforms.neutral import neutral

SAYS = "dtmd://dingtalkclient/sendMessage?content="
"""A button with this address makes the phone send the sentence behind it, as if its owner had typed it."""
ROUTE = "fivestar"
"""Under this name the platform knows where taps are posted to."""
MOST_BUTTONS = 5
"""A card has no more; with more they are links below the text."""
TEMPLATE_BUTTONS, MOST_OF_A_VALUE, MOST_OF_AN_ID = 6, 1000, 64

_MARKS = str.maketrans("*_[]()#>!`~|", "＊＿［］（）＃＞！｀～｜")
_ADDRESS = re.compile(r"(https?://[\w./?=&%:#~+\-]+)", re.ASCII)


def markdown(text: str) -> str:
    """The same words: none of them is taken for a mark, and every line stays one."""
    parts = _ADDRESS.split(neutral(text))
    parts[::2] = [part.translate(_MARKS) for part in parts[::2]]
    parts[1::2] = [part.replace("_", "%5F").replace("~", "%7E") for part in parts[1::2]]
    return "  \n  ".join("".join(parts).split("\n"))


def message(text: str, card: Card | None) -> tuple[str, dict[str, str]]:
    """`msgKey` and `msgParam` of what the robot sends."""
    buttons = _buttons(card)
    if card is None or not buttons:
        return "sampleText", {"content": neutral(text)}
    head = {"title": neutral(card.title), "text": markdown(text)}
    if len(buttons) > MOST_BUTTONS:
        return "sampleMarkdown", {**head, "text": "  \n  ".join([head["text"], *_links(buttons)])}
    if len(buttons) == 1:
        return "sampleActionCard", {**head, "singleTitle": buttons[0][0], "singleURL": buttons[0][1]}
    named = {f"actionTitle{n}": title for n, (title, _) in enumerate(buttons, 1)}
    leading = {f"actionURL{n}": address for n, (_, address) in enumerate(buttons, 1)}
    return f"sampleActionCard{len(buttons)}", {**head, **named, **leading}


def answer(reply: Reply) -> Json:
    """The same as an answer to a post, or to its session."""
    buttons = _buttons(reply.card)
    if reply.card is None or not buttons:
        return {"msgtype": "text", "text": {"content": neutral(reply.text)}}
    listed = [{"title": title, "actionURL": address} for title, address in buttons]
    body = {"title": neutral(reply.card.title), "text": markdown(reply.text)}
    return {"msgtype": "actionCard", "actionCard": {**body, "btnOrientation": "0", "btns": listed}}


def from_template(card: Card, text: str, to: Address, section: DingTalk) -> Json | None:
    """The unit's own card, which changes when it is tapped; None where it does not hold all there is to say."""
    keys = [button.key for button in card.buttons]
    shown = {"title": neutral(card.title), "text": markdown(text), "done": ""}
    shown |= {f"button{n}": button.label for n, button in enumerate(card.buttons, 1)}
    shown |= {f"key{n}": key for n, key in enumerate(keys, 1)}
    too_long = any(len(value.encode()) > MOST_OF_A_VALUE for value in shown.values())
    if not keys or len(keys) > TEMPLATE_BUTTONS or too_long:
        return None
    space = f"IM_GROUP.{to.chat}" if to.chat else f"IM_ROBOT.{to.user}"
    robot = {"robotCode": section.robot}
    where = (
        {"imGroupOpenSpaceModel": {"supportForward": False}, "imGroupOpenDeliverModel": robot}
        if to.chat
        else {
            "imRobotOpenSpaceModel": {"supportForward": False},
            "imRobotOpenDeliverModel": {"spaceType": "IM_ROBOT", **robot},
        }
    )
    return {
        "cardTemplateId": section.card_template,
        "outTrackId": card.task_id[-MOST_OF_AN_ID:],
        "callbackType": section.mode.upper(),
        **({"callbackRouteKey": ROUTE} if section.mode == "http" else {}),
        "userIdType": 1,
        "cardData": {"cardParamMap": shown},
        "openSpaceId": f"dtv1.card//{space}",
        **where,
    }


def settled(label: str) -> Json:
    """What a tapped card of ours shows from now on."""
    return {
        "cardUpdateOptions": {"updateCardDataByKey": True, "updatePrivateDataByKey": True},
        "cardData": {"cardParamMap": {"done": label}},
        "userPrivateData": {"cardParamMap": {}},
    }


def as_text(parameters: dict[str, str]) -> str:
    """`msgParam`: JSON in a string, without escapes, which would double its length."""
    return json.dumps(parameters, ensure_ascii=False)


def _buttons(card: Card | None) -> Sequence[tuple[str, str]]:
    """Each button's label, and the address that says its sentence."""
    pressed = card.buttons if card is not None else ()
    return [(neutral(b.label), SAYS + quote(b.says or b.label, safe="")) for b in pressed]


def _links(buttons: Sequence[tuple[str, str]]) -> list[str]:
    return [f"[{title.translate(_MARKS)}]({address})" for title, address in buttons]
