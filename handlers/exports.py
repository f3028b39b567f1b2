"""把整改台账导出来: the file itself, for whoever may take it away."""

from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import checkin_codes
from bot.affairs.exports import OnlyProblems, WantedDocument, next_session
from bot.chat import Document, Picture, Reply
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import day_of, event_of, period_of
from bot.documents.checkin_code import as_picture
from bot.documents.exports import WHOLE, as_one, export
from bot.documents.forms import FORMS
from bot.domain.people import Role
from bot.domain.refusal import NoSession, NotAllowed, NothingHeld
from bot.language.exactly.own_file import OWN_FILE
from bot.language.figures.columns import OF_A_FORM
from bot.language.intents import Intent
from bot.language.marking.problem_cues import ProblemCue
from bot.store.work import Work

routes = Router()

OF_A_QUARTER = frozenset({"pack", "quarter_end"})
OF_A_MEETING = frozenset({"sign_in", "minutes"})
OF_PROBLEMS = frozenset({"findings", "rectification"})
OF_THE_DUTY_REPORT = frozenset({"duty_report", "ballot"})
OF_A_RATING = frozenset({"stars", "score_sheet", "application"})
_ONLY = {
    OnlyProblems.OPEN: ProblemCue.THE_OPEN_ONES,
    OnlyProblems.OVERDUE: ProblemCue.THE_OVERDUE_ONES,
    OnlyProblems.CLOSED: ProblemCue.THE_CLOSED_ONES,
}


@routes.on(
    Intent.EXPORT,
    title="导出表格",
    examples=("把整改台账导出来", "把四季度会议记录整理一份给我"),
    reads=True,
    audience=Audience.BRANCH,
    in_group="表格已私信您。",
)
def send_document(message: Message, work: Work) -> Reply:
    name = str(message.slots.get("document", ""))
    if name == "code":
        return _code(message, work)
    if name == "attendance" and (days := period_of(message)) and days[0] == days[1] > message.today:
        name = "sign_in"  # the sheet that is signed there
    if name not in FORMS:
        return Reply(_these())
    wanted = replace(_wanted(message, work, name), only=_only(message, name))
    try:
        documents = export(work, message.house, name, wanted)
    except (NothingHeld, NoSession):
        if wanted.event is None:
            raise
        return Reply(
            f"{wanted.branch}{wanted.time}没有{wording.event_name(wanted.event)}的登记，没有{FORMS[name].title}可以导出。"
        )
    except NotAllowed as refused:
        of_other_branches = name in OF_PROBLEMS and Role.INSPECTOR in message.sender.roles
        raise (NotAllowed("机关党委办公室") if of_other_branches else refused) from None
    kind = (
        wording.event_name(wanted.event)
        if wanted.event and name in OF_A_MEETING and wanted.first < wanted.last
        else ""
    )
    what = f"{wanted.time}{kind}{wanted.titled(FORMS[name].title)}"
    whose = documents[0].name.partition("_")[0] if len(documents) == 1 else WHOLE
    hint = "\n要各支部放在一张表上，请说“汇总成一张表”。" * (len(documents) > 1 and name in OF_A_FORM)
    return Reply(_sent(f"{whose}{what}", documents) + hint, document=as_one(documents, f"{whose}{what}"))


@routes.on(Intent.QUERY_OWN, title="导出我的记录", reads=True, about=OWN_FILE, in_group="表格已私信您。")
def send_own_record(message: Message, work: Work) -> Reply:
    """The same file as on his own page."""
    from bot.documents import own_record  # brings xlsxwriter along, which a start can do without

    if name := message.slots.get("colleague"):
        return Reply(f"个人记录的文件只能本人导出。要看情况，可以问“{name}今年的学习情况”。")
    year = min(int(message.slots.get("year", message.today.year)), message.today.year)
    made = own_record.make(work, message.house, message.sender, year, message.today)
    return Reply(_sent(f"您{year}年全年的个人记录", [made]), document=made)


def _code(message: Message, work: Work) -> Reply:
    """The code of the next session, and the page that shows it to a whole room."""
    house, by = message.house, message.sender
    if message.slots.get("branch", by.branch) != by.branch:
        return Reply("签到码由开会的支部自己来要，请他们的书记说一声“签到码”。")
    try:
        session, *others = checkin_codes.to_sign(
            work, house, by, message.at, on=day_of(message), event=event_of(message)
        )
    except NotAllowed as reason:
        return Reply(f"签到码由{reason.who}来要。您到了的话，直接说“签到”就行。")
    picture = as_picture(checkin_codes.address(work, house, session))
    what = wording.session(session.event, session.held_on, session.group, session.starts_at)
    page = f"{house.address}/branch/{work.people.branch_id(session.branch)}/code"
    text = f"{what}的签到码。用{message.house.programs}扫一扫，按一下就签到。"
    if session.held_on == message.today:
        text += f"\n会场投屏请打开：{page}"
    other = next((one.event for one in others if one.event is not session.event), None)
    if other is not None:
        text += f"\n要别的会的，可以说“{wording.event_name(other)}签到码”。"
    return Reply(text, picture=Picture("签到码.png", picture), aside="签到码已私信您。")


def _wanted(message: Message, work: Work, name: str) -> WantedDocument:
    """Of the time that was said; else a sign-in sheet of the next session, a folder of papers of this quarter, a rating of the year being rated, all else of this year."""
    house, by, today = message.house, message.sender, message.today
    branch = str(message.slots.get("branch", ""))
    wanted = WantedDocument.of(house, by, today, branch=branch, event=event_of(message))
    period = period_of(message)
    is_when_it_is_needed = (
        period is not None and period[0] == period[1] > today and name in OF_A_RATING | OF_PROBLEMS
    )
    if period is not None and not is_when_it_is_needed:
        return replace(wanted, first=period[0], last=period[1])
    if name == "sign_in":
        day = next_session(work, house, branch or by.branch, today, wanted.event)
        return replace(wanted, branch=branch or by.branch, first=day, last=day)
    if name in OF_A_QUARTER:
        return WantedDocument.of(house, by, today, branch=wanted.branch, quarter=(today.month + 2) // 3)
    if name in OF_A_RATING | OF_THE_DUTY_REPORT:
        return WantedDocument.of(house, by, today, branch=wanted.branch, year=work.ratings.being_rated(today))
    if name in OF_PROBLEMS:
        return WantedDocument.of(house, by, today, branch=wanted.branch, year=_found_last(work, today))
    return wanted


def _only(message: Message, name: str) -> OnlyProblems:
    """All of them, unless one kind is named."""
    such = [one for one, cue in _ONLY.items() if name in OF_PROBLEMS and message.says(cue)]
    if OnlyProblems.OVERDUE in such and OnlyProblems.CLOSED not in such:
        return OnlyProblems.OVERDUE  # 到期没改的
    return such[0] if len(such) == 1 else OnlyProblems.ALL


def _found_last(work: Work, today: date) -> int:
    """The year of the newest problem: in January the last year's are still being put right."""
    return max((case.item.found_on.year for case in work.cases.all()), default=today.year)


def _sent(what: str, documents: list[Document]) -> str:
    if len(documents) == 1:
        return f"{what}，请查收文件。"
    return f"{what}，共{len(documents)}份，已放进一个压缩包，请查收。"


def _these() -> str:
    titles = wording.listed(form.title for form in FORMS.values())
    return f"这一份还不能导出。可以导出的有：{titles}。"
