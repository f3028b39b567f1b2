"""换届: how long the branch committee's term runs, elections, extensions and vacancies [members 7]."""

from collections.abc import Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import terms
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.slots import branch_in_words
from bot.domain import permissions
from bot.domain.people import Branch
from bot.domain.refusal import NotAllowed, NotFound
from bot.domain.term import Term, ends_on
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()


@routes.on(Intent.QUERY_TERM, title="换届", examples=("我们换届到什么时候",), reads=True)
def term(message: Message, work: Work) -> Reply:
    wanted = str(message.slots.get("branch", message.sender.branch))
    if wanted == "all":
        if not message.sender.roles & permissions.OVERSEEING:
            raise NotAllowed("机关党委")
        if (then := _time_asked_of(message)) is not None:
            return Reply(_ending(message, work, *then))
        return Reply("\n".join(_line(branch, message, work) for branch in message.roster.branches))
    if not permissions.may_read_total(message.sender, wanted, message.today):
        raise NotAllowed("机关党委")
    branch = message.roster.branch(wanted)
    if branch is None:
        raise NotFound(wanted)
    return Reply(_line(branch, message, work))


@routes.on(
    Intent.LOG_TERM,
    title="登记换届和空缺",
    examples=("11月20日换届选举完成，任期三年", "副书记从10月2日起空缺"),
    audience=Audience.BRANCH,
)
def log_term(message: Message, work: Work) -> Reply | Proposal | Question:
    branch = branch_in_words(message).name
    permissions.require_term_entry(message.sender, branch, message.today)
    if "what" not in message.slots:
        return Reply("请说是什么事、哪一天，例如“11月20日换届选举完成”“副书记从10月2日起空缺”。")
    if "date" not in message.slots:
        return Question("请问批准延期到哪一天？例如“批准延期换届到2027年3月31日”。")
    with work.savepoint(keep=message.confirmed):
        what = _happened(message, work, branch, date.fromisoformat(message.slots["date"]))
    if message.confirmed:
        return Reply(f"已登记：{branch}{what}。", done="已登记")
    return Proposal("换届登记", (("支部", branch), ("内容", what)), message.slots, correctable=False)


def _happened(message: Message, work: Work, branch: str, on: date) -> str:
    """Write down what happened to the term, and say it."""
    house, by, at = message.house, message.sender, message.at
    posts = message.particulars.posts
    match message.slots["what"]:
        case "elected":
            years = message.particulars.term_years
            return _elected(terms.elect(work, house, by, branch, on, years, at))
        case "extended":
            terms.extend(work, house, by, branch, on, at)
            return f"批准延期换届到{wording.full_day(on)}"
        case "vacant":
            terms.vacate(work, house, by, branch, posts, on, at)
            return f"{wording.listed(posts)}从{wording.full_day(on)}起空缺"
        case _:
            terms.fill(work, house, by, branch, posts, on, at)
            return f"{wording.listed(posts)}{wording.full_day(on)}补选到位"


# ---------------------------------------------------------------------- the sentences


def _elected(term: Term) -> str:
    return f"{wording.full_day(term.starts_on)}换届，任期{term.years}年"


def _line(branch: Branch, message: Message, work: Work) -> str:
    known = terms.terms_of(work, message.house, branch, message.today)
    if not known:
        return f"{branch.name}：没有登记届期，请告知机关党委办公室补充。"
    now = known[-1]
    end = ends_on(now, message.house.standard.terms.extension_max_days)
    extended = "（含批准延期）" if now.extended_to is not None else ""
    return (
        f"{branch.name}本届任期{wording.full_day(now.starts_on)}至{wording.full_day(end)}{extended}，"
        f"{_time_left((end - message.today).days)}。{_vacancies(known)}"
    )


def _time_asked_of(message: Message) -> tuple[date, str] | None:
    """By when the terms are to end, and that in words. Soon is by the end of next year."""
    today = message.today
    span = message.time_ahead
    if span is not None and span["to"] > str(today) and message.says(DeedCue.WHOSE_TERM_ENDS):
        last = date.fromisoformat(span["to"])
        return last, f"任期已满或在{wording.full_day(last)}前届满"
    if span is None and message.says(DeedCue.TERM_IS_OVER):
        return today - timedelta(days=1), "任期已满、还没有换届"
    soon = date(today.year + 1, 12, 31)
    return (soon, f"任期已满或在{soon.year}年底前届满") if message.says(Cue.TERM_ENDS_SOON) else None


def _ending(message: Message, work: Work, last: date, then: str) -> str:
    """The soonest first."""
    most = message.house.standard.terms.extension_max_days
    known = {one: terms.terms_of(work, message.house, one, message.today) for one in message.roster.branches}
    ends = {one: ends_on(each[-1], most) for one, each in known.items() if each}
    soon = sorted(
        (one for one, end in ends.items() if end <= last),
        key=ends.__getitem__,
    )
    head = f"{then}的支部{len(soon)}个{'：' if soon else '。'}"
    return "\n".join(
        [head, *(_line(one, message, work) for one in (*soon, *(one for one in known if not known[one])))]
    )


def _time_left(days: int) -> str:
    return f"还有{days}天" if days >= 0 else f"已超过{-days}天，请尽快换届或报批延期"


def _vacancies(known: Sequence[Term]) -> str:
    """The posts of the last term that nobody has filled."""
    present = [term for term in known if term.starts_on == known[-1].starts_on and term.filled_on is None]
    posts = [post for term in present for post in term.vacant_posts]
    return f"空缺：{wording.listed(posts)}，请及时补选。" if posts else ""
