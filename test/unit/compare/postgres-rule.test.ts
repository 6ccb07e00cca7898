import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import type { Evidence, History } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { describeExpectedSource } from '../../../src/report/headline/expected-source.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { DONE, evidenceOf, failed, integers } from '../oracles/evidence.js'
import { EXAMPLES } from '../triage/released-examples.js'

function findNote(evidence: Evidence, reference = 'duckdb', subject = 'lab'): string | undefined {
  const withProfile = (history: History, profile: string) => ({
    ...structuredClone(history),
    target: { ...history.target, profile },
  })
  const sides = {
    reference: withProfile(evidence.reference, reference),
    subject: withProfile(evidence.subject, subject),
  }
  const verdict = differential.judge({ ...evidence, ...sides }, lab)
  if (verdict.kind !== 'mismatch') throw new Error(`expected a mismatch, got ${verdict.kind}`)
  return describeExpectedSource(verdict)
}

function record(sql: string, expected: readonly Outcome[], actual: readonly Outcome[]): Evidence {
  return evidenceOf({ answers: [{ outcomes: expected }] }, { answers: [{ outcomes: actual }] }, [
    statement(sql),
  ])
}

const ERROR = failed('22000')
const UNREADABLE: Outcome = {
  kind: 'rows',
  columns: [{ name: 'i', type: { kind: 'pg', oid: 23, modifier: -1 } }],
  rows: [['one']],
}

test.each([
  ['command tag', EXAMPLES.tag.evidence],
  ['SQLSTATE', EXAMPLES['internal SQLSTATE'].evidence],
  ['protocol rules', EXAMPLES.violation.evidence],
  [
    'status',
    evidenceOf(
      { answers: [{ outcomes: [DONE], status: 'T' }] },
      { answers: [{ outcomes: [DONE] }] },
    ),
  ],
  ['batches', record('DELETE FROM t; DELETE FROM u', [DONE, DONE], [DONE])],
  ['pipelines', record('DELETE FROM t; DELETE FROM u', [ERROR], [ERROR, DONE])],
  ['COPY FROM STDIN', record('COPY t FROM STDIN', [DONE], [ERROR])],
  ['wire format', record('FROM t', [integers('1')], [UNREADABLE])],
])("a finding names PostgreSQL's rules as its source: %s", (topic, evidence) => {
  expect(findNote(evidence)).toContain(topic)
})

test('a result of the reference itself has no note', () => {
  expect(findNote(EXAMPLES.value.evidence)).toBeUndefined()
  expect(findNote(record('DELETE FROM t; DELETE FROM u', [DONE, DONE], [ERROR]))).toBeUndefined()
  expect(findNote(EXAMPLES.tag.evidence, 'postgres', 'postgres')).toBeUndefined()
  expect(findNote(EXAMPLES.tag.evidence, 'duckdb', 'duckdb')).toBeUndefined()
})
