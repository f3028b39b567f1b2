"""What a deed may look at besides the store: the unit's rules, its working days, and what the machine lends it."""

from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from bot.affairs import rulebook
from bot.config import Settings
from bot.config.platforms import HOME, TITLES
from bot.domain.calendar import WorkCalendar
from bot.domain.standard import Standard
from bot.domain.window import OFFICE_HOURS, Window
from bot.ground.almanac import load_calendar
from bot.ground.chance import Chance, fresh_nonce
from bot.ground.files import Files
from bot.ground.fonts import ChineseFont

NOWHERE = Files(Path("files"))


@dataclass(frozen=True)
class House:
    """Made once for a process and a standard. `window` is when anything may be said unasked."""

    standard: Standard
    calendar: WorkCalendar
    organ: str = ""
    window: Window = OFFICE_HOURS
    files: Files = NOWHERE  # where evidence is kept
    font: ChineseFont | None = None  # for pictures
    chance: Chance = fresh_nonce
    templates: Path | None = None  # the unit's own Word templates
    keeps_misses: bool = True  # what was not understood, without names
    address: str = ""  # of the pages, as phones know it
    known_only: frozenset[str] = frozenset()  # platforms on which we may write only to who has written to us
    private_only: frozenset[str] = frozenset()  # platforms on which notices reach no group
    programs: str = TITLES[HOME]  # what members open to talk to us
    secret: bytes = field(default_factory=lambda: fresh_nonce().encode(), repr=False)  # for seals

    @cached_property
    def rules(self) -> str:
        """Another one whenever the same facts may give other points."""
        return rulebook.hash_of(self.standard, self.calendar)


def furnish(settings: Settings, standard: Standard, font: ChineseFont | None = None) -> House:
    """The house as its configuration describes it."""
    calendar = load_calendar(settings.calendar.holidays, settings.calendar.workdays)
    hours = settings.reminders
    window = Window.between(hours.send_from, hours.send_to, workdays_only=hours.workdays_only)
    files, keeps = Files(Path(settings.files.folder)), settings.privacy.keep_misses
    templates = Path(settings.templates.folder) if settings.templates.folder else None
    server = settings.server
    return House(
        standard,
        calendar,
        settings.organ.name,
        window,
        files,
        font,
        templates=templates,
        keeps_misses=keeps,
        address=server.public_url or f"http://{server.host}:{server.port}",
        known_only=settings.known_only,
        private_only=settings.private_only,
        programs=settings.programs,
        secret=(settings.shared_secret or fresh_nonce()).encode(),
    )
