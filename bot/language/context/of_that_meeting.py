"""讲的啥; 那回没来的是谁; 再上一次呢: a short question that can only be of a meeting that was just shown."""

from bot.language.marking.marks import DAY, EVENT, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_IT = "(?:[那这]一?[次回天场]|[那这]个会|当时|那|都|一共|会上|[，。 ])*"
_END = "(?:来着|[的啊呀呢哇？?。 ])*"
_A_DETAIL = phrase(
    f"{_IT}(?:(?:[讲学议]|研究|讨论)[的了]是?些?(?:啥|什么)(?:内容)?|(?:主题|议题|内容)是?(?:啥|什么)|是?谁(?:主?讲|主持|[做作记]的?记录|记)"
    "|在哪[儿里]?[开上搞办]|[去来到]了(?:几|多少)个?人?|(?:几|多少)个?人(?:参加|[去来到]了)"
    f"|(?:没[来到去]|请假|缺席)的[是有都]*[谁哪]个?|有?谁(?:没[来到去]|请假了?|缺席了?|参加了?|[来到去]了)|有?哪些人参加了?|参加的[是有都]*谁){_END}"
)
_THE_ONE_BEFORE = phrase(
    f"(?:那|[，。 ])*(?:再[上前]一?[次回]|再往前一?[次回]?|上上[次回]|之前那[次回])(?:是?(?:哪天|几号|[啥么]时候))?{_END}"
)


def asks_a_detail(words: str) -> bool:
    return _A_DETAIL.fullmatch(words) is not None


def asks_for_the_one_before(words: str) -> bool:
    return _THE_ONE_BEFORE.fullmatch(words) is not None


_ON_LEAVE_FROM_IT = phrase(f"{EVENT}[，： ]*{NAME}(?:[、和 ]?{NAME})*请假。?")


def only_tells_who_was_on_leave(said: Said) -> bool:
    return _ON_LEAVE_FROM_IT.fullmatch(said.text) is not None


_A_DAY = phrase(DAY)


def days_as_said(said: Said) -> list[str]:
    return [said.marks.plain(one) for one in _A_DAY.findall(said.text)]
