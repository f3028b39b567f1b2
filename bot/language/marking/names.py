"""Who is meant: full names, aliases, nicknames, given names, offices, slips of the pen and of the ear [talk 8]."""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date

from bot.domain.people import Person, Role, Roster
from bot.language.marking.away import ABSENT, LEAVE, STATUS
from bot.language.marking.branches import BranchNames
from bot.language.marking.colleagues import BOUNDARY, CJK, LISTING, TITLES, Colleagues, NameSaid
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, MarkKind, Marks
from bot.language.marking.numbers import CHINESE
from bot.language.phrase import many_ways, phrase
from bot.language.text.surnames import COMPOUND_SURNAMES, SURNAMES

_NOT_A_NAME = {
    "周": "上下本这两每一几单双", "于": "由关对等位处终至利", "万": "千百十几", "时": "到按准及随同小", "党": "入建爱全",
    "应": "相", "和": "总", "向": "方", "任": "责前现历卸", "成": "完", "方": "地对双官", "金": "资奖", "田": "农",
}  # fmt: skip
"""Characters that stand before a name's first character in ordinary words: 上周到 is no 周到."""

_TITLE = rf"(?<!总)(?<!党委|党组|法委|纪委|市委|县委|区委|省委|团委|第一)(?<!驻村)(?<!当)(?<!我[给找跟]他们)(?:{'|'.join(TITLES)})(?!员|抓|培训|述职|处|是谁|办)"
_SURNAME = f"(?:{'|'.join(COMPOUND_SURNAMES)}|[{''.join(sorted(SURNAMES))}])"
_ONE_SURNAME = f"[{''.join(sorted(SURNAMES))}]"
_COURTESY = (
    "庭长|副庭长|局长|院长|主任|处长|科长|队长|法官|老师|大姐|大哥|大爷|大妈|阿姨|师傅|[姐哥叔姨]|工(?![作资会程地伤商人具效])"
    "|委员(?![会们都])|庭(?![审前后上下外室院里内务领多少比很太特])"
    f"|老(?!师|同|人|[伴婆公家爸妈母父年]|带新|干部|党员|百姓|{_SURNAME})"
)
_SPOKEN = many_ways(
    f"(?P<nick>[老小阿](?P<by>{_SURNAME}))(?![庄村湾镇屯](?![里上])|(?<=毛)病|(?<=党)员)(?:同志)?|(?P<titled>(?!(?<=[{CHINESE}\\d])党支部){_SURNAME})?(?P<title>{_TITLE}|(?<={_ONE_SURNAME})书记(?=培训(?:没来|不来|请假)))"
    f"|(?P<styled>{_SURNAME})(?P<style>{_COURTESY})"
)
_SPOKEN_HINT = phrase("[老小阿]|书记|支书|委员|组长|[长任官姐哥叔姨工爷妈傅庭]|老师")
_OF_A_BRANCH = phrase(f"([{CHINESE}\\d]+)党?(支部的?)?$")
_OF_A_MARKED_BRANCH = phrase(f"({BRANCH})的?$")
_OF_SEVERAL = phrase(
    "(?:所在|相关|有关|对应|责任)的?党?(?:支部)?的?$|(?:[这那哪]些|[这那哪]几个|各个?|每个|所有)(?:支部的)?$"
)
_SPACED_OUT = phrase(
    f"(?:(?<![{CJK}])|(?<=[和与跟由]))[{CJK}] [{CJK}](?=$|[^{CJK}]|同志|[请病事]假|出差|开庭|缺席|主持|记录|谈[了心话])"
)
"""张 明: in minutes and tables, names of two characters are set as wide as those of three."""
_TITLE_BESIDE = phrase(rf"({NAME})(?:同志|{_TITLE}|(?:{_COURTESY}))(?![{CJK}]?组)|(?:{_TITLE})({NAME})")
_AND_IN_THE_SOUTH = phrase(f"(?<={NAME})同(?={NAME})")
_WITH_HIS_GROUP = phrase(
    f"^((?:请|麻烦|帮我|你){{0,3}}(?:转告|告诉|通知|[跟给]))第?[一二三四五1-5](?:党?小)?组(?:的(?={NAME})|(?={NAME}：))"
)
"""转告一组的张明: it is not the group that is told."""

