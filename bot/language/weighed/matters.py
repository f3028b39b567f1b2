"""Several matters in one message: 我们几分？顺便请个假 — told from what merely goes on about the same one.

Every seam of a message is weighed: by what each side would be about on its own, how clearly, and by the words at the seam.
The weights come from the corpora (learning/seams.py).
"""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass

from bot.language.intents import WRITES, Intent
from bot.language.marking.marks import ANY_MARK, DAY, EVENT, ITEM, LENGTH, NAME, PERIOD, kind_of
from bot.language.marking.mood import mood
from bot.language.phrase import phrase
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.weighing import lettered, pieces, shipped

TABLE, CUT, WHOLE = "seams", "cut", "whole"
MOST_SEAMS, LONGEST = 8, 120
"""A message with more of them, or longer, is one document."""
HARDLY, PLAINLY = -0.7, -0.1
"""So much at least must speak for the matter of either side, and so much that somebody was there."""
NEARLY = -0.8
"""Where two matters are told apart at a comma, a full stop between the same two for which so much speaks is the place."""
_WRITTEN_AT_ONCE = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY})
_WAS_THERE = phrase(f"[签到来在了过已啦咧完]|参加|打卡|出席|{LENGTH}")
"""Not 学习我是真想去."""
LEVELS = (-0.5, -0.25, 0.0, 0.25, 0.5, 0.75, 1.0)

Weigh = Callable[[str], Mapping[Intent, float]]

SEAM = phrase(
    "[，。；？！\n~+ ]+(?=[^，。；？！\n~ ].)"
    "|(?<=[^，。；？！\n~ ]{3})(?:(?=然后|另外|顺便|[捎顺]带|再就是|再一个|还有就是|还有个事|再问|你算算|对了|散了?会)"
    f"|(?<={LENGTH})(?=还有{DAY}|{PERIOD})|(?<=[了到意批过])(?<![挪改推延前请调移]到)(?={DAY}|{PERIOD}|{ITEM}|{NAME}的))"
)
"""A pause, or where somebody who dictates goes on without one."""
_SENTENCE = phrase("[。；？！\n]+(?=..)")
_STOPS = "。；？！\n"
_TURNS = phrase("另外|顺便|[捎顺]带|再就是|再一个|还有个事|对了")
_LABELLED = phrase("(?:^|[\n，。；])[\u4e00-\u9fff]{2,5}：")
_BARE_QUESTION = phrase(
    "[，。 ](?:(?:这样|这个|那|我?看|你看|大家)?(?:行不行|可以吗|可以不|行吗|行不|算数吗|有效吗|有效不|够吗|够不够"
    "|对吗|对不对|好吗|成不成|中不中|怎么办|是不是|是吗|合规吗|算不算))[？。啊呢 ]*$"
)
"""It asks for nothing of its own, and puts all in question [talk 1]: 应到5实到5，对吗."""
_IF_DONE = phrase(
    f"{ITEM}[^，。了]*[改弄做办][完好掉]，?(?:我们|能|可以|会|[到有得是])*(?:几|多少)分[？。啊呢]*$"
)
"""3号4号都改完，几分: without 了 nothing has been done."""
_YES_OR_NO = phrase("(?:吗|了没有?|过没)[啊呀呢]?[？。 ]*$")
_ASKS_FOR_SOMETHING = phrase(
    "谁|哪|几|多少|什么|啥|怎|还|我的|我们|假批|够|影响|扣|申报|导|[逾超]期|对了|另外|顺便"
)
_ONLY_EXPLAINS = phrase(
    "(?:我?(?:并未|[并又]?没)[^，。]{0,6}(?:请过?假|签过?到)|[都已经]+补签了?|(?:[报汇][告报])?完毕|已提交)[，。； ]*"
    f"|.{{0,4}}(?:咋|怎么)又?给?退回来?了.*|(?:{DAY}|{EVENT}|的)+(?:照常|照旧|不变)[开上]?[，。； ]*"
    f"|{PERIOD}的?(?:工作|活动)?(?:安排|计划)：?\n"
)
"""What was not asked for, how a paper was put right, a grumble, what stays as it is, a heading: no matter of its own."""
_WHILE_AWAY = phrase(
    "^[^请]*，(?:那|这)?(?:几天|期间|段时间|周|天)[^，。]*有[^，。]*(?:会|学习|活动|安排)[^请]*$"
)
"""下周我休年假，那几天有会吗: whether there is anything to ask leave for."""
_LEADS_TO_IT = phrase(f"，(?:{ITEM}|{DAY})(?:还得|还要|还没|来不及)[^，。；]{{0,4}}，$")
"""…，10号还得等等，申请延期: the reason stays with what it is the reason for."""
_CHAIRED = phrase(f"{EVENT}[^。；]*(?:主持|在[^，。；]+[室厅楼庭])的?，$")
_DONE_THERE = phrase(f"(?:{EVENT}|学|传达|研究|讨论)[了的]")
_NO_MATTER = frozenset({Intent.OTHER, Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET})


