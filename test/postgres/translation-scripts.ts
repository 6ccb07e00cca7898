/** Scripts that PostgreSQL runs. A statement that begins with `!` fails there. */
export const SCRIPTS: Readonly<Record<string, string>> = {
  'grouping sets': `CREATE TABLE t (v int, n int); INSERT INTO t VALUES (1, 1), (1, 2), (2, NULL);
    SELECT v, n, count(*) FROM t GROUP BY v, ROLLUP (n) ORDER BY 1, 2, 3;
    SELECT v, n, count(*) FROM t GROUP BY v, CUBE (n) ORDER BY 1, 2, 3`,
  'fractional seconds': `CREATE TABLE t (d timestamp(3)); INSERT INTO t VALUES ('2024-05-06 07:08:01.7');
    SELECT extract(second FROM d), date_part('milliseconds', d), extract(year FROM d) FROM t;
    SELECT count(*) FROM t WHERE date_part('year', d) > 1.5;
    SELECT count(*) FROM t WHERE date_part('second', d) > 1.5`,
  'division and NULL order': `CREATE TABLE t (n int, f float8); INSERT INTO t VALUES (7, 7), (-7, 1), (NULL, 2);
    SELECT n / 2.0 FROM t ORDER BY f; SELECT n / 2 FROM t ORDER BY f;
    UPDATE t SET n = (n + 4)/-2; SELECT n, f / 2 FROM t ORDER BY n DESC LIMIT 2`,
  savepoints: `CREATE TABLE t (n int PRIMARY KEY);
    BEGIN; SAVEPOINT s; INSERT INTO t VALUES (1); ROLLBACK TO s; INSERT INTO t VALUES (2); COMMIT;
    BEGIN; INSERT INTO t VALUES (3); SAVEPOINT s; !INSERT INTO t VALUES (2); ROLLBACK TO s;
    INSERT INTO t VALUES (4); COMMIT AND CHAIN; DELETE FROM t; ROLLBACK; SELECT n FROM t ORDER BY n`,
  'the search path': `CREATE SCHEMA other; CREATE TABLE t (n int); CREATE TABLE other.t (m int, k int UNIQUE);
    BEGIN; SET LOCAL search_path = other; INSERT INTO t VALUES (1, 2); ALTER TABLE t DROP m; COMMIT;
    BEGIN; SET search_path = other; ROLLBACK; INSERT INTO t VALUES (3); SELECT * FROM t; SELECT * FROM other.t`,
  'prepared statements': `PREPARE q (int) AS SELECT $1 + 1; EXECUTE q(1); DEALLOCATE ALL; !EXECUTE q(1);
    PREPARE q AS SELECT 5; EXECUTE q; DEALLOCATE PREPARE q; !EXECUTE q`,
  TRUNCATE: `CREATE TABLE a (id serial PRIMARY KEY, n int); CREATE TABLE b (id serial, a int REFERENCES a);
    INSERT INTO a (n) VALUES (1), (2); INSERT INTO b (a) VALUES (1); !INSERT INTO b VALUES (NULL, 1);
    TRUNCATE a RESTART IDENTITY CASCADE; INSERT INTO a (n) VALUES (3); SELECT * FROM a; SELECT * FROM b`,
  'volatile defaults': `CREATE TABLE t (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), n int, r float8 DEFAULT random(),
      made timestamp(3) NOT NULL DEFAULT CURRENT_TIMESTAMP, due timestamptz DEFAULT now() + interval '1 day',
      utc timestamp DEFAULT (now() AT TIME ZONE 'utc'), tags text[] DEFAULT '{a}');
    INSERT INTO t (n) VALUES (1), (2); ALTER TABLE t ADD day date NOT NULL DEFAULT CURRENT_DATE;
    ALTER TABLE t ALTER made SET DEFAULT CURRENT_TIMESTAMP(3); INSERT INTO t (n) VALUES (3);
    SELECT count(DISTINCT id), count(DISTINCT r), count(day), count(utc), min(tags[1]) FROM t WHERE due > made AND r < 1`,
  enums: `CREATE TYPE "Size" AS ENUM ('s', 'l'); CREATE TABLE t (n int PRIMARY KEY, size "Size" DEFAULT 's'::"Size");
    INSERT INTO t VALUES (1, 'l'); ALTER TYPE "Size" ADD VALUE 'm' BEFORE 'l'; INSERT INTO t VALUES (2, 'm'), (3, DEFAULT);
    SELECT * FROM t ORDER BY size;
    BEGIN; CREATE TYPE "Size_new" AS ENUM ('l', 'm', 's'); ALTER TABLE t ALTER size DROP DEFAULT;
    ALTER TABLE t ALTER size TYPE "Size_new" USING (size::text::"Size_new");
    ALTER TYPE "Size" RENAME TO "Size_old"; ALTER TYPE "Size_new" RENAME TO "Size"; DROP TYPE "Size_old"; COMMIT;
    ALTER TABLE t ADD other "Size" DEFAULT 'm'; SELECT * FROM t ORDER BY size`,
  indexes: `CREATE TABLE t (a int, "order" int); CREATE INDEX ON t (a); CREATE INDEX ON t ("order");
    CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS u ON t (a) INCLUDE ("order"); INSERT INTO t VALUES (1, 1);
    ALTER INDEX u RENAME TO v; ALTER TABLE t RENAME TO s; !INSERT INTO s VALUES (1, 2);
    DROP INDEX CONCURRENTLY IF EXISTS v; DROP INDEX t_order_idx; INSERT INTO s VALUES (1, 2); SELECT count(*) FROM s`,
  'constraints under a view': `CREATE TABLE t (a int PRIMARY KEY, b text CHECK (b <> '')); INSERT INTO t VALUES (1, 'x');
    CREATE VIEW v AS SELECT a FROM t; ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (a, b);
    INSERT INTO t VALUES (1, 'y'); !INSERT INTO t VALUES (1, 'y'); !INSERT INTO t VALUES (2, '');
    ALTER TABLE t ALTER b TYPE varchar(9) USING upper(b); SELECT * FROM t ORDER BY b; SELECT * FROM v;
    DROP TABLE t CASCADE; CREATE VIEW v AS SELECT 1 AS a`,
  LIKE: `CREATE TABLE t (a int PRIMARY KEY, b int DEFAULT 5); CREATE TABLE u (z int, LIKE t);
    CREATE TABLE w (LIKE t INCLUDING ALL); INSERT INTO u (a) VALUES (1), (1); INSERT INTO w VALUES (1, DEFAULT);
    !INSERT INTO w VALUES (1, 1); SELECT * FROM u; SELECT * FROM w`,
}

