"""张明没来，请过假; 孙涛线上参加; 就我和李娜两个人: who came, put into the few ways of saying it that are known well."""

import re
from collections.abc import Callable

from bot.language.marking import away
from bot.language.marking.marks import BRANCH, EVENT, NAME, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BEGINS, _ENDS = "(?<=[，。；： ])", "(?=$|[，。； \n])"
_NAMES = f"{NAME}(?:[、和跟]?{NAME})*"
_WE = f"(?:我|{NAME})(?:[、和跟]?(?:我|{NAME}))*"
_NOT_THERE = "(?:没[来到]|(?:因故)?未能?(?:到[会场]?|参[加会]|出席))"
_AND_THEN = phrase(
    f"(?<![，。； ])(?:(?:然后|嗯)+(?:那个)?(?=主持人|地点|(?:请假|缺席|没来)的)|(?<={NAME})(?=内容就?是))"
)
"""Dictated: where a pause would stand."""
_AND_THAT_ONE = phrase(f"(?<={NAME})还有那个(?={NAME})")
_BUT_FOR = phrase(f"(?<![开免排解])除({_NAMES})[之以]?外(?![出地勤派调省])，?")
_HE_ONLY_SPOKE = phrase(f"我(?=(?:传达|通报|汇报|介绍|宣读)[^。；]*{NAME}主持)")
_HAD_ASKED = phrase(
    f"({_NAMES})(?:都)?{_NOT_THERE}，(?:[都均]|事先|提前|已经?|之前|[跟和给]我)*(?:请[过了]假了?|请假了|(?<=已)请假|说[过了]了?|打[过了]招呼了?){_ENDS}"
)
_ALL_HAD_ASKED = phrase(f"缺了?({NUMBER})个?人?，?都(?:请了?假了?|在[^，。]{{0,4}}{away.REASON}.?){_ENDS}")
_KEPT_THE_MINUTES = phrase(f"{_BEGINS}(?:({NAME})记的|记录[让是由]({NAME})[写记做]的){_ENDS}")
_BOTH_PARTS = phrase(f"主持[、和]?记录都是(我|{NAME})")
_IN_ANOTHERS_PLACE = phrase(f"(?<=[我{NAME[1:-1]}])[替代]{NAME}(?=[做作]?记录|主持)")
_WAS_TO_HAVE = phrase(
    f"{_BEGINS}(?:本来|原定)[是由该]*(?:我|{NAME})(?:主持|[做作]?记录)的?，(?:后来|结果|实际)[是由]?"
)
_NOT_HELD = phrase(f"{_BEGINS}{EVENT}[也都]?还没有?[开上搞]{_ENDS}")
_ALL_OTHERS_WENT = phrase(f"(除了{_NAMES}，?(?:其[他余]人?)?)都(?:去|参加)了")
_SO_IS_HE = phrase(
    f"(?:{away.LEAVE}|{away.REASON})[^，。；]{{0,4}}(?:，{_NAMES}(?:也是|也一样|同上){_ENDS})+"
)
_ALIKE = phrase("也是|也一样|同上")
_FROM_AFAR = "线上|视频|电话|腾讯会议|远程"
_WAS_THERE = phrase(
    f"(?:{_BEGINS}|(?<={EVENT})){_NAMES}(?:[^，。；没不{NAME[1:-1]}]{{0,8}}(?:(?:{_FROM_AFAR})(?:参[加会]的?|接入|听的)|带病参[加会]|坚持参[加会]"
    f"|(?:中途|提前|一半)[^，。；{NAME[1:-1]}]{{0,4}}(?:走了?|离开了?|离场|去{away.REASON}了))|线上|没有?迟到"
    f"|没请假，按时参加了|请假[^，。；]{{0,4}}，后来[到来]了|汇报了[^，。；]{{1,8}}"
    f"|(?:分别)?(?:[作做]了?)?(?:交流|重点|表态)?发[了]?言了?|(?:出差|休假|培训)回来了){_ENDS}"
)
_THE_OTHERS_TOO = phrase(f"{_BEGINS}其[余他]人?都?(?:在?现场|全程参加){_ENDS}")
_GUESTS = phrase(f"{_BEGINS}列席[：:]?({_NAMES}){_ENDS}")
_GUEST_OF_A_GROUP = phrase(f"{_BEGINS}{NUMBER}组的?({_NAMES})(?:列席|旁听|过来一起听了){_ENDS}")
_OF_ANOTHER_BRANCH = phrase(f"{_BEGINS}{BRANCH}也来了{NUMBER}个?人{_ENDS}")
_SOME_HAD_ASKED = phrase(
    f"{_BEGINS}(?:未到(?:人员)?({_NAMES})|({_NAMES})都?{_NOT_THERE})，(?:其中|只有|(?=[^，。]*，{_NAMES}没请))({_NAMES})已?请(?:[了过]假|假了?)(?:，{_NAMES}没请假?)?{_ENDS}"
)
_ONE_AND_THE_OTHER = phrase(
    f"({NAME})[和跟、]({NAME})，?(?:一|{NUMBER})个(?P<his>生?{away.REASON})，?(?:一|{NUMBER})个(?P<hers>生?{away.REASON})"
)
_EACH_FOR_HIS = phrase(f"({_NAMES})分别因({away.REASON}(?:、[^，。、]{{2,3}})+?)请假")
_BUT_THOSE_ON_LEAVE = phrase(f"除了请假的那?({NUMBER})[个位]人?(?:同志)?，?(?:其[他余]人?)?都")
_ELECTED = phrase(f"{NAME}得{NUMBER}票当选|(?<=票同意)推荐{NAME}|(?<=票)当选{NAME}")
_IN_TWO_ROOMS = phrase(f"现场({NUMBER})人，(?:{_FROM_AFAR})({NUMBER})人(?:（[^）]*）)?")
_OF_THEM_AFAR = phrase(f"，其中(?:{_FROM_AFAR}){NUMBER}人(?:（[^）]*）)?")
_ONLY_THESE = phrase(
    f"{_BEGINS}(?:(?:就|只有)(?=[^，。]*我)({_WE}){NUMBER}个?人(?:参加|在|[到来]了?)?|只有({_WE})(?:{NUMBER}个?人)?(?:参加了?|[到来]了)|只[到来]了({_WE})){_ENDS}"
)
_ONLY_NEARLY = phrase(
    f"{_BEGINS}{_NAMES}(?:差一?点儿?|险些)就?(?:没[来到赶][成上]?|迟到|[来到]不了)了?{_ENDS}"
)
_EACH_FOR_ITS_REASON = phrase(
    f"(?<!实到{NUMBER}，)(?<!实到{NUMBER}人，){_BEGINS}({NUMBER})个?人(?P<why>请假|病假|事假|出差)[，、]({NUMBER})个?人(?!(?P=why))(?:请假|病假|事假|出差){_ENDS}(?!.{NUMBER})"
)
"""3人请假，1人出差"""
_KINDS_OF_LEAVE = phrase(f"{_BEGINS}[病事公]假{NUMBER}人(?:[，、][病事公]假{NUMBER}人){{1,2}}{_ENDS}")
_SOME_OF_THOSE_AWAY = phrase(
    f"{_BEGINS}(?:(?:未到|缺席)({NUMBER})人|({NUMBER})个?人{_NOT_THERE})，其中(?:请假({NUMBER})人|({NUMBER})个?人请假)"
    f"(?:，{NUMBER}个?人(?:无故)?缺席)?(?=。?$)"
)
_BUT_SO_MANY = phrase(f"除了?({NUMBER})人请假[，、]?({NUMBER})人缺席[以之]?外，?(?:其[他余]人?)?都到了")
_MORE_OF_HIM = f"，(?!{NAME})[^，。；]*(?:假|晚|迟|{away.REASON})"
_HE = f"{_BEGINS}({_NAMES})(?:同志)?"
_IN_OTHER_WORDS = tuple(
    (phrase(f"{_HE}(?:{words}){_ENDS}(?!{_MORE_OF_HIM})"), plainly)
    for words, plainly in (
        ("授课|作了?(?:专题)?辅导(?:报告)?", r"主讲人\1"),
        ("[替代]我主持的?", r"\1主持"),
        ("执笔|做的?笔录", r"记录人\1"),
        ("到得晚|没按时到|后来才?赶到的?|开到.半才[来到]", r"\1迟到"),
        ("(?:事先|提前)打过招呼|跟我说过了?来不了|休息|不是缺席，是请假|未到，有假条", r"\1请假"),
        (
            "缺会|忘了来|联系不上|未参会|请假未获批准(?:，按缺席记)?|请假没批也没来|未履行请假手续未到会?|算缺席，?不算请假",
            r"\1缺席",
        ),
        ("并?(?:未|没有?)缺席|并(?:未|没有?)迟到|放弃休假来?参[加会]", ""),
    )
)
"""A whole clause that tells of people in a rarer way."""
_COUNTED_AND_NAMED = phrase(f"{NUMBER}[名人位](?:因公)?请假（({_NAMES})）")


