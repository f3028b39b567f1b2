"""What a question leaves out because the one before it has said it: 党课呢, 他们多少党员, 什么时候截止."""

import re
from collections.abc import Callable, Sequence
from typing import NamedTuple

from bot.language.context.asked_twice.cutting import AskingPart, wants_something
from bot.language.context.subject.topics import TOPICS
from bot.language.marking import mood
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

A_FEW_WORDS = 10

Marked = Callable[[str], Said]


class WholeQuestion(NamedTuple):
    """As it was `said`, and its `wordings` in full, the likeliest first. It `leans` where it names no subject.

    `is_apart`: it is of something else than the other. `is_plain`: he has to be told where there is no answer to it.
    """

    said: str
    wordings: list[str]
    leans: bool = False
    is_apart: bool = False
    is_plain: bool = False


_WHEN = f"{DAY}|{PERIOD}"
_KINDS = (_WHEN, EVENT, BRANCH, NAME, ITEM)
_ONLY_ANOTHER = phrase(
    f"那么?(?=.)|{ANY_MARK.pattern}|[的呢也都再又并]|要$|来一?[张份]|一[并起块]儿?|那[周天次]|[查看发导报给瞅](?:一?[下眼份]|我)?|几次|多少"
)
_SUBJECTS = phrase(
    "|".join(
        [
            *(one.words.pattern for one in TOPICS),
            "书记|组长|委员|任期|换届|生日|通知|提醒|台账|名册|报告|通报|总结|小组|[^代]表|自学|没办|[逾超到]期|办法|笔记|分以[上下]|评议|功能|干点?啥",
        ]
    )
)
_THEY = phrase("(?<![其吉])[他她](?:们(?:支部)?)?(?![俩家人])")
_OF_OTHERS = phrase(
    "[我咱俺]|全院|[各哪].?支部|哪[几些]|[哪谁]家|按?规定|要求|一般|标准|办法|怎么|咋|算不?算?|一年|每[年月季]|最[多少长]"
)
_HIS_OWN = phrase("(?<![帮给发诉替问])[我俺](?![们想问])|本人")
_OF_MANY = phrase("谁|支部|组|大家|名单")
_A_PAPER_OF_IT = phrase("(?:台账|明细|记录|名单|材料)(?![都有是在])")
_WHAT_IT_COSTS = phrase("(?:不|没有?)[开搞做上办交改](?:的话)?[要会得]?扣(?:几|多少|不扣)?分.?")
_LIKEWISE = phrase("呢|一[并起块]")
_A_PROBLEM = phrase("支部的?[0-9]+号")
_OF_A_PROBLEM = phrase("[0-9]+号.*(?:退回|验收|延期|到期)")
_OF_ALL = phrase("全院|各个?支部")
_A_CERTAIN_BRANCH = phrase("第?[0-9一二三四五六七八九十]{1,3}党?支部")
_ONE_FIGURE_MORE = phrase("[得扣]?(?:几|多少)分.?|几颗?星|扣.?哪了?|(?:组长|书记)是..?")
_POINTS_BACK = phrase(
    "^(?:[这那](?![周月星礼]|个?(?:月|星期|礼拜|季度))|其中|里面|都|各(?!支)|分别|支部(?:会|扣)|是(?!不是)|还是|或者|就是|要不|不[^，]{1,3}的话)"
)


def questions(parts: Sequence[AskingPart], marked: Marked) -> list[WholeQuestion]:
    found, whose = list[WholeQuestion](), ""
    for one in parts:
        whose = _whose(marked(one.leads)) or whose
        if found:
            question = _behind(one, marked(found[-1].wordings[0]), whose, marked)
        else:
            has_a_subject = _subject(marked(one.leads + one.words)) or parts[1].turns or one.is_plain
            question = WholeQuestion(one.words, _with_its_talk(one, whose, marked), leans=not has_a_subject)
        is_plain = one.is_plain or (not found and parts[1].turns)
        found.append(question._replace(is_plain=is_plain and bool(_subject(marked(one.words)))))
        whose = _whose(marked(one.words)) or whose
    subjects = {_topic(marked(one.wordings[0])) for one in found}
    are_apart = parts[-1].turns or ("" not in subjects and len(subjects) == len(found))
    return [one._replace(is_apart=are_apart) for one in found]


def _topic(said: Said) -> str:
    """One name for all the words of a subject."""
    named = next((one.name for one in TOPICS if one.words.search(_subject(said))), "")
    return named or _subject(said)


