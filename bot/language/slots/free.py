"""Free words as they go on record: what the rules propose is evidence, and the weights have the last word [decision 40]."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate

from bot.domain.activity import Reason
from bot.language.intents import Reading
from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers
from bot.language.weighed.free_words import HOLDS, Free, Span, Told, spans

BY_ITSELF = 4.0
"""So much must speak for words that the rules do not take."""
SLOTS = {Free.TOPIC: "topic", Free.PLACE: "place", Free.FAULT: "text", Free.NOTE: "note"}
_ITS_VERB = phrase("(?:传达|学习|研究|讨论|部署|观看|参观|开展|重温|去|到)*")
_EDGES = phrase(f"^(?:[了的吧？！]|还是|{LENGTH}的?)+|[吧啊哈呀呗]+$")
_REST_OF_THE_CLAUSE = phrase("[^，。；？！ ]{1,4}(?=[，。；？！ ]|$)")
_CALLED_SO = "(?:主题|题目|议题|内容|地点|问题)(?:是|为|叫|：|写|改[成为])[：“《]?{0}[”》]?(?:[，。；]|$)|[《“]{0}[》”]|应为{0}。?$"


@dataclass(frozen=True, slots=True)
class Found:
    span: Span
    words: str


def free_words(said: Said, told: Told, by_rules: Sequence[Reading] = ()) -> list[Found]:
    """In the order in which they are said. The rules keep what differs by its verb alone, or stands whole behind its label."""
    known = list(proposed(said, told, by_rules))
    found: list[Found] = []
    weighed = spans(said, told, [one.span for one in known])
    for span in _joined([_whole_words(said, one, weighed, known) for one in weighed]):
        same = next(
            (one for one in known if one.span.what is span.what and _is_as_good(said, one, span)), None
        )
        if same is not None:
            found.append(Found(replace(same.span, weight=span.weight), same.words))
        elif span.weight > BY_ITSELF and not any(
            one.span.what is span.what and one.span.has(span.start) for one in found
        ):
            words = _without_who_was_away(said, span)
            found.append(Found(span, without_numbers(said.plain(_EDGES.sub("", words)))))
    if told is Told.MEETING and not words_of(found, Free.TOPIC):
        found += [one for one in known if _is_its_topic(said, one)]
    return list({(one.span.what, one.words): one for one in found if len(one.words) > 1}.values())


_GRAMMAR = (
    "我你您他她咱俺们这那的了着过是在有就都也还又再不没别要得想让叫给把被跟和与及或同从到去来上下于为对向往个些点次条项篇本部场堂节"
    "啊呀吧呢吗嘛哈哦噢嗯哎喽咯啦呗哒噻学看读听讲说议谈聊写记改加补办开搞做弄整查找提请帮等好完先然后关围绕传研讨题容目成留边搁漏"
)
_PLAIN = f"(?![{_GRAMMAR}])[\u4e00-\u9fff]"
_FEW_BEFORE = phrase(f"(?:^|(?<=[，。；： {_GRAMMAR}])){_PLAIN}$")
_FEW_BEHIND = phrase(f"{_PLAIN}(?=$|[，。；？！ {_GRAMMAR}])")
_REST_OF_A_FAULT = phrase(
    f"(?:(?![我你您让叫给限记算改抓赶马]|一般|较重|严重)[\u4e00-\u9fff{EVENT[1:-1]}]){{1,8}}(?=$|[，。；])"
)
_MEETING_TALKED_OVER = phrase(f"(?:(?<=研究|讨论|商量|部署)|(?<=[究论量署]了)){EVENT}的?$")
_REST_OF_A_TOPIC = phrase(
    "(?:[资材]料|制度|(?<=法)院|(?<=周)年[^，。； \ue000-\uf8ff]{0,8}讲话)(?![一-鿿])"
    f"|(?<=[章节编])[至到~-]第?{NUMBER}[章节编]"
)
_HALF_A_WORD = phrase("结(?=合)|机(?=关)|共(?=产)")
_DAY_OF_A_FAULT = phrase(f"(?:{DAY}|{PERIOD})(?:份|那次|那回)?的?$")


def _whole_words(said: Said, span: Span, all_spans: Sequence[Span], known: Sequence[Found]) -> Span:
    """幸|福里社区, 没有谈话|对象签字: what is left over beside it, that the rules take too, and that can be nothing else, is part of it."""
    of_a_fault = span.what is Free.FAULT
    before = _FEW_BEFORE.search(said.text, 0, span.start)
    behind = (_REST_OF_A_FAULT if of_a_fault else _FEW_BEHIND).match(said.text, span.end)
    before, behind = (
        one
        if one and any(other.span.what is span.what and other.span.has(one.start()) for other in known)
        else None
        for one in (before, behind)
    )
    if of_a_fault and re.match(EVENT, said.text[span.start :]):
        before = _DAY_OF_A_FAULT.search(said.text, 0, span.start) or before
    elif span.what is Free.TOPIC:
        before = _MEETING_TALKED_OVER.search(said.text, 0, span.start) or before
        behind = _REST_OF_A_TOPIC.match(said.text, span.end) or behind
        before = _HALF_A_WORD.match(said.text, max(0, span.start - 1)) or before
    start, end = before.start() if before else span.start, behind.end() if behind else span.end
    taken = any(one != span and one.start < end and start < one.end for one in all_spans)
    return span if taken else replace(span, start=start, end=end)


_WHO_WAS_AWAY = phrase(
    f"(?:{NAME}[、和跟]?)+[^，。]{{0,4}}(?:{away.STATUS}|{away.REASON})|(?:{NAME}[、和跟]?)+.?$"
)


def _without_who_was_away(said: Said, span: Span) -> str:
    """Why somebody did not come is in no topic and no place, least of all an illness [privacy 3]."""
    if span.what not in (Free.TOPIC, Free.PLACE):
        return said.text[span.start : span.end]
    who = _WHO_WAS_AWAY.search(said.text[: span.end], span.start)
    end = who.start() if who else span.end
    is_ill = away.reason(said.marks.plain(said.text[span.start : end])) is Reason.ILLNESS
    return "" if is_ill else said.text[span.start : end]


def _joined(found: Sequence[Span]) -> list[Span]:
    """Two topics have something between them."""
    whole: list[Span] = []
    for one in found:
        goes_on = (
            whole and one.what is not Free.FAULT and (whole[-1].what, whole[-1].end) == (one.what, one.start)
        )
        whole.append(replace(whole.pop(), end=one.end) if goes_on else one)
    return whole


_LABELLED_TOPIC = phrase("[，。](?:主题|议题|题目)[是为：]([^，。；、和及 ]{2,12})。?$")


def _is_its_topic(said: Said, known: Found) -> bool:
    """…，议题是研究发展党员: a few words between their label and the end, whatever the weights make of them."""
    labelled = _LABELLED_TOPIC.search(said.words) if known.span.what is Free.TOPIC else None
    is_whole = labelled is not None and labelled[1] == known.words
    return (
        is_whole and _without_who_was_away(said, known.span) == said.text[known.span.start : known.span.end]
    )


def _is_as_good(said: Said, known: Found, span: Span) -> bool:
    if known.span.has(span.start) and _is_its_topic(said, known):
        return True
    if known.span.end == span.end and known.span.start <= span.start:
        return _ITS_VERB.fullmatch(said.marks.plain(said.text[known.span.start : span.start])) is not None
    if known.span.start == span.start and re.fullmatch(NUMBER, said.text[known.span.end : span.end]):
        return span.what is Free.FAULT  # the number of the next
    is_typed = "，" in said.words or "：" in said.words
    called_so = is_typed and re.search(_CALLED_SO.format(re.escape(known.words)), said.words)
    return bool(called_so) and known.span.has(span.start)


def proposed(said: Said, told: Told, by_rules: Sequence[Reading]) -> Iterator[Found]:
    """Where the rules' words stand; they may have left out or mended something in between."""
    for what in HOLDS[told]:
        for words in dict.fromkeys(str(one.slots.get(SLOTS[what], "")) for one in by_rules):
            span = span_of(said, what, re.escape(words)) or span_of(said, what, _first_to_last(words))
            span = span or span_of(said, what, f"我的?{re.escape(words.removeprefix(said.speaker.name))}")
            if words and span is not None:
                yield Found(span, words)


