"""好，知道了。对了，…; 我再问一下，…吗，我记不清了: what only leads up to a message, or says why he asks [decision 234]."""

import re
from collections.abc import Callable
from typing import NamedTuple

from bot.language.cards.plain_yes import only_acknowledges
from bot.language.choice.kinds import is_talk
from bot.language.choice.offering import only_asks
from bot.language.intents import WRITES, Intent, Sure, Understanding
from bot.language.marking import away, mood
from bot.language.marking.names import Directory
from bot.language.phrase import phrase
from bot.language.pruning.announced import behind_his_story
from bot.language.text.courtesy import LONGEST, without_greeting
from bot.language.text.normalise import without_pictures
from bot.language.text.secrecy import must_not_enter

SHORTEST = 3
"""Fewer characters are no message without what stands around them."""
A_FEW_WORDS, MOST_OF_THEM, _ITS_END = 6, 8, 30
_PAUSES = "，,。.！!：:~～… \n"
_PAUSE = f"[{_PAUSES}]"

_A_MATTER = "一?[个件]?(?:小?事[儿情]?|活儿?)"
_TURNS = (
    f"[哦噢啊哎诶]?对[了啦]|(?:我?还有|再(?:跟[你您])?说){_A_MATTER}(?![儿情的是没要])[啊哈]?|[还再]有就是|再?麻烦[你您]?一下(?={_PAUSE}|[我你帮给])"
    f"|(?:是这样的?|差点儿?给?忘了|最后|哦对|话说(?:回来)?|换个话题|言归正传|说正事|那啥|那什么|(?:还有)+[啊哇]|再麻烦[你您]{_A_MATTER}|我?(?:突然)?想起来了?)(?={_PAUSE})"
    f"|喂+|小?同志[啊呀]?(?={_PAUSE}|[我你您麻])|[哦噢]+(?!哟)|诶|哎(?![呀哟呦])|那个(?={_PAUSE}|[我你您麻])|吓我一跳|快?年底了(?={_PAUSE})"
)
_ASKS = (
    "那?我?(?:不放心|还|再|先|想|就|多|顺[便带]|麻烦[你您]?|赶紧|弱弱)*(?:向您)?(?:问|请教|咨询|打听)[你您]?"
    "(?:一?[下句声]子?|问|一?个(?:问题|事儿?))[啊哈]?"
)
_AGREES = (
    "(?:那就?|也|[哦噢啊嗯哎]+)?(?:(?:好的?|行|嗯|对|是|收到)+[嘞哒滴吧啦了呀]?|[oO][kK]+|可以了?|不错|原来如此|这样[啊子]|得嘞|没事"
    "|我?(?:知道|明白|晓得|懂|清楚|了解|看到|看见|有数)[了啦]?|(?:谢谢|多谢|谢了)[你您]?[啊了啦哈]?)"
    f"(?={_PAUSE}|谢|还有|另外)"
)
_LEADS_IN = phrase(f"(?:(?P<asks>{_ASKS})|{_TURNS}|(?P<agrees>{_AGREES})){_PAUSE}*+")
_REST_OF_HIS_REACTION = phrase(
    f"(?:[^{_PAUSES}？?]{{2,10}}[，, ]){{0,2}}[^{_PAUSES}？?]{{2,10}}[。！!～~]{_PAUSE}*+"
)
_SAYS_SOMETHING = phrase(
    f"[0-9两二三四五六七八九十半今明昨周月号党假课会学签批准补谈改撤销退延催发交登录分星表他她]|通[过知]|同意|提醒|告诉|记[上一错岔]|[不别没][对是用要去来到]|错|[来去到]了|{away.REASON}"
)
"""Whoever reacts to an answer has none of these words."""
_I_AM = phrase("我是(?:[^，。 ]{2,6}的)?")
_AFTER_HIS_NAME = phrase(f"(?:[啊呀哈]{_PAUSE}*|{_PAUSE}+)(?:(?:预备|正式)党员{_PAUSE}+)?")
_IS_TO_BE_ASKED = phrase("[他她]|大家|各|.?书记|组长|办公室")
_OPENS_THE_NEXT = phrase(f"另外{_PAUSE}*(?![0-9一两二三四五六七八九十几那这的])")

_LOOK_IT_UP = "(?:(?:麻烦|请|劳驾)[你您]?|[你您]再?)?(?:给我?|帮我|帮忙|替我|(?<=[你您烦]))再?[查看瞅瞧](?:一?下|一?[查看瞅瞧])[吧呗哈啊]?"
_FORGETS = "我?(?:这?(?:岁数|年纪)大了|这?记性不好|老是?|有点|都|给)*(?:记不[清得住]楚?了?|(?<=[，, ]我)忘了|(?<=[，, ])忘了|没记住)"
_WORRIES = "我?(?:心里没[底数]|不太?放心|(?:有点儿?|就是|纯)(?:慌|担心|好奇))"
_NEEDS_IT = "急用|领导(?:在?问我?|要|催)[呢的着]?|(?:写|填|做|年[底终])[^，。 ]{1,6}?要?用|(?:述职|总结|汇报|填表|简报)里?要[写用]"
_COMPARES = "我再?(?:核?对|算|记)(?:一?[下遍]|[对算])"
_WHY = phrase(
    f"(?:{_PAUSE}*(?:{_FORGETS}|{_WORRIES})|(?:{_PAUSE}+|(?<=[？?吗呢啊了没有]))(?:{_LOOK_IT_UP}|{_NEEDS_IT}|{_COMPARES})){{1,3}}{_PAUSE}*$"
)
_NO_MATTERS = (Intent.CONFIRM, Intent.CANCEL, Intent.AMEND, Intent.HELP)


