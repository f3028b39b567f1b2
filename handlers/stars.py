"""星级申报: the branch's own application, with what stands in its way said before it is handed in [stars 2]."""

from decimal import Decimal

from bot import refusals, wording
from bot.affairs.applications import hand_in, remarks, require_possible
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.what_counts import SELF_SCORE
from bot.domain.application import closing_day, opening_day
from bot.domain.ledger import Application
from bot.domain.refused_work import ApplicationOutOfTime
from bot.domain.scoring import standing
from bot.language.intents import Intent
from bot.store.work import Work
from bot.store.year import branch_year

routes = Router()


@routes.on(Intent.APPLY_STAR, title="申报星级", examples=("我们申报四星",), audience=Audience.BRANCH)
def apply_star(message: Message, work: Work) -> Reply | Proposal | Question:
    branch = str(message.slots.get("branch", message.sender.branch))
    application, house = _application(message, branch), message.house
    if message.particulars.names_the_year_before(application.year) and message.today < opening_day(
        house.standard, application.year
    ):
        last = application.year - 1
        return Reply(
            f"没有登记：{last}年度的申报{wording.day(closing_day(house.standard, last))}已经截止。要补报或改报，请找{whom.office(message)}。"
        )
    try:
        require_possible(house, message.sender, application, message.at)
    except ApplicationOutOfTime as refused:
        if refused.why != "unexplained":
            raise
        return Question(refusals.sentence(refused), fills="late_reason")
    if not message.confirmed:
        facts = branch_year(work, branch, application.year, message.today, house.standard, house.calendar)
        before = [one for one in facts.books.applications if one.year == application.year]
        return Proposal(
            "星级申报",
            _facts(application),
            message.slots,
            remarks(standing(facts), application, before[-1] if before else None),
            correctable=False,
        )
    hand_in(work, house, message.sender, application, message.at)
    return Reply(
        f"已提交{branch}{application.year}年度{wording.star(application.star)}级申报。"
        f"申报截止{wording.day(closing_day(house.standard, application.year))}，截止前可以改报。",
        done="已申报",
    )


def _application(message: Message, branch: str) -> Application:
    return Application(
        branch,
        message.today.year,
        int(message.slots["star"]),
        Decimal(message.slots[SELF_SCORE]) if SELF_SCORE in message.slots else message.particulars.self_score,
        message.today,
        str(message.slots.get("late_reason", "")) or message.particulars.because,
    )


# ---------------------------------------------------------------------- the sentences


def _facts(application: Application) -> tuple[tuple[str, str], ...]:
    return (
        ("支部", application.branch),
        ("年度", str(application.year)),
        ("申报星级", f"{wording.star(application.star)}级"),
        *(
            (("自评分", wording.points(application.self_score)),)
            if application.self_score is not None
            else ()
        ),
        *((("迟交原因", application.late_reason),) if application.late_reason else ()),
    )