export const MIGRATION_SETUP: readonly string[] = [
  'CREATE TABLE t (a int, id serial PRIMARY KEY, b int UNIQUE, c int DEFAULT 7)',
  'CREATE INDEX first ON t (c)',
  'INSERT INTO t (a, b, c) VALUES (1, 2, 3), (4, 5, 6)',
]

/** Steps of random migrations. `@` and `#` stand for column names. */
export const MIGRATION_STEPS: readonly string[] = [
  'ALTER TABLE t ADD @ int',
  'ALTER TABLE t ADD COLUMN IF NOT EXISTS @ int NOT NULL DEFAULT 3',
  'ALTER TABLE t ADD @ int NOT NULL DEFAULT (1 + 1)',
  'ALTER TABLE t ADD @ int UNIQUE CHECK (@ > 0)',
  'ALTER TABLE t DROP @',
  'ALTER TABLE t DROP @, ADD # bigint DEFAULT 9',
  'ALTER TABLE t RENAME @ TO #',
  'ALTER TABLE t ALTER @ TYPE bigint USING @ + 10',
  'ALTER TABLE t ALTER @ SET NOT NULL',
  'ALTER TABLE t ALTER @ DROP NOT NULL',
  'ALTER TABLE t ALTER @ SET DEFAULT 8',
  'ALTER TABLE t ADD CONSTRAINT k_# UNIQUE (@)',
  'ALTER TABLE t ADD CONSTRAINT k_# CHECK (@ < 500)',
  'ALTER TABLE t DROP CONSTRAINT k_@',
  'ALTER TABLE t DROP CONSTRAINT t_b_key',
  'CREATE INDEX i_@ ON t (@, #)',
  'CREATE UNIQUE INDEX i_@ ON t (@)',
  'DROP INDEX i_@',
  'DROP INDEX first',
  'UPDATE t SET @ = @ + 100',
  'UPDATE t SET @ = 1',
  'DELETE FROM t WHERE @ < 3',
  'INSERT INTO t (id, @) SELECT coalesce(max(id), 0) + 1, 40 FROM t',
]
