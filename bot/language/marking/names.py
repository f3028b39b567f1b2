"""Who is meant: full names, aliases, nicknames, given names, offices, slips of the pen and of the ear [talk 8]."""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from bot.domain.people import Office, Person, Role, Roster
from bot.language.marking.away import LEAVE, STATUS
from bot.language.marking.branches import BranchNames
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, MarkKind, Marks
from bot.language.marking.numbers import CHINESE
from bot.language.phrase import phrase
from bot.language.text.sounds import loosely, sound
from bot.language.text.surnames import COMPOUND_SURNAMES, NO_NAME, NO_NICKNAME, SURNAMES


@dataclass(frozen=True, slots=True)
class NameSaid:
    """Words that name somebody, and everybody they fit: one is a person, none or several are asked about."""

    words: str
    people: tuple[Person, ...]

    @property
    def person(self) -> Person | None:
        return self.people[0] if len(self.people) == 1 else None


_CJK = "\u4e00-\u9fff"
_LIST = "和跟与及同给帮替让请由"
_BOUNDARY = phrase(rf"(?:^|[^{_CJK}]|[{_LIST}是缺差除]|除[了去]|刨[掉去])$")
_POSITION = phrase(
    rf"(?:同志)?(?:[也都又还要说因]|因为|今天|昨天)?[ ]?(?:{STATUS}|请个假|[、（]|[，。 ）]?$|{NAME})"
)
"""What stands behind a name: a status, a list, or the end."""
_ON_THE_WAY = phrase(rf"(?:要|在|去|因|得)[^，。；、\n]{{0,6}}?{STATUS}")
"""慧敏要在家照顾老人: the status comes a few words later."""

_BEFORE_A_GIVEN = phrase(f"{_BOUNDARY.pattern}|(?:找|剩|还有|[催喊叫个了])$")
_DOES = phrase(
    "[明今昨后][天儿]|[和跟，姐哥弄]|同志|[今明昨]日|还有|分别|一[个人]|各?谈|[打来]电话|请?的假|做?的?记录|还?没交|负责|[那这][个条份]|的?[准批]了"
)
"""What only a person does, or is listed with."""
_NOT_A_NAME = {
    "周": "上下本这两每一几单双", "于": "由关对等位处终至利", "万": "千百十几", "时": "到按准及随同小", "党": "入建爱全",
    "应": "相", "和": "总", "向": "方", "任": "责", "成": "完", "方": "地对双官", "金": "资奖", "田": "农",
}  # fmt: skip
"""Characters that stand before a name's first character in ordinary words: 上周到 is no 周到."""

_TITLES: dict[str, tuple[Office, ...]] = {
    "副书记": (Office.DEPUTY_SECRETARY,),
    "支部书记": (Office.SECRETARY,),
    "支书": (Office.SECRETARY,),
    "书记": (Office.SECRETARY,),
    "组织委员": (Office.ORGANISATION_MEMBER,),
    "宣传委员": (Office.PUBLICITY_MEMBER,),
    "纪检委员": (Office.DISCIPLINE_MEMBER,),
    "党小组长": (Office.GROUP_LEADER,),
    "小组长": (Office.GROUP_LEADER,),
    "组长": (Office.GROUP_LEADER,),
}
_TITLE = rf"(?<!总)(?<!党委)(?<!党组)(?<!当)(?:{'|'.join(_TITLES)})(?!员|抓|培训|述职|处|是谁|办)"
_SURNAME = f"(?:{'|'.join(COMPOUND_SURNAMES)}|[{''.join(sorted(SURNAMES))}])"
_COURTESY = (
    "庭长|副庭长|局长|院长|主任|处长|科长|队长|法官|老师|大姐|大哥|大爷|大妈|阿姨|师傅|[姐哥叔姨工]"
    f"|老(?!师|同|人|{_SURNAME})"
)
_SPOKEN = phrase(
    f"(?P<nick>[老小阿](?P<by>{_SURNAME}))(?:同志)?|(?P<titled>{_SURNAME})?(?P<title>{_TITLE})"
    f"|(?P<styled>{_SURNAME})(?P<style>{_COURTESY})"
)
_SPOKEN_HINT = phrase("[老小阿]|书记|支书|委员|组长|[长任官姐哥叔姨工爷妈傅]|老师")
_OF_A_BRANCH = phrase(f"([{CHINESE}\\d]+)党?(支部的)?$")
_OF_A_MARKED_BRANCH = phrase(f"({BRANCH})的$")
_OF_SEVERAL = phrase("(?:[这那哪]些|[这那哪]几个|各个?|每个|所有)(?:支部的)?$")
_ALSO_WITH = ("和", "向")
_TITLE_BESIDE = phrase(rf"({NAME})(?:同志|{_TITLE}|(?:{_COURTESY}))(?![{_CJK}]?组)|(?:{_TITLE})({NAME})")

