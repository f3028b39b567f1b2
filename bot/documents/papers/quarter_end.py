"""季末材料: everything the committee's office sends out when a quarter ends, to itself, its leader and each branch."""

from collections.abc import Sequence
from dataclasses import replace

from bot.affairs.branches import all_branches
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.papers.pack import CONTENTS, PackEntry, contents, prepared
from bot.ground.archive import archived
from bot.store.work import Work

FROM_THE_ORGAN = ("bulletin", "summary", "duties", "findings", "inspection_notice")
TO_A_BRANCH = ("duties", "findings", "rectification", "score_sheet")
"""Of FORMS: how it stands, what it has to put right, and what that costs."""


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """A folder for each, so that it can be handed on as it is."""
    branches = [wanted.branch] if wanted.branch else all_branches(work.people.roster(), wanted.today)
    folders: list[tuple[str, str, Sequence[str]]] = [("00_机关党委", "", FROM_THE_ORGAN)]
    folders += [(f"{place:02}_{branch}", branch, TO_A_BRANCH) for place, branch in enumerate(branches, 1)]
    files: list[tuple[str, bytes]] = []
    lines: list[PackEntry] = []
    for folder, branch, names in folders:
        for name in names:
            line, documents = prepared(work, house, replace(wanted, branch=branch), folder, name)
            lines.append(line)
            files += [(f"{folder}/{document.name}", document.data) for document in documents]
    return archived([(CONTENTS, contents(house, replace(wanted, branch=""), lines)), *files])
