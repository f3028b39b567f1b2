"""给低了，提到一点三; 七支部87: an inspector's figures as they are dictated, and said of the score before [decision 108]."""

import re

from bot.language.intents import Reading
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER, TIME, MarkKind
from bot.language.marking.numbers import small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.restating import OFF

LONGEST = 45
A_SHARE = 10
"""A figure above it is a percentage."""

_DIGIT = "[一二三四五六七八九]"
_SPOKEN = phrase(
    f"(?<![上下中]午)(?<![晚早]上)(?<![十今明昨天有])(?P<whole>[零一二两三四五])(?:点(?P<tenth>{_DIGIT})(?P<more>五(?!支部))?(?![十刻点])分?|分[半五](?!钟))"
)
_RUNS_ON = phrase("(?<![0-9.])([0-9][.][0-9]{1,2}|[0-9](?=分))分?(?=[^0-9，。； 分%吧啊哈的了季月号日之])")
_A_FIGURE = phrase(
    "[0-9][.分%]|支部[0-9]{2}$|[零一二两三四五](?:点[一二三四五六七八九]|分)|[这那]个分|同分|[改为成][0-9]$|(?:该|这个)支部"
)
_NEW = phrase(
    f"(?P<less>再扣)?(?:(?<=[为成到是给改扣家，。 ])|(?<={BRANCH})|^)(?P<figure>{NUMBER})(?:[分%][吧啊嘛]?|[吧啊嘛]?(?=$|[，。 ])|(?<=[分%]))"
)
_THAT_BRANCH = phrase("(?:该|这个)支部(?=(?:就查到这儿|已经?|算)?检?查完[了毕]?。?$)")
_A_PART_ALONE = phrase("[^，。 0-9一庭家部处局队]{2,10}[0-9.]+分?。?")
_IS_WRONG = phrase(f"不是{NUMBER}[分%]?")
_PUTS_RIGHT = phrase("改|应该?[为是]|(?<![没不])错|[提降调]到|给[高低多少]了|手滑|串行|再扣|还是给")
_THE_SAME = phrase("也是[这那]个分|也一样|一样的分|同样的分|分数?一样|同分")
_OF_SOMETHING_ELSE = phrase(
    f"{NAME}|{DAY}|{TIME}|{ITEM}|[吗么谁哪几？]|多少|怎么|撤|问题|整改|期限|查完|抽|催|通知|提醒|总分|[名星]|[别不]用?改|[记打写]错了?支部|反了|对调"
    "|[A-E][0-9]|[多少]给|[加减]|等|要求|同意|如果|再[改给]|满分|[^意]率|平均|可以|不能|不是这"
)


def may_go_on_scoring(words: str) -> bool:
    """A first look."""
    return _A_FIGURE.search(words) is not None and not re.search("[吗么几？]|多少", words)


def in_figures(words: str) -> str:
    """台账一点五党务公开零点八 as it would be typed: 台账1.5分，党务公开0.8分."""

    def figure(found: re.Match[str]) -> str:
        tenths = "".join(str(small(one)) for one in (found["tenth"] or "五", found["more"]) if one)
        return f"{0 if found['whole'] == '零' else small(found['whole'])}.{tenths}分"

    return _RUNS_ON.sub(r"\1分，", _SPOKEN.sub(figure, words))


def tells_of_a_fault(words: str) -> bool:
    return "问题" in words


def at_that_branch(words: str, branch: str) -> str:
    """台账1.5, 该支部查完: with the branch that he has just scored."""
    named = _THAT_BRANCH.sub(branch, words, count=1)
    return named if named != words else branch + words if _A_PART_ALONE.fullmatch(words) else words


def after_that_one(said: Said, last: Reading) -> Reading | None:
    """The same part with another figure, or at another branch. `said` is `in_figures`."""
    text = _IS_WRONG.sub("", _figures_unmarked(said))
    branches = {one for one in said.values(BRANCH) if one not in (ALL, OWN)} - {last.slots.get("branch")}
    figures, part = list(_NEW.finditer(text)), {name: last.slots.get(name) for name in ("indicator", "part")}
    is_another_part = said.subjects.part(said.words) not in (None, tuple(part.values()))
    if len(said.words) > LONGEST or _OF_SOMETHING_ELSE.search(text) or is_another_part or len(branches) > 1:
        return None
    before = last.slots.get("points", 0)
    if branches and not figures and _THE_SAME.search(said.words):
        return reading(
            last.intent, **part, branch=branches.pop(), points=before, **{OFF: last.slots.get(OFF)}
        )
    if len(figures) != 1 or text[figures[0].end() :].strip("。"):
        return None
    points = float(said.marks.value(figures[0]["figure"]))
    if branches:
        is_bare = re.fullmatch(f"{BRANCH}(?:这一?项)?[ ，给是]?{NUMBER}[分%]?。?", text) and (
            points > A_SHARE
        ) == (before > A_SHARE)
        return reading(last.intent, **part, branch=branches.pop(), points=points) if is_bare else None
    if figures[0]["less"]:
        points = -1.0 if last.slots.get(OFF) else round(before - points, 2)
    if points < 0 or not _PUTS_RIGHT.search(text) or ("扣" in text and not figures[0]["less"]):
        return None
    return reading(
        last.intent, **part, branch=last.slots.get("branch"), note=last.slots.get("note"), points=points
    )


def _figures_unmarked(said: Said) -> str:
    """提到1.3 names no third of January."""

    def figure(mark: re.Match[str]) -> str:
        plain = said.marks.plain(mark[0])
        return (
            said.marks.put(MarkKind.NUMBER, float(plain), plain)
            if re.fullmatch("[0-9][.][0-9]+", plain)
            else mark[0]
        )

    return re.sub(DAY, figure, said.text)
