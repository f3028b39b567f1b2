"""What stands on one row of a card, and the plainest words that put something else there."""

from dataclasses import dataclass, field
from datetime import date
from enum import Enum, auto

from bot.domain.rectification import SEVERITY_NAMES, Severity
from bot.language.cards.drafting.values import Marked
from bot.language.cards.shown import Shown
from bot.language.intents import Intent
from bot.language.marking.days import Tense
from bot.language.phrase import phrase

MEETINGS = frozenset({Intent.PLAN_MEETING, Intent.LOG_MEETING})
ENTRIES = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY})
PROBLEMS = frozenset({Intent.ADD_FINDING, Intent.PLAN_ITEM})


class RowFact(Enum):
    DAY = auto()
    HOUR = auto()
    PLACE = auto()
    GRADE = auto()
    OWNER = auto()
    LENGTH = auto()
    TOPIC = auto()
    PERSON = auto()
    """The one member who was missing, or was talked with."""


Facts = dict[RowFact, str]

_PLAINLY = {
    RowFact.DAY: "改到{}",
    RowFact.HOUR: "改到{}",
    RowFact.PLACE: "地点改为{}",
    RowFact.GRADE: "程度改为{}",
    RowFact.OWNER: "责任人改为{}",
    RowFact.LENGTH: "时长改为{}分钟",
    RowFact.TOPIC: "内容改为{}",
}
_QUOTED, _ITS_TERM = phrase("“([^”]+)”"), phrase("(?<=，期限)(?:[0-9]{4}年)?[0-9]+月[0-9]+日")


@dataclass(frozen=True, slots=True)
class OnARow:
    """`matter`: the words of its problem, topic or reminder. Meetings, problems, entries and reminders have `facts`."""

    intent: Intent
    facts: Facts = field(default_factory=dict)
    day: date | None = None
    matter: str = ""
    item: str = ""
    is_ungraded: bool = False

    @property
    def is_past(self) -> bool:
        return self.intent in ENTRIES or self.intent is Intent.LOG_MEETING

    @property
    def has_an_hour_to_come(self) -> bool:
        return self.intent in (Intent.PLAN_MEETING, Intent.NOTIFY)

    def orders(self, wanted: Facts) -> list[str]:
        """For what is not so already, as they would be said to a card with nothing else on it."""
        known = {
            fact: it for fact, it in self.facts.items() if not (fact is RowFact.GRADE and self.is_ungraded)
        }
        return [self._order(fact, it) for fact, it in wanted.items() if known.get(fact) != it]

    def _order(self, fact: RowFact, it: str) -> str:
        if fact is RowFact.PERSON:
            return f"不是{self.facts[fact]}，是{it}"
        return "期限" * (fact is RowFact.DAY and self.intent is Intent.ADD_FINDING) + _PLAINLY[fact].format(
            it
        )


def in_full(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"


def rows_of(card: Shown, marked: Marked) -> list[OnARow]:
    return [_on_it(card, at, marked) for at in card.rows]


def _on_it(card: Shown, at: int, marked: Marked) -> OnARow:
    intent, slots, line = card.readings[at].intent, card.readings[at].slots, card.lines[at]
    reminds = slots.get("what") == "remind_me"
    if intent not in MEETINGS | PROBLEMS | ENTRIES and not reminds:
        return OnARow(
            intent, matter="党费收齐" * (intent is Intent.LOG_DUES), item=str(slots.get("item", ""))
        )
    told, term = slots.get("date") or slots.get("due_on"), _ITS_TERM.search(line)
    day = date.fromisoformat(told) if told else marked(term[0]).glance(Tense.FUTURE) if term else None
    away = [*(one["name"] for one in slots.get("leave", ())), *slots.get("absent", ())]
    away = slots.get("names", []) if intent is Intent.LOG_TALK else away
    facts = {
        RowFact.DAY: day and in_full(day),
        RowFact.HOUR: slots.get("time"),
        RowFact.PLACE: slots.get("place"),
        RowFact.GRADE: intent is Intent.ADD_FINDING
        and SEVERITY_NAMES[Severity(slots.get("severity", Severity.MINOR))],
        RowFact.OWNER: intent is Intent.PLAN_ITEM and slots.get("name"),
        RowFact.LENGTH: intent in ENTRIES and slots.get("minutes"),
        RowFact.TOPIC: intent is Intent.LOG_STUDY and slots.get("topic"),
        RowFact.PERSON: len(away) == 1 and away[0],
    }
    quoted = _QUOTED.search(line) if intent in PROBLEMS else None
    matter = quoted[1] if quoted else str(slots.get("note" if reminds else "topic", ""))
    shown = {fact: str(it) for fact, it in facts.items() if it}
    return OnARow(intent, shown, day, matter, str(slots.get("item", "")), "severity" not in slots)
