import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Evidence, History } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Mismatch } from '../../../src/core/verdict.js'
import { computeResultsId } from '../../../src/triage/key/exact.js'

const { plan } = parseCase('SELECT i FROM t;', 'a.sql')

const mismatch: Mismatch = {
  kind: 'mismatch',
  mismatch: 'value',
  stepIndex: 0,
  summary: '1 became 2',
  reference: '1',
  subject: '2',
  ignored: [],
}

function rows(...cells: readonly string[]): Outcome {
  const columns = [{ name: 'i', type: { kind: 'duckdb' as const, name: 'INTEGER' } }]
  return { kind: 'rows', columns, rows: cells.map((cell) => [cell]) }
}

function idOf(reference: Outcome, subject: Outcome): string | undefined {
  const history = (outcome: Outcome) =>
    ({
      records: [
        { stepIndex: 0, session: 'a', outcomes: [outcome], invokedNs: 0n, completedNs: 0n },
      ],
      state: [],
    }) as unknown as History
  const evidence: Evidence = { plan, reference: history(reference), subject: history(subject) }
  return computeResultsId(evidence, mismatch)
}

test('a results id ignores row order, and changes with the results', () => {
  const seen = idOf(rows('1', '2'), rows('2', '3'))
  expect(seen).toMatch(/^[0-9a-f]{12}$/)
  expect(idOf(rows('2', '1'), rows('3', '2'))).toBe(seen)
  expect(idOf(rows('1', '2'), rows('2', '4'))).not.toBe(seen)
})

test('the id of a final state does not depend on the port of the node', () => {
  const history = { records: [], state: [] } as unknown as History
  const stateOn = (node: string, rows: string) =>
    computeResultsId(
      { plan, reference: history, subject: history },
      { ...mismatch, mismatch: 'state', stepIndex: undefined, subject: `${node}\n${rows}` },
    )
  const seen = stateOn('127.0.0.1:4001', '1 | a')
  expect(stateOn('127.0.0.1:4002', '1 | a')).toBe(seen)
  expect(stateOn('127.0.0.1:4001', '1 | b')).not.toBe(seen)
})

test('a statement without a response is identified by the reason, and an unsent one has no id', () => {
  const none: Outcome = { kind: 'unknown', reason: 'timeout', detail: 'after 2 s' }
  const seen = idOf(rows('1'), none)
  expect(seen).toMatch(/^[0-9a-f]{12}$/)
  expect(idOf(rows('1'), { ...none, detail: 'after 30 s' })).toBe(seen)
  expect(idOf(rows('1'), { ...none, reason: 'connection-lost' })).not.toBe(seen)
  expect(idOf(rows('1'), { ...none, isSent: false })).toBeUndefined()
})
