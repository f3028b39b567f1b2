"""述职测评表: the secretaries who report, and room for a tick. Who filled it in stands nowhere."""

from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.forms.scope import branches
from bot.documents.papers.filling import filled
from bot.store.work import Work


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    roster = work.people.roster()
    reporting = [(one.name, roster.secretary(one.name, wanted.as_of)) for one in branches(work, wanted)]
    lines = [
        {"序号": place, "支部": branch, "姓名": secretary.name if secretary is not None else ""}
        for place, (branch, secretary) in enumerate(reporting, 1)
    ]
    return filled(house, "ballot", {"年度": wanted.year, "述职人": lines})
