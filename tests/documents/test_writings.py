"""Handbooks as they come: Word with its own numbers, PDF with its pages, Notepad in any coding; and cut into passages."""

from io import BytesIO

import pytest
from docx import Document
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

from bot.domain.refused_work import Unreadable
from bot.domain.writings import Line, Passage
from bot.ground.writings import lines
from bot.language.handbook.passages import MOST, cut
from bot.language.text.secrecy import is_marked

ARTICLES = """<w:abstractNum {} w:abstractNumId="77"><w:lvl w:ilvl="0"><w:start w:val="9"/>
<w:numFmt w:val="chineseCountingThousand"/><w:lvlText w:val="第%1条"/></w:lvl></w:abstractNum>"""


def word(*paragraphs: str) -> bytes:
    """A document whose paragraphs Word counts: 第九条, 第十条 …"""
    made = Document()
    made.add_heading("请假", 1)
    numbering = made.part.numbering_part.element
    numbering.insert(0, parse_xml(ARTICLES.format(nsdecls("w"))))
    numbering.append(parse_xml(f'<w:num {nsdecls("w")} w:numId="78"><w:abstractNumId w:val="77"/></w:num>'))
    for text in paragraphs:
        properties = made.add_paragraph(text)._p.get_or_add_pPr()
        properties.append(
            parse_xml(f'<w:numPr {nsdecls("w")}><w:ilvl w:val="0"/><w:numId w:val="78"/></w:numPr>')
        )
    saved = BytesIO()
    made.save(saved)
    return saved.getvalue()


def pdf(*pages: str) -> bytes:
    """A PDF with plain Latin text, each string a page."""
    count = len(pages)
    kids = " ".join(f"{3 + number} 0 R" for number in range(count))
    parts = ["<</Type/Catalog/Pages 2 0 R>>", f"<</Type/Pages/Kids[{kids}]/Count {count}>>"]
    font = 3 + 2 * count
    parts += [
        f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]/Resources<</Font<</F {font} 0 R>>>>/Contents {3 + count + at} 0 R>>"
        for at in range(count)
    ]
    for page in pages:
        drawn = "BT /F 12 Tf 50 700 Td 14 TL " + " ".join(f"({line}) '" for line in page.splitlines()) + " ET"
        parts.append(f"<</Length {len(drawn)}>>stream\n{drawn}\nendstream")
    parts.append("<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>")
    body, table = "%PDF-1.4\n", "0000000000 65535 f \n"
    for number, part in enumerate(parts, 1):
        table += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n{part}\nendobj\n"
    size = len(parts) + 1
    return f"{body}xref\n0 {size}\n{table}trailer\n<</Size {size}/Root 1 0 R>>\nstartxref\n{len(body)}\n%%EOF".encode()


def test_the_articles_that_word_counts_are_cited_by_their_number() -> None:
    assert cut(lines("制度.docx", word("找组长。", "十四天内补学。"))) == [
        Passage("第九条", "请假", "找组长。"),
        Passage("第十条", "请假", "十四天内补学。"),
    ]


def test_a_pdf_tells_the_page_and_its_lines_are_put_together() -> None:
    long = "a line that is as long as the page is wide and so\ngoes on here"
    found = lines("手册.pdf", pdf("first", f"{long}\n2"))
    assert found == [Line("first", 0, 1), Line(long.replace("\n", ""), 0, 2)]


@pytest.mark.parametrize("coding", ["utf-8", "utf-8-sig", "gb18030", "utf-16"])
def test_notepad_in_any_coding(coding: str) -> None:
    assert lines("制度.txt", "第一条　请假".encode(coding)) == [Line("第一条　请假")]


@pytest.mark.parametrize(
    ("name", "data", "why"),
    [
        ("手册.pdf", pdf(""), "pictures"),
        ("手册.pdf", b"%PDF-1.7 broken", "damaged"),
        ("手册.docx", b"PK\x03\x04broken", "damaged"),
        ("手册.doc", bytes.fromhex("D0CF11E0A1B11AE1"), "old"),
        ("手册.pptx", b"PK\x03\x04", "kind"),
        ("手册.txt", b" \n", "empty"),
    ],
)
def test_what_cannot_be_read_is_said(name: str, data: bytes, why: str) -> None:
    with pytest.raises(Unreadable) as refused:
        lines(name, data)
    assert refused.value.why == why


def test_questions_sections_and_long_articles() -> None:
    text = [
        "党费问答",
        "二、请假……12",
        "第三章　会议　3",
        "1．退休党员怎么交党费？",
        "答：按养老金交。",
        "一、请假",
        "（一）程序",
        "先找组长。",
        "第三条规定的除外。",
    ]
    long = "同一条里的一句话。" * 60
    found = cut([Line(line) for line in [*text, "第二条 " + long]])
    assert found[:2] == [
        Passage("退休党员怎么交党费？", "退休党员怎么交党费？", "按养老金交。"),
        Passage("程序", "请假 程序", "先找组长。\n第三条规定的除外。"),
    ]
    assert {one.place for one in found[2:]} == {"第二条"}
    assert "".join(one.text for one in found[2:]) == long
    assert max(len(one.text) for one in found) <= MOST


def test_what_is_written_of_secrets_is_no_mark() -> None:
    for marked in ("机密★1年", "秘密", "【内部资料】", "密级：秘密", "示中法党〔2026〕7号"):
        assert is_marked(["", marked, "标题"]), marked
    assert not is_marked(["应知应会", "第一章 保守党的秘密", "保守国家秘密是公民的义务"])
    assert not is_marked([*["正文"] * 20, "秘密"])
