"""…党课孙涛那个假也批了吧: where somebody who dictates may have gone on to another matter [decision 248].

Every place where he may have drawn breath is weighed by how plainly each side is a matter, and another one than the other.
"""

from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from bot.language.context.sentences import LONGEST, Joint, Sentence, Width, is_spelt_out, wants_to_see
from bot.language.intents import WRITES, Intent, Reading
from bot.language.marking import mood
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.dictation import between
from bot.language.weighed.weighing import lettered
from bot.language.weighed.which import likely

MOST, SHORTEST = 3, 4
"""So many places are tried; so many marks and characters a matter has at least."""
A_PAUSE, A_MATTER, SPELT_OUT, OPENS = -0.5, -0.65, 0.8, 1.0
"""So much must speak for a pause, and for each side; so much does for one that is spelt out, and for words that open one."""
IN_ONE_RUN = phrase("^(?=.{22})[^\n]*[^，,。；;：:！!？?\n ]{16}")
_ONE = f"(?:一|{NUMBER})"
_TURNS = phrase(
    f"(?<![今明后这那本下上][天周月])还有(?!{NUMBER}[^件个]|[几多没人啥什谁哪])(?:就是|{_ONE}?[个件]事儿?)?|然后|另外|再就是|再{_ONE}个|对了|顺便"
)
_LEADS_IN = phrase("就是|再(?=[记安提给帮把跟通])")
_ALARM = f"(?:{DAY}|{PART}|{TIME})+(?:记得|你|再)*(?:提醒|[叫喊])我"
_WHOM = f"(?:{NAME}|大家|大伙|全体|所有)"
_TELLS = f"(?:转告|告诉|通知(?:{_ONE}下)?){_WHOM}|[跟给]{_WHOM}[^，]{{0,3}}(?:[说讲]{_ONE}声|[捎带][个句]话|发个通知)|[捎带][个句]话给|群发"
_NO_ALARM = "提醒[^，]{0,8}?(?:不要了|取消)|取消[^，]{0,10}提醒"
_IS_SPELT_OUT = phrase(f"(?P<own>{_ALARM}|{_NO_ALARM})|{_TELLS}")
_OPENS_ONE = phrase(
    f"(?<!{DAY})(?<!{PART})(?<!{TIME}){_ALARM}|(?<![你我再烦])(?:麻烦|你|再|顺手|[帮替]我)*(?:{_TELLS})"
    f"|(?<![到至])(?:{ITEM}|{DAY}(?=问题|那个|我们))|(?<![从给催下醒]){BRANCH}"
)
_GOES_ON = phrase("[，。； 的]|(?<![，。； ])[那这]个?事|(?<=[那这])")
_WITHIN_A_TITLE = phrase("[“《（][^”》）]*$")
_NO_MATTER = frozenset({Intent.OTHER, Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET, Intent.HELP})


class _Side(NamedTuple):
    weight: float
    kind: str


def breaths(said: Said, typed: str) -> list[Joint]:
    """The likeliest first, as places in what was `typed`."""
    if not IN_ONE_RUN.search(typed) or len(typed) > LONGEST or "\n" in typed or mood.forwarded(typed):
        return []
    side, weighed = cache(lambda text: _side(said, text)), []
    for joint, pause in _places(said.text):
        before, behind = side(said.text[: joint.ends]), side(said.text[joint.begins :])
        fainter = min(before.weight, behind.weight)
        if fainter > A_MATTER and before.kind != behind.kind:
            weighed.append((fainter + (before.weight + behind.weight + pause) / 2, joint))
    found = (_as_typed(said, joint, typed) for _, joint in sorted(weighed, reverse=True)[:MOST])
    return [one for one in found if one is not None]


