"""What a question asks for, and which of its choices an answer means."""

import re
import unicodedata
from collections.abc import Sequence

from bot.language.intents import NONE_OF_THESE, Waiting
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

ASKED_FOR: tuple[tuple[re.Pattern[str], tuple[str, ...], str], ...] = (
    (phrase("应到(?!、实到).{0,3}几|应到、实到"), ("due",), "X"),
    (phrase("实到.{0,3}(?:几|多少)|几人|到了(?:几|多少)"), ("present",), "X"),
    (phrase("(?:到会|出勤|出席)情况(?!：)|核对人数"), ("present", "due"), "X"),
    (phrase("谁没到|没到的|没来的|缺席的|谁缺席"), ("absent",), "N"),
    (phrase("谁请假|请假的(?!原因)"), ("leave",), "N"),
    (phrase("没交|未交"), ("unpaid",), "N"),
    (phrase("主持"), ("chair",), "N"),
    (phrase("记录人|谁记录"), ("recorder",), "N"),
    (phrase("主讲|谁讲"), ("lecturer",), "N"),
    (phrase("谁|哪一?位"), ("name", "names"), "N"),
    (phrase("哪[一几]?天|什么时候|哪一?次|哪一?场|几号|日期|哪天"), ("date", "to", "until"), "D"),
    (phrase("几点"), ("time",), "H"),
    (phrase("多久|多长|几天|多少天|期限|几个?小时|几个?学时"), ("minutes", "days", "due_on"), "L"),
    (phrase("哪[一几]?[个些]支部"), ("branch",), "B"),
    (phrase("小组"), ("group",), "X"),
    (phrase("哪一?[条项](?!活动|学习)|第几[条项]|编号"), ("item",), "I"),
    (phrase("哪一?[级档]|程度"), ("severity",), ""),
    (phrase("几星|哪一?星"), ("star",), "X"),
    (phrase("几个支部|几家|[几多]少?个?人参加"), ("count",), "X"),
    (phrase("几分"), ("points",), "X"),
    (phrase("哪项|什么会|哪个会|什么活动"), ("event",), "E"),
    (phrase("哪个月|几月"), ("period",), "P"),
    (phrase("导出|哪一?份"), ("document",), ""),
    (phrase("哪一?类"), ("activity",), ""),
    (phrase("原因|理由|事由|异议|[因为]什么"), ("reason", "note"), ""),
    (phrase("哪里|什么地方|地点|在哪|哪儿"), ("place",), ""),
    (phrase("什么问题"), ("text",), ""),
    (phrase("补什么|说明"), ("note",), ""),
    (phrase("内容|[学讲做议][了的]?是?什么|什么题|题目|[主议]题|名称"), ("topic",), ""),
)
"""Words of a question, the slots they ask for, and the mark that would answer them."""


def wanted(question: str) -> list[str]:
    """The slots that a question asks for, in its order of importance."""
    return [slot for words, slots, _ in ASKED_FOR if words.search(question) for slot in slots]


_YES = phrase("确认|[对是][的啊呀]?|没错|嗯")
_YES_TO_LEAVE = phrase(
    "[嗯对是的，, ]*(?:[要请]的?|对头|是[滴哒噻]|要得|要请|好的?|请吧|请一?下|(?:估计|应该|可能|确实)?[去来]不了了?)"
)

_FIRMLY = "[对是]+[的啊呀滴嘞]?(?:就是(?:这个(?:意思)?|这样|它))?|就是(?:这个(?:意思)?|这样|它)|没错|需要的?|要的|嗯[呢哪呐]"
_POLITELY = (
    "嗯(?![呢哪呐])|哎|好的?|(?:麻烦|辛苦|有劳)[你您]?[了啦]?|(?:谢谢|多谢)[你您]?[了啦啊]?|[，,。！! ]"
)
_NOTHING_BUT_A_YES = phrase(f"(?>(?:{_POLITELY})*)(?:{_FIRMLY})(?>(?:{_FIRMLY}|{_POLITELY})*)")


def agrees_to_the_guess(text: str, waiting: Waiting) -> bool:
    """是的，需要，麻烦你了, where one thing is asked or offered: it is no part of 都不是."""
    labels = [one.label for one in waiting.choices]
    is_one = labels[1:] == [NONE_OF_THESE.label] if labels else waiting.question.endswith("请回复“确认”。")
    return is_one and _NOTHING_BUT_A_YES.fullmatch(text) is not None


def offered(text: str, waiting: Waiting) -> int | None:
    """The choice whose label was tapped or typed, word for word; or that a plain yes or no to the question means."""
    words = text.strip(" 。.，,")
    if waiting.choices and agrees_to_the_guess(words, waiting):
        return 0
    if len(waiting.choices) == 1 and waiting.question.endswith("吗？") and _YES.fullmatch(words):
        return 0
    if len(waiting.choices) == 1 and waiting.question.endswith("的假吗？") and _YES_TO_LEAVE.fullmatch(words):
        return 0
    labels = [choice.label for choice in waiting.choices]
    return labels.index(words) if words in labels else _whether_he_came(clean(words), labels)


