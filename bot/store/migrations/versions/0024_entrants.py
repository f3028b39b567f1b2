"""What the rating of all branches needs of each, kept with its standing."""

import sqlalchemy as sa
from alembic import op

from bot.store.types import BigId

revision = "0024"
down_revision = "0023"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "entrants",
        sa.Column("year", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("branch_id", BigId, nullable=False),
        sa.Column("entrant", sa.Text(), nullable=False),
        sa.Column("noticed_on", sa.Date(), nullable=True),
        sa.Column("outcome", sa.Text(), nullable=True),
        sa.ForeignKeyConstraint(["branch_id"], ["branches.id"], name=op.f("fk_entrants_branch_id_branches")),
        sa.PrimaryKeyConstraint("year", "branch_id", name=op.f("pk_entrants")),
    )


def downgrade() -> None:
    op.drop_table("entrants")
