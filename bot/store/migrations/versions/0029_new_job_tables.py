"""The tables of procrastinate 3.12."""

from bot.store.migrations import job_tables

revision = "0029"
down_revision = "0028"
branch_labels = None
depends_on = None


def upgrade() -> None:
    job_tables.remove()
    job_tables.make()


def downgrade() -> None:
    """They stay: an older program goes back by its backup."""