def _with_its_talk(part: AskingPart, whose: str, marked: Marked) -> list[str]:
    """Talk comes first where the question is nothing without it."""
    whole = part.leads + part.words
    if whose and _THEY.search(part.words):
        return [_THEY.sub(whose, part.words, 1)]
    needs_it = mood.supposes(part.leads) or _POINTS_BACK.match(part.words) or not _subject(marked(part.words))
    return [whole] if needs_it or not part.leads else [part.words, whole]


def _behind(part: AskingPart, before: Said, whose: str, marked: Marked) -> WholeQuestion:
    """`whose`: the branch or the colleague that was named last."""
    said, words = marked(part.words), part.words
    if not part.leads and (again := _the_same_of_another(said, before)):
        return WholeQuestion(words, [again])
    if _THEY.search(words):
        return WholeQuestion(words, _with_its_talk(part, whose, marked), not (whose and _subject(said)))
    if part.turns or part.leads:
        return WholeQuestion(
            words, _with_its_talk(part, "", marked), not (part.turns or _subject(marked(part.leads + words)))
        )
    if _WHAT_IT_COSTS.fullmatch(words):
        return WholeQuestion(words, [_subject(before) + words])
    if (_A_CERTAIN_BRANCH.match(words) and len(words) > A_FEW_WORDS) or _OF_A_PROBLEM.match(words):
        return WholeQuestion(words, [words])
    if not _subject(said) or _POINTS_BACK.match(words) or _ONE_FIGURE_MORE.fullmatch(words):
        is_its_paper = _A_PAPER_OF_IT.match(words) is not None and not before.event()
        return WholeQuestion(words, [_all_it_names(before, said) + words], leans=not is_its_paper)
    if _A_PAPER_OF_IT.match(words):
        return WholeQuestion(words, [_all_it_names(before, said) + words], leans=before.event() is not None)
    if _topic(said) == _topic(before) and not (
        _whose(said) or ANY_MARK.search(said.text) or _OF_OTHERS.search(words)
    ):
        return WholeQuestion(words, [_whose(before) + words], leans=True)
    if _whose(said) or said.first(ITEM) or _OF_OTHERS.search(words):
        return WholeQuestion(words, [words])
    return WholeQuestion(words, [_of_the_same(before, words) + words])


def _of_the_same(before: Said, words: str) -> str:
    """Whose a question is that names nobody; a branch that only told which problem is meant does not hold on."""
    if _whose(before) and not (before.first(ITEM) or _A_PROBLEM.search(before.words)):
        return _whose(before)
    if _OF_ALL.search(before.words):
        return "全院"
    return "我" if _HIS_OWN.search(before.words) and not _OF_MANY.search(words) else ""


def _the_same_of_another(said: Said, before: Said) -> str:
    """12月的呢: the question before it, with what this one names in the place of its like."""
    if not ANY_MARK.search(said.text) or not set(_ONLY_ANOTHER.sub("", said.text)) <= set(before.words):
        return ""
    if wants_something(said.words) != wants_something(before.words) and not _LIKEWISE.search(said.words):
        return ""
    text = before.text
    for kind in _KINDS:
        if new := said.marks.plain("".join(re.findall(kind, said.text))):
            text, places = re.subn(f"(?:{kind})+", new, text, count=1)
            if not places and kind != _WHEN:
                return ""
            text = text if places else new + text
    return before.marks.plain(text)


def _whose(said: Said) -> str:
    """The one branch or colleague that it names; the branch also of 十六支部书记."""
    named = _A_CERTAIN_BRANCH.findall(said.words) or re.findall(NAME, said.text)
    return said.marks.plain(named[0]) if len(named) == 1 else ""


def _subject(said: Said) -> str:
    named = re.search(f"{ITEM}|{EVENT}", said.text)
    found = _SUBJECTS.search(said.words.replace("会议室", ""))
    return said.marks.plain(named[0]) if named else found[0] if found else ""


def _all_it_names(said: Said, later: Said) -> str:
    """Whose, when and what, as far as the `later` question does not say that itself."""
    if item := re.search(ITEM, said.text):
        return said.marks.plain(item[0])
    whose = _whose(said) or "我" * bool(_HIS_OWN.search(said.words))
    when = said.marks.plain("".join(re.findall(_WHEN, said.text)))
    has_its_own = _whose(later) or _HIS_OWN.search(later.words)
    return whose * (not has_its_own) + when * (not re.search(_WHEN, later.text)) + _subject(said)
