"""What a meeting dealt with and decided, told beside its numbers: 会上讨论了…，强调…，决定….

Only what the meeting says as a whole. Whose words they were, and what is said of a person, is never kept [privacy 3].
"""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace

from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

MOST, LONGEST = 10, 100
"""So many of each, of so many characters: titles, no speeches."""
TOPIC, POINT, RESOLUTION, SPEECH = "topic", "point", "resolution", "speech"


@dataclass(frozen=True, slots=True)
class _Told:
    """What it is of the four, the single texts, and the parts of the message they were told in."""

    kind: str
    texts: tuple[str, ...]
    parts: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Proceedings:
    """`has_speeches`: words of single people were told, too, and left out."""

    topics: tuple[str, ...] = ()
    points: tuple[str, ...] = ()
    resolutions: tuple[str, ...] = ()
    has_speeches: bool = False


_DIGITS = r"[\d一二三四五六七八九十]"
_ELSE = phrase(
    "都?(?:同意|通过|没意见)了?$|应到|实到|应参会|到会|请假|缺席|迟到|列席|主持|记录人|地点|时间[：:]|表决|赞成|反对|弃权|全到|都到|到齐"
    rf"|{_DIGITS}+(?:人|个人|票|分钟|个?小时)|半小时"
)
"""Begins a clause about who was there and the like."""
_LABEL = phrase(
    rf"(?:第?{_DIGITS}*[支党小组委员大会部]{{2,8}}|会议|形成)?(?:(?P<topic>议题|议程)|(?P<speech>发言(?:要点|情况|摘要)?|讨论(?:发言|情况))"
    r"|(?P<point>会议要点|主要精神|工作要求|会议要求)|(?P<resolution>决议(?:事项)?|议定事项|决定(?:事项)?))"
    rf"(?:(?:改成|改为|应该?是|{_DIGITS}|[一二两三四五六\d]个)?(?:是?[：:]|是(?!否)|\s+)|$)"
)
_HEADING = phrase(r"[\u4e00-\u9fff]{2,6}(?:[：:]|\s|$)")
_ITEM = phrase(
    rf"(?:^|(?<=[，。；：\s]))(?:一个(?:是)?(?!月|季度|人|小时)|[（(]?\d{{1,2}}[）)、.](?!\d)|[（(]{_DIGITS}{{1,2}}[）)]|第?{_DIGITS}是|{_DIGITS}{{1,2}}、)\s*"
)
_ONLY_ONE = phrase("一个(?!是)")
_CLAUSES = phrase(r"[，,]|\s+(?=都?(?:同意|通过|没意见)了?$)")
_HOW_MANY = phrase(rf"(?:了|以下|[两几]|{_DIGITS})*[点条项个]?(?:要求|意见|事项|工作|事情?)?[：:]?")