@dataclass(frozen=True, slots=True)
class Side:
    """Some words, and what they would be about on their own."""

    text: str
    intent: Intent
    weight: float


@dataclass(frozen=True, slots=True)
class Seam:
    before: Side
    behind: Side

    @property
    def fainter(self) -> float:
        return min(self.before.weight, self.behind.weight)

    @property
    def parts(self) -> tuple[Intent, Intent]:
        return self.before.intent, self.behind.intent

    @property
    def is_wide(self) -> bool:
        return is_wide(self.before.text, self.behind.text)


def is_wide(before: str, behind: str) -> bool:
    """A sentence ends here, or the speaker says that something else follows."""
    return before[-1] in _STOPS or _TURNS.match(behind) is not None


def matters(text: str, weigh: Weigh) -> list[str]:
    """The texts of the matters that a marked message is about; one when it is about one thing."""
    weighed = [(shipped(TABLE).weighed(*noticed(seam))[CUT], seam) for seam in seams(text, weigh)]
    cuts = [(weight, seam) for weight, seam in weighed if weight > 0]
    if not cuts:
        return _between_two_alike(text, weigh)
    _, best = max(cuts, key=lambda cut: (cut[1].behind.text.startswith(("另：", "另，", "另外")), cut[0]))
    wider = [
        seam for weight, seam in weighed if weight > NEARLY and seam.is_wide and seam.parts == best.parts
    ]
    best = wider[0] if len(wider) == 1 else best
    return [*matters(best.before.text, weigh), *matters(best.behind.text, weigh)]


def _between_two_alike(text: str, weigh: Weigh) -> list[str]:
    """A meeting; a talk; another meeting: no seam shows until the last sentence is left aside."""
    ends = [found.end() for found in _SENTENCE.finditer(text)]
    if len(ends) != 2 or len(text) > LONGEST or _YES_OR_NO.search(text):
        return [text]
    *first, last = matters(text[: ends[-1]], weigh)
    return [*first, *matters(last + text[ends[-1] :], weigh)] if first else [text]


def seams(text: str, weigh: Weigh) -> Iterator[Seam]:
    """Where both sides may be about a matter, each another. A form (时间：… 地点：…) has none."""
    if len(text) > LONGEST or len(_LABELLED.findall(text)) > 1 or _BARE_QUESTION.search(text):
        return
    if _IF_DONE.search(text) or _WHILE_AWAY.search(text):
        return
    places = [found.end() for found in SEAM.finditer(text)]
    if len(places) > MOST_SEAMS:
        places = [found.end() for found in _SENTENCE.finditer(text)][:MOST_SEAMS]
    for place in places:
        if _YES_OR_NO.search(text) and not _is_a_question_of_its_own(text, place):
            return
        if _LEADS_TO_IT.search(text, 0, place) or _is_within_a_report(text, place):
            continue
        behind = _side(text[place:], weigh)
        before = _side(text[:place], weigh) if behind is not None else None
        if before is not None and behind is not None and before.intent is not behind.intent:
            yield Seam(before, behind)


