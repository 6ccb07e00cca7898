import {
  buildSingleStatementExamples,
  buildTableExamples,
  type FeatureExamples,
  T,
} from './feature.js'

const VIEW = [...T, 'CREATE VIEW w AS SELECT i FROM t']
const MOOD = "CREATE TYPE mood AS ENUM ('sad', 'happy')"

const TABLES: FeatureExamples = {
  ...buildTableExamples(undefined, {
    'CREATE TABLE': 'CREATE TABLE t (i INTEGER, v VARCHAR)',
    'CREATE TABLE ... AS': "CREATE TABLE t AS SELECT 42 AS i, 'duck' AS v",
    'CREATE TABLE ... AS ... WITH NO DATA':
      "CREATE TABLE t AS SELECT 42 AS i, 'duck' AS v WITH NO DATA",
    'CREATE TEMP TABLE': 'CREATE TEMP TABLE t (i INTEGER)',
    'CREATE TABLE ... PRIMARY KEY':
      'CREATE TABLE t (i INTEGER PRIMARY KEY, v VARCHAR); INSERT INTO t VALUES (1, NULL), (1, NULL)',
    'CREATE TABLE ... UNIQUE':
      "CREATE TABLE t (i INTEGER, v VARCHAR, UNIQUE (i, v)); INSERT INTO t VALUES (1, 'a'), (1, 'a')",
    'CREATE TABLE ... NOT NULL': 'CREATE TABLE t (i INTEGER NOT NULL); INSERT INTO t VALUES (NULL)',
    'CREATE TABLE ... CHECK': 'CREATE TABLE t (i INTEGER CHECK (i > 0)); INSERT INTO t VALUES (-1)',
    'CREATE TABLE ... DEFAULT':
      'CREATE TABLE t (i INTEGER, n INTEGER DEFAULT 6 * 7); INSERT INTO t (i) VALUES (1)',
    'CREATE TABLE ... GENERATED ALWAYS AS':
      'CREATE TABLE t (i INTEGER, twice INTEGER GENERATED ALWAYS AS (i * 2)); INSERT INTO t VALUES (21)',
  }),
  ...buildTableExamples(
    ['CREATE TABLE parent (id INTEGER PRIMARY KEY)', 'INSERT INTO parent VALUES (1)'],
    {
      'CREATE TABLE ... REFERENCES':
        'CREATE TABLE child (id INTEGER REFERENCES parent (id)); INSERT INTO child VALUES (2)',
    },
    'SELECT * FROM child',
  ),
  ...buildTableExamples(T, {
    'CREATE TABLE IF NOT EXISTS': 'CREATE TABLE IF NOT EXISTS t (x DATE)',
    'CREATE OR REPLACE TABLE': 'CREATE OR REPLACE TABLE t (x DATE)',
    'DROP TABLE': 'DROP TABLE t',
  }),
  ...buildSingleStatementExamples({ 'DROP TABLE IF EXISTS': 'DROP TABLE IF EXISTS t' }),
  ...buildSingleStatementExamples(
    {
      'COMMENT ON TABLE': "COMMENT ON TABLE t IS 'all of them'",
      'COMMENT ON COLUMN': "COMMENT ON COLUMN t.v IS 'a letter'",
    },
    T,
  ),
}

const COLUMNS: FeatureExamples = {
  ...buildTableExamples(T, {
    'ALTER TABLE ... ADD COLUMN': "ALTER TABLE t ADD COLUMN n VARCHAR DEFAULT 'new'",
    'ALTER TABLE ... ADD COLUMN IF NOT EXISTS': 'ALTER TABLE t ADD COLUMN IF NOT EXISTS v VARCHAR',
    'ALTER TABLE ... DROP COLUMN': 'ALTER TABLE t DROP COLUMN v',
    'ALTER TABLE ... RENAME COLUMN': 'ALTER TABLE t RENAME COLUMN v TO name',
    'ALTER TABLE ... ALTER COLUMN TYPE': 'ALTER TABLE t ALTER COLUMN i TYPE BIGINT',
    'ALTER TABLE ... ALTER COLUMN TYPE ... USING':
      "ALTER TABLE t ALTER COLUMN i TYPE VARCHAR USING concat(v, '-', i)",
    'ALTER TABLE ... SET DEFAULT':
      "ALTER TABLE t ALTER COLUMN v SET DEFAULT 'x'; INSERT INTO t (i) VALUES (4)",
    'ALTER TABLE ... SET NOT NULL':
      "ALTER TABLE t ALTER COLUMN i SET NOT NULL; INSERT INTO t VALUES (NULL, 'd')",
    'ALTER TABLE ... ADD PRIMARY KEY':
      "ALTER TABLE t ADD PRIMARY KEY (i); INSERT INTO t VALUES (1, 'again')",
  }),
  ...buildTableExamples(["CREATE TABLE t (i INTEGER, v VARCHAR DEFAULT 'x')"], {
    'ALTER TABLE ... DROP DEFAULT':
      'ALTER TABLE t ALTER COLUMN v DROP DEFAULT; INSERT INTO t (i) VALUES (4)',
  }),
  ...buildTableExamples(['CREATE TABLE t (i INTEGER NOT NULL)'], {
    'ALTER TABLE ... DROP NOT NULL':
      'ALTER TABLE t ALTER COLUMN i DROP NOT NULL; INSERT INTO t VALUES (NULL)',
  }),
  ...buildTableExamples(
    ["CREATE TABLE t AS SELECT {'a': 1} AS s"],
    { 'ALTER TABLE ... ADD COLUMN in a struct': 'ALTER TABLE t ADD COLUMN s.b VARCHAR' },
    'SELECT s.a, s.b FROM t',
  ),
  ...buildTableExamples(
    T,
    { 'ALTER TABLE ... RENAME TO': 'ALTER TABLE t RENAME TO other' },
    'SELECT * FROM other',
  ),
}

