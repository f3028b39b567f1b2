"""李婧的昨天补了，小郑说他要下个礼拜: who, of those who owe a study, is said to have made up for it [decision 108]."""

import re
from collections.abc import Sequence

from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 70

_STUDIED = "(?:自?学|研?读|看|抄)(?:[完好过]了|完毕)|[学讲过]了一遍|已[^，。没未]{0,10}?自学|作了自学|[仍刚][^，。没未]{0,10}?[读看学]完"
_DONE = phrase(
    f"补(?:学|课)?(?:[完好过齐上起]?[了啦唠咯]|完毕|[Oo][Kk])|已经?(?:由我陪同)?补(?![签登记假交])|{_STUDIED}|[算记为]{{1,2}}[他她]?补学"
    "|补学的?(?:心得|笔记)?(?:已交|交来了|发给我了|我同意了)|予以认可|我认可"
)
_IS_NOT_SO = phrase(
    "(?:[没未不想要得再会才请让叫别等]|打算|准备|通知|安排|申请|周末|明天|下周|下个)[^，。 后已]{0,5}$"
)
_NOT_YET = phrase(
    "还?没有?(?:[补学看写交]|$|[，。 ]|先)|尚?未[补学完写交]|还差|一半|要下|[打准][算备]|要补|再|还得|先别|先去掉|不[算合行]|别记|重写|下周|^[吧没]|^写"
)
_OF_MAKING_UP = phrase(
    f"补[学课]|落下|缺[的学课]|没[来去]|[没未]能?(?:参加|赶上)|缺席|欠|(?:上[次回周]|上个?礼拜|上星期|{DAY})[^，。]{{0,4}}(?:学习|学的|课|案例|的补)"
)
_OF_SOMETHING_ELSE = phrase(
    f"{BRANCH}|[吗么谁哪啥？]|多少|怎么[补样办]|是不是|有没有|是否|算不算|如果|要是|的话|应该|好像|可能|了没|转告|告诉|提醒我|通知|催|撤|党费|整改|问题[^，。]|我问|发我"
    "|补[签假登交]|假条|签[到上]|其实[来到去在]|(?<![没后交发送收拿])[来到]了|参加了|到会|缺席(?!的)|迟到|批[了准]|的假|学时|培训|志愿|谈[心话]|强国|党课|[^学]会[议上]|开了|[得要]补|[表账录]补|补充|说一[声下]，|之?前把|莫|^[好的，]*看过了$"
)
_THOSE = phrase(
    f"(?:[这那]|[他她]们?)(?P<many>{NUMBER})|(?:欠|缺课|没来|请假)的(?:人|同志|那?(?P<those>{NUMBER})[个位])?(?=[都均全])|(?P<count>{NUMBER})[人位](?:同志)?[都均全]|^[都均全]"
)
_HE_HAS_READ_IT = phrase("我[也都]?看[过完]了")
_TOGETHER = phrase("(?:同志)?(?:[、，和跟与 ]|还有)?")
_ALL_BUT = phrase(f"除了?({NAME})")
_WRONG_NAME = phrase("错|不对|不是")
_ONE_MORE = phrase(f"(?:加上|还有){NAME}(?:同志)?(?:$|[，。 ])|{NAME}(?:同志)?[他她]?也(?:是|补[了过完好])")
_ONLY = phrase(f"只(?:登?记|留|算)({NAME})")


def may_tell_of_it(words: str) -> bool:
    """A first look."""
    return len(words) <= LONGEST and _DONE.search(words) is not None and not _OF_SOMETHING_ELSE.search(words)


def is_plain(said: Said) -> bool:
    """It asks nothing, and tells of nothing but study."""
    return (
        len(said.words) <= LONGEST
        and not _OF_SOMETHING_ELSE.search(said.words)
        and not _OF_SOMETHING_ELSE.search(said.text)
        and not _names_a_problem(said)
    )


