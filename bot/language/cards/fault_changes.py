"""不是四支部是十四支部; 党旗那个不要了; 再加一条…: faults are put right, on their card or once they are issued [decision 107].

The words are a row of references to faults, of new values, and of orders to drop or to keep. What stands between them
may be a reason or manners, but not much, and nothing that tells of another matter.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from bot.language.intents import Reading, Values
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.numbers import CHINESE
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.fault_sheet import faults_of
from bot.language.slots.fault_words import BY_THEN, DEFECT, GRADE, ROWS, WHEN, rows_at, term_in
from bot.language.slots.findings import SAME_TERM, severity_of
from bot.language.slots.terms import AT_ONCE
from bot.language.text.likeness import likest_of, share_in

LONGEST, MOST_UNREAD = 70, 12
_TERMS = ("days", "due_on", AT_ONCE)

_VALUE = f"(?:{BRANCH}|{NUMBER}|{GRADE}|{WHEN})"
_TO = "(?:[改换调放推延给定提升降宽缓](?:整|宽|正)?[成为到至]?|更正为?|应该?当?[是为算]|[是算按])"
_TOKEN = phrase(
    f"(?P<denied>(?:不是|不至于|算不上|不能?[算按]很?|没有?那么){_VALUE}的?|(?:{LENGTH}|{DAY}|时间)太[紧短长急松]了?|(?:期限|时间|程度)还是{_VALUE})"
    f"|(?P<stays>不用?[变动改]|照旧|保留|留着|仍然?有效)"
    "|(?P<drop>不(?:要|用|必)?[记写下发算]了|不[要用]了|[去拿删划撤][掉除]|删了?|撤[销回了]|作废|不属实)"
    f"|(?P<only>只[留要记发下]|就留)|(?P<row>{ROWS})|(?P<every>(?:{NUMBER}[条个项]?)?(?:[都均]|全部))"
    f"|(?P<also>{BRANCH}(?:[、和跟]{BRANCH})*)(?:也(?:是?一样|是|有|存在)|同上|同样)(?:这[个些]?|同样的?|一样的)?(?:情况|问题|毛病)?(?=$|[，。 吧的请]$|[，。 请]|一[起块并]|照样|给他)"
    f"|(?P<branch>{BRANCH})|(?<=[是改为成])(?P<bare>{NUMBER}|[{CHINESE}]{{1,3}})(?=$|[，。 吧的啊])|(?P<grade>{GRADE})|(?P<when>{WHEN})(?P<by>{BY_THEN})?"
)
_ONE_MORE = phrase(
    f"(?:[，。 哦]|等等|等下|对了|且慢|稍等|麻烦|同一个支部|同{NUMBER}个(?:支部)?|同{BRANCH}|他们|我)*"
    f"(?:(?:再|另外?|还要?)?(?:加上?|补充?|[+＋]|[漏落]说?了)(?:(?:{NUMBER}|一)?[条个项](?:问题)?)|(?:还|另外还?)有(?:{NUMBER}|一)?[条个项](?:问题)?|补充(?=：{NUMBER}))"
    "[啊哈，：。 ]*(?P<fault>(?!支部).{4,}?)"
    f"(?:[，。 ]?(?:也是他们的|也?麻烦记上|(?:{NUMBER}[条个项])?请?一[并起块]儿?(?:下达?|登记|记上?)|(?P<same>{SAME_TERM}|期限[与和跟]上一?条(?:相同|一样))))*[。吧]*"
)
_OF_SOMETHING_ELSE = phrase(
    f"{NAME}|申请|延期|验收|销号|通过|退回|异议|签收|催|提醒|通知|告诉|转告|扣|{NUMBER}分|[几哪谁啥]|多少|什么|怎么|为什么|是不是|如果|要是|的话"
    "|(?:别|不[用要能必该]?)再?(?:[改换定提降][成为到]|[删撤去拿划])|[能会]改[完好]|想改|除了|(?:其[他它余]|别的)(?!的?都?(?:不用?[变动改]|照旧))|再去|[上下]午改|[挺很太]严?重|也有问题|改天|[合分拆][成开并为]|[说写]反|描述|内容|[写记]成|“|立行立改|指标|[A-E][0-9]|查完|[早晚]点"
)
_MANNERS = phrase(
    f"{_TO}|期限|时间|日期|程度|太[紧短]|不至于|支部|问题|整改|刚[才刚]?|方才|下达?的|这[个条项]?|那[个条项]?|一[下并起条项]|他们|不好意思|对不起|抱歉|不对|[打说发写记弄搞整看下]?错了?"
    "|麻烦|谢谢|有误|这种情[况形]|照样|登记|记上|还有|别的|其[他余它中]|[，。；：！？、 的了吧啊呀哈嗯哦哎呢把请给就也还得我你您先来能吗和]"
)
_IS_WRONG = phrase("错|不对|不是|有误|应[该当为]|[改换]|更正|岔|嘴快|[条项个]是")
_PUTS_RIGHT = phrase(
    "错了|[打说发写记弄搞整看下]错|不对|不是|有误|应[该当为]|(?<![整前内涂])改(?![好完正])|更正|岔|[放给推延调宽缓提降][宽整]?[到成为至]|期限"
    "|[撤删]|[去拿划]掉|不[要用记]|只[留要记发下]|作废|不属实|也是|也有|同上|一样|[那这][条个项]|太紧"
)
_NAMES_ONE = phrase(f"(?:(?P<branch>{BRANCH})|(?P<matter>[^，。； ]{{2,4}}))的?那一?[条个项]")
_MOVES_TO = phrase("(?:[是为成到改给]|错了?[，。 ]?|不对[，。 ]?|^)$")
_ENDS_THERE = phrase("的?[吧啊]?(?:$|[，。 ])")
_IS_TO_STAY = phrase(f"(?:别|不[用要能])再?[改定算][成为]?{GRADE}[了啊吧。]*")
_THAT = phrase("的?(?:[那这]一?[条个项]|一项|的(?=[，不留]))")
_MAY_BE = phrase("错|有误|不是|[改删撤]|期限|[加补]一?[条个项]|也是|也有|同上|不要了|漏")


@dataclass(frozen=True, slots=True)
class Changed:
    """For each fault what it has become, None where it goes; and those that come to them."""

    rows: tuple[Reading | None, ...]
    more: tuple[Reading, ...] = ()


@dataclass(slots=True)
class _Changing:
    rows: list[Reading | None]
    more: list[Reading] = field(default_factory=list)
    subject: frozenset[int] = frozenset()
    is_used: bool = True
    waits: str = ""
    """An order that has come before the faults that it is of."""
    kept: set[int] = field(default_factory=set)


def may_change_one(words: str) -> bool:
    """A first look at what sounds like a question."""
    return len(words) <= LONGEST and _MAY_BE.search(words) is not None


def is_to_stay(said: Said) -> bool:
    """别改成严重"""
    return _IS_TO_STAY.fullmatch(said.words) is not None


def changed(said: Said, rows: Sequence[Reading], numbers: Mapping[str, int] | None = None) -> Changed | None:
    """None where the words say anything else, or change nothing.

    Args:
        numbers: the places of those that have been issued, by their numbers.
    """
    said = said.aside()
    if len(said.words) > LONGEST:
        return None
    if more := _ONE_MORE.fullmatch(said.text):
        return _with_one_more(said, more, rows, as_the_last=not numbers or bool(more["same"]))
    is_a_question = said.words.rstrip("。").endswith(("吗", "？", "么", "没")) and "能" not in said.words
    if is_a_question or _OF_SOMETHING_ELSE.search(said.text):
        return None
    if _is_of_another_problem(said, rows):
        return None
    sheet, unread = _Changing([*rows]), ""
    for between, token in _tokens(said.text):
        unread += between + "，"
        _by_its_matter(said, between, token, rows, sheet)
        if token is not None and _has_another_subject(said, between, token, rows):
            return None
        if token is not None and not _take(said, token, rows, numbers or {}, sheet):
            return None
    if sheet.kept:
        sheet.rows = [one if at in sheet.kept else None for at, one in enumerate(sheet.rows)]
    is_as_before = sheet.rows == [*rows] and not sheet.more
    if is_as_before or sheet.waits or not _tells_no_more(said, unread, rows, sheet, is_out=bool(numbers)):
        return None
    return Changed(tuple(sheet.rows), tuple(sheet.more))


def _with_one_more(
    said: Said, more: re.Match[str], rows: Sequence[Reading], *, as_the_last: bool
) -> Changed | None:
    last = rows[-1]
    faults = [] if said.first(BRANCH) else faults_of(said.part(more["fault"]), str(last.slots["branch"]))
    term = {name: last.slots[name] for name in _TERMS if name in last.slots and as_the_last}
    added = (_with(one, term) if one.slots.keys().isdisjoint(_TERMS) else one for one in faults)
    return Changed(tuple(rows), tuple(added)) if faults else None


def _tokens(text: str) -> Iterator[tuple[str, re.Match[str] | None]]:
    """Each with the words before it; and the words behind the last."""
    at = 0
    for one in _TOKEN.finditer(text):
        yield text[at : one.start()], one
        at = one.end()
    yield text[at:], None


def _tells_no_more(
    said: Said, unread: str, rows: Sequence[Reading], sheet: _Changing, *, is_out: bool
) -> bool:
    """A fault that is not on the card is one more, and no reason for a change."""
    told = "，".join(str(one.slots.get("text", "")) for one in rows)
    rest = _MANNERS.sub("", unread)
    is_news = any(said.marks.plain(one) not in told for one in re.findall(EVENT, rest))
    defects = [one[0] for one in DEFECT.finditer(said.marks.plain(rest)) if one[0] not in told]
    is_moved = any(
        now and now.slots.get("branch") != was.slots.get("branch")
        for now, was in zip(sheet.rows, rows, strict=True)
    )
    is_astray = (is_moved or sheet.more) and DEFECT.search(said.marks.plain(rest))
    if is_moved and not _IS_WRONG.search(said.words):
        return False
    puts_right = _PUTS_RIGHT.search(said.words) is not None
    most = MOST_UNREAD if puts_right else 1
    return (
        (puts_right or not is_out)
        and not (is_news or defects or is_astray)
        and len(said.marks.plain(rest)) <= most
    )


# ---------------------------------------------------------------------- which faults


def _is_of_another_problem(said: Said, rows: Sequence[Reading]) -> bool:
    """电视机那条, 七支部那条, where none of these is such."""
    branches = {one.slots.get("branch") for one in rows}
    return any(
        said.marks.value(found["branch"]) not in branches
        if found["branch"]
        else _is_foreign(said, found["matter"], rows)
        for found in _NAMES_ONE.finditer(said.text)
    )


def _has_another_subject(said: Said, before: str, token: re.Match[str], rows: Sequence[Reading]) -> bool:
    """检查改到下周一"""
    return bool(token["when"] or token["grade"]) and _is_foreign(
        said, re.split("[，。； ]", before)[-1], rows
    )


def _is_foreign(said: Said, text: str, rows: Sequence[Reading]) -> bool:
    words = said.marks.plain(_MANNERS.sub("", text))
    return len(words) > 1 and not any(share_in(words, str(one.slots.get("text", ""))) for one in rows)


def _by_its_matter(
    said: Said, words: str, token: re.Match[str] | None, rows: Sequence[Reading], sheet: _Changing
) -> None:
    """党旗那个; 考勤的留着: the last words that tell one fault from the others."""
    texts = [str(one.slots.get("text", "")) for one in rows]
    if len(rows) < 2 or (not sheet.is_used and not re.search("[，。； ]", words)):
        return
    for clause in reversed(re.split("[，。； ]", said.marks.plain(words))):
        fits = likest_of(clause, texts)
        if fits.count(True) == 1 and (token is not None or sheet.waits):
            _refer(sheet, frozenset({fits.index(True)}), joins=False)
            return


def _refer(sheet: _Changing, those: frozenset[int], *, joins: bool) -> None:
    sheet.subject = those | sheet.subject if joins else those
    sheet.is_used = False
    if sheet.waits == "only" or (joins and sheet.kept):
        sheet.kept |= those
    elif sheet.waits == "drop":
        sheet.rows = [None if at in those else one for at, one in enumerate(sheet.rows)]
    sheet.waits = ""


def _those(
    said: Said, token: re.Match[str], rows: Sequence[Reading], numbers: Mapping[str, int]
) -> frozenset[int] | None:
    """None where the token is no reference."""
    plain, before, behind = (
        said.marks.plain(token[0]),
        token.string[: token.start()],
        token.string[token.end() :],
    )
    is_a_day = token["by"] or re.search("[到至为成改是]$", before)
    number = plain.partition("号")[0] if re.fullmatch("[0-9]+号(?:问题|那[条个])?", plain) else ""
    if number in numbers and not is_a_day:
        return frozenset({numbers[number]})
    if token["row"]:
        return frozenset() if number else rows_at(said, token, len(rows))
    if token["every"]:
        return frozenset(range(len(rows)))
    of_it = frozenset(
        at
        for at, one in enumerate(rows)
        if token["branch"] and one.slots.get("branch") == said.marks.value(token[0])
    )
    is_named = len(of_it) < len(rows) or _THAT.match(behind)
    return of_it if of_it and is_named and not re.search("[是为成]$", before) else None


# ---------------------------------------------------------------------- what becomes of them


def _take(
    said: Said, token: re.Match[str], rows: Sequence[Reading], numbers: Mapping[str, int], sheet: _Changing
) -> bool:
    """False where it cannot be done."""
    if token["denied"]:
        return True
    if (those := _those(said, token, rows, numbers)) is not None:
        joins = token.string.endswith(("和", "、", "跟"), 0, token.start())
        if not (token["every"] and not sheet.is_used):
            _refer(sheet, those, joins=joins)
        return bool(those)
    if token["stays"]:
        sheet.is_used = True
        return True
    if token["only"] or (token["drop"] and sheet.is_used and len(rows) > 1 and not _is_dropped(sheet)):
        sheet.waits = "only" if token["only"] else "drop"
        return True
    meant = sheet.subject or frozenset(range(len(rows)))
    sheet.is_used = True
    if token["drop"]:
        sheet.rows = [None if at in meant else one for at, one in enumerate(sheet.rows)]
        return len(rows) > 1 or not re.search(
            "(?:期限|时间|程度)[^，。]{0,3}$", token.string[: token.start()]
        )
    if token["also"]:
        branches = [one for one in said.part(token["also"]).values(BRANCH) if one not in (ALL, OWN)]
        sheet.more += [_with(rows[at], {"branch": one}) for one in branches for at in sorted(meant)]
        return (
            len({one.slots.get("branch") for one in rows} - {*branches}) == 1
            and rows[0].slots.get("branch") not in branches
        )
    told = _value(said, token)
    if sheet.more:  # 八支部也是，期限两周
        sheet.more = [_with(one, told) for one in sheet.more]
        return bool(told) and "branch" not in told
    if not told and token["when"] and sheet.rows != [*rows] and re.fullmatch(PERIOD, token[0]):
        return True  # 他们下周都在外面
    sheet.rows = [_with(one, told) if one and at in meant else one for at, one in enumerate(sheet.rows)]
    is_of_one_branch = len({rows[at].slots.get("branch") for at in meant}) == 1
    return bool(told) and ("branch" not in told or is_of_one_branch)


def _is_dropped(sheet: _Changing) -> bool:
    """不属实，请删除 says it twice."""
    return bool(sheet.subject) and all(sheet.rows[at] is None for at in sheet.subject)


def _value(said: Said, token: re.Match[str]) -> Values:
    before = token.string[: token.start()]
    if token["grade"]:
        return {"severity": severity_of(token["grade"]) or "minor"}
    if token["when"]:
        is_a_term = token["by"] or re.search(f"(?:{_TO}|期限|限|给他们)[， ]?$", before)
        is_a_shift = re.search(
            "[再多少]给?他?们?$|[推延宽缓提][后长迟限前]?他?们?$|放宽$", before
        ) and re.fullmatch(LENGTH, token[0])
        is_of_the_fault = (
            re.search("[月缺]", said.words)
            and "期限" not in said.words
            and not re.search(f"{DAY}|{LENGTH}", token[0])
        )
        return (
            term_in(said, token[0], token["when"])
            if is_a_term and not is_a_shift and not is_of_the_fault
            else {}
        )
    if token["bare"]:
        is_a_branch = "支部" in said.words or re.search(f"不是{NUMBER}", before)
        branch = said.branches.called(said.marks.plain(token[0])) if is_a_branch else None
        return {"branch": branch} if branch else {}
    branch = said.marks.value(token[0])
    is_a_value = _MOVES_TO.search(before) and _ENDS_THERE.match(token.string, token.end())
    return {} if branch in (ALL, OWN) or not is_a_value else {"branch": branch}


def _with(row: Reading, told: Values) -> Reading:
    """A term takes the place of a term."""
    gone = dict.fromkeys(_TERMS) if not told.keys().isdisjoint(_TERMS) else {}
    return reading(row.intent, **{**row.slots, **gone, **told})
