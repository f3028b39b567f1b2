"""What wakes the workers is made anew with a newer procrastinate."""

from sqlalchemy import text

from benchmarks.cluster import Cluster
from bot.store import jobs, schema
from bot.store.engine import make_engine

AS_THEY_WERE = (
    "ALTER FUNCTION procrastinate_defer_jobs_v2 RENAME TO procrastinate_defer_jobs_v1",
    "ALTER TYPE procrastinate_job_to_defer_v2 RENAME TO procrastinate_job_to_defer_v1",
    "ALTER TABLE procrastinate_jobs DROP COLUMN lock_mode",
)


def test_a_data_base_of_an_earlier_release_wakes_its_workers_after_the_upgrade(postgres: Cluster) -> None:
    engine = make_engine(postgres.create("earlier_jobs"))
    schema.upgrade_engine(engine, "0028")
    with engine.begin() as connection:
        for statement in AS_THEY_WERE:
            connection.execute(text(statement))

    schema.upgrade_engine(engine)

    with engine.begin() as connection:
        jobs.wake(connection)
        waiting = connection.scalars(text("SELECT task_name FROM procrastinate_jobs")).all()
        left = connection.scalar(text("SELECT to_regtype('procrastinate_job_to_defer_v1')"))
    engine.dispose()
    assert (waiting, left) == ([jobs.TASK], None)
