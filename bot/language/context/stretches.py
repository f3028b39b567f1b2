"""电视机过，签到表退，没补: a message in pieces, each with what it names, and what is ruled in a run of them [decision 46]."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import pairwise

from bot.language.context.naming import Naming, Sort, Thing
from bot.language.context.verdicts import Verdict, gives_time, is_still_open, is_withheld, verdict
from bot.language.marking.marks import NAME
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SHORTEST, LONGEST, MOST = 7, 110, 9
"""Between these lengths, and in so many pieces, a message may be about several things; beyond them it is a document."""

_PAUSES = "，。；！？~ "
_PAUSE = phrase(f"[{_PAUSES}]+")
_LEAD_IN = "另外|顺[便带手道]|捎带|然后|完了|对了|再就是|再一个|再有|还有|至于|仲有"
_DICTATED = phrase(
    f"(?<=[^{_PAUSES}]{{4}})(?=另外|顺便|然后|再就是|再一个|(?<![的是，])台账(?:档案)?[就给打她他们]*[\\d零一二][.点块])"
)
_LEADS_IN = phrase(
    f"^(?:[哦啊嗯哎那]|{_LEAD_IN}|你?再(?=[给帮跟替看查发把告说报提催])|(?:麻烦)?你(?=[给帮]我))+(?:个事儿?|就是)?"
)
_GOES_ON = phrase(f"^[哦啊嗯哎]*(?:{_LEAD_IN}|你?再|也|还|又)|^.{{0,8}}[也又]")
_ONLY_JOINS = phrase("(?:[、和跟与及的]|还有|那[个条]|[本表簿]儿?|这?边|[他她]们)*")


@dataclass(frozen=True, slots=True)
class Snippet:
    """`words` end with their pause; `names` count from their beginning. `subject` is the branch last spoken of."""

    words: str
    names: tuple[Naming, ...]
    subject: str
    after_a_stop: bool

    @property
    def things(self) -> list[Thing]:
        """Words of a problem, said of another branch, are not of that problem."""
        named = dict.fromkeys(one.thing for one in self.names if one.thing is not None)
        return [one for one in named if not (self.branches and one.branch) or one.branch in self.branches]

    @property
    def branches(self) -> list[str]:
        return list(dict.fromkeys(one.branch for one in self.names if one.branch))

    @property
    def goes_on(self) -> bool:
        """Whether it is led in as something more."""
        return self.after_a_stop or _GOES_ON.match(self.words) is not None

    @property
    def is_led_in(self) -> bool:
        return _LEADS_IN.match(self.words) is not None

    def spelled_out(self) -> str:
        """With each branch by its name, and without what leads in."""
        words = self.words
        for one in reversed([one for one in self.names if one.branch]):
            words = words[: one.start] + one.branch + words[one.end :]
        return _LEADS_IN.sub("", words).lstrip(_PAUSES)

    def bare(self, instead: str = "，") -> str:
        """Without the words that tell which thing is meant."""
        words, spans = self.words, {(one.start, one.end) for one in self.names if one.thing in self.things}
        for start, end in sorted(spans, reverse=True):
            if ruled_in(words[min(spans)[1] : start]) is not Verdict.NO:  # behind a no it is the reason
                words = f"{words[:start]}\0{words[end:]}"
        return _WHICH.sub(instead, _LEADS_IN.sub("", words))


_WHICH = phrase(
    "(?:[缺没]|主持人)*\0(?:[\0、和跟]|[本表簿]儿?|[这那][个条头项边张]|的?(?:问题|事[情儿]?)|[他她]们|书记|的)*"
)


def pieces(words: str, names: Sequence[Naming]) -> list[Snippet]:
    """Cut at pauses, and where somebody who dictates turns to something else."""
    cuts = {0, len(words), *(one.end() for one in _PAUSE.finditer(words))}
    cuts |= {one.start() for one in _DICTATED.finditer(words)}
    cuts |= set(_turns(words, names, cuts))
    found: list[Snippet] = []
    subject = ""
    for start, end in pairwise(sorted(cuts)):
        within = tuple(
            Naming(one.start - start, one.end - start, one.thing, one.branch)
            for one in names
            if start <= one.start < end
        )
        piece = Snippet(words[start:end], within, subject, words[:start].endswith(tuple("。；！？")))
        subject = (
            next(iter([*reversed(piece.branches), *(one.branch for one in piece.things)]), "") or subject
        )
        found.append(piece)
    return found


_BEFORE_WHOM = phrase("的?(?:请?假)?不?(?:同意|批准?|准|通过|驳回|退回)")


def _turns(words: str, names: Sequence[Naming], cuts: set[int]) -> Iterator[int]:
    for before, one in pairwise(sorted(names, key=lambda one: one.start)):
        between = words[before.end : one.start]
        if any(before.start < cut <= one.start for cut in cuts) or _ONLY_JOINS.fullmatch(between):
            continue
        of_it = one.thing is not None and before.branch and one.thing.branch != before.branch
        two_things = before.thing is not None and one.thing is not None and before.thing != one.thing
        begins = max(cut for cut in cuts if cut <= before.start)
        if (
            two_things
            and _BEFORE_WHOM.fullmatch(between)
            and _BEFORE_WHOM.fullmatch(words[begins : before.start])
        ):
            yield before.end  # 同意张明不同意李婧: each word stands before whom it is of
        elif ((two_things and ruled_in(between)) or _subject(before) != _subject(one)) and (
            not of_it or ruled_in(between)
        ):
            yield one.start


def _subject(one: Naming) -> str:
    return one.branch if one.thing is None else one.thing.branch or one.thing.key


def joined(run: Sequence[Snippet]) -> str:
    return "".join(one.spelled_out() for one in run).strip("，。；！~ ")


# ---------------------------------------------------------------------- the others, all of them

_THE_REST = phrase("其[余他它]|剩[下余]|余下|另[一外]?[一两俩]?[个条张位家]|另外[的那]|别的")
_SO_MANY = phrase(
    "(?<![周期拜第])(?:[这那]?([两俩仨]|[三四五2-5](?=[个条张位家项人份]))[个条张位家项人份]?|[这那]几[个条张位])(?![天周号月日点分])"
)
_ALIKE = phrase("都|一律|统统|通通|全部?|一起|一块|一并|统一|谁也")
_SORTS = {Sort.LEAVE: phrase("假"), Sort.EXTENSION: phrase("延|宽限"), Sort.OBJECTION: phrase("异议|申诉")}


_ONLY_THE_REST = phrase("^(?:其[余他它]|剩[下余]|余下|别)的(?:问题)?")


def without_the_rest(words: str) -> str:
    """其余的月底前完成: these words tell which are meant, and are no measure."""
    return _ONLY_THE_REST.sub("", words)


def meant_by(
    run: Sequence[Snippet], whole: Sequence[Snippet], things: Sequence[Thing], on: date | None
) -> list[Thing]:
    """What its first piece names; or the others than those named; or so many as there are, `on` that day."""
    first, words = run[0], "".join(one.words for one in run)
    if first.things:
        of_his = _of_the_sort(words, _of_the_sort(first.words, first.things))
        return of_his if _one_person(first) else first.things
    named = list(dict.fromkeys(thing for one in whole for thing in one.things))
    alike = [one for one in things if not named or one.sort in {each.sort for each in named}]
    many = _SO_MANY.search(first.words)
    if _THE_REST.search(first.words) and named:
        rest = [one for one in alike if one not in named]
        meant = _of_the_sort(first.words, rest if many or "全" in first.words else _beside(named, rest))
        meant = [one for one in meant if on is None or one.day in (None, on)]
        return meant if len(meant) == 1 or "另" not in first.words or many else []
    if many is None or not _ALIKE.search(words):
        return []
    count = small(many[1].replace("俩", "两").replace("仨", "三")) if many[1] else 0
    meant = [one for one in named if any(one in each.things for each in whole[: whole.index(first)])]
    meant = meant or [
        one
        for one in _of_the_sort(words, things)
        if one not in named and (on is None or one.day in (None, on))
    ]
    return meant if count in (0, len(meant)) and len({one.sort for one in meant}) == 1 else []


def _one_person(piece: Snippet) -> bool:
    """He has asked for leave, and for more time."""
    return len({(one.start, one.end) for one in piece.names if one.thing}) < len(piece.things)


def _of_the_sort(words: str, things: Sequence[Thing]) -> list[Thing]:
    sorts = {sort for sort, its_word in _SORTS.items() if its_word.search(words)}
    sorts = sorts or ({Sort.LEAVE, Sort.EXTENSION} if _IS_GRANTED.search(words) else set())
    return [one for one in things if one.sort in sorts] or list(things)


_IS_GRANTED = phrase("[批准]|同意")
"""What was handed in is passed, and not granted."""
_ALL_BUT = phrase(
    "(?:除[了掉去开]?[^，。 ]+?|[^，。 ]+?[以之除]外的?)[， ]?(?:(?:其[他它余]|别|剩[下余])的?[都全]?|[都全])部?(?P<ruled>[^，。 ]{1,6})。?"
)


_BUT_BEHIND = phrase(
    f"(?P<ruled>(?:都|全部)[^，。 ]{{1,4}})[， ]就?(?P<who>{NAME})的?(?:除外|再说|先放.?放|先不.{{1,2}}|不行)[了吧。]*"
)


def but_first(said: Said) -> str:
    """都同意，张明除外 is 除了张明都同意; empty for anything else."""
    found = _BUT_BEHIND.fullmatch(said.text)
    return said.marks.plain(f"除了{found['who']}{found['ruled']}") if found else ""


def all_but(words: str, names: Sequence[Naming], things: Sequence[Thing]) -> tuple[list[Thing], str] | None:
    """除了5号都通过: the others of its sort, and what is said of them."""
    found = _ALL_BUT.fullmatch(words)
    named = _of_the_sort(words, [one.thing for one in names if one.thing is not None])
    if found is None or not named or ruled_in(words[: found.start("ruled")]) is not None:
        return None
    sorts = {one.sort for one in named}
    return _beside(named, [one for one in things if one.sort in sorts and one not in named]), found["ruled"]


def _beside(named: Sequence[Thing], others: Sequence[Thing]) -> list[Thing]:
    """2号退回，其余通过: the rest of that branch's problems, where it has others."""
    theirs = [one for one in others if one.branch and one.branch in {each.branch for each in named}]
    return theirs or list(others)


