"""The attendance part of a report: numbers and names together, and whether they fit [talk 2, 7]."""

import re
from dataclasses import dataclass, field

from bot.language.intents import Values
from bot.language.marking.marks import EVENT, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.headcount import EVERYONE, REST, head_count, missing_counts
from bot.language.slots.parts_played import PartsPlayed, parts_played


@dataclass(frozen=True, slots=True)
class Problem:
    """What does not fit, as a question; `cures` are words that would make it fit."""

    text: str
    cures: tuple[str, ...] = ()


@dataclass
class WhoCame:
    """Slots as a reading has them [program 5]; `problem` is what does not fit."""

    slots: Values = field(default_factory=dict)
    problem: Problem | None = None
    unknown: int = 0  # named as away, but not to be resolved

    @property
    def is_said(self) -> bool:
        """Somebody's presence or absence was reported [talk 10]."""
        return self.unknown > 0 or any(name in self.slots for name in ("present", "leave", "absent"))


def attendance(said: Said) -> WhoCame:
    counts: Values = dict(head_count(said.text, said.marks))
    missing = missing_counts(said.text, said.marks)
    parts = parts_played(said)
    named = bool(parts.leave or parts.absent or parts.unknown)
    if counts.get("present") == "all" and (
        named
        or only_named_came(said.text)
        or (REST.search(said.text) and not _EVERYONE_FIRST.search(said.text))
    ):
        del counts["present"]  # all but the named, or they alone
    if not named and not missing and "present" not in counts and _all_were_there(said, parts):
        counts["present"] = "all"
    return who_came(counts, missing, parts)


_LEFT_EARLY = phrase(
    f"{NAME}(?:[、和跟]?{NAME})*(?:同志|有事|中途)*(?:早退|提前[^，。]{{0,6}}[走离]|先走)[^，。]*"
)
_THE_REST_CAME = phrase(
    "(?:其[他它余]|别|剩下)的?(?:人|同志|党员)*(?:都|全部?|均)(?:按时|准时)?(?:到|来|参加)[了齐会]*(?=$|[，。； ])"
)
_IS_ACCOUNTED_FOR = phrase(f"{NAME}|{EVENT}|^(?:主题|内容|地点|议题|学的?|研究|讨论)")
_SOMEBODY_MAY_BE_AWAY = phrase(f"除|没|未|不|假|缺|差|组|{NUMBER}")


def _all_were_there(said: Said, parts: PartsPlayed) -> bool:
    """李强迟到，高翔早退，其余都到了: the rest are the rest of those who came, too."""
    others = said.part(_LEFT_EARLY.sub("", said.text))
    some_did = bool(parts.late) or others.text != said.text
    all_told = set(others.known()) <= {*parts.late, *parts.roles.values()}
    all_told = all_told and len(others.known()) == len(re.findall(NAME, others.text))
    before, *the_rest = _THE_REST_CAME.split(others.text)
    all_told = all_told and all(map(_IS_ACCOUNTED_FOR.search, re.findall("[^，。；]+", before)))
    return some_did and all_told and bool(the_rest) and not others.has(_SOMEBODY_MAY_BE_AWAY)


def who_came(counts: Values, missing: dict[str, int], parts: PartsPlayed) -> WhoCame:
    """The slots of a reading. Where somebody is named, the names stand and the number is checked against them."""
    slots: Values = dict(counts)
    if sum(missing.get(part, 0) for part in ("leave", "absent")) == len(parts.leave) + len(parts.absent):
        missing = {part: number for part, number in missing.items() if part == "late"}  # 缺两个: A出差，B没来
    if parts.leave:
        slots["leave"] = [_absence(person.name, parts.reasons.get(person.account)) for person in parts.leave]
    elif "leave" in missing and not parts.unknown:
        slots["leave"] = missing["leave"]
    for name, people in (("absent", parts.absent), ("late", parts.late)):
        if people:
            slots[name] = [person.name for person in people]
        elif name in missing and not parts.unknown:
            slots[name] = missing[name]
    slots.update({role: person.name for role, person in parts.roles.items()})
    return WhoCame(slots, _problem(counts, missing, parts), parts.unknown)


