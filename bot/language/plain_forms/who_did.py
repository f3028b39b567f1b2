"""Talks, service, check-in and dues that are told person by person, with one list of those who count [decision 166]."""

import re
from collections.abc import Callable, Iterable, Sequence

from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.plain_forms.each_one import ONE, ROW, Entry, Predicates

_IS_NO_REPORT = phrase("[？吗谁哪]|怎么|催|撤|去掉|删|加上|漏|改成|如果|要是")
_SIGNS = f"签(?:上|(?:一|{NUMBER})?下到?|个?到)吧?"
_OF_A_TALK = Predicates("谈|聊")
OF_A_SERVICE = Predicates("去|来|到|参加")
_OF_A_CHECK_IN = Predicates(
    "来|到|在", yes=f"在|进来|(?<=也)(?:[帮给][他她])?{_SIGNS}", no="先?别签|不用签?|自己签"
)
_OF_DUES = Predicates(
    "交|补|转|给",
    yes=f"(?:{DAY})?补[上交]了|(?:{ONE})[帮替][他她][垫交]了",
    no=f"还?没收到|说?(?:{DAY}|{PERIOD})[交补]|还欠着",
    needs_him_there=False,
)


def with_one_list(said: Said) -> Said:
    """As it is where it speaks of several kinds of deeds, or of anything that is not known here."""
    ways = [way for word, way in _WAYS if word in said.text]
    if len(ways) != 1 or _IS_NO_REPORT.search(said.words) or TURNS.search(said.source):
        return said
    text = ways[0](said)
    return said.part(text) if text else said


def _but(said: Said, people: Iterable[str], told: Sequence[Entry]) -> str:
    """Each once, without those of whom the last word is no."""

    def person(mark: str) -> object:
        return said.speaker if mark == "我" else said.marks.value(mark).person or mark

    did = {person(mark): one.did for one in told for mark in one.who}
    each = {person(mark): mark for mark in people if did.get(person(mark), True)}
    return "、".join(each.values()).replace("我、", "我和")


def _those_who_did(told: Sequence[Entry]) -> list[str]:
    return [mark for one in told if one.did for mark in one.who]


_WHEN = f"(?:{DAY}|{PART}|我|刚才?|分别|又)*"
_A_TALK = phrase(f"({_WHEN}[找和跟与])({NAME}(?:[、和跟]?{NAME})*)(谈[了过心话谈]+)")
_CAME_TO_NOTHING = phrase(
    f"^(?:本来约了)?{_WHEN}(?:没[找和跟]({NAME})谈成|[找和跟]({NAME})(?:没谈成|谈话，?[他她](?:不在|没空)))，(?P<then>(?:{DAY}|{PART})+)"
    f"(?:(?P<after_all>[才补]?谈[上成了的]+。?$)|(?=[找和跟]{NAME}))"
)


def _of_talks(said: Said) -> str:
    if failed := _CAME_TO_NOTHING.match(said.text):
        after_all = f"和{failed[1] or failed[2]}谈了话" if failed["after_all"] else said.text[failed.end() :]
        return failed["then"] + after_all
    days = {said.marks.value(one) for one in re.findall(DAY, said.text)}
    told = _OF_A_TALK.entries(re.sub(f"(?<=也是){DAY}", "", said.text) if len(days) == 1 else said.text)
    talks = {at: _A_TALK.fullmatch(one.text) for at, one in enumerate(told) if not one.who}
    if len(talks) == len(told) or 0 not in talks or any("我" in one.who for one in told):
        return ""
    if any(one.did and re.search("跟|和.谈", one.text) for one in told):
        return ""  # 赵磊跟高翔谈的
    if not _those_who_did(told) and len(set(said.known())) < len(said.known()):
        return ""  # what is said of him may be what they talked of
    clauses = []
    for (at, talk), end in zip(talks.items(), [*list(talks)[1:], len(told)], strict=True):
        beside = told[at + 1 : end]
        if talk is None or not (
            names := _but(said, [*re.findall(NAME, talk[2]), *_those_who_did(beside)], beside)
        ):
            return ""
        clauses.append(talk[1] + names + talk[3])
    return "，".join(clauses)


_NAMES_BEHIND_IT = phrase(f"(?<=志愿服务)：?(?={NAME})")
_ITS_SUBJECT = phrase(f"^(?:{DAY}|{PART})*({ROW})(?=(?:{DAY}|{PART})*[去到在做参志])")
_MAY_BE_OF_MORE = phrase(f"{EVENT}|{NUMBER}[个名位]?人|[没未不都全替]|我们|支部|其[他余]|报了?名")


