"""The house stays as it was drawn: small rooms, no circles, one word for one thing."""

import ast
from collections import defaultdict
from graphlib import TopologicalSorter
from pathlib import Path

import grimp

ROOT = Path(__file__).parents[2]
PROGRAM = ("bot", "handlers", "reminders")
LONGEST = 400


def sources(*folders: str) -> dict[str, str]:
    paths = (path for folder in folders for path in (ROOT / folder).rglob("*.py"))
    return {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8") for path in paths}


def test_no_file_is_one_to_fear() -> None:
    files = sources(*PROGRAM, "learning", "benchmarks", "tests")
    assert [name for name, text in files.items() if text.count("\n") > LONGEST] == []


def test_no_two_classes_have_one_name() -> None:
    homes = defaultdict(list)
    for name, text in sources(*PROGRAM).items():
        for node in ast.parse(text).body:
            if isinstance(node, ast.ClassDef):
                homes[node.name].append(name)
    assert {name: files for name, files in homes.items() if len(files) > 1} == {}


def test_no_import_goes_in_a_circle() -> None:
    graph = grimp.build_graph(*PROGRAM, exclude_type_checking_imports=True, cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    assert set(TopologicalSorter(imports).static_order()) == graph.modules
