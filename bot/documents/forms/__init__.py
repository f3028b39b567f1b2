"""The documents of an office, one file each. This table is the only registration."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from importlib import import_module

from bot.affairs.exports import Readership, WantedDocument
from bot.affairs.house import House
from bot.store.work import Work

Maker = Callable[[Work, House, WantedDocument], bytes]
"""`make(work, house, wanted)` gives the whole file. Who may have it was asked before (bot.documents.exports)."""


@dataclass(frozen=True, slots=True)
class Form:
    """`module` of `bot.documents` has the function `make`; it is loaded when somebody wants the document.

    `together`: what is asked of all branches is one file, for which `wanted.branch` is empty; else each has its own.
    """

    title: str
    module: str
    audience: Readership = Readership.BRANCH
    together: bool = False
    suffix: str = "xlsx"

    @property
    def make(self) -> Maker:
        maker: Maker = import_module(f"bot.documents.{self.module}").make
        return maker


FORMS: Mapping[str, Form] = {
    "sign_in": Form("签到表", "forms.sign_in"),
    "ledger": Form("组织生活台账", "forms.ledger"),
    "friday_study": Form("周五学习日登记表", "forms.friday_study"),
    "attendance": Form("考勤表", "forms.attendance"),
    "hours": Form("学时登记表", "forms.study_hours"),
    "findings": Form("问题清单", "forms.findings", together=True),
    "rectification": Form("整改台账", "forms.rectification", together=True),
    "stars": Form("星级评定汇总表", "forms.stars", Readership.ORGAN, together=True),
    "score_sheet": Form("考核评分表", "forms.score_sheet"),
    "terms": Form("换届台账", "forms.terms", together=True),
    "cadres": Form("党务干部登记", "forms.cadres", together=True),
    "roster": Form("党员花名册", "forms.roster", together=True),
    "dues": Form("党费收缴登记", "forms.dues"),
    "services": Form("志愿服务结对共建登记", "forms.services"),
    "room": Form("八有检查表", "forms.room"),
    "talks": Form("谈心谈话登记", "forms.talks"),
    "duties": Form("三会一课完成情况表", "forms.duties", together=True),
    "summary": Form("领导一页汇总", "forms.summary", Readership.ORGAN, together=True),
    "minutes": Form("会议记录", "papers.minutes", suffix="docx"),
    "application": Form("星级申报表", "papers.application", suffix="docx"),
    "duty_report": Form("述职报告", "papers.duty_report", suffix="docx"),
    "ballot": Form("述职测评表", "papers.ballot", together=True, suffix="docx"),
    "inspection_notice": Form(
        "检查通知", "papers.inspection_notice", Readership.ORGAN, together=True, suffix="docx"
    ),
    "bulletin": Form("检查通报", "papers.bulletin", Readership.ORGAN, together=True, suffix="docx"),
    "pack": Form("迎检材料", "papers.pack", together=True, suffix="zip"),
    "quarter_end": Form("季末材料", "papers.quarter_end", Readership.ORGAN, together=True, suffix="zip"),
}
"""What people and programs call a document → the form, in the order in which they are offered."""
