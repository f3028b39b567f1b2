"""Somebody finds his own record wrong: his secretary is told, and corrects it. Nobody rewrites his own.

What is wrong is chosen, not written: no word of an illness can get in [privacy 3].
"""

from datetime import date, datetime

from bot import wording
from bot.affairs.house import House
from bot.affairs.notices import opening
from bot.chat import Reply
from bot.domain.activity import EVENT_NAMES
from bot.domain.people import Person, Roster
from bot.domain.refusal import NotAllowed
from bot.domain.refused_work import FilledWrong
from bot.store.work import Work

MATTERS = (*EVENT_NAMES.values(), "学时", "志愿服务", "谈心谈话", "先锋创绩", "姓名、小组或职务")
FAULTS = (
    "参加了，没有记上",
    "没有参加，记成了参加",
    "请过假，记成了缺席",
    "补学了，没有记上",
    "数字或内容不对",
)


def corrector(roster: Roster, person: Person, today: date) -> Person | None:
    """The secretary of the branch he is in today."""
    return roster.secretary(person.branch_on(today) or "", today)


def ask(work: Work, house: House, by: Person, matter: str, fault: str, on: date | None, at: datetime) -> None:
    """The same wish is passed on once a day.

    Raises:
        FilledWrong; NotAllowed: the branch has no secretary.
    """
    if matter not in MATTERS or fault not in FAULTS:
        raise FilledWrong("哪里不对", f"“{FAULTS[0]}”")
    if on is not None and on > at.date():
        raise FilledWrong("记录的日期", f"{wording.day(at.date())}或更早")
    secretary = corrector(work.people.roster(), by, at.date())
    if secretary is None:
        raise NotAllowed("机关党委办公室")
    what = f"{wording.full_day(on) if on else ''}{matter}"
    work.promises.add(
        f"correction:{at:%Y-%m-%d}:{by.account}:{MATTERS.index(matter)}:{FAULTS.index(fault)}:{on}",
        work.people.reach(secretary),
        Reply(
            f"【更正申请】{wording.comrade(by)}说本人的记录有误：{what}，{fault}。记录还没有改，请向本人核实后更正。"
        ),
        not_before=opening(house, at),
        in_hours=True,
    )
    work.audit.note("correction_asked", f"member:{by.account}")
