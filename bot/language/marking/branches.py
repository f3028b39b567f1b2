"""Branches by all their names: 第三党支部, 三支部, 民一庭支部, 我们支部, 各支部 [talk 9]."""

import re
from collections import Counter
from collections.abc import Container

from bot.domain.people import Roster
from bot.language.marking.marks import MarkKind, Marks
from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

ALL = "all"
OWN = "own"

_ORDINAL = phrase(rf"(?P<kind>离?退休|老干部?|老)?第?(?P<n>[{CHINESE}]{{1,3}}|\d{{1,2}})(?P<joint>联合)?")
_BRANCH = phrase(
    "(?:联合)?党?支部(?!书记|大会|委员|党员(?:大?会|们?(?:[都有是人数]|名(?!册[^，。]{0,2}[没未不有过缺漏]))|共|[，。 ]|$)|会(?!议记录))|党?支部(?=大会|委员会|党员大会|党员名单[。？]?$)"
)
_EVERY = phrase(
    "(?:全院|全机关)?(?:的)?(?P<which>还有(?:几|多少)个|哪些个?|哪几个|哪几家|哪个|几个|多少个?)?(?(which)"
    "|(?:各个?|所有的?|全部的?|全体|每个|每一个))党?支部"
    rf"|全院(?:支部)?(?=[排得都的哪几谁]|党费|补学|谈[心话])|全院党?支部|(?<![{CHINESE}\d庭局室队处心休干党])党?支部(?=(?:都|还)?(?:有|是)(?:哪(?![位]|[个些]人)|几个(?!人)))"
)
"""哪些支部 keeps its question word, or the sentence would no longer be seen to ask."""
A_SECRETARY = phrase("(第?[0-9一二三四五六七八九十]{1,3}党?支部)的?书记")
"""One mark, of a person; what is asked next is of his branch."""
_OWN = phrase("(?:我们|咱们|咱|俺们?|我|本|自己)(?:的|这个|这)?党?支部")
_A_NUMBER = phrase(f"[0-9]{{1,2}}|[{CHINESE}]{{1,3}}")
_BARE = phrase(
    f"^(?:(?:{_A_NUMBER.pattern})[、和跟 ])+(?:{_A_NUMBER.pattern})(?= ?(?:[这那]?[两俩][个家]|[这那][两俩三四五六七八几][个家]?(?:党?支部)?)?(?:[帮给]我|你|[都也再]|[逾超]期的|上?周.|[今昨]天)*(?:催|查完|查过))"
    f"|^(?:{_A_NUMBER.pattern})(?=(?:咋|怎么|为[啥什]么?)扣|现在?几分)"
)
_IN_A_ROW = phrase(
    f"(?<![周期拜{CHINESE}])[{CHINESE}]{{1,3}}(?=(?:(?:[、和跟]|，?还有|以及)第?[{CHINESE}]{{1,3}}){{1,6}}党?支部)"
    "|(?<![0-9.月])[0-9]{1,2}(?=(?:、[0-9]{1,2}){1,8}支部和[0-9])"
)
"""第十三、第十九党支部: the word is said once for all."""
_SO_MANY_BRANCHES = phrase(
    f"(?<![周期拜{CHINESE}])(?P<row>[{CHINESE}]{{1,3}}?(?:[、和跟]第?[{CHINESE}]{{1,3}}?){{1,5}})"
    "，?(?:(?:[这那]?两[个家]|[这那]?俩|[这那][三四五六几][个家])党?支部|[这那]?两家)"
)
"""十三、十九两个支部"""
_FROM_TO = phrase(
    rf"(?<![周期拜{CHINESE}\d])第?([{CHINESE}]{{1,3}}|\d{{1,2}})(?:党?支部)?[到至]第?([{CHINESE}]{{1,3}}|\d{{1,2}})党?支部"
)
"""一到十二支部"""
_IN_A_DATE = phrase(r"(?<=\d[./月])\d\d|(?<=\d[./月]\d)\d(?=支部(?:党员)?大会)")
"""7.17支部活动: the day, and no seventeenth branch."""
_LONGEST = 12
_NOT_BEFORE_ORDINAL = phrase("(?:[哪每这那另某同](?=一)|[第十]|(?:周|星期|礼拜)(?=[一二三四五六])).$")
"""With its first character: 那一支部, 周四支部大会."""
_WITHIN_A_NUMBER = phrase(r"(?<=[二三四五六七八九])(?<![周期拜].)十|(?<=[1-9])(?<![\d.:/月-].)\d")
"""二十八支部 is not the eighteenth, where there is no twenty-eighth."""
_CONCERNS = (
    "的?(?:现在|目前|今年|去年|这个?季度|上?季度)?(?:[几多]少?分|得|扣|换届|哪天|离|申报|能|报|的?整改|问题|[A-E]0"
    "|C0)"
)
_NO_ROOM = "(?!(?<=[在去到回进委我的])办公室)"
_DOES_NOT_ACT = "(?!说|让|叫|通知|要|催|问|发|借|开[会庭]|帮|等)"


