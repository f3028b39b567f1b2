"""党费还有谁没交 ‖ 催一下刘洋，今天交了: who gets the word has not seen the question, so it says what it is about [decision 237]."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from bot.language.context.replies import numbers_in, without_examples
from bot.language.exactly.word_to_one import A_MATTER, WordToOne
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.marks import DAY, EVENT
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MOST_PROBLEMS = 4
_POINTS_AT_IT = phrase("[这那](?:[两三四五几俩]?[个件条项](?!支部|人|同志|书记|组)|事|天)")
_URGES = "抓紧|尽快|赶紧|务必|最迟|到期|截止|麻溜|动静|就等|快点|[天号午周班一二三四五]之?前"
_TURNS_AWAY = phrase("另外|对了|顺便|还有.{0,2}事")
_STANDS_ALONE = phrase(
    "办公室|来一[趟下]|找我|电话|吃饭|开庭|庭审|案[子件卷]|判决|值班|快递|生日|谢谢|辛苦|转正|入党|志愿|心得|述职|培训|评优|报名|思想汇报|待验收的"
)
"""Of the day's work or a matter of its own, whatever has been asked."""
_ANY_MATTER = phrase("党费|假|[委大组活]会|学习|党[课日]|签到|补学")
_A_PROBLEM = phrase("[0-9]号(?![之以]?前|到期|截止|一过)")
_ANY_PROBLEM = phrase("号问题|整改|验收|延期|销号")

_TELLS_OF_A_PROBLEM = phrase(f"{_ANY_PROBLEM.pattern}|签收")

_TELLS_OF_A_MEETING = phrase("没开(?:小?组?会|党课)")
_OF_A_PAPER = phrase("照片|总结|笔记|台账|报告|名册")
_OF_A_LEAVE = phrase("(?<![放休寒暑])假(?![如期])")
_ITS_TEXT = phrase("^[^\n]*?\\d+号“([^”]+)”")
_ON_ITS_DAY = phrase(f"(?m)^({DAY})[^\n]*?({EVENT})")
_ARE_TO_COME = "本支部的安排："

_AS_WE_PUT_IT = phrase("关于(?P<about>[^，]+)，(?P<words>.+)")
_IT_IS_ABOUT = phrase("[，。 ]*(?:我?说的)?是(?:关于)?([^，。]{2,24}?)(?:的事)?。?$")
_HAS_NOTHING_TO_DO_WITH_IT = phrase(
    "[跟和与]([^，。 ]{1,12}?)(?:没有?关系|无关)|不是(?:关于|说的?)?([^，。 ]{1,12}?)(?:的事)?(?:[，。 ]|$)"
)


@dataclass(frozen=True, slots=True)
class _Kind:
    """Words that `go_on` with it after something else was said; words that have `named` one; our `reminder` of it."""

    go_on: re.Pattern[str] | None
    named: re.Pattern[str]
    reminder: str = ""


_DUES = _Kind(phrase(f"{_URGES}|[交缴收转补给齐欠钱催存]|现金|联系|名单"), _ANY_PROBLEM, "dues")
_LEAVE = _Kind(phrase(f"{_URGES}|批|同意|证明|票|出发|缺[勤席]|等着|看一?下"), _ANY_PROBLEM, "leave")
_VERIFYING = _Kind(phrase(f"{_URGES}|[验看办缺]|材料|销号|结果"), _A_PROBLEM, "verifiers")
_MORE_TIME = _Kind(phrase(f"{_URGES}|[批定]|结果|理由|同意|答复|汇总"), _A_PROBLEM, "extension")
_PROBLEMS = _Kind(
    phrase(f"{_URGES}|[改弄交签补完换报催拍]|牵头|负责|记录|落实|解决|进展"), _A_PROBLEM, "item"
)
_MEETING = _Kind(None, _ANY_PROBLEM)


@dataclass(frozen=True, slots=True)
class About:
    """Its `name`, and which of our reminders would say as much."""

    name: str
    reminder: str

    def before(self, words: str) -> str:
        return f"关于{self.name}，{words}"