_LABEL = (
    "(?:请假|缺席|缺|迟到|主持人?|记录[人员]?|主讲人?|领学人?|授课人?|病假|事假|出差|未到|没来|名单"
    "|人员)[:的是有为了 ]*"
)
_BEFORE = rf"^|[^{_CJK}]|除了?|还有|只有|就是|其中|另外|因为|只差|就差|今儿|[{_LIST}缺差是就有找]"
_INEXACT = phrase(
    f"(?P<pre>{_BEFORE})(?P<name>[{_CJK}]{{2,4}}?)(?=(?:同志)?(?:[也都又还要在去说因]|因为"
    rf"|(?:去|在|要|到)[\u4e00-\u9fff]{{0,3}}|封闭)?[ （]?{STATUS}|请[^，。]{{1,8}}假|(?<=^...){DAY}的?{EVENT}请假|、{NAME}|(?:各|分别)?谈[心话了])"
    rf"|(?P<pre2>{_LABEL}|{NAME}[、和跟])(?P<name2>[{_CJK}]{{2,4}}?)(?=[、，。；（） \n]|$|[{_LIST}]{NAME})"
)
_INEXACT_HINT = phrase(rf"{LEAVE}|{STATUS}|请.{{1,8}}假|谈[心话了]")
_WHERE_OR_WHAT_FOR = phrase(f"^(?!.*{NAME}).*(?:出差|[去到] ?)[ ]?$")
"""出差 万州 送达: where nobody else is named, what follows a journey is no stranger."""
_FUNCTION_WORDS = phrase(
    "[我你他她它们的了在是不没有这那也都就要人个咱俺谁哪几多少吗吧呢啊]|大家|谈[心话]|分别|单独|学习|会议|党课|上午|下午|.[上下里周员给为着]|.天$|支部|党校|宣布|无故|^谈.|改[成为]|^[全均齐]到|^席|^莫[记算写]|^代其|^高架|组长$"
)


_BEGINS_A_LEAVE = phrase("(?:[今明后]天|[下本这]?周[一二三四五])[^，。]{0,8}请个?假")
_WHOM_TO_TELL = phrase("(?:通知|告诉|转告|让|提醒(?:一下)?|[催问]一?下?)$")
_IS_SOMEBODY = phrase(
    "同志|[说讲]一?[下声]|[带捎留][个句]|书记(?!员)|谈[心话了过]|[， ]?[一二三四五六七八九十0-9]{1,3}支部的"
)
"""Behind two characters that are the name of somebody of another branch, and may be any word."""


def _stands_out(text: str, at: int, name: str) -> bool:
    """Who looks after all branches speaks of anybody: at the head of a clause, or behind his office."""
    return name[0] not in _NOT_A_NAME and _AT_THE_HEAD.search(text, 0, at) is not None


_AT_THE_HEAD = phrase("(?:^|[，。； ：]|书记|委员|[给和跟告])$")