class BranchNames:
    """All names of the branches of one roster."""

    def __init__(self, roster: Roster) -> None:
        self._by_stem: dict[str, str] = {}
        departments: dict[str, str] = {}
        sharing = Counter(branch.department for branch in roster.branches)
        for branch in roster.branches:
            for stem in (_stem(branch.name), _stem(branch.short_name), branch.department):
                if not stem:
                    continue
                self._by_stem.setdefault(stem, branch.name)
                for spoken in _spoken(stem):
                    self._by_stem.setdefault(spoken, branch.name)
            for short in (
                _stem(branch.name),
                _stem(branch.short_name),
                branch.department if sharing[branch.department] == 1 else "",
            ):
                if (len(short) > 2 and short[-1] in "庭局室队处心部科") or short[1:] == "庭":
                    departments[short] = branch.name
        shorter = [(one, branch.name) for branch in roster.branches for one in _shortened(_stem(branch.name))]
        alike = Counter(one for one, _ in shorter)
        self._by_stem = {one: name for one, name in shorter if alike[one] == 1} | self._by_stem
        self._all = [branch.name for branch in roster.branches]
        self._departments = departments
        any_of = "|".join(map(re.escape, sorted(departments, key=len, reverse=True))) or "(?!)"
        self._department = phrase(f"(?:{any_of})(?={_CONCERNS})")
        self._its_secretary = phrase(
            f"^(通知|告诉)((?:{any_of})|第?[{CHINESE}0-9]{{1,3}}(?=党?支部的))(?:党?支部)?的?书记(?!员)"
        )
        self._any_department = phrase(f"{_NO_ROOM}(?:{any_of}){_DOES_NOT_ACT}")

    def mark(self, text: str, marks: Marks) -> str:
        """Replace what names a branch; the value is its full name, ALL or OWN."""
        text = self._its_secretary.sub(r"\1\2支部书记", text) if "书记" in text else text
        text = _SO_MANY_BRANCHES.sub(r"\g<row>支部", text) if "两" in text or "支部" in text else text
        if "支部" in text or "全院" in text:
            text = _OWN.sub(lambda found: marks.put(MarkKind.BRANCH, OWN, found[0]), text)
            text = _EVERY.sub(lambda found: self._all_of_them(found, marks), text)
            text = _FROM_TO.sub(self._one_by_one, text)
            text = self._named(_IN_A_ROW.sub(r"\g<0>支部", text), marks)
        if not marks.has(MarkKind.BRANCH):
            text = self._department.sub(
                lambda found: marks.put(MarkKind.BRANCH, self._departments[found[0]], found[0]), text
            )
        return text

    def _all_of_them(self, found: re.Match[str], marks: Marks) -> str:
        """Not 审管办支部还有哪些问题."""
        if not _stem(found[0]) and self._stem_before(found.string, 0, found.start(), joint=False) is not None:
            return found[0]
        which = found["which"] or ""
        return which + marks.put(MarkKind.BRANCH, ALL, found[0].removeprefix(which))

    def mark_bare(self, text: str, marks: Marks) -> str:
        """13和19帮我催下, 11咋扣这么多: of who looks after all branches, their numbers alone."""

        def each(found: re.Match[str]) -> str:
            stems = _A_NUMBER.findall(found[0])
            if not all(self.called(one) for one in stems):
                return found[0]
            return _A_NUMBER.sub(
                lambda one: marks.put(MarkKind.BRANCH, self.called(one[0]), one[0]), found[0]
            )

        return text if marks.has(MarkKind.BRANCH) else _BARE.sub(each, text)

    def all_but(self, named: Container[str]) -> list[str]:
        return [one for one in self._all if one not in named]

    def called(self, stem: str) -> str | None:
        """十一, without 支部."""
        return self._by_stem.get(stem)

    def mark_departments(self, text: str, marks: Marks) -> str:
        """审监庭去年几分: where it is known that a branch is spoken of, its department names it."""
        for found in self._any_department.finditer(marks.plain(text)):
            text = marks.put_over(text, found, MarkKind.BRANCH, self._departments[found[0]])
        return text

    def _one_by_one(self, found: re.Match[str]) -> str:
        """Not 从三支部到五支部去, where somebody goes."""
        numbers = [str(one) for one in range(small(found[1]), small(found[2]) + 1)]
        is_a_row = len(numbers) > 1 and all(one in self._by_stem for one in numbers)
        moves = found.string.endswith("从", 0, found.start()) and found[0].count("支部") > 1
        return "、".join(f"{one}支部" for one in numbers) if is_a_row and not moves else found[0]

    def _named(self, text: str, marks: Marks) -> str:
        pieces: list[str] = []
        done = 0
        for found in _BRANCH.finditer(text):
            start = self._stem_before(text, done, found.start(), "联合" in found[0])
            if start is None or _IN_A_DATE.match(text, start):
                continue
            stem = text[start : found.start()] + ("联合" if found[0].startswith("联合") else "")
            name = self._by_stem.get(stem) or self._by_stem[stem.removesuffix("联合")]
            pieces.append(text[done:start])
            pieces.append(marks.put(MarkKind.BRANCH, name, text[start : found.end()]))
            done = found.end()
        return "".join(pieces) + text[done:] if pieces else text

    def _stem_before(self, text: str, done: int, end: int, joint: bool) -> int | None:
        """Where the longest known name that ends here begins."""
        suffix = "联合" if joint else ""
        for start in range(max(done, end - _LONGEST), end + bool(joint)):
            stem = text[start:end]
            is_a_part = _WITHIN_A_NUMBER.match(text, start) or (
                stem[:1] in CHINESE and _NOT_BEFORE_ORDINAL.search(text[done : start + 1])
            )
            if (stem + suffix in self._by_stem or stem in self._by_stem) and not is_a_part:
                return start
        return None


