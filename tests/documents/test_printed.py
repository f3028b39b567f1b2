"""Word documents as they come out of the printer, where LibreOffice is there to print them."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from bot.documents.papers.filling import filled
from tests.conftest import LACKING
from tests.documents.test_papers import HOUSE

OFFICE, READER = shutil.which("soffice") or "", shutil.which("pdftotext") or ""
pytestmark = pytest.mark.skipif(
    "CI" not in os.environ and not (OFFICE and READER), reason=f"{LACKING}libreoffice-writer poppler-utils"
)


def _printed(folder: Path, documents: list[bytes]) -> list[list[int]]:
    """How many lines each page of each has, beside its number."""
    files = [folder / f"{number}.docx" for number in range(len(documents))]
    for file, document in zip(files, documents, strict=True):
        file.write_bytes(document)
    profile = f"-env:UserInstallation={(folder / 'profile').as_uri()}"
    subprocess.run([OFFICE, profile, "--headless", "--convert-to", "pdf", *files], cwd=folder, check=True)
    texts = [subprocess.check_output([READER, "-layout", one.with_suffix(".pdf"), "-"]) for one in files]
    return [[sum(map(bool, page.splitlines())) - 1 for page in text.split(b"\f")[:-1]] for text in texts]


def test_a_ballot_of_24_is_one_sheet_and_a_longer_one_has_no_lonely_line(tmp_path: Path) -> None:
    line = {"序号": 1, "支部": "第二十二联合党支部", "姓名": "张华"}
    ballots = [filled(HOUSE, "ballot", {"年度": 2026, "述职人": [line] * many}) for many in range(24, 32)]
    usual, *longer = _printed(tmp_path, ballots)
    assert len(usual) == 1
    assert min(pages[-1] for pages in longer) > 4


def test_the_date_of_a_duty_report_is_never_alone_on_a_page(tmp_path: Path) -> None:
    facts = {"年度": 2026, "支部": "第三党支部", "书记": "张华", "问题情况": [], "日期": "2026年12月9日"}
    reports = [filled(HOUSE, "duty_report", facts | {"工作情况": ["开会。"] * many}) for many in range(6, 11)]
    assert min(pages[-1] for pages in _printed(tmp_path, reports)) > 2