def _places(text: str) -> Iterator[tuple[Joint, float]]:
    """With what speaks for a pause there."""
    pauses = {at: weight for weight, at in between(lettered(text))}
    for at in range(SHORTEST, len(text) - SHORTEST + 1):
        if _GOES_ON.match(text, at) or _WITHIN_A_TITLE.search(text, 0, at):
            continue
        is_typed = text[at - 1] in "，。； "
        turn, lead_in = _TURNS.match(text, at), _LEADS_IN.match(text, at)
        pause = 2.0 if is_typed else pauses.get(at, A_PAUSE)
        pause += 2 * OPENS if turn else OPENS * bool(_OPENS_ONE.match(text, at))
        begins = passed.end() if (passed := turn or lead_in) else at
        if pause > A_PAUSE and begins <= len(text) - SHORTEST:
            yield Joint(at - is_typed, begins, Width.TURN if turn else Width.STOP), pause


def _side(said: Said, text: str) -> _Side:
    """The weights know little of a reminder or a word for somebody, whose content may be anything."""
    weights = {one: weight for one, weight in likely(said.in_its_mood(text)).items() if one not in _NO_MATTER}
    best = max(weights, key=weights.__getitem__)
    spelt = list(_IS_SPELT_OUT.finditer(text))
    if len(spelt) == 1 and weights[best] < SPELT_OUT:
        return _Side(SPELT_OUT, "for himself" if spelt[0]["own"] else "for others")
    return _Side(weights[best], best)


def _as_typed(said: Said, joint: Joint, typed: str) -> Joint | None:
    """The marking may have mended a word; those beside the place are looked for where they should be."""
    before, behind = said.marks.plain(said.text[: joint.ends]), said.marks.plain(said.text[joint.begins :])
    seam = before[-2:] + said.marks.plain(said.text[joint.ends : joint.begins]) + behind[:2]
    at = typed.replace(",", "，").find(seam, max(0, len(before) - 2 - SHORTEST))
    return Joint(at + 2, at + len(seam) - 2, joint.width, is_guessed=True) if at >= 0 else None


# ---------------------------------------------------------------------- whether he has

_IN_OTHER_WORDS = {
    Intent.ADD_FINDING: phrase(f"[记算]{_ONE}?[个条]|问题"),
    Intent.SUBMIT_ITEM: phrase("报(?:整改)?完成|整改完|可以[交报]了"),
    Intent.LOG_DUES: phrase("党费.*都[收交]"),
    Intent.LOG_MEETING: phrase("开了|开的"),
    Intent.MOVE_MEETING: phrase("[改换挪推搬]迟?到"),
    Intent.EXTEND_ITEM: phrase("延期|延到"),
    Intent.VERIFY_ITEM: phrase("验收(?:合格|通过)"),
    Intent.NOTIFY: phrase(f"{_IS_SPELT_OUT.pattern}|[你替帮][^，]{{0,4}}提醒|发个提醒"),
}
_PUTS_IT_OFF = phrase("先放|[别不]用?再?(?:提醒|催)|其[他余]")


def are_two(first: Sentence, second: Sentence, width: Width) -> bool:
    """Half a sentence may be read as anything: each has to have its own words. What follows 提醒我 is what he is reminded of."""
    if width is not Width.TURN and first.is_for_himself and not _OPENS_ONE.match(second.said.text):
        return False
    return all(
        _is_asked(one, width) if WRITES.isdisjoint(one.intents) else _is_told(one) for one in (first, second)
    )


def _is_asked(sentence: Sentence, width: Width) -> bool:
    return width is Width.TURN or wants_to_see(sentence.said) or is_spelt_out(sentence)


def _is_told(sentence: Sentence) -> bool:
    said = sentence.said
    in_other_words = all(
        one in _IN_OTHER_WORDS and said.has(_IN_OTHER_WORDS[one]) for one in sentence.intents
    )
    return (in_other_words or is_spelt_out(sentence)) and not said.has(_PUTS_IT_OFF)


_TAKE_ANY_WORDS = frozenset({Intent.PLAN_ITEM, Intent.PLAN_MEETING})


def only_adds(deeds: Sequence[Reading], usual: Sequence[Reading]) -> bool:
    """To the one deed that the whole was read as; unless that is of a kind that any words may be taken for."""
    kinds = {one.intent for one in deeds} | _TAKE_ANY_WORDS
    return len(usual) <= 1 and all(one.intent in kinds for one in usual)
