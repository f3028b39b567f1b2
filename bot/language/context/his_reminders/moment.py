"""九点吧, 挪到周二, 头天下午四点: a clause that says when and nothing else, and what becomes of a moment by it."""

import re
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from bot.language.exactly.reminding import REMIND_ME, hour_of
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_CLAUSE = phrase("[^，。；：！？ （）\n]+")
_A_WHEN = f"{DAY}|{PART}|{TIME}"
_NO_PAUSE = phrase(
    f"(?<=[^，。不哎呃啊哦])(?=[哎呃啊哦]*(?:不对|不是(?:{_A_WHEN})|拉倒吧)|呃)|(?<=太[早晚迟]了|起不来|来不及|不赶趟|拉倒吧)|(?<=不对|不行|错[了啦])(?!不对)"
    f"|(?<=[了啦呢])(?=(?:{_A_WHEN})+吧|那[条个]|[换改]成|往[前后])|(?<={TIME})(?=是(?:{_A_WHEN}))|(?<=[场庭会差事])(?=[改挪整搁换]到(?:{_A_WHEN})+[^，。]*吧)"
)
"""Where he has dictated."""
_SO_MANY_DAYS = phrase(
    f"(?<=[前头第后数])({NUMBER})(?=[天周晚])|(?<=同)({NUMBER})(?=个?时)|({NUMBER})(?=[下声次遍回个条])"
)
_DAYS = {"一": 1, "1": 1, "两": 2, "二": 2, "2": 2, "三": 3, "3": 3, "四": 4, "五": 5}
_SOME = f"[{''.join(_DAYS)}]"
APART = (
    f"(?P<sooner>提[前早]|往前[提挪推调数串赶]?|(?<![今明一])早|[之以]?前|头)个?(?P<by>{LENGTH}|{_SOME}?(?:天|(?=晚))|{_SOME}周)"
    f"|(?:(?:[往向朝]后|再)?[推延挪缓拖串][后迟]?|往后|顺延|(?<![今明])晚|[之以]?后(?=第|{LENGTH}))个?(?P<later>{LENGTH}|第二天)"
    "|(?P<next>第二天|次日)|(?P<same>[当那]天|当(?=晚))"
)
WHEN = f"(?:{DAY}|{PART}|{TIME}|[上下]班[前时]?|[早晚](?![了点一])|的(?={PART}|{TIME}))"
_AS_IT_WAS = "同一个?时间|还是(?:那个?|原来的?|老)(?:点儿?|时[间候])|这个?(?:点儿?|时[候间])|老时间|(?:时间|钟点)(?:不[变动]|照旧)"
_RATHER = "还是|那就|干脆|要不|不如|更正|应[该当]?[是为]?|算了|不对|[改换挪推调放移延提整搁拖][到成为在至]|[改换挪放]|提前[到至]|推[迟后][到至]|顺延[到至]|调整[到为成]"
_SO = f"(?:{_RATHER}|[哦噢啊呃嗯哎唉呀不是就得要你请再那]|对了|也?跟着|麻烦|[帮给]我|时间|日[期子]|[该这]?个?提醒(?!我)|把它?|能不能|可以){{0,6}}"
_TO_ME = f"(?:{REMIND_ME}|提醒|叫|喊|响)(?:一?[下声])?"
_END = f"(?:就?[行好成]了?|就?可以了?|就来得及|[为较][好宜]|(?:合适|稳当|保险|方便|好)(?:一?[些点]儿?)?|好不好|行不行?|[中成]不|要得不?|吗|钟|左右|的时候|才对|[吧啊哈呗呀嘛哦啦了叭咯嘞]|不是(?:{PART}|[早晚]上)|[再就得要你]{{0,3}}{_TO_ME}){{0,4}}"
_ONLY_WHEN = phrase(f"{_SO}(?:{APART})?(?:到(?={WHEN}))?(?P<when>{WHEN}{{0,6}})(?:{_AS_IT_WAS})?{_END}")
_IS_RATHER = phrase(f"{_RATHER}|吧$|好了$|^[哦啊]*是|[就得]{_TO_ME}|顺延|缓|跟着|[往向朝][前后]")
_NOT_THAT = phrase("^[哦啊哎]*不是")
_A_PART_OF_THE_DAY = phrase("[早晨午晚夜]")
HALF_A_DAY, SOONER, LATER = (
    timedelta(hours=12),
    timedelta(hours=2, minutes=30),
    timedelta(hours=3, minutes=30),
)


