"""庭改期了，学习我能参加; 那两个假都销了: he needs a leave no more, and his words tell which [decision 102].

One clause says so. The others may say which stays, or tell the story by which it is known.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from bot.domain.activity import Event
from bot.language.context.plainly import CLAUSE
from bot.language.context.which_record import STAYS, Traits, fitting_leaves
from bot.language.marking import away
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, LENGTH, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.which_day import day_meant
from bot.language.phrase import phrase

LONGEST = 60
_WHICH = f"{DAY}|{PERIOD}|{PART}|{EVENT}|这{LENGTH}|[这那][两俩几三]?[个次天回周]|学习|[的我俺人那会和跟、]"
_CAN = (
    "(?:能|可以)(?:正常|按时|准时)?(?:[来去到]场?|参加|赶[上到]|赶回来)|赶得(?:[上及]|回来)|[来去]得[了成到]"
)
_WILL = "(?:(?<=[我俺])|(?<=我都)|[照会]|照常|正常|按时|准时|还是)(?:[来去到]|参加)(?![了啦过的])|不耽误"
_BEFORE, _BEHIND = f"(?:{_WHICH}|[又都也就还是]|所以|现在|正好)*", f"(?:参加|{_WHICH})*[了啦哈啊呀哦咯吧]*"
_CAN_COME = phrase(f"{_BEFORE}(?:{_CAN}){_BEHIND}")
_COMES = phrase(f"(?:.{{0,8}}了)?{_BEFORE}(?:{_CAN}|{_WILL}){_BEHIND}")
_GOES = "撤[销消回掉]?|收回|[销消][了掉]|删[除掉]?|[作做]废|[去划退]掉|抹[了掉]|取消|不(?:需?要|用|算数?|作数|留)了|用不[上着]了"
_OF_A_LEAVE = "(?<![作造虚放寒暑休年])假(?![期日的如])"
_NEEDS_NONE = phrase(
    f"{_OF_A_LEAVE}(?:[^不没别]{{0,8}}(?:{_GOES})|(?<!请假)去了)|(?:{_GOES})[^假]{{0,10}}{_OF_A_LEAVE}|不(?:用|需要)?请假?了|不用给我[算记]请?假了"
)
_THAT_ONE_GOES = phrase(
    f"(?:[那这前后][一两]?[个条张次]|{DAY}|请的|剩下的|其[他余]的?|别的|{PERIOD}的)(?:{_WHICH}|[就也都先给帮吧请]){{0,6}}(?:{_GOES}|去了吧|当我没[说请])"
)
_IS_NOT_SURE = phrase(
    "可能|也许|估计|应该|大概|争取|尽量|要是|如果|假如|万一|的话|不一定|说不[定准好]|再说|到时|为啥|为什么|怎么|咋|谁|[被已]经?[撤取删]|错|恢复"
    "|(?:不想|不是要?|没有?)[撤取删销]|[理事]由|原因|[以之]后的|名单|(?<!推)[晚迟]|早[走退]|提前[走离]|半[天场程]|线上|补学|提醒|通知|问题|整改|问一?下|不$|以后还?能"
)
_IS_AWAY = phrase(
    "[来去到]不[了成]|参加不了|不行了|不在|赶不|不能|没法|(?<!不需)[要得想再]请|(?<![不用要])请[个一假下](?!.{0,6}了)|给我请|改请"
)
_DO_IT = phrase("(?<!已)(?<!已经)[撤销删]掉?了吧$")
"""It sounds like a question, too."""
_IS_MOVED = phrase("假.{0,2}[改挪换]|[改挪换]成")
_MOVED_TO = phrase(f"(?:[改挪推调延换]|提前)[期迟后]?[到成在至]?(?:{DAY}|{PERIOD}|{PART})+")
_ALL = phrase("都|全|统统|通通|所有|一[起块并]|[两俩仨三几23][个条张次周]|[俩仨]|[那这]些")
_FIRST_OR_LAST_TWO = phrase("(?<!前)([前后])面?[两俩]")
_STAYS = phrase(f"{STAYS}|只留|留下|^除了|还是?[要得]请|还请假")
_VERBS = phrase(f"{_GOES}|{_STAYS.pattern}")
_NAMES_NONE = phrase("刚才?|这[两几](?:个?星期|周|个?礼拜)")
"""Beside a word for all of them."""
_WHEN = phrase(f"{DAY}|{PERIOD}"), phrase(EVENT)
_ONLY_WHICH = phrase(f"(?:{_WHICH})+")
_KEEPS_HIM_NO_LONGER = phrase("取消|[改延推调]|[好完黄]了|不.{1,3}了|结束|回来|有空|没事|撤诉|换")
_OF_A_TIME = phrase(f"刚|{PERIOD}")
_AND = phrase(f"(?<=.)[和跟、](?=.)|(?<={DAY})(?={DAY})")


@dataclass(frozen=True, slots=True)
class GivenBack:
    """`clause` is the one that names the day, if any does. `meant` are places among his leaves: all of them, or one of them where it `is_open`. `by_name` where words try to tell which."""

    meant: tuple[int, ...]
    is_open: bool
    by_name: bool
    clause: Said


def given_back(said: Said, leaves: Sequence[Traits], *, just_asked: bool = False) -> GivenBack | None:
    """None where he does not say so, or names a leave that he has not. `just_asked`: 那个 alone is a leave."""
    clauses = _clauses(said)
    staying = [one for one in clauses if _STAYS.search(one)]
    giving = [one for one in clauses if one not in staying and _gives_back(one, just_asked=just_asked)]
    wants_one = any(_IS_AWAY.search(one) for one in clauses if one not in (*giving, *staying))
    if not giving or wants_one or (len(leaves) == 1 and staying):
        return None
    stories = [one for one in clauses if one not in (*giving, *staying)]
    dated = next(
        (one for when in _WHEN for one in (*giving, *stories) if when.search(_MOVED_TO.sub("", one))), None
    )
    if not _is_of_a_leave(said, giving, stories, dated, leaves):
        return None
    everyone = list(range(len(leaves)))
    spared = [_called(said, one, leaves) for one in staying]
    free = [at for at in everyone if not any(at in fits and fits != everyone for fits in spared)]
    named = [fits for one in giving if (fits := _called(said, one, leaves)) != everyone]
    if [] in named:
        return None
    meant = [at for at in free if not named or any(at in fits for fits in named)]
    of_all = any(_ALL.search(said.marks.plain(one)) for one in giving) or bool(staying and not named)
    for story in stories if len(named) < 2 and not of_all else ():
        meant = [at for at in meant if at in _called(said, story, leaves)] or meant
    so_many = sum(len(_AND.split(one)) for one in giving) if named else 1
    is_open = (len(meant) > so_many and not of_all) or everyone in spared
    by_name = of_all or meant != everyone or (is_open and len(clauses) > 1)
    return GivenBack(tuple(meant), is_open, by_name, said.part(dated or giving[0])) if meant else None


def _is_of_a_leave(
    said: Said, giving: Sequence[str], stories: Sequence[str], dated: str | None, leaves: Sequence[Traits]
) -> bool:
    """收到，准时参加 is of none: who only says that he comes names the day, or what keeps him no longer."""
    if dated in giving or not all(map(_COMES.fullmatch, giving)):
        return True
    is_free_again = any(
        _KEEPS_HIM_NO_LONGER.search(one) or _CAN_COME.fullmatch(one) for one in (*giving, *stories)
    )
    if dated is None:
        return is_free_again
    return bool(_called(said, dated, leaves) and (is_free_again or _ONLY_WHICH.fullmatch(dated)))


def given_and_wanted(said: Said) -> Iterator[tuple[Said, Said]]:
    """明天我来，下周五有庭得请假: each way to cut it into words that may give one back and words that ask for another."""
    clauses = _clauses(said)
    for at in range(1, len(clauses)):
        head, tail = clauses[:at], clauses[at:]
        for given, wanted in ((head, tail), (tail, head)):
            if any(map(_gives_back, given)) and not any(map(_gives_back, wanted)):
                is_wanted = any(map(_IS_AWAY.search, wanted))
                yield from [(said.part("，".join(given)), said.part("，".join(wanted)))] * is_wanted


_SIGN_ME_IN = phrase(
    "(?:到|在[^，。]{0,4}[室厅场]).*[，。 ](?:麻烦|请)?[给帮]我签(?:上|一下|个?到)(?:[吧。]*$|，[^，。]{0,3}假)"
)


def day_within(said: Said, first: date, last: date) -> date | None:
    """A bare 20号, said of a leave in January, is the 20th of January."""
    named = day_meant(said.text, said.marks)
    on = named and named.not_before(max(first, said.today), said.today, said.calendar)
    return on if on and first <= on <= last else None


_FROM_TO = phrase(f"{DAY}[到至]({DAY})")


def end_of_the_stretch(said: Said, first: date) -> date | None:
    """1月16号到31号, where no other days are named."""
    found = _FROM_TO.search(as_days(said).text)
    is_all = found is not None and len(re.findall(DAY, found.string)) == len(re.findall(DAY, found[0]))
    return (
        said.marks.value(found[1]).not_before(first, said.today, said.calendar) if found and is_all else None
    )


def has_come(said: Said) -> bool:
    return said.has(_SIGN_ME_IN)


def can_only_come(said: Said) -> bool:
    """周五的学习我能去了 tells of nothing that has been."""
    of_a_session = [one for one in _clauses(said) if re.search(f"{EVENT}|[学签到参]", one)]
    return bool(of_a_session) and all(map(_CAN_COME.fullmatch, of_a_session))


def _clauses(said: Said) -> list[str]:
    """Nothing where he is not sure, asks, or speaks of another."""
    if len(said.words) > LONGEST or (said.asks and not _DO_IT.search(said.words)) or said.known():
        return []
    if _IS_NOT_SURE.search(said.words) or _IS_MOVED.search(said.words):
        return []
    return CLAUSE.findall(re.sub(NUMBER, lambda found: said.marks.plain(found[0]), as_days(said).text))


def _gives_back(clause: str, *, just_asked: bool = False) -> bool:
    return bool(
        _COMES.fullmatch(clause)
        or _NEEDS_NONE.search(clause)
        or (just_asked and _THAT_ONE_GOES.search(clause))
    )


def _called(said: Said, clause: str, leaves: Sequence[Traits]) -> list[int]:
    """支委会和学习: each by itself."""
    called = _VERBS.sub("", _MOVED_TO.sub("", clause))
    if two := _FIRST_OR_LAST_TWO.search(said.marks.plain(called)):
        return list(range(len(leaves)))[slice(2) if two[1] == "前" else slice(-2, None)]
    if _ALL.search(said.marks.plain(called)) and _NAMES_NONE.search(said.marks.plain(called)):
        called = _OF_A_TIME.sub("", called)
    fits = {
        at
        for one in _AND.split(called)
        for at in fitting_leaves(said, one, leaves)
        if "学习" not in one or leaves[at].event in (None, Event.FRIDAY_STUDY)
    }
    return sorted(fits)


_KEPT_HIM = f"(?:{away.REASON}|庭|案子|调解|会|差)"
_IS_OFF = phrase(
    f"(?:{DAY}|{PART}|家人们|那个|刚才?|通知|[我的哈，。！ ]){{0,8}}(?:{_KEPT_HIM}[又也被临时]{{0,2}}(?:取消|改期|延期|推迟|不开|不用去|不去|黄)|不用?(?:去|出)?{_KEPT_HIM})[了啦][哈啊呀哦！。 ]*"
)


def only_its_reason_is_gone(said: Said) -> bool:
    """庭取消了, and no more."""
    return _IS_OFF.fullmatch(said.text) is not None