def _first_to_last(words: str) -> str:
    return f"{re.escape(words[:2])}.{{{max(0, len(words) - 8)},}}?{re.escape(words[-2:])}"


def span_of(said: Said, what: Free, pattern: str, near: int = 0) -> Span | None:
    """None where no such words are there, or they begin or end within a mark."""
    starts = [0, *accumulate(len(said.marks.plain(one)) for one in said.text)]
    words = said.marks.plain(said.text)
    found = min(re.finditer(pattern, words), key=lambda one: abs(one.start() - near), default=None)
    if found is None or found.start() not in starts or found.end() not in starts:
        return None
    return Span(what, starts.index(found.start()), starts.index(found.end()))


def words_of(found: Iterable[Found], what: Free) -> list[str]:
    return [one.words for one in found if one.span.what is what]


def from_first_to_last(said: Said, found: Sequence[Found]) -> str:
    """Of a note a word too many does less harm than one too few."""
    if not found:
        return ""
    start, end = found[0].span.start, found[-1].span.end
    rest = _REST_OF_THE_CLAUSE.match(said.text, end) if "，" in said.text[start:end] else None
    if rest is None and len(found) == 1:
        return found[0].words
    return without_numbers(said.plain(_EDGES.sub("", said.text[start : rest.end() if rest else end])))