class Directory:
    """The people of one roster by all they are called."""

    def __init__(self, roster: Roster, branches: BranchNames) -> None:
        self._called = branches.called
        self._exact: dict[str, list[Person]] = defaultdict(list)
        self._members: dict[str, list[Person]] = defaultdict(list)
        self._lengths: dict[str, set[int]] = defaultdict(set)
        for person in roster.people:
            self._exact[person.name].append(person)
            self._members[person.branch].append(person)
            self._lengths[person.name[:1]].add(len(person.name))
        self._branches: dict[str, _Branch] = {}
        self._above = (*roster.holders(Role.ORGAN_SECRETARY), *roster.holders(Role.FULL_TIME_DEPUTY))

    def is_name(self, words: str) -> bool:
        return words in self._exact

    def covers(self, text: str, start: int, end: int) -> bool:
        """Whether a member's full name overlaps the characters from `start` to `end`."""
        for first in range(max(0, start - 3), end):
            for length in self._lengths.get(text[first], ()):
                if first + length > start and text[first : first + length] in self._exact:
                    return True
        return False

    def mark_exact(self, text: str, speaker: Person, marks: Marks, named: str = "") -> str:
        """Full names: of the sender's branch first, then longer ones of other branches.

        Args:
            named: a branch that is spoken of; its people are known as well as the sender's.
        """
        pieces: list[str] = []
        done = at = 0
        size = len(text)
        while at < size:
            lengths = self._lengths.get(text[at])
            if lengths is not None:
                for length in sorted(lengths, reverse=True):
                    words = text[at : at + length]
                    people = self._exact.get(words)
                    if people and (
                        self._is_meant(text, at, words, people, (named, speaker.branch))
                        or (speaker.roles and _stands_out(text, at, words))
                    ):
                        said = self._said(words, (named, speaker.branch))
                        pieces += (text[done:at], marks.put(MarkKind.NAME, said, words))
                        done = at + length
                        at = done - 1
                        break
            at += 1
        return "".join(pieces) + text[done:] if pieces else text

    def _is_meant(
        self, text: str, at: int, words: str, people: Iterable[Person], branches: Sequence[str]
    ) -> bool:
        before = text[at - 1] if at else ""
        if (
            before
            and (len(words) < 3 or words[1] in "一二三四五六日天末")
            and before in _NOT_A_NAME.get(words[0], "")
        ):
            return False
        if before and before in "老小" and words[-1] in "明今昨后" and text.startswith("天", at + len(words)):
            return False  # 老张明天来不了
        own = any(person.branch in branches for person in people)
        if not own and at == 0 and _BEGINS_A_LEAVE.match(text, len(words)):
            return True  # whoever it is, it is not the speaker
        if not own and _BOUNDARY.search(text[:at]) and _IS_SOMEBODY.match(text, at + len(words)):
            return True
        last_of_them = before == "、" and text.startswith("：", at + len(words))
        if not own and (_WHOM_TO_TELL.search(text, 0, at) or last_of_them):
            return True
        return own or (
            len(words) > 2 and (words[0] not in _NOT_A_NAME or _BOUNDARY.search(text[:at]) is not None)
        )

    def mark_spoken(self, text: str, speaker: Person, marks: Marks) -> str:
        """Aliases, 老/小 and surname, given names, offices: of the sender's branch."""
        branch = self._branch(speaker.branch)
        text = branch.mark_known(branch.mark_mistyped(text, marks), marks)
        if marks.has(MarkKind.NAME):
            text = _TITLE_BESIDE.sub(lambda found: found[1] or found[2], text)
        if _SPOKEN_HINT.search(text):
            text = _SPOKEN.sub(lambda found: self._spoken(found, speaker, marks), text)
        return text

    def _spoken(self, found: re.Match[str], speaker: Person, marks: Marks) -> str:
        """十九支部书记 is theirs; 邵书记, where the branch has none of that name, the organ committee's."""
        if not found["title"]:
            return self._branch(speaker.branch).spoken(found, speaker, marks)
        whose = _OF_A_BRANCH.search(found.string, 0, found.start())
        named = (
            self._called(whose[1])
            if whose is not None and (whose[2] or found["title"] == "支部书记")
            else None
        )
        marked = _OF_A_MARKED_BRANCH.search(found.string, 0, found.start())
        named = named or (
            marks.value(marked[1]) if marked and marks.value(marked[1]) in self._members else None
        )
        if _OF_SEVERAL.search(found.string, 0, found.start()) and found["title"].endswith("书记"):
            return found[0]
        branch = self._branch(named or speaker.branch)
        surname = found["titled"] if found["title"].endswith("书记") else None
        above = tuple(one for one in self._above if surname and one.name.startswith(surname))
        if above and not branch.holders(found["title"], surname, speaker):
            return marks.put(MarkKind.NAME, NameSaid(found[0], above), found[0])
        return branch.spoken(found, speaker, marks)

    def mark_inexact(self, text: str, speaker: Person, marks: Marks) -> str:
        """Names with a slip, and names nobody has, where a name must stand."""
        if not _INEXACT_HINT.search(text):
            return text
        branch = self._branch(speaker.branch)

        def replace(found: re.Match[str]) -> str:
            pre, words = (found["pre"], found["name"]) if found["name"] else (found["pre2"], found["name2"])
            said = branch.guess(words)
            if said is not None and not said.people and len(self._exact.get(words, ())) > 1:
                said = NameSaid(words, tuple(self._exact[words]))  # they are on the roster, elsewhere
            if (
                said is not None
                and not said.people
                and _WHERE_OR_WHAT_FOR.search(found.string, 0, found.end("pre" if found["name"] else "pre2"))
            ):
                return found[0]
            return found[0] if said is None else pre + marks.put(MarkKind.NAME, said, words)

        return _INEXACT.sub(replace, _INEXACT.sub(replace, text))

    def _said(self, words: str, branches: Sequence[str]) -> NameSaid:
        people = self._exact[words]
        of_each = (tuple(person for person in people if person.branch == one) for one in branches)
        return NameSaid(words, next(filter(None, of_each), tuple(people)))

    def _branch(self, name: str) -> "_Branch":
        if name not in self._branches:
            self._branches[name] = _Branch(self._members[name])
        return self._branches[name]


