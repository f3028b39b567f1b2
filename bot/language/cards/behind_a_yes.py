"""记吧，是周日; 行，讲稿我明天给李娜: the words that may be a yes, and those behind it [decision 221]."""

from bot.language.cards.no_yes import holds_back, is_no_yes
from bot.language.cards.plain_answers import wants_time
from bot.language.cards.plain_yes import has_second_thoughts
from bot.language.cards.reservations import has_a_reservation
from bot.language.cards.settling import is_strange
from bot.language.intents import Intent, Waiting
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase

LONGEST_YES, SHORTEST_REMARK, LONGEST_REMARK, LONGEST = 7, 7, 24, 60
_TELL_OR_PLAN = frozenset(
    {
        Intent.LOG_MEETING, Intent.LOG_ACTIVITY, Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_DUES, Intent.MAKE_UP, Intent.LEAVE,
        Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.NOTIFY, Intent.ADD_FINDING,
    }
)  # fmt: skip
_CLAUSE = phrase("[^，。；！~ ]+[，。；！~ ]*")
_OF_A_YES = phrase(
    "确[认定]|[没冇]有?得?(?:错|问题|毛病)|无误|同意|可以|要得|收到|就这[样么]|按这个|[oO][kK]+|提交|下[达发]|(?:通知|[改下])(?=吧)|现在|马上|赶紧|多?谢谢?|辛苦|麻烦"
    "|[对好行是系嗯恩登记定发交报中成妥1就先那请你上的了吧呀啊啦呢呐嘞哒滴哈，。；！~ ]"
)
_AGREES = phrase("[对好行是系嗯恩确登记定发交中成妥1]|[没冇]|同意|可以|要得|就这|[oO][kK]|下达")
_COMES_TO_MIND = phrase("^(?:[哦噢啊哎呃，]|对了|另外|还有就是|不过|但是?|就是|只是|顺便说一?下|补一句：?)+")


def yes_and_rest(words: str) -> tuple[str, str]:
    """Either may be empty; both are, of a long message."""
    clauses, at = _CLAUSE.findall(words) if len(words) <= LONGEST else [], 0
    while at < len(clauses) and len(clauses[at]) <= LONGEST_YES + 1 and not _OF_A_YES.sub("", clauses[at]):
        at += 1
    yes = "".join(clauses[:at]).rstrip("，。；！~ ")
    return (yes, "".join(clauses[at:])) if _AGREES.search(yes) else ("", "".join(clauses))


def as_if_alone(rest: str) -> str:
    """Without 哦, 不过."""
    return _COMES_TO_MIND.sub("", rest)


def may_count(said: Said, card: Waiting) -> bool:
    """A yes with a remark. Not for a verdict or for what takes something back, nor where a rule has its doubts."""
    doubts = (
        said.puts_a_question
        or is_no_yes(said.words)
        or holds_back(said.words, card)
        or wants_time(said)
        or has_a_reservation(said, card)
        or has_second_thoughts(said, card.readings[0].intent)
    )
    return not doubts and not is_strange(said) and tells_or_plans(card)


def tells_or_plans(card: Waiting) -> bool:
    return all(one.intent in _TELL_OR_PLAN for one in card.readings)


def last_clause(words: str) -> str:
    return "".join(_CLAUSE.findall(words)[-1:])


def may_be_a_remark(words: str) -> bool:
    """六支部也是 is too short for one."""
    return SHORTEST_REMARK <= len(words) <= LONGEST_REMARK and not TURNS.search(words)
