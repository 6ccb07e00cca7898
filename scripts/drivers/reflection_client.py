"""SQLAlchemy's reflection, one connection per call: python reflection_client.py postgres://..."""

import sys

import sqlalchemy as sa

CALLS = [
    lambda inspector: inspector.get_table_names("pond"),
    lambda inspector: inspector.get_view_names("pond"),
    lambda inspector: inspector.get_columns("duck", "pond"),
    lambda inspector: inspector.get_pk_constraint("duck", "pond"),
    lambda inspector: inspector.get_foreign_keys("duck", "pond"),
    lambda inspector: inspector.get_indexes("duck", "pond"),
]

url = sa.make_url(sys.argv[1]).set(drivername="postgresql+psycopg")
engine = sa.create_engine(url, poolclass=sa.NullPool, isolation_level="AUTOCOMMIT")
for call in CALLS:
    with engine.connect() as connection:
        assert call(sa.inspect(connection))
