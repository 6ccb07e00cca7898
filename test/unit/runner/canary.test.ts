import { expect, test } from 'vitest'
import { catalogInvariants } from '../../../oracles/catalog-invariants/catalog-invariants.js'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { wire } from '../../../oracles/wire/wire.js'
import type { Check } from '../../../src/core/check.js'
import type { Evidence, History } from '../../../src/core/history.js'
import type { Column, Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { agree, type Oracle } from '../../../src/core/verdict.js'
import { isCanaryCaught } from '../../../src/runner/canary.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

const COLUMN: Column = { name: 'i', type: { kind: 'duckdb', name: 'INTEGER' } }
const ROWS: Outcome = {
  kind: 'rows',
  columns: [COLUMN],
  rows: [['1'], ['1']],
}
const NOTHING: Outcome = { ...ROWS, rows: [] }

function evidenceOf(outcome: Outcome): Evidence {
  const history: History = {
    target: { name: 'duckdb', version: '1', profile: 'duckdb', address: '', nodes: [] },
    records: [
      {
        stepIndex: 0,
        session: 'a',
        invokedNs: 0n,
        completedNs: 1n,
        outcomes: [outcome],
        status: 'I',
      },
    ],
    state: [{ node: 'n1', kind: 'state', objects: new Map([['table:t', 'digest']]) }],
  }
  const step = { kind: 'statement', session: 'a', statement: statement('FROM t') } as const
  const plan = { sessions: [{ name: 'a', node: 'any' }], steps: [step], features: [] } as const
  return { plan, reference: history, subject: history }
}

test('the built-in oracles report a row that is removed from the subject', () => {
  expect(isCanaryCaught(evidenceOf(ROWS), [differential, state], duckdb)).toBe(true)
})

test.each([differential, state])('$name catches the canary on its own', (oracle) => {
  expect(isCanaryCaught(evidenceOf(ROWS), [oracle], duckdb)).toBe(true)
})

test('wire catches the canary on its own if a statement was sent in two protocol modes', () => {
  const { plan, subject } = evidenceOf(ROWS)
  const steps = [{ same: undefined }, { same: 'q1' }, { same: 'q1' }].map(({ same }) => {
    const sent = statement('FROM t', { same })
    return { kind: 'statement', session: 'a', statement: sent } as const
  })
  const records = steps.flatMap((_, stepIndex) =>
    subject.records.map((record) => ({ ...record, stepIndex })),
  )
  const history = { ...subject, records }
  const evidence = { plan: { ...plan, steps }, reference: history, subject: history }
  expect(isCanaryCaught(evidence, [wire], duckdb)).toBe(true)
  expect(isCanaryCaught(evidence, [differential], duckdb)).toBe(true)
})

test('wire is not expected to catch the canary if no statement was sent in two modes', () => {
  expect(isCanaryCaught(evidenceOf(ROWS), [wire, catalogInvariants], duckdb)).toBeUndefined()
})

test('an oracle that always agrees misses the canary', () => {
  const blind: Oracle = { name: 'blind', summary: '', judge: () => agree() }
  expect(isCanaryCaught(evidenceOf(ROWS), [blind], duckdb)).toBe(false)
})

test('there is no canary if no result has a row to remove', () => {
  expect(isCanaryCaught(evidenceOf(NOTHING), [differential], duckdb)).toBeUndefined()
})

test('an oracle with checks is not expected to catch the canary if no check was sent', () => {
  expect(isCanaryCaught(evidenceOf(ROWS), [catalogInvariants], duckdb)).toBeUndefined()
})

test('an oracle with checks reports the extra violation row', () => {
  const evidence = evidenceOf(ROWS)
  const check: Check = {
    oracle: catalogInvariants.name,
    label: 'catalog',
    about: 'm.',
    after: 1,
    session: 'a',
    statement: statement('SELECT 1'),
  }
  const checks = [{ check, outcome: { ...NOTHING, columns: Array(3).fill(COLUMN) } }]
  const subject = { ...evidence.subject, checks }
  expect(isCanaryCaught({ ...evidence, subject }, [catalogInvariants], duckdb)).toBe(true)
})
