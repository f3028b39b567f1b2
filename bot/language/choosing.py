"""What a question asks for, and which of its choices an answer means."""

import re
import unicodedata
from collections.abc import Sequence

from bot.language.intents import Waiting
from bot.language.phrase import phrase

ASKED_FOR: tuple[tuple[re.Pattern[str], tuple[str, ...], str], ...] = (
    (phrase("应到(?!、实到).{0,3}几|应到、实到"), ("due",), "X"),
    (phrase("实到.{0,3}几|几人"), ("present",), "X"),
    (phrase("谁没到|没到的|没来的|缺席的|谁缺席"), ("absent",), "N"),
    (phrase("谁请假|请假的(?!原因)"), ("leave",), "N"),
    (phrase("没交|未交"), ("unpaid",), "N"),
    (phrase("主持"), ("chair",), "N"),
    (phrase("记录人|谁记录"), ("recorder",), "N"),
    (phrase("主讲|谁讲"), ("lecturer",), "N"),
    (phrase("谁|哪一?位"), ("name", "names"), "N"),
    (phrase("哪一?天|什么时候|哪一?次|哪一?场|几号|日期|哪天"), ("date", "to", "until"), "D"),
    (phrase("几点"), ("time",), "H"),
    (phrase("多久|多长|几天|几个?小时|几个?学时"), ("minutes", "days"), "L"),
    (phrase("哪一?个支部"), ("branch",), "B"),
    (phrase("小组"), ("group",), "X"),
    (phrase("哪一?[条项](?!活动|学习)|第几[条项]|编号"), ("item",), "I"),
    (phrase("哪一?[级档]|程度"), ("severity",), ""),
    (phrase("几星|哪一?星"), ("star",), "X"),
    (phrase("几个支部|几家|[几多]少?个?人参加"), ("count",), "X"),
    (phrase("几分"), ("points",), "X"),
    (phrase("哪项|什么会|哪个会|什么活动"), ("event",), "E"),
    (phrase("哪个月|几月"), ("period",), "P"),
    (phrase("原因|理由|异议"), ("reason", "note"), ""),
    (phrase("哪里|什么地方|地点|在哪|哪儿"), ("place",), ""),
    (phrase("什么问题"), ("text",), ""),
    (phrase("补什么|说明"), ("note",), ""),
    (phrase("内容|[学讲做议][了的]?是?什么|什么题|题目|主题|名称"), ("topic",), ""),
)
"""Words of a question, the slots they ask for, and the mark that would answer them."""


def wanted(question: str) -> list[str]:
    """The slots that a question asks for, in its order of importance."""
    return [slot for words, slots, _ in ASKED_FOR if words.search(question) for slot in slots]


def offered(text: str, waiting: Waiting) -> int | None:
    """The choice whose label was tapped or typed, word for word."""
    words = text.strip(" 。.，,")
    return next((at for at, choice in enumerate(waiting.choices) if choice.label == words), None)


def chosen(words: str, waiting: Waiting) -> int | None:
    """Which of the choices is meant: by its number, its place, its label or a part that only it has."""
    labels = [choice.label for choice in waiting.choices]
    bare = unicodedata.normalize("NFKC", words).strip(" 。.，,！!~～吧呀啊的呢嘛")
    number = _BY_NUMBER.fullmatch(bare) or _AMID_WORDS.search(bare)
    if number is not None:
        place = int(number[1]) if number[1].isdecimal() else "一二三四五六".index(number[1]) + 1
        of_its_own = [at for at, label in enumerate(labels) if re.match(rf"{number[1]}(?!\d)", label)]
        return of_its_own[0] if len(of_its_own) == 1 else place - 1 if place <= len(labels) else None
    for pattern, at in _PLACES:
        if len(labels) > 1 and pattern.search(bare):
            return at if at >= 0 else len(labels) + at
    denied = _NOT_THAT.search(bare)
    if denied is not None and bare not in labels:
        wrong, right = chosen(denied[1], waiting), chosen(bare.replace(denied[0], "").strip(", "), waiting)
        return (
            1 - wrong if right is None and wrong is not None and len(labels) == 2 and "另" in bare else right
        )
    fitting = [at for at, label in enumerate(labels) if label in bare or (len(bare) > 1 and bare in label)]
    if len(fitting) == 1:
        return fitting[0]
    return _by_its_own_words(bare, labels)


_BY_NUMBER = phrase("(?:第|选|就)?([0-9]|[一二三四五六])(?:个|号|条|项|[\ufe0f\u20e3]+)?")
_AMID_WORDS = phrase("(?:^|[选要就,，]|(?<!不)是)第([1-6一二三四五六])个(?:吧|[,，。 ]|$)")
_NOT_THAT = phrase("^不是([^,。 ]{1,10}?)(?=[,。 是]|$)")
_CALLED = phrase("(?:姓|^[老小])(.)|^(.)(?:哥|姐|老师|法官|$)")
_PLACES = (
    (phrase("^(?:选|就)?(?:前[面头边]?|头|上[面头边])的?(?:那|这)?一?(?:个|条|位|场|者)"), 0),
    (phrase("^(?:选|就)?中间(?:那|这)?(?:个|条|位|场)"), 1),
    (phrase("^(?:选|就)?(?:后[面头边]?|最后|末尾|下[面头边])的?(?:那|这)?一?(?:个|条|位|场|者)"), -1),
)


_ANOTHER_DAY = phrase("(?:上上?|下下?|这|本)个?(?:周|星期|礼拜)[一二三四五六日天]?|[今明昨前后]天")


def _by_its_own_words(words: str, labels: Sequence[str]) -> int | None:
    """谈话那个: the one label that shares two characters, or a name's one, with what was said.

    上周五 is a day, and none of 周五学习.
    """
    words = _ANOTHER_DAY.sub("", words)
    shared = [
        max(
            (
                size
                for size in (3, 2)
                for at in range(len(label) - size + 1)
                if label[at : at + size] in words
            ),
            default=0,
        )
        for label in labels
    ]
    best = max(shared, default=0)
    if best and shared.count(best) == 1:
        return shared.index(best)
    called = _CALLED.search(words)
    single = [at for at, label in enumerate(labels) if called and (called[1] or called[2]) in label]
    return single[0] if len(single) == 1 else None