_LABEL = (
    "(?:请假|缺席|缺|迟到|主持人?|记录[人员]?|主讲人?|领学人?|授课人?|病假|事假|出差|未到|没来|名单"
    "|人员)[:的是有为了 ]*"
)
_BEFORE = rf"^|[^{CJK}]|除了?|还有|只有|就是|其中|另外|因为|只差|就差|今儿|[{LISTING}缺差是就有找]"
_INEXACT = phrase(
    f"(?P<pre>{_BEFORE})(?P<name>[{CJK}]{{2,4}}?)(?=(?:同志)?(?:[也都又还要在去说因]|因为"
    rf"|(?:去|在|要|到)[\u4e00-\u9fff]{{0,3}}|封闭)?[ （]?{STATUS}|请[^，。]{{1,8}}假|(?<=^...){DAY}的?{EVENT}请假|、{NAME}|(?:各|分别)?谈[心话了])"
    rf"|(?P<pre2>{_LABEL}|{NAME}[、和跟])(?P<name2>[{CJK}]{{2,4}}?)(?=[、，。；（） \n]|$|[{LISTING}]{NAME})"
)
_IN_A_ROW = phrase(
    f"(?:(?<={NAME}[、和跟 ])|(?<=我[、和跟 ]))[{CJK}]{{2,3}}?(?=[、，。 和跟去都]|一起|$)|(?<![^，。： 有])[{CJK}]{{2,3}}(?=[、和跟 ]{NAME})"
)
_INEXACT_HINT = many_ways(rf"{LEAVE}|{STATUS}|请.{{1,8}}假|谈[心话了]")
_WHERE_OR_WHAT_FOR = phrase(f"^(?!.*{NAME}).*(?:出差|[去到] ?)[ ]?$")
"""出差 万州 送达: where nobody else is named, what follows a journey is no stranger."""
_NO_PERSON = phrase(
    ".[院州口村县市区省镇局所校厂站脚腿手眼夜]|平安夜|孙[子女]|房[产屋子]|应[急诉]|支援|包[片案]|安[保检全]|车[辆子间]|金融|保全|常规|周末|武汉|明细|查询"
)
"""Where and why somebody is away, though it begins like a name."""
_ITS_TOPIC = phrase("(?:内容|主题|议题|题目)[是为：]$")
_OF_NO_ROLL, _OF_A_ROLL = (
    phrase("志愿|自学|措施"),
    phrase(f"{LEAVE}|{ABSENT}|{NAME}[、和跟]|、{NAME}|谈[心话了]"),
)
_BEGINS_A_LEAVE = phrase("(?:[今明后]天|[下本这]?周[一二三四五])[^，。]{0,8}请个?假")
_WHOM_TO_TELL = phrase("(?:通知|告[诉知]|转告|[让叫喊]|嘱咐|(?<![申邀聘])请|提醒(?:一下)?|[催问]一?下?)$")
_IS_TOLD = phrase("[跟给和向]..(?:同志)?(?:[说讲]|[带捎].话|留个?言|发个?[消信]息)")
_TELLS = phrase(".{0,4}(?:通知|告[诉知]|转告|提醒|[跟给][^，。]{4,16}说)")
_AND = ("、", "和", "跟")
_IS_SOMEBODY = phrase(
    "同志|[说讲]一?[下声]|[带捎留][个句]|书记(?!员)|谈[心话了过]|[， ]?[一二三四五六七八九十0-9]{1,3}支部的"
)
"""Behind two characters that are the name of somebody of another branch, and may be any word."""


def _stands_out(text: str, at: int, name: str) -> bool:
    """Who looks after all branches speaks of anybody: at the head of a clause, or behind his office."""
    is_no_word = name[0] not in _NOT_A_NAME or _IS_A_NAME_HERE.match(text, at) is not None
    return is_no_word and _AT_THE_HEAD.search(text, 0, at) is not None


