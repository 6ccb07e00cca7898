import { expect, test } from 'vitest'
import { parseCursorStatement } from '../../../src/sql/cursor-statement.js'
import { mayFailOnRow } from '../../../src/sql/row-errors.js'

test.each([
  ['declare C no scroll cursor for select 1;', 'c', 'NO SCROLL CURSOR', 'select 1'],
  ['DECLARE "C" CURSOR FOR TABLE t FOR UPDATE OF t NOWAIT', 'C', 'CURSOR', 'TABLE t'],
  ['DECLARE c CURSOR FOR TABLE t FOR SHARE LIMIT (1)', 'c', 'CURSOR', 'TABLE t LIMIT (1)'],
  ['DECLARE c CURSOR FOR FROM (TABLE t FOR SHARE)', 'c', 'CURSOR', 'FROM (TABLE t FOR SHARE)'],
  ['FETCH FORWARD 10 FROM c', 'c', 'FORWARD 10', ''],
  ['MOVE ALL IN c', 'c', 'ALL', ''],
  ['CLOSE ALL', undefined, '', ''],
  ['CLOSE "ALL"', 'ALL', '', ''],
])('parses %s', (sql, name, words, query) => {
  const one = parseCursorStatement(sql)
  expect([one?.name, one?.words.join(' '), one?.query]).toEqual([name, words, query])
})

test.each([
  ['SELECT * FROM t WHERE k = -1 AND v IN ($1::TEXT, CAST($2 AS TEXT)) LIMIT 1', false],
  ['SELECT t.*, count(*) FROM t JOIN u USING (k) GROUP BY ALL LIMIT 1', false],
  ['SELECT v::INT FROM t LIMIT 1', true],
  ['SELECT CAST(v AS INT) FROM t LIMIT 1', true],
  ['SELECT k * 2 FROM t LIMIT 1', true],
  ['SELECT ln(k) FROM t LIMIT 1', true],
  ['SELECT k, (SELECT v FROM u WHERE u.k = t.k) FROM t LIMIT 1', true],
])('whether %s may fail on a later row: %s', (sql, expected) => {
  expect(mayFailOnRow(sql)).toBe(expected)
})
