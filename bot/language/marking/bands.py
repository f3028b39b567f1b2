"""支委加两个组长; 一组除张明外; 二组的两位支委: people who are named by their group or their office [decision 201].

A *band* is a row of such terms and of names, with or without another row that is excepted from it. Who belongs to it
is told by the roster. A term that counts more or fewer than there are (三个支委, of five) names nobody.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from bot.domain.people import COMMITTEE_OFFICES, Office, Person
from bot.language.marking.colleagues import NameSaid
from bot.language.marking.marks import NAME, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_NAME_A_BAND = phrase("组(?!织)|支委(?!会)|委员(?!会)|班子|党务干|普通党员|除")

_SECRETARIES = frozenset({Office.SECRETARY, Office.DEPUTY_SECRETARY})
_GROUP = (
    f"(?:(?P<each>(?:{NUMBER}个|各个?|每个?)党?小?组)|(?:[我咱俺]们?)?第?(?P<group>{NUMBER})党?小?组|(?P<own>(?:[我咱俺]们?|本)党?小?组|(?<!{NUMBER})(?<![们小])组(?=里))"
    f"|(?P<his>{NAME})(?:[他她]们|那个?|所在的?)党?小?组)(?![织长会])"
)
_STANDING = (
    "(?P<committee>支委(?![会扩])(?:成员)?|支部委员(?!会)|班子成员)|(?P<members>委员(?!会))|(?P<cadre>党务干[事部](?!培训))"
    f"|(?P<plain>普通党员|不是支委的(?:那?(?:几|{NUMBER})[个位]人?|人|同志|党员)?)|(?<=[个位名俩]|{NUMBER})(?P<leaders>{NAME})|(?P<anybody>同志|党员|组员|成员|人员?)"
)
_TERM = phrase(
    f"(?:{_GROUP}[的里]{{0,2}}|[我咱]们?(?:支部)?的?(?=支委|党务|全体|{NUMBER}))?(?P<all>全[体员组]|全?支部全体|全支部的?|所有的?|各位|每[个位]|大家)?"
    f"(?P<others>(?:其[他余它]|另外|别)的?)?(?:(?:(?P<n>{NUMBER})[个位名]?|几[个位])?(?:{_STANDING})们?)?"
)
_ONE = phrase(f"(?:[我咱]们?(?:支部)?的?)?({NAME})(?:同志|本人)?|(我)(?![们组庭院])(?:自己|本人)?")
_ONLY_TELLS_WHICH = phrase(f"{_GROUP}(?:[的里就是有]|只有|去的|去了){{0,3}}")
_JOINT = phrase("[、和跟与及]|，?还有|以及|[外再]?加上?|(?<=我)带[着领]?|")
_BUT = "(?:除[了去开]?|不含|不包括)"
_BUT_FIRST, _THEN_OF = phrase(_BUT), phrase("[以之]?外的?，?|，(?=其|别)|(?=其|别|全|所有|大家)")
_APART = phrase("[以之]外的")
_BUT_BEHIND, _BUT_ENDS = (
    phrase(f"[里中]?，?（?{_BUT}"),
    phrase(f"(?:[以之]?外)?）?(?:，?(?:其[他余]|别)的?(?:人|同志|(?:{NUMBER}|几)[个位]人?)?)?"),
)
_A_LEADER = phrase("党?小?组长")


@dataclass(frozen=True, slots=True)
class BandSaid:
    """Where it stands in the marked words. `named` are those of its `people` who stand there by name."""

    start: int
    end: int
    people: tuple[Person, ...]
    named: tuple[Person, ...] = ()
    excepts: bool = False

    @property
    def is_by_name(self) -> bool:
        return len(self.named) == len(self.people) and not self.excepts


@dataclass(frozen=True, slots=True)
class Bands:
    """Those that can be named in one message, out of the `members` of the speaker's branch."""

    said: Said
    members: Sequence[Person]

    def all(self) -> Iterator[BandSaid]:
        """What is counted behind a group may be of that group: 我们组都谈了，除了两个支委."""
        at, within = 0, self
        while at < len(self.said.text):
            band = self.at(at) or within.at(at)
            if band is not None:
                within = within if band.is_by_name else replace(self, members=band.people)
                yield band
            at = band.end if band else at + 1

    def at(self, start: int) -> BandSaid | None:
        """The longest that begins there."""
        text = self.said.text
        but = _BUT_FIRST.match(text, start)
        first = self._row(but.end() if but else start, is_excepted=bool(but))
        if first is None:
            return None
        if joint := (_THEN_OF if but else _APART).match(text, first.end):
            whole = self._row(joint.end(), of_anybody=True)
            if whole is not None and not whole.is_by_name:
                return _without(whole, first, start, whole.end)
        if but:
            return None
        joint = None if first.is_by_name else _BUT_BEHIND.match(text, first.end)
        spared = replace(self, members=first.people)._row(joint.end(), is_excepted=True) if joint else None
        ends = _BUT_ENDS.match(text, spared.end) if spared else None
        return _without(first, spared, start, ends.end()) if spared and ends else first

    def due(self, band: BandSaid) -> list[Person]:
        """Who is exempt, or lives elsewhere, belongs to it only by name."""
        return [one for one in band.people if one in band.named or self.is_due(one)]

    def is_due(self, person: Person) -> bool:
        return not (person.is_exempt(self.said.today) or person.is_mobile(self.said.today))

    def marks_of(self, people: Iterable[Person]) -> str:
        marks = self.said.marks
        return "、".join(marks.put(MarkKind.NAME, NameSaid(one.name, (one,)), one.name) for one in people)

    def _row(self, start: int, *, is_excepted: bool = False, of_anybody: bool = False) -> BandSaid | None:
        terms: list[BandSaid] = []
        at = start
        while term := self._one(at, is_excepted) or self._term(at, of_anybody):
            terms.append(term)
            joint = _JOINT.match(self.said.text, term.end)
            if joint is None or not (
                joint[0] or (term.is_by_name and re.match(NAME, self.said.text[term.end :]))
            ):
                break
            at = joint.end()
        if not terms:
            return None
        people = dict.fromkeys(one for term in terms for one in term.people)
        named = dict.fromkeys(one for term in terms for one in term.named)
        return BandSaid(start, terms[-1].end, tuple(people), tuple(named))

    def _one(self, start: int, is_excepted: bool) -> BandSaid | None:
        """A person, with or without his group before him. 二组除了组长 is without whoever leads that one."""
        text = self.said.text
        which = _ONLY_TELLS_WHICH.match(text, start)
        found = _ONE.match(text, which.end() if which else start)
        if found is None or (not which and (term := _TERM.match(text, start)) and term["his"]):
            return None
        if is_excepted and found[1] and _A_LEADER.fullmatch(self.said.marks.plain(found[1])):
            return BandSaid(start, found.end(), self._holders({Office.GROUP_LEADER}))
        person = self.said.marks.value(found[1]).person if found[1] else self.said.speaker
        if person is None or (
            which and (person.group not in self._groups(which) or (which[0].endswith("组") and found[2]))
        ):
            return None
        return BandSaid(start, found.end(), (person,), (person,))

    def _term(self, start: int, of_anybody: bool) -> BandSaid | None:
        found = _TERM.match(self.said.text, start)
        if found is None or not found[0] or re.match(f"{NUMBER}|几", self.said.text[start - 1 : start]):
            return None
        if found[0].endswith("组的") and not self.said.text.startswith(("都", "全"), found.end()):
            return None  # 只跟二组的谈了: one of it who is not named again
        groups = self._groups(found)
        has_group = any(found[one] for one in ("each", "group", "own", "his"))
        has_office = any(found[one] for one in ("committee", "members", "cadre", "plain", "leaders"))
        is_everybody = (found["all"] and found["all"] != "全组") or (
            of_anybody and (found["anybody"] or found["others"])
        )
        if not (has_group or has_office or is_everybody):
            return None
        people = [one for one in self._of_its_standing(found) if one.group in groups or not has_group]
        people = [one for one in people if one != self.said.speaker or of_anybody or not found["others"]]
        if found["n"] and not self._are_so_many(people, self.said.marks.value(found["n"])):
            # what is counted behind a group tells how many of it, and is no part of its name
            return self._whole_group(found) if has_group and found["anybody"] else None
        return BandSaid(start, found.end(), tuple(people)) if people else None

    def _whole_group(self, found: re.Match[str]) -> BandSaid | None:
        end = found.start("others" if found["others"] else "n")
        people = tuple(one for one in self.members if one.group in self._groups(found))
        return BandSaid(found.start(), end, people) if people else None

    def _are_so_many(self, people: Sequence[Person], many: int) -> bool:
        return many in (len(people), sum(map(self.is_due, people)))

    def _groups(self, found: re.Match[str]) -> set[int]:
        marks = self.said.marks
        every = {one.group for one in self.members if one.group is not None}
        if found["each"]:
            return (
                every
                if all(many == len(every) for many in self.said.part(found["each"]).values(NUMBER))
                else set()
            )
        if found["group"]:
            return every if marks.plain(found["group"]) in ("两", "俩") else {marks.value(found["group"])}
        whose = marks.value(found["his"]).person if found["his"] else self.said.speaker
        return {whose.group} if whose in self.members and whose.group is not None else set()

    def _of_its_standing(self, found: re.Match[str]) -> Sequence[Person]:
        if found["leaders"]:
            is_a_title = _A_LEADER.fullmatch(self.said.marks.plain(found["leaders"]))
            return self._holders({Office.GROUP_LEADER}) if is_a_title else ()
        committee = self._holders(COMMITTEE_OFFICES)
        if found["members"]:
            beside = [one for one in committee if one.offices.isdisjoint(_SECRETARIES)]
            is_all = found["n"] and self.said.marks.value(found["n"]) == len(committee)
            return committee if is_all or not found["n"] else beside
        if found["plain"]:
            return [one for one in self.members if one not in committee]
        if found["cadre"]:
            return self._holders({Office.PART_TIME_CADRE})
        return committee if found["committee"] else self.members

    def _holders(self, offices: Iterable[Office]) -> tuple[Person, ...]:
        return tuple(one for one in self.members if not one.offices_on(self.said.today).isdisjoint(offices))


def _without(whole: BandSaid, spared: BandSaid, start: int, end: int) -> BandSaid | None:
    people = tuple(one for one in whole.people if one not in spared.people)
    named = tuple(one for one in whole.named if one in people)
    return BandSaid(start, end, people, named, excepts=True) if people else None