_THOSE_NAMED = phrase(
    f"{NAME}(?:同志)?(?:[，、和跟与及 ]*(?:还有)?{NAME}(?:同志)?)*(?:今天|昨天|其实|确实|几[个位]|[他她]们|[都也全已经就])*(?=[到来在参])"
)


def only_named_came(text: str) -> bool:
    """李娜 李强都到了: 都 is said of those named, and nobody else is spoken of."""
    rest, named = _THOSE_NAMED.subn("，", text)
    uncounted = named > 0 and not re.search(NUMBER, text)
    return uncounted and not EVERYONE.search(rest) and not REST.search(rest)


_EVERYONE_FIRST = phrase("无一缺席|没有请假")


def _absence(name: str, reason: str | None) -> dict[str, str]:
    return {"name": name} if reason is None else {"name": name, "reason": reason}


def _problem(counts: Values, missing: dict[str, int], parts: PartsPlayed) -> Problem | None:
    """Why the numbers contradict each other [talk 2], or None."""
    due, present = counts.get("due"), counts.get("present")
    on_leave = max(len(parts.leave), missing.get("leave", 0))
    absent = max(len(parts.absent), missing.get("absent", 0))
    if not parts.unknown:
        for what, named, number in (
            ("请假", parts.leave, missing.get("leave")),
            ("缺席", parts.absent, missing.get("absent")),
        ):
            if named and number is not None and number != len(named):
                return _names_and_number(what, number, [person.name for person in named], due, present)
    if not isinstance(due, int) or not isinstance(present, int):
        return None
    if present > due:
        return Problem(f"应到{due}，实到{present}，实到比应到还多。请问应到、实到各是几人？")
    away = on_leave + absent
    said = away or "leave" in missing or "absent" in missing
    if not said or present + away == due or parts.unknown:
        return None
    return (
        _too_many(due, present, parts, on_leave, absent)
        if present + away > due
        else _too_few(due, present, on_leave, absent)
    )


def _names_and_number(what: str, number: int, names: list[str], due: object, present: object) -> Problem:
    listed = "、".join(names)
    cure = f"{what}{len(names)}"
    if isinstance(due, int) and isinstance(present, int) and present + len(names) == due:
        return Problem(
            f"应到{due}，实到{present}，{what}{number}，对不上：{what}的是否只有{listed}？", (cure,)
        )
    return Problem(
        f"说是{what}{number}人，点到名字的是{listed}{len(names)}人，对不上。请问{what}的是哪几位？", (cure,)
    )


def _too_many(due: int, present: int, parts: PartsPlayed, on_leave: int, absent: int) -> Problem:
    """More came and were away than were due: somebody is counted twice, or a number is wrong."""
    away = on_leave + absent
    names = "、".join(person.name for person in [*parts.leave, *parts.absent])
    twice = (
        f"是否{names}也算在内"
        if names and present + away - due == len([*parts.leave, *parts.absent])
        else f"实到是{due - away}人，还是应到{present + away}人"
    )
    cures = [f"实到{due - away}"] if due >= away else []
    return Problem(
        f"{_sums(due, present, on_leave, absent)}，对不上：{twice}？", (*cures, f"应到{present + away}")
    )


def _too_few(due: int, present: int, on_leave: int, absent: int) -> Problem:
    rest = due - present - on_leave - absent
    cures = (f"缺席{absent + rest}", f"实到{present + rest}") if not absent else (f"实到{present + rest}",)
    return Problem(
        f"{_sums(due, present, on_leave, absent)}，还差{rest}人：是请假、缺席，还是实到{present + rest}人？",
        cures,
    )


def _sums(due: int, present: int, on_leave: int, absent: int) -> str:
    away = "".join(f"，{what}{count}" for what, count in (("请假", on_leave), ("缺席", absent)) if count)
    return f"应到{due}，实到{present}{away or '，没有人请假'}"