def _is_a_question_of_its_own(text: str, place: int) -> bool:
    """…。刘洋请假了没; else it puts in question what went before."""
    names_another = (
        text[place - 1] in _STOPS and re.match(NAME, text[place:]) and text[place] not in text[:place]
    )
    return bool(names_another or _ASKS_FOR_SOMETHING.search(text, place))


def _is_within_a_report(text: str, place: int) -> bool:
    """小组会，我主持，学习了党章，都到了: what was done at it, and who came, are of the meeting."""
    return _CHAIRED.search(text, 0, place) is not None and _DONE_THERE.match(text, place) is not None


def _side(text: str, weigh: Weigh) -> Side | None:
    if _ONLY_EXPLAINS.fullmatch(text):
        return None
    weights = weigh(text.rstrip("，。； \n"))
    best = max(weights, key=weights.__getitem__)
    if best in _WRITTEN_AT_ONCE and not _WAS_THERE.search(text):
        return None
    least = PLAINLY if best in _WRITTEN_AT_ONCE else HARDLY
    return Side(text, best, weights[best]) if weights[best] > least and best not in _NO_MATTER else None


def noticed(seam: Seam) -> tuple[list[str], list[str]]:
    """The words at the seam, and the facts of both sides."""
    before, behind = lettered(seam.before.text), lettered(seam.behind.text)
    words = [
        *(f"{before[-size:]}|" for size in (1, 2, 3)),
        *(f"|{behind[:size]}" for size in (1, 2, 3)),
        *(f"{behind[-size:]}$" for size in (1, 2)),
        *(f"<{one}" for one in pieces(before[-10:], 2)),
        *(f">{one}" for one in pieces(behind[:14], 2)),
    ]
    facts = [
        f"{seam.before.intent} {seam.behind.intent}",
        *(f"both above {level}" for level in LEVELS if seam.fainter > level),
        *_of_side("before", seam.before),
        *_of_side("behind", seam.behind),
        *_of_its_width(seam),
        *(f"each its {kind}" for kind in sorted(_kinds(seam.before) & _kinds(seam.behind))),
    ]
    return list(dict.fromkeys(words)), facts


def _of_its_width(seam: Seam) -> Iterator[str]:
    """党课在哪。发烧了，明天请假: a full stop or 另外 parts more than a comma, and the fever is of the leave."""
    before, behind = seam.before.text, seam.behind.text
    here = "turn" if _TURNS.match(behind) else "stop" if before[-1] in _STOPS else "pause"
    wider = _TURNS.search(before, 1) or _TURNS.search(behind, 1)
    stops = _SENTENCE.search(before) or _SENTENCE.search(behind)
    width = f"{here}, elsewhere {'a turn' if wider else 'a stop' if stops else 'none'}"
    yield width
    yield from (f"{width}, both above {level}" for level in LEVELS if seam.fainter > level)


def _of_side(name: str, side: Side) -> Iterator[str]:
    yield f"{name} {side.intent}"
    yield f"{name} length {min(len(side.text), 14) // 2}"
    yield f"{name} own words {side.intent not in DEEDS or bool(DEEDS[side.intent].words.search(side.text))}"
    yield from (f"{side.intent} above {level}" for level in (0.0, 0.5) if side.weight > level)
    yield f"{name} {'writes' if side.intent in WRITES else 'reads'} {mood(side.text.rstrip('，。 '))[0].value}"
    yield from (f"{name} above {level}" for level in LEVELS if side.weight > level)
    yield from (f"{name} {side.intent} {kind}" for kind in sorted(_kinds(side)))


def _kinds(side: Side) -> set[str]:
    return {kind_of(mark).name for mark in ANY_MARK.findall(side.text)}