_ALSO_CALLED = frozenset({"小马", "小白", "小常", "小金", "小路", "小康", "老高", "老边"})
"""Words, and what somebody of that surname is called."""
_IS_AWAY = phrase(rf"[^，。；]{{0,6}}?(?:{STATUS}|请个假)")


def _is_called(found: re.Match[str]) -> bool:
    """小马周五请假, and not 门口那条小路."""
    stands_alone = _BOUNDARY.search(found.string[max(0, found.start() - 2) : found.start()]) is not None
    return (
        found[0][:2] in _ALSO_CALLED
        and stands_alone
        and _IS_AWAY.match(found.string, found.end()) is not None
    )


class _Branch:
    """What the people of one branch are called among themselves."""

    def __init__(self, members: list[Person]) -> None:
        self._members = members
        self._known: dict[str, list[Person]] = defaultdict(list)
        self._given: dict[str, list[Person]] = defaultdict(list)
        self._by_surname: dict[str, list[Person]] = defaultdict(list)
        self._by_sound: dict[tuple[str, ...], list[Person]] = defaultdict(list)
        self._by_levelled_sound: dict[tuple[str, ...], list[Person]] = defaultdict(list)
        for person in members:
            for alias in person.aliases:
                self._known[alias].append(person)
            surname, given = split_name(person.name)
            self._by_surname[surname].append(person)
            if "·" in person.name:
                self._known[surname].append(person)
            elif len(given) == 2:
                self._given[given].append(person)

    def mark_mistyped(self, text: str, marks: Marks) -> str:
        """沈可心 for 沈可欣: two characters of three are right and all sound the same, wherever it stands."""
        for person in self._members:
            name = person.name
            at = text.find(name[0]) if len(name) == 3 else -1
            words = text[at : at + 3]
            if at >= 0 and sum(map(str.__eq__, words, name)) == 2 and self._sounding(words) == [person]:
                text = text.replace(words, marks.put(MarkKind.NAME, NameSaid(words, (person,)), words))
        return text

    def mark_known(self, text: str, marks: Marks) -> str:
        for alias, people in self._known.items():
            if alias in text:
                text = text.replace(alias, marks.put(MarkKind.NAME, NameSaid(alias, tuple(people)), alias))
        for given, people in self._given.items():
            at = text.find(given)
            if (
                at >= 0
                and _BEFORE_A_GIVEN.search(text[max(0, at - 2) : at])
                and any(behind.match(text, at + 2) for behind in (_POSITION, _ON_THE_WAY, _DOES))
            ):
                text = (
                    text[:at]
                    + marks.put(MarkKind.NAME, NameSaid(given, tuple(people)), given)
                    + text[at + 2 :]
                )
        return text

    def spoken(self, found: re.Match[str], speaker: Person, marks: Marks) -> str:
        words = found[0]
        if found["nick"]:
            people = self._by_surname.get(found["by"], [])
            if words[:2] in NO_NICKNAME and not (people and _is_called(found)):
                return words
            if not people and not _POSITION.match(found.string, found.end()):
                return words
            return marks.put(MarkKind.NAME, NameSaid(found["nick"], tuple(people)), words)
        if found["title"]:
            if found["titled"] in _ALSO_WITH and not self.holders(found["title"], found["titled"], speaker):
                office = found["title"]  # 和书记讲一下: to the secretary, not to one whose name is 和
                holders = self.holders(office, None, speaker)
                return found["titled"] + marks.put(MarkKind.NAME, NameSaid(office, holders), office)
            return marks.put(
                MarkKind.NAME, NameSaid(words, self.holders(found["title"], found["titled"], speaker)), words
            )
        guest = found.string.endswith(("党校", "党校的", "大学", "大学的"), 0, found.start())
        people = [] if guest else self._by_surname.get(found["styled"], [])
        return marks.put(MarkKind.NAME, NameSaid(words, tuple(people)), words) if people else words

    def holders(self, title: str, surname: str | None, speaker: Person) -> tuple[Person, ...]:
        offices = _TITLES[title]
        if surname and offices == (Office.SECRETARY,):
            offices = (Office.SECRETARY, Office.DEPUTY_SECRETARY)  # a deputy is called 书记 to his face
        holders = [
            p
            for p in self._members
            if p.offices & set(offices) and (not surname or p.name.startswith(surname))
        ]
        if Office.GROUP_LEADER in offices and len(holders) > 1:
            holders = [p for p in holders if p.group == speaker.group] or holders
        return tuple(holders)

    def guess(self, words: str) -> NameSaid | None:
        """The people whose name differs by the sound's spelling or by one character; None if it is no name."""
        if words in NO_NAME or words[:2] in NO_NAME or _FUNCTION_WORDS.search(words):
            return None
        alike = self._sounding(words) or self._one_character_off(words)
        if alike:
            return NameSaid(words, tuple(alike))
        looks_like_one = (words[0] in SURNAMES and len(words) <= 3) or words[:2] in COMPOUND_SURNAMES
        return NameSaid(words, ()) if looks_like_one else None

    def _sounding(self, words: str) -> list[Person]:
        if not self._by_sound:
            for person in self._members:
                syllables = sound(person.name)
                self._by_sound[syllables].append(person)
                self._by_levelled_sound[loosely(syllables)].append(person)
        said = sound(words)
        return self._by_sound.get(said) or self._by_levelled_sound.get(loosely(said), [])

    def _one_character_off(self, words: str) -> list[Person]:
        """One character wrong, missing or too many in a name of three; in one of two too little would be left of it."""
        if words[0] not in SURNAMES or len(words) < 3:
            return []
        from rapidfuzz.distance import OSA  # here: five megabytes that only a slip in a name needs

        return [
            person
            for person in self._members
            if len(person.name) > 2 and OSA.distance(person.name, words, score_cutoff=1) <= 1
        ]


def split_name(name: str) -> tuple[str, str]:
    """Surname and given name: 欧阳|雪, 张|明. A name of another people is divided at its dot."""
    if "·" in name:
        first, _, rest = name.partition("·")
        return first, rest
    size = 2 if name[:2] in COMPOUND_SURNAMES and len(name) > 2 else 1
    return name[:size], name[size:]
