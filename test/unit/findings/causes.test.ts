import { expect, test } from 'vitest'
import { Causes } from '../../../src/findings/causes.js'
import type { CaseDifference } from '../../../src/findings/differences.js'
import { differenceKeyOf } from '../../../src/findings/identity/difference-key.js'
import type { Finding } from '../../../src/findings/investigate/investigate.js'
import { unanswered } from '../../../src/findings/unanswered.js'
import type { Evidence } from '../../../src/model/history.js'
import type { Outcome } from '../../../src/model/outcome.js'
import { statement } from '../../../src/model/statement.js'
import type { Mismatch } from '../../../src/model/verdict.js'

/** A query that the reference answers with a column of this type, and the subject never. */
function hang(sql: string, type: string): CaseDifference {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const at = { stepIndex: 0, session: 'a', invokedNs: 0n, completedNs: 0n, status: undefined }
  const history = (outcome: Outcome) => ({
    target,
    records: [{ ...at, outcomes: [outcome] }],
    state: [],
  })
  const columns = [{ name: 'v', type: { kind: 'duckdb', name: type } }] as const
  const evidence: Evidence = {
    plan: {
      sessions: [],
      steps: [{ kind: 'statement', session: 'a', statement: statement(sql) }],
      features: [],
    },
    reference: history({ kind: 'rows', columns, rows: [['1']] }),
    subject: history({ kind: 'unknown', reason: 'timeout', detail: '' }),
  }
  const mismatch: Mismatch = {
    kind: 'mismatch',
    mismatch: 'hang',
    stepIndex: 0,
    summary: 'no answer',
    reference: '',
    subject: '',
    ignored: [],
  }
  const key = differenceKeyOf('differential', mismatch, { evidence, types: new Map() })
  return { oracle: unanswered, mismatch, evidence, key, known: undefined, match: undefined }
}

test('values of several types that are never answered are one finding', () => {
  const causes = new Causes()
  const ids = ['TIME', 'DATE[]'].map((type) => {
    const { key, evidence } = hang(`SELECT 'x'::${type}`, type)
    const { plan } = evidence
    const finding = { id: `GE-${type}`, status: 'confirmed', case: { header: {}, plan } } as Finding
    return causes.add(finding, key, key)
  })
  expect(ids).toEqual(['GE-TIME', 'GE-TIME'])
})

test('a value that is never answered explains every query with a column of its type', () => {
  const causes = new Causes()
  const first = hang("SELECT CAST('infinity' AS TIMESTAMP_S)", 'TIMESTAMP_S')
  const { plan } = first.evidence
  const finding = { id: 'GE-1', status: 'confirmed', case: { header: {}, plan } } as Finding
  causes.add(finding, first.key, first.key)
  expect(causes.explaining(hang('SELECT c FROM t', 'TIMESTAMP_S'))).toBe('GE-1')
  expect(causes.explaining(hang('SELECT c FROM t', 'INTEGER'))).toBeUndefined()
})

test('a fault that looks like an earlier one only in its smallest case has the same cause', () => {
  const causes = new Causes()
  const ids = ['INTEGER', 'VARCHAR'].map((type) => {
    const { key, evidence } = hang(`SELECT c${type} FROM t`, type)
    const { plan } = evidence
    const finding = { id: `GE-${type}`, status: 'confirmed', case: { header: {}, plan } } as Finding
    const smallest = { ...key, kind: 'protocol', shows: 'binary where text was asked' } as const
    return causes.add(finding, { ...key, shows: type }, smallest)
  })
  expect(ids).toEqual(['GE-INTEGER', 'GE-INTEGER'])
})

test('another type that is never answered is new beside a baseline, and else has the same cause', () => {
  const causes = new Causes()
  const first = hang("SELECT 'x'::TIME", 'TIME')
  const { plan } = first.evidence
  const finding = { id: 'GE-1', status: 'confirmed', case: { header: {}, plan } } as Finding
  causes.add(finding, first.key, first.key)
  const other = hang("SELECT 'x'::UUID", 'UUID')
  expect(causes.explaining(other, true)).toBeUndefined()
  expect(causes.explaining(other)).toBe('GE-1')
})
