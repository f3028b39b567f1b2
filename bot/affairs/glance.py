"""A branch's year as lists of many branches show it, and its part in the sums of all."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from bot.affairs.overview import Overview, counting
from bot.domain.activity import Event
from bot.domain.facts import Session
from bot.domain.measures.talk_coverage import TalkCoverage
from bot.domain.people import Branch
from bot.domain.progress import ShortProgress
from bot.domain.scoring import Score, Standing
from bot.store.standings import Figure


@dataclass(frozen=True, slots=True)
class Held:
    """One meeting: when, and how many of how many came."""

    on: date
    starts_at: str | None
    due: int
    present: int


@dataclass(frozen=True, slots=True)
class Talked:
    """谈心谈话: with how many it is asked for, and with how many it is still to be held."""

    asked: int
    left: int


@dataclass(frozen=True, slots=True)
class Glance:
    """Of a branch's year everything but its records and the names of people."""

    branch: Branch
    standing: Standing
    life: Mapping[Event, ShortProgress]
    latest: Mapping[Event, Held]
    talks: Talked | None

    def score(self, event: Event) -> Score | None:
        """What the standard gives for holding such meetings."""
        return counting(self.standing, event)

    @property
    def talks_score(self) -> Score | None:
        found = (one for one in self.standing.scores if isinstance(one.indicator.measure, TalkCoverage))
        return next(found, None)


def glance(now: Overview) -> Glance:
    talks = Talked(now.talks.asked, len(now.talks.open)) if now.talks is not None else None
    life = {event: progress.tally for event, progress in now.life.items()}
    latest = {session.event: in_short(session) for session in now.sessions if session.event in life}
    return Glance(now.branch, now.standing.without_names(), life, latest, talks)


def in_short(session: Session) -> Held:
    return Held(session.on, session.activity.starts_at, session.due, session.present)


# ---------------------------------------------------------------------- its part in the sums of all

TALKS, LACKING, APPLIED, NOT_APPLIED, FALLS_SHORT, BARRED, ATTAINABLE = (
    "talks", "lacking", "applied", "not_applied", "falls_short", "barred", "attainable"
)  # fmt: skip
"""Names of sums beside those of the meetings, which are called by their kind."""


def figures(now: Glance) -> tuple[Figure, ...]:
    """Meetings and talks; and which of some things can be said of the branch at all."""
    standing = now.standing
    meetings = [Figure(one.event, one.required, one.done, len(one.missing)) for one in now.life.values()]
    talks = now.talks
    spoken = [Figure(TALKS, talks.asked, talks.asked - talks.left, talks.left)] if talks is not None else []
    caps = [failed.veto.cap_star for failed in standing.vetoes if failed.veto.waiver_allowed]
    said = {
        LACKING: any(one.missing for one in meetings),
        APPLIED: bool(standing.applied),
        NOT_APPLIED: standing.not_applied,
        FALLS_SHORT: standing.falls_short,
        f"{BARRED}{min(caps, default=0)}": bool(caps) and (standing.applied or 0) > min(caps),
    }
    star = Figure(f"{ATTAINABLE}{0 if standing.not_applied else standing.star_attainable}", done=1)
    return (*meetings, *spoken, star, *(Figure(name, missing=1) for name, true in said.items() if true))
