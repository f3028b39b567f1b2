"""Who came to a meeting: each way to tell of a person is put as the plainest of its kind [decision 166]."""

import re

from bot.domain.activity import Reason
from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, TIME, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.plain_forms.fates import Fate, fate
from bot.language.plain_forms.heads import added_up
from bot.language.plain_forms.turnout_words import AFAR, BEGINS, ENDS, ERRAND
from bot.language.slots.headcount import EVERYONE

_WAS_HELD = phrase(
    f"(?:[开上搞办讲]|开展|组织|举行)[了的完过](?:[个次场堂]|{NUMBER})*{EVENT}|{EVENT}已?经?[开上搞][了完过的]|[应实]到|其[他余]|[都全均]部?(?:到|参加)|主持|记录人|{AFAR}参[加会]|{EVENT}[，：]?(?:现场|线下)"
)
_IS_NO_REPORT = phrase(
    "通知大家|[？吗呢]|算不算|怎么|如果|要是|更正|不变|党日.*(?:普法|走访|宣讲)|检查发现|[明后]天|下周"
)
_ROW = f"(?:{NAME}|我(?!们))(?:同志)?(?>(?:[、和跟与]?{NAME}(?:同志)?){{0,16}})"
_WORDS = f"[^，。；：、（） {NAME[1:-1]}]"
_AFTER_ANOTHER = phrase(f"^({DAY}(?:{PART})?){EVENT}之?后(?=开了{EVENT}(?!.*{NUMBER}[个场]会))")
"""It only tells when."""
_LECTURE_AT_IT = phrase(f"(?<=[开了])({EVENT})，会上({NAME}|我)[讲上]了({EVENT})(?=，)")
_LABEL_FIRST = phrase(f"{BEGINS}(主持|记录|主讲)人?[：是]?({NAME})(?:同志)?，(?={_ROW}{_WORDS})")
_GUESTS_FIRST = phrase(f"{BEGINS}列席(?:人员?)?：?({_ROW})，(?={_ROW}{_WORDS})")
_TOOK_NOTES = phrase(f"({NAME})记的(?=，{NAME})")
_TAKES_ALONG = phrase(f"{BEGINS}({NAME}|我)带着?({_ROW})(?={_WORDS}{{0,6}}(?:{away.REASON}|{ERRAND}))")
_REASON_FIRST = phrase(
    f"(?:{BEGINS}|(?<=[和、除了]))([在去]?(?:外地)?(?:{away.REASON}|请假|休.假|生病))的(?!我)({_ROW})(?:[和、]|都?(?:没来|没到|没参加)|[以之]?外|(?=[都全其])|(?=，[^，]*都到))"
)
_CAME_LATE = phrase(
    f"{BEGINS}({_ROW})(?:{TIME}多?|{_WORDS}{{0,2}}完{_WORDS}{{0,3}}|开[了到](?:{LENGTH}|一半))才赶?[到来]的?{ENDS}"
)
_ANY_LABEL = phrase(f"{BEGINS}(主持|记录|主讲)人?[：是]?({NAME})(?:同志)?{ENDS}")
_THE_REST_CAME = phrase(
    f"{BEGINS}(?:其[他它余]|别|剩下)的?(?:人员?|同志|党员)*(?:都|全部?|均)?在?(?:现场|线下|会场|会议室)?(?:到|来|在|参加|参会|(?<=[场下室]))[了齐会场的]*{ENDS}"
)
_GOES_ON = f"，(?=没[来到参说赶请]|未[到请]|都?请[了过的假]|也[没来算]|但|不过|后来|事后|结果|算|在外|改期|来了|(?:通过)?{AFAR}{{1,2}}参)[^，。；：、（） \ue000-\uf8ff]{{2,12}}{ENDS}"
_OF_SOMEBODY = phrase(
    f"(?:{BEGINS}|(?<={EVENT}))(?P<but>除了?|就|只有|其中)?(?P<who>{_ROW})(?P<what>(?:(?!其[他余]|别人|{DAY}){_WORDS}){{2,16}}?)"
    f"(?:(?P<apart>[以之]?外)(?=[，全都其均])，?|{ENDS}(?P<more>(?:{_GOES_ON}){{0,3}}))"
)
_MAY_BE_HIS_PART = phrase(f"{away.PART_PLAYED}|传达|解读|[讲作做]了|带|负责")
_IS_AN_ERRAND = phrase(ERRAND)
_IS_PLAIN = phrase(f"[^，]*{away.LEAVE}[^，]*")
_ONLY_THAT_HE_WAS_AWAY = phrase(
    "(?:^|，)(?:没说|没[来到]$|没[来到]，|[^，]*(?:请[了过的好]?假|补了假|招呼|说了?来不了))[^，]*|没来$|没赶上$"
)
_TELLS_WHO_WAS_AWAY = phrase(f"其[他余]|别[的人]|剩下|除|{away.LEAVE}|{away.ABSENT}|{NAME}(?:出差|开庭)")
_COUNTS_THE_OTHERS = phrase(f"(?:其[他余]|现场|线下|剩下)[^，。]{{0,3}}{NUMBER}")
_MAY_BE_AWAY = phrase(f"{NAME}|{NUMBER}[个人名位]|假|[没未不缺差除]|{away.REASON}")


