"""The usual letter is read without a parser, and must come out as a parser would read it."""

from collections.abc import Callable

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from bot.platforms.wecom import letters
from bot.platforms.wecom.envelope import BadCallback
from bot.platforms.wecom.letters import Letter, opened, read_letter, read_xml

PIECES = st.sampled_from(
    ["]]>", "]", "<![CDATA[", "</Content>", "&amp;", "\r\n", "\t", "\uffff", "签到", "Li.N"]
)
WORDS = st.lists(PIECES | st.text(max_size=3), max_size=4).map("".join)


def letter(sender: str, text: str, between: str = "") -> bytes:
    parts = (
        "<xml>",
        "<ToUserName><![CDATA[ww01]]></ToUserName>",
        f"<FromUserName><![CDATA[{sender}]]></FromUserName>",
        "<CreateTime>1795762800</CreateTime>",
        "<MsgType><![CDATA[text]]></MsgType>",
        f"<Content><![CDATA[{text}]]></Content>",
        "<MsgId>7312</MsgId>",
        "<AgentID>1000002</AgentID>",
        "</xml>",
    )
    return between.join(parts).encode()


def parsed(data: bytes) -> Letter:
    return Letter(read_letter(read_xml(data)), "ww01", "1000002")


def outcome(read: Callable[[bytes], Letter], data: bytes) -> Letter | str:
    try:
        return read(data)
    except BadCallback as bad:
        return bad.code


@given(st.just("ZhangSan") | WORDS, WORDS, st.sampled_from(["", "\n", "\n  ", "\r\n", "\x0c"]))
@example("ZhangSan", "签到\r\n党课", "")
@example("ZhangSan", "签到]]></Content><MsgId>1</MsgId><Content><![CDATA[", "")
def test_a_letter_is_read_as_a_parser_reads_it(sender: str, text: str, between: str) -> None:
    data = letter(sender, text, between)
    assert outcome(opened, data) == outcome(parsed, data)


@pytest.mark.parametrize("between", ["", "\n   "])
def test_the_usual_letter_needs_no_parser(between: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(letters, "fromstring")
    assert opened(letter("Zhang.San", "签到 <党课>", between)).incoming.text == "签到 <党课>"