def clauses(said: Said) -> list[str]:
    """Marked; the numbers of 前两天 and 一下 are words."""
    text = _SO_MANY_DAYS.sub(lambda number: said.marks.plain(number[0]), said.text)
    text = re.sub(DAY, lambda day: "当天" if said.marks.plain(day[0]) == "当天" else day[0], text)
    return _CLAUSE.findall(_NO_PAUSE.sub("，", text))


@dataclass(frozen=True, slots=True)
class OnlyWhen:
    """So far `apart` from what was before, then on the day and at the hour that are `named`."""

    apart: timedelta | None
    named: Said
    is_rather: bool = False

    def instead_of(self, was: datetime) -> datetime:
        """What is not said stays. A bare 周四 is the one nearest to it."""
        moved = was + (self.apart or timedelta())
        at = self._on(self.named.glance(Tense.FUTURE) or moved.date(), moved)
        named = self.named.first(DAY)
        if named is None or not (named.is_bare and named.weekday):
            return at
        ahead = (at + timedelta(weeks=weeks) for weeks in (0, 1))
        return min(
            (one for one in ahead if one > self.named.at), key=lambda one: abs(one - moved), default=at
        )

    def _on(self, day: date, moved: datetime) -> datetime:
        hour = hour_of(self.named)
        if hour is None or (self.named.time() is None and _is_in_that_part(hour, moved)):
            return datetime.combine(day, moved.timetz())
        at = datetime.combine(day, time.fromisoformat(hour), moved.tzinfo)
        return at if _A_PART_OF_THE_DAY.search(self.named.words) else self._in_its_half(at, moved)

    def _in_its_half(self, at: datetime, was: datetime) -> datetime:
        """九点 instead of eight in the evening; 五点半 instead of five in the morning."""
        is_early = at.hour < 12
        other = at + HALF_A_DAY if is_early else at - HALF_A_DAY
        is_near = abs(other - datetime.combine(at.date(), was.timetz())) <= (LATER if is_early else SOONER)
        return other if is_near or at <= self.named.at < other else at


def _is_in_that_part(usual_hour: str, moment: datetime) -> bool:
    def part(hour: int) -> int:
        return (hour >= 11) + (hour >= 13) + (hour >= 18)

    return part(int(usual_hour[:2])) == part(moment.hour)


def stays(clause: str) -> bool:
    return re.fullmatch(_AS_IT_WAS, clause) is not None


def only_when(said: Said, clause: str) -> OnlyWhen | None:
    """None where it says anything else: then its days and hours are those of a reason."""
    found = _ONLY_WHEN.fullmatch(clause)
    if found is None or _NOT_THAT.match(clause) or len({*map(said.marks.plain, re.findall(DAY, clause))}) > 1:
        return None
    apart = how_far(said, found)
    if apart is None and not found["when"]:
        return None
    return OnlyWhen(apart, said.aside().part(found["when"]), _IS_RATHER.search(clause) is not None)


def how_far(said: Said, found: re.Match[str]) -> timedelta | None:
    """Of a match that has `APART` in it."""
    if found["same"] or found["next"] or found["later"] == "第二天":
        return timedelta(days=not found["same"])
    span = found["by"] if found["sooner"] else found["later"]
    if span is None:
        return None
    if length := said.part(span).length():
        far = timedelta(days=length.days) if length.days else timedelta(minutes=length.minutes or 0)
    else:
        far = timedelta(days=_DAYS.get(span[:1], 1) * (7 if span.endswith("周") else 1))
    return -far if found["sooner"] else far


_ONE_MORE = phrase(
    "也(?:提醒|叫|喊|来|要|[定设])|[醒我]一[次遍回]|再[来定设加]|各(?:提醒|叫)|都(?:提醒|叫)|每|万一|保险|以防"
)
_OBJECTS = phrase(
    f"不对|不行|不是|[看等]一?下|错|岔|手滑|口误|记性|拉倒|冲突|等等|算了|划掉|更正|^[哦啊呃哎]*不+$|太[早晚迟]|[早晚]了|有点|来不及|不[了来开在]|没空|临时|{DAY}|{TIME}|[当那]天|{PART}"
)


_TAKES_IT_BACK = phrase("[说打写记看][错岔]|不对|算了")


def has_put_it_right(said: Said) -> bool:
    """The marks may have mended the day already, and left the hour that follows it."""
    return _TAKES_IT_BACK.search(said.source) is not None


def wants_one_more(each: list[str]) -> bool:
    return any(map(_ONE_MORE.search, each))


def objects(clause: str) -> bool:
    """It takes the moment back, or says what else is then."""
    return _OBJECTS.search(clause) is not None
