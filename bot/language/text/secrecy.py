"""Pasted documents that must not enter: classified marks and red-head numbers [privacy 6]."""

import re
from collections.abc import Iterable

from bot.language.phrase import phrase

_MARK = phrase(r"(?:绝\s?密|机\s?密|秘\s?密|内部资料|内部文件)")
_MARKED = phrase(
    r"(?:绝\s?密|机\s?密|秘\s?密|内部资料|内部文件)\s?(?:[★*☆]|\(|（|【|】|]|》|$|\n)"
    r"|[【\[（(《]\s?(?:绝\s?密|机\s?密|秘\s?密|内部资料|内部文件)"
)
_AT_HEAD = phrase(r"^[\s【\[（(★☆]*(?:绝密|机密|秘密|内部资料|内部文件)(?!性|级以|工作|教育|培训|柜|会)")
_SAID_TO_BE = phrase(
    r"\s*(?:这个?|以下|下面)(?:内容)?是?一?[份个]?(?:涉密|绝密|机密|秘密)的?(?:文件|材料|件|内容)[，,：:。\s](?!.*(?:不写|不说|怎么|[吗？?]))"
)
_NUMBER = phrase(
    r"[\u4e00-\u9fff×xX*○〇]{1,12}\s?[〔\[【（(﹝]\s?20\d\d\s?[〕\]】）)﹞]\s?第?\s?\d{1,4}\s?号"
)
_HEADING = phrase(r"^(?:【?转发】?|转[：:]|fwd[：:])?[^，。；：:？?]{0,30}$", re.IGNORECASE)


def must_not_enter(text: str) -> bool:
    """Whether the message carries a mark of secrecy, or is headed by the number of an official document.

    A number inside a sentence (学习了X发〔2026〕7号文件) is a topic, no heading.
    """
    if _MARK.search(text) and (_MARKED.search(text) or _AT_HEAD.match(text)):
        return True
    if _SAID_TO_BE.match(text):
        return True
    if "号" not in text and "號" not in text:
        return False
    lines = [line.strip() for line in text.strip().splitlines() if line.strip()][:2]
    return any(map(_is_numbered, lines))


BEGINNING = 12
"""So many lines of a document tell whether it bears a mark or a number."""

_STAMP = phrase(
    r"[\s【\[（(★☆]*(?:密\s?级[:：]?\s?)?(?:绝\s?密|机\s?密|秘\s?密|内部资料|内部文件)\s*(?:$|[★*☆】\]）)]|[，,]?\s?(?:注意|妥善)保)"
)


def is_marked(lines: Iterable[str]) -> bool:
    """Whether a document bears a mark of secrecy or an official number where it begins; what it writes of secrets is no mark."""
    told = [line.strip() for line in lines if line.strip()][:BEGINNING]
    return any(_STAMP.match(line) or _is_numbered(line) for line in told)


def _is_numbered(line: str) -> bool:
    found = _NUMBER.search(line)
    return found is not None and _heads(line, found)


def without_numbers(text: str) -> str:
    """A topic without the numbers of documents."""
    return _NUMBER.sub("", text)


def _heads(line: str, found: re.Match[str]) -> bool:
    """The line is nothing but the issuing body and the number (with a title behind it, at most)."""
    before, after = line[: found.start()], line[found.end() :]
    return (
        _HEADING.fullmatch(before) is not None
        and not _IN_A_SENTENCE.search(line)
        and _AFTER.match(after) is not None
    )


_IN_A_SENTENCE = phrase(
    "学习|传达|研究|讨论|贯彻|按照|根据|落实|依据|应到|实到|议题|内容|主题|今天|昨天|签到|开了|学了"
)
_AFTER = phrase(r"[\s》】)）]|$|[\u4e00-\u9fff，：:]")
