"""What a question and its answer, or a receipt, have put before somebody's eyes."""

import re
from dataclasses import dataclass, replace
from datetime import date

from bot.language.context import how_it_went, replies
from bot.language.context.about_it.remarks import wants_to_know
from bot.language.context.subject.carrying import A_PROBLEM, A_SESSION
from bot.language.context.subject.parts import HIMSELF, AskedOf, named_in
from bot.language.intents import Intent
from bot.language.marking.days import Tense, as_shown
from bot.language.marking.marks import BRANCH, ITEM, NAME
from bot.language.marking.mood import forwarded, supposes
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 36
_WELL = phrase(
    "^(?:(?:好[的嘞吧]?|收到|行|得|糟了|坏了|哎呀|不好意思)[，。！ ]+|[啊哦噢嗯呜，]|好[的嘞](?=那)|那(?![天次回场个条会])就?)+"
)
_THAT_ONE = phrase("(?:最?后面?[那一]+|第一|[这那]一?)(?:[天次回场条]|个(?![月星礼季])|会儿)")
_A_MATTER = phrase("党费|志愿|培训(?!.*(?:假|不了))|谈[心话]|提醒[改我]|[承践评]诺")
_IS_NOT_SETTLED = phrase(
    "可能|也许|估计|够呛|恐怕|说不[定准好]|不一定|再[说看定议]|[没未]有?定|先别|不急|[想考][想虑]|本来|原本|差点|幸好|以为|记得|去年|以[前后]|平时|[每年][次年]|总是|老是|听说"
    "|^等|[，。 ]等(?!新)|回头|改天|到时|自己(?:[去跟找]|通知|提醒)|当面|应该(?!是)|希望|但愿|[吗么呢？?]$|怎么|咋|为[啥什]|谁|是不是|要不要|能不能|流程|规定|后果|影响|不算|扣分"
)


@dataclass(frozen=True, slots=True)
class SessionShown:
    day: date
    event: str

    def __str__(self) -> str:
        return f"{self.day.month}月{self.day.day}日的{self.event}"


@dataclass(frozen=True, slots=True)
class InView:
    """`of` has the one problem that was shown. `day`: the one that was asked about, if it is to come."""

    of: AskedOf
    shown: str
    sessions: tuple[SessionShown, ...]
    day: date | None
    is_a_receipt: bool

    @property
    def colleague(self) -> str:
        return self.of.who * (self.of.who != HIMSELF)


@dataclass(frozen=True, slots=True)
class WholeDeed:
    """A sentence, and what it has to come to. A card that the words get by themselves stands, unless it lacks `telling`."""

    words: str
    intents: tuple[Intent, ...]
    telling: str = ""


def may_be_a_deed(words: str) -> bool:
    is_open = _IS_NOT_SETTLED.search(words) or wants_to_know(words) or supposes(words) or forwarded(words)
    return 1 < len(words) <= LONGEST and not is_open


def names_no_other(said: Said) -> bool:
    """No problem and no branch."""
    return said.first(ITEM) is None and (said.first(BRANCH) is None or said.names_own_branch())


def names_its_own_matter(said: Said, view: InView) -> bool:
    """党费其实收齐了 is not of the meeting that he has asked about."""
    named = _A_MATTER.search(said.words)
    return named is not None and named[0] not in view.of.topic + view.shown * bool(view.of.item)


def its_words(said: Said) -> str:
    """Without those that lead in and point back."""
    return _THAT_ONE.sub("", _WELL.sub("", said.words)).strip("，。 ")


def is_a_receipt(shown: str) -> bool:
    return (
        how_it_went.is_a_receipt(shown)
        or re.match("已(?:预告|改期|更改|取消：|撤销|下达)", shown) is not None
    )


def in_view(asked: Said, shown: str, *, is_a_receipt: bool) -> InView:
    """`asked`: his question, or the first sentence of the receipt."""
    of, told = named_in(asked), replies.without_examples(shown).partition("原定")[0]
    problems = set(A_PROBLEM.findall(shown))
    if len(problems) == 1 and "第1条" not in shown and "编号" not in shown:
        of = replace(of, item=problems.pop())
    if is_a_receipt or re.search(f"[找跟向]{NAME}(?![谈聊])|主[持讲]|领学|讲", asked.text):
        of = replace(of, who="")  # who is named is not who it is of
    day = asked.glance(Tense.FUTURE)
    day = day if day and day == as_shown(day.month, day.day, asked.today) and day >= asked.today else None
    return InView(of, shown, _sessions(asked, of, told, day), day, is_a_receipt)


def _sessions(asked: Said, of: AskedOf, told: str, day: date | None) -> tuple[SessionShown, ...]:
    dated = ((as_shown(*_month_and_day(when), asked.today), event) for when, event in A_SESSION.findall(told))
    shown = [SessionShown(on, event) for on, event in dict.fromkeys(dated) if on is not None]
    shown = [one for one in shown if of.event[-2:] in one.event] or shown
    shown = [one for one in shown if one.day == day] or shown
    if not shown and day is not None and of.event and "没有已登记" not in told:
        return (SessionShown(day, of.event),)
    return tuple(shown[:1] if of.when.startswith(("下次", "下一次", "下回")) else shown)


def _month_and_day(when: str) -> tuple[int, int]:
    month, day = when.removesuffix("日").split("月")
    return int(month), int(day)