def _stem(name: str) -> str:
    return name.removesuffix("支部").removesuffix("党")


_OF_A_DEPARTMENT = phrase(f"(?P<of>.{{2,}}?)(?P<nth>第[{CHINESE}]{{1,3}})")
_IN_BRACKETS = phrase("[（(].*?[）)]")


def _shortened(stem: str) -> set[str]:
    """执行局一 for 执行局第一, 民一 for 民一庭, 城关法庭 for 城关人民法庭联合; each counts where it fits no other branch."""
    plain = _stem(_IN_BRACKETS.sub("", stem)).removesuffix("联合")
    found = {plain, plain.replace("人民法庭", "法庭"), plain.replace("离退休", "退休")}
    found |= {re.sub("(?<=..)(?:(?:人民)?法庭|[庭局])$", "", plain)}
    if numbered := _OF_A_DEPARTMENT.fullmatch(plain):
        whose = {numbered["of"], numbered["of"].removesuffix("局"), numbered["of"].removesuffix("机关")}
        found |= {one + nth for one in whose for nth in _spoken(numbered["nth"])}
    return found - {""}


def _spoken(stem: str) -> list[str]:
    """Shorter ways to say 第三, 第二十二联合, 离退休第一."""
    found = _ORDINAL.fullmatch(stem)
    if found is None or not small(found["n"]):
        return []
    words, digits = found["n"], str(small(found["n"]))
    prefixes = {None: [""], "离退休": ["离退休", "退休", "老干", "离退"], "退休": ["退休"]}.get(
        found["kind"], [found["kind"] or ""]
    )
    return [f"{prefix}{ordinal}{n}" for prefix in prefixes for ordinal in ("", "第") for n in (words, digits)]