CAME = "去参加了"
"""The one of two choices by which somebody is recorded as having been there."""
_HE_CAME = phrase(
    "(?:[我是都对嗯，]|当时|那天|当然|肯定)*(?:(?:[去来到在]|参加|现?场)+[了的过啊呀哈，]*){1,3}"
)
_HE_DID_NOT = phrase(
    "(?!.*(?:[假？吗他她]|不是|撤|取消))(?=.{0,20}$).*(?:没[有能去来]{0,2}(?:参加|[去来到赶])|(?:自己|在家|后来)[^，]{0,3}[学看读补])"
)


def _whether_he_came(words: str, labels: Sequence[str]) -> int | None:
    """我去了的; 本来想参加的，没赶上"""
    if len(labels) != 2 or CAME not in labels:
        return None
    came = labels.index(CAME)
    return 1 - came if _HE_DID_NOT.match(words) else came if _HE_CAME.fullmatch(words) else None


A_PLACE = 4
"""头一个: so many characters at most."""


def by_its_place(text: str, waiting: Waiting) -> int | None:
    """Of words that say no more than that."""
    words = text.strip(" 。.，,吧呀啊")
    labels = [choice.label for choice in waiting.choices]
    return _pointed_at(words, labels) if len(words) <= A_PLACE else None


def chosen(words: str, waiting: Waiting) -> int | None:
    """Which of the choices is meant: by its number, its place, its label or a part that only it has."""
    labels = [choice.label for choice in waiting.choices]
    bare = _HUMS.sub("", unicodedata.normalize("NFKC", words)).strip(" 。.，,！!~～吧呀啊的呢嘛")
    clauses = [one.rstrip("吧呀啊呢嘛呗哈噻") for one in _CLAUSES.split(bare) if not _TURNED_DOWN.search(one)]
    pointed_at = next((at for one in (bare, *clauses) if (at := _pointed_at(one, labels)) is not None), None)
    if pointed_at is not None or _BY_NUMBER.fullmatch(bare):
        return pointed_at
    if _A_PROBLEM.fullmatch(bare) and any(_A_PROBLEM.match(label) for label in labels):  # 12号 is not 2号
        return next((at for at, label in enumerate(labels) if label.startswith(bare)), None)
    if _TWO_TIMES.fullmatch(bare) and bare not in labels:
        return None
    denied = _NOT_THAT.search(bare)
    if denied is not None and bare not in labels:
        wrong, right = chosen(denied[1], waiting), chosen(bare.replace(denied[0], "").strip(", "), waiting)
        is_the_other = len(labels) == 2 and (
            "另" in bare or (denied[0] == bare and "哪一位" in waiting.question)
        )
        return 1 - wrong if right is None and wrong is not None and is_the_other else right
    if (unwanted := _unwanted(bare, labels)) is not None:
        rest = _IDLE.sub("", bare.replace(unwanted[0], ""))
        others = [at for at, label in enumerate(labels) if unwanted["it"] not in label]
        right = chosen(rest, waiting) if rest else others[0] if len(labels) == 2 and others else None
        return right if right in others else None
    fitting = [
        at for at, label in enumerate(labels) if _stands_in(label, bare) or (len(bare) > 1 and bare in label)
    ]
    if len(fitting) == 1:
        return fitting[0]
    if fitting and (
        stressed := [at for at in fitting if re.search(f"(?<!不)是{re.escape(labels[at])}", bare)]
    ):
        return stressed[0]
    return _by_its_own_words(bare, labels)


_A_NO = phrase("(?<![有是要])(?:没[有能]?|未|不[要用想]?|别)(?P<it>[^,。!; 了]{2})")
_IDLE = phrase("^[我那就,。 ]+|[了过,。 ]+$")


def _unwanted(words: str, labels: Sequence[str]) -> re.Match[str] | None:
    """没参加 shares its words with 参加了, and is the last thing to choose it."""
    for found in _A_NO.finditer(words):
        if any(found["it"] in one for one in labels) and not any(found[0] in one for one in labels):
            return found
    return None


AFTER_ALL = phrase("[^，。 ]{1,4}[，。 ]+[哦啊]?(?:不对|错了|不)[，。 ]+是?([^，。 ]{1,4})。?")
EXCEPTED = phrase("(?:除了|除开|就差)([^，。 都其别以之外了]+)|([^，。 除了]+?)(?:除外|[以之]外)")
"""4号，不对，5号; 除了4号: the one that is named first is not the one that is meant."""


