"""/standard: the year's standard as branches read it, how far it is on its way, and where the own branch stands."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from urllib.parse import quote

from bot import wording
from bot.affairs import overview, standards
from bot.affairs.on_site import written
from bot.domain import permissions
from bot.domain.people import Branch
from bot.domain.refused_work import NothingWritten
from bot.domain.scoring import Score, Standing
from bot.domain.standard import MODES, Aspect, Indicator, Standard, StandardFaults
from bot.domain.standard.changes import Change, changes
from bot.domain.standard.life import COMMENT_DAYS, STATE_NAMES, STEPS, StandardState
from bot.standards import DEFAULT, parse_document, parse_standard, shipped_standard
from bot.store.standards import KeptStandard
from bot.web.decisions import back
from bot.web.visit import Download, GoTo, Look, NotHere, Page, Press, Shown, Visit

A_STANDARD = 1024 * 1024
WAY = (
    StandardState.DRAFT,
    StandardState.COMMENTING,
    StandardState.TABLED,
    StandardState.ADOPTED,
    StandardState.IN_FORCE,
)
"""From the first draft to the day it counts."""
STEP_WORDS = {
    "circulate": "开始征求意见",
    "table": "提交审议",
    "adopt": "登记会议通过",
    "enforce": "施行，通知各支部书记",
    "withdraw": "撤回",
}


@dataclass(frozen=True, slots=True)
class IndicatorLine:
    """An indicator with what it asks, how it is scored from what, and how the reader's branch stands."""

    indicator: Indicator
    measured: str
    stands: str


def show(visit: Visit) -> Page:
    kept, standard = _chosen(visit)
    own = _own_standing(visit, standard)
    scores = {score.indicator.id: score for score in own[1].scores} if own is not None else {}
    return Page(
        "standard.html",
        {
            "standard": standard,
            "kept": kept,
            "state": STATE_NAMES[kept.state] if kept is not None else "",
            "way": [(STATE_NAMES[one], _place(one, kept)) for one in WAY] if kept is not None else [],
            "comments_until": _comments_until(kept),
            "may_comment": permissions.may_answer(
                visit.person, visit.person.branch_on(visit.today) or "", visit.today
            ),
            "aspects": [(aspect, list(_lines(standard, aspect, scores))) for aspect in standard.aspects],
            "own": own[0] if own is not None else None,
            "changed": _changed(visit, kept),
            "others": [one for one in _readable(visit) if one != kept],
            "states": STATE_NAMES,
            "steps": _steps(visit, kept),
            "unread": _unread(visit, kept),
            "read": standards.readers(visit.work, kept, visit.today) if kept is not None else None,
            "oversees": permissions.may_rank(visit.person),
            "may_draft": bool(visit.person.roles & STEPS["circulate"].roles),
            "counts": visit.house.standard.name,
        },
    )


def _readable(visit: Visit) -> list[KeptStandard]:
    """A draft is its authors' until it is circulated; what was withdrawn is nobody's."""
    hidden = {StandardState.WITHDRAWN}
    if not permissions.may_rank(visit.person):
        hidden.add(StandardState.DRAFT)
    return [one for one in visit.work.standards.all() if one.state not in hidden]


def _chosen(visit: Visit) -> tuple[KeptStandard | None, Standard]:
    """The one asked for, else the one that counts."""
    name = visit.fields.get("name", "")
    if not name:
        standard = visit.house.standard
        return visit.work.standards.get(standard.name), standard
    kept = next((one for one in _readable(visit) if one.name == name), None)
    if kept is None:
        raise NotHere
    return kept, parse_standard(kept.document)


def _place(state: StandardState, kept: KeptStandard | None) -> str:
    """done, now or later; what was replaced has gone the whole way."""
    if kept is None or kept.state not in WAY:
        return "done"
    passed = WAY.index(state) - WAY.index(kept.state)
    return "done" if passed < 0 else "later" if passed else "now"


def _comments_until(kept: KeptStandard | None) -> date | None:
    commenting = kept is not None and kept.state is StandardState.COMMENTING
    return kept.changed_on + timedelta(days=COMMENT_DAYS) if kept is not None and commenting else None


def _lines(standard: Standard, aspect: Aspect, scores: dict[str, Score]) -> Iterator[IndicatorLine]:
    for one in standard.indicators:
        if one.aspect == aspect.id:
            evidence = f"：{wording.listed(one.evidence)}" if one.evidence else ""
            measured = (
                f"{MODES[one.measure.mode]}{evidence}" if one.measure.mode else wording.listed(one.evidence)
            )
            yield IndicatorLine(one, measured, _stands(scores.get(one.id)))