def as_a_plain_report(said: Said) -> Said:
    """As it is unless it tells of a meeting that has been."""
    if not said.marks.has(MarkKind.EVENT) or not said.has(_WAS_HELD):
        return said
    if _IS_NO_REPORT.search(said.words) or TURNS.search(said.text) or said.event() is None:
        return said
    said = said.part(_LECTURE_AT_IT.sub(r"\1和\3，\2主讲", _AFTER_ANOTHER.sub(r"\1", said.text)))
    if said.marks.has(MarkKind.NAME):
        said = _each_by_his_fate(said.part(_with_names_first(said.text)))
    return added_up(said)


def _with_names_first(text: str) -> str:
    """记录人李娜，孙涛请假 is no list of two."""
    text = _TOOK_NOTES.sub(r"\1记录", _GUESTS_FIRST.sub(r"\1列席，", text))
    text = _ANY_LABEL.sub(r"\2\1", text) if _LABEL_FIRST.search(text) else text
    text = _TAKES_ALONG.sub(r"\1和\2", text) if "带" in text else text
    text = _REASON_FIRST.sub(r"\2\1，", text).replace("，，", "，") if "的" in text else text
    return _CAME_LATE.sub(r"\1迟到", text)


def _each_by_his_fate(said: Said) -> Said:
    """Who came after all is not named, unless those who came are all that it names."""
    text = others = said.text
    last_reason = ""
    for found in _OF_SOMEBODY.finditer(said.text):
        words = said.marks.plain(found["what"] + (found["more"] or ""))
        his = fate(words) if _is_all_that_is_said(said, found) else None
        if his in (Fate.CAME, Fate.SPOKE):
            others = others.replace(found[0], "")
            text = text.replace(found[0], "") if _is_left_out(said, found, his, words) else text
            if his is Fate.SPOKE and _in_a_word(words) and not _MAY_BE_HIS_PART.search(words):
                text = text.replace(
                    found[0], found[0].replace(found["who"], "，")
                )  # 通报了信访情况 is no reason
        elif plainly := _plainly(said, his, words, last_reason):
            text = text.replace(
                found[0], f"{found['but'] or ''}{found['who']}{plainly}{'外，' if found['apart'] else ''}"
            )
        last_reason = "" if his in (Fate.CAME, Fate.SPOKE) else _in_a_word(words)
    if others != said.text:
        text = _THE_REST_CAME.sub("其余都到了" if _MAY_BE_AWAY.search(others) else "全到", text)
    return said if text == said.text else said.part(re.sub("，(?=[，。；]|$)", "", text).lstrip("，"))


def _is_all_that_is_said(said: Said, found: re.Match[str]) -> bool:
    """Of people who are named once, and of no meeting of ours."""
    named, they = said.known(), said.part(found["who"]).known()
    meeting = said.part(re.sub(f"(?:外出|跟班|党校){EVENT}", "", found["what"])).event()
    return bool(they) and all(named.count(one) == 1 for one in they) and meeting is None


def _is_left_out(said: Said, found: re.Match[str], his: Fate | None, words: str) -> bool:
    """Who spoke stays, for his topic or his part; but not 分享了驻村体会, which sounds like a reason."""
    rest = said.part(said.text.replace(found[0], ""))
    is_whole = (rest.has(_IS_TOLD_ANEW) and rest.has(_TELLS_WHO_WAS_AWAY)) or rest.has(EVERYONE)
    if rest.has(_COUNTS_THE_OTHERS) or not is_whole:
        return False  # it may put a record right, which has him down as away
    if found["but"] in ("就", "只有") or rest.has(_THE_REST_WERE_AWAY):
        return False
    return his is Fate.CAME or (words.endswith(("体会", "心得", "拍照")) and not words.startswith("讲"))


_IS_TOLD_ANEW = phrase(f"[开上搞展]了{EVENT}|其[他余]|只有|就{NAME}")
_THE_REST_WERE_AWAY = phrase("(?:其[他余]|别[的人]|剩下)[^，。]{0,5}(?:[没未缺假]|出差|开庭)")


def _plainly(said: Said, his: Fate | None, words: str, last_reason: str) -> str:
    """Empty where his words stay as they are."""
    if his is Fate.ABSENT:
        return "缺席"
    if his is Fate.LIKE_THE_LAST:
        return last_reason and f"{last_reason}请假"
    if his is None or (his is Fate.ELSEWHERE and not said.has(_TELLS_WHO_WAS_AWAY)):
        return ""
    why = _in_a_word(words)
    if (why == _REASONS[Reason.OFFICIAL_DUTY] and _IS_AN_ERRAND.search(words)) or "家长会" in words:
        return f"{why}请假"
    if why or _IS_PLAIN.fullmatch(words):
        return ""
    return f"{_ONLY_THAT_HE_WAS_AWAY.sub('', words).strip('，').removeprefix('没来，')}请假"


_REASONS = {Reason.OFFICIAL_DUTY: "因公", Reason.FAMILY: "家里有事"}


def _in_a_word(words: str) -> str:
    """The kind of reason; empty where the words name none."""
    why = away.reason(words) or (Reason.OFFICIAL_DUTY if _IS_AN_ERRAND.search(words) else None)
    return _REASONS.get(why, "有事") if why else ""
