"""昨天，不对，前天; 给2分，等下，给1.5: what is taken back in the same breath gives way to what is said instead [talk 17]."""

import re
from dataclasses import replace

from bot.language.marking.marks import (
    ANY_MARK,
    DAY,
    EVENT,
    LENGTH,
    NAME,
    NUMBER,
    PERIOD,
    TIME,
    MarkKind,
    Marks,
    kind_of,
)
from bot.language.marking.rooms import ROOM
from bot.language.phrase import phrase

_MARK, _WORD = ANY_MARK.pattern, "[^，。；\n\ue000-\uf8ff]"
_PAUSE, _OH = "[，。…、： -]", "[哦噢啊呃额诶欸哎唉哟呀嗯嗐嗨]"
_NO = (
    f"不对|不是(?={_PAUSE}|是)|不(?={_PAUSE})|(?<={_OH})不是?|抱歉|对不[起住]|sorry|[瞧看]我.?(?:脑子|记性)|我?[说打写看搞弄讲记]?[错岔][了咧哒]|[看拿]错.{{1,2}}了|不止有?|不是不是|不不|[说打写]错|[说报][多少]了|口误|呸|等等|等下|算了|我说的是"
    f"|(?<={_OH})(?:是|加上?我|现在该)|(?<=呃)|(?<=[\ue000-\uf8ff分][， ]嗯)(?={_PAUSE}?{_MARK}分?吧)|没[有得]?(?:那么|恁)[久长多]"
)
MAY_BE_WRONG = "(?:日期|格式|内容|照片|材料|人数|签字)"
"""5号日期不对 tells of a fault, and of no slip."""
_REPAIR = phrase(
    f"(?:(?:{_PAUSE}|{_OH}|那个){{1,6}}|(?=(?<!{MAY_BE_WRONG})不对|算了|说错了|不是是))(?:(?:{_NO})(?>(?:{_PAUSE}|{_OH}){{0,4}})){{1,3}}"
    f"(?:(?:{_WORD}{{0,8}}后)?应[该当]?[是为]|还是|(?:[看查算]了?一?下.?)?是|我?问的是?|得有|[加算]上我|连我)?(?P<lead>{_WORD}{{0,2}})(?P<new>{_MARK})(?P<tail>(?:[个人分的吧了]{{0,3}}|[开上搞]的|的{EVENT}|那[次天回])(?={_PAUSE}|$))?"
)
_NOT_THIS = phrase(
    f"(?:{_PAUSE}|{_OH}|不对){{1,6}}(?P<no>不是)?(?P<old>{_MARK})(?(no){_PAUSE}?而?是|(?:也|还是|恐?怕)?不[行中够]{_PAUSE}?(?:改|那就)?)(?P<new>{_MARK})"
)
_BUSY_THEN = phrase(
    f"{_PAUSE}(?:等下|等等|不行|不对|{_OH}+){_PAUSE}?(?P<old>{_MARK})我?[有要]{_WORD}{{1,4}}{_PAUSE}(?:改到?|那就)?(?P<new>{_MARK})"
)
"""改周三，不行周三我有庭，改周四"""
_ONCE_MORE = phrase(f"^{_PAUSE}(?:{DAY}|{PERIOD})的?$")
_DAYS = (MarkKind.DAY, MarkKind.PERIOD)
NEAR, WITHIN_REACH = 4, 12
"""So many characters back what is taken back stands, and so many where nothing but the new value follows."""
MOST = 3
NEARBY = 3
"""So many hours."""
_OF_A_RECORD = phrase("刚才|那条|登的|[登记写报]成|更正|改一下")
"""There the old value tells which record is to be put right."""


_NOT_BUT = phrase(f"^(不是(?:({DAY})|{TIME}))[， ](?=(?(2){DAY}|{TIME})[^是]*$)")
"""不是今天 23号"""


def as_corrected(text: str, marks: Marks) -> str:
    """The marked text as it would have been said without the slip."""
    text = _NOT_BUT.sub(r"\1，是", text)
    for _ in range(MOST):
        mended = (
            _not_asked(text) or _named_again(text, marks) or _both_again(text) or _said_again(text, marks)
        )
        mended = mended or _at_once(text) or _at_the_end(text)
        if not mended:
            break
        text = mended
    return text


_NOT_ASKED = phrase(
    f"^(?:我[问说要]的)?不是(?:[问说要]的?)?(?:{_MARK})+{_PAUSE}+(?:我?[问说要]的|而)?是(?=.*{_MARK})"
)


_ASKED, _AND_NOT_THAT = phrase("我?问的是"), phrase(f"{_PAUSE}+不是(?:{_MARK})+的?。?$")


def _not_asked(text: str) -> str:
    """不是问十支部，我问的是十一支部: of an answer, which is not corrected but wanted anew."""
    if (behind := _AND_NOT_THAT.search(text)) and _ASKED.match(text):
        return text[: behind.start()]
    found = _NOT_ASKED.match(text)
    return text[found.end() :] if found is not None and "问" in found[0] else ""


def _named_again(text: str, marks: Marks) -> str:
    """张明缺席，哦不是张明是于明: the slip is repeated."""
    found = _NOT_THIS.search(text) or _BUSY_THEN.search(text)
    if found is None or kind_of(found["old"]) != kind_of(found["new"]) or _OF_A_RECORD.search(text):
        return ""
    before, wrong = text[: found.start()], marks.plain(found["old"])
    old = next((mark for mark in ANY_MARK.findall(before) if marks.plain(mark).endswith(wrong)), None)
    rest = text[found.end() :]
    new = old and _in_its_half(old, found["new"], marks)
    return before.replace(old, new) + ("" if before.endswith(rest) else rest) if old and new else ""