# ---------------------------------------------------------------------- what is ruled

_PUT_OFF = phrase(
    "先(?:[搁放晾压等]|[别不](?:动|管|急))|先莫动|再(?:[说讲定议看]|想想|问问)|没顾上|回头|等我"
)
_BLUNT = (
    (
        Verdict.NO,
        phrase(
            "[不莫别甭勿](?:能|予|给|得|要)?(?:[批准延缓成中]|同意|赞成|答应|(?<=不)给(?=了?$|了?[，。；])|过(?![^，。了])|行(?!不))|不可以|否[了掉决]|(?<![反辩批斑])驳(?![斥倒])|(?<![早辞清])退(?![休役伍])"
        ),
    ),
    (
        Verdict.YES,
        phrase(
            "(?<![没未待谁标])(?:准(?![时备确])|批(?![评发次注]|没))|放行|给过|算[他她]?们?过|没(?:有|啥)?(?:意见|事儿?)|可以|OK|ok|要得|照办|延就延|没得(?:意见|问题)"
            "|(?:^|[，。 也都就给])[过行中成](?:了|吧|啦)*(?=$|[，。； ])|[按照][他她]们?(?:报|说|申请)的|依[他她]|得给"
        ),
    ),
)
_AS_BEFORE = phrase("也(?:是|一样|这样|照办)|一样|同样|照此|一起|一并")


