"""What one person recorded or was answered last is asked at nearly every message: it is found without reading everybody's."""

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"
branch_labels = None
depends_on = None

FACTS = (
    "activities", "attendance", "study_entries", "leaves", "talks", "trainings", "dues", "services", "pledges",
    "rectification_items", "ballots", "grades", "room_items", "terms", "applications", "waivers", "veto_flags",
)  # fmt: skip
INDEXES = {**dict.fromkeys(FACTS, ("recorded_by", "recorded_at")), "inbox": ("address", "received_at")}
OF_THE_AUDIT = {"ix_audit_actor_at": ["actor", "at"], "ix_audit_object": ["object"]}
LOOKED_UP = sa.text(
    "(action = 'leave_approved' OR action = 'leave_refused' OR action = 'leave_revoked' OR action = 'training_revoked')"
)


def upgrade() -> None:
    for table, columns in INDEXES.items():
        op.create_index(op.f("_".join(("ix", table, *columns))), table, list(columns))
    for name, its in OF_THE_AUDIT.items():
        op.create_index(op.f(name), "audit", its, sqlite_where=LOOKED_UP, postgresql_where=LOOKED_UP)
    _order_keys("C")


def downgrade() -> None:
    _order_keys("default")
    for name in OF_THE_AUDIT:
        op.drop_index(op.f(name), "audit")
    for table, columns in INDEXES.items():
        op.drop_index(op.f("_".join(("ix", table, *columns))), table)


def _order_keys(collation: str) -> None:
    if op.get_context().dialect.name == "postgresql":
        op.alter_column("promises", "key", type_=sa.String(255, collation=collation))
