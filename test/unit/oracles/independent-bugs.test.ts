import { expect, test } from 'vitest'
import { catalogConvergence } from '../../../oracles/catalog-convergence/catalog-convergence.js'
import { lakeModel } from '../../../oracles/lake-model/lake-model.js'
import { reopening } from '../../../oracles/reopening/reopening.js'
import { sessionIsolation } from '../../../oracles/session-isolation/session-isolation.js'
import type { ClientEvent } from '../../../src/core/client.js'
import { SENT_BY_POOL } from '../../../src/core/client.js'
import type { Evidence } from '../../../src/core/history.js'
import type { Outcome, Row } from '../../../src/core/outcome.js'
import type { Prediction } from '../../../src/core/prediction.js'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn, type Oracle } from '../../../src/core/verdict.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { DONE, evidenceOf, failed, integers } from './evidence.js'

function buildEvidence(lines: readonly (readonly [sql: string, outcome: Outcome])[]): Evidence {
  const side = { answers: lines.map(([, outcome]) => ({ outcomes: [outcome] })) }
  return evidenceOf(
    side,
    side,
    lines.map(([sql]) => statement(sql)),
  )
}

function listFailingSteps(oracle: Oracle, evidence: Evidence): readonly (number | undefined)[] {
  return mismatchesIn(oracle.judge(evidence, duckdb)).map(({ stepIndex }) => stepIndex)
}

function send(session: string, sql: string, outcome: Outcome): ClientEvent {
  const rest = { invokedNs: 1n, completedNs: 2n, status: 'I' } as const
  return { kind: 'statement', session, statement: statement(sql), outcomes: [outcome], ...rest }
}

function ask(
  session: string,
  question: { about: string; row?: Row },
  cell: string,
): readonly ClientEvent[] {
  return [
    { kind: 'note', session, atNs: 0n, note: { kind: 'asks', ...question } },
    send(session, 'SELECT 1', integers(cell)),
  ]
}

function listCodes(
  oracle: Oracle,
  events: readonly ClientEvent[],
): readonly (string | undefined)[] {
  const evidence = buildEvidence([])
  const concurrent = { plan: evidence.plan, clients: [events], positions: [], leftOut: [] }
  return mismatchesIn(oracle.judge({ ...evidence, concurrent }, duckdb)).map(({ code }) => code)
}

test('session-isolation reports each type of leak once', () => {
  const events = [
    ...ask('a', { about: 'own place', row: ['mine'] }, 'memory'),
    ...ask('b', { about: 'new session' }, 'mine'),
    ...ask('c', { about: 'new session' }, 'mine'),
  ]
  expect(listCodes(sessionIsolation, events)).toEqual([
    'session-state-lost',
    'session-state-inherited',
  ])
})

test('catalog-convergence reports wrong databases, but not the divergence that they cause', () => {
  const events = [
    send('a', "ATTACH ':memory:' AS ${db:a}", DONE),
    ...ask('a', { about: 'places' }, '${db:a}'),
    ...ask('b', { about: 'places' }, '${db:b}'),
  ]
  expect(listCodes(catalogConvergence, events)).toEqual(['database-unexpected', 'database-missing'])
})

test('reopening reports each damaged table once', () => {
  const evidence = buildEvidence([
    ['SELECT * FROM ${db:a}.t', integers('1')],
    ['SELECT * FROM ${db:a}.u', integers('1')],
    ['SELECT * FROM ${db:a}.t', failed('XX000')],
    ['SELECT * FROM ${db:a}.u', integers('2')],
    ['SELECT * FROM ${db:a}.t', failed('XX000')],
  ])
  expect(listFailingSteps(reopening, evidence)).toEqual([2, 3])
})

test('lake-model reports each wrong table, but nothing that is derived from one', () => {
  const wrong = integers('2')
  const evidence = buildEvidence([
    [
      'CREATE TABLE lake.t (i INT); CREATE TABLE lake.u (i INT); CREATE VIEW v AS FROM lake.t',
      DONE,
    ],
    ['SELECT i FROM lake.t AT (VERSION => 1)', wrong],
    ['SELECT i FROM lake.t', wrong],
    ['CREATE TABLE lake.copied AS FROM lake.t', DONE],
    ['SELECT i FROM lake.copied', wrong],
    ['SELECT i FROM v', wrong],
    ['SELECT i FROM lake.u', wrong],
  ])
  const predicted = [1, 2, 4, 5, 6].map(
    (stepIndex): Prediction => ({
      kind: 'predicted',
      stepIndex,
      isWrite: false,
      outcomes: [integers('1')],
    }),
  )
  const subject = { ...evidence.subject, predictions: new Map([[lakeModel.name, predicted]]) }
  expect(listFailingSteps(lakeModel, { ...evidence, subject })).toEqual([1, 2, 6])
})

const TAKEN = { ...failed('binder'), message: 'database with name "a" already exists' }
const CONFLICT = { ...failed('transaction'), message: 'write-write conflict' }

test.each([
  ['ATTACH', [DONE, TAKEN, CONFLICT], []],
  ['ATTACH', [DONE, TAKEN, DONE], ['pooled-statements-race']],
  ['ATTACH IF NOT EXISTS', [DONE, DONE, CONFLICT], []],
  ['ATTACH IF NOT EXISTS', [DONE, CONFLICT, TAKEN], ['pooled-statements-race']],
])('catalog-convergence judges a pool that sends %s (%#)', (verb, outcomes, codes) => {
  const events = outcomes.flatMap((outcome, at): ClientEvent[] => [
    { kind: 'note', session: `p${at}`, atNs: 0n, note: { kind: 'asks', about: SENT_BY_POOL } },
    send(`p${at}`, `${verb} ':memory:' AS \${db:a}`, outcome),
  ])
  expect(
    listCodes(catalogConvergence, [...events, ...ask('l', { about: 'places' }, '${db:a}')]),
  ).toEqual(codes)
})
