"""A document cut into passages that can be quoted, each with the place where it stands.

第十五条 is a passage, and so is a question with its answer; what has neither is cut by its headings and paragraphs.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from bot.domain.writings import Line, Passage
from bot.language.phrase import phrase

_NUMERAL = "[一二三四五六七八九十百零〇0-9]+"
_CHAPTER = phrase(f"第{_NUMERAL}([编篇章节]|部分)[　 ：:、]*(.{{1,40}})")
_ARTICLE = phrase(f"(第{_NUMERAL}条(?:之{_NUMERAL})?)(?![规中所的、和至及第])[　 ：:]*(.*)", re.DOTALL)
_SECTION = phrase(f"(?:[（(]?{_NUMERAL}[）)、.．]|[0-9]+(?:[.．][0-9]+)+)[　 ]*([^。；，：]{{2,30}})")
_QUESTION = phrase(r"(?:问[：:]|[（(]?[0-9一二三四五六七八九十百]+[）)、.．])?[　 ]*([^。]{2,60}[？?])")
_ANSWER = phrase("答(?:案)?[：:]")
_DEPTHS = {"编": 1, "篇": 1, "部分": 1, "章": 2, "节": 3}
_SECTION_DEPTH, _QUESTION_DEPTH = 4, 9
_BRACKETS = ("（", "(")
_CONTENTS = phrase(r"[^。；]{2,60}?(?:[.．…·•]{2,}|[　\t ])[ 　\t]*[0-9]{1,3}")
"""A line of the table of contents: what it names stands elsewhere."""
_SENTENCE = phrase("[^。；！？]+[。；！？”]*")

MOST = 400
"""So many characters are quoted at most."""


@dataclass
class _Cutter:
    """Where in the document we are, and what has been read of the present passage."""

    headings: dict[int, str] = field(default_factory=dict)
    article: str = ""
    read: list[Line] = field(default_factory=list)

    def head(self, depth: int, title: str) -> Iterator[Passage]:
        yield from self.finish()
        self.headings = {known: said for known, said in self.headings.items() if known < depth} | {
            depth: title
        }
        self.article = ""

    def begin(self, article: str) -> Iterator[Passage]:
        yield from self.finish()
        self.headings.pop(_QUESTION_DEPTH, None)
        self.article = article

    def finish(self) -> Iterator[Passage]:
        """What was read so far, in pieces that can be quoted."""
        heading = " ".join(self.headings[depth] for depth in sorted(self.headings))
        last = self.headings[max(self.headings)] if self.headings else ""
        for text, page in _pieces(self.read):
            if heading or "。" in text:  # a title page says nothing
                yield Passage(self.article or last, heading, text, page)
        self.read = []


def cut(lines: Iterable[Line]) -> list[Passage]:
    """All passages, in their order."""
    cutter = _Cutter()
    found = [passage for line in lines if _is_said(line.text.strip()) for passage in _take(cutter, line)]
    return [*found, *cutter.finish()]


def _is_said(text: str) -> bool:
    return bool(text) and _CONTENTS.fullmatch(text) is None


def _take(cutter: _Cutter, line: Line) -> Iterator[Passage]:
    text = line.text.strip()
    chapter, article = _CHAPTER.fullmatch(text), _ARTICLE.fullmatch(text)
    question, section = _QUESTION.fullmatch(text), _SECTION.fullmatch(text)
    if article is not None:
        yield from cutter.begin(article[1])
        text = article[2]
    elif chapter is not None:
        yield from cutter.head(_DEPTHS[chapter[1]], chapter[2].strip())
        return
    elif question is not None:
        yield from cutter.head(_QUESTION_DEPTH, question[1])
        return
    elif line.level or (section is not None and not cutter.article):
        title = section[1] if section is not None else text
        yield from cutter.head(line.level or _SECTION_DEPTH + text.startswith(_BRACKETS), title)
        return
    if text:
        cutter.read.append(
            Line(_ANSWER.sub("", text, count=1) if _ANSWER.match(text) else text, 0, line.page)
        )


def _pieces(lines: Iterable[Line]) -> Iterator[tuple[str, int]]:
    """Whole paragraphs together, as long as they can be quoted; one that is too long by its sentences."""
    gathered, page = "", 0
    for line in lines:
        for part in [line.text] if len(line.text) <= MOST else _SENTENCE.findall(line.text):
            if gathered and len(gathered) + len(part) > MOST:
                yield gathered, page
                gathered = ""
            page = page if gathered else line.page
            gathered += f"\n{part}" if gathered and part is line.text else part
    if gathered:
        yield gathered, page
