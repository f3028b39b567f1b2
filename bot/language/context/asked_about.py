"""一帆学时够了吗; 方浩他们支部多少分; 民一庭下周有什么安排: of whom it is asked, by the name that the roster has [decision 178].

At the head of a question for a record, words that could be anything elsewhere are that name.
"""

from bot.domain.people import Branch, Person, Roster
from bot.language.marking.colleagues import pet_names, split_name
from bot.language.marking.mood import asks
from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

LONGEST = 24
_WHEN = "(?:的|今年|[今明昨]天|现在|[上下本这]个?(?:周五?|月|季度)|[0-9]{1,2}月份?|还)*"
_OF_A_PERSON = phrase(
    f"(?P<who>[^我，。 ]{{2,4}}?)(?={_WHEN}(?:学时|假批|请[了过]几次假|出勤|签到了|欠|补学|自学了[多几]|志愿服务|[承践评]诺|党费|有(?:什么|啥|哪些)待办))"
)
_OF_A_DEPARTMENT = phrase(
    f"(?P<who>[^我，。 ]{{1,5}}?[庭局室队处科办])(?={_WHEN}(?:有(?:什么|啥)安排|(?:副?书记|..委员|支委都?)[是有]谁|有(?:多少|几[个名])党员|[差缺]哪些会|[出到][勤会]率|谁请假))"
)
_HIS_BRANCH = phrase("(?P<who>[^，。 ]{2,4}?)(?:[他她]们|那个|所在的?)党?支部")
_SO_MANY_BRANCHES = phrase(
    f"(?:全院|全部|所有|[我咱]们|这)*(?<![0-9{CHINESE}有前后第])(?P<many>[0-9]{{1,3}}|[{CHINESE}]{{1,3}})个党?支部(?![中里]|都?[没未]|的?平均)"
)
_LIKE_THAT_ONE = phrase("^像[^，。]{1,6}支部[这那一]样([^，。]{2,12}?)的?还有哪(?:几[个家]|些|个)(?:支部)?")
_ITS_SESSION_FIRST = phrase(
    "^([0-9月]{1,5}[日号]的[^，。]{0,4}(?:学习|[会课]|党日))[，,](?=还?有?(?:哪些|哪几|谁)[^，。]{0,6}[没未])"
)
_IS_FOR_OTHERS = phrase("通知|转告|告诉(?!我)|提醒|催|[：:]")
_TO_DO = phrase("还?有(?:什么|啥|哪些)待办")


def with_its_subject(text: str, speaker: Person, roster: Roster) -> str:
    """As it was, where those words fit nobody, or several."""
    text = _ITS_SESSION_FIRST.sub(r"\1", text)
    text = _LIKE_THAT_ONE.sub(r"哪些支部\1", _of_all_branches(text, roster)) if speaker.roles else text
    if len(text) > LONGEST or "，" in text:
        return text
    if (found := _HIS_BRANCH.match(text)) and len(people := roster.named(found["who"])) == 1:
        return people[0].branch + text[found.end() :]
    if (found := _OF_A_PERSON.match(text)) and asks(text) and (who := _called(found["who"], speaker, roster)):
        return who + _TO_DO.sub("还有啥事没办", text[found.end() :])
    found = _OF_A_DEPARTMENT.match(text)
    theirs = [one.name for one in roster.branches if found["who"] in _its_names(one)] if found else []
    return theirs[0] + text[found.end() :] if found and len(theirs) == 1 else text


def _of_all_branches(text: str, roster: Roster) -> str:
    """24个支部的得分, where there are so many. Words for others stay as they are."""
    found = _SO_MANY_BRANCHES.search(text) if "个" in text else None
    if found is None or small(found["many"]) != len(roster.branches) or _IS_FOR_OTHERS.search(text):
        return text
    return f"{text[: found.start()]}各支部{text[found.end() :]}"


def _its_names(branch: Branch) -> set[str]:
    return {one.removesuffix("支部").removesuffix("党") for one in (branch.short_name, branch.department)}


def _called(words: str, speaker: Person, roster: Roster) -> str:
    if people := roster.named(words):
        is_of_his_branch = any(one.branch == speaker.branch for one in people)
        return words if is_of_his_branch else f"{words}同志"
    given = ((one.name, split_name(one.name)[1]) for one in roster.people if one.branch == speaker.branch)
    fitting = [name for name, his in given if words in (his, *pet_names(his))]
    return fitting[0] if len(fitting) == 1 else ""