_BEFORE = "(?P<before>(?:.{0,20}(?:会上?|会议|支部|课上|[今昨前]天|[上下]午))?(?:一致|最后|经?(?:研究|讨论)后?|大家|还|并|也|先|又|同时)*)"
_DEALT = phrase(
    f"{_BEFORE}(?:研究(?:部署|讨论)?|学习讨论|讨论|商量|听取|传达(?:学习)?|审议|部署|通报)了(?:一下)?(?P<words>.+)"
)
_STRESSED = phrase(
    "(?P<before>.{0,20}(?:会上?|会议|课上|支部)(?:还|又|同时|也)?)(?:强调|要求|指出|提出|明确要求)了?[：:]?(?P<words>.+)"
)
_STRESSED_TOO = phrase("(?:并|还|又|同时|也)*(?:强调|要求|指出|提出)了?[：:]?(?P<words>.+)")
"""Behind another point: nobody is named any more."""
_DECIDED = phrase(
    f"{_BEFORE}(?:(?:决定|议定|商定)(?!的|性|精神|书|权|》|在|于)了?|定了(?!的|在|于|到|为|下来|再?告诉|再?[跟和]你|再说|[，。]|$|[^，。]{{0,12}}(?:开|搞|办|上)[^，。]{{0,6}}(?:会|党日|学习|党课))"
    "|(?=(?:审议|表决|讨论|一致|举手)?通过了|(?:审议|表决|一致|举手)通过|(?:一致|会议|表决)同意|同意(?:提[交请]|上报|报送)(?!的)|(?:推荐|选举|推选).{2,}(?:为|担任)))"
    "[：:]?(?P<words>.+)"
)
_AGREED = phrase(
    "(?:还有|另外|，)*(?P<words>(?!(?:\\d+|[一二两三四五六七八九十]+)个?[人名票]同意$)(?!.*(?:假|延期|异议|验收|号|不同意|来|到会))[^，。？]{3,20}?(?:大家)?(?:都|一致)?同意(?:了|报(?:上去|送)?|上报|推荐|通过)?)"
)
"""钱月娥评优同意报上去"""
_NOTHING_ELSE = phrase("(?:会上?|会议|一致|最后|经?(?:研究|讨论)后?|大家|还|并|也|先|又|同时)*")
_STILL_OPEN = phrase(
    rf"[没未](?:有)?(?:决定|通过|定)|再(?:定|议|研究)|[吗呢？?]$|(?:决定|决议|通过)了?{_DIGITS}+[项条票]"
)
_GOES_ON = phrase(
    f"^(?:由|请|并|其中|{_DIGITS}是)|(?:负责|牵头|完成|落实|报送|为.{{0,2}}(?:书记|委员)|发到.{{1,8}})$"
)
"""What follows a decision and belongs to it: who does it, by when; and 二是 behind 一是."""
_NEVER = phrase(
    "(?<!自我)批评(?!和自我)|检讨|反省|剖析|处分|警告|记过|诫勉|违纪|违法|立案|举报|涉嫌|吵|[病癌]|抑郁|住院|手术|怀孕|离婚|贫困|欠债|工资|身份证|不服|意见不一"
)
"""Held against persons, or of how they are and what they have."""
_OF_A_RULE = phrase("纪律处分条例|政务处分法|批评与自我批评")
_SUMMED_UP = phrase("(?:发言(?:要点|摘要|情况)|讨论情况)(?:改成|改为|应该?是|是)?[：:]?")
_ALL_SAY = phrase(
    "(?:大家|会议|与会(?:同志|党员|人员)|(?:同志|委员|党员)们)(?:一致|普遍|都)?(?:认为|表示|提出|建议|指出|强调)"
)
_SOMEBODY = phrase(
    "[：:她你某]|我(?![们院])|(?<!其)他|本人|有人|同志|书记|委员|主任|法官|[组庭院局处科]长|[老小](?!党员|干部|组|时|区|结)|[姐哥]"
    r"|(?<=[\u4e00-\u9fff])(?<!是)(?:说|讲了|认为|觉得|表示|提[出到议]|建议|指出|强调|谈[到了]|发言|反对)"
)
"""A speaker, or one who is spoken of, whether the roster knows him or not."""


_MAY_TELL = phrase("定了|决[议定]|议定|商定|通过|同意|强调|要求|指出|提出|选举|推[荐选]|发言|[：:]")
_LEFT_EMPTY = phrase("[，, ]*[。；;！!\n][，,。；;！! \n]*|[，,][，, ]+")
_AROUND = phrase(r"^[^\w《“（(]+|[^\w》”）)]+$")


def outcome(text: str, names: Collection[str] = ()) -> Proceedings:
    """What was dealt with, stressed and decided, in the order in which it was said.

    Args:
        names: of people: what follows one is his speech, and a point that names one is about him.
    """
    told = list(_of_nobody(_told(text, names), names))
    points = [words for words in _of(told, POINT) if not any(name in words for name in names)]
    speeches = any(one.kind == SPEECH for one in told)
    return Proceedings(kept(_of(told, TOPIC)), kept(points), kept(_of(told, RESOLUTION)), speeches)


def without_outcome(text: str, names: Collection[str] = ()) -> str:
    """The message without what was stressed, decided and spoken: a date or a name in there is none of the meeting's."""
    if _MAY_TELL.search(text) is None:
        return text
    for one in _told(text, names):
        for part in one.parts if one.kind != TOPIC else ():
            text = text.replace(part, "", 1)
    return _LEFT_EMPTY.sub(lambda gap: "\n" if "\n" in gap[0] else gap[0][0], text).strip("，, \n")


def is_headed(text: str) -> bool:
    """决议：…, 支委会决议：…: about nothing else, whatever meetings and days it names."""
    label = _LABEL.match(text)
    kinds = (POINT, RESOLUTION, SPEECH) if _SUMMED_UP.search(text) else (POINT, RESOLUTION)
    return label is not None and label.lastgroup in kinds and label.end() < len(text)


