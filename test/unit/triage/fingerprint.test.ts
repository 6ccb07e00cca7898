import { expect, test } from 'vitest'
import type { History } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Plan } from '../../../src/core/plan.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import type { MismatchKind } from '../../../src/core/verdict.js'
import {
  computeFindingId,
  type FindingFacts,
  formatSignatureLines,
} from '../../../src/triage/key/id.js'
import type { DifferencePattern } from '../../../src/triage/key/symptom.js'

const rows = (type: string, cell: string): Outcome => ({
  kind: 'rows',
  columns: [{ name: 'c', type: { kind: 'duckdb', name: type } }],
  rows: [[cell]],
})

function history(profile: string, outcome: Outcome, stepIndex: number): History {
  const target = { name: profile, version: '1', profile, address: '', nodes: [] }
  const record = {
    stepIndex,
    session: 'a',
    invokedNs: 1n,
    completedNs: 2n,
    outcomes: [outcome],
    status: undefined,
  }
  return { target, records: [record], state: [] }
}

interface Finding {
  readonly sql?: string
  readonly kind?: MismatchKind
  readonly oracle?: string
  readonly profile?: string
  readonly reference?: Outcome
  readonly subject?: Outcome
  readonly showing?: DifferencePattern
  /** How the culprit is sent. */
  readonly sent?: Partial<Statement>
  /** Statements before the culprit. */
  readonly before?: readonly string[]
}

const ROUNDED: DifferencePattern = { how: 'rounded', type: 'DECIMAL', inside: [] }

function facts(finding: Finding = {}): FindingFacts {
  const {
    sql = "SELECT sum(c0) FROM t0 WHERE s = 'x'",
    kind = 'value',
    oracle = 'differential',
    profile = 'lab',
    before = [],
    showing = ROUNDED,
  } = finding
  const plan: Plan = {
    sessions: [{ name: 'a', node: 'any' }],
    steps: [...before.map((text) => statement(text)), statement(sql, finding.sent)].map((one) => ({
      kind: 'statement',
      session: 'a',
      statement: one,
    })),
    features: [],
  }
  const reference = history(
    'duckdb',
    finding.reference ?? rows('DECIMAL(38,2)', '1.50'),
    before.length,
  )
  const subject = history(profile, finding.subject ?? rows('DECIMAL(38,2)', '1.5'), before.length)
  const mismatch = {
    kind: 'mismatch',
    mismatch: kind,
    stepIndex: before.length,
    summary: '',
    reference: '',
    subject: '',
    ignored: [],
  } as const
  return {
    oracle,
    mismatch,
    culprit: sql,
    part: 0,
    evidence: { plan, reference, subject },
    showing,
  }
}

test('a fingerprint is GE- and eight digits, and never changes', () => {
  expect(computeFindingId(facts())).toMatchInlineSnapshot(`"GE-5e0048f5"`)
  expect(formatSignatureLines(facts())).toMatchInlineSnapshot(`
    [
      "value: rounded",
      "SELECT sum(i1) FROM i2 WHERE i3 = VARCHAR",
      "DECIMAL",
    ]
  `)
})

test('the third signature line has the types, the protocol mode and the preconditions', () => {
  const finding = facts({
    showing: { how: 'rounded', type: 'DECIMAL', inside: ['LIST'] },
    sent: { delivery: 'extended', wire: { results: 'binary', fetchRows: 2 } },
    before: ['CREATE TABLE t (a INT)', 'BEGIN', 'ALTER TABLE t ADD COLUMN b INT'],
  })
  expect(formatSignatureLines(finding)[2]).toBe(
    'DECIMAL in LIST; extended results=binary fetch=n; ALTER TABLE; BEGIN',
  )
})

test.each<[string, Finding]>([
  ['names', { sql: "select SUM(other) from u where q = 'yyy' -- note" }],
  ['values', { reference: rows('DECIMAL(38,2)', '7.00'), subject: rows('DECIMAL(38,2)', '7') }],
  ['types that do not differ', { reference: rows('DECIMAL(9,1)', '7.0') }],
  ['how tables were made', { before: ['CREATE TABLE t (a INT)', 'INSERT INTO t VALUES (1)'] }],
])('%s do not affect the fingerprint', (_, finding) => {
  expect(computeFindingId(facts(finding))).toBe(computeFindingId(facts()))
})

