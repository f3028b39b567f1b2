"""What several processes share: rates, leases; and on PostgreSQL the tables of procrastinate, which wakes the workers."""

import sqlalchemy as sa
from alembic import op

from bot.store.migrations import job_tables
from bot.store.types import Moment

revision = "0007"
down_revision = "0006"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("promises") as table:
        table.add_column(sa.Column("in_hours", sa.Boolean(), nullable=False, server_default=sa.false()))
    with op.batch_alter_table("promises") as table:
        table.alter_column("in_hours", server_default=None)
    op.create_table(
        "leases",
        sa.Column("name", sa.String(length=40), nullable=False),
        sa.Column("owner", sa.String(length=80), nullable=False),
        sa.Column("until", Moment(), nullable=False),
        sa.PrimaryKeyConstraint("name", name=op.f("pk_leases")),
    )
    op.create_table(
        "rate_buckets",
        sa.Column("key", sa.String(length=255), nullable=False),
        sa.Column("free_at_ms", sa.BigInteger(), nullable=False),
        sa.Column("used", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("key", name=op.f("pk_rate_buckets")),
    )
    job_tables.make()


def downgrade() -> None:
    with op.batch_alter_table("promises") as table:
        table.drop_column("in_hours")
    job_tables.remove()
    op.drop_table("rate_buckets")
    op.drop_table("leases")
