import { buildTableExamples, type FeatureExamples, T } from './feature.js'

const KEYED = [
  'CREATE TABLE t (i INTEGER PRIMARY KEY, v VARCHAR)',
  "INSERT INTO t VALUES (1, 'a'), (2, 'b')",
]
const WITH_DEFAULT = 'CREATE TABLE t (i INTEGER DEFAULT 42, v VARCHAR)'
const NEWS = [...T, "CREATE TABLE news AS SELECT * FROM (VALUES (2, 'B'), (4, 'D')) AS r(i, v)"]

export const CHANGES: FeatureExamples = {
  ...buildTableExamples(T, {
    'INSERT ... VALUES': "INSERT INTO t VALUES (4, 'd'), (5, NULL)",
    'INSERT ... SELECT': 'INSERT INTO t SELECT i + 3, v FROM t',
    'INSERT ... BY NAME': "INSERT INTO t BY NAME SELECT 'd' AS v, 4 AS i",
    'INSERT ... RETURNING': "INSERT INTO t VALUES (4, 'd') RETURNING *",
    UPDATE: "UPDATE t SET i = i + 2, v = 'x' WHERE i > 1",
    'UPDATE ... RETURNING': 'UPDATE t SET i = i + 2 WHERE i > 1 RETURNING i, v',
    DELETE: 'DELETE FROM t WHERE i > 1',
    'DELETE ... RETURNING': 'DELETE FROM t WHERE i > 1 RETURNING *',
    TRUNCATE: 'TRUNCATE t',
    'WITH ... INSERT': "WITH n AS (SELECT 4 AS i, 'd' AS v) INSERT INTO t SELECT * FROM n",
  }),
  ...buildTableExamples([WITH_DEFAULT], {
    'INSERT ... DEFAULT VALUES': 'INSERT INTO t DEFAULT VALUES',
    'INSERT ... VALUES (DEFAULT)': "INSERT INTO t VALUES (DEFAULT, 'a')",
  }),
  ...buildTableExamples([WITH_DEFAULT, "INSERT INTO t VALUES (1, 'a')"], {
    'UPDATE to DEFAULT': 'UPDATE t SET i = DEFAULT',
  }),
  ...buildTableExamples(KEYED, {
    'INSERT OR REPLACE': "INSERT OR REPLACE INTO t VALUES (2, 'B'), (3, 'c')",
    'INSERT OR IGNORE': "INSERT OR IGNORE INTO t VALUES (2, 'B'), (3, 'c')",
    'INSERT ... ON CONFLICT DO NOTHING':
      "INSERT INTO t VALUES (2, 'B'), (3, 'c') ON CONFLICT DO NOTHING",
    'INSERT ... ON CONFLICT DO UPDATE':
      "INSERT INTO t VALUES (2, 'B'), (3, 'c') ON CONFLICT (i) DO UPDATE SET v = excluded.v",
  }),
  ...buildTableExamples(NEWS, {
    'UPDATE ... FROM': 'UPDATE t SET v = news.v FROM news WHERE news.i = t.i',
    'DELETE ... USING': "DELETE FROM t USING news WHERE news.v = 'B' AND news.i = t.i",
    'MERGE INTO':
      'MERGE INTO t USING news ON t.i = news.i WHEN MATCHED THEN UPDATE SET v = news.v WHEN NOT MATCHED THEN INSERT VALUES (news.i, news.v)',
    'MERGE INTO ... DELETE': 'MERGE INTO t USING news ON t.i = news.i WHEN MATCHED THEN DELETE',
    'MERGE INTO ... WHEN MATCHED AND':
      "MERGE INTO t USING news ON t.i <= news.i AND news.i = 2 WHEN MATCHED AND t.i = 1 THEN UPDATE SET v = 'x' WHEN MATCHED AND t.i > 0 THEN DELETE",
    'MERGE INTO ... USING (column)': 'MERGE INTO t USING news USING (i) WHEN MATCHED THEN UPDATE',
  }),
}

/**
 * Only the probe tests these. A run writes no files on a server, and would read any `t.csv` that
 * happens to exist.
 */
export const FILES: FeatureExamples = {
  ...buildTableExamples(
    T,
    { 'COPY ... TO a CSV file': "COPY t TO 't.csv' (HEADER)" },
    "SELECT * FROM 't.csv'",
  ),
  ...buildTableExamples(
    T,
    { 'COPY ... TO a Parquet file': "COPY t TO 't.parquet' (FORMAT parquet)" },
    "SELECT * FROM 't.parquet'",
  ),
  ...buildTableExamples([...T, "COPY t TO 't.csv' (HEADER)"], {
    'COPY ... FROM a CSV file': "COPY t FROM 't.csv' (HEADER)",
  }),
}