_AT_THE_HEAD = phrase("(?:^|[，。； ：]|书记|委员|[给和跟告]|督促|[查看]一?下)$")
_IS_A_NAME_HERE = phrase(
    "(?<=[查看问催醒记知]一下)|(?<=[查看问催]下)(?!.[一二三四五六日天末])|(?<=由)..(?:主[讲持]|负责|记录|领学)"
)
"""查一下周涛; 由于洋主讲"""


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
        self._branches: dict[str, Colleagues] = {}
        self._above = (
            *roster.holders(Role.ORGAN_SECRETARY, date.min),
            *roster.holders(Role.FULL_TIME_DEPUTY, date.min),
        )

    def is_name(self, words: str) -> bool:
        return words in self._exact

    def covers(self, text: str, start: int, end: int) -> bool:
        """Whether a member's full name overlaps the characters from `start` to `end`."""
        for first in range(max(0, start - 3), end):
            for length in self._lengths.get(text[first], ()):
                if first + length > start and text[first : first + length] in self._exact:
                    return True
        return False

    def _in_one(self, spaced: re.Match[str]) -> str:
        name = spaced[0].replace(" ", "")
        return name if name in self._exact else spaced[0]

    def mark_exact(self, text: str, speaker: Person, marks: Marks, named: str = "") -> str:
        """Full names: of the sender's branch first, then longer ones of other branches.

        Args:
            named: a branch that is spoken of; its people are known as well as the sender's.
        """
        text = _SPACED_OUT.sub(self._in_one, text) if " " in text else text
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
                        or (speaker.roles and self._is_in_a_row(text, at, at + length))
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
            and not text.endswith("不对", 0, at)
            and not _IS_A_NAME_HERE.match(text, at)
        ):
            return False
        if before and before in "老小" and words[-1] in "明今昨后" and text.startswith("天", at + len(words)):
            return False  # 老张明天来不了
        own = any(person.branch in branches for person in people)
        if not own and at == 0 and _BEGINS_A_LEAVE.match(text, len(words)):
            return True  # whoever it is, it is not the speaker
        if not own and BOUNDARY.search(text[:at]) and _IS_SOMEBODY.match(text, at + len(words)):
            return True
        last_of_them = before == "、" and text.startswith("：", at + len(words))
        in_a_row = _TELLS.match(text) is not None and self._is_beside_another(text, at, at + len(words))
        is_told = _WHOM_TO_TELL.search(text, 0, at) or _IS_TOLD.match(text, max(at - 1, 0))
        if not own and (is_told or last_of_them or in_a_row):
            return True
        return own or (
            len(words) > 2 and (words[0] not in _NOT_A_NAME or BOUNDARY.search(text[:at]) is not None)
        )

    def _is_in_a_row(self, text: str, start: int, end: int) -> bool:
        """潘斌、雷震, of who has to do with all branches."""
        is_joined = text.endswith(_AND, 0, start) or text.startswith(_AND, end)
        return is_joined and self._is_beside_another(text, start, end)

    def _is_beside_another(self, text: str, start: int, end: int) -> bool:
        before, behind = start - text.endswith(_AND, 0, start), end + text.startswith(_AND, end)
        return any(
            text[max(0, before - size) : before] in self._exact or text[behind : behind + size] in self._exact
            for size in (2, 3, 4)
        )

    def mark_spoken(self, text: str, speaker: Person, marks: Marks) -> str:
        """Aliases, 老/小 and surname, given names, offices: of the sender's branch."""
        branch = self._branch(speaker.branch)
        text = branch.mark_known(branch.mark_mistyped(text, marks), marks)
        text = branch.mark_leaders(text, marks) if "组长" in text or "正副" in text else text
        text = branch.mark_groups(text, marks) if "组的" in text else text
        if marks.has(MarkKind.NAME):
            text = _WITH_HIS_GROUP.sub(r"\1", _AND_IN_THE_SOUTH.sub("和", text) if "同" in text else text)
            text = _TITLE_BESIDE.sub(lambda found: _without_his_title(found, marks), text)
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
        branch = self._branch(speaker.branch)

        def in_a_row(found: re.Match[str]) -> str:
            said = branch.spelt_otherwise(found[0])
            return marks.put(MarkKind.NAME, said, found[0]) if said else found[0]

        text = _IN_A_ROW.sub(in_a_row, text)
        if not _INEXACT_HINT.search(text):
            return text

        def replace(found: re.Match[str]) -> str:
            pre, words = (found["pre"], found["name"]) if found["name"] else (found["pre2"], found["name2"])
            said = branch.guess(words)
            if said is not None and not said.people and len(self._exact.get(words, ())) > 1:
                said = NameSaid(words, tuple(self._exact[words]))  # they are on the roster, elsewhere
            if (
                said is not None
                and not said.people
                and (
                    _NO_PERSON.fullmatch(words)
                    or _is_among_free_words(found)
                    or _WHERE_OR_WHAT_FOR.search(
                        found.string, 0, found.end("pre" if found["name"] else "pre2")
                    )
                )
            ):
                return found[0]
            return found[0] if said is None else pre + marks.put(MarkKind.NAME, said, words)

        marked = _INEXACT.sub(replace, text)
        return text if marked == text else _INEXACT.sub(replace, marked)

    def _said(self, words: str, branches: Sequence[str]) -> NameSaid:
        people = self._exact[words]
        of_each = (tuple(person for person in people if person.branch == one) for one in branches)
        return NameSaid(words, next(filter(None, of_each), tuple(people)))

    def _branch(self, name: str) -> Colleagues:
        if name not in self._branches:
            self._branches[name] = Colleagues(self._members[name])
        return self._branches[name]


def _is_among_free_words(found: re.Match[str]) -> bool:
    """内容是廉洁办案; 志愿4小时，马拉松执勤: nobody is away there."""
    before = found.string[: found.end("pre" if found["name"] else "pre2")]
    return bool(
        _ITS_TOPIC.search(before) or (_OF_NO_ROLL.search(before) and not _OF_A_ROLL.search(found.string))
    )


def _without_his_title(found: re.Match[str], marks: Marks) -> str:
    """告诉组长何晓燕晚点来: who holds no office is not the one who is to be told."""
    person = marks.value(found[2]).person if found[2] else None
    is_told = found.string.endswith(("告诉", "转告"), 0, found.start())
    is_another = is_told and person is not None and not (person.offices or person.roles)
    return found[0] if is_another else found[1] or found[2]
