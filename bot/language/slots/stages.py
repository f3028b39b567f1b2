"""The steps (环节) of a 组织生活会 or a 民主评议 that somebody says were taken, or not [scoring 9]."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.domain.activity import Event
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.numbers import small
from bot.language.phrase import phrase

_STEPS = {
    "pre_study": "会前.{0,5}?学[习了过]",
    "talks": "谈心谈话|谈[了过]?[心话]",
    "opinions": "(?:征求|听取|征集|收集)[^、，]{0,6}?意见|意见(?:征求|征集|收集)|意见也?都?(?:征求|听取)",
    "problems_and_criticism": "查摆(?:问题|批评)?|批评[与和及]自我批评|(?:相互|互相|自我)批评|批评环节",
    "rectification_list": "整改(?:清单|措施|台账|方案)|问题清单|会后整改",
    "self_assessment": "(?:个人)?自评|自我评[价议]",
    "peer_review": "(?:党员)?互评|相互评议",
    "ballot": "(?<!述职)(?:民主)?测评|投[了过]?票",
    "conclusion": "结论|评定意见|组织评定|[评定][了出定]?等次|等次|(?:结果|结论)[^，]{0,2}出来了|其[余他]的?都?是?合格",
}
_NAMED = phrase("|".join(f"(?P<{code}>{words})" for code, words in _STEPS.items()))
_A_LIST = phrase("[、和与及跟 ]*")
_CLAUSE = phrase("[，。；！\n]|(?=其[他它余]|别的|剩下的|但是?|只是|就是?[差缺])")
_NOT_DONE = phrase("[没未]|不(?![错足少])|差(?![距不])|缺(?![点席陷])|除了?|漏|忘")
_SAYS_NOTHING_YET = phrase(
    "[还再]?要|准备|打算|计划|将|下[周次个]|[明后]天|待|正在|回头|提醒|通知|请|.内|(?<!会)前[交报完做]|后(?:再|确定|形成)|去年|上年"
)
"""Of what is still to come, or of another year's."""
_NOTHING_LACKS = phrase("一[个项样]都?也?[不没][少落缺差]下?|[不没]有?[缺少漏]的?$")
_NOBODY_FAILED = phrase("没有不合格的?|不合格[0零]人?")
_DONE = "(?:都|全都?|均|已经?|也){1,3}(?:[做走搞弄办][完过全到]?|完成|进行|开展|有|齐|到位)|齐[全了]|[走做]完|完整"
_ALL = phrase(f"(?:环节|步骤|程序|规定动作)[^、]{{0,3}}?(?:{_DONE})")
_THE_REST = phrase(f"^(?:其[他它余]|别的|剩下)?的?(?:这些|[四五]个|[四五]项)?(?:{_DONE})[了啦的]?$")
_HOW_MANY = "([0-9]{1,2}|[零一二两三四五六七八九十]{1,3})"
_THE_FIRST = phrase(f"前面?{_HOW_MANY}[个样项条]")
_ONLY_THESE = phrase(f"[这前]面?(?:{_HOW_MANY}|几)[个样项条]")
_EXCELLENT = phrase(
    f"优秀(?:党员|等次|人数)?的?(?:改成|改为|应该是|是|为|有|评了|共)?{_HOW_MANY}(?:[个名人位]|$|(?=[，。；、 ]))"
    f"|优秀[^。；]{{0,8}}[，]?(?:应该是|是|改成|改为){_HOW_MANY}[个名人位]"
    f"|{_HOW_MANY}[个名人位]人?(?:党员|同志)?(?:被?评[为了上成]?|是)?优秀"
)


@dataclass(frozen=True, slots=True)
class Stages:
    """`the_rest` are done too; `by_name`: the words are about steps by themselves, which 都做了 is not."""

    done: frozenset[str]
    lacking: frozenset[str]
    the_rest: bool
    by_name: bool
    excellent: int | None
    first: int = 0  # 前四样都做了

    def beside(self, known: Sequence[str], asked_for: Sequence[str]) -> list[str]:
        """Of those that the standard asks for, the ones that have been taken now."""
        taken = {
            *known,
            *self.done,
            *asked_for[: self.first],
            *(asked_for if self.the_rest else ()),
        } - self.lacking
        return [one for one in asked_for if one in taken]