def _of_a_service(said: Said) -> str:
    """孙涛去了 names who went; 孙涛也去了, who went with the speaker."""
    told = OF_A_SERVICE.entries(_NAMES_BEHIND_IT.sub("，", said.text))
    named, frame = [one for one in told if one.who], "，".join(one.text for one in told if not one.who)
    subject = _ITS_SUBJECT.match(frame)
    rest = frame.replace(subject[1], "", 1) if subject else frame
    if not named or re.search(ONE, rest) or _MAY_BE_OF_MORE.search(rest):
        return ""
    if len(re.findall(DAY, rest)) > 1 or len(re.findall(LENGTH, rest)) != 1:
        return ""  # of two; or, without its length, of one that is recorded
    went = [one for one in named if one.did]
    if not subject and not went and said.speaker.offices:
        return ""  # all the others may have gone
    first = re.findall(ONE, subject[1]) if subject else ["我"] * (not went or went[0].too)
    names = _but(said, [*first, *_those_who_did(named)], named)
    return names and (frame.replace(subject[1], names, 1) if subject else f"{frame}，{names}参加")


_SIGNS_FOR = phrase(f"(?:麻烦|请)?(?:[给帮替](?P<them>{ROW})|帮忙){_SIGNS}")


def _of_a_check_in(said: Said) -> str:
    told = _OF_A_CHECK_IN.entries(said.text.removeprefix("签到："))
    bids = [_SIGNS_FOR.fullmatch(one.text) for one in told if not one.who]
    if not told or not all(bids) or (len(told) < 2 and "下到" not in said.text):
        return ""
    bidden = re.findall(ONE, "".join(one["them"] or "" for one in bids if one))
    bidden += ["我"] * (not bidden and not told[0].who and told[-1].too)  # 帮忙签到，张明也到了
    names = _but(said, [*bidden, *_those_who_did(told)], told)
    return f"{names}到了，给{'我' if '我' in names else '他'}们签上" if re.search(NAME, names) else ""


_NAMES_BEHIND_THEM = phrase(f"(?<=党费)(?={NAME})")
_ARE_COMPLETE = phrase("[收交缴]齐|都交了")
_OF_A_MONTH = f"{PERIOD}的?(?:党费)?"
_STILL_OPEN = phrase(
    f"(?<![^，]){_OF_A_MONTH}(?:(?:{DAY}|{PERIOD})再?收|还没有|还?没(?:开始)?收|快了|还在收)(?:，|。?$)"
)
_OF_THE_NEXT_MONTH = phrase(f"(?<=齐了，)({PERIOD})的({ROW})(?:还欠着|说?(?:{DAY}|{PERIOD})再?交)。?$")


def _of_dues(said: Said) -> str:
    """Who has paid after all is not named; a month that is still being collected is not recorded."""
    if not said.has(_ARE_COMPLETE) or said.marks.has(MarkKind.EVENT):
        return ""
    rest = _STILL_OPEN.sub("", said.text).rstrip("，")
    if rest != said.text and re.match(_OF_A_MONTH, rest):
        return re.sub(_OF_A_MONTH, f"{rest[0]}党费", rest, count=1)
    if said.has(_OF_THE_NEXT_MONTH):
        return _OF_THE_NEXT_MONTH.sub(r"\1党费还差\2没交", said.text)
    if re.search("(?:[昨前今]天|上.{1,2})[交补](?:[，。]|$)", said.words):
        return ""
    told = _OF_DUES.entries(_NAMES_BEHIND_THEM.sub("，", said.text))
    frame = "，".join(one.text for one in told if not one.who)
    if not any(one.who for one in told) or re.search(f"{ONE}|{NUMBER}|{PERIOD}.*{PERIOD}", frame):
        return ""
    owing = [mark for one in told if not one.did for mark in one.who]
    if len(set(said.known())) < len(said.known()) or not _ARE_COMPLETE.search(frame):
        return ""
    return f"{frame}，{'、'.join(owing)}没交" if owing else re.sub("，?其[他余]的?人?(?=都)", "", frame)


_WAYS: tuple[tuple[str, Callable[[Said], str]], ...] = (
    ("谈", _of_talks),
    ("志愿", _of_a_service),
    ("培训", _of_a_service),
    ("签", _of_a_check_in),
    ("党费", _of_dues),
)


_BESIDE_THOSE_ON_LEAVE = phrase(
    f"除了?请假的[和跟、](?P<who>{NAME}(?:[、和跟]?{NAME})*)(?:[以之]?外)?[， ]?(?:其[他余]人?)?都[来到]了"
)


def with_those_on_leave_last(said: Said) -> Said:
    """除了请假的和于到都来了: he has not asked for any."""
    if "请假的" not in said.text:
        return said
    return said.part(_BESIDE_THOSE_ON_LEAVE.sub(r"\g<who>没来，除了请假的都来了", said.text))
