import { expect, test } from 'vitest'
import { countWidestColumnList } from '../../../src/sql/column-count.js'

test.each([
  ['SELECT 1, f(2, 3), [4, 5, 6, 7] FROM t, u, v, w', 3],
  ['SELECT a FROM (SELECT 1, 2, 3 UNION SELECT 4, 5, 6) GROUP BY a, b, c, d', 3],
  ['SELECT a FROM t WHERE a IN (1, 2, 3, 4)', 1],
  ['CREATE TABLE t (a INTEGER, b DECIMAL(3, 1), c INTEGER)', 3],
  ['INSERT INTO t (a, b) VALUES (1, 2), (3, 4), (5, 6)', 2],
  ['DELETE FROM t', 0],
])('%s: %i', (sql, count) => expect(countWidestColumnList(sql)).toBe(count))
