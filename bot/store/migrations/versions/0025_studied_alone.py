"""Whether somebody studied by himself: on a Friday that he attended, nothing else tells it."""

import sqlalchemy as sa
from alembic import op

revision = "0025"
down_revision = "0024"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("study_entries", sa.Column("alone", sa.Boolean(), nullable=True))


def downgrade() -> None:
    op.drop_column("study_entries", "alone")
