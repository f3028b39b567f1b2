"""Every rule that a comment cites stands in docs/rules, with its number and its source."""

import re
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
PLACES = (".ci", "benchmarks", "bot", "deploy", "docs", "handlers", "reminders", "tests")
KINDS = {".py", ".md", ".toml", ".sh", ".txt", ".html", ".css", ".js", ".svg", ".mako", ""}

CITED = re.compile(r"\[([a-z]+) (\d+(?:, \d+)*)\]")
"""[scoring 7], [scoring 7, 8], [decision 11]"""
RULE = re.compile(r"^## (\d+)\. (.*?)(?=^## |\Z)", re.MULTILINE | re.DOTALL)
ELSEWHERE = re.compile(
    r"§|\b(?:domain|interfaces|scoring-notes|conversation|tech|faults|performance|reading)\.md\b|platforms/\w+\.md"
    r"|(?<!\[)\b(?:rule|detail|fault|decision)s? \d|\bno\. \d",
    re.IGNORECASE,
)
"""Ways to cite that lead nowhere: paragraphs and numbers without a file, files that are not here."""

Rules = Mapping[str, list[int]]
"""The numbers of the rules in each file."""


def leading_nowhere(text: str, rules: Rules) -> Iterator[str]:
    """The citations in a text that no rule answers to."""
    for cited in CITED.finditer(text):
        if not {int(number) for number in cited[2].split(", ")} <= set(rules.get(cited[1], ())):
            yield cited[0]
    yield from (found[0] for found in ELSEWHERE.finditer(text))


def faults_of(file: str) -> Iterator[str]:
    """What is wrong with a file of rules: a number given twice, a rule without a source."""
    numbers = [int(rule[1]) for rule in RULE.finditer(file)]
    yield from (f"{number} twice" for number in sorted(set(numbers)) if numbers.count(number) > 1)
    for rule in RULE.finditer(file):
        if not re.search(r"^Source: \S", rule[2], re.MULTILINE):
            yield f"{rule[1]} without a source"


@pytest.fixture(scope="module")
def rules() -> Rules:
    files = (ROOT / "docs/rules").glob("*.md")
    known = {file.stem: [int(rule[1]) for rule in RULE.finditer(file.read_text("utf-8"))] for file in files}
    return known | {"decision": [int(page.name[:4]) for page in (ROOT / "docs/decisions").glob("0*.md")]}


def test_every_citation_leads_to_its_rule(rules: Rules) -> None:
    lost = [
        f"{file.relative_to(ROOT)}:{number}: {citation}"
        for file in _texts()
        for number, line in enumerate(file.read_text("utf-8").splitlines(), 1)
        for citation in leading_nowhere(line, rules)
    ]
    assert not lost, "\n".join(lost)


@pytest.mark.parametrize("file", sorted((ROOT / "docs/rules").glob("*.md")), ids=lambda file: file.stem)
def test_every_rule_has_one_number_and_a_source(file: Path) -> None:
    assert list(faults_of(file.read_text("utf-8"))) == []


@pytest.mark.parametrize(
    ("comment", "lost"),
    [
        ("what inspections found [scoring 1]", []),
        ("attendance [meetings 8, 9] [scoring 2], sealed [decision 11]", []),
        ("what inspections found [scoring 99]", ["[scoring 99]"]),
        ("attendance [meetings 8, 99]", ["[meetings 8, 99]"]),
        ("a slip of the pen [scorring 1]", ["[scorring 1]"]),
        ("a page that nobody wrote [decision 999]", ["[decision 999]"]),
        ("half up (§6.4)", ["§"]),
        ("a paper that is not here (domain.md)", ["domain.md"]),
        ("another of them (platforms/wecom.md)", ["platforms/wecom.md"]),
        ("a number without a file (rules 7, 8), no. 16", ["rules 7", "no. 1"]),
        ("the N-th of a list: rows[1], [1, 2], [study] makeup_within_days", []),
    ],
)
def test_a_citation_that_leads_nowhere_is_found(comment: str, lost: list[str], rules: Rules) -> None:
    assert list(leading_nowhere(comment, rules)) == lost


def test_a_rule_without_a_source_or_with_a_taken_number_is_found() -> None:
    file = "# Rules\n\n## 1. One\nText.\n\nSource: here.\n\n## 2. Two\nText.\n\n## 1. Three\nText.\n\nSource: there.\n"
    assert list(faults_of(file)) == ["1 twice", "2 without a source"]


def _texts() -> Iterator[Path]:
    """All texts of the repository but this one, which speaks of citations that lead nowhere."""
    inside = (file for place in PLACES for file in (ROOT / place).rglob("*"))
    for file in (*ROOT.iterdir(), *inside):
        if (
            file.suffix in KINDS
            and file.is_file()
            and not file.name.startswith(".")
            and file != Path(__file__)
        ):
            yield file
