import { expect, test } from 'vitest'
import { buildKnownCase } from '../../../src/commands/known/known-case.js'
import type { Evidence, History } from '../../../src/core/history.js'
import type { MismatchCode } from '../../../src/core/mismatch-code.js'
import { LOCATION } from '../../../src/core/mismatch-location.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { buildDifferenceKey } from '../../../src/triage/key/key.js'
import { hasNeeds } from '../../../src/triage/key/needs.js'
import { accepted } from './accepted.js'

const READ = 'SELECT * FROM lake.main.t1'
const ROWS: Outcome = { kind: 'rows', columns: [], rows: [] }

function historyOf(name: string, outcome: Outcome): History {
  const target = { name, version: 'v1', profile: 'duckdb', address: 'in process', nodes: [name] }
  const times = { invokedNs: 0n, completedNs: 1n }
  const records = [
    { stepIndex: 0, session: 'a', ...times, outcomes: [outcome], status: 'I' as const },
  ]
  return { target, records, state: [] }
}

/** Returns the key of a read that fails with this message on the reference and succeeds on the subject. */
function failing(message: string) {
  const error: Outcome = { kind: 'error', errorClass: 'catalog', message }
  const step = { kind: 'statement', session: 'a', statement: statement(READ) } as const
  const plan = { sessions: [{ name: 'a', node: 'any' as const }], steps: [step], features: [] }
  const evidence: Evidence = {
    plan,
    reference: historyOf('reference', error),
    subject: historyOf('subject', ROWS),
  }
  const texts = { summary: 'step 1', reference: message, subject: 'no rows', ignored: [] }
  const mismatch = { kind: 'mismatch', mismatch: 'outcome', stepIndex: 0, ...texts } as const
  return buildDifferenceKey('differential', mismatch, { evidence, types: new Map() })
}

const COVERED = 'Catalog Error: Table with name ducklake_inlined_delete_1 does not exist!'

test('a known difference that names a missing object covers only that object', () => {
  const { known } = accepted(
    'kind=outcome skeleton="SELECT * FROM i1.i2.i3" missing="ducklake_inlined_delete_n"',
  )
  expect(failing(COVERED).missing).toBe('ducklake_inlined_delete_n')
  expect(hasNeeds(known.match, failing(COVERED))).toBe(true)
  for (const other of [
    'Catalog Error: Table with name t1 does not exist!',
    'Catalog Error: ducklake_inlined_delete_1 is broken',
  ])
    expect(hasNeeds(known.match, failing(other))).toBe(false)
})

test('the missing object is also parsed from a PostgreSQL error', () => {
  expect(failing('relation "goldeneye_7.ducklake_table" does not exist').missing).toBe(
    'goldeneye_n.ducklake_table',
  )
})

test('a known difference with DECIMAL(18) in its case still covers DECIMAL', () => {
  const known = new KnownDifferences([
    accepted('kind=value skeleton="SELECT NULL::DECIMAL(INTEGER)"'),
  ])
  const seen = (skeleton: string) => ({ ...failing(COVERED), kind: 'value' as const, skeleton })
  expect(known.find(seen('SELECT NULL::DECIMAL'))).toBeDefined()
  expect(known.find(seen('SELECT NULL::DOUBLE'))).toBeUndefined()
})

test('all oracles report a wrong SQLSTATE as one bug, separate from a wrong class in the message', () => {
  const faultOf = (code: MismatchCode, sqlstate: string) => {
    const error: Outcome = { kind: 'error', errorClass: 'catalog', message: COVERED }
    const plan = { sessions: [], steps: [], features: [] }
    const subject = historyOf('subject', { ...error, sqlstate })
    const evidence = { plan, reference: historyOf('reference', error), subject }
    const texts = { code, summary: '', reference: '', subject: '', ignored: [] }
    const mismatch = { kind: 'mismatch', mismatch: 'error-class', stepIndex: 0, ...texts } as const
    return buildDifferenceKey('differential', mismatch, { evidence, types: new Map() }).fault
  }
  expect([
    faultOf('sqlstate-shared', '0'),
    faultOf('race-sqlstate', '0'),
    faultOf('race-sqlstate', 'XX000'),
    faultOf('wrong-error-class', '0'),
  ]).toEqual(['SQLSTATE 0', 'SQLSTATE 0', 'SQLSTATE XX000', undefined])
})