def _of_nobody(told: list[_Told], names: Collection[str]) -> Iterator[_Told]:
    """发言要点 are points of the meeting where no person stands in them. Where one does, any line may be his."""
    spoken = "\n".join(part for one in told if one.kind == SPEECH for part in one.parts)
    words = _ALL_SAY.sub("", _SUMMED_UP.sub("", spoken))
    is_summed_up = _SUMMED_UP.search(spoken) is not None and bool(_of(told, SPEECH))
    common = is_summed_up and not (
        _SOMEBODY.search(words) or _NEVER.search(words) or any(name[-2:] in words for name in names)
    )
    return (replace(one, kind=POINT) if common and one.kind == SPEECH else one for one in told)


def _of(told: Iterable[_Told], kind: str) -> list[str]:
    return [words for one in told if one.kind == kind for words in one.texts]


def kept(found: Iterable[str]) -> tuple[str, ...]:
    """Without what must not be kept, without doubles, and short."""
    texts = (_AROUND.sub("", without_numbers(one)) for one in found)
    fit = (one for one in texts if 1 < len(one) <= LONGEST and not _NEVER.search(_OF_A_RULE.sub("", one)))
    return tuple(dict.fromkeys(fit))[:MOST]


_WHO_SPEAKS = phrase("[^：:]+(?=[：:])")


def _told(text: str, names: Collection[str]) -> list[_Told]:
    """Under a heading everything up to the next one; elsewhere sentence by sentence."""
    heading, found = "", []
    for whole in filter(None, map(str.strip, text.splitlines())):
        label = _LABEL.match(whole)
        if label is not None:
            heading = label.lastgroup or ""
        elif (who := _WHO_SPEAKS.match(whole)) and who[0] in names:
            found.append(_Told(SPEECH, (), (whole,)))
            continue
        elif _ELSE.match(whole) or _HEADING.match(whole):
            heading = ""
        if heading:
            words = whole[label.end() :] if label is not None else whole
            found.append(_Told(heading, tuple(items_of(words)), (whole,)))
        else:
            found += _in_words(whole)
    return found


def items_of(words: str) -> Iterator[str]:
    """1. … 2. …; what is said of numbers behind it does not belong to it."""
    for item in re.split("[；;]", _ITEM.sub("；", words)):
        own = []
        for clause in _CLAUSES.split(item):
            if _ELSE.match(clause.strip()):
                break
            own.append(clause.strip())
        words = "，".join(filter(None, own))
        if not _HOW_MANY.fullmatch(words):
            yield words


def _in_words(line: str) -> Iterator[_Told]:
    for sentence in re.split("[。；;！!]", line):
        clauses = re.split(r"\s*[，,]\s*|(?<![调求定过议出：:])\s+", sentence)
        before = ""
        for place, clause in enumerate(clauses):
            kind, words, part = _of_clause(clause)
            too = _STRESSED_TOO.match(clause) if before == POINT and not kind else None
            if too is not None:
                kind, words, part = POINT, too["words"], clause
            if kind:
                more = tuple(_going_on(kind, clauses[place + 1 :]))
                yield _Told(kind, tuple(items_of("，".join([words, *more]))), (part, *more))
            before = kind or before


def _of_clause(clause: str) -> tuple[str, str, str]:
    """What it is, the words of it, and the part of the clause that says so; nothing where it tells of something else."""
    label = _LABEL.match(clause)
    if label is not None:
        return label.lastgroup or "", clause[label.end() :], clause
    agreed = _AGREED.fullmatch(clause)
    if agreed is not None:
        return RESOLUTION, agreed["words"], clause
    for kind, pattern in ((RESOLUTION, _DECIDED), (POINT, _STRESSED), (TOPIC, _DEALT)):
        found = pattern.match(clause)
        if found is not None and not (kind == RESOLUTION and _STILL_OPEN.search(clause)):
            begins = 0 if _NOTHING_ELSE.fullmatch(found["before"]) else found.end("before")
            return kind, found["words"].replace("通过了", "通过", 1), clause[begins:]
    return "", "", ""


def _going_on(kind: str, clauses: Iterable[str]) -> Iterator[str]:
    for clause in clauses:
        goes_on = (
            _ITEM.match(clause) and not _ONLY_ONE.match(clause) if kind == TOPIC else _GOES_ON.search(clause)
        )
        if not goes_on or _ELSE.match(clause) or _of_clause(clause)[0]:
            return
        yield clause
