"""同意二支部8号延期; 1号公开栏改好了: one thing, called by several of its particulars in one breath [decision 177]."""

import re
from dataclasses import dataclass

from bot.language.context.pointing import may_be_problems
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, EVENT
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_VERB_FIRST = "(?:我?不?(?:同意|批准|采纳)|驳回|签收|通过|退回|提交|撤销|取消|把)?"
_ITS_BRANCH = phrase(f"{_VERB_FIRST}({BRANCH})")
_A_STEP = phrase(
    f"{_VERB_FIRST}的?(?:(?P<number>[0-9]{{1,3}})号)?的?(?P<matter>[^，。；： ]{{0,14}}?)(?P<is_named>的?问题|那[条个])?的?"
    "(?:已经?|我)?(?:(?:验收)?不?通过|销号|退回|整改完|改[好完]|(?:申请)?延期|签收|异议|$)"
)
_TAKES_A_STEP = phrase("通过|销号|退回|整改完|改[好完]|延期|签收|(?<=[号的部])异议")
_OF_SEVERAL = phrase("[和跟及与、都也]|还有|一[起并]|通知|告诉|提醒|催")
_OF_ITS_OWN = phrase(
    f"{_VERB_FIRST}{BRANCH}(?![要在借也和跟与、占用]|.*(?:联合|共建))[^，。 ]{{0,6}}(?:假|问题|{EVENT}(?:取消|改|地点|推|$))"
)
_ACCEPTS_ONE = phrase(
    "[0-9]+号(?:问题)?(?:我们?)?(?:认可?|接受|没问题|没意见|属实)了?[，。； ][^0-9]*(?:[那两][条个]|另外|其[他余])[^0-9]*"
)


@dataclass(frozen=True, slots=True)
class ProblemCalled:
    """By its `branch`, its `number`, its `matter` in words, and the kind of `meeting` in those; each may be empty."""

    branch: str
    number: str
    matter: str
    meeting: str


def problem_called(said: Said) -> ProblemCalled | None:
    """None unless the message is one step of one problem."""
    head = said.part(re.split("[，。；： ]", said.text)[0])
    are_several = len(may_be_problems(said.words)) > 1 or len(re.findall(BRANCH, said.text)) > 1
    if (
        are_several
        or asks(said.words)
        or _OF_SEVERAL.search(head.words)
        or not _TAKES_A_STEP.search(head.words)
    ):
        return None
    found = _A_STEP.match(head.part(re.sub(BRANCH, "", head.text)).words)
    if found is None:
        return None
    meeting = head.event_code() if found["is_named"] else None
    return ProblemCalled(_its_branch(head), found["number"] or "", found["matter"], meeting or "")


def whose_it_is(said: Said) -> str:
    """五支部的支委会取消, and not 五支部要用会议室，支委会取消."""
    return _its_branch(said) if _OF_ITS_OWN.match(said.text) and not asks(said.words) else ""


def accepts_the_numbered_one(words: str) -> bool:
    """1号认可，公开栏那条有异议"""
    return _ACCEPTS_ONE.fullmatch(words) is not None


def _its_branch(said: Said) -> str:
    found = _ITS_BRANCH.match(said.text)
    named = said.marks.value(found[1]) if found and "支部" in said.marks.plain(found[1]) else OWN
    return "" if named in (OWN, ALL) else str(named)


def may_be_of(problem: Said, meeting: str) -> bool:
    """It names that kind of meeting, or none and is about what is kept of meetings."""
    named = {one.event for one in problem.values(EVENT)} - {None}
    return meeting in named if named else re.search("[会课学]|记录|台账|签", problem.words) is not None