_BOTH = phrase(f"{DAY}的?{EVENT}(?:{_PAUSE}|{_OH})+(?:{_NO})(?:{_PAUSE}|{_OH})*是?(?={DAY}的?{EVENT})")


def _both_again(text: str) -> str:
    """28号的支委会，说错了，是28号的党员大会"""
    return _BOTH.sub("", text) if _BOTH.search(text) and not _OF_A_RECORD.search(text) else ""


_IS_AND_IS_NOT = phrase(f"(?<!不)是{_MARK}[呀啊哈啦]{_PAUSE}?不是{_MARK}")
"""是13号呀不是20号"""
_AND_SO_IT_IS = phrase(f"{_PAUSE}?{_OH}{_PAUSE}?是")
"""不是祁佳啊是刘洋: each has its word."""
_NOT_OF_IT = phrase("没有?[这那]")
"""是八支部的，我说错了，三支部没这个问题: the one that is named last was the slip."""


def _said_again(text: str, marks: Marks) -> str:
    """The nearest of its kind gives way, if the same words lead to both."""
    for found in _REPAIR.finditer(text):
        before = text[: found.start()]
        alike = [one for one in ANY_MARK.finditer(before) if kind_of(one[0]) == kind_of(found["new"])]
        old = next((one for one in reversed(alike) if before.endswith(found["lead"], 0, one.start())), None)
        if old is None or _IS_AND_IS_NOT.search(text, max(0, old.start() - 1), found.end("new")):
            continue
        if _NOT_OF_IT.match(text, found.end("new")):
            continue
        if before.endswith("不是", 0, old.start()) and _AND_SO_IT_IS.match(text, old.end()):
            continue
        between, new = before[old.end() :], _in_its_half(old[0], found["new"], marks)
        if found["tail"] is not None and len(between) <= WITHIN_REACH and not _OF_A_RECORD.search(text):
            rest = (
                _ONCE_MORE.sub("", text[found.end() :])
                if kind_of(found["new"]) in _DAYS
                else text[found.end() :]
            )
            return f"{before[: old.start()]}{new}{between}{rest}"
        if re.fullmatch(f"{_WORD}{{0,{NEAR}}}", between):
            return before[: old.start()] + new + text[found.end("new") :]
    return ""


_A_PART_OF_THE_DAY = phrase("^[^0-9点]*[早晨午晚]上?")


def _in_its_half(old: str, new: str, marks: Marks) -> str:
    """晚上7点，不对，8点: that is in the evening too."""
    part = _A_PART_OF_THE_DAY.match(marks.plain(old)) if kind_of(old) is MarkKind.TIME else None
    if part is None or kind_of(new) is not MarkKind.TIME or _A_PART_OF_THE_DAY.match(marks.plain(new)):
        return new
    was, now = marks.value(old), marks.value(new)
    hour = int(now.at[:2]) % 12 + 12 * (was.at >= "12")
    if abs(hour - int(was.at[:2])) > NEARBY or hour == int(now.at[:2]) or not marks.plain(new).count("点"):
        return new
    return marks.put(MarkKind.TIME, replace(now, at=f"{hour:02}{now.at[2:]}"), part[0] + marks.plain(new))


_I_MEAN = (
    f"{_PAUSE}?(?:{_OH}?(?:我是说|口误|不不|说错了|啊对){_PAUSE}?|{_OH}不(?!是)对?{_PAUSE}?)(?:应该)?是?"
)
_RIGHT_BEHIND_IT = (
    *(phrase(f"{kind}{_I_MEAN}(?={kind})") for kind in (DAY, TIME, LENGTH, NAME, EVENT)),
    *(phrase(f"{kind}，?[啊呃](?={kind}(?![也都还和、]))") for kind in (DAY, TIME)),
    phrase(f"{NUMBER}[啊呃](?={LENGTH})"),
    phrase(f"{ROOM}{_I_MEAN}在?(?={ROOM})"),
)
_IS_A_ROW = phrase(f"({DAY})啊，?{DAY}啊|都")
"""周一啊周二啊都学了"""


def _at_once(text: str) -> str:
    """老陈我是说老党; 小会议室不不大会议室: the one right before it gives way."""
    found = (
        next(filter(None, (one.search(text) for one in _RIGHT_BEHIND_IT)), None)
        if _MAY_BE_ONE.search(text)
        else None
    )
    if found is None or _OF_A_RECORD.search(text) or (found[0].endswith("啊") and _IS_A_ROW.search(text)):
        return ""
    return text[: found.start()] + text[found.end() :]


_MAY_BE_ONE = phrase(f"{_OH}|我是说|口误|不不|说错了")
_AFTERTHOUGHT = phrase(
    f"{_PAUSE}*(?:(?:日期|时间|时长)(?:[写打说]?错了|不对){_PAUSE}?(?:应该)?是?|(?:等[下等]{_PAUSE}?)?应该是|等[下等]{_PAUSE}?是)(?P<new>{DAY}|{TIME}|{LENGTH})吧?。?$"
)
_IS_WHOLE = phrase(f"提醒我.|设.?提醒|(?:自学|志愿)[^。]*{LENGTH}")
_WAS_LOGGED = phrase("[登记报录][的过]|之前|上次|那次")


def _at_the_end(text: str) -> str:
    """4点提醒我收党费，应该是5点: behind a whole deed, however far back the only other of its kind stands."""
    found = _AFTERTHOUGHT.search(text)
    before = text[: found.start()] if found else ""
    if (
        found is None
        or not _IS_WHOLE.search(before)
        or _OF_A_RECORD.search(text)
        or _WAS_LOGGED.search(before)
    ):
        return ""
    alike = [one for one in ANY_MARK.findall(before) if kind_of(one) == kind_of(found["new"])]
    return before.replace(alike[0], found["new"]) if len(alike) == 1 else ""