def names_another_first(text: str) -> bool:
    return bool(AFTER_ALL.fullmatch(clean(text)) or EXCEPTED.search(text))


def _pointed_at(words: str, labels: Sequence[str]) -> int | None:
    """By a number, which is a label's own before it is its place, or by where it stands."""
    number = _BY_NUMBER.fullmatch(words) or _AMID_WORDS.search(words)
    if number is not None:
        place = int(number[1]) if number[1].isdecimal() else "一二三四五六".index(number[1]) + 1
        of_its_own = [at for at, label in enumerate(labels) if re.match(rf"第?{number[1]}(?![\d月])", label)]
        return of_its_own[0] if len(of_its_own) == 1 else place - 1 if 0 < place <= len(labels) else None
    offered = [label for label in labels if label != NONE_OF_THESE.label]
    if len(offered) < 2:  # beside 都不是, one is the first
        return 0 if offered and len(labels) > 1 and _PLACES[0][0].match(words) else None
    return next((at % len(offered) for where, at in _PLACES if where.match(words)), None)


_A_PROBLEM = phrase("[0-9]{1,4}号")
_TWO_TIMES = phrase("(?:今天|[这本]周|这个月)[和跟加到、]上?(?:[明后]天|下周|下个月)")
"""This is more than the button 这周."""
_HUMS = phrase("^(?:[嗯恩哦噢呃额哎]|那个?(?=[第选就\\d])|我?[要选](?=第))+")
_CLAUSES = phrase("[,。;!~ ]+")
_TURNED_DOWN = phrase("[不没莫别]|还差")

_BY_NUMBER = phrase("(?:第|选|就是?)?([0-9]|[一二三四五六])(?:个|号|条|项|位|种|档|[\ufe0f\u20e3]+)?")
_AMID_WORDS = phrase("(?:^|[选要就按,，]|(?<!不)是)第([1-6一二三四五六])[个项](?:吧|就|登|[,，。 ]|$)")
_NOT_THAT = phrase("(?<![^,。 ])不是([^,。!; ]{1,10}?)(?=[,。!; 是]|$)")
_CALLED = phrase("(?:姓|^[老小]|^..的(?=.(?:那个|[,呀啊]|$)))(.)|^(.)(?:哥|姐|老师|法官|,|$)")
"""姓史的, 楠木的楠"""
_TAKE = "(?:[^不没,]*[选就是按挑要报给算过]个?)?"
_ONE = "[面头边]?儿?的?[那这]?一?[个条位场者项次档种张回]"
_PLACES = (
    (phrase(f"{_TAKE}(?:最?[前头早近]{_ONE}|最?上(?=[面头边]){_ONE}|最[早短轻低少](?:[的那一]|$))"), 0),
    (phrase(f"{_TAKE}中间(?:{_ONE}|的?$)"), 1),
    (phrase(f"{_TAKE}(?:最?(?:[后晚]|末尾?|底下|下(?=[面头边])){_ONE}|最[晚长重高](?:[的那一]|$))"), -1),
)
"""Choices are offered in rising order."""

_DAY_OF_MONTH, _DAY_OF_A_LABEL = phrase("([0-9]{1,2})[日号]"), phrase("月([0-9]{1,2})日")
_ANOTHER_DAY = phrase("(?:上上?|下下?|这|本)个?(?:周|星期|礼拜)[一二三四五六日天]?|[今明昨前后]天")


_A_BRANCH = phrase("[0-9一二三四五六七八九十]党?支部(?!党员|大会|委员)")
_A_TERM = phrase("(?:[0-9]{1,2}月|[到至])[0-9]{1,2}[号日]|[0-9]{1,2}[号日][之以]?前")


def _stands_in(piece: str, words: str) -> bool:
    """1号 does not stand in 31号."""
    return re.search("(?<![0-9])" * piece[:1].isdigit() + re.escape(piece), words) is not None


def _by_its_own_words(words: str, labels: Sequence[str]) -> int | None:
    """谈话那个: the one label that shares two characters, or a name's one, with what was said.

    上周五 is a day, and none of 周五学习.
    """
    words = _ANOTHER_DAY.sub("", words)
    if not any("党支部" in label for label in labels):
        words = _A_BRANCH.sub("", words)
    if any(map(_A_PROBLEM.match, labels)):
        words = _A_TERM.sub("", words)
    days = set(_DAY_OF_MONTH.findall(words))
    labels = [
        "" if days and (its := _DAY_OF_A_LABEL.findall(label)) and days.isdisjoint(its) else label
        for label in labels
    ]  # 12月29日 is not 12月25日, whatever they share
    shared = [
        max(
            (
                size
                for size in (3, 2)
                for at in range(len(label) - size + 1)
                if _stands_in(label[at : at + size], words)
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
