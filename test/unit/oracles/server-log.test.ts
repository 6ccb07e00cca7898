import { expect, test } from 'vitest'
import { serverLog } from '../../../oracles/server-log/server-log.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { DONE, evidenceOf, failed } from './evidence.js'

function judge(line: string, { sql = 'FROM t', outcome = DONE as Outcome } = {}) {
  const side = { answers: [{ outcomes: [outcome] }] }
  const { subject, ...rest } = evidenceOf(side, side, [statement(sql)])
  const reports = [{ name: 'a name', line, text: line }]
  const records = subject.records.map((record) => ({ ...record, reports }))
  return serverLog.judge({ ...rest, subject: { ...subject, records } }, duckdb).kind
}

test('a log report during a statement is a mismatch, whatever the result', () => {
  expect(judge('panic: out of range')).toBe('mismatch')
  expect(judge('panic: out of range', { outcome: failed('XX000') })).toBe('mismatch')
})

test('a logged statement is not a report', () => {
  expect(judge("panic: no'", { sql: "SELECT 'panic: no'" })).toBe('agree')
})

test('an internal error that the client also received is left to the oracles that compare results', () => {
  const line = 'INTERNAL Error: out of range'
  expect(judge(line, { outcome: failed('XX000') })).toBe('agree')
  expect(judge(line)).toBe('mismatch')
})
