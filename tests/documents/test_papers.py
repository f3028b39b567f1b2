"""Word documents: records, applications, notices and reports, as they are printed and signed."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from docx import Document
from typer.testing import CliRunner

from bot.__main__ import build
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.forms import FORMS
from bot.documents.papers.drafts import DRAFTS, write
from bot.documents.papers.filling import filled
from bot.documents.papers.templates import SHIPPED, TITLES
from bot.domain.activity import Activity, Event, Presence, Reason, State
from bot.domain.ledger import Application
from bot.domain.people import Role
from bot.domain.refusal import FaultyTemplate, NothingHeld
from bot.ground.almanac import load_calendar
from bot.standards import shipped_standard
from bot.store import Store, Work
from tests import make

HOUSE = House(shipped_standard(), load_calendar(), "示例中级人民法院机关党委")
AWKWARD = "“两高”意见 & <b>学习</b>{{ 7*7 }}\x07"
AS_PRINTED = "“两高”意见 & <b>学习</b>{{ 7*7 }}"
WORDS = [name for name, form in FORMS.items() if form.suffix == "docx"]
MEETING = Activity(make.BRANCH, Event.COMMITTEE_MEETING, date(2026, 11, 23), state=State.CONFIRMED)


def text(document: bytes) -> str:
    """Everything that stands in it, cell by cell."""
    opened = Document(BytesIO(document))
    cells = [cell.text for table in opened.tables for row in table.rows for cell in row.cells]
    return "\n".join([*(paragraph.text for paragraph in opened.paragraphs), *dict.fromkeys(cells)])


def wanted(work: Work, first: date = date(2026, 10, 1), last: date = date(2026, 12, 31)) -> WantedDocument:
    roster = work.people.roster()
    secretary = roster.secretary(make.BRANCH, make.FRIDAY)
    assert secretary is not None
    by = replace(secretary, roles=frozenset({Role.FULL_TIME_DEPUTY}))
    return WantedDocument(by, HOUSE.organ, first, last, make.FRIDAY, make.BRANCH)


def made(store: Store, name: str, **asked: date) -> bytes:
    return store.read_now(lambda work: FORMS[name].make(work, HOUSE, wanted(work, **asked)))


def hold(store: Store, meeting: Activity, *away: tuple[str, Presence, Reason | None]) -> None:
    def say(work: Work) -> None:
        kept, roster = work.records.add(meeting), work.people.roster()
        for account, presence, reason in away:
            person = roster.person(account)
            assert person is not None
            work.records.mark(kept, person, presence, reason=reason)

    store.run_now(say)


def test_the_shipped_templates_are_what_their_drafts_say(tmp_path: Path) -> None:
    write(tmp_path)
    for name in DRAFTS:
        kept, drawn = (
            ZipFile(folder / f"{name}.docx").read("word/document.xml") for folder in (SHIPPED, tmp_path)
        )
        assert kept == drawn, f"make papers: {name}"


def test_minutes_hold_topics_points_and_resolutions_apart(store: Store) -> None:
    told = replace(
        MEETING,
        topic=AWKWARD,
        more_topics=("发展对象",),
        points=("冬季防火",),
        resolutions=("由王芳负责",),
        yes=4,
        no=0,
    )
    hold(
        store,
        told,
        ("m1", Presence.ON_LEAVE, Reason.ILLNESS),
        ("m2", Presence.ON_LEAVE, Reason.OFFICIAL_DUTY),
    )
    page = text(made(store, "minutes"))
    for cell in (
        f"1. {AS_PRINTED}\n2. 发展对象",
        "冬季防火",
        "由王芳负责",
        "赞成4票，反对0票",
        "党员0、党员3、党员4",
        "党员1、党员2（公务）",
    ):
        assert cell in page.split("\n\n")[-1] or cell in page
    assert "病" not in page


def test_who_is_unnamed_stays_unnamed(store: Store) -> None:
    hold(store, replace(MEETING, due=5, present=2), ("m1", Presence.ABSENT, None))
    page = text(made(store, "minutes"))
    assert "党员1；另有2人未到会，原因没有登记" in page
    assert "见签到表" in page


def test_a_planned_meeting_has_a_form_to_finish_by_hand(store: Store) -> None:
    hold(store, replace(MEETING, state=State.PLANNED, held_on=date(2026, 12, 1), place="三楼会议室"))
    assert "三楼会议室" in text(made(store, "minutes", first=date(2026, 12, 1), last=date(2026, 12, 1)))


def test_without_a_meeting_there_are_no_minutes(store: Store) -> None:
    with pytest.raises(NothingHeld):
        made(store, "minutes")


@pytest.mark.parametrize("name", [name for name in WORDS if name != "minutes"])
def test_every_document_can_be_had_before_anything_is_known(store: Store, name: str) -> None:
    assert "{{" not in text(made(store, name))


def test_an_application_says_what_was_applied_for(store: Store) -> None:
    applied = Application(make.BRANCH, 2026, star=4, self_score=Decimal("95.5"))
    store.run_now(lambda work: work.ledger.save([applied]))
    page = text(made(store, "application")).splitlines()
    assert {"四星", "95.5分"} <= set(page)


@pytest.mark.parametrize("name", ["application", "duty_report"])
def test_a_years_paper_counts_from_january_though_a_quarter_was_chosen(store: Store, name: str) -> None:
    hold(store, replace(MEETING, held_on=date(2026, 3, 23)))
    hold(store, MEETING)
    assert "支委会2次" in text(made(store, name))


def test_a_unit_may_replace_a_template(tmp_path: Path) -> None:
    own, house = Document(), replace(HOUSE, templates=tmp_path)
    own.add_paragraph("本院 {{ 年度 }} 年测评")
    own.save(str(tmp_path / f"{TITLES['ballot']}.docx"))
    assert text(filled(house, "ballot", {"年度": 2026, "述职人": []})) == "本院 2026 年测评"
    assert "述职报告" in text(
        filled(
            house, "duty_report", dict.fromkeys(("年度", "支部", "书记", "工作情况", "问题情况", "日期"), "")
        )
    )


def test_the_shipped_template_is_a_start_for_ones_own(tmp_path: Path) -> None:
    app = build(["export"])
    done = CliRunner().invoke(app, ["export", "--template", "会议记录", "--out", str(tmp_path)])
    assert (done.exit_code, done.stdout) == (0, f"已导出 {tmp_path / '会议记录.docx'}\n")
    assert "{{ 会.主持人 }}" in text((tmp_path / "会议记录.docx").read_bytes())


@pytest.mark.parametrize(
    ("spoil", "why"),
    [
        (lambda own: own.add_paragraph("{{ 年渡 }}"), "年渡"),
        (lambda own: own.add_paragraph("{{ 年度 "), "占位写得不对"),
    ],
)
def test_a_template_that_cannot_be_filled_is_named(
    tmp_path: Path, spoil: Callable[[object], object], why: str
) -> None:
    own = Document()
    spoil(own)
    own.save(str(tmp_path / "述职测评表.docx"))
    with pytest.raises(FaultyTemplate) as faulty:
        filled(replace(HOUSE, templates=tmp_path), "ballot", {"年度": 2026})
    assert faulty.value.file == "述职测评表.docx"
    assert why in faulty.value.problem


def test_a_pack_says_first_what_is_missing(store: Store) -> None:
    hold(store, MEETING)
    packed = ZipFile(BytesIO(made(store, "pack")))
    names = packed.namelist()
    assert names[0] == "00_目录.docx"
    assert names[1:] == sorted(names[1:], key=lambda name: name[:2])
    assert "缺支委会10月" in text(packed.read(names[0]))


def test_the_bulletin_praises_only_for_what_has_fallen_due(store: Store) -> None:
    def on(today: date) -> str:
        return text(
            store.read_now(
                lambda work: FORMS["bulletin"].make(work, HOUSE, replace(wanted(work), today=today))
            )
        )

    assert make.BRANCH not in on(date(2026, 10, 8))
    hold(store, replace(MEETING, event=Event.FRIDAY_STUDY, held_on=date(2026, 10, 9), due=12, present=12))
    assert "第三党支部已到期的周五学习均已开展并登记" in on(date(2026, 10, 12))
