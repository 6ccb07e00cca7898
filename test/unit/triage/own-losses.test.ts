import { expect, test } from 'vitest'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { OwnFailures } from '../../../src/runner/own-failures.js'
import {
  appendToPreviousPlan,
  buildInternalLoss,
  getLostSql,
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
  const losses = new OwnFailures(
    ({ index }) => told.push(index),
    () => isOver,
  )
  losses.add({ statements: [statement('SELECT 1')], outcome: CLOSED })
  isOver = true
  losses.add({ statements: [statement('BEGIN')], outcome: CLOSED })
  expect([told, losses.all.map(({ key }) => key)]).toEqual([[0], ['SELECT: connection-lost']])
})

test('a server that is gone after an unreadable response is traced to that statement', () => {
  const unsent = { ...CLOSED, isSent: false } as const
  const own = buildInternalLoss([statement('SELECT 0')], unsent)
  const plan = planOfStatements(['SELECT 1', 'SELECT 2', 'SELECT 3'].map((sql) => statement(sql)))
  const listBlamed = (second: object) => {
    const records = [{ kind: 'done' }, second, unsent].map((outcome, stepIndex) => ({
      stepIndex,
      outcomes: [outcome],
    }))
    return appendToPreviousPlan({ plan, records } as never, own)?.plan.steps.map(
      (step) => step.kind === 'statement' && step.statement.sql,
    )
  }
  const violation = { kind: 'violation', what: 'a message that nobody asked for', hex: '' }
  expect(listBlamed(violation)).toEqual(['SELECT 1', 'SELECT 2', 'SELECT 0'])
  // The case reports a connection that the server has closed.
  expect(listBlamed(CLOSED)).toBeUndefined()
})