def what_it_is_about(
    word: WordToOne, question: Reading, asked: Said, answer: Said, *, is_last: bool
) -> About | None:
    """None where his words name a matter, or have turned to something else. `is_last`: nothing was said since the answer."""
    name, kind = next(_matters(question, asked, answer), ("", _MEETING))
    if word.whom and question.slots.get("branch", ALL) not in (ALL, word.whom.branch) and not word.whom.roles:
        return None  # what was asked of one branch is nothing to the secretary of another
    return _if_it_goes_on(word, name, kind, is_last=is_last) if name else None


def of_his_leave(word: WordToOne) -> About | None:
    """Of a word for the one who, as he has just been told, is to approve it."""
    return _if_it_goes_on(word, "我的请假", _LEAVE, is_last=True)


def without_it(words: str, message: str) -> str:
    """跟周五学习没关系; 不是8号，是…的事: his words without what we have said they are about. Empty where he says something else."""
    found, denied = _AS_WE_PUT_IT.fullmatch(words), _HAS_NOTHING_TO_DO_WITH_IT.search(message)
    if not found or not denied or not set(denied[1] or denied[2]) <= {*found["about"], *"这那个事儿"}:
        return ""
    instead = _IT_IS_ABOUT.match(message, denied.end())
    return f"关于{instead[1]}，{found['words']}" if instead else found["words"]


def _if_it_goes_on(word: WordToOne, name: str, kind: _Kind, *, is_last: bool) -> About | None:
    told = word.in_full()
    if (
        _TURNS_AWAY.search("，".join((*word.story, word.words)))
        or _ANY_MATTER.search(told)
        or (kind in (_DUES, _LEAVE, _MEETING) and _TELLS_OF_A_PROBLEM.search("，".join(word.story)))
        or kind.named.search(told)
        or (kind is not _MEETING and _TELLS_OF_A_MEETING.search("，".join(word.story)))
        or (kind is _LEAVE and _OF_A_PAPER.search(told))
    ):
        return None
    is_sure = word.only_urges or _POINTS_AT_IT.search(told)
    has_its_own = any(A_MATTER.search(one) and one in told for one in word.story)
    goes_on = kind.go_on is not None and kind.go_on.search(told)
    may_be = (is_last and not (has_its_own and "您" in told.partition("，")[0])) or (
        goes_on and not has_its_own
    )
    return About(name, kind.reminder) if is_sure or (may_be and not _STANDS_ALONE.search(told)) else None


def _matters(question: Reading, asked: Said, answer: Said) -> Iterator[tuple[str, _Kind]]:
    slots, shown, words = question.slots, without_examples(answer.source), asked.words
    if "党费" in words:
        first, last = (str(slots.get("period", {}).get(end, answer.today))[:7] for end in ("from", "to"))
        yield f"{int(first[5:])}月党费" if first == last else "党费", _DUES
    if _OF_A_LEAVE.search(words):
        whose = "我" if question.intent is Intent.QUERY_OWN else slots.get("name")
        yield f"{whose}的请假" if whose else "请假的审批", _LEAVE
    if "延期" in words:
        yield f"{_problems(shown)}的延期申请", _MORE_TIME
    if "验" in words or (question.intent is Intent.QUERY_ITEMS and "待验收" in shown.partition("\n")[0]):
        yield f"{_problems(shown)}的验收", _VERIFYING
    if question.intent is Intent.QUERY_ITEMS or _ITS_TEXT.match(shown):
        yield f"{_problems(shown)}的整改", _PROBLEMS
    if question.intent is Intent.QUERY_CALENDAR or _ARE_TO_COME in shown:
        yield _the_meeting(asked, answer), _MEETING


def _problems(shown: str) -> str:
    numbers = sorted(set(numbers_in(shown)), key=int)
    if len(numbers) == 1 and (text := _ITS_TEXT.match(shown)):
        return f"{numbers[0]}号问题（{text[1]}）"
    return "、".join(f"{one}号" for one in numbers) * (len(numbers) <= MOST_PROBLEMS) + "问题"


def _the_meeting(asked: Said, answer: Said) -> str:
    """The first of the kind that he has named, else the only one."""
    kind, listed = asked.event_code(), _ON_ITS_DAY.findall(answer.text)
    listed = [one for one in listed if answer.part(one[1]).event_code() == kind][:1] if kind else listed
    return (
        "".join(answer.marks.plain(one).partition("（")[0] for one in listed[0]) if len(listed) == 1 else ""
    )
