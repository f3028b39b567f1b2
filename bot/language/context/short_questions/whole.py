"""A short question and the matter that it is of, as one whole question."""

import re
from dataclasses import dataclass

from bot.domain.people import Office
from bot.language.context.short_questions.matters import A_PROBLEM, MATTERS, MatterAsked
from bot.language.context.short_questions.points import PointAsked, is_a_short_question, point_of, what_else
from bot.language.intents import Intent, Sure, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_HIMSELF, _THE_BRANCH = phrase("[我俺](?!们|[组支])"), phrase("支部|[我咱]们|咱|组里|[我本]组")
_A_GROUP = phrase("组里|[我本]组|(?:我们|咱们?)党?小?组")
_SO = phrase("^(?:[那哦，]|这[个项]?(?![次回周月]|个月))+")
_NEED_NONE = frozenset({Intent.WHOAMI, Intent.QUERY_TODO, Intent.QUERY_TERM, Intent.PRIVACY})
_NOTHING_IS_OWED, _WHAT_IS_OWED = ("请假", "出勤"), phrase("还差|够|达标|满了")
_THIS_YEAR, _ANY_YEAR = "今年", phrase("今年|一年|每年|全年")


@dataclass(frozen=True, slots=True)
class SpokenOf:
    """A matter, which problem or meeting `it` is, and of `who` or `where` it was asked, if that was said."""

    matter: MatterAsked
    it: str = ""
    who: str = ""
    where: str = ""

    def is_in(self, text: str) -> bool:
        return self.it in text if self.matter is A_PROBLEM else self.matter.words.search(text) is not None


def spoken_of(said: Said, *, is_his: bool) -> SpokenOf | None:
    """`is_his`: a question of his own; in an answer of ours he himself is named, and his branch."""
    fitting = ((one, one.words.search(said.words)) for one in MATTERS)
    matter, found = next(((one, found) for one, found in fitting if found), (None, None))
    if matter is None or found is None:
        return None
    who = said.known()[0].name if is_his and len(said.known()) == 1 else ""
    return SpokenOf(matter, found[0], who, _where(said))


def _where(said: Said) -> str:
    named = {one for one in said.values(BRANCH) if one not in (OWN, said.speaker.branch)}
    if _A_GROUP.search(said.words):
        return "我们小组"
    return "" if len(named) != 1 else "全院" if ALL in named else str(named.pop())


def may_need_its_matter(words: str, alone: Understanding) -> bool:
    """A first look: it names none, or its point is one that is known."""
    if (
        alone.asked is None
        and alone.sure is Sure.QUITE
        and any(one.intent in _NEED_NONE for one in alone.readings)
    ):
        return False
    return is_a_short_question(words) and (point_of(words) is not None or not names_its_own(words))


def names_its_own(words: str) -> list[MatterAsked]:
    """算学时吗 and 占几分 are asked of another matter."""
    point = point_of(words)
    beside = {
        PointAsked.COUNTS_AS_HOURS: "学时",
        PointAsked.POINTS: "星级",
        PointAsked.PROOF: "请假",
        PointAsked.MORE_TIME: "延期",
    }
    return [
        one for one in MATTERS if one.words.search(words) and (point is None or one.name != beside.get(point))
    ]


def is_far_from_leave(said: Said) -> bool:
    """党费交给谁: however short it is, it is not about a request that waits."""
    named = {one.name for one in names_its_own(said.words)}
    is_far = bool(named) and named.isdisjoint(("请假", "补学", "自学", "周五学习", "{it}", "出勤"))
    return is_far and is_a_short_question(said.words) and not said.known()


def by_its_point(said: Said, of: SpokenOf) -> str:
    """The question that is known; empty where there is none, or it would lose the time that he has named."""
    point = _point(said, of)
    question = of.matter.questions.get(point, "") if point else ""
    times = [said.marks.plain(one) for one in re.findall(PERIOD, said.text)]
    times = [one for one in times if not _ANY_YEAR.fullmatch(one)]
    if len(times) > question.count(_THIS_YEAR):
        return ""
    who = "我" if _HIMSELF.search(said.words) else of.who or "我"
    if "{who}" in question and who == "我" and re.search("[他她]", said.words):
        return ""
    only_leads_a_group = said.speaker.offices == {Office.GROUP_LEADER} and point is PointAsked.WHO_LACKS
    where = _where(said) or of.where or "我们小组" * (only_leads_a_group and "支部" not in said.words)
    question = question.replace(_THIS_YEAR, times[0]) if times else question
    return question.format(it=of.it, who=who, where=where, all="各支部" * bool(said.speaker.roles))


def what_else_it_names(said: Said, of: SpokenOf) -> str:
    """Than that matter, a time, and what fits any matter: 入党申请书交给谁 is not of the dues. All of it, where it names people or days."""
    of_another_branch = said.branch_name(default=False) not in (None, said.speaker.branch)
    if of_another_branch or said.group() is not None or re.search(f"{NAME}|{ITEM}|{DAY}", said.text):
        return said.words
    words = said.marks.plain(re.sub(PERIOD, "", said.text))
    return what_else(of.matter.words.sub("", words.replace(of.matter.name, "")))


def _point(said: Said, of: SpokenOf) -> PointAsked | None:
    """How a branch stands is who of it lacks; and who answers for nobody else asks what he lacks himself."""
    point, by = point_of(said.words), said.speaker
    is_of_himself = _HIMSELF.search(said.words) is not None
    is_of_many = not is_of_himself and not of.who and bool(of.where or _THE_BRANCH.search(said.words))
    if point is PointAsked.WHO_LACKS:
        is_for_none = not (by.offices or by.roles or is_of_many or "谁" in said.words)
        return PointAsked.HOW_IT_STANDS if is_of_himself or is_for_none else point
    if point is not PointAsked.HOW_IT_STANDS:
        return point
    counts_heads, wants_what_is_owed = "人" in said.words, _WHAT_IS_OWED.search(said.words)
    if counts_heads or (wants_what_is_owed and of.matter.name in _NOTHING_IS_OWED):
        return None
    knows_of_many = "{where}" in of.matter.questions.get(point, "")
    return PointAsked.WHO_LACKS if is_of_many and not knows_of_many else point


def with_its_name(said: Said, of: SpokenOf) -> str:
    """志愿服务上回是哪天: for the reader to make of it what it can."""
    if said.first(EVENT) is not None:
        return ""
    has_whose = _HIMSELF.search(said.words) or _THE_BRANCH.search(said.words)
    whose = "" if has_whose or "谁" in said.words else of.who or of.where
    return f"{whose}{of.matter.name.format(it=of.it)}{_SO.sub('', said.words)}"
