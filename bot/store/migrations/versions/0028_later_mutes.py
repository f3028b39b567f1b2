"""A pause of the reminders that begins on a later day."""

import sqlalchemy as sa
from alembic import op

revision = "0028"
down_revision = "0027"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "later_mutes",
        sa.Column("account", sa.String(length=64), nullable=False),
        sa.Column("since", sa.Date(), nullable=False),
        sa.Column("until", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("account", name=op.f("pk_later_mutes")),
    )


def downgrade() -> None:
    op.drop_table("later_mutes")
