"""Talks and services name people by name: who is renamed on the roster keeps them."""

import sqlalchemy as sa
from alembic import op

revision = "0027"
down_revision = "0026"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("members", sa.Column("former_names", sa.JSON(), nullable=True))


def downgrade() -> None:
    op.drop_column("members", "former_names")
