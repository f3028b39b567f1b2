"""What the people of one branch are called among themselves: 老周, 一帆, 婧婧, 芳姐, 二组组长 [talk 8]."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from bot.domain.people import COMMITTEE_OFFICES, Office, Person
from bot.language.marking.away import STATUS
from bot.language.marking.marks import EVENT, NAME, MarkKind, Marks
from bot.language.marking.numbers import small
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


CJK = "\u4e00-\u9fff"
LISTING = "和跟与及同给帮替让请由"
BOUNDARY = phrase(rf"(?:^|[^{CJK}]|[{LISTING}是缺差除]|除[了去]|刨[掉去])$")
_BEGINS_A_NAME = phrase(f"(?:^|[^{CJK}]|[和跟与给]|除了)$")
"""Not 上周庭多, 由于委员出差."""
_ENDS_A_WORD = phrase(
    "(?:[关由对至属]于|[如任为]何|[提最]高|[紧主]张|[上下本这]周|[小同及按]时|[担新责]任|[地双对]方)$"
)
_OF_OUTSIDE = phrase(
    "(?:陪同?.(?:院长|局长)|(?:当事人|居民|群众|看望|慰问|接待|帮助).(?:大[爷妈]|阿姨|师傅)|志愿.*帮.(?:大[爷妈]|阿姨))$"
)
"""Whom one goes with, or looks after, is no colleague who happens to have that surname."""
_LECTURES = phrase("(?:亲自|来|[给为](?:我们|大家))*(?:主?讲|上[了的]|授课)")
"""The president lectures in every branch; the roster does not tell whether he is of this one."""
_POSITION = phrase(
    rf"(?:同志)?(?:[也都又还要说因]|因为|今天|昨天)?[ ]?(?:{STATUS}|请个假|[、（]|[，。 ）]?$|{NAME})"
)
"""What stands behind a name: a status, a list, or the end."""
_ON_THE_WAY = phrase(rf"(?:要|在|去|因|得)[^，。；、\n]{{0,6}}?{STATUS}")
"""慧敏要在家照顾老人: the status comes a few words later."""

_BEFORE_A_GIVEN = phrase(f"{BOUNDARY.pattern}|(?:找|剩|还有|提醒|转告|告诉|[催喊叫个了的])$")
_DOES = phrase(
    "[明今昨后][天儿]|[和跟同，姐哥弄]|[今明昨]日|还有|分别|一[个人]|各?谈|[打来]电话|请?的假|做?的?记录|还?没交|负责|[那这][个条份]|的?[准批]了"
    f"|{EVENT}|[下本这]?周[一二三四五]|(?:补个?)?签个?到|也(?:是|帮|给|没[来到]|请假|参加)|也?[到来]了|的不?(?:批|同意)|去社区"
    "|都[到来在]了|[以之]?外，?都|补[学课]|休[年产婚病]?假|其实|：|[说讲]一[声下]|[让托]我|[带捎][个句]话"
)
_DOUBLED_WORDS = "明天刚好常慢年人看说谈多高远早纷渐往每仅偏万通统家处时想试问学谢太妈爸哥姐平等一大小长深重满团平稳隐默悄星"
"""Twice, these are no pet name."""
_NO_PET = SURNAMES | set("大小老")
"""What only a person does, or is listed with."""
TITLES: dict[str, tuple[Office, ...]] = {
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
_ALSO_WITH = ("和", "向")
_FUNCTION_WORDS = phrase(
    "[我你他她它们的了在是不没有这那也都就要人个咱俺谁哪几多少吗吧呢啊]|大家|谈[心话]|分别|单独|学习|会议|党课|上午|下午|.[上下里周员给为着]|.天$|支部|党校|宣布|无故|^谈.|改[成为]|^[全均齐]到|^席|^莫[记算写]|^代其|^高架|[组院]长$"
)


_ALSO_CALLED = frozenset({"小马", "小白", "小常", "小金", "小路", "小康", "老高", "老边"})
"""Words, and what somebody of that surname is called."""
_IS_AWAY = phrase(rf"[^，。；]{{0,6}}?(?:{STATUS}|请个假)")


def _is_called(found: re.Match[str]) -> bool:
    """小马周五请假, and not 门口那条小路."""
    stands_alone = BOUNDARY.search(found.string[max(0, found.start() - 2) : found.start()]) is not None
    return (
        found[0][:2] in _ALSO_CALLED
        and stands_alone
        and _IS_AWAY.match(found.string, found.end()) is not None
    )


def pet_names(given: str) -> list[str]:
    """婧婧, 芳姐; 李姐 is by the surname."""
    last = given[-1:]
    doubled = [last * 2] if last not in _DOUBLED_WORDS and last * 2 != given else []
    return [*doubled, *([f"{last}姐", f"{last}哥"] if last not in _NO_PET else [])] if last else []


_OF_A_GROUP = phrase(
    f"(?<!组)(?<!组[和、])第?(?P<group>[一二三四五1-5])(?:党小|小)?组的?(?:党?小)?组长|(?P<his>{NAME})(?:的|[他她]们的?|(?P<and>[和跟]|还有)[他她]们?(?:组的|的)?)(?:党?小)?组长"
)
_ALL_LEADERS = phrase(
    "(?<!通知)(?<!提醒)(?<!告诉)(?<!一下)(?<![催让叫])(?:两[位个]|俩)(?:党?小)?组长(?=.*(?:[谈聊假签]|到了|志愿))"
    "|(?:(?<=^还有)|(?<=加上))(?:两[位个]|俩)(?:党?小)?组长(?=。?$)"
)
_BOTH_SECRETARIES = phrase("正副书记")
_A_WHOLE_GROUP = phrase(
    f"(?:(?<={EVENT})|(?<=[，。 ]))第?([一二三四五1-5])(?:党小)?组(?:的(?:人|同志)?|(?=全体))(?=(?:都|全[部体]?)[^，。到]{{0,4}}(?:没来|没参加|请假|出差了)[^？吗]*$|没来)"
)


def _by_name(people: Iterable[Person], marks: Marks) -> str:
    return "、".join(marks.put(MarkKind.NAME, NameSaid(one.name, (one,)), one.name) for one in people)


class Colleagues:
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
            for pet in pet_names(given):
                self._given[pet].append(person)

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
            if alias in text and len(around := re.split(f"{re.escape(alias)}(?!员)", text)) > 1:  # 老党员
                text = marks.put(MarkKind.NAME, NameSaid(alias, tuple(people)), alias).join(around)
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

    def mark_leaders(self, text: str, marks: Marks) -> str:
        """二组组长, 孙涛的组长, 两位组长: not the speaker's own."""

        def of_a_group(found: re.Match[str]) -> str:
            whose = marks.value(found["his"]).person if found["his"] else None
            group = small(found["group"]) if found["group"] else whose.group if whose else None
            leader = tuple(one for one in leaders if group is not None and one.group == group)
            before = f"{found['his']}、" if found["and"] else ""
            return before + _by_name(leader, marks) if len(leader) == 1 else found[0]

        leaders = [one for one in self._members if Office.GROUP_LEADER in one.offices]
        text = _ALL_LEADERS.sub(
            lambda found: _by_name(leaders, marks) if len(leaders) == 2 else found[0], text
        )
        both = [one for one in self._members if one.offices & {Office.SECRETARY, Office.DEPUTY_SECRETARY}]
        text = _BOTH_SECRETARIES.sub(lambda found: _by_name(both, marks) or found[0], text)
        return _OF_A_GROUP.sub(of_a_group, text)

    def mark_groups(self, text: str, marks: Marks) -> str:
        """党员大会，二组的都没来: each of them, and no meeting of that group."""

        def each(found: re.Match[str]) -> str:
            return _by_name((one for one in self._members if one.group == small(found[1])), marks) or found[0]

        return text if "小组会" in marks.plain(text) else _A_WHOLE_GROUP.sub(each, text)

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
        guest = found.string.endswith(
            ("党校", "党校的", "大学", "大学的", "政治部", "邀请", "社区"), 0, found.start()
        )
        is_a_word = found["style"] in ("庭", "委员") and not _BEGINS_A_NAME.search(
            found.string, 0, found.start()
        )
        is_a_word = is_a_word or _ENDS_A_WORD.search(found.string, 0, found.start() + 1) is not None
        guest = guest or _OF_OUTSIDE.search(found.string, 0, found.end()) is not None
        guest = guest or (found["style"] == "院长" and _LECTURES.match(found.string, found.end()) is not None)
        people = [] if guest or is_a_word else self._by_surname.get(found["styled"], [])
        people = [one for one in people if found["style"] != "委员" or one.offices & COMMITTEE_OFFICES]
        return marks.put(MarkKind.NAME, NameSaid(words, tuple(people)), words) if people else words

    def holders(self, title: str, surname: str | None, speaker: Person) -> tuple[Person, ...]:
        offices = TITLES[title]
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

    def spelt_otherwise(self, words: str) -> NameSaid | None:
        """孙滔: the surname and the sound of one of them."""
        may_be = any(len(one.name) == len(words) and one.name[0] == words[0] for one in self._members)
        alike = [one for one in self._sounding(words) if one.name[0] == words[0]] if may_be else []
        return NameSaid(words, tuple(alike)) if len(alike) == 1 and words not in NO_NAME else None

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