const VIEWS_AND_INDEXES: FeatureExamples = {
  ...buildTableExamples(
    T,
    {
      'CREATE VIEW': 'CREATE VIEW w AS SELECT i FROM t',
      'CREATE TEMP VIEW': 'CREATE TEMP VIEW w AS SELECT 42 AS answer',
    },
    'SELECT * FROM w',
  ),
  ...buildTableExamples(
    VIEW,
    {
      'CREATE OR REPLACE VIEW': 'CREATE OR REPLACE VIEW w AS SELECT i FROM t WHERE i > 1',
      'DROP VIEW': 'DROP VIEW w',
    },
    'SELECT * FROM w',
  ),
  ...buildTableExamples(
    VIEW,
    { 'ALTER VIEW ... RENAME TO': 'ALTER VIEW w RENAME TO other' },
    'SELECT * FROM other',
  ),
  ...buildTableExamples(T, {
    'CREATE INDEX': 'CREATE INDEX by_i ON t (i)',
    'CREATE INDEX on an expression': 'CREATE INDEX by_name ON t (lower(v))',
    'CREATE UNIQUE INDEX': "CREATE UNIQUE INDEX by_i ON t (i); INSERT INTO t VALUES (1, 'again')",
  }),
  ...buildTableExamples([...T, 'CREATE UNIQUE INDEX by_i ON t (i)'], {
    'DROP INDEX': "DROP INDEX by_i; INSERT INTO t VALUES (1, 'again')",
  }),
}

const CREATE_ORDERS = 'CREATE TABLE sales.orders (id INTEGER)'
const ORDERS = 'SELECT * FROM sales.orders'

const OTHERS: FeatureExamples = {
  'CREATE SEQUENCE': {
    sql: 'CREATE SEQUENCE ids START 10 INCREMENT BY 5',
    shows: "SELECT nextval('ids') AS v",
  },
  'DROP SEQUENCE': {
    setup: ['CREATE SEQUENCE ids'],
    sql: 'DROP SEQUENCE ids',
    shows: "SELECT nextval('ids') AS v",
  },
  'CREATE TYPE ... AS ENUM': { sql: MOOD, shows: "SELECT CAST('happy' AS mood) AS v" },
  'CREATE TYPE ... AS STRUCT': {
    sql: 'CREATE TYPE pair AS STRUCT(a INTEGER, b VARCHAR)',
    shows: "SELECT CAST(ROW(1, 'x') AS pair).b AS v",
  },
  'CREATE TYPE of another type': {
    sql: 'CREATE TYPE price AS DECIMAL(12, 2)',
    shows: "SELECT CAST('1.5' AS price) AS v",
  },
  'DROP TYPE': { setup: [MOOD], sql: 'DROP TYPE mood', shows: "SELECT CAST('happy' AS mood) AS v" },
  'CREATE MACRO': {
    sql: 'CREATE MACRO plus_one(a) AS a + 1',
    shows: 'SELECT plus_one(41) AS v',
  },
  'CREATE MACRO ... AS TABLE': {
    sql: 'CREATE MACRO first_numbers(n) AS TABLE SELECT * FROM range(n) AS r(i)',
    shows: 'SELECT * FROM first_numbers(3)',
  },
  'CREATE MACRO with a default': {
    sql: 'CREATE MACRO plus(a, b := 2) AS a + b',
    shows: 'SELECT plus(40) AS v, plus(40, b := 3) AS w',
  },
  'CREATE FUNCTION': {
    sql: 'CREATE FUNCTION plus_one(a) AS a + 1',
    shows: 'SELECT plus_one(41) AS v',
  },
  'DROP MACRO': {
    setup: ['CREATE MACRO plus_one(a) AS a + 1'],
    sql: 'DROP MACRO plus_one',
    shows: 'SELECT plus_one(41) AS v',
  },
  ...buildTableExamples(
    undefined,
    { 'CREATE SCHEMA': `CREATE SCHEMA sales; ${CREATE_ORDERS}` },
    ORDERS,
  ),
  ...buildTableExamples(
    ['CREATE SCHEMA sales'],
    { 'DROP SCHEMA': `DROP SCHEMA sales; ${CREATE_ORDERS}` },
    ORDERS,
  ),
  ...buildTableExamples(
    ['CREATE SCHEMA sales', CREATE_ORDERS],
    { 'DROP SCHEMA ... CASCADE': 'DROP SCHEMA sales CASCADE' },
    ORDERS,
  ),
}

export const DEFINITIONS: FeatureExamples = {
  ...TABLES,
  ...COLUMNS,
  ...VIEWS_AND_INDEXES,
  ...OTHERS,
}