/** Returns the key of a mismatch of concurrent clients, whose finding has no step. */
function buildKeyWithoutStep(kind: 'value' | 'outcome', code: MismatchCode) {
  const none = { ...historyOf('side', ROWS), records: [] }
  const evidence = {
    plan: { sessions: [], steps: [], features: [] },
    reference: none,
    subject: none,
  }
  const texts = { summary: 'session s1', reference: '1', subject: '2', ignored: [] }
  const mismatch = {
    kind: 'mismatch',
    mismatch: kind,
    code,
    stepIndex: undefined,
    ...texts,
  } as const
  return buildDifferenceKey('acknowledged-writes', mismatch, { evidence, types: new Map() })
}

test.each([
  ['value', 'missing-result-set', 'wrong-value'],
  ['value', 'missing-result-set', 'duplicate-counter-value'],
  ['value', 'wrong-value', 'duplicate-counter-value'],
  ['outcome', 'unexpected-error', 'missing-error'],
] as const)(
  'among concurrent clients, a known %s "%s" does not cover "%s"',
  (kind, code, other) => {
    const sighting = buildKeyWithoutStep(kind, code)
    const found = {
      case: accepted('kind=value skeleton="SELECT INTEGER"').case,
      sighting,
      stepIndex: undefined,
    }
    for (const anyTypes of [false, true]) {
      const { match } = buildKnownCase(
        { ...found, answers: [], profile: 'generic', isUpgrade: false },
        { issue: '#7', reason: 'a test', applies: [] },
        { anyTypes },
      ).header.known
      expect(hasNeeds(match, sighting)).toBe(true)
      expect(hasNeeds(match, buildKeyWithoutStep(kind, other))).toBe(false)
    }
  },
)

test('an entry that an earlier version wrote for concurrent clients still matches', () => {
  const { known } = accepted('kind=value skeleton="" types="" shows="another value"')
  expect(hasNeeds(known.match, buildKeyWithoutStep('value', 'wrong-value'))).toBe(true)
})

test('the symptom of a wrong error does not depend on the other faults of its response', () => {
  const error: Outcome = { kind: 'error', errorClass: 'catalog', message: 'no such table' }
  const show = (found: object, ...later: Outcome[]) => {
    const withOutcomes = (name: string, ...outcomes: Outcome[]) => {
      const history = historyOf(name, error)
      return { ...history, records: history.records.map((one) => ({ ...one, outcomes })) }
    }
    const step = { kind: 'statement', session: 'a', statement: statement(READ) } as const
    const evidence: Evidence = {
      plan: { sessions: [{ name: 'a', node: 'any' }], steps: [step], features: [] },
      reference: withOutcomes('reference', error, ...later.map(() => ROWS)),
      subject: withOutcomes('subject', error, ...later),
    }
    const texts = { summary: '', reference: '', subject: '', ignored: [] }
    const mismatch = {
      kind: 'mismatch',
      mismatch: 'protocol',
      stepIndex: 0,
      ...texts,
      ...found,
    } as const
    return buildDifferenceKey('differential', mismatch, { evidence, types: new Map() }).shows
  }
  const missing = { code: 'sqlstate-missing' }
  expect(show(missing, { kind: 'violation', what: 'garbage', hex: '00' })).toBe(show(missing))
  const internal = { mismatch: 'error-class', code: 'sqlstate-internal', [LOCATION]: { answer: 0 } }
  expect(show(internal, { kind: 'done', affected: 1 })).toBe(show(internal))
})
