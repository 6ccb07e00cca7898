import { expect, test } from 'vitest'
import { findEnclosingCall, readPaths, readsExternalData } from '../../../src/sql/read-paths.js'
import { tokenizeWithDepth } from '../../../src/sql/token-depth.js'

test.each([
  ["SELECT 'a.csv', * FROM 'a.csv'", ['a.csv']],
  [
    "FROM \"data/b.parquet\" JOIN 'c.json.gz' USING (i), 'd.tsv'",
    ['data/b.parquet', 'c.json.gz', 'd.tsv'],
  ],
  ["SELECT trim('x.y' FROM 'a.b'), '1.5' IN ('/x', 'e.csv')", []],
  ["FROM read_csv(['a.txt', 'b/*'], delim = '/', names = ['x.y'])", ['a.txt', 'b/*']],
  ["SELECT (SELECT count(*) FROM glob('/data/*.csv'))", ['/data/*.csv']],
  ["COPY t FROM './a.dat' (HEADER); COPY t TO './b.dat'", ['./a.dat']],
  ["ATTACH 'a.db' (READ_ONLY); ATTACH 'b.db' (READ_ONLY false); ATTACH 'c.db'", ['a.db']],
  ["ATTACH 'a.db' AS a (TYPE duckdb, READ_ONLY true)", ['a.db']],
  ["IMPORT DATABASE './x'; PRAGMA import_database('./y')", ['./x', './y']],
  ["FROM '${dir:files}/a.csv'", []],
  ["INSERT INTO t VALUES ('a.csv', 'b.csv')", []],
])('%s', (sql, paths) => {
  const found = readPaths(sql)
  expect(found.map(({ path }) => path)).toEqual(paths)
  for (const { path, start, end } of found) expect(sql.slice(start + 1, end - 1)).toBe(path)
})

test('finds the enclosing call without reading the rest of a long statement', () => {
  const tokens = tokenizeWithDepth(`SELECT f('a')${", g('b')".repeat(1000)}`)
  let reads = 0
  const counted = new Proxy(tokens, {
    get: (all, key) => {
      reads += 1
      return Reflect.get(all, key)
    },
  })
  expect(findEnclosingCall(counted, 3)).toBe('F')
  expect(reads).toBeLessThan(10)
})

test.each([
  ["INSERT INTO t FROM 'data'", true],
  ['INSERT INTO t SELECT * FROM a JOIN "b.csv" USING (k)', true],
  ["INSERT INTO t FROM read_csv(getvariable('path'))", true],
  ["INSERT INTO t FROM sqlite_scan('a.db', 't')", true],
  ["UPDATE t SET a = 1 WHERE b IS NOT DISTINCT FROM '2000-01-04'::DATE", false],
  ["INSERT INTO t VALUES (extract(year FROM '2000-01-04'::DATE))", false],
  ["INSERT INTO t VALUES (trim(BOTH FROM ' a '), substring('ab' FROM 'b'))", false],
  ["INSERT INTO t VALUES ('copied from ''a'' with read_csv(x)')", false],
  ['INSERT INTO read_marks (k) VALUES (1)', false],
])('whether %s reads external data: %s', (sql, expected) => {
  expect(readsExternalData(sql)).toBe(expected)
})
