"""两个都要; 通知不发了，党课照排: which of the cards that got no yes are wanted, and which are not [decision 106].

A message is a row of references (by place, kind, branch, day or a word of the card) and of verdicts on them.
Whoever names a value that no card has is putting something right or telling something new, and is not read here.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from bot.language.intents import SAID, Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import ANY_MARK, NUMBER, MarkKind, kind_of
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, MOST_UNREAD, A_REST = 60, 10, 2
"""So many characters may be a reason, and so many the rest of a word by which a card is named."""

BOTH = "都要"

_N, _ONE = "[一二三1-3]", "[个条件次项则场张]"
_DO = "发出?去?|送|登?记|登|下达?|办[理妥]?|排|定|批|存|留|保留|预告|确认|通知(?=[了吧，。]|$)|设|弄|搞|报|要"
_NO = (
    f"(?:先|暂时?|暂且|就)?(?:不[用要必]?|别|甭)(?:再|给我)?(?:{_DO}|开)(?![错过到上只落漏])[了啦]?"
    "|不[用要必][了啦]|算了|作[罢废]|免了|取消|删[掉了]|去掉|撤[了掉]|缓一?缓|放一放|先放着|再说|再?核实"
)
_YES = (
    f"别(?:漏|忘|落|丢)[了掉下]*|不要(?:落下|漏掉?|只记{_ONE}?后一?{_ONE})|照(?:常|旧|样|发|排|记|开|办|下)|继续|[Oo][Kk]|可以|没问题|就这么[定办]"
    f"|(?:没有?|忘了?)(?:确认|点|存|记|发|登记?)[上出]?|还悬着|漏了|补[上发登]|(?<![没未])(?:{_DO})(?![课员费言现午周星个错录给我])|^还有(?=[前上刚先之那])"
)
_PLACES = (
    f"(?P<all>(?:(?P<many>[两二三23])(?:{_ONE}|份)|(?P<two>俩)|(?P<three>仨))(?:支部)?(?=[^，。 ]{{0,8}}[，请 ]*(?:都|均|全|一[起块并]))"
    f"|(?<![人员])都|全(?![体到员院]|部党员)部?|统统|(?<=[那这])(?:俩|两{_ONE}))"
    f"|(?P<head>[头前])(?P<few>[两二2]){_ONE}|第(?P<nth>{_N}){_ONE}|(?P<middle>中间|当中)"
    f"|(?P<first>头一?{_ONE}|最(?:开始|早|先|前面)|一开始|先说的)|(?P<last>最后|下一次|后[面头边来]|后一?{_ONE}|后说的|(?:现在)?这一?{_ONE})"
    f"|(?P<earlier>[前上](?:[面头边]|一{_ONE})|先前|之前|原来|早先)|(?P<lately>刚才?说?|方才|刚刚|那一?{_ONE})"
)
_KINDS = {
    "(?:(?:(?<=[的个条则])|(?<=只发))(?:通知|消息)|通知(?=[的那也不就照先可请发还呢别]))(?![大一全])": {
        Intent.NOTIFY
    },
    "问题": {Intent.ADD_FINDING},
    "预告|安排": {Intent.PLAN_MEETING, Intent.PLAN_ITEM},
    "验收": {Intent.VERIFY_ITEM, Intent.RETURN_ITEM},
    "请?假|延期": {Intent.APPROVE, Intent.REFUSE},
    "开过的": {Intent.LOG_MEETING},
    "会议?(?!员)|活动": {Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.LOG_ACTIVITY},
}
_KIND = phrase("|".join(f"({one})" for one in _KINDS))
_PLACE, _VERDICT = phrase(_PLACES), phrase(f"(?P<no>{_NO})|{_YES}")
_GROUP = phrase("第?([一二三四五1-5])党?小?组(?!会)")
_JOINS = phrase("[和跟与及、的那这一个条项则件次给说呢？把也还是就先再请帮我]*")
_PAUSE = phrase("[，。；！？ ]")
_MANNERS = phrase(
    "[，。；！？、： 的了吧啊呀呢哈嗯哦好行对那这一个条项则件次给说把也还是就先再请帮我你您得有和跟上下去都起块并只]"
    "|谢谢|麻烦|劳烦|知道|另外|同时|现在|好像|是不是|差点|不管那些|回到|按我说的|他们|是吧|我看|[均俺哦掉连]|事儿?|就中"
)
_CHANGES = phrase(
    "[改换挪][成为到一]|不对|应该|加[上一]|[写说]上|请假|缺席|没[来到]|到[了齐]|全到|较重|严重|一般|怎么|咋|为什么|为啥|[哪谁几]|多少|什么|啥"
    "|[要用发记]不[要用发记]|如果|要是|的话|撤[回销]|[一样]的|也是|转告|告诉|[：“]|^确认[，。 ]|(?:[明后]天|下周.?|回头|[等待]会儿?)再?[发记办]|就批|[吗么没][，。？]*$|都对|组也|属实|(?<!只)发个?(?:..)?通知|都要通知|没错|再看|[说打]错"
)
_AS_WELL = phrase("也|都|全|还有|一[起块并]|同时|补")
_ONLY = phrase("(?<!不要)只|就[留要]")
_POINTER = phrase("[^，。 ]{0,5}?(?:那一?[个条则次件事]|的事|的(?:通知|问题)?(?:[就也先不呢，。 ]|漏|$))")
_IS_STILL_DUE = phrase("也|还[有是要得]|[前上][面头]|前头|最开始|先前|漏|忘|没(?:有|确认|存)|补")
_IS_ANOTHER = phrase("也|还[有是要得]|一[起块并]|漏|忘")
_SENDS_ALL = phrase("(?<![个条件俩])(?:都|全部?)(?:不?[要用])?发")
_GO_OUT = (Intent.NOTIFY, Intent.ADD_FINDING)
_BOTH = phrase(f"(?:当然|肯定)?(?:[两二2]{_ONE}|俩)?都要[了的吧啊呀哈哦嘛噻撒咯呗。！]*")
_BOTH_AND_A_GRUMBLE = phrase(
    f"(?:{NUMBER}{_ONE}?)?都要[了的吧啊呀]*[，。！ ]+(?:[你咋怎]|为[啥什]|别)[^，。]{{0,8}}[顶挤冲代漏丢没][^，。]{{0,6}}[。？！]?"
)
_BOTH_AMONG_TALK = phrase(
    f"(?:[哎呀哦啊，]|那|这)*(?:[两二2]{_ONE}|俩)[我俺]?都要[了的吧啊呀哈哦嘛噻撒咯呗]*(?:[，。！ ]+(?:都对|都没错|麻烦|谢谢|辛苦)[^，。]{{0,3}})*[。！]?"
)
_POINTS_BACK = phrase("[前上][面头边]|先前|之前|最开始|刚|方才|那一?[个条则俩两]|还是")
_MAY_BE = phrase(
    "都|一[起块并]|全[要发下记]|俩|[前上后头][面头边一]|先前|之前|刚|方才|那一?[个条则]|也[要发记给]|照[常发排]|漏了"
)


@dataclass(frozen=True)
class Unconfirmed:
    """A card: its title and what it would write."""

    title: str
    readings: Sequence[Reading]

    @cached_property
    def words(self) -> str:
        told = (one.slots.get(name, "") for one in self.readings for name in (SAID, "words", "text", "note"))
        return "，".join([self.title, *map(str, told)])

    def has(self, slot: str, value: object) -> bool:
        return any(one.slots.get(slot) == value for one in self.readings)


@dataclass(frozen=True, slots=True)
class Sorted:
    """Places among the cards, the oldest first."""

    wanted: frozenset[int]
    unwanted: frozenset[int]


@dataclass(frozen=True, slots=True)
class _Word:
    """A verdict, or a reference to `cards`; one that is `vague` gives way to any other beside it.

    One that is `loose` only stands somewhere among their words.
    """

    start: int
    end: int
    cards: frozenset[int] = frozenset()
    verdict: bool | None = None
    vague: bool = False
    loose: bool = False


def may_sort(words: str) -> bool:
    """A first look at what sounds like a question, before it is known whether there are such cards."""
    return (
        len(words) <= LONGEST
        and bool(_MAY_BE.search(words) and _VERDICT.search(words))
        and not _CHANGES.search(words)
    )


def points_back(words: str) -> bool:
    return _POINTS_BACK.search(words) is not None


def sorted_out(said: Said, cards: Sequence[Unconfirmed], *, last_waits: bool) -> Sorted | None:
    """None where the words are not of these cards, or say more than yes and no of them."""
    words = said.words
    wants_both = _BOTH_AND_A_GRUMBLE.fullmatch(said.text) or _BOTH_AMONG_TALK.fullmatch(words)
    if last_waits and len(cards) > 1 and wants_both:
        return Sorted(frozenset(range(len(cards))[-2:]), frozenset())
    if len(words) > LONGEST or _CHANGES.search(words) or not _VERDICT.search(words):
        return None
    if words.rstrip("。！") == BOTH and last_waits:
        return Sorted(frozenset(range(len(cards))[-2:]), frozenset())  # as he was told to say
    marked = _by_their_marks(said, cards)
    found = list(_scanned(words, marked, cards, last_waits=last_waits)) if marked is not None else []
    if not any(one.cards for one in found) or any(one.verdict is None and not one.cards for one in found):
        return None
    verdicts = _verdicts(words, found, len(cards) - 1 if last_waits else None)
    is_of_each = len(verdicts) > 1 and len({one.cards for one in found if len(one.cards) == 1}) > 1
    is_plain = (is_of_each or _is_all_that_is_said(words, found)) and all(
        _points(words, one) for one in found
    )
    if not verdicts or not is_plain:
        return None
    if _SENDS_ALL.search(words) and any(one.readings[0].intent not in _GO_OUT for one in cards):
        return None  # to all of them, of the one notice
    if not last_waits and not (all(verdicts.values()) and _names_one(words, found)):
        return None  # it may be of what he has just confirmed
    wanted = {at for at, is_wanted in verdicts.items() if is_wanted}
    others = set(range(len(cards))) - verdicts.keys()
    if wanted and _ONLY.search(words):
        return Sorted(frozenset(wanted), frozenset(range(len(cards))) - wanted)
    if wanted and last_waits and len(cards) - 1 in others and _AS_WELL.search(words):
        wanted.add(len(cards) - 1)
    return Sorted(frozenset(wanted), frozenset(verdicts.keys() - wanted))


def _is_all_that_is_said(words: str, found: Sequence[_Word]) -> bool:
    """But for a reason, which stands in a clause of its own or behind a verdict that has ended."""
    unread = 0
    for one, other in zip((None, *found), (*found, None), strict=True):
        start, end = one.end if one else 0, other.start if other else len(words)
        clauses = [_MANNERS.sub("", each) for each in _PAUSE.split(words[start:end])]
        unread += sum(map(len, clauses))
        has_ended = (
            one is not None
            and one.verdict is not None
            and re.search("[了吧啊啦]", words[start - 1 : start + 1])
        )
        behind = 0 if one is None or one.verdict is not None else A_REST
        is_a_reason = has_ended and (other is None or other.verdict is None or clauses[1:])
        if one is not None and not is_a_reason and len(clauses[0]) > behind:
            return False
        if other is not None and (one is None or clauses[1:]) and len(clauses[-1]) > A_REST:
            return False
    return unread <= MOST_UNREAD


def _points(words: str, one: _Word) -> bool:
    """刘洋不用发 is of a notice, 刘洋那条不用发 of the card that has his name."""
    return not one.loose or _POINTER.match(words, one.end) is not None


def _names_one(words: str, found: Sequence[_Word]) -> bool:
    is_named = any(one.cards and not one.vague for one in found) and _IS_STILL_DUE.search(words)
    return bool(is_named or _BOTH.fullmatch(words))


# ---------------------------------------------------------------------- which cards


def _by_their_marks(said: Said, cards: Sequence[Unconfirmed]) -> dict[int, _Word] | None:
    """By where they begin in the words; None where one is on no card."""
    found = {}
    for mark in ANY_MARK.finditer(said.text):
        if kind_of(mark[0]) is MarkKind.NUMBER:
            continue
        start, plain = len(said.marks.plain(said.text[: mark.start()])), said.marks.plain(mark[0])
        if _PLACE.fullmatch(plain):
            continue
        those = frozenset(at for at, one in enumerate(cards) if _is_its_own(one, said, mark[0]))
        is_loose = not those or (
            kind_of(mark[0]) is MarkKind.BRANCH and cards[-1].readings[0].intent is Intent.NOTIFY
        )
        those = those or frozenset(
            at for at, one in enumerate(cards) if plain.partition("那")[0] in one.words
        )
        if not those:
            return None
        found[start] = _Word(start, start + len(plain), those, loose=is_loose and "那" not in plain)
    return found


def _is_its_own(card: Unconfirmed, said: Said, mark: str) -> bool:
    """Its branch, its kind of meeting or its day."""
    value = said.marks.value(mark)
    match kind_of(mark):
        case MarkKind.BRANCH:
            return card.has("branch", value)
        case MarkKind.EVENT:
            return value.event is not None and card.has("event", value.event.value)
        case MarkKind.DAY:
            days = (value.on(said.today, tense, said.calendar) for tense in Tense)
            return any(card.has("date", day.isoformat()) for day in days if isinstance(day, date))
        case _:
            return False


def _scanned(
    words: str, marked: dict[int, _Word], cards: Sequence[Unconfirmed], *, last_waits: bool
) -> Iterator[_Word]:
    at = 0
    while at < len(words):
        one = marked.get(at) or _word_at(words, at, cards, last_waits=last_waits)
        at = one.end if one is not None else at + 1
        if one is not None:
            yield one


def _word_at(words: str, at: int, cards: Sequence[Unconfirmed], *, last_waits: bool) -> _Word | None:
    def those(fits: Iterator[object]) -> frozenset[int]:
        return frozenset(place for place, one in enumerate(fits) if one)

    if place := _PLACE.match(words, at):
        is_vague = place["lately"] or place["earlier"] or place[0].startswith("这") or place["all"]
        return _Word(at, place.end(), _at(place, cards, last_waits=last_waits), vague=bool(is_vague))
    if group := _GROUP.match(words, at):
        return _Word(at, group.end(), those(one.has("group", small(group[1])) for one in cards))
    if kind := _KIND.match(words, at):
        intents = list(_KINDS.values())[(kind.lastindex or 1) - 1]
        if of_that_kind := those(one.readings[0].intent in intents for one in cards):
            return _Word(at, kind.end(), of_that_kind, vague=len(of_that_kind) > 1)
    if verdict := _VERDICT.match(words, at):
        return _Word(at, verdict.end(), verdict=not verdict["no"])
    pair = words[at : at + 2]
    is_a_word = re.fullmatch("[\u4e00-\u9fff]{2}", pair) and not _MANNERS.search(pair) and pair != "支部"
    with_it = those(pair in one.words for one in cards) if is_a_word else frozenset()
    return _Word(at, at + 2, with_it, loose=True) if len(with_it) == 1 else None


def _at(place: re.Match[str], cards: Sequence[Unconfirmed], *, last_waits: bool) -> frozenset[int]:
    """Nothing where the words may count the rows of the card that waits."""
    count = len(cards)
    every, has_rows = range(count), last_waits and len(cards[-1].readings) > 1
    if place["all"]:
        many = small(place["many"]) if place["many"] else 2 if place["two"] else 3 if place["three"] else None
        if count > 1 and (has_rows or re.match(".?(?:没问题|可以)", place.string[place.end() :])):
            return frozenset()
        return frozenset(every[-many:] if many and many <= count else every if has_rows or not many else ())
    if place["lately"] or place[0] in ("上面", "上边"):
        is_another = last_waits and count > 1 and _IS_ANOTHER.search(place.string)
        return frozenset(every[-2:-1] if is_another else every[-1:])
    if place["last"] and place[0].startswith(("这", "现")):
        return frozenset(every[-1:] if last_waits else ())
    if has_rows and (count > 1 or not place["earlier"]):
        return frozenset(every[:-1] if place[0] in ("先前", "之前") or place[0][-1] in "面头边" else ()) - {
            count - 1
        }
    if place["earlier"] or place["first"]:
        earlier = every[:-1] if last_waits and count > 1 else every
        return frozenset(earlier[:1] if place["first"] else earlier[-1:])
    return frozenset(_counted_off(place, every) if count > 1 else ())


def _counted_off(place: re.Match[str], every: range) -> range:
    if place["head"]:
        return every[:2]
    if place["middle"]:
        return every[1:-1] if len(every) == 3 else range(0)
    nth = small(place["nth"]) if place["nth"] else len(every)
    return every[nth - 1 : nth]


# ---------------------------------------------------------------------- what becomes of them


def _verdicts(words: str, found: Sequence[_Word], waiting: int | None) -> dict[int, bool]:
    """Each of the references before it, else of those right behind it, else of the last. Nothing where two differ."""
    told: dict[int, bool] = {}
    runs = _runs(words, found)
    subject: frozenset[int] = frozenset()
    used: set[int] = set()
    for at, run in enumerate(runs):
        if run[0].verdict is None:
            continue
        before = at > 0 and runs[at - 1][0].verdict is None and at - 1 not in used
        behind = (
            at + 1 < len(runs) and runs[at + 1][0].verdict is None and _takes(words, run[0], runs[at + 1][0])
        )
        is_near = before and not _PAUSE.search(words, runs[at - 1][-1].end, run[0].start)
        if behind and not is_near:
            subject = _meant(runs[at + 1])
            used.add(at + 1)
        elif before:
            subject = _meant(runs[at - 1])
            used.add(at - 1)
        elif not subject and waiting is not None:
            subject = frozenset({waiting})
        elif not run[0].verdict and all(told.get(one) for one in subject):
            return {}
        else:
            continue
        if not subject or any(told.setdefault(one, run[0].verdict) != run[0].verdict for one in subject):
            return {}
    if (
        runs[-1][0].verdict is None
        and len(runs) - 1 not in used
        and "还有" in words[runs[-2][-1].end if runs[1:] else 0 :]
    ):
        told |= dict.fromkeys(_meant(runs[-1]), True)
    return told


def _runs(words: str, found: Sequence[_Word]) -> list[list[_Word]]:
    """References that stand together, and each verdict for itself."""
    runs: list[list[_Word]] = []
    for one in found:
        last = runs[-1][-1] if runs else None
        goes_on = last is not None and last.verdict is None and one.verdict is None
        if (
            goes_on
            and last is not None
            and (one.vague or not _PAUSE.search(words, last.end, one.start))
            and _is_beside(words, last, one)
        ):
            runs[-1].append(one)
        else:
            runs.append([one])
    return runs


def _is_beside(words: str, one: _Word, other: _Word) -> bool:
    """Two that name different cards stand together only with an 和 between them."""
    between = words[one.end : other.start]
    differ = not (one.vague or other.vague) and one.cards.isdisjoint(other.cards)
    return bool(re.search("[和跟与及、]", between) or not differ) and len(_JOINS.sub("", between)) <= 2


def _takes(words: str, verdict: _Word, reference: _Word) -> bool:
    """只要第一个: the verb stands before what it is said of."""
    return (
        not words[verdict.start : verdict.end].endswith(("了", "啦"))
        and reference.start - verdict.end <= 1
        and not (re.search("[，。；！？ 了吧]", words[verdict.end : reference.start]))
    )


def _meant(run: Sequence[_Word]) -> frozenset[int]:
    """前面那个党课 is the lecture, 一组的通知 one notice, 党课和通知 both."""
    named = [one.cards for one in run if not one.vague]
    if not named:
        return max((one.cards for one in run), key=len)
    return frozenset.intersection(*named) or frozenset.union(*named)
