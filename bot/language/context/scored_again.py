"""给低了，提到一点三; 七支部87: an inspector's figures as they are dictated, and said of the score before [decision 108]."""

import re

from bot.language.intents import Reading
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER, TIME, MarkKind
from bot.language.marking.numbers import small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.restating import OFF

LONGEST, MOST_UNREAD = 45, 14

_DIGIT = "[一二三四五六七八九]"
_SPOKEN = phrase(
    f"(?<![上下中]午)(?<![晚早]上)(?<![十今明昨天])(?P<whole>[零一二两三四五])(?:点(?P<tenth>{_DIGIT})(?P<more>五(?!支部))?(?![十刻点])分?|分半)"
)
_RUNS_ON = phrase("(?<![0-9.])([0-9][.][0-9]{1,2}|[0-9](?=分))分?(?=[^0-9，。； 分%吧啊哈的了])")
_A_FIGURE = phrase("[0-9][.分%]|支部[0-9]{2}$|[零一二两三四五](?:点[一二三四五六七八九]|分)|[这那]个分")
_NEW = phrase(
    f"(?P<less>再扣)?(?:(?<=[为成到是给改扣，。 ])|(?<={BRANCH})|^)(?P<figure>{NUMBER})(?:[分%][吧啊]?|[吧啊]?(?=$|[，。 ])|(?<=[分%]))"
)
_IS_WRONG = phrase(f"不是{NUMBER}[分%]?")
_PUTS_RIGHT = phrase("改|应该?[为是]|错|[提降调]到|给[高低多少]了|手滑|串行|再扣")
_THE_SAME = phrase("也是[这那]个分|也一样|一样的分|同样的分|分数?一样")
_OF_SOMETHING_ELSE = phrase(
    f"{NAME}|{DAY}|{TIME}|{ITEM}|[吗么谁哪几？]|多少|怎么|撤|问题|整改|期限|查完|抽|催|通知|提醒|总分|[名星]|[别不]用?改|[记打写]错了?支部|反了|对调"
)


def may_have_a_figure(words: str) -> bool:
    """A first look."""
    return _A_FIGURE.search(words) is not None and not re.search("[吗么几？]|多少", words)


def in_figures(words: str) -> str:
    """台账一点五党务公开零点八 as it would be typed: 台账1.5分，党务公开0.8分."""

    def figure(found: re.Match[str]) -> str:
        tenths = "".join(str(small(one)) for one in (found["tenth"] or "五", found["more"]) if one)
        return f"{0 if found['whole'] == '零' else small(found['whole'])}.{tenths}分"

    return _RUNS_ON.sub(r"\1分，", _SPOKEN.sub(figure, words))


def after_that_one(said: Said, last: Reading) -> Reading | None:
    """The same part with another figure, or at another branch. `said` is `in_figures`."""
    text, its_part = (
        _IS_WRONG.sub("", _figures_unmarked(said)),
        (last.slots.get("indicator"), last.slots.get("part")),
    )
    branches = {one for one in said.values(BRANCH) if one not in (ALL, OWN)}
    figures = list(_NEW.finditer(text))
    is_another_part = said.subjects.names_a_part(said.words) and said.subjects.part(said.words) != its_part
    if len(said.words) > LONGEST or _OF_SOMETHING_ELSE.search(text) or is_another_part or len(branches) > 1:
        return None
    same = {name: last.slots.get(name) for name in ("branch", "indicator", "part")}
    if branches - {same["branch"]}:
        same["branch"] = branches.pop()
        if not figures and _THE_SAME.search(said.words):
            return reading(last.intent, **same, points=last.slots.get("points"), **{OFF: last.slots.get(OFF)})
        is_bare = re.fullmatch(f"{BRANCH}[ ，给是]?{NUMBER}[分%]?。?", text)
        return reading(last.intent, **same, points=_points(said, figures[0])) if is_bare and figures else None
    if len(figures) != 1 or not _PUTS_RIGHT.search(said.words) or ("扣" in text and not figures[0]["less"]):
        return None
    points = _points(said, figures[0])
    if figures[0]["less"]:
        points = -1.0 if last.slots.get(OFF) else round(last.slots.get("points", 0) - points, 2)
    return reading(last.intent, **same, points=points) if points >= 0 else None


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


def _points(said: Said, found: re.Match[str]) -> float:
    return float(said.marks.value(found["figure"]))