_SENT_BACK = phrase("^(?!.*(?:[吗么呢？]|能不能|要不要|怎么|咋)).*[打退]回去")
"""哪能后补，打回去 asks nothing."""


def ruled_in(words: str) -> Verdict | None:
    return next((found for found, its_words in _BLUNT if its_words.search(words)), None)


def points_elsewhere(run: Sequence[Snippet]) -> bool:
    """李婧的同意，另一张不同意, where it is not known which the other is: that no is not of her."""
    return any(_THE_REST.match(one.words) for one in run[1:])


def ruling(said: Said) -> Verdict | None:
    """Of words from which it is known what they are about, and which are shown before anything is written."""
    if said.asks and not _SENT_BACK.search(said.words):
        return None
    if is_still_open(said.words):
        return Verdict.LATER
    plainly, bluntly = verdict(said), ruled_in(said.words)
    if Verdict.NO in (plainly, bluntly) and not (bluntly is Verdict.YES and gives_time(said)):
        return Verdict.NO
    if gives_time(said):
        return Verdict.YES
    if (_PUT_OFF.search(said.words) or is_withheld(said.words)) and plainly is not Verdict.YES:
        return Verdict.LATER
    return Verdict.YES if Verdict.YES in (plainly, bluntly) else None


def is_as_before(words: str) -> bool:
    return _AS_BEFORE.search(words) is not None


_NO_REASON = phrase(
    "(?:也|都|就|先|那|还是|给我?|[他她]们?|这?[俩两][个条]?|除了|一律|回去?|打|退|驳|不[行成中准延缓批]|不同意|不答应|延期|申请|一个原因|理由写?是?|[了吧啊的掉])+"
)
_RULED_FIRST = phrase(
    "^(?:也|都|就|先|给我)*(?:(?:退|打|驳)回去?|退了?吧?|不[行成中])(?:给他|了|吧)*|^(?:理由|原因)(?:就?写|是)"
)


def why(words: str) -> str:
    """What is said beside a no."""
    clauses = (_RULED_FIRST.sub("", one) for one in re.split(f"[{_PAUSES}]", words))
    return "，".join(one for one in clauses if len(one) > 1 and not _NO_REASON.fullmatch(one))
