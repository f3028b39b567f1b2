"""What procrastinate keeps in PostgreSQL. A job holds nothing (store/jobs.py), so they are made anew, never migrated."""

from alembic import op
from procrastinate.schema import SchemaManager

# in the order in which they depend on each other, and by whichever release they were made
_REMOVAL = """
DROP TABLE IF EXISTS procrastinate_events, procrastinate_periodic_defers, procrastinate_jobs, procrastinate_workers CASCADE;
DO $$ DECLARE found record; ours oid := (SELECT oid FROM pg_namespace WHERE nspname = current_schema()); BEGIN
  FOR found IN SELECT oid::regprocedure AS name FROM pg_proc WHERE proname LIKE 'procrastinate\\_%' AND pronamespace = ours LOOP
    EXECUTE 'DROP FUNCTION IF EXISTS ' || found.name || ' CASCADE';
  END LOOP;
  FOR found IN SELECT oid::regtype AS name FROM pg_type WHERE typname LIKE 'procrastinate\\_%' AND typnamespace = ours LOOP
    EXECUTE 'DROP TYPE IF EXISTS ' || found.name || ' CASCADE';
  END LOOP;
END $$;
"""


def make() -> None:
    """As the installed release wants them."""
    _run(SchemaManager.get_schema())


def remove() -> None:
    _run(_REMOVAL)


def _run(script: str) -> None:
    """A script of several statements, as it stands: its percent signs and colons are no parameters."""
    if op.get_context().dialect.name == "postgresql":
        cursor = op.get_bind().connection.cursor()
        cursor.execute(script)
        cursor.close()
