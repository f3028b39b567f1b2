"""Who belongs to something and who does not: 除了我都评了, 没跟孟庆山谈，只有雷震, 把我去掉, 还有马国庆.

One reading for every list of people, when it is first told and when it is put right: those of a talk, of a service,
of a reminder. Each clause is taken by itself, and in it each row of names by the words that stand beside it.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from bot.domain.people import Person
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.only_named import only_who_took_part

_NO_NAME = f"[^{NAME[1:-1]}]"
_HIMSELF = "(?:(?<![帮替给让叫找])(?<!告诉)(?<!提醒)[我俺](?![们组庭院说讲看想觉记登报写打弄搞填忘漏是问替帮代给]|来[登记报]|的意思|这[边里])(?:自己|本人|自个儿?)?|本人)"
_ONE = f"(?:{NAME}(?:同志)?|{_HIMSELF})"
_ROW = phrase(f"{_ONE}(?:(?:[、和跟与及 ]|还有)?{_ONE})*")
_CLAUSE = phrase(f"(?:[^，。；！？\n ]|(?<={NAME}|我) (?={NAME}))+")
_HE = phrase(f"(?<!其)[他她]们?{NUMBER}?(?!人)")
_THEY = phrase(f"[他她](?:们|{NUMBER})")
_STRUCK = "[去拿划删刨撤减][掉了除](?<!去了)|多[写记算登]了|(?<=[条个的])[删撤]销?$"
_NO = "没有?|未|不[用要必能该]?|[别莫甭]"


@dataclass(frozen=True, slots=True)
class Denial:
    """The words before and behind a name that take somebody off one kind of list."""

    before: re.Pattern[str]
    behind: re.Pattern[str]


def _denial(deeds: str, also: str = "") -> Denial:
    no = f"(?:{_NO})(?:给[他她])?(?:算|记|登|写|{deeds})"
    return Denial(
        phrase(
            f"(?:除[了去开掉]?|{_STRUCK}|不是|不含|不包括|没[有得]?|(?:{_NO})[跟和找给把带]上?|{no}给?)个?$"
        ),
        phrase(
            f"{_NO_NAME}{{0,7}}?(?:{no}|{_STRUCK}|除外|[以之]外|算了|免了{also})|[就先]?(?:不[用要必是]|没有)了?$"
        ),
    )


TOOK_PART = _denial("去|来|到|在|有|参加|谈|聊|评|交|做|完成|践诺|承诺", "|还没|[请病事休]了?假|缺席")
REMINDED = _denial("催|发|提醒|通知|管", "|[交补签来到][好完过上]?了(?![没吗])")
OWING = _denial("欠")
"""Who 没交 is off the first list, and on the two others."""
_ALONE_BEFORE = phrase(
    "(?:(?<![不能别])(?<!不是)[只光单仅](?:有|是|要|留|跟|和|找|给|登记?|记|写|催|发给?|提醒|通知)*|(?<![再])就(?:催|登记?|记|写|发给?)?)$"
)
_STRESSED = phrase("(?:的|对象)是$")
_ALONE_BEHIND = phrase("的?一个?人?(?:$|[就啊哈])")
_IN_HIS_PLACE = phrase("的?[改换][成为]?$")
_STANDS_IN, _WENT = phrase("[顶代]?[替代]"), phrase("(?:去|参加|讲)[的了]?$")
_BESIDE = phrase("还有|加上?|也|另外|再|漏|落了|忘了|少[写记了算]|添|补上|算上|连")
_EVERYBODY = phrase(
    "全体|全员|所有(?:党员|人|同志)|全支部|大家|个?人?全部|(?:其[他余它]|别的|剩[下余])[^，。]{0,8}[都全也]|(?:^|[，。 上诺员])全评[完了过]|都(?:评完|参加|去了|完成了)"
    "|都(?:做了|[已进]..?)?(?:评[了过]|承诺|践诺|评诺|完成)"
)
_HIS_PROMISES = phrase("我(?:自己|本人)?的[践承]诺.*|[承践]诺的[^，。]*")
"""承诺的都完成了: all of them, and not everybody."""
_EVERY_ONE = phrase(f"全|{NUMBER}[个名位](?:人|党员|同志)都")
_THE_REST = phrase("其[他余它]|剩[下余]")


@dataclass(frozen=True, slots=True)
class Company:
    """By name, the speaker too. `alone`: nobody but the `named`; `beside`: they come to those who are known.

    `everybody` is of all but those `left_out`, `the_rest` of all who are not known yet; both within a `group`, where one is named.
    """

    named: tuple[str, ...]
    left_out: tuple[str, ...]
    alone: bool
    beside: bool
    everybody: bool
    the_rest: bool
    group: int | None = None
    the_committee: bool = False
    with_others: bool = False

    def holds(self, person: Person) -> bool:
        """Where it is of `everybody`: those of its group, and who is named beside it."""
        return person.name not in self.left_out and (
            self.group in (None, person.group) or (self.with_others and person.name in self.named)
        )

    def laid_over(self, known: Sequence[str]) -> list[str]:
        """Those on a card, after this was said to it."""
        keeps = not self.alone and (self.beside or self.left_out or not self.named)
        everybody = dict.fromkeys([*(known if keeps else ()), *self.named])
        return [name for name in everybody if name not in self.left_out]


_A_TALK = phrase(
    f"[，。；][^，。；]*我[跟和找与]{NAME}(?:同志|[、和也又]|{NAME}|{DAY}|{PART})*[谈聊][^，。；]*"
)


def _without_a_talk(said: Said) -> Said:
    """刘洋做志愿服务3小时，我和孙涛谈了心"""
    return said.part(_A_TALK.sub("", said.text))


def company_of_a_deed(said: Said) -> Company:
    """Of a service or a pledge: who came to a meeting that is told beside it is another matter."""
    sentences = re.split("[。；\n]", _NOT_OF_THEM.sub("", only_who_took_part(_without_a_talk(said)).text))
    own = [one for one in sentences if not re.search(EVENT, one) or _A_DEED.search(one)]
    found = company(said.part(_ALL_BUT_THESE.sub("，除了", "。".join(own))))
    whole = _A_WHOLE_GROUP.match(said.marks.plain(_WHEN.sub("", said.text)))
    is_a_group = whole and (not found.named or said.has(_AND_OTHERS)) and said.group() is not None
    is_a_group = is_a_group and not said.has(_SO_MANY_OF_THEM)
    if not found.everybody and not is_a_group:
        return found
    return replace(
        found,
        everybody=True,
        group=said.group(),
        the_committee=said.has(_THE_COMMITTEE),
        with_others=said.has(_AND_OTHERS),
    )


_WHEN = phrase(f"^(?:{DAY}|{PART}|{PERIOD}|{NUMBER}(?=[-到至])|[-到至，])*")
_A_WHOLE_GROUP = phrase(
    "(?:第?[一二三四五1-5]|[我咱]们)党?小?组(?![长员织])(?![^，。]*(?:[几个位名]人|部分|同志|我|有人|派|代表))"
)
_ALL_BUT_THESE = phrase(f"，[就只][差剩]下?(?=(?:{NAME}[、和]?)+了?。?$)")
_AND_OTHERS = phrase(f"组[和跟、]{NAME}")
_SO_MANY_OF_THEM = phrase(
    f"去了{NUMBER}个?人?(?:$|[，。 ])|{NUMBER}[个名位]?(?:人|党员|同志)(?:参加|去)|几个|组[和跟、]第?{NUMBER}"
)
_THE_COMMITTEE = phrase(
    "(?<![和跟、])支委们?(?:成员)?[都全]|(?<![和跟、])(?:全体|所有)支委(?![和跟、带及与])"
)


_NOT_OF_THEM = phrase(
    f"《[^》]*》|我(?=派|安排)|{NAME}(?=给{NAME}.*评)|{NAME}(?=的(?:[父母]亲|家属|爱人|老伴))"
)
"""A title, who sends them, who rates them, and whose mother is visited."""
_A_DEED = phrase("诺|志愿|共建|培训|普法")


def company(said: Said, denial: Denial = TOOK_PART) -> Company:
    rows = list(_rows(said, denial))
    left_out = [name for row in rows if row.out for name in row.names]
    meant = [row for row in rows if (row.alone or row.stressed) and not row.out] or rows
    named = [name for row in meant for name in row.names if name not in left_out]
    everybody = _EVERYBODY.search(_HIS_PROMISES.sub("", said.words)) is not None
    alone = any(row.alone and not row.out for row in rows)
    return Company(
        named=tuple(dict.fromkeys(named)),
        left_out=tuple(dict.fromkeys(left_out)),
        alone=alone,
        beside=_BESIDE.search(said.words) is not None,
        everybody=everybody
        and not alone
        and (bool(left_out) or not set(named) - {said.speaker.name} or bool(_EVERY_ONE.search(said.text))),
        the_rest=everybody and not rows and _THE_REST.search(said.words) is not None,
    )


@dataclass(frozen=True, slots=True)
class _Row:
    names: list[str]
    out: bool
    alone: bool
    stressed: bool


def _rows(said: Said, denial: Denial) -> Iterator[_Row]:
    """他 is whoever was named last; 他们 are all who were."""
    last = ""
    for clause in _CLAUSE.findall(said.text):
        before_it = "".join(re.findall(NAME, said.text.partition(clause)[0]))
        meant = before_it if _THEY.search(clause) else last
        text = _HE.sub(meant, clause, count=1) if last and not re.search(NAME, clause) else clause
        found = list(_ROW.finditer(text))
        for at, row in enumerate(found):
            before = text[found[at - 1].end() if at else 0 : row.start()]
            behind = text[row.end() : found[at + 1].start() if found[at + 1 :] else len(text)]
            spoken_for = bool(found[at + 1 :]) and denial.before.search(behind) is not None  # A不是B
            gives_way = bool(found[at + 1 :]) and _IN_HIS_PLACE.fullmatch(behind) is not None
            gives_way = gives_way or bool(at and _STANDS_IN.fullmatch(before) and _WENT.match(behind))
            out = (
                denial.before.search(before) or gives_way or (not spoken_for and denial.behind.match(behind))
            )
            alone = _ALONE_BEFORE.search(before) or _ALONE_BEHIND.match(said.marks.plain(behind))
            yield _Row(_names(said, row[0]), bool(out), bool(alone), bool(_STRESSED.search(before)))
            last = "".join(re.findall(NAME, row[0])) or last


def _names(said: Said, row: str) -> list[str]:
    people = (
        said.who(one) if re.match(NAME, one) else said.speaker
        for one in re.findall(f"{NAME}|{_HIMSELF}", row)
    )
    return [person.name for person in people if person is not None]
