import { expect, test } from 'vitest'
import { statement } from '../../../src/core/statement.js'
import {
  buildInternalLoss,
  getLostSql,
  OwnLosses,
} from '../../../src/triage/confirm/lost-connection.js'

const CLOSED = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const

test.each([
  [
    'a generated name becomes a placeholder',
    'DROP SCHEMA "goldeneye_hu6m0_10e6f7_c1" CASCADE',
    'DROP SCHEMA ${schema:own} CASCADE',
  ],
  [
    'a name that was not generated is kept',
    'SELECT goldeneye_no_such_column',
    'SELECT goldeneye_no_such_column',
  ],
  [
    'a string literal is kept',
    "SELECT 'goldeneye_hu6m0_10e6f7_c1'",
    "SELECT 'goldeneye_hu6m0_10e6f7_c1'",
  ],
])('%s', (_, sent, written) => {
  expect(getLostSql(buildInternalLoss([statement(sent)], CLOSED))).toBe(written)
})

test('a statement that is abandoned when the run ends is not blamed on the server', () => {
  const told: number[] = []
  let isOver = false
  const losses = new OwnLosses(
    (_, index) => told.push(index),
    () => isOver,
  )
  const lost = buildInternalLoss([statement('SELECT 1')], CLOSED)
  losses.add(lost)
  isOver = true
  losses.add(lost)
  expect([told, losses.early]).toEqual([[0], [lost]])
})