def _names_a_problem(said: Said) -> bool:
    return any(said.marks.plain(one).endswith(("条", "项", "问题")) for one in re.findall(ITEM, said.text))


def speaks_of_making_up(said: Said) -> bool:
    return bool(_OF_MAKING_UP.search(said.words) or _OF_MAKING_UP.search(said.text))


def is_done(words: str) -> bool:
    """By what is said last: 上周没学，昨天补了."""
    done = list(_DONE.finditer(words))[-1:]
    return any(
        not (_IS_NOT_SO.search(words, 0, one.start()) or _NOT_YET.search(words[one.end() :])) for one in done
    )


def is_of_somebody_else(said: Said, owing: Sequence[str]) -> bool:
    """刘洋补了, of one who owes nothing."""
    marks = (one for one in re.finditer(NAME, said.text) if _name(said, one[0]) not in owing)
    return any(
        re.match("(?:同志|[的也都已经那次])*(?:补|自?学[完过好])", said.text[one.end() :]) for one in marks
    )


def who_has(said: Said, owing: Sequence[str], shown: str) -> list[str]:
    """Nobody where somebody else may be meant as well. 他 is the one whom the answer that was `shown` names."""
    said = said.part(_HE_HAS_READ_IT.sub("", said.text))
    marks = [one for one in re.finditer(NAME, said.text) if _name(said, one[0]) in owing]
    if spared := _ALL_BUT.search(said.text):
        return [one for one in owing if one != _name(said, spared[1])] if is_done(said.words) else []
    in_view = [one for one in owing if one in shown]
    if (
        not said.known()
        and len(in_view) == 1
        and re.match("[他她](?![们俩])|已经?补|补[过完]?了", said.words)
    ):
        return in_view if is_done(said.words) else []
    if not marks:
        those = _THOSE.search(said.text)
        many = those and (those["many"] or those["those"] or those["count"])
        are_all = those and not said.known() and (not many or said.marks.value(many) == len(owing))
        return [*owing] if are_all and is_done(said.words) else []
    rows = _rows(said, marks)
    if len({name for names, _ in rows for name in names}) == len(set(rows[0][0])):
        return list(dict.fromkeys(rows[0][0])) if is_done(said.words) else []
    told: dict[str, bool] = {}
    for names, words in rows:
        told |= {one: is_done(words) for one in names if one not in told}
    return [name for name, has in told.items() if has]


def with_other_people(said: Said, shown: Sequence[str], owing: Sequence[str]) -> list[str]:
    """打错名字了，是郑一帆; 加上李婧: said to the card of those who are `shown`."""
    named = [one for mark in re.findall(f"(?<!不是){NAME}", said.text) if (one := _name(said, mark)) in owing]
    new = [one for one in dict.fromkeys(named) if one not in shown]
    if only := _ONLY.search(said.text):
        return [_name(said, only[1])] if _name(said, only[1]) in shown else []
    if not new or any(one.name not in owing for one in said.known()) or _NOT_YET.search(said.words):
        return []
    if _WRONG_NAME.search(said.words):
        return new if len(shown) == 1 and re.search(f"(?<!不)是{NAME}(?:同志)?[吧啊。]*$", said.text) else []
    return [*shown, *new] if _ONE_MORE.search(said.text) else []


def _name(said: Said, mark: str) -> str:
    person = said.marks.value(mark).person
    return str(person.name) if person is not None else ""


def _rows(said: Said, marks: Sequence[re.Match[str]]) -> list[tuple[list[str], str]]:
    """Names that stand together, and the words up to the next."""
    rows: list[tuple[list[str], str]] = []
    names: list[str] = []
    for mark, end in zip(marks, (*(one.start() for one in marks[1:]), len(said.text)), strict=True):
        names.append(_name(said, mark[0]))
        words = said.marks.plain(said.text[mark.end() : end])
        if end == len(said.text) or not _TOGETHER.fullmatch(words):
            rows.append((names, words))
            names = []
    return rows
