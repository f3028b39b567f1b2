"""十支部 1.没有学习计划 2.名册过期，都下周三前: what an inspector has found, read as a sheet [decision 107].

The message is cut into branches, faults, severities, terms and words that only lead to them. A piece that is none of
these ends the reading: such a message is left to the weights.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding, Values
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.fault_words import BY_THEN, DEFECT, GRADE, ROWS, WHEN, rows_at, term_in
from bot.language.slots.findings import severity_of
from bot.language.text.likeness import share_in
from bot.language.text.secrecy import without_numbers

LONGEST, SHORTEST_FAULT, LONGEST_FAULT = 160, 4, 24
TWO_AT_LEAST = 9
"""So many characters with two words of a defect may be two faults that were dictated without a pause."""
KEPT = 0.7
"""So much of a fault must stand in the usual reading for it not to be lost."""
_TERMS = frozenset({"days", "due_on"})

_COUNT = f"(?:{NUMBER}|[一两俩仨])"
_NEXT_POINT = (
    f"(?:^|(?<=[，。；： \n啊）]))(?:{NUMBER}[、.．）)]|{NUMBER}是)|(?<= ){NUMBER}(?={PERIOD}|{EVENT})|（{NUMBER}）|其{_COUNT}，|(?<![第{DAY[1:-1]}])再?{_COUNT}个?是|[+＋]"
    f"|(?<=[^，。；： 没])(?:还有{_COUNT}?个?|再{_COUNT}个|完了|然后)(?=..)"
)
_CUT = phrase(
    f"(?P<branches>{BRANCH}(?:[、和跟与及]?{BRANCH})*)|(?P<point>{_NEXT_POINT})|[，。；：！/\n （）“”]"
)
_ENDS_APART = phrase(f"。(?:期限|限期?)?(?:{DAY}|{LENGTH})[^，。；]{{0,8}}。?$")
_WRITE = "(?:[补登]?记录?|登|下[达发]?|[加列挂开]|新增|反馈|处理)"
_LEADS = (
    f"{_COUNT}?[条个项处点]?(?:整改|检查)?(?:问题(?!清单|台账)|毛病)|(?:{_COUNT}[条个项处点]?|[个点])(?:事[儿情]?|不足|意见)(?![箱簿])|{_COUNT}[条项](?![记款目])|(?:{_WRITE}|查)(?:{_COUNT})?[上下了个条]+|(?:登记|下达|新增|反馈)(?=$|问题|{_COUNT}[条个项])"
    f"|(?:检|抽)?查[出到]来?|(?:[检抽核]查|核对)(?=$|时|发现|结果|到|中)|看到|存在|以下|如下|分别为?|内容[为是]|事由是|整改(?:通知)?(?=$)|[我这]有|结果$|该支部|他们|那边|那[个啥]|这[回次]|另外|还有|就是|只是|一样|但是?"
    f"|有(?!{NUMBER}[名人份本次张处]|[关的])|[嗯哦啊哈呀的是了又再也都均兹]|就(?![餐业职])|时?发现(?:其(?![中他余]))?|经(?=[检核查])|现(?=反馈)|请(?![假示销])|麻烦[你您]?|帮我|[给向对]$|给(?=[记登下他])|关于|[你您]好"
)
_LEAD = phrase(f"(?:{_LEADS})*")
_TAILS = "(?:(?<!存在)的问题|(?<![没有啥么现出销得个的])问题|[啊哈呀吧嘛]|(?<![未没漏])(?:你|请|麻烦)?给?(?:他们)?(?:各|分别|一并)?(?:记|登记|下)(?:上|一?下|[一]?[个条](?:问题|整改)?))+$"
_TAIL = phrase(_TAILS)
_BESIDE = phrase(
    f"(?>(?:的材料|谢谢啦?|出来|一[下并眼]|要改|台账|{_LEADS}|{_WRITE}|整改|通知|{_COUNT}个?|{DAY}|{PART}|[我你您他要给向对刚才在到去从来走看了完过下各个事予行这]|进行|[检抽]查|支部|查阅?|辛苦|打扰|分开|程度|期限|瞅"
    "|(?:别的|其他|总体|整体)(?:情况|上|是)?[都还挺蛮]*(?:好|行|良好|不错|可以|整齐))*)"
)
_THEM = f"(?:(?P<all>(?:以上|[这那]?{_COUNT}[家个条项]?)?请?(?:都|均|各|统统))|(?P<this>这[个条])|{ROWS})?"
_RATED = phrase(
    f"{_THEM}(?:程度|性质|问题|我觉得|还是|得|请|[算按属定记写是为于]|登记)*(?<!不)(?P<grade>{GRADE})(?:问题|的|程度)?(?:登?记|处理|就[行好])?$"
)
_DONE = "(?:要|必须|务必|得)?(?:完成)?(?:改过来|整?改[好完正喽]?|整完|补[齐上好]|完成|纠正|到位|完毕|即可)*"
_DUE = phrase(
    f"(?P<all>(?:{_COUNT}家)?(?:都|均|各|统统))?(?P<lead>(?:麻烦|[请让叫给]|要求|他们?|其|限期?|整改|期限|[于在为是个]|下(?=个))*)"
    f"(?P<when>{WHEN})(?P<by>{BY_THEN})?(?:的?时间)?(?P<done>{_DONE})(?:好吗)?$"
)
_OF_SOMETHING_ELSE = phrase(
    f"{NAME}|{ITEM}|八有|好像|可能|修好|没人(?:$|接|在)|收到|分数|的分|结果有|人数有误|的会$|标项|没有?(?:过期|代签|损坏|涂改)|名单|人员$|情况|事项|原因|为何|怎|咋|要不要|看看|的(?:同志|材料)$|[未没]检?查|没去|来得及|异常|违规|不存在|未见|发现|已[更换补改]|改$|记不|[未没]在?$|整改|验收|销号|延期|异议|签收|通过|退回|打回|[得扣几打评多]分|{NUMBER}分|星|催|提醒|通知|告诉|[吗么呢嘛谁哪啥]|[我你咱]|问[题提]|没事|几|多少|列[一出]|没改|未[改销]|没销|[逾超]期|[？…]|也没"
    "|是不是|有没有|没有?$|还[没缺差]|不[对是用]|[查看]完|如果|要是|的话|算不算|因为|听说|据说|他们?说|已经|原来|其实|[那这][条个项]|也[是有]$|错了$"
)
_ASKS = phrase(
    "(.)[不没]\\1|对吧|再给|退[给回]|是否|[吗呢](?<!好吗)|[没未]有?(?:发现|查出|得|啥|什么)?问[题提]"
)
_HAS_A_VALUE = phrase(f"{GRADE}|{WHEN}{BY_THEN}.{{0,2}}[改补]|[给限]{LENGTH}|^{EVENT}?.?$")
_FORMAL = phrase("[^部还，。 ]{3}未..|[都均](?:没|未)|没[收交]齐")
_IS_AROUND_IT = phrase("[，：（） ]|支部|[记登]上?一?[条个]|^(?:都是|均?存在|来)|问题$|[内前]整?改|整改$")
_EXPLAINS = phrase("比如|例如|看不出|连|而(?!且)|但|却|甚至|导致|只|明显|也|都|还")
_WRITTEN_DOWN = phrase(f"问题|毛病|[查发][出到现]|登记|记[上下一个条]|下达|{GRADE}|整改|限")
_PLAINLY_A_FAULT = phrase(
    "缺[页失少]|不[全齐符规完]|空白|空着|过期|代签|雷同|抄|造假|损坏|坏了|破损|褪色|丢失|遗失|涂改|有误|有错|后补|潦草|杂物"
    "|[没未]有?(?:制定|[写填]|更新|公示|上墙|[归存]档|签[字名]|装订|留存|盖章|目录|页码)|(?:没有|缺少?|未制定)[^，。 ]{0,5}(?:计划|记录|表|方案|讲稿|照片|课件)|记录[没缺]"
)


@dataclass(slots=True)
class _FaultRow:
    branches: Sequence[str]
    text: str
    own: Values = field(default_factory=dict)
    has_its_own: bool = False
    """A value has been said of it alone."""
    is_apart: bool = False
    """It is plainly a fault of its own, and no second half of the one before."""


class _Unreadable(Exception):
    """A piece is none of the things that stand on a sheet."""


def may_be_a_sheet(said: Said) -> bool:
    """A first look."""
    is_such = bool(said.speaker.roles) and len(said.words) <= LONGEST and said.first(BRANCH) is not None
    return is_such and DEFECT.search(said.words) is not None and not _ASKS.search(said.words)


def as_a_sheet(said: Said, usual: Understanding, *, on_his_round: bool = False) -> Understanding:
    """The `usual` reading, unless the sheet has what that lacks.

    Args:
        on_his_round: he has just told of a fault, so that 五支部支委会没开 is one more, and no question.
    """
    rows = _rows(said) if may_be_a_sheet(said) else []
    if not rows or usual.parts or len({one.intent for one in usual.readings}) > 1:
        return usual
    found = tuple(
        reading(Intent.ADD_FINDING, branch=branch, text=row.text, **row.own)
        for row in rows
        for branch in row.branches
    )
    if usual.asked is None and {one.intent for one in usual.readings} == {Intent.ADD_FINDING}:
        known = [str(one.slots.get("text", "")) for one in usual.readings]
        is_lost = any(all(share_in(row.text, one) < KEPT for one in known) for row in rows)
        had = {name for one in usual.readings for name in one.slots} & {"severity", "indicator", *_TERMS}
        has = {name for one in found for name in one.slots}
        if had - has - (_TERMS if has & _TERMS else set()):
            return usual
        is_more = len(found) > len(known) and all(row.is_apart for row in rows[1:])
        if len(found) == len(known):
            return Understanding(tuple(map(_in_its_words, found, usual.readings)))
        return Understanding(found) if is_lost or is_more else usual
    if usual.asked is None and usual.readings[0].intent in WRITES and not any(row.own for row in rows):
        return usual
    is_in_doubt = len(found) > 1 or usual.sure is not Sure.QUITE or _is_unanswered(usual)
    is_meant = (
        on_his_round
        or len(rows) > 1
        or any(row.own for row in rows)
        or usual.readings[0].intent is Intent.ADD_FINDING
        or _WRITTEN_DOWN.search(said.words)
        or _PLAINLY_A_FAULT.search(said.words)
        or (is_in_doubt and _FORMAL.search(said.words))
    )
    return Understanding(found) if is_meant else usual


def _is_unanswered(usual: Understanding) -> bool:
    first = usual.readings[0]
    return usual.asked is not None or first.intent is Intent.OTHER or "gist" in first.slots


def _in_its_words(found: Reading, usual: Reading) -> Reading:
    """The weights know better where a fault begins and ends, unless they have taken in what stands around it."""
    text = str(usual.slots.get("text", ""))
    is_clean = share_in(found.slots["text"], text) == 1 and not _IS_AROUND_IT.search(text)
    return Reading(found.intent, {**found.slots, "text": text}) if is_clean else found


def faults_of(said: Said, branch: str) -> list[Reading]:
    """Words that name no branch: of this one."""
    rows = _rows(said, branch)
    return [
        reading(Intent.ADD_FINDING, branch=branch, text=row.text, **row.own)
        for row in rows
        if row.branches == [branch]
    ]


def _rows(said: Said, branch: str = "") -> list[_FaultRow]:
    try:
        return _FaultSheet(said.aside(), [branch] if branch else []).rows()
    except _Unreadable:
        return []


@dataclass
class _FaultSheet:
    said: Said
    branches: Sequence[str]
    found: list[_FaultRow] = field(default_factory=list)
    ahead: Values = field(default_factory=dict)
    """What has been said of the faults to come."""
    last_said: Values = field(default_factory=dict)
    """What stands behind the last fault, and may be of them all."""
    is_open: bool = False
    """A branch has been named, and no fault of it yet."""
    is_counted: bool = False

    def rows(self) -> list[_FaultRow]:
        text, at = self.said.text.rstrip("？") if self.said.words.endswith("好吗？") else self.said.text, 0
        for cut in _CUT.finditer(text):
            self._clause(text[at : cut.start()])
            at = cut.end()
            self.is_counted |= bool(cut["point"])
            if cut["branches"]:
                self._branches(cut["branches"], is_behind=text.startswith("的", at))
        self._clause(text[at:])
        if self.is_open or not all(row.branches for row in self.found):
            raise _Unreadable
        self._share(
            is_a_sentence=self.is_counted
            and text.count("。", 0, -1) == 1
            and _ENDS_APART.search(text) is not None
        )
        return self.found

    def _branches(self, marks: str, *, is_behind: bool) -> None:
        named = list(dict.fromkeys(self.said.part(marks).values(BRANCH)))
        if self.is_open or {ALL, OWN} & set(named):
            raise _Unreadable
        homeless = [row for row in self.found if not row.branches]
        if homeless and not is_behind:
            raise _Unreadable
        for row in homeless:
            row.branches = named
        self.branches, self.is_open = named, not homeless
        self.ahead = {} if self.found and not homeless else self.ahead

    def _clause(self, text: str) -> None:
        if re.search(f"{_COUNT}[条个项处点]?(?:问题|事)|{_COUNT}[条项处点](?:$|啊)", text):
            self.is_counted = True
        behind: list[re.Match[str]] = []
        if self.found and re.fullmatch(f"(?:(?:整改)?期限[为是]?)?{DAY}", text):
            text += "前"
        while text and (not _BESIDE.fullmatch(text) or self._term(text)):
            text = _TAIL.sub("", text)
            value = _RATED.search(text) or self._term(text)
            if value is None:
                break
            behind.insert(0, value)
            text = text[: value.start()]
        if not _BESIDE.fullmatch(text):
            lead = _LEAD.match(text)
            for fault in _enumerated(text[lead.end() if lead else 0 :]):
                self._fault(fault)
        for value in behind:
            self._value(value)

    def _term(self, text: str) -> re.Match[str] | None:
        found = _DUE.search(text)
        is_one = found and (
            found["by"]
            or found["done"]
            or re.search("[给限]", found["lead"])
            or (found.start() == 0 and re.fullmatch(LENGTH, found["when"]))
        )
        return found if is_one else None

    def _fault(self, text: str) -> None:
        words = without_numbers(self.said.plain(text))
        is_one = DEFECT.search(words) and SHORTEST_FAULT <= len(words) <= LONGEST_FAULT
        explains = self.found and not self.is_open and _EXPLAINS.match(words)
        may_be_two = self.is_counted and len(DEFECT.findall(words)) > 1 and len(words) > TWO_AT_LEAST
        if (
            not is_one
            or explains
            or may_be_two
            or _HAS_A_VALUE.search(text)
            or _OF_SOMETHING_ELSE.search(text)
        ):
            raise _Unreadable
        is_apart = self.is_counted or self.is_open or bool(self.found and self.found[-1].own)
        self.found.append(_FaultRow(self.branches, words, dict(self.ahead), is_apart=is_apart))
        self.is_open, self.last_said = False, {}

    def _value(self, found: re.Match[str]) -> None:
        groups = found.groupdict()
        told: Values = (
            {"severity": severity_of(found["grade"]) or "minor"}
            if "grade" in groups
            else term_in(self.said, found[0], found["when"])
        )
        if not told:
            raise _Unreadable
        if self.is_open or not self.found:
            self.ahead |= told
        elif any(groups.get(name) for name in ("nth", "numbered", "middle", "end")):
            those = rows_at(self.said, found, len(self.found))
            if not those:
                raise _Unreadable
            for at in those:
                self.found[at].own |= told
        elif found["all"]:
            for row in self.found:
                row.own |= {} if _has(row, told) else told
                row.is_apart = True
        elif _has(self.found[-1], told):
            raise _Unreadable  # he has thought better of it
        else:
            self.found[-1].own |= told
            self.found[-1].has_its_own = True
            self.last_said |= {} if groups.get("this") else told

    def _share(self, *, is_a_sentence: bool) -> None:
        """A term that is said once, at the end, is of them all; unless the others have had words of their own.

        Args:
            is_a_sentence: a full stop parts the last words from a list.
        """
        others, term = self.found[:-1], {name: it for name, it in self.last_said.items() if name in _TERMS}
        if is_a_sentence and term and not any(_has(row, term) for row in others):
            for row in others:
                row.own |= term
        if not self.last_said or any(row.has_its_own for row in others):
            return
        if "severity" in self.last_said and others:
            raise _Unreadable  # as often of the last alone
        for row in others:
            row.own |= self.last_said


def _has(row: _FaultRow, told: Values) -> bool:
    return not row.own.keys().isdisjoint(_TERMS if _TERMS & told.keys() else told)


def _enumerated(text: str) -> Iterator[str]:
    """台账无目录、照片未归档 are two; 记录、签到表不全 is one."""
    parts = re.split("[、和]", text)
    yield from parts if all(DEFECT.search(one) and len(one) >= SHORTEST_FAULT for one in parts) else [text]
