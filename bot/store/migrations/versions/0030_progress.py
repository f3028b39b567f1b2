"""A step that tells how far the work on a problem has come."""

from alembic import op

revision = "0030"
down_revision = "0029"
branch_labels = None
depends_on = None

ACTIONS = (
    "issue", "acknowledge", "plan", "progress", "report", "submit", "return", "ask_extension", "grant_extension",
    "refuse_extension", "close", "reopen", "cancel", "object", "reject_objection", "regrade", "take_back",
)  # fmt: skip


def upgrade() -> None:
    with op.batch_alter_table("item_steps") as table:
        table.drop_constraint(op.f("ck_item_steps_action"), type_="check")
        table.create_check_constraint(op.f("ck_item_steps_action"), f"action IN {ACTIONS!r}")


def downgrade() -> None:
    """The wider check stays, and with it the steps that need it: an older program goes back by its backup."""