def stages(words: str) -> Stages | None:
    """None where nothing is said of them."""
    done, lacking = set[str](), set[str]()
    of_all, the_rest, first = False, False, 0
    for clause in _clauses(_NOTHING_LACKS.sub("齐全", _NOBODY_FAILED.sub("", words))):
        is_not = _NOT_DONE.search(clause) is not None
        if _SAYS_NOTHING_YET.search(clause) and not is_not:
            continue
        (lacking if is_not else done).update(one.lastgroup or "" for one in _NAMED.finditer(clause))
        some = _THE_FIRST.search(clause)
        first = small(some[1]) if some is not None and not is_not else first
        of_all = of_all or (not is_not and not _ONLY_THESE.search(clause) and _ALL.search(clause) is not None)
        the_rest = the_rest or _THE_REST.search(clause) is not None
    counted = [one[one.lastindex or 0] for one in _EXCELLENT.finditer(words)]
    excellent = small(counted[-1]) if counted else None
    by_name = bool(done or lacking or of_all or counted or first)
    the_rest = of_all or (the_rest and (bool(lacking) or not by_name))
    return (
        Stages(frozenset(done), frozenset(lacking), the_rest, by_name, excellent, first)
        if by_name or the_rest
        else None
    )


_MEETINGS = {Event.ORG_LIFE_MEETING: "生活会", Event.MEMBER_APPRAISAL: "评议"}


def of_one(words: str, event: Event) -> str:
    """组织生活会环节都做了，民主评议只做了自评: without the clauses that are of the other meeting alone."""
    kept, is_of_it = [], True
    for clause in _SENTENCE.split(words):
        named = {one for one, name in _MEETINGS.items() if name in clause}
        is_of_it = event in named if named else is_of_it
        kept += [clause] * is_of_it
    return "，".join(kept)


_SENTENCE = phrase("[，。；\n]")
_AROUND_THEM = phrase(
    f"{_DONE}|{_HOW_MANY}|[这前样对嗯哦好的了过也都还是有没在个人名项、和与及，。！ ]|环节|步骤|程序|其[他它余]|别的|除|不对|报错|少|我们|大家"
    "|会[上前后]|[做搞列弄]|开展|进行|形成|组织|评[了出]?|优秀|人数|合格|改[成为]|应该|补[上充]?|漏|忘说?|刚才"
)


def beside_them(words: str) -> int:
    """How many characters tell of something else: none in 自评做完了, four in 党建考核自评做完了."""
    return len(_AROUND_THEM.sub("", _NAMED.sub("", words)))


_WITH_THE_OTHERS = phrase("(会前[^，。]{0,4})(?:集中|集体)(?=学习)")
_LEFT_TO_THE_COMMITTEE = phrase("[，。；](?:会后)?由?支(?:委会|部委员会)将[^。]*")


def as_one_meeting(words: str) -> str:
    """会前组织了集中学习 is a step of it, and no study beside it; nor has 支委会将… met."""
    return _LEFT_TO_THE_COMMITTEE.sub("", _WITH_THE_OTHERS.sub(r"\1", words))


def is_only_of_stages(topic: str) -> bool:
    return _A_LIST.fullmatch(_NAMED.sub("", topic)) is not None


def _clauses(words: str) -> Iterator[str]:
    """自评，互评，测评都没搞: bare names belong to what follows them."""
    bare = ""
    for clause in filter(None, _CLAUSE.split(words)):
        bare += f"、{clause}" if bare else clause
        if not is_only_of_stages(clause):
            yield bare
            bare = ""
    yield bare


_THESE_ARE = phrase(
    f"(?P<who>(?:{NAME}[、和跟]?)+)(?:等?{NUMBER}[人名位])?(?:同志)?(?:被?评[为了上成]?|是)?优秀"
    f"|优秀(?:党员|等次)?的?(?:是|有|：)?(?P<they>(?:{NAME}[、和跟 ]?)+)"
)


_AND_THE_REST = phrase(
    f"(?:{NAME}[、和跟]?)+(?:同志)?(?:被?评[为了上成]?|是)?优秀[，、 ]?其[他它余][^，。]{{0,4}}合格"
    f"|(?:基本|不)?合格{NUMBER}[人名个位]"
)


_RATED = phrase(f"(?:(?:{NAME}[、和跟]?)+|其[他它余]的?(?:同志|人)?)(?:都|均)?是?(?:评为)?(?:基本|不)?合格")


def without_ratings(text: str) -> str:
    """The rest, of a 民主评议, are not the rest of those who were away."""
    return _RATED.sub("", _THESE_ARE.sub("", _AND_THE_REST.sub("", text)))


def who_is_excellent(text: str) -> str:
    """The marks of their names."""
    found = _THESE_ARE.search(text)
    return (found["who"] or found["they"]) if found is not None else ""


_WHICH_LACK = phrase(
    "[缺差少](?:哪些|哪几?个|什么|啥)环节|环节[^，。]{0,2}(?:[缺差少](?:哪|什么|啥)|齐了?[没吗])"
)


def asks_what_lacks(words: str) -> bool:
    return _WHICH_LACK.search(words) is not None