def _stands(score: Score | None) -> str:
    """已扣0.25，未定1.00; 已得满分 where nothing more can change."""
    if score is None:
        return ""
    if score.state in ("waived", "not_applicable"):
        return "按满分计"
    parts = [f"已扣{score.lost}"] if score.lost else []
    parts += [f"未定{score.pending}"] if score.pending else []
    return "，".join(parts) or "满分"


def _own_standing(visit: Visit, standard: Standard) -> tuple[Branch, Standing] | None:
    """For whoever may read what his branch's points are made of, under the standard that counts."""
    branch = visit.work.people.roster().branch(visit.person.branch_on(visit.today) or "")
    if branch is None or standard != visit.house.standard:
        return None
    if not permissions.may_read_detail(visit.person, branch.name, visit.today):
        return None
    return branch, overview.of_branch(
        visit.work, visit.house, visit.person, branch.name, visit.today
    ).standing


def _changed(visit: Visit, kept: KeptStandard | None) -> Sequence[Change]:
    """Against what counts now, for what is still on its way."""
    if kept is None or kept.state not in WAY[:-1]:
        return ()
    now = visit.house.standard
    before = visit.work.standards.get(now.name)
    if before is None and now != shipped_standard():
        return ()
    text = before.document if before is not None else DEFAULT.read_text(encoding="utf-8")
    return changes(parse_document(text), parse_document(kept.document))


# ---------------------------------------------------------------------- on its way


def _steps(visit: Visit, kept: KeptStandard | None) -> list[tuple[str, str, bool]]:
    """What this reader may do with it now: code, words, whether a conference has to be named."""
    if kept is None:
        return []
    until = _comments_until(kept)
    return [
        (name, STEP_WORDS[name], step.needs_reference)
        for name, step in STEPS.items()
        if kept.state in step.sources
        and visit.person.roles & step.roles
        and not (name == "table" and until is not None and visit.today < until)
    ]


def _unread(visit: Visit, kept: KeptStandard | None) -> bool:
    """Whether this person is asked to say that he has read it."""
    if kept is None or kept.state is not StandardState.IN_FORCE:
        return False
    leads = permissions.may_answer(visit.person, visit.person.branch_on(visit.today) or "", visit.today)
    return leads and visit.person.account not in visit.work.standards.readers(kept)


def take_step(visit: Visit) -> GoTo:
    fields = visit.fields
    if fields.get("step", "") not in STEPS:
        raise NotHere
    name, reference = fields.get("name", ""), fields.get("reference", "").strip()
    standards.take_step(visit.work, visit.person, name, fields["step"], reference, visit.at)
    return _page_of(name) if fields["step"] != "withdraw" else GoTo("/standard")


def _page_of(name: str) -> GoTo:
    """A unit may call its standard what it likes."""
    return GoTo(f"/standard?name={quote(name)}")


def comment(visit: Visit) -> Page:
    """To the committee's office, which gathers what the branches say."""
    text = written(visit.fields.get("text", ""))
    if not text:
        raise NothingWritten
    standards.comment(visit.work, visit.person, visit.fields.get("name", ""), text, visit.at)
    facts = {"heading": "意见已经转给机关党委办公室", "sentence": "征求意见期间可以再提。"}
    return Page("done.html", facts | {"back": back(visit).path})


def add_draft(visit: Visit) -> Shown:
    """A new draft from its file; what is wrong in it is listed, each with its place."""
    file = visit.files.get("file")
    try:
        text = file.data.decode("utf-8-sig") if file is not None else ""
        draft = standards.DraftStandard(parse_standard(text), text)
    except StandardFaults as faults:
        return _faulty(list(faults.faults))
    except ValueError:  # no TOML, or no text
        return _faulty(["这不是标准文件。请先下载现行标准，在它上面修改。"])
    standards.register(visit.work, visit.person, draft, written(visit.fields.get("variant", "")))
    return _page_of(draft.standard.name)


def _faulty(faults: list[str]) -> Page:
    return Page("faulty_standard.html", {"faults": faults}, 409)


def file_of(visit: Visit) -> Download:
    """To be changed and brought back."""
    kept, standard = _chosen(visit)
    text = kept.document if kept is not None else DEFAULT.read_text(encoding="utf-8")
    return Download(f"{standard.name}.toml", text.encode())


def mark_read(visit: Visit) -> GoTo:
    standards.confirm_read(visit.work, visit.house, visit.person)
    return back(visit)


PAGES = (
    Look("/standard", show),
    Look("/standard/file", file_of),
    Press("/standard/comment", comment),
    Press("/standard/draft", add_draft, A_STANDARD),
    Press("/standard/step", take_step),
    Press("/standard/read", mark_read),
)
