"""Whether an answer is to a question, and whether one holds another."""

from bot.language.context import how_it_went, replies
from bot.language.context.subject.topics import TOPICS
from bot.language.phrase import phrase
from bot.language.text.same_question import A_MEETING

ALIKE = 0.7
"""So many of the pairs of characters at its head are in an answer that tells the same."""

_A_FIGURE, _A_BRANCH = phrase(f"[0-9.]+[分项个次人件月号%]|{A_MEETING}"), phrase("第.{1,3}党支部")
_A_MEETING = phrase(A_MEETING)
_A_WORD = phrase("[\\w.%]+")


def holds(whole: str, answer: str) -> bool:
    """In these words or in others. A heading counts only by its figures and meetings, and by its branch where both name one."""
    if (problems := set(replies.numbers_in(answer))) and problems <= set(replies.numbers_in(whole)):
        return True
    first, *rest = replies.without_examples(answer).splitlines() or [""]
    if len(meetings := set(_A_MEETING.findall(first))) == 1 and not rest:
        whole = "\n".join(line for line in whole.splitlines() if meetings <= set(_A_MEETING.findall(line)))
    head = rest[:1] if first.endswith("：") and rest else [first, *rest[:1]]
    facts = [*_A_FIGURE.findall(first + head[0]), *_A_BRANCH.findall(first) * bool(_A_BRANCH.search(whole))]
    return all(one in whole for one in facts) and _is_mostly_in(
        replies.without_examples(whole), "\n".join(head)
    )


def names_its_file(whole: str, answer: str) -> bool:
    return answer.partition("，")[0] in whole


def behind_his_words(answer: str) -> str:
    """您问的“…”，我不知道"""
    return answer.removeprefix("这个")


def adds_nothing(answer: str, other: str) -> bool:
    return all(_is_mostly_in(other, line) for line in answer.splitlines() if not line.endswith("："))


def _is_mostly_in(whole: str, words: str) -> bool:
    pairs = {word[at : at + 2] for word in _A_WORD.findall(words) for at in range(len(word) - 1)}
    return sum(one in whole for one in pairs) >= ALIKE * len(pairs)


_DECLINES = phrase("稿子我不会|各支部的名次由|党费金额我这里不记")
_OF_SOME_USE = phrase("^[^，]{2,6}，直接说就行|^这样算不算")
_ONLY_REFERS = phrase("这件事(?:由|我这里)|这个我不知道")


def is_sure(answer: str) -> bool:
    """Also of one that says plainly that this is not to be had here."""
    is_little = how_it_went.has_made_little_of_it(answer) or how_it_went.has_no_answer(answer)
    return _DECLINES.match(answer) is not None or (replies.is_sure(answer) and not is_little)


def is_of_some_use(answer: str) -> bool:
    """Of one that is no answer to the very question: it tells how we are used, or whom to ask."""
    return _OF_SOME_USE.search(answer) is not None


def only_refers(answer: str) -> bool:
    return _ONLY_REFERS.match(answer) is not None


_MORE_SUBJECTS = (
    ("换届|任期", "届|任期"),
    ("哪[个些]支部", "支部"),
    ("哪些.*否决的", "的支部|没有"),
    ("^[0-9]+号.*[报交验改退]", "号[“ ]|党费|假"),
    ("[审待]批|[要等]我.?[定批办]", "批"),
    ("台账|名册|报告|通报", "文件|查收|稿子|整改："),
)
_SUBJECTS = (
    *((phrase(asked), phrase(told)) for asked, told in _MORE_SUBJECTS),
    *((one.words, one.shown) for one in TOPICS),
)
_A_NUMBER, _ITS_BRANCH = phrase("[0-9]+"), phrase("([一二三四五六七八九十]{1,3})党?支部")


def touches(question: str, answer: str) -> bool:
    """It speaks of all that the question names, and of its months, branches and problems."""
    named = [told for asked, told in _SUBJECTS if asked.search(question)]
    figures = [
        one for one in _A_NUMBER.findall(question) if f"{one}月" in question or f"{one}号问题" in question
    ]
    has_them = all(one in _A_NUMBER.findall(answer) for one in figures) and all(
        f"第{one}党支部" in answer for one in _ITS_BRANCH.findall(question)
    )
    return has_them and all(one.search(answer) for one in named)


def is_of_its_subject(question: str, answer: str) -> bool:
    """Of one of those that it names; a rule, of the very word."""
    named = [(found[0], told) for asked, told in _SUBJECTS if (found := asked.search(question))]
    return not named or any(told.search(answer) or word in answer for word, told in named[:1])
