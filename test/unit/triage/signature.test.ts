import { expect, test } from 'vitest'
import type { Evidence } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import type { Mismatch, MismatchKind } from '../../../src/core/verdict.js'
import { buildMessageTemplate, isSameTemplate } from '../../../src/triage/key/message-template.js'
import { buildDifferencePattern, formatDifferencePattern } from '../../../src/triage/key/symptom.js'

function mismatch(kind: MismatchKind, reference: string, subject: string): Mismatch {
  const more = { kind: 'mismatch', stepIndex: 0, summary: 'it differs', ignored: [] } as const
  return { ...more, mismatch: kind, reference, subject }
}

function evidence(left: Outcome, right: Outcome): Evidence {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const times = { stepIndex: 0, session: 'a', invokedNs: 0n, completedNs: 0n, status: undefined }
  const history = (outcome: Outcome) => ({
    target,
    records: [{ ...times, outcomes: [outcome] }],
    state: [],
  })
  const plan = { sessions: [], steps: [], features: [] }
  return { plan, reference: history(left), subject: history(right) }
}

const DONE: Outcome = { kind: 'done', affected: 1 }

function patternOf(found: Mismatch, shown: Evidence): string {
  return formatDifferencePattern(buildDifferencePattern(shown, found))
}

test.each([
  ['type', 'DECIMAL(18,2)', 'DOUBLE', 'DECIMAL became DOUBLE'],
  ['type', 'simple\nINTEGER', 'extended, binary\nBIGINT', 'INTEGER became BIGINT'],
  ['status', 'I (idle)', 'E (failed)', 'I (idle) became E (failed)'],
  ['tag', 'one way\nSELECT', 'another, in pages\nINSERT', 'SELECT became INSERT'],
] as const)('%s: %j and %j', (kind, reference, subject, expected) => {
  expect(patternOf(mismatch(kind, reference, subject), evidence(DONE, DONE))).toBe(expected)
})

const column = { name: 'c', type: { kind: 'duckdb', name: 'INTEGER[]' } } as const
const rows = (...cells: (string | null)[]): Outcome => ({
  kind: 'rows',
  columns: [column],
  rows: cells.map((cell) => [cell]),
})

test.each([
  [rows('1', '2'), rows('1'), 'row-count'],
  [rows('1'), rows('1', '1'), 'row-count'],
  [DONE, { ...DONE, affected: 2 }, 'affected-rows'],
  [rows(null), rows('[1]'), 'value'],
  [rows('[1]'), rows(null), 'value'],
] as const)(
  '%j and %j: %s has a different pattern if the sides are swapped',
  (left, right, kind) => {
    const found = mismatch(kind, '', '')
    expect(patternOf(found, evidence(left, right))).not.toBe(
      patternOf(found, evidence(right, left)),
    )
  },
)

test.each([
  ['Table with name t0 does not exist!\nLINE 1: ...', 'Table with name _ does not exist!'],
  ["Could not convert string 'a' to INT32", 'Could not convert string _ to INTn'],
  ['Duplicate key "k: 12" violates primary key', 'Duplicate key _ violates primary key'],
  ['cannot encode (*big.Int)(0x380dae3d5140)', 'cannot encode (*big.Int)(_)'],
  ["DuckDB's column s", "DuckDB's column _"],
])('%j is %j', (message, expected) => {
  const step = {
    kind: 'statement',
    session: 'a',
    statement: statement('SELECT k, s FROM T0'),
  } as const
  expect(buildMessageTemplate(message, { sessions: [], steps: [step], features: [] })).toBe(
    expected,
  )
})

test('a message template still matches if reduction removes a column named like one of its words', () => {
  const templateWith = (sql: string, message: string) =>
    buildMessageTemplate(message, planOfStatements([statement(sql)]))
  const whole = templateWith('SELECT f(name) FROM t', 'No function matches the given name')
  expect(whole).toBe('No function matches the given _')
  expect(
    isSameTemplate(whole, templateWith('SELECT f(0)', 'No function matches the given name')),
  ).toBe(true)
  expect(
    isSameTemplate(whole, templateWith('SELECT f(0)', 'No table matches the given name')),
  ).toBe(false)
})
