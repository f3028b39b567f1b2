"""Who acts, and through which door."""

from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from bot.store.work import Work


class Origin(NamedTuple):
    """Written beside every fact and every audit row. `source` is the name of a platform, import, cli or web."""

    actor: str = ""
    role: str = ""
    source: str = ""
    message_id: str = ""
    on_behalf_of: str = ""


NOBODY = Origin()


def recorded_values(work: "Work", state: str) -> dict[str, object]:
    """What a fact written here has in the columns that every fact has (`columns.recorded`)."""
    return {
        "state": state,
        "source": work.origin.source or None,
        "message_id": work.origin.message_id or None,
        "recorded_by": work.origin.actor or None,
        "recorded_at": work.at,
    }