class Remainder(NamedTuple):
    """The `words` that remain. Before them he has said that he `asks`, or he `agrees` with something."""

    words: str
    asks: bool = False
    agrees: bool = False
    is_a_guess: bool = False  # a sentence has gone whose words are not known: it may be 这条不算数


def its_point(
    text: str, speaker: str, people: Directory, read: Callable[[str], Understanding], nothing_waits: bool
) -> str:
    """As it is where that would change what it is. 好的 leads in only where `nothing_waits` for a yes."""
    if not SHORTEST < len(text) <= LONGEST:
        return text
    if question := behind_his_story(text, people, read):
        return question
    rest = _behind_its_lead_in(text, speaker, people)
    words = rest.words if len(rest.words) >= SHORTEST and (nothing_waits or not rest.agrees) else text
    why = _WHY.search(words, max(SHORTEST, len(words) - _ITS_END))
    if (words == text and why is None) or must_not_enter(without_pictures(text)):
        return text
    if why and mood.asks(asked := words[: why.start()]) and _stands_alone(read(asked), lambda: read(words)):
        return asked
    return words if words != text and _is_a_matter(rest, read) else text


def _is_a_matter(rest: Remainder, read: Callable[[str], Understanding]) -> bool:
    """Of its own: no answer, no correction, and nothing that 对了 adds to a deed."""
    if only_acknowledges(rest.words) or is_talk(rest.words):
        return False
    alone, asks = read(rest.words), mood.asks(rest.words)
    found, is_led_in = _intents(alone), rest.agrees or rest.asks
    if not found.isdisjoint(_NO_MATTERS) or (Intent.OTHER in found and not (asks and is_led_in)):
        return False
    if rest.is_a_guess and not WRITES.isdisjoint(found):
        return False
    if asks:
        return True
    is_its_verdict = rest.agrees and len(rest.words) <= A_FEW_WORDS  # 行，让他们延
    if is_its_verdict or (rest.asks and not WRITES.isdisjoint(found)):
        return False
    return is_led_in or (alone.asked is None and not WRITES.isdisjoint(found))


def _stands_alone(question: Understanding, whole: Callable[[], Understanding]) -> bool:
    """补了没，我忘了 needs its 我; and what somebody is to be asked keeps its reason."""
    return Intent.NOTIFY not in _intents(question) and (_is_plain(question) or not _is_plain(whole()))


def _is_plain(read: Understanding) -> bool:
    return only_asks(read) and read.sure is Sure.QUITE


def _intents(read: Understanding) -> set[Intent]:
    return {one.intent for one in read.readings}


def _behind_its_lead_in(text: str, speaker: str, people: Directory) -> Remainder:
    rest, is_reacting = Remainder(text), False
    for _ in range(MOST_OF_THEM):
        words = without_greeting(rest.words)
        lead = _LEADS_IN.match(words)
        if lead and not _has_somebody_asked(lead, people):
            asks, agrees = rest.asks or bool(lead["asks"]), rest.agrees or bool(lead["agrees"])
            rest = rest._replace(words=words[lead.end() :], asks=asks, agrees=agrees)
            is_reacting = bool(lead["agrees"]) and lead[0][-1] in "，, "
        elif end := _his_name(words, speaker):
            rest = rest._replace(words=words[end:])
        elif end := is_reacting and _his_reaction(words, people):
            rest, is_reacting = rest._replace(words=words[end:], is_a_guess=True), False
        else:
            break
    opens = _OPENS_THE_NEXT.match(rest.words) if rest.agrees else None
    return rest._replace(words=rest.words[opens.end() :]) if opens else rest


def _has_somebody_asked(lead: re.Match[str], people: Directory) -> bool:
    """问一下李娜…"""
    text, end = lead.string, lead.end()
    runs_on = bool(lead["asks"]) and lead.end("asks") == end < len(text)
    return runs_on and (_IS_TO_BE_ASKED.match(text, end) is not None or people.covers(text, end, end + 1))


def _his_name(words: str, speaker: str) -> int:
    """Where 我是张华啊 ends; 0 where he does not say so."""
    before, _, behind = words.partition(speaker)
    pause = _AFTER_HIS_NAME.match(behind) if _I_AM.fullmatch(before) else None
    return len(words) - len(behind) + pause.end() if pause else 0


def _his_reaction(words: str, people: Directory) -> int:
    """Where the sentence ends that began with 好 or 嗯; 0 where it says more than what he thinks of the answer."""
    found = _REST_OF_HIS_REACTION.match(words)
    if found is None or _SAYS_SOMETHING.search(found[0]) or people.covers(words, 0, found.end()):
        return 0
    return found.end()
