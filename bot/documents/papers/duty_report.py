"""述职报告: begun with the numbers of the year; what they mean is the secretary's to write."""

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.papers.filling import filled
from bot.documents.papers.year import problems_found, since_january, work_done
from bot.store.work import Work


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    wanted = since_january(wanted)
    secretary = work.people.roster().secretary(wanted.branch, wanted.as_of)
    problems = problems_found(work, wanted)
    return filled(
        house,
        "duty_report",
        {
            "年度": wanted.year,
            "支部": wanted.branch,
            "书记": secretary.name if secretary is not None else "",
            "工作情况": work_done(work, house, wanted),
            "问题情况": [f"检查发现的问题：{'；'.join(problems)}。"] if problems else [],
            "日期": wording.full_day(wanted.today),
        },
    )