def plainly_told(said: Said) -> Said:
    """Who took part from afar, or for a while, was there; who is not named as away needs no word."""

    def number(value: int) -> str:
        return said.marks.put(MarkKind.NUMBER, value, str(value))

    def so_many(names: str) -> str:
        return number(len(re.findall(f"我|{NAME}", names)))

    def leave_and_absence(found: re.Match[str]) -> str:
        away, on_leave = (said.marks.value(one) for one in found.groups() if one)
        return f"请假{number(on_leave)}人，缺席{number(away - on_leave)}人" if away > on_leave else found[0]

    ways: tuple[tuple[re.Pattern[str], str | Callable[[re.Match[str]], str]], ...] = (
        (_AND_THEN, "，"),
        (_AND_THAT_ONE, "、"),
        (_BUT_FOR, r"除了\1，"),
        (_HE_ONLY_SPOKE, ""),
        (_HAD_ASKED, r"\1请假"),
        (_BUT_THOSE_ON_LEAVE, r"请假\1人，其他人都"),
        (_ALL_HAD_ASKED, r"请假\1人"),
        (_KEPT_THE_MINUTES, lambda found: f"记录人{found[1] or found[2]}"),
        (_BOTH_PARTS, r"\1主持，\1记录"),
        (_IN_ANOTHERS_PLACE, ""),
        (_WAS_TO_HAVE, ""),
        (_NOT_HELD, ""),
        (_ALL_OTHERS_WENT, r"\1都到了"),
        (_SO_IS_HE, lambda found: _ALIKE.sub(_why(found[0]), found[0])),
        (_IN_TWO_ROOMS, lambda found: f"实到{number(sum(map(said.marks.value, found.groups())))}人"),
        (_OF_THEM_AFAR, ""),
        (_WAS_THERE, ""),
        (_THE_OTHERS_TOO, "全到"),
        (_GUESTS, lambda found: f"列席{so_many(found[1])}人"),
        (_GUEST_OF_A_GROUP, lambda found: f"列席{so_many(found[1])}人"),
        (_OF_ANOTHER_BRANCH, ""),
        (_SOME_HAD_ASKED, lambda found: _each_as_he_was(said, found)),
        (_ONE_AND_THE_OTHER, r"\1\g<his>，\2\g<hers>"),
        (_EACH_FOR_HIS, _each_with_his_reason),
        *_IN_OTHER_WORDS,
        (
            _KINDS_OF_LEAVE,
            lambda found: (
                ""
                if re.search(f"请假{NUMBER}", said.text)
                else f"请假{number(sum(said.part(found[0]).values(NUMBER)))}人"
            ),
        ),
        (_SOME_OF_THOSE_AWAY, leave_and_absence),
        (_BUT_SO_MANY, r"请假\1人，缺席\2人"),
        (_ELECTED, ""),
        (_ONLY_NEARLY, ""),
        (
            _EACH_FOR_ITS_REASON,
            lambda found: f"请假{number(sum(map(said.marks.value, found.group(1, 3))))}人",
        ),
        (_ONLY_THESE, lambda found: f"实到{so_many(found[1] or found[2] or found[3])}人"),
        (_COUNTED_AND_NAMED, lambda found: f"{found[1]}{'因公' * ('因公' in found[0])}请假"),
    )
    text = said.text
    for pattern, instead in ways if re.search(f"{NAME}|现场|请了?假|都[在是]|还没|[病事]假", text) else ():
        text = pattern.sub(instead, text)
    return said if text == said.text else said.part(text)


def _each_as_he_was(said: Said, found: re.Match[str]) -> str:
    on_leave = said.part(found[3]).known()
    others = [
        one for one in re.findall(NAME, found[1] or found[2]) if said.marks.value(one).person not in on_leave
    ]
    return f"{found[3]}请假" + f"，{'、'.join(others)}没来" * bool(others)


def _each_with_his_reason(found: re.Match[str]) -> str:
    people, reasons = re.findall(NAME, found[1]), found[2].split("、")
    if len(people) != len(reasons):
        return found[0]
    return "，".join(f"{who}{why}请假" for who, why in zip(people, reasons, strict=True))


def _why(words: str) -> str:
    found = re.search(away.REASON, words)
    return f"{found[0] if found else ''}请假"
