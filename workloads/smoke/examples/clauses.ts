import { buildSingleStatementExamples, type FeatureExamples } from './feature.js'

const T = "(VALUES (1, 'a'), (2, 'b'), (2, 'c'), (4, 'd')) AS t(i, v)"
const GAPS = "(VALUES (1, 'a'), (NULL, 'b'), (3, 'c')) AS t(i, v)"
const SALES =
  "(VALUES (2023, 'NL', 10), (2024, 'NL', 20), (2024, 'US', 30)) AS s(year, country, amount)"
const U = "(VALUES (2, 'x'), (3, 'y')) AS u(i, w)"
const QUARTERS = '(VALUES (1, 10, 20), (2, 30, 40)) AS q(id, q1, q2)'

/**
 * Examples of query clauses, which read only inline values. Choose rows that distinguish a clause
 * from a similar one, such as EXCEPT from EXCEPT ALL, because a server that translates SQL may
 * confuse them.
 */
export const CLAUSES: FeatureExamples = buildSingleStatementExamples({
  // Rows and their order
  'SELECT without FROM': "SELECT 42 AS i, 'duck' AS v",
  'SELECT without FROM and an alias in front': 'SELECT answer: 42',
  'SELECT of an earlier alias': 'SELECT 6 AS six, six * 7 AS answer',
  'WHERE with an alias': `SELECT i * 2 AS twice FROM ${T} WHERE twice > 2`,
  VALUES: "VALUES (1, 'a'), (2, 'b')",
  'FROM first': `FROM ${T} SELECT v WHERE i = 2`,
  'FROM without SELECT': `FROM ${T}`,
  DISTINCT: `SELECT DISTINCT i FROM ${T}`,
  'DISTINCT ON': `SELECT DISTINCT ON (i) i, v FROM ${T} ORDER BY i, v`,
  'ORDER BY ... NULLS FIRST': `SELECT i, v FROM ${GAPS} ORDER BY i NULLS FIRST`,
  'ORDER BY puts NULL last': `SELECT i, v FROM ${GAPS} ORDER BY i DESC`,
  'ORDER BY ALL': `SELECT i, v FROM ${T} ORDER BY ALL`,
  'ORDER BY ... COLLATE':
    "SELECT v FROM (VALUES ('b'), ('A'), ('a')) AS t(v) ORDER BY v COLLATE NOCASE, v",
  'LIMIT and OFFSET': `SELECT v FROM ${T} ORDER BY v LIMIT 2 OFFSET 1`,
  'LIMIT of a share': `SELECT v FROM ${T} ORDER BY v LIMIT 50%`,
  'FETCH FIRST': `SELECT v FROM ${T} ORDER BY v FETCH FIRST 2 ROWS ONLY`,
  'USING SAMPLE': `SELECT v FROM ${T} USING SAMPLE 2 ROWS`,
  TABLESAMPLE: `SELECT v FROM ${T} TABLESAMPLE reservoir(2 ROWS)`,

  // Columns
  'SELECT * EXCLUDE': `SELECT * EXCLUDE (v) FROM ${T}`,
  'SELECT * REPLACE': `SELECT * REPLACE (i + 1 AS i) FROM ${T}`,
  'SELECT * RENAME': `SELECT * RENAME (v AS letter) FROM ${T}`,
  'SELECT * LIKE': `SELECT * LIKE 'q%' FROM ${QUARTERS}`,
  'COLUMNS(pattern)': `SELECT COLUMNS('q[0-9]') FROM ${QUARTERS}`,
  'COLUMNS(lambda)': `SELECT COLUMNS(lambda c : c LIKE 'q%') FROM ${QUARTERS}`,
  'COLUMNS(*) in an expression': `SELECT min(COLUMNS(*)) FROM ${QUARTERS}`,
  '*COLUMNS in a call': `SELECT greatest(*COLUMNS('q[0-9]')) AS v FROM ${QUARTERS}`,
  'SELECT of a whole row': `SELECT u FROM ${U}`,
  'star of a struct': "SELECT s.* FROM (SELECT {'a': 1, 'b': 'x'} AS s)",

  // Grouping
  'GROUP BY': `SELECT country, sum(amount) AS v FROM ${SALES} GROUP BY country`,
  'GROUP BY ALL': `SELECT country, sum(amount) AS v FROM ${SALES} GROUP BY ALL`,
  'GROUP BY a number': `SELECT country, sum(amount) AS v FROM ${SALES} GROUP BY 1`,
  HAVING: `SELECT country, sum(amount) AS v FROM ${SALES} GROUP BY country HAVING sum(amount) > 30`,
  'GROUPING SETS': `SELECT country, year, sum(amount) AS v FROM ${SALES} GROUP BY GROUPING SETS ((country), (year), ())`,
  ROLLUP: `SELECT country, year, sum(amount) AS v FROM ${SALES} GROUP BY ROLLUP (country, year)`,
  CUBE: `SELECT country, year, sum(amount) AS v FROM ${SALES} GROUP BY CUBE (country, year)`,
  GROUPING: `SELECT country, GROUPING(country) AS g FROM ${SALES} GROUP BY ROLLUP (country)`,
  FILTER: `SELECT sum(amount) FILTER (WHERE year = 2024) AS v FROM ${SALES}`,
  'ORDER BY in an aggregate': `SELECT string_agg(v, '-' ORDER BY v DESC) AS v FROM ${T}`,
  'DISTINCT in an aggregate': `SELECT count(DISTINCT i) AS v FROM ${T}`,
  'count of a column': 'SELECT count(v) AS v FROM (VALUES (1), (NULL)) AS t(v)',
  'WITHIN GROUP': `SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY amount) AS v FROM ${SALES}`,
  PIVOT: `PIVOT ${SALES} ON year USING sum(amount)`,
  'PIVOT ... GROUP BY': `PIVOT ${SALES} ON year USING sum(amount) AS total GROUP BY country`,
  'PIVOT in FROM': `SELECT * FROM (SELECT * FROM ${SALES}) PIVOT (sum(amount) FOR year IN (2023, 2024))`,
  UNPIVOT: `UNPIVOT ${QUARTERS} ON q1, q2 INTO NAME quarter VALUE amount`,
  'UNPIVOT in FROM': `SELECT * FROM (SELECT * FROM ${QUARTERS}) UNPIVOT (amount FOR quarter IN (q1, q2))`,

  // Windows
  'OVER (PARTITION BY ... ORDER BY ...)': `SELECT year, country, sum(amount) OVER (PARTITION BY country ORDER BY year) AS v FROM ${SALES}`,
  'ROWS BETWEEN':
    'SELECT i, sum(i) OVER (ORDER BY i ROWS BETWEEN 1 PRECEDING AND CURRENT ROW) AS v FROM (VALUES (1), (2), (3)) AS t(i)',
  'RANGE BETWEEN':
    'SELECT i, sum(i) OVER (ORDER BY i RANGE BETWEEN 1 PRECEDING AND 1 FOLLOWING) AS v FROM (VALUES (1), (2), (4)) AS t(i)',
  'RANGE BETWEEN intervals':
    "SELECT d, count(*) OVER (ORDER BY d RANGE BETWEEN INTERVAL '1 day' PRECEDING AND CURRENT ROW) AS v FROM (VALUES (DATE '2024-02-28'), (DATE '2024-02-29'), (DATE '2024-03-02')) AS t(d)",
  'GROUPS BETWEEN':
    'SELECT i, sum(i) OVER (ORDER BY i GROUPS BETWEEN 1 PRECEDING AND CURRENT ROW) AS v FROM (VALUES (1), (1), (4)) AS t(i)',
  'EXCLUDE CURRENT ROW':
    'SELECT i, sum(i) OVER (ORDER BY i ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING EXCLUDE CURRENT ROW) AS v FROM (VALUES (1), (2), (4)) AS t(i)',
  'IGNORE NULLS':
    'SELECT i, last_value(v IGNORE NULLS) OVER (ORDER BY i) AS v FROM (VALUES (1, 5), (2, NULL)) AS t(i, v)',
  WINDOW:
    'SELECT i, row_number() OVER w AS n FROM (VALUES (1), (2)) AS t(i) WINDOW w AS (ORDER BY i DESC)',
  QUALIFY: `SELECT year, country FROM ${SALES} QUALIFY row_number() OVER (PARTITION BY country ORDER BY year DESC) = 1`,

  // Joins and subqueries
  'INNER JOIN': `SELECT v, w FROM ${T} JOIN ${U} ON t.i = u.i`,
  'LEFT JOIN': `SELECT v, w FROM ${T} LEFT JOIN ${U} ON t.i = u.i`,
  'RIGHT JOIN': `SELECT v, w FROM ${T} RIGHT JOIN ${U} ON t.i = u.i`,
  'FULL JOIN': `SELECT v, w FROM ${T} FULL JOIN ${U} ON t.i = u.i`,
  'CROSS JOIN': `SELECT v, w FROM ${T} CROSS JOIN ${U}`,
  'NATURAL JOIN': `SELECT * FROM ${T} NATURAL JOIN ${U}`,
  'JOIN ... USING': `SELECT * FROM ${T} JOIN ${U} USING (i)`,
  'SEMI JOIN': `SELECT w FROM ${U} SEMI JOIN ${T} USING (i)`,
  'ANTI JOIN': `SELECT v FROM ${T} ANTI JOIN ${U} USING (i)`,
  'ASOF JOIN': `SELECT v, w FROM ${T} ASOF JOIN ${U} ON t.i >= u.i`,
  'POSITIONAL JOIN': `SELECT v, w FROM ${T} POSITIONAL JOIN ${U}`,
  LATERAL: 'SELECT i, n FROM (VALUES (1), (2)) AS t(i), LATERAL (SELECT i + 1 AS n) AS l',
  'subquery that refers to its outer query': `SELECT v, (SELECT max(w) FROM ${U} WHERE u.i >= t.i) AS w FROM ${T}`,
  EXISTS: `SELECT v FROM ${T} WHERE EXISTS (SELECT 1 FROM ${U} WHERE u.i = t.i)`,
  'ANY of a subquery': `SELECT v FROM ${T} WHERE i = ANY (SELECT i FROM ${U})`,
  'IN of rows': `SELECT v FROM ${T} WHERE (i, v) IN ((1, 'a'), (2, 'c'))`,

  // Set operations and CTEs
  UNION: 'SELECT 1 AS i UNION SELECT 1 UNION SELECT 2',
  'UNION ALL': 'SELECT 1 AS i UNION ALL SELECT 1',
  'UNION BY NAME': "SELECT 1 AS i, 'a' AS v UNION BY NAME SELECT 'b' AS v",
  INTERSECT: 'SELECT * FROM (VALUES (1), (2), (2)) AS t(i) INTERSECT VALUES (2), (2)',
  'INTERSECT ALL':
    'SELECT * FROM (VALUES (2), (2), (2)) AS t(i) INTERSECT ALL SELECT * FROM (VALUES (2), (2)) AS u(i)',
  EXCEPT: 'SELECT * FROM (VALUES (1), (1), (2)) AS t(i) EXCEPT SELECT 2',
  'EXCEPT ALL': 'SELECT * FROM (VALUES (2), (2)) AS t(i) EXCEPT ALL SELECT 2',
  WITH: 'WITH a AS (SELECT 41 AS i), b AS (SELECT i + 1 AS i FROM a) SELECT * FROM b',
  'WITH ... AS MATERIALIZED': 'WITH a AS MATERIALIZED (SELECT 42 AS i) SELECT * FROM a',
  'WITH RECURSIVE':
    'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 4) SELECT * FROM n',
  'WITH RECURSIVE ... USING KEY':
    'WITH RECURSIVE n(k, i) USING KEY (k) AS (SELECT 1, 1 UNION SELECT k, i + 1 FROM n WHERE i < 4) SELECT * FROM n',

  // Expressions
  CASE: `SELECT v, CASE WHEN i > 1 THEN 'many' ELSE 'few' END AS n FROM ${T}`,
  'CAST with ::': "SELECT '42'::INTEGER AS v",
  TRY_CAST: "SELECT TRY_CAST('duck' AS INTEGER) AS v",
  TRY: "SELECT TRY(CAST('duck' AS INTEGER)) AS v",
  'division of integers': 'SELECT 7 / 2 AS v, 7 // 2 AS w',
  'IS NULL': 'SELECT NULL IS NULL AS v, 1 IS NULL AS w',
  'IS DISTINCT FROM': 'SELECT 1 IS DISTINCT FROM NULL AS v, NULL IS DISTINCT FROM NULL AS w',
  'NOT of NULL': `SELECT v FROM ${GAPS} WHERE NOT (i = 1)`,
  BETWEEN: 'SELECT 1 BETWEEN 1 AND 3 AS v, 3 BETWEEN 1 AND 3 AS w, 4 BETWEEN 1 AND 3 AS x',
  LIKE: "SELECT 'Duck' LIKE 'D_c%' AS v, 'Duck' LIKE 'd%' AS w",
  'LIKE ... ESCAPE': "SELECT 'a_' LIKE 'a!_' ESCAPE '!' AS v, 'ab' LIKE 'a!_' ESCAPE '!' AS w",
  ILIKE: "SELECT 'Duck' ILIKE 'd%' AS v",
  'SIMILAR TO': "SELECT 'duck' SIMILAR TO 'd.*k' AS v",
  GLOB: "SELECT 'duck' GLOB 'd*' AS v",
  'AT TIME ZONE': "SELECT TIMESTAMP '2024-02-29 12:00:00' AT TIME ZONE 'Asia/Tokyo' AS v",
  EXTRACT: "SELECT EXTRACT(year FROM DATE '2024-02-29') AS v",
  'INTERVAL with a number': 'SELECT INTERVAL 3 DAYS AS v',
  'numbers with underscores': 'SELECT 1_000_000 AS v',
  'text with escapes': "SELECT E'a\\nb' AS v",
  'text in dollars': "SELECT $$it's$$ AS v",
  'list of values': "SELECT [1, 2, 3] AS v, ['a', NULL] AS w",
  'struct of values': "SELECT {'a': 1, 'b': 'x'} AS v",
  'MAP of values': "SELECT MAP {'a': 1, 'b': 2} AS v",
  'element of a list': 'SELECT ([10, 20, 30])[2] AS v, ([10, 20, 30])[-1] AS w',
  'slice of a list': 'SELECT ([10, 20, 30])[2:3] AS v',
  'slice with steps': 'SELECT ([1, 2, 3, 4, 5])[1:5:2] AS v',
  'field of a struct': "SELECT ({'a': 42}).a AS v, ({'a': 42})['a'] AS w",
  'element of a MAP': "SELECT MAP {'a': 1}['a'] AS v",
  'slice of a text': "SELECT 'DuckDB'[1:4] AS v",
  'list comprehension': 'SELECT [x * 2 FOR x IN [1, 2, 3] IF x > 1] AS v',
  lambda: 'SELECT list_transform([1, 2, 3], lambda x : x + 1) AS v',
  'lambda with an arrow': 'SELECT list_transform([1, 2, 3], x -> x + 1) AS v',
  'calls in a chain': "SELECT ('duck').upper().reverse() AS v",
  'named arguments': "SELECT struct_pack(a := 1, b := 'x') AS v",
  'unnest of a list': 'SELECT unnest([1, 2, 3]) AS v',
  'unnest of a struct': "SELECT unnest({'a': 1, 'b': 'x'})",
  'unnest in FROM': 'SELECT v FROM unnest([1, 2, 3]) AS t(v)',
  'WITH ORDINALITY': "SELECT * FROM unnest(['a', 'b']) WITH ORDINALITY AS t(v, n)",
  'JSON operators': `SELECT '{"a": {"b": 42}}'::JSON -> 'a' ->> 'b' AS v`,
  'IN with NULL': 'SELECT 1 IN (1, 2, NULL) AS v, 3 IN (1, 2, NULL) AS w',
  'quoted names keep their letters': 'SELECT 1 AS "Id", 2 AS Name',
})
