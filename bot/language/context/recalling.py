"""继续, 刚才那个提醒忘了点确认: a card that waits no longer is wanted back [talk 28]."""

import re
from collections.abc import Sequence

from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

GO_ON = "继续"
LONGEST = 60

_THAT = "(?:刚才|刚刚|之前|前面|先前|上面|上一|头一|原来)"
_PLAINLY = phrase(
    f"(?:[，。！ ]|好的?|嗯|那|要|请|就|还是)*(?:继续|接着|恢复(?={_THAT}))?(?:{_THAT}的?(?:那一?)?[条个张件]?的?)?"
    "(?<=[续着才刚前面条个张件的])(?:呢|继续|也?确认|也要|还要|登记?|办|吧|啊|[，。！？ ])*"
    f"|{GO_ON}[吧啊]?[，。！ ]+我[^，。]{{0,4}}(?:都|明明|已经|不是)(?:说|回|点|确认)[^，。]{{0,6}}[。！？]?"
    f"|[啊哎 ]*我[^，。]{{0,4}}(?:都|明明|已经|不是)(?:说|回|点|确认)[^，。]{{0,6}}[，。！？ ]+{GO_ON}[吧啊。]?"
)
_FORGOTTEN = phrase(
    "(?:忘|没有?|未)(?:了|记了?|来得及|顾上)?(?:点|按|回复?|说)确认|忘(?:了|记了?)?确认|没(?:来得及|顾上)确认|忘(?:了|记了?)[点按]了?(?![名开到签])"
    "|取消错了|不该取消|谁让你取消|[咋怎]么?[都全就]?给?我?取消了|[整弄找拿调]回来|(?:点|按)(?:错|成)了?[，。 ]?(?:点|按)?[成了]*取消|误[点按]了?取消|被(?:顶|冲|挤)[掉没]了?"
)
_STILL_WANTED = phrase(
    "(?<![不没别])(?:还是?|也|照样|接着|继续)(?:要|得|给我|帮我)*(?:要|登记?|发|记|设|报|确认)(?![错不])"
)
_WHETHER_DONE = phrase(
    "(?:发出去|发了|发没发|[设定][好上]了|[记登][上到好]|登记[上好]?了|登了)了?[没吗么]|[记登][上到好]了吧|(?:没有?|未)(?:登?[记登]上|发出)"
)
_THAT_ONE = phrase("那[个条][^，。]{0,4}还要")
_POINTS_BACK = phrase(f"{_THAT}|那[条个张]")
_NOT_WANTED = phrase("不[用要登发记会]|别[登发记]|算了|[撤删]")


_NEVER_RANG = phrase(
    "^(?!.*(?:再提醒|转告))(?:.*(?:提醒我.{0,20}|提醒[咋怎]么?)(?:没有?(?:响|动静|反应)|不响)|.*[咋怎][么个]?没有?提醒我)"
)
_NOTICE_OUT = phrase("(?:那个?|刚才的?)?通知(?:发出去|发)了?[没吗么]有?[啊呀？。]*")


def misses_a_reminder(words: str) -> bool:
    """我叫你八点提醒我，咋没动静"""
    return _NEVER_RANG.search(words) is not None


def has_forgotten_his_yes(words: str) -> bool:
    """好像忘点确认了，发出去没"""
    return "确认" in words and bool(_FORGOTTEN.search(words) and _WHETHER_DONE.search(words))


def asks_after_the_notice(words: str) -> bool:
    return _NOTICE_OUT.fullmatch(words) is not None


def may_call_back(words: str) -> bool:
    """A first look, before it is known whether there is such a card."""
    return len(words) <= LONGEST and any(
        (
            _PLAINLY.fullmatch(words),
            _FORGOTTEN.search(words),
            _STILL_WANTED.search(words),
            _WHETHER_DONE.search(words),
            misses_a_reminder(words),
        )
    )


def calls_back(said: Said, alone: Understanding, card: Sequence[Reading], title: str) -> bool:
    """It points at that card, and names no meeting or person that is not on it.

    Args:
        alone: the message by itself. Who says the whole matter anew is taken at his word.
    """
    if _PLAINLY.fullmatch(said.words):
        return True
    on_it = title + str([one.slots for one in card])
    named = [
        *(one.name for one in said.known() if one != said.speaker),
        *(one for one in said.values(BRANCH) if one not in (ALL, OWN, said.speaker.branch)),
        *(one.event.value for one in said.values(EVENT) if one.event is not None),
    ]
    anew = (
        alone.asked is None and alone.readings[0].intent in WRITES and re.search(f"{DAY}|{TIME}", said.text)
    )
    if (
        (anew and not _THAT_ONE.search(said.words) and not has_forgotten_his_yes(said.words))
        or _NOT_WANTED.search(said.words)
        or any(one not in on_it for one in named)
    ):
        return False
    its_words = (title, *(str(one.slots.get("topic", "")) for one in card))
    by_name = bool(named) or any(
        one[at : at + 2] in said.words for one in its_words for at in range(len(one) - 1)
    )
    if _WHETHER_DONE.search(said.words) and card[0].intent is Intent.NOTIFY:
        by_name = by_name or "催" in said.words
    wanted = _STILL_WANTED.search(said.words) and (by_name or _POINTS_BACK.search(said.words))
    is_of_its_day = str(said.glance(Tense.PAST)) in on_it and _POINTS_BACK.search(said.words)
    takes_it_for_done = (by_name or is_of_its_day) and _WHETHER_DONE.search(said.words)
    return bool(_FORGOTTEN.search(said.words) or (wanted and not said.asks) or takes_it_for_done)
