"""/board/forms and /branch/{id}/forms: every paper of the office, one press each."""

from dataclasses import dataclass
from datetime import date, timedelta

from bot.affairs.branches import all_branches, branch_called
from bot.affairs.exports import Readership, WantedDocument, next_session
from bot.documents.exports import WHOLE, as_one, export
from bot.documents.forms import FORMS, Form
from bot.domain import permissions
from bot.domain.refusal import NotFound
from bot.web.branch import branch_of
from bot.web.visit import Download, Look, NotHere, Page, Visit

GROUPS = {"xlsx": "表格", "docx": "文书", "zip": "一整套"}
"""By suffix."""
AFTER = timedelta(days=20)
"""So long after its end a quarter is still the one whose papers are wanted."""


@dataclass(frozen=True, slots=True)
class PeriodChoice:
    """A year or a quarter one may choose; `code` is 2026 or 2026-4."""

    code: str
    name: str


def of_all(visit: Visit) -> Page:
    permissions.require_overseeing(visit.person)
    return _page(visit, "")


def of_branch(visit: Visit) -> Page:
    branch = branch_of(visit).name
    permissions.require_exporting(visit.person, branch, visit.today)
    return _page(visit, branch)


def _page(visit: Visit, branch: str) -> Page:
    forms = {name: form for name, form in FORMS.items() if not branch or form.audience is Readership.BRANCH}
    own = branch or visit.person.branch
    return Page(
        "papers.html",
        {
            "branch": branch,
            "periods": _periods(visit.today),
            "now": _closing(visit.today),
            "groups": {title: _ending(forms, suffix) for suffix, title in GROUPS.items()},
            "session": next_session(visit.work, visit.house, own, visit.today),
        },
    )


def _ending(forms: dict[str, Form], suffix: str) -> dict[str, Form]:
    """What the whole page is for is not listed again."""
    return {name: form for name, form in forms.items() if form.suffix == suffix and name != "quarter_end"}


def _closing(today: date) -> str:
    """The quarter that ends, or has just ended."""
    day = today - AFTER
    return f"{day.year}-{(day.month + 2) // 3}"


def _periods(today: date) -> list[PeriodChoice]:
    """This year and the last one, the newest first; nothing that has not begun."""
    found = []
    for year in (today.year, today.year - 1):
        found.append(PeriodChoice(str(year), f"{year}年全年"))
        last = (today.month + 2) // 3 if year == today.year else 4
        found += [
            PeriodChoice(f"{year}-{quarter}", f"{year}年{'一二三四'[quarter - 1]}季度")
            for quarter in range(last, 0, -1)
        ]
    return found


def file_of_all(visit: Visit) -> Download:
    return _file(visit, visit.fields.get("branch", "").strip())


def file_of_branch(visit: Visit) -> Download:
    return _file(visit, branch_of(visit).name)


def _file(visit: Visit, branch: str) -> Download:
    name = visit.fields.get("paper", "")
    if name not in FORMS:
        raise NotHere
    wanted = _wanted(visit, name, branch)
    documents = export(visit.work, visit.house, name, wanted)
    roster = visit.work.people.roster()
    for shown in [branch_called(roster, branch)] if branch else all_branches(roster, visit.today):
        visit.sees_people_of(shown)
    made = as_one(documents, f"{branch or WHOLE}_{FORMS[name].title}_{wanted.time}")
    return Download(made.name, made.data)


def _wanted(visit: Visit, name: str, branch: str) -> WantedDocument:
    """Of the period chosen; a sign-in sheet of its day.

    Raises:
        NotFound: that is no period, or no day.
    """
    try:
        if name == "sign_in":
            on = date.fromisoformat(visit.fields.get("on", ""))
            return WantedDocument.of(visit.house, visit.person, visit.today, branch=branch, on=on)
        chosen = next(one for one in _periods(visit.today) if one.code == visit.fields.get("period"))
    except (ValueError, StopIteration):
        raise NotFound("这个时间") from None
    year, _, quarter = chosen.code.partition("-")
    return WantedDocument.of(
        visit.house,
        visit.person,
        visit.today,
        branch=branch,
        year=int(year),
        quarter=int(quarter) if quarter else None,
    )


PAGES = (
    Look("/board/forms", of_all),
    Look("/board/forms/file", file_of_all),
    Look("/branch/{id}/forms", of_branch),
    Look("/branch/{id}/forms/file", file_of_branch),
)
