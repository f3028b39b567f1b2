"""刘洋上周五学习忘签到了; 把小李的假撤了: what anybody does for himself is told of somebody else [decision 178]."""

from collections.abc import Iterable

from bot.domain.people import Person
from bot.language.intents import Intent
from bot.language.marking import away
from bot.language.marking.colleagues import NameSaid, pet_names, split_name
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.whose_leave import A_SURNAME

_ONE = f"(?:(?:(?:我们?|{NUMBER})[组庭]|{BRANCH})的?)?(?:{NAME}|[小老]{A_SURNAME})(?:同志)?"
_WHO = f"(?P<who>{_ONE}(?:[、和]{_ONE})*|(?<!其)[他她](?!们)|(?:我|新来的)?(?:同事(?!都)|徒弟)|我们庭长)"
_BETWEEN = f"(?:说[他她]|{DAY}|{PART}|{PERIOD}|{EVENT}|已经?|在家|刚才?|[的也都早晚])*"
_ON_HIS_BEHALF = (
    f"^(?:[替帮]|给(?=[^，：]*记)){_WHO}(?:登?记|报|说)(?:.?[下声])?[，：]",
    f"^{_WHO}(?:托我|让我(?=[帮替]))(?:[帮替][他她])?(?:[说讲报]|登?记).?[下声][，：]",
    f"^[^，。 ]*(?:{LENGTH}|撤了吧?|[谈补].[了话]|签到)[，。 ]是{_WHO}的。?$",
)
"""给书记说一下 is to tell him; 李娜让我报一下 may be of either."""
_TOOK_PART = f"^{_WHO}{_BETWEEN}(?:[忘漏]了?记?签|(?:参加|[到来去])了(?:。?$|[，。 ](?:忘|没签|签个?到|补))|自?学了|自学)"
_BESIDE_HIM = "[坐在站]我(?:旁边|边上|身边|跟前|[前后]面)"
_HAS_COME_TOO = f"^{_WHO}也[到来]了[，。 ]?(?:{_BESIDE_HIM}|[他她]|手机)"
_WAYS = {
    deed: tuple(map(phrase, (*ways, *_ON_HIS_BEHALF)))
    for deed, ways in {
        Intent.CHECK_IN: (_TOOK_PART, _HAS_COME_TOO),
        Intent.LOG_STUDY: (_TOOK_PART, f"^[给替帮]{_WHO}登?记(?:.?下)?{_BETWEEN}自学"),
        Intent.MAKE_UP: (f"^{_WHO}{_BETWEEN}补[学完了]",),
        Intent.LOG_TALK: (f"^(?!{NAME}[、和跟与]){_WHO}{_BETWEEN}[跟和找与]{NAME}[谈聊]",),
        Intent.LEAVE: (f"，是{_WHO}请假?，不是我。?$",),
        Intent.QUERY_OWN: (
            f"^(?P<who>[他她]|[小老]{A_SURNAME}|{A_SURNAME}[一-鿿]{{1,2}}?){_BETWEEN}(?:(?<=的)假批|学时[够多有]|请了几次假|出勤怎么样|还欠几次补学|自学了多少)",
        ),
        Intent.MUTE: (
            f"(?:^|把|暂停|[停关]掉){_WHO}的提醒",
            f"(?:别|不[用要])再?给{_WHO}发",
            f"^{_WHO}{_BETWEEN}休?(?:{away.REASON}|.假)了?[， ]",
        ),
        Intent.REVOKE: (f"{_WHO}{_BETWEEN}(?:(?<=的)请?假|不请假了|销假)",),
    }.items()
}
PRONOUNS = ("他", "她")
FOR_ONESELF = frozenset(_WAYS)
_HE_TOO = phrase("(?<!帮)[我俺咱]|帮我(?![登记])|本人")
_MAY_BE_SPOKEN_TO = phrase("(?:书记|委员|[组庭院]长|主任|老师|[哥姐叔姨])$")
_IS_A_WORD = phrase(
    "[我俺咱这那个的了次回才刚前年月周天日部共计总在下上间会院病假差庭训学习课线党员些是还问查看]|^[全常应经过来陪家]"
)
"""It only begins like a name."""
_ANYBODY_ELSE = phrase(f"{NAME}|(?<!其)[他她]|同事")


def told_of(said: Said, deed: Intent, around: Iterable[Person]) -> list[NameSaid]:
    """Nobody, where the speaker speaks of himself too. `around`: people whose names may not have been marked."""
    said = _with_every_name(said, around)
    found = next(filter(None, (way.search(said.text) for way in _WAYS[deed])), None)
    if found is None or _HE_TOO.search(said.text.replace(found[0], "")):
        return []
    who = said.part(found["who"])
    named: list[NameSaid] = list(who.values(NAME))
    may_be_greeted = found.start("who") == 0 and named and _MAY_BE_SPOKEN_TO.search(who.words)
    if may_be_greeted or any(said.speaker in one.people for one in named):
        return []
    if deed is Intent.QUERY_OWN and _IS_A_WORD.search(who.words):
        return []
    return named or [NameSaid(who.words, ())]


def mentions_another(said: Said) -> bool:
    return said.has(_ANYBODY_ELSE) and said.known() != [said.speaker]


def _with_every_name(said: Said, people: Iterable[Person]) -> Said:
    """Of other branches, and given names."""
    text = said.text
    for one in (one for one in people if one.name[-1] in said.text):
        given = split_name(one.name)[1] * (one.branch == said.speaker.branch)
        for words in (one.name, given, *pet_names(given)):
            if len(words) > 1 and words in text:
                text = text.replace(words, said.marks.put(MarkKind.NAME, NameSaid(words, (one,)), words))
    return said.part(text)


_PASSES_IT_ON = phrase(
    f"{NAME}让我(?:[说讲报]|登?记).?[下声][，：][^我]*|{NAME}说：.*|我?(?:同事|徒弟)[^我]*"
)


def may_be_of_either(said: Said) -> bool:
    """赵磊让我说一声，昨天找郑一帆谈了话"""
    return _PASSES_IT_ON.fullmatch(said.text) is not None
