"""A message beside the matter in hand [decision 108]."""

from dataclasses import dataclass

from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.language.intents import Intent, Reading, Sure, Understanding
from bot.language.marking.said import Said
from bot.store.work import Work

Readings = tuple[Reading, ...]


@dataclass(frozen=True, slots=True)
class Utterance:
    """A message, what it would be `alone`, and what stands on the `card` that waits."""

    message: Message
    alone: Understanding
    said: Said
    card: Readings
    work: Work

    @property
    def plainly(self) -> Readings:
        """What it is read as without any doubt."""
        return self.alone.readings if self.alone.asked is None and self.alone.sure is Sure.QUITE else ()

    @property
    def shown(self) -> str:
        return shown_before_the_notice(self.message, self.work)

    def on_the_card(self, intent: Intent) -> Readings:
        return self.card if all(one.intent is intent for one in self.card) else ()

    def is_plainly_something_but(self, *intents: Intent) -> bool:
        """It is read, without any doubt, as a matter that is none of these."""
        return any(one.intent not in (Intent.OTHER, Intent.HELP, *intents) for one in self.plainly)
