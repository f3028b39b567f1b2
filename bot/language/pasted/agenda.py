"""支委会全到，研究了组织生活会方案，决定29号开: a message, clause by clause, is its frame, its agenda and what was decided [decision 238].

Days, names and meetings in the agenda are words. Nothing is rewritten: each clause goes to one side as it was said.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, field

from bot.language.marking.marks import EVENT, LENGTH, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.pasted import agenda_words as words
from bot.language.pasted.agenda_words import POINT, RESOLUTION, TOPIC
from bot.language.phrase import phrase

LONGEST, MOST_CLAUSES, A_WORD = 240, 24, 2
_CLAUSE = phrase("((?:《[^《》]*》|“[^“”]*”|[^，。；！ ])+)([，。；！ ]*)")
_NUMBERED_WITHIN = phrase("(?<=[一-鿿])(?<![周期拜初第])(?=[二三四五]是)")
_IN_QUOTES = phrase("《[^《》]*》|“[^“”]*”")
_ALL_IN_QUOTES = phrase("^“([^“”]*)”$|^《([^《》]*)》$")
_SOMEBODY_SPEAKS = phrase(f"{NAME}(?:同志)?在?(?:会上)?(?:说|表示|认为|提出|建议|指出|强调|发言|：)")
_WAYS = ("heading", "decides", "agrees", "stresses", "deals", "may_deal")
_KINDS = {"decides": RESOLUTION, "agrees": RESOLUTION, "stresses": POINT}


@dataclass(slots=True)
class Agenda:
    """`frame`: all that is neither. `is_added`: it is said to be one more.

    `is_announced`: a word leads to it, and not only its ending tells; `is_certain`: one that can mean nothing else.
    """

    frame: str = ""
    told: dict[str, list[str]] = field(default_factory=lambda: {TOPIC: [], POINT: [], RESOLUTION: []})
    as_meant: list[str] = field(default_factory=list)  # without the slips of dictation
    is_added: bool = False
    is_announced: bool = False
    is_certain: bool = False
    is_past: bool = False

    @property
    def may_be_its_topic(self) -> bool:
        return bool(self.told[TOPIC])

    @property
    def has_decided(self) -> bool:
        return bool(self.told[RESOLUTION])

    @property
    def may_take_its_place(self) -> bool:
        """主题是…, where the meeting has one."""
        return self.may_be_its_topic and not self.is_added

    @property
    def all_of_it(self) -> list[str]:
        return [one for each in self.told.values() for one in each]


def agenda_of(text: str, marked: Callable[[str], Said], *, is_in_hand: bool = False) -> Agenda | None:
    """None where it has none. `is_in_hand`: the meeting has been named before this message."""
    clauses = (
        _CLAUSE.findall(_NUMBERED_WITHIN.sub("，", text)) if len(text) <= LONGEST and "\n" not in text else []
    )
    if len(clauses) > MOST_CLAUSES:
        return None
    taker = _Taker(marked, has_a_meeting=is_in_hand)
    for clause, pause in clauses:
        taker.take(clause, pause)
    taker.found.frame = taker.found.frame.strip("，。；： ")
    if words.A_LIST_OF_MATTERS.search(taker.found.frame) or any(
        map(words.IS_SAID_TO_US.search, taker.found.all_of_it)
    ):
        return None
    return taker.found if taker.found.all_of_it else None


@dataclass(slots=True)
class _Taker:
    """`kind`: what the clause before was; `is_listing`: a heading or a number has promised more of it.

    `is_empty`: nothing has followed its opening yet; `is_in_a_row`: a name was all of it, which has `begun` the next.
    """

    marked: Callable[[str], Said]
    has_a_meeting: bool
    found: Agenda = field(default_factory=Agenda)
    kind: str = ""
    is_listing: bool = False
    is_empty: bool = False
    is_in_a_row: bool = False
    begun: str = ""

    def take(self, clause: str, pause: str) -> None:
        if not (
            self._as_one_more(clause, pause)
            or self._as_opened(clause, pause)
            or self._as_its_next(clause, pause)
        ):
            self._as_its_frame(clause, pause)
        if "。" in pause and not self.is_empty:
            self.kind, self.is_listing = "", False

    def _as_one_more(self, clause: str, pause: str) -> bool:
        """加个议题…; 把…也放进去"""
        if found := words.PUT_ON_IT.fullmatch(clause):
            before, rest = found["before"], f"议题：{found['words']}"
            if words.A_HEADING_AHEAD.fullmatch(found["words"]):
                rest = found["words"]
        elif found := words.ONE_MORE.match(clause):
            before, rest = found["before"] or found["around"] or "", clause[found.end() :]
            rest = rest if found["around"] is None else f"议题：{rest.removeprefix('议程')}"
        else:
            return False
        if before and not self.kind:
            self._to_the_frame(before, "，")
        elif before and not only_leads_in(self.marked(before)):
            return False
        self.found.is_added = True
        return self._as_opened(rest, pause)

    def _as_opened(self, clause: str, pause: str) -> bool:
        opening = words.OPENING.match(clause)
        if opening is None:
            return self._as_a_lecture(clause, pause) or self._with_its_verb_behind(clause)
        rest, way = clause[opening.end() :], next(one for one in _WAYS if opening[one])
        if not self.has_a_meeting or not self._may_open(
            way, opening[0], rest, has_a_lead=bool(opening["lead"])
        ):
            return False
        goes_on = self.is_listing and self.kind == TOPIC and way in ("deals", "may_deal")
        is_part_of_it = goes_on and opening[0] == opening[way]  # 议题：学习问责条例
        self.kind, self.is_empty = _KINDS.get(way, TOPIC), True
        self.is_listing = goes_on or way == "heading" or bool(opening["numbered"])
        self.found.is_added |= words.ONE_MORE_OF_THEM.search(opening["lead"]) is not None
        self.found.is_announced = True
        self.found.is_past |= "了" in opening[0].removeprefix("对了")
        self.found.is_certain |= way in ("heading", "decides", "deals")
        self._keep(rest, pause, verb=opening[way] if is_part_of_it or way == "agrees" else "")
        return True

    def _may_open(self, way: str, opening: str, rest: str, *, has_a_lead: bool) -> bool:
        """开展了主题党日 and 一致通过 tell of the meeting itself; a bare 要求 or 同意 may be of anybody."""
        if not rest:
            return way in ("heading", "decides") or (way == "deals" and "：" in opening)
        if way in ("heading", "decides", "deals"):
            return (
                way == "heading" or not self._is_of_the_meeting(rest) or self.marked(rest).event() is not None
            )
        if way == "may_deal" and re.search(LENGTH, self.marked(rest).text):
            return False  # 讲了两个小时
        in_its_place = self.kind != RESOLUTION if way == "may_deal" else bool(self.found.all_of_it)
        return (has_a_lead or in_its_place) and not self._is_of_the_meeting(rest)

    def _as_a_lecture(self, clause: str, pause: str) -> bool:
        """张华讲八项规定精神: who gives it is of the frame."""
        said = self.marked(clause)
        found = words.HE_LECTURES.match(said.text) if self.has_a_meeting and not self.kind else None
        who = said.marks.plain(found[0]) if found else ""
        if not who or not clause.startswith(who) or self._is_of_the_meeting(clause[len(who) :]):
            return False
        self._to_the_frame(who.rstrip("的是了"), "，")
        self.kind = TOPIC
        self._keep(clause[len(who) :], pause)
        return True

    def _with_its_verb_behind(self, clause: str) -> bool:
        """就党费基数进行了讨论"""
        found = (
            words.VERB_BEHIND.fullmatch(clause) if self.has_a_meeting and self.kind != RESOLUTION else None
        )
        if found is None or self._is_of_the_meeting(found["words"] or found["first"]):
            return False
        self.kind = TOPIC
        self._keep(found["words"] or found["first"], "")
        return True

    def _as_its_next(self, clause: str, pause: str) -> bool:
        """It goes on with a list; or it can be nothing but what the meeting is about."""
        said, joins = self.marked(clause), words.JOINS.match(clause)
        rest = clause[joins.end() :] if joins else clause
        is_numbered = joins is not None and bool(joins["numbered"])
        is_promised = self.is_empty or (bool(self.kind) and (is_numbered or self.is_in_a_row))
        is_promised |= self.kind == RESOLUTION and said.names_a_day() and said.event() is not None
        if not self.has_a_meeting or _SOMEBODY_SPEAKS.match(said.text):
            return False
        if not is_promised and (words.TO_US.search(rest) or self._is_of_the_meeting(rest)):
            return False
        is_listed = is_promised or is_numbered or (self.kind and joins) or self.kind == RESOLUTION
        may_be = self.is_listing and not words.IS_NO_SUBJECT.search(rest)
        is_bare = (
            (bool(self.kind) or not joins) and not said.first(NAME) and words.IS_A_SUBJECT.fullmatch(rest)
        )
        if not (is_listed or may_be or is_bare):
            return False
        self.found.is_announced |= is_numbered
        self.kind = self.kind or TOPIC
        self._keep(rest, pause)
        return True

    def _as_its_frame(self, clause: str, pause: str) -> None:
        """Up to where, without a pause, the agenda begins."""
        for within in words.OPENING_WITHIN.finditer(_hidden(clause)):
            head = clause[: within.start()]
            said = self.marked(head)
            if self.has_a_meeting or said.event():
                frame, has_a_meeting = self.found.frame, self.has_a_meeting
                who = words.WHO_DID_IT.search(said.text)  # 我传达了…: he has not chaired it for that
                self._to_the_frame(head.removesuffix(said.marks.plain(who[0])) if who else head, "，")
                if self._as_opened(clause[within.start() :], pause):
                    return
                self.found.frame, self.has_a_meeting = frame, has_a_meeting
        self._to_the_frame(clause, pause)

    def _to_the_frame(self, clause: str, pause: str) -> None:
        self.found.frame += clause + pause
        self.has_a_meeting = self.has_a_meeting or re.search(EVENT, self.marked(clause).text) is not None
        self.kind, self.is_listing, self.is_empty = "", False, False

    def _keep(self, rest: str, pause: str, verb: str = "") -> None:
        """Up to where, without a pause, something else begins."""
        rest = rest[joins.end() :] if (joins := words.JOINS.match(rest)) else rest
        self.is_listing |= joins is not None
        end = self._where_it_ends(rest)
        own = _ALL_IN_QUOTES.sub(r"\1\2", words.ONLY_ABOUT_IT.sub("", rest[:end]).strip("：、"))
        self.is_in_a_row = re.fullmatch(NAME, self.marked(own).text) is not None
        self.is_empty &= words.ONLY_COUNTS.fullmatch(own) is None or self.is_listing or "：" in rest
        if self.is_in_a_row:
            self.begun += f"{own}、"
        elif len(own) >= A_WORD and not words.ONLY_COUNTS.fullmatch(own):
            self.found.told[self.kind].append(self.begun + verb.removesuffix("了") + own)
            self.found.as_meant.append(self.marked(own).words)
            self.is_empty, self.begun = False, ""
        if rest[end:]:
            self.take(rest[end:], pause)

    def _where_it_ends(self, rest: str) -> int:
        said = self.marked(rest)
        came = words.WHO_CAME_WITHIN.search(said.text, A_WORD) if self.kind == TOPIC else None
        room = words.ITS_ROOM.search(rest) if self.kind == TOPIC else None
        another = words.ANOTHER_WITHIN.search(_hidden(rest)) or room
        ends = (another.start() if another else -1, rest.find(said.marks.plain(came[0])) if came else -1)
        return min((one for one in ends if one > 0), default=len(rest))

    def _is_of_the_meeting(self, clause: str) -> bool:
        """Which it is, when and where, who came, how they voted."""
        text = self.marked(clause).text
        return not words.OF_THE_MEETING.sub("", text) or words.TELLS_OF_THE_MEETING.search(text) is not None


def only_leads_in(said: Said) -> bool:
    """哦对了，刚才那条再补一句"""
    return not words.LEADS_IN.sub("", re.sub(NUMBER, lambda one: said.marks.plain(one[0]), said.text))


def _hidden(clause: str) -> str:
    """As long as it was, with nothing of a title to be seen."""
    return _IN_QUOTES.sub(lambda title: "·" * len(title[0]), clause)
