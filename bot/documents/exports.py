"""Documents to take away: the same for chat, pages and `fivestar export`."""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.affairs.exports import WantedDocument, branches_for
from bot.affairs.house import House
from bot.chat import Document
from bot.documents.forms import FORMS, Form
from bot.domain.refusal import NoSession, NothingHeld
from bot.ground.archive import archived
from bot.store.work import Work

WHOLE = "各支部"


def export(work: Work, house: House, name: str, wanted: WantedDocument) -> list[Document]:
    """The document of that name in FORMS: one file, or one for each branch.

    Raises:
        NotAllowed, NoSuchBranch; what the form itself refuses.
    """
    form = FORMS[name]
    branches = branches_for(work, wanted.by, wanted.branch, form.audience, wanted.today)
    if form.together and len(branches) > 1:
        return [_made(work, house, form, wanted)]
    return _each(work, house, form, [replace(wanted, branch=branch) for branch in branches])


def _each(work: Work, house: House, form: Form, wanted: Sequence[WantedDocument]) -> list[Document]:
    """Of several branches those that met; that one alone did not is an answer."""
    made: list[Document] = []
    for one in wanted:
        try:
            made.append(_made(work, house, form, one))
        except (NoSession, NothingHeld):
            if one is wanted[-1] and not made:
                raise
    return made


def as_one(documents: Sequence[Document], name: str) -> Document:
    """What can be sent as one file: itself, or an archive of several."""
    if len(documents) == 1:
        return documents[0]
    return Document(f"{name}.zip", archived((document.name, document.data) for document in documents))


def named(said: str) -> str | None:
    """The key of a document: by its key, its title, or as much of either as fits no other one."""
    if said in FORMS:
        return said
    wanted = re.sub("[（(].*?[）)]|[^\\w]", "", said)
    titles = {form.title: key for key, form in FORMS.items()}
    fitting = [title for title in titles if wanted and (wanted in title or title in wanted)]
    return titles.get(wanted) or (titles[fitting[0]] if len(fitting) == 1 else None)


def _made(work: Work, house: House, form: Form, wanted: WantedDocument) -> Document:
    """支部_类型_年份.xlsx; of a part of a year that stands in the place of 年份."""
    data = form.make(work, house, wanted)
    time = wanted.time.removesuffix("年")
    return Document(f"{wanted.branch or WHOLE}_{wanted.titled(form.title)}_{time}.{form.suffix}", data)
