import { expect, test } from 'vitest'
import { classifyHandling } from '../../../src/lab/statement/classify.js'
import { changesNothing } from '../../../src/sql/effects.js'
import { isRead } from '../../../src/sql/statement-kind.js'

test.each([
  ['WITH d AS (DELETE FROM t RETURNING *) SELECT * FROM d', true],
  ['with a as (select 1), d as materialized ( /* c */ update t set i = 1) from a', true],
  ['WITH d AS (WITH s AS (SELECT 1) INSERT INTO t FROM s) SELECT 1', true],
  ["WITH d AS (SELECT 'AS (DELETE FROM t)' AS update) FROM d", false],
  ['WITH d AS (SELECT * FROM t FOR UPDATE) FROM d', false],
])('%s writes: %s', (sql, writes) => {
  expect(isRead(sql)).toBe(!writes)
  expect(changesNothing(sql)).toBe(!writes)
  expect(classifyHandling(sql).kind).toBe(writes ? 'logged' : 'read')
})
