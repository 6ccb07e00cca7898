import { expect, test } from 'vitest'
import { QUERIES } from '../../../src/mutants/queries.js'
import { WRITES } from '../../../src/mutants/writes.js'

/** Each mutant's SQL rewrite, by mutant name. */
const REWRITES = new Map(
  Object.entries({ ...QUERIES, ...WRITES }).flatMap(([name, mutant]) =>
    'rewrite' in mutant ? [[name, mutant.rewrite]] : [],
  ),
)

const SHOWN = [
  [
    'not-keeps-unknown',
    'WHERE NOT (a AND NOT (b))',
    'WHERE NOT coalesce((a AND NOT coalesce((b), false)), false)',
  ],
  ['left-join-loses-rows', 'LEFT OUTER JOIN u left join v', 'INNER JOIN u INNER JOIN v'],
  [
    'union-keeps-duplicates',
    'SELECT 1 UNION SELECT 2 UNION ALL SELECT 3',
    'SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 3',
  ],
  ['distinct-ignored-in-aggregate', 'count(DISTINCT a), sum(b)', 'count( a), sum(b)'],
  ['frame-one-row-longer', 'ROWS 2 PRECEDING', 'ROWS 3 PRECEDING'],
  ['aggregate-filter-ignored', 'count(*) FILTER (WHERE a > (1)) AS n', 'count(*)  AS n'],
  [
    'having-ignored',
    'FROM (SELECT b GROUP BY b HAVING b > 1) GROUP BY a HAVING a > 2 ORDER BY a',
    'FROM (SELECT b GROUP BY b ) GROUP BY a  ORDER BY a',
  ],
  ['like-ignores-escape', "a LIKE 'x!%' ESCAPE '!' AND b", "a LIKE 'x!%'  AND b"],
  [
    'distinct-from-as-unequal',
    'a IS DISTINCT FROM b OR a IS NOT DISTINCT FROM b',
    'a <> b OR a = b',
  ],
  ['full-join-loses-rows', 'FULL JOIN u', 'LEFT JOIN u'],
  ['semi-join-repeats-rows', 'FROM t SEMI JOIN u', 'FROM t INNER JOIN u'],
  ['except-keeps-duplicates', 'a EXCEPT b EXCEPT ALL c', 'a EXCEPT ALL b EXCEPT ALL c'],
  [
    'distinct-keeps-duplicates',
    'SELECT DISTINCT a; SELECT DISTINCT ON (a) b',
    'SELECT a; SELECT DISTINCT ON (a) b',
  ],
  ['like-ignores-case', "a NOT LIKE 'x'", "a NOT ILIKE 'x'"],
  ['frame-without-following', 'AND 3 FOLLOWING', 'AND 0 FOLLOWING'],
  ['qualify-ignored', 'FROM t QUALIFY a > 1', 'FROM t '],
  ['ignore-nulls-ignored', 'lag(a IGNORE NULLS) OVER w', 'lag(a ) OVER w'],
  ['star-keeps-excluded', '* EXCLUDE (a, b) FROM t', '*  FROM t'],
  ['star-replaces-nothing', '* REPLACE (a + (1) AS a) FROM t', '*  FROM t'],
  ['rollup-as-cube', 'GROUP BY ROLLUP (a, b)', 'GROUP BY CUBE (a, b)'],
  ['offset-one-too-many', 'LIMIT 3 OFFSET 1', 'LIMIT 3 OFFSET 2'],
  ['nulls-last-ignored', 'ORDER BY a NULLS LAST', 'ORDER BY a NULLS FIRST'],
  ['right-join-loses-rows', 'RIGHT JOIN u', 'INNER JOIN u'],
  ['union-all-loses-duplicates', 'a UNION ALL b UNION c', 'a UNION b UNION c'],
  ['descending-ignored', 'ORDER BY a DESC, b', 'ORDER BY a ASC, b'],
  ['partition-ignored', 'OVER (PARTITION BY a, (b) ORDER BY c)', 'OVER ( ORDER BY c)'],
  ['greater-includes-equal', 'a > b AND c >= d', 'a >= b AND c >= d'],
  [
    'filter-includes-equal',
    'SELECT a < b FROM t WHERE NOT (a < b) ORDER BY a < b',
    'SELECT a < b FROM t WHERE NOT (a <= b) ORDER BY a < b',
  ],
  [
    'constant-includes-equal',
    'a > 5 AND b > (5::INTEGER) AND a > b',
    'a >= 5 AND b >= (5::INTEGER) AND a > b',
  ],
  ['null-test-as-comparison', 'a IS NULL OR b IS NOT NULL', 'a = NULL OR b IS NOT NULL'],
  ['integer-division-keeps-fraction', 'a // 2', 'a / 2'],
  ['similar-to-as-like', "a SIMILAR TO 'b.*'", "a LIKE 'b.*'"],
  ['limit-one-too-few', 'LIMIT 3', 'LIMIT 2'],
  [
    'count-includes-null',
    'count(a), count(*), count(DISTINCT a)',
    'count(*), count(*), count(DISTINCT a)',
  ],
  ['exists-is-true', 'WHERE EXISTS (SELECT 1 FROM t) OR a', 'WHERE true OR a'],
  ['default-as-null', 'VALUES (1, DEFAULT)', 'VALUES (1, NULL)'],
  ['replace-keeps-old-row', 'INSERT OR REPLACE INTO t', 'INSERT OR IGNORE INTO t'],
  [
    'merge-deletes-nothing',
    'WHEN MATCHED AND a > 1 THEN DELETE',
    'WHEN MATCHED AND a > 1 THEN DO NOTHING',
  ],
  [
    'conflict-changes-nothing',
    'ON CONFLICT (k) DO UPDATE SET a = (1) WHERE b RETURNING k',
    'ON CONFLICT (k) DO NOTHING RETURNING k',
  ],
  [
    'merge-branches-reversed',
    'MERGE INTO t USING s ON a WHEN MATCHED AND b THEN DELETE WHEN MATCHED THEN UPDATE SET c = (1) WHEN NOT MATCHED THEN INSERT RETURNING k',
    'MERGE INTO t USING s ON a WHEN MATCHED THEN UPDATE SET c = (1) WHEN MATCHED AND b THEN DELETE WHEN NOT MATCHED THEN INSERT RETURNING k',
  ],
  [
    'merge-inserts-nothing',
    'WHEN NOT MATCHED THEN INSERT (k) VALUES (s.k) WHEN MATCHED THEN DELETE',
    'WHEN NOT MATCHED THEN DO NOTHING WHEN MATCHED THEN DELETE',
  ],
  [
    'merge-condition-ignored',
    'WHEN MATCHED AND a > (1) AND b THEN DELETE',
    'WHEN MATCHED AND true THEN DELETE',
  ],
  ['update-applied-twice', 'UPDATE t SET i=t.i+1', 'UPDATE t SET i=t.i+2'],
  [
    'update-applied-twice',
    'UPDATE t SET n = n + 3, m = n + 1',
    'UPDATE t SET n = n + 6, m = n + 1',
  ],
  [
    'update-applied-twice',
    'UPDATE "t" SET "n 1" = "t"."n 1" + 3, "m" = "n 1" + 1',
    'UPDATE "t" SET "n 1" = "t"."n 1" + 6, "m" = "n 1" + 1',
  ],
  ['update-default-keeps-value', 'UPDATE t SET a = DEFAULT', 'UPDATE t SET a = a'],
  [
    'update-sets-first-column',
    'UPDATE t SET a = f(1, 2), b = 2 FROM s, r WHERE c',
    'UPDATE t SET a = f(1, 2) FROM s, r WHERE c',
  ],
  [
    'delete-using-ignores-condition',
    'DELETE FROM t USING s WHERE t.k = s.k AND s.q < 1 AND b RETURNING k',
    'DELETE FROM t USING s WHERE t.k = s.k  RETURNING k',
  ],
  [
    'returning-shows-old-row',
    'UPDATE t SET n = n + 1 WHERE n < 2 RETURNING k, n',
    'UPDATE t SET n = n + 1 WHERE n < 2 RETURNING k, n - 1 AS n',
  ],
  ['default-drawn-twice', 'CREATE SEQUENCE q INCREMENT 3', 'CREATE SEQUENCE q INCREMENT 6'],
  [
    'insert-loses-last-row',
    'INSERT INTO t VALUES (1), (f(2)), (3) RETURNING k',
    'INSERT INTO t VALUES (1), (f(2)) RETURNING k',
  ],
  [
    'conflict-nothing-fails',
    'INSERT INTO t FROM s ON CONFLICT DO NOTHING',
    'INSERT INTO t FROM s ',
  ],
  [
    'conflict-condition-ignored',
    'ON CONFLICT (k) DO UPDATE SET a = 1 WHERE t.a > 2 RETURNING k',
    'ON CONFLICT (k) DO UPDATE SET a = 1  RETURNING k',
  ],
  [
    'excluded-is-old-row',
    'INSERT INTO s.t VALUES (1) ON CONFLICT (k) DO UPDATE SET n = excluded.n',
    'INSERT INTO s.t VALUES (1) ON CONFLICT (k) DO UPDATE SET n = t.n',
  ],
  ['check-not-held', 'a INTEGER CHECK (a < (9)), b', 'a INTEGER , b'],
  ['unique-not-held', 'a INTEGER UNIQUE, UNIQUE (b)', 'a INTEGER , UNIQUE (b)'],
  ['foreign-key-not-held', 'a INTEGER REFERENCES t (k), b', 'a INTEGER , b'],
  [
    'nulls-order-swapped',
    'ORDER BY a, f(b, c) DESC LIMIT 1',
    'ORDER BY a NULLS FIRST, f(b, c) DESC NULLS FIRST LIMIT 1',
  ],
] as const

test.each(SHOWN)('%s rewrites %s to %s', (name, sql, expected) => {
  expect(REWRITES.get(name)?.(sql)).toBe(expected)
})

test('leaves strings, quoted names and comments unchanged', () => {
  const sql = 'SELECT \'NOT (a) UNION HAVING\' AS "LEFT JOIN" -- LIKE'
  for (const [name, rewrite] of REWRITES) expect(rewrite(sql), name).toBe(sql)
})

test('a line comment does not hide the next line', () => {
  const sql = 'SELECT 1 -- HAVING\nHAVING a'
  expect(QUERIES['having-ignored'].rewrite(sql)).toBe('SELECT 1 -- HAVING\n')
})