test('paging affects the fingerprint, but the page size does not', () => {
  const paged = (fetchRows: number) =>
    computeFindingId(facts({ sent: { delivery: 'extended', wire: { fetchRows } } }))
  expect(paged(1)).toBe(paged(2))
  expect(paged(1)).not.toBe(computeFindingId(facts({ sent: { delivery: 'extended' } })))
})

test.each<[string, Finding]>([
  ['the kind of mismatch', { kind: 'type' }],
  ['the oracle', { oracle: 'state' }],
  ['the profile', { profile: 'duckgres' }],
  ['the statement', { sql: "SELECT avg(c0) FROM t0 WHERE s = 'x'" }],
  ['the type that differs', { showing: { ...ROUNDED, type: 'DOUBLE' } }],
  ['the symptom', { showing: { ...ROUNDED, how: 'sign' } }],
  ['the container type', { showing: { ...ROUNDED, inside: ['LIST'] } }],
  ['the format', { sent: { delivery: 'extended', wire: { results: 'binary' } } }],
  ['the error class', { subject: { kind: 'error', errorClass: 'binder', message: 'm' } }],
  ['a precondition', { before: ['BEGIN'] }],
])('%s affects the fingerprint', (_, finding) => {
  expect(computeFindingId(facts(finding))).not.toBe(computeFindingId(facts()))
})

const PLAIN: DifferencePattern = { how: 'error', inside: [] }

test('column types affect the fingerprint of a failed statement', () => {
  const failing = (type: string) =>
    computeFindingId(facts({ kind: 'outcome', showing: PLAIN, reference: rows(type, '1') }))
  expect(failing('DECIMAL(9,1)')).toBe(failing('DECIMAL(18,3)'))
  expect(failing('DECIMAL(9,1)')).not.toBe(failing('DOUBLE'))
})

const IDLE: DifferencePattern = { how: 'T became I', inside: [] }

test('the fingerprint of a wrong status depends on the kind of statement, not on its text', () => {
  const wrong = (sql: string, outcome: Outcome) =>
    computeFindingId(
      facts({ kind: 'status', showing: IDLE, sql, reference: outcome, subject: outcome }),
    )
  const done: Outcome = { kind: 'done', affected: 1 }
  expect(wrong('INSERT INTO t VALUES (1)', done)).toBe(wrong('INSERT INTO u SELECT 1, 2', done))
  expect(wrong('INSERT INTO t VALUES (1)', done)).not.toBe(wrong('COMMIT', done))
})

test('the fingerprint ignores the text and error class of a statement that fails on both sides', () => {
  const failing = (sql: string, errorClass: 'binder' | 'constraint') => {
    const outcome: Outcome = { kind: 'error', errorClass, message: 'm' }
    return facts({ kind: 'status', showing: IDLE, sql, reference: outcome, subject: outcome })
  }
  const [one, other] = [
    failing('SELECT x', 'binder'),
    failing('INSERT INTO t VALUES (1)', 'constraint'),
  ]
  expect(computeFindingId(one)).toBe(computeFindingId(other))
  expect(formatSignatureLines(one)[1]).toBe('a statement that fails')
})

test('error classes affect the fingerprint, but error messages do not', () => {
  const failed = (errorClass: 'binder' | 'catalog', message: string) =>
    computeFindingId(facts({ subject: { kind: 'error', errorClass, message } }))
  expect(failed('binder', 'a')).toBe(failed('binder', 'b'))
  expect(failed('binder', 'a')).not.toBe(failed('catalog', 'a'))
})

test('the kind of protocol violation affects the fingerprint, but lengths do not', () => {
  const broken = (what: string) =>
    computeFindingId(facts({ kind: 'protocol', subject: { kind: 'violation', what, hex: '00' } }))
  expect(broken('a row has 2 columns')).toBe(broken('a row has 3 columns'))
  expect(broken('a row has 2 columns')).not.toBe(broken('a row has text that is not UTF-8'))
})
