"""What the opened XML says, as `Incoming`: all messages and events of the platform [wecom 6].

wechatpy does not know card events, contact changes or files, and reads a repeated element as a list; here the first
element of a name counts, except where a list is meant, and a repeated sender is refused.
"""

import re
from typing import NamedTuple
from xml.etree.ElementTree import Element, ParseError, fromstring

from bot.chat import Address, Attachment, Incoming, Tap
from bot.ground.clock import from_stamp
from bot.platforms.wecom.envelope import BadCallback

PLATFORM = "wecom"
MEDIA = frozenset({"image", "voice", "video", "file"})
CARD_EVENTS = frozenset({"template_card_event", "template_card_menu_event"})
_ONCE = frozenset(
    {"ToUserName", "FromUserName", "CreateTime", "MsgType", "MsgId", "AgentID", "Event", "EventKey"}
)
_BEGINNING = re.compile(r"\s*(?:<\?xml [^<>]*\?>\s*)?<xml>")
"""Nothing stands before the root: so no document type is declared, and no entity."""
_USUAL = re.compile(
    r"""<xml>[ \n]*
    <ToUserName><!\[CDATA\[(?P<corp>[\w.@-]+)]]></ToUserName>[ \n]*
    <FromUserName><!\[CDATA\[(?P<sender>[\w.@-]+)]]></FromUserName>[ \n]*
    <CreateTime>(?P<stamp>[0-9]+)</CreateTime>[ \n]*
    <MsgType><!\[CDATA\[text]]></MsgType>[ \n]*
    <Content><!\[CDATA\[(?P<text>[^]\x00-\x1f\ufffe\uffff]*)]]></Content>[ \n]*
    <MsgId>(?P<number>[0-9]+)</MsgId>[ \n]*
    <AgentID>(?P<agent>[0-9]+)</AgentID>[ \n]*
    </xml>""",
    re.VERBOSE,
)
"""One line of text, laid out as the platform does, without anything that XML would read otherwise than it stands."""


class Letter(NamedTuple):
    """What came, and for which company and application."""

    incoming: Incoming
    corp: str
    agent: str


def opened(data: bytes) -> Letter:
    """Nearly every letter is the usual one, and to set up a parser for it costs a tenth of a check-in.

    Raises:
        BadCallback: as `read_xml` and `read_letter`.
    """
    usual = _USUAL.fullmatch(_decoded(data))
    if usual is None:
        xml = read_xml(data)
        return Letter(read_letter(xml), _text(xml, "ToUserName"), _text(xml, "AgentID"))
    corp, sender, stamp, text, number, agent = usual.groups()
    key, address = f"msg:{sender}:{number}", Address(PLATFORM, sender.lower())
    return Letter(Incoming(key, address, from_stamp(int(stamp)), text), corp, agent)


def _decoded(data: bytes) -> str:
    try:
        return data.decode()
    except UnicodeDecodeError:
        raise BadCallback("bad_message", 200) from None


def read_xml(data: bytes) -> Element:
    """Parse an opened message.

    Raises:
        BadCallback: not well-formed UTF-8 XML, something before the root, or a repeated head element.
    """
    text = _decoded(data)
    if not _BEGINNING.match(text):
        raise BadCallback("bad_message", 200)
    try:
        root = fromstring(text)  # noqa: S314 - signed, and without a document type
    except (ParseError, ValueError):
        raise BadCallback("bad_message", 200) from None
    tags = [element.tag for element in root]
    if len(tags) != len(set(tags)) and any(tags.count(head) > 1 for head in _ONCE):
        raise BadCallback("bad_message", 200)
    return root


def _text(xml: Element, path: str) -> str:
    return xml.findtext(path, "")


def read_letter(xml: Element) -> Incoming:
    """The message or event.

    Raises:
        BadCallback: without a type, a sender or a time it is none.
    """
    kind, sender, stamp = _text(xml, "MsgType"), _text(xml, "FromUserName"), _text(xml, "CreateTime")
    if not kind or not sender or not stamp.isdigit():
        raise BadCallback("bad_message", 200)
    key, address, at = ":".join(dedup_key(xml)), Address(PLATFORM, sender.lower()), from_stamp(int(stamp))
    if kind == "text":
        return Incoming(key, address, at, _text(xml, "Content"))
    if kind in MEDIA:
        attachment = Attachment(kind, _text(xml, "MediaId"), _text(xml, "FileName"))
        return Incoming(key, address, at, attachment=attachment)
    if kind == "link":  # an article that was passed on; its picture's address is never asked for
        return Incoming(key, address, at, attachment=Attachment(kind, _text(xml, "Url"), _text(xml, "Title")))
    if kind != "event":
        return Incoming(key, address, at, event=kind)
    event = _text(xml, "Event").lower()
    return Incoming(key, address, at, tap=_tap(event, xml), event=event or "unknown")


def dedup_key(xml: Element) -> tuple[str, ...]:
    """What makes two deliveries one message [wecom 5]: a member's MsgId, or everything that tells events apart."""
    sender = _text(xml, "FromUserName")
    if _text(xml, "MsgType") != "event":
        return ("msg", sender, _text(xml, "MsgId"))
    event = _text(xml, "Event").lower()
    agent = _text(xml, "AgentID") or _text(xml, "AgentId")
    return ("event", sender, _text(xml, "CreateTime"), event, _what(event, xml), agent)


def _what(event: str, xml: Element) -> str:
    """The part of an event that tells it from another of the same second."""
    if event == "change_contact":
        changed = _text(xml, "UserID") or _text(xml, "Id") or _text(xml, "TagId")
        return f"{_text(xml, 'ChangeType')}:{changed}"
    return (
        _text(xml, "ResponseCode")
        or _text(xml, "BatchJob/JobId")
        or _text(xml, "ApprovalInfo/ThirdNo")
        or (_text(xml, "TaskId") if event == "taskcard_click" else "")
        or _text(xml, "EventKey")
    )


def _tap(event: str, xml: Element) -> Tap | None:
    """A pressed button, of a card or of the menu: the menu's keys are sentences to be said."""
    if event in CARD_EVENTS:
        chosen = {
            _text(item, "QuestionKey"): tuple(
                option.text or "" for option in item.iterfind("OptionIds/OptionId")
            )
            for item in xml.iterfind("SelectedItems/SelectedItem")
        }
        return Tap(_text(xml, "EventKey"), _text(xml, "TaskId"), _text(xml, "ResponseCode"), chosen)
    if event in ("click", "taskcard_click"):
        return Tap(_text(xml, "EventKey"), _text(xml, "TaskId"))
    return None
